//! Checks the totals of a sheet in each column that adds up. A difference holds back documents that no later import can
//! correct, and is a note otherwise. Packing lists have their own check, since rows may share cartons.

use super::bare_totals;
use crate::files::report::totals::{DIFFERS, TOTAL, wording};
use crate::files::source::ImportFile;
use crate::files::source::mappings::column_of;
use crate::files::types::{CorrectedCell, ImportNote};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::answers::Question;
use formats::decimal::Decimal;
use formats::fields::{CellType, Field, SheetKind};
use formats::table::{Cell, Row, Table};
use formats::totals::{self, Difference, Summand};
use formats::values::{self, DecimalMark};
use formats::vocabulary;
use std::collections::{BTreeMap, BTreeSet};

/// The answer that the supposed total is a further line of the invoice above it.
const LINE: &str = "line";
const SUMMED_FIELDS: &str = "quantity amount gross_amount discount_amount tax credited deposit paid balance \
    packages weight volume net_kg gross_kg";
/// The fields by which rows are grouped for subtotals.
const GROUP_FIELDS: &str = "number customer currency product consignee";
const CREDIT_WORDS: [&str; 5] = ["credit", "gutschrift", "korrektur", "红", "贷"];
const MAX_NOTES: usize = 20;

/// Whether the user has answered that this row is no total. The question stays in the report, so the answer can be
/// changed.
pub(in crate::files) fn is_line(file: &ImportFile, row: u32) -> bool {
    let start = format!("{TOTAL}:{row}/");
    let mut given = file.options.answers.iter().flatten();
    let Some((id, _)) = given.find(|(id, answer)| id.starts_with(&start) && answer.trim().eq_ignore_ascii_case(LINE))
    else {
        return false;
    };
    let header = |field: &str| file.mapping.columns.iter().find(|(_, mapped)| *mapped == field);
    let question = Question {
        topic: TOTAL,
        value: &id[TOTAL.len() + 1..],
        column: header("amount")
            .or(header("balance"))
            .map_or("", |(header, _)| header.as_str()),
        row: Some(row),
        choices: &["rows", LINE],
        ..Question::default()
    };
    file.answers.ask(question).is_some()
}

/// One way in which the sheet's author may have added a column up.
#[derive(Clone, Copy)]
struct Reading {
    mark: DecimalMark,
    /// Every cell counts as it stands, also in a row that is left out, shares a merged cell or is a credit note.
    is_literal: bool,
}

struct Sheet<'a> {
    file: &'a ImportFile,
    table: &'a Table,
    corrections: BTreeMap<(u32, &'a str), &'a str>,
    left_out: BTreeMap<u32, &'static str>,
    totals: Vec<&'a (u32, Row)>,
}

/// Asks about each wrong total if the sheet's records are final, and otherwise returns a note on it.
pub(super) fn check(
    file: &ImportFile,
    kind: SheetKind,
    table: &Table,
    corrections: &[CorrectedCell],
    language: Language,
) -> Vec<ImportNote> {
    if kind == SheetKind::Packing {
        return Vec::new();
    }
    let left_out = file.answers.left_out();
    let found_by_reader = table.rows.iter().filter(|(row, _)| left_out.get(row) == Some(&TOTAL));
    let mut totals: Vec<_> = table.source.totals.iter().chain(found_by_reader).collect();
    totals.order_by_key(|(row, _)| *row);
    let corrections = corrections
        .iter()
        .map(|cell| ((cell.row, cell.field.as_str()), cell.value.as_str()))
        .collect();
    let sheet = Sheet {
        file,
        table,
        corrections,
        left_out,
        totals,
    };
    let mut notes = Vec::new();
    let mut differing = BTreeSet::new();
    for field in SUMMED_FIELDS.split(' ').filter_map(|field| kind.public_field(field)) {
        let Some(at) = sheet.column(field.name) else { continue };
        let column = &table.headers[at];
        for difference in sheet.differences(field, at).unwrap_or_default() {
            differing.insert(difference.row);
            let value = format!("{}/{}/{}", difference.row, difference.stated, difference.read);
            // The reader took the row for a total, but one that does not add up may be an invoice line.
            let may_be_line = kind.has_invoices() && sheet.left_out.contains_key(&difference.row);
            let question = Question {
                topic: TOTAL,
                value: &value,
                column,
                choices: if may_be_line { &["rows", LINE] } else { &["rows"] },
                ..Question::default()
            };
            if !kind.is_final() {
                notes.push(ImportNote {
                    code: DIFFERS.to_owned(),
                    reason: wording(&value, column, language),
                    value,
                });
            } else if let Some(summands) = difference.summands {
                let rows = table.rows[summands].iter().map(|(row, _)| *row);
                file.answers.require_for(question, rows);
            } else {
                file.answers.require(question);
            }
        }
    }
    if kind.has_invoices() {
        bare_totals::ask(file, table, &sheet.totals, &differing);
    }
    notes.truncate(MAX_NOTES);
    notes
}

impl Sheet<'_> {
    fn column(&self, field: &str) -> Option<usize> {
        column_of(self.table, &self.file.mapping, field)
    }

    /// The totals that no reading explains; none if the column cannot be added up.
    fn differences(&self, field: &Field, column: usize) -> Option<Vec<Difference>> {
        let cells = || self.table.rows.iter().filter_map(|(_, row)| row.get(column));
        let has_total = self.totals.iter().any(|(_, row)| !row.text(column).is_empty());
        if !has_total || cells().all(|cell| cell.text.is_empty()) {
            return None;
        }
        let mut texts = cells().filter(|cell| !cell.is_numeric);
        let shown = texts.find_map(|cell| {
            let (number, _) = values::split_unit(&cell.text);
            values::decimal_mark_of(number)
        });
        // A CSV file uses semicolons where the comma is the decimal mark.
        let marks = match (shown, self.table.source.separator) {
            (Some(DecimalMark::Comma), _) | (None, Some(';')) => [DecimalMark::Comma, DecimalMark::Dot],
            _ => [DecimalMark::Dot, DecimalMark::Comma],
        };
        let readings = marks
            .into_iter()
            .flat_map(|mark| [false, true].map(|is_literal| Reading { mark, is_literal }));
        let mut found = readings.map(|reading| self.compare(field, column, reading));
        // The likeliest reading gives the differences. Any other reading under which a total agrees clears that total.
        let mut differences = found.next()??;
        while !differences.is_empty()
            && let Some(others) = found.next()
        {
            let Some(others) = others else { continue };
            let rows: BTreeSet<u32> = others.iter().map(|other| other.row).collect();
            differences.retain(|difference| rows.contains(&difference.row));
        }
        Some(differences)
    }

    /// The totals that differ under one reading. `None` if a cell is no number, or the column mixes units of mass.
    fn compare(&self, field: &Field, column: usize, reading: Reading) -> Option<Vec<Difference>> {
        let groups: Vec<usize> = GROUP_FIELDS.split(' ').filter_map(|field| self.column(field)).collect();
        let document_type = self.column("document_type");
        let mut summands = Vec::<Summand<'_>>::new();
        let mut decimals = 0;
        let mut mass_units = BTreeSet::new();
        let mut figure = |cell: &Cell| {
            let (_, unit) = values::split_unit(&cell.text);
            mass_units.extend(vocabulary::micrograms_per_unit(unit));
            totals::figure(cell, reading.mark)
        };
        for (row, cells) in &self.table.rows {
            let corrected = self
                .corrections
                .get(&(*row, field.name))
                .map(|text| Cell::from_text(text));
            let cell = corrected.or_else(|| cells.get(column)).unwrap_or_default();
            let mut value = Decimal::ZERO;
            if self.counts(*row, column, reading) && !vocabulary::is_placeholder(&cell.text) {
                let figure = figure(&cell)?;
                value = figure.value;
                decimals = decimals.max(figure.decimals);
            }
            let kind = document_type.map(|i| cells.text(i).to_lowercase()).unwrap_or_default();
            if !reading.is_literal && CREDIT_WORDS.iter().any(|word| kind.contains(word)) {
                // A credit note reduces the sum, whichever sign it is written with.
                value = value.min(Decimal::ZERO - value);
            }
            let group = |(place, i): (usize, &usize)| match (cells.text(*i), summands.last()) {
                ("", Some(last)) => last.groups[place],
                (text, _) => text,
            };
            let groups = groups.iter().enumerate().map(group).collect();
            summands.push(Summand {
                row: *row,
                value,
                groups,
            });
        }
        // `20 CTNS` is often written under the pieces.
        let counts_packages = |cell: &Cell| {
            let (_, unit) = values::split_unit(&cell.text);
            vocabulary::parse_package_type(unit).is_some()
        };
        let stated = self
            .totals
            .iter()
            .filter_map(|(row, cells)| Some((*row, cells.get(column)?)));
        let stated = stated.filter(|(_, cell)| field.name != "quantity" || !counts_packages(cell));
        let stated: Vec<_> = stated.filter_map(|(row, cell)| Some((row, figure(&cell)?))).collect();
        // Each row may have been rounded after the total was computed. Whole counts are exact.
        let row_rounding = match field.cell_type {
            CellType::Money => totals::rounding(decimals.max(2)),
            CellType::Number if decimals == 0 => Decimal::ZERO,
            _ => totals::rounding(decimals),
        };
        (mass_units.len() < 2).then(|| totals::compare(&summands, &stated, row_rounding))
    }

    /// Whether a cell is part of the sum under this reading.
    fn counts(&self, row: u32, column: usize, reading: Reading) -> bool {
        let merged_top = self.table.source.merged.get(&(column, row));
        let repeats_merged_cell = merged_top.is_some_and(|top| *top != row);
        match self.left_out.get(&row).copied() {
            Some(TOTAL) => false,
            _ if repeats_merged_cell || self.file.hides(self.table, row) => reading.is_literal,
            // Rows that are merged into another, stored already or paid still belong to the author's sum.
            None | Some("part" | "kept" | "settled") => true,
            Some(_) => reading.is_literal,
        }
    }
}
