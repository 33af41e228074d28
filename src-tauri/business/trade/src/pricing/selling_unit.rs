//! Prices goods that are sold in another unit than they are stocked in, such as cartons of 12 pieces.
//!
//! A line's `quantity` and `price` always count the stock unit. At 14.50 a carton, the `price` of a piece is rounded to
//! 1.2083. So calculate with the *agreed price*: that of the selling unit if the line has one, and otherwise `price`.

use super::arithmetic::pro_rata;
use super::calculate::is_amount;
use super::types::{CommercialLine, PricedLine, SellingUnit, SellingUnitKind};
use super::unit_price::{ListPrice, UnitPrice};
use formats::units::{Dimension, Measure};
use systems::shared::goods::Quantity;

/// One unit in millionths.
const ONE: i64 = 1_000_000;

impl UnitPrice {
    /// The nearest price of `new_size`, if this is the price of `size`.
    fn rescaled(self, size: i64, new_size: i64) -> Self {
        Self(pro_rata(self.0, new_size, size))
    }
}

impl SellingUnitKind {
    /// The kind that a written unit names. The package codes are those of UN/ECE Recommendation 21.
    #[must_use]
    pub fn of(measure: Measure) -> Option<Self> {
        Some(match (measure.dimension, measure.size) {
            (Dimension::Pieces | Dimension::Pairs, 12) => Self::Dozen,
            (Dimension::Package("CT"), 1) => Self::Carton,
            (Dimension::Package("BX"), 1) => Self::Box,
            (Dimension::Package("PK"), 1) => Self::Pack,
            (Dimension::Package("BG"), 1) => Self::Bag,
            (Dimension::Package("CX"), 1) => Self::Can,
            (Dimension::Package("BO"), 1) => Self::Bottle,
            (Dimension::Package("JR"), 1) => Self::Jar,
            (Dimension::Package("DR"), 1) => Self::Drum,
            (Dimension::Package("RO"), 1) => Self::Roll,
            (Dimension::Package("CR"), 1) => Self::Crate,
            (Dimension::Package("PX"), 1) => Self::Pallet,
            _ => return None,
        })
    }
}

impl SellingUnit {
    /// What one selling unit holds, in millionths of the stock unit.
    #[must_use]
    pub fn size(&self) -> i64 {
        self.content.millionths().unwrap_or_default()
    }

    /// Whether it is valid for this quantity: it holds something, in the same unit, and any price is in range.
    pub(super) fn fits(&self, quantity: &Quantity) -> bool {
        self.content.unit == quantity.unit
            && self.content.check_positive("content").is_ok()
            && self.price.is_none_or(|price| is_amount(&price.0))
    }

    /// The number of selling units in a quantity, in millionths; `None` unless it is a whole number.
    #[must_use]
    pub fn whole_count(&self, quantity: &Quantity) -> Option<i64> {
        let millionths = quantity.millionths_in(self.content.unit);
        if millionths.checked_rem(self.size())? != 0 {
            return None;
        }
        (millionths / self.size()).checked_mul(ONE)
    }

    /// Whether it is only another name for one unit of the stock, as a can is for a piece.
    #[must_use]
    pub fn is_single_item(&self) -> bool {
        self.size() == ONE && Measure::of(self.content.unit).is_single_item()
    }

    /// The nearest price of a unit of the stock; `None` if the selling unit has no price.
    #[must_use]
    pub fn stock_price(&self) -> Option<UnitPrice> {
        Some(self.price?.rescaled(self.size(), ONE))
    }

    /// The price of a quantity in minor units.
    #[must_use]
    pub fn value_of(&self, quantity: &Quantity, currency: &str) -> Option<i64> {
        self.price?.times_per(quantity, self.size(), currency)
    }
}

impl ListPrice {
    /// The entry's selling unit, if its price still agrees with `price`. A program that knows no selling units may have
    /// changed only `price`.
    pub(crate) fn valid_selling_unit(&self) -> Option<&SellingUnit> {
        let unit = self.selling_unit.as_ref()?;
        // A price list has no line to compare units with, so `fits` checks only the content and the price.
        (unit.fits(&unit.content) && unit.stock_price() == Some(self.price)).then_some(unit)
    }
}

impl CommercialLine {
    /// Gives a line without a price that of a price list. If both have a selling unit, the price is scaled to the
    /// line's.
    pub fn apply_list_price(&mut self, entry: &ListPrice) {
        if self.price.or(self.agreed_price()).is_some() {
            return;
        }
        match (&mut self.selling_unit, entry.valid_selling_unit()) {
            (Some(line_unit), Some(list_unit)) => {
                line_unit.price = list_unit
                    .price
                    .map(|price| price.rescaled(list_unit.size(), line_unit.size()));
            }
            _ => self.price = Some(entry.price),
        }
    }

    /// The price of its selling unit, or without one of a unit of the stock.
    #[must_use]
    pub fn agreed_price(&self) -> Option<UnitPrice> {
        self.selling_unit.as_ref().map_or(self.price, |unit| unit.price)
    }

    /// Sets the agreed price, and clears any other price or amount that the line states.
    pub(crate) fn set_agreed_price(&mut self, price: UnitPrice) {
        self.amount = None;
        self.price = self.selling_unit.is_none().then_some(price);
        if let Some(unit) = &mut self.selling_unit {
            unit.price = Some(price);
        }
    }

    /// The line's selling unit with a price: the stated one, or else one derived from the line's `price` or `value`.
    pub(super) fn priced_selling_unit(&self, value: i64, currency: &str) -> Option<SellingUnit> {
        let mut unit = self.selling_unit.clone()?;
        let derived = match self.price {
            Some(price) => Some(price.rescaled(ONE, unit.size())),
            None => UnitPrice::from_amount_per(value, &self.quantity, unit.size(), currency),
        };
        unit.price = unit.price.or(derived);
        Some(unit)
    }
}

impl PricedLine {
    /// The quantity that the agreed price is for, in millionths of the stock unit.
    fn price_basis(&self) -> i64 {
        self.selling_unit.as_ref().map_or(ONE, SellingUnit::size)
    }

    /// The price of its selling unit, or without one of a unit of the stock.
    #[must_use]
    pub fn agreed_price(&self) -> UnitPrice {
        match &self.selling_unit {
            Some(unit) => unit.price.unwrap_or_default(),
            None => self.price,
        }
    }

    /// Sets the agreed price. The caller must recalculate the line's amounts.
    pub(crate) fn set_agreed_price(&mut self, price: UnitPrice) {
        self.price = self.stock_price(price);
        if let Some(unit) = &mut self.selling_unit {
            unit.price = Some(price);
        }
    }

    /// The nearest price of a unit of the stock for an agreed price.
    pub(crate) fn stock_price(&self, agreed: UnitPrice) -> UnitPrice {
        agreed.rescaled(self.price_basis(), ONE)
    }

    /// Converts an entered price to an agreed price. Entering the line's rounded stock price again keeps the exact
    /// price of its selling unit.
    pub(crate) fn entered_price(&self, price: UnitPrice, per_selling_unit: Option<bool>) -> UnitPrice {
        let is_per_agreed_unit = per_selling_unit == Some(true) || self.selling_unit.is_none();
        // A negative price is invalid, and stays as entered so that calculating with it fails.
        if is_per_agreed_unit || price.0 < 0 {
            price
        } else if price == self.price {
            self.agreed_price()
        } else {
            price.rescaled(ONE, self.price_basis())
        }
    }

    /// Its agreed price scaled to another line's selling unit: 12.00 for a carton of 12 is 6.00 for a box of 6.
    pub(crate) fn price_in_unit_of(&self, other: &Self) -> UnitPrice {
        self.agreed_price().rescaled(self.price_basis(), other.price_basis())
    }

    /// The value of a quantity at its agreed price, in minor units.
    pub(crate) fn value_of(&self, quantity: &Quantity, currency: &str) -> Option<i64> {
        self.agreed_price().times_per(quantity, self.price_basis(), currency)
    }

    /// A charged line with the same goods and value. It keeps the unit price only if that gives the value exactly.
    pub(crate) fn to_plain(&self, currency: &str) -> CommercialLine {
        let is_exact = self.value_of(&self.quantity, currency) == Some(self.value);
        let selling_unit = self.selling_unit.clone().map(|unit| SellingUnit {
            price: unit.price.filter(|_| is_exact),
            ..unit
        });
        CommercialLine {
            selling_unit,
            ..CommercialLine::plain(
                self.product.clone(),
                self.quantity.clone(),
                Some(self.price),
                self.value,
                currency,
            )
        }
    }
}
