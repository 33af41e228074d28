//! The kinds of status, and the roles of their places.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// What a source reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum StatusKind {
    /// Left a place.
    Departed,
    /// Reached a place.
    Arrived,
    /// Reached the consignee.
    Delivered,
    /// An estimated arrival.
    Eta,
    /// Stopped by an authority.
    Held,
    /// Released by an authority.
    Released,
    /// Packed into its container.
    Packed,
    /// Loaded on a train or vessel.
    Loaded,
    /// Taken off a train or vessel.
    Discharged,
    /// Entered a terminal.
    GateIn,
    /// Left a terminal.
    GateOut,
    /// Moved to another train or vessel, as at a change of gauge.
    Transloaded,
    /// The carrier confirmed the booking.
    Booked,
    /// The empty container was handed to the shipper.
    EmptyPickedUp,
    /// The empty container is back with the carrier.
    EmptyReturned,
    /// Left behind for a later vessel, train or flight.
    Rolled,
    /// Stopped by the carrier or the terminal, as for unpaid freight.
    CarrierHeld,
    /// Released by the carrier or the terminal. This ends no hold of an authority.
    CarrierReleased,
    /// Ready to be picked up.
    Available,
    /// The last day without demurrage.
    LastFreeDay,
    /// An estimated departure.
    Etd,
    /// Sent back instead of delivered.
    Returned,
    /// Anything else; its text says what.
    #[default]
    Other,
}

impl StatusKind {
    /// Whether its time says when something is due, not when it happened.
    pub const fn is_forecast(self) -> bool {
        matches!(self, Self::Eta | Self::Etd | Self::LastFreeDay)
    }
}

/// What a place is on the route, as the source states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PlaceRole {
    /// The port of loading.
    Loading,
    /// A port at which the cargo changes vessels.
    Transshipment,
    /// The port of discharge.
    Discharge,
    /// The final destination.
    Final,
}
