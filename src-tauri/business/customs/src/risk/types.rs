//! The types that describe a risk model and a price comparison in replies.

use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A line's price against the median of the same goods.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PriceComparison {
    /// The line, from 1.
    pub line: usize,
    /// The leading digits of the tariff code that the compared lines share.
    pub tariff: String,
    /// ISO 4217 code; empty if the table names none.
    pub currency: String,
    /// Whether the prices are per kilogram rather than per unit.
    pub per_kg: bool,
    /// The declared price.
    pub price: Decimal,
    /// The median.
    pub median: Decimal,
    /// The number of compared lines.
    pub count: usize,
    /// The price in percent of the median.
    pub percent: i64,
}

/// What a model was trained on, and how good it is.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RiskModelSummary {
    /// The header of the labels.
    pub label: String,
    /// Labelled rows.
    pub rows: usize,
    /// Those with an offence.
    pub offences: usize,
    /// The names of its terms.
    pub terms: Vec<String>,
    /// The result of training without the newest fifth of the rows and ranking that.
    pub held_out: RiskTrial,
}

/// How well a model ranks labelled rows.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct RiskTrial {
    /// The rows.
    pub rows: usize,
    /// The share of offences among all of them, in basis points.
    pub base: usize,
    /// The share among the 5 % with the highest scores.
    pub top_5: usize,
    /// The share among the highest 10 %.
    pub top_10: usize,
}
