//! Reads and writes EU import declarations, H7 and H1, as data elements: legal number, value and source record.
//!
//! No published format is accepted by all member states, so this is our own, described in docs/customs.md; the
//! declarant copies from it into the national system. Elements are numbered as in Annex B of Delegated Regulation (EU)
//! 2015/2446. Fields without a data element are included unnumbered, because the checks need them.

use super::consignments::CollectedDocuments;
use super::error::{FormatError, excerpt};
use super::field_paths::{field_at, set_field};
use crate::trade_documents::{DeclarationDocument, DeclaredLine, TradeDocuments};
use ledger::Hash;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use systems::customs::records::Regime;
use ts_rs::TS;

/// The maximum file size in bytes, enough for a thousand lines of goods.
const MAX_FILE_BYTES: usize = 4 << 20;

/// A declaration, element by element.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "EuDeclaration")]
pub struct Declaration {
    /// Which elements it has.
    pub data_set: DataSet,
    /// The header elements.
    pub elements: Vec<Element>,
    /// Elements of each line of goods.
    pub items: Vec<Vec<Element>>,
}

/// A column of Annex B.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "EuDataSet")]
pub enum DataSet {
    /// Consignments of low value.
    H7,
    /// Release for free circulation.
    H1,
}

/// A data element.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "EuElement")]
pub struct Element {
    /// Its number: `18 05`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub element: Option<String>,
    /// The name of the document field: `description`.
    pub name: String,
    /// Its value.
    pub value: Value,
    /// The record that the value comes from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub record: Option<Hash>,
}

/// The data element of a field. An empty string means that there is none.
pub(super) struct ElementMapping {
    pub(super) name: &'static str,
    pub(super) h7: &'static str,
    pub(super) h1: &'static str,
    /// The path of the same value in another document.
    also_at: &'static str,
}

const fn mapping(name: &'static str, h7: &'static str, h1: &'static str, also_at: &'static str) -> ElementMapping {
    ElementMapping { name, h7, h1, also_at }
}

#[rustfmt::skip]
pub(super) const HEADER_ELEMENTS: &[ElementMapping] = &[
    mapping("number", "12 09", "12 09", ""),
    mapping("date", "", "", ""),
    mapping("order", "12 08", "12 08", "orders.0.number"),
    mapping("transport_document", "12 05", "12 05", "waybill.number"),
    mapping("exporter.name", "13 01 016", "13 01 016", "orders.0.seller.name"),
    mapping("exporter.number", "13 01 017", "13 01 017", "orders.0.seller.number"),
    mapping("exporter.address", "13 01 018", "13 01 018", "orders.0.seller.address"),
    mapping("consignee.name", "13 04 016", "13 04 016", "orders.0.consignee.name"),
    mapping("consignee.number", "13 04 017", "13 04 017", "orders.0.consignee.number"),
    mapping("consignee.address", "13 04 018", "13 04 018", "orders.0.consignee.address"),
    mapping("consumer", "", "", ""),
    mapping("ioss", "13 16 034", "13 16 034", ""),
    mapping("procedures", "11 10", "11 10", ""),
    mapping("destination", "", "16 03", ""),
    mapping("currency", "14 14", "14 05", "orders.0.currency"),
    mapping("rate", "", "14 09", ""),
    mapping("goods", "14 14", "14 06", "orders.0.goods"),
    mapping("freight", "14 15", "14 04", "waybill.freight"),
    mapping("insurance", "14 15", "14 04", "waybill.insurance"),
    mapping("incoterm", "", "14 01", "orders.0.incoterm"),
    mapping("adjustments", "", "14 04", ""),
    mapping("customs_value", "", "", ""),
    mapping("gross", "18 04", "18 04", "waybill.gross"),
    mapping("net", "", "18 01", ""),
    mapping("packages", "18 06 004", "18 06 004", "waybill.packages"),
    mapping("package_kind", "", "18 06 003", "waybill.package_kind"),
];

/// These name no other document, because `related_paths` finds a line's goods there.
pub(super) const LINE_ELEMENTS: &[ElementMapping] = &[
    mapping("number", "11 03", "11 03", ""),
    mapping("item", "", "", ""),
    mapping("tariff", "18 09", "18 09", ""),
    mapping("description", "18 05", "18 05", ""),
    mapping("origin", "16 08", "16 08", ""),
    mapping("quantity", "", "", ""),
    mapping("unit", "", "", ""),
    mapping("measures", "18 02", "18 02", ""),
    mapping("price", "", "", ""),
    mapping("total", "14 14", "14 08", ""),
    mapping("customs_value", "", "", ""),
    mapping("currency", "14 14", "14 05", ""),
    mapping("net", "", "18 01", ""),
    mapping("gross", "18 04", "18 04", ""),
    mapping("procedures", "11 10", "11 10", ""),
    mapping("certificates", "12 03", "12 03", ""),
    mapping("merchant", "12 03 C127", "12 03 C127", ""),
    mapping("manufacturer", "12 03 C128", "12 03 C128", ""),
    mapping("standard", "12 03 C129", "12 03 C129", ""),
    mapping("no_standard", "12 04 Y081", "12 04 Y081", ""),
];

/// The element number for a field of the declaration or of one of its lines.
pub(super) fn element_number(regime: Regime, is_line: bool, name: &str) -> Option<&'static str> {
    let mut rows = if is_line { LINE_ELEMENTS } else { HEADER_ELEMENTS }.iter();
    let ElementMapping { h7, h1, .. } = rows.find(|row| row.name == name)?;
    let number = if regime == Regime::EuH7 { h7 } else { h1 };
    (!number.is_empty()).then_some(*number)
}

/// The declaration of a consignment, element by element.
///
/// # Errors
/// If there is none for the EU.
pub fn write(documents: &TradeDocuments) -> Result<Declaration, FormatError> {
    let declared = documents.declaration.as_ref();
    let data_set = match declared.and_then(|document| document.regime) {
        Some(Regime::EuH7) => DataSet::H7,
        Some(Regime::EuH1) => DataSet::H1,
        _ => return Err(FormatError::new("format.regime", "declaration.regime")),
    };
    let cells = serde_json::to_value(documents).unwrap_or_default();
    // The elements of the header or line at `path`, without those that have no value. `related` are the paths of the
    // same goods in other documents.
    let elements = |rows: &[ElementMapping], path: &str, related: &[String]| {
        let element = |ElementMapping { name, h7, h1, also_at }: &ElementMapping| {
            let value = field_at(&cells, &format!("{path}.{name}")).filter(|value| **value != json!([]))?;
            let code = if data_set == DataSet::H7 { h7 } else { h1 };
            // A value that another document also has is attributed to that document's record.
            let others = related
                .iter()
                .map(|twin| format!("{twin}.{name}"))
                .chain([(*also_at).to_owned()]);
            let mut agreeing = others.filter(|other| field_at(&cells, other) == Some(value));
            let record = agreeing.find_map(|other| documents.source_record(&other));
            Some(Element {
                element: (!code.is_empty()).then(|| (*code).to_owned()),
                name: (*name).to_owned(),
                value: value.clone(),
                record: record.or_else(|| documents.source_record(path)),
            })
        };
        rows.iter().filter_map(element).collect()
    };
    let lines = declared.map_or(&[][..], |document| &document.lines);
    let item = |(at, line)| {
        elements(
            LINE_ELEMENTS,
            &format!("declaration.lines.{at}"),
            &related_paths(documents, line),
        )
    };
    Ok(Declaration {
        data_set,
        elements: elements(HEADER_ELEMENTS, "declaration", &[]),
        items: lines.iter().enumerate().map(item).collect(),
    })
}

/// The paths of a line's goods in other documents: production records first, then orders.
fn related_paths(documents: &TradeDocuments, line: &DeclaredLine) -> Vec<String> {
    let same = |item: &Option<String>| item.is_some() && *item == line.item;
    let packed = documents.packed.iter().enumerate().filter(|(_, lot)| same(&lot.item));
    let packed = packed.map(|(at, _)| format!("packed.{at}"));
    let orders = documents.orders.iter().enumerate().flat_map(|(order, document)| {
        let lines = document.lines.iter().enumerate().filter(|(_, line)| same(&line.item));
        lines.map(move |(at, _)| format!("orders.{order}.lines.{at}"))
    });
    packed.chain(orders).collect()
}

/// Collects the declaration in a file; returns the elements that were skipped.
pub(super) fn read(text: &str, collected: &mut CollectedDocuments) -> Result<Vec<FormatError>, FormatError> {
    if text.len() > MAX_FILE_BYTES {
        return Err(FormatError::new("format.large", ""));
    }
    let broken = |error: serde_json::Error| FormatError::new("format.broken", "").with("line", error.line());
    let declaration: Declaration = serde_json::from_str(text).map_err(broken)?;
    let mut deviations = Vec::new();
    let lines = (0..).zip(&declaration.items);
    let lines = lines.map(|(at, item)| read_fields(item, LINE_ELEMENTS, &format!("items.{at}"), &mut deviations));
    let lines: Vec<DeclaredLine> = lines.collect();
    collected.declarations.push(DeclarationDocument {
        regime: Some(match declaration.data_set {
            DataSet::H7 => Regime::EuH7,
            DataSet::H1 => Regime::EuH1,
        }),
        lines,
        ..read_fields(&declaration.elements, HEADER_ELEMENTS, "elements", &mut deviations)
    });
    Ok(deviations)
}

/// Builds a document from these elements. Unknown or invalid ones are skipped and reported.
fn read_fields<T: DeserializeOwned + Default>(
    elements: &[Element],
    rows: &[ElementMapping],
    path: &str,
    deviations: &mut Vec<FormatError>,
) -> T {
    let mut document = json!({});
    for element in elements {
        // The name identifies an element. Its number may be left out, but if given must be that of H7 or H1.
        let known = rows.iter().any(|row| {
            let number_fits = element
                .element
                .as_deref()
                .is_none_or(|code| code == row.h7 || code == row.h1);
            row.name == element.name && number_fits
        });
        let field = || format!("{path}.{}", excerpt(&element.name));
        if !known {
            deviations.push(FormatError::new("format.unexpected", field()));
            continue;
        }
        // Each element is parsed alone first, so that one invalid value does not discard the whole document.
        let mut alone = json!({});
        set_field(&mut alone, &element.name, element.value.clone());
        if base::json::from_value::<T>(alone).is_err() {
            let error = FormatError::new("format.value", field());
            deviations.push(error.with("found", excerpt(&element.value.to_string())));
        } else {
            set_field(&mut document, &element.name, element.value.clone());
        }
    }
    base::json::from_value(document).unwrap_or_default()
}
