//! Writes the positions of the lender's book as a workbook or CSV file.

use crate::api::{GeneratedFile, ImportValue, LendingFirm, LendingPosition, ListFormat};
use crate::core::convert::{in_language, parse_language};
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::features::import::field_values::money_value;
use crate::features::lists::file::{Cell, Sheet};
use crate::features::lists::sheet_file;
use crate::i18n::{self, Language};
use crate::query::lending::book_page;
use serde_json::json;

const COLUMNS: [&str; 10] = [
    "type",
    "number",
    "borrower",
    "debtor",
    "currency",
    "outstanding",
    "borrower-limit",
    "due",
    "days-late",
    "alerts",
];

/// An amount as digits with a decimal point.
pub(super) fn decimal(amount: i64, currency: &str) -> String {
    match money_value(amount, currency) {
        ImportValue::Number(digits) => digits,
        _ => String::new(),
    }
}

fn cells(position: &LendingPosition, limit: Option<i64>, language: Language) -> Vec<Cell> {
    let label = |group: &str, name: &str| i18n::translate(language, &format!("lending.{group}.{name}"), &[]);
    let name = |firm: &LendingFirm| Cell::Text(in_language(&firm.name, language).to_owned());
    let money = position.outstanding.as_ref();
    let number = |amount: Option<i64>| match amount.zip(money) {
        Some((amount, money)) => Cell::Number(decimal(amount, &money.currency)),
        None => Cell::Empty,
    };
    let alerts = position.alerts.iter();
    let alerts: Vec<String> = alerts
        .map(|alert| label("alerts", json!(alert).as_str().unwrap_or_default()))
        .collect();
    vec![
        Cell::Text(label("types", &position.r#type)),
        Cell::Text(position.number.clone()),
        name(&position.borrower),
        position.debtor.as_ref().map_or(Cell::Empty, name),
        money.map_or(Cell::Empty, |money| Cell::Text(money.currency.clone())),
        number(money.map(|money| money.amount)),
        number(limit),
        position
            .due
            .as_ref()
            .and_then(|day| day.parse().ok())
            .map_or(Cell::Empty, Cell::Day),
        Cell::Number(position.days_late.to_string()),
        if alerts.is_empty() {
            Cell::Empty
        } else {
            Cell::Text(alerts.join(", "))
        },
    ]
}

/// The book as a file, a row for each position.
pub(crate) fn export(workspace: &Workspace, format: ListFormat, language: &str) -> Result<GeneratedFile> {
    let (language, book) = (parse_language(language)?, book_page(workspace)?);
    let row = |position: &LendingPosition| {
        let currency = position.outstanding.as_ref().map(|money| &money.currency);
        let mut exposures = book.exposures.iter();
        let exposure = exposures.find(|one| one.firm.id == position.borrower.id && Some(&one.currency) == currency);
        cells(position, exposure.and_then(|exposure| exposure.limit), language)
    };
    let header = |column: &str| i18n::translate(language, &format!("lending.columns.{column}"), &[]);
    let sheet = Sheet {
        title: i18n::translate(language, "credit.tabs.book", &[]),
        headers: COLUMNS.map(header).to_vec(),
        rows: book.positions.iter().map(row).collect(),
    };
    sheet_file(workspace, &sheet, format, language)
}
