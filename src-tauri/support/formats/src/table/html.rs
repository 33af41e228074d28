//! Reads HTML tables, which web applications often export as `.xls`. Several tables are concatenated.

use super::lines::{MergedCells, RawSheet};
use super::{MAX_COLUMNS, cell};
use base::error::{ErrorCode, Result};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

/// Reads the cells of all tables.
///
/// # Errors
/// The markup has no table, or one that is too large.
pub(super) fn read(text: &str) -> Result<RawSheet> {
    let mut emitter: DefaultEmitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);
    let mut grid = Grid {
        covered: vec![0; MAX_COLUMNS],
        ..Grid::default()
    };
    let mut is_code = false;
    for token in Tokenizer::new_with_emitter(text, emitter).flatten() {
        match token {
            Token::StartTag(tag) => match tag.name.as_slice() {
                b"tr" => {
                    grid.close_cell()?;
                    (grid.row, grid.column) = (grid.row.saturating_add(1), 0);
                    grid.lines.hidden.extend(is_hidden(&tag).then_some(grid.row));
                }
                b"td" | b"th" => grid.open_cell(&tag)?,
                b"br" | b"p" | b"div" => grid.push(" "),
                b"script" | b"style" => is_code = true,
                _ => {}
            },
            Token::EndTag(tag) => match tag.name.as_slice() {
                b"td" | b"th" | b"tr" | b"table" => grid.close_cell()?,
                b"script" | b"style" => is_code = false,
                _ => {}
            },
            Token::String(text) if !is_code => grid.push(&String::from_utf8_lossy(text.value.as_slice())),
            _ => {}
        }
    }
    grid.close_cell()?;
    if grid.lines.rows.is_empty() {
        return Err(ErrorCode::ImportIsXml.at("as"));
    }
    Ok(grid.lines)
}

/// Spreadsheet programs write this style for a row that is hidden or filtered out.
fn is_hidden(tag: &StartTag<()>) -> bool {
    let mut styles = tag.attributes.iter().filter(|(key, _)| key.as_slice() == b"style");
    styles.any(|(_, style)| {
        String::from_utf8_lossy(style.value.as_slice())
            .replace(' ', "")
            .contains("display:none")
    })
}

#[derive(Default)]
struct Grid {
    lines: RawSheet,
    row: u32,
    /// The column of the next cell.
    column: usize,
    /// The open cell: its column and its text so far.
    cell: Option<(usize, String)>,
    /// For each column, the last row that a cell reaches into.
    covered: Vec<u32>,
}

impl Grid {
    fn open_cell(&mut self, tag: &StartTag<()>) -> Result<()> {
        self.close_cell()?;
        let span = |name: &[u8]| {
            let (_, value) = tag.attributes.iter().find(|(key, _)| key.as_slice() == name)?;
            let count: u16 = std::str::from_utf8(value.value.as_slice()).ok()?.trim().parse().ok()?;
            count.checked_sub(1)
        };
        self.row = self.row.max(1);
        while self.covered.get(self.column).is_some_and(|last| *last >= self.row) {
            self.column += 1;
        }
        let merge = MergedCells {
            rows: (self.row, self.row.saturating_add(span(b"rowspan").unwrap_or(0).into())),
            column: self.column,
        };
        let next = self.column + 1 + usize::from(span(b"colspan").unwrap_or(0));
        for last in self.covered.iter_mut().take(next).skip(self.column) {
            *last = merge.rows.1;
        }
        self.cell = Some((self.column, String::new()));
        self.column = next;
        self.lines.merge(merge)
    }

    fn push(&mut self, more: &str) {
        if let Some((_, text)) = &mut self.cell {
            text.push_str(more);
        }
    }

    fn close_cell(&mut self) -> Result<()> {
        let Some((column, text)) = self.cell.take() else {
            return Ok(());
        };
        let text = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
        self.lines.put(self.row, column, cell::text_cell(&text))
    }
}
