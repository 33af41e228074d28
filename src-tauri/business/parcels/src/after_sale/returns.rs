//! Proposes, books and corrects the returns and refunds of a consumer's order. A return is a sealed note on the order:
//! the lines that came back, the refund, and the records that moved the goods. A line left either in our parcel or
//! "elsewhere", that is, the shop shipped it outside Sealroad. Amounts are in minor units.

use super::types::{
    ParcelReturn, ParcelReturnEntry, ParcelReturnLine, ParcelReturnReason as Reason, ParcelReturnable, ParcelReturns,
};
use super::{find_order, recalls, requests, restock};
use crate::{packed, tracking};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use chrono::Datelike as _;
use formats::currencies::money_text;
use goods::supply_chain::lot_identity::carton_number;
use ledger::{Hash, Subject};
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::void::Void;
use systems::{Payload, SubjectType};
use trade::consumers::types::{ConsumerOrder, ParcelStage, ParcelStatus, ShopLine, ShopLineCount};
use trade::consumers::{RETURN_FIELD, elsewhere};
use trade::dispatches::unknown;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Details, Merge};
use workspace::records::private::read_private_field;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SignResult;

/// Unlike other details, each version is a return of its own, and counts until it is voided.
impl Details for ParcelReturn {
    const NAME: &'static str = RETURN_FIELD;
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// The returns of an order with their records, oldest first.
pub(super) fn booked(pending: &PendingView<'_>, order: &Subject) -> Result<Vec<(Hash, ParcelReturn)>> {
    let workspace = pending.workspace;
    let mut found = Vec::<(Hash, ParcelReturn)>::new();
    for decoded in pending.history(&notes_subject(&workspace.party(), order, false))? {
        let record = decoded.stored.record;
        if record.commits().iter().any(|field| field.name == RETURN_FIELD) {
            let entry = read_private_field(workspace, &record.id(), RETURN_FIELD)?;
            found.push((record.id(), entry.ok_or(ErrorCode::DetailsNotHere)?));
        }
    }
    found.order_by_key(|(_, entry)| entry.at);
    Ok(found)
}

/// The position of a new return in the order's list. Equal positions reveal returns that were booked concurrently.
fn next_position(booked: &[(Hash, ParcelReturn)]) -> u32 {
    let last = booked.iter().filter_map(|(_, entry)| entry.position).max();
    last.unwrap_or_default().saturating_add(1)
}

/// The lines that were sent, each with its product and the quantity that has not come back. `sent` gives a line's sent
/// quantity. The lots are not filled in.
fn lines_out(
    order: &ConsumerOrder,
    sent: impl Fn(&ShopLine, &ShopLineCount) -> u32,
) -> Vec<(Subject, ParcelReturnable)> {
    let lines = (0..).zip(order.sale.lines.iter().zip(order.line_counts()));
    let lines = lines.filter_map(|(line, (sold, count))| {
        let sent = sent(sold, &count);
        let open = ParcelReturnable {
            line,
            sku: sold.sku.clone(),
            title: if sold.title.is_empty() { &sold.sku } else { &sold.title }.clone(),
            left: sent.saturating_sub(count.returned),
            lots: Vec::new(),
            recalled: Vec::new(),
        };
        Some((count.product.filter(|_| sent > 0)?, open))
    });
    lines.collect()
}

/// What the consumer has not sent back of the parcel.
pub(crate) fn unreturned_lines(order: &ConsumerOrder) -> Vec<(Subject, ParcelReturnable)> {
    lines_out(order, |sold, count| {
        if sold.product.is_some() {
            sold.quantity - count.split_off
        } else {
            0
        }
    })
}

/// Whether a line belongs to our parcel. One that the shop sent ahead does not, and is never proposed for return.
fn is_in_parcel(order: &ConsumerOrder, line: u32) -> bool {
    let sold = order.sale.lines.get(line as usize);
    sold.is_some_and(|sold| sold.product.is_some())
}

/// The order with the shipment, if any, by which a line has left our stock.
pub(super) fn as_sent(pending: &PendingView<'_>, order: &ConsumerOrder, line: u32) -> Result<ConsumerOrder> {
    let mut sent = order.clone();
    // The line was shipped elsewhere, so it has a shipment only if its goods were deducted from stock afterwards.
    if order.shipment.is_none() || !is_in_parcel(order, line) {
        for sold in &mut sent.sale.lines {
            sold.product = order.sale.product_ahead(sold).or(sold.product.as_ref()).cloned();
        }
        let booked = elsewhere::read(pending, &order.order)?;
        let sold = sent.sale.lines.get(line as usize);
        let product = sold.and_then(|sold| sold.product.as_ref());
        sent.shipment = product.and_then(|product| booked.shipment_of(product)).cloned();
    }
    Ok(sent)
}

/// Brings each line back from the shipment by which it left.
fn bring_back(steps: &mut Plan, order: &ConsumerOrder, entry: &ParcelReturn) -> Result<Vec<Hash>> {
    let pending = steps.after().pending();
    let mut by_shipment = BTreeMap::new();
    for returned in &entry.lines {
        // Goods cannot return to a lot until it is named.
        if order.is_lot_unknown() && is_in_parcel(order, returned.line) {
            return Err(ErrorCode::UnknownLotOpen.with("value", &order.sale.number));
        }
        let sent = as_sent(&pending, order, returned.line)?;
        let (_, lines) = by_shipment.entry(sent.shipment.clone()).or_insert((sent, Vec::new()));
        lines.push(returned.clone());
    }
    let mut records = Vec::new();
    for (sent, lines) in by_shipment.into_values() {
        let part = ParcelReturn { lines, ..entry.clone() };
        records.extend(restock::bring_back(steps, &sent, &part)?);
    }
    Ok(records)
}

pub(super) fn is_recalled(open: &ParcelReturnable) -> bool {
    open.left > 0 && !open.recalled.is_empty()
}

/// The lines that can be returned, each with the lots that it may be of and those that are recalled.
pub(super) fn returnable(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ParcelReturnable>> {
    let mut lines = Vec::new();
    let in_parcel = packed::contents(pending, order)?;
    for (product, mut open) in lines_out(order, |_, count| count.here + count.elsewhere) {
        let sent = as_sent(pending, order, open.line)?;
        let contents = if sent.shipment == order.shipment {
            &in_parcel
        } else {
            &packed::contents(pending, &sent)?
        };
        let packed = restock::packed_for(&sent, contents, &product).into_iter();
        let mut lots = Vec::from_iter(BTreeSet::from_iter(packed.map(|content| content.lot.clone())));
        if sent.shipment.is_none() {
            let stocks = restock::stocks_of(pending.workspace, &product)?;
            lots.extend(stocks.into_values().map(|stock| stock.lot));
        }
        let numbers = lots.iter().map(|lot| carton_number(pending, lot));
        open.lots = Vec::from_iter(numbers.collect::<Result<BTreeSet<_>>>()?);
        open.recalled = recalls::recalled(pending.workspace, &if lots.is_empty() { vec![product] } else { lots })?;
        lines.push(open);
    }
    Ok(lines)
}

/// The proposed reason and lines of a return: what the consumer has requested, or else what is recalled, or else
/// everything.
fn proposal(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    open: &[ParcelReturnable],
    entry: &ParcelReturnEntry,
) -> Result<(Reason, Vec<ParcelReturnLine>)> {
    let events = tracking::events(pending, order)?;
    let has = |status| events.iter().any(|event| event.status == status);
    let is_undelivered = !has(ParcelStatus::Delivered) && (has(ParcelStatus::Returning) || has(ParcelStatus::Returned));
    // A parcel that never reached the consumer comes back whole, whatever was requested.
    let request = requests::return_request(pending, &order.order)?.filter(|_| !is_undelivered);
    let reason = match &request {
        Some(request) => Reason::deserialize(json!(request.reason)).map_err(UserError::bad_reply)?,
        None if is_undelivered => Reason::Undelivered,
        None if events.last().is_some_and(|event| event.status == ParcelStatus::Lost) => Reason::Lost,
        None if order.shipment.is_some() && open.iter().any(is_recalled) => Reason::Recall,
        None => Reason::Withdrawal,
    };
    // If the clerk enters returned goods, the parcel is not lost, whatever the carrier said.
    let is_found = reason == Reason::Lost && entry.lines.iter().flatten().any(|returned| returned.quantity > 0);
    let reason = entry
        .reason
        .unwrap_or(if is_found { Reason::Undelivered } else { reason });
    // Nothing comes back from a lost parcel, so a request does not limit what is refunded.
    let request = request.filter(|_| reason != Reason::Lost);
    let takes_only_recalled = reason == Reason::Recall && open.iter().any(is_recalled);
    let mut lines = Vec::new();
    for sent in open.iter().filter(|sent| is_in_parcel(order, sent.line)) {
        let quantity = match &request {
            Some(request) => match request.lines.iter().find(|(line, _)| *line == sent.line) {
                Some((_, requested)) => *requested,
                None => continue,
            },
            None if takes_only_recalled && !is_recalled(sent) => 0,
            None => sent.left,
        };
        lines.push(ParcelReturnLine {
            line: sent.line,
            quantity: quantity.min(sent.left),
            restock: None,
            lot: None,
        });
    }
    Ok((reason, lines))
}

/// What was paid for `quantity` pieces of a line, with VAT. A partial refund is the difference of two such values, so
/// that all refunds add up to the line without a rounding error.
fn paid_for(line: &ShopLine, quantity: u32) -> i64 {
    let quantity = quantity.min(line.quantity);
    let share = (i128::from(line.net) + i128::from(line.vat)) * i128::from(quantity) / i128::from(line.quantity.max(1));
    i64::try_from(share).unwrap_or(i64::MAX)
}

/// Checks the returned lines, and returns what was paid for them. Free replacements count as returned first, and earn
/// no refund.
fn value_of(order: &ConsumerOrder, open: &[ParcelReturnable], lines: &[ParcelReturnLine]) -> Result<i64> {
    let sale = &order.sale;
    let unreplaced = order.unreplaced_lines();
    let mut seen = BTreeSet::new();
    let mut sum = 0_i64;
    for returned in lines {
        if open.is_empty() {
            return Err(ErrorCode::AfterSaleNotShipped.at("lines").with("value", &sale.number));
        }
        let is_repeated = !seen.insert(returned.line);
        let known = open.iter().find(|open| open.line == returned.line && !is_repeated);
        let left = known.map_or(0, |open| open.left);
        let sold = unreplaced.get(returned.line as usize);
        let Some((known, sold)) = known.zip(sold).filter(|_| returned.quantity <= left) else {
            let name = sold.map_or_else(|| returned.line.to_string(), |sold| sold.title.clone());
            let error = ErrorCode::AfterSaleQuantity.at("lines").with("name", name);
            return Err(error.with("value", returned.quantity).with("most", left));
        };
        if returned.lot.as_ref().is_some_and(|lot| !known.lots.contains(lot)) {
            return Err(restock::lot_error(&known.title, known.lots.clone()));
        }
        sum = sum.saturating_add(paid_for(sold, left) - paid_for(sold, left - returned.quantity));
    }
    Ok(sum)
}

fn check_refund(refund: i64, most: i64, currency: &str) -> Result<i64> {
    if (0..=most).contains(&refund) {
        return Ok(refund);
    }
    let error = ErrorCode::AfterSaleRefund
        .at("refund")
        .with("value", money_text(refund, currency));
    Err(error.with("most", money_text(most, currency)))
}

fn refund_day(workspace: &Workspace, order: &ConsumerOrder, entered: Option<&str>) -> Result<Option<String>> {
    let Some(entered) = entered else { return Ok(None) };
    let day = days::parse_day(entered, "day")?;
    let ordered = days::parse_day(&order.sale.ordered_on, "ordered")?;
    if !(ordered..=days::today(workspace)).contains(&day) {
        return Err(ErrorCode::AfterSaleDay
            .at("day")
            .with("value", day)
            .with("expected", ordered));
    }
    Ok(Some(day.to_string()))
}

/// The year of the last return, if that was before the current year.
fn earlier_year(workspace: &Workspace, booked: &[(Hash, ParcelReturn)]) -> Result<Option<i32>> {
    let Some((_, last)) = booked.last() else {
        return Ok(None);
    };
    let day = match &last.day {
        Some(entered) => days::parse_day(entered, "day")?,
        None => days::day_of(last.at),
    };
    Ok(Some(day.year()).filter(|year| *year < days::today(workspace).year()))
}

/// Fills in whether a returned line is restocked, and its lot if only one is possible. Defective and recalled goods are
/// not restocked by default. Nor are goods shipped elsewhere, which were never deducted, unless a lot is named.
fn fill_in_restocking(
    returned: &mut ParcelReturnLine,
    order: &ConsumerOrder,
    reason: Reason,
    open: &[ParcelReturnable],
) {
    let returnable = open.iter().find(|open| open.line == returned.line);
    let mut recalled = returnable.iter().flat_map(|open| &open.recalled);
    let is_unsafe = recalled.any(|lot| returned.lot.as_ref().is_none_or(|named| named == lot));
    let is_sound = !is_unsafe && !matches!(reason, Reason::Defect | Reason::Recall);
    let is_restocked = *returned
        .restock
        .get_or_insert(is_sound && (order.shipment.is_some() || returned.lot.is_some()));
    if is_restocked && let Some([only]) = returnable.map(|open| open.lots.as_slice()) {
        returned.lot.get_or_insert_with(|| only.clone());
    }
}

/// Whether no other parcel of the sale is with the consumer or yet to be sent.
fn is_last_out(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    for other in order.related() {
        if let Some(other) = trade::consumers::read(pending, other)?
            && !matches!(other.stage, ParcelStage::Returned | ParcelStage::Cancelled)
            && other.unreplaced_lines().iter().any(|line| line.product.is_some())
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether these lines return all that is left of our parcel.
fn completes_parcel(order: &ConsumerOrder, open: &[ParcelReturnable], lines: &[ParcelReturnLine]) -> bool {
    let is_fully_returned = |open: &ParcelReturnable| {
        open.left == 0
            || lines
                .iter()
                .any(|returned| (returned.line, returned.quantity) == (open.line, open.left))
    };
    lines.iter().any(|returned| is_in_parcel(order, returned.line))
        && open
            .iter()
            .filter(|open| is_in_parcel(order, open.line))
            .all(is_fully_returned)
}

/// Works out the next return from what the clerk has entered, and proposes whatever is not entered.
fn plan(pending: &PendingView<'_>, order: &ConsumerOrder, entry: &ParcelReturnEntry) -> Result<ParcelReturns> {
    let sale = order.paid_sale();
    let booked = booked(pending, &order.order)?;
    let open = returnable(pending, order)?;
    let (reason, lines) = proposal(pending, order, &open, entry)?;
    let is_lost = reason == Reason::Lost;
    // An empty list means a refund alone. For a lost parcel the proposed lines still give the amount.
    let mut lines = entry
        .lines
        .clone()
        .filter(|given| !is_lost || !given.is_empty())
        .unwrap_or(lines);
    lines.retain(|returned| returned.quantity > 0);
    for returned in &mut lines {
        // Scripts may name a lot by its number on the ledger.
        if let Some(number) = &mut returned.lot
            && open.iter().all(|open| !open.lots.contains(number))
            && let Ok(lot) = SubjectType::Lot.subject(&pending.workspace.party(), number.as_str())
        {
            *number = carton_number(pending, &lot)?;
        }
        fill_in_restocking(returned, &as_sent(pending, order, returned.line)?, reason, &open);
    }
    let goods = value_of(order, &open, &lines)?;
    let is_whole = completes_parcel(order, &open, &lines);
    // A whole return also refunds the delivery charge (Directive 2011/83/EU, Article 13). A consumer who keeps a part
    // would have paid that charge anyway.
    let of_lines = sale.lines.iter().map(|line| paid_for(line, line.quantity));
    let delivery = if is_whole && is_last_out(pending, order)? {
        of_lines.fold(sale.amounts.total, i64::saturating_sub)
    } else {
        0
    };
    // A refund in the shop proves a payment, whatever the order's status says.
    let was_paid = sale.is_paid || sale.refunded_in_shop > 0;
    let paid = if was_paid { sale.amounts.total } else { 0 };
    let most = (paid - sale.refunded_here).max(0);
    // A parcel that was refunded as lost may turn up again.
    let for_loss = booked
        .iter()
        .filter(|(_, entry)| entry.reason == Reason::Lost)
        .map(|(_, entry)| entry.refund);
    let due = for_loss.fold(goods.saturating_add(delivery), i64::saturating_sub);
    if is_lost {
        // The goods are refunded, but none come back.
        lines.clear();
    }
    let refund = entry.refund.unwrap_or_else(|| due.clamp(0, most));
    // Returns are ordered by time, so the new one follows all others even if this clock is behind.
    let after = booked.iter().map(|(_, entry)| entry.at.plus_millis(1));
    Ok(ParcelReturns {
        currency: sale.currency.clone(),
        paid,
        refunded: sale.refunded(),
        only_in_shop: (sale.refunded_in_shop - sale.refunded_here).max(0),
        next: ParcelReturn {
            at: after.fold(pending.workspace.clock.now(), Ord::max),
            reason,
            lines,
            refund: check_refund(refund, most, &sale.currency)?,
            day: refund_day(pending.workspace, order, entry.day.as_deref())?,
            is_whole: is_whole && !is_lost,
            records: Vec::new(),
            position: Some(next_position(&booked)),
        },
        is_elsewhere: order.shipment.is_none() && !unknown::of_order(pending, order)?.is_empty(),
        earlier_year: earlier_year(pending.workspace, &booked)?,
        lines: open,
        booked,
        delivery: delivery.clamp(0, most),
    })
}

pub(super) fn preview(workspace: &Workspace, order: &str, entry: &ParcelReturnEntry) -> Result<ParcelReturns> {
    let pending = workspace.pending();
    plan(&pending, &find_order(&pending, order)?, entry)
}

fn sign(workspace: &Workspace, steps: Plan, order: Subject) -> Result<SignResult> {
    let signed = steps.sign()?;
    // A whole refund calls off an order without a parcel.
    trade::consumers::align(workspace, &[order])?;
    Ok(signed)
}

/// Books a return. `seen` is the number of returns that the clerk saw, so that a colleague's is not booked again.
pub(super) fn book(workspace: &Workspace, order: &str, entry: &ParcelReturnEntry, seen: u32) -> Result<SignResult> {
    let pending = workspace.pending();
    let order = find_order(&pending, order)?;
    if booked(&pending, &order.order)?.len() != seen as usize {
        return Err(ErrorCode::AfterSaleChanged.into());
    }
    let mut next = plan(&pending, &order, entry)?.next;
    if next.lines.is_empty() && next.refund == 0 {
        return Err(ErrorCode::AfterSaleNothing.with("value", &order.sale.number));
    }
    let dismissal = requests::dismissal(&pending, &order.order)?;
    let mut steps = Plan::new(workspace);
    next.records = bring_back(&mut steps, &order, &next)?;
    let note = details::change(steps.after(), &order.order, &next)?;
    steps.add(dismissal.into_iter().chain([note]).collect())?;
    sign(workspace, steps, order.order)
}

/// Changes the refund or day of a booked return. With neither given, voids the return and its stock movements.
pub(super) fn correct(
    workspace: &Workspace,
    order: &str,
    record: &str,
    refund: Option<i64>,
    day: Option<&str>,
) -> Result<SignResult> {
    let pending = workspace.pending();
    let known = find_order(&pending, order)?;
    let order = known.order.clone();
    let sale = known.paid_sale();
    let found = booked(&pending, &order)?
        .into_iter()
        .find(|(id, _)| id.to_string() == record);
    let (id, mut wrong) = found.ok_or(ErrorCode::AfterSaleChanged)?;
    let mut steps = Plan::new(workspace);
    // A new day alone keeps the amount.
    if let Some(refund) = refund.or(day.map(|_| wrong.refund)) {
        wrong.day = refund_day(steps.after(), &known, day)?.or(wrong.day);
        let most = sale.amounts.total - sale.refunded_here + wrong.refund;
        wrong.refund = check_refund(refund, most, &sale.currency)?;
        wrong.position = Some(next_position(&booked(&pending, &order)?));
        // A plain void, which leaves the goods where they are.
        steps.add_void(Void::of(&Step::read(steps.after(), &id)?.record)?)?;
        steps.add(vec![details::change(steps.after(), &order, &wrong)?])?;
    } else {
        steps.target = Some(id);
        steps.take_back(&id)?;
    }
    sign(workspace, steps, order)
}

/// Takes back the records that were signed with a return.
pub(super) fn take_back_goods(steps: &mut Plan, original: &Step) -> Result<()> {
    let Some((note, value)) = original.payload.annotation().zip(original.private.get(RETURN_FIELD)) else {
        return Ok(());
    };
    let wrong = ParcelReturn::deserialize(value).map_err(UserError::bad_reply)?;
    let all = booked(&steps.after().pending(), &note.about)?;
    let has_later_goods = all
        .iter()
        .any(|(_, other)| other.at > wrong.at && !other.lines.is_empty());
    // Returns of goods are taken back newest first, since a later one builds on the records of an earlier one.
    if !wrong.lines.is_empty() && has_later_goods {
        return Err(ErrorCode::AfterSaleStands.into());
    }
    let taken = wrong.records.iter().rev().try_for_each(|id| steps.take_back(id));
    taken.map_err(|error| match error.values.get("blocker_number") {
        Some(number) if error.code.as_str() == "logistics.void-used" => {
            ErrorCode::AfterSaleResold.with("value", number)
        }
        _ => error,
    })
}
