//! Completes a declaration to the EU: proposes its private field `import_form`, and lists all its data elements.
//!
//! A data element is one box of an EU data set: H1 (the full declaration), H7 (low-value goods) or ENS (the entry
//! summary before arrival). The form holds those that a user enters. A draft starts from the records and the codes of
//! an ordinary purchase, and the entries of our earlier filings override these.

use super::enclosed::parse_record_id;
use super::rule_files;
use super::trade_documents::{BorderSide, Cargo, draft_documents, filed_documents, party_details};
use super::types::FilingInput;
use crate::data_sets::elements::{Column, ENTERED, INDIRECT_REPRESENTATION, QUALITY_CERTIFICATE, element};
use crate::messages::eu::{self, Declaration, Element};
use crate::trade_documents::{NamedParty, Persons, TradeDocuments};
use base::error::Result;
use formats::gazetteer::{is_same_place, known_country};
use ledger::Hash;
use serde_json::json;
use std::collections::BTreeMap;
use systems::customs::records::Regime;
use systems::customs::view::FilingView;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{Mode, PartyRef};
use systems::view::ShipmentView;
use trade::shipments::stated_route::{is_located, stated_mode};
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::query::{names, views};
use workspace::reads::if_on_this_device;
use workspace::records::private::{read_private_field, readable_fields};

pub(super) const FIELD: &str = "import_form";
const IN_CONTAINERS: &str = "container_indicator";

/// The private field: text by the element's name.
pub(super) type ImportForm = BTreeMap<String, String>;

// Entries that a draft copies from an earlier filing, grouped by whom they describe. Spaces separate the names.
const DECLARANT: &str = "declarant_name declarant_number declarant_address declarant_postcode declarant_city \
    declarant_country representative_status representative_number";
const OF_EXPORTER: &str = "exporter_postcode exporter_city exporter_country valuation_method valuation_indicators \
    addition_code deduction_code preference transaction_nature";
const OF_IMPORTER: &str = "consignee_postcode consignee_city consignee_country requested_procedure previous_procedure \
    cbam_code cbam_account";
const OF_FIRM: &str = "additional_type payment_method office presentation_office supervising_office location_type \
    location_qualifier location previous_document_type carrier_number freight_payment submitter";

/// The EU's codes for the way in which goods cross its border.
#[derive(Clone, Copy)]
struct BorderCodes {
    mode: &'static str,
    transport_document: &'static str,
    conveyance_type: &'static str,
}

impl BorderCodes {
    const fn of(mode: Mode) -> Self {
        let (mode, transport_document, conveyance_type) = match mode {
            Mode::Vessel => ("1", "N705", "11"),
            Mode::Rail => ("2", "N720", "21"),
            Mode::Truck => ("3", "N730", "30"),
            Mode::Air => ("4", "N740", "40"),
            Mode::Barge => ("8", "N705", "81"),
        };
        Self {
            mode,
            transport_document,
            conveyance_type,
        }
    }
}

pub(super) fn is_indirect(form: &ImportForm) -> bool {
    form.get("representative_status")
        .is_some_and(|status| status == INDIRECT_REPRESENTATION)
}

pub(super) fn newest_record(filing: &FilingView) -> Option<Hash> {
    parse_record_id(&filing.versions.last()?.record)
}

/// The exporter and consignee of an earlier filing, each only if it is the same firm as in this cargo. An equal name is
/// not enough.
pub(super) fn without_other_firms(
    workspace: &Workspace,
    filing: &FilingView,
    persons: Persons,
    cargo: &Cargo,
) -> Result<Persons> {
    let earlier = match views::confirmed_view(workspace, &filing.shipment)? {
        Some(View::Shipment(shipment)) => Some((shipment.consignor, shipment.consignee)),
        _ => None,
    };
    let (consignor, consignee) = earlier.unzip();
    Ok(Persons {
        exporter: persons
            .exporter
            .filter(|_| consignor.as_ref() == Some(&cargo.shipment.consignor)),
        consignee: persons
            .consignee
            .filter(|_| consignee.as_ref() == Some(&cargo.shipment.consignee)),
        ..persons
    })
}

/// The entries for a new declaration: what the records state, and what our earlier filings had. `own` are those
/// filings, newest first.
pub(super) fn propose(
    workspace: &Workspace,
    cargo: &Cargo,
    regime: Regime,
    persons: &Persons,
    own: &[FilingView],
) -> Result<ImportForm> {
    let mut earlier: Vec<(Persons, ImportForm)> = Vec::new();
    let imports = own.iter().filter(|filing| !filing.declaration.regime.is_chinese());
    for filing in imports {
        let Some(record) = newest_record(filing) else { continue };
        let mut fields = readable_fields(workspace, &record)?;
        let persons = fields
            .remove("persons")
            .and_then(|value| base::json::from_value(value).ok());
        let form = fields
            .remove(FIELD)
            .and_then(|value| base::json::from_value(value).ok());
        let persons = without_other_firms(workspace, filing, persons.unwrap_or_default(), cargo)?;
        earlier.extend(form.map(|form| (persons, form)));
    }
    let same = |earlier: &Option<NamedParty>, now: &Option<NamedParty>| {
        (earlier.as_ref().zip(now.as_ref()))
            .is_some_and(|(earlier, now)| earlier.name.is_some() && earlier.name == now.name)
    };
    let exporter = earlier
        .iter()
        .find(|(named, _)| same(&named.exporter, &persons.exporter));
    let importer = earlier
        .iter()
        .find(|(named, _)| same(&named.consignee, &persons.consignee));
    // An indirect representative declares in its own name, whoever the importer is.
    let acts_for_another = cargo.shipment.consignee != PartyRef::Party(workspace.party());
    let declarant = importer.or_else(|| earlier.iter().find(|(_, form)| acts_for_another && is_indirect(form)));
    let mut form = from_records(workspace, cargo)?;
    for (source, members) in [
        (exporter, OF_EXPORTER),
        (importer, OF_IMPORTER),
        (declarant, DECLARANT),
        (earlier.first(), OF_FIRM),
    ] {
        let Some((_, before)) = source else { continue };
        let values = members.split(' ').filter_map(|name| before.get_key_value(name));
        form.extend(values.map(|(name, value)| (name.clone(), value.clone())));
    }
    // Drop the entries that neither this regime's data set nor the entry summary asks for.
    let column = if regime == Regime::EuH7 { Column::H7 } else { Column::H1 };
    let applies = |name: &String| {
        let mut rows = ENTERED.iter().filter(|row| row.0 == name.as_str());
        rows.any(|row| row.number_in(column).or(row.number_in(Column::Ens)).is_some())
    };
    form.retain(|name, _| applies(name));
    Ok(form)
}

/// The terms of delivery, if all orders agree in Incoterm and name the same place. A country is no such place.
fn common_delivery(cargo: &Cargo) -> Option<&Delivery> {
    let mut all = cargo.shipment_orders.iter().filter_map(|order| order.delivery.as_ref());
    let first = all.next().filter(|first| is_located(&first.place))?;
    all.all(|other| other.incoterm == first.incoterm && is_same_place(&other.place, &first.place))
        .then_some(first)
}

fn container_numbers(shipment: &ShipmentView) -> Vec<&String> {
    let plan = shipment.plan.iter();
    let more = plan.flat_map(|plan| plan.more_containers.iter().flatten());
    shipment.container.iter().chain(more).collect()
}

/// The container indicator, if the records tell it. A shipment without a container number may yet get one, so only air
/// freight is known to travel in none.
fn container_indicator(
    workspace: &Workspace,
    shipment: &ShipmentView,
    mode: Option<Mode>,
) -> Result<Option<&'static str>> {
    let history = workspace.pending().history(&shipment.subject)?;
    let fields = if_on_this_device(PlanFields::read(workspace, &history))?;
    let is_booked = fields.is_some_and(|fields| fields.text("load").or(fields.text("container_type")).is_some());
    let packing = if_on_this_device(trade::shipments::packing_list(workspace, &shipment.subject))?;
    let is_stuffed = packing.is_some_and(|list| !list.containers.is_empty());
    Ok(match mode {
        _ if !container_numbers(shipment).is_empty() => Some("1"),
        Some(Mode::Air) => Some("0"),
        _ => (is_booked || is_stuffed).then_some("1"),
    })
}

/// The entries that follow from the records, and the codes of an ordinary purchase.
fn from_records(workspace: &Workspace, cargo: &Cargo) -> Result<ImportForm> {
    let shipment = &cargo.shipment;
    let packs = rule_files::packs(workspace)?;
    let country = |who: &PartyRef| names::row(workspace, &names::subject_of(who)).map(|row| row.country);
    // The rule pack has a VAT rate for each member state.
    let is_member = |code: String| packs.eu.vat_rates.iter().any(|rate| rate.country == code);
    let us = PartyRef::Party(workspace.party());
    // Only a firm in the EU can declare there.
    let declarant = if country(&us)?.is_some_and(is_member) {
        party_details(&workspace.pending(), &us, BorderSide::Europe)?
    } else {
        NamedParty::default()
    };
    // The first leg that ends in the EU is the one that crosses its border.
    let entering = shipment
        .legs
        .iter()
        .find(|leg| known_country(&leg.to).is_some_and(is_member));
    let mode = stated_mode(&workspace.pending(), shipment)?;
    let codes = entering.filter(|_| mode.is_some()).map(|leg| BorderCodes::of(leg.mode));
    let delivery = common_delivery(cargo);
    let invoices: Vec<_> = cargo.shipment_orders.iter().flat_map(|order| &order.invoices).collect();
    // The form has room for one invoice, so among several the user must choose.
    let only_invoice = match invoices.as_slice() {
        [invoice] => Some(invoice.number.clone()),
        _ => None,
    };
    let conveyance = shipment.plan.as_ref().and_then(|plan| plan.conveyance.as_ref());
    let waybill = cargo.documents.waybill.as_ref();
    let text = |text: &str| Some(text.to_owned());
    let entries = [
        ("declarant_name", declarant.name),
        ("declarant_number", declarant.number),
        ("declarant_address", declarant.address),
        ("exporter_country", country(&shipment.consignor)?),
        ("consignee_country", country(&shipment.consignee)?),
        ("additional_type", text("A")),      // Standard declaration
        ("requested_procedure", text("40")), // Release for free circulation
        ("previous_procedure", text("00")),  // None
        ("valuation_method", text("1")),     // Transaction value
        ("preference", text("100")),         // No preferential duty
        ("transaction_nature", text("11")),  // Outright sale
        ("delivery_place", delivery.map(|terms| terms.place.name.clone())),
        ("delivery_locode", delivery.and_then(|terms| terms.place.locode.clone())),
        (
            "delivery_country",
            delivery.and_then(|terms| known_country(&terms.place)),
        ),
        (
            IN_CONTAINERS,
            container_indicator(workspace, shipment, mode)?.and_then(text),
        ),
        ("border_mode", codes.and_then(|codes| text(codes.mode))),
        (
            "transport_document_type",
            codes.and_then(|codes| text(codes.transport_document)),
        ),
        (
            "conveyance_type",
            conveyance.and(codes).and_then(|codes| text(codes.conveyance_type)),
        ),
        ("conveyance", conveyance.cloned()),
        ("certificate_type", text(QUALITY_CERTIFICATE)),
        ("invoice", only_invoice),
        ("packaging", waybill.and_then(|waybill| waybill.package_kind.clone())),
    ];
    Ok(entries
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value?)))
        .collect())
}

/// The elements of a filing, for all data sets.
pub(crate) fn filed_elements(workspace: &Workspace, filing: &FilingView) -> Result<Declaration> {
    let (cargo, documents) = filed_documents(workspace, filing)?;
    let record = newest_record(filing);
    let form: Option<ImportForm> = match &record {
        Some(record) => read_private_field(workspace, record, FIELD)?,
        None => None,
    };
    complete(&cargo, &documents, &form.unwrap_or_default(), record)
}

/// The elements of a declaration that is being typed, for all data sets.
pub(crate) fn typed_elements(workspace: &Workspace, input: &FilingInput) -> Result<Declaration> {
    let (cargo, documents) = draft_documents(workspace, input)?;
    let form = input.private.get(FIELD).cloned();
    let form: Option<ImportForm> = form.and_then(|form| base::json::from_value(form).ok());
    complete(&cargo, &documents, &form.unwrap_or_default(), None)
}

/// Adds the form's entries, the shipment's elements and each item's statistical value (its customs value in euros) to
/// what the documents state. `record` is the source of the entries; a draft has none.
fn complete(cargo: &Cargo, documents: &TradeDocuments, form: &ImportForm, record: Option<Hash>) -> Result<Declaration> {
    let mut declaration = eu::write(documents)?;
    let mut form = form.clone();
    // The shipment may have got its container after the form was filled in.
    if !container_numbers(&cargo.shipment).is_empty() {
        form.insert(IN_CONTAINERS.to_owned(), "1".to_owned());
    }
    let entered = ENTERED.iter().filter_map(|row| form.get_key_value(row.0));
    declaration.elements.extend(entered.map(|(name, value)| Element {
        record,
        ..element(name, json!(value))
    }));
    declaration.elements.extend(derived(cargo, documents));
    if let Some(declared) = &documents.declaration {
        for (item, line) in declaration.items.iter_mut().zip(&declared.lines) {
            let euros = line.customs_value.and_then(|value| declared.in_euros(value));
            item.extend(euros.map(|euros| element("statistical_value", json!(euros.rounded(2)))));
        }
    }
    Ok(declaration)
}

/// The header elements that follow from the shipment. Without an order, exporter and importer are taken for seller and
/// buyer.
fn derived(cargo: &Cargo, documents: &TradeDocuments) -> Vec<Element> {
    let shipment = &cargo.shipment;
    let declared = documents.declaration.as_ref();
    let places = shipment.legs.iter().flat_map(|leg| [&leg.from, &leg.to]);
    let mut routing: Vec<String> = places.filter_map(known_country).collect();
    routing.dedup();
    let order = documents.orders.first();
    let seller = order.and_then(|order| order.seller.clone());
    let seller = seller.or_else(|| declared?.exporter.clone()).unwrap_or_default();
    let buyer = order.and_then(|order| order.buyer.clone());
    let buyer = buyer.or_else(|| declared?.consignee.clone()).unwrap_or_default();
    let is_consumer = declared.is_some_and(|declared| declared.is_for_consumer());
    let values = [
        ("declaration_type", json!("IM")),
        ("dispatch_country", json!(routing.first())),
        ("containers", json!(container_numbers(shipment))),
        ("routing", json!(routing)),
        // 1 is a natural person, 2 a legal person.
        ("consignee_type", json!(if is_consumer { "1" } else { "2" })),
        ("seller_name", json!(seller.name)),
        ("seller_address", json!(seller.address)),
        ("buyer_name", json!(buyer.name)),
        ("buyer_address", json!(buyer.address)),
    ];
    let known = values
        .into_iter()
        .filter(|(_, value)| !value.is_null() && *value != json!([]));
    known.map(|(name, value)| element(name, value)).collect()
}
