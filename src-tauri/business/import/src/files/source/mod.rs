//! The file that is being imported, and which records came from which file.

pub(super) mod encodings;
pub(super) mod imported;
pub(super) mod last_defaults;
pub(super) mod mappings;
pub(super) mod milestones;

use super::types::ImportOptions;
use base::error::Result;
use formats::answers::Answers;
use formats::fields::SheetKind;
use formats::shop_layouts::ShopLayout;
use formats::table::{Mapping, Table};
use ledger::Hash;
use serde_json::json;
use shipping::journey::types::StatusEvent;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use workspace::local::import_history::SOURCES_NAMESPACE;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::SourceFile;

/// A parsed import file.
#[derive(Clone)]
pub(crate) struct ImportFile {
    pub(super) name: String,
    /// SHA-256.
    pub(super) hash: Hash,
    pub(super) content: ImportContent,
    pub(super) mapping: Mapping,
    /// Its layout, if it is a web shop's export. The mapping then has no columns.
    pub(super) shop: Option<&'static ShopLayout>,
    /// The id of its headers among the firm's own layouts of shops.
    pub(super) layout_id: String,
    /// The user's import options.
    pub(super) options: ImportOptions,
    /// The questions and answers of the current pass over it.
    pub(super) answers: Answers,
    /// The headers that got their fields from their values alone, and that nobody has confirmed.
    pub(super) guessed_columns: BTreeSet<String>,
    /// The invoice numbers in the rows that the current pass leaves out.
    pub(super) left_out_numbers: BTreeMap<u32, String>,
}

impl ImportFile {
    /// Replaces the mapping with the caller's. If it maps any column, the file stops being read as a shop's export.
    pub(super) fn set_mapping(&mut self, mapping: Mapping) {
        self.shop = self.shop.filter(|_| mapping.columns.is_empty());
        if self.mapping != mapping {
            self.guessed_columns.clear();
        }
        self.mapping = mapping;
    }

    /// Whether a row is left out because it is hidden.
    pub(super) fn hides(&self, table: &Table, row: u32) -> bool {
        self.options.hidden_rows != Some(true) && table.source.hidden.contains(&row)
    }

    /// The key under which it is recorded as imported; each later sheet of a workbook counts as a separate file.
    pub(super) fn imported_file_key(&self) -> String {
        if let ImportContent::Sheet(_, table) = &self.content
            && let (Some(sheet), Some(first)) = (&table.source.sheet, table.source.sheets.first())
            && *sheet != first.name
        {
            return format!("{}:{}", self.hash, Hash::of(sheet.as_bytes()));
        }
        self.hash.to_string()
    }
}

#[derive(Clone)]
pub(super) enum ImportContent {
    Sheet(SheetKind, Arc<Table>),
    Epcis(Arc<Vec<u8>>),
    /// A carrier's document in the DCSA format, already parsed.
    Events(Arc<Vec<StatusEvent>>),
}

impl ImportContent {
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Sheet(sheet, _) => sheet.name(),
            Self::Epcis(_) => "epcis",
            Self::Events(_) => SheetKind::Events.name(),
        }
    }

    pub(super) const fn is_status(&self) -> bool {
        matches!(self, Self::Events(_) | Self::Sheet(SheetKind::Events, _))
    }
}

/// Stores the source file of these records.
pub(super) fn save_source(workspace: &Workspace, file: &ImportFile, records: impl Iterator<Item = Hash>) -> Result<()> {
    let source = json!(SourceFile {
        name: file.name.clone(),
        hash: file.hash.to_string(),
        when: workspace.clock.now().to_string(),
    });
    Ok(workspace
        .local_store
        .put_all(SOURCES_NAMESPACE, records.map(|id| (id.to_string(), source.clone())))?)
}

/// The file a record was taken from.
pub fn source_file(workspace: &Workspace, decoded: Option<&DecodedRecord>) -> Result<Option<SourceFile>> {
    let Some(decoded) = decoded else { return Ok(None) };
    let record = decoded.stored.record.id().to_string();
    Ok(workspace.local_store.get_as(SOURCES_NAMESPACE, &record)?)
}
