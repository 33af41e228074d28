//! A fixture from a real run of a small alliance. It provides the fuzz targets' reference state and their seed
//! messages.

use crate::sim_alliance::{self, Alliance, SimEvent, VALIDATOR_COUNT};
use ledger::light::page::{HeadersRequest, HeadersResponse, Known, Page, PageRequest};
use ledger::{Anchor, Genesis, Hash, Header, Party, Record, Subject, Time, Trusted};
use node::DataFolder;
use node::sans_io::{DecidedBlock, Driver, DriverConfig, PeerMessage, Timeouts};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, OnceLock};
use test_support::TempFolder;

/// The validator that receives the fuzzed messages.
pub const RECEIVING_VALIDATOR: usize = VALIDATOR_COUNT - 1;

/// The messages and blocks of the run.
pub struct FuzzFixture {
    /// The alliance's genesis.
    pub genesis: Genesis,
    /// The first block's header.
    pub header: Header,
    /// The trusted state at genesis.
    pub trusted_genesis: Trusted,
    /// The trusted state at the newest header.
    pub trusted: Trusted,
    /// The time of the newest header.
    pub now: Time,
    /// Anchors of this alliance and of the networks of the vectors.
    pub anchors: Vec<Anchor>,
    /// The messages that the other validators sent, in order.
    pub messages: Vec<PeerMessage>,
    /// All blocks.
    pub blocks: Vec<DecidedBlock>,
    /// The header response from genesis to the newest header.
    pub headers_response: HeadersResponse,
    /// A request and its page for each of some subjects.
    pub pages: Vec<(PageRequest, Page)>,
    /// A company.
    pub party: Party,
    /// The secret key of a recipient of sealed documents.
    pub reader: [u8; 32],
    /// Sealed documents with their plaintexts.
    pub sealed: Vec<(Vec<u8>, Vec<u8>)>,
    committed: BTreeSet<Hash>,
}

impl FuzzFixture {
    /// Returns the shared fixture, building it on first use.
    pub fn get() -> &'static Self {
        static FIXTURE: OnceLock<FuzzFixture> = OnceLock::new();
        FIXTURE.get_or_init(build_fixture)
    }

    /// Whether a record is in a block.
    #[must_use]
    pub fn is_committed(&self, record: &Record) -> bool {
        self.committed.contains(&record.id())
    }
}

/// Reads a file of `docs/vectors`.
#[must_use]
pub fn read_vector(name: &str) -> Vec<u8> {
    std::fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/vectors").join(name)).unwrap()
}

fn build_fixture() -> FuzzFixture {
    let scratch = TempFolder::new("fixture");
    let genesis = sim_alliance::alliance_genesis();
    let messages = run_alliance(&scratch.0, &genesis);
    let mut driver = Driver::open(DriverConfig {
        folder: scratch.0.join(sim_alliance::validator_folder(0)),
        vote_key: None,
        clock: Arc::new(node::SimulatedClock::new(genesis.created())),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    })
    .unwrap();
    let blocks: Vec<DecidedBlock> = (1..=driver.height())
        .map(|height| decided_block(&driver, height))
        .collect();
    let now = blocks.last().unwrap().header.time;
    let anchor = Anchor::of(genesis.clone());
    let trusted_genesis = Trusted::from_anchor(&anchor);
    let headers_response = driver.headers_for(&HeadersRequest { from: 0, known: None }).unwrap();
    let mut trusted = trusted_genesis.clone();
    for change in &headers_response.changes {
        trusted = trusted.change(change, now).unwrap();
    }
    if let Some(head) = &headers_response.head {
        trusted = trusted.advance(&head.header, &head.commit, now).unwrap();
    }
    let committed = blocks.iter().flat_map(|block| &block.records).map(Record::id);
    let reader = [21; 32];
    FuzzFixture {
        header: blocks[0].header.clone(),
        anchors: vec![
            anchor,
            Anchor::parse(&read_vector("anchor.json")).unwrap(),
            Anchor::parse(&read_vector("anchor-other.json")).unwrap(),
        ],
        pages: sample_pages(&mut driver, &blocks),
        party: blocks[0].records[0].party().to_owned(),
        sealed: seal_documents(&reader),
        committed: committed.collect(),
        genesis,
        trusted_genesis,
        trusted,
        now,
        messages,
        blocks,
        headers_response,
        reader,
    }
}

/// Four validators found an alliance, commit shipments and change their weights. Returns the messages sent by all but
/// [`RECEIVING_VALIDATOR`].
fn run_alliance(root: &Path, genesis: &Genesis) -> Vec<PeerMessage> {
    for at in 0..VALIDATOR_COUNT {
        let folder = DataFolder::open(root.join(sim_alliance::validator_folder(at))).unwrap();
        node::Node::prepare(&folder, genesis).unwrap();
    }
    let messages = RefCell::new(Vec::new());
    let mut alliance = Alliance::new(root, 0, |event| match event {
        SimEvent::MessageSent(by, message) if by != RECEIVING_VALIDATOR => messages.borrow_mut().push(message.clone()),
        SimEvent::MessageSent(..) | SimEvent::BlockStored { .. } => {}
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    let mut traffic = sim_alliance::traffic_generator(genesis.network());
    let mut batches = traffic.alliance_setup_records(VALIDATOR_COUNT).unwrap();
    batches.push(traffic.shipment_records(0).unwrap());
    let first = sim_alliance::vote_key(0).public();
    batches.extend(traffic.change_weight(VALIDATOR_COUNT, &first, 2, 1).unwrap());
    batches.push(traffic.shipment_records(1).unwrap());
    for (number, batch) in batches.iter().enumerate() {
        alliance.submit(number % VALIDATOR_COUNT, batch);
        alliance.run_until("the batch is committed everywhere", |all| {
            (0..VALIDATOR_COUNT).all(|at| all.has_record(at, batch.last().unwrap()))
        });
    }
    alliance.stop_all();
    drop(alliance);
    messages.into_inner()
}

fn decided_block(driver: &Driver, height: u64) -> DecidedBlock {
    let stored = driver.block(height).unwrap().unwrap();
    DecidedBlock {
        header: stored.header,
        certificate: stored.certificate.unwrap(),
        records: driver.records(height).unwrap(),
    }
}

/// Returns a new light node's page for some subjects of each block, and for an absent one.
fn sample_pages(driver: &mut Driver, blocks: &[DecidedBlock]) -> Vec<(PageRequest, Page)> {
    let subjects = blocks.iter().flat_map(|block| block.records.iter().take(2));
    let mut subjects: BTreeSet<Subject> = subjects.flat_map(|record| record.subjects().iter().cloned()).collect();
    subjects.insert(Subject::party(&Party::of(
        sim_alliance::vote_key(RECEIVING_VALIDATOR).public(),
    )));
    let requests = subjects.into_iter().map(|subject| PageRequest {
        subjects: vec![Known { have: 0, subject }],
        ..PageRequest::default()
    });
    requests
        .filter_map(|requests| Some((requests.clone(), driver.page_for(&requests).unwrap()?)))
        .collect()
}

/// Seals two documents to this recipient.
fn seal_documents(reader: &[u8; 32]) -> Vec<(Vec<u8>, Vec<u8>)> {
    use ledger::sealing::{RecipientSecret, seal};
    use rand::SeedableRng as _;
    let public = RecipientSecret::from_bytes(reader).unwrap().public();
    let mut random = rand::rngs::StdRng::from_seed([9; 32]);
    let contents = [b"Packing list".to_vec(), vec![b'x'; 3_000]];
    contents
        .into_iter()
        .map(|content| (seal(&content, &[5; 32], &[public], &mut random).unwrap(), content))
        .collect()
}
