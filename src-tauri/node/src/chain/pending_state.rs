//! Runs the rules over unconfirmed records, to get the state as it will be once the outbox is confirmed.

use super::{Chain, InvalidatedRecords};
use crate::chain::execute::{Candidate, is_missing_dependency, node_violation};
use crate::error::NodeError;
use crate::store::Store;
use crate::types::Outcome;
use ledger::{Hash, Party, Record, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use systems::{BlockContext, Entry, KindId, Violation};

/// The confirmation that a pending record awaits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AwaitedConfirmation {
    /// The subject of the record.
    pub about: Subject,
    /// The party that can confirm it.
    pub party: Party,
    /// How the record names that party: directly, or as a partner linked to it since.
    pub who: PartyRef,
}

/// The result of validating a record received from a peer.
pub enum PeerRecordVerdict {
    /// It is valid on top of the outbox.
    Valid,
    /// Its dependencies have not arrived: these subjects are unknown here, or older than its author saw them.
    Premature(Vec<Subject>),
    Invalid {
        /// Other firms' pending records that conflict with it, earliest first.
        conflicts: Vec<Hash>,
        /// The rule it violates.
        violation: Violation,
    },
}

/// Whether the violation may be due only to the record it answers not having arrived.
fn answers_missing_record(store: &Store, record: &Record, violation: &Violation) -> Result<bool, NodeError> {
    let answers = [
        "logistics.confirm-unknown",
        "logistics.exception-unknown",
        "supply-chain.confirm-unknown",
    ];
    if answers.contains(&violation.rule) {
        for id in record.refers() {
            if !store.has_record(id)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Whether a record fails only because time has passed, and has missed no deadline of another firm.
fn has_only_waited(record: &Record, violation: &Violation) -> bool {
    let quotations = [KindId::QuotationIssued.text(), KindId::Quoted.text()];
    match violation.rule {
        "marketplace.offer-over" => quotations.contains(&record.kind().as_str()),
        rule => matches!(rule, "node.too-late" | "marketplace.due"),
    }
}

/// Other firms' pending records that conflict with `record`: they advance a subject from the same turn or a later one.
/// If it advances nothing, those that write the same subjects.
fn find_conflicts(pending: &[Record], record: &Record) -> Vec<Hash> {
    let contradicts = |one: &&Record| {
        if record.seen().is_empty() {
            one.subjects()
                .iter()
                .any(|subject| !systems::is_sink(subject) && record.subjects().contains(subject))
        } else {
            record
                .seen()
                .iter()
                .any(|(subject, turn)| one.seen().get(subject).is_some_and(|seen| seen >= turn))
        }
    };
    let others = pending.iter().filter(|one| one.party() != record.party());
    others.filter(contradicts).map(Record::id).collect()
}

/// All subjects whose states decide whether a record is valid, and what it changes.
fn inputs_of(record: &Record) -> impl Iterator<Item = Subject> {
    let named = record.subjects().iter().chain(record.reads()).cloned();
    named.chain(systems::authority_subjects(record.party()))
}

/// The outbox records on which these subjects and records depend, directly or through others, in their order.
fn dependencies(outbox: Vec<Record>, mut subjects: BTreeSet<Subject>, mut ids: BTreeSet<Hash>) -> Vec<Record> {
    let mut needed = Vec::new();
    for record in outbox.into_iter().rev() {
        if ids.contains(&record.id()) || record.subjects().iter().any(|subject| subjects.contains(subject)) {
            subjects.extend(inputs_of(&record));
            ids.extend(record.refers());
            needed.push(record);
        }
    }
    needed.reverse();
    needed
}

impl Chain {
    /// Validates records as in the next block, on top of the outbox; nothing is stored.
    pub fn check(&mut self, now: Time, candidates: &[Candidate]) -> Result<Vec<Result<(), Violation>>, NodeError> {
        let records = || candidates.iter().map(|candidate| &candidate.record);
        let referred = records().flat_map(Record::refers).copied().collect();
        let needed = dependencies(
            self.store.pending_records()?,
            records().flat_map(inputs_of).collect(),
            referred,
        );
        self.with_applied(now, needed, |chain, at| {
            candidates
                .iter()
                .map(|candidate| {
                    let taken = chain
                        .overlay
                        .apply_record(&chain.store, &chain.network, at, candidate)?;
                    Ok(taken.map(|_| ()))
                })
                .collect()
        })
    }

    /// Validates candidates in order on top of the outbox and passes each verdict, with any conflicting outbox records,
    /// to `on_verdict`. Nothing is stored here.
    pub fn validate_peer_records(
        &mut self,
        now: Time,
        candidates: &[Candidate],
        mut on_verdict: impl FnMut(&Store, &Candidate, PeerRecordVerdict) -> Result<(), NodeError>,
    ) -> Result<(), NodeError> {
        self.with_outbox_applied(now, |chain, at| {
            let pending = chain.store.pending_records()?;
            let mut not_taken = BTreeSet::from_iter(candidates.iter().map(|candidate| candidate.record.id()));
            for candidate in candidates {
                if chain.lacks_earlier_step(candidate, &not_taken)? {
                    on_verdict(&chain.store, candidate, PeerRecordVerdict::Premature(Vec::new()))?;
                    continue;
                }
                let verdict = match chain
                    .overlay
                    .apply_record(&chain.store, &chain.network, at, candidate)?
                {
                    Ok(_) => {
                        not_taken.remove(&candidate.record.id());
                        PeerRecordVerdict::Valid
                    }
                    Err(violation) => chain.classify_violation(&pending, &candidate.record, violation)?,
                };
                on_verdict(&chain.store, candidate, verdict)?;
            }
            Ok(())
        })
    }

    /// Whether a peer's record voids one that is not known here as the peer's, or follows one that was not taken. A light
    /// node's rules would leave both to the validators, and believe the record meanwhile.
    fn lacks_earlier_step(&self, candidate: &Candidate, not_taken: &BTreeSet<Hash>) -> Result<bool, NodeError> {
        let original = candidate
            .payload
            .as_ref()
            .ok()
            .and_then(|valid| Some(valid.payload().void()?.record));
        let required = candidate.required_records();
        let mut known = self.overlay.earlier_records(&self.store, required)?;
        known.retain(|record| record.party() == candidate.record.party());
        let mut unknown = required
            .iter()
            .filter(|id| known.iter().all(|record| record.id() != **id));
        Ok(unknown.any(|id| !self.store.light || original == Some(*id) || not_taken.contains(id)))
    }

    /// Classifies a peer's record that violates a rule as premature or invalid.
    fn classify_violation(
        &mut self,
        pending: &[Record],
        record: &Record,
        violation: Violation,
    ) -> Result<PeerRecordVerdict, NodeError> {
        let mut missing = Vec::new();
        let named = record.subjects().iter().chain(record.reads());
        for subject in named.filter(|subject| !systems::is_sink(subject)) {
            let turn = self.overlay.entry(&self.store, subject)?.map(|entry| entry.turn);
            if turn.is_none_or(|turn| record.seen().get(subject).is_some_and(|seen| *seen > turn)) {
                missing.push(subject.clone());
            }
        }
        let lacks_dependencies = !missing.is_empty() && is_missing_dependency(&violation);
        if lacks_dependencies || answers_missing_record(&self.store, record, &violation)? {
            return Ok(PeerRecordVerdict::Premature(missing));
        }
        Ok(PeerRecordVerdict::Invalid {
            conflicts: find_conflicts(pending, record),
            violation,
        })
    }

    /// Outbox records made on behalf of a party that can confirm them and has not yet.
    pub fn awaited_confirmations(&mut self, now: Time) -> Result<BTreeMap<Hash, AwaitedConfirmation>, NodeError> {
        self.with_outbox_applied(now, |chain, _| {
            let mut awaited = BTreeMap::new();
            for record in chain.store.pending_records()? {
                for about in record.subjects() {
                    if let Some((party, who)) = chain.confirming_party(&record.id(), about)? {
                        let about = about.clone();
                        awaited.insert(record.id(), AwaitedConfirmation { about, party, who });
                    }
                }
            }
            Ok(awaited)
        })
    }

    fn confirming_party(&mut self, record: &Hash, about: &Subject) -> Result<Option<(Party, PartyRef)>, NodeError> {
        let entry = self.overlay.entry(&self.store, about)?;
        let mut awaiting = entry.iter().flat_map(|entry| entry.state.awaiting());
        let Some(open) = awaiting.find(|open| open.record == *record) else {
            return Ok(None);
        };
        let party = match &open.who {
            PartyRef::Party(party) => Some(*party),
            PartyRef::Partner(partner) => {
                let partner = self.overlay.entry(&self.store, partner)?;
                partner.and_then(|partner| partner.state.linked_party())
            }
        };
        Ok(party.map(|party| (party, open.who.clone())))
    }

    /// Subscribers of the subjects of a party's pending records that are unknown here. Follow-up records must write to
    /// them too.
    pub fn unknown_subscribers(&mut self, now: Time, party: &Party) -> Result<BTreeSet<Subject>, NodeError> {
        let pending = self.store.pending_records()?;
        let party_records = pending.iter().filter(|record| record.party() == party);
        let mut open: Vec<Subject> = party_records.flat_map(Record::subjects).cloned().collect();
        let mut known = BTreeSet::new();
        let mut unknown = BTreeSet::new();
        if open.is_empty() {
            return Ok(unknown);
        }
        self.with_outbox_applied(now, |chain, _| {
            while let Some(next) = open.pop() {
                if systems::is_sink(&next) || !known.insert(next.clone()) {
                    continue;
                }
                let entry = chain.overlay.entry(&chain.store, &next)?;
                let mark = chain.store.withheld_mark(&next)?;
                match (mark.filter(|mark| mark.applies(entry.is_some())), entry) {
                    (Some(mark), _) if mark.subscribers.is_some() || systems::access::is_reference(&next) => {
                        open.extend(mark.subscribers.into_iter().flatten());
                    }
                    (_, Some(entry)) => open.extend(entry.state.subscribers().iter().cloned()),
                    (_, None) => drop(unknown.insert(next)),
                }
            }
            Ok(unknown)
        })
    }

    /// The subscribers of a subject, according to the local ledger or evidence.
    pub fn subscribers_of(&mut self, subject: &Subject) -> Result<Vec<Subject>, NodeError> {
        let entry = self.overlay.committed_entry(&self.store, subject)?;
        Ok(entry.map_or_else(Vec::new, |entry| entry.state.subscribers().to_vec()))
    }

    /// The state of a subject, according to evidence or the local ledger.
    pub fn proved_entry(&mut self, subject: &Subject) -> Result<Option<Entry>, NodeError> {
        self.overlay.committed_entry(&self.store, subject)
    }

    /// Adds a subject's state as proved by evidence, for validating pending records.
    pub fn add_proved_state(&mut self, subject: Subject, entry: Entry) {
        self.overlay.add_proved_state(subject, entry);
    }

    /// Outbox records that can no longer be confirmed, because a subject they advance has moved on or gained a
    /// subscriber since signing, and the records that depend on them.
    pub fn superseded_records(&mut self) -> Result<Vec<(Record, Violation)>, NodeError> {
        let pending = self.store.pending_records()?;
        let mut invalidated = InvalidatedRecords::new(&self.store, &pending);
        let mut superseded = Vec::new();
        for record in &pending {
            let inherited = invalidated.visit(record)?;
            let why = match self.stale_violation(record)?.or(inherited) {
                None => self.missing_subscriber_violation(record)?,
                why => why,
            };
            if let Some(why) = why
                && self.store.record_number(&record.id())?.is_none()
            {
                invalidated.invalidate_current(&why);
                superseded.push((record.clone(), why));
            }
        }
        Ok(superseded)
    }

    /// A violation if a subject that the record advances has moved on since it was signed.
    fn stale_violation(&self, record: &Record) -> Result<Option<Violation>, NodeError> {
        for (subject, seen) in record.seen() {
            let turn = self.store.subject(subject)?.map_or(0, |row| row.entry.turn);
            if turn > *seen {
                let mut stale = node_violation("shared.stale", "seen", &seen.to_string());
                stale.values.insert("subject".to_owned(), subject.to_string());
                stale.values.insert("turn".to_owned(), turn.to_string());
                return Ok(Some(stale));
            }
        }
        Ok(None)
    }

    /// A violation if the record omits a subscriber that was added since it was signed.
    fn missing_subscriber_violation(&self, record: &Record) -> Result<Option<Violation>, NodeError> {
        let named = |subscriber: &Subject| {
            record.subjects().binary_search(subscriber).is_ok() || systems::is_optional_subscriber(subscriber)
        };
        for subject in record.subjects() {
            let subscribers = self.store.with_archive(|| self.store.known_subscribers(subject))?;
            if let Some(subscriber) = subscribers.iter().flatten().find(|subscriber| !named(subscriber)) {
                // Many record kinds do not propagate.
                let validated = Candidate::parse(record.clone()).payload;
                let propagates = validated.is_ok_and(|validated| validated.payload().propagates());
                return Ok(propagates.then(|| node_violation("shared.hearers", "subjects", subscriber.as_str())));
            }
        }
        Ok(None)
    }

    /// Removes records that can never be confirmed from the outbox, within the caller's transaction. Our own (all, if
    /// `own_party` is `None`) are stored as rejected for the user to review, with those that build on their subjects.
    pub fn reject_pending(
        &self,
        refused: Vec<(Record, Violation)>,
        own_party: Option<&Party>,
        now: Time,
    ) -> Result<Vec<(Hash, Outcome)>, NodeError> {
        let mut outcomes = Vec::with_capacity(refused.len());
        let fallen = super::creations::built_on(&self.store, &refused)?;
        for (record, why) in refused.into_iter().chain(fallen) {
            if own_party.is_none_or(|own_party| own_party == record.party()) {
                self.store.save_rejected(&record, &encode_violation(&why), now)?;
            } else {
                self.store.remove_pending(std::iter::once(record.id()))?;
            }
            outcomes.push((record.id(), Outcome::Refused(why)));
        }
        Ok(outcomes)
    }

    /// Applies outbox records to the overlay, because new records build on our pending ones.
    fn apply_pending(&mut self, at: &BlockContext<'_>, records: Vec<Record>) -> Result<(), NodeError> {
        for record in records {
            let pending = Candidate::parse(record);
            // A record that the rules no longer allow changes nothing.
            let applied = self.overlay.apply_record(&self.store, &self.network, at, &pending)?;
            if applied.is_err_and(|violation| has_only_waited(&pending.record, &violation)) {
                // It will be signed again, so the user must neither miss it nor enter it a second time.
                let signed = BlockContext {
                    time: pending.record.claimed(),
                    ..*at
                };
                let _may_be_refused = self
                    .overlay
                    .apply_record(&self.store, &self.network, &signed, &pending)?;
            }
        }
        Ok(())
    }

    /// A subject's state once the outbox is confirmed.
    pub fn pending_entry(&mut self, now: Time, subject: &Subject) -> Result<Option<Entry>, NodeError> {
        let needed = dependencies(self.store.pending_records()?, [subject.clone()].into(), BTreeSet::new());
        self.with_applied(now, needed, |chain, _| chain.overlay.entry(&chain.store, subject))
    }

    /// The states of all subjects that the outbox writes, once it is confirmed, plus those proved by evidence.
    pub fn pending_entries(&mut self, now: Time) -> Result<BTreeMap<Subject, Entry>, NodeError> {
        self.with_outbox_applied(now, |chain, _| Ok(chain.overlay.uncommitted_entries()))
    }

    /// Like [`Self::pending_entries`], once these records have followed the outbox.
    pub fn planned_entries(&mut self, now: Time, planned: &[Candidate]) -> Result<BTreeMap<Subject, Entry>, NodeError> {
        self.with_outbox_applied(now, |chain, at| {
            for candidate in planned {
                // A step that has become invalid is refused again when the plan is signed.
                let _may_be_refused = chain
                    .overlay
                    .apply_record(&chain.store, &chain.network, at, candidate)?;
            }
            Ok(chain.overlay.uncommitted_entries())
        })
    }

    /// Runs `find` in the context of the next block with the outbox applied, then discards the changes.
    fn with_outbox_applied<T>(
        &mut self,
        now: Time,
        find: impl FnOnce(&mut Self, &BlockContext<'_>) -> Result<T, NodeError>,
    ) -> Result<T, NodeError> {
        self.with_applied(now, self.store.pending_records()?, find)
    }

    /// Like [`Self::with_outbox_applied`], with only these of its records.
    fn with_applied<T>(
        &mut self,
        now: Time,
        records: Vec<Record>,
        find: impl FnOnce(&mut Self, &BlockContext<'_>) -> Result<T, NodeError>,
    ) -> Result<T, NodeError> {
        let alliance = self.alliance(self.next_rules());
        let at = BlockContext {
            height: self.height() + 1,
            time: self.next_block_time(now),
            alliance: &alliance,
        };
        let found = self.apply_pending(&at, records).and_then(|()| find(self, &at));
        self.overlay.discard(self.newest_subject);
        found
    }
}

/// Encodes a violation for storage with the rejected record.
pub fn encode_violation(why: &Violation) -> Vec<u8> {
    let why = serde_json::json!({ "field": why.field, "rule": why.rule, "values": why.values });
    why.to_string().into_bytes()
}

#[cfg(test)]
#[path = "pending_state_tests.rs"]
mod tests;
