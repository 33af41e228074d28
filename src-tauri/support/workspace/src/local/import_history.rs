//! Remembers in the local store which files were imported, and which records each import signed.

use crate::open_ledger::Workspace;
use base::convert::saturating_u32;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::{Hash, Record, Time};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::sync::Arc;

/// Each import that signed anything, by its number from 1.
pub const RUNS_NAMESPACE: &str = "imports";
/// The ids of each batch, under `IMPORT/BATCH`.
const BATCHES_NAMESPACE: &str = "import-batches";
/// For each undone record and each step that undid it, the last of those steps.
pub const UNDONE_NAMESPACE: &str = "undone-records";
/// The files that were imported, by hash.
pub const IMPORTED_NAMESPACE: &str = "imported-files";
/// The column mapping for each set of headers.
pub const MAPPINGS_NAMESPACE: &str = "mappings";
/// The remembered answer to each question of an import.
pub const ANSWERS_NAMESPACE: &str = "import-answers";
/// The readings of columns and statuses that a person has confirmed.
pub const READINGS_NAMESPACE: &str = "import-readings";
/// The readings that were new when the watched folder met them.
pub const NEW_READINGS_NAMESPACE: &str = "import-new-readings";
/// The numbers of the imports that have used each reading. It is local, like the history.
pub const USED_READINGS_NAMESPACE: &str = "import-readings-used";
/// The source file of each imported event or amendment, by RecordId.
pub const SOURCES_NAMESPACE: &str = "sources";
/// Status events that conflict or are unmatched, by their id.
pub const STATUS_PROBLEMS_NAMESPACE: &str = "status-problems";

/// Those that an erasure searches, since they hold file names and cell values.
pub const NAMESPACES: [&str; 9] = [
    RUNS_NAMESPACE,
    IMPORTED_NAMESPACE,
    MAPPINGS_NAMESPACE,
    ANSWERS_NAMESPACE,
    READINGS_NAMESPACE,
    NEW_READINGS_NAMESPACE,
    USED_READINGS_NAMESPACE,
    SOURCES_NAMESPACE,
    STATUS_PROBLEMS_NAMESPACE,
];

/// Begins the number of a partner whose import was undone, so that its own number is free again.
pub const UNDONE_MARK: char = '~';

/// An entry of the history.
#[derive(Clone, Serialize, Deserialize)]
pub struct ImportRun {
    /// Of the file or feed.
    pub name: String,
    /// `products`, `events` …
    pub kind: String,
    /// Its key in [`IMPORTED_NAMESPACE`].
    pub file: Option<String>,
    pub started: Time,
    /// With the number of its records; none while it runs and after a crash.
    pub ended: Option<(Time, u32)>,
    /// Once it is undone, how many subjects had to stay.
    pub kept: Option<u32>,
}

pub(crate) struct Recording {
    run: ImportRun,
    number: Option<u32>,
    batches: u32,
    records: u32,
}

/// Held while an import takes its number.
#[derive(Default)]
struct Numbering(Mutex<()>);

/// Runs an import. All that is submitted through the workspace that it is given belongs to it.
pub fn record<T>(
    workspace: &Workspace,
    name: &str,
    kind: &str,
    file: Option<String>,
    import: impl FnOnce(&Workspace) -> Result<T>,
) -> Result<T> {
    struct Close<'a>(&'a Workspace);
    impl Drop for Close<'_> {
        fn drop(&mut self) {
            let Some(recording) = &self.0.carried.import else {
                return;
            };
            let mut recording = recording.lock();
            if let Some(number) = recording.number {
                recording.run.ended = Some((self.0.clock.now(), recording.records));
                warn_on_error("note the end of an import", save(self.0, number, &recording.run));
                crate::read_model::request_catch_up(self.0);
            }
        }
    }
    let run = ImportRun {
        name: name.to_owned(),
        kind: kind.to_owned(),
        file,
        started: workspace.clock.now(),
        ended: None,
        kept: None,
    };
    let recording = Recording {
        run,
        number: None,
        batches: 0,
        records: 0,
    };
    let mut workspace = workspace.clone();
    workspace.carried.import = Some(Arc::new(Mutex::new(recording)));
    let _close = Close(&workspace);
    import(&workspace)
}

/// The number of the import under way, once it has submitted a record.
pub fn current_number(workspace: &Workspace) -> Option<u32> {
    workspace.carried.import.as_ref()?.lock().number
}

pub fn save(workspace: &Workspace, number: u32, run: &ImportRun) -> Result<()> {
    Ok(workspace
        .local_store
        .put(RUNS_NAMESPACE, &number.to_string(), &json!(run))?)
}

/// Adds records to the import under way, if there is one, before they are submitted.
pub fn note(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let Some(recording) = &workspace.carried.import else {
        return Ok(());
    };
    let mut recording = recording.lock();
    let number = match recording.number {
        Some(number) => number,
        None => {
            let numbering = workspace.extension::<Numbering>();
            let _alone = numbering.0.lock();
            let number = workspace.local_store.count(RUNS_NAMESPACE)? + 1;
            save(workspace, number, &recording.run)?;
            *recording.number.insert(number)
        }
    };
    let ids: Vec<Hash> = records.iter().map(Record::id).collect();
    workspace.local_store.put(
        BATCHES_NAMESPACE,
        &format!("{number}/{}", recording.batches),
        &json!(ids),
    )?;
    recording.batches += 1;
    recording.records += saturating_u32(ids.len() as u64);
    Ok(())
}

/// The records that an import submitted, oldest first. Some may have been refused.
pub fn records_of(workspace: &Workspace, number: u32) -> Result<Vec<Hash>> {
    let mut all = Vec::new();
    let mut batch = 0;
    while let Some(ids) = workspace
        .local_store
        .get_as::<Vec<Hash>>(BATCHES_NAMESPACE, &format!("{number}/{batch}"))?
    {
        all.extend(ids);
        batch += 1;
    }
    Ok(all)
}

/// Whether a record was undone with its import, or undid one.
pub fn is_undone(workspace: &Workspace, record: &Hash) -> Result<bool> {
    match workspace
        .local_store
        .get_as::<Hash>(UNDONE_NAMESPACE, &record.to_string())?
    {
        Some(last) => Ok(workspace.node.known_record(&last)?.is_some()),
        None => Ok(false),
    }
}
