//! Sums the moves of single items, and finds those of ours that a packing may take.
//!
//! An *item* is one serialised unit with a subject of its own. A move takes goods between places: `Items` is the place
//! of the items with us, and `Consignee` that of goods shipped to others. Amounts are millionths.

use crate::supply_chain::expiry;
use crate::supply_chain::recalls::blocking::blocked_now;
use crate::supply_chain::stocks::{stock_model, whole_model};
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::model::StockPlace::{Consignee, Items, Origin};
use node::model::{ReadModel, StockMove, StoredMove};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use systems::shared::goods::{Outcome, Quantity, Unit};
use systems::shared::reservation::expand;
use systems::supply_chain::state::GoodsStatus;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, Role};

/// Our lots that have single items, under their product.
pub(crate) const WITH_ITEMS: Role = Role::new("lot-with-items", &[SubjectType::Lot]);
/// One item, in millionths.
pub const PIECE: i64 = 1_000_000;

/// Takes out the items that a goods receipt found rejected or missing. The receipt says how many, but not which.
pub fn derive_unaccepted(derivation: &Derivation<'_>, product: &Subject, delivery: &Subject, millionths: i64) {
    // The earliest day and time, because these items never counted as stock.
    let never = StockMove::new("rejected", Items, Origin, NaiveDate::default(), Time::MIN, -millionths);
    derivation.add_stock(StockMove {
        received_in: Some(delivery.clone()),
        product: Some(product.clone()),
        items: Some(Vec::new()),
        ..never
    });
}

/// The millionths of one delivery's items.
#[derive(Default)]
struct DeliveredItems {
    held: i64,
    rejected: i64,
    sent_back: i64,
}

/// The items with us at the end of a day, by product: for one product or lot, or else for all.
pub(crate) fn held(
    model: ReadModel<'_>,
    goods: Option<&Subject>,
    day: NaiveDate,
) -> Result<BTreeMap<Subject, Quantity>> {
    let mut by_product = BTreeMap::<Subject, (Option<Unit>, BTreeMap<Option<Subject>, DeliveredItems>)>::new();
    for StoredMove { moved, .. } in model.moves_of_items(goods)? {
        let change = moved.change_at(Items);
        let Some(product) = moved.product.filter(|_| moved.day <= day) else {
            continue;
        };
        let (unit, deliveries) = by_product.entry(product).or_default();
        *unit = unit.or(moved.unit);
        let sums = deliveries.entry(moved.received_in).or_default();
        sums.held += change;
        match &*moved.kind {
            "rejected" => sums.rejected -= change,
            "sent-back" => sums.sent_back -= change,
            _ => {}
        }
    }
    let totals = by_product.into_iter().filter_map(|(product, (unit, deliveries))| {
        // Items that were sent back are taken to be the rejected ones, which must not be deducted twice.
        let left = deliveries
            .values()
            .map(|sums| (sums.held + sums.rejected.min(sums.sent_back)).max(0));
        // H87 is the UN/ECE code for pieces.
        let total = Quantity::from_millionths(left.sum(), unit.unwrap_or(Unit::H87));
        (total.value > 0).then_some((product, total))
    });
    Ok(totals.collect())
}

/// The millionths of a lot that are with us as items, and those that have left as items.
pub(crate) struct ItemBalance {
    pub held: i64,
    pub sent: i64,
}

/// The balance at the end of a day.
pub(crate) fn held_and_sent(model: ReadModel<'_>, lot: &Subject, day: NaiveDate) -> Result<ItemBalance> {
    let mut held = 0;
    let mut sent = 0;
    for StoredMove { moved, .. } in model.moves_of_items(Some(lot))? {
        if moved.day <= day {
            held += moved.change_at(Items);
            sent += moved.change_at(Consignee);
        }
    }
    Ok(ItemBalance {
        held: held.max(0),
        sent: sent.max(0),
    })
}

fn items_of(workspace: &Workspace, lot: &Subject) -> Result<Vec<Subject>> {
    let mut items = workspace.node.derived_from(lot)?;
    items.retain(|one| one.is_a(SubjectType::Item));
    Ok(items)
}

/// The millionths of a lot's items with us that a recall names singly.
fn recalled_by_name(workspace: &Workspace, model: ReadModel<'_>, product: &Subject, lot: &Subject) -> Result<i64> {
    let is_ours = lot.owner() == Some(workspace.party());
    // Our own items start with us; another firm's items come only by a move.
    let mut held_by_item = HashMap::new();
    if is_ours {
        let named = workspace.node.recalled_items(product, lot)?;
        if named.is_empty() {
            return Ok(0);
        }
        held_by_item.extend(named.into_iter().map(|item| (item, 1)));
    }
    for StoredMove { moved, .. } in model.moves_of_lot(lot)? {
        let change = moved.change_at(Items).signum();
        for item in moved.items.into_iter().flatten() {
            if !is_ours || held_by_item.contains_key(&item) {
                *held_by_item.entry(item).or_default() += change;
            }
        }
    }
    held_by_item.retain(|_, count| *count > 0);
    // Of our own items, only recalled ones were collected above.
    let blocked = if is_ours {
        held_by_item.into_keys().collect()
    } else {
        blocked_now(workspace, held_by_item.keys())?
    };
    Ok(blocked.iter().map(|_| PIECE).sum())
}

/// The millionths of a product's items that are with us and under a recall, rejected ones included.
pub(crate) fn recalled(workspace: &Workspace, product: &Subject) -> Result<i64> {
    let model = stock_model(workspace)?;
    let moves = model.moves_of_items(Some(product))?.into_iter();
    let lots = BTreeSet::from_iter(moves.filter_map(|stored| stored.moved.lot));
    let blocked = blocked_now(workspace, lots.iter())?;
    let mut sum = 0;
    for lot in &lots {
        let held = held_and_sent(model, lot, NaiveDate::MAX)?.held;
        // The recall of a whole lot covers all its items, so they need not be read.
        sum += if held == 0 || blocked.contains(lot) {
            held
        } else {
            recalled_by_name(workspace, model, product, lot)?
        };
    }
    Ok(sum)
}

/// Whether any of a product's stock is single items.
pub fn are_held(workspace: &Workspace, product: &Subject) -> Result<bool> {
    Ok(!held(whole_model(workspace)?, Some(product), NaiveDate::MAX)?.is_empty())
}

/// A lot of this product of which we hold single items.
pub fn lot_with_items(pending: &PendingView<'_>, product: &Subject) -> Result<Option<Subject>> {
    for lot in WITH_ITEMS.subjects(pending.workspace, product.as_str())? {
        if held_and_sent(stock_model(pending.workspace)?, &lot, NaiveDate::MAX)?.held > 0 {
            return Ok(Some(lot));
        }
    }
    Ok(None)
}

/// The contents of the shipments that hold items of a lot. States are read, because moves ignore a planned correction.
fn packed_items(pending: &PendingView<'_>, lot: &Subject) -> Result<HashSet<Subject>> {
    let mut packed = HashSet::new();
    for shipment in pending.workspace.node.shipments_of_items(lot)? {
        if let Some(state) = pending.state(&shipment)? {
            packed.extend(expand(&state, |part| pending.state(part))?.links);
        }
    }
    Ok(packed)
}

/// Only the latest inspection counts, so a later pass clears a failure.
fn has_failed(standing: &GoodsStatus) -> bool {
    let last = standing.inspections.last.last();
    last.is_some_and(|inspection| inspection.outcome == Outcome::Failed)
}

/// An item that was never packed, is not recalled and has not failed an inspection. A returned item may be faulty.
pub struct FreeItem {
    pub item: Subject,
    pub lot: Subject,
    pub made: Time,
}

/// The free items of a product that were made by `time`, oldest lot first: up to `wanted` millionths of each lot, and
/// beyond that any that `is_named` accepts.
pub fn free(
    pending: &PendingView<'_>,
    product: &Subject,
    time: Time,
    wanted: i64,
    is_named: impl Fn(&Subject) -> bool,
) -> Result<Vec<FreeItem>> {
    let mut found = Vec::new();
    for lot in WITH_ITEMS.subjects(pending.workspace, product.as_str())? {
        let is_fit = matches!(pending.state(&lot)?.as_deref(), Some(State::Lot(state)) if !has_failed(&state.standing));
        if !is_fit || expiry::of(pending, &lot)?.is_some_and(|expires| expires < day_of(time)) {
            continue;
        }
        let packed = packed_items(pending, &lot)?;
        let mut open = wanted;
        for item in items_of(pending.workspace, &lot)? {
            // An item is packed if a shipment lists it or it links to one. It must exist by `time`.
            if (open > 0 || is_named(&item))
                && !packed.contains(&item)
                && let Some(State::Serial(state)) = pending.state(&item)?.as_deref()
                && !state.void
                && state.at <= time
                && state.standing.recalls.is_empty()
                && !has_failed(&state.standing)
                && state.links.iter().all(|link| !link.is_a(SubjectType::Shipment))
            {
                open -= PIECE;
                found.push(FreeItem {
                    item,
                    lot: lot.clone(),
                    made: state.at,
                });
            }
        }
    }
    // An item's state shows only its own recalls, not those of its lot, its materials or a supplier.
    if !found.is_empty() {
        let blocked = blocked_now(pending.workspace, found.iter().map(|free| &free.item))?;
        found.retain(|free| !blocked.contains(&free.item));
    }
    Ok(found)
}
