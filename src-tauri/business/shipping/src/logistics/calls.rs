//! The calls of `logistics`.

use super::twin_jobs;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Merge a job that we have entered into the shipment that our customer has booked with us. That takes over the job's
    /// number, transport details and statuses, and the job is cancelled.
    fn merge_jobs(
        workspace: &Workspace,
        /// Our job.
        job: Subject,
        /// The shipment that names us as its forwarder.
        shared: Subject,
    ) -> Result<()> {
        twin_jobs::merge(workspace, &job, &shared)
    }
);
