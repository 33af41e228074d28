//! Reduces the name of a column to its concepts, so that language, abbreviations and word order do not matter:
//! `Art.-Nr.`, `Product code` and `产品编号` are all a product and a number.

use crate::spelling::{is_han, spelling_key, tokenize};
use crate::vocabulary;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// The most words, or Chinese characters, of a listed spelling.
const MAX_WORDS: usize = 5;
/// The most parts of a compound word.
const MAX_PARTS: usize = 4;

/// A word that is not listed stands for itself.
pub(super) type Concepts = BTreeSet<String>;

static WORDS: LazyLock<BTreeMap<String, &'static str>> = LazyLock::new(|| {
    let index = vocabulary::build_index(include_str!("../../../../../assets/import/header-words.tsv"));
    index
        .into_iter()
        .map(|(word, meaning)| (without_umlauts(&word), meaning))
        .collect()
});

fn without_umlauts(key: &str) -> String {
    let mut letters: Vec<char> = key.chars().collect();
    letters.dedup_by(|next, before| *next == 'e' && matches!(before, 'a' | 'o' | 'u'));
    letters.into_iter().collect()
}

/// The concepts of a listed word, separated by blanks.
pub(super) fn meaning(text: &str) -> Option<&'static str> {
    WORDS.get(&without_umlauts(&spelling_key(text))).copied()
}

pub(super) fn is_listed(concept: &str) -> bool {
    meaning(concept).is_some() || ["limit", "other"].contains(&concept)
}

/// The meanings of the parts of a word such as `Auftragsnummer`.
fn split_compound(word: &str, parts: usize) -> Option<Vec<&'static str>> {
    let listed = |part: &str| {
        WORDS
            .get(part)
            .copied()
            .filter(|meaning| !matches!(*meaning, "-" | "?"))
    };
    if let Some(last) = listed(word).filter(|_| word.len() > 2 || ["nr", "no", "id"].contains(&word)) {
        // At the end of a German word, `art` is a kind and no article.
        return Some(vec![if word == "art" { "type" } else { last }]);
    }
    if let Some(singular) = word.strip_suffix('s').filter(|stem| stem.len() > 7).and_then(listed) {
        return Some(vec![singular]);
    }
    (3..word.len()).rev().filter(|_| parts > 1).find_map(|end| {
        let (head, tail) = word.split_at_checked(end)?;
        let head = listed(head)?;
        let rest =
            split_compound(tail, parts - 1).or_else(|| split_compound(tail.strip_prefix(['s', 'n'])?, parts - 1))?;
        Some([vec![head], rest].concat())
    })
}

/// The concepts of a name in their order.
pub(super) fn sequence(name: &str) -> Vec<String> {
    let mut words = Vec::new();
    for word in tokenize(&name.replace('#', " no ")) {
        if word.starts_with(is_han) {
            words.extend(word.chars().map(String::from));
        } else {
            words.push(without_umlauts(&word));
        }
    }
    let mut found = Vec::new();
    let mut start = 0;
    while let Some(word) = words.get(start) {
        let mut ends = (start + 1..=words.len().min(start + MAX_WORDS)).rev();
        let listed = ends.find_map(|end| Some((end, vec![*WORDS.get(&words[start..end].concat())?])));
        let (end, meanings) =
            listed.unwrap_or_else(|| (start + 1, split_compound(word, MAX_PARTS).unwrap_or(vec!["?"])));
        for concept in meanings.iter().flat_map(|meaning| meaning.split(' ')) {
            match concept {
                "-" => {}
                "?" => found.push(words[start..end].concat()),
                _ => found.push(concept.to_owned()),
            }
        }
        start = end;
    }
    found
}

/// The concepts of a name. Order counts only for `unit`: a unit price is no price unit.
pub(super) fn concepts(name: &str) -> Concepts {
    let words = sequence(name);
    let mut concepts = Concepts::new();
    for (i, word) in words.iter().enumerate() {
        let is_per = i > 0 && words[i - 1] == "per";
        let next = words.get(i + 1).map(String::as_str);
        let is_each = is_per
            || matches!(
                next,
                Some("price" | "weight" | "net" | "gross" | "sales" | "cost" | "rate")
            );
        let concept = match word.as_str() {
            "per" if matches!(next, Some("unit" | "piece")) => continue,
            "unit" | "piece" if is_each => "each",
            "unit" => "uom",
            "piece" => "qty",
            other => other,
        };
        concepts.insert(concept.to_owned());
    }
    concepts
}
