//! What it costs that one record moves five rooms, what a score with its reasons costs, and a look at the papers of a large consignment.

use super::grown::milliseconds;
use super::measure::{quantile, rounded};
use super::mix::Mix;
use super::network::{PATIENCE, broken};
use super::solo::{confirmed, found, founded, scratch};
use super::traffic::{FIRMS, Traffic};
use crate::{App, Options, UserError};
use ledger::{Party, Record};
use node::Node;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::mpsc::{Receiver, channel};
use std::time::Instant;
use systems::customs::checks;
use systems::customs::formats::{self, eu};
use systems::customs::papers::Papers;

/// Arrivals are measured on so many ledgers, …
const LEDGERS: usize = 3;
/// … on each in so many rounds, …
const ROUNDS: usize = 15;
/// … in each so many one by one, which is a block each, …
const LONE: usize = 8;
/// … and so many in one block.
const TOGETHER: usize = 100;
/// The firm that sells in most of the trades, and is scored. The first one governs the ledger: what others settle with it bears them out.
const SELLER: usize = 1;
/// Shipments of which nobody else hears have other numbers than those of trades.
const ALONE: usize = 1_000_000;
/// How often the rest is measured.
const LOOKS: usize = 9;
/// Lines of the consignment.
const LINES: usize = 200;

/// `bench rooms`.
pub fn run() -> Result<Value, UserError> {
    let path = scratch("rooms")?;
    let outcome = measure(&path);
    let _left = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(folder: &Path) -> Result<Value, UserError> {
    let mut arrivals = Arrivals::default();
    for other in 1..LEDGERS {
        arrivals.on_new_ledger(&folder.join(other.to_string()))?;
    }
    let path = &folder.join("scored");
    let seller = arrivals.on_new_ledger(path)?;
    let score = score(path, &seller)?;
    let (first_look, _) = look(&having_followed(path)?, &seller)?;
    let check = check()?;
    let [ratio, lone_ratio] = [&arrivals.together, &arrivals.lone].map(ratio);
    let [plain, heard] = arrivals.together.map(|found| median(found) * 1000.0 / TOGETHER as f64);
    let [lone_plain, lone_heard] = arrivals.lone.map(median);
    Ok(json!({
        "plain_us": rounded(plain),
        "five_rooms_us": rounded(heard),
        "ratio": rounded(ratio),
        "lone_plain_ms": rounded(lone_plain),
        "lone_five_rooms_ms": rounded(lone_heard),
        "lone_ratio": rounded(lone_ratio),
        "subjects_moved": arrivals.moved,
        "score_unread_ms": rounded(score.first[0]),
        "score_first_look_ms": rounded(first_look),
        "score_ms": rounded(median(score.first)),
        "score_again_ms": rounded(median(score.again)),
        "score_settled": score.settled,
        "check_ms": rounded(median(check.ms)),
        "check_lines": LINES,
        "check_findings": check.findings,
    }))
}

/// Of each two that were measured one right after the other: a machine that others use too changes its pace from second to second.
fn ratio([plain, heard]: &[Vec<f64>; 2]) -> f64 {
    median(heard.iter().zip(plain).map(|(heard, plain)| heard / plain).collect())
}

fn median(mut found: Vec<f64>) -> f64 {
    found.sort_by(f64::total_cmp);
    quantile(&found, 0.5)
}

/// Milliseconds for arrivals of which nobody else hears, and for those that move five rooms.
#[derive(Default)]
struct Arrivals {
    /// Each by itself.
    lone: [Vec<f64>; 2],
    /// A whole block of them.
    together: [Vec<f64>; 2],
    /// How many subjects one of the second kind writes.
    moved: usize,
}

impl Arrivals {
    /// Measures more of them; gives who sold most there.
    fn on_new_ledger(&mut self, path: &Path) -> Result<Party, UserError> {
        let bench = found(path)?;
        let mut traffic = founded(&bench.node, Mix::Rooms)?;
        arrivals(&bench.node, &mut traffic, self)?;
        bench.node.views_ready();
        Ok(traffic.operators(FIRMS)[SELLER])
    }
}

/// Records of many shipments or trades: up to the last arrival of each, that arrival, and what comes after it.
#[derive(Default)]
struct Journeys {
    before: Vec<Record>,
    arrivals: Vec<Record>,
    after: Vec<Record>,
}

impl Journeys {
    fn add(&mut self, records: Vec<Record>) -> Result<(), UserError> {
        let arrives = |record: &Record| record.kind().as_str() == "logistics.arrived.1";
        let last = records.iter().rposition(arrives).ok_or_else(|| broken("no arrival"))?;
        let mut records = records.into_iter();
        self.before.extend(records.by_ref().take(last));
        self.arrivals.extend(records.next());
        self.after.extend(records);
        Ok(())
    }
}

/// The same kind of record with and without hearers, in turns. What one costs is the whole way through a node: canonical check, signature, rules, states, index, disk.
fn arrivals(node: &Node, traffic: &mut Traffic, found: &mut Arrivals) -> Result<(), UserError> {
    for round in 0..ROUNDS {
        let mut journeys = [Journeys::default(), Journeys::default()];
        for place in 0..LONE + TOGETHER {
            let number = round * (LONE + TOGETHER) + place;
            journeys[0].add(traffic.shipment(ALONE + number)?)?;
            journeys[1].add(trade(traffic, number)?)?;
        }
        for journeys in &mut journeys {
            confirmed(node.submit(std::mem::take(&mut journeys.before))?)?;
        }
        found.moved = journeys[1].arrivals[0].subjects().len();
        // Whoever comes first in one round comes second in the next.
        let order = [round % 2, 1 - round % 2];
        for _ in 0..LONE {
            for which in order {
                let lone = journeys[which].arrivals.pop();
                found.lone[which].push(submitted(node, lone.as_slice())?);
            }
        }
        for which in order {
            found.together[which].push(submitted(node, &journeys[which].arrivals)?);
        }
        for journeys in journeys {
            confirmed(node.submit(journeys.after)?)?;
        }
    }
    Ok(())
}

/// One trade in four is among others: who trades with one firm only is borne out by nobody.
fn trade(traffic: &mut Traffic, number: usize) -> Result<Vec<Record>, UserError> {
    let seller = if number.is_multiple_of(4) {
        number / 4 % FIRMS
    } else {
        SELLER
    };
    traffic.trade(number, seller, 1 + number % (FIRMS - 3))
}

/// From the bytes of records to their certificate. Tables and search, which follow by themselves, have caught up before.
fn submitted(node: &Node, records: &[Record]) -> Result<f64, UserError> {
    node.views_ready();
    let start = Instant::now();
    let read = records.iter().map(|record| Record::parse(record.bytes()));
    confirmed(node.submit(read.collect::<Result<_, _>>().map_err(broken)?)?)?;
    Ok(milliseconds(start))
}

/// What `credit score` takes, …
struct Scored {
    /// … just after the ledger is opened, the first time with all records still to be read, since no application saw them come, …
    first: Vec<f64>,
    /// … and what a page takes on which it stands already.
    again: Vec<f64>,
    /// Deliveries and payments that both sides speak of.
    settled: Value,
}

fn score(path: &Path, party: &Party) -> Result<Scored, UserError> {
    let mut scored = Scored {
        first: Vec::with_capacity(LOOKS),
        again: Vec::with_capacity(LOOKS),
        settled: Value::Null,
    };
    for _ in 0..LOOKS {
        let app = open(path)?;
        for found in [&mut scored.first, &mut scored.again] {
            let took;
            (took, scored.settled) = look(&app, party)?;
            found.push(took);
        }
    }
    Ok(scored)
}

fn open(path: &Path) -> Result<App, UserError> {
    App::open(Options {
        data: Some(path.to_path_buf()),
    })
}

/// How many milliseconds the page of a firm's credit takes, and how much is settled by it.
fn look(app: &App, party: &Party) -> Result<(f64, Value), UserError> {
    let start = Instant::now();
    let page = app.call(json!({ "call": "credit", "about": party.to_string() }));
    let page = page.map_err(|error| UserError::new("bench.call").with("what", error))?;
    Ok((
        milliseconds(start),
        page["report"]["merchant"]["facts"]["settled"].clone(),
    ))
}

/// An application that was open while all records came, and has done with them. They come again when what was derived is gone.
fn having_followed(path: &Path) -> Result<App, UserError> {
    std::fs::remove_file(path.join("views.db")).map_err(broken)?;
    let app = open(path)?;
    let firm = app.firm()?;
    all_told(&firm.node, &blocks_told(&firm.node))?;
    Ok(app)
}

/// The heights of which listeners are told from now on. They are told in their order: so when those before have done.
fn blocks_told(node: &Node) -> Receiver<u64> {
    let (tell, told) = channel();
    node.on_commit(Box::new(move |committed| {
        let _gone = tell.send(committed.height);
    }));
    told
}

/// Waits for the newest block.
fn all_told(node: &Node, told: &Receiver<u64>) -> Result<(), UserError> {
    while told.recv_timeout(PATIENCE).map_err(broken)? < node.views_progress().1 {}
    Ok(())
}

/// What `customs check` takes.
struct Checked {
    ms: Vec<f64>,
    findings: usize,
}

/// A declaration is read from its file, and looked at beside order, payment, waybill and packages.
fn check() -> Result<Checked, UserError> {
    let papers: Papers = serde_json::from_value(consignment()).map_err(broken)?;
    let file = serde_json::to_vec(&eu::write(&papers)?).map_err(broken)?;
    let mut checked = Checked {
        ms: Vec::with_capacity(LOOKS),
        findings: 0,
    };
    for _ in 0..LOOKS {
        let mut beside = papers.clone();
        let start = Instant::now();
        let mut reading = formats::read(&[("declaration.json", file.as_slice())])?;
        let read = reading.consignments.pop().ok_or_else(|| broken("no declaration"))?;
        beside.declaration = read.declaration;
        checked.findings = checks::check(&beside).len();
        checked.ms.push(milliseconds(start));
    }
    Ok(checked)
}

/// Bed linen in two hundred designs, whose papers agree.
fn consignment() -> Value {
    let lines = |line: fn(usize) -> Value| (1..=LINES).map(line).collect::<Vec<Value>>();
    let ordered = |number: usize| json!({"number": number, "item": format!("DC-{number}"), "description": format!("Duvet cover, design {number}"), "quantity": "10", "unit": "H87", "price": "18", "total": "180"});
    let declared = |number: usize| {
        json!({"number": number, "item": format!("DC-{number}"), "tariff": "6302310090", "description": format!("Duvet cover of cotton sateen, design {number}"),
        "origin": "CN", "quantity": "10", "unit": "H87", "price": "18", "total": "180", "net": "11.5", "gross": "12.5"})
    };
    let packed =
        |number: usize| json!({"item": format!("DC-{number}"), "quantity": "10", "unit": "H87", "origin": "CN"});
    let consignee = json!({"name": "Rheinbett Handels GmbH"});
    json!({
        "orders": [{"number": "RB-2041", "currency": "EUR", "goods": "36000", "freight": "900", "total": "36900",
            "buyer": consignee, "consignee": consignee, "lines": lines(ordered)}],
        "payments": [{"order": "RB-2041", "amount": "36900", "currency": "EUR"}],
        "waybill": {"number": "CIM 8801", "consignee": consignee, "from": "CN", "gross": "2500", "packages": 200, "package_kind": "CT"},
        "declaration": {"date": "2026-12-01", "regime": "eu-h1", "transport_document": "CIM 8801", "consignee": consignee, "consumer": false,
            "destination": "DE", "currency": "EUR", "goods": "36000", "gross": "2500", "net": "2300", "packages": 200, "package_kind": "CT",
            "lines": lines(declared)},
        "packed": lines(packed),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rooms::credit::{Files, report};
    use crate::terminal::Temporary;
    use ledger::Subject;
    use systems::credit::score::{AsOf, code};

    #[test]
    fn a_score_from_what_was_kept_is_the_score_from_the_records() {
        let folder = Temporary::make().unwrap();
        let bench = found(&folder.0).unwrap();
        let mut traffic = founded(&bench.node, Mix::Rooms).unwrap();
        let seller = traffic.operators(FIRMS)[SELLER];
        // To a buyer that is borne out only later, when it sells to who governs.
        for number in 0..8 {
            confirmed(bench.node.submit(traffic.trade(number, SELLER, 2).unwrap()).unwrap()).unwrap();
        }
        let later = traffic.trade(8, SELLER + 2, FIRMS - 3).unwrap();
        let earlier = bench.node.head().unwrap().height;
        confirmed(bench.node.submit(later).unwrap()).unwrap();
        bench.node.views_ready();
        drop(bench);
        let scored = |heights: &[u64]| {
            let app = App::open(Options {
                data: Some(folder.0.clone()),
            })
            .unwrap();
            let firm = app.firm().unwrap();
            let time = firm.node.head().unwrap().time;
            let whole = |height: &u64| json!(report::whole(&firm, &seller, AsOf { height: *height, time }).unwrap());
            heights.iter().map(whole).collect::<Vec<_>>()
        };
        let read = scored(&[earlier, earlier + 1]);
        assert_ne!(
            read[0]["merchant"]["score"]["parts"],
            read[1]["merchant"]["score"]["parts"]
        );
        let views = rusqlite::Connection::open(folder.0.join("views.db")).unwrap();
        let kept = views.query_row("SELECT count(*) FROM folded", [], |row| row.get::<_, u32>(0));
        assert_eq!(kept, Ok(3), "two files, and the buyer's partners");
        assert_eq!(scored(&[earlier, earlier + 1]), read);
    }

    #[test]
    fn a_long_file_is_read_as_its_records_come_and_a_short_one_left_alone() {
        let folder = Temporary::make().unwrap();
        let bench = found(&folder.0).unwrap();
        let mut traffic = founded(&bench.node, Mix::Rooms).unwrap();
        let _files = Files::following(&bench.node);
        let told = blocks_told(&bench.node);
        for number in 0..8 {
            let trade = traffic.trade(number, SELLER, 1 + number).unwrap();
            confirmed(bench.node.submit(trade).unwrap()).unwrap();
        }
        all_told(&bench.node, &told).unwrap();
        let is_kept = |party: &Party| {
            let file = Subject::owned("credit", party, "self").unwrap();
            bench.node.folded(&file, &code()).unwrap().is_some()
        };
        let firms = traffic.operators(FIRMS);
        assert_eq!(
            firms.iter().filter(|party| is_kept(party)).collect::<Vec<_>>(),
            [&firms[SELLER]]
        );
    }
}
