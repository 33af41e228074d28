//! Stores the cells of a row in one text, which takes a third of the memory of separate cells.

use super::{Cell, Symbol};

const NUMERIC: u32 = 1;
const BROKEN: u32 = 2;
const FLAG_BITS: u32 = 2;

/// The cells of a row, from the first column. The limits of a sheet keep its text far below 2^30 bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    text: String,
    /// Where the text of each cell ends, above its flags.
    ends: Vec<u32>,
    /// By the end of their cells, which are never empty.
    symbols: Vec<(u32, Symbol)>,
}

const fn offset(end: u32) -> usize {
    (end >> FLAG_BITS) as usize
}

impl Row {
    /// The number of cells, including empty ones before a filled one.
    pub const fn width(&self) -> usize {
        self.ends.len()
    }

    pub(super) const fn text_bytes(&self) -> usize {
        self.text.len()
    }

    fn start(&self, column: usize) -> usize {
        let before = column.checked_sub(1).and_then(|before| self.ends.get(before));
        before.map_or(0, |end| offset(*end))
    }

    /// The text of a cell; empty beyond the last one.
    pub fn text(&self, column: usize) -> &str {
        let end = self.ends.get(column);
        end.and_then(|end| self.text.get(self.start(column)..offset(*end)))
            .unwrap_or_default()
    }

    pub fn texts(&self) -> impl Iterator<Item = &str> {
        (0..self.width()).map(|column| self.text(column))
    }

    pub fn get(&self, column: usize) -> Option<Cell> {
        let end = self.ends.get(column)?;
        Some(Cell {
            text: self.text(column).to_owned(),
            is_numeric: end & NUMERIC != 0,
            broken: end & BROKEN != 0,
            symbol: self
                .symbols
                .iter()
                .find(|(own, _)| own == end)
                .map(|(_, symbol)| *symbol),
        })
    }

    pub fn cells(&self) -> Vec<Cell> {
        (0..self.width()).filter_map(|column| self.get(column)).collect()
    }

    /// Sets a cell. Any but a new last one rewrites the row.
    pub(super) fn put(&mut self, column: usize, cell: &Cell) {
        if column < self.width() {
            let mut cells = self.cells();
            cells[column].clone_from(cell);
            *self = cells.into_iter().collect();
            return;
        }
        let end = |text: &str| u32::try_from(text.len()).unwrap_or(u32::MAX) << FLAG_BITS;
        self.ends.resize(column, end(&self.text));
        self.text.push_str(&cell.text);
        let flags = (u32::from(cell.is_numeric) * NUMERIC) | (u32::from(cell.broken) * BROKEN);
        self.ends.push(end(&self.text) | flags);
        self.symbols
            .extend(cell.symbol.map(|symbol| (end(&self.text) | flags, symbol)));
    }

    /// Removes cells from the front, which must be empty.
    pub(super) fn remove_margin(&mut self, count: usize) {
        self.ends.drain(..count.min(self.ends.len()));
    }
}

impl FromIterator<Cell> for Row {
    fn from_iter<I: IntoIterator<Item = Cell>>(cells: I) -> Self {
        let mut row = Self::default();
        for cell in cells {
            row.put(row.width(), &cell);
        }
        row
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_come_back_in_whatever_order_they_were_put() {
        let cell = |text: &str, is_numeric: bool, broken: bool| Cell {
            text: text.to_owned(),
            is_numeric,
            broken,
            symbol: is_numeric.then_some(Symbol::Multiple(None)),
        };
        let cells = [
            Cell::default(),
            cell("被套", false, false),
            cell("12.5", true, false),
            Cell::default(),
            cell("#N/A", false, true),
        ];
        for order in [[1, 2, 4], [4, 2, 1], [2, 4, 1]] {
            let mut row = Row::default();
            row.put(order[0], &cell("replaced", true, true));
            order.into_iter().for_each(|column| row.put(column, &cells[column]));
            assert_eq!(row.cells(), cells);
            assert_eq!((row.get(5), row.text(5)), (None, ""));
            row.remove_margin(1);
            assert_eq!(row.cells(), cells[1..]);
        }
    }
}
