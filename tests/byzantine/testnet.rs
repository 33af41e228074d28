//! A test network: four validators on loopback with recorded goods, and light nodes that sync from them.

use crate::byzantine_peer::PeerStats;
use crate::proxy::Proxy;
use bench::traffic::{Traffic, build_payload};
use ledger::{
    Anchor, Clock as GenesisClock, DeviceCertificate, Genesis, Hash, Party, Profile, PublicKey, Record, RecordDraft,
    SecretKey, Subject, Trusted, Validator, ValidatorSet,
};
use node::transport::{Address, Limits};
use node::{Clock, DataFolder, Network, NetworkConfig, Node, Options, SystemClock, ValidatorDescriptor};
use sealroad_tests::peer_client::{PeerClient, random_key};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::{Duration, Instant};
use systems::{Access, Payload};
use test_support::ports::reserve_address;
use test_support::{TIMEOUT, TempFolder};

/// The number of validators.
pub const VALIDATORS: usize = 4;
/// The company whose light nodes are tested: the consignee of the shipment. It is granted the lot, and the products of
/// the other operators.
pub const BUYER: usize = 1;
/// Interval for polling a condition and waking a light node.
const POLL_INTERVAL: Duration = Duration::from_millis(40);

pub fn vote_key(at: usize) -> SecretKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 10; 32])
}

pub fn node_key(at: usize) -> SecretKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 110; 32])
}

/// The root key of the company with this index in the generated traffic.
pub fn company_key(company: usize) -> SecretKey {
    SecretKey::from_seed(Hash::of(format!("sealroad-bench 1 {company}").as_bytes()).as_bytes())
}

/// Polls until the condition holds; on timeout, panics with the text from `describe`.
pub fn wait(holds: impl FnMut() -> bool, describe: impl Fn() -> String) {
    wait_within(TIMEOUT, holds, describe);
}

/// Like [`wait`], with a custom timeout.
pub fn wait_within(timeout: Duration, mut holds: impl FnMut() -> bool, describe: impl Fn() -> String) {
    let started = Instant::now();
    while !holds() {
        assert!(started.elapsed() < timeout, "after {timeout:?}: {}", describe());
        std::thread::park_timeout(POLL_INTERVAL);
    }
}

/// A running node with its network layer.
pub struct RunningNode {
    pub node: Arc<Node>,
    pub network: Network,
    _folder: DataFolder,
}

impl RunningNode {
    pub fn start(folder: DataFolder, options: Options, membership: NetworkConfig) -> Self {
        let node = Arc::new(Node::open_with(&folder, options).unwrap());
        let network = Network::start(&node, membership).unwrap();
        Self {
            node,
            network,
            _folder: folder,
        }
    }

    pub fn height(&self) -> u64 {
        self.node.head().map_or(0, |head| head.height)
    }

    /// The RecordIds of a subject, in order.
    pub fn record_ids(&self, subject: &Subject) -> Vec<Hash> {
        let history = self.node.history(subject, 0, 1_000).unwrap();
        history.iter().map(|stored| stored.record.id()).collect()
    }

    pub fn stop(self) {
        self.network.stop();
        self.node.close();
    }
}

/// An alliance of four validators.
pub struct Testnet {
    folder: TempFolder,
    pub genesis: Genesis,
    pub parties: Vec<Party>,
    pub descriptors: Vec<ValidatorDescriptor>,
    validators: Mutex<Vec<Option<Arc<RunningNode>>>>,
    /// A proxy from each validator to each other one, if created with proxies.
    pub proxies: Vec<Vec<Proxy>>,
    pub lot: Subject,
    pub shipment: Subject,
}

impl Testnet {
    /// Returns the network shared by read-only tests; it stops with the last of them.
    pub fn shared() -> Arc<Self> {
        static SHARED: Mutex<Weak<Testnet>> = Mutex::new(Weak::new());
        let mut shared = SHARED.lock().unwrap_or_else(PoisonError::into_inner);
        shared.upgrade().unwrap_or_else(|| {
            let testnet = Arc::new(Self::create("shared"));
            *shared = Arc::downgrade(&testnet);
            testnet
        })
    }

    /// Creates an alliance with companies, a shipment and a recalled lot.
    pub fn create(name: &str) -> Self {
        let testnet = Self::prepare(name, false);
        testnet.start_and_seed();
        testnet
    }

    /// Like `create`, with a proxy on each link between validators.
    pub fn create_with_proxies(name: &str) -> Self {
        let testnet = Self::prepare(name, true);
        testnet.start_and_seed();
        testnet
    }

    /// Starts all validators and records the initial trade.
    pub fn start_and_seed(&self) {
        (0..VALIDATORS).for_each(|at| self.start(at));
        self.seed_trade(self.genesis.created());
    }

    fn prepare(name: &str, wires: bool) -> Self {
        let now = SystemClock.now();
        let parties = Traffic::new(Hash::of(b""), now, 1).unwrap().operators(16);
        let validator = |at: usize| Validator {
            key: vote_key(at).public(),
            party: parties[at],
            weight: 1,
        };
        let set = ValidatorSet::new((0..VALIDATORS).map(validator).collect()).unwrap();
        let genesis = Genesis::new(name, Profile::Alliance, GenesisClock::System, now, [3; 16], set).unwrap();
        Self::from_genesis(name, genesis, parties, wires)
    }

    /// Prepares another ledger with the same genesis in its own folders, without starting it.
    pub fn with_same_genesis(&self, name: &str) -> Self {
        Self::from_genesis(name, self.genesis.clone(), self.parties.clone(), false)
    }

    fn from_genesis(name: &str, genesis: Genesis, parties: Vec<Party>, wires: bool) -> Self {
        let descriptors: Vec<ValidatorDescriptor> = std::iter::repeat_with(reserve_address)
            .take(VALIDATORS)
            .enumerate()
            .map(|(at, address)| {
                let vote = vote_key(at).public();
                let node = node_key(at).public();
                ValidatorDescriptor::new(format!("V{at}"), parties[at], vote, node, vec![Address::from(address)])
            })
            .collect();
        let proxy = |to: &ValidatorDescriptor| Proxy::start(to.addresses[0].to_string().parse().unwrap());
        let wires = (0..VALIDATORS)
            .filter(|_| wires)
            .map(|_| descriptors.iter().map(proxy).collect());
        let wires: Vec<Vec<Proxy>> = wires.collect();
        let subject = |text: String| text.parse().unwrap();
        let testnet = Self {
            folder: TempFolder::new(name),
            lot: subject(format!("lot:{}:L-0", parties[0])),
            shipment: subject(format!("shipment:{}:S-0", parties[0])),
            descriptors,
            proxies: wires,
            genesis,
            parties,
            validators: Mutex::new((0..VALIDATORS).map(|_| None).collect()),
        };
        for at in 0..VALIDATORS {
            let folder = DataFolder::open(testnet.path(at)).unwrap();
            Node::prepare(&folder, &testnet.genesis).unwrap();
        }
        testnet
    }

    fn seed_trade(&self, now: ledger::Time) {
        let mut traffic = Traffic::new(self.genesis.network(), now, 1).unwrap();
        for batch in traffic.alliance_setup_records(VALIDATORS).unwrap() {
            self.submit_and_confirm(1, batch);
        }
        self.submit_and_confirm(1, traffic.shipment_records(0).unwrap());
        let product = |company: usize| Subject::owned("product", &self.parties[company], "DUVET-220").unwrap();
        let granted = [(0, self.lot.clone()), (0, product(0)), (2, product(2)), (3, product(3))];
        let grants = granted.map(|(owner, subject)| {
            let grant = build_payload(
                "grants.given.1",
                json!({"subject": subject, "reader": self.parties[BUYER]}),
            );
            traffic.sign(owner, &grant.unwrap()).unwrap()
        });
        self.submit_and_confirm(1, grants.into());
        self.wait_for_equal_heights(self.validator(1).height());
        self.recall_lot("loose threads");
        self.wait_for_equal_heights(1);
    }

    pub fn path(&self, at: usize) -> PathBuf {
        self.folder.0.join(format!("v{at}"))
    }

    /// Starts a validator.
    pub fn start(&self, at: usize) {
        let options = Options {
            views: false,
            ..Options::new(Some(vote_key(at)), Arc::new(SystemClock))
        };
        let membership = NetworkConfig {
            key: node_key(at),
            listen: self.descriptors[at].addresses[0].to_string().parse().ok(),
            validators: self.descriptors_for(at),
            party: None,
            device: None,
            workers: 1,
            limits: Limits::default(),
            proxy: None,
        };
        let running = RunningNode::start(DataFolder::open(self.path(at)).unwrap(), options, membership);
        self.validators.lock().unwrap()[at] = Some(Arc::new(running));
    }

    /// The descriptors through which a validator reaches the others.
    fn descriptors_for(&self, at: usize) -> Vec<ValidatorDescriptor> {
        let mut descriptors = self.descriptors.clone();
        for (descriptor, proxy) in descriptors.iter_mut().zip(self.proxies.get(at).into_iter().flatten()) {
            descriptor.addresses = vec![Address::from(proxy.address)];
        }
        descriptors
    }

    /// Stops a validator.
    pub fn stop(&self, at: usize) {
        let running = self.validators.lock().unwrap()[at].take().unwrap();
        Arc::into_inner(running).unwrap().stop();
    }

    /// Returns a running validator.
    pub fn validator(&self, at: usize) -> Arc<RunningNode> {
        Arc::clone(self.validators.lock().unwrap()[at].as_ref().unwrap())
    }

    pub fn running(&self) -> Vec<Arc<RunningNode>> {
        self.validators.lock().unwrap().iter().flatten().cloned().collect()
    }

    /// Signs a record as the company with this index.
    pub fn sign(&self, company: usize, kind: &str, body: &Value) -> Record {
        let node = &self.running()[0].node;
        let turn = |subject: &Subject| node.entry(subject).unwrap().map_or(0, |entry| entry.turn);
        self.draft(company, kind, body, turn)
            .sign(&company_key(company))
            .unwrap()
    }

    /// Drafts a company's record, with its subjects at the given turns.
    pub fn draft(&self, company: usize, kind: &str, body: &Value, turn: impl Fn(&Subject) -> u64) -> RecordDraft {
        let payload: Payload = serde_json::from_value(json!({"kind": kind, "body": body})).unwrap();
        let party = self.parties[company];
        let running = self.running();
        let subscribers = |subject: &Subject| {
            let entry = running.first()?.node.entry(subject).unwrap()?;
            Some(entry.state.subscribers().to_vec())
        };
        let access_set = payload.access_set_with_subscribers(&party, subscribers).unwrap();
        let exclusive = access_set
            .writes
            .iter()
            .filter(|write| write.access == Access::Exclusive);
        let seen: BTreeMap<Subject, u64> = exclusive
            .map(|write| (write.subject.clone(), turn(&write.subject)))
            .collect();
        let now = SystemClock.now();
        RecordDraft {
            network: self.genesis.network(),
            kind: payload.kind(),
            party,
            subjects: access_set.subjects(),
            reads: access_set.reads,
            seen,
            refers: access_set.refers,
            claimed: now,
            until: now.plus_millis(60 * 60 * 1000),
            nonce: node::random().unwrap(),
            body: payload.body(),
            commits: Vec::new(),
        }
    }

    /// Recalls the lot as its manufacturer.
    pub fn recall_lot(&self, why: &str) {
        let text = |text: &str| json!({"en": text, "zh": "召回", "de": "Rückruf"});
        let body =
            json!({"about": [self.lot], "hazard": "serious", "reason": text(why), "instruction": text("Send back.")});
        self.submit_and_confirm(1, vec![self.sign(0, "supply-chain.recalled.1", &body)]);
    }

    /// Submits records to one validator and waits until all are confirmed.
    pub fn submit_and_confirm(&self, at: usize, records: Vec<Record>) {
        for receipt in self.validator(at).node.submit(records).unwrap() {
            let confirmed = matches!(receipt.outcome, node::Outcome::Confirmed { .. });
            assert!(confirmed, "{}: {:?}", receipt.id, receipt.outcome);
        }
    }

    /// Waits until all running validators have the same height, at least `min_height`, and returns it.
    pub fn wait_for_equal_heights(&self, min_height: u64) -> u64 {
        let heights = || self.running().iter().map(|one| one.height()).collect::<Vec<_>>();
        let even = |heights: &[u64]| heights.iter().all(|one| one == &heights[0] && *one >= min_height);
        wait(
            || even(&heights()),
            || format!("heights {:?}, awaited {min_height}", heights()),
        );
        heights()[0]
    }

    /// The trusted state of a new light node: the genesis.
    pub fn anchor(&self) -> Trusted {
        Trusted::from_anchor(&Anchor::of(self.genesis.clone()))
    }

    /// The certificate of a company's device with this node key.
    pub fn certificate(&self, company: usize, node: PublicKey) -> DeviceCertificate {
        let traffic = Traffic::new(self.genesis.network(), self.genesis.created(), 1);
        traffic.unwrap().certificate(company, node)
    }

    /// A client of a validator that may read what the buyer's light nodes may.
    pub fn buyer_client(&self, at: usize) -> PeerClient {
        PeerClient::as_device(&self.descriptors[at], |node| self.certificate(BUYER, node))
    }

    /// Starts a light node of the buyer in this folder, with these peers.
    pub fn start_light(&self, folder: &TempFolder, descriptors: Vec<ValidatorDescriptor>) -> LightNode {
        self.start_light_with(folder, descriptors, Limits::default())
    }

    /// Like `start_light`, with other limits.
    pub fn start_light_with(
        &self,
        folder: &TempFolder,
        descriptors: Vec<ValidatorDescriptor>,
        limits: Limits,
    ) -> LightNode {
        let folder = DataFolder::open(&folder.0).unwrap();
        if !folder.has_ledger() {
            Node::prepare_light(&folder, &self.anchor()).unwrap();
        }
        let key = random_key();
        let membership = NetworkConfig {
            device: Some(self.certificate(BUYER, key.public())),
            key,
            listen: None,
            validators: descriptors,
            party: Some(self.parties[BUYER]),
            proxy: None,
            workers: 1,
            limits,
        };
        let options = Options::new(None, Arc::new(SystemClock));
        LightNode {
            running: RunningNode::start(folder, options, membership),
        }
    }

    /// Asserts that the light node holds nothing false: its head is one of the validators' blocks, and its records are
    /// a prefix of theirs.
    pub fn assert_consistent(&self, light: &LightNode) {
        let honest = self.validator(1);
        if let Some(head) = light.node.head() {
            let block = honest.node.block(head.height).unwrap();
            assert_eq!(
                block.map(|block| block.header.id()),
                Some(head.block),
                "the head was never decided"
            );
        }
        for subject in [&self.lot, &self.shipment] {
            let received = light.record_ids(subject);
            let expected = honest.record_ids(subject);
            assert_eq!(
                received,
                expected[..received.len().min(expected.len())],
                "{subject} has other records"
            );
        }
    }

    /// Waits until the light node has the newest head and all records of the lot and the shipment, as the validators have them.
    pub fn assert_converges(&self, light: &LightNode) {
        let honest = self.validator(1);
        let both = [self.lot.clone(), self.shipment.clone()];
        light.node.follow(both.to_vec()).unwrap();
        let state = |node: &Node| both.clone().map(|subject| node.entry(&subject).unwrap());
        let ids = |running: &RunningNode| both.clone().map(|subject| running.record_ids(&subject));
        let holds = || {
            light.network.notify_outbox();
            light.node.head() == honest.node.head()
                && ids(&light.running) == ids(&honest)
                && state(&light.node) == state(&honest.node)
        };
        let heads = || format!("head {:?}, awaited {:?}", light.node.head(), honest.node.head());
        wait(holds, || {
            format!("{}; {:?}; {}", heads(), ids(&light.running), light.describe_peers())
        });
        assert_eq!(light.node.halt_reason(), None);
    }
}

impl Drop for Testnet {
    fn drop(&mut self) {
        // Stop in parallel, because each waits for the peers that it is serving.
        std::thread::scope(|scope| {
            for running in self.running() {
                scope.spawn(move || {
                    running.network.stop();
                    running.node.close();
                });
            }
        });
    }
}

/// A running light node.
pub struct LightNode {
    running: RunningNode,
}

impl std::ops::Deref for LightNode {
    type Target = RunningNode;

    fn deref(&self) -> &RunningNode {
        &self.running
    }
}

impl LightNode {
    pub fn stop(self) {
        self.running.stop();
    }

    /// The light node's counters for a peer.
    pub fn peer_stats(&self, peer: &ValidatorDescriptor) -> PeerStats {
        let view = self.network.status();
        let entry = view.peers.iter().find(|one| one.key == peer.node).unwrap();
        PeerStats {
            refused: entry.refused_by_us.clone(),
            failed: entry.refused_by_peer.clone(),
            points: entry.points,
            status: entry.ban_status,
        }
    }

    pub fn describe_peers(&self) -> String {
        let view = self.network.status();
        let one = |peer: &node::transport::PeerView| {
            let us = &peer.refused_by_us;
            let them = &peer.refused_by_peer;
            format!(
                "refused {us:?}, failed {them:?}, {:?}, {} points",
                peer.ban_status, peer.points
            )
        };
        view.peers.iter().map(one).collect::<Vec<_>>().join(" | ")
    }

    /// Waits until this code is counted for the peer, as a refusal or a failure.
    pub fn wait_for_code(&self, peer: &ValidatorDescriptor, code: &str) -> PeerStats {
        let holds = || {
            self.network.notify_outbox();
            self.peer_stats(peer).count(code) > 0
        };
        wait(holds, || format!("awaited {code}: {}", self.describe_peers()));
        self.peer_stats(peer)
    }
}
