//! Keeps the values that were given for all rows of a job sheet, to offer them for the next one with its headers.
//! They are never applied unasked, since that sheet may be another shipper's.

use super::mappings::sheet_key;
use super::{ImportContent, ImportFile};
use base::error::Result;
use formats::fields::SheetKind;
use node::LocalStore;
use serde_json::json;
use std::collections::BTreeMap;
use workspace::local::import_history::MAPPINGS_NAMESPACE;
use workspace::reads::preference;

fn key(file: &ImportFile) -> Option<String> {
    let ImportContent::Sheet(SheetKind::Shipments, table) = &file.content else {
        return None;
    };
    Some(format!("defaults:{}", sheet_key(SheetKind::Shipments, &table.headers)))
}

pub(in crate::files) fn load(local_store: &LocalStore, file: &ImportFile) -> Result<Option<BTreeMap<String, String>>> {
    key(file).map_or(Ok(None), |key| preference(local_store, MAPPINGS_NAMESPACE, &key))
}

pub(super) fn save(local_store: &LocalStore, file: &ImportFile) -> Result<()> {
    let mut values = file.options.defaults.clone().unwrap_or_default();
    values.retain(|_, value| !value.trim().is_empty());
    if !values.is_empty()
        && let Some(key) = key(file)
    {
        local_store.put(MAPPINGS_NAMESPACE, &key, &json!(values))?;
    }
    Ok(())
}
