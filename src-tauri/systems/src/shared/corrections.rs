//! The corrected history: records with their authors' corrections of place and time, without those that did not occur.
//!
//! Timelines and evidence show records as they were signed. A lot's corrected quantity is in its state.

use super::goods::{EventTime, Place};
use crate::Payload;
use crate::supply_chain::records::CorrectionReason;
use ledger::Hash;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The sum of the corrections of one record.
#[derive(Debug, Default)]
struct Correction {
    is_undone: bool,
    place: Option<Place>,
    at: Option<EventTime>,
}

/// Corrections by the id of the corrected record.
#[derive(Debug, Default)]
pub struct Corrections(BTreeMap<Hash, Correction>);

impl Corrections {
    /// Collects the corrections among these bodies, which are oldest first.
    pub fn among<'a>(history: impl IntoIterator<Item = &'a Payload>) -> Self {
        let mut all = Self::default();
        for payload in history {
            let (record, reason, place, at) = match payload {
                Payload::GoodsCorrected(body) => (body.record, body.reason, &body.place, &body.at),
                Payload::ShipmentCorrected(body) => (body.record, body.reason, &body.place, &body.at),
                _ => continue,
            };
            let sum = all.0.entry(record).or_default();
            sum.is_undone |= reason == CorrectionReason::DidNotOccur;
            sum.place = place.clone().or(sum.place.take());
            sum.at = at.clone().or(sum.at.take());
        }
        all
    }

    /// Whether a record has a correction.
    #[must_use]
    pub fn concern(&self, record: &Hash) -> bool {
        self.0.contains_key(record)
    }

    /// The corrected place and time of a record that states these, even if it is undone.
    #[must_use]
    pub fn place_and_time(&self, record: &Hash, place: &Place, at: &EventTime) -> (Place, EventTime) {
        let sum = self.0.get(record);
        (
            sum.and_then(|sum| sum.place.as_ref()).unwrap_or(place).clone(),
            sum.and_then(|sum| sum.at.as_ref()).unwrap_or(at).clone(),
        )
    }

    /// The corrected body of a record; `None` if it did not occur.
    #[must_use]
    pub fn apply<'a>(&self, record: &Hash, payload: &'a Payload) -> Option<Cow<'a, Payload>> {
        let Some(sum) = self.0.get(record) else {
            return Some(Cow::Borrowed(payload));
        };
        let mut corrected = payload.clone();
        let (place, at) = match &mut corrected {
            // Voiding an output leaves the other outputs, and the inputs stay used.
            Payload::Processed(body) => (&mut body.place, &mut body.at),
            _ if sum.is_undone => return None,
            Payload::LotMade(body) => (&mut body.place, &mut body.at),
            Payload::SerialMade(body) => (&mut body.place, &mut body.at),
            Payload::Packed(body) => (&mut body.place, &mut body.at),
            Payload::Departed(body) => (&mut body.place, &mut body.at),
            Payload::Arrived(body) => (&mut body.place, &mut body.at),
            Payload::Delivered(body) => (&mut body.place, &mut body.at),
            Payload::Inspected(body) => {
                body.place = sum.place.clone().or(body.place.take());
                body.at = sum.at.as_ref().unwrap_or(&body.at).clone();
                return Some(Cow::Owned(corrected));
            }
            _ => return Some(Cow::Borrowed(payload)),
        };
        (*place, *at) = self.place_and_time(record, place, at);
        Some(Cow::Owned(corrected))
    }
}
