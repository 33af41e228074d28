//! Serves light nodes' requests for headers and proved records from a full node's ledger.

use super::hints::Scan;
use super::restricted::{readable_offers, refused_records, withhold};
use crate::bft::RefusedByRule;
use crate::chain::Snapshot;
use crate::error::{NodeError, Result};
use crate::reading::{BlockTrees, Gate, ReaderIndex, ReaderPage, ReadingNotices};
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::runtime::reading::Asking;
use crate::store::Store;
use ledger::evidence::ShownBlock;
use ledger::light::Certified;
use ledger::light::page::{
    CHANGES, HeadersRequest, HeadersResponse, Hints, Known, Offer, Page, PageRequest, PlacedRecord, Proved, Shown,
    TOUCHED,
};
use ledger::{Party, Subject, Time, merkle};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A response ends at about this many bytes, or at the requester's own limit.
pub const MAX_PAGE_BYTES: usize = 2 << 20;

/// The validator set changes and newest header that take a light node from its trusted height to the head.
pub fn serve_headers(node: &Node, request: &HeadersRequest) -> Result<HeadersResponse> {
    node.read(|store| store.pinned(|| headers_response(store, request)))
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
    let rival = match store.read_block_row(request.from)?.zip(request.known) {
        Some((local, known)) if local.id != known => store.certified_header(request.from)?,
        _ => None,
    };
    Ok(HeadersResponse {
        changes,
        head: Some(newest).filter(|_| top > reached && !more),
        rival,
    })
}

/// Serves light-node requests directly from the driver, for simulation.
impl Driver {
    /// As [`serve_headers`].
    pub fn headers_for(&self, request: &HeadersRequest) -> Result<HeadersResponse> {
        headers_response(&self.chain.store, request)
    }

    /// A page as a validator gets it, without the reading rules.
    pub fn page_for(&mut self, request: &PageRequest) -> Result<Option<Page>> {
        match prove_subjects(
            &self.chain.snapshot(),
            &request.subjects,
            self.requester(Asking::Validator),
        )? {
            Some(proofs) => Ok(Some(
                build_page(&self.chain.store, &self.reader_index, proofs, request)?.page,
            )),
            None => Ok(None),
        }
    }

    /// A page as a party's device gets it, or a key without a certificate.
    pub fn page_for_reader(&mut self, reader: Option<&Party>, request: &PageRequest) -> Result<Option<ReaderPage>> {
        let requester = self.requester(Asking::Reader(reader.copied()));
        let proofs = prove_subjects(&self.chain.snapshot(), &request.subjects, requester)?;
        let build = |proofs| build_page(&self.chain.store, &self.reader_index, proofs, request);
        proofs.map(build).transpose()
    }

    fn requester(&self, asking: Asking) -> Requester {
        let reader = self.checked_reader(asking);
        let author = reader.and_then(|(party, _)| party).zip(self.bft());
        Requester {
            reader,
            refused: author.map_or_else(Vec::new, |(party, bft)| bft.refused.of(&party)),
        }
    }
}

/// What the driver contributes to a page.
struct Requester {
    /// The reader's party and the time, if the reading rules apply.
    reader: Option<(Option<Party>, Time)>,
    refused: Vec<RefusedByRule>,
}

/// The part of a page that needs a snapshot.
struct Proofs {
    head: Certified,
    subjects: Vec<ProvedSubject>,
    requester: Requester,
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
pub fn serve_page(node: &Node, asking: Asking, request: PageRequest) -> Result<Option<ReaderPage>> {
    let prove = |snapshot: &Snapshot<'_>, requester| prove_subjects(snapshot, &request.subjects, requester);
    let Some(proofs) = node.with_snapshot(move |driver| driver.requester(asking), prove)? else {
        return Ok(None);
    };
    node.read(|store| build_page(store, &node.reader_index, proofs, &request).map(Some))
}

fn build_page(store: &Store, index: &ReaderIndex, mut proofs: Proofs, request: &PageRequest) -> Result<ReaderPage> {
    let reader = proofs.requester.reader;
    let height = proofs.head.header.height;
    let party = reader.and_then(|(party, _)| party);
    let scan = request
        .from
        .map(|from| store.pinned(|| Scan::run(store, index, request, (from, height), party)));
    let mut scan = scan.transpose()?;
    let extras = match reader {
        // The index is brought up to the stored ledger, which is not behind the head.
        Some(reader) => index.with_gate(store, reader, |gate| {
            store.pinned(|| restrict(store, gate, &mut proofs, scan.as_mut(), request))
        })?,
        None => Extras {
            offers: request
                .offers
                .as_ref()
                .map_or(Ok(Vec::new()), |offers| store.offers(offers))?,
            ..Extras::default()
        },
    };
    let mut hints = scan.map_or_else(|| Ok(Hints::default()), |scan| scan.into_hints(store))?;
    hints.offers = extras.offers;
    hints.touched.extend(extras.held);
    let max_bytes = request.most.and_then(|max_bytes| usize::try_from(max_bytes).ok());
    let max_bytes = max_bytes.map_or(MAX_PAGE_BYTES, |max_bytes| max_bytes.clamp(1, MAX_PAGE_BYTES));
    let mut builder = PageBuilder::new(store, &index.block_trees, proofs.head, max_bytes);
    for number in extras.loose {
        if builder.bytes < MAX_PAGE_BYTES {
            builder.add_record(number)?;
        }
    }
    Ok(ReaderPage {
        page: store.pinned(|| builder.finish(proofs.subjects, hints))?,
        reading: extras.notices,
    })
}

/// The parts of a page besides its subjects and its scan.
#[derive(Default)]
struct Extras {
    offers: Vec<Offer>,
    /// The reader's subjects, if it asked for the list of them.
    held: Vec<Subject>,
    /// The numbers of the reader's records that have no readable subject.
    loose: Vec<u64>,
    notices: Option<ReadingNotices>,
}

/// Takes all that the reader may not read out of the proofs and the scan.
fn restrict(
    store: &Store,
    gate: &Gate<'_>,
    proofs: &mut Proofs,
    scan: Option<&mut Scan<'_>>,
    request: &PageRequest,
) -> Result<Extras> {
    let mut withheld = Vec::new();
    for one in std::mem::take(&mut proofs.subjects) {
        // A proof of absence would tell absent from forbidden, and shows the key of another subject.
        let exists = one.number.is_some();
        if gate.is_whole(&one.known.subject)? && exists {
            proofs.subjects.push(one)
        } else {
            withheld.push(withhold(gate, one.known.subject, exists)?)
        }
    }
    let offers = request
        .offers
        .as_ref()
        .map(|offers| readable_offers(store, gate, offers));
    Ok(Extras {
        offers: offers.transpose()?.unwrap_or_default(),
        held: if request.from.is_none() && !request.parties.is_empty() {
            gate.held_after(request.after.as_ref(), TOUCHED)?
        } else {
            Vec::new()
        },
        loose: scan.map_or(Ok(Vec::new()), |scan| scan.restrict(store, gate))?,
        notices: Some(ReadingNotices {
            refused: refused_records(store, gate, &proofs.requester.refused)?,
            standing: gate.standing(),
            withheld,
        }),
    })
}

/// Proves the subjects' states against the snapshot's header.
fn prove_subjects(snapshot: &Snapshot<'_>, known: &[Known], requester: Requester) -> Result<Option<Proofs>> {
    let store = snapshot.store;
    let Some(head) = store.certified_header(snapshot.height)?.filter(|_| !store.light) else {
        return Ok(None);
    };
    let proved = known.iter().map(|known| {
        let row = store.subject(&known.subject)?;
        let proof = snapshot.prove(&known.subject)?;
        let present = match &row {
            None => None,
            Some(row) => {
                let damaged =
                    || NodeError::damaged(crate::store::LEDGER_FILE, format!("the state of {}", known.subject));
                let bytes = store.state_bytes(&known.subject)?.ok_or_else(damaged)?;
                let state = ledger::State::parse(&bytes).map_err(|_| damaged())?;
                let value = row.index_value(state.hash());
                // A reader would take a damaged state for a lie, and stop asking this validator.
                if !proof.verify_presence(&head.header.index_root, &known.subject.index_key(), &value.hash()) {
                    return Err(damaged());
                }
                Some((value, state))
            }
        };
        Ok(ProvedSubject {
            number: row.map(|row| row.number),
            known: known.clone(),
            proved: Proved { present, proof },
        })
    });
    Ok(Some(Proofs {
        subjects: proved.collect::<Result<_>>()?,
        head,
        requester,
    }))
}

/// Builds a page of subjects' records with their proofs.
struct PageBuilder<'a> {
    store: &'a Store,
    cached_trees: &'a BlockTrees,
    head: Certified,
    blocks: BTreeMap<u64, ShownBlock>,
    trees: BTreeMap<u64, Arc<merkle::Tree>>,
    places: BTreeMap<u64, usize>,
    records: Vec<PlacedRecord>,
    bytes: usize,
    max_bytes: usize,
}

impl<'a> PageBuilder<'a> {
    const fn new(store: &'a Store, cached_trees: &'a BlockTrees, head: Certified, max_bytes: usize) -> Self {
        Self {
            store,
            cached_trees,
            head,
            blocks: BTreeMap::new(),
            trees: BTreeMap::new(),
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
        if !self.trees.contains_key(&stored.height) {
            let row = self.store.read_block_row(stored.height)?.ok_or_else(damaged)?;
            self.trees
                .insert(stored.height, self.cached_trees.tree_of(self.store, &row)?);
            self.add_block(stored.height)?;
        }
        let index = usize::try_from(stored.index).unwrap_or(usize::MAX);
        let tree = self.trees.get(&stored.height).ok_or_else(damaged)?;
        let proof = tree.prove(index).ok_or_else(damaged)?;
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
