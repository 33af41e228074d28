//! Reads a truck's departure from the port of discharge as the gate-out, which some carriers report in no other way.
//!
//! The gate-out is the container's pick-up from the terminal, which ends the days counted for demurrage.

use super::types::StatusLine;
use crate::journey::Journey;
use crate::journey::log::Report;
use crate::journey::route::Section;
use formats::status_words::StatusKind;
use systems::shared::goods::Mode;

/// Applies only to sea routes that end at the port. On a route that goes on, the departure begins a planned leg.
pub(super) fn read_as_gate_outs(journey: &Journey, lines: &mut [(usize, StatusLine)]) {
    if journey.main_mode() != Mode::Vessel || journey.has_on_carriage() {
        return;
    }
    let listed = Vec::from_iter(lines.iter().filter_map(|(_, line)| report_of(line)));
    for (_, line) in lines {
        if report_of(line).is_some_and(|report| is_gate_out(journey, &listed, &report))
            && let Some(status) = &mut line.reported
        {
            status.kind = StatusKind::GateOut;
        }
    }
}

fn report_of(line: &StatusLine) -> Option<Report> {
    Some(Report {
        container: line.event.container_number(),
        mode: line.event.mode,
        role: line.event.role,
        ..Report::of(line.reported.clone()?)
    })
}

fn is_truck_departure(report: &Report) -> bool {
    report.kind() == StatusKind::Departed && report.mode == Some(Mode::Truck)
}

/// Only a container's first truck departure counts: once it is out, a truck leaves some other place in the same town.
fn is_gate_out(journey: &Journey, listed: &[Report], report: &Report) -> bool {
    // A source that sends codes instead of text has a code of its own for the gate-out.
    if !is_truck_departure(report)
        || report.status.text.is_none()
        || journey.section_of(report) != Some(Section::Discharge)
    {
        return false;
    }
    let is_here = |other: &&Report| other.concerns(report.container.as_ref()) && other.is_at(report.place());
    let known = Vec::from_iter(journey.log.entries.iter().chain(listed).filter(is_here));
    let has_left = known
        .iter()
        .any(|other| is_truck_departure(other) && other.time() < report.time());
    // A report that is logged as a departure stays one, or importing it again would add an event.
    if has_left || journey.logged().any(|other| other.covers(report)) {
        return false;
    }
    let gate_outs = Vec::from_iter(known.into_iter().filter(|other| other.kind() == StatusKind::GateOut));
    // A gate-out in other words shows that the carrier does report them; one in the same words was read here.
    gate_outs.is_empty() || gate_outs.iter().any(|other| other.status.text == report.status.text)
}
