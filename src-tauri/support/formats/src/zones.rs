//! Reads the names of time zones, and converts a local time at a place to UTC.

use crate::gazetteer;
use crate::spelling::spelling_key;
use chrono::{NaiveDateTime, TimeDelta, TimeZone as _};
use chrono_tz::Tz;
use systems::shared::goods::Place;

/// A time zone as a header or a cell states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone {
    /// That of the place.
    Local,
    Fixed(TimeDelta),
    Named(Tz),
}

impl Zone {
    /// Reads `UTC`, `GMT+8`, `+08:00`, `MEZ`, `北京时间`, `Asia/Shanghai` or `local`. `CST`, `IST`, `BST` and `EST` each mean
    /// several things, and are not read.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let hours = |hours| Some(Self::Fixed(TimeDelta::hours(hours)));
        match spelling_key(text).as_str() {
            _ if !text.ends_with(char::is_alphanumeric) => None,
            "local" | "localtime" | "lt" | "ortszeit" | "lokal" | "lokalzeit" | "lokalezeit" | "当地" | "当地时间"
            | "本地时间" => Some(Self::Local),
            "utc" | "gmt" | "z" | "zulu" | "weltzeit" | "世界时" | "协调世界时" | "格林威治时间" | "格林尼治时间" => {
                hours(0)
            }
            "bjt" | "hkt" | "sgt" | "beijingtime" | "chinatime" | "chinastandardtime" | "pekingzeit"
            | "pekingerzeit" | "北京时间" | "中国时间" | "国内时间" | "东八区" => hours(8),
            // People write CET all year round.
            "cet" | "mez" | "cetcest" | "mezmesz" | "germantime" | "berlintime" | "deutschezeit" | "德国时间"
            | "中欧时间" | "欧洲中部时间" => Some(Self::Named(Tz::Europe__Berlin)),
            "cest" | "mesz" => hours(2),
            "msk" | "moscowtime" | "moskauerzeit" | "莫斯科时间" => hours(3),
            "jst" | "kst" => hours(9),
            _ if text.contains('/') => text.parse().ok().map(Self::Named),
            _ => parse_offset(text).map(Self::Fixed),
        }
    }

    /// Its offset from UTC at this time of its clocks; none for the zone of the place.
    pub fn offset_at(self, local: NaiveDateTime) -> Option<TimeDelta> {
        match self {
            Self::Local => None,
            Self::Fixed(offset) => Some(offset),
            Self::Named(zone) => Some(local - in_zone(local, zone)?),
        }
    }
}

fn parse_offset(text: &str) -> Option<TimeDelta> {
    let text = text.to_ascii_uppercase().replace(' ', "").replace('−', "-");
    let shift = ["UTC", "GMT", "Z"]
        .iter()
        .find_map(|name| text.strip_prefix(*name))
        .unwrap_or(&text);
    let digits = shift.strip_prefix(['+', '-'])?.replace(':', "");
    let number = i64::from(digits.parse::<u16>().ok()?);
    let (hours, minutes) = if digits.len() > 2 {
        (number / 100, number % 100)
    } else {
        (number, 0)
    };
    let sign = if shift.starts_with('-') { -1 } else { 1 };
    (hours <= 14 && minutes < 60).then(|| TimeDelta::minutes(sign * (hours * 60 + minutes)))
}

fn in_zone(local: NaiveDateTime, zone: Tz) -> Option<NaiveDateTime> {
    // An hour that summer time skips is read as the clock would show it.
    let skipped = || zone.from_local_datetime(&(local + TimeDelta::hours(1))).earliest();
    Some(
        zone.from_local_datetime(&local)
            .earliest()
            .or_else(skipped)?
            .naive_utc(),
    )
}

/// The time in UTC, and a warning code if the zone is uncertain.
pub fn to_utc(local: NaiveDateTime, place: Option<&Place>) -> (NaiveDateTime, Option<&'static str>) {
    let zones = place.map(gazetteer::possible_zones).unwrap_or_default();
    let mut moments = zones.into_iter().filter_map(|zone| in_zone(local, zone));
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
