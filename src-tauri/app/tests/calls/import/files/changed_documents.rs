//! Tests that an order, lot or packing list that is imported again with other values never counts as unchanged.

use super::documents::{
    assert_accepted, assert_repeat_changes_nothing, look, note_values, own, problems, run, with_products,
};
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, call_error_code, call_ok};
use app::App;
use base::convert;
use serde_json::{Value, json};
use workspace::local::import_history;

const PACKING: &str = "Order No,Shipment No.,Item No.,CTNS,Qty,Container No.,Seal No.\nA,S-1,007,1,10,TSTU1000019,X1\n";

fn orders(rows: &str) -> String {
    format!("Order No,Customer,SKU,Qty,Incoterm,Status\n{rows}\n")
}

fn import_orders(app: &App, rows: &str) -> Value {
    run(app, "orders", &orders(rows), json!({}))
}

fn stage(app: &App, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": own(app, "order", number) }))["view"]["stage"].take()
}

#[test]
fn a_stored_order_is_cancelled_by_its_status() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    import_orders(
        &app,
        "A,Weber,007,10,EXW,\n,,L-2,1,,\nB,Lux,007,1,EXW,\nC,Lux,007,1,EXW,",
    );
    let rows = "A,Weber,007,10,EXW,Cancelled\n,,L-2,1,,\nB,Lux,007,1,EXW,作废\nC,Lux,007,1,EXW,Draft\nD,Lux,007,1,EXW,storniert";
    let report = import_orders(&app, rows);
    assert_eq!(
        ["A", "B", "C"].map(|number| stage(&app, number)),
        ["cancelled", "cancelled", "agreed"]
    );
    assert_accepted(&report, 3);
    assert_eq!(note_values(&report, "import.no-orders"), ["D"]);
    assert_eq!(problems(&report["doubtful"]), ["5 status import.value-kept Draft"]);
    assert_repeat_changes_nothing(&app, "orders", &orders(rows), &json!({}));
    let revived = import_orders(&app, "B,Lux,007,1,EXW,Open");
    assert_eq!(problems(&revived["doubtful"]), ["2 status import.value-kept Open"]);
}

#[test]
fn a_status_that_is_not_understood_is_named() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let rows = "A,Weber,007,10,EXW,客户暂缓\nB,Lux,007,1,EXW,Bestätigt";
    assert_eq!(
        problems(&import_orders(&app, rows)["refused"]),
        ["2 status import.question-open 客户暂缓"]
    );
    let answered = json!({ "answers": { "order-status:客户暂缓": "open" } });
    assert_accepted(&run(&app, "orders", &orders(rows), answered), 1);
}

#[test]
fn a_member_of_an_alliance_cancels_an_order_by_its_status() {
    let network = TestNetwork::new(1);
    let seller = network.join("Minghui Lighting", "CN", "exporter");
    run(seller.app(), "products", "SKU,Name,Unit\n007,Lamp,pcs\n", json!({}));
    assert_accepted(&import_orders(seller.app(), "A,Weber,007,10,EXW,"), 1);
    assert_accepted(&import_orders(seller.app(), "A,Weber,007,10,EXW,Cancelled"), 1);
    seller.wait_until_sent();
    let open = json!({ "call": "open", "subject": seller.subject("order", "A") });
    seller.wait_until(&open, "the cancellation", |page| page["view"]["stage"] == "cancelled");
}

#[test]
fn cancelling_a_shipped_order_or_one_of_its_lines_is_a_conflict() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    import_orders(&app, "A,Weber,007,10,EXW,\nB,Lux,007,1,EXW,\nB,Lux,L-2,1,EXW,");
    assert_accepted(&run(&app, "packing", PACKING, json!({})), 1);
    let rows = "A,Weber,007,10,EXW,Cancelled\nB,Lux,L-2,1,EXW,Cancelled";
    let report = import_orders(&app, rows);
    assert_eq!(note_values(&report, "import.documents-kept"), ["A, B"]);
    assert!(note_values(&report, "import.rows-unchanged").is_empty());
    let other = import_orders(&app, "A,Lux,007,10,EXW,Cancelled");
    assert_eq!(problems(&other["refused"]), ["2 number import.stored-differs A"]);
    assert_eq!([stage(&app, "A"), stage(&app, "B")], ["agreed", "agreed"]);
    run(&app, "orders", &orders(rows), json!({ "overwrite": [[2, "status"]] }));
    assert_eq!([stage(&app, "A"), stage(&app, "B")], ["cancelled", "agreed"]);
}

#[test]
fn a_cancelled_line_is_not_ordered() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let report = import_orders(&app, "A,Weber,007,10,EXW,Open\nA,Weber,L-2,1,EXW,Cancelled");
    assert_accepted(&report, 1);
    assert_eq!(note_values(&report, "import.lines-left-out"), ["3"]);
}

#[test]
fn each_changed_value_of_an_order_or_lot_is_named() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let order = "Order No,Customer,SKU,Qty,Unit price,Incoterm,Payment terms,Delivery date,Order date,Your ref,Freight\n\
        A,Weber,007,10,$2,FOB Ningbo,net 30,2099-05-01,2024-02-01,PO-1,$75\n";
    let lot = "Lot,SKU,Qty,Production date,Place of production,Country of origin,Manufacturer\n\
        B,007,10,2024-02-01,Ningbo,CN,Dongfang\n";
    for (kind, file) in [("orders", order), ("lots", lot)] {
        assert_accepted(&run(&app, kind, file, json!({})), 1);
        assert_eq!(run(&app, kind, &format!("{file}\n"), json!({}))["doubtful"], json!([]));
    }
    for (kind, file, old, new, field) in [
        ("orders", order, "2099-05-01", "2099-05-02", "due"),
        ("orders", order, "FOB", "FCA", "incoterm"),
        ("orders", order, "Ningbo", "Shanghai", "place"),
        ("orders", order, "net 30", "net 60", "payment_terms"),
        ("orders", order, "2024-02-01", "2024-02-02", "ordered"),
        ("orders", order, "PO-1", "PO-2", "reference"),
        ("orders", order, "$75", "$80", "freight"),
        ("lots", lot, "2024-02-01", "2024-02-02", "made"),
        ("lots", lot, "Ningbo", "Shanghai", "place"),
        ("lots", lot, "CN", "VN", "origin"),
        ("lots", lot, "Dongfang", "Xifang", "maker"),
    ] {
        let seen = look(&app, kind, &file.replace(old, new), json!({}));
        let warnings = seen["report"]["doubtful"].as_array().unwrap().iter();
        let kept = warnings.filter(|warning| warning["code"] == "import.value-kept");
        assert_eq!(kept.map(|warning| &warning["field"]).collect::<Vec<_>>(), [field]);
        assert_eq!(seen["values"]["unchanged"], 0, "{field}");
    }
}

#[test]
fn a_refusal_names_the_line_with_its_old_and_new_value() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let order = "Order No,Customer,SKU,Qty,Unit price,Incoterm\nA,Weber,007,10,$2,EXW\n,,L-2,30,$4,\n";
    let lot = "Lot,SKU,Qty,Production date\nB,007,10,2025-03-04\n";
    run(&app, "orders", order, json!({}));
    run(&app, "lots", lot, json!({}));
    for (kind, file, old, new, expected) in [
        (
            "orders",
            order,
            "30",
            "31",
            "Row 3, L-2: “Quantity” is 31 pcs in the file; stored is 30 pcs.",
        ),
        (
            "orders",
            order,
            "$4",
            "$5",
            "Row 3, L-2: “Unit price” is 5.00 USD in the file; stored is 4.00 USD.",
        ),
        (
            "orders",
            order,
            "L-2",
            "C-1",
            "Row 3 adds C-1 (30 m). The file lacks L-2 (30 pcs).",
        ),
        (
            "orders",
            order,
            "Weber",
            "Lux",
            "“Customer” is Lux in the file; stored is Weber.",
        ),
        ("lots", lot, "007", "L-2", "is L-2 in the file; stored is 007."),
    ] {
        let seen = look(&app, kind, &file.replace(old, new), json!({}));
        let reason = seen["report"]["refused"][0]["reason"].as_str().unwrap();
        assert!(reason.contains(expected), "{reason}");
    }
    // Another quantity of a lot in stock may be a count.
    let seen = super::documents::look_unaided(&app, "lots", &lot.replace("10", "12"), json!({}));
    assert_eq!(seen["report"]["questions"][0]["id"], "stock-list:all");
    assert_eq!(seen["report"]["accepted"], 0);
}

#[test]
fn a_refused_change_is_named_again_when_its_file_is_repeated() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    import_orders(&app, "A,Weber,007,10,EXW,");
    for list in ["refused", "doubtful"] {
        let report = import_orders(&app, "A,Weber,007,11,EXW,\nB,Weber,007,1,EXW,");
        assert_eq!(problems(&report[list]), ["2 number import.stored-differs A"]);
    }
}

#[test]
fn a_changed_seal_of_a_packing_list_is_a_conflict() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    import_orders(&app, "A,Weber,007,10,EXW,");
    assert_accepted(&run(&app, "packing", PACKING, json!({})), 1);
    let resealed = PACKING.replace("X1", "X2");
    let changes = || look(&app, "packing", &resealed, json!({}))["values"]["rows"][0]["changes"].take();
    let change = changes()[0].clone();
    assert_eq!(
        json!([change["field"], change["old"]["value"], change["new"]["value"]]),
        json!(["seal", "X1", "X2"])
    );
    assert_accepted(
        &run(&app, "packing", &resealed, json!({ "overwrite": [[2, "seal"]] })),
        1,
    );
    assert_eq!(changes(), json!([]));
}

#[test]
fn an_unreadable_source_is_not_taken_for_an_entry_by_hand() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let workspace = app.workspace().unwrap();
    let records = workspace.node.history(&own(&app, "product", "007"), 0, 1).unwrap();
    let sources = import_history::SOURCES_NAMESPACE;
    let id = records[0].record.id();
    workspace.local_store.put(sources, &id.to_string(), &json!(7)).unwrap();
    let file = convert::encode_base64(b"SKU,Name,Unit\n007,Lamp,pcs\n");
    let preview = json!({ "call": "import-preview", "name": "a.csv", "file": file, "as": "products", "mapping": null });
    assert_eq!(call_error_code(&app, preview), "node.damaged");
}
