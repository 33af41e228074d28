//! Follows one container through the reports of its shipment, in the order of their times. Reports are incomplete, so
//! each is first placed in a `Section` of the route (before, at or between the ports of loading and discharge, or
//! beyond), which decides what it means. `CargoStatus` and `Section` compare in the order of a journey. A container is
//! *rolled* if it has missed its vessel. *Haulage* is a move to or from a port, and *on-carriage* the planned route
//! beyond the port of discharge.

use super::types::{CargoStatus, ContainerEvent, ContainerLeg, ContainerProgress, Rollover};
use crate::journey::log::{Report, is_same_conveyance};
use crate::journey::route::{Section, is_same_country, main_carriage, port_of_discharge, port_of_loading};
use crate::journey::{Journey, times};
use formats::status_words::{StatusKind, names_no_actor};
use ledger::Time;
use systems::shared::goods::{EventTime, Mode};

/// The state of one container while the reports are applied to it, oldest first.
struct Walk<'a> {
    journey: &'a Journey,
    reports: &'a [Report],
    progress: ContainerProgress,
    /// When we learnt of its vessel, if that is not the plan's.
    vessel_noted: Option<Time>,
    /// The departure of another container from the place where this one waits.
    left_behind: Option<&'a Report>,
}

pub(crate) fn all(journey: &Journey) -> Vec<ContainerProgress> {
    let reports = journey.reports();
    journey
        .units()
        .into_iter()
        .map(|container| follow(journey, &reports, container))
        .collect()
}

/// The progress of one container according to `reports`.
pub(crate) fn follow(journey: &Journey, reports: &[Report], container: Option<&String>) -> ContainerProgress {
    let journey = &*journey.of_container(container);
    let progress = ContainerProgress {
        container: container.cloned(),
        conveyance: journey.plan.conveyance.clone(),
        ..ContainerProgress::default()
    };
    let mut walk = Walk {
        journey,
        reports,
        progress,
        vessel_noted: None,
        left_behind: None,
    };
    for report in reports {
        if !report.concerns(container) {
            walk.see_other_container(report);
        } else if !walk.progress.misses(journey, report) {
            walk.progress.history.push(event_of(journey, report));
            walk.take(report);
        }
    }
    walk.finish()
}

fn event_of(journey: &Journey, report: &Report) -> ContainerEvent {
    let is_packing = report.kind() == StatusKind::Packed && !journey.log.entries.contains(report);
    let status = report.status.clone();
    ContainerEvent {
        // An id lets the user correct the event, which the packing and other firms' reports do not allow.
        id: (!is_packing && !journey.shared.contains(report)).then(|| report.id()),
        container: report.container.clone(),
        kind: status.kind,
        place: status.place,
        at: status.at,
        conveyance: report.conveyance.clone(),
        text: status.text,
        source: report.source.clone(),
    }
}

impl ContainerProgress {
    /// Dates the milestones that a status proves. The first report of each counts.
    fn note_milestone(&mut self, status: CargoStatus, section: Section, at: &EventTime) {
        let note = |milestone: &mut Option<EventTime>| {
            milestone.get_or_insert_with(|| at.clone());
        };
        match status {
            CargoStatus::InTransit if section == Section::Loading => note(&mut self.departed),
            CargoStatus::Arrived => note(&mut self.arrived),
            CargoStatus::Discharged => {
                note(&mut self.arrived);
                note(&mut self.discharged);
            }
            CargoStatus::PickedUp => note(&mut self.picked_up),
            CargoStatus::Delivered => {
                note(&mut self.picked_up);
                note(&mut self.delivered);
            }
            _ => {}
        }
    }

    /// Whether it was rolled and others of its shipment were not.
    pub(crate) fn is_apart(&self, journey: &Journey) -> bool {
        let is_rolled = |container: &Option<&String>| {
            journey
                .logged()
                .any(|report| report.kind() == StatusKind::Rolled && report.concerns(*container))
        };
        self.rolled.is_some() && !journey.units().iter().all(is_rolled)
    }

    /// Whether a report does not apply to this rolled container, because it is about the vessel that left without it.
    pub(crate) fn misses(&self, journey: &Journey, report: &Report) -> bool {
        use StatusKind::{Arrived, Departed, Discharged, Loaded};
        let Some(rolled) = self.rolled.as_ref().filter(|_| !report.is_on(self.conveyance.as_ref())) else {
            return false;
        };
        match report.kind() {
            // A report without a container is about those that sailed as booked.
            Departed | Arrived | Loaded | Discharged if report.container.is_none() && self.is_apart(journey) => true,
            Departed | Arrived => self.status == CargoStatus::Rolled && report.is_on(rolled.from.as_ref()),
            _ => false,
        }
    }
}

impl<'a> Walk<'a> {
    /// Infers from another container's departure or arrival, unless this one has its own report: on the same vessel it
    /// moves too, and if it waits at the place of departure it may have been left behind.
    fn see_other_container(&mut self, report: &'a Report) {
        let progress = &self.progress;
        let departs = report.kind() == StatusKind::Departed;
        if !(departs || report.kind() == StatusKind::Arrived) || self.journey.is_haulage(report) {
            return;
        }
        let is_own = |own: &Report| own.container == progress.container && own.is_like(&report.status);
        match progress.status {
            _ if self.reports.iter().any(is_own) => {}
            CargoStatus::OnBoard | CargoStatus::InTransit if report.is_on(progress.conveyance.as_ref()) => {
                self.take(report)
            }
            CargoStatus::GateIn | CargoStatus::AtTransshipment if departs && report.is_at(progress.place.as_ref()) => {
                self.left_behind.get_or_insert(report);
            }
            _ => {}
        }
    }

    fn take(&mut self, report: &Report) {
        let progress = &mut self.progress;
        let at = Some(report.status.at.clone());
        match report.kind() {
            StatusKind::Held if self.journey.is_hold_open(report) => {
                progress.holds.push(event_of(self.journey, report))
            }
            StatusKind::CarrierHeld => progress.holds.push(event_of(self.journey, report)),
            StatusKind::Released => {
                // "Hold removed" ends the line's hold if customs had none.
                let mut earlier = progress
                    .history
                    .iter()
                    .rev()
                    .skip(1)
                    .take_while(|event| event.kind != StatusKind::Released);
                let ends_any = report.status.text.as_deref().is_some_and(names_no_actor)
                    && earlier.all(|event| event.kind != StatusKind::Held);
                progress.holds.retain(|hold| match hold.kind {
                    StatusKind::Held => !report.status.releases(hold.text.as_ref()),
                    _ => !ends_any,
                });
            }
            StatusKind::CarrierReleased => progress.holds.retain(|hold| hold.kind != StatusKind::CarrierHeld),
            StatusKind::Booked if report.by_hand => self.board(report),
            StatusKind::Rolled => self.roll(report),
            StatusKind::EmptyReturned => self.return_empty(report),
            _ => self.advance(report),
        }
        // A railway lists the stations that a train passes.
        let is_passing = report.kind() == StatusKind::Other && report.is_actual() && self.journey.is_overland();
        let is_hold_or_release = match report.kind() {
            StatusKind::Held | StatusKind::Released => true,
            // A shipping line holds cargo at the port of discharge while it is still at sea.
            StatusKind::CarrierHeld | StatusKind::CarrierReleased => self.journey.is_overland(),
            _ => false,
        };
        // Under way, these reports tell where the container is without changing its status.
        if report.place().is_some()
            && (is_passing || is_hold_or_release)
            && (CargoStatus::InTransit..=CargoStatus::AtTransshipment).contains(&self.progress.status)
        {
            self.progress.place.clone_from(&report.status.place);
            self.progress.at = at;
        }
    }

    /// Takes over the vessel that a report names.
    fn board(&mut self, report: &Report) {
        if report.conveyance.is_some() {
            self.vessel_noted = report.noted;
            if !report.is_on(self.progress.conveyance.as_ref()) {
                self.progress.conveyance.clone_from(&report.conveyance);
            }
        }
    }

    /// Notes that the container has missed its vessel, and undoes its departure unless it has since travelled on.
    fn roll(&mut self, report: &Report) {
        let progress = &mut self.progress;
        // A rollover may name the old vessel or the new one. If it names the booked vessel, neither is known.
        let knows_vessels = !report.is_on(report.former.as_ref());
        progress.rolled = Some(Rollover {
            at: report.status.at.clone(),
            from: report.former.clone().filter(|_| knows_vessels),
            to: report.conveyance.clone().filter(|_| knows_vessels),
            is_open: true,
        });
        let open_leg = progress.legs.last().filter(|leg| leg.arrived.is_none());
        // A rollover that is reported after the container has boarded the new vessel, or arrived, undoes nothing.
        let is_aboard = knows_vessels && open_leg.is_some_and(|leg| report.is_on(leg.conveyance.as_ref()));
        if is_aboard || progress.status >= CargoStatus::Arrived {
            return;
        }
        progress
            .legs
            .pop_if(|leg| leg.arrived.is_none() && report.is_at(leg.from.as_ref()));
        progress.departed.take_if(|_| progress.legs.is_empty());
        progress.conveyance = report.conveyance.clone().filter(|_| knows_vessels);
        progress.place = report.status.place.clone().or_else(|| progress.place.take());
        progress.status = CargoStatus::Rolled;
        progress.at = Some(report.status.at.clone());
        self.vessel_noted = report.noted;
        self.left_behind = None;
    }

    /// An empty return ends the free time but leaves the status: a groupage container goes back before its cargo is
    /// delivered.
    fn return_empty(&mut self, report: &Report) {
        if self.section_of(report) > Section::Loading {
            self.progress
                .empty_returned
                .get_or_insert_with(|| report.status.at.clone());
            self.progress.back_in_terminal = None;
        }
    }

    /// The status from which a container is at the end of its route.
    fn end(&self) -> CargoStatus {
        if self.journey.has_on_carriage() {
            CargoStatus::AtDestination
        } else {
            CargoStatus::Arrived
        }
    }

    /// The part of the route in which a report lies. For a place off the route, the progress so far decides.
    fn section_of(&self, report: &Report) -> Section {
        use StatusKind::{Available, Departed, Discharged, GateIn, GateOut, Loaded};
        let journey = self.journey;
        let legs = journey.legs();
        let place = report.place();
        let has_left = self
            .progress
            .legs
            .iter()
            .any(|leg| leg.departed.is_some() || leg.arrived.is_some());
        let is_near = |port| place.is_none() || (!journey.is_overland() && is_same_country(place, port));
        journey.section_of(report).unwrap_or_else(|| match report.kind() {
            // A second loading is a transshipment.
            Loaded if place.is_none() && has_left && !journey.is_haulage(report) => Section::Between,
            // It still stands where it was discharged.
            _ if matches!(self.progress.status, CargoStatus::Discharged | CargoStatus::Available)
                && report.is_at(self.progress.place.as_ref()) =>
            {
                Section::Discharge
            }
            _ if self.progress.status >= CargoStatus::Arrived => place.map_or(Section::Discharge, |_| Section::Beyond),
            // A direct sailing has only one discharge.
            Discharged if place.is_none() && main_carriage(legs).len() == 1 => Section::Discharge,
            Available => Section::Discharge,
            // An unknown place in a port's country is taken for a terminal of that port.
            GateOut if has_left && is_near(port_of_discharge(legs)) => Section::Discharge,
            _ if !has_left && journey.is_haulage(report) => Section::Before,
            GateIn | GateOut | Loaded | Departed if !has_left && is_near(port_of_loading(legs)) => Section::Loading,
            _ => Section::Between,
        })
    }

    /// The status that a report gives the container; none if the report does not move it.
    fn status_after(&self, report: &Report, section: Section) -> Option<CargoStatus> {
        use Section::{Before, Between, Beyond, Discharge, Loading};
        use StatusKind::{Arrived, Available, Delivered, Departed, Discharged, GateIn, GateOut, Loaded, Transloaded};
        let journey = self.journey;
        let now = self.progress.status;
        let is_haulage = journey.is_haulage(report);
        let is_end = journey.is_destination(report.place());
        let is_waiting = now != CargoStatus::Rolled && self.progress.legs.is_empty();
        Some(match (report.kind(), section) {
            (StatusKind::EmptyPickedUp, _) if now == CargoStatus::Booked => CargoStatus::EmptyPickedUp,
            (StatusKind::Returned, _) => CargoStatus::Returned,
            // "Delivered" in the port means handed to the haulier, unless the route or the signed delivery ends there.
            (Delivered, Discharge) if !is_end && journey.delivery().is_none_or(|step| !step.is_told_by(report)) => {
                CargoStatus::PickedUp
            }
            (Delivered, _) => CargoStatus::Delivered,
            (Departed, Before) if is_waiting && !journey.movements.is_empty() => CargoStatus::InTransit,
            // The vessel arrives to load; the container has not moved.
            (Arrived, Loading) if report.mode == Some(Mode::Vessel) => return None,
            (GateIn | Arrived | Discharged, Before | Loading) if is_waiting => CargoStatus::GateIn,
            (_, Loading | Between) if is_haulage => return None,
            (Loaded, Loading | Between) => CargoStatus::OnBoard,
            (Departed, Loading | Between) => CargoStatus::InTransit,
            (Arrived | Discharged, Between)
                if now == CargoStatus::Rolled && report.is_at(self.progress.place.as_ref()) =>
            {
                now
            }
            (Arrived | Discharged | Transloaded, Between) => CargoStatus::AtTransshipment,
            // Haulage arriving in the port counts only if the route ends there and the ledger says that it has ended.
            (Arrived, Discharge) if !is_haulage || !journey.has_on_carriage() && journey.end().is_some() => {
                CargoStatus::Arrived
            }
            (Discharged, Discharge) => CargoStatus::Discharged,
            (Available, Discharge) => CargoStatus::Available,
            (Arrived | Discharged | GateIn | Available, Beyond) if is_end => CargoStatus::AtDestination,
            // The vessel sails on.
            (Departed, Discharge) if !is_haulage && !journey.is_overland() => return None,
            (GateOut | Loaded | Departed, Discharge | Beyond) | (Arrived | Discharged | GateIn, Beyond) => {
                CargoStatus::PickedUp
            }
            _ => return None,
        })
    }

    fn advance(&mut self, report: &Report) {
        let section = self.section_of(report);
        if section == Section::Discharge && self.progress.comes_back_with(self.journey, report) {
            self.progress.put_back(report);
            return;
        }
        let Some(status) = self.status_after(report, section) else {
            return;
        };
        let was_there = self.progress.status >= CargoStatus::Arrived;
        if was_there && status == CargoStatus::OnBoard && report.place().is_none() {
            // The discharge before it named no place either, and was a transshipment.
            self.progress.status = status;
            self.progress.arrived = None;
            self.progress.discharged = None;
            self.progress.reached_end = None;
        }
        // Only the main carriage, from port to port, makes legs and names the vessel.
        let is_carriage = (Section::Loading..=Section::Discharge).contains(&section)
            && (CargoStatus::OnBoard..=CargoStatus::Discharged).contains(&status);
        if is_carriage {
            self.board(report);
            self.extend_legs(report);
        }
        let is_arrival = matches!(
            report.kind(),
            StatusKind::Arrived | StatusKind::Discharged | StatusKind::Delivered
        );
        if is_arrival && status >= self.end() {
            self.progress.reached_end.get_or_insert(report.time());
        }
        let progress = &mut self.progress;
        let at = &report.status.at;
        if !was_there && !is_carriage && section == Section::Discharge && report.is_at(progress.place.as_ref()) {
            // What looked like a port on the way was that of discharge.
            progress.discharged.clone_from(&progress.at);
        }
        progress.note_milestone(status, section, at);
        if status >= CargoStatus::PickedUp {
            progress.back_in_terminal = None;
            progress.holds.retain(|hold| hold.kind != StatusKind::CarrierHeld);
        }
        // Terminals confirm a loading after the vessel has sailed.
        let is_late = (progress.status, status) == (CargoStatus::InTransit, CargoStatus::OnBoard)
            && report.is_at(progress.place.as_ref());
        // After the arrival a status never goes back, except that the later of a delivery and a return counts.
        let may_follow =
            progress.status < CargoStatus::Arrived || status >= progress.status.min(CargoStatus::Delivered);
        if may_follow && !is_late {
            progress.status = status;
            progress.place.clone_from(&report.status.place);
            progress.at = Some(at.clone());
        }
        self.left_behind = None;
    }

    /// Enters a loading, departure or arrival in the current leg, or begins a new leg with it.
    fn extend_legs(&mut self, report: &Report) {
        let legs = &mut self.progress.legs;
        let at = Some(report.status.at.clone());
        let place = &report.status.place;
        let begins = !matches!(report.kind(), StatusKind::Arrived | StatusKind::Discharged);
        let continues = legs.last().is_some_and(|leg| {
            if begins {
                leg.arrived.is_none() && (leg.from.is_none() || report.is_at(leg.from.as_ref()))
            } else {
                leg.arrived.is_none() || report.is_at(leg.to.as_ref())
            }
        });
        if !continues {
            let origin = port_of_loading(&self.journey.plan.legs).cloned();
            let from = legs.last_mut().map_or(origin, |last| {
                last.to = last.to.take().or_else(|| place.clone());
                last.to.clone()
            });
            legs.push(ContainerLeg {
                from: if begins { place.clone() } else { from },
                ..ContainerLeg::default()
            });
        }
        let Some(leg) = legs.last_mut() else { return };
        leg.conveyance = report.conveyance.clone().or_else(|| leg.conveyance.take());
        match report.kind() {
            StatusKind::Departed => leg.departed = at,
            _ if begins => leg.loaded = at,
            _ => (leg.to, leg.arrived) = (place.clone(), leg.arrived.take().or(at)),
        }
    }

    /// The wanted report of this container that was noted last, whatever time it states.
    fn newest(&self, is_wanted: impl Fn(&Report) -> bool) -> Option<&'a Report> {
        let own = self
            .journey
            .logged()
            .filter(|report| report.concerns(self.progress.container.as_ref()));
        own.filter(|report| is_wanted(report)).max_by_key(|report| report.noted)
    }

    /// Adds what no single report says: an inferred rollover, a loss, the current vessel, the ETAs and the legs ahead.
    fn finish(mut self) -> ContainerProgress {
        let journey = self.journey;
        if let Some(departure) = self.left_behind.filter(|_| journey.main_mode() == Mode::Vessel) {
            self.roll(&Report {
                former: departure.conveyance.clone(),
                ..Report::of(departure.status.clone())
            });
        }
        if journey.is_lost && self.progress.status < CargoStatus::Delivered {
            self.progress.status = CargoStatus::Lost;
            self.progress.back_in_terminal = None;
        }
        self.progress.is_at_end = self.progress.status >= self.end();
        let last_free_day = self.newest(|report| report.kind() == StatusKind::LastFreeDay);
        let named = self.newest(|report| report.conveyance.is_some() && !journey.is_haulage(report));
        let is_apart = self.progress.is_apart(journey);
        let progress = &mut self.progress;
        progress.last_free_day = last_free_day.map(|report| report.status.at.clone());
        progress.last_free_day_noted = last_free_day.and_then(|report| report.noted);
        if let [_, .., latest] = journey.conveyances.as_slice() {
            let assigned = &latest.name;
            // A vessel that a person has since entered in the plan counts, unless the reports already know it.
            let is_past =
                |report: &Report| report.is_actual() && report.is_on(assigned.as_ref()) || report.former == *assigned;
            if assigned.is_some()
                && !is_apart
                && Some(latest.noted) > self.vessel_noted
                && !self.reports.iter().any(is_past)
            {
                progress.conveyance.clone_from(assigned);
            }
        }
        if let Some(rolled) = &mut progress.rolled {
            let is_settled = journey
                .log
                .settled_rollovers
                .contains(&(progress.container.clone(), rolled.at.time));
            let mut moves = progress.legs.iter().flat_map(|leg| &leg.departed);
            let has_sailed = progress.status != CargoStatus::Rolled && moves.any(|at| at.time > rolled.at.time);
            // A rollover needs attention until somebody settles it, or the container sails or arrives.
            rolled.is_open = !is_settled && !has_sailed && progress.status < CargoStatus::Arrived;
            let is_new = |name: &String| rolled.from.as_ref().is_none_or(|from| !is_same_conveyance(from, name));
            rolled.to = rolled.to.clone().or_else(|| progress.conveyance.clone().filter(is_new));
        } else if progress.conveyance.is_none() {
            progress.conveyance = named.and_then(|report| report.conveyance.clone());
        }
        // Without a reported departure, the loading at the origin stands in for it once that leg is over.
        let first = progress
            .legs
            .first()
            .filter(|leg| leg.to.is_some() || progress.status >= CargoStatus::Arrived);
        let is_origin = |leg: &&ContainerLeg| {
            leg.from.is_none() || is_same_country(leg.from.as_ref(), port_of_loading(&journey.plan.legs))
        };
        progress.departed = progress
            .departed
            .take()
            .or_else(|| first.filter(is_origin)?.loaded.clone());
        self.add_etas(is_apart);
        self.add_legs_ahead();
        self.progress
    }

    fn add_etas(&mut self, is_apart: bool) {
        let journey = self.journey;
        // The ETA of the vessel that it missed is not its own.
        let roll =
            self.newest(|report| report.kind() == StatusKind::Rolled && self.progress.status == CargoStatus::Rolled);
        let progress = &mut self.progress;
        let since = roll.and_then(|roll| roll.noted);
        let is_plan_current = !is_apart && journey.eta_changes.last().map(|change| change.noted) >= since;
        let eta = |section| match journey.reported_eta(progress.container.as_ref(), section, is_apart) {
            Some(report) if report.noted >= since => Some(report.status.at.clone()),
            _ => journey.planned_eta(section).filter(|_| is_plan_current),
        };
        progress.eta = eta(Section::Discharge).filter(|_| progress.status < CargoStatus::Arrived);
        progress.final_eta = eta(Section::Beyond).filter(|_| progress.status < CargoStatus::AtDestination);
    }

    /// Continues its legs to the port of discharge as planned.
    fn add_legs_ahead(&mut self) {
        if self.progress.status >= CargoStatus::Arrived {
            return;
        }
        let planned = main_carriage(&self.journey.plan.legs);
        let mut legs = std::mem::take(&mut self.progress.legs);
        let reached = |place| {
            legs.iter()
                .flat_map(|leg| leg.from.iter().chain(&leg.to))
                .any(|known| formats::gazetteer::is_same_place(known, place))
        };
        let done = planned
            .iter()
            .rposition(|leg| reached(&leg.to))
            .map_or(0, |index| index + 1);
        let mut conveyance = self
            .progress
            .conveyance
            .clone()
            .filter(|_| self.progress.status != CargoStatus::AtTransshipment);
        for (index, next) in planned.iter().enumerate().skip(done) {
            let mut leg = legs.pop_if(|leg| leg.to.is_none()).unwrap_or_default();
            let from = leg
                .from
                .take()
                .or_else(|| legs.last()?.to.clone())
                .unwrap_or_else(|| next.from.clone());
            let estimate = |kind, place| {
                self.newest(|report| report.kind() == kind && report.is_at(Some(place)))
                    .map(|report| report.status.at.clone())
            };
            // The planned departure does not hold for a later vessel or another port.
            let departs = next
                .departs
                .filter(|_| self.progress.rolled.is_none() && from == next.from);
            leg.etd = estimate(StatusKind::Etd, &from).or_else(|| Some(times::at_place(departs?, &from)));
            leg.eta = if index + 1 == planned.len() {
                self.progress.eta.clone()
            } else {
                estimate(StatusKind::Eta, &next.to)
            };
            leg.conveyance = leg.conveyance.or(conveyance.take());
            legs.push(ContainerLeg {
                from: Some(from),
                to: Some(next.to.clone()),
                ..leg
            });
        }
        self.progress.legs = legs;
    }
}
