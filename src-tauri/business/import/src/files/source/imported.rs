//! Remembers which files were imported, and how they were read.

use super::mappings::sheet_key;
use super::{ImportContent, ImportFile, encodings, last_defaults};
use base::error::Result;
use node::LocalStore;
use serde_json::json;
use workspace::local::import_history::{IMPORTED_NAMESPACE, MAPPINGS_NAMESPACE};
use workspace::open_ledger::Workspace;

/// Remembers how the columns of this file were read, that it was imported, and whether rows still wait for an answer.
pub(in crate::files) fn mark_imported(workspace: &Workspace, file: &ImportFile, rows_wait: bool) -> Result<()> {
    let when = workspace.clock.now();
    let imported = json!({ "name": file.name, "as": file.content.name(), "when": when, "rows_wait": rows_wait,
        "encoding": file.options.encoding });
    workspace
        .local_store
        .put(IMPORTED_NAMESPACE, &file.imported_file_key(), &imported)?;
    // A shop's columns are remembered as answers, and an unconfirmed guess must not pass for a mapping next time.
    if let (ImportContent::Sheet(sheet, table), None) = (&file.content, file.shop)
        && file.guessed_columns.is_empty()
    {
        // Values given for this import only are not saved, since the next file may be for another customer or order.
        let mut mapping = file.mapping.clone();
        let once = file.options.defaults.clone().unwrap_or_default();
        mapping.defaults.retain(|field, _| !once.contains_key(field));
        let key = sheet_key(*sheet, &table.headers);
        workspace.local_store.put(MAPPINGS_NAMESPACE, &key, &json!(mapping))?;
    }
    encodings::remember(&workspace.local_store, file)?;
    last_defaults::save(&workspace.local_store, file)
}

/// When this exact file was imported before.
pub(in crate::files) fn previous_import(local_store: &LocalStore, file: &ImportFile) -> Result<Option<String>> {
    #[derive(serde::Deserialize)]
    struct Imported {
        when: String,
    }
    let stored: Option<Imported> = local_store.get_as(IMPORTED_NAMESPACE, &file.imported_file_key())?;
    Ok(stored.map(|imported| imported.when))
}

/// Whether this exact file was imported before, with no row left waiting for an answer.
pub(in crate::files) fn was_completed(local_store: &LocalStore, file: &ImportFile) -> Result<bool> {
    let stored = local_store.get(IMPORTED_NAMESPACE, &file.imported_file_key())?;
    Ok(stored.is_some_and(|imported| imported["rows_wait"] != true))
}
