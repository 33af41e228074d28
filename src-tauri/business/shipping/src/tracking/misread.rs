//! Takes back the statuses that were signed under an earlier meaning of their words, and takes their events in again.
//!
//! The events wait among the open problems meanwhile, so neither a crash nor a conflict loses one.
//!
//! A *reading* is the meaning given to a source's words. If "放行" was read as a departure and a person changes that to a
//! release, each such departure is taken back and comes in again as a release. A report's *origin* keeps the reading
//! and what else the source said, so that its event can be rebuilt.

use super::types::{StatusLine, StatusProblem, StatusResolution};
use super::{by_hand, problems};
use crate::journey::Journey;
use crate::journey::log::Report;
use crate::journey::origin::{ChangedReadings, Origin, UsedReading};
use crate::journey::types::{ShipmentStatus, StatusEvent};
use base::error::{ErrorCode, Result};
use formats::answers::StoredAnswer;
use formats::status_words::{Qualifier, StatusKind};
use ledger::{Record, Subject};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::local::import_history::{ANSWERS_NAMESPACE, STATUS_PROBLEMS_NAMESPACE, UNDONE_NAMESPACE};
use workspace::open_ledger::Workspace;
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};
use workspace::records::{details, private};
use workspace::signing::plan::Plan;

/// The kind of status that a meaning names, if it names exactly one.
pub fn kind_of(meaning: &str) -> Option<StatusKind> {
    base::json::from_value(meaning.into()).ok()
}

/// The event with the present meaning of its words; none if that has not changed.
pub fn reread(event: &StatusEvent, changed: &ChangedReadings) -> Option<StatusEvent> {
    with_meaning(event, changed.get(&event.reading.as_ref()?.key())?)
}

/// The event under another meaning of its reading; none unless that names one kind of status.
pub fn with_meaning(event: &StatusEvent, meaning: &str) -> Option<StatusEvent> {
    let used = event.reading.as_ref()?;
    // Qualifiers are words beside the status, such as "expected", which change its kind under any meaning.
    let kind = used
        .qualifiers
        .iter()
        .fold(kind_of(meaning)?, |kind, qualifier| match (kind, qualifier) {
            // A pending hold is an open one.
            (StatusKind::Held | StatusKind::CarrierHeld, Qualifier::Pending) => kind,
            _ => qualifier.apply(kind),
        });
    // As in a sheet, a departure or arrival without a place is only text; no end of the route is assumed for it.
    let is_nowhere =
        matches!(kind, StatusKind::Departed | StatusKind::Arrived) && event.place.is_none() && event.role.is_none();
    Some(StatusEvent {
        // A chosen meaning names one event, so any further event of the same text stays mere text.
        kind: if is_nowhere || used.is_further {
            StatusKind::Other
        } else {
            kind
        },
        reading: Some(used.with_meaning(meaning)),
        ..event.clone()
    })
}

/// By the id of its problem, each event whose words a person has given another meaning while it waited.
pub(super) fn reread_problems(
    workspace: &Workspace,
    problems: &[StatusProblem],
) -> Result<BTreeMap<String, StatusEvent>> {
    let mut meanings = BTreeMap::new();
    for (id, stored) in workspace
        .local_store
        .list_with_damaged::<StoredAnswer>(ANSWERS_NAMESPACE)?
    {
        if let Some(stored) = stored {
            meanings.insert(UsedReading::new(&id, &stored.answer).digest, stored.answer);
        }
    }
    let changed = problems.iter().filter_map(|StatusProblem { line, .. }| {
        let used = line.event.reading.as_ref()?;
        let meaning = meanings.get(&used.digest).filter(|meaning| **meaning != used.meaning)?;
        Some((line.id.clone(), with_meaning(&line.event, meaning)?))
    });
    Ok(changed.collect())
}

/// An event of a known shipment that waits for a decision.
pub struct WaitingEvent {
    pub shipment: Subject,
    pub reported: ShipmentStatus,
    pub event: StatusEvent,
}

pub fn waiting_events(workspace: &Workspace) -> Result<Vec<WaitingEvent>> {
    let mut found = Vec::new();
    for (_, StatusProblem { line, .. }, _) in workspace
        .local_store
        .list_as::<StatusProblem>(STATUS_PROBLEMS_NAMESPACE)?
    {
        if let (Some((shipment, number)), Some(reported)) = (line.shipment, line.reported) {
            found.push(WaitingEvent {
                shipment,
                reported,
                event: StatusEvent {
                    number: Some(number),
                    ..line.event
                },
            });
        }
    }
    Ok(found)
}

/// The reports whose words have been given another meaning.
fn wrong_reports(journey: &Journey, changed: &ChangedReadings) -> Vec<(Report, Origin)> {
    let mut reports = journey.reports_with_origin();
    reports.retain(|(_, origin)| changed.contains_key(&origin.reading.key()));
    reports
}

/// Each misread status, with its event rebuilt under the new meaning.
fn replacements(journey: &Journey, changed: &ChangedReadings) -> Vec<(ShipmentStatus, StatusEvent)> {
    let mut found = Vec::new();
    for (report, origin) in wrong_reports(journey, changed) {
        // A report of another kind than its origin was only inferred, and the source has no event for it.
        if report.kind() != origin.kind {
            continue;
        }
        let event = StatusEvent {
            number: Some(journey.plan.number.clone()),
            container: report.container,
            place: report.status.place.clone().filter(|_| !origin.is_place_implied),
            role: report.role,
            time: origin.time,
            mode: report.mode,
            conveyance: report.conveyance,
            text: report.status.text.clone().or(origin.text),
            reading: Some(origin.reading),
            ..StatusEvent::default()
        };
        if let Some(right) = reread(&event, changed) {
            found.push((report.status, right));
        }
    }
    found
}

/// Each misread status of a shipment, with the event that would replace it.
pub fn list(
    workspace: &Workspace,
    shipment: &Subject,
    changed: &ChangedReadings,
) -> Result<Vec<(ShipmentStatus, StatusEvent)>> {
    Ok(replacements(&Journey::load_for_change(workspace, shipment)?, changed))
}

/// The correction that removes the misread reports, from the last to the first.
fn plan_removal(workspace: &Workspace, before: &Journey, changed: &ChangedReadings, reason: &str) -> Result<Plan> {
    let shipment = &before.subject;
    let mut correction = Plan::with_reason(workspace, Some(reason))?;
    // Removing one report may sign others again, so each is looked up in what is left.
    for _ in wrong_reports(before, changed) {
        if let Some((newest, _)) =
            wrong_reports(&Journey::load_for_change(correction.after(), shipment)?, changed).pop()
        {
            by_hand::add_steps(&mut correction, shipment, None, Some(&newest.id()))?;
        }
    }
    // Unlike a report that a person has removed, these may come back if the reading does.
    let mut log = Journey::load_for_change(correction.after(), shipment)?.log;
    if log.removed_entries != before.log.removed_entries {
        log.removed_entries.clone_from(&before.log.removed_entries);
        correction.add(vec![details::change(correction.after(), shipment, &log.stored())?])?;
    }
    Ok(correction)
}

/// Takes back the misread statuses of a shipment, all or none. Their events then wait for [`take_in_again`].
pub fn take_back(workspace: &Workspace, shipment: &Subject, changed: &ChangedReadings, reason: &str) -> Result<()> {
    let signing = workspace.extension::<super::Signing>();
    let _alone = signing.0.lock();
    let before = Journey::load_for_change(workspace, shipment)?;
    if wrong_reports(&before, changed).is_empty() {
        return Ok(());
    }
    let correction = plan_removal(workspace, &before, changed, reason)?;
    let voided = Vec::from_iter(correction.voided.iter().map(|step| step.record.id()));
    let (records, salted) = correction.into_records()?;
    let Some(last) = records.last().map(Record::id) else {
        return Ok(());
    };
    let waiting = replacements(&before, changed).into_iter().map(|(_, event)| StatusLine {
        shipment: Some((shipment.clone(), before.plan.number.clone())),
        ..StatusLine::unmatched(&event)
    });
    let waiting = Vec::from_iter(waiting);
    let local_store = &workspace.local_store;
    // Problems that were open before must survive the clean-up after a failure.
    let earlier = BTreeSet::from_iter(local_store.newest_keys(STATUS_PROBLEMS_NAMESPACE, u32::MAX)?);
    let submit = || -> Result<()> {
        private::store_openings(workspace, &records, salted)?;
        problems::store(workspace, reason, &waiting)?;
        local_store.put_all(
            UNDONE_NAMESPACE,
            voided.iter().map(|record| (record.to_string(), json!(last))),
        )?;
        let receipts = submit_with_timeout(workspace, records.clone())?;
        private::discard_refused(workspace, &receipts)?;
        signed_from_receipts(receipts).map(drop)
    };
    if let Err(error) = submit() {
        // A record is accepted only after the one before it. If the first may have been, the events must go on waiting.
        if error.code != ErrorCode::SigningUncertain && workspace.node.known_record(&records[0].id())?.is_none() {
            let added = waiting
                .into_iter()
                .map(|line| line.id)
                .filter(|id| !earlier.contains(id));
            local_store.delete_all(STATUS_PROBLEMS_NAMESPACE, added)?;
            local_store.delete_all(UNDONE_NAMESPACE, voided.iter().map(ToString::to_string))?;
            workspace.listeners.emit_session_changed();
        }
        return Err(error);
    }
    for system in workspace.systems.signing {
        system.on_signed(workspace, &records);
    }
    Ok(())
}

/// Applies the waiting events of these shipments, also those that a wrong status had contradicted, and any other
/// waiting event that was misread.
pub fn take_in_again(workspace: &Workspace, shipments: &[Subject], changed: &ChangedReadings) -> Result<()> {
    let shipments = BTreeSet::from_iter(shipments);
    let mut ids = Vec::new();
    for (id, problem, _) in workspace
        .local_store
        .list_as::<StatusProblem>(STATUS_PROBLEMS_NAMESPACE)?
    {
        let is_misread = reread(&problem.line.event, changed).is_some();
        if is_misread
            || problem
                .line
                .shipment
                .is_some_and(|(subject, _)| shipments.contains(&subject))
        {
            ids.push(id);
        }
    }
    for ids in ids.chunks(super::MAX_EVENTS) {
        problems::resolve(workspace, ids, &StatusResolution::Retry {})?;
    }
    Ok(())
}
