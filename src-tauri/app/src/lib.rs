//! The application layer: every user operation as a JSON request and reply, independent of any UI.
//!
//! Every front end (the desktop window, a browser on `sealroad serve`, the CLI) sends a [`api::Call`] and gets the
//! reply documented there. Sockets and SQL belong to `node`, not to this crate.

pub mod api;
mod attachments;
pub mod business;
pub mod core;
mod dispatch;
pub mod error;
pub mod features;
pub mod fuzzing;
pub mod i18n;
pub mod lifecycle;
pub mod pdf;
pub mod query;
pub mod records;
pub mod reference;

#[cfg(test)]
mod tests;

pub use error::{ErrorCode, UserError};
pub use i18n::Language;

use business::alliance::NodeOptions;
use core::workspace::Workspace;
use node::{DataFolder, LocalStore};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError, RwLock};

/// Options for opening the application.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The data folder; `None` means `Sealroad` in the system's application data folder.
    pub data: Option<PathBuf>,
}

/// Called with every change, see [`App::subscribe`].
pub type Listener = Box<dyn Fn(Value) + Send + Sync>;

/// The subscribers to change events.
#[derive(Clone, Default)]
pub(crate) struct Listeners(Arc<Mutex<Vec<Listener>>>);

impl Listeners {
    /// Sends an event to every subscriber.
    pub(crate) fn emit(&self, event: &Value) {
        for listener in self.0.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            listener(event.clone());
        }
    }
}

/// The application's lifecycle state.
pub(crate) enum Stage {
    /// No ledger exists yet.
    FirstRun,
    /// The ledger cannot be opened, for this reason; only repair is possible.
    Damaged(UserError),
    /// A ledger is open: the sample company's, or our own, which is read-only until unlocked.
    Ready(Arc<Workspace>),
}

/// The running application. It holds an exclusive lock on its data folder.
pub struct App {
    pub(crate) folder: DataFolder,
    /// Settings, pinned networks and the drafts of our own ledger.
    pub(crate) local_store: Arc<LocalStore>,
    pub(crate) stage: RwLock<Stage>,
    pub(crate) listeners: Listeners,
    /// Node options for an alliance ledger.
    pub(crate) node_options: NodeOptions,
}

impl Drop for App {
    fn drop(&mut self) {
        // Close the ledger before the folder's lock is released, even if others still hold a reference.
        if let Stage::Ready(workspace) = &*self.stage.read().unwrap_or_else(PoisonError::into_inner) {
            workspace.close();
        }
    }
}

impl App {
    /// Opens the data folder (creates it if need be) and the ledger in it.
    ///
    /// # Errors
    /// The folder is in use by a running instance, cannot be written, or what is in it is damaged.
    pub fn open(options: Options) -> Result<Self, UserError> {
        Self::open_with(options, NodeOptions::default())
    }

    /// Like [`App::open`], for a front end that offers repair: on a damaged ledger every call but `repair` reports the
    /// damage.
    ///
    /// # Errors
    /// As for [`App::open`], except for a damaged ledger.
    pub fn open_repairable(options: Options) -> Result<Self, UserError> {
        Self::open_or(options, NodeOptions::default(), |error| {
            if error.code == ErrorCode::NodeDamaged {
                Ok(Stage::Damaged(error))
            } else {
                Err(error)
            }
        })
    }

    /// Like [`App::open`], with node options for an alliance ledger.
    pub fn open_with(options: Options, node_options: NodeOptions) -> Result<Self, UserError> {
        Self::open_or(options, node_options, Err)
    }

    fn open_or(
        options: Options,
        node_options: NodeOptions,
        on_error: impl FnOnce(UserError) -> Result<Stage, UserError>,
    ) -> Result<Self, UserError> {
        let path = match options.data {
            Some(path) => path,
            None => default_folder()?,
        };
        let folder = DataFolder::open(&path)?;
        let local_store = Arc::new(LocalStore::open(&folder)?);
        let listeners = Listeners::default();
        let stage =
            lifecycle::session::initial_stage(&folder, &local_store, &listeners, node_options).or_else(on_error)?;
        Ok(Self {
            folder,
            local_store,
            stage: RwLock::new(stage),
            listeners,
            node_options,
        })
    }

    /// Answers one request, a [`api::Call`] as JSON.
    ///
    /// # Errors
    /// A [`UserError`] as JSON.
    pub fn call(&self, request: Value) -> Result<Value, Value> {
        dispatch::call(self, request).map_err(|error| json!(error))
    }

    /// Calls `listener` with an object after every change: `{"event":"touched","height":…,"subjects":[…]}`,
    /// `{"event":"import","import":…}`, `{"event":"session"}` (identity, drafts, settings).
    pub fn subscribe(&self, listener: Listener) {
        self.listeners
            .0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push(listener);
    }

    /// The opened data folder.
    #[must_use]
    pub fn folder(&self) -> &DataFolder {
        &self.folder
    }

    /// The open workspace.
    pub fn workspace(&self) -> Result<Arc<Workspace>, UserError> {
        match &*self.stage.read().unwrap_or_else(PoisonError::into_inner) {
            Stage::Ready(workspace) => {
                workspace.sync_clock();
                Ok(Arc::clone(workspace))
            }
            Stage::FirstRun => Err(UserError::new(ErrorCode::FirstRun)),
            Stage::Damaged(error) => Err(error.clone()),
        }
    }
}

/// The default data folder, under `XDG_DATA_HOME` or `~/.local/share` on Linux, `~/Library/Application Support` on
/// macOS, `APPDATA` on Windows.
///
/// # Errors
/// The environment names none of them.
pub fn default_folder() -> Result<PathBuf, UserError> {
    let set = |name: &str| {
        std::env::var_os(name)
            .filter(|value| !value.is_empty())
            .map(PathBuf::from)
    };
    let base = if cfg!(windows) {
        set("APPDATA")
    } else if cfg!(target_os = "macos") {
        set("HOME").map(|home| home.join("Library/Application Support"))
    } else {
        set("XDG_DATA_HOME").or_else(|| set("HOME").map(|home| home.join(".local/share")))
    };
    base.map(|base| base.join("Sealroad"))
        .ok_or_else(|| UserError::new(ErrorCode::NoHome))
}
