//! Takes a data sheet along with its goods: to a customer, to a lot's new number, or to another ledger of ours.
//!
//! A *unit* is one piece of a lot, known by its serial number. *Restricted* values are those that passports do not
//! show.

use super::editing::clean_rows;
use super::publication;
use super::sheet::{Sheet, Stated, StoredSheet, Values};
use super::template::Template;
use super::types::Attribute;
use super::units::{self, Units};
use super::values::Reader;
use crate::supply_chain::foreign_keys::foreign_key;
use crate::supply_chain::links::product_of;
use base::convert::saturating_u32;
use base::error::Result;
use formats::table::Cell;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::signing::plan::Plan;

/// Marks that the firm has a data sheet, so that a firm without any need not look for one with each shipment.
#[derive(Serialize, Deserialize)]
pub(super) struct SheetsUsed(bool);

impl Details for SheetsUsed {
    const NAME: &'static str = "data_sheets_used";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

pub fn is_used(workspace: &Workspace) -> Result<bool> {
    Ok(details::read::<SheetsUsed>(workspace, &foreign_key(workspace, SheetsUsed::NAME)?)?.is_some())
}

/// The record that sets [`SheetsUsed`], unless it is set.
pub(super) fn note_use(workspace: &Workspace) -> Result<Option<Change>> {
    if is_used(workspace)? {
        return Ok(None);
    }
    details::change(workspace, &foreign_key(workspace, SheetsUsed::NAME)?, &SheetsUsed(true)).map(Some)
}

/// Reads what [`for_customer`] depends on, so that a derivation is repeated when that changes.
pub fn watch(workspace: &Workspace, lot: &Subject) -> Result<()> {
    Sheet::read(workspace, lot).map(drop)
}

/// The sheet of a lot as a customer gets it.
#[derive(Debug, Serialize, Deserialize)]
pub struct DeliveredSheet {
    /// The sender's lot.
    pub lot: Subject,
    #[serde(flatten)]
    stated: Stated,
    /// By serial number, the values in which a unit differs from its lot.
    #[serde(default)]
    units: BTreeMap<String, Values>,
    /// How many units did not fit.
    #[serde(default)]
    omitted_units: u32,
}

/// What a customer is told of a lot.
pub struct Delivery<'a> {
    pub lot: &'a Subject,
    /// Whether it is given the restricted values too.
    pub with_restricted: bool,
    /// The serial numbers of the units that it gets; `None` if it gets the whole lot.
    pub serials: Option<&'a BTreeSet<String>>,
}

/// The sheet that a customer gets with a lot; `None` if we have never saved the product's sheet. `room` is the number
/// of bytes left for units' values: they are deducted from it if they all fit, and otherwise omitted.
pub fn for_customer(
    workspace: &Workspace,
    delivery: &Delivery<'_>,
    room: &mut usize,
) -> Result<Option<DeliveredSheet>> {
    let sheet = Sheet::read(workspace, delivery.lot)?;
    // The supplier's values may name it, so a reseller passes them on only once it has looked at them.
    if !sheet.of_product.is_adopted {
        return Ok(None);
    }
    let is_given = |attribute: &Attribute| attribute.is_public || delivery.with_restricted;
    let mut attributes = sheet.attributes()?;
    attributes.retain(is_given);
    let given = |mut values: Values| {
        values.retain(|key, _| attributes.iter().any(|attribute| attribute.key == *key));
        values
    };
    let values = given(sheet.values(None));
    let delivered = match delivery.serials {
        Some(serials) => units::read_some(workspace, delivery.lot, serials)?,
        None => units::read_all(workspace, delivery.lot, sheet.nearest())?,
    };
    let mut units = BTreeMap::new();
    for (serial, unit) in delivered {
        let mut differing = given(sheet.values(Some(&unit)));
        differing.retain(|key, value| values.get(key) != Some(value));
        if !differing.is_empty() {
            units.insert(serial, differing);
        }
    }
    let mut omitted_units = 0;
    match room.checked_sub(json!(units).to_string().len()) {
        Some(rest) => *room = rest,
        None => omitted_units = saturating_u32(std::mem::take(&mut units).len() as u64),
    }
    Ok(Some(DeliveredSheet {
        lot: delivery.lot.clone(),
        stated: Stated {
            template: sheet.template()?.map(|template| template.id.clone()),
            rows: sheet.added_rows().filter(|row| is_given(row)).cloned().collect(),
            values,
        },
        units,
        omitted_units,
    }))
}

/// Keeps the supplier's values that our own form would accept. An invalid one is dropped, so as not to hold up the
/// goods.
fn checked(attributes: &[&Attribute], values: &Values) -> Values {
    let check = |attribute: &&Attribute| {
        let text = values.get(&attribute.key).filter(|text| !text.is_empty())?;
        let value = Reader::STORED.read(attribute, &Cell::from_text(text)).ok()?;
        Some((attribute.key.clone(), value))
    };
    attributes.iter().filter_map(check).collect()
}

/// Plans the records by which our lot takes the sheet that came with it.
pub fn take(plan: &mut Plan, lot: &Subject, delivered: &DeliveredSheet) -> Result<()> {
    let template = delivered.stated.template.as_deref().map_or(Ok(None), Template::find)?;
    // If any added row is invalid, all are dropped. One without a key would get a random one, which no value names.
    let has_keys = delivered.stated.rows.iter().all(|row| !row.key.is_empty());
    let rows = clean_rows(&delivered.stated.rows)
        .ok()
        .filter(|_| has_keys)
        .unwrap_or_default();
    let attributes = Vec::from_iter(template.into_iter().flat_map(Template::rows).chain(&rows));
    let supplied = Stated {
        template: template.map(|template| template.id.clone()),
        values: checked(&attributes, &delivered.stated.values),
        rows: rows.clone(),
    };
    let workspace = plan.after();
    let known = StoredSheet::read(workspace, lot)?;
    let before = units::read_all(workspace, lot, &known)?;
    let mut after = before.clone();
    // The delivery replaces all that the supplier has said of the units. Our own values stay.
    for unit in after.values_mut() {
        unit.supplied.clear();
    }
    for (serial, values) in &delivered.units {
        after.entry(serial.clone()).or_default().supplied = checked(&attributes, values);
    }
    let mut stored = StoredSheet {
        supplied: supplied.clone(),
        omitted_units: delivered.omitted_units,
        ..known.clone()
    };
    let mut changes = units::changes(workspace, lot, &mut stored, &before, &after)?;
    if changes.is_empty() && stored == known {
        return Ok(());
    }
    changes.push(details::change(workspace, lot, &stored)?);
    // The product keeps the sheet of its last delivery.
    if let Some(product) = product_of(workspace, lot)? {
        let of_product = StoredSheet::read(workspace, &product)?;
        if of_product.supplied != supplied {
            let updated = StoredSheet { supplied, ..of_product };
            changes.push(details::change(workspace, &product, &updated)?);
        }
    }
    plan.add(changes)?;
    plan.add(publication::changes(plan.after(), lot)?).map(drop)
}

/// The records that give our goods the sheet that they had under another subject, unless they have one.
pub fn copy(
    (source, former): (&Workspace, &Subject),
    (workspace, goods): (&Workspace, &Subject),
) -> Result<Vec<Change>> {
    let Some(mut stored) = details::read::<StoredSheet>(source, former)? else {
        return Ok(Vec::new());
    };
    if details::read::<StoredSheet>(workspace, goods)?.is_some() {
        return Ok(Vec::new());
    }
    let units = units::read_all(source, former, &stored)?;
    let mut changes = units::changes(workspace, goods, &mut stored, &Units::new(), &units)?;
    changes.push(details::change(workspace, goods, &stored)?);
    changes.extend(note_use(workspace)?);
    Ok(changes)
}
