//! Lists the trains and voyages: the open shipments that name the same conveyance and leave on the same day. Such a
//! group is a *run*. A container that has missed its run is *rolled*.

use super::MAX_SHIPMENTS;
use super::types::{Train, TrainPage, TrainRun, TrainStep};
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::freight::facts::Freight;
use crate::journey::log::is_same_conveyance;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::Subject;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use systems::view::{Row, RowFilter, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListQuery;
use workspace::query::pending::PendingView;
use workspace::query::shipments;

/// The step that a shipment needs next: by its container that is furthest behind on this run, or else by its stage.
fn step_of(row: &Row, cargo: Option<&ContainerProgress>) -> TrainStep {
    match cargo {
        Some(cargo) if cargo.is_at_end => TrainStep::Deliver,
        Some(cargo) if cargo.status == CargoStatus::InTransit => TrainStep::Arrive,
        Some(cargo) if cargo.status < CargoStatus::InTransit => TrainStep::Depart,
        _ if row.transport.as_ref().is_some_and(|transport| transport.at_destination) => TrainStep::Deliver,
        _ if row.has_status(Stage::UnderWay) => TrainStep::Arrive,
        _ => TrainStep::Depart,
    }
}

/// The step that most of the shipments need next; of equally frequent ones the earliest.
fn next_step(steps: &[TrainStep]) -> TrainStep {
    let arrived = steps.iter().filter(|step| matches!(step, TrainStep::Deliver)).count();
    let moving = steps.iter().filter(|step| matches!(step, TrainStep::Arrive)).count();
    let standing = steps.len().saturating_sub(arrived + moving);
    if arrived > moving.max(standing) {
        TrainStep::Deliver
    } else if moving > standing {
        TrainStep::Arrive
    } else {
        TrainStep::Depart
    }
}

/// The different values with their counts, the most frequent first.
fn by_frequency<'a, T: Clone + PartialEq + 'a>(values: impl Iterator<Item = &'a T>) -> Vec<(T, u32)> {
    let mut found: Vec<(T, u32)> = Vec::new();
    for value in values {
        match found.iter_mut().find(|(other, _)| other == value) {
            Some((_, count)) => *count += 1,
            None => found.push((value.clone(), 1)),
        }
    }
    found.order_by_key(|(_, count)| Reverse(*count));
    found
}

/// Gives a row the ETA of its containers on this run. Returns how many containers missed the run, and the next step.
fn show_progress(pending: &PendingView<'_>, row: &mut Row) -> Result<(u32, TrainStep)> {
    let Some(freight) = Freight::of_row(pending, row)? else {
        return Ok((0, step_of(row, None)));
    };
    let run = row
        .transport
        .as_ref()
        .and_then(|transport| transport.conveyance.clone());
    let is_aboard = |name: &Option<String>| {
        name.as_ref()
            .zip(run.as_ref())
            .is_some_and(|(a, b)| is_same_conveyance(a, b))
    };
    let aboard = freight.facts.lines.iter().rfind(|line| is_aboard(&line.conveyance));
    row.expected = aboard.and_then(|line| Some(line.eta.as_ref()?.time.to_string()));
    let containers = freight.progress.containers.iter();
    let missed = containers
        .clone()
        .map(|cargo| u32::from(cargo.rolled.is_some() && !is_aboard(&cargo.conveyance)))
        .sum();
    let last = containers
        .filter(|cargo| is_aboard(&cargo.conveyance))
        .min_by_key(|cargo| cargo.status);
    Ok((missed, step_of(row, last)))
}

/// Sums up a run, with the ETA and the stop that most of its shipments have. `None` if it names no conveyance.
fn train((run, rows): shipments::LoadedRun, rolled: u32, next: TrainStep) -> Option<Train> {
    let destinations = by_frequency(rows.iter().filter_map(|row| Some(&row.transport.as_ref()?.destination)));
    let etas = by_frequency(rows.iter().filter_map(|row| row.expected.as_ref()));
    let standing = rows.iter().filter(|row| row.has_status(Stage::AtPlace));
    let stops = by_frequency(standing.filter_map(|row| row.place.as_ref()));
    let transport = *run.first.transport?;
    Some(Train {
        run: TrainRun {
            conveyance: transport.conveyance?,
            day: transport.run,
        },
        origin: transport.origin,
        destinations: destinations.into_iter().map(|(place, _)| place).collect(),
        eta: etas.into_iter().next().map(|(eta, _)| eta),
        stop: stops.into_iter().next(),
        shipments: run.shipments,
        late: run.late,
        held: run.held,
        rolled: Some(rolled),
        next,
    })
}

/// A page of the runs that have open shipments. It is read from the tables, so that the board never waits for the read
/// model after an import.
pub(crate) fn trains(workspace: &Workspace, list: Option<&ListQuery>, offset: u32, limit: u32) -> Result<TrainPage> {
    let (runs, total) = shipments::runs(workspace, list, offset, limit)?;
    let pending = workspace.pending();
    let mut trains = Vec::new();
    for (run, mut rows) in runs {
        let mut rolled = 0;
        let mut shared_results = BTreeMap::<_, (Option<String>, TrainStep)>::new();
        let mut steps = Vec::new();
        for row in &mut rows {
            // Reading a shipment's progress is slow. Shipments of one container that have the same stage and signed ETA
            // share the result of the first, unless they stand at a stop.
            let is_single = row
                .transport
                .as_ref()
                .is_some_and(|transport| transport.more_containers.is_none());
            let alike =
                (is_single && !row.has_status(Stage::AtPlace)).then(|| (row.status.clone(), row.expected.clone()));
            if let Some((eta, step)) = alike.as_ref().and_then(|signed| shared_results.get(signed)) {
                row.expected.clone_from(eta);
                steps.push(*step);
                continue;
            }
            let (missed, step) = show_progress(&pending, row)?;
            steps.push(step);
            if !is_single {
                rolled += missed;
            }
            if let Some(signed) = alike
                && missed == 0
            {
                shared_results.insert(signed, (row.expected.clone(), step));
            }
        }
        trains.extend(train((run, rows), rolled, next_step(&steps)));
    }
    Ok(TrainPage { trains, total })
}

/// The open shipments of a run, by number.
pub(super) fn shipments_of(workspace: &Workspace, run: &TrainRun) -> Result<Vec<Subject>> {
    let filter = RowFilter {
        conveyance: Some(run.conveyance.clone()),
        run: Some(run.day.clone().unwrap_or_default()),
        ..RowFilter::default()
    };
    let page = shipments::matching(workspace, filter, "open", MAX_SHIPMENTS as u32)?;
    // An action on a run must not silently leave out some of its shipments.
    if page.rows.len() < page.total as usize {
        return Err(ErrorCode::BulkSize
            .with("expected", MAX_SHIPMENTS)
            .with("value", page.total));
    }
    Ok(page.rows.into_iter().map(|row| row.subject).collect())
}
