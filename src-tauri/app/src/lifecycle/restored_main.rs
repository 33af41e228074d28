//! Tracks the work that colleagues give back to a restored main computer, and tells both users (decision 0089).

use super::types::{RestoreNotice, ReturnedWork};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use ledger::{Hash, Record, Time};
use membership::alliance::validators::{current_validators, is_sole_validator, works_alone};
use membership::colleagues::readmission;
use node::{Mail, Network};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::clerks;
use workspace::records::edits;

/// The namespace in the local store, and the topic of the colleagues' reports.
const NAME: &str = "restored-main";
/// How long a report waits for a rejected edit to be merged.
const MERGE_MILLIS: i64 = 60_000;
/// The ids of the reports that the user has closed.
const READ_KEY: &str = "read";
/// Present while the notice is shown.
const NOTICE_KEY: &str = "notice";
/// The ids of the records that are being handed in again.
const RETURNING_KEY: &str = "returning";
/// The ids of the returned records that were last reported as rejected.
const REJECTED_KEY: &str = "rejected";
/// The topic of [`Remainder`]. It is no report, because that would open a closed notice.
const REMAINDER_TOPIC: &str = "restored-main-remainder";

/// How many of a colleague's returned records still wait for a decision.
#[derive(Serialize, Deserialize)]
struct Remainder {
    colleague: String,
    rejected: u32,
}

fn own_key(network: &Network) -> String {
    network
        .device()
        .map(|device| device.key.to_string())
        .unwrap_or_default()
}

/// On a colleague's computer: notes the records that are handed in again, and tells the user.
pub(super) fn note_returning(workspace: &Workspace, lost: &[Record]) -> Result<()> {
    let mut ids: BTreeSet<Hash> = workspace.local_store.get_as(NAME, RETURNING_KEY)?.unwrap_or_default();
    ids.extend(lost.iter().map(Record::id));
    workspace.local_store.put(NAME, RETURNING_KEY, &json!(ids))?;
    show_notice(workspace)
}

/// Reports to the firm's computers once each returned record is confirmed, merged or rejected.
pub(super) fn report(workspace: &Workspace) -> Result<()> {
    let returning = workspace.local_store.get_as::<BTreeSet<Hash>>(NAME, RETURNING_KEY)?;
    let Some((ids, network)) = returning.zip(workspace.network()) else {
        return report_remainder(workspace);
    };
    // Nothing is sent without a mandate.
    readmission::apply_if_needed(workspace)?;
    if network.restored_chain().is_some() || workspace.node.outbox()?.iter().any(|record| ids.contains(&record.id())) {
        return Ok(());
    }
    let mut rejected = workspace.node.rejected_records()?;
    rejected.retain(|one| ids.contains(&one.record.id()));
    let merging: BTreeSet<Hash> = edits::noted(workspace)?
        .values()
        .flatten()
        .map(|edit| edit.record)
        .collect();
    let is_merging = |id: Hash, at: Time| merging.contains(&id) && workspace.clock.now() < at.plus_millis(MERGE_MILLIS);
    if rejected.iter().any(|one| is_merging(one.record.id(), one.at)) {
        return Ok(());
    }
    let work = ReturnedWork {
        colleague: own_key(network),
        records: saturating_u32(ids.len() as u64),
        rejected: saturating_u32(rejected.len() as u64),
    };
    let rejected_ids: Vec<Hash> = rejected.iter().map(|one| one.record.id()).collect();
    workspace.local_store.put(NAME, REJECTED_KEY, &json!(rejected_ids))?;
    network.send_mail(&[workspace.party()], NAME, json!(work))?;
    workspace.local_store.delete(NAME, RETURNING_KEY)?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Tells the firm's computers when rejected records have been signed again or discarded here.
fn report_remainder(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let reported: BTreeSet<Hash> = store.get_as(NAME, REJECTED_KEY)?.unwrap_or_default();
    let Some(network) = workspace.network().filter(|_| !reported.is_empty()) else {
        return Ok(());
    };
    let rejected = workspace.node.rejected_records()?;
    let ids = rejected.iter().map(|one| one.record.id());
    let left: BTreeSet<Hash> = ids.filter(|id| reported.contains(id)).collect();
    if left == reported {
        return Ok(());
    }
    let remainder = Remainder {
        colleague: own_key(network),
        rejected: saturating_u32(left.len() as u64),
    };
    network.send_mail(&[workspace.party()], REMAINDER_TOPIC, json!(remainder))?;
    store.put(NAME, REJECTED_KEY, &json!(left))?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// A report, with the number of its records that are still rejected.
fn read_report(workspace: &Workspace, report: Mail) -> Result<ReturnedWork> {
    let mut work: ReturnedWork = base::json::from_value(report.body).map_err(UserError::bad_reply)?;
    for mail in node::read_mail(&workspace.local_store, REMAINDER_TOPIC)? {
        if mail.from == report.from && mail.sent >= report.sent {
            let remainder: Remainder = base::json::from_value(mail.body).map_err(UserError::bad_reply)?;
            if remainder.colleague == work.colleague {
                work.rejected = work.rejected.min(remainder.rejected);
            }
        }
    }
    Ok(work)
}

/// On a restored main computer: says that the colleagues' work is awaited.
pub(super) fn await_colleagues(workspace: &Workspace) -> Result<()> {
    if workspace.is_alliance() && current_validators(&workspace.node)?.validators().len() == 1 {
        show_notice(workspace)
    } else {
        Ok(())
    }
}

fn show_notice(workspace: &Workspace) -> Result<()> {
    Ok(workspace.local_store.put(NAME, NOTICE_KEY, &json!(true))?)
}

pub(super) fn close_notice(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let read: Vec<Hash> = node::read_mail(store, NAME)?.iter().map(|mail| mail.id).collect();
    store.put(NAME, READ_KEY, &json!(read))?;
    Ok(store.delete(NAME, NOTICE_KEY)?)
}

/// The notice, until the user closes it. On the main computer a further report opens it again.
pub(super) fn notice(workspace: &Workspace) -> Result<Option<RestoreNotice>> {
    let store = &workspace.local_store;
    let is_shown = store.get(NAME, NOTICE_KEY)?.is_some();
    if !is_shown && (!workspace.is_alliance() || workspace.node.is_light()?) {
        return Ok(None);
    }
    let read: BTreeSet<Hash> = store.get_as(NAME, READ_KEY)?.unwrap_or_default();
    let mut returns = Vec::new();
    for mail in node::read_mail(store, NAME)? {
        if mail.from == workspace.party() && !read.contains(&mail.id) {
            let mut work = read_report(workspace, mail)?;
            let name = work.colleague.parse().ok().map(|key| clerks::name(workspace, &key));
            work.colleague = name.transpose()?.flatten().unwrap_or_default();
            returns.push(work);
        }
    }
    if !is_shown && returns.is_empty() {
        return Ok(None);
    }
    let has_members = is_sole_validator(workspace)? && !works_alone(workspace)?;
    let lost = restores::lost_periods(workspace)?.pop().filter(|_| has_members);
    Ok(Some(RestoreNotice {
        returns,
        others_since: lost.map(|period| period.after.to_string()),
    }))
}
