//! Notes which columns and remembered answers each import used, and finds the imports of a changed one.

use super::store::column_key;
use crate::files::types::ValueQuestion;
use crate::files::types::readings::FileReading;
use crate::history::past_import;
use crate::history::types::{PastImport, PastImportState};
use base::error::Result;
use node::LocalStore;
use serde_json::json;
use shipping::journey::origin::{ChangedReadings, UsedReading};
use std::collections::BTreeSet;
use workspace::local::import_history::{RUNS_NAMESPACE, USED_READINGS_NAMESPACE as NAMESPACE};
use workspace::open_ledger::Workspace;
use workspace::reads::preference;

/// The topics whose readings are sealed with each status, and corrected without undoing.
const TRACKING_TOPICS: [&str; 2] = ["status", "parcel-status"];

/// The keys of the readings and remembered answers of a file.
pub(crate) fn used_in(reading: &FileReading, questions: &[ValueQuestion]) -> Vec<String> {
    let mut used = Vec::new();
    for question in questions {
        if let Some(answer) = &question.answer
            && question.is_remembered
            && !TRACKING_TOPICS.contains(&question.topic.as_str())
        {
            used.push(UsedReading::new(&question.id, answer));
        }
    }
    for column in reading.columns.iter().filter(|column| column.rows > 0) {
        used.push(UsedReading::new(
            &column_key(&column.id, &reading.layout),
            &column.meaning,
        ));
    }
    // A shipment's own ETA is an amendment of its plan, which carries no reading.
    let statuses = reading
        .statuses
        .iter()
        .filter(|status| !TRACKING_TOPICS.contains(&status.topic.as_str()) || status.meaning == "eta");
    used.extend(statuses.map(|status| UsedReading::new(&status.id, &status.meaning)));
    used.iter().map(UsedReading::key).collect()
}

fn numbers(local_store: &LocalStore, key: &str) -> Result<BTreeSet<u32>> {
    Ok(preference::<BTreeSet<u32>>(local_store, NAMESPACE, key)?.unwrap_or_default())
}

/// Notes that an import used the readings with these keys. `import` is `None` if it signed nothing.
pub(crate) fn note(local_store: &LocalStore, import: Option<u32>, keys: &[String]) -> Result<()> {
    let Some(import) = import.filter(|_| !keys.is_empty()) else {
        return Ok(());
    };
    let mut entries = Vec::new();
    for key in keys {
        let mut imports = numbers(local_store, key)?;
        imports.insert(import);
        entries.push((key.clone(), json!(imports)));
    }
    Ok(local_store.put_all(NAMESPACE, entries.into_iter())?)
}

/// Runs the imports of a watched file, one for its freight and one for its parcels, and notes `keys` for each.
pub(crate) fn noting<T>(
    workspace: &Workspace,
    name: &str,
    keys: &[String],
    import: impl FnOnce() -> Result<T>,
) -> Result<T> {
    let local_store = &workspace.local_store;
    let first = local_store.count(RUNS_NAMESPACE)? + 1;
    let outcome = import();
    for number in first..=local_store.count(RUNS_NAMESPACE)? {
        // The user may have imported another file meanwhile.
        if past_import(workspace, number)?.name == name {
            note(local_store, Some(number), keys)?;
        }
    }
    outcome
}

pub(super) fn keys(local_store: &LocalStore) -> Result<Vec<String>> {
    Ok(local_store.newest_keys(NAMESPACE, u32::MAX)?)
}

/// The imports that used a changed reading and are not undone, newest first.
pub(crate) fn affected(workspace: &Workspace, changed: &ChangedReadings) -> Result<Vec<PastImport>> {
    let mut all = BTreeSet::new();
    for key in changed.keys() {
        all.extend(numbers(&workspace.local_store, key)?);
    }
    let imports = all.into_iter().rev().map(|number| past_import(workspace, number));
    let mut imports = imports.collect::<Result<Vec<_>>>()?;
    imports.retain(|import| import.state != PastImportState::Undone);
    Ok(imports)
}
