//! Tells a caller that the read model is far behind, instead of making it wait.

use super::background;
use super::refresh::Refresher;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use systems::SubjectType;

/// More stale subjects than this take over a second.
pub(super) const MAX_AWAITED: u64 = 2_000;
/// How long a polling caller waits for the tables.
const TABLES_TIMEOUT: Duration = Duration::from_secs(1);

/// A caller who would rather ask again than wait.
#[derive(Default)]
pub(crate) struct Polling {
    /// The backlog for which one of its queries was refused.
    refused_backlog: Mutex<Option<u64>>,
}

/// Runs a call that fails with `updating` where it would wait long. It also fails if it has passed over that error,
/// since its reply would lack something.
pub(crate) fn without_waiting<T>(workspace: &Workspace, call: impl FnOnce(&Workspace) -> Result<T>) -> Result<T> {
    let polling = Arc::new(Polling::default());
    let mut workspace = workspace.clone();
    workspace.carried.polling = Some(Arc::clone(&polling));
    let reply = call(&workspace);
    let refused_backlog = *polling.refused_backlog.lock();
    match refused_backlog {
        Some(left) => Err(refuse(&workspace, left)),
        None => reply,
    }
}

fn refuse(workspace: &Workspace, left: u64) -> UserError {
    if let Some(polling) = &workspace.carried.polling {
        *polling.refused_backlog.lock() = Some(left);
    }
    UserError {
        retry: true,
        ..ErrorCode::Updating.with("left", left)
    }
}

pub(super) fn refuse_long_backlog(workspace: &Workspace, types: &[SubjectType]) -> Result<()> {
    long_backlog(workspace, types)?.map_or(Ok(()), |left| Err(refuse(workspace, left)))
}

/// Waits until the tables show all that is confirmed. After an update they are built anew, before the read model.
pub fn await_tables(workspace: &Workspace) -> Result<()> {
    if workspace.carried.polling.is_some() && workspace.node.is_indexing_after(TABLES_TIMEOUT) {
        let (indexed, newest) = workspace.node.views_progress();
        return Err(refuse(workspace, newest.saturating_sub(indexed)));
    }
    workspace.node.wait_for_views();
    Ok(())
}

/// The number of stale subjects of these types, if deriving them takes over a second. They are then derived in the
/// background, before all others.
pub fn long_backlog(workspace: &Workspace, types: &[SubjectType]) -> Result<Option<u64>> {
    await_tables(workspace)?;
    let refresher = workspace.extension::<Refresher>();
    // Without priority, or frequent polls would keep the background thread from working.
    let mut collected = refresher.lock();
    collected.collect_once(workspace)?;
    let backlog = workspace.node.read_model().backlog(types)?;
    drop(collected);
    if backlog <= MAX_AWAITED {
        return Ok(None);
    }
    background::request_first(workspace, types)?;
    Ok(Some(backlog))
}
