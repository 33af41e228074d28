//! Draws product labels, and writes them as PDF or ZPL.

pub(crate) mod layout;
pub(crate) mod stock;
pub(crate) mod symbol;
mod zpl;

pub(super) use layout::draw;
pub(super) use zpl::write_zpl;

use super::types::LabelDrawing;
use base::error::Result;
use base::i18n::Language;
use ledger::Time;
use print::layout::{MM, Page, TextLine};
use print::page::{Cell, Paper, Sheet, Style};
use print::writer::{self, Paginated, PdfMetadata};
use stock::Stock;

/// The labels as a PDF to be printed at full size, leaving so many positions of the first sheet empty.
pub(crate) fn write_pdf(
    stock: &Stock,
    labels: impl Iterator<Item = Result<LabelDrawing>>,
    skipped: usize,
    (title, language, time): (&str, Language, Time),
) -> Result<Vec<u8>> {
    let mut sheet = Sheet::form(title, "", Paper::Portrait);
    let mut pages: Vec<Page> = Vec::new();
    for (at, label) in labels.enumerate() {
        let label = label?;
        let position = (skipped + at) % stock.positions();
        if at == 0 || position == 0 {
            pages.push(Page::default());
        }
        // The sections give the file its reading order and its one bookmark.
        match at {
            0 => sheet.add_form_title(Cell::from(title)),
            _ => sheet.add_text(label.content),
        }
        let corner = stock.corners[position];
        let Some(page) = pages.last_mut() else { continue };
        let place = |[x, y]: [f32; 2]| [(corner[0] + x) * MM, (corner[1] + y) * MM];
        let bars = label.bars.into_iter();
        page.bars
            .extend(bars.map(|[at, size]| [place(at), size.map(|side| side * MM)]));
        page.lines.extend(label.lines.into_iter().map(|line| TextLine {
            position: Some([at, 1, 0]),
            at: place(line.at),
            style: Style::Label(line.half_points, line.bold),
            text: line.text,
        }));
    }
    let meta = PdfMetadata {
        language,
        time,
        code: None,
        evidence: None,
    };
    let paginated = Paginated {
        sheet: &sheet,
        pages,
        scale: 1.0,
        size: stock.page.map(|side| side * MM),
    };
    writer::write_all(&[paginated], &meta)
}
