//! Checks a postcode against the form that its country uses. Countries that are not listed accept any.

/// The countries whose postcodes are digits alone, by their number.
const DIGITS: [(usize, &[&str]); 4] = [
    (
        4,
        &[
            "AT", "AU", "BE", "BG", "CH", "CY", "DK", "HU", "LI", "LU", "LV", "NO", "SI",
        ],
    ),
    (
        5,
        &[
            "CZ", "DE", "EE", "ES", "FI", "FR", "GR", "HR", "IT", "LT", "PL", "SE", "SK", "US",
        ],
    ),
    (6, &["CN", "RO", "SG"]),
    (7, &["JP", "PT"]),
];
/// Those whose postcodes may begin with the zeros that spreadsheets drop.
const LEADING_ZEROS: [&str; 11] = ["AU", "CN", "DE", "ES", "FI", "FR", "IT", "LT", "NO", "SK", "US"];
/// Digits of the American ZIP+4.
const LONG_ZIP: usize = 9;

fn digits_of(country: &str) -> Option<usize> {
    let listed = DIGITS.iter().find(|(_, countries)| countries.contains(&country));
    listed.map(|(digits, _)| *digits)
}

/// The postcode with the leading zeros that a spreadsheet has dropped.
pub fn with_zeros(postcode: &str, country: &str) -> String {
    let is_number = !postcode.is_empty() && postcode.bytes().all(|byte| byte.is_ascii_digit());
    match digits_of(country).filter(|_| is_number && LEADING_ZEROS.contains(&country)) {
        Some(width) => format!("{postcode:0>width$}"),
        None => postcode.to_owned(),
    }
}

/// Whether an address in this country can have this postcode. One such as `D-04109` may begin with the country.
pub fn is_possible(postcode: &str, country: &str) -> bool {
    let mut rest = postcode.trim();
    let letters = rest.bytes().take_while(u8::is_ascii_alphabetic).count();
    if letters <= 3 {
        rest = &rest[letters..];
    }
    let code: Vec<char> = rest.chars().filter(|c| !matches!(c, ' ' | '-')).collect();
    let digits = code.iter().take_while(|c| c.is_ascii_digit()).count();
    match (country, digits_of(country)) {
        ("NL", _) => digits == 4 && code.len() == 6 && code[4..].iter().all(char::is_ascii_alphabetic),
        ("US", _) if code.len() == LONG_ZIP => digits == LONG_ZIP,
        (_, Some(wanted)) => digits == wanted && code.len() == wanted,
        (_, None) => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_the_forms_that_people_write() {
        for (country, good, bad) in [
            ("DE", ["04109", "D-04109"], ["", "Leipzig", "041099"]),
            ("NL", ["1012 AB", "NL-1012ab"], ["1012", "10123 A", "1012 ÄB"]),
            ("PL", ["00-950", "00950"], ["0-950", "00-95O", "邮编"]),
            ("US", ["02134", "02134-1234"], ["2134", "02134-12", "MA"]),
        ] {
            assert_eq!(good.map(|code| is_possible(code, country)), [true; 2], "{country}");
            assert_eq!(bad.map(|code| is_possible(code, country)), [false; 3], "{country}");
        }
        assert!(is_possible("", "HK"));
    }
}
