//! The movements that a void or correction cites, from rule set 4 on (protocol section 44).
//!
//! Orders and contracts keep only the first report of an arrival, and cannot read the shipment. The record that takes
//! this report away therefore repeats those that count in its place.

use super::{Arrived, Delivered, Departed};
use crate::Payload;
use crate::shared::check;
use crate::shared::context::Result;
use crate::shared::goods::Place;
use ledger::{Hash, Party, Record, Time};
use serde::{Deserialize, Serialize};

/// Movements retained in a shipment's state; only these can be corrected or cited.
pub(crate) const MAX_MOVEMENTS: usize = 8;

/// A departure, arrival or delivery that its shipment still lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CitedMovement {
    /// RecordId.
    pub record: Hash,
    /// Its author.
    pub party: Party,
    pub delivery: bool,
    /// Its place, as signed.
    pub place: Place,
    /// Its time, as corrected so far.
    pub time: Time,
}

impl CitedMovement {
    /// Cites a record with the time that its shipment lists; none unless it is a departure, arrival or delivery.
    ///
    /// # Errors
    /// If its body cannot be parsed.
    pub fn of(record: &Record, time: Time) -> Result<Option<Self>> {
        let payload = Payload::parse(record.kind(), record.body_json())?;
        Ok(place_of_movement(&payload).map(|place| Self {
            record: record.id(),
            party: *record.party(),
            delivery: matches!(payload, Payload::Delivered(_)),
            place: place.clone(),
            time,
        }))
    }
}

/// The place of a departure, arrival or delivery.
#[must_use]
pub const fn place_of_movement(payload: &Payload) -> Option<&Place> {
    match payload {
        Payload::Departed(Departed { place, .. })
        | Payload::Arrived(Arrived { place, .. })
        | Payload::Delivered(Delivered { place, .. }) => Some(place),
        _ => None,
    }
}

/// The member `cites` of a void or correction.
#[must_use]
pub fn cited_by(payload: &Payload) -> Option<&[CitedMovement]> {
    match payload {
        Payload::ShipmentCorrected(corrected) => corrected.cites.as_deref(),
        _ => payload.void()?.cites.as_deref(),
    }
}

pub(crate) fn validate_cited(cites: Option<&[CitedMovement]>) -> Result<()> {
    let Some(cites) = cites else { return Ok(()) };
    check::list(cites, 1, MAX_MOVEMENTS, "cites")?;
    cites.iter().try_for_each(|cited| check::place(&cited.place, "cites"))
}
