//! Infers how a file formats its numbers, dates and places, per column: from the column itself first, then from the
//! rest of the file.

use super::column_headers;
use super::reader::Importer;
use super::years::YearInference;
use crate::files::report::questions;
use crate::files::types::{ImportOptions, ImportQuestion};
use base::i18n::Language;
use base::memo::Memo;
use chrono::NaiveDate;
use formats::answers::Answers;
use formats::currencies;
use formats::dates::{self, DateOrder, ParsedDate};
use formats::fields::{self, CellType, Field, Header, SheetKind};
use formats::freight_words::Service;
use formats::places::{self, ParsedPlace};
use formats::table::Table;
use formats::values::{self, DecimalMark};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Mode;
use systems::shared::goods::Place;

/// A date order is dropped if it spreads the file's dates over this many more days than another order.
const MAX_EXTRA_SPREAD_DAYS: i64 = 2 * 366;

/// The dates of each field, by row.
type DatesByField = BTreeMap<&'static str, Vec<Option<ParsedDate>>>;

/// The formats inferred for a file.
pub(in crate::files) struct Conventions {
    pub(in crate::files) answers: Answers,
    /// The language of its headers.
    pub(in crate::files) language: Language,
    /// The decimal marks observed in a field: none, one, or both.
    pub(super) decimal_marks: BTreeMap<&'static str, BTreeSet<DecimalMark>>,
    /// The orders that fit a field's dates with this separator.
    pub(in crate::files) date_orders: BTreeMap<(&'static str, char), Vec<DateOrder>>,
    /// Supplies the year for dates that lack one.
    pub(in crate::files) years: YearInference,
    /// The mode of the rows that state none, if the user chose one.
    pub(in crate::files) mode: Option<Mode>,
    headers: BTreeMap<&'static str, Header>,
    /// Fields whose places are UN/LOCODEs.
    pub(in crate::files) locode_fields: BTreeSet<&'static str>,
    /// The places read in columns without and with codes.
    places: [Memo<ParsedPlace>; 2],
    /// The names in each list of stops.
    pub(in crate::files) stops: Memo<Option<Vec<String>>>,
    /// What each text of the column of modes says.
    pub(in crate::files) services: Memo<Option<Service>>,
    /// Questions about the columns that remain ambiguous.
    pub(in crate::files) questions: Vec<ImportQuestion>,
}

impl Conventions {
    /// Knows only the headers, so that a cell with two readings has none.
    pub(in crate::files) fn of_headers(headers: BTreeMap<&'static str, Header>) -> Self {
        Self {
            answers: Answers::default(),
            language: Language::En,
            decimal_marks: BTreeMap::new(),
            date_orders: BTreeMap::new(),
            years: YearInference::new(NaiveDate::default()),
            mode: None,
            headers,
            locode_fields: BTreeSet::new(),
            places: Default::default(),
            stops: Memo::default(),
            services: Memo::default(),
            questions: Vec::new(),
        }
    }

    /// Infers the conventions from all mapped columns.
    pub(super) fn infer(
        sheet: SheetKind,
        table: &Table,
        columns: &mut [Option<&'static Field>],
        options: &ImportOptions,
        importer: &Importer,
    ) -> Self {
        let mut conventions = Self {
            answers: importer.answers.clone(),
            language: fields::detect_language(sheet, &table.headers),
            years: YearInference::new(importer.today),
            mode: questions::chosen_mode(options),
            ..Self::of_headers(column_headers::read(sheet, table, columns, &importer.answers))
        };
        let mut dates = DatesByField::new();
        let mut numbers = Vec::new();
        let mut date_columns = Vec::new();
        for (i, field) in columns.iter().enumerate().filter_map(|(i, field)| Some((i, (*field)?))) {
            let cells = table.rows.iter().map(|(_, cells)| cells.get(i));
            match field.cell_type {
                CellType::Number | CellType::Mass | CellType::Money => {
                    let texts = cells.flatten().filter(|cell| !cell.is_numeric);
                    let texts = texts.map(|cell| values::to_half_width(&cell.text));
                    let texts: Vec<String> = match field.cell_type {
                        CellType::Money => texts
                            .map(|text| currencies::split_signed(currencies::split_per(&text).0).2.to_owned())
                            .collect(),
                        _ => texts.collect(),
                    };
                    let points = texts
                        .iter()
                        .filter_map(|text| values::decimal_mark_of(values::split_unit(text).0));
                    conventions.decimal_marks.insert(field.name, points.collect());
                    numbers.push((field.name, i, texts));
                }
                CellType::Date => {
                    dates.insert(field.name, cells.map(|cell| dates::parse_cell(&cell?)).collect());
                    date_columns.push((field.name, i));
                }
                CellType::Text if matches!(field.name, "from" | "via" | "to" | "place") => {
                    let texts: Vec<&str> = table.rows.iter().map(|(_, cells)| cells.text(i)).collect();
                    if places::holds_codes(&texts) {
                        conventions.locode_fields.insert(field.name);
                    }
                }
                CellType::Text if field.name == "best_before" => {
                    // The column is text, since it may hold months and words too.
                    let days = cells.map(|cell| cell.filter(|cell| dates::parse_month_end(&cell.text).is_none()));
                    let days = days.map(|cell| dates::parse_cell(&cell?).filter(|date| date.has_year));
                    dates.insert(field.name, days.collect());
                    date_columns.push((field.name, i));
                }
                CellType::Text | CellType::Code => {}
            }
        }
        // A column whose own cells show exactly one decimal mark needs no decision.
        numbers.retain(|(field, ..)| conventions.decimal_marks[field].len() != 1);
        conventions.fill_decimal_marks(table.source.separator);
        for (field, column, texts) in &numbers {
            conventions.decide_decimal_mark(field, table, *column, texts, options);
        }
        // The years are needed twice: for the examples of the questions, and again with the orders that were decided.
        conventions.collect_years(table, &dates);
        for (field, column) in date_columns {
            conventions.decide_orders(field, table, column, &dates, options);
        }
        conventions.collect_years(table, &dates);
        conventions
    }

    /// The header of a field's column, with the parts that the field can use.
    pub(in crate::files) fn header(&self, field: &str) -> Option<&Header> {
        self.headers.get(field)
    }

    /// Like [`places::parse`].
    pub(in crate::files) fn place(&self, text: &str, codes: bool) -> ParsedPlace {
        self.places[usize::from(codes)].get(text, || places::parse(text, codes))
    }

    /// The place in a text that is not from a column of UN/LOCODEs, whatever doubt there is about it.
    pub(in crate::files) fn place_by_name(&self, text: &str) -> Place {
        let (place, _doubt) = self.place(text, false);
        place
    }

    /// Resolves a parsed date with the date order of its column.
    pub(in crate::files) fn resolve_day(&self, field: &'static str, date: &ParsedDate) -> Option<NaiveDate> {
        let orders = date
            .separator
            .and_then(|separator| self.date_orders.get(&(field, separator)));
        date.day(orders.map(Vec::as_slice).unwrap_or_default())
    }

    fn collect_years(&mut self, table: &Table, dates: &DatesByField) {
        // An expiry date can lie years after the other dates, so it says nothing about their year.
        for (field, column) in dates.iter().filter(|(field, _)| **field != "best_before") {
            for ((row, _), date) in table.rows.iter().zip(column) {
                let date = date.as_ref().filter(|date| date.has_year);
                if let Some(day) = date.and_then(|date| self.resolve_day(field, date)) {
                    self.years.record(*row, day);
                }
            }
        }
    }

    /// Chooses the decimal mark of a column whose own cells do not determine it.
    fn decide_decimal_mark(
        &mut self,
        field: &'static str,
        table: &Table,
        column: usize,
        texts: &[String],
        options: &ImportOptions,
    ) {
        let points = self.decimal_marks.entry(field).or_default();
        // Where the comma is the decimal mark, spreadsheets separate cells by semicolons.
        if points.is_empty() && table.source.separator == Some(',') && texts.iter().all(|text| !text.contains(',')) {
            points.insert(DecimalMark::Dot);
        }
        if points.is_empty() {
            let open = texts
                .iter()
                .filter(|text| values::package_count(field, values::split_unit(text).0).is_none());
            self.questions
                .extend(questions::number_question(field, &table.headers[column], open, options));
        }
        if let Some(point) = questions::chosen_decimal_mark(options, field) {
            *points = BTreeSet::from([point]);
        }
    }

    /// Chooses a column's date order. The user's choice applies unless a cell contradicts it.
    fn decide_orders(
        &mut self,
        field: &'static str,
        table: &Table,
        column: usize,
        dates: &DatesByField,
        options: &ImportOptions,
    ) {
        let cells = &dates[field];
        let separators: BTreeSet<char> = cells.iter().flatten().filter_map(|date| date.separator).collect();
        for separator in separators {
            let mut orders = candidate_orders(cells, separator, dates, self.language);
            let stated = self.header(field).and_then(|header| header.date_order);
            if let Some(order) = stated.filter(|order| fits_date_order(*order, cells, separator)) {
                orders = vec![order];
            }
            // The first date that the remaining orders do not settle is the example. A field gets one question.
            let open = table.rows.iter().zip(cells).find_map(|((number, row), date)| {
                let date = date.as_ref().filter(|date| date.separator == Some(separator))?;
                let text = row.text(column);
                date.day(&orders)
                    .is_none()
                    .then(|| (text, self.years.fill_in_year(*number, date)))
            });
            if let Some(example) = open.filter(|_| self.questions.iter().all(|question| question.field != field)) {
                self.questions.push(questions::date_question(
                    field,
                    &table.headers[column],
                    example,
                    &orders,
                    options,
                ));
            }
            let chosen = questions::chosen_order(options, field);
            if let Some(order) = chosen.filter(|order| orders.is_empty() || fits_date_order(*order, cells, separator)) {
                orders = vec![order];
            }
            self.date_orders.insert((field, separator), orders);
        }
    }

    /// A column without evidence follows the other columns, and then the separator of a CSV file where the language of
    /// the headers agrees with it. The language alone decides nothing: cells are pasted in from partners abroad.
    fn fill_decimal_marks(&mut self, separator: Option<char>) {
        let mut file: BTreeSet<DecimalMark> = self.decimal_marks.values().flatten().copied().collect();
        match (file.len(), self.language, separator) {
            (0, Language::De, Some(';')) => file = BTreeSet::from([DecimalMark::Comma]),
            (0, Language::Zh, Some(',')) => file = BTreeSet::from([DecimalMark::Dot]),
            // The other columns disagree, so they give no clue.
            (2, ..) => file.clear(),
            _ => {}
        }
        for points in self.decimal_marks.values_mut().filter(|points| points.is_empty()) {
            points.clone_from(&file);
        }
    }
}

/// Whether every date with this separator can be read in this order.
fn fits_date_order(order: DateOrder, column: &[Option<ParsedDate>], separator: char) -> bool {
    let mut alike = column.iter().flatten().filter(|date| date.separator == Some(separator));
    alike.all(|date| date.days.iter().any(|(possible, _)| *possible == order))
}

/// The orders that fit the column, narrowed by each further clue that leaves at least one.
fn candidate_orders(
    column: &[Option<ParsedDate>],
    separator: char,
    file: &DatesByField,
    language: Language,
) -> Vec<DateOrder> {
    let mut orders = vec![DateOrder::Dmy, DateOrder::Mdy, DateOrder::Ymd];
    orders.retain(|order| fits_date_order(*order, column, separator));
    // A file usually writes all its dates in one order.
    narrow_orders(&mut orders, |order| {
        file.values().all(|column| fits_date_order(order, column, separator))
    });
    let spread = |order: DateOrder| {
        let dates = file.values().flatten().flatten().filter(|date| date.has_year);
        let days: BTreeSet<NaiveDate> = dates.filter_map(|date| date.day(&[order])).collect();
        days.first()
            .zip(days.last())
            .map_or(0, |(first, last)| (*last - *first).num_days())
    };
    let min_spread = orders.iter().map(|order| spread(*order)).min().unwrap_or(0);
    narrow_orders(&mut orders, |order| spread(order) <= min_spread + MAX_EXTRA_SPREAD_DAYS);
    if let (Some(departs), Some(due)) = (file.get("departs"), file.get("eta").or(file.get("due"))) {
        // Goods depart before they are due.
        narrow_orders(&mut orders, |order| {
            let day = |date: &Option<ParsedDate>| date.as_ref().filter(|date| date.has_year)?.day(&[order]);
            let mut pairs = departs
                .iter()
                .zip(due)
                .filter_map(|(departs, due)| day(departs).zip(day(due)));
            pairs.all(|(departs, due)| departs <= due)
        });
    }
    // As with numbers, the language counts only together with the form of the cells.
    if (language, separator) == (Language::De, '.') {
        narrow_orders(&mut orders, |order| order == DateOrder::Dmy);
    }
    orders
}

fn narrow_orders(orders: &mut Vec<DateOrder>, predicate: impl Fn(DateOrder) -> bool) {
    if orders.iter().any(|order| predicate(*order)) {
        orders.retain(|order| predicate(*order));
    }
}
