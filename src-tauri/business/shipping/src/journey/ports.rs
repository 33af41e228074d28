//! Finds the port of discharge: where a vessel last discharged the cargo. All carriage from there is on-carriage.

use super::Journey;
use super::log::Report;
use super::route::{is_same_country, port_of_discharge, port_of_loading};
use super::types::ShipmentStatus;
use base::sort::IndirectSort;
use formats::gazetteer::is_seaport;
use formats::status_words::{PlaceRole, StatusKind};
use std::borrow::Cow;
use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};

impl Journey {
    /// The planned route, through the port at which the cargo was discharged.
    pub(crate) fn legs(&self) -> &[Leg] {
        self.reported_legs.as_deref().unwrap_or(&self.plan.legs)
    }

    /// Whether the plan's main carriage ends at the destination, so that it names no port besides.
    pub(crate) fn is_planned_direct(&self) -> bool {
        self.is_destination(port_of_discharge(&self.plan.legs))
    }

    /// The planned port of discharge; none if the plan names only a destination that is no seaport.
    pub(crate) fn booked_port(&self) -> Option<&Place> {
        let may_lie_inland = self.main_mode() == Mode::Vessel && self.is_planned_direct();
        port_of_discharge(&self.plan.legs).filter(|port| !may_lie_inland || is_seaport(port))
    }

    /// Routes the shipment through the port of its first container that was discharged elsewhere than planned.
    pub(crate) fn find_port(&mut self) {
        self.reported_legs = self.units().into_iter().find_map(|unit| self.legs_of(unit));
    }

    /// The journey through a container's own port.
    pub(crate) fn of_container(&self, container: Option<&String>) -> Cow<'_, Self> {
        let reported_legs = self.legs_of(container);
        if reported_legs == self.reported_legs {
            return Cow::Borrowed(self);
        }
        Cow::Owned(Self {
            reported_legs,
            ..self.clone()
        })
    }

    /// Whether an event lies on the way from the port of discharge to a destination inland.
    pub(crate) fn is_after_discharge(&self, status: &ShipmentStatus) -> bool {
        let port = port_of_discharge(self.legs());
        let is_landing = |known: &Report| {
            matches!(known.kind(), StatusKind::Arrived | StatusKind::Discharged)
                && known.is_at(port)
                && known.time() < status.at.time
        };
        !self.is_overland()
            && self.has_on_carriage()
            && self.is_in_country_of_end(&Report::of(status.clone()))
            && self.reports().iter().any(is_landing)
    }

    /// The route through the unplanned port at which a container was discharged; none while the plan holds.
    fn legs_of(&self, container: Option<&String>) -> Option<Vec<Leg>> {
        let port = self.unplanned_port(container)?;
        let mut legs = self.plan.legs.clone();
        let last = legs.iter().rposition(|leg| leg.mode == Mode::Vessel)?;
        // The plan ended with the vessel, so a truck is assumed from the new port, and takes over the planned arrival.
        if last + 1 == legs.len() {
            let on_carriage = Leg {
                mode: Mode::Truck,
                departs: None,
                ..legs[last].clone()
            };
            legs[last].arrives = None;
            legs.push(on_carriage);
        }
        legs[last].to = port.clone();
        legs[last + 1].from = port.clone();
        Some(legs)
    }

    /// The port of discharge, if the plan does not have it. A discharge outside the destination's country counts as a
    /// transshipment, unless the source says otherwise or the cargo goes on by land. A place without a code is ignored,
    /// since it may be a terminal of the planned port.
    fn unplanned_port(&self, container: Option<&String>) -> Option<&Place> {
        if self.main_mode() != Mode::Vessel {
            return None;
        }
        let (discharge, has_gone_by_land) = self.last_discharge(container)?;
        let legs = &self.plan.legs;
        let is_last = match discharge.role {
            Some(role) => role == PlaceRole::Discharge,
            None => has_gone_by_land || self.is_in_country_of_end(discharge),
        };
        // A discharge in the country of loading does not end the voyage.
        let is_planned = legs.iter().any(|leg| discharge.is_at(Some(&leg.to)))
            || is_same_country(discharge.place(), port_of_loading(legs));
        let port = discharge.place().filter(|place| place.locode.is_some());
        port.filter(|_| is_last && !is_planned)
    }

    fn is_in_country_of_end(&self, report: &Report) -> bool {
        let legs = &self.plan.legs;
        let ends = [port_of_discharge(legs), legs.last().map(|leg| &leg.to)];
        ends.into_iter().any(|end| is_same_country(report.place(), end))
    }

    /// The discharge from a vessel that no loading on another has followed, and whether the cargo has left it by land.
    fn last_discharge(&self, container: Option<&String>) -> Option<(&Report, bool)> {
        use StatusKind::{Available, Discharged, EmptyReturned, GateOut, Loaded, Rolled, Transloaded};
        let mut reports = Vec::from_iter(self.logged().filter(|report| report.concerns(container)));
        // At the same moment the discharge comes first, so that a loading or gate-out follows it.
        reports.order_by_key(|report| (report.time(), report.kind() != Discharged));
        let mut last: Option<(&Report, bool)> = None;
        for report in reports.into_iter().filter(|report| report.is_actual()) {
            let is_on_land = self.is_haulage(report) || matches!(report.kind(), Available | GateOut | EmptyReturned);
            last = match (last, report.kind()) {
                // The first event on land shows that the cargo has left by land, if that event is at the port, or the
                // port is in the destination's country.
                (Some((discharge, false)), _) if is_on_land => Some((
                    discharge,
                    report.is_at(discharge.place()) || self.is_in_country_of_end(discharge),
                )),
                _ if is_on_land => last,
                // Sources seldom say from what they unload at an inland terminal.
                (Some((_, true)), Discharged) if report.mode.is_none() => last,
                (_, Discharged) if report.place().is_some() => Some((report, false)),
                // The cargo goes on by sea from there, so the discharge was a transshipment.
                (Some((discharge, _)), Loaded | Transloaded | Rolled)
                    if report.place().is_none() || report.is_at(discharge.place()) =>
                {
                    None
                }
                _ => last,
            };
        }
        last
    }
}
