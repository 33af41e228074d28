//! Validates amendments, and the facts of a contract that is concluded after shipping has begun.

use super::{author_side, check_fits, contract_at_stage, order_without_contract};
use crate::contracts::records::{AmendmentAnswered, AmendmentOffered, Condition, FactsStated, MAX_CLAUSES};
use crate::contracts::state::{ContractState, OpenAmendment, Stage};
use crate::shared::context::{Context, RecordMeta, Result, Violation, owned_by, require};

pub(super) fn check_offer(meta: &RecordMeta<'_>, record: &AmendmentOffered, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let by = author_side(meta, contract)?;
    let terms = record.digest();
    check_terms(contract, record, ctx)?;
    let record = meta.id;
    check_fits(&ContractState {
        amendment: Some(OpenAmendment { by, record, terms }),
        ..contract.clone()
    })
}

pub(super) fn check_answer(meta: &RecordMeta<'_>, record: &AmendmentAnswered, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let own_side = author_side(meta, contract)?;
    let gone = || Violation::new("contracts.amendment-gone", "offer");
    let open = contract.amendment.filter(|open| open.record == record.offer);
    let open = open.ok_or_else(gone)?;
    let Some(agreed) = &record.agreed else { return Ok(()) };
    require(open.by != own_side, "contracts.own-offer", "offer")?;
    require(open.terms == agreed.digest(), "contracts.amendment-gone", "agreed")?;
    check_terms(contract, agreed, ctx)
}

fn check_terms(contract: &ContractState, amendment: &AmendmentOffered, ctx: &Context<'_>) -> Result<()> {
    let is_in_force = |index: &u8| {
        let term = contract.terms.get(usize::from(*index));
        term.is_some_and(|term| term.limit.is_none())
    };
    let can_end = amendment.ended.iter().all(is_in_force);
    require(can_end, "contracts.no-such-clause", "ended")?;
    if let Some(third) = &amendment.third_party {
        third.require_neutral([&contract.buyer, &contract.seller])?;
    }
    let mut added = amendment.clauses.iter();
    let needs_certificates = added.any(|clause| matches!(clause.when, Condition::Uncertified { .. }));
    let is_coverable = !needs_certificates || contract.goods.parts.is_none();
    require(is_coverable, "contracts.certificates-many", "clauses")?;
    let next = contract.amended(amendment, ctx.time);
    require(next.terms.len() <= MAX_CLAUSES, "contracts.full", "clauses")?;
    check_fits(&next)
}

/// Validators cannot replay the order. They check that the facts are of its newest record and fit into the state.
pub(super) fn check_facts(meta: &RecordMeta<'_>, record: &FactsStated, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Offered, ctx)?;
    require(owned_by(&record.contract, meta.party), "shared.not-yours", "contract")?;
    require(contract.order() == Some(&record.order), "contracts.as-ordered", "order")?;
    let order = order_without_contract(&record.order, ctx)?;
    require(order.binding, "contracts.order-open", "order")?;
    let count = ctx.entries.get(&record.order).map(|entry| entry.count);
    let is_current = order.planned && count == Some(u64::from(record.earlier.records));
    let next = contract.with_facts(&record.earlier).filter(|_| is_current);
    check_fits(&next.ok_or_else(|| Violation::new("contracts.facts", "order"))?)
}
