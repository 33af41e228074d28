//! Words questions, their choices and the names of fields.

use super::totals;
use base::i18n::{self, Language};

/// The topic of an unread column. Its choices are `ignore`, `skip` and the fields.
pub(in crate::files) const COLUMN: &str = "column";
pub(in crate::files) const AMOUNT_TOPIC: &str = "shop-amount";

/// The text of a question.
pub(in crate::files) fn wording(topic: &str, value: &str, column: &str, language: Language) -> String {
    let value = match topic {
        totals::TOTAL => &totals::wording(value, column, language),
        _ => value,
    };
    i18n::translate(
        language,
        &format!("import.ask.{topic}"),
        &[("value", value), ("column", column)],
    )
}

pub(in crate::files) fn choice_label(topic: &str, choice: &str, language: Language) -> String {
    match i18n::catalog(language).get(&format!("import.answer.{topic}.{choice}")) {
        Some(label) => label.clone(),
        None if topic == COLUMN || topic == AMOUNT_TOPIC => field_label(choice, language),
        None => choice.to_owned(),
    }
}

/// The localised name of a field.
pub(in crate::files) fn field_label(field: &str, language: Language) -> String {
    i18n::translate(language, &format!("import.fields.{field}"), &[])
}
