//! Takes in a discharge or a gate-out. Free time goes by the first of each, so a corrected day must replace it.
//!
//! Free time is the number of days that a container may stay at or outside the terminal without charge. A gate-out is
//! its pick-up from the terminal.

use super::intake::{Intake, Sink, Taken};
use crate::journey::log::Report;
use crate::journey::route::Section;
use base::error::{ErrorCode, Result};
use formats::status_words::StatusKind;
use workspace::query::days::day_of_event;
use workspace::records::compose::PrivateValues;

impl<S: Sink> Intake<'_, S> {
    /// Logs the report. If it gives a known event another day, that is a conflict unless the source may overwrite.
    pub(super) fn log_or_redate(&mut self, mut report: Report) -> Result<Taken> {
        for former in self.redated_by(&report) {
            if !self.overwrite {
                return Ok(Taken::conflict(ErrorCode::StatusOtherTime, Some(&former.status), true));
            }
            // An arrival that was signed with the time of the former discharge moves with it.
            if let Some(arrival) = self.journey.movements.iter().find(|step| step.rests_on(&former)) {
                let correction = self
                    .case(&report)
                    .correction(arrival, Some(report.status.at.clone()), None);
                report.stands_in = self.try_sign(correction, PrivateValues::new())?;
            }
            self.journey.log.remove(|known| *known == former);
        }
        self.notice_other_vessel(&report)?;
        self.log(report)
    }

    /// The log entries in which earlier sources gave the same event at the port of discharge another day.
    fn redated_by(&self, report: &Report) -> Vec<Report> {
        let journey = &self.journey;
        let is_discharge = report.kind() == StatusKind::Discharged;
        let is_at_port = journey.of_container(report.container.as_ref()).section_of(report) == Some(Section::Discharge);
        if !is_at_port || (is_discharge && journey.is_haulage(report)) {
            return Vec::new();
        }
        let is_former = |known: &&Report| {
            let mut earlier = self.before.log.entries.iter();
            known.is_like(&report.status)
                && journey.has_same_cargo(known, report)
                && day_of_event(&known.status.at) != day_of_event(&report.status.at)
                && earlier.any(|earlier| earlier.status == known.status)
                && !self.is_moved_between(known, report)
                && self.contradicts(known, report)
        };
        journey.log.entries.iter().filter(is_former).cloned().collect()
    }

    /// Whether the report corrects the former entry. A discharge in the same words always does. Otherwise a source that
    /// lists both may mean a second gate or the unloading at a warehouse, and an earlier day counts without a
    /// correction.
    fn contradicts(&self, former: &Report, report: &Report) -> bool {
        let texts = former.status.text.as_ref().zip(report.status.text.as_ref());
        if report.kind() == StatusKind::Discharged && texts.is_none_or(|(old, new)| old.eq_ignore_ascii_case(new)) {
            return true;
        }
        former.time() < report.time() && !self.listed.iter().any(|listed| listed.covers(former))
    }

    /// Whether something happened between the two that makes them separate events.
    fn is_moved_between(&self, former: &Report, report: &Report) -> bool {
        use StatusKind::{Delivered, EmptyReturned, GateIn, GateOut, Loaded};
        let first = former.time().min(report.time());
        let last = former.time().max(report.time());
        let separates = |other: &Report| match (report.kind(), other.kind()) {
            _ if !other.concerns(report.container.as_ref()) => false,
            // A container can leave twice if it came back, and be discharged twice if it was taken on.
            (GateOut, GateIn | EmptyReturned) => (first..=last).contains(&other.time()),
            (StatusKind::Discharged, GateOut | Loaded | Delivered) => (first..last).contains(&other.time()),
            _ => false,
        };
        // Without hours, the gate-in of the same day may still be waiting for its turn.
        self.journey.reports().iter().any(separates) || (report.kind() == GateOut && self.listed.iter().any(separates))
    }
}
