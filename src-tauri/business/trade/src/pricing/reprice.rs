//! Calculates a document at other unit prices, as when a price is lowered afterwards.
//!
//! An *agreed price* is that of the line's selling unit, such as a carton, or without one that of a unit of the stock.

use super::arithmetic::{percentage, pro_rata, sum};
use super::types::{Calculation, PricedLine};
use super::unit_price::UnitPrice;
use base::error::{ErrorCode, Result};
use systems::shared::money::Bps;

/// Recalculates a discount whose base has changed from `before` to `after`: by its agreed rate, or else in proportion.
fn scaled(discount: i64, rate: Option<Bps>, before: i64, after: i64) -> i64 {
    match rate {
        Some(rate) => percentage(after, rate),
        None => pro_rata(discount, after, before),
    }
}

impl Calculation {
    /// The same goods and fees at these agreed prices. Discounts keep their proportion.
    pub fn at_prices(&self, price_of: impl Fn(&PricedLine) -> UnitPrice) -> Result<Self> {
        let mut changed = self.clone();
        for line in &mut changed.lines {
            let price = price_of(line);
            // Free goods are not charged. An unchanged price may be a rounded one, which would not give the same value.
            if line.free || price == line.agreed_price() {
                continue;
            }
            line.set_agreed_price(price);
            let value = line.value_of(&line.quantity, &self.currency);
            let value = value.ok_or_else(|| ErrorCode::SalesAmount.at("lines"))?;
            line.discount = scaled(line.discount, line.discount_rate, line.value, value);
            line.value = value;
            line.amount = value - line.discount;
        }
        // Calculating again would lose any rounding that the document has taken over from earlier ones.
        if changed == *self {
            return Ok(changed);
        }
        let subtotal = sum(changed.lines.iter().map(|line| line.amount));
        changed.discount = scaled(self.discount, self.discount_rate, self.subtotal, subtotal);
        // Derives VAT and totals, leaving the tax of each rate as calculated.
        changed.settle(|_, tax| tax)
    }
}
