//! Stores and discloses private fields other than attachments, such as prices, amounts and notes (`docs/protocol.md`,
//! section 19).
//!
//! Their openings are in the local store, for every kind of ledger, and are read on demand, since a firm may have a
//! hundred thousand orders.

use crate::error::{NodeError, Result};
use crate::exchange::{Contact, OpeningVerdict};
use crate::private::at_rest;
use crate::private::erased_texts::{ErasedTexts, TEXT_REMAINDERS_SPACE};
use crate::private::openings::{
    ERASED_SPACE, MAX_BYTES_PER_PARTY, OpeningBatch, OpeningCheck, is_erased, is_known_record, verify_openings,
};
use crate::private::stored_openings::StoredOpenings;
use crate::runtime::Node;
use crate::store::local_store::{Change, LOCAL_STORE_FILE, LocalStore};
use ledger::{Hash, Opening, Party, PublicKey, Time, canonical};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Namespace of the openings, by record.
pub(crate) const OPENINGS_SPACE: &str = "openings";
/// Namespace of the peers that openings are disclosed to, by node key.
const PEERS_SPACE: &str = "openings-desktops";
/// Namespace prefix, followed by a node key, of the openings that this peer has not acknowledged, by record and name.
const QUEUE_SPACE_PREFIX: &str = "openings-due";
/// Namespace of the bytes that each party has stored here.
const USAGE_SPACE: &str = "openings-laid";
/// Maximum size of a field's canonical value, in bytes.
const MAX_VALUE_BYTES: usize = 64 * 1024;
/// Maximum readers of one field.
const MAX_READERS: usize = 16;
/// Records read per page.
const PAGE_SIZE: u32 = 500;
/// Openings examined per message; some may belong to records that were never accepted.
const MAX_EXAMINED: u32 = 256;

/// The value of a private field that is not an attachment, with its readers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PrivateValue {
    /// The parties that may read it, including its author: 1–16, sorted, without duplicates.
    pub readers: Vec<Party>,
    pub value: Value,
}

impl PrivateValue {
    /// Parses an opening's value, if it has this form.
    #[must_use]
    pub fn from_opening(opening: &Opening) -> Option<Self> {
        // Serde would also accept a two-element array, which other implementations do not.
        let object = opening.value.is_object().then_some(&opening.value)?;
        let private = Self::deserialize(object).ok()?;
        private.is_valid().then_some(private)
    }

    /// Whether all members conform to the protocol.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        (1..=MAX_READERS).contains(&self.readers.len())
            && self.readers.is_sorted_by(|one, next| one < next)
            && canonical::to_bytes(self).is_ok_and(|bytes| bytes.len() <= MAX_VALUE_BYTES)
    }
}

fn is_readable_by(opening: &Opening, party: &Party) -> bool {
    PrivateValue::from_opening(opening).is_some_and(|private| private.readers.contains(party))
}

/// A peer that openings are disclosed to.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DisclosurePeer {
    party: Party,
    /// The peer's restore time when all its openings were last queued.
    restored: Option<Time>,
}

/// An opening's key in a peer's queue.
fn queue_key(record: &Hash, name: &str) -> String {
    format!("{record} {name}")
}

fn queue_space(node: &str) -> String {
    format!("{QUEUE_SPACE_PREFIX} {node}")
}

/// The private fields that this firm can read, with their disclosure queues.
pub struct PrivateFields {
    own_party: Party,
    local_store: Arc<LocalStore>,
    /// Serialises updates, because a record's openings are stored as one value.
    write_lock: Mutex<()>,
}

impl PrivateFields {
    /// Wraps a local store.
    #[must_use]
    pub const fn new(us: Party, local_store: Arc<LocalStore>) -> Self {
        Self {
            own_party: us,
            local_store,
            write_lock: Mutex::new(()),
        }
    }

    fn lock_writes(&self) -> MutexGuard<'_, ()> {
        self.write_lock.lock()
    }

    fn load(&self, record: &Hash) -> Result<Option<StoredOpenings>> {
        self.local_store.get_as(OPENINGS_SPACE, &record.to_string())
    }

    fn peers(&self) -> Result<Vec<(String, DisclosurePeer)>> {
        let desktops = self.local_store.list(PEERS_SPACE)?.into_iter();
        let read = |(node, desktop, _)| Some((node, serde_json::from_value(desktop).ok()?));
        Ok(desktops.filter_map(read).collect())
    }

    /// The known openings of a record's fields, compared with its commitments.
    ///
    /// # Errors
    /// [`NodeError::Damaged`] if one is not what was signed.
    pub fn checked_openings(&self, node: &Node, record: &Hash) -> Result<Vec<Opening>> {
        if let Some(planned) = node.planned().openings(record) {
            return Ok(planned.to_vec());
        }
        let Some(stored) = self.local_store.get(OPENINGS_SPACE, &record.to_string())? else {
            return Ok(Vec::new());
        };
        // The parser's message may quote a private value.
        let malformed = |_| NodeError::damaged(LOCAL_STORE_FILE, format!("the private fields of record {record}"));
        let StoredOpenings { openings, .. } = serde_json::from_value(stored).map_err(malformed)?;
        let openings = at_rest::decrypt(&self.local_store, openings)?;
        node.check_openings(record, &openings)?;
        Ok(openings)
    }

    /// The openings of a record's fields as they are stored: to delete them, or for a peer, which checks them itself.
    ///
    /// # Errors
    /// If the local store cannot be read, or the entry is damaged.
    pub fn stored_openings(&self, record: &Hash) -> Result<Vec<Opening>> {
        let openings = self.load(record)?.map_or_else(Vec::new, |stored| stored.openings);
        at_rest::decrypt(&self.local_store, openings)
    }

    /// Like [`Self::stored_openings`], but a damaged entry has none: for callers that replace or report what is missing.
    ///
    /// # Errors
    /// If the local store cannot be read.
    pub fn openings(&self, record: &Hash) -> Result<Vec<Opening>> {
        match self.stored_openings(record) {
            Err(NodeError::Damaged { .. }) => Ok(Vec::new()),
            read => read,
        }
    }

    /// Stores and queues the openings of records that `author` signs, before the records are sent anywhere.
    pub fn save_own(&self, author: &Party, openings: Vec<Opening>) -> Result<()> {
        if openings.is_empty() {
            return Ok(());
        }
        let _guard = self.lock_writes();
        for (node, desktop) in self.peers()? {
            let readable = openings
                .iter()
                .filter(|opening| is_readable_by(opening, &desktop.party));
            self.enqueue(&node, readable)?;
        }
        self.add(openings.into_iter().map(|opening| (*author, opening)))
    }

    fn enqueue<'a>(&self, node: &str, openings: impl Iterator<Item = &'a Opening>) -> Result<()> {
        let keys = openings.map(|opening| (queue_key(&opening.record, &opening.name), Value::Null));
        self.local_store.put_all(&queue_space(node), keys)
    }

    /// Merges openings, each with its record's author, into those stored for the same record. One that lists an
    /// erased text is erased too.
    fn add(&self, openings: impl Iterator<Item = (Party, Opening)>) -> Result<()> {
        let mut records: BTreeMap<Hash, StoredOpenings> = BTreeMap::new();
        let erased_texts = ErasedTexts::load(&self.local_store)?;
        let mut refusals = Vec::new();
        for (author, opening) in openings {
            if let Some(remainder) = erased_texts.remainder(&opening) {
                let Opening { record, name, .. } = &opening;
                refusals.push(Change::put(ERASED_SPACE, &queue_key(record, name), Value::Null));
                refusals.push(Change::put(
                    TEXT_REMAINDERS_SPACE,
                    &record.to_string(),
                    json!(remainder),
                ));
                continue;
            }
            let stored = match records.entry(opening.record) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(match self.load(&opening.record) {
                    Ok(Some(stored)) => stored,
                    // A verified opening replaces a damaged entry.
                    Ok(None) | Err(NodeError::Damaged { .. }) => StoredOpenings {
                        author,
                        openings: Vec::new(),
                    },
                    Err(error) => return Err(error),
                }),
            };
            stored.openings.retain(|known| known.name != opening.name);
            stored.openings.push(opening);
        }
        let change = |(record, stored): (Hash, StoredOpenings)| {
            let text = serde_json::to_string(&stored).map_err(|error| NodeError::damaged("desk.db", error))?;
            Ok(Change::put_json(OPENINGS_SPACE, &record.to_string(), text))
        };
        let changes: Result<Vec<Change>> = records
            .into_iter()
            .map(change)
            .chain(refusals.into_iter().map(Ok))
            .collect();
        self.local_store.apply(&changes?)
    }

    /// Deletes the openings of a record that was signed and refused.
    pub fn withdraw(&self, record: &Hash) -> Result<()> {
        let _guard = self.lock_writes();
        let openings = self.openings(record)?.into_iter();
        let keys: Vec<String> = openings.map(|opening| queue_key(record, &opening.name)).collect();
        if keys.is_empty() {
            return Ok(());
        }
        for (node, _) in self.peers()? {
            self.local_store.delete_all(&queue_space(&node), keys.iter().cloned())?;
        }
        self.local_store.delete(OPENINGS_SPACE, &record.to_string())
    }

    /// What `select` returns for the openings of the records by `author`. It reads all of them.
    ///
    /// # Errors
    /// If the local store cannot be read.
    pub fn find_own<T>(&self, author: &Party, select: impl Fn(&Opening) -> Option<T>) -> Result<Vec<T>> {
        self.find_by(|party| party == author, select)
    }

    /// Like [`Self::find_own`], for all openings that a party may read, whoever wrote them.
    ///
    /// # Errors
    /// If the local store cannot be read.
    pub fn find_readable<T>(&self, reader: &Party, select: impl Fn(&Opening) -> Option<T>) -> Result<Vec<T>> {
        self.find_by(
            |_| true,
            |opening| select(opening).filter(|_| is_readable_by(opening, reader)),
        )
    }

    fn find_by<T>(&self, is_author: impl Fn(&Party) -> bool, select: impl Fn(&Opening) -> Option<T>) -> Result<Vec<T>> {
        let mut found = Vec::new();
        let mut last = String::new();
        loop {
            let page = self
                .local_store
                .page_as::<StoredOpenings>(OPENINGS_SPACE, &last, PAGE_SIZE)?;
            let Some((end, _)) = page.last() else { return Ok(found) };
            last.clone_from(end);
            for (_, own) in page.into_iter().filter(|(_, stored)| is_author(&stored.author)) {
                let openings = at_rest::decrypt(&self.local_store, own.openings)?;
                found.extend(openings.iter().filter_map(&select));
            }
        }
    }

    /// Destroys one field of a record, and refuses it from now on.
    pub fn erase(&self, record: &Hash, name: &str) -> Result<()> {
        self.erase_all(&[(*record, name)])
    }

    /// As [`Self::erase`], for many fields in one write.
    pub fn erase_all(&self, fields: &[(Hash, &str)]) -> Result<()> {
        let _guard = self.lock_writes();
        let keys = || fields.iter().map(|(record, name)| queue_key(record, name));
        (self.local_store).put_all(ERASED_SPACE, keys().map(|key| (key, Value::Null)))?;
        for (node, _) in self.peers()? {
            self.local_store.delete_all(&queue_space(&node), keys())?;
        }
        let mut changes = Vec::new();
        let fields = BTreeSet::from_iter(fields.iter().copied());
        for (record, _) in &fields {
            if let Some(mut stored) = self.load(record)? {
                (stored.openings).retain(|opening| !fields.contains(&(*record, opening.name.as_str())));
                changes.push(Change::put(OPENINGS_SPACE, &record.to_string(), json!(stored)));
            }
        }
        self.local_store.apply(&changes)
    }

    /// Whether a field of a record was erased here.
    pub fn is_erased(&self, record: &Hash, name: &str) -> Result<bool> {
        Ok(self.local_store.get(ERASED_SPACE, &queue_key(record, name))?.is_some())
    }

    /// Up to `limit` records that have openings here, in the order of their ids as text.
    pub(crate) fn records_after(&self, after: &str, limit: u32) -> Result<Vec<Hash>> {
        let page = self.local_store.page(OPENINGS_SPACE, after, limit)?;
        Ok(page.iter().filter_map(|(id, _)| id.parse().ok()).collect())
    }

    /// Removes a peer. If it is added again, everything is disclosed to it again.
    pub fn remove_peer(&self, node: &str) -> Result<()> {
        let _guard = self.lock_writes();
        self.local_store.delete(PEERS_SPACE, node)?;
        self.local_store.clear(&queue_space(node))
    }

    /// Queues, once, everything that a new or restored peer may read. This includes what its own firm disclosed to us,
    /// which it may have lost with its local store.
    pub(crate) fn requeue_all(&self, contact: &Contact, restored: Option<Time>) -> Result<()> {
        let _guard = self.lock_writes();
        let node = contact.node.to_string();
        let party = contact.party;
        let desktop = json!(DisclosurePeer { party, restored });
        if self.local_store.get(PEERS_SPACE, &node)?.as_ref() == Some(&desktop) {
            return Ok(());
        }
        let mut last = String::new();
        loop {
            let page = self.local_store.page(OPENINGS_SPACE, &last, PAGE_SIZE)?;
            let Some((end, _)) = page.last() else { break };
            last.clone_from(end);
            let mut openings = Vec::new();
            for (record, stored) in page {
                let opened = match serde_json::from_value::<StoredOpenings>(stored) {
                    Ok(stored) if ![self.own_party, party].contains(&stored.author) => continue,
                    Ok(stored) => at_rest::decrypt(&self.local_store, stored.openings),
                    Err(_) => Err(NodeError::damaged(LOCAL_STORE_FILE, "malformed private fields")),
                };
                match opened {
                    // It must not keep all others from the peer; `fsck` names it.
                    Err(NodeError::Damaged { .. }) => tracing::warn!(%record, "damaged private fields are not sent"),
                    opened => openings.extend(opened?),
                }
            }
            self.enqueue(&node, openings.iter().filter(|opening| is_readable_by(opening, &party)))?;
        }
        self.local_store.put(PEERS_SPACE, &node, &desktop)
    }

    /// Adds the openings due to a contact, newest first: unacknowledged ones whose records are confirmed or pending
    /// here.
    pub(crate) fn collect_due(
        &self,
        node: &Node,
        contact: &Contact,
        batch: &mut OpeningBatch,
        is_entitled: impl Fn(&Opening) -> bool,
    ) -> Result<()> {
        let known = self.local_store.get(PEERS_SPACE, &contact.node.to_string())?;
        let known = known.and_then(|known| serde_json::from_value::<DisclosurePeer>(known).ok());
        if known.is_none_or(|known| known.party != contact.party) {
            self.requeue_all(contact, None)?;
        }
        for (record, name) in self.queued_for(&contact.node)? {
            if !is_known_record(node, &record)? {
                continue;
            }
            // Skip openings that were queued while the node belonged to another firm.
            let readable = |one: &Opening| one.name == name && is_readable_by(one, &contact.party) && is_entitled(one);
            let opening = self.stored_openings(&record)?.into_iter().find(readable);
            if opening.is_some_and(|opening| !batch.add(opening)) {
                break;
            }
        }
        Ok(())
    }

    /// The record and name of each opening that a peer has not acknowledged, newest first.
    fn queued_for(&self, node: &PublicKey) -> Result<Vec<(Hash, String)>> {
        let keys = self
            .local_store
            .newest_keys(&queue_space(&node.to_string()), MAX_EXAMINED)?;
        let read = |key: String| {
            let (record, name) = key.split_once(' ')?;
            Some((record.parse().ok()?, name.to_owned()))
        };
        Ok(keys.into_iter().filter_map(read).collect())
    }

    /// Dequeues the openings on which a contact has returned a verdict.
    pub(crate) fn on_verdicts(&self, contact: &Contact, verdicts: Vec<OpeningVerdict>) -> Result<()> {
        let keys = verdicts
            .into_iter()
            .map(|opened| queue_key(&opened.record, &opened.name));
        self.local_store
            .delete_all(&queue_space(&contact.node.to_string()), keys)
    }

    /// Verifies and stores a contact's openings: of its own records, or of ours if we lost them.
    pub(crate) fn receive_openings(
        &self,
        node: &Node,
        contact: &Contact,
        openings: Vec<Opening>,
    ) -> Result<Vec<OpeningVerdict>> {
        self.store_openings(node, &contact.party, &[contact.party, self.own_party], openings)
    }

    /// Verifies and stores the openings that `sender` has passed on, of records by one of `authors`.
    pub(crate) fn store_openings(
        &self,
        node: &Node,
        sender: &Party,
        authors: &[Party],
        openings: Vec<Opening>,
    ) -> Result<Vec<OpeningVerdict>> {
        if openings.is_empty() {
            return Ok(Vec::new());
        }
        let _guard = self.lock_writes();
        let party = sender.to_string();
        let mut used_bytes = self
            .local_store
            .get(USAGE_SPACE, &party)?
            .and_then(|used_bytes| used_bytes.as_u64())
            .unwrap_or(0);
        let mut accepted = Vec::new();
        let opened = verify_openings(node, authors, openings, |author, opening| {
            if self.openings(&opening.record)?.contains(&opening) || is_erased(&self.local_store, &opening)? {
                return Ok(Ok(()));
            }
            let verdict = self.check_admissible(author, &opening, &mut used_bytes);
            if verdict.is_ok() {
                accepted.push((*author, opening));
            }
            Ok(verdict)
        })?;
        if !accepted.is_empty() {
            self.add(accepted.into_iter())?;
            self.local_store.put(USAGE_SPACE, &party, &json!(used_bytes))?;
        }
        Ok(opened)
    }

    /// Checks an opening's form, readers and quota; the error is the first failed rule.
    fn check_admissible(&self, author: &Party, opening: &Opening, used_bytes: &mut u64) -> OpeningCheck {
        let private = PrivateValue::from_opening(opening).filter(|private| private.readers.contains(author));
        let private = private.ok_or("documents.bad-opening")?;
        if !private.readers.contains(&self.own_party) {
            return Err("documents.not-for-us");
        }
        let bytes = used_bytes.saturating_add(opening.value.to_string().len() as u64);
        if bytes > MAX_BYTES_PER_PARTY {
            return Err("documents.full");
        }
        *used_bytes = bytes;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::folder::DataFolder;
    use ledger::SecretKey;

    fn party(number: u8) -> Party {
        Party::of(SecretKey::from_seed(&[number; 32]).public())
    }

    /// A price opening that two parties may read.
    fn price_opening(record: u8, readers: [Party; 2]) -> Opening {
        let readers: Vec<Party> = BTreeSet::from(readers).into_iter().collect();
        let value = json!(10 * i64::from(record));
        Opening {
            name: "price".to_owned(),
            record: Hash([record; 32]),
            salt: Hash([9; 32]),
            value: json!(PrivateValue { readers, value }),
        }
    }

    #[test]
    fn private_value_rejects_malformed_forms() {
        let [us, them] = [party(1), party(2)];
        let good = price_opening(1, [us, them]);
        let readers = good.value["readers"].clone();
        let turned = json!([readers[1], readers[0]]);
        let long = "x".repeat(MAX_VALUE_BYTES);
        for (value, is_good) in [
            (good.value.clone(), true),
            (json!({ "readers": [us], "value": { "en": "No capacity." } }), true),
            (json!({ "readers": readers, "value": long }), false),
            (json!({ "readers": turned, "value": 1 }), false),
            (json!({ "readers": [us, us], "value": 1 }), false),
            (json!({ "readers": [], "value": 1 }), false),
            (json!({ "readers": readers, "value": 1, "more": 1 }), false),
            (json!({ "readers": readers }), false),
            (json!([readers, 1]), false),
            (json!(12), false),
        ] {
            let opening = Opening { value, ..good.clone() };
            assert_eq!(
                PrivateValue::from_opening(&opening).is_some(),
                is_good,
                "{}",
                opening.value
            );
        }
    }

    #[test]
    fn opening_stays_queued_per_peer_until_acknowledged() {
        let path = std::env::temp_dir().join(format!("sealroad-private-{}", std::process::id()));
        let local_store = Arc::new(LocalStore::open(&DataFolder::open(&path).unwrap()).unwrap());
        let [us, buyer, other] = [1, 2, 3].map(party);
        let fields = PrivateFields::new(us, local_store);
        let desktop = |seed: u8, party: Party| Contact {
            addresses: Vec::new(),
            node: SecretKey::from_seed(&[seed; 32]).public(),
            party,
        };
        let due = |to: &Contact| -> BTreeSet<u8> {
            let due = fields.queued_for(&to.node).unwrap().into_iter();
            due.map(|(record, _)| record.0[0]).collect()
        };
        let first = desktop(11, buyer);
        let second = desktop(12, buyer);
        fields
            .save_own(&us, vec![price_opening(1, [us, buyer]), price_opening(2, [us, other])])
            .unwrap();
        // The buyer's desktops may have lost what the buyer disclosed to us; other firms' fields are theirs to
        // disclose.
        let readable = [
            (buyer, price_opening(3, [us, buyer])),
            (other, price_opening(4, [other, buyer])),
        ];
        fields.add(readable.into_iter()).unwrap();
        fields.requeue_all(&first, None).unwrap();
        assert_eq!(due(&first), BTreeSet::from([1, 3]));
        let verdicts = [1, 3].map(|record| OpeningVerdict {
            name: "price".to_owned(),
            record: Hash([record; 32]),
            rule: None,
        });
        fields.on_verdicts(&first, verdicts.to_vec()).unwrap();
        fields.requeue_all(&first, None).unwrap();
        assert_eq!(due(&first), BTreeSet::new());
        fields.save_own(&us, vec![price_opening(5, [us, buyer])]).unwrap();
        assert_eq!(due(&first), BTreeSet::from([5]));
        // One peer is added later, and the other is restored from a backup.
        fields.requeue_all(&second, None).unwrap();
        fields.requeue_all(&first, Some(Time::MIN)).unwrap();
        for desktop in [&first, &second] {
            assert_eq!(due(desktop), BTreeSet::from([1, 3, 5]));
        }
        // A record is refused, and a peer is removed.
        fields.withdraw(&Hash([5; 32])).unwrap();
        assert!(fields.openings(&Hash([5; 32])).unwrap().is_empty());
        fields.remove_peer(&second.node.to_string()).unwrap();
        assert_eq!((due(&first), due(&second)), (BTreeSet::from([1, 3]), BTreeSet::new()));
        fields.requeue_all(&second, None).unwrap();
        assert_eq!(due(&second), BTreeSet::from([1, 3]));
        drop(fields);
        std::fs::remove_dir_all(&path).unwrap();
    }
}
