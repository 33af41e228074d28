//! Proposes the exporter's street, city and postcode from the address in our profile, which is one text. An EU import
//! declaration needs them apart. What is ambiguous is left for the user to enter.

use formats::gazetteer::trade_places_named;
use std::collections::BTreeSet;

const CHINESE_POSTCODE_DIGITS: usize = 6;

fn only(mut found: BTreeSet<String>) -> Option<String> {
    if found.len() == 1 { found.pop_first() } else { None }
}

/// The city in Latin letters, if exactly one part of the address is a known place of the country.
fn city(address: &str, country: &str) -> Option<String> {
    let parts = address.split([',', '，', '\n', '省', '市']);
    let names = parts.map(|part| part.trim_matches(|c: char| !c.is_alphabetic()));
    let places = names
        .flat_map(trade_places_named)
        .filter(|place| place.country() == country);
    only(places.map(|place| place.to_place().name).collect())
}

fn postcode(address: &str) -> Option<String> {
    let numbers = address.split(|c: char| !c.is_ascii_digit());
    let postcodes = numbers.filter(|number| number.len() == CHINESE_POSTCODE_DIGITS);
    only(postcodes.map(str::to_owned).collect())
}

/// Postcode and city by the entered address or, if that is only a street, by the profile's. Empty where unknown.
pub(super) fn locality(entered: &str, profile: &str, country: &str) -> [String; 2] {
    let is_street = city(entered, country).is_none() && postcode(entered).is_none();
    let address = if is_street { profile } else { entered };
    [postcode(address), city(address, country)].map(Option::unwrap_or_default)
}

/// The address without the parts that hold nothing but its postcode and city.
pub(super) fn street(address: &str, country: &str) -> String {
    let known = locality(address, address, country);
    let is_known = |word: &str| known.iter().any(|text| text.eq_ignore_ascii_case(word));
    let parts = address.split([',', '\n']).map(str::trim);
    Vec::from_iter(parts.filter(|part| !part.split_whitespace().all(is_known))).join(", ")
}

#[cfg(test)]
mod tests {
    use super::{city, locality, postcode, street};

    #[test]
    fn city_and_postcode_are_stated_once() {
        let profile = "8 Shenzhen Road, Shenzhen 518129";
        assert_eq!(street(profile, "CN"), "8 Shenzhen Road");
        assert_eq!(locality("9 Keji Road", profile, "CN"), ["518129", "Shenzhen"]);
        assert_eq!(locality("1 Port Road, Ningbo", profile, "CN"), ["", "Ningbo"]);
    }

    #[test]
    fn only_what_is_unambiguous_is_proposed() {
        for (address, town, code) in [
            ("8 Shanghai Road, 518057 Shenzhen", Some("Shenzhen"), Some("518057")),
            ("广东省深圳市南山区科技路8号", Some("Shenzhen"), None),
            ("Room 1201, Ningbo, Shanghai", None, None),
        ] {
            assert_eq!(city(address, "CN").as_deref(), town);
            assert_eq!(postcode(address).as_deref(), code);
        }
    }
}
