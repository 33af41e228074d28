//! Lists what all customers owe us, or what we owe all suppliers, by age. Currencies are never added together.

use super::types::{AccountBalanceRow, AccountBalances};
use crate::lending::export::decimal;
use base::convert::{in_language, parse_subject, saturating_u32};
use base::error::Result;
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use formats::list_file::{Cell, Sheet};
use ledger::Subject;
use node::model::{FirmBalance, ReadModel};
use std::collections::BTreeMap;
use systems::shared::money::Money;
use trade::billing::entries::UNINVOICED;
use trade::billing::query::firm::firm_of;
use trade::billing::roles::IN_CREDIT;
use trade::billing::types::{AccountSide, CustomerBalance};
use trade::payables::PAYABLE_CREDIT;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;
use workspace::query::{days, names};

/// The headers of the file, after that of the firm.
const HEADERS: [&str; 12] = [
    "account.sales.currency",
    "account.next-due",
    "paper.account.balance",
    "paper.account.open",
    "paper.account.not-due",
    "paper.account.late-30",
    "paper.account.late-60",
    "paper.account.late-90",
    "paper.account.late-more",
    "account.in-credit",
    "paper.account.deposit",
    "account.unallocated",
];

/// A firm's account in one currency.
#[derive(Default)]
struct Account {
    next_due: Option<NaiveDate>,
    balance: CustomerBalance,
}

/// The firm that a merged or linked partner stands for.
pub(super) fn resolved(workspace: &Workspace, firm: &Subject) -> Result<Subject> {
    Ok(names::subject_of(&names::resolve(workspace, &firm_of(firm)?)?))
}

/// What invoices hold in the buyer's favour, with the firm and the currency.
fn credits(model: ReadModel<'_>, side: AccountSide, sums: &[FirmBalance]) -> Result<Vec<(Subject, String, i64)>> {
    let mut credits = Vec::new();
    if side == AccountSide::Supplier {
        for sum in sums.iter().filter(|sum| sum.balance.account == PAYABLE_CREDIT) {
            credits.push((sum.party.clone(), sum.balance.currency.clone(), -sum.balance.amount));
        }
        return Ok(credits);
    }
    for (customer, _) in model.targets(IN_CREDIT.name, "")? {
        for invoice in model.related(IN_CREDIT.name, &customer, 0, u32::MAX)?.rows {
            credits.push((
                parse_subject(&customer)?,
                invoice.data.unwrap_or_default(),
                invoice.rank,
            ));
        }
    }
    Ok(credits)
}

/// What is left to invoice of agreed sales, by currency. Empty for suppliers.
fn uninvoiced(model: ReadModel<'_>, side: AccountSide) -> Result<Vec<Money>> {
    let mut sums = BTreeMap::<String, i64>::new();
    if side == AccountSide::Customer {
        for total in model.account_totals(UNINVOICED)? {
            *sums.entry(total.currency).or_default() += total.amount;
        }
    }
    sums.retain(|_, amount| *amount != 0);
    Ok(sums
        .into_iter()
        .map(|(currency, amount)| Money { amount, currency })
        .collect())
}

/// A page of the accounts, the earliest due first. The totals cover all pages.
pub(super) fn list(workspace: &Workspace, side: AccountSide, offset: u32, limit: u32) -> Result<AccountBalances> {
    let model = side.read_model(workspace)?;
    let sums = model.firm_balances(side.accounts(), days::today(workspace))?;
    let mut accounts = BTreeMap::<(Subject, String), Account>::new();
    let mut totals = BTreeMap::<String, CustomerBalance>::new();
    for of_firm in sums.chunk_by(|one, next| one.party == next.party) {
        let firm = resolved(workspace, &of_firm[0].party)?;
        for sum in of_firm.iter().filter(|sum| sum.balance.amount != 0) {
            let currency = &sum.balance.currency;
            let account = accounts.entry((firm.clone(), currency.clone())).or_default();
            account.next_due = account.next_due.into_iter().chain(sum.first_due).min();
            account.balance.include(&sum.balance);
            totals.entry(currency.clone()).or_default().include(&sum.balance);
        }
    }
    // The balances already include these credits; `in_credit` only shows them apart.
    for (firm, currency, amount) in credits(model, side, &sums)? {
        if let Some(total) = totals.get_mut(&currency)
            && let Some(account) = accounts.get_mut(&(resolved(workspace, &firm)?, currency.clone()))
        {
            *total.in_credit.get_or_insert(0) += amount;
            *account.balance.in_credit.get_or_insert(0) += amount;
        }
    }
    let mut accounts = Vec::from_iter(accounts);
    accounts.order_by_key(|(_, account)| account.next_due.unwrap_or(NaiveDate::MAX));
    let row_count = saturating_u32(accounts.len() as u64);
    let mut rows = Vec::new();
    for ((firm, _), account) in accounts.into_iter().skip(offset as usize).take(limit as usize) {
        rows.push(AccountBalanceRow {
            name: names::display_name(workspace, &firm_of(&firm)?)?,
            subject: firm,
            next_due: account.next_due.map(|day| day.to_string()),
            balance: account.balance,
        });
    }
    Ok(AccountBalances {
        rows,
        totals: totals.into_values().collect(),
        uninvoiced: uninvoiced(model, side)?,
        row_count,
        is_incomplete: sums.iter().any(|sum| sum.balance.unreadable > 0)
            || !model.targets(side.incomplete_role().name, "")?.is_empty(),
    })
}

/// A row in the order of [`HEADERS`]. Amounts in the buyer's favour are negative.
fn cells(name: &str, next_due: Option<&str>, balance: &CustomerBalance) -> Vec<Cell> {
    let on_account = balance.on_account.unwrap_or_default();
    let mut amounts = vec![balance.net(), balance.open];
    let in_credit = balance.in_credit.unwrap_or_default();
    // Credits have a column of their own, so they are taken out of the amount that is not due.
    let [not_due, late @ ..] = balance.ageing;
    amounts.push(not_due + in_credit);
    amounts.extend(late);
    amounts.extend([-in_credit, -balance.deposits, -on_account]);
    let mut cells = vec![
        Cell::Text(name.to_owned()),
        Cell::Text(balance.currency.clone()),
        next_due.and_then(|day| day.parse().ok()).map_or(Cell::Empty, Cell::Day),
    ];
    cells.extend(
        amounts
            .into_iter()
            .map(|amount| Cell::Number(decimal(amount, &balance.currency))),
    );
    cells
}

pub(super) fn export(
    workspace: &Workspace,
    side: AccountSide,
    format: ListFormat,
    language: Language,
) -> Result<GeneratedFile> {
    let word = |key: &str| translate(language, key, &[]);
    let (title, firm) = match side {
        AccountSide::Customer => ("account.balances.customer", "paper.account.customer"),
        AccountSide::Supplier => ("account.balances.supplier", "paper.account.supplier.customer"),
    };
    let balances = list(workspace, side, 0, u32::MAX)?;
    let mut rows = Vec::new();
    for row in &balances.rows {
        rows.push(cells(
            in_language(&row.name, language),
            row.next_due.as_deref(),
            &row.balance,
        ));
    }
    for total in &balances.totals {
        rows.push(cells(&word("account.sales.total"), None, total));
    }
    if balances.is_incomplete {
        rows.push(vec![Cell::Text(word("billing.incomplete"))]);
    }
    let sheet = Sheet {
        title: word(title),
        headers: [firm].into_iter().chain(HEADERS).map(word).collect(),
        rows,
    };
    sheet_file(workspace, &sheet, format, language)
}
