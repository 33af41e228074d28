//! Finds shipments that stand at a border station or a break of gauge for longer than is usual there.

use super::HOUR_MILLIS;
use super::borders::{changes_gauge, is_border};
use super::estimate::Spread;
use super::history::{History, stay_series};
use super::journey::Journey;
use super::types::DwellAlert;
use base::error::Result;
use ledger::Time;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{Mode, Place};

/// The limits until the history has enough trips through a station.
const GAUGE_BREAK_HOURS: i64 = 72;
const BORDER_HOURS: i64 = 48;
/// No limit is shorter, because many carriers report only the day.
const MIN_HOURS: i64 = 24;

/// A border station, for one mode of transport.
#[derive(Serialize, Deserialize)]
pub(super) struct Crossing {
    pub(super) station: String,
    mode: Mode,
}

impl Crossing {
    fn is_gauge_break(&self) -> bool {
        self.mode == Mode::Rail && changes_gauge(&self.station)
    }

    /// The whole hours within which nine in ten trips left, and the number of trips that this rests on.
    pub(super) fn limit(&self, history: &mut History<'_>) -> Result<(i64, u32)> {
        let stays = history.series(stay_series(self.mode, &self.station))?;
        Ok(match Spread::of(stays.iter().map(|(stay, _)| stay / HOUR_MILLIS)) {
            Some(usual) => (usual.high.max(MIN_HOURS), usual.count),
            None if self.is_gauge_break() => (GAUGE_BREAK_HOURS, 0),
            None => (BORDER_HOURS, 0),
        })
    }
}

/// A shipment's present stay at a border.
pub(super) struct Stay {
    pub(super) crossing: Crossing,
    pub(super) place: Place,
    pub(super) since: Time,
}

impl Stay {
    /// None while the planned departure from there is not past.
    pub(super) fn of(journey: &Journey, is_past: impl FnOnce(Time) -> bool) -> Option<Self> {
        let arrival = journey.milestones.last().filter(|last| !last.is_departure)?;
        let (place, leaves) = journey.position.as_ref()?;
        (is_border(&arrival.place) && leaves.is_none_or(is_past)).then(|| Self {
            crossing: Crossing {
                station: arrival.place.clone(),
                mode: journey.lane.mode,
            },
            place: place.clone(),
            since: arrival.time,
        })
    }
}

/// The alert for a shipment that has not reached its destination, if it has stood for longer than the limit.
pub(super) fn dwell_alert(journey: &Journey, history: &mut History<'_>, now: Time) -> Result<Option<DwellAlert>> {
    let Some(Stay { crossing, place, since }) = Stay::of(journey, |leaves| leaves < now) else {
        return Ok(None);
    };
    let (limit_hours, trips) = crossing.limit(history)?;
    let hours = (now.millis() - since.millis()) / HOUR_MILLIS;
    Ok((hours > limit_hours).then(|| DwellAlert {
        place,
        gauge_break: crossing.is_gauge_break(),
        since,
        hours,
        limit_hours,
        trips,
    }))
}
