//! Tells the number of a replacement from that of the document that it replaces.

use workspace::query::numbering;

/// `INV-7` and 2 of `INV-7-R2`. A padded counter is a series of its own.
pub(crate) fn split_revision(number: &str) -> Option<(&str, u32)> {
    let (stem, counter) = numbering::split_counter(number);
    let revision = counter.parse::<u32>().ok().filter(|_| !counter.starts_with('0'));
    stem.strip_suffix("-R").zip(revision)
}

/// Whether a number has the form of a replacement's, and so continues no series.
pub(crate) fn is_revision(number: &str) -> bool {
    split_revision(number).is_some()
}

pub(crate) fn without_revision(number: &str) -> &str {
    split_revision(number).map_or(number, |(stem, _)| stem)
}
