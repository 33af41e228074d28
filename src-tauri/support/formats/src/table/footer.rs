//! Removes signature and remark lines below a table.

use super::row::Row;
use crate::spelling::{is_han, spelling_key};
use crate::vocabulary;
use std::collections::BTreeMap;

/// Labels that start such a line, as keys.
const FOOTER_LABELS: &str = "remark remarks note notes signature signed signedby preparedby checkedby approvedby stamp date \
    bemerkung bemerkungen anmerkung hinweis unterschrift erstelltvon gepruft datum ortdatum \
    备注 注 说明 制单 制单人 制表 制表人 审核 审核人 签字 签名 签章 盖章 经办人 日期";
/// A row with this many cells is data, unless it starts with a label.
const MIN_DATA_CELLS: usize = 3;

/// Removes the lines under the last row of data that are prose or signatures, and returns their numbers. A row that may
/// be incomplete data stays, to be refused for what it lacks. In a list `of_firms`, a few words alone are a name.
pub(super) fn remove(rows: &mut BTreeMap<u32, Row>, of_firms: bool) -> Vec<u32> {
    let is_data = |cells: &Row| filled_texts(cells).len() >= MIN_DATA_CELLS && !is_labelled(&filled_texts(cells));
    let Some((&last, _)) = rows.iter().rev().find(|(_, cells)| is_data(cells)) else {
        return Vec::new();
    };
    let mut removed = Vec::new();
    let mut next = last.saturating_add(1);
    for (row, cells) in rows.range(next..) {
        let texts = filled_texts(cells);
        let is_apart = *row > next && texts.first().is_some_and(|text| !has_digit(text));
        if is_labelled(&texts) || is_apart || matches!(texts[..], [text] if !of_firms && is_prose(text)) {
            removed.push(*row);
        } else {
            next = row.saturating_add(1);
        }
    }
    rows.retain(|row, _| removed.binary_search(row).is_err());
    removed
}

fn filled_texts(cells: &Row) -> Vec<&str> {
    cells.texts().filter(|text| !text.is_empty()).collect()
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}

/// `制单人：张三`, `Prepared by | Li | Approved by | Wang`, `Bank: … | Account: …`.
fn is_labelled(texts: &[&str]) -> bool {
    let has_label = |text: &&str| text.split_once([':', '：']).is_some_and(|(label, _)| !has_digit(label));
    let Some(first) = texts.first() else { return false };
    let label = spelling_key(first.split([':', '：']).next().unwrap_or_default());
    let is_known = FOOTER_LABELS.split(' ').any(|known| known == label);
    let is_product = texts.iter().any(|text| vocabulary::parse_unit(text).is_some());
    let labels = texts.iter().copied().filter(has_label).count();
    !is_product && (is_known || (has_label(first) && labels * 2 >= texts.len()))
}

fn is_prose(text: &str) -> bool {
    let words = text
        .split(' ')
        .filter(|word| word.contains(char::is_lowercase) || !has_digit(word));
    words.count() > 2 || text.chars().filter(|c| is_han(*c)).count() > 5 || text.starts_with(['*', '※'])
}
