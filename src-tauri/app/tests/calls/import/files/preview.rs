//! Tests the import preview: values, format questions, conflicts, skipped rows and templates.

use super::file_types::{preview_notes, preview_request, read_fixture};
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, sign};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use calamine::{Reader as _, Xlsx};
use rust_xlsxwriter::Workbook;
use serde_json::{Value, json};

pub(crate) fn preview_with(app: &App, file: impl AsRef<[u8]>, options: Value) -> Value {
    call_ok(app, preview_request(file.as_ref(), &options))
}

/// Imports, and returns the preview.
pub(crate) fn import_with(app: &App, file: impl AsRef<[u8]>, options: Value) -> Value {
    let seen = preview_with(app, file, options);
    assert_eq!(import(app, &seen, json!([]))["report"], seen["report"]);
    seen
}

pub(crate) fn initial_amendment(app: &App, kind: &str, number: &str) -> Value {
    let subject = format!("{kind}:{}:{number}", app.workspace().unwrap().identity().party);
    call_ok(app, json!({ "call": "open", "subject": subject }))["amendment"].take()
}

pub(crate) fn preview_counts(seen: &Value) -> [u64; 4] {
    ["new", "changed", "unchanged", "conflicts"].map(|name| seen["values"][name].as_u64().unwrap())
}

pub(crate) fn shipments_csv(rest: &str, rows: &[&str]) -> String {
    let rows = rows
        .iter()
        .enumerate()
        .map(|(i, row)| format!("S{i};Maker;Shop;CNSHG;DEHAM;sea;{row}\n"));
    format!(
        "Shipment;Shipper;Consignee;From;To;Mode;{rest}\n{}",
        rows.collect::<String>()
    )
}

#[test]
fn preview_shows_parsed_values() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv(
        "ETD;Weight (t);Container",
        &["15 Mar 2027 20:30;1,5;tstu 100001-9", ";;TSTU1000010"],
    );
    let seen = preview_with(&app, &file, json!({}));
    assert_eq!(preview_counts(&seen), [1, 0, 0, 0]);
    let values = &seen["values"]["rows"][0]["values"];
    assert_eq!(values["weight"], json!({ "type": "mass", "value": "1500" }));
    assert_eq!(values["container"]["value"], "TSTU1000019");
    assert_eq!(
        values["departs"]["value"],
        json!({ "time": "2027-03-15T12:30:00.000Z", "zone": "+08:00" })
    );
    let consignee = &values["consignee"]["value"];
    assert_eq!(
        json!([consignee["name"]["en"], consignee["country"]]),
        json!(["Shop", "DE"])
    );
    let corrections = json!([{ "row": 3, "field": "container", "value": "TSTU1000024" }]);
    let seen = preview_with(&app, &file, json!({ "corrections": corrections }));
    assert_eq!(seen["values"]["rows"][1]["values"]["container"]["value"], "TSTU1000024");
}

#[test]
fn ambiguous_column_raises_question_and_omits_its_values() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv("Sailing date;Gross weight", &["3/4/2027;1,250", "5/6/2027;900"]);
    let seen = preview_with(&app, &file, json!({ "language": "en" }));
    assert_eq!(seen["report"]["accepted"], 2);
    let day = |text: &str| json!({ "type": "day", "value": text });
    let number = |text: &str| json!({ "type": "number", "value": text });
    assert_eq!(
        seen["questions"],
        json!([
            { "field": "weight", "column": "Gross weight", "example": "1,250", "readings": [["point", number("1250")], ["comma", number("1.25")]], "chosen": null },
            { "field": "departs", "column": "Sailing date", "example": "3/4/2027", "readings": [["dmy", day("2027-04-03")], ["mdy", day("2027-03-04")]], "chosen": null },
        ])
    );
    // Without an answer the rows are imported without these values, as scripts for the first release expect.
    assert_eq!(seen["report"]["refused"], json!([]));
    let mut warnings = seen["report"]["doubtful"].as_array().unwrap().iter();
    let reason = warnings.find(|one| one["field"] == "departs").unwrap()["reason"]
        .as_str()
        .unwrap();
    assert!(
        ["Sailing date", "3/4/2027", "--date-order departs=mdy"]
            .iter()
            .all(|part| reason.contains(part)),
        "{reason}"
    );
    let seen = import_with(&app, &file, json!({ "formats": { "dates": "mdy", "weight": "comma" } }));
    assert_eq!(
        json!([
            seen["report"]["accepted"],
            seen["report"]["doubtful"],
            seen["questions"][1]["chosen"]
        ]),
        json!([2, [], "mdy"])
    );
    assert_eq!(seen["values"]["rows"][0]["values"]["weight"]["value"], "1.25");
    assert_eq!(seen["values"]["rows"][1]["values"]["departs"], day("2027-05-06"));
    // A global format does not override a column whose data proves the opposite.
    let proven = shipments_csv("ETD", &["", "", "3/4/2027", "25/4/2027"]);
    let seen = preview_with(&app, proven, json!({ "formats": { "dates": "mdy" } }));
    assert_eq!(seen["values"]["rows"][0]["values"]["departs"], day("2027-04-03"));
    let unknown = preview_request(file.as_bytes(), &json!({ "formats": { "dates": "us" } }));
    assert_eq!(call_error_code(&app, unknown), "import.no-such-format");
}

#[test]
fn an_ambiguous_number_holds_the_file_until_it_is_answered() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "SKU;Name;Unit;Net weight\nA;Cup;pcs;1,250\n";
    let grams = || initial_amendment(&app, "product", "A")["body"]["details"]["net_grams"].take();
    import_with(&app, "SKU;Name;Unit\nA;Cup;pcs\n", json!({}));
    let start =
        json!({ "call": "import-start", "import": preview_with(&app, file, json!({}))["import"], "mended": [] });
    assert_eq!(app.call(start).unwrap_err()["field"], "options.formats.net_kg");
    assert_eq!(grams(), Value::Null);
    import_with(&app, file, json!({ "formats": { "numbers": "comma" } }));
    assert_eq!(grams(), 1250);
}

#[test]
fn a_changed_eta_does_not_move_the_agreed_date() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let dates = |number: &str| {
        let details = initial_amendment(&app, "shipment", number)["body"]["details"].take();
        ["due", "eta"].map(|name| {
            details[name]
                .as_str()
                .map_or(String::new(), |time| time[5..10].to_owned())
        })
    };
    import_with(
        &app,
        shipments_csv("ETA;Due date", &["2027-04-20;2027-04-20", "2027-04-20;"]),
        json!({}),
    );
    let seen = import_with(
        &app,
        shipments_csv("ETA", &["2027-04-25", "2027-04-20", "2027-04-22"]),
        json!({}),
    );
    assert_eq!(preview_counts(&seen), [1, 1, 1, 0]);
    let change = &seen["values"]["rows"][1]["changes"][0];
    assert_eq!(
        json!([change["field"], change["old"]["value"], change["new"]["value"]]),
        json!(["eta", "2027-04-20", "2027-04-25"])
    );
    assert_eq!(dates("S0"), ["04-20", "04-25"]);
    import_with(
        &app,
        shipments_csv("ETA;Due date", &["2027-04-25;2027-04-28", ";", ";", "2027-04-25;"]),
        json!({}),
    );
    assert_eq!([dates("S0"), dates("S3")], [["04-28", "04-25"], ["", "04-25"]]);
}

#[test]
fn manual_correction_stays_until_overwrite_is_chosen() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = |name: &str, grams: u32| format!("SKU,Name,Unit,Net weight (g)\nA,{name},pcs,{grams}\n");
    let stored = || {
        let details = initial_amendment(&app, "product", "A")["body"]["details"].take();
        json!([details["name"]["en"], details["net_grams"]])
    };
    import_with(&app, file("Cpu", 250), json!({}));
    let mut correction = initial_amendment(&app, "product", "A");
    correction["body"]["details"]["name"]["en"] = json!("Cup");
    sign(&app, correction);
    assert_eq!(
        preview_counts(&import_with(&app, file("Cpu", 255), json!({}))),
        [0, 1, 0, 0]
    );
    for (name, grams) in [("Cap", 260), ("Cpu", 270)] {
        let seen = import_with(&app, file(name, grams), json!({}));
        assert_eq!(preview_counts(&seen), [0, 1, 0, 1]);
        let conflict = &seen["values"]["rows"][0]["changes"][0];
        assert_eq!(
            json!([
                conflict["old"]["value"],
                conflict["new"]["value"],
                conflict["conflict"],
                conflict["applied"]
            ]),
            json!(["Cup", name, true, false])
        );
        assert!(
            preview_notes(&seen)
                .iter()
                .any(|note| note.starts_with("rows-edited=A ("))
        );
        assert_eq!(stored(), json!(["Cup", grams]));
    }
    // An old file does not undo a newer one either.
    assert_eq!(
        preview_counts(&import_with(&app, file("Cpu", 250), json!({}))),
        [0, 0, 1, 1]
    );
    import_with(&app, file("Mug", 270), json!({ "overwrite": [[2, "name.en"]] }));
    assert_eq!(stored(), json!(["Mug", 270]));
    assert_eq!(
        preview_counts(&import_with(&app, file("Tea mug", 270), json!({}))),
        [0, 1, 0, 0]
    );
}

#[test]
fn hidden_rows_are_named_and_imported_only_when_asked_for() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut book = Workbook::new();
    book.add_worksheet()
        .write(0, 0, "Cover")
        .unwrap()
        .set_row_hidden(1)
        .unwrap();
    let rows = [["SKU", "Name", "Unit"], ["A", "Cup", "pcs"], ["B", "Old cup", "pcs"]];
    book.add_worksheet()
        .write_row_matrix(0, 0, rows)
        .unwrap()
        .set_row_hidden(2)
        .unwrap();
    for file in [
        book.save_to_buffer().unwrap(),
        read_fixture("hidden-row.xls"),
        read_fixture("hidden-row.ods"),
    ] {
        let seen = preview_with(&app, &file, json!({}));
        assert!(preview_notes(&seen).contains(&"hidden-rows=3".to_owned()), "{seen}");
        assert_eq!(
            json!([seen["report"]["accepted"], seen["report"]["doubtful"][0]["id"]]),
            json!([1, "B"])
        );
        assert_eq!(
            preview_with(&app, &file, json!({ "hidden_rows": true }))["report"]["accepted"],
            2
        );
    }
}

#[test]
fn footer_rows_are_noted_and_incomplete_rows_still_count() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let read = |rest: &str| {
        let seen = preview_with(
            &app,
            format!("SKU,Name,Unit,Net weight\n,,-,g\nA-1,Cup,pcs,250\n{rest}"),
            json!({}),
        );
        assert_eq!(seen["values"]["rows"][0]["values"]["net_kg"]["value"], "0.25");
        (
            preview_notes(&seen)[1..].join("; "),
            seen["report"]["rows"].as_u64().unwrap(),
        )
    };
    for footer in [
        "制单人：张三,,审核：李四,日期：2027-03-15",
        "Prepared by,Li,Approved by,Wang",
        "All prices are FOB Ningbo",
        "备注：以上重量仅供参考",
    ] {
        assert_eq!(read(footer), ("footer-rows=4".to_owned(), 1), "{footer}");
    }
    assert_eq!(
        read("---,---\n\nMuster GmbH,Köln"),
        ("total-rows=4; footer-rows=6".to_owned(), 1)
    );
    assert_eq!(read("合计,500,PCS"), ("total-rows=4".to_owned(), 1));
    for row in ["1001,Total,pcs", "A-2", "A-2,Jug", "\nA-2,Jug", "NOTE,Note pad,pcs"] {
        assert_eq!(read(row), (String::new(), 2), "{row}");
    }
}

#[test]
fn notes_use_requested_language() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview_with(&app, "SKU,Name,Unit,Shelf\nA,Cup,pcs,2\n", json!({ "language": "de" }));
    assert!(
        seen["report"]["notes"][0]["reason"]
            .as_str()
            .unwrap()
            .starts_with("Spalten")
    );
}

/// A value for each field of the templates.
const TEMPLATE_VALUES: &str = "number=007|name=Cup|name.en=Cup|name.zh=杯|name.de=Tasse|unit=pcs|description=White|gtin=09521000000018|\
    price=1.5|currency=EUR|per_carton=12|net_each=3|gross_each=3.5|size=40x30x20|\
    net_kg=0.25|hs=691110|consignor=Maker|consignee=Shop|from=CNSHG|to=DEHAM|mode=sea|departs=2027-03-15|eta=2027-04-20|\
    due=2027-04-25|goods=Cups|packages=40|weight=900|container=TSTU1000019|seal=0815|bill_of_lading=B1|reference=R1|\
    load=FCL|loading=CNSHG|via=SGSIN|discharge=DEHAM|master_bill=M1|booking=K1|container_type=40HQ|free_days=7|\
    detention_days=5|last_free_day=2027-04-27|demurrage_rate=EUR 85|detention_rate=EUR 40|carrier=Line|conveyance=Star|consignor_country=CN|consignee_country=DE";

#[test]
fn a_filled_template_imports_without_a_remark_in_every_language() {
    let list = include_str!("../../../../../../assets/import/templates.tsv");
    for (place, language, own_name) in [(2, "en", "Cup"), (3, "zh", "杯"), (4, "de", "Tasse")] {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        for kind in ["products", "shipments"] {
            let exported = call_ok(
                &app,
                json!({ "call": "import-template", "as": kind, "language": language }),
            );
            let bytes = STANDARD.decode(exported["content"].as_str().unwrap()).unwrap();
            let mut template = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
            let headers = template.worksheet_range_at(0).unwrap().unwrap().headers().unwrap();
            let mut book = Workbook::new();
            let mut columns = json!({});
            let sheet = book.add_worksheet();
            for (column, header) in (0_u16..).zip(&headers) {
                let mut lines = list.lines().map(|line| line.split('\t').collect::<Vec<_>>());
                let field = lines
                    .find(|cells| cells[0] == kind && cells.get(place) == Some(&header.as_str()))
                    .unwrap()[1];
                let value = TEMPLATE_VALUES
                    .split('|')
                    .find_map(|one| one.strip_prefix(field)?.strip_prefix('='));
                let value = if field == "name" { own_name } else { value.unwrap() };
                sheet.write_column(0, column, [header.as_str(), value]).unwrap();
                columns[header] = json!(if (field, language) == ("name", "zh") {
                    "name.zh"
                } else {
                    field
                });
            }
            let mut seen = import_with(&app, book.save_to_buffer().unwrap(), json!({}));
            if kind == "products" {
                let notes = seen["report"].as_object_mut().unwrap().remove("notes").unwrap();
                assert_eq!(
                    (&notes[0]["code"], &notes[1]),
                    (&json!("import.prices-listed"), &Value::Null)
                );
            }
            assert_eq!(seen["mapping"]["columns"], columns, "{language}");
            let reading = seen["report"].as_object_mut().unwrap().remove("reading").unwrap();
            assert_eq!(reading["new"], headers.len(), "{language} {kind}");
            let clean = json!({ "rows": 1, "accepted": 1, "refused": [], "doubtful": [], "already_imported": null,
                "tally": { "imported": 1 } });
            assert_eq!(seen["report"], clean, "{language} {kind}");
            assert_eq!(list_table(&app, kind, "all")["rows"][0]["number"], "007");
        }
        let names = initial_amendment(&app, "product", "007")["body"]["details"]["name"].take();
        assert_eq!(names, json!({ "en": "Cup", "zh": "杯", "de": "Tasse" }), "{language}");
    }
}

#[test]
fn error_declaration_withdraws_imported_event() {
    let original = read_fixture("e-error-1-original.json");
    let declaration = read_fixture("e-error-2-declaration.json");
    let events = |file: &[u8]| serde_json::from_slice::<Value>(file).unwrap()["epcisBody"]["eventList"][0].take();
    let mut both: Value = serde_json::from_slice(&original).unwrap();
    both["epcisBody"]["eventList"] = json!([events(&original), events(&declaration)]);
    for files in [
        vec![original.clone(), declaration.clone()],
        vec![both.to_string().into_bytes()],
    ] {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let accepted = files.iter().map(|file| {
            import_with(&app, file, json!({}))["report"]["accepted"]
                .as_u64()
                .unwrap()
        });
        assert_eq!(accepted.sum::<u64>(), 2);
        let found = call_ok(&app, json!({ "call": "search", "text": "ObjectEvent", "limit": 5 }));
        let subject = &found["rows"][0]["subject"];
        let detail = call_ok(&app, json!({ "call": "open", "subject": subject }));
        assert_eq!(detail["view"]["declares_error"], true);
        assert_eq!(detail["row"]["status"], "withdrawn");
        let made = call_ok(
            &app,
            json!({ "call": "export", "subject": subject, "record": null, "as": "epcis", "for": "full" }),
        );
        let exported: Value =
            serde_json::from_slice(&STANDARD.decode(made["content"].as_str().unwrap()).unwrap()).unwrap();
        let list = exported["epcisBody"]["eventList"].as_array().unwrap().iter();
        assert_eq!(
            list.map(|event| event.get("errorDeclaration").is_some())
                .collect::<Vec<_>>(),
            [false, true]
        );
        for file in [&original, &declaration] {
            assert_eq!(preview_with(&app, file, json!({}))["report"]["accepted"], 0);
        }
    }
}

#[test]
fn the_shipper_of_all_rows_is_offered_for_the_next_sheet() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = |job: &str| format!("Job No,Mode,Consignee,POL,POD\n{job},FCL,Elbdaune GmbH,Ningbo,Hamburg\n");
    let defaults = json!({ "consignor": "Qiaomu Ltd" });
    import_with(&app, sheet("J-1"), json!({ "defaults": defaults }));
    let next = preview_with(&app, sheet("J-2"), json!({}));
    assert_eq!(next["last_defaults"], defaults);
    assert_eq!(next["report"]["refused"][0]["field"], "consignor");
}
