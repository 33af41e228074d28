//! Writes many short sheets, each with its own codes, into files of a bounded size.

use super::types::ParcelPapers;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use ledger::Time;
use print::code128::{Barcode, QUIET_ZONE};
use print::columns::Margins;
use print::fonts::FontSet;
use print::layout::{MM, Page, paginate};
use print::page::{Cell, Column, Section, Sheet, Style};
use print::writer::{self, Paginated, PdfMetadata};
use std::panic::resume_unwind;
use std::thread::ScopedJoinHandle;
use workspace::open_ledger::Workspace;
use workspace::query::parallel::read_each;

/// Bounds the memory that writing takes, and the print job that a paper jam spoils.
const SHEETS_IN_A_FILE: usize = 500;
const FILES_AT_ONCE: usize = 2;
/// A text line in one of these styles is a placeholder, which is replaced by the code after the layout.
const BARCODE_ROOM: Style = Style::Label(44, false);
const QR_ROOM: Style = Style::Label(136, false);
const QR_SIDE: f32 = 78.0;
/// A thermal printer has 8 dots in a millimetre, and bars must be whole dots.
const DOT: f32 = MM / 8.0;

/// A sheet with the texts of its codes.
pub(super) struct CodedSheet {
    pub(super) sheet: Sheet,
    pub(super) footer: String,
    pub(super) barcode: Option<String>,
    pub(super) qr: Option<String>,
}

pub(super) fn barcode_room() -> Cell {
    Cell::new(BARCODE_ROOM, ".")
}

pub(super) fn qr_room() -> Cell {
    Cell::new(QR_ROOM, ".")
}

/// A table with black headings and no shading, which a thermal printer would dither.
pub(super) fn table<const N: usize>(style: Style, columns: [(Column, &str); N], rows: Vec<Vec<Cell>>) -> Section {
    let mut table = Section::table(columns.map(|(column, name)| (column, name.to_owned())).into(), rows);
    for line in table.head.iter_mut().flat_map(|cell| &mut cell.lines) {
        line.0 = style;
    }
    table
}

/// Removes a placeholder, and returns the top left corner of its room.
fn take_room(page: &mut Page, style: Style) -> Option<[f32; 2]> {
    let at = page.lines.iter().position(|line| line.style == style)?;
    let [left, baseline] = page.lines.remove(at).at;
    Some([left, baseline - style.size()])
}

fn draw_barcode(page: &mut Page, barcode: &Barcode, [left, top]: [f32; 2], page_width: f32) {
    let widest = page_width / (barcode.modules + 2 * QUIET_ZONE) as f32;
    // A module is the narrowest bar: three dots or else two, if the code and its blank margins then fit the page.
    let module = [3.0 * DOT, 2.0 * DOT]
        .into_iter()
        .find(|module| *module <= widest)
        .unwrap_or(widest);
    let left = (left.max(QUIET_ZONE as f32 * module) / DOT).round() * DOT;
    // A little is taken off each bar, since printers blacken every dot that it touches.
    let bar = |&[first, width]: &[u32; 2]| {
        [
            [left + first as f32 * module + 0.1 * DOT, top],
            [width as f32 * module - 0.2 * DOT, BARCODE_ROOM.leading()],
        ]
    };
    page.bars.extend(barcode.bars.iter().map(bar));
}

/// Draws adjacent modules of a row as one rectangle, which halves their number.
fn draw_qr(page: &mut Page, text: &str, square: [f32; 3]) -> Result<()> {
    let modules = writer::qr_modules(text, square)?;
    let runs = modules.chunk_by(|[at, size], [next, _]| next[1] <= at[1] && next[0] < at[0] + 1.5 * size[0]);
    for run in runs {
        let [at, [width, height]] = run[0];
        page.bars.push([at, [width * run.len() as f32, height]]);
    }
    Ok(())
}

pub(super) struct Printer<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) language: Language,
    pub(super) time: Time,
    pub(super) reply: ParcelPapers,
    fonts: &'static FontSet,
}

impl<'a> Printer<'a> {
    pub(super) fn new(workspace: &'a Workspace, language: Language) -> Result<Self> {
        let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
        Ok(Self {
            workspace,
            language,
            time: workspace.clock.now(),
            reply: ParcelPapers::default(),
            fonts,
        })
    }

    pub(super) fn text(&self, code: &str, values: &[(&str, &str)]) -> String {
        translate(self.language, &format!("parcel-papers.{code}"), values)
    }

    /// Adds the note `code` about this number of parcels, unless it is zero.
    pub(super) fn note(&mut self, code: &str, parcels: usize) {
        if parcels > 0 {
            self.reply
                .notes
                .push(self.text(code, &[("parcels", &parcels.to_string())]));
        }
    }

    /// Writes a sheet for each item. With the time in its name, a file never replaces that of an earlier batch.
    pub(super) fn write<T>(
        &mut self,
        name: &str,
        language: Language,
        items: &[T],
        sheet: impl Fn(&T) -> CodedSheet,
    ) -> Result<()> {
        let meta = PdfMetadata {
            language,
            time: self.time,
            code: None,
            evidence: None,
        };
        let time = self.time.to_string().replace(['-', ':', '.'], "");
        let mut number = 0_u32;
        for items in items.chunks(FILES_AT_ONCE * SHEETS_IN_A_FILE) {
            let sheets: Vec<CodedSheet> = items.iter().map(&sheet).collect();
            for content in self.write_files(&sheets, &meta)? {
                number += 1;
                let file = GeneratedFile::inline(format!("{name}-{time}-{number}.pdf"), &content);
                self.reply.files.push(file);
            }
        }
        Ok(())
    }

    /// The sheets are laid out on all cores, and each file has a thread of its own.
    fn write_files(&self, sheets: &[CodedSheet], meta: &PdfMetadata<'_>) -> Result<Vec<Vec<u8>>> {
        let parts = read_each(&Vec::from_iter(sheets), |&sheet| self.paginate(sheet))?;
        std::thread::scope(|scope| {
            let mut threads = Vec::new();
            for parts in parts.chunks(SHEETS_IN_A_FILE) {
                threads.push(scope.spawn(move || writer::write_all(parts, meta)));
            }
            let outcomes = threads.into_iter().map(ScopedJoinHandle::join);
            outcomes
                .map(|outcome| outcome.unwrap_or_else(|panic| resume_unwind(panic)))
                .collect()
        })
    }

    fn paginate<'s>(&self, coded: &'s CodedSheet) -> Result<Paginated<'s>> {
        let sheet = &coded.sheet;
        let size = Margins::of(coded.sheet.paper).page;
        let mut pages = paginate(
            sheet,
            &[coded.footer.clone(), "{page} / {pages}".to_owned()],
            self.fonts,
        );
        for page in &mut pages {
            if let Some(corner) = take_room(page, BARCODE_ROOM)
                && let Some(barcode) = coded.barcode.as_deref().and_then(Barcode::text)
            {
                draw_barcode(page, &barcode, corner, size[0]);
            }
            if let (Some([left, top]), Some(text)) = (take_room(page, QR_ROOM), &coded.qr) {
                draw_qr(page, text, [left, top + 4.0, QR_SIDE])?;
            }
        }
        Ok(Paginated {
            sheet,
            pages,
            scale: 1.0,
            size,
        })
    }
}
