//! The sealed mailbox at the validators (`docs/protocol.md`, section 24): the server, and the thread that keeps one
//! courier for each validator and checks what they have collected.

pub mod client;
mod courier;
mod deposit;
mod directory;
mod schedule;
pub mod server;
pub mod wire;

use super::validators::ValidatorDirectory;
use crate::error::{NodeError, Result};
use crate::runtime::Node;
use client::{Link, MailboxClient};
use courier::Courier;
use std::sync::{Arc, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use tracing::warn;

/// The interval at which changes of the validator set are noticed.
const IDLE_INTERVAL: Duration = Duration::from_secs(2);
/// The shortest interval at which waiting fields are compared with the ledger.
const WAITING_INTERVAL: Duration = Duration::from_millis(100);
/// The pause after such a comparison is this many times its duration, so that junk cannot occupy a core.
const WAITING_PAUSE_FACTOR: u32 = 20;

struct Supervisor {
    node: Weak<Node>,
    client: Arc<MailboxClient>,
    validators: Arc<ValidatorDirectory>,
    couriers: Vec<JoinHandle<()>>,
}

/// Starts the supervising thread, which ends its couriers when `client.signal` is stopped.
pub fn start(
    node: Weak<Node>,
    client: Arc<MailboxClient>,
    validators: Arc<ValidatorDirectory>,
) -> Result<JoinHandle<()>> {
    let supervisor = Supervisor {
        node,
        client,
        validators,
        couriers: Vec::new(),
    };
    let thread = std::thread::Builder::new().name("mailbox".to_owned());
    (thread.spawn(move || supervisor.run())).map_err(NodeError::io("start the thread mailbox"))
}

impl Supervisor {
    fn run(mut self) {
        let mut delay = Duration::ZERO;
        while self.client.signal.wait(delay) {
            let Some(node) = self.node.upgrade() else { break };
            delay = self.step(&node).unwrap_or_else(|error| {
                // Only the code: the message could quote a private value.
                warn!(code = error.code(), "failed to process mail");
                IDLE_INTERVAL
            });
        }
        self.client.all_links().iter().for_each(|link| link.signal.stop());
        for courier in self.couriers {
            // A panicked thread has already reported its panic.
            let _ended = courier.join();
        }
    }

    /// Returns the time to wait.
    fn step(&mut self, node: &Node) -> Result<Duration> {
        self.update_couriers(node)?;
        let client = &self.client;
        let started = Instant::now();
        if client.mail.admit_waiting(node)? {
            client.on_queued(true);
            // A contact's record may have waited for its price.
            client.release(node)?;
            return Ok(Duration::ZERO);
        }
        let pause = (started.elapsed() * WAITING_PAUSE_FACTOR).max(WAITING_INTERVAL);
        Ok(match (client.mail.backfill(node)?, client.mail.has_waiting()) {
            (true, _) => Duration::ZERO,
            (false, true) => pause,
            (false, false) => IDLE_INTERVAL,
        })
    }

    /// Keeps one courier for each validator in force whose address we know.
    fn update_couriers(&mut self, node: &Node) -> Result<()> {
        let set = node.validators_of(u64::MAX)?;
        let mut peers = self.validators.node_keys();
        peers.retain(|vote, _| set.get(vote).is_some());
        for link in self.client.all_links() {
            if peers.get(&link.vote) == Some(&link.peer) {
                peers.remove(&link.vote);
            } else {
                link.signal.stop();
                self.client.links.lock().remove(&link.vote);
                self.client.forget_acknowledgements(&link.vote);
            }
        }
        self.couriers.retain(|courier| !courier.is_finished());
        for (vote, peer) in peers {
            let link = Arc::new(Link::new(vote, peer));
            let node = Weak::clone(&self.node);
            let courier = Courier::new(Arc::clone(&self.client), Arc::clone(&link))?;
            // Held until the link is listed, because the courier looks for its own there.
            let mut links = self.client.links.lock();
            let thread = std::thread::Builder::new().name("courier".to_owned());
            let thread = thread.spawn(move || courier.run(&node));
            self.couriers
                .push(thread.map_err(NodeError::io("start the thread courier"))?);
            links.insert(vote, link);
        }
        Ok(())
    }
}
