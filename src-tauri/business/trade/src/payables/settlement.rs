//! Says how far a purchase is invoiced and paid by our own books, whichever way its invoices came.

use super::types::{Payable, PayableShare, PayableSource};
use crate::billing::query::book::OrderBook;
use crate::billing::query::order::order_balance;
use crate::billing::types::OrderSettlement;
use crate::pricing::apportion;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::money::Money;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;

/// Whether an invoice still bills its goods. Only a full credit lets them be invoiced again.
const fn stands(invoice: &Payable) -> bool {
    invoice.credited < invoice.total
}

/// The sum of the invoices that the order's own balance lacks, such as typed ones. `None` if one of them is in another
/// currency, or its share of the order is unknown.
fn charged(book: &OrderBook, invoices: &[Payable], currency: &str) -> Option<i64> {
    let mut sum = 0_i64;
    for invoice in invoices.iter().filter(|invoice| stands(invoice)) {
        // The balance has only a member's ledger invoices that were issued on this very order.
        let is_on_order = book.invoices.iter().any(|sheet| sheet.number == invoice.number);
        if invoice.source != PayableSource::Ledger || !is_on_order {
            let share = invoice.shares.iter().find(|share| share.order == book.subject)?;
            if invoice.currency != currency {
                return None;
            }
            sum = sum.saturating_add(share.amount?);
        }
    }
    Some(sum)
}

/// What was invoiced of a purchase before it was imported, in minor units.
#[derive(Default)]
pub(crate) struct InvoicedBefore {
    /// The value of the quantities that the import stated as invoiced.
    pub total: i64,
    /// The part for which we also have the invoices: those that are older than the import.
    pub entered: i64,
}

impl InvoicedBefore {
    pub(crate) fn of(pending: &PendingView<'_>, book: &OrderBook, invoices: &[Payable]) -> Result<Self> {
        let Some(part) = &book.invoiced_before else {
            return Ok(Self::default());
        };
        let history = pending.history(&book.subject)?;
        let first = history.first().ok_or(ErrorCode::DetailsNotHere)?;
        let imported = days::day_of(days::signed_at(&first.stored)).to_string();
        let orders = BTreeSet::from([book.subject.clone()]);
        let is_older = |invoice: &&Payable| invoice.day < imported && invoice.currency == part.calculation.currency;
        let older = invoices.iter().filter(is_older);
        let entered = older.fold(0_i64, |sum, invoice| {
            sum.saturating_add(share_of(invoice, &orders, invoice.total))
        });
        Ok(Self {
            total: part.total(),
            entered: entered.min(part.total()),
        })
    }
}

/// `None` if the subject is no order, or this device lacks an amount.
pub(crate) fn settlement(
    workspace: &Workspace,
    order: &Subject,
    invoices: &[Payable],
) -> Result<Option<OrderSettlement>> {
    if !order.is_a(SubjectType::Order) || invoices.iter().any(|invoice| invoice.is_incomplete) {
        return Ok(None);
    }
    let pending = workspace.pending();
    let Some(book) = OrderBook::find(&pending, order)? else {
        return Ok(None);
    };
    let mut found = OrderSettlement::default();
    // Whether the invoices bill the whole purchase. Where amounts cannot be compared, full delivery stands in for that.
    let mut is_covered = book.view.complete;
    if let Some(balance) = order_balance(&pending, &book)?
        && let Some(amount) = charged(&book, invoices, &balance.currency)
    {
        // The order's balance already deducts what was invoiced before the import, so that must not count twice.
        let amount = amount - InvoicedBefore::of(&pending, &book, invoices)?.entered;
        found.uninvoiced = Some((balance.uninvoiced - amount).max(0));
        // A supplier need not charge for a surplus.
        is_covered = amount >= balance.total.min(balance.uninvoiced);
    }
    found.is_paid = is_covered && invoices.iter().any(stands);
    let today = days::today(workspace).to_string();
    for invoice in invoices {
        let share = Money {
            amount: open_share(invoice, order),
            currency: invoice.currency.clone(),
        };
        found.add_invoice(&invoice.number, share, invoice.due < today);
    }
    Ok(Some(found))
}

/// The part of what is open that falls on a purchase, by what the invoice asks for it after the credit notes.
fn open_share(invoice: &Payable, order: &Subject) -> i64 {
    let share = invoice.shares.iter().find(|share| share.order == *order);
    match share.and_then(|share| share.amount.zip(share.credit)) {
        Some((billed, credit)) if invoice.total > credit.on_invoice => {
            let own = (billed - credit.on_purchase).max(0);
            let others = (invoice.total - credit.on_invoice - own).max(0);
            apportion(invoice.open, &[own, others])[0]
        }
        _ => share_of(invoice, &BTreeSet::from([order.clone()]), invoice.open),
    }
}

/// The part of an invoice's `amount` that falls on these purchases.
pub(crate) fn share_of(invoice: &Payable, orders: &BTreeSet<Subject>, amount: i64) -> i64 {
    let weights: Option<Vec<i64>> = invoice.shares.iter().map(|share| share.amount).collect();
    let Some(mut weights) = weights.filter(|weights| !weights.is_empty()) else {
        return amount;
    };
    // It may also bill a purchase whose file has not come.
    let known: i64 = weights.iter().sum();
    weights.push((invoice.total - known).max(0));
    let is_meant = |share: &PayableShare| orders.contains(&share.order);
    let parts = invoice.shares.iter().zip(apportion(amount, &weights));
    parts.filter(|(share, _)| is_meant(share)).map(|(_, part)| part).sum()
}
