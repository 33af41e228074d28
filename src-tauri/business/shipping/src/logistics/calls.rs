//! The calls of `logistics`.

use super::twin_jobs;
use base::convert::parse_subject;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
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
