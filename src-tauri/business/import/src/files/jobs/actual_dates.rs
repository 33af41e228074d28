//! Signs the actual dates of a job sheet, after its shipments. An actual date says when a step such as the departure
//! really took place, and is signed as a tracking event. A date that tracking refuses is only a warning, since its
//! shipment is signed already.

use super::ImportJob;
use crate::files::report::remark::{Remark, row_problem};
use crate::files::shipments::actual_dates::field_of;
use base::error::Result;
use shipping::journey::types::StatusEvent;
use shipping::tracking;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;

/// Signs the events of the rows that were accepted.
pub(super) fn sign(workspace: &Workspace, job: &ImportJob, source: &str, mut events: Vec<StatusEvent>) -> Result<()> {
    let refused: BTreeSet<u32> = job
        .progress
        .lock()
        .report
        .refused
        .iter()
        .map(|problem| problem.row)
        .collect();
    events.retain(|event| !refused.contains(&event.row));
    for events in events.chunks(tracking::MAX_EVENTS) {
        // A conflict with a stored event is left for a person to settle.
        let overwrite = false;
        let lines = tracking::apply(workspace, source, events, overwrite)?.lines;
        for line in lines.iter().filter(|line| line.is_problem()) {
            let event = &line.event;
            let reason = line.reason.as_ref().map(|reason| reason.message(job.language));
            let remark = Remark::new(field_of(event), &event.time, "import.actual-refused");
            let remark = remark.with_stored(reason.unwrap_or_default());
            let id = event.number.as_deref();
            let problem = row_problem(event.row, id.unwrap_or_default(), &remark, job.language);
            job.update_progress(|progress| progress.report.doubtful.push(problem));
        }
    }
    Ok(())
}
