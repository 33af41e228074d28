//! Reads ODS files (`OpenDocument` 1.3 part 3, chapter 9) with a streaming XML parser. Calamine exposes neither merged
//! cells nor a number's displayed text, and expands repeated cells before they can be counted.

use super::lines::{MergedCells, RawSheet};
use super::workbook::{Workbook, damaged_error};
use super::{Cell, Symbol, Worksheet, cell, number_format};
use crate::currencies::Currency;
use base::error::Result;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read as _};
use zip::ZipArchive;

/// The power of ten by which a number style scales, by the words that it shows after the figure.
type Scales = BTreeMap<String, i32>;

/// An open ODS file.
pub(super) struct OdsWorkbook {
    content: String,
    /// Each sheet, and where its rows start in the content.
    sheets: Vec<(Worksheet, usize)>,
    scales: Scales,
}

/// Opens an archive whose size was checked; none if it is not `OpenDocument`.
///
/// # Errors
/// It is damaged.
pub(super) fn open(bytes: &[u8]) -> Result<Option<OdsWorkbook>> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged_error)?;
    let Ok(mut part) = zip.by_name("content.xml") else {
        return Ok(None);
    };
    let mut content = String::new();
    part.read_to_string(&mut content).map_err(damaged_error)?;
    drop(part);
    let mut styles = String::new();
    if let Ok(mut part) = zip.by_name("styles.xml") {
        part.read_to_string(&mut styles).map_err(damaged_error)?;
    }
    let mut scales = declared_scales(&styles)?;
    scales.extend(declared_scales(&content)?);
    let mut xml = xml_reader(&content);
    let mut sheets = Vec::new();
    let mut hidden = BTreeSet::new();
    let mut style = None;
    loop {
        match xml.read_event().map_err(damaged_error)? {
            Event::Start(element) => match element.local_name().as_ref() {
                "style" => style = attribute(&element, "name"),
                "table-properties" if attribute(&element, "display").as_deref() == Some("false") => {
                    hidden.extend(style.take());
                }
                "table" => {
                    let sheet = Worksheet {
                        name: attribute(&element, "name").unwrap_or_default(),
                        hidden: attribute(&element, "style-name").is_some_and(|style| hidden.contains(&style)),
                    };
                    let start = usize::try_from(xml.buffer_position()).map_err(damaged_error)?;
                    let span = xml.read_to_end(element.name()).map_err(damaged_error)?;
                    if !span.is_empty() {
                        sheets.push((sheet, start));
                    }
                }
                _ => {}
            },
            Event::Eof => break,
            _ => {}
        }
    }
    Ok(Some(OdsWorkbook {
        content,
        sheets,
        scales,
    }))
}

fn declared_scales(part: &str) -> Result<Scales> {
    let mut xml = xml_reader(part);
    let mut scales = Scales::new();
    let mut factor = None;
    loop {
        match xml.read_event().map_err(damaged_error)? {
            Event::Start(element) => match element.local_name().as_ref() {
                "number" => factor = attribute(&element, "display-factor").and_then(|text| text.parse::<u64>().ok()),
                "body" | "table" => return Ok(scales),
                _ => {}
            },
            Event::Text(text) if !text.xml10_content().trim().is_empty() => {
                let digits = factor.take().and_then(u64::checked_ilog10);
                let power = digits.and_then(|digits| i32::try_from(digits).ok());
                scales.extend(power.map(|power| (text.xml10_content().trim().to_owned(), -power)));
            }
            Event::End(end) if end.local_name().as_ref() == "number-style" => factor = None,
            Event::Eof => return Ok(scales),
            _ => {}
        }
    }
}

pub fn xml_reader(content: &str) -> Reader<&[u8]> {
    let mut xml = Reader::from_str(content);
    let config = xml.config_mut();
    config.expand_empty_elements = true;
    config.allow_unmatched_ends = true;
    xml
}

pub fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    let mut all = attributes.with_checks(false).flatten();
    let found = all.find(|one| one.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

fn count_attribute(element: &BytesStart<'_>, name: &str) -> u32 {
    let count = attribute(element, name).and_then(|text| text.parse().ok());
    count.unwrap_or(1).max(1)
}

fn is_hidden(element: &BytesStart<'_>) -> bool {
    attribute(element, "visibility").is_some_and(|shown| shown != "visible")
}

impl Workbook for OdsWorkbook {
    fn sheets(&self) -> Vec<Worksheet> {
        self.sheets.iter().map(|(sheet, _)| sheet.clone()).collect()
    }

    fn read(&mut self, name: &str, rows: usize) -> Result<RawSheet> {
        let start = self.sheets.iter().find(|(sheet, _)| sheet.name == name);
        let mut xml = xml_reader(start.and_then(|(_, at)| self.content.get(*at..)).unwrap_or_default());
        let mut lines = RawSheet::default();
        let mut row = 1_u32;
        let mut next = 1_u32;
        let mut column = 0_usize;
        let mut hidden = false;
        let mut declared_columns = 0_usize;
        loop {
            let element = match xml.read_event().map_err(damaged_error)? {
                Event::Start(element) => element,
                Event::End(end) if end.local_name().as_ref() == "table" => return Ok(lines),
                Event::Eof => return Ok(lines),
                _ => continue,
            };
            match element.local_name().as_ref() {
                "table-column" => {
                    let first = declared_columns;
                    declared_columns += count_attribute(&element, "number-columns-repeated") as usize;
                    if is_hidden(&element) {
                        lines.hide_columns(first..declared_columns);
                    }
                }
                "table-row" if lines.rows.len() > rows => return Ok(lines),
                "table-row" => {
                    (row, column) = (next, 0);
                    next = row.saturating_add(count_attribute(&element, "number-rows-repeated"));
                    hidden = is_hidden(&element);
                }
                kind @ ("table-cell" | "covered-table-cell") => {
                    let shown = displayed_text(&mut xml)?;
                    let first = column;
                    let last = column + count_attribute(&element, "number-columns-repeated") as usize;
                    column = last;
                    if kind == "covered-table-cell" {
                        continue;
                    }
                    lines.merge(MergedCells {
                        rows: (
                            row,
                            row.saturating_add(count_attribute(&element, "number-rows-spanned") - 1),
                        ),
                        column: first,
                    })?;
                    let cell = parse_cell(&element, &shown, &self.scales);
                    if !cell.text.is_empty() {
                        let mut places = (row..next).flat_map(|row| (first..last).map(move |column| (row, column)));
                        places.try_for_each(|(row, column)| lines.put(row, column, cell.clone()))?;
                        lines.hidden.extend((row..next).take_while(|_| hidden));
                    } else if shown.is_empty() && attribute(&element, "formula").is_some() {
                        lines.uncalculated.push((row, first));
                    }
                }
                _ => {}
            }
        }
    }
}

/// The text of the cell that just started, without its comment; each paragraph starts a line.
fn displayed_text(xml: &mut Reader<&[u8]>) -> Result<String> {
    let mut text = String::new();
    let mut depth = 0_usize;
    loop {
        match xml.read_event().map_err(damaged_error)? {
            Event::Start(element) if element.local_name().as_ref() == "annotation" => {
                xml.read_to_end(element.name()).map_err(damaged_error)?;
            }
            Event::Start(element) => {
                depth += 1;
                if matches!(element.local_name().as_ref(), "p" | "s" | "tab" | "line-break") {
                    text.push('\n');
                }
            }
            Event::End(_) if depth > 0 => depth -= 1,
            Event::End(_) | Event::Eof => return Ok(text),
            Event::Text(more) if depth > 0 => text.push_str(&more.xml10_content()),
            Event::GeneralRef(entity) => {
                let written = format!("&{};", entity.xml10_content());
                text.push_str(&quick_xml::escape::unescape(&written).map_err(damaged_error)?);
            }
            _ => {}
        }
    }
}

fn parse_cell(element: &BytesStart<'_>, shown: &str, scales: &Scales) -> Cell {
    let shown = cell::text_cell(shown);
    let mut attributes = element.attributes();
    let mut all = attributes.with_checks(false).flatten();
    if all.any(|one| one.key.local_name().as_ref() == "value-type" && one.value.as_ref() == "error") {
        return cell::error_cell(shown.text);
    }
    if let Some(date) = attribute(element, "date-value") {
        return cell::date_cell(&date);
    }
    let Some(value) = attribute(element, "value").and_then(|text| text.parse().ok()) else {
        return shown;
    };
    let number = cell::number_cell(value);
    if attribute(element, "value-type").as_deref() == Some("percentage") {
        return number_format::by_code(value, "0%");
    }
    // Leading zeros turn an integer into a code.
    let digits: String = shown.text.chars().filter(char::is_ascii_digit).collect();
    if digits != number.text && digits.trim_start_matches('0') == number.text && shown.text.ends_with(&digits) {
        return shown;
    }
    let mut cell = if shown.text == number.text {
        number
    } else {
        number_format::by_shown_text(value, &shown.text, |words| scales.get(words).copied())
    };
    // The code is more exact than a sign such as `$`.
    let currency = attribute(element, "currency").and_then(|code| Currency::parse(&code));
    if currency.is_some() && !matches!(cell.symbol, Some(Symbol::Multiple(_))) {
        cell.symbol = currency.map(Symbol::Currency);
    }
    cell
}
