//! Check digits of VAT numbers, one function per issuer. Each takes the number without prefix, already of one of the
//! issuer's forms.
//!
//! Source: the algorithms of the national tax offices, as collected in the Commission's "VIES — VAT number structures and
//! check algorithms" (TAXUD); verified against the published examples of se-panfilov/jsvat.
//!
//! The rules use these checks: a change needs a gate such as `EuVat::needs_set_3`.

/// The value of the digit at `at`; 0 for other characters, which the form has excluded.
fn digit_at(text: &str, at: usize) -> u32 {
    text.as_bytes()
        .get(at)
        .filter(|byte| byte.is_ascii_digit())
        .map_or(0, |byte| u32::from(byte - b'0'))
}

/// Parses `text` as a number; 0 if it is not one.
fn parse_number(text: &str) -> u64 {
    text.parse().unwrap_or(0)
}

fn last_digit(text: &str) -> u32 {
    digit_at(text, text.len() - 1)
}

fn weighted_sum(text: &str, weights: &[u32]) -> u32 {
    weights
        .iter()
        .enumerate()
        .map(|(at, weight)| digit_at(text, at) * weight)
        .sum()
}

/// Like [`weighted_sum`], but adds the digit sum of each product.
fn weighted_digit_sum(text: &str, weights: &[u32]) -> u32 {
    let cross = |n: u32| n / 10 + n % 10;
    weights
        .iter()
        .enumerate()
        .map(|(at, weight)| cross(digit_at(text, at) * weight))
        .sum()
}

/// ISO/IEC 7064 MOD 11,10 over all digits, the last being the check digit.
pub(super) fn mod11_10(text: &str) -> bool {
    let product = (0..text.len() - 1).fold(10, |product, at| {
        let sum = match (digit_at(text, at) + product) % 10 {
            0 => 10,
            sum => sum,
        };
        2 * sum % 11
    });
    (11 - product) % 10 == last_digit(text)
}

pub(super) fn austria(text: &str) -> bool {
    let sum = weighted_digit_sum(&text[1..], &[1, 2, 1, 2, 1, 2, 1]);
    (10 - (sum + 4) % 10) % 10 == last_digit(text)
}

pub(super) fn belgium(text: &str) -> bool {
    let full = format!("{text:0>10}");
    !full.starts_with("00") && 97 - parse_number(&full[..8]) % 97 == parse_number(&full[8..])
}

pub(super) fn bulgaria(text: &str) -> bool {
    if text.len() == 9 {
        let first = weighted_sum(text, &[1, 2, 3, 4, 5, 6, 7, 8]) % 11;
        let check = if first < 10 {
            first
        } else {
            weighted_sum(text, &[3, 4, 5, 6, 7, 8, 9, 10]) % 11 % 10
        };
        return check == last_digit(text);
    }
    let month = parse_number(&text[2..4]);
    let born = matches!(month, 1..=12 | 21..=32 | 41..=52) && (1..=31).contains(&parse_number(&text[4..6]));
    let person = weighted_sum(text, &[2, 4, 8, 5, 10, 9, 7, 3, 6]) % 11 % 10;
    let foreigner = weighted_sum(text, &[21, 19, 17, 13, 11, 9, 7, 3, 1]) % 10;
    let other = 11 - weighted_sum(text, &[4, 3, 2, 7, 6, 5, 4, 3, 2]) % 11;
    born && person == last_digit(text) || foreigner == last_digit(text) || other != 10 && other % 11 == last_digit(text)
}

pub(super) fn cyprus(text: &str) -> bool {
    const ODD_POSITION_VALUES: [u32; 10] = [1, 0, 5, 7, 9, 13, 15, 17, 19, 21];
    let values = (0..8).map(|at| match digit_at(text, at) {
        value if at % 2 == 0 => ODD_POSITION_VALUES[value as usize % 10],
        value => value,
    });
    let letter = char::from_u32(u32::from('A') + values.sum::<u32>() % 26);
    // Numbers issued since 27 March 2023 begin with 6.
    matches!(text.as_bytes()[0], b'0'..=b'6' | b'9') && !text.starts_with("12") && text.chars().last() == letter
}

pub(super) fn czechia(text: &str) -> bool {
    match (text.len(), text.as_bytes()[0]) {
        (8, _) => {
            let rest = 11 - weighted_sum(text, &[8, 7, 6, 5, 4, 3, 2]) % 11;
            !text.starts_with('9') && if rest == 11 { 1 } else { rest % 10 } == last_digit(text)
        }
        (9, b'6') => {
            let rest = weighted_sum(&text[1..], &[8, 7, 6, 5, 4, 3, 2]) % 11;
            let check = [8, 9, 0, 1, 2, 3, 4, 5, 6, 7, 8][rest as usize];
            check == last_digit(text)
        }
        (9, _) => parse_number(&text[..2]) <= 53 && has_birth_date(text, &[0, 50]),
        _ => {
            let is_checked = parse_number(text).is_multiple_of(11) || has_czech_remainder_ten(text);
            is_checked && has_birth_date(text, &[0, 20, 50, 70])
        }
    }
}

/// Whether a birth number of ten digits writes the remainder 10 as the check digit 0.
pub(super) fn has_czech_remainder_ten(text: &str) -> bool {
    text.len() == 10 && text.ends_with('0') && parse_number(&text[..9]) % 11 == 10
}

/// Whether digits 3 to 6 are a month, raised by one of `added`, and a day.
fn has_birth_date(text: &str, added: &[u64]) -> bool {
    let month = parse_number(&text[2..4]);
    let day = parse_number(&text[4..6]);
    added.iter().any(|more| (more + 1..=more + 12).contains(&month)) && (1..=31).contains(&day)
}

pub(super) fn germany(text: &str) -> bool {
    !text.starts_with('0') && mod11_10(text)
}

pub(super) fn denmark(text: &str) -> bool {
    !text.starts_with('0') && weighted_sum(text, &[2, 7, 6, 5, 4, 3, 2, 1]).is_multiple_of(11)
}

pub(super) fn estonia(text: &str) -> bool {
    (10 - weighted_sum(text, &[3, 7, 1, 3, 7, 1, 3, 7]) % 10) % 10 == last_digit(text)
}

pub(super) fn greece(text: &str) -> bool {
    weighted_sum(text, &[256, 128, 64, 32, 16, 8, 4, 2]) % 11 % 10 == last_digit(text)
}

/// The letter of a Spanish personal number.
fn spanish_letter(digits: &str) -> u8 {
    b"TRWAGMYFPDXBNJZSQVHLCKE"[(parse_number(digits) % 23) as usize]
}

pub(super) fn spain(text: &str) -> bool {
    let bytes = text.as_bytes();
    let first = bytes[0];
    let check = bytes[8];
    let sum = (10 - weighted_digit_sum(&text[1..], &[2, 1, 2, 1, 2, 1, 2]) % 10) % 10;
    match (first, check) {
        (b'0'..=b'9', _) => check == spanish_letter(&text[..8]),
        (b'X' | b'K' | b'L' | b'M', b'A'..=b'Z') => check == spanish_letter(&text[1..8]),
        (b'Y', b'A'..=b'Z') => check == spanish_letter(&format!("1{}", &text[1..8])),
        (b'Z', b'A'..=b'Z') => check == spanish_letter(&format!("2{}", &text[1..8])),
        (b'A'..=b'H' | b'J' | b'U' | b'V', b'0'..=b'9') => sum == digit_at(text, 8),
        (b'A'..=b'H' | b'N'..=b'S' | b'W', b'A'..=b'J') => check == b"JABCDEFGHI"[sum as usize % 10],
        _ => false,
    }
}

/// The first three digits are the ISO 3166-1 number of the member state of identification (826: before 2021).
pub(super) fn one_stop_shop(text: &str) -> bool {
    const MEMBER_STATE_CODES: &str = "040 056 100 191 196 203 208 233 246 250 276 300 348 372 380 428 440 442 470 528 616 620 642 703 \
        705 724 752 826";
    MEMBER_STATE_CODES
        .split_ascii_whitespace()
        .any(|state| text.starts_with(state))
}

pub(super) fn finland(text: &str) -> bool {
    let rest = weighted_sum(text, &[7, 9, 10, 5, 8, 4, 2]) % 11;
    rest != 1 && (11 - rest) % 11 == last_digit(text)
}

/// Keys with letters follow a rule the tax office does not publish; they pass, without I and O.
pub(super) fn france(text: &str) -> bool {
    let (key, siren) = text.split_at(2);
    if key.bytes().any(|byte| byte.is_ascii_uppercase()) {
        return !key.contains(['I', 'O']);
    }
    (parse_number(siren) * 100 + 12) % 97 == parse_number(key)
}

pub(super) fn hungary(text: &str) -> bool {
    (10 - weighted_sum(text, &[9, 7, 3, 1, 9, 7, 3]) % 10) % 10 == last_digit(text)
}

pub(super) fn ireland(text: &str) -> bool {
    let bytes = text.as_bytes();
    let old = !bytes[1].is_ascii_digit();
    if old && !matches!(bytes[0], b'7'..=b'9') {
        return false;
    }
    let digits = if old {
        format!("0{}{}", &text[2..7], &text[..1])
    } else {
        text[..7].to_owned()
    };
    let extra = match bytes.get(8) {
        Some(letter @ b'A'..=b'I') => u32::from(letter - b'A' + 1) * 9,
        Some(b'W') | None => 0,
        Some(_) => return false,
    };
    let rest = (weighted_sum(&digits, &[8, 7, 6, 5, 4, 3, 2]) + extra) % 23;
    bytes[7] == b"WABCDEFGHIJKLMNOPQRSTUV"[rest as usize]
}

pub(super) fn italy(text: &str) -> bool {
    let office = parse_number(&text[7..10]);
    let sum = weighted_digit_sum(text, &[1, 2, 1, 2, 1, 2, 1, 2, 1, 2]);
    !text.starts_with("0000000") && matches!(office, 1..=201 | 888 | 999) && (10 - sum % 10) % 10 == last_digit(text)
}

pub(super) fn lithuania(text: &str) -> bool {
    let places = text.len() - 1;
    let cycle = |start: usize| -> Vec<u32> { (0..places).map(|at| ((at + start) % 9) as u32 + 1).collect() };
    let first = weighted_sum(text, &cycle(0)) % 11;
    let check = if first < 10 {
        first
    } else {
        weighted_sum(text, &cycle(2)) % 11 % 10
    };
    digit_at(text, places - 1) == 1 && check == last_digit(text)
}

pub(super) fn luxembourg(text: &str) -> bool {
    parse_number(&text[..6]) % 89 == parse_number(&text[6..])
}

pub(super) fn latvia(text: &str) -> bool {
    if matches!(text.as_bytes()[0], b'0'..=b'3') {
        return text.starts_with("32")
            || parse_number(&text[..2]) <= 31 && (1..=12).contains(&parse_number(&text[2..4]));
    }
    let sum = weighted_sum(text, &[9, 1, 4, 8, 3, 10, 2, 5, 7, 6]);
    let rest = if sum % 11 == 4 && text.starts_with('9') {
        (sum - 45) % 11
    } else {
        sum % 11
    };
    let check = match rest {
        4 => return false,
        5.. => 14 - rest,
        _ => 3 - rest,
    };
    check == last_digit(text)
}

pub(super) fn malta(text: &str) -> bool {
    let check = 37 - weighted_sum(text, &[3, 4, 6, 7, 8, 9]) % 37;
    !text.starts_with('0') && u64::from(check) == parse_number(&text[6..])
}

/// Companies by modulo 11; sole traders since 2020 by ISO/IEC 7064 MOD 97-10 over the whole number.
pub(super) fn netherlands(text: &str) -> bool {
    let company = weighted_sum(text, &[9, 8, 7, 6, 5, 4, 3, 2]) % 11;
    let whole = format!("2321{}11{}", &text[..9], &text[10..]);
    let trader = whole
        .bytes()
        .fold(0, |rest, byte| (rest * 10 + u32::from(byte - b'0')) % 97)
        == 1;
    !text.ends_with("00") && (company < 10 && company == digit_at(text, 8) || trader)
}

pub(super) fn poland(text: &str) -> bool {
    weighted_sum(text, &[6, 5, 7, 2, 3, 4, 5, 6, 7]) % 11 == last_digit(text)
}

pub(super) fn portugal(text: &str) -> bool {
    let check = 11 - weighted_sum(text, &[9, 8, 7, 6, 5, 4, 3, 2]) % 11;
    !text.starts_with('0') && if check > 9 { 0 } else { check } == last_digit(text)
}

pub(super) fn romania(text: &str) -> bool {
    let body = format!("{:0>9}", &text[..text.len() - 1]);
    !text.starts_with('0') && weighted_sum(&body, &[7, 5, 3, 2, 1, 7, 5, 3, 2]) * 10 % 11 % 10 == last_digit(text)
}

pub(super) fn sweden(text: &str) -> bool {
    let sum = weighted_digit_sum(text, &[2, 1, 2, 1, 2, 1, 2, 1, 2]);
    (10 - sum % 10) % 10 == digit_at(text, 9) && (1..=94).contains(&parse_number(&text[10..]))
}

pub(super) fn slovenia(text: &str) -> bool {
    let check = 11 - weighted_sum(text, &[8, 7, 6, 5, 4, 3, 2]) % 11;
    !text.starts_with('0') && check != 11 && check % 10 == last_digit(text)
}

pub(super) fn slovakia(text: &str) -> bool {
    let bytes = text.as_bytes();
    bytes[0] != b'0' && matches!(bytes[2], b'2'..=b'4' | b'6'..=b'9') && parse_number(text).is_multiple_of(11)
}

/// As in Great Britain: the last two of nine digits, modulo 97, in the old way or the one of 2009.
pub(super) fn northern_ireland(text: &str) -> bool {
    if let Some(office) = text.strip_prefix("GD") {
        return parse_number(office) < 500;
    }
    if let Some(office) = text.strip_prefix("HA") {
        return parse_number(office) >= 500;
    }
    let body = parse_number(&text[..7]);
    let sum = u64::from(weighted_sum(text, &[8, 7, 6, 5, 4, 3, 2])) + parse_number(&text[7..9]);
    let old_block = body < 9_990_001 && !matches!(body, 100_000..=999_999 | 9_490_001..=9_700_000);
    let old = sum.is_multiple_of(97) && old_block;
    let new = (sum + 55).is_multiple_of(97) && body > 1_000_000;
    body != 0 && (old || new)
}
