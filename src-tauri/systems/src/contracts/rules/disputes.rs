//! Validates referrals, contests, statements and rulings.

use super::{author_side, check_settlement_amount, contract_at_stage, open_claim_by_record};
use crate::State;
use crate::contracts::records::{
    ClaimReferred, DisputeAnswer, DisputeAnswered, DisputeStatement, EntryContested, ThirdPartyRole,
};
use crate::contracts::state::{DisputeState, Stage};
use crate::shared::context::{Context, RecordMeta, Result, Violation, require};
use crate::shared::money::Bps;
use ledger::{Party, Subject};

pub(super) fn check_referral(meta: &RecordMeta<'_>, record: &ClaimReferred, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let own_side = author_side(meta, contract)?;
    let is_other = contract.side_of(&record.against).is_some_and(|side| side != own_side);
    require(is_other, "contracts.stranger", "against")?;
    let is_named = contract.third_party == Some(record.third_party);
    require(is_named, "contracts.third-party", "third_party")?;
    let (term, claim) = open_claim_by_record(contract, &record.claim)?;
    let is_disputed = contract.claim_value(term).is_some_and(|worth| worth.disputed);
    require(is_disputed, "contracts.undisputed", "claim")?;
    require(!claim.is_referred(ctx.time), "contracts.referred", "claim")
}

pub(super) fn check_contest(meta: &RecordMeta<'_>, record: &EntryContested, ctx: &Context<'_>) -> Result<()> {
    let links = ctx.require_state(&record.about, "about")?.links();
    let is_side = |party: &Party| links.contains(&Subject::party(party));
    let are_sides = *meta.party != record.against && is_side(meta.party) && is_side(&record.against);
    require(are_sides, "contracts.stranger", "about")?;
    let Some(contract) = &record.contract else {
        return Ok(());
    };
    let contract = contract_at_stage(contract, Stage::Binding, ctx)?;
    let arbitrator = contract.third_party;
    let arbitrator = arbitrator.filter(|third| third.role == ThirdPartyRole::Arbitrator);
    let is_named = contract.order() == Some(&record.about) && arbitrator == record.third_party;
    require(is_named, "contracts.third-party", "third_party")
}

/// A dispute that has not ended and in which the author takes part.
fn open_dispute<'a>(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'a>) -> Result<&'a DisputeState> {
    let State::Dispute(dispute) = ctx.require_state(subject, "dispute")? else {
        return Err(Violation::subject_type("dispute"));
    };
    let takes_part = dispute.participants().any(|party| party == *meta.party);
    require(takes_part, "contracts.stranger", "dispute")?;
    require(dispute.ended.is_none(), "contracts.dispute-ended", "dispute")?;
    // A contest outlasts its arbitrator's deadline, since the other side can still concede.
    let has_deadline = dispute.claim.is_some() || ![dispute.by, dispute.against].contains(meta.party);
    let in_time = !has_deadline || dispute.is_referred(ctx.time);
    require(in_time, "contracts.referral-over", "dispute")?;
    Ok(dispute)
}

pub(super) fn check_statement(meta: &RecordMeta<'_>, record: &DisputeStatement, ctx: &Context<'_>) -> Result<()> {
    open_dispute(meta, &record.dispute, ctx).map(|_| ())
}

pub(super) fn check_answer(meta: &RecordMeta<'_>, record: &DisputeAnswered, ctx: &Context<'_>) -> Result<()> {
    let dispute = open_dispute(meta, &record.dispute, ctx)?;
    let contract = dispute.claim.map(|_| &dispute.about);
    let is_repeated = record.claim == dispute.claim && record.contract.as_ref() == contract;
    let is_allowed = dispute.answers_of(meta.party).contains(&record.answer);
    require(is_repeated && is_allowed, "contracts.answer", "answer")?;
    let Some((claim, share)) = record.claim.zip(record.share) else {
        return Ok(());
    };
    let contract = contract_at_stage(&dispute.about, Stage::Binding, ctx)?;
    let (term, _) = open_claim_by_record(contract, &claim)?;
    check_settlement_amount(contract, term, share, ctx)?;
    // What was due before this claim is not in dispute.
    let [due, _] = contract.amounts_due(term);
    let least = due.map_or(Bps(0), |due| Bps(due.share.0 + due.met.0));
    let is_enough = record.answer != DisputeAnswer::Award || share >= least;
    require(is_enough, "contracts.award-least", "share").map_err(|wrong| wrong.with("least", least.0))
}
