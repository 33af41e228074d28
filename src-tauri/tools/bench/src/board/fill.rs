//! Fills a forwarder's solo ledger with trains: the oldest delivered, the newest not departed, the rest on their way.

use super::{PASSPHRASE, call};
use crate::app_calls::sign;
use crate::network::bench_error;
use app::{App, UserError};
use ledger::{DAY_MILLIS, Party, Subject, Time};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use systems::shared::codes::ContainerNumber;

const ROUTE: [(&str, &str); 8] = [
    ("Xi'an", "CNXIA"),
    ("Urumqi", "CNURC"),
    ("Alashankou", "CNAKL"),
    ("Dostyk", "KZDOS"),
    ("Minsk", "BYMSQ"),
    ("Brest", "BYBQT"),
    ("Poznan", "PLPOZ"),
    ("Duisburg", "DEDUI"),
];
/// A departure and an arrival for each leg, and the delivery.
const MAX_EVENTS: usize = 2 * (ROUTE.len() - 1) + 1;
const PARTNERS: usize = 200;
const SHIPMENTS_PER_TRAIN: usize = 50;
/// The most that one review takes.
const MAX_BATCH: usize = 1_000;

/// The container of the shipment with this index.
pub fn container(index: usize) -> String {
    let mut candidates = (0..10).map(|check| format!("TBJU{:06}{check}", index % 1_000_000));
    let valid = candidates.find(|number| ContainerNumber::parse(number).is_ok());
    valid.unwrap_or_default()
}

fn own_party(app: &App) -> Result<Party, UserError> {
    serde_json::from_value(call(app, json!({ "call": "session" }))?["party"].take()).map_err(bench_error)
}

fn partner_of(us: &Party, index: usize) -> Result<Subject, UserError> {
    Subject::owned("partner", us, &format!("C-{}", index % PARTNERS)).map_err(bench_error)
}

/// The subject of one of the customers.
pub fn partner(app: &App, index: usize) -> Result<Subject, UserError> {
    partner_of(&own_party(app)?, index)
}

/// Signs a bulk action that must pass over no shipment.
pub fn sign_for_all(app: &App, shipments: &[Value], action: &Value) -> Result<(), UserError> {
    let input = json!({ "shipments": shipments, "action": action });
    let result = call(app, json!({ "call": "bulk-sign", "input": input }))?;
    result["passed_over"]
        .get(0)
        .map_or(Ok(()), |line| Err(bench_error(line)))
}

fn plan(us: &Party, index: usize, departs: Time) -> Result<Value, UserError> {
    let place = |(name, locode): (&str, &str)| json!({ "name": name, "locode": locode });
    let leg = |ends: &[(&str, &str)]| json!({ "from": place(ends[0]), "to": place(ends[1]), "mode": "rail" });
    let mut legs: Vec<Value> = ROUTE.windows(2).map(leg).collect();
    legs[0]["departs"] = json!(departs);
    Ok(json!({ "kind": "logistics.shipment-planned.1", "body": {
        "number": format!("SF-{index:06}"),
        "consignor": { "partner": partner_of(us, index + PARTNERS / 2)? },
        "consignee": { "partner": partner_of(us, index)? },
        "legs": legs,
        "container": container(index),
        "bill_of_lading": format!("XIADUI{:07}", index * 7),
        "reference": format!("PO-{}", 457_000 + index),
        "carrier": "Xi'an Port Rail",
        "conveyance": format!("X{}", 8_000 + index / SHIPMENTS_PER_TRAIN % 40),
        "eta": departs.plus_millis(18 * DAY_MILLIS),
        "cargo": { "description": "Solar modules", "packages": 1_000, "gross_grams": 12_000_000 },
    } }))
}

/// The events of each shipment of each batch. They grow with its age, just fast enough to reach `events` in all.
fn events_by_batch(sizes: &[usize], events: usize) -> Vec<usize> {
    let with_pace = |pace: usize| -> Vec<usize> {
        let ages = (0..sizes.len()).rev();
        ages.map(|age| (age * pace / 100).min(MAX_EVENTS)).collect()
    };
    let total = |each: &Vec<usize>| each.iter().zip(sizes).map(|(count, size)| count * size).sum::<usize>();
    let enough = (0..100 * MAX_EVENTS).map(with_pace).find(|each| total(each) >= events);
    enough.unwrap_or_else(|| with_pace(100 * MAX_EVENTS))
}

/// Sets up the firm and signs the shipments with at least `events` movements, if their routes have that many.
pub fn fill(app: &App, shipments: usize, events: usize) -> Result<(), UserError> {
    let profile =
        |name: &str| json!({ "name": { "en": name }, "country": "CN", "identifiers": [], "roles": ["forwarder"] });
    call(
        app,
        json!({ "call": "set-up", "profile": profile("Bench"), "passphrase": PASSPHRASE }),
    )?;
    let customer = |n: usize| {
        let body = json!({ "number": format!("C-{n}"), "profile": profile(&format!("Customer {n}")) });
        json!({ "kind": "parties.partner-named.1", "body": body })
    };
    sign(app, &(0..PARTNERS).map(customer).collect::<Vec<_>>())?;
    let us = own_party(app)?;
    let now = SystemClock.now();
    let indices = Vec::from_iter(0..shipments);
    let batches: Vec<&[usize]> = indices.chunks((shipments / 20).clamp(1, MAX_BATCH)).collect();
    let sizes: Vec<usize> = batches.iter().map(|batch| batch.len()).collect();
    for (number, (batch, count)) in batches.iter().zip(events_by_batch(&sizes, events)).enumerate() {
        // Each event takes a day, and the last is not in the future.
        let departs = now.plus_millis(-((batches.len() - number + count) as i64) * DAY_MILLIS);
        let plans: Result<Vec<Value>, UserError> = batch.iter().map(|index| plan(&us, *index, departs)).collect();
        sign(app, &plans?)?;
        let mut subjects = Vec::with_capacity(batch.len());
        for index in *batch {
            subjects.push(json!(
                Subject::owned("shipment", &us, &format!("SF-{index:06}")).map_err(bench_error)?
            ));
        }
        for event in 0..count {
            let action = match event + 1 {
                MAX_EVENTS => "deliver",
                _ => ["depart", "arrive"][event % 2],
            };
            let at = json!({ "time": departs.plus_millis(event as i64 * DAY_MILLIS), "zone": "+08:00" });
            let mut values = json!({ "at": at });
            if action == "arrive" {
                values["at_next_stop"] = json!(true);
            }
            sign_for_all(app, &subjects, &json!({ action: values }))?;
        }
    }
    Ok(())
}
