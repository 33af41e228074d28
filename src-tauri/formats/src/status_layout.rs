//! Recognises status sheets and their milestone columns by the headers.

use crate::fields::SheetKind;
use crate::places;
use crate::status_words::{self, Phrase, StatusKind};
use crate::table::Mapping;
use systems::shared::goods::Place;

/// The fields by which a row finds its shipment.
pub const NUMBER_FIELDS: [&str; 4] = ["container", "bill_of_lading", "number", "reference"];

/// The place that the words name, if the gazetteer has it.
pub fn known_place(text: &str) -> Option<Place> {
    let (place, warning) = places::parse(text, false);
    (place.locode.is_some() || place.point.is_some() || warning == Some("import.place-ambiguous")).then_some(place)
}

/// The columns that each hold the time of one kind of event.
pub fn milestones(headers: &[String], mapping: &Mapping) -> Vec<(usize, Phrase)> {
    // A word such as `Arrival station` or `起运港` heads a column of places.
    let of_shipments = SheetKind::Shipments.guess_mapping(headers).columns;
    let is_other = |header: &String| {
        of_shipments
            .get(header)
            .is_some_and(|field| !matches!(field.as_str(), "departs" | "eta" | "due"))
    };
    let milestone = |header: &String| match mapping.columns.get(header) {
        Some(field) => {
            let kind = serde_json::from_value(field.as_str().into()).ok()?;
            let rest = known_place(&status_words::read(header).rest)
                .map(|place| place.name)
                .unwrap_or_default();
            Some(Phrase {
                kind,
                rest,
                ..Phrase::default()
            })
        }
        None => Some(status_words::read(header)).filter(|phrase| phrase.kind != StatusKind::Other && !is_other(header)),
    };
    let columns = headers.iter().enumerate();
    columns
        .filter_map(|(column, header)| Some((column, milestone(header)?)))
        .collect()
}

/// Whether a header is like `Dostyk departure`.
pub(crate) fn names_milestone_at_place(header: &str) -> bool {
    let phrase = status_words::read(header);
    phrase.kind != StatusKind::Other && known_place(&phrase.rest).is_some()
}

fn has(mapping: &Mapping, fields: &[&str]) -> bool {
    mapping.columns.values().any(|field| fields.contains(&field.as_str()))
}

/// Whether these headers have all that a status sheet needs: a number, and an event with its time.
pub fn fits(headers: &[String]) -> bool {
    let mapping = SheetKind::Events.guess_mapping(headers);
    has(&mapping, &NUMBER_FIELDS)
        && ((has(&mapping, &["time"]) && has(&mapping, &["event", "place", "location"]))
            || !milestones(headers, &mapping).is_empty())
}

/// Whether a table is a status sheet rather than one of the type that its mapped columns suggest.
pub fn is_status_sheet(headers: &[String], otherwise: SheetKind) -> bool {
    if !fits(headers) {
        return false;
    }
    let mapping = SheetKind::Events.guess_mapping(headers);
    let has_rows = has(&mapping, &["event"]) && has(&mapping, &["time"]);
    if otherwise.has_required_fields(headers) {
        return otherwise == SheetKind::Shipments && has_rows && has(&mapping, &["place", "location"]);
    }
    // A list of shipments with some columns missing has planned departures and arrivals too.
    let planned = SheetKind::Shipments.guess_mapping(headers);
    let is_plan = has(&planned, &["consignor", "consignee", "from", "to"]);
    let is_actual = |(column, phrase): &(usize, Phrase)| {
        phrase.kind != StatusKind::Eta && (phrase.is_actual || names_milestone_at_place(&headers[*column]))
    };
    !is_plan || has_rows || milestones(headers, &mapping).iter().any(is_actual)
}
