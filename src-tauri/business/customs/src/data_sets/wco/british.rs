//! Writes the British layout: names and order of HMRC's profile of the WCO Data Model 3.6, with the EU's codes.

use super::{
    CONSIGNMENT, DUTY, IMPORTER, INDICATORS, IOSS_ROLE, METHOD, NAMESPACE, NO_STANDARD_IDENTIFIER, OFFICES, ORIGINAL,
    PARTIES, TERMS, amount, certificates, charges, equipment, group, leaf, list, mass, measured, packaging,
    product_identifiers, tree,
};
use crate::data_sets::elements::Values;
use crate::data_sets::measures;
use crate::messages::eu::{DataSet, Declaration};

/// A document with a code such as `N705`.
fn document(name: &str, code: &str, id: &str) -> String {
    let (category, kind) = code.split_at_checked(1).unwrap_or_default();
    group(
        name,
        &[leaf("CategoryCode", category), leaf("ID", id), leaf("TypeCode", kind)],
    )
}

/// The XML of a declaration.
pub(crate) fn write(declaration: &Declaration) -> String {
    let header = Values::new(&declaration.elements);
    let date = header.get("date").replace('-', "");
    let body = group(
        "Declaration",
        &[
            leaf("FunctionCode", ORIGINAL),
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
    let items = declaration.items.iter().enumerate();
    let items = items.map(|(at, item)| write_item(at + 1, &Values::new(item), header));
    let ioss = list(header.get("ioss"));
    let ioss = ioss.map(|id| group("DomesticDutyTaxParty", &[leaf("ID", id), leaf("RoleCode", IOSS_ROLE)]));
    let previous = |kind: &str, id: &str| document("PreviousDocument", header.get(kind), header.get(id));
    // H1 lists each step to the customs value, and H7 only the freight.
    let valuation = match declaration.data_set {
        DataSet::H1 => charges(header)
            .into_iter()
            .map(|charge| group("ChargeDeduction", &[charge]))
            .collect(),
        DataSet::H7 => amount("FreightChargeAmount", header.get("currency"), header.get("freight")),
    };
    group(
        "GoodsShipment",
        &[
            leaf("TransactionNatureCode", header.get("transaction_nature")),
            group("Consignment", &[tree(CONSIGNMENT, header), equipment(header)]),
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

fn write_item(number: usize, item: &Values, header: &Values) -> String {
    let mut documents = String::new();
    for id in certificates(item) {
        documents += &document("AdditionalDocument", header.get("certificate_type"), id);
    }
    for (code, id) in product_identifiers(item) {
        documents += &document("AdditionalDocument", code, id);
    }
    for (code, reference) in measures::documents(item, header) {
        documents += &document("AdditionalDocument", code, reference);
    }
    if item.get("no_standard") == "true" {
        documents += &document("AdditionalDocument", NO_STANDARD_IDENTIFIER, "");
    }
    let tariff = item.get("tariff");
    // The first eight digits (`TSP`) and the TARIC digits after them (`TRC`) are separate classifications.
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
            packaging(number, header),
            tree(INDICATORS, header),
        ],
    )
}
