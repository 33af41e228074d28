//! Claims on public codes (`gs1:`, `container:`, `tracking:`). Codes have no owner, so any party may claim one and
//! duplicate claims are visible.

use super::amendment::{Amendable, Amendment};
use super::context::{BlockContext, RecordMeta, type_of};
use super::record_body::own_subject;
use super::subject_state::SubjectState;
use crate::{Payload, RuleSet};
use ledger::{Party, Subject, SubjectParts};
use serde::{Deserialize, Serialize};

/// Claims stored per code. The earliest are retained, because a copied label comes later than the genuine one; further
/// claims are only counted.
const MAX_STORED_CLAIMS: usize = 24;

/// The state of a public code.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CodeState {
    /// The first 24 claims, in order.
    pub claims: Vec<CodeClaim>,
    /// Always empty, so a claim cannot pull third parties' goods into evidence.
    pub links: Vec<Subject>,
    /// The number of further claims; from rule set 2 on, only those by parties not in `claims`.
    pub more: u64,
}

/// A party's claim that a code identifies one of its subjects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CodeClaim {
    /// The claimant.
    pub party: Party,
    /// The identified subject.
    pub subject: Subject,
}

impl CodeState {
    /// The state with one more claim.
    #[must_use]
    pub(crate) fn with_claim(&self, party: &Party, subject: Subject, rules: RuleSet) -> Self {
        let mut next = self.clone();
        let claim = CodeClaim { party: *party, subject };
        if next.claims.contains(&claim) {
            return next;
        }
        // A party that reuses a code counts once and cannot crowd out others.
        if rules >= RuleSet::Two && next.claims.len() >= MAX_STORED_CLAIMS {
            let among = |claims: &[CodeClaim], party: &Party| claims.iter().any(|known| known.party == *party);
            if among(&self.claims, party) {
                return next;
            }
            let repeated = |index: &usize| among(&self.claims[..*index], &self.claims[*index].party);
            if let Some(index) = (0..self.claims.len()).rfind(repeated) {
                next.claims.remove(index);
            }
        }
        if next.claims.len() < MAX_STORED_CLAIMS {
            next.claims.push(claim);
        } else {
            next.more = next.more.saturating_add(1);
        }
        next
    }

    /// The number of claiming parties; a lower bound beyond 24 claims.
    #[must_use]
    pub fn claimant_count(&self) -> u64 {
        let mut parties: Vec<&Party> = self.claims.iter().map(|claim| &claim.party).collect();
        parties.sort();
        parties.dedup();
        u64::try_from(parties.len())
            .unwrap_or(u64::MAX)
            .saturating_add(self.more)
    }
}

/// Applies a record to a public code: it claims the code for the subject it creates.
fn apply_record(
    code: &CodeState,
    name: &Subject,
    meta: &RecordMeta<'_>,
    payload: &Payload,
    rules: RuleSet,
) -> CodeState {
    let subject = match payload {
        Payload::ProductAmended(record) => return apply_amendment(code, name, meta.party, record, rules),
        Payload::ShipmentAmended(record) => return apply_amendment(code, name, meta.party, record, rules),
        Payload::ProductDefined(record) => own_subject("product", meta.party, &record.number),
        Payload::SerialMade(record) => record.subject(meta.party),
        Payload::ShipmentPlanned(record) => own_subject("shipment", meta.party, &record.number),
        _ => return code.clone(),
    };
    subject.map_or_else(|_| code.clone(), |subject| code.with_claim(meta.party, subject, rules))
}

/// An amendment claims the codes of its details, and gives up the others that it writes.
fn apply_amendment<T: Amendable>(
    code: &CodeState,
    name: &Subject,
    author: &Party,
    record: &Amendment<T>,
    rules: RuleSet,
) -> CodeState {
    let Ok(subject) = record.subject(author) else {
        return code.clone();
    };
    if record.details.codes().contains(name) {
        return code.with_claim(record.owner_or(author), subject, rules);
    }
    let mut next = code.clone();
    next.claims.retain(|claim| claim.subject != subject);
    next
}

impl SubjectState for CodeState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        let is_code = matches!(subject.parts(), SubjectParts::Code { .. }) && type_of(subject) != "alliance";
        is_code.then(|| apply_record(&Self::default(), subject, meta, payload, at.alliance.rules))
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        apply_record(self, subject, meta, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
