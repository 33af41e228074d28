//! Compares the board, the shipments' pages, Home, the customers' reports and the free time with the book.

use super::book::{Book, CUSTOMERS, Container, Day, EUROS_A_DAY, Fact, Period, Status, VESSELS};
use super::clerk::destination;
use super::days::{date, today};
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Each filter of the board, with the entries on Home that it stands for.
const CHIPS: [(&str, &[&str]); 8] = [
    ("rolled", &["rolled"]),
    ("held", &["exception"]),
    ("back-in-terminal", &["back-in-terminal"]),
    ("eta-slipped", &["eta-slipped"]),
    ("late", &["late", "will-be-late"]),
    ("last-free-day", &["last-free-day", "discharge-unknown"]),
    ("demurrage", &["demurrage"]),
    ("empty-to-return", &["empty-to-return", "detention"]),
];

/// The code of a status, and its name in a report.
const fn names(status: Status) -> (&'static str, &'static str) {
    match status {
        Status::Rolled => ("rolled", "Rolled"),
        Status::Booked => ("booked", "Booked"),
        Status::InTransit => ("in-transit", "In transit"),
        Status::Arrived => ("arrived", "Arrived"),
        Status::BackLaden => ("back-in-terminal", "Back in terminal"),
        Status::Discharged => ("discharged", "Discharged"),
        Status::PickedUp => ("picked-up", "Picked up"),
        Status::AtDestination => ("at-destination", "At the destination"),
        Status::Returned => ("returned", "Returned"),
        Status::Delivered => ("delivered", "Delivered"),
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

fn entry_of<'a>(list: &'a Value, container: &Container) -> &'a Value {
    items(list)
        .find(|entry| entry["container"] == container.number)
        .unwrap_or(&Value::Null)
}

/// Its code, the job's number, and the container if it is about one.
type Alert<'a> = [&'a str; 3];

struct Comparison<'a> {
    office: &'a Office,
    book: &'a Book,
    today: Day,
    differences: Vec<Outcome>,
}

/// All differences.
pub fn compare(office: &Office, book: &Book) -> Vec<Outcome> {
    let mut comparison = Comparison {
        office,
        book,
        today: today(),
        differences: Vec::new(),
    };
    let mut outcomes = vec![comparison.home(), comparison.board()];
    outcomes.extend((0..book.jobs.len()).map(|job| comparison.page(job)));
    outcomes.extend(CUSTOMERS.map(|customer| comparison.report(customer)));
    outcomes.extend(comparison.differences);
    // Midnight has changed the days that are charged.
    if comparison.today == today() {
        outcomes
    } else {
        compare(office, book)
    }
}

impl<'a> Comparison<'a> {
    fn expect(&mut self, what: &str, found: &Value, expected: &Value) {
        if found != expected {
            self.differences
                .push(Err(format!("{what}: {found}, but the book has {expected}")));
        }
    }

    /// A job of which nothing has moved is packed.
    fn names_in(&self, job: usize, status: Status) -> (&'static str, &'static str) {
        let is_packed = self
            .book
            .of_job(job)
            .all(|container| container.status() == Status::Booked);
        if is_packed { ("packed", "Packed") } else { names(status) }
    }

    fn alerts(&self) -> BTreeSet<Alert<'a>> {
        let book = self.book;
        let mut alerts = BTreeSet::new();
        for container in &book.containers {
            let job = &book.jobs[container.job];
            let is_split_off = container.job != container.listed_job;
            let misses_date = job
                .agreed
                .is_some_and(|agreed| agreed >= self.today && container.open_eta() > Some(agreed));
            let of_container = [
                (container.status() == Status::Rolled && !is_split_off).then_some("rolled"),
                (container.status() == Status::BackLaden).then_some("back-in-terminal"),
                container.free_time_alert(job, self.today),
            ];
            let of_job = [
                container.is_held().then_some("exception"),
                container.slip_alerts().then_some("eta-slipped"),
                container.is_late(job, self.today).then_some("late"),
                misses_date.then_some("will-be-late"),
            ];
            alerts.extend(
                of_container
                    .into_iter()
                    .flatten()
                    .map(|code| [code, job.number.as_str(), container.number]),
            );
            alerts.extend(of_job.into_iter().flatten().map(|code| [code, job.number.as_str(), ""]));
        }
        alerts
    }

    fn row(&mut self, screen: &str, row: &Value) {
        let job = self
            .book
            .jobs
            .iter()
            .position(|job| row["number"] == job.number)
            .unwrap();
        let all = Vec::from_iter(self.book.of_job(job));
        let status = all.iter().map(|container| container.status()).min().unwrap();
        let slips = all.iter().map(|container| (container.slip_alerts(), container.slip()));
        let expected = json!({
            "code": self.names_in(job, status).0,
            "count": all.iter().filter(|container| container.status() == status).count(),
            "total": all.len(),
            "held": all.iter().any(|container| container.is_held()),
            "late": all.iter().any(|container| container.is_late(&self.book.jobs[job], self.today)),
            "slip": slips.max().unwrap().1,
        });
        let working = &row["transport"]["working"];
        let found = json!({
            "code": working["code"], "count": working["count"], "total": working["total"], "held": working["is_held"],
            "late": working["lateness"]["is_past"] == true, "slip": working["eta_slip"]["days"],
        });
        self.expect(&format!("N{job} on {screen}"), &found, &expected);
    }

    fn home(&mut self) -> Outcome {
        let home = self.office.call(json!({ "call": "home" }))?;
        let mut found = BTreeSet::new();
        let mut rows = Vec::new();
        for entry in items(&home["now"]).chain(items(&home["watch"])) {
            let code = text(&entry["code"]);
            if code == "diverted" || CHIPS.iter().any(|(_, codes)| codes.contains(&code)) {
                let container = entry["values"]["container"].as_str().filter(|_| code != "eta-slipped");
                found.insert([code, text(&entry["row"]["number"]), container.unwrap_or_default()]);
                if !rows.contains(&&entry["row"]) {
                    rows.push(&entry["row"]);
                    self.row("Home", &entry["row"]);
                }
            }
        }
        let expected = self.alerts();
        let surplus = json!(Vec::from_iter(found.difference(&expected)));
        self.expect("Home", &surplus, &json!(Vec::from_iter(expected.difference(&found))));
        Ok(())
    }

    /// Compares the jobs under a filter, and returns their rows.
    fn list(&mut self, chip: &str, expected: &BTreeSet<&str>) -> Outcome<Value> {
        let mut page = self.office.call(json!({
            "call": "list", "table": "shipments", "text": "", "chip": chip, "sort": "number", "descending": false,
            "offset": 0, "limit": 50, "trade": true,
        }))?;
        let found = json!(BTreeSet::from_iter(
            items(&page["rows"]).map(|row| text(&row["number"]))
        ));
        self.expect(&format!("filter {chip}"), &found, &json!(expected));
        Ok(page["rows"].take())
    }

    fn board(&mut self) -> Outcome {
        let book = self.book;
        let rows = self.list("all", &book.jobs.iter().map(|job| job.number.as_str()).collect())?;
        for row in items(&rows) {
            self.row("the board", row);
        }
        let is_travelling = |container: &&Container| {
            !container.is_at_end()
                && book
                    .of_job(container.job)
                    .any(|other| other.status() >= Status::InTransit)
        };
        let travelling = book.containers.iter().filter(is_travelling);
        let jobs = travelling.map(|container| book.jobs[container.job].number.as_str());
        self.list("working-in-transit", &jobs.collect())?;
        let alerts = self.alerts();
        for (chip, codes) in CHIPS {
            let listed = alerts.iter().filter(|[code, ..]| codes.contains(code));
            let mut jobs = BTreeSet::from_iter(listed.map(|[_, job, _]| *job));
            if chip == "eta-slipped" {
                // It also lists the slips that do not alert.
                let slipped = book.containers.iter().filter(|container| container.slip().is_some());
                jobs.extend(slipped.map(|container| book.jobs[container.job].number.as_str()));
            }
            self.list(chip, &jobs)?;
        }
        Ok(())
    }

    /// A job arrives and is delivered with its last container.
    fn ledger(&mut self, job: usize, view: &Value) {
        let containers = Vec::from_iter(self.book.of_job(job));
        if containers.iter().any(|container| !container.knows(Fact::Delivered)) {
            let is_signed = json!(view["stage"] == "delivered");
            self.expect(&format!("delivery of N{job}"), &is_signed, &json!(false));
        }
        let end = destination(containers[0]);
        let mut movements = items(&view["movements"]);
        let is_signed = movements.any(|moved| moved["event"] == "arrived" && moved["place"]["name"] == end);
        let is_complete = containers.iter().all(|container| container.has_arrival());
        // A rollover that is reported late takes back no arrival.
        if is_complete || !self.book.jobs[job].was_complete {
            self.expect(&format!("arrival of N{job}"), &json!(is_signed), &json!(is_complete));
        }
    }

    fn page(&mut self, job: usize) -> Outcome {
        let book = self.book;
        let shipment = self.office.subject("shipment", job);
        let page = self.office.call(json!({ "call": "open", "subject": shipment }))?;
        self.row("its page", &page["row"]);
        self.ledger(job, &page["view"]);
        let progress = self
            .office
            .call(json!({ "call": "shipment-progress", "shipment": shipment }))?;
        let times = self.office.call(json!({ "call": "free-time", "shipment": shipment }))?;
        for container in book.of_job(job) {
            let cargo = entry_of(&progress["containers"], container);
            // The released field is that of the box, and has no status for one that is back laden.
            let status = match container.status() {
                _ if container.knows(Fact::EmptyReturned) => "empty-returned",
                Status::BackLaden => "discharged",
                other => names(other).0,
            };
            let etas = ["final_eta", "eta"].map(|name| text(&cargo[name]["time"]).get(..10));
            let eta = etas.into_iter().flatten().next();
            let vessel = VESSELS[container.vessel()].name;
            self.expect(
                &format!("{} on the page of N{job}", container.number),
                &json!([
                    cargo["status"],
                    cargo["conveyance"],
                    eta,
                    cargo["eta_slip"]["days"],
                    cargo["holds"][0].is_object()
                ]),
                &json!([
                    status,
                    vessel,
                    container.open_eta().map(date),
                    container.slip(),
                    container.is_held()
                ]),
            );
            self.free_time(container, entry_of(&times, container));
        }
        Ok(())
    }

    fn free_time(&mut self, container: &Container, time: &Value) {
        let demurrage = container.demurrage(&self.book.jobs[container.job], self.today);
        let days = demurrage
            .as_ref()
            .and_then(|period| period.charged)
            .filter(|days| *days > 0);
        let expected = [demurrage, container.detention(self.today)].map(|period| match period {
            Some(Period { last, charged }) => json!([date(last), charged]),
            None => json!([null, null]),
        });
        let found = ["demurrage", "detention"].map(|name| json!([time[name]["last_day"], time[name]["days_over"]]));
        self.expect(
            &format!("free time of {}", container.number),
            &json!([found, time["demurrage"]["cost"]["amount"]]),
            &json!([expected, days.map(|days| days * EUROS_A_DAY * 100)]),
        );
    }

    fn report(&mut self, customer: &str) -> Outcome {
        let book = self.book;
        let file = self
            .office
            .call(json!({ "call": "status-report", "customer": customer, "language": "en", "format": "html" }))?;
        let html = String::from_utf8(base::convert::decode_base64(text(&file["content"]), "file").unwrap()).unwrap();
        for container in &book.containers {
            let job = &book.jobs[container.job];
            let is_its = |card: &&str| card.contains(container.number) && card.contains(&job.reference);
            let cards = Vec::from_iter(html.split("<article>").filter(is_its));
            let what = format!("{} in the report for {customer}", container.number);
            self.expect(
                &what,
                &json!(cards.len()),
                &json!(usize::from(job.customer == customer)),
            );
            let Some(card) = cards.first() else { continue };
            let fact = |label: &str| between(card, &format!("<dt>{label}</dt><dd>"), "<");
            let has_remark = |remark: &str| card.contains(&format!("<strong>{remark}</strong>"));
            let found = json!({
                "title": between(card, "<h2>", "<"), "status": between(card, "<b>", "<"), "eta": fact("ETA"),
                "held": has_remark("Held"), "late": has_remark("Late"),
            });
            let expected = json!({
                "title": format!("{} · {}", job.reference, job.number),
                "status": self.names_in(container.job, container.status()).1,
                "eta": container.open_eta().map(date),
                "held": container.is_held(),
                "late": container.is_late(job, self.today),
            });
            self.expect(&what, &found, &expected);
            // Containers that are alike share a card, which has their earliest day.
            let waiting = book
                .containers
                .iter()
                .filter(|other| card.contains(other.number) && other.is_in_terminal());
            let days = waiting
                .filter_map(|other| Some((other.demurrage(job, self.today)?.last, other.knows(Fact::Discharged))));
            let earliest = days
                .min()
                .map(|(day, is_sure)| format!("{}{}", if is_sure { "" } else { "~" }, date(day)));
            self.expect(&what, &json!(fact("Last free day")), &json!(earliest));
        }
        Ok(())
    }
}
