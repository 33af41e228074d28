//! Matches column headers against `assets/import/headers.tsv`.

use super::{CellType, SheetKind};
use crate::spelling::{is_han, spelling_key, tokenize};
use crate::table::Mapping;
use crate::vocabulary::{self, GRAM};
use base::i18n::Language;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Maximum header length in bytes; a longer text is ignored.
const MAX_HEADER_BYTES: usize = 200;

/// Units and currencies that may follow the name of a column.
const OTHER_UNITS: &str = "cm mm pc pcs stk gbp us 件 个 只 元 美元 欧元 人民币 厘米 毫米";

/// Abbreviations in headers, each with the word that the list has.
const ABBREVIATIONS: [(&str, &str); 9] = [
    ("cust", "customer"),
    ("cntr", "container"),
    ("ctnr", "container"),
    ("cont", "container"),
    ("shpr", "shipper"),
    ("shpt", "shipment"),
    ("cnee", "consignee"),
    ("dest", "destination"),
    ("vsl", "vessel"),
];

/// One meaning of a header.
struct HeaderMeaning {
    /// Position in the list; the lower wins.
    rank: usize,
    sheet: &'static str,
    field: &'static str,
    language: &'static str,
    /// Key of another header that the sheet must also have.
    requires_header: Option<String>,
}

#[derive(Default)]
struct HeaderTable {
    headers: BTreeMap<String, Vec<HeaderMeaning>>,
    /// Values for fields that some systems do not export.
    defaults: Vec<(HeaderMeaning, &'static str)>,
}

static HEADER_TABLE: LazyLock<HeaderTable> = LazyLock::new(|| {
    let (mut list, mut rank) = (HeaderTable::default(), 0);
    for cells in vocabulary::split_lines(include_str!("../../../../assets/import/headers.tsv")) {
        for word in cells[3].split('|') {
            rank += 1;
            let meaning = HeaderMeaning {
                rank,
                sheet: cells[0],
                field: cells[1],
                language: cells[2],
                requires_header: cells.get(4).map(|header| spelling_key(header)),
            };
            match word.strip_prefix('=') {
                Some(value) => list.defaults.push((meaning, value)),
                None => list.headers.entry(spelling_key(word)).or_default().push(meaning),
            }
        }
    }
    list
});

/// The words of a header without its unit or currency, and the micrograms of that unit if it is a mass.
fn without_unit(header: &str) -> (Vec<String>, Option<i128>) {
    let tokens = tokenize(header);
    let (mut words, mut unit) = (Vec::<String>::new(), None);
    for (i, token) in tokens.iter().enumerate() {
        // The G of `G.W.` is not a gram.
        let initial = token.len() == 1 && tokens.get(i + 1).is_some_and(|next| next.len() == 1);
        let mass = vocabulary::micrograms_per_unit(token).filter(|_| i > 0 && !initial);
        let is_unit = i > 0 && OTHER_UNITS.split(' ').any(|unit| unit == token);
        if mass.is_some() || is_unit || ["usd", "eur", "cny", "rmb"].contains(&token.as_str()) {
            unit = mass.or(unit);
            words.pop_if(|word| *word == "in");
        } else {
            words.push(token.clone());
        }
    }
    (words, unit)
}

/// The micrograms of the unit of mass that a header names, as in `Weight (lbs)`.
pub fn mass_unit(header: &str) -> Option<i128> {
    without_unit(header).1
}

/// The possible meanings of a header: verbatim, else without its unit, else in one of its two languages, else
/// with its abbreviations written out.
fn header_meanings(sheet: SheetKind, header: &str) -> Vec<&'static HeaderMeaning> {
    if header.len() > MAX_HEADER_BYTES {
        return Vec::new();
    }
    let (words, unit) = without_unit(header);
    let fits = |meaning: &&HeaderMeaning| {
        let field = sheet
            .public_field(meaning.field)
            .filter(|_| meaning.sheet == sheet.name());
        field.is_some_and(|field| unit.is_none() || field.cell_type == CellType::Mass)
    };
    let find = |key: &str| -> Vec<&'static HeaderMeaning> {
        let listed = HEADER_TABLE.headers.get(key).into_iter().flatten();
        listed.filter(fits).collect()
    };
    let by_script = |han: bool| {
        let words = words.iter().filter(|word| word.starts_with(is_han) == han);
        find(&words.map(String::as_str).collect::<String>())
    };
    let by_halves = || {
        let halves = header.split_once(['/', '\n', '|', '(']);
        let (first, second) = halves.unwrap_or_default();
        let (mut first, second) = (find(&spelling_key(first)), find(&without_unit(second).0.concat()));
        first.retain(|one| second.iter().any(|other| other.field == one.field));
        first
    };
    let scripts = [by_script(true), by_script(false)].concat();
    let in_full = words.iter().map(|word| {
        let known = ABBREVIATIONS.iter().find(|(short, _)| *short == word.as_str());
        known.map_or(word.as_str(), |(_, full)| *full)
    });
    let in_full = find(&in_full.collect::<String>());
    let attempts = [
        find(&spelling_key(header)),
        find(&words.concat()),
        scripts,
        by_halves(),
        in_full,
    ];
    attempts.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
}

/// Gives each field its best matching column, and each column at most one field.
pub(super) fn guess_mapping(sheet: SheetKind, headers: &[String]) -> Mapping {
    let short = headers.iter().filter(|header| header.len() <= MAX_HEADER_BYTES);
    let keys: BTreeSet<String> = short.map(|header| spelling_key(header)).collect();
    let applies = |meaning: &HeaderMeaning| {
        meaning
            .requires_header
            .as_ref()
            .is_none_or(|header| keys.contains(header))
    };
    let mut candidates = Vec::new();
    for (column, header) in headers.iter().enumerate() {
        for meaning in header_meanings(sheet, header)
            .into_iter()
            .filter(|meaning| applies(meaning))
        {
            let grams = meaning.field == "net_kg" && mass_unit(header) == Some(GRAM);
            candidates.push((meaning.rank, column, if grams { "net_g" } else { meaning.field }));
        }
    }
    candidates.sort_unstable();
    let (mut mapping, mut taken) = (Mapping::default(), BTreeSet::new());
    for (_, column, field) in candidates {
        if !mapping.columns.contains_key(&headers[column]) && taken.insert(field) {
            mapping.columns.insert(headers[column].clone(), field.to_owned());
        }
    }
    // Packing lists and invoices call the name of a product its description.
    if !taken.iter().any(|field| field.starts_with("name"))
        && let Some(field) = mapping.columns.values_mut().find(|field| *field == "description")
    {
        "name".clone_into(field);
    }
    // Without a column of article numbers, products are found by their names.
    if sheet.is_final()
        && !taken.contains("product")
        && let Some(field) = mapping.columns.values_mut().find(|field| *field == "name")
    {
        "product".clone_into(field);
    }
    for (meaning, value) in &HEADER_TABLE.defaults {
        if meaning.sheet == sheet.name() && applies(meaning) && !taken.contains(meaning.field) {
            mapping.defaults.insert(meaning.field.to_owned(), (*value).to_owned());
        }
    }
    mapping
}

/// The language of these headers; English if it is unclear.
pub fn detect_language(sheet: SheetKind, headers: &[String]) -> Language {
    let meanings: Vec<_> = headers
        .iter()
        .flat_map(|header| header_meanings(sheet, header))
        .collect();
    let count = |language: &str| meanings.iter().filter(|meaning| meaning.language == language).count();
    if count("zh") > count("de") {
        Language::Zh
    } else if count("de") > count("en") {
        Language::De
    } else {
        Language::En
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_field_exists() {
        for meaning in HEADER_TABLE.headers.values().flatten() {
            let field = SheetKind::from_name(meaning.sheet).and_then(|sheet| sheet.public_field(meaning.field));
            assert!(field.is_some(), "{}", meaning.field);
        }
    }

    #[test]
    fn recognises_headers_with_units_or_two_languages() {
        for (sheet, header, field) in [
            (SheetKind::Products, "净重(g) N.W.(g)", Some("net_g")),
            (SheetKind::Products, "Gewicht in kg", Some("net_kg")),
            (SheetKind::Products, "Einheit / Unit", Some("unit")),
            (SheetKind::Products, "单价 Unit Price", None),
            (SheetKind::Products, "Gross weight (kg)", Some("gross_kg")),
            (SheetKind::Shipments, "毛重 G.W.(KGS)", Some("weight")),
            (SheetKind::Shipments, "Cust. Ref", Some("reference")),
            (SheetKind::Shipments, "Cust. Ref. No.", Some("reference")),
            (SheetKind::Shipments, "Final Dest.", Some("to")),
            (SheetKind::Events, "Cont. No.", Some("container")),
            (SheetKind::Shipments, "Container #", Some("container")),
        ] {
            let mapping = guess_mapping(sheet, &[header.to_owned()]);
            assert_eq!(mapping.columns.get(header).map(String::as_str), field, "{header}");
        }
    }
}
