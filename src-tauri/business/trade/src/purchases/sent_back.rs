//! Finds the shipments that have taken goods of a purchase back to their supplier.
//!
//! A return is an ordinary shipment. It belongs to an order if it is numbered after it and addressed to its seller.

use crate::shipments::return_numbers::numbered_after;
use base::error::Result;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::receiving::inbound;
use goods::supply_chain::receiving::rejected::{self, Disposal};
use goods::supply_chain::stocks::Stock;
use ledger::Subject;
use serde::Serialize;
use systems::Payload;
use systems::shared::goods::Quantity;
use systems::view::OrderView;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// Describes a shipment that is numbered as a return of this order. `None` if it is void, or belongs to another firm's
/// order with the same number.
pub(crate) fn sent_back(
    pending: &PendingView<'_>,
    order: &OrderView,
    shipment: &Subject,
) -> Result<Option<SupplierReturn>> {
    let records = pending.find(shipment)?.map(|found| found.records).unwrap_or_default();
    let plan = records
        .iter()
        .find(|decoded| matches!(&decoded.payload, Payload::ShipmentPlanned(plan) if plan.consignee == order.seller));
    let mut goods = Vec::new();
    for (lot, (millionths, unit)) in inbound::packed_lots(shipment, &records) {
        goods.push((
            carton_number(pending, &lot)?,
            Quantity::from_millionths(millionths, unit),
        ));
    }
    Ok(plan.filter(|_| !goods.is_empty()).map(|plan| SupplierReturn {
        subject: shipment.clone(),
        number: number_of(shipment),
        record: plan.stored.record.id().to_string(),
        goods,
    }))
}

/// The goods that we had accepted and have sent back, each with the product of its lot.
pub(crate) fn accepted_and_returned(workspace: &Workspace, order: &OrderView) -> Result<Vec<(Subject, Quantity)>> {
    let pending = workspace.pending();
    let mut returned = Vec::new();
    for shipment in numbered_after(workspace, &order.subject)?.0 {
        if sent_back(&pending, order, &shipment)?.is_none() {
            continue;
        }
        let records = pending.find(&shipment)?.map(|found| found.records).unwrap_or_default();
        for (lot, (mut millionths, unit)) in inbound::packed_lots(&shipment, &records) {
            // Rejected goods in the return had never been accepted.
            for delivery in &order.shipments {
                let noted = rejected::noted(&pending, &delivery.subject, &Stock::new(&lot, None))?;
                millionths -= noted.get(&Disposal::Return(shipment.clone())).copied().unwrap_or(0);
            }
            let quantity = Quantity::from_millionths(millionths.max(0), unit);
            returned.extend(product_of(workspace, &lot)?.map(|product| (product, quantity)));
        }
    }
    Ok(returned)
}

/// A shipment back to the supplier.
#[derive(Debug, Serialize, TS)]
pub struct SupplierReturn {
    pub subject: Subject,
    pub number: String,
    /// The record whose void takes it back.
    pub record: String,
    /// Lot numbers with their quantities.
    pub goods: Vec<(String, Quantity)>,
}
