//! The typed value of a cell, for display and comparison.

use crate::values::Decimal;
use serde::Serialize;
use systems::shared::goods::{LocalText, Mode, Place, Quantity, Unit};
use ts_rs::TS;

/// A value, typed so that it can be shown in the user's formats.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(tag = "type", content = "value", rename_all = "kebab-case")]
pub enum ImportValue {
    /// A text or code.
    Text(String),
    /// A decimal number with a point.
    Number(String),
    /// Kilograms, as a decimal number with a point.
    Mass(String),
    /// A day, `2027-03-15`.
    Day(String),
    /// A moment, and the offset from UTC at its place.
    Time(systems::shared::goods::EventTime),
    /// A place.
    Place(Place),
    /// A unit.
    Unit(Unit),
    /// A mode of transport.
    Mode(Mode),
    /// The mode of each leg, where they differ.
    Modes(Vec<Mode>),
    /// The roles of a firm.
    Roles(Vec<systems::parties::records::Role>),
    /// A firm.
    Firm {
        /// Its subject.
        subject: String,
        /// Its name.
        name: LocalText,
        /// Its country.
        country: String,
    },
}

/// A quantity without its unit.
pub fn quantity_value(quantity: &Quantity) -> ImportValue {
    scaled_value(quantity.value, quantity.scale)
}

/// An amount in minor units, without its currency.
pub fn money_value(amount: i64, currency: &str) -> ImportValue {
    scaled_value(amount, systems::shared::money::minor_digits(currency))
}

/// `digits × 10^(−scale)`.
pub fn scaled_value(digits: i64, scale: u8) -> ImportValue {
    let sign = if digits < 0 { "-" } else { "" };
    let digits = digits.saturating_abs();
    ImportValue::Number(format!("{sign}{}", Decimal { digits, scale }.to_text()))
}
