//! Tests the customs formats: written files round-trip, invalid data is never written, and untrusted files are handled
//! safely.

mod corpus;
mod hostile;

use super::ceb::{Document, Message, Particulars, write};
use super::error::ERROR_CODES;
use super::*;
use crate::checks::check;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const MESSAGES: [Message; 3] = [Message::Order, Message::Waybill, Message::Declaration];

/// Scarves and a tea set bound for Lyon, with the fields that China's messages can express.
fn retail_consignment() -> Value {
    let seller = json!({"name": "西安丝路电子商务有限公司", "number": "6101960ABC"});
    json!({
        "orders": [{
            "number": "T&E-2026-17", "currency": "CNY", "goods": "499.7", "freight": "0", "seller": seller,
            "lines": [
                {"number": 1, "item": "SC-3", "description": "真丝围巾 <90厘米>", "quantity": "3", "unit": "H87", "price": "99.9", "total": "299.7", "currency": "CNY"},
                {"number": 2, "item": "TE-1", "description": "陶瓷茶具", "quantity": "1", "unit": "SET", "price": "200", "total": "200", "currency": "CNY"}
            ]
        }],
        "waybill": {"number": "L2026120100017", "gross": "2.35", "packages": 1, "freight": "25.5", "insurance": "0", "currency": "CNY",
            "description": "真丝围巾、茶具", "sender": {"name": seller["name"], "number": seller["number"], "phone": "+86 29 8888 0000"}},
        "declaration": {
            "number": "LRN-17", "date": "2026-12-02", "regime": "cn9610", "mode": "9610", "order": "T&E-2026-17", "transport_document": "L2026120100017",
            "exporter": seller, "destination": "FR", "currency": "CNY", "freight": "25.5", "insurance": "0", "gross": "2.35", "net": "2.1",
            "packages": 1, "package_kind": "CT",
            "lines": [
                {"number": 1, "item": "SC-3", "tariff": "6214100000", "description": "真丝围巾", "quantity": "3", "unit": "H87", "price": "99.9",
                    "total": "299.7", "currency": "CNY", "measures": [{"quantity": "3", "unit": "H87"}, {"quantity": "0.3", "unit": "KGM"}]},
                {"number": 2, "item": "TE-1", "tariff": "6911101900", "description": "陶瓷茶具", "quantity": "1", "unit": "SET", "price": "200",
                    "total": "200", "currency": "CNY", "measures": [{"quantity": "1.8", "unit": "KGM"}]}
            ]
        }
    })
}

fn sample_particulars() -> Value {
    let us = json!({"name": "西安丝路电子商务有限公司", "number": "6101960ABC"});
    json!({
        "at": "2026-12-01T23:30:00.000Z", "sender": us, "exchange": "DXPENT0000012345", "platform": {"name": "Boutique de la Soie"},
        "carrier": {"name": "陕西邮政", "number": "6101980XYZ"}, "agent": us, "producer": {"name": "湖州丝绸厂"}, "office": "9005", "border": "9002",
        "leaves": "2026-12-03", "transport": "rail", "port": "2314", "simplified": true, "models": ["无品牌|90厘米|100%桑蚕丝", "无品牌|六件套|瓷"]
    })
}

/// The object with fields overridden; `null` removes one.
fn with_overrides(mut object: Value, cells: &[(&str, Value)]) -> Value {
    for (path, value) in cells {
        let (parent, name) = path.rsplit_once('/').unwrap();
        let parent = object.pointer_mut(parent).unwrap().as_object_mut().unwrap();
        parent.remove(name);
        if !value.is_null() {
            parent.insert(name.to_owned(), value.clone());
        }
    }
    object
}

fn write_message(message: Message, trade_documents: &Value, more: &Value) -> Result<Document, Vec<FormatError>> {
    let trade_documents: TradeDocuments = serde_json::from_value(trade_documents.clone()).unwrap();
    let more: Particulars = serde_json::from_value(more.clone()).unwrap();
    write(message, &trade_documents, &more)
}

fn write_all(trade_documents: &Value, more: &Value) -> Vec<Document> {
    MESSAGES
        .iter()
        .map(|message| write_message(*message, trade_documents, more).unwrap())
        .collect()
}

fn read_back(documents: &[Document]) -> ParsedFiles {
    let files: Vec<(&str, &[u8])> = documents
        .iter()
        .map(|it| (it.name.as_str(), it.text.as_bytes()))
        .collect();
    read(&files).unwrap()
}

#[test]
fn written_messages_round_trip() {
    for (regime, mode) in [("cn9610", "9610"), ("cn9710", "9710"), ("cn9810", "9810")] {
        let trade_documents = with_overrides(
            retail_consignment(),
            &[
                ("/declaration/regime", json!(regime)),
                ("/declaration/mode", json!(mode)),
            ],
        );
        let documents = write_all(&trade_documents, &sample_particulars());
        let reading = read_back(&documents);
        assert_eq!(reading.deviations, []);
        assert_eq!(
            reading.consignments,
            [serde_json::from_value::<TradeDocuments>(trade_documents).unwrap()]
        );
        assert_eq!(check(&reading.consignments[0]), []);
        let names: BTreeSet<&str> = documents.iter().map(|it| it.name.as_str()).collect();
        assert!(
            names.contains("CEB303-T-E-2026-17-unsigned.xml") && names.len() == 3,
            "{names:?}"
        );
    }
}

#[test]
fn bonded_export_names_its_zone_and_general_trade_has_no_messages() {
    let under = |regime: &str, mode: &str| {
        let cells = [
            ("/declaration/regime", json!(regime)),
            ("/declaration/mode", json!(mode)),
        ];
        with_overrides(retail_consignment(), &cells)
    };
    let refused = |documents: &Value| {
        let errors = write_message(Message::Declaration, documents, &sample_particulars()).unwrap_err();
        errors.into_iter().map(|error| error.field).collect::<Vec<_>>()
    };
    assert_eq!(refused(&under("cn0110", "0110")), ["declaration.regime"]);
    let bonded = under("cn1210", "1210");
    let missing = ["operator.number", "operator.name", "book", "items.0", "items.1"];
    assert_eq!(refused(&bonded), missing.map(|name| format!("particulars.zone.{name}")));
    let zone = json!({"operator": {"name": "西安综保仓储", "number": "610166000A"}, "book": "T9013W000001", "items": ["7", "8"]});
    let documents = write_all(&bonded, &with_overrides(sample_particulars(), &[("/zone", zone)]));
    for element in ["iacCode>610166000A<", "emsNo>T9013W000001<", "itemRecordNo>8<"] {
        assert!(documents[2].text.contains(element), "{}", documents[2].text);
    }
    let reading = read_back(&documents);
    assert_eq!(reading.deviations, []);
    assert_eq!(
        reading.consignments,
        [serde_json::from_value::<TradeDocuments>(bonded).unwrap()]
    );
}

/// Message type, the path and value of one override, and the expected error.
type RejectionCase = (Message, &'static str, Value, &'static str);

fn assert_rejected(refusals: &[RejectionCase], places: fn(&str, &Value) -> (Value, Value)) {
    for (message, path, value, error) in refusals {
        let (trade_documents, more) = places(path, value);
        let errors = write_message(*message, &trade_documents, &more).unwrap_err();
        let found: Vec<String> = errors.iter().map(ToString::to_string).collect();
        assert!(found.iter().any(|found| found == error), "{error}: {found:#?}");
        assert!(
            errors.iter().all(|error| ERROR_CODES.contains(&error.rule)),
            "{found:?}"
        );
    }
}

#[test]
#[rustfmt::skip]
fn writer_rejects_data_that_violates_schema() {
    use Message::{Declaration, Order, Waybill};
    let long = |count| json!("长".repeat(count));
    let trade_documents = [
        (Order, "/orders/0/number", long(61), "format.length at orders.0.number"),
        (Order, "/orders/0/lines/1/item", json!(null), "format.missing at orders.0.lines.1.item"),
        (Order, "/orders/0/lines/1/price", json!("0.000001"), "format.number at orders.0.lines.1.price"),
        (Order, "/orders/0/lines/1/unit", json!("BLL"), "format.code at orders.0.lines.1.unit"),
        (Order, "/orders/0/lines", json!([]), "format.missing at orders.0.lines"),
        (Order, "/orders/0/seller/name", json!("a\u{1}"), "format.characters at orders.0.seller.name"),
        (Order, "/declaration/regime", json!("eu-h7"), "format.regime at declaration.regime"),
        (Waybill, "/waybill/description", json!(""), "format.missing at waybill.description"),
        (Declaration, "/declaration/lines/0/item", long(21), "format.length at declaration.lines.0.item"),
        (Declaration, "/declaration/lines/0/tariff", json!("621410"), "format.length at declaration.lines.0.tariff"),
        (Declaration, "/declaration/lines/0/measures", json!([]), "format.missing at declaration.lines.0.measures.0.quantity"),
        (Declaration, "/declaration/destination", json!("KP"), "format.code at declaration.destination"),
    ];
    assert_rejected(&trade_documents, |path, value| (with_overrides(retail_consignment(), &[(path, value.clone())]), sample_particulars()));
    let more = [
        (Waybill, "/carrier/number", long(19), "format.length at particulars.carrier.number"),
        (Declaration, "/border", json!("90"), "format.length at particulars.border"),
        (Declaration, "/models", json!(["丝"]), "format.missing at particulars.models.1"),
        (Declaration, "/exchange", json!(""), "format.missing at particulars.exchange"),
    ];
    assert_rejected(&more, |path, value| (retail_consignment(), with_overrides(sample_particulars(), &[(path, value.clone())])));
}

#[test]
fn documents_are_grouped_into_consignments() {
    let parcel = |number: &str| {
        let cells = [
            "/orders/0/number",
            "/declaration/order",
            "/waybill/number",
            "/declaration/transport_document",
        ];
        with_overrides(retail_consignment(), &cells.map(|cell| (cell, json!(number))))
    };
    let both = [
        write_all(&parcel("A"), &sample_particulars()),
        write_all(&parcel("B"), &sample_particulars()),
    ]
    .concat();
    let order = |trade_documents: &TradeDocuments| trade_documents.orders[0].number.clone().unwrap();
    let reading = read_back(&both);
    assert_eq!(reading.consignments.iter().map(order).collect::<Vec<_>>(), ["A", "B"]);
    assert!(
        reading
            .consignments
            .iter()
            .all(|trade_documents| check(trade_documents).is_empty())
    );

    // Without its declaration, order B is a consignment of its own, as is the waybill, which names no order.
    let reading = read_back(&both[..5]);
    let parts = |trade_documents: &TradeDocuments| {
        (
            trade_documents.declaration.is_some(),
            trade_documents.orders.len(),
            trade_documents.waybill.is_some(),
        )
    };
    let parts: Vec<_> = reading.consignments.iter().map(parts).collect();
    assert_eq!(parts, [(true, 1, true), (false, 1, false), (false, 0, true)]);

    // One of each is one consignment, and a wrong number is found.
    let reading = read_back(&[both[0].clone(), both[4].clone(), both[5].clone()]);
    let rules: BTreeSet<&str> = check(&reading.consignments[0])
        .iter()
        .map(|finding| finding.check)
        .collect();
    assert_eq!((reading.consignments.len(), rules), (1, BTreeSet::from(["number"])));
}

/// A parcel for Düsseldorf under IOSS; its goods are traced on the ledger.
fn ioss_parcel() -> Value {
    let record = |name: &str| json!(ledger::Hash::of(name.as_bytes()));
    json!({
        "orders": [{"record": record("order"), "number": "W-1001", "currency": "EUR", "goods": "60",
            "lines": [{"number": 1, "item": "TS-1", "description": "T-shirt white", "quantity": "5", "price": "12", "total": "60"}]}],
        "packed": [{"record": record("made"), "item": "TS-1", "quantity": "5", "origin": "CN"}],
        "declaration": {
            "record": record("filed"), "number": "LRN-1", "date": "2026-12-01", "regime": "eu-h7", "order": "W-1001", "transport_document": "LX123456785CN",
            "consignee": {"name": "Anna Müller", "address": "Hauptstraße 1, 40210 Düsseldorf"}, "consumer": true, "ioss": "IM1560000015",
            "currency": "EUR", "goods": "60", "gross": "1.3", "packages": 1, "procedures": ["F48"],
            "lines": [{"number": 1, "item": "TS-1", "tariff": "610910", "description": "Men's T-shirt, knitted, cotton", "origin": "CN",
                "quantity": "5", "unit": "H87", "price": "12", "total": "60", "merchant": "TS-1", "manufacturer": "8817-W", "no_standard": true}]
        }
    })
}

#[test]
fn eu_declaration_names_elements_and_source_records() {
    let trade_documents: TradeDocuments = serde_json::from_value(ioss_parcel()).unwrap();
    let declaration = eu::write(&trade_documents).unwrap();
    let summary = |element: &eu::Element| {
        (
            element.element.clone().unwrap_or_default(),
            element.name.clone(),
            element.record,
        )
    };
    let item: Vec<_> = declaration.items[0].iter().map(summary).collect();
    for (element, name, record) in [
        ("18 05", "description", "filed"),
        ("16 08", "origin", "made"),
        ("14 14", "total", "order"),
    ] {
        let wanted = (
            element.to_owned(),
            name.to_owned(),
            Some(ledger::Hash::of(record.as_bytes())),
        );
        assert!(item.contains(&wanted), "{wanted:?}: {item:?}");
    }
    let text = serde_json::to_string(&declaration).unwrap();
    let reading = read(&[("h7.json", text.as_bytes())]).unwrap();
    let mut declared = trade_documents.declaration.clone().unwrap();
    declared.record = None;
    assert_eq!(
        (reading.consignments[0].declaration.clone(), reading.deviations),
        (Some(declared), vec![])
    );

    let text = text.replace("\"60\"", "60").replace("18 05", "18 06");
    let reading = read(&[("h7.json", text.as_bytes())]).unwrap();
    let places: Vec<String> = reading.deviations.iter().map(ToString::to_string).collect();
    let wanted = [
        "format.unexpected at items.0.description",
        "format.value at items.0.total",
        "format.value at elements.goods",
    ];
    assert_eq!(places, wanted);
    assert_eq!(eu::write(&TradeDocuments::default()).unwrap_err().rule, "format.regime");
}

#[test]
fn fields_map_to_official_element_names() {
    for (regime, cell, name) in [
        (Regime::EuH7, "lines.12.tariff", Some("18 09")),
        (Regime::EuH7, "destination", None),
        (Regime::EuH1, "destination", Some("16 03")),
        (Regime::Cn9610, "lines.0.tariff", Some("gcode")),
        (Regime::Cn9610, "transport_document", Some("logisticsNo")),
        (Regime::Cn9610, "lines.0.origin", None),
    ] {
        assert_eq!(element_name(regime, cell), name, "{cell}");
    }
}

/// The table in docs/customs.md matches the tables in the code.
#[test]
fn docs_list_every_data_element() {
    let guide = include_str!("../../../../../docs/customs.md");
    let rows = guide.lines().filter(|line| line.starts_with("| `"));
    let described: Vec<[&str; 3]> = rows
        .map(|row| [1, 2, 3].map(|at| row.split('|').nth(at).unwrap().trim().trim_matches('`')))
        .collect();
    for (prefix, eu::ElementMapping { name, h7, h1, .. }) in eu::HEADER_ELEMENTS
        .iter()
        .map(|row| ("", row))
        .chain(eu::LINE_ELEMENTS.iter().map(|row| ("items: ", row)))
    {
        let row = [&format!("{prefix}{name}"), *h7, *h1];
        assert!(described.contains(&row), "{row:?}");
    }
    assert_eq!(described.len(), eu::HEADER_ELEMENTS.len() + eu::LINE_ELEMENTS.len());
}
