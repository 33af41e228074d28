//! Finds whole words. Any short word or number turns up now and then inside a time or a random id, so `contains` cannot
//! show that it is absent.

/// Whether `word` occurs in `text` with no letter, digit or underscore next to it.
pub fn has_word(text: &str, word: &str) -> bool {
    let is_part = |character: char| character.is_alphanumeric() || character == '_';
    text.match_indices(word).any(|(at, _)| {
        let continues_before = word.starts_with(is_part) && text[..at].ends_with(is_part);
        let continues_after = word.ends_with(is_part) && text[at + word.len()..].starts_with(is_part);
        !continues_before && !continues_after
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_time_or_an_id_holds_no_word() {
        let text = r#"{"at":"2026-03-14T09:41:52.812Z","key":"z6MkCCC7","mass":"2.9 kg"}"#;
        let found = ["2.8", "CCC", "2.9"].map(|word| super::has_word(text, word));
        assert_eq!(found, [false, false, true]);
    }
}
