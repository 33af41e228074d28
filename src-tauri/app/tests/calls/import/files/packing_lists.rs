//! Tests packing lists whose numbers begin again, whose cells are merged or whose totals differ.

use super::documents::{look, note_values, own, problems, run};
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use trade::packing;
use trade::shipments::types::PackingList;

pub(super) fn case(name: &str) -> Vec<u8> {
    std::fs::read(format!(
        "{}/../../tests/fixtures/import/values/{name}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

fn with_order(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    run(
        &app,
        "products",
        "SKU,Name,Unit\nDV-100,Duvet,pcs\nPC-200,Pillow,pcs\n",
        json!({}),
    );
    let order = "Order No,Customer,Item No,Qty,Price,Currency,Incoterm\nSO-1,Weber,DV-100,9000,1,EUR,FOB Ningbo\nSO-1,Weber,PC-200,9000,1,,\n";
    run(&app, "orders", order, json!({}));
    app
}

fn with_order_and_stock(folder: &TestFolder) -> App {
    let app = with_order(folder);
    run(&app, "lots", "Lot,SKU,Qty\nD,DV-100,9000\nP,PC-200,9000\n", json!({}));
    app
}

/// A table in HTML, in which `^` marks a cell that is merged with the one below.
fn merged(rows: &str) -> String {
    let cells = rows.replace('\n', "<tr><td>").replace('|', "<td>");
    format!("<table><tr><td>{cells}</table>").replace("<td>^", "<td rowspan=2>")
}

/// Imports a file without a question. The form must then propose exactly what was signed.
fn signed(app: &App, number: &str, file: &[u8]) -> PackingList {
    let options = json!({ "defaults": { "order": "SO-1", "shipment": number, "origin": "CN", "to": "Hamburg" } });
    let file = STANDARD.encode(file);
    let seen = call_ok(
        app,
        json!({ "call": "import-preview", "name": "a", "file": file, "as": "packing", "mapping": null, "options": options }),
    );
    assert_eq!(
        (&seen["report"]["refused"], &seen["report"]["questions"]),
        (&json!([]), &Value::Null),
        "{number}"
    );
    import(app, &seen, json!([]));
    let workspace = app.workspace().unwrap();
    let shipment = own(app, "shipment", number);
    let input = packing::draft(&workspace, &shipment).unwrap().input;
    assert!(packing::unreviewed(&workspace, &input).unwrap().is_empty(), "{number}");
    trade::shipments::packing_list(&workspace, &shipment).unwrap()
}

#[test]
fn each_carton_and_weight_is_signed_once() {
    let folder = TestFolder::new();
    let app = with_order_and_stock(&folder);
    for (name, cartons, kilograms, path, value) in [
        (
            "k-two-containers.csv",
            20,
            320,
            "/containers/1/totals/packages",
            json!(10),
        ),
        (
            "k-prefix-cartons.csv",
            20,
            400,
            "/ranges/1/written",
            json!(["B1", "B10"]),
        ),
        ("k-pallet-box.csv", 10, 160, "/pallets/1/totals/packages", json!(5)),
        (
            "k-merged-weight.xlsx",
            20,
            320,
            "/ranges/1/totals/gross_grams",
            json!(160_000),
        ),
        (
            "k-merged-mixed.xlsx",
            5,
            100,
            "/ranges/0/contents/1/per_carton/value",
            json!(20),
        ),
        ("k-row-totals.csv", 10, 220, "/lines/1/totals/net_grams", json!(100_000)),
        ("k-meas-cbm.csv", 10, 200, "/ranges/0/size", Value::Null),
    ] {
        let list = signed(&app, name, &case(name));
        assert_eq!(
            (list.totals.packages, list.totals.gross_grams),
            (cartons, Some(kilograms * 1_000)),
            "{name}"
        );
        assert_eq!(json!(list).pointer(path), Some(&value), "{name}");
    }
    let size = signed(&app, "inches", &case("k-inches.csv")).ranges[0].size.unwrap();
    assert_eq!([size.length_mm, size.width_mm, size.height_mm], [610, 406, 305]);
    let file = merged(
        "箱号|货号|每箱数量|数量|总净重|总毛重\n^1-3|DV-100|2|6|^10|^11\nPC-200|5|15\n4-7|DV-100|20|65|50|58\n合计|||86|60|69",
    );
    let totals = signed(&app, "mixed", file.as_bytes()).totals;
    assert_eq!(
        (totals.packages, totals.net_grams, totals.gross_grams),
        (7, Some(60_000), Some(69_000))
    );
}

#[test]
fn figures_that_contradict_each_other_are_asked_about() {
    let folder = TestFolder::new();
    let app = with_order_and_stock(&folder);
    for (rows, topic) in [
        ("1-5,5,DV-100,10,20,100\n1-5,5,PC-200,10,20,100\nTotal,5,,,,100", None),
        (
            "1-5,5,DV-100,10,20,100\n1-5,5,PC-200,10,20,100\nTotal,10,,,,200",
            Some("total"),
        ),
        ("1-5,5,DV-100,10,20,\n1-5,5,PC-200,10,12,", Some("mixed-weight")),
        ("1-5,5,DV-100,10,20,150", Some("row-weight")),
        (
            "1-3,3,DV-100,10,33.3,100\nSubtotal,3,,,,100\n4,1,PC-200,5,7,7\nSubtotal,1,,,,7\nTotal,4,,,,107",
            None,
        ),
    ] {
        let file = format!("Carton No,Cartons,Item No,Qty/Ctn,G.W./Ctn,Total G.W.\n{rows}\n");
        let report = &look(&app, "packing", &file, json!({ "defaults": { "order": "SO-1" } }))["report"];
        assert_eq!(report["questions"][0]["topic"].as_str(), topic, "{rows}");
        assert_eq!(report["accepted"] == 0, topic.is_some(), "{report}");
    }
    let overlap = "Order No,Pallet,Carton No,Item No,Qty/Ctn\nSO-1,1,1-5,DV-100,1\nSO-1,2,5-9,DV-100,1\n";
    let refused = problems(&look(&app, "packing", overlap, json!({}))["report"]["refused"]);
    assert_eq!(refused[1], "3 carton_numbers packing.carton-twice 5");
    let lots = merged("Lot No|Item No|Qty\nL1|DV-100|^50\nL2|DV-100");
    assert_eq!(look(&app, "lots", &lots, json!({}))["report"]["accepted"], 0);
    assert_eq!(
        look(&app, "lots", &lots, json!({ "answers": { "merged:Qty": "each" } }))["report"]["accepted"],
        2
    );
}

#[test]
fn a_merged_figure_of_an_order_or_shipment_counts_once() {
    let folder = TestFolder::new();
    let app = with_order(&folder);
    let order = merged(
        "Order No|Customer|Ship to Street|Ship to City|Item No|Qty|Price|Amount\n^SO-2|^Weber|^Tor 9|^Kiel|DV-100|2|5|^25\nPC-200|3|5",
    );
    let mut options = json!({ "formats": { "currency": "EUR", "incoterm": "FOB" } });
    let buyers = look(&app, "orders", &order, options.clone())["report"]["questions"][0]["id"].take();
    options["answers"] = json!({ buyers.as_str().unwrap(): "businesses" });
    assert_eq!(run(&app, "orders", &order, options)["refused"], json!([]));
    let workspace = app.workspace().unwrap();
    let sheet = trade::orders::query::order_sheet(&workspace, &own(&app, "order", "SO-2")).unwrap();
    assert_eq!(json!(sheet.total)["amount"], 2_500);
    assert_eq!(sheet.terms.ship_to.unwrap().address, "Tor 9, Kiel");
    let jobs = merged(
        "Shipment No|Consignor|Consignee|From|To|Goods|Packages|Weight|Container\n^J1|^A|^B|^Ningbo|^Hamburg|^Duvets|^40|^900|TSTU1000019\nTBJU3475140",
    );
    assert_eq!(run(&app, "shipments", &jobs, json!({}))["refused"], json!([]));
    let totals = trade::shipments::packing_list(&workspace, &own(&app, "shipment", "J1"))
        .unwrap()
        .totals;
    assert_eq!((totals.packages, totals.gross_grams), (40, Some(900_000)));
}

#[test]
fn the_preview_names_what_earlier_lists_leave_short() {
    let folder = TestFolder::new();
    let app = with_order(&folder);
    run(
        &app,
        "lots",
        "Lot,SKU,Qty,Production date\nL-1,DV-100,150,2025-11-01\n",
        json!({}),
    );
    let lists = "Order,Shipment,SKU,Cartons,Qty\nSO-1,S1,DV-100,10,100\nSO-1,S2,DV-100,10,100\n";
    let seen = look(&app, "packing", lists, json!({}));
    assert_eq!(
        note_values(&seen["report"], "import.stock-short"),
        ["50 × DV-100 (SO-1)"]
    );
    let seen = look(&app, "packing", &lists.replace(",10,100", ",10,5000"), json!({}));
    assert_eq!(
        problems(&seen["report"]["doubtful"]),
        ["3  import.over-order 1000 × DV-100"]
    );
}
