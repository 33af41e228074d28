//! Tests that a mode, a route, a due date or an Incoterm's place that no sheet states is asked for or stays empty.

use super::documents::{assert_accepted, look_unaided, own, run};
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table};
use app::App;
use serde_json::{Value, json};
use workspace::query::days;

fn with_lamps(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    run(&app, "products", "SKU,Name,Unit\nL-1,Lamp,pcs\n", json!({}));
    run(&app, "lots", "Lot,SKU,Quantity,Origin\nA,L-1,9000,CN\n", json!({}));
    app
}

fn order(app: &App, number: &str, terms: &str) {
    let sheet = format!(
        "Order No,Customer,Country,Item No,Qty,Price,Currency,Incoterm,Delivery date\n\
         {number},Weber,DE,L-1,1000,1,EUR,{terms},2090-06-30\n"
    );
    assert_accepted(&sign(app, "orders", &sheet, json!({})), 1);
}

/// Imports with no other facts than these options.
fn sign(app: &App, kind: &str, sheet: &str, options: Value) -> Value {
    import(app, &look_unaided(app, kind, sheet, options), json!([]))["report"].take()
}

fn view(app: &App, subject_type: &str, number: &str) -> Value {
    call_ok(
        app,
        json!({ "call": "open", "subject": own(app, subject_type, number) }),
    )["view"]
        .take()
}

fn route(app: &App, shipment: &str) -> String {
    let legs = view(app, "shipment", shipment)["legs"].take();
    let legs = legs.as_array().unwrap();
    let onward = legs.iter().map(|leg| format!(" {} {}", leg["mode"], leg["to"]["name"]));
    format!("{}{}", legs[0]["from"]["name"], String::from_iter(onward)).replace('"', "")
}

/// The fields for which a preview's rows wait.
fn awaited(preview: &Value) -> Vec<&str> {
    let refused = preview["report"]["refused"].as_array().unwrap().iter();
    let waiting = refused.filter(|problem| problem["code"] == "import.question-open");
    let mut fields = Vec::from_iter(waiting.map(|problem| problem["field"].as_str().unwrap()));
    fields.sort_unstable();
    fields.dedup();
    fields
}

fn open_questions(preview: &Value) -> Vec<&str> {
    let all = preview["report"]["questions"].as_array().into_iter().flatten();
    let open = all.filter(|question| question["answer"].is_null());
    open.map(|question| question["id"].as_str().unwrap()).collect()
}

#[test]
fn a_packing_list_asks_for_what_neither_it_nor_its_order_says_of_the_route() {
    let folder = TestFolder::new();
    let app = with_lamps(&folder);
    let list = |order: &str| format!("Shipment,Order,SKU,Cartons,Quantity\nS-{order},{order},L-1,10,100\n");
    for (number, terms, asked) in [
        ("1", "FCA Xi'an", &["mode", "to"][..]),
        ("2", "FOB Xi'an", &["mode", "to"]),
        ("3", "FOB Ningbo", &["to"]),
        ("4", "DAP Hamburg", &["from", "mode"]),
        ("5", "FOB", &["from", "mode", "to"]),
    ] {
        order(&app, number, terms);
        let preview = look_unaided(&app, "packing", &list(number), json!({}));
        assert_eq!(awaited(&preview), asked, "{terms}");
        assert_eq!(preview["report"]["accepted"], 0, "{terms}");
    }
    let answers = json!({ "formats": { "mode": "rail" }, "defaults": { "to": "Duisburg" } });
    assert_accepted(&sign(&app, "packing", &list("1"), answers), 1);
    assert_eq!(route(&app, "S-1"), "Xi'an rail Duisburg");
    let answers = json!({ "defaults": { "to": "Hamburg" } });
    assert_accepted(&sign(&app, "packing", &list("3"), answers), 1);
    assert_eq!(route(&app, "S-3"), "Ningbo vessel Hamburg");

    // The last shipment's route says nothing about the next one.
    order(&app, "6", "FCA Xi'an");
    let next = look_unaided(&app, "packing", &list("6"), json!({}));
    assert_eq!(awaited(&next), ["mode", "to"]);
    assert_accepted(&sign(&app, "packing", &list("1"), json!({})), 0);
}

#[test]
fn a_packing_list_names_its_route_as_a_job_sheet_does() {
    let folder = TestFolder::new();
    let app = with_lamps(&folder);
    order(&app, "1", "FCA Xi'an");
    for (number, headers) in ["From,To,Mode", "Von,Nach,Versandart", "始发站,目的站,运输方式"]
        .into_iter()
        .enumerate()
    {
        let list =
            format!("Shipment,Order,SKU,Cartons,Quantity,{headers}\nS-{number},1,L-1,1,10,Chengdu,Duisburg,rail\n");
        assert_accepted(&sign(&app, "packing", &list, json!({})), 1);
        assert_eq!(route(&app, &format!("S-{number}")), "Chengdu rail Duisburg");
    }
    let numbered = look_unaided(
        &app,
        "packing",
        "Order,From,To,SKU,Quantity\n1,1,10,L-1,100\n",
        json!({}),
    );
    let columns = &numbered["mapping"]["columns"];
    assert_eq!([&columns["From"], &columns["To"]], ["carton_from", "carton_to"]);
}

#[test]
fn an_incoterm_without_a_place_gets_none() {
    let folder = TestFolder::new();
    let app = with_lamps(&folder);
    for terms in ["FOB", "DAP"] {
        order(&app, terms, terms);
        assert_eq!(view(&app, "order", terms)["delivery"]["place"], json!({ "name": "—" }));
    }
}

#[test]
fn an_order_is_listed_without_the_days_that_its_sheet_leaves_out() {
    let folder = TestFolder::new();
    let app = with_lamps(&folder);
    let sheet = "Order No,Customer,Country,Item No,Qty,Incoterm,Status,Order date,Delivery date\n\
        A,Weber,DE,L-1,1,EXW,closed,,\nB,Weber,DE,L-1,1,EXW,closed,2025-03-03,2025-04-04\n";
    assert_accepted(&sign(&app, "orders", sheet, json!({})), 2);
    let list = json!({ "call": "list", "table": "orders", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 2, "trade": true });
    let rows = call_ok(&app, list)["trade"].take();
    let days = |at: usize| ["date", "due"].map(|day| rows[at][day].as_str().map(|day| &day[..10]));
    assert_eq!(days(1), [Some("2025-03-03"), Some("2025-04-04")], "{rows}");
    assert_eq!(days(0), [None, None]);
}

#[test]
fn a_lot_that_was_only_found_in_stock_has_no_maker_in_its_trace() {
    let folder = TestFolder::new();
    let app = with_lamps(&folder);
    let made = "Lot,SKU,Quantity,Origin,Production date\nB,L-1,5,CN,2025-03-03\n";
    run(&app, "lots", made, json!({ "answers": { "stock-list:all": "keep" } }));
    let has_maker = |lot: &str| {
        let trace = call_ok(&app, json!({ "call": "trace", "subject": own(&app, "lot", lot) }));
        trace["nodes"][0]["firm"].is_object()
    };
    assert_eq!(["A", "B"].map(has_maker), [false, true]);
}

#[test]
fn an_open_invoice_without_due_date_or_terms_is_asked_about() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let today = days::today(&app.workspace().unwrap());
    let day = today - chrono::Days::new(5);
    for (kind, side) in [("invoices", "Customer"), ("supplier-invoices", "Supplier")] {
        let sheet = format!(
            "Invoice No,Invoice date,{side},Currency,Amount,Paid\n\
             I-1,{day},{side} A,EUR,100,0\nI-2,{day},{side} B,EUR,200,50\nI-3,{day},{side} A,EUR,300,300\n"
        );
        let preview = look_unaided(&app, kind, &sheet, json!({}));
        assert_eq!(open_questions(&preview), ["no-due-date:all"], "{kind}");
        assert_eq!(preview["report"]["accepted"], 1, "the paid one does not wait");
        let answer = json!({ "answers": { "no-due-date:all": "Net 30" } });
        assert_accepted(&sign(&app, kind, &sheet, answer), 3);
        let again = look_unaided(&app, kind, &sheet, json!({}));
        assert_eq!(open_questions(&again), [""; 0], "{kind}");
    }
    assert_eq!(list_table(&app, "invoices", "late")["total"], 0);
    let due = view(&app, "invoice", "I-1")["due"].take();
    assert_eq!(days::day_of_text(due.as_str().unwrap()), day + chrono::Days::new(30));
}

#[test]
fn a_job_sheet_is_asked_how_goods_get_to_and_from_the_ports() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = |vessel: &str| {
        format!(
            "Job No,Shipper,Consignee,Mode,Place of receipt,POL,POD,Place of delivery,Vessel\n\
             J-1,Lux,Weber,Sea,Chongqing,Shanghai,Hamburg,Munich,{vessel}\n\
             J-2,Lux,Weber,Sea,Wuhan,Shanghai,Hamburg,Hamburg,{vessel}\n\
             J-3,Lux,Weber,Sea,Ningbo,Ningbo,Hamburg,Hamburg,{vessel}\n"
        )
    };
    let preview = look_unaided(&app, "shipments", &sheet("MOON"), json!({}));
    let mut asked = open_questions(&preview);
    asked.sort_unstable();
    assert_eq!(asked, ["on-carriage:all", "pre-carriage:all"]);
    assert_eq!(preview["report"]["accepted"], 1);

    let answers = json!({ "answers": { "pre-carriage:all": "barge", "on-carriage:all": "rail" } });
    assert_accepted(&sign(&app, "shipments", &sheet("MOON"), answers), 3);
    let stated = "Chongqing barge Shanghai vessel Hamburg rail Munich";
    assert_eq!(route(&app, "J-1"), stated);
    assert_eq!(route(&app, "J-2"), "Wuhan barge Shanghai vessel Hamburg");

    assert_accepted(&sign(&app, "shipments", &sheet("STAR"), json!({})), 3);
    assert_eq!(route(&app, "J-1"), stated, "a later sheet keeps the modes");
}
