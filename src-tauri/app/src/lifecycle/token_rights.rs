//! What the token of the loopback endpoint may not do without the passphrase.
//!
//! The token lies in a file, and serves daily work. Whoever gets it must not be able to keep access, or to divert payments.

use super::app::App;
use super::lock::PASSPHRASE_MEMBER;
use base::error::{ErrorCode, Result};
use node::{KeyLock, KeyState, Keystore};
use serde_json::Value;
use systems::KindId;
use workspace::signing::review;

/// The calls that make or admit keys, or open a connection, without a review.
const GUARDED_CALLS: [&str; 8] = [
    "colleague-invite",
    "colleague-save",
    "decide",
    "kit-make",
    "move-start",
    "partner-accept",
    "partner-confirm",
    "partner-invite",
];
const GUARDED_KINDS: [KindId; 5] = [
    KindId::AccountStated,
    KindId::MandateGranted,
    KindId::MandateRevoked,
    KindId::RecoveryNamed,
    KindId::RootReplaced,
];

/// Refuses a request about keys, the recovery kit or bank accounts, unless it carries the passphrase.
pub(super) fn check(app: &App, request: &Value) -> Result<()> {
    // The call itself says why there is no ledger.
    let Ok(workspace) = app.workspace() else { return Ok(()) };
    let is_guarded = match (request["call"].as_str(), request["review"].as_str()) {
        (Some("sign"), Some(id)) => review::own_kinds(&workspace, id)
            .iter()
            .any(|kind| GUARDED_KINDS.contains(kind)),
        (call, _) => call.is_some_and(|call| GUARDED_CALLS.contains(&call)),
    };
    if !is_guarded || workspace.is_sample() {
        return Ok(());
    }
    if Keystore::state(&app.folder) == KeyState::Keychain {
        return Err(ErrorCode::ProtectionKeychain.into());
    }
    let passphrase = request[PASSPHRASE_MEMBER].as_str();
    let passphrase = passphrase.ok_or_else(|| ErrorCode::PassphraseNeeded.at(PASSPHRASE_MEMBER))?;
    Keystore::open(&app.folder, &KeyLock::Passphrase(passphrase.to_owned()))?;
    Ok(())
}
