//! Lays out one product label, in millimetres: the barcode as large as is useful, and the text as large as fits.

use super::stock::Stock;
use super::symbol::{Code, Symbol};
use crate::label_printing::types::{LabelDrawing, LabelDrawingLine};
use base::error::{ErrorCode, Result};
use print::fonts::FontSet;
use print::layout::MM;

/// A module is a barcode's narrowest bar or dot. GS1 requires 0.25 mm, which two dots at 203 dpi just reach.
const MIN_MODULE: f32 = 0.249;
const MAX_SQUARE_MODULE: f32 = 0.9;
const MAX_LINEAR_MODULE: f32 = 0.51;
/// Font sizes in half points, tried in turn.
const TEXT_SIZES: [u8; 9] = [28, 24, 20, 18, 16, 14, 12, 11, SMALLEST_SIZE];
/// The name and the maker are dropped before the numbers get smaller than this.
const MIN_FULL_SIZE: u8 = 11;
/// A smaller size is tried before the name is cut, down to this size.
const CUT_NAME_SIZE: u8 = 14;
const SMALLEST_SIZE: u8 = 10;
const MAKER_LINES: usize = 3;
const LEADING: f32 = 1.3;
const FRAME_WIDTH: f32 = 0.25;
/// The width of the frame, which holds the widest hidden code.
const CODE_EMS: f32 = 7.9;

/// What one label shows.
pub(crate) struct ProductLabel<'a> {
    /// Tried in turn, until one fits.
    pub(crate) codes: Vec<Code>,
    pub(crate) name: &'a str,
    pub(crate) maker: &'a str,
    /// Captions and numbers, which are never cut; the last is the most specific.
    pub(crate) numbers: Vec<(&'a str, &'a str)>,
    /// The caption and the hidden code, framed for a scratch-off sticker.
    pub(crate) hidden: Option<(&'a str, String)>,
}

/// A corner and a size.
type Area = [[f32; 2]; 2];

/// Draws a label.
pub(crate) fn draw(stock: &Stock, label: &ProductLabel<'_>) -> Result<LabelDrawing> {
    let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
    for code in &label.codes {
        let symbol = code.encode()?;
        // A smaller barcode leaves more room for the text.
        for share in [0.5, 0.42, 0.34] {
            let mut drawing = LabelDrawing {
                size: stock.label,
                content: code.readable(),
                ..LabelDrawing::default()
            };
            let area = place_symbol(&mut drawing, stock, &symbol, share);
            if area.is_some_and(|area| place_text(&mut drawing, fonts, label, area, symbol.is_linear)) {
                return Ok(drawing);
            }
        }
    }
    let size = format!("{} × {}", stock.label[0], stock.label[1]);
    Err(ErrorCode::LabelsTooSmall.at("stock").with("size", size))
}

/// Draws the barcode on about this share of the label, and returns the area that is left for text.
fn place_symbol(drawing: &mut LabelDrawing, stock: &Stock, symbol: &Symbol, share: f32) -> Option<Area> {
    let [width, height] = stock.label;
    let margin = stock.margin;
    let modules = symbol.width as f32;
    let quiet = symbol.quiet_zone as f32;
    // The margin is blank, so it counts towards the quiet zone.
    let within = |side: f32| (side / (modules + 2.0 * quiet)).min((side - 2.0 * margin) / modules);
    let is_beside = !symbol.is_linear && width > 1.15 * height;
    let most = match (symbol.is_linear, is_beside) {
        (true, _) => within(width).min(MAX_LINEAR_MODULE),
        (false, true) => within(height).min(width * share / (modules + quiet)),
        (false, false) => within(width).min(height * (share + 0.1) / (modules + quiet)),
    };
    let snap = |length: f32| (length / stock.dot).round() * stock.dot;
    let module = (most.min(MAX_SQUARE_MODULE) / stock.dot).floor() * stock.dot;
    if module < MIN_MODULE {
        return None;
    }
    let side = modules * module;
    let gap = quiet * module;
    let edge = margin.max(gap);
    let centred = (width - side) / 2.0;
    // The text goes below bars, beside a square symbol on a wide label, and otherwise below the symbol.
    let (corner, row_height, area) = if symbol.is_linear {
        let bars = (height * (share - 0.15)).clamp(6.0, 32.0);
        let below = margin + bars + 0.5;
        let area = [[margin, below], [width - 2.0 * margin, height - margin - below]];
        ([centred, margin], snap(bars), area)
    } else if is_beside {
        let right = edge + side + gap.max(1.5);
        let area = [[right, margin], [width - margin - right, height - 2.0 * margin]];
        ([edge, (height - side) / 2.0], module, area)
    } else {
        let below = edge + side + gap;
        let area = [[margin, below], [width - 2.0 * margin, height - margin - below]];
        ([centred, edge], module, area)
    };
    let [left, top] = corner.map(snap);
    drawing.bars.extend(symbol.runs.iter().map(|run| {
        let [x, y, length] = run.map(|count| count as f32);
        [[left + x * module, top + y * row_height], [length * module, row_height]]
    }));
    Some(area)
}

/// Writes the text in the largest size that fits; false if none does.
fn place_text(drawing: &mut LabelDrawing, fonts: &FontSet, label: &ProductLabel<'_>, area: Area, linear: bool) -> bool {
    let [[left, top], [width, height]] = area;
    let sizes = |least: u8| TEXT_SIZES.into_iter().filter(move |size| *size >= least);
    // Each level of detail is tried from the largest size down to its least, before any text is dropped.
    let attempts = [(Detail::Full, MIN_FULL_SIZE), (Detail::Name, 0), (Detail::Numbers, 0)];
    for (detail, half_points) in attempts
        .into_iter()
        .flat_map(|(detail, least)| sizes(least).map(move |size| (detail, size)))
    {
        let text = TextBlock {
            fonts,
            half_points,
            points: f32::from(half_points) / 2.0,
            width,
        };
        let below_bars = linear.then_some(drawing.content.as_str());
        let Some(lines) = text.lines(label, below_bars, detail) else {
            continue;
        };
        let em = text.points / MM;
        let step = text.points / MM * LEADING;
        let hidden = label.hidden.as_ref();
        // The frame has a line of its own, below its caption.
        let reserved = if hidden.is_some() { step * 2.4 } else { 0.0 };
        let spare = height - reserved - lines.len() as f32 * step;
        if spare < 0.0 || hidden.is_some_and(|(caption, _)| !text.fits(caption) || width < CODE_EMS * em) {
            continue;
        }
        let first = top + em + if linear { 0.0 } else { spare / 2.0 };
        for (row, (weight, line)) in lines.into_iter().enumerate() {
            drawing
                .lines
                .push(text.line_at([left, first + row as f32 * step], weight, line));
        }
        if let Some((caption, code)) = hidden {
            text.draw_hidden_code(drawing, [left, top + height], caption, code);
        }
        return true;
    }
    false
}

/// How much text a label has room for.
#[derive(Clone, Copy, PartialEq)]
enum Detail {
    Full,
    /// One line of the name, and the two most specific numbers.
    Name,
    /// The most specific number.
    Numbers,
}

#[derive(Clone, Copy, PartialEq)]
enum Weight {
    Regular,
    Bold,
}

/// Text of one size in a column.
struct TextBlock<'a> {
    fonts: &'a FontSet,
    half_points: u8,
    points: f32,
    width: f32,
}

impl TextBlock<'_> {
    fn fits(&self, text: &str) -> bool {
        self.fonts.unshaped_width(text, self.points) <= self.width * MM
    }

    fn line_at(&self, at: [f32; 2], weight: Weight, text: String) -> LabelDrawingLine {
        LabelDrawingLine {
            at,
            half_points: self.half_points,
            bold: weight == Weight::Bold,
            text,
        }
    }

    /// Draws the code in its frame, with the caption above it.
    fn draw_hidden_code(&self, drawing: &mut LabelDrawing, bottom_left: [f32; 2], caption: &str, code: &str) {
        let em = self.points / MM;
        let step = em * LEADING;
        let wide = CODE_EMS * em;
        let high = 1.3 * step;
        let [x, bottom] = bottom_left;
        let y = bottom - high;
        let inset = (wide - self.fonts.unshaped_width(code, em)) / 2.0;
        drawing.lines.extend([
            self.line_at([x, y - 0.35 * em], Weight::Regular, caption.to_owned()),
            self.line_at([x + inset, y + high / 2.0 + 0.36 * em], Weight::Bold, code.to_owned()),
        ]);
        drawing
            .bars
            .extend([y, y + high - FRAME_WIDTH].map(|y| [[x, y], [wide, FRAME_WIDTH]]));
        drawing
            .bars
            .extend([x, x + wide - FRAME_WIDTH].map(|x| [[x, y], [FRAME_WIDTH, high]]));
    }

    /// At most so many lines of a text, and whether they hold all of it.
    fn wrap(&self, text: &str, most: usize) -> (Vec<String>, bool) {
        let text = self.fonts.sanitize(text);
        let all = self.fonts.wrap(&text, self.points, self.width * MM);
        let mut lines: Vec<String> = all.iter().take(most).map(|line| line.trim_end().to_owned()).collect();
        let is_whole = all.len() <= most;
        if !is_whole && let Some(last) = lines.last_mut() {
            while !self.fits(&format!("{last}…")) && last.pop().is_some() {}
            last.push('…');
        }
        (lines, is_whole)
    }

    /// The lines of a label; `None` if a smaller size would show more.
    fn lines(
        &self,
        label: &ProductLabel<'_>,
        below_bars: Option<&str>,
        detail: Detail,
    ) -> Option<Vec<(Weight, String)>> {
        let (name_lines, numbers) = match detail {
            Detail::Full => (2, usize::MAX),
            Detail::Name => (1, 2),
            Detail::Numbers => (0, 1),
        };
        let is_smallest = |least: u8| self.points <= f32::from(least) / 2.0;
        let mut lines = Vec::new();
        let mut add = |weight: Weight, more: Vec<String>| lines.extend(more.into_iter().map(|line| (weight, line)));
        if let Some(content) = below_bars {
            if !self.fits(content) {
                return None;
            }
            add(Weight::Regular, vec![content.to_owned()]);
        }
        let (name, is_whole) = self.wrap(label.name, name_lines);
        if !is_whole && name_lines > 0 && !is_smallest(CUT_NAME_SIZE) {
            return None;
        }
        add(Weight::Bold, name);
        for (caption, number) in label.numbers.iter().skip(label.numbers.len().saturating_sub(numbers)) {
            let (together, is_whole) = self.wrap(&format!("{caption} {number}"), 1);
            if is_whole {
                add(Weight::Regular, together);
            } else if detail != Detail::Full && is_smallest(SMALLEST_SIZE) {
                let (wrapped, _) = self.wrap(&format!("{caption} {number}"), usize::MAX);
                add(Weight::Regular, wrapped);
            } else {
                return None;
            }
        }
        if detail == Detail::Full {
            let (maker, is_whole) = self.wrap(label.maker, MAKER_LINES);
            if !is_whole && !is_smallest(MIN_FULL_SIZE) {
                return None;
            }
            add(Weight::Regular, maker);
        }
        Some(lines)
    }
}
