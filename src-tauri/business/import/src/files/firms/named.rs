//! Turns a shipment's firms into partners, each with the country given in the file, or else that of its place or
//! its legal form.

use super::matching::derived_number;
use crate::files::rows::likeness::is_company;
use crate::files::rows::parsed::FirmClues;
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::Importer;
use formats::countries;
use formats::spelling;
use formats::vocabulary::countries_of_legal_form;
use membership::parties::new_partner::{MAX_NAME_CHARS, new_partner};
use std::collections::HashMap;
use std::sync::OnceLock;
use systems::SubjectType;
use systems::parties::records::{PartnerNamed, Role};
use systems::shared::goods::PartyRef;

/// A new partner has no country.
pub(in crate::files) const COUNTRY_NEEDED: &str = "import.country-needed";

/// The fields of one end of a shipment.
pub(in crate::files) struct ShipmentSide {
    /// The field of the firm's name.
    pub(in crate::files) name_field: &'static str,
    /// The field of the firm's country.
    pub(in crate::files) country_field: &'static str,
    place_field: &'static str,
    address_field: &'static str,
    role: Role,
}

/// Consignor and consignee.
pub(in crate::files) const SHIPMENT_SIDES: [ShipmentSide; 2] = [
    ShipmentSide {
        name_field: "consignor",
        country_field: "consignor_country",
        place_field: "from",
        address_field: "from_address",
        role: Role::Exporter,
    },
    ShipmentSide {
        name_field: "consignee",
        country_field: "consignee_country",
        place_field: "to",
        address_field: "to_address",
        role: Role::Buyer,
    },
];

/// The firms of a file with their countries, by [`normalised_name`].
pub(in crate::files) type PartnerCountries = HashMap<String, MentionedPartner>;

/// A name that appears in a file.
#[derive(Default)]
pub(in crate::files) struct MentionedPartner {
    /// As its first row spells it.
    name: String,
    /// The countries that have its legal form, the likeliest first.
    legal_homes: Vec<&'static str>,
    /// The partner of this name, in the role and country of any row.
    partner: OnceLock<Box<PartnerNamed>>,
    /// The countries that rows state for it, in their order. Each is another firm.
    stated: Vec<String>,
    /// The country that its first place suggests.
    suggested: Option<String>,
    /// The spelling key of its first pickup or delivery address.
    address: Option<String>,
}

/// Normalises a name so that its spelling variants are equal.
fn normalised_name(name: &str) -> String {
    let key = spelling::spelling_key(name);
    if key.is_empty() { name.to_owned() } else { key }
}

/// The country of a firm's place, unless its legal form does not exist there; then the likeliest of `countries`.
/// Goods for a Dutch B.V. often leave the train in Germany, which has no such legal form.
fn home_country(countries: &[&str], of_place: String) -> String {
    match countries.first() {
        Some(likeliest) if !countries.contains(&of_place.as_str()) => (*likeliest).to_owned(),
        _ => of_place,
    }
}

impl RowParser<'_> {
    /// Collects this row's countries of firms, so that other rows can use them.
    pub(in crate::files) fn collect_countries(&self, known: &mut PartnerCountries) {
        for side in &SHIPMENT_SIDES {
            let Some(name) = self.text(side.name_field) else {
                continue;
            };
            let mentioned = known.entry(normalised_name(&name)).or_insert_with(|| MentionedPartner {
                legal_homes: countries_of_legal_form(&name),
                name,
                ..MentionedPartner::default()
            });
            let stated = self
                .stated_country(side)
                .filter(|country| !mentioned.stated.contains(country));
            mentioned.stated.extend(stated);
            if mentioned.suggested.is_none() {
                let of_place = self.country_at(side.place_field);
                mentioned.suggested = of_place.map(|country| home_country(&mentioned.legal_homes, country));
            }
            if mentioned.address.is_none() {
                mentioned.address = self.address_key(side);
            }
        }
    }

    fn stated_country(&self, side: &ShipmentSide) -> Option<String> {
        countries::parse_exact(&self.text(side.country_field)?)
    }

    fn address_key(&self, side: &ShipmentSide) -> Option<String> {
        // A place with a number in it is an address.
        let numbered_place = || {
            self.given_text(side.place_field)
                .filter(|place| place.contains(char::is_numeric))
        };
        let address = self.given_text(side.address_field).or_else(numbered_place)?;
        Some(spelling::spelling_key(&address))
    }

    /// The country of this row's firm: as the row states it, else as other rows do, else as its first place suggests.
    /// A place in another country does not make it a second firm, since firms use foreign ports.
    fn country_of(&self, side: &ShipmentSide, mentioned: &MentionedPartner) -> (Option<String>, FirmClues) {
        let stated = self.stated_country(side);
        let suggested = self
            .country_at(side.place_field)
            .map(|country| home_country(&mentioned.legal_homes, country));
        let country = (stated.as_ref())
            .or(suggested.as_ref().filter(|country| mentioned.stated.contains(country)))
            .or(mentioned.stated.first())
            .or(mentioned.suggested.as_ref())
            .cloned();
        // The row's place suggests a country that is neither the chosen one nor that of the firm's first place.
        let is_elsewhere = suggested.is_some() && suggested != country && suggested != mentioned.suggested;
        let is_namesake = mentioned
            .stated
            .first()
            .is_some_and(|first| Some(first) != country.as_ref());
        let address = self.address_key(side);
        // A company may have several sites, but a person at another address may be somebody else.
        let has_other_address = address.is_some() && address != mentioned.address && !is_company(&mentioned.name);
        // A namesake is a firm of its own already, so its address raises no doubt. A row without a country is doubtful
        // if its place is elsewhere, or if the file has this name in several countries.
        let clues = FirmClues {
            is_stated_in_row: stated.is_some(),
            is_stated_in_file: !mentioned.stated.is_empty(),
            is_namesake,
            is_doubtful: (has_other_address && !is_namesake)
                || (stated.is_none() && (is_elsewhere || mentioned.stated.len() > 1)),
        };
        (country, clues)
    }

    fn country_at(&self, field: &str) -> Option<String> {
        let (place, _) = self
            .conventions
            .place(&self.text(field)?, self.conventions.locode_fields.contains(field));
        place.country
    }

    /// The partner of the firm's name.
    pub(in crate::files) fn parse_partner(
        &mut self,
        side: &ShipmentSide,
        known: &PartnerCountries,
        importer: &Importer,
    ) -> Option<(PartyRef, (PartnerNamed, FirmClues))> {
        let name = self.text(side.name_field)?;
        if name.chars().count() > MAX_NAME_CHARS {
            self.warn(side.name_field, &name, "import.cut-short");
        }
        if let Some(text) = self
            .text(side.country_field)
            .filter(|text| countries::parse_exact(text).is_none())
        {
            self.add_error(side.country_field, &text, "import.country-unknown");
        }
        let mentioned = known.get(&normalised_name(&name))?;
        let (country, clues) = self.country_of(side, mentioned);
        // A missing place is already reported as an error.
        if country.is_none() && self.text(side.place_field).is_some() {
            self.warn(side.country_field, &name, COUNTRY_NEEDED);
        }
        let named = || Box::new(new_partner(&mentioned.name, side.role, String::new()));
        let mut partner = PartnerNamed::clone(mentioned.partner.get_or_init(named));
        partner.profile.roles = vec![side.role];
        partner.profile.country = country.unwrap_or_default();
        let number = derived_number(&partner, clues.is_namesake.into());
        let Ok(subject) = SubjectType::Partner.subject(&importer.party, &number) else {
            self.add_error(side.name_field, &name, "shared.subject-long");
            return None;
        };
        Some((PartyRef::Partner(subject), (partner, clues)))
    }
}
