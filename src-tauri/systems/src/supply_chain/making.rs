//! When and where a lot or item was made, if anybody has said.
//!
//! Of goods that were found in stock or received, often nobody knows. From rule set 6 on the lot's record then leaves the
//! day or place out. Earlier records had to have both, and a publication marks those that tell of a count instead.

use crate::Payload;
use crate::shared::corrections::Corrections;
use crate::shared::goods::{EventTime, Place};
use ledger::Hash;
use serde_json::Value;

/// The topic of the publication `{day, place}` that marks the members of a lot's record that nobody has stated.
pub const STOCKTAKING_TOPIC: &str = "stocktaking";

/// What is known of the making of a lot or item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Making {
    /// When the goods entered the books: when they were made, or else when they were counted or received.
    pub booked: EventTime,
    /// Whether `booked` is the time of their making.
    pub is_dated: bool,
    /// Where they were made.
    pub place: Option<Place>,
}

impl Making {
    /// The making that a record states, after the corrections and the mark in `history`, which is oldest first. None if
    /// the record makes no goods.
    pub fn of<'a>(
        record: &Hash,
        payload: &Payload,
        history: impl Iterator<Item = &'a Payload> + Clone,
    ) -> Option<Self> {
        let making = Corrections::among(history.clone()).making(record, payload)?;
        let marks = history.filter_map(|payload| match payload {
            Payload::Published(published) if published.topic == STOCKTAKING_TOPIC => Some(&published.value),
            _ => None,
        });
        let (is_day_unstated, is_place_unstated) = marks.last().map(read_mark).unwrap_or_default();
        Some(Self {
            is_dated: making.is_dated && !is_day_unstated,
            place: making.place.filter(|_| !is_place_unstated),
            booked: making.booked,
        })
    }

    /// The members of a record as they were signed.
    pub(crate) fn in_record(payload: &Payload) -> Option<Self> {
        let (booked, is_dated, place) = match payload {
            Payload::LotMade(made) => (made.booked()?, made.at.is_some(), made.place.as_ref()),
            Payload::Processed(step) => (&step.at, true, Some(&step.place)),
            Payload::SerialMade(made) => (&made.at, true, Some(&made.place)),
            _ => return None,
        };
        Some(Self {
            booked: booked.clone(),
            is_dated,
            place: place.cloned(),
        })
    }

    /// When the goods were made.
    #[must_use]
    pub fn at(&self) -> Option<EventTime> {
        self.is_dated.then(|| self.booked.clone())
    }

    /// When they were counted or received, if nobody knows when they were made.
    #[must_use]
    pub fn counted(&self) -> Option<EventTime> {
        (!self.is_dated).then(|| self.booked.clone())
    }
}

/// Whether a mark says that the day, and the place, are unstated.
pub(crate) fn read_mark(value: &Value) -> (bool, bool) {
    (value["day"] == true, value["place"] == true)
}
