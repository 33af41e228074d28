//! Formats labels, numbers, dates and places for PDFs by each language's trade conventions.

use crate::page::{Cell, Column, Style, left_column, right_column};
use base::convert::in_language;
use base::i18n::{Language, translate};
use formats::gazetteer::days::{day_ending_at, firm_zone};
use formats::gazetteer::main_code;
use ledger::Time;
use serde::Serialize;
use systems::shared::goods::{LocalText, Place, Quantity};
use systems::shared::money::{self, Bps};
use systems::shared::places;

/// How many digits of an amount are minor units.
fn minor_digits(currency: &str) -> usize {
    money::minor_digits(currency).into()
}

/// The formatting rules of a document's language.
#[derive(Clone, Copy, Debug)]
pub struct LocaleFormat {
    pub language: Language,
    /// The local offset from UTC at a given time, in seconds.
    pub utc_offset: fn(Time) -> i32,
}

/// A time zone's offset from UTC at `time`, in seconds.
pub fn utc_offset_seconds(zone: &impl chrono::TimeZone, time: Time) -> i32 {
    let utc = chrono::DateTime::from_timestamp_millis(time.millis());
    utc.map_or(0, |utc| {
        utc.with_timezone(zone).fixed_offset().offset().local_minus_utc()
    })
}

impl LocaleFormat {
    /// The formats of a language in the firm's time zone.
    pub fn new(language: Language) -> Self {
        Self {
            language,
            utc_offset: |time| utc_offset_seconds(&firm_zone(), time),
        }
    }

    /// Translates a PDF message without placeholders.
    pub fn message(&self, code: &str) -> String {
        self.translate(code, &[])
    }

    /// Translates a PDF message with placeholder values.
    pub fn translate(&self, code: &str, values: &[(&str, &str)]) -> String {
        translate(self.language, &format!("paper.{code}"), values)
    }

    /// The translated name of an enum value.
    pub fn enum_name(&self, of: &str, which: impl Serialize) -> String {
        let which = serde_json::to_value(which).unwrap_or_default();
        self.message(&format!("{of}.{}", which.as_str().unwrap_or_default()))
    }

    /// The kind of a package by its code (UN/ECE Recommendation 21).
    pub fn package_kind(&self, kind: &str) -> String {
        match kind {
            "BG" | "BX" | "CR" | "CT" | "PX" | "RO" => self.enum_name("package", kind),
            _ => kind.to_owned(),
        }
    }

    /// A left-aligned table column with its share of the width and its heading.
    pub fn left_column(&self, share: f32, code: &str) -> (Column, String) {
        (left_column(share), self.message(code))
    }

    /// A right-aligned table column with its share of the width and its heading.
    pub fn right_column(&self, share: f32, code: &str) -> (Column, String) {
        (right_column(share), self.message(code))
    }

    /// A value below its label; empty if there is no value.
    pub fn labelled_cell(&self, code: &str, value: impl Into<Cell>) -> Cell {
        let value = value.into();
        if value.is_empty() {
            value
        } else {
            Cell::new(Style::Muted, self.message(code)).with_lines_of(value)
        }
    }

    /// A text in the document's language, or else in any.
    pub fn localize<'t>(&self, text: &'t LocalText) -> &'t str {
        let wanted = in_language(text, self.language);
        let mut names = std::iter::once(wanted).chain(text.texts());
        names.find(|name| crate::fonts::is_printable(name)).unwrap_or(wanted)
    }

    /// Groups digits in threes. German uses a dot only in amounts of money, to prevent tampering, and a space in other
    /// numbers (DIN 5008:2020), where a dot would be read as a decimal point abroad.
    fn group_digits(&self, digits: &str, is_money: bool) -> String {
        let separator = match self.language {
            Language::De if is_money => '.',
            Language::De => '\u{a0}',
            _ => ',',
        };
        let mut text = String::new();
        for (at, digit) in digits.chars().enumerate() {
            if at > 0 && (digits.len() - at).is_multiple_of(3) {
                text.push(separator);
            }
            text.push(digit);
        }
        text
    }

    /// `value × 10^(−scale)`.
    pub fn decimal(&self, value: i128, scale: usize, is_money: bool) -> String {
        let digits = format!("{:0>width$}", value.unsigned_abs(), width = scale + 1);
        let (whole, part) = digits.split_at(digits.len() - scale);
        let sign = if value < 0 { "−" } else { "" };
        let whole = self.group_digits(whole, is_money);
        let point = if self.language == Language::De { ',' } else { '.' };
        match scale {
            0 => format!("{sign}{whole}"),
            _ => format!("{sign}{whole}{point}{part}"),
        }
    }

    /// A number of things.
    pub fn count(&self, count: impl Into<i128>) -> String {
        self.decimal(count.into(), 0, false)
    }

    /// An amount without its currency, which the head of its column names.
    pub fn amount(&self, amount: i64, currency: &str) -> String {
        self.decimal(amount.into(), minor_digits(currency), true)
    }

    /// An amount with its currency code, since ¥ and $ are ambiguous.
    pub fn money(&self, amount: i64, currency: &str) -> String {
        let amount = self.amount(amount, currency);
        match self.language {
            Language::De => format!("{amount}\u{a0}{currency}"),
            _ => format!("{currency}\u{a0}{amount}"),
        }
    }

    /// A quantity with its unit.
    pub fn quantity(&self, quantity: &Quantity) -> Cell {
        let unit = format!("unit.{:?}", quantity.unit);
        let number = self.decimal(quantity.value.into(), quantity.scale.into(), false);
        Cell::from(format!("{number} {}", self.message(&unit)))
    }

    /// A mass in kilograms without the unit, which the head of its column names.
    pub fn kilograms(&self, grams: i64) -> String {
        self.trimmed(grams.into(), 3)
    }

    /// A decimal number without trailing zeros.
    fn trimmed(&self, mut value: i128, mut scale: usize) -> String {
        while scale > 0 && value % 10 == 0 {
            (value, scale) = (value / 10, scale - 1);
        }
        self.decimal(value, scale, false)
    }

    /// A percentage.
    pub fn percent(&self, share: Bps) -> String {
        let number = self.trimmed(share.0.into(), 2);
        let space = if self.language == Language::De { "\u{a0}" } else { "" };
        format!("{number}{space}%")
    }

    /// The local time in ISO 8601; its closing `Z` means nothing.
    fn wall_clock(&self, time: Time) -> String {
        time.plus_millis(i64::from((self.utc_offset)(time)) * 1000).to_string()
    }

    /// The local day of a time or deadline, in ISO 8601.
    pub fn local_day(&self, time: Time) -> String {
        let local = || self.wall_clock(time).get(..10).unwrap_or_default().to_owned();
        day_ending_at(time).map_or_else(local, |day| day.to_string())
    }

    /// The local date in long form.
    pub fn local_date(&self, time: Time) -> String {
        self.long_date(&self.local_day(time))
    }

    pub fn long_date(&self, iso: &str) -> String {
        let mut parts = iso.split('-').map(|part| part.trim_start_matches('0'));
        let mut next = || parts.next().unwrap_or_default();
        let year = next();
        let month = next();
        let day = next();
        let months = self.message("months");
        let place = month.parse::<usize>().unwrap_or_default().saturating_sub(1);
        let month = months.split(' ').nth(place).unwrap_or_default();
        self.translate("day", &[("year", year), ("month", month), ("day", day)])
    }

    /// A date and time with its UTC offset, so that parties in different zones read the same instant.
    pub fn date_time(&self, time: Time) -> String {
        if let Some(day) = day_ending_at(time) {
            return self.long_date(&day.to_string());
        }
        let text = self.wall_clock(time);
        let minutes = (self.utc_offset)(time) / 60;
        let sign = if minutes < 0 { '−' } else { '+' };
        let zone = match minutes.abs() {
            0 => "UTC".to_owned(),
            minutes => format!("UTC{sign}{:02}:{:02}", minutes / 60, minutes % 60),
        };
        let day = text.get(..10).unwrap_or_default();
        let clock = text.get(11..16).unwrap_or_default();
        self.translate(
            "moment",
            &[("day", &self.long_date(day)), ("clock", clock), ("zone", &zone)],
        )
    }

    /// A duration.
    pub fn duration(&self, minutes: i64) -> String {
        let parts = [
            ("span.days", minutes / 1440),
            ("span.hours", minutes / 60 % 24),
            ("span.minutes", minutes % 60),
        ];
        let non_zero = parts.into_iter().filter(|(_, count)| *count > 0);
        let non_zero: Vec<String> = non_zero
            .map(|(unit, count)| self.translate(unit, &[("count", &count.to_string())]))
            .collect();
        if non_zero.is_empty() {
            self.translate("span.minutes", &[("count", "0")])
        } else {
            non_zero.join(if self.language == Language::Zh { "" } else { " " })
        }
    }

    /// A country with its code, which forms ask for.
    pub fn country(&self, code: &str) -> String {
        let name = places::country_name(code);
        name.map_or_else(|| code.to_owned(), |name| format!("{} ({code})", self.localize(&name)))
    }

    /// A place in the reader's language if it is known, together with the name in the record.
    pub fn place(&self, place: &Place) -> String {
        let Some(code) = &place.locode else {
            if let Some(country) = place.country.as_deref().and_then(places::country_name)
                && country.en.as_ref() == Some(&place.name)
            {
                return self.localize(&country).to_owned();
            }
            let names = main_code(place).and_then(places::trade_place).map(|known| known.names);
            let names = names.filter(|names| names.contains(&place.name.as_str()));
            return names.map_or(place.name.as_str(), |names| self.pick(names)).to_owned();
        };
        let Some(names) = places::trade_place(code).map(|known| known.names) else {
            return format!("{} ({code})", place.name);
        };
        let recorded = place.name.as_str();
        let name = self.pick(names);
        if recorded.contains(name) {
            format!("{recorded} ({code})")
        } else if names.contains(&recorded) {
            format!("{name} ({code})")
        } else {
            format!("{name} ({code}), {recorded}")
        }
    }

    /// Picks this language's text from English, Chinese and German.
    pub fn pick<'t>(&self, [en, zh, de]: [&'t str; 3]) -> &'t str {
        match self.language {
            Language::En => en,
            Language::Zh => zh,
            Language::De => de,
        }
    }
}
