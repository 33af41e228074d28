//! Finds the main carriage of a shipment's route, and says in which part of the route a report lies.

use super::Journey;
use super::log::Report;
use formats::gazetteer::is_same_place;
use formats::status_words::PlaceRole;
use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};

/// A part of the route: before, at or between the ports of loading and discharge, or beyond them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Section {
    Before,
    Loading,
    Between,
    Discharge,
    Beyond,
}

/// The legs from the port of loading to the port of discharge; likewise for airports and rail terminals. Sea goes
/// before air, and air before rail. A route with none of them is main carriage as a whole.
pub fn main_carriage(legs: &[Leg]) -> &[Leg] {
    let by = |mode: Mode| {
        let is_by = |leg: &Leg| leg.mode == mode;
        legs.get(legs.iter().position(is_by)?..=legs.iter().rposition(is_by)?)
    };
    [Mode::Vessel, Mode::Air, Mode::Rail]
        .into_iter()
        .find_map(by)
        .unwrap_or(legs)
}

pub fn port_of_loading(legs: &[Leg]) -> Option<&Place> {
    main_carriage(legs).first().map(|leg| &leg.from)
}

pub fn port_of_discharge(legs: &[Leg]) -> Option<&Place> {
    main_carriage(legs).last().map(|leg| &leg.to)
}

pub(crate) fn is_same_country(left: Option<&Place>, right: Option<&Place>) -> bool {
    let places = left.zip(right);
    places.is_some_and(|(left, right)| left.country.is_some() && left.country == right.country)
}

impl Journey {
    pub(crate) fn main_mode(&self) -> Mode {
        main_carriage(&self.plan.legs)
            .first()
            .map_or(Mode::Truck, |leg| leg.mode)
    }

    pub(crate) fn is_overland(&self) -> bool {
        !matches!(self.main_mode(), Mode::Vessel | Mode::Air)
    }

    /// Whether the route goes on after the port of discharge.
    pub(crate) fn has_on_carriage(&self) -> bool {
        !self.is_destination(port_of_discharge(self.legs()))
    }

    /// Whether a report is of a truck, train or barge that only serves the main carriage.
    pub(crate) fn is_haulage(&self, report: &Report) -> bool {
        let is_planned = |mode| main_carriage(&self.plan.legs).iter().any(|leg| leg.mode == mode);
        report.mode.is_some_and(|mode| match mode {
            _ if is_planned(mode) => false,
            Mode::Truck => true,
            // These feed a port or airport, but on an overland route they carry the cargo itself.
            Mode::Rail | Mode::Barge => !self.is_overland(),
            Mode::Vessel | Mode::Air => false,
        })
    }

    /// Where on the route a report lies. None if its place is off the route and the source gives the place no role.
    pub(crate) fn section_of(&self, report: &Report) -> Option<Section> {
        let legs = self.legs();
        let stops = self.stops();
        let index =
            |place: Option<&Place>| place.and_then(|place| stops.iter().position(|stop| is_same_place(stop, place)));
        let loading = index(port_of_loading(legs));
        let discharge = index(port_of_discharge(legs));
        Some(match index(report.place()) {
            None => match report.role? {
                PlaceRole::Loading => Section::Loading,
                PlaceRole::Transshipment => Section::Between,
                PlaceRole::Discharge => Section::Discharge,
                PlaceRole::Final => Section::Beyond,
            },
            here if here < loading => Section::Before,
            here if here == loading => Section::Loading,
            here if here < discharge => Section::Between,
            here if here == discharge => Section::Discharge,
            _ => Section::Beyond,
        })
    }
}
