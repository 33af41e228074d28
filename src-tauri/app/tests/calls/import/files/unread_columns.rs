//! Tests the one question about the unread columns of a first file.

use super::documents::{assert_accepted, own, with_products};
use super::file_types::preview_request;
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table};
use app::App;
use formats::fields::SheetKind;
use formats::table::{self, ReadOptions};
use formats::unread_columns::informative;
use serde_json::{Value, json};

const CONDITIONS: &str = "Item,Batch,Quantity,Status,Origin,Production date\nL-2,B-41,100,OK,CN,2025-01-15\n\
    L-2,B-42,20,Damaged,CN,2025-01-15\nL-2,B-43,30,Destroyed,CN,2025-01-15\nL-2,B-44,5,Lost,CN,2025-01-15\n";

/// A preview as the window asks for it.
pub(crate) fn window_preview(app: &App, kind: &str, text: &str, answers: &Value) -> Value {
    let choices = json!({ "as": kind, "confirm": true, "answers": answers });
    call_ok(app, preview_request(text.as_bytes(), &choices))
}

pub(crate) fn open_questions(preview: &Value) -> Vec<String> {
    let questions = preview["report"]["questions"].as_array().into_iter().flatten();
    let open = questions.filter(|question| question["answer"].is_null());
    open.map(|question| question["id"].as_str().unwrap().to_owned())
        .collect()
}

/// The id of the only open question, which must be that about the other columns.
#[track_caller]
fn only_question(preview: &Value) -> String {
    let mut open = open_questions(preview);
    assert!(
        open.len() == 1 && open[0].starts_with("other-columns:"),
        "{}",
        preview["report"]
    );
    assert_eq!(preview["report"]["accepted"], 0);
    open.remove(0)
}

#[test]
fn damaged_and_lost_lots_are_left_out_through_questions() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let first = window_preview(&app, "lots", CONDITIONS, &json!({}));
    let mut answers = json!({ only_question(&first): "each" });
    let text = first["report"]["questions"][0]["text"].as_str().unwrap();
    assert!(text.contains("Status (OK, Damaged, Destroyed)"), "{text}");
    let open = |answers: &Value| open_questions(&window_preview(&app, "lots", CONDITIONS, answers));
    assert_eq!(open(&answers), ["column:lots/status"]);
    answers["column:lots/status"] = json!("skip");
    let marks = open(&answers);
    assert_eq!(
        marks,
        ["mark:status: damaged", "mark:status: destroyed", "mark:status: lost"]
    );
    for mark in marks {
        answers[mark] = json!("skip");
    }
    let done = import(&app, &window_preview(&app, "lots", CONDITIONS, &answers), json!([]));
    assert_eq!(done["report"]["tally"], json!({ "imported": 1, "marked": 3 }));
    let lots = list_table(&app, "lots", "all");
    assert_eq!(lots["rows"].as_array().unwrap().len(), 1, "{lots}");
    assert_eq!(lots["rows"][0]["quantity"]["value"], 100, "{lots}");

    let second = window_preview(&app, "lots", &CONDITIONS.replace("B-4", "B-5"), &json!({}));
    assert_eq!(second["report"]["tally"]["marked"], 3);
    assert!(open_questions(&second).iter().all(|id| !id.contains("column")));
}

#[test]
fn a_day_of_delivery_under_an_unknown_header_is_asked_about() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = "Shipment No,Shipper,Consignee,From,To,Mode,Agreed delivery date,Handed to client on\n\
        S-7,Jilin Textiles,Brink Wonen BV,CNNBO,NLRTM,sea,2025-10-20,2025-10-18\n";
    only_question(&window_preview(&app, "shipments", sheet, &json!({})));
    let answers = json!({ "meaning:Handed to client on": "delivered" });
    let done = import(&app, &window_preview(&app, "shipments", sheet, &answers), json!([]));
    assert_accepted(&done["report"], 1);
    let shipment = call_ok(&app, json!({ "call": "open", "subject": own(&app, "shipment", "S-7") }));
    let working = &shipment["row"]["transport"]["working"];
    assert_eq!(working["code"], "delivered", "{working}");
    assert_eq!(working["lateness"], Value::Null);
}

#[test]
fn ignored_columns_are_remembered_for_their_headers() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = |sku: &str| format!("SKU,Name,Unit,Shelf,Checked on,Spare\n{sku},Lamp {sku},pcs,17,2025-03-01,\n");
    let first = window_preview(&app, "products", &sheet("A"), &json!({}));
    let answers = json!({ only_question(&first): "ignore" });
    assert_eq!(first["report"]["questions"][0]["column"], "Shelf · Checked on");
    let done = import(
        &app,
        &window_preview(&app, "products", &sheet("A"), &answers),
        json!([]),
    );
    assert_accepted(&done["report"], 1);
    assert_accepted(&window_preview(&app, "products", &sheet("B"), &json!({}))["report"], 1);
}

#[test]
fn our_exports_and_templates_have_no_column_to_ask_about() {
    let exports = include_str!("../../../../../../assets/import/exports.tsv").replace("parties\t", "partners\t");
    for list in [include_str!("../../../../../../assets/import/templates.tsv"), &exports] {
        for kind in SheetKind::ALL {
            for language in 2..5 {
                let lines = list.lines().map(|line| Vec::from_iter(line.split('\t')));
                let lines = lines.filter(|cells| cells[0] == kind.name());
                let headers = lines.filter_map(|cells| cells.get(language).copied());
                let headers = Vec::from_iter(headers.filter(|header| !header.is_empty()));
                if headers.is_empty() {
                    continue;
                }
                let text = format!("{}\n{}\n", headers.join("\t"), vec!["1"; headers.len()].join("\t"));
                let table = table::read(text.as_bytes(), &ReadOptions::default()).unwrap();
                let mapping = kind.guess_mapping(&table.headers);
                assert_eq!(informative(kind, &table, &mapping, |_| true), [], "{headers:?}");
            }
        }
    }
}
