//! Tests imports that are dated before a count, or that meet an expired lot.

use super::documents::{assert_accepted, look, own, run, with_products};
use super::undo::{sign_review, undo};
use crate::testing::network::profile;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_ok};
use app::App;
use serde_json::{Value, json};

const LOTS: &str = "Lot No,Item No,Qty,Production date,Expiry date\n";
const PACKING: &str = "Shipment No,Item No,Cartons,Qty\nS-1,L-2,1,80\n";

/// A firm with one lot, and a shipment that left on 1 March 2025 and whose packing is void.
fn with_lot(folder: &TestFolder, row: &str) -> App {
    let app = with_products(folder);
    let lots = format!("{LOTS}{row}\nWRONG,007,1,2025-01-15,\n");
    assert_accepted(&run(&app, "lots", &lots, json!({})), 2);
    let record = |kind: &str, body: Value| {
        sign_review(
            &app,
            json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }),
        )
    };
    let from = place("Ningbo", "CNNBO");
    record(
        "parties.partner-named.1",
        json!({ "number": "C", "profile": profile("Weber", "DE", "buyer") }),
    );
    let plan = json!({ "number": "S-1", "consignor": { "party": app.workspace().unwrap().party() },
        "consignee": { "partner": own(&app, "partner", "C") },
        "legs": [{ "from": from, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
    record("logistics.shipment-planned.1", plan);
    let shipment = own(&app, "shipment", "S-1");
    let at = json!({ "time": "2025-03-01T12:00:00.000Z", "zone": "+00:00" });
    let contents = json!([{ "subject": own(&app, "lot", "WRONG"), "quantity": pieces(1) }]);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": contents }]);
    let packed = record(
        "logistics.packed.1",
        json!({ "shipment": shipment, "place": from, "at": at, "packages": packages }),
    );
    record(
        "logistics.departed.1",
        json!({ "shipment": shipment, "place": from, "at": at, "mode": "vessel" }),
    );
    sign_review(&app, json!({ "call": "review-void", "record": packed }));
    app
}

fn count(app: &App, found: i64) {
    let lines = json!([{ "lot": own(app, "lot", "A"), "quantity": pieces(found) }]);
    sign_review(
        app,
        json!({ "call": "review-stock-entry", "reason": "count", "lines": lines, "day": "2025-04-01" }),
    );
}

fn stock(app: &App, day: &str) -> String {
    let list = call_ok(
        app,
        json!({ "call": "stock-list", "subject": own(app, "product", "L-2"), "day": day }),
    );
    let line = |lot: &Value| format!("{} {}", lot["number"].as_str().unwrap(), lot["on_hand"]["value"]);
    Vec::from_iter(list["products"][0]["lots"].as_array().unwrap().iter().map(line)).join(", ")
}

#[track_caller]
fn assert_warned(report: &Value, code: &str) {
    assert_accepted(report, 1);
    assert_eq!(report["questions"], Value::Null);
    let mut warnings = report["doubtful"].as_array().unwrap().iter();
    assert!(warnings.any(|one| one["code"] == code), "{report}");
}

#[test]
fn rows_before_a_count_wait() {
    let late_lot = format!("{LOTS}B,L-2,50,2025-02-15,\n");
    for (kind, file, found, expected) in [
        ("packing", PACKING, 20, "A 20"),
        ("lots", late_lot.as_str(), 150, "A 100, B 50"),
    ] {
        let folder = TestFolder::new();
        let app = with_lot(&folder, "A,L-2,100,2025-01-15,");
        count(&app, found);
        let asked = look(&app, kind, file, json!({}))["report"].take();
        assert_eq!(asked["tally"], json!({ "waiting": 1 }));
        assert_eq!(asked["questions"][0]["id"], "in-count:2025-04-01");
        let answered = json!({ "answers": { "in-count:2025-04-01": "yes" } });
        assert_accepted(&run(&app, kind, file, answered), 1);
        assert_eq!(["2025-03-15", "2025-04-01"].map(|day| stock(&app, day)), [expected; 2]);
        if kind == "packing" {
            undo(&app, 3);
            let home = call_ok(&app, json!({ "call": "home" })).to_string();
            assert!(home.contains("count-overturned"), "{home}");
        }
    }
}

#[test]
fn an_expired_lot_is_packed_only_if_a_row_names_it() {
    let folder = TestFolder::new();
    let app = with_lot(&folder, "A,L-2,100,2025-01-15,2025-02-15");
    let unnamed = look(&app, "packing", PACKING, json!({}));
    assert_eq!(unnamed["report"]["questions"][0]["topic"], "lot-expired");
    let named = "Shipment No,Item No,Lot No,Cartons,Qty\nS-1,L-2,A,1,80\n";
    assert_warned(&run(&app, "packing", named, json!({})), "import.expired-packed");
    assert_eq!(stock(&app, "2025-03-15"), "A 20");
}

#[test]
fn no_lot_is_made_in_silence_beside_a_younger_one() {
    let folder = TestFolder::new();
    let app = with_lot(&folder, "A,L-2,100,2025-03-20,");
    let report = |options| look(&app, "packing", PACKING, options)["report"].take();
    assert_eq!(report(json!({}))["tally"], json!({ "waiting": 1 }));
    let refused = report(json!({ "answers": { "lot-younger:a (l-2, s-1)": "this-lot" } }));
    assert_eq!(refused["refused"][0]["code"], "packing.lot-younger");
}

#[test]
fn a_recalled_lot_that_has_left_is_packed_with_a_warning() {
    let folder = TestFolder::new();
    let app = with_lot(&folder, "A,L-2,100,2025-01-15,");
    let terms = json!({ "hazard": "serious", "reason": { "en": "Fire" }, "instruction": { "en": "Stop" } });
    let scope = json!({ "subjects": [own(&app, "lot", "A")] });
    let recall = call_ok(&app, json!({ "call": "recall-review", "scope": scope, "terms": terms }));
    call_ok(
        &app,
        json!({ "call": "sign", "review": recall["review"]["review"], "draft": null }),
    );
    let file = "Shipment No,Item No,Lot No,Cartons,Qty\nS-1,L-2,A,1,80\n";
    assert_warned(&run(&app, "packing", file, json!({})), "import.recalled-packed");
    assert_eq!(stock(&app, "2025-03-15"), "A 20");
}

#[test]
fn an_import_asks_before_past_business_becomes_stock_or_work() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let lots = "Lot No,Item No,Quantity,In stock,Production date\nA,L-2,500,349,2025-01-15\nB,L-2,20,0,2025-01-15\n";
    assert_eq!(look(&app, "lots", lots, json!({}))["report"]["accepted"], 0);
    assert_accepted(
        &run(
            &app,
            "lots",
            lots,
            json!({ "answers": { "lot-stock:in stock": "stock" } }),
        ),
        1,
    );
    assert_eq!(stock(&app, "2025-03-15"), "A 349");

    let mut orders = "Order No,Status,Customer,Item No,Qty,Price,Currency,Incoterm\n".to_owned();
    let heads = [
        "A,Fully received",
        "B,已发货",
        "C,erledigt",
        "D,Partly shipped",
        "E,待发货",
    ];
    orders.extend(heads.map(|head| format!("{head},Weber,L-2,5,1,EUR,FOB Ningbo\n")));
    // Only the last is plainly open. Of the one that is partly shipped, the file does not say how much.
    let tally = |options| look(&app, "orders", &orders, options)["report"]["tally"].take();
    assert_eq!(tally(json!({})), json!({ "imported": 1, "refused": 1, "waiting": 3 }));
    let answered = json!({ "answers": { "delivered-invoiced:all": "yes" } });
    assert_eq!(tally(answered), json!({ "imported": 4, "refused": 1 }));
}
