//! Direct exchange of unconfirmed records between two firms' desktops, before any validator has seen them. Both sides
//! validate with the same rules; the records become final once they are confirmed.

mod import;
mod message;
mod reading;

pub use message::{ExchangeMessage, MAX_OPENINGS, MAX_RECORD_BYTES, OpeningVerdict, PeerRefusal};

use crate::chain::execute::{Candidate, node_violation};
use crate::chain::{InvalidatedRecords, encode_violation};
use crate::error::{Halt, NodeError, Result, warn_on_error};
use crate::light::evidence_cache::is_valid_proof;
use crate::runtime::offline_evidence::adopt_proved_states;
use crate::runtime::{Driver, Node};
use crate::store::{ConflictingRecord, RejectedRecord, Store};
use import::RecordSender;
use ledger::{Evidence, Hash, Party, PublicKey, Record, Subject, Time, record};
use message::{MAX_EVIDENCE_BYTES, MAX_LIST_ITEMS, MAX_RECORDS};
use rand::SeedableRng;
use rand::rngs::StdRng;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use transport::Address;

/// Another firm's desktop, added by the user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Contact {
    /// Its addresses, best first; empty if it only connects to us.
    pub addresses: Vec<Address>,
    /// Its node key.
    pub node: PublicKey,
    /// Its firm.
    pub party: Party,
}

/// The result of processing a peer's message.
#[derive(Clone, Copy, Debug)]
pub struct ExchangeOutcome {
    /// Whether anything changed locally.
    pub changed: bool,
    /// The misbehaviour code, if the message contained something that no honest peer sends.
    pub fault: Option<&'static str>,
}

/// An outbox record that a peer has stored too.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerCopy {
    /// The record id.
    pub id: Hash,
    /// The peer's node key.
    pub node: PublicKey,
    /// When the peer acknowledged it.
    pub at: Time,
}

/// Whether a record is signed by a party or names it.
fn involves_party(record: &Record, party: &Party, name: &str) -> bool {
    record.party() == party || record.text().contains(name)
}

/// Whether a record names a party or answers a record that involves it.
fn is_addressed_to(store: &Store, waiting: &[Record], record: &Record, party: &Party, name: &str) -> Result<bool> {
    if involves_party(record, party, name) {
        return Ok(true);
    }
    for id in record.refers() {
        let answered = store.find_record(waiting, id)?;
        if answered.is_some_and(|answered| involves_party(&answered, party, name)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Selects the outbox records that concern a contact, with their dependencies, in signing order. Records the peer has
/// are sent only if `wanted`. `awaited`: records awaiting its confirmation. `unreadable`: records that it may not
/// read. `max_bytes`: the size budget; at least one record is returned.
fn select_records(
    store: &Store,
    (contact, waiting): (&Contact, &[Record]),
    wanted: &[Subject],
    (awaited, unreadable): (&BTreeSet<Hash>, &BTreeSet<Hash>),
    max_bytes: usize,
) -> Result<Vec<Record>> {
    let party = &contact.party;
    let held = store
        .peer_copies()?
        .into_iter()
        .filter(|(_, node, _)| *node == contact.node);
    let held: BTreeSet<Hash> = held.map(|(id, _, _)| id).collect();
    let missing = |record: &&Record| {
        !held.contains(&record.id()) || record.subjects().iter().any(|subject| wanted.contains(subject))
    };
    let name = party.to_string();
    let not_from_contact = |record: &&Record| record.party() != party;
    let mut subjects: BTreeSet<&Subject> = BTreeSet::new();
    let mut chosen: BTreeSet<Hash> = BTreeSet::new();
    // Newest first, because a selected record's dependencies were signed before it.
    for record in waiting.iter().rev().filter(|record| !unreadable.contains(&record.id())) {
        let is_dependency = record.subjects().iter().any(|subject| subjects.contains(subject));
        if is_dependency || awaited.contains(&record.id()) || is_addressed_to(store, waiting, record, party, &name)? {
            // A credit file subscribes to all of a firm's trade; following it would leak unrelated records.
            let dependencies = record.subjects().iter().chain(record.reads());
            subjects.extend(dependencies.filter(|subject| !systems::is_sink(subject)));
            chosen.insert(record.id());
        }
    }
    let mut bytes = 0;
    let fits = |record: &&Record| {
        let is_first = bytes == 0;
        bytes += record.bytes().len();
        is_first || bytes <= max_bytes
    };
    let records = waiting
        .iter()
        .filter(not_from_contact)
        .filter(|record| chosen.contains(&record.id()))
        .filter(missing);
    Ok(records.take(MAX_RECORDS).take_while(fits).cloned().collect())
}

impl Node {
    /// Builds the next message for a contact. `wanted`: the subjects it requested. `max_bytes`: the record bytes that
    /// can be delivered in time, at most [`MAX_RECORD_BYTES`].
    pub(crate) fn build_exchange(
        &self,
        contact: &Contact,
        wanted: &[Subject],
        max_bytes: usize,
    ) -> Result<ExchangeMessage> {
        let mut awaited = self.awaited_confirmations()?;
        awaited.retain(|_, one| one.party == contact.party);
        let awaited = awaited.into_keys().collect();
        let outbox = self.outbox()?;
        let shareable = self.shareable_with(contact, &outbox, wanted)?;
        let select = |store: &Store| {
            select_records(
                store,
                (contact, &outbox),
                wanted,
                (&awaited, &shareable.unreadable),
                max_bytes,
            )
        };
        let records = self.read(select)?;
        let mut evidence = Vec::new();
        let max_evidence_bytes = if max_bytes < MAX_RECORD_BYTES {
            max_bytes
        } else {
            MAX_EVIDENCE_BYTES
        };
        let mut bytes = 0;
        for file in shareable.evidence {
            bytes += file.len();
            if bytes > max_evidence_bytes && !evidence.is_empty() {
                break;
            }
            evidence.push(file);
        }
        Ok(ExchangeMessage {
            evidence,
            records,
            withheld: shareable.withheld,
            ..ExchangeMessage::default()
        })
    }

    /// Processes a contact's message; returns the reply and the result.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub(crate) fn receive_exchange(
        &self,
        contact: &Contact,
        message: ExchangeMessage,
    ) -> Result<(ExchangeMessage, ExchangeOutcome)> {
        let mut random = StdRng::from_seed(crate::random()?);
        let good = record::verify_batch(&message.records, &mut random);
        let mut candidates: Vec<Candidate> = Vec::new();
        let mut forged = Vec::new();
        for (record, good) in message.records.into_iter().zip(good) {
            if good {
                candidates.push(Candidate::parse(record))
            } else {
                forged.push(PeerRefusal {
                    against: Vec::new(),
                    field: "proof.proofValue".to_owned(),
                    id: record.id(),
                    rule: "node.bad-signature".to_owned(),
                    values: std::collections::BTreeMap::new(),
                })
            }
        }
        let (proved, has_invalid) = self.verify_evidence(&message.evidence)?;
        let fault = match (forged.is_empty(), has_invalid) {
            (false, _) => Some("exchange.forged"),
            (true, true) => Some("exchange.false-evidence"),
            (true, false) => None,
        };
        let from = RecordSender {
            party: contact.party,
            node: contact.node,
        };
        let have = message.have;
        let withheld = message.withheld;
        let received: Vec<Record> = candidates.iter().map(|one| one.record.clone()).collect();
        let needing = received.clone();
        let (mut imported, held) = self.with_driver(move |driver| {
            let now = driver.wall_time();
            adopt_proved_states(driver, &proved)?;
            let held = import::note_peer_copies(driver, &from.node, &have, now)?;
            let adopted = reading::adopt_withheld(driver, &from.party, &needing, &withheld)?;
            let mut imported = import::import_records(driver, &from, candidates)?;
            if driver.light().is_some() {
                imported
                    .wanted
                    .extend(driver.chain.unknown_subscribers(now, &from.party)?);
            }
            Ok((imported, held || adopted))
        })?;
        self.hide_reasons(contact, &received, &mut imported.refusal)?;
        let mut answer = ExchangeMessage {
            have: imported.have,
            refused: imported.refusal,
            // The rest is requested again once these have arrived.
            wanted: imported.wanted.into_iter().take(MAX_LIST_ITEMS).collect(),
            ..ExchangeMessage::default()
        };
        answer.refused.extend(forged);
        if imported.changed && !self.is_light()? {
            // Our answers depend on these records and must follow them into a block. Any refused now are resubmitted
            // later.
            let _later = self.submit_remote(self.submittable()?);
        }
        let changed = imported.changed || held;
        Ok((answer, ExchangeOutcome { changed, fault }))
    }

    /// Verifies and caches received evidence and adds any newer cached evidence. The flag is true if some of it was
    /// invalid.
    fn verify_evidence(&self, files: &[Vec<u8>]) -> Result<(Vec<Evidence>, bool)> {
        let anchor = self.anchor();
        let mut verified = Vec::new();
        let mut has_invalid = false;
        for bytes in files {
            match Evidence::parse(bytes) {
                Ok(file) if is_valid_proof(bytes, &file.about, &anchor) => {
                    // Never replace full evidence, which third parties can verify, with a state-only proof.
                    if !file.records.is_empty() || self.evidence_cache().full_evidence(&file.about, &anchor).is_none() {
                        self.evidence_cache().store(bytes, &anchor)?;
                    }
                    verified.extend(self.evidence_cache().newer_than(&file, &anchor));
                    verified.push(file);
                }
                _ => has_invalid = true,
            }
        }
        Ok((verified, has_invalid))
    }

    /// Which peers have stored which outbox records.
    pub fn peer_copies(&self) -> Result<Vec<PeerCopy>> {
        let held = self.read(Store::peer_copies)?;
        Ok(held
            .into_iter()
            .map(|(id, node, at)| PeerCopy { id, node, at })
            .collect())
    }

    /// Forgets a peer's acknowledgements after it was restored from a backup, since it may have lost those records.
    pub(crate) fn forget_peer_copies(&self, node: PublicKey) -> Result<()> {
        self.with_driver(move |driver| driver.chain.store.delete_peer_copies(&node))
    }

    /// Other firms' records that conflict with our outbox and await the user's decision, oldest first.
    pub fn conflicting_records(&self) -> Result<Vec<ConflictingRecord>> {
        self.read(Store::conflicting_records)
    }

    /// Our records that were rejected or withdrawn and await the user's review, in signing order.
    pub fn rejected_records(&self) -> Result<Vec<RejectedRecord>> {
        self.read(Store::rejected_records)
    }

    /// The number of [`Self::rejected_records`].
    pub fn rejected_count(&self) -> Result<u32> {
        self.read(Store::rejected_count)
    }

    /// Lists records of ours that a restore has lost as rejected, so that they can be signed again. Each has its place
    /// among those with the same claimed time.
    pub fn list_as_returned(&self, records: Vec<(Record, i64)>) -> Result<()> {
        self.with_driver(move |driver| {
            let now = driver.wall_time();
            let store = &driver.chain.store;
            let why = encode_violation(&node_violation(RejectedRecord::RETURNED, "", ""));
            let transaction = store.connection.unchecked_transaction()?;
            for (record, place) in &records {
                store.save_rejected_at(record, &why, Some(*place), now)?;
            }
            Ok(transaction.commit()?)
        })
    }

    /// Dismisses a rejected record. Returns false if there is none.
    pub fn dismiss_rejected(&self, id: Hash) -> Result<bool> {
        self.with_driver(move |driver| driver.chain.store.delete_rejected(&id))
    }

    /// Whether the ledger has passed a rejected record's deadline, and is known not to hold it.
    pub fn has_expired_uncommitted(&self, rejected: &RejectedRecord) -> Result<bool> {
        let Some(head) = self.head().filter(|head| rejected.record.until() < head.time) else {
            return Ok(false);
        };
        // After any other refusal a contact may have submitted it. A light node learns of that by its scan.
        let is_known =
            rejected.violates("node.too-late") || !self.is_light()? || self.read(Store::scanned_height)? >= head.height;
        Ok(is_known && self.record(&rejected.record.id())?.is_none())
    }

    /// Submits each record in place of the rejected one with the given id. They change places in one transaction, so
    /// that no crash loses or doubles one. Returns false, and changes nothing, if one is no longer listed as rejected.
    pub fn replace_rejected(&self, replacements: Vec<(Hash, Record)>) -> Result<bool> {
        let records: Vec<Record> = replacements.iter().map(|(_, record)| record.clone()).collect();
        let is_replaced = self.with_driver(move |driver| {
            if driver.halt == Some(Halt::Damaged) {
                return Err(NodeError::Halted(Halt::Damaged));
            }
            let store = &driver.chain.store;
            let transaction = store.connection.unchecked_transaction()?;
            for (rejected, record) in &replacements {
                if !store.delete_rejected(rejected)? {
                    return Ok(false);
                }
                store.save_pending(record)?;
            }
            transaction.commit()?;
            Ok(true)
        })?;
        if is_replaced {
            // Nobody awaits the receipts, so a record that is refused is listed again.
            warn_on_error(
                "submit records that were signed again",
                self.submit_batch(records).map(drop),
            );
        }
        Ok(is_replaced)
    }

    /// Resolves a conflict with another firm's record. With `accept_peer`, ours is rejected and theirs replaces it as
    /// soon as it is received again; otherwise ours stays and the ledger decides which comes first. Returns false if
    /// there is no such conflict.
    pub fn resolve_conflict(&self, conflicting: Hash, accept_peer: bool) -> Result<bool> {
        self.with_driver(move |driver| resolve_conflict(driver, &conflicting, accept_peer))
    }
}

fn resolve_conflict(driver: &mut Driver, conflicting: &Hash, accept_peer: bool) -> Result<bool> {
    let now = driver.wall_time();
    let store = &driver.chain.store;
    let Some(found) = store
        .conflicting_records()?
        .into_iter()
        .find(|one| one.record.id() == *conflicting)
    else {
        return Ok(false);
    };
    store.begin()?;
    let done = (|| {
        if !accept_peer {
            return store.dismiss_conflict(conflicting);
        }
        let waiting = store.pending_records()?;
        let mut invalidated = InvalidatedRecords::new(store, &waiting);
        for record in &waiting {
            let is_invalidated = invalidated.visit(record)?.is_some() || record.id() == found.against;
            if is_invalidated && record.party() != found.record.party() {
                let why = node_violation("exchange.yielded", "", &conflicting.to_string());
                store.save_rejected(record, &encode_violation(&why), now)?;
                invalidated.invalidate_current(&());
            }
        }
        store.delete_conflict(conflicting)
    })();
    match done {
        Ok(()) => store.commit()?,
        Err(error) => {
            store.roll_back()?;
            return Err(error);
        }
    }
    if accept_peer {
        let candidate = Candidate::parse(found.record.clone());
        let from = RecordSender {
            party: *found.record.party(),
            node: found.node,
        };
        import::import_records(driver, &from, vec![candidate])?;
    }
    Ok(true)
}
