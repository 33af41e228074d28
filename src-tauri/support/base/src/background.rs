//! A background thread with a stop signal.

use crate::error::{ErrorCode, Result};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::JoinHandle;

/// Handle of the background thread.
pub struct BackgroundTask {
    shutdown: SyncSender<()>,
    thread: JoinHandle<()>,
}

impl BackgroundTask {
    /// Spawns a thread for `run`, which must return once its channel is disconnected.
    pub fn spawn(name: &str, run: impl FnOnce(&Receiver<()>) + Send + 'static) -> Result<Self> {
        let (shutdown, shutdown_rx) = sync_channel(0);
        let thread = std::thread::Builder::new()
            .name(name.to_owned())
            .spawn(move || run(&shutdown_rx))
            .map_err(|error| ErrorCode::NoThread.with("what", error))?;
        Ok(Self { shutdown, thread })
    }

    /// Stops the thread and joins it.
    pub fn stop(self) {
        drop(self.shutdown);
        if self.thread.thread().id() != std::thread::current().id() && self.thread.join().is_err() {
            tracing::warn!("the background thread panicked");
        }
    }
}
