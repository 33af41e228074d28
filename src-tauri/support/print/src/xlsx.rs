//! Writes forms as a workbook that is ready to print: one tab each, numbers as numbers and everything else as text.
//!
//! A tab has the columns of its form's longest table, so that each number of that table has one cell. The other sections
//! are merged across the nearest of these columns.

use crate::columns::{Margins, WrappedCell, column_edges, first_columns, wrap_row};
use crate::fonts::FontSet;
use crate::layout::paginate_to_fit;
use crate::page::{Align, Cell, Paper, Section, Sheet, Style};
use crate::writer::internal_error;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use rust_xlsxwriter::{Format, FormatAlign, FormatBorder, Image, Workbook, Worksheet, XlsxError};

/// Enlarges everything for the screen; printing scales it back to the page.
const ZOOM: f32 = 1.125;
const PIXELS_PER_POINT: f32 = 4.0 / 3.0;
/// Spreadsheet programs set lines further apart, Chinese ones most.
const LINE_SPACING: f32 = 1.15;
/// How far the edge of a box may move to a column's, in points.
const MAX_SNAP_DISTANCE: f32 = 32.0;
/// Excel's limit is 409 points.
const MAX_ROW_HEIGHT: f32 = 400.0;
/// Excel's limit is 31, of which a number may take some.
const MAX_TAB_CHARS: usize = 28;
/// Excel's code for A4.
const A4_CODE: u8 = 9;

type Written<T = ()> = std::result::Result<T, XlsxError>;

/// The workbook of these forms.
pub fn write(sheets: &[Sheet], language: Language) -> Result<Vec<u8>> {
    let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
    let mut workbook = Workbook::new();
    let mut names = Vec::new();
    // Column widths are counted in digits of the default font. Where Calibri is missing, a round stamp would be oval.
    let default = Format::new().set_font_name("Arial").set_font_size(10);
    workbook.set_default_format(&default, 17, 64).map_err(internal_error)?;
    for sheet in sheets {
        let name = tab_name(&sheet.name);
        let earlier = names.iter().filter(|earlier| **earlier == name).count();
        let tab = workbook.add_worksheet();
        let named = match earlier {
            0 => tab.set_name(name.as_str()),
            _ => tab.set_name(format!("{name}{}", earlier + 1)),
        };
        named.map_err(internal_error)?;
        names.push(name);
        set_up_page(tab, sheet, language, fonts);
        write_sheet(tab, sheet, fonts).map_err(internal_error)?;
    }
    workbook.save_to_buffer().map_err(internal_error)
}

fn tab_name(name: &str) -> String {
    let allowed = name.chars().filter(|character| !"[]:*?/\\'".contains(*character));
    allowed.take(MAX_TAB_CHARS).collect()
}

fn set_up_page(tab: &mut Worksheet, sheet: &Sheet, language: Language, fonts: &FontSet) {
    // An upright form takes no more pages than its PDF; zero is any number.
    let pages = match sheet.paper {
        Paper::Portrait => paginate_to_fit(sheet, &Default::default(), fonts).0.len(),
        Paper::Report | Paper::Landscape | Paper::Spread | Paper::Label => 0,
    };
    let page = translate(language, "paper.page", &[("page", "&P"), ("pages", "&N")]);
    // An ampersand starts a code, and so would a digit after the font size.
    let title = sheet.title.replace('&', "&&");
    tab.set_paper_size(A4_CODE)
        .set_print_fit_to_pages(1, u16::try_from(pages).unwrap_or_default())
        .set_margins(0.55, 0.45, 0.45, 0.7, 0.3, 0.3)
        .set_screen_gridlines(false)
        .set_footer(format!("&L&8 {title}&R&8 {page}"));
    if matches!(sheet.paper, Paper::Landscape | Paper::Spread) {
        tab.set_landscape();
    }
}

fn write_sheet(tab: &mut Worksheet, sheet: &Sheet, fonts: &FontSet) -> Written {
    let margins = Margins::of(sheet.paper);
    let size = |section: &&Section| (section.kind.is_table(), section.columns.len());
    let Some(main) = sheet.sections.iter().max_by_key(size) else {
        return Ok(());
    };
    let mut grid = column_edges(main, &margins, fonts);
    if sheet.paper == Paper::Portrait {
        add_quarters(&mut grid, &margins);
    }
    // A narrow table lacks columns for the rows of boxes.
    let most = sheet.sections.iter().map(|section| section.columns.len()).max();
    while grid.len() <= most.unwrap_or_default() {
        let widest = (1..grid.len()).max_by_key(|at| pixels(grid[*at] - grid[*at - 1]));
        let Some(at) = widest else { return Ok(()) };
        grid.insert(at, f32::midpoint(grid[at - 1], grid[at]));
    }
    for (column, edges) in (0..).zip(grid.windows(2)) {
        tab.set_column_width_pixels(column, pixels(edges[1] - edges[0]))?;
    }
    let mut row = 0;
    let mut was_table = false;
    for section in sheet.sections.iter().filter(|section| !section.rows.is_empty()) {
        if row > 0 && (was_table || section.kind.is_table()) {
            tab.set_row_height(row, 6)?;
            row += 1;
        }
        was_table = section.kind.is_table();
        let starts = snap(&column_edges(section, &margins, fonts), &grid);
        let edges: Vec<f32> = starts.iter().map(|start| grid[*start]).collect();
        let head = Some(&section.head).filter(|head| !head.is_empty());
        if head.is_some() && std::ptr::eq(section, main) {
            tab.set_repeat_rows(row, row)?;
        }
        let rows = head.map(|head| (head, true)).into_iter();
        for (cells, is_head) in rows.chain(section.rows.iter().map(|cells| (cells, false))) {
            let place = RowPlace {
                row,
                starts: &starts,
                is_ruled: section.kind.is_ruled(),
                is_head,
            };
            row += place.write(tab, cells, &wrap_row(section, &edges, cells, fonts))?;
        }
    }
    Ok(())
}

/// Divides a wide column of texts at the page's quarters, where the boxes of an upright form end.
fn add_quarters(grid: &mut Vec<f32>, margins: &Margins) {
    for share in [0.25, 0.5, 0.75] {
        let edge = margins.left + margins.width() * share;
        if grid.iter().all(|known| (known - edge).abs() > MAX_SNAP_DISTANCE) {
            grid.insert(grid.partition_point(|known| *known < edge), edge);
        }
    }
}

fn pixels(points: f32) -> u32 {
    (points * ZOOM * PIXELS_PER_POINT).round() as u32
}

/// For each edge the index of the nearest one of the grid, leaving every column at least one of the grid's.
fn snap(edges: &[f32], grid: &[f32]) -> Vec<usize> {
    let mut next = 0;
    let nearest = |(at, edge): (usize, &f32)| {
        let last = grid.len().saturating_sub(edges.len() - at);
        let distance = |index: &usize| pixels((grid[*index] - edge).abs());
        let index = (next..=last).min_by_key(distance).unwrap_or(last);
        next = index + 1;
        index
    };
    edges.iter().enumerate().map(nearest).collect()
}

/// Where a row of a section goes.
struct RowPlace<'a> {
    row: u32,
    /// The tab's column at which each of the section's begins, and the one after the last.
    starts: &'a [usize],
    is_ruled: bool,
    is_head: bool,
}

impl RowPlace<'_> {
    /// Writes the row and returns how many of the tab's it took.
    fn write(&self, tab: &mut Worksheet, cells: &[Cell], wrapped: &[WrappedCell]) -> Written<u32> {
        let height = |cell: &WrappedCell| cell.text_height() * LINE_SPACING + cell.picture_height();
        let height = (wrapped.iter().map(height).fold(0.0, f32::max) + 4.0) * ZOOM;
        let count = (height / MAX_ROW_HEIGHT).ceil().max(1.0);
        let rows = count as u32;
        for row in self.row..self.row + rows {
            tab.set_row_height(row, (height / count).ceil())?;
        }
        for ((first, cell), wrapped) in first_columns(cells).zip(wrapped) {
            let end = (first + 1 + cell.extra_columns).min(self.starts.len() - 1);
            let column = self.starts[first] as u16;
            let last = self.starts[end].saturating_sub(1) as u16;
            let format = self.format(cell, wrapped.align);
            if last > column || rows > 1 {
                tab.merge_range(self.row, column, self.row + rows - 1, last, "", &format)?;
            }
            write_value(tab, self.row, column, cell, &format)?;
            for placed in &wrapped.pictures {
                let [width, height] = placed.size.map(pixels);
                let image = Image::new_from_buffer(&placed.picture.file)?.set_scale_to_size(width, height, true);
                let top = wrapped.text_height() * LINE_SPACING + placed.at[1] + 2.0;
                tab.insert_image_with_offset(self.row, column, &image, pixels(placed.at[0] + 2.0), pixels(top))?;
            }
        }
        Ok(rows)
    }

    fn format(&self, cell: &Cell, align: Align) -> Format {
        let style = cell.lines.first().map_or(Style::Compact, |(style, _)| *style);
        let mut format = font(style).set_align(FormatAlign::Top).set_align(match align {
            Align::Left => FormatAlign::Left,
            Align::Centre => FormatAlign::Center,
            Align::Right => FormatAlign::Right,
        });
        if self.is_ruled {
            format = format.set_border(FormatBorder::Thin);
        }
        if self.is_head {
            format = format.set_background_color(0x00EC_ECEC_u32);
        }
        let looks_like_formula = |(_, text): &(Style, String)| text.starts_with(['=', '+', '-', '@']);
        match cell.number {
            // `_ ` keeps a number a space away from the border and the next cell's text.
            Some((_, 0)) => format.set_num_format("#,##0_ "),
            Some((_, scale)) => format.set_num_format(format!("#,##0.{}_ ", "0".repeat(scale))),
            // The prefix keeps it text after it is edited.
            None if cell.lines.first().is_some_and(looks_like_formula) => format.set_text_wrap().set_quote_prefix(),
            None => format.set_text_wrap(),
        }
    }
}

fn font(style: Style) -> Format {
    let size = (style.size() * ZOOM * 2.0).floor() / 2.0;
    let format = Format::new().set_font_name("Arial").set_font_size(size);
    match style {
        Style::Muted => format.set_font_color(0x005C_5C5C_u32),
        style if style.is_bold() => format.set_bold(),
        _ => format,
    }
}

fn write_value(tab: &mut Worksheet, row: u32, column: u16, cell: &Cell, format: &Format) -> Written {
    // Parsing gives the float nearest to the decimal, which is what typing it would store.
    let number = cell
        .number
        .and_then(|(value, scale)| format!("{value}e-{scale}").parse::<f64>().ok());
    match (number, cell.lines.as_slice()) {
        (Some(number), _) => tab.write_number_with_format(row, column, number, format)?,
        (None, []) => tab.write_blank(row, column, format)?,
        (None, [(_, text)]) => tab.write_string_with_format(row, column, text.as_str(), format)?,
        (None, lines) => {
            let run = |(at, (style, text)): (usize, &(Style, String))| {
                (font(*style), if at == 0 { text.clone() } else { format!("\n{text}") })
            };
            let runs: Vec<(Format, String)> = lines.iter().enumerate().map(run).collect();
            let runs: Vec<(&Format, &str)> = runs.iter().map(|(font, text)| (font, text.as_str())).collect();
            tab.write_rich_string_with_format(row, column, &runs, format)?
        }
    };
    Ok(())
}
