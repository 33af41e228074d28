//! Writes the positions of the lender's book, or the schedule of a loan, as a workbook or CSV file.
//! The *book* lists our open loans, financings and guarantees; each is a *position*.

use super::query::{book_page, loan, under_correction};
use super::types::{LendingFirm, LendingPosition, LoanLine};
use base::convert::{in_language, parse_language};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use base::replies::GeneratedFile;
use formats::cell_value::{ImportValue, money_value};
use formats::list_file::{Cell, Sheet};
use ledger::Subject;
use serde_json::json;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;
use workspace::query::names;

const COLUMNS: [&str; 11] = [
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
    "awaiting-payout",
];

const SCHEDULE_COLUMNS: [&str; 11] = [
    "number",
    "lender",
    "borrower",
    "day",
    "currency",
    "principal",
    "interest",
    "instalment",
    "principal-after",
    "paid",
    "days-late",
];

/// An amount as digits with a decimal point.
pub(crate) fn decimal(amount: i64, currency: &str) -> String {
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
        Cell::Text(label("types", position.r#type.name())),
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
        number(money.filter(|_| position.awaits_payout).map(|money| money.amount)),
    ]
}

fn headers(columns: &[&str], language: Language) -> Vec<String> {
    let header = |column: &&str| i18n::translate(language, &format!("lending.columns.{column}"), &[]);
    columns.iter().map(header).collect()
}

/// A row for each position.
fn book_sheet(workspace: &Workspace, language: Language) -> Result<Sheet> {
    let book = book_page(workspace)?;
    let row = |position: &LendingPosition| {
        let currency = position.outstanding.as_ref().map(|money| &money.currency);
        let mut exposures = book.exposures.iter();
        let exposure =
            exposures.find(|exposure| exposure.firm.id == position.borrower.id && Some(&exposure.currency) == currency);
        cells(position, exposure.and_then(|exposure| exposure.limit), language)
    };
    Ok(Sheet {
        title: i18n::translate(language, "credit.tabs.book", &[]),
        headers: headers(&COLUMNS, language),
        rows: book.positions.iter().map(row).collect(),
    })
}

/// A row for each instalment.
fn schedule_sheet(workspace: &Workspace, subject: &Subject, language: Language) -> Result<Sheet> {
    let loan = loan::read(&workspace.pending(), subject)?;
    let schedule = loan.sheet.schedule.ok_or(ErrorCode::LendingTermsUnread)?;
    let number = Row::from_subject(subject).number;
    let mut head = vec![Cell::Text(number.clone())];
    for side in [&loan.state.lender, &loan.state.borrower] {
        let name = names::display_name(workspace, side)?;
        head.push(Cell::Text(in_language(&name, language).to_owned()));
    }
    let currency = &schedule.amount.currency;
    let mut left = schedule.amount.amount;
    let row = |line: &LoanLine| {
        left -= line.principal;
        let amounts = [line.principal, line.interest, line.amount(), left, line.paid];
        let mut row = head.clone();
        row.push(line.day.parse().map_or(Cell::Empty, Cell::Day));
        row.push(Cell::Text(currency.clone()));
        row.extend(amounts.map(|amount| Cell::Number(decimal(amount, currency))));
        row.push(Cell::Number(line.days_late.to_string()));
        row
    };
    // The title names the file and its sheet, which allow few signs.
    let number = number.replace(|sign: char| !sign.is_alphanumeric(), "-");
    Ok(Sheet {
        title: format!("{} {number}", i18n::translate(language, "lending.schedule", &[])),
        headers: headers(&SCHEDULE_COLUMNS, language),
        rows: schedule.lines.iter().map(row).collect(),
    })
}

/// Adds a last column that marks the positions under correction. A position that the mistake has closed gets a row
/// with only its number.
fn mark_corrections(sheet: &mut Sheet, number_column: usize, numbers: &[String], language: Language) {
    if numbers.is_empty() {
        return;
    }
    let has_number = |row: &[Cell], number: &String| matches!(&row[number_column], Cell::Text(text) if text == number);
    for number in numbers {
        if !sheet.rows.iter().any(|row| has_number(row, number)) {
            let mut row = vec![Cell::Empty; sheet.headers.len()];
            row[number_column] = Cell::Text(number.clone());
            sheet.rows.push(row);
        }
    }
    sheet.headers.extend(headers(&["correction"], language));
    let mark = Cell::Text(i18n::translate(language, "lending.correction-requested", &[]));
    for row in &mut sheet.rows {
        let is_marked = numbers.iter().any(|number| has_number(row, number));
        row.push(if is_marked { mark.clone() } else { Cell::Empty });
    }
}

/// The schedule of a loan as a file, or without a loan the book.
pub(crate) fn export(
    workspace: &Workspace,
    loan: Option<&Subject>,
    format: ListFormat,
    language: &str,
) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let mut sheet = match loan {
        Some(loan) => schedule_sheet(workspace, loan, language)?,
        None => book_sheet(workspace, language)?,
    };
    let mut numbers = under_correction::numbers(&workspace.pending(), None)?.unwrap_or_default();
    if let Some(loan) = loan {
        let number = names::number_of(loan);
        numbers.retain(|other| *other == number);
    }
    // A schedule begins with the number, and the book with the type.
    let number_column = usize::from(loan.is_none());
    mark_corrections(&mut sheet, number_column, &numbers, language);
    sheet_file(workspace, &sheet, format, language)
}
