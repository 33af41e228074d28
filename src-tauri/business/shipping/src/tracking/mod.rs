//! Turns status events of any source into records: each is matched to its shipments and found to be new, a repeat, a
//! conflict or unmatched.

mod batch;
pub(crate) mod by_hand;
pub mod calls;
mod cancellations;
pub mod carried;
pub mod dcsa;
mod documents;
pub(crate) mod follow;
pub(crate) mod intake;
pub(crate) mod judge;
mod matching;
pub mod misread;
mod part_deliveries;
pub mod positions;
pub mod problems;
mod redating;
mod rollovers;
mod sequence;
mod truck_departures;
pub mod types;
pub mod unknown_ports;

pub use matching::{flies_from, stop_names};

use crate::journey::log::StatusLog;
use crate::journey::types::StatusEvent;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::Hash;
use parking_lot::Mutex;
use serde_json::json;
use std::collections::BTreeSet;
use types::{StatusLine, StatusOutcome, StatusReport};
use workspace::open_ledger::Workspace;
use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<StatusLog>()];

/// Maximum events in one list.
pub const MAX_EVENTS: usize = 50_000;
/// Maximum events of one shipment in one list, since each is compared with all others.
const MAX_EVENTS_PER_SHIPMENT: usize = 1_000;
/// Shipments whose records are checked and submitted together.
const BATCH_SHIPMENTS: usize = 100;

/// Held while events are signed, so that two sources with the same event do not both find it new.
#[derive(Default)]
struct Signing(Mutex<()>);

/// What [`apply`] would do. It signs and stores nothing.
pub fn preview(workspace: &Workspace, events: &[StatusEvent], overwrite: bool) -> Result<StatusReport> {
    run(workspace, events, overwrite, None)
}

/// Signs the new events, and keeps conflicts and unmatched ones under the name of their source until a person deals
/// with them. With `overwrite` the source wins every conflict that the rules allow. Applying a list again changes nothing.
pub fn apply(workspace: &Workspace, source: &str, events: &[StatusEvent], overwrite: bool) -> Result<StatusReport> {
    let signing = workspace.extension::<Signing>();
    let _alone = signing.0.lock();
    let report = run(workspace, events, overwrite, Some(source))?;
    problems::store(workspace, source, &report.lines)?;
    workspace.node.wait_for_views();
    Ok(report)
}

/// Decides the outcome of every event. The records are submitted only if a `source` is given.
fn run(workspace: &Workspace, events: &[StatusEvent], overwrite: bool, source: Option<&str>) -> Result<StatusReport> {
    if events.len() > MAX_EVENTS {
        return Err(ErrorCode::StatusTooMany.with("most", MAX_EVENTS));
    }
    let (matched, mut lines) = matching::match_events(workspace, events)?;
    if matched
        .iter()
        .any(|shipment| shipment.lines.len() > MAX_EVENTS_PER_SHIPMENT)
    {
        return Err(ErrorCode::StatusTooMany.with("most", MAX_EVENTS_PER_SHIPMENT));
    }
    let mut matched = matched.into_iter().peekable();
    while matched.peek().is_some() {
        let shipments = matched.by_ref().take(BATCH_SHIPMENTS).collect();
        lines.extend(batch::run(workspace, shipments, overwrite, source)?);
    }
    lines.order_by_key(|(position, _)| *position);
    let mut lines: Vec<StatusLine> = lines.into_iter().map(|(_, line)| line).collect();
    problems::pass_over_dismissed(workspace, &mut lines)?;
    let with = |outcome| lines.iter().filter(move |line| line.outcome == outcome);
    let count = |outcome| saturating_u32(with(outcome).count() as u64);
    let changed: BTreeSet<_> = with(StatusOutcome::New).map(|line| &line.shipment).collect();
    let shipments = saturating_u32(changed.len() as u64);
    Ok(StatusReport {
        new: count(StatusOutcome::New),
        repeats: count(StatusOutcome::Repeat),
        conflicts: count(StatusOutcome::Conflict),
        unmatched: count(StatusOutcome::Unmatched),
        shipments,
        lines,
    })
}

impl StatusLine {
    /// The line of an event that has no shipment yet.
    fn unmatched(event: &StatusEvent) -> Self {
        // The id ignores the row and the reading, so that the same event is recognised in the next file.
        let content = json!(StatusEvent {
            row: 0,
            reading: None,
            // The same event settles the question once its voyage is known.
            error: event
                .error
                .clone()
                .filter(|error| error.code != ErrorCode::StatusWhichVoyage),
            ..event.clone()
        })
        .to_string();
        Self {
            id: Hash::of(content.as_bytes()).to_string(),
            event: event.clone(),
            outcome: StatusOutcome::Unmatched,
            shipment: None,
            reported: None,
            signed: None,
            reason: None,
            can_overwrite: false,
            inferred: None,
            eta_slip: None,
        }
    }

    /// Whether a person has to look at it.
    pub const fn is_problem(&self) -> bool {
        matches!(self.outcome, StatusOutcome::Conflict | StatusOutcome::Unmatched)
    }
}
