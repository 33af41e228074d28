//! Checks the size of a worksheet from its XML, which is several times quicker than reading its cells.
//!
//! Only cells that are certainly filled count, so that no sheet is refused which could be read.

use super::{MAX_CELLS, MAX_COLUMNS, MAX_ROWS};
use base::error::{ErrorCode, Result};
use quick_xml::events::BytesStart;

/// Takes the elements of the shared strings, and then those of the sheet.
#[derive(Default)]
pub(super) struct SheetSize {
    /// Whether each shared string is certainly not blank.
    filled_strings: Vec<bool>,
    holder: Holder,
    is_in_value: bool,
    /// The current cell's column, from 1.
    column: usize,
    /// The last filled column of the current row.
    width: usize,
    rows: usize,
    cells: usize,
}

/// The element to which a value belongs.
#[derive(Default)]
enum Holder {
    #[default]
    Other,
    SharedString,
    Cell,
    CellWithSharedString,
}

/// `_x000D_` is an escaped line break.
fn is_filled(text: &str) -> bool {
    text.contains(char::is_alphanumeric) && !text.contains("_x")
}

/// The column of a reference such as `B7`, from 1.
fn column_of(reference: &str) -> usize {
    let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(3);
    letters.fold(0, |column, letter| column * 26 + usize::from(letter - b'A') + 1)
}

impl SheetSize {
    pub(super) fn start_element(&mut self, element: &BytesStart<'_>) {
        self.is_in_value = false;
        match element.local_name().as_ref() {
            "v" | "t" => self.is_in_value = true,
            "c" => self.start_cell(element),
            "row" => {
                self.column = 0;
                self.width = 0;
            }
            "si" => {
                self.filled_strings.push(false);
                self.holder = Holder::SharedString;
            }
            // A phonetic guide is no part of the text.
            "rPh" => self.holder = Holder::Other,
            _ => {}
        }
    }

    fn start_cell(&mut self, element: &BytesStart<'_>) {
        self.holder = Holder::Cell;
        self.column += 1;
        let mut attributes = element.attributes();
        attributes.with_checks(false);
        for attribute in attributes.flatten() {
            if attribute.key.as_ref() == "r" {
                self.column = column_of(&attribute.value);
            } else if attribute.key.as_ref() == "t" && attribute.value == "s" {
                self.holder = Holder::CellWithSharedString;
            }
        }
    }

    pub(super) fn add_text(&mut self, text: &str) -> Result<()> {
        if !self.is_in_value {
            return Ok(());
        }
        match self.holder {
            Holder::SharedString => {
                if let Some(filled) = self.filled_strings.last_mut() {
                    *filled |= is_filled(text);
                }
                Ok(())
            }
            Holder::Cell if is_filled(text) => self.count_cell(),
            Holder::CellWithSharedString if self.is_filled_string(text) => self.count_cell(),
            _ => Ok(()),
        }
    }

    fn is_filled_string(&self, index: &str) -> bool {
        index
            .parse::<usize>()
            .is_ok_and(|index| self.filled_strings.get(index) == Some(&true))
    }

    /// Counts as `RawSheet::put` does: with the gaps in a row, and with one more row for the header.
    fn count_cell(&mut self) -> Result<()> {
        if self.column <= self.width {
            return Ok(());
        }
        self.rows += usize::from(self.width == 0);
        self.cells += self.column - self.width;
        self.width = self.column;
        if self.width > MAX_COLUMNS {
            Err(ErrorCode::ImportTooWide
                .with("expected", MAX_COLUMNS)
                .with("value", self.width))
        } else if self.rows > MAX_ROWS + 1 {
            Err(ErrorCode::ImportTooLong.with("expected", MAX_ROWS))
        } else if self.cells > MAX_CELLS {
            Err(ErrorCode::ImportTooManyCells.with("expected", MAX_CELLS))
        } else {
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_allowed_row_and_cell_pass_and_the_next_do_not() {
        for (column, allowed_rows, code) in [(1, 200_001, "import.too-long"), (250, 16_000, "import.too-many-cells")] {
            let mut size = SheetSize {
                column,
                ..SheetSize::default()
            };
            let mut add_row = || {
                size.width = 0;
                size.count_cell()
            };
            for _ in 0..allowed_rows {
                add_row().unwrap();
            }
            assert_eq!(add_row().unwrap_err().code, code);
        }
    }
}
