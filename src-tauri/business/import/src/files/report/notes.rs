//! Builds the report's notes on how a file was read, so that nothing is skipped silently. A note concerns the whole
//! file and needs no action, unlike a row's error or warning. The constants are the codes of the remarks on cells that
//! are gathered into such notes.

use super::remark::Remark;
use crate::files::source::{ImportContent, ImportFile, milestones};
use crate::files::types::{CorrectedCell, ImportNote, ImportReport, RowProblem};
use base::i18n::{self, Language};
use formats::table::{self, Mapping, Table};
use std::collections::{BTreeMap, BTreeSet};

/// A missing year was inferred; the value is `text → year-month-day`.
pub(in crate::files) const YEAR_ASSUMED: &str = "import.year-assumed";
/// An expiry date names only a month.
pub(in crate::files) const BEST_BEFORE: &str = "import.best-before";
/// A place is not in the gazetteer.
pub(in crate::files) const PLACE_UNKNOWN: &str = "import.place-unknown";
/// The note on rows whose dimensions have no unit.
pub(in crate::files) const CENTIMETRES: &str = "import.centimetres";
/// The note on rows that have a volume in place of dimensions.
pub(in crate::files) const VOLUME: &str = "import.size-is-volume";
/// The note on rows with a figure that is stored without the currency that its cell shows.
pub(in crate::files) const CURRENCY_DROPPED: &str = "import.currency-dropped";
/// The note on status rows whose remark was dropped. Only a hold keeps its remark, since the shipment's other parties
/// read its statuses.
pub(in crate::files) const REMARKS_DROPPED: &str = "import.status-remarks";

/// Adds the notes on the file, and a warning for each uncalculated formula in a mapped column.
pub(in crate::files) fn add_file_notes(
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
    report: &mut ImportReport,
) {
    let ImportContent::Sheet(_, table) = &file.content else {
        return;
    };
    let field = |column: usize| file.mapping.columns.get(table.headers.get(column)?);
    let unread = (0..table.headers.len()).filter(|column| field(*column).is_none() && has_values(table, *column));
    let milestones = milestones::milestone_headers(file);
    let unread = unread.map(|column| table.headers[column].clone());
    let unread =
        table::join_names(unread.filter(|header| !milestones.contains(header) && !file.answers.is_read(header)));
    let mut notes = Vec::from_iter(table.source.notes.iter().map(|note| (note.code, note.value.clone())));
    if !unread.is_empty() {
        notes.push(("import.columns-unread", unread));
    }
    let hidden = table::join_names(table.source.hidden.iter().map(u32::to_string));
    if !hidden.is_empty() {
        let code = match file.options.hidden_rows {
            Some(true) => "import.hidden-rows-read",
            _ => "import.hidden-rows",
        };
        notes.push((code, hidden));
    }
    let sheet = table.source.sheet.as_deref().unwrap_or_default();
    report.notes.extend(notes.into_iter().map(|(code, value)| ImportNote {
        code: code.to_owned(),
        reason: i18n::translate(language, code, &[("value", &value), ("sheet", sheet)]),
        value,
    }));
    let number = (0..table.headers.len()).find(|column| field(*column).is_some_and(|field| field == "number"));
    for (row, column, name) in &table.source.uncalculated {
        let (Some(field), Ok(at)) = (field(*column), table.rows.binary_search_by_key(row, |(row, _)| *row)) else {
            continue;
        };
        if corrections.iter().any(|cell| cell.row == *row && cell.field == *field) {
            continue;
        }
        let id = number.and_then(|column| table.rows[at].1.get(column));
        let code = "import.formula-no-value";
        report.doubtful.push(RowProblem {
            row: *row,
            id: id.map(|cell| cell.text).unwrap_or_default(),
            field: field.clone(),
            value: String::new(),
            code: code.to_owned(),
            reason: i18n::translate(language, code, &[("cell", name)]),
        });
    }
}

/// One note per column with inferred years, and one for all unknown places.
pub(in crate::files) fn from_cell_remarks(
    remarks: &[Remark],
    mapping: &Mapping,
    language: Language,
) -> Vec<ImportNote> {
    let with_code = |code: &'static str| remarks.iter().filter(move |remark| remark.code == code);
    // One example for each year.
    let mut examples: BTreeMap<&str, BTreeMap<_, String>> = BTreeMap::new();
    for Remark { field, value, .. } in with_code(YEAR_ASSUMED) {
        let year = value.rsplit(' ').next().and_then(|day| day.get(..4));
        examples
            .entry(field)
            .or_default()
            .entry(year)
            .or_insert_with(|| value.clone());
    }
    let years = examples.into_iter().map(|(field, examples)| {
        let column = mapping.columns.iter().find(|(_, mapped)| *mapped == field);
        let column = column.map_or(field, |(header, _)| header.as_str());
        let value = table::join_names(examples.into_values());
        ImportNote {
            code: YEAR_ASSUMED.to_owned(),
            reason: i18n::translate(language, YEAR_ASSUMED, &[("column", column), ("value", &value)]),
            value,
        }
    });
    let places: BTreeSet<String> = with_code(PLACE_UNKNOWN).map(|remark| remark.value.clone()).collect();
    let places =
        (!places.is_empty()).then(|| import_note(PLACE_UNKNOWN, &table::join_names(places.into_iter()), language));
    let listed = [CENTIMETRES, VOLUME, CURRENCY_DROPPED, REMARKS_DROPPED]
        .into_iter()
        .filter_map(|code| {
            let rows = table::join_names(with_code(code).map(|remark| remark.value.clone()));
            (!rows.is_empty()).then(|| import_note(code, &rows, language))
        });
    let plain = with_code(BEST_BEFORE).next();
    let plain = plain.map(|_| import_note(BEST_BEFORE, "", language));
    years.chain(places).chain(listed).chain(plain).collect()
}

/// A note whose message has one value.
pub(in crate::files) fn import_note(code: &str, value: &str, language: Language) -> ImportNote {
    ImportNote {
        code: code.to_owned(),
        value: value.to_owned(),
        reason: i18n::translate(language, code, &[("value", value)]),
    }
}

fn has_values(table: &Table, column: usize) -> bool {
    table.rows.iter().any(|(_, cells)| !cells.text(column).is_empty())
}
