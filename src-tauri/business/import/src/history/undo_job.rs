//! Holds the undoing that runs in the background, which excludes any import.

use super::types::{UndoReport, UndoState};
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result};
use parking_lot::Mutex;
use std::sync::Arc;
use workspace::open_ledger::Workspace;

/// The newest undoing since the ledger was opened.
pub(crate) type Job = Mutex<Option<(Arc<Mutex<UndoReport>>, BackgroundTask)>>;

pub(crate) fn newest_report(workspace: &Workspace) -> Option<UndoReport> {
    let job = workspace.extension::<Job>();
    job.lock().as_ref().map(|(report, _)| report.lock().clone())
}

pub(crate) fn running(workspace: &Workspace) -> Option<UndoReport> {
    newest_report(workspace).filter(|report| report.state == UndoState::Running)
}

/// Refuses an import while another is being undone, since it would be compared with rows that are about to go.
pub(crate) fn require_idle(workspace: &Workspace) -> Result<()> {
    if running(workspace).is_some() {
        return Err(ErrorCode::ImportUndoBusy.into());
    }
    Ok(())
}

pub(crate) fn stop(workspace: &Workspace) {
    let job = workspace.extension::<Job>().lock().take();
    if let Some((_, task)) = job {
        task.stop();
    }
}
