//! Reads units of measure as headers and cells write them, and converts between them exactly.

use crate::spelling::{spelling_key, tokenize};
use crate::values::{self, Decimal, DecimalMark};
use crate::vocabulary::{self, GRAM, KILOGRAM};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::shared::goods::Unit;

/// Keeps the product of a size and a cell's digits within `i128`.
const MAX_SIZE: i128 = 10_i128.pow(20);

/// Words for multiples, each before those that it begins with.
const MULTIPLES: [(&str, i64); 5] = [
    ("millionen millions million mio mn 百万", 1_000_000),
    ("thousands thousand tausend tsd 千", 1_000),
    ("hundred hundert 百", 100),
    ("万", 10_000),
    ("亿", 100_000_000),
];

/// What a unit measures, and what its size is counted in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dimension {
    /// Micrograms.
    Mass,
    /// Micrometres.
    Length,
    /// Hundredths of a square millimetre.
    Area,
    /// Microlitres.
    Volume,
    Pieces,
    Pairs,
    Sets,
    /// Packages of this type.
    Package(&'static str),
    Percent,
    Celsius,
    Fahrenheit,
    Kelvin,
    /// Seconds.
    Time,
}

/// A unit: a dozen is 12 pieces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    pub dimension: Dimension,
    pub size: i128,
}

static MEASURES: LazyLock<BTreeMap<String, Measure>> = LazyLock::new(|| {
    let mut measures = BTreeMap::new();
    for (word, code) in vocabulary::build_index(include_str!("../../../../assets/import/units.tsv")) {
        let unit = base::json::from_value(code.into()).ok();
        measures.extend(unit.map(|unit| (word, Measure::of(unit))));
    }
    for (word, code) in vocabulary::build_index(include_str!("../../../../assets/import/packages.tsv")) {
        measures
            .entry(word)
            .or_insert(Measure::single(Dimension::Package(code)));
    }
    for cells in vocabulary::split_lines(include_str!("../../../../assets/import/measures.tsv")) {
        let dimension = match cells[0] {
            "mass" => Dimension::Mass,
            "length" => Dimension::Length,
            "area" => Dimension::Area,
            "volume" => Dimension::Volume,
            "pieces" => Dimension::Pieces,
            "pairs" => Dimension::Pairs,
            "percent" => Dimension::Percent,
            "celsius" => Dimension::Celsius,
            "fahrenheit" => Dimension::Fahrenheit,
            "kelvin" => Dimension::Kelvin,
            "time" => Dimension::Time,
            code => Dimension::Package(code),
        };
        if let Ok(size) = cells[1].parse() {
            let words = cells[2].split('|');
            measures.extend(words.map(|word| (spelling_key(word), Measure { dimension, size })));
        }
    }
    measures
});

impl Measure {
    pub const PIECE: Self = Self::single(Dimension::Pieces);
    pub const CARTON: Self = Self::single(Dimension::Package("CT"));

    const fn single(dimension: Dimension) -> Self {
        Self { dimension, size: 1 }
    }

    pub const fn of(unit: Unit) -> Self {
        let (dimension, size) = match unit {
            Unit::GRM => (Dimension::Mass, GRAM),
            Unit::KGM => (Dimension::Mass, KILOGRAM),
            Unit::TNE => (Dimension::Mass, 1_000 * KILOGRAM),
            Unit::MTR => (Dimension::Length, 1_000_000),
            Unit::MTK => (Dimension::Area, 100_000_000),
            Unit::LTR => (Dimension::Volume, 1_000_000),
            Unit::MTQ => (Dimension::Volume, 1_000_000_000),
            Unit::H87 => (Dimension::Pieces, 1),
            Unit::PR => (Dimension::Pairs, 1),
            Unit::SET => (Dimension::Sets, 1),
        };
        Self { dimension, size }
    }

    /// A whole text as a unit, perhaps in two languages or with a count: `kgs`, `件 PCS`, `100 pcs`, `万件`.
    pub fn parse(text: &str) -> Option<Self> {
        let text = values::to_half_width(text.trim()).to_lowercase();
        Self::from_words(&text).or_else(|| {
            let (count, rest) = split_count(&text)?;
            Self::from_words(rest)?.times(count)
        })
    }

    /// A single word or sign.
    pub(crate) fn from_word(text: &str) -> Option<Self> {
        match text {
            "%" => Some(Self::single(Dimension::Percent)),
            "°c" | "°C" | "℃" => Some(Self::single(Dimension::Celsius)),
            "°f" | "°F" | "℉" => Some(Self::single(Dimension::Fahrenheit)),
            "\"" | "″" | "”" => MEASURES.get("inch").copied(),
            // `M/T` is a tonne, but `g/m` is no gram.
            _ if text.contains(|c: char| !c.is_alphanumeric() && !". -()'_".contains(c))
                && !text.eq_ignore_ascii_case("m/t") =>
            {
                None
            }
            _ => MEASURES.get(&spelling_key(text)).copied(),
        }
    }

    fn from_words(text: &str) -> Option<Self> {
        Self::from_word(text).or_else(|| {
            let words = tokenize(text);
            let first = MEASURES.get(words.first()?)?;
            (words.len() > 1 && words.iter().all(|word| MEASURES.get(word) == Some(first))).then_some(*first)
        })
    }

    pub fn times(self, count: Decimal) -> Option<Self> {
        let scaled = self.size.checked_mul(count.digits.into())?;
        let divisor = 10_i128.pow(count.scale.into());
        let size = scaled / divisor;
        (scaled % divisor == 0 && (1..=MAX_SIZE).contains(&size)).then_some(Self { size, ..self })
    }

    pub fn size_in(self, dimension: Dimension) -> Option<i128> {
        (self.dimension == dimension).then_some(self.size)
    }

    /// How many of `to` one of this is, as a fraction in lowest terms.
    pub fn ratio(self, to: Self) -> Option<(i128, i128)> {
        let mut divisor = self.size_in(to.dimension)?;
        let mut rest = to.size;
        while rest != 0 {
            (divisor, rest) = (rest, divisor % rest);
        }
        self.size.checked_div(divisor).zip(to.size.checked_div(divisor))
    }

    /// A number of this unit in `to`, rounded to six decimals.
    pub fn convert(self, number: Decimal, to: Self) -> Option<Decimal> {
        let (times, divisor) = self.ratio(to)?;
        scale(number, times, divisor)
    }

    pub const fn is_package(self) -> bool {
        matches!(self.dimension, Dimension::Package(_))
    }

    /// Whether it is a package that firms often count as one piece, such as a can or a roll.
    pub fn is_inner_package(self) -> bool {
        matches!(
            self.dimension,
            Dimension::Package("RO" | "BG" | "CX" | "BO" | "JR" | "DR")
        )
    }

    /// Whether it counts single things, whatever they are called.
    pub const fn is_single_item(self) -> bool {
        self.size == 1 && matches!(self.dimension, Dimension::Pieces | Dimension::Pairs | Dimension::Sets)
    }

    /// Whether goods can be counted in it.
    pub const fn counts_goods(self) -> bool {
        use Dimension::{Celsius, Fahrenheit, Kelvin, Percent, Time};
        !matches!(self.dimension, Percent | Celsius | Fahrenheit | Kelvin | Time)
    }
}

/// `number × times / divisor`, rounded to six decimals.
pub fn scale(number: Decimal, times: i128, divisor: i128) -> Option<Decimal> {
    if times == divisor {
        return Some(number);
    }
    let millionths = i128::from(number.digits) * 10_i128.pow(6_u32.checked_sub(number.scale.into())?);
    let scaled = millionths
        .checked_mul(times)?
        .checked_add(divisor / 2)?
        .checked_div(divisor)?;
    values::parse_decimal(
        &format!("{}.{:06}", scaled / 1_000_000, scaled % 1_000_000),
        DecimalMark::Dot,
    )
}

/// The count with which a text in lower case begins, and the rest. `1.000` is a thousand; `1.250` has two readings.
pub(crate) fn split_count(text: &str) -> Option<(Decimal, &str)> {
    let whole = |digits| Decimal { digits, scale: 0 };
    let end = text.find(|c: char| !c.is_ascii_digit() && !".,' ".contains(c));
    let (digits, rest) = text.split_at(end.unwrap_or(text.len()));
    if digits.is_empty() {
        return MULTIPLES.iter().find_map(|(words, count)| {
            let rest = words.split(' ').find_map(|word| text.strip_prefix(word))?;
            Some((whole(*count), rest.trim_start_matches(['.', ' '])))
        });
    }
    let digits = digits.trim();
    let count = match [DecimalMark::Dot, DecimalMark::Comma].map(|mark| values::parse_decimal(digits, mark)) {
        _ if digits == "000" => whole(1_000),
        [Some(dot), Some(comma)] if digits.ends_with("000") => whole(dot.digits.max(comma.digits)),
        [Some(dot), Some(comma)] if dot != comma => return None,
        [dot, comma] => dot.or(comma)?,
    };
    (1..=1_000_000_000).contains(&count.digits).then_some((count, rest))
}

/// What a price or weight is stated for: 100 pieces, a tonne, a carton.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Per {
    pub quantity: i64,
    /// `None` for the unit that the row is counted in.
    pub unit: Option<Measure>,
}

impl Per {
    /// A whole text, with or without its word for "per": `100`, `je 1.000 Stk`, `/MT`, `每百个`.
    pub fn parse(text: &str) -> Option<Self> {
        let text = values::to_half_width(text.trim()).to_lowercase();
        let mut rests = ["per", "pro", "je", "/", "每"]
            .into_iter()
            .filter_map(|word| text.strip_prefix(word));
        let text = rests.next().unwrap_or(&text).trim_start_matches([' ', '_', '-']);
        let of = |quantity: i64, word: &str| {
            let is_any = ["", "unit", "units", "each", "item", "uom", "einheit", "me", "单位"].contains(&word);
            let unit = Measure::from_words(word).filter(|unit| unit.counts_goods() && !is_any);
            (is_any || unit.is_some()).then_some(Self { quantity, unit })
        };
        of(1, text).filter(|_| !text.is_empty()).or_else(|| {
            let (count, rest) = split_count(text).filter(|(count, _)| count.scale == 0)?;
            of(count.digits, rest)
        })
    }

    /// How many of a product's `unit` this is, as a fraction, in a row that is `counted_in` a unit.
    pub fn in_units(self, counted_in: Measure, unit: Unit) -> Option<(i128, i128)> {
        let (times, divisor) = self.unit.unwrap_or(counted_in).ratio(Measure::of(unit))?;
        Some((times.checked_mul(self.quantity.into())?, divisor))
    }

    pub(crate) fn is_single_item(self) -> bool {
        self.quantity == 1 && self.unit.is_none_or(Measure::is_single_item)
    }

    pub fn is_carton(self) -> bool {
        let dimension = self.unit.map(|unit| unit.dimension);
        self.quantity == 1 && matches!(dimension, Some(Dimension::Package("CT" | "BX")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn converts_within_a_dimension_only() {
        for (text, unit, expected) in [
            ("M/T", Unit::KGM, Some("2500")),
            ("lbs", Unit::KGM, Some("1.133981")),
            ("Dtzd.", Unit::H87, Some("30")),
            ("万件", Unit::H87, Some("25000")),
            ("1.000 Stk", Unit::H87, Some("2500")),
            ("件 PCS", Unit::H87, Some("2.5")),
            ("yds", Unit::MTR, Some("2.286")),
            ("0,5 l", Unit::LTR, Some("1.25")),
            ("1.250 kg", Unit::KGM, None),
            ("g/m", Unit::KGM, None),
            ("gal", Unit::LTR, None),
            ("kg", Unit::H87, None),
        ] {
            let number = Decimal { digits: 25, scale: 1 };
            let converted = Measure::parse(text).and_then(|written| written.convert(number, Measure::of(unit)));
            assert_eq!(converted.map(Decimal::to_text).as_deref(), expected, "{text}");
        }
    }
}
