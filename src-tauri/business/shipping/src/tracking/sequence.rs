//! Finds reports of a container that cannot have happened in the order of their days.
//!
//! Hours are not compared: sources confirm late and mix time zones, and free time goes by days.

use super::intake::{Intake, Sink, Taken};
use crate::containers::types::CargoStatus;
use crate::containers::walk;
use crate::journey::Journey;
use crate::journey::log::Report;
use crate::journey::route::Section;
use base::error::ErrorCode;
use formats::status_words::StatusKind;
use workspace::query::days::day_of_event;

/// The status that a report proves at least, and the furthest status that the container can have had at that time.
/// `None` if the report has no fixed place in the order. An earlier report cannot prove more than a later one allows: a
/// gate-out proves `PickedUp`, so no discharge, which allows only `Discharged`, can follow it.
fn bounds(journey: &Journey, report: &Report) -> Option<(CargoStatus, CargoStatus)> {
    use CargoStatus::{
        Arrived, Booked, Delivered, Discharged, EmptyPickedUp, EmptyReturned, InTransit, OnBoard, PickedUp,
    };
    // The main carriage, as opposed to a truck, train or barge that only serves it.
    let is_carriage = !journey.is_haulage(report);
    Some(match (report.kind(), journey.section_of(report)) {
        (StatusKind::EmptyPickedUp, _) => (Booked, EmptyPickedUp),
        (StatusKind::GateIn, Some(Section::Loading)) => (Booked, OnBoard),
        (StatusKind::Loaded, Some(Section::Loading)) if is_carriage => (OnBoard, InTransit),
        (StatusKind::Departed, Some(Section::Loading)) if is_carriage => (InTransit, InTransit),
        (StatusKind::Arrived, Some(Section::Discharge)) if is_carriage => (Arrived, EmptyReturned),
        (StatusKind::Discharged, Some(Section::Discharge)) if is_carriage => (Discharged, Discharged),
        (StatusKind::GateOut, Some(Section::Discharge)) => (PickedUp, PickedUp),
        (StatusKind::Discharged | StatusKind::GateOut, None) => (Booked, Delivered),
        // Goods that were unpacked at the port are delivered after the return.
        (StatusKind::Delivered, _) if journey.is_destination(report.place()) => (Delivered, EmptyReturned),
        (StatusKind::EmptyReturned, None | Some(Section::Discharge | Section::Beyond)) => {
            (EmptyReturned, EmptyReturned)
        }
        _ => return None,
    })
}

impl<S: Sink> Intake<'_, S> {
    /// The conflict of a whole shipment's delivery with one of its containers that was left behind.
    pub(super) fn delivery_of_rolled(&self, report: &Report) -> Option<Taken> {
        let journey = &self.journey;
        let is_of_all = report.container.is_none() && journey.units().len() > 1;
        // A person's word is taken, and a shipment that is delivered already needs no protection.
        if !is_of_all || report.by_hand || self.overwrite || journey.delivery().is_some() {
            return None;
        }
        let reports = journey.reports();
        let rolled = reports.iter().rfind(|known| {
            known.kind() == StatusKind::Rolled
                && known.container.is_some()
                && walk::follow(journey, &reports, known.container.as_ref()).status == CargoStatus::Rolled
        })?;
        Some(Taken::conflict(ErrorCode::StatusOrder, Some(&rolled.status), true))
    }

    /// The conflict of a report whose day is impossible beside a known report, such as a gate-out before the discharge.
    pub(super) fn out_of_sequence(&self, report: &Report) -> Option<Taken> {
        let journey = &self.journey;
        bounds(journey, report)?;
        // A source may be allowed to win, but a typed day is always checked.
        if self.overwrite && !report.by_hand {
            return None;
        }
        let mut known = journey.reports();
        // A report without a container speaks for each one only as long as none has missed its vessel.
        let is_together = journey.units().len() == 1 || known.iter().all(|other| other.kind() != StatusKind::Rolled);
        known.retain(|other| {
            let is_of_all = is_together && (other.container.is_none() || report.container.is_none());
            let is_of_former_trip = other.kind() == StatusKind::EmptyReturned && Some(other.time()) < journey.start();
            (other.container == report.container || is_of_all) && !is_of_former_trip && !self.is_rolled_since(other)
        });
        if known.iter().any(|other| other.covers(report)) {
            return None;
        }
        // Two movements are compared when one is signed, and a delivery on its own. The former stops neither a person
        // nor the report of one container among several, so their arrivals are compared here.
        let is_early_arrival = |first: &Report, second: &Report| {
            first.kind() == StatusKind::Arrived
                && (report.by_hand || (self.is_partial(report) && first.container == second.container))
                && !self.is_of_missed_vessel(first)
        };
        let cannot_precede = |first: &Report, second: &Report| {
            // A container may pass a second gate, or be unloaded again at a warehouse.
            let is_again = |other: &Report| {
                matches!(second.kind(), StatusKind::GateOut | StatusKind::Discharged)
                    && other.is_like(&second.status)
                    && other.time() <= first.time()
            };
            first.time() < second.time()
                && day_of_event(&first.status.at) < day_of_event(&second.status.at)
                && bounds(journey, first)
                    .zip(bounds(journey, second))
                    .is_some_and(|((least, _), (_, most))| least > most)
                && (!(first.is_movement() && second.is_movement()) || is_early_arrival(first, second))
                && !known.iter().any(is_again)
        };
        let other = known
            .iter()
            .find(|other| cannot_precede(other, report) || cannot_precede(report, other))?;
        if report.is_movement() && other.is_movement() {
            return Some(Taken::conflict(ErrorCode::StatusOrder, Some(&other.status), true));
        }
        let reason = ErrorCode::StatusSequence
            .with("value", day_of_event(&report.status.at))
            .with("known", day_of_event(&other.status.at));
        Some(Taken::conflict(reason, Some(&other.status), true))
    }
}
