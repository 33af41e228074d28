//! Remembers for a week which records each review became, so that a caller who got no answer does not sign twice.

use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use ledger::{DAY_MILLIS, Hash, Record, Time};
use parking_lot::{Condvar, Mutex};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;

/// The local store's namespace of the [`Attempt`]s, by review.
const NAMESPACE: &str = "signed-reviews";
const KEPT_MILLIS: i64 = 7 * DAY_MILLIS;

/// It holds only ids, so no erasure needs to reach it.
#[derive(Serialize, Deserialize)]
struct Attempt {
    at: Time,
    records: Vec<Hash>,
}

/// The reviews that are being signed, and their subjects.
#[derive(Default)]
struct Running {
    ids: Mutex<BTreeSet<String>>,
    ended: Condvar,
}

/// When old attempts were last deleted.
#[derive(Default)]
struct LastPruning(Mutex<Option<Time>>);

/// Runs `sign` once no other call signs any of these reviews and subjects. A repeat thus learns how the first attempt
/// has ended, and another review of the same deal sees what the first has signed.
pub(super) fn one_at_a_time<T>(workspace: &Workspace, ids: &BTreeSet<String>, sign: impl FnOnce() -> T) -> T {
    struct Turn<'a>(&'a Running, &'a BTreeSet<String>);
    impl Drop for Turn<'_> {
        fn drop(&mut self) {
            self.0.ids.lock().retain(|id| !self.1.contains(id));
            self.0.ended.notify_all();
        }
    }
    let running = workspace.extension::<Running>();
    let mut taken = running.ids.lock();
    running.ended.wait_while(&mut taken, |taken| !taken.is_disjoint(ids));
    taken.extend(ids.iter().cloned());
    drop(taken);
    let _turn = Turn(&running, ids);
    sign()
}

/// Call it before the records are submitted, since a kill may follow at any moment.
pub(super) fn note(workspace: &Workspace, review: &str, records: &[Record]) -> Result<()> {
    // As in the result of signing, a document in parts is its closing record.
    let whole = records
        .iter()
        .filter(|record| !systems::parts::is_part_kind(record.kind()));
    let attempt = Attempt {
        at: workspace.clock.now(),
        records: whole.map(Record::id).collect(),
    };
    prune(workspace)?;
    Ok(workspace.local_store.put(NAMESPACE, review, &json!(attempt))?)
}

/// Deletes the attempts that are older than a week, at most once a day.
fn prune(workspace: &Workspace) -> Result<()> {
    let now = workspace.clock.now();
    let last = workspace.extension::<LastPruning>();
    let mut last = last.0.lock();
    if last.is_some_and(|last| now < last.plus_millis(DAY_MILLIS)) {
        return Ok(());
    }
    let mut old = workspace.local_store.list_with_damaged::<Attempt>(NAMESPACE)?;
    old.retain(|(_, attempt)| attempt.as_ref().is_none_or(|one| one.at.plus_millis(KEPT_MILLIS) < now));
    if !old.is_empty() {
        let reviews = old.into_iter().map(|(review, _)| review);
        workspace.local_store.delete_all(NAMESPACE, reviews)?;
    }
    *last = Some(now);
    Ok(())
}

/// The error for a review that is not open. It names the records that the review has become, if any.
pub(super) fn gone(workspace: &Workspace, review: &str) -> Result<UserError> {
    let attempt = workspace.local_store.get_as::<Attempt>(NAMESPACE, review)?;
    let planned = attempt.map(|attempt| attempt.records).unwrap_or_default();
    let mut signed = Vec::new();
    for id in &planned {
        signed.extend(workspace.node.known_record(id)?.map(|_| id.to_string()));
    }
    let error = UserError::new(ErrorCode::ReviewGone);
    if signed.is_empty() {
        return Ok(error);
    }
    let outcome = if signed.len() == planned.len() {
        "signed"
    } else {
        "partly-signed"
    };
    Ok(error.with("outcome", outcome).with("records", signed.join(" ")))
}
