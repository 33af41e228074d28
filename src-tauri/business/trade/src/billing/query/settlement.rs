//! Sums what is open of an order's invoices. Of an invoice for several orders, only this order's share counts.

use super::book::OrderBook;
use super::order::share_of;
use crate::billing::types::{OrderBalance, OrderSettlement};
use systems::shared::money::Money;

impl OrderSettlement {
    /// Adds the order's share of what is open of an invoice.
    pub(crate) fn add_invoice(&mut self, number: &str, share: Money, is_past_due: bool) {
        // An overpaid invoice is listed too, but does not keep the order from being paid.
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
                amount: share_of(sheet, &book.subject, sums.open),
                currency: sums.currency.clone(),
            };
            settlement.add_invoice(&sheet.number, share, sums.days_late > 0);
        }
        Some(settlement)
    }
}
