//! Resolves country names, as written in spreadsheets, to ISO codes.

use crate::spelling::{is_han, spelling_key, tokenize};
use crate::vocabulary;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::shared::codes::CountryCode;

type CountryIndex = LazyLock<BTreeMap<String, &'static str>>;

const CODES: &str = include_str!("../../../../assets/import/country-codes.tsv");

static COMMON_NAMES: CountryIndex =
    LazyLock::new(|| vocabulary::build_index(include_str!("../../../../assets/import/countries.tsv")));
static OFFICIAL_NAMES: CountryIndex =
    LazyLock::new(|| vocabulary::build_index(include_str!("../../../../assets/reference/countries.tsv")));
static OTHER_CODES: CountryIndex = LazyLock::new(|| vocabulary::build_index(CODES));

pub(crate) fn lookup(text: &str) -> Option<&'static str> {
    let key = spelling_key(text);
    COMMON_NAMES.get(&key).or_else(|| OFFICIAL_NAMES.get(&key)).copied()
}

/// The three-letter code of ISO 3166-1 for a two-letter one.
pub fn alpha3(country: &str) -> Option<&'static str> {
    CODES
        .lines()
        .find_map(|line| line.strip_prefix(country)?.strip_prefix('\t')?.get(..3))
}

/// The country, if the whole text is its name or two-letter code.
pub fn parse_exact(text: &str) -> Option<String> {
    let coded = || CountryCode::parse(text).ok().map(|code| code.as_str().to_owned());
    lookup(text).map(str::to_owned).or_else(coded)
}

/// The country in a column of countries, which may have other codes, or say it twice: `DEU`, `Germany (DE)`, `德国 Germany`.
pub fn parse_cell(text: &str) -> Option<String> {
    let single =
        |text: &str| parse_exact(text).or_else(|| OTHER_CODES.get(&spelling_key(text)).map(|code| (*code).to_owned()));
    single(text).or_else(|| {
        let words = tokenize(text);
        let part = |words: &[String]| single(&words.concat().to_uppercase());
        (1..words.len().min(8))
            .find_map(|at| part(&words[..at]).filter(|first| Some(first) == part(&words[at..]).as_ref()))
    })
}

/// The country named in a place: `Aurobindo Unit III, India`, `Ludwigshafen Germany`, `德国杜伊斯堡`.
pub fn find_in_text(text: &str) -> Option<&'static str> {
    let last_part = text.rsplit([',', '，', '(', '（', '/']).next().unwrap_or_default();
    let last_word = || COMMON_NAMES.get(&tokenize(text).pop()?).copied();
    let first_characters = || {
        let han: Vec<char> = text.chars().take_while(|c| is_han(*c)).take(8).collect();
        let mut starts = (2..=han.len())
            .rev()
            .map(|length| han[..length].iter().collect::<String>());
        starts.find_map(|start| COMMON_NAMES.get(&start).copied())
    };
    let found = lookup(text).or_else(|| lookup(last_part));
    found.or_else(last_word).or_else(first_characters)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn countries_are_found_alone_and_in_a_place() {
        for (text, code) in [
            ("Côte d'Ivoire", "CI"),
            ("Aurobindo Unit III, India", "IN"),
            ("ABBVIE Ludwigshafen Germany", "DE"),
            ("德国", "DE"),
            ("德国比勒费尔德", "DE"),
            ("Moldova", "MD"),
        ] {
            assert_eq!(find_in_text(text), Some(code), "{text}");
        }
        assert_eq!(find_in_text("Ranbaxy Fine Chemicals LTD"), None);
        assert_eq!(find_in_text("Newark, New Jersey"), None);
    }

    #[test]
    fn every_listed_country_code_is_valid() {
        let mut codes = COMMON_NAMES.values();
        assert!(codes.all(|code| CountryCode::parse(code).is_ok()));
    }
}
