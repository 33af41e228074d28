//! Adds a shipment's free time and the alerts of its containers to the read model: tasks, chips and sort keys. *Free
//! time* is the days without charge: after them, demurrage is due inside the terminal and detention outside it. A
//! *chip* is a filter of the shipments board.

use super::facts::Freight;
use super::free_time::WARNING_DAYS;
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::working_status::BACK_IN_TERMINAL;
use chrono::{NaiveDate, TimeDelta};
use formats::gazetteer::days::{day_at, end_at};
use formats::gazetteer::is_same_place;
use formats::spelling::spelling_key;
use formats::status_words::StatusKind;
use ledger::Time;
use serde_json::json;
use systems::shared::goods::{LocalText, Place};
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::shared::working_status::EtaSlip;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::freight_types::{FreePeriod, FreeTime};
use workspace::query::shipments::{FLAGGED, NUMBERED, number_key};
use workspace::read_model::Derivation;

/// Adds the task and the chip for a container's free time. Without an alert, it only sets when to look again.
fn add_free_time(derivation: &Derivation<'_>, time: &FreeTime, port: &Place) {
    let expire_with = |day: NaiveDate| {
        end_at(day, port)
            .into_iter()
            .for_each(|end| derivation.expire_after(end))
    };
    // The empty return comes next only once the container has left the terminal.
    let is_out = time.next.as_deref() == Some("empty-returned");
    let period = if is_out { &time.detention } else { &time.demurrage }.as_ref();
    let last_day = period.and_then(|period| period.last_day.parse::<NaiveDate>().ok());
    let Some(code) = time.alert.as_deref() else {
        let eve = last_day.and_then(|last| last.checked_sub_signed(TimeDelta::days(WARNING_DAYS + 1)));
        return eve.into_iter().for_each(expire_with);
    };
    // The days are counted again at midnight. Yesterday's end is included in case midnight has passed since the count.
    let today = day_at(derivation.workspace.clock.now(), port);
    today.pred_opt().into_iter().chain([today]).for_each(expire_with);
    // An unreported discharge may cost nothing, so it is only watched. Related alerts share a chip.
    let (column, chip) = match code {
        "discharge-unknown" => (HomeColumn::Watch, "last-free-day"),
        "detention" => (HomeColumn::Now, "empty-to-return"),
        _ => (HomeColumn::Now, code),
    };
    let mut values = vec![(
        "container",
        time.container.clone().unwrap_or_else(|| derivation.row.number.clone()),
    )];
    values.extend(time.next.clone().map(|kind| ("next", kind)));
    if let Some(period) = period {
        values.push(("last_day", period.last_day.clone()));
        if period.is_estimated {
            values.push(("estimated", "true".to_owned()));
        }
        values.extend(period.days_over.map(|days| ("count", days.to_string())));
    }
    let due = last_day.and_then(|last| end_at(last, port)).map(|end| end.to_string());
    let mut entry = home_entry(code, None, due, &values);
    if let Some(cost) = period.and_then(|period| period.cost.as_ref()) {
        entry = entry.with_cost(cost);
    }
    derivation.add_task(column, entry);
    derivation.relate(FLAGGED, chip);
}

fn add_container_alerts(derivation: &Derivation<'_>, cargo: &ContainerProgress) {
    let alert = |code: &str, since: Time, vessel: Option<&String>| {
        let number = cargo.container.as_ref().unwrap_or(&derivation.row.number);
        let mut values = vec![("container", number.clone())];
        values.extend(vessel.map(|vessel| ("vessel", vessel.clone())));
        derivation.add_news(
            HomeColumn::Now,
            home_entry(code, None, Some(since.to_string()), &values),
        );
        derivation.relate(FLAGGED, code);
    };
    if let Some(rolled) = cargo.rolled.as_ref().filter(|rolled| rolled.is_open) {
        alert("rolled", rolled.at.time, rolled.to.as_ref());
    }
    if let Some(hold) = cargo.holds.iter().rfind(|hold| hold.kind == StatusKind::CarrierHeld)
        && cargo.status < CargoStatus::Delivered
    {
        alert("carrier-held", hold.at.time, None);
    }
    if let Some(back) = &cargo.back_in_terminal {
        alert(BACK_IN_TERMINAL, back.time, None);
    }
}

/// Alerts while a container stands in another port than the booked one. Both places need a code, since a place without
/// one may be a terminal of the booked port.
fn add_diversion(derivation: &Derivation<'_>, cargo: &ContainerProgress, port: &Place) {
    if matches!(cargo.status, CargoStatus::Discharged | CargoStatus::Available)
        && cargo.empty_returned.is_none()
        && let Some(place) = &cargo.place
        && place.locode.is_some()
        && port.locode.is_some()
        && !is_same_place(place, port)
    {
        let number = cargo.container.as_ref().unwrap_or(&derivation.row.number);
        let mut entry = home_entry("diverted", None, None, &[("container", number.clone())]);
        for (name, place) in [("actual", place), ("booked", port)] {
            entry
                .names
                .insert(name.to_owned(), localised_name(&StoredPlace::from_place(place)));
        }
        derivation.add_news(HomeColumn::Now, entry);
    }
}

fn add_eta_slip(derivation: &Derivation<'_>, slip: &EtaSlip) {
    derivation.relate(FLAGGED, "eta-slipped");
    if slip.is_open {
        let values = [
            ("count", slip.days.to_string()),
            // Groups equal slips, so that those of a whole train hide no other.
            ("kind", format!("{:03}", slip.days)),
            ("first", slip.first.clone()),
            ("current", slip.current.clone()),
        ];
        derivation.add_news(HomeColumn::Watch, home_entry("eta-slipped", None, None, &values));
    }
}

/// Sets the values by which the board's columns sort.
fn set_sort_keys(derivation: &Derivation<'_>, freight: &Freight, reported: Option<&LocalText>) {
    let Freight { facts, progress, .. } = freight;
    let demurrages = || facts.free_time.iter().filter_map(|time| time.demurrage.as_ref());
    let running = facts.free_time.iter().filter_map(FreeTime::running_demurrage);
    let unreturned = facts.free_time.iter().filter(|time| time.next.is_some());
    let detentions = || facts.free_time.iter().filter_map(|time| time.detention.as_ref());
    let days = |period: &FreePeriod| period.days_over.filter(|days| *days > 0);
    let shown = reported.or(derivation.row.place.as_ref());
    let place_key = shown.and_then(|place| place.texts().next()).map(spelling_key);
    derivation.set_sort_keys(&json!({
        // In the order of a journey; a cancelled shipment has none, and comes last.
        "working_status": facts.lines.first().map(|line| format!("{:02} {}", progress.status as u8, line.working.code)),
        "master_bill": facts.master_bill,
        "booking": facts.booking,
        "load": facts.load,
        "place": place_key,
        "expected": facts.lines.first().and_then(|line| line.eta.as_ref()).map(|eta| eta.time),
        "last_free_day": running.map(|period| &period.last_day).min(),
        "demurrage": demurrages().filter_map(days).max(),
        "return_by": unreturned.filter_map(|time| time.detention.as_ref()).map(|period| &period.last_day).min(),
        "detention": detentions().filter_map(days).max(),
    }));
}

pub(crate) fn derive(derivation: &Derivation<'_>, freight: &Freight) {
    let Freight { facts, progress, .. } = freight;
    let reported = freight.reported_place(derivation.row);
    set_sort_keys(derivation, freight, reported.as_ref());
    // The row names only one vessel, so the others are made searchable here.
    for vessel in progress.conveyances.iter().filter(|_| progress.is_mixed) {
        derivation.relate_ranked(NUMBERED, &number_key(vessel), i64::MAX, None);
    }
    // The search index knows only the place of the last movement.
    if let Some(place) = reported.as_ref().filter(|_| reported != derivation.row.place) {
        for name in place.texts() {
            derivation.relate_ranked(NUMBERED, &number_key(name), i64::MAX, None);
        }
    }
    // Alerts are for shipments that we created, and for others only while somebody can still act on them.
    let is_our_business = derivation.is_ours() || derivation.is_open();
    let Some(port) = progress.port_of_discharge.as_ref().filter(|_| is_our_business) else {
        return;
    };
    for time in &facts.free_time {
        add_free_time(derivation, time, port);
    }
    if facts.lines.iter().any(|line| line.is_held_by_carrier) {
        derivation.relate(FLAGGED, "carrier-held");
    }
    for cargo in &progress.containers {
        add_container_alerts(derivation, cargo);
        if let Some(port) = &progress.booked_port {
            add_diversion(derivation, cargo, port);
        }
    }
    if let Some(slip) = freight.working.as_ref().and_then(|status| status.eta_slip.as_ref()) {
        add_eta_slip(derivation, slip);
    }
}
