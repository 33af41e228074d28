//! Tests that printed labels keep their answers after a migration or a change of the GTIN.

use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::internals::SourceLedger;
use base::convert::{decode_base64, encode_base64};
use goods::labels::address::LabelData;
use goods::sightings;
use goods::sightings::served::{PassportRequest, PassportVisit};
use goods::supply_chain::serial_numbers;
use goods::verify::label_verdict;
use serde_json::{Value, json};

const BASE: &str = "https://lamps.example";

struct Label {
    serial: String,
    url: String,
    code: String,
}

fn sign(firm: &Machine, kind: &str, body: Value) {
    firm.sign(&format!("{kind}.1"), body, json!({}));
}

fn event(mut body: Value) -> Value {
    body["at"] = json!({ "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" });
    body["place"] = place("Ningbo", "CNNBO");
    body
}

fn make_lot(firm: &Machine, number: &str) {
    let made =
        json!({ "number": number, "product": firm.subject("product", "P"), "quantity": pieces(10), "origin": "CN" });
    sign(firm, "supply-chain.lot-made", event(made));
}

fn issue(lot: &str, source: Value) -> Value {
    json!({ "call": "serials-issue", "subject": lot, "source": source })
}

/// Makes a lot with serial numbers, and returns its first label.
fn label_lot(firm: &Machine, number: &str, source: Value) -> Label {
    make_lot(firm, number);
    firm.call(issue(number, source));
    let request = json!({ "subject": number, "base_url": BASE, "format": "csv", "hidden_code": true });
    let reply = firm.call(json!({ "call": "labels", "request": request }));
    let text = String::from_utf8(decode_base64(reply["file"]["content"].as_str().unwrap(), "").unwrap()).unwrap();
    let cells: Vec<&str> = text.lines().nth(1).unwrap().split(',').collect();
    let [serial, url, code] = [3, 4, 5].map(|column| cells[column].to_owned());
    Label { serial, url, code }
}

fn solo_firm(gtin: Option<&str>) -> Machine {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let product = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87", "gtin": gtin });
    sign(&firm, "supply-chain.product-defined", product);
    firm
}

/// A firm that has packed 6 of the 10 labelled units of lot A, and all of lot B. Returns a label of A.
fn trading_firm() -> (Machine, Label) {
    let firm = solo_firm(None);
    let [label, _] = ["A", "B"].map(|lot| label_lot(&firm, lot, json!({ "range": { "count": 10 } })));
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": profile("Rhine Home", "DE", "buyer") }),
    );
    let legs = json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
    let plan = json!({ "number": "S", "consignor": { "party": firm.party },
        "consignee": { "partner": firm.subject("partner", "K") }, "legs": legs });
    sign(&firm, "logistics.shipment-planned", plan);
    let contents = [("A", 6), ("B", 10)]
        .map(|(lot, count)| json!({ "subject": firm.subject("lot", lot), "quantity": pieces(count) }));
    let packed = json!({ "shipment": firm.subject("shipment", "S"), "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    sign(&firm, "logistics.packed", event(packed));
    (firm, label)
}

fn bring(old: &Machine) -> Value {
    json!({ "call": "bring", "folder": old.folder.0, "passphrase": PASSPHRASE, "subjects": [] })
}

fn migrate(old: &mut Machine) -> Machine {
    old.stop();
    let firm = TestNetwork::new(1).validators.remove(0);
    assert_eq!(firm.call(bring(old))["refused"], json!([]));
    firm.wait_until_sent();
    firm.app().workspace().unwrap().node.wait_for_views();
    firm
}

fn recall_of(goods: &str) -> Value {
    let text = json!({ "en": "Overheats" });
    json!({ "about": [goods], "hazard": "serious", "reason": text, "instruction": text })
}

fn publish(firm: &Machine, site: &TestFolder) {
    let call = json!({ "call": "passport-publish", "subject": "A", "base_url": BASE, "out": site.0 });
    firm.wait_until(&call, "the site", |_| true);
}

/// The lot's page that a label leads to on the static site, through its forwarder if it has one.
fn page_of(label: &Label, site: &TestFolder) -> String {
    let read = |directory: &str| std::fs::read_to_string(site.0.join(directory).join("index.html")).unwrap();
    let path = label.url[BASE.len() + 1..].split('?').next().unwrap();
    let page = read(path.split("/21/").next().unwrap());
    match page.split_once("))+\"/").filter(|_| !page.contains("passport-data")) {
        Some((_, target)) => read(target.split('"').next().unwrap()),
        None => page,
    }
}

/// The reply of `passport serve` to an address.
fn served(firm: &Machine, url: &str) -> Value {
    let (path, query) = url.split_once('?').unwrap_or((url, ""));
    let request = PassportRequest {
        path: path[BASE.len()..].to_owned(),
        query: query.to_owned(),
        body: String::new(),
        visit: PassportVisit::Robot,
    };
    json!(sightings::answer(&firm.app().workspace().unwrap(), &request).unwrap())
}

/// A second computer of the firm of the first validator.
fn add_colleague(network: &TestNetwork) -> Machine {
    let firm = &network.validators[0];
    let folder = TestFolder::new();
    let app = folder.open();
    let invitation = encode_base64(network.invitation.to_text().as_bytes());
    let join = json!({ "call": "join-firm", "invitation": invitation, "party": firm.party, "passphrase": PASSPHRASE });
    let mandate = json!({ "key": call_ok(&app, join)["key"], "label": "Quality", "holder": "clerk", "kinds": ["*"] });
    let mut colleague = Machine::new(app, folder);
    colleague.stop();
    sign(firm, "parties.mandate-granted", mandate);
    firm.wait_until_sent();
    colleague.start();
    colleague
}

#[track_caller]
fn assert_genuine(firm: &Machine, label: &Label) {
    let workspace = firm.app().workspace().unwrap();
    let lot = firm.subject("lot", "A").parse().unwrap();
    assert_eq!(
        LabelData::parse(&label.url).unwrap().find(&workspace).unwrap().as_ref(),
        Some(&lot)
    );
    assert!(serial_numbers::made(&workspace, &lot, &label.serial).unwrap().is_made());
    assert!(serial_numbers::is_hidden_code(&workspace, &lot, &label.serial, &label.code).unwrap());
}

#[test]
fn printed_address_shows_a_recall_made_after_the_migration() {
    let (mut old, label) = trading_firm();
    let site = TestFolder::new();
    old.call(json!({ "call": "passport-save", "product": "P", "content": { "warnings": { "en": ["Indoors only"] } } }));
    publish(&old, &site);
    let firm = migrate(&mut old);
    sign(&firm, "supply-chain.recalled", recall_of(&firm.subject("lot", "A")));
    firm.wait_until_sent();
    let home = firm.call(json!({ "call": "home" }));
    publish(&firm, &site);
    let page = page_of(&label, &site);
    assert!(page.contains("Overheats"));
    assert!(page.contains("Indoors only") && page.contains("former-series/"));
    assert!(home["now"].to_string().contains("passport-recall"), "{home}");
    // The pages of lot B still hold evidence of the old ledger.
    assert!(
        std::fs::read_to_string(site.0.join("did.json"))
            .unwrap()
            .contains(&old.party)
    );
    let recall = json!({ "kind": "supply-chain.recalled.1", "body": recall_of(&firm.subject("product", "P")) });
    let review = firm.call(json!({ "call": "review", "payloads": [recall] }));
    let mut effects = review["records"][0]["consequences"].as_array().unwrap().iter();
    assert!(effects.any(|effect| effect["code"] == "consequence.recall-old-ledger" && effect["values"]["lots"] == "B"));
}

#[test]
fn serial_numbers_of_the_old_ledger_are_known_and_not_issued_again() {
    let (mut old, label) = trading_firm();
    let firm = migrate(&mut old);
    make_lot(&firm, "C");
    assert_eq!(
        firm.call(issue("C", json!({ "range": { "count": 2 } })))["first"],
        "SN000021"
    );
    for taken in ["SN000010", "SN000020"] {
        assert_eq!(
            call_error_code(firm.app(), issue("C", json!({ "text": taken }))),
            "serials.taken"
        );
    }
    assert_genuine(&firm, &label);
    assert_eq!(firm.call(bring(&old))["records"], 0);
}

#[test]
fn random_serial_numbers_come_along_with_the_old_passphrase() {
    let mut old = solo_firm(None);
    let site = TestFolder::new();
    let label = label_lot(&old, "A", json!({ "random": 5 }));
    let item = json!({ "serial": "X1", "product": old.subject("product", "P"), "lot": old.subject("lot", "A") });
    sign(&old, "supply-chain.serial-made", event(item));
    let firm = migrate(&mut old);
    let is_made =
        |serial: &str| firm.call(json!({ "call": "serial-check", "subject": "A", "serial": serial }))["made"].take();
    assert_eq!((is_made(&label.serial), is_made("X1")), (json!(true), json!(true)));
    publish(&firm, &site);
    for wrong in [Value::Null, json!("wrong horse")] {
        let mut again = bring(&old);
        again["passphrase"] = wrong;
        assert_eq!(firm.app().call(again).unwrap_err()["field"], "passphrase");
    }
    assert_genuine(&firm, &label);
    assert_eq!(is_made("X2"), false);
    assert_eq!(firm.call(bring(&old))["records"], 0);
}

#[test]
fn label_with_a_gtin_that_was_corrected_still_leads_to_its_lot() {
    let mut old = solo_firm(Some("06901234567892"));
    let label = label_lot(&old, "A", json!({ "range": { "count": 2 } }));
    let mut amendment =
        old.call(json!({ "call": "open", "subject": old.subject("product", "P") }))["amendment"]["body"].take();
    amendment["details"]["gtin"] = json!("09521000000018");
    sign(&old, "supply-chain.product-amended", amendment);
    let check = |firm: &Machine| {
        let site = TestFolder::new();
        assert_genuine(firm, &label);
        publish(firm, &site);
        assert!(page_of(&label, &site).contains("09521000000018"));
        assert!(site.0.join(&label.url[BASE.len() + 1..]).exists());
    };
    check(&old);
    check(&migrate(&mut old));
}

#[test]
fn page_of_a_lot_that_was_left_behind_shows_a_later_recall() {
    let mut old = solo_firm(None);
    let site = TestFolder::new();
    make_lot(&old, "A");
    let label = label_lot(&old, "R", json!({ "range": { "count": 2 } }));
    old.call(json!({ "call": "passport-publish", "subject": "R", "base_url": BASE, "out": site.0 }));
    let mut earlier = recall_of(&old.subject("lot", "R"));
    earlier["reason"]["en"] = json!("Cracks <1 mm");
    sign(&old, "supply-chain.recalled", earlier);
    let firm = migrate(&mut old);
    sign(&firm, "supply-chain.recalled", recall_of(&firm.subject("product", "P")));
    firm.wait_until_sent();
    let is_due = || {
        firm.call(json!({ "call": "home" }))["now"]
            .to_string()
            .contains("passport-recall")
    };
    let was_due = is_due();
    publish(&firm, &site);
    let page = page_of(&label, &site);
    assert!(page.contains("Overheats") && page.contains("Cracks &lt;1 mm"));
    assert_eq!((was_due, is_due()), (true, false));
}

#[test]
fn page_of_a_sold_out_lot_stays_until_its_product_is_recalled() {
    let (mut old, _) = trading_firm();
    let site = TestFolder::new();
    let urls = old.call(json!({ "call": "passport-publish", "subject": "B", "base_url": BASE, "out": site.0 }));
    let path = site.0.join(&urls["urls"][0].as_str().unwrap()[BASE.len() + 1..]);
    let page = || std::fs::read_to_string(path.join("index.html")).unwrap();
    let before = page();
    let firm = migrate(&mut old);
    publish(&firm, &site);
    assert!(page() == before);
    sign(&firm, "supply-chain.recalled", recall_of(&firm.subject("product", "P")));
    publish(&firm, &site);
    assert!(page().contains("Overheats"));
}

#[test]
fn every_computer_in_the_network_shows_the_recall_of_a_sold_out_lot() {
    let (mut old, _) = trading_firm();
    let site = TestFolder::new();
    let urls = old.call(json!({ "call": "passport-publish", "subject": "B", "base_url": BASE, "out": site.0 }));
    let url = urls["urls"][0].as_str().unwrap();
    old.stop();
    let network = TestNetwork::new(1);
    let firm = &network.validators[0];
    assert_eq!(firm.call(bring(&old))["refused"], json!([]));
    let before = served(firm, url);
    let recall = json!({ "kind": "supply-chain.recalled.1", "body": recall_of(&firm.subject("lot", "A")) });
    let review = firm.call(json!({ "call": "review", "payloads": [recall] }));
    sign(firm, "supply-chain.recalled", recall_of(&firm.subject("product", "P")));
    let colleague = add_colleague(&network);
    let product = json!({ "call": "open", "subject": firm.subject("product", "P") });
    colleague.wait_until(&product, "the recall", |page| page.to_string().contains("Overheats"));
    let passport = json!({ "call": "passport", "subject": "A" });
    colleague.wait_until(&passport, "the base URL", |status| status["base_url"] == BASE);
    let elsewhere = json!({ "call": "passport-publish", "outdated": true, "base_url": "https://shop.example" });
    let elsewhere = colleague.wait_until(&elsewhere, "another site", |_| true);
    let home = colleague.call(json!({ "call": "home" }));
    publish(&colleague, &site);
    let page = std::fs::read_to_string(site.0.join(&url[BASE.len() + 1..]).join("index.html")).unwrap();
    let found = [
        (&before["Page"], "earlier ledger"),
        (&review, "consequence.recall-passports"),
        (&elsewhere["other_sites"], BASE),
        (&home["now"], "passport-recall"),
        (&json!(page), "Overheats"),
        (&served(&colleague, url)["Page"], "Overheats"),
        (&served(firm, &format!("{url}?s=SN000011"))["Page"], "Overheats"),
    ]
    .map(|(reply, expected)| reply.to_string().contains(expected));
    assert_eq!(found, [true; 7]);
    assert!(served(firm, &format!("{BASE}/01/06901234567892/10/B"))["Unknown"].is_string());
}

#[test]
fn new_lot_with_the_same_address_does_not_hide_an_old_recall() {
    let mut old = solo_firm(Some("06901234567892"));
    let site = TestFolder::new();
    let label = label_lot(&old, "A", json!({ "range": { "count": 2 } }));
    sign(&old, "supply-chain.recalled", recall_of(&old.subject("lot", "A")));
    let firm = migrate(&mut old);
    make_lot(&firm, "A");
    publish(&firm, &site);
    let pages = [page_of(&label, &site), served(&firm, &label.url).to_string()];
    assert_eq!(pages.map(|page| page.contains("Overheats")), [true; 2]);
}

#[test]
fn recalled_item_is_still_answered_as_recalled() {
    let mut old = solo_firm(None);
    let label = label_lot(&old, "A", json!({ "range": { "count": 2 } }));
    let item = json!({ "serial": "X1", "product": old.subject("product", "P"), "lot": old.subject("lot", "A") });
    sign(&old, "supply-chain.serial-made", event(item));
    sign(
        &old,
        "supply-chain.recalled",
        recall_of(&format!("item:{}:P.X1", old.party)),
    );
    let firm = migrate(&mut old);
    let workspace = firm.app().workspace().unwrap();
    let answers = ["X1", label.serial.as_str()].map(|serial| {
        let verdict = label_verdict::of_code(&workspace, &label.url.replace(&label.serial, serial));
        json!(verdict.unwrap().label).to_string().contains(":\"recalled\"")
    });
    assert_eq!(answers, [true, false]);
    assert_eq!(firm.call(bring(&old))["records"], 0);
}

#[test]
fn damaged_profile_of_a_maker_is_not_signed_again() {
    let mut old = solo_firm(None);
    let mut maker = profile("Rhine Home", "DE", "manufacturer");
    maker["contacts"] = json!([{ "name": "Anna Roth" }]);
    sign(
        &old,
        "parties.partner-named",
        json!({ "number": "K", "profile": maker }),
    );
    let made = json!({ "number": "A", "product": old.subject("product", "P"), "quantity": pieces(1), "origin": "DE",
        "maker": { "partner": old.subject("partner", "K") } });
    sign(&old, "supply-chain.lot-made", event(made));
    let workspace = old.app().workspace().unwrap();
    for (key, value, _) in workspace.local_store.list("openings").unwrap() {
        let damaged: Value = serde_json::from_str(&value.to_string().replace("Anna Roth", "Anna Rath")).unwrap();
        workspace.local_store.put("openings", &key, &damaged).unwrap();
    }
    drop(workspace);
    old.stop();
    let error = SourceLedger::open(old.folder.0.to_str().unwrap(), Some(PASSPHRASE.to_owned())).err();
    assert!(error.unwrap().code.contains("damaged"));
}

#[test]
fn old_ledger_does_not_take_back_a_recall_of_the_alliance() {
    let (mut old, label) = trading_firm();
    let site = TestFolder::new();
    publish(&old, &site);
    let firm = migrate(&mut old);
    sign(&firm, "supply-chain.recalled", recall_of(&firm.subject("lot", "A")));
    publish(&firm, &site);
    old.start();
    let product = json!({ "number": "Q", "name": { "en": "Kettle" }, "unit": "H87" });
    sign(&old, "supply-chain.product-defined", product);
    old.call(json!({ "call": "passport-save", "product": "P", "content": { "warnings": { "en": ["Indoors only"] } } }));
    // B is sold out and stayed, but its product has moved.
    let refusals = ["A", "B", "P", "Q"].map(|goods| {
        let call = json!({ "call": "passport-publish", "subject": goods, "outdated": true, "out": site.0 });
        old.app().call(call).err().map(|error| error["code"].clone())
    });
    let home = old.call(json!({ "call": "home" })).to_string();
    let moved = "passport.moved";
    assert_eq!(json!(refusals), json!([moved, moved, moved, null]));
    assert!(page_of(&label, &site).contains("Overheats"));
    assert!(home.contains("goods-moved") && !home.contains("passport-outdated"));
    assert!(served(&old, &label.url).to_string().contains("cannot tell"));
    assert!(
        std::fs::read_to_string(site.0.join("did.json"))
            .unwrap()
            .contains(&firm.party)
    );
    sign(&old, "supply-chain.recalled", recall_of(&old.subject("lot", "A")));
    assert!(served(&old, &label.url).to_string().contains("Overheats"));
}

#[test]
fn unreadable_hidden_codes_are_not_taken_for_none() {
    let firm = solo_firm(None);
    let label = label_lot(&firm, "A", json!({ "range": { "count": 2 } }));
    let workspace = firm.app().workspace().unwrap();
    let mut openings = workspace.local_store.list("openings").unwrap().into_iter();
    let (key, ..) = openings
        .find(|(_, value, _)| value.to_string().contains("secret"))
        .unwrap();
    workspace.local_store.delete("openings", &key).unwrap();
    assert!(
        served(&firm, &label.url)["Page"]
            .as_str()
            .unwrap()
            .contains("\"asks_code\":true")
    );
}
