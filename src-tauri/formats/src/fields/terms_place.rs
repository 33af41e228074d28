//! Maps a column such as `Place`, `Port` or `Ort` that follows the Incoterm to its named place.

use super::words;
use crate::address::{AddressColumn, Part};
use crate::incoterms;
use crate::table::{Mapping, Table};

/// Whether a header says no more than that it is a place. SAP heads it `Incoterms 2`, and a repeated header has `(2)`.
fn is_bare_place(header: &str) -> bool {
    let mut concepts = words::concepts(header);
    concepts.remove("2");
    let is_place = |concept: &String| matches!(concept.as_str(), "place" | "port" | "incoterm");
    !concepts.is_empty() && concepts.iter().all(is_place)
}

/// Whether a column is the only town of a street or postcode.
fn completes_address(headers: &[String], column: usize) -> bool {
    let Some(own) = AddressColumn::parse(&headers[column]) else {
        return false;
    };
    let count = |part: Part| {
        let columns = headers.iter().filter_map(|header| AddressColumn::parse(header));
        columns
            .filter(|other| other.part == part && other.side == own.side)
            .count()
    };
    let next = headers.get(column + 1).and_then(|header| AddressColumn::parse(header));
    count(Part::City) == 1 && (count(Part::Postcode) > 0 || next.is_some_and(|next| next.part == Part::Street))
}

pub(super) fn map(table: &Table, mapping: &mut Mapping) {
    let field_of = |header: &String| mapping.columns.get(header).map(String::as_str);
    let Some(terms) = table
        .headers
        .iter()
        .position(|header| field_of(header) == Some("incoterm"))
    else {
        return;
    };
    let Some(header) = table.headers.get(terms + 1) else {
        return;
    };
    let mut stated = table
        .rows
        .iter()
        .filter_map(|(_, row)| incoterms::parse_cell(row.text(terms)));
    if is_bare_place(header)
        && matches!(field_of(header), None | Some("city"))
        && mapping.columns.values().all(|field| field != "place")
        && !completes_address(&table.headers, terms + 1)
        && stated.all(|(_, place)| place.is_none())
    {
        mapping.columns.insert(header.clone(), "place".to_owned());
    }
}
