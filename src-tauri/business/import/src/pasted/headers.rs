//! Finds the header row of pasted lines and reads it as that of an imported order. A column's *role* is what it holds
//! for a line, such as the quantity.

use super::figure::Figure;
use crate::files::products::similar::is_like_code;
use formats::columns::keywords::is_named;
use formats::fields::{Header, SheetKind};
use formats::table::Cell;
use goods::supply_chain::products::catalog::Catalog;
use trade::orders::types::LineColumn::{
    self, Amount, Cartons, CustomerArticle, Discount, Ignored, Name, Number, PerCarton, Price, Quantity, Unit,
};

const SHEET: SheetKind = SheetKind::Orders;
/// Leading rows searched for the header.
const SEARCHED_ROWS: usize = 40;
/// The fields of an order that lines have. The first of a role says how its header is read.
const FIELDS: [(&str, LineColumn); 15] = [
    ("product", Number),
    ("name", Name),
    ("customer_article", CustomerArticle),
    ("quantity", Quantity),
    ("unit", Unit),
    ("cartons", Cartons),
    ("per_carton", PerCarton),
    ("price", Price),
    ("gross_price", Price),
    ("list_price", Price),
    ("amount", Amount),
    ("gross_amount", Amount),
    ("total", Amount),
    ("discount", Discount),
    ("discount_amount", Discount),
];

/// Classes of `assets/import/columns.tsv`. The first that a header has decides: `total quantity` is no amount.
const WORD_CLASSES: [(&str, LineColumn); 9] = [
    ("line-other", Ignored),
    ("line-discount", Discount),
    ("line-quantity", Quantity),
    ("line-amount", Amount),
    ("line-price", Price),
    ("line-pieces", Quantity),
    ("line-unit", Unit),
    ("line-name", Name),
    ("line-product", Number),
];

fn role_of(field: &str) -> Option<LineColumn> {
    FIELDS.iter().find(|(name, _)| *name == field).map(|(_, role)| *role)
}

/// Whether a column says how much one price is for.
pub(super) fn is_price_unit(header: &str) -> bool {
    SHEET.fields_of(header).contains(&"price_unit")
}

/// The role of a header that no field of an order has. Lines are also pasted into purchases and price lists, where
/// `Purchase price` and `Min. qty` are the columns that count.
fn wider_role(text: &str) -> LineColumn {
    let header = Header::parse(text);
    let counts_packages = ["carton", "package", "pallet", "per"]
        .into_iter()
        .any(|concept| header.mentions(concept));
    let class = WORD_CLASSES.into_iter().find(|(class, _)| is_named(SHEET, class, text));
    match class.map_or(Ignored, |(_, role)| role) {
        // A price per package is still a price.
        Ignored if (counts_packages || header.per.is_some()) && header.mentions("price") => Price,
        // The header names the quantity's unit of measure.
        Quantity if header.mentions("uom") && !header.mentions("qty") => Unit,
        // It counts packages or their contents, not the line's goods.
        Quantity if counts_packages || header.per.is_some() => Ignored,
        role => role,
    }
}

/// Whether a header is left to [`wider_role`]. Pasted lines have no order number and no delivered quantity, so such a
/// header means something else: `Nummer` is the product's number.
fn is_unlisted(text: &str) -> bool {
    SHEET
        .fields_of(text)
        .into_iter()
        .all(|field| matches!(field, "number" | "reference") || formats::fields::is_progress_quantity(field))
}

/// The role of each column of a header row. Several may hold product numbers; any other role goes to its first column.
pub(super) fn roles(row: &[Cell]) -> Vec<LineColumn> {
    let texts: Vec<String> = row.iter().map(|cell| cell.text.clone()).collect();
    let mapping = SHEET.guess_mapping(&texts);
    let mut roles: Vec<LineColumn> = Vec::new();
    for text in &texts {
        let fields = SHEET.fields_of(text);
        // An import takes a column of names for the product if it has no other, but here names have a role of their
        // own.
        let role = match mapping.columns.get(text).map(String::as_str) {
            _ if fields.contains(&"product") => Some(Number),
            Some("product") if fields.contains(&"name") => Some(Name),
            field => field.and_then(role_of),
        };
        let role = role.filter(|role| *role == Number || !roles.contains(role));
        roles.push(role.unwrap_or(Ignored));
    }
    for (column, text) in texts.iter().enumerate().filter(|(_, text)| is_unlisted(text)) {
        let role = wider_role(text);
        // A quantity beside cartons is left to `add_quantity_beside_cartons`.
        let is_taken = roles.contains(&role) || (role == Quantity && roles.contains(&Cartons));
        if roles[column] == Ignored && (role == Number || !is_taken) {
            roles[column] = role;
        }
    }
    roles
}

/// Beside a column of cartons, a loosely named quantity may be the content of one carton. It is taken for the line's
/// quantity only if it is never less than the number of cartons.
pub(super) fn add_quantity_beside_cartons(roles: &mut [LineColumn], header: &[Cell], rows: &[&[Cell]]) {
    let Some(cartons) = roles.iter().position(|role| *role == Cartons) else {
        return;
    };
    let whole = |row: &[Cell], column: usize| {
        let number = Figure::parse(row.get(column)?)?.value(None, true)?;
        Some(number.digits / 10_i64.pow(number.scale.into()))
    };
    for (column, cell) in header.iter().enumerate() {
        let is_open = roles[column] == Ignored && !roles.contains(&Quantity);
        let is_quantity = is_unlisted(&cell.text) && wider_role(&cell.text) == Quantity;
        if is_open && is_quantity && rows.iter().all(|row| whole(row, column) >= whole(row, cartons)) {
            roles[column] = Quantity;
        }
    }
}

/// A header with the parts that its role uses. `unknown` is empty unless an import would ask about it.
pub(super) fn parse(text: &str, role: LineColumn) -> Header {
    let field = FIELDS.iter().find(|(_, other)| *other == role);
    let Some(field) = field.and_then(|(name, _)| SHEET.public_field(name)) else {
        return Header::parse(text);
    };
    let (mut header, is_understood) = Header::of_field(SHEET, field, text);
    header.unknown = if is_understood {
        Vec::new()
    } else {
        vec![text.to_owned()]
    };
    header
}

fn is_figure(cell: &Cell) -> bool {
    Figure::parse(cell).is_some()
}

/// Whether a row names a column of goods and one of figures.
fn names_lines(row: &[Cell]) -> bool {
    if row.len() < 2 || row.iter().any(is_figure) {
        return false;
    }
    let roles = roles(row);
    let has = |wanted: [LineColumn; 3]| wanted.iter().any(|role| roles.contains(role));
    has([Number, Name, CustomerArticle]) && has([Quantity, Cartons, Price])
}

/// Whether a row looks like a header: it has words but no data, and some word stands above a figure of `next`.
fn heads(row: &[Cell], next: &[Cell], catalog: &Catalog<'_>) -> bool {
    let is_word = |cell: &Cell| cell.text.contains(char::is_alphabetic);
    let is_data = |cell: &Cell| {
        let is_known = catalog.by_code(&cell.text).is_some() || catalog.is_name(&cell.text);
        is_known || is_figure(cell) || (is_like_code(&cell.text) && !cell.text.contains(['/', '(']))
    };
    row.iter().filter(|cell| is_word(cell)).count() > 1
        && !row.iter().any(is_data)
        && row
            .iter()
            .zip(next)
            .any(|(above, below)| is_word(above) && is_figure(below))
}

/// The position of the header row, even if none of its words is known.
pub(super) fn find(rows: &[Vec<Cell>], catalog: &Catalog<'_>) -> Option<usize> {
    let rows = &rows[..rows.len().min(SEARCHED_ROWS)];
    rows.iter().position(|row| names_lines(row)).or_else(|| {
        let first = rows.iter().position(|row| row.len() > 1 && row.iter().any(is_figure))?;
        rows[..first].iter().rposition(|row| heads(row, &rows[first], catalog))
    })
}
