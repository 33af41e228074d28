//! Lets a sole validator go on after its clock was ahead, by recording the entries of that time again (decision 0081).

use super::app::App;
use super::types::Session;
use super::validator_setup::{ensure_not_halted, lock_workspace};
use super::{health, session};
use base::error::{ErrorCode, Result};
use base::logging::run_logged;
use serde_json::json;

pub(super) fn take_back(app: &App) -> Result<Session> {
    let (mut stage, workspace) = lock_workspace(app)?;
    let blocks = health::future_blocks(&workspace)?.ok_or(ErrorCode::NoFutureBlocks)?;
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
