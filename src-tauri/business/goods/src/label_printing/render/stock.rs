//! The sheets and rolls that product labels are printed on, in millimetres.

use base::error::{ErrorCode, Result};

const A4: [f32; 2] = [210.0, 297.0];
/// Columns and rows, a label's size, the gap between columns, and the margin within a label. Each grid is centred on the
/// sheet. Where it reaches the edge, the margin keeps clear of what an office printer cannot print.
const SHEETS: [([u32; 2], [f32; 2], f32, f32); 5] = [
    ([2, 4], [105.0, 74.0], 0.0, 5.0),
    ([3, 7], [63.5, 38.1], 2.54, 2.0),
    ([3, 8], [70.0, 37.0], 0.0, 4.5),
    ([4, 10], [52.5, 29.7], 0.0, 4.5),
    ([5, 13], [38.1, 21.2], 2.54, 1.5),
];
/// The least and the greatest side of a label on a roll.
const ROLL_SIDES: std::ops::RangeInclusive<u16> = 15..=210;

/// A sheet or roll of labels.
pub(crate) struct Stock {
    pub(super) page: [f32; 2],
    pub(super) label: [f32; 2],
    /// The corner of each label on a page, row by row.
    pub(super) corners: Vec<[f32; 2]>,
    pub(super) margin: f32,
    /// The size of a printer's dot. Modules are whole dots, or their widths would vary.
    pub(super) dot: f32,
}

impl Stock {
    /// `a4-24`, or `60x40` for a roll and a printer of this resolution.
    pub(crate) fn parse(name: &str, dpi: u32) -> Result<Self> {
        if ![203, 300, 600].contains(&dpi) {
            let error = ErrorCode::UnknownChoice.at("dpi");
            return Err(error.with("value", dpi).with("expected", "203, 300, 600"));
        }
        let unknown = || ErrorCode::LabelsStock.at("stock").with("value", name);
        Self::sheet(name).or_else(|| Self::roll(name, dpi)).ok_or_else(unknown)
    }

    fn sheet(name: &str) -> Option<Self> {
        let count: u32 = name.strip_prefix("a4-")?.parse().ok()?;
        let ([columns, rows], label, gap, margin) = SHEETS.into_iter().find(|([x, y], ..)| x * y == count)?;
        let left = (A4[0] - columns as f32 * (label[0] + gap) + gap) / 2.0;
        let top = (A4[1] - rows as f32 * label[1]) / 2.0;
        let corner = |at: u32| {
            let [column, row] = [at % columns, at / columns].map(|place| place as f32);
            [left + column * (label[0] + gap), top + row * label[1]]
        };
        Some(Self {
            page: A4,
            label,
            corners: (0..count).map(corner).collect(),
            margin,
            dot: 25.4 / 300.0,
        })
    }

    fn roll(name: &str, dpi: u32) -> Option<Self> {
        let (width, height) = name.split_once(['x', 'X', '×', '*'])?;
        let side = |text: &str| text.trim().parse().ok().filter(|side: &u16| ROLL_SIDES.contains(side));
        let label = [side(width)?, side(height)?].map(f32::from);
        Some(Self {
            page: label,
            label,
            corners: vec![[0.0, 0.0]],
            margin: 2.0,
            dot: 25.4 / dpi as f32,
        })
    }

    /// Labels on each page.
    pub(crate) fn positions(&self) -> usize {
        self.corners.len()
    }
}
