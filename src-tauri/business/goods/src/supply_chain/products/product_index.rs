//! Answers which product a number, GTIN or name means.
//!
//! A text is tried as an article number, then as a GTIN, and then as a name; the first kind that matches decides. A
//! match that ignores punctuation, spaces or accents is only *similar*, because it may be another product.

use formats::spelling::{article_key, spelling_key, tokenize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::LocalText;

/// What a text names.
pub enum Match<'a, T> {
    Exact(&'a T),
    /// The products that match only if punctuation, spaces or accents are ignored.
    Similar(Vec<&'a T>),
    /// Several products match exactly, such as two of one name.
    Ambiguous,
    Unknown,
}

/// A way to normalise a text before it is compared.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    /// The article number exactly as it is stored.
    Verbatim,
    /// The article number as [`article_key`] normalises it, which keeps its punctuation.
    Number,
    Gtin,
    Name,
    SimilarNumber,
    SimilarName,
    /// The article number without leading zeros. Only [`ProductIndex::completions`] uses it.
    Unpadded,
}

impl Key {
    /// The strictest first, so that a loose match never hides an exact one.
    const SEARCH_ORDER: [Self; 6] = [
        Self::Verbatim,
        Self::Number,
        Self::Gtin,
        Self::Name,
        Self::SimilarNumber,
        Self::SimilarName,
    ];

    fn of(self, text: &str) -> (Self, String) {
        let key = match self {
            Self::Verbatim => text.to_owned(),
            Self::Number => article_key(text),
            // Zeros pad a shorter GTIN to a GTIN-14.
            Self::Gtin => format!("{:0>14}", spelling_key(text)),
            Self::Unpadded => unpadded_key(text),
            Self::Name => name_key(text),
            Self::SimilarNumber | Self::SimilarName => spelling_key(text),
        };
        (self, key)
    }
}

/// Ignores only what separates words: `Mug, white` is `Mug (white)`, but `Cable 1.5 m` is not `Cable 15 m`.
fn name_key(name: &str) -> String {
    let is_latin = |letter: char| letter.is_ascii_alphanumeric();
    let text = article_key(name).replace(" - ", " ");
    let mut key = String::new();
    for word in text.split([' ', ',', ';', ':', '(', ')', '、']) {
        // Chinese puts no spaces between words, so a break counts only between Latin letters or digits.
        if key.ends_with(is_latin) && word.starts_with(is_latin) {
            key.push(' ');
        }
        key.push_str(word);
    }
    key
}

/// `HB-07` has the parts `HB` and `7`. A space ends each part, so that `HB-7` is no prefix of `HB-70`.
fn unpadded_key(number: &str) -> String {
    let mut key = String::new();
    for part in tokenize(number) {
        key.push_str(part.trim_start_matches('0'));
        key.push(' ');
    }
    key
}

/// Products by every text that may name them. Results are in the order in which the products were added.
pub struct ProductIndex<T> {
    products: Vec<T>,
    positions: BTreeMap<(Key, String), BTreeSet<usize>>,
}

impl<T> Default for ProductIndex<T> {
    fn default() -> Self {
        Self {
            products: Vec::new(),
            positions: BTreeMap::new(),
        }
    }
}

impl<T> ProductIndex<T> {
    pub fn add(&mut self, product: T, number: &str, gtin: Option<&str>, name: &LocalText) {
        let number_keys = [Key::Verbatim, Key::Number, Key::SimilarNumber, Key::Unpadded];
        let mut keys = Vec::from(number_keys.map(|key| key.of(number)));
        keys.extend(gtin.map(|gtin| Key::Gtin.of(gtin)));
        for text in name.texts() {
            keys.extend([Key::Name.of(text), Key::SimilarName.of(text)]);
        }
        for key in keys.into_iter().filter(|(_, text)| !text.is_empty()) {
            self.positions.entry(key).or_default().insert(self.products.len());
        }
        self.products.push(product);
    }

    /// The first of `keys` under which the text is found, with the positions of its products.
    fn look_up(&self, keys: &[Key], text: &str) -> Option<(Key, &BTreeSet<usize>)> {
        keys.iter()
            .find_map(|key| Some((*key, self.positions.get(&key.of(text))?)))
    }

    /// Reads a text with both code and name. In `[CODE] name` the brackets mark the code, which decides alone. In `CODE
    /// name` the first word may be no code at all, so the name must mean the same products.
    fn look_up_labelled(&self, text: &str) -> Option<(Key, &BTreeSet<usize>)> {
        if let Some(rest) = text.strip_prefix(['[', '【']) {
            return self.look_up(&Key::SEARCH_ORDER, rest.split_once([']', '】'])?.0);
        }
        let (code, name) = text.split_once([' ', ':'])?;
        let (_, named) = self.look_up(&Key::SEARCH_ORDER, name)?;
        self.look_up(&Key::SEARCH_ORDER, code)
            .filter(|(_, coded)| coded.is_subset(named))
    }

    fn products_at(&self, positions: &BTreeSet<usize>) -> Vec<&T> {
        positions.iter().map(|at| &self.products[*at]).collect()
    }

    fn products_under(&self, keys: &[Key], text: &str) -> Vec<&T> {
        self.look_up(keys, text)
            .map_or_else(Vec::new, |(_, positions)| self.products_at(positions))
    }

    pub fn find(&self, text: &str) -> Match<'_, T> {
        let by_label = || self.look_up_labelled(text);
        let Some((key, positions)) = self.look_up(&Key::SEARCH_ORDER, text).or_else(by_label) else {
            return Match::Unknown;
        };
        let found = self.products_at(positions);
        if matches!(key, Key::SimilarNumber | Key::SimilarName) {
            return Match::Similar(found);
        }
        match found[..] {
            [only] => Match::Exact(only),
            _ => Match::Ambiguous,
        }
    }

    /// The products with this article number or GTIN.
    pub fn with_code(&self, code: &str) -> Vec<&T> {
        self.products_under(&[Key::Verbatim, Key::Number, Key::Gtin], code)
    }

    /// The products that an unknown number may be short for: `HB-07` for `HB-7`, `CB-100-BK` for `CB-100`.
    pub fn completions(&self, number: &str, limit: usize) -> Vec<&T> {
        let prefix = unpadded_key(number);
        if prefix.is_empty() {
            return Vec::new();
        }
        let longer = self
            .positions
            .range((Key::Unpadded, prefix.clone())..)
            .take_while(|((key, text), _)| *key == Key::Unpadded && text.starts_with(&prefix));
        longer
            .flat_map(|(_, positions)| self.products_at(positions))
            .take(limit)
            .collect()
    }

    /// Whether a text is, or resembles, a product's name.
    pub fn is_name(&self, text: &str) -> bool {
        self.look_up(&[Key::SimilarName], text).is_some()
    }

    /// The products whose numbers differ from this only in spelling. Empty if a product has exactly this number.
    pub fn with_number_like(&self, number: &str) -> Vec<&T> {
        match self.look_up(&[Key::Verbatim], number) {
            Some(_) => Vec::new(),
            None => self.products_under(&[Key::SimilarNumber], number),
        }
    }
}
