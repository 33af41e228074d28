//! Builds a ruled table column by column, leaving out the columns that no row fills.

use super::selling_unit::PrintedQuantity;
use crate::wording::Languages;
use print::page::{Cell, Column, Section, Style, fitted_column, left_column};
use workspace::query::plan_fields::Measures;

/// The column that takes the width that the others leave.
pub const WIDE: Column = left_column(1.0);
pub const TEXT: Column = fitted_column(false);
pub const NUMBER: Column = fitted_column(true);

/// A table with a row for each item.
pub struct Table<'a, T> {
    languages: Languages,
    items: &'a [T],
    columns: Vec<(Column, String)>,
    rows: Vec<Vec<Cell>>,
    totals: Vec<Cell>,
}

pub fn text(text: impl Into<String>) -> Cell {
    Cell::new(Style::Compact, text)
}

pub(super) fn strong(mut cell: Cell) -> Cell {
    for (style, _) in &mut cell.lines {
        *style = Style::CompactStrong;
    }
    cell
}

impl<'a, T> Table<'a, T> {
    pub fn new(languages: Languages, items: &'a [T]) -> Self {
        Self {
            languages,
            items,
            columns: Vec::new(),
            rows: vec![Vec::new(); items.len()],
            totals: Vec::new(),
        }
    }

    /// Adds a column under the message `code` and an optional unit, with its total.
    pub fn add(&mut self, column: Column, [code, unit]: [&str; 2], cell: impl FnMut(&T) -> Cell, total: Cell) {
        let cells: Vec<Cell> = self.items.iter().map(cell).collect();
        if cells.iter().all(Cell::is_empty) && total.is_empty() {
            return;
        }
        let heading = format!("{}\n{unit}", self.languages.stacked(code));
        self.columns.push((column, heading.trim_end().to_owned()));
        self.totals.push(strong(total));
        for (row, cell) in self.rows.iter_mut().zip(cells) {
            row.push(cell);
        }
    }

    /// Adds a column without a total.
    pub fn add_plain(&mut self, column: Column, code: &str, cell: impl FnMut(&T) -> Cell) {
        self.add(column, [code, ""], cell, Cell::default());
    }

    /// Makes the column under the message `code` the first.
    pub fn move_to_front(&mut self, code: &str) {
        let heading = self.languages.stacked(code);
        if let Some(at) = self.columns.iter().position(|(_, name)| *name == heading) {
            self.columns[..=at].rotate_right(1);
            for row in self.rows.iter_mut().chain([&mut self.totals]) {
                row[..=at].rotate_right(1);
            }
        }
    }

    /// Adds the numbers of the rows.
    pub fn add_positions(&mut self) {
        let languages = self.languages;
        let mut position = 0_u32;
        self.add_plain(NUMBER, "no", |_| {
            position += 1;
            languages.number(position, 0)
        });
    }

    /// Adds the quantity and its unit, with a total if there is only one unit.
    pub(super) fn add_quantities(&mut self, quantity: impl Fn(&T) -> PrintedQuantity) {
        let languages = self.languages;
        let all: Vec<PrintedQuantity> = self.items.iter().map(&quantity).collect();
        let unit = all.first().map(|first| first.unit.as_str());
        let unit = unit.filter(|unit| all.iter().all(|row| row.unit == *unit));
        let sum: i128 = all.iter().map(|row| i128::from(row.millionths)).sum();
        let total = unit.map(|_| languages.quantity(sum)).unwrap_or_default();
        let number = |item: &T| languages.quantity(quantity(item).millionths);
        self.add(NUMBER, ["quantity", ""], number, total);
        let name = |item: &T| text(quantity(item).unit);
        self.add(TEXT, ["unit", ""], name, text(unit.unwrap_or_default()));
    }

    /// Adds a mass with the same decimals in all rows.
    pub fn add_mass(&mut self, code: &str, grams: impl Fn(&T) -> Option<i64>, total: Option<i64>) {
        let languages = self.languages;
        // Two decimals of a kilogram show tens of grams; one row with single grams gives all rows a third.
        let is_fine = self.items.iter().filter_map(&grams).any(|grams| grams % 10 != 0);
        let cell = |item: &T| languages.mass(grams(item), is_fine);
        self.add(NUMBER, [code, "kg"], cell, languages.mass(total, is_fine));
    }

    /// Adds net mass, gross mass and volume.
    pub(super) fn add_measures(&mut self, measures: impl Fn(&T) -> Measures, total: Measures) {
        let languages = self.languages;
        self.add_mass("net-weight", |item| measures(item).net_grams, total.net_grams);
        self.add_mass("gross-weight", |item| measures(item).gross_grams, total.gross_grams);
        let volume = |item: &T| languages.volume(measures(item).volume_mm3);
        self.add(NUMBER, ["volume", "m³"], volume, languages.volume(total.volume_mm3));
    }

    /// The section, closed by its totals under this label if it has any.
    pub fn finish(mut self, label: String) -> Section {
        let (columns, names): (Vec<Column>, Vec<String>) = self.columns.into_iter().unzip();
        let head = names.into_iter().map(|name| Cell::new(Style::CompactStrong, name));
        // A total in the first column leaves the label no room before it.
        if self.totals.first().is_some_and(|total| !total.is_empty())
            && let Some(wide) = columns.iter().position(|column| *column == WIDE)
        {
            self.totals[wide] = Cell::new(Style::CompactStrong, label);
            self.rows.push(self.totals);
            return Section::ruled(columns, head.collect(), self.rows).with_total_rows(1);
        }
        let mut section = Section::ruled(columns, head.collect(), self.rows);
        if !self.items.is_empty() && self.totals.iter().any(|total| !total.is_empty()) {
            section.add_total_row(Cell::new(Style::CompactStrong, label), self.totals);
        }
        section
    }
}
