//! Which rows of a sheet form one document? Rows with the same number do, with these exceptions:
//!
//! - Partners without a number are grouped by name, unless their other details show that they are different firms.
//! - A customer and a supplier may share a number, since each role has its own number series.
//! - Lots of different products may share a number. Rows without a lot number form one lot for each product.
//! - In orders and packing lists, a row without a number continues the document above it.

use crate::files::documents::context::Context;
use crate::files::invoices::grouping;
use crate::files::rows::firm_cells::IMPLIED_ROLE;
use crate::files::rows::group::{RowGroup, country_key};
use crate::files::rows::likeness::{Likeness, Particulars};
use crate::files::rows::parser::RowParser;
use formats::fields::SheetKind;
use formats::spelling::spelling_key;
use formats::vocabulary;
use membership::parties::numbers::NumberSeries;
use std::collections::BTreeMap;

const PARTNER_NAMES: [&str; 4] = ["name", "name.en", "name.zh", "name.de"];

/// The index of the group for a partner's row without a number. The row joins the most alike of the groups with its
/// name (the last, in a tie). If none can be the same firm, it begins a new group with the index `next`.
fn place_among(namesakes: &mut Vec<(usize, Particulars)>, stated: Particulars, next: usize) -> usize {
    let rated = namesakes.iter_mut().map(|group| (group.1.likeness(&stated), group));
    let possible = rated.filter(|(likeness, _)| *likeness >= Likeness::Possible);
    if let Some((_, (place, known))) = possible.max_by_key(|(likeness, _)| *likeness) {
        known.append(stated);
        return *place;
    }
    namesakes.push((next, stated));
    next
}

/// Notes each customer name that occurs with several numbers or countries, and so stands for several firms.
fn note_namesakes(context: &mut Context<'_>, rows: &[RowParser<'_>]) {
    let mut first = BTreeMap::new();
    for row in rows {
        let Some(name) = row.text("customer") else { continue };
        let country = row.given_text("customer_country").map(|text| country_key(&text));
        for (field, value) in [
            ("customer_number", row.given_text("customer_number")),
            ("customer_country", country),
        ] {
            let Some(value) = value else { continue };
            let key = (field, spelling_key(&name));
            let first_value = first.entry(key.clone()).or_insert_with(|| value.clone());
            if *first_value != value {
                context.namesakes.insert(key);
            }
        }
    }
}

/// Whether two rows with the same partner number are different firms: their number series and their names both differ.
fn is_of_other_series(first: &RowParser<'_>, later: &RowParser<'_>) -> bool {
    let series = |row: &RowParser<'_>| {
        let role = row.given_text("role").or_else(|| row.text(IMPLIED_ROLE))?;
        vocabulary::parse_role(&role).map(NumberSeries::of)
    };
    let name = |row: &RowParser<'_>| PARTNER_NAMES.iter().find_map(|field| row.text(field));
    let differ_in_series = series(first)
        .zip(series(later))
        .is_some_and(|(one, other)| one != other);
    let names = name(first).zip(name(later));
    differ_in_series && names.is_some_and(|(one, other)| spelling_key(&one) != spelling_key(&other))
}

/// The number or name that identifies the document of a row.
fn document_id(sheet: SheetKind, row: &RowParser<'_>) -> Option<String> {
    let fields: &[&str] = match sheet {
        SheetKind::Partners => &["number", "name", "name.en", "name.zh", "name.de"],
        SheetKind::Packing => &["shipment", "order"],
        _ => &["number"],
    };
    fields.iter().find_map(|field| row.text(field))
}

/// Checks a row without a number that continues the order or packing list in `above`.
fn check_continuation(context: &mut Context<'_>, row: &mut RowParser<'_>, above: Option<&RowGroup<'_>>) {
    let firm = ["customer", "supplier"]
        .into_iter()
        .find(|field| context.header(field).is_some());
    if context.header("number").is_some() && firm.is_some_and(|field| row.cell(field).is_some()) {
        // A row that names a firm may as well begin another order. Its error refuses the order above too.
        row.add_error("number", "", "import.missing");
    } else if above.is_some_and(|group| !group.id.is_empty()) {
        context.note("import.rows-continued", row.line.to_string());
    }
}

/// The groups, in the order of their first rows.
pub(super) fn group_rows<'a>(
    context: &mut Context<'_>,
    sheet: SheetKind,
    rows: Vec<RowParser<'a>>,
) -> Vec<RowGroup<'a>> {
    let mut groups = Vec::<RowGroup<'a>>::new();
    // Indexes into `groups`, where `groups.len()` begins a new group. A line break separates the parts of a key.
    let mut places = BTreeMap::new();
    let mut previous = None;
    let mut by_name = BTreeMap::<String, Vec<_>>::new();
    note_namesakes(context, &rows);
    if sheet.has_invoices() {
        return grouping::group(context, rows);
    }
    for mut row in rows {
        row.remove_unreadable();
        let id = document_id(sheet, &row);
        let place = match (&id, previous) {
            // A partner without a number: by name, unless the details show another firm.
            (Some(name), _) if sheet == SheetKind::Partners && row.cell("number").is_none() => {
                let namesakes = by_name.entry(spelling_key(name)).or_default();
                let place = place_among(namesakes, Particulars::of_row(&row, name), groups.len());
                if namesakes.len() > 1 {
                    context.namesakes.insert(("name", spelling_key(name)));
                }
                place
            }
            // A partner with a number. The second key is for the firm that has this number in the other series.
            (Some(number), _) if sheet == SheetKind::Partners => {
                let first = *places.entry(number.clone()).or_insert(groups.len());
                let is_apart = |group: &RowGroup<'a>| is_of_other_series(&group.rows[0], &row);
                if groups.get(first).is_some_and(is_apart) {
                    *places.entry(format!("{number}\n")).or_insert(groups.len())
                } else {
                    first
                }
            }
            // A lot: by number and product. The bare number leads to its first lot, and so reveals a shared number.
            (Some(number), _) if sheet == SheetKind::Lots => {
                let product = row.text("product").or_else(|| row.text("name")).unwrap_or_default();
                let place = *places.entry(format!("{number}\n{product}")).or_insert(groups.len());
                if *places.entry(number.clone()).or_insert(place) != place {
                    context.namesakes.insert(("number", number.clone()));
                }
                place
            }
            (None, _) if sheet == SheetKind::Lots => {
                let product = row.text("product").or_else(|| row.text("name")).unwrap_or_default();
                *places.entry(format!("\n{product}")).or_insert(groups.len())
            }
            (Some(id), _) => *places.entry(id.clone()).or_insert(groups.len()),
            (None, Some(previous)) if matches!(sheet, SheetKind::Orders | SheetKind::Packing) => {
                check_continuation(context, &mut row, groups.get(previous));
                previous
            }
            // Nothing ties the row to another, so it stands alone.
            (None, _) => groups.len(),
        };
        previous = Some(place);
        match groups.get_mut(place) {
            Some(group) => group.rows.push(row),
            None => groups.push(RowGroup {
                id: id.unwrap_or_default(),
                rows: vec![row],
            }),
        }
    }
    groups
}
