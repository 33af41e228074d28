//! Holds the time zone in which days count. A process serves one firm, so it has one such zone (decision 0023).

pub use chrono_tz::Tz;

use chrono::{DateTime, Local, TimeDelta, TimeZone, Utc};
use parking_lot::RwLock;
use std::sync::LazyLock;

static FIRM_ZONE: LazyLock<RwLock<Tz>> = LazyLock::new(|| RwLock::new(computer_zone()));

/// The zone of the open firm; the computer's until one is opened.
#[must_use]
pub fn firm_zone() -> Tz {
    *FIRM_ZONE.read()
}

/// Counts days in this zone from now on.
pub fn set_firm_zone(zone: Tz) {
    *FIRM_ZONE.write() = zone;
}

/// The zone that this computer's clock shows.
#[must_use]
pub fn computer_zone() -> Tz {
    let name = std::env::var("TZ").or_else(|_| iana_time_zone::get_timezone());
    identify(&name.unwrap_or_default(), &Local, Utc::now())
}

/// A system may give a rule such as `CST-8` or an outdated name. Then any zone with the clock's offsets will do.
fn identify(name: &str, clock: &impl TimeZone, now: DateTime<Utc>) -> Tz {
    let agrees_in_week = |zone: &Tz, week: i64| {
        let time = now + TimeDelta::weeks(week);
        time.with_timezone(zone).naive_local() == time.with_timezone(clock).naive_local()
    };
    let named = name.trim_start_matches(':').parse::<Tz>().ok();
    if let Some(zone) = named.filter(|zone| agrees_in_week(zone, 0)) {
        return zone;
    }
    let usual = [Tz::UTC, Tz::Asia__Shanghai, Tz::Europe__Berlin];
    let mut candidates = usual.iter().chain(chrono_tz::TZ_VARIANTS.iter()).copied();
    let alike = candidates.find(|zone| (0..53).all(|week| agrees_in_week(zone, week)));
    alike.or(named).unwrap_or(Tz::UTC)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifies_a_zone_by_its_name_or_else_by_its_offsets() {
        let now: DateTime<Utc> = "2026-01-15T00:00:00Z".parse().unwrap();
        for (name, clock, expected) in [
            (":Europe/Warsaw", Tz::Europe__Warsaw, "Europe/Warsaw"),
            ("CST-8", Tz::Asia__Singapore, "Asia/Shanghai"),
            ("Etc/UTC", Tz::Europe__Paris, "Europe/Berlin"),
            ("", Tz::UTC, "UTC"),
        ] {
            assert_eq!(identify(name, &clock, now).name(), expected);
        }
    }
}
