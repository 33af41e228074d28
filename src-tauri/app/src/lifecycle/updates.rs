//! The calls about program updates, and the daily check that the user can switch on.

use super::app::{App, InstallerOpener};
use crate::updates::source::UpdateSource;
use crate::updates::types::{UpdateBackup, Updates};
use crate::updates::{Updater, VERSION};
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use ledger::Time;
use node::{Clock as _, Snapshot, SystemClock};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::sync::mpsc::{RecvTimeoutError, TryRecvError};
use std::time::Duration;
use workspace::local::proxy;

const NAMESPACE: &str = "settings";
const AUTOMATIC_KEY: &str = "update-automatically";
const ATTEMPT_KEY: &str = "update-attempt";
/// How often the thread looks whether a check is due. A terminal command ends before the first look.
const LOOK_INTERVAL: Duration = Duration::from_secs(120);
const HOUR_MILLIS: i64 = 3_600_000;

#[derive(Serialize, Deserialize)]
struct Attempt {
    time: Time,
    failed: Option<UserError>,
}

impl App {
    /// Enables `install-update`. Only the first opener counts.
    pub fn set_installer_opener(&self, opener: InstallerOpener) {
        let _set_already = self.updates.opener.set(opener);
    }
}

fn source(app: &App) -> Result<UpdateSource> {
    app.updates.source.read().clone()
}

fn is_automatic(app: &App) -> Result<bool> {
    Ok(app.local_store.get(NAMESPACE, AUTOMATIC_KEY)? == Some(json!(true)))
}

fn last_attempt(app: &App) -> Result<Option<Attempt>> {
    let stored = app.local_store.get(NAMESPACE, ATTEMPT_KEY)?;
    Ok(stored.and_then(|value| base::json::from_value(value).ok()))
}

/// The state of updates; it sends no request.
pub(crate) fn status(app: &App) -> Result<Updates> {
    let source = source(app);
    let attempt = last_attempt(app)?;
    let updater = source.as_ref().ok().map(|one| Updater::new(one, app.folder.path()));
    let backup = Snapshot::list(app.folder.path()).into_iter().next();
    Ok(Updates {
        version: VERSION.to_owned(),
        source: updater.as_ref().map(|updater| updater.url().to_owned()),
        automatic: is_automatic(app)?,
        checked: attempt.as_ref().map(|attempt| attempt.time.to_string()),
        failed: match &source {
            Ok(_) => attempt.and_then(|attempt| attempt.failed),
            Err(error) => (error.code != ErrorCode::UpdateNoSource).then(|| error.clone()),
        },
        offer: updater.and_then(|updater| updater.offer()),
        can_install: app.updates.opener.get().is_some(),
        backup: backup.map(|backup| UpdateBackup {
            path: backup.path.display().to_string(),
            time: backup.time().to_string(),
        }),
    })
}

/// Switches the daily check on or off.
pub(crate) fn set_automatic(app: &App, automatic: bool) -> Result<Updates> {
    if automatic {
        source(app)?;
    }
    app.local_store.put(NAMESPACE, AUTOMATIC_KEY, &json!(automatic))?;
    status(app)
}

/// Asks the source now.
pub(crate) fn check(app: &App) -> Result<Updates> {
    attempt(app, SystemClock.now(), &|| false, |updater| updater.check().map(drop))?;
    status(app)
}

/// Downloads the installer that the last check found.
pub(crate) fn download(app: &App) -> Result<Updates> {
    attempt(app, SystemClock.now(), &|| false, |updater| {
        updater.download().map(drop)
    })?;
    status(app)
}

/// Verifies the installer once more and hands it to the operating system.
pub(crate) fn install(app: &App) -> Result<Updates> {
    let source = source(app)?;
    let path = Updater::new(&source, app.folder.path()).verified_installer()?;
    let not_started = || ErrorCode::UpdateNotStarted.with("path", path.display());
    let open = app.updates.opener.get().ok_or_else(not_started)?;
    open(&path).map_err(|error| not_started().with("what", error))?;
    status(app)
}

/// Runs requests to the source and records their outcome.
fn attempt(
    app: &App,
    time: Time,
    is_cancelled: &dyn Fn() -> bool,
    work: impl FnOnce(&Updater<'_>) -> Result<()>,
) -> Result<()> {
    let source = source(app)?;
    let _busy = app.updates.busy.try_lock().ok_or(ErrorCode::UpdateBusy)?;
    let mut updater = Updater::new(&source, app.folder.path());
    updater.is_cancelled = is_cancelled;
    if !proxy::setting(&app.local_store)?.address.is_empty() {
        // The proxy must not be bypassed, and its password is sealed.
        let workspace = app.workspace()?;
        let keys = workspace.keys();
        updater.proxy = proxy::load(&app.local_store, keys.as_ref().ok_or(ErrorCode::Locked)?)?;
    }
    let outcome = work(&updater);
    if !is_cancelled() {
        let failed = outcome.clone().err();
        let attempt = json!(Attempt { time, failed });
        app.local_store.put(NAMESPACE, ATTEMPT_KEY, &attempt)?;
        app.listeners.emit_session_changed();
    }
    outcome
}

/// Checks and downloads if that is switched on and a day has passed, or an hour since the source was unreachable.
pub(super) fn run_if_due(app: &App, now: Time, is_stopping: &dyn Fn() -> bool) -> Result<()> {
    let is_recent = |last: Attempt| {
        let is_offline = last
            .failed
            .is_some_and(|error| error.code == ErrorCode::UpdateUnreachable);
        let hours = if is_offline { 1 } else { 24 };
        (0..hours * HOUR_MILLIS).contains(&(now.millis() - last.time.millis()))
    };
    if !is_automatic(app)? || source(app).is_err() || last_attempt(app)?.is_some_and(is_recent) {
        return Ok(());
    }
    let is_cancelled = || is_stopping() || !is_automatic(app).unwrap_or(false);
    attempt(app, now, &is_cancelled, |updater| match updater.check()? {
        Some(_) => updater.download().map(drop),
        None => Ok(()),
    })
}

/// Starts the thread.
pub(super) fn start(app: App) -> Result<BackgroundTask> {
    BackgroundTask::spawn("updates", move |shutdown| {
        while shutdown.recv_timeout(LOOK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let is_stopping = || shutdown.try_recv() != Err(TryRecvError::Empty);
            warn_on_error("check for updates", run_if_due(&app, SystemClock.now(), &is_stopping));
        }
    })
}
