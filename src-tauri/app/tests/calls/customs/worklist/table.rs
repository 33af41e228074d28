//! Tests tables that are broken or overlap, the search, and the words of the model's reasons.

use super::{MRN, list_call, numbers};
use crate::customs::risk::history;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use base::convert::{decode_base64, encode_base64};
use base::i18n::Language;
use customs::risk::table::{Declarations, Field};
use customs::risk::{self, TrainOptions};
use customs::worklist::table_check::check;
use customs::worklist::wording::{cell_text, figure};
use serde_json::{Value, json};

const HEADER: &str = "Nummer;Datum;Einführer;Warennummer;Eigenmasse;Zollwert;Währung\n";

fn open_call(name: &str, bytes: &[u8]) -> Value {
    json!({ "call": "declarations-open", "name": name, "file": encode_base64(bytes) })
}

fn open(app: &App, name: &str, rows: &str) -> Value {
    call_ok(app, open_call(name, format!("{HEADER}{rows}").as_bytes()))
}

fn find(app: &App, text: &str) -> Value {
    let page = call_ok(app, list_call(false, text));
    assert_eq!(page["open"], 1, "{text}: {page:#}");
    page["cases"][0].clone()
}

#[test]
fn broken_rows_are_named_and_nothing_is_read() {
    let text = format!(
        "{HEADER}A1;22.12.2026;Kamp;630260;10,5;zwölf;EUR\nA2;22.12.2026;Kamp\nA3;31.02.2026;Kamp;630260;10;20;EUR\n\
         A4;22.12.2026;Kamp;630260;-5;20;EUR\nA5;22.12.2026;Kamp;630260;10\nA6;22.12.2026;Kamp;630260;n/a;20;EUR\n"
    );
    let error = check(&Declarations::read(text.as_bytes()).unwrap(), Language::En).unwrap_err();
    assert_eq!(
        error.values["problems"],
        "Row 2, “Zollwert”: “zwölf” is not a number of zero or more. Row 3 ends before “Warennummer”. \
         Row 4, “Datum”: “31.02.2026” is not a date. Row 5, “Eigenmasse”: “-5” is not a number of zero or more. \
         Row 6 ends before “Zollwert”."
    );
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(call_error_code(&app, open_call("a.csv", text.as_bytes())), "risk.rows");
    let picture = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x05\0\0\0\x03\x20\x08\x02\0\0\0";
    assert_eq!(call_error_code(&app, open_call("b.csv", picture)), "risk.no-table");
    assert_eq!(call_ok(&app, list_call(false, ""))["open"], 0);
}

#[test]
fn later_table_blanks_nothing_and_can_be_taken_back() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    open(
        &app,
        "first.csv",
        "A1;22.12.2026;Köhler;630260;10;1.200,50;EUR\nA1;22.12.2026;Köhler;940521;5;100;EUR\n\
         A2;22.12.2026;Mueller;850440;10;300;EUR\n",
    );
    let later = open(
        &app,
        "later.csv",
        "A1;2026-12-22;Köhler;940521;5;;EUR\nA2;22.12.2026;Mueller;850440;10;30;EUR\n\
         A3;22.12.2026;Kamp;850440;10;300;EUR\n",
    );
    assert_eq!((&later["known"], &later["changed"]), (&json!(2), &json!(["A2"])));
    for text in ["Koehler", "Handtücher"] {
        assert_eq!(find(&app, text)["value"]["amount"], 130_050);
    }
    let changed = find(&app, "Müller");
    assert_eq!(changed["value"]["amount"], 3_000);
    let reasons = changed["reasons"].to_string();
    assert!(
        reasons.contains("later.csv changed “Zollwert” from “300” to “30”."),
        "{reasons}"
    );
    let removed = call_ok(&app, json!({ "call": "declarations-remove", "name": "later.csv" }));
    assert_eq!(removed, json!({ "removed": 1, "kept": 2 }));
    assert_eq!(find(&app, "Müller")["value"]["amount"], 30_000);
    assert_eq!(call_ok(&app, list_call(false, ""))["tables"], json!(["first.csv"]));
    open(
        &app,
        "twice.csv",
        &format!("{MRN};22.12.2026;Brandt;420221;1;9;EUR\n{MRN};22.12.2026;Hansa;420221;1;9;EUR\n"),
    );
    let twice = format!("MRN,Importer,HS code\n{MRN},Brandt,420221\n{MRN},Hansa,420221\n");
    assert_eq!(call_ok(&app, open_call("mrn.csv", twice.as_bytes()))["known"], 2);
    assert_eq!(
        find(&app, "Brandt")["reasons"][0]["text"]["en"],
        "A declaration of Hansa has the same MRN."
    );
}

#[test]
fn model_gives_a_reason_only_where_the_counts_bear_it_out() {
    let options = TrainOptions::default();
    let trained = risk::train(&Declarations::read(history(600).as_bytes()).unwrap(), &options);
    let mut model = json!(trained.unwrap());
    model["summary"]["held_out"]["rows"] = json!(200);
    model["terms"] = json!([
        { "features": [{ "type": "tariff", "digits": 2 }], "points": { "87": 300, "61": 300 },
          "counts": { "87": [5, 100], "61": [11, 100] } },
        { "features": [{ "type": "tariff", "digits": 2 }, { "type": "unit-price", "edges": ["30.3", "1802.12"] }],
          "points": { "94 & 30.3–1802.12": 200 }, "counts": { "94 & 30.3–1802.12": [45, 59] } },
    ]);
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = encode_base64(model.to_string().as_bytes());
    call_ok(&app, json!({ "call": "risk-train", "file": file }));
    open(
        &app,
        "a.csv",
        "A1;22.12.2026;Kamp;871200;1;40;EUR\nA2;22.12.2026;Kamp;610910;1;40;EUR\n\
         A3;22.12.2026;Kamp;940521;1;40;EUR\n",
    );
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!(numbers(&page)[0], "A3");
    assert_eq!(page.to_string().matches("\"model\"").count(), 1, "{page:#}");
    assert_eq!(
        page["cases"][0]["reasons"][0]["text"]["de"],
        "Verstöße in den Trainingsdaten: 45 von 59 bei HS-Kapitel 94 zusammen mit Wert je kg 30,30–1.802,12 EUR. \
         Insgesamt: 60 von 600."
    );
}

#[test]
fn numbers_are_written_as_the_language_does() {
    assert_eq!(cell_text(&Field::Value.into(), "33503.9", Language::De), "33.503,90");
    assert_eq!(cell_text(&Field::Net.into(), "1234567.5", Language::En), "1,234,567.5");
    assert_eq!(cell_text(&Field::Tariff.into(), "6302.60", Language::De), "6302.60");
    assert_eq!(figure("-125", 0, Language::De), "-125");
}

#[test]
fn tables_are_checked_with_our_own_rule_pack() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = call_ok(
        &app,
        json!({ "call": "customs-rules-file", "part": "pack", "language": "en" }),
    );
    let content = decode_base64(file["content"].as_str().unwrap(), "content").unwrap();
    let mut pack: Value = serde_json::from_slice(&content).unwrap();
    pack["words"]["vague"][0]["words"]
        .as_array_mut()
        .unwrap()
        .push(json!("towels"));
    call_ok(
        &app,
        open_call("a.csv", b"Declaration;HS code;Description\nA1;630260;towels\n"),
    );
    let file = encode_base64(pack.to_string().as_bytes());
    call_ok(
        &app,
        json!({ "call": "customs-rules-change", "part": "pack", "file": file }),
    );
    assert_eq!(find(&app, "")["reasons"][0]["points"], 8);
}

#[test]
fn a_repeated_filing_hides_no_other_firm_with_its_mrn() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let table = format!(
        "Declaration ID,MRN,Importer,HS code\nA1,{MRN},Brandt,420221\nA2,{MRN},Brandt,610910\nA3,{MRN},Hansa,420221\n"
    );
    call_ok(&app, open_call("mrn.csv", table.as_bytes()));
    let page = call_ok(&app, list_call(false, "Brandt"));
    for at in 0..2 {
        assert_eq!(
            page["cases"][at]["reasons"][0]["text"]["en"],
            "A declaration of Hansa has the same MRN."
        );
    }
}
