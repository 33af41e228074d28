//! Finds the names of vessels, towns and signers. Many ordinary words are also towns or ships, so a name needs both its
//! form and a slot in the sentence.

use super::Context;
use super::lexer::{Token, senses_of, units};
use super::senses::*;
use crate::spelling::{is_han, spelling_key};
use crate::{countries, gazetteer, places};

const QUOTES: [char; 7] = ['\'', '"', '‘', '’', '“', '”', '„'];
/// Words in the longest name of a vessel.
const MAX_VESSEL_WORDS: usize = 5;

/// The spelling keys of these names and of their parts, as of `Iletsk, RU` or `EVER ACE / 012W`.
pub(super) fn keys(names: &[&str]) -> Vec<String> {
    let parts = names
        .iter()
        .flat_map(|name| name.split([',', '/', '(', '站']).chain([*name]));
    // A cell that repeats a status or names a kind of site must not hide these words.
    let is_name = |part: &&str| {
        let words = units(part);
        let ends = words
            .iter()
            .flat_map(|first| words.iter().filter_map(|last| part.get(first.start..last.end)));
        let mut senses = ends
            .filter(|words| words.chars().count() > 1)
            .filter_map(|words| inflected(&spelling_key(words)));
        words.len() <= 8
            && !senses.any(|senses| senses.has(EVENT | UNREAL | EMPTY | SITE | ASIDE | CUSTOMS | CONSIGNEE))
    };
    parts
        .filter(is_name)
        .map(spelling_key)
        .filter(|key| key.len() > 2)
        .collect()
}

fn is_capitalised(name: &str) -> bool {
    name.split(' ')
        .all(|word| word.starts_with(|first: char| first.is_uppercase() || is_han(first)))
}

/// How many of these tokens are a vessel's name with its voyage.
fn vessel_length(text: &str, tokens: &[Token], before: Senses) -> Option<usize> {
    let first = tokens.first()?;
    let is_upper = |token: &Token| !token.text(text).contains(char::is_lowercase);
    let is_part = |token: &&Token| {
        let is_word = token.has(UNKNOWN | FLEET | PLACE | COUNTRY) || (token.has(OF | REMARK) && is_upper(token));
        let is_alike = token.is_han == first.is_han && (first.has(FLEET) || is_upper(token) == is_upper(first));
        is_word && is_alike && is_capitalised(token.text(text))
    };
    let mut length = tokens.iter().take_while(is_part).count();
    let has = |index: usize, senses: Senses| tokens.get(index).is_some_and(|token| token.has(senses));
    let is_link = |token: &&Token| token.has(SEA | LABEL) || ["/", "V"].contains(&token.text(text).trim());
    let links = tokens[length..].iter().take_while(is_link).count();
    // Evergreen writes `1234-012W`.
    let figures = 1 + usize::from(has(length + links, NUMBER));
    let has_voyage = has(length + links + figures - 1, ID);
    // In `MSC ANNA Hamburg` the town is no part of the name, as it is in `MSC HAMBURG`.
    if !has_voyage && length > 2 && has(length - 1, PLACE) {
        length -= 1;
    }
    let name = &tokens[..length];
    let span = first.span.start..tokens[..length].last()?.span.end;
    let is_quoted = text[..span.start].ends_with(QUOTES) && (has_voyage || text[span.end..].starts_with(QUOTES));
    let stands_out = name.iter().all(is_upper)
        && !first.is_han
        && text.contains(|letter: char| letter.is_lowercase() || is_han(letter));
    let words = text[span.clone()].split(' ').count();
    let is_vessel = match first.has(FLEET) {
        true => length > 1,
        false if !senses_of(name).has(UNKNOWN) || name.iter().all(|token| token.span.len() <= 3) => false,
        false => is_quoted || (words > 1 && (has_voyage || (stands_out && before.has(SEA | AT | TO | FROM | BY)))),
    };
    let is_vessel = is_vessel && words <= MAX_VESSEL_WORDS && !is_town(&text[span]);
    is_vessel.then_some(if has_voyage { length + links + figures } else { length })
}

fn is_town(name: &str) -> bool {
    let (place, warning) = places::parse(name, false);
    let is_listed = warning.is_none() && (place.locode.is_some() || place.point.is_some());
    is_listed || gazetteer::by_official_name(name).iter().any(|entry| entry.is_town())
}

/// What unknown words are, between tokens with these senses.
fn name_senses(name: &str, before: Senses, after: Senses, context: &Context<'_>) -> Senses {
    if !is_capitalised(name) || !name.ends_with(char::is_alphanumeric) {
        return UNKNOWN;
    }
    let is_han = name.starts_with(is_han);
    if before.has(SIGNER) && after == 0 && units(name).len() <= 3 {
        return NAME;
    }
    let is_upper = name.bytes().all(|letter| letter.is_ascii_uppercase());
    if is_upper && name.len() == 2 && before.has(PLACE) && countries::parse_exact(name).is_some() {
        return COUNTRY;
    }
    let is_marked = before.has(AT | FROM | TO | VIA | OF | SITE | ROLE) || after.has(SITE);
    let is_beside_event = (before | after).has(EVENT) && !(before | after).has(PLACE);
    let is_trade_code = is_upper && {
        let entry = gazetteer::find_airport(name).or_else(|| gazetteer::GazetteerEntry::from_code(name));
        entry.is_some_and(|entry| entry.is_trade_place())
    };
    // Without a preposition, a town that is not the row's own is more likely an ordinary word.
    let has_slot = is_marked || (is_beside_event && (is_han || context.places.is_empty()));
    if is_trade_code {
        PLACE
    } else if has_slot && is_town(name) {
        PLACE | NAME
    } else if context.trusts_names && (is_marked || is_beside_event) {
        PLACE
    } else {
        UNKNOWN
    }
}

pub(super) fn find(text: &str, tokens: &mut Vec<Token>, context: &Context<'_>) {
    let mut index = 0;
    while index < tokens.len() {
        let is_word = |token: &&Token| !token.has(BREAK) && token.senses & !GERMAN != FILLER && token.senses != PAST;
        let before = tokens[..index].iter().rfind(is_word).map_or(0, |token| token.senses);
        let after = tokens[index + 1..].iter().find(is_word).map_or(0, |token| token.senses);
        if let Some(length) = vessel_length(text, &tokens[index..], before).filter(|_| !before.has(SIGNER)) {
            tokens[index].span.end = tokens[index + length - 1].span.end;
            tokens[index].senses = VESSEL | NAME;
            tokens.drain(index + 1..index + length);
        } else if tokens[index].has(UNKNOWN) {
            tokens[index].senses = name_senses(tokens[index].text(text), before, after, context);
        }
        index += 1;
    }
}
