//! The validation pipeline that every record passes, and the catalogue of all rules.

use crate::shared::context::{Access, AccessSet, Context, RecordMeta, Result, Rule, Violation};
use crate::shared::rules as common;
use crate::shared::{amendment, propagation, provenance};
use crate::{Payload, alliance, contracts, credit, customs, grants, logistics, marketplace, parties, supply_chain};
use ledger::{Party, Record, Subject};

/// A record's body that has passed stateless validation, so that this runs only once.
#[derive(Clone, Debug)]
pub struct ValidatedPayload {
    payload: Payload,
    /// The access mode of each of the record's subjects, in their order.
    accesses: Box<[Access]>,
}

impl ValidatedPayload {
    /// Parses the body, then checks its kind and form and that `subjects`, `reads` and `refers` match its access set.
    ///
    /// # Errors
    /// The first violated rule; see [`Payload::parse`].
    pub fn parse(record: &Record) -> Result<Self> {
        let payload = Payload::parse(record.kind(), record.body_json())?;
        let access = payload.access_set_unchecked(record.party())?;
        Self::with_access_modes(record, payload, &access)
    }

    /// Like [`ValidatedPayload::parse`], for a body that is already deserialised.
    ///
    /// # Errors
    /// The first violated rule.
    pub fn from_payload(record: &Record, payload: Payload) -> Result<Self> {
        if record.kind().as_str() != payload.kind_text() {
            return Err(Violation::new("shared.kind-differs", "kind"));
        }
        let access = payload.access_set(record.party())?;
        Self::with_access_modes(record, payload, &access)
    }

    fn with_access_modes(record: &Record, payload: Payload, access: &AccessSet) -> Result<Self> {
        let accesses = common::check_access_lists(record, access, payload.propagates())?;
        Ok(Self { payload, accesses })
    }

    /// The body.
    #[must_use]
    pub const fn payload(&self) -> &Payload {
        &self.payload
    }

    /// For each of the record's subjects, whether the write is exclusive and so advances its turn. The author must then
    /// have seen the newest turn.
    pub fn advances_turns(&self) -> impl Iterator<Item = bool> {
        self.accesses.iter().map(|access| *access == Access::Exclusive)
    }
}

/// The subjects that authorise an author: its party (keys), its membership and the validators. The [`Context`] must
/// hold them in addition to the record's access set.
#[must_use]
pub fn authority_subjects(author: &Party) -> [Subject; 3] {
    [Subject::party(author), Subject::member(author), Subject::validators()]
}

/// Checks whether `record`, with the body `validated`, is valid in the block of `ctx`.
///
/// In order: the rule set has its kind; the author is an alliance member (unless it revokes one of its own keys), is
/// registered and has a mandate; created subjects are new and its own; written and read subjects exist; exclusive
/// subjects are not stale; all subscribers are listed; the event is not in the future; provenance names another ledger;
/// then each system's rules.
///
/// # Errors
/// The first violated rule. [`rules`] lists them all.
pub fn check(record: &Record, validated: &ValidatedPayload, ctx: &Context<'_>) -> Result<()> {
    let ValidatedPayload { payload, accesses } = validated;
    ctx.alliance.rules.check_payload(payload)?;
    let [author, membership, validators] = authority_subjects(record.party());
    let meta = RecordMeta::from_record(record);
    if !parties::rules::revokes_own_key(&author, payload, ctx) {
        alliance::rules::require_membership(&meta, &membership, &validators, ctx)?;
    }
    parties::rules::require_mandate(record, &author, payload, ctx)?;
    common::check_existence(record, accesses, ctx)?;
    common::check_turns(record, accesses, ctx)?;
    propagation::check(record, accesses, payload.propagates(), ctx)?;
    common::check_event_time(payload, ctx)?;
    provenance::check(record, payload)?;
    parties::rules::check(&meta, payload, ctx)?;
    supply_chain::rules::check(&meta, payload, ctx)?;
    logistics::rules::check(&meta, payload, ctx)?;
    marketplace::rules::check(&meta, payload, ctx)?;
    contracts::rules::check(&meta, payload, ctx)?;
    customs::rules::check(&meta, payload, ctx)?;
    credit::rules::check(&meta, payload, ctx)?;
    grants::rules::check(&meta, payload, ctx)?;
    alliance::rules::check(&meta, payload, ctx)
}

/// Every rule, grouped by system.
pub fn rules() -> impl Iterator<Item = &'static Rule> {
    [
        common::RULES,
        amendment::RULES,
        parties::rules::RULES,
        supply_chain::rules::RULES,
        logistics::rules::RULES,
        marketplace::rules::RULES[0],
        marketplace::rules::RULES[1],
        marketplace::rules::RULES[2],
        contracts::rules::RULES,
        customs::rules::RULES,
        credit::rules::RULES,
        grants::rules::RULES,
        alliance::rules::RULES,
    ]
    .into_iter()
    .flatten()
}
