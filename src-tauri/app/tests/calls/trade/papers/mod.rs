//! Makes every document of an export, and compares its numbers with a calculation that shares no code with it. The
//! files are kept in the folder that `SEALROAD_DOCUMENTS` names, if it is set.

mod cartons;
mod commercial;
mod issued;
mod omissions;
mod render;
mod vat;

use crate::testing::network::Machine;
use crate::testing::pdf::read_pages;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_ok};
use base::convert::{decode_base64, encode_base64};
use calamine::{Data, Reader as _, Xlsx};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use std::io::Cursor;
use trade::billing;
use trade::sales::order::order_changes;
use workspace::signing::review::sign_changes;

/// A red ring of 48 × 48 pixels.
const PICTURE: &str = "iVBORw0KGgoAAAANSUhEUgAAADAAAAAwAQMAAABtzGvEAAAABlBMVEX////IHigrioOjAAAAAXRSTlMAQObYZgAAAJpJREFUeNpVkDEOwyAMRT/KwFYuEJVrZIiUK3XMVo6Wo3AExgxR6Lf1qVpL8JDB5vsDI9637aH3QsTeK5FbOokNuOCLp8BMLph4Hw9MB2xFFoWKZC3awNOwYzYsWA0rD4yZ6VD4YLdiQ6zEC6nhQeTTsV0OKvuBknriBSr/NvPW+kjfSoQk/euUeI2iwTSmhh4WyBDZI7NknccH+s1ACV3VpcUAAAAASUVORK5CYII=";
const FREIGHT: i64 = 123_456;
const DEPOSIT: i64 = 40_000;
const PALLET_GRAMS: i64 = 18_500;

/// A line as a clerk would calculate it, in cents, grams and cubic millimetres.
struct Line {
    article: String,
    cartons: i64,
    per_carton: i64,
    /// In hundredths of a cent.
    price: i64,
    unit_grams: i64,
    width_mm: i64,
}

impl Line {
    fn new(number: i64) -> Self {
        Self {
            article: format!("MH-{number:04}"),
            cartons: 1 + number % 4,
            per_carton: 7 + number % 13,
            price: 83_335 + 1_225 * number,
            unit_grams: 151 + 13 * (number % 40),
            width_mm: 305 + number % 7,
        }
    }

    fn quantity(&self) -> i64 {
        self.cartons * self.per_carton
    }

    fn cents(&self) -> i64 {
        (self.quantity() * self.price + 50) / 100
    }

    fn net(&self) -> i64 {
        self.quantity() * self.unit_grams
    }

    fn gross(&self) -> i64 {
        self.net() + self.cartons * 755
    }

    fn volume(&self) -> i64 {
        self.cartons * 415 * self.width_mm * 275
    }
}

fn litres(mm3: i64) -> i64 {
    (mm3 + 500_000) / 1_000_000
}

struct Export {
    firm: Machine,
    lines: Vec<Line>,
}

impl Export {
    /// A factory, its products with long names, and a quotation that a customer without a key has ordered on.
    fn ordered(count: i64) -> Self {
        let folder = TestFolder::new();
        let app = folder.open();
        let profile = json!({ "country": "CN", "roles": ["exporter"],
            "name": { "en": "Ningbo Minghui Lighting and Electrical Appliances Import & Export Co., Ltd.",
                "zh": "宁波明辉照明电器进出口有限公司" },
            "address": "Building 7, 88 Jiangnan Road, High-Tech Industrial Development Zone, Ningbo 315040, Zhejiang",
            "identifiers": [{ "scheme": "cn-customs", "value": "3302961234" }] });
        call_ok(
            &app,
            json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" }),
        );
        let export = Self {
            firm: Machine::new(app, folder),
            lines: (1..=count).map(Line::new).collect(),
        };
        let profile = json!({ "name": { "de": "Müller & Söhne Leuchten- und Elektrogroßhandelsgesellschaft mbH & Co. KG" },
            "country": "DE", "address": "Ruhrorter Straße 187, 47119 Duisburg", "roles": ["buyer"],
            "identifiers": [{ "scheme": "eori", "value": "DE4711087" }] });
        let named = json!({ "number": "K1", "profile": profile });
        export.firm.sign("parties.partner-named.1", named, json!({}));
        let payloads: Vec<Value> = export.lines.iter().enumerate().map(product).collect();
        export.sign(json!({ "call": "review", "payloads": payloads }));
        export.sell("quotation");
        export.sell("sale");
        export
    }

    #[track_caller]
    fn sign(&self, call: Value) {
        let reply = self.firm.call(crate::testing::answer_billing(self.firm.app(), call));
        let review = if reply["review"].is_object() {
            &reply["review"]
        } else {
            &reply
        };
        assert_eq!(review["problems"], json!([]));
        self.firm
            .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    fn subject(&self, of: &str) -> String {
        let number = match of {
            "order" => "SO-2026-0007",
            "shipment" => "SH-2026-0004",
            _ => "INV-2026-0031",
        };
        self.firm.subject(of, number)
    }

    fn sell(&self, purpose: &str) {
        let workspace = self.firm.app().workspace().unwrap();
        let in_days = |days: i64| workspace.clock.now().plus_millis(days * DAY_MILLIS);
        let line = |line: &Line| {
            json!({ "product": { "known": self.firm.subject("product", &line.article) },
                "quantity": pieces(line.quantity()), "price": line.price })
        };
        let terms = json!({ "reference": "=B-4711/26", "language": "en+zh",
            "schedule": [{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }],
            "notify": { "name": "Hanse Zollagentur GmbH", "address": "Am Sandtorkai 40, 20457 Hamburg" } });
        let input = json!({ "purpose": purpose, "number": "SO-2026-0007", "currency": "USD", "freight": FREIGHT,
            "party": { "partner": self.firm.subject("partner", "K1") }, "terms": terms,
            "order": (purpose == "sale").then(|| self.subject("order")),
            "until": (purpose == "quotation").then(|| in_days(14)),
            "lines": self.lines.iter().map(line).collect::<Vec<_>>(),
            "delivery": { "incoterm": "CIF", "place": place("Hamburg", "DEHAM"), "by": in_days(60) } });
        let changes = order_changes(&workspace, serde_json::from_value(input).unwrap()).unwrap();
        sign_changes(&workspace, changes).unwrap();
    }

    fn set_up_documents(&self) {
        let account = json!({ "holder": "Ningbo Minghui Lighting and Electrical Appliances Import & Export Co., Ltd.",
            "bank": "Bank of China, Ningbo Branch", "address": "139 Yaohang Street, Ningbo", "bic": "BKCHCNBJ92A",
            "number": "364958327710", "currency": "USD" });
        self.sign(json!({ "call": "bank-account-review", "account": account }));
        let letterhead = json!({ "logo": PICTURE, "stamp": PICTURE, "signature": PICTURE,
            "signatory": "Li Wei, Export Manager", "contact": ["Tel. +86 574 5550 1234", "export@minghui.example"] });
        self.firm
            .call(json!({ "call": "letterhead-save", "letterhead": letterhead }));
    }

    /// Two pallets in two containers, or one in one.
    fn pallets(&self) -> usize {
        self.lines.len().min(2)
    }

    fn ship(&self, bill_of_lading: Option<&str>) {
        let row = |(index, line): (usize, &Line)| {
            let pallet = 1 + index * 2 / self.lines.len();
            json!({ "product": self.firm.subject("product", &line.article), "cartons": line.cartons,
                "per_carton": line.per_carton.to_string(), "gross_grams": line.gross() / line.cartons,
                "size": { "length_mm": 415, "width_mm": line.width_mm, "height_mm": 275 },
                "pallet": pallet, "container": pallet.to_string() })
        };
        let containers = [("CSQU3054383", "CN884411"), ("MSCU6639870", "CN884412")];
        let containers = containers.map(|(number, seal)| json!({ "number": number, "kind": "40HQ", "seal": seal }));
        let input = json!({ "subject": self.subject("order"), "number": "SH-2026-0004", "origin": "CN",
            "shortfall": { "rest": "new-lot" },
            "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }],
            "conveyance": "COSCO SHIPPING ARIES 031W", "bill_of_lading": bill_of_lading,
            "containers": containers[..self.pallets()], "marks": "M&S\nB-4711/26\nHAMBURG\nC/NO. 1-UP",
            "pallets": { "count": self.pallets(), "tare_grams": PALLET_GRAMS },
            "rows": self.lines.iter().enumerate().map(row).collect::<Vec<_>>() });
        self.sign(json!({ "call": "packing-review", "input": input }));
    }

    fn invoice(&self) {
        let deposit = json!({ "about": self.subject("order"), "amount": DEPOSIT });
        self.sign(json!({ "call": "payment-review", "input": deposit }));
        let input = json!({ "about": self.subject("shipment"), "number": "INV-2026-0031", "deposit": DEPOSIT });
        self.sign(json!({ "call": "billing-review", "input": input }));
    }

    /// Credits three pieces of the first line.
    fn credit(&self) {
        let line = json!({ "product": self.firm.subject("product", &self.lines[0].article), "quantity": pieces(3) });
        let input = json!({ "about": self.subject("invoice"), "number": "CN-2026-0002", "lines": [line],
            "reason": "Three shades broken in transit" });
        self.sign(json!({ "call": "billing-review", "input": input }));
    }

    fn file(&self, call: Value, prefix: &str) -> Vec<u8> {
        let reply = self.firm.call(call);
        let file = decode_base64(reply["content"].as_str().unwrap(), "").unwrap();
        if let Some(folder) = std::env::var_os("SEALROAD_DOCUMENTS") {
            let name = format!("{}-{prefix}-{}", self.lines.len(), reply["name"].as_str().unwrap());
            std::fs::write(std::path::Path::new(&folder).join(name), &file).unwrap();
        }
        file
    }

    /// Writes a document in both formats and reads them back.
    fn print(&self, paper: &str, of: &str, language: &str) -> Printed {
        let call = |format: &str| {
            json!({ "call": "paper", "paper": paper, "subject": self.subject(of), "language": language,
                "format": format })
        };
        // Unoptimised, a long PDF takes seconds.
        let is_wanted =
            self.lines.len() < 100 || paper == "invoice" || std::env::var_os("SEALROAD_DOCUMENTS").is_some();
        let pdf = is_wanted.then(|| {
            let pages = read_pages(&self.file(call("pdf"), language));
            if self.lines.len() == 1 || (self.lines.len() <= 12 && language == "en") {
                assert_eq!(pages.len(), 1, "{paper}");
            }
            // The signature shares its page with goods or with a clause.
            let last = pages.last().unwrap().concat().concat();
            assert!(last.contains("MH-") || last.contains("Languages:"), "{paper}: {last}");
            Cells::of_lines(&pages.concat(), language)
        });
        let mut workbook = Xlsx::new(Cursor::new(self.file(call("xlsx"), language))).unwrap();
        let cells = workbook.worksheet_range_at(0).unwrap().unwrap();
        let cells = Cells(cells.rows().map(<[Data]>::to_vec).collect());
        for absent in ["paper.", "did:key", "edger", "Sealroad", "Block "] {
            assert!(!cells.has(absent), "{paper} shows {absent}");
        }
        Printed { workbook: cells, pdf }
    }

    fn sum(&self, term: fn(&Line) -> i64) -> i64 {
        self.lines.iter().map(term).sum()
    }

    fn gaps(&self, of: &str) -> Vec<String> {
        let options = self
            .firm
            .call(json!({ "call": "paper-options", "subject": self.subject(of) }));
        let gaps = options["gaps"].as_array().unwrap().iter();
        gaps.map(|gap| gap["code"].as_str().unwrap().to_owned()).collect()
    }
}

fn product((index, line): (usize, &Line)) -> Value {
    let name = match index % 3 {
        0 => json!({ "en": "LED desk lamp with articulated aluminium arm, dimmable 2700–6500 K, USB-C charging port, \
                matt black, EU plug, in colour gift box",
            "zh": "LED 台灯，铝合金可调节灯臂，2700–6500K 调光，带 USB-C 充电口，哑光黑，欧规插头，彩盒装",
            "de": "LED-Schreibtischleuchte mit Aluminiumgelenkarm, dimmbar 2700–6500 K, USB-C-Ladeanschluss, \
                mattschwarz, Eurostecker, im Geschenkkarton" }),
        1 => json!({ "en": "Pendant lamp E27", "zh": "吊灯 E27", "de": "Pendelleuchte E27" }),
        _ => json!({ "en": "Wall lamp IP44", "zh": "壁灯 IP44", "de": "Wandleuchte IP44" }),
    };
    let body =
        json!({ "number": line.article, "name": name, "unit": "H87", "net_grams": line.unit_grams, "hs": "940521" });
    json!({ "kind": "supply-chain.product-defined.1", "body": body })
}

/// A document as read from its files.
struct Printed {
    workbook: Cells,
    pdf: Option<Cells>,
}

impl Printed {
    /// Searches the workbook, where no text is wrapped.
    fn has(&self, wanted: &str) -> bool {
        self.workbook.has(wanted)
    }

    #[track_caller]
    fn assert_row(&self, text: &str, expected: &[(i64, i32)]) {
        self.workbook.assert_row("XLSX", text, expected);
        if let Some(pdf) = &self.pdf {
            pdf.assert_row("PDF", text, expected);
        }
    }
}

struct Cells(Vec<Vec<Data>>);

fn has_text(row: &[Data], wanted: &str) -> bool {
    row.iter()
        .any(|cell| matches!(cell, Data::String(text) if text.contains(wanted)))
}

impl Cells {
    /// The lines of a PDF, with numbers read as the document's first language writes them.
    fn of_lines(lines: &[Vec<String>], language: &str) -> Self {
        let thousands = if language.starts_with("de") { '.' } else { ',' };
        let cell = |text: &String| {
            let digits = text.replace([thousands, ' '], "").replace(',', ".");
            digits.parse().map_or_else(|_| Data::String(text.clone()), Data::Float)
        };
        Self(lines.iter().map(|line| line.iter().map(cell).collect()).collect())
    }

    fn has(&self, wanted: &str) -> bool {
        self.0.iter().any(|row| has_text(row, wanted))
    }

    /// Asserts the last numbers of the first row with this text and any number, each given as digits and decimals.
    #[track_caller]
    fn assert_row(&self, format: &str, text: &str, expected: &[(i64, i32)]) {
        let number = |cell: &Data| {
            if let Data::Float(number) = cell {
                Some(*number)
            } else {
                None
            }
        };
        let rows = self.0.iter().filter(|row| has_text(row, text));
        let mut rows = rows.map(|row| row.iter().filter_map(number).collect::<Vec<f64>>());
        let found = rows.find(|numbers| !numbers.is_empty()).unwrap_or_default();
        let expected = expected
            .iter()
            .map(|(digits, scale)| *digits as f64 / 10_f64.powi(*scale));
        let expected: Vec<f64> = expected.collect();
        assert!(
            found.ends_with(&expected),
            "{format}, {text}: {found:?}, not {expected:?}"
        );
    }
}

fn assert_priced_documents(export: &Export) {
    let goods = export.sum(Line::cents);
    let quantity = export.sum(Line::quantity);
    let total = goods + FREIGHT;
    for (paper, of, language) in [
        ("quotation", "order", "en"),
        ("pro-forma", "order", "en+zh"),
        ("order-confirmation", "order", "en+de"),
        ("sales-contract", "order", "en+zh"),
        ("invoice", "invoice", "en"),
    ] {
        let cells = export.print(paper, of, language);
        for line in &export.lines {
            cells.assert_row(
                &line.article,
                &[(line.quantity(), 0), (line.price, 4), (line.cents(), 2)],
            );
        }
        cells.assert_row("Value of the goods", &[(quantity, 0), (goods, 2)]);
        cells.assert_row("Freight and insurance", &[(FREIGHT, 2)]);
        cells.assert_row("CIF Hamburg", &[(total, 2)]);
        assert!(cells.has("SAY US DOLLARS") && cells.has("=B-4711/26"), "{paper}");
        assert_eq!(
            cells.has("364958327710"),
            !matches!(paper, "quotation" | "order-confirmation"),
            "{paper}"
        );
        if paper == "invoice" {
            cells.assert_row(
                "Value of the goods",
                &[(export.sum(Line::net), 3), (quantity, 0), (goods, 2)],
            );
            cells.assert_row("Amount due", &[(total - DEPOSIT, 2)]);
            assert!(
                ["COSU6271184520", "CSQU3054383 / 40HQ / CN884411", "940521"]
                    .iter()
                    .all(|one| cells.has(one))
            );
        } else {
            // Shares are rounded half to even.
            let deposit = (total * 3 + 5) / 10 - i64::from(total * 3 % 20 == 5);
            cells.assert_row("30%", &[(deposit, 2)]);
            cells.assert_row("70%", &[(total - deposit, 2)]);
        }
    }
    let credited = (3 * export.lines[0].price + 50) / 100;
    let cells = export.print("credit-note", "invoice", "de");
    cells.assert_row("Gesamt", &[(3, 0), (credited, 2)]);
}

fn assert_shipping_documents(export: &Export) {
    let measures = |net, gross, volume| [(net, 3), (gross, 3), (litres(volume), 3)];
    let net = export.sum(Line::net);
    let gross = export.sum(Line::gross);
    let quantity = export.sum(Line::quantity);
    let totals = measures(net, gross, export.sum(Line::volume));
    let cartons = (export.sum(|line| line.cartons), 0);
    let list = export.print("packing-list", "shipment", "en+zh");
    let instruction = export.print("shipping-instruction", "shipment", "en");
    for line in &export.lines {
        let of_line = measures(line.net(), line.gross(), line.volume());
        let counts = [(line.cartons, 0), (line.per_carton, 0), (line.quantity(), 0)];
        list.assert_row(&line.article, &[counts, of_line].concat());
        instruction.assert_row(&line.article, &[&counts[..1], &of_line[..]].concat());
    }
    list.assert_row("Total", &[&[cartons, (quantity, 0)][..], &totals[..]].concat());
    instruction.assert_row("Total", &[&[cartons][..], &totals[..]].concat());
    let loaded = gross + PALLET_GRAMS * export.pallets() as i64;
    let loaded = format!("{}.{:02}", loaded / 1_000 % 1_000, loaded % 1_000 / 10);
    for cells in [&list, &instruction] {
        assert!(
            cells.has(&loaded) && cells.has("INV-2026-0031") && !cells.has("USD"),
            "{loaded}"
        );
    }
    assert!(instruction.has("Freight prepaid") && instruction.has("Hanse Zollagentur"));
    let application = export.print("origin-application", "shipment", "zh+en");
    application.assert_row("Total", &[(quantity, 0), (net, 3), (export.sum(Line::cents), 2)]);
    let statement = export.print("origin-statement", "shipment", "en+de");
    statement.assert_row("Total", &[(quantity, 0), (net, 3)]);
    assert!(statement.has("originate in: China") && statement.has("claims no tariff preference"));
}

fn assert_documents(count: i64) -> Export {
    let export = Export::ordered(count);
    export.set_up_documents();
    export.ship(Some("COSU6271184520"));
    export.invoice();
    export.credit();
    assert_priced_documents(&export);
    assert_shipping_documents(&export);
    export
}

#[test]
fn documents_of_one_line_match_the_calculation() {
    assert_documents(1);
}

#[test]
fn documents_of_twelve_lines_match_the_calculation() {
    let export = assert_documents(12);
    let goods = export.sum(Line::cents);
    let quantity = export.sum(Line::quantity);
    for (language, label, words) in [("zh", "货值", "美元"), ("de", "Warenwert", "US-Dollar")] {
        let cells = export.print("invoice", "shipment", language);
        cells.assert_row(label, &[(quantity, 0), (goods, 2)]);
        assert!(cells.has(words));
    }
}

#[test]
#[ignore = "long: fills a large ledger"]
fn documents_of_three_hundred_lines_match_the_calculation() {
    assert_documents(300);
}

/// Goods for 135.30 and 231.62, invoiced with a discount of 3 %, of which they bear 4.06 and 6.95.
fn discounted() -> Export {
    let export = Export::ordered(2);
    export.ship(None);
    let input = json!({ "about": export.subject("shipment"), "number": "INV-2026-0031", "reduction": 1_101 });
    export.sign(json!({ "call": "billing-review", "input": input }));
    export
}

#[test]
fn origin_application_states_the_value_after_the_discount() {
    let export = discounted();
    export
        .print("invoice", "invoice", "en")
        .assert_row("CIF Hamburg", &[(35_591 + FREIGHT, 2)]);
    let application = export.print("origin-application", "shipment", "en");
    for (row, cents) in [("Total", 35_591), ("MH-0001", 13_124), ("MH-0002", 22_467)] {
        application.assert_row(row, &[(cents, 2)]);
    }
}

#[test]
fn filings_are_drafted_with_the_value_after_the_discount() {
    use systems::customs::records::Regime;
    let export = discounted();
    let expected = json!({ "currency": "USD", "freight": FREIGHT, "lines": [13_124, 22_467] });
    for regime in [Regime::EuH1, Regime::EuH7, Regime::Cn9710, Regime::Cn0110] {
        let call = json!({ "call": "filing-draft", "shipment": export.subject("shipment"), "regime": regime });
        assert_eq!(export.firm.call(call)["private"]["values"], expected, "{regime:?}");
    }
}

#[test]
fn set_holds_what_exists_and_gaps_name_the_rest() {
    let export = Export::ordered(2);
    let firm = &export.firm;
    let shipment = export.subject("shipment");
    assert_eq!(export.gaps("order"), ["bank"]);
    export.ship(None);
    assert_eq!(export.gaps("shipment"), ["invoice", "bank", "transport-document"]);
    let names = |language: Value| {
        let file = export.file(
            json!({ "call": "paper-set", "shipment": shipment, "language": language }),
            "set",
        );
        let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
        let names = (0..archive.len()).map(|index| archive.by_index(index).unwrap().enclosed_name().unwrap());
        names.map(|name| name.display().to_string()).collect::<Vec<_>>()
    };
    let language =
        || firm.call(json!({ "call": "paper-options", "subject": export.subject("order") }))["language"].clone();
    assert_eq!(language(), "en+zh");
    assert_eq!(names(json!("de"))[0], "packing-list-SH-2026-0004.pdf");
    assert_eq!(language(), "de");
    export.set_up_documents();
    export.invoice();
    for shared in [true, true, false] {
        let file = encode_base64(b"passed");
        let attach =
            json!({ "call": "document-attach", "name": "测试 report.txt", "media_type": "text/plain", "file": file });
        let attached = [firm.call(attach)["id"].clone()];
        firm.call(
            json!({ "call": "note-add", "subject": shipment, "text": "", "attached": attached, "shared": shared }),
        );
    }
    assert_eq!(export.gaps("shipment"), ["transport-document"]);
    let options = firm.call(json!({ "call": "paper-options", "subject": export.subject("invoice") }));
    assert_eq!(options["shipment"], shipment);
    let expected = [
        "invoice-INV-2026-0031.pdf",
        "packing-list-SH-2026-0004.pdf",
        "shipping-instruction-SH-2026-0004.pdf",
        "origin-application-SH-2026-0004.pdf",
        "origin-statement-SH-2026-0004.pdf",
        "sales-contract-SO-2026-0007.pdf",
        "documents-SH-2026-0004.xlsx",
        "attachments/测试 report.txt",
        "attachments/测试 report (2).txt",
    ];
    assert_eq!(names(Value::Null), expected);
}

#[test]
fn name_that_is_only_chinese_is_a_gap() {
    let export = Export::ordered(1);
    for (name, expected) in [
        (json!({ "zh": "宁波LED照明" }), vec!["bank", "own-name"]),
        (json!({ "en": "宁波照明" }), vec!["bank", "own-name"]),
        (json!({ "zh": "宁波照明", "de": "Ningbo Licht" }), vec!["bank"]),
    ] {
        let profile =
            json!({ "name": name, "country": "CN", "roles": ["exporter"], "address": "Ningbo", "identifiers": [] });
        export
            .firm
            .sign("parties.updated.1", json!({ "profile": profile }), json!({}));
        assert_eq!(export.gaps("order"), expected, "{name}");
    }
}

#[test]
fn bad_requests_name_their_field() {
    let export = Export::ordered(1);
    let refusal = |call: Value| {
        let error = export.firm.app().call(call).unwrap_err();
        format!(
            "{} {}",
            error["code"].as_str().unwrap(),
            error["field"].as_str().unwrap_or("-")
        )
    };
    let save =
        |field: &str, value: String| refusal(json!({ "call": "letterhead-save", "letterhead": { field: value } }));
    let whole = decode_base64(PICTURE, "").unwrap();
    let mut huge = whole.clone();
    huge[16] = 0x7f;
    for file in [&b"GIF89a"[..], &whole[..whole.len() - 60], &huge[..]] {
        assert_eq!(save("stamp", encode_base64(file)), "letterhead.picture stamp");
    }
    assert_eq!(save("signatory", "x".repeat(101)), "letterhead.text signatory");
    assert_eq!(save("signatory", "Li\u{7}".to_owned()), "bad-text signatory");
    assert_eq!(export.firm.call(json!({ "call": "letterhead" }))["stamp"], "");
    let order = export.subject("order");
    let paper = |paper: &str, language: &str, format: &str| {
        refusal(json!({ "call": "paper", "paper": paper, "subject": order, "language": language, "format": format }))
    };
    assert_eq!(paper("pro-forma", "en+en", "pdf"), "unknown-choice language");
    assert_eq!(paper("penalties", "en", "xlsx"), "unknown-choice format");
    assert_eq!(paper("credit-note", "en", "pdf"), "paper-of-another subject");
    assert_eq!(
        refusal(json!({ "call": "paper-set", "shipment": order })),
        "paper-of-another shipment"
    );
}

#[test]
fn an_invoiced_discount_is_no_difference_from_the_order() {
    use systems::customs::records::Regime;
    let export = discounted();
    let shipment = export.subject("shipment");
    for regime in [Regime::EuH1, Regime::EuH7, Regime::Cn0110] {
        let mut draft = export
            .firm
            .call(json!({ "call": "filing-draft", "shipment": shipment, "regime": regime }));
        let mut checks = |lines: [i64; 2]| {
            draft["private"]["values"]["lines"] = json!(lines);
            let typed = json!({ "shipment": shipment, "declaration": draft["body"]["declaration"],
                "private": draft["private"] });
            let cases = export.firm.call(json!({ "call": "customs-check", "typed": typed }));
            let findings = cases[0]["findings"].as_array().unwrap().iter();
            findings.map(|found| found["check"].to_string()).collect::<Vec<_>>()
        };
        let as_ordered = checks([13_530, 23_162]);
        assert!(!as_ordered.concat().contains("arithmetic"), "{as_ordered:?}");
        assert_eq!(checks([13_124, 22_467]), as_ordered, "{regime:?}");
        assert_ne!(checks([12_000, 21_000]), as_ordered, "{regime:?}");
    }
}

#[test]
fn an_invoice_says_that_an_amount_is_missing() {
    let export = discounted();
    let firm = &export.firm;
    let invoice = export.subject("invoice");
    export.sign(json!({ "call": "payment-review", "input": { "about": invoice, "amount": 100 } }));
    let workspace = firm.app().workspace().unwrap();
    let pending = workspace.pending();
    let sheet = billing::query::read_invoice(&pending, &invoice.parse().unwrap()).unwrap();
    workspace
        .local_store
        .delete("openings", &sheet.payments[0].record)
        .unwrap();
    let lines = export.print("invoice", "invoice", "en").pdf.unwrap().0;
    assert!(lines.iter().any(|line| has_text(line, "A payment or credit note")));
}
