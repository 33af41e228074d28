//! Reads a number into the unit of its attribute, and refuses one that is most likely in another.

use super::types::Attribute;
use base::error::ErrorCode;
use formats::currencies::Currency;
use formats::table::{Cell, Symbol};
use formats::values::{Decimal, DecimalMark, parse_decimal, stored_decimal, to_half_width};

/// A typed unit, the attribute's unit, and the power of ten that converts the first into the second.
const CONVERSIONS: &[(&str, &str, i8)] = &[
    ("g", "kg", -3),
    ("kg", "g", 3),
    ("mAh", "Ah", -3),
    ("Wh", "kWh", -3),
    ("kW", "W", 3),
    ("mV", "V", -3),
    ("mΩ", "Ω", -3),
    ("Ohm", "Ω", 0),
    ("℃", "°C", 0),
];
/// A value that differs from the inherited one by this factor is probably in the wrong unit, such as g for kg.
const MAX_SPREAD: f64 = 100.0;

/// What is known of a number besides its cell.
#[derive(Clone, Copy, Default)]
pub(super) struct Surroundings<'a> {
    /// The unit in its heading.
    pub unit: Option<&'a str>,
    /// The stored value of the product or lot that it replaces.
    pub inherited: Option<&'a str>,
}

/// Whether two texts name one unit. Case is ignored, as in `KG` or `Min`, except where it alone tells milli from mega
/// before a capital symbol, as in `mW` and `MW`.
pub(super) fn is_same_unit(one: &str, other: &str) -> bool {
    let is_milli_and_mega = |milli: &str, mega: &str| {
        let symbol = milli.strip_prefix('m');
        symbol == mega.strip_prefix('M') && symbol.is_some_and(|symbol| symbol.starts_with(char::is_uppercase))
    };
    one.eq_ignore_ascii_case(other) && !is_milli_and_mega(one, other) && !is_milli_and_mega(other, one)
}

/// The power of ten that converts a stated unit into the attribute's. An attribute without a unit is a count, which
/// Chinese writes with 次 ("times").
fn exponent(attribute: &Attribute, stated: &str) -> Option<i8> {
    let unit = attribute.unit.as_deref().unwrap_or_default();
    let conversion = CONVERSIONS.iter().find(|(from, to, _)| *from == stated && *to == unit);
    let is_same = stated.is_empty()
        || is_same_unit(stated, unit)
        || matches!((stated, unit), ("次", ""))
        || (stated == "%" && unit.starts_with('%'));
    conversion.map(|(.., exponent)| *exponent).or(is_same.then_some(0))
}

/// Multiplies a number by a power of ten; `None` if digits would be lost.
fn shifted(number: Decimal, exponent: i8) -> Option<Decimal> {
    let scale = i16::from(number.scale) - i16::from(exponent);
    let zeros = "0".repeat(usize::try_from(-scale).unwrap_or(0));
    let scale = u8::try_from(scale).unwrap_or(0);
    parse_decimal(&(Decimal { scale, ..number }.to_text() + &zeros), DecimalMark::Dot)
}

/// Whether a number is within [`MAX_SPREAD`] of the inherited value; `None` if they cannot be compared. Restricted
/// attributes are not compared, since they include counters that grow in use.
fn is_in_scale(attribute: &Attribute, number: Decimal, inherited: Option<&str>) -> Option<bool> {
    let known: f64 = inherited.filter(|_| attribute.is_public)?.parse().ok()?;
    let ratio = (number.to_text().parse::<f64>().ok()? / known).abs();
    ratio
        .is_normal()
        .then(|| (1.0 / MAX_SPREAD..MAX_SPREAD).contains(&ratio))
}

/// The stored text of a number. Without a `mark`, only the inherited value can decide how `1,500` is read.
pub(super) fn read(
    attribute: &Attribute,
    cell: &Cell,
    mark: Option<DecimalMark>,
    around: Surroundings<'_>,
) -> Result<String, ErrorCode> {
    let text = to_half_width(&cell.text).replace('−', "-");
    let is_negative = text.starts_with('-');
    let text = text.strip_prefix('-').unwrap_or(&text);
    let is_figure = |c: char| c.is_ascii_digit() || ".,' ".contains(c);
    let (digits, unit) = text.split_at(text.find(|c| !is_figure(c)).unwrap_or(text.len()));
    let unit = Some(unit).filter(|unit| !unit.is_empty()).or(around.unit);
    let exponent = exponent(attribute, unit.unwrap_or_default()).ok_or(ErrorCode::DataSheetNumber)?;
    if let Some(shown) = cell.symbol.and_then(Symbol::currency) {
        let own = attribute.unit.as_deref().and_then(Currency::parse);
        own.and_then(|own| own.narrowed(shown))
            .ok_or(ErrorCode::DataSheetNumber)?;
    }
    let convert = |number: Option<Decimal>| shifted(number?, exponent);
    let dot = convert(parse_decimal(digits, DecimalMark::Dot));
    let comma = convert(parse_decimal(digits, DecimalMark::Comma));
    let fits = |number| is_in_scale(attribute, number, around.inherited);
    let number = match (dot, comma, mark) {
        _ if cell.is_numeric => convert(stored_decimal(digits.trim())),
        // Both readings are possible, so exactly one must be in scale.
        (Some(dot), Some(comma), None) if dot != comma => {
            let fitting = [dot, comma].into_iter().find(|number| fits(*number) == Some(true));
            let is_clear = fits(dot) != fits(comma);
            Some(fitting.filter(|_| is_clear).ok_or(ErrorCode::DataSheetAmbiguous)?)
        }
        // The expected mark is tried first, and the other one only if that gives no number.
        (.., Some(DecimalMark::Comma)) => comma.or(dot),
        _ => dot.or(comma),
    };
    let number = number.ok_or(ErrorCode::DataSheetNumber)?;
    // The limits are whole numbers, and `digits` is the number without its decimal mark.
    let scaled = |whole: u32| i64::from(whole) * 10_i64.pow(number.scale.into());
    if is_negative && !attribute.is_signed {
        return Err(ErrorCode::DataSheetNegative);
    }
    if attribute.max.is_some_and(|max| number.digits > scaled(max))
        || attribute.min.is_some_and(|min| number.digits < scaled(min))
    {
        return Err(ErrorCode::DataSheetRange);
    }
    if fits(number) == Some(false) {
        return Err(ErrorCode::DataSheetScale);
    }
    let sign = if is_negative && number.digits > 0 { "-" } else { "" };
    Ok(format!("{sign}{}", number.to_text()))
}
