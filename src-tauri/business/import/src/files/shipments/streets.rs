//! Separates a street address from the town in a place's cell, because validators read the names of places.

use formats::spelling::tokenize;

/// Words that mark a street.
const STREET_WORDS: &str = "ave avenida avenue blvd boulevard calle lane rd road rue st street ul ulica via viale";
/// Endings that do, in languages that join them to the name.
const STREET_ENDINGS: &str = "allee damm gasse laan platz str straat strasse weg";
const CHINESE_STREET_MARKS: [char; 5] = ['路', '街', '巷', '弄', '号'];
/// Stands for the town if none can be found.
const NO_TOWN: &str = "—";

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit() || ('０'..='９').contains(&c))
}

fn names_street(text: &str) -> bool {
    tokenize(text).iter().any(|token| {
        let word = token.trim_end_matches(|c: char| c.is_ascii_digit());
        STREET_WORDS.split(' ').any(|street| word == street) || STREET_ENDINGS.split(' ').any(|end| word.ends_with(end))
    })
}

/// The town and country of a text with a street and a house number; `None` for any other text.
pub(in crate::files) fn town_of_address(text: &str) -> Option<String> {
    if !has_digit(text) {
        return None;
    }
    let town = match text.find(CHINESE_STREET_MARKS) {
        Some(street) => chinese_town(&text[..street]).to_owned(),
        None => western_town(text)?,
    };
    Some(if town.is_empty() { NO_TOWN.to_owned() } else { town })
}

/// The city or county in the part of an address before the street, which runs from large to small.
fn chinese_town(text: &str) -> &str {
    let end = text.find(['市', '县']).map_or(0, |at| at + '市'.len_utf8());
    let town = &text[..end];
    let after_province = town.rsplit(['省', ' ', ',', '，']).next();
    after_province.unwrap_or(town)
}

/// What follows the street, without numbers and postal codes.
fn western_town(text: &str) -> Option<String> {
    let parts: Vec<&str> = text.split([',', '，', ';', '\n']).map(str::trim).collect();
    let numbered = parts.iter().position(|part| names_street(part) && has_digit(part));
    // `St Petersburg, Terminal 2` has no house number; `Via Roma, 5, Milano` has one by itself.
    let before_number = |pair: &[&str]| names_street(pair[0]) && pair[1].starts_with(|c: char| c.is_ascii_digit());
    let street = numbered.or_else(|| parts.windows(2).position(before_number))?;
    let without_numbers = |part: &&str| {
        let words = part.split_whitespace().filter(|word| !has_digit(word));
        Some(words.collect::<Vec<_>>().join(" ")).filter(|rest| !rest.is_empty())
    };
    let later: Vec<String> = parts[street + 1..].iter().filter_map(without_numbers).collect();
    if !later.is_empty() {
        return Some(later.join(", "));
    }
    let words: Vec<&str> = parts[street].split_whitespace().collect();
    let last = words.iter().rposition(|word| has_digit(word) || names_street(word))?;
    Some(words[last + 1..].join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_is_reduced_to_its_town_and_other_places_stay() {
        for (text, town) in [
            ("Anna Weber, Hauptstr. 5, 50667 Köln, Germany", Some("Köln, Germany")),
            ("Ruhrorter Straße 187 47119 Duisburg", Some("Duisburg")),
            ("12 High Street, London SW1A 1AA", Some("London")),
            ("ul. Marszałkowska 1, 00-001 Warszawa", Some("Warszawa")),
            ("Via Roma, 5, Milano", Some("Milano")),
            ("浙江省宁波市鄞州区中山路1号", Some("宁波市")),
            ("Lindenweg 3", Some("—")),
            ("St Petersburg, Terminal 2", None),
            ("Hamburg (DEHAM)", None),
            ("DE Q9Q", None),
            ("Braunschweig", None),
        ] {
            assert_eq!(town_of_address(text).as_deref(), town, "{text}");
        }
    }
}
