//! Remembers the encodings that were chosen for imported files, so that the next tiny file needs no question.

use super::ImportFile;
use base::error::Result;
use node::LocalStore;
use serde_json::json;
use workspace::local::import_history::MAPPINGS_NAMESPACE;
use workspace::reads::preference;

const KEY: &str = "encodings";

/// The names of the encodings that the user has chosen, newest first.
pub(in crate::files) fn confirmed(local_store: &LocalStore) -> Result<Vec<String>> {
    Ok(preference(local_store, MAPPINGS_NAMESPACE, KEY)?.unwrap_or_default())
}

pub(super) fn remember(local_store: &LocalStore, file: &ImportFile) -> Result<()> {
    // A workbook is read without looking at the label.
    let Some(Ok(encoding)) = file.options.encoding.as_deref().map(formats::text::encoding_named) else {
        return Ok(());
    };
    let chosen = encoding.name();
    let mut names = confirmed(local_store)?;
    names.retain(|name| name != chosen);
    names.insert(0, chosen.to_owned());
    Ok(local_store.put(MAPPINGS_NAMESPACE, KEY, &json!(names))?)
}
