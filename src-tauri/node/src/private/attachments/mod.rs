//! Indexes the documents attached to records: their openings, their delivery to each peer, and their sealed bytes
//! (`docs/protocol.md`, section 17).

mod content_keys;
mod metadata;

pub use metadata::{ATTACHMENT_PREFIX, DocumentMetadata, normalize_media_type, sanitize_file_name};

use crate::blob_store::BlobStore;
use crate::clock::{Clock as _, SystemClock};
use crate::error::{NodeError, Result};
use crate::exchange::{Contact, OpeningVerdict};
use crate::private::openings::{
    MAX_BYTES_PER_PARTY, OpeningBatch, OpeningCheck, is_erased, is_known_record, verify_openings,
};
use crate::runtime::Node;
use crate::store::local_store::{LOCAL_STORE_FILE, LocalStore};
use ledger::{Hash, Opening, Party, PublicKey, Time};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use transport::MAX_DOCUMENT_BYTES;

/// Namespace of the attachments' openings, by record and name.
pub(crate) const ATTACHMENTS_SPACE: &str = "documents";
/// Namespace of each peer's last known restore time, by node key.
const PEER_RESTORE_SPACE: &str = "documents-desks";
/// Maximum characters stored of a rule code from a peer.
const MAX_RULE_CHARS: usize = 100;

/// A peer's handling of an attachment that was disclosed to it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeliveryStatus {
    /// The rule that it violates there; `None` if it was accepted.
    pub rule: Option<String>,
    /// Whether the peer has fetched the last chunk.
    pub fetched: bool,
}

/// A document attached to a record.
#[derive(Clone, Debug, PartialEq)]
pub struct Attachment {
    /// When we learned of it.
    pub at: Time,
    /// The party that signed the record.
    pub author: Party,
    /// The document's metadata.
    pub document: DocumentMetadata,
    /// The contact that disclosed it; `None` if it was attached here or came through the mailbox.
    pub from: Option<PublicKey>,
    /// The opening that proves that the record references it.
    pub opening: Opening,
    /// The delivery status for each peer it was disclosed to.
    pub deliveries: BTreeMap<PublicKey, DeliveryStatus>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StoredAttachment {
    at: Time,
    pub author: Party,
    from: Option<PublicKey>,
    pub opening: Opening,
    #[serde(rename = "told")]
    deliveries: BTreeMap<PublicKey, DeliveryStatus>,
}

/// Attachments by record and field name.
type AttachmentMap = BTreeMap<(Hash, String), Attachment>;

/// The index of a firm's attachments.
pub struct AttachmentIndex {
    own_party: Party,
    documents: BlobStore,
    local_store: Arc<LocalStore>,
    attachments: Mutex<AttachmentMap>,
    /// The record and field name of each entry that could not be read at start-up.
    damaged: BTreeSet<(Hash, String)>,
    /// Documents whose hash was verified since start-up.
    verified: Mutex<BTreeSet<Hash>>,
    /// The error code of each document's last failed download.
    download_error: Mutex<BTreeMap<Hash, String>>,
    restored_at: Option<Time>,
}

impl AttachmentIndex {
    /// Loads the index from the local store.
    ///
    /// # Errors
    /// If the local store cannot be read.
    pub fn open(us: Party, documents: BlobStore, local_store: Arc<LocalStore>) -> Result<Self> {
        let mut attachments = AttachmentMap::new();
        let mut damaged = BTreeSet::new();
        for (key, stored) in local_store.list_with_damaged::<StoredAttachment>(ATTACHMENTS_SPACE)? {
            let document = stored
                .as_ref()
                .and_then(|stored| DocumentMetadata::from_opening(&stored.opening));
            let Some((stored, document)) = stored.zip(document) else {
                let parts = key.split_once(' ');
                damaged.extend(parts.and_then(|(record, name)| Some((record.parse::<Hash>().ok()?, name.to_owned()))));
                continue;
            };
            let key = (stored.opening.record, stored.opening.name.clone());
            attachments.insert(
                key,
                Attachment {
                    at: stored.at,
                    author: stored.author,
                    document,
                    from: stored.from,
                    opening: stored.opening,
                    deliveries: stored.deliveries,
                },
            );
        }
        Ok(Self {
            own_party: us,
            documents,
            restored_at: local_store.restored_at()?,
            local_store,
            attachments: Mutex::new(attachments),
            damaged,
            verified: Mutex::default(),
            download_error: Mutex::default(),
        })
    }

    /// The store of the sealed bytes.
    #[must_use]
    pub const fn documents(&self) -> &BlobStore {
        &self.documents
    }

    /// All attachments, newest first.
    #[must_use]
    pub fn all(&self) -> Vec<Attachment> {
        let mut all: Vec<Attachment> = self.attachments.lock().values().cloned().collect();
        all.sort_by_key(|attachment| std::cmp::Reverse(attachment.at));
        all
    }

    /// The records with a damaged entry that has not been received again.
    #[must_use]
    pub fn damaged_records(&self) -> BTreeSet<Hash> {
        let attachments = self.attachments.lock();
        let missing = self.damaged.iter().filter(|key| !attachments.contains_key(*key));
        missing.map(|(record, _)| *record).collect()
    }

    /// A record's attachments, by name.
    ///
    /// # Errors
    /// [`NodeError::Damaged`] if the entry of one cannot be read.
    pub fn checked_for_record(&self, record: &Hash) -> Result<Vec<Attachment>> {
        if self.damaged_records().contains(record) {
            Err(NodeError::damaged(
                LOCAL_STORE_FILE,
                format!("an attachment of record {record}"),
            ))
        } else {
            Ok(self.for_record(record))
        }
    }

    /// Those of a record's attachments that can be read, by name.
    #[must_use]
    pub fn for_record(&self, record: &Hash) -> Vec<Attachment> {
        let attachments = self.attachments.lock();
        let from = attachments.range((*record, String::new())..);
        from.take_while(|((id, _), _)| id == record)
            .map(|(_, attachment)| attachment.clone())
            .collect()
    }

    /// The error code of a document's last failed download.
    #[must_use]
    pub fn download_error(&self, hash: &Hash) -> Option<String> {
        self.download_error.lock().get(hash).cloned()
    }

    /// Sets or clears a document's download error; returns whether it changed.
    pub(crate) fn set_download_error(&self, hash: &Hash, code: Option<&str>) -> bool {
        let mut failed = self.download_error.lock();
        let before = match code {
            Some(code) => failed.insert(*hash, code.to_owned()),
            None => failed.remove(hash),
        };
        before.as_deref() != code
    }

    fn save(&self, attachments: &mut AttachmentMap, attachment: Attachment) -> Result<()> {
        let stored = StoredAttachment {
            at: attachment.at,
            author: attachment.author,
            from: attachment.from,
            opening: attachment.opening.clone(),
            deliveries: attachment.deliveries.clone(),
        };
        let value = serde_json::to_value(stored).map_err(|error| NodeError::Unknown(error.to_string()))?;
        let record = attachment.opening.record;
        let name = attachment.opening.name.clone();
        self.local_store
            .put(ATTACHMENTS_SPACE, &format!("{record} {name}"), &value)?;
        attachments.insert((record, name), attachment);
        Ok(())
    }

    /// Stores the attachment openings of a record that we sign, before the record is sent anywhere.
    ///
    /// # Errors
    /// If the write fails or an opening is not an attachment.
    pub fn attach(&self, openings: Vec<Opening>) -> Result<()> {
        for opening in openings {
            let document = DocumentMetadata::from_opening(&opening);
            let document = document.ok_or_else(|| NodeError::Unknown("names no document".to_owned()))?;
            let attachment = Attachment {
                at: SystemClock.now(),
                author: self.own_party,
                document,
                from: None,
                opening,
                deliveries: BTreeMap::new(),
            };
            self.save(&mut self.attachments.lock(), attachment)?;
        }
        Ok(())
    }

    /// Deletes the openings of a record that was signed and refused; the sealed bytes stay.
    pub fn withdraw(&self, record: &Hash) -> Result<()> {
        for attachment in self.for_record(record) {
            let name = attachment.opening.name;
            self.local_store
                .delete(ATTACHMENTS_SPACE, &format!("{record} {name}"))?;
            self.attachments.lock().remove(&(*record, name));
        }
        Ok(())
    }

    /// Destroys an attachment, and its document unless another one names it.
    pub fn erase(&self, record: &Hash, name: &str) -> Result<()> {
        let mut attachments = self.attachments.lock();
        let key = (*record, name.to_owned());
        let Some(hash) = attachments.get(&key).map(|attachment| attachment.document.hash) else {
            return Ok(());
        };
        if attachments.values().filter(|one| one.document.hash == hash).count() == 1 {
            self.documents.delete(&hash)?;
            self.delete_key(&hash)?;
        }
        (self.local_store).delete(ATTACHMENTS_SPACE, &format!("{record} {name}"))?;
        attachments.remove(&key);
        Ok(())
    }

    /// When our local store was last restored from a backup, if ever.
    #[must_use]
    pub const fn restored_at(&self) -> Option<Time> {
        self.restored_at
    }

    /// After a peer was restored from a backup, queues its attachments and our pending records again, once.
    pub(crate) fn requeue_all(&self, node: &Node, contact: &Contact, restored: Time) -> Result<()> {
        let key = contact.node.to_string();
        let age = serde_json::json!(restored);
        if self.local_store.get(PEER_RESTORE_SPACE, &key)?.as_ref() == Some(&age) {
            return Ok(());
        }
        node.forget_peer_copies(contact.node)?;
        let mut attachments = self.attachments.lock();
        let delivered = |attachment: &&Attachment| attachment.deliveries.contains_key(&contact.node);
        let delivered: Vec<Attachment> = attachments.values().filter(delivered).cloned().collect();
        for mut attachment in delivered {
            attachment.deliveries.remove(&contact.node);
            self.save(&mut attachments, attachment)?;
        }
        self.local_store.put(PEER_RESTORE_SPACE, &key, &age)
    }

    /// Adds the openings due to a contact: unacknowledged ones whose records are confirmed or pending here.
    pub(crate) fn collect_due(
        &self,
        node: &Node,
        contact: &Contact,
        batch: &mut OpeningBatch,
        is_entitled: impl Fn(&Opening) -> bool,
    ) -> Result<()> {
        for attachment in self.all().into_iter().rev() {
            let readable = attachment.author == self.own_party && attachment.document.readers.contains(&contact.party);
            if !readable
                || attachment.deliveries.contains_key(&contact.node)
                || !is_known_record(node, &attachment.opening.record)?
                || !is_entitled(&attachment.opening)
            {
                continue;
            }
            if !batch.add(attachment.opening) {
                break;
            }
        }
        Ok(())
    }

    /// Verifies and stores the attachment openings that a contact discloses.
    pub(crate) fn receive_openings(
        &self,
        node: &Node,
        contact: &Contact,
        openings: Vec<Opening>,
    ) -> Result<Vec<OpeningVerdict>> {
        self.store_openings(node, Some(contact.node), &[contact.party], openings)
    }

    /// Verifies and stores the attachment openings of records by one of `authors`.
    pub(crate) fn store_openings(
        &self,
        node: &Node,
        from: Option<PublicKey>,
        authors: &[Party],
        openings: Vec<Opening>,
    ) -> Result<Vec<OpeningVerdict>> {
        verify_openings(node, authors, openings, |author, opening| {
            self.store_received(author, from, opening)
        })
    }

    fn store_received(&self, author: &Party, from: Option<PublicKey>, opening: Opening) -> Result<OpeningCheck> {
        let known = |attachment: &Attachment| attachment.opening == opening;
        let key = (opening.record, opening.name.clone());
        if is_erased(&self.local_store, &opening)? || self.attachments.lock().get(&key).is_some_and(known) {
            return Ok(Ok(()));
        }
        let document = match self.check_admissible(author, &opening) {
            Ok(document) => document,
            Err(rule) => return Ok(Err(rule)),
        };
        let attachment = Attachment {
            at: SystemClock.now(),
            author: *author,
            document,
            from,
            opening,
            deliveries: BTreeMap::new(),
        };
        self.save(&mut self.attachments.lock(), attachment)?;
        Ok(Ok(()))
    }

    /// Checks an attachment's form, size, readers and quota; the error is the first failed rule.
    fn check_admissible(&self, author: &Party, opening: &Opening) -> Result<DocumentMetadata, &'static str> {
        let document = DocumentMetadata::from_opening(opening).ok_or("documents.bad-opening")?;
        if document.bytes > MAX_DOCUMENT_BYTES {
            return Err("documents.over-limit");
        }
        if !document.readers.contains(&self.own_party) {
            return Err("documents.not-for-us");
        }
        let attachments = self.attachments.lock();
        let of_author = attachments.values().filter(|attachment| attachment.author == *author);
        let used_bytes: u64 = of_author.map(|attachment| attachment.document.bytes).sum();
        if *author != self.own_party && used_bytes.saturating_add(document.bytes) > MAX_BYTES_PER_PARTY {
            Err("documents.full")
        } else {
            Ok(document)
        }
    }

    /// Stores a contact's verdicts on our openings; returns whether any changed.
    pub(crate) fn on_verdicts(&self, contact: &Contact, verdicts: Vec<OpeningVerdict>) -> Result<bool> {
        let mut changed = false;
        for mut opened in verdicts {
            if let Some(rule) = &mut opened.rule {
                *rule = rule.chars().take(MAX_RULE_CHARS).collect();
            }
            let mut attachments = self.attachments.lock();
            let Some(attachment) = attachments.get(&(opened.record, opened.name)) else {
                continue;
            };
            let status = attachment.deliveries.get(&contact.node);
            if attachment.author != self.own_party || status.is_some_and(|status| status.rule == opened.rule) {
                continue;
            }
            let mut attachment = attachment.clone();
            attachment.deliveries.entry(contact.node).or_default().rule = opened.rule;
            self.save(&mut attachments, attachment)?;
            changed = true;
        }
        Ok(changed)
    }

    /// Our attachment with this hash, if `reader` may read it.
    pub(crate) fn for_reader(&self, reader: &Party, hash: &Hash) -> Option<Attachment> {
        let attachments = self.attachments.lock();
        let mut own = attachments
            .values()
            .filter(|attachment| attachment.author == self.own_party);
        let named = |attachment: &&Attachment| {
            attachment.document.hash == *hash && attachment.document.readers.contains(reader)
        };
        own.find(named).cloned()
    }

    /// Records that a peer has fetched the last chunk.
    pub(crate) fn mark_fetched(&self, node: &PublicKey, attachment: Attachment) -> Result<()> {
        let mut attachments = self.attachments.lock();
        let mut attachment = attachments
            .get(&(attachment.opening.record, attachment.opening.name.clone()))
            .cloned()
            .unwrap_or(attachment);
        attachment.deliveries.entry(*node).or_default().fetched = true;
        self.save(&mut attachments, attachment)
    }

    /// Whether a document is complete and matches its hash; verified once per start-up.
    pub(crate) fn is_intact(&self, hash: &Hash) -> Result<bool> {
        if self.verified.lock().contains(hash) {
            return Ok(true);
        }
        if self.documents.size(hash).is_none() || !self.documents.is_intact(hash)? {
            return Ok(false);
        }
        self.verified.lock().insert(*hash);
        Ok(true)
    }

    /// The attachments that are not fully downloaded, oldest first.
    pub(crate) fn pending_downloads(&self) -> Vec<Attachment> {
        let all = self.all().into_iter().rev();
        all.filter(|attachment| self.documents.size(&attachment.document.hash).is_none())
            .collect()
    }
}
