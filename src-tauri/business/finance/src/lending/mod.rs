//! Makes loans and their steps, keeps the lender's limits, and exports its book (protocol section 39).
//! A borrower reports a repayment and the lender confirms it. Amounts are private, so the ledger holds only the share
//! repaid. A *one-sided* loan is with a partner without a key: nobody accepts it, and we record all of its steps.

pub mod calls;
pub mod corrections;
pub mod derive;
pub(crate) mod export;
mod finance_tasks;
pub(crate) mod guarantees;
mod home;
mod loan_tasks;
pub mod query;
pub(crate) mod roles;
mod sharing;
pub(crate) mod types;

pub use home::add_home_entries;

use base::error::{ErrorCode, Result};
use export::export;
use ledger::Subject;
use query::exposure::{Limit, read_limits};
use query::loan::{Loan, TERMS_FIELD};
use serde_json::json;
use systems::credit::records::{LoanProposed, LoanStep, LoanUpdated};
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{Payload, SubjectType};
use trade::billing::query::invoice::AMOUNT_FIELD;
use trade::billing::types::MAX_BILLED;
use trade::checks::is_currency;
use types::{LoanInput, LoanStepInput};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, resolve};
use workspace::query::{days, numbering};
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::records::details::Declaration;
use workspace::signing::review::{review_changes, sign_changes};
use workspace::signing::types::{Review, SignResult};

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<query::exposure::Limits>()];

/// Days for which a proposal can be accepted.
const PROPOSAL_DAYS: u64 = 14;
/// Limits of one lender, so that they fit in one record.
const MAX_LIMITS: usize = 2_000;

fn note_field(note: Option<&str>) -> PrivateValues {
    let note = note.map(str::trim).filter(|note| !note.is_empty());
    note.map(|note| ("note".to_owned(), json!(note))).into_iter().collect()
}

/// The day of a payment: by default today, and never later.
fn payment_day(workspace: &Workspace, day: Option<&str>) -> Result<chrono::NaiveDate> {
    let today = days::today(workspace);
    let day = day.map_or(Ok(today), |day| days::parse_day(day, "day"))?;
    if day > today {
        return Err(ErrorCode::BillingFutureDay.at("day").with("value", day));
    }
    Ok(day)
}

const fn plain_step(loan: Subject, step: LoanStep) -> LoanUpdated {
    LoanUpdated {
        loan,
        step,
        share: None,
        at: None,
    }
}

/// Reviews a proposal. A loan with a partner without a key is paid out with it, unless it starts later.
pub(crate) fn review_loan(workspace: &Workspace, input: LoanInput) -> Result<Review> {
    let party = workspace.party();
    let today = days::today(workspace);
    let us = PartyRef::Party(party);
    let other = resolve(workspace, &input.other)?;
    let is_one_sided = matches!(other, PartyRef::Partner(_));
    let schedule = query::schedule::build(input.amount, input.terms)?;
    let number = match input.number {
        Some(number) => number,
        None => numbering::next_outside_number(workspace, SubjectType::Loan, "LN")?,
    };
    let mut fields = note_field(input.note.as_deref());
    fields.insert(AMOUNT_FIELD.to_owned(), json!(schedule.amount));
    fields.insert(TERMS_FIELD.to_owned(), json!(schedule.terms));
    let (lender, borrower) = if input.lends { (us, other) } else { (other, us) };
    let until = days::end_of(today + chrono::Days::new(PROPOSAL_DAYS))?;
    let proposal = LoanProposed {
        number: number.clone(),
        lender,
        borrower,
        instalments: query::schedule::instalments(&schedule),
        grace_days: input.grace_days,
        until: (!is_one_sided).then_some(until),
    };
    let mut changes = vec![(Payload::LoanProposed(proposal), fields)];
    let start = days::parse_day(&schedule.terms.start, "start")?;
    // The proposal's own rules report a bad number.
    if let Ok(subject) = SubjectType::Loan.subject(&party, &number)
        && is_one_sided
        && start <= today
    {
        let mut payout = plain_step(subject, LoanStep::PaidOut);
        payout.at = Some(days::start_of(start)?);
        changes.push((Payload::LoanUpdated(payout), PrivateValues::new()));
    }
    if let Some(replaced) = input.replaces {
        let declined = plain_step(replaced, LoanStep::Cancelled);
        changes.push((Payload::LoanUpdated(declined), PrivateValues::new()));
    }
    review_changes(workspace, changes)
}

/// Checks a repayment or settlement, sets the share that is repaid in all, and returns the amount unless it is zero.
/// A negative amount takes back the borrower's unconfirmed report, or a repayment of a one-sided loan.
fn add_payment(record: &mut LoanUpdated, loan: &Loan, amount: i64) -> Result<Option<Money>> {
    let sheet = &loan.sheet;
    let schedule = sheet.schedule.as_ref().ok_or(ErrorCode::LendingTermsUnread)?;
    // A report adds to earlier reports, while a confirmation adds only to what is confirmed.
    let (before, can_take_back) = match record.step {
        LoanStep::RepaymentReported => (sheet.paid + sheet.reported, sheet.reported),
        LoanStep::RepaymentConfirmed if loan.state.is_one_sided() => (sheet.paid, sheet.paid),
        _ => (sheet.paid, 0),
    };
    let is_settlement = record.step == LoanStep::Settled;
    // A settlement waives the rest, so it alone needs no money.
    if (amount == 0 && !is_settlement) || (amount < 0 && can_take_back == 0) {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    let currency = schedule.amount.currency.clone();
    let most = if amount < 0 {
        can_take_back
    } else {
        schedule.total - before
    };
    if amount.saturating_abs() > most {
        let expected = format!("{currency} {}", export::decimal(most, &currency));
        return Err(ErrorCode::LendingTooMuch.at("amount").with("expected", expected));
    }
    if !is_settlement {
        record.share = Some(query::schedule::share_paid(schedule, before + amount));
    }
    Ok((amount != 0).then_some(Money { amount, currency }))
}

/// The record of a step. Steps that move money get a day, and a default the share that is past its grace period.
fn step_change(workspace: &Workspace, input: &LoanStepInput) -> Result<details::Change> {
    use LoanStep::{Defaulted, PaidOut, Received, RepaymentConfirmed, RepaymentReported, Settled};
    let mut record = plain_step(input.loan.clone(), input.step);
    let loan = query::loan::read(&workspace.pending(), &record.loan)?;
    let mut fields = note_field(input.note.as_deref());
    let is_repayment = matches!(input.step, RepaymentReported | RepaymentConfirmed | Settled);
    if is_repayment && let Some(money) = add_payment(&mut record, &loan, input.amount.unwrap_or_default())? {
        fields.insert(AMOUNT_FIELD.to_owned(), json!(money));
    }
    if is_repayment || matches!(input.step, PaidOut | Received) {
        let day = payment_day(workspace, input.day.as_deref())?;
        if let Some(paid_out) = loan.paid_out.filter(|paid_out| is_repayment && day < *paid_out) {
            let error = ErrorCode::LendingBeforePayout.at("day").with("value", day);
            return Err(error.with("expected", paid_out));
        }
        record.at = Some(days::start_of(day)?);
    }
    if input.step == Defaulted {
        record.share = Some(loan.state.share_past_grace(workspace.clock.now()));
    }
    Ok((Payload::LoanUpdated(record), fields))
}

/// Sets or removes our limit for a firm in one currency.
pub(crate) fn save_limit(
    workspace: &Workspace,
    firm: &PartyRef,
    currency: String,
    amount: Option<i64>,
) -> Result<SignResult> {
    if !is_currency(&currency) {
        return Err(ErrorCode::SalesCurrency.at("currency").with("value", &currency));
    }
    if amount.is_some_and(|amount| !(0..=MAX_BILLED).contains(&amount)) {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    let subject = names::subject_of(firm);
    let firm = resolve(workspace, firm)?;
    if workspace.pending().state(&subject)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("firm").with("value", &subject));
    }
    let mut all = read_limits(workspace)?;
    for limit in std::mem::take(&mut all.limits) {
        if resolve(workspace, &limit.firm)? != firm || limit.limit.currency != currency {
            all.limits.push(limit);
        }
    }
    all.limits.extend(amount.map(|amount| Limit {
        firm,
        limit: Money { amount, currency },
    }));
    if all.limits.len() > MAX_LIMITS {
        return Err(ErrorCode::LendingTooManyLimits.with("most", MAX_LIMITS));
    }
    let change = details::change(workspace, &Subject::party(&workspace.party()), &all)?;
    sign_changes(workspace, vec![change])
}
