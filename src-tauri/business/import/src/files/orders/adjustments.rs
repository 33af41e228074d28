//! Reads the discount, surcharge and tax of a line. A bare `10` may be a rate or a sum, and Chinese sheets often state
//! the share that is paid, so a cell has several readings: the row's amount chooses one, or else the user does.

use crate::files::rows::money::{ONE, fraction, is_among, millionths};
use crate::files::rows::parser::RowParser;
use formats::spelling::tokenize;
use systems::shared::money::{Bps, minor_digits};
use trade::pricing::Discount;

const RATE_WORDS: &str = "rate percent pct prozent satz 率 比例";
const SUM_WORDS: &str = "amount value betrag wert 额";
/// Words that may accompany a tax rate.
const TAX_WORDS: &str = "vat tax gst sales output standard reduced ust mwst umsatzsteuer steuer eu export exports exempt 增值税 税率 税 销项税";
const UNTAXED_WORDS: &str = "exempt taxexempt taxfree notax zerorated steuerfrei 免税 零税率";
/// What a bare number may mean. The `paid-` readings state the share that is still paid: 90, 0.9 or 9 for 10% off.
const READINGS: [&str; 7] = [
    "percent",
    "amount",
    "per-unit",
    "fraction",
    "paid-percent",
    "paid-fraction",
    "paid-tenths",
];

/// What a discount or surcharge applies to.
#[derive(Clone, Copy)]
pub(in crate::files) struct Base<'a> {
    pub(in crate::files) currency: &'a str,
    /// In minor units.
    pub(in crate::files) value: i64,
    /// How often the price is charged, in millionths.
    pub(in crate::files) count: i64,
}

impl Base<'_> {
    /// In minor units.
    pub(in crate::files) fn size_of(self, change: Option<Discount>) -> i64 {
        match change {
            Some(Discount::Rate(rate)) => fraction(self.value, rate.0, Bps::WHOLE.0).unwrap_or(i64::MAX),
            Some(Discount::Amount(amount)) => amount,
            None => 0,
        }
    }
}

/// The tax that a row's other figures imply, and the net figure on which it is charged.
#[derive(Clone, Copy)]
pub(in crate::files) struct ImpliedTax {
    pub(in crate::files) tax: i64,
    pub(in crate::files) net: i64,
}

/// A cell of discount or surcharge.
pub(in crate::files) struct Adjustment {
    pub(in crate::files) field: &'static str,
    /// In millionths.
    number: i64,
    /// The readings that its cell and header suggest.
    likely: &'static [&'static str],
    /// The question to ask if several readings are likely.
    topic: &'static str,
}

/// The percentage off of `9折`, `85折` or `九五折`, in millionths.
pub(crate) fn chinese_discount(text: &str) -> Option<i64> {
    let to_arabic = |c: char| {
        let mut digits = "一二三四五六七八九".chars().zip('1'..);
        digits.find(|(han, _)| *han == c).map_or(c, |(_, digit)| digit)
    };
    let number = text.trim_start_matches('打').strip_suffix('折')?;
    let paid = millionths(&number.chars().map(to_arabic).collect::<String>())?;
    // The share that is paid is in tenths up to 10, and in percent above.
    let paid_percent = if paid <= 10 * ONE { paid * 10 } else { paid };
    let off = 100 * ONE - paid_percent;
    (off >= 0 && paid >= ONE).then_some(off)
}

impl Adjustment {
    /// `None` if the cell is empty, zero or unreadable.
    pub(in crate::files) fn read(row: &mut RowParser<'_>, field: &'static str, currency: &str) -> Option<Self> {
        let text = row
            .given_text(field)
            .filter(|text| !is_among("no nein kein keiner net netto 无折扣 不打折 原价", text))?;
        let percent_off = chinese_discount(&text).or_else(|| millionths(text.to_lowercase().strip_suffix("% off")?));
        let shown = row.shown_percent(field);
        let number = percent_off
            .or(shown)
            .or_else(|| Some(row.parse_money(field, currency, 6)?.0))?;
        // Under a header with 折 or 扣率 the number may be the share that is paid.
        let may_be_paid = row.header_has(field, "折 扣率");
        // By whether the cell shows a percentage and whether the header names a rate. Even a rate is ambiguous if it is
        // small (0.1 may be 10%) or, as a share that is paid, large (90 may be 10% off). One reading needs no topic.
        let (topic, likely): (&str, &[&str]) = match (shown.is_some(), row.states_rate(field)) {
            _ if percent_off.is_some() => ("", &["percent"]),
            (false, false) if row.states_sum(field) && row.header_has(field, "unit stuck 单位") => {
                ("", &["per-unit"])
            }
            (false, false) if row.states_sum(field) => ("", &["amount"]),
            (false, false) if may_be_paid => ("adjustment", &READINGS),
            (false, false) => ("adjustment", &READINGS[..4]),
            (false, true) if may_be_paid && number <= ONE => {
                ("adjustment-small", &["percent", "fraction", "paid-fraction"])
            }
            (false, true) if number < ONE => ("adjustment-small", &["percent", "fraction"]),
            _ if may_be_paid && number > 50 * ONE => ("adjustment-large", &["percent", "paid-percent"]),
            _ => ("", &["percent"]),
        };
        (number > 0).then_some(Self {
            field,
            number,
            likely,
            topic,
        })
    }

    /// What the cell comes to under one of the [`READINGS`]; `None` for a rate outside 0 to 100%.
    fn as_reading(&self, reading: &str, base: Base<'_>) -> Option<Discount> {
        let minor_unit = 10_i64.pow(u32::from(6 - minor_digits(base.currency)));
        let percent = match reading {
            "amount" => return fraction(self.number, 1, minor_unit).map(Discount::Amount),
            "per-unit" => return fraction(self.number, base.count, minor_unit * ONE).map(Discount::Amount),
            "fraction" => self.number.checked_mul(100)?,
            "paid-percent" => 100 * ONE - self.number,
            "paid-fraction" => 100 * ONE - self.number.checked_mul(100)?,
            "paid-tenths" => 100 * ONE - self.number.checked_mul(10)?,
            _ => self.number,
        };
        match percent {
            _ if !(0..=100 * ONE).contains(&percent) => None,
            // A rate is kept in whole basis points, so a finer one becomes an amount.
            _ if percent % 10_000 == 0 => Some(Discount::Rate(Bps((percent / 10_000).try_into().ok()?))),
            _ => fraction(base.value, percent, 100 * ONE).map(Discount::Amount),
        }
    }

    /// Every discount or surcharge that the cell could mean, the likely ones first.
    pub(in crate::files) fn readings(&self, base: Base<'_>) -> Vec<Discount> {
        let read = |reading: &&str| self.as_reading(reading, base);
        // An unlikely reading must not explain a discount away.
        let others = READINGS
            .iter()
            .filter_map(read)
            .filter(|change| base.size_of(Some(*change)) > 1);
        self.likely.iter().filter_map(read).chain(others).collect()
    }

    /// Its only likely reading, or the user's choice. Unlike a surcharge, a discount may not exceed its base.
    pub(in crate::files) fn decide(&self, row: &mut RowParser<'_>, base: Base<'_>) -> Option<Discount> {
        let reading = match self.likely {
            [only] => (*only).to_owned(),
            choices => row.ask_of_column(self.field, self.topic, choices)?,
        };
        let change = self
            .as_reading(&reading, base)
            .filter(|change| self.field == "surcharge" || base.size_of(Some(*change)) <= base.value);
        if change.is_none() {
            row.add_error(self.field, &row.text(self.field)?, "import.discount-outside");
        }
        change
    }
}

/// A column `VAT` may hold the customer's number.
fn is_tax_number(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && text.matches(char::is_numeric).count() >= 7
}

/// A tax rate with its name: `19% USt`, `Tax 15%`, `steuerfrei`. No rate is below one percent, so `0.19` is 19%.
fn parse_tax_rate(text: &str) -> Option<Bps> {
    if is_among(UNTAXED_WORDS, text) {
        return Some(Bps(0));
    }
    let number = text.trim_matches(|c: char| !c.is_ascii_digit());
    let is_named = tokenize(&text.replacen(number, " ", 1))
        .iter()
        .all(|word| is_among(TAX_WORDS, word));
    let percent = millionths(number).filter(|_| is_named && !text.starts_with('-'))?;
    let percent = if percent < ONE && !text.contains('%') {
        percent * 100
    } else {
        percent
    };
    Some(Bps((percent / 10_000).try_into().ok()?)).filter(|rate| *rate <= Bps::WHOLE && percent % 10_000 == 0)
}

/// The rate, in whole or else in tenths of a percent, that gives this tax to within `tolerance` minor units.
pub(in crate::files) fn rate_of_tax(tax: i64, net: i64, tolerance: u64) -> Option<Bps> {
    [100_i64, 10].into_iter().find_map(|step| {
        let rate = u32::try_from(fraction(tax, 10_000 / step, net.max(1))?.checked_mul(step)?).ok()?;
        (fraction(net, rate, 10_000)?.abs_diff(tax) <= tolerance).then_some(Bps(rate))
    })
}

impl RowParser<'_> {
    fn states_rate(&self, field: &str) -> bool {
        !self.currencies.contains_key(field)
            && (self.column(field).contains(['%', '％']) || self.header_has(field, RATE_WORDS))
    }

    fn states_sum(&self, field: &str) -> bool {
        let shown = self.cell(field).and_then(|cell| cell.symbol?.currency());
        field == "discount_amount"
            || self.written_currencies(field).chain(shown).count() > 0
            || self.header_has(field, SUM_WORDS)
    }

    /// The tax of a row as a rate, or else as a sum in minor units. `implied` tells which a bare number is.
    pub(in crate::files) fn parse_tax(&mut self, currency: &str, implied: Option<ImpliedTax>) -> Option<Discount> {
        let digits = minor_digits(currency);
        let Some(text) = self.given_text("tax_rate").filter(|text| !is_tax_number(text)) else {
            let (sum, _) = self.parse_money("tax", currency, digits)?;
            return Some(Discount::Amount(sum));
        };
        // The column `tax_rate` may hold sums, unless it is marked as a rate or the row has its sum in `tax`.
        let is_rate = self.states_rate("tax_rate")
            || self.shown_percent("tax_rate").is_some()
            || text.contains(char::is_alphabetic)
            || self.cell("tax").is_some();
        if !is_rate {
            let (sum, _) = self.parse_money("tax_rate", currency, digits)?;
            // Allowing for rounding, a sum must fit the implied tax within a minor unit, a rate within half a point.
            let is_sum = match implied {
                _ if self.states_sum("tax_rate") || sum == 0 => true,
                Some(ImpliedTax { tax, .. }) if tax.abs_diff(sum) <= 1 => true,
                Some(ImpliedTax { tax, net })
                    if parse_tax_rate(&text)
                        .zip(fraction(tax, 10_000, net))
                        .is_some_and(|(rate, implied_bps)| implied_bps.abs_diff(rate.0.into()) <= 50) =>
                {
                    false
                }
                _ => self.ask_of_column("tax_rate", "adjustment", &READINGS[..2])? == "amount",
            };
            if is_sum {
                return Some(Discount::Amount(sum));
            }
        }
        self.parse_or_ask("tax_rate", "tax-rate", &text, parse_tax_rate)
            .map(Discount::Rate)
    }
}
