//! Tests importing ambiguous cells (decimal marks, missing years, modes, stops) and the messages about them.

use super::file_types::{preview_notes, preview_request};
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use chrono::{TimeDelta, Utc};
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook};
use serde_json::{Value, json};

const CHINESE_HEADERS: &str = "业务编号;发货人;收货人;起运地;目的地";
const GERMAN_HEADERS: &str = "Sendungsnummer;Absender;Empfänger;Von;Nach";

fn preview_in_english(app: &App, file: impl AsRef<[u8]>, mut options: Value) -> Value {
    options["language"] = json!("en");
    call_ok(app, preview_request(file.as_ref(), &options))
}

fn by_rail() -> Value {
    json!({ "formats": { "mode": "rail" } })
}

fn shipments_csv(headers: &str, more: &str, rows: &[&str]) -> String {
    let rows = rows
        .iter()
        .enumerate()
        .map(|(i, row)| format!("S{i};Maker;Shop;西安;Duisburg;{row}\n"));
    format!("{headers};{more}\n{}", rows.collect::<String>())
}

/// Converts CSV to a workbook of text cells.
fn csv_to_workbook(csv: &str) -> Vec<u8> {
    let mut book = Workbook::new();
    let rows = csv.lines().map(|line| line.split(';'));
    book.add_worksheet().write_row_matrix(0, 0, rows).unwrap();
    book.save_to_buffer().unwrap()
}

/// The previewed values of a field.
fn previewed_column(seen: &Value, field: &str) -> String {
    let rows = seen["values"]["rows"].as_array().unwrap().iter();
    let texts: Vec<&str> = rows
        .map(|row| row["values"][field]["value"].as_str().unwrap_or("-"))
        .collect();
    texts.join(" ")
}

fn shipment_details(app: &App, number: &str) -> Value {
    let subject = format!("shipment:{}:{number}", app.workspace().unwrap().identity().party);
    call_ok(app, json!({ "call": "open", "subject": subject }))["amendment"]["body"]["details"].take()
}

fn describe_legs(app: &App, number: &str) -> String {
    let leg = |leg: &Value| format!("{} {}", leg["mode"], leg["to"]["name"]).replace('"', "");
    let legs: Vec<String> = shipment_details(app, number)["legs"]
        .as_array()
        .unwrap()
        .iter()
        .map(leg)
        .collect();
    legs.join(", ")
}

#[test]
fn header_language_alone_does_not_decide_column_format() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (headers, more) in [
        (CHINESE_HEADERS, "运输方式;毛重(kg);件数"),
        (GERMAN_HEADERS, "Transportart;Gewicht;Kolli"),
    ] {
        let file = csv_to_workbook(&shipments_csv(headers, more, &["rail;18.500;1,200", "rail;9.250;100"]));
        let seen = preview_in_english(&app, &file, json!({}));
        assert_eq!(seen["questions"][0]["example"], "18.500");
        assert_eq!(
            (previewed_column(&seen, "weight"), &seen["report"]["accepted"]),
            ("- -".to_owned(), &json!(2))
        );
        assert_eq!(seen["report"]["doubtful"][0]["code"], "import.number-ambiguous");
        let seen = preview_in_english(&app, &file, json!({ "formats": { "weight": "comma" } }));
        assert_eq!(previewed_column(&seen, "weight"), "18500 9250");
    }
    for (headers, date, read) in [
        (CHINESE_HEADERS, "25.03.27", "-"),
        (GERMAN_HEADERS, "3/4/2027", "-"),
        (GERMAN_HEADERS, "25.03.27", "2027-03-25"),
    ] {
        let seen = preview_in_english(&app, shipments_csv(headers, "ETD", &[date]), by_rail());
        assert_eq!(previewed_column(&seen, "departs"), read, "{date}");
    }
}

#[test]
fn missing_year_comes_from_row_file_or_today() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let rows = [
        "2020-12-14;1月1日",
        "12月18日;1月5日",
        "18 Dec;Jan 5th",
        "18.12.;5.1.",
        "12/20;2024-01-07",
        "2024-03-10;1 Mar",
        "2026-02-01;29 Feb",
    ];
    let seen = preview_in_english(&app, shipments_csv(CHINESE_HEADERS, "ETD;ETA", &rows), by_rail());
    assert_eq!(
        previewed_column(&seen, "departs"),
        "2020-12-14 2020-12-18 2020-12-18 2023-12-18 2023-12-20 2024-03-10 2026-02-01"
    );
    assert_eq!(
        previewed_column(&seen, "eta"),
        "2021-01-01 2021-01-05 2021-01-05 2024-01-05 2024-01-07 2024-03-01 -"
    );
    let warnings = seen["report"]["doubtful"].as_array().unwrap().iter();
    let codes: Vec<&Value> = warnings.map(|warning| &warning["code"]).collect();
    assert_eq!(
        json!(codes),
        json!(["import.due-before-departure", "import.not-a-date"])
    );
    assert_eq!(
        preview_notes(&seen)
            .iter()
            .filter(|note| note.starts_with("year-assumed"))
            .count(),
        2
    );
    let reason = seen["report"]["notes"][0]["reason"].as_str().unwrap();
    assert!(
        reason.contains("“ETD”") && reason.contains("12月18日 → 2020-12-18"),
        "{reason}"
    );

    let days = [-100, 170, 200].map(|days| Utc::now().date_naive() + TimeDelta::days(days));
    let [past, soon, later] = days.map(|day| day.format("%d %b").to_string());
    let file = shipments_csv(
        CHINESE_HEADERS,
        "ETD;ETA",
        &[&format!("{past};"), &format!("{soon};{later}")],
    );
    let seen = preview_in_english(&app, file, by_rail());
    assert_eq!(previewed_column(&seen, "departs"), format!("{} {}", days[0], days[1]));
    assert_eq!(previewed_column(&seen, "eta"), format!("- {}", days[2]));

    let seen = preview_in_english(
        &app,
        shipments_csv(CHINESE_HEADERS, "ETD", &["2020-03-01", "3/4"]),
        json!({}),
    );
    assert_eq!(seen["questions"][0]["readings"][0][1]["value"], "2020-04-03");
}

#[test]
fn default_mode_applies_only_to_new_rows_without_one() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv(CHINESE_HEADERS, "Mode", &["", "air", "TBA"]);
    let seen = preview_in_english(&app, &file, json!({}));
    assert_eq!(previewed_column(&seen, "mode"), "air");
    assert_eq!(seen["report"]["tally"], json!({ "imported": 1, "waiting": 2 }));
    let start = json!({ "call": "import-start", "import": seen["import"], "mended": [] });
    assert_eq!(call_error_code(&app, start), "import.format-open");
    assert_eq!(seen["questions"].as_array().unwrap().len(), 1);
    let seen = preview_in_english(&app, &file, json!({ "formats": { "mode": "rail" } }));
    assert_eq!(
        json!([seen["questions"][0]["chosen"], seen["report"]["doubtful"]]),
        json!(["rail", []])
    );
    assert_eq!(import(&app, &seen, json!([]))["report"], seen["report"]);
    assert_eq!(preview_in_english(&app, &file, json!({}))["questions"], Value::Null);
    let longer = shipments_csv(CHINESE_HEADERS, "Mode", &["", "", "", ""]);
    import(
        &app,
        &preview_in_english(&app, longer, json!({ "formats": { "mode": "sea" } })),
        json!([]),
    );
    assert_eq!(
        ["S0", "S1", "S3"].map(|number| describe_legs(&app, number)),
        ["rail Duisburg", "air Duisburg", "vessel Duisburg"]
    );
    let unknown = preview_request(file.as_bytes(), &json!({ "formats": { "mode": "dmy" } }));
    assert_eq!(call_error_code(&app, unknown), "import.mode-unknown");
}

#[test]
fn a_border_column_makes_stops_that_a_later_file_can_change() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let import_rows = |rows: &[&str]| {
        let seen = preview_in_english(
            &app,
            shipments_csv(CHINESE_HEADERS, "口岸 Border;Mode;ETD;客户 Customer;备注 Remarks", rows),
            json!({}),
        );
        assert_eq!(import(&app, &seen, json!([]))["report"]["refused"], json!([]));
        seen
    };
    let seen = import_rows(&[
        "Khorgos/Brest, Belarus;rail;2027-03-15;Longwei;急",
        "蔡家坡;rail",
        "杜伊斯堡;rail",
        "蔡家坡;rail",
    ]);
    assert_eq!(
        [previewed_column(&seen, "customer"), previewed_column(&seen, "remarks")],
        ["Longwei - - -", "急 - - -"]
    );
    assert_eq!(preview_notes(&seen), ["place-unknown=蔡家坡"]);
    assert_eq!(
        describe_legs(&app, "S0"),
        "rail Khorgos, rail Brest, Belarus, rail Duisburg"
    );
    assert_eq!(shipment_details(&app, "S0")["legs"][1]["to"]["locode"], "BYBQT");
    assert_eq!(describe_legs(&app, "S2"), "rail Duisburg");
    let seen = import_rows(&["满洲里;rail", ";road", "Dostyk;rail", "蔡家坡;rail"]);
    assert_eq!(seen["values"]["unchanged"], 1);
    assert_eq!(
        ["S0", "S1", "S2"].map(|number| describe_legs(&app, number)),
        [
            "rail 满洲里, rail Duisburg",
            "truck 蔡家坡, truck Duisburg",
            "rail Dostyk, rail Duisburg"
        ]
    );
    assert_eq!(
        shipment_details(&app, "S0")["legs"][0]["departs"],
        "2027-03-15T15:59:59.999Z"
    );
}

#[test]
fn material_is_appended_to_description() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview_in_english(
        &app,
        "货号,品名,单位,规格,材质\nA,台灯,个,40cm,铝+玻璃\nB,壁灯,个,,铝\n",
        json!({}),
    );
    assert_eq!(previewed_column(&seen, "description"), "40cm; 铝+玻璃 铝");
}

#[test]
fn specific_messages_use_stable_error_codes() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "SKU,Name,Unit,Net weight\nA,Cup,pcs,-5\nB,Jug,CTN,\nA,Pot,pcs,\n";
    let seen = preview_in_english(&app, file, json!({}));
    for (path, code, part) in [
        ("/doubtful/0", "import.negative", "above zero"),
        ("/refused/0", "import.unit-unknown", "unit of their contents"),
        ("/refused/1", "shared.already-exists", "Row 2 has the number “A”"),
    ] {
        let problem = seen["report"].pointer(path).unwrap();
        assert_eq!(problem["code"], code);
        assert!(problem["reason"].as_str().unwrap().contains(part), "{problem}");
    }
}

#[test]
fn a_date_cell_is_shown_as_a_date() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut book = Workbook::new();
    let cells = book.add_worksheet();
    let text = shipments_csv(CHINESE_HEADERS, "ETD;ETA", &[";"]);
    cells
        .write_row_matrix(0, 0, text.lines().map(|line| line.split(';')))
        .unwrap();
    let format = Format::new().set_num_format("yyyy-mm-dd");
    for (column, date) in [(5, "2026-12-14"), (6, "2027-01-05T08:30:00")] {
        cells
            .write_datetime_with_format(1, column, ExcelDateTime::parse_from_str(date).unwrap(), &format)
            .unwrap();
    }
    let seen = preview_in_english(&app, book.save_to_buffer().unwrap(), by_rail());
    assert_eq!(
        json!([seen["sample"][0][5], seen["sample"][0][6]]),
        json!(["2026-12-14", "2027-01-05 08:30:00"])
    );
    assert_eq!(
        seen["values"]["rows"][0]["values"]["eta"]["value"]["time"],
        "2027-01-05T07:30:00.000Z"
    );
}
