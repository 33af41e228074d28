//! Reads amounts with their currency, rates, and what a price is for.

use super::format_currency;
use super::parser::RowParser;
use crate::files::report::remark::Remark;
use formats::answers::Question;
use formats::currencies::Currency;
use formats::decimal::Decimal as Exact;
use formats::fields::{SheetKind, TaxBasis};
use formats::spelling::spelling_key;
use formats::units::{Measure, Per};
use systems::shared::goods::Unit;

/// One, in the millionths in which prices and rates are read.
pub(crate) const ONE: i64 = 1_000_000;

/// `a × b / divisor`, rounded half up.
pub(crate) fn fraction(a: impl Into<i128>, b: impl Into<i128>, divisor: impl Into<i128>) -> Option<i64> {
    let divisor: i128 = divisor.into();
    let product = a.into().checked_mul(b.into())?.checked_add(divisor / 2)?;
    product.checked_div(divisor)?.try_into().ok()
}

/// Whether a count times a price is an amount that is rounded to cents. All are in millionths.
pub(crate) fn comes_to(count: Option<i64>, price: Option<i64>, amount: Option<i64>) -> bool {
    const HALF_CENT: u64 = 5_000;
    let value = count.zip(price).and_then(|(count, price)| fraction(count, price, ONE));
    value
        .zip(amount)
        .is_some_and(|(value, amount)| value.abs_diff(amount) <= HALF_CENT)
}

/// A small number with either decimal mark, in millionths.
pub(in crate::files) fn millionths(text: &str) -> Option<i64> {
    Exact::parse(&text.replace(',', "."))
        .ok()?
        .to_minor(6)
        .filter(|number| *number >= 0)
}

/// Whether a text is one of these spelling keys.
pub(in crate::files) fn is_among(words: &str, text: &str) -> bool {
    let key = spelling_key(text);
    words.split_whitespace().any(|word| word == key)
}

impl RowParser<'_> {
    /// Asks about a value and parses the typed answer. Unlike [`Self::ask`], it does not refuse the row meanwhile.
    pub(in crate::files) fn ask_for_text<T>(
        &self,
        field: &str,
        topic: &'static str,
        value: &str,
        choices: &[&str],
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<T> {
        let question = Question {
            topic,
            value,
            choices,
            column: self.column(field),
            row: Some(self.line),
            accepts_text: true,
            is_remembered: true,
        };
        let parsed = parse(&self.answers.ask(question)?);
        if parsed.is_none() {
            self.answers.reject(topic, value);
        }
        parsed
    }

    /// Parses a text, or else asks the user for a replacement and parses that. The row is refused until either
    /// succeeds.
    pub(in crate::files) fn parse_or_ask<T>(
        &mut self,
        field: &str,
        topic: &'static str,
        text: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<T> {
        let parsed = parse(text).or_else(|| self.ask_for_text(field, topic, text, &[], &parse));
        if parsed.is_none() {
            self.push_error(Remark::open_question(field, topic, text, self.column(field)));
        }
        parsed
    }

    /// Asks how a whole column is meant. The next file may mean the same header differently.
    pub(in crate::files) fn ask_of_column(
        &mut self,
        field: &str,
        topic: &'static str,
        choices: &[&str],
    ) -> Option<String> {
        let header = self.column(field);
        let value = if header.is_empty() { field } else { header };
        let question = Question {
            topic,
            value,
            choices,
            ..Question::default()
        };
        self.ask_with(field, question)
    }

    /// Whether a field's header contains one of these spelling keys.
    pub(in crate::files) fn header_has(&self, field: &str, words: &str) -> bool {
        let key = spelling_key(self.column(field));
        words.split_whitespace().any(|word| key.contains(word))
    }

    pub(in crate::files) fn tax_basis(&self, field: &str) -> Option<TaxBasis> {
        self.conventions.header(field)?.tax
    }

    /// The currencies in a filled cell and in its header.
    pub(in crate::files) fn written_currencies(&self, field: &str) -> impl Iterator<Item = Currency> + use<> {
        let header = self.cell(field).and(self.conventions.header(field));
        let in_header = header.and_then(|header| Currency::parse(header.currency.as_deref()?));
        self.currencies.get(field).copied().into_iter().chain(in_header)
    }

    /// The currency that the row names, or else that of its number formats. The outer `None` means that they contradict
    /// each other, and that the row waits for an answer.
    pub(in crate::files) fn with_format_currency(
        &mut self,
        fields: &[&'static str],
        mut named: Option<Currency>,
    ) -> Option<Option<Currency>> {
        for field in fields {
            if let Some(shown) = self.cell(field).and_then(|cell| cell.symbol?.currency()) {
                let ask = |question: Question<'_>| self.ask_with(field, question);
                named = Some(format_currency::settle(named.unwrap_or(shown), shown, ask)?);
            }
        }
        Some(named)
    }

    /// The currency of the row's column, amounts, headers or number formats.
    /// `countries` are those of the other firm and of ours. `usual` is the expected currency, which settles a shared
    /// sign such as `$` if it fits. Otherwise the user is asked. `None` if the row states no currency, or while a
    /// question is open.
    pub(in crate::files) fn stated_currency(
        &mut self,
        fields: &[&'static str],
        countries: &[&str],
        usual: Option<&str>,
    ) -> Option<String> {
        let column = match self
            .text("currency")
            .filter(|text| self.given_text("currency").is_some() || Currency::parse(text).is_some())
        {
            Some(text) => Some(self.parse_or_ask("currency", "currency", &text, Currency::parse)?),
            None => None,
        };
        let written = column
            .into_iter()
            .chain(fields.iter().flat_map(|field| self.written_currencies(field)));
        let written = written.reduce(|first, next| first.narrowed(next).unwrap_or(first));
        let currency = self.with_format_currency(fields, written)??;
        let mut meanings: Vec<&str> = currency.meanings(countries);
        match usual {
            Some(usual) if currency.fits(usual) => return Some(usual.to_owned()),
            // Only a number format contradicts the usual currency, so both are offered.
            Some(usual) if written.is_none() => meanings.push(usual),
            _ => {}
        }
        if let [only] = meanings[..] {
            return Some(only.to_owned());
        }
        let country = countries.first().filter(|country| !country.is_empty());
        let question = Question {
            topic: "currency-sign",
            value: &format!("{} ({})", meanings.join("/"), country.unwrap_or(&"?")),
            choices: &meanings,
            // The answer holds for later files only if it is about a written sign and a known country.
            is_remembered: country.is_some() && written.is_some(),
            ..Question::default()
        };
        self.ask_with("currency", question)
    }

    /// An amount in units of `10^-digits` of the document's currency, and whether it was rounded to them.
    pub(in crate::files) fn parse_money(
        &mut self,
        field: &'static str,
        currency: &str,
        digits: u8,
    ) -> Option<(i64, bool)> {
        let text = self.given_text(field)?;
        let number = self.parse_number(field)?;
        // `currency` is empty while the question about it is open.
        if let Some(other) = self
            .written_currencies(field)
            .find(|written| !currency.is_empty() && !written.fits(currency))
            .filter(|written| !format_currency::is_overruled(self.answers, *written, currency))
        {
            if self.currencies.contains_key(field) {
                self.add_error(
                    field,
                    &format!("{} {text}", other.likeliest()),
                    "import.currency-differs",
                )
            } else {
                self.add_error("currency", currency, "import.currency-of-header")
            }
        }
        let amount = Exact::parse(&number.to_text())
            .ok()
            .and_then(|exact| exact.to_minor(digits.into()));
        if amount.is_none() {
            self.add_error(field, &text, "import.bad-number");
        }
        Some((amount?, number.scale > digits))
    }

    /// The percentage in a cell that shows a percent sign, in millionths.
    pub(in crate::files) fn shown_percent(&self, field: &str) -> Option<i64> {
        millionths(self.cell(field)?.text.strip_suffix('%')?)
    }

    /// How many of `unit` one price is for, as a fraction. Cell, column and header must agree.
    pub(in crate::files) fn price_basis(&mut self, field: &'static str, unit: Unit) -> Option<(i128, i128)> {
        let counted = self.quantity_field();
        let counted_in = match self.cell(counted) {
            Some(_) => self.quantity_measure(counted, unit)?,
            None => Measure::of(unit),
        };
        // In an order, a price per package is converted through what that package holds.
        let package = self.stated_per(field).and_then(|per| per.unit);
        let package = package.filter(|package| package.is_package() && self.sheet == SheetKind::Orders);
        let content = match package {
            Some(package) => Some(self.priced_package(field, package, unit)?),
            None => None,
        };
        let in_units = |mut per: Per| {
            if per.unit == package {
                per.unit = content;
            }
            per.in_units(counted_in, unit)
                .filter(|(count, divisor)| *count > 0 && *divisor > 0)
        };
        // `Price per unit` leaves the unit to the row.
        let per = self
            .conventions
            .header(field)
            .and_then(|header| header.per)
            .filter(|per| per.quantity != 1 || per.unit.is_some());
        let mut stated = Vec::from_iter(per.map(|per| (self.column(field).to_owned(), in_units(per))));
        let in_cell = self.priced_per.get(field).cloned();
        let in_column = self.given_text("price_unit");
        for text in in_cell.into_iter().chain(in_column) {
            let per = self.parse_or_ask("price_unit", "price-unit", &text, Per::parse)?;
            stated.push((text, in_units(per)));
        }
        let Some((_, first)) = stated.first().cloned() else {
            return in_units(Per {
                quantity: 1,
                unit: None,
            });
        };
        let agrees = |other: &Option<(i128, i128)>| {
            first
                .zip(*other)
                .is_some_and(|(a, b)| a.0.checked_mul(b.1) == b.0.checked_mul(a.1))
        };
        if let Some((text, _)) = stated.iter().find(|(_, other)| !agrees(other)) {
            self.add_error(field, text, "import.price-unit-differs");
            return None;
        }
        first
    }
}
