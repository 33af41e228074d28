//! A device's side of the mailbox, without the network: what it queues, reads, receives and erases (`docs/protocol.md`,
//! section 24).

pub mod damage;
pub mod letter;
pub mod queue;
pub mod receive;

use crate::clock::{Clock as _, SystemClock};
use crate::error::{NodeError, Result};
use crate::private::attachments::{ATTACHMENT_PREFIX, AttachmentIndex, DocumentMetadata};
use crate::private::fields::PrivateFields;
use crate::private::openings::find_record;
use crate::runtime::Node;
use crate::store::local_store::{Change, LocalStore};
use crate::store::mailbox::Withdrawal;
use ledger::sealing::RecipientSecret;
use ledger::{Hash, Opening, Party, Record};
use letter::{Letter, Mail, field_readers, field_tag};
use parking_lot::Mutex;
use queue::{Entry, Item, Log, NewEntry, Queue};
use receive::Waiting;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::shared::entitlement::{field_scope, scope_of};

/// Namespace and key of the last record whose fields, stored before there was a mailbox, were queued; null at the end.
const BACKFILL: (&str, &str) = ("mail", "backfill");
/// Records queued in one step of the backfill.
const BACKFILL_PAGE: u32 = 500;

/// The namespace of the local store that holds the mail of a topic.
#[must_use]
pub fn topic_space(topic: &str) -> String {
    format!("mail-topic {topic}")
}

/// Our firm's mail of a topic, received and sent, oldest first.
///
/// # Errors
/// If the local store cannot be read.
pub fn read_mail(store: &LocalStore, topic: &str) -> Result<Vec<Mail>> {
    let stored = store.list_as::<Mail>(&topic_space(topic))?.into_iter();
    let mut all: Vec<Mail> = stored.map(|(_, mail, _)| mail).collect();
    all.sort_by_key(|mail| (mail.sent, mail.id));
    Ok(all)
}

/// Whether a mail from this device is not stored by enough validators yet.
///
/// # Errors
/// If the local store cannot be read.
pub fn is_mail_unsent(store: &LocalStore, mail: &Mail) -> Result<bool> {
    queue::is_unsent(store, &queue::mail_key(&mail.tag()))
}

/// An entry that has one log and no recipient party.
fn unaddressed(item: Item, log: Log, unsent: bool) -> NewEntry {
    NewEntry {
        entry: Entry {
            item,
            scope: String::new(),
        },
        logs: vec![log],
        unsent: unsent.then(Vec::new),
        content: None,
    }
}

/// The stores from which letters are sent and into which they are received.
pub struct MailStore {
    pub party: Party,
    pub store: Arc<LocalStore>,
    pub attachments: Arc<AttachmentIndex>,
    pub queue: Queue,
    /// This device's reading key.
    pub secret: RecipientSecret,
    fields: Arc<PrivateFields>,
    waiting: Mutex<Waiting>,
}

impl MailStore {
    pub fn open(
        party: Party,
        store: Arc<LocalStore>,
        (attachments, fields): (Arc<AttachmentIndex>, Arc<PrivateFields>),
        secret: RecipientSecret,
    ) -> Result<Self> {
        Ok(Self {
            party,
            queue: Queue::open(Arc::clone(&store))?,
            waiting: Mutex::new(receive::load_waiting(&store)?),
            store,
            attachments,
            secret,
            fields,
        })
    }

    fn opening(&self, record: &Hash, name: &str) -> Result<Option<Opening>> {
        let openings: Vec<Opening> = if name.starts_with(ATTACHMENT_PREFIX) {
            (self
                .attachments
                .checked_for_record(record)?
                .into_iter()
                .map(|attachment| attachment.opening))
            .collect()
        } else {
            self.fields.stored_openings(record)?
        };
        Ok(openings.into_iter().find(|opening| opening.name == name))
    }

    /// A private field as a letter; `None` if we lack it, or the key of its document.
    fn field_letter(&self, record: &Hash, name: &str) -> Result<Option<Letter>> {
        let Some(opening) = self.opening(record, name)? else {
            return Ok(None);
        };
        let Some(document) = DocumentMetadata::from_opening(&opening) else {
            return Ok(Some(Letter::Field { key: None, opening }));
        };
        let key = self.attachments.content_key(&document.hash, &self.secret)?;
        Ok(key.map(|key| Letter::Field {
            key: Some(Hash(*key)),
            opening,
        }))
    }

    /// The letter of an item; `None` if it has been withdrawn or erased.
    pub fn letter(&self, item: &Item) -> Result<Option<Letter>> {
        match item {
            Item::Field { record, name } => match self.field_letter(record, name) {
                // An unsent field keeps its record waiting for a repair. Any other is stored already, and is only missed by
                // later devices; discarding the notice lets it be received and queued again.
                Err(NodeError::Damaged { .. }) if !self.queue.is_unsent(&item.key()) => {
                    damage::note(&self.store, queue::QUEUED_SPACE, &item.key()).map(|()| None)
                }
                letter => letter,
            },
            Item::Mail { topic, tag } => {
                Ok(damage::read_or_note(&self.store, &topic_space(topic), &tag.to_string())?.map(Letter::Mail))
            }
            Item::File { .. } | Item::Withdrawal(_) => Ok(None),
        }
    }

    /// An entry for a letter: what our firm wrote goes to all its readers, what others wrote to our own devices.
    fn addressed(&self, entry: Entry, author: &Party, readers: Vec<Party>, unsent: bool) -> NewEntry {
        NewEntry {
            entry,
            logs: if *author == self.party {
                readers.iter().copied().map(Log::Party).collect()
            } else {
                vec![Log::Copies]
            },
            unsent: unsent.then_some(readers),
            content: None,
        }
    }

    /// Queues the private fields that we hold of these records. `unsent`: nobody is known to have stored them.
    pub fn queue_fields(&self, records: &[Record], unsent: bool) -> Result<bool> {
        let mut entries = Vec::new();
        for record in records {
            for name in record.commits().iter().map(|commitment| &commitment.name) {
                let Some(Letter::Field { opening, .. }) = self.field_letter(&record.id(), name)? else {
                    continue;
                };
                let entry = Entry {
                    item: Item::Field {
                        record: record.id(),
                        name: name.clone(),
                    },
                    scope: field_scope(record.kind(), name).to_owned(),
                };
                entries.push(self.addressed(entry, record.party(), field_readers(&opening), unsent));
                let own_document = DocumentMetadata::from_opening(&opening).filter(|_| *record.party() == self.party);
                if let Some(DocumentMetadata { hash, .. }) = own_document {
                    entries.push(unaddressed(Item::File { hash, public: false }, Log::Files, unsent));
                }
            }
        }
        self.queue.add(entries)
    }

    /// Queues fields that did not come from a mailbox. Those of records in the outbox are unsent.
    pub fn queue_known(&self, node: &Node, ids: BTreeSet<Hash>) -> Result<bool> {
        let mut confirmed = Vec::new();
        let mut pending = Vec::new();
        for id in &ids {
            match node.record(id)? {
                Some(stored) => confirmed.push(stored.record),
                None => pending.extend(find_record(node, id)?),
            }
        }
        Ok(self.queue_fields(&pending, true)? | self.queue_fields(&confirmed, false)?)
    }

    /// Queues pictures for all members.
    pub fn queue_pictures(&self, pictures: &[Hash]) -> Result<bool> {
        let held = pictures
            .iter()
            .filter(|hash| self.attachments.documents().size(hash).is_some());
        let entry = |&hash: &Hash| unaddressed(Item::File { hash, public: true }, Log::Files, true);
        self.queue.add(held.map(entry).collect())
    }

    fn mail_entry(&self, mail: &Mail, unsent: bool) -> NewEntry {
        let topic = mail.topic.clone();
        let tag = mail.tag();
        let content = Change::put(&topic_space(&topic), &tag.to_string(), json!(mail));
        let entry = Entry {
            scope: scope_of(&topic).to_owned(),
            item: Item::Mail { topic, tag },
        };
        let readers = BTreeSet::from([mail.from, mail.to]).into_iter().collect();
        NewEntry {
            content: Some(content),
            ..self.addressed(entry, &mail.from, readers, unsent)
        }
    }

    /// Saves and queues a mail to each party, so that none learns of the others.
    pub fn queue_mail(&self, to: &[Party], topic: &str, body: Value) -> Result<bool> {
        let mut mail = Mail {
            body,
            from: self.party,
            id: Hash([0; 32]),
            sent: SystemClock.now(),
            to: self.party,
            topic: topic.to_owned(),
        };
        if !mail.is_valid() {
            return Err(NodeError::Unknown(format!(
                "the topic or the size of a mail about {topic}"
            )));
        }
        let mut entries = Vec::new();
        for party in to.iter().collect::<BTreeSet<_>>() {
            (mail.id, mail.to) = (Hash(crate::random()?), *party);
            entries.push(self.mail_entry(&mail, true));
        }
        self.queue.add(entries)
    }

    fn queue_withdrawal(&self, tag: Hash, document: Option<Hash>) -> Result<bool> {
        let item = Item::Withdrawal(Withdrawal { document, tag });
        self.queue.add(vec![unaddressed(item, Log::Withdrawals, true)])
    }

    /// Destroys a private field and its document, and queues the withdrawal of our envelopes.
    pub fn erase_field(&self, record: &Hash, name: &str) -> Result<()> {
        let mut waiting = self.waiting.lock();
        // First, because the tag needs the salt.
        if let Some(opening) = self.opening(record, name)? {
            let document = DocumentMetadata::from_opening(&opening).map(|document| document.hash);
            self.queue_withdrawal(field_tag(&opening), document)?;
        }
        self.fields.erase(record, name)?;
        self.attachments.erase(record, name)?;
        receive::forget_waiting(&self.store, &mut waiting, record, name)
    }

    /// Destroys the mail of a topic that matches, and queues the withdrawal of our envelopes. It cannot come back,
    /// because an item is queued only once.
    pub fn erase_mail(&self, topic: &str, matches: impl Fn(&Mail) -> bool) -> Result<()> {
        for mail in read_mail(&self.store, topic)?.iter().filter(|mail| matches(mail)) {
            self.queue_withdrawal(mail.tag(), None)?;
            self.store.delete(&topic_space(topic), &mail.tag().to_string())?;
        }
        Ok(())
    }

    /// Queues the next page of the fields that were stored before there was a mailbox. Returns false at the end.
    pub fn backfill(&self, node: &Node) -> Result<bool> {
        let after = match self.store.get(BACKFILL.0, BACKFILL.1)? {
            Some(Value::String(after)) => after,
            Some(_) => return Ok(false),
            None => String::new(),
        };
        let mut ids = self.fields.records_after(&after, BACKFILL_PAGE)?;
        let last = ids.last().copied();
        if last.is_none() {
            ids.extend(self.attachments.all().into_iter().map(|one| one.opening.record));
        }
        self.queue_known(node, ids.into_iter().collect())?;
        self.store.put(BACKFILL.0, BACKFILL.1, &json!(last))?;
        Ok(last.is_some())
    }
}
