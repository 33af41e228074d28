//! Estimates an arrival as the median of what comparable trips did, with an interval from their order statistics.

use super::history::{History, PLAN_METHODS, SAMPLE_TRIPS, delay_series, transit_series};
use super::journey::{PlanKind, Situation};
use super::types::{ArrivalEstimate, EstimateMethod};
use base::convert::saturating_u32;
use base::error::Result;
use ledger::Time;

/// The next of n comparable values lies between the least and the greatest with probability (n − 1) / (n + 1), so nine
/// are the fewest that give 80 %.
const MIN_TRIPS: usize = 9;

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
        let mut values: Vec<T> = values.take(SAMPLE_TRIPS as usize).collect();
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
pub(super) fn estimate(situation: &Situation, history: &mut History<'_>, now: Time) -> Result<Option<ArrivalEstimate>> {
    let Some(by_transit) = by_transit(situation, history, now)? else {
        return by_plan(situation, history, now);
    };
    // Whoever revised the ETA may know of a delay that the movements do not show yet.
    let revised = match situation.plan {
        Some((PlanKind::RevisedEta, _)) => by_plan(situation, history, now)?,
        _ => None,
    };
    let later = revised.filter(|revised| revised.likely > by_transit.likely);
    Ok(Some(later.unwrap_or(by_transit)))
}

/// Adds to the latest movement the time that trips took from the same movement to the same destination.
fn by_transit(situation: &Situation, history: &mut History<'_>, now: Time) -> Result<Option<ArrivalEstimate>> {
    let Some(latest) = &situation.latest else {
        return Ok(None);
    };
    let trips = history.series(transit_series(&situation.lane, latest))?;
    let arrivals = trips.iter().map(|&(remaining, ahead)| {
        let usual = latest.time.plus_millis(remaining);
        // However long it has stood, it still has the whole way from there to go.
        ahead.map_or(usual, |ahead| usual.max(now.plus_millis(ahead)))
    });
    Ok(Spread::of(arrivals).map(|spread| spread.into_estimate(EstimateMethod::Transit, now)))
}

/// Adds to the plan how far trips were off theirs, in the narrowest group that has enough of them.
fn by_plan(situation: &Situation, history: &mut History<'_>, now: Time) -> Result<Option<ArrivalEstimate>> {
    let Some((kind, plan)) = situation.plan else {
        return Ok(None);
    };
    let mut trips = 0;
    for method in PLAN_METHODS {
        let Some(series) = delay_series(&situation.lane, kind, method) else {
            continue;
        };
        let delays = history.series(series)?;
        if let Some(spread) = Spread::of(delays.iter().map(|(delay, _)| plan.plus_millis(*delay))) {
            return Ok(Some(spread.into_estimate(method, now)));
        }
        trips = saturating_u32(delays.len() as u64);
    }
    Ok(Some(ArrivalEstimate {
        likely: plan.max(now),
        interval: None,
        method: EstimateMethod::Plan,
        trips,
        overdue: plan < now,
    }))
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
