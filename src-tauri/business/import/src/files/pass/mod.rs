//! Runs a reader over a file, with the questions that no single row raises: unread columns, struck rows and totals.
//! Which columns and rows the reader takes is known only afterwards, so a file with such a question is read twice. An
//! unread column is one that is mapped to no field. It is a `Suspect` if it may change what its rows mean, as a column
//! `Cancelled?` would. A mark is a word in it that says to leave the row out. A question holds back its rows: they are
//! not imported until it is answered.

pub(super) mod bare_totals;
pub(super) mod column_values;
mod completion;
pub(super) mod hidden_columns;
mod reading;
mod stock_column;
pub(super) mod totals;

use super::readings::columns::{hold_unconfirmed, layout_of, without_ignored};
use super::report::labels::COLUMN;
use super::source::mappings::column_of;
use super::source::{ImportContent, ImportFile, milestones};
use super::types::{CorrectedCell, ImportNote};
use base::error::Result;
use base::i18n::Language;
use formats::answers::{Question, question_id};
use formats::fields::SheetKind;
use formats::table::{self, Table};
use formats::unread_columns::{self, Evidence, Suspect};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The topic of the one question about all other unread columns of a layout.
pub(super) const OTHER_COLUMNS: &str = "other-columns";
/// Separates the headers that the `OTHER_COLUMNS` question names.
pub(super) const HEADER_SEPARATOR: &str = " · ";
const EACH: &str = "each";
const IGNORE: &str = "ignore";
const SKIP: &str = "skip";
/// The header fields of an order or packing list, which a sheet may state only in the document's first row.
const DOCUMENT_FIELDS: &str = "number customer customer_number customer_country address postcode city ordered reference \
    currency incoterm place due payment_terms freight order_discount total order shipment container container_type seal \
    from to mode";

/// A file as it was read.
pub(super) struct Pass {
    /// With its questions, and the mapping and rows that the answers leave.
    pub(super) file: ImportFile,
    /// Before any answer about a column or row was applied.
    pub(super) original: ImportFile,
    pub(super) notes: Vec<ImportNote>,
}

/// Calls `read`, and calls it again if a question then holds back further rows. Returns the last result.
pub(super) fn run<T>(
    file: &ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
    read: impl Fn(&ImportFile) -> Result<T>,
) -> Result<(T, Pass)> {
    let original = file.clone();
    let mut file = ImportFile {
        answers: file.answers.restarted(),
        content: without_ignored(file),
        ..file.clone()
    };
    if let ImportContent::Sheet(_, table) = &original.content {
        hidden_columns::ask(&file.answers, table);
    }
    let (mut outcome, notes) = read_and_ask(&mut file, corrections, language, &read)?;
    // A reader finds an invalid answer about a status only after it has accepted the row, so it must read again.
    let has_invalid = file
        .answers
        .asked()
        .iter()
        .any(|asked| asked.invalid.is_some() && asked.topic.ends_with("status"));
    if hold_unconfirmed(&file) || has_invalid {
        drop(outcome);
        outcome = read(&file)?;
    }
    Ok((outcome, Pass { file, original, notes }))
}

/// Applies the answers about columns and rows to `file`, reads it, then asks about unread columns and wrong totals.
fn read_and_ask<T>(
    file: &mut ImportFile,
    corrections: &[CorrectedCell],
    language: Language,
    read: &impl Fn(&ImportFile) -> Result<T>,
) -> Result<(T, Vec<ImportNote>)> {
    // Only a plain sheet is asked about here. A shop's export has a known layout.
    let (ImportContent::Sheet(sheet, mut table), None) = (file.content.clone(), file.shop) else {
        return Ok((read(file)?, Vec::new()));
    };
    bare_totals::restore_lines(file, &mut table);
    let mut removed = struck_rows(file, &table);
    let mut suspects = column_values::suspects(file, sheet, &table);
    ask_about_marks(file, sheet, &table, &mut suspects, &mut removed);
    let others = other_columns(file, sheet, &table, &suspects);
    suspects.extend_from_slice(&others);
    let mut open = apply_answers(file, sheet, &table, suspects, &mut removed);
    stock_column::settle(file, sheet, &table, &mut removed);
    open.retain(|suspect| !file.mapping.columns.contains_key(&table.headers[suspect.column]));
    for (row, reason) in &removed {
        file.answers.leave_out(*row, reason);
    }
    if sheet.has_invoices() {
        file.left_out_numbers = left_out_numbers(file, &table, &removed);
    }
    file.content = ImportContent::Sheet(sheet, without_rows(file, sheet, &table, &removed));
    // Only a first reading shows which columns and rows the reader uses, so the remaining questions follow it.
    let mut outcome = read(file)?;
    let holds = file.answers.hold_count();
    ask_about_open(file, sheet, &table, open, &others);
    let notes = totals::check(file, sheet, &table, corrections, language);
    if file.answers.hold_count() > holds {
        drop(outcome);
        outcome = read(file)?;
    }
    Ok((outcome, notes))
}

fn is_answered(file: &ImportFile, sheet: SheetKind, header: &str) -> bool {
    file.answers
        .has_answer(&question_id(COLUMN, &column_value(sheet, header)))
}

/// The unread columns that hold information but are neither suspects, known milestones nor tariff codes.
fn other_columns(file: &ImportFile, sheet: SheetKind, table: &Table, suspects: &[Suspect]) -> Vec<Suspect> {
    let known = milestones::headers_without_field(file);
    // The tariff code belongs to the product, so it changes nothing in a row that names one.
    let is_tariff_code = |header: &str| {
        sheet.public_field("product").is_some() && {
            let as_product = SheetKind::Products.guess_mapping(&[header.to_owned()]).columns;
            as_product.values().any(|field| field == "hs")
        }
    };
    let is_other = |column: usize| {
        let header = &table.headers[column];
        suspects.iter().all(|suspect| suspect.column != column) && !known.contains(header) && !is_tariff_code(header)
    };
    unread_columns::informative(sheet, table, &file.mapping, is_other)
}

/// Changes the mapping and the removed rows by the answers about these columns. Returns those without an answer.
fn apply_answers(
    file: &mut ImportFile,
    sheet: SheetKind,
    table: &Table,
    suspects: Vec<Suspect>,
    removed: &mut BTreeMap<u32, &'static str>,
) -> Vec<Suspect> {
    let mut open = Vec::new();
    for mut suspect in suspects {
        suspect
            .rows
            .retain(|row| !file.hides(table, *row) && !removed.contains_key(row));
        let header = &table.headers[suspect.column];
        if !is_answered(file, sheet, header) {
            open.push(suspect);
            continue;
        }
        match ask_about_column(file, sheet, table, &suspect).as_deref() {
            None | Some(IGNORE) => {}
            Some(SKIP) => {
                file.answers.mark_read(header);
                // With `Evidence::Form`, no word is a known mark, and `ask_about_marks` has asked about each word.
                if suspect.evidence != Evidence::Form {
                    removed.extend(suspect.rows.iter().map(|row| (*row, "marked")));
                }
            }
            Some(field) => {
                file.mapping.columns.retain(|_, mapped| mapped != field);
                file.mapping.columns.insert(header.clone(), field.to_owned());
            }
        }
    }
    open
}

/// Asks about the columns that no reader has taken: singly about the suspicious ones, and once about all `others`.
fn ask_about_open(file: &ImportFile, sheet: SheetKind, table: &Table, open: Vec<Suspect>, others: &[Suspect]) {
    let left_out = file.answers.left_out();
    let asked = file.answers.asked();
    let mut unexplained = Vec::new();
    for mut suspect in open {
        let header = &table.headers[suspect.column];
        suspect
            .rows
            // A row that is left out needs no answer, unless it is read as part of another row.
            .retain(|row| left_out.get(row).is_none_or(|reason| *reason == "part"));
        if suspect.rows.is_empty() || file.answers.is_read(header) {
            continue;
        }
        // A column with only its form against it joins the collective question, unless a reader asked about it.
        match suspect.evidence {
            Evidence::Form if asked.iter().any(|asked| asked.column == *header) => {}
            Evidence::Form => unexplained.push(suspect),
            Evidence::Words | Evidence::Values => {
                ask_about_column(file, sheet, table, &suspect);
            }
        }
    }
    if ask_about_others(file, sheet, table, &unexplained, others).as_deref() == Some(EACH) {
        for suspect in &unexplained {
            ask_about_column(file, sheet, table, suspect);
        }
    }
}

/// Asks once whether to ignore the `unexplained` columns or to ask about each. The answer holds for every file with
/// these headers. All rows wait for it, since an empty cell may mean something too.
fn ask_about_others(
    file: &ImportFile,
    sheet: SheetKind,
    table: &Table,
    unexplained: &[Suspect],
    others: &[Suspect],
) -> Option<String> {
    let layout = layout_of(file, &table.headers);
    if unexplained.is_empty() && !file.answers.is_given(&question_id(OTHER_COLUMNS, &layout)) {
        return None;
    }
    let is_named = |other: &&Suspect| {
        unexplained.iter().any(|open| open.column == other.column)
            || is_answered(file, sheet, &table.headers[other.column])
    };
    let named = others.iter().filter(is_named);
    let headers = Vec::from_iter(named.map(|other| table.headers[other.column].as_str()));
    if headers.is_empty() {
        return None;
    }
    file.answers.require(Question {
        topic: OTHER_COLUMNS,
        value: &layout,
        column: &headers.join(HEADER_SEPARATOR),
        choices: &[IGNORE, EACH],
        is_remembered: true,
        ..Question::default()
    })
}

/// Identifies the question about a column. It includes the kind of sheet, since a header's meaning depends on that.
pub(super) fn column_value(sheet: SheetKind, header: &str) -> String {
    format!("{}/{header}", sheet.name())
}

fn ask_about_column(file: &ImportFile, sheet: SheetKind, table: &Table, suspect: &Suspect) -> Option<String> {
    let column = &table.headers[suspect.column];
    let mut choices = vec![IGNORE];
    if suspect.marks_rows {
        choices.push(SKIP);
    }
    choices.extend(sheet.fields().iter().map(|field| field.name));
    let question = Question {
        topic: COLUMN,
        value: &column_value(sheet, column),
        column,
        choices: &choices,
        // A column without a header is named by its position, which says nothing about the next file.
        is_remembered: *column != table::placeholder_header(suspect.column),
        ..Question::default()
    };
    file.answers.require_for(question, suspect.rows.iter().copied())
}

/// Asks about each word in an unread column that may mark its row as one to leave out. The answer "skip" for the whole
/// column covers only the words that are known marks.
fn ask_about_marks(
    file: &ImportFile,
    sheet: SheetKind,
    table: &Table,
    suspects: &mut [Suspect],
    removed: &mut BTreeMap<u32, &'static str>,
) {
    let headers = table.headers.iter().enumerate();
    for (index, column) in headers.filter(|(_, header)| !file.mapping.columns.contains_key(*header)) {
        let answer = file
            .answers
            .answer_to(&question_id(COLUMN, &column_value(sheet, column)))
            .unwrap_or_default();
        let skips = answer.eq_ignore_ascii_case(SKIP);
        // The user has ignored the column or given it a field, so its words are no marks.
        if !skips && !answer.is_empty() {
            continue;
        }
        let suspect = suspects
            .iter_mut()
            .find(|suspect| suspect.column == index && suspect.marks_rows);
        let mut marks = unread_columns::possible_marks(sheet, table, index, skips || suspect.is_some());
        marks.retain(|(row, _)| !file.hides(table, *row) && !removed.contains_key(row));
        if let Some(suspect) = suspect {
            marks.retain(|(row, _)| suspect.rows.binary_search(row).is_err());
            // Until the column is answered with "skip", these rows wait for that question instead of their own.
            if !skips {
                suspect.rows.extend(marks.iter().map(|(row, _)| *row));
                continue;
            }
        }
        for (row, text) in marks {
            let answer = file.answers.require(Question {
                topic: "mark",
                value: &format!("{column}: {text}"),
                column,
                row: Some(row),
                choices: &[SKIP, "import"],
                accepts_text: false,
                is_remembered: true,
            });
            if answer.as_deref() == Some(SKIP) {
                removed.insert(row, "marked");
            }
        }
    }
}

/// The struck rows that the user leaves out. Some clerks strike what is cancelled, others what is done.
fn struck_rows(file: &ImportFile, table: &Table) -> BTreeMap<u32, &'static str> {
    // A struck remark or unread cell does not strike its row.
    let is_read = |column: usize| {
        let field = table
            .headers
            .get(column)
            .and_then(|header| file.mapping.columns.get(header));
        field.is_some_and(|field| field != "remarks")
    };
    let cells = table
        .source
        .struck
        .iter()
        .filter(|(row, column)| is_read(*column) && !file.hides(table, *row));
    let mut rows: BTreeMap<u32, &str> = cells.map(|(row, _)| (*row, "struck")).collect();
    if !skips_struck(file, rows.keys().copied()) {
        rows.clear();
    }
    rows
}

/// Asks whether struck rows are left out. These rows wait for the answer.
pub(super) fn skips_struck(file: &ImportFile, rows: impl Iterator<Item = u32>) -> bool {
    let question = Question {
        topic: "struck",
        value: "rows",
        choices: &[SKIP, "import"],
        ..Question::default()
    };
    file.answers.require_for(question, rows).as_deref() == Some(SKIP)
}

/// The document number of each removed or hidden row that has one.
fn left_out_numbers(file: &ImportFile, table: &Table, removed: &BTreeMap<u32, &str>) -> BTreeMap<u32, String> {
    let Some(column) = column_of(table, &file.mapping, "number") else {
        return BTreeMap::new();
    };
    let numbered = table.rows.iter().filter(|(_, cells)| !cells.text(column).is_empty());
    numbered
        .filter(|(row, _)| removed.contains_key(row) || file.hides(table, *row))
        .map(|(row, cells)| (*row, cells.text(column).to_owned()))
        .collect()
}

/// The table without the `removed` rows. A removed or hidden row of an order or packing list first copies its
/// `DOCUMENT_FIELDS` into the empty cells of the next row, which would otherwise continue the previous document.
fn without_rows(file: &ImportFile, sheet: SheetKind, table: &Arc<Table>, removed: &BTreeMap<u32, &str>) -> Arc<Table> {
    let continues = matches!(sheet, SheetKind::Orders | SheetKind::Packing);
    if removed.is_empty() && (!continues || table.source.hidden.is_empty()) {
        return Arc::clone(table);
    }
    let columns = |fields: &str| -> Vec<usize> {
        fields
            .split(' ')
            .filter_map(|field| column_of(table, &file.mapping, field))
            .collect()
    };
    let keys = columns("number order shipment");
    let head = columns(DOCUMENT_FIELDS);
    let mut rest = Table::clone(table);
    for next in (1..rest.rows.len()).filter(|_| continues) {
        let (row, above) = &rest.rows[next - 1];
        let (_, below) = &rest.rows[next];
        let is_same = |key: &usize| ["", above.text(*key)].contains(&below.text(*key));
        if (removed.contains_key(row) || file.hides(table, *row)) && keys.iter().all(is_same) {
            let source = |i: usize| {
                if head.contains(&i) && below.text(i).is_empty() {
                    above
                } else {
                    below
                }
            };
            let filled = (0..table.headers.len())
                .map(|i| source(i).get(i).unwrap_or_default())
                .collect();
            rest.rows[next].1 = filled;
        }
    }
    rest.rows.retain(|(row, _)| !removed.contains_key(row));
    Arc::new(rest)
}
