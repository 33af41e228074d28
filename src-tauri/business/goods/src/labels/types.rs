//! Requests and replies of serial numbers and product labels.

use base::replies::GeneratedFile;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Where new serial numbers come from.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum SerialSource {
    /// Consecutive numbers.
    Range {
        /// The first, such as `SN000001`. None: the one after the product's newest range.
        #[ts(optional)]
        first: Option<String>,
        /// How many.
        count: u32,
    },
    /// So many that nobody can guess.
    Random(u32),
    /// Pasted text: one on each line, or a table with a column of serial numbers.
    Text(String),
    /// A text file or spreadsheet of the same, base64.
    File(String),
}

/// One series of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SeriesLine {
    /// The record that made it; none after a dry run.
    pub record: Option<String>,
    /// How many serial numbers it has.
    pub count: u32,
    /// Its first serial number, if it is a range or has just been issued.
    pub first: Option<String>,
    /// Its last one, if it is a range.
    pub last: Option<String>,
    /// Whether we can withdraw it.
    pub can_withdraw: bool,
}

/// The serial numbers of a product, lot or item, and what its labels need.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct SerialsPage {
    /// The goods.
    pub subject: String,
    /// The product's GTIN.
    pub gtin: Option<String>,
    /// Whether the address on its labels is a GS1 Digital Link.
    pub is_digital_link: bool,
    /// Our base URL, once we have given one.
    pub base_url: Option<String>,
    /// A lot's series, oldest first.
    pub series: Vec<SeriesLine>,
    /// All serial numbers of a lot, those of items included.
    pub serials: u32,
    /// Its units without a serial number, if it is counted in pieces, pairs or sets.
    pub free: Option<u32>,
    /// Whether its labels have had hidden codes.
    pub hidden_codes: bool,
    /// Whether the ledger's rules allow series.
    pub can_issue: bool,
    /// The proposed first number of a new range; only for a draft.
    pub next: Option<String>,
}

/// Whether a lot has a serial number.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct SerialCheck {
    /// None if only the lot's owner can tell.
    pub made: Option<bool>,
    /// The record of its series.
    pub series: Option<String>,
    /// Its subject, if it is an item.
    pub item: Option<String>,
    /// For each list that this computer holds, the leaves that prove it present or absent (protocol section 35).
    #[ts(type = "Record<string, Array<{ id: string; index: number; path: Array<string> }>>")]
    pub proofs: serde_json::Map<String, serde_json::Value>,
    /// The shipments for which we have entered it.
    pub shipments: Vec<String>,
}

/// The serial numbers that we have entered for one lot in a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShippedSerialsLine {
    /// The lot.
    pub lot: String,
    /// Its number.
    pub number: String,
    /// Its packed units, if it is counted in pieces, pairs or sets.
    pub packed: Option<u32>,
    /// How many serial numbers are entered.
    pub count: u32,
    /// Each a serial number, or `FIRST..LAST`.
    pub runs: Vec<String>,
    /// The numbers of the other shipments that have some of them, each with the first of these.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<(String, String)>>", optional)]
    pub also_in: Vec<(String, String)>,
}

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
