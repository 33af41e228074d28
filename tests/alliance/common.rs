//! Test harness that runs real validators, each with its own data folder and threads, over HTTPS on loopback.

use bench::traffic::{Traffic, build_payload};
use ledger::{Clock as GenesisClock, Genesis, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::transport::{Address, Limits};
use node::{Clock, DataFolder, Invitation, Network, NetworkConfig, Node, Options, SystemClock, ValidatorDescriptor};
use serde_json::json;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use test_support::TempFolder;
use test_support::ports::reserve_address;

/// The polling interval when waiting for a condition.
pub const POLL_INTERVAL: Duration = Duration::from_millis(5);

pub fn vote_key(at: usize) -> SecretKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 10; 32])
}

pub fn node_key(at: usize) -> SecretKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 110; 32])
}

/// A running node with its network.
pub struct RunningNode {
    pub node: Arc<Node>,
    pub network: Network,
    _folder: DataFolder,
}

impl RunningNode {
    pub const fn new(node: Arc<Node>, network: Network, folder: DataFolder) -> Self {
        Self {
            node,
            network,
            _folder: folder,
        }
    }

    pub fn height(&self) -> u64 {
        self.node.head().map_or(0, |head| head.height)
    }

    pub fn stop(self) {
        self.network.stop();
        self.node.close();
    }
}

/// An alliance of validators on this machine.
pub struct Alliance {
    folder: TempFolder,
    pub genesis: Genesis,
    pub descriptors: Vec<ValidatorDescriptor>,
    pub validators: Vec<Option<RunningNode>>,
    pub traffic: Traffic,
}

impl Alliance {
    pub fn create(name: &str, count: usize) -> Self {
        let now = SystemClock.now();
        let validator = |at: usize, party| Validator {
            key: vote_key(at).public(),
            party,
            weight: 1,
        };
        // The parties do not depend on the network, so they are known before it.
        let parties = Traffic::new(ledger::Hash::of(b""), now, 1).unwrap().operators(count);
        let set = parties
            .iter()
            .enumerate()
            .map(|(at, party)| validator(at, *party))
            .collect();
        let set = ValidatorSet::new(set).unwrap();
        let genesis = Genesis::new(name, Profile::Alliance, GenesisClock::System, now, [3; 16], set).unwrap();
        let descriptors =
            std::iter::repeat_with(reserve_address)
                .zip(&parties)
                .enumerate()
                .map(|(at, (address, party))| {
                    let vote = vote_key(at).public();
                    let node = node_key(at).public();
                    ValidatorDescriptor::new(format!("V{at}"), *party, vote, node, vec![Address::from(address)])
                });
        let mut alliance = Self {
            folder: TempFolder::new(name),
            traffic: Traffic::new(genesis.network(), now, 1).unwrap(),
            descriptors: descriptors.collect(),
            genesis,
            validators: Vec::new(),
        };
        for at in 0..count {
            let folder = DataFolder::open(alliance.path(at)).unwrap();
            Node::prepare(&folder, &alliance.genesis).unwrap();
            alliance.invitation().save(folder.path()).unwrap();
            drop(folder);
            alliance.validators.push(None);
            alliance.start(at);
        }
        alliance
    }

    /// The invitation that every data folder stores.
    pub fn invitation(&self) -> Invitation {
        Invitation::new(self.genesis.clone(), self.descriptors.clone())
    }

    /// Votes in a further validator, which never votes itself, and returns its node key. Only a validator is sent whole
    /// blocks.
    pub fn vote_in_follower(&mut self) -> SecretKey {
        let at = self.descriptors.len();
        let party = self.traffic.operators(at + 1)[at];
        let vote = vote_key(at).public();
        let mut sign = |operator: usize, kind: &str, body| {
            let payload = build_payload(kind, body).unwrap();
            self.traffic.sign(operator, &payload).unwrap()
        };
        let change = json!({ "changes": [{ "key": vote, "party": party, "weight": 1 }], "reason": "as agreed" });
        let proposal = sign(0, "alliance.validators-proposed.1", change);
        let approval = json!({ "proposal": proposal.id(), "approve": true });
        let votes = [1, 2].map(|operator| sign(operator, "alliance.validators-voted.1", approval.clone()));
        self.submit_and_confirm(0, vec![proposal]);
        self.submit_and_confirm(0, votes.into());
        let node = node_key(at).public();
        let addresses = vec![Address::from(reserve_address())];
        let mut descriptors = self.descriptors.clone();
        descriptors.push(ValidatorDescriptor::new(format!("V{at}"), party, vote, node, addresses));
        for running in self.running() {
            running.network.set_validators(&descriptors).unwrap();
        }
        node_key(at)
    }

    /// Prepares the data folder of a full node that does not vote.
    pub fn prepare_full_node(&self, name: &str) -> PathBuf {
        let path = self.folder.0.join(name);
        let folder = DataFolder::open(&path).unwrap();
        self.invitation().save(&path).unwrap();
        Node::prepare(&folder, &self.genesis).unwrap();
        path
    }

    /// Runs the validator that was voted in until it has this height, and stops it.
    pub fn sync_full_node(&self, path: &std::path::Path, height: u64) {
        let folder = DataFolder::open(path).unwrap();
        node::recreate_missing_ledger(&folder).unwrap();
        let options = Options {
            follow_only: true,
            ..Options::new(None, Arc::new(SystemClock))
        };
        let node = Arc::new(Node::open_with(&folder, options).unwrap());
        let membership = NetworkConfig {
            key: node_key(self.descriptors.len()),
            listen: None,
            validators: self.descriptors.clone(),
            party: None,
            device: None,
            workers: 1,
            limits: Limits::default(),
            proxy: None,
        };
        let network = Network::start(&node, membership).unwrap();
        let running = RunningNode {
            node,
            network,
            _folder: folder,
        };
        let started = std::time::Instant::now();
        while running.height() < height {
            assert!(
                started.elapsed() < test_support::TIMEOUT,
                "it stays at {}",
                running.height()
            );
            std::thread::park_timeout(POLL_INTERVAL);
        }
        running.stop();
    }

    pub fn path(&self, at: usize) -> PathBuf {
        self.folder.0.join(format!("v{at}"))
    }

    /// Starts a validator from whatever remains of its folder.
    pub fn start(&mut self, at: usize) {
        self.start_among(at, self.descriptors.clone());
    }

    /// Starts a node that knows these validators; if it is not among them it does not listen.
    pub fn start_among(&mut self, at: usize, descriptors: Vec<ValidatorDescriptor>) {
        let folder = DataFolder::open(self.path(at)).unwrap();
        node::recreate_missing_ledger(&folder).unwrap();
        let options = Options {
            views: false,
            ..Options::new(Some(vote_key(at)), Arc::new(SystemClock))
        };
        let node = Arc::new(Node::open_with(&folder, options).unwrap());
        let own = descriptors
            .iter()
            .find(|descriptor| descriptor.node == node_key(at).public());
        let membership = NetworkConfig {
            key: node_key(at),
            listen: own.and_then(|descriptor| descriptor.addresses[0].to_string().parse().ok()),
            validators: descriptors,
            party: None,
            device: None,
            workers: 1,
            limits: Limits::default(),
            proxy: None,
        };
        let network = Network::start(&node, membership).unwrap();
        self.validators[at] = Some(RunningNode {
            node,
            network,
            _folder: folder,
        });
    }

    pub fn stop(&mut self, at: usize) {
        self.validators[at].take().unwrap().stop();
    }

    pub fn running(&self) -> impl Iterator<Item = &RunningNode> {
        self.validators.iter().flatten()
    }

    /// Submits at one validator and waits until all of it is confirmed.
    pub fn submit_and_confirm(&self, at: usize, records: Vec<Record>) {
        let receipts = self.validators[at].as_ref().unwrap().node.submit(records).unwrap();
        for receipt in receipts {
            assert!(
                matches!(receipt.outcome, node::Outcome::Confirmed { .. }),
                "{}: {:?}",
                receipt.id,
                receipt.outcome
            );
        }
    }

    /// Waits until all running validators have the same height, at least `min_height`, and returns it.
    pub fn wait_for_same_height(&self, min_height: u64) -> u64 {
        let started = std::time::Instant::now();
        loop {
            let heights: Vec<u64> = self.running().map(RunningNode::height).collect();
            let low = heights.iter().min().copied();
            let high = heights.iter().max().copied();
            if low == high && low >= Some(min_height) {
                return low.unwrap_or(0);
            }
            assert!(
                started.elapsed() < test_support::TIMEOUT,
                "heights stay {heights:?}, awaited {min_height}"
            );
            std::thread::park_timeout(POLL_INTERVAL);
        }
    }
}
