//! Takes in the reports of one shipment, from a source or by hand: each goes into its log, onto the ledger, or both.
//!
//! A *report* is one status, such as "container X discharged at Hamburg". The ledger knows only the whole shipment's
//! movements (departure, arrival, delivery), holds and plan; the private *log* keeps all other detail. The *journey* is
//! both together. A report that contradicts them is a *conflict*, which a person may settle by overwriting.

use super::judge::{Case, Setting, Verdict};
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::containers::walk;
use crate::journey::log::Report;
use crate::journey::route::{Section, is_same_country};
use crate::journey::types::ShipmentStatus;
use crate::journey::{Hold, Journey, Step, times};
use base::error::{ErrorCode, Result, UserError};
use formats::status_words::StatusKind;
use ledger::Hash;
use std::cmp::Ordering;
use systems::Payload;
use systems::shared::goods::Mode;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;

/// How far a source's clock may be ahead: an hour.
pub(crate) const CLOCK_SLACK_MILLIS: i64 = 3_600_000;

/// Where the records go.
pub(crate) trait Sink {
    fn sign(&mut self, change: Change) -> Result<Hash>;
    /// For a record that only follows from the reports, and is left out if the rules refuse it.
    fn try_sign(&mut self, change: Change) -> Result<Option<Hash>>;
}

/// What became of a report.
pub(crate) enum Taken {
    /// Logged or signed, with an optional remark for the user.
    New(Option<ErrorCode>),
    /// Nothing changed, with an optional remark on why.
    Repeat(Option<ErrorCode>),
    Conflict {
        reason: Box<UserError>,
        /// The known status that the report contradicts.
        signed: Option<Box<ShipmentStatus>>,
        can_overwrite: bool,
    },
}

impl Taken {
    pub(super) fn conflict(reason: impl Into<UserError>, signed: Option<&ShipmentStatus>, can_overwrite: bool) -> Self {
        Self::Conflict {
            reason: Box::new(reason.into()),
            signed: signed.cloned().map(Box::new),
            can_overwrite,
        }
    }
}

/// What happens to a report that contradicts the journey.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OnConflict {
    Refuse,
    Overwrite,
}

/// Takes in one shipment's reports in turn. The other files of this folder add the rules for single kinds of status.
pub(crate) struct Intake<'a, S> {
    pub setting: &'a Setting,
    pub sink: S,
    /// The journey before the first report.
    pub before: &'a Journey,
    /// With the reports and records so far.
    pub journey: Journey,
    /// The source wins every conflict that the rules allow.
    pub overwrite: bool,
    /// The source gives only the day of the current report.
    pub is_day: bool,
    /// All that the source reports of this shipment.
    pub listed: Vec<Report>,
    /// What was signed although nobody reported it.
    pub inferred: Vec<ShipmentStatus>,
}

impl<'a, S: Sink> Intake<'a, S> {
    pub fn new(setting: &'a Setting, sink: S, before: &'a Journey, on_conflict: OnConflict) -> Self {
        Self {
            setting,
            sink,
            before,
            journey: before.clone(),
            overwrite: on_conflict == OnConflict::Overwrite,
            is_day: false,
            listed: Vec::new(),
            inferred: Vec::new(),
        }
    }

    pub(super) fn case<'c>(&'c self, report: &'c Report) -> Case<'c> {
        Case {
            setting: self.setting,
            journey: &self.journey,
            report,
            status: &report.status,
            is_day: self.is_day,
        }
    }

    pub(crate) fn sign(&mut self, payload: Payload) -> Result<()> {
        self.sign_with(payload, PrivateValues::new())
    }

    fn sign_with(&mut self, payload: Payload, private: PrivateValues) -> Result<()> {
        let record = self.sink.sign((payload.clone(), private))?;
        self.journey.add(record, &payload, self.setting.now);
        Ok(())
    }

    pub(super) fn try_sign(&mut self, payload: Payload, private: PrivateValues) -> Result<bool> {
        let Some(record) = self.sink.try_sign((payload.clone(), private))? else {
            return Ok(false);
        };
        self.journey.add(record, &payload, self.setting.now);
        Ok(true)
    }

    /// Fails while the log has not arrived from another device, since writing it would drop its entries.
    pub(crate) fn log(&mut self, report: Report) -> Result<Taken> {
        if self.journey.is_log_missing {
            return Err(ErrorCode::DetailsNotHere.into());
        }
        self.journey.log.entries.push(report);
        self.journey.find_port();
        Ok(Taken::New(None))
    }

    /// Acts on a verdict. A conflict that offers a record is settled by signing it, if the source may overwrite.
    pub(super) fn carry_out(&mut self, verdict: Verdict, report: Report) -> Result<Taken> {
        match verdict {
            Verdict::Log => self.log(report),
            Verdict::Repeat => Ok(Taken::Repeat(None)),
            Verdict::Conflict(code, signed, record) => match record {
                Some(record) if self.overwrite => self
                    .sign_with(*record, report.origin_fields())
                    .map(|()| Taken::New(None)),
                _ => Ok(Taken::conflict(code, signed.as_deref(), record.is_some())),
            },
            Verdict::Sign(record) => self
                .sign_with(*record, report.origin_fields())
                .map(|()| Taken::New(None)),
        }
    }

    /// The progress of a report's container until its time; of the first container if it names none.
    pub(super) fn progress_until(&self, report: &Report) -> ContainerProgress {
        let mut reports = self.journey.reports();
        reports.retain(|known| known.time() <= report.time());
        walk::follow(
            &self.journey,
            &reports,
            report.container.as_ref().or(self.journey.plan.container.as_ref()),
        )
    }

    /// Whether a report tells a known event again. The place of a rollover, hold or delivery is not compared.
    fn repeats(&self, known: &Report, report: &Report) -> bool {
        if known.kind() != report.kind()
            || !(known.is_then(&report.status) || times::agree(&known.status.at, &report.status.at, self.is_day))
        {
            return false;
        }
        let mut same = report.clone();
        same.status.at = known.status.at.clone();
        if matches!(
            report.kind(),
            StatusKind::Rolled | StatusKind::Held | StatusKind::Delivered
        ) {
            same.status.place.clone_from(&known.status.place);
        }
        known.covers(&same)
    }

    /// Whether a report is about one of several containers. The ledger has one journey for all, so the log must keep
    /// it.
    pub(super) fn is_partial(&self, report: &Report) -> bool {
        report.container.is_some() && self.journey.units().len() > 1
    }

    /// Lets a person enter again what was taken back in the shipment's history.
    pub(crate) fn forget_taken_back(&mut self) {
        let mut taken_back = self.journey.log.entries.clone();
        taken_back.retain(|known| self.journey.is_taken_back(known));
        self.journey.log.remove(|known| taken_back.contains(known));
    }

    /// Takes in one report. `age` says whether its source is older (`Less`) or newer than what is known. It matters
    /// only for an ETA, whose own time does not show when it was stated.
    pub fn take(&mut self, mut report: Report, age: Ordering) -> Result<Taken> {
        let kind = report.kind();
        // A source must not bring back what a person has removed.
        let removed = &self.journey.log.removed_entries;
        if !report.by_hand && removed.iter().any(|known| self.repeats(known, &report)) {
            return Ok(Taken::Repeat(Some(ErrorCode::StatusDismissed)));
        }
        if report.is_actual() && report.time() > self.setting.now.plus_millis(CLOCK_SLACK_MILLIS) {
            return Ok(Taken::conflict(ErrorCode::StatusFuture, None, false));
        }
        if report.by_hand && !kind.is_forecast() {
            self.forget_taken_back();
        }
        // The same words, container and time mark one row of a source, whatever kind it was read as.
        let is_same_row = |known: &Report| {
            known.status.text.is_some()
                && known.status.text == report.status.text
                && known.concerns(report.container.as_ref())
                && known.is_then(&report.status)
        };
        let is_known = |known: &Report| {
            self.repeats(known, &report) || (kind == StatusKind::Other && known.kind() != kind && is_same_row(known))
        };
        // A forecast may change back to a value that it had before.
        let may_return = kind == StatusKind::Eta || (kind.is_forecast() && report.by_hand);
        if !may_return && self.journey.log.entries.iter().any(is_known) {
            return Ok(Taken::Repeat(None));
        }
        // The same row may have been logged as mere text before its words were understood. This report replaces that
        // entry.
        let is_misread =
            |known: &&Report| known.kind() == StatusKind::Other && kind != StatusKind::Other && is_same_row(known);
        let misread = self.journey.log.entries.iter().find(is_misread).cloned();
        self.fill_in_mode(&mut report);
        if let Some(conflict) = self.check_port(&mut report).or_else(|| self.out_of_sequence(&report)) {
            return Ok(conflict);
        }
        // A report's text may call off the container's latest event.
        if let Some(cancelled) = self.cancelled_by(&report) {
            return self.cancel(&cancelled, report);
        }
        let taken = match kind {
            StatusKind::Eta => self.eta(report, age),
            StatusKind::Held => self.hold(report),
            StatusKind::Released => self.release(report),
            StatusKind::Rolled => self.rollover(report),
            StatusKind::Delivered => self.delivery(report),
            StatusKind::Departed => self.departure(report),
            StatusKind::Arrived => self.movement(report),
            StatusKind::Discharged | StatusKind::GateOut => self.log_or_redate(report),
            _ => self.notice_other_vessel(&report).and_then(|()| self.log(report)),
        }?;
        if let (Some(misread), Taken::New(_) | Taken::Repeat(_)) = (misread, &taken) {
            self.journey.log.entries.retain(|known| *known != misread);
            return Ok(Taken::New(None));
        }
        Ok(taken)
    }

    /// At a port, a movement is by the mode of the leg that begins or ends there, unless it names the vessel.
    fn fill_in_mode(&self, report: &mut Report) {
        let journey = &self.journey;
        if matches!(
            (report.kind(), journey.section_of(report)),
            (StatusKind::Arrived, Some(Section::Loading)) | (StatusKind::Departed, Some(Section::Discharge))
        ) && report.mode.is_none()
        {
            let is_vessel = report.is_on(journey.plan.conveyance.as_ref()) && !journey.is_overland();
            report.mode = Some(if is_vessel {
                journey.main_mode()
            } else {
                journey.mode_at(&report.status)
            });
        }
    }

    /// Takes in a source's retraction: removes the event from the log, and undoes the movement that was signed for it.
    pub(super) fn withdraw(&mut self, report: Report) -> Result<Taken> {
        let entries = &self.journey.log.entries;
        let logged = entries.iter().position(|known| self.repeats(known, &report));
        let movements = &self.journey.movements;
        let stand_in = logged.and_then(|index| movements.iter().find(|step| step.rests_on(&entries[index])));
        // If a movement was inferred from the event, as an arrival from a discharge, that movement is undone.
        let signed = stand_in.map_or(report, Step::report);
        let taken = self.carry_out(self.case(&signed).withdrawal(), signed)?;
        Ok(match (logged, taken) {
            (Some(index), Taken::New(_) | Taken::Repeat(_)) => {
                self.journey.log.entries.remove(index);
                Taken::New(None)
            }
            (_, taken) => taken,
        })
    }

    /// Whether a departure or arrival moves the goods along their route. A truck at a gate or the vessel alone does
    /// not.
    fn is_on_route(&self, report: &Report) -> bool {
        let journey = &self.journey;
        let departs = report.kind() == StatusKind::Departed;
        match journey.section_of(report) {
            _ if report.place().is_none() => false,
            // Trains and trucks pass places that the plan does not name.
            None if journey.is_overland() => true,
            // Haulage to or from the main carriage counts only on a planned leg of another mode.
            section if journey.is_haulage(report) => {
                section.is_some() && journey.mode_at(&report.status) != journey.main_mode()
            }
            // A vessel arrives at the port of loading, and leaves that of discharge, without the goods.
            Some(Section::Loading) => departs || journey.main_mode() != Mode::Vessel,
            Some(Section::Discharge) => !departs || journey.is_overland(),
            _ => true,
        }
    }

    /// The rules move no shipment without packages, so its movements wait in the log.
    fn await_cargo(&mut self, report: Report) -> Result<Taken> {
        self.log(Report {
            awaits_cargo: true,
            ..report
        })?;
        Ok(Taken::New(Some(ErrorCode::StatusNoCargo)))
    }

    pub(super) fn lacks_cargo(&self) -> bool {
        self.journey.packages == 0 && self.journey.movements.is_empty()
    }

    /// Handles a movement that the log has with another time: a conflict, unless the source wins. `None` if it has
    /// none.
    fn replace_logged(&mut self, report: &Report) -> Result<Option<Taken>> {
        let is_former = |known: &&Report| {
            known.container == report.container
                && known.is_like(&report.status)
                && self.is_on_route(known)
                && !self.journey.is_taken_back(known)
                && !self.is_of_missed_vessel(known)
        };
        let Some(former) = self.journey.log.entries.iter().find(is_former).cloned() else {
            return Ok(None);
        };
        if !self.overwrite {
            return Ok(Some(Taken::conflict(
                ErrorCode::StatusOtherTime,
                Some(&former.status),
                true,
            )));
        }
        self.journey.log.remove(|known| *known == former);
        // The signed movement gets the new time too, unless another entry still vouches for the old one.
        let is_told_only_by_former =
            |step: &&Step| step.is_told_by(&former) && !self.journey.logged().any(|other| step.is_told_by(other));
        if let Some(step) = self.journey.movements.iter().find(is_told_only_by_former) {
            self.sign(self.case(report).correction(step, Some(report.status.at.clone()), None))?;
        }
        self.log(report.clone()).map(Some)
    }

    /// Signs a departure or arrival if it moves the shipment, and logs it if the record cannot say all that was
    /// reported.
    pub(super) fn movement(&mut self, report: Report) -> Result<Taken> {
        if !self.is_on_route(&report) || self.is_of_missed_vessel(&report) {
            let is_signed = self.journey.movements.iter().any(|step| step.is_told_by(&report));
            return if is_signed {
                Ok(Taken::Repeat(None))
            } else {
                self.log(report)
            };
        }
        if let Some(taken) = self.replace_logged(&report)? {
            return Ok(taken);
        }
        self.notice_other_vessel(&report)?;
        if self.lacks_cargo() {
            return self.await_cargo(report);
        }
        let is_shared_end = self.journey.is_shared_end(&report);
        if !is_shared_end && self.replace_stand_in(&report)? {
            return self.log(report);
        }
        let journey = &self.journey;
        let mut signed = report.clone();
        let is_other_vessel = report.conveyance.is_some() && !report.is_on(journey.plan.conveyance.as_ref());
        let is_later_vessel = |later: &Report| {
            later.is_actual() && later.time() > report.time() && later.is_on(journey.plan.conveyance.as_ref())
        };
        // Lists show the vessel of the newest departure, so a feeder must not displace the planned vessel that follows
        // it.
        if is_other_vessel && !journey.is_overland() && journey.logged().any(is_later_vessel) {
            signed.conveyance = None;
        }
        // An arrival record has no vessel, and no record has the role (such as transshipment) of an unplanned port.
        let loses_vessel = is_other_vessel && (signed.conveyance.is_none() || report.kind() == StatusKind::Arrived);
        let loses_role = report.role.is_some() && journey.stops().into_iter().all(|stop| !report.is_at(Some(stop)));
        let is_lossy = !journey.is_overland() && (loses_vessel || loses_role);
        let is_partial = self.is_partial(&report);
        // A step is "untold" if it is this event and the log has no entry for it: it was signed for all containers.
        let is_untold = |step: &Step| step.is_told_by(&report) && !journey.logged().any(|known| step.is_told_by(known));
        let is_of_log = |step: &Step| report.is_like(&step.status) && journey.is_logged(step);
        // Every arm that does not return goes on to log the report.
        match self.case(&signed).movement() {
            // The arrival of several containers at the destination is signed with the last of them, by `fill_gaps`.
            Verdict::Sign(_) if is_shared_end => {}
            // Forgetting the undone movements lets `fill_gaps` sign that arrival again.
            Verdict::Conflict(ErrorCode::StatusUndone, ..) if is_shared_end && self.overwrite => {
                self.journey.undone.clear()
            }
            // The signed arrival came from other containers' entries, so this one's time does not contradict it.
            _ if is_shared_end && journey.movements.iter().any(is_of_log) => {}
            Verdict::Sign(record) if is_partial || is_lossy => self.sign(*record)?,
            Verdict::Conflict(ErrorCode::StatusUndone, _, Some(record)) if is_partial && self.overwrite => {
                self.sign(*record)?
            }
            // No container has moved the shipment, whose packing was entered with a later time.
            Verdict::Conflict(code @ ErrorCode::StatusOrder, Some(signed), _) if signed.kind == StatusKind::Packed => {
                return Ok(Taken::conflict(code, Some(&signed), false));
            }
            // Another container has moved the shipment.
            _ if is_partial && !journey.movements.iter().any(is_untold) => {}
            verdict => return self.carry_out(verdict, report),
        }
        self.log(report)
    }

    /// Railways seldom report a customs release, so one is inferred when held goods leave a later station.
    fn departure(&mut self, report: Report) -> Result<Taken> {
        let taken = self.movement(report.clone())?;
        let journey = &self.journey;
        // With several containers, a departure that names none does not show that the held one has left.
        let may_release =
            journey.is_overland() && self.is_ours() && (report.container.is_some() || journey.units().len() == 1);
        if !may_release || journey.holds.is_empty() || !matches!(taken, Taken::New(_)) {
            return Ok(taken);
        }
        let mut holds = self.progress_until(&report).holds;
        holds.retain(|hold| hold.kind == StatusKind::Held);
        // Leaving proves nothing for a hold without a place, at this station, or announced for the destination.
        let mut places = holds.iter().map(|hold| hold.place.as_ref());
        if !holds.is_empty()
            && places.all(|place| place.is_some() && !report.is_at(place) && !journey.is_destination(place))
        {
            let mut release = report;
            (release.status.kind, release.status.text, release.status.place) = (StatusKind::Released, None, None);
            self.inferred.push(release.status.clone());
            self.release(release)?;
        }
        Ok(taken)
    }

    /// Signs a delivery at the destination. That of a single container is logged until all containers are delivered.
    pub(super) fn delivery(&mut self, report: Report) -> Result<Taken> {
        let journey = &self.journey;
        let is_end = journey.is_destination(report.place());
        let section = journey.section_of(&report);
        let is_abroad = report.place().is_some_and(|place| place.country.is_some())
            && !is_same_country(report.place(), journey.stops().last().copied());
        // A place off the route passes, unless it is in another country and the goods have not arrived yet.
        let is_short_of_destination = match section {
            _ if is_end => false,
            Some(section) => section < Section::Discharge,
            None => is_abroad && self.progress_until(&report).status < CargoStatus::Arrived,
        };
        if is_short_of_destination {
            let reason = UserError::relayed("logistics.destination");
            return Ok(Taken::conflict(reason, None, false));
        }
        // Goods that moved along their route afterwards cannot have been delivered then.
        let is_later = |later: &&Report| {
            later.is_movement()
                && later.kind() != StatusKind::Delivered
                && later.concerns(report.container.as_ref())
                && later.time() > report.time()
                && !later.is_then(&report.status)
                && self.is_on_route(later)
        };
        if let Some(later) = journey.reports().iter().find(is_later) {
            return Ok(Taken::conflict(ErrorCode::StatusOrder, Some(&later.status), false));
        }
        if let Some(conflict) = self.delivery_of_rolled(&report) {
            return Ok(conflict);
        }
        // A line's "delivered" at the port is the pick-up, if the route goes on.
        if !is_end && section == Some(Section::Discharge) {
            return self.log(report);
        }
        if let Some(taken) = self.replace_logged(&report)? {
            return Ok(taken);
        }
        if self.lacks_cargo() {
            return self.await_cargo(report);
        }
        let is_partial = self.is_partial(&report);
        // A delivery is signed at once only for the whole shipment, after its arrival at the destination. The other
        // arms log it, and `deliver_if_complete` signs it with the arrival that it needs.
        match self.case(&report).movement() {
            _ if is_partial && self.journey.delivery().is_some() => return Ok(Taken::Repeat(None)),
            _ if is_partial => {}
            Verdict::Sign(_) if !(is_end && self.is_at_end(&report)) => {}
            Verdict::Conflict(ErrorCode::StatusUndone, ..) if self.overwrite && !self.is_at_end(&report) => {
                self.journey.undone.clear()
            }
            verdict => {
                self.fill_gaps()?;
                return self.carry_out(verdict, report);
            }
        }
        let taken = self.log(report)?;
        self.deliver_if_complete().map(|()| taken)
    }

    /// The hold of one container among several is also logged, since the exception does not name the container.
    fn hold(&mut self, report: Report) -> Result<Taken> {
        let verdict = self.case(&report).hold();
        // A signed hold without an entry in the log covers all containers, so this report adds nothing.
        let is_signed = |hold: &Hold| {
            hold.step.is_told_by(&report) && !self.journey.logged().any(|known| hold.step.is_told_by(known))
        };
        if !self.is_partial(&report) || self.journey.holds.iter().any(is_signed) {
            return self.carry_out(verdict, report);
        }
        if let Verdict::Sign(record) = verdict {
            self.sign(*record)?;
        }
        self.log(report)
    }

    fn release(&mut self, report: Report) -> Result<Taken> {
        let verdict = self.case(&report).release();
        // A release is always logged, because the record that ends a hold has no time.
        let taken = self.log(report)?;
        if let Verdict::Sign(record) = verdict
            // The one exception stands for all containers, and stays open while any is held.
            && !self.is_held()
        {
            self.sign(*record)?;
        }
        Ok(taken)
    }

    pub(crate) fn is_held(&self) -> bool {
        walk::all(&self.journey)
            .iter()
            .flat_map(|progress| &progress.holds)
            .any(|hold| hold.kind == StatusKind::Held)
    }

    /// An ETA of the whole shipment at its destination amends our own plan directly. Any other is logged, and
    /// [`Self::finish`] derives the plan's ETA from the log.
    fn eta(&mut self, report: Report, age: Ordering) -> Result<Taken> {
        let journey = &self.journey;
        let is_partial = self.is_partial(&report);
        let is_like = |known: &&Report| known.is_like(&report.status) && known.concerns(report.container.as_ref());
        let logged_etas = Vec::from_iter(journey.log.entries.iter().filter(is_like));
        // On a sea route with a port before the destination, the plan's one ETA could mean either place.
        let amends_plan = self.is_ours()
            && !is_partial
            && journey.is_destination(report.place())
            && (journey.is_overland() || journey.is_planned_direct())
            && !journey.log.entries.iter().any(|known| known.is_like(&report.status));
        if amends_plan {
            return self.carry_out(self.case(&report).eta(age), report);
        }
        let container = report.container.as_ref().or(journey.plan.container.as_ref());
        let progress = walk::follow(journey, &journey.reports(), container);
        let newest = logged_etas
            .iter()
            .max_by_key(|known| known.noted)
            .map(|known| known.status.at.clone());
        // The ETA that holds for the reported place, and whether the container has got there already.
        let (current, is_over) = match journey.of_container(container).section_of(&report) {
            Some(Section::Discharge) => (progress.eta, progress.status >= CargoStatus::Arrived),
            Some(Section::Beyond) if journey.is_destination(report.place()) => {
                (progress.final_eta, progress.status >= CargoStatus::AtDestination)
            }
            _ => (newest, progress.status >= CargoStatus::Delivered),
        };
        let current = current.map(|at| ShipmentStatus {
            at,
            text: None,
            ..report.status.clone()
        });
        let was_known = logged_etas.iter().any(|known| self.repeats(known, &report));
        // A container keeps its own ETA, since that of the shipment follows the latest.
        let is_current = current.as_ref().is_some_and(|current| report.is_then(current));
        // Nothing is new if the goods are there, the ETA is unchanged, or an older source repeats a former ETA.
        if is_over
            || (is_current && (was_known || !is_partial))
            || (was_known && age == Ordering::Less && !self.overwrite)
        {
            return Ok(Taken::Repeat(None));
        }
        // A person decides if the source is older, or is no newer and returns to a former ETA.
        if !self.overwrite && !is_current && (age == Ordering::Less || (was_known && age == Ordering::Equal)) {
            return Ok(Taken::conflict(ErrorCode::StatusOldEta, current.as_ref(), true));
        }
        self.journey
            .log
            .entries
            .retain(|known| known.container != report.container || !known.covers(&report));
        self.log(report)
    }

    /// Whether we planned the shipment, and so may amend its plan.
    pub(super) fn is_ours(&self) -> bool {
        self.journey.is_planned_by(self.setting.us)
    }
}
