//! Recognises an order with far too many lines before its rows are read, and before any question about its products.

use super::Document;
use std::collections::BTreeSet;
use trade::checks::out_of_bounds;
use trade::pricing::types::MAX_LINES;

/// Rows that differ in their text can still be one line, or a charge. Up to here the rules decide.
const MAX_DISTINCT_ROWS: usize = 2 * MAX_LINES;

/// Whether a cell of quantities orders anything. An order form may list a whole catalogue.
pub(in crate::files) fn is_ordered(quantity: &str) -> bool {
    quantity.contains(|digit: char| matches!(digit, '1'..='9'))
}

/// The refusal of such an order. Each item is what keeps a row from being added to another.
pub(in crate::files) fn refusal<T: Ord>(rows: impl Iterator<Item = T>) -> Option<Document> {
    let mut distinct = BTreeSet::new();
    for row in rows {
        distinct.insert(row);
        if distinct.len() > MAX_DISTINCT_ROWS {
            return Some(Document::refused(out_of_bounds(
                "shared.list-length",
                "lines",
                1,
                MAX_LINES,
            )));
        }
    }
    None
}
