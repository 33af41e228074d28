//! Searches the customs nomenclature (HS 2022) by code or by trade terms in three languages.
//!
//! In English, Chinese and German the last part of a name identifies the goods (`cotton bed linen`, `纯棉被套`,
//! `Baumwollbettwäsche`) and the preceding part gives features such as material or intended user. A name is therefore
//! looked up whole, without its features, and by suffix; the features then rank the lines of a heading. Results are
//! suggestions: the declarant remains responsible for the code.

mod nomenclature;
mod spelling;
#[cfg(test)]
mod tests;

use crate::gazetteer::types::TariffLine;
use base::i18n::Language;
use base::sort::IndirectSort;
use nomenclature::{NOMENCLATURE, NomenclatureLine};
use spelling::{stem, tokenize};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A match: its score, the rank among the name's codes, and the trade term.
type ScoredMatch = (usize, Reverse<usize>, Option<&'static str>);
type Matches = Vec<(&'static NomenclatureLine, Option<&'static str>)>;

/// Suggests lines, best first, for a code prefix or a name in any language. Names in `language` score higher.
#[must_use]
pub fn search(text: &str, language: Language, limit: usize) -> Vec<TariffLine> {
    let found: Matches = match code_digits(text) {
        Some(code) => {
            let lines = NOMENCLATURE.lines.iter().filter(|line| line.code.starts_with(&code));
            lines.map(|line| (line, None)).collect()
        }
        None => search_by_name(text, language),
    };
    let best = found.into_iter().take(limit);
    best.map(|(line, word)| NOMENCLATURE.to_tariff_line(line, word))
        .collect()
}

/// Looks up the line of a code by its first six digits.
#[must_use]
pub fn lookup(code: &str) -> Option<TariffLine> {
    let line = NOMENCLATURE.line(code.get(..6).unwrap_or(code))?;
    Some(NOMENCLATURE.to_tariff_line(line, None))
}

/// Extracts up to six digits from a printed code such as `6302.21` or `6302 21 00`.
fn code_digits(text: &str) -> Option<String> {
    let number = text
        .chars()
        .all(|letter| letter.is_ascii_digit() || " .-".contains(letter));
    let digits: String = text.chars().filter(char::is_ascii_digit).take(6).collect();
    (number && !digits.is_empty()).then_some(digits)
}

fn search_by_name(text: &str, language: Language) -> Matches {
    // Longer input is not a product name and would be slow to match.
    let query: Vec<String> = tokenize(text).into_iter().take(40).collect();
    if query.is_empty() {
        return Matches::new();
    }
    let mut hits = BTreeMap::new();
    collect_name_hits(&query, language, 10, &mut hits);
    let (rest, features) = NOMENCLATURE.split_features(&query);
    if !rest.is_empty() && rest != query {
        collect_name_hits(&rest, language, 0, &mut hits);
    }
    let query: Vec<String> = query.iter().map(|word| search_pattern(stem(word))).collect();
    let mut found: Vec<_> = NOMENCLATURE
        .lines
        .iter()
        .filter_map(|line| {
            let named = (2..=line.code.len())
                .filter_map(|end| hits.get(&line.code[..end]))
                .max();
            let (score, Reverse(rank), word) = named.copied().max(score_official_text(line, &query))?;
            // Features rank only subheadings.
            let features = if line.code.len() == 6 {
                line.count_features(&features)
            } else {
                0
            };
            Some((Reverse(score + 4 * features), rank, line, word))
        })
        .collect();
    found.order_by_key(|(score, rank, line, _)| (*score, *rank, line.code));
    found.into_iter().map(|(_, _, line, word)| (line, word)).collect()
}

/// Builds a search pattern: short stems match whole, longer ones as a prefix, since the user may still be typing.
fn search_pattern(stem: &str) -> String {
    let end = if stem.len() < 4 { " " } else { "" };
    format!(" {stem}{end}")
}

/// Scores the official English text: it must contain all query terms, or at least the last.
fn score_official_text(line: &NomenclatureLine, query: &[String]) -> Option<ScoredMatch> {
    let occurs = |word: &String| line.stems.contains(word.as_str());
    let score = match query.last() {
        Some(_) if query.iter().all(occurs) => 30,
        Some(last) if occurs(last) => 20,
        _ => return None,
    };
    Some((score, Reverse(0), None))
}

/// Matches the query against the known names and records the best hit per code prefix.
fn collect_name_hits(
    query: &[String],
    language: Language,
    bonus: usize,
    hits: &mut BTreeMap<&'static str, ScoredMatch>,
) {
    let whole = query.concat();
    let ends: Vec<String> = (0..query.len())
        .map(|from| stem(&query[from..].concat()).to_owned())
        .collect();
    let stem = &ends[0];
    for name in &NOMENCLATURE.names {
        // Only English separates the parts of a compound; shorter suffixes would match by chance.
        let is_end = match name.language {
            Language::En => ends.contains(&name.stem),
            Language::Zh | Language::De => name.stem.len() > 3 && stem.ends_with(&name.stem),
        };
        let score = if name.whole == whole {
            100
        } else if name.stem == *stem {
            90
        } else if is_end {
            60
        } else if stem.len() > 2 && name.stem.ends_with(stem) {
            50
        } else if name.whole.starts_with(&whole) {
            40
        } else {
            continue;
        };
        let own = if name.language == language { 10 } else { 0 };
        let trade = if name.trade_term.is_some() { 5 } else { 0 };
        for (rank, code) in name.codes.iter().enumerate() {
            let hit = (score + bonus + own + trade, Reverse(rank), name.trade_term);
            let best = hits.entry(*code).or_insert(hit);
            *best = hit.max(*best);
        }
    }
}
