//! Derives a long backlog on a thread of its own, whenever no query is using the read model.

use super::refresh::Refresher;
use super::updating::MAX_AWAITED;
use super::{STOCK_TYPES, derived_types};
use crate::open_ledger::Workspace;
use base::background::BackgroundTask;
use base::error::{Result, UserError};
use parking_lot::Mutex;
use std::sync::Weak;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::RecvTimeoutError;
use std::time::{Duration, Instant};
use systems::SubjectType;

/// Between two looks for a request.
const IDLE_PAUSE: Duration = Duration::from_millis(250);
/// After a query. A call makes many, and would wait for a batch before each.
const QUERY_PAUSE: Duration = Duration::from_millis(50);
/// Between two reports of progress.
const EVENT_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Default)]
struct Requests {
    is_open: AtomicBool,
    /// The types that a caller was last told to be far behind.
    first: Mutex<Vec<SubjectType>>,
    /// What has stopped the deriving, until it is reported.
    failure: Mutex<Option<UserError>>,
}

/// Has the backlog derived, if it is long.
pub fn request_catch_up(workspace: &Workspace) {
    workspace.extension::<Requests>().is_open.store(true, Ordering::SeqCst);
}

/// Has these types derived before the others, or reports why the last attempt has failed.
pub(super) fn request_first(workspace: &Workspace, types: &[SubjectType]) -> Result<()> {
    let requests = workspace.extension::<Requests>();
    requests.failure.lock().take().map_or(Ok(()), Err)?;
    *requests.first.lock() = types.to_vec();
    request_catch_up(workspace);
    Ok(())
}

#[derive(Default)]
struct Worker {
    is_deriving: bool,
    seen_uses: u64,
    reported_at: Option<Instant>,
}

impl Worker {
    /// Takes up a request.
    fn begin(&mut self, workspace: &Workspace) -> Result<Duration> {
        let requests = workspace.extension::<Requests>();
        // Collecting would wait for the tables, and the ledger could not close meanwhile.
        if !requests.is_open.load(Ordering::SeqCst) || workspace.node.is_indexing_after(IDLE_PAUSE) {
            return Ok(IDLE_PAUSE);
        }
        requests.is_open.store(false, Ordering::SeqCst);
        workspace.extension::<Refresher>().lock().collect(workspace)?;
        // A caller that was told of a backlog awaits its end, even if it has shrunk since.
        let is_awaited = !requests.first.lock().is_empty();
        self.is_deriving = is_awaited || workspace.node.read_model().backlog(&derived_types(workspace))? > MAX_AWAITED;
        Ok(Duration::ZERO)
    }

    /// Does a little work, and returns how long to pause.
    fn step(&mut self, workspace: &Workspace) -> Result<Duration> {
        if !self.is_deriving {
            return self.begin(workspace);
        }
        let first = workspace.extension::<Requests>().first.lock().clone();
        let refresher = workspace.extension::<Refresher>();
        let mut collected = refresher.lock();
        let uses = refresher.uses.load(Ordering::SeqCst);
        if std::mem::replace(&mut self.seen_uses, uses) != uses {
            return Ok(QUERY_PAUSE);
        }
        self.is_deriving = collected.derive_batch(workspace, &first)?
            || collected.derive_batch(workspace, STOCK_TYPES)?
            || collected.derive_batch(workspace, &derived_types(workspace))?;
        drop(collected);
        if !self.is_deriving {
            workspace.extension::<Requests>().first.lock().clear();
        }
        if !self.is_deriving || self.reported_at.get_or_insert_with(Instant::now).elapsed() > EVENT_INTERVAL {
            self.reported_at = None;
            workspace.listeners.emit_session_changed();
        }
        Ok(Duration::ZERO)
    }

    fn fail(&mut self, workspace: &Workspace, error: UserError) -> Duration {
        *workspace.extension::<Requests>().failure.lock() = Some(error);
        if std::mem::take(&mut self.is_deriving) {
            workspace.listeners.emit_session_changed();
        }
        IDLE_PAUSE
    }
}

/// Starts the thread. It works only on request.
pub fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("read-model", move |shutdown| {
        let mut worker = Worker::default();
        let mut pause = IDLE_PAUSE;
        while shutdown.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            pause = worker
                .step(&workspace)
                .unwrap_or_else(|error| worker.fail(&workspace, error));
        }
    })
}
