//! Sums the goods that have left without a lot being named, as with an invoice that has no packing.
//!
//! No lot's stock is reduced by such a move, so the lots' stocks are too high by this sum until a count corrects them.
//! A move is "certain" if the goods have surely left, and otherwise only "possible". Only certain moves are summed.
//! Moves that take goods are negative.

use super::event_shipments::{self, ShippedByEvents};
use crate::supply_chain::products::articles::{our_product, units_fit};
use crate::supply_chain::stock_books::overdrawn::{self, Overdrawn};
use crate::supply_chain::stocks::{Stock, whole_model};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::model::{ReadModel, StockMove, StockPlace, StoredMove};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, today};
use workspace::query::pending::PendingView;
use workspace::read_model::{Role, without_collecting};

/// By shipment: the invoice that bills it without an order, or the shipment itself if it was booked for an invoice.
pub const INVOICED: Role = Role::new("shipment-invoiced", &[SubjectType::Invoice, SubjectType::Shipment]);

/// Where a move lies in the stock book: its business day, and its order within that day.
pub type Position = (NaiveDate, Time);

/// The position of what happened at a time.
pub fn position(at: Time) -> Position {
    (day_of(at), at)
}

pub fn unit_of(pending: &PendingView<'_>, product: &Subject) -> Result<Unit> {
    let unit = pending.state(product)?.and_then(|state| Some(state.product()?.unit));
    unit.ok_or_else(|| ErrorCode::UnknownSubject.at("product").with("value", product))
}

/// The millionths of `unit` that a move takes.
fn taken(moved: &StockMove, unit: Unit) -> i64 {
    Quantity::from_millionths(-moved.millionths, moved.unit.unwrap_or(unit)).millionths_in(unit)
}

/// Reduces what was invoiced to a customer without an order by what was later packed for that customer without an order
/// or invoice. The packing has taken those goods from a lot.
fn deduct_packed(model: ReadModel<'_>, product: &Subject, customer: &Subject, all: &mut [StoredMove]) -> Result<()> {
    for StoredMove {
        source,
        moved: mut packed,
    } in model.packings_without_order(customer)?
    {
        if packed.product.as_ref() != Some(product) || model.related(INVOICED.name, source.as_str(), 0, 0)?.total > 0 {
            continue;
        }
        let earlier = all
            .iter()
            .filter(|sale| sale.moved.customer == packed.customer && sale.moved.day <= packed.day);
        for invoice in Vec::from_iter(earlier.map(|sale| sale.source.clone())) {
            // The possible move of an invoice includes its certain one, so the same goods cover both.
            let mut moves = Vec::from_iter(all.iter_mut().filter(|sale| sale.source == invoice));
            let unit = moves.first().and_then(|sale| sale.moved.unit).unwrap_or(Unit::H87);
            let available = taken(&packed, unit);
            let mut covered = 0;
            for StoredMove { moved: sale, .. } in &mut moves {
                let share = available.min(-sale.millionths);
                sale.millionths += share;
                covered = covered.max(share);
            }
            packed.millionths = covered - available;
            packed.unit = Some(unit);
            if covered == available {
                break;
            }
        }
    }
    Ok(())
}

/// The moves of one of our products that name no lot, oldest first.
pub fn moves(model: ReadModel<'_>, product: &Subject) -> Result<Vec<StoredMove>> {
    let mut all = model.moves_without_lot(product)?;
    for customer in BTreeSet::from_iter(all.iter().filter_map(|stored| stored.moved.customer.clone())) {
        deduct_packed(model, product, &customer, &mut all)?;
    }
    all.retain(|stored| stored.moved.millionths < 0);
    Ok(all)
}

/// The position from which the lots' stocks include goods that left without a lot: the product's first move, or the
/// time by which every stock on hand had been counted. `None` if the product had no stock by the end of the day.
fn start_of_books(
    model: ReadModel<'_>,
    product: &Subject,
    counts: &[StockMove],
    past_day: Option<NaiveDate>,
) -> Result<Option<Position>> {
    let mut latest = BTreeMap::new();
    for opening in model.openings(product)? {
        // What was entered later may have come at any time of its day.
        let signed = Some(opening.signed).filter(|signed| day_of(*signed) <= opening.day);
        let (lot, received_in) = opening.stock;
        latest.insert(Stock { lot, received_in }, (opening.day, signed.unwrap_or(Time::MIN)));
    }
    let first_move = latest.values().min().copied();
    let Some(newest_count) = counts.last().map(|count| (count.day, count.signed)) else {
        return Ok(first_move);
    };
    latest.extend(
        counts
            .iter()
            .filter_map(|count| Some((Stock::of_move(count)?, (count.day, count.signed)))),
    );
    let balances = match past_day {
        Some(day) => model.stock_balances_on(day, Some(product), false)?,
        None => model.stock_balances(product, false)?,
    };
    let on_hand = balances.iter().filter(|balance| balance.millionths > 0);
    // A stock that was never counted stands at its opening, since nothing can have left it before.
    let all_counted = on_hand
        .filter_map(|balance| {
            latest
                .get(&Stock::new(&balance.lot, balance.received_in.as_ref()))
                .copied()
        })
        .fold(newest_count, Ord::min);
    Ok(first_move.max(Some(all_counted)))
}

fn counts_until(model: ReadModel<'_>, product: &Subject, day: NaiveDate) -> Result<Vec<StockMove>> {
    let counts = model.counts_of(product)?.into_iter().map(|stored| stored.moved);
    Ok(counts.filter(|count| count.day <= day).collect())
}

/// The position from which the stocks of one of our products still include goods that left without a lot.
pub fn included_since(model: ReadModel<'_>, product: &Subject) -> Result<Option<Position>> {
    start_of_books(model, product, &counts_until(model, product, NaiveDate::MAX)?, None)
}

/// Answers how much of the lots' stock has left, now or at the end of a past day.
pub struct Departures<'a> {
    pending: PendingView<'a>,
    model: ReadModel<'a>,
    past_day: Option<NaiveDate>,
    overdrawn: Vec<Overdrawn>,
    pub by_events: Vec<ShippedByEvents>,
}

impl<'a> Departures<'a> {
    /// For one product, or else for all.
    pub fn read(workspace: &'a Workspace, product: Option<&Subject>, day: Option<NaiveDate>) -> Result<Self> {
        let past_day = day.filter(|day| *day < today(workspace));
        let model = whole_model(workspace)?;
        let collected = &without_collecting(workspace);
        Ok(Self {
            pending: workspace.pending(),
            model,
            past_day,
            // A solo firm's one computer knows every receipt and packing.
            overdrawn: if workspace.is_alliance() {
                overdrawn::all(collected)?
            } else {
                Vec::new()
            },
            by_events: event_shipments::read(collected, product, past_day)?,
        })
    }

    /// Our products of which anything may have left.
    pub fn products(&self) -> Result<BTreeSet<Subject>> {
        let sold = self.model.products_without_lot()?.into_iter();
        let mut all = BTreeSet::from_iter(sold.map(|(product, _)| product));
        all.extend(self.overdrawn.iter().map(|one| one.product.clone()));
        all.extend(self.by_events.iter().map(|shipped| shipped.product.clone()));
        all.retain(|product| product.is_a(SubjectType::Product));
        Ok(all)
    }

    /// The position and millionths of each certain departure. What a packing took beyond a stock's usable quantity
    /// counts too, because it must have come from other stocks.
    fn certain(&self, product: &Subject, unit: Unit, except: Option<&Subject>) -> Result<Vec<(Position, i64)>> {
        let mut found = Vec::new();
        for StoredMove { source, moved } in moves(self.model, product)? {
            if moved.is_certain && moved.place == StockPlace::OnHand && Some(&source) != except {
                found.push(((moved.day, moved.signed), taken(&moved, unit)));
            }
        }
        for Overdrawn { stock, excess, .. } in self.overdrawn.iter().filter(|one| one.product == *product) {
            let mut all = self
                .model
                .moves_of_lot(&stock.lot)?
                .into_iter()
                .map(|stored| stored.moved);
            if let Some(mut last) = all.rfind(|moved| moved.kind == "packed" && moved.received_in == stock.received_in)
            {
                last.millionths = -excess;
                found.push(((last.day, last.signed), taken(&last, unit)));
            }
        }
        Ok(found)
    }

    /// How much of one of our products has left, apart from the goods of the shipment `except`.
    pub fn of_product(&self, product: &Subject, except: Option<&Subject>) -> Result<Quantity> {
        let unit = unit_of(&self.pending, product)?;
        let day = self.past_day.unwrap_or(NaiveDate::MAX);
        let mut changes = self.certain(product, unit, except)?;
        if !changes.is_empty() {
            let counts = counts_until(self.model, product, day)?;
            let since = start_of_books(self.model, product, &counts, self.past_day)?;
            changes.retain(|(at, _)| since.is_some_and(|since| *at >= since) && at.0 <= day);
            // A shortage in a count of only some lots is taken to be goods that had left, so it reduces the sum.
            let short = counts.iter().filter(|count| count.millionths < 0);
            let missed = short.map(|count| ((count.day, count.signed), -taken(count, unit)));
            changes.extend(missed.filter(|(at, _)| Some(*at) > since));
            changes.sort_by_key(|(at, _)| *at);
        }
        // The running sum never falls below zero: a shortage cannot explain goods that leave after it.
        let gone = changes
            .into_iter()
            .fold(0_i64, |gone, (_, change)| gone.saturating_add(change).max(0));
        let reported = self
            .by_events
            .iter()
            .filter(|shipped| shipped.product == *product && units_fit(shipped.at_least.unit, unit))
            .map(|shipped| shipped.at_least.millionths_in(unit))
            .fold(0, i64::saturating_add);
        // A warehouse's events may report the very same goods, so the larger figure counts, not the sum.
        Ok(Quantity::from_millionths(gone.max(reported), unit))
    }

    /// The quantity of each wanted product that has any.
    pub fn totals(&self, is_wanted: impl Fn(&Subject) -> bool) -> Result<BTreeMap<Subject, Quantity>> {
        let mut found = BTreeMap::new();
        for product in self.products()? {
            // The SKU of an unexplained line may be that of a gift card.
            if is_wanted(&product) && self.pending.state(&product)?.is_some() {
                let quantity = self.of_product(&product, None)?;
                if quantity.value > 0 {
                    found.insert(product, quantity);
                }
            }
        }
        Ok(found)
    }
}

/// How much of a product's stock has left.
pub fn total(workspace: &Workspace, product: &Subject, day: Option<NaiveDate>) -> Result<Quantity> {
    let product = our_product(&workspace.pending(), product)?;
    Departures::read(workspace, Some(&product), day)?.of_product(&product, None)
}

/// How much of their stock has left by now, for each wanted product that has any.
pub fn totals(workspace: &Workspace, is_wanted: impl Fn(&Subject) -> bool) -> Result<BTreeMap<Subject, Quantity>> {
    Departures::read(workspace, None, None)?.totals(is_wanted)
}
