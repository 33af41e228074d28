//! Reads ODS files (`OpenDocument` 1.3 part 3, chapter 9) with a streaming XML parser. Calamine exposes neither merged
//! cells nor a number's displayed text, and expands repeated cells before they can be counted.

use super::lines::{MergedCells, RawSheet};
use super::workbook::{Workbook, damaged_error};
use super::{Cell, Symbol, Worksheet, cell};
use crate::currencies::Currency;
use base::error::Result;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::BTreeSet;
use std::io::{Cursor, Read as _};
use zip::ZipArchive;

/// An open ODS file.
pub(super) struct OdsWorkbook {
    content: String,
    /// Each sheet, and where its rows start in the content.
    sheets: Vec<(Worksheet, usize)>,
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
    Ok(Some(OdsWorkbook { content, sheets }))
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
        loop {
            let element = match xml.read_event().map_err(damaged_error)? {
                Event::Start(element) => element,
                Event::End(end) if end.local_name().as_ref() == "table" => return Ok(lines),
                Event::Eof => return Ok(lines),
                _ => continue,
            };
            match element.local_name().as_ref() {
                "table-row" if lines.rows.len() > rows => return Ok(lines),
                "table-row" => {
                    (row, column) = (next, 0);
                    next = row.saturating_add(count_attribute(&element, "number-rows-repeated"));
                    hidden = attribute(&element, "visibility").is_some_and(|shown| shown != "visible");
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
                    let cell = parse_cell(&element, &shown);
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

fn parse_cell(element: &BytesStart<'_>, shown: &str) -> Cell {
    let shown = cell::text_cell(shown);
    let mut attributes = element.attributes();
    let mut all = attributes.with_checks(false).flatten();
    if all.any(|one| one.key.local_name().as_ref() == "value-type" && one.value.as_ref() == "error") {
        return cell::error_cell(shown.text);
    }
    if let Some(date) = attribute(element, "date-value") {
        return cell::date_cell(&date);
    }
    let Some(number) = attribute(element, "value").and_then(|text| text.parse().ok()) else {
        return shown;
    };
    // Leading zeros turn an integer into a code.
    let number = cell::number_cell(number);
    let digits: String = shown.text.chars().filter(char::is_ascii_digit).collect();
    let is_code =
        digits != number.text && digits.trim_start_matches('0') == number.text && shown.text.ends_with(&digits);
    let symbol = match attribute(element, "value-type").as_deref() {
        Some("percentage") => Some(Symbol::Percent),
        _ => attribute(element, "currency")
            .and_then(|code| Currency::parse(&code))
            .map(Symbol::Currency),
    };
    if is_code { shown } else { Cell { symbol, ..number } }
}
