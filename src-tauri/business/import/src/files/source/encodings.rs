//! Remembers the encoding that the user has chosen, so that the question about it is not repeated.

use super::ImportFile;
use base::error::Result;
use ledger::Hash;
use node::LocalStore;
use serde_json::json;
use workspace::local::import_history::{IMPORTED_NAMESPACE, MAPPINGS_NAMESPACE};
use workspace::reads::preference;

/// It holds a list, of which only the first counts.
const KEY: &str = "encodings";

/// The encoding that was last chosen for any file.
pub(in crate::files) fn last_answer(local_store: &LocalStore) -> Result<Option<String>> {
    let names: Option<Vec<String>> = preference(local_store, MAPPINGS_NAMESPACE, KEY)?;
    Ok(names.into_iter().flatten().next())
}

/// The encoding that was chosen when this very file was imported.
pub(in crate::files) fn chosen_for(local_store: &LocalStore, file: &Hash) -> Result<Option<String>> {
    let imported = local_store.get(IMPORTED_NAMESPACE, &file.to_string())?;
    Ok(imported.and_then(|imported| imported["encoding"].as_str().map(str::to_owned)))
}

pub(super) fn remember(local_store: &LocalStore, file: &ImportFile) -> Result<()> {
    // A workbook is read without looking at the label.
    let Some(Ok(encoding)) = file.options.encoding.as_deref().map(formats::text::encoding_named) else {
        return Ok(());
    };
    Ok(local_store.put(MAPPINGS_NAMESPACE, KEY, &json!([encoding.name()]))?)
}
