//! Builds the UI views of contracts, their clauses and their claims.

mod amendment;
mod dispute;

use crate::RowStatus;
pub use amendment::ContractAmendmentView;
pub(crate) use dispute::fill_dispute_row;
pub use dispute::{DisputeStage, DisputeView, dispute_view};

use super::evaluate::{Outcome, Step, TrustLevel, clause_outcome, evaluate_clause};
use super::observations::{fingerprint, is_same_record};
use super::packed::ANY_RECEIPT;
use super::records::{Clause, Condition, ContractOffered, DisputeReason, ThirdParty};
use super::state::{ContractState, Stage, Term};
use super::wording::{self, Delivery};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::LocalText;
use crate::shared::money::Bps;
use crate::shared::order_terms::short_mark;
use crate::shared::places;
use crate::shared::record_body::own_subject;
use crate::shared::row::Row;
use crate::shared::state_parts::{subject_number, subject_owner};
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The largest clock skew expected, in milliseconds.
const MAX_CLOCK_SKEW_MILLIS: i64 = 60 * 1000;

/// The displayed stage of a contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ContractStage {
    /// One side has offered it.
    Offered,
    /// Both are bound.
    Binding,
    /// It was declined or withdrawn before acceptance.
    Declined,
    /// Its order was cancelled.
    Cancelled,
}

/// A contract.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ContractView {
    pub subject: Subject,
    /// Own number.
    pub number: String,
    /// The party that offered it.
    pub owner: String,
    /// Its order.
    pub order: Subject,
    /// The buyer.
    pub buyer: String,
    /// The seller.
    pub seller: String,
    /// Its stage.
    pub stage: ContractStage,
    /// The place of delivery.
    pub place: LocalText,
    /// The delivery deadline.
    pub by: String,
    /// Days in which a claim can be disputed.
    pub dispute_days: u8,
    /// Law that applies.
    pub law: String,
    /// The court or arbitration body for disputes.
    pub forum: String,
    /// Clauses.
    pub clauses: Vec<ClauseView>,
    /// The mediator or arbitrator.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub third_party: Option<ThirdParty>,
    /// The amendments in force, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub amendments: Vec<ContractAmendmentView>,
    /// The amendment on offer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub amendment: Option<ContractAmendmentView>,
    /// Present if it is offered, shipping has begun, and the offer lacks what has happened since.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub outdated: Option<bool>,
}

/// A clause with its current amount and claims.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ClauseView {
    /// The clause.
    pub clause: Clause,
    /// Its short title.
    pub title: LocalText,
    /// Its full text.
    pub text: LocalText,
    /// The party that owes under it.
    pub debtor: String,
    /// Its current evaluation.
    pub now: ExplainedOutcome,
    /// Its evaluation without the debtor's unconfirmed reports, if that is higher; this can be claimed too.
    pub without: Option<ExplainedOutcome>,
    /// The current claim.
    pub claim: Option<ContractClaimView>,
    /// Superseded claims, oldest first.
    pub earlier: Vec<EarlierClaim>,
    /// The amount met so far.
    pub met: Bps,
    /// The part of that which guarantors have paid.
    #[ts(as = "Option<Bps>", optional)]
    pub guaranteed: Bps,
    /// Present if an amendment has ended it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub ended: Option<bool>,
    /// The newest referral of its claim.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub referral: Option<ClaimReferralView>,
}

/// The referral of a claim to the third party.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ClaimReferralView {
    /// The dispute.
    pub dispute: Subject,
    /// Whether the claim is before the third party now.
    pub pending: bool,
    /// Whether an award has settled the claim.
    pub awarded: bool,
}

/// An outcome with the text of its calculation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ExplainedOutcome {
    /// The outcome.
    pub outcome: Outcome,
    /// Each step of it.
    pub lines: Vec<LocalText>,
    /// The time as of which the creditor can claim it; `None` unless it exceeds the amount claimed or met.
    pub claim_as_of: Option<String>,
}

/// The status of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ClaimStage {
    /// It can still be disputed.
    Open,
    /// It is owed.
    Due,
    /// The debtor disputes it.
    Disputed,
    /// It is met, or nothing is left of it.
    Met,
}

/// A claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ContractClaimView {
    /// RecordId.
    pub record: String,
    /// The amount claimed.
    pub claimed: Bps,
    /// Its current value: lower if the underlying records were corrected, or the settled amount.
    pub share: Bps,
    /// Its status.
    pub stage: ClaimStage,
    /// While it is open or disputed: the part of `share` that earlier claims have made due, unless that is met.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub due_before: Option<Bps>,
    /// Both settled on it.
    pub settled: bool,
    /// Last moment to dispute it.
    pub until: String,
    /// The debtor's reason for disputing it, if given.
    pub reason: Option<DisputeReason>,
    /// A settlement on offer.
    pub offer: Option<SettlementView>,
    /// Its calculation from the currently known facts.
    pub reckoned: ExplainedOutcome,
}

/// A settlement on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct SettlementView {
    /// RecordId.
    pub record: String,
    /// The offering party.
    pub by: String,
    /// The amount offered.
    pub share: Bps,
}

/// A superseded claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct EarlierClaim {
    /// RecordId.
    pub record: String,
    /// The time for which it was evaluated.
    pub as_of: String,
    /// The amount claimed.
    pub share: Bps,
}

/// The view of a contract at a time, from its state and its records, oldest first.
#[must_use]
pub fn contract_view(
    subject: &Subject,
    entry: &Entry,
    history: &[CommittedRecord<'_>],
    at: Time,
    lookup: &Lookup<'_>,
) -> Option<ContractView> {
    let State::Contract(state) = entry.state.as_ref() else {
        return None;
    };
    let Payload::ContractOffered(ContractOffered { law, forum, .. }) = history.first()?.payload else {
        return None;
    };
    let clause = |(place, term)| clause_view(state, (place, term), history, at, lookup);
    let (amendments, amendment) = amendment::amendment_views(state, history, lookup);
    let (law, forum) = match amendments.last() {
        Some(last) => (last.terms.law.clone(), last.terms.forum.clone()),
        None => (law.clone(), forum.clone()),
    };
    Some(ContractView {
        subject: subject.clone(),
        number: subject_number(subject),
        owner: subject_owner(subject),
        order: state.order()?.clone(),
        buyer: state.buyer.to_string(),
        seller: state.seller.to_string(),
        stage: display_stage(state),
        place: places::localised_name(&state.place),
        by: state.by.to_string(),
        dispute_days: state.dispute_days,
        law,
        forum,
        clauses: state.terms.iter().enumerate().map(clause).collect(),
        third_party: state.third_party,
        amendments,
        amendment,
        outdated: is_outdated(subject, state, lookup).then_some(true),
    })
}

fn is_outdated(subject: &Subject, state: &ContractState, lookup: &Lookup<'_>) -> bool {
    let order = state.order().filter(|_| state.stage == Stage::Offered).and_then(lookup);
    order.as_deref().and_then(State::order).is_some_and(|order| {
        let is_stated = order
            .stated
            .is_some_and(|stated| stated.contract == short_mark(subject));
        order.planned && order.contract.is_none() && !is_stated
    })
}

fn referral_view(term: &Term, history: &[CommittedRecord<'_>], at: Time) -> Option<ClaimReferralView> {
    let claim = term.claim.as_ref()?;
    let dispute = history.iter().rev().find_map(|one| match one.payload {
        Payload::ClaimReferred(record) if record.claim == claim.record => {
            own_subject("dispute", one.record.party(), &record.number).ok()
        }
        _ => None,
    })?;
    let awarded = history.iter().any(|one| match one.payload {
        Payload::DisputeAnswered(record) => record.dispute == dispute && record.award().is_some(),
        _ => false,
    });
    Some(ClaimReferralView {
        dispute: dispute.clone(),
        pending: claim.is_referred(at),
        awarded,
    })
}

fn display_stage(state: &ContractState) -> ContractStage {
    match state.stage {
        Stage::Offered => ContractStage::Offered,
        Stage::Declined => ContractStage::Declined,
        Stage::Binding if state.ended.is_some() => ContractStage::Cancelled,
        Stage::Binding => ContractStage::Binding,
    }
}

fn clause_view(
    state: &ContractState,
    (place, term): (usize, &Term),
    history: &[CommittedRecord<'_>],
    at: Time,
    lookup: &Lookup<'_>,
) -> ClauseView {
    let by = state.by;
    let when = &term.clause.when;
    let by_all = |at| clause_outcome(term, state, at);
    let by_others = |at| evaluate_clause(term, state, at, TrustLevel::Independent);
    let now = by_all(at);
    let without = by_others(at);
    let earlier = history.iter().filter_map(|history| match history.payload {
        Payload::ContractClaimed(record) if usize::from(record.clause) == place => Some((history.record.id(), record)),
        _ => None,
    });
    let newest = term.claim.as_ref().map(|claim| claim.record);
    ClauseView {
        clause: term.clause.clone(),
        title: wording::clause_title(when),
        text: wording::clause_text(
            &term.clause,
            &Delivery {
                by,
                place: &state.place,
            },
            lookup,
        ),
        debtor: state.party(term.clause.debtor()).to_string(),
        without: (without.share > now.share).then(|| ExplainedOutcome {
            claim_as_of: claimable_as_of(state, term, at, by_others),
            ..explain_outcome(when, without, history)
        }),
        now: ExplainedOutcome {
            claim_as_of: claimable_as_of(state, term, at, by_all),
            ..explain_outcome(when, now, history)
        },
        claim: claim_view(state, term, history, at),
        earlier: earlier
            .filter(|(id, _)| Some(*id) != newest)
            .map(|(id, record)| EarlierClaim {
                record: id.to_string(),
                as_of: record.as_of.to_string(),
                share: record.share,
            })
            .collect(),
        met: term.met,
        guaranteed: term.guaranteed.unwrap_or_default(),
        ended: term.limit.map(|_| true),
        referral: referral_view(term, history, at),
    }
}

/// The time as of which a clause can be claimed. It is slightly in the past if that gives the same amount, since the
/// claimant's clock may be ahead of the validators'.
fn claimable_as_of(state: &ContractState, term: &Term, at: Time, outcome: impl Fn(Time) -> Outcome) -> Option<String> {
    let is_fixed = (term.claim.as_ref()).is_some_and(|claim| claim.settled.is_some() || claim.is_referred(at));
    let worth = state.claim_value(term).map_or(Bps(0), |worth| worth.share);
    let share = outcome(at).share;
    let earlier = at.plus_millis(-MAX_CLOCK_SKEW_MILLIS);
    let more = state.stage == Stage::Binding && !is_fixed && share > worth.max(term.met);
    let as_of = if outcome(earlier).share == share { earlier } else { at };
    more.then(|| as_of.to_string())
}

/// The records of the invoice that an outcome is based on, and of the payment that stopped the clock.
fn invoice_records(outcome: &Outcome, history: &[CommittedRecord<'_>]) -> Vec<Hash> {
    let Some(invoice) = &outcome.invoice else {
        return Vec::new();
    };
    let paid = |subject: &Subject, at: Time| {
        outcome.steps.contains(&Step::Came { at }) && fingerprint(subject).starts_with(invoice)
    };
    let found = history.iter().filter(|history| match history.payload {
        Payload::Invoiced(record) => own_subject("invoice", history.record.party(), &record.number)
            .is_ok_and(|subject| fingerprint(&subject).starts_with(invoice)),
        Payload::InvoicePaid(record) => paid(&record.invoice, record.at.time),
        Payload::PaymentConfirmed(record) => record.whole && paid(&record.invoice, record.at.time),
        _ => false,
    });
    let mut records: Vec<Hash> = found.map(|history| history.record.id()).collect();
    records.sort();
    records
}

/// Replaces the ids that a dense state has shortened by those of the history.
fn complete_ids(outcome: &mut Outcome, history: &[CommittedRecord<'_>]) {
    let has_receipts = outcome.records.contains(&ANY_RECEIPT);
    outcome.records.retain(|stored| *stored != ANY_RECEIPT);
    for stored in &mut outcome.records {
        let mut ids = history.iter().map(|history| history.record.id());
        *stored = ids.find(|id| is_same_record(*stored, *id)).unwrap_or(*stored);
    }
    if has_receipts {
        let receipts = history
            .iter()
            .filter(|one| matches!(one.payload, Payload::GoodsReceived(_)));
        outcome.records.extend(receipts.map(|receipt| receipt.record.id()));
        outcome.records.sort();
    }
}

/// Adds the text of each step, and the corrections of the underlying records, to an outcome.
fn explain_outcome(when: &Condition, mut outcome: Outcome, history: &[CommittedRecord<'_>]) -> ExplainedOutcome {
    complete_ids(&mut outcome, history);
    let corrects = |history: &&CommittedRecord<'_>| match history.payload {
        Payload::ShipmentCorrected(record) => outcome.records.contains(&record.record),
        _ => false,
    };
    let corrections: Vec<Hash> = history
        .iter()
        .filter(corrects)
        .map(|history| history.record.id())
        .collect();
    outcome.records.extend(corrections);
    let of_invoice = invoice_records(&outcome, history);
    outcome.records.extend(of_invoice);
    let lines = outcome
        .steps
        .iter()
        .map(|step| wording::step_text(when, step))
        .collect();
    ExplainedOutcome {
        outcome,
        lines,
        claim_as_of: None,
    }
}

fn claim_view(
    state: &ContractState,
    term: &Term,
    history: &[CommittedRecord<'_>],
    at: Time,
) -> Option<ContractClaimView> {
    let claim = term.claim.as_ref()?;
    let worth = state.claim_value(term)?;
    let reason = history.iter().find_map(|history| match history.payload {
        Payload::ClaimDisputed(record) if record.claim == claim.record => Some(record.reason),
        _ => None,
    });
    let claimed = history.iter().find_map(|history| match history.payload {
        Payload::ContractClaimed(record) if history.record.id() == claim.record => Some(record.share),
        _ => None,
    });
    let stage = match state.outstanding_share(term) {
        Bps(0) => ClaimStage::Met,
        _ if worth.disputed => ClaimStage::Disputed,
        _ if worth.until <= at => ClaimStage::Due,
        _ => ClaimStage::Open,
    };
    let is_undecided = matches!(stage, ClaimStage::Open | ClaimStage::Disputed);
    Some(ContractClaimView {
        record: claim.record.to_string(),
        claimed: claimed.unwrap_or(claim.share),
        share: worth.share,
        stage,
        due_before: (is_undecided && claim.before > term.met).then_some(claim.before),
        settled: claim.settled.is_some(),
        until: claim.until.to_string(),
        reason,
        offer: claim.offer.as_ref().map(|offer| SettlementView {
            record: offer.record.to_string(),
            by: state.party(offer.by).to_string(),
            share: offer.share,
        }),
        reckoned: explain_outcome(&term.clause.when, clause_outcome(term, state, claim.as_of), history),
    })
}

/// Fills in a contract's table row: place, deadline and status. A dispute or claim takes precedence over the stage.
pub(crate) fn fill_row(row: &mut Row, state: &ContractState, lookup: &Lookup<'_>) {
    row.set_counterparty([&state.seller, &state.buyer].map(Subject::party), lookup);
    row.place = Some(places::localised_name(&state.place));
    row.due = Some(state.by.to_string());
    let open = state.terms.iter().filter(|term| state.outstanding_share(term) > Bps(0));
    let disputed = open
        .filter_map(|term| state.claim_value(term))
        .map(|worth| worth.disputed)
        .max();
    match disputed {
        Some(true) => row.set_status(RowStatus::Disputed),
        Some(false) => row.set_status(RowStatus::Claimed),
        None => row.set_status(display_stage(state)),
    }
}
