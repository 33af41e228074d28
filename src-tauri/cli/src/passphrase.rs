//! Gets the passphrase from a file, from the environment, or from the person at the terminal.

use crate::{CliContext, file_error};
use app::{ErrorCode, Result, UserError};
use node::{KeyLock, KeyState, Keystore};
use std::io::{IsTerminal as _, Write as _};
use std::path::Path;
use workspace::protection::{STORED_PASSPHRASE_FILE, stored_passphrase};

const PASSPHRASE_ENV: &str = "SEALROAD_PASSPHRASE";

/// The passphrase from `--passphrase-file`, else from the environment.
pub(crate) fn supplied(context: &CliContext) -> Result<Option<String>> {
    match &context.passphrase_file {
        Some(path) => read(path).map(Some),
        None => Ok(std::env::var(PASSPHRASE_ENV).ok()),
    }
}

fn read(file: &Path) -> Result<String> {
    let text = base::files::read_text(file)?;
    Ok(text.trim_end_matches(['\r', '\n']).to_owned())
}

/// The passphrase that is to replace the present one.
pub(crate) fn obtain_next(context: &CliContext, file: Option<&Path>) -> Result<String> {
    match file {
        Some(file) => read(file),
        None if std::io::stdin().is_terminal() => choose(context),
        None => Err(ErrorCode::PassphraseNext.into()),
    }
}

/// The passphrase that unlocks the folder. If one is still stored beside the keys, it is the one that will replace it.
pub(crate) fn obtain(context: &CliContext) -> Result<String> {
    let folder = context.folder()?;
    let Some(stored) = stored_passphrase(&folder)? else {
        return supplied_or(context, ErrorCode::Locked.into(), || {
            ask(context, "terminal.passphrase")
        });
    };
    let file = folder.join(STORED_PASSPHRASE_FILE);
    let refusal = ErrorCode::PassphraseStored.with("path", file.display());
    // The file is about to be deleted.
    let given = context
        .passphrase_file
        .as_ref()
        .and_then(|path| path.canonicalize().ok());
    if given.is_some() && given == file.canonicalize().ok() {
        return Err(refusal);
    }
    let chosen = supplied_or(context, refusal, || choose(context))?;
    app::lifecycle::choose_key_lock(Some(chosen.clone()))?;
    if chosen != stored {
        let values = [("path", &*file.display().to_string()), ("former", &*stored)];
        context.eprint("terminal.passphrase-replaced", &values);
    }
    Ok(chosen)
}

/// The passphrase for new keys.
pub(crate) fn obtain_new(context: &CliContext) -> Result<String> {
    supplied_or(context, ErrorCode::PassphraseNew.into(), || choose(context))
}

/// The lock of the folder's keys, which may be yet to make.
pub(crate) fn obtain_lock(context: &CliContext) -> Result<KeyLock> {
    match Keystore::state_in(&context.folder()?) {
        KeyState::None => obtain_new(context).map(KeyLock::Passphrase),
        KeyState::Locked => obtain(context).map(KeyLock::Passphrase),
        KeyState::Keychain => Ok(KeyLock::Keychain),
    }
}

/// The passphrase of a folder that no application has open, for maintenance, which changes no passphrase. It is asked
/// for only if the folder cannot be read without.
pub(crate) fn of_closed(context: &CliContext) -> Result<Option<String>> {
    let folder = context.folder()?;
    if let Some(stored) = stored_passphrase(&folder)? {
        return Ok(Some(stored));
    }
    match Keystore::state_in(&folder) {
        KeyState::Keychain => Ok(None),
        _ if node::is_encrypted(&folder) => obtain(context).map(Some),
        _ => supplied(context),
    }
}

/// Like [`of_closed`], and lets this process read the folder.
pub(crate) fn unlock_closed(context: &CliContext) -> Result<Option<String>> {
    let folder = context.folder()?;
    let passphrase = of_closed(context)?;
    if node::is_encrypted(&folder) {
        Keystore::open_in(
            &folder,
            &passphrase.clone().map_or(KeyLock::Keychain, KeyLock::Passphrase),
        )?;
    }
    Ok(passphrase)
}

fn supplied_or(context: &CliContext, refusal: UserError, ask: impl FnOnce() -> Result<String>) -> Result<String> {
    match supplied(context)? {
        Some(passphrase) => Ok(passphrase),
        None if std::io::stdin().is_terminal() => ask(),
        None => Err(refusal),
    }
}

/// Asks twice, since nobody can reset a mistyped one.
fn choose(context: &CliContext) -> Result<String> {
    let chosen = ask(context, "terminal.passphrase-choose")?;
    if ask(context, "terminal.passphrase-repeat")? != chosen {
        return Err(ErrorCode::PassphraseDiffers.into());
    }
    Ok(chosen)
}

fn ask(context: &CliContext, prompt: &str) -> Result<String> {
    // Read the input even if the prompt cannot be shown.
    let _ignored = write!(std::io::stderr(), "{} ", context.translate(prompt, &[]));
    rpassword::read_password().map_err(|error| file_error("stdin", error))
}
