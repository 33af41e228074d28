//! Answers the requests of a `sealroad passport serve` that runs on this data folder, while the ledger is unlocked.

use super::app::App;
use base::background::BackgroundTask;
use base::error::Result;
use goods::sightings::served::PassportReply;
use node::FolderLink;
use parcels::page::served;
use std::sync::mpsc::{Receiver, RecvTimeoutError, TryRecvError};
use std::time::Duration;

/// Interval between looks for a server, and for the signal to stop.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Starts the thread.
pub(super) fn start(app: App) -> Result<BackgroundTask> {
    BackgroundTask::spawn("passports", move |shutdown| {
        while shutdown.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let link = FolderLink::connect(app.folder.path());
            // A lost connection is made again.
            let _ended = link.map(|link| answer_all(&app, link, shutdown));
        }
    })
}

fn answer_all(app: &App, mut link: FolderLink, shutdown: &Receiver<()>) -> std::io::Result<()> {
    while shutdown.try_recv() == Err(TryRecvError::Empty) {
        let Some(line) = link.receive(POLL_INTERVAL)? else {
            continue;
        };
        let request = serde_json::from_str(&line)?;
        let reply = app.workspace().and_then(|open| served::answer(&open, &request));
        let reply = reply.unwrap_or_else(|error| {
            tracing::debug!(code = error.code, "no passport served");
            PassportReply::Unavailable
        });
        link.send(&serde_json::to_string(&reply)?)?;
    }
    Ok(())
}
