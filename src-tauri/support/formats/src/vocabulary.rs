//! Looks up units, package types, transport modes, roles and legal forms in the word lists of `assets/import`.

use crate::spelling::{spelling_key, tokenize};
use crate::units::{Dimension, Measure};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::parties::records::Role;
use systems::shared::goods::{Mode, Unit};

type WordIndex = LazyLock<BTreeMap<String, &'static str>>;

static UNITS: WordIndex = LazyLock::new(|| build_index(include_str!("../../../../assets/import/units.tsv")));
static MODES: WordIndex = LazyLock::new(|| build_index(include_str!("../../../../assets/import/modes.tsv")));
static ROLES: WordIndex = LazyLock::new(|| build_index(include_str!("../../../../assets/import/roles.tsv")));
static PACKAGES: WordIndex = LazyLock::new(|| build_index(include_str!("../../../../assets/import/packages.tsv")));
static LEGAL_FORMS: WordIndex =
    LazyLock::new(|| build_index(include_str!("../../../../assets/import/legal-forms.tsv")));

/// A gram in micrograms, the unit in which weights are converted.
pub const GRAM: i128 = 1_000_000;
/// A kilogram in micrograms.
pub const KILOGRAM: i128 = 1_000 * GRAM;

/// The cells of each line of a list.
pub fn split_lines(list: &'static str) -> impl Iterator<Item = Vec<&'static str>> {
    let lines = list.lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| line.split('\t').collect())
}

/// The first cell of each line, by the key of each word in the other cells.
pub(crate) fn build_index(list: &'static str) -> BTreeMap<String, &'static str> {
    let mut index = BTreeMap::new();
    for cells in split_lines(list) {
        let words = cells[1..].iter().flat_map(|cell| cell.split('|'));
        index.extend(words.map(|word| (spelling_key(word), cells[0])));
    }
    index
}

/// Whether the text is a placeholder for a missing value.
pub fn is_placeholder(text: &str) -> bool {
    let words = [
        "", "na", "tba", "tbd", "tbc", "none", "null", "false", "folgt", "无", "待定", "暂无",
    ];
    words.contains(&spelling_key(text).as_str())
}

/// The meaning of the whole text, or else the one that all its known words share: `件 PCS`, `by sea`.
fn look_up(index: &WordIndex, text: &str, every_word: bool) -> Option<&'static str> {
    let tokens = tokenize(text);
    index.get(&tokens.concat()).copied().or_else(|| {
        let known: Vec<&str> = tokens.iter().filter_map(|token| index.get(token).copied()).collect();
        let agreed = known.windows(2).all(|pair| pair[0] == pair[1]) && (!every_word || known.len() == tokens.len());
        known.first().copied().filter(|_| agreed)
    })
}

/// The unit of a product.
pub fn parse_unit(text: &str) -> Option<Unit> {
    base::json::from_value(look_up(&UNITS, text, true)?.into()).ok()
}

/// The micrograms in a unit of mass.
pub fn micrograms_per_unit(text: &str) -> Option<i128> {
    Measure::from_word(text)?.size_in(Dimension::Mass)
}

/// The mode of transport.
pub fn parse_mode(text: &str) -> Option<Mode> {
    base::json::from_value(look_up(&MODES, text, false)?.into()).ok()
}

/// The mode that has exactly this spelling key.
pub(crate) fn mode_named(key: &str) -> Option<Mode> {
    base::json::from_value((*MODES.get(key)?).into()).ok()
}

/// The code of the package type in a text such as `40 CTNS`.
pub fn parse_package_type(text: &str) -> Option<&'static str> {
    look_up(&PACKAGES, &text.replace(char::is_numeric, " "), false)
}

/// The countries that have the legal form with which a firm's name ends, the likeliest first.
pub fn countries_of_legal_form(name: &str) -> Vec<&'static str> {
    let words = tokenize(name);
    let mut endings = (1..words.len()).rev().take(4).map(|start| words[start..].concat());
    let countries = endings.find_map(|ending| LEGAL_FORMS.get(&ending).copied());
    countries.into_iter().flat_map(|list| list.split(' ')).collect()
}

/// The role of a firm.
pub fn parse_role(text: &str) -> Option<Role> {
    base::json::from_value(look_up(&ROLES, text, true)?.into()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_word_has_a_meaning() {
        assert!(
            UNITS
                .keys()
                .all(|word| parse_unit(word).is_some() || micrograms_per_unit(word).is_some())
        );
        assert!(ROLES.keys().all(|word| parse_role(word).is_some()));
        assert!(MODES.keys().all(|word| parse_mode(word).is_some()));
    }

    #[test]
    fn conflicting_terms_have_no_meaning() {
        assert_eq!(
            (parse_unit("件/PCS"), parse_unit("m²")),
            (Some(Unit::H87), Some(Unit::MTK))
        );
        assert_eq!((parse_unit("100 pcs"), parse_unit("pcs/ctn")), (None, None));
        assert_eq!(
            (parse_mode("Sea FCL"), parse_mode("Sea-Rail")),
            (Some(Mode::Vessel), None)
        );
    }
}
