//! Judges whether two firms or people of one name are the same, by what else is known of them.

use super::parser::RowParser;
use crate::files::field_values::IDENTIFIER_FIELDS;
use formats::countries;
use formats::spelling::{spelling_key, tokenize};
use formats::vocabulary::countries_of_legal_form;
use std::collections::{BTreeMap, BTreeSet};
use systems::parties::records::Profile;

/// Legal forms that belong to no one country.
const COMPANY_WORDS: [&str; 9] = ["co", "corp", "inc", "limited", "llc", "ltd", "plc", "sarl", "srl"];

/// Whether a name has a legal form. A company has many mailboxes and delivery addresses, a person usually one.
pub(in crate::files) fn is_company(name: &str) -> bool {
    name.contains("公司")
        || !countries_of_legal_form(name).is_empty()
        || tokenize(name).iter().any(|word| COMPANY_WORDS.contains(&word.as_str()))
}

/// Whether two texts may be spellings of one address: two thirds of the shorter one's pairs of letters are in the other.
fn is_similar(a: &str, b: &str) -> bool {
    let letter_pairs = |text: &str| text.chars().zip(text.chars().skip(1)).collect::<BTreeSet<_>>();
    let a = letter_pairs(a);
    let b = letter_pairs(b);
    a.intersection(&b).count() * 3 >= a.len().min(b.len()) * 2
}

/// How alike two namesakes are, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::files) enum Likeness {
    /// The country or an identifier differs.
    Other,
    /// The town or the e-mail address differs.
    Unlikely,
    /// Most of the address differs. In a list of partners without numbers, that is a move.
    Elsewhere,
    /// The address is written differently.
    Doubtful,
    /// Nothing but the name can be compared.
    Possible,
    /// The country agrees.
    Likely,
    /// An identifier, the address or the e-mail address agrees.
    Same,
}

/// What is known of a firm beside its name: by field, the spelling keys of all values that it has had.
#[derive(Default)]
pub(in crate::files) struct Particulars {
    by_field: BTreeMap<&'static str, BTreeSet<String>>,
}

impl Particulars {
    /// The particulars that a row of a partner sheet states.
    pub(in crate::files) fn of_row(row: &RowParser<'_>, name: &str) -> Self {
        let mut all = Self::default();
        let identifiers = IDENTIFIER_FIELDS.map(|(field, _)| field);
        for field in identifiers.into_iter().chain(["address", "postcode", "city"]) {
            all.add(field, row.given_text(field).as_deref());
        }
        let country = row.given_text("country").and_then(|text| countries::parse_cell(&text));
        all.add("country", country.as_deref());
        if let Some(email) = row.given_text("email") {
            all.add_email(name, row.given_text("contact").as_deref().unwrap_or(name), &email);
        }
        all
    }

    pub(in crate::files) fn add_profile(&mut self, profile: &Profile) {
        self.add("country", Some(&profile.country));
        self.add_address(profile.address.as_deref().unwrap_or_default());
        for (field, scheme) in IDENTIFIER_FIELDS {
            for identifier in profile.identifiers.iter().filter(|id| id.scheme == scheme) {
                self.add(field, Some(&identifier.value));
            }
        }
        for person in profile.contacts.iter().flatten() {
            let Some(email) = &person.email else { continue };
            for name in profile.name.texts() {
                self.add_email(name, &person.name, email);
            }
        }
    }

    pub(in crate::files) fn add_address(&mut self, address: &str) {
        self.add("address", Some(address));
        // Any word with four to six digits is taken for a postcode.
        for word in address.split([' ', ',']) {
            let digits: String = word.chars().filter(char::is_ascii_digit).collect();
            if (4..=6).contains(&digits.len()) {
                self.add("postcode", Some(&digits));
            }
        }
    }

    /// Adds the partner's own e-mail address, but not an employee's. A company has many mailboxes, so only its domain
    /// counts.
    fn add_email(&mut self, name: &str, contact: &str, email: &str) {
        // The address is the partner's own if its contact has no name of its own, or has the partner's.
        if contact == email || spelling_key(contact) == spelling_key(name) {
            match email.rsplit_once('@').filter(|_| is_company(name)) {
                Some((_, domain)) => self.add("domain", Some(domain)),
                None => self.add("email", Some(email)),
            }
        }
    }

    fn add(&mut self, field: &'static str, value: Option<&str>) {
        if let Some(key) = value.map(spelling_key).filter(|key| !key.is_empty()) {
            self.by_field.entry(field).or_default().insert(key);
        }
    }

    pub(in crate::files) fn append(&mut self, other: Self) {
        for (field, values) in other.by_field {
            self.by_field.entry(field).or_default().extend(values);
        }
    }

    pub(in crate::files) fn has_country(&self, country: &str) -> bool {
        self.by_field
            .get("country")
            .is_some_and(|all| all.contains(&spelling_key(country)))
    }

    /// The first of the `findings` that applies decides. A field counts only if both sides state it.
    pub(in crate::files) fn likeness(&self, other: &Self) -> Likeness {
        let shares = |field: &str| Some(!self.by_field.get(field)?.is_disjoint(other.by_field.get(field)?));
        let agrees = |fields: &[&str]| fields.iter().any(|field| shares(field) == Some(true));
        let differs = |fields: &[&str]| fields.iter().any(|field| shares(field) == Some(false));
        let identifiers = IDENTIFIER_FIELDS.map(|(field, _)| field);
        let has_similar_address = || {
            let (Some(addresses), Some(other_addresses)) =
                (self.by_field.get("address"), other.by_field.get("address"))
            else {
                return false;
            };
            addresses
                .iter()
                .any(|a| other_addresses.iter().any(|b| is_similar(a, b)))
        };
        let findings = [
            (agrees(&identifiers), Likeness::Same),
            (differs(&identifiers) || differs(&["country"]), Likeness::Other),
            (agrees(&["email"]), Likeness::Same),
            (differs(&["postcode", "city"]), Likeness::Unlikely),
            (agrees(&["address"]), Likeness::Same),
            (differs(&["email", "domain"]), Likeness::Unlikely),
            (differs(&["address"]) && !has_similar_address(), Likeness::Elsewhere),
            (differs(&["address"]), Likeness::Doubtful),
            (agrees(&["country"]), Likeness::Likely),
        ];
        let first = findings.into_iter().find(|(applies, _)| *applies);
        first.map_or(Likeness::Possible, |(_, likeness)| likeness)
    }
}
