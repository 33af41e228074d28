//! Compares the days around a new year with a model, while the firm changes its time zone.

use crate::answers::{same, same_rows, whole};
use crate::calendar::{Day, date};
use crate::clerk::pieces;
use crate::dice::{Choice, Dice};
use crate::goods::forms::order_input;
use crate::office::{Office, Outcome, items};
use crate::story::Story;
use crate::{Counts, play_firms};
use chrono::{NaiveDate, Utc};
use chrono_tz::Tz;
use serde_json::{Value, json};
use std::process::Command;

/// Set in the process that plays the firm.
const CHILD_VARIABLE: &str = "SEALROAD_CHANGING_ZONE";
const TEST: &str = "time_zone::days_equal_the_model_in_every_zone";
/// Each with the hours by which it is ahead of China at the new year.
const ZONES: [(Tz, i64); 4] = [
    (Tz::Asia__Shanghai, 0),
    (Tz::Europe__Berlin, -7),
    (Tz::Pacific__Honolulu, -18),
    (Tz::Pacific__Auckland, 5),
];
/// 31 December and 1 January.
const DAYS: [Day; 2] = [-1, 0];
const DUE: Day = 31;
const PRICE: i64 = 100;

#[derive(Clone, Copy, Debug)]
enum Step {
    ChangeZone(usize),
    /// A departure from Ningbo, at half past this hour on 1 January there.
    Ship(i64),
    Invoice(Day),
    Restart,
    Restore,
}

#[derive(Default)]
struct Book {
    zone: usize,
    departure_hours: Vec<i64>,
    invoice_days: Vec<Day>,
}

impl Book {
    fn apply(&mut self, step: Step) {
        match step {
            Step::ChangeZone(zone) => self.zone = zone,
            Step::Ship(hour) => self.departure_hours.push(hour),
            Step::Invoice(day) => self.invoice_days.push(day),
            Step::Restart | Step::Restore => {}
        }
    }

    fn departure_days(&self) -> Vec<Day> {
        let (_, hours_ahead) = ZONES[self.zone];
        self.departure_hours
            .iter()
            .map(|hour| (hour + hours_ahead).div_euclid(24))
            .collect()
    }

    fn today(&self) -> NaiveDate {
        let (zone, _) = ZONES[self.zone];
        Utc::now().with_timezone(&zone).date_naive()
    }
}

fn choose(book: &Book, choice: Choice) -> Option<Step> {
    let mut dice = Dice::new(choice);
    Some(match dice.below(10)? {
        0..4 => Step::ChangeZone(dice.such(ZONES.len(), |zone| zone != book.zone)?),
        4 | 5 => Step::Ship(dice.among(&[0, 6, 7, 17, 18, 19])?),
        6 | 7 => Step::Invoice(dice.among(&DAYS)?),
        8 => Step::Restart,
        _ => Step::Restore,
    })
}

/// `book` is the one before the step.
fn take(office: &mut Office, step: Step, book: &Book) -> Outcome {
    match step {
        Step::ChangeZone(zone) => {
            office.call(json!({ "call": "change-time-zone", "zone": ZONES[zone].0.name() }))?;
        }
        Step::Ship(hour) => {
            let sheet = format!(
                "Shipment number,Shipper,Consignee,From,To,Mode,ETD\nN{},Lamps,N0,Ningbo,Hamburg,sea,{} {hour:02}:30\n",
                book.departure_hours.len(),
                date(0)
            );
            office.import("shipments", &sheet, &json!({}))?;
        }
        Step::Invoice(day) => {
            let line = json!({ "product": office.subject("product", 0), "quantity": pieces(1) });
            let input = json!({ "about": office.subject("order", 0), "number": format!("N{}", book.invoice_days.len()),
                "day": date(day), "due": date(DUE), "lines": [line] });
            office.sign(json!({ "call": "billing-review", "input": input }))?;
        }
        Step::Restart => office.restart(),
        Step::Restore => office.restore()?,
    }
    Ok(())
}

fn listed_by_day(office: &Office, table: &str, days: &[Day]) -> Outcome {
    for day in -1..=1 {
        let list = office.call(
            json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
            "descending": false, "offset": 0, "limit": 100, "period": { "from": date(day), "to": date(day) } }),
        )?;
        let shown = items(&list["rows"]).map(|row| row["number"].clone());
        let modelled = (0..days.len()).filter(|at| days[*at] == day);
        same_rows((table, day), shown, modelled.map(|at| Value::from(format!("N{at}"))))?;
    }
    Ok(())
}

fn sales(office: &Office, book: &Book) -> Outcome {
    let query = json!({ "from": date(DAYS[0])[..7], "to": date(DAYS[1])[..7], "by": "customer" });
    let report = office.call(json!({ "call": "sales-report", "query": query }))?;
    let count_on = |day: Day| book.invoice_days.iter().filter(|dated| **dated == day).count() as i64;
    let months = DAYS.map(|day| PRICE * count_on(day));
    same("net sales", &report["total"]["months"], &json!(months))
}

fn counted_from_today(office: &Office, book: &Book) -> Outcome {
    let today = book.today();
    let order = office.subject("order", 0);
    let draft = office.call(json!({ "call": "billing-draft", "input": { "about": order } }))?;
    let page = office.call(json!({ "call": "billing", "subject": order }))?;
    if book.today() != today {
        return counted_from_today(office, book);
    }
    same("proposed day", &draft["billed"]["day"], &json!(today.to_string()))?;
    let due: NaiveDate = date(DUE).parse().unwrap();
    let shown = items(&page["invoices"]).map(|invoice| whole(&invoice["balance"]["days_late"]));
    same_rows(
        "days late",
        shown,
        vec![(today - due).num_days(); book.invoice_days.len()],
    )
}

fn play(mut story: Story, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut office = Office::alone();
    office.add_product("N0")?;
    office.add_partner("N0")?;
    let customer = json!({ "partner": office.subject("partner", 0) });
    let mut input = order_input(&customer, &office.subject("product", 0), 5_000, PRICE);
    input["purpose"] = json!("sale");
    input["number"] = json!("N0");
    office.sign(json!({ "call": "order-review", "input": input }))?;
    let mut book = Book::default();
    for step in [Step::ChangeZone(0), Step::Ship(0), Step::Invoice(0)] {
        take(&mut office, step, &book)?;
        book.apply(step);
    }
    for choice in choices {
        let Some(step) = choose(&book, *choice).filter(|step| story.takes(step, counts)) else {
            continue;
        };
        take(&mut office, step, &book)?;
        book.apply(step);
        story.expect(false, || {
            vec![
                listed_by_day(&office, "shipments", &book.departure_days()),
                listed_by_day(&office, "invoices", &book.invoice_days),
                sales(&office, &book),
                counted_from_today(&office, &book),
            ]
        })?;
    }
    story.finish()
}

/// The zone holds for a whole process, so the firm gets its own.
#[test]
fn days_equal_the_model_in_every_zone() {
    if std::env::var_os(CHILD_VARIABLE).is_some() {
        let required = ["ChangeZone(1)", "ChangeZone(2)", "ChangeZone(3)", "Restart", "Restore"];
        play_firms(1, 1, |choices, counts| play(Story::new(12, &required), choices, counts));
    } else {
        let mut child = Command::new(std::env::current_exe().unwrap());
        let output = child.args([TEST, "--exact"]).env(CHILD_VARIABLE, "1").output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && printed.contains(" 1 passed"), "{printed}");
    }
}
