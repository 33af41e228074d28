//! Finds the names of people and branches in a parcel's text, which vary from row to row and must not be remembered.

use crate::spelling::is_han;
use crate::status_words::lexer::{Token, senses_of, units};
use crate::status_words::senses::*;
use std::ops::Range;

/// Words or Chinese characters in the longest name of a person.
const MAX_NAME_UNITS: usize = 4;
/// A name hides none of these.
const TELLING: Senses =
    EVENT | NOT | FAIL | CANCEL | CUSTOMS | SHIPPER | ABSENT | BACK | GONE | MISSING | DAMAGE | ROUND;
const HOLDER: Senses = SITE | POINT | CARRIER | LAST_MILE | ASIDE;
/// A name may follow these.
const BEFORE_NAME: Senses = TO | BY | AT | FROM | CONSIGNEE | SIGNER | CARRIER | DELIVER | HAND;
/// What a person does with a parcel.
const TAKING: Senses = DELIVER | RECEIVE | HAND | PICK_UP | STORED | SIGNER | ABSENT | REFUSED;
/// Chinese has no capitals to mark a name, but few surnames are common.
const SURNAMES: &str = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘蒋蔡余杜叶苏魏吕丁沈姚卢姜崔钟谭汪范廖贾夏韦邹孟熊秦邱尹薛";

fn join(tokens: &mut Vec<Token>, range: Range<usize>, senses: Senses) {
    tokens[range.start].span.end = tokens[range.end - 1].span.end;
    tokens[range.start].senses = senses;
    tokens.drain(range.start + 1..range.end);
}

/// Chinese carriers put each branch and courier into brackets: `【深圳宝安营业点】`.
fn bracketed(text: &str, tokens: &[Token]) -> Option<(usize, Senses)> {
    let (before, rest) = text.split_at(tokens.first()?.span.start);
    if !before.ends_with(['【', '[']) || !text.contains(is_han) {
        return None;
    }
    let end = before.len() + rest.find(['】', ']'])?;
    let length = tokens.iter().take_while(|token| token.span.end <= end).count();
    let senses = senses_of(&tokens[..length]);
    let is_name = senses.has(UNKNOWN | HOLDER) && !senses.has(TELLING);
    is_name.then_some((length, NAME | BRACKETED | (senses & (SITE | POINT))))
}

/// The words after `signed by`, `Mr` or `neighbour`.
fn signer(text: &str, before: &[Token], tokens: &[Token]) -> Option<(usize, Senses)> {
    before
        .iter()
        .rfind(|token| !token.has(BREAK))
        .filter(|token| token.has(SIGNER))?;
    let is_part = |token: &&Token| {
        let is_capitalised = token.text(text).starts_with(char::is_uppercase);
        !token.has(BREAK | DATE | TELLING | CONSIGNEE | SIGNER) && (is_capitalised || token.is_han)
    };
    let name = &tokens[..tokens.iter().take_while(is_part).count()];
    let written = &text[name.first()?.span.start..name.last()?.span.end];
    let senses = senses_of(name);
    let is_name = senses.has(UNKNOWN | NAME | PLACE)
        && !senses.has(HOLDER)
        && written.ends_with(char::is_alphabetic)
        && units(written).len() <= MAX_NAME_UNITS;
    is_name.then_some((name.len(), NAME))
}

/// Whether unknown words may be whoever took the parcel, as in `Left with Karl Otto`. They may also be a shop.
fn may_be_person(text: &str, before: &[Token], token: &Token) -> bool {
    let words = Vec::from_iter(token.text(text).split(' '));
    let link = before
        .iter()
        .rfind(|token| !token.has(BREAK))
        .map_or(0, |token| token.senses);
    // Where every word has a capital, none stands out as a name.
    let has_lower_case = text.split(' ').any(|word| word.starts_with(char::is_lowercase));
    token.has(UNKNOWN)
        && has_lower_case
        && link.has(TO | BY | AT | FROM | CONSIGNEE | DELIVER)
        && (2..=MAX_NAME_UNITS).contains(&words.len())
        && words.iter().all(|word| word.starts_with(char::is_uppercase))
}

pub(super) fn find(text: &str, tokens: &mut Vec<Token>) {
    let mut index = 0;
    while index < tokens.len() {
        let (before, rest) = tokens.split_at(index);
        if let Some((length, senses)) = signer(text, before, rest).or_else(|| bracketed(text, rest)) {
            join(tokens, index..index + length, senses);
        } else if may_be_person(text, before, &rest[0]) {
            tokens[index].senses |= PERSON;
        } else if rest[0].has(NUMBER) {
            // That of a house, locker or telephone.
            tokens[index].senses = NUMBER;
        }
        index += 1;
    }
}

/// Whether a word that [`find`] has left could be a name, by its form or by its neighbours.
pub(super) fn may_remain(text: &str, tokens: &[Token]) -> bool {
    let is_taken = senses_of(tokens).has(TAKING);
    let is_suspect = |(index, token): (usize, &Token)| {
        let written = token.text(text);
        let previous = tokens[..index].iter().rfind(|other| !other.has(BREAK));
        let link = previous.map_or(0, |other| other.senses);
        let mut inner_words = units(written).into_iter().skip(usize::from(index == 0));
        let has_capital = inner_words.any(|word| written[word].starts_with(char::is_uppercase));
        if token.has(REMARK) {
            // `Frau Winter`
            return has_capital && link.has(SIGNER | BY);
        }
        let has_surname = written.contains(|letter: char| SURNAMES.contains(letter));
        let has_slot = link.has(BEFORE_NAME) || (is_taken && (token.is_han || index == 0));
        token.has(UNKNOWN) && !token.has(PERSON) && (has_capital || has_surname || has_slot || text.contains('@'))
    };
    tokens.iter().enumerate().any(is_suspect)
}
