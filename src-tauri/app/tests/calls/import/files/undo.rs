//! Tests undoing imports, and importing the right file afterwards.

use super::documents::{assert_accepted, own, run, with_products};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

fn wait_until_undone(app: &App, import: u32) -> Value {
    loop {
        let report = call_ok(app, json!({ "call": "import-undo-progress", "import": import }));
        if report["state"] != "running" {
            assert_eq!(report["state"], "done", "{report}");
            return report;
        }
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
}

/// The report of undoing an import, which must be that of its preview.
#[track_caller]
pub(super) fn undo_keeping(app: &App, import: u32, kept: &[&str]) -> Value {
    let preview = call_ok(app, json!({ "call": "import-undo-preview", "import": import }));
    call_ok(app, json!({ "call": "import-undo", "import": import }));
    let report = wait_until_undone(app, import);
    let numbers = report["kept"]
        .as_array()
        .unwrap()
        .iter()
        .map(|kept| kept["row"]["number"].clone());
    assert_eq!(Value::from_iter(numbers), json!(kept), "{report}");
    for member in ["removed", "restored", "kept_total"] {
        assert_eq!(report[member], preview[member], "{preview}");
    }
    report
}

#[track_caller]
pub(crate) fn undo(app: &App, import: u32) -> Value {
    undo_keeping(app, import, &[])
}

pub(super) fn active(app: &App, table: &str) -> Vec<Value> {
    let list = json!({ "call": "list", "table": table, "text": "", "chip": "active", "sort": "number",
        "descending": false, "offset": 0, "limit": 50 });
    call_ok(app, list)["rows"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| row["number"].clone())
        .collect()
}

/// Returns the id of the first record.
pub(crate) fn sign_review(app: &App, request: Value) -> Value {
    let review = call_ok(app, request)["review"].take();
    call_ok(app, json!({ "call": "sign", "review": review, "draft": null }))["records"][0][0].take()
}

fn open(app: &App, subject_type: &str, number: &str) -> Value {
    call_ok(
        app,
        json!({ "call": "open", "subject": own(app, subject_type, number) }),
    )
}

#[track_caller]
fn bring(app: &App, kind: &str, text: &str, rows: u32) {
    assert_accepted(&run(app, kind, text, json!({})), rows);
}

#[test]
fn overwritten_values_return_and_later_work_stays() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let wrong = "货号,品名,单位,净重(kg),原产国\n007,错,件,9,VN\nL-2,错,件,9,VN\nN-1,新,件,1,VN\nN-2,新,件,1,VN\n";
    bring(&app, "products", wrong, 4);
    let mut edit = open(&app, "product", "007")["amendment"].take();
    edit["body"]["details"]["net_grams"] = json!(1300);
    let edit = sign_review(&app, json!({ "call": "review", "payloads": [edit] }));
    bring(&app, "lots", "批号,货号,数量\nB-1,N-2,5\n", 1);
    let report = undo_keeping(&app, 2, &["N-2", "007"]);
    assert_eq!(report["kept"][0]["reason"]["values"]["blocker_number"], "B-1");
    let product = |number: &str| {
        let details = open(&app, "product", number)["amendment"]["body"]["details"].take();
        json!([details["name"]["zh"], details["net_grams"]])
    };
    assert_eq!(
        [product("007"), product("L-2")],
        [json!(["台灯", 1300]), json!(["吊灯", 2000])]
    );
    sign_review(&app, json!({ "call": "review-void", "record": edit }));
    undo(&app, 3);
    undo(&app, 2);
    assert_eq!(product("007"), json!(["台灯", 1200]));
    assert_eq!(active(&app, "products"), ["007", "C-1", "L-2"]);
    assert!(active(&app, "lots").is_empty());

    bring(
        &app,
        "products",
        "货号,品名,单位,净重(kg)\nL-2,吊灯,件,9\nN-1,对,米,\n",
        2,
    );
    assert_eq!(
        [product("L-2"), product("N-1")],
        [json!(["吊灯", 9000]), json!(["对", null])]
    );
    bring(&app, "lots", "批号,货号,数量\nB-1,007,8\n", 1);
    assert_eq!(open(&app, "lot", "B-1")["view"]["made"]["value"], 8);
    assert_eq!(undo(&app, 3)["of"], 0);
    assert_eq!(undo(&app, 4)["removed"], json!({ "product": 1 }));
    assert_equals_rebuilt(&app);
}

#[test]
fn orders_and_packing_lists_take_their_numbers_again() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let orders = |customer: &str| {
        format!(
            "订单号,客户,客户编号,货号,数量,单价,币种\nSO-1,{customer},K-1,007,20,2,USD\nSO-2,{customer},K-1,L-2,5,3,USD\n"
        )
    };
    let packing = |cartons: u8| format!("Order,Shipment,Item No.,Cartons,Quantity\nSO-1,S-1,007,{cartons},20\n");
    bring(&app, "orders", &orders("Weber"), 2);
    bring(&app, "packing", &packing(2), 1);
    undo_keeping(&app, 2, &["SO-1", "K-1"]);
    assert_eq!(undo(&app, 3)["removed"], json!({ "lot": 1, "shipment": 1 }));
    undo(&app, 2);
    assert!(active(&app, "orders").is_empty());
    bring(&app, "orders", &orders("Fox"), 2);
    assert_eq!(open(&app, "order", "SO-1")["row"]["other"]["en"], "Fox");
    bring(&app, "packing", &packing(4), 1);
    assert_eq!(active(&app, "shipments"), ["S-1"]);

    bring(&app, "partners", "Name,Country\nFox Lamps,DE\n", 1);
    let choices = call_ok(&app, json!({ "call": "party-choices", "text": "Fox" }))["choices"].take();
    let body = json!({ "partner": choices[0]["id"], "into": choices[1]["id"] });
    sign_review(
        &app,
        json!({ "call": "review", "payloads": [{ "kind": "parties.partner-merged.1", "body": body }] }),
    );
    let scope = json!({ "subjects": [own(&app, "product", "007")] });
    let holders = call_ok(&app, json!({ "call": "recall-impact", "scope": scope }))["holders"].take();
    assert_eq!(holders[0]["name"]["en"], "Fox Lamps", "{holders}");
    assert_equals_rebuilt(&app);
}

fn shipments(count: u32, consignee: &str) -> String {
    let rows =
        (1..=count).map(|number| format!("S{number};Maker;{consignee};Xi'an;Duisburg;rail;Lamps;40;Z{number}\n"));
    format!(
        "Shipment;Shipper;Consignee;From;To;Mode;Goods;Pkgs;Seal\n{}",
        String::from_iter(rows)
    )
}

#[test]
fn statuses_and_shipments_are_undone_also_after_an_interruption() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    bring(&app, "shipments", &shipments(3, "Shop"), 3);
    let statuses = "Shipment;Event;Place;Time\nS1;Gate in;Xi'an;2025-03-01 08:00\nS1;Departed;Xi'an;2025-03-01 10:00\n\
        S1;Arrived;Duisburg;2025-03-19 10:00\nS1;Delivered;Duisburg;2025-03-20 10:00\nS9;Departed;Xi'an;2025-03-01 10:00\n";
    for import in [2, 3] {
        assert_eq!(run(&app, "events", statuses, json!({}))["accepted"], 4);
        assert_eq!(undo(&app, import)["restored"], json!({ "shipment": 1 }));
        assert_eq!(open(&app, "shipment", "S1")["view"]["stage"], "packed");
        assert_eq!(call_ok(&app, json!({ "call": "status-problems" }))["total"], 0);
    }
    let workspace = app.workspace().unwrap();
    call_ok(&app, json!({ "call": "import-undo", "import": 1 }));
    import::files::jobs::stop_all(&workspace);
    // However far it came, this is what a crash before its end leaves.
    workspace.local_store.put("imports-undoing", "1", &json!(1)).unwrap();
    assert!(
        call_ok(&app, json!({ "call": "home" }))
            .to_string()
            .contains("import-undoing")
    );
    import::undo::resume(&workspace).unwrap();
    assert_eq!(wait_until_undone(&app, 1)["import"]["state"], "undone");
    assert_eq!((active(&app, "shipments").len(), active(&app, "parties").len()), (0, 1));
    bring(&app, "shipments", &shipments(2, "Store"), 2);
    assert_eq!(active(&app, "shipments"), ["S1", "S2"]);
    assert_equals_rebuilt(&app);
}

#[test]
fn overwritten_times_partners_and_cancellations_return() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    bring(&app, "shipments", &shipments(1, "Shop"), 1);
    let statuses = |day: u8| {
        format!(
            "Shipment;Event;Place;Time\nS1;Departed;Xi'an;2025-03-0{day} 10:00\nS1;ETA;Duisburg;2025-03-2{day} 10:00\n"
        )
    };
    let partner = |street: &str, currency: &str| format!("Name,Address,Currency\nShop,{street},{currency}\n");
    let order = |status: &str| format!("订单号,客户,货号,数量,状态\nSO-1,Shop,007,20,{status}\n");
    for (import, kind, right, wrong) in [
        (4, "events", statuses(1), statuses(2)),
        (
            6,
            "partners",
            partner("Hafenweg 1", "EUR"),
            partner("Hafenweg 2", "USD"),
        ),
        (8, "orders", order("open"), order("cancelled")),
    ] {
        run(&app, kind, &right, json!({}));
        assert_ne!(run(&app, kind, &wrong, json!({ "overwrite_all": true }))["accepted"], 0);
        undo(&app, import);
        assert_accepted(&run(&app, kind, &right, json!({ "overwrite_all": true })), 0);
    }
    assert_eq!(active(&app, "orders"), ["SO-1"]);
    bring(
        &app,
        "events",
        "Shipment;Event;Place;Time\nS1;ETA;Duisburg;2025-03-22 10:00\n",
        1,
    );
}

#[test]
fn events_are_captured_again_with_their_goods() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let event = json!({ "type": "ObjectEvent", "action": "ADD", "bizStep": "commissioning", "epcList": [],
        "eventTime": "2025-03-01T10:00:00Z", "eventTimeZoneOffset": "+08:00",
        "quantityList": [{ "epcClass": "urn:epc:class:lgtin:4012345.012345.L1", "quantity": 20 }],
        "ilmd": { "cbvmda:countryOfOrigin": "CN" } });
    let document = json!({ "@context": ["https://ref.gs1.org/standards/epcis/epcis-context.jsonld"], "type": "EPCISDocument",
        "schemaVersion": "2.0", "creationDate": "2025-03-01T10:00:00Z", "epcisBody": { "eventList": [event] } });
    for import in [1, 2] {
        bring(&app, "epcis", &document.to_string(), 1);
        assert_eq!(
            undo(&app, import)["removed"],
            json!({ "event": 1, "lot": 1, "product": 1 })
        );
        assert!(
            goods::supply_chain::events::captured::all(&app.workspace().unwrap())
                .unwrap()
                .is_empty()
        );
    }
}

#[test]
#[ignore = "long"]
fn thirty_thousand_rows_are_undone() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    bring(&app, "shipments", &shipments(30_000, "Shop"), 30_000);
    assert_eq!(undo(&app, 1)["removed"], json!({ "partner": 2, "shipment": 30_000 }));
}

#[test]
fn the_dates_and_cancellations_of_a_job_sheet_are_undone_with_it() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (departed, status) in [("", ""), ("2025-03-02", "Cancelled")] {
        let rest = "FCL,Lux,Weber,Ningbo,Hamburg,Lamps,5";
        let sheet = format!(
            "Job No,ATD,Status,Mode,Shipper,Consignee,POL,POD,Goods,Pkgs\n\
             J1,{departed},,{rest}\nJ2,,{status},{rest}\nJ3,2025-03-01,Sailed,{rest}\n"
        );
        super::run::import(
            &app,
            &super::run::preview(&app, "jobs", sheet.as_bytes(), None),
            json!([]),
        );
    }
    let stages = || ["J1", "J2", "J3"].map(|number| open(&app, "shipment", number)["view"]["stage"].take());
    assert_eq!(stages(), ["under-way", "cancelled", "under-way"]);
    undo(&app, 2);
    assert_eq!(stages(), ["packed", "packed", "under-way"]);
    undo(&app, 1);
    assert_eq!(stages(), ["cancelled"; 3]);
}
