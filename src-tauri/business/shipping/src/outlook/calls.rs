//! The calls of `outlook`.

use super::types::ShipmentOutlook;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// A shipment's dwell alert, contracts at risk and transfer of risk.
    fn shipment_outlook(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<ShipmentOutlook> {
        super::outlook(workspace, &shipment)
    }
);
