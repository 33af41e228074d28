//! Paginates a document and positions its text, rules and pictures, in points from the top left corner.

use crate::columns::{Margins, PlacedPicture, WrappedCell, column_edges, offset, wrap_row};
use crate::fonts::FontSet;
use crate::page::{Align, Cell, Paper, Section, SectionKind, Sheet, Style};

/// Points in a millimetre.
pub const MM: f32 = 72.0 / 25.4;
const REPORT: Margins = Margins::of(Paper::Report);
/// The QR code at the top right of a report's first page: left edge, top edge, side length.
pub(crate) const QR_BOX: [f32; 3] = [REPORT.right - 66.0, REPORT.top, 66.0];
/// Between the body and the footer.
const FOOTER_GAP: f32 = 12.0;
/// Vertical padding of table rows.
const ROW_PADDING: f32 = 3.5;
/// Minimum free height for starting content that is longer than a page.
const MIN_START_HEIGHT: f32 = 54.0;
/// Tried in turn to fit a form on one page. The last leaves its text 6.4 points high.
const REDUCED_SCALES: [f32; 4] = [0.95, 0.9, 0.85, 0.8];
/// The part of a page that may be left empty to keep the end of a form together.
const MAX_CLOSING_SHARE: f32 = 0.5;

/// Section, row and cell that a text belongs to; a table's header is its row 0.
pub type CellPosition = [usize; 3];

/// A line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct TextLine {
    /// `None` for a page artifact, which is not part of the reading order.
    pub position: Option<CellPosition>,
    /// The start of its baseline.
    pub at: [f32; 2],
    pub style: Style,
    pub text: String,
}

/// A line from margin to margin.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HorizontalRule {
    pub from: [f32; 2],
    pub length: f32,
    /// Whether it is the darker rule above totals.
    pub dark: bool,
}

/// The border of a ruled cell.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// Its top left corner.
    pub at: [f32; 2],
    pub size: [f32; 2],
    pub is_shaded: bool,
}

/// One page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    pub lines: Vec<TextLine>,
    pub rules: Vec<HorizontalRule>,
    pub frames: Vec<Frame>,
    pub pictures: Vec<PlacedPicture>,
    /// Black rectangles, each a corner and a size.
    pub bars: Vec<[[f32; 2]; 2]>,
}

type WrappedRow = Vec<WrappedCell>;

struct Paginator<'a> {
    fonts: &'a FontSet,
    paper: Paper,
    margins: Margins,
    done: Vec<Page>,
    page: Page,
    /// Where the next row begins.
    y: f32,
    /// The kind of the current section.
    kind: SectionKind,
    /// The header of the current table, repeated after a page break.
    head: Option<WrappedRow>,
}

/// The pages of a sheet and the scale at which to print them. An upright form is reduced if it then fits one page.
pub(crate) fn paginate_to_fit(sheet: &Sheet, footer: &[String; 2], fonts: &FontSet) -> (Vec<Page>, f32) {
    let pages = paginate(sheet, footer, fonts);
    if sheet.paper == Paper::Portrait && pages.len() == 2 {
        for scale in REDUCED_SCALES {
            let reduced = paginate_within(sheet, Margins::of(sheet.paper).at_scale(scale), footer, fonts);
            if reduced.len() == 1 {
                return (reduced, scale);
            }
        }
    }
    (pages, 1.0)
}

/// Lays out a sheet at full size. `footer` is the left and right footer text, in which `{page}` and `{pages}` are
/// substituted.
pub fn paginate(sheet: &Sheet, footer: &[String; 2], fonts: &FontSet) -> Vec<Page> {
    paginate_within(sheet, Margins::of(sheet.paper), footer, fonts)
}

fn paginate_within(sheet: &Sheet, margins: Margins, footer: &[String; 2], fonts: &FontSet) -> Vec<Page> {
    let mut paginator = Paginator {
        fonts,
        paper: sheet.paper,
        margins,
        done: Vec::new(),
        page: Page::default(),
        y: margins.top,
        kind: SectionKind::Text,
        head: None,
    };
    for (number, section) in sheet.sections.iter().enumerate() {
        if sheet.paper == Paper::Report && number == sheet.header_sections {
            paginator.y = paginator.y.max(QR_BOX[1] + QR_BOX[2] + 4.0);
        }
        paginator.draw_section(number, section, &sheet.sections[number + 1..]);
    }
    paginator.break_page();
    let mut pages = std::mem::take(&mut paginator.done);
    let count = pages.len().to_string();
    for (number, page) in (1_usize..).zip(&mut pages) {
        let [left, right] = footer.each_ref().map(|text| {
            let text = text.replace("{pages}", &count);
            Cell::new(Style::Muted, text.replace("{page}", &number.to_string()))
        });
        std::mem::swap(&mut paginator.page, page);
        paginator.draw_footer(vec![left, right.aligned(Align::Right)]);
        std::mem::swap(&mut paginator.page, page);
    }
    pages
}

/// The space above a section, and the padding of each of its rows.
const fn section_spacing(kind: SectionKind) -> [f32; 2] {
    match kind {
        SectionKind::Title => [6.0, 0.0],
        SectionKind::Heading => [12.0, 2.0],
        SectionKind::Text => [0.0, 3.0],
        SectionKind::Table => [8.0, ROW_PADDING],
        SectionKind::Boxes => [0.0, 2.5],
        SectionKind::Grid => [6.0, 2.5],
    }
}

/// The space between two sections. Only boxes adjoin each other.
const fn space_between(previous: SectionKind, kind: SectionKind) -> f32 {
    match (previous, kind) {
        (SectionKind::Boxes, SectionKind::Boxes) => 0.0,
        (_, SectionKind::Boxes) => 6.0,
        _ => section_spacing(kind)[0],
    }
}

fn row_height(row: &WrappedRow, padding: f32) -> f32 {
    let cells = row.iter().map(|cell| cell.text_height() + cell.picture_height());
    cells.fold(0.0, f32::max) + 2.0 * padding
}

impl Paginator<'_> {
    fn draw_section(&mut self, number: usize, section: &Section, following: &[Section]) {
        let [_, padding] = section_spacing(section.kind);
        let edges = column_edges(section, &self.margins, self.fonts);
        let fonts = self.fonts;
        let wrap = |row: &Vec<Cell>| wrap_row(section, &edges, row, fonts);
        let head: WrappedRow = wrap(&section.head);
        let rows: Vec<WrappedRow> = section.rows.iter().map(wrap).collect();
        if self.y > self.margins.top {
            self.y += space_between(self.kind, section.kind);
        }
        self.kind = section.kind;
        for (at, row) in rows.iter().enumerate() {
            let with_sums = at + section.sums + 1 == rows.len();
            let together = if with_sums { &rows[at..] } else { &rows[at..=at] };
            let mut attached_height = match (section.kind, at) {
                (SectionKind::Heading, _) => following.first().map_or(0.0, |next| self.first_rows_height(next)),
                (SectionKind::Table | SectionKind::Grid, 0) => row_height(&head, padding),
                _ => 0.0,
            };
            if with_sums && self.paper == Paper::Portrait && (section.kind.is_table() || following.len() == 1) {
                attached_height += self.closing_height(following).unwrap_or_default();
            }
            self.ensure_space(attached_height + together.iter().map(|row| row_height(row, padding)).sum::<f32>());
            if at == 0 && !head.is_empty() {
                self.draw_row(Some([number, 0]), &head);
                self.head = Some(head.clone());
            }
            if section.kind == SectionKind::Table {
                self.draw_rule(section.sums > 0 && at + section.sums == rows.len());
            }
            self.draw_row(Some([number, at + 1]), row);
        }
        self.head = None;
    }

    /// The height of the sections that end a form, which share a page with the row before them: a signature on a page
    /// of its own could be attached to anything. `None` if they are too long for that.
    fn closing_height(&self, sections: &[Section]) -> Option<f32> {
        let limit = (self.margins.bottom - self.margins.top) * MAX_CLOSING_SHARE;
        let mut height = 0.0;
        let mut previous = self.kind;
        for section in sections {
            let [_, padding] = section_spacing(section.kind);
            let edges = column_edges(section, &self.margins, self.fonts);
            height += space_between(previous, section.kind);
            previous = section.kind;
            let head = Some(&section.head).filter(|head| !head.is_empty());
            for row in head.into_iter().chain(&section.rows) {
                height += row_height(&wrap_row(section, &edges, row, self.fonts), padding);
                if height > limit {
                    return None;
                }
            }
        }
        Some(height)
    }

    /// The height that must share a page with a section's heading: its header and first row.
    fn first_rows_height(&self, section: &Section) -> f32 {
        let [before, padding] = section_spacing(section.kind);
        let edges = column_edges(section, &self.margins, self.fonts);
        let rows = [
            Some(&section.head).filter(|head| !head.is_empty()),
            section.rows.first(),
        ];
        let rows = rows.into_iter().flatten();
        let heights = rows.map(|row| row_height(&wrap_row(section, &edges, row, self.fonts), padding));
        before + heights.sum::<f32>()
    }

    /// Breaks the page if this height does not fit. Content too tall for an empty page starts where it can.
    fn ensure_space(&mut self, needed: f32) {
        let head = self.head.as_ref().map_or(0.0, |head| row_height(head, ROW_PADDING));
        let needed = if self.margins.top + head + needed > self.margins.bottom {
            MIN_START_HEIGHT
        } else {
            needed
        };
        if self.y + needed > self.margins.bottom {
            self.break_page();
        }
    }

    fn break_page(&mut self) {
        self.done.push(std::mem::take(&mut self.page));
        self.y = self.margins.top;
        if let Some(head) = self.head.take() {
            self.draw_row(None, &head);
            self.head = Some(head);
        }
    }

    /// Draws a row, continuing on the next page if it does not fit. Without a position it is a repeated header.
    fn draw_row(&mut self, position: Option<[usize; 2]>, row: &WrappedRow) {
        let [_, padding] = section_spacing(self.kind);
        let mut drawn = vec![0; row.len()];
        loop {
            let top = self.y;
            self.y += padding;
            let is_complete = self.draw_lines(position, row, &mut drawn, self.margins.bottom);
            self.y += padding;
            if self.kind.is_ruled() {
                let frames = row.iter().map(|cell| Frame {
                    at: [cell.outer[0], top],
                    size: [cell.outer[1], self.y - top],
                    is_shaded: position.is_none_or(|[_, row]| row == 0),
                });
                self.page.frames.extend(frames);
            }
            if is_complete {
                return;
            }
            self.break_page();
            if !self.kind.is_ruled() {
                self.draw_rule(false);
            }
        }
    }

    /// Draws what fits above `bottom`, and returns whether that was all. `drawn` counts the lines drawn of each cell,
    /// and its pictures as one more.
    fn draw_lines(&mut self, position: Option<[usize; 2]>, row: &WrappedRow, drawn: &mut [usize], bottom: f32) -> bool {
        let top = self.y;
        let mut lowest = self.y;
        for (number, (cell, drawn)) in row.iter().zip(drawn.iter_mut()).enumerate() {
            let [left, width] = cell.inner;
            let mut y = top;
            while let Some((style, text)) = cell.lines.get(*drawn)
                && y + style.leading() <= bottom
            {
                let x = match cell.align {
                    Align::Left => left,
                    align => left + offset(align, width, self.fonts.unshaped_width(text.trim_end(), style.size())),
                };
                self.page.lines.push(TextLine {
                    position: position.map(|[section, row]| [section, row, number]),
                    // Capitals are about 0.72 em high and are centred in their line.
                    at: [x, y + (style.leading() + 0.72 * style.size()) / 2.0],
                    style: *style,
                    text: text.clone(),
                });
                y += style.leading();
                *drawn += 1;
            }
            if *drawn == cell.lines.len() && (cell.pictures.is_empty() || y + cell.picture_height() <= bottom) {
                self.page
                    .pictures
                    .extend(cell.pictures.iter().map(|placed| PlacedPicture {
                        at: [left + placed.at[0], y + placed.at[1]],
                        ..placed.clone()
                    }));
                y += cell.picture_height();
                *drawn += 1;
            }
            lowest = lowest.max(y);
        }
        self.y = lowest;
        row.iter()
            .zip(drawn.iter())
            .all(|(cell, drawn)| *drawn > cell.lines.len())
    }

    fn draw_footer(&mut self, cells: Vec<Cell>) {
        let section = Section::row(SectionKind::Text, &[0.7, 0.3], cells);
        let edges = column_edges(&section, &self.margins, self.fonts);
        self.y = self.margins.bottom + FOOTER_GAP - ROW_PADDING;
        self.draw_rule(false);
        self.y += ROW_PADDING;
        for row in &section.rows {
            let row = wrap_row(&section, &edges, row, self.fonts);
            self.draw_lines(None, &row, &mut [0, 0], self.margins.page[1]);
        }
    }

    fn draw_rule(&mut self, dark: bool) {
        let from = [self.margins.left, self.y];
        let length = self.margins.width();
        self.page.rules.push(HorizontalRule { from, length, dark });
    }
}
