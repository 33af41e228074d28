//! Completes the replacement of a passphrase or recovery kit: closes the ledger, so that its files get the new storage
//! key, and writes the first backup with that key.

use super::app::{App, Stage};
use super::session;
use base::error::Result;
use base::logging::{run_logged, warn_on_error};
use import::files::jobs::is_importing;
use node::Encryption;
use parking_lot::RwLockWriteGuard;
use std::sync::Arc;
use workspace::backup::daily;
use workspace::protection;

/// For the call that has replaced one. The change stands even if this fails; Home then says what is left.
pub(crate) fn complete(app: &App) {
    // While it is held, the ledger is not idle.
    let Ok(workspace) = app.workspace() else { return };
    warn_on_error("follow passphrase and kit", protection::follow_secrets(&workspace));
    let may_close = !is_importing(&workspace);
    if may_close && is_awaited(app) {
        let stage = app.stage.write();
        drop(workspace);
        warn_on_error("complete the key change", encrypt_and_back_up(app, stage));
    }
}

pub(super) fn complete_if_awaited(app: &App) {
    if is_awaited(app) {
        complete(app);
    }
}

/// For a kit that another computer has registered, and for what an import has held up. It interrupts no work.
pub(super) fn complete_when_idle(app: &App) {
    if is_awaited(app)
        && let Some(stage) = app.stage.try_write()
        && matches!(&*stage, Stage::Ready(workspace) if Arc::strong_count(workspace) == 1)
    {
        warn_on_error("complete the key change", encrypt_and_back_up(app, stage));
    }
}

fn is_awaited(app: &App) -> bool {
    app.local_store.encryption() == Encryption::Awaited
}

fn encrypt_and_back_up(app: &App, mut stage: RwLockWriteGuard<'_, Stage>) -> Result<()> {
    let workspace = match &*stage {
        Stage::Ready(workspace) if !workspace.is_locked() => Arc::clone(workspace),
        _ => return Ok(()),
    };
    // Opening encrypts.
    let reopened = run_logged("reopen with the new storage key", || {
        session::reopen(app, &mut stage, workspace, |_| Ok(()))
    });
    drop(stage);
    app.listeners.emit_session_changed();
    reopened?;
    let workspace = app.workspace()?;
    daily::run_if_due(&workspace, workspace.clock.now())
}
