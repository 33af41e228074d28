//! Home page entries for loans, and for the alerts of the lender's book.

use super::query::book;
use super::query::loan::{self, Loan};
use super::types::{LendingAlert, LoanSheet};
use base::convert::parse_subject;
use base::error::Result;
use print::values;
use systems::credit::records::LoanStep;
use systems::credit::view::LoanStage;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::Row;
use workspace::hooks::home_entries::{MAX_OPEN_SUBJECTS, entry_with_party, home_entry, open_rows, read_or_mark};
use workspace::hooks::home_types::Home;
use workspace::hooks::system::HomeColumn::{self, Now, Waiting, Watch};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, rows};
use workspace::reads::if_here;

/// Days before an instalment from which its borrower is reminded, and for which a cancellation is shown.
const NOTICE_DAYS: i64 = 7;
/// The newest cancelled loans that are examined.
const MAX_CANCELLED: u32 = 20;

/// A message code, its column and its amount.
type Line = (&'static str, HomeColumn, i64);

pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let pending = PendingView::new(workspace);
    for row in open_rows(workspace, &["loan"], MAX_OPEN_SUBJECTS, home)? {
        let loan = if_here(loan::read(&pending, &parse_subject(&row.subject)?));
        let Some(loan) = read_or_mark(loan, Some(&row), home)?.flatten() else {
            continue;
        };
        for (code, column, amount) in loan_lines(workspace, &row, &loan) {
            let mut line = entry_with_party(code, &row, row.due.clone(), row.other.clone().unwrap_or_default());
            let currency = loan
                .sheet
                .schedule
                .as_ref()
                .map(|schedule| schedule.amount.currency.clone());
            let money = currency.map(|currency| values::money(&Money { amount, currency }));
            line.names.insert("amount".to_owned(), money.unwrap_or_default());
            match column {
                Now => home.now.push(line),
                Waiting => home.waiting.push(line),
                Watch => home.watch.push(line),
            }
        }
    }
    add_cancellations(&pending, home)?;
    add_alerts(&pending, home)
}

fn loan_lines(workspace: &Workspace, row: &Row, loan: &Loan) -> Vec<Line> {
    let (state, sheet) = (&loan.state, &loan.sheet);
    let lends = state.lender == PartyRef::Party(workspace.party());
    let can = |step: LoanStep| sheet.steps.contains(&step);
    let principal = sheet.schedule.as_ref().map_or(0, |schedule| schedule.amount.amount);
    let is_offered = state.stage == LoanStage::Proposed && Some(workspace.clock.now()) <= state.until;
    let unpaid = if lends {
        sheet.overdue
    } else {
        sheet.overdue - sheet.reported
    };
    let days_left = row
        .due
        .as_deref()
        .map(|due| (days::day_of_text(due) - days::today(workspace)).num_days());
    let is_due_soon = state.is_outstanding() && days_left.is_some_and(|days| (0..=NOTICE_DAYS).contains(&days));
    let next = next_amount(sheet) - sheet.reported;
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
    let lines = lines.into_iter().filter(|line| line.0);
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

/// Tells us for some days that the other side has declined or called off a loan.
fn add_cancellations(pending: &PendingView<'_>, home: &mut Home) -> Result<()> {
    let (workspace, us) = (pending.workspace, pending.workspace.party());
    let mut rows = rows::newest_with_outbox(workspace, &["loan"], "cancelled", MAX_CANCELLED)?;
    rows.retain(|row| (days::today(workspace) - days::day_of_text(&row.at)).num_days() <= NOTICE_DAYS);
    for row in rows {
        let Some(found) = pending.find(&parse_subject(&row.subject)?)? else {
            continue;
        };
        let is_side = found.entry.state.links().contains(&ledger::Subject::party(&us));
        if is_side
            && found
                .records
                .last()
                .is_some_and(|last| *last.stored.record.party() != us)
        {
            let other = row.other.clone().unwrap_or_default();
            home.watch
                .push(entry_with_party("loan-cancelled", &row, Some(row.at.clone()), other));
        }
    }
    Ok(())
}

/// Arrears, calls and contests have entries of their own.
fn add_alerts(pending: &PendingView<'_>, home: &mut Home) -> Result<()> {
    let workspace = pending.workspace;
    let (book, has_limits) = book::read_for_alerts(pending)?;
    let is_unchecked = book
        .exposures
        .iter()
        .any(|exposure| book::is_unchecked(&book, exposure));
    if is_unchecked || (!has_limits && !book.positions.is_empty()) {
        home.watch.push(home_entry("lending-limits-unchecked", None, None, &[]));
    }
    for position in book.positions.iter().filter(|position| position.r#type != "loan") {
        for alert in &position.alerts {
            let code = match alert {
                LendingAlert::Return => "lending-return",
                LendingAlert::Dispute => "lending-dispute",
                LendingAlert::Recall => "lending-recall",
                LendingAlert::Arrears | LendingAlert::Limit | LendingAlert::Called => continue,
            };
            let row = names::row(workspace, &parse_subject(&position.subject)?)?;
            home.watch
                .push(entry_with_party(code, &row, None, position.borrower.name.clone()));
        }
    }
    for exposure in book.exposures.iter().filter(|exposure| exposure.exceeds_with(0)) {
        let row = names::row(workspace, &names::subject_of(&exposure.firm.id))?;
        let mut line = entry_with_party("lending-limit", &row, None, exposure.firm.name.clone());
        for (name, amount) in [
            ("amount", exposure.total),
            ("limit", exposure.limit.unwrap_or_default()),
        ] {
            let currency = exposure.currency.clone();
            line.names
                .insert(name.to_owned(), values::money(&Money { amount, currency }));
        }
        home.watch.push(line);
    }
    Ok(())
}
