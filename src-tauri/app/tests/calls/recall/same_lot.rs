//! Tests that a lot keeps its identity over deliveries, new numbers and replacements.

use super::cases::{
    assert_shows, content, customers, define, deliver, event, file, make, packing, page, partner, plan, problem,
    sign_review, start,
};
use crate::testing::network::Machine;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pdf_call, pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code};
use base::convert::decode_base64;
use goods::sightings::served::{PassportReply, PassportRequest, PassportVisit, answer};
use goods::supply_chain::lot_identity::{may_hold, new_delivery};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use workspace::records::details::Change;
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_changes;
use workspace::signing::types::Correcting;

const LOTS_PATH: &str = "01/04012345111118/10";

/// A dealer in pans, which have a GTIN, and pots.
struct Dealer {
    firm: Machine,
    supplier: Value,
    hansa: Value,
    site: TestFolder,
}

impl Dealer {
    fn new() -> Self {
        let folder = TestFolder::new();
        let firm = Machine::new(app_with_firm(&folder), folder);
        let pan = json!({ "number": "PAN", "name": { "en": "Pan" }, "unit": "H87", "gtin": "4012345111118" });
        firm.sign("supply-chain.product-defined.1", pan, json!({}));
        define(&firm, "POT", "Pot");
        Self {
            supplier: partner(&firm, "V1", "Yongkang", "CN"),
            hansa: partner(&firm, "C1", "Hansa", "DE"),
            site: TestFolder::new(),
            firm,
        }
    }

    fn making(&self, stored: &str, product: &str, count: i64, supplier: &Value) -> Change {
        let body = json!({ "number": stored, "product": self.firm.subject("product", product),
            "quantity": pieces(count), "origin": "CN", "maker": supplier });
        let payload = event(&self.firm, "supply-chain.lot-made.1", body);
        (serde_json::from_value(payload).unwrap(), BTreeMap::new())
    }

    /// Enters a delivery with the steps that all channels use.
    fn receive_from(&self, supplier: &Value, product: &str, number: &str, count: i64) -> String {
        let workspace = self.firm.app().workspace().unwrap();
        let subject = self.firm.subject("product", product).parse().unwrap();
        let mut delivery = new_delivery(&workspace, &subject, number, &mut BTreeSet::new()).unwrap();
        delivery
            .changes
            .insert(0, self.making(&delivery.number, product, count, supplier));
        let mut steps = Plan::new(&workspace);
        steps.add(delivery.changes).unwrap();
        sign_review(&self.firm, &json!(steps.review().unwrap()));
        delivery.lot.to_string()
    }

    fn receive(&self, number: &str, count: i64) -> String {
        self.receive_from(&self.supplier, "PAN", number, count)
    }

    /// Enters a lot of pans in the form.
    fn enter(&self, number: &str, count: i64) {
        let lot = json!(self.making(number, "PAN", count, &self.supplier).0)["body"].take();
        let form = json!({ "call": "review-lot", "lot": lot, "materials": [], "attached": [] });
        sign_review(&self.firm, &self.firm.call(form));
    }

    /// Returns the codes of the review's explanations.
    fn correct(&self, lot: &str, details: Value) -> Value {
        let review = self
            .firm
            .call(json!({ "call": "review-lot-correction", "lot": lot, "details": details }));
        sign_review(&self.firm, &review);
        column(&review["correction"], "/code")
    }

    fn open(&self, lot: &str) -> Value {
        self.firm.call(json!({ "call": "open", "subject": lot }))
    }

    fn search(&self, text: &str) -> Value {
        self.firm.call(json!({ "call": "search", "text": text, "limit": 20 }))
    }

    fn scan(&self, number: &str) -> Value {
        self.search(&format!("https://pans.example/{LOTS_PATH}/{number}"))
    }

    fn listed(&self, text: &str, whole_lots: bool) -> Value {
        self.firm.call(
            json!({ "call": "list", "table": "lots", "text": text, "chip": "all", "sort": "quantity",
            "descending": true, "offset": 0, "limit": 20, "whole_lots": whole_lots }),
        )["rows"]
            .take()
    }

    /// The quantities of the lots that a recall reaches, and the numbers of those that it asks about.
    fn reach(&self, lot: &str) -> Value {
        let found = self
            .firm
            .call(json!({ "call": "recall-preview", "scope": { "subjects": [lot] } }));
        json!([
            column(&found["lots"], "/quantity/value"),
            column(&found["gaps"], "/number")
        ])
    }

    fn publish(&self, lot: Option<&str>) -> Value {
        self.firm
            .call(json!({ "call": "passport-publish", "subject": lot, "outdated": true,
            "base_url": "pans.example", "out": self.site.0 }))["urls"]
            .take()
    }

    fn written(&self, number: &str) -> String {
        std::fs::read_to_string(self.site.0.join(LOTS_PATH).join(number).join("index.html")).unwrap()
    }

    /// The lot, the former numbers and the sorted kinds of the notices on the served page of a label.
    fn served(&self, number: &str) -> Value {
        let request = PassportRequest {
            path: format!("/{LOTS_PATH}/{number}"),
            query: String::new(),
            body: String::new(),
            visit: PassportVisit::Robot,
        };
        let PassportReply::Page(html) = answer(&self.firm.app().workspace().unwrap(), &request).unwrap() else {
            panic!("no page for {number}");
        };
        let data = html.split_once(r#"id="passport-data">"#).unwrap().1;
        let data: Value = serde_json::from_str(data.split_once("</script").unwrap().0).unwrap();
        let evidence: Value = serde_json::from_str(data["evidence"].as_str().unwrap()).unwrap();
        let notices = evidence["statement"]["facts"]["notices"].as_array().unwrap().iter();
        let kinds: BTreeSet<_> = notices
            .map(|one| one["corrects"].as_str().or(one["kind"].as_str()))
            .collect();
        json!([evidence["statement"]["about"], data["former_numbers"], kinds])
    }
}

fn column(rows: &Value, pointer: &str) -> Value {
    rows.as_array()
        .unwrap()
        .iter()
        .map(|row| json!(row.pointer(pointer)))
        .collect()
}

#[test]
fn a_recall_covers_every_delivery_of_a_lot_and_no_namesake() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    let first = dealer.receive("KX-9", 60);
    let second = dealer.receive("KX-9", 40);
    let of_other = dealer.receive_from(&partner(firm, "V2", "Wuyi", "CN"), "PAN", "KX-9", 7);
    let pots = dealer.receive_from(&dealer.supplier, "POT", "KX-9", 5);
    assert_eq!(
        column(&dealer.listed("KX-9", false), "/number"),
        json!(["KX-9", "KX-9", "KX-9", "KX-9"])
    );
    assert_eq!(
        column(&dealer.listed("KX-9", true), "/quantity/value"),
        json!([100, 7, 5])
    );
    let found = firm.call(json!({ "call": "stock-list", "search": " Po" }));
    assert_eq!(column(&found["products"], "/number"), json!(["POT"]));
    deliver(firm, "S-1", &dealer.hansa, content(&first, 60));
    let shipment = deliver(firm, "S-2", &partner(firm, "C2", "Lumen", "FR"), content(&second, 30));
    assert_shows(&file(firm, pdf_call("packing-list", &shipment)), &["KX-9"], &["KX-9/"]);
    for (lot, quantities) in [
        (&first, vec![60, 40]),
        (&second, vec![60, 40]),
        (&of_other, vec![7]),
        (&pots, vec![5]),
    ] {
        assert_eq!(dealer.reach(lot), json!([quantities, []]));
    }
    let id = start(firm, json!({ "subjects": [second] }));
    assert_eq!(
        customers(&firm.call(page(&id))),
        json!([["Hansa", 60, 0], ["Lumen", 30, 0]])
    );

    let late = dealer.receive("KX-9", 20);
    let recalled = || [&first, &late, &of_other].map(|lot| dealer.open(lot)["row"]["recalled"] == true);
    assert_eq!(recalled(), [true, true, false]);
    let cargo = packing(firm, &plan(firm, "S-3", &dealer.hansa), content(&late, 1));
    assert_eq!(problem(firm, &cargo), "recall.blocked-cargo");
    assert_eq!(
        firm.call(page(&id))["holdings"]["own"]["amounts"][0]["affected"],
        pieces(30)
    );
    sign_review(
        firm,
        &firm.call(json!({ "call": "recall-end", "id": id, "note": "Sound", "withdrawn": true })),
    );
    assert_eq!(recalled(), [false; 3]);
    assert_equals_rebuilt(firm.app());
}

#[test]
fn the_old_label_of_a_renumbered_lot_shows_its_correction_and_recall() {
    let dealer = Dealer::new();
    let lot = dealer.receive("OLD1", 50);
    dealer.publish(Some("OLD1"));
    deliver(&dealer.firm, "S-1", &dealer.hansa, content(&lot, 20));
    dealer.correct(&lot, json!({ "number": "MID2", "origin": "VN" }));
    dealer.correct(&lot, json!({ "number": "NEW3" }));
    let id = start(&dealer.firm, json!({ "subjects": [lot] }));
    assert_eq!(
        dealer.publish(Some("NEW3")),
        json!([format!("https://pans.example/{LOTS_PATH}/NEW3")])
    );
    for number in ["OLD1", "MID2", "NEW3"] {
        assert_eq!(
            dealer.served(number),
            json!([lot, ["OLD1", "MID2"], ["origin", "recall"]])
        );
        assert_eq!(dealer.scan(number)["recalls"][0]["hazard"], "serious");
        assert_eq!(column(&dealer.search(number)["rows"], "/number"), json!(["NEW3"]));
        assert_eq!(column(&dealer.listed(number, false), "/number"), json!(["NEW3"]));
        assert!(dealer.written(number).contains(&format!("/{LOTS_PATH}/NEW3")));
    }
    let letter = json!({ "call": "recall-paper", "id": id, "paper": "letters", "customer": dealer.hansa["partner"] });
    assert_shows(&file(&dealer.firm, letter), &["NEW3", "OLD1"], &[]);
    dealer.correct(&lot, json!({ "number": "OLD1" }));
    assert_eq!(
        dealer.served("NEW3"),
        json!([lot, ["MID2", "NEW3"], ["origin", "recall"]])
    );
    for (number, code) in [("OLD1", "stock.unchanged"), (" ", "stock.lot-number")] {
        let call = json!({ "call": "review-lot-correction", "lot": lot, "details": { "number": number } });
        assert_eq!(call_error_code(dealer.firm.app(), call), code);
    }
}

#[test]
fn a_number_in_use_joins_two_lots_and_the_old_one_is_free_again() {
    let dealer = Dealer::new();
    let renumbered = dealer.receive("A", 10);
    let other = dealer.receive("B", 20);
    assert_eq!(
        dealer.correct(&renumbered, json!({ "number": "B" })),
        json!(["consequence.lot-renumbered", "consequence.lot-joined"])
    );
    assert_eq!(dealer.reach(&other), json!([[10, 20], []]));
    let entered = json!(dealer.making("A", "PAN", 30, &dealer.supplier).0)["body"].take();
    let form = json!({ "call": "review-lot", "lot": entered, "materials": [], "attached": [] });
    sign_review(&dealer.firm, &dealer.firm.call(form.clone()));
    assert_ne!(dealer.firm.call(form)["problems"], json!([]));
    let new = dealer.firm.subject("lot", "A/2");
    assert_eq!(dealer.open(&new)["view"]["number"], "A");
    assert_eq!(dealer.reach(&new), json!([[30], ["B"]]));
    assert_eq!(dealer.scan("A")["exact"], renumbered);
    for lot in [&renumbered, &other, &new] {
        dealer.publish(Some(lot));
    }
    assert_eq!(dealer.served("A")[0], renumbered);
    assert_eq!(dealer.served("B")[0], other);

    let making = dealer.open(&renumbered)["timeline"][0]["id"].take();
    sign_review(
        &dealer.firm,
        &dealer.firm.call(json!({ "call": "review-void", "record": making })),
    );
    assert_eq!(dealer.receive("A", 5), renumbered);
    assert_eq!(dealer.open(&renumbered)["row"]["number"], "A");
}

#[test]
fn a_label_leads_to_the_lot_of_the_corrected_product() {
    let dealer = Dealer::new();
    let wrong = dealer.receive("L1", 50);
    dealer.publish(Some("L1"));
    deliver(&dealer.firm, "S-1", &dealer.hansa, content(&wrong, 20));
    dealer.correct(&wrong, json!({ "origin": "VN", "expires": "2031-05-01" }));
    dealer.correct(
        &wrong,
        json!({ "number": "L2", "product": dealer.firm.subject("product", "POT") }),
    );
    let right = dealer.firm.subject("lot", "L2");
    assert_eq!(dealer.open(&right)["expires"], "2031-05-01");
    start(&dealer.firm, json!({ "subjects": [right] }));
    assert_eq!(dealer.served("L1"), json!([right, ["L1"], ["origin", "recall"]]));
    assert_eq!(dealer.scan("L1")["exact"], right);
}

#[test]
fn a_lot_that_an_earlier_release_replaced_forwards_to_its_successor() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    let old = dealer.receive("L1", 50);
    dealer.publish(Some("L1"));
    // The void and the new making, without the publication that a replacement adds now.
    let workspace = firm.app().workspace().unwrap();
    let record = dealer.open(&old)["timeline"][0]["id"].as_str().unwrap().to_owned();
    let making = dealer.making("L1X", "PAN", 50, &dealer.supplier);
    let mut steps = Plan::voiding(&workspace, &Correcting { record, reason: None }).unwrap();
    steps.add(vec![making]).unwrap();
    sign_review(firm, &json!(steps.review().unwrap()));
    let new = firm.subject("lot", "L1X");

    assert_eq!(dealer.reach(&old), json!([[50], []]));
    start(firm, json!({ "subjects": [new] }));
    assert_eq!(dealer.scan("L1")["exact"], new);
    assert_eq!(dealer.served("L1"), json!([new, ["L1"], ["recall"]]));
    let is_reminded = || {
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("passport-recall")
    };
    assert!(is_reminded());
    dealer.publish(None);
    assert!(dealer.written("L1").contains(&format!("/{LOTS_PATH}/L1X/")));
    assert!(!is_reminded());
    assert_eq!(dealer.publish(None), json!([]));
}

#[test]
fn a_recall_asks_about_uncertain_lots_and_includes_them_later() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    let lot = dealer.receive("YT", 10);
    let suffixed = make(firm, "YT/2", "PAN", 20, Some(&dealer.supplier));
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let inbound =
        json!({ "number": "IN-1", "consignor": dealer.supplier, "consignee": { "party": firm.party }, "legs": [leg] });
    firm.sign("logistics.shipment-planned.1", inbound, json!({}));
    dealer.receive("IN-1", 30);
    dealer.receive("YU", 40);
    let mixed = dealer.receive("MIXED", 50).parse().unwrap();
    let workspace = firm.app().workspace().unwrap();
    let state = |numbers: &[&str]| {
        let change = may_hold(
            &workspace,
            &mixed,
            numbers.iter().map(|one| (*one).to_owned()).collect(),
        );
        sign_changes(&workspace, vec![change.unwrap()]).unwrap();
    };
    state(&["YT", "YV"]);
    deliver(firm, "S-1", &dealer.hansa, content(&suffixed, 15));
    assert_eq!(dealer.reach(&lot), json!([[10], ["IN-1", "MIXED", "YT/2"]]));

    let id = start(firm, json!({ "subjects": [lot] }));
    state(&["YT"]);
    let gaps = |pointer| column(&firm.call(page(&id))["holdings"]["gaps"], pointer);
    assert_eq!(
        gaps("/code"),
        json!(["possibly-same-lot", "possibly-same-lot", "not-marked"])
    );
    sign_review(
        firm,
        &firm.call(json!({ "call": "recall-extend", "id": id, "subjects": [suffixed] }))["review"],
    );
    assert_eq!(gaps("/number"), json!(["IN-1"]));
    assert_eq!(customers(&firm.call(page(&id))), json!([["Hansa", 15, 0]]));
    assert_eq!(dealer.open(&lot)["view"]["recalls"].as_array().unwrap().len(), 1);
}

#[test]
fn reviews_home_and_the_stock_list_show_what_a_recall_covers_or_may_cover() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    let lot = dealer.receive("J-14", 60);
    dealer.receive("J-14", 40);
    let sound = dealer.receive("K-1", 5);
    start(firm, json!({ "subjects": [lot] }));
    let on_home = |code: &str| {
        let home = firm.call(json!({ "call": "home" }));
        let entries = home["watch"].as_array().unwrap();
        entries.iter().filter(|entry| entry["code"] == code).count()
    };
    assert_eq!(on_home("recall"), 1);
    assert_eq!(on_home("recall-uncertain"), 0);
    let list = firm.call(json!({ "call": "stock-list" }));
    assert_eq!(
        column(&list["products"][0]["lots"], "/recalled/value"),
        json!([100, null])
    );

    let warns = |review: &Value| review.to_string().contains("consequence.recall-may-cover");
    let workspace = firm.app().workspace().unwrap();
    let making = dealer.making("j14", "PAN", 50, &dealer.supplier);
    let mut steps = Plan::new(&workspace);
    steps.add(vec![making]).unwrap();
    let arrival = json!(steps.review().unwrap());
    assert!(warns(&arrival));
    sign_review(firm, &arrival);
    assert_eq!(on_home("recall-uncertain"), 1);
    let list = firm.call(json!({ "call": "stock-list" }));
    let lots = list["products"][0]["lots"].as_array().unwrap().iter();
    let undecided = lots.filter(|lot| lot["undecided"] == true);
    assert_eq!(Vec::from_iter(undecided.map(|lot| &lot["number"])), ["j14"]);
    let shipment = plan(firm, "S-1", &dealer.hansa);
    for (packed, is_uncertain) in [(firm.subject("lot", "j14"), true), (sound, false)] {
        let cargo = packing(firm, &shipment, content(&packed, 1));
        let review = firm.call(json!({ "call": "review", "payloads": [cargo] }));
        assert_eq!(warns(&review), is_uncertain);
    }
}

#[test]
fn a_lot_that_may_be_recalled_is_not_picked_until_someone_decides() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    dealer.enter("J-41", 100);
    let recalled = firm.subject("lot", "J-41");
    dealer.correct(&recalled, json!({ "number": "J-14" }));
    let id = start(firm, json!({ "subjects": [recalled] }));
    dealer.enter("J-41", 150);
    dealer.enter("j-14", 50);
    let shipment = plan(firm, "S-1", &dealer.hansa);
    let input = |count: &str, lot: Option<&str>| {
        let mut input = firm.call(json!({ "call": "packing-draft", "subject": shipment }))["input"].take();
        input["rows"] = json!([{ "product": firm.subject("product", "PAN"), "cartons": 1, "per_carton": count }]);
        input["origin"] = json!("CN");
        if let Some(lot) = lot {
            input["rows"][0]["lot"] = json!(lot);
        }
        input
    };
    let pack = |count: &str, lot: Option<&str>| {
        let request = json!({ "call": "packing-review", "input": input(count, lot) });
        firm.call(crate::testing::answer_shortfall(firm.app(), request))
    };
    let short = || column(&pack("200", None)["made"], "/quantity/value");
    let is_asked = || {
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("recall-uncertain")
    };
    assert_eq!(short(), json!([200]));
    assert!(pack("200", None).to_string().contains("stock-suspected-left"));
    assert!(pack("50", Some("j-14")).to_string().contains("recall-may-cover"));

    let answer = |stored: &str, excluded: bool| json!({ "call": "recall-exclude", "id": id, "lots": [firm.subject("lot", stored)], "excluded": excluded });
    assert_eq!(call_error_code(firm.app(), answer("J-41", true)), "unknown-choice");
    firm.call(answer("J-41/2", true));
    assert_eq!(short(), json!([50]));
    firm.call(answer("j-14", true));
    assert_eq!(short(), json!([]));
    assert!(!is_asked());

    firm.call(answer("J-41/2", false));
    let closing = json!({ "call": "recall-end", "id": id, "note": "Done", "withdrawn": false });
    sign_review(firm, &firm.call(closing));
    assert_eq!(short(), json!([150]));
    assert!(is_asked());
    let holdings = firm.call(page(&id))["holdings"].take();
    assert_eq!(column(&holdings["gaps"], "/number"), json!(["J-41"]));
    assert_eq!(column(&holdings["excluded"], "/number"), json!(["j-14"]));
}

#[test]
fn a_number_labels_and_traces_all_deliveries_and_a_later_label_shows_it() {
    let dealer = Dealer::new();
    let firm = &dealer.firm;
    let first = dealer.receive("KX-9", 60);
    let second = dealer.receive("KX-9", 40);
    let pots = dealer.receive_from(&dealer.supplier, "POT", "KX-9", 5);
    for (lot, serial) in [(&first, "A1"), (&second, "B1")] {
        let source = json!({ "range": { "first": serial, "count": 2 } });
        firm.call(json!({ "call": "serials-issue", "subject": lot, "source": source }));
    }
    let labels = |from: &str| {
        let request =
            json!({ "subject": "KX-9", "base_url": "pans.example", "format": "csv", "from": from, "count": 2 });
        let reply = firm.call(json!({ "call": "labels", "request": request }));
        let table = decode_base64(reply["file"]["content"].as_str().unwrap(), "").unwrap();
        let table = String::from_utf8(table).unwrap();
        Value::from_iter(table.lines().skip(1).map(|line| Value::from_iter(line.split(','))))
    };
    let rows = labels("A2");
    assert_eq!(column(&rows, "/3"), json!(["A2", "B1"]));
    assert_eq!(column(&rows, "/2"), json!(["KX-9", "KX-9"]));
    assert_eq!(column(&labels("B2"), "/3"), json!(["B2"]));
    for code in [rows[1][4].as_str().unwrap(), "(01)04012345111118(10)KX-9(21)B1"] {
        assert_eq!(dealer.search(code)["exact"], second, "{code}");
    }
    let request = json!({ "subject": second, "symbol": "gs1-128", "stock": "a4-8", "without_serials": true });
    let printed = firm.call(json!({ "call": "labels", "request": request }));
    let pdf = decode_base64(printed["file"]["content"].as_str().unwrap(), "").unwrap();
    assert_shows(&pdf, &["KX-9"], &["KX-9/"]);

    let lots = firm.call(json!({ "call": "lots-numbered", "number": "KX-9" }));
    assert_eq!(column(&lots, "/deliveries"), json!([[first, second], [pots]]));
    deliver(firm, "S-1", &dealer.hansa, content(&second, 30));
    let trace = firm.call(json!({ "call": "trace", "subject": first, "also": [second] }));
    assert_eq!(column(&trace["nodes"], "/row/number"), json!(["KX-9", "KX-9", "S-1"]));
}
