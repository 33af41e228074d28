//! Sparse storage for a sheet's raw rows, with size limits enforced while reading.

use super::row::Row;
use super::{Cell, MAX_CELLS, MAX_COLUMNS, MAX_ROWS, MAX_TEXT_BYTES};
use base::error::{ErrorCode, Result};
use std::collections::{BTreeMap, BTreeSet};

/// Bounds the work for cells that come out of order or are merged, each of which rewrites its row.
const MAX_REWRITTEN_BYTES: usize = 16 * MAX_TEXT_BYTES;

/// The raw rows of a sheet.
#[derive(Default)]
pub(super) struct RawSheet {
    /// Line or row of the sheet, from 1 → cells from the first column.
    pub(super) rows: BTreeMap<u32, Row>,
    /// Merged cells.
    pub(super) merges: Vec<MergedCells>,
    /// By column and row, the first row of each merged cell that was given to all its rows.
    pub(super) filled: BTreeMap<(usize, u32), u32>,
    /// Row and column of formulas that were saved without a value.
    pub(super) uncalculated: Vec<(u32, usize)>,
    /// Row and column of the filled cells that are struck through.
    pub(super) struck: Vec<(u32, usize)>,
    /// Rows that are hidden or filtered out.
    pub(super) hidden: BTreeSet<u32>,
    /// Hidden columns, from 0.
    pub(super) hidden_columns: BTreeSet<usize>,
    /// The separator of a CSV file.
    pub(super) separator: Option<char>,
    cells: usize,
    text: usize,
    rewritten: usize,
}

/// Merged cells: the first and last row, from 1, and the first column, from 0.
#[derive(Clone, Copy)]
pub(super) struct MergedCells {
    pub(super) rows: (u32, u32),
    pub(super) column: usize,
}

impl From<calamine::Dimensions> for MergedCells {
    fn from(area: calamine::Dimensions) -> Self {
        Self {
            rows: (area.start.0.saturating_add(1), area.end.0.saturating_add(1)),
            column: area.start.1 as usize,
        }
    }
}

impl RawSheet {
    /// Stores a cell unless it is empty. `column` counts from 0.
    ///
    /// # Errors
    /// The sheet exceeds a size limit.
    pub(super) fn put(&mut self, row: u32, column: usize, cell: Cell) -> Result<()> {
        if cell.text.is_empty() {
            return Ok(());
        }
        if column >= MAX_COLUMNS {
            let error = ErrorCode::ImportTooWide.with("expected", MAX_COLUMNS);
            return Err(error.with("value", column.saturating_add(1)));
        }
        if let Some(mut last) = self.rows.last_entry().filter(|last| *last.key() < row) {
            // A copy has no spare capacity.
            last.insert(last.get().clone());
        }
        let rows = self.rows.len();
        let line = self.rows.entry(row).or_default();
        if line.width() == 0 && rows > MAX_ROWS {
            return Err(ErrorCode::ImportTooLong.with("expected", MAX_ROWS));
        }
        if column < line.width() {
            let bytes = line.text_bytes() + line.width() * size_of::<Cell>();
            self.rewritten = self.rewritten.saturating_add(bytes);
        }
        self.cells = self.cells.saturating_add((column + 1).saturating_sub(line.width()));
        self.text = self.text.saturating_add(cell.text.len());
        if self.cells > MAX_CELLS {
            return Err(ErrorCode::ImportTooManyCells.with("expected", MAX_CELLS));
        }
        if self.text > MAX_TEXT_BYTES || self.rewritten > MAX_REWRITTEN_BYTES {
            return Err(ErrorCode::ImportTooMuchText.with("expected", MAX_TEXT_BYTES));
        }
        line.put(column, &cell);
        Ok(())
    }

    /// Records cells merged over several rows; across columns, the value stays in the first.
    ///
    /// # Errors
    /// There are more merges than the cell limit.
    pub(super) fn merge(&mut self, merge: MergedCells) -> Result<()> {
        if merge.rows.0 < merge.rows.1 {
            self.merges.push(merge);
        }
        if self.merges.len() > MAX_CELLS {
            return Err(ErrorCode::ImportTooManyCells.with("expected", MAX_CELLS));
        }
        Ok(())
    }

    pub(super) fn hide_columns(&mut self, columns: std::ops::Range<usize>) {
        self.hidden_columns.extend(columns.start..columns.end.min(MAX_COLUMNS));
    }

    /// The first text of a column, if it has any.
    pub(super) fn first_text(&self, column: usize) -> Option<&str> {
        self.rows
            .values()
            .map(|cells| cells.text(column))
            .find(|text| !text.is_empty())
    }

    /// Empties the hidden columns, so that the others keep their places.
    pub(super) fn clear_hidden_columns(&mut self) {
        let hidden = std::mem::take(&mut self.hidden_columns);
        if hidden.is_empty() {
            return;
        }
        self.rows.retain(|_, row| {
            let shown = |(column, cell)| {
                if hidden.contains(&column) {
                    Cell::default()
                } else {
                    cell
                }
            };
            *row = row.cells().into_iter().enumerate().map(shown).collect();
            row.text_bytes() > 0
        });
        self.struck.retain(|(_, column)| !hidden.contains(column));
    }

    /// The cells of a row; none of an empty one.
    pub(super) fn row(&self, row: u32) -> Vec<Cell> {
        self.rows.get(&row).map(Row::cells).unwrap_or_default()
    }

    /// Removes the columns in front that are empty in every row, and returns how many they were.
    pub(super) fn trim_margin(&mut self) -> usize {
        let first = |cells: &Row| cells.texts().position(|text| !text.is_empty());
        let margin = self.rows.values().filter_map(first).min().unwrap_or(0);
        for cells in self.rows.values_mut() {
            cells.remove_margin(margin);
        }
        self.merges.retain(|merge| merge.column >= margin);
        self.merges.iter_mut().for_each(|merge| merge.column -= margin);
        self.uncalculated.retain(|(_, column)| *column >= margin);
        self.uncalculated.iter_mut().for_each(|(_, column)| *column -= margin);
        self.hidden_columns = (self.hidden_columns.iter())
            .filter_map(|column| column.checked_sub(margin))
            .collect();
        self.struck
            .iter_mut()
            .for_each(|(_, column)| *column = column.saturating_sub(margin));
        margin
    }
}
