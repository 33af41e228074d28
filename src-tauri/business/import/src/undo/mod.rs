//! Lists past imports and undoes one as a whole, except where later work rests on it. One undo runs at a time, in the
//! background and never beside an import. It is noted as unfinished until its end, so that it resumes after a restart.

pub mod calls;
mod earlier_year;
mod plan;
mod run;
mod steps;

pub(crate) use run::is_fatal;

use crate::files::readings::answers;
use crate::history::types::{ImportHistory, UndoReport, UndoState};
use crate::history::undo_job::{Job, newest_report, running};
use crate::history::{UNFINISHED_NAMESPACE, past_import, stored};
use base::background::BackgroundTask;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::logging::run_logged;
use parking_lot::Mutex;
use run::Run;
use serde_json::json;
use shipping::tracking::problems;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::TryRecvError;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::local::import_history::{self, ANSWERS_NAMESPACE, IMPORTED_NAMESPACE, RUNS_NAMESPACE};
use workspace::open_ledger::Workspace;

fn history(workspace: &Workspace, offset: u32, limit: u32) -> Result<ImportHistory> {
    let total = workspace.local_store.count(RUNS_NAMESPACE)?;
    let numbers = (1..=total.saturating_sub(offset)).rev().take(limit as usize);
    let imports = numbers.map(|id| past_import(workspace, id)).collect::<Result<_>>()?;
    Ok(ImportHistory { imports, total })
}

fn new_report(workspace: &Workspace, import: u32, state: UndoState) -> Result<UndoReport> {
    Ok(UndoReport {
        import: past_import(workspace, import)?,
        state,
        done: 0,
        of: 0,
        removed: BTreeMap::new(),
        restored: BTreeMap::new(),
        kept: Vec::new(),
        kept_total: 0,
        answers: saturating_u32(answers::given_for(&workspace.local_store, import)?.len() as u64),
        earlier_year: None,
        error: None,
    })
}

fn preview(workspace: &Workspace, import: u32) -> Result<UndoReport> {
    if let Some(report) = running(workspace).filter(|report| report.import.id == import) {
        return Ok(report);
    }
    let report = Mutex::new(new_report(workspace, import, UndoState::Planned)?);
    let (run, units) = Run::load(workspace, &report)?;
    run.preview(&units)?;
    Ok(report.into_inner())
}

fn progress(workspace: &Workspace, import: u32) -> Result<UndoReport> {
    let report = newest_report(workspace).filter(|report| report.import.id == import);
    report.map_or_else(|| preview(workspace, import), Ok)
}

fn start(workspace: &Arc<Workspace>, import: u32) -> Result<UndoReport> {
    let first = new_report(workspace, import, UndoState::Running)?;
    let job = workspace.extension::<Job>();
    let mut job = job.lock();
    let is_undoing = job
        .as_ref()
        .is_some_and(|(report, _)| report.lock().state == UndoState::Running);
    if is_undoing || crate::files::jobs::is_importing(workspace) {
        return Err(ErrorCode::ImportUndoBusy.into());
    }
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    workspace
        .local_store
        .put(UNFINISHED_NAMESPACE, &import.to_string(), &json!(import))?;
    let shared = Arc::new(Mutex::new(first.clone()));
    let workspace = Arc::clone(workspace);
    let report = Arc::clone(&shared);
    let task = BackgroundTask::spawn("import-undo", move |shutdown| {
        let is_stopped = || shutdown.try_recv() != Err(TryRecvError::Empty);
        let error = run_logged("import-undo", || undo(&workspace, import, &report, &is_stopped)).err();
        {
            let mut report = report.lock();
            report.state = if error.is_some() {
                UndoState::Failed
            } else {
                UndoState::Done
            };
            report.error = error;
        }
        workspace.listeners.emit_session_changed();
    })?;
    *job = Some((shared, task));
    Ok(first)
}

/// Undoes the import's records and, unless stopped, forgets its file, open problems, answers and readings.
fn undo(workspace: &Workspace, import: u32, report: &Mutex<UndoReport>, is_stopped: &dyn Fn() -> bool) -> Result<()> {
    let (run, units) = Run::load(workspace, report)?;
    if !run.undo(&units, is_stopped)? {
        return Ok(());
    }
    let mut entry = stored(workspace, import)?;
    // `kept` is set once an undo has finished. Only the first forgets the file, which may have been imported again
    // since.
    if let Some(file) = &entry.file
        && entry.kept.is_none()
    {
        workspace.local_store.delete(IMPORTED_NAMESPACE, file)?;
    }
    if let Some((ended, _)) = entry.ended {
        problems::forget(workspace, &entry.name, [entry.started, ended])?;
    }
    // A wrong answer may be why the import had to be undone.
    let given = answers::given_for(&workspace.local_store, import)?;
    workspace.local_store.delete_all(ANSWERS_NAMESPACE, given.into_iter())?;
    crate::files::readings::store::forget_import(&workspace.local_store, import, &entry.name)?;
    entry.kept = Some(report.lock().kept_total);
    import_history::save(workspace, import, &entry)?;
    workspace
        .local_store
        .delete(UNFINISHED_NAMESPACE, &import.to_string())?;
    report.lock().import = past_import(workspace, import)?;
    Ok(())
}

fn unfinished(workspace: &Workspace) -> Result<Option<u32>> {
    let mut all = workspace.local_store.list_as::<u32>(UNFINISHED_NAMESPACE)?;
    Ok(all.pop().map(|(_, import, _)| import))
}

/// Continues what was interrupted when the ledger was last closed. After a failure the user decides.
pub fn resume(workspace: &Arc<Workspace>) -> Result<()> {
    match unfinished(workspace)? {
        Some(import) if newest_report(workspace).is_none() => start(workspace, import).map(drop),
        _ => Ok(()),
    }
}

/// Names an import that is only half undone.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if let Some(import) = unfinished(workspace)?.filter(|_| running(workspace).is_none()) {
        let name = stored(workspace, import)?.name;
        home.now
            .push(home_entry("import-undoing", None, None, &[("file", name)]));
    }
    Ok(())
}
