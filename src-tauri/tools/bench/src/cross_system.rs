//! Benchmarks a record that propagates to five systems, a credit score with its reasons, and the customs check of a
//! large consignment.

use super::large_ledger::elapsed_ms;
use super::measure::{quantile, round_to_thousandths};
use super::network::{STALL_TIMEOUT, bench_error};
use super::solo::{create_ledger, ensure_confirmed, scratch_path, set_up_firms};
use super::traffic::{FIRM_COUNT, Traffic};
use super::workload::Workload;
use app::{App, ErrorCode, Options, UserError};
use customs::checks;
use customs::messages::{self, eu};
use customs::trade_documents::TradeDocuments;
use ledger::{Party, Record};
use node::Node;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::mpsc::{Receiver, channel};
use std::time::Instant;

/// Number of ledgers on which arrivals are measured.
const LEDGER_COUNT: usize = 3;
/// Rounds per ledger.
const ROUNDS_PER_LEDGER: usize = 15;
/// Arrivals per round submitted singly, one block each.
const SINGLE_ARRIVALS: usize = 8;
/// Arrivals per round submitted in one block.
const BATCHED_ARRIVALS: usize = 100;
/// Index of the firm that sells in most trades and is scored. Firm 0 governs the ledger, so trades settled with it
/// corroborate the others.
const SELLER_INDEX: usize = 1;
/// Number offset that separates standalone shipments from those of trades.
const STANDALONE_OFFSET: usize = 1_000_000;
/// Repetitions of the score and customs measurements.
const REPETITIONS: usize = 9;
/// Lines of the consignment.
const CONSIGNMENT_LINES: usize = 200;

/// `bench rooms`.
pub fn run() -> Result<Value, UserError> {
    let path = scratch_path("rooms")?;
    let outcome = measure(&path);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(folder: &Path) -> Result<Value, UserError> {
    let mut arrivals = ArrivalTimings::default();
    for other in 1..LEDGER_COUNT {
        arrivals.measure_on_new_ledger(&folder.join(other.to_string()))?;
    }
    let path = &folder.join("scored");
    let seller = arrivals.measure_on_new_ledger(path)?;
    let score = measure_score(path, &seller)?;
    let (first_look, _) = time_credit_page(&open_after_replay(path)?, &seller)?;
    let check = measure_customs_check()?;
    let [ratio, lone_ratio] = [&arrivals.batched, &arrivals.single].map(median_ratio);
    let [plain, propagated] = arrivals
        .batched
        .map(|timings| median(timings) * 1000.0 / BATCHED_ARRIVALS as f64);
    let [lone_plain, lone_propagated] = arrivals.single.map(median);
    Ok(json!({
        "plain_us": round_to_thousandths(plain),
        "five_rooms_us": round_to_thousandths(propagated),
        "ratio": round_to_thousandths(ratio),
        "lone_plain_ms": round_to_thousandths(lone_plain),
        "lone_five_rooms_ms": round_to_thousandths(lone_propagated),
        "lone_ratio": round_to_thousandths(lone_ratio),
        "subjects_moved": arrivals.subjects_written,
        "score_unread_ms": round_to_thousandths(score.cold[0]),
        "score_first_look_ms": round_to_thousandths(first_look),
        "score_ms": round_to_thousandths(median(score.cold)),
        "score_again_ms": round_to_thousandths(median(score.warm)),
        "score_settled": score.settled,
        "check_ms": round_to_thousandths(median(check.ms)),
        "check_lines": CONSIGNMENT_LINES,
        "check_findings": check.findings,
    }))
}

/// Median ratio of back-to-back pairs, because the speed of a shared machine varies from second to second.
fn median_ratio([plain, propagated]: &[Vec<f64>; 2]) -> f64 {
    median(
        propagated
            .iter()
            .zip(plain)
            .map(|(propagated, plain)| propagated / plain)
            .collect(),
    )
}

fn median(mut timings: Vec<f64>) -> f64 {
    timings.sort_by(f64::total_cmp);
    quantile(&timings, 0.5)
}

/// Milliseconds for standalone arrivals (index 0) and for arrivals that propagate to five systems (index 1).
#[derive(Default)]
struct ArrivalTimings {
    /// One arrival per block.
    single: [Vec<f64>; 2],
    /// A full block of arrivals.
    batched: [Vec<f64>; 2],
    /// Number of subjects that a propagating arrival writes.
    subjects_written: usize,
}

impl ArrivalTimings {
    /// Adds measurements from a new ledger and returns its main seller.
    fn measure_on_new_ledger(&mut self, path: &Path) -> Result<Party, UserError> {
        let bench = create_ledger(path)?;
        let mut traffic = set_up_firms(&bench.node, Workload::Trades)?;
        measure_arrivals(&bench.node, &mut traffic, self)?;
        bench.node.wait_for_views();
        Ok(traffic.operators(FIRM_COUNT)[SELLER_INDEX])
    }
}

/// Records of many shipments or trades, split around the last arrival of each.
#[derive(Default)]
struct Journeys {
    before: Vec<Record>,
    measure_arrivals: Vec<Record>,
    after: Vec<Record>,
}

impl Journeys {
    fn add(&mut self, records: Vec<Record>) -> Result<(), UserError> {
        let arrives = |record: &Record| record.kind().as_str() == "logistics.arrived.1";
        let last = records
            .iter()
            .rposition(arrives)
            .ok_or_else(|| bench_error("no arrival"))?;
        let mut records = records.into_iter();
        self.before.extend(records.by_ref().take(last));
        self.measure_arrivals.extend(records.next());
        self.after.extend(records);
        Ok(())
    }
}

/// Alternates arrivals with and without subscribers. Each is timed through the whole node: canonical check, signature,
/// rules, states, index, disk.
fn measure_arrivals(node: &Node, traffic: &mut Traffic, timings: &mut ArrivalTimings) -> Result<(), UserError> {
    for round in 0..ROUNDS_PER_LEDGER {
        let mut journeys = [Journeys::default(), Journeys::default()];
        for place in 0..SINGLE_ARRIVALS + BATCHED_ARRIVALS {
            let number = round * (SINGLE_ARRIVALS + BATCHED_ARRIVALS) + place;
            journeys[0].add(traffic.shipment_records(STANDALONE_OFFSET + number)?)?;
            journeys[1].add(trade_records(traffic, number)?)?;
        }
        for journeys in &mut journeys {
            ensure_confirmed(node.submit(std::mem::take(&mut journeys.before))?)?;
        }
        timings.subjects_written = journeys[1].measure_arrivals[0].subjects().len();
        // Swap the order each round.
        let order = [round % 2, 1 - round % 2];
        for _ in 0..SINGLE_ARRIVALS {
            for which in order {
                let lone = journeys[which].measure_arrivals.pop();
                timings.single[which].push(time_submit(node, lone.as_slice())?);
            }
        }
        for which in order {
            timings.batched[which].push(time_submit(node, &journeys[which].measure_arrivals)?);
        }
        for journeys in journeys {
            ensure_confirmed(node.submit(journeys.after)?)?;
        }
    }
    Ok(())
}

/// Every fourth trade has another seller, because a firm with a single trading partner is not corroborated.
fn trade_records(traffic: &mut Traffic, number: usize) -> Result<Vec<Record>, UserError> {
    let seller = if number.is_multiple_of(4) {
        number / 4 % FIRM_COUNT
    } else {
        SELLER_INDEX
    };
    traffic.trade_records(number, seller, 1 + number % (FIRM_COUNT - 3))
}

/// Milliseconds from record bytes to their certificate. The asynchronous views catch up first.
fn time_submit(node: &Node, records: &[Record]) -> Result<f64, UserError> {
    node.wait_for_views();
    let start = Instant::now();
    let read = records.iter().map(|record| Record::parse(record.bytes()));
    ensure_confirmed(node.submit(read.collect::<Result<_, _>>().map_err(bench_error)?)?)?;
    Ok(elapsed_ms(start))
}

/// Timings of `credit score`.
struct ScoreTimings {
    /// The first score after each opening of the ledger. The very first must read all records, since no application was
    /// open when they arrived.
    cold: Vec<f64>,
    /// A repeated score, with the result cached.
    warm: Vec<f64>,
    /// Deliveries and payments that both sides confirmed.
    settled: Value,
}

fn measure_score(path: &Path, party: &Party) -> Result<ScoreTimings, UserError> {
    let mut scored = ScoreTimings {
        cold: Vec::with_capacity(REPETITIONS),
        warm: Vec::with_capacity(REPETITIONS),
        settled: Value::Null,
    };
    for _ in 0..REPETITIONS {
        let app = open(path)?;
        for timings in [&mut scored.cold, &mut scored.warm] {
            let took;
            (took, scored.settled) = time_credit_page(&app, party)?;
            timings.push(took);
        }
    }
    Ok(scored)
}

fn open(path: &Path) -> Result<App, UserError> {
    App::open(Options {
        data: Some(path.to_path_buf()),
    })
}

/// Times the credit page of a firm in milliseconds, and returns its `settled` facts.
fn time_credit_page(app: &App, party: &Party) -> Result<(f64, Value), UserError> {
    let start = Instant::now();
    let page = app.call(json!({ "call": "credit", "about": party.to_string() }));
    let page = page.map_err(|error| UserError::new(ErrorCode::BenchCall).with("what", error))?;
    Ok((
        elapsed_ms(start),
        page["report"]["merchant"]["facts"]["settled"].clone(),
    ))
}

/// Opens an application that has processed every commit. Deleting the views makes the node replay them.
fn open_after_replay(path: &Path) -> Result<App, UserError> {
    std::fs::remove_file(path.join("views.db")).map_err(bench_error)?;
    let app = open(path)?;
    let firm = app.workspace()?;
    wait_for_head(&firm.node, &subscribe_to_heights(&firm.node))?;
    Ok(app)
}

/// Subscribes to committed heights. Listeners run in order, so a height arrives after the earlier listeners have
/// finished with it.
fn subscribe_to_heights(node: &Node) -> Receiver<u64> {
    let (sender, heights) = channel();
    node.on_commit(Box::new(move |committed| {
        let _gone = sender.send(committed.height);
    }));
    heights
}

/// Waits for the newest block.
fn wait_for_head(node: &Node, heights: &Receiver<u64>) -> Result<(), UserError> {
    while heights.recv_timeout(STALL_TIMEOUT).map_err(bench_error)? < node.views_progress().1 {}
    Ok(())
}

/// Timings and findings of `customs check`.
struct CheckTimings {
    ms: Vec<f64>,
    findings: usize,
}

/// Times parsing a declaration and checking it against order, payment, waybill and packages.
fn measure_customs_check() -> Result<CheckTimings, UserError> {
    let documents: TradeDocuments = serde_json::from_value(large_consignment()).map_err(bench_error)?;
    let file = serde_json::to_vec(&eu::write(&documents)?).map_err(bench_error)?;
    let mut checked = CheckTimings {
        ms: Vec::with_capacity(REPETITIONS),
        findings: 0,
    };
    for _ in 0..REPETITIONS {
        let mut compared = documents.clone();
        let start = Instant::now();
        let mut reading = messages::read(&[("declaration.json", file.as_slice())])?;
        let read = reading
            .consignments
            .pop()
            .ok_or_else(|| bench_error("no declaration"))?;
        compared.declaration = read.declaration;
        checked.findings = checks::check(&compared).len();
        checked.ms.push(elapsed_ms(start));
    }
    Ok(checked)
}

/// A consignment of bed linen in two hundred designs, with consistent documents.
fn large_consignment() -> Value {
    let lines = |line: fn(usize) -> Value| (1..=CONSIGNMENT_LINES).map(line).collect::<Vec<Value>>();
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
    use base::files::TempFolder;
    use finance::credit::report;
    use ledger::Subject;
    use systems::credit::score::{AsOf, code_hash};

    #[test]
    fn score_from_snapshot_equals_score_from_records() {
        let folder = TempFolder::create().unwrap();
        let bench = create_ledger(&folder.0).unwrap();
        let mut traffic = set_up_firms(&bench.node, Workload::Trades).unwrap();
        let seller = traffic.operators(FIRM_COUNT)[SELLER_INDEX];
        // The buyer is corroborated only later, when it sells to the governing firm.
        for number in 0..8 {
            ensure_confirmed(
                bench
                    .node
                    .submit(traffic.trade_records(number, SELLER_INDEX, 2).unwrap())
                    .unwrap(),
            )
            .unwrap();
        }
        let later = traffic.trade_records(8, SELLER_INDEX + 2, FIRM_COUNT - 3).unwrap();
        let earlier = bench.node.head().unwrap().height;
        ensure_confirmed(bench.node.submit(later).unwrap()).unwrap();
        bench.node.wait_for_views();
        drop(bench);
        let scored = |heights: &[u64]| {
            let app = App::open(Options {
                data: Some(folder.0.clone()),
            })
            .unwrap();
            let firm = app.workspace().unwrap();
            let time = firm.node.head().unwrap().time;
            let whole =
                |height: &u64| json!(report::complete_report(&firm, &seller, AsOf { height: *height, time }).unwrap());
            heights.iter().map(whole).collect::<Vec<_>>()
        };
        let read = scored(&[earlier, earlier + 1]);
        assert_ne!(
            read[0]["merchant"]["score"]["parts"],
            read[1]["merchant"]["score"]["parts"]
        );
        let views = node::open_connection(folder.0.join("views.db")).unwrap();
        let snapshots = views.query_row("SELECT count(*) FROM folded", [], |row| row.get::<_, u32>(0));
        assert_eq!(snapshots, Ok(3), "two files, and the buyer's partners");
        assert_eq!(scored(&[earlier, earlier + 1]), read);
    }

    #[test]
    fn only_long_credit_files_are_snapshotted_on_commit() {
        let folder = TempFolder::create().unwrap();
        let bench = create_ledger(&folder.0).unwrap();
        let mut traffic = set_up_firms(&bench.node, Workload::Trades).unwrap();
        bench.node.prefetch_credit_files();
        let heights = subscribe_to_heights(&bench.node);
        for number in 0..8 {
            let trade = traffic.trade_records(number, SELLER_INDEX, 1 + number).unwrap();
            ensure_confirmed(bench.node.submit(trade).unwrap()).unwrap();
        }
        wait_for_head(&bench.node, &heights).unwrap();
        let has_snapshot = |party: &Party| {
            let file = Subject::owned("credit", party, "self").unwrap();
            bench.node.snapshot(&file, &code_hash()).unwrap().is_some()
        };
        let firms = traffic.operators(FIRM_COUNT);
        assert_eq!(
            firms.iter().filter(|party| has_snapshot(party)).collect::<Vec<_>>(),
            [&firms[SELLER_INDEX]]
        );
    }
}
