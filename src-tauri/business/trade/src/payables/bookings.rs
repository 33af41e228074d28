//! What a seller has booked on an order and its invoices. Suppliers' files carry these bookings, and members' ledger
//! records are converted to them, so that both are calculated alike.

use super::types::StatedInvoice;
use crate::billing::query::book::{OrderBook, signed_parts_named};
use crate::billing::query::order::order_balance;
use crate::billing::query::read_invoice;
use crate::billing::types::{InvoiceSheet, OrderBalance, PaymentLine};
use crate::pricing::arithmetic::pro_rata;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::SubjectType;
use workspace::query::days;
use workspace::query::pending::PendingView;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BookingKind {
    /// What the invoice bills of the order.
    Share,
    /// What the credit notes of an invoice for several orders take off this order.
    CreditShare,
    /// What it sets off of the order's deposit.
    DepositUse,
    /// With bank charges; negative if the money was moved away.
    Payment,
    Refund,
    CreditNote,
    /// A waiver or set-off.
    NoMoney,
    /// The invoice replaces the one with `number`.
    Replaces,
    /// A later file no longer had the invoice.
    Withdrawn,
    #[serde(other)]
    Unknown,
}

/// Other programs read this form: rename no member, and make a new one optional.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Booking {
    /// The invoice's number; empty for the order's deposit.
    pub invoice: String,
    pub kind: BookingKind,
    pub day: String,
    pub amount: i64,
    /// Of a credit note or a replaced invoice.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub number: String,
    /// Of a payment that came in another currency: that money, with bank charges.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent_currency: Option<String>,
}

impl Booking {
    /// The booking reduced to `amount`, with its foreign amount in proportion.
    pub(super) fn part(&self, amount: i64) -> Self {
        Self {
            amount,
            sent: self.sent.map(|sent| pro_rata(sent, amount, self.amount)),
            ..self.clone()
        }
    }
}

impl BookingKind {
    /// A booking of this kind on an invoice; an empty number stands for the order's deposit.
    pub fn on(self, invoice: &str, day: &str, amount: i64) -> Booking {
        Booking {
            invoice: invoice.to_owned(),
            kind: self,
            day: day.to_owned(),
            amount,
            number: String::new(),
            sent: None,
            sent_currency: None,
        }
    }

    pub(super) fn among(self, bookings: &[Booking]) -> impl DoubleEndedIterator<Item = &Booking> {
        bookings.iter().filter(move |booking| booking.kind == self)
    }

    pub(super) fn sum(self, bookings: &[Booking]) -> i64 {
        self.among(bookings).map(|booking| booking.amount).sum()
    }
}

/// An invoice's number, dates and sums; `None` if this device lacks its amount.
pub fn heading(sheet: &InvoiceSheet) -> Option<StatedInvoice> {
    let balance = sheet.balance.as_ref()?;
    Some(StatedInvoice {
        number: sheet.number.clone(),
        day: sheet.day.clone(),
        due: sheet.due.clone(),
        currency: balance.currency.clone(),
        total: balance.total,
        credited: sheet.credited_total(),
        open: balance.open,
    })
}

/// A seller's payment line as a booking. A negative one is a refund, unless the money only moved to another item.
fn of_payment(invoice: &str, line: &PaymentLine) -> Booking {
    let day = &line.transfer.day;
    if line.transfer.set_off.is_some() {
        BookingKind::NoMoney.on(invoice, day, line.gross())
    } else if line.amount < 0 && line.transfer.moved.is_none() {
        BookingKind::Refund.on(invoice, day, -line.gross())
    } else {
        let foreign = line.transfer.foreign.as_ref();
        Booking {
            sent: foreign.map(|money| money.amount + money.charges),
            sent_currency: foreign.map(|money| money.currency.clone()),
            ..BookingKind::Payment.on(invoice, day, line.gross())
        }
    }
}

/// The numbers of all invoices that this one has replaced, one after the other.
fn replaced_numbers(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Vec<String>> {
    let seller = sheet.subject.owner();
    let mut numbers = Vec::new();
    let mut next = sheet.billed.as_ref().and_then(|billed| billed.replaces.clone());
    while let Some(number) = next.take().filter(|number| !numbers.contains(number)) {
        if let Some(seller) = &seller
            && let Ok(invoice) = SubjectType::Invoice.subject(seller, &number)
            && pending.state(&invoice)?.is_some()
        {
            next = read_invoice(pending, &invoice)?
                .billed
                .and_then(|billed| billed.replaces);
        }
        numbers.push(number);
    }
    Ok(numbers)
}

/// The bookings of an invoice. Its share and its use of the deposit are those of `order`.
pub(super) fn of_invoice(
    pending: &PendingView<'_>,
    sheet: &InvoiceSheet,
    order: Option<&Subject>,
) -> Result<Vec<Booking>> {
    let order = order.map_or("", Subject::as_str);
    let number = &sheet.number;
    let whole = sheet.balance.as_ref().map_or(0, |balance| balance.total);
    let part = sheet.billed.as_ref().and_then(|billed| billed.part_named(order));
    let deposit: i64 = signed_parts_named(sheet, order)
        .map(|(sign, part)| sign * part.deposit)
        .sum();
    let mut bookings = vec![BookingKind::Share.on(number, &sheet.day, part.map_or(whole, |part| part.total()))];
    if !sheet.more_orders.is_empty() && !sheet.credit_notes.is_empty() {
        let parts = sheet
            .credit_notes
            .iter()
            .filter_map(|note| note.credited.part_named(order));
        let credited = parts.map(|part| part.total()).sum();
        bookings.push(BookingKind::CreditShare.on(number, &sheet.day, credited));
    }
    if deposit != 0 {
        bookings.push(BookingKind::DepositUse.on(number, &sheet.day, deposit));
    }
    let confirmed = sheet.payments.iter().filter(|line| line.confirmed);
    bookings.extend(confirmed.map(|line| of_payment(number, line)));
    if let Some(balance) = sheet.balance.as_ref().filter(|balance| balance.written_off > 0) {
        let day = balance.paid_on.as_ref().unwrap_or(&sheet.day);
        bookings.push(BookingKind::NoMoney.on(number, day, balance.written_off));
    }
    bookings.extend(sheet.credit_notes.iter().map(|note| Booking {
        number: note.number.clone(),
        ..BookingKind::CreditNote.on(number, &note.credited.day, note.credited.total())
    }));
    bookings.extend(replaced_numbers(pending, sheet)?.into_iter().map(|replaced| Booking {
        number: replaced,
        ..BookingKind::Replaces.on(number, &sheet.day, 0)
    }));
    Ok(bookings)
}

/// The payments of an order's deposit. What was received without a payment line gets the day of the order.
pub(super) fn of_deposit(pending: &PendingView<'_>, order: &Subject, balance: &OrderBalance) -> Result<Vec<Booking>> {
    let mut bookings = Vec::from_iter(balance.deposits.iter().map(|line| of_payment("", line)));
    let under_contract = balance.deposit_received - balance.deposits.iter().map(PaymentLine::gross).sum::<i64>();
    if under_contract != 0
        && let Some(first) = pending.history(order)?.first()
    {
        let day = days::day_of(first.stored.time).to_string();
        bookings.push(BookingKind::Payment.on("", &day, under_contract));
    }
    Ok(bookings)
}

/// All bookings of our sale, to be sent to its buyer.
pub fn of_sale(pending: &PendingView<'_>, book: &OrderBook) -> Result<Vec<Booking>> {
    let mut bookings = Vec::new();
    if let Some(balance) = order_balance(pending, book)? {
        bookings = of_deposit(pending, &book.subject, &balance)?;
    }
    for sheet in book.invoices.iter().filter(|sheet| !sheet.void) {
        bookings.extend(of_invoice(pending, sheet, Some(&book.subject))?);
    }
    Ok(bookings)
}
