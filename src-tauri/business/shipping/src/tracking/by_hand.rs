//! Enters, corrects and removes the statuses of containers by hand. A status is a *report* in the shipment's log. The
//! signed movements and holds (*steps*) follow from the reports, so removing a report also takes back the steps that
//! rest on it.

use super::intake::{Intake, OnConflict, Sink, Taken};
use super::judge::Setting;
use super::types::StatusEntry;
use crate::containers::types::CargoStatus;
use crate::containers::walk;
use crate::journey::log::Report;
use crate::journey::route::main_carriage;
use crate::journey::types::StatusEvent;
use crate::journey::{Journey, Step};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::status_words::{PlaceRole, StatusKind};
use ledger::{Hash, Subject, Time};
use std::cmp::Ordering;
use systems::Payload;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_changes;
use workspace::signing::types::{Review, SignResult};

/// Adds records to a plan.
pub(crate) struct PlanSink<'a> {
    pub plan: &'a mut Plan,
}

impl Sink for PlanSink<'_> {
    fn sign(&mut self, change: Change) -> Result<Hash> {
        Ok(self.plan.add(vec![change])?.pop().ok_or(ErrorCode::StatusGone)?)
    }

    /// None if a rule of logistics refuses the record, which is only inferred and so may be left out.
    fn try_sign(&mut self, change: Change) -> Result<Option<Hash>> {
        match self.sign(change) {
            Err(refusal) if refusal.code.as_str().starts_with("logistics.") => Ok(None),
            signed => signed.map(Some),
        }
    }
}

impl Intake<'_, PlanSink<'_>> {
    /// Adds what follows from the reports, and the log.
    pub(crate) fn close(mut self) -> Result<()> {
        self.finish()?;
        if self.journey.log != self.before.log {
            let change = details::change(
                self.sink.plan.after(),
                &self.journey.subject,
                &self.journey.log.stored(),
            )?;
            self.sink.sign(change)?;
        }
        Ok(())
    }
}

pub(crate) fn require_containers(journey: &Journey, containers: &[String]) -> Result<()> {
    let known = Vec::from_iter(journey.plan.containers().cloned());
    match containers.iter().find(|container| !known.contains(container)) {
        Some(other) => Err(ErrorCode::UnknownChoice
            .at("containers")
            .with("value", other)
            .with("expected", known.join(", "))),
        None => Ok(()),
    }
}

pub(super) fn review(
    workspace: &Workspace,
    shipment: &Subject,
    entry: Option<&StatusEntry>,
    removes: Option<&str>,
) -> Result<Review> {
    let mut steps = Plan::new(workspace);
    add_steps(&mut steps, shipment, entry, removes)?;
    if steps.added.is_empty() {
        return Err(ErrorCode::BulkRecorded.into());
    }
    steps.review()
}

/// Adds the steps that enter a status, remove the report with an id, or both.
pub(super) fn add_steps(
    correction: &mut Plan,
    shipment: &Subject,
    entry: Option<&StatusEntry>,
    removes: Option<&str>,
) -> Result<()> {
    let setting = Setting::of(correction.after())?;
    let original = Journey::load_for_change(correction.after(), shipment)?;
    let removal = removes.map(|id| remove(correction, original.clone(), id)).transpose()?;
    let before = Journey::load_for_change(correction.after(), shipment)?;
    let mut intake = Intake::new(&setting, PlanSink { plan: correction }, &before, OnConflict::Overwrite);
    if let Some(removal) = &removal {
        intake.journey.log.clone_from(&removal.remaining.log);
        intake.journey.undone.clone_from(&removal.remaining.undone);
    }
    if let Some(entry) = entry {
        enter(&mut intake, entry)?;
    }
    if let Some(removal) = removal {
        sign_again(&mut intake, &original, &removal.wrong)?;
    }
    intake.close()
}

/// Signs again what was taken along with a wrong report and is still true, also for other containers.
fn sign_again(intake: &mut Intake<'_, PlanSink<'_>>, original: &Journey, wrong: &Report) -> Result<()> {
    let steps = |journey: &Journey| {
        let holds = journey.holds.iter().map(|hold| &hold.step);
        Vec::from_iter(journey.movements.iter().chain(holds).cloned())
    };
    let standing = steps(intake.before);
    let mut lost = steps(original);
    lost.retain(|step| standing.iter().all(|kept| kept.record != step.record));
    let is_affected = |report: &mut Report| {
        lost.iter().any(|step| {
            report.kind() == step.status.kind
                && (!report.is_movement() || report.is_like(&step.status) || step.is_told_by(report))
        })
    };
    // Reports of a lost step leave the log, since they would count as repeats when they are taken in again.
    let mut reports = Vec::from_iter(intake.journey.log.entries.extract_if(.., is_affected));
    lost.retain(|step| {
        step.report() != *wrong
            && !original
                .logged()
                .any(|known| step.rests_on(known) || step.is_told_by(known))
    });
    reports.extend(lost.iter().map(Step::report));
    reports.order_by_key(Report::time);
    intake.journey.undone.clear();
    reports.into_iter().try_for_each(|report| intake.take_again(report))?;
    intake.release_if_free()
}

/// The port at which a status is assumed to have happened if the user names no place.
const fn usual_role(kind: StatusKind) -> Option<PlaceRole> {
    use StatusKind::{Available, Departed, Discharged, EmptyPickedUp, EmptyReturned, GateIn, GateOut, Loaded};
    match kind {
        EmptyPickedUp | GateIn | Loaded | Departed => Some(PlaceRole::Loading),
        Discharged | Available | GateOut | EmptyReturned => Some(PlaceRole::Discharge),
        _ => None,
    }
}

/// Whether the route leaves open where a status has happened. Goods also arrive at borders that no route names.
fn needs_place(journey: &Journey, kind: StatusKind) -> bool {
    let legs = &journey.plan.legs;
    let main = main_carriage(legs);
    match kind {
        StatusKind::Arrived => true,
        StatusKind::Departed => main.first() != legs.first(),
        StatusKind::Discharged => main.len() > 1,
        _ => false,
    }
}

/// The trimmed text of a form's field, unless it is blank.
fn filled_in(text: Option<&str>) -> Option<String> {
    text.map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// The status and the ETA of a form, as far as it has them. A vessel without a status counts as a booking.
fn events_of_form(journey: &Journey, entry: &StatusEntry, now: Time) -> Vec<StatusEvent> {
    use StatusKind::{Booked, Departed, Eta, Loaded};
    let conveyance = filled_in(entry.conveyance.as_deref());
    let kind = entry.kind.or(conveyance.as_ref().map(|_| Booked));
    // Without a place, a loading, departure or pick-up happens where the container is waiting.
    let first_container = entry.containers.first().or(journey.plan.container.as_ref());
    let progress = walk::follow(journey, &journey.reports(), first_container);
    let is_waiting = matches!(
        progress.status,
        CargoStatus::Rolled | CargoStatus::OnBoard | CargoStatus::AtTransshipment
    );
    let is_collected = kind == Some(StatusKind::GateOut)
        && matches!(progress.status, CargoStatus::Discharged | CargoStatus::Available);
    let here = progress
        .place
        .filter(|_| is_collected || (is_waiting && matches!(kind, Some(Loaded | Departed))));
    let place = filled_in(entry.place.as_deref())
        .map(|name| formats::places::parse(&name, false).0)
        .or(here);
    let role = kind
        .filter(|_| place.is_none() || (is_collected && filled_in(entry.place.as_deref()).is_none()))
        .and_then(usual_role);
    let status = kind.map(|kind| StatusEvent {
        kind,
        place,
        role,
        time: filled_in(entry.time.as_deref())
            .or_else(|| (!kind.is_forecast()).then(|| now.to_string()))
            .unwrap_or_default(),
        conveyance,
        ..StatusEvent::default()
    });
    // A typed ETA is for the port of discharge, if the route has one.
    let role = (!journey.is_overland()).then_some(PlaceRole::Discharge);
    let eta = filled_in(entry.eta.as_deref()).map(|time| StatusEvent {
        kind: Eta,
        role,
        time,
        ..StatusEvent::default()
    });
    status.into_iter().chain(eta).collect()
}

/// Takes in the status and ETA of a form for each chosen container.
fn enter(intake: &mut Intake<'_, PlanSink<'_>>, entry: &StatusEntry) -> Result<()> {
    require_containers(&intake.journey, &entry.containers)?;
    let now = intake.setting.now;
    let events = events_of_form(&intake.journey, entry, now);
    let lacks_place = |event: &StatusEvent| event.place.is_none() && needs_place(&intake.journey, event.kind);
    if events.iter().any(lacks_place) {
        return Err(ErrorCode::StatusArrivalPlace.at("place"));
    }
    let containers = if entry.containers.is_empty() {
        vec![None]
    } else {
        entry.containers.iter().cloned().map(Some).collect()
    };
    for event in events {
        let status = intake
            .journey
            .complete(&event, now)
            .ok_or_else(|| ErrorCode::StatusTime.at("time").with("value", &event.time))?;
        for container in &containers {
            let report = Report {
                container: container.clone(),
                by_hand: true,
                ..Report::of_event(&event, status.clone(), now)
            };
            // `Greater`: what a person types counts as newer than any known source.
            if let Taken::Conflict { reason, .. } = intake.take(report, Ordering::Greater)? {
                return Err(*reason);
            }
        }
    }
    Ok(())
}

/// The records with which a release has ended a hold.
fn resolutions(workspace: &Workspace, journey: &Journey, release: &Report) -> Result<Vec<Hash>> {
    let is_earlier = |hold: &Step| hold.status.at.time <= release.time() || release.is_then(&hold.status);
    let ended = journey
        .holds
        .iter()
        .rfind(|hold| !hold.is_open && is_earlier(&hold.step));
    let ended = ended.map(|hold| hold.step.record);
    let mut history = workspace.pending().history(&journey.subject)?;
    history
        .retain(|decoded| matches!(&decoded.payload, Payload::ExceptionResolved(end) if Some(end.exception) == ended));
    Ok(history.iter().map(|decoded| decoded.stored.record.id()).collect())
}

/// A removed report, and the journey without it.
struct Removal {
    wrong: Report,
    remaining: Journey,
}

/// Takes back the records that rest on the report with this id.
fn remove(correction: &mut Plan, mut journey: Journey, id: &str) -> Result<Removal> {
    let wrong = journey
        .reports()
        .into_iter()
        .find(|report| report.id() == id && !journey.shared.contains(report));
    let wrong = wrong
        .filter(|report| report.kind() != StatusKind::Packed || journey.log.entries.contains(report))
        .ok_or(ErrorCode::StatusGone)?;
    journey
        .log
        .entries
        .retain(|known| known.container != wrong.container || !wrong.covers(known));
    journey.log.removed_entries.push(wrong.clone());
    let mut records = records_resting_on(&journey, &wrong);
    for step in journey.movements.extract_if(.., |step| records.contains(&step.record)) {
        for known in &mut journey.log.entries {
            known.stands_in &= !step.rests_on(known);
        }
    }
    records.extend(drop_unproved_inferences(&mut journey, &wrong));
    if wrong.kind() == StatusKind::Released {
        records.extend(resolutions(correction.after(), &journey, &wrong)?);
    }
    records.iter().try_for_each(|record| correction.take_back(record))?;
    restore_plan(correction, &journey, &wrong)?;
    correction.explain(effect_message("consequence.status-removed", []));
    Ok(Removal {
        wrong,
        remaining: journey,
    })
}

/// The movements, newest first, and the holds that go with a wrong report.
fn records_resting_on(journey: &Journey, wrong: &Report) -> Vec<Hash> {
    // The arrival of several containers is signed with the last, so it rests on the earlier arrivals too.
    let has_waited = |step: &Step| {
        journey.is_shared_end(wrong)
            && wrong.is_like(&step.status)
            && wrong.time() <= step.status.at.time
            && journey.is_logged(step)
    };
    // A step goes if it was inferred from the wrong report, or no other report tells it. A delivery needs every
    // container, so it goes with any one's.
    let rests = |step: &&Step| match step.status.kind {
        StatusKind::Delivered => wrong.kind() == StatusKind::Delivered,
        StatusKind::Packed => false,
        _ if has_waited(step) => true,
        _ => step.rests_on(wrong) || (step.is_told_by(wrong) && !journey.logged().any(|other| step.is_told_by(other))),
    };
    let steps = journey
        .movements
        .iter()
        .rev()
        .chain(journey.holds.iter().map(|hold| &hold.step));
    steps.filter(rests).map(|step| step.record).collect()
}

/// A movement that was inferred from another entry goes too, if the wrong report was part of its proof. Returns the
/// records of such movements.
fn drop_unproved_inferences(journey: &mut Journey, wrong: &Report) -> Vec<Hash> {
    let mut records = Vec::new();
    for index in (0..journey.log.entries.len()).rev() {
        let known = &journey.log.entries[index];
        let is_unproved = match known.kind() {
            StatusKind::Delivered => wrong.kind() == StatusKind::Delivered,
            _ if journey.is_destination(known.place()) => false,
            _ => known.stands_in && journey.proved_by(known).is_none(),
        };
        if is_unproved {
            let resting = journey.movements.iter().filter(|step| step.rests_on(known));
            records.extend(resting.map(|step| step.record));
            journey.log.entries[index].stands_in = false;
        }
    }
    records
}

/// Puts back the vessel and the ETA that only a wrong report gave the plan.
fn restore_plan(correction: &mut Plan, journey: &Journey, wrong: &Report) -> Result<()> {
    let mut plan = journey.current_plan();
    let is_named = journey
        .reports()
        .iter()
        .any(|report| report.is_actual() && report.is_on(plan.conveyance.as_ref()));
    // The vessel goes back if the report named it before the plan did, and no actual event names it.
    if let [.., former, latest] = journey.conveyances.as_slice()
        && wrong.is_on(plan.conveyance.as_ref())
        && wrong.noted <= Some(latest.noted)
        && !is_named
    {
        plan.conveyance.clone_from(&former.name);
    }
    if wrong.kind() == StatusKind::Eta && plan.eta == Some(wrong.time()) {
        plan.eta = journey
            .etas
            .iter()
            .copied()
            .rfind(|eta| *eta != plan.eta)
            .unwrap_or(plan.eta);
    }
    if plan != journey.current_plan() && journey.is_planned_by(correction.after().party()) {
        correction.add(vec![(journey.amendment(plan), PrivateValues::new())])?;
    }
    Ok(())
}

pub(crate) fn mark_rollovers_settled(journey: &mut Journey) {
    for progress in walk::all(journey) {
        let open = progress.rolled.filter(|rolled| rolled.is_open);
        journey
            .log
            .settled_rollovers
            .extend(open.map(|rolled| (progress.container, rolled.at.time)));
    }
}

pub(super) fn settle_rollovers(workspace: &Workspace, shipment: &Subject) -> Result<SignResult> {
    let mut journey = Journey::load_for_change(workspace, shipment)?;
    mark_rollovers_settled(&mut journey);
    sign_changes(
        workspace,
        vec![details::change(workspace, shipment, &journey.log.stored())?],
    )
}
