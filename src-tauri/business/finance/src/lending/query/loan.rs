//! Folds the records of one loan into its sheet: what is paid, open and late, in money. The ledger states instalments
//! and repayments only as *shares* of the total. The amounts are private fields, which may not have reached this
//! device.

use super::{amount_of, days_after, schedule};
use crate::lending::types::{BlockedLoanStep, LoanSchedule, LoanSheet, LoanTerms};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::credit::records::LoanStep;
use systems::credit::state::{LoanStage, LoanState};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::DecodedRecord;
use workspace::records::private::read_private_field;

/// The private field with a loan's [`LoanTerms`].
pub(crate) const TERMS_FIELD: &str = "loan_terms";

/// A loan, unconfirmed records included.
pub struct Loan {
    pub state: LoanState,
    pub sheet: LoanSheet,
    /// The earliest day of the payout that the terms or a side state.
    pub paid_out: Option<NaiveDate>,
}

pub fn read(pending: &PendingView<'_>, subject: &Subject) -> Result<Loan> {
    let found = pending
        .find(subject)?
        .ok_or_else(|| ErrorCode::UnknownSubject.with("value", subject))?;
    build(pending.workspace, subject, &found)
}

pub(super) fn build(workspace: &Workspace, subject: &Subject, found: &PendingSubject) -> Result<Loan> {
    let (State::Loan(state), Some(first)) = (&*found.entry.state, found.records.first()) else {
        return Err(ErrorCode::UnknownSubject.with("value", subject));
    };
    let mut sheet = LoanSheet::default();
    add_steps(workspace, &mut sheet, subject, state);
    if let Some(mut schedule) = agreed_schedule(workspace, &first.stored.record.id(), state)? {
        add_repayments(workspace, &mut sheet, &mut schedule, &found.records)?;
        // A closed loan owes nothing more. One that is not paid out yet shows its lines as open, but never as late.
        if state.is_outstanding() || matches!(state.stage, LoanStage::Proposed | LoanStage::Agreed) {
            add_open_lines(
                &mut sheet,
                &mut schedule,
                state.is_outstanding().then(|| days::today(workspace)),
            );
        }
        sheet.reported = sheet.reported.min(sheet.open);
        sheet.schedule = Some(schedule);
    }
    let state = LoanState::clone(state);
    let agreed: Option<NaiveDate> = sheet
        .schedule
        .as_ref()
        .and_then(|schedule| schedule.terms.start.parse().ok());
    let paid_out = found.records.iter().filter_map(payout_day).chain(agreed).min();
    Ok(Loan { state, sheet, paid_out })
}

fn payout_day(decoded: &DecodedRecord) -> Option<NaiveDate> {
    match &decoded.payload {
        Payload::LoanUpdated(record) if matches!(record.step, LoanStep::PaidOut | LoanStep::Received) => {
            record.at.as_ref().map(days::day_of_event)
        }
        _ => None,
    }
}

/// The schedule that the private terms give. It counts only if its instalments equal those on the ledger, because the
/// rules judge a default by the ledger's.
fn agreed_schedule(workspace: &Workspace, proposal: &Hash, state: &LoanState) -> Result<Option<LoanSchedule>> {
    let terms: Option<LoanTerms> = read_private_field(workspace, proposal, TERMS_FIELD)?;
    let stated = amount_of(workspace, proposal)?.zip(terms);
    let built = stated.and_then(|(amount, terms)| schedule::build(amount, terms).ok());
    Ok(built.filter(|built| schedule::instalments(built) == state.instalments))
}

/// Lists the steps that our side may take, and the reason for each that is blocked at present.
fn add_steps(workspace: &Workspace, sheet: &mut LoanSheet, subject: &Subject, state: &LoanState) {
    let us = workspace.party();
    let now = workspace.clock.now();
    for step in LoanStep::ALL
        .into_iter()
        .filter(|step| state.allows(subject, &us, *step))
    {
        let refused = match step {
            LoanStep::Accepted if Some(now) > state.until => "credit.over",
            // A default needs an unpaid instalment whose days of grace are over.
            LoanStep::Defaulted if state.share_past_grace(now) <= state.repaid => "credit.loan-not-overdue",
            _ => {
                sheet.steps.push(step);
                continue;
            }
        };
        let refused = refused.to_owned();
        sheet.blocked.push(BlockedLoanStep { step, refused });
    }
}

/// Adds up what the lender has confirmed and the borrower has reported. Where an amount is not readable, the record's
/// share stands in for it.
fn add_repayments(
    workspace: &Workspace,
    sheet: &mut LoanSheet,
    schedule: &mut LoanSchedule,
    records: &[DecodedRecord],
) -> Result<()> {
    use LoanStep::{RepaymentConfirmed, RepaymentReported, Settled};
    let mut reported = 0;
    let mut seen = BTreeSet::new();
    for decoded in records {
        let (id, Payload::LoanUpdated(record)) = (decoded.stored.record.id(), &decoded.payload) else {
            continue;
        };
        // A record may have been confirmed since the outbox was read.
        if !matches!(record.step, RepaymentReported | RepaymentConfirmed | Settled) || !seen.insert(id) {
            continue;
        }
        let stated = amount_of(workspace, &id)?.filter(|money| money.currency == schedule.amount.currency);
        // A stated amount is one payment, and a share is the total so far. A report adds to earlier reports, while a
        // confirmation adds only to what the lender has confirmed.
        let before = if record.step == RepaymentReported {
            sheet.paid.max(reported)
        } else {
            sheet.paid
        };
        let estimated = record.share.map_or(before, |share| share.of(schedule.total));
        let sum = stated
            .map_or(estimated, |money| before + money.amount)
            .clamp(0, schedule.total);
        if record.step == RepaymentReported {
            reported = sum;
        } else {
            sheet.paid = sum;
            let day = record
                .at
                .as_ref()
                .map_or_else(|| days::day_of(decoded.stored.time), days::day_of_event);
            allocate(schedule, sum, day);
        }
    }
    sheet.reported = (reported - sheet.paid).max(0);
    Ok(())
}

/// Spreads the sum paid so far over the instalments, oldest first, and dates those that it completes.
fn allocate(schedule: &mut LoanSchedule, mut sum: i64, day: NaiveDate) {
    for line in &mut schedule.lines {
        let paid = sum.min(line.amount());
        sum -= paid;
        if paid < line.amount() {
            line.days_late = 0;
        } else if line.paid < paid {
            line.days_late = days_after(line.day.parse().unwrap_or(day), day);
        }
        line.paid = paid;
    }
}

/// Adds what is unpaid. Within an instalment, interest is paid first. Nothing is late without `today`.
fn add_open_lines(sheet: &mut LoanSheet, schedule: &mut LoanSchedule, today: Option<NaiveDate>) {
    for line in schedule.lines.iter_mut().filter(|line| line.paid < line.amount()) {
        let open = line.amount() - line.paid;
        line.days_late = today.map_or(0, |today| days_after(line.day.parse().unwrap_or(today), today));
        sheet.open += open;
        sheet.principal_open += open.min(line.principal);
        sheet.overdue += if line.days_late > 0 { open } else { 0 };
        sheet.days_late = sheet.days_late.max(line.days_late);
    }
}
