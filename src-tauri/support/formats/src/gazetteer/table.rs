//! The generated gazetteer table (`assets/reference/SOURCES.md`). Its lines are sorted, so it is binary-searched in
//! place without parsing.

static TABLE: &str = include_str!("../../../../../assets/reference/gazetteer.tsv");

/// The lines that begin with a text.
pub(super) fn lines_starting_with(start: &str) -> impl Iterator<Item = &'static str> {
    let bytes = TABLE.as_bytes();
    // Both bounds are always the beginning of a line.
    let mut low = 0;
    let mut high = bytes.len();
    while low < high {
        let middle = low.midpoint(high);
        let before = memchr::memrchr(b'\n', &bytes[low..middle]);
        let line = before.map_or(low, |end| low + end + 1);
        if &bytes[line..] < start.as_bytes() {
            let rest = memchr::memchr(b'\n', &bytes[middle..high]);
            low = rest.map_or(high, |end| middle + end + 1);
        } else {
            high = line;
        }
    }
    TABLE[low..].lines().take_while(move |line| line.starts_with(start))
}

/// The line with this first cell.
pub(super) fn row(key: &str) -> Option<&'static str> {
    lines_starting_with(&format!("{key}\t")).next()
}

/// The rest of the line with this first cell.
pub(super) fn value(key: &str) -> Option<&'static str> {
    Some(row(key)?.split_once('\t')?.1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gazetteer::{GazetteerEntry, by_official_name};
    use chrono_tz::Tz;
    use systems::shared::places::trade_places;

    #[test]
    fn table_is_complete_and_sorted() {
        let lines: Vec<&str> = TABLE.lines().collect();
        assert!(lines.is_sorted());
        for line in lines.iter().step_by(997).chain(lines.last()) {
            assert_eq!(row(line.split('\t').next().unwrap()), Some(*line));
        }
        assert_eq!((row(""), row("DEDU"), row("\u{10ffff}")), (None, None, None));
        let coded = |length: usize| {
            let has_code =
                move |line: &&&str| line.find('\t') == Some(length) && line.as_bytes()[0].is_ascii_uppercase();
            lines.iter().filter(has_code)
        };
        assert!(coded(5).count() > 115_000);
        for zone in coded(2).flat_map(|line| line[3..].split(' ')) {
            assert!(zone.parse::<Tz>().is_ok(), "{zone}");
        }
        // The generator and the program must fold a name to the same key.
        for entry in coded(5)
            .step_by(53)
            .filter_map(|line| GazetteerEntry::from_code(&line[..5]))
        {
            let is_region = entry.code.contains('-');
            let found = by_official_name(entry.official_name)
                .iter()
                .any(|one| one.code == entry.code);
            assert!(is_region || found, "{entry:?}");
        }
    }

    #[test]
    fn every_trade_place_has_coordinates() {
        for place in trade_places() {
            for code in place.other_codes.iter().chain([&place.code]) {
                assert!(
                    GazetteerEntry::from_code(code).is_some_and(|entry| entry.point.is_some()),
                    "{code}"
                );
            }
        }
    }
}
