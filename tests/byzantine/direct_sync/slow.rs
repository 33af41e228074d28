//! Tests that peers which respond slowly, but within their limits, delay no other peer.

use super::bad_responses::{MockPeer, Responder, sync_offer_to_honest_peer};
use super::{BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM};
use crate::testnet::wait;
use node::ContactStatus;
use node::transport::{Limits, Path, Reply};
use std::sync::{Arc, Condvar, Mutex};
use std::time::Duration;

/// Maximum wait at a gate that never opens; by then the test has failed.
const GATE_TIMEOUT: Duration = Duration::from_secs(120);

/// Holds back responses until the test releases them.
#[derive(Default)]
struct Gate {
    state: Mutex<GateState>,
    changed: Condvar,
}

#[derive(Default)]
struct GateState {
    /// The names of the peers that arrived, in order.
    arrivals: Vec<&'static str>,
    /// How many more may pass.
    permits: usize,
    /// The current and the peak number of waiters.
    waiting: usize,
    peak_waiting: usize,
}

impl Gate {
    /// Returns a responder that answers with an empty message once it passes the gate.
    fn responder(self: &Arc<Self>, name: &'static str) -> Responder {
        let gate = Arc::clone(self);
        Box::new(move |_| {
            gate.pass(name);
            Reply::whole(ExchangeRequest::default().to_json().into_bytes())
        })
    }

    fn pass(&self, name: &'static str) {
        let mut state = self.state.lock().unwrap();
        state.arrivals.push(name);
        state.waiting += 1;
        state.peak_waiting = state.peak_waiting.max(state.waiting);
        let closed = |state: &mut GateState| state.permits == 0;
        let (mut state, _) = self.changed.wait_timeout_while(state, GATE_TIMEOUT, closed).unwrap();
        state.permits = state.permits.saturating_sub(1);
        state.waiting -= 1;
    }

    fn open_for(&self, permits: usize) {
        self.state.lock().unwrap().permits = permits;
        self.changed.notify_all();
    }

    fn arrivals(&self) -> Vec<&'static str> {
        self.state.lock().unwrap().arrivals.clone()
    }
}

/// Limits with a timeout so long that the slow peers stay within it.
fn long_timeout_limits() -> Limits {
    let mut limits = Limits::default();
    limits.routes[Path::Exchange as usize].timeout = 2 * GATE_TIMEOUT;
    limits
}

fn exchange_status(desktop: &Desktop, listener: &MockPeer) -> ContactStatus {
    let mut talks = desktop.running().network.contact_statuses();
    talks.remove(&listener.key).unwrap_or_default()
}

#[test]
fn slow_peers_delay_no_other_peer() {
    let mut desktop = Desktop::new("desk-slow");
    desktop.set_limits(long_timeout_limits());
    let gate = Arc::<Gate>::default();
    let slow: Vec<MockPeer> = (0..4)
        .map(|_| MockPeer::start(&desktop, BYZANTINE_FIRM, gate.responder("slow")))
        .collect();
    wait(
        || gate.arrivals().len() == slow.len(),
        || format!("{:?} came", gate.arrivals()),
    );
    let _handed = sync_offer_to_honest_peer(&desktop);
    // Their responses were pending throughout: none timed out or was asked twice.
    assert_eq!(gate.arrivals().len(), slow.len());
    for one in &slow {
        let status = exchange_status(&desktop, one);
        assert!(status.last_error.is_none() && status.last_seen.is_none(), "{status:?}");
    }
    gate.open_for(usize::MAX);
    wait(
        || {
            slow.iter()
                .all(|one| exchange_status(&desktop, one).last_seen.is_some())
        },
        || format!("{:?}", desktop.running().network.contact_statuses()),
    );
}

/// Concurrent exchanges are capped by the limits; the peer that has waited longest goes next.
#[test]
fn waiting_peer_goes_before_recently_served_peer() {
    let mut desktop = Desktop::new("desk-turns");
    desktop.set_limits(Limits {
        max_exchanges: 1,
        ..long_timeout_limits()
    });
    let gate = Arc::<Gate>::default();
    let first = MockPeer::start(&desktop, BYZANTINE_FIRM, gate.responder("first"));
    wait(
        || gate.arrivals() == ["first"],
        || format!("{:?} came", gate.arrivals()),
    );
    let second = MockPeer::start(&desktop, HONEST_FIRM, gate.responder("second"));
    // Both have new data pending, while the exchange with the first is still running.
    desktop.running().network.notify_outbox();
    gate.open_for(1);
    wait(|| gate.arrivals().len() == 2, || format!("{:?} came", gate.arrivals()));
    assert_eq!(gate.arrivals(), ["first", "second"]);
    gate.open_for(usize::MAX);
    let has_responded = |one: &MockPeer| exchange_status(&desktop, one).last_seen.is_some();
    // The first is contacted again, because it may have missed the new data.
    let again = || gate.arrivals().iter().filter(|name| **name == "first").count() > 1;
    wait(
        || has_responded(&first) && has_responded(&second) && again(),
        || format!("{:?} came", gate.arrivals()),
    );
    assert_eq!(gate.state.lock().unwrap().peak_waiting, 1, "{:?}", gate.arrivals());
}
