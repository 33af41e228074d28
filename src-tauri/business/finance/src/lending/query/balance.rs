//! What do seller and lender owe each other under a financing? The seller is due what the lender has received from the
//! buyer and as repayment, less the advance and the fee. A negative balance is the seller's debt.
//!
//! A lender cannot read the invoice's sheet, so the buyer's payments are summed from the confirmations in the
//! financing's history. If one amount is unreadable, the balance is unknown.

use super::amount_of;
use crate::lending::types::FinanceBalance;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use systems::credit::view::FinanceStage;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::money::Money;
use systems::view::FinanceView;
use trade::billing::query::invoice::AMOUNT_FIELD;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;

/// `None` before the advance is paid out, and for a reader who does not know the invoice's amount.
pub(crate) fn read(pending: &PendingView<'_>, finance: &Subject) -> Result<Option<FinanceBalance>> {
    Ok(super::figures::read(pending, finance)?.and_then(|figures| figures.balance))
}

/// `None` before the advance is paid out.
pub(super) fn build(
    workspace: &Workspace,
    view: &FinanceView,
    records: &[DecodedRecord],
    invoiced: &Money,
) -> Result<Option<FinanceBalance>> {
    use FinanceStage::{Drawn, Repaid, Sent};
    // At these stages the view's first offer is the accepted one.
    let (Sent | Drawn | Repaid, Some(offer)) = (view.stage, view.offers.first()) else {
        return Ok(None);
    };
    let mut balance = FinanceBalance {
        currency: invoiced.currency.clone(),
        invoiced: invoiced.amount,
        advance: offer.advance.of(invoiced.amount),
        fee: offer.fee.of(invoiced.amount),
        received: received(workspace, records, invoiced)?,
        repaid: Some(0),
        to_seller: None,
    };
    let is_repayment = |decoded: &DecodedRecord| matches!(decoded.payload, Payload::FinanceRepaid(_));
    if records.iter().any(is_repayment) {
        // A repayment counts as all that the seller still owed.
        balance.repaid = balance.after_payment(0).map(|to_seller| (-to_seller).max(0));
    }
    balance.to_seller = balance.after_payment(0);
    Ok(Some(balance))
}

impl FinanceBalance {
    /// What is due to the seller once the lender has received `more`; negative if the seller owes it.
    pub(crate) fn after_payment(&self, more: i64) -> Option<i64> {
        let taken_in = self.received?.saturating_add(self.repaid?).saturating_add(more);
        Some(taken_in.saturating_sub(self.advance + self.fee))
    }
}

/// The buyer's payments that the lender has confirmed. `None` if one is not known here.
fn received(workspace: &Workspace, records: &[DecodedRecord], invoiced: &Money) -> Result<Option<i64>> {
    let mut total = 0_i64;
    let mut seen = BTreeSet::new();
    for decoded in records.iter().filter(|decoded| seen.insert(decoded.stored.record.id())) {
        let Payload::PaymentConfirmed(confirmed) = &decoded.payload else {
            continue;
        };
        let record = &decoded.stored.record;
        let stated = amount_of(workspace, &record.id())?;
        // The record has an amount, but this computer cannot read it.
        if stated.is_none() && record.commits().iter().any(|field| field.name == AMOUNT_FIELD) {
            return Ok(None);
        }
        let Some(amount) = confirmed_amount(workspace, confirmed, stated, invoiced, total)? else {
            return Ok(None);
        };
        total = total.saturating_add(amount);
    }
    Ok(Some(total))
}

/// The amount that a confirmation adds to the `before` already received, or `None` if that is unknown.
///
/// If it states no amount, it confirms the buyer's report, or all that is open if it settles the invoice. If it does
/// both and the two amounts differ, the amount is unknown.
pub(crate) fn confirmed_amount(
    workspace: &Workspace,
    confirmed: &PaymentConfirmed,
    stated: Option<Money>,
    invoiced: &Money,
    before: i64,
) -> Result<Option<i64>> {
    let amount = |money: Money| (money.currency == invoiced.currency).then_some(money.amount);
    if let Some(stated) = stated {
        return Ok(amount(stated));
    }
    let reported = confirmed
        .payment
        .map_or(Ok(None), |report| amount_of(workspace, &report))?;
    let reported = reported.and_then(amount);
    if !confirmed.whole {
        return Ok(reported);
    }
    let open = invoiced.amount.saturating_sub(before).max(0);
    Ok(reported.is_none_or(|reported| reported == open).then_some(open))
}
