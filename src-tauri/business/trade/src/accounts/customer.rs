//! Builds a firm's account as our customer and as our supplier. The sums come from the read model, and only the rows of
//! one page are read from their records.

use super::supplier_payment::payment_line;
use crate::billing::entries::{DEPOSITS, ON_ACCOUNT, RECEIVABLE, UNINVOICED};
use crate::billing::query::book::OrderBook;
use crate::billing::query::firm::{firm_of, subjects_of_firm};
use crate::billing::query::invoice::account_payments;
use crate::billing::query::order::{order_balance, without_lines};
use crate::billing::query::{read_invoice, rejected};
use crate::billing::roles::{IN_CREDIT, INCOMPLETE_SALE, INVOICED_TO, MONEY_HOLDERS, PAID_BY, RECEIVED_FROM, SOLD_IN};
use crate::billing::types::{
    AccountSide, CustomerAccount, CustomerBalance, CustomerOrder, CustomerPayment, CustomerTotals, OrderBalance,
    PaymentHabit, PaymentLine,
};
use crate::payables::types::SupplierLineKind;
use crate::payables::{self, DEPOSITS_PAID, INCOMPLETE_PURCHASE, PAID_ON_ACCOUNT, PAYABLE, PAYABLE_CREDIT};
use base::convert::{check_limit, saturating_u32};
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{MoneyBalance, ReadModel, Related, RelatedPage};
use std::collections::BTreeMap;
use systems::{HasSubjectType, RowStatus, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, twins};
use workspace::read_model::roles::{BOUGHT_FROM, SOLD_TO};
use workspace::read_model::{self, Role};
use workspace::reads::{if_on_this_device, is_unreadable, or_mark_row_unreadable};

/// Rows of one page.
const MAX_PAGE_ROWS: u32 = 500;

/// Which parts of an account's lists are wanted; by default all.
#[derive(Clone, Copy, Default)]
pub struct AccountPages {
    pub limit: Option<u32>,
    pub orders_offset: u32,
    pub invoices_offset: u32,
    pub payments_offset: u32,
}

impl AccountSide {
    /// The accounts whose entries add up to its balance.
    pub const fn accounts(self) -> &'static [&'static str] {
        match self {
            Self::Customer => &[RECEIVABLE, DEPOSITS, ON_ACCOUNT],
            Self::Supplier => &[PAYABLE, PAYABLE_CREDIT, DEPOSITS_PAID, PAID_ON_ACCOUNT],
        }
    }

    /// The read model, with these accounts up to date.
    pub fn read_model(self, workspace: &Workspace) -> Result<ReadModel<'_>> {
        match self {
            Self::Customer => read_model::current(workspace, MONEY_HOLDERS),
            Self::Supplier => payables::current(workspace),
        }
    }

    /// Lists by firm the documents of which this device lacks an amount.
    pub const fn incomplete_role(self) -> Role {
        match self {
            Self::Customer => INCOMPLETE_SALE,
            Self::Supplier => INCOMPLETE_PURCHASE,
        }
    }
}

impl CustomerBalance {
    /// What is open, less the money that no invoice has used.
    pub fn net(&self) -> i64 {
        self.open - self.deposits - self.on_account.unwrap_or_default()
    }

    /// Adds a sum of its side and currency.
    pub fn include(&mut self, sum: &MoneyBalance) {
        self.currency.clone_from(&sum.currency);
        match sum.account.as_str() {
            RECEIVABLE | PAYABLE | PAYABLE_CREDIT => {
                self.ageing[sum.periods_late as usize] += sum.amount;
                self.open += sum.amount;
            }
            DEPOSITS | DEPOSITS_PAID => self.deposits -= sum.amount,
            ON_ACCOUNT | PAID_ON_ACCOUNT => *self.on_account.get_or_insert(0) -= sum.amount,
            UNINVOICED => self.uninvoiced += sum.amount,
            _ => {}
        }
    }
}

impl AccountPages {
    fn checked_limit(self) -> Result<u32> {
        self.limit
            .map_or(Ok(u32::MAX), |limit| check_limit(limit, MAX_PAGE_ROWS))
    }
}

/// Reads the read model for one firm, which has several subjects if partners were merged.
struct Firm<'a> {
    model: ReadModel<'a>,
    subjects: Vec<Subject>,
}

impl Firm<'_> {
    fn page(&self, role: Role, offset: u32, limit: u32) -> Result<RelatedPage> {
        if let [only] = &self.subjects[..] {
            return Ok(self.model.related(role.name, only.as_str(), offset, limit)?);
        }
        let mut rows = Vec::new();
        let mut total = 0;
        for subject in &self.subjects {
            let page = self
                .model
                .related(role.name, subject.as_str(), 0, offset.saturating_add(limit))?;
            rows.extend(page.rows);
            total += page.total;
        }
        rows.order_by_key(|related| related.rank);
        let rows = rows.into_iter().skip(offset as usize).take(limit as usize).collect();
        Ok(RelatedPage { rows, total })
    }

    fn balances(&self, today: NaiveDate) -> Result<Vec<CustomerBalance>> {
        let mut balances = BTreeMap::<String, CustomerBalance>::new();
        // A currency in which all is settled has no open item, and shows zero.
        for subject in &self.subjects {
            let prefix = format!("{subject}\n");
            for (target, _) in self.model.targets(SOLD_IN.name, &prefix)? {
                balances.entry(target[prefix.len()..].to_owned()).or_default();
            }
        }
        for sum in self.model.balances(&self.subjects, today)? {
            let is_of_sales =
                sum.account == UNINVOICED || AccountSide::Customer.accounts().contains(&sum.account.as_str());
            if sum.amount != 0 && is_of_sales {
                balances.entry(sum.currency.clone()).or_default().include(&sum);
            }
        }
        let balances = balances
            .into_iter()
            .map(|(currency, sums)| CustomerBalance { currency, ..sums });
        Ok(balances.collect())
    }

    /// What we owe the firm on invoices that are in credit, by currency.
    fn credits(&self) -> Result<BTreeMap<String, i64>> {
        let mut sums = BTreeMap::<String, i64>::new();
        for invoice in self.page(IN_CREDIT, 0, u32::MAX)?.rows {
            *sums.entry(invoice.data.unwrap_or_default()).or_default() += invoice.rank;
        }
        Ok(sums)
    }

    fn habit(&self) -> Result<PaymentHabit> {
        let mut habit = PaymentHabit::default();
        let mut days_in_all = 0;
        for (days_late, count) in self.model.rank_counts(PAID_BY.name, &self.subjects)? {
            let days_late = days_late.unsigned_abs();
            habit.paid += count;
            habit.on_time += if days_late == 0 { count } else { 0 };
            habit.most_days_late = habit.most_days_late.max(saturating_u32(days_late));
            days_in_all += days_late * u64::from(count);
        }
        let paid = u64::from(habit.paid).max(1);
        habit.mean_days_late = saturating_u32((days_in_all + paid / 2) / paid);
        Ok(habit)
    }
}

fn balance_of(pending: &PendingView<'_>, order: &Subject) -> Result<Option<OrderBalance>> {
    match OrderBook::find(pending, order)? {
        Some(book) => order_balance(pending, &book),
        None => Ok(None),
    }
}

fn read_orders(pending: &PendingView<'_>, page: &[Related]) -> Result<Vec<CustomerOrder>> {
    let workspace = pending.workspace;
    let mut rows = Vec::from_iter(
        page.iter()
            .map(|order| systems::view::Row::from_subject(&order.subject)),
    );
    workspace
        .node
        .with_outbox(|tables| names::refresh_rows(workspace, tables, &mut rows))?;
    let orders = page.iter().zip(rows).map(|(order, mut row)| {
        let balance = or_mark_row_unreadable(balance_of(pending, &order.subject), &mut row)?;
        Ok(CustomerOrder { row, balance })
    });
    orders.collect()
}

/// Reads the payment that a relation names by its position among the confirmed payments of its subject.
fn read_payment(pending: &PendingView<'_>, related: &Related) -> Result<Option<CustomerPayment>> {
    let subject = &related.subject;
    let position: usize = related
        .data
        .as_ref()
        .and_then(|data| data.parse().ok())
        .unwrap_or_default();
    let pick = |lines: Vec<PaymentLine>| lines.into_iter().filter(|line| line.confirmed).nth(position);
    let found = match subject.subject_type() {
        SubjectType::Order => {
            balance_of(pending, subject)?.and_then(|balance| Some((balance.currency, pick(balance.deposits)?)))
        }
        SubjectType::Invoice => if_on_this_device(read_invoice(pending, subject))?
            .and_then(|sheet| Some((sheet.balance?.currency, pick(sheet.payments)?))),
        _ => account_payments(pending, subject)?.0.into_iter().nth(position),
    };
    Ok(found.map(|(currency, line)| CustomerPayment {
        subject: subject.to_string(),
        number: names::number_of(subject),
        currency,
        line,
    }))
}

/// Reads the rows of a page. One that was damaged after its derivation is left out, and the account says so.
fn read_each<T>(
    page: &[Related],
    incomplete: &mut u32,
    read: impl Fn(&Related) -> Result<Option<T>>,
) -> Result<Vec<T>> {
    let mut rows = Vec::new();
    for related in page {
        match read(related) {
            Err(error) if is_unreadable(&error) => *incomplete = (*incomplete).max(1),
            row => rows.extend(row?),
        }
    }
    Ok(rows)
}

/// What we have sold to a party or partner, what it owes and how it has paid.
pub fn customer_account(workspace: &Workspace, customer: &Subject, pages: AccountPages) -> Result<CustomerAccount> {
    let buyer = firm_of(customer)?;
    let limit = pages.checked_limit()?;
    let customer = Firm {
        subjects: subjects_of_firm(workspace, &buyer)?,
        model: read_model::current(workspace, MONEY_HOLDERS)?,
    };
    let pending = workspace.pending();
    let sold = customer.page(SOLD_TO, pages.orders_offset, limit)?;
    let invoiced = customer.page(INVOICED_TO, pages.invoices_offset, limit)?;
    // Without a limit no payments are listed separately, because the orders and invoices hold them all.
    let received = customer.page(RECEIVED_FROM, pages.payments_offset, pages.limit.unwrap_or(0))?;
    let orders = read_orders(&pending, &sold.rows)?;
    let damaged = orders
        .iter()
        .filter(|order| order.row.has_status(RowStatus::Unreadable))
        .count();
    let mut incomplete = customer
        .page(INCOMPLETE_SALE, 0, 0)?
        .total
        .max(saturating_u32(damaged as u64));
    let invoices = read_each(&invoiced.rows, &mut incomplete, |invoice| {
        if_on_this_device(read_invoice(&pending, &invoice.subject).map(without_lines))
    })?;
    let payments = read_each(&received.rows, &mut incomplete, |payment| {
        read_payment(&pending, payment)
    })?;
    Ok(CustomerAccount {
        balances: customer.balances(days::today(workspace))?,
        credits: Some(customer.credits()?).filter(|sums| !sums.is_empty()),
        habit: customer.habit()?,
        orders,
        invoices,
        payments: pages.limit.map(|_| payments),
        totals: CustomerTotals {
            orders: sold.total,
            invoices: invoiced.total,
            payments: received.total,
        },
        incomplete: (incomplete > 0).then_some(incomplete),
        rejected: rejected::count(workspace, [].into(), Some(&customer.subjects))?,
    })
}

/// What we owe a party or partner, and what we have paid it.
pub fn supplier_account(workspace: &Workspace, supplier: &Subject, pages: AccountPages) -> Result<CustomerAccount> {
    let side = AccountSide::Supplier;
    let supplier = Firm {
        subjects: subjects_of_firm(workspace, &firm_of(supplier)?)?,
        model: side.read_model(workspace)?,
    };
    let mut balances = BTreeMap::<String, CustomerBalance>::new();
    let mut credits = BTreeMap::<String, i64>::new();
    for sum in supplier.model.balances(&supplier.subjects, days::today(workspace))? {
        if sum.amount != 0 && side.accounts().contains(&sum.account.as_str()) {
            balances.entry(sum.currency.clone()).or_default().include(&sum);
            if sum.account == PAYABLE_CREDIT {
                *credits.entry(sum.currency).or_default() -= sum.amount;
            }
        }
    }
    let limit = pages.checked_limit()?;
    let (mut lines, line_count) = payables::lines(workspace, supplier.subjects.first(), pages.payments_offset, limit)?;
    lines.retain(|placed| placed.line.kind != SupplierLineKind::CreditNote);
    let payments = lines.into_iter().map(|placed| CustomerPayment {
        line: payment_line(&placed.line),
        subject: placed.item,
        number: placed.number,
        currency: placed.line.currency,
    });
    let bought = supplier.page(BOUGHT_FROM, pages.orders_offset, limit)?;
    let mut orders = read_orders(&workspace.pending(), &bought.rows)?;
    twins::remove(workspace, &mut orders, |order| &order.row)?;
    let incomplete = supplier.page(side.incomplete_role(), 0, 0)?.total;
    Ok(CustomerAccount {
        balances: balances.into_values().collect(),
        credits: (!credits.is_empty()).then_some(credits),
        orders,
        payments: Some(payments.collect()),
        totals: CustomerTotals {
            orders: bought.total,
            invoices: 0,
            payments: line_count,
        },
        incomplete: (incomplete > 0).then_some(incomplete),
        ..CustomerAccount::default()
    })
}
