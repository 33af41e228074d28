//! Explains the refusal of a row whose number an earlier row has.

use crate::files::changes::existing::ExistingRow;
use crate::files::check::{ALREADY_EXISTS, CheckedRows};
use base::i18n::{self, Language};
use std::collections::BTreeMap;

/// Makes each duplicate-number error name the earlier row with that number.
pub(super) fn explain_duplicates(checked: &mut CheckedRows, existing: &[ExistingRow], language: Language) {
    let ready = checked.ready.iter().map(|row| (row.id.as_str(), row.row));
    let first: BTreeMap<&str, u32> = ready
        .chain(existing.iter().map(|row| (row.id.as_str(), row.row)))
        .collect();
    for problem in checked
        .refused
        .iter_mut()
        .filter(|problem| problem.code == ALREADY_EXISTS)
    {
        if let Some(row) = first.get(problem.id.as_str()).filter(|row| **row != problem.row) {
            let row = row.to_string();
            problem.reason = i18n::translate(
                language,
                "import.number-twice",
                &[("value", &problem.id), ("row", &row)],
            );
        }
    }
}
