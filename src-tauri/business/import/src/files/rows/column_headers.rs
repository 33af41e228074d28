//! Reads the header of each mapped column, and asks about one that says more than its field can use. Words in a header
//! that are not understood may change the meaning of every figure under it. The user takes the column as it is, leaves
//! it out, or types what the header means.

use formats::answers::{Answers, Question, question_id};
use formats::columns::keywords::{is_named, is_word};
use formats::fields::{CellType, Field, Header, SheetKind};
use formats::table::Table;
use std::collections::BTreeMap;

const AS_IS: &str = "as-is";
const LEAVE_OUT: &str = "leave-out";

/// The headers by field. A column that the user leaves out loses its field.
pub(super) fn read(
    sheet: SheetKind,
    table: &Table,
    columns: &mut [Option<&'static Field>],
    answers: &Answers,
) -> BTreeMap<&'static str, Header> {
    let mut headers = BTreeMap::new();
    let are_all_foreign = columns.iter().zip(&table.headers).all(|(field, text)| {
        field.is_none_or(|field| field.cell_type != CellType::Money) || is_named(sheet, "foreign", text)
    });
    // `(FCY)` says that an amount is in the invoice's currency, which matters only if another is not.
    let is_in_own_currency = |field: &Field, header: &Header| {
        (are_all_foreign || field.name.starts_with("foreign"))
            && is_word(sheet, "foreign", &header.unknown.concat())
            && !answers.has_answer(&question_id("header", &header.text))
    };
    for (column, (slot, text)) in columns.iter_mut().zip(&table.headers).enumerate() {
        let Some(field) = *slot else { continue };
        let (header, is_understood) = Header::of_field(sheet, field, text);
        // A status sheet is rearranged first, and has checked its own headers by then.
        let header = if is_understood || sheet == SheetKind::Events || is_in_own_currency(field, &header) {
            Some(header)
        } else {
            let filled = table
                .rows
                .iter()
                .filter(|(_, cells)| cells.text(column).contains(char::is_numeric));
            let rows: Vec<u32> = filled.map(|(row, _)| *row).collect();
            ask(sheet, field, header, &rows, answers)
        };
        if let Some(header) = header {
            headers.insert(field.name, header);
        } else {
            *slot = None;
        }
    }
    headers
}

/// The header as the user explains it. Until then the rows that have a figure under it wait, but products go
/// in without their prices.
fn ask(sheet: SheetKind, field: &Field, header: Header, rows: &[u32], answers: &Answers) -> Option<Header> {
    let holds_rows = (sheet, field.name) != (SheetKind::Products, "price");
    let topic = if holds_rows { "header" } else { "price-header" };
    let meanwhile = holds_rows.then(|| header.clone());
    let question = |row: &u32| Question {
        topic,
        value: &header.text,
        column: &header.text,
        row: Some(*row),
        choices: &[AS_IS, LEAVE_OUT],
        accepts_text: true,
        is_remembered: true,
    };
    let answer = rows.first().and_then(|row| answers.ask(question(row)));
    let explained = match answer.as_deref() {
        None => meanwhile,
        Some(AS_IS) => Some(header.clone()),
        Some(LEAVE_OUT) => None,
        Some(text) => header.explained(sheet, field, text).or_else(|| {
            answers.reject(topic, &header.text);
            meanwhile
        }),
    };
    // Every row is added to the question, so that the report counts them all.
    for row in rows {
        if holds_rows {
            answers.require(question(row));
        } else {
            answers.ask(question(row));
        };
    }
    explained
}
