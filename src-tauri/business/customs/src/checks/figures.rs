//! Writes the numbers and amounts of findings as each language does.

use super::sums::currency_code;
use formats::decimal::Decimal;
use systems::shared::goods::LocalText;
use systems::shared::money::minor_digits;

/// A number with thousands separators and at least `decimals` decimals.
pub(super) fn number(value: Decimal, decimals: usize) -> LocalText {
    let text = value.to_string();
    let (whole, fraction) = text.split_once('.').unwrap_or((text.as_str(), ""));
    let fraction = format!("{fraction:0<decimals$}");
    let write = |separator: char, point: char| {
        let mut written = String::new();
        for (at, digit) in whole.char_indices() {
            if (whole.len() - at).is_multiple_of(3) && written.ends_with(|last: char| last.is_ascii_digit()) {
                written.push(separator);
            }
            written.push(digit);
        }
        if !fraction.is_empty() {
            written.push(point);
        }
        Some(written + fraction.as_str())
    };
    LocalText {
        en: write(',', '.'),
        zh: write(',', '.'),
        de: write('.', ','),
    }
}

/// An amount with the decimals and the code of its currency. Further decimals stay, since they may be the fault.
pub(super) fn money(value: Decimal, currency: Option<&str>) -> LocalText {
    let Some(code) = currency.map(currency_code).filter(|code| !code.is_empty()) else {
        return number(value, 0);
    };
    let LocalText { en, zh, de } = number(value, minor_digits(&code).into());
    LocalText {
        en: en.map(|figure| format!("{code} {figure}")),
        zh: zh.map(|figure| format!("{code} {figure}")),
        de: de.map(|figure| format!("{figure} {code}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_separators_decimals_and_currency() {
        for (value, currency, en, de) in [
            ("1234567.5", Some("eur"), "EUR 1,234,567.50", "1.234.567,50 EUR"),
            ("-123456", Some("JPY"), "JPY -123,456", "-123.456 JPY"),
            ("0.0125", Some("RMB"), "CNY 0.0125", "0,0125 CNY"),
            ("1250", None, "1,250", "1.250"),
        ] {
            let text = money(Decimal::parse(value).unwrap(), currency);
            assert_eq!((text.en.as_deref(), text.de.as_deref()), (Some(en), Some(de)));
        }
    }
}
