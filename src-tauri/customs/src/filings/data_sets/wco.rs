//! Writes and reads an import declaration as XML of the WCO Data Model 3.6 (`DEC-DMS:2`).
//!
//! Names and order of the elements are those of HMRC's profile. Codes are the EU's.

use super::elements::{Values, element};
use crate::messages::eu::{DataSet, Declaration, Element};
use crate::messages::xml::{self, Element as Node};
use base::error::{Result, UserError};
use formats::decimal::Decimal;
use quick_xml::escape::escape;
use serde_json::{Value, json};

const NAMESPACE: &str = "urn:wco:datamodel:WCO:DEC-DMS:2";

/// The path of an XML element, and the data element that it holds.
type Paths = &'static [(&'static str, &'static str)];

const PARTIES: Paths = &[
    ("Agent/ID", "representative_number"),
    ("Agent/FunctionCode", "representative_status"),
    ("BorderTransportMeans/RegistrationNationalityCode", "conveyance_country"),
    ("BorderTransportMeans/ModeCode", "border_mode"),
    ("Declarant/Name", "declarant_name"),
    ("Declarant/ID", "declarant_number"),
    ("Declarant/Address/Line", "declarant_address"),
    ("Exporter/Name", "exporter.name"),
    ("Exporter/ID", "exporter.number"),
    ("Exporter/Address/CityName", "exporter_city"),
    ("Exporter/Address/CountryCode", "exporter_country"),
    ("Exporter/Address/Line", "exporter.address"),
    ("Exporter/Address/PostcodeID", "exporter_postcode"),
];
const OFFICES: Paths = &[
    ("PresentationOffice/ID", "presentation_office"),
    ("SupervisingOffice/ID", "supervising_office"),
];
const CONSIGNMENT: Paths = &[
    ("ContainerCode", "container_indicator"),
    ("ArrivalTransportMeans/ID", "conveyance"),
    ("ArrivalTransportMeans/ModeCode", "inland_mode"),
    ("GoodsLocation/Name", "location"),
    ("GoodsLocation/TypeCode", "location_type"),
    ("GoodsLocation/Address/TypeCode", "location_qualifier"),
];
const IMPORTER: Paths = &[
    ("Importer/Name", "consignee.name"),
    ("Importer/ID", "consignee.number"),
    ("Importer/Address/CityName", "consignee_city"),
    ("Importer/Address/CountryCode", "consignee_country"),
    ("Importer/Address/Line", "consignee.address"),
    ("Importer/Address/PostcodeID", "consignee_postcode"),
    ("Invoice/ID", "invoice"),
];
const TERMS: Paths = &[
    ("TradeTerms/ConditionCode", "incoterm"),
    ("TradeTerms/LocationID", "delivery_locode"),
    ("TradeTerms/LocationName", "delivery_place"),
    ("UCR/TraderAssignedReferenceID", "order"),
];
/// What we keep once for all items, below an item's `Commodity` and below the item.
const DUTY: Paths = &[
    ("DutyTaxFee/DutyRegimeCode", "preference"),
    ("DutyTaxFee/Payment/MethodCode", "payment_method"),
];
const METHOD: Paths = &[("CustomsValuation/MethodCode", "valuation_method")];
const INDICATORS: Paths = &[("ValuationAdjustment/AdditionCode", "valuation_indicators")];
const PACKAGING: Paths = &[
    ("MarksNumbersID", "marks"),
    ("QuantityQuantity", "packages"),
    ("TypeCode", "packaging"),
];
const IDENTIFIERS: [(&str, &str); 3] = [("C127", "merchant"), ("C128", "manufacturer"), ("C129", "standard")];

/// An element with text; nothing if there is none.
fn leaf(name: &str, text: &str) -> String {
    measured(name, "", text)
}

fn measured(name: &str, attribute: &str, text: &str) -> String {
    match text {
        "" => String::new(),
        _ => format!("<{name}{attribute}>{}</{name}>\n", escape(text)),
    }
}

fn amount(name: &str, currency: &str, text: &str) -> String {
    measured(name, &format!(" currencyID=\"{}\"", escape(currency)), text)
}

fn mass(name: &str, text: &str) -> String {
    measured(name, " unitCode=\"KGM\"", text)
}

/// An element with children; nothing if there are none.
fn group(name: &str, parts: &[String]) -> String {
    let inside: String = parts.concat().lines().flat_map(|line| ["  ", line, "\n"]).collect();
    match inside.is_empty() {
        true => inside,
        false => format!("<{name}>\n{inside}</{name}>\n"),
    }
}

/// The elements at these paths. Neighbours share their parents.
fn tree(paths: &[(&str, &str)], values: &Values) -> String {
    let mut text = String::new();
    for run in paths.chunk_by(|one, next| one.0.split('/').next() == next.0.split('/').next()) {
        let inner = run
            .iter()
            .filter_map(|(path, name)| Some((path.split_once('/')?.1, *name)));
        text += &match run[0].0.split_once('/') {
            Some((parent, _)) => group(parent, &[tree(&inner.collect::<Vec<_>>(), values)]),
            None => leaf(run[0].0, values.get(run[0].1)),
        };
    }
    text
}

/// A document with a code such as `N705`.
fn document(name: &str, code: &str, id: &str) -> String {
    let (category, kind) = code.split_at_checked(1).unwrap_or_default();
    group(
        name,
        &[leaf("CategoryCode", category), leaf("ID", id), leaf("TypeCode", kind)],
    )
}

fn list(text: &str) -> impl Iterator<Item = &str> {
    text.split(", ").filter(|one| !one.is_empty())
}

/// The XML of a declaration.
pub(crate) fn write(declaration: &Declaration) -> String {
    let header = Values::new(&declaration.elements);
    let date = header.get("date").replace('-', "");
    let body = group(
        "Declaration",
        &[
            leaf("FunctionCode", "9"),
            leaf("FunctionalReferenceID", header.get("number")),
            group(
                "IssueDateTime",
                &[measured("ds:DateTimeString", " formatCode=\"102\"", &date)],
            ),
            leaf("TypeCode", &format!("IM{}", header.get("additional_type"))),
            leaf("GoodsItemQuantity", &declaration.items.len().to_string()),
            leaf("DeclarationOfficeID", header.get("office")),
            amount("InvoiceAmount", header.get("currency"), header.get("goods")),
            mass("TotalGrossMassMeasure", header.get("gross")),
            leaf("TotalPackageQuantity", header.get("packages")),
            tree(PARTIES, &header),
            write_shipment(declaration, &header),
            tree(OFFICES, &header),
        ],
    );
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <md:MetaData xmlns:md=\"urn:wco:datamodel:WCO:DocumentMetaData-DMS:2\" xmlns=\"{NAMESPACE}\" \
         xmlns:ds=\"urn:wco:datamodel:WCO:Declaration_DS:DMS:2\">\n\
         <md:WCODataModelVersionCode>3.6</md:WCODataModelVersionCode>\n\
         <md:WCOTypeName>DEC</md:WCOTypeName>\n{body}</md:MetaData>\n"
    )
}

fn write_shipment(declaration: &Declaration, header: &Values) -> String {
    let equipment = (1_u32..).zip(list(header.get("containers"))).map(|(at, id)| {
        group(
            "TransportEquipment",
            &[leaf("SequenceNumeric", &at.to_string()), leaf("ID", id)],
        )
    });
    let items = declaration.items.iter().enumerate();
    let items = items.map(|(at, item)| write_item(at + 1, &Values::new(item), header));
    let ioss = list(header.get("ioss"));
    let ioss = ioss.map(|id| group("DomesticDutyTaxParty", &[leaf("ID", id), leaf("RoleCode", "FR5")]));
    let previous = |kind: &str, id: &str| document("PreviousDocument", header.get(kind), header.get(id));
    let valuation = match declaration.data_set {
        DataSet::H1 => write_charges(header),
        DataSet::H7 => leaf("FreightChargeAmount", header.get("freight")),
    };
    group(
        "GoodsShipment",
        &[
            leaf("TransactionNatureCode", header.get("transaction_nature")),
            group("Consignment", &[tree(CONSIGNMENT, header), equipment.collect()]),
            group("CustomsValuation", &[valuation]),
            group("Destination", &[leaf("CountryCode", header.get("destination"))]),
            ioss.collect(),
            group("ExportCountry", &[leaf("ID", header.get("dispatch_country"))]),
            items.collect(),
            tree(IMPORTER, header),
            previous("transport_document_type", "transport_document"),
            previous("previous_document_type", "previous_document"),
            tree(TERMS, header),
        ],
    )
}

/// The steps from the price of the goods to the customs value, summed by the EU's codes.
fn write_charges(header: &Values) -> String {
    let sum = |costs: &str| -> Decimal {
        let steps = list(header.get("adjustments")).filter_map(|step| step.split_once(' '));
        let steps = steps.filter(|step| costs.split(' ').any(|cost| cost == step.0));
        steps.filter_map(|step| Decimal::parse(step.1).ok()).sum()
    };
    let invoiced = Decimal::parse(header.get("freight")).unwrap_or_default();
    let charges = [
        (
            "AK",
            invoiced + sum("invoiced-freight pre-carriage loading freight insurance"),
        ),
        (header.get("addition_code"), sum("additions")),
        ("BA", Decimal::ZERO - sum("on-carriage unloading")),
        ("BC", Decimal::ZERO - sum("duties")),
        (header.get("deduction_code"), Decimal::ZERO - sum("deductions")),
    ];
    let charge = |(code, value): (&str, Decimal)| {
        let value = amount("OtherChargeDeductionAmount", header.get("currency"), &value.to_string());
        group("ChargeDeduction", &[leaf("ChargesTypeCode", code), value])
    };
    charges
        .into_iter()
        .filter(|one| one.1 != Decimal::ZERO)
        .map(charge)
        .collect()
}

fn write_item(number: usize, item: &Values, header: &Values) -> String {
    let mut documents = String::new();
    // A certificate on the ledger is named by its issuer's number.
    for certificate in list(item.get("certificates")) {
        documents += &document(
            "AdditionalDocument",
            "",
            certificate.rsplit(':').next().unwrap_or_default(),
        );
    }
    for (code, name) in IDENTIFIERS.into_iter().filter(|one| !item.get(one.1).is_empty()) {
        documents += &document("AdditionalDocument", code, item.get(name));
    }
    if item.get("no_standard") == "true" {
        documents += &document("AdditionalDocument", "Y081", "");
    }
    let tariff = item.get("tariff");
    let (nomenclature, taric) = tariff.split_at_checked(8).unwrap_or((tariff, ""));
    let code = |id: &str, kind: &str| match id {
        "" => String::new(),
        _ => group(
            "Classification",
            &[leaf("ID", id), leaf("IdentificationTypeCode", kind)],
        ),
    };
    let masses = [
        mass("GrossMassMeasure", item.get("gross")),
        mass("NetNetWeightMeasure", item.get("net")),
    ];
    let commodity = [
        leaf("Description", item.get("description")),
        code(nomenclature, "TSP"),
        code(taric, "TRC"),
        tree(DUTY, header),
        group("GoodsMeasure", &masses),
        group(
            "InvoiceLine",
            &[amount("ItemChargeAmount", header.get("currency"), item.get("total"))],
        ),
    ];
    let procedure = [
        leaf("CurrentCode", header.get("requested_procedure")),
        leaf("PreviousCode", header.get("previous_procedure")),
    ];
    let additional = list(item.get("procedures")).chain(list(header.get("procedures")));
    let additional = additional.map(|code| group("GovernmentProcedure", &[leaf("CurrentCode", code)]));
    // The packages are counted for the whole consignment, so the first item has them all.
    let packaging = (number == 1).then(|| group("Packaging", &[leaf("SequenceNumeric", "1"), tree(PACKAGING, header)]));
    group(
        "GovernmentAgencyGoodsItem",
        &[
            leaf("SequenceNumeric", &number.to_string()),
            amount("StatisticalValueAmount", "EUR", item.get("statistical_value")),
            documents,
            group("Commodity", &commodity),
            tree(METHOD, header),
            group("GovernmentProcedure", &procedure),
            additional.collect(),
            group("Origin", &[leaf("CountryCode", item.get("origin"))]),
            packaging.unwrap_or_default(),
            tree(INDICATORS, header),
        ],
    )
}

/// Whether a file begins like XML of the WCO Data Model.
pub(super) fn is_wco(bytes: &[u8]) -> bool {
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
        .find(|one| one.0 == "currencyID")
        .map_or("", |one| one.1.as_str())
}

/// Collects data elements. Empty values are left out, and the first of a name counts.
#[derive(Default)]
struct Collector(Vec<Element>);

impl Collector {
    fn put(&mut self, name: &str, value: Value) {
        if value != "" && value != json!([]) && self.0.iter().all(|known| known.name != name) {
            self.0.push(element(name, value));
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

/// Reads an import declaration. One that requests a procedure is taken for H1, any other for H7.
pub(super) fn read(source: &str) -> Result<Declaration> {
    let root = xml::parse(source)?;
    let Some((node, shipment)) = find_declaration(&root) else {
        let name: String = root.name.chars().take(40).collect();
        return Err(UserError::relayed("format.reply").with("message", name));
    };
    let kind = text(node, "TypeCode");
    if kind.starts_with("EX") {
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
        ("InvoiceAmount", "goods"),
        ("TotalGrossMassMeasure", "gross"),
    ];
    for paths in [totals, PARTIES, OFFICES] {
        header.put_all(Some(node), paths);
    }
    read_shipment(shipment, &mut header);
    let items = shipment.children_named("GovernmentAgencyGoodsItem");
    let items = items.map(|item| read_item(item, &mut header)).collect();
    let is_h1 = header.0.iter().any(|one| one.name == "requested_procedure");
    Ok(Declaration {
        data_set: if is_h1 { DataSet::H1 } else { DataSet::H7 },
        elements: header.0,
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

/// The IOSS number and the documents, which other systems state for the shipment or for each item.
fn read_references(node: &Node, header: &mut Collector) {
    for party in node.children_named("DomesticDutyTaxParty") {
        if text(party, "RoleCode") == "FR5" {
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

fn read_item(node: &Node, header: &mut Collector) -> Vec<Element> {
    const CHARGE: &str = "Commodity/InvoiceLine/ItemChargeAmount";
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
    item.put("tariff", json!(["TSP", "TRC"].map(code).concat()));
    let mut certificates = Vec::new();
    for document in node.children_named("AdditionalDocument") {
        let (code, id) = (document_code(document), text(document, "ID"));
        match IDENTIFIERS.iter().find(|one| one.0 == code) {
            Some((_, name)) => item.put(name, json!(id)),
            None if code == "Y081" => item.put("no_standard", json!(true)),
            None if code.is_empty() => certificates.push(id),
            None => {}
        }
    }
    item.put("certificates", json!(certificates));
    let mut procedures = Vec::new();
    for procedure in node.children_named("GovernmentProcedure") {
        match text(procedure, "CurrentCode") {
            code if code.len() == 2 => {
                header.put("requested_procedure", json!(code));
                header.put("previous_procedure", json!(text(procedure, "PreviousCode")));
            }
            "" | "000" => {}
            code => procedures.push(code),
        }
    }
    if procedures.iter().any(|code| matches!(*code, "F48" | "F49" | "F53")) {
        header.put("consumer", json!(true));
    }
    item.put("procedures", json!(procedures));
    read_references(node, header);
    header.put_all(commodity, DUTY);
    header.put_all(Some(node), METHOD);
    header.put_all(Some(node), INDICATORS);
    header.put("marks", json!(text(node, "Packaging/MarksNumbersID")));
    header.put("packaging", json!(text(node, "Packaging/TypeCode")));
    item.0
}
