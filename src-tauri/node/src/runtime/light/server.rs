//! Serves light nodes' requests for headers and proved records from a full node's ledger.

use crate::error::{NodeError, Result};
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::store::Store;
use ledger::evidence::ShownBlock;
use ledger::light::Certified;
use ledger::light::page::{
    CHANGES, HeadersRequest, HeadersResponse, Hints, Known, Page, PageRequest, PlacedRecord, Proved, Shown, TOUCHED,
};
use ledger::{Hash, Record, Subject, merkle};
use std::collections::{BTreeMap, BTreeSet, HashSet};

/// A response ends at about this many bytes, or at the requester's own limit.
pub const MAX_PAGE_BYTES: usize = 2 << 20;
/// Maximum blocks scanned per response.
const MAX_SCANNED_BLOCKS: u64 = 256;
/// Maximum records scanned per response.
const MAX_SCANNED_RECORDS: u64 = 16_384;

/// The validator set changes and newest header that take a light node from its trusted height to the head.
///
/// # Errors
/// On storage errors.
pub fn serve_headers(node: &Node, request: &HeadersRequest) -> Result<HeadersResponse> {
    node.read(|store| headers_response(store, request))
}

fn headers_response(store: &Store, request: &HeadersRequest) -> Result<HeadersResponse> {
    let Some(newest) = store.newest_certified()?.filter(|_| !store.light) else {
        return Ok(HeadersResponse {
            changes: Vec::new(),
            head: None,
            rival: None,
        });
    };
    let top = newest.header.height;
    let changes = store.set_changes(request.from, top + 1, CHANGES)?;
    let reached = changes.last().map_or(request.from, |change| change.header.height);
    let more = u32::try_from(changes.len()).is_ok_and(|count| count == CHANGES);
    let local = store.certified_header(request.from)?;
    Ok(HeadersResponse {
        changes,
        head: Some(newest).filter(|_| top > reached && !more),
        rival: local.filter(|local| request.known.is_some_and(|known| known != local.header.id())),
    })
}

/// Serves light-node requests directly from the driver, for simulation.
impl Driver {
    /// As [`serve_headers`].
    ///
    /// # Errors
    /// On storage errors.
    pub fn headers_for(&self, request: &HeadersRequest) -> Result<HeadersResponse> {
        headers_response(&self.chain.store, request)
    }

    /// As [`page`].
    ///
    /// # Errors
    /// On storage errors.
    pub fn page_for(&mut self, request: &PageRequest) -> Result<Option<Page>> {
        match prove_subjects(self, request.subjects.clone())? {
            Some(proved) => build_page(&self.chain.store, proved, request).map(Some),
            None => Ok(None),
        }
    }
}

/// A requested subject with its index proof and the first record wanted.
struct ProvedSubject {
    known: Known,
    proved: Proved,
    /// The subject's local number.
    number: Option<u64>,
}

/// A page of new records for the requested subjects, plus hints at others that may concern the requester; `None` before
/// the first block.
///
/// # Errors
/// On storage errors.
pub fn serve_page(node: &Node, request: PageRequest) -> Result<Option<Page>> {
    let known = request.subjects.clone();
    let Some(proved) = node.with_driver(move |driver| prove_subjects(driver, known))? else {
        return Ok(None);
    };
    node.read(|store| build_page(store, proved, &request).map(Some))
}

fn build_page(store: &Store, (head, proved): (Certified, Vec<ProvedSubject>), request: &PageRequest) -> Result<Page> {
    let mut hints = match request.from {
        Some(from) => scan_blocks(store, from, head.header.height, request)?,
        None => Hints::default(),
    };
    if let Some(request) = &request.offers {
        hints.offers = store.offers(request)?;
    }
    let max_bytes = request.most.and_then(|max_bytes| usize::try_from(max_bytes).ok());
    PageBuilder::new(
        store,
        head,
        max_bytes.map_or(MAX_PAGE_BYTES, |max_bytes| max_bytes.clamp(1, MAX_PAGE_BYTES)),
    )
    .finish(proved, hints)
}

/// Proves the subjects' states against the newest header. Runs on the driver, which alone has the index tree as of that
/// header.
fn prove_subjects(driver: &mut Driver, known: Vec<Known>) -> Result<Option<(Certified, Vec<ProvedSubject>)>> {
    let chain = &driver.chain;
    let Some(head) = chain
        .store
        .certified_header(chain.height())?
        .filter(|_| !chain.store.light)
    else {
        return Ok(None);
    };
    let proved = known.into_iter().map(|known| {
        let row = chain.store.subject(&known.subject)?;
        let proof = chain.tree.prove(&chain.store, &known.subject.index_key())?.proof;
        let present = match &row {
            None => None,
            Some(row) => {
                let damaged =
                    || NodeError::damaged(crate::store::LEDGER_FILE, format!("the state of {}", known.subject));
                let bytes = chain.store.state_bytes(&known.subject)?.ok_or_else(damaged)?;
                let state = ledger::State::parse(&bytes).map_err(|_| damaged())?;
                Some((row.index_value(state.hash()), state))
            }
        };
        Ok(ProvedSubject {
            number: row.map(|row| row.number),
            known,
            proved: Proved { present, proof },
        })
    });
    let proved = proved.collect::<Result<_>>()?;
    Ok(Some((head, proved)))
}

/// Builds a page of subjects' records with their proofs.
struct PageBuilder<'a> {
    store: &'a Store,
    head: Certified,
    blocks: BTreeMap<u64, ShownBlock>,
    leaves: BTreeMap<u64, Vec<Hash>>,
    places: BTreeMap<u64, usize>,
    records: Vec<PlacedRecord>,
    bytes: usize,
    max_bytes: usize,
}

impl<'a> PageBuilder<'a> {
    const fn new(store: &'a Store, head: Certified, max_bytes: usize) -> Self {
        Self {
            store,
            head,
            blocks: BTreeMap::new(),
            leaves: BTreeMap::new(),
            places: BTreeMap::new(),
            records: Vec::new(),
            bytes: 0,
            max_bytes,
        }
    }

    fn finish(mut self, proved: Vec<ProvedSubject>, hints: Hints) -> Result<Page> {
        let mut subjects = Vec::with_capacity(proved.len());
        for one in proved {
            if self.bytes >= self.max_bytes {
                break;
            }
            subjects.push(self.add_subject(one)?);
        }
        Ok(Page {
            blocks: self.blocks.into_values().collect(),
            head: self.head,
            heard: hints,
            records: self.records,
            subjects,
        })
    }

    fn add_subject(&mut self, proved: ProvedSubject) -> Result<Shown> {
        let count = proved.proved.present.as_ref().map_or(0, |(value, _)| value.count);
        let missing = u32::try_from(count.saturating_sub(proved.known.have)).unwrap_or(u32::MAX);
        let mut numbers = Vec::new();
        if let Some(number) = proved.number.filter(|_| missing > 0) {
            numbers = self.store.record_numbers(number, proved.known.have, missing)?;
        }
        let mut records = Vec::with_capacity(numbers.len());
        for number in &numbers {
            records.push(self.add_record(*number)?);
            if self.bytes >= self.max_bytes {
                break;
            }
        }
        let complete = records.len() == numbers.len();
        // A proof and a state are about as large as a record.
        self.bytes += 64 * proved.proved.proof.siblings.len();
        self.bytes += proved
            .proved
            .present
            .as_ref()
            .map_or(0, |(_, state)| state.bytes().len());
        Ok(Shown {
            subject: proved.known.subject,
            records,
            proved: Some(proved.proved).filter(|_| complete),
        })
    }

    /// Adds a record to the page unless it is there already, and returns its position.
    fn add_record(&mut self, number: u64) -> Result<usize> {
        if let Some(place) = self.places.get(&number) {
            return Ok(*place);
        }
        let stored = self.store.stored_record(number)?;
        let damaged = || NodeError::damaged(crate::store::LEDGER_FILE, format!("record number {number}"));
        if !self.leaves.contains_key(&stored.height) {
            let row = self.store.read_block_row(stored.height)?.ok_or_else(damaged)?;
            self.leaves
                .insert(stored.height, self.store.leaves(row.first, row.count)?);
            self.add_block(stored.height)?;
        }
        let index = usize::try_from(stored.index).unwrap_or(usize::MAX);
        let leaves = self.leaves.get(&stored.height).ok_or_else(damaged)?;
        let proof = merkle::prove(leaves, index).ok_or_else(damaged)?;
        self.bytes += stored.record.bytes().len() + 70 * proof.path.len();
        self.places.insert(number, self.records.len());
        self.records.push(PlacedRecord {
            height: stored.height,
            index: proof.index,
            path: proof.path,
            record: stored.record,
        });
        Ok(self.records.len() - 1)
    }

    fn add_block(&mut self, height: u64) -> Result<()> {
        let head = self.head.header.height;
        if height == head {
            return Ok(());
        }
        let block = self.store.block(height)?;
        let header = block
            .ok_or_else(|| NodeError::damaged(crate::store::LEDGER_FILE, format!("block {height} is missing")))?
            .header;
        let path = self.store.history_path(head - 1, height)?;
        self.bytes += 1_024 + 70 * path.len();
        self.blocks.insert(height, ShownBlock { header, path });
        Ok(())
    }
}

/// Scans blocks above `from` for subjects that may concern the requester. A block whose subjects do not fit in the rest
/// of the response is left for the next request; one that exceeds a whole response is sent in ordered parts.
fn scan_blocks(store: &Store, from: u64, head: u64, request: &PageRequest) -> Result<Hints> {
    let parties: Vec<String> = request.parties.iter().map(ToString::to_string).collect();
    let keys: HashSet<[u8; 4]> = parse_key_prefixes(&request.keys);
    let mut touched = BTreeSet::new();
    if request.governing {
        touched.extend(store.governance_subjects(u32::try_from(TOUCHED).unwrap_or(u32::MAX))?);
    }
    let (mut until, mut records) = (from.min(head), 0);
    while until < head && until - from < MAX_SCANNED_BLOCKS && records < MAX_SCANNED_RECORDS {
        let mut found = BTreeSet::new();
        if let Some(block) = store.read_block_row(until + 1)?.filter(|block| block.count > 0) {
            records += block.count;
            store.for_each_line(block.first, block.count, |_, line| {
                found.extend(relevant_subjects(line, &parties, &keys));
            })?;
        }
        let sent_until = request.after.as_ref().filter(|_| until == from);
        found.retain(|subject| !touched.contains(subject) && sent_until.is_none_or(|sent_until| subject > sent_until));
        if touched.len() + found.len() > TOUCHED {
            if until == from && touched.is_empty() {
                touched.extend(found.into_iter().take(TOUCHED));
            }
            break;
        }
        touched.extend(found);
        until += 1;
    }
    Ok(Hints {
        offers: Vec::new(),
        touched: touched.into_iter().collect(),
        until,
    })
}

/// The subjects of a record that names one of the parties, governs the network, or writes a watched subject; else none.
fn relevant_subjects(line: &[u8], parties: &[String], keys: &HashSet<[u8; 4]>) -> Vec<Subject> {
    let Ok(text) = std::str::from_utf8(line) else {
        return Vec::new();
    };
    let named = parties.iter().any(|party| text.contains(party.as_str())) || text.contains("\"alliance:");
    if !named && keys.is_empty() {
        return Vec::new();
    }
    let Ok(record) = Record::parse(line) else {
        return Vec::new();
    };
    let watched = |subject: &Subject| {
        let [a, b, c, d, ..] = *subject.index_key().as_bytes();
        keys.contains(&[a, b, c, d])
    };
    if named || record.subjects().iter().any(watched) {
        record.subjects().to_vec()
    } else {
        Vec::new()
    }
}

fn parse_key_prefixes(text: &str) -> HashSet<[u8; 4]> {
    let bytes = hex::decode(text).unwrap_or_default();
    bytes.as_chunks::<4>().0.iter().copied().collect()
}
