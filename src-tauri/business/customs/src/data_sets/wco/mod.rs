//! Import declarations as XML of the WCO Data Model (`DEC-DMS:2`): the paths and elements that its layouts share.

pub(crate) mod british;
pub(crate) mod danish;
pub(super) mod read;

use super::elements::Values;
use formats::decimal::Decimal;
use quick_xml::escape::escape;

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
    ("Declarant/Address/CityName", "declarant_city"),
    ("Declarant/Address/CountryCode", "declarant_country"),
    ("Declarant/Address/Line", "declarant_address"),
    ("Declarant/Address/PostcodeID", "declarant_postcode"),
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
    ("ArrivalTransportMeans/IdentificationTypeCode", "conveyance_type"),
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
/// WCO XML repeats these three for each item, whereas our header holds them once. `DUTY` is below the item's
/// `Commodity`, `METHOD` and `INDICATORS` below the item.
const DUTY: Paths = &[
    ("DutyTaxFee/DutyRegimeCode", "preference"),
    ("DutyTaxFee/Payment/MethodCode", "payment_method"),
];
const METHOD: Paths = &[("CustomsValuation/MethodCode", "valuation_method")];
const INDICATORS: Paths = &[("ValuationAdjustment/AdditionCode", "valuation_indicators")];
/// The document code of each product identifier, and its data element.
const IDENTIFIERS: [(&str, &str); 3] = [("C127", "merchant"), ("C128", "manufacturer"), ("C129", "standard")];

/// The document code which states that a product has no standard identifier.
const NO_STANDARD_IDENTIFIER: &str = "Y081";
/// The role code of the party whose number is an IOSS number.
const IOSS_ROLE: &str = "FR5";
/// The function code of an original message.
const ORIGINAL: &str = "9";
const NO_ADDITIONAL_PROCEDURE: &str = "000";

/// An element with text; nothing if there is none.
fn leaf(name: &str, text: &str) -> String {
    measured(name, "", text)
}

/// Like [`leaf`], with an attribute that begins with a space.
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
    if inside.is_empty() {
        inside
    } else {
        format!("<{name}>\n{inside}</{name}>\n")
    }
}

/// Writes each data element at its path. Consecutive paths that begin alike, as `Agent/ID` and `Agent/FunctionCode` do,
/// share one parent element.
fn tree(paths: &[(&str, &str)], values: &Values) -> String {
    let mut text = String::new();
    for run in paths.chunk_by(|(path, _), (next, _)| path.split('/').next() == next.split('/').next()) {
        let inner = run
            .iter()
            .filter_map(|(path, name)| Some((path.split_once('/')?.1, *name)));
        let (first_path, first_name) = run[0];
        text += &match first_path.split_once('/') {
            Some((parent, _)) => group(parent, &[tree(&inner.collect::<Vec<_>>(), values)]),
            None => leaf(first_path, values.get(first_name)),
        };
    }
    text
}

fn list(text: &str) -> impl Iterator<Item = &str> {
    text.split(", ").filter(|one| !one.is_empty())
}

/// The certificates of an item. One on the ledger is named by its issuer's number.
fn certificates(item: &Values) -> impl Iterator<Item = &str> {
    list(item.get("certificates")).filter_map(|certificate| certificate.rsplit(':').next())
}

/// The document code and value of each product identifier of an item.
fn product_identifiers(item: &Values) -> Vec<(&'static str, &str)> {
    let mut identifiers = Vec::new();
    for (code, name) in IDENTIFIERS {
        identifiers.extend(item.all(name).into_iter().map(|id| (code, id)));
    }
    identifiers
}

/// Packages are counted for the whole consignment, so the first item has them all and the others share them.
fn packaging(item: usize, header: &Values) -> String {
    let parts = [
        leaf("SequenceNumeric", "1"),
        leaf("MarksNumbersID", header.get("marks")),
        leaf("QuantityQuantity", if item == 1 { header.get("packages") } else { "0" }),
        leaf("TypeCode", header.get("packaging")),
    ];
    group("Packaging", &parts)
}

/// Repeats an element, each time with its sequence number.
fn sequence(name: &str, contents: impl IntoIterator<Item = String>) -> String {
    let known = contents.into_iter().filter(|content| !content.is_empty());
    let one = |(at, content): (u32, String)| group(name, &[leaf("SequenceNumeric", &at.to_string()), content]);
    (1..).zip(known).map(one).collect()
}

fn equipment(header: &Values) -> String {
    sequence(
        "TransportEquipment",
        list(header.get("containers")).map(|id| leaf("ID", id)),
    )
}

/// The steps from the price of the goods to the customs value, summed by the EU's codes: AK adds transport to
/// the border, BA deducts transport after it, and BC import duties. Deductions change their sign to positive.
fn charges(header: &Values) -> Vec<String> {
    let sum = |costs: &str| -> Decimal {
        let steps = list(header.get("adjustments")).filter_map(|step| step.split_once(' '));
        let steps = steps.filter(|(name, _)| costs.split(' ').any(|cost| cost == *name));
        steps.filter_map(|(_, amount)| Decimal::parse(amount).ok()).sum()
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
        leaf("ChargesTypeCode", code) + &value
    };
    charges
        .into_iter()
        .filter(|(_, value)| *value != Decimal::ZERO)
        .map(charge)
        .collect()
}
