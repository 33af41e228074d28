//! The thread that exchanges the firm's data with its other computers. A long list must not hold up the other threads.

use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use trade::papers::letterhead;
use workspace::firm_data;
use workspace::open_ledger::Workspace;

const INTERVAL: Duration = Duration::from_millis(500);

pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("firm-data", move |shutdown| {
        let mut has_failed = false;
        let mut copied_at = None;
        while shutdown.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            let news = (
                workspace.height(),
                workspace.network().map(node::Network::exchange_version),
            );
            let copied = if copied_at.replace(news) == Some(news) {
                Ok(())
            } else {
                letterhead::share(&workspace)
            };
            let outcome = copied.and(firm_data::catch_up(&workspace));
            if !std::mem::replace(&mut has_failed, outcome.is_err()) {
                warn_on_error("share the firm's data", outcome);
            }
        }
    })
}
