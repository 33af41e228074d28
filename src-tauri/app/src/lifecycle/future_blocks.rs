//! Lets a sole validator go on after its clock was ahead, by recording the entries of that time again (decision 0081).

use super::app::App;
use super::session;
use super::types::Session;
use super::validator_setup::{ensure_not_halted, lock_workspace};
use base::error::{ErrorCode, Result};
use base::logging::run_logged;
use node::FutureBlocks;
use serde_json::json;
use workspace::open_ledger::Workspace;

/// The blocks that can be taken back. An unshared ledger goes on without that. A member with a right clock has refused
/// them, and one that has accepted any would see a fork.
pub(super) fn find(workspace: &Workspace) -> Result<Option<FutureBlocks>> {
    let Some(network) = workspace.network() else {
        return Ok(None);
    };
    let blocks = workspace.node.future_blocks()?;
    Ok(blocks.filter(|blocks| network.height_accepted_by_members() <= blocks.kept_height))
}

pub(super) fn take_back(app: &App) -> Result<Session> {
    let (mut stage, workspace) = lock_workspace(app)?;
    let blocks = find(&workspace)?.ok_or(ErrorCode::NoFutureBlocks)?;
    // A restored computer must first be told that no other has signed since; the new vote log would skip that.
    ensure_not_halted(&workspace)?;
    let done = run_logged("take back future blocks", || {
        let rebuild = || Ok(node::take_back_future_blocks(&app.folder, blocks)?);
        session::reopen_replaced(app, &mut stage, workspace, |_| Ok(()), rebuild)
    });
    drop(stage);
    app.listeners
        .emit(&json!({ "event": "touched", "height": 0, "subjects": [] }));
    done.and(session::notify_session_changed(app))
}
