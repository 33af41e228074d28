//! Says how much money a customer's invoice or order can still take, and how much of the money that is recorded on an
//! invoice, an order or the customer's account is free to be moved or refunded.

use super::book::OrderBook;
use super::firm::{firm_of, subjects_of_firm};
use super::invoice::{account_payments, read_invoice};
use super::order::order_balance;
use crate::billing::types::{InvoiceSheet, OrderBalance, PayableItem, PaymentLine};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use systems::{HasSubjectType, SubjectType};
use workspace::query::names;
use workspace::query::pending::PendingView;

impl PayableItem {
    /// The reports that a receipt at the bank can confirm.
    pub fn reported_transfers(&self) -> impl Iterator<Item = &PaymentLine> {
        self.reports.iter().filter(|report| report.transfer.set_off.is_none())
    }

    /// `None` if this device lacks the invoice's amount. A pledged or settled invoice takes no money.
    pub(crate) fn of_invoice(sheet: &InvoiceSheet) -> Option<Self> {
        let balance = sheet.balance.as_ref()?;
        let is_payable = sheet.lender.is_none() && sheet.standing != InvoiceStatus::Settled;
        let open = if is_payable { balance.open.max(0) } else { 0 };
        Some(Self {
            subject: sheet.subject.to_string(),
            number: sheet.number.clone(),
            due: Some(sheet.due.clone()),
            currency: balance.currency.clone(),
            open,
            most: open,
            reports: sheet.payments.iter().filter(|line| !line.confirmed).cloned().collect(),
        })
    }

    /// A signed invoice cannot set off a later deposit, so an order takes only what is not invoiced.
    pub(crate) fn of_order(view: &OrderView, balance: &OrderBalance) -> Self {
        let most = match view.stage {
            OrderStage::Declined | OrderStage::Cancelled => 0,
            _ => (balance.total - balance.invoiced - balance.deposit_received + balance.deposit_used).max(0),
        };
        Self {
            subject: view.subject.to_string(),
            number: view.number.clone(),
            due: None,
            currency: balance.currency.clone(),
            // A quotation can be paid, but nothing is due on it.
            open: if view.stage == OrderStage::Agreed && !view.closed {
                awaited_advance(balance).min(most)
            } else {
                0
            },
            most,
            reports: Vec::new(),
        }
    }
}

/// The deposit that is still to come or, after it, what is due before shipment.
fn awaited_advance(balance: &OrderBalance) -> i64 {
    match balance.deposit_open {
        0 => (balance.advance_agreed - balance.deposit_received - balance.deposit_late).max(0),
        open => open,
    }
}

/// A customer, or an order or invoice of ours, with the money that is recorded on it.
pub struct MoneyHolder {
    pub customer: PartyRef,
    /// `None` if the holder is the customer's account.
    pub item: Option<PayableItem>,
    /// The payment that is expected next.
    pub awaited: i64,
    /// By currency, what can be moved or refunded: money on account, an unused deposit, an overpayment.
    pub free: BTreeMap<String, i64>,
    /// The confirmed payments and refunds with their currencies, oldest first.
    pub lines: Vec<(String, PaymentLine)>,
    /// The invoice itself, or those of the order.
    pub invoices: Vec<InvoiceSheet>,
    /// Whether this device lacks an amount.
    pub is_incomplete: bool,
}

fn confirmed_in(currency: &str, lines: &[PaymentLine]) -> Vec<(String, PaymentLine)> {
    let confirmed = lines.iter().filter(|line| line.confirmed);
    confirmed.map(|line| (currency.to_owned(), line.clone())).collect()
}

impl MoneyHolder {
    pub fn read(pending: &PendingView<'_>, subject: &Subject) -> Result<Self> {
        match subject.subject_type() {
            SubjectType::Invoice => Self::of_invoice(pending, subject),
            SubjectType::Order => Self::of_order(pending, subject),
            _ => Self::of_customer(pending, subject),
        }
    }

    pub fn free_in(&self, currency: &str) -> i64 {
        self.free.get(currency).copied().unwrap_or_default()
    }

    fn of_invoice(pending: &PendingView<'_>, invoice: &Subject) -> Result<Self> {
        let sheet = read_invoice(pending, invoice)?;
        if invoice.owner() != Some(pending.workspace.party()) {
            return Err(ErrorCode::BillingNotSeller.with("value", &sheet.number));
        }
        let no_amount = || ErrorCode::BillingNoPrices.with("value", &sheet.number);
        let (item, balance) = PayableItem::of_invoice(&sheet)
            .zip(sheet.balance.as_ref())
            .ok_or_else(no_amount)?;
        // The transfer that the buyer has reported first, or else all that is open and not reported. A transfer arrives
        // whole although less is open by now, and its excess goes on account.
        let reported = item.reported_transfers().next().filter(|_| item.open > 0);
        let awaited = reported.map_or((item.open - balance.reported).min(item.open), |report| report.amount);
        Ok(Self {
            customer: sheet.buyer.clone(),
            awaited: awaited.max(0),
            free: [(item.currency.clone(), (-balance.open).max(0))].into(),
            lines: confirmed_in(&item.currency, &sheet.payments),
            item: Some(item),
            is_incomplete: sheet.is_incomplete.is_some(),
            invoices: vec![sheet],
        })
    }

    fn of_order(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        let book = OrderBook::read(pending, order)?;
        if book.view.seller != PartyRef::Party(pending.workspace.party()) {
            return Err(ErrorCode::BillingNotSeller.with("value", &book.view.number));
        }
        let no_prices = || ErrorCode::BillingNoPrices.with("value", &book.view.number);
        let balance = order_balance(pending, &book)?.ok_or_else(no_prices)?;
        let unused_deposit = balance.deposit_received - balance.deposit_used;
        Ok(Self {
            customer: book.view.buyer.clone(),
            item: Some(PayableItem::of_order(&book.view, &balance)),
            awaited: awaited_advance(&balance),
            free: [(balance.currency.clone(), unused_deposit)].into(),
            lines: confirmed_in(&balance.currency, &balance.deposits),
            invoices: book.invoices,
            is_incomplete: balance.is_incomplete.is_some(),
        })
    }

    fn of_customer(pending: &PendingView<'_>, subject: &Subject) -> Result<Self> {
        let customer = firm_of(subject)?;
        let us = pending.workspace.party();
        // A member other than us, or a partner of our own.
        let is_customer = (subject.owner() == Some(us)) == matches!(customer, PartyRef::Partner(_));
        if !is_customer || pending.state(subject)?.is_none() {
            return Err(ErrorCode::AccountCustomer
                .at("customer")
                .with("value", names::number_of(subject)));
        }
        let mut free = BTreeMap::<String, i64>::new();
        let mut lines = Vec::new();
        let mut is_incomplete = false;
        for alias in subjects_of_firm(pending.workspace, &customer)? {
            let (found, lacks_amount) = account_payments(pending, &alias)?;
            is_incomplete |= lacks_amount;
            lines.extend(found);
        }
        for (currency, line) in &lines {
            *free.entry(currency.clone()).or_default() += line.gross();
        }
        Ok(Self {
            customer,
            item: None,
            awaited: 0,
            free,
            lines,
            invoices: Vec::new(),
            is_incomplete,
        })
    }
}
