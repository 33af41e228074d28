//! Screens the partners against large lists in the background, so that Home does not wait for their index.

use super::query::{Catalogue, partner_hits};
use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;

/// Lists with up to this many names in all are indexed without a noticeable delay.
pub const FEW_NAMES: u64 = 1_000;

/// For each revision of the lists, whether its first screening has ended.
#[derive(Default)]
struct FirstScreenings(Mutex<BTreeMap<String, bool>>);

/// Whether the first screening against these lists is still running. Starts it if need be, and announces its end.
/// Always false for small lists, against which the caller screens at once.
pub(super) fn is_screening(workspace: &Workspace, catalogue: &Catalogue) -> Result<bool> {
    let lists = catalogue.lists.iter();
    let names: u64 = lists
        .map(|list| u64::from(list.entries) + u64::from(list.aliases))
        .sum();
    if names <= FEW_NAMES {
        return Ok(false);
    }
    let screenings = workspace.extension::<FirstScreenings>();
    let mut ended = screenings.0.lock();
    if let Some(has_ended) = ended.get(&catalogue.revision) {
        return Ok(!has_ended);
    }
    let background = workspace.for_background();
    let revision = catalogue.revision.clone();
    workspace.add_background(BackgroundTask::spawn("sanctions", move |_| {
        // Logging suffices: Home repeats the screening when this task has ended, and shows the error.
        warn_on_error("screen the partners", partner_hits(&background));
        let screenings = background.extension::<FirstScreenings>();
        screenings.0.lock().insert(revision, true);
        background.listeners.emit_session_changed();
    })?);
    ended.insert(catalogue.revision.clone(), false);
    Ok(true)
}
