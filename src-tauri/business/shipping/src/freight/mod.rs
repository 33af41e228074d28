//! Sea and air freight: the ports of a route, sealed numbers, free time, and what lists show of containers.

pub mod calls;
pub(crate) mod derive;
pub mod facts;
mod free_time;
pub(crate) mod numbers;

use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};

/// The legs from the port of loading to the port of discharge; likewise for airports and rail terminals.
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
