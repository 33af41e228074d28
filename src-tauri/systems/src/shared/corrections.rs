//! The corrected history: records with their authors' corrections of place and time, without those that did not occur.
//!
//! Timelines and evidence show records as they were signed. A lot's corrected quantity is in its state.

use super::goods::{EventTime, PartyRef, Place};
use super::void::voided_by;
use crate::Payload;
use crate::supply_chain::making::Making;
use crate::supply_chain::records::CorrectionReason;
use ledger::{Hash, Record, Subject};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// The ids of the voids among a subject's records and of their originals, which together count as nothing. The record
/// that created the subject stays, with its void, so that the subject can be shown as cancelled. So does a void whose
/// original is not among them. Of a subject that was created again, all earlier records are included.
pub fn void_pairs<'a>(subject: &Subject, history: impl Iterator<Item = &'a Record> + Clone) -> BTreeSet<Hash> {
    let voids = history.clone().filter_map(|record| Some((voided_by(record)?, record)));
    let voids: BTreeMap<Hash, &Record> = voids.collect();
    let ends_subject = |record: &Record| {
        let payload = Payload::parse(record.kind(), record.body_json()).ok();
        let void = payload.as_ref().and_then(Payload::void);
        void.is_some_and(|void| void.ends(record.party(), subject))
    };
    let mut former = Vec::new();
    if voids.values().copied().any(ends_subject) {
        former.extend(history.clone());
        former.truncate(former.iter().rposition(|record| creates(record, subject)).unwrap_or(0));
        if matches!(subject.type_name(), "lot" | "item") {
            // Goods keep their recalls, inspections and series.
            former.retain(|record| creates(record, subject) || ends_subject(record));
        }
    }
    let pairs = history.filter_map(|original| {
        let void = voids.get(&original.id())?;
        (void.party() == original.party() && !ends_subject(void)).then(|| [original.id(), void.id()])
    });
    pairs.flatten().chain(former.into_iter().map(Record::id)).collect()
}

/// Whether a record creates this subject.
#[must_use]
pub fn creates(record: &Record, subject: &Subject) -> bool {
    Payload::parse(record.kind(), record.body_json()).is_ok_and(|payload| payload.creates(record.party(), subject))
}

/// The sum of the corrections of one record.
#[derive(Debug, Default)]
struct Correction {
    is_void: bool,
    is_undone: bool,
    place: Option<Place>,
    at: Option<EventTime>,
    /// Whether `at` is the time of a count.
    is_counted: bool,
    origin: Option<String>,
    /// `Some(None)` if the owner made it after all.
    maker: Option<Option<PartyRef>>,
}

/// Corrections by the id of the corrected record.
#[derive(Debug, Default)]
pub struct Corrections(BTreeMap<Hash, Correction>);

impl Corrections {
    /// Collects the corrections among these bodies, which are oldest first.
    pub fn among<'a>(history: impl IntoIterator<Item = &'a Payload>) -> Self {
        let mut all = Self::default();
        for payload in history {
            if let Some(void) = payload.void() {
                all.0.entry(void.record).or_default().is_void = true;
            }
            let (record, reason, place, at) = match payload {
                Payload::GoodsCorrected(body) => (body.record, body.reason, &body.place, &body.at),
                Payload::ShipmentCorrected(body) => (body.record, body.reason, &body.place, &body.at),
                _ => continue,
            };
            let sum = all.0.entry(record).or_default();
            sum.is_undone |= reason == CorrectionReason::DidNotOccur;
            sum.place = place.clone().or(sum.place.take());
            sum.at = at.clone().or(sum.at.take());
            if let Payload::GoodsCorrected(body) = payload {
                sum.at = body.counted.clone().or(sum.at.take());
                sum.is_counted = body.counted.is_some() || (sum.is_counted && body.at.is_none());
                let owner = body.about.owner().map(PartyRef::Party);
                sum.origin = body.origin.clone().or(sum.origin.take());
                if body.maker.is_some() {
                    sum.maker = Some(body.maker.clone().filter(|_| body.maker != owner));
                }
            }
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

    /// The corrected members of a record that makes goods, even if it is undone. [`Making::of`] says what they mean.
    #[must_use]
    pub fn making(&self, record: &Hash, payload: &Payload) -> Option<Making> {
        let mut making = Making::in_record(payload)?;
        if let Some(sum) = self.0.get(record) {
            making.place = sum.place.clone().or(making.place);
            if let Some(at) = &sum.at {
                making.booked = at.clone();
                making.is_dated = !sum.is_counted;
            }
        }
        Some(making)
    }

    /// The corrected maker of the lot that a record made, if it names one.
    #[must_use]
    pub fn maker(&self, record: &Hash, payload: &Payload) -> Option<PartyRef> {
        let Payload::LotMade(made) = payload else { return None };
        let corrected = self.0.get(record).and_then(|sum| sum.maker.as_ref());
        corrected.unwrap_or(&made.maker).clone()
    }

    /// The corrected body of a record; `None` if it did not occur.
    #[must_use]
    pub fn apply<'a>(&self, record: &Hash, payload: &'a Payload) -> Option<Cow<'a, Payload>> {
        let Some(sum) = self.0.get(record) else {
            return Some(Cow::Borrowed(payload));
        };
        let mut corrected = payload.clone();
        let (place, at) = match &mut corrected {
            _ if sum.is_void => return None,
            // Voiding an output leaves the other outputs, and the inputs stay used.
            Payload::Processed(body) => (&mut body.place, &mut body.at),
            _ if sum.is_undone => return None,
            Payload::LotMade(body) => {
                body.origin = sum.origin.as_ref().unwrap_or(&body.origin).clone();
                body.maker = self.maker(record, payload);
                let making = self.making(record, payload)?;
                (body.at, body.counted, body.place) = (making.at(), making.counted(), making.place);
                return Some(Cow::Owned(corrected));
            }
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
