//! Postal addresses in sheets: which part a column holds, the parts as one line, and the country that it names.

use crate::spelling::{is_han, spelling_key, tokenize};
use crate::{countries, gazetteer, postcodes, vocabulary};
use std::collections::BTreeMap;
use std::sync::LazyLock;

type WordIndex = LazyLock<BTreeMap<String, &'static str>>;

const WORDS: &str = include_str!("../../../../assets/import/addresses.tsv");
static PARTS: WordIndex = LazyLock::new(|| vocabulary::build_index(WORDS));
static SIDES: LazyLock<Vec<(String, Side)>> = LazyLock::new(|| {
    let lines = vocabulary::split_lines(WORDS).zip([Side::Billing, Side::Shipping, Side::Own]);
    lines
        .flat_map(|(cells, side)| cells[1].split('|').map(move |word| (spelling_key(word), side)))
        .collect()
});
static REGIONS: WordIndex =
    LazyLock::new(|| vocabulary::build_index(include_str!("../../../../assets/import/regions.tsv")));

/// After these words, the name of a country is part of another name.
const NAME_STARTS: &str = "new north south east west little noord zuid de di del della da do du d la of van via viale corso piazza rue calle avenida av rua";
/// Countries that write the house number before the street.
const NUMBER_FIRST: [&str; 9] = ["AU", "CA", "FR", "GB", "HK", "IE", "NZ", "SG", "US"];

/// Which of a firm's addresses a column belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    Billing,
    Own,
    Shipping,
}

/// A part of an address, in the order of writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Street,
    House,
    Line,
    PostBox,
    District,
    Postcode,
    City,
    State,
    Country,
}

/// What a column holds.
#[derive(Clone, Copy, Debug)]
pub struct AddressColumn {
    pub side: Side,
    pub part: Part,
    /// The 2 of `Street 2` or `PLZ 2`; else 1.
    pub number: u32,
    /// The word means this only among other parts of an address: `No.`, `Region`, `Code`.
    pub is_vague: bool,
}

impl AddressColumn {
    /// Reads a header such as `Billing Street2`, `POCity`, `Ort (Lieferadresse)` or `省 Province`.
    pub fn parse(header: &str) -> Option<Self> {
        let words = tokenize(header);
        let in_script = |han: bool| {
            Self::of_key(
                &words
                    .iter()
                    .filter(|word| word.starts_with(is_han) == han)
                    .cloned()
                    .collect::<String>(),
            )
        };
        Self::of_key(&words.concat()).or_else(|| in_script(true).and(in_script(false)))
    }

    fn of_key(key: &str) -> Option<Self> {
        let qualified = SIDES.iter().filter_map(|(word, side)| {
            Some((
                key.strip_prefix(word.as_str()).or(key.strip_suffix(word.as_str()))?,
                *side,
            ))
        });
        std::iter::once((key, Side::Own))
            .chain(qualified)
            .find_map(|(rest, side)| {
                let name = rest.trim_end_matches(|c: char| c.is_ascii_digit());
                let number = rest[name.len()..].parse().unwrap_or(1);
                let listed = PARTS.get(name).copied();
                let part = match listed.unwrap_or(name) {
                    "street" if number == 1 => Part::Street,
                    "street" | "line" => Part::Line,
                    "house" => Part::House,
                    "no" | "nr" | "number" | "nummer" if rest == key => Part::House,
                    "box" => Part::PostBox,
                    "district" => Part::District,
                    "postcode" => Part::Postcode,
                    "code" if side != Side::Own => Part::Postcode,
                    "city" => Part::City,
                    "state" | "region" => Part::State,
                    "country" => Part::Country,
                    _ => return None,
                };
                Some(Self {
                    side,
                    part,
                    number,
                    is_vague: listed.is_none() || name == "line",
                })
            })
    }
}

/// The parts, given in the order of their columns, as one line. Chinese runs from the province to the house.
pub fn join(parts: &[(Part, String)], country: &str) -> Option<String> {
    let all = |wanted: Part, gap: &str| {
        let texts = parts
            .iter()
            .filter(|(part, _)| *part == wanted)
            .map(|(_, text)| text.as_str());
        texts.collect::<Vec<_>>().join(gap)
    };
    let filled =
        |texts: &[&str], gap: &str| Vec::from_iter(texts.iter().copied().filter(|text| !text.is_empty())).join(gap);
    let [street, lines, post_box, land] =
        [Part::Street, Part::Line, Part::PostBox, Part::Country].map(|part| all(part, ", "));
    let [house, district, postcode, city, state] =
        [Part::House, Part::District, Part::Postcode, Part::City, Part::State].map(|part| all(part, " "));
    let postcode = postcodes::with_zeros(&postcode, country);
    // Odoo writes `Sachsen (DE)`.
    let state = state.trim_end_matches(&format!(" ({country})"));
    let state = if state == city { "" } else { state };
    let is_chinese =
        state.contains(is_han) || district.contains(is_han) || (!house.is_empty() && street.contains(is_han));
    let line = if is_chinese {
        // A street may be named after its city, but not with the 市.
        let is_repeated = |area: &str| area.ends_with(['省', '市', '区', '县']) && street.contains(area);
        let areas: String = [state, &city, &district]
            .into_iter()
            .take_while(|area| !is_repeated(area))
            .collect();
        filled(
            &[&format!("{land}{areas}{street}{house}"), &lines, &post_box, &postcode],
            " ",
        )
    } else {
        let column = |wanted: Part| parts.iter().position(|(part, _)| *part == wanted);
        let street = if NUMBER_FIRST.contains(&country) || column(Part::House) < column(Part::Street) {
            filled(&[&house, &street], " ")
        } else {
            filled(&[&street, &house], " ")
        };
        let [town, state] = if matches!(country, "US" | "CA" | "AU") && !state.is_empty() {
            [city.clone(), filled(&[state, &postcode], " ")]
        } else {
            [filled(&[&postcode, &city], " "), state.to_owned()]
        };
        filled(&[&street, &lines, &post_box, &district, &town, &state, &land], ", ")
    };
    Some(line).filter(|line| !line.is_empty())
}

fn named_country(name: &str) -> Option<&'static str> {
    REGIONS.get(name).copied().or_else(|| countries::lookup(name))
}

fn chinese_country(address: &str) -> Option<&'static str> {
    let han: Vec<char> = address.chars().take_while(|c| is_han(*c)).take(12).collect();
    (2..=han.len()).rev().find_map(|length| {
        let rest = String::from_iter(&han[length..]);
        let rest = rest.trim_start_matches(['东', '南', '西', '北', '中', '大']);
        named_country(&String::from_iter(&han[..length])).filter(|_| !rest.starts_with(['路', '街', '道', '厦']))
    })
}

/// The country that an address names at its end, itself or by a state. None rather than a guess.
pub fn country_of(address: &str) -> Option<&'static str> {
    let has_digit = |word: &String| word.contains(char::is_numeric);
    let parts = address.split([',', '，', ';', '(', '（', '/']).map(tokenize);
    let mut parts: Vec<Vec<String>> = parts.filter(|words| !words.iter().all(has_digit)).collect();
    let mut last = parts.pop()?;
    let mut postcode = String::new();
    while let Some(word) = last.pop_if(|word| has_digit(word)) {
        postcode = word;
    }
    // A short number after a name is that of a house.
    let names = (last.len().saturating_sub(6)..last.len())
        .filter(|_| !postcode.starts_with(char::is_numeric) || postcode.len() > 3 || !parts.is_empty());
    let at_end = names
        .filter(|at| *at == 0 || !NAME_STARTS.split(' ').any(|word| word == last[at - 1]))
        .find_map(|at| {
            let name = last[at..].concat();
            let before = if at == 0 {
                parts.last().map_or(&[][..], Vec::as_slice)
            } else {
                &last[..at]
            };
            let before: Vec<&str> = before
                .iter()
                .filter(|word| !has_digit(word))
                .map(String::as_str)
                .collect();
            let towns = || (before.len().saturating_sub(3)..before.len()).map(|start| before[start..].join(" "));
            let by_town = || {
                let towns = towns().flat_map(|town| gazetteer::by_official_name(&town));
                let mut found = towns.filter(|town| town.is_in_area(&name)).map(|town| town.country());
                found.next().filter(|first| found.all(|other| other == *first))
            };
            match named_country(&name) {
                Some("GE") if postcode.len() == 5 => Some("US"),
                Some("GE") if name == "georgia" => by_town(),
                Some("CN") => towns()
                    .filter_map(|area| countries::lookup(&area))
                    .find(|area| ["HK", "MO", "TW"].contains(area))
                    .or(Some("CN")),
                None if at == 0 => by_town(),
                named => named,
            }
        });
    at_end.or_else(|| chinese_country(address))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_whole_end_of_an_address_gives_its_country() {
        for (address, country) in [
            ("2 Quay Lane Belfast Northern Ireland BT1 1AA", "GB"),
            ("1 Main St, Santa Fe, New Mexico", "US"),
            ("1 Pitt St, Sydney, New South Wales", "AU"),
            ("12 Mill Road, Atlanta, Georgia", "US"),
            ("3 Rustaveli Ave, Tbilisi, Georgia", "GE"),
            ("5 Pier Ave, Oakland, CA 94607", "US"),
            ("8 Nathan Road, Hong Kong, P.R. China", "HK"),
            ("Port Moresby Papua New Guinea", "PG"),
            ("Deichweg 4 01067 Dresden Deutschland", "DE"),
            ("中国香港九龙弥敦道8号", "HK"),
            ("浙江省宁波市中山路1号", "CN"),
            ("香港中路10号", ""),
            ("12 Rue de France", ""),
            ("Farm 7, Georgia", ""),
            ("3 Holland Road, London W14", ""),
        ] {
            assert_eq!(country_of(address).unwrap_or_default(), country, "{address}");
        }
    }
}
