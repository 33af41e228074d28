//! The calls of `map`.

use super::types::ShipmentMap;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Where our open shipments are.
    fn shipment_map(
        workspace: &Workspace,
        /// Words to filter by; empty for all.
        text: String,
        /// The first of a page of 5,000, from 0.
        #[ts(optional)]
        offset: Option<u32>,
        /// Only those that are late, expected late or held.
        #[ts(optional)]
        late: Option<bool>,
    ) -> Result<ShipmentMap> {
        super::read(workspace, &text, offset.unwrap_or(0), late == Some(true))
    }
);
