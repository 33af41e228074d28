//! Autocompletes place names and codes, best match first.

use super::{GazetteerEntry, TRADE_NAMES, entries_for_codes, find_airport, table};
use crate::spelling::spelling_key;
use base::sort::IndirectSort;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Maximum table lines read per search; a longer query reaches the rest.
const MAX_SCANNED_LINES: usize = 500;

/// How well a location fits, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MatchRank {
    TradeName,
    Code,
    TradeNameStart,
    OtherCode,
    Name,
    NameStart,
    CodeStart,
}

/// Searches by name or code. A country, region or code may follow a comma or bracket: `Springfield, IL`.
pub(super) fn search(text: &str) -> Vec<GazetteerEntry> {
    let whole = ranked_matches(text);
    let Some((name, area)) = text.split_once([',', '，', '(', '（']).filter(|_| whole.is_empty()) else {
        return whole;
    };
    let code = spelling_key(area).to_uppercase();
    let mut found = ranked_matches(name);
    found.retain(|entry| entry.code.starts_with(&code) || entry.is_in_area(area));
    found
}

fn ranked_matches(text: &str) -> Vec<GazetteerEntry> {
    let query = spelling_key(text);
    if query.is_empty() {
        return Vec::new();
    }
    let mut found = by_name(&query);
    found.extend(matches_by_code(&query.to_uppercase()));
    found.order_by_key(|(rank, entry)| (*rank, Reverse(entry.size), entry.code));
    let mut seen = BTreeSet::new();
    let entries = found.into_iter().map(|(_, entry)| entry);
    entries.filter(|entry| seen.insert(entry.code)).collect()
}

fn by_name(query: &str) -> Vec<(MatchRank, GazetteerEntry)> {
    let mut found = Vec::new();
    for (name, places) in TRADE_NAMES.iter().filter(|(name, _)| name.starts_with(query)) {
        let rank = if name == query {
            MatchRank::TradeName
        } else {
            MatchRank::TradeNameStart
        };
        for place in places {
            found.extend(GazetteerEntry::from_code(place.code).map(|entry| (rank, entry)));
            let others = place
                .other_codes
                .iter()
                .filter_map(|code| GazetteerEntry::from_code(code));
            found.extend(others.map(|entry| (MatchRank::OtherCode, entry)));
        }
    }
    let lines = table::lines_starting_with(query).take(MAX_SCANNED_LINES);
    for (name, codes) in lines.filter_map(|line| line.split_once('\t')) {
        let rank = if name == query {
            MatchRank::Name
        } else {
            MatchRank::NameStart
        };
        found.extend(entries_for_codes(Some(codes)).into_iter().map(|entry| (rank, entry)));
    }
    found
}

fn matches_by_code(query: &str) -> Vec<(MatchRank, GazetteerEntry)> {
    let airport = find_airport(query).map(|entry| {
        (
            if entry.is_trade_place() {
                MatchRank::Code
            } else {
                MatchRank::Name
            },
            entry,
        )
    });
    let rank = if query.len() == 5 {
        MatchRank::Code
    } else {
        MatchRank::CodeStart
    };
    let lines = table::lines_starting_with(query).take(if query.len() > 2 { MAX_SCANNED_LINES } else { 0 });
    let coded = lines.filter_map(|line| GazetteerEntry::from_code(line.split_once('\t')?.0));
    coded.map(|entry| (rank, entry)).chain(airport).collect()
}
