//! Tests XLSX imports: leading zeros, remembered column mappings and detection of a repeated file.

use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook};
use serde_json::{Value, json};

const HEADERS: [&str; 4] = ["Kennung", "Was", "Maß", "Strich"];

/// Builds a product sheet with its columns in the given order. The first rows hold codes as text; the last two GTINs
/// and the last product number are numeric cells.
fn product_sheet(order: [usize; 4], last: &str) -> Vec<u8> {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (column, place) in order.into_iter().enumerate() {
        let column = u16::try_from(column).unwrap();
        sheet.write_string(0, column, HEADERS[place]).unwrap();
        match place {
            0 => {
                sheet.write_string(1, column, "007").unwrap();
                sheet.write_string(2, column, " 0008 ").unwrap();
                // Row 4 stays empty.
                let zeros = Format::new().set_num_format("0000");
                sheet.write_number_with_format(4, column, 9, &zeros).unwrap();
            }
            1 => {
                sheet.write_string(1, column, "被套").unwrap();
                sheet.write_string(2, column, "Bettbezug").unwrap();
                sheet.write_string(4, column, last).unwrap();
            }
            2 => {
                for row in [1, 2, 4] {
                    sheet.write_string(row, column, "pcs").unwrap();
                }
            }
            _ => {
                sheet.write_string(1, column, "09506000155227").unwrap();
                // As numeric cells, thirteen digits survive but a leading zero is lost.
                sheet.write_number(2, column, 4_012_345_111_118.0).unwrap();
                sheet.write_number(4, column, 506_000_155.0).unwrap();
            }
        }
    }
    book.save_to_buffer().unwrap()
}

#[test]
fn keeps_leading_zeros_and_remembers_column_mapping() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = product_sheet([0, 1, 2, 3], "Laken");
    let mapping = json!({
        "columns": { "Kennung": "number", "Was": "name", "Maß": "unit", "Strich": "gtin" }, "defaults": {},
    });
    let request = |mapping: &Value| json!({ "call": "import-preview", "name": "a.xlsx", "file": STANDARD.encode(&file), "as": "products", "mapping": mapping });
    let previewed = call_ok(&app, request(&mapping));
    assert_eq!(previewed["report"]["refused"], json!([]));
    let warnings = previewed["report"]["doubtful"].as_array().unwrap();
    let warnings: Vec<_> = warnings
        .iter()
        .map(|one| json!([one["row"], one["field"], one["value"], one["code"]]))
        .collect();
    assert_eq!(warnings, [json!([5, "gtin", "506000155", "import.zeros-lost"])]);
    let done = import(&app, &previewed, json!([]));
    assert_eq!(
        json!([done["state"], done["done"], done["of"], done["report"]["accepted"]]),
        json!(["done", 3, 3, 3])
    );
    let rows = list_table(&app, "products", "all")["rows"].clone();
    let rows: Vec<_> = rows
        .as_array()
        .unwrap()
        .iter()
        .map(|row| json!([row["number"], row["code"]]))
        .collect();
    assert_eq!(
        rows,
        [
            json!(["0008", "04012345111118"]),
            json!(["0009", null]),
            json!(["007", "09506000155227"]),
        ]
    );
    // The same file is recognised and adds nothing.
    let again = call_ok(&app, request(&Value::Null));
    assert!(again["report"]["already_imported"].is_string());
    assert_eq!(again["report"]["accepted"], 0);
    // A file with the same headers in another order reuses the stored mapping.
    let other = preview(&app, "b.xlsx", &product_sheet([3, 1, 0, 2], "Decke"), Some("products"));
    assert_eq!(other["mapping"], mapping);
    assert!(other["report"]["already_imported"].is_null());
    assert_eq!(other["report"]["refused"], json!([]));
    let notes = other["report"]["notes"].as_array().unwrap().iter();
    assert_eq!(notes.filter(|one| one["code"] == "import.rows-amended").count(), 1);
}

#[test]
fn reads_date_cells_as_written() {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    let headers = [
        "Shipment No.",
        "Consignor",
        "Consignee",
        "From",
        "To",
        "Mode",
        "Due date",
    ];
    for (column, header) in (0_u16..).zip(headers) {
        sheet.write_string(0, column, header).unwrap();
    }
    for (column, text) in (0_u16..).zip(["0042", "Maker", "Shop", "China", "Germany", "Rail"]) {
        sheet.write_string(1, column, text).unwrap();
    }
    let day = Format::new().set_num_format("yyyy-mm-dd");
    let due = ExcelDateTime::from_ymd(2026, 12, 24).unwrap();
    sheet.write_datetime_with_format(1, 6, &due, &day).unwrap();
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let previewed = preview(&app, "s.xlsx", &book.save_to_buffer().unwrap(), Some("shipments"));
    assert_eq!(
        json!([previewed["report"]["refused"], previewed["report"]["doubtful"]]),
        json!([[], []])
    );
    assert_eq!(import(&app, &previewed, json!([]))["report"]["accepted"], 1);
    let row = list_table(&app, "shipments", "all")["rows"][0].clone();
    assert_eq!(row["number"], "0042");
    assert!(row["due"].as_str().unwrap().starts_with("2026-12-24"), "{row}");
}

#[test]
fn rejects_truncated_sheet_as_damaged() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let whole = product_sheet([0, 1, 2, 3], "Laken");
    for length in [30, whole.len() / 2, whole.len() - 30] {
        let cut = STANDARD.encode(&whole[..length]);
        let call =
            json!({ "call": "import-preview", "name": "x.xlsx", "file": cut, "as": "products", "mapping": null });
        assert_eq!(call_error_code(&app, call), "import.damaged", "{length} bytes");
    }
}
