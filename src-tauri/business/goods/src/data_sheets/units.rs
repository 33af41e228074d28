//! Stores the values of a lot's single units, in groups that each fit into one record.
//!
//! A unit is one piece with a serial number, such as a battery with its measured capacity. Its `own` values are those
//! that we have entered, and `supplied` are the supplier's. A hash of the serial number picks the group, so that
//! changing one unit signs only one record.

use super::sheet::{StoredSheet, Values};
use crate::supply_chain::foreign_keys::foreign_key;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::shape::Shape;

const GROUPS: u8 = 64;
/// The most units of a lot that can have values of their own.
const MAX_UNITS: usize = 50_000;

/// The group of a serial number, which is also the file that holds its public values.
pub(super) fn group_of(serial: &str) -> u8 {
    let [first, ..] = *Hash::of(serial.as_bytes()).as_bytes();
    first % GROUPS
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct UnitValues {
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub own: Values,
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub supplied: Values,
}

/// By serial number.
pub(super) type Units = BTreeMap<String, UnitValues>;

#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct UnitGroup(Units);

impl Details for UnitGroup {
    const NAME: &'static str = "data_sheet_units";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Two colleagues' edits merge unit by unit: `own` value by value, and `supplied` as a whole.
    const MERGE: Merge = Merge::Fields(&Shape::Map(&Shape::Group(&[("own", Shape::Map(&Shape::Atomic))])));
}

fn key(workspace: &Workspace, lot: &Subject, group: u8) -> Result<Subject> {
    foreign_key(workspace, &format!("units {group} {lot}"))
}

pub(super) fn read_group(workspace: &Workspace, lot: &Subject, group: u8) -> Result<Units> {
    Ok(details::read::<UnitGroup>(workspace, &key(workspace, lot, group)?)?
        .unwrap_or_default()
        .0)
}

pub(super) fn read_one(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<UnitValues> {
    Ok(read_group(workspace, lot, group_of(serial))?
        .remove(serial)
        .unwrap_or_default())
}

/// All units of a lot with this stored sheet.
pub(super) fn read_all(workspace: &Workspace, lot: &Subject, stored: &StoredSheet) -> Result<Units> {
    let mut all = Units::new();
    if stored.units > 0 {
        for group in 0..GROUPS {
            all.extend(read_group(workspace, lot, group)?);
        }
    }
    Ok(all)
}

/// The units with these serial numbers. Only their groups are read.
pub(super) fn read_some(workspace: &Workspace, lot: &Subject, serials: &BTreeSet<String>) -> Result<Units> {
    let mut found = Units::new();
    for group in BTreeSet::from_iter(serials.iter().map(|serial| group_of(serial))) {
        let units = read_group(workspace, lot, group)?.into_iter();
        found.extend(units.filter(|(serial, _)| serials.contains(serial)));
    }
    Ok(found)
}

fn grouped(units: &Units) -> BTreeMap<u8, UnitGroup> {
    let mut groups = BTreeMap::<u8, UnitGroup>::new();
    for (serial, values) in units.iter().filter(|(_, values)| **values != UnitValues::default()) {
        let group = groups.entry(group_of(serial)).or_default();
        group.0.insert(serial.clone(), values.clone());
    }
    groups
}

/// The records that turn a lot's units from `before` into `after`. Also updates their number and common keys in
/// `stored`.
pub(super) fn changes(
    workspace: &Workspace,
    lot: &Subject,
    stored: &mut StoredSheet,
    before: &Units,
    after: &Units,
) -> Result<Vec<Change>> {
    let before = grouped(before);
    let mut after = grouped(after);
    let units = Vec::from_iter(after.values().flat_map(|group| group.0.values()));
    if units.len() > MAX_UNITS {
        return Err(ErrorCode::DataSheetUnits.with("most", MAX_UNITS));
    }
    let keys = units
        .iter()
        .map(|unit| BTreeSet::from_iter(unit.own.keys().chain(unit.supplied.keys()).cloned()));
    stored.unit_keys = keys.reduce(|common, keys| &common & &keys).unwrap_or_default();
    stored.units = saturating_u32(units.len() as u64);
    let mut changes = Vec::new();
    for group in 0..GROUPS {
        if before.get(&group) != after.get(&group) {
            let units = after.remove(&group).unwrap_or_default();
            changes.push(details::change(workspace, &key(workspace, lot, group)?, &units)?);
        }
    }
    Ok(changes)
}
