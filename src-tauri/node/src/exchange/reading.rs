//! Applies the reading rules to a contact, as far as the records held here show its stakes (protocol section 16).

use super::Contact;
use super::message::{MAX_EVIDENCE_FILES, PeerRefusal};
use crate::error::{NodeError, Result};
use crate::reading::{Gate, WithheldSubject};
use crate::runtime::{Driver, Node};
use crate::store::Store;
use ledger::{Evidence, Hash, Party, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::Entry;
use systems::access::{self, Reading};

/// What may be sent to a contact.
#[derive(Default)]
pub struct Shareable {
    /// The outbox records that it may not read.
    pub unreadable: BTreeSet<Hash>,
    /// Evidence about the wanted subjects that it may read.
    pub evidence: Vec<Vec<u8>>,
    /// The other wanted subjects.
    pub withheld: Vec<WithheldSubject>,
}

impl Node {
    /// What a contact that asks for `wanted` may get.
    pub(super) fn shareable_with(&self, contact: &Contact, outbox: &[Record], wanted: &[Subject]) -> Result<Shareable> {
        let anchor = self.anchor();
        let cached = |subject: &Subject| self.evidence_cache().get(subject, &anchor);
        let mut shareable = Shareable::default();
        if outbox.is_empty() && wanted.is_empty() {
            return Ok(shareable);
        }
        let pending = self.pending_entries()?;
        self.with_contact_gate(contact, (outbox, &pending), |store, gate| {
            for record in outbox {
                if !gate.may_read_record(record)? {
                    shareable.unreadable.insert(record.id());
                }
            }
            let routes = routes(store, gate, outbox)?;
            for subject in wanted {
                if !gate.is_whole(subject)? {
                    let subscribers = routes.get(subject).cloned();
                    let subject = subject.clone();
                    shareable.withheld.push(WithheldSubject { subject, subscribers });
                } else if shareable.evidence.len() < MAX_EVIDENCE_FILES {
                    shareable
                        .evidence
                        .extend(cached(subject).map(|file| readable_part(gate, file)).transpose()?);
                }
            }
            Ok(())
        })?;
        Ok(shareable)
    }

    /// Takes the reason out of each refusal that may tell a contact about a subject that it may not read.
    pub(super) fn hide_reasons(
        &self,
        contact: &Contact,
        records: &[Record],
        refusals: &mut [PeerRefusal],
    ) -> Result<()> {
        if refusals.is_empty() {
            return Ok(());
        }
        let outbox = self.outbox()?;
        let pending = self.pending_entries()?;
        self.with_contact_gate(contact, (&outbox, &pending), |_, gate| {
            // These two are decided without any state.
            for refusal in refusals
                .iter_mut()
                .filter(|one| !one.rule.starts_with("exchange.") && !one.rule.starts_with("node."))
            {
                let record = records.iter().find(|record| record.id() == refusal.id);
                for subject in record.map(access::named_subjects).unwrap_or_default() {
                    if gate.state(&subject).is_some() && gate.reading(&subject)? < Reading::Disclosure {
                        (refusal.rule, refusal.field) = ("node.refused".to_owned(), String::new());
                        refusal.values.clear();
                        refusal.against.clear();
                    }
                }
            }
            Ok(())
        })
    }

    fn with_contact_gate(
        &self,
        contact: &Contact,
        unconfirmed: (&[Record], &BTreeMap<Subject, Entry>),
        read: impl FnOnce(&Store, &Gate<'_>) -> Result<()>,
    ) -> Result<()> {
        let reader = (contact.party, self.reading_time());
        self.read(|store| {
            self.reader_index
                .with_pending_gate(store, reader, unconfirmed, |gate| read(store, gate))
        })
    }
}

/// The subscribers of the outbox's subjects of which the contact gets at least a disclosure, and of all that they notify.
fn routes(store: &Store, gate: &Gate<'_>, outbox: &[Record]) -> Result<BTreeMap<Subject, Vec<Subject>>> {
    let mut open = Vec::new();
    let mut routes = BTreeMap::new();
    for subject in outbox.iter().flat_map(Record::subjects) {
        if gate.reading(subject)? >= Reading::Disclosure {
            open.push(subject.clone());
        }
    }
    while let Some(subject) = open.pop() {
        if routes.contains_key(&subject) {
            continue;
        }
        let state = gate.state(&subject);
        let mark = store
            .withheld_mark(&subject)?
            .filter(|mark| mark.applies(state.is_some()));
        let named = mark.and_then(|mark| mark.subscribers);
        if let Some(subscribers) = named.or_else(|| Some(state?.subscribers().to_vec())) {
            open.extend(subscribers.iter().cloned());
            routes.insert(subject, subscribers);
        }
    }
    Ok(routes)
}

/// The file, or if it holds a subject that the contact may not read, a proof of the states of the others.
fn readable_part(gate: &Gate<'_>, bytes: Vec<u8>) -> Result<Vec<u8>> {
    let failed = |error: ledger::block::DocumentError| NodeError::Unknown(error.to_string());
    let mut file = Evidence::parse(&bytes).map_err(failed)?;
    let readable = gate.whole_among(file.subjects.iter().map(|shown| &shown.subject))?;
    if readable.len() == file.subjects.len() {
        return Ok(bytes);
    }
    file.subjects.retain(|shown| readable.contains(&shown.subject));
    (file.records, file.blocks, file.openings) = (Vec::new(), Vec::new(), Vec::new());
    file.to_bytes().map_err(failed)
}

/// On a light node, marks the unknown subjects that a contact's `records` or its pending ones need, and that it says we
/// may not read. Returns whether any is new.
pub fn adopt_withheld(
    driver: &mut Driver,
    from: &Party,
    records: &[Record],
    withheld: &[WithheldSubject],
) -> Result<bool> {
    if withheld.is_empty() || driver.light().is_none() {
        return Ok(false);
    }
    let now = driver.wall_time();
    let mut needed = driver.chain.unknown_subscribers(now, from)?;
    needed.extend(
        records
            .iter()
            .flat_map(|record| record.subjects().iter().chain(record.reads()))
            .cloned(),
    );
    let Some(light) = driver.light() else { return Ok(false) };
    let store = &driver.chain.store;
    let mut changed = false;
    let transaction = store.connection.unchecked_transaction()?;
    for one in withheld {
        if needed.contains(&one.subject) && store.subject(&one.subject)?.is_none() {
            changed |= light.adopt_withheld(store, one)?;
        }
    }
    transaction.commit()?;
    Ok(changed)
}
