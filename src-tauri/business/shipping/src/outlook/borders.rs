//! The stations at which freight crosses a border or changes its gauge.

/// Where rail freight changes between 1,435 and 1,520 mm, by the codes of the gazetteer.
const GAUGE_BREAKS: [&str; 25] = [
    "CNAKL", "KZDOS", "CNHRS", "KZ-1", "CNRLC", "MNZUU", "CNMLX", "RUZBK", "CNSFH", "RUGRK", // China's borders
    "BYBQT", "PLTER", "PLMAA", "PLKUB", "PLBRN", "RUKGD", "PLMED", "PLSAW", // Poland's
    "UACOP", "HUZAH", "HUFKE", "SKDBR", "SKCNT", "GEZAI", "BYGNA", // further ones
];
/// Other border stations, and the Caspian ferry ports.
const BORDERS: [&str; 6] = ["RUNKI", "LTKEN", "FIVAI", "TRKPU", "KZAAU", "AZALA"];

pub(super) fn changes_gauge(place: &str) -> bool {
    GAUGE_BREAKS.contains(&place)
}

pub(super) fn is_border(place: &str) -> bool {
    changes_gauge(place) || BORDERS.contains(&place)
}

#[cfg(test)]
mod tests {
    use super::*;
    use formats::gazetteer::{self, GazetteerEntry};

    #[test]
    fn every_station_is_listed_by_its_main_code() {
        for code in GAUGE_BREAKS.into_iter().chain(BORDERS) {
            let place = GazetteerEntry::from_code(code).expect(code).to_place();
            assert_eq!(gazetteer::main_code(&place), Some(code));
        }
    }
}
