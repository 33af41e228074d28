//! What seller and lender owe each other under a financing: what the lender has received, less advance and fee.

use super::amount_of;
use crate::lending::types::FinanceBalance;
use base::convert::parse_subject;
use base::error::Result;
use ledger::{Record, Subject};
use std::collections::BTreeSet;
use systems::Payload;
use systems::credit::view::FinanceStage;
use systems::marketplace::records::PaymentConfirmed;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::money::Money;
use systems::view::FinanceView;
use trade::billing::query::invoice::{AMOUNT_FIELD, read_invoice};
use trade::billing::types::InvoiceSheet;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_here;

/// `None` before the advance is paid out, and for a reader who does not know the invoice's amount.
pub(crate) fn read(pending: &PendingView<'_>, finance: &Subject) -> Result<Option<FinanceBalance>> {
    Ok(super::figures::read(pending, finance)?.and_then(|figures| figures.balance))
}

/// `None` before the advance is paid out.
pub(super) fn build(
    pending: &PendingView<'_>,
    view: &FinanceView,
    records: &[DecodedRecord],
    invoiced: &Money,
) -> Result<Option<FinanceBalance>> {
    use FinanceStage::{Drawn, Repaid, Sent};
    let (Sent | Drawn | Repaid, Some(offer)) = (view.stage, view.offers.first()) else {
        return Ok(None);
    };
    let mut balance = FinanceBalance {
        currency: invoiced.currency.clone(),
        advance: offer.advance.of(invoiced.amount),
        fee: offer.fee.of(invoiced.amount),
        received: received(pending, view, records, &invoiced.currency)?,
        repaid: Some(0),
        to_seller: None,
    };
    let is_repayment = |decoded: &DecodedRecord| matches!(decoded.payload, Payload::FinanceRepaid(_));
    if records.iter().any(is_repayment) {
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

/// The buyer's payments that the lender has confirmed, as the invoice counts them. `None` if one is not known here.
fn received(
    pending: &PendingView<'_>,
    view: &FinanceView,
    records: &[DecodedRecord],
    currency: &str,
) -> Result<Option<i64>> {
    let mut seen = BTreeSet::new();
    let mut confirmations = Vec::new();
    for decoded in records {
        if let Payload::PaymentConfirmed(confirmed) = &decoded.payload
            && seen.insert(decoded.stored.record.id())
        {
            confirmations.push((&decoded.stored.record, confirmed));
        }
    }
    if confirmations.is_empty() {
        return Ok(Some(0));
    }
    let sheet = if_here(read_invoice(pending, &parse_subject(&view.invoice)?))?;
    let Some(sheet) = sheet.filter(|sheet| sheet.balance.is_some()) else {
        return Ok(None);
    };
    let mut total = 0_i64;
    for confirmation in confirmations {
        let Some(amount) = confirmed_amount(pending.workspace, &sheet, confirmation, currency)? else {
            return Ok(None);
        };
        total = total.saturating_add(amount);
    }
    Ok(Some(total))
}

/// The money that arrived, so without bank charges, set-offs and what was waived.
fn confirmed_amount(
    workspace: &Workspace,
    sheet: &InvoiceSheet,
    (record, confirmed): (&Record, &PaymentConfirmed),
    currency: &str,
) -> Result<Option<i64>> {
    let stated = amount_of(workspace, &record.id())?.filter(|money| money.currency == currency);
    if stated.is_none() && record.commits().iter().any(|field| field.name == AMOUNT_FIELD) {
        return Ok(None);
    }
    let id = record.id().to_string();
    Ok(match sheet.payments.iter().find(|line| line.record == id) {
        Some(line) if line.transfer.set_off.is_some() => Some(0),
        Some(line) => Some(line.amount),
        // The invoice lists no payment of nothing.
        None if confirmed.whole && sheet.standing == InvoiceStatus::Settled => Some(0),
        None => stated.map(|money| money.amount),
    })
}
