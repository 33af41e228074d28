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
    let (corner, row, area) = if symbol.is_linear {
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
        [[left + x * module, top + y * row], [length * module, row]]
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
        let reserved = hidden.map_or(0.0, |_| step * 2.4);
        let spare = height - reserved - lines.len() as f32 * step;
        if spare < 0.0 || hidden.is_some_and(|(caption, _)| !text.fits(caption) || width < CODE_EMS * em) {
            continue;
        }
        let mut write = |at, bold, text: String| {
            drawing.lines.push(LabelDrawingLine {
                at,
                half_points,
                bold,
                text,
            });
        };
        let first = top + em + if linear { 0.0 } else { spare / 2.0 };
        for (row, (bold, line)) in lines.into_iter().enumerate() {
            write([left, first + row as f32 * step], bold, line);
        }
        if let Some((caption, code)) = hidden {
            let wide = CODE_EMS * em;
            let high = 1.3 * step;
            let x = left;
            let y = top + height - high;
            write([x, y - 0.35 * em], false, (*caption).to_owned());
            let inset = (wide - fonts.unshaped_width(code, em)) / 2.0;
            write([x + inset, y + high / 2.0 + 0.36 * em], true, code.clone());
            drawing
                .bars
                .extend([y, y + high - FRAME_WIDTH].map(|y| [[x, y], [wide, FRAME_WIDTH]]));
            drawing
                .bars
                .extend([x, x + wide - FRAME_WIDTH].map(|x| [[x, y], [FRAME_WIDTH, high]]));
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

/// Text of one size in a column.
struct TextBlock<'a> {
    fonts: &'a FontSet,
    points: f32,
    width: f32,
}

impl TextBlock<'_> {
    fn fits(&self, text: &str) -> bool {
        self.fonts.unshaped_width(text, self.points) <= self.width * MM
    }

    /// At most so many lines of a text, and whether they hold all of it.
    fn wrap(&self, text: &str, most: usize) -> (Vec<String>, bool) {
        let text = self.fonts.sanitize(text);
        let all = self.fonts.wrap(&text, self.points, self.width * MM);
        let mut lines: Vec<String> = all.iter().take(most).map(|line| line.trim_end().to_owned()).collect();
        if let Some(last) = lines.last_mut().filter(|_| all.len() > most) {
            while !self.fits(&format!("{last}…")) && last.pop().is_some() {}
            last.push('…');
        }
        (lines, all.len() <= most)
    }

    /// Each line and whether it is bold; `None` if a smaller size would show more.
    fn lines(&self, label: &ProductLabel<'_>, below_bars: Option<&str>, detail: Detail) -> Option<Vec<(bool, String)>> {
        let (name_lines, numbers) = match detail {
            Detail::Full => (2, usize::MAX),
            Detail::Name => (1, 2),
            Detail::Numbers => (0, 1),
        };
        let is_smallest = |least: u8| self.points <= f32::from(least) / 2.0;
        let mut lines = Vec::new();
        let mut add = |bold: bool, more: Vec<String>| lines.extend(more.into_iter().map(|line| (bold, line)));
        if let Some(content) = below_bars {
            if !self.fits(content) {
                return None;
            }
            add(false, vec![content.to_owned()]);
        }
        let (name, is_whole) = self.wrap(label.name, name_lines);
        if !is_whole && name_lines > 0 && !is_smallest(CUT_NAME_SIZE) {
            return None;
        }
        add(true, name);
        for (caption, number) in label.numbers.iter().skip(label.numbers.len().saturating_sub(numbers)) {
            let (together, is_whole) = self.wrap(&format!("{caption} {number}"), 1);
            if is_whole {
                add(false, together);
            } else if detail != Detail::Full && is_smallest(SMALLEST_SIZE) {
                add(false, self.wrap(&format!("{caption} {number}"), usize::MAX).0);
            } else {
                return None;
            }
        }
        if detail == Detail::Full {
            let (maker, is_whole) = self.wrap(label.maker, MAKER_LINES);
            if !is_whole && !is_smallest(MIN_FULL_SIZE) {
                return None;
            }
            add(false, maker);
        }
        Some(lines)
    }
}
