//! Exports records as EPCIS 2.0 events (GS1, June 2022); imported events are passed through unchanged.
//!
//! EPCIS is the standard by which firms exchange what happened to goods. An "EPC" names one unit or package, an "EPC
//! class" a lot or product, and `ilmd` holds a new lot's master data. In a GS1 Digital Link, `01` precedes the GTIN,
//! `10` the lot, `21` the serial number, `00` a package's SSCC and `414` a place's GLN.

mod audience;

use super::links;
use super::lot_identity::carton_number;
use super::lots::lot_numbers::qualified_number;
use super::lots::making;
use super::serial_numbers;
pub use audience::disclosed_document;
use base::convert::any_language;
use base::error::{ErrorCode, Result, UserError};
use formats::gs1::label::escape;
use ledger::{Party, Subject, SubjectParts};
use serde_json::{Value, json};
use systems::logistics::records::{Package, Packed};
use systems::shared::codes::normalise;
use systems::shared::goods::{EventTime, Place, Quantity, Unit};
use systems::supply_chain::epcis::parse;
use systems::supply_chain::making::Making;
use systems::supply_chain::records::{AdjustmentReason, Inspected, Processed, SerialMade, SeriesMade, StockAdjusted};
use systems::view::Row;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::corrected;
use workspace::query::timeline::DecodedRecord;
use workspace::records::captured;

const JSON_LD_CONTEXT: &str = "https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld";
/// Maximum document size, equal to our import limit.
const MAX_DOCUMENT_BYTES: usize = 64 * 1024 * 1024;
/// Packages in one event of a shipment, so that the event stays within the size that an import takes.
const PACKAGES_PER_EVENT: usize = 50;
/// Serial numbers in one event of a series.
const SERIALS_PER_EVENT: usize = 5_000;

/// Builds a capture document from the corrected records that map to events.
pub fn capture_document(workspace: &Workspace, records: Vec<DecodedRecord>) -> Result<String> {
    let mut events = Vec::new();
    for decoded in &corrected::apply(workspace, records)? {
        events.extend(event_texts(workspace, decoded)?);
    }
    document(workspace, &events)
}

/// The events of a record with all that it states.
fn event_texts(workspace: &Workspace, decoded: &DecodedRecord) -> Result<Vec<String>> {
    Ok(match &decoded.payload {
        Payload::EventCaptured(foreign) => vec![captured::whole(workspace, &decoded.stored.record.id(), foreign)?.text],
        _ => record_events(workspace, decoded)?
            .iter()
            .map(Value::to_string)
            .collect(),
    })
}

/// Puts events into a capture document, and validates it by parsing it back.
fn document(workspace: &Workspace, events: &[String]) -> Result<String> {
    if events.is_empty() {
        return Err(ErrorCode::ExportNoEvents.into());
    }
    let mut document = json!({
        "@context": [JSON_LD_CONTEXT, { "sealroad": "urn:sealroad:" }],
        "type": "EPCISDocument",
        "schemaVersion": "2.0",
        "creationDate": workspace.clock.now(),
    })
    .to_string();
    // Concatenated by hand so that a captured event retains its exact text, including numbers.
    document.pop();
    let text = format!("{document},\"epcisBody\":{{\"eventList\":[{}]}}}}", events.join(","));
    match parse(text.as_bytes(), MAX_DOCUMENT_BYTES) {
        Ok(_) => Ok(text),
        Err(errors) => {
            let first = errors
                .first()
                .map(|error| format!("{} {}", error.path, error.value))
                .unwrap_or_default();
            Err(ErrorCode::ExportInvalid.with("what", first))
        }
    }
}

/// The EPCIS events for a record; empty if EPCIS has no equivalent.
fn record_events(workspace: &Workspace, decoded: &DecodedRecord) -> Result<Vec<Value>> {
    let record = decoded.stored.record.id().to_string();
    let party = decoded.stored.record.party();

    Ok(match &decoded.payload {
        Payload::LotMade(made) => {
            let subject = lot_subject(party, &made.number)?;
            let lot = ExportedLot::of(workspace, &subject, Some(&made.quantity))?;
            let making = making::of(&workspace.pending(), &subject)?;
            Vec::from_iter(lot.zip(making).map(|(lot, making)| lot.first_event(&record, &making)))
        }
        Payload::SerialMade(made) => {
            let event = serial_event(decoded, made);
            let lot = ExportedLot::of(workspace, &made.lot, None)?;
            lot.map(|lot| lot.describe(event)).into_iter().collect()
        }
        Payload::SeriesMade(made) => series_events(workspace, decoded, made)?,
        Payload::Processed(processed) => Vec::from_iter(processing_event(workspace, &record, party, processed)?),
        Payload::Packed(packed) => packing_events(workspace, &record, packed)?,
        Payload::StockAdjusted(entry) => Vec::from_iter(stock_event(workspace, &record, entry)?),
        Payload::Inspected(inspection) => vec![inspection_event(workspace, &record, inspection)?],
        other => Vec::from_iter(
            movement(other).map(|(shipment, step, at, place)| shipment_event(&record, shipment, step, at, place)),
        ),
    })
}

fn lot_subject(owner: &Party, number: &str) -> Result<Subject> {
    let subject = SubjectType::Lot.subject(owner, number);
    subject.map_err(|_| UserError::new(ErrorCode::BadSubject))
}

/// The transformation of input lots into output lots; `None` if all outputs are void.
fn processing_event(
    workspace: &Workspace,
    record: &str,
    party: &Party,
    processed: &Processed,
) -> Result<Option<Value>> {
    let mut inputs = Vec::new();
    for input in &processed.inputs {
        inputs.push(quantity_element(&epc_class(workspace, &input.lot)?, &input.quantity));
    }
    let mut outputs = Vec::new();
    let mut described = Vec::new();
    for output in &processed.outputs {
        let subject = lot_subject(party, &output.number)?;
        if let Some(lot) = ExportedLot::of(workspace, &subject, Some(&output.quantity))? {
            outputs.push(lot.element);
            described.push(lot.description);
        }
    }
    if outputs.is_empty() {
        return Ok(None);
    }
    let place = Some(&processed.place);
    let mut event = base_event("TransformationEvent", record, "commissioning", &processed.at, place);
    let goods = json!({ "inputQuantityList": inputs, "outputQuantityList": outputs, "sealroad:goods": described });
    merge_members(&mut event, goods);
    Ok(Some(event))
}

/// A lot as it is after its corrections, with what an import needs to create it.
struct ExportedLot {
    /// Its entry in an event's list of quantities.
    element: Value,
    /// An element of `sealroad:goods`.
    description: Value,
    product: Option<Subject>,
    gtin: Option<String>,
}

impl ExportedLot {
    /// None for a void lot. `made` is the quantity in its record, which counts if its state is withheld.
    fn of(workspace: &Workspace, lot: &Subject, made: Option<&Quantity>) -> Result<Option<Self>> {
        let class = epc_class(workspace, lot)?;
        let entry = workspace.node.entry(lot)?;
        let (quantity, origin) = match entry.as_ref().map(|entry| &*entry.state) {
            Some(State::Lot(state)) if state.void => return Ok(None),
            Some(State::Lot(state)) => (
                Some(Quantity::from_millionths(state.made, state.unit)),
                state.origin.clone(),
            ),
            _ => (made.cloned(), None),
        };
        let product = links::product_of(workspace, lot)?;
        let state = product
            .as_ref()
            .map_or(Ok(None), |product| workspace.confirmed_state(product))?;
        let (name, gtin) = match state.as_deref() {
            Some(State::Product(product)) => (Some(any_language(&product.name).to_owned()), product.gtin.clone()),
            _ => (None, None),
        };
        let members = [
            ("class", Some(class.clone())),
            ("lot", Some(lot_number(workspace, lot, gtin.as_deref())?)),
            ("article", product.as_ref().map(|one| Row::from_subject(one).number)),
            ("gtin", gtin.clone()),
            ("name", name),
            ("origin", origin),
        ];
        let member = |(name, value): (&str, Option<String>)| Some((format!("sealroad:{name}"), json!(value?)));
        Ok(Some(Self {
            element: quantity.map_or_else(|| json!({ "epcClass": class }), |one| quantity_element(&class, &one)),
            description: Value::Object(members.into_iter().filter_map(member).collect()),
            product,
            gtin,
        }))
    }

    /// The event that commissions the lot. If its date of making is unknown, the event only observes it in stock.
    fn first_event(&self, record: &str, making: &Making) -> Value {
        let goods = json!({ "quantityList": [&self.element] });
        if making.is_dated {
            let place = making.place.as_ref();
            let event = object_event(record, "ADD", "commissioning", &making.booked, place, goods);
            return self.describe(event);
        }
        let mut event = object_event(record, "OBSERVE", "stock_taking", &making.booked, None, goods);
        event["sealroad:goods"] = json!([self.description]);
        event
    }

    /// Adds the lot to an event that commissions it or its units.
    fn describe(&self, mut event: Value) -> Value {
        event["ilmd"] = json!({ "cbvmda:lotNumber": self.description["sealroad:lot"] });
        if let Some(origin) = self.description.get("sealroad:origin") {
            event["ilmd"]["cbvmda:countryOfOrigin"] = origin.clone();
        }
        event["sealroad:goods"] = json!([self.description]);
        event
    }
}

/// A lot's carton number, without the GTIN suffix that a lot gets when another already has its number.
fn lot_number(workspace: &Workspace, lot: &Subject, gtin: Option<&str>) -> Result<String> {
    let number = carton_number(&workspace.pending(), lot)?;
    let plain = gtin.and_then(|gtin| number.strip_suffix(&qualified_number("", gtin)));
    Ok(plain.unwrap_or(&number).to_owned())
}

/// The commissioning of a series' units, at the time of its record. None if it is withdrawn, or is another firm's list.
fn series_events(workspace: &Workspace, decoded: &DecodedRecord, made: &SeriesMade) -> Result<Vec<Value>> {
    let record = &decoded.stored.record;
    let is_current = (serial_numbers::series(workspace, &made.lot)?.iter()).any(|one| one.record == record.id());
    // A range is in the record itself, whereas a list of serial numbers is an attachment of its issuer.
    let is_readable = made.series.range.is_some() || *record.party() == workspace.party();
    let Some(lot) = ExportedLot::of(workspace, &made.lot, None)?.filter(|_| is_current && is_readable) else {
        return Ok(Vec::new());
    };
    let epc = |serial: &String| {
        if let Some(gtin) = &lot.gtin
            && let Some(link) = normalise(&format!("https://id.gs1.org/01/{gtin}/21/{}", escape(serial)))
        {
            return Some(link);
        }
        let item = links::item_subject(&made.lot, lot.product.as_ref()?, serial)?;
        Some(subject_uri(&item))
    };
    let at = EventTime {
        time: record.claimed(),
        zone: "+00:00".to_owned(),
    };
    let event = |serials: &[String]| {
        let goods = json!({ "epcList": serials.iter().filter_map(epc).collect::<Vec<String>>() });
        let event = object_event(&record.id().to_string(), "ADD", "commissioning", &at, None, goods);
        lot.describe(event)
    };
    let numbers = serial_numbers::numbers(workspace, &made.lot, &made.series)?;
    Ok(numbers.chunks(SERIALS_PER_EVENT).map(event).collect())
}

/// The commissioning event of a serialised item.
fn serial_event(decoded: &DecodedRecord, made: &SerialMade) -> Value {
    let record = &decoded.stored.record;
    let of = |wanted: SubjectType| record.subjects().iter().find(|subject| subject.is_a(wanted));
    let epc = of(SubjectType::Gs1)
        .or_else(|| of(SubjectType::Item))
        .map(subject_uri)
        .unwrap_or_default();
    let goods = json!({ "epcList": [epc] });
    object_event(
        &record.id().to_string(),
        "ADD",
        "commissioning",
        &made.at,
        Some(&made.place),
        goods,
    )
}

/// The event of scrap or of a count. A count of zero gives none, since EPCIS has no quantity of zero.
fn stock_event(workspace: &Workspace, record: &str, entry: &StockAdjusted) -> Result<Option<Value>> {
    let (action, step, quantity) = match (entry.reason, &entry.counted) {
        (AdjustmentReason::Scrap, _) => (
            "DELETE",
            "destroying",
            Quantity::from_millionths(entry.taken(), entry.change.unit),
        ),
        (_, Some(counted)) if counted.value > 0 => ("OBSERVE", "stock_taking", counted.clone()),
        _ => return Ok(None),
    };
    let goods = json!({ "quantityList": [quantity_element(&epc_class(workspace, &entry.lot)?, &quantity)] });
    Ok(Some(object_event(record, action, step, &entry.at, None, goods)))
}

fn inspection_event(workspace: &Workspace, record: &str, inspection: &Inspected) -> Result<Value> {
    let Inspected { about, at, place, .. } = inspection;
    let goods = if about.is_a(SubjectType::Item) {
        json!({ "epcList": [item_epc(workspace, about)?] })
    } else {
        json!({ "quantityList": [{ "epcClass": epc_class(workspace, about)? }] })
    };
    Ok(object_event(record, "OBSERVE", "inspecting", at, place.as_ref(), goods))
}

/// The shipment, business step, time and place of a movement.
fn movement(payload: &Payload) -> Option<(&Subject, &'static str, &EventTime, Option<&Place>)> {
    Some(match payload {
        Payload::Departed(one) => (&one.shipment, "departing", &one.at, Some(&one.place)),
        Payload::Arrived(one) => (&one.shipment, "arriving", &one.at, Some(&one.place)),
        Payload::Delivered(one) => (&one.shipment, "receiving", &one.at, Some(&one.place)),
        Payload::HandoverAccepted(one) => (&one.shipment, "accepting", &one.at, None),
        _ => return None,
    })
}

fn base_event(kind: &str, record: &str, step: &str, at: &EventTime, place: Option<&Place>) -> Value {
    let mut event = json!({
        "type": kind,
        "eventTime": at.time,
        "eventTimeZoneOffset": at.zone,
        "bizStep": step,
        "sealroad:record": record,
    });
    if let Some(place) = place {
        event["readPoint"] = json!({ "id": location_uri(place) });
    }
    event
}

fn merge_members(event: &mut Value, members: Value) {
    if let (Value::Object(event), Value::Object(members)) = (event, members) {
        event.extend(members);
    }
}

fn object_event(record: &str, action: &str, step: &str, at: &EventTime, place: Option<&Place>, goods: Value) -> Value {
    let mut event = base_event("ObjectEvent", record, step, at, place);
    event["action"] = json!(action);
    merge_members(&mut event, goods);
    event
}

fn shipment_event(record: &str, shipment: &Subject, step: &str, at: &EventTime, place: Option<&Place>) -> Value {
    let goods = json!({ "epcList": [subject_uri(shipment)] });
    object_event(record, "OBSERVE", step, at, place, goods)
}

/// Goods go into packages, and those into the shipment, which is what later events observe.
fn packing_events(workspace: &Workspace, record: &str, packed: &Packed) -> Result<Vec<Value>> {
    let mut events = Vec::new();
    let mut ids = Vec::new();
    for package in &packed.packages {
        let mut event = aggregation_event(workspace, record, package, packed)?;
        for id in package.marks().map(|mark| package_id(&mark, &packed.shipment)) {
            event["parentID"] = json!(id);
            events.push(event.clone());
            ids.push(id);
        }
    }
    for children in ids.chunks(PACKAGES_PER_EVENT) {
        let mut event = base_event("AggregationEvent", record, "packing", &packed.at, Some(&packed.place));
        merge_members(
            &mut event,
            json!({ "action": "ADD", "parentID": subject_uri(&packed.shipment), "childEPCs": children }),
        );
        events.push(event);
    }
    Ok(events)
}

/// A package by its SSCC. Any other mark is unique only within its shipment.
fn package_id(mark: &str, shipment: &Subject) -> String {
    let mark = escape(mark);
    normalise(&format!("https://id.gs1.org/00/{mark}"))
        .unwrap_or_else(|| format!("urn:sealroad:package:{shipment}:{mark}"))
}

/// The event of one package, without its `parentID`.
fn aggregation_event(workspace: &Workspace, record: &str, package: &Package, packed: &Packed) -> Result<Value> {
    let mut children = Vec::new();
    let mut quantities = Vec::new();
    for content in &package.contents {
        if content.subject.is_a(SubjectType::Item) {
            children.push(item_epc(workspace, &content.subject)?);
        } else {
            quantities.push(quantity_element(
                &epc_class(workspace, &content.subject)?,
                &content.quantity,
            ));
        }
    }
    let mut event = base_event("AggregationEvent", record, "packing", &packed.at, Some(&packed.place));
    event["action"] = json!("ADD");
    if !children.is_empty() {
        event["childEPCs"] = json!(children);
    }
    if !quantities.is_empty() {
        event["childQuantityList"] = json!(quantities);
    }
    Ok(event)
}

/// The EPC of an item, using its public code if it has one.
fn item_epc(workspace: &Workspace, item: &Subject) -> Result<String> {
    let entry = workspace.node.entry(item)?;
    let links = entry.map(|entry| entry.state.links()).unwrap_or_default();
    Ok(subject_uri(
        links.iter().find(|link| link.is_a(SubjectType::Gs1)).unwrap_or(item),
    ))
}

/// A lot by GTIN and lot number where its product has a GTIN, a product by its GTIN.
fn epc_class(workspace: &Workspace, goods: &Subject) -> Result<String> {
    let state = |subject: &Subject| workspace.confirmed_state(subject);
    let product = match state(goods)?.as_deref() {
        Some(State::Lot(lot)) => lot.links.iter().find(|link| link.is_a(SubjectType::Product)).cloned(),
        Some(State::Product(_)) => Some(goods.clone()),
        _ => None,
    };
    let gtin = match product.as_ref().map(state).transpose()?.flatten().as_deref() {
        Some(State::Product(product)) => product.gtin.clone(),
        _ => None,
    };
    Ok(match (gtin, goods.subject_type()) {
        // A lot number that is too long for AI (10), or has other characters than it allows, has no Digital Link.
        (Some(gtin), SubjectType::Lot) => {
            let number = escape(&lot_number(workspace, goods, Some(gtin.as_str()))?);
            normalise(&format!("https://id.gs1.org/01/{gtin}/10/{number}")).unwrap_or_else(|| subject_uri(goods))
        }
        (Some(gtin), SubjectType::Product) => format!("https://id.gs1.org/01/{gtin}"),
        _ => subject_uri(goods),
    })
}

/// A subject as a URI: a GS1 Digital Link, or else a `urn:sealroad:` name.
fn subject_uri(subject: &Subject) -> String {
    match subject.parts() {
        SubjectParts::Code { scheme: "gs1", code } => format!("https://id.gs1.org/{code}"),
        _ => format!("urn:sealroad:{subject}"),
    }
}

/// A place by the first that it has of GLN, UN/LOCODE, coordinates and name.
fn location_uri(place: &Place) -> String {
    match (&place.gln, &place.locode, &place.point) {
        (Some(gln), ..) => format!("https://id.gs1.org/414/{gln}"),
        (_, Some(locode), _) => format!("urn:sealroad:locode:{locode}"),
        (.., Some(point)) => format!("geo:{},{}", format_degrees(point.lat_e6), format_degrees(point.lon_e6)),
        _ => format!("urn:sealroad:place:{}", escape(&place.name)),
    }
}

/// Millionths of a degree as decimal text.
fn format_degrees(millionths: i64) -> String {
    let sign = if millionths < 0 { "-" } else { "" };
    format!(
        "{sign}{}.{:06}",
        millionths.unsigned_abs() / 1_000_000,
        millionths.unsigned_abs() % 1_000_000
    )
}

fn quantity_element(class: &str, quantity: &Quantity) -> Value {
    let mut element = json!({ "epcClass": class, "quantity": json_number(quantity) });
    // In EPCIS, a count of pieces (`H87`) has no unit of measure.
    if quantity.unit != Unit::H87 {
        element["uom"] = json!(quantity.unit);
    }
    element
}

/// A quantity as a JSON number, the only form EPCIS allows. It is never used in calculations.
fn json_number(quantity: &Quantity) -> Value {
    if quantity.scale == 0 {
        return json!(quantity.value);
    }
    let digits = format!("{:0>width$}", quantity.value, width = usize::from(quantity.scale) + 1);
    let (whole, part) = digits.split_at(digits.len() - usize::from(quantity.scale));
    format!("{whole}.{part}")
        .parse::<f64>()
        .map_or(json!(quantity.value), |value| json!(value))
}
