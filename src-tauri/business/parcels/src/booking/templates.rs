//! Makes, checks and stores booking templates. A template is the layout of the sheet that a carrier takes for booking
//! parcels: its header rows, and the field that fills each column. It is proposed from the carrier's file and confirmed
//! by the user.

use super::headers::{self, MAX_ITEMS};
use super::types::{BookingColumn, BookingField, BookingTemplate};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use formats::list_file::Cell;
use formats::table::template::{self, MAX_HEAD_ROWS, TemplateFormat};
use serde_json::json;
use std::cmp::Reverse;
use trade::checks::{check_text, out_of_bounds};
use workspace::firm_data::namespaces::BOOKING_TEMPLATES;
use workspace::open_ledger::Workspace;

const MIN_COLUMNS: usize = 3;
const MAX_COLUMNS: usize = 500;
const MAX_NAME_CHARS: usize = 60;
const MAX_TEXT_CHARS: usize = 200;
const MAX_STORED_BYTES: usize = 200_000;

impl BookingTemplate {
    pub(super) fn has(&self, field: BookingField) -> bool {
        self.columns.iter().any(|column| column.field == Some(field))
    }

    /// How many items a row has numbered columns for, if it has any.
    pub(super) fn item_limit(&self) -> Option<usize> {
        let of_goods = self
            .columns
            .iter()
            .filter(|column| column.field.is_some_and(BookingField::is_of_goods));
        of_goods
            .filter_map(|column| column.item)
            .max()
            .map(|item| item as usize)
    }

    pub(super) fn head_rows(&self) -> Vec<Vec<Cell>> {
        let cells = |row: &Vec<String>| Vec::from_iter(row.iter().cloned().map(Cell::Text));
        self.head.iter().map(cells).collect()
    }
}

fn field_label(field: BookingField, language: Language) -> String {
    let key = format!("booking.fields.{}", json!(field).as_str().unwrap_or_default());
    translate(language, &key, &[])
}

/// The built-in template. Once its tracking numbers are filled in, `parcels-numbers` can read the sheet back.
pub(super) fn standard(language: Language) -> BookingTemplate {
    use BookingField as F;
    let fields = [
        F::Reference,
        F::Name,
        F::Company,
        F::Street,
        F::StreetExtra,
        F::Postcode,
        F::Town,
        F::Region,
        F::Country,
        F::Phone,
        F::Email,
        F::Weight,
        F::Description,
        F::DescriptionZh,
        F::Quantity,
        F::HsCode,
        F::Origin,
        F::Value,
        F::Currency,
        F::Ioss,
        F::Method,
        F::Note,
        F::Tracking,
    ];
    let columns = fields.map(|field| BookingColumn {
        header: field_label(field, language) + if field == F::Weight { " (kg)" } else { "" },
        field: Some(field),
        ..BookingColumn::default()
    });
    BookingTemplate {
        name: String::new(),
        format: TemplateFormat::Xlsx {
            sheet: "Sheet1".to_owned(),
        },
        head: vec![columns.iter().map(|column| column.header.clone()).collect()],
        columns: columns.into(),
        has_item_rows: false,
        services: Vec::new(),
    }
}

/// Whether a row is sample data. Words such as `Sample Street` look like headers, so it is recognised by an e-mail
/// address or a leading digit.
fn is_example(row: &[String]) -> bool {
    row.iter()
        .any(|text| text.contains('@') || text.starts_with(|c: char| c.is_ascii_digit()))
}

/// Proposes a template from a carrier's file. The header is the row that names the most fields. Sample rows below it
/// are dropped, since they may name real persons.
pub fn propose(name: &str, bytes: &[u8], first_row: Option<u32>) -> Result<BookingTemplate> {
    let chosen_rows = first_row.map(|row| (row as usize).saturating_sub(1));
    if chosen_rows.is_some_and(|rows| !(1..=MAX_HEAD_ROWS).contains(&rows)) {
        return Err(out_of_bounds("shared.range", "first_row", 2, MAX_HEAD_ROWS + 1));
    }
    let sheets = template::read(bytes)?;
    let mut candidates = Vec::new();
    for sheet in &sheets {
        for (at, row) in sheet.rows.iter().enumerate().take(chosen_rows.unwrap_or(MAX_HEAD_ROWS)) {
            let filled = row.iter().filter(|text| !text.is_empty()).count();
            if filled >= MIN_COLUMNS && row.len() <= MAX_COLUMNS {
                // A sample row may name a few fields by chance, so all counts up to the minimum rank equally.
                let fields = headers::count_fields(row).max(MIN_COLUMNS);
                candidates.push((fields, filled, sheet, at));
            }
        }
    }
    let best = candidates
        .into_iter()
        .min_by_key(|(fields, filled, ..)| Reverse((*fields, *filled)));
    let (fields, _, sheet, at) = best.ok_or(ErrorCode::BookingNoHeader)?;
    // Some templates repeat the headers in further languages.
    let is_translation =
        |row: &&Vec<String>| !is_example(row) && headers::count_fields(row) > (fields / 2).max(MIN_COLUMNS);
    let translations = sheet.rows[at + 1..].iter().take_while(is_translation).count();
    let above = sheet.rows[..at].last().cloned().unwrap_or_default();
    let mut proposed = BookingTemplate {
        name: name.to_owned(),
        format: sheet.format.clone(),
        head: sheet.rows[..chosen_rows.unwrap_or(at + 1 + translations)].to_vec(),
        columns: headers::propose(&sheet.rows[at], &above),
        has_item_rows: false,
        services: Vec::new(),
    };
    // A unit price without numbered columns makes sense only if each item has a row.
    proposed.has_item_rows = proposed.has(BookingField::UnitValue) && proposed.item_limit().is_none();
    Ok(proposed)
}

fn key(name: &str) -> String {
    name.trim().to_lowercase()
}

/// Carries over the settings of the saved template of that name, so that after a carrier's revision only the new
/// columns need a decision.
pub(super) fn with_saved_settings(workspace: &Workspace, mut new: BookingTemplate) -> Result<BookingTemplate> {
    let saved: Option<BookingTemplate> = workspace.local_store.get_as(BOOKING_TEMPLATES, &key(&new.name))?;
    let Some(mut saved) = saved else { return Ok(new) };
    for column in &mut new.columns {
        if let Some(at) = saved.columns.iter().position(|old| old.header == column.header) {
            *column = saved.columns.remove(at);
        }
    }
    new.services = saved.services;
    new.has_item_rows = saved.has_item_rows;
    Ok(new)
}

pub(super) fn all(workspace: &Workspace) -> Result<Vec<BookingTemplate>> {
    let stored = workspace.local_store.list_as::<BookingTemplate>(BOOKING_TEMPLATES)?;
    let mut templates = Vec::from_iter(stored.into_iter().map(|(_, template, _)| template));
    templates.sort_by_cached_key(|template| key(&template.name));
    Ok(templates)
}

pub(super) fn named(workspace: &Workspace, name: &str) -> Result<BookingTemplate> {
    let stored: Option<BookingTemplate> = workspace.local_store.get_as(BOOKING_TEMPLATES, &key(name))?;
    stored.ok_or_else(|| ErrorCode::BookingNoTemplate.with("value", name))
}

fn check(template: &BookingTemplate) -> Result<()> {
    check_text(Some(&template.name), MAX_NAME_CHARS, "name")?;
    if template.columns.len() > MAX_COLUMNS || json!(template).to_string().len() > MAX_STORED_BYTES {
        return Err(ErrorCode::BookingTooLarge.into());
    }
    let has_name = template.has(BookingField::Name) || template.has(BookingField::LastName);
    if !has_name || !template.has(BookingField::Street) {
        return Err(ErrorCode::BookingNoAddress.into());
    }
    for column in &template.columns {
        let text = Some(column.text.as_str()).filter(|text| !text.trim().is_empty());
        check_text(text, MAX_TEXT_CHARS, &column.header)?;
        let Some(item) = column.item else { continue };
        if !(1..=MAX_ITEMS).contains(&item) {
            return Err(out_of_bounds("shared.range", &column.header, 1, MAX_ITEMS as usize));
        }
        // An item without columns would silently go undeclared.
        if item > 1 && !template.columns.iter().any(|other| other.item == Some(item - 1)) {
            return Err(ErrorCode::BookingItemSkipped.with("value", item - 1));
        }
    }
    for service in &template.services {
        check_text(Some(&service.method), MAX_TEXT_CHARS, "method")?;
        check_text(Some(&service.code), MAX_TEXT_CHARS, "code")?;
    }
    template.format.write(&template.head_rows()).map(drop)
}

pub(super) fn save(workspace: &Workspace, mut template: BookingTemplate) -> Result<BookingTemplate> {
    template.name = template.name.trim().to_owned();
    check(&template)?;
    workspace
        .local_store
        .put(BOOKING_TEMPLATES, &key(&template.name), &json!(template))?;
    Ok(template)
}

pub(super) fn remove(workspace: &Workspace, name: &str) -> Result<()> {
    named(workspace, name)?;
    Ok(workspace.local_store.delete(BOOKING_TEMPLATES, &key(name))?)
}
