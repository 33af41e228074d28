//! Puts reasons into words, in all languages.

use super::types::{RiskReason, RiskSource};
use crate::risk::table::{Column, Field};
use base::i18n::{Language, translate};
use formats::decimal::Decimal;
use systems::shared::goods::LocalText;

/// A reason whose text `words` gives for each language.
pub(super) fn worded(source: RiskSource, points: u32, words: impl Fn(Language) -> String) -> RiskReason {
    let text = LocalText {
        en: Some(words(Language::En)),
        zh: Some(words(Language::Zh)),
        de: Some(words(Language::De)),
    };
    RiskReason { source, points, text }
}

/// A reason whose values are the same in all languages.
pub(super) fn reason(source: RiskSource, points: u32, key: &str, values: &[(&str, &str)]) -> RiskReason {
    worded(source, points, |language| translate(language, key, values))
}

/// The reason that a firm's earlier offences give, if it has any.
pub(super) fn history(count: usize, points: u32) -> Option<RiskReason> {
    let number = count.to_string();
    let values = [("number", number.as_str())];
    (count > 0).then(|| reason(RiskSource::History, points, "risk.reasons.history", &values))
}

/// A plain number with the language's decimal mark and groups of thousands, and at least `places` decimals.
pub fn figure(number: &str, places: usize, language: Language) -> String {
    let (mark, group) = match language {
        Language::De => (',', '.'),
        Language::En | Language::Zh => ('.', ','),
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let mut text = String::new();
    for (at, digit) in whole.char_indices() {
        if text.ends_with(|c: char| c.is_ascii_digit()) && (whole.len() - at).is_multiple_of(3) {
            text.push(group);
        }
        text.push(digit);
    }
    if places == 0 && fraction.is_empty() {
        text
    } else {
        format!("{text}{mark}{fraction:0<places$}")
    }
}

/// A table's cell for display. Its numbers were stored with a decimal point, whatever the file had.
pub fn cell_text(column: &Column, text: &str, language: Language) -> String {
    // In an unknown column, digits without a point may be a code, which must not be grouped.
    let is_number = column.field.map_or(text.contains('.'), Field::is_amount) && Decimal::parse(text).is_ok();
    let is_money = column.field == Some(Field::Value) && text.contains('.');
    if is_number {
        figure(text, if is_money { 2 } else { 0 }, language)
    } else {
        text.to_owned()
    }
}
