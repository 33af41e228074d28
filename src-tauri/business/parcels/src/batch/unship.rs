//! Takes back the shipping of parcels that have not left, with one correction for each parcel.

use super::types::UnshippedParcels;
use crate::selection::{CHUNK, Exclusive, Run, Signed};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use trade::consumers::types::{ConsumerOrder, ParcelStage, ParcelStatus};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;
use workspace::records::subjects::creating_record;
use workspace::signing::plan::Plan;

/// Voids a parcel's shipment, and adds the changes `then` to the same correction.
pub(crate) fn void(workspace: &Workspace, shipment: &Subject, then: Vec<Change>) -> Result<Signed> {
    let plan = creating_record(workspace, shipment)?;
    let plan = plan.ok_or_else(|| ErrorCode::UnknownSubject.with("value", shipment))?;
    let mut correction = Plan::new(workspace);
    correction.take_back(&plan.id())?;
    if !then.is_empty() {
        correction.add(then)?;
    }
    correction.into_records()
}

/// Whether the carrier has taken the parcel. It then cannot be taken back: its goods are not on the shelf, and a recall
/// must still reach its consumer.
pub(crate) fn has_left(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    let events = crate::tracking::events(pending, order)?;
    Ok(matches!(order.stage, ParcelStage::Delivered | ParcelStage::Returned)
        || events.iter().any(|event| event.status != ParcelStatus::Announced))
}

pub(super) fn unship(workspace: &Workspace, orders: &[Subject], force: bool) -> Result<UnshippedParcels> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let pending = workspace.pending();
    let mut report = UnshippedParcels::default();
    for orders in run.read(&pending, orders)?.chunks(CHUNK) {
        let mut signed = Vec::new();
        for order in orders {
            match &order.shipment {
                None => run.skip(order, "parcel-batch.not-shipped"),
                Some(_) if has_left(&pending, order)? => run.skip(order, "parcel-batch.has-left"),
                // Its replacement rests on this parcel having been sent.
                Some(_) if order.is_replaced() => run.skip(order, "parcel-batch.resent-before"),
                Some(_) if !force && crate::declare::is_declared(&pending, &order.order)? => {
                    run.skip(order, "parcel-batch.declared");
                    report.forceable.push(order.order.clone());
                }
                Some(shipment) => {
                    // An address that arrived after shipping applies to the next parcel.
                    let mut changes = match order.new_address() {
                        Some(address) => trade::consumers::readdress(&pending, order, address)?,
                        None => Vec::new(),
                    };
                    changes.extend(crate::declare::forget_sent_from(&pending, &order.order)?);
                    signed.push((order, void(workspace, shipment, changes)));
                }
            }
        }
        report.unshipped.extend(run.submit(signed)?);
    }
    // The shop may have changed or cancelled an order while it was shipped.
    trade::consumers::align(workspace, &report.unshipped)?;
    workspace.node.wait_for_views();
    report.problems = run.problems;
    Ok(report)
}
