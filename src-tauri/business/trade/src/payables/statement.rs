//! Turns an item into the dated entries that add up to its balance.
//! An *item* is an invoice or a deposit. Its *lines* are what we have recorded; `adopted` is what only the supplier
//! has.

use super::balance::{Balance, Invoice};
use super::bookings::{Booking, BookingKind};
use super::deposits::Deposit;
use super::types::{SupplierEntry, SupplierLine, SupplierLineKind};
use crate::billing::entries::EntryKind;

/// The statement entries of one invoice or deposit. What we owe is positive.
pub(super) struct Entries<'a> {
    item: &'a str,
    number: &'a str,
    currency: &'a str,
    due: Option<&'a str>,
    pub all: Vec<(EntryKind, SupplierEntry)>,
}

impl<'a> Entries<'a> {
    fn push(&mut self, kind: EntryKind, day: &str, amount: i64, reference: &str, payment: Option<&str>) {
        let entry = SupplierEntry {
            item: self.item.to_owned(),
            number: self.number.to_owned(),
            kind: kind.name().to_owned(),
            day: day.to_owned(),
            due: self.due.map(str::to_owned),
            currency: self.currency.to_owned(),
            amount,
            reference: reference.to_owned(),
            payment: payment.map(str::to_owned),
        };
        if amount != 0 {
            self.all.push((kind, entry));
        }
    }

    /// Adds a line of ours, with its exchange difference, bank charges and cash discount as entries of their own.
    /// `payment` is the kind of entry that a plain payment gets on this item.
    fn add_line(&mut self, payment: EntryKind, line: &SupplierLine) {
        let transfer = &line.transfer;
        let kind = match line.kind {
            SupplierLineKind::CreditNote => EntryKind::CreditNote,
            SupplierLineKind::Waiver => EntryKind::Waiver,
            SupplierLineKind::Payment if transfer.moved.is_some() => EntryKind::Move,
            SupplierLineKind::Payment if transfer.set_off.is_some() => EntryKind::SetOff,
            SupplierLineKind::Payment if line.is_refund() && transfer.returned.is_some() => EntryKind::Reversal,
            SupplierLineKind::Payment if line.is_refund() => EntryKind::Refund,
            // A payment that the bank took back pairs with its reversal, and is not shown as a deposit.
            SupplierLineKind::Payment if transfer.returned.is_some() => EntryKind::Payment,
            SupplierLineKind::Payment => payment,
        };
        let difference = transfer.difference.unwrap_or_default();
        for (kind, amount) in [
            (kind, line.amount - difference),
            (EntryKind::ExchangeDifference, difference),
            (EntryKind::BankCharge, transfer.charges),
            (EntryKind::Waiver, transfer.discount.unwrap_or_default()),
        ] {
            self.push(kind, &transfer.day, -amount, &transfer.reference, Some(line.payment()));
        }
    }

    fn add_bookings(&mut self, payment: EntryKind, bookings: &[Booking]) {
        for booking in bookings {
            let kind = match booking.kind {
                BookingKind::Refund => EntryKind::Refund,
                BookingKind::CreditNote => EntryKind::CreditNote,
                BookingKind::NoMoney => EntryKind::Waiver,
                BookingKind::DepositUse => EntryKind::Deposit,
                _ => payment,
            };
            let sign = if booking.kind == BookingKind::Refund { 1 } else { -1 };
            self.push(kind, &booking.day, sign * booking.amount, &booking.number, None);
        }
    }

    pub fn of_invoice(invoice: &Invoice, balance: &'a Balance) -> Self {
        let payable = &balance.payable;
        let mut entries = Self {
            item: &payable.id,
            number: &payable.number,
            currency: &payable.currency,
            due: Some(&payable.due),
            all: Vec::new(),
        };
        entries.push(EntryKind::Invoice, &payable.day, payable.total, "", None);
        for (day, amount) in &balance.deposit_uses {
            entries.push(EntryKind::DepositUse, day, -amount, "", None);
        }
        // A cancelled invoice has a total of 0, so its credit notes do not count either.
        let counts = |line: &&SupplierLine| !(payable.is_cancelled && line.is_credit());
        for line in payable.lines.iter().filter(counts) {
            entries.add_line(EntryKind::Payment, line);
        }
        entries.add_bookings(EntryKind::Payment, &balance.adopted);
        let days = entries.all.iter().map(|(_, entry)| &entry.day);
        let last = days.max().cloned().unwrap_or_default();
        entries.push(EntryKind::Waiver, &last, balance.needless_waiver, "", None);
        // A mark of release 0.2.0 has no day.
        let marked = invoice.paid_marks().find_map(|mark| mark.day.as_ref()).unwrap_or(&last);
        entries.push(EntryKind::Payment, marked, -payable.marked, "", None);
        entries
    }

    pub fn of_deposit(deposit: &'a Deposit, kind: EntryKind) -> Self {
        let advance = &deposit.advance;
        let mut entries = Self {
            item: if advance.number.is_empty() {
                &advance.supplier
            } else {
                &advance.id
            },
            number: &advance.number,
            currency: &advance.currency,
            due: None,
            all: Vec::new(),
        };
        for line in &advance.lines {
            entries.add_line(kind, line);
        }
        entries.add_bookings(kind, &deposit.adopted);
        for (day, amount) in deposit.uses.values() {
            entries.push(EntryKind::DepositUse, day, *amount, "", None);
        }
        entries
    }
}
