//! Recognises status sheets and their milestone columns by the headers, and a column of statuses by its values.

use crate::fields::{CellType, Header, SheetKind};
use crate::status_words::{self, Context, Phrase, Statement, StatusKind, parcels};
use crate::table::{Mapping, Table};
use base::memo::Memo;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The fields by which a row finds its shipment.
pub const NUMBER_FIELDS: [&str; 6] = [
    "container",
    "bill_of_lading",
    "house_bill",
    "booking",
    "number",
    "reference",
];

/// Different texts by which a column is judged.
const SAMPLE_TEXTS: usize = 40;

/// Reads a header without its zone and format. Rail operators head columns with stations that no gazetteer has.
fn read_header(header: &str) -> Phrase {
    static READ: LazyLock<Memo<Phrase>> = LazyLock::new(Memo::default);
    READ.get(header, || {
        let parts = Header::parse(header);
        let name = if parts.zone.is_some() || parts.date_order.is_some() {
            parts.name.as_str()
        } else {
            header
        };
        status_words::read(
            name,
            &Context {
                trusts_names: parts.unknown.is_empty(),
                ..Context::default()
            },
        )
    })
}

/// Whether this header alone would be mapped to the field.
pub fn is_header_of(header: &str, field: &str) -> bool {
    has(&SheetKind::Events.guess_mapping(&[header.to_owned()]), &[field])
}

/// The columns that each hold the time of one kind of event, and those that may but are not understood.
pub fn milestones(headers: &[String], mapping: &Mapping) -> Vec<(usize, Phrase)> {
    // A word such as `Arrival station` or `起运港` heads a column of places.
    let of_shipments = SheetKind::Shipments.guess_mapping(headers).columns;
    let is_other = |header: &String| {
        let field = of_shipments
            .get(header)
            .and_then(|name| SheetKind::Shipments.public_field(name));
        field.is_some_and(|field| field.cell_type != CellType::Date || field.name == "ordered")
    };
    let milestone = |header: &String| match mapping.columns.get(header) {
        Some(field) => {
            let kind = base::json::from_value(field.as_str().into()).ok()?;
            let mut phrase = status_words::read(header, &Context::default());
            phrase.statements = vec![phrase.as_kind(kind)];
            Some(phrase)
        }
        None if is_other(header) => None,
        None => Some(read_header(header)).filter(|phrase| {
            phrase
                .kind()
                .map_or(phrase.mentions_event(), |kind| kind != StatusKind::Other)
        }),
    };
    let columns = headers.iter().enumerate();
    columns
        .filter_map(|(column, header)| Some((column, milestone(header)?)))
        .collect()
}

/// Whether a header is like `Dostyk departure`.
pub(crate) fn names_milestone_at_place(header: &str) -> bool {
    let statements = status_words::read(header, &Context::default()).statements;
    statements
        .iter()
        .any(|said| said.kind != StatusKind::Other && said.place.is_some())
}

fn has(mapping: &Mapping, fields: &[&str]) -> bool {
    mapping.columns.values().any(|field| fields.contains(&field.as_str()))
}

/// Whether these headers have all that a status sheet needs: an event with its time, and a number unless the sheet is
/// plainly one container's history.
pub fn fits(headers: &[String]) -> bool {
    let mapping = SheetKind::Events.guess_mapping(headers);
    let [has_time, has_event, has_place] =
        [["time", "planned_time"], ["event", "code"], ["place", "location"]].map(|fields| has(&mapping, &fields));
    if !has(&mapping, &NUMBER_FIELDS) {
        let unread = headers.len().saturating_sub(mapping.columns.len());
        return has_time && has_event && (unread == 0 || (has_place && unread < mapping.columns.len()));
    }
    // Orders and bookings have such dates too.
    let is_telling = |(_, phrase): &(usize, Phrase)| {
        !matches!(
            phrase.kind(),
            Some(StatusKind::Etd | StatusKind::Booked | StatusKind::Available)
        )
    };
    (has_time && (has_event || has_place)) || milestones(headers, &mapping).iter().any(is_telling)
}

/// Whether a table is a status sheet rather than one of the type that its mapped columns suggest.
pub fn is_status_sheet(headers: &[String], otherwise: SheetKind) -> bool {
    if !fits(headers) {
        return false;
    }
    let mapping = SheetKind::Events.guess_mapping(headers);
    let has_rows = has(&mapping, &["event", "code"]) && has(&mapping, &["time"]);
    if otherwise.has_required_fields(headers) {
        return otherwise == SheetKind::Shipments && has_rows && has(&mapping, &["place", "location"]);
    }
    // A list of shipments with some columns missing has planned departures and arrivals too.
    let planned = SheetKind::Shipments.guess_mapping(headers);
    let is_plan = has(&planned, &["consignor", "consignee", "from", "to"]);
    let is_actual = |(column, phrase): &(usize, Phrase)| {
        let is_past = |said: &Statement| {
            !said.kind.is_forecast() && (said.is_actual || names_milestone_at_place(&headers[*column]))
        };
        phrase.statements.iter().any(is_past)
    };
    !is_plan || has_rows || milestones(headers, &mapping).iter().any(is_actual)
}

/// Whether each row has the time of an event, but nothing says which.
pub fn lacks_statuses(mapping: &Mapping) -> bool {
    let fields = ["event", "code", "details"];
    let has_default = fields.iter().any(|field| mapping.defaults.contains_key(*field));
    has(mapping, &["time", "planned_time"]) && !has(mapping, &fields) && !has_default
}

/// Whether at least half of a column's different texts are statuses of freight or parcels.
pub fn holds_statuses(table: &Table, column: usize) -> bool {
    let mut seen = BTreeSet::new();
    let texts = table.rows.iter().map(|(_, cells)| cells.text(column));
    let sample = Vec::from_iter(
        texts
            .filter(|text| !text.is_empty() && seen.insert(*text))
            .take(SAMPLE_TEXTS),
    );
    let is_status = |text: &str| {
        let of_freight = status_words::read(text, &Context::default()).kind();
        of_freight.is_some_and(|kind| kind != StatusKind::Other)
            || parcels::read(text, &[])
                .meaning
                .is_some_and(|meaning| meaning != parcels::OTHER)
    };
    !sample.is_empty() && 2 * sample.iter().filter(|text| is_status(text)).count() >= sample.len()
}

/// The only unmapped column that holds statuses, if the mapping lacks one.
pub(crate) fn status_column<'a>(table: &'a Table, mapping: &Mapping) -> Option<&'a String> {
    if !lacks_statuses(mapping) {
        return None;
    }
    let columns = table.headers.iter().enumerate();
    let mut found =
        columns.filter(|(column, header)| !mapping.columns.contains_key(*header) && holds_statuses(table, *column));
    let (_, header) = found.next()?;
    (found.next().is_none() && !status_words::looks_ahead(header)).then_some(header)
}

/// Whether a table has numbers, times, and statuses under an unknown header.
pub fn fits_by_values(table: &Table) -> bool {
    let mapping = SheetKind::Events.guess_mapping(&table.headers);
    has(&mapping, &NUMBER_FIELDS) && status_column(table, &mapping).is_some()
}
