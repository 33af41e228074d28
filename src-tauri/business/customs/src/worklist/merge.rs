//! Merges a declaration's lines from a later table into those from earlier tables. An empty cell never erases a value.
//!
//! A cell that both tables fill differently takes the later value, and is reported as a change.

use crate::risk::table::{Column, Declarations, Field};
use formats::decimal::Decimal;
use formats::text_table::{day, says_nothing};

/// A cell that a later table states differently.
pub(super) struct ChangedCell {
    pub(super) column: Column,
    pub(super) before: String,
    pub(super) after: String,
}

/// For each later line (from row `first` on), the earlier line that it restates: one with the same tariff code, or else
/// the next unmatched one. `None` for an additional line.
fn restated_lines(all: &Declarations, first: usize) -> Vec<Option<usize>> {
    let mut unmatched: Vec<(usize, Option<String>)> = (0..first).map(|row| (row, all.tariff(row))).collect();
    let mut found = Vec::new();
    for row in first..all.rows.len() {
        let tariff = all.tariff(row);
        let same = unmatched.iter().position(|(_, known)| *known == tariff);
        found.push(same.map(|at| unmatched.remove(at).0));
    }
    let mut rest = unmatched.into_iter().map(|(row, _)| row);
    found.into_iter().map(|same| same.or_else(|| rest.next())).collect()
}

/// Whether two cells differ only in notation, such as the tariff codes `8517.13` and `851713`.
fn means_the_same(column: &Column, one: &str, other: &str) -> bool {
    let digits = |text: &str| text.replace([' ', '.'], "");
    one.to_lowercase() == other.to_lowercase()
        || match column.field {
            Some(Field::Date) => day(one) == day(other),
            Some(Field::Tariff) => digits(one) == digits(other),
            Some(field) if field.is_amount() => Decimal::parse(one).ok() == Decimal::parse(other).ok(),
            _ => false,
        }
}

/// Merges `later` into `lines`. Cells, columns and lines that it lacks stay as they were.
pub(super) fn merge(lines: &mut Declarations, later: &Declarations) -> Vec<ChangedCell> {
    // Appending brings the later lines into the same columns. They are split off again before the cells are merged.
    let first_later_row = lines.rows.len();
    lines.append(later);
    let restated = restated_lines(lines, first_later_row);
    let added = lines.rows.split_off(first_later_row);
    for (_, cells) in &mut lines.rows {
        cells.resize(lines.columns.len(), String::new());
    }
    let mut changes = Vec::new();
    for (line, restated_row) in added.into_iter().zip(restated) {
        let Some(row) = restated_row else {
            lines.rows.push(line);
            continue;
        };
        let (_, later_cells) = line;
        let (_, cells) = &mut lines.rows[row];
        for (at, after) in later_cells.into_iter().enumerate() {
            let column = &lines.columns[at];
            let cell = &mut cells[at];
            if says_nothing(&after) {
                continue;
            }
            if says_nothing(cell) {
                *cell = after;
            } else if !means_the_same(column, cell, &after) {
                let column = column.clone();
                let before = std::mem::replace(cell, after.clone());
                changes.push(ChangedCell { column, before, after });
            }
        }
    }
    changes
}
