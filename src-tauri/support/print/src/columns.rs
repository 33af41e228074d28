//! Computes the widths of columns and wraps cells into them, in points.

use crate::fonts::FontSet;
use crate::page::{Align, Cell, Paper, Section, Style};
use crate::picture::Picture;

/// The size of an upright page (ISO 216).
const A4: [f32; 2] = [595.28, 841.89];
/// Between unruled columns.
const COLUMN_GAP: f32 = 9.0;
/// Between a rule and the text beside it.
pub(crate) const BOX_PADDING: f32 = 3.5;
/// Between the pictures of a cell.
const PICTURE_GAP: f32 = 4.0;
/// Limits for a fitted column of texts, tried in turn until the other columns have room.
const FITTED_TEXT_LIMITS: [f32; 4] = [120.0, 90.0, 65.0, 45.0];
/// A wider heading of a fitted column wraps between its words.
const MAX_UNWRAPPED_HEADING: f32 = 48.0;
/// The part of a table that fitted columns should take at most, and the part that they may.
const FITTED_SHARES: [f32; 2] = [0.72, 0.85];

/// A page's size and the edges of its body.
#[derive(Clone, Copy)]
pub struct Margins {
    pub page: [f32; 2],
    pub left: f32,
    pub right: f32,
    pub top: f32,
    pub bottom: f32,
}

impl Margins {
    pub const fn of(paper: Paper) -> Self {
        let (page, [left, right, top, bottom]) = match paper {
            Paper::Report => (A4, [57.0, 43.0, 43.0, 74.0]),
            Paper::Portrait => (A4, [42.0, 34.0, 30.0, 52.0]),
            Paper::Label => ([283.5, 425.2], [11.0, 11.0, 11.0, 32.0]),
            Paper::Spread => ([2.0 * A4[0], A4[1]], [34.0, 34.0, 30.0, 52.0]),
            Paper::Landscape => ([A4[1], A4[0]], [34.0, 34.0, 30.0, 52.0]),
        };
        Self {
            page,
            left,
            right: page[0] - right,
            top,
            bottom: page[1] - bottom,
        }
    }

    /// The same page in the units of content that is printed at this scale.
    pub(crate) fn at_scale(self, scale: f32) -> Self {
        Self {
            page: self.page.map(|side| side / scale),
            left: self.left / scale,
            right: self.right / scale,
            top: self.top / scale,
            bottom: self.bottom / scale,
        }
    }

    pub const fn width(&self) -> f32 {
        self.right - self.left
    }
}

/// A picture at its printed size.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedPicture {
    pub picture: Picture,
    /// Its top left corner.
    pub at: [f32; 2],
    pub size: [f32; 2],
}

/// A cell whose texts are cut into lines.
#[derive(Clone)]
pub(crate) struct WrappedCell {
    /// Its left edge and its width, with padding.
    pub(crate) outer: [f32; 2],
    /// The left edge and the width of its content.
    pub(crate) inner: [f32; 2],
    pub(crate) align: Align,
    pub(crate) lines: Vec<(Style, String)>,
    /// Positioned from the left edge of the content and from below the last line.
    pub(crate) pictures: Vec<PlacedPicture>,
}

impl WrappedCell {
    pub(crate) fn text_height(&self) -> f32 {
        self.lines.iter().map(|(style, _)| style.leading()).sum()
    }

    pub(crate) fn picture_height(&self) -> f32 {
        self.pictures.iter().map(|placed| placed.size[1]).fold(0.0, f32::max)
    }
}

/// The left edges of a section's columns, followed by the right edge of the last.
pub(crate) fn column_edges(section: &Section, margins: &Margins, fonts: &FontSet) -> Vec<f32> {
    let gap = if section.kind.is_ruled() { 0.0 } else { COLUMN_GAP };
    let whole = margins.width() - gap * section.columns.len().saturating_sub(1) as f32;
    let fitted = fitted_widths(section, whole, fonts);
    let rest = whole - fitted.iter().sum::<f32>();
    let shares: f32 = section.columns.iter().map(|column| column.share).sum();
    let mut edges = vec![margins.left];
    let mut edge = margins.left;
    for (column, fitted) in section.columns.iter().zip(&fitted) {
        let share = if shares > 0.0 {
            column.share / shares
        } else {
            1.0 / section.columns.len() as f32
        };
        edge += fitted + rest * share + gap;
        edges.push(edge.min(margins.right));
    }
    edges
}

/// The width of each fitted column; zero for the others.
fn fitted_widths(section: &Section, whole: f32, fonts: &FontSet) -> Vec<f32> {
    let mut content = vec![0.0_f32; section.columns.len()];
    let is_fitted = |at: usize| section.columns.get(at).is_some_and(|column| column.share <= 0.0);
    let widest = |cell: &Cell, breaks: &[char]| {
        let widths = cell
            .lines
            .iter()
            .flat_map(|(style, text)| text.split(breaks).map(|line| fonts.unshaped_width(line, style.size())));
        widths.fold(0.0, f32::max) + 2.0 * BOX_PADDING + 1.0
    };
    for row in &section.rows {
        for (at, cell) in first_columns(row).filter(|(at, cell)| is_fitted(*at) && cell.extra_columns == 0) {
            content[at] = content[at].max(widest(cell, &['\n']));
        }
    }
    let unwrapped = |cell: &Cell| widest(cell, &['\n']).min(MAX_UNWRAPPED_HEADING);
    let heading = |cell: &Cell| widest(cell, &['\n', ' ']).max(unwrapped(cell));
    let heading = |at: usize| section.head.get(at).map_or(0.0, heading);
    let mut widths = Vec::new();
    for limit in FITTED_TEXT_LIMITS {
        let width = |at: usize| match (is_fitted(at), section.columns[at].right) {
            (false, _) => 0.0,
            (true, true) => content[at].max(heading(at)),
            (true, false) => content[at].min(limit).max(heading(at)),
        };
        widths = (0..content.len()).map(width).collect();
        if widths.iter().sum::<f32>() <= whole * FITTED_SHARES[0] {
            break;
        }
    }
    let scale = (whole * FITTED_SHARES[1] / widths.iter().sum::<f32>().max(1.0)).min(1.0);
    widths.into_iter().map(|width| width * scale).collect()
}

/// The cells of a row, each with the first column that it covers.
pub(crate) fn first_columns(row: &[Cell]) -> impl Iterator<Item = (usize, &Cell)> {
    row.iter().scan(0, |next, cell| {
        let first = *next;
        *next += 1 + cell.extra_columns;
        Some((first, cell))
    })
}

/// Wraps a row of a section whose columns have these edges. Empty table cells get a space, for screen readers.
pub(crate) fn wrap_row(section: &Section, edges: &[f32], row: &[Cell], fonts: &FontSet) -> Vec<WrappedCell> {
    let count = section.columns.len();
    let wrap = |(first, cell): (usize, &Cell)| {
        let end = (first + 1 + cell.extra_columns).min(count);
        let outer = [edges[first], edges[end] - edges[first]];
        let inner = match section.kind.is_ruled() {
            true => [outer[0] + BOX_PADDING, outer[1] - 2.0 * BOX_PADDING],
            false if end < count => [outer[0], outer[1] - COLUMN_GAP],
            false => outer,
        };
        let mut lines = Vec::new();
        for (style, text) in &cell.lines {
            let text = fonts.sanitize(text);
            let cut = fonts.wrap(&text, style.size(), inner[1]);
            lines.extend(cut.into_iter().map(|line| (*style, line.to_owned())));
        }
        if lines.is_empty() && section.kind.is_table() {
            lines.push((Style::Muted, " ".to_owned()));
        }
        let of_column = if section.columns[first].right {
            Align::Right
        } else {
            Align::Left
        };
        let align = cell.align.unwrap_or(of_column);
        WrappedCell {
            outer,
            inner,
            align,
            lines,
            pictures: place_pictures(cell, inner[1], align),
        }
    };
    first_columns(row)
        .filter(|(first, _)| *first < count)
        .map(wrap)
        .collect()
}

fn place_pictures(cell: &Cell, width: f32, align: Align) -> Vec<PlacedPicture> {
    let sizes = cell.pictures.iter().map(|(picture, bounds)| picture.fitted(*bounds));
    let needed = sizes.clone().map(|size| size[0] + PICTURE_GAP).sum::<f32>() - PICTURE_GAP;
    let scale = (width / needed.max(1.0)).min(1.0);
    let height = sizes.clone().map(|size| size[1] * scale).fold(0.0, f32::max);
    let mut x = offset(align, width, needed * scale);
    let place = |((picture, _), size): (&(Picture, [u16; 2]), [f32; 2])| {
        let size = size.map(|side| side * scale);
        let at = [x, (height - size[1]) / 2.0];
        x += size[0] + PICTURE_GAP * scale;
        let picture = picture.clone();
        PlacedPicture { picture, at, size }
    };
    cell.pictures.iter().zip(sizes).map(place).collect()
}

/// Where content of width `used` begins within `width`.
pub(crate) fn offset(align: Align, width: f32, used: f32) -> f32 {
    match align {
        Align::Left => 0.0,
        Align::Centre => (width - used) / 2.0,
        Align::Right => width - used,
    }
}
