//! Reads what a firm states of dangerous goods, in the terms of the UN Model Regulations (chapters 2.0 and 5.4.1.4).

use crate::values::to_half_width;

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

fn class(text: &str) -> Option<String> {
    let class = without(text, &["CLASS", "KLASSE", "第", "类"]).replace(',', ".");
    let division = class
        .strip_suffix(|group| class.starts_with("1.") && COMPATIBILITY_GROUPS.contains(group))
        .unwrap_or(&class);
    // Road papers give gases the class 2 without a division.
    (CLASSES.contains(&division) || division == "2").then_some(class)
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

/// The stored form of one of [`FIELDS`]; none if it cannot be read. Some dangerous goods have no packing group.
pub fn normalise(field: &str, text: &str) -> Option<String> {
    let compact: String = to_half_width(text).to_uppercase().split_whitespace().collect();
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
            ("hazard_class", "10", None),
            ("packing_group", "PG ii", Some("II")),
            ("packing_group", "-", Some("")),
            ("packing_group", "IV", None),
        ] {
            assert_eq!(normalise(field, text).as_deref(), stored, "{field} {text}");
        }
    }
}
