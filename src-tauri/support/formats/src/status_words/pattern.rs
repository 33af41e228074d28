//! Reduces a text to what stays the same from row to row. Answers and readings are remembered under this pattern.

use super::lexer::Token;
use super::senses::*;

const VARYING: Senses = PLACE | DATE | NUMBER | ID | VESSEL | NAME;
const GAP: &str = "...";

pub(super) fn of(text: &str, tokens: &[Token], is_understood: bool) -> String {
    let mut pattern = text.to_owned();
    // An unknown code must not pass for any other.
    if tokens
        .iter()
        .all(|token| token.has(VARYING | BREAK | LABEL | FILLER | TOPIC | FAIL | REMARK))
    {
        return pattern;
    }
    for token in tokens.iter().rev() {
        let is_figure = token.has(PIECES | SPAN) && token.text(text).starts_with(char::is_numeric);
        // A person or a pickup point can change the meaning, so neither shares the pattern of a town.
        if token.has(PERSON) {
            pattern.replace_range(token.span.clone(), "N.N.");
        } else if token.has(BRACKETED) && token.has(POINT) {
            pattern.replace_range(token.span.clone(), "...自提点");
        } else if token.has(VARYING) || (is_understood && (token.has(COUNTRY) || is_figure)) {
            pattern.replace_range(token.span.clone(), GAP);
        }
    }
    // `Hamburg` and `Lyon, France` fill the same slot. Stored answers to unclear texts have a gap for each part.
    let doubled = ["... ...", "..., ...", "......"];
    while is_understood && let Some(gaps) = doubled.into_iter().find(|gaps| pattern.contains(gaps)) {
        pattern = pattern.replace(gaps, GAP);
    }
    pattern
}

/// The text with a gap for each place, date and number. Released versions remembered answers under this or under the
/// whole text.
pub(super) fn with_each_gap(text: &str, tokens: &[Token]) -> String {
    let mut pattern = text.to_owned();
    for token in tokens.iter().rev().filter(|token| token.has(VARYING)) {
        pattern.replace_range(token.span.clone(), GAP);
    }
    pattern
}
