//! Follows up a receipt that was entered before a member had packed its goods.
//!
//! Such a receipt makes its own shipment and bought-in lots, as a typed one does. Only a person can tell whether a
//! shipment that the member packs afterwards is that delivery or a further one.

use super::entry::Entry;
use super::purchase::Purchase;
use base::error::Result;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;

/// The shipment of such a receipt, if the member's shipment `sent` may repeat its goods.
pub(super) fn repeated_by(workspace: &Workspace, purchase: &Purchase, sent: &Subject) -> Result<Option<Subject>> {
    let is_ours = |shipment: &Subject| shipment.owner() == Some(workspace.party());
    if is_ours(sent) {
        return Ok(None);
    }
    let pending = PendingView::new(workspace);
    for shipment in purchase.shipments.iter().filter(|shipment| is_ours(shipment)) {
        let entries = if_here(Entry::versions(&pending, &purchase.subject, shipment))?.unwrap_or_default();
        if entries.last().is_some_and(|entry| entry.has_made_shipment) {
            return Ok(Some(shipment.clone()));
        }
    }
    Ok(None)
}
