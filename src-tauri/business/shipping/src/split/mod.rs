//! Moves containers or a part of the packages to a new shipment, and takes that back. A typical cause is a *rollover*:
//! the carrier leaves one of three containers for a later vessel. The old shipment's log notes each split with its
//! records, so that a *join* can undo it.

pub mod calls;
mod cargo;
pub mod types;

use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::containers::walk;
use crate::journey::log::{Report, SplitOff, StatusLog};
use crate::journey::route::Section;
use crate::journey::{Journey, Step};
use crate::temperature::types::TemperatureLimits;
use crate::tracking::by_hand::{PlanSink, mark_rollovers_settled, require_containers};
use crate::tracking::follow::{common_conveyance, set_containers};
use crate::tracking::intake::{Intake, OnConflict};
use crate::tracking::judge::Setting;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use cargo::Packings;
use formats::status_words::StatusKind;
use goods::supply_chain::recalls::blocking::CarriesRecalled;
use ledger::Subject;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use types::SplitInput;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Details, DetailsReader};
use workspace::signing::plan::{self, Plan};
use workspace::signing::types::Review;
use workspace::signing::versions;

fn own_shipment(workspace: &Workspace, number: &str) -> Result<Subject> {
    SubjectType::Shipment
        .subject(&workspace.party(), number)
        .map_err(|_| ErrorCode::PackingMissing.at("number"))
}

/// The given number, or the first free one of `S-1-2`, `S-1-3` and so on.
fn new_number(workspace: &Workspace, old: &str, given: Option<&str>) -> Result<String> {
    let given = given.map(str::trim).filter(|number| !number.is_empty());
    let mut part = 2;
    loop {
        let number = given.map_or_else(|| format!("{old}-{part}"), str::to_owned);
        match workspace.pending().state(&own_shipment(workspace, &number)?)? {
            None => return Ok(number),
            Some(_) if given.is_some() => return Err(ErrorCode::PackingNumberTaken.at("number").with("value", number)),
            Some(_) => part += 1,
        }
    }
}

/// The plan for some of a shipment's containers, with their vessel and ETA.
fn plan_for(journey: &Journey, containers: &[ContainerProgress]) -> ShipmentPlanned {
    let mut plan = journey.current_plan();
    set_containers(
        &mut plan,
        containers
            .iter()
            .filter_map(|progress| progress.container.clone())
            .collect(),
    );
    // They have missed the planned vessel, so its name and schedule do not apply to them.
    if containers.iter().all(|progress| progress.is_apart(journey)) {
        plan.conveyance = None;
        plan.eta = None;
        for leg in &mut plan.legs {
            leg.departs = None;
            leg.arrives = None;
        }
    }
    let is_final = journey.eta_section() == Section::Beyond;
    let etas = containers
        .iter()
        .filter_map(|progress| if is_final { &progress.final_eta } else { &progress.eta }.as_ref());
    plan.eta = etas.map(|eta| eta.time).max().or(plan.eta);
    plan.conveyance = common_conveyance(containers).or(plan.conveyance);
    plan
}

fn copy_details<T: Details>(correction: &mut Plan, from: &Subject, to: &Subject) -> Result<()> {
    let mut changes = Vec::new();
    if let Some(value) = details::read::<T>(correction.after(), from)? {
        changes.push(details::change(correction.after(), to, &value)?);
    }
    correction.add(changes).map(drop)
}

/// Plans a split: the new shipment, the amendment of the old one, and the packings and statuses of both.
fn review(workspace: &Workspace, shipment: &Subject, input: &SplitInput) -> Result<Review> {
    let mut steps = Plan::new(workspace);
    let journey = Journey::load_for_change(workspace, shipment)?;
    // Only the customer knows which goods are in each container, so a forwarder does not split its copy either.
    let is_booking = journey.plan.forwarder == Some(PartyRef::Party(workspace.party()));
    if shipment.owner() != Some(workspace.party()) || is_booking || journey.delivery().is_some() {
        return Err(ErrorCode::SplitClosed.into());
    }
    require_containers(&journey, &input.containers)?;
    let is_moved = |progress: &ContainerProgress| {
        progress
            .container
            .as_ref()
            .is_some_and(|number| input.containers.contains(number))
    };
    let (mut moved, kept): (Vec<_>, Vec<_>) = walk::all(&journey).into_iter().partition(is_moved);
    // A container must stay. Packages can be split off without a container only if the shipment is a single unit.
    if kept.is_empty() || (moved.is_empty() && (kept.len() > 1 || journey.packages == 0)) {
        return Err(ErrorCode::SplitPart.at("containers"));
    }
    // Only packages move, so both shipments have the progress of the one unit.
    if moved.is_empty() {
        moved.clone_from(&kept);
    }
    let mut rest = plan_for(&journey, &kept);
    let mut part = plan_for(&journey, &moved);
    part.number = new_number(workspace, &journey.plan.number, input.number.as_deref())?;
    let new = own_shipment(workspace, &part.number)?;
    let records = versions::load(workspace, shipment)?.records;
    let packings = Packings::divide(workspace, &journey, &records, input)?;
    let fields = PlanFields::read(workspace, &records)?;
    let [rest_fields, part_fields] =
        cargo::divide(&journey, &fields, input, packings.moved_count(), [&mut rest, &mut part])?;
    let packages = packings.moved_count() + part.cargo.as_ref().map_or(0, |cargo| cargo.packages);
    let effect = effect_message("consequence.shipment-split", [])
        .with_value("number", &rest.number)
        .with_value("next", &part.number);
    steps.explain(
        effect
            .with_value("moved", packages)
            .with_value("kept", journey.packages.saturating_sub(packages)),
    );
    let mut split = SplitOff {
        number: part.number.clone(),
        containers: input.containers.clone(),
        packages_before: journey.plan.cargo.as_ref().map(|cargo| cargo.packages),
        records: Vec::new(),
        packings: packings.records(),
    };
    steps.add(vec![(Payload::ShipmentPlanned(part), part_fields)])?;
    copy_details::<TemperatureLimits>(&mut steps, shipment, &new)?;
    copy_details::<CarriesRecalled>(&mut steps, shipment, &new)?;
    split.records = steps.add(vec![(journey.amendment(rest), rest_fields)])?;
    split.records.extend(packings.sign(&mut steps, [shipment, &new])?);
    let stays_behind = input.stays_behind.unwrap_or(false);
    move_reports(&mut steps, &journey, &new, &moved, stays_behind)?;
    keep_reports(&mut steps, shipment, split)?;
    steps.review()
}

/// Copies for a container the departures and arrivals that it shared with its vessel, but that were reported only for
/// other containers.
fn inferred_movements(reports: &[Report], cargo: &ContainerProgress) -> Vec<Report> {
    let has_taken = |report: &Report| {
        cargo.legs.iter().any(|leg| match report.kind() {
            StatusKind::Departed => leg.departed.as_ref() == Some(&report.status.at),
            StatusKind::Arrived => leg.arrived.as_ref() == Some(&report.status.at),
            _ => false,
        })
    };
    let has_own = |report: &Report| {
        let mut events = cargo.history.iter();
        events.any(|event| event.kind == report.kind() && report.is_at(event.place.as_ref()))
    };
    let inferred = reports.iter().filter(|report| has_taken(report) && !has_own(report));
    let own = inferred.map(|report| Report {
        container: cargo.container.clone(),
        ..report.clone()
    });
    own.collect()
}

/// Enters the statuses of the moved containers on the new shipment. Cargo that `stays_behind` has missed the vessel, so
/// it keeps only the statuses from before the loading.
fn move_reports(
    correction: &mut Plan,
    old: &Journey,
    new: &Subject,
    moved: &[ContainerProgress],
    stays_behind: bool,
) -> Result<()> {
    let setting = Setting::of(correction.after())?;
    let before = Journey::load_for_change(correction.after(), new)?;
    let mut intake = Intake::new(&setting, PlanSink { plan: correction }, &before, OnConflict::Refuse);
    intake.journey.log.split_from = Some(old.plan.number.clone());
    intake.journey.log.removed_entries.clone_from(&old.log.removed_entries);
    intake.journey.inherit_etas(old);
    let mut reports = old.reports();
    let inferred = Vec::from_iter(moved.iter().flat_map(|cargo| inferred_movements(&reports, cargo)));
    reports.retain(|report| {
        let id = Some(report.id());
        let events = moved.iter().flat_map(|progress| {
            if report.kind() == StatusKind::Held {
                &progress.holds
            } else {
                &progress.history
            }
        });
        let is_before_loading = matches!(
            report.kind(),
            StatusKind::Booked | StatusKind::Packed | StatusKind::GateIn | StatusKind::Rolled
        );
        events.into_iter().any(|event| event.id == id) && (!stays_behind || is_before_loading)
    });
    for movement in inferred.into_iter().filter(|_| !stays_behind) {
        let position = reports.iter().position(|report| report.time() >= movement.time());
        reports.insert(position.unwrap_or(reports.len()), movement);
    }
    // Rollovers come first, because even a later rollover decides whether a departure counts.
    reports.order_by_key(|report| report.kind() != StatusKind::Rolled);
    reports.into_iter().try_for_each(|report| intake.take_again(report))?;
    mark_rollovers_settled(&mut intake.journey);
    intake.close()
}

/// Undoes the old shipment's newest movements if only the moved containers made them. Its log keeps the reports of
/// those containers, since they show which container each signed movement came from.
fn keep_reports(correction: &mut Plan, shipment: &Subject, split: SplitOff) -> Result<()> {
    let setting = Setting::of(correction.after())?;
    let before = Journey::load_for_change(correction.after(), shipment)?;
    let mut intake = Intake::new(&setting, PlanSink { plan: correction }, &before, OnConflict::Refuse);
    let kept = walk::all(&before);
    // Whether a container that stays has made this movement too. One that is beyond *on board* has made all movements
    // up to the port of loading, reported or not.
    let has_reached = |step: &Step, progress: &ContainerProgress| {
        let at = |leg: &crate::containers::types::ContainerLeg| match step.status.kind {
            StatusKind::Departed => leg.departed.is_some() && step.report().is_at(leg.from.as_ref()),
            _ => leg.arrived.is_some() && step.report().is_at(leg.to.as_ref()),
        };
        progress.legs.iter().any(at)
            || (progress.status > CargoStatus::OnBoard && before.section_of(&step.report()) <= Some(Section::Loading))
    };
    let is_of_moved_container = |report: &&Report| {
        report
            .container
            .as_ref()
            .is_some_and(|number| split.containers.contains(number))
    };
    for step in before.movements.iter().rev() {
        let was_made_by_moved = before
            .logged()
            .filter(is_of_moved_container)
            .any(|report| step.is_told_by(report) || step.rests_on(report));
        if !was_made_by_moved || kept.iter().any(|progress| has_reached(step, progress)) || !intake.undo_newest()? {
            break;
        }
    }
    intake.journey.log.split_into.push(split);
    intake.release_if_free()?;
    intake.deliver_if_complete()?;
    // If all that stays was rolled, the split has dealt with that rollover.
    if kept.iter().all(|progress| progress.rolled.is_some()) {
        mark_rollovers_settled(&mut intake.journey);
    }
    intake.close()
}

/// Cancels a shipment that was split off, and gives its goods and statuses back.
fn review_join(workspace: &Workspace, part: &Subject) -> Result<Review> {
    let mut correction = Plan::new(workspace);
    let journey = Journey::load_for_change(workspace, part)?;
    let whole = own_shipment(
        workspace,
        journey.log.split_from.as_ref().ok_or(ErrorCode::SplitClosed)?,
    )?;
    let mut old = Journey::load_for_change(workspace, &whole)?;
    // Only the newest split can be undone, and only if the whole is undelivered and the part was not split again.
    let is_open = old.delivery().is_none() && journey.log.split_into.is_empty();
    let split = old
        .log
        .split_into
        .pop_if(|split| is_open && split.number == journey.plan.number)
        .ok_or(ErrorCode::SplitClosed)?;
    let pending = workspace.pending();
    let mut packings = Vec::new();
    let is_repacked = pending.history(&whole)?.iter().any(|decoded| {
        matches!(decoded.payload, Payload::Packed(_)) && !split.records.contains(&decoded.stored.record.id())
    });
    // The packings from before the split would be added to a newer one.
    if is_repacked && !split.packings.is_empty() {
        return Err(ErrorCode::SplitClosed.into());
    }
    for decoded in pending
        .history(part)?
        .iter()
        .filter(|decoded| matches!(decoded.payload, Payload::ShipmentPlanned(_)))
    {
        correction.take_back(&decoded.stored.record.id())?;
    }
    // The amendment comes first: a shipment on its way cannot be amended while it is empty.
    for record in split.records.iter().take(1).chain(split.records.iter().skip(1).rev()) {
        correction.take_back(record)?;
    }
    for record in &split.packings {
        packings.push((
            plan::Step::read(correction.after(), record)?.payload,
            PrivateValues::new(),
        ));
    }
    correction.add(packings)?;
    merge_plans(&mut correction, &old, &journey, &whole)?;
    return_reports(&mut correction, &journey, &whole, &split)?;
    correction.review()
}

/// Adds the part's containers and cargo to the restored plan, since either shipment may have been edited.
fn merge_plans(correction: &mut Plan, old: &Journey, part: &Journey, whole: &Subject) -> Result<()> {
    let restored = Journey::load_for_change(correction.after(), whole)?;
    let mut plan = restored.current_plan();
    let further = part
        .plan
        .containers()
        .filter(|number| restored.plan.containers().all(|known| known != *number));
    set_containers(&mut plan, restored.plan.containers().chain(further).cloned().collect());
    if let (Some(all), Some(kept), Some(moved)) = (&mut plan.cargo, &old.plan.cargo, &part.plan.cargo) {
        all.packages = kept.packages.saturating_add(moved.packages);
        all.gross_grams = kept
            .gross_grams
            .zip(moved.gross_grams)
            .map(|(kept, moved)| kept + moved);
    }
    if plan != restored.current_plan() {
        correction.add(vec![(restored.amendment(plan), PrivateValues::new())])?;
    }
    Ok(())
}

/// Enters the statuses of a cancelled part on the shipment from which it was split.
fn return_reports(correction: &mut Plan, journey: &Journey, whole: &Subject, split: &SplitOff) -> Result<()> {
    let setting = Setting::of(correction.after())?;
    let before = Journey::load_for_change(correction.after(), whole)?;
    let mut intake = Intake::new(&setting, PlanSink { plan: correction }, &before, OnConflict::Refuse);
    intake.journey.undone.clear();
    let log = &mut intake.journey.log;
    log.entries
        .retain(|report| !before.is_taken_back(report) && !journey.log.removed_entries.contains(report));
    // The split may have resolved a hold on the moved containers. Dropping its report lets it be raised again below.
    let is_of_moved_container = |report: &Report| {
        report
            .container
            .as_ref()
            .is_some_and(|number| split.containers.contains(number))
    };
    log.entries.retain(|report| {
        !(is_of_moved_container(report)
            && report.kind() == StatusKind::Held
            && journey.is_hold_open(report)
            && !before.is_hold_open(report))
    });
    intake.journey.holds.retain(|hold| hold.is_open);
    for report in journey
        .reports()
        .into_iter()
        .filter(|report| report.kind() != StatusKind::Packed)
    {
        for container in split.containers.iter().filter(|number| report.concerns(Some(number))) {
            intake.take_again(Report {
                container: Some(container.clone()),
                ..report.clone()
            })?;
        }
    }
    // Loading has left the cancelled part out of the log, which must be signed without it.
    intake.finish()?;
    let stored = intake.journey.log.stored();
    let change = details::change(correction.after(), whole, &stored)?;
    correction.add(vec![change]).map(drop)
}

/// Takes out of a job sheet's row what was split off its shipment, if the row still lists it.
pub fn without_split_off(pending: &PendingView<'_>, shipment: &Subject, plan: &mut ShipmentPlanned) -> Result<()> {
    let log = if_on_this_device(DetailsReader::sharing(pending)?.read::<StatusLog>(shipment))?.flatten();
    if log.is_none_or(|log| log.split_into.is_empty()) {
        return Ok(());
    }
    let Some(journey) = if_on_this_device(Journey::load_for_change(pending.workspace, shipment))? else {
        return Ok(());
    };
    let splits = &journey.log.split_into;
    let stays = |number: &&String| splits.iter().all(|split| !split.containers.contains(number));
    let kept = Vec::from_iter(plan.containers().filter(stays).cloned());
    let lists_more = kept.len() < plan.containers().count();
    set_containers(plan, kept);
    if let (Some(listed), Some(own)) = (&mut plan.cargo, &journey.plan.cargo) {
        let has_count_before_split = splits
            .iter()
            .any(|split| split.packages_before == Some(listed.packages));
        // The row still describes the whole, so its figures would undo the split.
        if lists_more || has_count_before_split {
            listed.packages = own.packages;
            listed.gross_grams = own.gross_grams;
        }
    }
    Ok(())
}
