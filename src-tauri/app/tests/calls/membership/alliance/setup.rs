//! Tests `membership::alliance::setup`.

use crate::testing::TestFolder;
use membership::alliance::connect::recreate_lost_ledger;
use membership::alliance::local_state::{self, is_full_node};
use membership::alliance::setup::{self, JoinAs, create_network, create_validator, join, minimal_profile};
use node::{DataFolder, Invitation, KeyLock, LocalStore, ValidatorDescriptor};
use systems::parties::records::Role;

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
    let other = setup::create_validator(&other, lock, "Other", "127.0.0.1:2").unwrap();
    create_network("Pair", vec![descriptor, other]).unwrap()
}

#[test]
fn imported_vote_key_is_assumed_to_have_signed() {
    let first = TestFolder::new();
    let second = TestFolder::new();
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
    let first = TestFolder::new();
    let second = TestFolder::new();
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
    let validator = TestFolder::new();
    let folder = TestFolder::new();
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
            assert!(local_state::stored_party(&local_store).unwrap().is_some());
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
