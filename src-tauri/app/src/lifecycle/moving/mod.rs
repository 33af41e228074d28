//! Moves a firm from its own ledger into an alliance, in the same folder (decision 0094).

pub(crate) mod calls;
mod copies;
mod plan;
mod rehearsal;
mod request;
mod switch;
#[cfg(test)]
mod tests;
mod transfer;
mod types;

pub(crate) use request::add_home_entry;
pub(super) use switch::conclude;

use super::app::{App, Stage};
use base::background::BackgroundTask;
use base::error::Result;
use base::logging::run_logged;
use base::platform::with_large_stack;
use request::Progress;
use std::sync::Arc;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use transfer::Transfer;
use types::{MoveStage, MoveStatus};
use workspace::open_ledger::Workspace;

const IDLE_PAUSE: Duration = Duration::from_millis(500);
const COPYING_PAUSE: Duration = Duration::from_millis(100);
/// A new attempt reads the whole ledger.
const RETRY_PAUSE: Duration = Duration::from_secs(15);

/// Starts the thread. It outlasts the ledger, which it closes.
pub(super) fn start(app: App) -> Result<BackgroundTask> {
    BackgroundTask::spawn("moving", move |shutdown| {
        let (mut transfer, mut status, mut pause) = (None, MoveStatus::default(), IDLE_PAUSE);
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
    let mut stage = app.stage.write();
    let is_open = matches!(&*stage, Stage::Ready(open) if Arc::ptr_eq(open, &old));
    if !is_open
        || !falls_idle(&old)
        || plan::record_count(&old.node)? != plan.seen
        || request::load(&old)? != Some(request)
    {
        return Ok(());
    }
    *transfer = None;
    let switched = run_logged("switch to the alliance", || {
        switch::run(app, &mut stage, old, plan, network)
    });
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
