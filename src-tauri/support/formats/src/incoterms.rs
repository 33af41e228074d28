//! Reads Incoterms as people write them, and tells what their named place means.

use crate::spelling::{spelling_key, tokenize};
use systems::shared::order_terms::Incoterm;

/// The Incoterm of these three letters. The trade still writes CNF and C&F for CFR.
pub fn parse_incoterm(letters: &str) -> Option<Incoterm> {
    let upper = letters.to_uppercase();
    let code = if matches!(upper.as_str(), "CNF" | "C&F") {
        "CFR"
    } else {
        &upper
    };
    base::json::from_value(code.into()).ok()
}

/// The rule and the named place, if any, of a text such as `FOB Ningbo (Incoterms 2020)`.
pub fn parse_with_place(text: &str) -> Option<(Incoterm, Option<&str>)> {
    let (letters, rest) = text.split_at_checked(3)?;
    let incoterm = parse_incoterm(letters).filter(|_| !rest.starts_with(|c: char| c.is_ascii_alphabetic()))?;
    let end = rest.to_ascii_lowercase().find("incoterm").unwrap_or(rest.len());
    let place = rest[..end].trim_matches([' ', ',', '-', ':', '(', '（', '，']);
    Some((incoterm, place.contains(char::is_alphabetic).then_some(place)))
}

/// The names of the rules.
const NAMES: [(Incoterm, &str); 11] = [
    (Incoterm::EXW, "ex works|ex work|ex factory|ab Werk|工厂交货|出厂价"),
    (Incoterm::FCA, "free carrier|frei Frachtführer|货交承运人"),
    (Incoterm::FAS, "free alongside ship|frei Längsseite Schiff|船边交货"),
    (Incoterm::FOB, "free on board|frei an Bord|船上交货|离岸价"),
    (
        Incoterm::CFR,
        "cost and freight|cost & freight|CNF|Kosten und Fracht|成本加运费",
    ),
    (
        Incoterm::CIF,
        "cost insurance and freight|cost insurance freight|Kosten Versicherung und Fracht|成本保险费加运费|到岸价",
    ),
    (
        Incoterm::CIP,
        "carriage and insurance paid to|frachtfrei versichert|运费保险费付至",
    ),
    (Incoterm::CPT, "carriage paid to|frachtfrei|运费付至"),
    (
        Incoterm::DPU,
        "delivered at place unloaded|geliefert benannter Ort entladen|卸货地交货",
    ),
    (Incoterm::DAP, "delivered at place|geliefert benannter Ort|目的地交货"),
    (Incoterm::DDP, "delivered duty paid|geliefert verzollt|完税后交货"),
];

/// The rule whose code or name begins a text, and the rest.
fn split_rule(text: &str) -> Option<(Incoterm, &str)> {
    let ends = text
        .char_indices()
        .take(40)
        .map(|(at, c)| text.split_at(at + c.len_utf8()));
    let ends = ends.filter(|(_, rest)| !rest.starts_with(|c: char| c.is_ascii_alphabetic()));
    let found = ends.filter_map(|(head, rest)| {
        let key = spelling_key(&head.replace("C&F", "CFR").replace("c&f", "CFR"));
        let named = || {
            NAMES
                .iter()
                .find(|(_, names)| names.split('|').any(|name| spelling_key(name) == key))
        };
        Some((parse_incoterm(&key).or_else(|| Some(named()?.0))?, rest))
    });
    found.last()
}

/// Like [`parse_with_place`], for a whole cell that may name its rule: `[FOB] FREE ON BOARD`, `ab Werk Ulm`. None if it
/// names a second one.
pub fn parse_cell(text: &str) -> Option<(Incoterm, Option<String>)> {
    let (incoterm, rest) = split_rule(text)?;
    let rest = split_rule(rest)
        .filter(|(again, _)| *again == incoterm)
        .map_or(rest, |(_, rest)| rest);
    let plain = format!("{incoterm:?} {rest}");
    let has_second = tokenize(rest).iter().any(|word| parse_incoterm(word).is_some());
    let (_, place) = parse_with_place(&plain).filter(|_| !has_second)?;
    Some((
        incoterm,
        place.map(|place| place.trim_start_matches([']', ')', '）', ' ']).to_owned()),
    ))
}

/// Whether an Incoterm names the place where carriage begins, rather than where it ends.
pub const fn names_origin(incoterm: Incoterm) -> bool {
    matches!(incoterm, Incoterm::EXW | Incoterm::FCA | Incoterm::FAS | Incoterm::FOB)
}

/// Whether an Incoterm leaves the risk with the seller up to the destination.
pub const fn is_delivered(incoterm: Incoterm) -> bool {
    matches!(incoterm, Incoterm::DAP | Incoterm::DPU | Incoterm::DDP)
}

/// Whether an Incoterm is only for carriage by sea or inland waterway.
pub const fn is_by_sea(incoterm: Incoterm) -> bool {
    matches!(incoterm, Incoterm::FAS | Incoterm::FOB | Incoterm::CFR | Incoterm::CIF)
}

/// All Incoterms, in the order in which forms offer them.
pub const ALL: [Incoterm; 11] = [
    Incoterm::EXW,
    Incoterm::FCA,
    Incoterm::FAS,
    Incoterm::FOB,
    Incoterm::CFR,
    Incoterm::CIF,
    Incoterm::CPT,
    Incoterm::CIP,
    Incoterm::DAP,
    Incoterm::DPU,
    Incoterm::DDP,
];
