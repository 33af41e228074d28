//! Cuts a status text into tokens: words and idioms of the lexicon, dates, numbers, names, and what is unknown.

use super::senses::*;
use super::{Context, names};
use crate::spelling::{is_han, spelling_key};
use crate::{countries, dates, gazetteer};
use std::ops::Range;

/// Words or Chinese characters in the longest idiom, name or date.
const MAX_UNITS: usize = 12;
/// The cost of a token. The cheapest way to cut a text wins, which matters where no spaces part the words.
const TOKEN_COST: usize = 10;
const UNKNOWN_COST: usize = 100;

#[derive(Clone, Debug)]
pub(super) struct Token {
    pub(super) senses: Senses,
    /// Its bytes of the text.
    pub(super) span: Range<usize>,
    pub(super) is_han: bool,
}

impl Has for Token {
    fn has(&self, senses: Senses) -> bool {
        self.senses.has(senses)
    }
}

impl Token {
    pub(super) fn text<'a>(&self, text: &'a str) -> &'a str {
        &text[self.span.clone()]
    }
}

/// All senses of these tokens.
pub(super) fn senses_of(tokens: &[Token]) -> Senses {
    tokens.iter().fold(0, |all, token| all | token.senses)
}

/// Words, and single Chinese characters.
pub(super) fn units(text: &str) -> Vec<Range<usize>> {
    let mut units = Vec::<Range<usize>>::new();
    let mut is_open = false;
    for (start, letter) in text.char_indices() {
        let is_word = !is_han(letter) && (letter.is_alphanumeric() || matches!(letter, '\u{300}'..='\u{36f}'));
        let end = start + letter.len_utf8();
        match units.last_mut() {
            Some(last) if is_open && is_word => last.end = end,
            _ if is_word || is_han(letter) => units.push(start..end),
            _ => {}
        }
        is_open = is_word;
    }
    units
}

/// What the marks between two words mean. A question mark or a cross may reverse the text.
fn gap_senses(gap: &str) -> Senses {
    const BREAKS: &str = ",;:()|!。、–—\n";
    const IDLE: &str = "./-_'\"‘’“”„#*[]【】「」《》·•&+>→@=✓✔";
    if gap.contains(|mark: char| !mark.is_whitespace() && !BREAKS.contains(mark) && !IDLE.contains(mark)) {
        UNKNOWN
    } else if gap.contains(['>', '→']) {
        TO
    } else if gap.contains(['&', '+']) {
        AND
    } else if gap.len() > 1 && gap.trim() == "/" {
        BREAK | AND
    } else if gap.contains(|mark| BREAKS.contains(mark)) || (gap.len() > 1 && gap.contains('-')) {
        BREAK
    } else {
        0
    }
}

fn is_date(text: &str) -> bool {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    let is_clock = || chrono::NaiveTime::parse_from_str(text, "%H:%M").is_ok();
    digits > 0 && digits < text.len() && (dates::parse(text).is_some() || is_clock())
}

/// `12`, `40kg`, `047W`, `X8426`. Digits do not make a long word harmless.
fn figure_senses(key: &str) -> Option<Senses> {
    let digits = key.bytes().filter(u8::is_ascii_digit).count();
    match key.trim_start_matches(|letter: char| letter.is_ascii_digit()) {
        _ if digits == 0 => None,
        "" => Some(NUMBER),
        unit => inflected(unit).filter(|senses| senses.has(PIECES | SPAN)).or_else(|| {
            let mut words = key.split(|letter: char| letter.is_ascii_digit());
            ((digits > 1 || key.len() == 2) && words.all(|word| word.len() <= 4)).then_some(ID)
        }),
    }
}

/// The cheapest tokens that cover the text.
fn segment(text: &str, context: &Context<'_>) -> Vec<Token> {
    let units = units(text);
    let keys: Vec<String> = units.iter().map(|unit| spelling_key(&text[unit.clone()])).collect();
    let places = names::keys(context.places);
    let vessels = names::keys(&[context.conveyance]);
    // For each unit: the cost of the rest, and the end and senses of the token that starts there.
    let mut best = vec![(0, 0, 0); units.len() + 1];
    for start in (0..units.len()).rev() {
        best[start] = (best[start + 1].0 + UNKNOWN_COST, start + 1, UNKNOWN);
        let mut key = String::new();
        let mut is_joined = true;
        for last in start..units.len().min(start + MAX_UNITS) {
            key.push_str(&keys[last]);
            is_joined &= last == start || gap_senses(&text[units[last - 1].end..units[last].start]) == 0;
            let written = &text[units[start].start..units[last].end];
            let word = if last == start { inflected(&key) } else { listed(&key) };
            let word = context.is_parcel.then(|| of_parcel(&key)).flatten().or(word);
            let is_place = || places.contains(&key) || !gazetteer::trade_places_named(&key).is_empty();
            let senses = match word.filter(|_| is_joined) {
                Some(senses) => Some(senses),
                None if is_date(written) => Some(DATE),
                None if !is_joined => None,
                None if is_place() => Some(PLACE),
                None if vessels.contains(&key) => Some(VESSEL),
                None if key.len() > 3 && countries::parse_exact(written).is_some() => Some(COUNTRY),
                None if last == start => figure_senses(&key).or_else(|| compound(&key, 3)),
                None => None,
            };
            let cost = best[last + 1].0 + TOKEN_COST;
            if let Some(senses) = senses.filter(|_| cost <= best[start].0) {
                best[start] = (cost, last + 1, senses);
            }
        }
    }
    let mut tokens = Vec::new();
    let mut start = 0;
    while start < units.len() {
        let (_, end, senses) = best[start];
        let span = units[start].start..units[end - 1].end;
        tokens.push(Token {
            senses,
            is_han: text[span.clone()].starts_with(is_han),
            span,
        });
        start = end;
    }
    tokens
}

/// Adds the marks between the words, and joins neighbouring unknown words.
fn with_marks(text: &str, words: Vec<Token>) -> Vec<Token> {
    let mut tokens = Vec::<Token>::new();
    let mut end = 0;
    for word in words.into_iter().map(Some).chain([None]) {
        let span = end..word.as_ref().map_or(text.len(), |word| word.span.start);
        let gap = &text[span.clone()];
        // A point after a short word abbreviates it.
        let ends_sentence = gap == ". "
            && tokens
                .last()
                .is_some_and(|last| last.span.len() > 4 && !last.has(ESTIMATE));
        let senses = if ends_sentence { BREAK } else { gap_senses(gap) };
        tokens.extend((senses != 0).then_some(Token {
            senses,
            span,
            is_han: false,
        }));
        let Some(word) = word else { break };
        end = word.span.end;
        match tokens.last_mut() {
            Some(last) if last.has(UNKNOWN) && word.has(UNKNOWN) && !gap.contains(['-', '/']) => last.span.end = end,
            _ => tokens.push(word),
        }
    }
    tokens
}

/// `wird in Hamburg erwartet`
fn is_expected(rest: &[Token]) -> bool {
    let mut clause = rest.iter().take_while(|token| !token.has(BREAK | AND));
    clause.any(|token| token.has(ESTIMATE) && !token.has(ON_TIME))
}

/// Makes gate moves of `entered`, `Ausgang` and `进站` where they are said of a container or a terminal.
fn mark_gates(tokens: &mut [Token]) {
    let whole = senses_of(tokens);
    let is_box = whole.has(BOX | LADEN | EMPTY);
    let is_at_gate = (whole.has(TERMINAL) || (is_box && whole.has(PORT) && !whole.has(PLACE)))
        && !whole.has(EVENT | SEA | AIR | RAIL | CUSTOMS | HUB);
    let is_off_train = whole.has(LADEN | EMPTY) || (whole.has(GOODS | ROAD) && !whole.has(RAIL));
    for token in tokens.iter_mut().filter(|token| token.has(INWARD | OUTWARD)) {
        if (token.has(VAGUE) && is_at_gate) || (token.has(ARRIVE | DEPART) && is_off_train) {
            let gate = if token.has(INWARD) { GATE_IN } else { GATE_OUT };
            token.senses = (token.senses & !(EVENT | REMARK | VAGUE)) | gate;
        }
    }
}

/// Decides the words and numbers whose sense depends on their neighbours.
fn disambiguate(text: &str, tokens: &mut [Token]) {
    let is_german = tokens.iter().any(|token| token.has(GERMAN) && token.has(EVENT));
    let whole = senses_of(tokens);
    for index in 0..tokens.len() {
        let at = |shift: isize| tokens.get(index.checked_add_signed(shift)?);
        let has = |shift: isize, senses: Senses| at(shift).is_some_and(|token| token.has(senses));
        let written = |shift: isize| at(shift).map_or("", |token| token.text(text));
        let share = |part: &str, whole: &str| if part == whole { PIECES } else { PARTIAL };
        let is_fraction = text[tokens[index].span.end..].starts_with('/') && has(1, NUMBER | PIECES);
        let of = if has(1, PIECES | BOX) { 2 } else { 1 };
        let senses = match written(0).split_once('/') {
            Some((part, whole)) if has(0, DATE) && has(1, PIECES | BOX) => share(part, whole),
            _ if has(0, VSL) => {
                if is_german {
                    ESTIMATE
                } else {
                    SEA
                }
            }
            _ if written(0).eq_ignore_ascii_case("no")
                && has(1, NUMBER | ID | VESSEL)
                && has(-1, !(BREAK | EVENT | PAST)) =>
            {
                LABEL
            }
            // The airline of `LH 8401`.
            _ if has(0, UNKNOWN)
                && has(1, NUMBER)
                && written(1).len() > 2
                && written(0).len() == 2
                && written(0).bytes().all(|letter| letter.is_ascii_uppercase()) =>
            {
                LABEL
            }
            // `Release number`, `Empty return location`
            _ if has(0, LABEL) && has(-1, EVENT) && (!has(-1, PAST | BOOK) || tokens[index].is_han) => TOPIC,
            // `Wird zurückgehalten` lasts, while `wird zugestellt` is yet to come.
            _ if written(0) == "wird"
                && has(0, PENDING)
                && (whole & EVENT == HOLD || is_expected(&tokens[index..])) =>
            {
                FILLER
            }
            // `2 pcs left`
            _ if written(0) == "left" && has(-1, PIECES | BOX) && !has(1, !BREAK) => REMARK,
            _ if !has(0, NUMBER) => continue,
            _ if has(of, OF | FROM) && has(of + 1, NUMBER) => share(written(0), written(of + 1)),
            _ if is_fraction && !has(-1, PIECES) && !written(2).eq_ignore_ascii_case("kg") => {
                share(written(0), written(1))
            }
            _ if has(-1, VEHICLE | LABEL | SITE | ID | TOPIC | BOOK) && !has(1, SPAN | PIECES) => ID,
            _ if has(1, PIECES | BOX | SPAN | RAIL | LABEL) || has(-1, OF | FROM | PIECES | PARTIAL) => NUMBER,
            _ if has(1, NUMBER) && has(2, PIECES) => NUMBER,
            _ => NUMBER | REMARK,
        };
        tokens[index].senses = senses;
    }
}

pub(super) fn tokens(text: &str, context: &Context<'_>) -> Vec<Token> {
    let mut tokens = with_marks(text, segment(text, context));
    mark_gates(&mut tokens);
    disambiguate(text, &mut tokens);
    names::find(text, &mut tokens, context);
    tokens
}
