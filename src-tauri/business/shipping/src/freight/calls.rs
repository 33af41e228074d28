//! The calls of `freight`.

use super::facts::Freight;
use crate::logistics::twin_jobs;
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

    /// Merge a job that we have entered into the shipment that our customer has booked with us. That takes over the job's
    /// number, transport details and statuses, and the job is cancelled.
    fn merge_jobs(
        workspace: &Workspace,
        /// Our job.
        job: String,
        /// The shipment that names us as its forwarder.
        shared: String,
    ) -> Result<()> {
        twin_jobs::merge(workspace, &parse_subject(&job)?, &parse_subject(&shared)?)
    }
);
