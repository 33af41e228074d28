//! What a courier sends: unsent letters first, then the logs from each device's cursor, withdrawals and files.

use super::client::Failure;
use super::courier::Courier;
use super::directory::Recipient;
use super::wire::{MAX_RECIPIENTS, MailboxAction};
use crate::blob_store::seal;
use crate::error::NodeError;
use crate::private::mail::queue::{Entry, Item, Log, Unsent};
use crate::runtime::Node;
use crate::store::mailbox::{Deposit, MAX_ENVELOPES, Upload};
use ledger::{Hash, Party};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Log entries read in one step.
const PAGE_ENTRIES: u32 = MAX_ENVELOPES as u32;

/// A wider mandate has another cursor, so that the device gets the history that it may now read.
fn cursor_key(log: &Log, device: &Recipient) -> String {
    let log = log.name();
    let kinds = device.kinds.join(" ");
    Hash::of_parts(&[device.reading.as_bytes(), log.as_bytes(), kinds.as_bytes()]).to_string()
}

fn sealed_bytes(envelopes: &[Deposit]) -> usize {
    envelopes.iter().map(|envelope| envelope.sealed.len()).sum()
}

impl Courier {
    fn cursor(&self, key: &str) -> u64 {
        self.progress.cursors.get(key).copied().unwrap_or(0)
    }

    fn advance(&mut self, keys: impl IntoIterator<Item = String>, to: u64) -> Result<(), NodeError> {
        for key in keys {
            let cursor = self.progress.cursors.entry(key).or_default();
            *cursor = to.max(*cursor);
        }
        self.save_progress()
    }

    /// Seals an entry to those of a party's devices that may read it and were not sent it ahead of the log.
    fn envelope<'a>(
        &self,
        node: &Node,
        entry: &Entry,
        party: Party,
        devices: impl Iterator<Item = &'a Recipient>,
    ) -> Result<Option<Deposit>, NodeError> {
        let entitled = devices.filter(|device| device.may_read(&entry.scope));
        let mut keys: BTreeSet<Hash> = entitled.map(|device| device.reading).collect();
        keys.retain(|reading| !self.session.deposited.contains(&(entry.item.key(), *reading)));
        let keys: Vec<Hash> = keys.into_iter().take(MAX_RECIPIENTS).collect();
        let letter = if keys.is_empty() {
            None
        } else {
            self.client.mail.letter(&entry.item)?
        };
        let Some(letter) = letter else { return Ok(None) };
        let content = letter.sign(&node.network(), &self.client.endpoint.key);
        let sealed = seal(&content, &keys.iter().map(|key| key.0).collect::<Vec<_>>())?;
        let sealed = sealed.map_err(|error| NodeError::Unknown(error.to_string()))?;
        Ok(Some(Deposit {
            document: letter.document(),
            keys,
            party,
            sealed: String::from_utf8_lossy(&sealed).into_owned(),
            tag: letter.tag(),
        }))
    }

    fn deposit(&mut self, node: &Node, mut rest: Vec<Deposit>, copies: bool) -> Result<(), Failure> {
        while !rest.is_empty() {
            let window = self.window();
            let mut bytes = 0;
            let fits = rest.iter().take(MAX_ENVELOPES).take_while(|envelope| {
                bytes += envelope.sealed.len();
                bytes <= window
            });
            let count = fits.count().max(1);
            let envelopes = rest.drain(..count).collect();
            self.request(node, MailboxAction::Deposit { copies, envelopes }, &[])?;
        }
        Ok(())
    }

    /// The unsent items that this validator has not acknowledged and that `select` accepts.
    fn unacknowledged(&self, limit: usize, select: impl Fn(&Unsent) -> bool) -> Vec<Unsent> {
        let acknowledged = self.client.acknowledged_by(&self.link.vote);
        (self.client.mail.queue).unsent(limit, |key, unsent| !acknowledged.contains(key) && select(unsent))
    }

    /// Deposits the letters that records and people wait for, ahead of any history. Returns whether there were any.
    pub fn send_unsent(&mut self, node: &Node) -> Result<bool, Failure> {
        let mut devices: BTreeMap<Party, Vec<Recipient>> = BTreeMap::new();
        let mut unsure = BTreeSet::new();
        for party in &self.session.doubtful {
            // A party may have no device at all, but one that we merely cannot verify yet is worth waiting for.
            if self.client.directory.recipients(node, party)?.is_empty() {
                unsure.insert(*party);
            }
        }
        let is_ready = |party: &Party| self.session.listed.contains(party) && !unsure.contains(party);
        let due = self.unacknowledged(MAX_ENVELOPES, |unsent| {
            !unsent.parties.is_empty() && unsent.parties.iter().all(is_ready)
        });
        let mut envelopes = Vec::new();
        let mut keys = Vec::new();
        let mut deposited = Vec::new();
        for Unsent { entry, parties } in due {
            for party in parties {
                let listed = match devices.remove(&party) {
                    Some(listed) => listed,
                    None => self.client.directory.recipients(node, &party)?,
                };
                if let Some(envelope) = self.envelope(node, &entry, party, listed.iter())? {
                    deposited.extend(envelope.keys.iter().map(|reading| (entry.item.key(), *reading)));
                    envelopes.push(envelope);
                }
                devices.insert(party, listed);
            }
            keys.push(entry.item.key());
            if sealed_bytes(&envelopes) >= self.window() {
                break;
            }
        }
        self.deposit(node, envelopes, false)?;
        self.session.deposited.extend(deposited);
        let any = !keys.is_empty();
        self.client.acknowledge(node, &self.link.vote, keys)?;
        Ok(any)
    }

    /// Deposits a page of the first log of which a device lacks entries. Returns whether there was one.
    pub fn send_logs(&mut self, node: &Node, copies: bool) -> Result<bool, Failure> {
        let client = Arc::clone(&self.client);
        for (log, length) in client.mail.queue.lengths() {
            let party = match log {
                Log::Party(party) if !copies => party,
                Log::Copies if copies => client.mail.party,
                _ => continue,
            };
            if !self.session.listed.contains(&party) {
                continue;
            }
            let devices = client.directory.recipients(node, &party)?;
            let cursors: Vec<u64> = devices.iter().map(|one| self.cursor(&cursor_key(&log, one))).collect();
            let Some(from) = cursors.iter().copied().filter(|cursor| *cursor < length).min() else {
                continue;
            };
            let mut envelopes = Vec::new();
            let mut keys = Vec::new();
            let mut last = length;
            for (number, entry) in client.mail.queue.page(&log, from, PAGE_ENTRIES)? {
                let lacking = devices.iter().zip(&cursors).filter(|(_, cursor)| **cursor < number);
                envelopes.extend(self.envelope(node, &entry, party, lacking.map(|(device, _)| device))?);
                keys.push(entry.item.key());
                last = number;
                if sealed_bytes(&envelopes) >= self.window() {
                    break;
                }
            }
            self.deposit(node, envelopes, copies)?;
            self.advance(devices.iter().map(|device| cursor_key(&log, device)), last)?;
            for key in keys {
                for device in &devices {
                    self.session.deposited.remove(&(key.clone(), device.reading));
                }
            }
            return Ok(true);
        }
        Ok(false)
    }

    /// Sends the next withdrawals. Returns whether there were any.
    pub fn send_withdrawals(&mut self, node: &Node) -> Result<bool, Failure> {
        let log = Log::Withdrawals;
        let is_withdrawal = |unsent: &Unsent| matches!(unsent.entry.item, Item::Withdrawal(_));
        let page = (self.client.mail.queue).page(&log, self.cursor(&log.name()), PAGE_ENTRIES)?;
        let last = page.last().map(|(number, _)| *number);
        // Acknowledgements are not saved, so after a restart the cursor may be past items that are still unsent.
        let entries: Vec<Entry> = match last {
            Some(_) => page.into_iter().map(|(_, entry)| entry).collect(),
            None => (self
                .unacknowledged(MAX_ENVELOPES, is_withdrawal)
                .into_iter()
                .map(|one| one.entry))
            .collect(),
        };
        if entries.is_empty() {
            return Ok(false);
        }
        let withdrawals = entries.iter().filter_map(|entry| match entry.item {
            Item::Withdrawal(withdrawal) => Some(withdrawal),
            _ => None,
        });
        self.request(node, MailboxAction::Withdraw(withdrawals.collect()), &[])?;
        let keys = entries.iter().map(|entry| entry.item.key()).collect();
        self.client.acknowledge(node, &self.link.vote, keys)?;
        self.advance([log.name()], last.unwrap_or(0))?;
        Ok(true)
    }

    /// Uploads the next chunk of an unsent file, or else of the log's next one. Returns whether there was one.
    pub fn send_file(&mut self, node: &Node) -> Result<bool, Failure> {
        let log = Log::Files;
        let mut unsent = self.unacknowledged(1, |unsent| matches!(unsent.entry.item, Item::File { .. }));
        let next = match unsent.pop() {
            Some(unsent) => Some((0, unsent.entry)),
            None => (self.client.mail.queue.page(&log, self.cursor(&log.name()), 1)?).pop(),
        };
        let Some((number, Entry { item, .. })) = next else {
            return Ok(false);
        };
        if let Item::File { hash, public } = item
            && !self.upload_chunk(node, hash, public)?
        {
            return Ok(true);
        }
        self.client.acknowledge(node, &self.link.vote, vec![item.key()])?;
        self.advance([log.name()], number)?;
        Ok(true)
    }

    /// Returns true once the validator has the whole file, or if we do not have it.
    fn upload_chunk(&mut self, node: &Node, hash: Hash, public: bool) -> Result<bool, Failure> {
        let attachments = Arc::clone(&self.client.mail.attachments);
        let size = attachments.documents().size(&hash).unwrap_or(0);
        if size == 0 || !attachments.is_intact(&hash)? {
            return Ok(true);
        }
        // The first request has no chunk, and asks where to resume.
        let (offset, chunk) = match self.session.upload.take() {
            Some((file, have)) if file == hash => {
                let chunk = attachments.documents().read_chunk(&hash, have, self.window() as u64)?;
                (have, chunk.unwrap_or_default())
            }
            _ => (0, Vec::new()),
        };
        let upload = Upload {
            hash,
            offset,
            public,
            size,
        };
        let have = self.request(node, MailboxAction::Upload(upload), &chunk)?.have;
        if !chunk.is_empty() && have <= offset {
            return Err(Failure::new("mailbox.bad-response"));
        }
        self.session.upload = (have < size).then_some((hash, have));
        Ok(have >= size)
    }
}
