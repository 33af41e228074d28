//! Tests the board's chips and filters, saved views and the change of several rows.

use crate::import::files::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use ledger::DAY_MILLIS;
use node::NumberKind;
use serde_json::{Value, json};
use workspace::query::shipments;
use workspace::signing::sign::sign_without_review;

fn take(app: &App, sheet: &str) {
    let report = import(app, &preview(app, "list", sheet.as_bytes(), None), json!([]))["report"].take();
    assert_eq!(report["refused"], json!([]), "{report}");
    app.workspace().unwrap().node.wait_for_views();
}

/// Five shipments: S-1 to S-3 on one run of a train, S-4 on a later one, S-5 on none.
fn forwarder(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let mut sheet =
        "Job No,Shipper,Consignee,POL,POD,Mode,Commodity,Pkgs,Train No,ETD,ETA,Container No,B/L No,Customer Ref\n"
            .to_owned();
    for (start, rest) in [
        ("S-1,Lux,Weber", "X8153,2024-03-09,2090-03-27,TBJU3475140,BL-1,PO-1"),
        ("S-1,Lux,Weber", "X8153,2024-03-09,2090-03-27,TBJU4180312,BL-1,PO-1"),
        ("S-2,Lux,Becker", "X8153,2024-03-09,2024-03-27,TBJU2081774,BL-2,PO-2"),
        ("S-3,Huaxin,Becker", "X8153,2024-03-09,2090-03-27,TBJU8562503,BL-2,PO-3"),
        ("S-4,Huaxin,Weber", "X8153,2024-03-16,2090-04-03,TBJU5152974,BL-4,PO-4"),
        ("S-5,Huaxin,Weber", ",2024-04-02,2090-04-20,TBJU6021407,BL-5,PO-5"),
    ] {
        sheet += &format!("{start},Xi'an,Duisburg,Rail,Lamps,40,{rest}\n");
    }
    take(&app, &sheet);
    app
}

fn list(app: &App, table: &str, members: &Value) -> Value {
    let mut call = json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 100 });
    call.as_object_mut()
        .unwrap()
        .extend(members.as_object().unwrap().clone());
    call_ok(app, call)
}

fn column(page: &Value, pointer: &str) -> Vec<Value> {
    let rows = page["rows"].as_array().unwrap().iter();
    rows.map(|row| row.pointer(pointer).cloned().unwrap_or_default())
        .collect()
}

/// The numbers of the shipments that a query lists, which must be as many as it counts.
fn numbers(app: &App, members: &Value) -> String {
    let page = list(app, "shipments", members);
    let numbers = column(&page, "/number");
    assert_eq!(page["total"], numbers.len(), "{members}");
    let numbers: Vec<&str> = numbers.iter().filter_map(Value::as_str).collect();
    numbers.join(" ")
}

/// Signs a record about a shipment, dated some days ago, and returns its id.
fn record(app: &App, number: &str, kind: &str, days_ago: Option<i64>, mut body: Value) -> String {
    let workspace = app.workspace().unwrap();
    body["shipment"] = json!(format!("shipment:{}:{number}", workspace.party()));
    if let Some(days) = days_ago {
        body["at"] = json!({ "time": workspace.clock.now().plus_millis(-days * DAY_MILLIS), "zone": "+08:00" });
    }
    let payload = serde_json::from_value(json!({ "kind": format!("logistics.{kind}.1"), "body": body })).unwrap();
    sign_without_review(&workspace, vec![payload])
        .unwrap()
        .records
        .remove(0)
        .0
}

#[test]
fn the_board_filters_by_train_customer_day_and_pasted_numbers() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let filtered = |filter: Value| numbers(&app, &json!({ "filter": filter }));
    assert_eq!(filtered(json!({ "conveyance": "x 8153" })), "S-1 S-2 S-3 S-4");
    assert_eq!(filtered(json!({ "conveyance": "X8153", "run": "2024-03-16" })), "S-4");
    let firm = |name: &str| list(&app, "parties", &json!({ "text": name }))["rows"][0]["subject"].take();
    assert_eq!(filtered(json!({ "party": firm("Lux") })), "S-1 S-2");
    assert_eq!(
        filtered(json!({ "party": firm("Weber"), "conveyance": "X8153" })),
        "S-1 S-4"
    );
    assert_eq!(numbers(&app, &json!({ "period": { "from": "2024-03-10" } })), "S-4 S-5");
    assert_eq!(
        numbers(&app, &json!({ "period": { "to": "2024-03-09" } })),
        "S-1 S-2 S-3"
    );
    for (part, found) in [("41803", "S-1"), ("bl-4", "S-4"), ("PO-5", "S-5")] {
        assert_eq!(numbers(&app, &json!({ "text": part })), found);
    }

    let pasted = json!({ "filter": { "numbers": ["tbju 418031-2", "BL-2", "BL", "po-5", "S-9"] } });
    assert_eq!(numbers(&app, &pasted), "S-1 S-2 S-3 S-5");
    assert_eq!(list(&app, "shipments", &pasted)["not_found"], json!(["BL", "S-9"]));
    let found = shipments::numbered(&app.workspace().unwrap(), &["TBJU4180312".to_owned()]).unwrap();
    assert!(matches!(&found[0][..], [(NumberKind::Container, row)] if row.number == "S-1"));

    let subjects = &column(&list(&app, "shipments", &json!({})), "/subject")[1..3];
    assert_eq!(filtered(json!({ "subjects": subjects })), "S-2 S-3");
    let query = json!({ "table": "shipments", "text": "", "chip": "all", "sort": "at", "descending": true,
        "filter": { "numbers": vec!["S-1"; 5_001] } });
    let export = json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" });
    assert_eq!(call_error_code(&app, export), "list.filter-too-long");
}

#[test]
fn the_chips_and_the_train_follow_a_shipments_records() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let transport = list(&app, "shipments", &json!({}))["rows"][0]["transport"].take();
    let from = |train: &str| json!({ "place": transport["origin"], "mode": "rail", "conveyance": train });
    for number in ["S-1", "S-2"] {
        record(&app, number, "departed", Some(9), from("X8153"));
    }
    let rolled = record(&app, "S-3", "departed", Some(8), from("X8155"));
    let there = json!({ "place": transport["destination"], "mode": "rail" });
    record(&app, "S-1", "arrived", Some(2), there);
    let hold = json!({ "code": "held", "packages": [], "place": transport["origin"], "note": "X-ray" });
    record(&app, "S-3", "exception-raised", Some(1), hold);
    for (chip, expected) in [
        ("open", "S-1 S-2 S-3 S-4 S-5"),
        ("departing", "S-4 S-5"),
        ("in-transit", "S-2 S-3"),
        ("arriving", "S-2"),
        ("in-house", "S-1"),
        ("working-departing", "S-4 S-5"),
        ("working-arriving", "S-1 S-2"),
        ("working-in-house", ""),
        ("late", "S-2"),
        ("held", "S-3"),
    ] {
        assert_eq!(numbers(&app, &json!({ "chip": chip })), expected, "{chip}");
    }
    let runs = || {
        let runs = shipments::runs(&app.workspace().unwrap(), None, 0, 10)
            .unwrap()
            .0
            .into_iter();
        let runs = runs.inspect(|(run, rows)| assert_eq!(rows.len(), run.shipments as usize));
        let runs = runs.map(|(run, _)| json!([run.first.number, run.shipments, run.in_transit, run.held]));
        Value::from_iter(runs)
    };
    assert_eq!(runs(), json!([["S-3", 1, 1, 1], ["S-1", 2, 1, 0], ["S-4", 1, 0, 0]]));
    let on = |train: &str| numbers(&app, &json!({ "filter": { "conveyance": train } }));
    assert_eq!([on("X8153"), on("X8155")], ["S-1 S-2 S-4", "S-3"]);

    let undo = json!({ "record": rolled, "reason": "did-not-occur", "note": "Wrong row" });
    record(&app, "S-3", "corrected", None, undo);
    assert_eq!([on("X8153"), on("X8155")], ["S-1 S-2 S-3 S-4", ""]);
    let delivery = json!({ "place": transport["destination"], "packages": 80 });
    record(&app, "S-1", "delivered", Some(1), delivery);
    assert_eq!(runs(), json!([["S-2", 1, 1, 0], ["S-4", 1, 0, 0], ["S-3", 1, 0, 1]]));
    let chips = list(&app, "shipments", &json!({}))["chips"].take();
    assert_eq!([&chips["open"], &chips["in-house"], &chips["delivered"]], [4, 0, 1]);
}

#[test]
fn a_view_is_saved_replaced_and_deleted() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let save = |name: &str, chip: &str| {
        let query = json!({ "table": "shipments", "text": "", "chip": chip, "sort": "at", "descending": true,
            "filter": { "conveyance": "X8153" } });
        json!({ "call": "save-view", "view": { "name": name, "query": query } })
    };
    for (name, chip) in [("Weber", "late"), ("becker", "held"), (" Weber ", "open")] {
        call_ok(&app, save(name, chip));
    }
    assert_eq!(call_error_code(&app, save(" ", "late")), "list.view-name");
    let of = |table: &str| call_ok(&app, json!({ "call": "saved-views", "table": table }));
    assert_eq!(
        (&of("shipments")[0]["name"], of("orders")),
        (&json!("becker"), json!([]))
    );
    let left = call_ok(
        &app,
        json!({ "call": "delete-view", "table": "shipments", "name": "becker" }),
    );
    let query = json!({ "table": "shipments", "text": "", "chip": "open", "sort": "at", "descending": true,
        "filter": { "conveyance": "X8153" } });
    assert_eq!(left, json!([{ "name": "Weber", "query": query }]));
}

#[test]
fn several_products_and_partners_are_changed_at_once() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    take(
        &app,
        "SKU,Name,Unit,HS code\nL-1,Lamp,pcs,940521\nL-2,Bulb,pcs,853952\nL-3,Shade,pcs,\n",
    );
    let request = |table: &str, change: Value| {
        let subjects = column(&list(&app, table, &json!({})), "/subject");
        json!({ "call": "edit-rows", "subjects": subjects, "change": change })
    };
    let edit = |table: &str, change: Value| {
        let edits = call_ok(&app, request(table, change));
        if !edits["review"].is_null() {
            call_ok(
                &app,
                json!({ "call": "sign", "review": edits["review"], "draft": null }),
            );
        }
        app.workspace().unwrap().node.wait_for_views();
        let changed = edits["changed"].as_array().unwrap().iter();
        let before = Value::from_iter(changed.map(|edit| edit["before"].clone()));
        json!([before, edits["unchanged"], edits["passed_over"]])
    };
    assert_eq!(
        edit("products", json!({ "hs": "9405.21" })),
        json!([["853952", null], 1, 0])
    );
    assert_eq!(column(&list(&app, "products", &json!({})), "/hs"), ["940521"; 3]);
    assert_eq!(
        edit("products", json!({ "origin": "VN" })),
        json!([[null, null, null], 0, 0])
    );
    assert_eq!(edit("products", json!({ "origin": "VN" })), json!([[], 3, 0]));
    let refused = |change: Value| call_error_code(&app, request("products", change));
    assert_eq!(refused(json!({ "hs": "94" })), "supply-chain.hs");
    assert_eq!(refused(json!({ "origin": "Asia" })), "shared.country");
    let pasted = list(&app, "products", &json!({ "filter": { "numbers": ["l-2", "S-1"] } }));
    assert_eq!((&pasted["total"], &pasted["not_found"]), (&json!(1), &json!(["S-1"])));

    // Our own firm is passed over.
    assert_eq!(edit("parties", json!({ "country": "AT" }))[2], 1);
    assert_eq!(edit("parties", json!({ "country": "AT" })), json!([[], 4, 1]));
    edit("parties", json!({ "role": "lender" }));
    assert_eq!(edit("parties", json!({ "role": "lender" })), json!([[], 4, 1]));
    edit("parties", json!({ "archived": true }));
    let archived = list(&app, "parties", &json!({ "chip": "archived", "text": "Weber" }));
    assert_eq!(column(&archived, "/country"), ["AT"]);
}
