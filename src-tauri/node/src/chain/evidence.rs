//! Builds evidence files: everything a third party needs to verify a subject against the newest header.

use crate::chain::Snapshot;
use crate::error::{Halt, NodeError, Result};
use crate::store::{LEDGER_FILE, Store, StoredRecord, SubjectRow};
use ledger::evidence::{ShownBlock, ShownRecord, ShownSubject};
use ledger::light::Certified;
use ledger::{Evidence, Genesis, InclusionProof, IndexValue, Opening, State, Subject, merkle};
use std::collections::{BTreeMap, BTreeSet};

/// More records than this would not fit in the largest evidence file.
const MAX_RECORDS: usize = 50_000;

/// The subjects and records collected for an evidence file.
#[derive(Default)]
struct EvidenceContents {
    subjects: BTreeMap<Subject, Option<(IndexValue, State)>>,
    /// Keyed by record number, which also orders them by (height, index).
    records: BTreeMap<u64, StoredRecord>,
}

/// The part of an evidence file that needs a snapshot. The rest is read from append-only tables.
pub struct EvidenceDraft {
    about: Subject,
    head: Certified,
    subjects: Vec<ShownSubject>,
    records: BTreeMap<u64, StoredRecord>,
}

impl EvidenceDraft {
    /// Evidence of a subject's whole history.
    pub fn of_history(snapshot: &Snapshot<'_>, halt: Option<Halt>, about: &Subject) -> Result<Self> {
        Self::prove(snapshot, halt, about, collect_contents(snapshot.store, about)?)
    }

    /// Evidence of a subject's state without its records: enough for validation, and small however long its history is.
    pub fn of_state(snapshot: &Snapshot<'_>, halt: Option<Halt>, about: &Subject) -> Result<Self> {
        let (row, state) = load_subject(snapshot.store, about)?.ok_or_else(|| NodeError::Unknown(about.to_string()))?;
        let mut contents = EvidenceContents::default();
        let present = (row.index_value(state.hash()), state);
        contents.subjects.insert(about.clone(), Some(present));
        Self::prove(snapshot, halt, about, contents)
    }

    /// Ties the subjects to the snapshot's header.
    fn prove(snapshot: &Snapshot<'_>, halt: Option<Halt>, about: &Subject, contents: EvidenceContents) -> Result<Self> {
        if snapshot.height == 0 {
            return Err(NodeError::Unknown(about.to_string()));
        }
        let block = snapshot.store.block(snapshot.height)?;
        let block = block.ok_or_else(|| NodeError::damaged(LEDGER_FILE, "the newest block is missing"))?;
        // There is no proof without a certificate; it is missing only while the node may not vote.
        let commit = block
            .certificate
            .ok_or(NodeError::Halted(halt.unwrap_or(Halt::NoVoteKey)))?;
        let subjects = contents.subjects.into_iter().map(|(subject, present)| {
            Ok(ShownSubject {
                proof: snapshot.prove(&subject)?,
                subject,
                present,
            })
        });
        Ok(Self {
            about: about.clone(),
            head: Certified {
                commit,
                header: block.header,
            },
            subjects: subjects.collect::<Result<_>>()?,
            records: contents.records,
        })
    }

    /// Proves the records and their blocks, and returns the file's canonical bytes.
    pub fn finish(self, store: &Store, genesis: &Genesis, openings: Vec<Opening>) -> Result<Vec<u8>> {
        let about = self.about;
        let height = self.head.header.height;
        let evidence = Evidence {
            about: about.clone(),
            blocks: prove_blocks(store, height, &self.records)?,
            commit: self.head.commit,
            genesis: genesis.clone(),
            head: self.head.header,
            openings,
            records: prove_records(store, &self.records)?,
            sets: store.set_changes(0, height, u32::MAX)?,
            subjects: self.subjects,
        };
        evidence
            .to_bytes()
            .map_err(|error| NodeError::damaged(LEDGER_FILE, format!("evidence about {about}: {error}")))
    }
}

/// Loads a subject's row and state; `None` if it has no records.
fn load_subject(store: &Store, subject: &Subject) -> Result<Option<(SubjectRow, State)>> {
    let Some(row) = store.subject(subject)? else {
        return Ok(None);
    };
    let damaged =
        |reason: &dyn std::fmt::Display| NodeError::damaged(LEDGER_FILE, format!("subject {subject}: {reason}"));
    let bytes = store
        .state_bytes(subject)?
        .ok_or_else(|| damaged(&"its state is missing"))?;
    let state = State::parse(&bytes).map_err(|error| damaged(&error))?;
    Ok(Some((row, state)))
}

/// Collects the subject, everything it links to, and the parties that wrote their records.
fn collect_contents(store: &Store, about: &Subject) -> Result<EvidenceContents> {
    let mut contents = EvidenceContents::default();
    let mut open = vec![about.clone()];
    while let Some(subject) = open.pop() {
        if contents.subjects.contains_key(&subject) {
            continue;
        }
        let Some((row, state)) = load_subject(store, &subject)? else {
            contents.subjects.insert(subject, None);
            continue;
        };
        open.extend(state.links().iter().cloned());
        for number in store.record_numbers(row.number, 0, u32::MAX)? {
            if contents.records.len() > MAX_RECORDS {
                return Err(NodeError::Unknown(format!(
                    "{about}: its story is too long for one file"
                )));
            }
            if let std::collections::btree_map::Entry::Vacant(vacant) = contents.records.entry(number) {
                vacant.insert(store.stored_record(number)?);
            }
            if let Some(stored) = contents.records.get(&number) {
                open.push(Subject::party(stored.record.party()));
            }
        }
        contents
            .subjects
            .insert(subject, Some((row.index_value(state.hash()), state)));
    }
    Ok(contents)
}

/// Proves the blocks of the records, other than the head, under the head's history root.
pub fn prove_blocks(store: &Store, head: u64, records: &BTreeMap<u64, StoredRecord>) -> Result<Vec<ShownBlock>> {
    let heights: BTreeSet<u64> = records.values().map(|stored| stored.height).collect();
    let prove = |height: u64| {
        let missing = || NodeError::damaged(LEDGER_FILE, format!("block {height} is missing"));
        Ok(ShownBlock {
            header: store.block(height)?.ok_or_else(missing)?.header,
            path: store.history_path(head - 1, height)?,
        })
    };
    heights
        .into_iter()
        .filter(|height| *height != head)
        .map(prove)
        .collect()
}

/// Builds each record's inclusion proof, hashing each block's tree once.
pub fn prove_records(store: &Store, records: &BTreeMap<u64, StoredRecord>) -> Result<Vec<ShownRecord>> {
    let mut height = 0;
    let mut tree = merkle::Tree::default();
    records
        .values()
        .map(|stored| {
            if height != stored.height {
                let block = store.read_block_row(stored.height)?;
                let block = block
                    .ok_or_else(|| NodeError::damaged(LEDGER_FILE, format!("block {} is missing", stored.height)))?;
                height = stored.height;
                tree = store.record_tree(&block)?;
            }
            let index = usize::try_from(stored.index).unwrap_or(usize::MAX);
            let InclusionProof { index, path, .. } = tree
                .prove(index)
                .ok_or_else(|| NodeError::damaged(LEDGER_FILE, format!("record {index} of block {}", stored.height)))?;
            Ok(ShownRecord {
                height: stored.height,
                index,
                path,
                record: stored.record.clone(),
            })
        })
        .collect()
}

/// Adds openings of private fields to an evidence file.
pub fn with_openings(bytes: &[u8], openings: Vec<Opening>) -> Result<Vec<u8>> {
    if openings.is_empty() {
        return Ok(bytes.to_vec());
    }
    let failed = |error: ledger::block::DocumentError| NodeError::Unknown(error.to_string());
    let file = Evidence::parse(bytes).map_err(failed)?;
    Evidence { openings, ..file }.to_bytes().map_err(failed)
}
