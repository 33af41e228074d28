//! Verifies all stored data, from the record bytes up to the index root, and reports each fault.

mod history;
mod light;
mod records;
mod schema;
mod side_files;
mod tables;

pub use records::{RecordChunk, record_chunks};
pub use side_files::fsck_keys;
pub(super) use side_files::is_intact_file;

use super::losses::{DocumentUse, FieldAudit, Loss};
use crate::error::{NodeError, Result};
use crate::membership::{INVITATION_FILE, Invitation};
use crate::store::{BlockRow, LEDGER_FILE, Sql, Store, TreeCache, VOTES_FILE};
use ledger::history::Frontier;
use ledger::{Genesis, Hash, Header, Profile, Record, Subject, ValidatorSet};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::collections::{BTreeMap, HashMap};
use std::path::Path;

/// The result of a consistency check.
#[derive(Clone, Debug)]
pub struct FsckReport {
    /// Whether no fault was found.
    pub clean: bool,
    /// Height of the newest block.
    pub height: u64,
    /// Its `index_root`.
    pub root: Hash,
    /// The faults found, at most 100.
    pub faults: Vec<FsckFault>,
    /// All local data that is damaged or missing; none while the ledger itself has faults.
    pub losses: Vec<Loss>,
    /// The attached documents that are not among the losses.
    pub(super) documents: BTreeMap<Hash, DocumentUse>,
}

/// One inconsistency found by fsck.
#[derive(Clone, Debug)]
pub struct FsckFault {
    /// The affected file.
    pub file: &'static str,
    /// The affected block's height.
    pub height: Option<u64>,
    /// The affected record's id; for damaged bytes, the id computed from them.
    pub record: Option<Hash>,
    /// The record's index in the block, from 0.
    pub place: Option<u32>,
    pub description: String,
}

/// A subject's history, rebuilt from its records.
#[derive(Default)]
struct SubjectHistory {
    tree: Frontier,
    changed: u64,
    /// The numbers of its records, in order.
    records: Vec<u64>,
}

const MAX_FAULTS: usize = 100;
/// Files whose presence shows that the folder once had a ledger.
const LEDGER_TRACES: [&str; 3] = [VOTES_FILE, "views.db", "keys.sealed"];
/// Advice for an unreadable ledger.
const RESTORE_ADVICE: &str = "restore the newest backup into another folder";
/// Advice for an unreadable ledger that other validators also hold.
const REPAIR_ADVICE: &str = "repair it, and it comes from the other validators";
/// Bytes written to test for a full disk: twice what SQLite needs before it reads.
const DISK_PROBE_BYTES: usize = 64 * 1024;

impl FsckFault {
    /// A fault that concerns no single block or record.
    pub(crate) const fn in_file(file: &'static str, description: String) -> Self {
        Self {
            file,
            height: None,
            record: None,
            place: None,
            description,
        }
    }
}

impl FsckReport {
    /// The report for a ledger that has disappeared without a trace.
    pub(crate) fn ledger_missing() -> Self {
        unreadable_report("it is missing".to_owned())
    }
}

struct Checker {
    store: Store,
    genesis: Genesis,
    faults: Vec<FsckFault>,
    fields: FieldAudit,
    random: StdRng,
    /// Each subject's history according to the records.
    subjects: HashMap<Subject, SubjectHistory>,
    blocks: Frontier,
    previous: Option<Header>,
    /// The validator set of the next block.
    validators: ValidatorSet,
    /// The number of validator set changes so far.
    set_changes: u64,
}

/// Checks everything in a folder except its keys. Nothing is modified, but views that disagree with the ledger are
/// marked for rebuilding at the next start.
///
/// # Errors
/// If there is no trace of a ledger, it was written by a newer Sealroad, or the disk is too full to read it.
pub fn fsck(folder: &Path) -> Result<FsckReport> {
    // The node may be running. The snapshot of the views comes first, so that it is not ahead of the ledger's.
    let views = tables::open_views(folder);
    let store = match open_ledger(folder) {
        Ok(store) => store,
        Err(description) => return Ok(unreadable_report(description?)),
    };
    let genesis = match store.genesis() {
        Ok(Some(genesis)) => genesis,
        Ok(None) if store.newest_block(false)?.is_none() => return Err(NodeError::NoLedger(folder.to_path_buf())),
        Ok(None) => {
            return Ok(unreadable_report(format!(
                "its genesis is missing: {}",
                recovery_advice(folder)
            )));
        }
        Err(error) => {
            let description = describe_fault(folder, error)?;
            return Ok(unreadable_report(format!("{description}: {}", recovery_advice(folder))));
        }
    };
    let is_unshared = genesis.profile() == Profile::Solo && !store.light && !folder.join(INVITATION_FILE).exists();
    let check = Checker {
        fields: FieldAudit::new(folder, is_unshared),
        store,
        validators: genesis.validators().clone(),
        set_changes: 0,
        genesis,
        faults: Vec::new(),
        random: StdRng::from_seed(crate::random()?),
        subjects: HashMap::new(),
        blocks: Frontier::default(),
        previous: None,
    };
    run_checks(check, folder, views)
}

fn run_checks(mut check: Checker, folder: &Path, views: Option<Result<rusqlite::Connection>>) -> Result<FsckReport> {
    check.check_pages();
    check.check_schema();
    let light = check.store.light;
    let head = if light {
        check.check_light()
    } else {
        check.check_blocks()
    };
    let head = match head {
        Ok(head) => head,
        Err(error) => {
            let description = describe_fault(folder, error)?;
            check.report_ledger(description);
            None
        }
    };
    if let Some(views) = views.filter(|_| check.faults.is_empty() && !light) {
        check.check_views(folder, views)?;
    }
    if !light
        && check.faults.iter().all(|fault| fault.file != LEDGER_FILE)
        && let Err(error) = check.check_states(head.as_ref())
    {
        let description = describe_fault(folder, error)?;
        check.report_ledger(description);
    }
    check.check_outbox();
    if !light {
        check.check_votes(folder)?;
    }
    check.check_archive(folder)?;
    check.check_local_store(folder)?;
    check.check_documents(folder);
    check.check_mailbox(folder)?;
    check.report_losses();
    let root = head.as_ref().map_or(ledger::index::EMPTY, |header| header.index_root);
    let height = head.map_or(0, |header| header.height);
    Ok(FsckReport {
        clean: check.faults.is_empty(),
        height,
        root,
        faults: check.faults,
        losses: check.fields.losses,
        documents: check.fields.documents,
    })
}

/// Opens a snapshot of the ledger. The error is a fault description, or the error that prevented a diagnosis.
fn open_ledger(folder: &Path) -> Result<Store, Result<String>> {
    if !folder.join(LEDGER_FILE).exists() {
        return Err(if LEDGER_TRACES.iter().any(|name| folder.join(name).exists()) {
            Ok(format!("it is missing: {}", recovery_advice(folder)))
        } else {
            Err(NodeError::NoLedger(folder.to_path_buf()))
        });
    }
    let opened = Store::open_read_only(folder).and_then(|store| {
        // Unlike other readers, this one looks up every record and subject.
        store.connection.pragma_update(None, "cache_size", -16384)?;
        store.begin()?;
        Ok(store)
    });
    opened.map_err(|error| {
        describe_fault(folder, error).map(|description| format!("{description}: {}", recovery_advice(folder)))
    })
}

fn recovery_advice(folder: &Path) -> &'static str {
    match Invitation::load(folder) {
        Ok(Some(_)) => REPAIR_ADVICE,
        _ => RESTORE_ADVICE,
    }
}

/// The report for a ledger that cannot be read at all.
fn unreadable_report(description: String) -> FsckReport {
    FsckReport {
        clean: false,
        height: 0,
        root: ledger::index::EMPTY,
        losses: Vec::new(),
        documents: BTreeMap::new(),
        faults: vec![FsckFault {
            file: LEDGER_FILE,
            height: None,
            record: None,
            place: None,
            description,
        }],
    }
}

/// Converts an error into a fault description, unless it is not the file's fault.
///
/// # Errors
/// If the disk is full, which also stops SQLite from reading, or the file was written by a newer Sealroad.
fn describe_fault(folder: &Path, error: NodeError) -> Result<String> {
    match error {
        NodeError::DiskFull | NodeError::TooNew { .. } => Err(error),
        NodeError::Database(_) if is_disk_full(folder) => Err(NodeError::DiskFull),
        NodeError::Damaged { what: description, .. } => Ok(description),
        other => Ok(other.to_string()),
    }
}

/// Whether the folder's disk is full.
fn is_disk_full(folder: &Path) -> bool {
    let probe = folder.join("fsck.probe");
    let written = std::fs::write(&probe, vec![0; DISK_PROBE_BYTES]);
    let _absent = std::fs::remove_file(&probe);
    written.is_err_and(|error| matches!(NodeError::io("write")(error), NodeError::DiskFull))
}

impl Checker {
    fn report_fault(
        &mut self,
        file: &'static str,
        height: Option<u64>,
        record: Option<Hash>,
        description: impl Into<String>,
    ) {
        if self.faults.len() < MAX_FAULTS {
            self.faults.push(FsckFault {
                file,
                height,
                record,
                place: None,
                description: description.into(),
            });
        }
    }

    /// Reports a fault of the ledger that belongs to no block.
    fn report_ledger(&mut self, description: impl Into<String>) {
        self.report_fault(LEDGER_FILE, None, None, description);
    }

    fn report_block(&mut self, height: u64, description: impl Into<String>) {
        self.report_fault(LEDGER_FILE, Some(height), None, description);
    }

    /// Runs SQLite's integrity check.
    fn check_pages(&mut self) {
        let lines: Result<Vec<String>, _> = self
            .store
            .connection
            .prepare("PRAGMA integrity_check(10)")
            .and_then(|mut statement| statement.query_map([], |row| row.get(0))?.collect());
        match lines {
            Ok(lines) if lines == ["ok"] => {}
            Ok(lines) => {
                let findings = lines.iter().flat_map(|finding| finding.lines());
                let without_headings = findings.filter(|line| !line.starts_with("***"));
                without_headings.for_each(|line| self.report_ledger(line));
            }
            Err(error) => self.report_ledger(error.to_string()),
        }
        // An unreadable header is reported with its block.
        if matches!(self.store.format_fits_rules(), Ok(false)) {
            self.report_ledger("its format is not that of its rule set");
        }
    }

    /// Checks every block's chaining, certificate, records and signatures. Returns the newest header.
    fn check_blocks(&mut self) -> Result<Option<Header>> {
        let newest = self.store.newest_block(false)?.map_or(0, |block| block.height);
        let mut number = 0;
        for height in 1..=newest {
            // Stop early, or a corrupted, huge height would be iterated to.
            if self.faults.len() >= MAX_FAULTS {
                break;
            }
            let row = match self.store.read_block_row(height) {
                Ok(Some(row)) => row,
                Ok(None) => {
                    self.report_block(height, "the block is missing");
                    continue;
                }
                Err(error) => {
                    self.report_block(height, error.to_string());
                    continue;
                }
            };
            if row.first != number {
                self.report_block(
                    height,
                    format!("its first record has number {}, expected {number}", row.first),
                );
            }
            number = row.first + row.count;
            match self.store.block(height) {
                Ok(Some(block)) => {
                    self.check_header(&row, &block.header);
                    self.check_certificate(&block, newest);
                    self.check_records(&row, &block.header);
                    self.check_next_validators(&block.header);
                    self.blocks.push(&block.header.id());
                    self.previous = Some(block.header);
                }
                Ok(None) => self.report_block(height, "the block is missing"),
                Err(error) => self.report_block(height, error.to_string()),
            }
        }
        self.check_staged_records()?;
        if self.store.count_validator_sets()? != self.set_changes {
            self.report_ledger("a stored validator set is named by no block");
        }
        Ok(self.previous.clone())
    }

    /// A header that changes the validator set must have that set stored.
    fn check_next_validators(&mut self, header: &Header) {
        if header.next_validators == header.validators {
            return;
        }
        self.set_changes += 1;
        match self.store.validators_at(header.height + 1) {
            Ok(Some(set)) if set.hash() == header.next_validators => self.validators = set,
            _ => self.report_block(header.height, "its next validator set differs from the stored one"),
        }
    }

    fn check_header(&mut self, row: &BlockRow, header: &Header) {
        let expected = self.previous.as_ref().map_or(self.genesis.network(), Header::id);
        let validators = self.validators.hash();
        let wrong = [
            (header.height != row.height, "height"),
            (header.id() != row.id, "id"),
            (header.time != row.time, "time"),
            (header.records_count != row.count, "count of records"),
            (header.network != self.genesis.network(), "network"),
            (header.previous != expected, "previous block"),
            (header.history_root != self.blocks.root(), "history root"),
            (header.validators != validators, "validators"),
            (
                self.previous.as_ref().is_some_and(|before| header.time <= before.time),
                "time order",
            ),
        ];
        for (_, description) in wrong.into_iter().filter(|(wrong, _)| *wrong) {
            self.report_block(row.height, format!("{description} of the block is not what it must be"));
        }
    }

    fn check_certificate(&mut self, block: &crate::StoredBlock, newest: u64) {
        let height = block.header.height;
        match &block.certificate {
            // A crash between storing the newest block and voting for it leaves it uncertified; the next start
            // completes it.
            None if height == newest => {}
            None => self.report_block(height, "the commit certificate is missing"),
            Some(certificate) => {
                if let Err(error) = certificate.verify(&block.header, &self.validators) {
                    self.report_block(height, format!("commit certificate: {error}"));
                }
            }
        }
    }

    /// Checks every subject's records and index entry, and the stored index tree.
    fn check_states(&mut self, head: Option<&Header>) -> Result<()> {
        let mut subjects: Vec<(Subject, SubjectHistory)> = std::mem::take(&mut self.subjects).into_iter().collect();
        subjects.sort_unstable_by(|one, other| one.0.cmp(&other.0));
        let mut changes = Vec::with_capacity(subjects.len());
        for (subject, written) in &subjects {
            let height = written.changed;
            let store = &self.store;
            let stored = store.pinned(|| {
                let Some(row) = store.subject(subject)? else {
                    return Ok(None);
                };
                let records = store.contiguous_record_numbers(row.number)?;
                Ok(Some((
                    row,
                    records,
                    store.subject_name(subject)?,
                    store.state_bytes(subject)?,
                )))
            })?;
            let Some((row, records, name, state)) = stored else {
                self.report_block(height, format!("subject {subject} is missing"));
                continue;
            };
            if row.frontier != written.tree
                || row.entry.count != written.tree.count()
                || row.entry.changed != written.changed
                || records != written.records
            {
                self.report_block(
                    height,
                    format!("subject {subject} does not hold the records that wrote it"),
                );
            }
            if name.as_deref() != Some(subject.as_str()) {
                self.report_block(height, format!("subject {subject} is stored under another name"));
            }
            let state = state.unwrap_or_default();
            changes.push((subject.index_key(), row.index_value(Hash::of(&state)).hash()));
        }
        let stored: i64 = self.store.connection.query_value("SELECT count(*) FROM subjects", [])?;
        if usize::try_from(stored) != Ok(subjects.len()) {
            self.report_ledger(format!(
                "{stored} subjects are stored, the records write {}",
                subjects.len()
            ));
        }
        let expected = head.map_or(ledger::index::EMPTY, |header| header.index_root);
        let nodes = BTreeMap::new();
        let Ok(rebuilt) = ledger::index::update(&nodes, &changes);
        if rebuilt.root != expected {
            self.report_fault(
                LEDGER_FILE,
                head.map(|header| header.height),
                None,
                "the states do not have the root that the newest header commits",
            );
        }
        let Some(head) = head else { return Ok(()) };
        self.check_index_tree(head, &changes, &rebuilt)?;
        self.check_history(head)
    }

    /// Checks the stored inner nodes against those rebuilt from the states. If the newest blocks are not flushed yet,
    /// applying their subjects must yield the root.
    fn check_index_tree(
        &mut self,
        head: &Header,
        changes: &[(Hash, Hash)],
        rebuilt: &ledger::index::UpdateBatch,
    ) -> Result<()> {
        let written = self.store.tree_height()?;
        if written > head.height || !self.store.is_tree_height_valid()? {
            self.report_ledger("how far the subject index is written is not known");
        }
        let damaged = if written == head.height {
            let mut differing = false;
            for (path, node) in &rebuilt.nodes {
                differing |= self.store.tree_bytes(&path.to_bytes())?.as_deref() != Some(&node.to_bytes()[..]);
            }
            differing
        } else {
            let mut later = Vec::new();
            for (key, value) in changes {
                if self.store.changed_at(key)?.is_some_and(|changed| changed > written) {
                    later.push((*key, *value));
                }
            }
            TreeCache::new().compute_update(&self.store, &later)?.root != head.index_root
        };
        if damaged {
            self.report_ledger("the written subject index is damaged");
        }
        Ok(())
    }

    /// Checks that outbox records parse, match their ids and are validly signed.
    fn check_outbox(&mut self) {
        match self.store.pending_ids() {
            Ok(entries) => {
                for (id, record) in entries {
                    let description = match record {
                        Some(record) if record.id() != id => "the outbox holds something else under this id",
                        // An id does not cover the signature.
                        Some(record) if record.verify_signature().is_err() => {
                            "the signature of this record in the outbox does not verify"
                        }
                        Some(record) => {
                            self.fields.check(&record, false);
                            continue;
                        }
                        None => "the outbox holds what is no record under this id",
                    };
                    self.report_fault(LEDGER_FILE, None, Some(id), description);
                }
            }
            Err(error) => self.report_ledger(format!("outbox: {error}")),
        }
        self.check_rejected_and_conflicting();
    }

    /// Checks the signatures of rejected and conflicting records.
    fn check_rejected_and_conflicting(&mut self) {
        let conflicting = self
            .store
            .conflicting_records()
            .map(|all| all.into_iter().map(|one| one.record).collect());
        let rejected = self
            .store
            .rejected_records()
            .map(|all| all.into_iter().map(|one| one.record).collect());
        let lists: [Result<Vec<Record>>; 2] = [conflicting, rejected];
        for list in lists {
            match list {
                Ok(records) => {
                    records.iter().for_each(|record| self.fields.check(record, false));
                    for record in records.iter().filter(|record| record.verify_signature().is_err()) {
                        let description = "the signature of this record beside the outbox does not verify";
                        self.report_fault(LEDGER_FILE, None, Some(record.id()), description);
                    }
                }
                Err(error) => self.report_ledger(format!("beside the outbox: {error}")),
            }
        }
    }
}
