//! The CLI's client for a ledger: it calls the application in process, or over HTTP if a running instance has the
//! folder open.

use super::{CliContext, file_error};
use app::{App, ErrorCode, Options, Result, UserError};
use membership::alliance::connect;
use node::{DataFolder, Invitation, KeyLock};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::io::{IsTerminal as _, Write as _};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// A ledger created from the CLI stores its passphrase in this file, readable only by its owner, like a server's host
/// key: access to the folder gives access to the keys. The desktop UI never does this.
const PASSPHRASE_FILE: &str = workspace::backup::PASSPHRASE_FILE;
/// Minimum passphrase length, as `set-up` enforces it.
const MIN_PASSPHRASE_CHARS: usize = 8;
/// Timeout for the liveness probe of a running instance.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
/// Environment variable with the passphrase.
const PASSPHRASE_ENV: &str = "SEALROAD_PASSPHRASE";

/// `--strict-mode`, which holds for every call of the process.
static IS_STRICT: AtomicBool = AtomicBool::new(false);

pub(super) fn set_strict(is_strict: bool) {
    IS_STRICT.store(is_strict, Ordering::Relaxed);
}

pub(super) fn is_strict() -> bool {
    IS_STRICT.load(Ordering::Relaxed)
}

/// Makes API calls, locally or to a running instance.
pub(super) enum Client {
    /// The folder is open in this process.
    Local(Box<App>),
    /// A running instance has the folder open.
    Remote {
        /// Its address.
        url: String,
        /// Its token.
        token: String,
        /// Passes the lock of a protected folder without opening its window.
        passphrase: Option<String>,
    },
}

impl Client {
    /// Opens the folder, or finds the instance that uses it.
    pub(super) fn open(context: &CliContext) -> Result<Self> {
        let folder = context.folder()?;
        match App::open(Options {
            data: Some(folder.clone()),
        }) {
            Ok(app) => Ok(Self::Local(Box::new(app))),
            Err(error) if error.code == ErrorCode::NodeInUse => match DataFolder::running_instance(&folder) {
                Some((url, token)) => {
                    // Probe with a timeout to detect a hung instance. Real calls have none, since their duration is
                    // unbounded.
                    let session = call_remote(&url, &token, &json!({ "call": "session" }), Some(PROBE_TIMEOUT))?;
                    let passphrase = if session.is_ok_and(|session| session["protection"].is_object()) {
                        known_passphrase(context, &folder)?
                    } else {
                        None
                    };
                    Ok(Self::Remote { url, token, passphrase })
                }
                None => Err(error),
            },
            Err(error) => Err(error),
        }
    }

    /// Counts days in the firm's zone, also if another process has the folder open.
    pub(super) fn adopt_firm_zone(&self) -> Result<()> {
        let session = self.request("session")?;
        if let Some(zone) = session["time_zone"].as_str().and_then(|name| name.parse().ok()) {
            node::time_zone::set_firm_zone(zone);
        }
        Ok(())
    }

    /// Makes one call.
    pub(super) fn call(&self, mut request: Value) -> Result<Value> {
        if is_strict() {
            request["strict"] = json!(true);
        }
        let reply = match self {
            Self::Local(app) => app.call(request),
            Self::Remote { url, token, passphrase } => {
                if let Some(passphrase) = passphrase {
                    request["unlock_with"] = json!(passphrase);
                }
                call_remote(url, token, &request, None)?
            }
        };
        reply.map_err(|error| base::json::from_value(error).unwrap_or_else(UserError::bad_reply))
    }

    /// Unlocks the ledger, or creates it if there is none and `create` is set. Returns true if it was created with a
    /// generated passphrase stored in the folder.
    pub(super) fn ensure_ready(&self, context: &CliContext, create: bool) -> Result<bool> {
        let session = self.request("session")?;
        super::admin::clock::warn_of_jump(context, &session);
        super::admin::last_numbers::warn_if_unconfirmed(context, &session);
        // Only for a person: a scheduled script would mail it on every run.
        if std::io::stderr().is_terminal() {
            if let Some(path) = session["exposed_folder"].as_str() {
                context.eprint("terminal.exposed-folder", &[("path", path)]);
            }
            if let Some(path) = session["synchronised_folder"].as_str() {
                context.eprint("synchronised-folder.why", &[("path", path)]);
            }
        }
        let folder = context.folder()?;
        match session["stage"].as_str() {
            Some("first-run") if create => self.create_ledger(context, &folder),
            Some("first-run") => Err(UserError::new(ErrorCode::FirstRun)),
            Some("locked") => {
                let passphrase = obtain_passphrase(context, &folder)?;
                self.call(json!({ "call": "unlock", "passphrase": passphrase }))
                    .map(|_| false)
            }
            _ => Ok(false),
        }
    }

    /// Opens a client for commands that only read: there must be a ledger, but unless it is protected its keys
    /// may stay locked.
    pub(super) fn open_readable(context: &CliContext) -> Result<Self> {
        let client = Self::open(context)?;
        let session = client.request("session")?;
        if session["stage"] == "first-run" || is_concealed(&session) {
            client.ensure_ready(context, false)?;
        }
        Ok(client)
    }

    /// Opens a client for commands that sign: there must be a ledger, and its keys are unlocked.
    pub(super) fn open_unlocked(context: &CliContext) -> Result<Self> {
        let client = Self::open(context)?;
        client.ensure_ready(context, false)?;
        Ok(client)
    }

    /// Makes a call that has no arguments.
    pub(super) fn request(&self, name: &str) -> Result<Value> {
        self.call(json!({ "call": name }))
    }

    /// Makes a call and deserialises the reply.
    pub(super) fn call_as<T: DeserializeOwned>(&self, request: Value) -> Result<T> {
        base::json::from_value(self.call(request)?).map_err(UserError::bad_reply)
    }

    /// Creates a ledger with a placeholder profile, which can be changed later.
    fn create_ledger(&self, context: &CliContext, folder: &Path) -> Result<bool> {
        let supplied = supplied_passphrase(context)?;
        let is_generated = supplied.is_none();
        let passphrase = supplied.map_or_else(|| load_or_generate_passphrase(&folder.join(PASSPHRASE_FILE)), Ok)?;
        let profile = json!({
            "name": { "en": "My firm", "zh": "我的公司", "de": "Meine Firma" },
            "country": "CN",
            "identifiers": [],
            "roles": ["exporter"],
        });
        self.call(json!({ "call": "set-up", "profile": profile, "passphrase": passphrase }))
            .map(|_| is_generated)
    }
}

/// Whether the session is that of a protected folder that answers nothing until it is unlocked.
pub(super) fn is_concealed(session: &Value) -> bool {
    session["protection"]["concealed"] == true
}

/// Unlocks without prompting, if the passphrase is available.
pub(super) fn unlock_if_known(context: &CliContext, app: &App) -> Result<()> {
    let known = known_passphrase(context, app.folder().path())?;
    let session = app.call(json!({ "call": "session" })).unwrap_or_default();
    if let (Some(passphrase), Some("locked")) = (known, session["stage"].as_str()) {
        let unlocked = app.call(json!({ "call": "unlock", "passphrase": passphrase }));
        unlocked
            .map_err(|error| base::json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::Locked)))?;
    }
    Ok(())
}

/// The passphrase, if it was supplied or is stored in the folder.
pub(super) fn known_passphrase(context: &CliContext, folder: &Path) -> Result<Option<String>> {
    match supplied_passphrase(context)? {
        Some(text) => Ok(Some(text.trim().to_owned())),
        // Commands that can do without the keys go on.
        None => Ok(stored_passphrase(folder).unwrap_or_else(|_| {
            let path = folder.join(PASSPHRASE_FILE).display().to_string();
            context.eprint("terminal.passphrase-unreadable", &[("path", &path)]);
            None
        })),
    }
}

/// The passphrase in the folder's own file. A file that exists and cannot be read is an error.
fn stored_passphrase(folder: &Path) -> Result<Option<String>> {
    let path = folder.join(PASSPHRASE_FILE);
    match std::fs::read_to_string(&path) {
        Ok(text) => Ok(Some(text.trim().to_owned())),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(UserError::file(&path, &error)),
    }
}

/// Lets this process read an encrypted folder that no application has open. Returns the passphrase, if it needed one.
pub(super) fn unlock_storage(context: &CliContext, folder: &Path) -> Result<Option<String>> {
    if !node::is_encrypted(folder) {
        return Ok(None);
    }
    let passphrase = obtain_passphrase(context, folder)?;
    node::Keystore::open_in(folder, &KeyLock::Passphrase(passphrase.clone()))?;
    Ok(Some(passphrase))
}

/// The passphrase of an encrypted folder, which is then unlocked; of another, the one that is known.
pub(super) fn passphrase_for_closed(context: &CliContext, folder: &Path) -> Result<Option<String>> {
    match unlock_storage(context, folder)? {
        None => known_passphrase(context, folder),
        entered => Ok(entered),
    }
}

/// Recreates a lost ledger from its remaining invitation and keys, so that it can sync from the other nodes.
pub(super) fn recreate_lost_ledger(context: &CliContext) -> Result<()> {
    let path = context.folder()?;
    if path.join("ledger.db").exists() || !path.exists() {
        return Ok(());
    }
    // Opening also completes an interrupted restore, which may supply the invitation.
    let folder = DataFolder::open(&path)?;
    if Invitation::load(&path)?.is_none() {
        return Ok(());
    }
    let lock = passphrase_for_closed(context, &path)?.map(KeyLock::Passphrase);
    if connect::recreate_lost_ledger(&folder, &node::LocalStore::open(&folder)?, lock.as_ref())? {
        context.eprint("terminal.refounded", &[]);
    }
    Ok(())
}

/// The passphrase from `--passphrase-file`, else from the environment.
pub(super) fn supplied_passphrase(context: &CliContext) -> Result<Option<String>> {
    let Some(path) = &context.passphrase_file else {
        return Ok(std::env::var(PASSPHRASE_ENV).ok());
    };
    let text = base::files::read_text(path)?;
    Ok(Some(text.trim_end_matches(['\r', '\n']).to_owned()))
}

/// The lock for new keys in a folder: the supplied passphrase, else one stored next to them.
pub(super) fn new_key_lock(context: &CliContext, folder: &Path) -> Result<KeyLock> {
    Ok(KeyLock::Passphrase(new_passphrase(context, folder)?))
}

/// Like [`new_key_lock`], but returns the passphrase. Prints the location of a newly generated one.
pub(super) fn new_passphrase(context: &CliContext, folder: &Path) -> Result<String> {
    if let Some(passphrase) = supplied_passphrase(context)? {
        return Ok(passphrase);
    }
    let path = folder.join(PASSPHRASE_FILE);
    let is_new = !path.exists();
    let passphrase = load_or_generate_passphrase(&path)?;
    if is_new {
        let path = path.display().to_string();
        context.eprint("terminal.passphrase-kept", &[("path", &path)]);
    }
    Ok(passphrase)
}

/// The passphrase as supplied, else from the CLI's passphrase file, else from a prompt.
pub(super) fn obtain_passphrase(context: &CliContext, folder: &Path) -> Result<String> {
    if let Some(passphrase) = supplied_passphrase(context)? {
        return Ok(passphrase);
    }
    let stored = stored_passphrase(folder);
    if let Ok(Some(stored)) = stored {
        return Ok(stored);
    }
    if !std::io::stdin().is_terminal() {
        return Err(stored.err().unwrap_or_else(|| UserError::new(ErrorCode::Locked)));
    }
    // Read the input even if the prompt cannot be shown.
    let _ignored = write!(std::io::stderr(), "{} ", context.translate("terminal.passphrase", &[]));
    let failed = |error: std::io::Error| file_error("stdin", error);
    std::io::stderr().flush().map_err(failed)?;
    rpassword::read_password().map_err(failed)
}

/// Reads the passphrase file left by an interrupted set-up, or generates and stores a new passphrase.
fn load_or_generate_passphrase(path: &Path) -> Result<String> {
    let failed = |error: std::io::Error| UserError::file(path, &error);
    match std::fs::read_to_string(path) {
        Ok(stored) if stored.trim().chars().count() >= MIN_PASSPHRASE_CHARS => return Ok(stored.trim().to_owned()),
        // The file is truncated, so nothing was ever sealed with it.
        Ok(_) => std::fs::remove_file(path).map_err(failed)?,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
        Err(error) => return Err(failed(error)),
    }
    let passphrase = hex::encode(node::random::<16>()?);
    let written = node::fs::private().create_new(true).open(path).and_then(|mut file| {
        file.write_all(passphrase.as_bytes())?;
        node::fs::sync(&file)
    });
    written.map_err(failed)?;
    Ok(passphrase)
}

/// Sends a call to a running instance over its loopback address.
fn call_remote(url: &str, token: &str, request: &Value, timeout: Option<Duration>) -> Result<Result<Value, Value>> {
    let failed = |error: reqwest::Error| ErrorCode::InstanceSilent.with("what", error);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| ErrorCode::NoThread.with("what", error))?;
    runtime.block_on(async {
        // Building a client needs the node's crypto provider, even without TLS.
        node::transport::install_crypto_provider();
        // The address is plain HTTP on loopback, so loading the system's certificates would only cost time.
        let mut builder = reqwest::Client::builder().no_proxy().tls_certs_only([]);
        if let Some(timeout) = timeout {
            builder = builder.timeout(timeout);
        }
        let client = builder.build().map_err(failed)?;
        let address = format!("{}/call", url.trim_end_matches('/'));
        let answer = client
            .post(address)
            .header(app::lifecycle::endpoint::TOKEN_HEADER, token)
            .json(request)
            .send()
            .await
            .map_err(failed)?;
        let good = answer.status().is_success();
        let value: Value = answer.json().await.map_err(failed)?;
        Ok(if good { Ok(value) } else { Err(value) })
    })
}
