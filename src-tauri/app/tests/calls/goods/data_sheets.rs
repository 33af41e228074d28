//! Tests data sheets: what they take, what a passport shows of them, and their exports.

use super::passport::{file_data, make_lots, solo_firm};
use crate::testing::TestFolder;
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use base::convert::{decode_base64, encode_base64};
use serde_json::{Map, Value, json};
use std::io::Read as _;
use test_support::has_word;

/// What every restricted text and number of [`battery`] contains.
const RESTRICTED: [&str; 2] = ["secret", "7.654321"];

fn sheet(firm: &Machine, subject: &str, serial: Option<&str>) -> Value {
    firm.call(json!({ "call": "data-sheet", "subject": subject, "serial": serial, "language": "en" }))
}

fn lines(sheet: &Value) -> impl Iterator<Item = &Value> {
    let sections = sheet["sections"].as_array().unwrap().iter();
    sections.flat_map(|section| section["lines"].as_array().unwrap())
}

/// The value that counts.
pub(crate) fn value(firm: &Machine, subject: &str, serial: Option<&str>, key: &str) -> Value {
    let sheet = sheet(firm, subject, serial);
    let line = lines(&sheet).find(|line| line["attribute"]["key"] == key);
    line.map_or(Value::Null, |line| {
        line[if line["value"].is_null() { "inherited" } else { "value" }].clone()
    })
}

fn request(subject: &str, serial: Option<&str>, change: &Value) -> Value {
    json!({ "call": "data-sheet-save", "subject": subject, "serial": serial, "change": change, "language": "en" })
}

pub(crate) fn save(firm: &Machine, subject: &str, serial: Option<&str>, change: &Value) {
    firm.call(request(subject, serial, change));
}

fn import(firm: &Machine, subject: &str, file: &[u8]) -> Result<Value, Value> {
    let request =
        json!({ "call": "data-sheet-import", "subject": subject, "file": encode_base64(file), "language": "en" });
    firm.app().call(request)
}

fn example(attribute: &Value, is_public: bool) -> String {
    let (text, number) = if is_public {
        ("open", "12")
    } else {
        (RESTRICTED[0], RESTRICTED[1])
    };
    match attribute["type"].as_str().unwrap() {
        "number" => number.to_owned(),
        "day" => "2026-03-04".to_owned(),
        "url" => format!("https://cells.example/{text}"),
        "mail" => format!("{text}@cells.example"),
        "cas" => "7439-93-2".to_owned(),
        "choice" => attribute["choices"][0]["label"]["de"].as_str().unwrap().to_owned(),
        "list" => {
            let columns = attribute["columns"].as_array().unwrap().iter();
            Vec::from_iter(columns.map(|column| example(column, is_public))).join(";")
        }
        _ => text.to_owned(),
    }
}

/// A firm with the product `B` and its lot `L` of the batteries `S1` to `S3`, and an empty battery sheet.
fn empty_battery() -> Machine {
    let firm = solo_firm();
    let defined = json!({ "number": "B", "name": { "en": "Battery" }, "unit": "H87", "hs": "850760" });
    firm.sign("supply-chain.product-defined.1", defined, json!({}));
    let made = json!({ "number": "L", "product": firm.subject("product", "B"), "quantity": pieces(3), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": "2026-03-01T08:00:00.000Z", "zone": "+08:00" } });
    firm.sign("supply-chain.lot-made.1", made, json!({}));
    firm.call(json!({ "call": "serials-issue", "subject": "L", "source": { "text": "S1\nS2\nS3" } }));
    save(&firm, "B", None, &json!({ "template": "battery" }));
    firm
}

/// The same with a value in every row.
fn battery() -> Machine {
    let firm = empty_battery();
    let empty = sheet(&firm, "B", None);
    let values = Map::from_iter(lines(&empty).map(|line| {
        let attribute = &line["attribute"];
        let value = example(attribute, attribute["is_public"] == true);
        (attribute["key"].as_str().unwrap().to_owned(), json!(value))
    }));
    save(&firm, "B", None, &json!({ "values": values }));
    firm
}

fn unzipped(file: &Value) -> Vec<(String, String)> {
    let bytes = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(bytes)).unwrap();
    let read = |at| {
        let mut entry = archive.by_index(at).ok()?;
        let mut text = String::new();
        entry.read_to_string(&mut text).unwrap();
        Some((entry.name().unwrap().into_owned(), text))
    };
    (0..).map_while(read).collect()
}

#[test]
fn a_units_value_comes_before_its_lots_and_its_products() {
    let firm = empty_battery();
    for (subject, serial, mass) in [("B", None, "2.9"), ("L", None, "2,8 kg"), ("L", Some("S2"), "2.75")] {
        save(&firm, subject, serial, &json!({ "values": { "mass": mass } }));
    }
    let masses =
        || [("B", None), ("L", Some("S1")), ("L", Some("S2"))].map(|(of, serial)| value(&firm, of, serial, "mass"));
    assert_eq!(masses(), ["2.9", "2.8", "2.75"]);
    save(&firm, "L", None, &json!({ "values": { "mass": "" } }));
    assert_eq!(masses(), ["2.9", "2.9", "2.75"]);
    assert!(!has_word(&file_data(&firm, "L"), "2.8"));

    let mut german = request("B", None, &json!({ "values": { "mass": "3,125", "cycles": "1.500" } }));
    german["language"] = json!("de");
    firm.call(german);
    assert_eq!(
        ["mass", "cycles"].map(|key| value(&firm, "B", None, key)),
        ["3.125", "1500"]
    );
}

#[test]
fn a_wrong_value_is_refused_at_its_row() {
    let firm = empty_battery();
    for (key, text, code) in [
        ("mass", "6 lb", "number"),
        ("efficiency", "0.95", "range"),
        ("mass", "-1", "negative"),
        ("efficiency", "101", "range"),
        ("category", "toy", "choice"),
        ("in_service", "03/04/2026", "day"),
        ("declaration", "javascript:alert(1)", "url"),
        ("materials", "Cathode; Lithium", "columns"),
        ("materials", "Cathode; Lithium; 7439-93-3; 20; yes", "cas"),
        ("colour", "red", "unknown"),
    ] {
        let error = firm
            .app()
            .call(request("B", None, &json!({ "values": { key: text } })))
            .unwrap_err();
        assert_eq!(
            [&error["code"], &error["field"]],
            [&json!(format!("data-sheet.{code}")), &json!(key)]
        );
    }
    let of_stranger = request("L", Some("S4"), &json!({ "values": { "mass": "1" } }));
    assert_eq!(firm.app().call(of_stranger).unwrap_err()["code"], "data-sheet.serial");
}

#[test]
fn no_restricted_value_is_in_any_public_file() {
    let firm = battery();
    let row = json!({ "key": "own-1", "label": { "en": "secret recipe" }, "type": "text" });
    save(
        &firm,
        "B",
        None,
        &json!({ "rows": [row], "values": { "own-1": "secret" } }),
    );
    save(
        &firm,
        "L",
        Some("S2"),
        &json!({ "values": { "mass": "2.7531", "charge": "17.654321" } }),
    );
    let site = firm.call(json!({ "call": "passport-publish", "subject": "L", "base_url": "https://cells.example" }));
    let mut files = unzipped(&site["archive"]);
    assert!(
        files
            .iter()
            .any(|(name, text)| name.contains("/sheets/") && text.contains("2.7531"))
    );
    let lot = firm.subject("lot", "L");
    for request in [
        json!({ "call": "passport-file", "subject": "B" }),
        json!({ "call": "passport-file", "subject": "L", "serial": "S2" }),
        json!({ "call": "export", "subject": lot, "record": null, "as": "evidence", "for": "public" }),
    ] {
        let content = decode_base64(firm.call(request.clone())["content"].as_str().unwrap(), "").unwrap();
        let text = String::from_utf8(content).unwrap();
        assert!(text.contains("cells.example/open"), "{request}");
        files.push((request.to_string(), text));
    }
    for (name, text) in files {
        // The verifier's own script has the word.
        let data = text.split(r#"<script type="module">"#).next().unwrap();
        assert!(RESTRICTED.iter().all(|marker| !data.contains(marker)), "{name}");
    }
}

#[test]
fn a_row_that_is_no_longer_public_leaves_the_passports_of_its_lots() {
    let firm = solo_firm();
    make_lots(&firm, &["L"]);
    let rows = |is_public: bool| json!({ "rows": [{ "key": "own-1", "label": { "en": "Dye" }, "type": "text", "is_public": is_public }] });
    save(&firm, "P", None, &rows(true));
    save(&firm, "L", None, &json!({ "values": { "own-1": "Indigo" } }));
    assert!(file_data(&firm, "L").contains("Indigo"));
    save(&firm, "P", None, &rows(false));
    assert!(!file_data(&firm, "L").contains("Indigo"));
    assert_eq!(value(&firm, "L", None, "own-1"), "Indigo");
}

#[test]
fn a_spreadsheet_is_taken_whole_or_not_at_all() {
    let firm = empty_battery();
    let units = "Seriennummer;Gewicht (kg);荷电状态\nS1;2,9;30 %\nS2;2,875;\n";
    assert_eq!(
        import(&firm, "L", units.as_bytes()).unwrap(),
        json!({ "values": 3, "goods": 2, "notes": [] })
    );
    import(
        &firm,
        "B",
        b"Attribute,Value\nNominal voltage,36\nBattery category,LMT\n",
    )
    .unwrap();
    for (file, cause) in [
        ("Serial,Weight\nS1,1\nS2,heavy\n", r#""row":"3""#),
        ("Serial,Weight (lb)\nS1,6\n", "unit"),
        ("Serial,Colour\nS1,red\n", "Colour"),
        ("Serial,Weight\nS1,1\nS1,2\n", "two different values"),
        ("Serial;Weight\nS1;2,875\n", "two ways"),
        ("Serial,Weight\nS1,1\nS9,1\n", "S9"),
    ] {
        let error = import(&firm, "L", file.as_bytes()).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
    let expected = [
        ("S1", "mass", "2.9"),
        ("S2", "mass", "2.875"),
        ("S1", "charge", "30"),
        ("S3", "voltage", "36"),
    ];
    let file = firm.call(json!({ "call": "data-sheet-file", "subject": "L", "language": "zh" }));
    let other = empty_battery();
    import(
        &other,
        "L",
        &decode_base64(file["content"].as_str().unwrap(), "").unwrap(),
    )
    .unwrap();
    for (serial, key, text) in expected {
        assert_eq!(
            [&firm, &other].map(|firm| value(firm, "L", Some(serial), key)),
            [text; 2]
        );
    }
}

#[test]
fn an_engineers_sheet_is_read_in_its_own_units_and_held_to_the_product() {
    let firm = empty_battery();
    let tall = "电池规格书,,\n参数,数值,单位\n重量,3900,g\n额定容量,14000,mAh\n标称电压,48,V\n最高电压,54.6,V\n";
    import(&firm, "B", tall.as_bytes()).unwrap();
    import(&firm, "L", "序列号,重量（kg）\nS1,3.901\n".as_bytes()).unwrap();
    import(&firm, "L", b"Serial,Weight [g]\nS2,3904\n").unwrap();
    let read = [("S1", "mass"), ("S2", "mass"), ("S3", "mass"), ("S3", "capacity")];
    assert_eq!(
        read.map(|(serial, key)| value(&firm, "L", Some(serial), key)),
        ["3.901", "3.904", "3.9", "14"]
    );
    for (file, cause) in [
        ("Serial,Weight\nS3,3904\n", "far from"),
        ("Minimum voltage\n93\n", "data-sheet.order"),
    ] {
        let error = import(&firm, "L", file.as_bytes()).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }

    let file = firm.call(json!({ "call": "passport-file", "subject": "L", "serial": "S2" }));
    let html = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap();
    let pages = ["3.904", "2.904"].map(|mass| {
        let file = encode_base64(html.replacen("3.904", mass, 1).as_bytes());
        firm.call(json!({ "call": "verify", "file": file }))["page"].take()
    });
    assert_eq!(pages, ["same", "edited"]);
}

#[test]
fn conformity_names_the_missing_attributes() {
    let requirement = |firm: &Machine| {
        let query = json!({ "subjects": ["L"], "market": "EU", "day": "2027-03-01" });
        let mut report = firm.call(json!({ "call": "conformity", "query": query }));
        let all = report["goods"][0]["markets"][0]["requirements"].take();
        all.as_array()
            .unwrap()
            .iter()
            .find(|one| one["rule"] == "eu-battery-passport")
            .unwrap()
            .clone()
    };
    let firm = battery();
    assert_eq!(requirement(&firm)["state"], "valid");
    save(
        &firm,
        "B",
        None,
        &json!({ "values": { "capacity": "", "carbon": "-", "exhaustion": "" } }),
    );
    let found = requirement(&firm);
    assert_eq!(found["state"], "missing");
    assert_eq!(found["missing_attributes"].as_array().unwrap().len(), 1);
    assert_eq!(found["missing_attributes"][0]["en"], "Rated capacity");
}

#[test]
fn an_incomplete_aspect_is_named_and_not_exported() {
    let firm = battery();
    save(
        &firm,
        "L",
        Some("S1"),
        &json!({ "values": { "temperature_max": "65", "carbon_study": "-" } }),
    );
    let export = firm.call(json!({ "call": "battery-pass", "subject": "L", "serial": "S1" }));
    let incomplete = export["incomplete"].as_array().unwrap().iter();
    let names = Vec::from_iter(incomplete.map(|one| one["missing"][0]["en"].as_str().unwrap()));
    assert_eq!(names, ["Carbon footprint study", "Highest temperature when idle"]);
    assert_eq!(unzipped(&export["file"]).len(), 5);
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn the_export_is_valid_under_the_battery_pass_schemas() {
    let export = battery().call(json!({ "call": "battery-pass", "subject": "L", "serial": "S2" }));
    let mut files = unzipped(&export["file"]);
    assert_eq!(files.len(), 7);
    let judge = |files: &[(String, String)]| {
        let folder = TestFolder::new();
        std::fs::create_dir_all(&folder.0).unwrap();
        for (name, text) in files {
            std::fs::write(folder.0.join(name), text).unwrap();
        }
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
        let scripts = if cfg!(windows) { "Scripts" } else { "bin" };
        let mut python = std::process::Command::new(format!("{root}/target/python/{scripts}/python"));
        let output = python
            .arg(format!("{root}/tests/python/validate_battery_pass.py"))
            .arg(&folder.0)
            .output();
        let output = output.expect("`cargo xtask test` makes target/python");
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    assert_eq!(judge(&files), "");
    for (_, text) in &mut files {
        *text = text.replace("batteryMass", "mass");
    }
    assert!(judge(&files).contains("batteryMass"));
}

#[test]
fn milli_is_not_taken_for_mega() {
    let firm = empty_battery();
    let row = json!({ "key": "own-1", "label": { "en": "Power" }, "type": "number", "unit": "MW" });
    save(
        &firm,
        "B",
        None,
        &json!({ "rows": [row], "values": { "own-1": "5 MW", "mass": "2 KG" } }),
    );
    let milli = request("B", None, &json!({ "values": { "own-1": "5 mW" } }));
    assert_eq!(firm.app().call(milli).unwrap_err()["code"], "data-sheet.number");
}
