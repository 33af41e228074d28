//! Gives an order's view what its shipments hold. That is read from the shipments, because an order is notified only
//! of movements.

use crate::shipments::shipped_of;
use base::error::Result;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;

/// Sets, for each shipment of an order, the packed quantity of each order line.
pub(crate) fn fill_packed_quantities(workspace: &Workspace, order: &mut OrderView) -> Result<()> {
    let shipped = shipped_of(workspace, order)?;
    for (order_shipment, part) in order.shipments.iter_mut().zip(shipped.shipments) {
        order_shipment.holds = part.quantities;
    }
    Ok(())
}
