//! An error or warning on a cell, and its entry in the report.

use super::labels;
use crate::files::types::RowProblem;
use base::i18n::{self, Language};
use std::collections::BTreeMap;

/// The error of a row that waits for an answer.
pub(in crate::files) const QUESTION_OPEN: &str = "import.question-open";
/// The error of a valid row whose document has an invalid one.
pub(in crate::files) const REFUSED_WHOLE: &str = "import.refused-whole";

/// An error or warning that is not tied to a row number yet.
#[derive(Clone)]
pub(crate) struct Remark {
    pub(crate) field: String,
    /// The offending value.
    pub(crate) value: String,
    /// Message code.
    pub(crate) code: &'static str,
    /// The stored value or firm that the message names, if any.
    pub(crate) stored: String,
    /// The topic of the open question, whose column is then in `stored`.
    pub(crate) topic: Option<&'static str>,
}

impl Remark {
    /// A remark on a field; on the whole row or file where `field` is empty.
    pub(crate) fn new(field: &str, value: &str, code: &'static str) -> Self {
        Self {
            field: field.to_owned(),
            value: value.to_owned(),
            code,
            stored: String::new(),
            topic: None,
        }
    }

    /// The error of a row that waits for the answer to a question.
    pub(in crate::files) fn open_question(field: &str, topic: &'static str, value: &str, column: &str) -> Self {
        Self {
            topic: Some(topic),
            ..Self::new(field, value, QUESTION_OPEN).with_stored(column.to_owned())
        }
    }

    pub(in crate::files) fn with_stored(self, stored: String) -> Self {
        Self { stored, ..self }
    }
}

/// A text as a report quotes it. A cell may hold megabytes.
fn quoted(text: &str) -> String {
    const MAX_CHARS: usize = 2_000;
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Converts a remark into a localised report entry.
pub(in crate::files) fn row_problem(row: u32, id: &str, remark: &Remark, language: Language) -> RowProblem {
    // A column has a display name; a path in a document is shown unchanged.
    let label = i18n::catalog(language).get(&format!("import.fields.{}", remark.field));
    let question = remark
        .topic
        .map(|topic| labels::wording(topic, &remark.value, &remark.stored, language));
    let values = BTreeMap::from([
        ("question".to_owned(), question.unwrap_or_default()),
        ("value".to_owned(), quoted(&remark.value)),
        ("stored".to_owned(), remark.stored.clone()),
        ("field".to_owned(), label.unwrap_or(&remark.field).clone()),
    ]);
    RowProblem {
        row,
        id: quoted(id),
        field: remark.field.clone(),
        value: quoted(&remark.value),
        code: remark.code.to_owned(),
        reason: i18n::format_message(language, remark.code, &values),
    }
}
