//! Tests counts, scrap and the corrections of lots through the calls of their screens.

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::volumes::{Factory, sign_all};
use crate::testing::{call_error_code, product_payload};
use base::convert::decode_base64;
use goods::verified::{self, verified_evidence};
use goods::verify::corrections;
use serde_json::{Value, json};
use systems::State;

#[track_caller]
fn sign(factory: &Factory, call: Value) {
    let review = factory.firm.call(call);
    factory
        .firm
        .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn entry(reason: &str, lot: &str, count: i64) -> Value {
    json!({ "call": "review-stock-entry", "reason": reason, "lines": [{ "lot": lot, "quantity": pieces(count) }] })
}

fn void(record: &Value) -> Value {
    json!({ "call": "review-void", "record": record })
}

fn replacing(mut call: Value, record: &Value) -> Value {
    call["corrects"] = json!({ "record": record });
    call
}

fn correct(lot: &str, details: Value) -> Value {
    json!({ "call": "review-lot-correction", "lot": lot, "details": details })
}

fn founded(factory: &Factory, lot: &str) -> Value {
    let state = factory.firm.state(lot);
    let State::Lot(state) = &*state else { panic!("{lot}") };
    json!(state.founded)
}

fn movements(factory: &Factory, subject: &str) -> Vec<Value> {
    let page = factory
        .firm
        .call(json!({ "call": "stock-movements", "subject": subject }));
    page["rows"].as_array().unwrap().iter().rev().cloned().collect()
}

/// Kind and balance of each movement, oldest first.
fn card(factory: &Factory, subject: &str) -> String {
    let line = |row: Value| format!("{} {}", row["kind"].as_str().unwrap(), row["balance"]["value"]);
    Vec::from_iter(movements(factory, subject).into_iter().map(line)).join(", ")
}

/// The review of making 10 pieces of lot `OUT` from `count` pieces of each input.
fn processing(factory: &Factory, inputs: &[String], count: i64) -> Value {
    let inputs = Vec::from_iter(
        inputs
            .iter()
            .map(|lot| json!({ "lot": lot, "quantity": pieces(count) })),
    );
    let outputs = json!([{ "number": "OUT", "product": factory.firm.subject("product", "Q"), "quantity": pieces(10) }]);
    let body = json!({ "inputs": inputs, "outputs": outputs, "place": place("Changchun", "CNCGC"), "at": factory.at });
    json!({ "call": "review", "payloads": [{ "kind": "supply-chain.processed.1", "body": body }] })
}

fn with_output(lots: usize, inputs: usize) -> (Factory, String) {
    let factory = Factory::solo(lots);
    sign_all(&factory.firm, &[product_payload("Q")]);
    sign(&factory, processing(&factory, &factory.lots[..inputs], 4));
    let output = factory.firm.subject("lot", "OUT");
    (factory, output)
}

fn deliver(factory: &Factory, lots: &[String], count: i64) {
    let firm = &factory.firm;
    let shipment = &factory.shipment;
    let at = &factory.at;
    sign_all(firm, &[factory.packing(lots, count)]);
    for (kind, place) in [
        ("logistics.departed.1", place("Changchun", "CNCGC")),
        ("logistics.arrived.1", place("Wien", "ATVIE")),
    ] {
        firm.sign(
            kind,
            json!({ "shipment": shipment, "place": place, "at": at, "mode": "rail" }),
            json!({}),
        );
    }
    let delivered =
        json!({ "shipment": shipment, "place": place("Wien", "ATVIE"), "at": at, "packages": 2 * lots.len() });
    firm.sign("logistics.delivered.1", delivered, json!({}));
}

fn impact(factory: &Factory, lot: &str) -> Value {
    factory
        .firm
        .call(json!({ "call": "recall-impact", "scope": { "subjects": [lot] } }))["lots"]
        .take()
}

fn recall(factory: &Factory, lot: &str) {
    let body =
        json!({ "about": [lot], "hazard": "serious", "reason": { "en": "Cord" }, "instruction": { "en": "Stop" } });
    factory.firm.sign("supply-chain.recalled.1", body, json!({}));
}

#[test]
fn a_count_is_booked_once_and_outlasts_corrections_before_it() {
    let factory = Factory::solo(1);
    let lot = &factory.lots[0];
    let product = factory.firm.subject("product", "P-0");
    let colleagues = factory.firm.call(entry("count", lot, 8));
    sign(&factory, entry("count", lot, 8));
    let late = json!({ "call": "sign", "review": colleagues["review"], "draft": null });
    assert_eq!(call_error_code(factory.firm.app(), late), "supply-chain.count-stale");
    for (reason, count) in [("scrap", 3), ("count", 6), ("scrap", 1)] {
        sign(&factory, entry(reason, lot, count));
    }
    assert_eq!(
        card(&factory, &product),
        "made 10, counted 8, scrapped 5, counted 6, scrapped 5"
    );
    assert_eq!(
        call_error_code(factory.firm.app(), entry("scrap", lot, 6)),
        "supply-chain.left"
    );
    let record = |row: usize| movements(&factory, lot)[row]["record"].clone();
    sign(&factory, void(&record(1)));
    assert_eq!(card(&factory, lot), "made 10, scrapped 7, counted 6, scrapped 5");
    sign(&factory, replacing(entry("count", lot, 4), &record(2)));
    assert_eq!(card(&factory, lot), "made 10, scrapped 7, counted 4, scrapped 3");
    let reached = &impact(&factory, lot)[0];
    assert_eq!(
        ["quantity", "stock", "written_off"].map(|name| reached[name].clone()),
        [10, 3, 7].map(pieces)
    );
    sign(&factory, correct(lot, json!({ "quantity": pieces(7) })));
    assert_eq!(
        card(&factory, lot),
        "made 10, corrected 7, scrapped 4, counted 4, scrapped 3"
    );
    let second = factory
        .firm
        .call(json!({ "call": "stock-movements", "subject": product, "offset": 3 }));
    assert_eq!(
        (&second["total"], &second["rows"][0]["balance"]),
        (&json!(5), &pieces(7))
    );
    let file = factory
        .firm
        .call(json!({ "call": "stock-export", "subject": product, "language": "de" }));
    assert!(
        decode_base64(file["content"].as_str().unwrap(), "")
            .unwrap()
            .starts_with(b"PK")
    );
    assert_equals_rebuilt(factory.firm.app());
    sign(&factory, void(&founded(&factory, lot)));
    assert_eq!(card(&factory, &product), "");
    assert_eq!(factory.open(lot)["row"]["status"], "cancelled");
    sign(&factory, void(&factory.open(&product)["timeline"][0]["id"]));
    assert_eq!(factory.open(&product)["row"]["status"], "archived");
}

#[test]
fn counts_outlast_corrections_of_an_earlier_processing() {
    let (factory, output) = with_output(3, 1);
    for (reason, at, count) in [("count", 0, 5), ("scrap", 0, 1), ("count", 1, 7), ("count", 2, 8)] {
        sign(&factory, entry(reason, &factory.lots[at], count));
    }
    let cards = || [0, 1, 2].map(|at| card(&factory, &factory.lots[at]));
    let unused = [
        "made 10, counted 5, scrapped 4",
        "made 10, counted 7",
        "made 10, counted 8",
    ];
    for (at, used) in [
        (1, "made 10, processed 6, counted 7"),
        (2, "made 10, processed 6, counted 8"),
    ] {
        let right = processing(&factory, &factory.lots[at..=at], 4);
        sign(&factory, replacing(right, &founded(&factory, &output)));
        let mut expected = unused;
        expected[at] = used;
        assert_eq!(cards(), expected);
    }
    assert_equals_rebuilt(factory.firm.app());
    sign(&factory, void(&founded(&factory, &output)));
    assert_eq!(cards(), unused);
}

#[test]
fn a_surplus_of_processed_goods_is_one_new_lot_with_their_recalls() {
    let (factory, output) = with_output(1, 1);
    let product = factory.firm.subject("product", "Q");
    let stocks = || {
        let found = factory
            .firm
            .call(json!({ "call": "stock-on-hand", "subject": product }));
        let line = |stock: &Value| format!("{} {}", stock["number"].as_str().unwrap(), stock["quantity"]["value"]);
        Vec::from_iter(found["stocks"].as_array().unwrap().iter().map(line)).join(", ")
    };
    for (count, expected) in [
        (8, "OUT 8"),
        (13, "OUT 10, OUT-S1 3"),
        (13, "OUT 10, OUT-S1 3"),
        (11, "OUT 10, OUT-S1 1"),
    ] {
        sign(&factory, entry("count", &output, count));
        assert_eq!(stocks(), expected);
    }
    sign(&factory, void(&movements(&factory, &output)[1]["record"]));
    assert_eq!(stocks(), "OUT 10, OUT-S2 1");
    recall(&factory, &factory.lots[0]);
    assert_eq!(impact(&factory, &factory.lots[0])[2]["stock"], pieces(1));
    let surplus = factory.firm.subject("lot", "OUT-S2");
    let facts = &evidence(&factory, &surplus, "public")["statement"]["facts"];
    assert_eq!(
        (&facts["notices"][0]["kind"], &facts["goods"][0]["materials"]),
        (&json!("recall"), &json!([]))
    );
    assert_equals_rebuilt(factory.firm.app());
}

/// It could otherwise be made again from its own descendant, which the rules do not see.
#[test]
fn a_lot_stands_while_its_surplus_is_processed() {
    let (factory, output) = with_output(1, 1);
    sign(&factory, entry("count", &output, 13));
    let mut further = processing(&factory, &[factory.firm.subject("lot", "OUT-S1")], 1);
    further["payloads"][0]["body"]["outputs"][0]["number"] = json!("NEXT");
    let at = json!({ "time": factory.firm.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    further["payloads"][0]["body"]["at"] = at;
    sign(&factory, further);
    let making = founded(&factory, &output);
    let circular = processing(&factory, &[factory.firm.subject("lot", "NEXT")], 1);
    for call in [void(&making), replacing(circular, &making)] {
        assert_eq!(call_error_code(factory.firm.app(), call), "stock.in-use");
    }
}

fn evidence(factory: &Factory, subject: &str, audience: &str) -> Value {
    let workspace = factory.firm.app().workspace().unwrap();
    let audience = serde_json::from_value(json!(audience)).unwrap();
    let bytes = workspace::query::disclosures::build(&workspace, &subject.parse().unwrap(), &audience, Vec::new());
    serde_json::from_slice(&bytes.unwrap()).unwrap()
}

#[test]
fn a_shipped_lot_gets_another_origin_input_and_number() {
    let (factory, output) = with_output(2, 1);
    deliver(&factory, std::slice::from_ref(&output), 6);
    sign(&factory, entry("count", &output, 3));
    for origin in ["VN", "TH"] {
        sign(&factory, correct(&output, json!({ "origin": origin })));
    }
    let page = factory.open(&output);
    let wrong = page["timeline"]
        .as_array()
        .unwrap()
        .iter()
        .find(|entry| entry["payload"]["body"]["origin"] == "TH");
    sign(&factory, void(&wrong.unwrap()["id"]));
    assert_eq!(
        call_error_code(factory.firm.app(), void(&founded(&factory, &output))),
        "stock.in-use"
    );
    sign(
        &factory,
        replacing(processing(&factory, &factory.lots[1..], 5), &founded(&factory, &output)),
    );
    assert_eq!(
        [0, 1].map(|at| card(&factory, &factory.lots[at])),
        ["made 10", "made 10, processed 5"]
    );
    assert_eq!(impact(&factory, &factory.lots[0]).as_array().unwrap().len(), 1);
    let renamed = factory.firm.subject("lot", "NEW");
    sign(
        &factory,
        correct(
            &output,
            json!({ "number": "NEW", "product": factory.firm.subject("product", "P-0") }),
        ),
    );
    let reached = &impact(&factory, &factory.lots[1])[1];
    assert_eq!(reached["goods"]["lot"], renamed);
    assert_eq!(
        ["stock", "delivered", "written_off"].map(|name| reached[name].clone()),
        [3, 6, 1].map(pieces)
    );
    assert_eq!(factory.open(&renamed)["view"]["origin"], "VN");
    assert_equals_rebuilt(factory.firm.app());
    recall(&factory, &renamed);
    let hiding = correct(
        &renamed,
        json!({ "number": "CLEAN", "product": factory.firm.subject("product", "Q") }),
    );
    assert_eq!(call_error_code(factory.firm.app(), hiding), "stock.recalled");
}

#[test]
fn a_replaced_lot_keeps_its_supplier_and_recall() {
    let factory = Factory::solo(1);
    let lot = &factory.lots[0];
    let supplier = json!({ "partner": factory.firm.subject("partner", "C-1") });
    sign(&factory, correct(lot, json!({ "maker": supplier, "origin": "VN" })));
    let before = evidence(&factory, lot, "public")["statement"].take();
    assert_eq!(before["facts"]["notices"][0]["corrects"], "origin");
    assert!(!before.to_string().contains("partner:"));
    sign(&factory, entry("scrap", lot, 1));
    sign(&factory, void(&movements(&factory, lot)[1]["record"]));
    assert_eq!(evidence(&factory, lot, "public")["statement"], before);
    recall(&factory, lot);
    sign_all(&factory.firm, &[product_payload("Q")]);
    let renumber = correct(
        lot,
        json!({ "number": "NEW", "product": factory.firm.subject("product", "Q") }),
    );
    let warns = |call: Value| factory.firm.call(call).to_string().contains("stock-recall-left");
    assert_eq!(
        [void(&founded(&factory, lot)), renumber.clone()].map(warns),
        [true, false]
    );
    sign(&factory, renumber);
    for number in ["L-000", "NEW"] {
        let view = &factory.open(&factory.firm.subject("lot", number))["view"];
        assert_eq!(
            (&view["maker"], &view["recalls"][0]["reason"]["en"]),
            (&supplier, &json!("Cord"))
        );
    }
}

#[test]
fn a_large_processing_is_replaced_and_voided() {
    let (factory, output) = with_output(32, 31);
    sign(
        &factory,
        replacing(processing(&factory, &factory.lots[1..], 9), &founded(&factory, &output)),
    );
    assert_eq!(
        [0, 31].map(|at| card(&factory, &factory.lots[at])),
        ["made 10", "made 10, processed 1"]
    );
    assert_eq!(
        [0, 31].map(|at| impact(&factory, &factory.lots[at]).as_array().unwrap().len()),
        [1, 2]
    );
    sign(&factory, void(&founded(&factory, &output)));
    let view = &factory.open(&factory.lots[31])["view"];
    assert_eq!((&view["left"], &view["outputs"]), (&pieces(10), &json!([])));
    assert_equals_rebuilt(factory.firm.app());
}

/// With `SEALROAD_WRITE_SAMPLES=FOLDER` it writes the files of the next test.
#[test]
fn evidence_shows_a_corrected_origin_and_voids() {
    let (factory, output) = with_output(1, 1);
    sign(
        &factory,
        replacing(processing(&factory, &factory.lots, 5), &founded(&factory, &output)),
    );
    let find = |kind: &str| {
        let timeline = factory.open(&factory.shipment)["timeline"].take();
        timeline
            .as_array()
            .unwrap()
            .iter()
            .find(|entry| entry["payload"]["kind"] == kind)
            .unwrap()["id"]
            .clone()
    };
    sign_all(&factory.firm, &[factory.packing(std::slice::from_ref(&output), 8)]);
    sign(&factory, void(&find("logistics.packed.1")));
    deliver(&factory, std::slice::from_ref(&output), 6);
    sign(&factory, void(&find("logistics.delivered.1")));
    for lot in [&factory.lots[0], &output] {
        sign(&factory, correct(lot, json!({ "origin": "VN" })));
    }
    let workspace = factory.firm.app().workspace().unwrap();
    let shipment = factory.shipment.parse().unwrap();
    let full = workspace::query::evidence::build(&workspace.node, &shipment, Vec::new()).unwrap();
    let buyer = serde_json::from_value(json!(factory.firm.subject("partner", "C-1"))).unwrap();
    let for_buyer = workspace::query::disclosures::build(&workspace, &shipment, &buyer, Vec::new()).unwrap();
    let found = corrections_in(&full);
    let what = Vec::from_iter(
        found
            .as_array()
            .unwrap()
            .iter()
            .map(|shown| shown["what"].as_str().unwrap()),
    );
    assert_eq!(what, ["void", "void", "void", "origin", "origin"]);
    let facts = serde_json::from_slice::<Value>(&for_buyer).unwrap()["statement"]["facts"].take();
    assert_eq!(facts["shipments"][0]["contents"][0]["quantity"], pieces(6));
    assert_eq!(facts["goods"][0]["materials"][0]["origin"], "VN");
    assert!(!String::from_utf8_lossy(&for_buyer).contains("L-000"));
    if let Ok(folder) = std::env::var("SEALROAD_WRITE_SAMPLES") {
        let expected = json!({ "corrected": found, "corrected-for-buyer": corrections_in(&for_buyer) });
        let expected = format!("{expected:#}\n").into_bytes();
        for (name, bytes) in [
            ("corrected", full),
            ("corrected-for-buyer", for_buyer),
            ("corrections", expected),
        ] {
            std::fs::write(format!("{folder}/{name}.json"), bytes).unwrap();
        }
    }
}

/// The TypeScript and Python verifiers are tested on the same files.
#[test]
fn the_shared_samples_have_their_corrections() {
    let read = |name: &str| {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../ui/src/verify/tests/files");
        std::fs::read(format!("{folder}/{name}.json")).unwrap()
    };
    let expected: Value = serde_json::from_slice(&read("corrections")).unwrap();
    for name in ["corrected", "corrected-for-buyer"] {
        assert_eq!(corrections_in(&read(name)), expected[name]);
    }
}

fn corrections_in(bytes: &[u8]) -> Value {
    let report = ledger::verify(bytes, &ledger::Trust::Nothing, None);
    json!(match verified::verified_disclosure(&report, bytes) {
        Some(file) => corrections::of_disclosure(&file),
        None => corrections::of_evidence(&verified_evidence(&report, bytes).unwrap()),
    })
}

mod network {
    use super::*;
    use crate::testing::network::TestNetwork;

    #[test]
    fn a_buyer_counts_and_scraps_what_it_received_unseen_by_the_seller() {
        let network = TestNetwork::new(1);
        // The second shipment is packed with reservations.
        for (lots, names) in [(1, ["Jilin", "Wien"]), (65, ["Ningbo", "Graz"])] {
            let [seller, buyer] = names.map(|name| network.join(name, "AT", "buyer"));
            let seller = Factory::new(seller, 1, lots);
            let buyer = Factory::new(buyer, 1, 0);
            let shipment = &seller.shipment;
            let lot = &seller.lots[0];
            seller.plan(json!({ "consignee": { "party": buyer.firm.party } }));
            deliver(&seller, &seller.lots, 10);
            let on_hand = json!({ "call": "stock-on-hand", "subject": seller.firm.subject("product", "P-0") });
            buyer
                .firm
                .wait_until(&on_hand, "the delivery", |found| found["total"] == lots);
            for (reason, count) in [("scrap", 2), ("count", 9)] {
                let mut call = entry(reason, lot, count);
                call["lines"][0]["received_in"] = json!(shipment);
                sign(&buyer, call);
                buyer.firm.wait_until_sent();
            }
            let surplus = buyer.firm.subject("lot", "L-000-S1");
            assert_eq!(
                [card(&buyer, lot), card(&buyer, &surplus)],
                ["received 10, scrapped 8, counted 8", "surplus 1"]
            );
            assert_eq!(impact(&buyer, lot)[0]["written_off"], pieces(2));
            sign(&buyer, void(&movements(&buyer, lot)[1]["record"]));
            buyer.firm.wait_until_sent();
            assert_eq!(
                [card(&buyer, lot), card(&buyer, &surplus)],
                ["received 10, counted 9", ""]
            );
            assert!(!seller.open(lot).to_string().contains("adjusted"));
            assert_equals_rebuilt(buyer.firm.app());
        }
    }
}
