//! Brings returned goods back by an ordinary shipment, so that they keep their lot and a recall sees them come back.
//! Goods that are not to be sold again come back too, and are then written off. Goods that left in no shipment of ours
//! are added by a stock entry instead.

use super::types::{ParcelReturn, ParcelReturnReason};
use crate::packed::{self, ParcelContent};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use goods::supply_chain::links::lots_of;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::stock_books::stock::on_hand;
use goods::supply_chain::stocks::Stock;
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Content, CustodyStated, ShipmentPlanned};
use systems::logistics::state::Stage;
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::shared::stock::received;
use systems::{Payload, State};
use trade::consumers::types::ConsumerOrder;
use trade::returns::shipment::{self, Return};
use trade::shipments::steps::delivery;
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;

/// One piece, in the millionths in which stock is counted.
const PIECE: i64 = 1_000_000;

/// The code for a box in UN/ECE Recommendation 21.
const BOX: &str = "BX";

/// How much of a lot comes back, in millionths of its unit.
#[derive(Default)]
struct ReturnedQuantity {
    all: i64,
    written_off: i64,
}

/// The contents of a parcel that stand for an ordered product. If too little of that product was packed, any product
/// packed beyond the order counts as its substitute.
pub(crate) fn packed_for<'a>(
    order: &ConsumerOrder,
    contents: &'a [ParcelContent],
    product: &Subject,
) -> Vec<&'a ParcelContent> {
    let lines = order.parcel_lines();
    let surplus = |product: &Subject| {
        let packed = contents.iter().filter(|content| content.product == *product);
        let packed: i64 = packed
            .map(|content| content.quantity.millionths_in(content.quantity.unit))
            .sum();
        let ordered = lines.iter().filter(|line| line.product.as_ref() == Some(product));
        packed - ordered.map(|line| i64::from(line.quantity) * PIECE).sum::<i64>()
    };
    let is_short = surplus(product) < 0;
    contents
        .iter()
        .filter(|content| content.product == *product || (is_short && surplus(&content.product) > 0))
        .collect()
}

/// Divides the returned lines among the lots that are still in the parcel.
fn by_lot(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    parcel: &Subject,
    entry: &ParcelReturn,
) -> Result<BTreeMap<(Subject, Unit), ReturnedQuantity>> {
    let workspace = pending.workspace;
    let mut contents = packed::contents(pending, order)?;
    let mut lots = BTreeMap::<_, ReturnedQuantity>::new();
    for line in &entry.lines {
        let Some(sold) = order.sale.lines.get(line.line as usize) else {
            continue;
        };
        let mut wanted = i64::from(line.quantity) * PIECE;
        let mut named = BTreeSet::new();
        for content in &contents {
            if line.lot == Some(carton_number(pending, &content.lot)?) || line.lot == Some(number_of(&content.lot)) {
                named.insert(content.lot.clone());
            }
        }
        // The lot that the clerk has named is used up first.
        contents.order_by_key(|content| !named.contains(&content.lot));
        for content in sold
            .product
            .iter()
            .flat_map(|product| packed_for(order, &contents, product))
        {
            let held = Lookups::run(|lookups| {
                let lookup = |subject: &Subject| lookups.value(workspace.pending().state(subject));
                received(&workspace.party(), parcel, &content.lot, &lookup)
            })?;
            let returned = lots.entry((content.lot.clone(), content.quantity.unit)).or_default();
            let share = wanted.min(held.map_or(0, |(left, _)| left) - returned.all);
            returned.all += share;
            if line.restock == Some(false) {
                returned.written_off += share;
            }
            wanted -= share;
        }
        if wanted > 0 {
            let error = ErrorCode::AfterSaleQuantity
                .at("lines")
                .with("name", &sold.title)
                .with("value", line.quantity);
            return Err(error.with("most", i64::from(line.quantity) - wanted / PIECE));
        }
    }
    lots.retain(|_, returned| returned.all > 0);
    Ok(lots)
}

/// The return of these lots from a parcel.
fn return_of(
    lots: BTreeMap<(Subject, Unit), ReturnedQuantity>,
    parcel: &Subject,
    plan: ShipmentPlanned,
    at: EventTime,
) -> Return {
    let mut goods = Vec::new();
    let mut write_offs = Vec::new();
    for ((lot, unit), returned) in lots {
        if returned.written_off > 0 {
            write_offs.push((lot.clone(), Quantity::from_millionths(returned.written_off, unit)));
        }
        goods.push(Content {
            subject: lot,
            quantity: Quantity::from_millionths(returned.all, unit),
            received_in: Some(parcel.clone()),
        });
    }
    Return {
        plan,
        at,
        package_kind: BOX,
        goods,
        notes: Vec::new(),
        write_offs,
    }
}

/// The stocks that can take goods of an unknown lot, by the lot's number: ours, and received ones that are on hand.
pub(super) fn stocks_of(workspace: &Workspace, product: &Subject) -> Result<BTreeMap<String, Stock>> {
    let pending = workspace.pending();
    let mut found = BTreeMap::new();
    for held in on_hand(workspace, [product])? {
        found.insert(
            carton_number(&pending, &held.lot)?,
            Stock::new(&held.lot, held.received_in.as_ref()),
        );
    }
    for lot in lots_of(workspace, product)? {
        if lot.owner() == Some(workspace.party())
            && matches!(workspace.pending().state(&lot)?.as_deref(), Some(State::Lot(state)) if !state.void)
        {
            found.insert(carton_number(&pending, &lot)?, Stock::new(&lot, None));
        }
    }
    Ok(found)
}

pub(super) fn lot_error(name: &str, lots: impl IntoIterator<Item = String>) -> UserError {
    let lots = formats::table::join_names(lots.into_iter());
    ErrorCode::AfterSaleLot
        .at("lot")
        .with("name", name)
        .with("lots", if lots.is_empty() { "–" } else { &lots })
}

/// Goods that were shipped elsewhere left in no parcel of ours, so they are added to the lot that the clerk names.
fn take_in(steps: &mut Plan, order: &ConsumerOrder, entry: &ParcelReturn) -> Result<Vec<Hash>> {
    let mut amounts = BTreeMap::<Stock, i64>::new();
    let mut records = Vec::new();
    for line in entry.lines.iter().filter(|line| line.restock == Some(true)) {
        let sold = order.sale.lines.get(line.line as usize);
        let Some(product) = sold.and_then(|sold| sold.product.as_ref()) else {
            continue;
        };
        let mut stocks = stocks_of(steps.before(), product)?;
        let stock = line.lot.as_ref().and_then(|lot| stocks.remove(lot));
        let stock = stock.ok_or_else(|| lot_error(&number_of(product), stocks.into_keys()))?;
        *amounts.entry(stock).or_default() += i64::from(line.quantity) * PIECE;
    }
    for (stock, amount) in amounts {
        let payloads = stock.take_in(steps.after(), amount)?.into_iter();
        records.extend(steps.add(payloads.map(|payload| (payload, PrivateValues::new())).collect())?);
    }
    Ok(records)
}

/// Adds the records that bring the goods of a return into our stock, and returns their ids.
pub(super) fn bring_back(steps: &mut Plan, order: &ConsumerOrder, entry: &ParcelReturn) -> Result<Vec<Hash>> {
    let Some(parcel) = order.shipment.as_ref().filter(|_| !entry.lines.is_empty()) else {
        return take_in(steps, order, entry);
    };
    let pending = steps.after().pending();
    let history = pending.history(parcel)?;
    let state = steps.after().pending().state(parcel)?;
    let plan = history.iter().rev().find_map(|decoded| plan_of(&decoded.payload));
    let (Some(plan), Some(out), Some(State::Shipment(state))) =
        (plan, plan.and_then(|plan| plan.legs.last()), state.as_deref())
    else {
        return Err(ErrorCode::UnknownSubject.with("value", parcel));
    };
    // The return reverses the parcel's last leg, and is dated no earlier than the parcel's last event.
    let home = shipment::way_back(std::slice::from_ref(out))?;
    let at = EventTime {
        time: state.last.map_or(entry.at, |last| last.max(entry.at)),
        zone: start_of(today(steps.after()))?.zone,
    };
    // Goods can be taken only out of a shipment that has ended, so its delivery is signed first. An undelivered parcel
    // is recorded as delivered to the shop, at our own address.
    let payloads = match (state.stage, entry.reason) {
        (Stage::Delivered, _) => Vec::new(),
        (_, ParcelReturnReason::Undelivered) => {
            let [arrived, delivered] = delivery(parcel, &home, &at, 1);
            let taken = CustodyStated {
                shipment: parcel.clone(),
                from: state.holder.clone(),
                to: state.consignee.clone(),
                place: home.to.clone(),
                at: at.clone(),
                packages: 1,
            };
            vec![arrived, Payload::CustodyStated(taken), delivered]
        }
        _ => delivery(parcel, out, &at, 1).into(),
    };
    let (_, subject) = trade::shipments::return_numbers::numbered_after(steps.after(), &order.order)?;
    let plan = ShipmentPlanned {
        number: number_of(&subject),
        consignor: plan.consignee.clone(),
        consignee: PartyRef::Party(steps.after().party()),
        legs: vec![home],
        orders: None,
        due: None,
        eta: None,
        ..plan.clone()
    };
    let goods_return = return_of(by_lot(&pending, order, parcel, entry)?, parcel, plan, at);
    let mut records = Vec::new();
    for payload in payloads {
        records.extend(steps.add(vec![(payload, PrivateValues::new())])?);
    }
    records.extend(shipment::book(steps, goods_return)?);
    Ok(records)
}
