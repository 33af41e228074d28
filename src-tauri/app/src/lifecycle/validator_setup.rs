//! Turns a running installation into an alliance validator, by opening our solo ledger to others or by preparing a
//! validator for theirs.

use super::app::{App, Stage};
use super::types::Session;
use super::{lock, session};
use base::convert::{encode_base64, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::i18n;
use base::replies::GeneratedFile;
use ledger::Subject;
use membership::alliance::application::{self, Offer, checked_text, new_application};
use membership::alliance::connect::{bind_address, listen_address};
use membership::alliance::local_state::{
    NAMESPACE, PARTY_KEY, PROFILE_KEY, parse_address, read_validator_file, save_validator,
};
use membership::alliance::validators::{current_validators, validator_change};
use membership::alliance::{address, candidacy, setup, stamps};
use membership::colleagues::invitations;
use membership::parties::mandates;
use membership::parties::types::KeyAuthority;
use node::transport::Address;
use node::{Applicant, Invitation, NodeError, Purpose, ValidatorDescriptor};
use parking_lot::RwLockWriteGuard;
use serde_json::json;
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use systems::Payload;
use systems::alliance::records::ValidatorsProposed;
use systems::parties::records::Profile;
use systems::shared::goods::LocalText;
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::views;
use workspace::roles::ColleagueRole;
use workspace::signing::sign;

/// Maximum length of a network's name (protocol section 6).
const MAX_NETWORK_NAME_CHARS: usize = 100;

/// Creates our ledger and opens it to others. If the second step fails, a solo ledger remains, which can be opened
/// later. `opening` is the record that makes it an open network.
pub(crate) fn found_network(
    app: &App,
    name: Option<&str>,
    profile: Profile,
    passphrase: Option<String>,
    at: &str,
    opening: Option<Payload>,
) -> Result<Session> {
    let lock = lock::choose_key_lock(passphrase)?;
    let mut name = checked_text(name.unwrap_or_default(), MAX_NETWORK_NAME_CHARS, "network")?;
    if name.is_empty() {
        name = setup::validator_label(&profile.name);
    }
    ensure_port_free(bind_address(&parse_address(at)?, app.node_options.port)?)?;
    session::create_own_ledger(app, &name, profile, lock)?;
    if let Some(opening) = opening {
        let workspace = app.workspace()?;
        sign::sign_without_review(&workspace, vec![opening])?;
    }
    open_to_others(app, at)?;
    session::current_session(app)
}

/// Our firm's name and country: as registered, or as it will register once it is admitted.
fn own_identity(workspace: &Workspace) -> Result<Option<(LocalText, String)>> {
    let registered = views::party_view(workspace, &Subject::party(&workspace.party()))?;
    let waiting = workspace.local_store.get(NAMESPACE, PROFILE_KEY)?;
    let waiting = waiting.and_then(|profile| base::json::from_value::<Profile>(profile).ok());
    let profile = registered.map(|view| view.profile).or(waiting);
    Ok(profile.map(|profile| (profile.name, profile.country)))
}

/// Makes a new application, with a new code: the last one again, or the offer of a validator.
pub(crate) fn apply(app: &App, offer: &Offer) -> Result<()> {
    let contact = offer.checked_contact()?;
    let workspace = lock_workspace(app)?.1;
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    let device = network.device().ok_or(ErrorCode::NoKey)?;
    let before = application::load(&app.local_store)?.map(|own| own.application);
    let lacks_mandate = mandates::own_key(&workspace)?.is_some_and(|own| matches!(own.standing, KeyAuthority::Waiting));
    let mut next = match (&before, own_identity(&workspace)?.filter(|_| !lacks_mandate)) {
        (Some(before), _) => new_application(before.name.clone(), &before.country, before.purpose.clone()),
        (None, Some((name, country))) => new_application(name, &country, Purpose::Member),
        (None, None) => new_application(LocalText::default(), "", Purpose::Device),
    };
    next.contact = contact.or(before.map(|before| before.contact)).unwrap_or_default();
    if let Some(at) = &offer.validator {
        let own = read_validator_file(&workspace.path)?;
        let set = current_validators(&workspace.node)?;
        if next.purpose == Purpose::Device || own.is_some_and(|own| set.get(&own.vote).is_some()) {
            return Err(ErrorCode::ApplyNeedless.into());
        }
        if workspace.node.archived_deals()? > 0 {
            return Err(ErrorCode::MoveArchived.into());
        }
        let bound = bind_address(&parse_address(at)?, app.node_options.port)?;
        if network.address().is_none_or(|now| now.port() != bound.port()) {
            ensure_port_free(bound)?;
        }
        // The ledger is about to be reopened.
        drop(workspace);
        create_validator_file(app, &setup::validator_label(&next.name), at)?;
        let offered = read_validator_file(app.folder.path())?.ok_or(ErrorCode::NoKey)?;
        next.purpose = Purpose::Validator(Box::new(offered));
    }
    let applicant = Applicant {
        application: next,
        key: device.key,
        party: device.party,
    };
    let workspace = app.workspace()?;
    if applicant.is_granted(&workspace.node)? {
        return Err(ErrorCode::ApplyNeedless.into());
    }
    application::save(&app.local_store, &applicant)?;
    application::advance(&workspace, app.node_options)
}

/// Opens our solo ledger to others, who reach this machine at `at`. It remains the same ledger, so existing evidence
/// stays valid.
///
/// The steps are ordered for crash safety. The stored party and validator file have no effect on a solo ledger. The
/// validator record must be confirmed before peers can connect, since anyone may write to a ledger whose validators
/// were never voted on. The ledger is then closed so that its latest block gets its vote, which no alliance peer would
/// give it. The invitation is written last, because it is what makes the ledger open as an alliance.
pub(crate) fn open_to_others(app: &App, at: &str) -> Result<()> {
    let at = parse_address(at)?;
    {
        let (mut stage, workspace) = lock_workspace(app)?;
        if workspace.is_alliance() {
            return Err(UserError::new(ErrorCode::OpenAlready));
        }
        ensure_not_halted(&workspace)?;
        if let Some(time) = workspace.node.future_block_time() {
            // A shared ledger makes no block until then.
            return Err(ErrorCode::OpenLedgerAhead.with("day", node::calendar::day_of(time)));
        }
        let party = workspace.party();
        app.local_store.put(NAMESPACE, PARTY_KEY, &json!(party.to_string()))?;
        let name = own_identity(&workspace)?.map(|(name, _)| setup::validator_label(&name));
        let name = name.unwrap_or_else(|| workspace.node.genesis().name().to_owned());
        let descriptor = create_descriptor(&workspace, &name, at)?;
        ensure_port_free(listen_address(&descriptor, app.node_options.port)?)?;
        enable_membership_check(app, &workspace, &descriptor)?;
        let mut invitation = Invitation::new(workspace.node.genesis().clone(), vec![descriptor]);
        invitation.open = stamps::policy(&workspace)?.is_some();
        session::reopen(app, &mut stage, workspace, |workspace| {
            ensure_not_halted(workspace)?;
            Ok(invitation.save(&workspace.path)?)
        })?;
    }
    app.listeners.emit_session_changed();
    Ok(())
}

/// Invites a colleague's computer, for which a solo ledger must listen.
pub(crate) fn invite_colleague(
    app: &App,
    name: &str,
    role: ColleagueRole,
    at: Option<String>,
) -> Result<GeneratedFile> {
    let name = checked_text(name, application::MAX_LABEL_CHARS, "name")?;
    let workspace = lock_workspace(app)?.1;
    mandates::require_root(&workspace)?;
    if !workspace.is_alliance() {
        let at = at.map_or_else(|| address::choose(&workspace), Ok)?;
        // The ledger is about to be reopened.
        drop(workspace);
        open_to_others(app, &at)?;
    }
    invitations::create(&*app.workspace()?, name, role)
}

/// Creates our validator file for an alliance ledger, to be sent to one of its operators. The node becomes a full node
/// as soon as it can get whole blocks. For a validator already in the set, this changes its address.
pub(crate) fn create_validator_file(app: &App, name: &str, at: &str) -> Result<GeneratedFile> {
    let at = parse_address(at)?;
    let json = {
        let (mut stage, workspace) = lock_workspace(app)?;
        ensure_can_become_full_node(&workspace)?;
        if workspace.node.is_light()? {
            candidacy::begin(&workspace.local_store)?;
        }
        let descriptor = create_descriptor(&workspace, name, at)?;
        let json = setup::descriptor_json(&descriptor)?;
        if current_validators(&workspace.node)?.get(&descriptor.vote).is_some() {
            save_validator(&workspace.path, descriptor)?;
        }
        session::reopen(app, &mut stage, workspace, |_| Ok(()))?;
        json
    };
    app.listeners.emit_session_changed();
    Ok(GeneratedFile {
        name: node::VALIDATOR_FILE.to_owned(),
        content: encode_base64(json.as_bytes()),
        path: None,
        size: saturating_u32(json.len() as u64),
    })
}

/// Returns the unlocked workspace with a write lock that stops other calls from reopening it.
pub(super) fn lock_workspace(app: &App) -> Result<(RwLockWriteGuard<'_, Stage>, Arc<Workspace>)> {
    let stage = app.stage.write();
    let workspace = match &*stage {
        Stage::Ready(workspace) if workspace.is_sample() => return Err(UserError::new(ErrorCode::NotInTheSample)),
        Stage::Ready(workspace) if workspace.is_locked() => return Err(UserError::new(ErrorCode::Locked)),
        Stage::Ready(workspace) => Arc::clone(workspace),
        Stage::FirstRun => return Err(UserError::new(ErrorCode::FirstRun)),
        Stage::Locked => return Err(UserError::new(ErrorCode::Locked)),
        Stage::Damaged(error) => return Err(error.clone()),
    };
    Ok((stage, workspace))
}

pub(super) fn ensure_not_halted(workspace: &Workspace) -> Result<()> {
    match workspace.node.halt_reason() {
        Some(halt) => Err(NodeError::Halted(halt).into()),
        None => Ok(()),
    }
}

/// Checks that this light node can become a full node. Converting would discard the proof that halted it.
fn ensure_can_become_full_node(workspace: &Workspace) -> Result<()> {
    if !workspace.is_alliance() {
        return Err(UserError::new(ErrorCode::NotInAnAlliance));
    }
    ensure_not_halted(workspace)
}

fn create_descriptor(workspace: &Workspace, name: &str, at: Address) -> Result<ValidatorDescriptor> {
    let mut keys = workspace.keys();
    let keys = keys.as_mut().ok_or(ErrorCode::Locked)?;
    setup::create_validator_with(&workspace.path, &workspace.local_store, keys, name, vec![at])
}

/// Checks that the port is free; otherwise the ledger could not be opened afterwards.
fn ensure_port_free(at: SocketAddr) -> Result<()> {
    TcpListener::bind(at).map(drop).map_err(|error| {
        ErrorCode::NoPort
            .at("address")
            .with("port", at.port())
            .with("what", error)
    })
}

/// Records our validator's address without changing the set. This first validator record enables the membership check
/// from the next block on.
fn enable_membership_check(app: &App, workspace: &Workspace, descriptor: &ValidatorDescriptor) -> Result<()> {
    if workspace.node.entry(&Subject::validators())?.is_some() {
        return Ok(());
    }
    let current = current_validators(&workspace.node)?;
    let weight = current.get(&descriptor.vote).map_or(1, |validator| validator.weight);
    let proposed = ValidatorsProposed {
        changes: vec![validator_change(descriptor, weight)],
        reason: i18n::translate(settings::language(&app.local_store)?, "network.opened", &[]),
    };
    sign::sign_without_review(workspace, vec![Payload::ValidatorsProposed(proposed)]).map(drop)
}
