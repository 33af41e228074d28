//! Books goods that a supplier has sent without a file as bought-in lots, and keeps these equal to the goods receipt.

use super::contents::bought_in;
use super::lots::free_number;
use base::error::{ErrorCode, Result};
use goods::supply_chain::corrections::restate_lot;
use goods::supply_chain::lot_numbers::{qualified_number, stored_number};
use goods::supply_chain::suppliers::own_subject;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::records::Received;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::supply_chain::records::LotMade;
use systems::view::Stage;
use systems::{Payload, State};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::BusinessSystem;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::reads::if_here;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details};
use workspace::signing::correction::{Correction, Step};

/// How the accepted goods of a receipt are booked.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReceiptStock {
    /// Their country of origin.
    pub origin: String,
    /// The supplier's lot numbers, by product. Other lots take the shipment's number.
    pub numbers: BTreeMap<String, String>,
    /// The day on which they were made; without it, the time of the receipt.
    #[ts(optional)]
    pub made_on: Option<String>,
}

/// Details about a shipment: the lots that its receipts have made, by order.
#[derive(Default, Serialize, Deserialize)]
struct BookedLots(Vec<(Subject, Booking)>);

/// Keeps the origin and the time of making for the lots that a correction adds.
#[derive(Serialize, Deserialize)]
struct Booking {
    origin: String,
    at: EventTime,
    lots: Vec<BookedLot>,
}

#[derive(Serialize, Deserialize)]
struct BookedLot {
    product: Subject,
    lot: Subject,
}

impl Details for BookedLots {
    const NAME: &'static str = "receipt_lots";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
}

/// Adds a lot for each line with accepted goods.
pub(super) fn book(
    workspace: &Workspace,
    plan: &mut Correction,
    receipt: &Received,
    stock: &ReceiptStock,
) -> Result<()> {
    let mut booked = details::read::<BookedLots>(workspace, &receipt.shipment)?.unwrap_or_default();
    let made = match &stock.made_on {
        Some(day) => days::start_of(days::parse_day(day, "lines.made_on")?)?,
        None => receipt.at.clone(),
    };
    let mut booking = Booking {
        origin: stock.origin.clone(),
        at: made,
        lots: Vec::new(),
    };
    let lines = receipt.lines.iter().zip(receipt.quantity_deltas());
    let goods = lines.filter(|(_, (_, received, rejected))| received > rejected).map(
        |(line, (product, received, rejected))| {
            (
                product.clone(),
                Quantity::from_millionths(received - rejected, line.received.unit),
            )
        },
    );
    let mut changes = booking.add_lots(workspace, &receipt.shipment, goods.collect(), &stock.numbers)?;
    booked.0.retain(|(order, _)| *order != receipt.order);
    booked.0.push((receipt.order.clone(), booking));
    changes.push(details::change(workspace, &receipt.shipment, &booked)?);
    plan.add(workspace, changes).map(drop)
}

impl Booking {
    /// Notes a lot of each product, and returns the records that make them.
    fn add_lots(
        &mut self,
        workspace: &Workspace,
        shipment: &Subject,
        goods: Vec<(Subject, Quantity)>,
        numbers: &BTreeMap<String, String>,
    ) -> Result<Vec<Change>> {
        let view = shipment_view(&PendingView::new(workspace), shipment)?;
        let leg = view.legs.first().ok_or_else(|| ErrorCode::SalesMissing.at("legs"))?;
        let (fallback, mut taken, mut changes) = (number_of(shipment), BTreeSet::new(), Vec::new());
        for (product, quantity) in goods {
            let stated = numbers.get(product.as_str()).map(|number| number.trim());
            let stated = stated.filter(|number| !number.is_empty()).unwrap_or(&fallback);
            let mut number = free_number(workspace, &stored_number(workspace, &product, stated, false)?)?;
            if !taken.insert(number.clone()) {
                number = free_number(workspace, &qualified_number(stated, &number_of(&product)))?;
            }
            self.lots.push(BookedLot {
                product: product.clone(),
                lot: own_subject(workspace, "lot", &number)?,
            });
            let lot = LotMade {
                number,
                product,
                quantity,
                net_grams: None,
                place: leg.from.clone(),
                at: self.at.clone(),
                origin: self.origin.clone(),
                maker: Some(view.consignor.clone()),
                serials: None,
                brought: None,
            };
            changes.push((Payload::LotMade(lot), PrivateValues::new()));
        }
        Ok(changes)
    }
}

/// Accepted millionths of each product, by order and shipment.
type Accepted = BTreeMap<(Subject, Subject), BTreeMap<Subject, i64>>;

fn add_accepted(sums: &mut Accepted, step: &Step, sign: i64) {
    if let Payload::GoodsReceived(receipt) = &step.payload {
        let sums = sums
            .entry((receipt.order.clone(), receipt.shipment.clone()))
            .or_default();
        for (product, received, rejected) in receipt.quantity_deltas() {
            let sum = sums.entry(product.clone()).or_default();
            *sum = sum.saturating_add(sign * (received - rejected));
        }
    }
}

fn standing_receipts(workspace: &Workspace, order: &Subject) -> Result<Accepted> {
    let mut sums = Accepted::new();
    for decoded in PendingView::new(workspace).history(order)? {
        if matches!(decoded.payload, Payload::GoodsReceived(_)) {
            add_accepted(&mut sums, &Step::read(workspace, &decoded.stored.record.id())?, 1);
        }
    }
    Ok(sums)
}

/// Gives a lot the accepted quantity. Returns false for one that has since been replaced, or counted and so is right.
fn follow(workspace: &Workspace, correction: &mut Correction, booked: &BookedLot, accepted: i64) -> Result<bool> {
    let state = workspace.pending_state(&booked.lot)?;
    let Some(State::Lot(lot)) = state.as_deref() else {
        return Ok(false);
    };
    if lot.void || !lot.links.contains(&booked.product) || accepted < 0 {
        return Ok(false);
    }
    if accepted == 0 {
        return correction.take_back(workspace, &lot.founded).map(|()| true);
    }
    let is_count = |payload: &Payload| matches!(payload, Payload::StockAdjusted(entry) if entry.counted.is_some());
    let history = PendingView::new(workspace).history(&booked.lot)?;
    if history.iter().any(|decoded| is_count(&decoded.payload)) {
        return Ok(false);
    }
    let quantity = Quantity::from_millionths(accepted, lot.unit);
    restate_lot(workspace, correction, &booked.lot, Some(quantity), None).map(|()| true)
}

/// The unit in which the receipts of a correction count a product.
fn unit_of(correction: &Correction, product: &Subject) -> Option<Unit> {
    correction.added.iter().chain(&correction.voided).find_map(|step| {
        let Payload::GoodsReceived(receipt) = &step.payload else {
            return None;
        };
        let line = receipt.lines.iter().find(|line| line.product == *product)?;
        Some(line.received.unit)
    })
}

/// Restates, voids or adds the lots of these products. Returns those whose stock stays as it is.
fn follow_all<'a>(
    workspace: &Workspace,
    correction: &mut Correction,
    (order, shipment): &(Subject, Subject),
    products: Vec<&'a Subject>,
    accepted: &BTreeMap<Subject, i64>,
) -> Result<Vec<&'a Subject>> {
    let booked = if_here(details::read::<BookedLots>(workspace, shipment))?;
    let mut booked = booked.flatten().unwrap_or_default();
    let Some((_, booking)) = booked.0.iter_mut().find(|(of, _)| of == order) else {
        return Ok(products);
    };
    let (count, mut unchanged, mut added) = (booking.lots.len(), Vec::new(), Vec::new());
    for product in products {
        let quantity = accepted.get(product).copied().unwrap_or(0);
        if let Some(lot) = booking.lots.iter().find(|lot| lot.product == *product) {
            if !follow(workspace, correction, lot, quantity)? {
                unchanged.push(product);
            } else if quantity == 0 {
                // The number of a void lot may go to other goods.
                booking.lots.retain(|lot| lot.product != *product);
            }
        } else if let Some(unit) = unit_of(correction, product).filter(|_| quantity > 0) {
            added.push((product.clone(), Quantity::from_millionths(quantity, unit)));
        } else {
            unchanged.push(product);
        }
    }
    if booking.lots.len() < count || !added.is_empty() || accepted.is_empty() {
        let mut changes = booking.add_lots(workspace, shipment, added, &BTreeMap::new())?;
        // After the void of all receipts, the next decides anew whether it books stock.
        booked.0.retain(|(of, _)| of != order || !accepted.is_empty());
        changes.push(details::change(workspace, shipment, &booked)?);
        correction.add(workspace, changes)?;
    }
    Ok(unchanged)
}

/// Carries a recount, void or replacement of a receipt over to its lots, or says that stock stays as it is.
pub struct ReceiptLots;

impl BusinessSystem for ReceiptLots {
    fn complete_correction(&self, workspace: &Workspace, correction: &mut Correction) -> Result<()> {
        let (mut changes, mut unchanged) = (Accepted::new(), BTreeSet::new());
        correction
            .added
            .iter()
            .for_each(|step| add_accepted(&mut changes, step, 1));
        correction
            .voided
            .iter()
            .for_each(|step| add_accepted(&mut changes, step, -1));
        for (key, products) in &changes {
            let (order, shipment) = key;
            let state = workspace.pending_state(order)?;
            let is_purchase =
                matches!(state.as_deref(), Some(State::Order(order)) if matches!(order.seller, PartyRef::Partner(_)));
            // Lots that came by file follow their shipment's delivery.
            let is_undelivered = correction
                .voided
                .iter()
                .any(|step| matches!(step.payload, Payload::Delivered(_)));
            if !is_purchase || (is_undelivered && !bought_in(workspace, shipment)?.is_empty()) {
                continue;
            }
            let accepted = standing_receipts(workspace, order)?.remove(key).unwrap_or_default();
            let state = workspace.pending_state(shipment)?;
            if accepted.is_empty()
                && matches!(state.as_deref(), Some(State::Shipment(sent)) if sent.stage == Stage::Delivered)
            {
                let effect = effect_message("consequence.purchase-stays-delivered", []);
                correction.explain(effect.with_value("number", number_of(shipment)));
            }
            let changed = products.iter().filter(|(_, change)| **change != 0);
            let changed = changed.map(|(product, _)| product).collect();
            let left = follow_all(workspace, correction, key, changed, &accepted)?;
            unchanged.extend(left.into_iter().map(number_of));
        }
        if !unchanged.is_empty() {
            let products = formats::table::join_names(unchanged.into_iter());
            correction.explain(effect_message("consequence.purchase-stock-same", []).with_value("products", products));
        }
        Ok(())
    }
}
