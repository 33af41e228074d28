//! Tells the front ends when the disk or the clock begins or ceases to stop the ledger, since no block announces that.

use super::types::ClockJump;
use base::background::BackgroundTask;
use base::error::Result;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use workspace::follow_up;
use workspace::open_ledger::Workspace;

const PAUSE: Duration = Duration::from_secs(2);

/// The message code of what stops the ledger or its tables.
pub(super) fn halt_code(workspace: &Workspace) -> Option<&'static str> {
    // A missing vote key is already reported as a locked session.
    let halt = workspace.node.halt_reason().filter(|_| !workspace.is_locked());
    halt.map(node::Halt::code)
        .or_else(|| workspace.node.are_views_stale().then_some("halt.not-indexed"))
}

/// In an alliance the other validators check the clock.
pub(super) fn clock_jump(workspace: &Workspace) -> Result<Option<ClockJump>> {
    if workspace.is_alliance() {
        return Ok(None);
    }
    Ok(workspace.node.clock_jump()?.map(|jump| ClockJump {
        now: jump.now.to_string(),
        last: jump.last.to_string(),
        stops_signing: jump.stops_signing,
    }))
}

/// Starts the thread.
pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("health", move |shutdown| {
        let mut announced = (None, Ok(None));
        while shutdown.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            follow_up::retry(&workspace);
            let jump = clock_jump(&workspace).map(|jump| jump.map(|jump| jump.stops_signing));
            let found = (halt_code(&workspace), jump);
            if found != announced {
                announced = found;
                workspace.listeners.emit_session_changed();
            }
        }
    })
}
