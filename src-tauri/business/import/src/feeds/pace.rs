//! Decides when an endpoint may be asked. Nothing here waits: a poll pauses, and a later round goes on with it.

use chrono::{DateTime, NaiveDateTime};
use ledger::{DAY_MILLIS, Time};
use serde::{Deserialize, Serialize};

const MINUTE_MILLIS: i64 = 60_000;
/// The longest `Retry-After` that is honoured: a day.
const MAX_WAIT_MILLIS: i64 = DAY_MILLIS;

/// An endpoint's rate limit and back-off. It is stored, so that it holds across restarts and terminal commands.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Pace {
    /// From the endpoint's `Retry-After`.
    not_before: Option<Time>,
    /// Our own pause after a refusal, which a user may cut short.
    backs_off_until: Option<Time>,
    /// How often in a row the endpoint was busy.
    pub(super) refusals: u32,
    /// When the requests of the last minute were answered.
    requests: Vec<Time>,
}

impl Pace {
    /// The time before which no request is sent, if it lies ahead.
    pub(super) fn pause(&self, now: Time, per_minute: Option<u32>, is_by_user: bool) -> Option<Time> {
        // A time too far ahead was noted by a wrong clock.
        let is_within = |until: &Time, longest: i64| (1..=longest).contains(&(until.millis() - now.millis()));
        // With a limit of n, the next request may follow a minute after the nth latest.
        let oldest = per_minute.and_then(|limit| self.requests.iter().rev().nth(limit.checked_sub(1)? as usize));
        let under_limit_at = oldest.map(|oldest| oldest.plus_millis(MINUTE_MILLIS));
        let back_off = if is_by_user { None } else { self.backs_off_until };
        let retry_at = self
            .not_before
            .max(back_off)
            .filter(|until| is_within(until, MAX_WAIT_MILLIS));
        retry_at.max(under_limit_at.filter(|until| is_within(until, 2 * MINUTE_MILLIS)))
    }

    pub(super) fn note_request(&mut self, now: Time) {
        self.requests
            .retain(|time| (now.millis() - time.millis()).abs() < MINUTE_MILLIS);
        self.requests.push(now);
    }

    pub(super) fn note_answer(&mut self) {
        self.refusals = 0;
        self.backs_off_until = None;
    }

    /// Backs off for a minute, and twice as long each time up to an hour; at first only as long as the endpoint says.
    pub(super) fn note_busy(&mut self, now: Time) {
        let is_told = self.refusals == 0 && self.not_before.is_some();
        self.backs_off_until = (!is_told).then(|| now.plus_millis(MINUTE_MILLIS << self.refusals.min(6)));
        self.refusals = self.refusals.saturating_add(1);
    }

    /// Takes `Retry-After` in seconds or as a date, which is by the clock of the response's `Date`.
    pub(super) fn note_retry_after(&mut self, now: Time, text: Option<&str>, date: Option<&str>) {
        let wait = text.map(str::trim).and_then(|text| match text.parse::<i64>() {
            Ok(seconds) => Some(seconds.saturating_mul(1_000)),
            Err(_) => Some(http_date(text)? - date.and_then(http_date).unwrap_or(now.millis())),
        });
        self.not_before = wait.map(|millis| now.plus_millis(millis.clamp(0, MAX_WAIT_MILLIS)));
    }
}

/// Milliseconds since 1970, from any of the three forms of RFC 9110, 5.6.7.
fn http_date(text: &str) -> Option<i64> {
    let obsolete = |format| NaiveDateTime::parse_from_str(text, format);
    let time = DateTime::parse_from_rfc2822(text).map(|time| time.naive_utc());
    let time = time.or(obsolete("%A, %d-%b-%y %T GMT")).or(obsolete("%a %b %e %T %Y"));
    Some(time.ok()?.and_utc().timestamp_millis())
}
