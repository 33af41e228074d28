//! Stores collected letters. A private field usually arrives before its record, and waits here until it can be checked
//! against the commitment, as one from a contact is.

use super::letter::{Letter, Mail, field_readers};
use super::queue::{field_key, mail_key};
use super::{MailStore, damage};
use crate::error::{NodeError, Result};
use crate::private::attachments::{ATTACHMENT_PREFIX, DocumentMetadata};
use crate::private::openings::{find_record, is_erased};
use crate::runtime::Node;
use crate::store::local_store::{Change, LocalStore};
use ledger::{Hash, Opening, Party, Record};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::entitlement::{may_read, scope_of};

/// Namespace of the fields that wait for their records.
const WAITING_SPACE: &str = "mail-waiting";
/// Namespace of the bytes of mail that each party has stored here.
const USAGE_SPACE: &str = "mail-usage";
/// Maximum bytes that one other firm may keep here, as mail and as waiting fields each.
const MAX_BYTES_PER_SENDER: u64 = 256 << 20;
/// Waiting fields checked in one step.
const MAX_ADMITTED: usize = 256;

/// A letter whose sender is authenticated.
pub struct Received {
    pub letter: Letter,
    pub sender: Party,
    /// The mandate of the sending device; empty if its key was reported stolen.
    pub kinds: Vec<String>,
}

#[derive(Serialize, Deserialize)]
struct WaitingField {
    /// The document's content key, sealed to this device.
    key: Option<String>,
    opening: Opening,
    sender: Party,
}

/// The record, sender and size of each waiting field, by its key in the local store.
pub type Waiting = BTreeMap<String, (Hash, Party, u64)>;

pub fn load_waiting(store: &LocalStore) -> Result<Waiting> {
    let mut waiting = Waiting::new();
    for (key, field) in store.list_with_damaged::<WaitingField>(WAITING_SPACE)? {
        let Some(field) = field else {
            damage::note(store, WAITING_SPACE, &key)?;
            continue;
        };
        waiting.insert(
            key,
            (
                field.opening.record,
                field.sender,
                json!(field).to_string().len() as u64,
            ),
        );
    }
    Ok(waiting)
}

pub fn forget_waiting(store: &LocalStore, waiting: &mut Waiting, record: &Hash, name: &str) -> Result<()> {
    let prefix = format!("{} ", field_key(record, name));
    store.delete_all(
        WAITING_SPACE,
        waiting.keys().filter(|key| key.starts_with(&prefix)).cloned(),
    )?;
    waiting.retain(|key, _| !key.starts_with(&prefix));
    Ok(())
}

impl MailStore {
    /// Durably stores the letters that are for us. Returns whether any mail is new.
    pub fn receive(&self, letters: Vec<Received>) -> Result<bool> {
        let mut fields = Vec::new();
        let mut mail = Vec::new();
        for Received { letter, sender, kinds } in letters {
            match letter {
                Letter::Field { key, opening } => fields.push((sender, key, opening)),
                Letter::Mail(one) => {
                    // Our own devices pass on what others sent them.
                    let is_vouched = sender == one.from || sender == self.party;
                    if is_vouched && [one.from, one.to].contains(&self.party) && may_read(&kinds, scope_of(&one.topic))
                    {
                        mail.push(one);
                    }
                }
            }
        }
        self.receive_fields(fields)?;
        self.receive_mail(&mail)
    }

    /// Our copy of a received field. A damaged one gives `None`, so that it is replaced.
    fn sound_copy(&self, received: &Opening) -> Result<Option<Opening>> {
        match self.opening(&received.record, &received.name) {
            Err(NodeError::Damaged { .. }) => Ok(None),
            read => read,
        }
    }

    fn receive_fields(&self, fields: Vec<(Party, Option<Hash>, Opening)>) -> Result<()> {
        let mut waiting = self.waiting.lock();
        let mut changes = Vec::new();
        let mut added = Waiting::new();
        let mut used: BTreeMap<Party, u64> = BTreeMap::new();
        for (sender, content_key, opening) in fields {
            let item = field_key(&opening.record, &opening.name);
            let readers = field_readers(&opening);
            // Distinct for each claim, so that a false one cannot displace the true one.
            let key = format!(
                "{item} {}",
                Hash::of(json!([sender, content_key, opening]).to_string().as_bytes())
            );
            let is_known = waiting.contains_key(&key)
                || is_erased(&self.store, &opening)?
                || (self.queue.contains(&item)? && self.sound_copy(&opening)?.as_ref() == Some(&opening));
            if is_known || !readers.contains(&sender) || !readers.contains(&self.party) {
                continue;
            }
            let record = opening.record;
            let value = json!(WaitingField {
                key: (content_key.map(|key| self.attachments.seal_key(&key.0, &self.secret))).transpose()?,
                opening,
                sender,
            });
            let bytes = value.to_string().len() as u64;
            let from_sender = waiting.values().filter(|(_, party, _)| *party == sender);
            let used = (used.entry(sender)).or_insert_with(|| from_sender.map(|(_, _, bytes)| bytes).sum());
            *used += bytes;
            if sender == self.party || *used <= MAX_BYTES_PER_SENDER {
                changes.push(Change::put(WAITING_SPACE, &key, value));
                added.insert(key, (record, sender, bytes));
            }
        }
        self.store.apply(&changes)?;
        waiting.extend(added);
        Ok(())
    }

    fn receive_mail(&self, mail: &[Mail]) -> Result<bool> {
        // Also keeps two validators' copies of one mail from being counted twice.
        let _guard = self.waiting.lock();
        let mut entries = Vec::new();
        let mut used = BTreeMap::new();
        for one in mail {
            if self.queue.contains(&mail_key(&one.tag()))? {
                continue;
            }
            let sender = one.from.to_string();
            let stored = self.store.get(USAGE_SPACE, &sender)?.and_then(|bytes| bytes.as_u64());
            let used: &mut u64 = used.entry(sender).or_insert(stored.unwrap_or(0));
            *used += json!(one).to_string().len() as u64;
            if one.from == self.party || *used <= MAX_BYTES_PER_SENDER {
                entries.push(self.mail_entry(one, false));
            }
        }
        let changed = self.queue.add(entries)?;
        let usage = used
            .iter()
            .map(|(sender, bytes)| Change::put(USAGE_SPACE, sender, json!(bytes)));
        self.store.apply(&usage.collect::<Vec<_>>())?;
        Ok(changed)
    }

    /// Whether any field waits for its record.
    pub fn has_waiting(&self) -> bool {
        !self.waiting.lock().is_empty()
    }

    /// Checks waiting fields whose records have arrived, and stores the valid ones. Returns whether there were any.
    pub fn admit_waiting(&self, node: &Node) -> Result<bool> {
        let mut waiting = self.waiting.lock();
        let mut ready: Vec<String> = Vec::new();
        node.read_with_archive(|store| {
            for (key, (record, _, _)) in waiting.iter() {
                if ready.len() < MAX_ADMITTED && store.has_record(record)? {
                    ready.push(key.clone());
                }
            }
            Ok(())
        })?;
        let mut by_sender: BTreeMap<Party, Vec<(WaitingField, Record)>> = BTreeMap::new();
        let mut done = Vec::new();
        for key in ready {
            if let Some(field) = damage::read_or_note::<WaitingField>(&self.store, WAITING_SPACE, &key)? {
                // It may have left the outbox just now.
                let Some(record) = find_record(node, &field.opening.record)? else {
                    continue;
                };
                by_sender.entry(field.sender).or_default().push((field, record));
            }
            done.push(key);
        }
        for (sender, fields) in by_sender {
            self.admit(node, &sender, fields)?;
        }
        if done.is_empty() {
            return Ok(false);
        }
        self.store.delete_all(WAITING_SPACE, done.iter().cloned())?;
        for key in &done {
            waiting.remove(key);
        }
        Ok(true)
    }

    fn admit(&self, node: &Node, sender: &Party, fields: Vec<(WaitingField, Record)>) -> Result<()> {
        let authors: Vec<Party> = fields.iter().map(|(_, record)| *record.party()).collect();
        let openings = fields.iter().map(|(field, _)| field.opening.clone());
        let (documents, values): (Vec<Opening>, Vec<Opening>) =
            openings.partition(|opening| opening.name.starts_with(ATTACHMENT_PREFIX));
        self.fields.store_openings(node, sender, &authors, values)?;
        self.attachments.store_openings(node, None, &authors, documents)?;
        let mut records = Vec::new();
        for (WaitingField { key, opening, .. }, record) in fields {
            if self.sound_copy(&opening)?.as_ref() != Some(&opening) {
                continue;
            }
            if let Some((document, key)) = DocumentMetadata::from_opening(&opening).zip(key) {
                self.attachments.save_key(&document.hash, key)?;
            }
            records.push(record);
        }
        self.queue_fields(&records, false).map(drop)
    }
}
