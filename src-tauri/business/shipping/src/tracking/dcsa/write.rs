//! Writes what is planned, expected and known of a shipment as a DCSA message.

use super::{EQUIPMENT_CODES, MODES};
use crate::containers::types::{ContainerEvent, ContainerProgress, ShipmentProgress};
use chrono::{DateTime, FixedOffset, SecondsFormat};
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{Hash, Party, Time};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{CorrectionReason, ExceptionCode};
use systems::logistics::view::MovementKind;
use systems::shared::goods::{EventTime, Mode, PartyRef, Place};
use systems::view::ShipmentView;
use workspace::query::timeline::DecodedRecord;

/// The body of `POST /events`, which is also a response to `GET /events`, container by container. An event's id stays
/// the same in later exports, so that a correction overrides it. Unless the mode is known, no event names one.
pub fn write_events(
    sender: Party,
    view: &ShipmentView,
    records: &[DecodedRecord],
    progress: Option<&ShipmentProgress>,
    is_mode_known: bool,
) -> Value {
    let prefix = format!("{:.16}", Hash::of(view.subject.as_str().as_bytes()).to_string());
    let port = progress.and_then(|progress| progress.port_of_discharge.as_ref());
    let mut written = Vec::new();
    for (at, container) in progress.iter().flat_map(|progress| &progress.containers).enumerate() {
        let mut events = planned(view);
        events.extend(estimates(view, container, port));
        events.extend(history(view, &container.history));
        events.extend(holds_and_retractions(records, &container.history));
        for (id, mut event) in events {
            event["eventID"] = json!(format!("{prefix}-{id}-{at}"));
            event["eventUpdatedDateTime"] = json!(updated(&id, records));
            event["eventRouting"] = json!({ "originatingParty": { "partyCode": sender, "codeListProvider": "W3C", "codeListName": "DID" } });
            event["equipmentDetails"]["equipmentReference"] = json!(container.container);
            add_references(&mut event["shipmentDetails"], view, sender);
            if !is_mode_known {
                event["transportDetails"] = Value::Null;
            }
            written.push(event);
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

/// The planned departure and arrival of each leg. Like the functions below, it pairs each event with its id.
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
    events
}

fn estimates(view: &ShipmentView, container: &ContainerProgress, port: Option<&Place>) -> Vec<(String, Value)> {
    let destination = view.legs.last().map(|leg| &leg.to);
    let estimate = |(at, place): (&Option<EventTime>, Option<&Place>)| {
        let (id, role) = if place == destination {
            ("eta", "PDE")
        } else {
            ("eta-port", "POD")
        };
        let mut eta = event(("TRANSPORT", "ARRI"), "EST", &local_time(at.as_ref()?), place);
        eta["shipmentDetails"] = json!({ "shipmentLocationType": role });
        let leg = view.legs.iter().rfind(|leg| Some(&leg.to) == place);
        Some((id.to_owned(), with_call(eta, leg.map(|leg| leg.mode), None)))
    };
    [(&container.eta, port), (&container.final_eta, destination)]
        .into_iter()
        .filter_map(estimate)
        .collect()
}

/// The DCSA event type and code of a status, and the ledger's movement that corresponds to it, if any.
fn codes(kind: StatusKind) -> Option<((&'static str, &'static str), Option<MovementKind>)> {
    let equipment = |code| Some((("EQUIPMENT", code), None));
    match kind {
        StatusKind::Departed => Some((("TRANSPORT", "DEPA"), Some(MovementKind::Departed))),
        StatusKind::Arrived => Some((("TRANSPORT", "ARRI"), Some(MovementKind::Arrived))),
        StatusKind::Delivered => Some((("EQUIPMENT", "DROP"), Some(MovementKind::Delivered))),
        StatusKind::Packed => Some((("EQUIPMENT", "STUF"), Some(MovementKind::Packed))),
        // The standard knows a transloading only as the loading that ends it.
        StatusKind::Transloaded => equipment("LOAD"),
        StatusKind::EmptyPickedUp => equipment("GTOT"),
        StatusKind::EmptyReturned => equipment("GTIN"),
        StatusKind::Available => equipment("AVPU"),
        _ => equipment(EQUIPMENT_CODES.iter().find(|(_, listed)| *listed == kind)?.0),
    }
}

/// A container's own moves. One that was signed for the shipment has the id of that record.
fn history(view: &ShipmentView, lines: &[ContainerEvent]) -> Vec<(String, Value)> {
    let mut events = Vec::new();
    let mut unused = Vec::from_iter(&view.movements);
    for line in lines {
        let Some((codes, movement)) = codes(line.kind) else {
            continue;
        };
        let is_there = |place: &Place| line.place.as_ref().is_some_and(|own| is_same_place(own, place));
        let signed = unused
            .iter()
            .position(|moved| Some(moved.event) == movement && is_there(&moved.place));
        let signed = signed.map(|at| unused.remove(at));
        let mut actual = event(codes, "ACT", &local_time(&line.at), line.place.as_ref());
        match line.kind {
            StatusKind::Delivered => actual["shipmentDetails"] = json!({ "shipmentLocationType": "PDE" }),
            StatusKind::EmptyPickedUp | StatusKind::EmptyReturned => {
                actual["equipmentDetails"] = json!({ "emptyIndicatorCode": "EMPTY" })
            }
            _ => {}
        }
        let leg = view.legs.iter().find(|leg| match line.kind {
            StatusKind::Loaded | StatusKind::Departed => is_there(&leg.from),
            StatusKind::Discharged | StatusKind::Arrived => is_there(&leg.to),
            _ => false,
        });
        let mode = signed.map_or(leg.map(|leg| leg.mode), |moved| moved.mode);
        let id = signed.map_or_else(
            || format!("{}{}", codes.1, line.at.time.millis()),
            |moved| moved.record.clone(),
        );
        events.push((id, with_call(actual, mode, line.conveyance.as_deref())));
    }
    events
}

/// Notes are left out: they were not written for the recipient.
fn holds_and_retractions(records: &[DecodedRecord], log: &[ContainerEvent]) -> Vec<(String, Value)> {
    let mut events = Vec::new();
    let mut holds = BTreeMap::<Hash, Time>::new();
    let was_held = log.iter().any(|line| line.kind == StatusKind::Held);
    for one in records {
        let record = &one.stored.record;
        match &one.payload {
            Payload::ExceptionRaised(raised) if raised.code == ExceptionCode::Held && was_held => {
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

/// Adds the B/L (`TRD`), our number as shipper (`SI`) or forwarder (`FF`), and the customer's reference (`CR`).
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
