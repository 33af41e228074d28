//! Logs that a container has missed its vessel, as reported or as seen from its loading on another.
//!
//! Carriers call this a *rollover*. In its report, `former` is the missed vessel and `conveyance` the new one, if
//! known. A *feeder* is a small vessel that brings containers to the ocean-going *mother vessel*.

use super::intake::{Intake, Sink, Taken};
use crate::containers::types::CargoStatus;
use crate::containers::walk;
use crate::journey::log::Report;
use crate::journey::route::{Section, main_carriage, port_of_loading};
use base::error::Result;
use formats::status_words::StatusKind;
use ledger::DAY_MILLIS;
use systems::shared::goods::Mode;

/// A line may announce a rollover this long after the vessel has sailed: three days.
const NOTICE_MILLIS: i64 = 3 * DAY_MILLIS;

impl<S: Sink> Intake<'_, S> {
    fn rollovers(&self) -> impl Iterator<Item = &Report> {
        self.journey
            .log
            .entries
            .iter()
            .filter(|known| known.kind() == StatusKind::Rolled)
    }

    /// Whether a later rollover at its place shows that a loading or departure came to nothing.
    pub(super) fn is_rolled_since(&self, report: &Report) -> bool {
        // A rollover onto the report's own vessel confirms the report, unless that is also the missed vessel.
        let undoes = |roll: &Report| {
            roll.time() >= report.time()
                && roll.is_at(report.place())
                && (roll.is_on(roll.former.as_ref()) || !roll.is_on(report.conveyance.as_ref()))
        };
        let mut units = self.journey.units().into_iter().filter(|unit| report.concerns(*unit));
        matches!(report.kind(), StatusKind::Loaded | StatusKind::Departed)
            && self.rollovers().any(undoes)
            && units.all(|unit| self.rollovers().any(|roll| roll.concerns(unit) && undoes(roll)))
    }

    /// Whether a report is about a vessel that its containers have missed. Only a container's own reports count: that
    /// other containers left without it is a guess, which its own departure refutes.
    pub(super) fn is_of_missed_vessel(&self, report: &Report) -> bool {
        let misses = |unit: Option<&String>| {
            let mut own = self.journey.reports();
            own.retain(|known| known.concerns(unit) && known.time() <= report.time());
            walk::follow(&self.journey, &own, unit).misses(&self.journey, report)
        };
        let mut units = self.journey.units().into_iter().filter(|unit| report.concerns(*unit));
        self.rollovers().next().is_some() && (self.is_rolled_since(report) || units.all(misses))
    }

    /// Logs a rollover with its place and the missed vessel, and undoes the newest movement if the rollover refutes it.
    pub(super) fn rollover(&mut self, mut report: Report) -> Result<Taken> {
        let until = self.progress_until(&report);
        let is_known = |known: &Report| {
            // A daily sheet repeats the status under a new date.
            let stays = until.status == CargoStatus::Rolled
                && (report.conveyance.is_none() || report.is_on(known.former.as_ref()));
            known.concerns(report.container.as_ref()) && (stays || known.is_on(report.conveyance.as_ref()))
        };
        if !report.by_hand && self.rollovers().any(is_known) {
            return Ok(Taken::Repeat(None));
        }
        let is_recent = until
            .at
            .as_ref()
            .is_some_and(|at| report.time() < at.time.plus_millis(NOTICE_MILLIS));
        // The place for a report without one: unknown long after sailing, the port of loading while the container has
        // not reached it, and otherwise where it was last seen.
        let here = match until.status {
            CargoStatus::InTransit if !is_recent && !report.by_hand => None,
            CargoStatus::Booked | CargoStatus::EmptyPickedUp => port_of_loading(&self.journey.plan.legs).cloned(),
            _ => until.place,
        };
        report.status.place = report.status.place.or(here);
        // At a port on the way, the vessel that brought it is not the one that it missed.
        let former = until.conveyance.or_else(|| until.rolled?.from);
        report.former = former.filter(|_| until.status != CargoStatus::AtTransshipment);
        let taken = self.log(report)?;
        let newest = self.journey.movements.last().map(crate::journey::Step::report);
        if newest.is_some_and(|newest| self.is_rolled_since(&newest)) {
            self.undo_newest()?;
        }
        Ok(taken)
    }

    /// Infers a rollover from a loading on another vessel than the booked one. A job may name the mother vessel and the
    /// carrier its feeder, so the container must also be late, or other containers must have left without it.
    pub(super) fn notice_other_vessel(&mut self, report: &Report) -> Result<()> {
        let journey = &self.journey;
        let boards = |report: &Report| {
            matches!(report.kind(), StatusKind::Loaded | StatusKind::Departed)
                && report.conveyance.is_some()
                && journey.section_of(report) == Some(Section::Loading)
                && !journey.is_haulage(report)
        };
        let is_booked = journey
            .conveyances
            .iter()
            .any(|planned| report.is_on(planned.name.as_ref()));
        if journey.main_mode() != Mode::Vessel || !boards(report) || is_booked {
            return Ok(());
        }
        let reports = journey.reports();
        let container = report.container.as_ref().or(journey.plan.container.as_ref());
        let now = walk::follow(journey, &reports, container);
        let is_noticed = now.status == CargoStatus::Rolled && self.rollovers().any(|roll| roll.concerns(container));
        // Nothing is to infer if it has sailed, its rollover is logged, or it is known to be on this vessel.
        if now.status > CargoStatus::OnBoard
            || is_noticed
            || (now.status == CargoStatus::OnBoard && report.is_on(now.conveyance.as_ref()))
        {
            return Ok(());
        }
        let gone = reports
            .iter()
            .find(|other| boards(other) && other.time() <= report.time() && !other.is_on(report.conveyance.as_ref()));
        let etd = main_carriage(&journey.plan.legs).first().and_then(|leg| leg.departs);
        let is_late = etd.is_some_and(|etd| report.time() > etd.plus_millis(DAY_MILLIS));
        let booked = journey.plan.conveyance.clone().filter(|_| is_late);
        let mut roll = Report {
            former: gone.and_then(|gone| gone.conveyance.clone()).or(booked),
            ..report.clone()
        };
        // Without a vessel that left first or a missed departure date (ETD), the other name may be the feeder's.
        if roll.former.is_some() {
            (roll.status.kind, roll.status.text) = (StatusKind::Rolled, None);
            self.inferred.push(roll.status.clone());
            self.log(roll)?;
        }
        Ok(())
    }
}
