//! Maps the columns of a sheet to its fields.

use super::grammar::MAX_HEADER_BYTES;
use super::names::{self, Certainty, HEADER_TABLE, HeaderMeaning};
use super::{Header, SheetKind, TaxBasis};
use crate::spelling::spelling_key;
use crate::table::Mapping;
use crate::units::Measure;
use base::i18n::Language;
use std::collections::BTreeSet;
use systems::shared::goods::Unit;

/// Whether another column of the same field is better: `Qty (pcs)` than `Qty (kg)`, a net price than a gross one.
fn is_second_choice(sheet: SheetKind, field: &str, header: &Header) -> bool {
    let is_gross = sheet.has_invoices() || field.starts_with("gross") || field == "total";
    header.tax.is_some_and(|tax| (tax == TaxBasis::Gross) != is_gross)
        || (field == "quantity" && header.unit.is_some_and(|unit| !unit.is_single_item()))
        || (field == "price" && header.per.is_some_and(|per| !per.is_single_item()))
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
        let (certainty, meanings) = names::recognise(sheet, header);
        for meaning in meanings.into_iter().filter(|meaning| applies(meaning)) {
            let header = Header::parse(header);
            let grams = meaning.field == "net_kg" && header.unit == Some(Measure::of(Unit::GRM));
            let field = match (sheet, meaning.field, header.tax) {
                (SheetKind::Orders, "price", Some(TaxBasis::Gross)) => "gross_price",
                (SheetKind::Orders, "amount", Some(TaxBasis::Gross)) => "gross_amount",
                (_, field, _) => field,
            };
            let is_second = is_second_choice(sheet, field, &header);
            let order = (certainty == Certainty::Doubtful, is_second, meaning.rank, certainty);
            candidates.push((order, column, if grams { "net_g" } else { field }));
        }
    }
    candidates.sort_unstable();
    let mut mapping = Mapping::default();
    let mut taken = BTreeSet::new();
    for (_, column, field) in candidates {
        if !mapping.columns.contains_key(&headers[column]) && taken.insert(field) {
            mapping.columns.insert(headers[column].clone(), field.to_owned());
        }
    }
    if sheet == SheetKind::Shipments {
        map_short_freight_headers(headers, &mut mapping, &mut taken);
    }
    // Alone, `Qty (ctns)` is an order's quantity, and its price that of a carton.
    if sheet == SheetKind::Orders
        && !taken.contains("quantity")
        && let Some((header, field)) = mapping.columns.iter_mut().find(|(_, field)| *field == "cartons")
        && Header::parse(header).unit.is_some()
    {
        "quantity".clone_into(field);
    }
    // Without an ordered quantity, a column such as `Open qty` may be that, which its values then propose.
    if sheet == SheetKind::Orders && !taken.contains("quantity") && !taken.contains("cartons") {
        mapping.columns.retain(|_, field| !super::is_progress_quantity(field));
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

/// These words are clear only beside certain other columns. As the first column, `Line` numbers the rows.
fn map_short_freight_headers(headers: &[String], mapping: &mut Mapping, taken: &mut BTreeSet<&str>) {
    for (field, words, beside) in [
        (
            "carrier",
            "line|liner|s/line|ssl|Linie|船司",
            "master_bill bill_of_lading booking voyage",
        ),
        ("container_type", "size|sz/tp|Größe|尺寸", "container"),
    ] {
        let is_meant = |header: &&String| {
            !mapping.columns.contains_key(*header)
                && words.split('|').any(|word| word.eq_ignore_ascii_case(header.trim()))
        };
        if let Some(header) = headers.iter().skip(1).find(is_meant)
            && beside.split(' ').any(|other| taken.contains(other))
            && taken.insert(field)
        {
            mapping.columns.insert(header.clone(), field.to_owned());
        }
    }
}

/// The language of these headers; English if it is unclear.
pub fn detect_language(sheet: SheetKind, headers: &[String]) -> Language {
    let meanings: Vec<_> = headers
        .iter()
        .map(|header| names::recognise(sheet, header))
        .filter(|(certainty, _)| *certainty < Certainty::Composed)
        .flat_map(|(_, meanings)| meanings)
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
            (SheetKind::Products, "单价 Unit Price", Some("price")),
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
