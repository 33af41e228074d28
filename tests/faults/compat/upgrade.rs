//! Tests the upgrade of ledgers of the first release to the newest rule set.

use super::{extract_fixtures, open_workspace, read_text, run, run_json};
use crate::processes::{VALIDATORS, ValidatorProcess, admit, query_height, validator_dir, wait_until};
use crate::support::query_rows;
use ledger::{Hash, Header};
use node::Invitation;
use node::sans_io::{BftEvent, Candidate, Driver, DriverConfig, Timeouts};
use rusqlite::types::Value;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use systems::RuleSet;
use test_support::TempFolder;
use test_support::ports::reserve_range;

fn open_ledger(folder: &Path) -> rusqlite::Connection {
    crate::processes::unlock(folder);
    node::open_connection(folder.join("ledger.db")).unwrap()
}

fn read_headers(folder: &Path) -> Vec<Header> {
    let ledger = open_ledger(folder);
    let mut statement = ledger
        .prepare("SELECT CAST(header AS BLOB) FROM blocks ORDER BY height")
        .unwrap();
    let rows = statement.query_map([], |row| row.get::<_, Vec<u8>>(0)).unwrap();
    rows.map(|bytes| Header::parse(&bytes.unwrap()).unwrap()).collect()
}

/// The rule sets that a ledger has used, in order.
pub fn rule_set_history(folder: &Path) -> Vec<RuleSet> {
    let named = |header: &Header| RuleSet::from_hash(&header.rules).unwrap();
    let mut sets: Vec<RuleSet> = read_headers(folder).iter().map(named).collect();
    sets.dedup();
    sets
}

fn format_version(folder: &Path) -> Value {
    query_rows(&folder.join("ledger.db"), "PRAGMA user_version").unwrap()[0][0].clone()
}

/// Corrupts the states so that `repair` must revalidate every block. Returns the resulting root.
pub fn force_rebuild(scratch: &TempFolder, folder: &str) -> serde_json::Value {
    let ledger = open_ledger(&scratch.join(folder));
    assert!(ledger.execute("UPDATE subjects SET turn = turn + 1", []).unwrap() > 0);
    drop(ledger);
    let report = run_json(scratch, &format!("repair --json --data {folder}"));
    assert_eq!((&report["rebuilt"], &report["clean"]), (&true.into(), &true.into()));
    run_json(scratch, &format!("fsck --json --data {folder}"))["root"].clone()
}

#[test]
fn solo_ledger_is_backed_up_once_and_upgraded() {
    let scratch = extract_fixtures("released-firm");
    let firm = scratch.join("firm");
    let before = read_headers(&scratch.join("firm"));
    for _start in 0..2 {
        drop(open_workspace(&scratch, "firm"));
    }
    assert_eq!(read_headers(&firm), before);
    let backups = std::fs::read_dir(firm.join("backups")).unwrap();
    let backups: Vec<_> = backups.map(|entry| entry.unwrap().path()).collect();
    assert_eq!(backups.len(), 1, "{backups:?}");
    assert_eq!(
        (read_headers(&backups[0]), format_version(&backups[0])),
        (before, Value::Integer(6))
    );

    run_json(&scratch, "import products.csv --as products --json --data firm");
    assert_eq!(rule_set_history(&firm), [RuleSet::One, RuleSet::NEWEST]);
    // The first release refuses this format, and so cannot append blocks under set 1.
    assert_eq!(format_version(&firm), Value::Integer(11));
    let root = run_json(&scratch, "fsck --json --data firm")["root"].clone();
    assert_eq!(force_rebuild(&scratch, "firm"), root);
    assert_eq!(format_version(&firm), Value::Integer(11));
}

#[test]
fn restored_backup_continues_under_set_2() {
    let scratch = extract_fixtures("released-backup");
    let restored = run(&scratch, "restore backup --data restored");
    assert!(restored.status.success(), "{restored:?}");
    assert_eq!(
        read_headers(&scratch.join("restored")),
        read_headers(&scratch.join("firm"))
    );
    let app = open_workspace(&scratch, "restored");
    app.call(serde_json::json!({ "call": "confirm-votes-lost" })).unwrap();
    drop(app);
    run_json(&scratch, "import products.csv --as products --json --data restored");
    assert_eq!(
        rule_set_history(&scratch.join("restored")),
        [RuleSet::One, RuleSet::NEWEST]
    );
    assert_eq!(run_json(&scratch, "fsck --json --data restored")["clean"], true);
}

fn open_follower(folder: &Path) -> Driver {
    let config = DriverConfig {
        folder: folder.to_path_buf(),
        vote_key: None,
        clock: Arc::new(node::SystemClock),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    };
    Driver::open(config).unwrap()
}

/// The behaviour of rule set 1 is frozen: the same records must yield the same states, or a header would differ.
#[test]
fn replaying_released_blocks_yields_identical_headers() {
    let replayed = replay_story(&extract_fixtures("released-story"));
    assert_eq!(
        (replayed.height(), replayed.rule_status().approved),
        (114, RuleSet::One)
    );
}

/// A new node that has validated every block of a fixture's story.
pub fn replay_story(scratch: &TempFolder) -> Driver {
    let source = open_follower(&scratch.join("story/validator-1"));
    let anchor = ledger::Anchor::parse(&std::fs::read(scratch.join("story/anchor.json")).unwrap()).unwrap();
    let folder = scratch.join("new");
    std::fs::create_dir(&folder).unwrap();
    Driver::create(&folder, anchor.genesis()).unwrap();
    let mut new = open_follower(&folder);
    for height in 1..=source.height() {
        let block = source.block(height).unwrap().unwrap();
        let records = source.records(height).unwrap().into_iter();
        let event = BftEvent::Block {
            from: ledger::SecretKey::from_seed(&[1; 32]).public(),
            header: Box::new(block.header),
            certificate: block.certificate.unwrap(),
            candidates: records.map(|record| Arc::new(Candidate::parse(record))).collect(),
            signatures_valid: true,
        };
        let actions = new.handle(new.now(Duration::ZERO), event);
        assert_eq!(new.height(), height, "{actions:?}");
    }
    new
}

/// Extracts the fixture alliance and moves it to free ports.
pub fn alliance_fixture(name: &str) -> TempFolder {
    let scratch = extract_fixtures(name);
    let first = reserve_range(4);
    for at in 0..VALIDATORS {
        for name in ["network.json", "seat.json"] {
            let file = Path::new(&validator_dir(scratch.path(), at)).join(name);
            let moved = std::fs::read_to_string(&file).unwrap().replace("127.0.0.1:2147", "@");
            let moved = (0..4).fold(moved, |text, index| {
                text.replace(&format!("@{index}"), &format!("127.0.0.1:{}", first + index))
            });
            std::fs::write(&file, moved).unwrap();
        }
    }
    scratch
}

/// An invitation to the running fixture alliance. Its newest block is trusted for only 30 days, so a vote makes another.
pub fn fresh_invitation(scratch: &TempFolder) -> Invitation {
    assert_eq!(admit(&[], &validator_dir(scratch.path(), 0), 100), "confirmed");
    run_json(
        scratch,
        "network invite --out fresh.json --json --data lane/validator-1",
    );
    Invitation::parse(read_text(scratch, "fresh.json").as_bytes()).unwrap()
}

#[test]
fn alliance_upgrades_one_validator_at_a_time() {
    let scratch = alliance_fixture("released-lane");
    let dir_of = |at: usize| validator_dir(scratch.path(), at);
    let sets_of = |at: usize| rule_set_history(Path::new(&dir_of(at)));
    let start = |at: usize| ValidatorProcess::start(&dir_of(at));
    let mut running: Vec<Option<ValidatorProcess>> = (0..VALIDATORS).map(|at| Some(start(at))).collect();
    for (at, newcomer) in (0..VALIDATORS).zip(100..) {
        running[at] = None;
        running[at] = Some(ValidatorProcess::start(&dir_of(at)));
        assert_eq!(admit(&[], &dir_of(at), newcomer), "confirmed", "validator {at}");
        if at < 3 {
            assert_eq!(sets_of(at), [RuleSet::One], "with {at} approvals of 4");
            let rules = run_json(&scratch, &format!("network approve-rules --json --data {}", dir_of(at)));
            assert_eq!(rules["approved"], true);
        }
        // Three of four are a quorum; the fourth follows without having approved.
        if at >= 2 {
            let switched = || sets_of(at) == [RuleSet::One, RuleSet::NEWEST];
            wait_until(switched, || format!("validator {at} is under {:?}", sets_of(at)));
        }
    }

    running[1] = None;
    for name in ["ledger.db", "ledger.db-wal", "ledger.db-shm", "views.db"] {
        let _absent = std::fs::remove_file(Path::new(&dir_of(1)).join(name));
    }
    running[1] = Some(ValidatorProcess::start(&dir_of(1)));
    let reached = query_height(&dir_of(3));
    let level = || (0..VALIDATORS).all(|at| query_height(&dir_of(at)) >= reached);
    wait_until(level, || {
        format!("a validator without a ledger does not reach {reached}")
    });
    drop(running);
    let ids = |at: usize| -> Vec<Hash> {
        let all = read_headers(Path::new(&dir_of(at)));
        all.iter()
            .filter(|header| header.height <= reached)
            .map(Header::id)
            .collect()
    };
    assert!((1..VALIDATORS).all(|at| ids(at) == ids(0)), "more than one chain");
    let root = run_json(&scratch, "fsck --json --data lane/validator-1")["root"].clone();
    assert_eq!(force_rebuild(&scratch, "lane/validator-1"), root);
}
