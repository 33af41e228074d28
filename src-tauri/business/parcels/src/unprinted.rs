//! Remembers the parcels that this computer has shipped until their shipping documents are saved.
//!
//! The note is written before the shipment is signed, so after a crash a shipped parcel has its documents or a note.

use base::error::Result;
use ledger::Subject;
use serde_json::json;
use trade::consumers::types::{ConsumerOrder, ParcelEvent, ParcelStage, ParcelStatus};
use workspace::open_ledger::Workspace;

const NAMESPACE: &str = "parcels-unprinted";

pub(crate) fn expect_papers<'a>(workspace: &Workspace, orders: impl Iterator<Item = &'a Subject>) -> Result<()> {
    let entries = orders.map(|order| (order.to_string(), json!(true)));
    Ok(workspace.local_store.put_all(NAMESPACE, entries)?)
}

pub(crate) fn settle(workspace: &Workspace, orders: &[Subject]) -> Result<()> {
    Ok(workspace
        .local_store
        .delete_all(NAMESPACE, orders.iter().map(Subject::to_string))?)
}

/// Why an order gets no papers: they would send out goods that must stay.
pub(crate) fn obstacle(order: &ConsumerOrder) -> Option<&'static str> {
    match order.stage {
        _ if order.paid_sale().is_called_off() => Some("cancelled"),
        ParcelStage::Cancelled => Some("cancelled"),
        ParcelStage::OnHold => Some("on-hold"),
        ParcelStage::Unpaid => Some("unpaid"),
        ParcelStage::ShippedElsewhere => Some("elsewhere"),
        _ if order.is_lot_unknown() => Some("lot-unknown"),
        _ => order.consumer.is_none().then_some("erased"),
    }
}

/// Whether a shipped parcel's documents are still to be saved. A parcel that the carrier has collected needs none.
pub(crate) fn lacks_papers(workspace: &Workspace, order: &ConsumerOrder, events: &[ParcelEvent]) -> Result<bool> {
    let has_left = events.iter().any(|event| event.status > ParcelStatus::Announced);
    if has_left || order.stage != ParcelStage::Shipped || obstacle(order).is_some() {
        return Ok(false);
    }
    Ok(workspace.local_store.get(NAMESPACE, order.order.as_str())?.is_some())
}
