//! Tests that ledger damage is reported and repaired from peers, even if some are Byzantine.

use crate::common::{Alliance, node_key};
use crate::rebuild::{delete_database, dump_table, with_one_stopped};
use crate::start_alliance;
use ledger::Hash;
use node::sans_io::PeerMessage;
use node::transport::{Limits, Path as Asked, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use node::{DataFolder, RepairFailure, RepairReport};
use rusqlite::{Connection, params};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Tables derived from the blocks alone.
const DERIVED_TABLES: [&str; 7] = ["bodies", "records", "subjects", "touches", "history", "sets", "tree"];

/// Repairs the folder of a validator, which is named after its index, with that validator's node key.
fn run_repair(path: &Path) -> RepairReport {
    let folder = DataFolder::open(path).unwrap();
    let at = path.file_name().unwrap().to_str().unwrap()[1..].parse().unwrap();
    node::repair_from(
        &folder,
        false,
        Some(node_key(at)),
        &node::RepairBackups::default(),
        &mut |_, _| {},
    )
    .unwrap()
}

/// Flips a bit in the first record of a block and returns the record's id.
fn flip_in_record(alliance: &Alliance, at: usize, height: u64) -> Hash {
    let ledger = Connection::open(alliance.path(at).join("ledger.db")).unwrap();
    let first: i64 = ledger
        .query_row(
            "SELECT first FROM blocks WHERE height = ?1",
            [i64::try_from(height).unwrap()],
            |row| row.get(0),
        )
        .unwrap();
    let (begins, mut body): (i64, Vec<u8>) = ledger
        .query_row(
            "SELECT first, body FROM bodies WHERE first <= ?1 ORDER BY first DESC LIMIT 1",
            [first],
            |row| Ok((row.get(0)?, row.get(1)?)),
        )
        .unwrap();
    assert_eq!(begins, first);
    let end = body.iter().position(|byte| *byte == b'\n').unwrap_or(body.len());
    let id = ledger::Record::parse(&body[..end]).unwrap().id();
    body[end / 2] ^= 1;
    ledger
        .execute("UPDATE bodies SET body = ?2 WHERE first = ?1", params![begins, body])
        .unwrap();
    id
}

/// Height of a non-empty block that is not the latest.
fn non_empty_block_height(alliance: &Alliance, at: usize) -> u64 {
    let ledger = Connection::open(alliance.path(at).join("ledger.db")).unwrap();
    ledger
        .query_row(
            "SELECT height FROM blocks WHERE count > 0 ORDER BY height LIMIT 1 OFFSET 1",
            [],
            |row| row.get::<_, u32>(0),
        )
        .unwrap()
        .into()
}

/// Asserts that the repaired folder passes fsck and matches another validator's ledger.
fn assert_repaired(report: &RepairReport, path: &Path, other: &Path) {
    assert!(report.after.clean, "{:?}", report.after.faults);
    assert_eq!(report.failure, None);
    assert_eq!(
        report.quarantine, None,
        "damaged files remain although everything is verified"
    );
    let again = node::fsck(path).unwrap();
    assert!(again.clean, "{:?}", again.faults);
    let other_report = node::fsck(other).unwrap();
    assert!(other_report.clean, "{:?}", other_report.faults);
    assert_eq!(again.height, other_report.height);
    assert_eq!(again.root, other_report.root);
    assert!(!path.join("repair.part").exists());
}

#[test]
fn flipped_record_bit_is_reported_and_repaired() {
    let (mut alliance, _) = with_one_stopped("flipped", 2);
    let height = non_empty_block_height(&alliance, 2);
    let before: Vec<_> = DERIVED_TABLES.map(|table| dump_table(&alliance.path(2), table)).into();
    let id = flip_in_record(&alliance, 2, height);
    let found = node::fsck(&alliance.path(2)).unwrap();
    let named = found.faults.iter().find(|fault| fault.height == Some(height));
    let named = named.unwrap_or_else(|| panic!("{:?}", found.faults));
    assert_eq!((named.file, named.place), ("ledger.db", Some(0)), "{named:?}");
    let report = run_repair(&alliance.path(2));
    assert!(!report.before.is_empty() && report.rebuilt);
    assert_eq!(report.head_unchanged, Some(true));
    let [repaired_block] = &report.repaired_blocks[..] else {
        panic!("{:?}", report.repaired_blocks)
    };
    assert_eq!(
        (repaired_block.height, &repaired_block.records[..]),
        (height, &[id][..])
    );
    assert!(
        alliance
            .descriptors
            .iter()
            .any(|descriptor| descriptor.node == repaired_block.from)
    );
    let after: Vec<_> = DERIVED_TABLES.map(|table| dump_table(&alliance.path(2), table)).into();
    for ((table, before), after) in DERIVED_TABLES.iter().zip(before).zip(after) {
        // The tree is flushed periodically, so it may have advanced.
        assert!(before == after || *table == "tree", "{table} differs");
    }
    let path = alliance.path(2);
    alliance.start(2);
    alliance.wait_for_same_height(report.after.height);
    for at in 0..4 {
        alliance.stop(at);
    }
    assert_repaired(&report, &path, &alliance.path(0));
}

#[test]
fn repairs_damage_in_every_table() {
    let (mut alliance, _) = with_one_stopped("tables", 1);
    let path = alliance.path(1);
    let root = node::fsck(&path).unwrap().root;
    let damages = [
        "UPDATE blocks SET header = zeroblob(100) WHERE height = 2",
        "UPDATE blocks SET certificate = x'7b7d' WHERE height = (SELECT max(height) FROM blocks)",
        "UPDATE blocks SET certificate = NULL WHERE height = 1",
        "UPDATE blocks SET height = 1099511627776 WHERE height = 2",
        "UPDATE blocks SET first = first + 1 WHERE height = 2",
        "DELETE FROM blocks WHERE height = 2",
        "UPDATE bodies SET first = first + 100000 WHERE first = 0",
        "DELETE FROM bodies",
        "UPDATE recent_records SET prefix = prefix + 1 WHERE number = 0",
        "DELETE FROM recent_records WHERE number = 0",
        "UPDATE subjects SET state = x'00' WHERE number = 1",
        "UPDATE subjects SET key = zeroblob(32) WHERE number = 1",
        "DELETE FROM recent_keys WHERE number = 1",
        "DELETE FROM subjects WHERE number = 2",
        "UPDATE subjects SET frontier = x'01' WHERE number = 1",
        "DELETE FROM touches WHERE subject = 1",
        "UPDATE history SET hash = zeroblob(32) WHERE number = 0",
        "DELETE FROM tree",
        "UPDATE meta SET value = x'00' WHERE key = 'genesis'",
        "UPDATE meta SET value = x'00' WHERE key = 'tree'",
        "INSERT INTO sets VALUES(1, x'00')",
        "INSERT INTO pending(id, record) VALUES(zeroblob(32), x'00')",
        "DROP INDEX blocks_time",
        "DROP TABLE touches",
        "PRAGMA user_version = 1",
    ];
    for damage in damages {
        let ledger = Connection::open(path.join("ledger.db")).unwrap();
        ledger.execute_batch(damage).unwrap();
        drop(ledger);
        let found = node::fsck(&path).unwrap();
        assert!(
            found.faults.iter().any(|fault| fault.file == "ledger.db"),
            "{damage}: not found"
        );
        let report = run_repair(&path);
        assert!(
            report.after.clean,
            "{damage}: {:?} {:?}",
            report.failure, report.after.faults
        );
        assert_eq!(report.after.root, root, "{damage}");
        assert_eq!(report.lost_records, u64::from(damage.contains("pending")), "{damage}");
    }
    alliance.start(1);
    let level = alliance.wait_for_same_height(1);
    crate::assert_same_block(&alliance, level);
    crate::assert_ledgers_consistent(alliance);
}

#[test]
fn recreates_unreadable_ledger_and_votes_files() {
    let (mut alliance, height) = with_one_stopped("header", 3);
    let path = alliance.path(3);
    let ledger = path.join("ledger.db");
    let mut bytes = std::fs::read(&ledger).unwrap();
    bytes[..4096].fill(0xaa);
    std::fs::write(&ledger, bytes).unwrap();
    std::fs::write(
        path.join("votes.db"),
        b"no database at all, and long enough to be read as one",
    )
    .unwrap();
    let report = run_repair(&path);
    assert!(report.after.clean && report.rebuilt && report.votes_reset, "{report:?}");
    assert!(report.after.height >= height);
    assert_eq!(report.head_unchanged, None, "nothing could be read before");
    assert_eq!(report.blocks_by_peer.values().sum::<u64>(), report.after.height);
    alliance.start(3);
    let level = alliance.wait_for_same_height(height);
    crate::assert_same_block(&alliance, level);
    crate::assert_ledgers_consistent(alliance);
}

#[test]
fn repair_without_peers_changes_nothing_and_reports_block() {
    let (mut alliance, _) = with_one_stopped("nobody", 0);
    for at in 1..4 {
        alliance.stop(at);
    }
    let height = non_empty_block_height(&alliance, 0);
    flip_in_record(&alliance, 0, height);
    let path = alliance.path(0);
    let bytes = std::fs::read(path.join("ledger.db")).unwrap();
    let report = run_repair(&path);
    assert_eq!(report.failure, Some(RepairFailure::BlockUnavailable(height)));
    assert!(!report.rebuilt && !report.after.clean);
    assert!(bytes == std::fs::read(path.join("ledger.db")).unwrap());
    assert!(!path.join("repair.part").exists() && !path.join("damaged").exists());
    delete_database(&path, "ledger.db");
    assert_eq!(run_repair(&path).failure, Some(RepairFailure::BlockUnavailable(1)));
    assert!(!path.join("ledger.db").exists());
}

/// Tampers with a block message.
type Tamper = fn(&mut PeerMessage);

/// A peer that serves tampered copies of an honest validator's blocks.
struct ByzantinePeer {
    honest: Arc<node::Node>,
    tamper: Tamper,
    request_count: AtomicUsize,
}

impl PeerService for ByzantinePeer {
    fn role(&self, _: &ledger::PublicKey) -> Role {
        Role::Validator
    }

    fn handle(&self, _: ledger::PublicKey, request: PeerRequest) -> Reply {
        let Some(from) = request
            .query
            .strip_prefix("from=")
            .and_then(|from| from.parse::<u64>().ok())
        else {
            return Reply::refused(404, "net.not-served", "");
        };
        if request.path != Asked::Blocks {
            return Reply::refused(404, "net.not-served", "");
        }
        self.request_count.fetch_add(1, Ordering::SeqCst);
        let mut frames = Vec::new();
        for height in from..from + 8 {
            let Some(block) = self.honest.block(height).unwrap() else {
                break;
            };
            let (records, _) = self
                .honest
                .records_between(None, None, Some(height), 0, 10_000)
                .unwrap();
            let mut message = PeerMessage::Block(Box::new(node::sans_io::DecidedBlock {
                header: block.header,
                certificate: block.certificate.unwrap(),
                records: records.into_iter().rev().map(|stored| stored.record).collect(),
            }));
            (self.tamper)(&mut message);
            frames.push(message.to_bytes().into());
        }
        Reply::whole(node::transport::encode_frames(frames.iter()))
    }
}

fn block_of(message: &mut PeerMessage) -> &mut node::sans_io::DecidedBlock {
    match message {
        PeerMessage::Block(decided) => decided,
        other => panic!("{other:?}"),
    }
}

/// Ways to serve a block that differs from the committed one.
const TAMPERINGS: [(&str, Tamper); 5] = [
    ("a record left out", |message| drop(block_of(message).records.pop())),
    ("records in another order", |message| {
        block_of(message).records.reverse()
    }),
    ("a later time", |message| {
        let header = &mut block_of(message).header;
        header.time = header.time.plus_millis(1);
    }),
    ("too few signers", |message| {
        block_of(message).certificate.signatures.truncate(2);
    }),
    ("another block", |message| {
        block_of(message).header.height += 1;
    }),
];

#[test]
fn repair_rejects_byzantine_peer_and_tries_another() {
    let (mut alliance, height) = with_one_stopped("liar", 0);
    // The Byzantine peer takes over the address and node key of validator 3.
    alliance.stop(3);
    let honest = Arc::clone(&alliance.validators[1].as_ref().unwrap().node);
    let root = honest.block(height).unwrap().unwrap().header.index_root;
    for (label, tamper) in TAMPERINGS {
        let byzantine = Arc::new(ByzantinePeer {
            honest: Arc::clone(&honest),
            tamper,
            request_count: AtomicUsize::new(0),
        });
        let config = TransportConfig {
            key: Arc::new(node_key(3)),
            network: alliance.genesis.network(),
            listen: alliance.descriptors[3].addresses[0].to_string().parse().ok(),
            workers: 1,
            limits: Limits::default(),
        };
        let net = Transport::start(config, Arc::clone(&byzantine) as Arc<dyn PeerService>).unwrap();
        let path = alliance.path(0);
        delete_database(&path, "ledger.db");
        // With only the Byzantine peer, the repair accepts no block.
        let all = alliance.invitation();
        let byzantine_only = node::Invitation::new(all.genesis.clone(), vec![all.seats[3].clone()]);
        byzantine_only.save(&path).unwrap();
        let alone = run_repair(&path);
        assert_eq!(alone.failure, Some(RepairFailure::BlockUnavailable(1)), "{label}");
        assert!(byzantine.request_count.load(Ordering::SeqCst) > 0, "{label}");
        // With an honest peer as well, the repair succeeds.
        let with_honest = node::Invitation::new(all.genesis.clone(), vec![all.seats[3].clone(), all.seats[1].clone()]);
        with_honest.save(&path).unwrap();
        let report = run_repair(&path);
        assert!(
            report.after.clean,
            "{label}: {:?} {:?}",
            report.failure, report.after.faults
        );
        assert!(
            !report.blocks_by_peer.contains_key(&all.seats[3].node),
            "{label}: {:?}",
            report.blocks_by_peer
        );
        assert!(report.after.height >= height);
        if report.after.height == height {
            assert_eq!(report.after.root, root, "{label}");
        }
        net.stop();
    }
    drop(honest);
    drop(alliance);
}

#[test]
fn repair_leaves_clean_ledger_unchanged() {
    let mut alliance = start_alliance("clean");
    alliance.wait_for_same_height(1);
    alliance.stop(0);
    let path = alliance.path(0);
    let bytes = std::fs::read(path.join("ledger.db")).unwrap();
    let report = run_repair(&path);
    assert!(report.before.is_empty() && !report.rebuilt && report.after.clean);
    assert!(bytes == std::fs::read(path.join("ledger.db")).unwrap());
}
