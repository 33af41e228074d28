//! Finds the Incoterm's named place in a column such as `Ort` that follows it, or in that of the port which it names.

use super::{SheetKind, words};
use crate::address::{AddressColumn, Part};
use crate::incoterms;
use crate::table::{Mapping, Table};
use std::collections::BTreeSet;
use systems::shared::order_terms::Incoterm;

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

/// The port of loading or of discharge, if it is the one that all these terms name.
fn named_port<'a>(headers: &'a [String], terms: &[Incoterm]) -> Option<&'a String> {
    let port_of = |term: &Incoterm| match term {
        Incoterm::FAS | Incoterm::FOB => Some("loading"),
        Incoterm::CFR | Incoterm::CIF => Some("discharge"),
        _ => None,
    };
    let port = port_of(terms.first()?)?;
    let header = headers
        .iter()
        .find(|header| SheetKind::Shipments.fields_of(header).contains(&port));
    header.filter(|_| terms.iter().all(|term| port_of(term) == Some(port)))
}

pub(super) fn map(table: &Table, mapping: &mut Mapping) {
    let headers = &table.headers;
    let field_of = |header: &String| mapping.columns.get(header).map(String::as_str);
    let Some(column) = headers.iter().position(|header| field_of(header) == Some("incoterm")) else {
        return;
    };
    let cells = BTreeSet::from_iter(table.rows.iter().map(|(_, row)| row.text(column)));
    let (terms, places): (Vec<_>, Vec<_>) = cells.into_iter().filter_map(incoterms::parse_cell).unzip();
    if places.iter().any(Option::is_some) || mapping.columns.values().any(|field| field == "place") {
        return;
    }
    let next = headers
        .get(column + 1)
        .filter(|header| is_bare_place(header) && !completes_address(headers, column + 1));
    if let Some(header) = next.or_else(|| named_port(headers, &terms))
        && matches!(field_of(header), None | Some("city"))
    {
        mapping.columns.insert(header.clone(), "place".to_owned());
    }
}
