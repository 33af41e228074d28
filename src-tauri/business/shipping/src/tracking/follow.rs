//! Lets the ledger follow the log: departures and arrivals that a carrier skipped, the arrival and delivery of the last
//! container, and the vessel, ETA and containers of the plan.
//!
//! The *log* keeps carriers' reports for each container, while the ledger has one signed series of movements for the
//! whole shipment. If only "discharged at Hamburg" is reported, an arrival there is signed with that time, and the
//! discharge *stands in* for the arrival until a better report comes.

use super::intake::{Intake, Sink, Taken};
use super::judge::Verdict;
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::containers::walk;
use crate::journey::log::{Report, is_same_conveyance};
use crate::journey::route::Section;
use crate::journey::{Journey, Step};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::{Mode, Place};
use workspace::records::compose::PrivateValues;

/// A plan keeps its first container apart from the others, and has no list if there are no others.
pub(crate) fn set_containers(plan: &mut ShipmentPlanned, containers: Vec<String>) {
    let mut containers = containers.into_iter();
    plan.container = containers.next();
    plan.more_containers = Some(Vec::from_iter(containers)).filter(|more| !more.is_empty());
}

/// The vessel or train, if all these containers are on the same one.
pub(crate) fn common_conveyance(containers: &[ContainerProgress]) -> Option<String> {
    let first = containers.first()?.conveyance.clone()?;
    let is_on = |other: &ContainerProgress| {
        other
            .conveyance
            .as_ref()
            .is_some_and(|name| is_same_conveyance(name, &first))
    };
    containers.iter().all(is_on).then_some(first)
}

impl Journey {
    /// Whether a report is an arrival at the destination of several containers, which the ledger gets with the last.
    pub(crate) fn is_shared_end(&self, report: &Report) -> bool {
        report.kind() == StatusKind::Arrived && self.is_destination(report.place()) && self.units().len() > 1
    }

    /// The entry of the log that shows the last container at the destination, once all are there.
    fn last_arrival(&self) -> Option<usize> {
        let proofs = self
            .log
            .entries
            .iter()
            .enumerate()
            .filter(|(_, known)| match known.kind() {
                StatusKind::Arrived | StatusKind::Discharged => self.is_destination(known.place()),
                kind => kind == StatusKind::Delivered && self.units().len() > 1,
            });
        // Without any such entry, there is no need to follow each container.
        proofs.clone().next()?;
        let times: Option<Vec<_>> = walk::all(self).into_iter().map(|cargo| cargo.reached_end).collect();
        let last = times?.into_iter().max()?;
        // Among entries of that time: the one already used, or else the most direct proof.
        let best = proofs
            .filter(|(_, known)| known.time() == last)
            .max_by_key(|(_, known)| {
                (
                    known.stands_in,
                    known.kind() == StatusKind::Arrived,
                    known.kind() == StatusKind::Discharged,
                )
            });
        best.map(|(index, _)| index)
    }

    /// The movement that a loading or discharge proves. A loading does so once its container is reported further on.
    pub(crate) fn proved_by(&self, report: &Report) -> Option<StatusKind> {
        use StatusKind::{
            Arrived, Available, Delivered, Departed, Discharged, EmptyReturned, GateOut, Loaded, Transloaded,
        };
        if !matches!(report.kind(), Loaded | Discharged)
            || report.place().is_none()
            || self.is_haulage(report)
            || !self.units().into_iter().any(|unit| report.concerns(unit))
        {
            return None;
        }
        let section = self.section_of(report).unwrap_or(Section::Between);
        let is_further = |later: &Report| {
            matches!(
                later.kind(),
                Arrived
                    | Available
                    | Delivered
                    | Departed
                    | Discharged
                    | EmptyReturned
                    | GateOut
                    | Loaded
                    | Transloaded
            ) && later.time() > report.time()
                && (report.container.is_none() || later.concerns(report.container.as_ref()))
                && later.place().is_some()
                && !later.is_at(report.place())
                && self.section_of(later).is_none_or(|section| section > Section::Loading)
        };
        // A signed movement that came from the log may be another container's, so only the others count.
        let is_untold = |step: &&Step| {
            !self
                .logged()
                .any(|known| step.rests_on(known) || step.is_told_by(known))
        };
        let has_moved = || {
            self.logged().any(is_further)
                || self
                    .movements
                    .iter()
                    .filter(is_untold)
                    .any(|step| is_further(&step.report()))
        };
        match (report.kind(), section) {
            (Loaded, Section::Loading | Section::Between) if has_moved() => Some(Departed),
            (Discharged, Section::Between | Section::Discharge) => Some(Arrived),
            _ => None,
        }
    }
}

impl<S: Sink> Intake<'_, S> {
    /// Adds a report's container to a plan that lacks it, if `is_further` says that it is surely an additional one.
    /// Otherwise it may replace a container or be a typing error, so a conflict is returned.
    pub(super) fn admit(&mut self, report: &mut Report, is_further: bool) -> Result<Option<Taken>> {
        let known = Vec::from_iter(self.journey.plan.containers().cloned());
        let Some(container) = report.container.clone().filter(|container| !known.contains(container)) else {
            return Ok(None);
        };
        let can_add = self.is_ours() && systems::shared::codes::ContainerNumber::parse(&container).is_ok();
        // A plan without containers has none to contradict, so the report counts for the whole shipment.
        if known.is_empty() && !(can_add && is_further) {
            report.container = None;
        } else if can_add && (is_further || self.overwrite) {
            let mut plan = self.journey.current_plan();
            set_containers(&mut plan, [known, vec![container]].concat());
            self.sign(self.journey.amendment(plan))?;
        } else {
            let reason = ErrorCode::StatusOtherContainer
                .with("value", container)
                .with("known", known.join(", "));
            return Ok(Some(Taken::conflict(reason, None, can_add)));
        }
        Ok(None)
    }

    /// Corrects the newest movement as not having occurred, if the rules allow.
    pub(crate) fn undo_newest(&mut self) -> Result<bool> {
        let Some(step) = self.journey.movements.last().cloned() else {
            return Ok(false);
        };
        let is_undone = self.try_sign(
            self.case(&step.report()).correction(&step, None, None),
            PrivateValues::new(),
        )?;
        self.journey
            .log
            .entries
            .iter_mut()
            .for_each(|known| known.stands_in &= !(is_undone && step.rests_on(known)));
        Ok(is_undone)
    }

    /// A loading, discharge or delivery *stands in* for a movement that was signed with its time. This gives such a
    /// movement the time of a better report, and returns whether there was one.
    pub(super) fn replace_stand_in(&mut self, better: &Report) -> Result<bool> {
        let Some(step) = self.journey.movements.iter().find(|step| better.is_like(&step.status)) else {
            return Ok(false);
        };
        let Some(index) = self.journey.log.entries.iter().position(|known| step.rests_on(known)) else {
            return Ok(false);
        };
        let correction = self.case(better).correction(step, Some(better.status.at.clone()), None);
        let own = &self.journey.log.entries[index];
        // Another container on another vessel says nothing about the time of this movement.
        let is_other_vessel = own.container != better.container
            && own.conveyance.is_some()
            && better.conveyance.is_some()
            && !own.is_on(better.conveyance.as_ref());
        if !is_other_vessel
            && (step.status.at.time == better.time() || self.try_sign(correction, PrivateValues::new())?)
        {
            self.journey.log.entries[index].stands_in = false;
        }
        Ok(true)
    }

    /// Signs the movements that the log proves and the ledger lacks.
    pub(crate) fn fill_gaps(&mut self) -> Result<()> {
        if self.lacks_cargo() {
            return Ok(());
        }
        self.journey.find_port();
        for index in 0..self.journey.log.entries.len() {
            let known = &self.journey.log.entries[index];
            // The arrival at the destination waits for the last container, below. A rollover (a missed vessel) refutes
            // the loading before it.
            let is_open = !self.journey.is_destination(known.place()) && !self.is_rolled_since(known);
            if let Some(kind) = self.journey.proved_by(known).filter(|_| is_open) {
                self.sign_for(index, kind, known.status.place.clone())?;
            }
        }
        match self.journey.last_arrival() {
            Some(index) => self.sign_for(index, StatusKind::Arrived, self.journey.stops().pop().cloned()),
            None => Ok(()),
        }
    }

    /// Signs a movement with the time of an entry of the log. One that is signed already only ever gets an earlier
    /// time, and only if a delivery or another container stood in for it.
    fn sign_for(&mut self, index: usize, kind: StatusKind, place: Option<Place>) -> Result<()> {
        let known = &self.journey.log.entries[index];
        // An entry stands in only once, even if a person has taken its movement back in the shipment's history.
        if known.stands_in {
            return Ok(());
        }
        let stands_in = known.kind() != kind;
        let mut movement = known.clone();
        (movement.status.kind, movement.status.place, movement.status.text) = (kind, place, None);
        let is_end = self.journey.is_destination(movement.place());
        let mut signed = self.journey.movements.iter().map(|step| &step.status);
        let signed = signed
            .find(|status| movement.is_like(status))
            .map(|status| status.at.time);
        // A movement that was undone is signed again, since this entry is a new proof of it.
        let is_signed = match (signed, self.case(&movement).movement()) {
            (Some(time), _) if is_end && movement.time() < time => {
                self.replace_stand_in(&movement)?
                    && self.journey.movements.iter().any(|step| step.is_told_by(&movement))
            }
            (None, Verdict::Sign(record) | Verdict::Conflict(ErrorCode::StatusUndone, _, Some(record))) => {
                self.try_sign(*record, PrivateValues::new())?
            }
            _ => false,
        };
        if is_signed && stands_in {
            self.journey.log.entries[index].stands_in = true;
            self.inferred.push(movement.status);
        }
        Ok(())
    }

    /// Whether the shipment's newest movement is an arrival at its destination before a delivery.
    pub(super) fn is_at_end(&self, delivery: &Report) -> bool {
        self.journey.movements.last().is_some_and(|step| {
            step.status.kind == StatusKind::Arrived
                && self.journey.is_destination(step.status.place.as_ref())
                && step.status.at.time <= delivery.time()
        })
    }

    /// Signs the delivery once every container is delivered. The rules accept it only after an arrival at the end of
    /// the route, so a missing arrival is signed first.
    pub(crate) fn deliver_if_complete(&mut self) -> Result<()> {
        let progress = walk::all(&self.journey);
        let times: Option<Vec<_>> = progress.into_iter().map(|cargo| Some(cargo.delivered?.time)).collect();
        let Some(times) = times else { return Ok(()) };
        if self.journey.delivery().is_some() || self.lacks_cargo() {
            return Ok(());
        }
        let last = times.into_iter().max();
        let is_last_delivery = |known: &Report| known.kind() == StatusKind::Delivered && Some(known.time()) == last;
        let found = self.journey.log.entries.iter().position(is_last_delivery);
        let (Some(index), Some(end)) = (found, self.journey.stops().last().copied().cloned()) else {
            return Ok(());
        };
        self.fill_gaps()?;
        let mut delivery = self.journey.log.entries[index].clone();
        delivery.status.place = Some(end.clone());
        // A date without a time counts as the day's last moment, so a delivery on that day takes the movement's time.
        if let Some(step) = self
            .journey
            .movements
            .last()
            .filter(|step| step.status.at.time > delivery.time() && delivery.is_then(&step.status))
        {
            delivery.status.at = step.status.at.clone();
        }
        let mode = self.journey.mode_at(&delivery.status);
        let at = delivery.status.at.clone();
        if !self.is_at_end(&delivery) {
            let mut arrival = delivery.clone();
            (arrival.status.kind, arrival.status.text) = (StatusKind::Arrived, None);
            self.sign(self.case(&arrival).movement_record(end.clone(), at.clone(), mode))?;
            self.journey.log.entries[index].stands_in = true;
            self.inferred.push(arrival.status);
        }
        if !self.journey.log.entries[index].is_at(Some(&end)) {
            self.inferred.push(delivery.status.clone());
        }
        self.sign(self.case(&delivery).movement_record(end, at, mode))
    }

    /// Signs the movements that have waited for the shipment's packages.
    pub(super) fn catch_up(&mut self) -> Result<()> {
        if self.lacks_cargo() {
            return Ok(());
        }
        let mut waiting = Vec::from_iter(self.journey.log.entries.extract_if(.., |known| known.awaits_cargo));
        waiting.order_by_key(Report::time);
        for report in waiting {
            self.inferred.push(report.status.clone());
            self.take_again(Report {
                awaits_cargo: false,
                ..report
            })?;
        }
        Ok(())
    }

    /// Takes in a report that was accepted before. It stays in the log if the ledger has no place for it.
    pub(crate) fn take_again(&mut self, mut report: Report) -> Result<()> {
        report.stands_in = false;
        if self.journey.log.entries.iter().any(|known| known.covers(&report)) {
            return Ok(());
        }
        let has_record = report.is_movement() || matches!(report.kind(), StatusKind::Held | StatusKind::Released);
        if has_record {
            let taken = self.take(report.clone(), std::cmp::Ordering::Equal)?;
            if !matches!(taken, Taken::Conflict { .. }) {
                return Ok(());
            }
        }
        self.log(report)?;
        Ok(())
    }

    /// Ends the exception of a hold that concerns none of the containers any more.
    pub(crate) fn release_if_free(&mut self) -> Result<()> {
        match self.journey.holds.iter().find(|hold| hold.is_open) {
            Some(hold) if !self.is_held() => self.sign(self.case(&hold.step.report()).resolution(&hold.step)),
            _ => Ok(()),
        }
    }

    /// Signs what follows from all reports together, except the log.
    pub(crate) fn finish(&mut self) -> Result<()> {
        self.is_day = false;
        self.fill_gaps()?;
        let journey = &self.journey;
        let before = self.before;
        // The plan's vessel and ETA are derived again only after news, and only by the firm that planned it.
        let is_changed =
            journey.log != before.log || (!journey.is_overland() && journey.movements.len() != before.movements.len());
        if !is_changed || !self.is_ours() {
            return Ok(());
        }
        let mut containers = walk::all(journey);
        let mut plan = journey.current_plan();
        let mut private = PrivateValues::new();
        // A container that alone missed its vessel must not change the vessel or ETA of the rest.
        containers.retain(|progress| !progress.is_apart(journey));
        let is_new = |name: &String| {
            plan.conveyance
                .as_ref()
                .is_none_or(|old| !is_same_conveyance(old, name))
        };
        if let Some(name) = common_conveyance(&containers).filter(is_new) {
            let had_voyage = plan.conveyance.replace(name).is_some() && journey.main_mode() == Mode::Vessel;
            // The voyage number belongs to the former vessel.
            if had_voyage {
                private.insert("voyage".to_owned(), "".into());
            }
        }
        containers.retain(|progress| progress.status < CargoStatus::AtDestination);
        let own = |progress: &ContainerProgress| {
            journey.reported_eta(progress.container.as_ref(), journey.eta_section(), false)
        };
        let etas = Vec::from_iter(
            containers
                .iter()
                .filter_map(own)
                .filter(|eta| journey.log.entries.contains(eta)),
        );
        // Containers without an ETA inherit the shipment's, so it changes only if the reported ETAs hold for all of
        // them. A carrier's ETA holds for the whole vessel; one typed by a person only for the chosen containers.
        let is_together = containers
            .windows(2)
            .all(|pair| pair[0].conveyance == pair[1].conveyance);
        if etas.len() == containers.len() || (is_together && etas.iter().all(|eta| !eta.by_hand)) {
            plan.eta = etas.into_iter().map(Report::time).max().or(plan.eta);
        }
        if plan != journey.current_plan() {
            self.try_sign(journey.amendment(plan), private)?;
        }
        Ok(())
    }
}
