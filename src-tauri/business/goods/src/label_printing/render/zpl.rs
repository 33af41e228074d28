//! Writes labels in ZPL II as graphic fields. The printer then needs no Chinese font, prints exactly what the PDF shows,
//! and gets no user's text that it could take for a command.

use super::stock::Stock;
use crate::label_printing::types::{LabelDrawing, LabelDrawingLine};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use print::fonts::FontSet;
use print::layout::MM;
use rustybuzz::ttf_parser::OutlineBuilder;

/// The most bytes of one `^GF`.
const MAX_FIELD_BYTES: usize = 99_999;
/// Straight pieces of a glyph's curve.
const CURVE_STEPS: u8 = 4;

/// The label format of one label.
pub(crate) fn write_zpl(stock: &Stock, drawing: &LabelDrawing) -> Result<String> {
    let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
    let dots = |length: f32| (length / stock.dot).round() as usize;
    let [width, height] = drawing.size.map(dots);
    let mut bitmap = Bitmap {
        rows: vec![vec![0; width.div_ceil(8)]; height],
    };
    for [[x, y], [wide, high]] in &drawing.bars {
        for row in dots(*y)..dots(y + high) {
            bitmap.fill(row, dots(*x), dots(x + wide));
        }
    }
    for line in &drawing.lines {
        bitmap.write(fonts, line, stock.dot);
    }
    // The comment lets a person find a label in the file.
    let comment = drawing.content.replace('^', "%5E").replace('~', "%7E");
    let mut text = format!("^XA\n^FX {comment}^FS\n^PW{width}^LL{height}^LH0,0\n");
    let row_bytes = width.div_ceil(8);
    let band = MAX_FIELD_BYTES / row_bytes;
    for (at, rows) in bitmap.rows.chunks(band).enumerate() {
        let bytes = rows.len() * row_bytes;
        text += &format!(
            "^FO0,{}^GFA,{bytes},{bytes},{row_bytes},{}^FS\n",
            at * band,
            compress(rows)
        );
    }
    Ok(text + "^XZ\n")
}

/// Hex digits, in which `:` repeats a row, `,` fills one with white, and `G` to `Y` repeat a digit 1 to 19 times.
fn compress(rows: &[Vec<u8>]) -> String {
    let mut text = String::new();
    for (at, row) in rows.iter().enumerate() {
        if at > 0 && rows[at - 1] == *row {
            text.push(':');
            continue;
        }
        let used = row.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
        let digits = hex::encode_upper(&row[..used]);
        for run in digits
            .as_bytes()
            .chunk_by(|one, next| one == next)
            .flat_map(|run| run.chunks(19))
        {
            if run.len() > 1 {
                text.push(char::from(b'F' + run.len() as u8));
            }
            text.push(char::from(run[0]));
        }
        if used < row.len() {
            text.push(',');
        }
    }
    text
}

/// Rows of dots, the leftmost in the highest bit.
struct Bitmap {
    rows: Vec<Vec<u8>>,
}

impl Bitmap {
    fn fill(&mut self, row: usize, from: usize, to: usize) {
        let Some(row) = self.rows.get_mut(row) else { return };
        for x in from..to.min(row.len() * 8) {
            row[x / 8] |= 0x80 >> (x % 8);
        }
    }

    fn write(&mut self, fonts: &FontSet, line: &LabelDrawingLine, dot: f32) {
        let em = f32::from(line.half_points) / 2.0 / MM / dot;
        let [mut x, y] = line.at.map(|length| length / dot);
        for character in line.text.chars() {
            let mut outline = Outline::default();
            let (units_per_em, advance) = fonts.trace(character, &mut outline);
            let place = |[right, up]: [f32; 2]| [x + right * em / units_per_em, y - up * em / units_per_em];
            let edges: Vec<_> = outline.edges.iter().map(|edge| edge.map(place)).collect();
            self.fill_outline(&edges, if line.bold { 0.02 * em } else { 0.0 });
            x += advance * em;
        }
    }

    /// Fills by the non-zero rule. Each row is sampled twice and each span gets a dot, so that no thin stroke vanishes.
    fn fill_outline(&mut self, edges: &[[[f32; 2]; 2]], widen: f32) {
        let heights = || edges.iter().map(|[from, _]| from[1] as usize);
        for row in heights().min().unwrap_or(1)..=heights().max().unwrap_or(0) {
            for y in [row as f32 + 0.3, row as f32 + 0.7] {
                let crossing = edges.iter().filter(|[from, to]| (from[1] <= y) != (to[1] <= y));
                let cross = |[from, to]: &[[f32; 2]; 2]| {
                    let x = from[0] + (y - from[1]) * (to[0] - from[0]) / (to[1] - from[1]);
                    let winding = if to[1] > from[1] { 1 } else { -1 };
                    Crossing { x, winding }
                };
                let mut crossings: Vec<Crossing> = crossing.map(cross).collect();
                crossings.order_by(|one, other| one.x.total_cmp(&other.x));
                let mut winding = 0;
                for pair in crossings.windows(2) {
                    winding += pair[0].winding;
                    if winding != 0 {
                        let from = (pair[0].x - widen).round() as usize;
                        let to = (pair[1].x + widen).round();
                        self.fill(row, from, (to as usize).max(from + 1));
                    }
                }
            }
        }
    }
}

/// Where an edge crosses a row of dots.
struct Crossing {
    x: f32,
    /// 1 for an edge that runs down, −1 for one that runs up.
    winding: i32,
}

/// A glyph's contours as straight edges, in font units.
#[derive(Default)]
struct Outline {
    edges: Vec<[[f32; 2]; 2]>,
    start: [f32; 2],
    pen: [f32; 2],
}

impl Outline {
    /// Follows the Bézier curve from the pen through these points, by De Casteljau's algorithm.
    fn curve(&mut self, controls: &[[f32; 2]]) {
        let all = [&[self.pen][..], controls].concat();
        for step in 1..=CURVE_STEPS {
            let t = f32::from(step) / f32::from(CURVE_STEPS);
            let mut points = all.clone();
            while points.len() > 1 {
                let between = |pair: &[[f32; 2]]| [0, 1].map(|axis| pair[0][axis] * (1.0 - t) + pair[1][axis] * t);
                points = points.windows(2).map(between).collect();
            }
            self.line_to(points[0][0], points[0][1]);
        }
    }
}

impl OutlineBuilder for Outline {
    fn move_to(&mut self, x: f32, y: f32) {
        self.start = [x, y];
        self.pen = [x, y];
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.edges.push([self.pen, [x, y]]);
        self.pen = [x, y];
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.curve(&[[x1, y1], [x, y]]);
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.curve(&[[x1, y1], [x2, y2], [x, y]]);
    }

    fn close(&mut self) {
        self.line_to(self.start[0], self.start[1]);
    }
}
