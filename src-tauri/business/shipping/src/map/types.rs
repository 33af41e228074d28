//! Types of the map of all open shipments.

use serde::Serialize;
use systems::shared::goods::{Mode, Place};
use systems::view::Row;
use ts_rs::TS;

/// Our open shipments and where they are.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShipmentMap {
    /// The places that the shipments refer to by index, each with coordinates.
    pub places: Vec<Place>,
    /// The most recently changed first.
    pub shipments: Vec<MappedShipment>,
    /// How many match, on all pages.
    pub total: u32,
    /// How many open shipments contain the text.
    pub open: u32,
    /// How many of those are late, expected late or held.
    pub late: u32,
}

/// An open shipment on the map.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MappedShipment {
    /// Its row in the list.
    pub row: Row,
    /// Status, vessel and ETA as on the board.
    #[ts(optional)]
    pub lines: Option<Vec<workspace::query::freight_types::CargoLine>>,
    /// The last reported place that has coordinates, or else the origin; null if that has none either.
    pub at: Option<u32>,
    /// The planned stops still to reach, as far as they have coordinates.
    pub ahead: Vec<MappedStop>,
    /// When it left `at`, if it is under way from there.
    pub departed: Option<String>,
}

/// A stop that a shipment has yet to reach.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MappedStop {
    /// Where.
    pub place: u32,
    /// How it gets there.
    pub mode: Mode,
    /// When it is expected there.
    pub arrives: Option<String>,
}
