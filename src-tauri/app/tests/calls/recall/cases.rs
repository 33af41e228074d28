//! Tests a recall from its start to its end: in a firm alone, and through three tiers of an alliance.

use crate::testing::network::{Machine, TestNetwork, profile};
use crate::testing::pdf::read_pages;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm};
use base::convert::decode_base64;
use serde_json::{Value, json};
use std::io::{Cursor, Read as _};

/// A payload of an event that happens now.
pub(super) fn event(firm: &Machine, kind: &str, mut body: Value) -> Value {
    let now = firm.app().workspace().unwrap().clock.now();
    (body["place"], body["at"]) = (place("Ningbo", "CNNBO"), json!({ "time": now, "zone": "+08:00" }));
    json!({ "kind": kind, "body": body })
}

#[track_caller]
fn sign(firm: &Machine, payload: &Value) {
    firm.sign(payload["kind"].as_str().unwrap(), payload["body"].clone(), json!({}));
}

/// The code of a payload's first problem; null if it has none.
pub(super) fn problem(firm: &Machine, payload: &Value) -> Value {
    firm.call(json!({ "call": "review", "payloads": [payload] }))["problems"][0]["code"].clone()
}

pub(super) fn define(firm: &Machine, number: &str, name: &str) {
    let product = json!({ "number": number, "name": { "en": name }, "unit": "H87" });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
}

pub(super) fn make(firm: &Machine, number: &str, product: &str, count: i64, maker: Option<&Value>) -> String {
    let mut lot = json!({ "number": number, "product": firm.subject("product", product), "quantity": pieces(count),
        "origin": "CN" });
    if let Some(maker) = maker {
        lot["maker"] = maker.clone();
    }
    sign(firm, &event(firm, "supply-chain.lot-made.1", lot));
    firm.subject("lot", number)
}

fn processing(firm: &Machine, input: Value, number: &str) -> Value {
    let output = json!({ "number": number, "product": firm.subject("product", "LAMP"), "quantity": input["quantity"] });
    event(
        firm,
        "supply-chain.processed.1",
        json!({ "inputs": [input], "outputs": [output] }),
    )
}

pub(super) fn plan(firm: &Machine, number: &str, consignee: &Value) -> String {
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": consignee, "legs": [leg],
        "container": "TBJU3475140" });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    firm.subject("shipment", number)
}

pub(super) fn packing(firm: &Machine, shipment: &str, content: Value) -> Value {
    let package = json!({ "mark": "1", "kind": "CT", "contents": [content] });
    event(
        firm,
        "logistics.packed.1",
        json!({ "shipment": shipment, "packages": [package] }),
    )
}

fn departure(firm: &Machine, shipment: &str) -> Value {
    event(
        firm,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "rail", "seals": [] }),
    )
}

pub(super) fn deliver(firm: &Machine, number: &str, consignee: &Value, content: Value) -> String {
    let shipment = plan(firm, number, consignee);
    carry(firm, &shipment, content);
    shipment
}

/// Takes a planned shipment from its packing to its delivery.
fn carry(firm: &Machine, shipment: &str, content: Value) {
    sign(firm, &packing(firm, shipment, content));
    sign(firm, &departure(firm, shipment));
    for (kind, mut body) in [
        ("logistics.arrived.1", json!({ "mode": "rail" })),
        ("logistics.delivered.1", json!({ "packages": 1 })),
    ] {
        body["shipment"] = json!(shipment);
        let mut payload = event(firm, kind, body);
        payload["body"]["place"] = place("Duisburg", "DEDUI");
        sign(firm, &payload);
    }
}

pub(super) fn content(lot: &str, count: i64) -> Value {
    json!({ "subject": lot, "quantity": pieces(count) })
}

pub(super) fn partner(firm: &Machine, number: &str, name: &str, country: &str) -> Value {
    let named = json!({ "number": number, "profile": profile(name, country, "buyer") });
    let signed =
        firm.call(json!({ "call": "review", "payloads": [{ "kind": "parties.partner-named.1", "body": named }] }));
    sign_review(firm, &signed);
    json!({ "partner": signed["records"][0]["subjects"][0]["subject"] })
}

#[track_caller]
pub(super) fn sign_review(firm: &Machine, review: &Value) {
    assert_eq!(review["problems"], json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

/// Recalls a scope for the risk of an electric shock, and returns the id.
pub(super) fn start(firm: &Machine, scope: Value) -> Value {
    let terms = firm.call(json!({ "call": "recall-templates" }))[0]["terms"].take();
    let mut prepared = firm.call(json!({ "call": "recall-review", "scope": scope, "terms": terms }));
    sign_review(firm, &prepared["review"]);
    prepared["id"].take()
}

pub(super) fn page(id: &Value) -> Value {
    json!({ "call": "recall-case", "id": id })
}

/// Each customer's name, with the affected and the recovered quantity of its first product.
pub(super) fn customers(page: &Value) -> Value {
    let all = page["holdings"]["customers"].as_array().unwrap().iter();
    let line = |one: &Value| {
        let amount = &one["amounts"][0];
        json!([
            one["name"]["en"],
            amount["affected"]["value"],
            amount["recovered"]["value"]
        ])
    };
    all.map(line).collect()
}

pub(super) fn file(firm: &Machine, call: Value) -> Vec<u8> {
    decode_base64(firm.call(call)["content"].as_str().unwrap(), "").unwrap()
}

fn unzip(archive: Vec<u8>) -> Vec<(String, Vec<u8>)> {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).unwrap();
    let count = archive.len();
    let entry = |at| {
        let mut entry = archive.by_index(at).unwrap();
        let mut content = Vec::new();
        entry.read_to_end(&mut content).unwrap();
        (entry.name().unwrap().into_owned(), content)
    };
    (0..count).map(entry).collect()
}

#[track_caller]
pub(super) fn assert_shows(pdf: &[u8], shown: &[&str], absent: &[&str]) {
    let text = read_pages(pdf).concat().concat().join(" ");
    for expected in shown {
        assert!(text.contains(expected), "{expected} in {text}");
    }
    for hidden in absent.iter().chain(&["{"]) {
        assert!(!text.contains(hidden), "no {hidden} in {text}");
    }
    // A sentence may end in "recall."; a message key goes on.
    let mut rests = text.split("recall.").skip(1);
    assert!(!rests.any(|rest| rest.starts_with(char::is_lowercase)), "{text}");
}

/// A factory that has made the lamps `2026/11-A` and `批次7` from a supplier's cable, and sold them to two customers.
struct LampFactory {
    firm: Machine,
    supplier: Value,
    hansa: Value,
}

impl LampFactory {
    fn new() -> Self {
        let folder = TestFolder::new();
        let firm = Machine::new(app_with_firm(&folder), folder);
        let supplier = partner(&firm, "V1", "Cixi Cable", "CN");
        let hansa = partner(&firm, "C1", "Hansa", "DE");
        let lumen = partner(&firm, "C2", "Lumen", "FR");
        define(&firm, "CABLE", "Cable");
        define(&firm, "LAMP", "Desk lamp");
        let cable = make(&firm, "K-77", "CABLE", 1_000, Some(&supplier));
        let sound = make(&firm, "SOUND", "LAMP", 50, None);
        for (number, count) in [("2026/11-A", 500), ("批次7", 300)] {
            sign(
                &firm,
                &processing(&firm, json!({ "lot": cable, "quantity": pieces(count) }), number),
            );
        }
        deliver(
            &firm,
            "S-HANSA",
            &hansa,
            content(&firm.subject("lot", "2026/11-A"), 320),
        );
        deliver(&firm, "S-LUMEN", &lumen, content(&firm.subject("lot", "批次7"), 170));
        deliver(&firm, "S-SOUND", &lumen, content(&sound, 40));
        Self { firm, supplier, hansa }
    }

    fn is_recalled(&self, lot: &str) -> bool {
        let page = self
            .firm
            .call(json!({ "call": "open", "subject": self.firm.subject("lot", lot) }));
        page["row"]["recalled"] == true
    }
}

#[test]
fn each_customer_gets_a_letter_about_its_own_goods_and_the_report_adds_up() {
    let factory = LampFactory::new();
    let firm = &factory.firm;
    let id = start(firm, json!({ "supplier": factory.supplier["partner"] }));
    // A later lot of the supplier is not part of it.
    make(firm, "K-78", "CABLE", 9, Some(&factory.supplier));
    let opened = firm.call(page(&id));
    assert_eq!(customers(&opened), json!([["Hansa", 320, 0], ["Lumen", 170, 0]]));
    let erasure = firm.call(json!({ "call": "erase-preview", "subject": opened["holdings"]["customers"][0]["id"] }));
    assert_eq!(erasure["unfinished"]["recall"], json!([opened["summary"]["number"]]));
    assert_eq!(opened["holdings"]["lots"].as_array().unwrap().len(), 3);
    assert_eq!(
        ["K-77", "批次7", "SOUND", "K-78"].map(|lot| factory.is_recalled(lot)),
        [true, true, false, false]
    );
    let home = firm.call(json!({ "call": "home" }));
    assert_eq!(
        (&home["waiting"][0]["code"], &home["waiting"][0]["values"]["count"]),
        (&json!("recall-awaited"), &json!("2"))
    );
    let tasks = firm.call(json!({ "call": "home", "by_subject": true }));
    assert!(!tasks["watch"].to_string().contains("\"code\":\"recall"), "{tasks:#}");
    let further = tasks["waiting"][0]["further"].as_array().unwrap().iter();
    let lots = Vec::from_iter(further.filter_map(|entry| entry["row"]["number"].as_str()));
    assert!(lots.contains(&"K-77") && lots.contains(&"批次7"), "{lots:?}");

    let paper = |paper: &str| file(firm, json!({ "call": "recall-paper", "id": id, "paper": paper }));
    let letters = unzip(paper("letters"));
    assert_eq!(letters.len(), 2);
    let german = [
        "Produktsicherheitsrückruf",
        "Hansa",
        "2026/11-A",
        "S-HANSA",
        "TBJU3475140",
        "320",
        "Stromschlag",
        "Erstattung",
    ];
    // The text of a PDF is read in runs of one font, so `批次7` comes back as two words.
    assert_shows(&letters[0].1, &german, &["Lumen", "批次", "170", "K-77", "Cixi"]);
    let english = ["Product safety recall", "Lumen", "批次 7", "170", "electric shock"];
    assert_shows(&letters[1].1, &english, &["Hansa", "2026/11-A", "320", "SOUND"]);
    assert_shows(
        &paper("notice"),
        &["2026/11-A", "批次 7", "Stop using"],
        &["Hansa", "Lumen", "320", "K-77"],
    );
    let list = file(
        firm,
        json!({ "call": "recall-list", "scope": opened["scope"], "language": "de" }),
    );
    let (_, strings) = unzip(list)
        .into_iter()
        .find(|(name, _)| name.ends_with("sharedStrings.xml"))
        .unwrap();
    let strings = String::from_utf8(strings).unwrap();
    assert!(["Hansa", "S-LUMEN", "K-77"].iter().all(|text| strings.contains(text)) && !strings.contains("recall."));
    assert!(strings.contains("Besitzer") && !strings.contains('{'), "{strings}");
    enter_progress_and_close(&factory, &id);
}

#[test]
fn a_letter_has_ranges_of_serial_numbers_or_comes_with_a_spreadsheet_of_its_own() {
    let factory = LampFactory::new();
    let firm = &factory.firm;
    let lot = firm.subject("lot", "SOUND");
    let series = json!({ "count": 50, "range": { "prefix": "A", "first": 1, "digits": 3 } });
    firm.sign(
        "supply-chain.series-made.1",
        json!({ "lot": lot, "series": series }),
        json!({}),
    );
    let enter = |shipment: String, text: &str| {
        firm.call(json!({ "call": "shipment-serials-save", "shipment": shipment, "text": text }));
    };
    enter(
        deliver(firm, "S-FEW", &factory.hansa, content(&lot, 6)),
        "A044..A048\nA050",
    );
    let odd: Vec<String> = (0..21).map(|at| format!("A{:03}", 2 * at + 1)).collect();
    enter(firm.subject("shipment", "S-SOUND"), &odd.join("\n"));
    let id = start(firm, json!({ "subjects": [lot] }));
    let paper = |paper: &str, customer: &Value| {
        file(
            firm,
            json!({ "call": "recall-paper", "id": id, "paper": paper, "customer": customer }),
        )
    };

    let files = unzip(paper("letters", &Value::Null));
    assert_eq!(files.len(), 3);
    assert_eq!(files[1].0.replace(".pdf", ".xlsx"), files[2].0);
    assert_shows(&files[0].1, &["A044", "–", "A048", "A050"], &["A045", "Tabelle"]);
    assert_shows(&files[1].1, &["21 serial", "spreadsheet"], &["A001"]);
    assert_shows(
        &paper("report", &Value::Null),
        &["A048", "spreadsheet"],
        &["A045", "A001"],
    );
    let parts = unzip(files[2].1.clone());
    let (_, strings) = parts
        .iter()
        .find(|(name, _)| name.ends_with("sharedStrings.xml"))
        .unwrap();
    let strings = String::from_utf8_lossy(strings);
    assert!(strings.contains(&odd.join(", ")), "{strings}");
    assert!(!strings.contains("Hansa") && !strings.contains("A044"), "{strings}");

    let customers = firm.call(page(&id))["holdings"]["customers"].take();
    assert!(paper("letters", &customers[0]["id"]).starts_with(b"%PDF"));
    assert_eq!(unzip(paper("letters", &customers[1]["id"])).len(), 2);
}

fn enter_progress_and_close(factory: &LampFactory, id: &Value) {
    let firm = &factory.firm;
    let hansa = &factory.hansa["partner"];
    let progress = |holder: &Value, count: i64| {
        let recovered = json!([[firm.subject("product", "LAMP"), pieces(count)]]);
        let progress = json!({ "answer": "done", "recovered": recovered, "note": "By\nphone" });
        firm.app()
            .call(json!({ "call": "recall-progress", "id": id, "holder": holder, "progress": progress }))
    };
    assert_eq!(progress(hansa, 321).unwrap_err()["values"]["most"], "320");
    assert_eq!(
        progress(&factory.supplier["partner"], 1).unwrap_err()["code"],
        "recall.holder"
    );
    progress(hansa, 100).unwrap();
    progress(hansa, 287).unwrap();
    let opened = firm.call(page(id));
    assert_eq!(customers(&opened), json!([["Hansa", 320, 287], ["Lumen", 170, 0]]));
    assert_eq!(opened["summary"]["acknowledged"], 1);

    let end = |note: &str| json!({ "call": "recall-end", "id": id, "note": note, "withdrawn": false });
    assert_eq!(firm.app().call(end(" ")).unwrap_err()["code"], "recall.note-missing");
    sign_review(firm, &firm.call(end("Supplier changed")));
    // 800 lamps, of which 287 are back.
    assert_shows(
        &file(firm, json!({ "call": "recall-paper", "id": id, "paper": "report" })),
        &["Closing report", "Supplier changed", "By phone", "800", "513"],
        &[],
    );
    assert_eq!(firm.call(json!({ "call": "recall-cases" }))[0]["status"], "closed");
    assert!(
        factory.is_recalled("批次7"),
        "lamps that never came back are still dangerous"
    );
}

#[test]
fn recalled_goods_only_go_back_or_to_disposal_until_the_recall_is_withdrawn() {
    let factory = LampFactory::new();
    let firm = &factory.firm;
    let [cable, lamps] = ["K-77", "2026/11-A"].map(|lot| firm.subject("lot", lot));
    let packed = plan(firm, "S-PACKED", &factory.hansa);
    sign(firm, &packing(firm, &packed, content(&lamps, 10)));
    let id = start(firm, json!({ "subjects": [cable] }));

    let step = processing(firm, json!({ "lot": cable, "quantity": pieces(1) }), "MORE");
    assert_eq!(problem(firm, &step), "recall.blocked-input");
    assert_eq!(problem(firm, &departure(firm, &packed)), "recall.blocked-cargo");
    let sale = plan(firm, "S-SALE", &factory.hansa);
    let back = plan(firm, "S-BACK", &factory.supplier);
    assert_eq!(
        problem(firm, &packing(firm, &sale, content(&lamps, 1))),
        "recall.blocked-cargo"
    );
    assert_eq!(
        problem(firm, &packing(firm, &back, content(&lamps, 1))),
        "recall.blocked-cargo"
    );
    assert_eq!(problem(firm, &packing(firm, &back, content(&cable, 200))), Value::Null);
    firm.call(json!({ "call": "recall-allow", "shipment": packed, "allowed": true }));
    assert_eq!(problem(firm, &departure(firm, &packed)), Value::Null);

    start(firm, json!({ "subjects": [firm.subject("lot", "批次7")] }));
    let end = json!({ "call": "recall-end", "id": id, "note": "The test was wrong", "withdrawn": true });
    sign_review(firm, &firm.call(end.clone()));
    assert_eq!(
        ["K-77", "2026/11-A", "批次7"].map(|lot| factory.is_recalled(lot)),
        [false, false, true]
    );
    assert_eq!(problem(firm, &step), Value::Null);
    assert_eq!(firm.app().call(end).unwrap_err()["code"], "recall.withdrawn");
}

/// Waits for a notice with this much in stock, acknowledges it, and returns the id of the firm's own recall.
fn pass_on(firm: &Machine, stock: i64) -> Value {
    let is_received = |home: &Value| home["now"][0]["code"] == "recall-received";
    let notice =
        firm.wait_until(&json!({ "call": "home" }), "the notice", is_received)["now"][0]["values"]["recall"].take();
    let has_stock = |page: &Value| page["holdings"]["own"]["amounts"][0]["affected"]["value"] == stock;
    let opened = firm.wait_until(&page(&notice), "the affected stock", has_stock);
    let review = json!({ "call": "recall-review", "scope": opened["scope"], "terms": opened["summary"]["terms"],
        "notice": notice });
    let mut prepared = firm.call(review.clone());
    sign_review(firm, &prepared["review"]);
    assert_eq!(firm.app().call(review).unwrap_err()["code"], "recall.passed-on");
    prepared["id"].take()
}

#[test]
fn a_recall_passes_through_three_tiers_and_only_totals_come_back() {
    let network = TestNetwork::new(1);
    let [cables, lamps, shop] = ["Cixi", "Minghui", "Rheinlicht"].map(|name| network.join(name, "CN", "exporter"));
    define(&cables, "CABLE", "Cable");
    define(&lamps, "LAMP", "Desk lamp");
    let cable = make(&cables, "K-77", "CABLE", 1_000, None);
    let first = deliver(&cables, "S-1", &json!({ "party": lamps.party }), content(&cable, 600));
    let input = |count: i64| json!({ "lot": cable, "quantity": pieces(count), "received_in": first });
    sign(&lamps, &processing(&lamps, input(400), "L-1"));
    let lot = lamps.subject("lot", "L-1");
    let second = deliver(&lamps, "S-2", &json!({ "party": shop.party }), content(&lot, 37));
    deliver(&lamps, "S-3", &partner(&lamps, "C1", "Hansa", "DE"), content(&lot, 50));
    lamps.wait_until_sent();

    // A member that shipped nothing to the shop cannot give it notice.
    let terms = cables.call(json!({ "call": "recall-templates" }))[7]["terms"].take();
    let forged =
        json!({ "recall": "1", "number": "FORGED", "status": "open", "terms": terms, "lines": [[lot, second]] });
    let sender = cables.app().workspace().unwrap();
    let to = [shop.party.parse().unwrap()];
    sender
        .network()
        .unwrap()
        .send_mail(&to, "supply-chain.recall-notice", forged)
        .unwrap();

    let id = start(&cables, json!({ "subjects": [cable] }));
    let of_lamps = pass_on(&lamps, 200);
    assert_eq!(
        customers(&lamps.call(page(&of_lamps))),
        json!([["Hansa", 50, 0], ["Rheinlicht", 37, 0]])
    );
    let step = json!({ "call": "review", "payloads": [processing(&lamps, input(1), "L-2")] });
    assert_eq!(lamps.call(step)["problems"][0]["code"], "recall.blocked-input");
    let of_shop = pass_on(&shop, 37);
    let progress = json!({ "answer": "done", "recovered": [[lamps.subject("product", "LAMP"), pieces(30)]] });
    shop.call(json!({ "call": "recall-progress", "id": of_shop, "holder": shop.party, "progress": progress }));

    let reported = json!({ "closed": false, "in_stock": [pieces(513)], "sent_on": [pieces(87)], "firms": 2,
        "acknowledged": 1, "recovered": [pieces(30)] });
    let top = cables.wait_until(&page(&id), "the totals", |page| {
        page["holdings"]["customers"][0]["reported"] == reported
    });
    assert_eq!(
        (customers(&top), &top["summary"]["acknowledged"]),
        (json!([["Minghui", 600, 0]]), &json!(1))
    );
    let answers = node::read_mail(&sender.local_store, "supply-chain.recall-answer").unwrap();
    let seen = format!("{top} {}", json!(answers));
    for secret in ["Rheinlicht", "Hansa", "L-1", "LAMP", shop.party.as_str()] {
        assert!(!seen.contains(secret), "{secret} in {seen}");
    }
    let bottom = format!(
        "{} {}",
        shop.call(json!({ "call": "recall-cases" })),
        shop.call(page(&of_shop))
    );
    for secret in ["Cixi", "Hansa", "K-77", "FORGED", cables.party.as_str()] {
        assert!(!bottom.contains(secret), "{secret} in {bottom}");
    }

    let end = json!({ "call": "recall-end", "id": id, "note": "The test was wrong", "withdrawn": true });
    sign_review(&cables, &cables.call(end));
    lamps.wait_until(&json!({ "call": "home" }), "the withdrawal", |home| {
        home["now"][0]["code"] == "recall-unfounded"
    });
}

#[test]
fn returned_goods_are_our_stock_and_count_once_in_every_total() {
    let folder = TestFolder::new();
    let firm = &Machine::new(app_with_firm(&folder), folder);
    define(firm, "LAMP", "Desk lamp");
    let lot = make(firm, "SOLD", "LAMP", 300, None);
    let customer = partner(firm, "K9", "Leeds Lighting", "GB");
    let mut returned = content(&lot, 11);
    returned["received_in"] = json!(deliver(firm, "OUT", &customer, content(&lot, 120)));
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let [back, coming] = ["BACK", "COMING"].map(|number| {
        let plan = json!({ "number": number, "consignor": customer, "consignee": { "party": firm.party },
            "legs": [leg] });
        firm.sign("logistics.shipment-planned.1", plan, json!({}));
        firm.subject("shipment", number)
    });
    carry(firm, &back, returned.clone());
    returned["quantity"] = pieces(4);
    sign(firm, &packing(firm, &coming, returned));
    let id = start(firm, json!({ "subjects": [lot] }));
    let case = firm.call(page(&id));
    assert_eq!(customers(&case), json!([["Leeds Lighting", 120, 15]]));
    let to = &case["holdings"]["customers"][0]["id"];
    let letter = file(
        firm,
        json!({ "call": "recall-paper", "id": id, "paper": "letters", "customer": to }),
    );
    assert_shows(&letter, &[": 105"], &[": 120"]);

    let holdings = serde_json::from_value(case["holdings"].clone()).unwrap();
    let for_supplier = json!({ "closed": false, "in_stock": [pieces(195)], "sent_on": [pieces(105)], "firms": 1,
        "acknowledged": 0, "recovered": [pieces(15)] });
    assert_eq!(json!(::recall::cases::mail::totals(&holdings, false)), for_supplier);
    let mut through_shop = case["holdings"].clone();
    through_shop["customers"][0]["is_shop"] = json!(true);
    let through_shop = serde_json::from_value(through_shop).unwrap();
    assert_eq!(::recall::cases::mail::totals(&through_shop, false).firms, 0);
    let own = &case["holdings"]["own"]["amounts"][0];
    assert_eq!((&own["affected"], &own["taken_back"]), (&pieces(180), &pieces(15)));
    let report = file(firm, json!({ "call": "recall-paper", "id": id, "paper": "report" }));
    assert_shows(&report, &["300", "285", ": 195"], &[]);
}
