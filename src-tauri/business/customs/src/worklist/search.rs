//! Matches the words of a search against a case's numbers, cells, notes and tariff texts.

use super::cases::Case;
use crate::cases::closed::{CLOSED, declarant_name};
use base::convert::saturating_u32;
use base::error::Result;
use formats::spelling::spelling_key;
use formats::tariff;
use node::model::RelatedPage;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use workspace::open_ledger::Workspace;
use workspace::read_model::data_of;

/// A text prepared for searching.
struct Key {
    spelling: String,
    /// The spelling with `ae`, `oe` and `ue` read as umlauts, so that `Mueller` finds `Müller`.
    folded: String,
}

impl Key {
    fn new(text: &str) -> Self {
        let spelling = spelling_key(text);
        let folded = spelling.replace("ae", "a").replace("oe", "o").replace("ue", "u");
        Self { spelling, folded }
    }

    fn is_in(&self, texts: &[Self]) -> bool {
        let contains = |text: &Self| text.spelling.contains(&self.spelling) || text.folded.contains(&self.folded);
        texts.iter().any(contains)
    }
}

/// The words that describe a tariff code, in all languages. An unknown code takes those of its four-digit heading.
fn tariff_words(code: &str) -> Vec<Key> {
    let Some(line) = tariff::lookup(code).or_else(|| tariff::lookup(code.get(..4)?)) else {
        return Vec::new();
    };
    let mut words = Vec::new();
    for name in [Some(line.heading), line.subheading].into_iter().flatten() {
        for text in [name.en, name.zh, name.de].into_iter().flatten() {
            words.extend(text.split_whitespace().map(Key::new));
        }
    }
    words
}

/// Words that must all occur in a case.
pub(super) struct Search {
    words: Vec<Key>,
    /// The words of the tariff codes seen so far.
    tariffs: BTreeMap<String, Vec<Key>>,
}

impl Search {
    pub(super) fn new(text: &str) -> Self {
        let words = text.split_whitespace().map(Key::new);
        Self {
            words: words.filter(|word| !word.spelling.is_empty()).collect(),
            tariffs: BTreeMap::new(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    pub(super) fn matches(&mut self, case: &Case) -> bool {
        if self.is_empty() {
            return true;
        }
        let shown = &case.shown;
        let lines = &case.lines;
        let own = [&shown.number].into_iter().chain(&shown.mrn);
        let notes = shown.decisions.iter().map(|decision| &decision.note);
        let cells = lines.rows.iter().flat_map(|(_, cells)| cells);
        let documents = shown.row.iter().flat_map(|row| &row.code);
        let codes: Vec<String> = (0..lines.rows.len()).filter_map(|row| lines.tariff(row)).collect();
        self.matches_texts(own.chain(notes).chain(cells).chain(documents), &codes)
    }

    /// Whether each word is in one of the texts, or describes one of the tariff codes.
    pub(super) fn matches_texts<'a>(&mut self, texts: impl Iterator<Item = &'a String>, codes: &[String]) -> bool {
        let texts: Vec<Key> = texts.map(|text| Key::new(text)).collect();
        for code in codes {
            self.tariffs.entry(code.clone()).or_insert_with(|| tariff_words(code));
        }
        let described: Vec<&Vec<Key>> = codes.iter().filter_map(|code| self.tariffs.get(code)).collect();
        (self.words.iter()).all(|word| word.is_in(&texts) || described.iter().any(|words| word.is_in(words)))
    }
}

/// The first `limit` closed filings that match the search, and the number of all that match.
pub(super) fn matching(workspace: &Workspace, search: &mut Search, limit: u32) -> Result<RelatedPage> {
    if search.is_empty() {
        return CLOSED.page(workspace, "", 0, limit);
    }
    let mut declarants = BTreeMap::new();
    let mut rows = Vec::new();
    for related in CLOSED.page(workspace, "", 0, u32::MAX)?.rows {
        let declarant: &String = match declarants.entry(related.subject.owner()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(declarant_name(workspace, &related.subject)?),
        };
        let (texts, codes): (Vec<String>, Vec<String>) = data_of(&related)?;
        if search.matches_texts(texts.iter().chain([declarant]), &codes) {
            rows.push(related);
        }
    }
    let total = saturating_u32(rows.len() as u64);
    rows.truncate(limit as usize);
    Ok(RelatedPage { rows, total })
}
