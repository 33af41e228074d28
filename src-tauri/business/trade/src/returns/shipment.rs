//! Books a return in either direction. It is an ordinary shipment, so the goods keep their lots, and stock and recalls
//! follow them.

use crate::shipments::steps::{delivery, plain_plan};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::foreign_keys::own_subject;
use goods::supply_chain::stocks::Stock;
use ledger::{Hash, Subject};
use systems::logistics::records::{
    Arrived, Content, CustodyStated, Delivered, Departed, Leg, Package, Packed, ShipmentPlanned, count_packages,
};
use systems::marketplace::view::ReturnStatus;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::shared::stock::received;
use systems::supply_chain::records::{AdjustmentReason, StockAdjusted};
use systems::view::{OrderView, ShipmentView};
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::corrected;
use workspace::query::shipments::shipment_view;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::versions;

/// The package type "carton" of UN/ECE Recommendation 21.
pub(crate) const CARTON: &str = "CT";
/// The most lots that are put into one package on the ledger.
const LOTS_PER_PACKAGE: usize = 30;
/// Puts a write-off after the arrival in the list of movements.
const WRITE_OFF_DELAY_MILLIS: i64 = 1_000;

/// Goods that go back.
pub struct Return {
    /// With the one leg of the way back.
    pub plan: ShipmentPlanned,
    pub at: EventTime,
    /// UN/ECE Recommendation 21.
    pub package_kind: &'static str,
    pub goods: Vec<Content>,
    /// Sealed details that the packing needs.
    pub notes: Vec<Change>,
    /// What is scrapped of each lot once it is back with us.
    pub write_offs: Vec<(Subject, Quantity)>,
}

/// From the end of a route to its start.
pub fn way_back(route: &[Leg]) -> Result<Leg> {
    let (first, last) = route.first().zip(route.last()).ok_or(ErrorCode::BadRecord)?;
    Ok(Leg {
        from: last.to.clone(),
        to: first.from.clone(),
        mode: last.mode,
        departs: None,
        arrives: None,
    })
}

/// The plan that takes goods of a delivery back to the seller. It names the order only for a requested return, which
/// it can then settle.
pub(crate) fn plan_to_seller(order: &OrderView, delivery: &ShipmentView, number: String) -> Result<ShipmentPlanned> {
    let is_requested = order
        .returns
        .iter()
        .any(|request| matches!(request.standing, ReturnStatus::Asked | ReturnStatus::Agreed));
    let sides = [delivery.consignee.clone(), order.seller.clone()];
    Ok(ShipmentPlanned {
        orders: is_requested.then_some(vec![order.subject.clone()]),
        reference: Some(order.number.clone()),
        ..plain_plan(number, sides, way_back(&delivery.legs)?)
    })
}

/// The record that scraps a part of a stock.
pub fn write_off(workspace: &Workspace, stock: &Stock, quantity: &Quantity, at: EventTime) -> Result<Change> {
    // If the goods came packed through reservations (the parts of a large packing list), the entry names those too.
    let reservations = Lookups::run(|lookups| {
        let lookup = |subject: &Subject| lookups.value(workspace.pending().state(subject));
        received(&workspace.party(), stock.received_in.as_ref()?, &stock.lot, &lookup)?.1
    })?;
    let entry = StockAdjusted {
        lot: stock.lot.clone(),
        received_in: stock.received_in.clone(),
        reservations,
        reason: AdjustmentReason::Scrap,
        change: Quantity::from_millionths(-quantity.millionths_in(quantity.unit), quantity.unit),
        on_hand: None,
        counted: None,
        booked: None,
        surplus: None,
        at,
    };
    Ok((Payload::StockAdjusted(entry), PrivateValues::new()))
}

fn packing(shipment: &Subject, leg: &Leg, at: EventTime, package_kind: &str, goods: &[Content]) -> Packed {
    let packages = goods
        .chunks(LOTS_PER_PACKAGE)
        .zip(1_u32..)
        .map(|(contents, mark)| Package {
            mark: mark.to_string(),
            kind: package_kind.to_owned(),
            contents: contents.to_vec(),
            gross_grams: None,
            count: None,
        });
    Packed {
        shipment: shipment.clone(),
        packages: packages.collect(),
        place: leg.from.clone(),
        at,
        reserved: None,
    }
}

/// Deducts newly packed packages from the cargo that the plan only describes, so that the shipment's total stays.
fn deduct_from_cargo(steps: &mut Plan, shipment: &Subject, packages: u32) -> Result<()> {
    if let Payload::ShipmentAmended(mut next) = versions::next_amendment(&versions::load(steps.after(), shipment)?)?
        && let Some(mut cargo) = next.details.cargo.take()
    {
        cargo.packages = cargo.packages.saturating_sub(packages);
        next.details.cargo = (cargo.packages > 0).then_some(cargo);
        steps.add(vec![(Payload::ShipmentAmended(next), PrivateValues::new())])?;
    }
    Ok(())
}

/// Replaces the goods of a return that is planned already. The new packing is dated no later than the first movement.
pub(super) fn set_goods(steps: &mut Plan, shipment: &Subject, goods: &[Content], mut at: EventTime) -> Result<()> {
    let pending = steps.after().pending();
    let legs = shipment_view(&pending, shipment)?.legs;
    let mut packings = Vec::new();
    let mut journey = Vec::new();
    for decoded in corrected::apply(steps.after(), pending.history(shipment)?)? {
        let record = decoded.stored.record.id();
        let time = match &decoded.payload {
            Payload::Departed(Departed { at, .. })
            | Payload::Arrived(Arrived { at, .. })
            | Payload::Delivered(Delivered { at, .. })
            | Payload::CustodyStated(CustodyStated { at, .. }) => at.time,
            Payload::Packed(packed) if packed.shipment == *shipment => {
                packings.push(record);
                continue;
            }
            _ => continue,
        };
        at.time = at.time.min(time);
        journey.push((time, record, decoded.payload));
    }
    // The rules accept a packing dated before recorded movements only if it replaces a void packing. For a first
    // packing, the movements are therefore taken back and signed again after it.
    if !packings.is_empty() {
        journey.clear();
    }
    journey.order_by_key(|(time, ..)| *time);
    for record in packings.iter().chain(journey.iter().map(|(_, record, _)| record)).rev() {
        steps.take_back(record)?;
    }
    if !goods.is_empty() {
        let packed = packing(shipment, legs.first().ok_or(ErrorCode::BadRecord)?, at, CARTON, goods);
        let packages = count_packages(&packed.packages);
        steps.add(vec![(Payload::Packed(packed), PrivateValues::new())])?;
        if packings.is_empty() {
            deduct_from_cargo(steps, shipment, packages)?;
        }
    }
    for (_, record, payload) in journey {
        steps.add(vec![(payload, Step::read(steps.after(), &record)?.private)])?;
    }
    Ok(())
}

/// Adds the records of a return and gives their ids. A return to us is recorded as delivered, one from us as departed.
pub fn book(steps: &mut Plan, back: Return) -> Result<Vec<Hash>> {
    let shipment = own_subject(steps.after(), SubjectType::Shipment, &back.plan.number)?;
    let leg = back.plan.legs.first().cloned().ok_or(ErrorCode::BadRecord)?;
    let packed = packing(&shipment, &leg, back.at.clone(), back.package_kind, &back.goods);
    let journey = if back.plan.consignee == PartyRef::Party(steps.after().party()) {
        delivery(&shipment, &leg, &back.at, count_packages(&packed.packages)).into()
    } else {
        vec![Payload::Departed(Departed {
            shipment: shipment.clone(),
            place: leg.from,
            at: back.at.clone(),
            mode: leg.mode,
            conveyance: None,
            seals: Vec::new(),
            reported: None,
        })]
    };
    let mut records = steps.add(vec![(Payload::ShipmentPlanned(back.plan), PrivateValues::new())])?;
    records.extend(steps.add(back.notes)?);
    for payload in std::iter::once(Payload::Packed(packed)).chain(journey) {
        records.extend(steps.add(vec![(payload, PrivateValues::new())])?);
    }
    for (lot, quantity) in &back.write_offs {
        let at = EventTime {
            time: back.at.time.plus_millis(WRITE_OFF_DELAY_MILLIS),
            zone: back.at.zone.clone(),
        };
        let scrap = write_off(steps.after(), &Stock::new(lot, Some(&shipment)), quantity, at)?;
        records.extend(steps.add(vec![scrap])?);
    }
    Ok(records)
}
