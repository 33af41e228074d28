//! Compares tracking numbers, however they are typed.

use formats::values::to_half_width;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelNumbers};

pub(crate) fn normalise(text: &str) -> String {
    consumers::tracking_key(&to_half_width(text))
}

/// The main and the last-mile tracking number, normalised.
pub(crate) fn both(numbers: &ParcelNumbers) -> impl Iterator<Item = String> {
    numbers
        .tracking
        .iter()
        .chain(&numbers.last_mile_tracking)
        .map(|number| normalise(number))
}

/// A tracking number of the order that `numbers` would drop.
pub(crate) fn lost_number(order: &ConsumerOrder, numbers: &ParcelNumbers) -> Option<String> {
    both(&order.numbers).find(|old| both(numbers).all(|new| new != *old))
}
