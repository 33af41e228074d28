//! Tests that hostile or corrupt import files are rejected with an error code, never misread and never crash the
//! process.

use super::run::preview;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::io::Write as _;
use zip::write::SimpleFileOptions;

/// A workbook of one sheet with these XML rows.
fn workbook_with_rows(rows: &str) -> Vec<u8> {
    zip_workbook(rows.as_bytes())
}

fn zip_workbook(rows: &[u8]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    let relations = "http://schemas.openxmlformats.org/package/2006/relationships";
    let sheets = r#"<sheets><sheet name="A" sheetId="1" r:id="rId1"/></sheets>"#;
    let link = |kind: &str, target: &str| {
        let of = format!(r#"<Relationship Id="rId1" Type="{office}/{kind}" Target="{target}"/>"#);
        format!(r#"<Relationships xmlns="{relations}">{of}</Relationships>"#)
    };
    let parts = [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
        (
            "xl/workbook.xml",
            format!(r#"<workbook xmlns="{main}" xmlns:r="{office}">{sheets}</workbook>"#),
        ),
        ("xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/sheet1.xml")),
    ];
    for (name, text) in parts {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.start_file("xl/worksheets/sheet1.xml", SimpleFileOptions::default())
        .unwrap();
    let start = format!(r#"<worksheet xmlns="{main}"><sheetData>"#);
    for part in [start.as_bytes(), rows, b"</sheetData></worksheet>"] {
        zip.write_all(part).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn preview_call(file: &[u8]) -> Value {
    json!({ "call": "import-preview", "name": "a", "file": STANDARD.encode(file), "as": "products", "mapping": null })
}

const HEADER_ROW_XML: &str = r#"<row r="2"><c r="B2" t="str"><v>SKU</v></c><c r="C2" t="str"><v>Name</v></c><c r="D2" t="str"><v>Unit</v></c></row>"#;

#[test]
fn rejects_out_of_range_cells_and_reads_last_row() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let cell = |row: &str, at: &str| {
        let cell = format!(r#"<row r="{row}"><c r="{at}" t="str"><v>x</v></c></row>"#);
        workbook_with_rows(&format!("{HEADER_ROW_XML}{cell}"))
    };
    for (row, at, code) in [
        ("1048576", "XFD1048576", "import.too-wide"),
        ("4294967295", "A4294967295", "import.no-such-cell"),
        ("4294967295", "A1", "import.no-such-cell"),
        ("3", "ZZZZZZZZZZ99999999999", "import.no-such-cell"),
        ("3", "A99999999999999999999999", "import.no-such-cell"),
    ] {
        assert_eq!(call_error_code(&app, preview_call(&cell(row, at))), code, "{at}");
    }
    let row = r#"<row r="1048576"><c r="B1048576" t="str"><v>A-1</v></c><c r="C1048576" t="str"><v>x</v></c><c r="D1048576" t="str"><v>pcs</v></c></row>"#;
    let previewed = call_ok(
        &app,
        preview_call(&workbook_with_rows(&format!("{HEADER_ROW_XML}{row}"))),
    );
    assert_eq!(previewed["columns"], json!(["SKU", "Name", "Unit"]));
    assert_eq!(previewed["report"]["accepted"], 1, "{}", previewed["report"]);
}

/// Mutates and truncates the sheet and its archive; every result must be a table or an `import.` error.
#[test]
fn corrupt_sheets_fail_with_import_errors() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let row = r#"<row r="3"><c r="B3" t="inlineStr"><is><t>A-1</t></is></c><c r="C3"><v>1.5</v></c><c r="D3" t="b"><v>1</v></c></row>"#;
    let sheet = format!("{HEADER_ROW_XML}{row}").into_bytes();
    let whole = workbook_with_rows(std::str::from_utf8(&sheet).unwrap());
    assert!(app.call(preview_call(&whole)).is_ok());
    let mut seed = 20_261_121_u32;
    let mut random_below = move |below: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % below
    };
    let mut refusals = std::collections::BTreeSet::new();
    let mut try_import = |file: &[u8]| {
        if let Err(error) = app.call(preview_call(file)) {
            let code = error["code"].as_str().unwrap().to_owned();
            assert!(code.starts_with("import."), "{error}");
            refusals.insert(code);
        }
    };
    for _ in 0..300 {
        let mut bytes = sheet.clone();
        let at = random_below(bytes.len());
        match random_below(3) {
            0 => bytes[at] = b"0123456789ABCZaz<>/&\"' =:\0\xff"[random_below(27)],
            1 => bytes.truncate(at),
            _ => {
                let copy = bytes[at..(at + 12).min(bytes.len())].to_vec();
                bytes.splice(at..at, copy);
            }
        }
        try_import(&zip_workbook(&bytes));
        let mut file = whole.clone();
        let at = random_below(file.len());
        if random_below(2) == 0 {
            file[at] ^= 1 << random_below(8);
        } else {
            file.truncate(at.max(4));
        }
        if file.starts_with(b"PK") {
            try_import(&file);
        }
    }
    println!("{refusals:?}");
    assert!(refusals.contains("import.damaged"));
}

#[test]
fn one_undecodable_byte_puts_the_whole_file_in_doubt() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut file = "SKU,Name,Unit\nA-1,被套,件\nA-2,枕?套,件\nA-3,床单,件\n"
        .as_bytes()
        .to_vec();
    let at = file.iter().position(|byte| *byte == b'?').unwrap();
    file[at] = 0xff;
    let refusal = |options: Value| {
        app.call(super::file_types::preview_request(&file, &options))
            .unwrap_err()
    };
    assert_eq!(refusal(json!({}))["code"], "import.encoding-unsure");
    let as_utf8 = refusal(json!({ "encoding": "utf-8" }));
    assert_eq!([&as_utf8["code"], &as_utf8["values"]["line"]], ["import.encoding", "3"]);
}

#[test]
fn reports_line_numbers_and_unclosed_quotes() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for end in ["\n", "\r\n", "\r"] {
        let file = "SKU,Name,Unit|A-1,x,pcs|||A-2,\"two|lines\",pcs|A-3,,pcs|".replace('|', end);
        let previewed = preview(&app, "a.csv", file.as_bytes(), Some("products"));
        // A two-line cell becomes one line; the row after it has no name.
        let rows = previewed["report"]["refused"].as_array().unwrap();
        let rows: Vec<&Value> = rows.iter().map(|one| &one["row"]).collect();
        assert_eq!(rows, [7], "{end:?}");
        assert_eq!(previewed["report"]["accepted"], 2);
    }
    for rows in ["A-1,\"x,pcs\nA-2,y,pcs\n", "A-1,\"x,pcs\nA-2,\"y\",pcs\n"] {
        let file = format!("SKU,Name,Unit\n\n{rows}");
        let answer = app.call(preview_call(file.as_bytes())).unwrap_err();
        assert_eq!(answer["values"]["value"], "3", "{answer}");
        assert_eq!(answer["code"], "import.quote-open");
    }
}

#[test]
fn rejects_scientific_notation_but_accepts_codes_with_e() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "SKU,Name,Unit\n12E5,x,pcs\n9.50601E+12,y,pcs\n";
    let previewed = preview(&app, "a.csv", file.as_bytes(), Some("products"));
    assert_eq!(previewed["report"]["accepted"], 1);
    let fault = &previewed["report"]["refused"][0];
    assert_eq!(
        (&fault["row"], &fault["code"]),
        (&json!(3), &json!("import.code-scientific"))
    );
}

fn epcis_document(actions: &[&str]) -> Vec<u8> {
    let event = |(i, action): (usize, &&str)| {
        json!({
            "type": "ObjectEvent", "action": action, "eventTime": format!("2026-01-05T12:00:0{i}+08:00"),
            "eventTimeZoneOffset": "+08:00", "epcList": ["https://id.gs1.org/01/04012345111118/21/9"],
        })
    };
    let events: Vec<Value> = actions.iter().enumerate().map(event).collect();
    json!({
        "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"], "type": "EPCISDocument",
        "schemaVersion": "2.0", "creationDate": "2026-01-06T00:00:00Z", "epcisBody": { "eventList": events },
    })
    .to_string()
    .into_bytes()
}

#[test]
fn reports_invalid_event_and_accepts_corrected_document() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let previewed = preview(&app, "a.json", &epcis_document(&["ADD", "PUT", "OBSERVE"]), None);
    let report = &previewed["report"];
    // A document is imported whole or not at all, as the first error reports.
    assert_eq!((&report["rows"], &report["accepted"]), (&json!(3), &json!(0)));
    let [whole, fault] = report["refused"].as_array().unwrap().as_slice() else {
        panic!("{report}");
    };
    assert_eq!(
        (&whole["row"], &whole["code"], &whole["value"]),
        (&json!(0), &json!("import.epcis.whole"), &json!("2"))
    );
    assert_eq!(
        json!([fault["row"], fault["field"], fault["value"], fault["code"]]),
        json!([2, "/action", "PUT", "import.epcis.action"])
    );
    let reason = fault["reason"].as_str().unwrap();
    assert!(
        ["/action", "PUT", "OBSERVE"].iter().all(|part| reason.contains(part)),
        "{reason}"
    );
    let corrected = preview(&app, "b.json", &epcis_document(&["ADD", "DELETE", "OBSERVE"]), None);
    assert_eq!(corrected["report"]["accepted"], 3);
}

#[test]
fn document_level_errors_have_readable_reasons() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let good = String::from_utf8(epcis_document(&["ADD"])).unwrap();
    for (file, code) in [
        (good.replace("@context", "context"), "import.epcis.member"),
        ("[]".to_owned(), "import.epcis.object"),
        (good.replacen('{', "{\"type\":\"x\",", 1), "import.epcis.unique-name"),
        (good.replace("2026-01-06T00:00:00Z", "today"), "import.epcis.date-time"),
    ] {
        let previewed = preview(&app, "a.json", file.as_bytes(), Some("epcis"));
        let report = &previewed["report"];
        assert_eq!(report["accepted"], 0);
        let fault = &report["refused"][0];
        assert_eq!(fault["code"], code, "{report}");
        let reason = fault["reason"].as_str().unwrap();
        assert!(reason.len() > 40 && !reason.contains(['{', '_']), "{reason}");
    }
}

#[test]
fn oversized_documents_are_refused_without_questions_about_their_rows() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let shop_header = "Name,Financial Status,Fulfillment Status,Currency,Created at,Lineitem quantity,Lineitem name,\
        Lineitem price,Lineitem sku,Shipping Country,Shipping Name,Shipping Address1,Shipping City,Shipping Zip,\
        Shipping,Total";
    for (kind, header, row, count) in [
        (
            "orders",
            "Order number,Customer,Product,Quantity",
            "SO-1,Weber GmbH,S{},1",
            1_001,
        ),
        (
            "shop-orders",
            shop_header,
            "#1001,paid,unfulfilled,EUR,2025-12-20,1,Cup,2.00,S{},DE,Anna Weber,Weg 1,Berlin,10115,0.00,2002.00",
            1_001,
        ),
        ("partners", "Name,Country,Contact", "Weber GmbH,DE,Anna {}", 30),
    ] {
        let rows = Vec::from_iter((0..count).map(|index: u32| row.replace("{}", &index.to_string())));
        let text = format!("{header}\n{}", rows.join("\n"));
        let report = &preview(&app, "a.csv", text.as_bytes(), Some(kind))["report"];
        assert_eq!(report["accepted"], 0, "{kind}");
        assert_eq!(report["refused"][0]["code"], "shared.list-length", "{kind}");
        assert!(!report["questions"].to_string().contains("product:"), "{kind}");
    }
}
