//! Lets commands and scripts work beside the open window, once its user has allowed that.

use super::app::{App, Stage};
use super::endpoint::Endpoint;
use super::types::ScriptAccess;
use super::{health, lock};
use base::error::{ErrorCode, Result, UserError};
use std::sync::Arc;
use workspace::open_ledger::Workspace;

/// Exists while scripts are allowed. As a setting in the local store, that would follow a backup to another computer.
const ALLOWED_FILE: &str = "scripts-allowed";

/// The calls of the person at the window. They open or hold its lock, change its settings, or end it.
const WINDOW_CALLS: [&str; 11] = [
    "change-settings",
    "install-update",
    "lock",
    "passphrase-change",
    "script-access",
    "set-idle-time",
    "set-script-access",
    "settings",
    "unlock",
    "unlock-with-kit",
    "window-activity",
];

/// The state of a window's endpoint.
#[derive(Default)]
pub(super) enum ScriptEndpoint {
    #[default]
    NoWindow,
    Off,
    Running(Endpoint),
    Failed(UserError),
}

impl App {
    /// Marks this application as a window's, and runs its endpoint if the user has allowed scripts. Settings shows a
    /// failure.
    pub fn serve_scripts(&self) {
        let mut state = self.scripts.lock();
        // An earlier endpoint must withdraw its address before the next one is published.
        *state = ScriptEndpoint::Off;
        *state = start_if_allowed(self).unwrap_or_else(|error| {
            tracing::warn!(code = error.code, "no endpoint for scripts");
            ScriptEndpoint::Failed(error)
        });
    }

    /// Stops that endpoint, and waits for its running calls. The setting stays.
    pub fn stop_scripts(&self) {
        *self.scripts.lock() = ScriptEndpoint::NoWindow;
    }
}

fn start_if_allowed(app: &App) -> Result<ScriptEndpoint> {
    let path = app.folder.path().join(ALLOWED_FILE);
    if !path.try_exists().map_err(|error| UserError::file(&path, &error))? {
        return Ok(ScriptEndpoint::Off);
    }
    let mut handle = app.handle();
    handle.is_beside_window = true;
    let endpoint = Endpoint::start(Arc::new(handle), 0, axum::Router::new())?;
    endpoint.publish()?;
    Ok(ScriptEndpoint::Running(endpoint))
}

/// What Settings shows; `None` without a window.
pub(super) fn status(app: &App) -> Option<ScriptAccess> {
    let (allowed, url, failed) = match &*app.scripts.lock() {
        ScriptEndpoint::NoWindow => return None,
        ScriptEndpoint::Off => (false, None, None),
        ScriptEndpoint::Running(endpoint) => (true, Some(endpoint.url.clone()), None),
        ScriptEndpoint::Failed(error) => (true, None, Some(error.clone())),
    };
    Some(ScriptAccess { allowed, url, failed })
}

/// Saves the setting, and starts or stops the endpoint.
pub(super) fn set(app: &App, allowed: bool) -> Result<()> {
    if status(app).is_none() {
        return Err(ErrorCode::WindowOnly.with("call", "set-script-access"));
    }
    let path = app.folder.path().join(ALLOWED_FILE);
    if allowed {
        require_own_ledger(&*app.workspace()?)?;
        base::files::write_file(&path, b"")?;
    } else {
        node::fs::remove_file(&path).map_err(|error| UserError::file(&path, &error))?;
    }
    app.serve_scripts();
    Ok(())
}

/// What a script wrote into the sample company would be deleted with it.
fn require_own_ledger(workspace: &Workspace) -> Result<()> {
    if workspace.is_sample() {
        return Err(UserError::new(ErrorCode::NotInTheSample));
    }
    Ok(())
}

/// Whether the window is locked, or has not been unlocked since its start. Fails unless it shows our own ledger.
pub(super) fn is_locked(app: &App, workspace: &Workspace) -> Result<bool> {
    require_own_ledger(workspace)?;
    Ok(workspace.is_locked() || lock::is_closed(app))
}

/// Refuses a script's call, unless the window shows our own ledger unlocked. No passphrase passes this lock.
pub(super) fn guard(app: &App, name: &str) -> Result<()> {
    if WINDOW_CALLS.contains(&name) {
        return Err(ErrorCode::WindowOnly.with("call", name));
    }
    let mut error = UserError::new(ErrorCode::WindowLocked);
    error.retry = true;
    if matches!(*app.stage.read(), Stage::Locked) {
        return Err(error);
    }
    let workspace = app.workspace()?;
    // An import goes on behind the lock, and whoever has its id must learn how it ended.
    if !is_locked(app, &workspace)? || name == "import-progress" {
        return Ok(());
    }
    Err(match health::halt_code(&workspace) {
        Some(halt) => error.with("halted", halt),
        None => error,
    })
}
