//! Tests amending products, partners and shipments on a solo ledger.

use crate::testing::trade::{pieces, place, trade_document};
use crate::testing::{TestFolder, app_with_firm, call_ok, sign};
use app::App;
use serde_json::{Value, json};
use trade::papers::types::PdfKind;

const EVENT_TIME: &str = "2026-01-10T04:00:00.000Z";

fn sign_record(app: &App, kind: &str, body: Value) {
    sign(app, json!({ "kind": format!("{kind}.1"), "body": body }));
}

fn own_subject(app: &App, of: &str, number: &str) -> String {
    format!("{of}:{}:{number}", app.workspace().unwrap().identity().party)
}

fn open(app: &App, subject: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": subject }))
}

fn edit(app: &App, subject: &str, change: impl FnOnce(&mut Value)) {
    let mut amendment = open(app, subject)["amendment"].take();
    change(&mut amendment["body"]);
    sign(app, amendment);
}

fn search_numbers(app: &App, text: &str) -> Vec<String> {
    let rows = app.workspace().unwrap().node.search(text, 20).unwrap();
    let mut numbers: Vec<String> = rows
        .into_iter()
        .filter(|row| row.r#type.name() != "code")
        .map(|row| row.number)
        .collect();
    numbers.sort();
    numbers
}

/// A firm with a product and a partner, both misspelt.
fn app_with_typos(folder: &TestFolder) -> (App, String, String) {
    let app = app_with_firm(folder);
    let product = json!({ "number": "P", "name": { "en": "Desk lmap" }, "unit": "H87", "hs": "940520" });
    sign_record(&app, "supply-chain.product-defined", product);
    let profile =
        json!({ "name": { "en": "Leuchten Mueler" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign_record(
        &app,
        "parties.partner-named",
        json!({ "number": "K", "profile": profile }),
    );
    let product = own_subject(&app, "product", "P");
    let partner = own_subject(&app, "partner", "K");
    (app, product, partner)
}

#[test]
fn corrected_name_updates_views_and_history_keeps_old_name() {
    let folder = TestFolder::new();
    let (app, product, _) = app_with_typos(&folder);
    let lot = json!({ "number": "L", "product": product, "quantity": pieces(5), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": EVENT_TIME, "zone": "+08:00" } });
    sign_record(&app, "supply-chain.lot-made", lot);
    edit(&app, &product, |body| {
        body["details"]["name"]["en"] = json!("Desk lamp");
        body["details"]["hs"] = json!("940521");
        body["details"]["tariff"] = json!("9405210090");
    });
    let page = open(&app, &product);
    assert_eq!(page["view"]["name"]["en"], "Desk lamp");
    assert_eq!(page["view"]["tariff"], "9405210090");
    assert_eq!(page["timeline"][0]["payload"]["body"]["name"]["en"], "Desk lmap");
    assert_eq!(page["amendment"]["body"]["revision"], 2);
    assert_eq!(search_numbers(&app, "lamp"), ["L", "P"]);
    assert_eq!(search_numbers(&app, "lmap"), [""; 0]);
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["faults"], json!([]));
}

#[test]
fn shipment_is_searchable_by_references_and_can_be_cancelled() {
    let folder = TestFolder::new();
    let (app, _, partner) = app_with_typos(&folder);
    let plan = json!({ "number": "S", "consignor": { "party": app.workspace().unwrap().identity().party },
        "consignee": { "partner": partner }, "reference": "PO-4711", "due": EVENT_TIME,
        "legs": [{ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }],
        "cargo": { "description": "Lamps", "packages": 40 } });
    sign_record(&app, "logistics.shipment-planned", plan);
    let shipment = own_subject(&app, "shipment", "S");
    assert_eq!(search_numbers(&app, "PO-4711"), ["S"]);
    edit(&app, &shipment, |body| {
        body["details"]["container"] = json!("TSTU1000019");
        body["details"]["more_containers"] = json!(["TSTU1000024"]);
        body["details"]["bill_of_lading"] = json!("COSU6412");
    });
    edit(&app, &partner, |body| {
        body["details"]["profile"]["name"]["en"] = json!("Leuchten Mueller Größe")
    });
    for text in ["1000019", "1000024", "cosu64", "PO-4711"] {
        assert_eq!(search_numbers(&app, text), ["S"], "{text}");
    }
    assert_eq!(search_numbers(&app, "Mueller"), ["K", "S"]);
    assert_eq!(search_numbers(&app, "GRÖSSE"), ["K", "S"]);

    let list = json!({ "call": "list", "table": "shipments", "text": "", "chip": "late", "sort": "number",
        "descending": false, "offset": 0, "limit": 10 });
    let late = || call_ok(&app, list.clone())["rows"].as_array().unwrap().len();
    assert_eq!(late(), 1);
    edit(&app, &shipment, |body| body["lifecycle"] = json!("cancelled"));
    assert_eq!(
        (open(&app, &shipment)["row"]["status"].as_str(), late()),
        (Some("cancelled"), 0)
    );

    edit(&app, &partner, |body| body["lifecycle"] = json!("archived"));
    assert_eq!(call_ok(&app, json!({ "call": "parties" })).as_array().unwrap().len(), 1);
}

#[test]
fn issued_document_keeps_names_as_of_issue() {
    let folder = TestFolder::new();
    let (app, product, partner) = app_with_typos(&folder);
    let entered = |number: &str| {
        json!({ "number": number, "buyer": { "partner": partner }, "seller": { "party": app.workspace().unwrap().identity().party },
        "lines": [{ "product": product, "quantity": pieces(5) }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": "2099-01-01T00:00:00.000Z" } })
    };
    let confirmation = |number: &str| {
        let order = own_subject(&app, "order", number);
        let printed = trade_document(&app, PdfKind::OrderConfirmation, &order).consignment;
        [&printed.lines[0].name, &printed.buyer.name].map(|name| name.en.clone().unwrap())
    };
    sign_record(&app, "marketplace.order-entered", entered("O-1"));
    edit(&app, &product, |body| {
        body["details"]["name"]["en"] = json!("Desk lamp")
    });
    edit(&app, &partner, |body| {
        body["details"]["profile"]["name"]["en"] = json!("Leuchten Mueller")
    });
    sign_record(&app, "marketplace.order-entered", entered("O-2"));
    assert_eq!(confirmation("O-1"), ["Desk lmap", "Leuchten Mueler"]);
    assert_eq!(confirmation("O-2"), ["Desk lamp", "Leuchten Mueller"]);
}
