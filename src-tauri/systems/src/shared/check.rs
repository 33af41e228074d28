//! Stateless checks of primitive values, shared by all systems. Each failure names its rule.

use super::codes::{Gln, UnLocode, is_country};
use super::context::{Result, Violation, require, type_of};
use super::goods::{EventTime, LocalText, PartyRef, Place, Quantity, Unit};
use ledger::Subject;

/// Millionths per unit: the resolution of a [`Quantity`].
pub(crate) const MILLION: i64 = 1_000_000;
/// The greatest amount in millionths: 2^53 − 1, about nine billion units, the greatest integer of the protocol (section 1).
pub(crate) const MAX_MILLIONTHS: i64 = 9_007_199_254_740_991;

/// Checks that `text` has `min` to `max` code points and only characters allowed in canonical JSON.
pub(crate) fn text(text: &str, min: usize, max: usize, field: &str) -> Result<()> {
    let plain =
        |c: char| matches!(c, ' '..='~' | '\u{A0}'..='\u{2FF}' | '\u{3400}'..='\u{4DBF}' | '\u{4E00}'..='\u{9FFF}');
    let mut count = 0;
    let mut simple = true;
    for c in text.chars() {
        count += 1;
        simple = simple && plain(c);
    }
    if count < min || count > max {
        return Err(Violation::new("shared.text-length", field)
            .with("least", min)
            .with("most", max));
    }
    require(!text.trim().is_empty() || min == 0, "shared.text-length", field)?;
    // Only text with characters outside the wholly allowed ranges is examined closely.
    require(
        simple || ledger::canonical::to_bytes(&text).is_ok(),
        "shared.text-characters",
        field,
    )
}

/// Like [`text`], for an optional value.
pub(crate) fn optional_text(value: Option<&String>, min: usize, max: usize, field: &str) -> Result<()> {
    value.map_or(Ok(()), |value| text(value, min, max, field))
}

/// Checks that a list has `min` to `max` members.
pub(crate) fn list<T>(list: &[T], min: usize, max: usize, field: &str) -> Result<()> {
    if (min..=max).contains(&list.len()) {
        return Ok(());
    }
    Err(Violation::new("shared.list-length", field)
        .with("least", min)
        .with("most", max))
}

/// Checks that a list is strictly ascending.
pub(crate) fn sorted<T: Ord>(list: &[T], field: &str) -> Result<()> {
    require(list.windows(2).all(|pair| pair[0] < pair[1]), "shared.sorted", field)
}

/// Checks that an integer is in `min..=max`.
pub(crate) fn range(value: i64, min: i64, max: i64, field: &str) -> Result<()> {
    if (min..=max).contains(&value) {
        return Ok(());
    }
    Err(Violation::new("shared.range", field)
        .with("least", min)
        .with("most", max))
}

/// Checks that a subject has one of these types.
pub(crate) fn subject(subject: &Subject, types: &[&str], field: &str) -> Result<()> {
    if types.contains(&type_of(subject)) {
        return Ok(());
    }
    Err(Violation::subject_type(field).with("types", types.join(", ")))
}

/// Checks that a partner reference names a `partner` subject.
pub(crate) fn party_ref(who: &PartyRef, field: &str) -> Result<()> {
    match who {
        PartyRef::Party(_) => Ok(()),
        PartyRef::Partner(partner) => subject(partner, &["partner"], field),
    }
}

/// Checks that at least one language is given and that each text is valid.
pub(crate) fn local_text(value: &LocalText, max: usize, field: &str) -> Result<()> {
    let texts = [("en", &value.en), ("zh", &value.zh), ("de", &value.de)];
    require(
        texts.iter().any(|(_, text)| text.is_some()),
        "shared.name-missing",
        field,
    )?;
    for (language, value) in texts {
        if let Some(value) = value {
            text(value, 1, max, field).map_err(|v| v.with("language", language))?;
        }
    }
    Ok(())
}

/// ISO 3166-1 alpha-2, in capital letters.
pub(crate) fn country(code: &str, field: &str) -> Result<()> {
    require(is_country(code), "shared.country", field)
}

/// Checks that a quantity is representable (scale 0–6, not negative, at most 2^53 − 1 millionths) and returns its
/// millionths.
pub(crate) fn quantity(quantity: &Quantity, field: &str) -> Result<i64> {
    quantity
        .millionths()
        .ok_or_else(|| Violation::new("shared.quantity-range", field))
}

/// Like [`quantity`], and requires a positive amount, whole for countable units.
pub(crate) fn positive_quantity(amount: &Quantity, field: &str) -> Result<i64> {
    let millionths = quantity(amount, field)?;
    require(millionths > 0, "shared.quantity-zero", field)?;
    let counted = matches!(amount.unit, Unit::H87 | Unit::PR | Unit::SET);
    require(!counted || millionths % MILLION == 0, "shared.quantity-whole", field)?;
    Ok(millionths)
}

/// Checks the name and codes of a place.
pub(crate) fn place(place: &Place, field: &str) -> Result<()> {
    let check = || {
        text(&place.name, 1, 100, "name")?;
        if let Some(code) = &place.country {
            country(code, "country")?;
        }
        if let Some(code) = &place.locode {
            let good = UnLocode::parse(code).is_ok_and(|parsed| parsed.as_str() == code);
            require(good, "shared.locode", "locode")?;
        }
        if let Some(code) = &place.gln {
            let good = Gln::parse(code).is_ok_and(|parsed| parsed.as_str() == code);
            require(good, "shared.gln", "gln")?;
        }
        if let Some(point) = &place.point {
            range(point.lat_e6, -90_000_000, 90_000_000, "point.lat_e6")?;
            range(point.lon_e6, -180_000_000, 180_000_000, "point.lon_e6")?;
        }
        Ok(())
    };
    check().map_err(|violation: Violation| violation.with_prefix(field))
}

/// Checks that the offset is `±hh:mm` between −12:00 and +14:00.
pub(crate) fn event_time(when: &EventTime, field: &str) -> Result<()> {
    require(zone_minutes(&when.zone).is_some(), "shared.zone", field)
}

fn zone_minutes(zone: &str) -> Option<i32> {
    let [sign, h1, h2, b':', m1, m2] = zone.as_bytes() else {
        return None;
    };
    let digit = |byte: &u8| byte.is_ascii_digit().then(|| i32::from(byte - b'0'));
    let hours = digit(h1)? * 10 + digit(h2)?;
    let minutes = digit(m1)? * 10 + digit(m2)?;
    let total = hours * 60 + minutes;
    let max = match sign {
        b'+' => 14 * 60,
        b'-' => 12 * 60,
        _ => return None,
    };
    (minutes < 60 && total <= max).then_some(total)
}
