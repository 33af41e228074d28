//! Applies an imported row to the stored details of its product or shipment. Empty cells change nothing.

use super::legs;
use crate::files::field_values;
use crate::files::rows::parsed::ValidRow;
use crate::files::shipments::shipment;
use ledger::Time;
use systems::Payload;
use systems::logistics::records::{Cargo, ShipmentPlanned};
use systems::shared::goods::{LocalText, Place};
use systems::supply_chain::records::ProductDefined;
use workspace::records::compose::PrivateValues;

/// The fields that a row has changed so far, and those that it must leave alone.
pub(in crate::files) struct Changes<'a> {
    pub(in crate::files) changed: Vec<&'static str>,
    protected: &'a [&'a str],
}

impl<'a> Changes<'a> {
    pub(in crate::files) const fn with_protected(protected: &'a [&'a str]) -> Self {
        Self {
            changed: Vec::new(),
            protected,
        }
    }
}

/// Writes the row's values, except the `protected` fields, into `amendment`, which holds the stored ones. Returns the
/// fields that changed.
pub(in crate::files) fn apply(row: &ValidRow, amendment: &mut Payload, protected: &[&str]) -> Vec<&'static str> {
    let mut changes = Changes::with_protected(protected);
    match (&row.payload, amendment) {
        (Payload::ProductDefined(new), Payload::ProductAmended(old)) => {
            merge_product(new, &mut old.details, &mut changes)
        }
        (Payload::ShipmentPlanned(new), Payload::ShipmentAmended(old)) => {
            let lacks_mode = row.warnings.iter().any(|doubt| doubt.field == "mode");
            legs::merge_legs(&new.legs, &mut old.details.legs, lacks_mode, &mut changes);
            merge_shipment(new, &mut old.details, &mut changes);
            // With several containers, the private fields may be those of the first line alone.
            if let (None, None, Some(cargo)) = (&new.cargo, &new.more_containers, &mut old.details.cargo) {
                merge_goods_and_weight(&row.private, cargo, &mut changes);
            }
        }
        _ => {}
    }
    changes.changed
}

pub(in crate::files) fn update_field<T: Clone + PartialEq>(
    field: &'static str,
    new: &T,
    old: &mut T,
    changes: &mut Changes<'_>,
) {
    if new != old && !changes.protected.contains(&field) {
        old.clone_from(new);
        if !changes.changed.contains(&field) {
            changes.changed.push(field);
        }
    }
}

pub(in crate::files) fn set_if_present<T: Clone + PartialEq>(
    field: &'static str,
    new: Option<&T>,
    old: &mut Option<T>,
    changes: &mut Changes<'_>,
) {
    if let Some(new) = new {
        update_field(field, &Some(new.clone()), old, changes);
    }
}

/// Whether two times mean the same at a place: a day may be stored as its start or its end.
pub(in crate::files) fn same_time(a: Option<Time>, b: Option<Time>, place: Option<&Place>) -> bool {
    let shown = |time: Option<Time>| field_values::time_value(time?, place);
    a == b || shown(a) == shown(b)
}

/// Merges a localised text, preserving other languages. A text already stored under another language is not a change.
fn merge_text(fields: [&'static str; 3], new: &LocalText, old: &mut LocalText, changes: &mut Changes<'_>) {
    let stored = old.clone();
    let texts = [(&new.en, &mut old.en), (&new.zh, &mut old.zh), (&new.de, &mut old.de)];
    for (field, (new, old)) in fields.into_iter().zip(texts) {
        let new = new.as_ref().filter(|new| stored.texts().all(|text| text != *new));
        set_if_present(field, new, old, changes);
    }
}

fn merge_product(new: &ProductDefined, old: &mut ProductDefined, changes: &mut Changes<'_>) {
    merge_text(["name.en", "name.zh", "name.de"], &new.name, &mut old.name, changes);
    if let Some(description) = &new.description {
        merge_text(
            ["description"; 3],
            description,
            old.description.get_or_insert_default(),
            changes,
        );
        old.description
            .take_if(|description| *description == LocalText::default());
    }
    // A GTIN is the same with or without leading zeros.
    let padded = |product: &ProductDefined| product.gtin.as_ref().map(|code| format!("{code:0>14}"));
    if padded(new) != padded(old) {
        set_if_present("gtin", new.gtin.as_ref(), &mut old.gtin, changes);
    }
    update_field("unit", &new.unit, &mut old.unit, changes);
    set_if_present("net_kg", new.net_grams.as_ref(), &mut old.net_grams, changes);
    // A product that is counted by weight has no weight per unit.
    if old.unit.grams().is_some() {
        old.net_grams = None;
    }
    // The stored tariff number belongs to the old HS code.
    if new.hs.is_some() && new.hs != old.hs {
        update_field("hs", &None, &mut old.tariff, changes);
    }
    set_if_present("hs", new.hs.as_ref(), &mut old.hs, changes);
    set_if_present("hs", new.tariff.as_ref(), &mut old.tariff, changes);
}

/// A row with goods or a weight but no packages has no cargo of its own, yet still updates the stored cargo.
fn merge_goods_and_weight(private: &PrivateValues, cargo: &mut Cargo, changes: &mut Changes<'_>) {
    if let Some(goods) = private.get("goods").and_then(|goods| goods.as_str()) {
        update_field("goods", &goods.to_owned(), &mut cargo.description, changes);
    }
    let grams = shipment::gross_grams(private);
    set_if_present("weight", grams.as_ref(), &mut cargo.gross_grams, changes);
}

fn merge_shipment(new: &ShipmentPlanned, old: &mut ShipmentPlanned, changes: &mut Changes<'_>) {
    update_field("consignor", &new.consignor, &mut old.consignor, changes);
    update_field("consignee", &new.consignee, &mut old.consignee, changes);
    let destination = new.legs.last().map(|leg| &leg.to);
    if !same_time(new.due, old.due, destination) {
        set_if_present("due", new.due.as_ref(), &mut old.due, changes);
    }
    // A shipment without an ETA is expected on its agreed date.
    if !same_time(new.eta, old.eta.or(old.due), destination) {
        set_if_present("eta", new.eta.as_ref(), &mut old.eta, changes);
    }
    // A row that names a container states the whole list, so it may also remove the further ones.
    if new.container.is_some() {
        update_field("container", &new.more_containers, &mut old.more_containers, changes);
    }
    for (field, new, old) in [
        ("container", &new.container, &mut old.container),
        ("tracking", &new.tracking, &mut old.tracking),
        ("bill_of_lading", &new.bill_of_lading, &mut old.bill_of_lading),
        ("reference", &new.reference, &mut old.reference),
        ("carrier", &new.carrier, &mut old.carrier),
        ("conveyance", &new.conveyance, &mut old.conveyance),
    ] {
        set_if_present(field, new.as_ref(), old, changes);
    }
    match (&new.cargo, &mut old.cargo) {
        (Some(new), Some(old)) => {
            update_field("goods", &new.description, &mut old.description, changes);
            update_field("packages", &new.packages, &mut old.packages, changes);
            set_if_present("weight", new.gross_grams.as_ref(), &mut old.gross_grams, changes);
        }
        (new, old) => set_if_present("packages", new.as_ref(), old, changes),
    }
}
