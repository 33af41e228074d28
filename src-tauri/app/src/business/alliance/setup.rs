//! Creates an alliance ledger or joins an existing one.

use super::application::{self, Offer, new_application};
use super::candidacy;
use super::local_state::{
    self, FRESH_VOTE_KEY, FULL_NODE, NAMESPACE, PARTY_KEY, PROFILE_KEY, VALIDATOR_FILE, parse_address,
};
use crate::core::keys::{NODE_KEY, ROOT_KEY_NAME, VOTE_KEY};
use crate::error::{ErrorCode, Result};
use crate::records::compose;
use ledger::validators::{Clock as GenesisClock, Profile as Kept};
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

fn open_or_create_keystore(folder: &DataFolder, lock: &KeyLock) -> Result<Keystore> {
    Ok(match Keystore::state(folder) {
        KeyState::None => Keystore::create(folder, lock)?,
        KeyState::Locked | KeyState::Keychain => Keystore::open(folder, lock)?,
    })
}

/// Generates any missing validator keys, and writes and returns the validator's descriptor.
pub fn create_validator(folder: &DataFolder, lock: &KeyLock, name: &str, at: &str) -> Result<ValidatorDescriptor> {
    let at = parse_address(at)?;
    let mut keys = open_or_create_keystore(folder, lock)?;
    create_validator_with(folder.path(), &LocalStore::open(folder)?, &mut keys, name, vec![at])
}

/// Like [`create_validator`], with the keystore and local store already open.
pub(crate) fn create_validator_with(
    folder: &Path,
    local_store: &LocalStore,
    keys: &mut Keystore,
    name: &str,
    addresses: Vec<Address>,
) -> Result<ValidatorDescriptor> {
    let is_new_key = !keys.has(VOTE_KEY);
    let (root, vote, node) = (
        keys.get_or_create(ROOT_KEY_NAME)?,
        keys.get_or_create(VOTE_KEY)?,
        keys.get_or_create(NODE_KEY)?,
    );
    if is_new_key {
        // Marked only after the key exists: an unmarked vote key is assumed to have signed before.
        local_store.put(NAMESPACE, FRESH_VOTE_KEY, &json!(vote.to_string()))?;
    }
    // A firm that recovered with new keys keeps the identifier of its first key.
    let party = local_state::stored_party(local_store)?.unwrap_or_else(|| keys.party(root));
    let descriptor = ValidatorDescriptor::new(name.to_owned(), party, vote, node, addresses);
    crate::core::files::write_file(&folder.join(VALIDATOR_FILE), descriptor_json(&descriptor)?.as_bytes())?;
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
    let genesis = Genesis::new(name, Kept::Alliance, GenesisClock::System, now, nonce, set)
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
    let mut keys = open_or_create_keystore(folder, lock)?;
    let vote = keys.get(VOTE_KEY).map(SecretKey::public);
    let fresh = local_store.get(NAMESPACE, FRESH_VOTE_KEY)?;
    let may_have_signed = vote.is_some_and(|vote| fresh != Some(json!(vote.to_string())));
    if may_have_signed && invitation.seats.iter().all(|descriptor| Some(descriptor.vote) == vote) {
        // No other node has its blocks, and a newly created ledger would block restoring the backup.
        return Err(ErrorCode::OnlyABackup.into());
    }
    if keys.get(NODE_KEY).is_some() {
        // Peers may know this key from a ledger that was lost.
        local_store.note_ledger_lost()?;
    }
    let (root, _node) = (keys.get_or_create(ROOT_KEY_NAME)?, keys.get_or_create(NODE_KEY)?);
    let own = local_state::read_validator_file(folder.path())?;
    let is_listed = |vote| {
        invitation.genesis.validators().get(&vote).is_some() || invitation.seats.iter().any(|one| one.vote == vote)
    };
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
    let needs_no_vote = is_full || (invitation.open && is_newcomer);
    if !needs_no_vote {
        let application = first_application(join_as, offered);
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

fn first_application(join_as: JoinAs<'_>, offered: Option<ValidatorDescriptor>) -> node::Application {
    match join_as {
        JoinAs::Existing(_) => new_application(LocalText::default(), "", Purpose::Device),
        JoinAs::New(profile) => {
            let purpose = offered.map_or(Purpose::Member, |offered| Purpose::Validator(Box::new(offered)));
            new_application(profile.name.clone(), &profile.country, purpose)
        }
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
    if let Some(at) = offer.validator.as_deref().filter(|_| !folder.has_ledger()) {
        // Everything is checked first, because a validator file would outlast a failed attempt.
        let at = parse_address(at).map_err(|error| error.at("validator"))?;
        check_profile_for(profile, invitation)?;
        // A validator's name is public.
        let public_name = profile.public_part().name;
        let label = Some(validator_label(&public_name)).filter(|label| !label.is_empty());
        let mut keys = open_or_create_keystore(folder, lock)?;
        create_validator_with(
            folder.path(),
            local_store,
            &mut keys,
            label.as_deref().unwrap_or("Validator"),
            vec![at],
        )?;
    }
    let party = join(folder, local_store, lock, invitation, JoinAs::New(profile))?;
    application::amend(local_store, |application| application.contact = contact)?;
    Ok(party)
}

/// Validates a profile, and refuses it if the invitation shows that the network would not take it.
fn check_profile_for(profile: &Profile, invitation: &Invitation) -> Result<()> {
    compose::check_profile(profile)?;
    let rules = invitation.trusted_state()?.header().map(|header| header.rules);
    let set = rules.as_ref().and_then(systems::RuleSet::from_hash);
    crate::business::parties::identifiers::check_new(profile, &[], set.unwrap_or(systems::RuleSet::NEWEST))?;
    match profile.is_unlisted() && rules == Some(systems::RuleSet::One.hash()) {
        true => Err(ErrorCode::UnlistedTooEarly.at("profile.visibility")),
        false => Ok(()),
    }
}

/// A firm's name, cut to the 100 code points that the name of a validator or a network may have.
pub(crate) fn validator_label(name: &LocalText) -> String {
    let cut: String = crate::core::convert::any_language(name).chars().take(100).collect();
    cut.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::business::alliance::connect::recreate_lost_ledger;
    use crate::business::alliance::local_state::is_full_node;
    use crate::testing::TestFolder;

    fn join_network(folder: &TestFolder, lock: &KeyLock, invitation: &Invitation) -> (DataFolder, LocalStore) {
        let data_folder = DataFolder::open(&folder.0).unwrap();
        let local_store = LocalStore::open(&data_folder).unwrap();
        let profile = minimal_profile("Alone", "DE", Role::Warehouse);
        join(&data_folder, &local_store, lock, invitation, JoinAs::New(&profile)).unwrap();
        (data_folder, local_store)
    }

    /// An invitation to a ledger with this validator and a second one.
    fn two_validator_invitation(descriptor: ValidatorDescriptor, lock: &KeyLock) -> Invitation {
        let folder = TestFolder::new();
        let other = DataFolder::open(&folder.0).unwrap();
        let other = super::create_validator(&other, lock, "Other", "127.0.0.1:2").unwrap();
        create_network("Pair", vec![descriptor, other]).unwrap()
    }

    #[test]
    fn imported_vote_key_is_assumed_to_have_signed() {
        let (first, second) = (TestFolder::new(), TestFolder::new());
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let data_folder = DataFolder::open(&first.0).unwrap();
        let descriptor = create_validator(&data_folder, &lock, "Alone", "127.0.0.1:1").unwrap();
        drop(data_folder);
        let invitation = two_validator_invitation(descriptor, &lock);
        let (data_folder, local_store) = join_network(&first, &lock, &invitation);
        assert!(is_full_node(&data_folder, &local_store).unwrap());
        assert!(
            first.0.join("votes.db").exists(),
            "a locally generated key has not signed yet"
        );
        // After joining again it is unknown what the key has signed.
        std::fs::remove_file(first.0.join("ledger.db")).unwrap();
        std::fs::remove_file(first.0.join("votes.db")).unwrap();
        drop((data_folder, local_store));
        join_network(&first, &lock, &invitation);
        assert!(!first.0.join("votes.db").exists());
        // The same holds for a copy of the keystore.
        std::fs::create_dir_all(&second.0).unwrap();
        std::fs::copy(first.0.join("keys.sealed"), second.0.join("keys.sealed")).unwrap();
        let (other, local_store) = join_network(&second, &lock, &invitation);
        assert!(other.has_ledger() && !second.0.join("votes.db").exists());
        assert!(is_full_node(&other, &local_store).unwrap());
    }

    #[test]
    fn sole_validator_ledger_is_not_recreated() {
        let folder = TestFolder::new();
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let data_folder = DataFolder::open(&folder.0).unwrap();
        let descriptor = create_validator(&data_folder, &lock, "Alone", "127.0.0.1:1").unwrap();
        drop(data_folder);
        let invitation = create_network("Alone", vec![descriptor]).unwrap();
        let (data_folder, local_store) = join_network(&folder, &lock, &invitation);
        std::fs::remove_file(folder.0.join("ledger.db")).unwrap();
        assert!(!recreate_lost_ledger(&data_folder, &local_store, Some(&lock)).unwrap());
        let profile = minimal_profile("Alone", "DE", Role::Warehouse);
        let again = join(&data_folder, &local_store, &lock, &invitation, JoinAs::New(&profile));
        assert_eq!(again.unwrap_err().code, "only-a-backup");
        assert!(!data_folder.has_ledger());
    }

    #[test]
    fn descriptor_names_the_firm_regardless_of_current_keys() {
        let (first, second) = (TestFolder::new(), TestFolder::new());
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let descriptor = create_validator(&DataFolder::open(&first.0).unwrap(), &lock, "Alone", "127.0.0.1:1").unwrap();
        let party = descriptor.party;
        let invitation = create_network("Alone", vec![descriptor]).unwrap();
        let data_folder = DataFolder::open(&second.0).unwrap();
        let local_store = LocalStore::open(&data_folder).unwrap();
        join(&data_folder, &local_store, &lock, &invitation, JoinAs::Existing(party)).unwrap();
        drop(local_store);
        assert_eq!(
            create_validator(&data_folder, &lock, "Alone", "127.0.0.1:2")
                .unwrap()
                .party,
            party
        );
    }

    #[test]
    fn lost_ledger_is_recreated_from_remaining_files() {
        let (validator, folder) = (TestFolder::new(), TestFolder::new());
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let data_folder = DataFolder::open(&validator.0).unwrap();
        let descriptor = create_validator(&data_folder, &lock, "Alone", "127.0.0.1:1").unwrap();
        drop(data_folder);
        let invitation = two_validator_invitation(descriptor, &lock);
        for (folder, is_full) in [(&validator, true), (&folder, false)] {
            let (data_folder, local_store) = join_network(folder, &lock, &invitation);
            assert!(
                !recreate_lost_ledger(&data_folder, &local_store, None).unwrap(),
                "nothing was lost"
            );
            assert_eq!(is_full_node(&data_folder, &local_store).unwrap(), is_full);
            drop(local_store);
            for lost in ["ledger.db", "desk.db"] {
                std::fs::remove_file(folder.0.join("ledger.db")).unwrap();
                let _absent = std::fs::remove_file(folder.0.join(lost));
                let local_store = LocalStore::open(&data_folder).unwrap();
                if lost == "desk.db" {
                    assert!(
                        !recreate_lost_ledger(&data_folder, &local_store, None).unwrap(),
                        "only the keystore still names our party"
                    );
                }
                assert!(recreate_lost_ledger(&data_folder, &local_store, Some(&lock)).unwrap());
                assert!(data_folder.has_ledger());
                assert!(
                    local_store.restored_at().unwrap().is_some(),
                    "peers resend their records"
                );
                assert_eq!(is_full_node(&data_folder, &local_store).unwrap(), is_full);
                assert!(
                    crate::business::alliance::local_state::stored_party(&local_store)
                        .unwrap()
                        .is_some()
                );
            }
            let local_store = LocalStore::open(&data_folder).unwrap();
            std::fs::remove_file(folder.0.join("keys.sealed")).unwrap();
            std::fs::remove_file(folder.0.join("ledger.db")).unwrap();
            assert!(
                !recreate_lost_ledger(&data_folder, &local_store, Some(&lock)).unwrap(),
                "without keys there is no identity to resume"
            );
        }
    }
}
