//! VAT numbers on which the rules' checks and python-stdnum 2.2 disagree, so that the user is told to look them up.

use systems::parties::records::{Identifier, IdentifierScheme};
use systems::shared::codes::EuVat;

/// The prefix and digits of a VAT number that has its country's form and no other letters.
fn split(identifier: &Identifier) -> Option<(&str, Vec<u64>)> {
    let is_vat = identifier.scheme == IdentifierScheme::EuVat && EuVat::check_form(&identifier.value).is_ok();
    let (prefix, rest) = identifier.value.split_at_checked(2).filter(|_| is_vat)?;
    let digits: Option<Vec<u64>> = rest.chars().map(|digit| digit.to_digit(10).map(u64::from)).collect();
    Some((prefix, digits?))
}

pub(crate) fn weighted_sum(digits: &[u64], weights: &[u64]) -> u64 {
    digits.iter().zip(weights).map(|(digit, weight)| digit * weight).sum()
}

/// A Czech or Slovak birth number: year, month, day, a serial number and, since 1954, a check digit.
fn is_birth_number(digits: &[u64]) -> bool {
    let number = |start: usize, count: usize| {
        digits
            .iter()
            .skip(start)
            .take(count)
            .fold(0_u64, |sum, digit| sum * 10 + digit)
    };
    let has_date = (1..=12).contains(&(number(2, 2) % 50 % 20)) && (1..=31).contains(&number(4, 2));
    match digits.len() {
        9 => has_date && !(54..80).contains(&number(0, 2)),
        10 => has_date && number(0, 9) % 11 % 10 == number(9, 1),
        _ => false,
    }
}

/// Whether the rules refuse a number that may have been issued.
pub fn is_disputed(identifier: &Identifier) -> bool {
    let Some((prefix, digits)) = split(identifier).filter(|_| EuVat::parse(&identifier.value).is_err()) else {
        return false;
    };
    let has_leading_zero = digits.first() == Some(&0);
    match prefix {
        "MT" => !has_leading_zero && weighted_sum(&digits, &[3, 4, 6, 7, 8, 9, 10, 1]).is_multiple_of(37),
        "CZ" | "SK" => is_birth_number(&digits),
        "XI" => matches!(
            (
                weighted_sum(&digits, &[8, 7, 6, 5, 4, 3, 2, 10, 1]) % 97,
                has_leading_zero
            ),
            (0, _) | (42 | 55, false)
        ),
        _ => false,
    }
}

/// Whether it is a Latvian personal code that fails the check digit, which the rules do not test.
pub fn is_doubtful(identifier: &Identifier) -> bool {
    split(identifier).is_some_and(|(prefix, digits)| {
        let check = (1 + weighted_sum(&digits, &[10, 5, 8, 4, 2, 1, 6, 3, 7, 9])) % 11 % 10;
        prefix == "LV" && digits.first().is_some_and(|first| *first <= 3) && digits.last() != Some(&check)
    })
}
