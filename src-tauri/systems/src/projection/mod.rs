//! Projects the ledger onto what one audience may see of a subject: the statement that validators attest (protocol
//! section 25).
//!
//! The statement is a pure function of the ledger, the subject and the audience. It follows every link that full
//! evidence follows towards goods, so it has the same recalls; what it may not show it describes without ids or text.

mod deals;
mod disclosed;
mod facts;
mod goods;
mod notices;
mod publications;
mod scope;
mod shipments;
#[cfg(test)]
mod tests;

pub use disclosed::DisclosedGoods;
pub use facts::*;

use crate::shared::context::{Entry, Lookup};
use crate::shared::goods::PartyRef;
use crate::shared::reservation::{Expanded, expand};
use crate::shared::state_parts::subject_of;
use crate::{KindId, Payload, State};
use ledger::disclosure::{Audience, Mandates, Statement, StatementForm};
use ledger::{Hash, Opening, Party, PublicKey, Record, Subject, Time};
use serde::Serialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Why there is no statement.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProjectionError {
    /// The subject does not exist.
    #[error("no such subject")]
    Unknown,
    /// It would read more than its source allows.
    #[error("too large")]
    TooLarge,
    /// Something that it depends on cannot be read. Leaving that out could hide a recall.
    #[error("{0}")]
    Unreadable(String),
}

type Result<T, E = ProjectionError> = std::result::Result<T, E>;

/// A committed record with its body.
#[derive(Clone, Debug)]
pub struct Committed {
    pub record: Record,
    /// Its body.
    pub payload: Payload,
    /// Height of its block.
    pub height: u64,
    /// Witnessed time of its block.
    pub time: Time,
}

/// Read access to a whole ledger. Every method may fail with [`ProjectionError::TooLarge`] or
/// [`ProjectionError::Unreadable`].
pub trait Source {
    /// A subject's current state.
    fn entry(&self, subject: &Subject) -> Result<Option<Entry>, ProjectionError>;

    /// A subject's records of these kinds, or all of them; oldest first.
    fn records(&self, subject: &Subject, kinds: Option<&[KindId]>) -> Result<Vec<Committed>, ProjectionError>;

    /// One record.
    fn record(&self, id: &Hash) -> Result<Option<Committed>, ProjectionError>;
}

/// A statement, and what its requester must be allowed to read.
#[derive(Clone, Debug)]
pub struct Projection {
    pub statement: Statement,
    /// The shipments and deals that it shows through links or claims.
    pub linked: Vec<Subject>,
}

/// The statement about a subject for an audience.
///
/// # Errors
/// If the subject does not exist or the source fails.
pub fn project(source: &dyn Source, about: &Subject, audience: &Audience) -> Result<Projection, ProjectionError> {
    let entry = source.entry(about)?.ok_or(ProjectionError::Unknown)?;
    let mut projector = Projector {
        source,
        about,
        reader: None,
        scope: scope::Scope::default(),
        histories: BTreeMap::new(),
        notices: BTreeMap::new(),
        firms: BTreeSet::new(),
        records: BTreeMap::new(),
        facts: AttestedFacts::default(),
        changed: 0,
    };
    projector.reader = reference_to(audience).map(|who| projector.resolve(&who)).transpose()?;
    projector.find_scope(&entry)?;
    projector.state_goods()?;
    projector.state_shipments()?;
    projector.state_deals()?;
    projector.state_notices()?;
    projector.finish(audience)
}

/// Whether a private field of a record may be opened for an audience.
#[must_use]
pub fn may_open(opening: &Opening, record: &Record, audience: &Audience, lookup: &Lookup<'_>) -> bool {
    let is_reader = |party: &Party| {
        let readers = opening.value.get("readers").and_then(|readers| readers.as_array());
        readers.is_some_and(|readers| readers.contains(&json!(party)))
    };
    match audience {
        _ if opening.name == "internal_note" => false,
        Audience::Public => false,
        Audience::Party(party) => is_reader(party),
        // A partner without a key is in no list of readers, so its entitlement follows from the record. A `note` that
        // only its author reads is internal.
        Audience::Partner(partner) => {
            let linked = lookup(partner).and_then(|state| state.linked_party());
            let is_addressee = Payload::parse(record.kind(), record.body_json()).is_ok_and(|payload| {
                let recipients = payload.recipients(record.party(), lookup);
                recipients.contains(&PartyRef::Partner(partner.clone()))
            });
            linked.as_ref().is_some_and(is_reader) || (is_addressee && opening.name != "note")
        }
    }
}

fn reference_to(audience: &Audience) -> Option<PartyRef> {
    match audience {
        Audience::Public => None,
        Audience::Party(party) => Some(PartyRef::Party(*party)),
        Audience::Partner(partner) => Some(PartyRef::Partner(partner.clone())),
    }
}

/// A statement under construction.
struct Projector<'a> {
    source: &'a dyn Source,
    about: &'a Subject,
    /// The audience, resolved; `None` for the public.
    reader: Option<PartyRef>,
    scope: scope::Scope,
    histories: BTreeMap<Subject, Rc<goods::GoodsHistory>>,
    /// By RecordId.
    notices: BTreeMap<Hash, AttestedNotice>,
    firms: BTreeSet<PartyRef>,
    /// The records that are shown whole, with their authors and signing keys.
    records: BTreeMap<Hash, (Party, PublicKey)>,
    facts: AttestedFacts,
    /// Height of the newest record reflected so far. Sales to others must never move it.
    changed: u64,
}

impl Projector<'_> {
    /// The state of a subject that another one names, and which therefore exists.
    fn require(&self, subject: &Subject) -> Result<Entry> {
        let missing = || ProjectionError::Unreadable(format!("{subject} is missing"));
        self.source.entry(subject)?.ok_or_else(missing)
    }

    /// A subject's links, with reservations replaced by their goods.
    fn expand(&self, state: &State) -> Result<Expanded> {
        expand(state, |subject| self.require(subject).map(|entry| Some(entry.state)))
    }

    /// A linked partner is the same firm as its party.
    fn resolve(&self, who: &PartyRef) -> Result<PartyRef> {
        let PartyRef::Partner(partner) = who else {
            return Ok(who.clone());
        };
        let linked = self.source.entry(partner)?.and_then(|entry| entry.state.linked_party());
        Ok(linked.map_or_else(|| who.clone(), PartyRef::Party))
    }

    fn reflect(&mut self, height: u64) {
        self.changed = self.changed.max(height);
    }

    fn show_record(&mut self, committed: &Committed) {
        let record = &committed.record;
        self.reflect(committed.height);
        self.firms.insert(PartyRef::Party(*record.party()));
        self.records.insert(record.id(), (*record.party(), *record.key()));
    }

    fn finish(mut self, audience: &Audience) -> Result<Projection> {
        self.firms.extend(self.about.owner().map(PartyRef::Party));
        let mut mandates = Vec::new();
        for id in std::mem::take(&mut self.firms) {
            let Some(entry) = self.source.entry(&subject_of(&id))? else {
                continue;
            };
            self.reflect(entry.changed);
            let country = match &*entry.state {
                State::Party(party) => party.country.clone(),
                State::Partner(partner) => partner.country.clone(),
                _ => String::new(),
            };
            if let PartyRef::Party(party) = &id {
                mandates.extend(self.mandates_of(party, &entry.state));
            }
            let name = entry.state.name().cloned().unwrap_or_default();
            self.facts.firms.push(AttestedFirm { country, id, name });
        }
        let facts = serde_json::to_value(&self.facts);
        let statement = Statement {
            about: self.about.clone(),
            audience: audience.clone(),
            changed: self.changed.max(1),
            facts: facts.map_err(|error| ProjectionError::Unreadable(error.to_string()))?,
            form: StatementForm::One,
            mandates,
            records: self.records.into_keys().collect(),
        };
        let about = self.about;
        let linked = self.scope.deals.into_iter().filter(|deal| deal != about).collect();
        Ok(Projection { statement, linked })
    }

    /// The mandates of the keys that signed a party's shown records, without labels, which name people.
    fn mandates_of(&self, party: &Party, state: &State) -> Option<Mandates> {
        let State::Party(state) = state else { return None };
        let has_signed = |key: &PublicKey| self.records.values().any(|signer| *signer == (*party, *key));
        let used = state.keys.iter().filter(|mandate| has_signed(&mandate.key));
        let keys: Vec<_> = used
            .map(|one| {
                json!({"from": one.from, "key": one.key, "kinds": one.kinds, "revoked": one.revoked, "until": one.until})
            })
            .collect();
        (!keys.is_empty()).then_some(Mandates { keys, party: *party })
    }
}

/// A key that orders by shown content. An order by withheld ids would tell something about them.
fn content_key(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}
