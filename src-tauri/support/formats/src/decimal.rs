//! An exact fixed-point decimal for the amounts, masses and quantities in trade documents.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::iter::Sum;
use std::ops::{Add, Sub};
use ts_rs::TS;

/// An exact number with up to six decimals: prices in China's messages have five, and `20.5` is never 20.499999. It is
/// a string in JSON, since scripts read numbers as floats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(try_from = "String", into = "String")]
#[ts(type = "string")]
pub struct Decimal(i128);

/// Not a number of this form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a number with at most 14 digits before the point and 6 behind it")]
pub struct DecimalError;

const FRACTION_DIGITS: usize = 6;
const SCALE: i128 = 1_000_000;

impl Decimal {
    /// Zero.
    pub const ZERO: Self = Self(0);

    /// Reads `-12.5`, `200` or `0.00001`: a point, no commas, no exponent.
    ///
    /// # Errors
    /// For any other text.
    pub fn parse(text: &str) -> Result<Self, DecimalError> {
        let (negative, number) = text
            .trim()
            .strip_prefix('-')
            .map_or((false, text.trim()), |rest| (true, rest));
        let (whole, part) = number.split_once('.').unwrap_or((number, "0"));
        // Trailing zeros after the sixth decimal are ignored.
        let part = part
            .get(..FRACTION_DIGITS)
            .filter(|_| part[FRACTION_DIGITS..].chars().all(|c| c == '0'))
            .unwrap_or(part);
        let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        if !digits(whole) || !digits(part) || whole.len() > 14 || part.len() > FRACTION_DIGITS {
            return Err(DecimalError);
        }
        let millionths: i128 = format!("{whole}{part:0<FRACTION_DIGITS$}")
            .parse()
            .map_err(|_| DecimalError)?;
        Ok(Self(if negative { -millionths } else { millionths }))
    }

    /// Converts from minor units such as cents or grams, of which 10^`digits` make one.
    #[must_use]
    pub fn from_minor(amount: i64, digits: u32) -> Self {
        Self(i128::from(amount) * SCALE / 10_i128.pow(digits.min(6)))
    }

    /// Converts to minor units, rounded half away from zero; `None` beyond 2^63.
    #[must_use]
    pub fn to_minor(self, digits: u32) -> Option<i64> {
        let unit = SCALE / 10_i128.pow(digits.min(6));
        i64::try_from(self.0.saturating_abs().saturating_add(unit / 2) / unit * self.0.signum()).ok()
    }

    /// Rounds to `digits` decimals, half away from zero.
    #[must_use]
    pub fn rounded(self, digits: u32) -> Self {
        let unit = SCALE / 10_i128.pow(digits.min(6));
        Self(self.0.saturating_abs().saturating_add(unit / 2) / unit * unit * self.0.signum())
    }

    /// Multiplies, truncating after six decimals. Overflow saturates at a value that equals no valid number.
    #[must_use]
    pub fn times(self, other: Self) -> Self {
        Self(self.0.saturating_mul(other.0) / SCALE)
    }

    /// Scales by `part / whole`; unchanged if `whole` is zero.
    #[must_use]
    pub fn pro_rata(self, part: Self, whole: Self) -> Self {
        let share = self.0.saturating_mul(part.0).checked_div(whole.0);
        Self(share.filter(|_| part != whole).unwrap_or(self.0))
    }

    /// The absolute value.
    #[must_use]
    pub const fn abs(self) -> Self {
        Self(self.0.saturating_abs())
    }

    /// The absolute difference.
    #[must_use]
    pub fn abs_diff(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0).saturating_abs())
    }

    /// The unit of its last digit, if that is smaller than `unit`.
    #[must_use]
    pub fn last_digit_unit(self, unit: Self) -> Self {
        let mut finest = unit.0.max(1);
        while finest > 1 && self.0 % finest != 0 {
            finest /= 10;
        }
        Self(finest)
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = format!("{:0>7}", self.0.unsigned_abs());
        let (whole, part) = digits.split_at(digits.len() - FRACTION_DIGITS);
        let part = part.trim_end_matches('0');
        let sign = if self.0 < 0 { "-" } else { "" };
        let point = if part.is_empty() { "" } else { "." };
        write!(f, "{sign}{whole}{point}{part}")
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
        Self(i128::from(number) * SCALE)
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
    fn largest_numbers_saturate() {
        let most = Decimal::parse("99999999999999.999999").unwrap();
        assert!(most.times(most) > most);
        assert_eq!(most.pro_rata(most, most), most);
        assert!(most.times(most).times(most) + most > most);
    }
}
