//! Formats the labels, names and numbers of a document in one language or in two. Numbers follow the first language.

use base::convert::{in_language, parse_language};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use chrono::NaiveDate;
use formats::gazetteer::main_code;
use ledger::Time;
use print::format::LocaleFormat;
use print::page::{Cell, Style};
use systems::shared::goods::{LocalText, Place, Quantity, Unit};
use systems::shared::money::minor_digits;
use systems::shared::places;

/// Cubic millimetres in a litre, the last digit of a printed volume.
const MM3_PER_LITRE: i128 = 1_000_000;

/// The language of a document, and the one beside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Languages {
    pub first: Language,
    second: Option<Language>,
}

/// A text in all languages.
pub fn in_each_language(text: impl Fn(Language) -> String) -> LocalText {
    LocalText {
        en: Some(text(Language::En)),
        zh: Some(text(Language::Zh)),
        de: Some(text(Language::De)),
    }
}

impl Languages {
    pub const fn only(first: Language) -> Self {
        Self { first, second: None }
    }

    /// Parses `en`, `zh`, `de`, or two of them as in `en+zh`.
    pub fn parse(text: &str) -> Result<Self> {
        let parts: Result<Vec<Language>> = text.splitn(3, '+').map(parse_language).collect();
        match parts.as_deref() {
            Ok(&[first]) => Ok(Self { first, second: None }),
            Ok(&[first, second]) if first != second => Ok(Self {
                first,
                second: Some(second),
            }),
            _ => Err(ErrorCode::UnknownChoice
                .at("language")
                .with("value", text)
                .with("expected", "en, zh, de, en+zh, en+de, de+zh")),
        }
    }

    pub(crate) const fn are_two(self) -> bool {
        self.second.is_some()
    }

    /// The formats of each language.
    pub(crate) fn formats(self) -> impl Iterator<Item = LocaleFormat> {
        std::iter::once(self.first).chain(self.second).map(LocaleFormat::new)
    }

    pub(crate) fn format(self) -> LocaleFormat {
        LocaleFormat::new(self.first)
    }

    /// A text in each language, once if they are equal.
    pub fn join(self, separator: &str, text: impl Fn(&LocaleFormat) -> String) -> String {
        let mut texts: Vec<String> = self.formats().map(|f| text(&f)).collect();
        texts.dedup();
        texts.join(separator)
    }

    /// A message on one line.
    pub fn label(self, code: &str) -> String {
        self.join(" / ", |f| f.message(code))
    }

    /// A message with a line for each language.
    pub fn stacked(self, code: &str) -> String {
        self.join("\n", |f| f.message(code))
    }

    /// A name with a line for each language.
    pub fn local(self, text: &LocalText) -> String {
        self.join("\n", |f| f.localize(text).to_owned())
    }

    pub fn country(self, code: &str) -> String {
        let name = places::country_name(code);
        name.map_or_else(|| code.to_owned(), |name| self.local(&name).replace('\n', " / "))
    }

    /// A place by its known name, else by the recorded one.
    pub fn town(self, place: &Place) -> String {
        let known = main_code(place).and_then(places::trade_place);
        match known.map(|known| known.names) {
            Some(names) if names.contains(&place.name.as_str()) => self.join(" / ", |f| f.pick(names).to_owned()),
            // A bank must be able to read a name that was typed in Chinese.
            Some(names) if !place.name.is_ascii() && self.first != Language::Zh => {
                format!("{} ({})", self.format().pick(names), place.name)
            }
            _ => place.name.clone(),
        }
    }

    /// A place with its country and UN/LOCODE.
    pub fn port(self, place: &Place) -> String {
        let country = place.country.as_deref().and_then(places::country_name);
        let country = country.map(|name| format!(", {}", in_language(&name, self.first)));
        let code = place.locode.as_ref().map(|code| format!(" ({code})"));
        [self.town(place), country.unwrap_or_default(), code.unwrap_or_default()].concat()
    }

    /// A day in words, or in ISO 8601 for two languages.
    pub fn day(self, day: NaiveDate) -> String {
        if self.are_two() {
            day.to_string()
        } else {
            self.format().long_date(&day.to_string())
        }
    }

    /// The local day of a time or deadline.
    pub fn day_of(self, time: Time) -> String {
        self.day(self.format().local_day(time).parse().unwrap_or_default())
    }

    pub fn unit(self, unit: Unit) -> String {
        self.label(&format!("unit.{unit:?}"))
    }

    /// `value × 10^(−scale)`.
    pub fn number(self, value: impl Into<i128>, scale: usize) -> Cell {
        let value = value.into();
        Cell::new(Style::Compact, self.format().decimal(value, scale, false)).with_number(value, scale)
    }

    /// A price of `value × 10^(−scale)`.
    pub fn price(self, value: i128, scale: usize) -> Cell {
        Cell::new(Style::Compact, self.format().decimal(value, scale, true)).with_number(value, scale)
    }

    /// An amount in minor units.
    pub fn amount(self, amount: i64, currency: &str) -> Cell {
        self.price(amount.into(), minor_digits(currency).into())
    }

    /// Millionths of a unit, with the decimals that they need.
    pub fn quantity(self, millionths: impl Into<i128>) -> Cell {
        let mut value: i128 = millionths.into();
        let mut scale: usize = 6;
        while scale > 0 && value % 10 == 0 {
            value /= 10;
            scale -= 1;
        }
        self.number(value, scale)
    }

    /// `1,200 pcs`.
    pub fn quantity_text(self, quantity: &Quantity) -> String {
        let number = self
            .format()
            .decimal(quantity.value.into(), quantity.scale.into(), false);
        format!("{number} {}", self.unit(quantity.unit))
    }

    /// A mass in kilograms. It is never rounded, so that the rows add up: it has two decimals unless `is_fine` or its
    /// grams call for three.
    pub fn mass(self, grams: Option<i64>, is_fine: bool) -> Cell {
        match grams {
            None => Cell::default(),
            Some(grams) if is_fine || grams % 10 != 0 => self.number(grams, 3),
            Some(grams) => self.number(grams / 10, 2),
        }
    }

    /// A volume in cubic metres, rounded half up to three decimals.
    pub fn volume(self, mm3: Option<i64>) -> Cell {
        let litres = mm3.map(|mm3| (i128::from(mm3) + MM3_PER_LITRE / 2) / MM3_PER_LITRE);
        litres.map(|litres| self.number(litres, 3)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_typed_without_its_code_is_printed_in_the_documents_language() {
        let english = Languages::parse("en").unwrap();
        for (typed, printed) in [("宁波", "Ningbo"), ("汉堡", "Hamburg"), ("二号仓库", "二号仓库")] {
            let place: Place = serde_json::from_value(serde_json::json!({ "name": typed })).unwrap();
            assert_eq!([english.port(&place), english.format().place(&place)], [printed; 2]);
        }
    }
}
