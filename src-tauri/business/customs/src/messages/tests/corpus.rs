//! Tests the CEB customs message reader and writer against China's official samples and schemas.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::checks::{Finding, check};
use crate::messages::ceb::{Message, write};
use crate::messages::{ParsedFiles, read};

fn corpus_dir() -> PathBuf {
    PathBuf::from(std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set")).join("china-ceb")
}

/// Messages by their number: `603`.
fn load_samples(corpus: &Path, side: &str) -> BTreeMap<String, Vec<u8>> {
    let files = std::fs::read_dir(corpus.join("samples").join(side)).unwrap();
    let named = files.map(|file| {
        let path = file.unwrap().path();
        let digits = path
            .file_name()
            .unwrap()
            .to_string_lossy()
            .chars()
            .filter(char::is_ascii_digit)
            .collect();
        (digits, std::fs::read(&path).unwrap())
    });
    named.collect()
}

/// A validator for the published schema.
struct Schema(uppsala::XsdValidator);

impl Schema {
    fn read(corpus: &Path, side: &str) -> Self {
        let path = corpus.join(format!("xsd/海关跨境{side}业务节点报文定义202205.xsd"));
        let text = std::fs::read_to_string(&path).unwrap();
        let schema = uppsala::parse(text.trim_start_matches('\u{feff}')).unwrap();
        Self(uppsala::XsdValidator::from_schema_with_base_path(&schema, Some(&path)).unwrap())
    }

    fn errors(&self, message: &[u8]) -> Vec<String> {
        let message = uppsala::parse_bytes(message).unwrap();
        self.0.validate(&message).iter().map(ToString::to_string).collect()
    }
}

fn read_message(message: &[u8]) -> ParsedFiles {
    read(&[("sample.xml", message)]).unwrap()
}

/// Mutations of a message: each omits, duplicates or lengthens one element.
fn mutations(message: &[u8]) -> Vec<String> {
    let text = String::from_utf8(message.to_vec()).unwrap();
    let lines: Vec<&str> = text.trim_start_matches('\u{feff}').lines().collect();
    let closes = |line: &&str| line.trim_start().starts_with("</");
    // Signature elements are not validated, so skip them.
    let leaf = |line: &&str| line.trim_start().starts_with('<') && line.contains("</") && !line.contains("ds:");
    let leaves = (0..lines.len()).filter(|at| leaf(&lines[*at]) && !closes(&lines[*at]));
    // The first document of each message is enough; the others repeat it.
    let mistake = |(kind, at): (usize, usize)| {
        let (start, end) = lines[at].split_at(lines[at].rfind("</").unwrap());
        let new = [
            String::new(),
            lines[at].repeat(2),
            format!("{start}{}{end}", "9".repeat(1001)),
        ];
        let mut lines = lines.clone();
        lines[at] = &new[kind % 3];
        lines.join("\n")
    };
    leaves.take(60).enumerate().map(mistake).collect()
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn sample_validation_agrees_with_schema() {
    let corpus = corpus_dir();
    let mut read = 0;
    let mut valid = 0;
    let mut mistakes = 0;
    for (side, name) in [("export", "出口"), ("import", "进口")] {
        let schema = Schema::read(&corpus, name);
        for (number, message) in load_samples(&corpus, side) {
            let deviations = read_message(&message).deviations;
            // A reply has nothing to check, which is not a format error.
            let reported: Vec<_> = deviations.iter().filter(|it| it.rule != "format.reply").collect();
            let errors = schema.errors(&message);
            assert_eq!(
                reported.is_empty(),
                errors.is_empty(),
                "{number}: {reported:#?} {errors:#?}"
            );
            reported
                .iter()
                .for_each(|it| println!("{number}: {it} {:?}", it.values));
            (read, valid) = (read + 1, valid + usize::from(errors.is_empty()));
            if errors.is_empty() {
                for text in mutations(&message) {
                    let reported: Vec<_> = read_message(text.as_bytes()).deviations;
                    let reported: Vec<_> = reported.iter().filter(|it| it.rule != "format.reply").collect();
                    let errors = schema.errors(text.as_bytes());
                    assert_eq!(
                        reported.is_empty(),
                        errors.is_empty(),
                        "{number}: {reported:#?} {errors:#?}\n{text}"
                    );
                    mistakes += 1;
                }
            }
        }
    }
    assert_eq!((read, valid), (39, 29));
    assert!(mistakes > 800, "{mistakes}");
}

/// The contents of all elements of this name, extracted independently of the parser under test.
fn element_texts<'a>(message: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!("<ceb:{name}>");
    let end = format!("</ceb:{name}>");
    let parts = message.split(&start).skip(1);
    parts.map(|part| part.split(&end).next().unwrap()).collect()
}

/// The first such element's value in hundred-thousandths.
fn element_number(message: &str, name: &str) -> i128 {
    let text = element_texts(message, name)[0];
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    format!("{whole}{part:0<5}").parse().unwrap()
}

fn count_findings(reading: &ParsedFiles, wanted: impl Fn(&Finding) -> bool) -> usize {
    let findings = reading.consignments.iter().flat_map(check);
    findings.filter(wanted).count()
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn finds_every_line_with_wrong_total() {
    let corpus = corpus_dir();
    let messages: BTreeMap<_, _> = ["export", "import"]
        .iter()
        .flat_map(|side| load_samples(&corpus, side))
        .collect();
    let mut counts = BTreeMap::new();
    for (kind, list) in [
        ("303", "OrderList"),
        ("311", "OrderList"),
        ("603", "InventoryList"),
        ("621", "InventoryList"),
    ] {
        let text = std::str::from_utf8(&messages[kind]).unwrap();
        let lines = element_texts(text, list);
        let wrong = |line: &&&str| {
            element_number(line, "qty") * element_number(line, "price") != element_number(line, "totalPrice") * 100_000
        };
        let wrong = lines.iter().filter(wrong).count();
        let multiplied =
            |it: &Finding| it.check == "arithmetic" && it.against.as_ref().is_some_and(|cell| cell.ends_with(".price"));
        assert_eq!(
            count_findings(&read_message(&messages[kind]), multiplied),
            wrong,
            "{kind}"
        );
        counts.insert(kind, (wrong, lines.len()));
    }
    let wanted = [("303", (0, 10)), ("311", (6, 12)), ("603", (10, 10)), ("621", (20, 20))];
    assert_eq!(counts, BTreeMap::from(wanted));
}

/// A number that appears both in a declaration list and in another message about the same order or parcel: that
/// message, its document element, the join key, the number's name there and in the list, and the field of the finding.
type CrossCheck = (
    &'static str,
    &'static str,
    &'static str,
    &'static str,
    &'static str,
    &'static str,
);

const EXPORT_CHECKS: &[CrossCheck] = &[
    (
        "303",
        "Order",
        "orderNo",
        "totalPrice",
        "totalPrice",
        "declaration.lines.0.total",
    ),
    ("303", "Order", "orderNo", "qty", "qty", "declaration.lines.0.quantity"),
    (
        "505",
        "Logistics",
        "logisticsNo",
        "freight",
        "freight",
        "declaration.freight",
    ),
    (
        "505",
        "Logistics",
        "logisticsNo",
        "insuredFee",
        "insuredFee",
        "declaration.insurance",
    ),
    (
        "505",
        "Logistics",
        "logisticsNo",
        "grossWeight",
        "grossWeight",
        "declaration.gross",
    ),
    (
        "505",
        "Logistics",
        "logisticsNo",
        "packNo",
        "packNo",
        "declaration.packages",
    ),
];
const IMPORT_CHECKS: &[CrossCheck] = &[
    (
        "511",
        "Logistics",
        "logisticsNo",
        "freight",
        "freight",
        "declaration.freight",
    ),
    (
        "511",
        "Logistics",
        "logisticsNo",
        "insuredFee",
        "insuredFee",
        "declaration.insurance",
    ),
    (
        "511",
        "Logistics",
        "logisticsNo",
        "weight",
        "grossWeight",
        "declaration.gross",
    ),
    (
        "511",
        "Logistics",
        "logisticsNo",
        "packNo",
        "packNo",
        "declaration.packages",
    ),
];

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn finds_every_mismatch_between_messages() {
    let corpus = corpus_dir();
    let mut counts = Vec::new();
    for (side, list, all) in [("export", "603", EXPORT_CHECKS), ("import", "621", IMPORT_CHECKS)] {
        let messages = load_samples(&corpus, side);
        let text = |kind: &str| std::str::from_utf8(&messages[kind]).unwrap();
        let documents = ["303", "403", "505", "603", "311", "411", "511", "621"];
        let files = documents
            .iter()
            .filter_map(|kind| Some((*kind, messages.get(*kind)?.as_slice())));
        let reading = read(&files.collect::<Vec<_>>()).unwrap();
        for (other, part, key, there, here, cell) in all {
            let others = element_texts(text(other), part);
            let differ = |declaration: &&&str| {
                let same = |other: &&&str| element_texts(other, key)[0] == element_texts(declaration, key)[0];
                others
                    .iter()
                    .rfind(same)
                    .is_some_and(|other| element_number(other, there) != element_number(declaration, here))
            };
            let lists = element_texts(text(list), "Inventory");
            let wanted = lists.iter().filter(differ).count();
            let between = |it: &Finding| {
                let other = it.against.as_deref().unwrap_or_default();
                it.field == *cell && (other.starts_with("orders.") || other.starts_with("waybill."))
            };
            assert_eq!(count_findings(&reading, between), wanted, "{other} {cell}");
            counts.push(wanted);
        }
        // The samples have an order of twelve billion of which 200.50 was paid, and imports whose consignee is not the
        // buyer.
        let others: &[(&str, usize)] = match side {
            "export" => &[("payments.0.amount", 10), ("orders.0.goods", 10)],
            _ => &[("waybill.consignee", 6)],
        };
        for (cell, wanted) in others {
            assert_eq!(count_findings(&reading, |it| it.field == *cell), *wanted, "{cell}");
        }
    }
    assert_eq!(counts, [10, 0, 10, 10, 10, 0, 5, 0, 0, 0]);
}

/// Writes the samples again, with their placeholder codes replaced.
#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn written_messages_are_schema_valid() {
    let corpus = corpus_dir();
    let messages = load_samples(&corpus, "export");
    let files = ["303", "505", "603"].map(|kind| {
        let text = std::str::from_utf8(&messages[kind]).unwrap();
        (
            kind,
            text.replace("unit>aaa", "unit>035")
                .replace("currency>aaa", "currency>142"),
        )
    });
    let files = files.each_ref().map(|(kind, text)| (*kind, text.as_bytes()));
    let documents = &read(&files).unwrap().consignments[0];
    let company = serde_json::json!({"name": "东方物通科技(北京)有限公司", "number": "1105910159"});
    let particulars = serde_json::json!({
        "at": "2026-12-01T23:30:00.000Z", "sender": company, "exchange": "DXPENT0000012345", "platform": {"name": "Plate-forme & Cie"}, "carrier": company,
        "agent": company, "producer": {"name": "小米"}, "office": "1500", "border": "1501", "leaves": "2026-12-03", "transport": "rail", "port": "2314",
        "simplified": true, "models": ["小米|44mm"]
    });
    let particulars = serde_json::from_value(particulars).unwrap();
    let schema = Schema::read(&corpus, "出口");
    for message in [Message::Order, Message::Waybill, Message::Declaration] {
        let document = write(message, documents, &particulars).unwrap();
        assert_eq!(
            schema.errors(document.text.as_bytes()),
            Vec::<String>::new(),
            "{}",
            document.text
        );
        assert_eq!(read_message(document.text.as_bytes()).deviations, []);
    }
}
