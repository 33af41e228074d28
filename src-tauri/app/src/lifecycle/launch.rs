//! Starts the application: opens its data folder, and starts the threads that outlast a reopening of the ledger.

use super::app::{App, Options, Stage, UpdateState};
use super::startup::{self, as_damage, has_local_store, note_lost_store};
use super::{moving, passport_link, promotion, updates};
use base::error::{ErrorCode, Result, UserError};
use base::logging::run_logged;
use base::platform::default_folder;
use membership::alliance::connect::NodeOptions;
use node::{DataFolder, LocalStore};
use parking_lot::{Mutex, RwLock};
use std::sync::Arc;
use workspace::listeners::Listeners;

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
        for start in [promotion::start, moving::start, passport_link::start, updates::start] {
            let task = start(app.handle())?;
            app.tasks.push(task);
        }
        Ok(app)
    }
}
