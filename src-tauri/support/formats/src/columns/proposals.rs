//! Finds columns by their values: those without which a sheet would be refused, and those whose cells can be nothing
//! else. Where two columns fit a field, neither is proposed.

use super::{Columns, SAMPLE_CELLS, is_net_of};
use crate::decimal::Decimal;
use crate::fields::{CellType, SheetKind};
use crate::spelling::spelling_key;
use crate::table::{Cell, Mapping, Table};
use crate::{currencies, incoterms, vocabulary};
use std::collections::BTreeSet;
use systems::parties::records::Role;
use systems::shared::codes::{ContainerNumber, Gtin};

/// The spelling keys of what the firm has stored.
#[derive(Default)]
pub struct KnownValues {
    /// The names of its partners.
    pub partners: BTreeSet<String>,
    /// The numbers and GTINs of its products.
    pub products: BTreeSet<String>,
}

/// The fields that are looked for, in this order, each with those that make it unnecessary. No quantity is among
/// them, since figures do not show whether they count pieces or cartons.
const fn wanted(kind: SheetKind) -> &'static [&'static str] {
    match kind {
        SheetKind::Invoices | SheetKind::SupplierInvoices => &[
            "customer customer_number",
            "supplier supplier_number",
            "currency",
            "date",
            "due_date payment_terms",
            "amount balance foreign_amount foreign_balance",
            "credited",
            "number",
        ],
        SheetKind::Orders => &[
            "customer customer_number supplier supplier_number",
            "product name customer_article",
            "currency",
            "incoterm",
        ],
        SheetKind::Lots => &["product name", "number"],
        SheetKind::Packing => &["product name", "container"],
        SheetKind::Shipments => &["container", "consignee", "consignor"],
        SheetKind::Products => &["gtin"],
        SheetKind::Partners => &["name name.en name.zh name.de last_name number", "email"],
        SheetKind::Events => &[],
    }
}

/// The first of these fields, if the sheet can have it and the mapping has none of them.
fn missing(kind: SheetKind, mapping: &Mapping, fields: &'static str) -> Option<&'static str> {
    let mut given = mapping.columns.values().chain(mapping.defaults.keys());
    let is_given = given.any(|given| fields.split(' ').any(|field| field == given));
    fields
        .split(' ')
        .next()
        .filter(|field| !is_given && kind.public_field(field).is_some())
}

fn is_firm(field: &str) -> bool {
    matches!(field, "customer" | "supplier" | "consignee" | "consignor" | "name")
}

/// Whether [`propose`] would use the firm's partners or products.
pub fn lacks_known_values(kind: SheetKind, mapping: &Mapping) -> bool {
    let mut fields = wanted(kind).iter().filter_map(|fields| missing(kind, mapping, fields));
    fields.any(|field| is_firm(field) || field == "product")
}

/// Completes and corrects a mapping that was guessed from the headers. A header that `is_decided` gets no field.
pub fn propose(
    kind: SheetKind,
    table: &Table,
    mapping: &mut Mapping,
    known: &KnownValues,
    is_decided: &dyn Fn(&str) -> bool,
) {
    if kind.has_invoices() {
        prefer_invoice_currency(kind, table, mapping, is_decided);
        correct_invoice_columns(kind, table, mapping);
    }
    for fields in wanted(kind) {
        let Some(field) = missing(kind, mapping, fields) else {
            continue;
        };
        let columns = Columns::new(kind, table, mapping);
        let mut fitting = columns.unread();
        fitting.retain(|column| !is_decided(&table.headers[*column]) && columns.fits(*column, field, known));
        if let Some(column) = columns.choose(field, &fitting) {
            mapping.columns.insert(table.headers[column].clone(), field.to_owned());
        }
    }
}

/// Takes the amounts in the invoices' currencies for those of the books: all of them or none, so that they never mix.
fn prefer_invoice_currency(kind: SheetKind, table: &Table, mapping: &mut Mapping, is_decided: &dyn Fn(&str) -> bool) {
    let columns = Columns::new(kind, table, mapping);
    let mut replacements = Vec::new();
    for field in kind.fields().iter().filter(|field| field.cell_type == CellType::Money) {
        let Some(read) = columns
            .column_of(field.name)
            .filter(|read| !columns.is_named(*read, "foreign"))
        else {
            continue;
        };
        let is_twin = |other: &usize| {
            let header = table.headers[*other].as_str();
            let both = columns.numbers(read).zip(columns.numbers(*other));
            // Some programs leave it empty for invoices in the currency of the books.
            let is_filled = both.is_some_and(|(booked, own)| {
                columns
                    .rows()
                    .all(|row| booked[row] == Decimal::ZERO || own[row] != Decimal::ZERO)
            });
            is_filled
                && columns.is_named(*other, "foreign")
                && kind.fields_of(header).contains(&field.name)
                && !is_decided(header)
        };
        match columns.unread().into_iter().find(is_twin) {
            Some(twin) if columns.is_named(read, "books") && columns.has_any(&["currency"]) => {
                replacements.push((read, twin, field.name))
            }
            _ => return,
        }
    }
    for (read, twin, field) in replacements {
        mapping.columns.remove(&table.headers[read]);
        mapping.columns.insert(table.headers[twin].clone(), field.to_owned());
    }
}

/// `Paid` may head days or ticks, `Due` amounts, and `Balance` a running total.
fn correct_invoice_columns(kind: SheetKind, table: &Table, mapping: &mut Mapping) {
    let columns = Columns::new(kind, table, mapping);
    let marks = columns
        .column_of("paid")
        .filter(|column| columns.holds_flags(*column) || columns.holds_dates(*column));
    let has_cents = |cell: &Cell| {
        cell.text
            .rsplit_once(['.', ','])
            .is_some_and(|(_, cents)| cents.len() == 2)
    };
    let amounts = columns.column_of("due_date").filter(|column| {
        columns.numbers(*column).is_some()
            && columns.holds_mostly(*column, |cell| {
                has_cents(cell) && crate::dates::parse_cell(cell).is_none()
            })
    });
    for (column, field) in [(marks, "paid_on"), (amounts, "balance")] {
        if let Some((column, field)) = column.zip(missing(kind, mapping, field)) {
            mapping.columns.insert(table.headers[column].clone(), field.to_owned());
        }
    }
    let running = Columns::new(kind, table, mapping).running_balance();
    if let Some(running) = running.filter(|running| running.has_signs) {
        running.correct(table, mapping);
    }
}

impl Columns<'_> {
    fn fits(&self, column: usize, field: &str, known: &KnownValues) -> bool {
        let only = |fits: &dyn Fn(&str) -> bool| self.holds_only(column, |cell| fits(&cell.text));
        match field {
            "credited" => self.numbers(column).is_some_and(|own| self.closes_balance(own)),
            _ if ["harmless", "books", "other"]
                .into_iter()
                .any(|class| self.is_named(column, class)) =>
            {
                false
            }
            // Short numbers count the lines.
            "product" => self.holds_mostly(column, |cell| {
                cell.text.len() > 2 && known.products.contains(&spelling_key(&cell.text))
            }),
            "container" => only(&|text| ContainerNumber::parse(text).is_ok()),
            "gtin" => only(&|text| text.len() == 13 && Gtin::parse(text).is_ok()) && self.is_distinct(column, 3),
            "email" => {
                only(&|text| text.contains('@') && text.contains('.') && !text.contains(' '))
                    && self.is_distinct(column, 2)
            }
            "currency" => only(&|text| text.len() > 2 && currencies::parse(text).is_some()) && !self.names_currency(),
            "incoterm" => only(&|text| incoterms::parse_with_place(text).is_some()),
            "number" => {
                only(&|text| {
                    text.contains(char::is_numeric) && text.contains(char::is_alphabetic) && !text.contains(' ')
                }) && !self.holds_dates(column)
                    && self.is_distinct(column, 2)
            }
            _ if is_firm(field) => self.holds_firms(column, field, known),
            _ if self.is_unrelated(column) || self.is_named(column, "payment") || !self.is_complete(column) => false,
            "date" => {
                self.holds_dates(column)
                    && self
                        .column_of("due_date")
                        .is_none_or(|due| self.is_in_order(column, due))
            }
            "due_date" => self.holds_due_dates(column),
            _ => self.numbers(column).is_some() && !self.counts_lines(column) && !self.holds_codes(column),
        }
    }

    /// The only column that fits; the earlier of two dates; or the amount of which the others are the net and the tax.
    fn choose(&self, field: &str, fitting: &[usize]) -> Option<usize> {
        let prevails = |column: usize, other: usize| match (field, self.numbers(column), self.numbers(other)) {
            ("date", ..) => fitting.len() == 2 && self.is_in_order(column, other) && !self.has_any(&["due_date"]),
            ("amount", Some(gross), Some(part)) => self
                .rows()
                .all(|row| is_net_of(part[row], gross[row]) || is_net_of(gross[row] - part[row], gross[row])),
            _ => false,
        };
        let is_best = |column: &usize| fitting.iter().all(|other| other == column || prevails(*column, *other));
        fitting.iter().copied().find(is_best)
    }

    fn holds_firms(&self, column: usize, field: &str, known: &KnownValues) -> bool {
        let is_name = |cell: &Cell| {
            known.partners.contains(&spelling_key(&cell.text))
                || !vocabulary::countries_of_legal_form(&cell.text).is_empty()
                || cell.text.ends_with("公司")
                || spelling_key(&cell.text).ends_with("ltd")
        };
        let lists_suppliers = |other: usize| {
            self.is_named(other, "payable")
                || self.holds_only(other, |cell| {
                    vocabulary::parse_role(&cell.text) == Some(Role::Manufacturer)
                })
        };
        // A name does not say on which side its firm is.
        let is_side_clear = match field {
            "customer" => !(0..self.table.headers.len()).any(lists_suppliers),
            "consignee" | "consignor" => self.has_any(&["consignee", "consignor"]),
            _ => true,
        };
        is_side_clear && self.holds_mostly(column, is_name)
    }

    /// Due dates follow by usual terms, which days of payment or delivery rarely all do.
    fn holds_due_dates(&self, column: usize) -> bool {
        let Some(issued) = self.column_of("date") else {
            return false;
        };
        let is_term = |days: &i64| (7..=180).contains(days) && (days % 15 == 0 || [7, 10, 14].contains(days));
        let dated = self.rows().filter(|row| !self.text(*row, column).is_empty());
        let dated: Vec<usize> = dated.take(SAMPLE_CELLS).collect();
        dated.len() > 1
            && dated
                .iter()
                .all(|row| self.days_between(*row, issued, column).iter().any(is_term))
    }

    /// Whether a header that is read names a currency.
    fn names_currency(&self) -> bool {
        self.mapping
            .columns
            .keys()
            .any(|header| currencies::Currency::in_header(header).is_some())
    }

    /// Whether it is filled in each row that has a number.
    fn is_complete(&self, column: usize) -> bool {
        let numbers = self.texts_of("number");
        self.rows()
            .all(|row| numbers[row].is_empty() || !self.text(row, column).is_empty())
    }

    fn counts_lines(&self, column: usize) -> bool {
        self.sample(column)
            .zip(1_u32..)
            .all(|(cell, line)| cell.text == line.to_string())
    }

    fn is_distinct(&self, column: usize, at_least: usize) -> bool {
        let texts: BTreeSet<String> = self.sample(column).map(|cell| cell.text).collect();
        texts.len() >= at_least && texts.len() == self.sample(column).count()
    }
}
