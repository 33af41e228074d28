//! Finds shipments that stand at a border station or a break of gauge for too long.

use super::borders::{changes_gauge, is_border};
use super::journey::{Journey, Stop, place_key};
use super::types::DwellAlert;
use crate::tracking::positions::{Position, Positions};
use base::error::Result;
use ledger::{Subject, Time};
use systems::shared::goods::Place;
use workspace::query::pending::PendingView;

const HOUR_MILLIS: i64 = 3_600_000;
const BORDER_HOURS: i64 = 48;
/// Longer, because the containers are moved to other wagons.
const GAUGE_BREAK_HOURS: i64 = 72;

/// A shipment's present stay at a border, which has exceeded its limit.
pub(super) struct LongStay {
    pub(super) place: Place,
    pub(super) since: Time,
    is_gauge_break: bool,
    limit_hours: i64,
}

impl LongStay {
    pub(super) fn into_alert(self, now: Time) -> DwellAlert {
        DwellAlert {
            place: self.place,
            gauge_break: self.is_gauge_break,
            since: self.since,
            hours: (now.millis() - self.since.millis()) / HOUR_MILLIS,
            limit_hours: self.limit_hours,
        }
    }
}

/// None unless the shipment stands at a border, and both its limit and its planned departure from there are past.
pub(super) fn long_stay(
    pending: &PendingView<'_>,
    shipment: &Subject,
    journey: &Journey,
    is_past: impl Fn(Time) -> bool,
) -> Result<Option<LongStay>> {
    let Some(stop) = present_stop(pending, shipment, journey)? else {
        return Ok(None);
    };
    let station = place_key(&stop.place);
    if !is_border(&station) || stop.planned_departure.is_some_and(|departure| !is_past(departure)) {
        return Ok(None);
    }
    let is_gauge_break = journey.is_by_rail && changes_gauge(&station);
    let limit_hours = if is_gauge_break {
        GAUGE_BREAK_HOURS
    } else {
        BORDER_HOURS
    };
    // Only whole hours count, so a stay is within its limit until the next hour is full.
    let last_moment = stop.since.plus_millis((limit_hours + 1) * HOUR_MILLIS - 1);
    if !is_past(last_moment) {
        return Ok(None);
    }
    Ok(Some(LongStay {
        place: stop.place,
        since: stop.since,
        is_gauge_break,
        limit_hours,
    }))
}

/// A status, such as a transloading or a hold, may show the shipment beyond its last movement.
fn present_stop(pending: &PendingView<'_>, shipment: &Subject, journey: &Journey) -> Result<Option<Stop>> {
    Ok(match Positions::new(pending)?.of(shipment)? {
        Some(Position { place, since }) => Some(Stop {
            place,
            since,
            planned_departure: None,
        }),
        None => journey.stop.clone(),
    })
}
