//! Recovers from lost or stolen keys with the printed kit, whose key names a new root key.

use super::app::{App, Stage};
use super::{lock, session};
use base::error::{ErrorCode, Result, UserError};
use base::logging::run_logged;
use ledger::{SecretKey, Time};
use membership::alliance::{local_state, setup, validators};
use membership::parties::mandates::{fingerprint, unused_root_key};
use membership::parties::phrase;
use node::Keystore;
use std::sync::Arc;
use systems::Payload;
use systems::parties::records::RootReplaced;
use systems::parties::state::PartyState;
use workspace::backup::{escrow, former_keys, key_change};
use workspace::keys::{self, NODE_KEY, ROOT_KEY_NAME, VOTE_KEY};
use workspace::open_ledger::Workspace;
use workspace::signing::review;
use workspace::signing::types::Review;

/// The parameters of a recovery.
pub(crate) struct RecoveryRequest {
    /// The recovery phrase, or the text of the QR code.
    pub(crate) phrase: String,
    /// The reason, 1–200 code points; it is public.
    pub(crate) reason: String,
    /// Since when the old key may have been compromised.
    pub(crate) suspected_since: Option<Time>,
    /// Encrypts the new keystore if the existing one cannot be unlocked.
    pub(crate) passphrase: Option<String>,
}

/// Generates a new root key and returns for review the record in which the kit names it. A keystore that cannot be
/// unlocked is renamed and replaced.
pub(crate) fn recover(app: &App, recovery: RecoveryRequest) -> Result<Review> {
    let entered = phrase::parse(&recovery.phrase)?;
    let workspace = app.workspace()?;
    lock::require_own_ledger(&workspace)?;
    let key = SecretKey::from_seed(&entered.seed);
    let party = workspace.party();
    if let Some((network, owner)) = entered.owner {
        // A kit that was printed before a move names the former network, and perhaps the former party.
        let registration = workspace.node.creation(&ledger::Subject::party(&party))?;
        let has_moved = registration.is_some_and(|stored| systems::brought::is_brought(&stored.record));
        if network != workspace.node.network() && !has_moved {
            return Err(ErrorCode::KeysKitOfAnotherNetwork.at("words").with("value", network));
        }
        if owner != party && network == workspace.node.network() {
            return Err(ErrorCode::KeysKitOfAnotherFirm.at("words").with("value", owner));
        }
    }
    let mut unseen = UserError::new(ErrorCode::KeysPartyUnseen);
    unseen.retry = true;
    let state = keys::party_state(&workspace, &party)?.ok_or(unseen)?;
    require_current_kit(&state, &key)?;
    let workspace = if workspace.is_locked() {
        run_logged("replace keystore", || {
            reopen_with_new_keystore(app, workspace, &entered, &key, recovery.passphrase)
        })?
    } else {
        workspace
    };
    let payload = Payload::RootReplaced(RootReplaced {
        key: unused_root_key(&workspace, &state)?,
        reason: recovery.reason,
        suspected_since: recovery.suspected_since,
    });
    review::review_by_kit(&workspace, key, &payload)
}

/// Checks that this is the firm's current kit.
fn require_current_kit(state: &PartyState, key: &SecretKey) -> Result<()> {
    let public = key.public();
    if state.kit_key() == Some(&public) {
        return Ok(());
    }
    let known = state.keys.iter().any(|mandate| mandate.key == public);
    let code = match state.kit_key() {
        None => ErrorCode::KeysKitNeverNamed,
        Some(_) if known => ErrorCode::KeysKitReplaced,
        Some(_) => ErrorCode::KeysKitOther,
    };
    let expected = state.kit_key().map_or_else(String::new, fingerprint);
    Err(UserError::new(code)
        .at("words")
        .with("value", fingerprint(&public))
        .with("expected", expected))
}

/// Replaces the locked keystore, preserving the old file, and reopens the ledger. The escrowed vote key and document
/// key are restored, since a new key could not decrypt earlier documents.
fn reopen_with_new_keystore(
    app: &App,
    locked: Arc<Workspace>,
    entered: &phrase::RecoveryPhrase,
    key: &SecretKey,
    passphrase: Option<String>,
) -> Result<Arc<Workspace>> {
    let lock = lock::choose_key_lock(passphrase)?;
    let escrowed = escrow::open(&locked.local_store, &key.public(), &entered.seed)?;
    let party = locked.party();
    let current = validators::current_validators(&locked.node)?;
    let validators = current.validators().iter();
    let others = validators.filter(|one| one.party != party);
    let needed = !current.is_quorum(others.map(|one| one.weight).sum());
    let votes_here = !locked.is_alliance() || local_state::is_full_node(&app.folder, &app.local_store)?;
    if needed && votes_here && escrowed.iter().all(|(name, _)| *name != VOTE_KEY) {
        // The other validators have no quorum to confirm the new key.
        return Err(UserError::new(ErrorCode::KeysVoteLost));
    }
    let mut stage = app.stage.write();
    match &*stage {
        Stage::Ready(workspace) if workspace.is_locked() => workspace.close(),
        _ => return Err(UserError::new(ErrorCode::NotLocked)),
    }
    former_keys::forget_count(&app.local_store)?;
    Keystore::archive_key_file(&app.folder)?;
    let mut keys = Keystore::create(&app.folder, &lock)?;
    if let Some(storage_key) = app.local_store.storage_key() {
        keys.adopt_storage_key(&storage_key)?;
        key_change::note(&app.local_store)?;
    }
    for (name, seed) in escrowed {
        keys.import_key(name, seed)?;
    }
    keys.get_or_create(ROOT_KEY_NAME)?;
    if locked.is_alliance() {
        keys.get_or_create(NODE_KEY)?;
        let descriptor = local_state::read_validator_file(&locked.path)?.filter(|_| keys.has(VOTE_KEY));
        if let Some(descriptor) = descriptor {
            // A backup of an earlier release may lack the node key, so the validator file is rewritten with the new one.
            setup::create_validator_with(
                &locked.path,
                &locked.local_store,
                &mut keys,
                &descriptor.name,
                descriptor.addresses,
            )?;
        }
    }
    lock::open(app);
    // The new storage key replaces the files, which must not be open.
    drop(locked);
    session::open_or_read_only(app, &mut stage, keys.with_all_keys())
}
