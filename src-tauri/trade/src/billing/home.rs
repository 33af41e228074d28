//! Home page entries for overdue invoices and awaited deposits.

use super::query::book::OrderBook;
use super::query::invoice::read_invoice;
use super::query::order::order_balance;
use base::convert::parse_subject;
use base::error::Result;
use node::{RowPage, RowQuery};
use print::values;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::entitlement::PRICES_SCOPE;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::Row;
use workspace::device;
use workspace::hooks::home_entries::{MAX_ROWS, entry_with_party, home_entry, mark_unreadable, read_or_mark};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// Overdue invoices listed, the oldest first. The list of invoices has them all.
const MAX_OVERDUE: u32 = 20;

fn entry(code: &str, row: &Row, time: Option<String>, (amount, currency): (i64, String)) -> HomeEntry {
    let mut line = entry_with_party(code, row, time, row.other.clone().unwrap_or_default());
    let amount = values::money(&Money { amount, currency });
    line.names.insert("amount".to_owned(), amount);
    line
}

fn rows(workspace: &Workspace, query: RowQuery) -> Result<RowPage> {
    let query = RowQuery {
        reader: Some(workspace.party()),
        now: workspace.clock.now().to_string(),
        sort: "due".to_owned(),
        ..query
    };
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?)
}

/// Adds our invoices that are past their due date, and our orders whose deposit has not come in full.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let (pending, us) = (PendingView::new(workspace), workspace.party());
    let late = RowQuery {
        type_filter: vec!["invoice".to_owned()],
        by: us.to_string(),
        chip: "late".to_owned(),
        limit: MAX_OVERDUE,
        ..RowQuery::default()
    };
    let late = rows(workspace, late)?;
    for row in &late.rows {
        let sheet = read_invoice(&pending, &parse_subject(&row.subject)?);
        let Some(sheet) = read_or_mark(sheet, Some(row), home)? else {
            continue;
        };
        if sheet.is_incomplete.is_some() {
            // A warehouse's computer is not meant to know the amount.
            if device::may_read(workspace, PRICES_SCOPE)? {
                mark_unreadable(Some(row), home);
            }
        } else if let Some(balance) = sheet
            .balance
            .filter(|balance| balance.open > 0 && balance.days_late > 0)
        {
            let open = (balance.open, balance.currency);
            home.now.push(entry("invoice-overdue", row, row.due.clone(), open));
        }
    }
    if late.total > MAX_OVERDUE {
        let count = [("count", (late.total - MAX_OVERDUE).to_string())];
        home.now.push(home_entry("more-overdue", None, None, &count));
    }
    // The order of a customer without a key stays agreed for good, so only those due last are examined.
    let agreed = RowQuery {
        type_filter: vec!["order".to_owned()],
        open: true,
        chip: "agreed".to_owned(),
        descending: true,
        limit: MAX_ROWS,
        ..RowQuery::default()
    };
    for row in rows(workspace, agreed)?.rows {
        let book = OrderBook::find_if(&pending, &parse_subject(&row.subject)?, |order| {
            let is_unpaid = order.invoices.iter().any(|one| one.standing != InvoiceStatus::Settled);
            order.seller == PartyRef::Party(us) && (is_unpaid || order.invoices.is_empty())
        });
        let balance = book.and_then(|book| book.map_or(Ok(None), |book| order_balance(&pending, &book)));
        let Some(balance) = read_or_mark(balance, Some(&row), home)?.flatten() else {
            continue;
        };
        if balance.is_incomplete.is_some() {
            mark_unreadable(Some(&row), home);
        } else if balance.deposit_open > 0 {
            let missing = (balance.deposit_open, balance.currency);
            home.waiting.push(entry("deposit-awaited", &row, None, missing));
        }
    }
    Ok(())
}
