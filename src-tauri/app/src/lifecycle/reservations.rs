//! Gives reserved goods back to stock when the packing or processing that they were reserved for was never closed:
//! another of its records was refused, or the program stopped in between.

use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeSet;
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use systems::shared::reservation::Release;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;
use workspace::records::subjects::{creating_record, parse_payload};
use workspace::signing::sign;

/// The pause between checks. A reservation is released when two in a row find it abandoned.
const PAUSE: Duration = Duration::from_secs(15);

/// Starts the thread.
pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("reservations", move |shutdown| {
        let mut abandoned = BTreeSet::new();
        let mut failed = false;
        while shutdown.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            let checked = release_abandoned(&workspace, &mut abandoned);
            // A lasting failure is logged once.
            if !std::mem::replace(&mut failed, checked.is_err()) {
                warn_on_error("release reserved goods", checked);
            }
        }
    })
}

/// Finds our open reservations that no pending record closes, releases those that were in `abandoned` already, and
/// leaves all of them there.
pub fn release_abandoned(workspace: &Workspace, abandoned: &mut BTreeSet<Subject>) -> Result<()> {
    let before = std::mem::take(abandoned);
    let query = RowQuery {
        type_filter: vec![SubjectType::Reservation],
        by: workspace.party().to_string(),
        chip: "open".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let rows = workspace.node.rows(&query)?.rows;
    if rows.is_empty() || workspace.is_locked() {
        return Ok(());
    }
    let outbox = workspace.node.outbox()?;
    for row in rows {
        let subject = row.subject;
        let state = workspace.confirmed_state(&subject)?;
        let is_open = matches!(state.as_deref(), Some(State::Reservation(state)) if state.is_open());
        if is_open && !outbox.iter().any(|record| record.subjects().contains(&subject)) {
            abandoned.insert(subject);
        }
    }
    // One that cannot be released must not keep the others reserved.
    let mut outcome = Ok(());
    for subject in abandoned.intersection(&before) {
        let released = release(workspace, subject);
        outcome = outcome.and(released);
    }
    outcome
}

/// Releases a reservation, unless another device signed it and may still hold a valid closing record.
fn release(workspace: &Workspace, subject: &Subject) -> Result<()> {
    let Some(record) = creating_record(workspace, subject)? else {
        return Ok(());
    };
    let our_key = Signer::new(workspace, &workspace.identity()).key()?.public();
    if *record.key() != our_key && workspace.clock.now() <= record.until() {
        return Ok(());
    }
    let payload = match parse_payload(&record) {
        Some(Payload::PackingReserved(body)) => Payload::PackingReleased(Release(body)),
        Some(Payload::InputsReserved(body)) => Payload::InputsReleased(Release(body)),
        _ => return Ok(()),
    };
    sign::submit_if_valid(workspace, payload)
}
