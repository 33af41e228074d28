//! Tests how the cells of real files are interpreted: the signed values and the reported problems.

use super::clerk::completed_preview;
use super::file_types;
use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_ok, sign};
use app::App;
use formats::gazetteer::days;
use ledger::Hash;
use serde_json::{Value, json};
use workspace::records::private;

/// Fixture: a firm and the report of its last import.
struct ImportFixture {
    app: App,
    report: Value,
    _folder: TestFolder,
}

/// The bytes of a named fixture, or of the text itself if it contains line breaks.
pub(super) fn file_bytes(file: &str) -> Vec<u8> {
    if file.contains('\n') {
        return file.as_bytes().to_vec();
    }
    let fixtures = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/import/values");
    std::fs::read(std::path::Path::new(fixtures).join(file)).unwrap_or_else(|_| file_types::read_fixture(file))
}

fn preview_of(app: &App, file: &str) -> Value {
    // These have too few letters to tell their encoding by.
    let encoding = match file {
        "p-cp1252-groesse.csv" | "s-de-weights.csv" => Some("windows-1252"),
        "s-cp1250.csv" => Some("windows-1250"),
        "p-gbk-short-names.csv" => Some("gbk"),
        "p-big5.csv" => Some("big5"),
        _ => None,
    };
    let options = json!({ "encoding": encoding });
    completed_preview(app, file_types::preview_request(&file_bytes(file), &options))
}

fn import_fixture(file: &str) -> ImportFixture {
    let folder = TestFolder::new();
    let mut importer = ImportFixture {
        app: app_with_firm(&folder),
        report: Value::Null,
        _folder: folder,
    };
    importer.import(file);
    importer
}

impl ImportFixture {
    /// Imports without a mapping; the preview must predict the run.
    fn import(&mut self, file: &str) {
        let seen = preview_of(&self.app, file);
        let mut formats = seen["questions"].as_array().into_iter().flatten();
        // While a format is open, there is only the preview.
        if formats.all(|question| question["chosen"].is_string()) {
            assert_eq!(import(&self.app, &seen, json!([]))["report"], seen["report"]);
        }
        self.report = seen["report"].clone();
    }

    /// The bodies of the records of a kind, with their private fields, by number.
    fn record_bodies(&self, kind: &str) -> Vec<Value> {
        let call = json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 100 });
        let records = call_ok(&self.app, call)["records"].as_array().unwrap().clone();
        let of_kind = |record: &&Value| record["payload"]["kind"].as_str().unwrap().contains(kind);
        let body = |record: &Value| {
            let id: Hash = serde_json::from_value(record["id"].clone()).unwrap();
            let mut body = record["payload"]["body"].clone();
            body["private"] = json!(private::readable_fields(&self.app.workspace().unwrap(), &id).unwrap());
            body
        };
        let mut bodies: Vec<Value> = records.iter().filter(of_kind).map(body).collect();
        bodies.sort_by_key(|body| body["number"].as_str().map(|number| (number.len(), number.to_owned())));
        bodies
    }

    /// The value at a JSON path in each record of a kind, joined by spaces; `-` if absent.
    fn values_at(&self, kind: &str, path: &str) -> String {
        let text = |body: &Value| match body.pointer(path) {
            Some(Value::String(text)) => match text.parse().ok().and_then(days::day_ending_at) {
                Some(day) => day.to_string(),
                None => text.replace(":00.000Z", "").replace("T00:00", ""),
            },
            Some(value) => value.to_string(),
            None => "-".to_owned(),
        };
        self.record_bodies(kind).iter().map(text).collect::<Vec<_>>().join(" ")
    }

    /// Row and code of each entry of a list of the report.
    fn remark_codes(&self, list: &str) -> String {
        let entries = self.report[list].as_array().unwrap().iter();
        let text = |one: &Value| {
            format!(
                "{}:{}",
                one["row"],
                one["code"].as_str().unwrap().replace("import.", "")
            )
        };
        entries.map(text).collect::<Vec<_>>().join(" ")
    }

    /// The value of the note with this code.
    fn note_value(&self, code: &str) -> &str {
        let mut notes = self.report["notes"].as_array().unwrap().iter();
        notes.find(|note| note["code"] == code).unwrap()["value"]
            .as_str()
            .unwrap()
    }
}

/// A file, its expected refusals and warnings, and JSON paths with their expected values.
type Case<'a> = (&'a str, &'a str, &'a str, &'a [(&'a str, &'a str)]);

fn assert_cases(kind: &str, cases: &[Case<'_>]) {
    let mut wrong = Vec::new();
    for (file, refused, doubtful, columns) in cases {
        let done = import_fixture(file);
        let remarks = [
            (done.remark_codes("refused"), *refused),
            (done.remark_codes("doubtful"), *doubtful),
        ];
        let values = columns
            .iter()
            .map(|(path, expected)| (done.values_at(kind, path), *expected));
        let differing = remarks
            .into_iter()
            .chain(values)
            .filter(|(found, expected)| found != expected);
        wrong.extend(differing.map(|(found, expected)| format!("{file}: {found:?}, not {expected:?}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[rustfmt::skip]
fn common_trade_and_erp_headers_need_no_mapping() {
    assert_cases("product", &[
        ("p-odoo.csv", "", "", &[("/number", "DV-100 YN-300"), ("/unit", "H87 KGM"), ("/net_grams", "1250 -"), ("/gtin", "9521000000018 9521000000032")]),
        ("p-shopify.csv", "", "", &[("/name/en", "Duvet cover Duvet cover"), ("/net_grams", "1250 1400"), ("/unit", "H87 H87")]),
        ("p-unmapped-columns.csv", "", "", &[("/gtin", "9521000000018"), ("/net_grams", "1250"), ("/hs", "630221")]),
        ("p-bilingual-headers.xlsx", "", "", &[("/number", "DV-100"), ("/name/zh", "被套"), ("/unit", "H87"), ("/hs", "630221")]),
        ("p-zh-declaration-lines.csv", "2:missing 3:missing", "", &[]),
        ("ID,Item Code,Item Name,Default Unit of Measure,Weight Per Unit,Weight UOM\nx,A,Cup,Nos,250,Gram\n", "", "", &[("/number", "A"), ("/net_grams", "250")]),
        ("ID,SKU,Name,Visibility in catalog,Weight (lbs)\n7,A,Cup,visible,1.5\n", "", "", &[("/unit", "H87"), ("/net_grams", "680")]),
    ]);
    assert_cases("shipment", &[
        ("s-forwarder-headers.csv", "", "", &[("/number", "BL-1"), ("/legs/0/mode", "vessel"), ("/legs/0/from/locode", "CNSHG"), ("/legs/0/to/locode", "DEHAM"), ("/container", "TSTU1000019")]),
    ]);
}

#[test]
#[rustfmt::skip]
fn product_cells_are_normalised() {
    assert_cases("product", &[
        ("p-sku-with-spaces.csv", "", "", &[("/number", "TW 1 10 TW 11 0 DV 135 200")]),
        ("p-de-language.csv", "", "", &[("/name/de", "Bettbezug"), ("/description/de", "Reine Baumwolle")]),
        ("p-multiline-description.csv", "", "", &[("/description/en", "100% cotton 135 x 200 cm -"), ("/name/zh", "- 被套 Duvet cover")]),
        ("p-hs-forms.csv", "", "8:hs-form 9:hs-form", &[("/hs", "630221 630221 630221 630221 630221 630221 - -")]),
        ("p-hs-10-digits.csv", "", "", &[("/hs", "630221 630231"), ("/tariff", "6302210010 63023100")]),
        ("SKU,Name,Unit,HS,EAN\nＡ－１,Cup,pcs,940521.0,9521000000018.0\nA-2,Cup,pcs,30211.0,9.521000000025E+12\nA-3,Cup,pcs,９４０５２１,\"9,521,000,000,032\"\n", "", "", &[("/number", "A-1 A-2 A-3"), ("/hs", "940521 030211 940521"), ("/gtin", "9521000000018 9521000000025 9521000000032")]),
        ("p-kg-with-weight.csv", "", "", &[("/unit", "KGM"), ("/net_grams", "-")]),
        ("p-units.csv", "4:unit-unknown 8:unit-unknown", "", &[("/unit", "H87 H87 H87 H87 KGM H87 H87 H87 PR PR H87 H87 H87 H87 TNE H87")]),
    ]);
}

#[test]
#[rustfmt::skip]
fn number_format_is_inferred_from_file() {
    assert_cases("product", &[
        ("p-de-three-decimals.csv", "", "", &[("/net_grams", "1250 200")]),
        ("p-one-comma-flips-column.csv", "", "2:number-mixed", &[("/net_grams", "1250 375 200")]),
        ("SKU;Name;Unit;Net weight\nA;Cup;pcs;1,250\n", "", "2:number-ambiguous", &[("/net_grams", "")]),
        ("SKU,Name,Unit,Net weight\nA,Cup,pcs,1.250\n", "", "", &[("/net_grams", "1250")]),
        ("SKU;Name;Unit;Net weight\nA;Cup;pcs;1.25E+00\nB;Cup;pcs;2E-01\nC;Cup;pcs;１．５\nD;Cup;pcs;0,07000000000000001 kg\n", "", "", &[("/net_grams", "1250 200 1500 70")]),
    ]);
    assert_cases("shipment", &[
        ("Shipment;Shipper;Consignee;From;To;Mode;Goods;Pkgs\n1;A;B;CN;DE;rail;Cups;1,200\n", "", "", &[("/cargo/packages", "1200")]),
        ("s-de-weights.csv", "", "", &[("/private/quantity", "1200 80"), ("/private/weight", "18500 950")]),
        ("Shipment,Shipper,Consignee,From,To,Mode,Weight (t)\n1,A,B,CN,DE,rail,1500 kg\n2,A,B,CN,DE,rail,1.5\n", "", "", &[("/private/weight", "1500 1500")]),
    ]);
}

#[test]
#[rustfmt::skip]
fn date_order_follows_file_and_time_zone_follows_place() {
    let dates = |rows: &[&str]| {
        let rows = rows.iter().enumerate().map(|(i, dates)| format!("{i},A,B,CN,DE,rail,{dates}\n"));
        format!("Shipment,Shipper,Consignee,From,To,Mode,ETD,ETA\n{}", rows.collect::<String>())
    };
    let departs = "/legs/0/departs";
let day = "2027-03-15";
    let forms = format!("{day} {day} {day} 2027-10-15 {}", [day; 7].join(" "));
    assert_cases("shipment", &[
        ("s-date-forms.csv", "", "5:due-before-departure", &[(departs, &forms)]),
        ("s-two-digit-year-first.csv", "", "", &[(departs, day), ("/due", "2027-04-30")]),
        ("s-local-time.csv", "", "", &[(departs, "2027-03-15T12:30")]),
        ("s-offsets.csv", "", "", &[(departs, "2027-03-15 2027-03-15 2027-03-15T08:00 2027-03-15T06:30 2027-03-15")]),
        ("s-eta-before-etd.csv", "", "2:due-before-departure", &[(departs, "2027-04-02"), ("/due", "-"), ("/eta", day)]),
        (&dates(&["3/4/2027,", "5/4/2027,25/4/2027"]), "", "", &[(departs, "2027-04-03 2027-04-05")]),
        (&dates(&["3/4/2027,5/6/2027"]), "", "2:date-ambiguous 2:date-ambiguous", &[(departs, "")]),
        (&dates(&["２０２７／３／１５,"]), "", "", &[(departs, day)]),
    ]);
}

#[test]
#[rustfmt::skip]
fn modes_and_containers_are_read_or_refused_with_their_cause() {
    assert_cases("shipment", &[
        ("s-modes.csv", "10:question-open 11:question-open", "", &[("/legs/0/mode", "rail vessel air rail vessel vessel rail vessel")]),
        ("s-containers.csv", "7:container-category 10:logistics.container", "", &[("/more_containers/0", "- - - - TSTU1000024 - -"), ("/container", "TSTU1000019 TSTU1000019 TSTU1000024 TSTU1000030 TSTU1000019 - -")]),
        ("s-line-per-container.csv", "", "3:shipment-line", &[("/more_containers/0", "TSTU1000024"), ("/container", "TSTU1000019")]),
    ]);
}

#[test]
#[rustfmt::skip]
fn every_file_format_imports_displayed_values() {
    assert_cases("product", &[
        ("p-cp1252-groesse.csv", "", "", &[("/name/de", "Bettbezug Größe M Bettbezug Größe L"), ("/name/zh", "- -")]),
        ("p-gbk-short-names.csv", "", "", &[("/name/zh", "皮鞋 毛毯")]),
        ("p-big5.csv", "", "", &[("/name/zh", "純棉被套 純棉枕頭套")]),
        ("p-merged-hs.xlsx", "", "", &[("/hs", "630221 630221 630221"), ("/net_grams", "1250 1250 1250")]),
        ("p-hidden-first-sheet.xlsx", "", "", &[("/name/en", "Duvet cover"), ("/net_grams", "1250")]),
        ("p-two-sheets.xlsx", "", "", &[("/number", "DV-100")]),
        ("p-sku-zero-format.xlsx", "", "", &[("/number", "000417 000418"), ("/gtin", "9521000000018 012345000010")]),
        ("p-apostrophe.csv", "", "", &[("/number", "000417 PC-200"), ("/gtin", "- 9521000000025")]),
        ("p-packing-list-title.xlsx", "", "", &[("/name/zh", "被套 枕套"), ("/net_grams", "1250 200"), ("/hs", "630221 630231")]),
        ("p-sep-line.csv", "", "", &[("/net_grams", "1250 200 1000")]),
        ("p-excel97.xls", "", "", &[("/number", "DV-100"), ("/name/zh", "被套"), ("/unit", "H87")]),
        ("p-html-bom-named.xls", "", "", &[("/number", "DV-100")]),
    ]);
    assert_cases("shipment", &[("s-total-row.csv", "", "", &[("/number", "S-1"), ("/private/weight", "1500")])]);
    let polish = import_fixture("s-cp1250.csv");
    assert!(polish.values_at("partner", "/profile/name/en").contains("Przykład Pościel Sp. z o.o."));
    assert!(polish.values_at("shipment", "/legs/0/to/name").contains("Małaszewicze"));
}

#[test]
fn declaration_lines_give_their_hs_codes_and_ask_for_numbers() {
    let mut done = import_fixture("p-zh-declaration-lines.csv");
    let seen = preview_of(&done.app, "p-zh-declaration-lines.csv");
    let numbers = json!([{ "row": 2, "field": "number", "value": "A" }, { "row": 3, "field": "number", "value": "B" }]);
    done.report = import(&done.app, &seen, numbers)["report"].clone();
    assert_eq!(done.remark_codes("refused"), "");
    assert_eq!(done.values_at("product", "/hs"), "630221 630231");
}

#[test]
fn towns_are_not_codes_and_partners_get_the_country_of_their_place() {
    let towns = import_fixture("s-five-letter-cities.csv");
    assert_eq!(towns.values_at("shipment", "/legs/0/to/country"), "FR DE IT - BE");
    assert_eq!(towns.values_at("shipment", "/legs/0/to/locode"), "- - - - -");
    assert_eq!(
        towns.remark_codes("doubtful"),
        "5:place-ambiguous 5:country-needed",
        "Brest is in Belarus and in France"
    );
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "file", &file_bytes("s-five-letter-cities.csv"), None);
    let answer = json!([{ "row": 5, "field": "consignee_country", "value": "Belarus" }]);
    assert_eq!(import(&app, &seen, answer)["report"]["accepted"], 5);
    assert!(
        call_ok(&app, json!({ "call": "parties" }))
            .to_string()
            .contains(r#""country":"BY""#)
    );

    let names = import_fixture("s-city-names.csv");
    assert_eq!(
        names.values_at("shipment", "/legs/0/to/locode"),
        "DEDUI DEDUI DEDUI DEDUI DEHAM"
    );
    assert_eq!(names.values_at("partner", "/profile/country").matches("DE").count(), 5);
    assert_eq!(names.remark_codes("doubtful"), "");
}

#[test]
fn damaged_gtin_refuses_row_until_corrected() {
    let mut done = import_fixture("p-scientific.csv");
    assert_eq!(done.remark_codes("refused"), "2:code-scientific");
    done.import("p-scientific-mended.csv");
    assert_eq!(done.values_at("product", "/gtin"), "9521000000018");
}

#[test]
fn reimport_skips_unchanged_rows_and_amends_changed_ones() {
    let file = "s-goods-line-break-row-230.csv";
    let text = String::from_utf8(file_bytes(file)).unwrap();
    let mut done = import_fixture(&text.lines().take(201).collect::<Vec<_>>().join("\n"));
    done.import(file);
    assert_eq!(
        (&done.report["accepted"], done.remark_codes("refused")),
        (&json!(50), String::new())
    );
    assert_eq!(done.note_value("import.rows-unchanged"), "200");
    done.import(&text.replace(
        "S-1,Sample Co,Muster GmbH,CNCGQ,DEDUI,rail,Covers",
        "S-1,Sample Co,Muster GmbH,CNCGQ,DEDUI,air,Towels",
    ));
    assert_eq!(done.remark_codes("refused"), "");
    assert_eq!(done.values_at("shipment-amended", "/details/legs/0/mode"), "air");
    assert_eq!(done.values_at("shipment-amended", "/private/goods"), "Towels");
    assert_eq!(done.note_value("import.rows-amended"), "S-1 (Mode of transport, Goods)");
}

#[test]
fn exporter_and_forwarder_lists_import_completely() {
    let mut done = import_fixture("exporter-products.xlsx");
    assert_eq!(
        (&done.report["accepted"], done.remark_codes("refused")),
        (&done.report["rows"], String::new())
    );
    assert_eq!(done.remark_codes("doubtful"), "");
    assert_eq!(done.note_value("import.prices-listed"), "USD");
    assert!(done.values_at("product", "/tariff").contains("8539521000"));
    done.import("forwarder-shipments.xlsx");
    assert_eq!(
        (&done.report["accepted"], done.remark_codes("refused")),
        (&done.report["rows"], String::new())
    );
    assert_eq!(done.remark_codes("doubtful"), "");
    let first = done.record_bodies("shipment").swap_remove(0);
    let details = ["seal", "container_type", "incoterm"].map(|name| first["private"][name].as_str().unwrap());
    assert_eq!(details, ["S880000", "40HC", "FCA"]);
    let cargo = json!({ "description": "Solar modules", "packages": 40, "gross_grams": 12_000_000 });
    assert_eq!(first["cargo"], cargo);
    let texts = ["bill_of_lading", "reference", "carrier", "conveyance"].map(|name| first[name].as_str().unwrap());
    assert_eq!(texts, ["XIADUI2612000", "PO-457000", "Xi'an Port Rail", "X8153"]);
    done.import("forwarder-shipments-updated.xlsx");
    assert!(
        done.note_value("import.rows-amended")
            .contains("SF26-1003 (ETA, Container)")
    );
    assert_eq!(done.report["accepted"], 41);
    // The one new row has a wrong check digit.
    assert_eq!(done.remark_codes("refused"), "62:logistics.container");
    let subject = format!("shipment:{}:SF26-1003", done.app.workspace().unwrap().identity().party);
    let view = call_ok(&done.app, json!({ "call": "open", "subject": subject }))["view"].take();
    assert_eq!(
        (&view["container"], &view["stage"]),
        (&json!("CSQU3054383"), &json!("packed"))
    );

    // Reimporting the same file does not undo a manual correction.
    let mut correction = call_ok(&done.app, json!({ "call": "open", "subject": subject }))["amendment"].take();
    correction["body"]["details"]["container"] = json!("TBJU2081774");
    sign(&done.app, correction);
    done.import("forwarder-shipments-updated.xlsx");
    assert_eq!(done.report["accepted"], 0);
    assert_eq!(done.note_value("import.rows-edited"), "SF26-1003 (Container)");
    assert_eq!(done.note_value("import.rows-unchanged"), "59");
}

#[test]
fn an_empty_cell_of_a_second_import_changes_nothing() {
    let mut done =
        import_fixture("SKU,Name,Unit,HS code,Net weight (g)\nA,Cup,pcs,6911100000,250\nB,Jug,pcs,691110,900\n");
    done.import("SKU,Name,Unit,HS code,Net weight (g)\nA,Tea cup,pcs,,\nB,Jug,pcs,,\n");
    assert_eq!(done.note_value("import.rows-unchanged"), "1");
    let details = json!({ "number": "A", "name": { "en": "Tea cup" }, "unit": "H87", "net_grams": 250, "hs": "691110", "tariff": "6911100000" });
    assert_eq!(done.record_bodies("product-amended")[0]["details"], details);
}
