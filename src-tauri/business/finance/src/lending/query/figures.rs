//! The amount, balance and arrears of a financing, a loan or a guarantee, whichever side reads it.

use super::guarantee::Guarantee;
use super::{amount_of, balance, days_after, guarantee, loan};
use crate::lending::types::FinanceBalance;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use systems::RowStatus;
use systems::credit::view::{FinanceStage, LoanStage};
use systems::shared::money::{Bps, Money};
use systems::view::{FinanceView, GuaranteeView, Row};
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{days, views};
use workspace::reads::or_mark_row_unreadable;

/// A financing, loan or guarantee in money, as far as this device can read it.
pub struct Figures {
    pub view: View,
    /// The invoice's amount, the principal, or the guarantee's cap.
    pub amount: Option<Money>,
    /// Whether the lender or guarantor is bound and not yet released.
    pub is_open: bool,
    /// Whether the lender has yet to pay out what is agreed.
    pub awaits_payout: bool,
    /// What the lender or guarantor has at risk while the position is open.
    pub outstanding: Option<Money>,
    pub days_late: u32,
    /// For each payment that was made, how many days late it was.
    pub repaid: Vec<u32>,
    /// The due days of the payments that are owed, the earliest first.
    pub unpaid: Vec<NaiveDate>,
    /// Of a financing whose advance is paid out.
    pub balance: Option<FinanceBalance>,
    pub loan: Option<loan::Loan>,
    pub guarantee: Option<Guarantee>,
}

fn with_amount(money: Option<&Money>, amount: impl FnOnce(i64) -> i64) -> Option<Money> {
    money.map(|money| Money {
        amount: amount(money.amount),
        currency: money.currency.clone(),
    })
}

/// `None` unless both are known in one currency.
fn sum(one: Option<Money>, other: Option<Money>) -> Option<Money> {
    let mut total = one?;
    let other = other.filter(|other| other.currency == total.currency)?;
    total.amount = total.amount.saturating_add(other.amount);
    Some(total)
}

/// `None` for a subject that is not held.
pub fn read(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Figures>> {
    let Some(found) = pending.find(subject)? else {
        return Ok(None);
    };
    let view = views::build_view(pending, subject, &found.entry, &found.records)?;
    view.map_or(Ok(None), |view| build(pending, subject, &found, &view))
}

pub(crate) fn build(
    pending: &PendingView<'_>,
    subject: &Subject,
    found: &PendingSubject,
    view: &View,
) -> Result<Option<Figures>> {
    let Some(first) = found.records.first() else {
        return Ok(None);
    };
    let stated = amount_of(pending.workspace, &first.stored.record.id())?.filter(|money| money.amount > 0);
    let mut figures = Figures {
        view: view.clone(),
        amount: stated,
        is_open: false,
        awaits_payout: false,
        outstanding: None,
        days_late: 0,
        repaid: Vec::new(),
        unpaid: Vec::new(),
        balance: None,
        loan: None,
        guarantee: None,
    };
    match view {
        View::Finance(finance) => figures.add_finance(pending.workspace, finance, &found.records)?,
        View::Guarantee(guarantee) => figures.add_guarantee(guarantee, guarantee::build(pending, subject, found)?),
        View::Loan(_) => figures.add_loan(loan::build(pending.workspace, subject, found)?),
        _ => return Ok(None),
    }
    if !figures.is_open {
        figures.outstanding = None;
    }
    Ok(Some(figures))
}

/// The latest day of any confirmed payment. Part payments may have been confirmed out of order.
fn last_payment_day(records: &[DecodedRecord]) -> Option<NaiveDate> {
    let days = records.iter().filter_map(|decoded| match &decoded.payload {
        Payload::PaymentConfirmed(record) => Some(days::day_of_event(&record.at)),
        _ => None,
    });
    days.max()
}

impl Figures {
    /// At risk is the advance, less what the buyer has paid to the lender.
    fn add_finance(&mut self, workspace: &Workspace, view: &FinanceView, records: &[DecodedRecord]) -> Result<()> {
        let is_paid_out = matches!(view.stage, FinanceStage::Sent | FinanceStage::Drawn);
        self.awaits_payout = view.stage == FinanceStage::Pledged;
        self.is_open = is_paid_out || self.awaits_payout;
        if let Some(invoiced) = &self.amount {
            self.balance = balance::build(workspace, view, records, invoiced)?;
        }
        // Once an offer is accepted, it is the view's first.
        let advance = view.offers.first().map_or(Bps(0), |offer| offer.advance);
        // Without a balance nothing has been received; with one, `None` means that a payment is unreadable.
        let received = self.balance.as_ref().map_or(Some(0), |balance| balance.received);
        self.outstanding = received.and_then(|received| {
            with_amount(self.amount.as_ref(), |whole| {
                advance.of(whole).saturating_sub(received).max(0)
            })
        });
        // A financing ends with the seller's repayment, or with the buyer's last payment of the invoice.
        let repaid_on = records.iter().rev().find_map(|decoded| match &decoded.payload {
            Payload::FinanceRepaid(record) => Some(days::day_of_event(&record.at)),
            Payload::PaymentConfirmed(record) if record.whole => last_payment_day(records),
            _ => None,
        });
        let Some(due) = view.due.as_deref().map(days::day_of_text) else {
            return Ok(());
        };
        if is_paid_out {
            self.days_late = days_after(due, days::today(workspace));
            self.unpaid.push(due);
        }
        self.repaid.extend(repaid_on.map(|day| days_after(due, day)));
        Ok(())
    }

    /// At risk is what can be called, what is called and unpaid, and what is paid and not recovered.
    fn add_guarantee(&mut self, view: &GuaranteeView, guarantee: Guarantee) {
        let calls = &guarantee.sheet.calls;
        // The contract's value as of the calls comes before our own, so that all three firms count alike.
        let stated = calls.iter().rev().find_map(|call| call.value.as_ref());
        let value = stated.or(guarantee.sheet.own_value.as_ref());
        let claims = calls.iter().filter(|call| !call.is_closed).map(|call| &call.claim);
        let debts = claims.chain(calls.iter().filter_map(|call| call.recourse.as_ref()));
        let mut parts = Vec::from_iter(debts.filter(|debt| debt.is_open()).map(|debt| debt.open.clone()));
        if view.left > Bps(0) {
            parts.push(with_amount(value, |value| view.left.of(value)));
        }
        self.is_open = !parts.is_empty();
        self.amount = with_amount(value, |value| view.cap.of(value));
        self.outstanding = parts.into_iter().reduce(sum).flatten();
        self.guarantee = Some(guarantee);
    }

    fn add_loan(&mut self, loan: loan::Loan) {
        self.awaits_payout = loan.state.stage == LoanStage::Agreed;
        self.is_open = loan.state.is_outstanding() || self.awaits_payout;
        self.days_late = loan.sheet.days_late;
        if let Some(schedule) = &loan.sheet.schedule {
            self.outstanding = with_amount(Some(&schedule.amount), |_| loan.sheet.principal_open);
            for line in &schedule.lines {
                if line.paid == line.amount() {
                    self.repaid.push(line.days_late);
                } else if loan.state.is_outstanding() {
                    self.unpaid.extend(line.day.parse::<NaiveDate>().ok());
                }
            }
        }
        self.loan = Some(loan);
    }
}

/// Sets the status of a request for finance. A lender sees only its own answer, and the seller sees whether any offer
/// is open. A request has lapsed once its invoice is paid, due or pledged under another request.
pub fn mark_answered(pending: &PendingView<'_>, row: &mut Row) -> Result<()> {
    if !row.is_a(SubjectType::Finance) {
        return Ok(());
    }
    let state = or_mark_row_unreadable(pending.state(&row.subject), row)?;
    let Some(State::Finance(finance)) = state.as_deref() else {
        return Ok(());
    };
    let us = pending.workspace.party();
    let now = pending.workspace.clock.now();
    let is_seller = row.subject.owner() == Some(us);
    let mut offers = finance.offers.iter();
    let is_offered = offers.any(|offer| now <= offer.until && (is_seller || offer.lender == us));
    let invoice = or_mark_row_unreadable(pending.state(&finance.invoice), row)?;
    let obstacle = invoice
        .as_deref()
        .and_then(State::invoice)
        .and_then(|invoice| invoice.financing_obstacle(now));
    if finance.declined.contains(&us) {
        row.set_status(RowStatus::Declined);
    } else if obstacle.is_some() && row.has_status(FinanceStage::Asked) {
        row.set_status(RowStatus::Lapsed);
    } else if is_offered && finance.stage == FinanceStage::Asked {
        row.set_status(RowStatus::Offered);
    }
    Ok(())
}
