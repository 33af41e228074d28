//! Sends purchased goods back to their supplier, or scraps them.
//!
//! Both goods that the receipt has rejected and accepted ones may leave. The ledger's record states only their sum, so
//! an encrypted note says how much of it was rejected.

use super::returnable::{held_goods, load_purchase};
use super::shipment::{self, Return};
use super::types::{PurchasedStock, SupplierReturnLine};
use crate::shipments::return_numbers::numbered_after;
use crate::shipments::steps;
use base::error::{ErrorCode, Result};
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::late_entries::missed_since;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::receiving::rejected::{self, Disposal};
use goods::supply_chain::stocks::{Stock, lot_state};
use ledger::Subject;
use systems::State;
use systems::logistics::records::Content;
use systems::shared::goods::{EventTime, Quantity};
use systems::view::OrderView;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{parse_day, start_of, today};
use workspace::query::names::number_of;
use workspace::query::shipments::shipment_view;
use workspace::records::details::Change;
use workspace::signing::plan::Plan;
use workspace::signing::types::Review;

/// What leaves of one stock.
struct Leaving {
    stock: Stock,
    delivery: Subject,
    quantity: Quantity,
    /// Millionths of it that were rejected.
    rejected: i64,
}

impl Leaving {
    /// The sealed note of what became of the rejected goods; `None` if none of them leave.
    fn note(&self, workspace: &Workspace, disposal: Disposal) -> Result<Option<Change>> {
        if self.rejected <= 0 {
            return Ok(None);
        }
        rejected::change(workspace, &self.delivery, &self.stock.lot, disposal, self.rejected).map(Some)
    }
}

/// An entered quantity in millionths of the unit of what is `left`.
fn amount_of(entered: Option<&Quantity>, left: &Quantity, number: &str, field: &str) -> Result<i64> {
    let Some(entered) = entered.filter(|entered| entered.value != 0) else {
        return Ok(0);
    };
    entered.check_positive(field)?;
    // Only units of weight convert into each other.
    if entered.unit != left.unit && entered.unit.grams().zip(left.unit.grams()).is_none() {
        return Err(ErrorCode::StockQuantity.at(field).with("value", number));
    }
    let amount = entered.millionths_in(left.unit);
    if amount > left.millionths_in(left.unit) {
        return Err(ErrorCode::StockReturnTooMuch
            .at(field)
            .with("value", number)
            .with("left", left));
    }
    Ok(amount)
}

fn all_rejected(held: &PurchasedStock) -> SupplierReturnLine {
    SupplierReturnLine {
        lot: held.lot.clone(),
        received_in: held.received_in.clone(),
        rejected: Some(held.rejected.clone()),
        accepted: None,
    }
}

/// Checks the lines against what we hold; without lines, all rejected goods leave. The result is never empty.
fn leaving(
    workspace: &Workspace,
    order: &OrderView,
    lines: Option<Vec<SupplierReturnLine>>,
    day: Option<&str>,
) -> Result<Vec<Leaving>> {
    let mut held = held_goods(&workspace.pending(), order)?;
    let lines = lines.unwrap_or_else(|| held.iter().map(all_rejected).collect());
    let mut found = Vec::new();
    for (row, line) in lines.iter().enumerate() {
        let field = format!("goods.{row}");
        let position = held
            .iter()
            .position(|held| held.lot == line.lot && held.received_in == line.received_in);
        let unknown = || {
            ErrorCode::StockReturnUnknown
                .at(&field)
                .with("value", number_of(&line.lot))
        };
        // Removed, so that a second line cannot take the same goods again.
        let mut known = held.swap_remove(position.ok_or_else(unknown)?);
        // Goods that a later stock count has missed may be those that left on this day.
        let has_accepted_goods = line.accepted.as_ref().is_some_and(|accepted| accepted.value != 0);
        if has_accepted_goods && let Some(day) = day {
            let stock = Stock::new(&known.lot, known.received_in.as_ref());
            let missed = missed_since(workspace, &stock, parse_day(day, "day")?)?;
            let unit = known.accepted.unit;
            known.accepted = Quantity::from_millionths(known.accepted.millionths_in(unit) + missed, unit);
        }
        let rejected = amount_of(
            line.rejected.as_ref(),
            &known.rejected,
            &known.number,
            &format!("{field}.rejected"),
        )?;
        let accepted = amount_of(
            line.accepted.as_ref(),
            &known.accepted,
            &known.number,
            &format!("{field}.accepted"),
        )?;
        if rejected + accepted == 0 {
            continue;
        }
        if known.awaits_delivery {
            return Err(ErrorCode::StockReturnAwaiting
                .at(&field)
                .with("value", number_of(&known.delivery)));
        }
        found.push(Leaving {
            stock: Stock::new(&known.lot, known.received_in.as_ref()),
            delivery: known.delivery,
            quantity: Quantity::from_millionths(rejected + accepted, known.accepted.unit),
            rejected,
        });
    }
    if found.is_empty() {
        return Err(ErrorCode::SalesMissing.at("goods"));
    }
    Ok(found)
}

/// The time at which goods leave on a day. Refuses a future day, and one before the goods had arrived.
fn time_on(workspace: &Workspace, day: Option<&str>, goods: &[Leaving]) -> Result<EventTime> {
    let today = today(workspace);
    let day = day.map_or(Ok(today), |day| parse_day(day, "day"))?;
    if day == today {
        return steps::now(workspace);
    }
    let pending = workspace.pending();
    let mut at = start_of(day)?;
    let mut is_early = false;
    for one in goods {
        let received = receipts::read(&pending, &one.delivery)?;
        is_early |= received.iter().map(|receipt| booking_day(&receipt.at)).min() > Some(day);
        // The lot may have been made in the course of that day.
        at.time = at.time.max(lot_state(workspace, &one.stock.lot)?.at);
        // What a customer has returned cannot leave before it came back.
        if let Some(source) = &one.stock.received_in
            && *source != one.delivery
            && let Some(State::Shipment(state)) = workspace.pending().state(source)?.as_deref()
        {
            at.time = state.last.map_or(at.time, |last| last.max(at.time));
        }
    }
    if is_early || day > today || booking_day(&at) > day {
        return Err(ErrorCode::StockReturnDay.at("day").with("value", day));
    }
    Ok(at)
}

pub(super) fn review_return(
    workspace: &Workspace,
    order: &Subject,
    lines: Option<Vec<SupplierReturnLine>>,
    day: Option<&str>,
) -> Result<Review> {
    let view = load_purchase(workspace, order)?;
    let goods = leaving(workspace, &view, lines, day)?;
    let first = goods.first().ok_or(ErrorCode::BadRecord)?;
    let delivery = shipment_view(&workspace.pending(), &first.delivery)?;
    let (_, subject) = numbered_after(workspace, order)?;
    let mut back = Return {
        plan: shipment::plan_to_seller(&view, &delivery, number_of(&subject))?,
        at: time_on(workspace, day, &goods)?,
        package_kind: shipment::CARTON,
        goods: Vec::new(),
        notes: Vec::new(),
        write_offs: Vec::new(),
    };
    for one in goods {
        back.notes
            .extend(one.note(workspace, Disposal::Return(subject.clone()))?);
        back.goods.push(Content {
            subject: one.stock.lot,
            quantity: one.quantity,
            received_in: one.stock.received_in,
        });
    }
    let mut steps = Plan::new(workspace);
    shipment::book(&mut steps, back)?;
    steps.explain(effect_message("consequence.supplier-return", []).with_value("number", number_of(&subject)));
    steps.review()
}

pub(super) fn review_scrap(
    workspace: &Workspace,
    order: &Subject,
    lines: Option<Vec<SupplierReturnLine>>,
    day: Option<&str>,
) -> Result<Review> {
    let goods = leaving(workspace, &load_purchase(workspace, order)?, lines, day)?;
    let earliest = time_on(workspace, day, &goods)?;
    let mut steps = Plan::new(workspace);
    for one in goods {
        let mut at = earliest.clone();
        // The note identifies the write-off by its time, so no other stock entry may have the same.
        for (_, entry) in one.stock.entries(&steps.after().pending())? {
            if entry.at.time == at.time {
                at.time = at.time.plus_millis(1);
            }
        }
        steps.add(Vec::from_iter(one.note(steps.after(), Disposal::Scrap(at.time))?))?;
        steps.add(vec![shipment::write_off(steps.after(), &one.stock, &one.quantity, at)?])?;
    }
    steps.review()
}
