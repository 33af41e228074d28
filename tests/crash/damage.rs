//! Tests that database corruption is detected and reported without a panic.

use crate::common::{LoadGenerator, create_ledger, open, vote_key};
use crate::support::{SeededRng, as_text, column_names, copy_folder, is_long_run, populate, query_rows, table_names};
use node::{Clock, DataFolder, Node, NodeError, SystemClock};
use rusqlite::params;
use rusqlite::types::Value;
use std::path::Path;
use std::sync::Arc;
use test_support::TempFolder;

/// Creates a small closed ledger, fully checkpointed, with a non-empty outbox.
fn create_small_ledger(ledger: &Path) {
    create_ledger(ledger);
    let opened = open(ledger).unwrap();
    populate(&opened.node, SystemClock.now(), 1, 3);
    let network = opened.node.network();
    drop(opened);
    let folder = DataFolder::open(ledger).unwrap();
    let node = Node::open(&folder, None, Arc::new(SystemClock)).unwrap();
    let [firms, _] = LoadGenerator::new(network, SystemClock.now(), 2).setup_batches();
    node.submit(firms[..2].to_vec()).unwrap();
    drop(node);
    node::checkpoint(&ledger.join("ledger.db")).unwrap();
    let report = node::fsck(ledger).unwrap();
    assert!(report.clean, "{:?}", report.faults);
}

/// A crash while the local store or the views are created leaves empty files, which the next start initialises.
#[test]
fn uninitialised_local_store_and_views_are_not_damage() {
    let faulty = |ledger: &Path| -> Vec<&'static str> {
        let report = node::fsck(ledger).unwrap();
        report.faults.iter().map(|fault| fault.file).collect()
    };
    let scratch = TempFolder::new("unfinished");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    let views = node::open_connection(ledger.join("views.db")).unwrap();
    views.execute("DELETE FROM progress", []).unwrap();
    drop(views);
    assert!(faulty(&ledger).is_empty(), "{:?}", faulty(&ledger));
    for name in ["desk.db", "views.db"] {
        std::fs::write(ledger.join(name), "").unwrap();
        assert!(faulty(&ledger).is_empty(), "{name}, empty: {:?}", faulty(&ledger));
        let file = node::open_connection(ledger.join(name)).unwrap();
        file.pragma_update(None, "journal_mode", "WAL").unwrap();
        drop(file);
        assert!(faulty(&ledger).is_empty(), "{name}, a head: {:?}", faulty(&ledger));
    }
    // Once records exist, a local store without tables has lost its contents.
    let worked = scratch.join("worked");
    create_small_ledger(&worked);
    std::fs::write(worked.join("desk.db"), "").unwrap();
    assert_eq!(faulty(&worked), ["desk.db"]);
}

/// Returns a different value of the same type.
fn mutate_value(value: &Value, rng: &mut SeededRng) -> Value {
    match value {
        Value::Null => Value::Blob(vec![1]),
        Value::Integer(number) => Value::Integer(number ^ (1 << rng.below(12))),
        Value::Real(number) => Value::Real(number + 1.0),
        Value::Text(text) => {
            let at = rng.below(text.chars().count());
            let flip = |(index, c)| {
                if index != at {
                    c
                } else if c == 'x' {
                    'y'
                } else {
                    'x'
                }
            };
            Value::Text(text.chars().enumerate().map(flip).collect())
        }
        Value::Blob(bytes) => {
            let mut bytes = bytes.clone();
            let at = rng.below(bytes.len());
            bytes[at] ^= 1 << rng.below(8);
            Value::Blob(bytes)
        }
    }
}

/// Succeeds if fsck reports the damage, or if opening the ledger fails with a clear error.
fn check_damage_reported(ledger: &Path) -> Result<(), String> {
    let report = node::fsck(ledger);
    let opened = try_open(ledger);
    match (report, opened) {
        (Ok(report), Ok(())) if report.clean => Err("fsck says all is well, and it opens".to_owned()),
        (Ok(report), Err(error)) if report.clean => check_clear_error(&error),
        (Ok(report), _) => {
            let named = report
                .faults
                .iter()
                .any(|fault| fault.file == "ledger.db" && !fault.description.is_empty());
            if named {
                Ok(())
            } else {
                Err(format!("not named: {:?}", report.faults))
            }
        }
        (Err(error), _) => check_clear_error(&error),
    }
}

fn check_clear_error(error: &NodeError) -> Result<(), String> {
    match error {
        NodeError::Damaged { .. } | NodeError::TooNew { .. } | NodeError::NoLedger(_) | NodeError::Database(_) => {
            Ok(())
        }
        other => Err(format!("called {other:?}")),
    }
}

/// Opens the ledger; it may fail with an error but must not panic.
fn try_open(ledger: &Path) -> Result<(), NodeError> {
    let folder = DataFolder::open(ledger)?;
    Node::open(&folder, Some(vote_key()), Arc::new(SystemClock)).map(drop)
}

/// Data that no hash covers: the outbox order, and how far the index is flushed (reapplying a part is idempotent).
const UNVERIFIED_COLUMNS: &[(&str, &str)] = &[("pending", "place")];
const VERIFIED_ROW_FILTERS: &[(&str, &str)] = &[("meta", "key <> 'tree'")];
/// fsck visits every height up to the latest, so a corrupted height above this would take too long.
const MAX_CHECKED_HEIGHT: i64 = 1 << 20;

fn row_filter(table: &str) -> &'static str {
    let found = VERIFIED_ROW_FILTERS.iter().find(|(name, _)| *name == table);
    found.map_or("1", |(_, condition)| condition)
}

/// Changes one value in a random row. Returns a description, or `None` if the database refuses.
fn corrupt_random_row(file: &Path, table: &str, column: &str, rng: &mut SeededRng) -> Option<String> {
    let key = query_rows(
        file,
        &format!("SELECT name FROM pragma_table_info('{table}') WHERE pk = 1"),
    )
    .unwrap();
    let key = as_text(&key[0][0]).unwrap();
    let rows = query_rows(
        file,
        &format!("SELECT {key}, {column} FROM {table} WHERE {}", row_filter(table)),
    )
    .unwrap();
    if rows.is_empty() {
        return None;
    }
    let at = rng.below(rows.len());
    let new = mutate_value(&rows[at][1], rng);
    let sql = format!("UPDATE {table} SET {column} = ?1 WHERE {key} = ?2 AND {column} IS ?3");
    let connection = node::open_connection(file).unwrap();
    let changed = connection.execute(&sql, params![new, rows[at][0], rows[at][1]]).ok()?;
    drop(connection);
    node::checkpoint(file).unwrap();
    (changed > 0).then(|| format!("{table}.{column} of row {at}"))
}

#[test]
fn detects_every_changed_value() {
    let scratch = TempFolder::new("values");
    let ledger = scratch.join("ledger");
    create_small_ledger(&ledger);
    let mut rng = SeededRng::new("changed values");
    let tries = if is_long_run() { 25 } else { 3 };
    let file = ledger.join("ledger.db");
    let mut changes = 0;
    let mut missed = Vec::new();
    for table in table_names(&file).unwrap() {
        for column in column_names(&file, &table).unwrap() {
            let proved = !UNVERIFIED_COLUMNS.contains(&(table.as_str(), column.as_str()));
            for _ in 0..tries {
                let copy = scratch.join("copy");
                copy_folder(&ledger, &copy);
                if let Some(description) = corrupt_random_row(&copy.join("ledger.db"), &table, &column, &mut rng) {
                    let found = check_damage_reported(&copy);
                    changes += usize::from(proved);
                    missed.extend(
                        found
                            .err()
                            .filter(|_| proved)
                            .map(|reason| format!("{description}: {reason}")),
                    );
                }
                std::fs::remove_dir_all(&copy).unwrap();
            }
        }
    }
    assert!(
        missed.is_empty(),
        "{} of {changes} changes:\n{}",
        missed.len(),
        missed.join("\n")
    );
    println!("{changes} changed values found");
}

/// Queries that read all verifiable data of a ledger, built from its intact schema.
fn content_queries(intact: &Path) -> Vec<String> {
    let mut queries = vec!["PRAGMA user_version".to_owned()];
    for table in table_names(intact).unwrap() {
        let mut proved = column_names(intact, &table).unwrap();
        proved.retain(|column| !UNVERIFIED_COLUMNS.contains(&(table.as_str(), column.as_str())));
        if !proved.is_empty() {
            let list = proved.join(", ");
            let rows = row_filter(&table);
            queries.push(format!("SELECT {list} FROM {table} WHERE {rows} ORDER BY {list}"));
        }
    }
    queries
}

/// Runs the queries; fails if the file is unreadable.
fn run_queries(file: &Path, queries: &[String]) -> rusqlite::Result<Vec<Vec<Vec<Value>>>> {
    queries.iter().map(|sql| query_rows(file, sql)).collect()
}

fn exceeds_max_height(file: &Path) -> bool {
    let newest = query_rows(file, "SELECT max(height) FROM blocks");
    newest.is_ok_and(|rows| matches!(rows[0][0], Value::Integer(height) if height > MAX_CHECKED_HEIGHT))
}

#[test]
fn detects_every_bit_flip_that_changes_content() {
    let scratch = TempFolder::new("bits");
    let ledger = scratch.join("ledger");
    create_small_ledger(&ledger);
    let mut rng = SeededRng::new("flipped bits");
    let intact = std::fs::read(ledger.join("ledger.db")).unwrap();
    let queries = content_queries(&ledger.join("ledger.db"));
    let expected = run_queries(&ledger.join("ledger.db"), &queries).unwrap();
    let flips = if is_long_run() { 3000 } else { 120 };
    let mut mattered = 0;
    let mut missed = Vec::new();
    for flip in 0..flips {
        let copy = scratch.join("copy");
        copy_folder(&ledger, &copy);
        // Every fourth flip hits the file header, which holds the format version and layout.
        let at = rng.below(if flip % 4 == 0 { 100 } else { intact.len() });
        let mut bytes = intact.clone();
        bytes[at] ^= 1 << rng.below(8);
        std::fs::write(copy.join("ledger.db"), &bytes).unwrap();
        if !exceeds_max_height(&copy.join("ledger.db")) {
            let same = run_queries(&copy.join("ledger.db"), &queries).is_ok_and(|found| found == expected);
            let found = check_damage_reported(&copy);
            mattered += usize::from(!same);
            missed.extend(
                found
                    .err()
                    .filter(|_| !same)
                    .map(|reason| format!("byte {at}: {reason}")),
            );
        }
        std::fs::remove_dir_all(&copy).unwrap();
    }
    assert!(
        missed.is_empty(),
        "{} of {mattered} flips:\n{}",
        missed.len(),
        missed.join("\n")
    );
    println!("{mattered} of {flips} flipped bits changed what the ledger says, all were found");
}
