//! Requests and replies of product labels.

use base::replies::GeneratedFile;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The barcode on a product label.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LabelSymbol {
    /// A QR code with the address.
    #[default]
    Qr,
    /// GS1 DataMatrix; without a GTIN, a Data Matrix with the address.
    Datamatrix,
    /// GS1-128; without a GTIN, Code 128 with the serial, lot or article number.
    #[serde(rename = "gs1-128")]
    Gs1128,
}

/// The file that labels are written to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LabelFormat {
    /// To be printed at full size.
    #[default]
    Pdf,
    /// For a thermal printer.
    Zpl,
    /// A table for a print shop or a label designer.
    Csv,
}

/// Which labels to make of one of our products, lots or items.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LabelRequest {
    /// The subject, or our lot or article number.
    pub subject: String,
    /// Where our passports are on the web; it is remembered. None: the remembered one.
    pub base_url: Option<String>,
    /// Only the series that this record made.
    pub series: Option<String>,
    /// Labels of the lot itself, though it has serial numbers.
    pub without_serials: Option<bool>,
    /// The serial number to begin with.
    pub from: Option<String>,
    /// At most so many serial numbers; without any, the number of copies.
    pub count: Option<u32>,
    /// The barcode.
    pub symbol: Option<LabelSymbol>,
    /// `a4-8`, `a4-21`, `a4-24`, `a4-40` or `a4-65` labels on a sheet, or a roll as `WIDTHxHEIGHT` in millimetres. None:
    /// `a4-24`, and for ZPL `60x40`.
    pub stock: Option<String>,
    /// The first free position on the first sheet, from 1.
    pub start: Option<u32>,
    /// The file.
    pub format: Option<LabelFormat>,
    /// Of a thermal printer: 203, the default, 300 or 600.
    pub dpi: Option<u32>,
    /// Print each unit's hidden code.
    pub hidden_code: Option<bool>,
    /// `en`, the default, `zh` or `de`.
    pub language: Option<String>,
}

/// A file of labels.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LabelFile {
    /// The file.
    pub file: GeneratedFile,
    /// How many labels it has.
    pub count: u32,
    /// The serial number with which the next file begins, if any are left.
    pub next: Option<String>,
    /// The labels hold the address of a page that is not known to be online and current.
    pub is_page_missing: bool,
}

/// One label as it will be printed, in millimetres from its top left corner.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct LabelDrawing {
    /// Width and height.
    pub size: [f32; 2],
    /// Black rectangles, each a corner and a size.
    pub bars: Vec<[[f32; 2]; 2]>,
    /// Its text.
    pub lines: Vec<LabelDrawingLine>,
    /// What the barcode holds, readably.
    pub content: String,
}

/// A line of text on a label.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LabelDrawingLine {
    /// The start of its baseline.
    pub at: [f32; 2],
    /// The font size in half points.
    pub half_points: u8,
    /// Whether it is emphasised.
    pub bold: bool,
    /// The text.
    pub text: String,
}
