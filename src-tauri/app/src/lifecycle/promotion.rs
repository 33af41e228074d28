//! Reopens a candidate validator as a full node once it is voted in, since the network may be waiting for its vote,
//! and a full node that is no validator as a light node. Its thread also follows a restored main computer, and
//! completes a change of the storage key.

use super::app::{App, Stage};
use super::{key_change, restored_main, session};
use crate::concurrent_edits;
use base::background::BackgroundTask;
use base::error::Result;
use base::logging::{run_logged, warn_on_error};
use membership::alliance::candidacy;
use node::RestoredChain;
use serde_json::json;
use std::sync::Arc;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use workspace::open_ledger::Workspace;
use workspace::records::edits;

/// Interval between checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Starts the thread. The ledger's own background thread cannot do this, because reopening stops it.
pub(super) fn start(app: App) -> Result<BackgroundTask> {
    BackgroundTask::spawn("promotion", move |shutdown| {
        while shutdown.recv_timeout(CHECK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            warn_on_error("follow the main computer", follow_restored_main(&app));
            key_change::complete_when_idle(&app);
            let is_due = app
                .stage
                .try_read()
                .is_some_and(|stage| due_workspace(&stage).is_some());
            if is_due {
                warn_on_error("change the kind of node", promote(&app));
            }
        }
    })
}

fn due_workspace(stage: &Stage) -> Option<Arc<Workspace>> {
    match stage {
        // A failed read is repeated by the next check.
        Stage::Ready(workspace)
            if candidacy::is_due(workspace).unwrap_or(false) || candidacy::is_left_out(workspace).unwrap_or(false) =>
        {
            Some(Arc::clone(workspace))
        }
        _ => None,
    }
}

fn promote(app: &App) -> Result<()> {
    let promoted = {
        let mut stage = app.stage.write();
        let Some(workspace) = due_workspace(&stage) else {
            return Ok(());
        };
        if candidacy::is_due(&workspace)? {
            run_logged("reopen as full node", || {
                session::reopen(app, &mut stage, workspace, |closed| candidacy::end(&closed.local_store))
            })
        } else {
            run_logged("reopen as light node", || {
                session::reopen(app, &mut stage, workspace, candidacy::step_down)
            })
        }
    };
    app.listeners.emit_session_changed();
    promoted
}

fn restored_chain(stage: &Stage) -> Option<(Arc<Workspace>, RestoredChain)> {
    match stage {
        Stage::Ready(workspace) if !workspace.is_locked() => {
            Some((Arc::clone(workspace), workspace.network()?.restored_chain()?))
        }
        _ => None,
    }
}

/// On a colleague's computer: reopens the ledger on the restored chain, if there is one.
fn follow_restored_main(app: &App) -> Result<()> {
    if app.stage.try_read().as_deref().and_then(restored_chain).is_none() {
        return Ok(());
    }
    let mut stage = app.stage.write();
    let Some((workspace, chain)) = restored_chain(&stage) else {
        return Ok(());
    };
    let lost = workspace.node.lost_records(&chain)?;
    let bases = concurrent_edits::bases(&workspace, &lost)?;
    let note = |closed: &Workspace| {
        edits::note_returned(closed, &bases)?;
        restored_main::note_returning(closed, &lost)
    };
    let followed = run_logged("follow the restored main computer", || {
        let reset = || Ok(node::follow_restored_chain(&app.folder, &chain, &lost)?);
        session::reopen_replaced(app, &mut stage, workspace, note, reset)
    });
    drop(stage);
    app.listeners.emit_session_changed();
    app.listeners
        .emit(&json!({ "event": "touched", "height": 0, "subjects": [] }));
    followed
}
