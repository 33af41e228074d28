//! Converts a payload to values keyed by import field name, for display and comparison.

use super::fields::{CellType, SheetKind};
use super::values::Decimal;
use super::vocabulary::GRAM;
use super::{legs, zones};
use crate::api::ImportValue;
use crate::records::compose::PrivateValues;
use chrono::{DateTime, NaiveDateTime, NaiveTime, TimeDelta};
use ledger::{Subject, Time};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Leg, ShipmentPlanned};
use systems::shared::goods::{EventTime, LocalText, PartyRef, Place};
use systems::supply_chain::records::ProductDefined;

/// Field → value.
pub(super) type FieldValues = BTreeMap<String, ImportValue>;
type FieldEntries = Vec<(&'static str, Option<ImportValue>)>;

/// The details of a product or shipment. Firms have no name and country yet.
pub(super) fn public_values(payload: &Payload) -> FieldValues {
    let entries = payload
        .product()
        .map(product_entries)
        .or_else(|| plan_of(payload).map(shipment_entries));
    let entries = entries.into_iter().flatten();
    entries
        .filter_map(|(field, value)| Some((field.to_owned(), value?)))
        .collect()
}

/// The private fields of a shipment.
pub(super) fn private_values(fields: &PrivateValues) -> FieldValues {
    let value = |name: &str, text: &str| {
        Some(match SheetKind::Shipments.public_field(name)?.cell_type {
            CellType::Text | CellType::Code => ImportValue::Text(text.to_owned()),
            CellType::Number => ImportValue::Number(text.to_owned()),
            CellType::Mass => ImportValue::Mass(text.to_owned()),
            CellType::Date => time_value(text.parse().ok()?, None)?,
        })
    };
    let fields = fields.iter();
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

fn mass_value(grams: Option<i64>) -> Option<ImportValue> {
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
    let offset = offset_at(utc + offset_at(utc));
    let local = utc + offset;
    if local.time() == NaiveTime::MIN - TimeDelta::milliseconds(1) {
        return Some(ImportValue::Day(local.date().to_string()));
    }
    let minutes = offset.num_minutes();
    let sign = if minutes < 0 { '-' } else { '+' };
    let zone = format!("{sign}{:02}:{:02}", minutes.abs() / 60, minutes.abs() % 60);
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
    Some(match legs.iter().all(|leg| leg.mode == first) {
        true => ImportValue::Mode(first),
        false => ImportValue::Modes(legs.iter().map(|leg| leg.mode).collect()),
    })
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
    let (first, cargo) = (plan.legs.first(), plan.cargo.as_ref());
    let (from, to) = (first.map(|leg| &leg.from), plan.legs.last().map(|leg| &leg.to));
    vec![
        ("number", text_value(Some(&plan.number))),
        ("consignor", party_value(&plan.consignor)),
        ("consignee", party_value(&plan.consignee)),
        ("from", from.cloned().map(ImportValue::Place)),
        ("to", to.cloned().map(ImportValue::Place)),
        (
            "via",
            joined_value(
                legs::intermediate_stops(&plan.legs).map(|stop| stop.name.as_str()),
                ", ",
            ),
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
