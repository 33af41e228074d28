//! Reads the status of a parcel from a carrier's codes and words. A parcel has no route, so the senses of each clause
//! decide. Here too every word must be known.

mod clause;
mod meaning;
mod names;
mod suggestion;
#[cfg(test)]
mod tests;

use super::senses::*;
use super::{Context, MAX_PHRASE_BYTES, lexer};
use crate::spelling::tokenize;
use crate::{values, vocabulary};
use std::sync::LazyLock;

/// A text that tells no status.
pub const OTHER: &str = "other";
/// A text that tells no status either, but of trouble.
pub const ATTENTION: &str = "needs-attention";
/// All meanings. Of two that agree, the later counts.
pub const MEANINGS: [&str; 15] = [
    OTHER,
    "announced",
    "in-transit",
    "in-customs",
    "held-by-customs",
    "with-last-mile",
    "out-for-delivery",
    "attempt-failed",
    "at-pickup-point",
    "damaged",
    ATTENTION,
    "delivered",
    "returning",
    "returned",
    "lost",
];

fn rank(meaning: &str) -> Option<usize> {
    MEANINGS.iter().position(|known| *known == meaning)
}

/// The meaning of a code of 17TRACK, Cainiao or 4PX, or of a number of YunExpress.
pub fn code(text: &str) -> Option<&'static str> {
    static CODES: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        let lines = vocabulary::split_lines(include_str!("../../../../../../assets/import/parcel-codes.tsv"));
        let lines = lines.map(|cells| (cells[2], cells[1]));
        lines
            .flat_map(|(codes, meaning)| codes.split('|').map(move |code| (code, meaning)))
            .collect()
    });
    let fits = |code: &str| match code.strip_suffix('*') {
        Some(start) => text.starts_with(start) && text.bytes().all(|byte| byte == b'_' || byte.is_ascii_alphanumeric()),
        None => text.eq_ignore_ascii_case(code),
    };
    CODES
        .iter()
        .filter(|entry| fits(entry.0))
        .max_by_key(|entry| entry.0.len())
        .map(|entry| entry.1)
}

/// What words say about a parcel.
#[derive(Clone, Debug, Default)]
pub struct Wording {
    /// None if they are not understood.
    pub meaning: Option<&'static str>,
    /// What they probably mean if they are not understood.
    pub suggestion: Option<&'static str>,
    /// The text without its places, dates and numbers, which one answer covers.
    pub pattern: String,
    /// Whether they speak of a return, loss or damage, so that no other cell may stand in for them.
    pub is_grave: bool,
    /// Whether they deny, postpone or divert something, so that no other cell may report a delivery in spite of them.
    pub is_adverse: bool,
    /// Whether they speak of a pick-up, which happens at both ends of the way.
    pub is_pick_up: bool,
    /// The words of the pattern that are outside the lexicon.
    pub unknown: Vec<String>,
    /// Whether the pattern may still name somebody.
    pub may_name_person: bool,
    /// Other patterns, under which scripts and released versions may have answered.
    pub aliases: Vec<String>,
    /// Whether the pattern leaves out a name, which its aliases may contain.
    pub hides_name: bool,
}

/// Reads a text, which may name these places.
pub fn read(text: &str, places: &[&str]) -> Wording {
    if text.len() > MAX_PHRASE_BYTES {
        return Wording {
            pattern: text.to_owned(),
            unknown: tokenize(text),
            may_name_person: true,
            ..Wording::default()
        };
    }
    let text = values::to_half_width(text);
    let mut tokens = lexer::tokens(
        &text,
        &Context {
            places,
            is_parcel: true,
            ..Context::default()
        },
    );
    let mut aliases = vec![super::pattern::with_each_gap(&text, &tokens), text.clone()];
    names::find(&text, &mut tokens);
    let meaning = meaning::of(&text, &tokens);
    let whole = lexer::senses_of(&tokens);
    let pattern = super::pattern::of(&text, &tokens, meaning.is_some());
    // A text of nothing but names is its own pattern.
    let kept = if pattern == text {
        UNKNOWN | PLACE | NAME
    } else {
        UNKNOWN
    };
    let unknown = tokens.iter().filter(|token| token.has(kept) && !token.has(PERSON));
    aliases.retain(|alias| *alias != pattern);
    Wording {
        meaning,
        suggestion: suggestion::of(&tokens).filter(|_| meaning.is_none()),
        pattern,
        may_name_person: names::may_remain(&text, &tokens),
        aliases,
        hides_name: whole.has(NAME | PERSON) || !places.is_empty(),
        is_grave: whole.has(BACK | GONE | MISSING | DAMAGE),
        is_adverse: whole
            .has(UNREAL | ESTIMATE | DELAY | ABSENT | ATTEMPT | PARTIAL | SHIPPER | SITE | POINT | CARRIER | CUSTOMS),
        is_pick_up: whole.has(PICK_UP),
        unknown: unknown.flat_map(|token| tokenize(token.text(&text))).collect(),
    }
}

/// The status of a row from the meanings of its codes and of its texts. Codes count first, and words may narrow them.
pub fn combine(codes: &[&'static str], words: &[&'static str]) -> &'static str {
    let furthest = |all: &[&'static str]| all.iter().copied().max_by_key(|meaning| rank(meaning)).unwrap_or(OTHER);
    let coded = furthest(codes);
    let said = furthest(words);
    match (coded, said) {
        ("returning" | "delivered", "returned") | ("delivered", "returning") => "returned",
        ("returned" | "lost" | "delivered", _) => coded,
        // A column may repeat the parcel's last status beside each of its events.
        (OTHER, "delivered") => {
            let earlier = words
                .iter()
                .copied()
                .find(|meaning| ![OTHER, "delivered"].contains(meaning));
            earlier.unwrap_or(said)
        }
        (OTHER, _) | (_, "returning" | "returned" | "lost") | ("in-customs", "held-by-customs") => said,
        (_, "damaged") if coded != "returning" => said,
        ("in-transit" | "with-last-mile", _) if said != "delivered" => furthest(&[coded, said]),
        _ => coded,
    }
}
