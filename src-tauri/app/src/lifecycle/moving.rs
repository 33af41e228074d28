//! Drives a move into an alliance in the background, and reopens the folder on the new ledger.

use super::app::{App, Stage};
use crate::moving::archive::{self, Archive};
use crate::moving::plan;
use crate::moving::request::{self, Progress};
use crate::moving::switch::{conclude, stage_files};
use crate::moving::transfer::{self, Transfer};
use crate::moving::types::{MoveStage, MoveStatus};
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result};
use base::logging::run_logged;
use base::platform::with_large_stack;
use std::sync::Arc;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use workspace::open_ledger::Workspace;

const IDLE_PAUSE: Duration = Duration::from_millis(500);
const COPYING_PAUSE: Duration = Duration::from_millis(100);
/// A new attempt reads the whole ledger.
const RETRY_PAUSE: Duration = Duration::from_secs(15);

/// Starts the thread. It outlasts the ledger, which it closes.
pub(super) fn start(app: App) -> Result<BackgroundTask> {
    BackgroundTask::spawn("moving", move |shutdown| {
        let mut transfer = None;
        let mut status = MoveStatus::default();
        let mut pause = IDLE_PAUSE;
        while shutdown.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
            status.obstacle = None;
            if let Err(error) = with_large_stack(|| step(&app, &mut transfer, &mut status)).flatten() {
                status.obstacle = Some(error.into());
            }
            pause = match &status.obstacle {
                Some(obstacle) => {
                    tracing::debug!(code = obstacle.why.code, "the move waits");
                    transfer = None;
                    RETRY_PAUSE
                }
                None if status.stage == MoveStage::Copying => COPYING_PAUSE,
                None => IDLE_PAUSE,
            };
            if let Some(workspace) = app.stage.try_read().as_deref().and_then(unlocked) {
                *workspace.extension::<Progress>().0.lock() = status.clone();
            }
        }
    })
}

fn unlocked(stage: &Stage) -> Option<Arc<Workspace>> {
    match stage {
        Stage::Ready(workspace) if !workspace.is_sample() && !workspace.is_locked() => Some(Arc::clone(workspace)),
        _ => None,
    }
}

fn step(app: &App, transfer: &mut Option<Transfer>, status: &mut MoveStatus) -> Result<()> {
    let Some(old) = app.stage.try_read().as_deref().and_then(unlocked) else {
        return Ok(());
    };
    let Some(request) = request::load(&old)? else {
        (*transfer, *status) = (None, MoveStatus::default());
        if old.path.join(node::MOVING_DIR).join("ledger.db").exists() {
            transfer::discard(&old)?;
        }
        if archive::is_awaited(&old)?
            && let Some(archive) = Archive::received(&old.node, &old.local_store, &old.party())?
        {
            return reopen(app, old, |_| Ok(true), |old| archive.write(&old.path, None));
        }
        archive::keep_bringing(&old)?;
        return conclude(&old);
    };
    let running = match transfer.take().filter(|running| running.request == request) {
        Some(running) => running,
        None => Transfer::open(&old, request.clone(), app.node_options)?,
    };
    let Some(plan) = transfer.insert(running).advance(&old, status)? else {
        return Ok(());
    };
    let network = request::parse_invitation(&request.invitation)?.genesis.network();
    let seen = plan.seen;
    let is_current =
        |old: &Workspace| Ok(plan::record_count(&old.node)? == seen && request::load(old)? == Some(request));
    reopen(app, old, is_current, |old| {
        *transfer = None;
        stage_files(old, plan, network)
    })
}

/// Runs `change_files` while the ledger is closed, if it falls idle and `is_current` holds then.
fn reopen(
    app: &App,
    old: Arc<Workspace>,
    is_current: impl FnOnce(&Workspace) -> Result<bool>,
    change_files: impl FnOnce(&Workspace) -> Result<()>,
) -> Result<()> {
    let mut stage = app.stage.write();
    let is_open = matches!(&*stage, Stage::Ready(open) if Arc::ptr_eq(open, &old));
    if !is_open || !falls_idle(&old) || !is_current(&old)? {
        return Ok(());
    }
    let switched = run_logged("switch to the alliance", || switch(app, &mut stage, old, change_files));
    drop(stage);
    app.listeners.emit_session_changed();
    app.listeners
        .emit(&serde_json::json!({ "event": "touched", "height": 0, "subjects": [] }));
    switched
}

/// Waits a moment until no call or import holds the workspace, but only the stage and we.
fn falls_idle(workspace: &Arc<Workspace>) -> bool {
    (0..20).any(|_| {
        std::thread::sleep(Duration::from_millis(10));
        Arc::strong_count(workspace) == 2
    })
}

/// Closes the old ledger and opens the new one; or the old one again, if staging fails or it has grown meanwhile.
fn switch(
    app: &App,
    stage: &mut Stage,
    old: Arc<Workspace>,
    change_files: impl FnOnce(&Workspace) -> Result<()>,
) -> Result<()> {
    import::files::jobs::stop_all(&old);
    old.close();
    let staged = change_files(&old);
    let keys = old.keys().take();
    // Some operating systems cannot replace open files.
    drop((std::mem::replace(stage, Stage::FirstRun), old));
    if let Err(error) = node::finish_move(app.folder.path(), &app.local_store) {
        // Neither ledger may be used until the next start has completed the switch.
        *stage = Stage::Damaged(ErrorCode::MoveRestart.into());
        return Err(error.into());
    }
    let keys = keys.ok_or_else(|| ErrorCode::Locked.into());
    let opened = keys.and_then(|keys| app.open_own_ledger(keys.with_all_keys()));
    *stage = match &opened {
        Ok(workspace) => Stage::Ready(Arc::clone(workspace)),
        Err(_) => app.stage_on_disk().unwrap_or_else(Stage::Damaged),
    };
    opened?.node.wait_for_views();
    staged
}
