//! Creates an alliance ledger or joins an existing one. The *root key* speaks for the firm, the *vote key* signs a
//! validator's votes, and the *node key* identifies this computer to peers. A *descriptor* gives a validator's name,
//! keys and addresses; an invitation lists them as `seats`.

use super::application::{self, Offer, new_application};
use super::local_state::{
    self, FRESH_VOTE_KEY, FULL_NODE, NAMESPACE, PARTY_KEY, PROFILE_KEY, VALIDATOR_FILE, parse_address,
};
use super::{candidacy, tickets};
use crate::parties::identifiers;
use base::error::{ErrorCode, Result};
use base::{convert, files};
use ledger::validators::{Clock as GenesisClock, Profile as GenesisProfile};
use ledger::{Genesis, Party, SecretKey, Validator, ValidatorSet};
use node::transport::Address;
use node::{
    Applicant, Clock as _, DataFolder, Invitation, KeyLock, KeyState, Keystore, LocalStore, Node, Purpose, SystemClock,
    ValidatorDescriptor,
};
use serde_json::json;
use std::path::Path;
use systems::parties::records::{Profile, Role};
use systems::shared::goods::LocalText;
use workspace::keys::{NODE_KEY, ROOT_KEY_NAME, VOTE_KEY};
use workspace::listeners::Listeners;
use workspace::protection;
use workspace::records::compose;

/// A profile with only the required fields.
pub fn minimal_profile(name: &str, country: &str, role: Role) -> Profile {
    Profile {
        name: LocalText::in_all_languages(name),
        country: country.to_owned(),
        address: None,
        identifiers: Vec::new(),
        roles: vec![role],
        visibility: None,
        contacts: None,
    }
}

/// Opens or creates the keys, and with them the folder's store.
fn unlock_folder(folder: &DataFolder, local_store: &LocalStore, lock: &KeyLock) -> Result<Keystore> {
    let mut keys = match (Keystore::state(folder), lock) {
        (KeyState::None, _) => Keystore::create(folder, lock)?,
        (KeyState::Locked, KeyLock::Passphrase(text)) => protection::open_keys(folder.path(), text)?,
        _ => Keystore::open(folder, &KeyLock::Keychain)?,
    };
    protection::unlock(&mut keys, local_store, &Listeners::default())?;
    Ok(keys)
}

/// Generates any missing validator keys, and writes and returns the validator's descriptor.
pub fn create_validator(folder: &DataFolder, lock: &KeyLock, name: &str, at: &str) -> Result<ValidatorDescriptor> {
    let at = parse_address(at)?;
    let local_store = LocalStore::open(folder)?;
    let mut keys = unlock_folder(folder, &local_store, lock)?;
    create_validator_with(folder.path(), &local_store, &mut keys, name, vec![at])
}

/// Like [`create_validator`], with the keystore and local store already open.
pub fn create_validator_with(
    folder: &Path,
    local_store: &LocalStore,
    keys: &mut Keystore,
    name: &str,
    addresses: Vec<Address>,
) -> Result<ValidatorDescriptor> {
    let is_new_key = !keys.has(VOTE_KEY);
    let root = keys.get_or_create(ROOT_KEY_NAME)?;
    let vote = keys.get_or_create(VOTE_KEY)?;
    let node = keys.get_or_create(NODE_KEY)?;
    if is_new_key {
        // Marked only after the key exists: an unmarked vote key is assumed to have signed before.
        local_store.put(NAMESPACE, FRESH_VOTE_KEY, &json!(vote.to_string()))?;
    }
    // A firm that recovered with new keys keeps the identifier of its first key.
    let party = local_state::stored_party(local_store)?.unwrap_or_else(|| keys.party(root));
    let descriptor = ValidatorDescriptor::new(name.to_owned(), party, vote, node, addresses);
    files::write_file(&folder.join(VALIDATOR_FILE), descriptor_json(&descriptor)?.as_bytes())?;
    Ok(descriptor)
}

/// Serialises a descriptor as a validator file.
pub fn descriptor_json(descriptor: &ValidatorDescriptor) -> Result<String> {
    serde_json::to_string_pretty(descriptor).map_err(|error| ErrorCode::BadReply.with("what", error))
}

/// Creates the genesis and invitation of a network whose validators have equal weight.
pub fn create_network(name: &str, descriptors: Vec<ValidatorDescriptor>) -> Result<Invitation> {
    let bad = |what: String| ErrorCode::BadFounding.with("what", what);
    let validator = |descriptor: &ValidatorDescriptor| Validator {
        key: descriptor.vote,
        party: descriptor.party,
        weight: 1,
    };
    let set = ValidatorSet::new(descriptors.iter().map(validator).collect()).map_err(|error| bad(error.to_string()))?;
    let nonce = node::random()?;
    let now = SystemClock.now();
    let genesis = Genesis::new(name, GenesisProfile::Alliance, GenesisClock::System, now, nonce, set)
        .map_err(|error| bad(error.to_string()))?;
    Ok(Invitation::new(genesis, descriptors))
}

/// The identity under which a network is joined.
#[derive(Clone, Copy)]
pub enum JoinAs<'a> {
    /// The firm named by the keystore, or else by its root key. A new firm registers with this profile once it is
    /// admitted.
    New(&'a Profile),
    /// An existing firm. The key generated here gets its mandate from the firm's root key or recovery kit.
    Existing(Party),
}

/// Joins a network and returns our party: generates missing keys, prepares the ledger, and saves the invitation and our
/// application. A validator of the invitation becomes a full node, any other folder a light node. A vote key from
/// elsewhere, such as a keystore copy after a disk failure, may have signed before, so it signs nothing until peers have
/// reported the ledger's height.
pub fn join(
    folder: &DataFolder,
    local_store: &LocalStore,
    lock: &KeyLock,
    invitation: &Invitation,
    join_as: JoinAs<'_>,
) -> Result<Party> {
    if folder.has_ledger() {
        return Err(ErrorCode::AlreadyFounded.into());
    }
    if let JoinAs::New(profile) = join_as {
        check_profile_for(profile, invitation)?;
    }
    invitation.trusted_state()?;
    let mut keys = unlock_folder(folder, local_store, lock)?;
    let vote = keys.get(VOTE_KEY).map(SecretKey::public);
    let fresh = local_store.get(NAMESPACE, FRESH_VOTE_KEY)?;
    // Only a key that was generated in this folder is known to be unused. Any other could vote twice at one height.
    let may_have_signed = vote.is_some_and(|vote| fresh != Some(json!(vote.to_string())));
    if may_have_signed && invitation.seats.iter().all(|descriptor| Some(descriptor.vote) == vote) {
        // No other node has its blocks, and a newly created ledger would block restoring the backup.
        return Err(ErrorCode::OnlyABackup.into());
    }
    if keys.get(NODE_KEY).is_some() {
        // Peers may know this key from a ledger that was lost.
        local_store.note_ledger_lost()?;
    }
    let root = keys.get_or_create(ROOT_KEY_NAME)?;
    let _node = keys.get_or_create(NODE_KEY)?;
    let own = local_state::read_validator_file(folder.path())?;
    let is_listed = |vote| {
        invitation.genesis.validators().get(&vote).is_some() || invitation.seats.iter().any(|one| one.vote == vote)
    };
    // A new validator that the invitation does not list must be voted in, and is a light node until then.
    let offered = own.clone().filter(|own| !may_have_signed && !is_listed(own.vote));
    if offered.is_some() {
        candidacy::begin(local_store)?;
    } else {
        candidacy::end(local_store)?;
        local_store.delete(NAMESPACE, FRESH_VOTE_KEY)?;
    }
    let is_full = own.is_some() && offered.is_none();
    let party = match join_as {
        JoinAs::New(_) => keys.party(root),
        JoinAs::Existing(party) => party,
    };
    invitation.save(folder.path())?;
    local_store.put(NAMESPACE, PARTY_KEY, &json!(party.to_string()))?;
    if let JoinAs::New(profile) = join_as {
        local_store.put(NAMESPACE, PROFILE_KEY, &json!(profile))?;
    }
    let is_newcomer = matches!(join_as, JoinAs::New(_)) && offered.is_none();
    // A full node is a validator already, and an open network takes any new firm that offers no validator.
    let needs_no_vote = is_full || (invitation.open && is_newcomer);
    if !needs_no_vote {
        let application = first_application(join_as, offered, tickets::proof(invitation, &root));
        application::save(
            local_store,
            &Applicant {
                application,
                key: root,
                party,
            },
        )?;
    }
    // Last step: from here on the folder has a ledger.
    if may_have_signed {
        local_store.put(NAMESPACE, FULL_NODE, &json!(true))?;
        node::recreate_missing_ledger(folder)?;
    } else if is_full {
        Node::prepare(folder, &invitation.genesis)?;
    } else {
        Node::prepare_light(folder, &invitation.trusted_state()?)?;
    }
    Ok(party)
}

/// An existing firm applies for a device's mandate; a new one for admission, or as a validator if it offers one.
fn first_application(
    join_as: JoinAs<'_>,
    offered: Option<ValidatorDescriptor>,
    proof: Option<String>,
) -> node::Application {
    let application = match join_as {
        JoinAs::Existing(_) => new_application(LocalText::default(), "", Purpose::Device),
        JoinAs::New(profile) => {
            let purpose = offered.map_or(Purpose::Member, |offered| Purpose::Validator(Box::new(offered)));
            new_application(profile.name.clone(), &profile.country, purpose)
        }
    };
    node::Application {
        contact: proof.unwrap_or_default(),
        ..application
    }
}

/// Like [`join`] for a new firm, with a contact for the operators and the offer of a validator.
pub fn join_with_offer(
    folder: &DataFolder,
    local_store: &LocalStore,
    lock: &KeyLock,
    invitation: &Invitation,
    (profile, offer): (&Profile, &Offer),
) -> Result<Party> {
    let contact = offer.checked_contact()?.unwrap_or_default();
    if let Some(at) = &offer.validator
        && !folder.has_ledger()
    {
        // Everything is checked first, because a validator file would outlast a failed attempt.
        let at = parse_address(at).map_err(|error| error.at("validator"))?;
        check_profile_for(profile, invitation)?;
        // A validator's name is public.
        let public_name = profile.public_part().name;
        let label = Some(validator_label(&public_name)).filter(|label| !label.is_empty());
        let mut keys = unlock_folder(folder, local_store, lock)?;
        create_validator_with(
            folder.path(),
            local_store,
            &mut keys,
            label.as_deref().unwrap_or("Validator"),
            vec![at],
        )?;
    }
    let party = join(folder, local_store, lock, invitation, JoinAs::New(profile))?;
    // With a ticket, the application's contact field already holds the proof of the invitation.
    if invitation.ticket.is_none() {
        application::amend(local_store, |application| application.contact = contact)?;
    }
    Ok(party)
}

/// Validates a profile, and refuses it if the invitation shows that the network would not take it.
fn check_profile_for(profile: &Profile, invitation: &Invitation) -> Result<()> {
    compose::check_profile(profile)?;
    let rules = invitation.trusted_state()?.header().map(|header| header.rules);
    identifiers::check_new(profile, &[])?;
    // The first rule set knows no unlisted profiles.
    if profile.is_unlisted() && rules == Some(systems::RuleSet::One.hash()) {
        Err(ErrorCode::UnlistedTooEarly.at("profile.visibility"))
    } else {
        Ok(())
    }
}

/// A firm's name, cut to the 100 code points that the name of a validator or a network may have.
pub fn validator_label(name: &LocalText) -> String {
    let cut: String = convert::any_language(name).chars().take(100).collect();
    cut.trim_end().to_owned()
}
