//! Checks the input of a receipt by lot, and turns it into an entry.
//!
//! The input may correct an earlier receipt. An optional member that it leaves out keeps its earlier value.

use super::delivery::{DeliveredLot, Delivery};
use super::entry::{Entry, Line, total};
use super::purchase::{Amounts, Article, Purchase};
use super::types::{GoodsReceiptInput, GoodsReceiptLine, LotSource};
use crate::shipments::stated_packages::PLACEHOLDER_PACKAGES;
use crate::shipments::steps::shipment_state;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::expiry;
use goods::supply_chain::products::articles::units_fit;
use ledger::Subject;
use systems::shared::goods::{EventTime, Quantity};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, parse_day, start_of, today};
use workspace::query::names::number_of;
use workspace::signing::plan::Plan;

const MAX_LINES: usize = 1_000;
const MAX_PACKAGES: u32 = 100_000;

fn trimmed(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

/// Under the D terms the seller bears the risk up to the destination; under all others it passes before the main carriage
/// (Incoterms 2020, A3).
pub(super) fn travels_at_our_risk(purchase: &Purchase) -> bool {
    let terms = purchase.view.delivery.as_ref();
    terms.is_some_and(|terms| !formats::incoterms::is_delivered(terms.incoterm))
}

pub(super) fn packages(input: &GoodsReceiptInput) -> Result<u32> {
    let packages = input.packages.unwrap_or(PLACEHOLDER_PACKAGES);
    if (1..=MAX_PACKAGES).contains(&packages) {
        return Ok(packages);
    }
    Err(ErrorCode::PurchasePackages.at("packages").with("most", MAX_PACKAGES))
}

fn past_day(text: &str, field: &str, latest: NaiveDate) -> Result<NaiveDate> {
    let day = parse_day(text, field)?;
    if day > latest {
        return Err(ErrorCode::PurchaseDay
            .at(field)
            .with("value", day)
            .with("latest", latest));
    }
    Ok(day)
}

/// The time of a receipt. A correction keeps it unless the day changes. Otherwise it is the present time for today and
/// the beginning of an earlier day, but not before the shipment's last event of that day.
fn arrival_time(workspace: &Workspace, delivery: &Delivery<'_>, day: Option<&str>) -> Result<EventTime> {
    let today = today(workspace);
    let day = day.map(|text| past_day(text, "day", today)).transpose()?;
    if let Some(known) = delivery.arrived()
        && day.is_none_or(|day| day == booking_day(known))
    {
        return Ok(known.clone());
    }
    let day = day.unwrap_or(today);
    let mut at = start_of(day)?;
    if day == today {
        at.time = workspace.clock.now();
    }
    let last = shipment_state(workspace, &delivery.shipment)?.last;
    if let Some(last) = last.filter(|last| day_of(*last) == day) {
        at.time = at.time.max(last);
    }
    Ok(at)
}

fn amount(article: &Article, quantity: Option<&Quantity>, field: &str) -> Result<i64> {
    let Some(quantity) = quantity.filter(|quantity| quantity.value != 0) else {
        return Ok(0);
    };
    quantity.check_positive(field)?;
    if !units_fit(quantity.unit, article.unit) {
        return Err(ErrorCode::PurchaseUnit
            .at(field)
            .with("value", number_of(&article.our_product)));
    }
    Ok(quantity.millionths_in(article.unit))
}

/// The lot number on the cartons that a line means; empty for goods without one. `is_alone` says that the input has no
/// other line of the product, so the line may mean the product's only lot without naming it.
fn number_of_line(
    delivery: &Delivery<'_>,
    article: &Article,
    line: &GoodsReceiptLine,
    is_alone: bool,
) -> Result<String> {
    if let Some(typed) = trimmed(line.number.as_ref()) {
        let stated = || delivery.lots_of(article).filter(|lot| lot.source != LotSource::Typed);
        let known = stated().find(|lot| lot.number == typed);
        let known = known.or_else(|| stated().find(|lot| lot.number.eq_ignore_ascii_case(typed)));
        return Ok(known.map_or(typed, |lot| &lot.number).to_owned());
    }
    if let Some(lot) = line.lot.as_ref().and_then(|lot| delivery.lot(lot)) {
        // An empty number removes that of our own lot. A supplier's lot keeps its number.
        let is_cleared = line.number.is_some() && lot.source == LotSource::Typed;
        return Ok(if is_cleared { String::new() } else { lot.number.clone() });
    }
    match delivery.booked_lines(article).as_slice() {
        _ if delivery.is_untracked(article) => Ok(String::new()),
        [only] if is_alone => Ok(only.number.clone()),
        several @ [_, _, ..] if is_alone && line.received.value > 0 => {
            let numbers = formats::table::join_names(several.iter().map(|line| line.number.clone()));
            Err(ErrorCode::PurchaseWhichLot.with("value", numbers))
        }
        // Nothing tells the lot, so the shipment's number stands in.
        _ => Ok(number_of(&delivery.shipment)),
    }
}

/// Checks the typed lines and converts each, in the same order.
fn lines(delivery: &Delivery<'_>, typed: &[GoodsReceiptLine]) -> Result<Vec<Line>> {
    if typed.len() > MAX_LINES {
        return Err(ErrorCode::PurchaseLines.at("lines").with("most", MAX_LINES));
    }
    let mut lines: Vec<Line> = Vec::new();
    for (row, line) in typed.iter().enumerate() {
        let field = |member: &str| format!("lines.{row}.{member}");
        let Some(article) = delivery.purchase.article(&line.product) else {
            let error = ErrorCode::PurchaseNotOrdered.at(&field("product"));
            return Err(error.with("value", number_of(&line.product)));
        };
        let amounts = Amounts {
            received: amount(article, Some(&line.received), &field("received"))?,
            rejected: amount(article, line.rejected.as_ref(), &field("rejected"))?,
        };
        if amounts.accepted() < 0 {
            return Err(ErrorCode::PurchaseRejected.at(&field("rejected")));
        }
        let is_alone = typed.iter().filter(|other| other.product == line.product).count() == 1;
        let number = number_of_line(delivery, article, line, is_alone).map_err(|error| error.at(&field("number")))?;
        if lines
            .iter()
            .any(|other| other.product == article.product && other.number == number)
        {
            let error = ErrorCode::PurchaseLotTwice.at(&field("number"));
            return Err(error.with("value", number_of(&article.our_product)));
        }
        // The supplier's lot keeps its number, so another number means other goods.
        let named = line.lot.as_ref().and_then(|lot| delivery.lot(lot));
        let named = named.filter(|lot| lot.source == LotSource::Typed || lot.number == number);
        lines.push(Line::new(
            article,
            named.and_then(DeliveredLot::subject),
            &number,
            amounts,
        ));
    }
    Ok(lines)
}

/// The delivery's entry with what the input states.
pub(super) fn entry(workspace: &Workspace, delivery: &Delivery<'_>, input: &GoodsReceiptInput) -> Result<Entry> {
    let mut entry = delivery.entry.clone();
    let at = arrival_time(workspace, delivery, trimmed(input.day.as_ref()))?;
    if let Some(text) = trimmed(input.made_on.as_ref()) {
        entry.made = Some(start_of(past_day(text, "made_on", booking_day(&at))?)?);
    }
    entry.at = Some(at);
    entry.lines = lines(delivery, &input.lines)?;
    entry.origin = trimmed(input.origin.as_ref()).map(str::to_owned).or(entry.origin);
    if input.note.is_some() {
        entry.note = trimmed(input.note.as_ref()).map(str::to_owned);
    }
    entry.is_transit_damage = input.transit_damage.unwrap_or(entry.is_transit_damage);
    // Transit damage leaves goods accepted on the order, which is right only if they travelled at our risk.
    if entry.is_transit_damage && !travels_at_our_risk(delivery.purchase) {
        return Err(ErrorCode::PurchaseSellersRisk.at("transit_damage"));
    }
    entry.untracked.clear();
    for article in &delivery.purchase.articles {
        let lacks_lots = delivery.lots_of(article).next().is_none() && total(&entry.lines, article).received > 0;
        if lacks_lots && input.without_lots.unwrap_or_else(|| delivery.is_untracked(article)) {
            entry.untracked.insert(article.product.clone());
        }
    }
    Ok(entry)
}

/// Gives the lots of a booked receipt the expiry dates of its input.
pub(super) fn set_expiry_dates(
    plan: &mut Plan,
    purchase: &Purchase,
    shipment: &Subject,
    input: &GoodsReceiptInput,
) -> Result<()> {
    let pending = plan.after().pending();
    let delivery = Delivery::load(plan.after(), purchase, shipment)?;
    let mut changes = Vec::new();
    let mut effects = Vec::new();
    for (row, (typed, line)) in input.lines.iter().zip(&delivery.entry.lines).enumerate() {
        let first = line.lot.as_ref().and_then(|lot| delivery.lot(lot));
        let Some(first) = first.filter(|_| typed.expires.is_some()) else {
            continue;
        };
        let day = trimmed(typed.expires.as_ref()).map(|text| parse_day(text, &format!("lines.{row}.expires")));
        let day = day.transpose()?;
        let same = (delivery.lots.iter()).filter(|lot| lot.product == first.product && lot.number == first.number);
        for lot in same.filter_map(DeliveredLot::subject) {
            if expiry::of(&pending, lot)? == day {
                continue;
            }
            if let Some(change) = expiry::from_cartons(&pending, lot, day)? {
                changes.push(change);
            } else {
                // The supplier has stated this lot's date, which a receipt does not overrule.
                effects.push(effect_message("consequence.purchase-their-expiry", []).with_value("lot", &first.number));
            }
        }
    }
    for effect in effects {
        plan.explain(effect);
    }
    plan.add(changes).map(drop)
}
