//! Outgoing consensus traffic: an ordered link to every other validator, and a thread that fetches missed blocks.

use super::block_fetch::{FORGERY_PENALTY, fetch_loop};
use super::validators::ValidatorDirectory;
use crate::bft::Recipient;
use crate::bft::message::PeerMessage;
use crate::error::{NodeError, Result};
use crate::runtime::Node;
use crate::runtime::workers::Broadcast;
use bytes::Bytes;
use ledger::{DoubleVote, PublicKey};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Weak};
use std::thread::JoinHandle;
use std::time::Instant;
use tracing::warn;
use transport::{Link, Path, Presence, Transport};

/// Maximum queued block requests; further ones are dropped and retried later.
const MAX_QUEUED_FETCHES: usize = 4;
/// Maximum double votes waiting to be recorded.
const MAX_OFFENCES: usize = 64;

/// A node's links to the other validators.
pub struct ValidatorLinks {
    transport: Arc<Transport>,
    links: Mutex<BTreeMap<PublicKey, Link>>,
    /// Consensus messages are sent only among these.
    validators: Arc<ValidatorDirectory>,
    fetch: Mutex<Option<SyncSender<PublicKey>>>,
    offences: Mutex<Vec<DoubleVote>>,
}

impl ValidatorLinks {
    /// Opens links to the other validators and starts the block-fetch thread.
    pub fn start(
        node: Weak<Node>,
        net: Arc<Transport>,
        validators: Arc<ValidatorDirectory>,
    ) -> Result<(Self, JoinHandle<()>)> {
        let peers = validators.other_node_keys().into_iter();
        let links = peers.map(|peer| (peer, net.open_link(peer, Path::Consensus))).collect();
        let (fetch, wanted) = sync_channel(MAX_QUEUED_FETCHES);
        let thread = std::thread::Builder::new()
            .name("fetch".to_owned())
            .spawn({
                let net = Arc::clone(&net);
                let validators = Arc::clone(&validators);
                move || fetch_loop(&node, &net, &validators, &wanted)
            })
            .map_err(NodeError::io("start the thread fetch"))?;
        let links = Self {
            transport: net,
            links: Mutex::new(links),
            validators,
            fetch: Mutex::new(Some(fetch)),
            offences: Mutex::default(),
        };
        Ok((links, thread))
    }

    /// Opens a link to a peer.
    pub fn add(&self, peer: PublicKey) {
        let mut links = self.links.lock();
        links
            .entry(peer)
            .or_insert_with(|| self.transport.open_link(peer, Path::Consensus));
    }

    /// Closes the link to a peer.
    pub fn remove(&self, peer: &PublicKey) {
        self.links.lock().remove(peer);
    }

    /// Takes the double votes noted since the last call.
    pub fn take_offences(&self) -> Vec<DoubleVote> {
        std::mem::take(&mut *self.offences.lock())
    }

    /// Stops the block-fetch thread by closing its channel.
    pub fn stop(&self) {
        self.fetch.lock().take();
    }
}

impl Broadcast for ValidatorLinks {
    fn send(&self, to: Recipient, message: PeerMessage) {
        // A former validator is only told the height, from which it finds out that it is one.
        let is_height = matches!(message, PeerMessage::Height(_));
        let may_receive = |peer: &PublicKey| is_height || self.validators.is_seated(peer);
        match (to, message) {
            (Recipient::One(peer), PeerMessage::GetBlocks(_)) => {
                let fetch = self.fetch.lock();
                if let Some(fetch) = fetch.as_ref() {
                    // The thread knows which blocks are on their way. If the queue is full, block sync retries.
                    let _later = fetch.try_send(peer);
                }
            }
            // A non-validator sends no consensus messages; it submits its records by polling.
            _ if !self.validators.includes_self() => {}
            (Recipient::One(peer), message) => {
                if let Some(link) = self.links.lock().get(&peer).filter(|_| may_receive(&peer)) {
                    // Our messages never exceed a link's size limit.
                    let _unsendable = link.send(Bytes::from(message.to_bytes()));
                }
            }
            (Recipient::All, message) => {
                let bytes = Bytes::from(message.to_bytes());
                for (_, link) in self.links.lock().iter().filter(|(peer, _)| may_receive(peer)) {
                    let _unsendable = link.send(bytes.clone());
                }
            }
        }
    }

    fn penalise(&self, peer: PublicKey, what: &'static str) {
        self.transport
            .book()
            .penalise(peer, what, FORGERY_PENALTY, Instant::now());
    }

    fn report_offence(&self, proof: DoubleVote) {
        let mut offences = self.offences.lock();
        if offences.len() < MAX_OFFENCES && !offences.contains(&proof) {
            warn!(validator = %proof.key(), "validator equivocated");
            offences.push(proof);
        }
    }

    fn connected_peers(&self) -> usize {
        let book = self.transport.book();
        let now = Instant::now();
        let peers = self.validators.other_node_keys().into_iter();
        peers
            .filter(|peer| book.presence(peer, now) == Presence::Online)
            .count()
    }
}
