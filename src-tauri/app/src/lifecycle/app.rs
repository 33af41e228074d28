//! The running application: its data folder and its ledger's lifecycle state.

use super::lock::LockState;
use super::script_access::ScriptEndpoint;
use super::updates::{self, UpdateState};
use super::{passport_link, promotion, startup};
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::{run_logged, warn_on_error};
use base::platform::{default_folder, with_large_stack};
use membership::alliance::connect::NodeOptions;
use node::{DataFolder, LocalStore, StorageKey};
use parking_lot::{Mutex, RwLock};
use std::path::PathBuf;
use std::sync::Arc;
use workspace::backup::{self, losses};
use workspace::follow_up;
use workspace::listeners::{Listener, Listeners};
use workspace::open_ledger::Workspace;

/// Options for opening the application.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The data folder; `None` means [`default_folder`].
    pub data: Option<PathBuf>,
}

const LOCAL_STORE_FILE: &str = "desk.db";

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
    tasks: Vec<BackgroundTask>,
}

fn has_local_store(folder: &DataFolder) -> bool {
    folder.path().join(LOCAL_STORE_FILE).exists()
}

/// An encrypted page is lost with any of its bytes, and SQLite then refuses the query. While a folder is opened, that is
/// damage for which a repair is offered.
pub(super) fn as_damage(error: UserError) -> UserError {
    if error.code.as_str() != "node.database" {
        return error;
    }
    let reason = error.values.get("reason").cloned().unwrap_or_default();
    ErrorCode::NodeDamaged.with("file", "*.db").with("reason", reason)
}

/// Opening has made an empty store, in which no price or name would be missed.
fn note_lost_store(store: &LocalStore, stage: &Stage) {
    if matches!(stage, Stage::Ready(workspace) if workspace.height() > 0 && !workspace.is_sample()) {
        losses::save(store, &[node::Loss::File(LOCAL_STORE_FILE.to_owned())]);
    }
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
    /// Opens the data folder (creates it if need be) and the ledger in it.
    ///
    /// # Errors
    /// The folder is in use by a running instance, cannot be written, or what is in it is damaged.
    pub fn open(options: Options) -> Result<Self> {
        Self::open_with(options, NodeOptions::default())
    }

    /// Like [`App::open`], for a front end that offers repair: on a damaged ledger every call but `repair` reports the
    /// damage.
    ///
    /// # Errors
    /// As for [`App::open`], except for a damaged ledger.
    pub fn open_repairable(options: Options) -> Result<Self> {
        Self::open_with_fallback(options, NodeOptions::default(), |error| {
            if error.code == ErrorCode::NodeDamaged {
                Ok(Stage::Damaged(error))
            } else {
                Err(error)
            }
        })
    }

    /// Like [`App::open`], with node options for an alliance ledger.
    pub fn open_with(options: Options, node_options: NodeOptions) -> Result<Self> {
        Self::open_with_fallback(options, node_options, Err)
    }

    fn open_with_fallback(
        options: Options,
        node_options: NodeOptions,
        on_error: impl FnOnce(UserError) -> Result<Stage>,
    ) -> Result<Self> {
        let path = match options.data {
            Some(path) => path,
            None => default_folder()?,
        };
        let folder = DataFolder::open(&path)?;
        let had_local_store = has_local_store(&folder);
        let opened = if node::is_encrypted(&path) {
            LocalStore::locked(&folder)
        } else {
            LocalStore::open(&folder)
        };
        let (local_store, damage) = match opened {
            Ok(store) => (Arc::new(store), None),
            Err(error) => (Arc::new(LocalStore::locked(&folder)?), Some(UserError::from(error))),
        };
        let listeners = Listeners::default();
        let stage = run_logged("open data folder", || match damage {
            Some(error) => Err(error),
            None => startup::initial_stage(&folder, &local_store, &listeners, node_options),
        })
        .map_err(as_damage)
        .or_else(on_error)?;
        if !had_local_store {
            note_lost_store(&local_store, &stage);
        }
        let mut app = Self {
            folder: Arc::new(folder),
            local_store,
            stage: Arc::new(RwLock::new(stage)),
            listeners,
            lock_state: Arc::default(),
            node_options,
            updates: Arc::new(UpdateState::new()),
            scripts: Mutex::default(),
            is_beside_window: false,
            tasks: Vec::new(),
        };
        for start in [
            promotion::start,
            super::moving::start,
            passport_link::start,
            updates::start,
        ] {
            let task = start(app.handle())?;
            app.tasks.push(task);
        }
        Ok(app)
    }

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
        let Some(workspace) = self.workspace().ok().filter(|workspace| !workspace.is_locked()) else {
            return Ok(());
        };
        with_large_stack(|| backup::daily::run_if_due(&workspace, workspace.clock.now()))??;
        backup::daily::load(&workspace.local_store).failed.map_or(Ok(()), Err)
    }

    /// The opened data folder.
    #[must_use]
    pub fn folder(&self) -> &DataFolder {
        &self.folder
    }

    /// Opens the data folder anew, as at start.
    pub(super) fn stage_on_disk(&self) -> Result<Stage> {
        startup::initial_stage(&self.folder, &self.local_store, &self.listeners, self.node_options).map_err(as_damage)
    }

    /// Takes the storage key, and opens an encrypted folder for reading unless it is open.
    pub(super) fn use_storage_key(&self, key: Option<StorageKey>) -> Result<()> {
        if !matches!(*self.stage.read(), Stage::Locked) {
            return Ok(self.local_store.use_storage_key(key)?);
        }
        let key = key.ok_or(ErrorCode::Locked)?;
        let mut stage = self.stage.write();
        if matches!(*stage, Stage::Locked) {
            let had_local_store = has_local_store(&self.folder);
            let opened = self.local_store.use_storage_key(Some(key));
            let opened = opened.map_err(|error| as_damage(error.into()));
            *stage = opened
                .and_then(|()| self.stage_on_disk())
                .unwrap_or_else(Stage::Damaged);
            if !had_local_store {
                note_lost_store(&self.local_store, &stage);
            }
        }
        Ok(())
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
