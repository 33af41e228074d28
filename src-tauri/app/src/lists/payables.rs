//! Writes suppliers' invoices as a file, under the headers that the import knows.

use super::columns::listed_columns;
use base::convert::in_language;
use base::error::Result;
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use chrono::NaiveDate;
use formats::cell_value::{ImportValue, money_value};
use formats::list_file::{Cell, Sheet};
use std::collections::BTreeMap;
use trade::accounts::supplier_payment::payment_line;
use trade::payables::types::{Payable, PayableFilter};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;

/// Minor units by field.
type Amounts = BTreeMap<&'static str, i64>;
/// Cells by field.
type Line = BTreeMap<&'static str, Cell>;

fn amounts_of(invoice: &Payable) -> Amounts {
    let discounts = invoice
        .lines
        .iter()
        .filter_map(|line| payment_line(line).transfer.discount);
    let waived: i64 = discounts.sum();
    Amounts::from([
        ("amount", invoice.total),
        ("deposit", invoice.deposit),
        ("credited", invoice.credited + waived),
        ("paid", invoice.paid - waived),
        ("balance", invoice.open),
    ])
}

fn money_cells(amounts: &Amounts, currency: &str) -> Line {
    let mut line = Line::from([("currency", Cell::Text(currency.to_owned()))]);
    for (field, amount) in amounts {
        if let ImportValue::Number(digits) = money_value(*amount, currency) {
            line.insert(*field, Cell::Number(digits));
        }
    }
    line
}

fn heading_cells(invoice: &Payable, today: NaiveDate, language: Language) -> Line {
    let due = invoice.due.parse::<NaiveDate>().ok();
    let overdue = due.filter(|due| invoice.open > 0 && *due < today);
    let days_late = overdue.map(|due| (today - due).num_days().to_string());
    let orders = Vec::from_iter(invoice.shares.iter().map(|share| share.number.as_str()));
    Line::from([
        ("number", Cell::Text(invoice.number.clone())),
        ("date", invoice.day.parse().map_or(Cell::Empty, Cell::Day)),
        (
            "supplier",
            Cell::Text(in_language(&invoice.supplier_name, language).to_owned()),
        ),
        ("due", due.map_or(Cell::Empty, Cell::Day)),
        ("days_late", days_late.map_or(Cell::Empty, Cell::Number)),
        ("order", Cell::Text(orders.join(", "))),
    ])
}

/// A row for each invoice, and a total for each currency.
pub(super) fn export(
    workspace: &Workspace,
    filter: PayableFilter<'_>,
    format: ListFormat,
    language: Language,
) -> Result<GeneratedFile> {
    let word = |key: &str| translate(language, key, &[]);
    let page = trade::payables::page(workspace, filter, 0, u32::MAX)?;
    let today = days::today(workspace);
    let mut lines = Vec::new();
    let mut totals = BTreeMap::<&str, Amounts>::new();
    for invoice in &page.rows {
        let mut line = heading_cells(invoice, today, language);
        if invoice.is_incomplete {
            line.insert("balance", Cell::Text(word("states.unreadable")));
        } else {
            let amounts = amounts_of(invoice);
            line.extend(money_cells(&amounts, &invoice.currency));
            let total = totals.entry(invoice.currency.as_str()).or_default();
            for (field, amount) in amounts {
                *total.entry(field).or_default() += amount;
            }
        }
        lines.push(line);
    }
    for (currency, total) in totals {
        let mut line = money_cells(&total, currency);
        line.insert("number", Cell::Text(word("account.sales.total")));
        lines.push(line);
    }
    if page.is_incomplete {
        lines.push(Line::from([("number", Cell::Text(word("billing.incomplete")))]));
    }
    let (fields, headers): (Vec<&str>, Vec<String>) = listed_columns("supplier-invoices", language).into_iter().unzip();
    let cells = |mut line: Line| Vec::from_iter(fields.iter().map(|field| line.remove(*field).unwrap_or(Cell::Empty)));
    let sheet = Sheet {
        title: word("tables.supplier-invoices"),
        headers,
        rows: lines.into_iter().map(cells).collect(),
    };
    sheet_file(workspace, &sheet, format, language)
}
