//! Lets commands and scripts work beside the open window, once its user has allowed that.

use super::app::{App, ScriptEndpoint};
use super::endpoint::Endpoint;
use super::lock::require_own_ledger;
use super::types::ScriptAccess;
use base::error::{ErrorCode, Result, UserError};
use std::sync::Arc;

/// Exists while scripts are allowed. As a setting in the local store, that would follow a backup to another computer.
const ALLOWED_FILE: &str = "scripts-allowed";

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
