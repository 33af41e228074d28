//! Benchmark baseline: the throughput of the same threads on the same records when they only verify signatures and
//! insert rows.

use crate::error::NodeError;
use crate::store::open_database;
use ledger::Record;
use rand::SeedableRng;
use rand::rngs::StdRng;
use rusqlite::{Connection, params};
use std::path::Path;
use std::sync::mpsc::sync_channel;
use std::time::Instant;

/// Signatures per verification batch.
const VERIFY_BATCH: usize = 256;
/// Rows per insert transaction.
const INSERT_BATCH: usize = 1000;
/// Maximum records used to measure each stage separately.
const MAX_SAMPLE: usize = 50_000;

/// Baseline throughput, in records per second.
#[derive(Clone, Copy, Debug)]
pub struct Baseline {
    /// One thread verifies while the other inserts.
    pub per_s: f64,
    /// Verification only, on one thread.
    pub verify_per_s: f64,
    /// Insertion only.
    pub insert_per_s: f64,
}

/// Measures the baseline on encoded records, in a folder created for it.
///
/// # Errors
/// If the folder cannot be written or a record is invalid.
pub fn measure_baseline(folder: &Path, signed: &[Vec<u8>]) -> Result<Baseline, NodeError> {
    let records = signed
        .iter()
        .map(|bytes| Record::parse(bytes).map_err(|error| NodeError::Unknown(error.to_string())))
        .collect::<Result<Vec<_>, _>>()?;
    std::fs::create_dir_all(folder).map_err(NodeError::io("make the folder of the bound"))?;
    let sample = &records[..records.len().min(MAX_SAMPLE)];
    let verify_per_s = measure_rate(sample.len(), || verify_signatures(sample))?;
    let alone = open_table(&folder.join("alone.db"))?;
    let insert_per_s = measure_rate(sample.len(), || {
        sample
            .chunks(INSERT_BATCH)
            .try_for_each(|group| insert_records(&alone, group))
    })?;
    let both = open_table(&folder.join("both.db"))?;
    let per_s = measure_rate(records.len(), || verify_and_insert(&both, &records))?;
    Ok(Baseline {
        per_s,
        verify_per_s,
        insert_per_s,
    })
}

fn measure_rate(count: usize, work: impl FnOnce() -> Result<(), NodeError>) -> Result<f64, NodeError> {
    let start = Instant::now();
    work()?;
    Ok(count as f64 / start.elapsed().as_secs_f64())
}

fn verify_signatures(records: &[Record]) -> Result<(), NodeError> {
    let mut random = StdRng::from_seed(crate::random()?);
    let good = records.chunks(VERIFY_BATCH).all(|batch| {
        ledger::record::verify_batch(batch, &mut random)
            .into_iter()
            .all(|good| good)
    });
    if good {
        Ok(())
    } else {
        Err(NodeError::Unknown("a signature does not verify".to_owned()))
    }
}

fn open_table(path: &Path) -> Result<Connection, NodeError> {
    let table = open_database(
        path,
        "bound.db",
        1,
        &["CREATE TABLE bound(number INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, record BLOB NOT NULL)"],
    )?;
    // Fixed, so that tuning the node does not move its baseline.
    table.pragma_update(None, "cache_size", -65536)?;
    Ok(table)
}

fn insert_records(table: &Connection, group: &[Record]) -> Result<(), NodeError> {
    let transaction = table.unchecked_transaction()?;
    let mut statement = table.prepare_cached("INSERT INTO bound(id, record) VALUES(?1, ?2)")?;
    for record in group {
        statement.execute(params![record.id().as_bytes(), record.bytes()])?;
    }
    drop(statement);
    Ok(transaction.commit()?)
}

fn verify_and_insert(table: &Connection, records: &[Record]) -> Result<(), NodeError> {
    std::thread::scope(|scope| {
        let (checked, to_insert) = sync_channel::<&[Record]>(4);
        let checker = scope.spawn(move || {
            for group in records.chunks(INSERT_BATCH) {
                verify_signatures(group)?;
                if checked.send(group).is_err() {
                    break;
                }
            }
            Ok(())
        });
        for group in to_insert {
            insert_records(table, group)?;
        }
        checker.join().unwrap_or(Err(NodeError::Stopped))
    })
}
