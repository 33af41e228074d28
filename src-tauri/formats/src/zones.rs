//! Converts a local time at a place to UTC.

use crate::gazetteer;
use chrono::{NaiveDateTime, TimeDelta, TimeZone as _};
use systems::shared::goods::Place;

/// The time in UTC, and a warning code if the zone is uncertain.
pub fn to_utc(local: NaiveDateTime, place: Option<&Place>) -> (NaiveDateTime, Option<&'static str>) {
    let zones = place.map(gazetteer::possible_zones).unwrap_or_default();
    let mut moments = zones.into_iter().filter_map(|zone| {
        // An hour that summer time skips is read as the clock would show it.
        let skipped = || zone.from_local_datetime(&(local + TimeDelta::hours(1))).earliest();
        Some(
            zone.from_local_datetime(&local)
                .earliest()
                .or_else(skipped)?
                .naive_utc(),
        )
    });
    match moments.next() {
        Some(main) => (
            main,
            moments.any(|other| other != main).then_some("import.zone-assumed"),
        ),
        None => (local, Some("import.zone-unknown")),
    }
}

/// An offset from UTC as an event time states it: `+08:00`.
pub fn offset_text(offset: TimeDelta) -> String {
    let minutes = offset.num_minutes();
    let sign = if minutes < 0 { '-' } else { '+' };
    format!("{sign}{:02}:{:02}", minutes.abs() / 60, minutes.abs() % 60)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::places;

    #[test]
    fn a_time_is_local_to_its_place() {
        for (place, local, expected, warning) in [
            ("Duisburg", "2027-01-15T12:00:00", "11:00:00", None),
            ("Duisburg", "2027-07-15T12:00:00", "10:00:00", None),
            ("Duisburg", "2027-03-28T02:30:00", "01:30:00", None),
            ("Zabaykalsk", "2027-07-15T12:00:00", "03:00:00", None),
            ("Omsk, Russia", "2027-07-15T12:00:00", "06:00:00", None),
            ("Dostyk", "2027-07-15T12:00:00", "07:00:00", None),
            ("Horgos", "2027-07-15T12:00:00", "04:00:00", None),
            ("Russia", "2027-07-15T12:00:00", "09:00:00", Some("import.zone-assumed")),
            (
                "Plant 4",
                "2027-07-15T12:00:00",
                "12:00:00",
                Some("import.zone-unknown"),
            ),
        ] {
            let (time, found) = to_utc(local.parse().unwrap(), Some(&places::parse(place, false).0));
            assert_eq!(
                (time.time().to_string().as_str(), found),
                (expected, warning),
                "{place}"
            );
        }
    }
}
