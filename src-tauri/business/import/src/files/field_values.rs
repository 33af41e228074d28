//! Converts a payload to values keyed by import field name, for display and comparison.

use chrono::{DateTime, NaiveDateTime, NaiveTime, TimeDelta};
use formats::cell_value::{self, ImportValue};
use formats::fields::{CellType, SheetKind};
use formats::values::Decimal;
use formats::vocabulary::GRAM;
use formats::zones;
use ledger::{Subject, Time};
use serde::Serialize;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Leg, ShipmentPlanned};
use systems::parties::records::{ContactPerson, IdentifierScheme, Profile};
use systems::shared::goods::{EventTime, LocalText, PartyRef, Place};
use systems::supply_chain::records::ProductDefined;
use trade::shipments::types::{Dimensions, UsualPacking};
use workspace::records::compose::PrivateValues;

/// Field → value.
pub type FieldValues = BTreeMap<String, ImportValue>;
pub type FieldEntries = Vec<(&'static str, Option<ImportValue>)>;

/// The details of a product, shipment or partner. Firms have no name and country yet.
pub fn public_values(payload: &Payload) -> FieldValues {
    let entries = payload
        .product()
        .map(product_entries)
        .or_else(|| plan_of(payload).map(shipment_entries))
        .or_else(|| payload.partner().map(|partner| profile_entries(&partner.profile)));
    collect(entries.unwrap_or_default())
}

/// The entries that have a value.
pub fn collect(entries: FieldEntries) -> FieldValues {
    entries
        .into_iter()
        .filter_map(|(field, value)| Some((field.to_owned(), value?)))
        .collect()
}

/// The private fields of a shipment or product.
pub fn private_values(fields: &PrivateValues) -> FieldValues {
    let value = |name: &str, text: &str| {
        let field = SheetKind::Shipments.public_field(name);
        let of_product = SheetKind::Products.public_field(name).filter(|field| field.private);
        Some(match field.or(of_product)?.cell_type {
            CellType::Text | CellType::Code => ImportValue::Text(text.to_owned()),
            CellType::Number | CellType::Money => ImportValue::Number(text.to_owned()),
            CellType::Mass => ImportValue::Mass(text.to_owned()),
            CellType::Date => time_value(text.parse().ok()?, None)?,
        })
    };
    let fields = fields.iter().filter(|(_, text)| text.as_str() != Some(""));
    fields
        .filter_map(|(name, text)| Some((name.clone(), value(name, text.as_str()?)?)))
        .collect()
}

fn text_value(text: Option<&String>) -> Option<ImportValue> {
    text.cloned().map(ImportValue::Text)
}

fn joined_value<'a>(texts: impl Iterator<Item = &'a str>, separator: &str) -> Option<ImportValue> {
    let texts: Vec<&str> = texts.collect();
    (!texts.is_empty()).then(|| ImportValue::Text(texts.join(separator)))
}

/// Grams as kilograms.
pub fn mass_value(grams: Option<i64>) -> Option<ImportValue> {
    Some(ImportValue::Mass(
        Decimal::kilograms_from_micrograms(i128::from(grams?) * GRAM)?.to_text(),
    ))
}

/// A time in the local zone of its place. Midnight UTC and the last moment of a local day mean the whole day.
pub(super) fn time_value(time: Time, place: Option<&Place>) -> Option<ImportValue> {
    let utc = DateTime::from_timestamp_millis(time.millis())?.naive_utc();
    if utc.time() == NaiveTime::MIN {
        return Some(ImportValue::Day(utc.date().to_string()));
    }
    let offset_at = |local: NaiveDateTime| local - zones::to_utc(local, place).0;
    // The offset depends on the local time, so a first estimate of that is refined once.
    let offset = offset_at(utc + offset_at(utc));
    let local = utc + offset;
    if local.time() == NaiveTime::MIN - TimeDelta::milliseconds(1) {
        return Some(ImportValue::Day(local.date().to_string()));
    }
    let zone = zones::offset_text(offset);
    Some(ImportValue::Time(EventTime { time, zone }))
}

fn party_value(who: &PartyRef) -> Option<ImportValue> {
    let subject = match who {
        PartyRef::Party(party) => Subject::party(party).to_string(),
        PartyRef::Partner(partner) => partner.to_string(),
    };
    Some(ImportValue::Firm {
        subject,
        name: LocalText::default(),
        country: String::new(),
    })
}

fn mode_value(legs: &[Leg]) -> Option<ImportValue> {
    let first = legs.first()?.mode;
    Some(if legs.iter().all(|leg| leg.mode == first) {
        ImportValue::Mode(first)
    } else {
        ImportValue::Modes(legs.iter().map(|leg| leg.mode).collect())
    })
}

/// The field of each scheme of identifiers.
pub(super) const IDENTIFIER_FIELDS: [(&str, IdentifierScheme); 6] = [
    ("vat", IdentifierScheme::EuVat),
    ("eori", IdentifierScheme::Eori),
    ("uscc", IdentifierScheme::Uscc),
    ("cn_customs", IdentifierScheme::CnCustoms),
    ("lei", IdentifierScheme::Lei),
    ("gln", IdentifierScheme::Gln),
];

/// The details of a firm. Several contact persons share the cells, each at the same position between semicolons.
pub fn profile_entries(profile: &Profile) -> FieldEntries {
    let contacts = |part: fn(&ContactPerson) -> Option<&String>| {
        let parts = || profile.contacts.iter().flatten().map(part);
        parts().flatten().next()?;
        joined_value(parts().map(|text| text.map_or("", String::as_str)), "; ")
    };
    let mut entries = vec![
        ("name.en", text_value(profile.name.en.as_ref())),
        ("name.zh", text_value(profile.name.zh.as_ref())),
        ("name.de", text_value(profile.name.de.as_ref())),
        ("role", Some(ImportValue::Roles(profile.roles.clone()))),
        (
            "country",
            text_value(Some(&profile.country).filter(|country| !country.is_empty())),
        ),
        ("address", text_value(profile.address.as_ref())),
        ("contact", contacts(stated_name)),
        ("position", contacts(|person| person.position.as_ref())),
        ("email", contacts(|person| person.email.as_ref())),
        ("phone", contacts(|person| person.phone.as_ref())),
    ];
    for (field, scheme) in IDENTIFIER_FIELDS {
        let found = profile.identifiers.iter().find(|id| id.scheme == scheme);
        entries.push((field, text_value(found.map(|id| &id.value))));
    }
    entries
}

/// The carton of a product.
pub fn carton_entries(usual: &UsualPacking) -> FieldEntries {
    vec![
        ("per_carton", Some(cell_value::quantity_value(&usual.per_carton))),
        ("net_each", mass_value(usual.net_grams)),
        ("gross_each", mass_value(usual.gross_grams)),
        ("size", usual.size.map(size_text).map(ImportValue::Text)),
    ]
}

fn product_entries(product: &ProductDefined) -> FieldEntries {
    let descriptions = product
        .description
        .iter()
        .flat_map(|text| [&text.en, &text.zh, &text.de]);
    vec![
        ("number", text_value(Some(&product.number))),
        ("name.en", text_value(product.name.en.as_ref())),
        ("name.zh", text_value(product.name.zh.as_ref())),
        ("name.de", text_value(product.name.de.as_ref())),
        (
            "description",
            joined_value(descriptions.flatten().map(String::as_str), " / "),
        ),
        ("gtin", text_value(product.gtin.as_ref())),
        ("unit", Some(ImportValue::Unit(product.unit))),
        ("net_kg", mass_value(product.net_grams)),
        ("hs", text_value(product.tariff.as_ref().or(product.hs.as_ref()))),
    ]
}

fn shipment_entries(plan: &ShipmentPlanned) -> FieldEntries {
    let first = plan.legs.first();
    let cargo = plan.cargo.as_ref();
    let from = first.map(|leg| &leg.from);
    let to = plan.legs.last().map(|leg| &leg.to);
    vec![
        ("number", text_value(Some(&plan.number))),
        ("consignor", party_value(&plan.consignor)),
        ("consignee", party_value(&plan.consignee)),
        ("from", from.cloned().map(ImportValue::Place)),
        ("to", to.cloned().map(ImportValue::Place)),
        (
            "via",
            joined_value(intermediate_stops(&plan.legs).map(|stop| stop.name.as_str()), ", "),
        ),
        ("mode", mode_value(&plan.legs)),
        ("departs", first.and_then(|leg| time_value(leg.departs?, from))),
        ("due", plan.due.and_then(|due| time_value(due, to))),
        ("eta", plan.eta.and_then(|eta| time_value(eta, to))),
        ("container", joined_value(plan.containers().map(String::as_str), ", ")),
        ("tracking", text_value(plan.tracking.as_ref())),
        ("bill_of_lading", text_value(plan.bill_of_lading.as_ref())),
        ("reference", text_value(plan.reference.as_ref())),
        ("carrier", text_value(plan.carrier.as_ref())),
        ("conveyance", text_value(plan.conveyance.as_ref())),
        ("goods", text_value(cargo.map(|cargo| &cargo.description))),
        (
            "packages",
            cargo.map(|cargo| ImportValue::Number(cargo.packages.to_string())),
        ),
        ("weight", mass_value(cargo.and_then(|cargo| cargo.gross_grams))),
    ]
}

/// A contact's real name. The rules demand a name, so a contact without one has its email or phone number there.
fn stated_name(person: &ContactPerson) -> Option<&String> {
    let name = Some(&person.name);
    let is_placeholder = person.email.as_ref() == name || person.phone.as_ref() == name;
    if is_placeholder { None } else { name }
}

pub(super) fn size_text(size: Dimensions) -> String {
    format!("{} × {} × {} mm", size.length_mm, size.width_mm, size.height_mm)
}

/// Compares by code if both have one, since towns share names.
pub(super) fn same_place(a: &Place, b: &Place) -> bool {
    match (&a.locode, &b.locode) {
        (Some(a), Some(b)) => a == b,
        _ => a.name == b.name && (a.country.is_none() || b.country.is_none() || a.country == b.country),
    }
}

/// The places between origin and destination.
pub(super) fn intermediate_stops(legs: &[Leg]) -> impl Iterator<Item = &Place> {
    legs.iter().skip(1).map(|leg| &leg.from)
}

pub(super) fn code_of(value: &impl Serialize) -> String {
    serde_json::json!(value).as_str().unwrap_or_default().to_owned()
}
