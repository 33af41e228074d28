//! Small types and helpers shared by several subject states.

use super::goods::{Outcome, PartyRef, Place};
use ledger::{Hash, Party, Subject, SubjectParts};
use serde::{Deserialize, Serialize};

/// A place in the compact form stored in states: enough to compare and display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoredPlace {
    /// GLN, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gln: Option<String>,
    /// UN/LOCODE, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locode: Option<String>,
    pub name: String,
}

impl StoredPlace {
    /// Reduces a place to its stored form.
    #[must_use]
    pub fn from_place(place: &Place) -> Self {
        Self {
            gln: place.gln.clone(),
            locode: place.locode.clone(),
            name: place.name.clone(),
        }
    }

    /// Whether both could be the same place: a shared kind of code decides, and without one they are assumed to match.
    pub(crate) fn may_match(&self, place: &Place) -> bool {
        match ((&self.gln, &place.gln), (&self.locode, &place.locode)) {
            ((Some(a), Some(b)), _) | (_, (Some(a), Some(b))) => a == b,
            _ => true,
        }
    }

    /// Whether both are the same place: a shared kind of code decides, otherwise the name.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        match ((&self.gln, &other.gln), (&self.locode, &other.locode)) {
            ((Some(a), Some(b)), _) | (_, (Some(a), Some(b))) => a == b,
            _ => self.name == other.name,
        }
    }
}

/// A record entered on behalf of another party that has not confirmed it, and so single-sourced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PendingConfirmation {
    pub record: Hash,
    /// The party or partner that can confirm it.
    pub who: PartyRef,
}

/// An inspection as stored in a state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Inspection {
    pub outcome: Outcome,
    /// Author.
    pub party: Party,
    /// RecordId.
    pub record: Hash,
}

/// The subject of a party or partner.
pub(crate) fn subject_of(who: &PartyRef) -> Subject {
    match who {
        PartyRef::Party(party) => Subject::party(party),
        PartyRef::Partner(partner) => partner.clone(),
    }
}

/// Whether `who` names this party directly rather than through a partner.
pub(crate) fn is_party(who: &PartyRef, party: &Party) -> bool {
    matches!(who, PartyRef::Party(named) if named == party)
}

/// Inserts a subject into a sorted list unless it is present.
pub(crate) fn insert_link(links: &mut Vec<Subject>, subject: Subject) {
    if let Err(index) = links.binary_search(&subject) {
        links.insert(index, subject);
    }
}

/// The owner's own number for a subject, or the code, without percent-encoding.
pub(crate) fn subject_number(subject: &Subject) -> String {
    ledger::ids::decode(match subject.parts() {
        SubjectParts::Owned { local, .. } => local,
        SubjectParts::Code { code, .. } => code,
    })
}

/// The owner's did:key; empty for a public code.
pub(crate) fn subject_owner(subject: &Subject) -> String {
    subject.owner().map(|party| party.to_string()).unwrap_or_default()
}
