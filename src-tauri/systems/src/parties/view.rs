//! Builds the view of a party or partner with its mandates.

use super::records::{Holder, Profile};
use super::sealed::{name_or_neutral, profile_of};
use super::state::Mandate;
use crate::State;
use crate::shared::context::{CommittedRecord, Entry};
use ledger::Subject;
use serde::Serialize;
use ts_rs::TS;

/// A party or partner as the screens show it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct PartyView {
    /// `party:…:self` or `partner:…`.
    pub subject: Subject,
    /// The did:key, when it has one (for a partner: once linked).
    pub party: Option<String>,
    /// Profile.
    pub profile: Profile,
    /// Its mandates, oldest first; empty for a partner.
    pub mandates: Vec<MandateView>,
    /// True if its name is sealed and was not opened to us, or was erased; the profile then has a neutral one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub undisclosed: Option<bool>,
}

/// One mandate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct MandateView {
    /// did:key.
    pub key: String,
    /// Display label; empty for root keys and recovery kits.
    pub label: String,
    /// Clerk, device or recovery kit; none for a root key.
    pub holder: Option<Holder>,
    /// Kinds it may sign.
    pub kinds: Vec<String>,
    /// Height of the record that granted it.
    pub from: u64,
    /// Witnessed time until which it is valid.
    pub until: Option<String>,
    /// Height from which on it is revoked.
    pub revoked: Option<u64>,
    /// Records it signed since then are suspect.
    pub suspected_since: Option<String>,
}

/// Builds the view of a party or partner from its state and its records, oldest first; `None` if they hold no profile.
#[must_use]
pub fn party_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>]) -> Option<PartyView> {
    let mut newest_first = committed.iter().rev();
    let profile = newest_first.find_map(|committed| profile_of(committed.payload))?;
    let (party, mandates) = match entry.state.as_ref() {
        State::Party(party) => (subject.owner(), party.keys.iter().map(mandate_view).collect()),
        State::Partner(partner) => (partner.linked, Vec::new()),
        _ => return None,
    };
    let party = party.map(|party| party.to_string());
    Some(PartyView {
        subject: subject.clone(),
        party,
        profile: Profile {
            name: name_or_neutral(&profile.name, subject),
            country: super::records::stated_country(&profile.name, &profile.country).unwrap_or_default(),
            ..profile.clone()
        },
        mandates,
        undisclosed: profile.name.texts().next().is_none().then_some(true),
    })
}

fn mandate_view(mandate: &Mandate) -> MandateView {
    MandateView {
        key: mandate.key.to_string(),
        label: mandate.label.clone(),
        holder: mandate.holder,
        kinds: mandate.kinds.clone(),
        from: mandate.from,
        until: mandate.until.map(|until| until.to_string()),
        revoked: mandate.revoked,
        suspected_since: mandate.suspected_since.map(|since| since.to_string()),
    }
}
