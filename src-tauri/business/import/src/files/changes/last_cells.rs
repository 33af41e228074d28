//! Knows what a row's cells held when it was last imported, so that only cells edited since then can conflict.
//!
//! The signed records supply most of that. An edited cell may never be signed, as when it loses a conflict, so its
//! digest is noted beside them.

use super::history::{compared_values, field_of};
use crate::files::field_values::{self, FieldValues};
use crate::files::source::source_file;
use crate::files::types::RowProblem;
use crate::history::marks;
use base::error::Result;
use formats::cell_value::ImportValue;
use ledger::Hash;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::logistics::plan::plan_of;
use workspace::firm_data::namespaces::{IMPORTED_PRODUCT_CELLS, IMPORTED_SHIPMENT_CELLS};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingSubject;
use workspace::records::private;
use workspace::signing::versions::is_version;

/// Hexadecimal digits of a digest. It only has to tell a cell from its previous value.
const DIGEST_CHARS: usize = 16;

/// Field → the digest of its value.
type Digests = BTreeMap<String, String>;

fn digest(value: &ImportValue) -> String {
    let hash = Hash::of(json!(value).to_string().as_bytes());
    hash.to_string().chars().take(DIGEST_CHARS).collect()
}

/// The cells of one subject.
#[derive(Default)]
pub(in crate::files) struct LastCells {
    /// Where `noted` is stored: a namespace, and the id of the record that created the subject. `None` for a partner.
    entry: Option<(&'static str, String)>,
    /// The first version, with what this computer's files have changed.
    signed: FieldValues,
    /// The cells that later imports found edited, signed or not. The firm's computers share them.
    noted: Digests,
}

/// What to remember once a row is imported.
pub(in crate::files) struct EditedCells {
    row: u32,
    namespace: &'static str,
    key: String,
    digests: Digests,
}

impl LastCells {
    pub(in crate::files) fn load(workspace: &Workspace, found: &PendingSubject) -> Result<Self> {
        let mut cells = Self::default();
        let mut previous = FieldValues::new();
        for record in found.records.iter().filter(|record| is_version(&record.payload)) {
            let payload = &record.payload;
            // After a removal, or when a voided shipment's number is used again, the subject starts afresh.
            if marks::removes(payload) || matches!(payload, Payload::ShipmentPlanned(_)) {
                previous.clear();
            }
            if marks::removes(payload) {
                continue;
            }
            let id = record.stored.record.id();
            let is_first = previous.is_empty();
            if is_first {
                let of_shipment = plan_of(payload).map(|_| IMPORTED_SHIPMENT_CELLS);
                let namespace = of_shipment.or(payload.product().map(|_| IMPORTED_PRODUCT_CELLS));
                cells.entry = namespace.map(|namespace| (namespace, id.to_string()));
                cells.signed.clear();
            }
            let public = compared_values(payload);
            // A later version without a source file may be a manual edit, which says nothing of the sheet.
            if is_first || source_file(workspace, Some(record))?.is_some() {
                let mut changed = field_values::private_values(&private::readable_fields(workspace, &id)?);
                changed.extend(public.clone());
                changed.retain(|key, value| previous.get(key) != Some(&*value));
                cells.signed.extend(changed);
            }
            previous = public;
        }
        if let Some((namespace, key)) = &cells.entry {
            cells.noted = workspace.local_store.get_as(namespace, key)?.unwrap_or_default();
        }
        Ok(cells)
    }

    /// Whether a cell held this value when it was last imported.
    pub(in crate::files) fn held(&self, key: &str, value: &ImportValue) -> bool {
        match self.noted.get(key) {
            Some(noted) => *noted == digest(value),
            None => self.signed.get(key) == Some(value),
        }
    }

    /// Whether `values` has this field as it was last imported.
    pub(super) fn agrees(&self, field: &str, values: &FieldValues) -> bool {
        let mut parts = values.iter().filter(|(key, _)| field_of(key) == field).peekable();
        parts.peek().is_some() && parts.all(|(key, value)| self.held(key, value))
    }

    /// None if no cell of the row was edited.
    pub(super) fn edited(self, row: u32, cells: &FieldValues) -> Option<EditedCells> {
        let edited = cells.iter().filter(|(key, value)| !self.held(key, value));
        let edited: Digests = edited.map(|(key, value)| (key.clone(), digest(value))).collect();
        let (namespace, key) = self.entry.filter(|_| !edited.is_empty())?;
        let mut digests = self.noted;
        digests.extend(edited);
        Some(EditedCells {
            row,
            namespace,
            key,
            digests,
        })
    }
}

/// Leaves out the refused rows, whose conflicts nobody has seen.
pub(in crate::files) fn drop_refused(edited: &mut Vec<EditedCells>, refused: &[RowProblem]) {
    let refused = BTreeSet::from_iter(refused.iter().map(|problem| problem.row));
    edited.retain(|cells| !refused.contains(&cells.row));
}

/// Stores the edited cells of one sheet.
pub(in crate::files) fn remember(workspace: &Workspace, edited: &[EditedCells]) -> Result<()> {
    if let Some(first) = edited.first() {
        let entries = edited.iter().map(|cells| (cells.key.clone(), json!(cells.digests)));
        workspace.local_store.put_all(first.namespace, entries)?;
    }
    Ok(())
}
