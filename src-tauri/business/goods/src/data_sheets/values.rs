//! Turns what people type into the stored text of a value, and back.
//!
//! A stored number has a decimal point, a day is `YYYY-MM-DD`, and a list has ` | ` between its entries.
//!
//! The values are those of a data sheet's attributes. An entry of a list has a cell for each column, as in `Cobalt;
//! 12.5 | Nickel; 3`.

use super::numbers::{self, Surroundings};
use super::types::{Attribute, AttributeType};
use crate::publications::single_line;
use base::convert::in_language;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::Language;
use formats::spelling::spelling_key;
use formats::table::Cell;
use formats::values::DecimalMark;

/// States that an attribute does not apply to the goods, or that a list has no entries.
pub(super) const NOT_APPLICABLE: &str = "-";
pub(super) const ENTRY_SEPARATOR: &str = " | ";
pub(super) const CELL_SEPARATOR: &str = "; ";
/// The most characters in a value, so that any value fits into one publication.
const MAX_LENGTH: usize = 3_000;

pub(super) fn decimal_mark(language: Language) -> DecimalMark {
    match language {
        Language::De => DecimalMark::Comma,
        Language::En | Language::Zh => DecimalMark::Dot,
    }
}

/// The cells of each entry of a stored list.
pub(super) fn entries(list: &str) -> impl Iterator<Item = std::str::Split<'_, &'static str>> {
    let entries = list.split(ENTRY_SEPARATOR).filter(|entry| *entry != NOT_APPLICABLE);
    entries.map(|entry| entry.split(CELL_SEPARATOR))
}

/// Reads values. Without a `mark`, a number such as `1,500` is refused.
#[derive(Clone, Copy)]
pub(super) struct Reader {
    pub mark: Option<DecimalMark>,
    /// The language of the labels in error messages.
    pub language: Language,
}

impl Reader {
    /// Checks a value that is already in the stored form, such as a supplier's.
    pub const STORED: Self = Self {
        mark: Some(DecimalMark::Dot),
        language: Language::En,
    };

    /// The stored text of a cell that is not empty.
    pub fn read(self, attribute: &Attribute, cell: &Cell) -> Result<String> {
        self.read_among(attribute, cell, Surroundings::default())
    }

    /// Like [`Self::read`], with the unit and inherited value that help to read a number.
    pub fn read_among(self, attribute: &Attribute, cell: &Cell, around: Surroundings<'_>) -> Result<String> {
        let text = single_line(&cell.text);
        let refuse = |code: ErrorCode| self.error(code, attribute, &text);
        if text == NOT_APPLICABLE {
            return Ok(text);
        }
        // The value must be readable, short enough, and free of characters that the ledger refuses.
        if cell.broken || text.chars().count() > MAX_LENGTH || ledger::canonical::to_bytes(&text).is_err() {
            return Err(refuse(ErrorCode::DataSheetText).with("most", MAX_LENGTH));
        }
        let checked = |is_valid: bool, code: ErrorCode| is_valid.then(|| text.clone()).ok_or_else(|| refuse(code));
        match attribute.r#type {
            AttributeType::Text => Ok(text),
            AttributeType::Url => checked(is_url(&text), ErrorCode::DataSheetUrl),
            AttributeType::Mail => checked(is_mail_address(&text), ErrorCode::DataSheetMail),
            AttributeType::Cas => checked(is_cas_number(&text), ErrorCode::DataSheetCas),
            AttributeType::Number => numbers::read(attribute, cell, self.mark, around).map_err(|code| {
                let limits = refuse(code)
                    .with("least", attribute.min.unwrap_or(0))
                    .with("most", attribute.max.unwrap_or(0));
                limits.with("expected", around.inherited.unwrap_or_default())
            }),
            AttributeType::Choice => self.choice(attribute, &text),
            AttributeType::List => self.list(attribute, &cell.text),
            AttributeType::Day => {
                let date = formats::dates::parse_cell(cell).filter(|date| date.has_year);
                let day = date.and_then(|date| date.day(&[]));
                day.map(|day| day.to_string())
                    .ok_or_else(|| refuse(ErrorCode::DataSheetDay))
            }
        }
    }

    fn error(self, code: ErrorCode, attribute: &Attribute, text: &str) -> UserError {
        code.at(&attribute.key)
            .with("name", in_language(&attribute.label, self.language))
            .with("value", crate::serials::series::excerpt(text))
    }

    fn choice(self, attribute: &Attribute, text: &str) -> Result<String> {
        let typed = spelling_key(text);
        for choice in &attribute.choices {
            let mut spellings = choice.label.texts().chain([choice.value.as_str()]);
            if spellings.any(|spelling| spelling_key(spelling) == typed) {
                return Ok(choice.value.clone());
            }
        }
        let labels = attribute
            .choices
            .iter()
            .map(|choice| in_language(&choice.label, self.language));
        let error = self.error(ErrorCode::DataSheetChoice, attribute, text);
        Err(error.with("expected", Vec::from_iter(labels).join(" / ")))
    }

    fn list(self, attribute: &Attribute, text: &str) -> Result<String> {
        let mut entries = Vec::new();
        for entry in text.split(['\n', '|']).filter(|entry| !entry.trim().is_empty()) {
            let cells = Vec::from_iter(entry.split([';', '；']).map(Cell::from_text));
            if cells.len() != attribute.columns.len() || cells.iter().any(|cell| cell.text.is_empty()) {
                let labels = attribute
                    .columns
                    .iter()
                    .map(|column| in_language(&column.label, self.language));
                let error = self.error(ErrorCode::DataSheetColumns, attribute, entry);
                return Err(error.with("expected", Vec::from_iter(labels).join(CELL_SEPARATOR)));
            }
            let values = attribute
                .columns
                .iter()
                .zip(&cells)
                .map(|(column, cell)| self.read(column, cell));
            let values: Vec<String> = values
                .collect::<Result<_>>()
                .map_err(|error| error.at(&attribute.key))?;
            entries.push(values.join(CELL_SEPARATOR));
        }
        Ok(if entries.is_empty() {
            NOT_APPLICABLE.to_owned()
        } else {
            entries.join(ENTRY_SEPARATOR)
        })
    }
}

/// A web address that is also a URI of RFC 3986, as exports need it.
fn is_url(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-._~:/?#@!$&'()*+,;=%".contains(c);
    rest.is_some_and(|rest| rest.contains('.') && rest.chars().all(is_allowed))
}

/// The addresses that the Battery Pass schema takes.
fn is_mail_address(text: &str) -> bool {
    let is_name = |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    let Some((user, (domain, ending))) = text
        .split_once('@')
        .and_then(|(user, host)| Some((user, host.rsplit_once('.')?)))
    else {
        return false;
    };
    is_name(user) && is_name(domain) && ending.len() >= 2 && ending.chars().all(|c| c.is_ascii_alphabetic())
}

/// Checks a chemical's CAS number, such as `7732-18-5`. The last digit is the sum of the others, each times its
/// position from the right, modulo 10.
fn is_cas_number(text: &str) -> bool {
    let lengths = Vec::from_iter(text.split('-').map(str::len));
    let digits: Option<Vec<u32>> = text
        .chars()
        .rev()
        .filter(|c| *c != '-')
        .map(|c| c.to_digit(10))
        .collect();
    match (lengths.as_slice(), digits.as_deref()) {
        ([2..=7, 2, 1], Some([check, others @ ..])) => {
            let sum: u32 = others.iter().zip(1..).map(|(digit, position)| digit * position).sum();
            sum % 10 == *check
        }
        _ => false,
    }
}

/// A stored value as people of a language type it, so that [`Reader::read`] gives it back.
pub(super) fn as_typed(attribute: &Attribute, value: &str, language: Language) -> String {
    match attribute.r#type {
        _ if value == NOT_APPLICABLE => value.to_owned(),
        AttributeType::Number if decimal_mark(language) == DecimalMark::Comma => value.replace('.', ","),
        AttributeType::Choice => {
            let chosen = attribute.choices.iter().find(|choice| choice.value == value);
            chosen
                .map_or(value, |choice| in_language(&choice.label, language))
                .to_owned()
        }
        AttributeType::List => {
            let lines = entries(value).map(|cells| {
                let typed = attribute
                    .columns
                    .iter()
                    .zip(cells)
                    .map(|(column, cell)| as_typed(column, cell, language));
                Vec::from_iter(typed).join(CELL_SEPARATOR)
            });
            Vec::from_iter(lines).join("\n")
        }
        _ => value.to_owned(),
    }
}
