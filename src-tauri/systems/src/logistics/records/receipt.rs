//! The record with which a consignee takes a shipment's goods into its stock.

use super::check_shipment;
use crate::shared::context::{AccessSet, Result};
use crate::shared::record_body::RecordBody;
use crate::shared::stock::stock_subject;
use crate::shared::void::Void;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// `logistics.received.1`: the consignee has the goods and may use them, whether or not the holder reports a delivery.
/// It has no event time and reaches no order or filing, so it dates no delivery and ends no hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ShipmentReceived {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
}

impl RecordBody for ShipmentReceived {
    fn validate(&self) -> Result<()> {
        check_shipment(&self.shipment)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        // The holder goes on reporting movements, and neither side may make the other's record stale.
        access.writes_commuting(&self.shipment);
        Ok(())
    }

    fn adjust_void_access(&self, _void: &Void, author: &Party, access: &mut AccessSet) -> Result<()> {
        // Its rules see there whether the author has used the goods.
        access.upserts(stock_subject(author, &self.shipment)?);
        Ok(())
    }
}
