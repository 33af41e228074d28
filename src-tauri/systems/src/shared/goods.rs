//! Value types shared by all systems: localised text, quantities, places, event times and party references.

use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::fmt;
use ts_rs::TS;

/// A name or description in up to three languages; at least one is given (rule `shared.name-missing`).
/// Each at most 200 code points.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LocalText {
    /// English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub en: Option<String>,
    /// Simplified Chinese.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zh: Option<String>,
    /// German.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub de: Option<String>,
}

impl LocalText {
    /// A name that is the same in every language.
    #[must_use]
    pub fn in_all_languages(name: &str) -> Self {
        let same = || Some(name.to_owned());
        Self {
            en: same(),
            zh: same(),
            de: same(),
        }
    }

    /// Its distinct texts, in the order English, Chinese, German.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        let en = self.en.as_deref();
        let zh = self.zh.as_deref();
        let de = self.de.as_deref();
        let zh = zh.filter(|zh| en != Some(zh));
        let de = de.filter(|de| en != Some(de) && zh != Some(de));
        [en, zh, de].into_iter().flatten()
    }
}

/// Units of quantity by their UN/ECE Recommendation 20 (revision 17, 2021) common code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
pub enum Unit {
    /// Kilogram.
    KGM,
    /// Gram.
    GRM,
    /// Tonne, 1,000 kg.
    TNE,
    /// Piece.
    H87,
    /// Metre.
    MTR,
    /// Square metre.
    MTK,
    /// Cubic metre.
    MTQ,
    /// Litre.
    LTR,
    /// Pair.
    PR,
    /// Set.
    SET,
}

/// An amount of goods: `value × 10^(−scale)` of `unit`. `value` 0 … 2^53−1, `scale` 0–6.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Quantity {
    /// The digits, without the point.
    pub value: i64,
    /// The number of decimal places.
    pub scale: u8,
    /// Unit of measure.
    pub unit: Unit,
}

impl Quantity {
    /// The amount in millionths of the unit. `None` if it is negative, has a scale above 6, or exceeds 2^53 − 1
    /// millionths (about nine billion units); rule `shared.quantity-range` rejects such values.
    #[must_use]
    pub fn millionths(&self) -> Option<i64> {
        let missing = 6_u8.checked_sub(self.scale)?;
        let amount = self.value.checked_mul(10_i64.pow(u32::from(missing)))?;
        (0..=crate::shared::check::MAX_MILLIONTHS)
            .contains(&amount)
            .then_some(amount)
    }

    /// The amount in millionths of `unit` if both are units of mass; otherwise in its own unit, which the rules require
    /// to be the same.
    #[must_use]
    pub fn millionths_in(&self, unit: Unit) -> i64 {
        let millionths = self.millionths().unwrap_or_default();
        match (self.unit.grams(), unit.grams()) {
            (Some(from), Some(to)) => {
                let converted = i128::from(millionths) * i128::from(from) / i128::from(to);
                i64::try_from(converted).unwrap_or(i64::MAX)
            }
            _ => millionths,
        }
    }

    /// Requires a positive amount, whole for countable units, and returns it in millionths.
    ///
    /// # Errors
    /// The rule that it breaks, at `field`.
    pub fn check_positive(&self, field: &str) -> crate::shared::context::Result<i64> {
        crate::shared::check::positive_quantity(self, field)
    }

    /// A quantity from millionths, with the fewest decimal places.
    #[must_use]
    pub fn from_millionths(millionths: i64, unit: Unit) -> Self {
        let mut value = millionths;
        let mut scale = 6;
        while scale > 0 && value % 10 == 0 {
            value /= 10;
            scale -= 1;
        }
        Self { value, scale, unit }
    }
}

impl Unit {
    /// Grams in one unit, for units of mass.
    #[must_use]
    pub const fn grams(self) -> Option<i64> {
        match self {
            Unit::GRM => Some(1),
            Unit::KGM => Some(1_000),
            Unit::TNE => Some(1_000_000),
            _ => None,
        }
    }
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scale = usize::from(self.scale);
        let digits = format!("{:0>width$}", self.value.unsigned_abs(), width = scale + 1);
        let (whole, part) = digits.split_at(digits.len() - scale);
        let sign = if self.value < 0 { "-" } else { "" };
        let point = if scale > 0 { "." } else { "" };
        write!(f, "{sign}{whole}{point}{part} {:?}", self.unit)
    }
}

/// A place: by UN/LOCODE, GLN or name; a name is always given so that people can read it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Place {
    /// Common name, 1–100 code points.
    pub name: String,
    /// ISO 3166-1 alpha-2.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// UN/LOCODE, five characters without space.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locode: Option<String>,
    /// GS1 Global Location Number, 13 digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gln: Option<String>,
    /// Coordinates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub point: Option<Point>,
}

/// WGS 84 in millionths of a degree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Point {
    /// −90,000,000 … 90,000,000, north positive.
    pub lat_e6: i64,
    /// −180,000,000 … 180,000,000, east positive.
    pub lon_e6: i64,
}

/// When something happened, by the author's clock, with the local offset that people there used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct EventTime {
    /// UTC.
    #[ts(type = "string")]
    pub time: Time,
    /// Offset from UTC, `±hh:mm` between −12:00 and +14:00 (EPCIS 2.0 `eventTimeZoneOffset`).
    pub zone: String,
}

/// A reference to a party with its own key, or to a partner that another party has named (`partner:…`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PartyRef {
    /// A party of this ledger.
    Party(#[ts(type = "string")] Party),
    /// The subject under which a party without a key was named.
    Partner(#[ts(type = "string")] Subject),
}

/// The mode of transport (UN/ECE Recommendation 19, named as in DCSA Track & Trace 3.0).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Mode {
    /// Sea vessel.
    Vessel,
    /// Railway.
    Rail,
    /// Road.
    Truck,
    /// Inland waterway.
    Barge,
    /// Air.
    Air,
}

/// The outcome of an inspection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// Conforms.
    Passed,
    /// Does not conform.
    Failed,
    /// Conforms under conditions that the note names.
    Conditional,
}
