//! A firm's consent to another firm's voids (protocol section 44).
//!
//! It is a state that the void reads, not a record that it cites. So it can be taken back until it is used, and a light
//! node never has to assume it.

use super::check;
use super::context::{AccessSet, BlockContext, Context, Lookup, RecordMeta, Result, owned_by, require, type_of};
use super::goods::PartyRef;
use super::overwritten::{self, Overwritten};
use super::record_body::{RecordBody, own_subject};
use super::row::Row;
use super::subject_state::SubjectState;
use super::void::Void;
use crate::{Payload, State};
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Voids in one request, so that its state fits in 16 KiB.
pub const MAX_ASKED_VOIDS: usize = 200;
/// How long a request can be answered, and a consent used: 14 days.
const VALID_MILLIS: i64 = 14 * DAY_MILLIS;

/// The subject of a request.
///
/// # Errors
/// None in practice: a key and a hash fit in a subject.
pub fn consent_subject(asker: &Party, id: &Hash) -> Result<Subject> {
    own_subject("consent", asker, &id.to_string())
}

/// A void to which a firm is asked to agree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AskedVoid {
    /// The record to take back.
    #[ts(type = "string")]
    pub record: Hash,
    /// As in the void.
    #[serde(default, skip_serializing_if = "Overwritten::is_empty")]
    #[ts(skip)]
    pub overwritten: Overwritten,
}

impl AskedVoid {
    /// What a consent to this void must name.
    #[must_use]
    pub fn of(void: &Void) -> Self {
        Self {
            record: void.record,
            overwritten: void.overwritten.clone(),
        }
    }

    /// How a state stores it.
    #[must_use]
    pub fn digest(&self) -> Hash {
        // A validated one always has canonical bytes.
        Hash::of(&ledger::canonical::to_bytes(self).unwrap_or_default())
    }
}

/// `parties.consent-asked.1`: the author asks a firm to agree to the voids of one correction. Subject
/// `consent:<us>:<id>`. Private: `note`, the reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ConsentAsked {
    /// Random.
    #[ts(type = "string")]
    pub id: Hash,
    /// The firm that is asked.
    #[ts(type = "string")]
    pub party: Party,
    /// The subject under which both firms see the request.
    #[ts(type = "string")]
    pub about: Subject,
    /// The record with which the author will begin the correction.
    #[ts(type = "string")]
    pub record: Hash,
    /// The voids by which that firm would lose, 1–200.
    pub voids: Vec<AskedVoid>,
}

impl RecordBody for ConsentAsked {
    fn validate(&self) -> Result<()> {
        check::list(&self.voids, 1, MAX_ASKED_VOIDS, "voids")?;
        let mut voids = self.voids.iter();
        voids.try_for_each(|void| overwritten::validate(&void.overwritten))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require(self.party != *author, "marketplace.same-sides", "party")?;
        access.creates(consent_subject(author, &self.id)?);
        access.reads(&Subject::party(&self.party));
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        vec![PartyRef::Party(self.party)]
    }
}

/// `parties.consent-answered.1`: the firm that was asked agrees or declines, or the asker withdraws. A later answer
/// replaces it. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ConsentAnswered {
    /// The request.
    #[ts(type = "string")]
    pub request: Subject,
    /// Whether the author agrees.
    pub agreed: bool,
}

impl RecordBody for ConsentAnswered {
    fn validate(&self) -> Result<()> {
        check::subject(&self.request, &["consent"], "request")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.request);
        Ok(())
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let asked = match lookup(&self.request).as_deref() {
            Some(State::Consent(consent)) => Some(consent.party),
            _ => None,
        };
        let sides = self.request.owner().into_iter().chain(asked);
        sides.map(PartyRef::Party).collect()
    }
}

/// The stage of a request for consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConsentStage {
    /// It has no answer.
    Asked,
    /// The firm agrees.
    Agreed,
    /// It does not.
    Declined,
    /// The asker has ended it.
    Withdrawn,
}

/// A request for consent: `consent:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConsentState {
    /// The party that is asked.
    pub links: Vec<Subject>,
    /// The firm that is asked.
    pub party: Party,
    pub stage: ConsentStage,
    /// Last witnessed time to answer or use it.
    pub until: Time,
    /// The digest of each void.
    pub voids: Vec<Hash>,
}

impl ConsentState {
    /// A request that has reached this stage now.
    #[must_use]
    pub fn new(party: Party, voids: &[AskedVoid], stage: ConsentStage, now: Time) -> Self {
        Self {
            links: vec![Subject::party(&party)],
            party,
            stage,
            until: now.plus_millis(VALID_MILLIS),
            voids: voids.iter().map(AskedVoid::digest).collect(),
        }
    }

    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.number.clear();
        row.set_counterparty([Subject::party(&self.party)], lookup);
    }

    /// Whether `party` agrees to this void now.
    #[must_use]
    pub fn allows(&self, party: &Party, void: &Void, now: Time) -> bool {
        (self.party, self.stage) == (*party, ConsentStage::Agreed)
            && now <= self.until
            && self.voids.contains(&AskedVoid::of(void).digest())
    }
}

impl SubjectState for ConsentState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        let Payload::ConsentAsked(asked) = payload else {
            return None;
        };
        (type_of(subject) == "consent").then(|| Self::new(asked.party, &asked.voids, ConsentStage::Asked, at.time))
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        if let Payload::ConsentAnswered(answer) = payload {
            next.until = at.time.plus_millis(VALID_MILLIS);
            next.stage = match answer.agreed {
                _ if *meta.party != self.party => ConsentStage::Withdrawn,
                true => ConsentStage::Agreed,
                false => ConsentStage::Declined,
            };
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// Validates an answer.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let Payload::ConsentAnswered(answer) = payload else {
        return Ok(());
    };
    let withdraws = owned_by(&answer.request, meta.party) && !answer.agreed;
    let may_answer = match ctx.require_state(&answer.request, "request")? {
        State::Consent(consent) => {
            (withdraws || consent.party == *meta.party)
                && consent.stage != ConsentStage::Withdrawn
                && ctx.time <= consent.until
        }
        _ => false,
    };
    require(may_answer, "shared.consent-closed", "request")
}
