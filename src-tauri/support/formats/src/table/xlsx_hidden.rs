//! Finds the hidden rows of an XLSX sheet (ECMA-376 part 1, 18.3.1.73), which calamine does not expose.

use super::ods::attribute;
use super::workbook::damaged_error;
use base::error::Result;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use std::collections::BTreeSet;
use std::io::{BufReader, Cursor};
use zip::ZipArchive;

/// The rows, from 1, that are hidden or filtered out in a sheet of an archive whose size was checked.
pub(super) fn hidden_rows(bytes: &[u8], sheet: &str) -> Result<BTreeSet<u32>> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged_error)?;
    let mut find = |part: &str, tag: &str, (name, value): (&str, &str), wanted: &str| {
        let mut found = None;
        for_each_element(&mut zip, part, tag, |element| {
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
    let mut hidden = BTreeSet::new();
    let mut row = 0_u32;
    for_each_element(&mut zip, &part, "row", |element| {
        let number = attribute(element, "r").and_then(|text| text.parse().ok());
        row = number.unwrap_or(row.saturating_add(1));
        if matches!(attribute(element, "hidden").as_deref(), Some("1" | "true")) {
            hidden.insert(row);
        }
    })?;
    Ok(hidden)
}

fn for_each_element(
    zip: &mut ZipArchive<Cursor<&[u8]>>,
    part: &str,
    tag: &str,
    mut visit: impl FnMut(&BytesStart<'_>),
) -> Result<()> {
    let mut xml = Reader::from_reader(BufReader::new(zip.by_name(part).map_err(damaged_error)?));
    xml.config_mut().allow_unmatched_ends = true;
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match xml.read_event_into(&mut buffer).map_err(damaged_error)? {
            Event::Start(element) | Event::Empty(element) if element.local_name().as_ref() == tag => visit(&element),
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}
