//! Splits payment terms into numbers and the words of `assets/import/payment-terms.tsv`.

use base::i18n::Language;
use formats::currencies::Currency;
use formats::spelling::{is_han, spelling_key};
use formats::values::to_half_width;
use formats::vocabulary::split_lines;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Words or Chinese characters of the longest entry.
const MAX_ATOMS: usize = 6;
/// One to nineteen, then the tens from twenty.
const NUMERALS: [&str; 2] = [
    "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen \
     eighteen nineteen twenty thirty forty fifty sixty seventy eighty ninety",
    "ein zwei drei vier funf sechs sieben acht neun zehn elf zwolf dreizehn vierzehn funfzehn sechzehn siebzehn \
     achtzehn neunzehn zwanzig dreissig vierzig funfzig sechzig siebzig achtzig neunzig",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Word {
    /// In hundredths.
    Number(u32),
    /// In basis points.
    Share(u32),
    DayCount(u32),
    MonthCount(u32),
    Percent,
    PercentOf,
    Tenths,
    Half,
    Days,
    Weeks,
    Months,
    OtherUnit,
    Currency,
    Slash,
    Order,
    Production,
    Invoice,
    Shipment,
    /// A shipment whose day need not be that of the B/L.
    Dispatch,
    Arrival,
    Port,
    Goods,
    Documents,
    Delivery,
    Bl,
    Duplicate,
    Date,
    Sight,
    Receipt,
    Before,
    After,
    At,
    Within,
    Deposit,
    Advance,
    Balance,
    Settle,
    Net,
    Now,
    Credit,
    MonthEnd,
    Discount,
    /// The discount is inferred from two bare numbers.
    Shorthand,
    Or,
    And,
    Separator,
    Condition,
    Method,
    Filler,
}

static LEXICON: LazyLock<BTreeMap<String, (Vec<Word>, Language)>> = LazyLock::new(|| {
    let mut lexicon = BTreeMap::new();
    for cells in split_lines(include_str!("../../../../../../assets/import/payment-terms.tsv")) {
        let word = |name: &str| base::json::from_value(name.into()).unwrap_or(Word::Condition);
        let meaning: Vec<Word> = cells[0].split(' ').map(word).collect();
        for (cell, language) in cells[1..].iter().zip([Language::En, Language::Zh, Language::De]) {
            let spellings = cell.split_terminator('|');
            lexicon.extend(spellings.map(|spelling| (spelling_key(spelling), (meaning.clone(), language))));
        }
    }
    lexicon
});

/// Runs of letters or digits, single Chinese characters, and the marks that have a meaning.
fn atoms(text: &str) -> Vec<String> {
    let chars: Vec<char> = to_half_width(text).chars().collect();
    let is_letter = |c: char| c.is_alphabetic() && !is_han(c);
    let mut atoms: Vec<String> = Vec::new();
    for (at, c) in chars.iter().copied().enumerate() {
        let before = at.checked_sub(1).map_or(' ', |before| chars[before]);
        let mut rest = chars[at + 1..].iter();
        let is_inside = before.is_ascii_digit() && rest.clone().next().is_some_and(char::is_ascii_digit);
        // `2/10,1/20` has no decimal comma.
        let is_point = is_inside && ".,".contains(c) && rest.find(|c| !c.is_ascii_digit()) != Some(&'/');
        match atoms.last_mut() {
            Some(last) if is_point => last.push('.'),
            Some(last) if c.is_ascii_digit() && (before.is_ascii_digit() || last.ends_with('.')) => last.push(c),
            Some(last) if is_letter(c) && is_letter(before) => last.push(c),
            _ if c == '/' && is_inside => atoms.push(c.into()),
            _ if c.is_whitespace() || "/.:()-–—'’\"_".contains(c) => {}
            _ => atoms.push(c.into()),
        }
    }
    let key = |atom: String| {
        if atom.starts_with(is_letter) {
            spelling_key(&atom)
        } else {
            atom
        }
    };
    atoms.into_iter().map(key).collect()
}

/// Reads an English or German numeral: `fortyfive`, `funfundvierzig`.
fn below_hundred(key: &str) -> Option<u32> {
    let key = if ["eine", "einem", "einen", "einer", "eines"].contains(&key) {
        "ein"
    } else {
        key
    };
    let numerals = || {
        NUMERALS
            .iter()
            .flat_map(|list| list.split(' ').zip((1..20).chain((20..100).step_by(10))))
    };
    let value = |key: &str| numerals().find(|(word, _)| *word == key).map(|(_, value)| value);
    value(key).or_else(|| {
        numerals().filter(|(_, tens)| *tens >= 20).find_map(|(word, tens)| {
            let ones = key
                .strip_prefix(word)
                .or_else(|| key.strip_suffix(word)?.strip_suffix("und"))?;
            value(ones).filter(|ones| *ones < 10).map(|ones| tens + ones)
        })
    })
}

fn chinese_numeral(key: &str) -> Option<u32> {
    let mut sum = 0;
    let mut digit = None::<u32>;
    let mut place = 1_000;
    for c in key.replace('两', "二").chars() {
        match (c, digit) {
            ('零', None) if place == 100 => place = 10,
            ('百', Some(count)) if place > 100 => (sum, digit, place) = (count * 100, None, 100),
            ('十', _) if place > 10 => (sum, digit, place) = (sum + digit.unwrap_or(1) * 10, None, 10),
            (_, None) => digit = Some("一二三四五六七八九".chars().zip(1..).find(|(known, _)| *known == c)?.1),
            _ => return None,
        }
    }
    // 一百二 is 120.
    Some(sum + digit.unwrap_or(0) * if place == 100 { 10 } else { 1 })
}

fn numeral(key: &str) -> Option<u32> {
    if key.starts_with(is_han) {
        return chinese_numeral(key);
    }
    let Some((hundreds, rest)) = key.split_once("hundred").or_else(|| key.split_once("hundert")) else {
        return below_hundred(key);
    };
    let hundreds = if hundreds.is_empty() {
        1
    } else {
        below_hundred(hundreds)?
    };
    if rest.is_empty() {
        return Some(hundreds * 100);
    }
    let after_and = rest.strip_prefix("and").or(rest.strip_prefix("und"));
    Some(hundreds * 100 + below_hundred(after_and.unwrap_or(rest))?)
}

fn mark_or_figure(atom: &str) -> Option<Word> {
    Some(match atom {
        "%" => Word::Percent,
        "/" => Word::Slash,
        "@" => Word::At,
        "+" | "&" => Word::And,
        "," | ";" | "、" | "。" | "|" => Word::Separator,
        _ if atom.starts_with(|c: char| c.is_ascii_digit()) => match atom.split_once('.').unwrap_or((atom, "")) {
            (whole, part) if part.len() <= 2 => Word::Number(format!("{whole}{part:0<2}").parse().ok()?),
            // A sum of money or a date.
            _ => Word::Condition,
        },
        _ => return None,
    })
}

/// Adds a word, joining a number with what it counts. `replaced` is how many preceding words the `joined` one absorbs.
/// Numbers are in hundredths, so `Number(200)` is 2.
fn push(words: &mut Vec<Word>, word: Word) {
    let (replaced, joined) = match (&words[..], word) {
        (_, Word::Filler) => return,
        // `thirty (30) days`
        ([.., Word::Number(first)], Word::Number(second)) if *first == second => return,
        (_, Word::Half) => (0, Word::Share(5_000)),
        // A fraction such as `1/3` or a split such as `30/70` is no cash discount.
        ([.., Word::Number(100 | 200), Word::Slash], Word::Number(200 | 300 | 400)) => (2, Word::Condition),
        ([.., Word::Number(a), Word::Slash], Word::Number(b)) if a.saturating_add(b) == 10_000 => (2, Word::Condition),
        // `2/10` is 2% off within ten days.
        (&[.., Word::Number(rate @ ..=500), Word::Slash], Word::Number(days)) => {
            words.truncate(words.len() - 2);
            words.extend([Word::Share(rate), Word::Discount, Word::Shorthand]);
            (0, Word::Number(days))
        }
        (&[.., Word::Number(share)], Word::Percent) | (&[.., Word::PercentOf], Word::Number(share)) => {
            (1, Word::Share(share))
        }
        ([.., Word::Number(tenths)], Word::Tenths) => (1, Word::Share(tenths.saturating_mul(10))),
        ([.., Word::Number(count)], Word::Days) if count % 100 == 0 => (1, Word::DayCount(count / 100)),
        ([.., Word::Number(count)], Word::Weeks) if count % 100 == 0 => (1, Word::DayCount(count / 100 * 7)),
        ([.., Word::Number(count)], Word::Months) if count % 100 == 0 => (1, Word::MonthCount(count / 100)),
        ([.., Word::Number(_)], Word::OtherUnit | Word::Currency) | ([.., Word::Currency], Word::Number(_)) => {
            (1, Word::Condition)
        }
        (_, Word::Days | Word::Weeks | Word::Months | Word::OtherUnit) => (0, Word::Condition),
        _ => (0, word),
    };
    words.truncate(words.len() - replaced);
    words.push(joined);
}

/// The words of a text and its language; `None` if one is unknown. The longest entry wins.
pub(super) fn read(text: &str) -> Option<(Vec<Word>, Language)> {
    let atoms = atoms(text);
    let mut rest = &atoms[..];
    let mut words = Vec::new();
    let mut language = Language::En;
    while let Some(first) = rest.first() {
        let entry = |length: usize| {
            let key = rest[..length].concat();
            let other = || {
                let currency = Currency::parse(&key).filter(|currency| currency.is_common());
                let number = numeral(&key).map(|number| Word::Number(number * 100));
                Some((vec![number.or(currency.map(|_| Word::Currency))?], Language::En))
            };
            Some((length, LEXICON.get(&key).cloned().or_else(other)?))
        };
        let (length, (meaning, found)) = match mark_or_figure(first) {
            Some(word) => (1, (vec![word], Language::En)),
            None => (1..=rest.len().min(MAX_ATOMS)).rev().find_map(entry)?,
        };
        // English words occur in all three languages, and the German `per` in English too, so neither decides.
        if found != Language::En && first != "per" {
            language = found;
        }
        meaning.into_iter().for_each(|word| push(&mut words, word));
        rest = &rest[length..];
    }
    Some((words, language))
}
