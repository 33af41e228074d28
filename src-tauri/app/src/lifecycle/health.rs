//! Tells the front ends when the disk, the clock or a sole validator begins or ceases to stop the ledger, since no block announces that.

use super::types::ClockJump;
use base::background::BackgroundTask;
use base::convert::saturating_u32;
use base::error::Result;
use membership::alliance::validators::is_sole_validator;
use node::FutureBlocks;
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

/// The blocks that can be taken back. An unshared ledger goes on without that. A member with a right clock has refused
/// them, and one that has accepted any would see a fork.
pub(super) fn future_blocks(workspace: &Workspace) -> Result<Option<FutureBlocks>> {
    let Some(network) = workspace.network() else {
        return Ok(None);
    };
    let blocks = workspace.node.future_blocks()?;
    Ok(blocks.filter(|blocks| network.height_accepted_by_members() <= blocks.kept_height))
}

pub(super) fn clock_jump(workspace: &Workspace) -> Result<Option<ClockJump>> {
    let jump = if !workspace.is_alliance() {
        workspace.node.clock_jump()?
    } else if is_sole_validator(workspace)? {
        workspace.node.shared_clock_jump()?
    } else {
        None
    };
    Ok(jump.map(|jump| ClockJump {
        now: jump.now.to_string(),
        last: jump.last.to_string(),
        stops_signing: jump.stops_signing,
        // The jump is reported even if its remedy cannot be found.
        future_records: match future_blocks(workspace) {
            Ok(Some(blocks)) => Some(saturating_u32(blocks.records)),
            Ok(None) | Err(_) => None,
        },
    }))
}

/// Starts the thread.
pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("health", move |shutdown| {
        let mut announced = (None, Ok(None), None);
        while shutdown.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            follow_up::retry(&workspace);
            let jump = clock_jump(&workspace).map(|jump| jump.map(|jump| jump.stops_signing));
            let network = workspace.network();
            let validator = network.map(|network| (network.is_main_replaced(), network.lacking_chain().is_some()));
            let found = (
                halt_code(&workspace),
                jump,
                validator.filter(|found| *found != (false, false)),
            );
            if found != announced {
                // A server has no window to ask in.
                if matches!(found, (_, Ok(Some(true)), _)) {
                    tracing::warn!("no blocks after a jump of the clock; correct it or run `sealroad clock --confirm`");
                }
                announced = found;
                workspace.listeners.emit_session_changed();
            }
        }
    })
}
