//! Changes, cancels, closes and reopens orders.
//!
//! An order keeps its number, shipments, deposits and invoices, so it is corrected by changes, not by a replacement.
//! A partner *without a key* cannot sign, so our changes apply at once. A member of the ledger must agree to each.

use super::order::{missing, order_changes, other_side, periods_of, with_domestic_vat};
use super::supplier_articles::{self, ChosenArticles};
use crate::billing::query::book::OrderBook;
use crate::billing::query::order::order_balance;
use crate::checks::out_of_bounds;
use crate::consumers;
use crate::dispatches::goods_issue;
use crate::dispatches::goods_issue::types::GoodsIssue;
use crate::orders::query::{TERMS_FIELD, load_order, order_sheet};
use crate::orders::steps::{add_step, has_keyless_side, propose};
use crate::orders::types::{OrderInput, OrderPurpose, OrderSheet, OrderStep};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::Payload;
use systems::marketplace::records::{Change, Line, Periods};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::private::{INTERNAL_NOTE, PARTNER_NOTE, readable_fields};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::Review;

/// The most orders that one review cancels, closes or reopens.
const MAX_ORDERS: usize = 100;

/// A consumer's order is changed on its own page, since a change here would not update the shop's sale.
fn refuse_consumer_order(workspace: &Workspace, view: &OrderView) -> Result<()> {
    match consumers::read(&workspace.pending(), &view.subject)? {
        Some(_) => Err(ErrorCode::ConsumerOwnPage.with("number", &view.number)),
        None => Ok(()),
    }
}

pub(super) fn review_step(
    workspace: &Workspace,
    orders: &[Subject],
    step: OrderStep,
    reason: Option<&str>,
    goods: &BTreeMap<Subject, GoodsIssue>,
) -> Result<Review> {
    if !(1..=MAX_ORDERS).contains(&orders.len()) {
        return Err(out_of_bounds("shared.list-length", "orders", 1, MAX_ORDERS));
    }
    let views: Vec<OrderView> = orders
        .iter()
        .map(|order| load_order(workspace, order))
        .collect::<Result<_>>()?;
    let mut correction = Plan::with_reason(workspace, reason)?;
    let mut warnings = Vec::new();
    for (order, view) in orders.iter().zip(views) {
        let with_number = |error: UserError| error.with("order", &view.number);
        refuse_consumer_order(correction.after(), &view)?;
        add_step(&mut correction, &view, step).map_err(with_number)?;
        // Before a sale is closed, a person says whether goods without a packing list have left the stock.
        if matches!(step, OrderStep::Close) && view.seller == PartyRef::Party(workspace.party()) {
            let answered = goods_issue::ask(&mut correction, order, goods.get(order));
            warnings.extend(answered.map_err(with_number)?);
        }
    }
    let mut review = correction.review()?;
    review.warn(warnings);
    Ok(review)
}

/// Always fails with this code, naming the record that is in the way.
pub(super) fn refuse_for(workspace: &Workspace, record: &str, code: ErrorCode) -> Result<()> {
    let id: Hash = record.parse().map_err(|_| ErrorCode::BadRecord)?;
    Err(Step::read(workspace, &id)?.in_the_way(workspace, code.into())?)
}

/// Requires that the order has no invoice and holds no deposit, which would be left with the wrong customer or
/// currency. Returns whether it ever had either.
pub(super) fn require_no_money(workspace: &Workspace, view: &OrderView) -> Result<bool> {
    let pending = workspace.pending();
    let book = OrderBook::read(&pending, &view.subject)?;
    for (invoice, sheet) in book.view.invoices.iter().zip(&book.invoices) {
        if !sheet.cancelled {
            refuse_for(workspace, &invoice.record, ErrorCode::SalesInvoiced)?;
        }
    }
    let balance = order_balance(&pending, &book)?;
    let is_unreadable = match &balance {
        Some(balance) => balance.is_incomplete.is_some(),
        None => view.prices.is_some(),
    };
    if is_unreadable {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    let (held, deposits) = balance
        .map(|balance| (balance.deposit_received, balance.deposits))
        .unwrap_or_default();
    if held != 0
        && let Some(deposit) = deposits.last()
    {
        refuse_for(workspace, &deposit.record, ErrorCode::SalesDepositHeld)?;
    }
    Ok(!deposits.is_empty() || !book.invoices.is_empty())
}

/// Requires that no shipment carries the order's goods.
pub(super) fn require_no_shipment(workspace: &Workspace, view: &OrderView) -> Result<()> {
    let Some(shipment) = view.shipments.last() else {
        return Ok(());
    };
    let history = workspace.pending().history(&shipment.subject)?;
    let plan = history.first().ok_or(ErrorCode::SalesShipped)?;
    refuse_for(workspace, &plan.stored.record.id().to_string(), ErrorCode::SalesShipped)
}

/// Reviews the records that turn an order into `input`. A wrong partner without a key is replaced on the order; any
/// other change of the firm cancels the document and writes a new one.
pub(super) fn review_correction(
    workspace: &Workspace,
    mut input: OrderInput,
    chosen: &ChosenArticles,
) -> Result<Review> {
    let sheet = order_sheet(workspace, input.order.as_ref().ok_or_else(|| missing("order"))?)?;
    refuse_consumer_order(workspace, &sheet.view)?;
    let view = &sheet.view;
    input.delivery = input.delivery.or(view.delivery.clone());
    let is_agreed = view.stage == OrderStage::Agreed;
    let known = other_side(workspace, view);
    let new_party = input.party.clone().filter(|party| *party != known);
    // Anything but a change, such as a revised quotation, is written like a new document.
    if new_party.is_none() && input.purpose != OrderPurpose::Change {
        return super::customers::review_order(workspace, input, chosen);
    }
    // Usual terms that were learnt from this order are corrected with it, unless it goes to another firm.
    let usual = super::customers::corrected_terms(workspace, &sheet, &input)?.filter(|_| new_party.is_none());
    let translation = supplier_articles::translate(workspace, &mut input, chosen)?;
    let mut steps = Plan::new(workspace);
    steps.add(translation.changes)?;
    for effect in translation.effects {
        steps.explain(effect);
    }
    match new_party {
        None => add_changes(&mut steps, &sheet, input)?,
        // In an alliance the firm behind the wrong partner could go on reading the order.
        Some(PartyRef::Partner(partner)) if is_agreed && has_keyless_side(view) && workspace.network().is_none() => {
            require_no_money(steps.after(), view)?;
            propose(&mut steps, view, Change::Partner(partner), PrivateValues::new())?;
            add_changes(&mut steps, &sheet, input)?;
        }
        Some(_) => write_anew(&mut steps, view, input)?,
    }
    if steps.added.is_empty() {
        return Err(ErrorCode::SalesUnchanged.into());
    }
    if let Some(terms) = usual {
        steps.add(vec![terms])?;
    }
    steps.review()
}

/// Cancels the document of the wrong firm, and writes one with a new number for the right one.
fn write_anew(correction: &mut Plan, view: &OrderView, input: OrderInput) -> Result<()> {
    let workspace = correction.after();
    let mut input = with_domestic_vat(workspace, input)?;
    require_no_money(workspace, view)?;
    require_no_shipment(workspace, view)?;
    add_step(correction, view, OrderStep::Cancel)?;
    input.order = None;
    input.purpose = match input.purpose {
        OrderPurpose::Change if view.buyer == PartyRef::Party(correction.after().party()) => OrderPurpose::Purchase,
        OrderPurpose::Change => OrderPurpose::Sale,
        purpose => purpose,
    };
    correction.add(order_changes(correction.after(), input)?)?;
    correction.explain(effect_message("consequence.order-written-anew", []).with_value("number", &view.number));
    Ok(())
}

/// Whether new lines and their private fields say anything that the order does not.
fn differs(workspace: &Workspace, sheet: &OrderSheet, lines: &[Line], private: &PrivateValues) -> Result<bool> {
    let signed = readable_fields(workspace, &sheet.record)?;
    let old_goods = sheet
        .lines
        .iter()
        .map(|line| (&line.product, line.quantity.unit, line.quantity.millionths()));
    let new_goods = lines
        .iter()
        .map(|line| (&line.product, line.quantity.unit, line.quantity.millionths()));
    let is_changed = |field: &str| signed.get(field) != private.get(field);
    let has_new_note = private
        .get(PARTNER_NOTE)
        .is_some_and(|note| note.as_str() != sheet.note.as_deref());
    Ok(old_goods.ne(new_goods)
        || is_changed("prices")
        || is_changed(TERMS_FIELD)
        || has_new_note
        || private.contains_key(INTERNAL_NOTE))
}

/// Adds one change for each part of the order that differs. The date comes first, since more goods may need it.
pub fn add_changes(correction: &mut Plan, sheet: &OrderSheet, mut input: OrderInput) -> Result<()> {
    let view = &sheet.view;
    // A change restates the prices, so a device that cannot read them would lose them.
    if view.prices.is_some() && sheet.total.is_none() {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    let workspace = correction.after();
    if sheet.currency.is_some() && input.currency != sheet.currency {
        require_no_money(workspace, view)?;
    }
    let delivery = input
        .delivery
        .take()
        .filter(|delivery| Some(delivery) != view.delivery.as_ref());
    // Payment terms in free text replace an earlier schedule, so its payment period becomes zero.
    let is_worded = input.terms.as_ref().is_some_and(|terms| terms.payment_text.is_some());
    let ended = view
        .periods
        .filter(|_| is_worded)
        .map(|old| Periods { payment: 0, ..old });
    let periods = periods_of(&input)
        .or(ended)
        .filter(|periods| Some(*periods) != view.periods);
    let terms = input.terms.get_or_insert_default();
    terms.ordered = terms.ordered.or(sheet.terms.ordered);
    terms.is_undated = sheet.terms.is_undated;
    // Leaving out the note counts as emptying it, so that `differs` sees its removal.
    if sheet.note.is_some() && has_keyless_side(view) {
        input.note.get_or_insert_default();
    }
    input.purpose = OrderPurpose::Change;
    let mut products = order_changes(workspace, input)?;
    let mut changes = Vec::from_iter(delivery.map(|delivery| (Change::Delivery(delivery), PrivateValues::new())));
    // The last record offers the new lines. Those before it define new products.
    if let Some((Payload::ChangeOffered(offer), private)) = products.pop()
        && let Change::Lines(lines) = offer.change
        && differs(workspace, sheet, &lines, &private)?
    {
        changes.push((Change::Lines(lines), private));
    }
    changes.extend(periods.map(|periods| (Change::Periods(periods), PrivateValues::new())));
    // A member must agree to each change, and an order holds only one open proposal at a time.
    if !has_keyless_side(view) && changes.len() > 1 {
        if matches!(changes[0].0, Change::Delivery(_)) {
            return Err(ErrorCode::SalesOneChange.into());
        }
        // Lines and periods have changed: propose the lines, and say that the periods must follow.
        changes.truncate(1);
        correction.explain(effect_message("consequence.order-periods-later", []));
    }
    correction.add(products)?;
    for (change, private) in changes {
        propose(correction, view, change, private)?;
    }
    Ok(())
}
