//! The part of [`Network`] that sends and receives through the validators' mailboxes.

use super::Network;
use super::mailbox::client::{Endpoint, MailboxClient, MailboxStatus};
use crate::error::{NodeError, Result};
use crate::failpoint::SaveCountdown;
use crate::private::attachments::AttachmentIndex;
use crate::private::fields::PrivateFields;
use crate::private::mail::letter::Mail;
use crate::private::mail::{MailStore, read_mail};
use crate::runtime::Node;
use crate::store::local_store::LocalStore;
use crate::store::mailbox::{MailboxError, MailboxStore};
use ledger::sealing::RecipientSecret;
use ledger::{Hash, Party, PublicKey, Record};
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::{Arc, Weak};

impl Network {
    /// Starts to send and collect for `party`, with this device's reading key. Call it once.
    ///
    /// # Errors
    /// If the local store cannot be read or the thread cannot be started.
    pub fn enable_mailbox(
        &self,
        party: Party,
        store: Arc<LocalStore>,
        private: (Arc<AttachmentIndex>, Arc<PrivateFields>),
        reading: RecipientSecret,
    ) -> Result<()> {
        let contacts = Arc::clone(&self.contacts);
        let endpoint = Endpoint {
            transport: Arc::clone(&self.transport),
            server: Arc::clone(&self.mailbox_server),
            key: Arc::clone(&self.node_key),
            device: Arc::clone(&self.device),
            outbox_signal: Arc::clone(&self.poll_signal),
            on_change: Box::new(move || {
                contacts.mark_changed();
                contacts.fetch_signal.notify();
            }),
        };
        let client = Arc::new(MailboxClient::new(
            endpoint,
            MailStore::open(party, store, private, reading)?,
        )?);
        if self.mailbox.set(Arc::clone(&client)).is_ok() {
            self.contacts.set_mailbox(Arc::downgrade(&client));
            let thread = super::mailbox::start(Weak::clone(&self.node), client, Arc::clone(&self.validators))?;
            self.threads.lock().push(thread);
        }
        Ok(())
    }

    fn mailbox_client(&self) -> Result<&MailboxClient> {
        self.mailbox.get().map(Arc::as_ref).ok_or(NodeError::Stopped)
    }

    fn running_node(&self) -> Result<Arc<Node>> {
        self.node.upgrade().ok_or(NodeError::Stopped)
    }

    /// Queues the private fields of records that are about to be submitted, after their openings are saved.
    pub fn send_private_fields(&self, records: &[Record]) -> Result<()> {
        let client = self.mailbox_client()?;
        client.on_queued(client.mail.queue_fields(records, true)?);
        Ok(())
    }

    /// Publishes the pictures of a listing to all members.
    pub fn publish_pictures(&self, pictures: &[Hash]) -> Result<()> {
        let client = self.mailbox_client()?;
        client.on_queued(client.mail.queue_pictures(pictures)?);
        Ok(())
    }

    /// Saves a mail to each party and sends it to that party's devices and our own. No recipient learns of the others.
    ///
    /// # Errors
    /// If the topic is not 1–60 of `[a-z0-9.-]`, the body exceeds 64 KiB, or the write fails.
    pub fn send_mail(&self, to: &[Party], topic: &str, body: Value) -> Result<()> {
        let client = self.mailbox_client()?;
        client.on_queued(client.mail.queue_mail(to, topic, body)?);
        Ok(())
    }

    /// Our firm's mail of a topic, oldest first: what it has received, and what any of its devices has sent.
    ///
    /// # Errors
    /// If the local store cannot be read.
    pub fn inbox(&self, topic: &str) -> Result<Vec<Mail>> {
        read_mail(&self.mailbox_client()?.mail.store, topic)
    }

    /// Destroys a private field and its document here, withdraws our firm's envelopes of it, and refuses it from now on.
    pub fn erase(&self, record: &Hash, name: &str) -> Result<()> {
        let client = self.mailbox_client()?;
        client.mail.erase_field(record, name)?;
        client.on_queued(true);
        Ok(())
    }

    /// As [`Network::erase`], for every mail of a topic that matches.
    pub fn erase_mail(&self, topic: &str, matches: impl Fn(&Mail) -> bool) -> Result<()> {
        let client = self.mailbox_client()?;
        client.mail.erase_mail(topic, matches)?;
        client.on_queued(true);
        Ok(())
    }

    /// Whether a party has a device that may read a scope; `None` until a validator has answered.
    pub fn has_reading_device(&self, party: &Party, scope: &str) -> Result<Option<bool>> {
        let client = self.mailbox_client()?;
        let answered = client.watch(*party);
        let devices = client.directory.recipients(&*self.running_node()?, party)?;
        let found = devices.iter().any(|device| device.may_read(scope));
        Ok((found || answered).then_some(found))
    }

    /// The status of each validator's mailbox, by vote key.
    #[must_use]
    pub fn mailbox_statuses(&self) -> BTreeMap<PublicKey, MailboxStatus> {
        let links = self.mailbox.get().map(|client| client.all_links()).unwrap_or_default();
        links
            .iter()
            .map(|link| (link.vote, link.status.lock().clone()))
            .collect()
    }

    /// Runs an operation on this node's own mailbox; `None` unless it is a validator.
    fn with_own_mailbox<T>(
        &self,
        operation: impl FnOnce(&MailboxStore) -> Result<T, MailboxError>,
    ) -> Result<Option<T>> {
        if !self.validators.includes_self() {
            return Ok(None);
        }
        let node = self.running_node()?;
        match self.mailbox_server.with_store(&node.folder, operation) {
            Ok(answer) => Ok(Some(answer)),
            Err(MailboxError::Failed(error)) => Err(error),
            Err(MailboxError::Refused(code)) => Err(NodeError::Unknown(code.to_owned())),
        }
    }

    /// The bytes in this validator's mailbox, and each sender's quota; `None` on a desktop.
    pub fn mailbox_usage(&self) -> Result<Option<(u64, u64)>> {
        self.with_own_mailbox(|store| Ok((store.used_bytes()?, store.quota()?)))
    }

    /// Sets each sender's quota at this validator. Returns false on a desktop.
    pub fn set_mailbox_quota(&self, bytes: u64) -> Result<bool> {
        Ok(self.with_own_mailbox(|store| store.set_quota(bytes))?.is_some())
    }

    /// The failpoint of this validator's mailbox.
    #[must_use]
    pub fn mailbox_countdown(&self) -> &SaveCountdown {
        &self.mailbox_server.countdown
    }

    /// Truncates the write-ahead log of this validator's mailbox if it is large.
    pub fn shrink_mailbox_log(&self) -> Result<()> {
        self.mailbox_server.shrink_log()
    }
}
