//! Writes the quotations or pledges of a tender as a workbook, one row for each line.

use super::tenders::{load, net_total, orders};
use super::types::TenderOrder;
use crate::orders::types::OrderSheetLine;
use base::convert::{encode_base64, in_language, parse_language, saturating_u32};
use base::error::{Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use formats::cell_value::{ImportValue, money_value, quantity_value};
use formats::list_file::{Cell, Sheet, xlsx};
use ledger::Subject;
use serde_json::json;
use systems::shared::goods::LocalText;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of_text, today};

const COLUMNS: [&str; 13] = [
    "firm", "number", "status", "goods", "quantity", "unit", "price", "amount", "total", "currency", "delivery", "by",
    "payment",
];

fn number(value: ImportValue) -> Cell {
    match value {
        ImportValue::Number(digits) => Cell::Number(digits),
        _ => Cell::Empty,
    }
}

/// The total stands in an order's first line only, so that its column adds up.
fn cells(order: &TenderOrder, line: &OrderSheetLine, is_first_line: bool, language: Language) -> Vec<Cell> {
    let sheet = &order.sheet;
    let delivery = order.delivery.as_ref();
    let currency = sheet.currency.clone().unwrap_or_default();
    let local = |text: &LocalText| Cell::Text(in_language(text, language).to_owned());
    let label = |group: &str, value: serde_json::Value| {
        let key = format!("{group}.{}", value.as_str().unwrap_or_default());
        Cell::Text(translate(language, &key, &[]))
    };
    let money = |amount: Option<i64>| amount.map_or(Cell::Empty, |amount| number(money_value(amount, &currency)));
    let total = if is_first_line { net_total(sheet) } else { None };
    vec![
        local(&order.firm),
        Cell::Text(order.number.clone()),
        label("states", json!(order.stage)),
        local(&line.name),
        number(quantity_value(&line.quantity)),
        label("units", json!(line.quantity.unit)),
        line.price
            .map_or(Cell::Empty, |price| Cell::Number(price.to_text(&currency))),
        money(line.amount),
        money(total.map(|total| total.amount)),
        Cell::Text(currency.clone()),
        delivery.map_or(Cell::Empty, |one| {
            Cell::Text(format!("{:?} {}", one.incoterm, one.place.name))
        }),
        delivery.map_or(Cell::Empty, |one| Cell::Day(day_of_text(&one.by.to_string()))),
        sheet.payment_terms.as_ref().map_or(Cell::Empty, local),
    ]
}

/// The workbook of a tender's orders.
pub(crate) fn export(workspace: &Workspace, subject: &Subject, language: &str) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let view = load(workspace, subject)?;
    let text = |name: &str| translate(language, &format!("buyers.{name}"), &[]);
    let mut rows = Vec::new();
    for order in orders(workspace, subject)? {
        for (index, line) in order.sheet.lines.iter().enumerate() {
            rows.push(cells(&order, line, index == 0, language));
        }
    }
    let sheet = Sheet {
        title: text(if view.seller.is_some() { "pledges" } else { "quotations" }),
        headers: COLUMNS.iter().map(|name| text(&format!("column.{name}"))).collect(),
        rows,
    };
    let bytes = xlsx(&sheet).map_err(UserError::bad_reply)?;
    Ok(GeneratedFile {
        name: format!("{} {}.xlsx", sheet.title, today(workspace)),
        size: saturating_u32(bytes.len() as u64),
        content: encode_base64(&bytes),
        path: None,
    })
}
