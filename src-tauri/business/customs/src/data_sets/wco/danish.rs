//! Writes Denmark's national profile, DMS H1 2.3 and H7 1.9, and says which elements its schemas demand.
//!
//! DMS is Denmark's declaration system, H1 the full import declaration and H7 that for low values. The schemas fix the
//! order of the XML elements. A location's *qualifier* says how the place of the goods is given: U by UN/LOCODE, V by
//! customs office, W by coordinates, X by EORI number, Y by authorisation, otherwise by address.

use super::{
    INDICATORS, IOSS_ROLE, METHOD, NAMESPACE, NO_ADDITIONAL_PROCEDURE, NO_STANDARD_IDENTIFIER, OFFICES, ORIGINAL,
    Paths, amount, certificates, charges, equipment, group, leaf, list, packaging, product_identifiers, sequence, tree,
};
use crate::data_sets::elements::{DIRECT_REPRESENTATION, INDIRECT_REPRESENTATION, Values};
use crate::data_sets::measures;
use crate::messages::eu::{DataSet, Declaration};
use formats::decimal::Decimal;

/// The EORI number that Danish customs prescribe for all private persons (skat.dk, oid 2317718).
pub(super) const PRIVATE_PERSON: &str = "DK09999981";
pub(super) const INVOICE: &str = "N380";

pub(super) const CONSIGNOR: Paths = &[
    ("Consignor/Name", "exporter.name"),
    ("Consignor/ID", "exporter.number"),
    ("Consignor/Address/CityName", "exporter_city"),
    ("Consignor/Address/CountryCode", "exporter_country"),
    ("Consignor/Address/Line", "exporter.address"),
    ("Consignor/Address/PostcodeID", "exporter_postcode"),
];
pub(super) const TRANSPORT: Paths = &[
    ("BorderTransportMeans/RegistrationNationalityCode", "conveyance_country"),
    ("BorderTransportMeans/ModeCode", "border_mode"),
    ("ContainerCode", "container_indicator"),
    ("ArrivalTransportMeans/ID", "conveyance"),
    ("ArrivalTransportMeans/IdentificationTypeCode", "conveyance_type"),
    ("ArrivalTransportMeans/ModeCode", "inland_mode"),
];
pub(super) const TERMS: Paths = &[
    ("TradeTerms/ConditionCode", "incoterm"),
    ("TradeTerms/LocationID", "delivery_locode"),
    ("TradeTerms/LocationName", "delivery_place"),
    ("TradeTerms/CountryCode", "delivery_country"),
    ("UCR/TraderAssignedReferenceID", "order"),
];
/// For each qualifier of a location that is a single code: the code's path, and its maximum length.
pub(super) const LOCATIONS: [(&str, &str, usize); 4] = [
    ("U", "Name", 256),
    ("V", "CustomsOffice/identification", 8),
    ("X", "EconomicOperator/identification", 17),
    ("Y", "authorisationReferenceNumber", 35),
];
/// The location qualifier of latitude and longitude.
const COORDINATES: &str = "W";
const DECLARANT: &str = "declarant_city declarant_country declarant_address declarant_postcode";
const IMPORTER: &str = "consignee_city consignee_country consignee.address consignee_postcode";

/// Mandatory wherever the data set has them.
const MANDATORY: &str = "number additional_type office exporter.name exporter.address exporter_city exporter_country \
    exporter_postcode transport_document transport_document_type location location_type location_qualifier currency \
    packages packaging marks border_mode incoterm valuation_method requested_procedure description tariff total net \
    statistical_value";
/// Elements that the schemas take all together or not at all.
const ARRIVAL: &str = "conveyance conveyance_type inland_mode";

/// Whether no valid file can be written without this element of the header or of an item.
pub(crate) fn needs(name: &str, header: &Values, items: &[Values]) -> bool {
    let has = |name: &str| !header.get(name).is_empty();
    let is_in = |names: &str| names.split(' ').any(|one| one == name);
    match name {
        "submitter" => submitter(header).is_empty(),
        "declarant_number" => declarant_number(header).is_empty(),
        "consignee.number" => importer_number(header).is_empty(),
        "representative_status" => has("representative_number"),
        "representative_number" => header.get("representative_status") == DIRECT_REPRESENTATION,
        "addition_code" => header.has_adjustment("additions"),
        "deduction_code" => header.has_adjustment("deductions"),
        "delivery_country" => !has("delivery_locode"),
        "certificate_type" => items.iter().any(|item| certificates(item).next().is_some()),
        "previous_document_type" => has("previous_document"),
        _ if is_in(ARRIVAL) => ARRIVAL.split(' ').any(has),
        // The number that all private persons share identifies nobody, so name and address must.
        _ if is_in(IMPORTER) || name == "consignee.name" => importer_number(header) == PRIVATE_PERSON,
        _ => is_in(MANDATORY),
    }
}

/// An example of the right form, if the location of the goods does not fit its qualifier.
pub(crate) fn location_example(header: &Values) -> Option<&'static str> {
    place(header).is_none().then(|| match header.get("location_qualifier") {
        "V" => "DK003100",
        COORDINATES => "56.15, 10.21",
        "X" => "DK12345678",
        "Y" => "DKTST123456",
        _ => "Havnegade 12, 8000 Aarhus",
    })
}

/// A Danish firm's EORI number is its CVR number after `DK`.
fn submitter(header: &Values) -> &str {
    let numbers = ["representative_number", "declarant_number"].map(|name| header.get(name));
    let sender = numbers
        .into_iter()
        .find(|number| !number.is_empty() && *number != PRIVATE_PERSON);
    match header.get("submitter") {
        "" => sender.and_then(|number| number.strip_prefix("DK")).unwrap_or_default(),
        entered => entered,
    }
}

fn importer_number(header: &Values) -> &str {
    match header.get("consignee.number") {
        "" if header.get("consumer") == "true" => PRIVATE_PERSON,
        number => number,
    }
}

/// Under direct representation the importer is the declarant.
fn declarant_number(header: &Values) -> &str {
    match header.get("declarant_number") {
        "" if header.get("representative_status") == DIRECT_REPRESENTATION => importer_number(header),
        number => number,
    }
}

/// The XML of a declaration that has only the elements of its data set, and all that it [`needs`].
pub(crate) fn write(declaration: &Declaration) -> String {
    let header = &Values::new(&declaration.elements).on_one_line();
    let is_h1 = declaration.data_set == DataSet::H1;
    // An indirect representative is itself the declarant.
    let agent = match (header.get("representative_status"), header.get("representative_number")) {
        (INDIRECT_REPRESENTATION, "") => declarant_number(header),
        (_, number) => number,
    };
    let declarant = declarant_number(header);
    // A private declarant is the importer, and has that address.
    let seat = if declarant == PRIVATE_PERSON {
        IMPORTER
    } else {
        DECLARANT
    };
    let body = [
        leaf("FunctionCode", ORIGINAL),
        leaf("ProcedureCategory", if is_h1 { "H1" } else { "H7" }),
        leaf("FunctionalReferenceID", header.get("number")),
        leaf("TypeCode", &format!("IM{}", header.get("additional_type"))),
        leaf("DeclarationOfficeID", header.get("office")),
        only_if(
            is_h1,
            amount("InvoiceAmount", header.get("currency"), header.get("goods")),
        ),
        group("Submitter", &["Name", "ID"].map(|name| leaf(name, submitter(header)))),
        group(
            "Agent",
            &[coded(agent, "FunctionCode", header.get("representative_status"))],
        ),
        group("Declarant", &party(header, "declarant_name", declarant, seat)),
        shipment(declaration, header, is_h1),
        tree(OFFICES, header),
    ];
    let root = group("Declaration", &body).replacen('>', &format!(" xmlns=\"{NAMESPACE}\">"), 1);
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{root}")
}

fn only_if(applies: bool, xml: String) -> String {
    if applies { xml } else { String::new() }
}

/// An identifier with the code of its kind; nothing without the identifier.
fn coded(id: &str, name: &str, code: &str) -> String {
    only_if(!id.is_empty(), leaf("ID", id) + &leaf(name, code))
}

/// City, country, street and postcode; `None` unless all are known and fit.
fn address<'a>(parts: impl IntoIterator<Item = &'a str>) -> Option<String> {
    let names = [("CityName", 35), ("CountryCode", 2), ("Line", 70), ("PostcodeID", 17)];
    let parts = names.into_iter().zip(parts);
    let parts = parts.map(|((name, most), text)| fits(text, most).then(|| leaf(name, text)));
    Some(group("Address", &parts.collect::<Option<Vec<_>>>()?))
}

fn fits(text: &str, most: usize) -> bool {
    (1..=most).contains(&text.chars().count())
}

/// An incomplete address is left out: the EORI number stands for it.
fn party(header: &Values, name: &str, number: &str, seat: &str) -> [String; 3] {
    let seat = address(seat.split(' ').map(|part| header.get(part)));
    [
        leaf("Name", header.get(name)),
        leaf("ID", number),
        seat.unwrap_or_default(),
    ]
}

/// The XML that identifies the location of the goods: a code, coordinates, or an address such as "Havnegade 12, 8000
/// Aarhus". `None` if the text does not fit its qualifier.
fn place(header: &Values) -> Option<String> {
    let qualifier = header.get("location_qualifier");
    let text = header.get("location");
    if let Some((_, path, most)) = LOCATIONS.into_iter().find(|(known, ..)| *known == qualifier) {
        return fits(text, most).then(|| tree(&[(path, "location")], header));
    }
    let (first, last) = text.rsplit_once(',').map(|(first, last)| (first.trim(), last.trim()))?;
    if qualifier == COORDINATES {
        return (fits(first, 17) && fits(last, 17)).then(|| leaf("latitude", first) + &leaf("longitude", last));
    }
    let (postcode, city) = last
        .split_once(' ')
        .filter(|(postcode, _)| postcode.contains(|c: char| c.is_ascii_digit()))?;
    address([city, header.get("office").get(..2).unwrap_or("DK"), first, postcode])
}

fn consignment(header: &Values, is_h1: bool) -> String {
    let kind = tree(
        &[
            ("TypeCode", "location_type"),
            ("IdentificationType", "location_qualifier"),
        ],
        header,
    );
    let mut location = [kind, place(header).unwrap_or_default()];
    // `Name` comes before the two codes, and the other forms of a place after them.
    if header.get("location_qualifier") == "U" {
        location.reverse();
    }
    let waybill = coded(
        header.get("transport_document"),
        "Type",
        header.get("transport_document_type"),
    );
    let cost = |name: &str| Decimal::parse(header.get(name)).unwrap_or_default();
    let carriage = cost("freight") + cost("insurance");
    let costs = amount("rate", header.get("currency"), &carriage.to_string());
    let parts = [
        tree(TRANSPORT, header),
        group("GoodsLocation", &location),
        equipment(header),
        sequence("TransportContractDocument", [waybill]),
        only_if(!is_h1, group("Freight", &[costs])),
    ];
    group("Consignment", &parts)
}

fn shipment(declaration: &Declaration, header: &Values, is_h1: bool) -> String {
    let of_data_set = |paths: Paths| {
        let kept = paths
            .iter()
            .filter(|(_, name)| is_h1 || !matches!(*name, "exporter.number" | "incoterm" | "destination"));
        tree(&kept.copied().collect::<Vec<_>>(), header)
    };
    let items = (1..).zip(&declaration.items);
    let items = items.map(|(number, values)| item(number, &Values::new(values).on_one_line(), header, is_h1));
    let previous = coded(
        header.get("previous_document"),
        "TypeCode",
        header.get("previous_document_type"),
    );
    let parts = [
        sequence(
            "SupportingDocument",
            [coded(header.get("invoice"), "TypeCode", INVOICE)],
        ),
        leaf("TransactionNatureCode", header.get("transaction_nature")),
        consignment(header, is_h1),
        of_data_set(CONSIGNOR),
        only_if(
            is_h1,
            group("CustomsValuation", &[sequence("ChargeDeduction", charges(header))]),
        ),
        of_data_set(&[("Destination/CountryCode", "destination")]),
        sequence(
            "DomesticDutyTaxParty",
            [coded(header.get("ioss"), "RoleCode", IOSS_ROLE)],
        ),
        tree(&[("GoodsMeasure/GrossMassMeasure", "gross")], header),
        sequence("GovernmentAgencyGoodsItem", items),
        group(
            "Importer",
            &party(header, "consignee.name", importer_number(header), IMPORTER),
        ),
        sequence("PreviousDocument", [previous]),
        of_data_set(TERMS),
        tree(&[("DispatchCountry/ID", "dispatch_country")], header),
    ];
    group("GoodsShipment", &parts)
}

fn commodity(item: &Values, header: &Values, is_h1: bool) -> String {
    // H7 takes only the subheading.
    let levels = [(0..6, "HS"), (6..8, "CN"), (8..10, "TRC")]
        .into_iter()
        .take(if is_h1 { 3 } else { 1 });
    let codes = levels
        .filter_map(|(digits, kind)| Some(coded(item.get("tariff").get(digits)?, "IdentificationTypeCode", kind)));
    let masses = [
        leaf("GrossMassMeasure", item.get("gross")),
        only_if(is_h1, leaf("NetNetWeightMeasure", item.get("net"))),
    ];
    let charge = if is_h1 {
        leaf("ItemChargeAmount", item.get("total"))
    } else {
        amount("ItemChargeAmount", header.get("currency"), item.get("total"))
    };
    let parts = [
        leaf("Description", item.get("description")),
        sequence("Classification", codes),
        sequence("DutyTaxFee", [leaf("DutyRegimeCode", header.get("preference"))]),
        group("GoodsMeasure", &masses),
        group("InvoiceLine", &[charge]),
    ];
    group("Commodity", &parts)
}

fn item(number: usize, item: &Values, header: &Values, is_h1: bool) -> String {
    let (requested, previous) = if is_h1 {
        (header.get("requested_procedure"), header.get("previous_procedure"))
    } else {
        // H7 is always a release for free circulation without a previous procedure.
        ("40", "00")
    };
    let mut additional: Vec<&str> = list(item.get("procedures"))
        .chain(list(header.get("procedures")))
        .collect();
    additional.sort_unstable();
    additional.dedup();
    if additional.is_empty() {
        additional.push(NO_ADDITIONAL_PROCEDURE);
    }
    let procedure = leaf("CurrentCode", requested) + &leaf("PreviousCode", previous);
    let procedures = [procedure]
        .into_iter()
        .chain(additional.iter().map(|code| leaf("CurrentCode", code)));
    let origin = list(item.get("origin")).map(|country| leaf("CountryCode", country) + &leaf("TypeCode", "1"));
    let documents = certificates(item).map(|id| coded(id, "TypeCode", header.get("certificate_type")));
    let identifiers = product_identifiers(item)
        .into_iter()
        .map(|(code, id)| coded(id, "TypeCode", code));
    // The schema demands an identifier even for the statement that there is none.
    let no_standard = only_if(
        item.get("no_standard") == "true",
        coded("n/a", "TypeCode", NO_STANDARD_IDENTIFIER),
    );
    let mut supporting = Vec::from_iter(documents.chain(identifiers));
    let mut references = vec![no_standard];
    for (code, id) in measures::documents(item, header) {
        // Codes with Y are statements, such as an exemption; the others name documents.
        let list = if code.starts_with('Y') {
            &mut references
        } else {
            &mut supporting
        };
        list.push(coded(if id.is_empty() { "n/a" } else { id }, "TypeCode", code));
    }
    [
        amount("StatisticalValueAmount", "EUR", item.get("statistical_value")),
        commodity(item, header, is_h1),
        tree(METHOD, header),
        sequence("GovernmentProcedure", procedures),
        only_if(is_h1, sequence("Origin", origin)),
        packaging(number, header),
        tree(INDICATORS, header),
        sequence("SupportingDocument", supporting),
        sequence("AdditionalReference", references),
    ]
    .concat()
}
