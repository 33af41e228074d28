//! Finds shipments that stand at a border station or a break of gauge for longer than is usual there.

use super::HOUR_MILLIS;
use super::estimate::Spread;
use super::history::History;
use super::journey::Journey;
use super::types::DwellAlert;
use ledger::Time;
use systems::shared::goods::Mode;

/// Where rail freight changes between 1,435 and 1,520 mm, by the codes of the gazetteer.
const GAUGE_BREAKS: [&str; 25] = [
    "CNAKL", "KZDOS", "CNHRS", "KZ-1", "CNRLC", "MNZUU", "CNMLX", "RUZBK", "CNSFH", "RUGRK", // China's borders
    "BYBQT", "PLTER", "PLMAA", "PLKUB", "PLBRN", "RUKGD", "PLMED", "PLSAW", // Poland's
    "UACOP", "HUZAH", "HUFKE", "SKDBR", "SKCNT", "GEZAI", "BYGNA", // further ones
];
/// Other border stations, and the Caspian ferry ports.
const BORDERS: [&str; 6] = ["RUNKI", "LTKEN", "FIVAI", "TRKPU", "KZAAU", "AZALA"];

/// The limits until the history has enough trips through a station.
const GAUGE_BREAK_HOURS: i64 = 72;
const BORDER_HOURS: i64 = 48;
/// No limit is shorter, because many carriers report only the day.
const MIN_HOURS: i64 = 24;

/// The alert for a shipment that has not reached its destination, if it has stood longer than nine in ten trips did.
pub(crate) fn dwell_alert(journey: &Journey, history: &History, now: Time) -> Option<DwellAlert> {
    let arrival = journey.milestones.last().filter(|last| !last.is_departure)?;
    let (station, mode) = (arrival.place.as_str(), journey.lane.mode);
    let (place, leaves) = journey.position.as_ref()?;
    let changes_gauge = GAUGE_BREAKS.contains(&station);
    if !(changes_gauge || BORDERS.contains(&station)) || leaves.is_some_and(|leaves| leaves > now) {
        return None;
    }
    let gauge_break = changes_gauge && mode == Mode::Rail;
    let trips = history.trips().filter(|trip| trip.lane.mode == mode);
    let stays = trips.filter_map(|trip| {
        Some((trip.time_at(station, true)?.millis() - trip.time_at(station, false)?.millis()) / HOUR_MILLIS)
    });
    let (limit_hours, trips) = match Spread::of(stays) {
        Some(usual) => (usual.high.max(MIN_HOURS), usual.count),
        None if gauge_break => (GAUGE_BREAK_HOURS, 0),
        None => (BORDER_HOURS, 0),
    };
    let hours = (now.millis() - arrival.time.millis()) / HOUR_MILLIS;
    (hours > limit_hours).then(|| DwellAlert {
        place: place.clone(),
        gauge_break,
        since: arrival.time,
        hours,
        limit_hours,
        trips,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use formats::gazetteer::{self, GazetteerEntry};

    #[test]
    fn every_station_is_listed_by_its_main_code() {
        for code in GAUGE_BREAKS.into_iter().chain(BORDERS) {
            let place = GazetteerEntry::from_code(code).expect(code).to_place();
            assert_eq!(gazetteer::main_code(&place), Some(code));
        }
    }
}
