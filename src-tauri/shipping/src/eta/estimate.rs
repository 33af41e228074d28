//! Estimates an arrival as the median of what comparable trips did, with an interval from their order statistics.

use super::history::History;
use super::journey::{Journey, Lane};
use super::types::{ArrivalEstimate, EstimateMethod};
use base::convert::saturating_u32;
use ledger::Time;

/// The next of n comparable values lies between the least and the greatest with probability (n − 1) / (n + 1), so nine
/// are the fewest that give 80 %.
const MIN_TRIPS: usize = 9;
/// Only the latest trips count, since lanes change.
const MAX_TRIPS: usize = 60;

/// The median of some values, and bounds that one more value stays within with a probability of at least 80 %.
pub(super) struct Spread<T> {
    low: T,
    median: T,
    pub(super) high: T,
    pub(super) count: u32,
}

impl<T: Copy + Ord> Spread<T> {
    /// `values` come latest first. None if they are too few.
    pub(super) fn of(values: impl Iterator<Item = T>) -> Option<Self> {
        let mut values: Vec<T> = values.take(MAX_TRIPS).collect();
        values.sort_unstable();
        let count = values.len();
        let tail = (count + 1) / (MIN_TRIPS + 1);
        (count >= MIN_TRIPS).then(|| Self {
            low: values[tail - 1],
            median: values[count / 2],
            high: values[count - tail],
            count: saturating_u32(count as u64),
        })
    }
}

impl Spread<Time> {
    fn into_estimate(self, method: EstimateMethod, now: Time) -> ArrivalEstimate {
        ArrivalEstimate {
            likely: self.median.max(now),
            interval: Some((self.low.max(now), self.high.max(now))),
            method,
            trips: self.count,
            overdue: self.high < now,
        }
    }
}

/// When a shipment that has not arrived will. None if neither its plan nor the history gives a time.
pub(crate) fn estimate(journey: &Journey, history: &History, now: Time) -> Option<ArrivalEstimate> {
    let by_plan = by_plan(journey, history, now);
    let Some(by_transit) = by_transit(journey, history, now) else {
        return by_plan;
    };
    // Whoever revised the ETA may know of a delay that the movements do not show yet.
    let is_revised = journey.latest_eta != journey.first_eta;
    let later = by_plan.filter(|by_plan| is_revised && by_plan.likely > by_transit.likely);
    Some(later.unwrap_or(by_transit))
}

/// Adds to the latest movement the time that trips took from the same movement to the same destination.
fn by_transit(journey: &Journey, history: &History, now: Time) -> Option<ArrivalEstimate> {
    let (latest, lane) = (journey.milestones.last()?, &journey.lane);
    let trips = history.trips();
    let trips = trips.filter(|trip| trip.lane.mode == lane.mode && trip.lane.destination == lane.destination);
    let arrivals = trips.filter_map(|trip| {
        let remaining =
            |is_departure| Some(trip.arrived?.millis() - trip.time_at(&latest.place, is_departure)?.millis());
        let usual = latest.time.plus_millis(remaining(latest.is_departure)?);
        // However long it has stood, it still has the whole way from there to go.
        let ahead = remaining(true).filter(|_| !latest.is_departure);
        Some(ahead.map_or(usual, |ahead| usual.max(now.plus_millis(ahead))))
    });
    Some(Spread::of(arrivals)?.into_estimate(EstimateMethod::Transit, now))
}

/// Adds to the plan how far trips were off theirs, in the narrowest group that has enough of them.
fn by_plan(journey: &Journey, history: &History, now: Time) -> Option<ArrivalEstimate> {
    // Like is compared with like: an agreed date has slack, and a revised ETA is closer than the first.
    let plan_of = |trip: &Journey| match journey.latest_eta {
        None => trip.due,
        latest if latest == journey.first_eta => trip.first_eta,
        Some(_) => trip.latest_eta,
    };
    let plan = plan_of(journey)?;
    let arrivals = |method: EstimateMethod| {
        let trips = history.trips();
        let trips = trips.filter(move |trip| is_comparable(method, &journey.lane, &trip.lane));
        trips.filter_map(move |trip| Some(plan.plus_millis(trip.arrived?.millis() - plan_of(trip)?.millis())))
    };
    let mut methods = [EstimateMethod::Lane, EstimateMethod::Country, EstimateMethod::Mode].into_iter();
    let found = methods.find_map(|method| Some(Spread::of(arrivals(method))?.into_estimate(method, now)));
    Some(found.unwrap_or_else(|| ArrivalEstimate {
        likely: plan.max(now),
        interval: None,
        method: EstimateMethod::Plan,
        trips: saturating_u32(arrivals(EstimateMethod::Mode).count() as u64),
        overdue: plan < now,
    }))
}

fn is_comparable(method: EstimateMethod, ours: &Lane, other: &Lane) -> bool {
    ours.mode == other.mode
        && match method {
            EstimateMethod::Lane => ours.origin == other.origin && ours.destination == other.destination,
            EstimateMethod::Country => ours.country.is_some() && ours.country == other.country,
            _ => true,
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bounds_leave_a_tenth_on_each_side_of_the_latest_values() {
        let spread = |count: i64| Spread::of(1..=count).map(|found| [found.low, found.median, found.high]);
        assert_eq!(spread(8), None);
        assert_eq!(spread(9), Some([1, 5, 9]));
        assert_eq!(spread(19), Some([2, 10, 18]));
        assert_eq!(spread(500), Some([6, 31, 55]));
    }
}
