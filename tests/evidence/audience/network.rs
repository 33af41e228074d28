//! Four validators on loopback, desktops of their members, and records signed directly.

use ledger::{
    Anchor, DeviceCertificate, Genesis, Hash, Party, Profile, Record, RecordDraft, SecretKey, Subject, Trusted,
    Validator, ValidatorSet,
};
use node::transport::{Address, Limits};
use node::{Clock, DataFolder, Network, NetworkConfig, Node, Options, Outcome, SystemClock, ValidatorDescriptor};
use serde_json::Value;
use std::net::SocketAddr;
use std::sync::Arc;
use systems::shared::stock::take_from_stock;
use systems::{Access, Payload};
use test_support::ports::reserve_address;
use test_support::{TempFolder, wait_until};

pub const OPERATORS: [&str; 4] = ["Operator 0", "Operator 1", "Operator 2", "Operator 3"];

pub fn key(name: &str) -> SecretKey {
    SecretKey::from_seed(&Hash::of(name.as_bytes()).0)
}

pub fn party(name: &str) -> Party {
    Party::of(key(name).public())
}

pub fn vote_key(name: &str) -> SecretKey {
    key(&format!("vote {name}"))
}

pub fn node_key(name: &str) -> SecretKey {
    key(&format!("node {name}"))
}

pub fn subject(subject_type: &str, owner: &str, number: &str) -> Subject {
    Subject::owned(subject_type, &party(owner), number).unwrap()
}

/// A node with its connection.
pub struct Machine {
    pub network: Network,
    pub node: Arc<Node>,
    _folder: DataFolder,
}

impl Machine {
    pub fn height(&self) -> u64 {
        self.node.head().map_or(0, |head| head.height)
    }
}

pub struct Alliance {
    pub validators: Vec<Machine>,
    pub addresses: Vec<SocketAddr>,
    pub genesis: Genesis,
    descriptors: Vec<ValidatorDescriptor>,
    pub folder: TempFolder,
}

impl Alliance {
    pub fn start() -> Self {
        let validator = |name: &str| Validator {
            key: vote_key(name).public(),
            party: party(name),
            weight: 1,
        };
        let set = ValidatorSet::new(OPERATORS.map(validator).to_vec()).unwrap();
        let clock = ledger::Clock::System;
        let now = SystemClock.now();
        let addresses: Vec<SocketAddr> = OPERATORS.iter().map(|_| reserve_address()).collect();
        let descriptors = OPERATORS.iter().zip(&addresses).map(|(name, address)| {
            let vote = vote_key(name).public();
            let node = node_key(name).public();
            ValidatorDescriptor::new(
                (*name).to_owned(),
                party(name),
                vote,
                node,
                vec![Address::from(*address)],
            )
        });
        let mut alliance = Self {
            validators: Vec::new(),
            descriptors: descriptors.collect(),
            addresses,
            genesis: Genesis::new("Rail lane", Profile::Alliance, clock, now, [3; 16], set).unwrap(),
            folder: TempFolder::new("audience"),
        };
        for (at, name) in OPERATORS.into_iter().enumerate() {
            let folder = DataFolder::open(alliance.folder.path().join(name)).unwrap();
            Node::prepare(&folder, &alliance.genesis).unwrap();
            let machine = alliance.run(name, folder, Some(alliance.addresses[at]));
            alliance.validators.push(machine);
        }
        alliance
    }

    /// A firm's light node, once it has the newest block.
    pub fn desktop(&self, name: &str) -> Machine {
        let folder = DataFolder::open(self.folder.path().join(name)).unwrap();
        Node::prepare_light(&folder, &Trusted::from_anchor(&Anchor::of(self.genesis.clone()))).unwrap();
        let desktop = self.run(name, folder, None);
        wait_until("a desktop catches up", || {
            desktop.height() >= self.validators[0].height()
        });
        desktop
    }

    fn run(&self, name: &str, folder: DataFolder, listen: Option<SocketAddr>) -> Machine {
        let options = Options {
            views: false,
            ..Options::new(listen.map(|_| vote_key(name)), Arc::new(SystemClock))
        };
        let node = Arc::new(Node::open_with(&folder, options).unwrap());
        let device = DeviceCertificate::issue(
            node.network(),
            party(name),
            node_key(name).public(),
            [9; 32],
            &key(name),
        );
        let config = NetworkConfig {
            key: node_key(name),
            listen,
            validators: self.descriptors.clone(),
            party: None,
            device: Some(device),
            proxy: None,
            workers: 1,
            limits: Limits::default(),
        };
        Machine {
            network: Network::start(&node, config).unwrap(),
            node,
            _folder: folder,
        }
    }

    /// Signs a record against the confirmed states.
    pub fn sign(&self, author: &str, kind: &str, body: Value) -> Record {
        let payload = Payload::parse(&format!("{kind}.1").parse().unwrap(), &body.to_string()).unwrap();
        let entry = |subject: &Subject| self.validators[0].node.entry(subject).unwrap();
        let subscribers = |subject: &Subject| Some(entry(subject)?.state.subscribers().to_vec());
        let access = payload
            .access_set_with_subscribers(&party(author), subscribers)
            .unwrap();
        let access = take_from_stock(access, &party(author), &payload).unwrap();
        let exclusive = access.writes.iter().filter(|write| write.access == Access::Exclusive);
        let turns = exclusive.map(|write| {
            (
                write.subject.clone(),
                entry(&write.subject).map_or(0, |known| known.turn),
            )
        });
        let now = SystemClock.now();
        let draft = RecordDraft {
            network: self.genesis.network(),
            kind: payload.kind(),
            party: party(author),
            subjects: access.subjects(),
            reads: access.reads.clone(),
            seen: turns.collect(),
            refers: access.refers.clone(),
            claimed: now,
            until: now.plus_millis(3_600_000),
            nonce: node::random().unwrap(),
            body: payload.body(),
            commits: Vec::new(),
        };
        draft.sign(&key(author)).unwrap()
    }

    /// Confirms records and waits until all validators have them.
    #[track_caller]
    pub fn confirm(&self, records: Vec<Record>) {
        let mut newest = 0;
        for receipt in self.validators[0].node.submit(records).unwrap() {
            let Outcome::Confirmed { height, .. } = receipt.outcome else {
                panic!("{:?}", receipt.outcome);
            };
            newest = newest.max(height);
        }
        wait_until("all validators have the block", || {
            self.validators.iter().all(|validator| validator.height() >= newest)
        });
    }

    #[track_caller]
    pub fn submit(&self, author: &str, kind: &str, body: Value) {
        self.confirm(vec![self.sign(author, kind, body)]);
    }
}
