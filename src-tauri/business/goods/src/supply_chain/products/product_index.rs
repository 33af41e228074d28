//! Finds products by number, GTIN or name, and tells an exact match from a similar one.

use formats::spelling::{article_key, spelling_key, tokenize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::LocalText;

/// What a text names.
pub enum Match<'a, T> {
    Exact(&'a T),
    /// These differ from the text in punctuation, spaces or accents, which may well mean another product.
    Similar(Vec<&'a T>),
    Ambiguous,
    Unknown,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Verbatim,
    Number,
    Gtin,
    Name,
    SimilarNumber,
    SimilarName,
    /// Only for proposals.
    Unpadded,
}

impl Key {
    /// In the order in which they are tried.
    const ALL: [Self; 6] = [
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
        if key.ends_with(is_latin) && word.starts_with(is_latin) {
            key.push(' ');
        }
        key.push_str(word);
    }
    key
}

/// The parts of a number without leading zeros, each followed by a space.
fn unpadded_key(number: &str) -> String {
    let mut key = String::new();
    for part in tokenize(number) {
        key.push_str(part.trim_start_matches('0'));
        key.push(' ');
    }
    key
}

/// Products under all that may name them. Results are in the order in which they were added.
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
        let mut keys =
            Vec::from([Key::Verbatim, Key::Number, Key::SimilarNumber, Key::Unpadded].map(|key| key.of(number)));
        keys.extend(gtin.map(|gtin| Key::Gtin.of(gtin)));
        for text in name.texts() {
            keys.extend([Key::Name.of(text), Key::SimilarName.of(text)]);
        }
        for key in keys.into_iter().filter(|(_, text)| !text.is_empty()) {
            self.positions.entry(key).or_default().insert(self.products.len());
        }
        self.products.push(product);
    }

    fn look_up(&self, keys: &[Key], text: &str) -> Option<(Key, &BTreeSet<usize>)> {
        keys.iter()
            .find_map(|key| Some((*key, self.positions.get(&key.of(text))?)))
    }

    /// `[CODE] name` is found by its code, and `CODE name` if both agree.
    fn look_up_labelled(&self, text: &str) -> Option<(Key, &BTreeSet<usize>)> {
        if let Some(rest) = text.strip_prefix(['[', '【']) {
            return self.look_up(&Key::ALL, rest.split_once([']', '】'])?.0);
        }
        let (code, name) = text.split_once([' ', ':'])?;
        let (_, named) = self.look_up(&Key::ALL, name)?;
        self.look_up(&Key::ALL, code)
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
        let Some((key, positions)) = self.look_up(&Key::ALL, text).or_else(|| self.look_up_labelled(text)) else {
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
        let start = Key::Unpadded.of(number);
        let longer = self
            .positions
            .range(start.clone()..)
            .take_while(|(key, _)| key.0 == start.0 && !start.1.is_empty() && key.1.starts_with(&start.1));
        longer
            .flat_map(|(_, positions)| self.products_at(positions))
            .take(limit)
            .collect()
    }

    /// Whether a text is, or resembles, a product's name.
    pub fn is_name(&self, text: &str) -> bool {
        self.look_up(&[Key::SimilarName], text).is_some()
    }

    /// The products whose numbers resemble one that no product has.
    pub fn with_number_like(&self, number: &str) -> Vec<&T> {
        match self.look_up(&[Key::Verbatim], number) {
            Some(_) => Vec::new(),
            None => self.products_under(&[Key::SimilarNumber], number),
        }
    }
}
