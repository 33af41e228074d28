//! Writes a data sheet as a spreadsheet, and reads such files.

use super::editing::{self, Edit, known_serials, resolve};
use super::file_layout::{self, FiledValue, FiledValues, Limit, OwnNames, split_unit};
use super::numbers::{Surroundings, is_same_unit};
use super::sheet::{Sheet, Values};
use super::template::Template;
use super::types::{Attribute, AttributeType, DataSheetChoices, DataSheetImport};
use super::units;
use super::values::{Reader, as_typed};
use crate::supply_chain::lot_identity::{LotIndex, carton_number};
use crate::supply_chain::products::catalog;
use base::convert::{in_language, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use base::platform::file_name;
use base::replies::GeneratedFile;
use formats::spelling::spelling_key;
use formats::table::{Cell, join_names};
use formats::values::{DecimalMark, decimal_mark_of};
use ledger::Subject;
use rust_xlsxwriter::{Format, Workbook, Worksheet, XlsxError};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use workspace::open_ledger::Workspace;

fn heading(attribute: &Attribute, label: &str) -> String {
    attribute
        .unit
        .as_ref()
        .map_or_else(|| label.to_owned(), |unit| format!("{label} ({unit})"))
}

/// Attributes by the [`spelling_key`] of their keys and labels.
fn by_name(attributes: Vec<Attribute>) -> BTreeMap<String, Attribute> {
    let mut found = BTreeMap::new();
    for attribute in attributes {
        for label in [attribute.key.as_str()].into_iter().chain(attribute.label.texts()) {
            found.insert(spelling_key(label), attribute.clone());
        }
    }
    found
}

impl FiledValue {
    /// The attribute that the value is for, and its unit: from a name such as `Weight (g)`, or from the file's columns.
    /// Units that contradict each other are all returned, as one that fits no attribute.
    fn attribute<'a>(&self, by_name: &'a BTreeMap<String, Attribute>) -> Option<(&'a Attribute, Option<String>)> {
        // The brackets may instead be part of the attribute's name, which is tried second.
        let with_unit =
            split_unit(&self.name).and_then(|(label, unit)| Some((by_name.get(&spelling_key(&label))?, Some(unit))));
        let (attribute, in_name) = with_unit.or_else(|| Some((by_name.get(&spelling_key(&self.name))?, None)))?;
        let mut units = Vec::from_iter(in_name.iter().chain(&self.units).map(String::as_str));
        units.dedup_by(|one, other| is_same_unit(one, other));
        Some((attribute, (!units.is_empty()).then(|| units.join(" / "))))
    }

    /// A limit is the value only of an attribute that is that limit, such as the minimum voltage.
    fn is_value_of(&self, attribute: &Attribute) -> bool {
        match self.limit {
            None => true,
            Some(Limit::Min) => attribute.key.ends_with("_min"),
            Some(Limit::Max) => attribute.key.ends_with("_max"),
        }
    }
}

/// The numbers and names by which a file may call these goods.
fn own_names(workspace: &Workspace, goods: &Subject) -> Result<OwnNames> {
    let product = Sheet::read(workspace, goods)?.product;
    let mut names = vec![
        carton_number(&workspace.pending(), goods)?,
        carton_number(&workspace.pending(), &product)?,
    ];
    if let Some(listed) = catalog::products(workspace, None)?
        .iter()
        .find(|listed| listed.subject == product)
    {
        names.extend(listed.name.texts().map(str::to_owned));
    }
    Ok(OwnNames(names))
}

/// Says what the file holds besides the signed values. `only_limits` are the rows that have no value but their limits.
fn notes(file: &FiledValues, only_limits: Vec<String>, language: Language) -> Vec<String> {
    let left_out = &file.left_out;
    let lists = [
        ("import.left-out.sheets", left_out.sheets.clone()),
        (
            "import.left-out.hidden_rows",
            left_out.hidden_rows.iter().map(u32::to_string).collect(),
        ),
        ("import.left-out.hidden_columns", left_out.hidden_columns.clone()),
        ("data-sheet.unread-columns", file.unread_columns.clone()),
        ("data-sheet.only-limits", only_limits),
    ];
    let filled = lists.into_iter().filter(|(_, names)| !names.is_empty());
    filled
        .map(|(key, names)| translate(language, key, &[("value", &join_names(names.into_iter()))]))
        .collect()
}

/// For fuzzing: what the attributes of all templates read from a file's values, each with its second reading.
pub fn read_twice(bytes: &[u8]) -> Result<Vec<[String; 2]>> {
    let values = file_layout::read(bytes, &OwnNames(Vec::new()), &DataSheetChoices::default())?.values;
    let attributes = by_name(Template::all()?.iter().flat_map(Template::rows).cloned().collect());
    let read = |value: &FiledValue| {
        let (attribute, _) = value.attribute(&attributes)?;
        let stored = Reader::STORED.read(attribute, &value.cell).ok()?;
        Some([Reader::STORED.read(attribute, &Cell::from_text(&stored)).ok()?, stored])
    };
    Ok(values.iter().filter_map(read).collect())
}

/// The decimal mark that the file's own numbers show, if they agree.
fn mark_of(values: &[FiledValue]) -> Option<DecimalMark> {
    let typed = values.iter().filter(|value| !value.cell.is_numeric);
    let mut marks = BTreeSet::from_iter(typed.filter_map(|value| decimal_mark_of(&value.cell.text)));
    if marks.len() == 1 { marks.pop_first() } else { None }
}

/// The goods that a row names, or else those whose sheet is open.
fn goods_of(workspace: &Workspace, value: &FiledValue, open: &Subject) -> Result<Subject> {
    let unknown = |number: &str| ErrorCode::DataSheetGoods.with("value", number);
    let product = value.article.as_deref().map(|article| {
        let product = SubjectType::Product
            .subject(&workspace.party(), article)
            .map_err(|_| unknown(article))?;
        workspace
            .pending()
            .state(&product)?
            .map(|_| product)
            .ok_or_else(|| unknown(article))
    });
    let product = product.transpose()?;
    let of_open = Sheet::read(workspace, open)?.product;
    // A row that names only the article of the open lot means that lot.
    let Some(number) = &value.lot else {
        return Ok(product
            .filter(|product| *product != of_open)
            .unwrap_or_else(|| open.clone()));
    };
    let mut lots = LotIndex::open(workspace)?.own_lots(number, Some(&product.unwrap_or(of_open)))?;
    // Several deliveries may bear one lot number. The open one is meant; among others the number must be unique.
    if lots.contains(open) {
        return Ok(open.clone());
    }
    match lots.pop() {
        Some(only) if lots.is_empty() => Ok(only),
        _ => Err(unknown(number)),
    }
}

/// Signs all values of a file, or none. Empty cells change nothing.
pub(super) fn import(
    workspace: &Workspace,
    subject: &str,
    bytes: &[u8],
    choices: &DataSheetChoices,
    language: Language,
) -> Result<DataSheetImport> {
    let (open, open_serial) = resolve(workspace, subject, None)?;
    let file = file_layout::read(bytes, &own_names(workspace, &open)?, choices)?;
    let reader = Reader {
        mark: mark_of(&file.values),
        language,
    };
    let mut goods_by_numbers = BTreeMap::new();
    let mut edits = BTreeMap::new();
    let mut stated = BTreeMap::new();
    let mut only_limits = BTreeMap::new();
    let mut taken = BTreeSet::new();
    for value in &file.values {
        let in_row = |error: UserError| {
            ErrorCode::DataSheetInRow
                .with("row", value.row)
                .with("what", error.message(language))
        };
        let goods = match goods_by_numbers.entry((&value.article, &value.lot)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(goods_of(workspace, value, &open).map_err(in_row)?),
        };
        let (edit, attributes) = match edits.entry(goods.clone()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let edit = Edit::begin(workspace, goods.clone())?;
                let attributes = by_name(edit.sheet.attributes()?);
                new.insert((edit, attributes))
            }
        };
        let unknown = || in_row(ErrorCode::DataSheetUnknown.with("value", &value.name));
        let (attribute, unit) = value.attribute(attributes).ok_or_else(unknown)?;
        if !value.is_value_of(attribute) {
            only_limits.insert(value.row, value.name.clone());
            continue;
        }
        taken.insert((value.row, &value.name));
        let serial = value.serial.as_deref().or(open_serial.as_deref());
        if serial.is_some() && edit.sheet.of_lot.is_none() {
            return Err(in_row(ErrorCode::SerialsNeedLot.into()));
        }
        let around = Surroundings {
            unit: unit.as_deref(),
            inherited: edit.inherited(serial.is_some(), &attribute.key),
        };
        let text = reader.read_among(attribute, &value.cell, around).map_err(in_row)?;
        let of_goods: &mut Values = stated.entry((goods.clone(), serial)).or_default();
        // A file may repeat a value, but not contradict itself.
        let earlier = of_goods.insert(attribute.key.clone(), text.clone());
        if earlier.is_some_and(|earlier| earlier != text) {
            return Err(in_row(ErrorCode::DataSheetTwice.with("name", &value.name)));
        }
        edit.set(serial, &attribute.key, Some(text));
    }
    only_limits.retain(|row, name| !taken.contains(&(*row, &*name)));
    if taken.is_empty() {
        let code = if only_limits.is_empty() {
            ErrorCode::DataSheetEmpty
        } else {
            ErrorCode::DataSheetLimits
        };
        return Err(code.at("file"));
    }
    editing::sign(workspace, edits.into_values().map(|(edit, _)| edit).collect(), language)?;
    Ok(DataSheetImport {
        values: saturating_u32(taken.len() as u64),
        goods: saturating_u32(stated.len() as u64),
        notes: notes(&file, only_limits.into_values().collect(), language),
    })
}

struct Writer<'a> {
    page: &'a mut Worksheet,
    language: Language,
}

impl Writer<'_> {
    fn heading(&mut self, (row, column): (u32, u16), text: &str) -> Result<(), XlsxError> {
        self.page.set_column_width(column, 40)?;
        self.page
            .write_string_with_format(row, column, text, &Format::new().set_bold())
            .map(drop)
    }

    fn value(&mut self, (row, column): (u32, u16), attribute: &Attribute, values: &Values) -> Result<(), XlsxError> {
        let Some(value) = values.get(&attribute.key) else {
            return Ok(());
        };
        match value.parse::<f64>() {
            Ok(number) if attribute.r#type == AttributeType::Number => self.page.write_number(row, column, number),
            _ => self
                .page
                .write_string(row, column, as_typed(attribute, value, self.language)),
        }
        .map(drop)
    }

    fn tall(&mut self, attributes: &[Attribute], values: &Values) -> Result<(), XlsxError> {
        for (key, column) in ["data-sheet.attribute", "data-sheet.value"].into_iter().zip(0..) {
            self.heading((0, column), &translate(self.language, key, &[]))?;
        }
        for (attribute, row) in attributes.iter().zip(1..) {
            self.page
                .write_string(row, 0, heading(attribute, in_language(&attribute.label, self.language)))?;
            self.value((row, 1), attribute, values)?;
        }
        Ok(())
    }

    /// Writes a row for each unit. The row without a serial number holds the lot's values.
    fn wide(&mut self, attributes: &[Attribute], rows: &[(String, Values)]) -> Result<(), XlsxError> {
        self.heading((0, 0), &translate(self.language, "data-sheet.serial-column", &[]))?;
        for (attribute, column) in attributes.iter().zip(1..) {
            self.heading(
                (0, column),
                &heading(attribute, in_language(&attribute.label, self.language)),
            )?;
        }
        for ((serial, values), row) in rows.iter().zip(1..) {
            self.page.write_string(row, 0, serial)?;
            for (attribute, column) in attributes.iter().zip(1..) {
                self.value((row, column), attribute, values)?;
            }
        }
        Ok(())
    }
}

/// The values that count, restricted ones included, in a form that [`import`] reads.
pub(super) fn export(workspace: &Workspace, subject: &str, language: Language) -> Result<GeneratedFile> {
    let (goods, _) = resolve(workspace, subject, None)?;
    let sheet = Sheet::read(workspace, &goods)?;
    let attributes = sheet.attributes()?;
    let of_goods = sheet.values(None);
    let units = units::read_all(workspace, &goods, sheet.nearest())?;
    let serials = sheet.of_lot.as_ref().map(|_| known_serials(workspace, &goods, &units));
    let mut rows = vec![(String::new(), of_goods.clone())];
    for serial in serials.transpose()?.unwrap_or_default() {
        let mut differing = units
            .get(&serial)
            .map(|unit| sheet.values(Some(unit)))
            .unwrap_or_default();
        differing.retain(|key, value| of_goods.get(key) != Some(value));
        rows.push((serial, differing));
    }
    let mut book = Workbook::new();
    let mut writer = Writer {
        page: book.add_worksheet(),
        language,
    };
    // Goods without serial numbers have a single row, which reads better as a tall file.
    let written = match rows.as_slice() {
        [_] => writer.tall(&attributes, &of_goods),
        _ => writer.wide(&attributes, &rows),
    };
    let bytes = written
        .and_then(|()| book.save_to_buffer())
        .map_err(UserError::bad_reply)?;
    let name = file_name("data-sheet", &carton_number(&workspace.pending(), &goods)?, "xlsx");
    Ok(GeneratedFile::inline(name, &bytes))
}
