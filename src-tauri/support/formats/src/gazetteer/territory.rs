//! The country of a time zone, and the least distance between two countries.

use super::{GazetteerEntry, table};
use parking_lot::Mutex;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// A country is taken as the cells of a grid that hold its towns; their size in millionths of a degree.
const CELL_E6: i64 = 2_000_000;
/// Covers the size of two cells, and borderland without towns.
const MARGIN_KM: f64 = 500.0;
const EARTH_RADIUS_KM: f64 = 6_371.0;

static COUNTRY_OF_ZONE: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let codes = ('A'..='Z').flat_map(|first| ('A'..='Z').map(move |second| format!("{first}{second}")));
    let rows = codes.filter_map(|code| table::row(&code)?.split_once('\t'));
    // A country's list ends with zones of its neighbours, so a zone belongs to the largest that lists it earliest.
    let mut claims = Vec::new();
    for (country, zones) in rows {
        let size = table::lines_starting_with(country).count();
        let ranked = zones.split(' ').enumerate();
        claims.extend(ranked.map(|(rank, zone)| (Reverse(rank), size, zone, country)));
    }
    claims.sort_unstable();
    let mut countries = BTreeMap::new();
    for (_, _, zone, country) in claims {
        countries.insert(zone, country);
    }
    countries
});

/// The country of an IANA time zone.
pub fn country_of_zone(zone: &str) -> Option<&'static str> {
    COUNTRY_OF_ZONE.get(zone).copied()
}

/// The centres of a country's cells, as unit vectors.
fn cells(country: &str) -> Vec<[f64; 3]> {
    let codes = table::lines_starting_with(country).filter_map(|line| line.split('\t').next());
    // Lesser locations have more wrong coordinates.
    let towns = codes
        .filter_map(GazetteerEntry::from_code)
        .filter(GazetteerEntry::is_town);
    let cells: BTreeSet<[i64; 2]> = towns
        .filter_map(|town| town.point)
        .map(|point| [point.lat_e6, point.lon_e6].map(|angle| angle.div_euclid(CELL_E6) * CELL_E6 + CELL_E6 / 2))
        .collect();
    let vector = |centre: [i64; 2]| {
        let [lat, lon] = centre.map(|angle| (angle as f64 / 1e6).to_radians());
        [lat.cos() * lon.cos(), lat.cos() * lon.sin(), lat.sin()]
    };
    cells.into_iter().map(vector).collect()
}

#[derive(Default)]
struct Cache {
    cells: BTreeMap<String, Vec<[f64; 3]>>,
    distances: BTreeMap<[String; 2], i64>,
}

static CACHE: LazyLock<Mutex<Cache>> = LazyLock::new(Mutex::default);

/// A lower bound of the kilometres between any places of two countries; 0 for neighbours and unknown countries.
pub fn least_distance_km(one: &str, other: &str) -> i64 {
    let mut cache = CACHE.lock();
    let pair = [one, other].map(str::to_owned);
    if let Some(known) = cache.distances.get(&pair) {
        return *known;
    }
    for country in &pair {
        cache.cells.entry(country.clone()).or_insert_with(|| cells(country));
    }
    let ours = &cache.cells[one];
    let theirs = &cache.cells[other];
    let cosines = (ours.iter()).flat_map(|a| theirs.iter().map(move |b| a[0] * b[0] + a[1] * b[1] + a[2] * b[2]));
    let angle = cosines.reduce(f64::max).unwrap_or(1.0).min(1.0).acos();
    let distance = (angle * EARTH_RADIUS_KM - MARGIN_KM).max(0.0) as i64;
    cache.distances.insert(pair, distance);
    distance
}
