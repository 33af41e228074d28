//! Divides an address among the columns that a template has, so that no part of it is lost. A template is a carrier's
//! upload sheet. Without a column of their own, the house number, further lines and company go into the street.

use super::types::{BookingField, BookingTemplate};
use trade::consumers::types::Consumer;

/// Words after a house number that belong to it.
const NUMBER_SUFFIXES: [&str; 4] = ["bis", "ter", "-", "/"];
const ORDINAL_ENDINGS: [&str; 6] = [".", "st", "nd", "rd", "th", "er"];

pub(super) struct Address {
    pub(super) name: String,
    pub(super) street: String,
    pub(super) house_number: String,
    pub(super) extra: String,
}

fn is_number(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit())
}

fn is_part_of_number(word: &str) -> bool {
    is_number(word) || word.chars().count() == 1 || NUMBER_SUFFIXES.contains(&word)
}

/// Street and house number, if the line has only one number, at its start or end. An ordinal belongs to the street.
fn split_house_number(line: &str) -> Option<(String, String)> {
    let spaced = line.replace('.', ". ").replace(',', " ");
    let words = Vec::from_iter(spaced.split_whitespace());
    let is_cardinal = |word: &&str| is_number(word) && !ORDINAL_ENDINGS.iter().any(|ending| word.ends_with(ending));
    let start = words.iter().position(is_cardinal)?;
    let length = words[start..].iter().take_while(|word| is_part_of_number(word)).count();
    let (number, after) = words[start..].split_at(length);
    // In `12 O Connell Street`, the lone letter may belong to the number or to the street.
    let has_lone_letter = number
        .iter()
        .any(|word| word.len() == 1 && word.starts_with(char::is_alphabetic));
    let street = match (&words[..start], after) {
        ([], []) => return None,
        ([], _) if has_lone_letter => return None,
        (street, []) | ([], street) => street,
        _ => return None,
    };
    if street.iter().any(is_cardinal) {
        return None;
    }
    Some((street.join(" "), number.join(" ")))
}

impl Address {
    pub(super) fn new(person: &Consumer, template: &BookingTemplate) -> Self {
        let mut lines = person.street.clone();
        lines.retain(|line| !line.trim().is_empty());
        let mut street = if lines.is_empty() {
            String::new()
        } else {
            lines.remove(0)
        };
        // Buyers often type the house number into the second line.
        let is_number_next = lines
            .first()
            .is_some_and(|line| line.split_whitespace().all(is_part_of_number));
        if is_number_next && !street.contains(char::is_numeric) {
            street = format!("{street} {}", lines.remove(0));
        }
        let mut house_number = String::new();
        if template.has(BookingField::HouseNumber)
            && let Some(parts) = split_house_number(&street)
        {
            (street, house_number) = parts;
        }
        let name = if person.name.is_empty() {
            &person.company
        } else {
            &person.name
        };
        if !template.has(BookingField::Company) && !person.company.is_empty() && person.company != *name {
            lines.push(person.company.clone());
        }
        let extra = lines.join(", ");
        if !template.has(BookingField::StreetExtra) && !extra.is_empty() {
            street = format!("{street}, {extra}");
        }
        Self {
            name: name.clone(),
            street,
            house_number,
            extra,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_house_number_is_split_off_only_where_it_is_certain() {
        for (line, expected) in [
            ("Hauptstr.12 a", Some("Hauptstr.|12 a")),
            ("Straße des 17. Juni 135", Some("Straße des 17. Juni|135")),
            ("12 bis, rue de la Paix", Some("rue de la Paix|12 bis")),
            ("ul. Długa 5/7", Some("ul. Długa|5/7")),
            ("Calle Mayor 5, piso 2", None),
            ("3 Maja 14", None),
            ("12 O Connell Street", None),
            ("5th Avenue", None),
            ("Rose Cottage", None),
        ] {
            let found = split_house_number(line).map(|(street, number)| format!("{street}|{number}"));
            assert_eq!(found.as_deref(), expected, "{line}");
        }
    }
}
