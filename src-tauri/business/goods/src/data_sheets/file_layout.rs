//! Finds the values in the file of a data sheet, and asks where several sheets or columns could hold them.
//!
//! A *tall* file has one attribute in each row, with its values beside it. A *wide* file has one attribute in each
//! column, and its columns for article, lot and serial number say which goods a row describes.

use super::types::DataSheetChoices;
use base::error::{ErrorCode, Result, UserError};
use formats::spelling::{article_key, is_han, spelling_key};
use formats::table::raw::{self, LeftOut, ShownSheet};
use formats::table::sheet_names::naming;
use formats::table::{Cell, placeholder_header, zero_rows};
use formats::text::IfUnsure;
use formats::values::to_half_width;

const ARTICLE_HEADERS: &str = "article articlenumber sku artikel artikelnummer 货号";
const LOT_HEADERS: &str = "lot lotnumber batch charge chargennummer 批号";
const SERIAL_HEADERS: &str = "serial serialno serialnumber sn seriennummer 序列号";
const ATTRIBUTE_HEADERS: &str = "attribute parameter parameters property merkmal 属性 参数 项目";
const UNIT_HEADERS: &str = "unit units uom einheit 单位";
const VALUE_HEADERS: &str = "value values specification spec typ typical typicalvalue nom nominal nominalvalue rated \
    wert typisch nennwert 值 数值 参数值 规格 典型 典型值 标称 标称值 额定 额定值";
const MIN_HEADERS: &str = "min minimum minvalue minimumvalue lowerlimit minimal mindestwert 最小 最小值 最低 下限";
const MAX_HEADERS: &str = "max maximum maxvalue maximumvalue upperlimit maximal maximalwert 最大 最大值 最高 上限";
const REMARK_HEADERS: &str = "remark remarks note notes comment comments condition conditions testconditions symbol \
    tolerance bemerkung bemerkungen hinweis bedingung toleranz 备注 说明 条件 测试条件 公差 符号";

/// Whether a heading is one of these words, perhaps in two languages.
fn is_among(heading: &str, words: &str) -> bool {
    let key = spelling_key(heading);
    let halves = [key.replace(is_han, ""), key.replace(|c| !is_han(c), "")];
    let is_known = |half: &String| half.is_empty() || words.split_whitespace().any(|word| word == half);
    !key.is_empty() && halves.iter().all(is_known)
}

/// `Weight (g)` is `Weight` and `g`.
pub(super) fn split_unit(heading: &str) -> Option<(String, String)> {
    let heading = to_half_width(heading);
    let (name, unit) = heading.strip_suffix([')', ']'])?.rsplit_once(['(', '['])?;
    Some((name.to_owned(), unit.trim().to_owned()))
}

/// An end of the range in which a value lies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Limit {
    Min,
    Max,
}

/// A value in a file.
pub(super) struct FiledValue {
    /// The number of its row, counted from 1 without the empty and hidden rows.
    pub row: usize,
    pub article: Option<String>,
    pub lot: Option<String>,
    pub serial: Option<String>,
    /// The name of the attribute, as the file writes it.
    pub name: String,
    /// From a column of units, and from the heading of its own column.
    pub units: Vec<String>,
    /// Its row has no other value than its limits.
    pub limit: Option<Limit>,
    pub cell: Cell,
}

/// The values of a file, and what else it holds.
pub(super) struct FiledValues {
    pub values: Vec<FiledValue>,
    pub left_out: LeftOut,
    /// The headings of the filled columns that were not read.
    pub unread_columns: Vec<String>,
}

/// The numbers and names of the goods whose sheet is open.
pub(super) struct OwnNames(pub Vec<String>);

impl OwnNames {
    fn has(&self, text: &str) -> bool {
        !text.is_empty() && self.0.iter().any(|name| article_key(name) == article_key(text))
    }
}

fn question(code: ErrorCode, field: &str, choices: &[&str]) -> UserError {
    code.at(field)
        .with("value", choices.join(", "))
        .with("choices", choices.join("\n"))
}

/// The place of the only one of these that is wanted.
fn only<T>(all: &[T], is_wanted: impl Fn(&T) -> bool) -> Option<usize> {
    let mut wanted = (0..all.len()).filter(|at| is_wanted(&all[*at]));
    wanted.next().filter(|_| wanted.next().is_none())
}

fn choose_sheet(mut sheets: Vec<ShownSheet>, own: &OwnNames, chosen: Option<&str>) -> Result<ShownSheet> {
    if sheets.len() < 2 {
        return Ok(sheets.pop().unwrap_or_default());
    }
    let found = match chosen {
        Some(name) => only(&sheets, |sheet| sheet.name == name),
        None => only(&sheets, |sheet| own.has(&sheet.name))
            .or_else(|| only(&sheets, |sheet| naming(&sheet.name, "data-sheet").is_some())),
    };
    let names = Vec::from_iter(sheets.iter().map(|sheet| sheet.name.as_str()));
    let at = found.ok_or_else(|| question(ErrorCode::DataSheetWhichSheet, "sheet", &names))?;
    Ok(sheets.swap_remove(at))
}

/// What a column of a tall file holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Value,
    Limit(Limit),
    Unit,
    Remark,
    /// The values of some model, or something else.
    Unknown,
}

/// A filled column beside the names of a tall file.
struct Column {
    index: usize,
    /// Its heading, with its position if that is empty or repeated.
    label: String,
    role: Role,
    unit: Option<String>,
}

impl Column {
    fn new(index: usize, names: usize, header: &[Cell], body: &[(Vec<Cell>, usize)], own: &OwnNames) -> Self {
        let heading = text_at(header, index).unwrap_or_default();
        let (name, unit) = split_unit(heading).filter(|_| !own.has(heading)).unzip();
        let roles = [
            (VALUE_HEADERS, Role::Value),
            (MIN_HEADERS, Role::Limit(Limit::Min)),
            (MAX_HEADERS, Role::Limit(Limit::Max)),
            (UNIT_HEADERS, Role::Unit),
            (REMARK_HEADERS, Role::Remark),
        ];
        let named = roles
            .into_iter()
            .find(|(words, _)| is_among(name.as_deref().unwrap_or(heading), words));
        let mut texts = body.iter().filter_map(|(cells, _)| text_at(cells, index));
        let role = match named {
            Some((_, role)) => role,
            None if heading.is_empty() && index == names + 1 => Role::Value,
            None if heading.is_empty() && index > names && !texts.any(|text| text.starts_with(char::is_numeric)) => {
                Role::Unit
            }
            None => Role::Unknown,
        };
        let is_unique = !heading.is_empty() && header.iter().filter(|cell| cell.text == heading).count() == 1;
        let label = if is_unique {
            heading.to_owned()
        } else {
            format!("{heading} {}", placeholder_header(index)).trim().to_owned()
        };
        Self {
            index,
            label,
            role,
            unit,
        }
    }
}

fn text_at(cells: &[Cell], column: usize) -> Option<&str> {
    cells
        .get(column)
        .map(|cell| cell.text.as_str())
        .filter(|text| !text.is_empty())
}

/// The column of our goods, else the only one that is headed as the value. None if the file has only limits.
fn choose_column<'a>(columns: &'a [Column], own: &OwnNames, chosen: Option<&str>) -> Result<Option<&'a Column>> {
    let candidates = Vec::from_iter(
        columns
            .iter()
            .filter(|column| matches!(column.role, Role::Value | Role::Unknown)),
    );
    if candidates.is_empty() {
        return Ok(None);
    }
    let found = match chosen {
        Some(label) => only(&candidates, |column| column.label == label),
        None => only(&candidates, |column| own.has(&column.label))
            .or_else(|| only(&candidates, |column| column.role == Role::Value)),
    };
    let labels = Vec::from_iter(candidates.iter().map(|column| column.label.as_str()));
    let at = found.ok_or_else(|| question(ErrorCode::DataSheetWhichColumn, "column", &labels))?;
    Ok(Some(candidates[at]))
}

/// A sheet without its titles.
struct Grid {
    header: Vec<Cell>,
    /// Each row with its number.
    body: Vec<(Vec<Cell>, usize)>,
    /// The columns of article, lot and serial number.
    naming: [Option<usize>; 3],
}

impl Grid {
    fn new(rows: Vec<Vec<Cell>>) -> Self {
        let is_title = |cells: &Vec<Cell>| cells.iter().filter(|cell| !cell.text.is_empty()).count() == 1;
        // Leading rows with one cell are titles, unless the whole file has only one column.
        let titles = rows.iter().position(|cells| !is_title(cells)).unwrap_or(0);
        let mut rows = rows.into_iter().zip(1..).skip(titles);
        let (header, _) = rows.next().unwrap_or_default();
        let column_of = |words| header.iter().position(|cell| is_among(&cell.text, words));
        Self {
            naming: [ARTICLE_HEADERS, LOT_HEADERS, SERIAL_HEADERS].map(column_of),
            header,
            body: rows.collect(),
        }
    }

    /// The column that names the attributes, if the file is tall.
    fn name_column(&self, own: &OwnNames) -> Option<usize> {
        let headed = self
            .header
            .iter()
            .position(|cell| is_among(&cell.text, ATTRIBUTE_HEADERS));
        headed.or_else(|| self.header.iter().skip(1).any(|cell| own.has(&cell.text)).then_some(0))
    }

    fn value(&self, (cells, row): &(Vec<Cell>, usize), column: usize, name: Option<&str>) -> Option<FiledValue> {
        let cell = cells.get(column).filter(|cell| cell.broken || !cell.text.is_empty())?;
        let [article, lot, serial] = self.naming.map(|column| text_at(cells, column?).map(str::to_owned));
        Some(FiledValue {
            row: *row,
            article,
            lot,
            serial,
            name: name.unwrap_or_default().to_owned(),
            units: Vec::new(),
            limit: None,
            cell: cell.clone(),
        })
    }

    fn wide_values(&self) -> Vec<FiledValue> {
        let mut values = Vec::new();
        for row in &self.body {
            // Zeros alone are values, unless one stands in place of the goods.
            let names_zero = self
                .naming
                .iter()
                .flatten()
                .any(|column| text_at(&row.0, *column) == Some("0"));
            if !(names_zero && zero_rows::is_unused(&row.0)) {
                let columns = (0..row.0.len()).filter(|column| !self.naming.contains(&Some(*column)));
                values.extend(columns.filter_map(|column| self.value(row, column, text_at(&self.header, column))));
            }
        }
        values
    }

    /// The values, and the headings of the columns that hold others.
    fn tall_values(
        &self,
        names: usize,
        own: &OwnNames,
        chosen: Option<&str>,
    ) -> Result<(Vec<FiledValue>, Vec<String>)> {
        let width = self.body.iter().map(|(cells, _)| cells.len()).max().unwrap_or(0);
        // Our own column counts even if it is empty, so that no other takes its place.
        let counts = |column: &usize| {
            let is_filled = self.body.iter().any(|(cells, _)| text_at(cells, *column).is_some());
            !self.naming.contains(&Some(*column))
                && (is_filled || text_at(&self.header, *column).is_some_and(|heading| own.has(heading)))
        };
        let indices = (0..width.max(self.header.len()))
            .filter(|column| *column != names)
            .filter(counts);
        let columns = Vec::from_iter(indices.map(|index| Column::new(index, names, &self.header, &self.body, own)));
        let main = choose_column(&columns, own, chosen)?;
        let unit_column = columns.iter().find(|column| column.role == Role::Unit);
        let mut values = Vec::new();
        for row in self.body.iter().filter(|(cells, _)| !zero_rows::is_unused(cells)) {
            let read = |column: &Column, limit: Option<Limit>| {
                let in_row = unit_column
                    .and_then(|units| text_at(&row.0, units.index))
                    .filter(|unit| !matches!(*unit, "-" | "/"));
                let units = in_row
                    .map(str::to_owned)
                    .into_iter()
                    .chain(column.unit.clone())
                    .collect();
                Some(FiledValue {
                    units,
                    limit,
                    ..self.value(row, column.index, text_at(&row.0, names))?
                })
            };
            let limits = Vec::from_iter(columns.iter().filter_map(|column| match column.role {
                Role::Limit(limit) => read(column, Some(limit)).filter(|value| value.cell.text != "-"),
                _ => None,
            }));
            // Between limits, a dash only says that there is no typical value.
            match main.and_then(|column| read(column, None)) {
                Some(value) if value.cell.text != "-" || limits.is_empty() => values.push(value),
                _ => values.extend(limits),
            }
        }
        let is_read = |column: &Column| {
            [main, unit_column]
                .iter()
                .flatten()
                .any(|read| read.index == column.index)
        };
        let unread = columns.iter().filter(|column| !is_read(column));
        Ok((values, unread.map(|column| column.label.clone()).collect()))
    }
}

/// The values of a file for the goods with these names.
pub(super) fn read(bytes: &[u8], own: &OwnNames, choices: &DataSheetChoices) -> Result<FiledValues> {
    let if_unsure = IfUnsure::Ask { last_answer: None };
    let sheets = raw::read_shown(bytes, usize::MAX, choices.encoding.as_deref(), if_unsure)?;
    let sheet = choose_sheet(sheets, own, choices.sheet.as_deref())?;
    let grid = Grid::new(sheet.rows);
    let (values, unread_columns) = if let Some(names) = grid.name_column(own) {
        grid.tall_values(names, own, choices.column.as_deref())?
    } else {
        (grid.wide_values(), Vec::new())
    };
    Ok(FiledValues {
        values,
        left_out: sheet.left_out,
        unread_columns,
    })
}
