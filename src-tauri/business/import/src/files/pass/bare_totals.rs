//! Asks about a row in a list of invoices that has no number or known label and equals the sum of the rows above it.
//! Such a row is either a total or an invoice line that happens to have that amount.

use crate::files::rows::parser::RowParser;
use crate::files::source::ImportFile;
use crate::files::source::mappings::column_of;
use base::sort::IndirectSort;
use formats::answers::{Question, question_id};
use formats::columns::Columns;
use formats::decimal::Decimal;
use formats::spelling::{is_han, tokenize};
use formats::table::{Row, TOTAL_LABELS, Table};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The value of this question is the row number.
const TOPIC: &str = "total-or-line";
const LINE: &str = "line";

fn question(value: &str, row: u32) -> Question<'_> {
    Question {
        topic: TOPIC,
        value,
        row: Some(row),
        choices: &["total", LINE],
        ..Question::default()
    }
}

/// Whether the user has answered that the row is a line. The question stays in the report, so the answer can be
/// changed.
pub(in crate::files) fn is_line(file: &ImportFile, row: u32) -> bool {
    let value = row.to_string();
    file.answers.has_answer(&question_id(TOPIC, &value))
        && file.answers.ask(question(&value, row)).as_deref() == Some(LINE)
}

/// The rows without an invoice number whose amount is the sum of the last invoices above them. Their text may be a
/// label for a total that we do not know.
pub(in crate::files) struct WordedSums {
    rows: BTreeSet<u32>,
    /// Some row sums several invoices, which shows that all are totals. Otherwise the user is asked about each.
    spans_invoices: bool,
}

impl WordedSums {
    /// `None` if some row without a number is no such sum, which shows that the list has invoice lines.
    pub(in crate::files) fn find(table: &Table, columns: &Columns<'_>) -> Option<Self> {
        let number = columns.column_of("number")?;
        let amounts = columns.numbers_of("amount").or_else(|| columns.numbers_of("balance"))?;
        let mut found = Self {
            rows: BTreeSet::new(),
            spans_invoices: false,
        };
        let mut running = Decimal::ZERO;
        // The running sum before each invoice.
        let mut starts = BTreeSet::new();
        let mut last = Decimal::ZERO;
        for ((row, cells), amount) in table.rows.iter().zip(amounts.iter().copied()) {
            if !cells.text(number).is_empty() {
                starts.insert(running);
                running = running + amount;
                last = amount;
            } else if amount != Decimal::ZERO && !cells.texts().any(has_total_label) {
                // The last few invoices add up to `amount` exactly if the running sum once stood that much lower.
                if !starts.contains(&(running - amount)) {
                    return None;
                }
                found.rows.insert(*row);
                found.spans_invoices |= amount != last;
            }
        }
        Some(found)
    }

    /// Whether the row is a total. One with a due date never is. While its question is open, the row waits as a line.
    pub(in crate::files) fn is_total(&self, row: &mut RowParser<'_>) -> bool {
        let line = row.line;
        if !self.rows.contains(&line) || row.cell("due_date").is_some() {
            return false;
        }
        self.spans_invoices
            || row
                .ask_with("amount", question(&line.to_string(), line))
                .is_some_and(|answer| answer != LINE)
    }
}

/// Puts back the lines that were removed as totals when the table was located.
pub(super) fn restore_lines(file: &ImportFile, table: &mut Arc<Table>) {
    if !table.source.totals.iter().any(|(row, _)| is_line(file, *row)) {
        return;
    }
    let Table { rows, source, .. } = Arc::make_mut(table);
    for line in source.totals.extract_if(.., |(row, _)| is_line(file, *row)) {
        source.skipped.remove(&line.0);
        for note in source.notes.iter_mut().filter(|note| note.code == "import.total-rows") {
            let others = note.value.split(", ").filter(|row| row.parse::<u32>() != Ok(line.0));
            note.value = Vec::from_iter(others).join(", ");
        }
        rows.push(line);
    }
    source.notes.retain(|note| !note.value.is_empty());
    rows.order_by_key(|(row, _)| *row);
}

/// Asks about each unlabelled total, which holds back the invoice above it, unless the list evidently has subtotals.
/// `differing` are the totals that do not add up, about which the user is asked already.
pub(super) fn ask(file: &ImportFile, table: &Table, totals: &[&(u32, Row)], differing: &BTreeSet<u32>) {
    let sums = BTreeSet::from_iter(totals.iter().map(|(row, _)| *row));
    let numbers = table.rows.iter().map(|(row, _)| *row);
    let data = BTreeSet::from_iter(numbers.filter(|row| !sums.contains(row) && !file.hides(table, *row)));
    // A list with subtotals has one for its last invoices too, or before its first.
    let is_enclosed = sums.first() < data.first()
        || (sums.last() > data.last() && sums.last().is_some_and(|last| !differing.contains(last)));
    // Subtotals are evident if most of them add up, and the list is more than a single pair of rows.
    if is_enclosed && differing.len() * 2 < sums.len() && table.rows.len() + table.source.totals.len() > 2 {
        return;
    }
    let amounts = ["amount", "balance", "foreign_amount"].map(|field| column_of(table, &file.mapping, field));
    for (row, cells) in totals.iter().copied() {
        let has_words = cells.texts().any(|text| text.contains(char::is_alphabetic));
        let is_labelled = cells.texts().any(has_total_label) || (has_words && table.source.skipped.contains_key(row));
        let is_figure = |column: &usize| cells.text(*column).contains(|digit| matches!(digit, '1'..='9'));
        if amounts.iter().flatten().any(is_figure)
            && !is_labelled
            && !differing.contains(row)
            && let Some(above) = data.range(..*row).next_back()
        {
            file.answers.require(question(&row.to_string(), *above));
        }
    }
}

pub(in crate::files) fn has_total_label(text: &str) -> bool {
    let words = tokenize(text);
    let is_in_text =
        |label: &str| words.iter().any(|word| word == label) || (label.starts_with(is_han) && text.contains(label));
    TOTAL_LABELS.split(' ').any(is_in_text)
}
