//! Says which stocks an order, a parcel or a processing may take, and in which order.

use crate::supply_chain::expiry;
use crate::supply_chain::late_entries::lot_counts::LotCounts;
use crate::supply_chain::late_entries::{self, making_day};
use crate::supply_chain::recalls::blocking::{recalled_at, suspected_at};
use crate::supply_chain::receiving::inbound::awaited_in;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stock_books::{shelves, stock};
use crate::supply_chain::stocks::{Stock, stock_model};
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::State;
use systems::shared::goods::{Outcome, PartyRef, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::signing::late_entry::{self, LaterCount};

/// Why a stock is not picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// It cannot be taken at all.
    FailedInspection,
    /// It expired on this day, and is taken only if it is named.
    Expired(NaiveDate),
    /// It may hold recalled goods, and is taken only if it is named.
    Suspected,
    /// It is taken only if it is named for a shipment that has left or may carry recalled goods.
    Recalled,
    /// It was recalled well after the movement, and is taken only if it is named.
    RecalledLater,
}

/// Where goods were on the day of a movement, in the order in which they are taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    /// The next count missed them, which shows that they did leave.
    MissedNext,
    OnHand,
    /// They came later, but stand in for goods of their lot that were on hand and have been used since.
    SameLot,
    /// A count after the next one missed them.
    MissedLater,
    CameLater,
    InTransit,
}

/// Sorts what is picked first to the front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Priority {
    source: Source,
    /// The last of all days for a lot without an expiry date.
    expires: NaiveDate,
    pub made: Time,
}

impl Priority {
    /// That of a lot on hand without an expiry date.
    pub const fn of_lot(made: Time) -> Self {
        Self {
            source: Source::OnHand,
            expires: NaiveDate::MAX,
            made,
        }
    }
}

/// A stock that may be picked. For a past day, it may be listed in several parts.
#[derive(Clone)]
pub struct Candidate {
    pub stock: Stock,
    /// That of its lot.
    pub state: Arc<State>,
    pub unit: Unit,
    /// In millionths of `unit`; it may be none.
    pub left: i64,
    pub priority: Priority,
    pub obstacle: Option<Obstacle>,
    /// The later count that missed some of it. Whoever needs the product asks about that.
    pub short_count: Option<LaterCount>,
}

/// The state of a stock's lot. The rules let us take received goods only if we are the consignee ourselves.
fn state_of(pending: &PendingView<'_>, stock: &Stock) -> Result<Option<Arc<State>>> {
    let us = pending.workspace.party();
    if let Some(shipment) = &stock.received_in
        && !matches!(pending.state(shipment)?.as_deref(), Some(State::Shipment(state)) if state.consignee == PartyRef::Party(us))
    {
        return Ok(None);
    }
    pending.state(&stock.lot)
}

/// The recalled lots among the stocks, also through their inputs. Removes the stocks of which that is not known.
fn check_recalls(
    workspace: &Workspace,
    stocks: &mut BTreeMap<Stock, i64>,
    time: Time,
) -> Result<BTreeMap<Subject, Obstacle>> {
    let known = workspace.node.with_outbox(|tables| {
        let mut known = BTreeMap::<Subject, bool>::new();
        for Stock { lot, .. } in stocks.keys() {
            if let Some(row) = tables.row(lot)?
                && (row.recalled || row.recall_unknown.is_none())
            {
                known.insert(lot.clone(), row.recalled);
            }
        }
        Ok(known)
    })?;
    stocks.retain(|stock, _| known.contains_key(&stock.lot));
    // A supplier's notice, and our own recall of its goods, are in no row.
    let in_force = recalled_at(workspace, known.keys(), time)?;
    let mut obstacles = BTreeMap::new();
    for (lot, is_recalled) in known {
        if in_force.contains(&lot) {
            obstacles.insert(lot, Obstacle::Recalled);
        } else if is_recalled {
            obstacles.insert(lot, Obstacle::RecalledLater);
        }
    }
    Ok(obstacles)
}

fn candidate(pending: &PendingView<'_>, stock: Stock, booked: i64, day: NaiveDate) -> Result<Option<Candidate>> {
    let Some(state) = state_of(pending, &stock)? else {
        return Ok(None);
    };
    let lot = match &*state {
        State::Lot(lot) if !lot.void => lot,
        _ => return Ok(None),
    };
    let expires = expiry::of(pending, &stock.lot)?;
    let obstacle = match lot.standing.inspections.last.last() {
        Some(inspection) if inspection.outcome == Outcome::Failed => Some(Obstacle::FailedInspection),
        _ => expires.filter(|expires| *expires < day).map(Obstacle::Expired),
    };
    let left = match stock.received_in {
        Some(_) => booked,
        // Unlike the read model, the state has back what a planned correction frees.
        None => {
            lot.left
                - if_here(receipts::withheld(pending, &stock))?
                    .unwrap_or_default()
                    .total()
        }
    };
    let priority = Priority {
        source: awaited_in(pending, &stock.lot)?.map_or(Source::OnHand, |_| Source::InTransit),
        expires: expires.unwrap_or(NaiveDate::MAX),
        ..Priority::of_lot(lot.at)
    };
    Ok(Some(Candidate {
        stock,
        unit: lot.unit,
        state,
        left,
        priority,
        obstacle,
        short_count: None,
    }))
}

impl Candidate {
    pub const fn is_recalled(&self) -> bool {
        matches!(self.obstacle, Some(Obstacle::Recalled | Obstacle::RecalledLater))
    }

    fn part(&self, left: i64, source: Source) -> Self {
        let mut part = self.clone();
        part.left = left;
        part.priority.source = source;
        part
    }
}

/// The parts of a stock that counts have missed since a day, if those included the movement. Notes the count to ask about.
fn missed_parts(
    workspace: &Workspace,
    counts: &mut LotCounts,
    one: &mut Candidate,
    day: NaiveDate,
) -> Result<Vec<Candidate>> {
    let short = late_entries::short_counts(workspace, &one.stock, day)?;
    let mut parts = Vec::new();
    if !short.is_empty()
        && let Some(next) = counts.of(workspace, &one.stock)?.first()
    {
        for stored in short.iter().filter(|_| late_entry::answer(workspace) == Some(true)) {
            let source = if stored.record == next.record {
                Source::MissedNext
            } else {
                Source::MissedLater
            };
            parts.push(one.part(stored.entry.taken(), source));
        }
        one.short_count = Some(next.describe_whole_lot(workspace)?);
    }
    Ok(parts)
}

/// Divides what is left of each stock by where it was at the end of a past day.
fn divide_by_day(
    workspace: &Workspace,
    products: &BTreeSet<Subject>,
    stocks: Vec<Candidate>,
    day: NaiveDate,
) -> Result<Vec<Candidate>> {
    let pending = workspace.pending();
    let model = stock_model(workspace)?;
    let shelf_of = |stock: &Stock| -> Result<_> {
        Ok((
            shelves::product_of(model, stock)?,
            shelves::shelf_number(&pending, &stock.lot)?,
        ))
    };
    let mut held = BTreeMap::new();
    for product in products {
        for balance in shelves::balances(workspace, product, Some(day))? {
            held.insert(
                Stock::new(&balance.lot, balance.received_in.as_ref()),
                balance.millionths,
            );
        }
    }
    let (mut parts, later): (Vec<_>, Vec<_>) = stocks
        .into_iter()
        .partition(|one| one.priority.source != Source::OnHand || held.get(&one.stock).is_some_and(|held| *held > 0));
    if later.is_empty() {
        return Ok(parts);
    }
    for one in &parts {
        held.entry(one.stock.clone()).and_modify(|held| *held -= one.left);
    }
    let mut used_since = BTreeMap::<_, i64>::new();
    for (stock, amount) in held.into_iter().filter(|(_, amount)| *amount != 0) {
        *used_since.entry(shelf_of(&stock)?).or_default() += amount;
    }
    for one in later {
        let used = used_since.entry(shelf_of(&one.stock)?).or_default();
        let share = one.left.min(*used).max(0);
        *used -= share;
        parts.extend((share > 0).then(|| one.part(share, Source::SameLot)));
        parts.push(one.part(one.left - share, Source::CameLater));
    }
    Ok(parts)
}

/// The stocks of these products that were made by `time`, for a movement of `day`: by expiry date, then oldest first.
/// A later delivery of a lot that was on hand then may need a [`making_day::correction`].
pub fn candidates(
    workspace: &Workspace,
    products: &BTreeSet<Subject>,
    time: Time,
    day: NaiveDate,
) -> Result<Vec<Candidate>> {
    let mut stocks = BTreeMap::new();
    for held in stock::packable(workspace, products)? {
        stocks.insert(Stock::new(&held.lot, held.received_in.as_ref()), held.millionths);
    }
    let mut counted = BTreeSet::new();
    let is_backdated = day < today(workspace);
    for product in products.iter().filter(|_| is_backdated) {
        for (lot, received_in) in stock_model(workspace)?.counted_since(Some(product), day)? {
            let stock = Stock { lot, received_in };
            stocks.entry(stock.clone()).or_default();
            counted.insert(stock);
        }
    }
    let mut counts = LotCounts::since(day);
    let recalled = check_recalls(workspace, &mut stocks, time)?;
    let suspected = suspected_at(workspace, stocks.keys().map(|stock| &stock.lot), time)?;
    let pending = workspace.pending();
    let mut found = Vec::new();
    for (stock, booked) in stocks {
        let Some(mut one) = candidate(&pending, stock, booked, day)? else {
            continue;
        };
        one.obstacle = recalled.get(&one.stock.lot).copied().or(one.obstacle);
        if matches!(one.obstacle, None | Some(Obstacle::Expired(_))) && suspected.contains(&one.stock.lot) {
            one.obstacle = Some(Obstacle::Suspected);
        }
        if counted.contains(&one.stock) {
            found.extend(missed_parts(workspace, &mut counts, &mut one, day)?);
        }
        found.push(one);
    }
    if is_backdated {
        found = divide_by_day(workspace, products, found, day)?;
    }
    let mut usable = Vec::new();
    for one in found {
        if one.priority.made <= time
            || (one.priority.source == Source::SameLot && making_day::can_correct(&pending, &one.stock)?)
        {
            usable.push(one);
        }
    }
    usable.order_by_key(|one| one.priority);
    Ok(usable)
}
