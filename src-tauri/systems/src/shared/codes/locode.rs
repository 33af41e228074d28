//! UN/LOCODE, the code for trade and transport locations.
//!
//! Source: UN/CEFACT Recommendation 16, third edition: two letters of the country (ISO 3166-1) and three characters of
//! the place, letters or, when the letters are used up, the digits 2 to 9. Only the format is checked, not whether the
//! place exists.

use serde::{Deserialize, Serialize};

use super::country::check_alpha2;
use super::{CodeError, CodeRule, checked_text, normalise_code};

/// A code of the right form, 5 characters.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct UnLocode(String);

impl UnLocode {
    /// Reads a code; the space after the country is optional. `XZ` (places in no country) and `XK` (Kosovo, as the list
    /// uses it) are accepted besides the assigned countries.
    ///
    /// # Errors
    /// When the length is not 5, the country is not in the list, or a character is not allowed at its position.
    pub fn parse(text: &str) -> Result<Self, CodeError> {
        let code = normalise_code(text);
        if code.is_empty() {
            return Err(CodeRule::Empty.at(0));
        }
        if let Some(at) = code.chars().enumerate().position(|(at, c)| !is_allowed_char(at, c)) {
            return Err(CodeRule::Character.at(at));
        }
        if code.len() != 5 {
            return Err(CodeRule::Length.at(code.len()));
        }
        let country = &code[..2];
        if !matches!(country, "XZ" | "XK") {
            check_alpha2(country)?;
        }
        Ok(Self(code))
    }

    /// The two letters of the country.
    pub fn country(&self) -> &str {
        &self.0[..2]
    }
}
checked_text!(UnLocode);

fn is_allowed_char(at: usize, c: char) -> bool {
    c.is_ascii_uppercase() || at >= 2 && matches!(c, '2'..='9')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validates_format_and_country() {
        assert_eq!(UnLocode::parse("de duI").unwrap().as_str(), "DEDUI");
        assert_eq!(UnLocode::parse("CNXIA").unwrap().country(), "CN");
        assert!(UnLocode::parse("US2N9").is_ok());
        assert_eq!(
            UnLocode::parse("DEDU1").unwrap_err(),
            CodeError::new(CodeRule::Character, 4)
        );
        assert_eq!(
            UnLocode::parse("AAXIA").unwrap_err(),
            CodeError::new(CodeRule::Country, 0)
        );
        assert_eq!(
            UnLocode::parse("DEDU").unwrap_err(),
            CodeError::new(CodeRule::Length, 4)
        );
    }
}
