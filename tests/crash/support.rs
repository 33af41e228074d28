//! Crash test helpers: temporary folders, a seeded random generator, assertions and SQLite queries.

use crate::common::{LoadGenerator, OpenLedger, confirmed_ids};
use ledger::{Hash, Time};
use node::Node;
use rusqlite::types::Value;
use std::path::Path;
use std::process::Command;

/// The child process of these tests.
pub fn child_command() -> Command {
    Command::new(env!("CARGO_BIN_EXE_sealroad-crash-child"))
}

/// Whether `SEALROAD_LONG=1` requests the long run.
pub fn is_long_run() -> bool {
    std::env::var("SEALROAD_LONG").is_ok_and(|value| value == "1")
}

/// A seeded random generator (SplitMix64; Steele, Lea, Flood 2014).
pub struct SeededRng(u64);

impl SeededRng {
    /// Prints the seed. `SEALROAD_SEED` sets it; otherwise a normal run uses a fixed seed and a long run a random one.
    pub fn new(test: &str) -> Self {
        let wanted = std::env::var("SEALROAD_SEED").ok().and_then(|text| text.parse().ok());
        let seed = wanted.unwrap_or_else(|| {
            if is_long_run() {
                u64::from_le_bytes(node::random().unwrap())
            } else {
                1
            }
        });
        println!("{test}: repeat with SEALROAD_SEED={seed}");
        Self(seed)
    }

    pub fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    pub fn below(&mut self, end: usize) -> usize {
        usize::try_from(self.next_u64() % u64::try_from(end).unwrap()).unwrap()
    }
}

/// Parses the acknowledged ids from a child's output, ignoring a last line truncated by the kill.
pub fn parse_acks(output: &str) -> Vec<Hash> {
    let complete_lines = output.split_inclusive('\n').filter(|line| line.ends_with('\n'));
    complete_lines
        .filter_map(|line| line.strip_prefix("ack "))
        .map(|id| id.trim_end().parse().unwrap())
        .collect()
}

/// Asserts that the ledger passes fsck, is not halted, and has a certificate for its latest block.
pub fn assert_healthy(opened: &OpenLedger) {
    let report = opened.node.fsck().unwrap();
    assert!(report.clean, "fsck: {:?}", report.faults);
    assert_eq!(opened.node.halt_reason(), None);
    if let Some(head) = opened.node.head() {
        let block = opened.node.block(head.height).unwrap().unwrap();
        assert!(block.certificate.is_some(), "block {} has no certificate", head.height);
        assert_eq!(report.height, head.height);
    }
}

/// Asserts that every acknowledged record is in a certified block.
pub fn assert_records_stored(opened: &OpenLedger, acknowledged: &[Hash]) {
    for id in acknowledged {
        let stored = opened.node.record(id).unwrap();
        let stored = stored.unwrap_or_else(|| panic!("acknowledged record {id} is missing"));
        assert_eq!(stored.record.id(), *id);
        assert!(opened.node.block(stored.height).unwrap().unwrap().certificate.is_some());
    }
}

/// Returns all rows of a query.
pub fn query_rows(file: &Path, sql: &str) -> rusqlite::Result<Vec<Vec<Value>>> {
    let connection = node::open_connection(file).unwrap();
    let mut statement = connection.prepare(sql)?;
    let columns = statement.column_count();
    let rows = statement.query_map([], |row| (0..columns).map(|column| row.get(column)).collect())?;
    rows.collect()
}

/// Names of the tables in a database's schema.
pub fn table_names(file: &Path) -> rusqlite::Result<Vec<String>> {
    let names = query_rows(
        file,
        "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name",
    )?;
    Ok(names.into_iter().filter_map(|row| as_text(&row[0])).collect())
}

/// Columns of a table.
pub fn column_names(file: &Path, table: &str) -> rusqlite::Result<Vec<String>> {
    let rows = query_rows(file, &format!("SELECT name FROM pragma_table_info('{table}')"))?;
    Ok(rows.into_iter().filter_map(|row| as_text(&row[0])).collect())
}

pub fn as_text(value: &Value) -> Option<String> {
    match value {
        Value::Text(text) => Some(text.clone()),
        _ => None,
    }
}

/// Copies a closed ledger's folder, files only.
pub fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap() {
        let entry = entry.unwrap();
        if entry.file_type().unwrap().is_file() {
            std::fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}

/// Submits the setup batches and some shipments, one block per batch. Returns the acknowledged ids.
pub fn populate(node: &Node, start: Time, seed: u64, shipments: usize) -> Vec<Hash> {
    let mut load = LoadGenerator::new(node.network(), start, seed);
    let mut acknowledged = Vec::new();
    for batch in load.setup_batches() {
        acknowledged.extend(confirmed_ids(&node.submit(batch).unwrap()));
    }
    for _ in 0..shipments {
        acknowledged.extend(confirmed_ids(&node.submit(load.next_shipments(1)).unwrap()));
    }
    acknowledged
}
