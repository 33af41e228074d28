//! Recognises currencies as sheets write them: in a cell of their own, beside an amount or in a header.

use crate::spelling::is_han;
use crate::vocabulary::split_lines;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::shared::money::minor_digits;

const MINUS: [char; 3] = ['-', '−', '–'];

/// The currencies that a spelling may mean, the likeliest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Currency {
    codes: &'static str,
    is_common: bool,
}

static SPELLINGS: LazyLock<BTreeMap<String, Currency>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    for cells in split_lines(include_str!("../../../../assets/import/currencies.tsv")) {
        let codes = cells[0];
        let is_common = cells.len() > 1;
        all.extend(
            codes
                .split(' ')
                .map(|codes| (key(codes), Currency { codes, is_common })),
        );
        let names = cells[1..].iter().flat_map(|cell| cell.split('|'));
        all.extend(names.map(|name| (key(name), Currency { codes, is_common })));
    }
    all
});

fn key(text: &str) -> String {
    let marks = text.chars().filter(|c| !c.is_whitespace() && !matches!(c, '.' | '-'));
    marks.flat_map(char::to_lowercase).collect()
}

impl Currency {
    /// A code, sign or name, or several that agree: `EUR (€)`, `美元USD`.
    pub fn parse(text: &str) -> Option<Self> {
        if text.contains(|c: char| c.is_ascii_digit()) {
            return None;
        }
        let listed = |text: &str| SPELLINGS.get(&key(text)).copied();
        listed(text).or_else(|| {
            let text = Some(text)
                .filter(|text| text.len() <= 48)?
                .replace(['(', ')', '（', '）', '[', ']', '/'], "");
            let mut halves = text.char_indices().map(|(at, _)| text.split_at(at));
            halves.find_map(|(first, second)| listed(first)?.narrowed(listed(second)?))
        })
    }

    pub fn codes(self) -> impl Iterator<Item = &'static str> {
        self.codes.split(' ')
    }

    pub fn likeliest(self) -> &'static str {
        self.codes().next().unwrap_or_default()
    }

    pub fn fits(self, code: &str) -> bool {
        self.codes().any(|own| own == code)
    }

    /// Whether it is a currency among other words too, which `KGS`, `ALL` and `TOP` are not.
    pub const fn is_common(self) -> bool {
        self.is_common
    }

    /// The more exact of two spellings, if they agree.
    pub fn narrowed(self, other: Self) -> Option<Self> {
        let (narrow, wide) = if other.codes.len() < self.codes.len() {
            (other, self)
        } else {
            (self, other)
        };
        wide.fits(narrow.likeliest()).then_some(narrow)
    }

    /// What it may mean between firms of these countries. Only the US dollar and the yuan are taken to be used abroad.
    pub fn meanings(self, countries: &[&str]) -> Vec<&'static str> {
        // A code begins with that of its country.
        let is_used = |code: &&str| matches!(*code, "USD" | "CNY") || countries.contains(&&code[..2]);
        let used: Vec<_> = self.codes().filter(is_used).collect();
        if used.is_empty() { self.codes().collect() } else { used }
    }

    /// The currency that a header names: `Unit price (USD)`. The longest spelling counts.
    pub fn in_header(header: &str) -> Option<Self> {
        let header = header.to_lowercase();
        let is_named = |name: &str| match name.chars().all(|c| c.is_alphabetic() && !is_han(c)) {
            true if !["usd", "eur", "gbp", "cny", "rmb"].contains(&name) => header
                .split(|c: char| !c.is_alphabetic() || is_han(c))
                .any(|word| word == name),
            _ => header.contains(name),
        };
        let named = SPELLINGS
            .iter()
            .filter(|(name, currency)| currency.is_common && is_named(name));
        named
            .max_by_key(|(name, _)| name.chars().count())
            .map(|(_, currency)| *currency)
    }

    /// The currency before or after an amount, and the rest: `US$ 12.50`, `12,50 €`.
    pub fn split(text: &str) -> (Option<Self>, &str) {
        let is_figure = |c: char| c.is_ascii_digit() || MINUS.contains(&c) || matches!(c, '(' | ')');
        let (head, rest) = text.split_at(text.find(is_figure).unwrap_or(text.len()));
        // The point of `$.50` is no part of the sign.
        let before = Self::parse(head).filter(|_| {
            head.strip_suffix('.')
                .is_none_or(|name| name.ends_with(char::is_lowercase))
        });
        let rest = if before.is_some() { rest } else { text };
        let (amount, tail) = rest.split_at(rest.trim_end_matches(|c| !is_figure(c)).len());
        let after = Self::parse(tail).filter(|after| after.is_common);
        match after.and_then(|after| after.narrowed(before.unwrap_or(after))) {
            Some(currency) => (Some(currency), amount.trim()),
            None => (before, rest.trim()),
        }
    }
}

/// Like [`Currency::split`], with the likeliest code.
pub fn split(text: &str) -> (Option<&'static str>, &str) {
    let (currency, amount) = Currency::split(text);
    (currency.map(Currency::likeliest), amount)
}

/// Like [`Currency::split`], with whether the amount is negative as ledgers write it: `-$5`, `$-5`, `5,00-`, `(5.00)`,
/// `5.00 CR`.
pub fn split_signed(text: &str) -> (bool, Option<Currency>, &str) {
    let (outer, rest) = Currency::split(text);
    let unsigned = (rest
        .strip_prefix(MINUS)
        .or(rest.strip_suffix(MINUS))
        .or(rest.strip_suffix("CR")))
    .or_else(|| rest.strip_prefix('(')?.strip_suffix(')'));
    // `50,-` is a round amount.
    match unsigned.filter(|digits| digits.contains(|c: char| c.is_ascii_digit())) {
        Some(round) if round.ends_with([',', '.']) && rest.ends_with(MINUS) => {
            (false, outer, &round[..round.len() - 1])
        }
        Some(unsigned) => {
            let (inner, amount) = Currency::split(unsigned.trim());
            (true, outer.or(inner), amount)
        }
        None => (false, outer, rest),
    }
}

/// A price and what it is for: `USD 120` and `/100 pcs`.
pub fn split_per(text: &str) -> (&str, &str) {
    let lower = text.to_ascii_lowercase();
    let starts = ["/", " per ", " pro ", " je ", " each", "每"]
        .into_iter()
        .filter_map(|word| lower.find(word));
    let start = starts
        .min()
        .filter(|start| text[..*start].contains(|c: char| c.is_ascii_digit()));
    let (price, per) = text.split_at(start.unwrap_or(text.len()));
    (price.trim(), per.trim())
}

/// The likeliest ISO 4217 code of a text that holds only a currency.
pub fn parse(text: &str) -> Option<String> {
    Currency::parse(text).map(|currency| currency.likeliest().to_owned())
}

/// An amount in minor units for an error, a report or the terminal: `EUR 1200.50`. It has no grouping, so that it reads
/// alike in every language.
pub fn money_text(amount: i64, currency: &str) -> String {
    let number = rust_decimal::Decimal::new(amount, minor_digits(currency).into());
    format!("{currency} {number}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signs_are_read_whole_and_none_is_invented() {
        for (text, expected) in [
            ("HK$ 66.50", (Some("HKD"), "66.50")),
            ("1280日元", (Some("JPY"), "1280")),
            ("$5 CAD", (Some("CAD"), "5")),
            ("36,50 zł", (Some("PLN"), "36,50")),
            ("€5 USD", (Some("EUR"), "5 USD")),
            ("5 KGS", (None, "5 KGS")),
            ("$.50", (None, "$.50")),
            ("ABC 5", (None, "ABC 5")),
        ] {
            assert_eq!(split(text), expected);
        }
        assert_eq!(split_signed("50,-"), (false, None, "50"));
        let meanings = |sign, country| Currency::parse(sign).unwrap().meanings(&[country, "CN"]).join(" ");
        assert_eq!(
            [meanings("$", "DE"), meanings("$", "CA"), meanings("kr.", "DK")],
            ["USD", "USD CAD", "DKK"]
        );
    }
}
