//! Reads what a firm states of dangerous goods, in the terms of the UN Model Regulations (chapters 2.0 and 5.4.1.4).

use crate::values::to_half_width;
use std::collections::BTreeSet;

/// The private fields of a product, in the order of a transport document.
pub const FIELDS: [&str; 4] = ["un_number", "shipping_name", "hazard_class", "packing_group"];
/// The UN number or class of goods that are stated not to be dangerous.
pub const NOT_DANGEROUS: &str = "none";

/// What people write for that.
const NONE_WORDS: [&str; 12] = [
    "NONE",
    "NO",
    "N/A",
    "NA",
    "-",
    "NON-DG",
    "NEIN",
    "KEINE",
    "KEINGEFAHRGUT",
    "无",
    "否",
    "非危险品",
];
/// What a carrier's column of yes or no holds besides.
const DENIALS: [&str; 8] = ["N", "0", "FALSE", "NOTRESTRICTED", "GENERAL", "不带电", "不含", "普货"];
const CLASSES: [&str; 20] = [
    "1.1", "1.2", "1.3", "1.4", "1.5", "1.6", "2.1", "2.2", "2.3", "3", "4.1", "4.2", "4.3", "5.1", "5.2", "6.1",
    "6.2", "7", "8", "9",
];
/// The compatibility groups of explosives.
const COMPATIBILITY_GROUPS: &str = "ABCDEFGHJKLNS";

/// Tariff headings and subheadings whose goods are usually dangerous: fuels, paints, perfumes, explosives, matches,
/// pesticides, batteries and battery-driven cycles, and lighters. They only decide whether a firm is asked.
const USUALLY_DANGEROUS: [&str; 17] = [
    "2207", "2711", "3208", "3303", "3601", "3602", "3603", "3604", "3605", "3606", "3808", "3814", "850650", "850710",
    "850760", "871160", "9613",
];

/// Whether goods with this tariff number are usually dangerous.
pub fn is_usually_dangerous(tariff: &str) -> bool {
    USUALLY_DANGEROUS.iter().any(|heading| tariff.starts_with(heading))
}

fn without<'a>(text: &'a str, words: &[&str]) -> &'a str {
    words
        .iter()
        .fold(text, |rest, word| rest.trim_start_matches(word).trim_end_matches(word))
}

/// A spreadsheet drops the zeros with which the numbers of explosives begin.
fn un_number(text: &str) -> Option<String> {
    let digits = without(text, &["UN", "-"]);
    let number = digits.parse::<u16>().ok().filter(|number| (1..4000).contains(number))?;
    Some(format!("{number:04}"))
}

/// One class, division or label.
fn single_class(text: &str) -> Option<String> {
    let class = without(text, &["CLASS", "KLASSE", "第", "类", "项"]).replace(',', ".");
    // These labels are named after their class: 9A marks lithium batteries, and 7A to 7E radioactive material.
    if ["9A", "7A", "7B", "7C", "7D", "7E", "7X"].contains(&class.as_str()) {
        return Some(class[..1].to_owned());
    }
    let division = class
        .strip_suffix(|group| class.starts_with("1.") && COMPATIBILITY_GROUPS.contains(group))
        .unwrap_or(&class);
    // Road papers give gases the class 2 without a division, and an explosive subsidiary hazard has none either.
    (CLASSES.contains(&division) || division == "2" || division == "1").then_some(class)
}

/// The classes of a list. A comma may part them, or stand for the point of a division, as in `5,1, 8`.
fn listed_classes(text: &str) -> Option<Vec<String>> {
    let mut parts = text.split(',').peekable();
    let mut classes = Vec::new();
    while let Some(part) = parts.next() {
        let division = parts.peek().and_then(|next| single_class(&format!("{part}.{next}")));
        if division.is_some() {
            parts.next();
        }
        classes.push(division.or_else(|| single_class(part))?);
    }
    Some(classes)
}

/// The primary class, and the subsidiary hazards in brackets: `2.3 (5.1, 8)`. ADR's table writes `2.3+5.1+8`.
fn class(text: &str) -> Option<String> {
    let mut parts = text.split(['(', ')', '+', ';', '、']).filter(|part| !part.is_empty());
    let primary = single_class(parts.next()?)?;
    let mut subsidiary = Vec::new();
    for part in parts {
        subsidiary.extend(listed_classes(part.trim_matches(','))?);
    }
    subsidiary.retain(|class| *class != primary);
    if subsidiary.is_empty() {
        return Some(primary);
    }
    Some(format!("{primary} ({})", subsidiary.join(", ")))
}

fn packing_group(text: &str) -> Option<String> {
    let group = match without(text, &["PG", "VG", "类"]) {
        "I" | "1" | "Ⅰ" => "I",
        "II" | "2" | "Ⅱ" => "II",
        "III" | "3" | "Ⅲ" => "III",
        _ => return None,
    };
    Some(group.to_owned())
}

/// The UN numbers of a list such as `UN 3480, UN 3481`; none if one of them cannot be read.
pub fn un_numbers(list: &str) -> Option<BTreeSet<String>> {
    let list = to_half_width(list).to_uppercase().replace("UN", " ");
    let numbers = list.split([' ', ',', ';', '/', '、']);
    numbers.filter(|number| !number.is_empty()).map(un_number).collect()
}

/// Whether a cell says that there are no dangerous goods.
pub fn denies(text: &str) -> bool {
    let compact = compact(text);
    NONE_WORDS.contains(&compact.as_str()) || DENIALS.contains(&compact.as_str())
}

fn compact(text: &str) -> String {
    to_half_width(text).to_uppercase().split_whitespace().collect()
}

/// The entry for a transport document: `UN 1263, PAINT, 3, PG II`. A question mark stands for a missing part. None
/// unless the stored values of [`FIELDS`] have a UN number or a class.
pub fn entry(values: [Option<&str>; 4]) -> Option<String> {
    // A field may hold the marker `NOT_DANGEROUS` in place of a value. A UN number or class elsewhere overrules it.
    let [number, name, class, group] = values.map(|value| value.filter(|text| *text != NOT_DANGEROUS));
    number.or(class)?;
    let [number, name, class] = [number, name, class].map(|part| part.unwrap_or("?"));
    let group = group.map(|group| format!(", PG {group}")).unwrap_or_default();
    Some(format!("UN {number}, {name}, {class}{group}"))
}

/// The stored form of one of [`FIELDS`]; none if it cannot be read. Some dangerous goods have no packing group.
pub fn normalise(field: &str, text: &str) -> Option<String> {
    let compact = compact(text);
    let says_none = NONE_WORDS.contains(&compact.as_str());
    match field {
        "un_number" | "hazard_class" if says_none => Some(NOT_DANGEROUS.to_owned()),
        _ if says_none || compact.is_empty() => Some(String::new()),
        "un_number" => un_number(&compact),
        "hazard_class" => class(&compact),
        "packing_group" => packing_group(&compact),
        _ => Some(text.trim().to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_read_as_people_write_them() {
        for (field, text, stored) in [
            ("un_number", "UN 3480", Some("3480")),
            ("un_number", "ｕｎ３４８１", Some("3481")),
            ("un_number", "336", Some("0336")),
            ("un_number", "n/a", Some("none")),
            ("un_number", "34800", None),
            ("un_number", "3480/3481", None),
            ("hazard_class", "Class 9", Some("9")),
            ("hazard_class", "第9类", Some("9")),
            ("hazard_class", "4,1", Some("4.1")),
            ("hazard_class", "1.4g", Some("1.4G")),
            ("hazard_class", "3 (8)", Some("3 (8)")),
            ("hazard_class", "3（6.1）", Some("3 (6.1)")),
            ("hazard_class", "2.3 (5.1, 8)", Some("2.3 (5.1, 8)")),
            ("hazard_class", "2,3 (5,1, 8)", Some("2.3 (5.1, 8)")),
            ("hazard_class", "2.3+5.1+8", Some("2.3 (5.1, 8)")),
            ("hazard_class", "6.1 (3) (8)", Some("6.1 (3, 8)")),
            ("hazard_class", "6.1 (3, 8)", Some("6.1 (3, 8)")),
            ("hazard_class", "9A", Some("9")),
            ("hazard_class", "9 (9a)", Some("9")),
            ("hazard_class", "3 (II)", None),
            ("hazard_class", "10", None),
            ("packing_group", "PG ii", Some("II")),
            ("packing_group", "-", Some("")),
            ("packing_group", "IV", None),
        ] {
            assert_eq!(normalise(field, text).as_deref(), stored, "{field} {text}");
        }
    }
}
