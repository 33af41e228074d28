//! Lists the spellings under which a carrier may know a B/L or booking. Some want their code (SCAC) before the number
//! and others refuse it, while a firm types what its papers show.

const CODE_CHARS: usize = 4;
/// Carriers' numbers are no shorter without their code.
const MIN_NUMBER_CHARS: usize = 8;

fn compact(typed: &str) -> String {
    typed.split_whitespace().collect::<String>().to_uppercase()
}

fn is_code(text: &str) -> bool {
    text.len() == CODE_CHARS && text.chars().all(|letter| letter.is_ascii_uppercase())
}

/// The number in capitals, without spaces and without what may be a carrier's code.
pub(super) fn bare(typed: &str) -> String {
    let number = compact(typed);
    match number.split_at_checked(CODE_CHARS) {
        Some((code, rest)) if is_code(code) && rest.len() >= MIN_NUMBER_CHARS => {
            rest.trim_start_matches('-').to_owned()
        }
        _ => number,
    }
}

/// The spellings to try after the typed one. `carrier` holds the endpoint's names for its carrier, of which one may be
/// a container line's code.
pub(super) fn alternatives(typed: &str, carrier: &str) -> Vec<String> {
    let number = compact(typed);
    // The SCAC of a container line ends in U, as in MAEU.
    let code = carrier
        .split('|')
        .map(compact)
        .find(|name| is_code(name) && name.ends_with('U'));
    let missing = code.filter(|code| !number.starts_with(code.as_str()) && number.len() >= MIN_NUMBER_CHARS);
    let with_code = missing.map(|code| format!("{code}{number}"));
    let mut spellings = vec![number, bare(typed)];
    spellings.extend(with_code);
    spellings.dedup();
    spellings.retain(|spelling| spelling != typed);
    spellings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_tried_with_and_without_the_carriers_code() {
        for (typed, carrier, expected) in [
            ("MAEU255000004", "", "255000004"),
            ("maeu 255 000 004", "Maersk | MAEU", "MAEU255000004 255000004"),
            ("CMDU-NBO1234567", "CMA | CMDU", "NBO1234567"),
            ("SHA2701ABCD1", "Hapag | HLAG | HLCU", "HLCUSHA2701ABCD1"),
            ("255000004", "马士基", ""),
            ("提单255000004", "", ""),
            ("HOUSE-7", "MAEU", ""),
        ] {
            assert_eq!(alternatives(typed, carrier).join(" "), expected, "{typed}");
        }
    }
}
