//! Builds the full-text search terms of a row.

use super::text_search::FILTER_ONLY;
use super::{number_key, offers};
use crate::folding::{fold, write_out_umlauts};
use ledger::Subject;
use systems::shared::goods::LocalText;
use systems::view::{Row, place_search_terms};
use systems::{HasSubjectType, Lookup, State, SubjectType};

/// A name in all its languages.
pub fn join_languages(name: &LocalText) -> String {
    name.texts().collect::<Vec<_>>().join(" ")
}

/// The words with umlauts as they are written out, each after a space.
fn written_out(text: &str) -> String {
    let words = text.split(' ').filter_map(write_out_umlauts);
    words.map(|word| " ".to_owned() + &word).collect()
}

/// A number that people type, without its punctuation and after a space, if it has any: `bw500` finds `BW-500`.
fn unpunctuated(row: &Row) -> Option<String> {
    let is_typed = matches!(
        row.subject_type(),
        SubjectType::Product | SubjectType::Lot | SubjectType::Order | SubjectType::Contract | SubjectType::Invoice
    );
    (is_typed && !row.number.chars().all(char::is_alphanumeric)).then(|| format!(" {}", number_key(&row.number)))
}

/// An HS code in both stored and printed form: `630221 6302.21`.
fn hs_code_forms(digits: &str) -> String {
    let mut printed = String::with_capacity(digits.len() * 3 / 2);
    for (place, digit) in digits.chars().enumerate() {
        if place >= 4 && place % 2 == 0 {
            printed.push('.');
        }
        printed.push(digit);
    }
    format!("{digits} {printed}")
}

/// Search terms that the row does not display: the HS code of products and listings, a listing's brand and materials,
/// and the keys of a certificate's holder and issuer.
fn extra_terms(subject: &Subject, state: &State, lookup: &Lookup<'_>) -> Vec<String> {
    match state {
        State::Product(product) => product.hs.as_deref().map(hs_code_forms).into_iter().collect(),
        State::Listing(listing) => {
            let hs = offers::hs_code(listing, lookup);
            let hs = hs.as_deref().map(hs_code_forms).into_iter();
            hs.chain(listing.search_terms().map(str::to_owned)).collect()
        }
        State::Certificate(certificate) => {
            let holder = certificate.links.first().and_then(Subject::owner);
            let keys = holder.into_iter().chain(subject.owner());
            keys.map(|party| party.to_string()).collect()
        }
        _ => Vec::new(),
    }
}

/// The search text of a row. Places are included by localised name, as entered, and by code.
pub fn search_text(
    subject: &Subject,
    row: &Row,
    state: &State,
    names: &str,
    terms: &[String],
    lookup: &Lookup<'_>,
) -> String {
    let more = extra_terms(subject, state, lookup);
    let mut words = vec![row.number.as_str(), names, row.code.as_deref().unwrap_or_default()];
    let texts = row.place.iter().chain([&row.owner]).chain(&row.other);
    let texts = texts.flat_map(LocalText::texts);
    let more = more.iter().chain(terms).flat_map(|words| words.split_whitespace());
    for word in texts.chain(place_search_terms(state)).chain(more) {
        if !words.contains(&word) {
            words.push(word);
        }
    }
    let mut text = words.join(" ");
    text.push_str(&written_out(&text));
    text.extend(unpunctuated(row));
    // A search for an article is to find the product, not its newest lots.
    if let State::Lot(lot) = state
        && let Some(product) = lot.links.iter().find(|link| link.is_a(SubjectType::Product))
    {
        let article = Row::from_subject(product).number;
        text.push(char::from(FILTER_ONLY));
        text.extend([article.as_str(), &written_out(&article)]);
    }
    fold(&text)
}
