//! Exports a unit in the Battery Pass data model 1.2, by filling in the JSON *outlines* of its template.
//!
//! - `"$key"` becomes the value of the attribute `key`.
//! - `{each, as}` repeats the outline `as` for each entry of the list `each`, whose columns it can name.
//! - `{number, from, to}` becomes the value of the attribute `number`, if that is in the range that the schema allows.

use super::editing::{known_serials, resolve};
use super::sheet::{Sheet, Values};
use super::types::{Attribute, AttributeType, BatteryPassExport, IncompleteAspect};
use super::units;
use super::values::{NOT_APPLICABLE, entries};
use crate::labels::address::{Address, base_url};
use crate::site_files::SiteFiles;
use crate::supply_chain::lots::making;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use base::platform::file_name;
use chrono::{Datelike as _, Months, NaiveDate};
use ledger::Subject;
use serde_json::{Value, json};
use systems::shared::goods::LocalText;
use systems::supply_chain::records::serial_id;
use workspace::open_ledger::Workspace;

/// Attributes with their values.
#[derive(Clone, Copy)]
struct Scope<'a> {
    attributes: &'a [Attribute],
    values: &'a Values,
}

impl Scope<'_> {
    /// The text of an attribute. If it has none, its label is added to `missing`.
    fn text(&self, key: &str, missing: &mut Vec<LocalText>) -> Option<(&Attribute, &str)> {
        let attribute = self.attributes.iter().find(|attribute| attribute.key == key)?;
        // "Not applicable" counts as missing, except for a list, which is then empty.
        let is_stated = |text: &&String| *text != NOT_APPLICABLE || attribute.r#type == AttributeType::List;
        let text = self.values.get(key).filter(is_stated);
        if text.is_none() && !missing.contains(&attribute.label) {
            missing.push(attribute.label.clone());
        }
        Some((attribute, text?))
    }

    fn value(&self, key: &str, missing: &mut Vec<LocalText>) -> Value {
        let Some((attribute, text)) = self.text(key, missing) else {
            return Value::Null;
        };
        match attribute.r#type {
            // A choice may be `true` or `false`.
            AttributeType::Number | AttributeType::Choice => text.parse().unwrap_or_else(|_| json!(text)),
            AttributeType::Day => json!(format!("{text}T00:00:00Z")),
            _ => json!(text),
        }
    }

    fn each(&self, key: &str, outline: &Value, missing: &mut Vec<LocalText>) -> Value {
        let Some((list, text)) = self.text(key, missing) else {
            return Value::Null;
        };
        let fill = |cells: std::str::Split<'_, &str>| {
            let keys = list.columns.iter().map(|column| column.key.clone());
            let scope = Scope {
                attributes: &list.columns,
                values: &keys.zip(cells.map(str::to_owned)).collect(),
            };
            scope.fill(outline, missing)
        };
        entries(text).map(fill).collect()
    }

    /// A number outside the schema's range is reported as missing.
    fn limited(&self, key: &str, limits: &Value, missing: &mut Vec<LocalText>) -> Value {
        let number = self.value(key, missing);
        let is_within = (limits["from"].as_f64()..=limits["to"].as_f64()).contains(&number.as_f64());
        let unstated = Scope {
            values: &Values::new(),
            ..*self
        };
        if is_within {
            number
        } else {
            unstated.value(key, missing)
        }
    }

    fn fill(&self, outline: &Value, missing: &mut Vec<LocalText>) -> Value {
        if let Some(key) = outline.as_str().and_then(|text| text.strip_prefix('$')) {
            return self.value(key, missing);
        }
        match (outline, outline["each"].as_str(), outline["number"].as_str()) {
            (_, Some(key), _) => self.each(key, &outline["as"], missing),
            (_, _, Some(key)) => self.limited(key, outline, missing),
            (Value::Array(parts), ..) => parts.iter().map(|part| self.fill(part, missing)).collect(),
            (Value::Object(members), ..) => {
                let filled = members
                    .iter()
                    .map(|(name, part)| (name.clone(), self.fill(part, missing)));
                Value::Object(filled.collect())
            }
            _ => outline.clone(),
        }
    }
}

/// The schema takes the warranty only as a month of the year, so this is the month in which it ends.
fn warranty_end_month(values: &Values) -> Option<String> {
    let start: NaiveDate = values.get("in_service")?.parse().ok()?;
    let end = start.checked_add_months(Months::new(values.get("warranty")?.parse().ok()?))?;
    Some(format!("--{:02}", end.month()))
}

/// The attributes that follow from the ledger or from others, each with its value if it is known.
fn derived(
    workspace: &Workspace,
    lot: &Subject,
    serial: &str,
    values: &Values,
) -> Result<Vec<(Attribute, Option<String>)>> {
    let passport_id = format!("urn:sealroad:{}", serial_id(lot, serial));
    let address = Address::of(workspace, lot)?;
    let url = base_url(workspace)?.map(|base| address.url(&base, Some(serial)));
    let made_on = making::stated_day(&workspace.pending(), lot)?;
    let row = |key: &str, of: AttributeType| {
        let text = |language| Some(translate(language, &format!("data-sheet.derived.{key}"), &[]));
        let label = LocalText {
            en: text(Language::En),
            zh: text(Language::Zh),
            de: text(Language::De),
        };
        Attribute::new(key.to_owned(), label, of)
    };
    Ok(vec![
        (
            row("unit_id", AttributeType::Text),
            url.or_else(|| Some(passport_id.clone())),
        ),
        (row("passport_id", AttributeType::Text), Some(passport_id)),
        (row("made_on", AttributeType::Day), made_on.map(|day| day.to_string())),
        (
            row("warranty_end_month", AttributeType::Text),
            warranty_end_month(values),
        ),
    ])
}

/// Writes one file for each *aspect* (a part of the data model) that is complete, so that none holds a guess.
pub(super) fn export(workspace: &Workspace, subject: &str, serial: Option<&str>) -> Result<BatteryPassExport> {
    let (lot, serial) = resolve(workspace, subject, serial)?;
    let sheet = Sheet::read(workspace, &lot)?;
    let (template, serial) = sheet
        .template()?
        .zip(serial)
        .ok_or_else(|| ErrorCode::DataSheetNoUnit.at("serial"))?;
    let group = units::read_group(workspace, &lot, units::group_of(&serial))?;
    if !known_serials(workspace, &lot, &group)?.contains(&serial) {
        return Err(ErrorCode::DataSheetSerial.at("serial").with("value", serial));
    }
    let mut attributes = sheet.attributes()?;
    let mut values = sheet.values(group.get(&serial));
    for (attribute, value) in derived(workspace, &lot, &serial, &values)? {
        values.extend(value.map(|value| (attribute.key.clone(), value)));
        attributes.push(attribute);
    }
    let scope = Scope {
        attributes: &attributes,
        values: &values,
    };
    let mut files = SiteFiles::new(None, workspace.clock.now());
    let mut incomplete = Vec::new();
    for (aspect, outline) in &template.export {
        let mut missing = Vec::new();
        let document = scope.fill(outline, &mut missing);
        if missing.is_empty() {
            files.add(&format!("{aspect}.json"), &format!("{document:#}\n"))?;
        } else {
            let aspect = aspect.clone();
            incomplete.push(IncompleteAspect { aspect, missing });
        }
    }
    let (count, file) = files.finish(&file_name("battery-pass", &serial, "zip"))?;
    Ok(BatteryPassExport {
        file: file.filter(|_| count > 0),
        incomplete,
    })
}
