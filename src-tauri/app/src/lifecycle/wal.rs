//! The thread that truncates write-ahead logs while the ledger is nearly idle. Under load they would only grow again.

use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use node::Network;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use workspace::open_ledger::Workspace;

const INTERVAL: Duration = Duration::from_secs(5);
/// A ledger that writes more rows in an interval is under load.
const MAX_IDLE_ROWS: u64 = 1_000;

fn shrink_all(workspace: &Workspace) -> Result<()> {
    let of_node = workspace.node.shrink_logs();
    let of_mailbox = workspace.network().map_or(Ok(()), Network::shrink_mailbox_log);
    Ok(workspace.local_store.shrink_log().and(of_node).and(of_mailbox)?)
}

pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("wal", move |shutdown| {
        let mut rows_before = 0;
        let mut has_failed = false;
        while shutdown.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            let Ok(rows) = workspace.node.written_rows() else {
                return;
            };
            if rows.saturating_sub(rows_before) <= MAX_IDLE_ROWS {
                let outcome = shrink_all(&workspace);
                if !std::mem::replace(&mut has_failed, outcome.is_err()) {
                    warn_on_error("truncate the write-ahead logs", outcome);
                }
            }
            rows_before = rows;
        }
    })
}
