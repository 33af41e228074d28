//! Words the difference between a stated total and the sum of its rows.

use base::i18n::{self, Language};

/// The topic of a total that differs. Its value is `ROW/STATED/READ`.
pub(in crate::files) const TOTAL: &str = "total";
pub(in crate::files) const DIFFERS: &str = "import.total-differs";

/// Names both figures of a difference.
pub(in crate::files) fn wording(value: &str, column: &str, language: Language) -> String {
    let figures = ["row", "stated", "read"].into_iter().zip(value.split('/'));
    i18n::translate(
        language,
        DIFFERS,
        &figures.chain([("column", column)]).collect::<Vec<_>>(),
    )
}
