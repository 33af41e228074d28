//! Status codes of DCSA, X12 315, IATA FSU and EDIFACT IFTSTA, from `assets/import/status-codes.tsv`.

use super::lexer::units;
use crate::spelling::tokenize;
use crate::vocabulary;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

#[derive(Clone, Copy)]
pub(super) struct Code {
    list: &'static str,
    /// Its meaning as a status text.
    pub(super) words: &'static str,
    /// Other lists give it another meaning.
    is_shared: bool,
}

static CODES: LazyLock<BTreeMap<&str, Code>> = LazyLock::new(|| {
    let mut codes = BTreeMap::new();
    for cells in vocabulary::split_lines(include_str!("../../../../../assets/import/status-codes.tsv")) {
        for code in cells[1].split('|') {
            codes.insert(
                code.trim_end_matches('?'),
                Code {
                    list: cells[0],
                    words: cells[2],
                    is_shared: code.ends_with('?'),
                },
            );
        }
    }
    codes
});

impl Code {
    pub(super) fn find(text: &str) -> Option<Self> {
        CODES.get(text).copied()
    }

    /// Whether it has this meaning in a source that uses this list.
    pub(super) fn is_certain(self, list: Option<&str>) -> bool {
        !self.is_shared || list == Some(self.list)
    }
}

fn list_named(word: &str) -> Option<&'static str> {
    match word.to_lowercase().as_str() {
        "dcsa" => Some("dcsa"),
        "x12" | "315" => Some("x12"),
        "fsu" | "iata" => Some("fsu"),
        "iftsta" | "edifact" | "sts" => Some("iftsta"),
        _ => None,
    }
}

/// The list of a column: the one that its header names, or the only one that has two of its codes for certain.
pub fn code_list<'a>(header: &str, cells: impl Iterator<Item = &'a str>) -> Option<&'static str> {
    tokenize(header).iter().find_map(|word| list_named(word)).or_else(|| {
        let codes = cells.collect::<BTreeSet<_>>().into_iter().filter_map(Code::find);
        let lists: Vec<&str> = codes.filter(|code| !code.is_shared).map(|code| code.list).collect();
        lists
            .get(1)
            .copied()
            .filter(|list| lists.iter().all(|other| other == list))
    })
}

/// Splits `VD - Vessel departure`, `EST ARRI` or `Loaded (AE)` into the code, the list that the text names, and the rest.
pub(super) fn split(text: &str) -> Option<(Code, Option<&'static str>, String)> {
    let mut list = None;
    let mut rest = text.to_owned();
    let mut found = None;
    let units = units(text);
    let mut is_leading = true;
    for unit in &units {
        let word = &text[unit.clone()];
        let is_bracketed = text[..unit.start].ends_with(['(', '[']) && text[unit.end..].starts_with([')', ']']);
        let is_apart = text[unit.end..]
            .trim_start()
            .chars()
            .next()
            .is_none_or(|next| "-–:(/|=".contains(next));
        let code = Code::find(word)
            .or_else(|| Code::find(&word.to_uppercase()).filter(|_| units.len() == 1 && word.len() > 2));
        let code = code.filter(|code| match word {
            // These also begin ordinary words and sentences.
            "PICK" | "DROP" | "LOAD" | "PRE" | "SI" | "AM" => {
                is_bracketed || (is_leading && !is_prose(&text[unit.end..]))
            }
            _ if code.is_shared => {
                is_leading && (is_apart || list.is_some()) && !text[unit.end..].starts_with(['/', '-'])
            }
            _ => is_leading || is_bracketed || word.len() > 3 || (word.len() == 3 && !text.is_ascii()),
        });
        if is_leading && list_named(word).is_some() {
            list = list_named(word);
        } else if found.is_none() && code.is_some() {
            (found, is_leading) = (code, false);
        } else {
            is_leading = false;
            continue;
        }
        rest.replace_range(unit.clone(), &" ".repeat(unit.len()));
    }
    Some((found?, list, rest))
}

/// Whether these words go on with the word before them, as after `PICK` in `PICK UP`.
fn is_prose(rest: &str) -> bool {
    let is_qualifier = |word: &String| super::Qualifier::parse(word).is_some();
    !rest.starts_with(" - ") && !rest.starts_with(':') && !tokenize(rest).iter().all(is_qualifier)
}
