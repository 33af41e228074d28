//! Brings returned goods back by an ordinary shipment, so that they keep their lot and a recall sees them come back.

use super::types::{ParcelReturn, ParcelReturnReason};
use crate::batch;
use base::error::{ErrorCode, Result, UserError};
use goods::serials::query::lots_of;
use goods::supply_chain::counts::Stock;
use goods::supply_chain::stock::on_hand;
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Arrived, Content, CustodyStated, Delivered, Leg, Package, Packed, ShipmentPlanned};
use systems::logistics::state::Stage;
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::shared::stock::received;
use systems::supply_chain::records::{AdjustmentReason, StockAdjusted};
use systems::{Payload, State};
use trade::consumers::types::ConsumerOrder;
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::Correction;

const PIECE: i64 = 1_000_000;
/// Code points of an order's number that its return shipments repeat.
const STEM_CHARS: usize = 54;

/// Millionths of a lot.
#[derive(Default)]
struct Back {
    all: i64,
    written_off: i64,
}

/// Divides the returned lines among the lots that are still in the parcel.
fn by_lot(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    parcel: &Subject,
    entry: &ParcelReturn,
) -> Result<BTreeMap<(Subject, Unit), Back>> {
    let workspace = pending.workspace;
    let (mut contents, mut lots) = (batch::contents(pending, order)?, BTreeMap::<_, Back>::new());
    for line in &entry.lines {
        let Some(sold) = order.sale.lines.get(line.line as usize) else {
            continue;
        };
        let mut wanted = i64::from(line.quantity) * PIECE;
        contents.sort_by_key(|content| Some(number_of(&content.lot)) != line.lot);
        for content in contents
            .iter()
            .filter(|content| Some(&content.product) == sold.product.as_ref())
        {
            let held = Lookups::run(|lookups| {
                let lookup = |subject: &Subject| lookups.value(workspace.pending_state(subject));
                received(&workspace.party(), parcel, &content.lot, &lookup)
            })?;
            let back = lots.entry((content.lot.clone(), content.quantity.unit)).or_default();
            let share = wanted.min(held.map_or(0, |(left, _)| left) - back.all);
            back.all += share;
            back.written_off += share * i64::from(line.restock == Some(false));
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
    lots.retain(|_, back| back.all > 0);
    Ok(lots)
}

/// Two devices choose the same number, so only one of them books the return.
fn next_shipment(workspace: &Workspace, order: &Subject) -> Result<Subject> {
    let (stem, mut suffix) = (number_of(order).chars().take(STEM_CHARS).collect::<String>(), 0_u32);
    loop {
        suffix += 1;
        let shipment = Subject::owned("shipment", &workspace.party(), &format!("{stem}-R{suffix}"));
        let shipment = shipment.map_err(UserError::bad_reply)?;
        if workspace.pending_state(&shipment)?.is_none() {
            return Ok(shipment);
        }
    }
}

fn delivery(shipment: &Subject, leg: &Leg, at: &EventTime) -> [Payload; 2] {
    let (shipment, place, at) = (shipment.clone(), leg.to.clone(), at.clone());
    let arrived = Arrived {
        shipment: shipment.clone(),
        place: place.clone(),
        at: at.clone(),
        mode: leg.mode,
        reported: Some(true),
    };
    [
        Payload::Arrived(arrived),
        Payload::Delivered(Delivered {
            shipment,
            place,
            at,
            packages: 1,
        }),
    ]
}

/// The packing and delivery of the return shipment, and the write-offs.
fn journey(
    lots: &BTreeMap<(Subject, Unit), Back>,
    parcel: &Subject,
    shipment: &Subject,
    home: &Leg,
    at: &EventTime,
) -> Vec<Payload> {
    let contents = lots.iter().map(|((lot, unit), back)| Content {
        subject: lot.clone(),
        quantity: Quantity::from_millionths(back.all, *unit),
        received_in: Some(parcel.clone()),
    });
    let package = Package {
        mark: "1".to_owned(),
        kind: "BX".to_owned(),
        contents: contents.collect(),
        gross_grams: None,
        count: None,
    };
    let mut payloads = vec![Payload::Packed(Packed {
        shipment: shipment.clone(),
        packages: vec![package],
        place: home.from.clone(),
        at: at.clone(),
        reserved: None,
    })];
    payloads.extend(delivery(shipment, home, at));
    for ((lot, unit), back) in lots.iter().filter(|(_, back)| back.written_off > 0) {
        payloads.push(Payload::StockAdjusted(StockAdjusted {
            lot: lot.clone(),
            received_in: Some(shipment.clone()),
            reservations: None,
            reason: AdjustmentReason::Scrap,
            change: Quantity::from_millionths(-back.written_off, *unit),
            on_hand: None,
            counted: None,
            booked: None,
            surplus: None,
            // After the receipt in the list of movements.
            at: EventTime {
                time: at.time.plus_millis(1_000),
                ..at.clone()
            },
        }));
    }
    payloads
}

/// The stocks that can take goods of an unknown lot, by the lot's number: ours, and received ones that are on hand.
pub(super) fn stocks_of(workspace: &Workspace, product: &Subject) -> Result<BTreeMap<String, Stock>> {
    let mut found = BTreeMap::new();
    for held in on_hand(workspace, [product])? {
        found.insert(number_of(&held.lot), Stock::new(&held.lot, held.received_in.as_ref()));
    }
    for lot in lots_of(workspace, product)? {
        if lot.owner() == Some(workspace.party())
            && matches!(workspace.pending_state(&lot)?.as_deref(), Some(State::Lot(state)) if !state.void)
        {
            found.insert(number_of(&lot), Stock::new(&lot, None));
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
fn take_in(
    workspace: &Workspace,
    steps: &mut Correction,
    order: &ConsumerOrder,
    entry: &ParcelReturn,
) -> Result<Vec<Hash>> {
    let (mut amounts, mut records) = (BTreeMap::<Stock, i64>::new(), Vec::new());
    for line in entry.lines.iter().filter(|line| line.restock == Some(true)) {
        let sold = order.sale.lines.get(line.line as usize);
        let Some(product) = sold.and_then(|sold| sold.product.as_ref()) else {
            continue;
        };
        let mut stocks = Correction::before(|| stocks_of(workspace, product))?;
        let stock = line.lot.as_ref().and_then(|lot| stocks.remove(lot));
        let stock = stock.ok_or_else(|| lot_error(&number_of(product), stocks.into_keys()))?;
        *amounts.entry(stock).or_default() += i64::from(line.quantity) * PIECE;
    }
    for (stock, amount) in amounts {
        let payloads = stock.take_in(workspace, amount)?.into_iter();
        records.extend(steps.add(
            workspace,
            payloads.map(|payload| (payload, PrivateValues::new())).collect(),
        )?);
    }
    Ok(records)
}

/// Adds the records that bring the goods of a return into our stock, and returns their ids.
pub(super) fn bring_back(
    workspace: &Workspace,
    steps: &mut Correction,
    order: &ConsumerOrder,
    entry: &ParcelReturn,
) -> Result<Vec<Hash>> {
    let Some(parcel) = order.shipment.as_ref().filter(|_| !entry.lines.is_empty()) else {
        return take_in(workspace, steps, order, entry);
    };
    let pending = PendingView::new(workspace);
    let (history, state) = (pending.history(parcel)?, workspace.pending_state(parcel)?);
    let plan = history.iter().rev().find_map(|decoded| plan_of(&decoded.payload));
    let (Some(plan), Some(out), Some(State::Shipment(state))) =
        (plan, plan.and_then(|plan| plan.legs.last()), state.as_deref())
    else {
        return Err(ErrorCode::UnknownSubject.with("value", parcel));
    };
    let home = Leg {
        from: out.to.clone(),
        to: out.from.clone(),
        mode: out.mode,
        departs: None,
        arrives: None,
    };
    let at = EventTime {
        time: state.last.map_or(entry.at, |last| last.max(entry.at)),
        zone: start_of(today(workspace))?.zone,
    };
    // Goods leave only a shipment that has ended. An undelivered one ends with the shop, at our own place.
    let mut payloads = match (state.stage, entry.reason) {
        (Stage::Delivered, _) => Vec::new(),
        (_, ParcelReturnReason::Undelivered) => {
            let [arrived, delivered] = delivery(parcel, &home, &at);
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
        _ => delivery(parcel, out, &at).into(),
    };
    let shipment = next_shipment(workspace, &order.order)?;
    payloads.push(Payload::ShipmentPlanned(ShipmentPlanned {
        number: number_of(&shipment),
        consignor: plan.consignee.clone(),
        consignee: PartyRef::Party(workspace.party()),
        legs: vec![home.clone()],
        orders: None,
        due: None,
        eta: None,
        ..plan.clone()
    }));
    payloads.extend(journey(
        &by_lot(&pending, order, parcel, entry)?,
        parcel,
        &shipment,
        &home,
        &at,
    ));
    let mut records = Vec::new();
    for payload in payloads {
        records.extend(steps.add(workspace, vec![(payload, PrivateValues::new())])?);
    }
    Ok(records)
}
