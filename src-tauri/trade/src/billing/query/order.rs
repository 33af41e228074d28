//! Sums what an order has invoiced and received in advance, and what a customer owes over all its orders.

use super::bank::bank_of_order;
use super::book::{OrderBook, deposits_of, orders_between, signed_parts};
use super::invoice::MAX_BILLED;
use super::{invoice_sheet, pro_rata, rejected};
use crate::billing::types::{
    BillingPage, CustomerAccount, CustomerBalance, CustomerOrder, InvoiceSheet, InvoiceSplit, OrderBalance,
    PaymentHabit,
};
use crate::packing::query::orders_of;
use crate::sales::query::{prices_and_terms, scheduled_payments};
use crate::sales::types::PaymentTrigger;
use base::convert::{parse_subject, saturating_u32};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::contracts::records::{ClauseAmount, Condition, Side};
use systems::marketplace::state::OrderStage;
use systems::shared::context::type_of;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::rows;
use workspace::query::view_types::View;
use workspace::reads::or_mark_row;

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
fn without_lines(mut sheet: InvoiceSheet) -> InvoiceSheet {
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
    let open = rows::open(pending.workspace, &["finance"], rows::MAX_ROWS_SCANNED)?.rows;
    for row in open.into_iter().filter(|row| row.status == "asked") {
        let state = pending.try_state(&parse_subject(&row.subject)?)?;
        if matches!(state.as_deref(), Some(systems::State::Finance(finance)) if finance.invoice == *invoice) {
            return Ok(Some(row.subject));
        }
    }
    Ok(None)
}

fn balance_in<'a>(balances: &'a mut BTreeMap<String, CustomerBalance>, currency: &str) -> &'a mut CustomerBalance {
    balances.entry(currency.to_owned()).or_insert_with(|| CustomerBalance {
        currency: currency.to_owned(),
        ..CustomerBalance::default()
    })
}

fn habit_of(invoices: &[InvoiceSheet]) -> PaymentHabit {
    let balances = invoices.iter().filter_map(|sheet| sheet.balance.as_ref());
    let paid = balances.filter(|balance| balance.paid_on.is_some());
    let delays: Vec<u64> = paid.map(|balance| balance.days_late.into()).collect();
    let count = delays.len() as u64;
    let mean = (delays.iter().sum::<u64>() + count / 2).checked_div(count);
    PaymentHabit {
        paid: saturating_u32(count),
        on_time: saturating_u32(delays.iter().filter(|days| **days == 0).count() as u64),
        mean_days_late: saturating_u32(mean.unwrap_or_default()),
        most_days_late: saturating_u32(delays.iter().copied().max().unwrap_or_default()),
    }
}

fn balance_and_book(pending: &PendingView<'_>, order: &str) -> Result<Option<(Option<OrderBalance>, OrderBook)>> {
    let Some(book) = OrderBook::find(pending, &parse_subject(order)?)? else {
        return Ok(None);
    };
    Ok(Some((order_balance(pending, &book)?, book)))
}

/// What we have sold to a party or partner, what it owes and how it has paid.
pub fn customer_account(workspace: &Workspace, customer: &str) -> Result<CustomerAccount> {
    let customer = &parse_subject(customer)?;
    let buyer = match (type_of(customer), customer.owner()) {
        ("party", Some(party)) => PartyRef::Party(party),
        ("partner", _) => PartyRef::Partner(customer.clone()),
        _ => return Err(ErrorCode::UnknownSubject.at("subject").with("value", customer)),
    };
    let (pending, mut account, mut balances) =
        (PendingView::new(workspace), CustomerAccount::default(), BTreeMap::new());
    for mut row in orders_between(&pending, &workspace.party(), &buyer)? {
        let Some((balance, book)) = or_mark_row(balance_and_book(&pending, &row.subject), &mut row)? else {
            *account.incomplete.get_or_insert(0) += 1;
            account.orders.push(CustomerOrder { row, balance: None });
            continue;
        };
        let is_incomplete = match &balance {
            Some(order) => order.is_incomplete.is_some(),
            None => book.view.prices.is_some() || book.invoices.iter().any(|sheet| sheet.is_incomplete.is_some()),
        };
        if is_incomplete {
            *account.incomplete.get_or_insert(0) += 1;
        }
        if let Some(order) = &balance {
            let sums = balance_in(&mut balances, &order.currency);
            sums.deposits += order.deposit_received - order.deposit_used;
            if book.view.stage == OrderStage::Agreed {
                sums.uninvoiced += (order.total - order.invoiced).max(0);
            }
        }
        account.orders.push(CustomerOrder { row, balance });
        account.invoices.extend(book.invoices.into_iter().map(without_lines));
    }
    for balance in account.invoices.iter().filter_map(|sheet| sheet.balance.as_ref()) {
        let sums = balance_in(&mut balances, &balance.currency);
        let late = if balance.open > 0 { balance.days_late } else { 0 };
        sums.open += balance.open;
        sums.ageing[late.div_ceil(30).min(4) as usize] += balance.open;
    }
    let is_closed = |sheet: &InvoiceSheet| sheet.balance.as_ref().is_some_and(|balance| balance.open == 0);
    let order = |one: &InvoiceSheet, other: &InvoiceSheet| {
        (is_closed(one), &other.day, &other.made).cmp(&(is_closed(other), &one.day, &one.made))
    };
    account.invoices.sort_by(order);
    let orders = account.orders.iter().map(|order| order.row.subject.clone());
    let billed = orders.chain(account.invoices.iter().map(|sheet| sheet.subject.clone()));
    account.rejected = rejected::count(workspace, billed.collect(), Some(&buyer))?;
    account.habit = habit_of(&account.invoices);
    account.balances = balances.into_values().collect();
    Ok(account)
}
