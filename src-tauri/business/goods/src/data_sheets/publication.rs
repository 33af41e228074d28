//! Publishes the public values of data sheets (protocol section 34). Nothing else of a sheet reaches a passport.
//!
//! Each level publishes only what differs from the one above: product, lot, *unit* (one piece, known by its serial
//! number). Units are too many for the ledger, so their values go into numbered files, and only the files' hashes are
//! published.

use super::sheet::{Sheet, Stated, StoredSheet, Values};
use super::types::{Attribute, AttributeType};
use super::units::{self, Units};
use super::values::{CELL_SEPARATOR, ENTRY_SEPARATOR, NOT_APPLICABLE, as_typed, entries};
use crate::publications::{self, Publication};
use base::error::Result;
use base::i18n::Language;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::supply_chain::records::serial_id;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Merge};

/// A sheet is published in parts of this size, since a publication holds at most 16 KB.
const MAX_PART_BYTES: usize = 15_000;

/// A row with all that a reader needs to show it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct PublicRow {
    pub label: LocalText,
    /// Its place on the sheet.
    pub position: usize,
    pub r#type: AttributeType,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unit: Option<String>,
    /// The labels of a choice's values.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub choices: BTreeMap<String, LocalText>,
    /// None in a file of units, where each has its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

/// A part of a sheet, by the keys of its rows.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct PublicRows(pub BTreeMap<String, PublicRow>);

impl Publication for PublicRows {
    const TOPIC: &'static str = "data-sheet";
    // It follows from the merged sheet when the passport is next written.
    const MERGE: Merge = Merge::Latest;
}

/// The hashes of the files with the values of a lot's units, by their numbers.
#[derive(PartialEq, Serialize, Deserialize)]
pub(crate) struct UnitFiles(BTreeMap<String, Hash>);

impl Publication for UnitFiles {
    const TOPIC: &'static str = "unit-sheets";
    const MERGE: Merge = Merge::Latest;
}

/// A value as it is published. A list's cells get their units and labels, since its columns are not published.
fn public_value(attribute: &Attribute, value: &str) -> String {
    if attribute.r#type != AttributeType::List || value == NOT_APPLICABLE {
        return value.to_owned();
    }
    let cell = |(column, cell): (&Attribute, &str)| {
        let text = as_typed(column, cell, Language::En);
        column
            .unit
            .as_ref()
            .map_or_else(|| text.clone(), |unit| format!("{text} {unit}"))
    };
    let entry = |cells| Vec::from_iter(attribute.columns.iter().zip(cells).map(cell)).join(CELL_SEPARATOR);
    Vec::from_iter(entries(value).map(entry)).join(ENTRY_SEPARATOR)
}

/// A row with the label of its chosen value, or with those of all choices if each unit has its own value.
fn public_row(position: usize, attribute: &Attribute, value: Option<&str>) -> PublicRow {
    let choices = attribute
        .choices
        .iter()
        .filter(|choice| value.is_none_or(|value| value == choice.value));
    PublicRow {
        label: attribute.label.clone(),
        position,
        r#type: attribute.r#type,
        unit: attribute.unit.clone(),
        choices: choices
            .map(|choice| (choice.value.clone(), choice.label.clone()))
            .collect(),
        value: value.map(|value| public_value(attribute, value)),
    }
}

/// A sheet as passports may show it.
struct PublicSheet {
    sheet: Sheet,
    /// The public attributes, each with its place on the sheet.
    attributes: Vec<(usize, Attribute)>,
}

impl PublicSheet {
    fn read(workspace: &Workspace, goods: &Subject) -> Result<Self> {
        let mut sheet = Sheet::read(workspace, goods)?;
        let attributes = sheet.attributes()?.into_iter().enumerate();
        let attributes = attributes.filter(|(_, attribute)| attribute.is_public).collect();
        // A supplier's values may name it, so they stay private until we adopt the sheet. A product never shows them:
        // they are those of its last delivery, and say nothing of its other lots.
        if !sheet.of_product.is_adopted || sheet.of_lot.is_none() {
            sheet.nearest_mut().supplied = Stated::default();
        }
        Ok(Self { sheet, attributes })
    }

    /// The public values that differ from those in `known`, each with its position and attribute.
    fn beyond<'a>(
        &'a self,
        values: &'a Values,
        known: &'a Values,
    ) -> impl Iterator<Item = (usize, &'a Attribute, &'a str)> {
        self.attributes.iter().filter_map(|(position, attribute)| {
            let value = values.get(&attribute.key)?;
            // "Not applicable" is published only where it overrides an inherited value.
            let is_news = value != known.get(&attribute.key).map_or(NOT_APPLICABLE, String::as_str);
            is_news.then_some((*position, attribute, value.as_str()))
        })
    }

    /// The publications by key. A lot has only what differs from its product.
    fn parts(&self, level: SubjectType) -> BTreeMap<String, PublicRows> {
        let known = match self.sheet.of_lot {
            Some(_) => self.sheet.of_product.own.values.clone(),
            None => Values::new(),
        };
        let values = self.sheet.values(None);
        let mut parts = BTreeMap::<String, PublicRows>::new();
        let mut number = 0;
        let mut size = 0;
        for (position, attribute, value) in self.beyond(&values, &known) {
            let row = public_row(position, attribute, Some(value));
            let row_size = json!([attribute.key, row]).to_string().len();
            size += row_size;
            if size > MAX_PART_BYTES {
                number += 1;
                size = row_size;
            }
            let part = parts.entry(format!("{}-{number}", level.name())).or_default();
            part.0.insert(attribute.key.clone(), row);
        }
        parts
    }

    /// The files by number. They name a unit by its id, since random serial numbers must not be given away.
    fn unit_files(&self, lot: &Subject, units: Units) -> BTreeMap<u8, String> {
        #[derive(Default, Serialize)]
        struct File {
            rows: BTreeMap<String, PublicRow>,
            units: BTreeMap<String, Values>,
        }
        let of_lot = self.sheet.values(None);
        let mut files = BTreeMap::<u8, File>::new();
        for (serial, mut unit) in units {
            if !self.sheet.of_product.is_adopted {
                unit.supplied.clear();
            }
            let id = short_id(lot, &serial);
            for (position, attribute, value) in self.beyond(&self.sheet.values(Some(&unit)), &of_lot) {
                let file = files.entry(units::group_of(&serial)).or_default();
                let key = &attribute.key;
                file.rows
                    .entry(key.clone())
                    .or_insert_with(|| public_row(position, attribute, None));
                file.units
                    .entry(id.clone())
                    .or_default()
                    .insert(key.clone(), public_value(attribute, value));
            }
        }
        files
            .into_iter()
            .map(|(number, file)| (number, json!(file).to_string()))
            .collect()
    }
}

fn short_id(lot: &Subject, serial: &str) -> String {
    serial_id(lot, serial).to_string().chars().take(16).collect()
}

/// The files with the public values of a lot's units, by number. Empty while the sheet has not reached this computer.
pub(crate) fn unit_files(workspace: &Workspace, lot: &Subject) -> Result<BTreeMap<u8, String>> {
    let read = || {
        let public = PublicSheet::read(workspace, lot)?;
        Ok(public.unit_files(lot, units::read_all(workspace, lot, public.sheet.nearest())?))
    };
    Ok(if_on_this_device(read())?.unwrap_or_default())
}

/// The file among [`unit_files`] that would hold the unit with this serial number.
pub(crate) fn unit_file(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Option<String>> {
    let group = units::group_of(serial);
    let read = || {
        let units = units::read_group(workspace, lot, group)?;
        if units.is_empty() {
            return Ok(None);
        }
        Ok(PublicSheet::read(workspace, lot)?.unit_files(lot, units).remove(&group))
    };
    Ok(if_on_this_device(read())?.flatten())
}

/// The records that bring the publications of our product or lot up to date.
pub(crate) fn changes(workspace: &Workspace, goods: &Subject) -> Result<Vec<Change>> {
    // Most goods have no sheet, and their publications need not be read.
    if details::read::<StoredSheet>(workspace, goods)?.is_none() {
        return Ok(Vec::new());
    }
    let public = PublicSheet::read(workspace, goods)?;
    let mut changes = publications::replace(workspace, goods, &public.parts(goods.subject_type()))?;
    let files = public.unit_files(goods, units::read_all(workspace, goods, public.sheet.nearest())?);
    let hashes = files
        .iter()
        .map(|(number, file)| (number.to_string(), Hash::of(file.as_bytes())));
    let wanted = (!files.is_empty()).then(|| (String::new(), UnitFiles(hashes.collect())));
    changes.extend(publications::replace(workspace, goods, &BTreeMap::from_iter(wanted))?);
    Ok(changes)
}
