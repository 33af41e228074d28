//! The types of the calls of `series`.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The documents that are numbered together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SeriesKind {
    /// Our invoices.
    Invoice,
    /// Our credit notes.
    CreditNote,
    /// Our quotations.
    Quotation,
    /// The sales orders that we enter.
    Sale,
    /// Our enquiries and purchase orders.
    Purchase,
    /// The shipments that we send.
    Shipment,
}

/// When a counter starts again at 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CounterRestart {
    /// Whenever the date in the number changes.
    #[default]
    Period,
    /// When the year in the number changes.
    Year,
    /// It runs on.
    Never,
}

/// What a firm sets for a series.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SeriesSetting {
    /// Text with one counter such as `{####}`, and any of `{YYYY}`, `{YY}`, `{MM}`, `{DD}` and `{INVOICE}`.
    pub pattern: String,
    /// Without it, `period`.
    #[ts(optional)]
    pub restart: Option<CounterRestart>,
    /// The counter of this computer's next number; without it, counting goes on.
    #[ts(optional)]
    pub counter: Option<u32>,
}

/// A series and its next number.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NumberSeries {
    /// Without a computer's letter.
    pub pattern: String,
    /// When its counter starts again.
    pub restart: CounterRestart,
    /// Whether the firm has set it, so that typed numbers do not change it.
    pub is_set: bool,
    /// The number from which it was learnt.
    pub learnt_from: Option<String>,
    /// Set if that is an imported invoice, so that an earlier program may have given later numbers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_imported: Option<bool>,
    /// This computer's next number. An ellipsis stands for the number of a credited invoice.
    pub next: String,
    /// The counter in that number.
    pub counter: u32,
}
