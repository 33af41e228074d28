//! Recognises an order with far too many lines before its rows are read, and before any question about its products.

use super::Document;
use std::collections::BTreeSet;
use trade::checks::out_of_bounds;
use trade::pricing::types::MAX_LINES;

/// Twice the limit, since rows with different texts may still merge into one line, or be charges.
const MAX_DISTINCT_ROWS: usize = 2 * MAX_LINES;

/// Whether a cell of quantities orders anything. An order form may list a whole catalogue.
pub(in crate::files) fn is_ordered(quantity: &str) -> bool {
    quantity.contains(|digit: char| matches!(digit, '1'..='9'))
}

/// Refuses an order with too many distinct rows. `rows` yields a key for each row; rows with equal keys are one line.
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
