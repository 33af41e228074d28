//! Parses the bytes of a file, and chooses its kind of sheet and its mapping. The mapping says which column fills which
//! field: as the user chose, else as saved for these headers, else as guessed. A shop's export has a layout of its own,
//! and so maps no columns.

use super::detect::{self, DetectedFile};
use super::pass::hidden_columns;
use super::readings::answers;
use super::shops::layout;
use super::source::mappings::{check_mapping, saved_mapping};
use super::source::{ImportContent, ImportFile, encodings};
use super::types::ImportOptions;
use base::error::Result;
use formats::answers::Answers;
use formats::fields::SheetKind;
use formats::table::{Mapping, ReadOptions};
use formats::text::IfUnsure;
use ledger::Hash;
use node::LocalStore;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub(super) fn parse_file(
    local_store: &LocalStore,
    name: String,
    bytes: Vec<u8>,
    choices: &ReadOptions<'_>,
    mut options: ImportOptions,
) -> Result<ImportFile> {
    let hash = Hash::of(&bytes);
    let answers = answers::load(local_store, &options)?;
    options.encoding = options.encoding.or(encodings::chosen_for(local_store, &hash)?);
    let encoding = options.encoding.clone();
    let last_answer = encodings::last_answer(local_store)?;
    let choices = &ReadOptions {
        encoding: encoding.as_deref(),
        if_unsure: IfUnsure::Ask {
            last_answer: last_answer.as_deref(),
        },
        ..*choices
    };
    let (sheet, table) = match detect_as_answered(&name, &bytes, choices, &answers)? {
        DetectedFile::Table(sheet, table) => (sheet, *table),
        document => {
            let content = match document {
                DetectedFile::Events(events) => ImportContent::Events(Arc::new(events)),
                _ => ImportContent::Epcis(Arc::new(bytes)),
            };
            return Ok(ImportFile {
                name,
                hash,
                content,
                mapping: Mapping::default(),
                shop: None,
                layout_id: String::new(),
                options,
                guessed_columns: BTreeSet::new(),
                left_out_numbers: BTreeMap::new(),
                answers,
            });
        }
    };
    let layout_id = layout::find_id(local_store, sheet, &table.headers, &options)?;
    let shop = layout::choose(sheet, choices, &table.headers, &options, &answers, &layout_id);
    let sheet = match choices.mapping {
        _ if shop.is_some() => SheetKind::Orders,
        None if lacks_customers(local_store, sheet, &table.headers, &options)? => {
            SheetKind::of_invoices(&table.headers)
        }
        _ => sheet,
    };
    let mut mapping = match choices.mapping {
        Some(mapping) => mapping.clone(),
        None if shop.is_some() => Mapping::default(),
        None => match saved_mapping(local_store, sheet, &table.headers)? {
            Some(mapping) => mapping,
            None => {
                detect::check_sheet_kind(sheet, &table.headers)?;
                sheet.guess_table_mapping(&table)
            }
        },
    };
    mapping.defaults.extend(options.defaults.clone().unwrap_or_default());
    if shop.is_none() {
        check_mapping(sheet, &table.headers, &mapping)?;
    } else {
        mapping.columns.clear();
    }
    Ok(ImportFile {
        shop,
        layout_id,
        name,
        hash,
        content: ImportContent::Sheet(sheet, Arc::new(table)),
        mapping,
        options,
        guessed_columns: BTreeSet::new(),
        left_out_numbers: BTreeMap::new(),
        answers,
    })
}

/// Reads a sheet again if the user leaves its hidden columns out, since the visible ones may then mean something else.
fn detect_as_answered(name: &str, bytes: &[u8], choices: &ReadOptions<'_>, answers: &Answers) -> Result<DetectedFile> {
    let source = match detect::detect(name, bytes, choices)? {
        DetectedFile::Table(_, table) if hidden_columns::are_skipped(answers, &table) => table.source,
        detected => return Ok(detected),
    };
    let visible = ReadOptions {
        sheet: source.sheet.as_deref(),
        skips_hidden_columns: true,
        ..*choices
    };
    let mut detected = detect::detect(name, bytes, &visible)?;
    if let DetectedFile::Table(_, table) = &mut detected {
        table.source.hidden_columns = source.hidden_columns;
    }
    Ok(detected)
}

/// Whether a list of invoices has neither a column nor a default for the customer. It may then list supplier invoices.
fn lacks_customers(
    local_store: &LocalStore,
    sheet: SheetKind,
    headers: &[String],
    options: &ImportOptions,
) -> Result<bool> {
    if sheet != SheetKind::Invoices {
        return Ok(false);
    }
    let mut mapping = saved_mapping(local_store, sheet, headers)?.unwrap_or_else(|| sheet.guess_mapping(headers));
    mapping.defaults.extend(options.defaults.clone().unwrap_or_default());
    let mut fields = mapping.columns.values().chain(mapping.defaults.keys());
    Ok(!fields.any(|field| matches!(field.as_str(), "customer" | "customer_number")))
}
