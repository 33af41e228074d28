//! Validates inquiry, guarantee, financing and loan records against the current state.

mod guarantee_payments;
mod voids;

use super::records::{
    CreditAnswered, CreditInquired, CreditRead, FinanceAccepted, FinanceOffered, FinanceRequested, GuaranteeAccepted,
    GuaranteeCalled, GuaranteeOffered, LoanProposed, LoanStep, LoanUpdated,
};
use super::state::{FinanceStage, FinanceState, GuaranteeStage, GuaranteeState, InquiryStage, InquiryState};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::facts::{ContractFacts, Due, InvoiceFacts};
use crate::shared::record_body::own_subject;
use crate::shared::rules::rule;
use crate::shared::state_parts::is_party;
use crate::{Payload, State};
use ledger::{Subject, Time};

/// Validates a record against the rules of the credit system.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    use FinanceStage::{Asked, Drawn, Pledged, Sent};
    match payload {
        Payload::CreditInquired(record) => check_inquiry(meta, record, ctx),
        Payload::CreditAnswered(record) => check_answer(meta, record, ctx),
        Payload::CreditRead(record) => check_receipt(meta, record, ctx),
        Payload::GuaranteeOffered(record) => check_guarantee_offer(meta, record, ctx),
        Payload::GuaranteeAccepted(record) => check_guarantee_acceptance(meta, record, ctx),
        Payload::GuaranteeCalled(record) => check_guarantee_call(meta, record, ctx),
        Payload::GuaranteeReleased(record) => check_guarantee_release(meta, &record.guarantee, ctx),
        Payload::GuaranteePayment(record) => guarantee_payments::check(meta, record, ctx),
        Payload::FinanceAsked(record) => check_finance_request(meta, record, ctx),
        Payload::FinanceOffered(record) => check_finance_offer(meta, record, ctx),
        Payload::FinanceAccepted(record) => check_finance_acceptance(meta, record, ctx),
        Payload::FinanceDrawn(record) => check_finance_step(meta, &record.finance, &[Pledged], &[Pledged, Sent], ctx),
        Payload::FinanceRepaid(record) => check_finance_step(meta, &record.finance, &[Sent, Drawn], &[], ctx),
        Payload::FinanceEnded(record) => {
            check_finance_step(meta, &record.finance, &[Pledged, Sent], &[Asked, Pledged], ctx)
        }
        Payload::FinanceDeclined(record) => check_lender_answer(meta, &record.finance, ctx),
        Payload::LoanProposed(record) => check_loan_proposal(meta, record, ctx),
        Payload::LoanUpdated(record) => check_loan_update(meta, record, ctx),
        Payload::CreditVoided(void) => voids::check(meta, void, ctx),
        _ => Ok(()),
    }
}

fn require_stage<S: PartialEq>(stage: S, stages: &[S], field: &str) -> Result<()> {
    require(stages.contains(&stage), "credit.stage", field)
}

/// Checks that a deadline is in the future.
fn require_future(until: Time, ctx: &Context<'_>) -> Result<()> {
    require(until > ctx.time, "credit.over", "until")
}

fn check_inquiry(meta: &RecordMeta<'_>, record: &CreditInquired, ctx: &Context<'_>) -> Result<()> {
    require_future(record.until, ctx)?;
    let waits = match ctx.state(&own_subject("credit", &record.about, "self")?) {
        Some(State::Credit(file)) => file.has_open_inquiry(meta.party, ctx.time),
        _ => false,
    };
    require(!waits, "credit.asked", "about")
}

fn inquiry_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a InquiryState> {
    match ctx.require_state(subject, "inquiry")? {
        State::Inquiry(inquiry) => Ok(inquiry),
        _ => Err(Violation::subject_type("inquiry")),
    }
}

fn check_answer(meta: &RecordMeta<'_>, record: &CreditAnswered, ctx: &Context<'_>) -> Result<()> {
    let inquiry = inquiry_state(&record.inquiry, ctx)?;
    require(inquiry.is_addressed_to(meta.party), "credit.not-asked", "inquiry")?;
    require_stage(inquiry.stage, &[InquiryStage::Asked], "inquiry")?;
    require(ctx.time <= inquiry.until, "credit.over", "inquiry")?;
    let report = meta.commitment("report").is_some();
    require(report == record.consent, "credit.report", "report")?;
    let has_proof = record.proved.is_none() || meta.commitment("proof").is_some();
    require(has_proof, "credit.report", "proof")?;
    let known = record.as_of.is_none_or(|height| height < ctx.height);
    require(known && record.as_of.is_some() == report, "credit.report", "as_of")
}

fn check_receipt(meta: &RecordMeta<'_>, record: &CreditRead, ctx: &Context<'_>) -> Result<()> {
    require(owned_by(&record.inquiry, meta.party), "shared.not-yours", "inquiry")?;
    require_stage(
        inquiry_state(&record.inquiry, ctx)?.stage,
        &[InquiryStage::Consented, InquiryStage::Proved],
        "inquiry",
    )
}

fn guarantee_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a GuaranteeState> {
    match ctx.require_state(subject, "guarantee")? {
        State::Guarantee(guarantee) => Ok(guarantee),
        _ => Err(Violation::subject_type("guarantee")),
    }
}

fn contract_facts<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<ContractFacts<'a>> {
    let contract = ctx.require_state(subject, "contract")?.contract();
    contract.ok_or_else(|| Violation::subject_type("contract"))
}

fn check_guarantee_offer(meta: &RecordMeta<'_>, record: &GuaranteeOffered, ctx: &Context<'_>) -> Result<()> {
    require_future(record.until, ctx)?;
    let contract = contract_facts(&record.contract, ctx)?;
    let sides = [contract.buyer, contract.seller];
    require(!sides.contains(meta.party), "credit.guarantor", "contract")?;
    let between = [record.debtor, record.creditor] == sides || [record.creditor, record.debtor] == sides;
    require(between, "credit.guarantor", "debtor")
}

/// The guarantee, if the author is its beneficiary and it has not expired.
fn beneficiary_guarantee<'a>(
    meta: &RecordMeta<'_>,
    subject: &Subject,
    ctx: &Context<'a>,
) -> Result<&'a GuaranteeState> {
    let guarantee = guarantee_state(subject, ctx)?;
    require(guarantee.creditor == *meta.party, "credit.not-guaranteed", "guarantee")?;
    require(ctx.time <= guarantee.until, "credit.over", "guarantee")?;
    Ok(guarantee)
}

fn check_guarantee_acceptance(meta: &RecordMeta<'_>, record: &GuaranteeAccepted, ctx: &Context<'_>) -> Result<()> {
    let guarantee = beneficiary_guarantee(meta, &record.guarantee, ctx)?;
    require_stage(guarantee.stage, &[GuaranteeStage::Offered], "guarantee")?;
    require(record.contract == guarantee.contract, "credit.not-about", "contract")
}

fn check_guarantee_call(meta: &RecordMeta<'_>, record: &GuaranteeCalled, ctx: &Context<'_>) -> Result<()> {
    let guarantee = beneficiary_guarantee(meta, &record.guarantee, ctx)?;
    require_stage(guarantee.stage, &[GuaranteeStage::Standing], "guarantee")?;
    let contract = contract_facts(&guarantee.contract, ctx)?;
    check_callable(guarantee, record, contract.due(record.clause, ctx.time))
}

/// Checks a call against the amount due and the remaining cap.
pub(super) fn check_callable(guarantee: &GuaranteeState, record: &GuaranteeCalled, due: Option<Due>) -> Result<()> {
    let due = due.filter(|due| due.debtor == guarantee.debtor);
    let due = due.ok_or_else(|| Violation::new("credit.not-due", "clause"))?;
    require(record.met == due.met, "credit.call-met", "met")?;
    // An amount can be called only once, whether or not it was met; amounts that the debtor met itself cannot be
    // called.
    let reached = guarantee.covered_up_to(record.clause, due.met);
    let max_share = (due.met.0 + due.share.0)
        .saturating_sub(reached.0)
        .min(guarantee.remaining_cap().0);
    require(record.share.0 <= max_share, "credit.call-share", "share")
        .map_err(|violation| violation.with("most", max_share))
}

fn check_guarantee_release(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'_>) -> Result<()> {
    let guarantee = guarantee_state(subject, ctx)?;
    let stages = match (guarantee.creditor == *meta.party, owned_by(subject, meta.party)) {
        (true, _) => &[GuaranteeStage::Offered, GuaranteeStage::Standing][..],
        (_, true) => &[GuaranteeStage::Offered],
        _ => return Err(Violation::new("credit.not-guaranteed", "guarantee")),
    };
    require_stage(guarantee.stage, stages, "guarantee")
}

fn finance_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a FinanceState> {
    match ctx.require_state(subject, "finance")? {
        State::Finance(finance) => Ok(finance),
        _ => Err(Violation::subject_type("finance")),
    }
}

fn invoice_facts<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<InvoiceFacts<'a>> {
    let invoice = ctx.require_state(subject, "invoice")?.invoice();
    invoice.ok_or_else(|| Violation::subject_type("invoice"))
}

/// Checks that an invoice can be financed now.
pub(super) fn check_lendable(invoice: &InvoiceFacts<'_>, now: Time) -> Result<()> {
    match invoice.financing_obstacle(now) {
        Some(rule) => Err(Violation::new(rule, "invoice")),
        None => Ok(()),
    }
}

fn check_finance_request(meta: &RecordMeta<'_>, record: &FinanceRequested, ctx: &Context<'_>) -> Result<()> {
    require(owned_by(&record.invoice, meta.party), "shared.not-yours", "invoice")?;
    let invoice = invoice_facts(&record.invoice, ctx)?;
    // The lender confirms payment of the invoice, so a buyer acting as lender could discharge its own debt.
    let buyer = record.lenders.iter().any(|lender| is_party(invoice.payer, lender));
    require(!buyer, "credit.lender", "lenders")?;
    check_lendable(&invoice, ctx.time)
}

fn check_lender_answer(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'_>) -> Result<()> {
    let finance = finance_state(subject, ctx)?;
    require(finance.may_offer(meta.party), "credit.not-asked", "finance")?;
    require_stage(finance.stage, &[FinanceStage::Asked], "finance")
}

fn check_finance_offer(meta: &RecordMeta<'_>, record: &FinanceOffered, ctx: &Context<'_>) -> Result<()> {
    check_lender_answer(meta, &record.finance, ctx)?;
    require_future(record.until, ctx)
}

fn check_finance_acceptance(meta: &RecordMeta<'_>, record: &FinanceAccepted, ctx: &Context<'_>) -> Result<()> {
    require(owned_by(&record.finance, meta.party), "shared.not-yours", "finance")?;
    let finance = finance_state(&record.finance, ctx)?;
    require_stage(finance.stage, &[FinanceStage::Asked], "finance")?;
    require(record.invoice == finance.invoice, "credit.not-about", "invoice")?;
    let mut offers = finance.offers.iter();
    let offer = offers.find(|offer| offer.record == record.offer && offer.lender == record.lender);
    let offer = offer.ok_or_else(|| Violation::new("credit.offer-gone", "offer"))?;
    require(ctx.time <= offer.until, "credit.over", "offer")?;
    check_lendable(&invoice_facts(&record.invoice, ctx)?, ctx.time)
}

/// Checks a record after the pledge: the author must be the chosen lender or the seller, each at its permitted stages.
fn check_finance_step(
    meta: &RecordMeta<'_>,
    subject: &Subject,
    lender: &[FinanceStage],
    seller: &[FinanceStage],
    ctx: &Context<'_>,
) -> Result<()> {
    let finance = finance_state(subject, ctx)?;
    let stages = match (finance.is_lender(meta.party), owned_by(subject, meta.party)) {
        (true, _) => lender,
        (_, true) => seller,
        _ => &[],
    };
    require(!stages.is_empty(), "credit.loan-sides", "finance")?;
    require_stage(finance.stage, stages, "finance")
}

fn check_loan_proposal(meta: &RecordMeta<'_>, record: &LoanProposed, ctx: &Context<'_>) -> Result<()> {
    let has_terms = ["amount", "loan_terms"]
        .iter()
        .all(|name| meta.commitment(name).is_some());
    require(has_terms, "credit.loan-terms", "amount")?;
    record.until.map_or(Ok(()), |until| require_future(until, ctx))
}

fn check_loan_update(meta: &RecordMeta<'_>, record: &LoanUpdated, ctx: &Context<'_>) -> Result<()> {
    let State::Loan(loan) = ctx.require_state(&record.loan, "loan")? else {
        return Err(Violation::subject_type("loan"));
    };
    require(
        loan.allows(&record.loan, meta.party, record.step),
        "credit.loan-step",
        "step",
    )?;
    let share = record.share.unwrap_or_default();
    match record.step {
        LoanStep::Accepted => require(Some(ctx.time) <= loan.until, "credit.over", "loan"),
        LoanStep::RepaymentReported | LoanStep::RepaymentConfirmed => require(
            share >= loan.repaid || loan.is_one_sided(),
            "credit.loan-share",
            "share",
        ),
        LoanStep::Defaulted => {
            let is_overdue = loan.repaid < share && share <= loan.share_past_grace(ctx.time);
            require(is_overdue, "credit.loan-not-overdue", "share")
        }
        _ => Ok(()),
    }
}

/// The rules of the credit system.
pub const RULES: &[Rule] = &[
    rule!(
        "credit.own-report",
        "A party can create its own report at any time and needs no inquiry.",
        "Credit Reporting Regulation of China (in force 15 March 2013), Article 17; docs/papers.md"
    ),
    rule!(
        "credit.over",
        "A request or offer has an expiry, after which it cannot be answered, accepted or called.",
        "Regulation (EU) 2016/679, Article 5; German Civil Code, sections 148 and 777"
    ),
    rule!(
        "credit.asked",
        "One open inquiry at a time and one a day, so that no party can flood another's file.",
        "Regulation (EU) 2016/679, Article 5; docs/papers.md"
    ),
    rule!(
        "credit.not-asked",
        "Only the addressee of an inquiry may answer it.",
        "Credit Reporting Regulation of China (in force 15 March 2013), Article 18: consent; docs/papers.md"
    ),
    rule!(
        "credit.stage",
        "An inquiry is answered once and read once; a guarantee is accepted, then called; a loan is offered, taken, drawn and repaid.",
        "docs/papers.md"
    ),
    rule!(
        "credit.report",
        "Consent includes a sealed report and its height, so that it can be recomputed; a refusal includes neither, and a proved answer only its sealed proof.",
        "Regulation (EU) 2016/679, Article 15; C-634/21 of 7 December 2023; docs/papers.md"
    ),
    rule!(
        "credit.guarantor",
        "A guarantor is a third party that covers one side's debt to the other.",
        "Civil Code of China (in force 1 January 2021), Article 681"
    ),
    rule!(
        "credit.not-guaranteed",
        "Only the beneficiary accepts, calls and releases; the guarantor can withdraw an unaccepted offer.",
        "Civil Code of China (in force 1 January 2021), Article 685; docs/papers.md"
    ),
    rule!(
        "credit.not-about",
        "The contract or invoice must be the one that the guarantee or request names.",
        "protocol section 3"
    ),
    rule!(
        "credit.not-due",
        "The guarantor owes what the debtor owes, does not dispute and has not met.",
        "Civil Code of China (in force 1 January 2021), Articles 681 and 701"
    ),
    rule!(
        "credit.call-met",
        "A call states how much of the clause is met, so that a guarantor does not pay what the debtor has paid.",
        "Civil Code of China (in force 1 January 2021), Article 681"
    ),
    rule!(
        "credit.call-share",
        "A called amount must be due, not called before, and within the cap, so that no claim is paid twice.",
        "Civil Code of China (in force 1 January 2021), Article 691; cap"
    ),
    rule!(
        "credit.not-called",
        "A guarantor pays only on a clause for which it was called.",
        "Civil Code of China (in force 1 January 2021), Article 681"
    ),
    rule!(
        "credit.payment-author",
        "Under a guarantee the payer reports a payment, and only the payee confirms it.",
        "protocol section 39"
    ),
    rule!(
        "credit.payment-share",
        "A guarantor pays at most what was called, and recovers at most what it has paid.",
        "Civil Code of China (in force 1 January 2021), Article 700; German Civil Code, section 774"
    ),
    rule!(
        "credit.invoice-not-owed",
        "Only an invoice that the buyer has acknowledged can be financed; an invented invoice is worthless.",
        "Civil Code of China (in force 1 January 2021), Article 763; docs/papers.md"
    ),
    rule!(
        "credit.invoice-pledged",
        "An invoice is pledged to one lender only.",
        "Civil Code of China (in force 1 January 2021), Article 768; no double pledge"
    ),
    rule!(
        "credit.invoice-over",
        "Only an unpaid invoice that is not yet due can be financed. A buyer that has paid the seller owes a lender nothing.",
        "Civil Code of China (in force 1 January 2021), Article 761; docs/papers.md"
    ),
    rule!(
        "credit.lender",
        "The lender confirms payment of the invoice, so it is neither seller nor buyer.",
        "Civil Code of China (in force 1 January 2021), Article 761"
    ),
    rule!(
        "credit.offer-gone",
        "Only a lender's newest offer can be accepted.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 18, by analogy"
    ),
    rule!(
        "credit.loan-sides",
        "Only seller and lender may act on their loan, and only the lender confirms repayment.",
        "lending between two desktops"
    ),
    rule!(
        "credit.loan-parties",
        "A loan is between its author and one other firm, or a partner of the author's.",
        "docs/papers.md"
    ),
    rule!(
        "credit.loan-terms",
        "A loan commits to its amount and terms, its instalments ascend and add up, and an offer to a firm expires.",
        "protocol section 39"
    ),
    rule!(
        "credit.loan-step",
        "Each side states only what it can know: the lender what it paid and received, the borrower what it received and paid.",
        "docs/papers.md; protocol section 39"
    ),
    rule!(
        "credit.loan-share",
        "A repayment states the share paid in all. What the lender has confirmed to the borrower cannot be taken back.",
        "protocol section 39"
    ),
    rule!(
        "credit.loan-not-overdue",
        "A default needs an unconfirmed instalment whose grace period has ended by witnessed time.",
        "docs/papers.md; protocol section 39"
    ),
];
