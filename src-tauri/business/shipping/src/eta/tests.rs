//! Back-tests the estimate on real deliveries: it learns from those before a date and is judged on those after it.

use super::estimate::estimate;
use super::history::{History, Observation, observations, trip_rank};
use super::journey::{Journey, Lane};
use ledger::{DAY_MILLIS, Time};
use std::collections::BTreeMap;
use systems::shared::goods::Mode;

/// The share of the deliveries, by scheduled date, that lie before the split.
const TRAINING_PERCENT: usize = 60;

/// The cells of a CSV line, without their quotes.
fn cells(line: &str) -> Vec<String> {
    let mut cells = vec![String::new()];
    let mut quoted = false;
    for c in line.chars() {
        match c {
            '"' => quoted = !quoted,
            ',' if !quoted => cells.push(String::new()),
            _ => cells.last_mut().unwrap().push(c),
        }
    }
    cells
}

/// One journey for each delivery note with a mode, by scheduled date. The data has no departures.
fn deliveries(text: &str) -> Vec<Journey> {
    let mut lines = text.lines().map(cells);
    let header = lines.next().unwrap();
    let mut by_note = BTreeMap::new();
    for line in lines {
        let cell = |name: &str| line[header.iter().position(|known| known == name).unwrap()].clone();
        let day = |name: &str| Some(format!("{}T12:00:00.000Z", cell(name)).parse::<Time>().unwrap());
        let mode = match cell("Shipment Mode").as_str() {
            "Air" => Mode::Air,
            "Truck" => Mode::Truck,
            _ => continue,
        };
        by_note.entry(cell("ASN/DN #")).or_insert(Journey {
            lane: Lane {
                origin: cell("Manufacturing Site"),
                destination: cell("Country"),
                country: Some(cell("Country")),
                mode,
            },
            milestones: Vec::new(),
            position: None,
            arrived: day("Delivered to Client Date"),
            due: day("Scheduled Delivery Date"),
            first_eta: None,
            latest_eta: None,
        });
    }
    let mut journeys: Vec<Journey> = by_note.into_values().collect();
    journeys.sort_by_key(|journey| journey.due);
    journeys
}

fn history_of(trips: &[Journey]) -> History<'static> {
    let mut all = BTreeMap::<String, BTreeMap<i64, Observation>>::new();
    for trip in trips {
        let arrived = trip.arrived.unwrap();
        for (series, observation) in observations(trip, arrived) {
            all.entry(series)
                .or_default()
                .entry(trip_rank(trip, arrived))
                .or_insert(observation);
        }
    }
    History::new(Box::new(move |series: &str| {
        Ok(all
            .get(series)
            .into_iter()
            .flat_map(BTreeMap::values)
            .copied()
            .collect())
    }))
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn estimate_is_no_worse_than_the_plan_on_later_deliveries() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let text = std::fs::read_to_string(std::path::Path::new(&corpus).join("shipments/scms-first-500.csv")).unwrap();
    let all = deliveries(&text);
    let split = all[all.len() * TRAINING_PERCENT / 100].due.unwrap();
    let (before, after): (Vec<Journey>, Vec<Journey>) = all.into_iter().partition(|one| one.arrived < Some(split));
    let learned = before.len();
    let mut history = history_of(&before);
    let mut plan_days = 0;
    let mut estimate_days = 0;
    let mut width_days = 0;
    let mut punctual = 0;
    let mut covered = 0;
    let mut methods = BTreeMap::<String, u32>::new();
    for mut journey in after.iter().cloned() {
        let arrived = journey.arrived.take().unwrap();
        let plan = journey.due.unwrap();
        let found = estimate(&journey.situation(), &mut history, split).unwrap().unwrap();
        let days = |a: Time, b: Time| (a.millis() - b.millis()).abs() / DAY_MILLIS;
        // The plan too is spared a date in the past.
        plan_days += days(plan.max(split), arrived);
        estimate_days += days(found.likely, arrived);
        punctual += usize::from(plan == arrived);
        if let Some((earliest, latest)) = found.interval {
            covered += usize::from((earliest..=latest).contains(&arrived));
            width_days += days(earliest, latest);
        }
        *methods.entry(format!("{:?}", found.method)).or_default() += 1;
    }
    let tested = after.len();
    let report = format!(
        "split {split}: learned from {learned}, tested on {tested}, {punctual} on the scheduled day; days off in all: \
         plan {plan_days}, estimate {estimate_days}; {covered} within intervals of {width_days} days in all; {methods:?}"
    );
    println!("{report}");
    assert!(tested >= 100 && estimate_days <= plan_days, "{report}");
    assert!(covered * 100 >= tested * 70, "{report}");
}
