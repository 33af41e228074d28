//! Counts a container's free time, demurrage and detention.
//!
//! Days are calendar days at the port of discharge. The day of discharge is the first free day in the terminal, and the
//! day of the pick-up the first outside it. Of the carriers' ways to count, this ends earliest, so no warning is late.
//! Demurrage is charged for further days inside the terminal, and detention for those outside it.

use crate::containers::types::{CargoStatus, ContainerProgress};
use chrono::{NaiveDate, TimeDelta};
use formats::decimal::Decimal;
use formats::gazetteer::days::day_at;
use ledger::Time;
use systems::shared::goods::{EventTime, Place};
use systems::shared::money::{Money, minor_digits};
use workspace::query::freight_types::{FreePeriod, FreeTime};
use workspace::query::plan_fields::PlanFields;

/// Home warns on the last free day and on this many days before it.
pub(super) const WARNING_DAYS: i64 = 6;
/// Longer after its last free day, a container that nobody holds has probably left unreported, so nothing is counted.
const MAX_OVERDUE_DAYS: i64 = 60;
/// For this long Home asks for a discharge or a return that may just not have been reported.
const REMINDER_DAYS: i64 = 14;

/// What was agreed for each container of a shipment.
#[derive(Default, PartialEq)]
pub(super) struct Terms {
    free_days: Option<u16>,
    detention_days: Option<u16>,
    /// One period from the discharge to the return.
    combined_days: Option<u16>,
    /// When the days in the terminal were edited.
    days_changed: Option<Time>,
    last_free_day: Option<NaiveDate>,
    last_free_day_changed: Option<Time>,
    demurrage_rate: Option<Money>,
    detention_rate: Option<Money>,
}

fn parse_rate(text: &str) -> Option<Money> {
    let (currency, amount) = text.split_once(' ')?;
    let digits = minor_digits(currency).into();
    Some(Money {
        amount: Decimal::parse(amount).ok()?.rounded(digits).to_minor(digits)?,
        currency: currency.to_owned(),
    })
}

impl Terms {
    pub(super) fn read(fields: &PlanFields, port: &Place) -> Self {
        let days = |name: &str| fields.text(name)?.parse::<u16>().ok();
        let stated = fields.text("last_free_day").and_then(|time| time.parse().ok());
        Self {
            free_days: days("free_days"),
            detention_days: days("detention_days"),
            combined_days: days("combined_days"),
            days_changed: fields.changed_at(if days("free_days").is_some() {
                "free_days"
            } else {
                "combined_days"
            }),
            last_free_day: stated.map(|time| day_at(time, port)),
            last_free_day_changed: fields.changed_at("last_free_day"),
            demurrage_rate: fields.text("demurrage_rate").and_then(|text| parse_rate(&text)),
            detention_rate: fields.text("detention_rate").and_then(|text| parse_rate(&text)),
        }
    }

    /// The last free day that the carrier has reported or a person has entered, whichever is newer. None if the number
    /// of free days was edited later still, since that then decides.
    fn stated_day(
        &self,
        cargo: &ContainerProgress,
        port: &Place,
        is_current: impl Fn(&NaiveDate) -> bool,
    ) -> Option<NaiveDate> {
        let reported = cargo.last_free_day.as_ref().map(|at| day_at(at.time, port));
        let entries = [
            (self.last_free_day_changed, self.last_free_day),
            (cargo.last_free_day_noted, reported),
        ];
        let standing = entries
            .into_iter()
            .filter(|(entered, day)| *entered >= self.days_changed && day.as_ref().is_some_and(&is_current));
        standing.max_by_key(|(entered, _)| *entered)?.1
    }
}

/// The last day of a period of `days` that begins on `first`.
fn last_of(first: Option<NaiveDate>, days: Option<u16>) -> Option<NaiveDate> {
    first?.checked_add_signed(TimeDelta::days(i64::from(days?) - 1))
}

/// The days after `charged_after` up to and including `end` are charged.
fn period(last: NaiveDate, charged_after: NaiveDate, end: Option<NaiveDate>, rate: Option<&Money>) -> FreePeriod {
    let days_over = end.map(|end| u32::try_from((end - charged_after).num_days()).unwrap_or(0));
    FreePeriod {
        last_day: last.to_string(),
        is_stated: false,
        is_estimated: false,
        days_over,
        cost: rate.zip(days_over.filter(|days| *days > 0)).map(|(rate, days)| Money {
            amount: rate.amount.saturating_mul(days.into()),
            currency: rate.currency.clone(),
        }),
    }
}

/// The next event that matters for the free time.
fn next_status(cargo: &ContainerProgress) -> Option<&'static str> {
    match cargo.status {
        _ if cargo.empty_returned.is_some() => None,
        status if status < CargoStatus::Discharged => Some("discharged"),
        status if status < CargoStatus::PickedUp => Some("gate-out"),
        _ => Some("empty-returned"),
    }
}

/// None if there is nothing to count or to do.
pub(super) fn of_container(
    cargo: &ContainerProgress,
    terms: &Terms,
    port: &Place,
    today: NaiveDate,
) -> Option<FreeTime> {
    let day = |at: &Option<EventTime>| at.as_ref().map(|at| day_at(at.time, port));
    let since = |day: NaiveDate| (today - day).num_days();
    let has_arrived = cargo.status >= CargoStatus::Arrived;
    let is_out = cargo.status >= CargoStatus::PickedUp || cargo.empty_returned.is_some();
    let seen = day(&cargo.at).filter(|_| has_arrived && !is_out);
    // Free time starts with the discharge. Until that is reported, the best estimate of it stands in.
    let start = day(&cargo.discharged)
        .or(day(&cargo.arrived))
        .or(seen)
        .or(day(&cargo.eta));
    // A day before the arrival was given for an earlier ETA or vessel.
    let is_current = |stated: &NaiveDate| Some(*stated) >= start && cargo.status != CargoStatus::Rolled;
    let stated = terms.stated_day(cargo, port, is_current);
    let last_free = stated.or(last_of(start, terms.free_days.or(terms.combined_days)));
    let picked_up = day(&cargo.picked_up);
    // Without a reported gate-out, `picked_up` holds the time of the delivery.
    let is_gate_out = cargo.picked_up != cargo.delivered;
    // Today, as the end of a period that still runs; `None` once counting has stopped.
    let running = |last: NaiveDate| Some(today).filter(|_| since(last) <= MAX_OVERDUE_DAYS || !cargo.holds.is_empty());
    let demurrage = last_free.map(|last| {
        let end = if is_out {
            // A late delivery does not say when the container left the terminal.
            picked_up.filter(|out| is_gate_out || *out <= last)
        } else {
            running(last).filter(|_| has_arrived || stated.is_some())
        };
        FreePeriod {
            is_stated: stated.is_some(),
            is_estimated: stated.is_none() && cargo.discharged.is_none(),
            ..period(last, last, end, terms.demurrage_rate.as_ref())
        }
    });
    let combined = last_of(start, terms.combined_days).filter(|_| is_out);
    let return_by = combined.or(last_of(picked_up, terms.detention_days));
    let detention = return_by.map(|last| {
        let end = day(&cargo.empty_returned).or(running(last));
        // Under combined terms, the days up to the pick-up are demurrage already.
        let charged_after = combined.and(picked_up).map_or(last, |out| out.max(last));
        FreePeriod {
            is_estimated: if combined.is_some() {
                cargo.discharged.is_none()
            } else {
                !is_gate_out
            },
            ..period(last, charged_after, end, terms.detention_rate.as_ref())
        }
    });
    let over = |period: &Option<FreePeriod>| period.as_ref().and_then(|period| period.days_over);
    // A return is asked for without agreed days too, but not if a delivery is all that is known.
    let is_lately_out =
        picked_up.is_some_and(|out| since(out) <= REMINDER_DAYS) && (is_gate_out || last_free.is_some());
    let days_past_free = last_free.map(since);
    let alert = if cargo.empty_returned.is_some() {
        None
    } else if is_out {
        // `None` means that no days are being counted.
        match over(&detention) {
            Some(1..) => Some("detention"),
            None if !is_lately_out => None,
            _ => Some("empty-to-return"),
        }
    } else {
        match (days_past_free, over(&demurrage)) {
            (_, Some(1..)) => Some("demurrage"),
            // The estimated free time is over, but no arrival is reported.
            (Some(1..=REMINDER_DAYS), None) => Some("discharge-unknown"),
            (Some(past), _) if (-WARNING_DAYS..=0).contains(&past) => Some("last-free-day"),
            _ => None,
        }
    };
    (demurrage.is_some() || detention.is_some() || alert.is_some()).then(|| FreeTime {
        container: cargo.container.clone(),
        demurrage,
        detention,
        next: next_status(cargo).map(str::to_owned),
        alert: alert.map(str::to_owned),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Half past midnight in Hamburg on a day of December, which is still the day before in UTC.
    fn at(day: u32) -> Option<EventTime> {
        let time = format!("2026-12-{:02}T23:30:00.000Z", day.checked_sub(1)?);
        let time = time.parse().unwrap();
        let zone = "+00:00".to_owned();
        Some(EventTime { time, zone })
    }

    #[test]
    #[rustfmt::skip]
    fn days_are_counted_at_the_port() {
        use CargoStatus::{Delivered, Discharged, InTransit, PickedUp};
        let rate = || parse_rate("EUR 72.5");
        let separate = Terms { free_days: Some(7), detention_days: Some(10), demurrage_rate: rate(), ..Terms::default() };
        let combined = Terms { combined_days: Some(7), detention_rate: rate(), ..Terms::default() };
        let port = formats::places::parse("Hamburg", false).0;
        // The days of ETA, discharge, the carrier's last free day, pick-up, delivery and return; then today.
        for (terms, status, days, today, expected) in [
            (&separate, InTransit, [5, 0, 0, 0, 0, 0], 4, "~11+? | | "),
            (&separate, InTransit, [5, 0, 0, 0, 0, 0], 5, "~11+? | | last-free-day"),
            (&separate, InTransit, [5, 0, 0, 0, 0, 0], 12, "~11+? | | discharge-unknown"),
            (&separate, InTransit, [5, 0, 0, 0, 0, 0], 40, "~11+? | | "),
            (&separate, InTransit, [20, 0, 9, 0, 0, 0], 12, "~26+? | | "),
            (&separate, Discharged, [0, 5, 0, 0, 0, 0], 11, "11+0 | | last-free-day"),
            (&separate, Discharged, [0, 5, 0, 0, 0, 0], 13, "11+2=14500 | | demurrage"),
            (&separate, Discharged, [0, 5, 14, 0, 0, 0], 13, "14+0 | | last-free-day"),
            (&separate, Discharged, [0, 5, 0, 0, 0, 0], 300, "11+? | | "),
            (&separate, PickedUp, [0, 5, 0, 15, 0, 0], 24, "11+4=29000 |24+0 | empty-to-return"),
            (&separate, Delivered, [0, 5, 0, 15, 15, 0], 26, "11+? |~24+2 | detention"),
            (&separate, Delivered, [0, 5, 0, 15, 16, 22], 99, "11+4=29000 |24+0 | "),
            (&combined, PickedUp, [0, 5, 0, 15, 0, 0], 17, "11+4 |11+2=14500 | detention"),
        ] {
            let [eta, discharged, last_free_day, picked_up, delivered, empty_returned] = days.map(at);
            let cargo = ContainerProgress { status, eta, discharged, picked_up, delivered, empty_returned, last_free_day, ..Default::default() };
            let today = last_of(NaiveDate::from_ymd_opt(2026, 12, 1), Some(today)).unwrap();
            let found = of_container(&cargo, terms, &port, today).unwrap();
            let [inside, outside] = [found.demurrage, found.detention].map(|period| period.map_or_else(String::new, |period| {
                let mark = if period.is_estimated { "~" } else { "" };
let over = period.days_over.map_or("?".to_owned(), |days| days.to_string());
                let cost = period.cost.map(|cost| format!("={}", cost.amount)).unwrap_or_default();
                format!("{mark}{}+{over}{cost}", &period.last_day[8..])
            }));
            assert_eq!(format!("{inside} |{outside} | {}", found.alert.unwrap_or_default()), expected, "{days:?} {today}");
        }
    }
}
