//! Finds the columns of a status sheet that are understood although they have no field. Most are *milestones*: the
//! header names an event, such as `Arrived`, and the cells hold its dates.

use super::{ImportContent, ImportFile};
use formats::fields::SheetKind;
use formats::status_words::{Phrase, Qualifier};
use formats::table::{Cell, Mapping, Table};
use formats::{dates, status_layout};

/// The columns that each date one kind of event, such as `Arrived`. One without dates, such as `Release code`, is none.
pub(in crate::files) fn milestone_columns(table: &Table, mapping: &Mapping) -> Vec<(usize, Phrase)> {
    let mut columns = status_layout::milestones(&table.headers, mapping);
    columns.retain(|(column, _)| {
        let cells = || table.rows.iter().filter_map(|(_, cells)| cells.get(*column));
        cells().all(|cell| cell.text.is_empty()) || cells().any(|cell| split_time(&cell).is_some())
    });
    columns
}

/// The headers of the columns that are read although they have no field.
pub(in crate::files) fn milestone_headers(file: &ImportFile) -> Vec<String> {
    let ImportContent::Sheet(SheetKind::Events, table) = &file.content else {
        return Vec::new();
    };
    let milestones = milestone_columns(table, &file.mapping).into_iter();
    milestones.map(|(column, _)| table.headers[column].clone()).collect()
}

/// The headers of a status sheet that are understood although they have no field: its milestones, and what it repeats of
/// the job, such as the consignee. A job's status or remark may qualify an event, and is not among them.
pub(in crate::files) fn headers_without_field(file: &ImportFile) -> Vec<String> {
    let ImportContent::Sheet(SheetKind::Events, table) = &file.content else {
        return Vec::new();
    };
    let mut of_job = SheetKind::Shipments.guess_mapping(&table.headers).columns;
    of_job.retain(|_, field| !matches!(field.as_str(), "job_status" | "remarks"));
    of_job.into_keys().chain(milestone_headers(file)).collect()
}

/// Splits a qualifier or zone off a time: `2026-12-20 (estimated)`, `预计12月20日`, `2026-11-15 18:00 CST`. The word is
/// empty for a bare time. None if the cell is no time, or the word is not understood.
pub(in crate::files) fn split_time(cell: &Cell) -> Option<(Cell, &str)> {
    if dates::parse_cell(cell).is_some() {
        return Some((cell.clone(), ""));
    }
    let text = cell.text.as_str();
    let leading = text
        .find(char::is_numeric)
        .map(|start| (&text[start..], &text[..start]));
    let mut cuts = leading
        .into_iter()
        .chain(text.rsplit_once(['(', '（']))
        .chain(text.rsplit_once(' '))
        .chain(text.split_once(' ').map(|(word, time)| (time, word)));
    cuts.find_map(|(time, word)| {
        let time = Cell::from_text(time);
        let word = word.trim_matches(|mark: char| !mark.is_alphanumeric());
        // After a time of day, a short word ending in T is a zone, such as CST or CEST. SAT is a weekday.
        let is_zone = time.text.contains(':')
            && text.starts_with(&time.text)
            && word.ends_with('T')
            && word.len() <= 4
            && word != "SAT";
        (dates::parse_cell(&time).is_some() && (is_zone || time_qualifier(word).is_some())).then_some((time, word))
    })
}

pub(in crate::files) fn time_qualifier(word: &str) -> Option<Qualifier> {
    match word {
        "A" => Some(Qualifier::Actual),
        "E" => Some(Qualifier::Estimated),
        // EST and IST could mean "estimated" and "actual", but are also time zones.
        "EST" | "IST" | "" => None,
        _ => Qualifier::parse(word),
    }
}
