//! Collects what blocks, or a light node's responses, have changed.

use super::rows::TouchedSubjects;
use super::{LIGHT_SUBJECTS_PER_BATCH, RECORDS_PER_BATCH};
use crate::chain::execute::BlockChanges;
use crate::error::{NodeError, Result};
use crate::store::{Store, StoredRecord};
use ledger::{Hash, Record, Subject, Time};
use std::collections::{BTreeMap, HashMap};
use systems::logistics::summary::counts_packages;

/// The merged changes of a run of blocks.
pub(super) struct ChangeSet {
    /// Height and time of the last of them.
    pub(super) height: u64,
    pub(super) time: Time,
    pub(super) touched: TouchedSubjects,
    /// Records that pack or count packages.
    pub(super) packing_records: Vec<Record>,
    /// One instance of each of those in histories, where a packing comes again with each of its lots.
    distinct_packings: HashMap<Hash, Record>,
}

impl ChangeSet {
    /// Adds a subject with all its records.
    pub(super) fn add_history(&mut self, ledger: &Store, subject: Subject) -> Result<()> {
        let Some(row) = ledger.subject(&subject)? else {
            return Ok(());
        };
        let mut newest = None;
        for page in ledger
            .record_numbers(row.number, 0, u32::MAX)?
            .chunks(RECORDS_PER_BATCH as usize)
        {
            for StoredRecord { record, time, .. } in ledger.stored_records(page)? {
                self.time = self.time.max(time);
                if counts_packages(&record) {
                    let shared = self
                        .distinct_packings
                        .entry(record.id())
                        .or_insert_with(|| record.clone());
                    self.packing_records.push(shared.clone());
                }
                newest = Some(record);
            }
        }
        if let Some(record) = newest {
            self.touched.insert(subject, (Some(row.entry), record));
        }
        Ok(())
    }
}

/// Merges the queued changes of the blocks right after `indexed_height`.
pub(super) fn merge_changes(fresh: Vec<BlockChanges>, indexed_height: u64) -> ChangeSet {
    let mut changes = ChangeSet {
        height: indexed_height,
        time: Time::MIN,
        touched: BTreeMap::new(),
        packing_records: Vec::new(),
        distinct_packings: HashMap::new(),
    };
    for block in fresh {
        (changes.height, changes.time) = (block.height, block.time);
        let touched = block.touched.into_iter();
        let touched = touched.map(|touched| (touched.subject, (Some(touched.entry), touched.last_record)));
        changes.touched.extend(touched);
        let packing = block.parsed.records.iter().filter(|record| counts_packages(record));
        changes.packing_records.extend(packing.cloned());
    }
    changes
}

/// Reads the changes of some blocks above `indexed_height` from the ledger.
pub(super) fn read_blocks(ledger: &Store, indexed_height: u64, target_height: u64) -> Result<ChangeSet> {
    let mut changes = merge_changes(Vec::new(), indexed_height);
    let mut records = 0;
    while changes.height < target_height && records < RECORDS_PER_BATCH {
        changes.height += 1;
        let height = changes.height;
        let block = ledger
            .read_block_row(height)?
            .ok_or_else(|| NodeError::Unknown(format!("block {height}")))?;
        for record in ledger.block_records(&block)? {
            for subject in record.subjects() {
                changes.touched.insert(subject.clone(), (None, record.clone()));
            }
            changes
                .packing_records
                .extend(counts_packages(&record).then_some(record));
        }
        records += block.count;
        changes.time = block.time;
    }
    Ok(changes)
}

/// Reads the changes of a light node's sync responses after `indexed_height` from the ledger.
pub(super) fn read_synced(ledger: &Store, indexed_height: u64) -> Result<ChangeSet> {
    let mut changes = merge_changes(Vec::new(), indexed_height);
    let synced = ledger.updated_after(indexed_height, LIGHT_SUBJECTS_PER_BATCH)?;
    // Unless this is the last page, its last response may continue on the next.
    let last_page = u32::try_from(synced.len()).is_ok_and(|count| count < LIGHT_SUBJECTS_PER_BATCH);
    let last = synced.last().map_or(indexed_height, |(_, step)| *step);
    for (subject, step) in synced {
        if step == last && !last_page && changes.height > indexed_height {
            break;
        }
        changes.height = step;
        changes.add_history(ledger, subject)?;
    }
    Ok(changes)
}
