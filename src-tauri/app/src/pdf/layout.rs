//! Paginates a document and positions its text on A4 (ISO 216) pages, in points from the top left corner.

use super::fonts::FontSet;
use super::page::{Cell, Column, Section, SectionKind, Sheet, Style};

/// The page size.
pub(super) const PAGE_SIZE: [f32; 2] = [595.28, 841.89];
/// A left margin wide enough for filing holes.
const BODY_LEFT: f32 = 57.0;
const BODY_RIGHT: f32 = PAGE_SIZE[0] - 43.0;
const BODY_TOP: f32 = 43.0;
/// The bottom of the body, and the top of the footer.
const BODY_BOTTOM: f32 = PAGE_SIZE[1] - 74.0;
const FOOTER_TOP: f32 = PAGE_SIZE[1] - 62.0;
/// The QR code at the top right of the first page: left edge, top edge, side length.
pub(super) const QR_BOX: [f32; 3] = [BODY_RIGHT - 66.0, BODY_TOP, 66.0];
/// Between columns.
const COLUMN_GAP: f32 = 9.0;
/// Vertical padding of table rows.
const ROW_PADDING: f32 = 3.5;
/// Minimum free height for starting content that is longer than a page.
const MIN_START_HEIGHT: f32 = 54.0;

/// Section, row and cell that a text belongs to; a table's header is its row 0.
pub(super) type CellPosition = [usize; 3];

/// A line of text.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct TextLine {
    /// `None` for a page artifact, which is not part of the reading order.
    pub(super) position: Option<CellPosition>,
    /// The start of its baseline.
    pub(super) at: [f32; 2],
    pub(super) style: Style,
    pub(super) text: String,
}

/// A line from margin to margin.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct HorizontalRule {
    pub(super) from: [f32; 2],
    pub(super) length: f32,
    /// Whether it is the darker rule above totals.
    pub(super) dark: bool,
}

/// One page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Page {
    pub(super) lines: Vec<TextLine>,
    pub(super) rules: Vec<HorizontalRule>,
}

/// A column's position on the page.
#[derive(Clone, Copy)]
struct ColumnBox {
    from: f32,
    width: f32,
    right: bool,
}

/// The lines of each cell of a row.
type WrappedRow = Vec<Vec<(Style, String)>>;

struct Paginator<'a> {
    fonts: &'a FontSet,
    done: Vec<Page>,
    page: Page,
    /// Where the next row begins.
    y: f32,
    /// The header of the current table, repeated after a page break.
    head: Option<(Vec<ColumnBox>, WrappedRow)>,
}

/// Lays out a sheet. `footer` is the left and right footer text, in which `{page}` and `{pages}` are substituted.
pub(super) fn paginate(sheet: &Sheet, footer: &[String; 2], fonts: &FontSet) -> Vec<Page> {
    let mut paginator = Paginator {
        fonts,
        done: Vec::new(),
        page: Page::default(),
        y: BODY_TOP,
        head: None,
    };
    for (number, section) in sheet.sections.iter().enumerate() {
        if number == sheet.header_sections {
            paginator.y = paginator.y.max(QR_BOX[1] + QR_BOX[2] + 4.0);
        }
        paginator.draw_section(number, section, sheet.sections.get(number + 1));
    }
    paginator.break_page();
    let count = paginator.done.len().to_string();
    for number in 0..paginator.done.len() {
        let filled = |text: &String| {
            let text = text.replace("{pages}", &count);
            Cell::new(Style::Muted, text.replace("{page}", &(number + 1).to_string()))
        };
        let boxes = column_boxes(&[super::page::left_column(0.7), super::page::right_column(0.3)]);
        let row = paginator.wrap(&boxes, &footer.each_ref().map(filled), false);
        std::mem::swap(&mut paginator.page, &mut paginator.done[number]);
        paginator.y = FOOTER_TOP - ROW_PADDING;
        paginator.draw_rule(false);
        paginator.y = FOOTER_TOP;
        paginator.draw_lines(None, &boxes, &mut cell_slices(&row), PAGE_SIZE[1]);
        std::mem::swap(&mut paginator.page, &mut paginator.done[number]);
    }
    paginator.done
}

fn column_boxes(columns: &[Column]) -> Vec<ColumnBox> {
    let gaps = COLUMN_GAP * columns.len().saturating_sub(1) as f32;
    let whole: f32 = columns.iter().map(|column| column.share).sum();
    let mut from = BODY_LEFT;
    let column_box = |column: &Column| {
        let column_box = ColumnBox {
            from,
            width: (BODY_RIGHT - BODY_LEFT - gaps) * column.share / whole,
            right: column.right,
        };
        from += column_box.width + COLUMN_GAP;
        column_box
    };
    columns.iter().map(column_box).collect()
}

/// The space above a section, and the padding of each of its rows.
const fn section_spacing(kind: SectionKind) -> [f32; 2] {
    match kind {
        SectionKind::Title => [6.0, 0.0],
        SectionKind::Heading => [12.0, 2.0],
        SectionKind::Text => [0.0, 3.0],
        SectionKind::Table => [8.0, ROW_PADDING],
    }
}

fn row_height(row: &WrappedRow, padding: f32) -> f32 {
    let cells = row
        .iter()
        .map(|lines| lines.iter().map(|(style, _)| style.leading()).sum());
    cells.fold(0.0, f32::max) + 2.0 * padding
}

fn cell_slices(row: &WrappedRow) -> Vec<&[(Style, String)]> {
    row.iter().map(Vec::as_slice).collect()
}

impl Paginator<'_> {
    fn draw_section(&mut self, number: usize, section: &Section, next: Option<&Section>) {
        let [before, padding] = section_spacing(section.kind);
        let (is_table, boxes) = (section.kind == SectionKind::Table, column_boxes(&section.columns));
        let rows: Vec<WrappedRow> = section
            .rows
            .iter()
            .map(|row| self.wrap(&boxes, row, is_table))
            .collect();
        let head = self.wrap(&boxes, &section.head, true);
        if self.y > BODY_TOP {
            self.y += before;
        }
        for (at, row) in rows.iter().enumerate() {
            let with_sums = at + section.sums + 1 == rows.len();
            let together = if with_sums { &rows[at..] } else { &rows[at..=at] };
            let attached_height = match (section.kind, at) {
                (SectionKind::Heading, _) => next.map_or(0.0, |next| self.first_rows_height(next)),
                (SectionKind::Table, 0) => row_height(&head, padding),
                _ => 0.0,
            };
            self.ensure_space(attached_height + together.iter().map(|row| row_height(row, padding)).sum::<f32>());
            if at == 0 && !head.is_empty() {
                self.draw_row(Some([number, 0]), &boxes, &head, padding);
                self.head = Some((boxes.clone(), head.clone()));
            }
            if is_table {
                self.draw_rule(section.sums > 0 && at + section.sums == rows.len());
            }
            self.draw_row(Some([number, at + 1]), &boxes, row, padding);
        }
        self.head = None;
    }

    /// The height that must share a page with a section's heading: its header and first row.
    fn first_rows_height(&self, section: &Section) -> f32 {
        let ([before, padding], boxes) = (section_spacing(section.kind), column_boxes(&section.columns));
        let rows = [
            Some(&section.head).filter(|head| !head.is_empty()),
            section.rows.first(),
        ];
        let rows = rows.into_iter().flatten().map(|row| self.wrap(&boxes, row, false));
        before + rows.map(|row| row_height(&row, padding)).sum::<f32>()
    }

    /// Wraps a row's texts into lines. Empty table cells get a space, for screen readers.
    fn wrap(&self, boxes: &[ColumnBox], row: &[Cell], is_table: bool) -> WrappedRow {
        let cell = |(cell, column_box): (&Cell, &ColumnBox)| {
            let mut lines = Vec::new();
            for (style, text) in &cell.0 {
                let text = self.fonts.sanitize(text);
                let cut = self.fonts.wrap(&text, style.size(), column_box.width);
                lines.extend(cut.into_iter().map(|line| (*style, line.to_owned())));
            }
            if lines.is_empty() && is_table {
                lines.push((Style::Muted, " ".to_owned()));
            }
            lines
        };
        row.iter().zip(boxes).map(cell).collect()
    }

    /// Breaks the page if this height does not fit. Content too tall for an empty page starts where it can.
    fn ensure_space(&mut self, needed: f32) {
        let head = self
            .head
            .as_ref()
            .map_or(0.0, |(_, head)| row_height(head, ROW_PADDING));
        let needed = if BODY_TOP + head + needed > BODY_BOTTOM {
            MIN_START_HEIGHT
        } else {
            needed
        };
        if self.y + needed > BODY_BOTTOM {
            self.break_page();
        }
    }

    fn break_page(&mut self) {
        self.done.push(std::mem::take(&mut self.page));
        self.y = BODY_TOP;
        if let Some((boxes, head)) = self.head.take() {
            self.draw_row(None, &boxes, &head, ROW_PADDING);
            self.head = Some((boxes, head));
        }
    }

    /// Draws a row, continuing on the next page if it does not fit.
    fn draw_row(&mut self, position: Option<[usize; 2]>, boxes: &[ColumnBox], row: &WrappedRow, padding: f32) {
        let mut rest = cell_slices(row);
        loop {
            self.y += padding;
            self.draw_lines(position, boxes, &mut rest, BODY_BOTTOM);
            self.y += padding;
            if rest.iter().all(|lines| lines.is_empty()) {
                return;
            }
            self.break_page();
            self.draw_rule(false);
        }
    }

    /// Draws the lines that fit above `bottom` and leaves the others in `rest`.
    fn draw_lines(
        &mut self,
        position: Option<[usize; 2]>,
        boxes: &[ColumnBox],
        rest: &mut [&[(Style, String)]],
        bottom: f32,
    ) {
        let (top, mut lowest) = (self.y, self.y);
        for (cell, (lines, column_box)) in rest.iter_mut().zip(boxes).enumerate() {
            let mut y = top;
            while let [(style, text), others @ ..] = *lines
                && y + style.leading() <= bottom
            {
                let x = match column_box.right {
                    true => column_box.from + column_box.width - self.fonts.width(text.trim_end(), style.size()),
                    false => column_box.from,
                };
                self.page.lines.push(TextLine {
                    position: position.map(|[section, row]| [section, row, cell]),
                    // Capitals are about 0.72 em high and are centred in their line.
                    at: [x, y + (style.leading() + 0.72 * style.size()) / 2.0],
                    style: *style,
                    text: text.clone(),
                });
                y += style.leading();
                *lines = others;
            }
            lowest = lowest.max(y);
        }
        self.y = lowest;
    }

    fn draw_rule(&mut self, dark: bool) {
        let (from, length) = ([BODY_LEFT, self.y], BODY_RIGHT - BODY_LEFT);
        self.page.rules.push(HorizontalRule { from, length, dark });
    }
}
