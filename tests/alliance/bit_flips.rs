//! Tests that any single bit flip in `ledger.db` is either detected by fsck or changes nothing readable.

mod light;

use crate::common::Alliance;
use crate::sqlite_pages::{PAGE_SIZE, PageMap};
use crate::start_alliance;
use rusqlite::Connection;
use rusqlite::types::Value;
use std::collections::BTreeMap;
use std::path::Path;
use test_support::TempFolder;

/// Seed for the positions of the flips.
const SEED: u64 = 20_261_121;
/// Flips per kind of page and round.
const FLIPS_PER_KIND: usize = 10;
/// The number of rounds with `SEALROAD_LONG=1`.
const LONG_ROUNDS: usize = 4;

/// SplitMix64 (Steele, Lea and Flood 2014).
struct SplitMix64(u64);

impl SplitMix64 {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((z ^ (z >> 31)) % end as u64).unwrap()
    }
}

/// Grows a four-validator ledger until its file has every kind of page.
fn grow_ledger(alliance: &mut Alliance) {
    for round in 0..4 {
        let shipments = (round * 8..round * 8 + 8).map(|number| alliance.traffic.shipment_records(number).unwrap());
        let records: Vec<_> = shipments.collect::<Vec<_>>().concat();
        alliance.submit_and_confirm(round % 4, records);
    }
    alliance.wait_for_same_height(1);
    alliance.stop(0);
    let file = Connection::open(alliance.path(0).join("ledger.db")).unwrap();
    // Create free pages.
    file.execute_batch("CREATE TABLE gone(a); INSERT INTO gone VALUES(zeroblob(20000)); DROP TABLE gone;")
        .unwrap();
    file.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))
        .unwrap();
}

/// Rows by the table or index they were read through.
type Dump = BTreeMap<String, Vec<Vec<Value>>>;

/// Reads every table, both directly and through each of its indexes.
fn dump_tables(folder: &Path) -> rusqlite::Result<Dump> {
    let file = Connection::open(folder.join("ledger.db"))?;
    let sql = "SELECT tbl_name, type, name, coalesce(sql, '') FROM sqlite_schema WHERE type <> 'view'";
    let mut statement = file.prepare(sql)?;
    let sources = statement.query_map([], |row| {
        let [table, kind, name, sql]: [String; 4] = [row.get(0)?, row.get(1)?, row.get(2)?, row.get(3)?];
        let condition = sql
            .split_once(" WHERE ")
            .map(|(_, condition)| format!(" WHERE {condition}"));
        Ok(match &*kind {
            "table" => format!("{table} NOT INDEXED"),
            // In a table without row ids the index is the table.
            _ if name.starts_with("sqlite_autoindex") && !["subjects", "pending"].contains(&&*table) => table,
            _ => format!("{table} INDEXED BY {name}{}", condition.unwrap_or_default()),
        })
    })?;
    sources
        .map(|source| {
            let source = source?;
            // A light node's sync cursor has no redundant copy; if it is too low, the node just fetches again.
            let columns = match source.split(' ').next() {
                Some("followed") => "subject, at, step, value",
                Some("meta") => "key, iif(key IN ('offered', 'scanned'), '', value)",
                _ => "*",
            };
            let mut statement = file.prepare(&format!("SELECT {columns} FROM {source}"))?;
            let columns = statement.column_count();
            let rows = statement.query_map([], |row| {
                (0..columns).map(|column| row.get::<_, Value>(column)).collect()
            })?;
            Ok((source, rows.collect::<rusqlite::Result<Vec<Vec<Value>>>>()?))
        })
        .collect()
}

struct FlipTrial<'a> {
    intact: &'a [u8],
    folder: &'a Path,
    before: &'a Dump,
    detected: usize,
    harmless: usize,
}

impl<'a> FlipTrial<'a> {
    const fn new(intact: &'a [u8], folder: &'a Path, before: &'a Dump) -> Self {
        Self {
            intact,
            folder,
            before,
            detected: 0,
            harmless: 0,
        }
    }

    /// Flips `flips` bits in each kind of page and returns the failures.
    fn flip_page_kinds(&mut self, pages: &PageMap, flips: usize, rng: &mut SplitMix64) -> Vec<String> {
        let mut failures = Vec::new();
        for (kind, of_kind) in &pages.kinds {
            for _ in 0..flips {
                let page = of_kind[rng.below(of_kind.len())];
                let mut within = rng.below(PAGE_SIZE);
                let bit = rng.below(8);
                // A partly filled page is mostly zeros, so aim at a non-zero byte three times out of four.
                for _ in 0..if rng.below(4) == 0 { 0 } else { 64 } {
                    if self.intact[(page - 1) * PAGE_SIZE + within] == 0 {
                        within = rng.below(PAGE_SIZE);
                    }
                }
                let used = pages.overflow_bytes.get(&page).copied().unwrap_or(0);
                let is_record = kind == "bodies overflow" && (4..4 + used).contains(&within);
                if let Err(failure) = self.flip((page - 1) * PAGE_SIZE + within, bit, is_record) {
                    failures.push(format!("{kind}, page {page}, byte {within}, bit {bit}: {failure}"));
                }
            }
        }
        failures
    }

    /// Flips one bit and fails unless the flip is detected or harmless.
    fn flip(&mut self, at: usize, bit: usize, is_record: bool) -> Result<(), String> {
        let mut bytes = self.intact.to_vec();
        bytes[at] ^= 1 << bit;
        let file = self.folder.join("ledger.db");
        for log in ["ledger.db-wal", "ledger.db-shm"] {
            let _absent = std::fs::remove_file(self.folder.join(log));
        }
        std::fs::write(&file, bytes).unwrap();
        let report = match node::fsck(self.folder) {
            Ok(report) => report,
            // An unknown schema version is rejected with the file's name.
            Err(node::NodeError::TooNew { file: "ledger.db", .. }) => {
                self.detected += 1;
                return Ok(());
            }
            Err(error) => return Err(error.to_string()),
        };
        if report.clean {
            self.harmless += 1;
            return match dump_tables(self.folder) {
                Ok(after) if after == *self.before => Ok(()),
                _ => Err("fsck finds nothing, and other things are read than before".to_owned()),
            };
        }
        self.detected += 1;
        let of_file = |fault: &&node::FsckFault| fault.file == "ledger.db" && !fault.description.is_empty();
        let faults: Vec<&node::FsckFault> = report.faults.iter().filter(of_file).collect();
        if faults.is_empty() {
            return Err(format!("ledger.db is not named: {:?}", report.faults));
        }
        let names_record = |fault: &&&node::FsckFault| fault.height.is_some() && fault.place.is_some();
        if is_record && !faults.iter().any(|fault| names_record(&fault)) {
            Err(format!("neither block nor record is named: {faults:?}"))
        } else {
            Ok(())
        }
    }
}

/// Copies a validator's ledger and votes to a temporary folder.
fn copy_ledger() -> TempFolder {
    let mut alliance = start_alliance("flips");
    grow_ledger(&mut alliance);
    let scratch = TempFolder::new("flip");
    std::fs::create_dir_all(&scratch.0).unwrap();
    for name in ["ledger.db", "votes.db"] {
        std::fs::copy(alliance.path(0).join(name), scratch.0.join(name)).unwrap();
    }
    drop(alliance);
    merge_recent_entries(&scratch.0);
    scratch
}

/// Moves the older half of the recent hash-index entries to the sorted tables, as in a large ledger.
fn merge_recent_entries(folder: &Path) {
    let ledger = Connection::open(folder.join("ledger.db")).unwrap();
    for (sorted, recent) in [("records", "recent_records"), ("keys", "recent_keys")] {
        let older = format!("FROM {recent} WHERE number < (SELECT max(number) / 2 FROM {recent})");
        let sort_in = format!("INSERT INTO {sorted} SELECT prefix, number {older}; DELETE {older};");
        ledger.execute_batch(&sort_in).unwrap();
    }
    ledger
        .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))
        .unwrap();
}

fn round_count() -> usize {
    std::env::var("SEALROAD_LONG").map_or(1, |_| LONG_ROUNDS)
}

#[test]
fn any_bit_flip_is_detected_or_harmless() {
    let scratch = copy_ledger();
    let report = node::fsck(&scratch.0).unwrap();
    assert!(report.clean, "{:?}", report.faults);
    let intact = std::fs::read(scratch.0.join("ledger.db")).unwrap();
    let pages = PageMap::from_file(&scratch.0.join("ledger.db"));
    for kind in [
        "bodies overflow",
        "tree interior",
        "records leaf",
        "recent_records leaf",
        "keys leaf",
        "subjects leaf",
        "blocks leaf",
        "blocks_time leaf",
        "free trunk",
        "free leaf",
    ] {
        assert!(pages.kinds.contains_key(kind), "{kind}: {:?}", pages.kinds.keys());
    }
    let before = dump_tables(&scratch.0).unwrap();
    let mut trial = FlipTrial::new(&intact, &scratch.0, &before);
    let rounds = round_count();
    let mut rng = SplitMix64(SEED);
    let mut failures = Vec::new();
    for round in 0..rounds {
        for at in 0..100 {
            let bit = rng.below(8);
            if let Err(failure) = trial.flip(at, bit, false) {
                failures.push(format!("round {round}, header, byte {at}, bit {bit}: {failure}"));
            }
        }
    }
    // An empty index whose page type changes: SQLite's own check misses it.
    if let Err(failure) = trial.flip((pages.kinds["places_height leaf"][0] - 1) * PAGE_SIZE, 3, false) {
        failures.push(format!("an empty index: {failure}"));
    }
    failures.extend(trial.flip_page_kinds(&pages, FLIPS_PER_KIND * rounds, &mut rng));
    println!(
        "{} flips in {} kinds of pages: {} named, {} in unread bytes",
        trial.detected + trial.harmless,
        pages.kinds.len() + 1,
        trial.detected,
        trial.harmless
    );
    assert!(
        failures.is_empty(),
        "{} of them:\n{}",
        failures.len(),
        failures.join("\n")
    );
    assert!(trial.detected + trial.harmless >= 300, "too few");
}
