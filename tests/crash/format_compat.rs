//! Tests that every build can open a checked-in ledger of storage format 1.
//!
//! `SEALROAD_FREEZE=1` regenerates the fixture; do that only while format 1 is unreleased.

use crate::common::{LoadGenerator, confirmed_ids, genesis, vote_key};
use crate::support::populate;
use ledger::{Clock as GenesisClock, Hash, Time};
use node::{DataFolder, Halt, Node, SimulatedClock};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use test_support::TempFolder;

/// 2026-01-01T00:00:00Z.
const START_MILLIS: i64 = 1_767_225_600_000;
const MAX_FIXTURE_BYTES: u64 = 200_000;

fn fixture_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/ledger-form-1")
}

fn start_time() -> Time {
    Time::from_millis(START_MILLIS).unwrap()
}

/// Reads the expected height, index root and first record id from the fixture's `root.json`.
fn expected_values() -> (u64, Hash, Hash) {
    let text = std::fs::read_to_string(fixture_dir().join("root.json")).unwrap();
    let json: serde_json::Value = serde_json::from_str(&text).unwrap();
    let hash = |name: &str| json[name].as_str().unwrap().parse().unwrap();
    (json["height"].as_u64().unwrap(), hash("index_root"), hash("record"))
}

fn regenerate_fixture() {
    let scratch = TempFolder::new("freeze");
    let folder = DataFolder::open(scratch.join("ledger")).unwrap();
    let clock = Arc::new(SimulatedClock::new(start_time()));
    let node = Node::create(
        &folder,
        &genesis(GenesisClock::Simulated, start_time()),
        vote_key(),
        clock,
    )
    .unwrap();
    let ids = populate(&node, start_time(), 1, 2);
    node.backup(&scratch.join("backup")).unwrap();
    let report = node.fsck().unwrap();
    std::fs::create_dir_all(fixture_dir()).unwrap();
    std::fs::copy(
        scratch.join("backup").join("ledger.db"),
        fixture_dir().join("ledger.db"),
    )
    .unwrap();
    let json = serde_json::json!({"height": report.height, "index_root": report.root, "record": ids[0]});
    std::fs::write(fixture_dir().join("root.json"), format!("{json:#}\n")).unwrap();
}

#[test]
fn opens_ledger_of_format_1() {
    if std::env::var("SEALROAD_FREEZE").is_ok_and(|value| value == "1") {
        regenerate_fixture();
    }
    let size = std::fs::metadata(fixture_dir().join("ledger.db")).unwrap().len();
    assert!(size < MAX_FIXTURE_BYTES, "{size} bytes");
    let (height, root, record) = expected_values();
    let scratch = TempFolder::new("frozen");
    let path = scratch.join("ledger");
    std::fs::create_dir_all(&path).unwrap();
    std::fs::copy(fixture_dir().join("ledger.db"), path.join("ledger.db")).unwrap();

    let folder = DataFolder::open(&path).unwrap();
    let clock = Arc::new(SimulatedClock::new(start_time().plus_millis(60_000)));
    let node = Node::open(&folder, Some(vote_key()), clock).unwrap();
    let report = node.fsck().unwrap();
    // The fixture never includes votes; nothing else is missing.
    let files: Vec<_> = report.faults.iter().map(|fault| fault.file).collect();
    assert_eq!(files, ["votes.db"], "{:?}", report.faults);
    assert_eq!((report.height, report.root), (height, root));
    assert_eq!(node.head().unwrap().height, height);
    let stored = node.record(&record).unwrap().unwrap();
    assert_eq!((stored.height, stored.index), (1, 0));
    node.wait_for_views();
    assert!(!node.search("Jilin Home Textiles", 10).unwrap().is_empty());

    // The ledger accepts new blocks.
    assert_eq!(node.halt_reason(), Some(Halt::VotesMissing));
    node.confirm_votes_lost().unwrap();
    let [firms, _] = LoadGenerator::new(node.network(), start_time().plus_millis(60_000), 2).setup_batches();
    confirmed_ids(&node.submit(firms).unwrap());
    let report = node.fsck().unwrap();
    assert!(report.clean, "{:?}", report.faults);
    assert_eq!(report.height, height + 1);
}
