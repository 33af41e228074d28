//! Proposes what the columns of a carrier's template hold. A person confirms it before it is used.

use super::types::{BookingColumn, BookingField};
use formats::spelling::tokenize;
use serde_json::json;
use std::collections::BTreeSet;

const RULES: &str = include_str!("../../../../../assets/import/booking-headers.tsv");
/// A shorter Latin keyword must match a whole word, since it occurs inside too many others.
const MIN_PART_LETTERS: usize = 5;
/// What [`RULES`] names for a header that no field should fill, such as the sender's address.
const NO_FIELD: &str = "-";
const GRAMS: [&str; 5] = ["g", "gram", "grams", "gramm", "克"];
/// Longer texts are instructions.
const MAX_HEADER_CHARS: usize = 120;
pub(super) const MAX_ITEMS: u32 = 99;

/// The headers of columns that ask whether a parcel holds dangerous goods have one of these keywords.
const HAZARD_KEYWORDS: &str = "dangerous|hazard|hazmat|restricted|dg|dgr|adr|un|batter|lithium|liquid|gefahr|akku|\
    危险|危品|带电|含电|电池|液体|敏感|货物属性|货物类型";

/// The words of a header, also split at capitals and digits, as in `ShipToAddress2`.
fn split_words(header: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut before = ' ';
    for letter in header.chars() {
        if (before.is_lowercase() && letter.is_uppercase()) || before.is_numeric() != letter.is_numeric() {
            spaced.push(' ');
        }
        spaced.push(letter);
        before = letter;
    }
    tokenize(&spaced)
}

/// `joined` is the concatenation of `words`.
fn has_keyword(words: &[String], joined: &str, keyword: &str) -> bool {
    if keyword.is_ascii() && keyword.len() < MIN_PART_LETTERS {
        words.iter().any(|own| own == keyword)
    } else {
        joined.contains(keyword)
    }
}

/// Whether a column asks about dangerous goods, or about batteries or liquids as such.
pub(super) fn asks_about_hazards(header: &str) -> bool {
    let words = split_words(header);
    let joined = words.concat();
    let mut keywords = HAZARD_KEYWORDS.split('|');
    keywords.any(|keyword| has_keyword(&words, &joined, keyword))
}

/// The field that the first matching line of [`RULES`] names, or [`NO_FIELD`]. A line matches if the text has one
/// keyword from each of its further cells.
fn rule_of(text: &str) -> Option<&'static str> {
    if text.is_empty() || text.chars().count() > MAX_HEADER_CHARS {
        return None;
    }
    let words = split_words(text);
    let joined = words.concat();
    let has = |keyword: &str| has_keyword(&words, &joined, keyword);
    let rules = RULES.lines().filter_map(|line| line.split_once('\t'));
    let mut fitting = rules.filter(|(_, groups)| groups.split('\t').all(|group| group.split('|').any(has)));
    fitting.next().map(|(name, _)| name)
}

fn field_of(header: &str) -> Option<BookingField> {
    base::json::from_value(json!(rule_of(header)?)).ok()
}

/// How many different fields a row names.
pub(super) fn count_fields(row: &[String]) -> usize {
    BTreeSet::from_iter(row.iter().filter_map(|header| field_of(header))).len()
}

fn column(header: &str, group: &str) -> BookingColumn {
    let words = split_words(header);
    // The number in `Quantity 2` is that of an item, but the number in `HS code (6 digits)` is not.
    let counts_digits = words.iter().any(|word| {
        ["digit", "stell", "位", "iso"]
            .iter()
            .any(|start| word.starts_with(start))
    });
    let number = words.iter().find_map(|word| word.parse::<u32>().ok());
    let number = number.filter(|number| !counts_digits && (1..=MAX_ITEMS).contains(number));
    // A numbered value or weight, such as `Weight 2`, is that of an item and not of the parcel.
    let field = match field_of(header) {
        _ if rule_of(group) == Some(NO_FIELD) => None,
        Some(BookingField::Value) if number.is_some() => Some(BookingField::ItemValue),
        Some(BookingField::Weight) if number.is_some() => Some(BookingField::NetWeight),
        other => other,
    };
    BookingColumn {
        header: header.to_owned(),
        field,
        item: number.filter(|_| field.is_some_and(BookingField::is_of_goods)),
        in_grams: words.iter().any(|word| GRAMS.contains(&word.as_str())),
        text: String::new(),
    }
}

/// Proposes a column for each header. `above` is the row above the headers, whose titles may group them, for example
/// into sender and recipient.
pub(super) fn propose(headers: &[String], above: &[String]) -> Vec<BookingColumn> {
    let has_groups = above.iter().filter(|text| !text.is_empty()).count() > 1;
    let mut columns: Vec<BookingColumn> = Vec::new();
    let mut group = "";
    for (at, header) in headers.iter().enumerate() {
        if let Some(title) = above.get(at).filter(|title| has_groups && !title.is_empty()) {
            group = title;
        }
        let mut new = column(header, group);
        // Equal headers about goods, such as `Qty` and `Qty`, stand for the first item, the second and so on.
        let is_same = |other: &&String| *other == header;
        if new.field.is_some_and(BookingField::is_of_goods) && headers.iter().filter(is_same).count() > 1 {
            new.item = u32::try_from(headers[..=at].iter().filter(is_same).count()).ok();
        }
        // Only the first column of a field is filled, except that the currency may be stated repeatedly.
        let is_taken = columns
            .iter()
            .any(|other| other.field == new.field && other.item == new.item);
        if is_taken && new.field != Some(BookingField::Currency) {
            new.field = None;
        }
        columns.push(new);
    }
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proposed(headers: &str, above: &str) -> String {
        let cells = |row: &str| Vec::from_iter(row.split(';').map(str::to_owned));
        let describe = |column: &BookingColumn| {
            let item = column.item.map(|item| item.to_string()).unwrap_or_default();
            format!("{}{item}", json!(column.field).as_str().unwrap_or("-"))
        };
        Vec::from_iter(propose(&cells(headers), &cells(above)).iter().map(describe)).join(" ")
    }

    #[test]
    fn headers_are_read_by_their_words() {
        for (headers, fields) in [
            (
                "*客户订单号;发件人地址;收件人地址二;收件人省/州;中文申报品名1;申报数量2",
                "reference - street-extra region description-zh1 quantity2",
            ),
            (
                "SEND_NAME1;RECV_NAME1;RECV_NAME2;RECV_HOUSENUMBER;RECV_PLZ",
                "- name company house-number postcode",
            ),
            (
                "Empfänger Straße;Empfänger E-Mail-Adresse;Ursprungsland;Warenwert 2",
                "street email origin item-value2",
            ),
            (
                "ShipToAddress1;HS code (6 digits);Insured value;Qty;Qty",
                "street hs-code - quantity1 quantity2",
            ),
        ] {
            assert_eq!(proposed(headers, ""), fields);
        }
        assert_eq!(proposed("Name;Ort;Name;Ort", "Absender;;Empfänger"), "- - name town");
    }

    #[test]
    fn every_rule_names_a_field() {
        for (name, _) in RULES.lines().filter_map(|line| line.split_once('\t')) {
            assert!(
                name == "-" || serde_json::from_value::<BookingField>(json!(name)).is_ok(),
                "{name}"
            );
        }
    }
}
