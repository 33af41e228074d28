//! Parses free-form places: a town, a country, a UN/LOCODE, an IATA code, or a combination.

use crate::countries;
use crate::gazetteer::{self, GazetteerEntry};
use crate::spelling::{is_han, spelling_key, tokenize};
use crate::vocabulary::is_placeholder;
use std::collections::BTreeSet;
use systems::shared::codes::{CountryCode, UnLocode};
use systems::shared::goods::Place;

/// Maximum characters of a place's name (the protocol's limit).
pub const MAX_NAME_CHARS: usize = 100;
/// Country codes that after a town more often mean a state of the USA.
const US_STATE_CODES: &str = "AL AR AZ CA CO GA ID IL IN KY LA MA MD ME MN MO MS MT NC NE PA SC SD TN VA";
/// Keys of generic words that describe a kind of place, though some are also a code or a town.
const GENERIC_KEYS: &str =
    "airport customer depot factory hafen home kunde lager mill office plant port station store terminal werk";
/// Keys of words that may precede or follow a town's name.
const TOWN_PREFIXES: [&str; 3] = ["portof", "flughafen", "hafen"];
const TOWN_SUFFIXES: &str = "port terminal station airport flughafen hafen 国际港 口岸 机场 港 站 市";
/// A house number has fewer.
const MIN_POSTAL_DIGITS: usize = 4;
const SEPARATORS: [char; 7] = [',', '，', '(', ')', '（', '）', '/'];
/// Several places have the name.
pub const PLACE_AMBIGUOUS: &str = "import.place-ambiguous";

/// A place, and the code of a warning about it.
pub type ParsedPlace = (Place, Option<&'static str>);

/// Classification of a text that may be a UN/LOCODE.
#[derive(Debug, PartialEq, Eq)]
enum CodeMatch {
    /// Certainly a UN/LOCODE.
    Code(String),
    /// A UN/LOCODE or a town in capitals.
    Ambiguous(String),
    /// Not a UN/LOCODE.
    Name,
}

fn is_generic(text: &str) -> bool {
    let key = spelling_key(text);
    GENERIC_KEYS.split(' ').any(|word| word == key)
}

/// The text as a UN/LOCODE, if it has the form of one.
fn parse_locode(text: &str) -> Option<String> {
    let code = UnLocode::parse(text).ok()?;
    CountryCode::parse(code.country()).ok()?;
    Some(code.as_str().to_owned())
}

/// Many names have the form of a UN/LOCODE, and some are one: `ESSEN` is also a village in Spain.
fn classify(text: &str) -> CodeMatch {
    let Some(code) = parse_locode(text) else {
        return CodeMatch::Name;
    };
    let listed = GazetteerEntry::from_code(&code);
    let capitals = !text.contains(char::is_lowercase);
    let spaced = capitals && text.find(' ') == Some(2);
    if !gazetteer::trade_places_named(text).is_empty() && !spaced {
        return CodeMatch::Name;
    }
    if listed.is_some_and(|entry| entry.is_trade_place()) {
        return CodeMatch::Code(code);
    }
    if !capitals || is_generic(text) || countries::find_in_text(text).is_some() {
        return CodeMatch::Name;
    }
    let is_name = !gazetteer::by_official_name(text).is_empty();
    match (listed, is_name) {
        (Some(_), false) => CodeMatch::Code(code),
        (Some(_), true) if spaced => CodeMatch::Code(code),
        (None, true) => CodeMatch::Name,
        (None, false) if spaced || code.contains(|c: char| c.is_ascii_digit()) => CodeMatch::Code(code),
        _ => CodeMatch::Ambiguous(code),
    }
}

/// Whether a column holds codes: it has a certain one, and no name in capitals.
pub fn holds_codes(column: &[&str]) -> bool {
    let distinct: BTreeSet<&str> = column.iter().copied().collect();
    let capitals = |text: &str| text.contains(char::is_uppercase) && !text.contains(char::is_lowercase);
    distinct.iter().any(|text| matches!(classify(text), CodeMatch::Code(_)))
        && !distinct
            .iter()
            .any(|text| capitals(text) && classify(text) == CodeMatch::Name)
}

/// A place of which only the name and perhaps the country is known.
pub fn unlisted_place(name: &str, country: Option<&str>) -> Place {
    Place {
        name: name.to_owned(),
        country: country.map(str::to_owned),
        locode: None,
        gln: None,
        point: None,
    }
}

/// Parses a place with as much of its country, code and coordinates as the text gives. `codes` is true if its column
/// holds codes.
pub fn parse(text: &str, codes: bool) -> ParsedPlace {
    let name: String = text.chars().take(MAX_NAME_CHARS).collect();
    let parts = name.split(SEPARATORS).map(str::trim);
    let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
    let country = countries::find_in_text(text);
    let code = parts.iter().find_map(|part| match classify(part) {
        CodeMatch::Code(code) => Some((*part, code)),
        CodeMatch::Ambiguous(code) if codes && parts.len() == 1 => Some((*part, code)),
        _ => None,
    });
    if let Some((part, code)) = code.filter(|(_, code)| country.is_none_or(|country| code.starts_with(country))) {
        return place_by_code(&name, part, code);
    }
    if matches!(classify(&name), CodeMatch::Ambiguous(_)) {
        return (unlisted_place(&name, None), Some("import.place-or-code"));
    }
    place_by_airport(&name, &parts, country).unwrap_or_else(|| by_name(&name, &parts, country))
}

/// Removes the code from the name, since the UI shows it separately.
fn strip_code(name: &str, code: &str) -> Option<String> {
    let rest = name
        .replace(&format!("({code})"), "")
        .replace(&format!("（{code}）"), "");
    Some(rest.trim().to_owned()).filter(|rest| !rest.is_empty() && rest != code)
}

/// A code is used as written: carriers still call the port of Shanghai `CNSHA`.
fn place_by_code(name: &str, part: &str, code: String) -> ParsedPlace {
    let Some(entry) = GazetteerEntry::from_code(&code) else {
        let mut place = unlisted_place(name, code.get(..2));
        place.locode = Some(code);
        return (place, Some("import.place-code-unknown"));
    };
    let mut place = entry.to_place();
    place.name = strip_code(name, part).unwrap_or(place.name);
    (place, None)
}

/// Almost any three letters are an airport, so one outside the curated trade places is accepted only alone, and with a
/// warning.
fn place_by_airport(name: &str, parts: &[&str], country: Option<&str>) -> Option<ParsedPlace> {
    let code = *parts.last().filter(|code| !is_placeholder(code))?;
    let entry = gazetteer::find_airport(code).filter(|_| country.is_none())?;
    if !gazetteer::trade_places_named(code).is_empty() || (parts.len() > 1 && !entry.is_trade_place()) {
        return None;
    }
    let mut place = entry.to_place();
    place.name = strip_code(name, code).unwrap_or(place.name);
    Some((place, (!entry.is_trade_place()).then_some("import.place-airport")))
}

/// What may be the town of a postal address: the words after a postal code, those before one at the end, and the city
/// or county of a Chinese address, which runs from large to small.
fn towns_of_address<'a>(parts: &'a [&str]) -> impl Iterator<Item = String> + 'a {
    let digits = |word: &str| word.chars().filter(char::is_ascii_digit).count();
    parts.iter().enumerate().rev().filter_map(move |(index, part)| {
        if let Some((before, _)) = part.split_once(['市', '县']) {
            return before.rsplit(['省', ' ']).next().map(str::to_owned);
        }
        let words: Vec<&str> = part.split_whitespace().collect();
        let postal_code = words.iter().rposition(|word| digits(word) >= MIN_POSTAL_DIGITS);
        match postal_code.map(|at| &words[at + 1..]) {
            Some(after) if !after.is_empty() => Some(after.join(" ")),
            // `London SW1A 1AA`. The first part is a street or a name.
            _ if index > 0 && digits(part) > 1 => {
                let before = words.iter().copied().take_while(|word| digits(word) == 0);
                Some(before.collect::<Vec<_>>().join(" ")).filter(|town| !town.is_empty())
            }
            _ => None,
        }
    })
}

/// The town of a firm's address, if the gazetteer knows just one of that name in its country.
pub fn town_in(address: &str, country: &str) -> Option<Place> {
    let parts: Vec<&str> = address.split(SEPARATORS).flat_map(str::lines).map(str::trim).collect();
    match candidate_locations(address, &parts, Some(country)).0[..] {
        [entry] => Some(entry.to_place()),
        _ => None,
    }
}

/// Whether the gazetteer knows towns of this name, but none in this country.
pub fn is_only_abroad(town: &str, country: &str) -> bool {
    let is_known_in = |country| !candidate_locations(town, &[town], country).0.is_empty();
    !is_known_in(Some(country)) && is_known_in(None)
}

/// The keys under which a text may name a town, the most literal first.
fn town_keys(name: &str, parts: &[&str], country: Option<&str>) -> Vec<String> {
    let mut keys = vec![spelling_key(name)];
    let towns = parts.iter().filter(|part| countries::parse_exact(part).is_none());
    keys.extend(towns.map(|part| spelling_key(part)));
    keys.extend(towns_of_address(parts).map(|town| spelling_key(&town)));
    if country.is_some() && parts.len() == 1 {
        // `Ludwigshafen Germany`, `德国杜伊斯堡`
        keys.extend(tokenize(name).split_last().map(|(_, before)| before.concat()));
        let cuts = name.char_indices().take(8).filter(|(_, c)| is_han(*c));
        let after = cuts.filter(|(at, _)| countries::parse_exact(&name[..*at]).is_some());
        keys.extend(after.map(|(at, _)| spelling_key(&name[at..])));
    }
    let bare = keys.iter().filter_map(|key| {
        let before = TOWN_PREFIXES.iter().find_map(|prefix| key.strip_prefix(prefix));
        before.or_else(|| TOWN_SUFFIXES.split(' ').find_map(|suffix| key.strip_suffix(suffix)))
    });
    let bare: Vec<String> = bare.map(str::to_owned).collect();
    keys.extend(bare);
    keys.retain(|key| !is_generic(key) && !is_placeholder(key));
    keys
}

/// The locations that a text may mean. A curated trade place wins over its namesakes, unless the text points elsewhere.
fn candidate_locations(name: &str, parts: &[&str], country: Option<&str>) -> (Vec<GazetteerEntry>, bool) {
    let in_country = |mut found: Vec<GazetteerEntry>| {
        found.retain(|entry| country.is_none_or(|country| country == entry.country()));
        found
    };
    let of_trade = |key: &String| in_country(gazetteer::trade_places_named(key));
    let is_country = countries::parse_exact(name).is_some();
    let of_world = |key: &String| {
        in_country(if is_country {
            Vec::new()
        } else {
            gazetteer::by_official_name(key)
        })
    };
    let keys = town_keys(name, parts, country);
    let mut listed = keys.iter().filter(|key| !of_trade(key).is_empty());
    let Some(town) = listed
        .next()
        .or_else(|| keys.iter().find(|key| !of_world(key).is_empty()))
    else {
        return (Vec::new(), false);
    };
    if name.contains('/') && *town != spelling_key(name) && listed.clone().next().is_some() {
        // `Shanghai/Ningbo`
        return (
            of_trade(town).into_iter().chain(listed.flat_map(of_trade)).collect(),
            false,
        );
    }
    let tiers = [of_trade(town), of_world(town)];
    for area in parts.iter().skip(1).filter(|part| spelling_key(part) != *town) {
        for tier in &tiers {
            let inside: Vec<GazetteerEntry> = tier.iter().copied().filter(|entry| entry.is_in_area(area)).collect();
            if !inside.is_empty() {
                return (inside, true);
            }
        }
    }
    let found = tiers.into_iter().find(|tier| !tier.is_empty());
    (found.unwrap_or_default(), country.is_some())
}

fn by_name(name: &str, parts: &[&str], country: Option<&str>) -> ParsedPlace {
    let (found, is_narrowed) = candidate_locations(name, parts, country);
    let coded = parts.last().copied().filter(|code| {
        let is_country = CountryCode::parse(code).is_ok_and(|parsed| parsed.as_str() == *code);
        is_country && !is_narrowed && (parts.len() == 1 || !US_STATE_CODES.contains(code))
    });
    let country = country.or(coded);
    match found[..] {
        // A village is more likely a namesake of the intended place.
        [entry] if coded.is_none() && (is_narrowed || entry.is_trade_place() || entry.is_town()) => {
            let mut place = entry.to_place();
            name.clone_into(&mut place.name);
            // Five capitals may be meant as a code, so no other code is signed for them.
            if !name.contains(char::is_lowercase) && parse_locode(name).is_some() {
                place.locode = None;
            }
            (place, None)
        }
        [first, _, ..] => {
            let shared = found.iter().all(|entry| entry.country() == first.country());
            (
                unlisted_place(name, country.or(shared.then(|| first.country()))),
                Some(PLACE_AMBIGUOUS),
            )
        }
        _ => (unlisted_place(name, country), None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[rustfmt::skip]
    fn place_yields_country_and_code_or_warning() {
        let cases = [
            ("Xi'an", "CN CNXIA"), ("西安", "CN CNXIA"), ("XIAN", "CN CNXIA"), ("西安国际港", "CN CNXIA"),
            ("Khorgos", "CN CNHRS"), ("Horgos, Kazakhstan", "KZ KZHOR"), ("Malaszewicze", "PL PLMAA"),
            ("Am Sandtorkai 41, 20457 Hamburg, Germany", "DE DEHAM"), ("Ruhrorter Straße 187 47119 Duisburg", "DE DEDUI"),
            ("浙江省宁波市鄞州区中山路1号", "CN CNNBO"), ("12 High Street, London SW1A 1AA", "GB GBLON"), ("Lindenweg 3", ""),
            ("Dostyk", "KZ KZDOS"), ("Altynkol", "KZ"), ("宁波港", "CN CNNBO"), ("Port of Hamburg", "DE DEHAM"),
            ("Duisburg, Germany", "DE DEDUI"), ("Duisburg Germany", "DE DEDUI"), ("德国杜伊斯堡", "DE DEDUI"),
            ("Hamburg (DEHAM)", "DE DEHAM"), ("dedui", "DE DEDUI"), ("CN CGQ", "CN CNCGQ"), ("Muenchen", "DE DEMUC"),
            ("Frankfurt", "DE DEFRA"), ("Frankfurt/Oder", "DE DEFFO"), ("Lucca", "IT ITLCV"), ("Singapore", "SG SGSIN"),
            ("PVG", "CN CNPVG"), ("FRA", "DE DEFRA"), ("Frankfurt (FRA)", "DE DEFRA"), ("ULM", "DE DEULM"),
            ("NBO", "KE KENBO place-airport"), ("TBA", ""), ("USA", "US"),
            ("CNSHA", "CN CNSHA"), ("CNSHG", "CN CNSHG"), ("CNNGB", "CN CNNGB"), ("CNNBO", "CN CNNBO"),
            ("KEMBA", "KE KEMBA"), ("DE Q9Q", "DE DEQ9Q place-code-unknown"), ("DEQQQ", "place-or-code"),
            ("ESSEN", "DE"), ("ES SEN", "ES ESSEN"), ("DELHI", "IN"), ("CHINA", "CN"), ("DE", "DE"), ("DEPOT", ""),
            ("Brest", "place-ambiguous"), ("Brest, FR", "FR FRBES"), ("Brest, Belarus", "BY BYBQT"),
            ("Taizhou", "CN place-ambiguous"), ("台州", "CN CNTAZ"), ("Taizhou, Zhejiang", "CN CNTAZ"),
            ("Suzhou", "CN CNSZH"), ("Suzhou, Anhui", "CN CNSUH"), ("Shanghai/Ningbo", "CN place-ambiguous"),
            ("Springfield", "place-ambiguous"), ("Springfield, IL", "US USSPI"), ("Hamburg, USA", "US place-ambiguous"),
            ("Acme Mill, Ningbo", "CN CNNBO"), ("Mill", ""), ("Nowhere at all, PL", "PL"),
        ];
        let wrong = cases.iter().filter_map(|(text, expected)| {
            let (place, warning) = parse(text, false);
            let found = [place.country, place.locode, warning.map(|code| code.replace("import.", ""))];
            let found = found.into_iter().flatten().collect::<Vec<_>>().join(" ");
            (found != *expected).then(|| format!("{text}: {found}"))
        });
        assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
        assert!(holds_codes(&["DEHAM", "DEQQQ"]) && !holds_codes(&["DEHAM", "LUCCA", "HAMBURG"]));
    }

    #[test]
    fn name_is_preserved_and_code_gets_a_name() {
        let names = ["西安", "Hamburg (DEHAM)", "CNSHG", "FRA"].map(|text| parse(text, false).0.name);
        assert_eq!(names, ["西安", "Hamburg", "Shanghai", "Frankfurt am Main"]);
        let point = parse("Altynkol", false).0.point.unwrap();
        assert_eq!((point.lat_e6, point.lon_e6), (44_160_000, 80_300_000));
    }
}
