//! Sums what is open of an order's invoices. Of an invoice for several orders, only this order's share counts.

use super::book::OrderBook;
use super::order::share_of;
use crate::billing::types::OrderBalance;
use serde::Serialize;
use systems::shared::money::Money;
use ts_rs::TS;

/// How far an order is invoiced and paid.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct OrderSettlement {
    /// Its share of what is open of its invoices, in each of their currencies.
    pub open: Vec<Money>,
    /// The numbers of the invoices of which something is open.
    pub unpaid: Vec<String>,
    /// One of those is past its due date.
    pub is_overdue: bool,
    /// What is left to invoice, in the order's currency; null if that cannot be told.
    pub uninvoiced: Option<i64>,
    /// It is invoiced in full, and nothing is left to pay.
    pub is_paid: bool,
}

impl OrderSettlement {
    /// Adds the order's share of what is open of an invoice.
    pub(crate) fn add_invoice(&mut self, number: &str, share: Money, is_past_due: bool) {
        if share.amount != 0 {
            self.unpaid.push(number.to_owned());
        }
        if share.amount > 0 {
            self.is_paid = false;
            self.is_overdue |= is_past_due;
        }
        match self.open.iter_mut().find(|sum| sum.currency == share.currency) {
            Some(sum) => sum.amount = sum.amount.saturating_add(share.amount),
            None => self.open.push(share),
        }
    }

    /// `None` if this device lacks an amount.
    pub(super) fn of_sale(book: &OrderBook, balance: Option<&OrderBalance>) -> Option<Self> {
        let uninvoiced = balance.map(|balance| balance.uninvoiced);
        let has_invoice = book.invoices.iter().any(|sheet| !sheet.cancelled);
        let mut settlement = Self {
            uninvoiced,
            is_paid: has_invoice && uninvoiced.is_none_or(|rest| rest == 0),
            ..Self::default()
        };
        for sheet in book.invoices.iter().filter(|sheet| !sheet.void) {
            let sums = sheet.balance.as_ref().filter(|_| sheet.is_incomplete.is_none())?;
            let share = Money {
                amount: share_of(sheet, book.subject.as_str(), sums.open),
                currency: sums.currency.clone(),
            };
            settlement.add_invoice(&sheet.number, share, sums.days_late > 0);
        }
        Some(settlement)
    }
}
