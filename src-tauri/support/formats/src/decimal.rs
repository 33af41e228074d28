//! The decimal number of amounts, masses and quantities in trade documents: `rust_decimal`, kept to six decimals.

use rust_decimal::RoundingStrategy::MidpointAwayFromZero;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::iter::Sum;
use std::ops::{Add, Sub};
use ts_rs::TS;

/// An exact number with up to six decimals: prices in China's messages have five. It is a string in JSON, since scripts
/// read numbers as floats. Overflow saturates at a value that equals no valid number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(try_from = "String", into = "String")]
#[ts(type = "string")]
pub struct Decimal(rust_decimal::Decimal);

/// Not a number of this form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a number with at most 14 digits before the point and 6 behind it")]
pub struct DecimalError;

const WHOLE_DIGITS: usize = 14;
const FRACTION_DIGITS: u32 = 6;

impl Decimal {
    /// Zero.
    pub const ZERO: Self = Self(rust_decimal::Decimal::ZERO);

    /// Reads `-12.5`, `200` or `0.00001`: a point, no commas, no exponent.
    ///
    /// # Errors
    /// For any other text.
    pub fn parse(text: &str) -> Result<Self, DecimalError> {
        let text = text.trim();
        // The library also takes `+1`, `.5` and `1_000`, which no customs format allows.
        let unsigned = text.strip_prefix('-').unwrap_or(text);
        let (whole, part) = unsigned.split_once('.').unwrap_or((unsigned, "0"));
        let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let decimals = part.trim_end_matches('0').len();
        if !is_digits(whole) || !is_digits(part) || whole.len() > WHOLE_DIGITS || decimals > FRACTION_DIGITS as usize {
            return Err(DecimalError);
        }
        text.parse().map(Self::truncated).map_err(|_| DecimalError)
    }

    /// Drops what follows the sixth decimal.
    fn truncated(number: rust_decimal::Decimal) -> Self {
        Self(number.trunc_with_scale(FRACTION_DIGITS).normalize())
    }

    /// Converts from minor units such as cents or grams, of which 10^`digits` make one.
    #[must_use]
    pub fn from_minor(amount: i64, digits: u32) -> Self {
        Self(rust_decimal::Decimal::new(amount, digits.min(FRACTION_DIGITS)))
    }

    /// Converts to minor units, rounded half away from zero; `None` beyond 2^63.
    #[must_use]
    pub fn to_minor(self, digits: u32) -> Option<i64> {
        let mut number = self.rounded(digits).0;
        number.rescale(digits.min(FRACTION_DIGITS));
        number.mantissa().try_into().ok()
    }

    /// Rounds to `digits` decimals, half away from zero.
    #[must_use]
    pub fn rounded(self, digits: u32) -> Self {
        Self(self.0.round_dp_with_strategy(digits, MidpointAwayFromZero))
    }

    /// Multiplies, truncating after six decimals.
    #[must_use]
    pub fn times(self, other: Self) -> Self {
        Self::truncated(self.0.saturating_mul(other.0))
    }

    /// Scales by `part / whole`, truncating after six decimals; unchanged if `whole` is zero.
    #[must_use]
    pub fn pro_rata(self, part: Self, whole: Self) -> Self {
        if part == whole {
            return self;
        }
        let share = self.0.saturating_mul(part.0).checked_div(whole.0);
        share.map_or(self, Self::truncated)
    }

    /// The absolute value.
    #[must_use]
    pub fn abs(self) -> Self {
        Self(self.0.abs())
    }

    /// The absolute difference.
    #[must_use]
    pub fn abs_diff(self, other: Self) -> Self {
        (self - other).abs()
    }

    /// The unit of its last digit, if that is smaller than `unit`.
    #[must_use]
    pub fn last_digit_unit(self, unit: Self) -> Self {
        Self::from_minor(1, self.0.normalize().scale()).min(unit)
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0.normalize())
    }
}

impl TryFrom<String> for Decimal {
    type Error = DecimalError;

    fn try_from(text: String) -> Result<Self, DecimalError> {
        Self::parse(&text)
    }
}

impl From<Decimal> for String {
    fn from(number: Decimal) -> Self {
        number.to_string()
    }
}

impl From<u32> for Decimal {
    fn from(number: u32) -> Self {
        Self(number.into())
    }
}

impl Add for Decimal {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl Sub for Decimal {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

impl Sum for Decimal {
    fn sum<I: Iterator<Item = Self>>(numbers: I) -> Self {
        numbers.fold(Self::ZERO, Add::add)
    }
}

/// Splits `value` in proportion to `prices`. Rounds the running sum, so that no cent is lost or gained.
#[must_use]
pub fn apportion(value: Decimal, prices: &[Decimal], digits: u32) -> Vec<Decimal> {
    let whole: Decimal = prices.iter().copied().sum();
    let mut priced = Decimal::ZERO;
    let mut allocated = Decimal::ZERO;
    let part = |price: &Decimal| {
        priced = priced + *price;
        let before = std::mem::replace(&mut allocated, value.pro_rata(priced, whole).rounded(digits));
        allocated - before
    };
    prices.iter().map(part).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsing_preserves_every_decimal() {
        let same = [
            "0",
            "-0.5",
            "12345678912345.12345",
            "99999999999999.999999",
            "0.00001",
            "200.5",
        ];
        same.iter()
            .for_each(|text| assert_eq!(Decimal::parse(text).unwrap().to_string(), *text));
        for (text, written) in [("200.50", "200.5"), (" 007 ", "7"), ("-0", "0"), ("1.0000000", "1")] {
            assert_eq!(Decimal::parse(text).unwrap().to_string(), written);
        }
        for text in [
            "",
            "-",
            ".5",
            "5.",
            "1,5",
            "1e3",
            "+1",
            "--1",
            "0.0000001",
            "123456789012345",
            "１",
            "1.é",
        ] {
            assert_eq!(Decimal::parse(text), Err(DecimalError), "{text}");
        }
    }

    #[test]
    fn minor_units_are_rounded_away_from_zero() {
        let minor = |text: &str, digits| Decimal::parse(text).unwrap().to_minor(digits);
        assert_eq!(
            (minor("0.125", 2), minor("-0.125", 2), minor("7.5", 0)),
            (Some(13), Some(-13), Some(8))
        );
        assert_eq!(minor("99999999999999", 6), None);
        assert_eq!(Decimal::from_minor(1_250, 3).to_string(), "1.25");
    }

    #[test]
    fn products_and_shares_are_truncated() {
        let number = |text: &str| Decimal::parse(text).unwrap();
        assert_eq!(number("0.999999").times(number("-0.9")), number("-0.899999"));
        assert_eq!(number("2").pro_rata(number("1"), number("3")), number("0.666666"));
        assert_eq!(number("-0.000001").times(number("0.5")).to_string(), "0");
    }

    #[test]
    fn largest_numbers_saturate() {
        let most = Decimal::parse("99999999999999.999999").unwrap();
        assert!(most.times(most) > most);
        assert_eq!(most.pro_rata(most, most), most);
        assert!(most.times(most).times(most) + most > most);
    }
}
