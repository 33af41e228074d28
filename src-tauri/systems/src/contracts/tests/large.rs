//! Tests of orders and contracts in parts, and of 100 shipments and invoices on one order.

use super::lifecycle::{CONTRACT, late_delivery_clause, offer_body, one_off_clause, shortage_clause, step};
use crate::contracts::evaluate::clause_outcome;
use crate::contracts::state::ContractState;
use crate::customs::parts::MAX_LINES as MAX_DECLARED_LINES;
use crate::customs::tests::parts::{commit_parts as commit_declaration_parts, declaration_for};
use crate::marketplace::records::{closing_of, set_closing};
use crate::shared::money::Bps;
use crate::shared::order_parts::{Closing, MAX_LINES};
use crate::shared::reservation::tests::submit_whole;
use crate::shared::reservation::{MAX_INPUTS, MAX_LOTS};
use crate::supply_chain::tests::{lot_body, product_body, with_field};
use crate::testing::trade::{self, DEADLINE, ORDER};
use crate::testing::{Scenario, Step, World, amount, day, place, run_scenario_in};
use crate::view::{OrderView, contract_view, order_view};
use crate::{CommittedRecord, Entry, Payload, RuleSet, State, parts};
use ledger::Subject;
use serde_json::{Value, json};
use std::ops::Range;
use std::sync::Arc;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![refusals(), crowded_contract()]
}

/// A number that gives a product the longest subject.
fn product_number(line: usize) -> String {
    "货".repeat(14) + &format!("{line:09}")
}

fn product(line: usize) -> String {
    format!("product:@M:{}{line:09}", "%E8%B4%A7".repeat(14))
}

/// For each of these products, a line with `count` pieces as its member `name`.
fn lines(products: Range<usize>, name: &str, count: i64) -> Value {
    let line = |line| with_field(json!({"product": product(line)}), name, amount(count, "H87"));
    products.map(line).collect()
}

/// A step that the harness splits as the composer does.
fn document(label: &'static str, who: &'static str, kind: &'static str, body: Value, rule: &'static str) -> Step {
    step(label, who, kind, with_field(body, "&", json!(true)), rule)
}

fn order_body(lines: &Value) -> Value {
    json!({"number": "A1", "seller": "@M", "lines": lines, "delivery": trade::delivery_terms()})
}

fn define_products(count: usize) -> Vec<Step> {
    let body = |line| product_body(&product_number(line), "H87");
    let define = |line| step("", "M", "supply-chain.product-defined", body(line), "");
    (0..count).map(define).collect()
}

/// B has ordered 100 pieces each of `count` products, and M has accepted.
fn agreed(count: usize) -> Vec<Step> {
    let ordered = order_body(&lines(0..count, "quantity", 100));
    let accepted = json!({"order": ORDER, "offer": "#ordered"});
    let mut steps = define_products(count);
    steps.push(document("ordered", "B", "marketplace.ordered", ordered, ""));
    steps.push(step("", "M", "marketplace.accepted", accepted, ""));
    steps
}

fn offer(clauses: &Value, lines: Value, rule: &'static str) -> Step {
    let body = with_field(offer_body(clauses), "lines", lines);
    document("", "B", "contracts.offered", body, rule)
}

fn accept() -> Step {
    let body = json!({"contract": CONTRACT, "order": ORDER});
    step("", "M", "contracts.accepted", body, "")
}

fn plan(number: usize, rule: &'static str) -> Step {
    let body = json!({"number": format!("S{number}"), "consignor": {"party": "@M"}, "consignee": {"party": "@B"},
        "orders": [ORDER], "legs": [{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}],
        "cargo": {"description": "Covers", "packages": 1}});
    step("", "M", "logistics.shipment-planned", body, rule)
}

/// A shipment reaches Duisburg on this day of January (`arrived`).
fn ship(number: usize, on: u32) -> Vec<Step> {
    let shipment = format!("shipment:@M:S{number}");
    let moved = |locode: &str, on| json!({"shipment": shipment, "place": place(locode), "at": day(on), "mode": "rail"});
    vec![
        plan(number, ""),
        step("", "M", "logistics.departed", moved("CNXIA", 10), ""),
        step("arrived", "M", "logistics.arrived", moved("DEDUI", on), ""),
    ]
}

fn receipt_body(number: usize, lines: &Value) -> Value {
    json!({"order": ORDER, "shipment": format!("shipment:@M:S{number}"), "lines": lines, "at": day(28)})
}

fn receipt(body: Value, rule: &'static str) -> Step {
    document("", "B", "marketplace.received", body, rule)
}

fn return_request(lines: &Value, rule: &'static str) -> Step {
    let body = json!({"order": ORDER, "lines": lines, "reason": "defect"});
    document("return", "B", "marketplace.return-asked", body, rule)
}

fn run(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("a large order", steps))
}

fn state_of(world: &World, subject: &Subject) -> Option<Arc<State>> {
    world.entries.get(subject).map(|entry| Arc::clone(&entry.state))
}

fn history<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let records = world.history.iter();
    let records = records.filter(|(record, ..)| record.subjects().contains(subject));
    records
        .map(|(record, payload, height)| CommittedRecord {
            record,
            payload,
            height: *height,
            time: world.time(),
        })
        .collect()
}

fn view(world: &World) -> OrderView {
    let order = world.subject(ORDER);
    let entry = &world.entries[&order];
    let state = parts::whole_state(&entry.state, &|part: &Subject| state_of(world, part)).unwrap();
    order_view(
        &order,
        &Entry { state, ..*entry },
        &history(world, &order),
        world.time(),
    )
    .unwrap()
}

/// The received and returned pieces of a line.
fn pieces(world: &World, line: usize) -> [i64; 2] {
    let line = view(world).lines.swap_remove(line);
    [line.received, line.returned].map(|quantity| quantity.millionths().unwrap() / 1_000_000)
}

fn contract(world: &World) -> &ContractState {
    let State::Contract(contract) = world.state(CONTRACT) else {
        panic!("not a contract")
    };
    contract
}

fn penalty(world: &World, clause: usize) -> u32 {
    let contract = contract(world);
    clause_outcome(&contract.terms[clause], contract, world.time()).share.0
}

fn refusals() -> Scenario {
    let certified = one_off_clause(json!({"uncertified": {"standard": "EN 71", "by": DEADLINE}}), 100);
    let late = json!([late_delivery_clause(0)]);
    let counted = receipt_body(1, &lines(0..1, "received", 5));
    let mut steps = agreed(21);
    steps.extend([
        offer(
            &json!([certified]),
            lines(0..21, "quantity", 100),
            "contracts.certificates-many",
        ),
        offer(&late, lines(0..21, "quantity", 99), "contracts.as-ordered"),
    ]);
    steps.extend(ship(1, 18));
    steps.extend([
        step("", "B", "marketplace.received", counted.clone(), "shared.parts"),
        document(
            "",
            "C",
            "marketplace.received",
            counted.clone(),
            "marketplace.not-buyer",
        ),
        receipt(
            receipt_body(1, &lines(20..22, "received", 5)),
            "marketplace.not-ordered",
        ),
        receipt(counted, ""),
        return_request(&lines(0..1, "quantity", 6), "marketplace.return-left"),
    ]);
    Scenario("the rules judge a document in parts as a whole", steps)
}

/// Twelve clauses and the sums of the lines leave room for 79 shipments.
fn crowded_contract() -> Scenario {
    let clauses = json!(vec![late_delivery_clause(0); 12]);
    let mut steps = agreed(21);
    steps.extend([offer(&clauses, lines(0..21, "quantity", 100), ""), accept()]);
    steps.extend((1..=79).map(|number| plan(number, "")));
    steps.push(plan(0, "contracts.shipments-full"));
    Scenario("many clauses leave room for fewer shipments", steps)
}

#[test]
fn quantities_survive_recounts_returns_and_changes() {
    let mut weighted = lines(0..40, "quantity", 100);
    for (i, line) in weighted.as_array_mut().unwrap().iter_mut().enumerate() {
        line["share"] = json!(if i == 39 { 6_100 } else { 100 });
    }
    let mut steps = agreed(40);
    steps.extend([offer(&json!([shortage_clause()]), weighted, ""), accept()]);
    steps.extend(ship(1, 18));
    steps.push(receipt(receipt_body(1, &lines(0..40, "received", 100)), ""));
    let world = run(World::with_rule_set(RuleSet::Two), steps);
    assert!(view(&world).complete && penalty(&world, 0) == 0);

    let recount = receipt_body(1, &lines(39..40, "received", 50));
    let recount = |before| with_field(recount.clone(), "instead", lines(39..40, "received", before));
    let steps = vec![
        receipt(recount(99), "marketplace.counted"),
        receipt(recount(100), ""),
        return_request(&lines(0..40, "quantity", 30), ""),
    ];
    let world = run(world, steps);
    // Half of the line that has 61 % of the value is missing.
    assert_eq!((view(&world).complete, penalty(&world, 0)), (false, 3_050));
    assert_eq!(pieces(&world, 39), [50, 30]);

    let change = json!({"lines": lines(0..40, "quantity", 100).as_array().unwrap().iter().rev().collect::<Vec<_>>()});
    let offered = json!({"order": ORDER, "change": change});
    let answered = json!({"order": ORDER, "offer": "#change", "agreed": change});
    let declined = json!({"order": ORDER, "request": "#return", "agreed": false});
    let steps = vec![
        document(
            "",
            "M",
            "marketplace.change-offered",
            offered.clone(),
            "marketplace.came-already",
        ),
        document("", "M", "marketplace.return-answered", declined, ""),
        document("change", "M", "marketplace.change-offered", offered, ""),
        document("", "B", "marketplace.change-answered", answered, ""),
    ];
    let world = run(world, steps);
    assert_eq!([pieces(&world, 0), pieces(&world, 39)], [[50, 0], [100, 0]]);
    // The new lines have no shares, so each weighs 2.5 %.
    assert_eq!(penalty(&world, 0), 125);
}

#[test]
fn quotation_in_parts_is_ordered_only_unchanged() {
    let quoted = lines(0..33, "quantity", 100);
    let enquiry = order_body(&lines(0..1, "quantity", 1));
    let quotation = json!({"order": ORDER, "lines": quoted, "delivery": trade::delivery_terms(),
        "until": "2026-04-01T00:00:00.000Z", "~": {"prices": 1}});
    let ordered = |lines: &Value| with_field(order_body(lines), "quotation", json!("#quoted"));
    let fewer = ordered(&lines(0..32, "quantity", 100));
    let mut steps = define_products(33);
    steps.extend([
        document("", "B", "marketplace.enquired", enquiry, ""),
        document("quoted", "M", "marketplace.quoted", quotation, ""),
        document("", "B", "marketplace.ordered", fewer, "marketplace.as-quoted"),
        document("", "B", "marketplace.ordered", ordered(&quoted), ""),
    ]);
    assert_eq!(view(&run(World::with_rule_set(RuleSet::Two), steps)).lines.len(), 33);
}

/// Splits a document, commits its parts, and returns its closing record.
fn commit_parts(world: &mut World, who: &str, kind: &str, body: &Value, id: &str) -> Payload {
    let whole = world.payload(kind, body).unwrap();
    let split = world.split(&whole, who, &id.repeat(32)).unwrap().unwrap();
    for part in split.parts {
        world.submit_payload("", who, part, &Value::Null).unwrap();
    }
    let joined = parts::join(&split.closing, &|part: &Subject| state_of(world, part));
    assert_eq!(joined, Some(whole));
    split.closing
}

#[test]
fn parts_have_no_effect_and_their_closing_record_must_match() {
    let mut steps = agreed(21);
    steps.extend([
        offer(&json!([shortage_clause()]), lines(0..21, "quantity", 100), ""),
        accept(),
    ]);
    steps.extend(ship(1, 18).into_iter().chain(ship(2, 18)));
    let mut world = run(World::with_rule_set(RuleSet::Two), steps);
    let before = world.entries[&world.subject(ORDER)].clone();
    let [first, second] = [(1, "a"), (2, "b")].map(|(number, id)| {
        let body = receipt_body(number, &lines(0..21, "received", 40));
        commit_parts(&mut world, "B", "marketplace.received", &body, id)
    });
    assert_eq!(world.entries[&world.subject(ORDER)], before);

    let falsehoods: [fn(&mut Closing); 5] = [
        |closing| closing.order.as_mut().unwrap().complete = true,
        |closing| closing.order.as_mut().unwrap().tally = None,
        |closing| closing.counted.as_mut().unwrap().found += 1,
        |closing| closing.defects.as_mut().unwrap().missing = Bps::WHOLE,
        |closing| closing.lines.as_mut().unwrap().digest = ledger::Hash::of(b""),
    ];
    let mut submit = |payload: Payload| {
        world
            .submit_payload("", "B", payload, &Value::Null)
            .map_err(|wrong| wrong.rule)
    };
    for falsify in falsehoods {
        let mut payload = first.clone();
        let mut closing = closing_of(&first).unwrap().clone();
        falsify(&mut closing);
        set_closing(&mut payload, Some(closing));
        assert_eq!(submit(payload), Err("shared.parts"));
    }
    // The second was composed on the tally before the first.
    assert_eq!([submit(first), submit(second)], [Ok(()), Err("shared.parts")]);
    assert_eq!(pieces(&world, 20), [40, 0]);
}

#[test]
fn rule_set_1_keeps_its_limits() {
    let mut world = run(World::with_rule_set(RuleSet::Two), define_products(21));
    let body = order_body(&lines(0..21, "quantity", 100));
    let closing = commit_parts(&mut world, "B", "marketplace.ordered", &body, "a");
    let part = world.history.last().unwrap().1.clone();
    world.alliance.rules = RuleSet::One;
    for payload in [part, closing] {
        let refused = world.submit_payload("", "B", payload, &Value::Null).unwrap_err();
        assert_eq!(refused.rule, "shared.rule-set");
    }
    let mut steps = vec![document("", "B", "marketplace.ordered", body, "shared.list-length")];
    steps.extend(trade::agreed_steps());
    for number in 1..=11 {
        let mut planned = plan(number, if number > 10 { "marketplace.shipments-full" } else { "" });
        planned.3.as_object_mut().unwrap().remove("cargo");
        steps.push(planned);
    }
    run(world, steps);
}

/// In an alliance, B has ordered 500 products of M with the longest numbers, under a contract with clauses on delay,
/// shortage, rejection, late payment and a deposit. Nothing is shipped yet.
pub(crate) fn largest_order() -> World {
    let unpaid = json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 5, "cap": 500}}});
    let rejected = with_field(shortage_clause(), "when", json!({"rejected": {}}));
    let deposit = super::lifecycle::deposit_clause();
    let clauses = json!([late_delivery_clause(0), shortage_clause(), rejected, unpaid, deposit]);
    let too_many = with_field(
        order_body(&lines(0..MAX_LINES + 1, "quantity", 1)),
        "number",
        json!("A2"),
    );
    let mut steps = agreed(MAX_LINES);
    steps.push(document("", "B", "marketplace.ordered", too_many, "shared.list-length"));
    steps.extend([offer(&clauses, lines(0..MAX_LINES, "quantity", 100), ""), accept()]);
    run(World::with_validators(&[("M", 1), ("B", 1), ("C", 1)]), steps)
}

/// Plans shipment 1, packs a lot of each of the 500 products, the first made from 200 inputs, and declares 999 lines.
/// The lots have the longest numbers.
fn with_largest_shipment(world: World) -> World {
    let number = |index: usize| "货".repeat(14) + &format!("{index:013}");
    let lot = |index: usize| format!("lot:@M:{}{index:013}", "%E8%B4%A7".repeat(14));
    let made = |index: usize| {
        let body = lot_body(&number(index), "", amount(100, "H87"));
        let body = with_field(body, "product", json!(product(index % MAX_LINES)));
        step("", "M", "supply-chain.lot-made", body, "")
    };
    let steps = (1..MAX_LOTS + MAX_INPUTS).map(made).chain([plan(1, "")]);
    let mut world = run(world, steps.collect());

    let input = |index: usize| json!({"lot": lot(MAX_LOTS + index), "quantity": amount(1, "H87")});
    let inputs: Vec<Value> = (0..MAX_INPUTS).map(input).collect();
    let outputs = json!([{"number": number(0), "product": product(0), "quantity": amount(100, "H87")}]);
    let processed = json!({"inputs": inputs, "outputs": outputs, "place": place("CNXIA"), "at": day(7)});
    let cartons = |index: usize| {
        let contents = json!([{"subject": lot(index), "quantity": amount(7, "H87")}]);
        json!({"mark": (10 * index + 1).to_string(), "count": 10, "kind": "CT", "contents": contents})
    };
    let packages: Vec<Value> = (0..MAX_LOTS).map(cartons).collect();
    let packed = json!({"shipment": "shipment:@M:S1", "packages": packages, "place": place("CNXIA"), "at": day(10)});
    for (kind, body) in [("supply-chain.processed.1", processed), ("logistics.packed.1", packed)] {
        submit_whole(&mut world, "M", &json!({"kind": kind, "body": body})).unwrap();
    }

    let mut declaration = declaration_for((0..MAX_DECLARED_LINES).map(|line| product(line % MAX_LINES)));
    declaration.as_object_mut().unwrap().remove("authority");
    let filed = json!({"number": "F1", "shipment": "shipment:@M:S1", "declaration": declaration});
    let closing = commit_declaration_parts(&mut world, "customs.filed", filed).unwrap();
    world.submit("", "M", "customs.filed", closing).unwrap();
    world
}

/// The harness checks the size of every state, and no record above the limits can be signed.
#[test]
fn all_maxima_hold_on_one_order_with_a_contract() {
    let mut steps = Vec::new();
    for number in 1..=100 {
        let shipped = ship(number, if number == 100 { 22 } else { 18 });
        // The first is planned already.
        steps.extend(shipped.into_iter().skip(usize::from(number == 1)));
        let invoice = json!({"number": format!("R{number}"), "order": ORDER, "due": "2026-03-02T12:00:00.000Z",
            "~": {"amount": number}});
        steps.push(step("", "M", "marketplace.invoiced", invoice, ""));
    }
    let correction = json!({"shipment": "shipment:@M:S100", "record": "#arrived", "reason": "incorrect-entry",
        "at": day(23), "note": "typed wrongly"});
    let all = |count| lines(0..MAX_LINES, "received", count);
    steps.extend([
        plan(101, "marketplace.shipments-full"),
        step("", "M", "logistics.corrected", correction, ""),
        receipt(receipt_body(1, &all(70)), ""),
        receipt(with_field(receipt_body(1, &all(60)), "instead", all(70)), ""),
        receipt(receipt_body(100, &all(40)), ""),
        return_request(&lines(0..MAX_LINES, "quantity", 1), ""),
        step("", "", "days-pass", json!(5), ""),
    ]);
    let world = run(with_largest_shipment(largest_order()), steps);
    let order = view(&world);
    assert_eq!(
        [order.lines.len(), order.shipments.len(), order.invoices.len()],
        [500, 100, 100]
    );
    assert_eq!((order.complete, pieces(&world, 499)), (true, [100, 1]));
    let last = &order.shipments[99];
    assert_eq!(last.subject, world.subject("shipment:@M:S100"));
    assert_eq!(last.arrived.as_deref(), Some("2026-01-23T04:00:00.000Z"));
    // The last goods came on the third day after the deadline, and the invoices are four days overdue.
    assert_eq!([penalty(&world, 0), penalty(&world, 3)], [150, 20]);

    // The calculation names whole ids, although the state shortens them.
    let subject = world.subject(CONTRACT);
    let entry = &world.entries[&subject];
    let records = history(&world, &subject);
    let lookup = |subject: &Subject| state_of(&world, subject);
    let shown = contract_view(&subject, entry, &records, world.time(), &lookup).unwrap();
    let arrival: ledger::Hash = world.labels["arrived"].parse().unwrap();
    assert!(shown.clauses[0].now.outcome.records.contains(&arrival));
}
