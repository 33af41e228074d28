//! Reads an import declaration in the British or the Danish layout. Their paths do not conflict, so both are tried.

use super::{
    CONSIGNMENT, DUTY, IDENTIFIERS, IMPORTER, INDICATORS, IOSS_ROLE, METHOD, NO_ADDITIONAL_PROCEDURE,
    NO_STANDARD_IDENTIFIER, OFFICES, PARTIES, Paths, TERMS, danish,
};
use crate::data_sets::elements::{QUALITY_CERTIFICATE, element};
use crate::data_sets::measures::Measure;
use crate::duty::VAT_PROCEDURES;
use crate::messages::eu::{DataSet, Declaration, Element};
use crate::messages::xml;
use base::error::{Result, UserError};
use formats::decimal::Decimal;
use formats::xml_tree::Node;
use serde_json::{Value, json};

const ITEM: &str = "GovernmentAgencyGoodsItem";
const CHARGE: &str = "Commodity/InvoiceLine/ItemChargeAmount";

/// Whether a file begins like XML of the WCO Data Model.
pub(crate) fn is_wco(bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(bytes.get(..4096).unwrap_or(bytes));
    start.trim_start().starts_with('<') && start.contains("urn:wco:datamodel")
}

/// The first element at a path.
fn find<'a>(node: &'a Node, path: &str) -> Option<&'a Node> {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    let mut children = node.children.iter().filter(|child| child.name == name);
    children.find_map(|child| {
        if rest.is_empty() {
            Some(child)
        } else {
            find(child, rest)
        }
    })
}

fn text<'a>(node: &'a Node, path: &str) -> &'a str {
    find(node, path).map_or("", |found| found.text.trim())
}

fn currency<'a>(node: &'a Node, path: &str) -> &'a str {
    let mut attributes = find(node, path).into_iter().flat_map(|found| &found.attributes);
    attributes
        .find(|(name, _)| name == "currencyID")
        .map_or("", |(_, value)| value.as_str())
}

/// Collects data elements. Empty values are left out, and the first of a name counts.
#[derive(Default)]
struct Collector {
    elements: Vec<Element>,
}

impl Collector {
    fn has(&self, name: &str) -> bool {
        self.elements.iter().any(|known| known.name == name)
    }

    fn put(&mut self, name: &str, value: Value) {
        if value != "" && value != json!([]) && !self.has(name) {
            self.elements.push(element(name, value));
        }
    }

    /// A count. Anything else stays text, so that the check reports it.
    fn put_count(&mut self, name: &str, text: &str) {
        self.put(name, text.parse::<u32>().map_or_else(|_| json!(text), Value::from));
    }

    fn put_all(&mut self, node: Option<&Node>, paths: Paths) {
        for (path, name) in paths {
            self.put(name, json!(node.map_or("", |node| text(node, path))));
        }
    }
}

/// The `Declaration` element at any depth, with its `GoodsShipment`.
fn find_declaration(node: &Node) -> Option<(&Node, &Node)> {
    match find(node, "GoodsShipment").filter(|_| node.name == "Declaration") {
        Some(shipment) => Some((node, shipment)),
        None => node.children.iter().find_map(find_declaration),
    }
}

/// The code of a document: `N705`.
fn document_code(document: &Node) -> String {
    format!("{}{}", text(document, "CategoryCode"), text(document, "TypeCode"))
}

/// Reads an import declaration. The British layout names no data set: there, only H1 requests a procedure.
pub(crate) fn read(source: &str) -> Result<Declaration> {
    let root = xml::parse(source)?;
    let Some((node, shipment)) = find_declaration(&root) else {
        let name: String = root.name.chars().take(40).collect();
        return Err(UserError::relayed("format.reply").with("message", name));
    };
    let kind = text(node, "TypeCode");
    let category = text(node, "ProcedureCategory");
    // Exports, and data sets other than H1 (full) and H7 (low value), are not supported.
    if kind.starts_with("EX") || !matches!(category, "" | "H1" | "H7") {
        return Err(UserError::relayed("format.regime"));
    }
    let mut header = Collector::default();
    header.put("number", json!(text(node, "FunctionalReferenceID")));
    let date = text(node, "IssueDateTime/DateTimeString");
    let date = [0..4, 4..6, 6..8].map(|digits| date.get(digits));
    if let [Some(year), Some(month), Some(day)] = date {
        header.put("date", json!(format!("{year}-{month}-{day}")));
    }
    let (declaration_type, additional_type) = kind.split_at_checked(2).unwrap_or_default();
    header.put("declaration_type", json!(declaration_type));
    header.put("additional_type", json!(additional_type));
    header.put("currency", json!(currency(node, "InvoiceAmount")));
    header.put_count("packages", text(node, "TotalPackageQuantity"));
    let totals: Paths = &[
        ("DeclarationOfficeID", "office"),
        ("Submitter/ID", "submitter"),
        ("InvoiceAmount", "goods"),
        ("TotalGrossMassMeasure", "gross"),
    ];
    for paths in [totals, PARTIES, OFFICES] {
        header.put_all(Some(node), paths);
    }
    read_shipment(shipment, &mut header);
    let items = shipment.children_named(ITEM);
    let items = items.map(|item| read_item(item, &mut header)).collect();
    // Only the Danish layout has a category.
    if !category.is_empty() {
        read_danish(shipment, &mut header);
    }
    let is_h1 = category == "H1" || category.is_empty() && header.has("requested_procedure");
    Ok(Declaration {
        data_set: if is_h1 { DataSet::H1 } else { DataSet::H7 },
        elements: header.elements,
        items,
    })
}

fn read_shipment(shipment: &Node, header: &mut Collector) {
    let plain: Paths = &[
        ("TransactionNatureCode", "transaction_nature"),
        ("CustomsValuation/FreightChargeAmount", "freight"),
        ("Destination/CountryCode", "destination"),
        ("ExportCountry/ID", "dispatch_country"),
    ];
    for paths in [plain, IMPORTER, TERMS] {
        header.put_all(Some(shipment), paths);
    }
    header.put_all(find(shipment, "Consignment"), CONSIGNMENT);
    read_references(shipment, header);
}

/// What Denmark states elsewhere, or only for each item.
fn read_danish(shipment: &Node, header: &mut Collector) {
    let anywhere: Paths = &[
        ("TransactionNatureCode", "transaction_nature"),
        ("Destination/CountryCode", "destination"),
        ("DispatchCountry/ID", "dispatch_country"),
        ("GoodsMeasure/GrossMassMeasure", "gross"),
        ("GoodsLocation/IdentificationType", "location_qualifier"),
        ("TransportContractDocument/ID", "transport_document"),
        ("TransportContractDocument/Type", "transport_document_type"),
    ];
    let consignment = find(shipment, "Consignment");
    for node in [shipment]
        .into_iter()
        .chain(consignment)
        .chain(shipment.children_named(ITEM))
    {
        for paths in [anywhere, danish::CONSIGNOR, danish::TRANSPORT, danish::TERMS] {
            header.put_all(Some(node), paths);
        }
        let mut documents = node.children_named("SupportingDocument");
        let invoice = documents.find(|one| document_code(one) == danish::INVOICE);
        header.put_all(invoice, &[("ID", "invoice")]);
    }
    if let Some(place) = find(shipment, "Consignment/GoodsLocation") {
        let at = |path: &str| text(place, path);
        let address = format!(
            "{}, {} {}",
            at("Address/Line"),
            at("Address/PostcodeID"),
            at("Address/CityName")
        );
        let position = format!("{}, {}", at("latitude"), at("longitude"));
        let codes = danish::LOCATIONS.map(|(_, path, _)| at(path));
        for value in codes.into_iter().chain([address.as_str(), position.as_str()]) {
            header.put("location", json!(value.trim_matches([',', ' '])));
        }
    }
    read_totals(shipment, header);
    // Denmark's shared number for private persons identifies nobody; it only marks a consumer.
    let is_private = |one: &Element| one.name == "consignee.number" && one.value == danish::PRIVATE_PERSON;
    if let Some(at) = header.elements.iter().position(is_private) {
        header.elements.remove(at);
        header.put("consumer", json!(true));
    }
}

/// Empty if there is nothing to add, or a part is no number.
fn sum<'a>(nodes: impl Iterator<Item = &'a Node>, path: &str) -> String {
    let parts: Option<Vec<Decimal>> = nodes.map(|node| Decimal::parse(text(node, path)).ok()).collect();
    let parts = parts.filter(|parts| !parts.is_empty());
    parts.map_or_else(String::new, |parts| parts.into_iter().sum::<Decimal>().to_string())
}

/// Adds up the items where the header has no total. Amounts count only in the currency of the goods.
fn read_totals(shipment: &Node, header: &mut Collector) {
    const FREIGHT: &str = "Freight/rate";
    let items = || shipment.children_named(ITEM);
    let of_goods = items().next().map_or("", |item| currency(item, CHARGE));
    for (parent, path, name) in [
        (ITEM, CHARGE, "goods"),
        ("Consignment", FREIGHT, "freight"),
        (ITEM, FREIGHT, "freight"),
    ] {
        let stating = || {
            shipment
                .children_named(parent)
                .filter(|node| find(node, path).is_some())
        };
        if stating().all(|node| currency(node, path) == of_goods) {
            header.put(name, json!(sum(stating(), path)));
        }
    }
    header.put("gross", json!(sum(items(), "Commodity/GoodsMeasure/GrossMassMeasure")));
    let packages = items().flat_map(|item| item.children_named("Packaging"));
    header.put_count("packages", &sum(packages, "QuantityQuantity"));
}

/// The IOSS number and the documents, which other systems state for the shipment or for each item.
fn read_references(node: &Node, header: &mut Collector) {
    for party in node.children_named("DomesticDutyTaxParty") {
        if text(party, "RoleCode") == IOSS_ROLE {
            header.put("ioss", json!(text(party, "ID")));
        }
    }
    for document in node.children_named("PreviousDocument") {
        // UN/EDIFACT numbers transport documents from 700.
        let name = match text(document, "TypeCode").chars().next() {
            None | Some('7') => "transport_document",
            Some(_) => "previous_document",
        };
        header.put(name, json!(text(document, "ID")));
        header.put(&format!("{name}_type"), json!(document_code(document)));
    }
}

/// Reads an item's elements. Those that we keep once for all items go into `header`.
fn read_item(node: &Node, header: &mut Collector) -> Vec<Element> {
    let mut item = Collector::default();
    item.put_count("number", text(node, "SequenceNumeric"));
    let plain: Paths = &[
        ("StatisticalValueAmount", "statistical_value"),
        ("Commodity/Description", "description"),
        ("Commodity/GoodsMeasure/GrossMassMeasure", "gross"),
        ("Commodity/GoodsMeasure/NetNetWeightMeasure", "net"),
        (CHARGE, "total"),
        ("Origin/CountryCode", "origin"),
    ];
    item.put_all(Some(node), plain);
    item.put("currency", json!(currency(node, CHARGE)));
    header.put("currency", json!(currency(node, CHARGE)));
    let commodity = find(node, "Commodity");
    let code = |kind: &str| {
        let mut all = commodity
            .into_iter()
            .flat_map(|one| one.children_named("Classification"));
        all.find(|one| text(one, "IdentificationTypeCode") == kind)
            .map_or("", |one| text(one, "ID"))
    };
    item.put("tariff", json!(["TSP", "HS", "CN", "TRC"].map(code).concat()));
    read_documents(node, &mut item, header);
    read_procedures(node, &mut item, header);
    read_references(node, header);
    header.put_all(commodity, DUTY);
    header.put_all(Some(node), METHOD);
    header.put_all(Some(node), INDICATORS);
    header.put("marks", json!(text(node, "Packaging/MarksNumbersID")));
    header.put("packaging", json!(text(node, "Packaging/TypeCode")));
    item.elements
}

/// Sorts an item's documents by their codes into product identifiers, certificates and the codes of measures.
fn read_documents(node: &Node, item: &mut Collector, header: &mut Collector) {
    let mut certificates = Vec::new();
    let documents = ["AdditionalDocument", "SupportingDocument", "AdditionalReference"];
    for document in documents.into_iter().flat_map(|name| node.children_named(name)) {
        let code = document_code(document);
        let id = text(document, "ID");
        match IDENTIFIERS.iter().find(|(known, _)| *known == code) {
            Some((_, name)) => item.put(name, json!(id)),
            None if code == NO_STANDARD_IDENTIFIER => item.put("no_standard", json!(true)),
            None if code.is_empty() || code == QUALITY_CERTIFICATE => {
                header.put("certificate_type", json!(code));
                certificates.push(id);
            }
            None => {
                if let Some(measure) = Measure::with_code(&code) {
                    header.put(measure.code, json!(code));
                    header.put(measure.reference, json!(id));
                }
            }
        }
    }
    item.put("certificates", json!(certificates));
}

/// A code of two characters is the requested procedure; the others are additional procedures.
fn read_procedures(node: &Node, item: &mut Collector, header: &mut Collector) {
    let mut procedures = Vec::new();
    for procedure in node.children_named("GovernmentProcedure") {
        match text(procedure, "CurrentCode") {
            code if code.len() == 2 => {
                header.put("requested_procedure", json!(code));
                header.put("previous_procedure", json!(text(procedure, "PreviousCode")));
            }
            "" | NO_ADDITIONAL_PROCEDURE => {}
            code => procedures.push(code),
        }
    }
    // A code for how VAT is paid is taken as the sign of a sale to a consumer.
    if procedures.iter().any(|code| VAT_PROCEDURES.contains(code)) {
        header.put("consumer", json!(true));
    }
    item.put("procedures", json!(procedures));
}
