//! The simulation's event queue, ordered by simulated time, and the unreliable network that feeds it.

use super::rng::SimRng;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A scheduled simulation event.
#[derive(Clone, Debug)]
pub enum SimEvent {
    /// A message arrives.
    Deliver { from: usize, to: usize, bytes: Arc<[u8]> },
    /// A machine checks its timers.
    Wake(usize),
    /// A machine starts.
    StartValidator(usize),
    /// A light node starts a sync round.
    SyncLightNode(usize),
    /// A light node starts.
    StartLightNode(usize),
    /// Authors submit their unconfirmed records.
    SubmitRecords,
    /// A fault is injected or ends.
    Fault,
}

/// Minimum and maximum latency of a healthy network, in milliseconds.
const BASE_LATENCY_MILLIS: (u64, u64) = (1, 40);

/// The pending events and the state of the simulated network.
pub struct EventQueue {
    events: BTreeMap<(u64, u64), SimEvent>,
    sequence: u64,
    /// One message in this many is dropped; 0 for none.
    pub loss: usize,
    /// One message in this many is duplicated, with the copy delayed; 0 for none.
    pub duplication: usize,
    /// Maximum latency in milliseconds.
    pub max_latency: u64,
    /// Whether messages may overtake each other; otherwise each link is FIFO, like a connection.
    pub reorders: bool,
    /// The partition of each machine; messages between partitions are dropped.
    pub partitions: Vec<u8>,
    /// Messages that were lost.
    pub lost: u64,
    /// Messages that arrived twice.
    pub duplicated: u64,
    /// When the last message of a link arrives.
    last_arrival: BTreeMap<(usize, usize), u64>,
}

impl EventQueue {
    /// A network without faults.
    pub fn new(machines: usize) -> Self {
        Self {
            events: BTreeMap::new(),
            sequence: 0,
            loss: 0,
            duplication: 0,
            max_latency: BASE_LATENCY_MILLIS.1,
            reorders: false,
            partitions: vec![0; machines],
            lost: 0,
            duplicated: 0,
            last_arrival: BTreeMap::new(),
        }
    }

    /// Ends all loss, delay and partitions.
    pub fn heal(&mut self) {
        (self.loss, self.duplication, self.max_latency, self.reorders) = (0, 0, BASE_LATENCY_MILLIS.1, false);
        self.partitions.fill(0);
    }

    /// Schedules an event at `time`, after those already scheduled for that time.
    pub fn schedule(&mut self, time: u64, event: SimEvent) {
        self.sequence += 1;
        self.events.insert((time, self.sequence), event);
    }

    /// Sends a message, subject to the current network faults.
    pub fn transmit(&mut self, rng: &mut SimRng, now: u64, from: usize, to: usize, bytes: &Arc<[u8]>) {
        if rng.one_in(self.loss) || self.partitions[from] != self.partitions[to] {
            self.lost += 1;
            return;
        }
        let arrives = || SimEvent::Deliver {
            from,
            to,
            bytes: Arc::clone(bytes),
        };
        if rng.one_in(self.duplication) {
            self.duplicated += 1;
            let again = now + rng.between(BASE_LATENCY_MILLIS.0, 10 * self.max_latency);
            self.schedule(again, arrives());
        }
        let mut due = now + rng.between(BASE_LATENCY_MILLIS.0, self.max_latency);
        if !self.reorders {
            let last = self.last_arrival.entry((from, to)).or_default();
            due = due.max(*last);
            *last = due;
        }
        self.schedule(due, arrives());
    }

    /// Pops the next event and its time.
    pub fn pop(&mut self) -> Option<(u64, SimEvent)> {
        self.events.pop_first().map(|((time, _), event)| (time, event))
    }
}
