//! Parses and validates the identifiers of bank accounts and banks: IBAN and BIC.
//!
//! Sources: ISO 13616-1 (a country, two check digits by ISO/IEC 7064 MOD 97-10, up to 30 characters); ISO 9362 (four
//! characters, a country, two characters and an optional branch of three). National check digits are not verified.
//! No rule reads either code, so the lengths may follow the registry (`assets/reference/SOURCES.md`).

use serde::{Deserialize, Serialize};

use super::lei::mod97;
use super::{CodeError, CodeRule, check_chars, checked_text, is_country, normalise_code};

/// The countries of SWIFT's IBAN registry, release 101, each with the length of its IBAN.
const REGISTERED_LENGTHS: &str = "\
    AD24 AE23 AL28 AT20 AZ28 BA20 BE16 BG22 BH22 BI27 BR29 BY28 CH21 CR22 CY28 CZ24 DE22 DJ27 DK18 DO28 EE20 EG29 \
    ES24 FI18 FK18 FO18 FR27 GB22 GE22 GI23 GL18 GR27 GT28 HN28 HR21 HU28 IE22 IL23 IQ23 IS26 IT27 JO30 KW30 KZ20 \
    LB28 LC32 LI21 LT20 LU20 LV21 LY25 MC27 MD24 ME22 MK19 MN20 MR27 MT31 MU30 NI28 NL18 NO15 OM23 PK24 PL28 PS29 \
    PT25 QA29 RO24 RS22 RU33 SA24 SC31 SD18 SE24 SI19 SK24 SM27 SO23 ST25 SV28 TL23 TN24 TR26 UA29 VA22 VG24 XK20 \
    YE30";
/// Countries whose banks issue IBANs without an entry in the registry.
const UNREGISTERED_LENGTHS: &str = "\
    AO25 BF28 BJ28 CF27 CG27 CI28 CM27 CV25 DZ26 GA27 GQ27 GW25 IR26 KM27 MA28 MG27 ML28 MZ25 NE28 SN28 TD27 TG28";

/// An International Bank Account Number, without spaces.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Iban(String);

impl Iban {
    /// The length of a country's IBANs; none if it has none.
    #[must_use]
    pub fn length_in(country: &str) -> Option<usize> {
        let mut entries = REGISTERED_LENGTHS.split(' ').chain(UNREGISTERED_LENGTHS.split(' '));
        entries.find(|entry| entry[..2] == *country)?[2..].parse().ok()
    }

    /// Reads an IBAN.
    ///
    /// # Errors
    /// When a character is neither letter nor digit, or the length, the country or the check digits are wrong.
    pub fn parse(text: &str) -> Result<Self, CodeError> {
        // Norway groups the digits with full stops.
        let code = normalise_code(text).replace('.', "");
        check_chars(&code, |c| c.is_ascii_alphanumeric())?;
        let length = code.get(..2).and_then(Self::length_in).ok_or(CodeRule::Country.at(0))?;
        if code.len() != length {
            return Err(CodeRule::Length.at(code.len()));
        }
        check_chars(&code[2..4], |c| c.is_ascii_digit()).map_err(|e| e.shifted(2))?;
        if mod97(&format!("{}{}", &code[4..], &code[..4])) != Some(1) {
            return Err(CodeRule::CheckDigit.at(2));
        }
        Ok(Self(code))
    }
}
checked_text!(Iban);

/// A Business Identifier Code (SWIFT code), 8 or 11 characters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Bic(String);

impl Bic {
    /// Reads a BIC.
    ///
    /// # Errors
    /// When a character is neither letter nor digit, or the length or the country is wrong.
    pub fn parse(text: &str) -> Result<Self, CodeError> {
        let code = normalise_code(text);
        check_chars(&code, |c| c.is_ascii_alphanumeric())?;
        if ![8, 11].contains(&code.len()) {
            return Err(CodeRule::Length.at(code.len()));
        }
        // Kosovo has banks but no ISO 3166 code.
        if &code[4..6] != "XK" && !is_country(&code[4..6]) {
            return Err(CodeRule::Country.at(4));
        }
        Ok(Self(code))
    }
}
checked_text!(Bic);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn iban_needs_its_check_digits() {
        let iban = Iban::parse("de89 3704 0044 0532 0130 00").unwrap();
        assert_eq!(iban.as_str(), "DE89370400440532013000");
        assert!(Iban::parse("GB82 WEST 1234 5698 7654 32").is_ok());
        for (text, rule) in [
            ("DE89 3704 0044 0532 0130 01", CodeRule::CheckDigit),
            ("DE89 3704 0044 0532 0310 00", CodeRule::CheckDigit),
            ("DE89 3704", CodeRule::Length),
            ("DE51 3704 0044 0532 0130 0", CodeRule::Length),
            ("CN25 1234 5678 9012 3456 78", CodeRule::Country),
            ("ZZ89 3704 0044 0532 0130 00", CodeRule::Country),
            ("DE八9 3704 0044 0532 0130 00", CodeRule::Character),
        ] {
            assert_eq!(Iban::parse(text).unwrap_err().code, rule, "{text}");
        }
    }

    #[test]
    fn bic_needs_a_country_and_its_length() {
        assert_eq!(Bic::parse("bkch cn bj 92a").unwrap().as_str(), "BKCHCNBJ92A");
        assert_eq!(Bic::parse("BKCHCNBJ9").unwrap_err().code, CodeRule::Length);
        assert_eq!(Bic::parse("BKCHZZBJ").unwrap_err().code, CodeRule::Country);
    }
}
