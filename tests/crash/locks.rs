//! Tests locks and the conditions for opening a data folder: passphrase, folder lock, vote key and format version.

use crate::common::{LoadGenerator, confirmed_ids, create_ledger, genesis, open, vote_key};
use crate::support::{assert_healthy, populate};
use ledger::Clock as GenesisClock;
use node::{Clock, DataFolder, Halt, KeyLock, KeyState, Keystore, LocalStore, Node, NodeError, SystemClock};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use test_support::TempFolder;

fn passphrase_lock(text: &str) -> KeyLock {
    KeyLock::Passphrase(text.to_owned())
}

fn expect_error<T>(result: Result<T, NodeError>) -> NodeError {
    match result {
        Ok(_) => panic!("it opened"),
        Err(error) => error,
    }
}

#[test]
fn keystore_opens_only_with_its_passphrase() {
    let scratch = TempFolder::new("keys");
    let folder = DataFolder::open(scratch.path()).unwrap();
    let right = passphrase_lock("corner boards in place");
    assert_eq!(Keystore::state(&folder), KeyState::None);
    assert!(matches!(
        expect_error(Keystore::open(&folder, &right)),
        NodeError::NoKeys(_)
    ));
    let short = Keystore::create(&folder, &passphrase_lock("seven77"));
    assert!(matches!(expect_error(short), NodeError::PassphraseTooShort));
    let mut keys = Keystore::create(&folder, &right).unwrap();
    let public = keys.get_or_create("vote").unwrap();
    drop(keys);
    assert_eq!(Keystore::state(&folder), KeyState::Locked);
    assert!(matches!(
        expect_error(Keystore::create(&folder, &right)),
        NodeError::KeysExist(_)
    ));
    let wrong = Keystore::open(&folder, &passphrase_lock("corner boards in plaice"));
    assert!(matches!(expect_error(wrong), NodeError::WrongPassphrase));
    let keys = Keystore::open(&folder, &right).unwrap();
    assert_eq!(keys.get("vote").unwrap().public(), public);
}

#[test]
fn damaged_keystore_yields_no_keys() {
    let scratch = TempFolder::new("bad-keys");
    let folder = DataFolder::open(scratch.path()).unwrap();
    let right = passphrase_lock("wrapped and strapped");
    Keystore::create(&folder, &right)
        .unwrap()
        .get_or_create("vote")
        .unwrap();
    let file = scratch.join("keys.sealed");
    let intact = std::fs::read_to_string(&file).unwrap();
    let changed = |field: &str, value: &dyn Fn(&str) -> String| {
        let mut json: serde_json::Value = serde_json::from_str(&intact).unwrap();
        let place = json.pointer_mut(field).unwrap();
        *place = value(place.as_str().unwrap()).into();
        json.to_string()
    };
    // Changes the first hex digit.
    let flip = |text: &str| format!("{}{}", if text.starts_with('0') { '1' } else { '0' }, &text[1..]);
    let damaged = [
        ("cut off", intact[..intact.len() / 2].to_owned()),
        ("empty", String::new()),
        (
            "of another form",
            changed("/header/form", &|_| "sealroad-keys.9".to_owned()),
        ),
        ("with no nonce", changed("/nonce", &|_| "not hex".to_owned())),
    ];
    for (how, text) in damaged {
        std::fs::write(&file, text).unwrap();
        let error = expect_error(Keystore::open(&folder, &right));
        assert!(
            matches!(
                error,
                NodeError::Damaged {
                    file: "keys.sealed",
                    ..
                }
            ),
            "{how}: {error:?}"
        );
        assert_eq!(Keystore::state(&folder), KeyState::Locked, "{how}");
        let again = Keystore::create(&folder, &right);
        assert!(
            matches!(again.err(), Some(NodeError::KeysExist(_))),
            "{how}: keys would be overwritten"
        );
    }
    // The cipher cannot distinguish these from a wrong passphrase, but the checksum can.
    for field in ["/sealed", "/nonce", "/header/salt"] {
        std::fs::write(&file, changed(field, &flip)).unwrap();
        let error = expect_error(Keystore::open(&folder, &right));
        assert!(matches!(error, NodeError::Damaged { .. }), "{field}: {error:?}");
    }
    std::fs::write(&file, &intact).unwrap();
    assert_eq!(Keystore::open(&folder, &right).unwrap().names(), ["vote"]);
}

#[test]
fn data_folder_is_locked_exclusively() {
    let scratch = TempFolder::new("in-use");
    let ledger = scratch.join("ledger");
    let empty = DataFolder::open(&ledger).unwrap();
    assert!(!empty.has_ledger());
    let none = Node::open(&empty, Some(vote_key()), Arc::new(SystemClock));
    assert!(matches!(expect_error(none), NodeError::NoLedger(_)));
    drop(empty);
    create_ledger(&ledger);
    let folder = DataFolder::open(&ledger).unwrap();
    match expect_error(DataFolder::open(&ledger)) {
        NodeError::InUse { pid, folder: held } => {
            assert_eq!(pid, std::process::id());
            assert_eq!(held, ledger);
        }
        other => panic!("{other:?}"),
    }
    let again = genesis(GenesisClock::System, SystemClock.now());
    let again = Node::create(&folder, &again, vote_key(), Arc::new(SystemClock));
    assert!(matches!(expect_error(again), NodeError::LedgerExists(_)));
    drop(folder);
    assert_healthy(&open(&ledger).unwrap());
}

#[test]
fn node_without_vote_key_is_read_only() {
    let scratch = TempFolder::new("no-key");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let logged = populate(&opened.node, SystemClock.now(), 1, 1);
    drop(opened);
    let folder = DataFolder::open(&ledger).unwrap();
    let node = Node::open(&folder, None, Arc::new(SystemClock)).unwrap();
    assert_eq!(node.halt_reason(), Some(Halt::NoVoteKey));
    assert!(node.record(&logged[0]).unwrap().is_some());
}

fn set_format_version(file: &Path, version: i64) {
    let connection = node::open_connection(file).unwrap();
    connection.pragma_update(None, "user_version", version).unwrap();
}

#[test]
fn newer_format_is_refused_and_left_unchanged() {
    let scratch = TempFolder::new("newer");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    // Without a block no rule set is in force, and the ledger keeps the format of its tables.
    for (name, known, written) in [("ledger.db", 11, 6), ("votes.db", 2, 2)] {
        let file = ledger.join(name);
        set_format_version(&file, 99);
        let before = std::fs::read(&file).unwrap();
        match expect_error(open(&ledger)) {
            NodeError::TooNew {
                file,
                found: 99,
                known: ours,
            } => assert_eq!((file, ours), (name, known)),
            other => panic!("{name}: {other:?}"),
        }
        assert_eq!(std::fs::read(&file).unwrap(), before, "{name} was changed");
        set_format_version(&file, written);
    }
    assert_healthy(&open(&ledger).unwrap());
    let folder = DataFolder::open(&ledger).unwrap();
    drop(LocalStore::open(&folder).unwrap());
    set_format_version(&ledger.join("desk.db"), 2);
    let local_store = LocalStore::open(&folder).err();
    assert!(matches!(local_store, Some(NodeError::TooNew { file: "desk.db", .. })));
}

#[test]
fn brief_lock_holder_does_not_block_startup() {
    let scratch = TempFolder::new("looked");
    // In some iterations the folder is still locked when the second thread opens it.
    for _ in 0..50 {
        let brief_lock = DataFolder::open(scratch.path()).unwrap();
        let (sender, receiver) = std::sync::mpsc::channel();
        let path = scratch.path().to_owned();
        let starting = std::thread::spawn(move || {
            sender.send(()).unwrap();
            DataFolder::open(path).map(drop)
        });
        receiver.recv().unwrap();
        drop(brief_lock);
        starting.join().unwrap().unwrap();
    }
    let running = DataFolder::open(scratch.path()).unwrap();
    running.publish_address("http://127.0.0.1:9", "token").unwrap();
    assert!(matches!(
        expect_error(DataFolder::open(scratch.path())),
        NodeError::InUse { .. }
    ));
}

/// One of our own readers takes that lock when it begins during a commit.
#[test]
fn a_block_waits_for_a_write_lock_that_is_briefly_held() {
    let scratch = TempFolder::new("locks");
    let ledger = scratch.join("ledger");
    let network = create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let [firms, _] = LoadGenerator::new(network, SystemClock.now(), 1).setup_batches();
    let count = firms.len();
    let holder = node::open_connection(ledger.join("ledger.db")).unwrap();
    holder.execute_batch("BEGIN IMMEDIATE").unwrap();

    let ticket = opened.node.submit_batch(firms).unwrap();
    assert!(ticket.wait_for(Duration::from_millis(500)).unwrap().is_none());
    holder.execute_batch("ROLLBACK").unwrap();

    assert_eq!(confirmed_ids(&ticket.wait().unwrap()).len(), count);
    assert_eq!(opened.node.halt_reason(), None);
}
