//! Reports net sales by month, and by customer or product. Currencies are never added together.

use super::types::{SalesQuery, SalesReport, SalesRow, SalesRows, SalesSums};
use crate::lending::export::decimal;
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use formats::list_file::{Cell, Sheet};
use node::model::{MonthlySales, SalesFilter, month_number};
use std::ops::RangeInclusive;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::firm::firm_of;
use trade::billing::roles::UNREAD_INVOICE;
use trade::consumers::derive::UNREADABLE;
use trade::consumers::roles::PARCEL_STAGE;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;
use workspace::query::{days, names};
use workspace::read_model;

const MAX_MONTHS: i32 = 120;

/// The months of the report, as month numbers. The default is the twelve months that end with the last one.
fn period(workspace: &Workspace, query: &SalesQuery) -> Result<RangeInclusive<i32>> {
    let problem = |field: &str| ErrorCode::AccountPeriod.at(field).with("most", MAX_MONTHS);
    let parse = |month: Option<&String>, field: &str, default: i32| match month {
        Some(month) => days::parse_day(&format!("{month}-01"), field)
            .map(month_number)
            .map_err(|_| problem(field)),
        None => Ok(default),
    };
    let to = parse(query.to.as_ref(), "to", month_number(days::today(workspace)))?;
    let from = parse(query.from.as_ref(), "from", to - 11)?;
    if (0..MAX_MONTHS).contains(&(to - from)) {
        Ok(from..=to)
    } else {
        Err(problem("from"))
    }
}

fn sums_of(sales: &[MonthlySales], period: &RangeInclusive<i32>) -> SalesSums {
    let net_in = |month: i32| sales.iter().find(|sum| sum.month == month).map_or(0, |sum| sum.net);
    SalesSums {
        net: sales.iter().map(|sum| sum.net).sum(),
        months: period.clone().map(net_in).collect(),
        opening: sales.iter().map(|sum| sum.opening).sum(),
    }
}

pub(super) fn report(
    workspace: &Workspace,
    query: &SalesQuery,
    currency: Option<String>,
    (offset, limit): (u32, u32),
) -> Result<SalesReport> {
    let customer = query
        .customer
        .as_ref()
        .map(|customer| names::resolve(workspace, &firm_of(customer)?));
    let filter = SalesFilter {
        months: period(workspace, query)?,
        party: customer.transpose()?.as_ref().map(names::subject_of),
        by_product: query.by == SalesRows::Product,
    };
    let model = read_model::current(workspace, &[SubjectType::Invoice, SubjectType::Order])?;
    let currencies = model.sales_currencies(&filter)?;
    let currency = currency.or(currencies.first().cloned()).unwrap_or_default();
    let page = model.sales(&filter, &currency, offset, limit)?;
    let mut rows = Vec::new();
    for (subject, sales) in &page.rows {
        let row = subject
            .as_ref()
            .map(|subject| names::row(workspace, subject))
            .transpose()?;
        // A member firm has only its key, and a generated number means nothing to the reader.
        let numbered = row
            .as_ref()
            .filter(|row| !row.is_a(SubjectType::Party) && row.generated_number.is_none());
        rows.push(SalesRow {
            subject: subject.clone(),
            number: numbered.map(|row| row.number.clone()).unwrap_or_default(),
            name: row.map(|row| row.name).unwrap_or_default(),
            sums: sums_of(sales, &filter.months),
        });
    }
    Ok(SalesReport {
        total: sums_of(&page.total, &filter.months),
        months: filter
            .months
            .map(|month| format!("{}-{:02}", month / 12, month % 12 + 1))
            .collect(),
        currencies,
        currency,
        rows,
        row_count: page.row_count,
        // An invoice or a web shop's parcel that cannot be read here is missing from the sums.
        is_incomplete: model.related(UNREAD_INVOICE.name, "", 0, 0)?.total > 0
            || model.related(PARCEL_STAGE.name, UNREADABLE, 0, 0)?.total > 0,
    })
}

/// A row for each customer or product and currency, with a column for each month.
pub(super) fn export(
    workspace: &Workspace,
    query: &SalesQuery,
    format: ListFormat,
    language: Language,
) -> Result<GeneratedFile> {
    let word = |code: &str| translate(language, &format!("account.sales.{code}"), &[]);
    let head = report(workspace, query, None, (0, 0))?;
    let mut rows = Vec::new();
    for currency in &head.currencies {
        let cells = |name: String, number: &str, sums: &SalesSums| -> Vec<Cell> {
            let amounts = sums.months.iter().chain([&sums.net, &sums.opening]);
            let texts = [name, number.to_owned(), currency.clone()].map(Cell::Text);
            texts
                .into_iter()
                .chain(amounts.map(|amount| Cell::Number(decimal(*amount, currency))))
                .collect()
        };
        let sales = report(workspace, query, Some(currency.clone()), (0, u32::MAX))?;
        for row in &sales.rows {
            let name = row
                .subject
                .as_ref()
                .map_or_else(|| word("no-product"), |_| in_language(&row.name, language).to_owned());
            rows.push(cells(name, &row.number, &row.sums));
        }
        rows.push(cells(word("total"), "", &sales.total));
    }
    if head.is_incomplete {
        rows.push(vec![Cell::Text(translate(language, "billing.incomplete", &[]))]);
    }
    let by = if query.by == SalesRows::Product {
        "product"
    } else {
        "customer"
    };
    let headers = [by, "number", "currency"]
        .map(word)
        .into_iter()
        .chain(head.months)
        .chain(["net", "opening"].map(word));
    sheet_file(
        workspace,
        &Sheet {
            title: word("net"),
            headers: headers.collect(),
            rows,
        },
        format,
        language,
    )
}
