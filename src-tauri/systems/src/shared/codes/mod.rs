//! Trade identifiers, each validated as its issuer specifies.
//!
//! Every type is built only by `parse`, so a value is always valid. An error names the rule and the position; the
//! message is localised elsewhere.

mod bank;
mod container;
mod country;
mod digital_link;
mod eori;
mod epc_urn;
mod gs1;
mod lei;
mod linters;
mod locode;
mod postal;
mod uscc;
mod vat;
mod vat_checks;

pub use bank::{Bic, Iban};
pub use container::ContainerNumber;
pub use country::CountryCode;
pub(crate) use country::is_country;
pub use digital_link::{DigitalLink, normalise};
pub(crate) use eori::has_eori_form;
pub use eori::is_eori;
pub use gs1::{Gln, Gtin, Sscc, mod10_check_digit};
pub use lei::Lei;
pub use linters::{LINTERS, Lint};
pub use locode::UnLocode;
pub use postal::{MailClass, S10};
pub use uscc::Uscc;
pub use vat::EuVat;

use serde::Serialize;

/// The reason why a code is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CodeRule {
    /// The input is empty.
    Empty,
    /// Too many or too few characters.
    Length,
    /// A character is not allowed at its position.
    Character,
    /// The check digit or check characters do not agree with the rest.
    CheckDigit,
    /// The country or issuer is not in the list.
    Country,
    /// The parts are right, but their order or number is not that of the code.
    Form,
    /// A number is out of range for its position.
    Range,
}

impl CodeRule {
    /// The error of breaking this rule at a character.
    pub(crate) fn at(self, position: usize) -> CodeError {
        CodeError::new(self, position)
    }

    /// The rule's message key.
    pub fn id(self) -> &'static str {
        match self {
            CodeRule::Empty => "code.empty",
            CodeRule::Length => "code.length",
            CodeRule::Character => "code.character",
            CodeRule::CheckDigit => "code.check_digit",
            CodeRule::Country => "code.country",
            CodeRule::Form => "code.form",
            CodeRule::Range => "code.range",
        }
    }
}

/// An invalid code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{} at character {at}", .code.id())]
pub struct CodeError {
    /// The rule that was broken.
    pub code: CodeRule,
    /// Index of the first offending character, counted from 0.
    pub at: usize,
}

impl CodeError {
    pub(crate) fn new(code: CodeRule, at: usize) -> Self {
        Self { code, at }
    }

    /// The same error with its position moved by `offset` characters.
    pub(crate) fn shifted(self, offset: usize) -> Self {
        Self {
            code: self.code,
            at: self.at + offset,
        }
    }
}

/// Removes separating spaces and hyphens and converts to upper case.
pub(crate) fn normalise_code(text: &str) -> String {
    text.chars()
        .filter(|c| !matches!(c, ' ' | '-' | '\u{a0}'))
        .map(|c| c.to_ascii_uppercase())
        .collect()
}

/// Fails at the first character for which `allowed` is false.
pub(crate) fn check_chars(text: &str, allowed: impl Fn(char) -> bool) -> Result<(), CodeError> {
    match text.chars().position(|c| !allowed(c)) {
        Some(at) => Err(CodeRule::Character.at(at)),
        None => Ok(()),
    }
}

/// Implements `as_str`, `Display`, `FromStr` and validating conversions for a code type.
macro_rules! checked_text {
    ($name:ident) => {
        impl $name {
            /// The code as text, in the form its issuer writes it.
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl std::str::FromStr for $name {
            type Err = $crate::shared::codes::CodeError;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                Self::parse(text)
            }
        }

        impl TryFrom<String> for $name {
            type Error = $crate::shared::codes::CodeError;

            fn try_from(text: String) -> Result<Self, Self::Error> {
                Self::parse(&text)
            }
        }

        impl From<$name> for String {
            fn from(code: $name) -> String {
                code.0
            }
        }
    };
}
pub(crate) use checked_text;

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn parsers_never_panic(text in "(AT|BE|BG|CY|CZ|EL|ES|FR|IE|IT|LT|LV|NL|RO|SE|XI|)[0-9A-Zé+*]{0,14}", any in ".{0,30}") {
            for text in [&text, &any] {
                let _ = (EuVat::parse(text), EuVat::check_form(text), S10::parse(text), Uscc::parse(text), Lei::parse(text));
                let _ = (Iban::parse(text), Bic::parse(text), is_eori(text));
                let _ = (Gtin::parse(text), Gln::parse(text), Sscc::parse(text), UnLocode::parse(text));
                let _ = (ContainerNumber::parse(text), CountryCode::parse(text));
                for (_, lint) in LINTERS {
                    let _ = lint(text);
                }
            }
        }

        #[test]
        fn parsed_links_round_trip_without_panic(
            scheme in "sgtin|upui|sscc|sgln|pgln|grai|giai|gsrn|gsrnp|gdti|cpi|sgcn|ginc|gsin|itip",
            kind in "id|idpat|class",
            rest in "[0-9]{6,13}[.][0-9*.é%A-Z]{0,14}",
            path in "(/(00|01|gtin|253|255|401|402|414|417|8003|8004|8006|8010|8017|21|10)/[0-9A-Zé%]{1,20}){1,3}",
            digits in 0..20_usize,
        ) {
            for uri in [format!("urn:epc:{kind}:{scheme}:{rest}"), format!("https://x.example{path}")] {
                if let Ok(link) = DigitalLink::parse(&uri) {
                    let _ = (link.check(), link.is_instance());
                    prop_assert_eq!(normalise(&link.canonical_or_error()), Some(link.canonical_or_error()));
                    if let Some(urn) = link.epc_urn(digits) {
                        prop_assert_eq!(normalise(&urn), Some(link.canonical_or_error()), "{}", urn);
                    }
                }
            }
        }
    }
}
