//! Tests serial numbers and labels as a firm alone uses them. Independent decoders read the printed barcodes.

use crate::testing::network::{self, TestNetwork};
use crate::testing::pdf::read_pages;
use crate::testing::trade::{pieces, place};
use crate::testing::{self, TestFolder, app_with_firm, call_error_code, call_ok, sign};
use app::App;
use base::convert::{decode_base64, encode_base64};
use goods::labels::address::{Address, LabelData, parse_base_url};
use goods::supply_chain::serial_numbers;
use ledger::Subject;
use serde_json::{Value, json};
use std::process::Command;

const GTIN: &str = "09521000000018";
const BASE: &str = "https://lamps.example/p";

/// Lots `L-7` and `L-8` of a lamp with a GTIN, and `批次7` of one without; 500 pieces each.
struct Factory {
    app: App,
    folder: TestFolder,
}

impl Factory {
    fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let firm = Self { app, folder };
        let name = json!({ "en": "Desk lamp ^XZ~JR", "zh": "护眼台灯" });
        firm.sign(
            "product-defined",
            json!({ "number": "LAMP", "name": name, "unit": "H87", "gtin": GTIN }),
        );
        firm.sign(
            "product-defined",
            json!({ "number": "台灯/2", "name": name, "unit": "H87" }),
        );
        for (number, product) in [("L-7", "LAMP"), ("L-8", "LAMP"), ("批次7", "台灯/2")] {
            firm.make_lot(number, product, 500);
        }
        firm
    }

    fn subject(&self, kind: &str, number: &str) -> Subject {
        Subject::owned(kind, &self.app.workspace().unwrap().party(), number).unwrap()
    }

    fn sign(&self, kind: &str, body: Value) {
        sign(
            &self.app,
            json!({ "kind": format!("supply-chain.{kind}.1"), "body": body }),
        );
    }

    fn event(&self, mut body: Value) -> Value {
        body["at"] = json!({ "time": self.app.workspace().unwrap().clock.now(), "zone": "+08:00" });
        body["place"] = place("Ningbo", "CNNBO");
        body
    }

    fn make_lot(&self, number: &str, product: &str, count: i64) {
        let product = self.subject("product", product);
        let made = json!({ "number": number, "product": product, "quantity": pieces(count), "origin": "CN" });
        self.sign("lot-made", self.event(made));
    }

    fn item(&self, serial: &str) -> Value {
        let product = self.subject("product", "LAMP");
        let lot = self.subject("lot", "L-8");
        self.event(json!({ "serial": serial, "product": product, "gtin": GTIN, "lot": lot }))
    }

    fn call(&self, request: Value) -> Value {
        call_ok(&self.app, request)
    }

    fn check(&self, lot: &str, serial: &str) -> Value {
        self.call(json!({ "call": "serial-check", "subject": lot, "serial": serial }))
    }

    fn file(&self, request: Value) -> Vec<u8> {
        let reply = self.call(labels(request));
        decode_base64(reply["file"]["content"].as_str().unwrap(), "").unwrap()
    }

    fn run(&self, program: &str, arguments: &[&str]) -> String {
        let output = Command::new(program)
            .args(arguments)
            .current_dir(&self.folder.0)
            .output()
            .unwrap();
        assert!(output.status.success(), "{program}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    /// What a decoder reads on the first page, printed in black and white at this resolution.
    fn scan(&self, pdf: &[u8], dpi: &str, decoder: &[&str]) -> Vec<String> {
        std::fs::write(self.folder.0.join("labels.pdf"), pdf).unwrap();
        self.run("pdftoppm", &["-gray", "-r", dpi, "-singlefile", "labels.pdf", "page"]);
        let text = self.run(decoder[0], &[&decoder[1..], &["page.pgm"]].concat());
        let mut codes: Vec<String> = text.lines().map(str::to_owned).collect();
        codes.sort();
        codes
    }

    /// The lot and serial number that a scan leads to.
    fn resolve(&self, scanned: &str) -> (Option<Subject>, Option<String>) {
        let label = LabelData::parse(scanned).unwrap_or_else(|| panic!("{scanned}"));
        (label.find(&self.app.workspace().unwrap()).unwrap(), label.serial)
    }
}

const ZBAR: [&str; 4] = ["zbarimg", "--quiet", "--raw", "--nodbus"];

fn issue(lot: &str, source: Value) -> Value {
    json!({ "call": "serials-issue", "subject": lot, "source": source })
}

fn range(first: &str, count: u32) -> Value {
    json!({ "range": { "first": first, "count": count } })
}

fn labels(request: Value) -> Value {
    json!({ "call": "labels", "request": request })
}

/// The numbers of the rows in a reply, separated by spaces.
fn numbers(reply: &Value) -> String {
    let rows = reply["rows"].as_array().unwrap().iter();
    Vec::from_iter(rows.map(|row| row["number"].as_str().unwrap())).join(" ")
}

fn assert_serials_are_found(firm: &Factory) {
    // `SN0011` is only in a withdrawn series.
    for (text, lots) in [
        ("sn0007", "L-8"),
        ("T10", "L-8"),
        ("k-9", "L-7"),
        ("SN0011", ""),
        ("SN7", ""),
    ] {
        let found = firm.call(json!({ "call": "search", "text": text, "limit": 20 }));
        assert_eq!(numbers(&found), lots, "{text}");
        let verdict = firm.app.call(json!({ "call": "verify-code", "code": text }));
        let about = verdict.map(|verdict| verdict["about"].to_string());
        assert_eq!(
            about.is_ok_and(|about| about.contains(lots)),
            !lots.is_empty(),
            "{text}"
        );
    }
    crate::testing::read_model::assert_equals_rebuilt(&firm.app);
}

#[test]
fn no_serial_is_issued_twice_and_each_is_provable() {
    let firm = Factory::new();
    let first = firm.call(issue("L-7", range("SN0001", 300)));
    assert_eq!(first["last"], "SN0300");
    firm.sign("serial-made", firm.item("X1"));
    let sheet = "Packing list;\nNo.;Serial number\n1;K-9\n2;\"K;4\"\n";
    let list = firm.call(issue("L-7", json!({ "file": encode_base64(sheet.as_bytes()) })));
    assert_eq!((&list["count"], &list["last"]), (&json!(2), &Value::Null));
    let text = |text: &str| json!({ "text": text });
    for (source, code) in [
        (range("SN0300", 2), "serials.taken"),
        (range("SN00", 1000), "supply-chain.series-units"),
        (range("SN", 2), "serials.first"),
        (range("A1", 1_000_001), "serials.count"),
        (text("Q\nSN0007"), "serials.taken"),
        (text("Q\nK-9"), "serials.taken"),
        (text("Q\nX1"), "serials.taken"),
        (text("Q\nQ"), "serials.twice"),
        (text("灯1"), "serials.not-gs1"),
        (text("8.61234E+14"), "serials.rounded"),
        (text("1\tA\n2\tB"), "serials.column"),
        (text(" \n"), "serials.count"),
    ] {
        assert_eq!(
            call_error_code(&firm.app, issue("L-8", source.clone())),
            code,
            "{source}"
        );
    }
    let twice = json!({ "kind": "supply-chain.serial-made.1", "body": firm.item("SN0007") });
    let review = firm.call(json!({ "call": "review", "payloads": [twice] }));
    assert_eq!(review["problems"][0]["code"], "serials.taken");
    let page = firm.call(json!({ "call": "serials", "subject": "L-7", "draft": true }));
    assert_eq!((&page["free"], &page["next"]), (&json!(198), &json!("SN0301")));
    assert_eq!(firm.call(issue("L-8", text("序列号\nT10\nT9\nT11")))["last"], "T11");

    let present = firm.check("L-7", "K;4");
    let absent = firm.check("L-7", "SN301");
    let record = list["record"].as_str().unwrap();
    assert_eq!((&present["series"], &absent["made"]), (&list["record"], &json!(false)));
    assert!(present["proofs"][record].is_array() && absent["proofs"][record].is_array());
    assert_eq!(firm.check("L-8", "X1")["made"], true);
    firm.call(json!({ "call": "serials-withdraw", "subject": "L-7", "series": first["record"], "reason": "Misprint" }));
    assert_eq!(firm.check("L-7", "SN0007")["made"], false);
    firm.call(issue("L-8", range("SN0001", 10)));
    assert_serials_are_found(&firm);

    let Factory { app, folder } = firm;
    drop(app);
    let app = network::open_unlocked(&folder);
    let check = call_ok(
        &app,
        json!({ "call": "serial-check", "subject": "L-7", "serial": "K-9" }),
    );
    assert_eq!(check["made"], true);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: barcode readers")]
fn decoders_read_every_symbol_and_the_scan_finds_its_unit() {
    let firm = Factory::new();
    firm.call(issue("L-7", range("SN0001", 30)));
    let lot = firm.subject("lot", "L-7");
    let unit = |serial: &str| Some(serial.to_owned());
    assert_eq!(
        call_error_code(&firm.app, labels(json!({ "subject": "L-7" }))),
        "labels.no-base-url"
    );
    let sheets = firm.file(json!({ "subject": "L-7", "base_url": "Lamps.example/p/", "start": 22 }));
    assert_eq!(read_pages(&sheets).len(), 3);
    let urls = [1, 2, 3].map(|number| format!("{BASE}/01/{GTIN}/10/L-7/21/SN000{number}"));
    assert_eq!(firm.scan(&sheets, "200", &ZBAR), urls);
    assert_eq!(firm.resolve(&urls[1]), (Some(lot.clone()), unit("SN0002")));

    let one = |symbol: &str, stock: &str| {
        firm.file(json!({ "subject": "L-7", "symbol": symbol, "stock": stock, "from": "SN0012", "count": 1 }))
    };
    let elements = format!("01{GTIN}10L-7\u{1d}21SN0012");
    assert_eq!(firm.scan(&one("gs1-128", "100x50"), "203", &ZBAR), [elements.as_str()]);
    assert!(
        firm.run("zbarimg", &["--quiet", "--xml", "--nodbus", "page.pgm"])
            .contains("GS1")
    );
    // The decoder writes the leading FNC1, which marks GS1 data, as `|`.
    let read = firm.scan(&one("datamatrix", "40x30"), "203", &["dmtxread", "-N1", "-G", "124"]);
    assert_eq!(read, [format!("|{elements}")]);
    assert_eq!(firm.resolve(&elements), (Some(lot.clone()), unit("SN0012")));
    assert_eq!(
        firm.resolve(&format!("(01){GTIN}(21)SN0012")),
        (Some(lot), unit("SN0012"))
    );
    assert_eq!(firm.scan(&one("qr", "a4-65"), "300", &ZBAR).len(), 1);

    firm.call(issue("批次7", json!({ "text": "灯 1/a\n灯 2" })));
    let request = json!({ "subject": "批次7", "stock": "50x30", "language": "zh", "hidden_code": true });
    let roll = firm.file(request.clone());
    let [url] = &firm.scan(&roll, "203", &ZBAR)[..] else {
        panic!("one code on a label");
    };
    let lot = firm.subject("lot", "批次7");
    assert!(url.starts_with(&format!("{BASE}/l/")), "{url}");
    assert_eq!(firm.resolve(url), (Some(lot.clone()), unit("灯 1/a")));
    let words = read_pages(&roll)[0].concat();
    assert!(words.concat().contains("护眼台灯"), "{words:?}");
    let code = words.last().unwrap();
    let workspace = firm.app.workspace().unwrap();
    let is_code =
        |serial: &str| serial_numbers::is_hidden_code(&workspace, &lot, serial, &code.to_lowercase()).unwrap();
    assert!(
        is_code("灯 1/a") && !is_code("灯 2") && !url.contains(code.as_str()),
        "{words:?}"
    );
    assert_eq!(read_pages(&firm.file(request))[0].concat(), words);
    let table = firm.file(json!({ "subject": "批次7", "format": "csv", "hidden_code": true }));
    assert!(
        String::from_utf8(table)
            .unwrap()
            .contains(&format!("灯 1/a,{url},{code}\r\n"))
    );
    assert!(serial_numbers::is_labelled(&workspace, &lot).unwrap());

    let product = firm.scan(
        &firm.file(json!({ "subject": "台灯/2", "stock": "40x60" })),
        "203",
        &ZBAR,
    );
    assert_eq!(
        firm.resolve(&product[0]),
        (Some(firm.subject("product", "台灯/2")), None)
    );
    assert_impossible_labels_are_refused(&firm);
}

fn assert_impossible_labels_are_refused(firm: &Factory) {
    for (request, code) in [
        (json!({ "subject": "批次7", "symbol": "gs1-128" }), "labels.not-latin"),
        (
            json!({ "subject": "L-7", "symbol": "gs1-128", "stock": "40x30" }),
            "labels.too-small",
        ),
        (json!({ "subject": "L-8", "hidden_code": true }), "labels.need-serials"),
        (json!({ "subject": "L-7", "count": 5001 }), "labels.count"),
        (json!({ "subject": "L-7", "start": 25 }), "labels.start"),
        (json!({ "subject": "L-7", "from": "SN0031" }), "serials.unknown"),
        (json!({ "subject": "L-7", "stock": "0x0" }), "labels.stock"),
    ] {
        assert_eq!(call_error_code(&firm.app, labels(request)), code);
    }
}

/// The picture of a ZPL graphic field, as PBM.
fn graphic_field(zpl: &str) -> Vec<u8> {
    let field = zpl.split_once("^GFA,").unwrap().1.split_once("^FS").unwrap().0;
    let [bytes, _, row_bytes, data] = field.splitn(4, ',').collect::<Vec<_>>()[..] else {
        panic!("{field}");
    };
    let width = 2 * row_bytes.parse::<usize>().unwrap();
    let mut digits = String::new();
    let mut repeat = 1;
    for one in data.chars() {
        match one {
            ':' => digits.extend_from_within(digits.len() - width..),
            ',' => digits += &"0".repeat(width - digits.len() % width),
            'G'..='Y' => repeat = one as usize - 'F' as usize,
            digit => digits.extend(std::iter::repeat_n(digit, std::mem::replace(&mut repeat, 1))),
        }
    }
    assert_eq!((digits.len() / 2).to_string(), bytes);
    let head = format!("P4\n{} {}\n", 4 * width, digits.len() / width);
    [head.into_bytes(), hex::decode(digits).unwrap()].concat()
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: barcode readers")]
fn zpl_holds_no_text_of_the_user_and_long_runs_continue() {
    let firm = Factory::new();
    firm.make_lot("BIG", "LAMP", 6000);
    firm.call(issue("BIG", range("1", 6000)));
    let mut request = json!({ "subject": "BIG", "base_url": "https://lamps.example/~p", "format": "zpl" });
    assert_eq!(call_error_code(&firm.app, labels(request.clone())), "labels.count");
    (request["from"], request["count"]) = (json!("5001"), json!(2));
    assert_eq!(firm.call(labels(request.clone()))["next"], "5003");
    let zpl = String::from_utf8(firm.file(request)).unwrap();
    assert!(zpl.is_ascii() && !zpl.contains('~'));
    assert_eq!((zpl.matches("^XA").count(), zpl.matches("^XZ").count()), (2, 2));
    std::fs::write(firm.folder.0.join("label.pbm"), graphic_field(&zpl)).unwrap();
    let read = firm.run(ZBAR[0], &[&ZBAR[1..], &["label.pbm"]].concat());
    assert_eq!(
        read.trim(),
        format!("https://lamps.example/~p/01/{GTIN}/10/BIG/21/5001")
    );
}

#[test]
fn addresses_are_safe_paths_and_lead_back_to_their_lot() {
    let firm = Factory::new();
    let workspace = firm.app.workspace().unwrap();
    let mut directories = std::collections::BTreeSet::new();
    for number in ["2026/11-A", "2026/11-a", "..", "CON", "a_5F%b", "x.", "L 1?s=2#"] {
        firm.make_lot(number, "LAMP", 1);
        let lot = firm.subject("lot", number);
        let address = Address::of(&workspace, &lot).unwrap();
        let name = address.directory().strip_prefix("l/").unwrap().to_lowercase();
        assert!(
            name.chars()
                .all(|one| one.is_ascii_alphanumeric() || "-_".contains(one))
        );
        assert!(directories.insert(name));
        let found = firm.resolve(&address.url(BASE, Some("../1&s=2")));
        assert_eq!(found, (Some(lot), Some("../1&s=2".to_owned())));
    }
    let wrong = [
        "",
        "lamps",
        "ftp://a.example",
        "a.example/?x",
        "a.example/../b",
        "u@a.example",
        "灯.example",
    ];
    assert_eq!(wrong.map(|text| parse_base_url(text).is_ok()), [false; 7]);
}

#[test]
fn serials_of_a_shipment_are_entered_and_never_guessed() {
    let firm = Factory::new();
    firm.call(issue("L-7", range("S-001", 100)));
    let customer = json!({ "number": "W", "profile": testing::test_profile() });
    sign(
        &firm.app,
        json!({ "kind": "parties.partner-named.1", "body": customer }),
    );
    let us = json!({ "party": firm.app.workspace().unwrap().party() });
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let plan = json!({ "number": "S1", "consignor": us, "consignee": { "partner": firm.subject("partner", "W") }, "legs": [leg] });
    sign(
        &firm.app,
        json!({ "kind": "logistics.shipment-planned.1", "body": plan }),
    );
    let shipment = firm.subject("shipment", "S1");
    let content = json!({ "subject": firm.subject("lot", "L-7"), "quantity": pieces(12) });
    let packed = json!({ "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT", "contents": [content] }] });
    sign(
        &firm.app,
        json!({ "kind": "logistics.packed.1", "body": firm.event(packed) }),
    );
    assert_eq!(firm.check("L-7", "S-005")["shipments"], json!([]));
    let save = |text: &str| json!({ "call": "shipment-serials-save", "shipment": shipment, "text": text });
    assert_eq!(call_error_code(&firm.app, save("S-101")), "serials.not-packed");
    assert_eq!(
        call_error_code(&firm.app, save("S-001..S-013")),
        "serials.more-than-packed"
    );
    let lines = firm.call(save(&format!(
        "S-001 - S-010\nS-011\n{BASE}/01/{GTIN}/10/L-7/21/S-050\nS-001"
    )));
    assert_eq!(lines[0]["runs"], json!(["S-001..S-011", "S-050"]));
    assert_eq!(firm.check("L-7", "S-005")["shipments"], json!([shipment]));
}

#[test]
fn desktop_in_an_alliance_labels_random_serials() {
    let network = TestNetwork::new(1);
    let maker = network.join("Minghui", "CN", "exporter");
    let product = json!({ "number": "LAMP", "name": { "en": "Lamp" }, "unit": "H87" });
    maker.sign("supply-chain.product-defined.1", product, json!({}));
    let at = json!({ "time": maker.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let made = json!({ "number": "L-1", "product": maker.subject("product", "LAMP"), "quantity": pieces(9),
        "origin": "CN", "place": place("Ningbo", "CNNBO"), "at": at });
    maker.sign("supply-chain.lot-made.1", made, json!({}));
    let first = maker.call(issue("L-1", json!({ "random": 9 })))["first"].clone();
    let request = labels(json!({ "subject": "L-1", "base_url": BASE, "format": "csv", "hidden_code": true }));
    let before = maker.call(request.clone());
    maker.wait_until_sent();
    assert_eq!((&before["count"], &before), (&json!(9), &maker.call(request)));
    let check = maker.call(json!({ "call": "serial-check", "subject": "L-1", "serial": first }));
    assert_eq!(check["made"], true);
}

#[test]
fn an_article_filters_its_lots_and_scans_as_its_product() {
    let firm = Factory::new();
    let list = json!({ "call": "list", "table": "lots", "text": "台灯/2", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 20 });
    assert_eq!(numbers(&firm.call(list)), "批次7");
    let search = json!({ "call": "search", "text": "台灯/2", "limit": 2 });
    assert_eq!(numbers(&firm.call(search)), "台灯/2");
}
