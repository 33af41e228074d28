//! Finds out what the columns of pasted lines hold, from their values.

use super::figure::{Figure, is_product_of};
use crate::files::products::similar::is_like_code;
use formats::fields::SheetKind;
use formats::table::Cell;
use formats::units::Measure;
use goods::supply_chain::products::catalog::Catalog;
use trade::orders::types::LineColumn::{self, Amount, Ignored, Name, Number, Price, Quantity, Unit};

/// Rows from whose values the columns are inferred.
const SAMPLE_ROWS: usize = 50;
/// Numeric columns among which quantity, price and amount are looked for.
const MAX_NUMERIC_COLUMNS: usize = 8;

/// Whether a column counts 1, 2, 3 or 10, 20, 30.
fn is_position(rows: &[&[Cell]], column: usize) -> bool {
    let cells = rows.iter().filter_map(|row| row.get(column));
    let numbers = cells.filter_map(|cell| cell.text.trim_end_matches('.').parse::<usize>().ok());
    let numbers: Vec<usize> = numbers.collect();
    let counts_by = |step: usize| (1..).zip(&numbers).all(|(place, number)| *number == place * step);
    numbers.len() * 2 > rows.len() && (counts_by(1) || counts_by(10))
}

/// Finds the column of products by its values, if no header names it. Figures are never guessed like this, since they
/// may count cartons.
pub(super) fn complete(roles: &mut [LineColumn], rows: &[&[Cell]], catalog: &Catalog<'_>) {
    // `Item` heads the positions as often as the article numbers.
    if roles.first() == Some(&Number) && is_position(rows, 0) {
        roles[0] = Ignored;
    }
    if roles.contains(&Number) {
        return;
    }
    let is_named = roles.contains(&Name) || roles.contains(&LineColumn::CustomerArticle);
    for (column, (role, found)) in roles.iter_mut().zip(from_values(rows, catalog, false)).enumerate() {
        let mut cells = rows.iter().filter_map(|row| row.get(column));
        // If a header already names the goods, only a column with our own article numbers is added.
        let is_wanted = !is_named || (found == Number && cells.any(|cell| catalog.by_code(&cell.text).is_some()));
        if *role == Ignored && matches!(found, Number | Name) && is_wanted {
            *role = found;
        }
    }
}

/// The headers that mean nothing to an order and stand above figures.
pub(super) fn unread(columns: &[(String, LineColumn)], rows: &[&[Cell]]) -> Vec<String> {
    let unread = columns.iter().enumerate().filter(|(column, (header, role))| {
        let mut cells = rows.iter().filter_map(|row| row.get(*column));
        *role == Ignored
            && SheetKind::Orders
                .fields_of(header)
                .into_iter()
                .all(formats::fields::is_progress_quantity)
            && !(*column == 0 && is_position(rows, 0))
            && cells.any(|cell| Figure::parse(cell).is_some())
    });
    unread.map(|(_, (header, _))| header.clone()).collect()
}

/// Infers the columns of rows without a header: article number, unit and name by their cells, and then quantity, price
/// and amount by their order and arithmetic.
pub(super) fn from_values(rows: &[&[Cell]], catalog: &Catalog<'_>, is_price_list: bool) -> Vec<LineColumn> {
    let rows = &rows[..rows.len().min(SAMPLE_ROWS)];
    let width = rows.iter().map(|row| row.len()).max().unwrap_or_default();
    let count = |column: usize, test: &dyn Fn(&Cell) -> bool| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        cells.filter(|cell| !cell.text.is_empty() && test(cell)).count()
    };
    let mostly = |column: usize, test: &dyn Fn(&Cell) -> bool| count(column, test) * 2 > count(column, &|_| true);
    let is_figure = |cell: &Cell| Figure::parse(cell).is_some();
    let first = usize::from(width > 2 && is_position(rows, 0));
    let mut roles = vec![Ignored; width];
    let mut figures = Vec::new();
    let mut texts = Vec::new();
    for (column, role) in roles.iter_mut().enumerate().skip(first) {
        let is_code = |cell: &Cell| catalog.by_code(&cell.text).is_some();
        let is_gtin = |cell: &Cell| cell.text.len() >= 12 && cell.text.bytes().all(|byte| byte.is_ascii_digit());
        // A quantity may equal a numeric article number, so such a column must come before the other numbers.
        let may_be_code = figures.is_empty() || !mostly(column, &is_figure);
        if (may_be_code && mostly(column, &is_code)) || mostly(column, &is_gtin) {
            *role = Number;
        } else if mostly(column, &is_figure) {
            figures.push(column);
        } else if mostly(column, &|cell| {
            Measure::parse(&cell.text).is_some_and(Measure::counts_goods) && !cell.text.starts_with(char::is_numeric)
        }) {
            *role = Unit;
        } else if count(column, &|_| true) > 0 {
            texts.push(column);
        }
    }
    if !roles.contains(&Number) {
        let code = texts
            .iter()
            .position(|column| mostly(*column, &|cell| is_like_code(&cell.text)));
        // Numbers come first, and enough others remain for a quantity and, beside a name, a price.
        let leads = figures.len() > 1 && figures[0] == first && (texts.is_empty() || figures.len() > 2);
        match code {
            Some(place) => roles[texts.remove(place)] = Number,
            // A leading column of numbers that is not the quantity holds article numbers.
            None if leads && find_product(rows, &figures).is_none_or(|[quantity, ..]| quantity != first) => {
                roles[figures.remove(0)] = Number;
            }
            None => {}
        }
    }
    let known_names = |column: &&usize| count(**column, &|cell| catalog.is_name(&cell.text));
    // Reversed, so that the leftmost column wins a tie.
    if let Some(column) = texts.iter().rev().max_by_key(known_names) {
        roles[*column] = Name;
    }
    let is_money = |column: usize| {
        mostly(column, &|cell| {
            Figure::parse(cell).is_some_and(|figure| figure.currency.is_some())
        })
    };
    let mut figures = find_product(rows, &figures).map_or(figures, Vec::from);
    figures.truncate(3);
    // Quantities come first, unless the first numbers have a currency and the next have none.
    if figures.len() > 1 && is_money(figures[0]) && !is_money(figures[1]) {
        figures.swap(0, 1);
    }
    let starts_with_price = figures.first().is_some_and(|column| is_money(*column) || is_price_list);
    // A lone figure is the price if it has a currency or stands in a price list.
    let skipped = usize::from(starts_with_price && figures.len() == 1);
    for (column, role) in figures
        .into_iter()
        .zip([Quantity, Price, Amount].into_iter().skip(skipped))
    {
        roles[column] = role;
    }
    roles
}

/// Three columns of which, in most rows, the last is the product of the others.
fn find_product(rows: &[&[Cell]], figures: &[usize]) -> Option<[usize; 3]> {
    let figures = &figures[..figures.len().min(MAX_NUMERIC_COLUMNS)];
    let multiplies = |row: &[Cell], columns: [usize; 3]| {
        let [Some(a), Some(b), Some(c)] = columns.map(|column| row.get(column).and_then(Figure::parse)) else {
            return false;
        };
        let mut first = a.readings();
        first.any(|a| b.readings().any(|b| c.readings().any(|c| is_product_of(a, b, c))))
    };
    for (i, a) in figures.iter().enumerate() {
        for (j, b) in figures.iter().enumerate().skip(i + 1) {
            for c in &figures[j + 1..] {
                if rows.iter().filter(|row| multiplies(row, [*a, *b, *c])).count() * 2 > rows.len() {
                    return Some([*a, *b, *c]);
                }
            }
        }
    }
    None
}
