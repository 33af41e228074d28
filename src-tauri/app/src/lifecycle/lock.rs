//! The lock of a firm's folder. It refuses calls and leaves the ledger open, so that synchronisation, feeds, backups
//! and served pages go on (decision 0091).

use super::app::{App, Stage};
use super::types::{Protection, Session};
use super::{health, key_change};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use membership::parties::phrase;
use node::{DataFolder, KeyLock, KeyState, Keystore};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::protection;

/// The calls that are answered while locked. They tell nothing of the firm.
const OPEN_CALLS: [&str; 5] = ["lock", "settings", "unlock", "unlock-with-kit", "window-activity"];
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
/// The member of any request with which a script passes the lock without opening the window.
pub(super) const PASSPHRASE_MEMBER: &str = "unlock_with";
/// Namespace and key of the idle time.
const IDLE_SETTING: (&str, &str) = ("settings", "idle-minutes");
const DEFAULT_IDLE_MINUTES: u32 = 15;
const MAX_IDLE_MINUTES: u32 = 480;
/// Minimum passphrase length in characters. NIST SP 800-63B (2017), 5.1.1.2 requires at least 8.
const MIN_PASSPHRASE_CHARS: usize = 8;

/// The lock of new keys. There is none without a passphrase, since only that opens a backup on another computer.
///
/// # Errors
/// If it is missing or too short.
pub fn choose_key_lock(passphrase: Option<String>) -> Result<KeyLock> {
    let long_enough = passphrase.filter(|text| text.chars().count() >= MIN_PASSPHRASE_CHARS);
    let too_short = ErrorCode::PassphraseShort.at("passphrase");
    let text = long_enough.ok_or_else(|| too_short.with("expected", MIN_PASSPHRASE_CHARS))?;
    Ok(KeyLock::Passphrase(text))
}

pub(super) fn key_store_kind(folder: &DataFolder) -> &'static str {
    match Keystore::state(folder) {
        KeyState::None => "none",
        KeyState::Locked if folder.path().join(protection::STORED_PASSPHRASE_FILE).exists() => "open-file",
        KeyState::Locked => "file",
        KeyState::Keychain => "keychain",
    }
}

/// A setting that cannot be read must not keep the lock open.
fn idle_minutes(app: &App) -> u32 {
    let stored = app.local_store.get_as::<u32>(IDLE_SETTING.0, IDLE_SETTING.1);
    stored.ok().flatten().unwrap_or(DEFAULT_IDLE_MINUTES)
}

/// Whether calls are refused. Closes the lock if the idle time has passed.
pub(super) fn is_closed(app: &App) -> bool {
    if !app.local_store.is_protected() {
        return false;
    }
    let limit = Duration::from_secs(u64::from(idle_minutes(app)) * 60);
    let mut state = app.lock_state.lock();
    let idle = state
        .last_input
        .map(|(steady, wall)| steady.elapsed().max(wall.elapsed().unwrap_or_default()));
    if !limit.is_zero() && idle.is_some_and(|idle| idle >= limit) {
        state.is_open = false;
    }
    if state.is_open {
        return false;
    }
    drop(state);
    match &*app.stage.read() {
        Stage::FirstRun => false,
        Stage::Locked | Stage::Damaged(_) => true,
        Stage::Ready(workspace) => !workspace.is_sample() && has_lock(app),
    }
}

/// A folder of an earlier release has none before its first unlocking, nor while the keychain opens it.
fn has_lock(app: &App) -> bool {
    app.local_store.is_protected() && Keystore::state(&app.folder) != KeyState::Keychain
}

/// Opens the lock, for somebody who has given the passphrase or the kit.
pub(super) fn open(app: &App) {
    let mut state = app.lock_state.lock();
    state.is_open = true;
    state.last_input = state.last_input.map(|_| (Instant::now(), SystemTime::now()));
}

/// Lets a request pass (`None`), answers it in the handler's place, or refuses it.
pub(crate) fn guard(app: &App, name: &str, request: &mut Value) -> Result<Option<Value>> {
    let passphrase = request
        .as_object_mut()
        .and_then(|members| members.remove(PASSPHRASE_MEMBER));
    if app.is_beside_window {
        return guard_script(app, name).map(|()| None);
    }
    if OPEN_CALLS.contains(&name) || !is_closed(app) {
        return Ok(None);
    }
    // A ledger that does not open cannot be unlocked before its repair.
    if let Stage::Damaged(error) = &*app.stage.read() {
        return if name == "repair" { Ok(None) } else { Err(error.clone()) };
    }
    // The key file may be what is damaged. The repair checks the passphrase itself.
    if name == "repair" && request["passphrase"].is_string() {
        return Ok(None);
    }
    if let Some(Value::String(passphrase)) = passphrase {
        let keys = Keystore::open(&app.folder, &KeyLock::Passphrase(passphrase))?;
        app.use_storage_key(keys.storage_key())?;
        return Ok(None);
    }
    match name {
        "session" => Ok(Some(json!(concealed_session(app)?))),
        _ => Err(UserError::new(ErrorCode::WindowLocked)),
    }
}

/// What is written into the sample company would be deleted with it.
pub(super) fn require_own_ledger(workspace: &Workspace) -> Result<()> {
    if workspace.is_sample() {
        return Err(UserError::new(ErrorCode::NotInTheSample));
    }
    Ok(())
}

/// Whether the window is locked, or has not been unlocked since its start. Fails unless it shows our own ledger.
fn is_window_locked(app: &App, workspace: &Workspace) -> Result<bool> {
    require_own_ledger(workspace)?;
    Ok(workspace.is_locked() || is_closed(app))
}

/// Refuses a script's call, unless the window shows our own ledger unlocked. No passphrase passes this lock.
fn guard_script(app: &App, name: &str) -> Result<()> {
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
    if !is_window_locked(app, &workspace)? || name == "import-progress" {
        return Ok(());
    }
    Err(match health::halt_code(&workspace) {
        Some(halt) => error.with("halted", halt),
        None => error,
    })
}

pub(super) fn concealed_session(app: &App) -> Result<Session> {
    Ok(Session {
        stage: "locked".to_owned(),
        locked: true,
        key_store: key_store_kind(&app.folder).to_owned(),
        language: settings::read(&app.local_store)?.language,
        protection: status(app, true),
        ..Session::default()
    })
}

/// What the session says of the protection.
pub(super) fn status(app: &App, concealed: bool) -> Option<Protection> {
    (concealed || has_lock(app)).then(|| Protection {
        concealed,
        idle_minutes: idle_minutes(app),
    })
}

/// Changes the idle time.
pub(super) fn set_idle_time(app: &App, minutes: u32) -> Result<()> {
    if minutes > MAX_IDLE_MINUTES {
        let error = ErrorCode::ProtectionIdleTime.at("minutes");
        return Err(error.with("value", minutes).with("expected", MAX_IDLE_MINUTES));
    }
    Ok(app.local_store.put(IDLE_SETTING.0, IDLE_SETTING.1, &json!(minutes))?)
}

/// Seals the keys under a new passphrase, and gives the folder a new storage key. Keys in the keychain have no current one.
pub(super) fn change_passphrase(app: &App, current: Option<String>, passphrase: String) -> Result<()> {
    let workspace = app.workspace()?;
    require_own_ledger(&workspace)?;
    choose_key_lock(Some(passphrase.clone()))?;
    if Keystore::state(&app.folder) != KeyState::Keychain {
        let opened = Keystore::open(&app.folder, &KeyLock::Passphrase(current.unwrap_or_default()));
        opened.map_err(|error| UserError::from(error).at("current"))?;
    }
    workspace
        .keys()
        .as_mut()
        .ok_or(ErrorCode::Locked)?
        .set_passphrase(passphrase)?;
    open(app);
    drop(workspace);
    key_change::complete(app);
    Ok(())
}

/// Closes the lock.
pub(super) fn close(app: &App) -> Result<Session> {
    if !has_lock(app) {
        return Err(UserError::new(ErrorCode::ProtectionOff));
    }
    app.lock_state.lock().is_open = false;
    app.listeners.emit_session_changed();
    concealed_session(app)
}

/// Notes what a window reports, and returns whether the lock is closed. Input after the idle time comes too late.
pub(super) fn note_activity(app: &App, had_input: bool) -> bool {
    let closed = is_closed(app);
    let mut state = app.lock_state.lock();
    if had_input || state.last_input.is_none() {
        state.last_input = Some((Instant::now(), SystemTime::now()));
    }
    closed
}

/// Opens the lock with the recovery kit. The keys are locked, so that a recovery asks for a new passphrase.
pub(super) fn open_with_kit(app: &App, words: &str) -> Result<()> {
    let entered = phrase::parse(words)?;
    let use_kit = || {
        let key = app.local_store.storage_key_by_kit(&entered.seed)?;
        app.use_storage_key(Some(key.ok_or_else(|| ErrorCode::ProtectionOtherKit.at("words"))?))
    };
    if !is_closed(app) {
        return Err(UserError::new(ErrorCode::NotLocked));
    }
    if matches!(*app.stage.read(), Stage::Locked) {
        use_kit()?;
    }
    let workspace = app.workspace()?;
    // Only the ledger knows whether the kit has been replaced.
    protection::follow_secrets(&workspace)?;
    use_kit()?;
    if !workspace.is_locked() {
        let mut stage = app.stage.write();
        import::files::jobs::stop_all(&workspace);
        workspace.close();
        *stage = app.stage_on_disk().unwrap_or_else(Stage::Damaged);
    }
    open(app);
    Ok(())
}

impl App {
    /// Opens the lock for a command that only reads. The keys stay locked, so nothing is signed, fetched or sent.
    ///
    /// # Errors
    /// If the passphrase is wrong.
    pub fn unlock_for_reading(&self, passphrase: &str) -> Result<()> {
        let mut keys = protection::open_keys(self.folder.path(), passphrase)?;
        if protection::has_work_left(&keys, self.folder.path()) {
            self.encrypt_for_reading(&mut keys)?;
        }
        self.use_storage_key(keys.storage_key())?;
        if let Ok(workspace) = self.workspace() {
            warn_on_error("follow the recovery kit", protection::follow_secrets(&workspace));
        }
        if matches!(self.local_store.is_storage_key_exposed(), Ok(true)) {
            self.encrypt_for_reading(&mut keys)?;
        }
        open(self);
        Ok(())
    }

    fn encrypt_for_reading(&self, keys: &mut Keystore) -> Result<()> {
        let mut stage = self.stage.write();
        // Encrypting replaces the files, which must not be open.
        if let Stage::Ready(workspace) = std::mem::replace(&mut *stage, Stage::Locked) {
            workspace.close();
        }
        protection::unlock(keys, &self.local_store, &self.listeners)?;
        *stage = self.stage_on_disk()?;
        Ok(())
    }

    /// The workspace for an interface that machines use. It goes on behind the lock, once the keys were unlocked,
    /// except in a window.
    ///
    /// # Errors
    /// If there is no ledger, or it has not been unlocked since the start.
    pub fn served_workspace(&self) -> Result<Arc<Workspace>> {
        let workspace = self.workspace()?;
        let is_refused = if self.is_beside_window {
            is_window_locked(self, &workspace)?
        } else {
            workspace.is_locked() && is_closed(self)
        };
        if is_refused {
            return Err(UserError::new(ErrorCode::Locked));
        }
        Ok(workspace)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{app_with_firm, call_error_code, call_ok};
    use serde_json::json;
    use test_support::TempFolder;

    #[test]
    fn idle_window_locks_unless_that_is_switched_off() {
        let folder = TempFolder::new("lock");
        let app = app_with_firm(&folder);
        let input_after = |minutes: u64| {
            let last = SystemTime::now() - Duration::from_secs(minutes * 60);
            app.lock_state.lock().last_input = Some((Instant::now(), last));
            call_ok(&app, json!({ "call": "window-activity", "input": true }))
        };
        assert_eq!(input_after(1), false);
        assert_eq!(input_after(16), true);
        assert_eq!(call_error_code(&app, json!({ "call": "home" })), "window-locked");
        call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
        call_ok(&app, json!({ "call": "set-idle-time", "minutes": 0 }));
        assert_eq!(input_after(600), false);
    }
}
