//! Test fixture: a desktop node that cannot reach any validator, with its contacts.

use super::author::RecordSigner;
use super::exchange_client::{ExchangeClient, ExchangeRequest};
use crate::testnet::{RunningNode, Testnet, wait};
use ledger::{Hash, PublicKey, Record, SecretKey, Subject};
use node::transport::{Address, Limits};
use node::{Contact, DataFolder, Head, NetworkConfig, Node, Options, SystemClock, ValidatorDescriptor};
use std::net::Ipv4Addr;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use test_support::TempFolder;

/// The desktop's own firm, by its index in the generated traffic.
pub const OWN_FIRM: usize = 1;
/// The Byzantine peer's firm.
pub const BYZANTINE_FIRM: usize = 0;
/// An honest peer's firm.
pub const HONEST_FIRM: usize = 2;
/// A firm that is not a contact.
pub const THIRD_PARTY: usize = 3;

/// A snapshot of everything that an attack could change.
#[derive(Debug, PartialEq)]
pub struct DesktopSnapshot {
    pub outbox: Vec<Hash>,
    /// Pairs of a record and a peer node that also stores it.
    pub held_by_peers: Vec<(Hash, PublicKey)>,
    pub conflicts: Vec<Hash>,
    pub rejected: Vec<Hash>,
    pub head: Option<Head>,
}

/// The desktop under test.
pub struct Desktop {
    pub world: Arc<Testnet>,
    folder: TempFolder,
    key: [u8; 32],
    running: Option<RunningNode>,
    contacts: Mutex<Vec<Contact>>,
    numbers: AtomicU64,
    limits: Limits,
}

/// Starts a desktop's node on loopback, syncing from the given validators.
fn start_node(
    world: &Testnet,
    folder: &Path,
    key: [u8; 32],
    validators: Vec<ValidatorDescriptor>,
    limits: Limits,
) -> RunningNode {
    let folder = DataFolder::open(folder).unwrap();
    let key = SecretKey::from_seed(&key);
    let membership = NetworkConfig {
        device: Some(world.certificate(OWN_FIRM, key.public())),
        key,
        listen: Some((Ipv4Addr::LOCALHOST, 0).into()),
        validators,
        party: Some(world.parties[OWN_FIRM]),
        workers: 1,
        limits,
        proxy: None,
    };
    RunningNode::start(folder, Options::new(None, Arc::new(SystemClock)), membership)
}

impl Desktop {
    /// Creates a desktop in the alliance that the tests share.
    pub fn new(name: &str) -> Self {
        Self::in_world(&Testnet::shared(), name)
    }

    /// Creates a desktop that has synced the firms and their products and is now offline.
    pub fn in_world(world: &Arc<Testnet>, name: &str) -> Self {
        let folder = TempFolder::new(name);
        let data_folder = DataFolder::open(&folder.0).unwrap();
        Node::prepare_light(&data_folder, &world.anchor()).unwrap();
        drop(data_folder);
        let mut desktop = Self {
            world: Arc::clone(world),
            folder,
            key: node::random().unwrap(),
            running: None,
            contacts: Mutex::default(),
            numbers: AtomicU64::new(0),
            limits: Limits::default(),
        };
        desktop.open_online();
        desktop.sync_firms();
        desktop.close();
        desktop.open_offline();
        desktop
    }

    /// Goes online until these subjects are synced, then offline again.
    pub fn sync_subjects(&mut self, subjects: &[Subject]) {
        self.close();
        self.open_online();
        self.node().follow(subjects.to_vec()).unwrap();
        let count = |node: &Node, subject: &Subject| node.entry(subject).unwrap().map(|entry| entry.count);
        let honest = self.world.validator(1);
        let is_synced = || {
            self.running().network.notify_outbox();
            subjects
                .iter()
                .all(|one| count(self.node(), one) == count(&honest.node, one))
        };
        wait(is_synced, || format!("{:?}", self.node().head()));
        self.close();
        self.open_offline();
    }

    /// Syncs the latest header and the subjects needed to validate the test firms' goods.
    pub fn sync_firms(&self) {
        let known: Vec<Subject> = [BYZANTINE_FIRM, OWN_FIRM, HONEST_FIRM, THIRD_PARTY]
            .into_iter()
            .flat_map(|firm| self.firm_subjects(firm))
            .collect();
        self.node().follow(known.clone()).unwrap();
        let honest = self.world.validator(1);
        let is_synced = || {
            self.running().network.notify_outbox();
            self.node().head() == honest.node.head()
                && known.iter().all(|one| self.node().entry(one).unwrap().is_some())
        };
        wait(is_synced, || format!("{:?}", self.node().head()));
    }

    fn firm_subjects(&self, firm: usize) -> [Subject; 2] {
        let party = self.world.parties[firm];
        let product = format!("product:{party}:DUVET-220").parse().unwrap();
        [Subject::party(&party), product]
    }

    pub fn folder(&self) -> &Path {
        &self.folder.0
    }

    pub const fn secret(&self) -> &[u8; 32] {
        &self.key
    }

    /// Starts the node without a reachable validator.
    pub fn open_offline(&mut self) {
        self.start(Vec::new());
    }

    /// Starts the node with a reachable validator.
    pub fn open_online(&mut self) {
        self.start(vec![self.world.descriptors[1].clone()]);
    }

    fn start(&mut self, validators: Vec<ValidatorDescriptor>) {
        let running = start_node(&self.world, &self.folder.0, self.key, validators, self.limits.clone());
        running
            .network
            .set_contacts(self.contacts.lock().unwrap().clone())
            .unwrap();
        self.running = Some(running);
    }

    pub fn close(&mut self) {
        if let Some(running) = self.running.take() {
            running.stop();
        }
    }

    /// Restarts the node with other limits.
    pub fn set_limits(&mut self, limits: Limits) {
        self.limits = limits;
        self.restart();
    }

    pub fn restart(&mut self) {
        self.close();
        self.open_offline();
    }

    pub fn running(&self) -> &RunningNode {
        self.running.as_ref().unwrap()
    }

    pub fn node(&self) -> &Arc<Node> {
        &self.running().node
    }

    /// The desktop's key and listening address.
    pub fn descriptor(&self) -> ValidatorDescriptor {
        let address = self.running().network.address().unwrap();
        self.descriptor_at(Address::from(address))
    }

    /// Like `descriptor`, with another address.
    pub fn descriptor_at(&self, address: Address) -> ValidatorDescriptor {
        let key = SecretKey::from_seed(&self.key).public();
        ValidatorDescriptor::new(
            "Desktop".to_owned(),
            self.world.parties[OWN_FIRM],
            key,
            key,
            vec![address],
        )
    }

    /// Creates a client-only peer of a firm and adds it as a contact.
    pub fn new_contact(&self, firm: usize) -> ExchangeClient {
        let peer = ExchangeClient::new(self);
        self.add_contact(peer.key, firm, Vec::new());
        peer
    }

    /// Adds a node key as a contact of a firm.
    pub fn add_contact(&self, node: PublicKey, firm: usize, addresses: Vec<Address>) {
        let mut contacts = self.contacts.lock().unwrap();
        contacts.retain(|one| one.node != node);
        contacts.push(Contact {
            addresses,
            node,
            party: self.world.parties[firm],
        });
        self.running().network.set_contacts(contacts.clone()).unwrap();
    }

    /// Removes a contact.
    pub fn remove_contact(&self, node: &PublicKey) {
        let mut contacts = self.contacts.lock().unwrap();
        contacts.retain(|one| one.node != *node);
        self.running().network.set_contacts(contacts.clone()).unwrap();
    }

    /// Creates a peer that is not a contact.
    pub fn unknown_peer(&self) -> ExchangeClient {
        ExchangeClient::new(self)
    }

    /// Submits records as the desktop's user and waits until they are in the outbox.
    pub fn submit(&self, records: &[Record]) {
        // Do not wait for receipts: no validator is reachable.
        drop(self.node().submit_batch(records.to_vec()).unwrap());
        let waits = || {
            let outbox = self.snapshot().outbox;
            records.iter().all(|record| outbox.contains(&record.id()))
        };
        wait(waits, || format!("it is not signed: {:?}", self.snapshot()));
    }

    pub fn snapshot(&self) -> DesktopSnapshot {
        let node = self.node();
        let ids = |records: Vec<Record>| records.iter().map(Record::id).collect();
        DesktopSnapshot {
            outbox: ids(node.outbox().unwrap()),
            held_by_peers: node
                .peer_copies()
                .unwrap()
                .into_iter()
                .map(|held| (held.id, held.node))
                .collect(),
            conflicts: node
                .conflicting_records()
                .unwrap()
                .iter()
                .map(|conflict| conflict.record.id())
                .collect(),
            rejected: node
                .rejected_records()
                .unwrap()
                .iter()
                .map(|rejected| rejected.record.id())
                .collect(),
            head: node.head(),
        }
    }

    /// Number of refusals of a peer under an error code.
    pub fn refusal_count(&self, node: &PublicKey, code: &str) -> u64 {
        let view = self.running().network.status();
        let peer = view.peers.iter().find(|peer| peer.key == *node);
        peer.and_then(|peer| peer.refused_by_us.get(code).copied()).unwrap_or(0)
    }

    /// Describes a peer's status and the network faults, for failure messages.
    pub fn describe_peer(&self, node: &PublicKey) -> String {
        let view = self.running().network.status();
        let peer = view.peers.iter().find(|peer| peer.key == *node);
        format!("{peer:?}; {:?}", view.faults)
    }

    /// Returns an unused shipment number.
    pub fn next_shipment_number(&self) -> String {
        format!("{}", self.numbers.fetch_add(1, Ordering::SeqCst) + 100)
    }

    /// Asserts that direct sync still works: an honest peer sends an offer, the desktop accepts it, and both end up
    /// with both records.
    pub fn assert_still_syncs(&self) {
        self.assert_still_syncs_with(&self.new_contact(HONEST_FIRM));
    }

    pub fn assert_still_syncs_with(&self, honest: &ExchangeClient) {
        let mut author = RecordSigner::new(&self.world);
        let records = author.pack_and_offer(HONEST_FIRM, OWN_FIRM, &self.next_shipment_number());
        let ids: Vec<Hash> = records.iter().map(Record::id).collect();
        let answer = honest.send(&ExchangeRequest::from_records(&records)).unwrap();
        assert_eq!((&answer.have, &answer.not_kept.len()), (&ids, &0), "{answer:?}");
        let accepted = author.accept_offer(OWN_FIRM, &records[3]);
        self.submit(std::slice::from_ref(&accepted));
        let answer = honest.send(&ExchangeRequest::default()).unwrap();
        assert!(answer.record_ids().contains(&accepted.id()), "{answer:?}");
        let have = ExchangeRequest {
            have: vec![accepted.id()],
            ..ExchangeRequest::default()
        };
        honest.send(&have).unwrap();
        let state = self.snapshot();
        assert!(ids.iter().chain([&accepted.id()]).all(|id| state.outbox.contains(id)));
        assert!(state.held_by_peers.contains(&(accepted.id(), honest.key)), "{state:?}");
    }
}

impl Drop for Desktop {
    fn drop(&mut self) {
        if let Some(running) = self.running.take() {
            running.network.stop();
            running.node.close();
        }
    }
}
