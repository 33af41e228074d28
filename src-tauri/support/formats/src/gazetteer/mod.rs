//! Looks up UN/LOCODE places with their coordinates and time zones. No ledger rule depends on it.

pub mod calls;
pub mod days;
mod search;
mod table;
pub mod territory;
pub mod types;

use crate::spelling::spelling_key;
use base::memo::Memo;
use chrono_tz::Tz;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::shared::goods::{Place, Point};
use systems::shared::places::{self, TradePlace};

/// The curated China-Europe trade places, indexed by the normalised form of each name.
static TRADE_NAMES: LazyLock<BTreeMap<String, Vec<&'static TradePlace>>> = LazyLock::new(|| {
    let mut index: BTreeMap<String, Vec<&TradePlace>> = BTreeMap::new();
    for place in places::trade_places() {
        let without_umlauts = node::folding::write_out_umlauts(place.names[2]);
        let names = place.names.iter().chain(&place.aliases).copied();
        for name in names.chain(without_umlauts.as_deref()) {
            let listed = index.entry(spelling_key(name)).or_default();
            if listed.iter().all(|other| other.code != place.code) {
                listed.push(place);
            }
        }
    }
    index
});

/// One location.
#[derive(Clone, Copy, Debug)]
pub struct GazetteerEntry {
    /// Its UN/LOCODE, or a key of our own for a station that has none.
    code: &'static str,
    /// Its name as spelled in UN/LOCODE.
    official_name: &'static str,
    /// ISO 3166-2, without the country.
    region: &'static str,
    point: Option<Point>,
    /// Index among the zones of its country.
    zone: Option<usize>,
    /// Its town has at least 500 × 2^size inhabitants; 0 if it is smaller or not known.
    size: u8,
}

impl GazetteerEntry {
    /// The location with this code.
    pub fn from_code(code: &str) -> Option<Self> {
        let is_code = code.len() > 3 && code.starts_with(|c: char| c.is_ascii_uppercase());
        let mut cells = table::row(code).filter(|_| is_code)?.split('\t');
        let code = cells.next()?;
        let official_name = cells.next()?;
        let mut next = || cells.next().unwrap_or_default();
        let region = next();
        let lat = next().parse::<i64>().ok();
        let lon = next().parse::<i64>().ok();
        Some(Self {
            code,
            official_name,
            region,
            point: lat.zip(lon).map(|(lat, lon)| Point {
                lat_e6: lat * 10_000,
                lon_e6: lon * 10_000,
            }),
            zone: next().parse().ok(),
            size: next().parse().unwrap_or_default(),
        })
    }

    pub fn country(&self) -> &'static str {
        self.code.get(..2).unwrap_or_default()
    }

    pub fn locode(&self) -> Option<&'static str> {
        Some(self.code).filter(|code| code.len() == 5)
    }

    /// Whether it lies in Northern Ireland, where the EU's VAT rules hold for goods.
    pub fn is_in_northern_ireland(&self) -> bool {
        // UN/LOCODE has both the districts of 2015 and the former ones.
        const DISTRICTS: &str = "ABC AND ANN ANT ARD ARM BFS BLA BLY BNB CCG CGV CKF CKT CLR CSR DGN DOW DRS DRY FER \
            FMO LBC LMV LRN LSB MEA MFT MUL MYL NDN NMD NTA NYM OMH STB";
        self.country() == "GB" && DISTRICTS.split(' ').any(|district| district == self.region)
    }

    /// Whether it is one of the curated trade places.
    pub(crate) fn is_trade_place(&self) -> bool {
        places::trade_place(self.code).is_some()
    }

    /// Whether its town has 8,000 inhabitants or more.
    pub(crate) const fn is_town(&self) -> bool {
        self.size >= 4
    }

    fn region_name(&self) -> Option<&'static str> {
        table::value(&format!("{}-{}", self.country(), self.region))
    }

    /// Whether the text is the code of its country or region, or a prefix of either name.
    pub fn is_in_area(&self, text: &str) -> bool {
        let wanted = spelling_key(text);
        if wanted.len() < 3 {
            return [self.country(), self.region].contains(&wanted.to_uppercase().as_str());
        }
        let country = places::country_name(self.country()).unwrap_or_default();
        let has_prefix = |name: &str| spelling_key(name).starts_with(&wanted);
        self.region_name().is_some_and(has_prefix) || country.texts().any(has_prefix)
    }

    /// Converts it to a record's `Place`, with its English name.
    pub fn to_place(self) -> Place {
        let name = places::trade_place(self.code).map_or(self.official_name, |place| place.names[0]);
        Place {
            name: name.to_owned(),
            country: Some(self.country().to_owned()),
            locode: self.locode().map(str::to_owned),
            gln: None,
            point: self.point,
        }
    }
}

fn entries_for_codes(codes: Option<&'static str>) -> Vec<GazetteerEntry> {
    codes
        .unwrap_or_default()
        .split(' ')
        .filter_map(GazetteerEntry::from_code)
        .collect()
}

/// The curated trade places with this name.
pub fn trade_places_named(name: &str) -> Vec<GazetteerEntry> {
    let listed = TRADE_NAMES.get(&spelling_key(name)).into_iter().flatten();
    listed
        .filter_map(|place| GazetteerEntry::from_code(place.code))
        .collect()
}

/// The locations that have this name in UN/LOCODE, or in Chinese.
pub fn by_official_name(name: &str) -> Vec<GazetteerEntry> {
    entries_for_codes(table::value(&spelling_key(name)))
}

/// The location of an airport by its IATA code in capitals.
pub(crate) fn find_airport(code: &str) -> Option<GazetteerEntry> {
    let is_code = code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase());
    entries_for_codes(table::value(code).filter(|_| is_code))
        .first()
        .copied()
}

/// In millionths of a degree on a flat map, which is enough to tell namesakes apart.
pub fn flat_distance(a: Point, b: Point) -> i64 {
    ((a.lat_e6 - b.lat_e6).pow(2) + (a.lon_e6 - b.lon_e6).pow(2)).isqrt()
}

/// The country of a place, as stated or by its code.
pub fn country_of(place: &Place) -> Option<&str> {
    place.country.as_deref().or_else(|| place.locode.as_deref()?.get(..2))
}

/// The location of a place: by its code, or else the only curated trade place with its name.
fn entry_of(place: &Place) -> Option<GazetteerEntry> {
    if let Some(code) = &place.locode {
        return GazetteerEntry::from_code(code);
    }
    let mut found = trade_places_named(&place.name);
    found.retain(|entry| country_of(place).is_none_or(|country| country == entry.country()));
    found.pop().filter(|_| found.is_empty())
}

/// Whether a place's name is just that of a town, port or country, or its code.
pub fn knows_name(place: &Place) -> bool {
    static BY_NAME: LazyLock<Memo<bool>> = LazyLock::new(Memo::default);
    let name = place.name.as_str();
    let is_listed = || {
        !trade_places_named(name).is_empty()
            || !by_official_name(name).is_empty()
            || crate::countries::parse_exact(name).is_some()
    };
    place.locode.as_deref() == Some(name) || BY_NAME.get(name, is_listed)
}

/// Like [`country_of`], and also for a trade place that was only typed by name.
pub fn known_country(place: &Place) -> Option<String> {
    let by_name = || Some(entry_of(place)?.country().to_owned());
    country_of(place).map(str::to_owned).or_else(by_name)
}

/// The one code that stands for a known place, whichever of its codes or names a record uses.
pub fn main_code(place: &Place) -> Option<&'static str> {
    let listed = place.locode.as_deref().and_then(places::trade_place);
    listed.map(|listed| listed.code).or_else(|| Some(entry_of(place)?.code))
}

/// Whether a place is known as one at which seagoing vessels discharge.
pub fn is_seaport(place: &Place) -> bool {
    let mut codes = include_str!("../../../../../assets/reference/seaports.txt").split_whitespace();
    main_code(place).is_some_and(|code| codes.any(|listed| listed == code))
}

/// Whether two places are the same town, in whatever language and by whichever of its codes they are named.
pub fn is_same_place(a: &Place, b: &Place) -> bool {
    let has_code = |town: &TradePlace, code: &str| town.code == code || town.other_codes.contains(&code);
    match (&a.locode, &b.locode) {
        (Some(a), Some(b)) => a == b || places::trade_place(a).is_some_and(|town| has_code(town, b)),
        _ => a.name == b.name || (a.point.is_some() && a.point == b.point) || english_key(a) == english_key(b),
    }
}

fn english_key(place: &Place) -> String {
    let key = spelling_key(&place.name);
    let by_code = place.locode.as_deref().and_then(places::trade_place);
    let known = by_code.or_else(|| TRADE_NAMES.get(&key)?.first().copied());
    known.map_or(key, |known| spelling_key(known.names[0]))
}

/// The possible time zones of a place, most likely first.
pub fn possible_zones(place: &Place) -> Vec<Tz> {
    static BY_CODE: LazyLock<Memo<Vec<Tz>>> = LazyLock::new(Memo::default);
    match place.locode.as_deref() {
        Some(code) if country_of(place) == code.get(..2) => BY_CODE.get(code, || look_up_zones(place)),
        _ => look_up_zones(place),
    }
}

fn look_up_zones(place: &Place) -> Vec<Tz> {
    let entry = entry_of(place);
    let country = entry.map(|entry| entry.country()).or_else(|| country_of(place));
    let names: Vec<&str> = country.and_then(table::value).unwrap_or_default().split(' ').collect();
    let own = entry.and_then(|entry| names.get(entry.zone?));
    let names = own.map_or(&names[..], std::slice::from_ref);
    names.iter().filter_map(|name| name.parse().ok()).collect()
}
