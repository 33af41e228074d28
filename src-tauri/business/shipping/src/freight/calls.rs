//! The calls of `freight`.

use super::facts::Freight;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::freight_types::FreeTime;

calls!(
    /// The last free day, demurrage and detention of each container of a shipment.
    fn free_time(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<Vec<FreeTime>> {
        let freight = Freight::read(&workspace.pending(), &shipment)?;
        Ok(freight.facts.free_time)
    }
);
