//! Parses the stops between origin and destination from one cell and splits the route into legs.

use crate::files::field_values::same_place;
use crate::files::rows::parser::RowParser;
use base::sort::IndirectSort;
use formats::gazetteer::{self, GazetteerEntry};
use formats::spelling::spelling_key;
use formats::vocabulary::is_placeholder;
use formats::{countries, places};
use systems::logistics::records::Leg;
use systems::shared::goods::{Place, Point};

/// A route has at most 12 legs (the protocol's limit).
const MAX_STOPS: usize = 11;
/// One degree, in millionths. Shorter detours count as this long, since no route is straight.
const MIN_DETOUR: i64 = 1_000_000;
/// Characters that always separate two places.
const PLACE_SEPARATORS: [char; 8] = [';', '；', '、', '→', '>', '|', '+', '—'];
/// Characters that may also separate a town from its country or province.
const AMBIGUOUS_SEPARATORS: [char; 4] = [',', '，', '/', '／'];
/// Keys of words that mean "no stops".
const NO_STOP_WORDS: [&str; 5] = ["direct", "direkt", "直达", "直航", "直飞"];

impl RowParser<'_> {
    /// The places of the field `via`, without those that repeat their neighbour on the route.
    pub(in crate::files) fn parse_stops(&mut self, from: &Place, to: &Place, is_by_land: bool) -> Vec<Place> {
        let text = self.text("via").unwrap_or_default();
        let Some(names) = self.conventions.stops.get(&text, || split_names(&text)) else {
            self.discard_cell("via", &text, "import.too-many-stops");
            return Vec::new();
        };
        let mut stops: Vec<Place> = Vec::new();
        for (at, name) in names.iter().enumerate() {
            let mut namesake = None;
            // Over land, the neighbouring stops show which of several towns of one name is meant.
            if is_by_land && self.conventions.place(name, false).1 == Some(places::PLACE_AMBIGUOUS) {
                let before = stops.iter().rev().find_map(|stop| stop.point).or(from.point);
                let mut later = names[at + 1..].iter();
                let after = later.find_map(|name| self.conventions.place_by_name(name).point);
                if let (Some(before), Some(after)) = (before, after.or(to.point)) {
                    namesake = namesake_between(name, before, after);
                }
            }
            stops.push(namesake.unwrap_or_else(|| self.parse_place_text("via", name)));
        }
        stops.dedup_by(|a, b| same_place(a, b));
        stops.pop_if(|last| same_place(last, to));
        if stops.first().is_some_and(|first| same_place(first, from)) {
            stops.remove(0);
        }
        stops
    }
}

/// Of several trade places with this name, the one on the way between two points. None unless every other would be
/// more than three times the detour.
fn namesake_between(name: &str, before: Point, after: Point) -> Option<Place> {
    let distance = gazetteer::flat_distance;
    let with_detour = |entry: GazetteerEntry| {
        let mut place = entry.to_place();
        name.clone_into(&mut place.name);
        let point = place.point?;
        Some((
            distance(before, point) + distance(point, after) - distance(before, after),
            place,
        ))
    };
    let found: Option<Vec<(i64, Place)>> = gazetteer::trade_places_named(name)
        .into_iter()
        .map(with_detour)
        .collect();
    let mut found = found?;
    found.order_by_key(|(detour, _)| *detour);
    match found.as_slice() {
        [(least, place), (next, _), ..] if *next > 3 * (*least).max(MIN_DETOUR) => Some(place.clone()),
        _ => None,
    }
}

/// A direct leg divided at the stops; its departure is that of the first part.
pub(in crate::files) fn split_at_stops(direct: Leg, stops: Vec<Place>) -> Vec<Leg> {
    let mut route = Vec::new();
    let mut rest = direct;
    for stop in stops {
        route.push(Leg {
            to: stop.clone(),
            ..rest.clone()
        });
        rest.from = stop;
        rest.departs = None;
    }
    route.push(rest);
    route
}

/// A route as one leg, without its stops.
pub(in crate::files) fn direct_leg(legs: &[Leg]) -> Option<Leg> {
    Some(Leg {
        to: legs.last()?.to.clone(),
        ..legs.first()?.clone()
    })
}

/// The names in a list of places; none if there are too many.
fn split_names(text: &str) -> Option<Vec<String>> {
    let is_name = |part: &&str| !is_placeholder(part) && !NO_STOP_WORDS.contains(&spelling_key(part).as_str());
    let text = text.replace("->", ">").replace(" - ", ">").replace(" – ", ">");
    let mut names: Vec<String> = Vec::new();
    for group in text.split(PLACE_SEPARATORS).filter(is_name) {
        let start = names.len();
        for part in group.split(AMBIGUOUS_SEPARATORS).map(str::trim).filter(is_name) {
            match names[start..].last_mut() {
                Some(town) if !town.contains(',') && disambiguates_town(town, part) => {
                    *town = format!("{town}, {part}")
                }
                _ => names.extend(split_joined_names(part)),
            }
            if names.len() > MAX_STOPS {
                return None;
            }
        }
    }
    Some(names)
}

fn locations_named(name: &str) -> Vec<GazetteerEntry> {
    [gazetteer::trade_places_named(name), gazetteer::by_official_name(name)].concat()
}

/// Whether `part` disambiguates `town`, as in `Brest, Belarus` and `Frankfurt/Oder`.
fn disambiguates_town(town: &str, part: &str) -> bool {
    let found = locations_named(town);
    let is_its_country = countries::parse_exact(part).is_some_and(|country| {
        countries::parse_exact(town).is_none()
            && (found.is_empty() || found.iter().any(|entry| entry.country() == country))
    });
    is_its_country
        || found.iter().any(|entry| entry.is_in_area(part))
        || !locations_named(&format!("{town} {part}")).is_empty()
}

/// `Khorgos-Altynkol` is two places and `Baden-Baden` one. A line break in a cell has become a space.
fn split_joined_names(name: &str) -> Vec<String> {
    let words = name.split(['-', '–', ' ']);
    let is_list = words
        .clone()
        .all(|word| !gazetteer::trade_places_named(word).is_empty());
    if is_list && locations_named(name).is_empty() {
        words.map(str::to_owned).collect()
    } else {
        vec![name.to_owned()]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_lists_but_not_qualified_places() {
        for (text, expected) in [
            ("阿拉山口/多斯托克、布列斯特", "阿拉山口|多斯托克|布列斯特"),
            ("Khorgos, Brest, Belarus", "Khorgos|Brest, Belarus"),
            ("Khorgos-Altynkol -> Frankfurt/Oder", "Khorgos|Altynkol|Frankfurt, Oder"),
            ("Taizhou, Zhejiang; Baden-Baden", "Taizhou, Zhejiang|Baden-Baden"),
            ("Ningbo, Singapore", "Ningbo|Singapore"),
            ("Kazakhstan, Russia", "Kazakhstan|Russia"),
            ("N/A", ""),
            ("直达", ""),
        ] {
            assert_eq!(split_names(text).unwrap().join("|"), expected);
        }
        assert_eq!(split_names(&"Brest;".repeat(12)), None);
    }
}
