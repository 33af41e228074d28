//! The contacts (other firms' desktops added by the user), the status of the exchange with each, and the handler for
//! their messages.

use super::handler::malformed_reply;
use super::mailbox::client::MailboxClient;
use super::poll::WakeSignal;
use super::send_window::SendWindows;
use crate::clock::{Clock, SystemClock};
use crate::error::{NodeError, Result};
use crate::exchange::{Contact, ExchangeMessage, MAX_RECORD_BYTES, OpeningVerdict, PeerRefusal};
use crate::private::attachments::{ATTACHMENT_PREFIX, AttachmentIndex};
use crate::private::fields::PrivateFields;
use crate::private::openings::OpeningBatch;
use crate::runtime::Node;
use ledger::{Hash, Opening, PublicKey, Time};
use parking_lot::{Mutex, MutexGuard, RwLock};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock, Weak};
use transport::Reply;

/// Penalty for an unparsable message.
pub const UNREADABLE_PENALTY: u32 = 20;
/// Misbehaviour code for an opening that does not match its record's commitment.
pub const BAD_OPENING: &str = "net.bad-opening";
/// Penalty for a message with a forged record or invalid evidence.
pub const FORGERY_PENALTY: u32 = 10;

/// A response of this many bytes gets through on any link.
const SMALL_RESPONSE_BYTES: usize = 64 << 10;

/// The status of the exchange with one contact.
#[derive(Clone, Debug, Default)]
pub struct ContactStatus {
    /// When it last responded or sent a request.
    pub last_seen: Option<Time>,
    /// Our records that it refused, with the reasons.
    pub refused: Vec<PeerRefusal>,
    /// The error code of the last attempt to reach it; `None` if that succeeded.
    pub last_error: Option<String>,
}

/// The contacts and their exchange state.
#[derive(Default)]
pub struct Contacts {
    contacts: RwLock<BTreeMap<PublicKey, Contact>>,
    statuses: Mutex<BTreeMap<PublicKey, ContactStatus>>,
    send_windows: Mutex<SendWindows>,
    /// Contacts that were sent a large response and have not made a request since.
    awaiting_ack: Mutex<BTreeSet<PublicKey>>,
    /// A change counter for the UI.
    version: AtomicU64,
    pub exchange_signal: WakeSignal,
    /// The stores of attachments and of other private fields; unset if disclosure is not enabled.
    stores: OnceLock<(Arc<AttachmentIndex>, Arc<PrivateFields>)>,
    /// Weak, because it holds the transport, which holds the contacts.
    mailbox: OnceLock<Weak<MailboxClient>>,
    /// Wakes the thread that fetches documents.
    pub fetch_signal: WakeSignal,
}

impl Contacts {
    /// Replaces the contacts.
    pub fn set(&self, contacts: Vec<Contact>) {
        let contacts: BTreeMap<_, _> = contacts.into_iter().map(|contact| (contact.node, contact)).collect();
        *self.contacts.write() = contacts;
        // Prune after replacing, because writers check the contacts first.
        self.statuses().retain(|node, _| self.get(node).is_some());
        self.exchange_signal.notify();
        self.fetch_signal.notify();
    }

    /// Enables disclosing private fields, and serving and fetching documents.
    pub fn enable_disclosure(&self, attachments: Arc<AttachmentIndex>, private: Arc<PrivateFields>) {
        // A second call would pass the same stores.
        let _already_set = self.stores.set((attachments, private));
    }

    /// Lets the mailbox store what contacts disclose, and decide which of them may read what.
    pub fn set_mailbox(&self, mailbox: Weak<MailboxClient>) {
        // A network has only one.
        let _already_set = self.mailbox.set(mailbox);
    }

    /// The connection to the validators' mailboxes, if enabled.
    pub fn mailbox(&self) -> Option<Arc<MailboxClient>> {
        self.mailbox.get()?.upgrade()
    }

    /// The attachment index, if enabled.
    pub fn attachments(&self) -> Option<Arc<AttachmentIndex>> {
        self.stores.get().map(|(attachments, _)| Arc::clone(attachments))
    }

    /// The contact with this node key.
    pub fn get(&self, node: &PublicKey) -> Option<Contact> {
        let contacts = self.contacts.read();
        contacts.get(node).cloned()
    }

    /// All contacts.
    pub fn all(&self) -> Vec<Contact> {
        let contacts = self.contacts.read();
        contacts.values().cloned().collect()
    }

    fn statuses(&self) -> MutexGuard<'_, BTreeMap<PublicKey, ContactStatus>> {
        self.statuses.lock()
    }

    /// The status of each contact.
    pub fn status_snapshot(&self) -> BTreeMap<PublicKey, ContactStatus> {
        self.statuses().clone()
    }

    /// A counter that increases with every change.
    pub fn version(&self) -> u64 {
        self.version.load(Ordering::Relaxed)
    }

    /// Updates a contact's status with its verdicts on our pending records.
    pub fn update_status(&self, node: &Node, from: PublicKey, message: &ExchangeMessage) -> Result<()> {
        let known = self
            .statuses()
            .get(&from)
            .map(|status| status.refused.clone())
            .unwrap_or_default();
        let ids = known.iter().chain(&message.refused).map(|one| one.id);
        let waiting: BTreeSet<Hash> = node.read(|store| {
            let waits = ids.map(|id| Ok(store.is_pending(&id)?.then_some(id)));
            waits.filter_map(Result::transpose).collect()
        })?;
        let mut statuses = self.statuses();
        if self.get(&from).is_none() {
            // The contact was removed meanwhile.
            return Ok(());
        }
        let status = statuses.entry(from).or_default();
        let before = (
            status.refused.clone(),
            status.last_error.clone(),
            status.last_seen.is_some(),
        );
        status.last_seen = Some(SystemClock.now());
        status.last_error = None;
        status
            .refused
            .retain(|one| waiting.contains(&one.id) && !message.have.contains(&one.id));
        for one in message.refused.iter().filter(|one| waiting.contains(&one.id)) {
            status.refused.retain(|known| known.id != one.id);
            status.refused.push(one.clone());
        }
        if before != (status.refused.clone(), status.last_error.clone(), true) {
            self.mark_changed();
        }
        Ok(())
    }

    pub fn note_failure(&self, node: PublicKey, code: &str) {
        let mut statuses = self.statuses();
        if self.get(&node).is_none() {
            return;
        }
        let status = statuses.entry(node).or_default();
        if status.last_error.as_deref() != Some(code) {
            status.last_error = Some(code.to_owned());
            self.mark_changed();
        }
    }

    fn send_windows(&self) -> MutexGuard<'_, SendWindows> {
        self.send_windows.lock()
    }

    fn awaiting_ack(&self) -> MutexGuard<'_, BTreeSet<PublicKey>> {
        self.awaiting_ack.lock()
    }

    /// The record bytes to send to a contact in one message.
    pub fn send_window(&self, node: &PublicKey) -> usize {
        self.send_windows().size_for(node, MAX_RECORD_BYTES)
    }

    /// Grows or shrinks a contact's send window, by whether a message arrived in time.
    pub fn adjust_send_window(&self, node: PublicKey, in_time: bool) {
        if in_time {
            self.send_windows().grow(&node)
        } else {
            self.send_windows().shrink(node, MAX_RECORD_BYTES)
        }
    }

    /// Infers whether our last large response arrived from whether the contact's next message has verdicts on it.
    fn note_acknowledgement(&self, node: PublicKey, message: &ExchangeMessage) {
        if self.awaiting_ack().remove(&node) {
            let acknowledged = !(message.have.is_empty() && message.refused.is_empty() && message.wanted.is_empty());
            self.adjust_send_window(node, acknowledged);
        }
    }

    /// Signals a change to the UI.
    pub fn mark_changed(&self) {
        self.version.fetch_add(1, Ordering::Relaxed);
    }

    /// Verifies a contact's openings and records its verdicts on ours. Call it after importing its records. The flag is
    /// true if an opening shows misbehaviour.
    pub fn receive_openings(
        &self,
        node: &Node,
        contact: &Contact,
        disclosures: Disclosures,
    ) -> Result<(Vec<OpeningVerdict>, bool)> {
        let Some((attachments, private)) = self.stores.get() else {
            return Ok((Vec::new(), false));
        };
        if let Some(at) = disclosures.restored_at {
            attachments.requeue_all(node, contact, at)?;
            private.requeue_all(contact, Some(at))?;
        }
        let (of_documents, others) = disclosures
            .verdicts
            .into_iter()
            .partition(|one| one.name.starts_with(ATTACHMENT_PREFIX));
        private.on_verdicts(contact, others)?;
        let changed = attachments.on_verdicts(contact, of_documents)?;
        let (documents, others) = disclosures
            .openings
            .into_iter()
            .partition(|one| one.name.starts_with(ATTACHMENT_PREFIX));
        let mut opened = attachments.receive_openings(node, contact, documents)?;
        opened.extend(private.receive_openings(node, contact, others)?);
        if let Some(mailbox) = self.mailbox() {
            // Their author may stay offline while we submit its records.
            let accepted = opened.iter().filter(|one| one.rule.is_none()).map(|one| one.record);
            mailbox.on_queued(mailbox.mail.queue_known(node, accepted.collect())?);
        }
        if changed || !opened.is_empty() {
            self.mark_changed();
            self.fetch_signal.notify();
        }
        // Our quota being full is not the peer's fault.
        let mut rules = opened.iter().filter_map(|one| one.rule.as_deref());
        let misbehaved = rules.any(|rule| rule != "documents.full");
        Ok((opened, misbehaved))
    }

    /// When our local store was last restored from a backup, if ever.
    pub fn restored_at(&self) -> Option<Time> {
        self.attachments()?.restored_at()
    }

    /// The openings to send to a contact now.
    pub fn openings_to_send(&self, node: &Node, contact: &Contact) -> Result<Vec<Opening>> {
        let mut batch = OpeningBatch::default();
        if let Some((attachments, private)) = self.stores.get() {
            let mailbox = self.mailbox();
            let desktop = (&contact.party, &contact.node);
            // After a read error the opening stays queued.
            let is_entitled = |opening: &Opening| {
                (mailbox.as_ref()).is_none_or(|mailbox| mailbox.may_disclose(node, desktop, opening).unwrap_or(false))
            };
            attachments.collect_due(node, contact, &mut batch, is_entitled)?;
            private.collect_due(node, contact, &mut batch, is_entitled)?;
        }
        Ok(batch.openings)
    }

    /// Handles a contact's exchange request.
    pub fn handle_exchange(&self, node: &Node, contact: &Contact, body: &[u8]) -> Result<Reply> {
        let Ok(mut message) = ExchangeMessage::parse(body) else {
            return Ok(malformed_reply("exchange"));
        };
        let openings = take_disclosures(&mut message);
        let wanted = message.wanted.clone();
        self.note_acknowledgement(contact.node, &message);
        self.update_status(node, contact.node, &message)?;
        let (mut answer, outcome) = node.receive_exchange(contact, message)?;
        if outcome.changed {
            self.mark_changed();
            self.exchange_signal.notify();
        }
        let ExchangeMessage {
            evidence,
            records,
            withheld,
            ..
        } = node.build_exchange(contact, &wanted, self.send_window(&contact.node))?;
        (answer.evidence, answer.records, answer.withheld) = (evidence, records, withheld);
        let (opened, misbehaved) = self.receive_openings(node, contact, openings)?;
        (answer.opened, answer.openings) = (opened, self.openings_to_send(node, contact)?);
        answer.restored = self.restored_at();
        let bytes = answer.to_bytes();
        let bytes = bytes.map_err(|error| NodeError::Unknown(error.to_string()))?;
        if bytes.len() > SMALL_RESPONSE_BYTES {
            self.awaiting_ack().insert(contact.node);
        }
        let reply = Reply::whole(bytes);
        Ok(match (outcome.fault, misbehaved) {
            (Some(code), _) => reply.with_penalty(code, FORGERY_PENALTY),
            (None, true) => reply.with_penalty(BAD_OPENING, UNREADABLE_PENALTY),
            (None, false) => reply,
        })
    }
}

/// The parts of a message that concern private fields.
pub struct Disclosures {
    /// The openings disclosed to us.
    openings: Vec<Opening>,
    /// The verdicts on our openings.
    verdicts: Vec<OpeningVerdict>,
    /// When the sender's local store was restored.
    restored_at: Option<Time>,
}

pub fn take_disclosures(message: &mut ExchangeMessage) -> Disclosures {
    Disclosures {
        openings: std::mem::take(&mut message.openings),
        verdicts: std::mem::take(&mut message.opened),
        restored_at: message.restored,
    }
}
