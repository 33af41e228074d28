//! Recognises a container that comes back to the terminal of discharge laden, as when its consignee refuses it.

use super::types::{CargoStatus, ContainerProgress};
use crate::journey::Journey;
use crate::journey::log::Report;
use formats::status_words::StatusKind;
use systems::shared::goods::Mode;
use workspace::query::days::day_of_event;

/// Whether a gate in the port's town may be that of the terminal from which a train or barge takes the container on.
fn may_be_transfer(journey: &Journey, report: &Report) -> bool {
    let onward = journey.legs().iter().filter(|leg| report.is_at(Some(&leg.from)));
    let mut modes = onward.map(|leg| leg.mode).chain(report.mode);
    journey.has_on_carriage()
        && (report.place().is_none() || modes.any(|mode| matches!(mode, Mode::Rail | Mode::Barge)))
}

impl ContainerProgress {
    /// Whether a report from the port of discharge shows the container back in the terminal. The report must already be
    /// the last entry of `history`.
    pub(super) fn comes_back_with(&self, journey: &Journey, report: &Report) -> bool {
        match (report.kind(), self.status) {
            // After the empty return, gate moves are not about our cargo.
            _ if self.empty_returned.is_some() => false,
            // Without a place, the gate may be that of the destination.
            (StatusKind::GateIn, CargoStatus::AtDestination) => report.place().is_some(),
            (StatusKind::GateIn, CargoStatus::PickedUp) => !may_be_transfer(journey, report),
            // It left and came back on one day, and the gate-in was sorted first.
            (StatusKind::GateOut, CargoStatus::Discharged | CargoStatus::Available) => {
                journey.main_mode() == Mode::Vessel
                    && self.back_in_terminal.is_none()
                    && self.has_gate_in_on_day_of(report)
                    && !may_be_transfer(journey, report)
            }
            _ => false,
        }
    }

    /// Reports without hours sort a gate-in before the gate-out of the same day. A container that came by sea must have
    /// left the terminal first, so such a gate-in is its return.
    fn has_gate_in_on_day_of(&self, gate_out: &Report) -> bool {
        self.history.iter().any(|event| {
            event.kind == StatusKind::GateIn
                && gate_out.is_at(event.place.as_ref())
                && event.at.time >= gate_out.time()
                && day_of_event(&event.at) == day_of_event(&gate_out.status.at)
        })
    }

    /// Puts the container back in the terminal, where its free time runs on as if it had never left.
    pub(super) fn put_back(&mut self, report: &Report) {
        self.status = CargoStatus::Discharged;
        self.picked_up = None;
        self.place = report.status.place.clone().or_else(|| self.place.take());
        self.at = Some(report.status.at.clone());
        self.back_in_terminal = Some(report.status.at.clone());
    }
}
