//! The tasks on Home of a loan's lender and borrower.

use super::query::loan::Loan;
use super::types::LoanSheet;
use base::error::Result;
use chrono::TimeDelta;
use ledger::Subject;
use print::values;
use systems::credit::records::LoanStep;
use systems::credit::view::LoanStage;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn::{self, Now, Waiting, Watch};
use workspace::query::days;
use workspace::read_model::Derivation;

/// Days before an instalment from which its borrower is reminded, and for which a cancellation is shown.
const NOTICE_DAYS: i64 = 7;

/// A message code, its column and its amount.
type Line = (&'static str, HomeColumn, i64);

pub(super) fn add(derivation: &Derivation<'_>, loan: &Loan) -> Result<()> {
    let row = derivation.row;
    let us = derivation.workspace.party();
    let entry = |code, time| entry_with_party(code, row, time, row.other.clone().unwrap_or_default());
    if derivation.is_open() {
        for (code, column, amount) in loan_lines(derivation, loan) {
            // A confirmation is not due with the next instalment.
            let mut task = entry(code, row.due.clone().filter(|_| !code.starts_with("loan-confirm")));
            let currency = loan
                .sheet
                .schedule
                .as_ref()
                .map(|schedule| schedule.amount.currency.clone());
            let money = currency.map(|currency| Money { amount, currency });
            let text = money.as_ref().map(values::money).unwrap_or_default();
            task.names.insert("amount".to_owned(), text);
            if let Some(overdue) = money.filter(|_| matches!(code, "loan-in-arrears" | "loan-instalment-overdue")) {
                task = task.with_cost(&overdue);
            }
            derivation.add_task(column, task);
        }
    } else if loan.state.stage == LoanStage::Cancelled && loan.state.links.contains(&Subject::party(&us)) {
        // A cancellation is news only if the other side signed it, and only for a few days.
        let last = derivation.found()?.and_then(|found| found.records.last());
        if last.is_some_and(|last| *last.stored.record.party() != us)
            && !derivation.is_day_past(days::day_of_text(&row.at) + TimeDelta::days(NOTICE_DAYS))
        {
            derivation.add_news(Watch, entry("loan-cancelled", Some(row.at.clone())));
        }
    }
    Ok(())
}

/// What an open loan asks of us. `sheet.steps` are the steps that we may sign, and `sheet.reported` is what the
/// borrower has reported as paid and the lender has not confirmed.
fn loan_lines(derivation: &Derivation<'_>, loan: &Loan) -> Vec<Line> {
    let state = &loan.state;
    let sheet = &loan.sheet;
    let lends = state.lender == PartyRef::Party(derivation.workspace.party());
    let can = |step: LoanStep| sheet.steps.contains(&step);
    let principal = sheet.schedule.as_ref().map_or(0, |schedule| schedule.amount.amount);
    let is_offered = state.stage == LoanStage::Proposed && state.until.is_some_and(|until| !derivation.is_past(until));
    // The borrower is not reminded of what it has reported as paid.
    let unpaid = if lends {
        sheet.overdue
    } else {
        sheet.overdue - sheet.reported
    };
    let due = derivation.row.due.as_deref().filter(|_| state.is_outstanding());
    let is_due_soon = due.map(days::day_of_text).is_some_and(|due| {
        derivation.is_day_past(due - TimeDelta::days(NOTICE_DAYS + 1)) && !derivation.is_day_past(due)
    });
    let next = next_amount(sheet) - sheet.reported;
    // Each row is the condition under which a line is shown, followed by the line.
    let lines = [
        (can(LoanStep::Accepted) && lends, "loan-asked-of-us", Now, principal),
        (can(LoanStep::Accepted) && !lends, "loan-offered-to-us", Now, principal),
        (
            is_offered && !can(LoanStep::Accepted),
            "loan-answer-awaited",
            Waiting,
            principal,
        ),
        (
            state.stage == LoanStage::Agreed && lends,
            "loan-pay-out",
            Now,
            principal,
        ),
        (
            state.stage == LoanStage::Agreed && !lends,
            "loan-payout-awaited",
            Waiting,
            principal,
        ),
        (
            state.is_outstanding() && can(LoanStep::Received),
            "loan-confirm-payout",
            Now,
            principal,
        ),
        (
            lends && sheet.reported > 0,
            "loan-confirm-repayment",
            Now,
            sheet.reported,
        ),
        (lends && unpaid > 0, "loan-in-arrears", Now, unpaid),
        (!lends && unpaid > 0, "loan-instalment-overdue", Now, unpaid),
        (!lends && is_due_soon && next > 0, "loan-instalment-due", Watch, next),
        (can(LoanStep::Contested), "loan-default-declared", Now, 0),
        (lends && state.contested, "loan-default-contested", Now, 0),
    ];
    let lines = lines.into_iter().filter(|(applies, ..)| *applies);
    lines.map(|(_, code, column, amount)| (code, column, amount)).collect()
}

/// What is open of the oldest unpaid instalment.
fn next_amount(sheet: &LoanSheet) -> i64 {
    let lines = sheet.schedule.iter().flat_map(|schedule| &schedule.lines);
    lines
        .map(|line| line.amount() - line.paid)
        .find(|open| *open > 0)
        .unwrap_or_default()
}
