//! What the couriers of a device share: its stores, the directory, the way to each validator, and the count of
//! acknowledgements.

use super::directory::Directory;
use super::server::MailboxServer;
use super::wire::{MailboxAction, MailboxRequest, MailboxResponse};
use crate::error::{NodeError, Result};
use crate::p2p::poll::WakeSignal;
use crate::p2p::requester::Device;
use crate::private::mail::MailStore;
use crate::private::openings::find_record;
use crate::runtime::Node;
use crate::stamp::StampSearch;
use crate::store::mailbox::MailboxError;
use bytes::Bytes;
use ledger::{DeviceCertificate, Hash, Opening, Party, PublicKey, SecretKey, Subject, ValidatorSet};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use systems::shared::entitlement::field_scope;
use transport::{Path, Transport};

/// The average time between requests to one validator; the route allows 20 a second.
const REQUEST_INTERVAL: Duration = Duration::from_millis(60);
/// Requests may run ahead of that pace by this much, within the route's burst.
const BURST: Duration = Duration::from_secs(4);

/// How long the search for a stamp runs before it looks whether the courier must stop.
const SEARCH_SLICE: Duration = Duration::from_millis(100);

/// Why a request to a mailbox failed.
#[derive(Clone, Debug)]
pub struct Failure {
    pub code: String,
    /// Whether a smaller request could succeed.
    pub is_slow: bool,
}

impl Failure {
    pub fn new(code: &str) -> Self {
        Self {
            code: code.to_owned(),
            is_slow: false,
        }
    }
}

impl From<NodeError> for Failure {
    fn from(error: NodeError) -> Self {
        Self::new(error.code())
    }
}

impl From<MailboxError> for Failure {
    fn from(error: MailboxError) -> Self {
        match error {
            MailboxError::Refused(code) => Self::new(code),
            MailboxError::Failed(error) => error.into(),
        }
    }
}

/// How a validator's mailbox serves this device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailboxStatus {
    /// Whether our last attempt to collect succeeded.
    pub online: bool,
    /// The code of the last failure or refusal, while it lasts.
    pub problem: Option<String>,
    /// Whether it has everything that this device has to send.
    pub complete: bool,
}

/// The way to one validator's mailbox.
pub struct Link {
    pub vote: PublicKey,
    pub peer: PublicKey,
    pub signal: WakeSignal,
    pub status: Mutex<MailboxStatus>,
    /// When the next request would be due at the average pace.
    next_request: Mutex<Instant>,
}

impl Link {
    pub fn new(vote: PublicKey, peer: PublicKey) -> Self {
        Self {
            vote,
            peer,
            signal: WakeSignal::default(),
            status: Mutex::default(),
            next_request: Mutex::new(Instant::now()),
        }
    }

    fn pace(&self) {
        let now = Instant::now();
        let mut next = self.next_request.lock();
        *next = now.max(*next) + REQUEST_INTERVAL;
        let wait = next.saturating_duration_since(now + BURST);
        drop(next);
        std::thread::sleep(wait);
    }
}

/// This node's identity and connections.
pub struct Endpoint {
    pub transport: Arc<Transport>,
    /// Our own mailbox, which we use like any other if we are a validator.
    pub server: Arc<MailboxServer>,
    pub key: Arc<SecretKey>,
    pub device: Arc<Mutex<Option<DeviceCertificate>>>,
    /// Wakes the thread that submits the outbox.
    pub outbox_signal: Arc<WakeSignal>,
    /// Tells the screens and the downloads that something has changed.
    pub on_change: Box<dyn Fn() + Send + Sync>,
}

/// A device's connection to all mailboxes.
pub struct MailboxClient {
    pub endpoint: Endpoint,
    pub mail: MailStore,
    pub directory: Directory,
    /// Wakes the thread that supervises the couriers.
    pub signal: WakeSignal,
    /// The origin of the couriers' turns.
    pub started: Instant,
    /// By vote key.
    pub links: Mutex<BTreeMap<PublicKey, Arc<Link>>>,
    /// Parties whose devices are of interest although nothing is queued for them, and whether a validator has answered.
    pub watched: Mutex<BTreeMap<Party, bool>>,
    /// The unsent items that each validator has acknowledged, by vote key.
    acknowledged: Mutex<BTreeMap<PublicKey, BTreeSet<String>>>,
}

/// Whether these validators are enough: more than a third, and not only this machine unless it decides alone.
fn is_enough(set: &ValidatorSet, own: Option<&PublicKey>, votes: &[&PublicKey]) -> bool {
    let weight: u64 = (votes.iter().filter_map(|vote| set.get(vote)).map(|one| one.weight)).sum();
    let is_elsewhere = votes.iter().any(|vote| Some(*vote) != own);
    weight.saturating_mul(3) > set.weight() && (is_elsewhere || set.is_quorum(weight))
}

impl MailboxClient {
    pub fn new(endpoint: Endpoint, mail: MailStore) -> Result<Self> {
        Ok(Self {
            directory: Directory::open(mail.party, Arc::clone(&mail.store))?,
            watched: Mutex::new(BTreeMap::from([(mail.party, false)])),
            endpoint,
            mail,
            signal: WakeSignal::default(),
            started: Instant::now(),
            links: Mutex::default(),
            acknowledged: Mutex::default(),
        })
    }

    pub fn all_links(&self) -> Vec<Arc<Link>> {
        self.links.lock().values().cloned().collect()
    }

    /// The links whose mailboxes answered last time.
    pub fn online_links(&self) -> Vec<Arc<Link>> {
        let links = self.all_links().into_iter();
        links.filter(|link| link.status.lock().online).collect()
    }

    /// Wakes the couriers after something was queued.
    pub fn wake(&self) {
        for link in self.all_links() {
            link.status.lock().complete = false;
            link.signal.notify();
        }
    }

    /// Wakes the couriers and refreshes the screens if anything was `added`.
    pub fn on_queued(&self, added: bool) {
        if added {
            self.wake();
            (self.endpoint.on_change)();
        }
    }

    /// Asks for a party's devices from now on. Returns whether a validator has answered.
    pub fn watch(&self, party: Party) -> bool {
        let known = self.watched.lock().get(&party).copied();
        if known.is_none() {
            self.watched.lock().entry(party).or_default();
            self.wake();
        }
        known.unwrap_or(false)
    }

    /// The query of a request: in an open network it has a stamp until our firm has registered.
    fn stamp(&self, node: &Node, link: &Link, body: &[u8]) -> Result<String> {
        let Some(terms) = node.stamp_terms()? else {
            return Ok(String::new());
        };
        let mut search = None;
        while node.entry(&Subject::party(&self.mail.party))?.is_none() {
            if link.signal.is_stopped() {
                return Err(NodeError::Stopped);
            }
            let mut running = search.map_or_else(|| StampSearch::new(&terms, body), Ok)?;
            if let Some(stamp) = running.run(SEARCH_SLICE) {
                return Ok(stamp.to_query());
            }
            search = Some(running);
        }
        Ok(String::new())
    }

    /// Sends a request and returns the response with its chunk.
    pub fn request(
        &self,
        node: &Node,
        link: &Link,
        request: &MailboxRequest,
        chunk: &[u8],
    ) -> Result<(MailboxResponse, Vec<u8>), Failure> {
        let endpoint = &self.endpoint;
        let body = request.to_bytes(chunk);
        let answer = if link.peer == endpoint.key.public() {
            let certificate = endpoint.device.lock().clone();
            let device = certificate.map(|certificate| Device::verify(node, certificate));
            Bytes::from((endpoint.server).handle(node, device.transpose()?.flatten().as_ref(), false, &body)?)
        } else {
            let query = self.stamp(node, link, &body)?;
            link.pace();
            let answer = (endpoint.transport).request_blocking(link.peer, Path::Mailbox, &query, Bytes::from(body));
            answer.map_err(|error| Failure {
                code: error.code().to_owned(),
                is_slow: error.is_slow(),
            })?
        };
        let (response, chunk) = MailboxResponse::parse(&answer).ok_or_else(|| Failure::new("mailbox.bad-response"))?;
        Ok((response, chunk.to_vec()))
    }

    /// Downloads a chunk of a file from one validator.
    pub fn download(&self, node: &Node, link: &Link, hash: Hash, offset: u64, length: u64) -> Result<Vec<u8>, Failure> {
        let request = MailboxRequest {
            action: MailboxAction::Download { hash, length, offset },
            since: None,
        };
        Ok(self.request(node, link, &request, &[])?.1)
    }

    /// The unsent items that a validator has acknowledged.
    pub fn acknowledged_by(&self, vote: &PublicKey) -> BTreeSet<String> {
        self.acknowledged.lock().get(vote).cloned().unwrap_or_default()
    }

    /// Forgets a validator's acknowledgements, after it has lost its mailbox or its vote.
    pub fn forget_acknowledgements(&self, vote: &PublicKey) {
        self.acknowledged.lock().remove(vote);
    }

    /// Counts a validator's acknowledgements, and releases the records whose fields are now stored.
    pub fn acknowledge(&self, node: &Node, vote: &PublicKey, keys: Vec<String>) -> Result<()> {
        let set = node.validators_of(u64::MAX)?;
        let own_key = self.endpoint.key.public();
        let own = self
            .all_links()
            .iter()
            .find(|link| link.peer == own_key)
            .map(|link| link.vote);
        let mut acknowledged = self.acknowledged.lock();
        let unsent = keys.into_iter().filter(|key| self.mail.queue.is_unsent(key));
        acknowledged.entry(*vote).or_default().extend(unsent);
        // All of them, since the set of validators may have changed.
        let candidates = acknowledged.get(vote).into_iter().flatten();
        let stored = candidates.filter(|key| {
            let holders = acknowledged.iter().filter(|(_, keys)| keys.contains(*key));
            is_enough(&set, own.as_ref(), &holders.map(|(vote, _)| vote).collect::<Vec<_>>())
        });
        let stored: Vec<String> = stored.cloned().collect();
        if stored.is_empty() {
            return Ok(());
        }
        self.mail.queue.mark_stored(&stored)?;
        for keys in acknowledged.values_mut() {
            keys.retain(|key| stored.binary_search(key).is_err());
        }
        drop(acknowledged);
        (self.endpoint.on_change)();
        self.release(node)
    }

    /// Submits the records that no longer wait for their fields.
    pub fn release(&self, node: &Node) -> Result<()> {
        self.endpoint.outbox_signal.notify();
        if node.is_light()? {
            Ok(())
        } else {
            node.submit_remote(node.submittable()?)
        }
    }

    /// Whether a contact's desktop may be sent an opening. Its mandate decides if we know it, otherwise its card does.
    pub fn may_disclose(&self, node: &Node, (party, peer): (&Party, &PublicKey), opening: &Opening) -> Result<bool> {
        if !self.directory.has_node(party, peer) {
            return Ok(true);
        }
        let Some(record) = find_record(node, &opening.record)? else {
            return Ok(false);
        };
        let scope = field_scope(record.kind(), &opening.name);
        let mut devices = self.directory.recipients(node, party)?.into_iter();
        Ok(devices.any(|device| device.node == *peer && device.may_read(scope)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Validator;

    #[test]
    fn stored_means_more_than_a_third_and_another_machine() {
        let keys = [1, 2, 3, 4].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let enough = |count: usize, own: Option<&PublicKey>, holders: usize| {
            let validators = keys[..count].iter().map(|key| Validator {
                key: *key,
                party: Party::of(*key),
                weight: 1,
            });
            let set = ValidatorSet::new(validators.collect()).unwrap();
            is_enough(&set, own, &keys[..holders].iter().collect::<Vec<_>>())
        };
        assert_eq!([enough(4, None, 1), enough(4, None, 2)], [false, true]);
        assert_eq!([enough(3, None, 1), enough(2, None, 1)], [false, true]);
        assert_eq!([enough(2, keys.first(), 1), enough(1, keys.first(), 1)], [false, true]);
    }
}
