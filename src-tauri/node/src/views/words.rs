//! Matches the words of a query. One of up to two characters, as most Chinese words and the first keystrokes of a
//! search are, must stand at the start of a word; in Chinese that is anywhere.

use memchr::memmem::Finder;

/// CJK Unified Ideographs with extension A, Unicode 16: script written without spaces.
fn is_ideograph(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{4DBF}' | '\u{4E00}'..='\u{9FFF}')
}

/// Whether a word starts at a character.
fn begins(before: Option<char>, one: char) -> bool {
    is_ideograph(one) || before.is_none_or(|before| is_ideograph(before) || !before.is_alphanumeric())
}

/// Whether a word starts at the letter or digit at this offset of a UTF-8 text.
fn begins_at(text: &[u8], at: usize) -> bool {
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

/// One word of a query.
pub struct Word {
    finder: Finder<'static>,
    /// Whether it must stand at the start of a word.
    is_short: bool,
}

impl Word {
    /// `None` if it has no searchable character.
    pub fn parse(folded: &str) -> Option<Self> {
        let mut word: String = folded.chars().filter(|c| !c.is_control()).collect();
        let is_short = word.chars().count() <= 2;
        word.retain(|c| !is_short || c.is_alphanumeric());
        let finder = Finder::new(&word).into_owned();
        (!word.is_empty()).then_some(Self { finder, is_short })
    }

    pub fn bytes(&self) -> &[u8] {
        self.finder.needle()
    }

    pub fn is_in(&self, text: &[u8]) -> bool {
        if self.is_short {
            self.finder.find_iter(text).any(|at| begins_at(text, at))
        } else {
            self.finder.find(text).is_some()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query_matches(words: &str, query_word: &str) -> bool {
        Word::parse(query_word).is_some_and(|word| word.is_in(words.as_bytes()))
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
