//! The calls of `freight`.

use super::facts::Freight;
use base::convert::parse_subject;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::freight_types::FreeTime;

calls!(
    /// The last free day, demurrage and detention of each container of a shipment.
    fn free_time(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
    ) -> Result<Vec<FreeTime>> {
        let freight = Freight::read(&workspace.pending(), &parse_subject(&shipment)?)?;
        Ok(freight.facts.free_time)
    }
);
