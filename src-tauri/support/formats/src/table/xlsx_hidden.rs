//! Finds the hidden rows and columns of an XLSX sheet (ECMA-376 part 1, 18.3.1), which calamine does not expose.

use super::lines::RawSheet;
use super::ods::attribute;
use super::workbook::damaged_error;
use base::error::Result;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use std::io::{BufReader, Cursor};
use zip::ZipArchive;

/// Notes what is hidden or filtered out in a sheet of an archive whose size was checked.
pub(super) fn mark_hidden(bytes: &[u8], sheet: &str, lines: &mut RawSheet) -> Result<()> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged_error)?;
    let mut find = |part: &str, tag: &str, (name, value): (&str, &str), wanted: &str| {
        let mut found = None;
        for_each_element(&mut zip, part, &[tag], |element| {
            if attribute(element, name).as_deref() == Some(value) {
                found = attribute(element, wanted);
            }
        })?;
        found.ok_or_else(|| damaged_error(part))
    };
    let id = find("xl/workbook.xml", "sheet", ("name", sheet), "id")?;
    let target = find("xl/_rels/workbook.xml.rels", "Relationship", ("Id", &id), "Target")?;
    let part = target
        .strip_prefix('/')
        .map_or_else(|| format!("xl/{target}"), str::to_owned);
    let mut row = 0_u32;
    for_each_element(&mut zip, &part, &["row", "col"], |element| {
        let is_hidden = matches!(attribute(element, "hidden").as_deref(), Some("1" | "true"));
        let number = |name: &str| attribute(element, name).and_then(|text| text.parse::<u32>().ok());
        if element.local_name().as_ref() == "row" {
            row = number("r").unwrap_or(row.saturating_add(1));
            lines.hidden.extend(is_hidden.then_some(row));
        } else if is_hidden && let Some((first, last)) = number("min").zip(number("max")) {
            lines.hide_columns(first.saturating_sub(1) as usize..last as usize);
        }
    })
}

fn for_each_element(
    zip: &mut ZipArchive<Cursor<&[u8]>>,
    part: &str,
    tags: &[&str],
    mut visit: impl FnMut(&BytesStart<'_>),
) -> Result<()> {
    let mut xml = Reader::from_reader(BufReader::new(zip.by_name(part).map_err(damaged_error)?));
    xml.config_mut().allow_unmatched_ends = true;
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match xml.read_event_into(&mut buffer).map_err(damaged_error)? {
            Event::Start(element) | Event::Empty(element) if tags.contains(&element.local_name().as_ref()) => {
                visit(&element)
            }
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}
