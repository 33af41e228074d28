//! Checks the minor words beside a delivery or return. Elsewhere `export` or `干线` changes nothing, but here it may mean
//! that only one leg has ended. So such a word must be listed as harmless.

use super::lexer::{Token, senses_of};
use super::senses::*;
use crate::spelling::spelling_key;
use crate::vocabulary;
use std::collections::BTreeMap;
use std::sync::LazyLock;

static HARMLESS: LazyLock<BTreeMap<String, &str>> =
    LazyLock::new(|| vocabulary::build_index(include_str!("../../../../../assets/import/final-statuses.tsv")));

pub(super) fn is_plain(text: &str, tokens: &[Token]) -> bool {
    let has_happened = senses_of(tokens).has(PAST | DONE | ACTUAL);
    let is_minor = |token: &&Token| !token.has(!(FILLER | DONE | SUCCESS | GERMAN));
    tokens.iter().filter(is_minor).all(|token| {
        let key = spelling_key(token.text(text));
        let class = ["", "e", "em", "en", "er"]
            .into_iter()
            .find_map(|ending| HARMLESS.get(key.strip_suffix(ending)?));
        class.is_some_and(|class| *class == "plain" || has_happened)
    })
}

/// Whether the text may say how or when something is to happen: `Zustellung erfolgt am Montag`, `is delivered by van`.
/// As a participle, `erfolgt` would end its clause.
pub(super) fn may_be_present_tense(text: &str, tokens: &[Token]) -> bool {
    tokens.iter().enumerate().any(|(index, token)| {
        let following = tokens[index + 1..].split(|other| other.has(BREAK)).next();
        let rest = senses_of(following.unwrap_or_default());
        match spelling_key(token.text(text)).as_str() {
            "erfolgt" => rest.has(!(PREPOSITION | GERMAN)),
            "is" | "are" => rest.has(DELIVER) && rest.has(BY | VIA | DATE) && !rest.has(UNREAL | ESTIMATE),
            _ => false,
        }
    })
}
