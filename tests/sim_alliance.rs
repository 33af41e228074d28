//! Runs an alliance in one thread: real node drivers on real folders, with a simulated network and clock.

use bench::traffic::Traffic;
use ledger::{
    Clock as GenesisClock, Genesis, Hash, Profile, PublicKey, Record, SecretKey, Time, Validator, ValidatorSet,
};
use node::Clock;
use node::sans_io::{
    BftAction, BftEvent, Candidate, Driver, DriverConfig, Message, Now, PeerMessage, Recipient, Timeouts,
};
use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Four validators tolerate one fault.
pub const VALIDATOR_COUNT: usize = 4;
/// 2026-09-21T14:13:20Z.
const START_MILLIS: i64 = 1_790_000_000_000;
/// Upper bound for awaited events, in simulated milliseconds.
const TIMEOUT_MILLIS: u64 = 600_000;

/// The simulated time, in milliseconds since the founding.
#[derive(Clone, Default)]
struct SimClock(Arc<AtomicU64>);

impl SimClock {
    fn millis(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

impl Clock for SimClock {
    fn now(&self) -> Time {
        let passed = i64::try_from(self.millis()).unwrap();
        Time::from_millis(START_MILLIS + passed).unwrap()
    }
}

/// A validator's vote key.
#[must_use]
pub fn vote_key(at: usize) -> SecretKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 10; 32])
}

fn node_id(at: usize) -> PublicKey {
    SecretKey::from_seed(&[u8::try_from(at).unwrap() + 110; 32]).public()
}

/// A generator of the validators' companies' records, signed for this network.
#[must_use]
pub fn traffic_generator(network: Hash) -> Traffic {
    Traffic::new(network, Time::from_millis(START_MILLIS).unwrap(), 1).unwrap()
}

/// The alliance's genesis document.
#[must_use]
pub fn alliance_genesis() -> Genesis {
    // The parties do not depend on the network, so they are known before it.
    let parties = traffic_generator(Hash::of(b"")).operators(VALIDATOR_COUNT);
    let set = parties.into_iter().enumerate().map(|(at, party)| Validator {
        key: vote_key(at).public(),
        party,
        weight: 1,
    });
    let set = ValidatorSet::new(set.collect()).unwrap();
    let start = Time::from_millis(START_MILLIS).unwrap();
    Genesis::new("Power", Profile::Alliance, GenesisClock::Simulated, start, [3; 16], set).unwrap()
}

/// A validator's folder, relative to the root folder.
#[must_use]
pub fn validator_folder(at: usize) -> String {
    format!("v{at}")
}

/// An externally visible event.
pub enum SimEvent<'a> {
    /// A validator sends a message.
    MessageSent(usize, &'a PeerMessage),
    /// A validator stores a block.
    BlockStored {
        /// The validator's index.
        by: usize,
        /// Height of the block.
        height: u64,
        /// BlockId.
        block: Hash,
    },
}

/// A message's sender, recipient and bytes.
type Envelope = (usize, usize, Vec<u8>);

/// The validators, some of which may be stopped, and the messages in flight between them.
pub struct Alliance<'a> {
    root: PathBuf,
    clock: SimClock,
    drivers: Vec<Option<(Driver, u64)>>,
    in_flight: VecDeque<Envelope>,
    observer: Box<dyn FnMut(SimEvent<'_>) + 'a>,
    drop_filter: fn(usize, &PeerMessage) -> bool,
    /// The timeouts of the validators that are started from now on.
    pub timeouts: Timeouts,
    /// How many milliseconds each validator's proposals take to arrive.
    pub proposal_delays: [u64; VALIDATOR_COUNT],
    /// Those proposals, by their time of arrival.
    delayed: BTreeMap<u64, Vec<Envelope>>,
}

impl<'a> Alliance<'a> {
    /// Creates an alliance with no validator running, at `since` milliseconds after the founding.
    pub fn new(root: &Path, since: u64, observer: impl FnMut(SimEvent<'_>) + 'a) -> Self {
        Self {
            root: root.to_path_buf(),
            clock: SimClock(Arc::new(AtomicU64::new(since))),
            drivers: (0..VALIDATOR_COUNT).map(|_| None).collect(),
            in_flight: VecDeque::new(),
            observer: Box::new(observer),
            drop_filter: |_, _| false,
            timeouts: Timeouts::default(),
            proposal_delays: [0; VALIDATOR_COUNT],
            delayed: BTreeMap::new(),
        }
    }

    /// Drops every message for which `lost(recipient, message)` is true.
    pub fn drop_messages(&mut self, lost: fn(usize, &PeerMessage) -> bool) {
        self.drop_filter = lost;
    }

    /// Milliseconds since the founding.
    #[must_use]
    pub fn millis(&self) -> u64 {
        self.clock.millis()
    }

    /// Opens a validator.
    pub fn start(&mut self, at: usize) {
        let driver = Driver::open(DriverConfig {
            folder: self.root.join(validator_folder(at)),
            vote_key: Some(Arc::new(vote_key(at))),
            clock: Arc::new(self.clock.clone()),
            failpoint: None,
            timeouts: self.timeouts,
            follow_only: false,
        });
        self.drivers[at] = Some((driver.unwrap(), self.millis()));
    }

    /// Stops one validator.
    pub fn stop_one(&mut self, at: usize) {
        self.drivers[at] = None;
    }

    /// Stops all validators cleanly.
    pub fn stop_all(&mut self) {
        self.drivers.iter_mut().for_each(|driver| *driver = None);
    }

    /// Returns a validator's driver mutably, to serve light-client requests.
    pub fn driver_mut(&mut self, at: usize) -> &mut Driver {
        &mut self.drivers[at].as_mut().unwrap().0
    }

    /// Returns a running validator's driver.
    #[must_use]
    pub fn driver(&self, at: usize) -> &Driver {
        &self.drivers[at].as_ref().unwrap().0
    }

    /// Returns whether a validator has the record in a block.
    #[must_use]
    pub fn has_record(&self, at: usize, record: &Record) -> bool {
        let driver = self.driver(at);
        (1..=driver.height())
            .rev()
            .any(|height| driver.records(height).unwrap().contains(record))
    }

    /// Submits records to a validator.
    pub fn submit(&mut self, at: usize, records: &[Record]) {
        let candidates = records.iter().map(|record| Arc::new(Candidate::parse(record.clone())));
        let event = BftEvent::Records {
            from: None,
            candidates: candidates.collect(),
        };
        self.handle(at, event);
    }

    /// Runs the simulation until the condition holds.
    pub fn run_until(&mut self, awaited: &str, condition: impl Fn(&Self) -> bool) {
        let last = self.millis() + TIMEOUT_MILLIS;
        while !condition(self) {
            assert!(self.millis() < last, "{awaited} timed out");
            self.step();
        }
    }

    /// Delivers all messages in flight and their responses, without advancing time.
    pub fn deliver_all(&mut self) {
        while !self.in_flight.is_empty() {
            self.step();
        }
    }

    /// Delivers the next message or, if there is none, advances time to the next wake-up.
    pub fn step(&mut self) {
        if let Some((from, to, bytes)) = self.in_flight.pop_front() {
            return self.deliver(from, to, &bytes);
        }
        let wakes = (0..VALIDATOR_COUNT).filter_map(|at| Some((self.next_wake(at)?, at)));
        let (wake, at) = wakes.min().unwrap();
        if let Some(due) = self.delayed.first_entry().filter(|due| *due.key() <= wake) {
            self.clock.0.store(*due.key(), Ordering::Relaxed);
            return self.in_flight.extend(due.remove());
        }
        self.clock.0.store(wake, Ordering::Relaxed);
        self.handle(at, BftEvent::Tick);
    }

    fn now(&self, started: u64) -> Now {
        Now {
            time: self.clock.now(),
            millis: self.millis() - started,
        }
    }

    fn next_wake(&self, at: usize) -> Option<u64> {
        let (driver, started) = self.drivers[at].as_ref()?;
        let now = self.now(*started);
        let rest = driver
            .next_wake(now)
            .map_or(1_000, |wake| wake.saturating_sub(now.millis));
        Some(self.millis() + rest.clamp(1, 1_000))
    }

    /// Hands a validator a message from another.
    pub fn deliver(&mut self, from: usize, to: usize, bytes: &[u8]) {
        let read = |records: Vec<Record>| -> Vec<Arc<Candidate>> {
            records
                .into_iter()
                .map(|record| Arc::new(Candidate::parse(record)))
                .collect()
        };
        let event = match PeerMessage::parse(bytes).unwrap() {
            PeerMessage::Records(records) => BftEvent::Records {
                from: Some(node_id(from)),
                candidates: read(records),
            },
            PeerMessage::Block(decided) => BftEvent::Block {
                from: node_id(from),
                header: Box::new(decided.header),
                certificate: decided.certificate,
                candidates: read(decided.records),
                signatures_valid: true,
            },
            message => BftEvent::Message {
                from: node_id(from),
                message,
            },
        };
        self.handle(to, event);
    }

    fn handle(&mut self, at: usize, event: BftEvent) {
        let Some((driver, started)) = &mut self.drivers[at] else {
            return; // the validator is stopped
        };
        let started = *started;
        let before = driver.height();
        let now = Now {
            time: self.clock.now(),
            millis: self.clock.millis() - started,
        };
        let actions = driver.handle(now, event);
        assert_eq!(driver.halt, None, "validator {at}");
        let after = driver.height();
        if after != before {
            driver.update_mode(now).unwrap();
            let block = driver.block(after).unwrap().unwrap().header.id();
            (self.observer)(SimEvent::BlockStored {
                by: at,
                height: after,
                block,
            });
        }
        for action in actions {
            match action {
                BftAction::Send(to, message) => self.send(at, to, &message),
                BftAction::Offence(proof) => panic!("{at} reports that {} voted twice", proof.key()),
                BftAction::Blame(who, reason) => panic!("{at} blames {who}: {reason}"),
                BftAction::Settled(_) => {}
            }
        }
    }

    fn send(&mut self, at: usize, to: Recipient, message: &PeerMessage) {
        (self.observer)(SimEvent::MessageSent(at, message));
        let others = (0..VALIDATOR_COUNT).filter(|other| *other != at);
        let to = others.filter(|other| match to {
            Recipient::All => true,
            Recipient::One(one) => node_id(*other) == one,
        });
        let to = to.filter(|to| !(self.drop_filter)(*to, message));
        let sent = to.map(|to| (at, to, message.to_bytes()));
        let delay = self.proposal_delays[at];
        if delay > 0 && matches!(message, PeerMessage::Engine(Message::Proposal(_))) {
            self.delayed
                .entry(self.clock.millis() + delay)
                .or_default()
                .extend(sent);
        } else {
            self.in_flight.extend(sent);
        }
    }
}
