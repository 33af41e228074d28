//! Checks and signs what we state in data sheets.
//!
//! Values are set for a product, a lot or a *unit* (one piece of a lot, known by its serial number). The template and
//! the rows that a firm adds to it always belong to the product.

use super::numbers::Surroundings;
use super::sheet::{Sheet, StoredSheet, Values};
use super::template::Template;
use super::types::{Attribute, AttributeType, DataSheetChange};
use super::units::{self, Units};
use super::values::{Reader, decimal_mark};
use super::{publication, travel};
use crate::publications::single_line;
use crate::supply_chain::goods::our_goods;
use crate::supply_chain::links;
use crate::supply_chain::serial_numbers::{self, LotSerials};
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::table::Cell;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::goods::LocalText;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::details;
use workspace::signing::review::sign_changes;

/// The most rows that a firm can add to a product's sheet.
const MAX_ROWS: usize = 100;
/// The most characters in the label or unit of an added row.
const MAX_LABEL: usize = 80;
/// Begins the key of an added row, so that it cannot collide with a row of a template.
const OWN_PREFIX: &str = "own-";

/// Our product or lot, and the serial number if a unit of the lot is meant.
pub(super) fn resolve(workspace: &Workspace, subject: &str, serial: Option<&str>) -> Result<(Subject, Option<String>)> {
    let goods = our_goods(workspace, subject)?;
    if goods.is_a(SubjectType::Item) {
        let (lot, serial) = links::unit_of(workspace, &goods)?.ok_or(ErrorCode::SerialsNeedLot)?;
        return Ok((lot, Some(serial)));
    }
    let serial = serial.map(str::trim).filter(|serial| !serial.is_empty());
    if serial.is_some() && !goods.is_a(SubjectType::Lot) {
        return Err(ErrorCode::SerialsNeedLot.at("serial"));
    }
    Ok((goods, serial.map(str::to_owned)))
}

/// The serial numbers that we have given a lot, or that its supplier has named.
pub(super) fn known_serials(workspace: &Workspace, lot: &Subject, units: &Units) -> Result<BTreeSet<String>> {
    let listed = LotSerials::read(workspace, lot)?.map(|serials| serials.numbers(workspace));
    let mut known = listed.transpose()?.unwrap_or_default();
    known.extend(serial_numbers::item_numbers(workspace, lot)?);
    known.extend(units.keys().cloned());
    Ok(known)
}

/// Validates the rows that a firm has added, and drops the properties that only a template may set. A new row gets a
/// random key.
pub(super) fn clean_rows(rows: &[Attribute]) -> Result<Vec<Attribute>> {
    let invalid = || {
        ErrorCode::DataSheetRow
            .at("rows")
            .with("most", MAX_ROWS)
            .with("expected", MAX_LABEL)
    };
    // A text must fit, and be one that a record can encode. An empty one counts as none.
    let clean = |text: &Option<String>| match text.as_deref().map(single_line) {
        Some(line) if line.chars().count() > MAX_LABEL || ledger::canonical::to_bytes(&line).is_err() => Err(invalid()),
        line => Ok(line.filter(|line| !line.is_empty())),
    };
    // Other types need choices or columns, which only a template may set.
    let simple = [
        AttributeType::Number,
        AttributeType::Text,
        AttributeType::Day,
        AttributeType::Url,
    ];
    let mut cleaned: Vec<Attribute> = Vec::new();
    for row in rows {
        let label = LocalText {
            en: clean(&row.label.en)?,
            zh: clean(&row.label.zh)?,
            de: clean(&row.label.de)?,
        };
        let key = match row.key.as_str() {
            "" => format!("{OWN_PREFIX}{}", hex::encode(node::random::<4>()?)),
            key => key.to_owned(),
        };
        let is_key = key.starts_with(OWN_PREFIX) && key.len() <= MAX_LABEL;
        let is_new = cleaned.iter().all(|other| other.key != key && other.label != label);
        let has_label = label.texts().next().is_some();
        if rows.len() > MAX_ROWS || !is_key || !is_new || !has_label || !simple.contains(&row.r#type) {
            return Err(invalid());
        }
        cleaned.push(Attribute {
            unit: clean(&row.unit)?.filter(|_| row.r#type == AttributeType::Number),
            is_public: row.is_public,
            ..Attribute::new(key, label, row.r#type)
        });
    }
    Ok(cleaned)
}

/// The sheet of our product or lot while it is being changed.
pub(super) struct Edit {
    goods: Subject,
    pub sheet: Sheet,
    units: Vec<UnitEdit>,
}

struct UnitEdit {
    serial: String,
    key: String,
    /// `None` removes the value.
    value: Option<String>,
}

fn set(values: &mut Values, key: String, value: Option<String>) {
    match value {
        Some(value) => values.insert(key, value),
        None => values.remove(&key),
    };
}

impl Edit {
    pub fn begin(workspace: &Workspace, goods: Subject) -> Result<Self> {
        Ok(Self {
            sheet: Sheet::read(workspace, &goods)?,
            units: Vec::new(),
            goods,
        })
    }

    /// The value that the lot, or one of its units, has unless it is given its own. A product inherits nothing.
    pub fn inherited(&self, is_unit: bool, key: &str) -> Option<&str> {
        let lot = self.sheet.of_lot.as_ref()?;
        let layers = [
            is_unit.then_some(&lot.own),
            Some(&self.sheet.of_product.own),
            Some(&lot.supplied),
        ];
        layers
            .into_iter()
            .flatten()
            .find_map(|stated| stated.values.get(key))
            .map(String::as_str)
    }

    /// Fails if a number exceeds the attribute that its `not_above` names, such as a minimum above its maximum.
    fn check_order(&self, language: Language) -> Result<()> {
        let attributes = self.sheet.attributes()?;
        let values = self.sheet.values(None);
        let number = |attribute: &Attribute| values.get(&attribute.key)?.parse::<f64>().ok();
        for lower in &attributes {
            let upper = attributes
                .iter()
                .find(|upper| lower.not_above.as_ref() == Some(&upper.key));
            if let Some(upper) = upper.filter(|upper| number(upper).is_some() && number(lower) > number(upper)) {
                return Err(ErrorCode::DataSheetOrder
                    .at(&lower.key)
                    .with("name", in_language(&lower.label, language))
                    .with("other", in_language(&upper.label, language)));
            }
        }
        Ok(())
    }

    /// Sets or removes a value of the goods, or of the unit with this serial number.
    pub fn set(&mut self, serial: Option<&str>, key: &str, value: Option<String>) {
        match serial {
            Some(serial) => self.units.push(UnitEdit {
                serial: serial.to_owned(),
                key: key.to_owned(),
                value,
            }),
            None => set(&mut self.sheet.nearest_mut().own.values, key.to_owned(), value),
        }
    }

    /// The records of the edited units. Fails for a serial number that the lot does not have.
    fn unit_changes(&mut self, workspace: &Workspace) -> Result<Vec<details::Change>> {
        if self.units.is_empty() {
            return Ok(Vec::new());
        }
        let before = units::read_all(workspace, &self.goods, self.sheet.nearest())?;
        let known = known_serials(workspace, &self.goods, &before)?;
        let mut after = before.clone();
        for UnitEdit { serial, key, value } in std::mem::take(&mut self.units) {
            if !known.contains(&serial) {
                return Err(ErrorCode::DataSheetSerial.at("serial").with("value", serial));
            }
            set(&mut after.entry(serial).or_default().own, key, value);
        }
        units::changes(workspace, &self.goods, self.sheet.nearest_mut(), &before, &after)
    }

    /// The records that store it, and the goods whose publications may change with them.
    fn finish(mut self, workspace: &Workspace) -> Result<(Vec<details::Change>, Vec<Subject>)> {
        let mut changes = self.unit_changes(workspace)?;
        let has_unit_changes = !changes.is_empty();
        let Sheet {
            product,
            mut of_product,
            of_lot,
        } = self.sheet;
        let mut affected = vec![self.goods.clone()];
        if let Some(of_lot) = of_lot
            // Signed for a change of units too, since the lot's shipments watch only this record.
            && (has_unit_changes || of_lot != StoredSheet::read(workspace, &self.goods)?)
        {
            changes.push(details::change(workspace, &self.goods, &of_lot)?);
        }
        // Any save *adopts* the product's sheet, which lets the supplier's values into our passports.
        of_product.is_adopted = true;
        if product.owner() == Some(workspace.party()) && of_product != StoredSheet::read(workspace, &product)? {
            changes.push(details::change(workspace, &product, &of_product)?);
            affected.extend(links::lots_of(workspace, &product)?);
            affected.push(product);
        }
        Ok((changes, affected))
    }
}

/// Signs all edits, or none if one is refused, and then publishes their public values.
pub(super) fn sign(workspace: &Workspace, mut edits: Vec<Edit>, language: Language) -> Result<()> {
    let mut changes = Vec::from_iter(travel::note_use(workspace)?);
    let mut affected = BTreeSet::new();
    // Products come last, since the edit of a lot holds an older copy of its product's sheet.
    edits.order_by_key(|edit| edit.sheet.of_lot.is_none());
    for edit in edits {
        edit.check_order(language)?;
        let (records, goods) = edit.finish(workspace)?;
        changes.extend(records);
        affected.extend(goods);
    }
    sign_any(workspace, changes)?;
    for goods in affected.iter().filter(|goods| goods.owner() == Some(workspace.party())) {
        sign_any(workspace, publication::changes(workspace, goods)?)?;
    }
    Ok(())
}

fn sign_any(workspace: &Workspace, changes: Vec<details::Change>) -> Result<()> {
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    Ok(())
}

/// Signs changes to the sheet of our product, lot or unit. Numbers are read as people of `language` write them.
pub fn save(
    workspace: &Workspace,
    subject: &str,
    serial: Option<&str>,
    change: DataSheetChange,
    language: Language,
) -> Result<()> {
    let (goods, serial) = resolve(workspace, subject, serial)?;
    let mut edit = Edit::begin(workspace, goods)?;
    let own = &mut edit.sheet.of_product.own;
    if let Some(id) = change.template {
        if !id.is_empty() && Template::find(&id)?.is_none() {
            return Err(ErrorCode::BadCall.at("template").with("what", id));
        }
        // An empty id removes our choice of template.
        own.template = Some(id).filter(|id| !id.is_empty());
    }
    if let Some(rows) = change.rows {
        let rows = clean_rows(&rows)?;
        // A row keeps its type and unit, or the values that are already stored would change their meaning.
        let is_retyped = |row: &Attribute| {
            let mut before = own.rows.iter().filter(|known| known.key == row.key);
            before.any(|known| known.r#type != row.r#type || known.unit != row.unit)
        };
        if rows.iter().any(is_retyped) {
            return Err(ErrorCode::DataSheetRetyped.at("rows"));
        }
        own.rows = rows;
    }
    let attributes = edit.sheet.attributes()?;
    let reader = Reader {
        mark: Some(decimal_mark(language)),
        language,
    };
    for (key, text) in change.values.unwrap_or_default() {
        let attribute = attributes.iter().find(|attribute| attribute.key == key);
        let attribute = attribute.ok_or_else(|| ErrorCode::DataSheetUnknown.at(&key).with("value", &key))?;
        let cell = Some(Cell::from_text(&text)).filter(|cell| !cell.text.is_empty());
        let around = Surroundings {
            unit: None,
            inherited: edit.inherited(serial.is_some(), &key),
        };
        let value = cell
            .map(|cell| reader.read_among(attribute, &cell, around))
            .transpose()?;
        edit.set(serial.as_deref(), &key, value);
    }
    sign(workspace, vec![edit], language)
}
