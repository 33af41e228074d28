//! Reads whatever is still readable from a damaged ledger. Nothing is trusted: the caller validates each block.

use crate::maintenance::fsck::{RecordChunk, record_chunks};
use crate::membership::Invitation;
use crate::store::{LEDGER_FILE, RejectedRecord, VoteStore};
use ledger::commit::CommitSignature;
use ledger::{CommitCertificate, Genesis, Hash, Header, Party, Record, Subject, Time, ValidatorSet};
use rusqlite::{Connection, OpenFlags};
use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

/// A best-effort reader of a damaged ledger.
pub struct Salvage {
    folder: PathBuf,
    /// `None` if the file is missing or SQLite cannot open it.
    file: Option<Connection>,
    /// Blocks stored under a height other than their header's: header height → row height.
    misplaced: BTreeMap<u64, i64>,
    newest: u64,
    /// The ledger is readable and never had a block.
    empty: bool,
}

/// The result of scanning the block rows.
#[derive(Default)]
struct BlockScan {
    /// The highest block whose certificate matches its header.
    highest_valid: u64,
    /// Rows whose header is unreadable or does not match its certificate.
    invalid_rows: Vec<u64>,
    misplaced: BTreeMap<u64, i64>,
    /// Every row was read.
    complete: bool,
}

impl Salvage {
    /// Opens whatever is left of a folder's ledger.
    pub fn open(folder: &Path) -> Self {
        let path = folder.join(LEDGER_FILE);
        let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
        // The schema version is not checked: it may be the damaged part, and the preceding fsck refuses newer versions.
        let file = path
            .exists()
            .then(|| crate::cipher::open_with_flags(&path, flags).ok())
            .flatten();
        let scan = file.as_ref().map(scan_blocks).unwrap_or_default();
        let alone = match Invitation::load(folder) {
            Ok(invitation) => invitation.is_none_or(|invitation| invitation.is_sole_local_validator(folder)),
            Err(_) => false,
        };
        let mut newest = newest_plausible_height(&scan);
        if alone {
            // No other node could supply a block that is overlooked here.
            newest = newest
                .max(indexed_block_count(file.as_ref()))
                .max(highest_vote(folder, file.as_ref()));
        }
        Self {
            folder: folder.to_path_buf(),
            empty: scan.complete && newest == 0,
            misplaced: scan.misplaced,
            file,
            newest,
        }
    }

    /// The newest height of which there is a trace; 0 if there is none.
    pub const fn newest_height(&self) -> u64 {
        self.newest
    }

    /// Whether the ledger is fully readable and has no block.
    pub const fn is_empty(&self) -> bool {
        self.empty
    }

    pub fn read_genesis(&self) -> Option<Genesis> {
        read_genesis(self.file.as_ref()?)
    }

    /// Whether it is a light node's ledger; `None` if that is unreadable.
    pub fn is_light(&self) -> Option<bool> {
        self.has_meta("trusted")
    }

    /// Whether `meta` has this key; `None` if that is unreadable.
    fn has_meta(&self, key: &str) -> Option<bool> {
        let known = "SELECT EXISTS(SELECT 1 FROM meta WHERE key = ?1)";
        self.file.as_ref()?.query_row(known, [key], |row| row.get(0)).ok()
    }

    /// The readable subjects that a light node follows for its own firm; offers are listed again by peers.
    pub fn followed_subjects(&self) -> Vec<Subject> {
        let read = || -> rusqlite::Result<Vec<Subject>> {
            let Some(file) = &self.file else { return Ok(Vec::new()) };
            // Older schemas have no `offered` column.
            let mut statement = file.prepare("SELECT * FROM followed")?;
            let names = statement.query_map([], |row| {
                let offered = row.get::<_, i64>("offered").is_ok_and(|offered| offered == 1);
                Ok((row.get::<_, String>("subject")?, offered))
            })?;
            // Reading stops at a corrupt page; linked subjects are followed again automatically.
            let relevant = names.map_while(Result::ok).filter(|(_, offered)| !offered);
            Ok(relevant.filter_map(|(name, _)| name.parse().ok()).collect())
        };
        read().unwrap_or_default()
    }

    fn row_id(&self, height: u64) -> i64 {
        let misplaced = self.misplaced.get(&height).copied();
        misplaced.unwrap_or_else(|| i64::try_from(height).unwrap_or(i64::MAX))
    }

    pub fn header(&self, height: u64) -> Option<Header> {
        let bytes: Vec<u8> = self
            .file
            .as_ref()?
            .query_row(
                "SELECT header FROM blocks WHERE height = ?1",
                [self.row_id(height)],
                |row| row.get(0),
            )
            .ok()?;
        Header::parse(&bytes).ok().filter(|header| header.height == height)
    }

    /// The id of a block, if it or its successor has a header that agrees with its certificate.
    pub fn block_id(&self, height: u64) -> Option<Hash> {
        let intact = |height: u64| {
            let certified = self.stored_certificate(height)?.block;
            self.header(height).filter(|header| header.id() == certified)
        };
        let own = intact(height).map(|header| header.id());
        own.or_else(|| intact(height + 1).map(|next| next.previous))
    }

    /// A block's valid certificate; for a sole validator it can also be rebuilt from the vote log.
    pub fn certificate(&self, header: &Header, set: &ValidatorSet) -> Option<CommitCertificate> {
        let stored = self.stored_certificate(header.height);
        if let Some(stored) = stored.filter(|stored| stored.verify(header, set).is_ok()) {
            return Some(stored);
        }
        let [validator] = set.validators() else { return None };
        let vote = VoteStore::open_read_only(&self.folder, &header.network)
            .ok()?
            .vote_at(header.height)
            .ok()??;
        let rebuilt = CommitCertificate {
            block: vote.block,
            height: vote.height,
            round: vote.round,
            signatures: vec![CommitSignature {
                key: validator.key,
                signature: vote.signature,
            }],
        };
        Some(rebuilt).filter(|rebuilt| rebuilt.verify(header, set).is_ok())
    }

    fn stored_certificate(&self, height: u64) -> Option<CommitCertificate> {
        let bytes: Option<Vec<u8>> = self
            .file
            .as_ref()?
            .query_row(
                "SELECT certificate FROM blocks WHERE height = ?1",
                [self.row_id(height)],
                |row| row.get(0),
            )
            .ok()?;
        CommitCertificate::parse(&bytes?).ok()
    }

    /// Reads `count` records starting at number `first`, if all are readable.
    pub fn records(&self, first: u64, count: u64) -> Option<Vec<Record>> {
        if count == 0 {
            return Some(Vec::new());
        }
        let mut records = Vec::new();
        for (begins, chunk) in self.chunks(first, count) {
            for (number, line) in (begins..).zip(chunk.split(|byte| *byte == b'\n')) {
                if number >= first && number - first < count {
                    records.push(Record::parse(line).ok()?);
                }
            }
        }
        (u64::try_from(records.len()) == Ok(count)).then_some(records)
    }

    /// The ids of those of `records`, numbered from `first`, that are missing or altered here.
    pub fn differing_ids(&self, first: u64, records: &[Record]) -> Vec<Hash> {
        let count = u64::try_from(records.len()).unwrap_or(u64::MAX);
        let pieces = self.chunks(first, count);
        let lines: HashSet<&[u8]> = pieces
            .iter()
            .flat_map(|(_, chunk)| chunk.split(|byte| *byte == b'\n'))
            .collect();
        let missing = records.iter().filter(|record| !lines.contains(record.bytes()));
        missing.map(Record::id).collect()
    }

    fn chunks(&self, first: u64, count: u64) -> Vec<RecordChunk> {
        let read = self
            .file
            .as_ref()
            .and_then(|file| record_chunks(file, first, count).ok());
        read.unwrap_or_default()
    }

    /// A party's confirmed records that are valid until `since` or later, in ledger order.
    pub fn records_signed_by(&self, party: &Party, since: Time) -> Vec<Record> {
        let pieces = self.chunks(0, u64::MAX);
        let lines = pieces.iter().flat_map(|(_, chunk)| chunk.split(|byte| *byte == b'\n'));
        lines
            .filter_map(|line| Record::parse(line).ok())
            .filter(|record| record.party() == party && record.until() >= since)
            .collect()
    }

    /// The readable rejected records.
    pub fn rejected_records(&self) -> Vec<RejectedRecord> {
        let read = || -> rusqlite::Result<Vec<RejectedRecord>> {
            let Some(file) = &self.file else { return Ok(Vec::new()) };
            let mut statement = file.prepare("SELECT record, why, at FROM aside ORDER BY at, id")?;
            let rows = statement.query_map([], |row| {
                let record: Vec<u8> = row.get(0)?;
                let why: Vec<u8> = row.get(1)?;
                let at: i64 = row.get(2)?;
                let at = Time::from_millis(at).unwrap_or(Time::MIN);
                Ok(Record::parse(&record).ok().map(|record| RejectedRecord {
                    record,
                    violation: why,
                    at,
                }))
            })?;
            Ok(rows.map_while(Result::ok).flatten().collect())
        };
        read().unwrap_or_default()
    }

    /// The valid outbox records in order, and the number of unreadable ones.
    pub fn outbox(&self, network: &Hash) -> (Vec<Record>, u64) {
        let mut good = Vec::new();
        let mut lost = 0;
        let Some(file) = &self.file else { return (good, lost) };
        let Ok(mut statement) = file.prepare("SELECT record FROM pending ORDER BY place") else {
            return (good, lost);
        };
        let Ok(mut rows) = statement.query([]) else {
            return (good, lost);
        };
        loop {
            let bytes = match rows.next() {
                Ok(None) => break,
                Ok(Some(row)) => row.get::<_, Vec<u8>>(0),
                // The number of records behind a corrupt page is unknown.
                Err(_) => {
                    lost += 1;
                    break;
                }
            };
            let record = bytes.ok().and_then(|bytes| Record::parse(&bytes).ok());
            match record.filter(|record| record.network() == *network && record.verify_signature().is_ok()) {
                Some(record) => good.push(record),
                None => lost += 1,
            }
        }
        (good, lost)
    }
}

/// Scans the block rows from both ends, since a corrupt page ends a scan.
fn scan_blocks(file: &Connection) -> BlockScan {
    let mut scan = BlockScan::default();
    let forth = scan_in_order(file, "ASC", &mut scan);
    scan.complete = forth.is_ok();
    if forth.is_err() {
        // Rows read twice are noted twice, which is harmless.
        let _as_far_as_it_goes = scan_in_order(file, "DESC", &mut scan);
    }
    scan
}

fn scan_in_order(file: &Connection, order: &str, scan: &mut BlockScan) -> rusqlite::Result<()> {
    let sql = format!("SELECT height, header, certificate FROM blocks NOT INDEXED ORDER BY height {order}");
    let mut statement = file.prepare(&sql)?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let height: i64 = row.get(0)?;
        let header = row.get::<_, Vec<u8>>(1).ok();
        let header = header.and_then(|bytes| Header::parse(&bytes).ok());
        let certificate: Option<Vec<u8>> = row.get(2).unwrap_or_default();
        let block = certificate.and_then(|bytes| CommitCertificate::parse(&bytes).ok());
        match header.filter(|header| block.is_some_and(|certificate| certificate.block == header.id())) {
            Some(header) => {
                scan.highest_valid = scan.highest_valid.max(header.height);
                if i64::try_from(header.height) != Ok(height) {
                    scan.misplaced.insert(header.height, height);
                }
            }
            None => scan.invalid_rows.extend(u64::try_from(height)),
        }
    }
    Ok(())
}

/// The newest plausible height. Unverifiable rows count only if they follow on the valid ones, since the height itself
/// may be corrupt.
fn newest_plausible_height(scan: &BlockScan) -> u64 {
    let mut bad = scan.invalid_rows.clone();
    bad.sort_unstable();
    bad.dedup();
    let limit = scan
        .highest_valid
        .saturating_add(u64::try_from(bad.len()).unwrap_or(u64::MAX));
    bad.into_iter()
        .filter(|height| *height <= limit)
        .fold(scan.highest_valid, u64::max)
}

/// The number of blocks according to the indexes, which have their own pages.
fn indexed_block_count(file: Option<&Connection>) -> u64 {
    let count = |index: &str| {
        let sql = format!("SELECT count(*) FROM blocks INDEXED BY {index}");
        let counted = file?.query_row(&sql, [], |row| row.get::<_, i64>(0)).ok();
        counted.and_then(|count| u64::try_from(count).ok())
    };
    let counts = ["blocks_first", "blocks_time"].into_iter().filter_map(count);
    counts.max().unwrap_or(0)
}

fn read_genesis(file: &Connection) -> Option<Genesis> {
    let bytes: Vec<u8> = file
        .query_row("SELECT value FROM meta WHERE key = 'genesis'", [], |row| row.get(0))
        .ok()?;
    Genesis::parse(&bytes).ok()
}

/// The highest height that this sole validator voted for.
fn highest_vote(folder: &Path, file: Option<&Connection>) -> u64 {
    let network = file.and_then(read_genesis).map(|genesis| genesis.network());
    let highest = network.and_then(|network| VoteStore::open_read_only(folder, &network).ok()?.highest_height().ok());
    highest
        .filter(|height| *height < VoteStore::FLOOR_CONFIRMED)
        .unwrap_or(0)
}
