//! Compares suppliers' invoice numbers.

use chrono::NaiveDate;
use formats::spelling::spelling_key;

/// Splits a number into stem and revision: `INV-7-R2` gives `("INV-7", 2)`. A number without such a suffix is revision
/// 1.
pub fn split_revision(number: &str) -> (&str, u32) {
    let revised = number.rsplit_once(['-', ' ', '/']).and_then(|(stem, suffix)| {
        let counter = suffix.strip_prefix(['R', 'r'])?;
        let revision = counter.parse::<u32>().ok()?;
        ((2..100).contains(&revision) && !counter.starts_with('0')).then_some((stem, revision))
    });
    revised.unwrap_or((number, 1))
}

pub(super) fn revision_of(number: &str) -> u32 {
    let (_, revision) = split_revision(number);
    revision
}

/// The number under which a later instalment is entered by itself.
pub fn instalment_number(invoice: &str, due: NaiveDate) -> String {
    format!("{invoice} ({due})")
}

/// The invoice's number within an [`instalment_number`].
pub(super) fn invoice_of_instalment(number: &str) -> Option<&str> {
    let (invoice, due) = number.strip_suffix(')')?.rsplit_once(" (")?;
    due.parse::<NaiveDate>().is_ok().then_some(invoice)
}

/// What all spellings and revisions of a number share.
pub(super) fn stem_key(number: &str) -> String {
    let (stem, _) = split_revision(number);
    spelling_key(stem)
}

pub(super) fn is_same(one: &str, other: &str) -> bool {
    spelling_key(one) == spelling_key(other)
}
