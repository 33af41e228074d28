//! Tests that a solo ledger loses no confirmed record on power loss.

use crate::common::{LoadGenerator, confirmed_ids, genesis, vote_key};
use crate::disk::{self, Files, IgnoredSyncs, PowerCut, SeededRng, Survival};
use crate::log::{ExternalEvent, Step};
use crate::{SURVIVAL_MODES, choose_seed, cut_points, record_task, run_parallel, scratch_dir};
use ledger::{Clock as GenesisClock, Hash, Record};
use node::{Clock, DataFolder, Halt, LocalStore, Node, NodeError, SystemClock};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The ledger's folder in the recording.
pub const LEDGER_FOLDER: &str = "ledger";

fn first_step_after_founding(steps: &[Step]) -> usize {
    let founded = |step: &Step| *step == Step::External(ExternalEvent::Founded);
    steps.iter().position(founded).unwrap() + 1
}

/// The writes acknowledged before the power loss.
#[derive(Default)]
struct AcknowledgedWrites {
    records: Vec<(Hash, u64, Hash)>,
    drafts: BTreeMap<String, u64>,
}

impl AcknowledgedWrites {
    fn from_steps(steps: &[Step]) -> Self {
        let mut acknowledged = Self::default();
        for step in steps {
            match step {
                Step::External(ExternalEvent::Confirmed { record, height, block }) => {
                    acknowledged.records.push((*record, *height, *block));
                }
                Step::External(ExternalEvent::ValueSaved { key, value }) => {
                    acknowledged.drafts.insert(key.clone(), *value);
                }
                _ => {}
            }
        }
        acknowledged
    }

    /// Counts the records that are not in their acknowledged blocks.
    fn missing_count(&self, node: &Node) -> usize {
        let is_stored = |(record, height, block): &&(Hash, u64, Hash)| {
            let Ok(Some(stored)) = node.record(record) else {
                return false;
            };
            let found = node.block(*height).unwrap().unwrap();
            stored.record.id() == *record
                && stored.height == *height
                && found.header.id() == *block
                && found.certificate.is_some()
        };
        self.records.len() - self.records.iter().filter(is_stored).count()
    }
}

fn files_after_loss(
    steps: &[Step],
    end: usize,
    survival: Survival,
    seed: u64,
    ignored_syncs: Option<IgnoredSyncs>,
) -> Files {
    PowerCut::new(steps, end, ignored_syncs).after_power_loss(
        LEDGER_FOLDER,
        survival,
        &mut SeededRng::new(seed, end, survival),
    )
}

/// Returns further records that are valid on any of the recovered disks.
pub fn extra_records(genesis: &ledger::Genesis) -> Vec<Record> {
    let [mut firms, _] = LoadGenerator::new(genesis.network(), genesis.created(), 2).setup_batches();
    firms.truncate(2);
    firms
}

fn write_encrypted(files: &Files, folder: &Path) {
    disk::write_files(files, folder);
    crate::common::mark_encrypted(folder);
}

fn genesis_of(steps: &[Step]) -> ledger::Genesis {
    let scratch = scratch_dir("genesis");
    write_encrypted(
        &PowerCut::new(steps, steps.len(), None).after_process_exit(LEDGER_FOLDER),
        scratch.path(),
    );
    let folder = DataFolder::open(scratch.path()).unwrap();
    let node = Node::open(&folder, None, Arc::new(SystemClock)).unwrap();
    node.genesis().clone()
}

/// Reads the voted block of each height.
fn read_voted_blocks(folder: &Path) -> BTreeMap<i64, Hash> {
    let connection = node::open_connection(folder.join("votes.db")).unwrap();
    let mut statement = connection.prepare("SELECT height, block FROM votes").unwrap();
    let rows = statement
        .query_map([], |row| Ok((row.get(0)?, Hash(row.get(1)?))))
        .unwrap();
    rows.map(Result::unwrap).collect()
}

/// Asserts that the node opens, has every acknowledged write, votes for no other block and keeps working.
fn assert_recovers(folder: &Path, acknowledged: &AcknowledgedWrites, extra: &[Record], context: &str) {
    let report = node::fsck(folder).unwrap();
    // `fsck` reports unfinished views, which the next start rebuilds; nothing else may be wrong.
    let wrong = report.faults.iter().find(|fault| fault.file != "views.db");
    assert!(wrong.is_none(), "{context}: as found, fsck reports {wrong:?}");
    let before = read_voted_blocks(folder);
    let data_folder = DataFolder::open(folder).unwrap();
    let node = Node::open(&data_folder, Some(vote_key()), Arc::new(SystemClock)).unwrap();
    assert_eq!(node.halt_reason(), None, "{context}");
    assert_eq!(
        acknowledged.missing_count(&node),
        0,
        "{context}: confirmed records are missing"
    );
    let local_store = LocalStore::open(&data_folder).unwrap();
    for (key, value) in &acknowledged.drafts {
        let found = local_store.get("drafts", key).unwrap().and_then(|value| value.as_u64());
        assert!(
            found >= Some(*value),
            "{context}: {key} was saved as {value} and is {found:?}"
        );
    }
    confirmed_ids(&node.submit(extra.to_vec()).unwrap());
    node.wait_for_views();
    let height = node.head().unwrap().height;
    assert_eq!(node.views_progress(), (height, height), "{context}");
    node.stop();
    // `fsck` recomputes the root from the records and compares it with the newest header.
    let report = node::fsck(folder).unwrap();
    assert!(
        report.clean,
        "{context}: after more work, fsck reports {:?}",
        report.faults
    );
    assert_eq!(report.height, height, "{context}");
    let after = read_voted_blocks(folder);
    for (height, block) in &before {
        assert_eq!(
            after.get(height),
            Some(block),
            "{context}: another vote at height {height}"
        );
    }
    for (_, height, block) in &acknowledged.records {
        let height = i64::try_from(*height).unwrap();
        assert_eq!(
            after.get(&height),
            Some(block),
            "{context}: the vote at height {height}"
        );
    }
}

#[test]
fn power_loss_loses_no_confirmed_record() {
    let seed = choose_seed("power");
    let steps = record_task(&["solo"]);
    let extra = extra_records(&genesis_of(&steps));
    let first = first_step_after_founding(&steps);
    let ends = cut_points(&steps, LEDGER_FOLDER, first, 20, seed);
    let cases = disk::distinct_cases(&ends, &SURVIVAL_MODES, |end, survival| {
        files_after_loss(&steps, end, survival, seed, None)
    });
    run_parallel(&cases, |(end, survival)| {
        let scratch = scratch_dir("cut");
        write_encrypted(&files_after_loss(&steps, *end, *survival, seed, None), scratch.path());
        let context = format!("power lost before step {end} ({survival:?})");
        assert_recovers(
            scratch.path(),
            &AcknowledgedWrites::from_steps(&steps[..*end]),
            &extra,
            &context,
        );
    });
    println!(
        "{} steps, power lost at {} of them, {} different disks",
        steps.len(),
        ends.len(),
        cases.len()
    );
}

/// Ledger creation is atomic: an interrupted one can be redone.
#[test]
#[ignore = "long: takes many steps"]
fn interrupted_ledger_creation_can_be_redone() {
    let seed = choose_seed("founding");
    let steps = record_task(&["solo"]);
    let first = first_step_after_founding(&steps);
    let ends: Vec<usize> = (0..first).collect();
    let cases = disk::distinct_cases(&ends, &SURVIVAL_MODES, |end, survival| {
        files_after_loss(&steps, end, survival, seed, None)
    });
    let again = AtomicUsize::new(0);
    let leftover_votes = AtomicUsize::new(0);
    run_parallel(&cases, |(end, survival)| {
        let scratch = scratch_dir("founding");
        write_encrypted(&files_after_loss(&steps, *end, *survival, seed, None), scratch.path());
        let context = format!("power lost before step {end} ({survival:?})");
        let data_folder = DataFolder::open(scratch.path()).unwrap();
        let clock = Arc::new(SystemClock);
        let opened = Node::open(&data_folder, Some(vote_key()), clock.clone());
        let node = opened.or_else(|error| {
            assert!(
                matches!(error, NodeError::NoLedger(_) | NodeError::Damaged { .. }),
                "{context}: {error:?}"
            );
            again.fetch_add(1, Ordering::Relaxed);
            recreate_ledger(&data_folder, &leftover_votes)
        });
        let node = node.unwrap_or_else(|error| panic!("{context}: {error:?}"));
        assert_eq!(node.halt_reason(), None, "{context}");
        confirmed_ids(&node.submit(extra_records(node.genesis())).unwrap());
        LocalStore::open(&data_folder).unwrap();
        let report = node.fsck().unwrap();
        assert!(report.clean, "{context}: {:?}", report.faults);
    });
    let again = again.into_inner();
    let leftover_votes = leftover_votes.into_inner();
    assert!(again > 0 && again < cases.len());
    println!(
        "{} different disks, founded anew {again} times, votes in the way {leftover_votes} times",
        cases.len()
    );
}

/// Creates a ledger over an interrupted one. Leftover votes are reported as damage; once they are removed, the ledger
/// opens.
fn recreate_ledger(data_folder: &DataFolder, leftover_votes: &AtomicUsize) -> Result<Node, NodeError> {
    let clock = Arc::new(SystemClock);
    let genesis = genesis(GenesisClock::System, SystemClock.now());
    match Node::create(data_folder, &genesis, vote_key(), clock.clone()) {
        Err(NodeError::Damaged { file: "votes.db", .. }) => {
            leftover_votes.fetch_add(1, Ordering::Relaxed);
            for name in ["votes.db", "votes.db-wal", "votes.db-shm"] {
                let _absent = std::fs::remove_file(data_folder.path().join(name));
            }
            let node = Node::open(data_folder, Some(vote_key()), clock)?;
            node.confirm_votes_lost()?;
            Ok(node)
        }
        founded => founded,
    }
}

/// Control: if the disk ignores syncs, confirmed records must be missing, or these tests prove nothing.
#[test]
fn disk_ignoring_syncs_loses_confirmed_records() {
    let seed = choose_seed("lies");
    let steps = record_task(&["solo"]);
    let from = first_step_after_founding(&steps);
    let ends: Vec<usize> = cut_points(&steps, LEDGER_FOLDER, from, 0, seed)
        .into_iter()
        .step_by(8)
        .collect();
    let lost = AtomicUsize::new(0);
    let ignored_syncs = IgnoredSyncs {
        from,
        file: "ledger.db",
    };
    run_parallel(&ends, |end| {
        let acknowledged = AcknowledgedWrites::from_steps(&steps[..*end]);
        if acknowledged.records.is_empty() {
            return;
        }
        let scratch = scratch_dir("lie");
        write_encrypted(
            &files_after_loss(&steps, *end, Survival::Nothing, seed, Some(ignored_syncs)),
            scratch.path(),
        );
        let data_folder = DataFolder::open(scratch.path()).unwrap();
        let node = Node::open(&data_folder, Some(vote_key()), Arc::new(SystemClock)).unwrap();
        let missing = acknowledged.missing_count(&node);
        assert_eq!(
            missing,
            acknowledged.records.len(),
            "before step {end}: not a single sync was done"
        );
        // The node notices that blocks it voted for are gone and signs nothing in their place.
        assert_eq!(node.halt_reason(), Some(Halt::RestoredBackup), "before step {end}");
        lost.fetch_add(missing, Ordering::Relaxed);
    });
    let lost = lost.into_inner();
    assert!(lost > 0, "ignoring syncs lost no confirmed record");
    println!("power lost {} times, {lost} confirmed records lost", ends.len());
}

/// A sync fails, the OS drops its writes, and the next sync succeeds: records confirmed afterwards must be on disk.
#[test]
fn records_confirmed_after_failed_sync_are_durable() {
    let seed = choose_seed("failed syncs");
    let numbers: Vec<usize> = (1..if crate::is_long_run() { 9 } else { 7 }).collect();
    run_parallel(&numbers, |number| {
        let steps = record_task(&["failing", &number.to_string()]);
        let failed = steps
            .iter()
            .position(|step| matches!(step, Step::SyncFailed { .. }))
            .unwrap();
        for end in cut_points(&steps, LEDGER_FOLDER, failed, 4, seed) {
            let acknowledged = AcknowledgedWrites::from_steps(&steps[..end]);
            let scratch = scratch_dir("failed");
            write_encrypted(
                &files_after_loss(&steps, end, Survival::Nothing, seed, None),
                scratch.path(),
            );
            let data_folder = DataFolder::open(scratch.path()).unwrap();
            let node = Node::open(&data_folder, Some(vote_key()), Arc::new(SystemClock)).unwrap();
            let context = format!("sync {number} failed, power lost before step {end}");
            assert_eq!(
                acknowledged.missing_count(&node),
                0,
                "{context}: confirmed records are missing, {:?}",
                node.halt_reason()
            );
        }
    });
}
