//! Tax numbers that are no VAT numbers of the EU. The check digits are those of python-stdnum 2.2.

use crate::spelling::spelling_key;
use crate::vat::weighted_sum;
use systems::shared::codes::EuVat;

/// The countries of the EU.
const MEMBERS: &str = "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK";
const PREFIXES: [&str; 6] = ["CHE", "CH", "GB", "NO", "TR", "RU"];
const SUFFIXES: [&str; 5] = ["MWST", "TVA", "IVA", "TPV", "MVA"];

/// Whether a country is in the EU.
pub fn is_eu_member(country: &str) -> bool {
    MEMBERS.split(' ').any(|member| member == country)
}

/// Whether a country is in the EU's customs territory, as Monaco is (Regulation (EU) No 952/2013, Article 4(2)).
pub fn is_in_eu(country: &str) -> bool {
    is_eu_member(vat_state(country))
}

/// The state whose VAT applies in a country, or which has issued a prefix. Monaco counts as France (Directive
/// 2006/112/EC, Article 7).
pub fn vat_state(country: &str) -> &str {
    match country {
        "MC" => "FR",
        "EL" => "GR",
        other => other,
    }
}

/// Its letters and digits, in upper case.
pub fn compact(text: &str) -> String {
    spelling_key(text).to_uppercase()
}

/// The country that the prefix of a compact number names, and the rest.
pub fn split_prefix(number: &str) -> Option<(&str, &str)> {
    let (prefix, rest) = number.split_at(number.find(|c: char| c.is_ascii_digit())?);
    let is_prefix = prefix == "ATU"
        || MEMBERS
            .split(' ')
            .chain(PREFIXES)
            .chain(["EL", "XI"])
            .any(|known| known == prefix);
    match prefix
        .get(..2)
        .filter(|_| is_prefix || EuVat::check_form(number).is_ok())?
    {
        "EU" => None,
        "EL" => Some(("GR", rest)),
        "XI" => Some(("GB", rest)),
        country => Some((country, rest)),
    }
}

/// A compact number with the prefix that it would have as a VAT number of this country.
pub fn with_prefix(number: &str, country: &str) -> String {
    match (number.strip_prefix("GR"), country) {
        (Some(digits), _) => format!("EL{digits}"),
        (None, "GR") => format!("EL{number}"),
        (None, "AT") => format!("ATU{}", number.trim_start_matches('U')),
        _ => format!("{country}{number}"),
    }
}

/// None if no check is known for a number of this country and length.
fn has_check_digit(country: &str, number: &str) -> Option<bool> {
    let digits: Vec<u64> = number
        .chars()
        .map(|c| c.to_digit(10).map(u64::from))
        .collect::<Option<_>>()?;
    let sum = |weights: &[u64]| weighted_sum(&digits, weights);
    Some(match (country, digits.len()) {
        ("GB", 9 | 12) => matches!(
            (sum(&[8, 7, 6, 5, 4, 3, 2, 10, 1]) % 97, digits[0]),
            (0, _) | (42 | 55, 1..)
        ),
        ("CH", 9) => sum(&[5, 4, 3, 2, 7, 6, 5, 4, 1]).is_multiple_of(11),
        ("NO", 9) => sum(&[3, 2, 7, 6, 5, 4, 3, 2, 1]).is_multiple_of(11),
        // The rules and stdnum also demand a known tax office. A right check digit is enough to keep the number.
        ("IT", 11) => {
            let terms = digits
                .iter()
                .zip([1_u64, 2].into_iter().cycle())
                .map(|(digit, weight)| digit * weight);
            terms.map(|term| term / 10 + term % 10).sum::<u64>().is_multiple_of(10)
        }
        ("RU", 10) => sum(&[2, 4, 10, 3, 5, 9, 4, 6, 8]) % 11 % 10 == digits[9],
        ("TR", 10) => {
            let terms = digits
                .iter()
                .zip((1..=9_u64).rev())
                .map(|(digit, place)| ((digit + place) % 10) << place);
            (terms
                .filter(|term| *term > 0)
                .map(|term| (term - 1) % 9 + 1)
                .sum::<u64>()
                + digits[9])
                .is_multiple_of(10)
        }
        _ => return None,
    })
}

/// Whether a compact number that is no valid VAT number of the EU and no USCC can be a tax number of its own, and is not
/// just one of those mistyped. The country may be empty.
pub fn is_national(number: &str, country: &str) -> bool {
    let number = SUFFIXES
        .into_iter()
        .find_map(|suffix| number.strip_suffix(suffix))
        .unwrap_or(number);
    if let Some((country, digits)) = split_prefix(number) {
        return has_check_digit(country, digits) == Some(true) && !number.starts_with("XI");
    }
    let has_form = number.len() <= 25 && number.chars().filter(char::is_ascii_digit).count() >= 5;
    has_form
        && match (country, number.len()) {
            // Steuernummer, SIREN and SIRET, adószám, codice fiscale
            ("DE", 10 | 11 | 13) | ("AT", 9) | ("FR", 9 | 14) | ("HU", 11) | ("IT", 16) => !number.starts_with('U'),
            ("CN" | "", 17..=19) => false,
            _ => !MEMBERS.split(' ').any(|member| member == country) && has_check_digit(country, number) != Some(false),
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_digits_that_stdnum_accepts_are_valid() {
        for (country, start, valid) in [
            ("GB", "41681838", "7"),
            ("GB", "50708047", "2"),
            ("CH", "23846710", "0"),
            ("CH", "63158037", "0"),
            ("NO", "74273970", "8"),
            ("NO", "30800026", "5"),
            ("TR", "196744404", "8"),
            ("TR", "171420044", "9"),
            ("RU", "121278532", "0"),
            ("RU", "531205069", "4"),
        ] {
            let accepted: String = ('0'..='9')
                .filter(|last| is_national(&format!("{start}{last}"), country))
                .collect();
            assert_eq!(accepted, valid, "{country} {start}");
        }
    }
}
