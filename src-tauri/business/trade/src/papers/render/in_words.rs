//! Spells out amounts of money, as banks ask for against tampering.

use base::i18n::{Language, catalog};
use systems::shared::money::minor_digits;

const ENGLISH_UNITS: &str = "ZERO ONE TWO THREE FOUR FIVE SIX SEVEN EIGHT NINE TEN ELEVEN TWELVE THIRTEEN FOURTEEN \
    FIFTEEN SIXTEEN SEVENTEEN EIGHTEEN NINETEEN";
const ENGLISH_TENS: &str = "TWENTY THIRTY FORTY FIFTY SIXTY SEVENTY EIGHTY NINETY";
const GERMAN_UNITS: &str = "null ein zwei drei vier fünf sechs sieben acht neun zehn elf zwölf dreizehn vierzehn \
    fünfzehn sechzehn siebzehn achtzehn neunzehn";
const GERMAN_TENS: &str = "zwanzig dreißig vierzig fünfzig sechzig siebzig achtzig neunzig";
const CHINESE_DIGITS: &str = "零 壹 贰 叁 肆 伍 陆 柒 捌 玖";

fn nth(words: &'static str, index: u64) -> &'static str {
    words.split(' ').nth(index as usize).unwrap_or_default()
}

/// An amount in minor units, without its sign.
pub(super) fn amount_in_words(amount: i64, currency: &str, language: Language) -> String {
    let digits = usize::from(minor_digits(currency));
    let one = 10_u64.pow(digits as u32);
    let whole = amount.unsigned_abs() / one;
    let part = amount.unsigned_abs() % one;
    let name = catalog(language).get(&format!("paper.currency.{currency}"));
    let name = name.map_or(currency, String::as_str);
    match language {
        Language::En => {
            let fraction = match (part, currency) {
                (0, _) => String::new(),
                (_, "USD" | "EUR") => format!(" AND CENTS {}", english(part)),
                _ => format!(" AND {part:0digits$}/{one}"),
            };
            format!("SAY {name} {}{fraction} ONLY", english(whole))
        }
        Language::Zh => format!("{name}{}", chinese_amount(whole, part, digits)),
        Language::De if part == 0 => format!("{name} {}", german(whole, "s")),
        Language::De => format!("{name} {} und {part:0digits$}/{one}", german(whole, "s")),
    }
}

fn english(number: u64) -> String {
    let scales = [
        (10_u64.pow(12), "TRILLION"),
        (10_u64.pow(9), "BILLION"),
        (10_u64.pow(6), "MILLION"),
        (1_000, "THOUSAND"),
        (100, "HUNDRED"),
    ];
    match scales.into_iter().find(|(scale, _)| number >= *scale) {
        Some((scale, name)) if number.is_multiple_of(scale) => format!("{} {name}", english(number / scale)),
        Some((scale, name)) => format!("{} {name} {}", english(number / scale), english(number % scale)),
        None if number < 20 => nth(ENGLISH_UNITS, number).to_owned(),
        None if number.is_multiple_of(10) => nth(ENGLISH_TENS, number / 10 - 2).to_owned(),
        None => format!("{}-{}", nth(ENGLISH_TENS, number / 10 - 2), english(number % 10)),
    }
}

/// `ending` inflects a final one: *eins*, *ein*tausend, *eine* Million.
fn german(number: u64, ending: &str) -> String {
    let scales = [
        (10_u64.pow(12), [" Billion ", " Billionen "]),
        (10_u64.pow(9), [" Milliarde ", " Milliarden "]),
        (10_u64.pow(6), [" Million ", " Millionen "]),
        (1_000, ["tausend"; 2]),
        (100, ["hundert"; 2]),
    ];
    match scales.into_iter().find(|(scale, _)| number >= *scale) {
        Some((scale, names)) => {
            let count = number / scale;
            let rest = number % scale;
            let count_ending = if scale > 1_000 { "e" } else { "" };
            let rest = if rest == 0 { String::new() } else { german(rest, ending) };
            let words = format!("{}{}{rest}", german(count, count_ending), names[usize::from(count > 1)]);
            words.trim_end().to_owned()
        }
        None if number == 1 => format!("ein{ending}"),
        None if number < 20 => nth(GERMAN_UNITS, number).to_owned(),
        None if number.is_multiple_of(10) => nth(GERMAN_TENS, number / 10 - 2).to_owned(),
        None => format!("{}und{}", german(number % 10, ""), nth(GERMAN_TENS, number / 10 - 2)),
    }
}

/// Follows the People's Bank of China's rules for bills (正确填写票据和结算凭证的基本规定).
fn chinese_amount(whole: u64, part: u64, digits: usize) -> String {
    let mut words = match (whole, part) {
        (0, 1..) => String::new(),
        _ => format!("{}元", chinese(whole)),
    };
    // One 零 stands for any run of zeros before a digit, and 整 closes an amount that ends in 元 or 角.
    let mut after_zero = whole.is_multiple_of(10);
    for (place, unit) in (0..digits as u32).rev().zip(['角', '分', '厘', '毫']) {
        let digit = part / 10_u64.pow(place) % 10;
        if digit > 0 {
            if after_zero && !words.is_empty() {
                words.push('零');
            }
            words.push_str(nth(CHINESE_DIGITS, digit));
            words.push(unit);
        }
        after_zero = digit == 0;
    }
    if words.ends_with(['元', '角']) {
        words.push('整');
    }
    words
}

fn chinese(number: u64) -> String {
    let scales = [
        (100_000_000, '亿'),
        (10_000, '万'),
        (1_000, '仟'),
        (100, '佰'),
        (10, '拾'),
    ];
    let Some((scale, name)) = scales.into_iter().find(|(scale, _)| number >= *scale) else {
        return nth(CHINESE_DIGITS, number).to_owned();
    };
    let rest = match number % scale {
        0 => String::new(),
        rest if rest < scale / 10 => format!("零{}", chinese(rest)),
        rest => chinese(rest),
    };
    format!("{}{name}{rest}", chinese(number / scale))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_follows_the_examples_of_the_central_bank() {
        for (fen, expected) in [
            (140_950, "壹仟肆佰零玖元伍角整"),
            (600_714, "陆仟零柒元壹角肆分"),
            (168_032, "壹仟陆佰捌拾元零叁角贰分"),
            (10_700_053, "壹拾万柒仟元零伍角叁分"),
            (1_640_902, "壹万陆仟肆佰零玖元零贰分"),
            (32_504, "叁佰贰拾伍元零肆分"),
            (10_000_100_000, "壹亿零壹仟元整"),
            (5, "伍分"),
            (0, "零元整"),
        ] {
            assert_eq!(amount_in_words(fen, "CNY", Language::Zh), format!("人民币{expected}"));
        }
    }

    #[test]
    fn english_and_german_spell_scales_and_fractions() {
        let spell = |amount, currency| [Language::En, Language::De].map(|to| amount_in_words(amount, currency, to));
        assert_eq!(
            spell(1_234_567, "USD"),
            [
                "SAY US DOLLARS TWELVE THOUSAND THREE HUNDRED FORTY-FIVE AND CENTS SIXTY-SEVEN ONLY",
                "US-Dollar zwölftausenddreihundertfünfundvierzig und 67/100"
            ]
        );
        assert_eq!(
            spell(102_100_100, "EUR"),
            [
                "SAY EUROS ONE MILLION TWENTY-ONE THOUSAND ONE ONLY",
                "Euro eine Million einundzwanzigtausendeins"
            ]
        );
        assert_eq!(
            spell(2_000_000_015, "KWD"),
            [
                "SAY KWD TWO MILLION AND 015/1000 ONLY",
                "KWD zwei Millionen und 015/1000"
            ]
        );
        assert_eq!(spell(90, "KRW"), ["SAY KRW NINETY ONLY", "KRW neunzig"]);
    }
}
