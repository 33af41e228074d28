//! Writes unsigned CEB export messages (order, waybill, declaration list) for an exporter's customs client.
//!
//! CEB is China's system for cross-border e-commerce. Its regimes are 9610 (retail parcels), 1210 (retail from a bonded
//! zone), 9710 (sales to firms) and 9810 (to a warehouse abroad). Values come from the trade documents and the
//! `Particulars`. Each XML element takes the first of its candidates that has a text, so a later literal is a fallback,
//! such as `无` (none).

use super::codes::CURRENCIES;
use super::mapping::{
    DECLARATION_FIELDS, DECLARED_LINE_FIELDS, DESTINATION_FIELD, FieldMapping, MEASURE_FIELDS, ORDER_FIELDS,
    ORDER_LINE_FIELDS, TOTAL_FLAG, ValueEncoding, WAYBILL_FIELDS,
};
use super::units::StatutoryUnits;
use super::{NAMESPACE, schema};
use crate::messages::error::FormatError;
use crate::messages::field_paths::field_at;
use crate::trade_documents::{NamedParty, TradeDocuments};
use formats::day::Day;
use ledger::{Hash, Time};
use quick_xml::escape::escape;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use systems::customs::records::Regime;
use systems::shared::goods::Mode;
use ts_rs::TS;

/// Maximum number of goods lines per document.
const MAX_LINES: usize = 100;
/// Maximum number of documents per message.
const MAX_DOCUMENTS: usize = 100;

/// The `appType` of a new document, and of one that replaces an earlier document.
const APP_TYPE_NEW: &str = "1";
const APP_TYPE_CHANGE: &str = "2";
/// The `appStatus` of a document that is declared, not merely saved.
const APP_STATUS_DECLARED: &str = "2";
/// The `wrapType` for a kind of package that customs does not list.
const OTHER_PACKAGE: &str = "7";

/// The types of message that can be written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "CebMessage")]
pub enum Message {
    /// The order, by the platform or the exporter (CEB303).
    Order,
    /// The waybill, by the carrier (CEB505).
    Waybill,
    /// The declaration list (CEB603).
    Declaration,
}

/// The data that only China's customs requires. Most of it is the same for all of a firm's consignments.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "CebParticulars")]
pub struct Particulars {
    /// The creation time of the messages.
    #[ts(type = "string")]
    pub at: Time,
    /// The sender, as registered in the customs client.
    pub sender: NamedParty,
    /// The sender's number at the data exchange of China's Electronic Port.
    pub exchange: String,
    /// The platform that sold the goods, or the warehouse abroad. Without a number where it has none in China.
    pub platform: NamedParty,
    /// The carrier.
    pub carrier: NamedParty,
    /// The declarant: the exporter or its agent.
    pub agent: NamedParty,
    /// The manufacturer or the exporter's supplier. Without a number if it is not registered with customs.
    pub producer: NamedParty,
    /// The customs office of declaration, four digits.
    pub office: String,
    /// Customs office where goods leave the country.
    pub border: String,
    /// The day of departure; none until it is recorded, planned or entered.
    pub leaves: Option<Day>,
    /// The mode of transport; none until somebody states it.
    pub transport: Option<Mode>,
    /// Whether the goods go by post, which customs count as a mode of its own, whatever carries the mail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub by_post: Option<bool>,
    /// Code of the destination port.
    pub port: String,
    /// A simplified list: no licence, no export duty, no tax refund.
    pub simplified: bool,
    /// Brand, kind, make of the goods of each line, as the tariff asks for it.
    pub models: Vec<String>,
    /// The statutory units of the products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub units: Option<Vec<StatutoryUnits>>,
    /// The bonded zone that the goods leave; required under 1210.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub zone: Option<BondedZone>,
}

/// The warehouse in a special customs zone, and its account book with customs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
#[ts(rename = "CebZone")]
pub struct BondedZone {
    /// The firm that runs the warehouse.
    pub operator: NamedParty,
    /// The number of the account book.
    pub book: String,
    /// The number of each line's goods in that book.
    pub items: Vec<String>,
}

/// A message file, ready to be signed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// The suggested file name.
    pub name: String,
    pub text: String,
}

/// Writes a message for a consignment that leaves China under 9610, 9710, 9810 or 1210. The customs client signs it.
///
/// # Errors
/// One for each value that is missing, too long or has no Chinese customs code. The location is a document field,
/// `declaration.lines.0.item`, or a member of the particulars, `particulars.port`.
pub fn write(
    message: Message,
    documents: &TradeDocuments,
    particulars: &Particulars,
) -> Result<Document, Vec<FormatError>> {
    let part = write_part(message, documents, particulars, false)?;
    Ok(part.enclose(&part.text))
}

/// The XML of one consignment's documents, without the enclosing message.
pub struct Part {
    code: &'static str,
    number: String,
    text: String,
    sender: String,
}

impl Part {
    /// Wraps `documents` in a message that has this part's type, number and sender.
    fn enclose(&self, documents: &str) -> Document {
        let code = self.code;
        let body = format!("{documents}{}", self.sender);
        let number = self.number.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
        Document {
            name: format!("{code}-{number}-unsigned.xml"),
            text: format!(
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
                 <!-- 未签名，由海关客户端签名后发送。 Unsigned: the customs client signs and sends it. Unsigniert: Der Zoll-Client signiert und sendet es. -->\n\
                 <ceb:{code}Message guid=\"{}\" version=\"1.0\" xmlns:ceb=\"{NAMESPACE}\">\n{body}</ceb:{code}Message>\n",
                content_guid(&body),
            ),
        }
    }
}

/// Joins parts of one type and sender, of one document each, into as few messages as the schema allows.
pub fn bundle(parts: &[Part]) -> impl Iterator<Item = Document> {
    parts.chunks(MAX_DOCUMENTS).map(|parts| {
        let documents: String = parts.iter().map(|part| part.text.as_str()).collect();
        parts[0].enclose(&documents)
    })
}

/// Like [`write`], for [`bundle`]. A change replaces the document that customs have under the same number.
pub fn write_part(
    message: Message,
    documents: &TradeDocuments,
    particulars: &Particulars,
    is_change: bool,
) -> Result<Part, Vec<FormatError>> {
    let regime = documents.declaration.as_ref().and_then(|document| document.regime);
    // Supervision mode, and the type of an order: to a consumer, to a firm, to our own warehouse.
    let (mode, order_type) = match regime {
        Some(Regime::Cn9610) => ("9610", "E"),
        Some(Regime::Cn1210) => ("1210", "E"),
        Some(Regime::Cn9710) => ("9710", "B"),
        Some(Regime::Cn9810) => ("9810", "W"),
        _ => return Err(vec![FormatError::new("format.regime", "declaration.regime")]),
    };
    let mut writer = MessageWriter {
        documents: serde_json::to_value(documents).unwrap_or_default(),
        particulars,
        is_change,
        text: String::new(),
        errors: Vec::new(),
    };
    let (code, number) = match message {
        Message::Order => {
            // Without any order, one is attempted all the same, so that its missing values are reported.
            (0..documents.orders.len().max(1)).for_each(|at| writer.write_order(at, order_type));
            ("CEB303", "orders.0.number")
        }
        Message::Waybill => {
            writer.write_waybill();
            ("CEB505", "waybill.number")
        }
        Message::Declaration => {
            writer.write_declaration(mode);
            ("CEB603", "declaration.number")
        }
    };
    let text = std::mem::take(&mut writer.text);
    writer.write_transfer();
    if !writer.errors.is_empty() {
        return Err(writer.errors);
    }
    let number = field_at(&writer.documents, number)
        .and_then(Value::as_str)
        .unwrap_or_default();
    Ok(Part {
        code,
        number: number.to_owned(),
        text,
        sender: writer.text,
    })
}

/// A candidate value for an element: name, text and source path. The first candidate with a text is written.
type Candidate = (&'static str, Option<String>, String);

fn literal_candidate(name: &'static str, text: &str) -> Candidate {
    (name, Some(text.to_owned()), String::new())
}

/// A candidate from the member of the [`Particulars`] at `path`.
fn particular(name: &'static str, text: &str, path: &str) -> Candidate {
    (name, Some(text.to_owned()), format!("particulars.{path}"))
}

struct MessageWriter<'a> {
    documents: Value,
    particulars: &'a Particulars,
    is_change: bool,
    text: String,
    errors: Vec<FormatError>,
}

impl MessageWriter<'_> {
    fn write_order(&mut self, at: usize, order_type: &str) {
        let path = format!("orders.{at}");
        let mut head = self.header_values(&path);
        head.push(literal_candidate("orderType", order_type));
        head.extend(platform_values(self.particulars));
        head.extend(self.mapped_values(ORDER_FIELDS, &path));
        self.text += "  <ceb:Order>\n";
        self.write_element("OrderHead", &head);
        self.write_lines("OrderList", &path, |writer, line, _| {
            writer.mapped_values(ORDER_LINE_FIELDS, line)
        });
        self.text += "  </ceb:Order>\n";
    }

    fn write_waybill(&mut self) {
        let mut parts = self.header_values("waybill");
        parts.extend(carrier_values(self.particulars));
        parts.extend(self.mapped_values(WAYBILL_FIELDS, "waybill"));
        self.write_element("Logistics", &parts);
    }

    fn write_declaration(&mut self, mode: &str) {
        let path = "declaration";
        let particulars = self.particulars;
        let mut head = self.header_values(path);
        head.push(literal_candidate("tradeMode", mode));
        head.extend(border_values(particulars));
        head.extend(self.mapped_values(DECLARATION_FIELDS, path));
        head.extend(self.mapped_values(&[DESTINATION_FIELD], path));
        // Freight and insurance are sums, in the currency of the goods.
        head.extend([
            literal_candidate("fFlag", TOTAL_FLAG),
            literal_candidate("iFlag", TOTAL_FLAG),
        ]);
        head.extend(
            ["fCurrency", "iCurrency"]
                .map(|name| self.mapped_value(&(name, "currency", ValueEncoding::Code(CURRENCIES)), path)),
        );
        head.push(literal_candidate("wrapType", OTHER_PACKAGE));
        let zone = (mode == "1210").then(|| particulars.zone.clone().unwrap_or_default());
        if let Some(zone) = &zone {
            head.extend(self.zone_values(zone));
        }
        self.text += "  <ceb:Inventory>\n";
        self.write_element("InventoryHead", &head);
        self.write_lines("InventoryList", path, |writer, line, at| {
            let mut parts = writer.mapped_values(DECLARED_LINE_FIELDS, line);
            for (place, rows) in MEASURE_FIELDS.iter().enumerate() {
                parts.extend(writer.mapped_values(rows, &format!("{line}.measures.{place}")));
            }
            parts.push(writer.mapped_value(&DESTINATION_FIELD, path));
            parts.extend(zone.as_ref().map(|zone| zone_item(zone, at)));
            parts.push((
                "gmodel",
                particulars.models.get(at).cloned(),
                format!("particulars.models.{at}"),
            ));
            parts.extend([
                writer.mapped_value(&("barCode", "standard", ValueEncoding::Text), line),
                literal_candidate("barCode", "无"),
            ]);
            parts
        });
        self.text += "  </ceb:Inventory>\n";
    }

    /// The header values for a bonded zone (regime 1210). The schema makes them and the lines' item numbers optional,
    /// so missing ones are reported here.
    fn zone_values(&mut self, zone: &BondedZone) -> Vec<Candidate> {
        let mut parts = party_values(&zone.operator, "zone.operator", ["iacCode", "iacName"]).to_vec();
        parts.push(particular("emsNo", &zone.book, "zone.book"));
        let lines = field_at(&self.documents, "declaration.lines").and_then(Value::as_array);
        let items = (0..lines.map_or(0, Vec::len)).map(|at| zone_item(zone, at));
        for (_, text, path) in parts.iter().cloned().chain(items) {
            if text.is_none_or(|text| text.is_empty()) {
                self.errors.push(FormatError::new("format.missing", path));
            }
        }
        parts
    }

    /// Writes the sender block, which the data exchange requires.
    fn write_transfer(&mut self) {
        let mut parts = party_values(&self.particulars.sender, "sender", ["copCode", "copName"]).to_vec();
        parts.push(literal_candidate("dxpMode", "DXP"));
        parts.push(particular("dxpId", &self.particulars.exchange, "exchange"));
        self.write_element("BaseTransfer", &parts);
    }

    /// The header of each document, declared now.
    fn header_values(&self, path: &str) -> Vec<Candidate> {
        // Messages state China Standard Time, UTC+8, as `YYYYMMDDhhmmss`.
        let china = self.particulars.at.plus_millis(8 * 3_600_000).to_string();
        let time: String = china.chars().filter(char::is_ascii_digit).take(14).collect();
        let document = field_at(&self.documents, path)
            .map(Value::to_string)
            .unwrap_or_default();
        let guid = content_guid(&format!("{path} {time} {document}"));
        [
            ("guid", guid.as_str()),
            ("appType", if self.is_change { APP_TYPE_CHANGE } else { APP_TYPE_NEW }),
            ("appTime", &time),
            ("appStatus", APP_STATUS_DECLARED),
        ]
        .map(|(name, text)| literal_candidate(name, text))
        .to_vec()
    }

    fn mapped_values(&self, rows: &[FieldMapping], path: &str) -> Vec<Candidate> {
        rows.iter().map(|row| self.mapped_value(row, path)).collect()
    }

    fn mapped_value(&self, (name, inner, kind): &FieldMapping, path: &str) -> Candidate {
        let path = format!("{path}.{inner}");
        (
            name,
            field_at(&self.documents, &path).and_then(|value| kind.encode(value)),
            path,
        )
    }

    /// Writes a document's lines; missing line numbers and currencies are filled in from the document.
    fn write_lines(&mut self, name: &'static str, path: &str, parts: impl Fn(&Self, &str, usize) -> Vec<Candidate>) {
        let lines = field_at(&self.documents, &format!("{path}.lines"))
            .and_then(Value::as_array)
            .map_or(0, Vec::len);
        let error = |rule| FormatError::new(rule, format!("{path}.lines"));
        if lines == 0 {
            self.errors.push(error("format.missing"));
        } else if lines > MAX_LINES {
            self.errors
                .push(error("format.many").with("most", MAX_LINES).with("found", lines));
        }
        for at in 0..lines {
            let mut parts = parts(self, &format!("{path}.lines.{at}"), at);
            parts.push(literal_candidate("gnum", &(at + 1).to_string()));
            parts.push(self.mapped_value(&("currency", "currency", ValueEncoding::Code(CURRENCIES)), path));
            self.write_element(name, &parts);
        }
    }

    /// Writes an element with its children in schema order.
    fn write_element(&mut self, name: &str, candidates: &[Candidate]) {
        self.text += &format!("    <ceb:{name}>\n");
        for part in schema::export_schema().get(name).into_iter().flatten() {
            let all = || candidates.iter().filter(|(name, ..)| *name == part.name);
            let text = all().find_map(|(_, text, path)| Some((text.as_deref().filter(|text| !text.is_empty())?, path)));
            if let Some((text, path)) = text {
                if text.chars().any(is_forbidden) {
                    self.errors.push(FormatError::new("format.characters", path));
                }
                self.errors.extend(part.validate_text(text, path));
                self.text += &format!("      <ceb:{0}>{1}</ceb:{0}>\n", part.name, escape(text));
                continue;
            }
            // A value that exists but has no text could not be mapped to a code.
            let value = all().find_map(|(_, _, path)| Some((path, field_at(&self.documents, path)?.as_str()?)));
            if let Some((path, value)) = value.filter(|(_, value)| !value.is_empty()) {
                self.errors
                    .push(FormatError::new("format.code", path).with("found", value));
            } else if part.required {
                let path = all().next().map_or(part.name, |(_, _, path)| path);
                self.errors.push(FormatError::new("format.missing", path));
            }
        }
        self.text += &format!("    </ceb:{name}>\n");
    }
}

/// Whether XML forbids the character.
fn is_forbidden(c: char) -> bool {
    c.is_control() && !matches!(c, '\t' | '\n' | '\r') || matches!(c, '\u{fffe}' | '\u{ffff}')
}

fn party_values(party: &NamedParty, member: &str, [number, name]: [&'static str; 2]) -> [Candidate; 2] {
    [
        (number, party.number.clone(), format!("particulars.{member}.number")),
        (name, party.name.clone(), format!("particulars.{member}.name")),
    ]
}

fn zone_item(zone: &BondedZone, at: usize) -> Candidate {
    let path = format!("particulars.zone.items.{at}");
    ("itemRecordNo", zone.items.get(at).cloned(), path)
}

fn platform_values(particulars: &Particulars) -> Vec<Candidate> {
    let mut parts = party_values(&particulars.platform, "platform", ["ebpCode", "ebpName"]).to_vec();
    parts.push(literal_candidate("ebpCode", "无"));
    parts
}

fn carrier_values(particulars: &Particulars) -> [Candidate; 2] {
    party_values(&particulars.carrier, "carrier", ["logisticsCode", "logisticsName"])
}

/// The header values that come from the particulars.
fn border_values(particulars: &Particulars) -> Vec<Candidate> {
    // The codes of China's customs for the mode of transport.
    let transport = match particulars.transport {
        _ if particulars.by_post == Some(true) => "6",
        Some(Mode::Vessel | Mode::Barge) => "2",
        Some(Mode::Rail) => "3",
        Some(Mode::Truck) => "4",
        Some(Mode::Air) => "5",
        None => "",
    };
    let mut parts = platform_values(particulars);
    parts.extend(carrier_values(particulars));
    parts.extend(party_values(&particulars.agent, "agent", ["agentCode", "agentName"]));
    parts.extend(party_values(
        &particulars.producer,
        "producer",
        ["ownerCode", "ownerName"],
    ));
    parts.extend([
        // The fallback for a producer that is not registered with customs.
        literal_candidate("ownerCode", "NO"),
        particular("customsCode", &particulars.office, "office"),
        particular("portCode", &particulars.border, "border"),
        particular("POD", &particulars.port, "port"),
        // Export, not import.
        literal_candidate("ieFlag", "E"),
        (
            "ieDate",
            particulars.leaves.map(|day| day.to_string().replace('-', "")),
            "particulars.leaves".to_owned(),
        ),
        literal_candidate("statisticsFlag", if particulars.simplified { "A" } else { "B" }),
        literal_candidate("trafMode", transport),
    ]);
    parts
}

/// A deterministic 36-character UUID of the content: version 8 of RFC 9562.
fn content_guid(content: &str) -> String {
    let hash = Hash::of(content.as_bytes()).to_string().to_uppercase();
    let part = |from: usize, to: usize| hash.get(from..to).unwrap_or_default();
    format!(
        "{}-{}-8{}-A{}-{}",
        part(0, 8),
        part(8, 12),
        part(12, 15),
        part(15, 18),
        part(18, 30)
    )
}
