//! Tests that every kind of import reads what a person sees in a workbook, or says what it leaves out.

use super::clerk::completed_preview;
use super::documents::run;
use super::file_types::{preview_notes, preview_request, read_fixture};
use crate::testing::workbooks::{ods, xlsx};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use base::convert::encode_base64;
use serde_json::{Value, json};

/// A sheet of one row, with `{}` in place of one cell.
struct Sample {
    kind: &'static str,
    /// Names that people give to a worksheet of this kind.
    names: [&'static str; 3],
    text: &'static str,
    /// A cell with a number format, and the typed cell that means the same.
    cells: &'static [(&'static str, &'static str)],
}

const THOUSANDS: &[(&str, &str)] = &[("12~0\" TEUR\"", "12000"), ("1.5~0.0\"万\"", "15000")];
const SAMPLES: [Sample; 12] = [
    Sample {
        kind: "products",
        names: ["Product list", "产品资料", "Artikelstamm"],
        text: "SKU|Name|Unit|Net weight (kg)\nA-1|Cup|pcs|{}",
        cells: &[
            ("500~0\" g\"", "0.5"),
            ("500~General\"克\"", "0.5"),
            ("125~#,##0\\ \\g;[Red]\\-#,##0\\ \\g", "0.125"),
            ("500~[>=1000]0.0,\" kg\";0\" g\"", "0.5"),
            ("1125~[>=1000]0.0,\" kg\";0\" g\"", "1.125"),
        ],
    },
    Sample {
        kind: "shipments",
        names: ["Shipments", "货运", "Sendungen"],
        text: "Shipment No.|Consignor|Consignee|From|To|Mode|Weight (kg)\nS-1|Maker|Shop|Ningbo|Hamburg|Sea|{}",
        cells: &[("1.125~0.000\" t\"", "1125")],
    },
    Sample {
        kind: "lots",
        names: ["Stock", "库存表", "Lagerbestand"],
        text: "Lot|SKU|Quantity|Country of origin\nL-1|TEA|{}|CN",
        cells: &[("2~0\" t\"", "2000"), ("500~0\" g\"", "0.5")],
    },
    Sample {
        kind: "orders",
        names: ["Sales orders", "销售订单", "Aufträge"],
        text: "Order No|Customer|Item No|Qty|Price|Currency|Incoterm\nSO-2|Weber|CUP|{}|2|EUR|FOB Ningbo",
        cells: &[("10~0\" ctns\"", "10 ctns"), ("3~0\" doz\"", "3 doz")],
    },
    Sample {
        kind: "orders",
        names: ["Orders", "订单", "Bestellungen"],
        text: "Order No|Customer|Item No|Qty|Price|Currency|Incoterm\nSO-2|Weber|TEA|100|{}|EUR|FOB Ningbo",
        cells: &[("2000~#,##0.00\" €/t\"", "2")],
    },
    Sample {
        kind: "orders",
        names: ["Order lines", "订单明细", "Auftrag"],
        text: "Order No|Customer|Item No|Qty|Price|Discount|Currency|Incoterm\nSO-2|Weber|CUP|100|2|{}|EUR|FOB Ningbo",
        cells: &[("5~0\"%\"", "5%"), ("0.05~0%", "5%")],
    },
    Sample {
        kind: "packing",
        names: ["Packing list", "箱单", "Packliste"],
        text: "Order No|Carton No.|SKU|Cartons|Quantity|Total G.W. (kg)|Mode of transport\nSO-1|1-5|CUP|5|120|{}|Sea",
        cells: &[("7500~0\" g\"", "7.5"), ("7500~0.0,\"KGS\"", "7.5")],
    },
    Sample {
        kind: "invoices",
        names: ["Open invoices", "应收账款", "Rechnungen"],
        text: "Invoice No|Date|Customer|Amount (EUR)|Due date\nR-1|2025-01-13|Weber|{}|2025-02-12",
        cells: THOUSANDS,
    },
    Sample {
        kind: "supplier-invoices",
        names: ["Supplier invoices", "应付账款", "Eingangsrechnungen"],
        text: "Invoice No|Date|Supplier|Amount (EUR)|Due date\nR-1|2025-01-13|Zwirn KG|{}|2025-02-12",
        cells: THOUSANDS,
    },
    Sample {
        kind: "partners",
        names: ["Customers", "客户资料", "Kunden"],
        text: "Customer number|Name|Country|City\n{}|Lux AG|DE|Ulm",
        cells: &[("17~\"K-\"0", "K-17")],
    },
    Sample {
        kind: "shop-orders",
        names: ["Orders", "订单", "Bestellungen"],
        text: "Order number|Order date|SKU|Quantity|Unit price|Currency|Recipient|Street|Postcode|City|Country\n\
            A-1|2025-03-21|CUP|2|{}|EUR|Eva Roth|Weg 1|89073|Ulm|DE",
        cells: &[("1.5~0.0\" TEUR\"", "1500")],
    },
    Sample {
        kind: "events",
        names: ["Tracking", "运踪", "Statusmeldungen"],
        text: "Shipment|Status|Place|Time\n{}|Departed|Ningbo|2025-03-02 10:00",
        cells: &[("9~\"S-\"0", "S-9")],
    },
];

impl Sample {
    fn with(&self, cell: &str) -> String {
        self.text.replace("{}", cell)
    }

    fn plain(&self) -> String {
        self.with(self.cells[0].1)
    }
}

fn trader(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let products = "SKU,Name,Unit,Pcs per carton,Country of origin\nCUP,Tea cup,pcs,24,CN\nTEA,Tea,kg,,CN\n\
        BAT-48,E-bike battery 48 V,pcs,,CN\n";
    run(&app, "products", products, json!({}));
    let order = "Order No,Customer,Item No,Qty,Price,Currency,Incoterm\nSO-1,Weber,CUP,9000,1,EUR,FOB Ningbo\n\
        SO-1,Weber,BAT-48,20,1,,\n";
    run(&app, "orders", order, json!({}));
    let supplier = "Name,Country,City\nZwirn KG,DE,Hof\n";
    run(&app, "partners", supplier, json!({}));
    let job = "Shipment,Shipper,Consignee,From,To,Mode,ETD\nS-9,Maker,Shop,Ningbo,Hamburg,sea,2025-03-01\n";
    run(&app, "shipments", job, json!({}));
    app
}

fn look(app: &App, kind: &str, file: &[u8]) -> Value {
    look_with(app, kind, file, json!({}))
}

/// A preview that the clerk has completed, also with the name of a shop.
fn look_with(app: &App, kind: &str, file: &[u8], mut answers: Value) -> Value {
    let request = |answers: &Value| preview_request(file, &json!({ "as": kind, "answers": answers }));
    let seen = completed_preview(app, request(&answers));
    let mut questions = seen["report"]["questions"].as_array().into_iter().flatten();
    let Some(shop) = questions.find(|question| question["topic"] == "shop-layout") else {
        return seen;
    };
    answers[shop["id"].as_str().unwrap()] = json!("Tea shop");
    completed_preview(app, request(&answers))
}

/// What a preview would sign.
fn outcome(seen: &Value) -> Value {
    let report = &seen["report"];
    json!({ "accepted": report["accepted"], "values": seen["values"], "totals": report["reading"]["totals"] })
}

fn open_topics(seen: &Value) -> Vec<&str> {
    let questions = seen["report"]["questions"].as_array().into_iter().flatten();
    let open = questions.filter(|question| question["answer"].is_null());
    open.map(|question| question["topic"].as_str().unwrap()).collect()
}

/// The preview after its question of this topic, which must hold back every row, got this answer.
fn answered(app: &App, kind: &str, file: &[u8], topic: &str, answer: &str) -> Value {
    let asked = look(app, kind, file);
    let mut questions = asked["report"]["questions"].as_array().into_iter().flatten();
    let question = questions.find(|question| question["topic"] == topic);
    let question = question.unwrap_or_else(|| panic!("{kind}: {}", asked["report"]));
    assert!(!question["text"].as_str().unwrap().contains("import."), "{question}");
    assert_eq!(asked["report"]["accepted"], 0, "{kind}");
    let answers = json!({ question["id"].as_str().unwrap(): answer });
    look_with(app, kind, file, answers)
}

#[test]
fn a_number_format_counts_in_every_kind_of_sheet() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    let mut misread = Vec::new();
    for sample in &SAMPLES {
        let read = |cell: &str| look(&app, sample.kind, &xlsx(&[("A", &sample.with(cell))]));
        for (shown, meant) in sample.cells {
            let expected = read(meant);
            let bare = read(shown.split('~').next().unwrap());
            let seen = read(shown);
            if expected["report"]["accepted"] != 1 || outcome(&bare) == outcome(&expected) {
                misread.push(format!(
                    "{} {meant} proves nothing: {}",
                    sample.kind, expected["report"]
                ));
            } else if outcome(&seen) != outcome(&expected) {
                misread.push(format!("{} {shown}: {}", sample.kind, outcome(&seen)));
            }
        }
    }
    assert!(misread.is_empty(), "{}", misread.join("\n"));
}

#[test]
fn a_number_format_counts_in_ods_and_xls() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    let [products, shipments, ..] = &SAMPLES;
    let scaled = r#"<number:number-style><number:number number:display-factor="1000"/><number:text> t</number:text></number:number-style>"#;
    for (sample, styles, shown, meant) in [
        (products, "", "500~500 g", "0.5"),
        (products, "", "1125~1.125 g", "1.125"),
        (shipments, "", "1.125~1,1 t", "1125"),
        (shipments, scaled, "1500~1.500 t", "1500"),
    ] {
        let seen = look(&app, sample.kind, &ods(styles, "", &sample.with(shown)));
        let expected = look(&app, sample.kind, &xlsx(&[("A", &sample.with(meant))]));
        assert_eq!(outcome(&seen), outcome(&expected), "{shown}");
    }
    let file = read_fixture("p-unit-in-format.xls");
    let expected = look(&app, "products", &xlsx(&[("A", &products.with("0.5"))]));
    let seen = answered(&app, "products", &file, "hidden-columns", "skip");
    assert_eq!(outcome(&seen), outcome(&expected));
}

#[test]
fn a_unit_that_cannot_be_the_header_s_is_not_dropped() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for (kind, text) in [
        ("lots", "Lot|SKU|Qty (pcs)\nL-1|CUP|10~0\" ctns\""),
        ("lots", "Lot|SKU|Quantity\nL-1|CUP|10~0\" KGS\""),
        ("lots", "Lot|SKU|Quantity\nL-1|TEA|0.5~0%"),
        ("shop-orders", &SAMPLES[10].with("9").replace("|2|", "|2~0\" ctns\"|")),
    ] {
        let seen = look(&app, kind, &xlsx(&[("A", text)]));
        assert_eq!(seen["report"]["accepted"], 0, "{text}");
    }
}

#[test]
fn a_currency_in_the_format_that_contradicts_the_header_is_asked_about() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for (kind, text) in [
        ("invoices", SAMPLES[7].text),
        ("supplier-invoices", SAMPLES[8].text),
        ("orders", SAMPLES[4].text),
        ("shop-orders", SAMPLES[10].text),
        ("products", "SKU|Name|Unit|Price (EUR)\nA-1|Cup|pcs|{}"),
    ] {
        let file = xlsx(&[("A", &text.replace("{}", "12~[$£-809]#,##0.00"))]);
        for currency in ["EUR", "GBP"] {
            let plain = text.replace("{}", "12").replace("EUR", currency);
            let expected = look(&app, kind, &xlsx(&[("A", &plain)]));
            let seen = answered(&app, kind, &file, "format-currency", currency);
            assert_eq!(outcome(&seen), outcome(&expected), "{kind} {currency}");
        }
    }
}

#[test]
fn the_worksheet_named_for_the_kind_is_read_and_the_others_are_named() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for sample in &SAMPLES {
        let text = sample.plain();
        for name in sample.names {
            let file = xlsx(&[("报关单", &text), (name, &text), ("!Old", &text)]);
            let seen = look(&app, sample.kind, &file);
            assert_eq!(seen["sheet"], name);
            let notes = preview_notes(&seen).join("; ");
            assert!(
                notes.contains("sheets-unread=报关单; sheets-hidden=Old"),
                "{name}: {notes}"
            );
        }
    }
    let text = SAMPLES[6].plain();
    let file = xlsx(&[("Invoice", &text), ("装箱单 (2)", &text)]);
    assert_eq!(call_ok(&app, preview_request(&file, &json!({})))["sheet"], "装箱单 (2)");
    let file = xlsx(&[("Packing notes", "Keep dry|Yes\nStack|No"), ("Sheet2", &text)]);
    assert_eq!(look(&app, "packing", &file)["sheet"], "Sheet2");
}

#[test]
fn rows_of_zeros_are_skipped_in_every_kind_of_sheet() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for sample in &SAMPLES {
        let text = sample.plain();
        let expected = look(&app, sample.kind, &xlsx(&[("A", &text)]));
        let padded = format!("{text}\n0|0|0|0\n0|-|0~0.00\" kg\"|0.00 €");
        let seen = look(&app, sample.kind, &xlsx(&[("A", &padded)]));
        assert_eq!(outcome(&seen), outcome(&expected), "{}", sample.kind);
        assert_eq!(seen["report"]["tally"]["no-data"], 2, "{}", sample.kind);
    }
    let numbered = "No.|Lot|SKU|Quantity|Unit\n1|L-1|CUP|5|pcs\n2|0|0|0|pcs\n3|||0|pcs";
    let seen = look(&app, "lots", &xlsx(&[("A", numbered)]));
    assert_eq!(seen["report"]["tally"], json!({ "imported": 1, "no-data": 2 }));
    // A count of zero is data, also beside an article number that could number the rows.
    let counted = look(&app, "lots", b"SKU,Quantity\n1,0\n2,0\nM,0\n");
    assert_eq!(counted["sample"].as_array().unwrap().len(), 3);
}

#[test]
fn an_exporter_s_packing_lists_are_taken_as_they_are() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    run(&app, "lots", "Lot,SKU,Quantity\nB-1,BAT-48,20\n", json!({}));
    for name in ["k-zero-rows.csv", "k-hs-header.csv"] {
        let options = json!({ "as": "packing", "defaults": { "order": "SO-1", "to": "Hamburg" },
            "formats": { "mode": "sea", "weights": "per-row" } });
        let seen = call_ok(&app, preview_request(&read_fixture(name), &options));
        let report = &seen["report"];
        assert_eq!(
            json!([report["accepted"], report["refused"]]),
            json!([1, []]),
            "{name}: {report}"
        );
    }
}

#[test]
fn the_exact_half_of_a_bilingual_header_says_which_number_it_is() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for (kind, header, field) in [
        ("packing", "商品编码 HS Code", None),
        ("packing", "Zolltarifnummer 商品编号", None),
        ("lots", "产品编码 Commodity code", None),
        ("packing", "Commodity code", None),
        ("orders", "商品编码 (HS Code)", None),
        ("products", "产品编码 Tariff code", Some("hs")),
        ("products", "商品编码 HS Code", Some("hs")),
        ("products", "商品编码 EAN", Some("gtin")),
        ("packing", "商品编码 Item No.", Some("product")),
        ("lots", "货号 Style No.", Some("product")),
    ] {
        let text = format!("{header},品名,数量\n8507600090,Tea cup,5\n");
        let seen = call_ok(&app, preview_request(text.as_bytes(), &json!({ "as": kind })));
        assert_eq!(seen["mapping"]["columns"][header].as_str(), field, "{kind} {header}");
    }
}

#[test]
fn a_hidden_column_is_read_only_if_the_user_says_so() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    for sample in &SAMPLES {
        let text = sample.plain();
        let expected = look(&app, sample.kind, &xlsx(&[("A", &text)]));
        let file = xlsx(&[("A", &text.replacen('|', "|!!", 1))]);
        let seen = answered(&app, sample.kind, &file, "hidden-columns", "import");
        assert_eq!(outcome(&seen), outcome(&expected), "{}", sample.kind);
    }
    let expected = look(&app, "lots", b"Lot,SKU,Quantity\nL-1,CUP,7\n");
    let text = "Lot|SKU|!!Quantity|Quantity\nL-1|CUP|5|7";
    let columns =
        r#"<table:table-column table:number-columns-repeated="2"/><table:table-column table:visibility="collapse"/>"#;
    for file in [xlsx(&[("A", text)]), ods("", columns, &text.replace('!', ""))] {
        let seen = answered(&app, "lots", &file, "hidden-columns", "skip");
        assert_eq!(outcome(&seen), outcome(&expected));
        assert!(open_topics(&seen).is_empty(), "{seen}");
    }
}

#[test]
fn a_freight_s_currency_is_not_dropped_in_silence() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let jobs = "Shipment No.|Consignor|Consignee|From|To|Mode|Freight\nS-1|Maker|Shop|Ningbo|Hamburg|Sea|1200~0\" €\"";
    let notes = preview_notes(&look(&app, "shipments", &xlsx(&[("Jobs", jobs)])));
    assert!(notes.contains(&"currency-dropped=2".to_owned()), "{notes:?}");
}

#[test]
fn duty_rates_come_from_the_visible_columns_of_all_rows() {
    let file = xlsx(&[("Rates", "Code|!!Rate|Duty\n940520|9 %|2 %\n!630231|8 %|12 %")]);
    let rates = customs::filings::duty_rates::read(&file).unwrap();
    let read = Vec::from_iter(rates.iter().map(|rate| (rate.code.as_str(), rate.rate.unwrap().0)));
    assert_eq!(read, [("630231", 1_200), ("940520", 200)]);
}

#[test]
fn a_sanctions_list_is_not_read_in_a_guessed_encoding() {
    // `毛伟`, which is valid UTF-8 too, and `被套` in GBK.
    for list in [&b"Name\n\xc3\xab\xce\xb0\n"[..], b"Name\n\xb1\xbb\xcc\xd7\n"] {
        let refused = customs::sanctions::read::read(list).err();
        assert_eq!(
            refused.map(|error| error.code).as_deref(),
            Some("import.encoding-unsure")
        );
    }
}

#[test]
fn order_lines_from_a_workbook_are_those_that_it_shows() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    let lines = |file: &[u8]| {
        call_ok(
            &app,
            json!({ "call": "order-lines", "source": { "file": encode_base64(file) } }),
        )
    };
    let expected = lines(b"SKU,Qty,Price\nTEA,2 t,3/kg\n");
    let order = "SKU|Qty|!!Price|Price\nTEA|2~0\" t\"|9|3~0.00\"/kg\"\n!CUP|5|1|1\n0|0|0|0";
    let read = lines(&xlsx(&[("Sheet1", "SKU|Qty|Price\nCUP|1|1"), ("Order", order)]));
    let figures = |read: &Value| {
        let lines = read["lines"].as_array().unwrap().iter();
        Vec::from_iter(lines.map(|line| json!([line["product"], line["quantity"], line["price"]])))
    };
    assert_eq!(figures(&read), figures(&expected), "{read}");
    assert_eq!(
        read["left_out"],
        json!({ "sheets": ["Sheet1"], "hidden_rows": [3], "hidden_columns": ["C (Price)"] })
    );
}

#[test]
fn a_small_file_that_is_partly_utf8_is_asked_about() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = read_fixture("p-gbk-like-utf8.csv");
    assert_eq!(
        call_error_code(&app, preview_request(&file, &json!({}))),
        "import.encoding-unsure"
    );
    let seen = call_ok(&app, preview_request(&file, &json!({ "encoding": "GBK" })));
    let names = seen["sample"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| row[1].as_str().unwrap());
    assert_eq!(Vec::from_iter(names), ["水瓶", "毛帽", "毛巾", "纸"]);
}

#[test]
fn bytes_that_do_not_fit_refuse_the_whole_file() {
    let folder = TestFolder::new();
    let app = trader(&folder);
    let text = "SKU,Name,Qty,Unit\nCUP,纯棉四件套 不锈钢保温杯 男士运动鞋 儿童玩具汽车,1,pcs\nTEA,Gr";
    let damaged = [text.as_bytes(), b"\xfcn,1,kg\n"].concat();
    let marked = ["\u{feff}".as_bytes(), &damaged].concat();
    let lines = |file: &[u8]| json!({ "call": "order-lines", "source": { "file": encode_base64(file) } });
    for request in [
        preview_request(&damaged, &json!({ "encoding": "utf-8" })),
        preview_request(&marked, &json!({})),
        lines(&marked),
    ] {
        let error = app.call(request).unwrap_err();
        assert_eq!([&error["code"], &error["values"]["line"]], ["import.encoding", "3"]);
    }
    let western = preview_request(&damaged, &json!({ "encoding": "windows-1252" }));
    assert_eq!(call_error_code(&app, western), "import.encoding");
    for request in [preview_request(&damaged, &json!({})), lines(&damaged)] {
        assert_eq!(call_error_code(&app, request), "import.encoding-unsure");
    }
}
