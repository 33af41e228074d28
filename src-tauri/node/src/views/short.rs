//! Makes words of one or two characters searchable in the trigram index: most Chinese words, and the first keystrokes
//! of a search.
//!
//! Each row also stores padded, three-character forms, so that one trigram finds them: every character and every pair
//! for Chinese, and the start of each word for other scripts.

/// Pads a short form. Record text never contains control characters.
const PAD: char = '\u{1}';

/// CJK Unified Ideographs with extension A, Unicode 16: script written without spaces.
fn is_ideograph(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{4DBF}' | '\u{4E00}'..='\u{9FFF}')
}

/// Whether short forms start at a character.
fn begins(before: Option<char>, one: char) -> bool {
    is_ideograph(one) || before.is_none_or(|before| is_ideograph(before) || !before.is_alphanumeric())
}

/// Whether short forms start at the letter or digit at this offset of a UTF-8 text.
pub fn begins_at(text: &[u8], at: usize) -> bool {
    let char_at = |at: usize| {
        text.get(at..text.len().min(at + 4))?
            .utf8_chunks()
            .next()?
            .valid()
            .chars()
            .next()
    };
    let before = (0..at).rev().find_map(char_at);
    char_at(at).is_some_and(|one| begins(before, one))
}

/// Lower case, with one form of letters that have two, such as `ς` and `σ`, because the index does not tell them apart.
pub fn fold_case(text: &str) -> String {
    let fold = |c: char| {
        if c.is_ascii() || is_ideograph(c) {
            return c;
        }
        let mut upper = c.to_uppercase();
        let single = upper.next().filter(|_| upper.next().is_none());
        single.and_then(|upper| upper.to_lowercase().next()).unwrap_or(c)
    };
    let lower = text.to_lowercase();
    if lower.is_ascii() {
        lower
    } else {
        lower.chars().map(fold).collect()
    }
}

/// Words as they are indexed: folded, and followed by their short forms.
pub fn indexed_text(words: &str) -> String {
    let words = fold_case(words);
    format!("{words} {}", short_forms(&words))
}

/// The words of an [`indexed_text`].
pub fn without_short_forms(text: &str) -> &str {
    text.split_once(PAD).map_or(text, |(words, _)| words)
}

/// The characters of a [`query_term`].
pub fn without_padding(term: &str) -> &str {
    term.trim_start_matches(PAD)
}

fn pad_short_form(one: char, two: Option<char>) -> [char; 3] {
    two.map_or([PAD, PAD, one], |two| [PAD, one, two])
}

/// The short forms under which `words` (lower case) are indexed.
fn short_forms(words: &str) -> String {
    let mut forms = Vec::with_capacity(words.len());
    for word in words.split(|c: char| !is_ideograph(c) && !c.is_alphanumeric()) {
        let (mut chars, mut before) = (word.chars().peekable(), None);
        while let Some(one) = chars.next() {
            if begins(before.replace(one), one) {
                forms.push((one, None));
                forms.extend(chars.peek().map(|two| (one, Some(*two))));
            }
        }
    }
    forms.sort_unstable_by_key(|(one, two)| u64::from(*one) << 32 | two.map_or(0, u64::from));
    forms.dedup();
    forms
        .into_iter()
        .flat_map(|(one, two)| pad_short_form(one, two))
        .collect()
}

/// The index term for one query word; `None` if it has no searchable character.
pub fn query_term(word: &str) -> Option<String> {
    let word: String = word.chars().filter(|c| !c.is_control()).collect();
    if word.chars().count() > 2 {
        return Some(word);
    }
    let mut chars = word.chars().filter(|c| c.is_alphanumeric());
    let one = chars.next()?;
    Some(pad_short_form(one, chars.next()).iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query_matches(words: &str, query_word: &str) -> bool {
        let all = format!("{words} {}", short_forms(words));
        query_term(query_word).is_some_and(|term| all.contains(&term))
    }

    #[test]
    fn finds_short_words_at_word_starts_and_in_chinese() {
        for (words, word, expected) in [
            ("鹅绒被套 220", "被套", true),
            ("鹅绒被套 220", "绒被", true),
            ("鹅绒被套 220", "套", true),
            ("鹅绒被套 220", "套被", false),
            ("鹅绒被套 220", "22", true),
            ("鹅绒被套 220", "20", false),
            ("s-7012 jilin", "7", true),
            ("s-7012 jilin", "s-", true),
            ("s-7012 jilin", "ji", true),
            ("s-7012 jilin", "li", false),
            ("第7批", "7批", true),
            ("第7批", "第7", true),
            ("öl", "öl", true),
            ("anything", "-", false),
            ("anything", "\u{1}\u{1}a", true),
        ] {
            assert_eq!(query_matches(words, word), expected, "{word} in {words}");
        }
    }
}
