//! Judges the columns of a table by their values: what they hold, and how they relate to the rest of their rows.

mod invoice_amounts;
mod invoice_marks;
pub mod keywords;
mod proposals;
mod quantities;
mod running_balance;
#[cfg(test)]
mod tests;

pub use invoice_amounts::is_net_of;
pub use proposals::{KnownValues, lacks_known_values, propose};
pub use running_balance::RunningBalance;

use crate::dates::{self, ParsedDate};
use crate::decimal::Decimal;
use crate::fields::SheetKind;
use crate::table::{Cell, Mapping, Table};
use crate::values::{self, DecimalMark};
use crate::{totals, vocabulary};
use std::cell::OnceCell;
use std::ops::Range;

/// The filled cells that show what a column holds.
const SAMPLE_CELLS: usize = 200;
/// The columns of numbers that are tried in pairs.
const MAX_OPERANDS: usize = 24;

/// A table with its mapping. Rows are given by their positions in the table.
pub struct Columns<'a> {
    kind: SheetKind,
    table: &'a Table,
    mapping: &'a Mapping,
    numbers: Vec<OnceCell<Option<Vec<Decimal>>>>,
}

/// Whether two figures agree but for their signs and rounding.
pub fn is_near(a: Decimal, b: Decimal) -> bool {
    a.abs().abs_diff(b.abs()) <= Decimal::from_minor(2, 2)
}

/// The date in a cell that could not as well be an amount.
fn written_date(cell: &Cell) -> Option<ParsedDate> {
    let is_compact = cell.text.len() == 8 && cell.text.starts_with("20") && !cell.text.contains(['.', ',']);
    let is_number = Decimal::parse(&cell.text.replace(',', ".")).is_ok();
    if (is_number && !is_compact) || !cell.text.contains(char::is_numeric) {
        return None;
    }
    dates::parse_cell(cell)
}

impl<'a> Columns<'a> {
    pub fn new(kind: SheetKind, table: &'a Table, mapping: &'a Mapping) -> Self {
        Self {
            kind,
            table,
            mapping,
            numbers: vec![OnceCell::new(); table.headers.len()],
        }
    }

    /// The numbers of the rows whose reading an unread column may contradict.
    pub(crate) fn conflicts(&self, column: usize) -> Vec<u32> {
        let rows = match self.kind {
            SheetKind::Invoices | SheetKind::SupplierInvoices => {
                self.marked_invoices(column).or_else(|| self.doubtful_amounts(column))
            }
            _ if self.is_unrelated(column) => None,
            SheetKind::Orders => self.doubtful_line_amounts(column),
            SheetKind::Lots | SheetKind::Packing => self.doubtful_quantities(column),
            _ => None,
        };
        rows.into_iter().flatten().map(|row| self.table.rows[row].0).collect()
    }

    pub fn column_of(&self, field: &str) -> Option<usize> {
        let is_mapped = |header: &String| self.mapping.columns.get(header).is_some_and(|mapped| mapped == field);
        self.table.headers.iter().position(is_mapped)
    }

    /// The columns without a field.
    pub fn unread(&self) -> Vec<usize> {
        let headers = &self.table.headers;
        (0..headers.len())
            .filter(|column| !self.mapping.columns.contains_key(&headers[*column]))
            .collect()
    }

    /// The values of a column of numbers, with zero for any other cell.
    pub fn numbers(&self, column: usize) -> Option<&[Decimal]> {
        self.numbers[column]
            .get_or_init(|| self.read_numbers(column))
            .as_deref()
    }

    pub fn numbers_of(&self, field: &str) -> Option<&[Decimal]> {
        self.numbers(self.column_of(field)?)
    }

    /// The unread columns of numbers.
    pub fn operands(&self) -> Vec<(usize, &[Decimal])> {
        let unread = self.unread().into_iter();
        let numeric = unread.filter_map(|column| Some((column, self.numbers(column)?)));
        numeric.take(MAX_OPERANDS).collect()
    }

    fn read_numbers(&self, column: usize) -> Option<Vec<Decimal>> {
        let mut texts = self.sample(column).filter(|cell| !cell.is_numeric);
        let shown = texts.find_map(|cell| values::decimal_mark_of(values::split_unit(&cell.text).0));
        let mark = shown.unwrap_or(match self.table.source.separator {
            Some(';') => DecimalMark::Comma,
            _ => DecimalMark::Dot,
        });
        let is_number = |cell: &Cell| totals::figure(cell, mark).is_some() && written_date(cell).is_none();
        let number = |row: usize| Some(totals::figure(&self.table.rows[row].1.get(column)?, mark)?.value);
        self.holds_mostly(column, is_number)
            .then(|| self.rows().map(|row| number(row).unwrap_or_default()).collect())
    }

    fn rows(&self) -> Range<usize> {
        0..self.table.rows.len()
    }

    /// None if there is no such row.
    fn rows_where(&self, applies: impl Fn(usize) -> bool) -> Option<Vec<usize>> {
        let rows: Vec<usize> = self.rows().filter(|row| applies(*row)).collect();
        (!rows.is_empty()).then_some(rows)
    }

    fn text(&self, row: usize, column: usize) -> &'a str {
        self.table.rows[row].1.text(column)
    }

    /// The text of a field in each row; empty ones if it has no column.
    fn texts_of(&self, field: &str) -> Vec<&'a str> {
        let column = self.column_of(field);
        let text = |row: usize| column.map_or("", |column| self.text(row, column));
        self.rows().map(text).collect()
    }

    /// Whether a column with values or a default gives one of these fields.
    fn has_any(&self, fields: &[&str]) -> bool {
        let is_filled = |column: usize| self.rows().any(|row| !self.text(row, column).is_empty());
        let is_given =
            |field: &&str| self.mapping.defaults.contains_key(*field) || self.column_of(field).is_some_and(is_filled);
        fields.iter().any(is_given)
    }

    fn sample(&self, column: usize) -> impl Iterator<Item = Cell> {
        let cells = self.table.rows.iter().filter_map(move |(_, row)| row.get(column));
        cells
            .filter(|cell| !vocabulary::is_placeholder(&cell.text))
            .take(SAMPLE_CELLS)
    }

    fn holds_only(&self, column: usize, fits: impl Fn(&Cell) -> bool) -> bool {
        self.sample(column).next().is_some() && self.sample(column).all(|cell| fits(&cell))
    }

    fn holds_mostly(&self, column: usize, fits: impl Fn(&Cell) -> bool) -> bool {
        self.sample(column).filter(fits).count() * 2 > self.sample(column).count()
    }

    pub(crate) fn holds_dates(&self, column: usize) -> bool {
        self.holds_mostly(column, |cell| written_date(cell).is_some())
    }

    /// The days from one date of a row to another, for each way in which they can be read.
    fn days_between(&self, row: usize, from: usize, to: usize) -> Vec<i64> {
        let days = |column: usize| {
            let date = self.table.rows[row].1.get(column).and_then(|cell| written_date(&cell));
            date.filter(|date| date.has_year)
                .map(|date| date.days)
                .unwrap_or_default()
        };
        let ends = days(to);
        let starts = days(from).into_iter();
        starts
            .flat_map(|(_, start)| ends.iter().map(move |(_, end)| (*end - start).num_days()))
            .collect()
    }

    /// Whether in no row the date under `later` is before that under `earlier`.
    fn is_in_order(&self, earlier: usize, later: usize) -> bool {
        self.rows().take(SAMPLE_CELLS).all(|row| {
            let longest = self.days_between(row, earlier, later).into_iter().max();
            longest.is_none_or(|days| days >= 0)
        })
    }

    fn is_named(&self, column: usize, class: &'static str) -> bool {
        keywords::is_named(self.kind, class, &self.table.headers[column])
    }

    fn is_word(&self, class: &'static str, text: &str) -> bool {
        keywords::is_word(self.kind, class, text)
    }

    /// Whether its header says that the column is about something else.
    fn is_unrelated(&self, column: usize) -> bool {
        ["harmless", "unrelated", "books"]
            .into_iter()
            .any(|class| self.is_named(column, class))
    }

    /// Accounts, postcodes and other codes are digits of one length, without a sign or mark, and rarely all round.
    fn holds_codes(&self, column: usize) -> bool {
        let length = self.sample(column).next().map_or(0, |cell| cell.text.len());
        let is_code = |cell: &Cell| cell.text.len() == length && cell.text.bytes().all(|byte| byte.is_ascii_digit());
        let is_full = self.rows().all(|row| !self.text(row, column).is_empty());
        length > 3
            && self.holds_only(column, is_code)
            && (is_full || !self.holds_only(column, |cell| cell.text.ends_with('0')))
    }
}
