//! Maps the elements of CEB messages to the fields of the trade documents.
//!
//! CEB is China's system for cross-border e-commerce. Its declaration list is called `Inventory`, and its element names
//! are kept as the schema spells them.

use super::codes::{self, COUNTRIES, CURRENCIES, PACKAGES, UNITS};
use crate::messages::consignments::CollectedDocuments;
use crate::messages::field_paths::{field_at, set_field};
use crate::messages::xml::Element;
use crate::trade_documents::{DeclarationDocument, DeclaredLine, Measure, Order, OrderLine};
use formats::day::Day;
use formats::decimal::Decimal;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use systems::customs::records::Regime;

/// The schema's limit on documents per message and lines per document. The excess is reported and not read, so that an
/// untrusted file cannot multiply in size when each declaration is given its order.
const MAX_ITEMS: usize = 100;
/// The longest text that the schema allows.
const MAX_TEXT_CHARS: usize = 1000;

/// The value of `fFlag` and `iFlag` which says that freight or insurance is a total, not a rate.
pub(super) const TOTAL_FLAG: &str = "3";

/// How a message encodes a value.
#[derive(Clone, Copy, Debug)]
pub(super) enum ValueEncoding {
    Text,
    Number,
    /// A whole number.
    Count,
    /// A timestamp, of which only the day is used.
    Day,
    /// A code from this table.
    Code(&'static str),
}
use ValueEncoding::{Code, Count, Number, Text};

/// Element name, document field and encoding. Exports and imports share the mappings; each message has a subset of the
/// elements.
pub(super) type FieldMapping = (&'static str, &'static str, ValueEncoding);

pub(super) const ORDER_FIELDS: &[FieldMapping] = &[
    ("orderNo", "number", Text),
    ("ebcCode", "seller.number", Text),
    ("ebcName", "seller.name", Text),
    ("buyerName", "buyer.name", Text),
    ("buyerIdNumber", "buyer.number", Text),
    ("buyerTelephone", "buyer.phone", Text),
    ("consignee", "consignee.name", Text),
    ("consigneeTelephone", "consignee.phone", Text),
    ("consigneeAddress", "consignee.address", Text),
    ("goodsValue", "goods", Number),
    ("freight", "freight", Number),
    ("taxTotal", "tax", Number),
    ("discount", "discount", Number),
    ("acturalPaid", "total", Number),
    ("currency", "currency", Code(CURRENCIES)),
];

pub(super) const ORDER_LINE_FIELDS: &[FieldMapping] = &[
    ("gnum", "number", Count),
    ("itemNo", "item", Text),
    ("itemName", "description", Text),
    ("qty", "quantity", Number),
    ("unit", "unit", Code(UNITS)),
    ("price", "price", Number),
    ("totalPrice", "total", Number),
    ("currency", "currency", Code(CURRENCIES)),
];

const PAYMENT_FIELDS: &[FieldMapping] = &[
    ("orderNo", "order", Text),
    ("payerName", "payer.name", Text),
    ("payerIdNumber", "payer.number", Text),
    ("telephone", "payer.phone", Text),
    ("ebcCode", "payee.number", Text),
    ("ebcName", "payee.name", Text),
    ("charge", "amount", Number),
    ("amountPaid", "amount", Number),
    ("currency", "currency", Code(CURRENCIES)),
];

pub(super) const WAYBILL_FIELDS: &[FieldMapping] = &[
    ("logisticsNo", "number", Text),
    ("orderNo", "order", Text),
    ("ebcCode", "sender.number", Text),
    ("ebcName", "sender.name", Text),
    ("ebcTelephone", "sender.phone", Text),
    ("consignee", "consignee.name", Text),
    ("consigneeTelephone", "consignee.phone", Text),
    ("consigneeAddress", "consignee.address", Text),
    ("goodsInfo", "description", Text),
    ("grossWeight", "gross", Number),
    ("weight", "gross", Number),
    ("packNo", "packages", Count),
    ("freight", "freight", Number),
    ("insuredFee", "insurance", Number),
    ("currency", "currency", Code(CURRENCIES)),
];

pub(super) const DECLARATION_FIELDS: &[FieldMapping] = &[
    ("copNo", "number", Text),
    ("appTime", "date", ValueEncoding::Day),
    ("tradeMode", "mode", Text),
    ("orderNo", "order", Text),
    ("logisticsNo", "transport_document", Text),
    ("ebcCode", "exporter.number", Text),
    ("ebcName", "exporter.name", Text),
    ("consigneeAddress", "consignee.address", Text),
    ("grossWeight", "gross", Number),
    ("netWeight", "net", Number),
    ("packNo", "packages", Count),
    ("wrapType", "package_kind", Code(PACKAGES)),
    ("freight", "freight", Number),
    ("insuredFee", "insurance", Number),
];

pub(super) const DECLARED_LINE_FIELDS: &[FieldMapping] = &[
    ("gnum", "number", Count),
    ("itemNo", "item", Text),
    ("gcode", "tariff", Text),
    ("gname", "description", Text),
    ("qty", "quantity", Number),
    ("unit", "unit", Code(UNITS)),
    ("price", "price", Number),
    ("totalPrice", "total", Number),
    ("currency", "currency", Code(CURRENCIES)),
];

/// The quantities in the tariff's statutory units.
pub(super) const MEASURE_FIELDS: [[FieldMapping; 2]; 2] = [
    [("qty1", "quantity", Number), ("unit1", "unit", Code(UNITS))],
    [("qty2", "quantity", Number), ("unit2", "unit", Code(UNITS))],
];

/// Exports name the country of destination, imports the country of origin.
pub(super) const DESTINATION_FIELD: FieldMapping = ("country", "destination", Code(COUNTRIES));
const ORIGIN_FIELD: FieldMapping = ("country", "origin", Code(COUNTRIES));

impl ValueEncoding {
    /// Decodes an element's text; `None` if it is invalid.
    fn decode(self, text: &str) -> Option<Value> {
        Some(match self {
            Text => text.chars().take(MAX_TEXT_CHARS).collect::<String>().into(),
            Number => Decimal::parse(text).ok()?.to_string().into(),
            Count => text.parse::<u32>().ok()?.into(),
            ValueEncoding::Day => {
                let part = |from, to| text.get(from..to);
                let day = format!("{}-{}-{}", part(0, 4)?, part(4, 6)?, part(6, 8)?);
                Day::parse(&day).ok()?.to_string().into()
            }
            Code(table) => codes::to_standard(table, text).into(),
        })
    }

    /// Encodes a value; `None` if customs has no code for it.
    pub(super) fn encode(self, value: &Value) -> Option<String> {
        let text = value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned);
        match self {
            Code(table) => codes::to_chinese(table, &text).map(ToOwned::to_owned),
            _ => Some(text),
        }
    }
}

/// Collects the documents of a message; `false` if its type has none.
pub(super) fn collect_documents(message: &Element, collected: &mut CollectedDocuments) -> bool {
    let all = |name| message.children_named(name).take(MAX_ITEMS);
    let heads = |name, head| all(name).filter_map(move |part| part.children_named(head).next());
    let payment = |part: &Element, number| {
        (
            part.child_text(number).map(ToOwned::to_owned),
            read_fields(part, PAYMENT_FIELDS),
        )
    };
    let kind: String = message.name.chars().filter(char::is_ascii_digit).collect();
    // The message numbers are listed in the table of the parent module.
    match kind.as_str() {
        "303" | "311" => collected.orders.extend(all("Order").map(read_order)),
        "403" => collected
            .payments
            .extend(all("Receipts").map(|part| payment(part, "payNo"))),
        "411" => {
            let payments = heads("Payment", "PaymentHead").map(|part| payment(part, "payTransactionId"));
            collected.payments.extend(payments);
        }
        "505" => collected
            .waybills
            .extend(all("Logistics").map(|part| read_fields(part, WAYBILL_FIELDS))),
        "511" => collected
            .waybills
            .extend(heads("Logistics", "LogisticsHead").map(|part| read_fields(part, WAYBILL_FIELDS))),
        "603" => collected
            .declarations
            .extend(all("Inventory").map(|part| read_declaration(part, true))),
        "621" => collected
            .declarations
            .extend(all("Inventory").map(|part| read_declaration(part, false))),
        _ => return false,
    }
    true
}

/// Builds a document from the mapped child elements.
fn read_fields<T: DeserializeOwned + Default>(element: &Element, rows: &[FieldMapping]) -> T {
    let mut document = Value::Object(Map::new());
    for (name, path, kind) in rows {
        // If two elements map to one field, a message has only one of them.
        let value = element.child_text(name).and_then(|text| kind.decode(text));
        if let Some(value) = value.filter(|_| field_at(&document, path).is_none()) {
            set_field(&mut document, path, value);
        }
    }
    base::json::from_value(document).unwrap_or_default()
}

fn read_order(element: &Element) -> Order {
    let head = element.children_named("OrderHead").next();
    let lines = element.children_named("OrderList").take(MAX_ITEMS);
    Order {
        lines: lines
            .map(|line| read_fields::<OrderLine>(line, ORDER_LINE_FIELDS))
            .collect(),
        ..head.map(|head| read_fields(head, ORDER_FIELDS)).unwrap_or_default()
    }
}

fn read_declaration(element: &Element, exports: bool) -> DeclarationDocument {
    let Some(head) = element.children_named("InventoryHead").next() else {
        return DeclarationDocument::default();
    };
    let mut document: DeclarationDocument = read_fields(head, DECLARATION_FIELDS);
    let lines = element.children_named("InventoryList").take(MAX_ITEMS);
    document.lines = lines.map(|part| read_line(part, exports)).collect();
    if exports {
        document.destination = read_fields::<DeclarationDocument>(head, &[DESTINATION_FIELD]).destination;
        document.regime = match document.mode.as_deref() {
            Some("9710") => Some(Regime::Cn9710),
            Some("9810") => Some(Regime::Cn9810),
            Some("1210") => Some(Regime::Cn1210),
            // Mode 1239 has rules of its own, which none of our regimes covers.
            Some("1239") => None,
            _ => Some(Regime::Cn9610),
        };
    }
    // Only lines name the currency of the goods. The document has one if they all agree.
    let first = document.lines.first().and_then(|line| line.currency.clone());
    document.currency = first.filter(|first| document.lines.iter().all(|line| line.currency.as_ref() == Some(first)));
    // A document has one currency, so a cost that is given as a rate or in another currency than the goods is dropped.
    let is_total_in_goods_currency = |currency_element: &str, flag_element: &str| {
        let code = head
            .child_text(currency_element)
            .or_else(|| head.child_text("currency"));
        let currency = code.map(|code| codes::to_standard(CURRENCIES, code));
        currency == document.currency.as_deref() && head.child_text(flag_element).is_none_or(|flag| flag == TOTAL_FLAG)
    };
    if !is_total_in_goods_currency("fCurrency", "fFlag") {
        document.freight = None;
    }
    if !is_total_in_goods_currency("iCurrency", "iFlag") {
        document.insurance = None;
    }
    document
}

fn read_line(element: &Element, exports: bool) -> DeclaredLine {
    let mut line: DeclaredLine = read_fields(element, DECLARED_LINE_FIELDS);
    let measures = MEASURE_FIELDS.iter().map(|rows| {
        let mut measure: Measure = read_fields(element, rows);
        // 件 and 条 both map to pieces, but one 件 may hold three 条. The Chinese code is kept to tell them apart.
        let [_, (unit_element, ..)] = *rows;
        let code = element.child_text(unit_element);
        if measure.unit == line.unit && measure.quantity != line.quantity && code != element.child_text("unit") {
            measure.unit = code.map(ToOwned::to_owned);
        }
        measure
    });
    line.measures = measures.filter(|measure| measure.quantity.is_some()).collect();
    if !exports {
        line.origin = read_fields::<DeclaredLine>(element, &[ORIGIN_FIELD]).origin;
    }
    line
}
