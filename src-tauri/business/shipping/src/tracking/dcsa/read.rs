//! Turns an event of DCSA Track & Trace, the container carriers' standard, into a status event. Every member is
//! optional in the standard, so none is relied on. An event is actual (`ACT`), estimated (`EST`) or planned (`PLN`).

use super::{EQUIPMENT_CODES, MODES};
use crate::journey::types::StatusEvent;
use base::error::ErrorCode;
use formats::gazetteer::{self, GazetteerEntry};
use formats::status_words::{PlaceRole, StatusKind};
use serde_json::Value;
use systems::shared::goods::Place;

/// A member as one line of at most `max` characters.
fn line(source: &Value, pointer: &str, max: usize) -> Option<String> {
    let words = source.pointer(pointer)?.as_str()?;
    let words = words.split(|c: char| c.is_whitespace() || c.is_control());
    let joined = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    let short: String = joined.chars().take(max).collect();
    Some(short.trim_end().to_owned()).filter(|short| !short.is_empty())
}

pub(super) fn code<'a>(source: &'a Value, pointer: &str) -> &'a str {
    source.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// The event without its container; none if it says nothing about the progress of goods.
pub(super) fn status_event(source: &Value, row: u32) -> Option<StatusEvent> {
    let withdrawn = source["isRetracted"] == true;
    // Without a classification it becomes an error line. A retraction may lack one, and is then matched by its id.
    if !source["eventClassification"].is_object() {
        let id = line(source, "/eventID", 100).unwrap_or_default();
        let error = if withdrawn {
            ErrorCode::FeedsRetracted
        } else {
            ErrorCode::FeedsUnclassified
        };
        return Some(StatusEvent {
            row,
            withdrawn,
            error: Some(error.with("value", &id)),
            text: Some(id),
            ..StatusEvent::default()
        });
    }
    let place = place(&source["eventLocation"]);
    let call = &source["transportDetails"]["transportCall"];
    let mode = MODES.iter().find(|(name, _)| call["modeOfTransport"] == *name);
    let kind = kind(source, place.is_some())?;
    let voyage = voyage(call, kind);
    // A movement without a place is only a line of text, whatever its codes mean.
    let is_nowhere = matches!(subtype(source), "DEPA" | "ARRI") && place.is_none() && role(source).is_none();
    Some(StatusEvent {
        row,
        // Transport document; booking; forwarder's or shipper's number; customer's, consignee's or order reference.
        bill_of_lading: reference(source, &["TRD"]),
        booking: reference(source, &["BKG"]),
        number: reference(source, &["FF", "SI"]),
        reference: reference(source, &["CR", "AAO", "PO"]),
        kind,
        place,
        time: line(source, "/eventDateTime", 40).unwrap_or_default(),
        mode: mode.map(|(_, mode)| *mode),
        conveyance: conveyance(call, voyage.as_deref()),
        voyage,
        role: role(source),
        text: Some(status_text(source)),
        codes: (!is_nowhere).then(|| deciding_codes(source)),
        withdrawn,
        ..StatusEvent::default()
    })
}

/// The code of the event within its type: `DEPA`, `LOAD`, `HOLD`.
fn subtype(source: &Value) -> &str {
    let codes = ["transport", "equipment", "shipment"].iter();
    let mut codes = codes.map(|of| code(source, &format!("/eventClassification/{of}EventTypeCode")));
    let found = codes.find(|code| !code.is_empty());
    found.unwrap_or_else(|| code(source, "/iotDetails/iotEventCode"))
}

/// The place's role on the route: port of loading (`POL`), port of discharge (`POD`), place of delivery (`PDE`), or
/// transshipment.
fn role(source: &Value) -> Option<PlaceRole> {
    match (
        code(source, "/shipmentDetails/shipmentLocationType"),
        code(source, "/equipmentDetails/movementType"),
    ) {
        ("POL", _) => Some(PlaceRole::Loading),
        ("POD", _) => Some(PlaceRole::Discharge),
        ("PDE", _) => Some(PlaceRole::Final),
        ("PTS" | "RTP", _) | (_, "TRANSSHIPMENT") => Some(PlaceRole::Transshipment),
        _ => None,
    }
}

/// None for readings of sensors, and for estimates of a container's handling, which follow those of its vessel.
fn kind(source: &Value, has_place: bool) -> Option<StatusKind> {
    if subtype(source) == "LOC" || code(source, "/eventClassification/eventTypeCode") == "REEFER" {
        return None;
    }
    let actual = actual_kind(source, has_place || role(source).is_some());
    match (code(source, "/eventClassification/eventClassifierCode"), actual) {
        ("ACT", _) => Some(actual),
        ("EST" | "PLN", StatusKind::Arrived) => Some(StatusKind::Eta),
        ("EST" | "PLN", StatusKind::Departed) => Some(StatusKind::Etd),
        ("EST" | "PLN", known) if known != StatusKind::Other => None,
        // It is not known to have happened, so it moves nothing.
        _ => Some(StatusKind::Other),
    }
}

/// What the event is once it has happened. `CLOC` is a customer's location and `POTE` a port terminal. `CUSS`, `CUSI`
/// and `CUSR` are the selection, inspection and release by customs.
fn actual_kind(source: &Value, has_place: bool) -> StatusKind {
    let subtype = subtype(source);
    let facility = code(source, "/eventLocation/facilityTypeCode");
    let phase = code(source, "/equipmentDetails/movementType");
    match (code(source, "/equipmentDetails/emptyIndicatorCode"), subtype) {
        // An empty container is also dropped at the shipper's, and picked up at the consignee's.
        ("EMPTY", "GTOT" | "PICK") if facility != "CLOC" && phase != "IMPORT" => StatusKind::EmptyPickedUp,
        ("EMPTY", "GTIN" | "DROP") if facility != "CLOC" && phase != "EXPORT" => StatusKind::EmptyReturned,
        (load, _) if !matches!(load, "" | "LADEN") => StatusKind::Other,
        (_, "DEPA") if has_place => StatusKind::Departed,
        (_, "ARRI") if has_place => StatusKind::Arrived,
        (_, "DROP") if role(source) == Some(PlaceRole::Final) || (facility == "CLOC" && phase != "EXPORT") => {
            StatusKind::Delivered
        }
        (_, "PICK") if facility == "POTE" => StatusKind::GateOut,
        (_, "AVPU") => StatusKind::Available,
        (_, "CUSS" | "CUSI") => StatusKind::Held,
        (_, "CUSR") => StatusKind::Released,
        _ => {
            let listed = EQUIPMENT_CODES.iter().find(|(name, _)| *name == subtype);
            listed.map_or_else(|| document_kind(source), |(_, kind)| *kind)
        }
    }
}

/// All codes on which [`kind`] depends, so that the same codes always mean the same: `DCSA ACT DROP CLOC IMPORT`.
fn deciding_codes(source: &Value) -> String {
    let subtype = subtype(source);
    let load = code(source, "/equipmentDetails/emptyIndicatorCode");
    let mut codes = vec![
        "DCSA",
        code(source, "/eventClassification/eventClassifierCode"),
        subtype,
    ];
    codes.extend((load != "LADEN").then_some(load));
    if load == "EMPTY" || matches!(subtype, "PICK" | "DROP") {
        codes.push(code(source, "/eventLocation/facilityTypeCode"));
        codes.push(code(source, "/equipmentDetails/movementType"));
        codes.extend((role(source) == Some(PlaceRole::Final)).then_some("PDE"));
    }
    if matches!(subtype, "HOLD" | "RELS" | "ISSU" | "CONF") {
        codes.push(code(source, "/shipmentDetails/documentReference/typeCode"));
        codes.extend(is_ours(source).then_some("DID"));
    }
    codes.retain(|code| !code.is_empty());
    codes.join(" ").chars().filter(|c| !c.is_control()).take(80).collect()
}

/// Whether Sealroad wrote the event. Its export names the B/L with every hold, which does not mean a carrier's hold.
fn is_ours(source: &Value) -> bool {
    code(source, "/eventRouting/originatingParty/codeListName") == "DID"
}

/// The type of the document tells who holds or releases: an authority for customs papers and certificates, the carrier
/// for the B/L (`TRD`), release message (`SRM`) or delivery order (`DEO`). A booking on hold stops no goods.
fn document_kind(source: &Value) -> StatusKind {
    let document = code(source, "/shipmentDetails/documentReference/typeCode");
    let by_authority = is_ours(source) || matches!(document, "" | "CUS" | "CUC" | "AMF" | "HCE" | "PCE" | "VCE");
    match (subtype(source), document) {
        ("HOLD", _) if by_authority => StatusKind::Held,
        ("RELS", _) if by_authority => StatusKind::Released,
        ("HOLD", "TRD" | "SRM" | "DEO") => StatusKind::CarrierHeld,
        ("RELS", "TRD") | ("RELS" | "ISSU", "SRM" | "DEO") => StatusKind::CarrierReleased,
        ("CONF", "BKG") => StatusKind::Booked,
        _ => StatusKind::Other,
    }
}

/// The references of a type. Documents and references have no type in common.
fn references<'a>(source: &'a Value, wanted: &'a str) -> impl Iterator<Item = String> + 'a {
    let details = &source["shipmentDetails"];
    let listed = |name: &str| details[name].as_array().into_iter().flatten();
    let all = std::iter::once(&details["documentReference"]).chain(listed("additionalDocumentReferences"));
    let all = all
        .chain(listed("shipmentReferences"))
        .filter(move |entry| entry["typeCode"] == wanted);
    all.filter_map(|entry| line(entry, "/reference", 100))
}

fn reference(source: &Value, types: &[&str]) -> Option<String> {
    types.iter().find_map(|wanted| references(source, wanted).next())
}

/// The container of an equipment event, or all that another event refers to.
pub(super) fn containers(source: &Value) -> Vec<String> {
    let own = line(source, "/equipmentDetails/equipmentReference", 20);
    let all = own.map_or_else(|| references(source, "EQ").collect(), |own| vec![own]);
    all.iter()
        .map(|number| number.replace([' ', '-'], "").to_uppercase())
        .collect()
}

/// The town, where it is known: a terminal's name would match no stop of a route.
fn place(location: &Value) -> Option<Place> {
    let locode = line(location, "/UNLocationCode", 10).map(|code| code.replace(' ', "").to_uppercase());
    // Carriers go on using former codes, which the trade places have among their names.
    let by_code = |code: &str| GazetteerEntry::from_code(code).or_else(|| gazetteer::trade_places_named(code).pop());
    if let Some(entry) = locode.as_deref().and_then(by_code) {
        return Some(entry.to_place());
    }
    let name = line(location, "/address/city", 100).or_else(|| line(location, "/locationName", 100));
    let name = name.or(locode)?;
    let country = line(location, "/address/countryCode", 2);
    let country = country.filter(|code| systems::shared::places::country_name(code).is_some());
    let mut known = gazetteer::trade_places_named(&name);
    known.retain(|entry| country.as_deref().is_none_or(|country| country == entry.country()));
    Some(match known.as_slice() {
        [only] => only.to_place(),
        _ => Place {
            name,
            country,
            locode: None,
            gln: None,
            point: None,
        },
    })
}

/// A vessel arrives on one voyage and may leave on the next.
fn voyage(call: &Value, kind: StatusKind) -> Option<String> {
    let directions = match kind {
        StatusKind::Departed
        | StatusKind::Etd
        | StatusKind::Loaded
        | StatusKind::GateIn
        | StatusKind::EmptyPickedUp => ["export", "import"],
        _ => ["import", "export"],
    };
    let number = |direction| {
        line(
            call,
            &format!("/{direction}VoyageNumberOrReference/carrierVoyageNumber"),
            15,
        )
    };
    directions.into_iter().find_map(number)
}

fn conveyance(call: &Value, voyage: Option<&str>) -> Option<String> {
    let vessel = match voyage {
        Some(voyage) => line(call, "/vesselTransport/vesselName", 44).map(|name| format!("{name} {voyage}")),
        None => line(call, "/vesselTransport/vesselName", 60),
    };
    let others = [
        "/railTransport/departureID",
        "/railTransport/railServiceReference",
        "/truckTransport/tractorDetails/licensePlate",
    ];
    vessel.or_else(|| others.iter().find_map(|pointer| line(call, pointer, 60)))
}

/// The event's codes and remarks: `DCSA CONF BKG`.
fn status_text(source: &Value) -> String {
    let is_about_document = code(source, "/eventClassification/eventTypeCode") == "SHIPMENT";
    let document = line(source, "/shipmentDetails/documentReference/typeCode", 4).filter(|_| is_about_document);
    let subtype: String = subtype(source)
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .take(8)
        .collect();
    let remarks = ["/shipmentDetails/reason", "/transportDetails/changeRemark"].map(|at| line(source, at, 120));
    let classifier = line(source, "/eventClassification/eventClassifierCode", 8).filter(|code| code != "ACT");
    let load = line(source, "/equipmentDetails/emptyIndicatorCode", 8).filter(|code| code != "LADEN");
    let words = [Some("DCSA".to_owned()), classifier, Some(subtype), load, document]
        .into_iter()
        .chain(remarks);
    let words: Vec<String> = words.flatten().filter(|word| !word.is_empty()).collect();
    words.join(" ")
}
