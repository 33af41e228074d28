//! Keeps what completed trips took as series in the read model, one for each question that an estimate can ask. The
//! latest comparable trips are thus read directly, however many others have arrived since.

use super::borders::is_border;
use super::journey::{Journey, Lane, Milestone, PlanKind};
use super::types::EstimateMethod;
use base::error::{Result, UserError};
use ledger::{Hash, Time};
use node::model::ReadModel;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use systems::shared::goods::Mode;
use workspace::read_model::Role;

/// Our completed trips by series. The rank is [`trip_rank`], and the data an [`Observation`].
pub(super) const OBSERVED: Role = Role::new("trip-observed", &["shipment"]);
/// Only the latest trips of a series count, since lanes change.
pub(super) const SAMPLE_TRIPS: u32 = 60;
/// The groups of trips whose delays are compared, the narrowest first.
pub(super) const PLAN_METHODS: [EstimateMethod; 3] =
    [EstimateMethod::Lane, EstimateMethod::Country, EstimateMethod::Mode];

/// A duration in milliseconds and, for the transit from an arrival, the part of it after the departure from there.
pub(super) type Observation = (i64, Option<i64>);

/// The time from a movement to the destination.
pub(super) fn transit_series(lane: &Lane, from: &Milestone) -> String {
    let event = if from.is_departure { "departed" } else { "arrived" };
    format!("{:?} {event} {:?} {:?}", lane.mode, from.place, lane.destination)
}

/// The time from a planned arrival to the actual one. None for a country that is not known.
pub(super) fn delay_series(lane: &Lane, kind: PlanKind, method: EstimateMethod) -> Option<String> {
    let group = match method {
        EstimateMethod::Lane => format!("{:?} {:?}", lane.origin, lane.destination),
        EstimateMethod::Country => lane.country.clone()?,
        _ => String::new(),
    };
    Some(format!("{:?} {kind:?} {group}", lane.mode))
}

/// The time from the arrival at a border station to the departure.
pub(super) fn stay_series(mode: Mode, station: &str) -> String {
    format!("{mode:?} stayed {station}")
}

/// Puts the latest start first. Shipments that set out together on one lane have the same rank and count once: 41
/// containers on a train are a single observation.
pub(super) fn trip_rank(trip: &Journey, arrived: Time) -> i64 {
    let start = trip.milestones.first().map_or(arrived, |first| first.time);
    let [high, low, ..] = Hash::of_parts(&[trip.lane.origin.as_bytes(), b"\0", trip.lane.destination.as_bytes()]).0;
    // A time takes 48 bits, which leaves 15 for the lane.
    -((start.millis() << 15) | i64::from(u16::from_be_bytes([high, low]) >> 1))
}

/// What a completed trip adds to each series.
pub(super) fn observations(trip: &Journey, arrived: Time) -> BTreeMap<String, Observation> {
    let lane = &trip.lane;
    let mut found = BTreeMap::new();
    let remaining = |since: Time| arrived.millis() - since.millis();
    for milestone in &trip.milestones {
        let place = &milestone.place;
        let left = trip.time_at(place, true).filter(|_| !milestone.is_departure);
        if milestone.time <= arrived && (milestone.is_departure || *place != lane.destination) {
            let transit = (remaining(milestone.time), left.map(remaining));
            found.entry(transit_series(lane, milestone)).or_insert(transit);
        }
        if let Some(left) = left.filter(|_| is_border(place)) {
            let stay = (left.millis() - milestone.time.millis(), None);
            found.entry(stay_series(lane.mode, place)).or_insert(stay);
        }
    }
    for kind in [PlanKind::Due, PlanKind::FirstEta, PlanKind::RevisedEta] {
        let delay = trip.planned(kind).map(|planned| (remaining(planned), None));
        found.extend(
            PLAN_METHODS
                .iter()
                .filter_map(|method| delay_series(lane, kind, *method).zip(delay)),
        );
    }
    found
}

type SeriesReader<'a> = Box<dyn Fn(&str) -> Result<Vec<Observation>> + 'a>;

/// Reads each series once.
pub(super) struct History<'a> {
    read: SeriesReader<'a>,
    known: BTreeMap<String, Vec<Observation>>,
}

impl<'a> History<'a> {
    pub(super) fn new(read: SeriesReader<'a>) -> Self {
        Self {
            read,
            known: BTreeMap::new(),
        }
    }

    pub(super) fn stored(model: ReadModel<'a>) -> Self {
        Self::new(Box::new(move |series: &str| {
            let latest = model.data_per_rank(OBSERVED.name, series, SAMPLE_TRIPS)?;
            latest
                .iter()
                .map(|data| serde_json::from_str(data).map_err(UserError::bad_reply))
                .collect()
        }))
    }

    /// The latest trip first.
    pub(super) fn series(&mut self, name: String) -> Result<&[Observation]> {
        let observations = match self.known.entry(name) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let observations = (self.read)(new.key())?;
                new.insert(observations)
            }
        };
        Ok(observations.as_slice())
    }
}
