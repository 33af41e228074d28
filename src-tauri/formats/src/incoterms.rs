//! Reads Incoterms as people write them, and tells what their named place means.

use systems::shared::order_terms::Incoterm;

/// The Incoterm of these three letters. The trade still writes CNF and C&F for CFR.
pub fn parse_incoterm(letters: &str) -> Option<Incoterm> {
    let upper = letters.to_uppercase();
    let code = if matches!(upper.as_str(), "CNF" | "C&F") {
        "CFR"
    } else {
        &upper
    };
    serde_json::from_value(code.into()).ok()
}

/// The rule and the named place, if any, of a text such as `FOB Ningbo (Incoterms 2020)`.
pub fn parse_with_place(text: &str) -> Option<(Incoterm, Option<&str>)> {
    let (letters, rest) = text.split_at_checked(3)?;
    let incoterm = parse_incoterm(letters).filter(|_| !rest.starts_with(|c: char| c.is_ascii_alphabetic()))?;
    let end = rest.to_ascii_lowercase().find("incoterm").unwrap_or(rest.len());
    let place = rest[..end].trim_matches([' ', ',', '-', ':', '(', '（', '，']);
    Some((incoterm, place.contains(char::is_alphabetic).then_some(place)))
}

/// Whether an Incoterm names the place where carriage begins, rather than where it ends.
pub const fn names_origin(incoterm: Incoterm) -> bool {
    matches!(incoterm, Incoterm::EXW | Incoterm::FCA | Incoterm::FAS | Incoterm::FOB)
}
