//! Tests reading real-world files: formats, encodings, sheets, and tables between titles and totals.

use super::clerk::completed_preview;
use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rust_xlsxwriter::{Format, Workbook};
use serde_json::{Value, json};
use std::path::Path;

pub fn read_fixture(name: &str) -> Vec<u8> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/fixtures/import/files");
    std::fs::read(folder.join(name)).unwrap()
}

pub fn preview_request(bytes: &[u8], choices: &Value) -> Value {
    let mut call = json!({ "call": "import-preview", "name": "x", "file": STANDARD.encode(bytes) });
    for (name, value) in choices.as_object().unwrap() {
        match name.as_str() {
            "as" | "mapping" => call[name] = value.clone(),
            _ => call["options"][name] = value.clone(),
        }
    }
    call
}

/// The notes of a preview as `code=value`.
pub fn preview_notes(seen: &Value) -> Vec<String> {
    let notes = seen["report"]["notes"].as_array().into_iter().flatten();
    notes
        .map(|note| {
            let [code, value, reason] = ["code", "value", "reason"].map(|name| note[name].as_str().unwrap());
            assert!(reason.contains(value) && !reason.contains(code), "{reason}");
            format!("{}={value}", code.trim_start_matches("import."))
        })
        .collect()
}

/// The sample as `cell|cell/cell|cell`.
fn preview_cells(seen: &Value) -> String {
    let rows: Vec<Vec<String>> = serde_json::from_value(seen["sample"].clone()).unwrap();
    rows.iter().map(|row| row.join("|")).collect::<Vec<_>>().join("/")
}

const LAYOUT_CELLS: &str = "000417|被套 A & B|pcs|1.25/000418|Größe M|pcs|0.2";
const LAYOUT_NOTES: &str = "title-rows=1; total-rows=6; merged-cells=C4:C5; sheets-hidden=Old";
/// File, its cells, its notes.
const FILE_CASES: [(&str, &str, &str); 10] = [
    ("layout.xls", LAYOUT_CELLS, LAYOUT_NOTES),
    ("layout.ods", LAYOUT_CELLS, LAYOUT_NOTES),
    ("p-excel97.xls", "DV-100|被套|", ""),
    ("p-html-bom-named.xls", "DV-100|Duvet cover|pcs", ""),
    (
        "p-sep-line.csv",
        "DV-100|Duvet cover|pcs|9521000000018|1.25|630221/",
        "",
    ),
    (
        "p-apostrophe.csv",
        "000417|Duvet cover|pcs/PC-200|Pillow case|pcs|9521000000025",
        "",
    ),
    (
        "p-multiline-description.csv",
        "100% cotton 135 x 200 cm/A-2|被套 Duvet cover|",
        "",
    ),
    ("p-sku-zero-format.xlsx", "000418|Pillow case|pcs|012345000010", ""),
    (
        "p-merged-hs.xlsx",
        "DV-G|Duvet cover green|pcs|630221|1.25",
        "merged-cells=D2:D4, E2:E4",
    ),
    (
        "p-hidden-first-sheet.xlsx",
        "DV-100|Duvet cover|pcs|1.25",
        "sheets-hidden=Old",
    ),
];

#[test]
fn files_are_read_as_their_authors_see_them() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (name, expected, remarks) in FILE_CASES {
        let seen = preview(&app, name, &read_fixture(name), None);
        assert!(
            preview_cells(&seen).contains(expected),
            "{name}: {}",
            preview_cells(&seen)
        );
        assert_eq!(preview_notes(&seen).join("; "), remarks, "{name}");
        assert_eq!(seen["report"]["refused"], json!([]), "{name}");
    }
}

#[test]
fn the_encoding_of_a_tiny_file_is_asked_once() {
    for (name, encoding, expected) in [
        ("p-big5.csv", "Big5", "A-1|純棉被套|pcs/A-2|純棉枕頭套|pcs"),
        ("p-gbk-like-utf8.csv", "GBK", "W-1|水瓶|pcs/W-2|毛帽|pcs"),
        ("p-gbk-short-names.csv", "GBK", "A-1|皮鞋|pair/A-2|毛毯|pcs"),
        ("p-cp1252-groesse.csv", "windows-1252", "A-1|Bettbezug Größe M|"),
    ] {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let bytes = read_fixture(name);
        let asked = app.call(preview_request(&bytes, &json!({}))).unwrap_err();
        assert_eq!(
            [&asked["code"], &asked["field"]],
            ["import.encoding-unsure", "encoding"]
        );

        let chosen = completed_preview(&app, preview_request(&bytes, &json!({ "encoding": encoding })));
        let import = &chosen["import"];
        let start = json!({ "call": "import-start", "import": import, "mapping": null, "mended": [] });
        app.call(start).unwrap();
        test_support::wait_until("the import ends", || {
            app.call(json!({ "call": "import-progress", "import": import }))
                .unwrap()["state"]
                == "done"
        });
        let next = completed_preview(&app, preview_request(&bytes, &json!({})));
        assert!(preview_cells(&next).contains(expected), "{name}");
        assert_eq!(next["encoding"], encoding);
    }
}

#[test]
fn titles_and_totals_are_skipped_and_unread_columns_named() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = completed_preview(
        &app,
        preview_request(&read_fixture("p-packing-list-title.xlsx"), &json!({})),
    );
    assert_eq!(
        (&seen["header_row"], &seen["report"]["accepted"]),
        (&json!(5), &json!(2))
    );
    assert_eq!(
        preview_notes(&seen),
        ["title-rows=1, 2, 3", "total-rows=8", "columns-unread=数量"]
    );
    let seen = preview(&app, "x", &read_fixture("s-total-row.csv"), None);
    assert_eq!(
        (&seen["report"]["rows"], preview_notes(&seen)),
        (&json!(1), vec!["total-rows=3".to_owned()])
    );
    let text = "Muster GmbH, Weg 1, Köln\n\nSKU;Name;Unit\nSUM;Total;pcs\nSKU;Name;Unit\nA-2;Pan 12\", red;pcs\n合 计 Total;;2\n";
    let seen = preview(&app, "x", text.as_bytes(), None);
    assert_eq!(preview_cells(&seen), "SUM|Total|pcs/A-2|Pan 12\", red|pcs");
    assert_eq!(preview_notes(&seen), ["title-rows=1", "total-rows=5, 7"]);
}

#[test]
fn detects_two_row_header_without_swallowing_data() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (column, header) in (0_u16..).zip(["SKU", "Name", "Unit"]) {
        sheet.merge_range(0, column, 1, column, header, &Format::new()).unwrap();
    }
    sheet.merge_range(0, 3, 0, 4, "Weight (kg)", &Format::new()).unwrap();
    sheet.write_row(1, 3, ["Net", "Gross"]).unwrap();
    sheet.write_row(2, 0, ["A-1", "Cup", "pcs", "2", "3"]).unwrap();
    let html = "<table><tr><th rowspan=2>SKU<th rowspan=2>Name<th rowspan=2>Unit<th colspan=2>Net weight<tr><th>kg<th>lb<tr><td>A-1<td>Cup<td>pcs<td>2<td>4</table>";
    for file in [
        book.save_to_buffer().unwrap(),
        html.into(),
        "货号,品名,单位,净重(kg)\nSKU,Name,Unit,Net kg\nA-1,Cup,pcs,2\n".into(),
        "SKU,Name,Unit,Net weight\n,,,(kg)\nA-1,Cup,pcs,2\n".into(),
        "SKU,Name,Unit,Net kg\nA-1,Cup,pcs,2\n".into(),
    ] {
        let seen = completed_preview(&app, preview_request(&file, &json!({})));
        assert!(preview_cells(&seen).starts_with("A-1|Cup|pcs|2"), "{seen}");
        let fourth = seen["columns"][3].as_str().unwrap();
        assert_eq!(seen["mapping"]["columns"][fourth], "net_kg", "{seen}");
        assert_eq!(seen["report"]["accepted"], 1, "{seen}");
        // The screen sends the mapping back with the header row.
        let choices = json!({ "mapping": seen["mapping"], "header_row": seen["header_row"] });
        assert_eq!(
            preview_cells(&call_ok(&app, preview_request(&file, &choices))),
            preview_cells(&seen)
        );
    }
    let seen = preview(
        &app,
        "x",
        "SKU,Name,Unit\nA-1,Product,unit\nB,Cup,pcs\n".as_bytes(),
        None,
    );
    assert_eq!(seen["report"]["rows"], 2, "{seen}");
}

#[test]
fn each_sheet_of_a_workbook_can_be_chosen_and_is_imported_by_itself() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = read_fixture("p-two-sheets.xlsx");
    let first = preview(&app, "x", &file, None);
    assert_eq!(preview_notes(&first), ["sheets-unread=Towels"]);
    assert_eq!(import(&app, &first, json!([]))["report"]["accepted"], 1);
    let second = call_ok(&app, preview_request(&file, &json!({ "sheet": "Towels" })));
    assert_eq!(preview_cells(&second), "TW-1|Towel|pcs");
    assert!(second["report"]["already_imported"].is_null());
    assert_eq!(
        call_error_code(&app, preview_request(&file, &json!({ "sheet": "Rugs" }))),
        "import.no-such-sheet"
    );
    assert_eq!(
        call_error_code(&app, preview_request(&file, &json!({ "header_row": 9 }))),
        "import.no-such-row"
    );
    let mut book = Workbook::new();
    book.add_worksheet()
        .write_column(0, 0, ["Read me", "Fill in the next sheet"])
        .unwrap();
    let sheet = book.add_worksheet();
    sheet
        .write_row_matrix(0, 0, [["SKU", "Name", "Unit"], ["A-1", "Cup", "pcs"]])
        .unwrap();
    assert_eq!(
        preview(&app, "x", &book.save_to_buffer().unwrap(), None)["sheet"],
        "Sheet2"
    );
}

#[test]
fn a_cover_sheet_does_not_hide_a_table_with_unknown_headers() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut book = Workbook::new();
    book.add_worksheet().write(0, 0, "Spring catalogue").unwrap();
    book.add_worksheet()
        .write_row_matrix(0, 0, [["Our key", "What"], ["A-1", "Cup"]])
        .unwrap();
    let seen = preview(&app, "x", &book.save_to_buffer().unwrap(), None);
    assert_eq!(preview_cells(&seen), "A-1|Cup");
}

#[test]
fn a_chosen_encoding_is_used_without_a_note_on_it() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = call_ok(
        &app,
        preview_request(&read_fixture("s-cp1250.csv"), &json!({ "encoding": "cp1252" })),
    );
    assert!(preview_cells(&seen).contains("Przyk³ad"), "{seen}");
    assert_eq!(preview_notes(&seen), ["place-unknown=Ma³aszewicze"]);
    assert_eq!(seen["encoding"], "windows-1252");
}

#[test]
fn mapping_finds_multiline_header_under_title() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = b"List,of,May\n\"Our\nkey\",What,Per\nA-1,Cup,pcs\n";
    let columns = json!({ "Our\nkey": "number", "What": "name", "Per": "unit" });
    let seen = call_ok(
        &app,
        preview_request(file, &json!({ "as": "products", "mapping": { "columns": columns } })),
    );
    assert_eq!(json!([seen["header_row"], seen["report"]["accepted"]]), json!([2, 1]));
}

#[test]
fn formula_without_value_warns_with_its_cell() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "x", &read_fixture("p-formula-no-value.xlsx"), None);
    let doubt = &seen["report"]["doubtful"][0];
    assert_eq!(
        json!([doubt["row"], doubt["id"], doubt["field"], doubt["code"]]),
        json!([2, "DV-100", "net_kg", "import.formula-no-value"])
    );
    assert!(doubt["reason"].as_str().unwrap().contains("D2"));
}

#[test]
fn the_dry_run_predicts_the_run() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "x", &read_fixture("s-goods-line-break-row-230.csv"), None);
    let done = import(&app, &seen, json!([]));
    assert_eq!(
        json!([seen["report"]["accepted"], done["state"], done["report"]["accepted"]]),
        json!([250, "done", 250])
    );
}

#[test]
fn invalid_event_rejects_its_whole_document() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "x", &read_fixture("e-half-taken.json"), None);
    let done = import(&app, &seen, json!([]));
    for report in [&seen["report"], &done["report"]] {
        let refused = &report["refused"];
        assert_eq!(
            json!([report["accepted"], refused[0]["code"], refused[1]["row"]]),
            json!([0, "import.epcis.whole", 2])
        );
    }
}

#[test]
fn a_damaged_xls_file_is_read_or_refused() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let whole = read_fixture("layout.xls");
    for at in (8..whole.len()).step_by(23) {
        let mut file = whole.clone();
        file[at] ^= 0xff;
        if let Err(error) = app.call(preview_request(&file, &json!({}))) {
            assert!(error["code"].as_str().unwrap().starts_with("import."), "{at}: {error}");
        }
    }
    assert_eq!(
        call_error_code(&app, preview_request(&whole[..700], &json!({}))),
        "import.damaged"
    );
}
