//! Sums what an order has invoiced and received in advance.

use super::bank::bank_of_order;
use super::book::{OrderBook, deposits_of, signed_parts};
use super::invoice::MAX_BILLED;
use super::{invoice_sheet, pro_rata, rejected};
use crate::billing::roles::FINANCING_ASKED;
use crate::billing::types::{BillingPage, InvoiceSheet, InvoiceSplit, OrderBalance};
use crate::packing::query::orders_of;
use crate::sales::query::{prices_and_terms, scheduled_payments};
use crate::sales::types::PaymentTrigger;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use systems::contracts::records::{ClauseAmount, Condition, Side};
use systems::shared::context::type_of;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

/// What was settled under an order's contract and comes off its invoices.
#[derive(Default)]
pub(crate) struct ContractAmounts {
    /// The buyer's deposits.
    pub(crate) deposits: i64,
    /// The seller's penalties, except those for goods that are not billed anyway.
    pub(crate) penalties: i64,
}

pub(crate) fn contract_amounts(pending: &PendingView<'_>, order: &OrderView, total: i64) -> Result<ContractAmounts> {
    let mut amounts = ContractAmounts::default();
    let contract = order.contract.as_deref().map(parse_subject).transpose()?;
    let Some(Some(View::Contract(view))) = contract.map(|contract| pending.view(&contract)).transpose()? else {
        return Ok(amounts);
    };
    for one in &view.clauses {
        let is_proportional = matches!(one.clause.owes, ClauseAmount::InProportion { .. });
        match (matches!(one.clause.when, Condition::Due { .. }), one.clause.debtor()) {
            (true, Side::Buyer) => amounts.deposits += one.met.of(total),
            (false, Side::Seller) if !is_proportional => amounts.penalties += one.met.of(total),
            _ => {}
        }
    }
    Ok(amounts)
}

/// Goods and freight on an invoice, less those credited; of one without lines, its amount less all credits.
fn invoiced_by(sheet: &InvoiceSheet) -> i64 {
    if sheet.billed.is_none() {
        let balance = sheet.balance.as_ref();
        return balance.map_or(0, |balance| balance.amount - balance.credited);
    }
    let parts = signed_parts(sheet).map(|(sign, part)| sign * (part.goods() + part.freight));
    parts.sum()
}

/// An order's balance; `None` if we do not read its prices.
pub(crate) fn order_balance(pending: &PendingView<'_>, book: &OrderBook) -> Result<Option<OrderBalance>> {
    let Some(record) = book.view.prices.as_ref().and_then(|id| id.parse::<Hash>().ok()) else {
        return Ok(None);
    };
    let (prices, terms) = prices_and_terms(pending.workspace, &record, book.view.lines.len())?;
    let Some(prices) = prices.filter(|prices| prices.total() <= MAX_BILLED) else {
        return Ok(None);
    };
    let total = prices.total();
    let schedule = scheduled_payments(&terms.schedule.unwrap_or_default(), Some(total));
    let sum_of = |is_counted: fn(PaymentTrigger) -> bool| -> i64 {
        let counted = schedule.iter().filter(|part| is_counted(part.instalment.due));
        counted.filter_map(|part| part.amount).sum()
    };
    let deposits = deposits_of(pending, &book.view, &prices.currency)?;
    let is_incomplete = deposits.is_incomplete || book.invoices.iter().any(|sheet| sheet.is_incomplete.is_some());
    let deposits: Vec<_> = deposits.lines.into_iter().map(|(_, line)| line).collect();
    let received: i64 = deposits.iter().map(|line| line.amount + line.transfer.charges).sum();
    let parts = book.invoices.iter().flat_map(signed_parts);
    let deposit_agreed = sum_of(|due| due == PaymentTrigger::Deposit);
    let deposit_received = received + contract_amounts(pending, &book.view, total)?.deposits;
    let invoiced: i64 = book.invoices.iter().map(invoiced_by).sum();
    let balances = || book.invoices.iter().filter_map(|sheet| sheet.balance.as_ref());
    // The deposit is due first, so the first money that comes for the order is the deposit.
    let missing = (deposit_agreed - deposit_received).max(0);
    let deposit_late = balances().map(|one| one.paid).sum::<i64>().clamp(0, missing);
    let owed = (total - invoiced).max(0) + balances().map(|one| one.open.max(0)).sum::<i64>();
    Ok(Some(OrderBalance {
        total,
        invoiced,
        deposit_agreed,
        deposit_late,
        deposit_open: (missing - deposit_late).min(owed),
        advance_agreed: sum_of(PaymentTrigger::is_advance),
        deposit_received,
        deposit_used: parts.map(|(sign, part)| sign * part.deposit).sum(),
        deposits,
        currency: prices.currency,
        is_incomplete: is_incomplete.then_some(true),
    }))
}

/// An invoice's deposit and balance; `None` if no deposit falls on it.
fn split_of(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Option<InvoiceSplit>> {
    let book = OrderBook::find(pending, &parse_subject(&sheet.order)?)?;
    let order = book.map(|book| order_balance(pending, &book)).transpose()?.flatten();
    let Some((order, sums)) = order.zip(sheet.balance.as_ref()).filter(|_| !sheet.cancelled) else {
        return Ok(None);
    };
    let set_off = sums.total - sums.amount;
    let share = pro_rata(order.deposit_agreed, invoiced_by(sheet), order.total).min(sums.total);
    let unmet = order.deposit_open + order.deposit_late.min(sums.paid);
    let asked = (share - set_off).min(unmet).max(0);
    Ok((set_off + asked > 0).then_some(InvoiceSplit {
        deposit: set_off + asked,
        deposit_open: (asked - sums.paid).min(sums.open).max(0),
        balance: sums.amount - asked,
    }))
}

/// Drops the lines, which lists do not show.
pub(super) fn without_lines(mut sheet: InvoiceSheet) -> InvoiceSheet {
    sheet.billed = None;
    sheet.credit_notes.clear();
    sheet
}

/// The money side of an order, shipment or invoice.
pub(crate) fn billing_page(workspace: &Workspace, subject: &str) -> Result<BillingPage> {
    let subject = &parse_subject(subject)?;
    let pending = PendingView::new(workspace);
    let (mut order, mut bank, mut split, mut invoices) = (None, None, None, Vec::new());
    match type_of(subject) {
        "invoice" => {
            let sheet = invoice_sheet(workspace, subject)?;
            bank.clone_from(&sheet.bank);
            split = split_of(&pending, &sheet)?;
            invoices.push(sheet);
        }
        "order" => {
            let book = OrderBook::read(&pending, subject)?;
            (order, bank) = (order_balance(&pending, &book)?, bank_of_order(workspace, subject)?);
            invoices.extend(book.invoices.into_iter().map(without_lines));
        }
        "shipment" => {
            for of in orders_of(workspace, subject)? {
                if let Some(book) = OrderBook::find(&pending, &of)? {
                    invoices.extend(book.invoices_of(subject.as_str()).cloned().map(without_lines));
                }
            }
        }
        _ => return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject)),
    }
    let billed = invoices
        .iter()
        .map(|sheet| sheet.subject.clone())
        .chain([subject.to_string()]);
    Ok(BillingPage {
        rejected: rejected::count(workspace, billed.collect(), None)?,
        order,
        invoices,
        split,
        financing_request: financing_request(&pending, subject)?,
        bank,
    })
}

/// An invoice's state learns of its financing only with the pledge.
fn financing_request(pending: &PendingView<'_>, invoice: &Subject) -> Result<Option<String>> {
    if type_of(invoice) != "invoice" {
        return Ok(None);
    }
    let request = FINANCING_ASKED.first(pending.workspace, invoice.as_str())?;
    Ok(request.map(|request| request.to_string()))
}
