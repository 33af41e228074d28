//! Explains the refusal of a row whose number an earlier row has.

use crate::files::changes::existing::ExistingRow;
use crate::files::check::{ALREADY_EXISTS, CheckedRows};
use base::i18n::{self, Language};
use std::collections::BTreeMap;

/// Makes each duplicate-number error name the earlier row with that number.
pub(super) fn explain_duplicates(checked: &mut CheckedRows, existing: &[ExistingRow], language: Language) {
    let ready = checked.ready.iter().map(|row| (row.id.as_str(), row.row));
    let stored = existing.iter().map(|row| (row.id.as_str(), row.row));
    let row_by_number: BTreeMap<&str, u32> = ready.chain(stored).collect();
    for problem in &mut checked.refused {
        if problem.code == ALREADY_EXISTS
            && let Some(row) = row_by_number.get(problem.id.as_str())
            && *row != problem.row
        {
            let row = row.to_string();
            problem.reason = i18n::translate(
                language,
                "import.number-twice",
                &[("value", &problem.id), ("row", &row)],
            );
        }
    }
}
