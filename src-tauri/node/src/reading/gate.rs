//! Decides what one reader gets of a stored ledger.

use super::index::ReaderIndex;
use super::notices::Standing;
use super::offer_states::OfferStates;
use super::stakes::Stakes;
use crate::error::Result;
use crate::store::Store;
use ledger::light::page::{Offer, OffersRequest};
use ledger::{Party, Profile, Record, Subject, Time};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::access::{self, Reader, Reading, ReadingReason};
use systems::alliance::state::is_operator;
use systems::{Entry, State};

/// One reader's access to the ledger, for the length of one request.
pub struct Gate<'a> {
    stakes: &'a Stakes<'a>,
    offer_states: &'a OfferStates,
    store: &'a Store,
    /// States that replace the stored ones.
    pending: &'a BTreeMap<Subject, Entry>,
    reader: Option<Reader>,
    now: Time,
    decided: RefCell<BTreeMap<Subject, Reading>>,
}

impl ReaderIndex {
    /// Runs `read` with the access of a party, or of anybody, to the stored ledger. It holds the index meanwhile.
    pub fn with_gate<T>(
        &self,
        store: &Store,
        (party, now): (Option<Party>, Time),
        read: impl FnOnce(&Gate<'_>) -> Result<T>,
    ) -> Result<T> {
        self.query(store, &[], |stakes| {
            read(&Gate::new(
                stakes,
                &self.offer_states,
                store,
                &BTreeMap::new(),
                party,
                now,
            )?)
        })
    }

    /// The firms that get at least a disclosure of a subject for a reason of their own, each with that reason.
    pub fn readers_of(&self, store: &Store, subject: &Subject, now: Time) -> Result<Vec<(Party, ReadingReason)>> {
        self.query(store, &[], |stakes| {
            let pending = BTreeMap::new();
            let gate_of = |party| Gate::new(stakes, &self.offer_states, store, &pending, party, now);
            let anybody = gate_of(None)?;
            let Some(state) = anybody.state(subject) else {
                return Ok(Vec::new());
            };
            let mut firms = stakes.holders(subject)?;
            firms.extend(access::named_in(subject, &state, &|other| anybody.state(other)));
            let mut readers = Vec::new();
            for firm in firms {
                readers.extend(gate_of(Some(firm))?.reason(subject)?.map(|reason| (firm, reason)));
            }
            Ok(readers)
        })
    }

    /// Like [`Self::with_gate`], as if the outbox were confirmed and had led to the `pending` states.
    pub fn with_pending_gate<T>(
        &self,
        store: &Store,
        (party, now): (Party, Time),
        (outbox, pending): (&[Record], &BTreeMap<Subject, Entry>),
        read: impl FnOnce(&Gate<'_>) -> Result<T>,
    ) -> Result<T> {
        self.query(store, outbox, |stakes| {
            read(&Gate::new(
                stakes,
                &self.offer_states,
                store,
                pending,
                Some(party),
                now,
            )?)
        })
    }
}

fn is_member(store: &Store, party: &Party) -> Result<bool> {
    let member = store.subject(&Subject::member(party))?;
    if matches!(member.as_ref().map(|row| &*row.entry.state), Some(State::Member(member)) if member.standing.may_submit())
    {
        return Ok(true);
    }
    let Some(genesis) = store.genesis()? else {
        return Ok(false);
    };
    let is_ungoverned = genesis.profile() == Profile::Solo && store.subject(&Subject::validators())?.is_none();
    let set = store.validators_at(u64::MAX)?;
    let operates = is_operator(party, set.as_ref().unwrap_or(genesis.validators()));
    Ok(is_ungoverned || operates || store.has_joined_openly(party)?)
}

impl<'a> Gate<'a> {
    fn new(
        stakes: &'a Stakes<'a>,
        offer_states: &'a OfferStates,
        store: &'a Store,
        pending: &'a BTreeMap<Subject, Entry>,
        party: Option<Party>,
        now: Time,
    ) -> Result<Self> {
        let reader = match party {
            Some(party) => Some(Reader {
                party,
                is_member: is_member(store, &party)?,
            }),
            None => None,
        };
        Ok(Self {
            stakes,
            offer_states,
            store,
            pending,
            reader,
            now,
            decided: RefCell::default(),
        })
    }

    /// The reader's party.
    pub fn party(&self) -> Option<Party> {
        self.reader.map(|reader| reader.party)
    }

    /// What the reader counts as.
    pub const fn standing(&self) -> Standing {
        match self.reader {
            None => Standing::Stranger,
            Some(Reader { is_member: false, .. }) => Standing::Party,
            Some(Reader { is_member: true, .. }) => Standing::Member,
        }
    }

    /// A subject's state, whoever may read it. One that cannot be read counts as absent, which allows nothing.
    pub fn state(&self, subject: &Subject) -> Option<Arc<State>> {
        match self.pending.get(subject) {
            Some(entry) => Some(Arc::clone(&entry.state)),
            None => Some(self.store.subject(subject).ok()??.entry.state),
        }
    }

    /// What the reader may read of a subject, if it exists.
    pub fn reading(&self, subject: &Subject) -> Result<Reading> {
        if let Some(reading) = self.decided.borrow().get(subject) {
            return Ok(*reading);
        }
        let stakes = || self.stakes.of(subject, self.party().as_ref());
        let lookup = |subject: &Subject| self.state(subject);
        let reading = access::reading(self.reader.as_ref(), subject, stakes, self.now, &lookup)?;
        self.decided.borrow_mut().insert(subject.clone(), reading);
        Ok(reading)
    }

    /// Why the reader gets at least a disclosure of a subject, if it does.
    fn reason(&self, subject: &Subject) -> Result<Option<ReadingReason>> {
        let Some(reader) = &self.reader else { return Ok(None) };
        if self.reading(subject)? < Reading::Disclosure {
            return Ok(None);
        }
        let stakes = self.stakes.of(subject, Some(&reader.party))?;
        let lookup = |subject: &Subject| self.state(subject);
        Ok(Some(access::reason(reader, subject, &stakes, self.now, &lookup)))
    }

    /// Whether the reader has to do with a shipment only as its forwarder.
    pub fn only_forwards(&self, subject: &Subject) -> Result<bool> {
        let Some(reader) = &self.reader else { return Ok(false) };
        let stakes = self.stakes.of(subject, Some(&reader.party))?;
        let lookup = |subject: &Subject| self.state(subject);
        Ok(access::only_forwards(reader, subject, &stakes, self.now, &lookup))
    }

    /// Whether the reader may read a subject's state and records.
    pub fn is_whole(&self, subject: &Subject) -> Result<bool> {
        Ok(self.reading(subject)? == Reading::Whole)
    }

    /// Like [`Self::is_whole`], for an offer that the store has listed in this transaction.
    pub fn is_offer_whole(&self, offer: &Offer) -> Result<bool> {
        let stakes = || self.stakes.of(&offer.subject, self.party().as_ref());
        let lookup = |subject: &Subject| {
            if *subject == offer.subject && !self.pending.contains_key(subject) {
                self.offer_states.get(self.store, offer)
            } else {
                self.state(subject)
            }
        };
        Ok(access::reading(self.reader.as_ref(), &offer.subject, stakes, self.now, &lookup)? == Reading::Whole)
    }

    /// Those of the subjects that the reader may read whole.
    pub fn whole_among<'s>(&self, subjects: impl IntoIterator<Item = &'s Subject>) -> Result<Vec<Subject>> {
        let mut whole = Vec::new();
        for subject in subjects {
            if self.is_whole(subject)? {
                whole.push(subject.clone());
            }
        }
        Ok(whole)
    }

    /// Whether a record makes or ends an offer of custody to the reader.
    pub fn is_about_offer_to_reader(&self, record: &Record) -> Result<bool> {
        let Some((shipment, basis)) = access::handover_of(record) else {
            return Ok(false);
        };
        let stakes = self.stakes.of(&shipment, self.party().as_ref())?;
        Ok(stakes.iter().any(|stake| stake.basis == basis))
    }

    /// Whether the reader signed a record, may read one of its subjects, or was made the offer that it is about.
    pub fn may_read_record(&self, record: &Record) -> Result<bool> {
        Ok(self.party() == Some(*record.party())
            || !self.whole_among(record.subjects())?.is_empty()
            || self.is_about_offer_to_reader(record)?)
    }

    /// The subjects about which the reader should ask again because of the block at this height.
    pub fn gained_at(&self, height: u64) -> Result<Vec<Subject>> {
        let mut gained = Vec::new();
        let Some(party) = self.party() else { return Ok(gained) };
        for subject in self.stakes.gained_at(&party, height)? {
            if self.reading(&subject)? > Reading::None || self.is_told_of_end(&subject)? {
                gained.push(subject);
            }
        }
        Ok(gained)
    }

    /// Other firms' subjects in which the reader's stake has changed above a height, with what it may read of them now.
    pub fn others_changed_above(&self, height: u64) -> Result<Vec<(Subject, Reading)>> {
        let Some(party) = self.party() else {
            return Ok(Vec::new());
        };
        let changed = self.stakes.gained_above(&party, height)?.into_iter();
        let others = changed.filter(|subject| subject.owner() != Some(party));
        others
            .map(|subject| self.reading(&subject).map(|reading| (subject, reading)))
            .collect()
    }

    fn is_told_of_end(&self, subject: &Subject) -> Result<bool> {
        let stakes = self.stakes.of(subject, self.party().as_ref())?;
        Ok(stakes.iter().any(|stake| stake.is_end_announced(subject)))
    }

    /// The heights above `from`, up to `to`, for which [`Self::gained_at`] may have subjects.
    pub fn heights_of_gains(&self, from: u64, to: u64) -> Result<Vec<u64>> {
        match self.party() {
            Some(party) => self.stakes.heights_of_gains(&party, from, to),
            None => Ok(Vec::new()),
        }
    }

    /// The tenders among the requested offers. Anybody reads them.
    pub fn tenders(&self, request: &OffersRequest) -> Result<Vec<Offer>> {
        self.stakes.tenders(request)
    }

    /// The first `limit` subjects above `after` in which the reader has a stake and that it may read whole.
    pub fn held_after(&self, after: Option<&Subject>, limit: usize) -> Result<Vec<Subject>> {
        let mut held = Vec::new();
        let mut after = after.cloned();
        let Some(party) = self.party() else { return Ok(held) };
        while held.len() < limit {
            let cursor = after.as_ref().map_or("", Subject::as_str);
            let next = self.stakes.held_after(&party, cursor, limit)?;
            held.extend(self.whole_among(&next)?);
            if next.len() < limit {
                break;
            }
            after = next.last().cloned();
        }
        held.truncate(limit);
        Ok(held)
    }
}
