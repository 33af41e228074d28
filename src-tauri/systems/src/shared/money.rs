//! Money, prices and shares in basis points. Amounts are never public: records commit to them, and the parties disclose
//! them to each other.

use super::context::{Result, require};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A share in basis points: 10,000 is the whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(transparent)]
pub struct Bps(#[ts(type = "number")] pub u32);

impl Bps {
    /// All of it.
    pub const WHOLE: Self = Self(10_000);

    /// This share of an amount in minor units, rounded half to even (protocol section 19).
    #[must_use]
    pub fn of(self, amount: i64) -> i64 {
        let product = i128::from(amount) * i128::from(self.0);
        let whole = 10_000;
        let part = product.div_euclid(whole);
        let rest = product.rem_euclid(whole) * 2;
        let up = rest > whole || (rest == whole && part % 2 != 0);
        i64::try_from(part + i128::from(up)).unwrap_or(i64::MAX)
    }
}

/// Checks that a share is in `min..=max`.
pub(crate) fn check_share(share: Bps, min: u32, max: u32, field: &str) -> Result<()> {
    require((min..=max).contains(&share.0), "shared.share", field)
        .map_err(|violation| violation.with("least", min).with("most", max))
}

/// Checks that either all lines have a share, totalling 10,000, or none does.
pub(crate) fn check_line_shares(parts: impl Iterator<Item = Option<Bps>>, field: &str) -> Result<()> {
    let mut sum = 0;
    let mut each = true;
    for (i, part) in parts.enumerate() {
        each &= part.is_some();
        if let Some(part) = part {
            check_share(part, 1, 10_000, &format!("{field}.{i}.share"))?;
            sum += part.0;
        }
    }
    require(sum == 0 || (each && sum == 10_000), "marketplace.shares", field)
}

/// The number of minor-unit digits of a currency (ISO 4217:2015); two by default.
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
    pub amount: i64,
    /// ISO 4217 code.
    pub currency: String,
}

/// The prices of an order's lines: the private field `prices`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Prices {
    /// ISO 4217 code.
    pub currency: String,
    /// Freight and insurance that the buyer pays in addition to the goods, in minor units.
    pub freight: i64,
    /// For each line of the record the price of the whole line, in minor units.
    pub lines: Vec<i64>,
}

impl Prices {
    /// The total price of the goods.
    #[must_use]
    pub fn goods_total(&self) -> i64 {
        self.lines.iter().fold(0, |sum: i64, line| sum.saturating_add(*line))
    }

    /// The total that the buyer pays: the contract's value.
    #[must_use]
    pub fn total(&self) -> i64 {
        self.goods_total().saturating_add(self.freight)
    }
}
