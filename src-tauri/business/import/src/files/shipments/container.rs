//! Extracts container numbers (ISO 6346) from a cell, tolerating spaces, hyphens, lower case and an adjacent size or
//! seal.

use crate::files::rows::parser::RowParser;
use systems::shared::codes::ContainerNumber;

/// More extra digits than this are not a container size but another container or a seal.
const MAX_SIZE_DIGITS: usize = 4;
const NUMBER_DIGITS: usize = 7;

impl RowParser<'_> {
    /// The container numbers of the cell.
    pub(in crate::files) fn parse_containers(&mut self) -> Vec<String> {
        let Some(text) = self.given_text("container") else {
            return Vec::new();
        };
        let numbers = numbers_in(&text);
        // The fourth letter is the equipment category, for which ISO 6346 allows only U, J and Z.
        let fault = match numbers.iter().find(|number| ContainerNumber::parse(number).is_err()) {
            Some(wrong) if matches!(&wrong[3..4], "U" | "J" | "Z") => Some("logistics.container"),
            Some(_) => Some("import.container-category"),
            None => numbers.is_empty().then_some("import.container-form"),
        };
        if let Some(code) = fault {
            self.add_error("container", &text, code);
            return Vec::new();
        }
        if text.chars().filter(char::is_ascii_digit).count() > NUMBER_DIGITS * numbers.len() + MAX_SIZE_DIGITS {
            self.warn("container", &text, "import.container-extra");
        }
        numbers
    }
}

/// Everything in a text that has the form of a container number.
pub(in crate::files) fn numbers_in(text: &str) -> Vec<String> {
    let characters: Vec<char> = text.to_ascii_uppercase().chars().collect();
    (0..characters.len())
        .filter_map(|start| number_at(&characters, start))
        .collect()
}

/// Parses four letters and seven digits at `start`, unless they are part of a longer token.
fn number_at(text: &[char], start: usize) -> Option<String> {
    if !text[start].is_ascii_uppercase() || text[..start].last().is_some_and(char::is_ascii_alphanumeric) {
        return None;
    }
    let mut number = String::new();
    for (i, c) in text.iter().enumerate().skip(start) {
        // By characters read so far: four letters, then seven digits. The check digit may follow `/` or `(`.
        match (number.len(), c) {
            (_, ' ' | '-' | '.') | (10, '/' | '(') => {}
            (0..4, 'A'..='Z') | (4..11, '0'..='9') => number.push(*c),
            _ => return None,
        }
        if number.len() == 11 {
            return (!text.get(i + 1).is_some_and(char::is_ascii_digit)).then_some(number);
        }
    }
    None
}
