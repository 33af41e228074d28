//! The sheets and rolls that product labels are printed on, in millimetres.

use base::error::{ErrorCode, Result};

const A4: [f32; 2] = [210.0, 297.0];
const MM_PER_INCH: f32 = 25.4;
/// The resolution that is assumed of an office printer.
const SHEET_DPI: f32 = 300.0;

/// A grid of labels, centred on an A4 sheet.
struct Grid {
    columns: u32,
    rows: u32,
    label: [f32; 2],
    column_gap: f32,
    /// Within a label. Where the grid reaches the sheet's edge, it avoids what an office printer cannot print.
    margin: f32,
}

#[rustfmt::skip]
const SHEETS: [Grid; 5] = [
    Grid { columns: 2, rows: 4, label: [105.0, 74.0], column_gap: 0.0, margin: 5.0 },
    Grid { columns: 3, rows: 7, label: [63.5, 38.1], column_gap: 2.54, margin: 2.0 },
    Grid { columns: 3, rows: 8, label: [70.0, 37.0], column_gap: 0.0, margin: 4.5 },
    Grid { columns: 4, rows: 10, label: [52.5, 29.7], column_gap: 0.0, margin: 4.5 },
    Grid { columns: 5, rows: 13, label: [38.1, 21.2], column_gap: 2.54, margin: 1.5 },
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
        // The usual resolutions of label printers.
        if ![203, 300, 600].contains(&dpi) {
            let error = ErrorCode::UnknownChoice.at("dpi");
            return Err(error.with("value", dpi).with("expected", "203, 300, 600"));
        }
        let unknown = || ErrorCode::LabelsStock.at("stock").with("value", name);
        Self::sheet(name).or_else(|| Self::roll(name, dpi)).ok_or_else(unknown)
    }

    fn sheet(name: &str) -> Option<Self> {
        let count: u32 = name.strip_prefix("a4-")?.parse().ok()?;
        let grid = SHEETS.into_iter().find(|grid| grid.columns * grid.rows == count)?;
        let [width, height] = grid.label;
        let left = (A4[0] - grid.columns as f32 * (width + grid.column_gap) + grid.column_gap) / 2.0;
        let top = (A4[1] - grid.rows as f32 * height) / 2.0;
        let corner = |at: u32| {
            let column = (at % grid.columns) as f32;
            let row = (at / grid.columns) as f32;
            [left + column * (width + grid.column_gap), top + row * height]
        };
        Some(Self {
            page: A4,
            label: grid.label,
            corners: (0..count).map(corner).collect(),
            margin: grid.margin,
            dot: MM_PER_INCH / SHEET_DPI,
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
            dot: MM_PER_INCH / dpi as f32,
        })
    }

    /// Labels on each page.
    pub(crate) fn positions(&self) -> usize {
        self.corners.len()
    }
}
