//! Maps the columns `From` and `To` of a packing list. Only their cells tell whether they are the ends of the route, as
//! in a job sheet, or the first and last carton of a row.

use crate::carton_marks::CartonMark;
use crate::places;
use crate::spelling::spelling_key;
use crate::table::{Mapping, Table};
use std::collections::BTreeSet;

/// The spelling keys of the headers, their field for places and their field for cartons.
const ENDS: [(&[&str], &str, &str); 2] = [
    (&["from", "shipfrom", "von", "从", "自"], "from", "carton_from"),
    (&["to", "shipto", "nach", "bis", "到", "至"], "to", "carton_to"),
];

pub(super) fn map(table: &Table, mapping: &mut Mapping) {
    for (column, header) in table.headers.iter().enumerate() {
        let key = spelling_key(header);
        let ends = ENDS.into_iter().find(|(words, ..)| words.contains(&key.as_str()));
        let Some((_, end, carton)) = ends.filter(|_| !mapping.columns.contains_key(header)) else {
            continue;
        };
        let mut cells = BTreeSet::from_iter(table.rows.iter().map(|(_, row)| row.text(column)));
        cells.remove("");
        // Any other column, such as the addressee, stays unread and is asked about.
        let is_town = |text: &&str| places::parse(text, false).0.locode.is_some();
        let is_carton = |text: &&str| CartonMark::parse(text).is_some();
        let field = match cells.len() {
            0 => continue,
            _ if cells.iter().all(is_town) => end,
            // A row of totals may have its label here.
            count if 2 * cells.iter().copied().filter(is_carton).count() >= count => carton,
            _ => continue,
        };
        if !mapping.columns.values().any(|taken| taken == field) {
            mapping.columns.insert(header.clone(), field.to_owned());
        }
    }
}
