//! Validates contract records against the current state.

mod amendments;
mod disputes;

use super::evaluate::{TrustLevel, evaluate_clause};
use super::invoices::MAX_OPEN_INVOICES;
use super::observations::{Goods, failure_limit, fingerprint};
use super::packed::extra_bytes;
use super::records::{
    CertificateShown, ClaimDisputed, Clause, Condition, ContractAccepted, ContractClaimed, ContractOffered,
    ObligationMet, SettlementAccepted, SettlementOffered, Side,
};
use super::state::{Claim, ContractState, Stage, Term};
use crate::credit::records::{GuaranteePayment, GuaranteeStep};
use crate::logistics::records::ShipmentPlanned;
use crate::marketplace::records::{Change, ChangeAnswered, Invoiced};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::facts::{CertificateFacts, OrderFacts};
use crate::shared::goods::{Outcome, PartyRef};
use crate::shared::money::Bps;
use crate::shared::order_parts::Closing;
use crate::shared::order_terms::{Line, MARK_BYTES, MAX_BUYER_SHIPMENTS, short_mark};
use crate::shared::overwritten::{self, require_current, require_not_overtaken};
use crate::shared::record_body::own_subject;
use crate::shared::rules::rule;
use crate::shared::void::{Void, require_consent};
use crate::supply_chain::records::Inspected;
use crate::{Payload, RuleSet, State};
use ledger::{Hash, Subject};

/// Byte budget for clauses, with their claims, and order lines. With every other member at its maximum the state stays
/// below 16 KiB.
const MAX_TERMS_BYTES: usize = 6_220;
/// Extra bytes of a clause with a claim and a settlement offer.
const CLAIM_OVERHEAD_BYTES: usize = 370;
/// Extra bytes of a clause for which certificates were presented.
const CERTIFICATE_OVERHEAD_BYTES: usize = 75;
/// Extra bytes of a clause whose inspection failed.
const INSPECTION_OVERHEAD_BYTES: usize = 440;
/// Bytes of a third party.
const THIRD_PARTY_BYTES: usize = 120;
/// Extra bytes of a claim that is referred.
const REFERRAL_BYTES: usize = 40;
/// Extra bytes of a clause on which a guarantor has paid.
const GUARANTEED_BYTES: usize = 19;
/// Bytes of an amendment on offer.
const AMENDMENT_BYTES: usize = 185;
/// Extra bytes of a clause that an amendment added, and of one that it ended.
const AMENDED_CLAUSE_BYTES: [usize; 2] = [65, 15];
/// Bytes of a line with the greatest amounts.
const MAX_LINE_BYTES: usize = 92;
/// The sums of an order in parts take the space of so many lines.
const LINES_FOR_PARTS: usize = 5;

/// Validates a record against the rules of the contracts system.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::ContractOffered(record) => check_offer(record, ctx),
        Payload::ContractAccepted(record) => check_acceptance(meta, record, ctx),
        Payload::ContractDeclined(record) => {
            let contract = contract_at_stage(&record.contract, Stage::Offered, ctx)?;
            author_side(meta, contract).map(|_| ())
        }
        Payload::CertificateShown(record) => check_certificates(meta, record, ctx),
        Payload::ContractClaimed(record) => check_claim(meta, record, ctx),
        Payload::ClaimDisputed(record) => check_dispute(meta, record, ctx),
        Payload::SettlementOffered(record) => check_settlement_offer(meta, record, ctx),
        Payload::SettlementAccepted(record) => check_settlement_acceptance(meta, record, ctx),
        Payload::ObligationMet(record) => check_obligation_met(meta, record, ctx),
        Payload::GuaranteePayment(record) if record.step == GuaranteeStep::Received => {
            check_guarantor_payment(record, ctx)
        }
        Payload::ContractsVoided(void) => check_void(meta, void, ctx),
        Payload::ClaimReferred(record) => disputes::check_referral(meta, record, ctx),
        Payload::EntryContested(record) => disputes::check_contest(meta, record, ctx),
        Payload::DisputeStatement(record) => disputes::check_statement(meta, record, ctx),
        Payload::DisputeAnswered(record) => disputes::check_answer(meta, record, ctx),
        Payload::AmendmentOffered(record) => amendments::check_offer(meta, record, ctx),
        Payload::AmendmentAnswered(record) => amendments::check_answer(meta, record, ctx),
        Payload::FactsStated(record) => amendments::check_facts(meta, record, ctx),
        Payload::ChangeAnswered(record) => check_order_change(record, ctx),
        Payload::Inspected(record) => check_inspection(meta, record, ctx),
        Payload::Invoiced(record) => check_invoice(meta, record, ctx),
        Payload::ShipmentPlanned(record) => check_shipment(meta, record, ctx),
        _ => Ok(()),
    }
}

/// The contract a record is about, at this stage.
fn contract_at_stage<'a>(subject: &Subject, stage: Stage, ctx: &Context<'a>) -> Result<&'a ContractState> {
    match ctx.require_state(subject, "contract")? {
        State::Contract(contract) => {
            require(contract.stage == stage, "contracts.stage", "contract")?;
            Ok(contract)
        }
        _ => Err(Violation::subject_type("contract")),
    }
}

fn author_side(meta: &RecordMeta<'_>, contract: &ContractState) -> Result<Side> {
    let side = contract.side_of(meta.party);
    side.ok_or_else(|| Violation::new("contracts.stranger", "contract"))
}

fn term_at(contract: &ContractState, clause: u8) -> Result<&Term> {
    let term = contract.terms.get(usize::from(clause));
    term.ok_or_else(|| Violation::new("contracts.no-such-clause", "clause"))
}

/// Checks that the author is the clause's creditor.
fn require_creditor(meta: &RecordMeta<'_>, contract: &ContractState, term: &Term) -> Result<()> {
    let creditor = author_side(meta, contract)? != term.clause.debtor();
    require(creditor, "contracts.not-creditor", "clause")
}

/// Checks that the clauses, the lines and this many of the seller's shipments fit in the state.
fn check_state_size(contract: &ContractState, lines: usize, shipments: usize) -> Result<()> {
    let [added, ended] = AMENDED_CLAUSE_BYTES;
    let of_term = |term: &Term| {
        let is_referred = term.claim.as_ref().is_some_and(|claim| claim.referred.is_some());
        usize::from(is_referred || contract.third_party.is_some()) * REFERRAL_BYTES
            + term.added.map_or(0, |_| added)
            + term.limit.map_or(0, |_| ended)
            + term.guaranteed.map_or(0, |_| GUARANTEED_BYTES)
    };
    let later = contract.terms.iter().map(of_term).sum::<usize>()
        + contract.third_party.map_or(0, |_| THIRD_PARTY_BYTES)
        + contract.amendment.map_or(0, |_| AMENDMENT_BYTES);
    check_size(clauses_of(contract), lines, shipments, later)
}

/// Like [`check_state_size`], with the lines and shipments that the contract has.
pub(super) fn check_fits(contract: &ContractState) -> Result<()> {
    check_state_size(contract, count_lines(contract), count_seller_shipments(contract))
}

fn count_lines(contract: &ContractState) -> usize {
    let goods = &contract.goods;
    goods.parts.as_ref().map_or(goods.ordered.len(), |_| LINES_FOR_PARTS)
}

/// Checks that these clauses, lines and shipments fit in the state, with `reserved` bytes to spare.
pub(super) fn check_size<'a>(
    clauses: impl Iterator<Item = &'a Clause>,
    lines: usize,
    shipments: usize,
    reserved: usize,
) -> Result<()> {
    let bytes = |clause: &Clause| {
        let more = match clause.when {
            Condition::Uncertified { .. } => CERTIFICATE_OVERHEAD_BYTES,
            Condition::Failed { .. } => INSPECTION_OVERHEAD_BYTES,
            _ => 0,
        };
        ledger::canonical::to_bytes(clause).map_or(MAX_TERMS_BYTES, |bytes| bytes.len() + CLAIM_OVERHEAD_BYTES + more)
    };
    let size =
        clauses.map(bytes).sum::<usize>() + lines * MAX_LINE_BYTES + extra_bytes(shipments + MAX_BUYER_SHIPMENTS);
    require(size + reserved <= MAX_TERMS_BYTES, "contracts.full", "clauses")
}

/// Checks that a contract can have these lines. Eight certificates could not cover the products of every large order.
fn check_lines(contract: &ContractState, lines: &[Line], closing: Option<&Closing>) -> Result<()> {
    let mut terms = contract.terms.iter();
    let awaited = terms.position(|term| {
        matches!(term.clause.when, Condition::Uncertified { .. }) && term.shown.is_none() && term.limit.is_none()
    });
    if let Some(clause) = awaited.filter(|_| closing.is_some()) {
        return Err(Violation::new(
            "contracts.certificates-many",
            format!("clauses.{clause}"),
        ));
    }
    let lines = closing.map_or(lines.len(), |_| LINES_FOR_PARTS);
    check_state_size(contract, lines, count_seller_shipments(contract))
}

fn clauses_of(contract: &ContractState) -> impl Iterator<Item = &Clause> {
    contract.terms.iter().map(|term| &term.clause)
}

fn count_seller_shipments(contract: &ContractState) -> usize {
    contract.shipments.iter().filter(|tracked| tracked.planned).count()
}

/// Rejects a shipment of the seller for which the clauses and lines leave no room.
fn check_shipment(meta: &RecordMeta<'_>, record: &ShipmentPlanned, ctx: &Context<'_>) -> Result<()> {
    for (i, order) in record.orders.iter().flatten().enumerate() {
        let is_tracked = |contract: &&ContractState| {
            *meta.party == contract.seller
                && record.consignee != PartyRef::Party(contract.seller)
                && contract.ended.is_none()
        };
        let Some(contract) = contract_of(order, ctx).filter(is_tracked) else {
            continue;
        };
        let planned = count_seller_shipments(contract);
        if check_state_size(contract, count_lines(contract), planned + 1).is_err() {
            return Err(Violation::new("contracts.shipments-full", format!("orders.{i}")).with("most", planned));
        }
    }
    Ok(())
}

/// An order that has no contract yet.
fn order_without_contract<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<OrderFacts<'a>> {
    let order = ctx.require_state(subject, "order")?.order();
    let order = order.ok_or_else(|| Violation::subject_type("order"))?;
    require(order.contract.is_none(), "contracts.one", "order")?;
    Ok(order)
}

/// Checks that the contract's terms match its order. A side without a key cannot be bound.
fn check_matches_order(contract: &ContractState, order: &OrderFacts<'_>) -> Result<()> {
    let sides = (order.buyer, order.seller) == (&PartyRef::Party(contract.buyer), &PartyRef::Party(contract.seller));
    let delivery = (&contract.place, contract.by, contract.incoterm);
    let same = sides && (order.place, order.deadline, order.incoterm) == delivery;
    if let Some(parts) = &contract.goods.parts {
        let same_lines = order.parts.is_some_and(|ordered| ordered.lines.digest == parts.order);
        return require(same && same_lines, "contracts.as-ordered", "order");
    }
    let mut goods = Goods::from_lines(order.lines);
    // Value shares reveal relative prices, so an order omits them until a contract needs them.
    if order.lines.iter().all(|line| line.share.is_none()) {
        goods.shares.clone_from(&contract.goods.shares);
    }
    // Not zero if the contract is concluded after goods were received.
    goods.received.clone_from(&contract.goods.received);
    goods.rejected.clone_from(&contract.goods.rejected);
    require(same && goods == contract.goods, "contracts.as-ordered", "order")
}

fn check_offer(record: &ContractOffered, ctx: &Context<'_>) -> Result<()> {
    // Here the lines of a large contract and of its order are whole.
    let contract = ContractState {
        goods: Goods::from_lines(&record.lines),
        ..ContractState::from_offer(record)
    };
    check_matches_order(&contract, &order_without_contract(&record.order, ctx)?)?;
    check_lines(&contract, &record.lines, record.parts.as_deref())
}

fn check_acceptance(meta: &RecordMeta<'_>, record: &ContractAccepted, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Offered, ctx)?;
    author_side(meta, contract)?;
    require(
        !owned_by(&record.contract, meta.party),
        "contracts.own-offer",
        "contract",
    )?;
    require(contract.order() == Some(&record.order), "contracts.as-ordered", "order")?;
    let order = order_without_contract(&record.order, ctx)?;
    require(order.binding, "contracts.order-open", "order")?;
    let stated = order
        .stated
        .filter(|stated| stated.contract == short_mark(&record.contract));
    let knows_facts = match record.facts {
        Some(facts) => stated.is_some_and(|stated| stated.record == facts),
        None => !order.planned,
    };
    require(knows_facts, "contracts.too-late", "order")?;
    check_matches_order(contract, &order)
}

fn check_certificates(meta: &RecordMeta<'_>, record: &CertificateShown, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    require(
        author_side(meta, contract)? == Side::Seller,
        "contracts.not-debtor",
        "contract",
    )?;
    let Condition::Uncertified { standard, issuer, by } = &term_at(contract, record.clause)?.clause.when else {
        return Err(Violation::new("contracts.no-such-clause", "clause"));
    };
    require(ctx.time <= *by, "contracts.shown-late", "certificates")?;
    require(contract.goods.parts.is_none(), "contracts.certificates-many", "clause")?;
    let mut scope = Vec::new();
    for (i, subject) in record.certificates.iter().enumerate() {
        let field = format!("certificates.{i}");
        let from = subject
            .owner()
            .is_some_and(|owner| issuer.map_or(owner != contract.seller, |issuer| owner == issuer));
        let good = |facts: &CertificateFacts<'_>| {
            let covers = facts.scope.first().is_some_and(|goods| facts.covers(goods, ctx.time));
            from && covers && facts.standard == standard
        };
        let facts = ctx.require_state(subject, &field)?.certificate().filter(good);
        let facts = facts.ok_or_else(|| Violation::new("contracts.certificate", field))?;
        scope.extend(facts.scope.iter().map(fingerprint));
    }
    let covered = contract.goods.products.iter().all(|product| scope.contains(product));
    require(covered, "contracts.uncovered", "certificates")
}

fn check_claim(meta: &RecordMeta<'_>, record: &ContractClaimed, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let term = term_at(contract, record.clause)?;
    require_creditor(meta, contract, term)?;
    require(record.as_of <= ctx.time, "contracts.ahead", "as_of")?;
    let settled = term.claim.as_ref().is_some_and(|claim| claim.settled.is_some());
    require(!settled, "contracts.settled", "clause")?;
    let is_referred = term.claim.as_ref().is_some_and(|claim| claim.is_referred(ctx.time));
    require(!is_referred, "contracts.referred", "clause")?;
    let by = |trust| evaluate_clause(term, contract, record.as_of, trust).share;
    let computed = by(TrustLevel::All);
    if record.share != computed && record.share != by(TrustLevel::Independent) {
        return Err(Violation::new("contracts.reckoned", "share").with("share", computed.0));
    }
    let unchanged = contract
        .claim_value(term)
        .is_some_and(|worth| worth.share == record.share);
    require(!unchanged && record.share > term.met, "contracts.claim-stands", "share")
}

/// The first matching claim that is unsettled and has an outstanding amount.
fn open_claim(contract: &ContractState, found: impl Fn(&Claim) -> bool) -> Option<(&Term, &Claim)> {
    let claims = contract
        .terms
        .iter()
        .filter_map(|term| Some((term, term.claim.as_ref()?)));
    let mut open = claims.filter(|(term, claim)| claim.settled.is_none() && contract.outstanding_share(term) > Bps(0));
    open.find(|(_, claim)| found(claim))
}

fn open_claim_by_record<'a>(contract: &'a ContractState, record: &Hash) -> Result<(&'a Term, &'a Claim)> {
    let open = open_claim(contract, |claim| claim.record == *record);
    open.ok_or_else(|| Violation::new("contracts.claim-gone", "claim"))
}

fn check_dispute(meta: &RecordMeta<'_>, record: &ClaimDisputed, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let (term, claim) = open_claim_by_record(contract, &record.claim)?;
    let debtor = author_side(meta, contract)? == term.clause.debtor();
    require(debtor, "contracts.not-debtor", "claim")?;
    require(!claim.disputed, "contracts.claim-gone", "claim")?;
    let in_time = contract.claim_value(term).is_some_and(|worth| ctx.time <= worth.until);
    require(in_time, "contracts.dispute-late", "claim")
}

fn check_settlement_offer(meta: &RecordMeta<'_>, record: &SettlementOffered, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    author_side(meta, contract)?;
    let (term, _) = open_claim_by_record(contract, &record.claim)?;
    check_settlement_amount(contract, term, record.share, ctx)
}

/// A settlement may not exceed the accrued or claimed amount, because a guarantor may have to pay it.
fn check_settlement_amount(contract: &ContractState, term: &Term, share: Bps, ctx: &Context<'_>) -> Result<()> {
    let claimed = contract.claim_value(term).map_or(Bps(0), |worth| worth.share);
    let max_share = evaluate_clause(term, contract, ctx.time, TrustLevel::Independent)
        .share
        .max(claimed);
    require(share <= max_share, "contracts.settle-most", "share").map_err(|wrong| wrong.with("most", max_share.0))
}

fn check_settlement_acceptance(meta: &RecordMeta<'_>, record: &SettlementAccepted, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let own_side = author_side(meta, contract)?;
    let on_offer = |claim: &Claim| claim.offer.as_ref().is_some_and(|offer| offer.record == record.offer);
    let open = open_claim(contract, on_offer).and_then(|(term, claim)| Some((term, claim.offer.as_ref()?)));
    let (term, offer) = open.ok_or_else(|| Violation::new("contracts.offer-gone", "offer"))?;
    require(offer.by != own_side, "contracts.own-offer", "offer")?;
    check_settlement_amount(contract, term, offer.share, ctx)
}

fn check_obligation_met(meta: &RecordMeta<'_>, record: &ObligationMet, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let term = term_at(contract, record.clause)?;
    require_creditor(meta, contract, term)?;
    let obligation = matches!(term.clause.when, Condition::Due { .. }) && !term.is_discharged();
    require(
        obligation || contract.outstanding_share(term) > Bps(0),
        "contracts.nothing-due",
        "clause",
    )
}

/// A guarantor's payment meets what is outstanding, or explains what is met, so that nothing counts twice.
fn check_guarantor_payment(record: &GuaranteePayment, ctx: &Context<'_>) -> Result<()> {
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let term = term_at(contract, record.clause)?;
    let most = if record.already_met {
        term.met_by_debtor()
    } else {
        contract.outstanding_share(term)
    };
    require(record.share <= most, "contracts.nothing-due", "share")?;
    let mut next = contract.clone();
    next.count_guarantee_payment(record, u32::saturating_add);
    check_fits(&next)
}

/// The debtor owes again what was marked as met, so it must agree.
fn check_void(meta: &RecordMeta<'_>, void: &Void, ctx: &Context<'_>) -> Result<()> {
    let Payload::ObligationMet(record) = &*void.original else {
        return Err(Violation::new("shared.void-kind", "original"));
    };
    let contract = contract_at_stage(&record.contract, Stage::Binding, ctx)?;
    let term = term_at(contract, record.clause)?;
    require_current(&void.overwritten, &term.figures())?;
    let lower = term.guaranteed.unwrap_or_default().0..term.met.0;
    require_not_overtaken(overwritten::before(&void.overwritten, "met").is_some_and(|met| lower.contains(&met)))?;
    require_consent(meta, void, &PartyRef::Party(*contract.party(term.clause.debtor())), ctx)
}

/// Restricts inspections that name a contract, because they are written to its state.
fn check_inspection(meta: &RecordMeta<'_>, record: &Inspected, ctx: &Context<'_>) -> Result<()> {
    let contract = record.contract.as_ref().and_then(|contract| ctx.state(contract));
    let Some(State::Contract(contract)) = contract else {
        return Ok(());
    };
    let allowed = contract.side_of(meta.party).is_some() || contract.is_inspector(meta.party);
    require(allowed, "contracts.inspector", "contract")?;
    let rules = ctx.alliance.rules;
    let full = contract.count_other_failures(meta.party, record) >= failure_limit(rules);
    let lost = rules >= RuleSet::Two && record.outcome == Outcome::Failed && full;
    require(!lost, "contracts.inspections-full", "contract")
}

/// The contract that subscribes to an order.
fn contract_of<'a>(order: &Subject, ctx: &Context<'a>) -> Option<&'a ContractState> {
    match ctx.state(ctx.state(order)?.order()?.contract?)? {
        State::Contract(contract) => Some(contract),
        _ => None,
    }
}

/// Rejects an invoice that a clause on late payment could not track.
fn check_invoice(meta: &RecordMeta<'_>, record: &Invoiced, ctx: &Context<'_>) -> Result<()> {
    // A dense state could not tell two invoices with the same mark apart.
    let invoice = own_subject("invoice", meta.party, &record.number)?;
    let mut mark = fingerprint(&invoice);
    mark.truncate(2 * MARK_BYTES);
    let contracts = || record.orders().filter_map(|order| contract_of(order, ctx));
    let has_mark = |contract: &ContractState| contract.invoices.iter().any(|known| known.invoice.starts_with(&mark));
    if ctx.alliance.rules >= RuleSet::Two && contracts().any(has_mark) {
        return Err(Violation::new("shared.already-exists", "number").with("subject", invoice));
    }
    let full = |contract: &ContractState| {
        contract.payment_terms().next().is_some() && contract.count_open_invoices() >= MAX_OPEN_INVOICES
    };
    let missed = ctx.alliance.rules >= RuleSet::Two && contracts().any(full);
    require(!missed, "contracts.invoices-full", "order")
}

/// Checks that changed order lines still fit in the contract.
fn check_order_change(record: &ChangeAnswered, ctx: &Context<'_>) -> Result<()> {
    match (&record.agreed, contract_of(&record.order, ctx)) {
        (Some(Change::Lines(lines)), Some(contract)) => check_lines(contract, lines, record.parts.as_deref()),
        _ => Ok(()),
    }
}

/// The rules of the contracts system.
pub const RULES: &[Rule] = &[
    rule!(
        "contracts.owes",
        "The form of the amount must fit the condition: per day, per shortfall, or fixed.",
        "preset instructions, then a penalty"
    ),
    rule!(
        "contracts.stranger",
        "Only the two sides of a contract may act on it.",
        "legal certainty"
    ),
    rule!(
        "contracts.one",
        "An order has one contract, or nobody knows which clause applies.",
        "legal certainty"
    ),
    rule!(
        "contracts.as-ordered",
        "A contract names the sides, goods, place and time of its order as they are now; both sides have a key.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 14"
    ),
    rule!(
        "contracts.full",
        "A contract holds up to 12 clauses, with its lines or their sums, within 16 KiB.",
        "protocol section 7"
    ),
    rule!(
        "contracts.shipments-full",
        "A contract with many clauses has room for fewer than 100 shipments, and for at least 75.",
        "protocol section 22"
    ),
    rule!(
        "contracts.certificates-many",
        "A clause that requires certificates needs an order without parts; eight certificates cover few products.",
        "protocol section 30"
    ),
    rule!(
        "contracts.invoices-full",
        "A contract with a late-payment clause tracks 100 open invoices; another would accrue no penalty.",
        "protocol section 22"
    ),
    rule!(
        "contracts.inspections-full",
        "A contract stores five failed inspections per inspector; another would be lost if those were retracted.",
        "protocol section 22"
    ),
    rule!(
        "contracts.order-open",
        "A contract can be accepted only when its order is binding.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 23"
    ),
    rule!(
        "contracts.too-late",
        "Once a shipment is planned, a contract needs a current statement of the facts, because it sees only later records.",
        "preset instructions"
    ),
    rule!(
        "contracts.stage",
        "A contract is offered, then accepted or declined; claims need a binding contract.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 18 and 23"
    ),
    rule!(
        "contracts.own-offer",
        "The other side accepts an offer.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 18"
    ),
    rule!(
        "contracts.no-such-clause",
        "The contract has no such clause at this index.",
        "protocol section 19"
    ),
    rule!(
        "contracts.not-debtor",
        "Only the clause's debtor may submit this record.",
        "legal certainty"
    ),
    rule!(
        "contracts.not-creditor",
        "Only the clause's creditor may claim on it or mark it as met.",
        "legal certainty"
    ),
    rule!(
        "contracts.shown-late",
        "Certificates must be presented by the clause's deadline.",
        "filing of standards and certifications"
    ),
    rule!(
        "contracts.certificate",
        "A certificate must be valid, of the clause's standard, and from a permitted issuer, which is never the seller.",
        "filing of standards and certifications"
    ),
    rule!(
        "contracts.uncovered",
        "The certificates together cover every product of the order.",
        "filing of standards and certifications"
    ),
    rule!(
        "contracts.ahead",
        "A claim cannot be made as of a future time.",
        "the same events bring the same penalty on every node"
    ),
    rule!(
        "contracts.reckoned",
        "A claim must equal the clause's accrued amount, which every validator recomputes.",
        "the same events bring the same penalty on every node"
    ),
    rule!(
        "contracts.claim-stands",
        "This amount is already claimed or met.",
        "the same events bring the same penalty on every node"
    ),
    rule!(
        "contracts.settled",
        "A settlement is final for its clause.",
        "German Civil Code, section 779; Civil Code of China, Article 543"
    ),
    rule!(
        "contracts.claim-gone",
        "The claim is already disputed, settled, met or replaced.",
        "protocol section 3, `seen`"
    ),
    rule!(
        "contracts.dispute-late",
        "A claim can be disputed only within the contract's dispute period.",
        "docs/papers.md; legal certainty"
    ),
    rule!(
        "contracts.offer-gone",
        "A later offer or claim has replaced the settlement offer.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 19"
    ),
    rule!(
        "contracts.settle-most",
        "A settlement cannot exceed the accrued amount, because a guarantor would pay the excess.",
        "Civil Code of China (in force 1 January 2021), Article 695"
    ),
    rule!(
        "contracts.inspector",
        "Unrequested inspections could flood a contract's history and hide the relevant ones.",
        "legal certainty"
    ),
    rule!(
        "contracts.nothing-due",
        "Nothing is due on this clause that could be met.",
        "German Civil Code, section 362; Civil Code of China, Article 557"
    ),
    rule!(
        "contracts.third-party-side",
        "A mediator or arbitrator is neither side.",
        "assistance and coordination"
    ),
    rule!(
        "contracts.third-party",
        "A dispute goes only to the third party that both sides have agreed on.",
        "legal certainty"
    ),
    rule!(
        "contracts.undisputed",
        "Only a disputed claim opens a trade to the third party.",
        "protocol section 40"
    ),
    rule!(
        "contracts.referred",
        "A claim before the third party is neither replaced nor referred again until its deadline.",
        "protocol section 40"
    ),
    rule!(
        "contracts.dispute-ended",
        "A dispute that has ended takes no more records.",
        "legal certainty"
    ),
    rule!(
        "contracts.referral-over",
        "The third party's deadline frees the sides.",
        "protocol section 40"
    ),
    rule!(
        "contracts.answer",
        "Each answer to a dispute belongs to one role, and repeats its claim.",
        "protocol section 40"
    ),
    rule!(
        "contracts.award-least",
        "An award does not lower what was due before the disputed claim.",
        "protocol section 40"
    ),
    rule!(
        "contracts.amendment-gone",
        "An amendment is accepted as it is on offer.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 29"
    ),
    rule!(
        "contracts.facts",
        "Stated facts cover all records of an order whose shipping has begun, and fit into the contract.",
        "protocol section 40"
    ),
];
