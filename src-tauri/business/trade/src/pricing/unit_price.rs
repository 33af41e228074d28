//! Exact unit prices, and those of a price list.
//!
//! Three integer scales meet here. A price is in ten-thousandths of the currency, since a piece may cost 0.0385. A
//! quantity is in millionths of its unit, and an amount in minor units (cents). A `basis` is the quantity that a price
//! is for: 12,000,000 for a carton of 12.

use super::SellingUnit;
use super::types::MAX_AMOUNT;
use serde::{Deserialize, Serialize};
use systems::shared::goods::Quantity;
use systems::shared::money::minor_digits;
use ts_rs::TS;

/// The price of one unit in ten-thousandths of the currency: 12,500 is 1.25.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(transparent)]
pub struct UnitPrice(#[ts(type = "number")] pub i64);

impl UnitPrice {
    /// Its decimal places.
    pub const SCALE: u8 = 4;
    /// One unit of goods in millionths.
    const ONE_UNIT: i64 = 1_000_000;

    /// The price of a quantity in minor units, rounded half up; `None` if either is negative or too large.
    #[must_use]
    pub fn times(self, quantity: &Quantity, currency: &str) -> Option<i64> {
        self.times_per(quantity, Self::ONE_UNIT, currency)
    }

    /// Like [`Self::times`], for a price of `basis` millionths of the unit.
    pub(crate) fn times_per(self, quantity: &Quantity, basis: i64, currency: &str) -> Option<i64> {
        if self.0 < 0 {
            return None;
        }
        let product = i128::from(self.0) * i128::from(quantity.millionths()?);
        divide_half_up(product, Self::divisor(basis, currency))
    }

    /// The nearest unit price of a line that costs `amount` minor units.
    #[must_use]
    pub fn from_amount(amount: i64, quantity: &Quantity, currency: &str) -> Option<Self> {
        Self::from_amount_per(amount, quantity, Self::ONE_UNIT, currency)
    }

    /// Like [`Self::from_amount`], for a price of `basis` millionths of the unit.
    pub(crate) fn from_amount_per(amount: i64, quantity: &Quantity, basis: i64, currency: &str) -> Option<Self> {
        let scaled = i128::from(amount).checked_mul(Self::divisor(basis, currency))?;
        divide_half_up(scaled, quantity.millionths()?.into()).map(Self)
    }

    /// As text with a point and at least the currency's decimals: `1.25`, `0.0385`.
    #[must_use]
    pub fn to_text(self, currency: &str) -> String {
        let (digits, scale) = self.digits(currency);
        let digits = format!("{digits:0>width$}", width = usize::from(scale) + 1);
        match digits.split_at(digits.len() - usize::from(scale)) {
            (whole, "") => whole.to_owned(),
            (whole, part) => format!("{whole}.{part}"),
        }
    }

    /// Its digits and decimal places, without zeros beyond the currency's decimals.
    #[must_use]
    pub fn digits(self, currency: &str) -> (i64, u8) {
        let mut digits = self.0;
        let mut scale = Self::SCALE;
        while scale > minor_digits(currency) && digits % 10 == 0 {
            digits /= 10;
            scale -= 1;
        }
        (digits, scale)
    }

    /// Dividing price × quantity (ten-thousandths × millionths) by this number gives minor units.
    fn divisor(basis: i64, currency: &str) -> i128 {
        i128::from(basis) * 10_i128.pow(u32::from(Self::SCALE - minor_digits(currency)))
    }
}

/// `None` if the dividend is negative, the divisor is zero or the quotient exceeds [`MAX_AMOUNT`].
pub(crate) fn divide_half_up(dividend: i128, divisor: i128) -> Option<i64> {
    let quotient = i64::try_from((dividend + divisor / 2).checked_div(divisor)?).ok()?;
    (dividend >= 0 && quotient <= MAX_AMOUNT).then_some(quotient)
}

/// An entry of a price list. Of a product's entries, the one with the largest quantity that a line reaches applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ListPrice {
    /// Our article number.
    pub number: String,
    /// The least quantity, in whole units of the product.
    #[serde(default)]
    pub from: u32,
    /// The price of a unit.
    pub price: UnitPrice,
    /// The carton or the like with its exact price. It counts only if that, for one unit and rounded, is `price`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub selling_unit: Option<SellingUnit>,
}
