//! Gives the flat events of Track & Trace 2.2 the shape of 3.0, so that one reader serves both.

use serde_json::{Value, json};

/// Whether an event has its classification at the top.
pub(super) fn is_flat(source: &Value) -> bool {
    source.get("eventClassifierCode").or(source.get("eventType")).is_some()
}

/// The first of these members that has a text. Later ones are deprecated, or a carrier's own.
fn first<'a>(source: &'a Value, pointers: &[&str]) -> Option<&'a str> {
    let texts = pointers.iter().filter_map(|pointer| source.pointer(pointer)?.as_str());
    texts.map(str::trim).find(|text| !text.is_empty())
}

/// Carriers also write `Laden` and `BKG (Booking)`.
fn code(source: &Value, pointers: &[&str]) -> Option<String> {
    first(source, pointers)?.split(" (").next().map(str::to_uppercase)
}

fn references(list: &Value, prefix: &str) -> Vec<Value> {
    let kind = format!("/{prefix}Type");
    let value = format!("{prefix}Value");
    let convert = |entry: &Value| json!({ "typeCode": code(entry, &[&kind]), "reference": entry[&value] });
    list.as_array().into_iter().flatten().map(convert).collect()
}

fn location(source: &Value) -> Value {
    let member = |name: &str| {
        let holders = ["eventLocation", "transportCall", "transportCall/location"];
        holders
            .iter()
            .find_map(|holder| first(source, &[&format!("/{holder}/{name}")]))
    };
    json!({
        "UNLocationCode": member("UNLocationCode").or(source["UNLocationCode"].as_str()),
        "locationName": member("locationName"),
        "facilityTypeCode": member("facilityTypeCode").or(source["facilityTypeCode"].as_str()),
        "address": { "city": member("address/city"), "countryCode": member("address/country").filter(|name| name.len() == 2) },
    })
}

fn transport_call(call: &Value) -> Value {
    let voyage = |pointer| json!({ "carrierVoyageNumber": first(call, &[pointer, "/carrierVoyageNumber"]) });
    json!({
        "modeOfTransport": code(call, &["/modeOfTransport"]),
        "vesselTransport": { "vesselName": call["vessel"]["vesselName"] },
        "exportVoyageNumberOrReference": voyage("/exportVoyageNumber"),
        "importVoyageNumberOrReference": voyage("/importVoyageNumber"),
    })
}

pub(super) fn nested(source: &Value) -> Value {
    let subtypes = [
        "/transportEventTypeCode",
        "/equipmentEventTypeCode",
        "/shipmentEventTypeCode",
        "/eventTypeCode",
    ];
    let classification = json!({
        "eventTypeCode": code(source, &["/eventType"]),
        "eventClassifierCode": code(source, &["/eventClassifierCode"]),
        // The three lists have no code in common.
        "transportEventTypeCode": code(source, &subtypes),
    });
    let document = code(source, &["/documentTypeCode", "/shipmentInformationTypeCode"]);
    let location = location(source);
    // Carriers repeat an id for several containers and types, and 2.2 overrides no event by its id.
    let id = first(source, &["/eventID"]).map(|id| format!("{id}{classification}{location}"));
    json!({
        "eventID": id,
        "eventDateTime": source["eventDateTime"],
        "eventUpdatedDateTime": source["eventCreatedDateTime"],
        "eventClassification": classification,
        "eventLocation": location,
        "equipmentDetails": {
            "equipmentReference": source["equipmentReference"],
            "emptyIndicatorCode": code(source, &["/emptyIndicatorCode"]),
            "movementType": code(source, &["/carrierSpecificData/transportationPhase"]),
        },
        "transportDetails": {
            "transportCall": transport_call(&source["transportCall"]),
            "changeRemark": first(source, &["/changeRemark", "/vesselScheduleChangeRemark"]),
        },
        "shipmentDetails": {
            "documentReference": { "typeCode": document.map(|code| code.replace("BOK", "BKG")), "reference": source["documentID"] },
            "additionalDocumentReferences": references(&source["documentReferences"], "documentReference"),
            "shipmentReferences": references(&source["references"], "reference"),
            "shipmentLocationType": code(source, &["/carrierSpecificData/shipmentLocationType"]),
            "reason": first(source, &["/reason", "/carrierSpecificData/internalEventLabel", "/description"]),
        },
    })
}
