//! The peer-to-peer protocols on top of the transport: sends the node's messages over links and serves peers' requests
//! from the ledger.

mod applications;
mod attest;
mod block_fetch;
mod broadcast;
pub mod client_only;
mod connection;
mod contacts;
mod direct_sync;
mod documents;
mod follow;
mod handler;
#[cfg(test)]
mod handler_tests;
mod mail;
mod mailbox;
mod poll;
mod requester;
mod restored;
mod send_window;
mod stamp_check;
mod stamped_batch;
mod takeover;
mod validators;
mod verified_certificates;

pub use applications::{
    Applicant, Application, ApplicationAnswer, Applications, ApplyRequest, ApplyResponse, Purpose, short_code,
};
pub use documents::ChunkRequest;
pub use mailbox::client::MailboxStatus;
pub use mailbox::wire::{MailboxAction, MailboxRequest, MailboxResponse};
pub use stamped_batch::StampBacklog;
pub use takeover::forget_takeover;

use crate::blob_store::picture_type;
use crate::error::{NodeError, Result};
use crate::exchange::Contact;
use crate::membership::ValidatorDescriptor;
use crate::private::attachments::AttachmentIndex;
use crate::private::fields::PrivateFields;
use crate::runtime::Node;
use broadcast::ValidatorLinks;
use bytes::Bytes;
pub use contacts::ContactStatus;
use contacts::Contacts;
use follow::ProofClient;
use handler::RequestHandler;
use ledger::{DeviceCertificate, Hash, Party, PublicKey, SecretKey};
use mailbox::client::MailboxClient;
use mailbox::server::MailboxServer;
use parking_lot::Mutex;
use poll::WakeSignal;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock, Weak};
use std::thread::JoinHandle;
use std::time::Instant;
use transport::{Address, Limits, MAX_CHUNK_BYTES, Path, Presence, Transport, TransportConfig, TransportStatus};
use validators::ValidatorDirectory;

/// The configuration with which a node joins a network.
pub struct NetworkConfig {
    /// Its node key; never a vote or party key.
    pub key: SecretKey,
    /// The listen address; `None` for a client-only node.
    pub listen: Option<SocketAddr>,
    /// The validators' keys and addresses.
    pub validators: Vec<ValidatorDescriptor>,
    /// Our party; records that name it concern us.
    pub party: Option<Party>,
    /// The certificate that binds the node key to our party.
    pub device: Option<DeviceCertificate>,
    /// The proxy for outgoing connections; `None` for the system's, if it has one.
    pub proxy: Option<transport::Proxy>,
    /// The number of I/O threads.
    pub workers: usize,
    /// The limits applied to requests and responses.
    pub limits: Limits,
}

/// A node's connection to the network, with its background threads.
pub struct Network {
    transport: Arc<Transport>,
    links: Arc<ValidatorLinks>,
    validators: Arc<ValidatorDirectory>,
    key: PublicKey,
    node: Weak<Node>,
    node_key: Arc<SecretKey>,
    device: Arc<Mutex<Option<DeviceCertificate>>>,
    mailbox: OnceLock<Arc<MailboxClient>>,
    mailbox_server: Arc<MailboxServer>,
    poll_signal: Arc<WakeSignal>,
    stamp_backlog: Arc<Mutex<StampBacklog>>,
    contacts: Arc<Contacts>,
    applications: Arc<Applications>,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

impl Network {
    /// Starts the server, the links and the background threads.
    ///
    /// # Errors
    /// If the address is in use, or threads or sockets cannot be created.
    pub fn start(node: &Arc<Node>, membership: NetworkConfig) -> Result<Self> {
        let key = membership.key.public();
        let contacts = Arc::new(Contacts::default());
        let validators = ValidatorDirectory::new(key, membership.validators.clone());
        let validators = Arc::new(validators.with_seated(Arc::clone(&node.shared.seated)));
        let handler = RequestHandler::new(node, Arc::clone(&validators), Arc::clone(&contacts));
        let applications = Arc::clone(&handler.applications);
        let mailbox_server = Arc::clone(&handler.mailbox);
        let node_key = Arc::new(membership.key);
        let config = TransportConfig {
            key: Arc::clone(&node_key),
            network: node.network(),
            listen: membership.listen,
            workers: membership.workers,
            limits: membership.limits,
        };
        let max_exchanges = config.limits.max_exchanges;
        let net = Arc::new(Transport::start(config, Arc::new(handler))?);
        net.set_proxy(membership.proxy);
        if let Some(device) = &membership.device {
            net.set_credentials(&device.to_bytes());
        }
        for validator in &membership.validators {
            add_configured_peer(&net, validator.node, &validator.addresses)?;
        }
        let (links, fetching) = ValidatorLinks::start(Arc::downgrade(node), Arc::clone(&net), Arc::clone(&validators))?;
        let links = Arc::new(links);
        node.set_broadcast(Arc::clone(&links) as Arc<dyn crate::runtime::workers::Broadcast>)?;
        attest::connect(node, &net, &validators);
        let mut threads = vec![fetching];
        follow_own_party(node, membership.party, &net, &validators)?;
        let polling = Arc::new(WakeSignal::default());
        let stamp_backlog = Arc::default();
        threads.push(poll::start(
            Arc::downgrade(node),
            Arc::clone(&net),
            Arc::clone(&validators),
            membership.party,
            Arc::clone(&polling),
            Arc::clone(&stamp_backlog),
        )?);
        // Also on a validator, whose firm may work on the same machine.
        threads.push(direct_sync::start(
            Arc::downgrade(node),
            Arc::clone(&net),
            Arc::clone(&contacts),
            max_exchanges,
        )?);
        let downloads = documents::start(Arc::downgrade(node), Arc::clone(&net), Arc::clone(&contacts))?;
        threads.push(downloads);
        Ok(Self {
            transport: net,
            links,
            validators,
            key,
            node: Arc::downgrade(node),
            node_key,
            device: Arc::new(Mutex::new(membership.device)),
            mailbox: OnceLock::new(),
            mailbox_server,
            poll_signal: polling,
            stamp_backlog,
            contacts,
            applications,
            threads: Mutex::new(threads),
        })
    }

    /// Replaces the known validators: links are opened to new ones and closed to removed ones. If the list includes our
    /// node key, we are one of them.
    ///
    /// # Errors
    /// If the peer book is full.
    pub fn set_validators(&self, descriptors: &[ValidatorDescriptor]) -> Result<()> {
        let others = descriptors.iter().filter(|validator| validator.node != self.key);
        for validator in others.filter(|validator| !self.validators.is_known(validator)) {
            add_configured_peer(&self.transport, validator.node, &validator.addresses)?;
            self.links.add(validator.node);
        }
        for removed in self.validators.replace(descriptors) {
            self.links.remove(&removed);
            // A contact may use the same node key.
            if self.contacts.get(&removed).is_none() {
                self.transport.book().forget(&removed);
            }
        }
        Ok(())
    }

    /// Presents this certificate with all further requests.
    pub fn present(&self, device: DeviceCertificate) {
        self.transport.set_credentials(&device.to_bytes());
        *self.device.lock() = Some(device);
    }

    /// The certificate that is presented.
    #[must_use]
    pub fn device(&self) -> Option<DeviceCertificate> {
        self.device.lock().clone()
    }

    /// Whether the validator with this vote key is online.
    #[must_use]
    pub fn presence(&self, vote: &PublicKey) -> Presence {
        match self.validators.node_keys().get(vote) {
            // If we cannot listen, we can send to the others but receive nothing.
            Some(node) if *node == self.key && self.address().is_some() => Presence::Online,
            Some(node) if *node == self.key => Presence::Untried,
            Some(node) => self.transport.book().presence(node, Instant::now()),
            None => Presence::Untried,
        }
    }

    /// Whether the validator with this vote key responds but does not confirm: its head is far below ours, or it has
    /// stopped announcing its height.
    #[must_use]
    pub fn is_behind(&self, vote: &PublicKey) -> bool {
        let nodes = self.validators.node_keys();
        let node = nodes.get(vote).filter(|node| **node != self.key);
        node.is_some_and(|node| self.validators.is_behind(node))
    }

    /// When this light node last completed a sync round with a validator; `None` if it has not since it started.
    #[must_use]
    pub fn last_sync_round(&self) -> Option<Instant> {
        *self.validators.last_sync_round.read()
    }

    /// Whether the validators refuse this full node their blocks, so that it must become a light node to go on.
    #[must_use]
    pub fn is_refused_blocks(&self) -> bool {
        self.validators.refuses_blocks()
    }

    /// Replaces the contacts with which records are exchanged directly.
    ///
    /// # Errors
    /// If they do not fit in the peer book.
    pub fn set_contacts(&self, contacts: Vec<Contact>) -> Result<()> {
        for contact in &contacts {
            add_configured_peer(&self.transport, contact.node, &contact.addresses)?;
            if let Some(mailbox) = self.mailbox.get() {
                mailbox.watch(contact.party);
            }
        }
        self.contacts.set(contacts);
        Ok(())
    }

    /// Enables disclosing private fields to their readers, and serving and fetching the attached documents.
    pub fn enable_disclosure(&self, attachments: Arc<AttachmentIndex>, private: Arc<PrivateFields>) {
        self.contacts.enable_disclosure(attachments, private);
    }

    /// Starts to exchange applications for `party`. A validator stores them in `store`, sealed to its reading key.
    ///
    /// # Errors
    /// If the store cannot be read or the thread cannot be started.
    pub fn enable_applications(
        &self,
        party: Party,
        store: Arc<crate::store::local_store::LocalStore>,
        reading: &ledger::sealing::RecipientSecret,
    ) -> Result<()> {
        let thread = self.applications.start(&self.transport, party, store, reading)?;
        self.threads.lock().push(thread);
        Ok(())
    }

    /// Our application to join, and those of others.
    #[must_use]
    pub fn applications(&self) -> &Applications {
        &self.applications
    }

    /// Fetches a product picture from the validators, or else from the seller's desktop if it is a contact.
    #[must_use]
    pub fn fetch_picture(&self, seller: &Party, hash: &Hash) -> Option<Vec<u8>> {
        let request = ChunkRequest {
            hash: *hash,
            offset: 0,
            length: MAX_CHUNK_BYTES,
        };
        let is_seller = |contact: &Contact| contact.party == *seller && !contact.addresses.is_empty();
        let ask = |contact: Contact| {
            let answer =
                self.transport
                    .request_blocking(contact.node, Path::Documents, &request.to_query(), Bytes::new());
            answer.ok().map(|bytes| bytes.to_vec())
        };
        let links = self.mailbox.get().map(|mailbox| mailbox.online_links());
        let published = links.into_iter().flatten().filter_map(|link| {
            let mailbox = self.mailbox.get()?;
            let node = self.node.upgrade()?;
            mailbox.download(&node, &link, *hash, 0, MAX_CHUNK_BYTES).ok()
        });
        let mut answers = published.chain(self.contacts.all().into_iter().filter(is_seller).filter_map(ask));
        answers.find(|bytes| picture_type(bytes).is_some() && Hash::of(bytes) == *hash)
    }

    /// The status of each contact.
    #[must_use]
    pub fn contact_statuses(&self) -> BTreeMap<PublicKey, ContactStatus> {
        self.contacts.status_snapshot()
    }

    /// A counter that increases whenever a direct exchange or the mailbox changes anything.
    #[must_use]
    pub fn exchange_version(&self) -> u64 {
        self.contacts.version()
    }

    /// Moves the listener to `at`, or stops listening.
    ///
    /// # Errors
    /// If the address is in use or no socket can be created.
    pub fn listen(&self, at: Option<SocketAddr>) -> Result<()> {
        Ok(self.transport.listen(at)?)
    }

    /// Sends the time of our takeover, in milliseconds, to whoever has our node key at these addresses. Does not wait.
    ///
    /// # Errors
    /// If the node has stopped or no thread can be started.
    pub fn announce_takeover(&self, millis: i64, addresses: Vec<Address>) -> Result<()> {
        let node = self.node.upgrade().ok_or(NodeError::Stopped)?;
        takeover::announce(&node.folder, &self.node_key, node.network(), millis, addresses)
    }

    /// The time of the latest takeover that was announced to us since the start. It may be our own.
    #[must_use]
    pub fn announced_takeover(&self) -> Option<i64> {
        *self.validators.takeover.read()
    }

    /// Our node key.
    #[must_use]
    pub const fn key(&self) -> &PublicKey {
        &self.key
    }

    /// The listen address.
    #[must_use]
    pub fn address(&self) -> Option<SocketAddr> {
        self.transport.address()
    }

    /// The transport's status, for display.
    #[must_use]
    pub fn status(&self) -> TransportStatus {
        self.transport.status()
    }

    /// Signals new outbox records, so that they are sent at once.
    pub fn notify_outbox(&self) {
        // A firm that registers has just been admitted, and the mailboxes should learn of its device at once.
        let links = self.mailbox.get().map(|mailbox| mailbox.all_links());
        for link in links.iter().flatten().filter(|link| !link.status.lock().online) {
            link.signal.notify();
        }
        self.poll_signal.notify();
        self.contacts.exchange_signal.notify();
    }

    /// The records that wait for their stamps, in an open network.
    #[must_use]
    pub fn stamp_backlog(&self) -> StampBacklog {
        *self.stamp_backlog.lock()
    }

    /// Takes the double votes observed since the last call.
    #[must_use]
    pub fn take_offences(&self) -> Vec<ledger::DoubleVote> {
        self.links.take_offences()
    }

    /// Stops all links, connections and threads.
    pub fn stop(&self) {
        self.links.stop();
        self.poll_signal.stop();
        self.applications.signal.stop();
        self.contacts.exchange_signal.stop();
        self.contacts.fetch_signal.stop();
        if let Some(mailbox) = self.mailbox.get() {
            mailbox.signal.stop();
        }
        self.transport.stop();
        let threads = std::mem::take(&mut *self.threads.lock());
        for thread in threads {
            // A panicked thread has already reported its panic.
            let _ended = thread.join();
        }
        self.mailbox_server.close();
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        self.stop();
    }
}

/// Sets the node's party. A light node follows its core subjects and gets its evidence from the validators.
fn follow_own_party(
    node: &Arc<Node>,
    party: Option<Party>,
    net: &Arc<Transport>,
    validators: &Arc<ValidatorDirectory>,
) -> Result<()> {
    if let Some(party) = party {
        node.set_party(party)?;
    }
    if node.is_light()? {
        let set = node.validators_of(u64::MAX)?;
        node.follow(crate::light::core_subjects(party.as_ref(), &set))?;
        let provider = ProofClient::new(Arc::downgrade(node), Arc::clone(net), Arc::clone(validators));
        node.set_proof_provider(Arc::new(provider));
    }
    Ok(())
}

/// Adds a configured peer to the book, evicting unknown peers if it is full.
fn add_configured_peer(net: &Transport, node: PublicKey, addresses: &[Address]) -> Result<()> {
    net.book()
        .invite(node, addresses, Instant::now())
        .map_err(|error| NodeError::Unknown(error.to_string()))
}
