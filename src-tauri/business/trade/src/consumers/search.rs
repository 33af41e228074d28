//! The text by which a consumer's order is found. Only the read model holds it, and an erasure scrubs that.

use super::types::ConsumerOrder;
use formats::spelling::{is_han, tokenize};
use node::number_key;
use std::collections::BTreeSet;

/// Marks the start of a word of a name or place.
const WORD_START: char = '^';
/// A shorter word, searched for alone, must be a whole word: `Li` does not find Lisa.
const MIN_PREFIX: usize = 3;
/// A letter, how it is written out, and the letter without its mark.
const LETTERS: [(char, &str, &str); 8] = [
    ('ä', "ae", "a"),
    ('ö', "oe", "o"),
    ('ü', "ue", "u"),
    ('å', "aa", "a"),
    ('æ', "ae", "a"),
    ('ø', "oe", "o"),
    ('đ', "dj", "d"),
    ('ı', "i", "i"),
];

/// The words of a text in lower case and without marks, including those that Unicode does not separate.
fn plain_words(text: &str) -> Vec<String> {
    let mut plain = text.to_lowercase();
    for (letter, _, bare) in LETTERS {
        plain = plain.replace(letter, bare);
    }
    tokenize(&plain)
}

/// The words of a name as people type them: both Müller and Mueller give `muller` and `mueller`.
fn spellings(name: &str) -> Vec<String> {
    let mut written_out = name.to_lowercase();
    let mut contracted = written_out.clone();
    for (letter, long, bare) in LETTERS {
        written_out = written_out.replace(letter, long);
        contracted = contracted.replace(long, bare);
    }
    [plain_words(name), tokenize(&written_out), tokenize(&contracted)].concat()
}

/// The text that the index holds of an order: first whole values, such as tracking numbers and SKUs, of which any part
/// matches, and then the words of the recipient's name and place, which match from their start.
pub(crate) fn indexed_text(order: &ConsumerOrder) -> String {
    let numbers = &order.numbers;
    let mut values = Vec::from_iter(numbers.tracking.iter().chain(&numbers.last_mile_tracking));
    values.extend(order.sale.lines.iter().map(|line| &line.sku));
    let mut names: Vec<&String> = Vec::new();
    if let Some(person) = &order.consumer {
        names.extend([&person.name, &person.company, &person.postcode, &person.town]);
        values.extend(names.iter().copied());
        values.extend([&person.email, &person.phone]);
        if let Some(moved) = &person.new_address {
            names.extend([&moved.name, &moved.company, &moved.postcode, &moved.town]);
        }
    }
    let words = BTreeSet::from_iter(names.into_iter().flat_map(|name| spellings(name)));
    let mut keys = Vec::from_iter(values.into_iter().map(|value| number_key(value)));
    keys.extend(words.iter().map(|word| format!("{WORD_START}{word}")));
    keys.join(" ") + " "
}

/// What the indexed text must contain, in any order, if a query names a recipient.
pub fn recipient_terms(query: &str) -> Vec<String> {
    // The words of a mail address would find its owner's namesakes.
    if query.contains('@') {
        return Vec::new();
    }
    let words = plain_words(query);
    let term = |word: &String| {
        // Chinese is written without spaces, so it matches anywhere in a word.
        if word.starts_with(is_han) {
            word.clone()
        } else if words.len() == 1 && word.len() < MIN_PREFIX {
            format!("{WORD_START}{word} ")
        } else {
            format!("{WORD_START}{word}")
        }
    };
    // Digits alone are an order's number rather than the start of a postcode.
    if !query.contains(char::is_alphabetic) {
        return Vec::new();
    }
    words.iter().map(term).collect()
}
