//! Checks the mapping of columns to fields, and finds the one that is remembered for a set of headers.

use base::error::{ErrorCode, Result};
use formats::fields::SheetKind;
use formats::table::{Mapping, Table};
use ledger::Hash;
use node::LocalStore;
use std::collections::BTreeSet;
use workspace::local::import_history::MAPPINGS_NAMESPACE;
use workspace::reads::preference;

/// Refuses an unknown column or field, and two columns for a field that takes only one.
pub(in crate::files) fn check_mapping(sheet: SheetKind, headers: &[String], mapping: &Mapping) -> Result<()> {
    let column = mapping.columns.keys().find(|column| !headers.contains(column));
    if let Some(column) = column {
        return Err(ErrorCode::ImportNoSuchColumn.at("mapping").with("value", column));
    }
    let mut taken = BTreeSet::new();
    if let Some(field) = mapping
        .columns
        .values()
        .find(|field| !taken.insert(*field) && !sheet.takes_several(field))
    {
        return Err(ErrorCode::ImportFieldTwice.at("mapping").with("value", field));
    }
    let mut fields = mapping.columns.values().chain(mapping.defaults.keys());
    match fields.find(|field| sheet.public_field(field).is_none()) {
        Some(field) => Err(ErrorCode::ImportNoSuchField.at("mapping").with("value", field)),
        None => Ok(()),
    }
}

/// The key of a remembered mapping, independent of header order.
pub(super) fn sheet_key(sheet: SheetKind, headers: &[String]) -> String {
    let mut sorted = headers.to_vec();
    sorted.sort();
    format!("{}:{}", sheet.name(), Hash::of(sorted.join("\u{1f}").as_bytes()))
}

pub(in crate::files) fn saved_mapping(
    local_store: &LocalStore,
    sheet: SheetKind,
    headers: &[String],
) -> Result<Option<Mapping>> {
    // An invalid saved mapping is ignored, since an error would block these headers for good.
    let stored: Option<Mapping> = preference(local_store, MAPPINGS_NAMESPACE, &sheet_key(sheet, headers))?;
    let Some(mut stored) = stored.filter(|mapping| check_mapping(sheet, headers, mapping).is_ok()) else {
        return Ok(None);
    };
    // Earlier releases had no field for an ETA, and remembered such a column as the agreed date.
    let guessed = sheet.guess_mapping(headers).columns;
    if stored.columns.values().all(|field| field != "eta")
        && let Some((column, _)) = guessed.iter().find(|(_, field)| *field == "eta")
        && let Some(field) = stored.columns.get_mut(column).filter(|field| *field == "due")
    {
        "eta".clone_into(field);
    }
    Ok(Some(stored))
}

pub(in crate::files) fn column_of(table: &Table, mapping: &Mapping, field: &str) -> Option<usize> {
    let is_mapped = |header: &String| mapping.columns.get(header).is_some_and(|mapped| mapped == field);
    table.headers.iter().position(is_mapped)
}
