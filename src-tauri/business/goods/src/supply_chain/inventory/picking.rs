//! Answers which stocks an order, a parcel or a processing may take, and which first.
//!
//! - Goods on hand come before goods in transit. Then the earliest expiry date goes first, and then the oldest lot.
//! - A stock with an [`Obstacle`] is listed, but never picked automatically.
//! - For a backdated movement, what matters first is where the goods were on that day: see `Source`.
//!
//! A stock is our own lot, or one delivery of a lot to us (`received_in`). A "named" stock is one that the user chose.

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
use workspace::reads::if_on_this_device;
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
    /// The next count found them missing, which shows that they did leave.
    MissedNext,
    OnHand,
    /// They arrived later, but stand in for goods of the same lot that were on hand then and have been used since.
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
    /// `NaiveDate::MAX` for a lot without an expiry date.
    expires: NaiveDate,
    pub made: Time,
}

impl Priority {
    /// The priority of a lot on hand without an expiry date.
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
    /// The state of the stock's lot.
    pub state: Arc<State>,
    pub unit: Unit,
    /// In millionths of `unit`; it may be zero.
    pub left: i64,
    pub priority: Priority,
    pub obstacle: Option<Obstacle>,
    /// The later count that found some of the stock missing. The caller asks the user about it if it needs the product.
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

/// The obstacle of each lot that is recalled, itself or through its inputs. Drops from `stocks` those whose recall
/// status is unknown.
fn check_recalls(
    workspace: &Workspace,
    stocks: &mut BTreeMap<Stock, i64>,
    time: Time,
) -> Result<BTreeMap<Subject, Obstacle>> {
    let known = workspace.node.with_outbox(|tables| {
        let mut known = BTreeMap::<Subject, bool>::new();
        for Stock { lot, .. } in stocks.keys() {
            if let Some(row) = tables.row(lot)?
                // A known recall settles the question, even if further recalls cannot be ruled out.
                && (row.recalled || row.recall_unknown.is_none())
            {
                known.insert(lot.clone(), row.recalled);
            }
        }
        Ok(known)
    })?;
    stocks.retain(|stock, _| known.contains_key(&stock.lot));
    // A lot's row shows neither a supplier's recall notice nor our own recall of a supplier's goods.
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

/// A stock as a candidate, without regard to recalls. `None` if its lot is void or we may not take it.
fn read_candidate(pending: &PendingView<'_>, stock: Stock, booked: i64, day: NaiveDate) -> Result<Option<Candidate>> {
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
    // A lot's state has only its owner's balance, so what is left of a delivery comes from the read model.
    let left = if stock.received_in.is_some() {
        booked
    } else {
        // Unlike the read model, the state already includes the goods that a planned correction frees.
        let withheld = if_on_this_device(receipts::withheld(pending, &stock))?.unwrap_or_default();
        lot.left - withheld.total()
    };
    let is_in_transit = awaited_in(pending, &stock.lot)?.is_some();
    let priority = Priority {
        source: if is_in_transit {
            Source::InTransit
        } else {
            Source::OnHand
        },
        expires: expires.unwrap_or(NaiveDate::MAX),
        made: lot.at,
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

/// The parts of a stock that counts since `day` found missing. They may be taken only if the user has answered that
/// those counts included the movement. Also sets `short_count`, so that the question can be asked.
fn missed_parts(
    workspace: &Workspace,
    counts: &mut LotCounts,
    candidate: &mut Candidate,
    day: NaiveDate,
) -> Result<Vec<Candidate>> {
    let short = late_entries::short_counts(workspace, &candidate.stock, day)?;
    let mut parts = Vec::new();
    if !short.is_empty()
        && let Some(next) = counts.of(workspace, &candidate.stock)?.first()
    {
        if late_entry::answer(workspace) == Some(true) {
            for stored in &short {
                let source = if stored.record == next.record {
                    Source::MissedNext
                } else {
                    Source::MissedLater
                };
                parts.push(candidate.part(stored.entry.taken(), source));
            }
        }
        candidate.short_count = Some(next.describe_whole_lot(workspace)?);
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
            let stock = Stock::new(&balance.lot, balance.received_in.as_ref());
            held.insert(stock, balance.millionths);
        }
    }
    let came_later = |candidate: &Candidate| {
        candidate.priority.source == Source::OnHand && held.get(&candidate.stock).is_none_or(|held| *held <= 0)
    };
    let (later, mut parts): (Vec<_>, Vec<_>) = stocks.into_iter().partition(came_later);
    if later.is_empty() {
        return Ok(parts);
    }
    // What was held on that day, less what is left, has been used since. Later deliveries of the lot stand in for it.
    for candidate in &parts {
        held.entry(candidate.stock.clone())
            .and_modify(|held| *held -= candidate.left);
    }
    let mut used_since = BTreeMap::<_, i64>::new();
    for (stock, amount) in held.into_iter().filter(|(_, amount)| *amount != 0) {
        *used_since.entry(shelf_of(&stock)?).or_default() += amount;
    }
    for candidate in later {
        let used = used_since.entry(shelf_of(&candidate.stock)?).or_default();
        let share = candidate.left.min(*used).max(0);
        *used -= share;
        if share > 0 {
            parts.push(candidate.part(share, Source::SameLot));
        }
        parts.push(candidate.part(candidate.left - share, Source::CameLater));
    }
    Ok(parts)
}

/// The stocks of these products that were made by `time`, in the order in which a movement of `day` takes them. A later
/// delivery of a lot that was on hand then may need a [`making_day::correction`].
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
    if is_backdated {
        // A stock that a later count has emptied may still have had goods on that day.
        for product in products {
            for (lot, received_in) in stock_model(workspace)?.counted_since(Some(product), day)? {
                let stock = Stock { lot, received_in };
                stocks.entry(stock.clone()).or_default();
                counted.insert(stock);
            }
        }
    }
    let mut counts = LotCounts::since(day);
    let recalled = check_recalls(workspace, &mut stocks, time)?;
    let suspected = suspected_at(workspace, stocks.keys().map(|stock| &stock.lot), time)?;
    let pending = workspace.pending();
    let mut found = Vec::new();
    for (stock, booked) in stocks {
        let Some(mut candidate) = read_candidate(&pending, stock, booked, day)? else {
            continue;
        };
        // A stock shows one obstacle: a recall, else a failed inspection, else a suspicion, else its expiry.
        candidate.obstacle = recalled.get(&candidate.stock.lot).copied().or(candidate.obstacle);
        if matches!(candidate.obstacle, None | Some(Obstacle::Expired(_))) && suspected.contains(&candidate.stock.lot) {
            candidate.obstacle = Some(Obstacle::Suspected);
        }
        if counted.contains(&candidate.stock) {
            found.extend(missed_parts(workspace, &mut counts, &mut candidate, day)?);
        }
        found.push(candidate);
    }
    if is_backdated {
        found = divide_by_day(workspace, products, found, day)?;
    }
    let mut usable = Vec::new();
    for candidate in found {
        // The rules let nothing precede a lot's making, so a younger lot serves only if it can be backdated.
        if candidate.priority.made <= time
            || (candidate.priority.source == Source::SameLot && making_day::can_correct(&pending, &candidate.stock)?)
        {
            usable.push(candidate);
        }
    }
    usable.order_by_key(|candidate| candidate.priority);
    Ok(usable)
}
