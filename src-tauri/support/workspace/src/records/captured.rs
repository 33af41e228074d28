//! Stores an EPCIS event of any size in one record, and reads it again.
//!
//! The record of a large event holds an excerpt, which is a valid event, and has the whole as a private field. Equal
//! events have equal excerpts, so the rules find repeats and error declarations as they do for small ones.

use super::compose::PrivateValues;
use super::private::{find_record, read_private_field};
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::read::{DeflateDecoder, DeflateEncoder};
use formats::epcis::STANDARD_CONTEXT;
use formats::epcis::members::{object, text, to_text, values};
use formats::epcis::whole::{WholeEvent, canonical_id};
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::io::Read;
use systems::supply_chain::captured::record_from_text;
use systems::supply_chain::epcis::{Context, Json, canonical_decimal};
use systems::supply_chain::records::EventCaptured;

/// The private field with the whole event.
pub(crate) const WHOLE_FIELD: &str = "whole_event";
/// The member of an excerpt that holds the hash of the whole event.
const EXCERPT_OF: &str = "urn:sealroad:excerptOf";
/// The largest event that the rules allow in a record.
const MAX_PLAIN_BYTES: usize = 30_000;
/// The largest event.
const MAX_WHOLE_BYTES: usize = 16 * 1024 * 1024;
/// As Base64 it fits the pieces of one private field.
const MAX_DEFLATED_BYTES: usize = 880_000;
/// Elements of each list in an excerpt.
const EXCERPT_ELEMENTS: usize = 20;

/// The members that an excerpt copies.
const COPIED: &str = "@context type eventID eventTime eventTimeZoneOffset errorDeclaration action parentID \
    transformationID bizStep disposition readPoint bizLocation";
/// The lists that it shortens.
const SHORTENED: &str = "epcList childEPCs inputEPCList outputEPCList quantityList childQuantityList \
    inputQuantityList outputQuantityList bizTransactionList sourceList destinationList";

#[derive(Serialize, Deserialize)]
struct Sealed {
    /// The event's text: DEFLATE (RFC 1951), then Base64.
    deflated: String,
}

/// The body and the private fields of an event's record, or the message code of why it can have none.
pub fn change(event: &WholeEvent) -> Result<(EventCaptured, PrivateValues), &'static str> {
    let record = |text: &str| record_from_text(text).ok_or("import.event-not-kept");
    // A record cannot hold every character, and replacing one would change the hash.
    if event.text.len() <= MAX_PLAIN_BYTES && ledger::canonical::to_bytes(&event.text).is_ok() {
        return Ok((record(&event.text)?, PrivateValues::new()));
    }
    let mut deflated = Vec::new();
    let is_stored = event.text.len() <= MAX_WHOLE_BYTES
        && DeflateEncoder::new(event.text.as_bytes(), Compression::default())
            .read_to_end(&mut deflated)
            .is_ok_and(|length| length <= MAX_DEFLATED_BYTES);
    if !is_stored {
        return Err("import.epcis.event-size");
    }
    let deflated = STANDARD.encode(deflated);
    let private = [(WHOLE_FIELD.to_owned(), json!(Sealed { deflated }))].into();
    Ok((record(&to_text(&excerpt(event)))?, private))
}

fn excerpt(event: &WholeEvent) -> Json {
    let json = event.json();
    let context = Context::from_object(&json);
    let mut members = Vec::new();
    for name in COPIED.split_whitespace() {
        members.extend(json.get(name).map(|value| (name, value.clone())));
    }
    for name in SHORTENED.split_whitespace() {
        let Some(list) = json.get(name) else { continue };
        let mut elements: Vec<&Json> = values(list).iter().collect();
        elements.sort_by_cached_key(|element| sort_key(element, &context));
        let first = elements.into_iter().take(EXCERPT_ELEMENTS).cloned().collect();
        members.push((name, Json::Array(first)));
    }
    // An event with nothing but sensor readings is valid without them only with this list.
    if json.get("type").and_then(Json::text) == Some("ObjectEvent") && json.get("epcList").is_none() {
        members.push(("epcList", Json::Array(Vec::new())));
    }
    if json.get("@context").is_none() {
        members.push(("@context", text(STANDARD_CONTEXT)));
    }
    members.push((EXCERPT_OF, text(&event.hash)));
    object(members)
}

/// Orders the elements of a list whatever their notation.
fn sort_key(element: &Json, context: &Context) -> Vec<String> {
    let canonical = |value: &Json| match value {
        Json::Number(number) => canonical_decimal(number),
        other => other.text().map(|id| canonical_id(id, context)),
    };
    let names = ["epcClass", "bizTransaction", "source", "destination", "quantity", "uom"];
    let parts = names.into_iter().filter_map(|name| element.get(name));
    let mut key: Vec<String> = parts.chain([element]).filter_map(canonical).collect();
    // A CBV term is the end of its URN and of its URL.
    let kind = element.get("type").and_then(Json::text);
    key.extend(kind.and_then(|kind| kind.rsplit([':', '-']).next()).map(str::to_owned));
    key
}

/// The event that a record's body holds, which may be an excerpt.
pub fn plain(body: &EventCaptured) -> Result<WholeEvent> {
    parse(body.event.as_bytes())
}

/// The whole event of a record. It is an error if that of an excerpt has not reached this device.
pub fn whole(workspace: &Workspace, record: &Hash, body: &EventCaptured) -> Result<WholeEvent> {
    let has_field = || -> Result<bool> {
        let found = find_record(workspace, record)?;
        Ok(found.is_some_and(|found| found.commits().iter().any(|field| field.name == WHOLE_FIELD)))
    };
    if !body.event.contains(EXCERPT_OF) || !has_field()? {
        return plain(body);
    }
    let sealed: Sealed = read_private_field(workspace, record, WHOLE_FIELD)?.ok_or(ErrorCode::DetailsNotHere)?;
    let deflated = STANDARD.decode(sealed.deflated).unwrap_or_default();
    let mut bytes = Vec::new();
    DeflateDecoder::new(deflated.as_slice())
        .take(MAX_WHOLE_BYTES as u64)
        .read_to_end(&mut bytes)
        .map_err(|error| ErrorCode::BadRecord.with("what", error))?;
    parse(&bytes)
}

fn parse(bytes: &[u8]) -> Result<WholeEvent> {
    let event = Json::parse(bytes).ok().and_then(WholeEvent::new);
    event.ok_or_else(|| ErrorCode::BadRecord.with("what", "event"))
}
