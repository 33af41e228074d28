//! Tests the import of partners, lots, orders and packing lists from sheets as firms keep them.

use super::clerk::completed_preview;
use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use formats::fields::SheetKind;
use ledger::Subject;
use serde_json::{Value, json};

const PRODUCTS: &str = "货号,品名,单位,净重(kg)\n007,台灯,件,1.2\nL-2,吊灯,件,2\nC-1,电线,米,\n";

pub(super) fn with_products(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    run(&app, "products", PRODUCTS, json!({}));
    app
}

/// A preview, [completed](completed_preview) by the clerk.
pub(super) fn look(app: &App, kind: &str, text: &str, options: Value) -> Value {
    completed_preview(app, request(kind, text, &options))
}

/// A preview with no other facts than these options.
pub(super) fn look_unaided(app: &App, kind: &str, text: &str, options: Value) -> Value {
    call_ok(app, request(kind, text, &options))
}

fn request(kind: &str, text: &str, options: &Value) -> Value {
    let file = STANDARD.encode(text);
    json!({ "call": "import-preview", "name": "a.csv", "file": file, "as": kind, "mapping": null, "options": options })
}

/// The report of an import, which must be that of its preview.
pub(crate) fn run(app: &App, kind: &str, text: &str, options: Value) -> Value {
    let seen = look(app, kind, text, options);
    let done = import(app, &seen, json!([]));
    assert_eq!(done["state"], "done", "{done}");
    assert_eq!(done["report"], seen["report"]);
    done["report"].clone()
}

/// The answer for a list whose stored lots have no day of production, and so may be a count.
fn keeping_stock() -> Value {
    json!({ "answers": { "stock-list:all": "keep" } })
}

pub(crate) fn assert_accepted(report: &Value, rows: u32) {
    assert_eq!(
        (&report["accepted"], &report["refused"]),
        (&json!(rows), &json!([])),
        "{report}"
    );
}

pub(super) fn problems(list: &Value) -> Vec<String> {
    let text =
        |one: &Value| format!("{} {} {} {}", one["row"], one["field"], one["code"], one["value"]).replace('"', "");
    list.as_array().unwrap().iter().map(text).collect()
}

pub(super) fn note_values(report: &Value, code: &str) -> Vec<String> {
    let notes = report["notes"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|note| note["code"] == code);
    notes.map(|note| note["value"].as_str().unwrap().to_owned()).collect()
}

/// Imports a file again, once as it is and once saved anew, and checks that nothing is signed.
pub(super) fn assert_repeat_changes_nothing(app: &App, kind: &str, text: &str, options: &Value) {
    let height = app.workspace().unwrap().height();
    for again in [text.to_owned(), format!("{text}\n")] {
        assert_accepted(&run(app, kind, &again, options.clone()), 0);
    }
    assert_eq!(app.workspace().unwrap().height(), height);
}

pub(super) fn own(app: &App, subject_type: &str, number: &str) -> Subject {
    Subject::owned(subject_type, &app.workspace().unwrap().party(), number).unwrap()
}

#[test]
fn each_type_is_detected_and_its_template_and_export_are_understood() {
    for (headers, kind) in [
        ("Kunde|Land|Ansprechpartner|E-Mail", SheetKind::Partners),
        ("批号|货号|数量", SheetKind::Lots),
        (
            "PO No.|Customer|Item No.|Description|Qty (pcs)|Unit|Unit Price (USD)",
            SheetKind::Orders,
        ),
        ("箱号 CTN No.|货号|箱数|每箱数量|总毛重(kg)", SheetKind::Packing),
        ("SKU|Name|Unit|Price", SheetKind::Products),
        (
            "单据编号|发票号|开票日期|到期日|客户|币别|物料名称|数量|金额",
            SheetKind::Invoices,
        ),
        (
            "Invoice No|Invoice date|Customer|SKU|Qty|Unit price|Amount",
            SheetKind::Invoices,
        ),
        (
            "Order No|Invoice No|Date|Customer|SKU|Qty|Unit price|Amount",
            SheetKind::Orders,
        ),
    ] {
        let headers: Vec<String> = headers.split('|').map(str::to_owned).collect();
        assert_eq!(SheetKind::guess(&headers), kind, "{headers:?}");
    }
    let templates = include_str!("../../../../../../assets/import/templates.tsv");
    let exports = include_str!("../../../../../../assets/import/exports.tsv").replace("parties\t", "partners\t");
    let exports = exports.replace("invoices\tdue\t", "invoices\tdue_date\t");
    let exports = exports.replace("orders\tseller\t", "orders\tsupplier\t");
    let exports = exports.replace("shipments\tstatus\t", "shipments\tjob_status\t");
    for (list, kinds) in [(templates, &SheetKind::ALL[2..]), (&exports, &SheetKind::ALL[..])] {
        for (kind, language) in kinds
            .iter()
            .flat_map(|kind| (2..5).map(move |language| (kind, language)))
        {
            let lines = list.lines().map(|line| line.split('\t').collect::<Vec<_>>());
            let lines: Vec<_> = lines.filter(|cells| cells[0] == kind.name()).collect();
            let headers: Vec<String> = lines.iter().map(|cells| cells[language].to_owned()).collect();
            let mapping = kind.guess_mapping(&headers).columns;
            for cells in &lines {
                let expected = kind.public_field(cells[1]).map(|field| field.name);
                assert_eq!(mapping.get(cells[language]).map(String::as_str), expected, "{cells:?}");
            }
            assert!(lines.is_empty() || SheetKind::guess(&headers) == *kind, "{headers:?}");
        }
    }
}

#[test]
fn partners_are_created_completed_and_keep_their_terms() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Firma;Straße;PLZ;Ort;Ansprechpartner;E-Mail;USt-IdNr.;Lieferbedingung;Zahlungsbedingungen\n\
        Weber Leuchten GmbH;Hafenstr. 1;04109;Leipzig;Eva Weber;eva@weber.example;DE 136 695 976;FOB Ningbo;30 Tage netto\n\
        WEBER Leuchten GmbH;;;;Jan Roth;jan@weber.example;;;\n\
        Lux AG;;;;;;DE1;;\nNord Licht und Wohnen AG\n";
    let report = run(&app, "partners", file, json!({}));
    assert_accepted(&report, 4);
    assert_eq!(problems(&report["doubtful"]), ["4 vat import.identifier-invalid DE1"]);
    assert_eq!(
        note_values(&report, "import.countries-missing"),
        ["Lux AG, Nord Licht und Wohnen AG"]
    );
    let weber = || {
        let all = call_ok(&app, json!({ "call": "parties" }));
        let mut all = all.as_array().unwrap().iter();
        all.find(|one| one["profile"]["name"]["de"] == "Weber Leuchten GmbH")
            .unwrap()
            .clone()
    };
    let profile = weber()["profile"].clone();
    assert_eq!(
        json!([
            profile["country"],
            profile["address"],
            profile["roles"],
            profile["contacts"][1]["email"]
        ]),
        json!(["DE", "Hafenstr. 1, 04109 Leipzig", ["buyer"], "jan@weber.example"])
    );
    assert_repeat_changes_nothing(&app, "partners", file, &json!({}));

    let later = "Customer,Address,Incoterm,Currency\nWeber Leuchten GmbH,Am Ring 2,CIF,EUR\n";
    let report = run(&app, "partners", later, json!({}));
    assert_accepted(&report, 1);
    assert_eq!(note_values(&report, "import.documents-kept"), ["Weber Leuchten GmbH"]);
    let terms = || {
        let who = serde_json::from_value(json!({ "partner": weber()["subject"] })).unwrap();
        let terms = json!(trade::orders::query::customer_terms(&app.workspace().unwrap(), &who).unwrap());
        json!([
            terms["currency"],
            terms["incoterm"],
            terms["place"]["country"],
            terms["schedule"][0]["days"]
        ])
    };
    assert_eq!(weber()["profile"]["address"], "Am Ring 2");
    assert_eq!(terms(), json!(["EUR", "FOB", "CN", 30]));
    assert_accepted(&run(&app, "partners", later, json!({ "overwrite_all": true })), 1);
    assert_eq!(terms()[1], "CIF");
    assert_eq!(list_table(&app, "parties", "all")["total"], 4);
}

#[test]
fn vat_numbers_on_which_sources_disagree_get_their_own_warnings() {
    let folder = TestFolder::new();
    let file = "Company,VAT number\nA,MT11679149\nB,LV16117519998\nC,LV16117519997\n";
    assert_eq!(
        problems(&run(&app_with_firm(&folder), "partners", file, json!({}))["doubtful"]),
        [
            "2 vat import.vat-disputed MT11679149",
            "3 vat import.vat-doubtful LV16117519998"
        ]
    );
}

#[test]
fn lots_need_three_columns_and_name_their_errors() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = "批号,货号,数量,生产日期,供应商\n0042,007,500件,2024-03-05,\nB-2,电线,12.5,,东方线缆\n";
    let report = run(&app, "lots", file, json!({}));
    assert_accepted(&report, 2);
    assert_eq!(note_values(&report, "import.stocktaking"), ["0042, B-2"]);
    let lot = call_ok(&app, json!({ "call": "open", "subject": own(&app, "lot", "0042") }))["view"].clone();
    assert_eq!(
        json!([lot["made"]["value"], lot["origin"], lot["at"]]),
        json!([500, "CN", { "time": "2024-03-04T23:00:00.000Z", "zone": "+01:00" }])
    );
    assert_repeat_changes_nothing(&app, "lots", file, &keeping_stock());
    run(&app, "products", "货号,品名,单位\nTEA,茶,kg\n", json!({}));
    let supplied = "Charge;Artikelnummer;Menge;Einheit;MHD\nR3;TEA;2;t;01.12.2027\n";
    assert_accepted(&run(&app, "lots", supplied, json!({})), 1);
    let ask = |call: &str| call_ok(&app, json!({ "call": call, "subject": own(&app, "lot", "R3") }));
    assert_eq!(
        ask("open")["view"]["made"],
        json!({ "value": 2_000, "scale": 0, "unit": "KGM" })
    );
    assert_eq!(ask("open")["expires"], "2027-12-01");
    let bad = "Lot,SKU,Qty,Production date\n0042,007,499,2024-03-05\nB-3,L-9,1\nB-4,007,2 kg\nB-5,007,1.5\nB-6,007,many\nB-7,007,1,2024-03-05\nB-7,台灯,1\n";
    assert_eq!(
        problems(&run(&app, "lots", bad, json!({}))["refused"]),
        [
            "3 product import.product-unknown L-9",
            "4 quantity import.unit-differs 2 kg",
            "5 quantity import.not-whole 1.5",
            "6 quantity import.bad-number many",
            "8 number import.lot-twice B-7",
        ]
    );
    let kept = call_ok(&app, json!({ "call": "open", "subject": own(&app, "lot", "0042") }));
    assert_eq!(kept["view"]["left"]["value"], 500, "only new lots were to be taken");
}

#[test]
fn an_order_is_taken_whole_with_sealed_prices_or_refused_whole() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = "Order No,Customer,Order date,SKU,Qty,Unit price,Incoterm,Payment terms\n\
        SO-1,Weber GmbH,2024-02-01,007,100,$12.3456,FOB Ningbo,\"30% deposit, 70% against B/L copy\"\n\
        ,,,L-2,3,$7,,\n\
        SO-2,Lux AG,,007,1,$1,EXW,\n\
        SO-2,Lux AG,,L-9,1,$1,EXW,\n\
        SO-1,Weber GmbH,,007,50,$12.3456,,\n\
        SO-3,WEBER GMBH,,C-1,2.5,4 €,EXW,\n";
    assert_eq!(preview(&app, "orders.csv", file.as_bytes(), None)["as"], "orders");
    let seen = look(&app, "orders", file, json!({}));
    assert_eq!(
        problems(&seen["report"]["refused"]),
        ["4  import.refused-whole SO-2", "5 product import.product-unknown L-9"]
    );
    assert_eq!(import(&app, &seen, json!([]))["report"]["accepted"], 4);
    assert_eq!(list_table(&app, "orders", "all")["total"], 2);
    assert_eq!(
        list_table(&app, "parties", "all")["total"],
        2,
        "Weber once, and not Lux"
    );
    let workspace = app.workspace().unwrap();
    let sheet = trade::orders::query::order_sheet(&workspace, &own(&app, "order", "SO-1")).unwrap();
    // 150 × 12.3456 + 3 × 7
    assert_eq!(json!(sheet.total), json!({ "amount": 187_284, "currency": "USD" }));
    assert_eq!((sheet.lines.len(), sheet.schedule.len()), (2, 2));
    assert!(sheet.date.to_string().starts_with("2024-02-0"));
    let record = workspace.node.record(&sheet.record).unwrap().unwrap().record;
    assert!(!record.text().contains("185184") && !record.text().contains("Weber"));

    let correction = json!([{ "row": 5, "field": "product", "value": "L-2" }]);
    let again = look(&app, "orders", file, json!({ "defaults": { "due": "2090-06-30" } }));
    assert_eq!(import(&app, &again, correction)["report"]["accepted"], 2);
    assert_repeat_changes_nothing(&app, "orders", &file.replace("L-9", "L-2"), &json!({}));
    let changed = look(
        &app,
        "orders",
        &file.replace("L-9", "L-2").replace("2.5,4", "2.5,5"),
        json!({}),
    );
    assert_eq!(
        problems(&changed["report"]["refused"]),
        ["7 number import.stored-differs SO-3"]
    );
}

#[test]
fn a_mailed_order_gets_questions_and_its_packing_list_a_shipment() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let order = "Art.-Nr.;Menge;Preis;Betrag\n007;1.205;2,50;3.012,50\nL-2;24;10;240\n";
    let mut options = json!({ "defaults": { "number": "SO-7", "customer": "Weber" } });
    let seen = look_unaided(&app, "orders", order, options.clone());
    let asked: Vec<&Value> = seen["questions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| &one["field"])
        .collect();
    assert_eq!(asked, ["currency", "incoterm"]);
    options["formats"] = json!({ "currency": "EUR", "incoterm": "FOB" });
    let misread = look(&app, "orders", &order.replace("240", "24"), options.clone());
    assert_eq!(
        problems(&misread["report"]["refused"])[1],
        "3 amount import.amount-differs 24"
    );
    assert_accepted(&run(&app, "orders", order, options), 2);
    let next = look(&app, "orders", order, json!({}));
    assert_eq!(
        next["mapping"]["defaults"],
        json!({}),
        "number and customer are not remembered"
    );

    let list = "C/No.,Item No.,CTNS,Qty,N.W.(KGS),G.W.(KGS),Carton size (cm),Pallet No.,Container No.,Seal No.\n\
        1-120,007,120,1200,1440,1560,60*40*30,1,TSTU1000019,S1\n\
        121,007,1,5,6,55.5,60*40*50,2,,\n\
        ,L-2,,24,48,,,,,\n\
        Total,,121,1229,1494,1615.5,,,,\n";
    let unnamed = look(&app, "packing", list, json!({ "formats": { "weights": "per-row" } }));
    assert_eq!(
        problems(&unnamed["report"]["refused"])[0],
        "2 order import.order-needed "
    );
    let options = json!({ "defaults": { "order": "SO-7" }, "formats": { "weights": "per-row" } });
    assert_accepted(&run(&app, "packing", list, options.clone()), 3);
    let shipments = list_table(&app, "shipments", "all");
    let shipment: Subject = shipments["rows"][0]["subject"].as_str().unwrap().parse().unwrap();
    let packed = trade::shipments::packing_list(&app.workspace().unwrap(), &shipment).unwrap();
    assert_eq!(
        json!(packed.totals),
        json!({ "packages": 121, "net_grams": 1_494_000, "gross_grams": 1_615_500, "volume_mm3": 8_760_000_000_i64 })
    );
    assert_eq!(
        (packed.pallets.len(), packed.containers[0].seal.as_deref()),
        (2, Some("S1"))
    );
    assert_repeat_changes_nothing(&app, "packing", list, &options);

    let mut options =
        json!({ "defaults": { "shipment": shipments["rows"][0]["number"] }, "formats": { "weights": "per-row" } });
    let heavier = list.replace("1560", "1680").replace("1615.5", "1735.5");
    assert_eq!(
        look(&app, "packing", &heavier, options.clone())["values"]["conflicts"],
        1
    );
    options["overwrite_all"] = json!(true);
    assert_accepted(&run(&app, "packing", &heavier, options), 3);
    let packed = trade::shipments::packing_list(&app.workspace().unwrap(), &shipment).unwrap();
    assert_eq!(packed.totals.gross_grams, Some(1_735_500));
}

#[test]
fn lots_get_their_expiry_dates_and_none_is_guessed() {
    let factory = crate::testing::volumes::Factory::solo(1);
    let app = factory.firm.app();
    let file =
        "Lot,SKU,Qty,Expiry date\nL-000,P-0,10,2031-05-06\nB,P-0,1,02/2032\nC,P-0,1,03/04/2031\nD,P-0,1,2031年4月\n";
    assert_eq!(
        look(app, "lots", file, json!({}))["questions"][0]["example"],
        "03/04/2031"
    );
    let report = run(app, "lots", &file.replace("03/04/2031", "Q2 2031"), keeping_stock());
    assert_eq!(
        problems(&report["doubtful"]),
        ["4 best_before import.expiry-unread Q2 2031"]
    );
    let ask = |call: &str, lot: &str| call_ok(app, json!({ "call": call, "subject": own(app, "lot", lot) }));
    assert_eq!(
        json!(["L-000", "B", "C", "D"].map(|lot| ask("open", lot)["expires"].take())),
        json!(["2031-05-06", "2032-02-29", null, "2031-04-30"])
    );
    assert!(
        ask("notes", "C")["notes"][0]["text"]
            .as_str()
            .unwrap()
            .ends_with("Q2 2031")
    );
}
