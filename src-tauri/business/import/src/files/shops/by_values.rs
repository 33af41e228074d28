//! Finds the columns of a firm's own layout by what their cells hold.

use super::sheet::{Export, sense};
use crate::files::products::catalog::Catalog;
use formats::table::Cell;
use formats::{countries, currencies, dates};
use goods::supply_chain::products::product_index::Match;

/// Filled cells by which a column is judged.
const SAMPLE: usize = 50;
/// The fields whose values can be recognised without a header.
const FIELDS: [&str; 6] = ["product", "email", "currency", "country", "status", "ordered"];

fn fits(field: &str, cell: &Cell, catalog: &Catalog) -> bool {
    let text = cell.text.as_str();
    let is_word = !text.contains(char::is_numeric);
    match field {
        // A count or position may equal a short number.
        "product" => text.len() > 2 && matches!(catalog.find(text), Match::Exact(_)),
        "email" => !text.contains(' ') && text.split_once('@').is_some_and(|(_, host)| host.contains('.')),
        "currency" => is_word && currencies::parse(text).is_some(),
        "country" => is_word && countries::parse_exact(text).is_some(),
        "status" => matches!(
            sense(text),
            Some("unpaid" | "paid" | "shipped" | "cancelled" | "refunded")
        ),
        // `ordered`: a full date. A bare number could be an amount as well as a spreadsheet's day.
        _ => {
            !cell.is_numeric
                && text.len() >= "1.1.2030".len()
                && dates::parse_cell(cell).is_some_and(|date| date.has_year)
        }
    }
}

impl Export<'_> {
    /// Gives each field that lacks a column the unread column in which most cells fit it, if there is exactly one.
    pub(super) fn find_by_values(&mut self, catalog: &Catalog) {
        for field in FIELDS {
            if self.has(field) {
                continue;
            }
            let holds_field = |column: &usize| {
                let cells = self.table.rows.iter().filter_map(|(_, row)| row.get(*column));
                let sample: Vec<Cell> = cells.filter(|cell| !cell.text.is_empty()).take(SAMPLE).collect();
                sample.iter().filter(|cell| fits(field, cell, catalog)).count() * 2 > sample.len()
            };
            let unread = (0..self.table.headers.len()).filter(|column| self.field_of(*column).is_none());
            let found: Vec<usize> = unread.filter(holds_field).collect();
            if let [only] = found[..] {
                self.assign(only, field);
            }
        }
    }
}
