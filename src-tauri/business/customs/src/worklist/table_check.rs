//! Refuses a table of declarations that has unreadable cells or cut rows, and names them.

use crate::risk::table::{Column, Declarations, Field};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use formats::decimal::Decimal;
use formats::text_table;

/// Problems that one refusal names.
const NAMED_PROBLEMS: usize = 10;
/// A row counts as cut off if it ends before one of these columns, provided that at least half of the rows fill it.
const EXPECTED: [Field; 5] = [Field::Tariff, Field::Goods, Field::Net, Field::Value, Field::Currency];

/// The key of the message for a cell that cannot be read.
fn cell_problem(table: &Declarations, row: usize, field: Field) -> Option<&'static str> {
    let text = table.text(row, field).filter(|text| !text_table::says_nothing(text))?;
    match field {
        Field::Date if text_table::day(text).is_none() => Some("risk.problems.date"),
        // A spreadsheet writes a long code as 8.52E+09.
        Field::Tariff if table.tariff(row).is_none() || text.contains("E+") => Some("risk.problems.tariff"),
        _ if field.is_amount() && !Decimal::parse(text).is_ok_and(|amount| amount >= Decimal::ZERO) => {
            Some("risk.problems.number")
        }
        _ => None,
    }
}

/// Each problem as row, column and message key. A row that names no goods is reported in the column `goods`.
fn problems(table: &Declarations, goods: usize) -> Vec<(usize, usize, &'static str)> {
    let rows = table.rows.len();
    let width = table.columns.len();
    let is_usual = |at: &usize| (0..rows).filter_map(|row| table.cell(row, *at)).count() * 2 >= rows;
    let expected = EXPECTED.into_iter().filter_map(|field| table.position(field));
    let expected: Vec<usize> = expected.filter(is_usual).collect();
    // A currency column that was added on reading is filled in every row, so it does not show where a row ends.
    let currency = (table.columns.iter()).position(|column| *column == Column::from(Field::Currency));
    let mut found = Vec::new();
    for row in 0..rows {
        for (at, column) in table.columns.iter().enumerate() {
            let problem = column.field.and_then(|field| cell_problem(table, row, field));
            found.extend(problem.map(|key| (row, at, key)));
        }
        // A row is cut off at an expected column if nothing is filled from there on.
        let last = (0..width).rfind(|at| Some(*at) != currency && table.cell(row, *at).is_some());
        let is_cut_off = |at: &usize| Some(*at) > last && table.cell(row, *at).is_none();
        let has_goods = table
            .text(row, Field::Tariff)
            .or(table.text(row, Field::Goods))
            .is_some();
        match expected.iter().copied().filter(is_cut_off).min() {
            Some(at) => found.push((row, at, "risk.problems.cut")),
            None if !has_goods => found.push((row, goods, "risk.problems.no-goods")),
            None => {}
        }
    }
    found
}

/// Refuses the whole table, since a row that is left out would be a declaration that nobody looks at.
pub fn check(table: &Declarations, language: Language) -> Result<()> {
    let Some(goods) = table.position(Field::Tariff).or(table.position(Field::Goods)) else {
        return Err(ErrorCode::RiskNoGoods.at("file").with("expected", table.headers()));
    };
    let found = problems(table, goods);
    if found.is_empty() {
        return Ok(());
    }
    let mut named = Vec::new();
    for (row, at, key) in found.iter().copied().take(NAMED_PROBLEMS) {
        let number = table.rows[row].0.to_string();
        let value: String = table.cell(row, at).unwrap_or_default().chars().take(40).collect();
        let column = table.columns[at].name.as_str();
        let values = [("row", number.as_str()), ("column", column), ("value", value.as_str())];
        named.push(translate(language, key, &values));
    }
    if found.len() > NAMED_PROBLEMS {
        named.push("…".to_owned());
    }
    let error = ErrorCode::RiskRows.at("file").with("number", found.len());
    Err(error.with("problems", named.join(" ")))
}
