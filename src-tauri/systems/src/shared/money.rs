//! Money and shares of it. Amounts never stand on the ledger in clear: records commit to them, and the parties open them to each other.

use super::context::{Violation, demand};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A share in basis points: 10,000 is the whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(transparent)]
pub struct Bps(#[ts(type = "number")] pub u32);

impl Bps {
    /// All of it.
    pub const WHOLE: Self = Self(10_000);

    /// So much of an amount in minor units, rounded half to even (protocol section 19).
    #[must_use]
    pub fn of(self, amount: i64) -> i64 {
        let (product, whole) = (i128::from(amount) * i128::from(self.0), 10_000);
        let (part, rest) = (product.div_euclid(whole), product.rem_euclid(whole) * 2);
        let up = rest > whole || (rest == whole && part % 2 != 0);
        i64::try_from(part + i128::from(up)).unwrap_or(i64::MAX)
    }
}

/// A share lies between two others.
pub(crate) fn share(share: Bps, least: u32, most: u32, field: &str) -> Result<(), Violation> {
    demand((least..=most).contains(&share.0), "shared.share", field)
        .map_err(|violation| violation.with("least", least).with("most", most))
}

/// Of lines either each says its part of the value, together all of it, or none does.
pub(crate) fn parts(parts: impl Iterator<Item = Option<Bps>>, field: &str) -> Result<(), Violation> {
    let (mut sum, mut each) = (0, true);
    for (i, part) in parts.enumerate() {
        each &= part.is_some();
        if let Some(part) = part {
            share(part, 1, 10_000, &format!("{field}.{i}.share"))?;
            sum += part.0;
        }
    }
    demand(sum == 0 || (each && sum == 10_000), "marketplace.shares", field)
}

/// How many digits of an amount are minor units (ISO 4217:2015); two where nothing else is said.
#[must_use]
pub fn minor_digits(currency: &str) -> u8 {
    match currency {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "UYI" | "VND"
        | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

/// An amount of money.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Money {
    /// In minor units of the currency: cents, fen.
    #[ts(type = "number")]
    pub amount: i64,
    /// ISO 4217 code.
    pub currency: String,
}

/// What the lines of an order cost: the private field `prices`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Prices {
    /// ISO 4217 code.
    pub currency: String,
    /// Freight and insurance that the buyer pays beside the goods, in minor units.
    #[ts(type = "number")]
    pub freight: i64,
    /// For each line of the record the price of the whole line, in minor units.
    #[ts(type = "Array<number>")]
    pub lines: Vec<i64>,
}

impl Prices {
    /// What the goods cost.
    #[must_use]
    pub fn goods(&self) -> i64 {
        self.lines.iter().fold(0, |sum: i64, line| sum.saturating_add(*line))
    }

    /// What the buyer pays: the contract's value.
    #[must_use]
    pub fn total(&self) -> i64 {
        self.goods().saturating_add(self.freight)
    }
}
