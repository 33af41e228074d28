//! Tells from the name of a worksheet what it holds, by `assets/import/sheet-names.tsv`.

use crate::spelling::{spelling_key, tokenize};
use crate::vocabulary;
use std::sync::LazyLock;

/// A Latin word of fewer letters counts only if it stands alone.
const MIN_PART_LETTERS: usize = 5;

/// Each kind with the key of one of its words.
static WORDS: LazyLock<Vec<(&str, String)>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for cells in vocabulary::split_lines(include_str!("../../../../../assets/import/sheet-names.tsv")) {
        let words = cells[1..].iter().flat_map(|cell| cell.split('|'));
        all.extend(words.map(|word| (cells[0], spelling_key(word))));
    }
    all
});

/// How much of a name speaks for a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Naming {
    Part,
    Whole,
}

/// Whether a worksheet is named for this kind. `Supplier invoices` is not named for `invoices`, since the longer word
/// belongs to another kind.
pub fn naming(name: &str, kind: &str) -> Option<Naming> {
    let key = spelling_key(name);
    let tokens = tokenize(name);
    let occurs = |word: &String| {
        let may_be_part = word.len() >= MIN_PART_LETTERS || !word.is_ascii();
        *word == key || tokens.contains(word) || (may_be_part && key.contains(word))
    };
    let found = Vec::from_iter(WORDS.iter().filter(|(_, word)| occurs(word)));
    let is_in_longer = |word: &String| found.iter().any(|(_, other)| other != word && other.contains(word));
    let own = found.iter().filter(|(of, word)| *of == kind && !is_in_longer(word));
    own.map(|(_, word)| if *word == key { Naming::Whole } else { Naming::Part })
        .max()
}
