//! Tokenises and stems tariff search terms, ignoring case, umlauts, inflections and hyphens.

/// Splits a text at non-alphanumeric characters and at the boundaries of Chinese script. Umlauts become their base
/// vowel, however they were typed (`Wäsche`, `Waesche`).
pub(super) fn tokenize(text: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    let mut word = String::new();
    for letter in text.to_lowercase().replace('ß', "ss").replace(['\'', '’'], "").chars() {
        let last = word.chars().next_back();
        if letter == 'e' && matches!(last, Some('a' | 'o' | 'u')) {
            continue;
        }
        let is_boundary = !letter.is_alphanumeric() || last.is_some_and(|last| is_chinese(last) != is_chinese(letter));
        if is_boundary && !word.is_empty() {
            tokens.push(std::mem::take(&mut word));
        }
        if letter.is_alphanumeric() {
            word.push(match letter {
                'ä' => 'a',
                'ö' => 'o',
                'ü' => 'u',
                other => other,
            });
        }
    }
    if !word.is_empty() {
        tokens.push(word);
    }
    tokens
}

fn is_chinese(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// English and German suffixes, each with the minimum length of the remaining stem.
const ENDINGS: [(&str, usize); 8] = [
    ("ern", 4),
    ("er", 4),
    ("en", 3),
    ("es", 3),
    ("e", 3),
    ("s", 3),
    ("i", 3),
    ("y", 3),
];

/// Rough stemming: `lamps`, `Lampe` and `Lampen` share one stem.
pub(super) fn stem(word: &str) -> &str {
    let dative = word.strip_suffix('n').filter(|rest| rest.ends_with("el"));
    let mut stem = dative.unwrap_or(word);
    while let Some(shorter) = without_ending(stem) {
        stem = shorter;
    }
    stem
}

fn without_ending(word: &str) -> Option<&str> {
    ENDINGS
        .into_iter()
        .find_map(|(ending, min_length)| word.strip_suffix(ending).filter(|rest| rest.len() >= min_length))
}

/// Splits a list of names (`Koffer, Taschen`, `箱包、背包`), skipping text in brackets.
pub(super) fn split_names(list: &str) -> impl Iterator<Item = &str> {
    let outside = list.split(['(', ')', '（', '）']).step_by(2);
    let names = outside.flat_map(|part| part.split([',', '、', '，']));
    names.map(str::trim).filter(|name| !name.is_empty())
}
