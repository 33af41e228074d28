//! Names of trade places and countries in the three languages.
//!
//! A record names a place in its author's language. If it has a known UN/LOCODE, views show the name in the reader's
//! language; the record is unchanged. Only views and messages use this list, never rules. The UI reads the same list
//! (`assets/reference/SOURCES.md`).

use super::goods::LocalText;
use super::state_parts::StoredPlace;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// A port, hub, border station or factory town of the trade between China and Europe.
#[derive(Debug)]
pub struct TradePlace {
    /// Its UN/LOCODE, or a key of another length if it has none.
    pub code: &'static str,
    /// English, Chinese, German.
    pub names: [&'static str; 3],
    /// Other spellings.
    pub aliases: Vec<&'static str>,
    /// Codes of its port or airport, which people use for the place itself.
    pub other_codes: Vec<&'static str>,
}

static TRADE_PLACES: LazyLock<Vec<TradePlace>> = LazyLock::new(|| {
    let place = |line: &'static str| {
        let mut cells = line.split('\t');
        let [code, en, zh, de, aliases, other_codes] = std::array::from_fn(|_| cells.next().unwrap_or_default());
        TradePlace {
            code,
            names: [en, zh, if de.is_empty() { en } else { de }],
            aliases: aliases.split_terminator('|').collect(),
            other_codes: other_codes.split_terminator('|').collect(),
        }
    };
    let lines = include_str!("../../../../assets/reference/trade-places.tsv").lines();
    lines.skip(1).map(place).collect()
});

static PLACES_BY_CODE: LazyLock<BTreeMap<&str, &TradePlace>> = LazyLock::new(|| {
    let codes = |place: &'static TradePlace| {
        let codes = place.other_codes.iter().chain([&place.code]);
        codes.map(move |code| (*code, place))
    };
    trade_places().iter().flat_map(codes).collect()
});

/// All known trade places.
#[must_use]
pub fn trade_places() -> &'static [TradePlace] {
    &TRADE_PLACES
}

/// Looks up a trade place by any of its codes.
#[must_use]
pub fn trade_place(code: &str) -> Option<&'static TradePlace> {
    PLACES_BY_CODE.get(code).copied()
}

/// Code, then English, Chinese and German name of each country (`assets/reference/SOURCES.md`).
static COUNTRIES: LazyLock<BTreeMap<&str, [&str; 3]>> = LazyLock::new(|| {
    let lines = include_str!("../../../../assets/reference/countries.tsv").lines();
    let country = |line: &'static str| {
        let mut cells = line.split('\t');
        Some((cells.next()?, [cells.next()?, cells.next()?, cells.next()?]))
    };
    lines.filter_map(country).collect()
});

/// By English name, which is what a record has of a place whose town is not known.
static COUNTRY_CODES: LazyLock<BTreeMap<&str, &str>> =
    LazyLock::new(|| COUNTRIES.iter().map(|(code, names)| (names[0], *code)).collect());

/// The name of a country in every language by its code (ISO 3166-1 alpha-2); none where there is no such code.
#[must_use]
pub fn country_name(code: &str) -> Option<LocalText> {
    let [en, zh, de] = COUNTRIES.get(code)?.map(|name| Some(name.to_owned()));
    Some(LocalText { en, zh, de })
}

/// The name of a place in every language: from the list if its code is known, otherwise as recorded.
#[must_use]
pub fn localised_name(spot: &StoredPlace) -> LocalText {
    let Some(known) = spot.locode.as_deref().and_then(trade_place) else {
        let code = COUNTRY_CODES.get(spot.name.as_str()).filter(|_| spot.locode.is_none());
        return code
            .copied()
            .and_then(country_name)
            .unwrap_or_else(|| LocalText::in_all_languages(&spot.name));
    };
    let [en, zh, de] = known.names.map(|name| Some(name.to_owned()));
    LocalText { en, zh, de }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stored_place(name: &str, locode: Option<&str>) -> StoredPlace {
        StoredPlace {
            gln: None,
            locode: locode.map(str::to_owned),
            name: name.to_owned(),
        }
    }

    #[test]
    fn each_code_has_one_place_with_three_names() {
        let codes: usize = trade_places().iter().map(|place| 1 + place.other_codes.len()).sum();
        assert_eq!(PLACES_BY_CODE.len(), codes);
        assert!(trade_places().iter().all(|place| !place.names.contains(&"")));
        assert_eq!(trade_place("CNSHA").unwrap().names, ["Shanghai", "上海", "Shanghai"]);
    }

    #[test]
    fn localises_known_codes_and_keeps_other_names() {
        let duisburg = localised_name(&stored_place("Duisburg Intermodal Terminal", Some("DEDUI")));
        assert_eq!(duisburg.texts().collect::<Vec<_>>(), ["Duisburg", "杜伊斯堡"]);
        let mill = stored_place("吉林 mill", None);
        let unknown = stored_place("Somewhere", Some("XXXXX"));
        assert_eq!(localised_name(&mill).texts().collect::<Vec<_>>(), ["吉林 mill"]);
        assert_eq!(localised_name(&unknown).texts().collect::<Vec<_>>(), ["Somewhere"]);
        assert_eq!(localised_name(&stored_place("China", None)).zh.as_deref(), Some("中国"));
        let vietnam = country_name("VN").unwrap();
        assert_eq!(vietnam.texts().collect::<Vec<_>>(), ["Vietnam", "越南"]);
        assert_eq!(country_name("XX"), None);
    }
}
