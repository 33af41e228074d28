//! Parses a pasted number with the currency or unit around it.

use formats::currencies::Currency;
use formats::table::Cell;
use formats::units::Measure;
use formats::values::{Decimal, DecimalMark, parse_decimal, stored_decimal, to_half_width};
use formats::vocabulary::parse_unit;
use systems::shared::goods::Unit;
use trade::pricing::SellingUnitKind;

/// Words around a number that do not change it.
const FILLERS: [&str; 7] = ["x", "×", "@", "à", "per", "je", "-"];

/// The code of a currency's sign or name.
pub(super) fn parse_currency(word: &str) -> Option<&'static str> {
    Currency::parse(word)
        .filter(|currency| currency.is_common())
        .map(Currency::likeliest)
}

/// A word for a carton or another selling unit.
pub(super) fn parse_package(word: &str) -> Option<Measure> {
    Measure::parse(word).filter(|unit| SellingUnitKind::of(*unit).is_some() && word.starts_with(char::is_alphabetic))
}

/// A number as written, such as `US$ 1,250.50/pc`.
pub(super) struct Figure {
    /// Its value with a decimal point, and with a decimal comma.
    readings: [Option<Decimal>; 2],
    /// Its digits and separators.
    pub(super) digits: String,
    pub(super) unit: Option<Unit>,
    /// The package that it counts, or that it is the price of.
    pub(super) package: Option<Measure>,
    /// The first word that names a unit or package, as written.
    pub(super) unit_word: Option<String>,
    pub(super) currency: Option<&'static str>,
}

impl Figure {
    pub(super) fn parse(cell: &Cell) -> Option<Self> {
        let text = to_half_width(&cell.text).replace('’', "'");
        let (before, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
        let is_part = |c: char| c.is_ascii_digit() || ".,' \u{202f}".contains(c);
        let (digits, after) = rest.split_at(rest.find(|c: char| !is_part(c)).unwrap_or(rest.len()));
        let digits = digits.trim_end_matches(|c: char| !c.is_ascii_digit());
        let readings = if cell.is_numeric {
            [stored_decimal(digits); 2]
        } else {
            [DecimalMark::Dot, DecimalMark::Comma].map(|mark| parse_decimal(digits, mark))
        };
        // Only a currency may precede the digits. That excludes a minus, and article numbers such as `M8`.
        let mut leading = before.split(['@', ' ']).filter(|word| !word.is_empty());
        if readings == [None; 2] || !leading.all(|word| parse_currency(word).is_some()) {
            return None;
        }
        let mut unit = None;
        let mut package = None;
        let mut unit_word = None;
        let mut currency = None;
        let words = [before, after].into_iter().flat_map(|side| side.split(['/', '@', ' ']));
        for word in words.filter(|word| !word.is_empty() && !FILLERS.contains(word)) {
            if unit_word.is_none() && parse_currency(word).is_none() {
                unit_word = Some(word.to_owned());
            }
            match parse_currency(word) {
                Some(code) => currency = Some(code),
                None if parse_package(word).is_some() => package = package.or(parse_package(word)),
                None => unit = Some(parse_unit(word).filter(|_| word.starts_with(char::is_alphabetic))?),
            }
        }
        Some(Self {
            readings,
            digits: digits.to_owned(),
            unit,
            package,
            unit_word,
            currency,
        })
    }

    /// The decimal mark, if the digits can be read with only one.
    pub(super) const fn mark(&self) -> Option<DecimalMark> {
        match self.readings {
            [Some(_), None] => Some(DecimalMark::Dot),
            [None, Some(_)] => Some(DecimalMark::Comma),
            _ => None,
        }
    }

    /// Its possible values.
    pub(super) fn readings(&self) -> impl Iterator<Item = Decimal> {
        self.readings.into_iter().flatten()
    }

    /// Its value; none if that is ambiguous, as in `1,250`. A count takes the reading that is a whole number, and any
    /// other figure follows `mark`, the decimal mark of the pasted text.
    pub(super) fn value(&self, mark: Option<DecimalMark>, is_count: bool) -> Option<Decimal> {
        let [Some(dot), Some(comma)] = self.readings else {
            return self.readings().next();
        };
        match mark {
            _ if dot == comma => Some(dot),
            _ if is_count && (dot.scale == 0) != (comma.scale == 0) => self.readings().find(|value| value.scale == 0),
            Some(DecimalMark::Dot) => Some(dot),
            Some(DecimalMark::Comma) => Some(comma),
            None => None,
        }
    }
}

/// Whether an amount is quantity times price, rounded to cents, or to whole units if it has no decimals.
pub(super) fn is_product_of(quantity: Decimal, price: Decimal, amount: Decimal) -> bool {
    let in_scale = |digits: i128, scale: u8| digits.checked_mul(10_i128.pow(u32::from(12 - scale)));
    let product = i128::from(quantity.digits) * i128::from(price.digits);
    let product = in_scale(product, quantity.scale + price.scale);
    // Half a unit or half a cent, at twelve decimals.
    let tolerance = if amount.scale == 0 {
        500_000_000_000
    } else {
        5_000_000_000
    };
    let both = product.zip(in_scale(amount.digits.into(), amount.scale));
    both.is_some_and(|(product, amount)| product.abs_diff(amount) <= tolerance)
}

/// A number as text that has one reading: `1.125` could be 1125, `1.1250` cannot.
pub(super) fn plain_text(number: Decimal) -> String {
    number.to_text() + if number.scale == 3 { "0" } else { "" }
}
