//! Manages the session: first run, restoring, unlocking, the sample company, and the state shown in the status bar.

use super::app::{App, Stage};
use super::lock::{choose_key_lock, key_store_kind};
use super::startup::{self, NewLedger, SAMPLE_FOLDER, as_damage};
use super::storage_types::RestoredBackup;
use super::types::Session;
use super::{folder_access, folder_place, health, key_change, lock, restored_main, restored_validator};
use crate::sample;
use base::convert::{any_language, decode_base64, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Party, Subject};
use membership::alliance::application::{self, MAX_LABEL_CHARS, Offer};
use membership::alliance::readiness::readiness;
use membership::alliance::setup::{self, JoinAs};
use membership::alliance::{stamps, validators};
use membership::colleagues;
use membership::parties::{identifiers, mandates, phrase};
use node::{BackupSecret, DataFolder, Encryption, Invitation, KeyLock, Keystore};
use parking_lot::RwLockWriteGuard;
use std::path::Path;
use std::sync::Arc;
use systems::Payload;
use systems::parties::records::{Profile, Registered};
use systems::parties::view::PartyView;
use systems::shared::goods::LocalText;
use workspace::backup::{self, losses};
use workspace::firm_data::time_zone;
use workspace::keys::ROOT_KEY_NAME;
use workspace::local::trusted_networks::PinnedNetwork;
use workspace::local::{drafts, settings};
use workspace::open_ledger::{Identity, LedgerFolder, Workspace};
use workspace::protection;
use workspace::query::{numbering, views};
use workspace::records::compose;
use workspace::signing::sign;

/// Joins the network of an invitation and opens its ledger.
fn join_by_invitation(
    app: &App,
    stage: &mut Stage,
    lock: KeyLock,
    invitation: &str,
    join: impl FnOnce(&KeyLock, &Invitation) -> Result<()>,
) -> Result<()> {
    let invitation = Invitation::parse(&decode_base64(invitation, "invitation")?)?;
    join(&lock, &invitation)?;
    lock::open(app);
    *stage = Stage::Ready(app.open_own_ledger(Keystore::open(&app.folder, &lock)?)?);
    Ok(())
}

/// Joins an existing firm on a network with a new key that has no mandate yet.
pub(crate) fn join_firm(
    app: &App,
    invitation: &str,
    party: &str,
    passphrase: Option<String>,
    label: Option<&str>,
) -> Result<Session> {
    let lock = choose_key_lock(passphrase)?;
    let label = application::checked_text(label.unwrap_or_default(), MAX_LABEL_CHARS, "label")?;
    let known = party.trim().parse();
    let party = known.map_err(|_| ErrorCode::KeysNotAFirm.at("party").with("value", party))?;
    {
        let mut stage = lock_first_run(app)?;
        join_by_invitation(app, &mut stage, lock, invitation, |lock, invitation| {
            setup::join(&app.folder, &app.local_store, lock, invitation, JoinAs::Existing(party))?;
            application::amend(&app.local_store, |own| own.name = LocalText::in_all_languages(&label))
        })?;
    }
    notify_session_changed(app)
}

/// Restores a backup and opens its ledger, read-only until its keys are unlocked or replaced.
pub(crate) fn restore(
    app: &App,
    folder: &str,
    only_whole: bool,
    passphrase: Option<String>,
    words: Option<&str>,
) -> Result<RestoredBackup> {
    let backup = Path::new(folder.trim());
    if !backup.is_absolute() {
        return Err(ErrorCode::KeysPathRelative.at("folder").with("value", folder));
    }
    let mut stage = lock_first_run(app)?;
    backup::search::require_single(backup)?;
    let secret = || match (words, &passphrase) {
        (Some(words), _) => phrase::parse(words).map(|kit| BackupSecret::Kit(kit.seed)),
        (None, Some(passphrase)) => Ok(BackupSecret::Passphrase(passphrase.clone())),
        (None, None) => Err(UserError::new(ErrorCode::BackupEncrypted)),
    };
    let lacking = backup::restore::restore(backup, &app.folder, Some(&app.local_store), only_whole, secret)?;
    backup::erasures::collect(backup, app.folder.path(), Some(&app.local_store));
    let losses = losses::save(&app.local_store, &lacking);
    *stage = app.stage_on_disk()?;
    drop(stage);
    if app.local_store.storage_key().is_some() {
        lock::open(app);
    }
    if let Some(passphrase) = passphrase {
        // The restore has succeeded, even if the folder has kept a key file with another passphrase.
        base::logging::warn_on_error("unlock the restored keys", unlock(app, passphrase).map(drop));
    }
    let session = notify_session_changed(app)?;
    Ok(RestoredBackup {
        session,
        losses,
        warnings: backup::key_warnings(app.folder.path(), &app.local_store)?,
    })
}

/// Creates our own ledger and registers the firm on it, or applies to the network of an invitation.
pub(crate) fn set_up(
    app: &App,
    profile: Profile,
    passphrase: Option<String>,
    invitation: Option<&str>,
    offer: &Offer,
) -> Result<Session> {
    let lock = choose_key_lock(passphrase)?;
    if let Some(invitation) = invitation {
        let mut stage = lock_first_run(app)?;
        compose::check_profile(&profile)?;
        join_by_invitation(app, &mut stage, lock, invitation, |lock, invitation| {
            setup::join_with_offer(&app.folder, &app.local_store, lock, invitation, (&profile, offer)).map(drop)
        })?;
    } else {
        let name = any_language(&profile.name).to_owned();
        create_own_ledger(app, &name, profile, lock)?;
    }
    notify_session_changed(app)
}

/// Creates a solo ledger of this name and registers the firm on it.
pub(super) fn create_own_ledger(app: &App, name: &str, profile: Profile, lock: KeyLock) -> Result<()> {
    let mut stage = lock_first_run(app)?;
    compose::check_profile(&profile)?;
    identifiers::check_new(&profile, &[])?;
    let founding = NewLedger {
        name,
        lock,
        roots: &[ROOT_KEY_NAME],
        operator: ROOT_KEY_NAME,
    };
    let workspace = startup::create(
        LedgerFolder::Own(&app.folder, app.node_options.days_ahead),
        Arc::clone(&app.local_store),
        &app.listeners,
        founding,
    )?;
    sign::sign_without_review(&workspace, vec![Payload::Registered(Registered { profile })])?;
    *stage = Stage::Ready(workspace);
    lock::open(app);
    Ok(())
}

/// Opens the lock and, if the keystore is locked too, reopens our ledger with its keys. A program need not know whether
/// another has done so.
pub(crate) fn unlock(app: &App, passphrase: String) -> Result<Session> {
    if matches!(*app.stage.read(), Stage::FirstRun) {
        return Err(UserError::new(ErrorCode::NotLocked));
    }
    // Verify the passphrase first, so that a wrong one changes nothing.
    let keys = protection::open_keys(app.folder.path(), &passphrase)?;
    app.use_storage_key(keys.storage_key())?;
    lock::open(app);
    {
        let mut stage = app.stage.write();
        if let Stage::Ready(workspace) = &*stage
            && workspace.is_locked()
        {
            workspace.close();
            open_or_read_only(app, &mut stage, keys)?;
        }
    }
    // Only the open ledger tells that the kit has been replaced.
    key_change::complete_if_awaited(app);
    notify_session_changed(app)
}

/// Opens our closed ledger with its keys. If that fails, it is opened read-only and the error is returned.
pub(super) fn open_or_read_only(app: &App, stage: &mut Stage, keys: Keystore) -> Result<Arc<Workspace>> {
    // Encrypting replaces the files, which must not be open.
    *stage = Stage::Locked;
    let opened = app.open_own_ledger(keys);
    *stage = match &opened {
        Ok(workspace) => Stage::Ready(Arc::clone(workspace)),
        Err(_) => app.stage_on_disk().unwrap_or_else(Stage::Damaged),
    };
    opened.map_err(as_damage)
}

/// Closes the ledger, runs `work`, and reopens it with the unlocked keys even if `work` failed, so no passphrase is
/// needed.
pub(crate) fn reopen(
    app: &App,
    stage: &mut Stage,
    workspace: Arc<Workspace>,
    work: impl FnOnce(&Workspace) -> Result<()>,
) -> Result<()> {
    reopen_replaced(app, stage, workspace, work, || Ok(()))
}

/// Like [`reopen`]; after `work` has succeeded, `replace` may replace the ledger's files.
pub(super) fn reopen_replaced(
    app: &App,
    stage: &mut Stage,
    workspace: Arc<Workspace>,
    work: impl FnOnce(&Workspace) -> Result<()>,
    replace: impl FnOnce() -> Result<()>,
) -> Result<()> {
    import::files::jobs::stop_all(&workspace);
    let keys = workspace.keys().take().ok_or(ErrorCode::Locked)?;
    workspace.close();
    let done = work(&workspace);
    // Some operating systems cannot replace open files.
    drop((std::mem::replace(stage, Stage::FirstRun), workspace));
    let done = done.and_then(|()| replace());
    match app.open_own_ledger(keys.with_all_keys()) {
        Ok(workspace) => {
            *stage = Stage::Ready(workspace);
            done
        }
        Err(error) => {
            *stage = app.stage_on_disk().unwrap_or_else(Stage::Damaged);
            Err(error)
        }
    }
}

/// Records the user's confirmation that no later blocks exist, so that a restored ledger produces blocks again.
pub(crate) fn confirm_votes_lost(app: &App) -> Result<Session> {
    let workspace = app.workspace()?;
    workspace.node.confirm_votes_lost()?;
    backup::daily::take_over(&workspace)?;
    restored_main::await_colleagues(&workspace)?;
    notify_session_changed(app)
}

/// Records the user's confirmation that this computer's date is right.
pub(crate) fn confirm_clock(app: &App) -> Result<Session> {
    app.workspace()?.node.confirm_clock()?;
    notify_session_changed(app)
}

/// Restricts the data folder to its owner, or stops offering that.
pub(crate) fn set_folder_access(app: &App, owner_only: bool) -> Result<Session> {
    folder_access::choose(app, owner_only)?;
    notify_session_changed(app)
}

/// Creates the sample company's ledger and replays its story up to today.
pub(crate) fn load_sample(app: &App, is_full: bool) -> Result<Session> {
    let story = if is_full {
        &sample::full_story()?
    } else {
        sample::sample_story()?
    };
    {
        let mut stage = lock_first_run(app)?;
        let path = app.folder.path().join(SAMPLE_FOLDER);
        // Anything already there is left from an interrupted load.
        remove_folder(&path)?;
        match startup::create_sample(DataFolder::open(&path)?, &app.listeners, story) {
            Ok(workspace) => *stage = Stage::Ready(workspace),
            Err(error) => {
                remove_folder(&path)?;
                return Err(error);
            }
        }
    }
    notify_session_changed(app)
}

/// Deletes the sample's ledger and goes back to the first run.
pub(crate) fn leave_sample(app: &App) -> Result<Session> {
    {
        let mut stage = app.stage.write();
        let Stage::Ready(workspace) = &*stage else {
            return Err(UserError::new(ErrorCode::NotTheSample));
        };
        let path = workspace.sample_path().ok_or(ErrorCode::NotTheSample)?.to_path_buf();
        import::files::jobs::stop_all(workspace);
        let Stage::Ready(workspace) = std::mem::replace(&mut *stage, Stage::FirstRun) else {
            return Err(UserError::new(ErrorCode::NotTheSample));
        };
        workspace.close();
        drop(workspace);
        remove_folder(&path)?;
    }
    notify_session_changed(app)
}

/// Renames it first, which Windows refuses while a file in it is open, so that half a ledger is never left.
fn remove_folder(path: &Path) -> Result<()> {
    let removed = path.with_extension("removed");
    let failed = |error: std::io::Error| UserError::file(path, &error);
    node::fs::remove_folder(&removed).map_err(failed)?;
    if path.exists() {
        node::fs::rename(path, &removed).map_err(failed)?;
    }
    node::fs::remove_folder(&removed).map_err(failed)
}

/// Acts as another party of the sample.
pub(crate) fn switch_sample_party(app: &App, party: &str) -> Result<Session> {
    let workspace = app.workspace()?;
    if !workspace.is_sample() {
        return Err(UserError::new(ErrorCode::NotTheSample));
    }
    let found = sample_identities(&workspace)
        .into_iter()
        .find(|identity| identity.party.to_string() == party);
    workspace.switch_identity(found.ok_or_else(|| ErrorCode::NoSuchParty.at("party").with("value", party))?);
    notify_session_changed(app)
}

/// The sample identities whose keys we hold.
fn sample_identities(workspace: &Workspace) -> Vec<Identity> {
    sample::all_root_key_names()
        .into_iter()
        .filter_map(|root| {
            workspace.public_key(root).map(|key| Identity {
                party: Party::of(key),
                key: root.to_owned(),
            })
        })
        .collect()
}

pub(super) fn notify_session_changed(app: &App) -> Result<Session> {
    app.listeners.emit_session_changed();
    current_session(app)
}

/// The session state shown in the status bar.
pub(crate) fn current_session(app: &App) -> Result<Session> {
    let settings = settings::read(&app.local_store)?;
    let mut session = Session {
        key_store: key_store_kind(&app.folder).to_owned(),
        language: settings.language,
        ..Session::default()
    };
    let workspace = match &*app.stage.read() {
        Stage::FirstRun => {
            session.stage = "first-run".to_owned();
            return Ok(session);
        }
        Stage::Locked => return lock::concealed_session(app),
        Stage::Damaged(error) => return Err(error.clone()),
        Stage::Ready(workspace) => Arc::clone(workspace),
    };
    session.locked = workspace.is_locked();
    session.stage = if session.locked { "locked" } else { "ready" }.to_owned();
    fill_from_workspace(&workspace, &mut session)?;
    session.protection = lock::status(app, false).filter(|_| !session.sample);
    let is_encrypted = if session.locked {
        node::is_encrypted(app.folder.path())
    } else {
        let has_former_key = workspace
            .keys()
            .as_ref()
            .is_some_and(protection::has_outlived_passphrase);
        app.local_store.encryption() != Encryption::Incomplete && !has_former_key
    };
    session.unencrypted = (!session.sample && !is_encrypted).then_some(true);
    session.exposed_folder = folder_access::exposed_folder(app)?;
    session.synchronised_folder = folder_place::synchronised_folder(&workspace);
    Ok(session)
}

fn fill_from_workspace(workspace: &Workspace, session: &mut Session) -> Result<()> {
    let identity = workspace.identity();
    let genesis = workspace.node.genesis();
    session.sample = workspace.is_sample();
    session.time_zone = Some(node::time_zone::firm_zone().name().to_owned());
    // Locked keys tell no role; the call then asks for the passphrase.
    session.time_zone_fixed = matches!(time_zone::may_choose(workspace), Ok(false)).then_some(true);
    session.party = Some(identity.party.to_string());
    session.party_view = party_view(workspace, &identity.party)?;
    if let Some(own) = mandates::own_key(workspace)? {
        let mut mandates = session.party_view.iter().flat_map(|view| view.mandates.iter().rev());
        let label = mandates.find(|mandate| mandate.key == own.key);
        session.key_label = label.map_or_else(String::new, |mandate| mandate.label.clone());
        session.key_standing = Some(own.standing);
        session.key = Some(own.key);
    }
    if workspace.is_sample() {
        for sample_identity in sample_identities(workspace) {
            session.shoes.extend(party_view(workspace, &sample_identity.party)?);
        }
    }
    session.network = Some(PinnedNetwork {
        name: genesis.name().to_owned(),
        network: workspace.node.network().to_string(),
        own: true,
    });
    if let Some(head) = workspace.node.head() {
        session.height = saturating_u32(head.height);
        session.time = Some(workspace.as_of(head.time).to_string());
    }
    session.validators = validators::reachable_validators(workspace)?;
    // A damaged note of the letter must not keep anybody from unlocking, which mends it.
    session.number_letter = numbering::own_letter(workspace).unwrap_or_default();
    session.shared = workspace.is_alliance();
    session.no_quorum = (session.shared && !readiness(workspace)?.has_quorum()).then_some(true);
    session.follows_main = (session.shared && colleagues::follows_main_computer(workspace)?).then_some(true);
    // Damaged tables must not keep the window from opening; it then hides nothing.
    session.works_alone = validators::works_alone(workspace).ok().filter(|is_alone| *is_alone);
    session.unsent = saturating_u32(workspace.node.unsent_count(&workspace.local_store)? as u64);
    // Returned records have a task of their own until they are reviewed.
    let returned = partner_files::carbon_copies::returned::unreviewed(workspace).unwrap_or_default();
    let returned = saturating_u32(returned.len() as u64);
    session.rejected = Some(workspace.node.rejected_count()?.saturating_sub(returned)).filter(|count| *count > 0);
    // Damaged notes of a restore must not keep the window from opening.
    session.restore_notice = restored_main::notice(workspace).unwrap_or_default();
    let restore = workspace.local_store.open_restore().unwrap_or_default();
    session.restored_from = restore.map(|restore| restore.backup.to_string());
    session.main_replaced = workspace
        .network()
        .is_some_and(node::Network::is_main_replaced)
        .then_some(true);
    session.validator_loss = restored_validator::loss(workspace).unwrap_or_default();
    session.stamping = stamps::progress(workspace)?;
    session.drafts = saturating_u32(drafts::unsigned(workspace)?.len() as u64);
    session.simulated_clock = genesis.clock() == ledger::Clock::Simulated;
    session.halted = health::halt_code(workspace).map(str::to_owned);
    session.clock_jump = health::clock_jump(workspace)?;
    Ok(())
}

fn party_view(workspace: &Workspace, party: &Party) -> Result<Option<PartyView>> {
    views::party_view(workspace, &Subject::party(party))
}

/// Locks the stage for writing, provided that there is no ledger yet.
fn lock_first_run(app: &App) -> Result<RwLockWriteGuard<'_, Stage>> {
    let stage = app.stage.write();
    match *stage {
        Stage::FirstRun => Ok(stage),
        _ => Err(UserError::new(ErrorCode::AlreadyFounded)),
    }
}
