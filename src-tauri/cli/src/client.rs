//! The CLI's client for a ledger: it calls the application in process, or over HTTP if a running instance has the
//! folder open.

use super::{CliContext, passphrase};
use crate::output::errln;
use app::lifecycle::storage;
use app::{App, ErrorCode, Options, Result, UserError};
use base::i18n;
use membership::alliance::connect;
use node::{DataFolder, Invitation, KeyLock};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::io::IsTerminal as _;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Timeout for the liveness probe of a running instance.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);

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
        /// Passes the lock without opening its window, and allows what the token alone may not do.
        passphrase: Option<String>,
    },
}

impl Drop for Client {
    fn drop(&mut self) {
        if let Self::Local(app) = self
            && let Err(error) = app.back_up_if_due()
        {
            let language = crate::help::language(std::env::args_os());
            errln!(
                "{} {}",
                i18n::translate(language, "backups.failed", &[]),
                error.message(language)
            );
        }
    }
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
                    let _session = call_remote(&url, &token, &json!({ "call": "session" }), Some(PROBE_TIMEOUT))?;
                    let passphrase = passphrase::supplied(context)?;
                    Ok(Self::Remote { url, token, passphrase })
                }
                None => Err(error),
            },
            Err(error) => Err(error),
        }
    }

    /// Like [`Self::open`], but leaves a folder alone that was never a data folder: its name is likely mistyped.
    pub(super) fn open_founded(context: &CliContext) -> Result<Self> {
        let folder = context.folder()?;
        if storage::find_ledger_folder(&folder).is_none() && !DataFolder::was_ever_opened(&folder) {
            return Err(no_firm_error(&folder));
        }
        let client = Self::open(context)?;
        if client.request("session")?["stage"] == "first-run" {
            return Err(no_firm_error(&folder));
        }
        Ok(client)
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

    /// Unlocks the ledger.
    pub(super) fn ensure_ready(&self, context: &CliContext) -> Result<()> {
        let mut session = self.request("session")?;
        if session["stage"] == "locked" {
            session = self.call(json!({ "call": "unlock", "passphrase": passphrase::obtain(context)? }))?;
        }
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
        Ok(())
    }

    /// Opens a client for commands that only read. There must be a ledger, whose keys stay locked.
    pub(super) fn open_readable(context: &CliContext) -> Result<Self> {
        let client = Self::open_founded(context)?;
        let session = client.request("session")?;
        // A folder of an earlier release can be read without, until a passphrase has encrypted it.
        let unlocks = || Ok::<_, UserError>(is_concealed(&session) || passphrase::supplied(context)?.is_some());
        match (&client, session["stage"].as_str()) {
            (Self::Local(app), Some("locked")) if unlocks()? => {
                app.unlock_for_reading(&passphrase::obtain(context)?)?
            }
            (Self::Remote { .. }, _) if is_concealed(&session) => client.ensure_ready(context)?,
            _ => {}
        }
        Ok(client)
    }

    /// Opens a client for commands that sign: there must be a ledger, and its keys are unlocked.
    pub(super) fn open_unlocked(context: &CliContext) -> Result<Self> {
        let client = Self::open_founded(context)?;
        client.ensure_ready(context)?;
        Ok(client)
    }

    /// Like [`Self::open_unlocked`], for commands about keys, which a running instance carries out only with the passphrase.
    pub(super) fn open_with_passphrase(context: &CliContext) -> Result<Self> {
        let mut client = Self::open_founded(context)?;
        if let Self::Remote { passphrase, .. } = &mut client {
            *passphrase = passphrase::obtain(context).ok();
        }
        client.ensure_ready(context)?;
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
}

pub(super) fn no_firm_error(folder: &Path) -> UserError {
    ErrorCode::NoFirmInFolder.with("folder", folder.display())
}

/// Whether the session is that of a folder that answers nothing until it is unlocked.
pub(super) fn is_concealed(session: &Value) -> bool {
    session["protection"]["concealed"] == true
}

/// Unlocks without prompting, if the passphrase is supplied.
pub(super) fn unlock_if_known(context: &CliContext, app: &App) -> Result<()> {
    let session = app.call(json!({ "call": "session" })).unwrap_or_default();
    if session["stage"] == "locked" && passphrase::supplied(context)?.is_some() {
        let unlocked = app.call(json!({ "call": "unlock", "passphrase": passphrase::obtain(context)? }));
        unlocked
            .map_err(|error| base::json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::Locked)))?;
    }
    Ok(())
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
    let lock = passphrase::unlock_closed(context)?.map(KeyLock::Passphrase);
    if connect::recreate_lost_ledger(&folder, &node::LocalStore::open(&folder)?, lock.as_ref())? {
        context.eprint("terminal.refounded", &[]);
    }
    Ok(())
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
