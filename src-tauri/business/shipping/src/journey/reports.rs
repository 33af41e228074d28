//! Joins a shipment's signed movements and holds with its logs into one history. A *step* is a signed movement or hold
//! of the whole shipment, and a *report* is a logged status, often of one container. An event that is both appears
//! once.

use super::log::Report;
use super::route::Section;
use super::{Journey, Step};
use formats::gazetteer::days::day_ending_at;
use formats::status_words::StatusKind;
use ledger::DAY_MILLIS;

/// The rank of statuses that may come at any point of a stop.
const UNORDERED: u8 = 5;

/// The order in which things happen at one place.
const fn rank(kind: StatusKind) -> u8 {
    match kind {
        StatusKind::Booked | StatusKind::EmptyPickedUp => 0,
        StatusKind::Packed => 1,
        StatusKind::Arrived => 2,
        StatusKind::Discharged | StatusKind::GateIn => 3,
        StatusKind::Held | StatusKind::CarrierHeld => 4,
        StatusKind::Loaded | StatusKind::Transloaded => 6,
        StatusKind::Departed | StatusKind::GateOut => 7,
        StatusKind::Delivered => 8,
        StatusKind::Returned | StatusKind::EmptyReturned => 9,
        _ => UNORDERED,
    }
}

impl Step {
    pub(crate) fn report(&self) -> Report {
        Report {
            conveyance: self.conveyance.clone(),
            mode: self.mode,
            noted: Some(self.noted),
            origin: self.origin.clone(),
            source: self.source.clone(),
            ..Report::of(self.status.clone())
        }
    }

    /// Whether this movement was not reported itself, but inferred from the given loading, discharge or delivery.
    pub(crate) fn rests_on(&self, report: &Report) -> bool {
        let kind = match report.kind() {
            StatusKind::Loaded => StatusKind::Departed,
            _ => StatusKind::Arrived,
        };
        // A tie moves a record by a millisecond.
        report.stands_in
            && self.status.kind == kind
            && (report.time().millis() - self.status.at.time.millis()).abs() <= 1
            && (report.kind() == StatusKind::Delivered || report.is_at(self.status.place.as_ref()))
    }

    /// Whether a logged report tells the same event.
    pub(crate) fn is_told_by(&self, report: &Report) -> bool {
        // A delivery or hold matches whatever place the report names; holds differ by their authority.
        let is_there =
            matches!(report.kind(), StatusKind::Delivered | StatusKind::Held) || report.is_like(&self.status);
        report.kind() == self.status.kind
            && is_there
            && report.is_then(&self.status)
            && (report.kind() != StatusKind::Held || report.status.has_authority_of(&self.status))
    }
}

impl Journey {
    /// Ours, and those of the other parties.
    pub(crate) fn logged(&self) -> impl Iterator<Item = &Report> {
        self.log.entries.iter().chain(&self.shared)
    }

    /// Whether the movement that was signed for a report was taken back in the shipment's history. Never so once a
    /// report of that kind was removed from the log by itself.
    pub(crate) fn is_taken_back(&self, report: &Report) -> bool {
        let tells = |step: &Step| step.is_told_by(report);
        self.undone.iter().any(tells)
            && !self.movements.iter().any(tells)
            && self
                .log
                .removed_entries
                .iter()
                .all(|removed| removed.kind() != report.kind())
    }

    /// Whether the log says all that a signed step does. A report of one container is enough for a departure or
    /// arrival, but a delivery needs reports of all.
    pub(crate) fn is_logged(&self, step: &Step) -> bool {
        let is_delivered = |container: Option<&String>| {
            self.logged().any(|report| {
                report.kind() == StatusKind::Delivered && report.concerns(container) && !self.is_taken_back(report)
            })
        };
        self.logged()
            .any(|report| step.rests_on(report) || step.is_told_by(report))
            && (step.status.kind != StatusKind::Delivered || self.units().into_iter().all(is_delivered))
    }

    /// All that is known of any container, oldest first.
    pub(crate) fn reports(&self) -> Vec<Report> {
        let steps = self.movements.iter().chain(self.holds.iter().map(|hold| &hold.step));
        let untold = steps.filter(|step| !self.is_logged(step));
        let logged = self.logged().filter(|report| !self.is_taken_back(report));
        let mut reports: Vec<Report> = logged.cloned().chain(untold.map(Step::report)).collect();
        // Reports of the same moment go by their place on the route, and then by their order at that place.
        let order = |report: &Report| {
            let usual = if rank(report.kind()) >= rank(StatusKind::Delivered) {
                Section::Beyond
            } else {
                Section::Between
            };
            (self.section_of(report).unwrap_or(usual), rank(report.kind()))
        };
        reports.sort_by_cached_key(|report| (report.time(), order(report), report.container.clone(), report.noted));
        reports.dedup_by(|next, first| next.is_actual() && next.container == first.container && first.covers(next));
        // A date without a time is stored as the day's last moment, and so sorts too late. It is moved before what must
        // follow it at the same place: a discharge "on 5 March" precedes a gate-out at 10:00 that day.
        for index in 1..reports.len() {
            let report = &reports[index];
            if report.place().is_some() && rank(report.kind()) != UNORDERED && day_ending_at(report.time()).is_some() {
                let follows = |other: &Report| {
                    report.time().millis() - other.time().millis() < DAY_MILLIS
                        && other.is_at(report.place())
                        && rank(other.kind()) > rank(report.kind())
                };
                let first = reports[..index].iter().position(follows).unwrap_or(index);
                reports[first..=index].rotate_right(1);
            }
        }
        reports
    }
}
