//! What imports and their undoing both consult: the past imports, and what is or has been undone.

pub(crate) mod marks;
pub mod types;
pub(crate) mod undo_job;

use base::error::{ErrorCode, Result};
use types::{PastImport, PastImportState};
use workspace::local::import_history::{ImportRun, RUNS_NAMESPACE};
use workspace::open_ledger::Workspace;

/// The imports whose undoing has begun and not ended, by number.
pub(crate) const UNFINISHED_NAMESPACE: &str = "imports-undoing";

pub(crate) fn stored(workspace: &Workspace, import: u32) -> Result<ImportRun> {
    let run = workspace
        .local_store
        .get_as::<ImportRun>(RUNS_NAMESPACE, &import.to_string())?;
    run.ok_or_else(|| ErrorCode::ImportUndoUnknown.at("import").with("value", import))
}

pub(crate) fn past_import(workspace: &Workspace, id: u32) -> Result<PastImport> {
    let run = stored(workspace, id)?;
    let is_unfinished = workspace
        .local_store
        .get(UNFINISHED_NAMESPACE, &id.to_string())?
        .is_some();
    // `kept` is set by undoing, and counts the subjects that had to stay.
    let state = match run.kept {
        _ if is_unfinished => PastImportState::Undoing,
        None => PastImportState::Imported,
        Some(0) => PastImportState::Undone,
        Some(_) => PastImportState::PartlyUndone,
    };
    Ok(PastImport {
        id,
        name: run.name,
        r#as: run.kind,
        when: run.started.to_string(),
        records: run.ended.map(|(_, records)| records),
        state,
    })
}
