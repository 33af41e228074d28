//! Writes what is planned, expected and known of a shipment as a DCSA message.

use super::{EQUIPMENT_CODES, MODES};
use crate::tracking::types::ShipmentStatus;
use chrono::{DateTime, FixedOffset, SecondsFormat};
use formats::status_words::StatusKind;
use ledger::{Hash, Party, Time};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{CorrectionReason, ExceptionCode};
use systems::shared::goods::{EventTime, Mode, PartyRef, Place};
use systems::view::ShipmentView;
use workspace::query::timeline::DecodedRecord;

/// The body of `POST /events`, which is also a response to `GET /events`. Each event is given for each container. Its
/// id stays the same in later exports, so that a correction overrides it.
pub fn write_events(sender: Party, view: &ShipmentView, records: &[DecodedRecord], log: &[ShipmentStatus]) -> Value {
    let mut events = planned(view);
    events.extend(movements(view));
    events.extend(holds_and_retractions(records, log));
    events.extend(log.iter().filter_map(logged));
    let more = view.plan.iter().flat_map(|plan| plan.more_containers.iter().flatten());
    let mut containers: Vec<Option<&String>> = view.container.iter().chain(more).map(Some).collect();
    if containers.is_empty() {
        containers.push(None);
    }
    let prefix = format!("{:.16}", Hash::of(view.subject.as_bytes()).to_string());
    let mut written = Vec::new();
    for (id, mut event) in events {
        let updated = updated(&id, records);
        event["eventUpdatedDateTime"] = json!(updated);
        event["eventRouting"] =
            json!({ "originatingParty": { "partyCode": sender, "codeListProvider": "W3C", "codeListName": "DID" } });
        add_references(&mut event["shipmentDetails"], view, sender);
        for (at, container) in containers.iter().enumerate() {
            event["eventID"] = json!(format!("{prefix}-{id}-{at}"));
            event["equipmentDetails"] = json!({ "equipmentReference": container });
            written.push(event.clone());
        }
    }
    written.iter_mut().for_each(drop_empty);
    json!({ "events": written })
}

/// When the event of a record last changed; for other events, when the shipment did.
fn updated(id: &str, records: &[DecodedRecord]) -> Option<Time> {
    let concerns = |one: &&DecodedRecord| match &one.payload {
        Payload::ShipmentCorrected(corrected) => corrected.record.to_string() == id,
        payload if id.starts_with("plan-") => plan_of(payload).is_some(),
        _ => one.stored.record.id().to_string() == id,
    };
    let claimed = |one: &DecodedRecord| one.stored.record.claimed();
    let own = records.iter().filter(concerns).map(claimed).max();
    own.or_else(|| records.iter().map(claimed).max())
}

/// The standard allows no null.
fn drop_empty(value: &mut Value) {
    if let Value::Object(members) = value {
        members.values_mut().for_each(drop_empty);
        members.retain(|_, member| !member.is_null() && *member != json!({}));
    }
}

fn cut(text: &str, max: usize) -> String {
    text.chars().take(max).collect()
}

fn local_time(at: &EventTime) -> String {
    let time = DateTime::from_timestamp_millis(at.time.millis()).zip(at.zone.parse::<FixedOffset>().ok());
    time.map_or_else(
        || at.time.to_string(),
        |(time, zone)| time.with_timezone(&zone).to_rfc3339_opts(SecondsFormat::AutoSi, true),
    )
}

fn event((r#type, subtype): (&str, &str), classifier: &str, time: &str, place: Option<&Place>) -> Value {
    let mut classification = json!({ "eventTypeCode": r#type, "eventClassifierCode": classifier });
    classification[format!("{}EventTypeCode", r#type.to_lowercase())] = json!(subtype);
    let location = place.map(|place| {
        json!({ "locationName": place.name, "UNLocationCode": place.locode, "address": { "countryCode": place.country } })
    });
    json!({ "eventClassification": classification, "eventDateTime": time, "eventLocation": location })
}

fn with_call(mut event: Value, mode: Option<Mode>, conveyance: Option<&str>) -> Value {
    let name = MODES.iter().find(|(_, listed)| Some(*listed) == mode);
    let mut call = json!({ "modeOfTransport": name.map(|(name, _)| name) });
    match (mode, conveyance) {
        (Some(Mode::Vessel | Mode::Barge), Some(name)) => {
            call["vesselTransport"] = json!({ "vesselName": cut(name, 50) })
        }
        (Some(Mode::Rail), Some(train)) => call["railTransport"] = json!({ "departureID": train }),
        (Some(Mode::Truck), Some(plate)) if plate.chars().count() <= 15 => {
            call["truckTransport"] = json!({ "tractorDetails": { "licensePlate": plate } });
        }
        _ => {}
    }
    event["transportDetails"] = json!({ "transportCall": call });
    event
}

fn planned(view: &ShipmentView) -> Vec<(String, Value)> {
    let mut events = Vec::new();
    for (at, leg) in view.legs.iter().enumerate() {
        for (code, time, place) in [("DEPA", leg.departs, &leg.from), ("ARRI", leg.arrives, &leg.to)] {
            if let Some(time) = time {
                let planned = event(("TRANSPORT", code), "PLN", &time.to_string(), Some(place));
                events.push((format!("plan-{code}{at}"), with_call(planned, Some(leg.mode), None)));
            }
        }
    }
    if let Some((expected, last)) = view.expected.as_ref().zip(view.legs.last()) {
        let mut eta = event(("TRANSPORT", "ARRI"), "EST", expected, Some(&last.to));
        eta["shipmentDetails"] = json!({ "shipmentLocationType": "PDE" });
        events.push(("eta".to_owned(), with_call(eta, Some(last.mode), None)));
    }
    events
}

fn movements(view: &ShipmentView) -> Vec<(String, Value)> {
    let mut events = Vec::new();
    for moved in &view.movements {
        let codes = match moved.event.as_str() {
            "departed" => ("TRANSPORT", "DEPA"),
            "arrived" => ("TRANSPORT", "ARRI"),
            "delivered" => ("EQUIPMENT", "DROP"),
            _ => ("EQUIPMENT", "STUF"),
        };
        let mut actual = event(codes, "ACT", &local_time(&moved.at), Some(&moved.place));
        if moved.event == "delivered" {
            actual["shipmentDetails"] = json!({ "shipmentLocationType": "PDE" });
        }
        let actual = with_call(actual, moved.mode, moved.conveyance.as_deref());
        events.push((moved.record.clone(), actual));
    }
    events
}

/// Notes are left out: they were not written for the recipient.
fn holds_and_retractions(records: &[DecodedRecord], log: &[ShipmentStatus]) -> Vec<(String, Value)> {
    let (mut events, mut holds) = (Vec::new(), BTreeMap::<Hash, Time>::new());
    for one in records {
        let record = &one.stored.record;
        match &one.payload {
            Payload::ExceptionRaised(raised) if raised.code == ExceptionCode::Held => {
                holds.insert(record.id(), raised.at.time);
                let hold = event(
                    ("SHIPMENT", "HOLD"),
                    "ACT",
                    &local_time(&raised.at),
                    Some(&raised.place),
                );
                events.push((record.id().to_string(), hold));
            }
            Payload::ExceptionResolved(resolved) => {
                let Some(since) = holds.get(&resolved.exception) else {
                    continue;
                };
                // The record has only the time of signing; a reported release is logged with its own.
                let mut releases = log.iter().filter(|status| status.kind == StatusKind::Released);
                let reported = releases.find(|status| (*since..=record.claimed()).contains(&status.at.time));
                let time = reported.map_or_else(|| record.claimed().to_string(), |status| local_time(&status.at));
                let release = event(
                    ("SHIPMENT", "RELS"),
                    "ACT",
                    &time,
                    reported.and_then(|status| status.place.as_ref()),
                );
                events.push((record.id().to_string(), release));
            }
            Payload::ShipmentCorrected(undone) if undone.reason == CorrectionReason::DidNotOccur => {
                let id = undone.record.to_string();
                events.retain(|(other, _)| *other != id);
                events.push((id, json!({ "isRetracted": true })));
            }
            _ => {}
        }
    }
    events
}

fn logged(status: &ShipmentStatus) -> Option<(String, Value)> {
    // The standard knows a transloading only as the loading that ends it.
    let kind = if status.kind == StatusKind::Transloaded {
        StatusKind::Loaded
    } else {
        status.kind
    };
    let (code, _) = EQUIPMENT_CODES.iter().find(|(_, listed)| *listed == kind)?;
    let actual = event(
        ("EQUIPMENT", *code),
        "ACT",
        &local_time(&status.at),
        status.place.as_ref(),
    );
    Some((format!("{code}{}", status.at.time.millis()), actual))
}

fn add_references(details: &mut Value, view: &ShipmentView, sender: Party) {
    let reference = |r#type: &str, text: &String| json!({ "typeCode": r#type, "reference": text });
    let plan = view.plan.as_deref();
    let document = plan.and_then(|plan| plan.bill_of_lading.as_ref());
    details["documentReference"] = json!(document.map(|number| reference("TRD", number)));
    let ours = if view.consignor == PartyRef::Party(sender) {
        "SI"
    } else {
        "FF"
    };
    let customers = plan.and_then(|plan| plan.reference.as_ref());
    let references = std::iter::once(reference(ours, &view.number)).chain(customers.map(|text| reference("CR", text)));
    details["shipmentReferences"] = references.collect();
}
