//! Handles dates without a time of day, which are stored as the day's last millisecond in local time (decision 0023).

pub use node::calendar::day_ending_at;

use chrono::{NaiveTime, TimeDelta};

/// 23:59:59.999.
pub fn last_moment() -> NaiveTime {
    NaiveTime::MIN - TimeDelta::milliseconds(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_is_recognised_in_every_zone() {
        let day = |time: &str| day_ending_at(time.parse().unwrap()).map(|day| day.to_string());
        for end in ["15T10:59", "15T15:59", "15T18:29", "15T23:59", "16T09:59"] {
            assert_eq!(day(&format!("2027-03-{end}:59.999Z")).as_deref(), Some("2027-03-15"));
        }
        assert_eq!(day("2027-03-15T15:59:00.000Z"), None);
    }
}
