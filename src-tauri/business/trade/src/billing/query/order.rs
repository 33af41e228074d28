//! Sums what an order has invoiced, has left to invoice and has received in advance, and builds the billing page. A
//! *part* is what an invoice (sign 1) or credit note (sign −1) bills of the order. A shipment is *counted* once the
//! buyer has recorded what arrived. A sheet without `billed` is an invoice that states only an amount.

use super::bank::bank_of_order;
use super::book::{OrderBook, calculations, deposits_of, signed_parts};
use super::returned::{order_returns, unbilled_returns, value_of};
use super::{invoice_sheet, rejected};
use crate::billing::billed::{Goods, add_goods, millionths, same_line};
use crate::billing::roles::{FINANCING_ASKED, REPLACES};
use crate::billing::types::{
    BilledPart, BillingPage, InvoiceSheet, InvoiceSplit, MAX_BILLED, OrderBalance, OrderSettlement,
};
use crate::orders::query::{calculation_of, prices_and_terms, scheduled_payments};
use crate::orders::types::PaymentTrigger;
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::{Calculation, Part, Pricing, apportion};
use crate::shipments::shipped::awaiting_departure;
use crate::shipments::{orders_of, shipped_of};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use systems::contracts::records::{Condition, Side};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

/// The buyer's deposits that were settled under an order's contract.
fn contract_deposits(pending: &PendingView<'_>, order: &OrderView, total: i64) -> Result<i64> {
    let contract = order.contract.as_ref().map(|contract| pending.view(contract));
    let Some(Some(View::Contract(view))) = contract.transpose()? else {
        return Ok(0);
    };
    let of_buyer = view.clauses.iter().filter(|term| term.clause.debtor() == Side::Buyer);
    // A contract states a deposit as a clause of the buyer that falls due without any breach.
    let deposits = of_buyer.filter(|term| matches!(term.clause.when, Condition::Due { .. }));
    Ok(deposits.map(|deposit| deposit.met.of(total)).sum())
}

/// What an invoice bills of an order, less its credit notes. An invoice without lines counts with its amount.
fn invoiced_by(sheet: &InvoiceSheet, order: &Subject) -> i64 {
    if sheet.billed.is_none() {
        let balance = sheet.balance.as_ref();
        return balance.map_or(0, |balance| share_of(sheet, order, balance.amount - balance.credited));
    }
    signed_parts(sheet, order)
        .map(|(sign, part)| sign * part.calculation.total)
        .sum()
}

/// An order's share of what is paid or open on an invoice, by what the invoice asks for each of its orders.
pub(super) fn share_of(sheet: &InvoiceSheet, order: &Subject, amount: i64) -> i64 {
    if sheet.more_orders.is_empty() {
        return amount;
    }
    let payable = |order: &Subject| {
        signed_parts(sheet, order)
            .map(|(sign, part)| sign * (part.total() - part.deposit))
            .sum::<i64>()
    };
    let shares = apportion(amount, &sheet.orders().map(payable).collect::<Vec<_>>());
    sheet
        .orders()
        .zip(shares)
        .find(|(other, _)| *other == order)
        .map_or(0, |(_, share)| share)
}

/// What the goods that are not invoiced yet will cost at the order's prices.
fn value_left(whole: &Calculation, parts: &[(i64, BilledPart)]) -> Result<i64> {
    let earlier = calculations(parts);
    let lines = whole.lines.iter().zip(whole.covered(&earlier));
    let left: Vec<i64> = lines
        .map(|(line, covered)| millionths(&line.quantity).saturating_sub(covered).max(0))
        .collect();
    let rest = whole.part(Part {
        quantities: &left,
        earlier: &earlier,
        ..Part::default()
    })?;
    Ok(if rest.lines.is_empty() { 0 } else { rest.total })
}

/// What is left to invoice if no further goods leave: the delivered goods that are not invoiced yet and, if anything
/// was delivered of an order that still stands, the rest of the fees. Once the buyer has counted every shipment, its
/// counts say what was delivered; until then the packing lists do.
pub(crate) fn final_rest(workspace: &Workspace, book: &OrderBook, whole: &Calculation) -> Result<Calculation> {
    let view = &book.view;
    let parts = book.settled_parts();
    let mut left = Goods::new();
    let is_counted = view.shipments.iter().all(|shipment| shipment.counted);
    let shipped = shipped_of(workspace, view)?;
    // The packed goods of a closed order still leave; those of a cancelled one stay.
    let staying = match view.stage {
        OrderStage::Cancelled => awaiting_departure(workspace, view, &shipped)?,
        _ => vec![0; view.lines.len()],
    };
    for ((line, packed), stays) in view.lines.iter().zip(&shipped.lines).zip(staying) {
        let delivered = if is_counted {
            millionths(&line.received) - millionths(&line.rejected) + book.opening.delivered(&line.product)
        } else {
            millionths(&packed.shipped) - stays
        };
        add_goods(&mut left, 1, [(line.product.clone(), delivered)]);
    }
    let is_last = !left.is_empty() && view.stage == OrderStage::Agreed;
    add_goods(&mut left, -1, unbilled_returns(book));
    for (sign, part) in &parts {
        add_goods(&mut left, -sign, part.goods());
    }
    let earlier = calculations(&parts);
    let quantities = whole.spread(|product| left.get(product).copied().unwrap_or(0), &earlier);
    whole.part(Part {
        quantities: &quantities,
        earlier: &earlier,
        is_last,
        fees: &[],
    })
}

/// Whether a supplier without a key has delivered all it will, so that our count says what it may bill.
fn is_received_purchase(view: &OrderView) -> bool {
    matches!(view.seller, PartyRef::Partner(_))
        && (view.complete || view.closed)
        && view.shipments.iter().all(|shipment| shipment.counted)
}

const fn has_ended(view: &OrderView) -> bool {
    view.closed || matches!(view.stage, OrderStage::Cancelled | OrderStage::Declined)
}

/// Whether an invoice has changed the order's prices, or the order has changed them since.
fn has_other_prices(book: &OrderBook, agreed: &Calculation, parts: &[(i64, BilledPart)]) -> bool {
    let is_outdated = |billed: &Calculation| {
        billed.lines.iter().any(|line| {
            same_line(agreed, line).is_some_and(|now| {
                now.agreed_price() != line.price_in_unit_of(now)
                    || now.discount_rate != line.discount_rate
                    || now.vat_rate != line.vat_rate
                    || agreed.discount_rate != billed.discount_rate
            })
        })
    };
    // An invoice without lines does not say which goods it bills, so the rest could not be valued anew.
    let has_all_lines = book.invoices.iter().all(|sheet| sheet.billed.is_some());
    parts
        .iter()
        .any(|(_, part)| part.repriced || (has_all_lines && is_outdated(&part.calculation)))
}

/// An order that states no VAT will have its rest invoiced with that of its earlier invoices.
fn with_vat_of_invoices(agreed: Calculation, parts: &[(i64, BilledPart)]) -> Result<Calculation> {
    let vat = parts.iter().rev().find_map(|(_, part)| part.calculation.charged_vat());
    if vat.is_none() || !agreed.taxes.is_empty() {
        return Ok(agreed);
    }
    Pricing {
        vat,
        ..agreed.to_pricing()
    }
    .calculate()
}

/// Whether all that was ordered has left and is counted, so that the buyer's counts say what may be invoiced.
fn is_counted_in_full(workspace: &Workspace, view: &OrderView) -> Result<bool> {
    let is_counted = !view.shipments.is_empty() && view.shipments.iter().all(|shipment| shipment.counted);
    Ok(is_counted && shipped_of(workspace, view)?.is_whole())
}

/// What final credit notes, whose goods are not invoiced again, have taken off the invoiced value.
fn forgone_value(book: &OrderBook) -> i64 {
    let mut value: i64 = book.forgone.iter().map(BilledPart::total).sum();
    for sheet in book.invoices.iter().filter(|sheet| sheet.billed.is_none()) {
        for note in sheet.credit_notes.iter().filter(|note| note.credited.is_final) {
            value += share_of(sheet, &book.subject, note.credited.payable());
        }
    }
    value
}

/// How much of `unbilled`, the order's total less its invoices, will still be invoiced. Goods that were returned, or
/// that will never be delivered, are left out.
fn value_to_invoice(
    workspace: &Workspace,
    book: &OrderBook,
    agreed: impl Fn() -> Result<Calculation>,
    unbilled: i64,
) -> Result<i64> {
    if is_received_purchase(&book.view) {
        return Ok(final_rest(workspace, book, &agreed()?)?.total);
    }
    // No further goods will leave, so only what was delivered can be billed, and never more than the order has left.
    if has_ended(&book.view) || (unbilled > 0 && is_counted_in_full(workspace, &book.view)?) {
        let rest = final_rest(workspace, book, &agreed()?)?;
        let amount_only = book.invoices.iter().filter(|sheet| sheet.billed.is_none());
        let billed: i64 = amount_only.map(|sheet| invoiced_by(sheet, &book.subject)).sum();
        return Ok((rest.total - billed).min(unbilled));
    }
    let returned = unbilled_returns(book);
    if returned.is_empty() {
        return Ok(unbilled);
    }
    Ok(unbilled - value_of(book, &agreed()?, &returned)?)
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
    let schedule = scheduled_payments(terms.schedule.as_deref().unwrap_or_default(), Some(total));
    let sum_of = |is_counted: fn(PaymentTrigger) -> bool| -> i64 {
        let counted = schedule.iter().filter(|part| is_counted(part.instalment.due));
        counted.filter_map(|part| part.amount).sum()
    };
    let deposits = deposits_of(pending, &book.view, &prices.currency)?;
    let is_incomplete = deposits.is_incomplete || book.invoices.iter().any(|sheet| sheet.is_incomplete.is_some());
    let deposits: Vec<_> = deposits.lines.into_iter().map(|(_, line)| line).collect();
    let received: i64 = deposits.iter().map(|line| line.amount + line.transfer.charges).sum();
    let parts = book.settled_parts();
    let order = &book.subject;
    let deposit_agreed = sum_of(|due| due == PaymentTrigger::Deposit);
    let deposit_received = received + contract_deposits(pending, &book.view, total)?;
    let invoiced: i64 = book.invoices.iter().map(|sheet| invoiced_by(sheet, order)).sum();
    let invoiced = invoiced + book.invoiced_before.as_ref().map_or(0, BilledPart::total);
    let forgone = forgone_value(book);
    let agreed = || calculation_of(&book.view, &prices, &terms);
    let as_invoiced = || with_vat_of_invoices(agreed()?, &parts);
    // After a change of prices, what is invoiced keeps its prices and only the rest takes the order's.
    let total = if !parts.is_empty() && has_other_prices(book, &agreed()?, &parts) {
        invoiced + forgone + value_left(&as_invoiced()?, &parts)?
    } else {
        total
    };
    let has_ended = has_ended(&book.view);
    let uninvoiced = value_to_invoice(pending.workspace, book, as_invoiced, total - invoiced - forgone)?;
    let mut paid = 0_i64;
    let mut owed = uninvoiced.max(0);
    // The deposit is due first, so the first money that comes for the order is the deposit.
    let missing = (deposit_agreed - deposit_received).max(0);
    for sheet in &book.invoices {
        let Some(sums) = &sheet.balance else { continue };
        paid += share_of(sheet, order, sums.paid);
        owed += share_of(sheet, order, sums.open.max(0));
    }
    // Payments of invoices make up for a deposit that had not come before them.
    let deposit_late = paid.clamp(0, missing);
    Ok(Some(OrderBalance {
        total,
        ordered: Some(prices.total()).filter(|ordered| *ordered != total),
        invoiced,
        forgone: (forgone != 0).then_some(forgone),
        uninvoiced: uninvoiced.max(0),
        deposit_agreed,
        deposit_late,
        // No deposit is asked of an order that has ended, and never more than the customer still owes.
        deposit_open: (missing - deposit_late).min(if has_ended { 0 } else { owed }),
        advance_agreed: sum_of(PaymentTrigger::is_advance),
        deposit_received,
        deposit_used: parts.iter().map(|(sign, part)| sign * part.deposit).sum(),
        deposits,
        currency: prices.currency,
        is_incomplete: is_incomplete.then_some(true),
    }))
}

/// Divides an invoice into its share of the agreed deposits and the balance; `None` if no deposit falls on it.
fn split_of(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Option<InvoiceSplit>> {
    let Some(sums) = sheet.balance.as_ref().filter(|_| !sheet.cancelled) else {
        return Ok(None);
    };
    let mut share = 0_i64;
    let mut unmet = 0_i64;
    for subject in sheet.orders() {
        let book = OrderBook::find(pending, subject)?;
        let Some(order) = book.map(|book| order_balance(pending, &book)).transpose()?.flatten() else {
            return Ok(None);
        };
        share += pro_rata(order.deposit_agreed, invoiced_by(sheet, subject), order.total).min(sums.total);
        // The deposit that did not come in advance: it is still open, or came as a payment of this invoice.
        unmet += order.deposit_open + order.deposit_late.min(sums.paid);
    }
    let set_off = sums.total - sums.amount;
    // The invoice itself asks for the part of its share that it has not set off and that was not paid in advance.
    let asked = (share.min(sums.total) - set_off).min(unmet).max(0);
    Ok((set_off + asked > 0).then_some(InvoiceSplit {
        deposit: set_off + asked,
        deposit_open: (asked - sums.paid).min(sums.open).max(0),
        balance: sums.amount - asked,
    }))
}

/// Drops the lines, which lists do not show.
pub(crate) fn without_lines(mut sheet: InvoiceSheet) -> InvoiceSheet {
    sheet.billed = None;
    sheet.credit_notes.clear();
    sheet
}

/// The money side of an order, shipment or invoice.
pub(crate) fn billing_page(workspace: &Workspace, subject: &Subject) -> Result<BillingPage> {
    let pending = workspace.pending();
    let mut order = None;
    let mut bank = None;
    let mut split = None;
    let mut invoices = Vec::new();
    let mut returns = None;
    let mut settlement = None;
    match subject.subject_type() {
        SubjectType::Invoice => {
            let sheet = invoice_sheet(workspace, subject)?;
            bank.clone_from(&sheet.bank);
            split = split_of(&pending, &sheet)?;
            invoices.push(sheet);
        }
        SubjectType::Order => {
            let book = OrderBook::read(&pending, subject)?;
            order = order_balance(&pending, &book)?;
            bank = bank_of_order(workspace, subject)?;
            settlement = OrderSettlement::of_sale(&book, order.as_ref());
            returns = order_returns(&pending, &book)?;
            invoices.extend(book.invoices.into_iter().map(without_lines));
        }
        SubjectType::Shipment => {
            for carried_order in orders_of(workspace, subject)? {
                if let Some(book) = OrderBook::find(&pending, &carried_order)? {
                    invoices.extend(book.invoices_of(subject).cloned().map(without_lines));
                }
            }
            let without_order = super::orderless::invoices(&pending, subject)?;
            invoices.extend(without_order.into_iter().map(without_lines));
            let mut seen = std::collections::BTreeSet::new();
            invoices.retain(|sheet| seen.insert(sheet.subject.clone()));
        }
        _ => return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject)),
    }
    let billed = invoices
        .iter()
        .map(|sheet| sheet.subject.clone())
        .chain([subject.clone()]);
    // A void invoice links to the one that replaces it, which is indexed by the void one's seller and number.
    let void = invoices.first().filter(|sheet| sheet.void);
    let replacement = void.map(|void| REPLACES.first(workspace, &format!("{}\n{}", void.seller, void.number)));
    Ok(BillingPage {
        replaced_by: replacement.transpose()?.flatten(),
        rejected: rejected::count(workspace, billed.collect(), None)?,
        order,
        invoices,
        settlement,
        split,
        returns,
        financing_request: financing_request(&pending, subject)?,
        bank,
    })
}

/// The open request to finance an invoice. It comes from the read model, because the invoice's state changes only
/// once the invoice is pledged.
fn financing_request(pending: &PendingView<'_>, invoice: &Subject) -> Result<Option<Subject>> {
    if !invoice.is_a(SubjectType::Invoice) {
        return Ok(None);
    }
    FINANCING_ASKED.first(pending.workspace, invoice.as_str())
}
