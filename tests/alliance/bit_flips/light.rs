//! Tests that fsck locates bit flips in a light node's ledger, where each record is stored separately.

use super::{FlipTrial, SEED, SplitMix64, dump_tables, merge_recent_entries, round_count};
use crate::common::vote_key;
use crate::light::{latest_trust_root, matches_validator, prepare_light_node, start_light_node, subjects_of};
use crate::sqlite_pages::{PAGE_SIZE, PageMap};
use crate::start_alliance;
use node::SystemClock;
use rusqlite::{Connection, params};
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use test_support::{TempFolder, wait_until};

/// Number of bit flips per page kind.
const FLIPS_PER_KIND: usize = 3;
/// Tables that have rows in a light node's ledger.
const NON_EMPTY_TABLES: [&str; 13] = [
    "blocks",
    "bodies",
    "followed",
    "keys",
    "meta",
    "pending",
    "places",
    "recent_keys",
    "recent_records",
    "records",
    "sets",
    "subjects",
    "touches",
];

/// Copies a light node's ledger to a scratch folder. It holds followed subjects, a validator set change and a pending
/// record.
fn light_ledger_fixture() -> TempFolder {
    let mut alliance = start_alliance("light-flips");
    let path = prepare_light_node(&alliance, "light-flips", &latest_trust_root(&alliance));
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(0, records.clone());
    for batch in alliance.traffic.change_weight(4, &vote_key(0).public(), 2, 1).unwrap() {
        alliance.submit_and_confirm(0, batch);
    }
    for number in 1..3 {
        let later = alliance.traffic.shipment_records(number).unwrap();
        alliance.submit_and_confirm(0, later);
    }
    let followed = subjects_of(&records);
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    light.node.follow(followed.clone()).unwrap();
    let height = alliance.wait_for_same_height(1);
    wait_until("all of it", || {
        light.height() >= height
            && followed
                .iter()
                .all(|subject| matches_validator(&alliance, &light.node, subject))
    });
    light.stop();
    let scratch = TempFolder::new("light-flip");
    std::fs::create_dir_all(&scratch.0).unwrap();
    std::fs::copy(path.join("ledger.db"), scratch.0.join("ledger.db")).unwrap();
    let file = Connection::open(scratch.0.join("ledger.db")).unwrap();
    let waiting = alliance.traffic.shipment_records(3).unwrap().swap_remove(0);
    let id = waiting.id();
    let bytes = waiting.bytes();
    file.execute(
        "INSERT INTO pending(id, record) VALUES(?1, ?2)",
        params![id.as_bytes(), bytes],
    )
    .unwrap();
    merge_recent_entries(&scratch.0);
    // Vacuum, because stale copies of moved rows would be mistaken for live records.
    file.execute_batch("VACUUM; PRAGMA wal_checkpoint(TRUNCATE);").unwrap();
    scratch
}

/// Byte ranges of the records in the database file.
fn record_ranges(folder: &Path, file_bytes: &[u8], pages: &PageMap) -> Vec<Range<usize>> {
    let file = Connection::open(folder.join("ledger.db")).unwrap();
    let mut statement = file.prepare("SELECT body FROM bodies").unwrap();
    let bodies = statement.query_map([], |row| row.get::<_, Vec<u8>>(0)).unwrap();
    let place = |body: Vec<u8>| {
        let mut starts = pages.kinds["bodies leaf"].iter().map(|page| (page - 1) * PAGE_SIZE);
        let found = starts.find_map(|start| {
            let mut parts = file_bytes[start..start + PAGE_SIZE].windows(body.len());
            Some(start + parts.position(|part| part == body)?)
        });
        let start = found.unwrap();
        start..start + body.len()
    };
    bodies.map(|body| place(body.unwrap())).collect()
}

#[test]
fn fsck_reports_block_and_record_of_flipped_bit() {
    let scratch = light_ledger_fixture();
    let report = node::fsck(&scratch.0).unwrap();
    assert!(report.clean, "{:?}", report.faults);
    let file_bytes = std::fs::read(scratch.0.join("ledger.db")).unwrap();
    let pages = PageMap::from_file(&scratch.0.join("ledger.db"));
    let records = record_ranges(&scratch.0, &file_bytes, &pages);
    let before = dump_tables(&scratch.0).unwrap();
    for table in NON_EMPTY_TABLES {
        assert!(!before[&format!("{table} NOT INDEXED")].is_empty(), "{table} is empty");
    }
    let mut trial = FlipTrial::new(&file_bytes, &scratch.0, &before);
    let mut rng = SplitMix64(SEED);
    let mut failures = trial.flip_page_kinds(&pages, FLIPS_PER_KIND * round_count(), &mut rng);
    for (number, record) in records.iter().enumerate() {
        let at = record.start + rng.below(record.len());
        let bit = rng.below(8);
        if let Err(reason) = trial.flip(at, bit, true) {
            failures.push(format!("record {number}, byte {at}, bit {bit}: {reason}"));
        }
    }
    assert!(
        failures.is_empty(),
        "{} of them:\n{}",
        failures.len(),
        failures.join("\n")
    );
    assert!(trial.detected > records.len(), "too few");
}
