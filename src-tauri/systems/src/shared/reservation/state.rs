//! The state of a reservation, and the links of a shipment or lot with its reservations replaced by their goods.

use super::Reservation;
use crate::RowStatus;
use crate::logistics::records::count_packages;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Amounts that are taken from their lots for a packing or processing: `reservation:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReservationState {
    /// For each lot and item among `links`, in that order: how much it holds, in millionths of the unit.
    pub amounts: Vec<i64>,
    /// The hash of its body.
    pub body: Hash,
    /// The record that bound it.
    pub closed: Option<Hash>,
    /// The record that made it.
    pub founded: Hash,
    /// Its goods. The first reservation of a closed packing also links to the others and to the earlier packing's.
    pub links: Vec<Subject>,
    /// The mass of its inputs.
    pub milligrams: Option<i64>,
    /// The number of its packages.
    pub packages: u32,
    /// Whether its amounts were given back.
    pub released: bool,
    /// The shipment of a packing; the outputs of a processing, once it is closed.
    pub targets: Vec<Subject>,
    /// The time of the packing or processing.
    pub time: Time,
}

/// Whether a subject is a reservation.
#[must_use]
pub fn is_reservation(subject: &Subject) -> bool {
    type_of(subject) == "reservation"
}

impl ReservationState {
    fn from_record(meta: &RecordMeta<'_>, record: &Reservation) -> Self {
        let mut held: BTreeMap<&Subject, i64> = BTreeMap::new();
        for one in record.uses() {
            let sum = held.entry(one.goods).or_default();
            *sum = sum.saturating_add(one.amount).min(crate::shared::check::MAX_MILLIONTHS);
        }
        Self {
            amounts: held.values().copied().collect(),
            body: record.hash(),
            closed: None,
            founded: meta.id,
            links: held.into_keys().cloned().collect(),
            milligrams: record.milligrams,
            packages: count_packages(&record.packages),
            released: false,
            targets: record.shipment.iter().cloned().collect(),
            time: record.time,
        }
    }

    /// Its lots and items, sorted.
    pub fn goods(&self) -> impl Iterator<Item = &Subject> {
        self.links.iter().filter(|link| !is_reservation(link))
    }

    /// Whether it is neither bound nor released.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.closed.is_none() && !self.released
    }

    /// `open`, `closed` or `released`.
    #[must_use]
    pub const fn status(&self) -> RowStatus {
        match (self.closed.is_some(), self.released) {
            (true, _) => RowStatus::Closed,
            (false, true) => RowStatus::Released,
            (false, false) => RowStatus::Open,
        }
    }
}

impl SubjectState for ReservationState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let record = payload.reservation().filter(|_| is_reservation(subject))?;
        Some(Self::from_record(meta, record))
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::Packed(record) => {
                next.closed = Some(meta.id);
                let reserved = record.reserved.iter();
                for reserved in reserved.filter(|reserved| reserved.reservations.first() == Some(subject)) {
                    for other in reserved.reservations.iter().skip(1).chain(&reserved.after) {
                        insert_link(&mut next.links, other.clone());
                    }
                }
            }
            Payload::Processed(record) => {
                next.closed = Some(meta.id);
                let outputs = record.outputs.iter();
                let lots = outputs.filter_map(|output| Subject::owned("lot", meta.party, &output.number).ok());
                next.targets = lots.collect();
            }
            // It is open again, to be released.
            _ if payload.void().is_some() => {
                next.closed = None;
                next.links.retain(|link| !is_reservation(link));
                next.targets.retain(|target| type_of(target) == "shipment");
            }
            _ => next.released |= payload.release().is_some(),
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn amount_held(&self, goods: &Subject) -> Option<i64> {
        let index = ReservationState::goods(self).position(|held| held == goods)?;
        self.amounts.get(index).copied()
    }
}

/// The links of a state, followed through reservations.
#[derive(Debug, Default)]
pub struct Expanded {
    /// The links with each reservation replaced by its goods; sorted.
    pub links: Vec<Subject>,
    pub reservations: BTreeMap<Subject, Arc<State>>,
    /// Whether one of them could not be looked up, so that goods are missing.
    pub is_incomplete: bool,
}

/// Follows the links of a state through reservations.
///
/// # Errors
/// That of `lookup`.
pub fn expand<E>(
    state: &State,
    mut lookup: impl FnMut(&Subject) -> Result<Option<Arc<State>>, E>,
) -> Result<Expanded, E> {
    let mut open = state.links();
    let mut links = BTreeSet::new();
    let mut found = Expanded::default();
    while let Some(link) = open.pop() {
        if !is_reservation(&link) {
            links.insert(link);
        } else if !found.reservations.contains_key(&link) {
            let Some(reservation) = lookup(&link)? else {
                found.is_incomplete = true;
                continue;
            };
            open.extend(reservation.links());
            found.reservations.insert(link, reservation);
        }
    }
    found.links = links.into_iter().collect();
    Ok(found)
}
