//! Checks EORI numbers (Delegated Regulation (EU) 2015/2446), which have no common check digit.

use super::is_country;

/// Whether it is two capitals and 1 to 15 capitals or digits. The rules ask no more, so stored profiles stay valid.
pub(crate) fn has_eori_form(text: &str) -> bool {
    let bytes = text.as_bytes();
    (3..=17).contains(&bytes.len())
        && bytes[..2].iter().all(u8::is_ascii_uppercase)
        && bytes[2..]
            .iter()
            .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
}

/// Whether it has the form of an EORI number and begins with a country, or with `XI` for Northern Ireland.
#[must_use]
pub fn is_eori(text: &str) -> bool {
    has_eori_form(text) && (text.starts_with("XI") || is_country(&text[..2]))
}
