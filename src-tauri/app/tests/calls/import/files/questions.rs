//! Tests questions about columns, totals and struck rows, remembered answers, and the tally of rows.

use super::documents::{assert_accepted, look, note_values, own, run, with_products};
use super::undo::undo;
use crate::testing::{TestFolder, call_error_code, call_ok};
use app::App;
use base::convert::encode_base64;
use serde_json::{Value, json};
use workspace::local::import_history::STATUS_PROBLEMS_NAMESPACE;

const HEAD: &str = "Order No,Customer,Country,SKU,Qty,Unit price";

fn options(answers: Value) -> Value {
    json!({ "defaults": { "currency": "EUR", "incoterm": "FOB", "due": "2025-06-30" }, "answers": answers, "language": "en" })
}

fn ids(report: &Value) -> Vec<&str> {
    let questions = report["questions"].as_array().into_iter().flatten();
    questions.map(|question| question["id"].as_str().unwrap()).collect()
}

fn remembered(app: &App) -> Value {
    call_ok(
        app,
        json!({ "call": "import-answers", "text": "", "offset": 0, "limit": 9, "language": "en" }),
    )
}

pub(super) fn request(file: &[u8], mapping: &Value, answers: Value) -> Value {
    json!({ "call": "import-preview", "name": "a", "file": encode_base64(file), "as": "orders", "mapping": mapping,
        "options": options(answers) })
}

#[test]
fn an_answer_brings_in_the_rest_and_is_remembered_until_its_import_is_undone() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let sheet = format!("{HEAD},Revised\nO-1,Weber,DE,007,10,2,\nO-2,Weber,DE,007,10,2,777\n");
    let id = "column:orders/revised";
    let report = run(&app, "orders", &sheet, options(json!({})));
    assert_eq!(
        (ids(&report), &report["tally"]),
        (vec![id], &json!({ "imported": 1, "waiting": 1 }))
    );
    assert!(report["refused"][0]["reason"].as_str().unwrap().contains("“Revised”"));

    let seen = look(&app, "orders", &sheet, options(json!({ id: "nonsense" })));
    assert_eq!(seen["report"]["questions"][0]["invalid"], "nonsense");
    assert_eq!(seen["report"]["tally"], json!({ "unchanged": 1, "waiting": 1 }));
    let unknown = request(sheet.as_bytes(), &Value::Null, json!({ "revised": "ignore" }));
    assert_eq!(call_error_code(&app, unknown), "import.no-such-question");
    let with_mapping = call_ok(&app, request(sheet.as_bytes(), &seen["mapping"], json!({})));
    assert_eq!(with_mapping["report"]["tally"], json!({ "unchanged": 1, "waiting": 1 }));

    let report = run(
        &app,
        "orders",
        &sheet,
        options(json!({ "column:orders/REVISED": "ignore" })),
    );
    assert_eq!(report["tally"], json!({ "imported": 1, "unchanged": 1 }));
    let next = format!("{HEAD},Revised\nO-3,Weber,DE,007,10,2,777\n");
    let seen = look(&app, "orders", &next, options(json!({})));
    assert_accepted(&seen["report"], 1);
    assert_eq!(seen["report"]["questions"][0]["was_remembered"], true);
    assert_eq!(
        look(&app, "orders", &next, options(json!({ id: "" })))["report"]["accepted"],
        0
    );
    assert_eq!(undo(&app, 3)["answers"], 1);
    assert_eq!(remembered(&app)["total"], 0);

    assert_accepted(&run(&app, "orders", &next, options(json!({ id: "quantity" }))), 1);
    let order = app
        .workspace()
        .unwrap()
        .pending()
        .state(&own(&app, "order", "O-3"))
        .unwrap();
    assert!(format!("{order:?}").contains("value: 777,"), "{order:?}");
    assert_eq!(remembered(&app)["answers"][0]["answer"], "Quantity");
    call_ok(&app, json!({ "call": "import-answer-forget", "id": id }));
    assert_eq!(remembered(&app)["total"], 0);
}

#[test]
fn totals_are_compared_and_every_row_is_counted() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let report = |middle: &str, end: &str, answers: Value| {
        let rows = format!("O-1,Weber,DE,007,10,2.52,25.20\nO-1,Weber,DE,L-2,5,4,20\n{middle}\nO-2,Meier,DE,007,1,3,3");
        look(
            &app,
            "orders",
            &format!("{HEAD},Amount\n{rows}\n{end}\n"),
            options(answers),
        )["report"]
            .take()
    };
    for (middle, end, expected) in [
        ("Total O-1,,,,15,,45.20", "Grand total,,,,16 pcs,,EUR 48.20", ""),
        (",Weber 汇总,,,15,,45.2", "O-2,小计,,,1,,3\n合计金额,,,,,,48", ""),
        ("Übertrag,,,,,,45.21", "Gesamtbetrag,,,,,,48.20", ""),
        ("", ",,,,16,,48.20", ""),
        ("", "Summe,,,,17,,48.20", "total:6/17/16"),
        ("", "Total,,,,,,48.00", "total:6/48/48.2"),
        ("", "Total,,,,,,45.20", "total:6/45.2/48.2"),
    ] {
        let report = report(middle, end, json!({}));
        assert_eq!(ids(&report).concat(), expected, "{end}");
        let outcome = if expected.is_empty() { "imported" } else { "waiting" };
        assert_eq!(
            report["tally"],
            json!({ outcome: 3, "total": middle.lines().chain(end.lines()).count() }),
            "{report}"
        );
    }
    let middle = format!("小计,,,,,,50\n{HEAD},Amount");
    let end = "---,---\n制单人：张三";
    let open = report(&middle, end, json!({}));
    assert_eq!(
        open["tally"],
        json!({ "imported": 1, "waiting": 2, "total": 1, "header": 1, "no-data": 1, "footer": 1 })
    );
    let text = open["questions"][0]["text"].as_str().unwrap();
    assert!(text.starts_with("Row 4 gives 50") && text.contains("45.2"), "{text}");
    assert_accepted(&report(&middle, end, json!({ "total:4/50/45.2": "rows" })), 3);

    let shipments = "Job No,Shipper,Consignee,From,To,Mode,Weight,Z\nS-1,A,B,Ningbo,Hamburg,sea,5,\n\
        S-2,A,B,Ningbo,Hamburg,sea,7,作废\nTotal,,,,,,20\n";
    let report = run(
        &app,
        "shipments",
        shipments,
        json!({ "answers": { "column:shipments/z": "skip" } }),
    );
    assert_eq!(report["tally"], json!({ "imported": 1, "marked": 1, "total": 1 }));
    assert_eq!(note_values(&report, "import.total-differs"), ["4/20/5"]);
    let unknown = look(&app, "products", "SKU,Name,Unit\nB-1,Case,zorbs\n", json!({}));
    assert_eq!(unknown["report"]["tally"], json!({ "waiting": 1 }));
    let tonnes = "Job No,Shipper,Consignee,From,To,Mode,Weight,Z\nS-3,A,B,Ningbo,Hamburg,sea,5,t\n";
    assert_eq!(
        look(&app, "shipments", tonnes, json!({}))["report"]["tally"],
        json!({ "waiting": 1 })
    );
    let seen = look(
        &app,
        "shipments",
        tonnes,
        json!({ "answers": { "column:shipments/z": "net_unit" } }),
    );
    assert_eq!(seen["values"]["rows"][0]["values"]["weight"]["value"], "5000");
}

#[test]
fn a_struck_row_is_asked_about_and_leaves_its_order_number_to_the_next() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet();
    for (row, line) in (0..).zip([HEAD, "O-1,Weber,DE,007,1,2", "O-2,Meier,DE,007,3,2", ",,,L-2,4,2"]) {
        sheet.write_row(row, 0, line.split(',')).unwrap();
    }
    sheet
        .write_with_format(2, 3, "007", &rust_xlsxwriter::Format::new().set_font_strikethrough())
        .unwrap();
    let bytes = book.save_to_buffer().unwrap();
    assert_eq!(
        call_ok(&app, request(&bytes, &Value::Null, json!({})))["report"]["tally"],
        json!({ "imported": 1, "waiting": 2 })
    );
    let seen = call_ok(&app, request(&bytes, &Value::Null, json!({ "struck:rows": "skip" })));
    assert_eq!(seen["report"]["tally"], json!({ "imported": 2, "struck": 1 }));
    assert_eq!(seen["values"]["rows"][1]["id"], "O-2");
}

#[test]
fn leaving_out_marked_rows_accepts_no_unknown_mark() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let sheet = |rows: &str| format!("生产批号,物料编码,入库数量,检验结果\n{rows}");
    let report =
        |rows: &str, answers: Value| look(&app, "lots", &sheet(rows), json!({ "answers": answers }))["report"].take();
    let id = "mark:检验结果: 特采";
    assert_eq!(ids(&report("A,007,1,合格\nB,007,1,特采", json!({}))), [id]);
    assert_eq!(
        report("A,007,1,NG\nB,007,1,特采", json!({}))["tally"],
        json!({ "waiting": 2 })
    );
    let skip = json!({ "answers": { "column:lots/检验结果": "skip" } });
    assert_accepted(&run(&app, "lots", &sheet("A,007,1,合格\nB,007,1,不合格"), skip), 1);
    assert_eq!(report("C,007,1,特采", json!({}))["tally"], json!({ "waiting": 1 }));
    let rows = "C,007,1,特采\nD,007,1,待检\nE,007,1,合格";
    assert_eq!(
        report(rows, json!({ id: "skip" }))["tally"],
        json!({ "imported": 1, "marked": 2 })
    );
    assert_eq!(
        report(rows, json!({ id: "import" }))["tally"],
        json!({ "imported": 2, "marked": 1 })
    );
}

#[test]
fn a_cancellation_in_a_remark_is_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let job =
        |remark: &str| format!("Job No,Shipper,Consignee,From,To,Mode,Remarks\nS-1,A,B,Ningbo,Hamburg,sea,{remark}");
    assert!(ids(&run(&app, "shipments", &job("cannot be cancelled"), json!({}))).is_empty());
    let sheet = job("CANCELLED by customer");
    let id = "job-remark:cancelled by customer";
    let state = || {
        format!(
            "{:?}",
            app.workspace().unwrap().pending().state(&own(&app, "shipment", "S-1"))
        )
    };
    assert_eq!(ids(&run(&app, "shipments", &sheet, json!({}))), [id]);
    assert!(!state().contains("Cancelled"));
    run(&app, "shipments", &sheet, json!({ "answers": { id: "cancelled" } }));
    assert!(state().contains("Cancelled"), "{}", state());

    let order = format!("{HEAD},Remarks\nO-1,Weber,DE,007,1,2,\nO-1,Weber,DE,L-2,1,2,客户来电取消");
    for (answer, tally) in [
        ("", json!({ "waiting": 2 })),
        ("text", json!({ "imported": 2 })),
        ("row", json!({ "imported": 1, "cancelled": 1 })),
        ("document", json!({ "cancelled": 2 })),
    ] {
        let seen = look(
            &app,
            "orders",
            &order,
            options(json!({ "remark:客户来电取消": answer })),
        );
        assert_eq!(seen["report"]["tally"], tally);
    }
}

#[test]
fn a_status_sheet_gets_its_places_true_counts_and_no_stale_conflicts() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let job = "Job No,Shipper,Consignee,From,Via,To,Mode,Goods,Packages\nS-1,A,B,Xi'an,Dostyk,Duisburg,rail,Lamps,4";
    run(&app, "shipments", job, json!({}));
    let report = |header: &str, answers: Value| {
        let sheet =
            format!("Shipment,{header},Operation,Date,ETA\nS-1,Dostyk,Departed from station,2025-11-15,2025-12-20");
        look(&app, "events", &sheet, json!({ "answers": answers }))["report"].take()
    };
    assert_eq!(report("Whereabouts", json!({}))["tally"], json!({ "waiting": 1 }));
    let id = "place-column:whereabouts";
    for read in [
        report("Station of operation", json!({})),
        report("Whereabouts", json!({ id: "Whereabouts" })),
    ] {
        assert_eq!(read["status"]["lines"][0]["event"]["place"]["name"], "Dostyk");
    }
    assert_eq!(
        report("Whereabouts", json!({ id: "none" }))["tally"],
        json!({ "partly": 1 })
    );

    let sheet = "Shipment,Event,Location,Date\nS-1,kedged,Dostyk,2025-11-15\nS-9,kedged,Dostyk,2025-11-15";
    for (answer, problems) in [("delivered", 2), ("transloaded", 1)] {
        run(&app, "events", sheet, json!({ "answers": { "status:kedged": answer } }));
        assert_eq!(
            app.workspace()
                .unwrap()
                .local_store
                .count(STATUS_PROBLEMS_NAMESPACE)
                .unwrap(),
            problems
        );
    }
}

#[test]
fn the_usual_carton_gives_quantities_and_checks_answers() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(
        &app,
        "products",
        "货号,品名,单位,装箱数,毛重/箱(kg)\nS4,餐具,套,50套/箱,12",
        json!({}),
    );
    let quantity = |seen: &Value| seen["values"]["rows"][0]["values"]["quantity"].to_string();
    let warns = |seen: &Value, code: &str| seen["report"]["doubtful"].to_string().contains(code);
    let order = format!("{HEAD},Unit\nO-1,Weber,DE,S4,10,100,箱");
    let seen = look(&app, "orders", &order, options(json!({})));
    assert!(quantity(&seen).contains("\"500\""), "{seen}");
    let seen = look(
        &app,
        "orders",
        &order,
        options(json!({ "unit-of-product:箱 – S4": "20 套" })),
    );
    assert!(
        quantity(&seen).contains("\"200\"") && warns(&seen, "import.carton-differs"),
        "{seen}"
    );

    assert_accepted(&run(&app, "orders", &order, options(json!({}))), 1);
    let packed = |end: &str| {
        let list = format!("C/NO.,ITEM NO.,CTNS,QTY,G.W.(KGS)\n1-10,S4,10,500,120\n{end}");
        look(
            &app,
            "packing",
            &list,
            json!({ "defaults": { "order": "O-1" }, "formats": { "weights": "per-carton" } }),
        )
    };
    assert!(warns(&packed(""), "import.carton-heavy"), "{}", packed(""));
    assert_eq!(ids(&packed("TOTAL,,10,500,120")["report"]), ["total:3/120 kg/1200 kg"]);
}

#[test]
fn a_row_answered_as_a_charge_shows_its_amount() {
    let folder = TestFolder::new();
    let order = format!("{HEAD}\nO-1,Weber,DE,007,1,2\nO-1,Weber,DE,FY01,1,345");
    let seen = look(
        &with_products(&folder),
        "orders",
        &order,
        options(json!({ "product:FY01": "charge" })),
    );
    assert!(
        seen["values"]["rows"][1]["values"]["amount"]
            .to_string()
            .contains("345"),
        "{seen}"
    );
}
