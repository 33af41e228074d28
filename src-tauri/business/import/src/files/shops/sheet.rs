//! Groups the rows of a shop's export into orders, and reads their cells by field. An `Export` is the whole sheet, and
//! `OrderRows` is one order with its errors and warnings. Struck-through rows are left out if the user says so.

use crate::files::pass;
use crate::files::report::questions;
use crate::files::report::remark::Remark;
use crate::files::source::ImportFile;
use crate::files::types::{CorrectedCell, ImportOptions, ImportQuestion};
use formats::answers::{Answers, Question};
use formats::dates::{self, DateOrder};
use formats::shop_layouts::{ShopColumns, ShopLayout};
use formats::spelling::spelling_key;
use formats::table::{Cell, Row, Table};
use formats::values::{self, DecimalMark};
use formats::{currencies, vocabulary};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// From this many rows on, an order caches its cells. Shorter orders are cheaper to search again.
const LONG_ORDER_ROWS: usize = 16;

/// The sense of a word in `assets/import/shop-words.tsv`.
pub(super) fn sense(word: &str) -> Option<&'static str> {
    static SENSES: LazyLock<BTreeMap<String, &str>> = LazyLock::new(|| {
        let mut all = BTreeMap::new();
        for cells in vocabulary::split_lines(include_str!("../../../../../../assets/import/shop-words.tsv")) {
            let words = cells[1..].iter().flat_map(|cell| cell.split('|'));
            all.extend(words.map(|word| (spelling_key(word), cells[0])));
        }
        all
    });
    // WooCommerce stores its statuses with this prefix.
    SENSES.get(&spelling_key(word.trim_start_matches("wc-"))).copied()
}

/// A row with its number in the sheet.
pub(super) type SheetRow = (u32, Row);

pub(super) struct Export<'a> {
    pub(super) layout: &'static ShopLayout,
    pub(super) answers: &'a Answers,
    pub(super) date_orders: Vec<DateOrder>,
    pub(super) date_question: Option<ImportQuestion>,
    /// For amounts such as `1,250`.
    pub(super) decimal_mark: Option<DecimalMark>,
    /// The platform's name, or the id of a firm's own layout.
    pub(super) platform: String,
    pub(super) table: &'a Table,
    pub(super) columns: ShopColumns,
    corrections: &'a [CorrectedCell],
}

impl<'a> Export<'a> {
    pub(super) fn new(
        layout: &'static ShopLayout,
        table: &'a Table,
        answers: &'a Answers,
        corrections: &'a [CorrectedCell],
    ) -> Self {
        Self {
            platform: layout.platform.to_owned(),
            layout,
            answers,
            date_orders: Vec::new(),
            date_question: None,
            decimal_mark: None,
            table,
            columns: layout.columns(&table.headers),
            corrections,
        }
    }

    /// The field that dates an order.
    pub(super) fn day_field(&self) -> &'static str {
        if self.has("ordered") { "ordered" } else { "paid_at" }
    }

    /// Finds how numbers and dates are written, once the columns are settled.
    pub(super) fn infer_formats(&mut self, options: &ImportOptions) {
        let mark_of = |cell: Cell| values::decimal_mark_of(currencies::split(&cell.text).1);
        let mark = ["total", "amount", "price"]
            .into_iter()
            .find_map(|field| self.column(field).find_map(mark_of));
        self.decimal_mark = questions::chosen_decimal_mark(options, "total").or(mark);
        self.infer_date_order(options);
    }

    /// A spreadsheet may have rewritten the dates, so the layout's order counts only if all of them fit it.
    fn infer_date_order(&mut self, options: &ImportOptions) {
        let all: Vec<_> = self
            .column(self.day_field())
            .filter_map(|cell| Some((dates::parse_cell(&cell)?, cell.text)))
            .collect();
        let mut orders = vec![DateOrder::Dmy, DateOrder::Mdy];
        for (date, _) in all.iter().filter(|(date, _)| date.separator.is_some()) {
            orders.retain(|order| date.days.iter().any(|(own, _)| own == order));
        }
        for (name, order) in [("dmy", DateOrder::Dmy), ("mdy", DateOrder::Mdy)] {
            if self.layout.has_trait(name) && orders.contains(&order) {
                orders = vec![order];
            }
        }
        let unclear = all.into_iter().find(|(date, _)| date.day(&orders).is_none());
        self.date_question = unclear.map(|(date, text)| {
            questions::date_question(
                "ordered",
                self.header(self.day_field()),
                (&text, date),
                &orders,
                options,
            )
        });
        self.date_orders = questions::chosen_order(options, "ordered").map_or(orders, |order| vec![order]);
    }

    pub(super) fn columns(&self, field: &str) -> &[usize] {
        self.columns.get(field).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has(&self, field: &str) -> bool {
        !self.columns(field).is_empty()
    }

    /// Whether the file lacks a column that its layout needs to tell which orders are not to be shipped.
    pub(super) fn lacks_status(&self) -> bool {
        // An empty entry is a field that the layout has and the file lacks.
        let is_missing = |field: &str| self.columns.get(field).is_some_and(Vec::is_empty);
        !self.has("status") && ["status", "paid_at", "shipped_at"].into_iter().any(is_missing)
    }

    fn header(&self, field: &str) -> &str {
        self.columns(field)
            .first()
            .map_or("", |column| &self.table.headers[*column])
    }

    /// The filled cells of a field in all rows.
    pub(super) fn column(&self, field: &str) -> impl Iterator<Item = Cell> {
        self.table.rows.iter().filter_map(move |row| self.cell(row, field))
    }

    /// The filled cells of a field in one row.
    pub(super) fn cells(&self, (number, row): &SheetRow, field: &str) -> Vec<Cell> {
        let corrected = self
            .corrections
            .iter()
            .find(|cell| cell.row == *number && cell.field == field);
        let mut cells: Vec<Cell> = match corrected {
            Some(cell) => vec![Cell::from_text(&cell.value)],
            None => self
                .columns(field)
                .iter()
                .filter_map(|column| row.get(*column))
                .collect(),
        };
        cells.retain(|cell| !["", "-", "--", "N/A", "n/a", "NULL", "null"].contains(&cell.text.as_str()));
        cells
    }

    pub(super) fn cell(&self, row: &SheetRow, field: &str) -> Option<Cell> {
        self.cells(row, field).into_iter().next()
    }

    pub(super) fn text(&self, row: &SheetRow, field: &str) -> String {
        self.cell(row, field).unwrap_or_default().text
    }

    /// Groups the rows by shop and order number, adjacent or not. An order with any visible row is read whole.
    pub(super) fn orders(&self, file: Option<&ImportFile>) -> Vec<OrderRows<'_>> {
        let mut orders = Vec::<OrderRows<'_>>::new();
        let mut order_indices = BTreeMap::new();
        let mut order_above = None;
        for row in &self.table.rows {
            let &(line, _) = row;
            let number = self.text(row, "number");
            let text = |field: &str| self.text(row, field);
            // A row without a digit in these fields describes the columns, or is a footer.
            if self.has("number")
                && !["number", "quantity", "items"]
                    .iter()
                    .any(|field| text(field).contains(char::is_numeric))
            {
                self.answers.leave_out(line, "no-data");
                continue;
            }
            let order_index = if number.is_empty() {
                // Merged cells saved as CSV leave an order's further rows without number, total, recipient and day.
                let is_continuation = ["total", "recipient", self.day_field()]
                    .iter()
                    .all(|field| text(field).is_empty());
                if is_continuation { order_above } else { None }
            } else {
                Some(
                    *order_indices
                        .entry((text("shop"), number.clone()))
                        .or_insert(orders.len()),
                )
            };
            let order_index = order_index.unwrap_or(orders.len());
            order_above = Some(order_index);
            match orders.get_mut(order_index) {
                Some(order) => order.rows.push(row),
                None => orders.push(OrderRows {
                    export: self,
                    number: values::whole_digits(&number).unwrap_or(number),
                    first_row: line,
                    rows: vec![row],
                    struck_through_rows: Vec::new(),
                    found_cells: RefCell::default(),
                    errors: RefCell::default(),
                    warnings: RefCell::default(),
                }),
            }
        }
        if let Some(file) = file {
            orders.retain(|order| !order.rows.iter().all(|(line, _)| file.hides(self.table, *line)));
            if !self.table.source.struck.is_empty() {
                self.ask_about_struck(file, &mut orders);
            }
        }
        orders
    }

    /// Marks the struck-through rows that the user leaves out. Struck goods drop their line, and any other struck cell
    /// drops the whole order.
    fn ask_about_struck(&self, file: &ImportFile, orders: &mut [OrderRows<'_>]) {
        let cells: BTreeSet<_> = self.table.source.struck.iter().copied().collect();
        let is_struck = |(line, _): &SheetRow, field: &str| {
            self.columns(field)
                .iter()
                .any(|column| cells.contains(&(*line, *column)))
        };
        let is_line = |row: &&SheetRow| {
            ["product", "name"].iter().any(|field| self.cell(row, field).is_some())
                && ["product", "name", "quantity", "price", "amount"]
                    .iter()
                    .any(|field| is_struck(row, field))
        };
        for order in orders {
            let mut struck = order.rows.clone();
            struck.retain(|row| {
                self.columns
                    .keys()
                    .any(|field| *field != "remarks" && is_struck(row, field))
            });
            if !struck.is_empty() && pass::skips_struck(file, [order.first_row].into_iter()) {
                let rows = if struck.iter().all(is_line) {
                    &struck
                } else {
                    &order.rows
                };
                order.struck_through_rows = rows.iter().map(|(line, _)| *line).collect();
            }
        }
    }
}

/// The rows of one order, with the remarks on them.
pub(super) struct OrderRows<'a> {
    pub(super) export: &'a Export<'a>,
    pub(super) number: String,
    pub(super) first_row: u32,
    pub(super) rows: Vec<&'a SheetRow>,
    /// Only those that the user leaves out.
    pub(super) struck_through_rows: Vec<u32>,
    /// The results of [`Self::cells`] in a long order, since each row asks for fields that no row may fill.
    found_cells: RefCell<BTreeMap<String, Vec<Cell>>>,
    pub(super) errors: RefCell<Vec<(u32, Remark)>>,
    pub(super) warnings: RefCell<Vec<(u32, Remark)>>,
}

impl OrderRows<'_> {
    /// The cells of a field of the whole order, from the first row that has any.
    pub(super) fn cells(&self, field: &str) -> Vec<Cell> {
        let search = || {
            let mut filled = self.rows.iter().map(|row| self.export.cells(row, field));
            filled.find(|cells| !cells.is_empty()).unwrap_or_default()
        };
        if self.rows.len() < LONG_ORDER_ROWS {
            return search();
        }
        let mut found = self.found_cells.borrow_mut();
        found.entry(field.to_owned()).or_insert_with(search).clone()
    }

    pub(super) fn cell(&self, field: &str) -> Option<Cell> {
        self.cells(field).into_iter().next()
    }

    pub(super) fn text(&self, field: &str) -> Option<String> {
        self.cell(field).map(|cell| cell.text)
    }

    pub(super) fn refuse(&self, row: u32, field: &str, value: &str, code: &'static str) {
        self.errors.borrow_mut().push((row, Remark::new(field, value, code)));
    }

    pub(super) fn warn(&self, field: &str, value: &str, code: &'static str) {
        self.warnings
            .borrow_mut()
            .push((self.first_row, Remark::new(field, value, code)));
    }

    pub(super) fn is_struck(&self) -> bool {
        self.struck_through_rows.len() == self.rows.len()
    }

    pub(super) fn has_errors(&self) -> bool {
        !self.errors.borrow().is_empty()
    }

    /// What `parse` makes of the answer to a question. Until there is one, the order waits.
    pub(super) fn ask<T>(&self, field: &str, question: Question<'_>, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let row = question.row.unwrap_or(self.first_row);
        let column = if question.column.is_empty() {
            self.export.header(field)
        } else {
            question.column
        };
        let answer = self.export.answers.ask(Question {
            row: Some(row),
            column,
            ..question
        });
        let parsed = answer.as_deref().and_then(parse);
        if parsed.is_none() {
            self.export.answers.reject(question.topic, question.value);
            let open = Remark::open_question("", question.topic, question.value, column);
            self.errors.borrow_mut().push((row, open));
        }
        parsed
    }
}

/// A question whose answer is chosen or typed, and remembered.
pub(super) fn question<'a>(topic: &'static str, value: &'a str, choices: &'a [&'a str]) -> Question<'a> {
    Question {
        topic,
        value,
        choices,
        accepts_text: true,
        is_remembered: true,
        ..Question::default()
    }
}
