//! Tells a caller that the read model is far behind, instead of making it wait.

use super::background;
use super::refresh::Refresher;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use std::cell::Cell;
use std::time::Duration;
use systems::SubjectType;

/// More stale subjects than this take over a second.
pub(super) const MAX_AWAITED: u64 = 2_000;
/// How long a polling caller waits for the tables.
const TABLES_TIMEOUT: Duration = Duration::from_secs(1);

thread_local! {
    /// Whether the caller would rather ask again than wait.
    static IS_POLLING: Cell<bool> = const { Cell::new(false) };
    /// The backlog for which such a caller was refused.
    static REFUSED_BACKLOG: Cell<Option<u64>> = const { Cell::new(None) };
}

/// Runs a call that fails with `updating` where it would wait long. It also fails if it has passed over that error,
/// since its reply would lack something.
pub fn without_waiting<T>(call: impl FnOnce() -> Result<T>) -> Result<T> {
    struct Reset;
    impl Drop for Reset {
        fn drop(&mut self) {
            IS_POLLING.set(false);
            REFUSED_BACKLOG.set(None);
        }
    }
    let _reset = Reset;
    IS_POLLING.set(true);
    let reply = call();
    match REFUSED_BACKLOG.get() {
        Some(left) => Err(refuse(left)),
        None => reply,
    }
}

pub(super) fn is_polling() -> bool {
    IS_POLLING.get()
}

fn refuse(left: u64) -> UserError {
    REFUSED_BACKLOG.set(Some(left));
    UserError {
        retry: true,
        ..ErrorCode::Updating.with("left", left)
    }
}

pub(super) fn refuse_long_backlog(workspace: &Workspace, types: &[SubjectType]) -> Result<()> {
    long_backlog(workspace, types)?.map_or(Ok(()), |left| Err(refuse(left)))
}

/// Waits until the tables show all that is confirmed. After an update they are built anew, before the read model.
pub fn await_tables(workspace: &Workspace) -> Result<()> {
    if is_polling() && workspace.node.is_indexing_after(TABLES_TIMEOUT) {
        let (indexed, newest) = workspace.node.views_progress();
        return Err(refuse(newest.saturating_sub(indexed)));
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
    let mut collected = refresher.collected.lock();
    collected.collect_once(workspace)?;
    let backlog = workspace.node.read_model().backlog(types)?;
    drop(collected);
    if backlog <= MAX_AWAITED {
        return Ok(None);
    }
    background::request_first(workspace, types)?;
    Ok(Some(backlog))
}
