//! The validation pipeline that every record passes, and the catalogue of all rules.

use crate::shared::context::{Access, AccessSet, Context, RecordMeta, Result, Rule, Violation, require};
use crate::shared::rules as common;
use crate::shared::{amendment, consent, dating, propagation, provenance, reservation, stock, void};
use crate::{
    Payload, RuleSet, alliance, brought, contracts, credit, customs, grants, logistics, marketplace, parties,
    supply_chain,
};
use ledger::{Hash, Party, Record, Subject};
use std::collections::BTreeMap;

/// Subjects that are left out of a check because their states may not be read here, each with its subscribers.
pub type Withheld = BTreeMap<Subject, Vec<Subject>>;

/// A record's body that has passed stateless validation, so that this runs only once.
#[derive(Clone, Debug)]
pub struct ValidatedPayload {
    payload: Payload,
    /// The access mode of each of the record's subjects, in their order.
    accesses: Box<[Access]>,
    /// The step of a correction that must precede it on the ledger.
    predecessor: Option<Hash>,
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
        let from_stock =
            stock::is_written_by(record).then(|| stock::take_from_stock(access.clone(), record.party(), &payload));
        let from_stock = from_stock.transpose()?;
        let accesses = common::check_access_lists(record, from_stock.as_ref().unwrap_or(access), payload.propagates())?;
        let predecessor = common::check_refers(record, access)?;
        Ok(Self {
            payload,
            accesses,
            predecessor,
        })
    }

    /// The step of a correction that must precede it on the ledger.
    #[must_use]
    pub const fn predecessor(&self) -> Option<Hash> {
        self.predecessor
    }

    /// The records that the [`Context`] must hold, if the ledger has them.
    #[must_use]
    pub fn records_to_read<'a>(&'a self, record: &'a Record) -> &'a [Hash] {
        if self.payload.record_body().reads_records() {
            record.refers()
        } else {
            self.predecessor.as_slice()
        }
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

    /// Whether `record` can be judged without the state of `subject`: the goods that it cites, and, if their
    /// subscribers are known, the subjects that it only notifies.
    #[must_use]
    pub fn can_do_without(&self, record: &Record, subject: &Subject, knows_subscribers: bool) -> bool {
        let position = record.subjects().binary_search(subject).ok();
        // An author is refused its own goods only if they do not exist. Its contact may know that they do.
        let may_exist = knows_subscribers || subject.owner() != Some(*record.party());
        let is_reference = crate::access::is_reference(subject) && may_exist;
        match position.and_then(|at| self.accesses.get(at)) {
            Some(Access::Create | Access::Exclusive | Access::Upsert) => false,
            Some(Access::Notify) => is_reference || knows_subscribers,
            // An inspection names the contract that it notifies, and a plan its orders.
            Some(Access::Commuting) => {
                is_reference
                    || (knows_subscribers
                        && matches!(
                            self.payload.voided().unwrap_or(&self.payload),
                            Payload::Inspected(_) | Payload::ShipmentPlanned(_)
                        ))
            }
            // A reseller's packing reads the shipment in which it received the goods.
            None => {
                is_reference
                    || matches!(
                        self.payload.voided().unwrap_or(&self.payload),
                        Payload::Packed(_) | Payload::PackingReserved(_)
                    )
            }
        }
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
    check_except(record, validated, ctx, &Withheld::new())
}

/// Like [`check`], where `ctx` lacks the `withheld` subjects. It assumes that they exist, and ends without a violation
/// at the first rule that needs one of their states; the validators judge the rest.
///
/// # Errors
/// The first violated rule.
pub fn check_except(
    record: &Record,
    validated: &ValidatedPayload,
    ctx: &Context<'_>,
    withheld: &Withheld,
) -> Result<()> {
    let needs_withheld = |violation: &Violation| {
        let missing = violation.values.get("subject").map(String::as_str);
        violation.rule == "shared.no-such-subject" && withheld.keys().any(|subject| Some(subject.as_str()) == missing)
    };
    match check_in_order(record, validated, ctx, withheld) {
        Err(violation) if needs_withheld(&violation) => Ok(()),
        checked => checked,
    }
}

fn check_in_order(record: &Record, validated: &ValidatedPayload, ctx: &Context<'_>, withheld: &Withheld) -> Result<()> {
    let ValidatedPayload {
        payload,
        accesses,
        predecessor,
    } = validated;
    let may_follow = predecessor.is_none() || ctx.alliance.rules >= RuleSet::Three;
    require(may_follow, "shared.subjects-differ", "refers")?;
    ctx.alliance.rules.check_payload(payload)?;
    let [author, membership, validators] = authority_subjects(record.party());
    let meta = RecordMeta::from_record(record);
    if !parties::rules::revokes_own_key(&author, payload, ctx) {
        alliance::rules::require_membership(&meta, &membership, &validators, ctx)?;
    }
    parties::rules::require_mandate(record, &author, payload, ctx)?;
    brought::check(record, &author, payload, ctx)?;
    let unshared = brought::unshared_ledger(record, ctx);
    // The mandate is judged at the block's time, as verifiers of evidence do.
    let ctx = &Context {
        time: dating::effective_time(record, ctx.time),
        alliance: unshared.as_ref().map_or(ctx.alliance, |(alliance, _)| alliance),
        entries: unshared.as_ref().map_or(ctx.entries, |(_, entries)| entries),
        ..*ctx
    };
    if let Some(predecessor) = predecessor {
        void::check_predecessor(record, predecessor, ctx)?;
    }
    void::check(record, payload, ctx)?;
    stock::check(record, payload, ctx)?;
    common::check_existence(record, accesses, ctx, withheld)?;
    common::check_turns(record, accesses, ctx)?;
    propagation::check(record, accesses, payload.propagates(), ctx, withheld)?;
    common::check_event_time(payload, ctx)?;
    provenance::check(record, payload)?;
    reservation::rules::check(&meta, payload, ctx)?;
    parties::rules::check(&meta, payload, ctx)?;
    supply_chain::rules::check(&meta, payload, ctx)?;
    logistics::rules::check(&meta, payload, ctx)?;
    marketplace::parts::check_whole(&meta, payload, ctx, |payload, ctx| {
        marketplace::rules::check(&meta, payload, ctx)?;
        contracts::rules::check(&meta, payload, ctx)
    })?;
    customs::rules::check(&meta, payload, ctx)?;
    credit::rules::check(&meta, payload, ctx)?;
    consent::check(&meta, payload, ctx)?;
    void::check_created_again(record, payload, ctx)?;
    crate::losers::check(record, payload, ctx)?;
    grants::rules::check(&meta, payload, ctx)?;
    alliance::rules::check(&meta, payload, ctx)
}

/// Every rule, grouped by system.
pub fn rules() -> impl Iterator<Item = &'static Rule> {
    [
        common::RULES,
        amendment::RULES,
        void::RULES,
        reservation::rules::RULES,
        parties::rules::RULES,
        supply_chain::rules::RULES,
        logistics::rules::RULES,
        marketplace::rules::RULES[0],
        marketplace::rules::RULES[1],
        marketplace::rules::RULES[2],
        marketplace::rules::RULES[3],
        contracts::rules::RULES,
        customs::rules::RULES,
        credit::rules::RULES,
        grants::rules::RULES,
        alliance::rules::RULES,
    ]
    .into_iter()
    .flatten()
}
