//! The running application: its data folder and its ledger's lifecycle state.

use super::endpoint::Endpoint;
use crate::updates::source::UpdateSource;
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use base::platform::with_large_stack;
use membership::alliance::connect::NodeOptions;
use node::{DataFolder, LocalStore};
use parking_lot::{Mutex, RwLock};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::time::{Instant, SystemTime};
use workspace::listeners::{Listener, Listeners};
use workspace::open_ledger::Workspace;
use workspace::{backup, follow_up};

/// Options for opening the application.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The data folder; `None` means [`base::platform::default_folder`].
    pub data: Option<PathBuf>,
}

/// The application's lifecycle state.
pub(crate) enum Stage {
    /// No ledger exists yet.
    FirstRun,
    /// The folder is encrypted, and neither passphrase nor recovery kit has been given since the start.
    Locked,
    /// The ledger cannot be opened, for this reason; only repair is possible.
    Damaged(UserError),
    /// A ledger is open: the sample company's, or our own, which is read-only until unlocked.
    Ready(Arc<Workspace>),
}

/// The state of the lock. It starts closed.
#[derive(Default)]
pub(crate) struct LockState {
    pub(super) is_open: bool,
    /// The last input in a window, by both clocks: one stands still during sleep, and the other can be set back.
    /// Without a window there is none, so a script is never idle.
    pub(crate) last_input: Option<(Instant, SystemTime)>,
}

/// The state of a window's endpoint.
#[derive(Default)]
pub(super) enum ScriptEndpoint {
    #[default]
    NoWindow,
    Off,
    Running(Endpoint),
    Failed(UserError),
}

/// Hands a verified installer to the operating system.
pub type InstallerOpener = Box<dyn Fn(&Path) -> std::io::Result<()> + Send + Sync>;

/// What the handles of one application share.
pub(crate) struct UpdateState {
    pub(super) source: RwLock<Result<UpdateSource>>,
    pub(super) opener: OnceLock<InstallerOpener>,
    /// Held during a check or a download.
    pub(super) busy: Mutex<()>,
}

impl UpdateState {
    pub(super) fn new() -> Self {
        Self {
            source: RwLock::new(UpdateSource::configured()),
            opener: OnceLock::new(),
            busy: Mutex::new(()),
        }
    }
}

/// The running application. It holds an exclusive lock on its data folder.
pub struct App {
    pub(crate) folder: Arc<DataFolder>,
    /// Settings, pinned networks and the drafts of our own ledger.
    pub(crate) local_store: Arc<LocalStore>,
    pub(crate) stage: Arc<RwLock<Stage>>,
    pub(crate) listeners: Listeners,
    pub(crate) lock_state: Arc<Mutex<LockState>>,
    /// Node options for an alliance ledger.
    pub(crate) node_options: NodeOptions,
    pub(crate) updates: Arc<UpdateState>,
    /// The endpoint of a window; none in a handle.
    pub(super) scripts: Mutex<ScriptEndpoint>,
    /// Whether this is the handle through which that endpoint's scripts call.
    pub(super) is_beside_window: bool,
    /// The threads that outlast a reopening of the ledger; none in the handles that they hold.
    pub(super) tasks: Vec<BackgroundTask>,
}

impl Drop for App {
    fn drop(&mut self) {
        if self.tasks.is_empty() {
            return;
        }
        self.stop_scripts();
        self.tasks.drain(..).for_each(BackgroundTask::stop);
        // Close the ledger before the folder's lock is released, even if others still hold a reference.
        if let Stage::Ready(workspace) = &*self.stage.read() {
            workspace.close();
        }
    }
}

impl App {
    /// The same application for one of its own threads. Dropping it closes nothing.
    pub(super) fn handle(&self) -> Self {
        Self {
            folder: Arc::clone(&self.folder),
            local_store: Arc::clone(&self.local_store),
            stage: Arc::clone(&self.stage),
            listeners: self.listeners.clone(),
            lock_state: Arc::clone(&self.lock_state),
            node_options: self.node_options,
            updates: Arc::clone(&self.updates),
            scripts: Mutex::default(),
            is_beside_window: false,
            tasks: Vec::new(),
        }
    }

    /// Calls `listener` with an object after every change: `{"event":"touched","height":…,"subjects":[…]}`,
    /// `{"event":"import","import":…}`, `{"event":"session"}` (identity, drafts, settings).
    pub fn subscribe(&self, listener: Listener) {
        self.listeners.add(listener);
    }

    /// Brings the daily backups up to date before a window or server ends. Home shows a failure at the next start.
    pub fn back_up_on_closing(&self) {
        if let Ok(workspace) = self.workspace() {
            let recorded = with_large_stack(|| backup::daily::run_on_closing(&workspace, workspace.clock.now()));
            warn_on_error("record the backup on closing", recorded.flatten());
        }
    }

    /// Writes the day's backup unless it exists, for a command that ends before the daily thread looks.
    ///
    /// # Errors
    /// Why the daily backups fail.
    pub fn back_up_if_due(&self) -> Result<()> {
        if !self.workspace().is_ok_and(|workspace| !workspace.is_locked()) {
            return Ok(());
        }
        with_large_stack(|| super::key_change::complete(self))?;
        let workspace = self.workspace()?;
        with_large_stack(|| backup::daily::run_if_due(&workspace, workspace.clock.now()))??;
        backup::daily::load(&workspace.local_store).failed.map_or(Ok(()), Err)
    }

    /// Stops the endpoint for scripts, and waits for its running calls. The setting stays.
    pub fn stop_scripts(&self) {
        *self.scripts.lock() = ScriptEndpoint::NoWindow;
    }

    /// The opened data folder.
    #[must_use]
    pub fn folder(&self) -> &DataFolder {
        &self.folder
    }

    /// The open workspace.
    pub fn workspace(&self) -> Result<Arc<Workspace>> {
        match &*self.stage.read() {
            Stage::Ready(workspace) => {
                workspace.sync_clock();
                follow_up::retry(workspace);
                crate::sample::hide_unreadable_rows(workspace)?;
                Ok(Arc::clone(workspace))
            }
            Stage::FirstRun => Err(UserError::new(ErrorCode::FirstRun)),
            Stage::Locked => Err(UserError::new(ErrorCode::Locked)),
            Stage::Damaged(error) => Err(error.clone()),
        }
    }
}
