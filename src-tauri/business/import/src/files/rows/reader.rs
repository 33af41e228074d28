//! Turns a table's rows into cells by field, with the mapping, corrections and formats of its file.

use super::conventions::Conventions;
use super::firm_cells::{self, FirmColumn};
use super::parser::RowParser;
use crate::files::report::remark::Remark;
use crate::files::source::ImportFile;
use crate::files::types::{CorrectedCell, ImportOptions};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::answers::Answers;
use formats::countries;
use formats::fields::{Field, SheetKind};
use formats::table::row::Row;
use formats::table::{self, Cell, Mapping, Table};
use ledger::{Party, Subject};
use workspace::open_ledger::Workspace;
use workspace::query::views;

/// The importing party and the import date.
pub(crate) struct Importer {
    pub(crate) party: Party,
    pub(crate) today: NaiveDate,
    pub(crate) answers: Answers,
}

/// A table with its mapping, corrections and inferred formats.
pub(in crate::files) struct SheetReader<'a> {
    pub(in crate::files) sheet: SheetKind,
    pub(in crate::files) table: &'a Table,
    pub(in crate::files) conventions: Conventions,
    pub(in crate::files) answers: Answers,
    pub(in crate::files) mapping: &'a Mapping,
    corrections: &'a [CorrectedCell],
    pub(in crate::files) columns: Vec<Option<&'static Field>>,
    firm_columns: Vec<FirmColumn>,
    /// The unmapped columns without a header. Leading ones do not count, since they may hold row numbers.
    nameless: Vec<usize>,
    reads_hidden: bool,
}

impl<'a> SheetReader<'a> {
    pub(in crate::files) fn new(
        sheet: SheetKind,
        table: &'a Table,
        mapping: &'a Mapping,
        corrections: &'a [CorrectedCell],
        options: &ImportOptions,
        importer: &Importer,
    ) -> Self {
        let mut columns = column_fields(sheet, table, mapping);
        Self {
            sheet,
            table,
            conventions: Conventions::infer(sheet, table, &mut columns, options, importer),
            answers: importer.answers.clone(),
            mapping,
            corrections,
            firm_columns: firm_cells::firm_columns(sheet, table, &columns),
            nameless: (0..columns.len())
                .skip_while(|i| table.headers[*i] == table::placeholder_header(*i))
                .filter(|i| columns[*i].is_none() && table.headers[*i] == table::placeholder_header(*i))
                .collect(),
            columns,
            reads_hidden: options.hidden_rows == Some(true),
        }
    }

    /// Whether a row is left out because it is hidden.
    pub(in crate::files) fn skips(&self, row: u32) -> bool {
        !self.reads_hidden && self.table.source.hidden.contains(&row)
    }

    /// The cells of a row by field.
    pub(in crate::files) fn row(&self, number: u32, cells: &Row) -> RowParser<'_> {
        let mut row = RowParser::new(self.sheet, number, &self.conventions, self.mapping);
        for (topic, value, column) in self.answers.holds(number) {
            row.push_error(Remark::open_question("", topic, &value, &column));
        }
        for (field, value) in &self.mapping.defaults {
            row.put_cell(self.sheet.public_field(field), Cell::from_text(value));
        }
        for (column, field) in self.columns.iter().enumerate().filter(|(_, field)| field.is_some()) {
            row.put_cell(*field, cells.get(column).unwrap_or_default());
        }
        row.join_firm_columns(&self.firm_columns, cells);
        row.count_merged_once(self.table, &self.columns);
        // A separator inside a text puts every cell after it into the wrong column, and the last under no header.
        for cell in self.nameless.iter().filter_map(|i| cells.get(*i)) {
            if !cell.text.is_empty() {
                row.warn("", &cell.text, "import.no-header");
            }
        }
        for cell in self.corrections.iter().filter(|cell| cell.row == number) {
            row.apply_correction(&cell.field, &cell.value);
        }
        if self.sheet == SheetKind::Shipments {
            row.keep_long_addresses();
            row.fill_ends_from_ports();
        }
        row
    }
}

fn column_fields(sheet: SheetKind, table: &Table, mapping: &Mapping) -> Vec<Option<&'static Field>> {
    let field = |header: &String| sheet.public_field(mapping.columns.get(header)?);
    table.headers.iter().map(field).collect()
}

/// The importing party, which must be registered, and today's date.
pub(in crate::files) fn current_importer(workspace: &Workspace, file: &ImportFile) -> Result<Importer> {
    let party = workspace.party();
    let view = views::party_view(workspace, &Subject::party(&party))?;
    view.ok_or(ErrorCode::SharedNotRegistered)?;
    Ok(Importer {
        party,
        today: workspace::query::days::today(workspace),
        answers: file.answers.clone(),
    })
}

impl RowParser<'_> {
    /// Lets a port stand for an end of the route that is empty, or only a country.
    fn fill_ends_from_ports(&mut self) {
        for (end, port) in [("from", "loading"), ("to", "discharge")] {
            let Some(port) = self.given_text(port) else { continue };
            let country = self.conventions.place_by_name(&port).country;
            let is_country_of_port = |text: String| country.is_some() && countries::parse_exact(&text) == country;
            if self.given_text(end).is_none_or(is_country_of_port) {
                self.replace_cell(end, Some(&port));
            }
        }
    }
}
