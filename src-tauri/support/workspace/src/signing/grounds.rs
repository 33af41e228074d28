//! Refuses a review whose grounds have changed. The rules see no amount or quantity, so only the call that made a review
//! can tell that, say, another invoice has billed the same goods since. That call is therefore repeated before signing
//! if any subject of the review has gained a record.

use super::review::MAX_OPEN_REVIEWS;
use crate::open_ledger::Workspace;
use crate::query::pending::PendingView;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Subject, Time};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The grounds of the open reviews by their ids, oldest first.
type AllGrounds = Mutex<VecDeque<(String, Arc<Grounds>)>>;

/// What a review was made from, and what came of it.
pub(super) struct Grounds {
    request: Value,
    requested_at: Time,
    /// How many records each subject had that the review writes.
    record_counts: BTreeMap<Subject, u64>,
    content: Value,
}

/// The review in a reply, which may have more beside it.
fn review_in(reply: &Value) -> &Value {
    if reply["review"].is_object() {
        &reply["review"]
    } else {
        reply
    }
}

fn records_of(review: &Value) -> impl Iterator<Item = &Value> {
    review["records"].as_array().into_iter().flatten()
}

/// What would be signed, without the salts and signatures that are new each time.
fn content_of(review: &Value) -> Value {
    let stated = records_of(review).map(|record| json!([record["payload"], record["private"]["fields"]]));
    stated.collect()
}

/// Blanks the times that only say when a call was made.
fn blank_times(value: &mut Value, calls: &RangeInclusive<Time>) {
    match value {
        Value::String(text) if text.parse().is_ok_and(|time: Time| calls.contains(&time)) => text.clear(),
        Value::Array(items) => items.iter_mut().for_each(|item| blank_times(item, calls)),
        Value::Object(members) => members.values_mut().for_each(|member| blank_times(member, calls)),
        _ => {}
    }
}

fn record_count(pending: &PendingView<'_>, subject: &Subject) -> Result<u64> {
    Ok(pending.entry(subject)?.map_or(0, |entry| entry.count))
}

/// Notes which request a review has answered. Does nothing if the reply holds no review.
pub fn note(workspace: &Workspace, request: Value, requested_at: Time, reply: &Value) -> Result<()> {
    let review = review_in(reply);
    let Some(id) = review["review"].as_str() else {
        return Ok(());
    };
    let pending = workspace.pending();
    let mut record_counts = BTreeMap::new();
    for row in records_of(review).flat_map(|record| record["subjects"].as_array().into_iter().flatten()) {
        let subject = parse_subject(row["subject"].as_str().unwrap_or_default())?;
        let count = record_count(&pending, &subject)?;
        record_counts.insert(subject, count);
    }
    let grounds = Grounds {
        request,
        requested_at,
        record_counts,
        content: content_of(review),
    };
    let all = workspace.extension::<AllGrounds>();
    let mut all = all.lock();
    if all.len() >= MAX_OPEN_REVIEWS {
        all.pop_front();
    }
    all.push_back((id.to_owned(), Arc::new(grounds)));
    Ok(())
}

pub(super) fn find(workspace: &Workspace, review: &str) -> Option<Arc<Grounds>> {
    let all = workspace.extension::<AllGrounds>();
    let all = all.lock();
    let (_, grounds) = all.iter().find(|(id, _)| id == review)?;
    Some(Arc::clone(grounds))
}

/// Drops the grounds of a review that has been submitted, with the private values in them.
pub(super) fn forget(workspace: &Workspace, review: &str) {
    workspace
        .extension::<AllGrounds>()
        .lock()
        .retain(|(id, _)| id != review);
}

impl Grounds {
    pub(super) fn subjects(&self) -> impl Iterator<Item = &Subject> {
        self.record_counts.keys()
    }

    fn has_new_records(&self, workspace: &Workspace) -> Result<bool> {
        let pending = workspace.pending();
        for (subject, count) in &self.record_counts {
            if record_count(&pending, subject)? != *count {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Fails as the request would fail now, or because it would now sign something else.
    pub(super) fn require_unchanged(
        &self,
        workspace: &Workspace,
        call: impl FnOnce(Value) -> Result<Value>,
    ) -> Result<()> {
        if !self.has_new_records(workspace)? {
            return Ok(());
        }
        let reply = call(self.request.clone())?;
        let fresh = review_in(&reply);
        super::review::discard(workspace, fresh["review"].as_str().unwrap_or_default());
        if let Some(problem) = fresh["problems"].get(0) {
            return Err(serde_json::from_value(problem.clone()).map_err(UserError::bad_reply)?);
        }
        let calls = self.requested_at..=workspace.clock.now();
        let [reviewed, current] = [self.content.clone(), content_of(fresh)].map(|mut content| {
            blank_times(&mut content, &calls);
            content
        });
        if reviewed == current {
            Ok(())
        } else {
            Err(ErrorCode::ReviewOutdated.into())
        }
    }
}
