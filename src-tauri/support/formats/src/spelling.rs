//! Normalises text for comparison, ignoring case, accents and punctuation.

use node::folding::{fold, is_plain};

/// Whether this is a Chinese character.
pub fn is_han(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{9fff}')
}

/// The words of a text in lower case and without accents. A change of script ends a word too.
pub fn tokenize(text: &str) -> Vec<String> {
    let mut tokens: Vec<String> = Vec::new();
    let mut script = None;
    for c in fold(text).chars() {
        let is_in_word = (is_plain(c) && !c.is_ascii()) || c.is_alphanumeric();
        let before = std::mem::replace(&mut script, is_in_word.then(|| is_han(c)));
        if script.is_some() && script != before {
            tokens.push(String::new());
        }
        if let Some(token) = tokens.last_mut().filter(|_| script.is_some()) {
            token.push(c);
        }
    }
    tokens
}

/// A key shared by all spellings of a term: `HS-Code`, `HSCode` and `hs code` have the same one.
pub fn spelling_key(text: &str) -> String {
    if text.chars().all(is_plain) {
        let mut key = text.to_ascii_lowercase();
        key.retain(|c| !c.is_ascii() || c.is_ascii_alphanumeric());
        return key;
    }
    tokenize(text).concat()
}

/// A key shared by the ways to type one article number. Punctuation counts: `CBL-1.5M` is not `CBL-15M`.
pub fn article_key(text: &str) -> String {
    crate::answers::normalize(text).replace(['\u{2010}', '\u{2013}', '\u{2014}', '\u{2212}'], "-")
}
