//! Asks which quantity counts in a list that has both what was made of each lot and what is left of it.

use crate::files::rows::money::is_among;
use crate::files::source::ImportFile;
use formats::answers::{Question, question_id};
use formats::columns::Columns;
use formats::decimal::Decimal;
use formats::fields::{Header, SheetKind};
use formats::table::Table;
use std::collections::BTreeMap;

const TOPIC: &str = "lot-stock";
/// Spelling keys of headers that name what is left without a word for stock.
const REST_HEADERS: &str = "left qtyleft remaining remainingqty remainingquantity qtyremaining balance balanceqty currentstock \
    rest restmenge restbestand 剩余 剩余数量 余量 结余 结余数量 当前库存";

fn is_stock(header: &str) -> bool {
    let name = Header::parse(header);
    let is_quantity = SheetKind::Lots.fields_of(header).contains(&"quantity");
    (is_quantity && name.mentions("stock")) || is_among(REST_HEADERS, &name.name)
}

/// The column of the remaining stock, and the rows in which that stock is zero. `None` unless the sheet also has a
/// column of the quantity made, with different values.
fn find(file: &ImportFile, table: &Table) -> Option<(usize, Vec<u32>)> {
    let columns = Columns::new(SheetKind::Lots, table, &file.mapping);
    let mut candidates = vec![columns.column_of("quantity")?];
    candidates.extend(columns.unread());
    let (stocks, others): (Vec<usize>, Vec<usize>) = candidates
        .into_iter()
        .partition(|column| is_stock(&table.headers[*column]));
    let (stock, left) = stocks
        .into_iter()
        .find_map(|column| Some((column, columns.numbers(column)?)))?;
    let made = others
        .into_iter()
        .find(|column| SheetKind::Lots.fields_of(&table.headers[*column]).contains(&"quantity"))?;
    let rows = table.rows.iter().zip(left);
    let used_up = rows.filter(|((_, cells), left)| **left == Decimal::ZERO && !cells.text(stock).is_empty());
    let used_up = Vec::from_iter(used_up.map(|((row, _), _)| *row));
    (columns.numbers(made)? != left).then_some((stock, used_up))
}

/// If the user chooses the remaining stock, maps its column to the quantity and removes the rows of used-up lots.
pub(super) fn settle(
    file: &mut ImportFile,
    sheet: SheetKind,
    table: &Table,
    removed: &mut BTreeMap<u32, &'static str>,
) {
    if sheet != SheetKind::Lots {
        return;
    }
    let Some((stock, used_up)) = find(file, table) else {
        return;
    };
    let column = &table.headers[stock];
    let is_read = file.mapping.columns.contains_key(column);
    // The remaining stock is read already, so there is nothing to ask. An earlier answer still applies.
    if is_read && !file.answers.has_answer(&question_id(TOPIC, column)) {
        return;
    }
    let answer = file.answers.require(Question {
        topic: TOPIC,
        value: column,
        column,
        choices: &["stock", "whole"],
        is_remembered: true,
        ..Question::default()
    });
    if answer.as_deref() == Some("stock") {
        file.mapping.columns.retain(|_, field| field != "quantity");
        file.mapping.columns.insert(column.clone(), "quantity".to_owned());
        removed.extend(used_up.into_iter().map(|row| (row, "used-up")));
    }
}
