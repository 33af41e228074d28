//! Keeps conflicts and unmatched events in the local store until a person deals with them.

use super::misread::reread_problems;
use super::types::{StatusLine, StatusOutcome, StatusProblem, StatusProblems, StatusResolution};
use crate::journey::types::StatusEvent;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::firm_data::namespaces::STATUS_DISMISSED;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::local::import_history::STATUS_PROBLEMS_NAMESPACE as PROBLEMS;
use workspace::open_ledger::Workspace;
use workspace::query::shipments::shipment_view;

/// Problems in one reply.
const PAGE_SIZE: usize = 500;

fn read(workspace: &Workspace, ids: &[String]) -> Result<Vec<StatusProblem>> {
    let mut problems: Vec<StatusProblem> = Vec::new();
    for id in ids {
        problems.extend(workspace.local_store.get_as::<StatusProblem>(PROBLEMS, id)?);
    }
    problems.order_by(|a, b| {
        (&b.received, a.line.event.row, &a.line.event.time).cmp(&(&a.received, b.line.event.row, &b.line.event.time))
    });
    Ok(problems)
}

/// Turns the problems that were dismissed before into repeats.
pub(super) fn pass_over_dismissed(workspace: &Workspace, lines: &mut [StatusLine]) -> Result<()> {
    for line in lines.iter_mut().filter(|line| line.is_problem()) {
        if workspace.local_store.get(STATUS_DISMISSED, &line.id)?.is_some() {
            (line.outcome, line.reason) = (StatusOutcome::Repeat, Some(ErrorCode::StatusDismissed.into()));
        }
    }
    Ok(())
}

/// Stores one problem for each conflicting or unmatched event, and deletes those of events that have gone through.
pub(super) fn store(workspace: &Workspace, source: &str, lines: &[StatusLine]) -> Result<()> {
    let received = workspace.clock.now().to_string();
    let mut problems = BTreeMap::new();
    for line in lines.iter().filter(|line| line.is_problem()) {
        let source = source.to_owned();
        let received = received.clone();
        problems.entry(line.id.clone()).or_insert_with(|| {
            json!(StatusProblem {
                source,
                received,
                line: line.clone()
            })
        });
    }
    let seen: BTreeSet<&String> = lines.iter().map(|line| &line.id).collect();
    let mut solved = workspace.local_store.newest_keys(PROBLEMS, u32::MAX)?;
    solved.retain(|id| seen.contains(id) && !problems.contains_key(id));
    if !problems.is_empty() || !solved.is_empty() {
        workspace.local_store.put_all(PROBLEMS, problems.into_iter())?;
        workspace.local_store.delete_all(PROBLEMS, solved.into_iter())?;
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

/// Deletes the stored problems of rows that have since been interpreted differently, as after a changed answer.
/// `lines` cover a whole sheet. A row is recognised by its numbers, text and time, with its place or its position.
pub fn forget_reread(workspace: &Workspace, source: &str, lines: &[StatusLine]) -> Result<()> {
    let mut found = workspace.local_store.list_as::<StatusProblem>(PROBLEMS)?;
    let ids: BTreeSet<&String> = lines.iter().map(|line| &line.id).collect();
    // A problem whose id is still among the lines is unchanged, and one without text has no words to reinterpret.
    found.retain(|(id, problem, _)| !ids.contains(id) && problem.line.event.text.is_some());
    if found.is_empty() {
        return Ok(());
    }
    let keys = |source: &str, event: &StatusEvent| {
        let numbers = event.identifiers();
        // Cuts off the UTC offset, which may change with the reading of the place.
        let time = event.time.get(.."2027-03-15T08:30:00".len()).unwrap_or(&event.time);
        [json!(event.place), json!([source, event.row])]
            .map(|at| json!([numbers, event.text, time, event.withdrawn, at]).to_string())
    };
    let reread: BTreeSet<String> = lines.iter().flat_map(|line| keys(source, &line.event)).collect();
    found.retain(|(_, problem, _)| {
        keys(&problem.source, &problem.line.event)
            .iter()
            .any(|key| reread.contains(key))
    });
    workspace
        .local_store
        .delete_all(PROBLEMS, found.into_iter().map(|(id, ..)| id))?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Forgets the problems that a source brought between two times, since its import is undone.
pub fn forget(workspace: &Workspace, source: &str, times: [ledger::Time; 2]) -> Result<()> {
    let mut found = workspace.local_store.list_as::<StatusProblem>(PROBLEMS)?;
    let period = times[0].to_string()..=times[1].to_string();
    found.retain(|(_, problem, _)| problem.source == source && period.contains(&problem.received));
    Ok(workspace
        .local_store
        .delete_all(PROBLEMS, found.into_iter().map(|(id, ..)| id))?)
}

/// A page of the open problems, newest first.
pub(crate) fn list(workspace: &Workspace, offset: u32) -> Result<StatusProblems> {
    // One read for both, or a problem that arrives meanwhile would be counted but not listed.
    let ids = workspace.local_store.newest_keys(PROBLEMS, u32::MAX)?;
    let total = ids.len().try_into().unwrap_or(u32::MAX);
    let page = Vec::from_iter(ids.into_iter().skip(offset as usize).take(PAGE_SIZE));
    Ok(StatusProblems {
        total,
        problems: read(workspace, &page)?,
    })
}

/// Deals with problems, and returns those that are left.
pub(crate) fn resolve(workspace: &Workspace, ids: &[String], resolution: &StatusResolution) -> Result<StatusProblems> {
    let problems = read(workspace, ids)?;
    let assigned = match resolution {
        StatusResolution::Assign { shipment } => Some(shipment_view(&workspace.pending(), &parse_subject(shipment)?)?),
        _ => None,
    };
    // Overwriting and dismissing are about the status that the person sees.
    let reread = match resolution {
        StatusResolution::Retry {} | StatusResolution::Assign { .. } => reread_problems(workspace, &problems)?,
        StatusResolution::Overwrite {} | StatusResolution::Dismiss {} => BTreeMap::new(),
    };
    let overwrite = matches!(resolution, StatusResolution::Overwrite {});
    let is_dismissed = matches!(resolution, StatusResolution::Dismiss {});
    let to_apply = if is_dismissed { &[] } else { problems.as_slice() };
    let mut by_source: BTreeMap<&str, Vec<StatusEvent>> = BTreeMap::new();
    for problem in to_apply {
        let mut event = reread.get(&problem.line.id).unwrap_or(&problem.line.event).clone();
        if let Some(view) = &assigned {
            // The container's number is kept only where it tells the shipment's containers apart.
            if view.plan.as_ref().is_none_or(|plan| plan.more_containers.is_none()) {
                event.container = None;
            }
            // The person's choice replaces every number that could match another shipment.
            (event.bill_of_lading, event.house_bill, event.booking, event.reference) = (None, None, None, None);
            event.number = Some(view.number.clone());
            event.error.take_if(|error| error.code == ErrorCode::StatusWhichVoyage);
        }
        by_source.entry(&problem.source).or_default().push(event);
    }
    if overwrite {
        for problem in &problems {
            super::unknown_ports::remember(workspace, problem)?;
        }
    }
    let mut applied = BTreeSet::new();
    for (source, events) in by_source {
        let report = super::apply(workspace, source, &events, overwrite)?;
        applied.extend(report.lines.into_iter().map(|line| line.id));
    }
    // A problem that was dismissed, or applied in a changed form, is closed and must not return with the next file.
    let done = || {
        problems
            .iter()
            .map(|problem| problem.line.id.clone())
            .filter(|id| !applied.contains(id))
    };
    // An event with a new meaning is not remembered as dismissed, since its old meaning may be restored.
    let dismissed = done().filter(|id| !reread.contains_key(id));
    workspace
        .local_store
        .put_all(STATUS_DISMISSED, dismissed.map(|id| (id, json!(true))))?;
    workspace.local_store.delete_all(PROBLEMS, done())?;
    workspace.listeners.emit_session_changed();
    list(workspace, 0)
}

/// Says on Home that there are problems.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let count = workspace.local_store.count(PROBLEMS)?;
    if count > 0 {
        home.now.push(home_entry(
            "status-problems",
            None,
            None,
            &[("count", count.to_string())],
        ));
    }
    Ok(())
}
