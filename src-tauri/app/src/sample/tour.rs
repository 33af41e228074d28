//! Finds the next unsigned step of the sample's story, for `sealroad demo` and the `thread` of the call `home`. The
//! window has a shorter tour of its own, in `ui/src/features/app/sample`.

use super::story::{Step, sample_story};
use super::{LoadState, script_resolver};
use base::error::Result;
use ledger::{Party, Record, Subject, Time};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;

/// Maximum records scanned per subject; more than the story and an experimenting user will write.
const MAX_RECORDS_SCANNED: u32 = 1_000;

/// A step of the story that is still to be signed.
pub struct TourStep {
    /// Message code of the step.
    pub(crate) code: &'static str,
    /// The party that takes the step.
    pub party: Party,
    /// The step's payload, if taken now.
    pub payload: Payload,
    /// The step's private fields.
    pub private: PrivateValues,
    /// The subject to start from.
    pub(crate) from: Subject,
    /// Position in the tour, from 1.
    pub(crate) position: usize,
    /// Total number of steps.
    pub(crate) total: usize,
}

/// The next tour step; `None` outside the sample or once the tour is complete.
pub fn next_step(workspace: &Workspace) -> Result<Option<TourStep>> {
    if !workspace.is_sample() {
        return Ok(None);
    }
    // A sample created by an earlier version has a different story.
    let Some(loaded) = LoadState::read(workspace)? else {
        return Ok(None);
    };
    let mut resolver = script_resolver(workspace, loaded.today, loaded.records);
    let tour = &sample_story()?.thread;
    for (taken, step) in tour.iter().enumerate() {
        let about = resolver.subject(&step.about)?;
        let party = resolver.party(&step.r#as)?;
        if let Some(record) = find_step_record(workspace, step, &about, &party, loaded.height)? {
            resolver.register_record(step, &record);
            continue;
        }
        let (payload, private) = resolver.build_payload(step, effective_now(workspace, &about)?)?;
        let from = step.from.as_ref().map(|from| resolver.subject(from));
        return Ok(Some(TourStep {
            code: &step.code,
            party,
            payload,
            private,
            from: from.transpose()?.unwrap_or(about),
            position: taken + 1,
            total: tour.len(),
        }));
    }
    Ok(None)
}

/// The party's newest record of the step's kind on the subject since the sample was loaded.
fn find_step_record(
    workspace: &Workspace,
    step: &Step,
    about: &Subject,
    party: &Party,
    loaded_height: u64,
) -> Result<Option<Record>> {
    let history = workspace.node.history(about, 0, MAX_RECORDS_SCANNED)?.into_iter().rev();
    let mut since = history.take_while(|stored| stored.height > loaded_height);
    let taken = since.find(|stored| stored.record.kind().as_str() == step.say && stored.record.party() == party);
    Ok(taken.map(|stored| stored.record))
}

/// The current time, but never earlier than a shipment's last event.
fn effective_now(workspace: &Workspace, about: &Subject) -> Result<Time> {
    let now = workspace.clock.now();
    let last = match workspace.node.entry(about)?.as_ref().map(|entry| entry.state.as_ref()) {
        Some(State::Shipment(shipment)) => shipment.last,
        _ => None,
    };
    Ok(last.map_or(now, |last| last.max(now)))
}
