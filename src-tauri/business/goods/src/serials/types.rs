//! Requests and replies of serial numbers.

use ledger::Subject;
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
#[derive(Clone, Debug, Serialize, TS)]
pub struct SerialsPage {
    /// The goods.
    pub subject: Subject,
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
    /// Whether we may issue serial numbers, which only the lot's owner may.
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
    pub item: Option<Subject>,
    /// For each list that this computer holds, the leaves that prove it present or absent (protocol section 35).
    #[ts(type = "Record<string, Array<{ id: string; index: number; path: Array<string> }>>")]
    pub proofs: serde_json::Map<String, serde_json::Value>,
    /// The shipments for which we have entered it.
    pub shipments: Vec<Subject>,
}

/// The serial numbers that we have entered for one lot in a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShippedSerialsLine {
    /// The lot.
    pub lot: Subject,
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

/// The warnings that the owner of a lot has published.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LotWarnings {
    /// The lot.
    pub lot: Subject,
    /// Serials found on more than one label.
    pub copied: Vec<String>,
    /// Serials of destroyed units.
    pub destroyed: Vec<String>,
    /// Serials found on labels but never made.
    pub never_made: Vec<String>,
}
