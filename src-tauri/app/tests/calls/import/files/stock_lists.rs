//! Tests that a stock list states the whole stock of its products, with or without lots, and that it can be undone.

use super::documents::{look_unaided, note_values, own, run};
use super::undo::{undo, undo_keeping};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use formats::fields::SheetKind;
use serde_json::{Value, json};

fn firm_with(folder: &TestFolder, stock: &str) -> App {
    let app = app_with_firm(folder);
    let products = "SKU,Name,Unit,Country of origin\nCUP,Cup,pcs,CN\nPOT,Pot,pcs,CN\n";
    run(&app, "products", products, json!({}));
    run(&app, "lots", &list(stock), json!({}));
    app
}

/// A list from rows such as `CUP,A,400` between spaces.
fn list(rows: &str) -> String {
    format!("Item,Batch,Quantity\n{}\n", rows.replace(' ', "\n"))
}

fn answered(app: &App, rows: &str, answer: &str) -> Value {
    let report = run(
        app,
        "lots",
        &list(rows),
        json!({ "answers": { "stock-list:all": answer } }),
    );
    assert_eq!(report["refused"], json!([]));
    report
}

/// What is on the shelf of a product, and of each of its lots.
fn stock(app: &App, product: &str) -> String {
    let list = call_ok(
        app,
        json!({ "call": "stock-list", "subject": own(app, "product", product) }),
    );
    let product = &list["products"][0];
    let lots = product["lots"].as_array().into_iter().flatten();
    let mut lots = Vec::from_iter(lots.map(|lot| format!(" {}={}", lot["number"], lot["on_hand"]["value"])));
    lots.sort();
    let total = product["on_hand"][0]["value"].as_i64().unwrap_or_default();
    format!("{total}{}", lots.concat()).replace('"', "")
}

fn last_import(app: &App) -> u32 {
    let imports = call_ok(app, json!({ "call": "import-history", "offset": 0, "limit": 1 }));
    u32::try_from(imports["imports"][0]["id"].as_u64().unwrap()).unwrap()
}

#[test]
fn a_new_count_is_the_whole_stock_of_the_products_that_it_lists() {
    for (before, count, after) in [
        ("CUP,,5200", "CUP,S1,5200", "5200 S1=5200"),
        ("CUP,S1,5200", "CUP,,5200", "5200 S1=5200"),
        ("CUP,S1,5200", "CUP,,5000", "5000 S1=5000"),
        ("CUP,S1,5200", "CUP,,5300", "5300 S1=5200 STOCK-CUP=100"),
        ("CUP,A,1480 CUP,B,462", "CUP,A,1300 CUP,C,60", "1360 A=1300 C=60"),
        ("CUP,A,100 CUP,B,50", "CUP,,40 CUP,A,90", "130 A=90 B=40"),
        ("CUP,A,100", "CUP,B,0", "0"),
    ] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, &format!("{before} POT,P,7"));
        let first = stock(&app, "CUP");
        let waiting = look_unaided(&app, "lots", &list(count), json!({}))["report"].take();
        assert_eq!(waiting["questions"][0]["id"], "stock-list:all", "{count}");
        assert_eq!(waiting["accepted"], 0, "{count}");

        let report = answered(&app, count, "replace");
        assert_eq!([stock(&app, "CUP"), stock(&app, "POT")], [after, "7 P=7"], "{count}");
        let [from, to] = [first.as_str(), after].map(|stock| stock.split(' ').next().unwrap());
        assert_eq!(
            note_values(&report, "import.stock-totals"),
            [format!("CUP: {from} → {to}")]
        );
        let import = last_import(&app);
        answered(&app, count, "replace");
        assert_eq!(stock(&app, "CUP"), after, "{count} again");
        if first != after {
            undo(&app, import);
            assert_eq!(stock(&app, "CUP"), first, "{count} undone");
        }
    }
}

#[test]
fn a_list_with_days_of_production_asks_as_any_other() {
    let headers = "货号,品名,批号,库存数量,单位,生产日期\n";
    for (before, rows, after) in [
        ("CUP,,90", "CUP,Cup,Z-1,90,个,2025-12-01\n", "90 Z-1=90"),
        (
            "CUP,A,100",
            "CUP,Cup,A,60,个,2025-11-01\nCUP,Cup,B,5,个,2025-12-01\n",
            "65 A=60 B=5",
        ),
    ] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, before);
        let file = format!("{headers}{rows}");
        let waiting = look_unaided(&app, "lots", &file, json!({}))["report"].take();
        assert_eq!(waiting["questions"][0]["id"], "stock-list:all", "{waiting}");
        assert_eq!(waiting["tally"], json!({ "waiting": rows.lines().count() }));
        run(
            &app,
            "lots",
            &file,
            json!({ "answers": { "stock-list:all": "replace" } }),
        );
        assert_eq!(stock(&app, "CUP"), after);
    }
}

#[test]
fn only_the_new_lots_never_doubles_the_stock() {
    for (before, rows, is_further, after) in [
        ("CUP,B2612,700", "CUP,,700 POT,,7", None, "700 B2612=700"),
        ("CUP,A,700", "CUP,A,650 CUP,B,5 CUP,,50", None, "705 A=700 B=5"),
        ("CUP,,700", "CUP,A,700", Some("no"), "700 STOCK-CUP=700"),
        ("CUP,,700", "CUP,A,5", Some("yes"), "705 A=5 STOCK-CUP=700"),
        ("CUP,B-12,700", "CUP,b12,700", Some("no"), "700 B-12=700"),
    ] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, before);
        let mut options = json!({ "answers": { "stock-list:all": "keep" } });
        let seen = look_unaided(&app, "lots", &list(rows), options.clone())["report"].take();
        assert_eq!(seen["tally"]["waiting"].is_null(), is_further.is_none(), "{rows}");
        if let Some(answer) = is_further {
            options["answers"]["further-lots:cup"] = json!(answer);
        }
        assert_eq!(run(&app, "lots", &list(rows), options)["refused"], json!([]));
        assert_eq!(stock(&app, "CUP"), after, "{rows}");
    }
}

#[test]
fn a_list_that_was_wrongly_added_is_undone_and_asked_again() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, "CUP,A,1480");
    let count = "CUP,A,1300 CUP,B,60";
    answered(&app, count, "add");
    assert_eq!(stock(&app, "CUP"), "2840 A=2780 B=60");
    undo(&app, last_import(&app));
    assert_eq!(stock(&app, "CUP"), "1480 A=1480");
    answered(&app, count, "replace");
    assert_eq!(stock(&app, "CUP"), "1360 A=1300 B=60");
}

#[test]
fn undo_names_the_lot_that_was_counted_again_since() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, "CUP,A,100 POT,P,7");
    answered(&app, "CUP,A,90 POT,P,5", "replace");
    let import = last_import(&app);
    answered(&app, "CUP,A,80", "replace");
    undo_keeping(&app, import, &["A"]);
    assert_eq!([stock(&app, "CUP"), stock(&app, "POT")], ["80 A=80", "7 P=7"]);
}

#[test]
fn the_plainest_stock_list_is_no_list_of_products() {
    for (headers, kind) in [
        ("Article number,Name,Unit,Stock", SheetKind::Lots),
        ("Article number,Name,Unit,HS code,Stock", SheetKind::Products),
    ] {
        let headers = Vec::from_iter(headers.split(',').map(str::to_owned));
        assert_eq!(SheetKind::guess(&headers).name(), kind.name());
    }
}

#[test]
fn a_new_product_is_created_though_it_is_sold_out() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Article number,Name,Unit,Stock\nCUP,Cup,pcs,40\nPOT,Pot,pcs,0\n";
    let questions = look_unaided(&app, "lots", file, json!({}))["report"]["questions"].take();
    let new = questions
        .as_array()
        .unwrap()
        .iter()
        .map(|one| (one["id"].as_str().unwrap(), "new-product"));
    run(&app, "lots", file, json!({ "answers": Value::from_iter(new) }));
    assert_eq!(super::undo::active(&app, "products"), ["CUP", "POT"]);
}
