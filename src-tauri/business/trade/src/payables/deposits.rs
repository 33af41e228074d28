//! Calculates the deposit of a purchase and sets it off against the purchase's invoices. Money on a supplier's account
//! is calculated in the same way, but is never set off.
//! Example: of a deposit of 300, an invoice over 200 *uses* 200, and 100 stay *free* for the next invoice or a refund.
//! *Lines* are the payments that we have recorded, and *bookings* those that the supplier states.

use super::balance::{Invoice, day_of_millis};
use super::bookings::{Booking, BookingKind};
use super::documents::Sources;
use super::journal::{self, OwnLine};
use super::reader::Reader;
use super::reconcile;
use super::tally::{self, Tally};
use super::types::SupplierAdvance;
use crate::pricing::apportion;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use std::rc::Rc;
use systems::{HasSubjectType, SubjectType};
use workspace::query::names;

/// The money of a purchase or supplier in one currency.
#[derive(Default)]
pub(super) struct Deposit {
    pub advance: SupplierAdvance,
    pub lines: Vec<OwnLine>,
    pub bookings: Vec<Booking>,
    /// The day and amount that each invoice sets off, by its id. The payments of a cancelled invoice are a negative
    /// use.
    pub uses: BTreeMap<String, (String, i64)>,
    /// The payments that only the supplier has booked here, including those that we have recorded on another item.
    pub surplus: Vec<Booking>,
    /// The supplier's payments and refunds that count beside our lines.
    pub adopted: Vec<Booking>,
    /// What the supplier has booked neither here nor on the purchase's invoices.
    pub unconfirmed: i64,
    /// What is left of the purchase's total after its invoices.
    pub uninvoiced: i64,
}

/// A purchase's part of an amount of an invoice.
fn share_of(invoice: &Invoice, purchase: &Subject, amount: i64) -> i64 {
    let shares = invoice.shares();
    let weights = Vec::from_iter(shares.values().map(|share| share.unwrap_or(invoice.total())));
    let mut parts = shares.keys().zip(apportion(amount.max(0), &weights));
    parts.find(|(other, _)| *other == purchase).map_or(0, |(_, part)| part)
}

/// The most that an invoice can take of a purchase's deposit.
fn capacity(invoice: &Invoice, purchase: &Subject) -> i64 {
    let payments = invoice.payments();
    // A credit note after the last payment leaves its amount on the invoice, to be refunded there.
    let mut most = invoice.total() - payments.own.max(invoice.credited() - tally::refunded(&invoice.lines));
    // An invoice marked as paid takes no more than it had then, or than the supplier's figures show beyond the mark.
    if let Some(mark) = invoice.paid_marks().next() {
        most = most.min(mark.deposit.max(payments.stated - payments.own - mark.amount));
    }
    // A file with sums but no bookings includes the deposit in what it states as paid, so that is the limit. Any other
    // document sets none. Without a document, the limit is the deposit that we typed with the invoice.
    let limit = match invoice.document() {
        Some(document) if document.share().is_none() && payments.stated > 0 => Some(payments.stated),
        Some(_) => None,
        None => invoice.entered.first().and_then(|(_, entered)| entered.invoice.deposit),
    };
    share_of(invoice, purchase, most.min(limit.unwrap_or(most)))
}

/// What was refunded on a paid invoice beyond its credit. One transfer may also return the rest of the deposit.
fn excess_refund(invoice: &Invoice, purchase: &Subject, deposit: i64) -> i64 {
    // An invoice that its deposit (`deposit`) and our payments do not cover has nothing to refund.
    let unpaid = invoice.total() - invoice.credited() - invoice.payments().own;
    if share_of(invoice, purchase, unpaid) > deposit {
        return 0;
    }
    share_of(invoice, purchase, unpaid + tally::refunded(&invoice.lines)) - deposit
}

impl Deposit {
    fn used_by(&self, invoice: &Invoice) -> i64 {
        self.uses.get(&invoice.id()).map_or(0, |(_, amount)| *amount)
    }

    fn add_use(&mut self, invoice: &Invoice, amount: i64) {
        if amount != 0 {
            // A set-off is dated when both the money and the invoice exist.
            let first_paid = self.lines.iter().map(|own| &own.line.transfer.day).min();
            let day = first_paid.cloned().unwrap_or_default().max(invoice.heading.day.clone());
            self.uses.entry(invoice.id()).or_insert((day, 0)).1 += amount;
            self.advance.free -= amount;
        }
    }

    /// Sets the deposit off: first as each invoice states, then against the oldest open invoice. What the supplier
    /// keeps for later invoices is not set off against those that it has stated.
    fn set_off(&mut self, purchase: &Subject, invoices: &[&Invoice]) {
        // What we paid on cancelled invoices joins the deposit first, so that their replacements can use it.
        let (cancelled, standing): (Vec<&Invoice>, Vec<&Invoice>) =
            invoices.iter().copied().partition(|invoice| invoice.is_cancelled);
        for invoice in &cancelled {
            let paid = invoice.lines.iter().filter(|own| !own.line.is_credit());
            let money = paid.map(|own| own.line.settled() - own.line.waived()).sum();
            self.add_use(invoice, -share_of(invoice, purchase, money));
        }
        // `kept` ends as what the supplier has received as deposit and has set off on no invoice.
        let mut kept = BookingKind::Payment.sum(&self.bookings) - BookingKind::Refund.sum(&self.bookings);
        for invoice in &standing {
            let stated = invoice.stated_deposit(purchase);
            kept -= stated;
            let printed = invoice.unstated_entry().and_then(|entered| entered.invoice.deposit);
            let deducted = printed.map_or(stated, |deposit| deposit.min(invoice.total() - invoice.credited()));
            self.add_use(invoice, deducted.min(self.advance.free).max(0));
        }
        for invoice in &standing {
            let reserved = if invoice.document().is_some() { kept.max(0) } else { 0 };
            let available = self.advance.free - reserved;
            let wanted = capacity(invoice, purchase) - self.used_by(invoice);
            self.add_use(invoice, wanted.min(available).max(0));
            let refunded = excess_refund(invoice, purchase, self.used_by(invoice));
            self.add_use(invoice, refunded.min(self.advance.free).max(0));
        }
        for invoice in &cancelled {
            // What no other invoice needed goes back to the cancelled one, where it shows as a refund to await.
            self.add_use(invoice, (-self.used_by(invoice)).min(self.advance.free).max(0));
        }
    }

    /// Fills in what is paid and free. `elsewhere` is what the supplier has booked here of payments on other items.
    fn calculate(&mut self, holder: &Subject, invoices: &[&Invoice], as_of: i64, elsewhere: i64) {
        let payments = Tally::of_payments(&self.lines, BookingKind::Payment.sum(&self.bookings), i64::MAX);
        let refunded = tally::refunded(&self.lines);
        self.advance.free = payments.own - refunded;
        self.set_off(holder, invoices);
        let mut unrecorded = payments.unrecorded(0);
        self.unconfirmed = payments.unconfirmed(0) - refunded;
        for invoice in invoices {
            let stated = invoice.stated_deposit(holder);
            let further = self.used_by(invoice).max(0) - stated;
            let paid = invoice.payments();
            // Where we and the supplier set off different amounts, the invoice's balance accounts for the difference.
            unrecorded -= (-further).max(0);
            self.unconfirmed -= further.min(paid.stated - stated - paid.own).max(0);
        }
        let day = day_of_millis(as_of);
        self.surplus = tally::itemise(
            unrecorded,
            &self.bookings,
            &self.lines,
            BookingKind::Payment.on("", &day, 0),
        );
        self.adopted = tally::reduced(&self.surplus, elsewhere);
        let adopted = BookingKind::Payment.sum(&self.adopted);
        // A refund that only the supplier states counts at most as far as there is money here to return.
        let returned = (BookingKind::Refund.sum(&self.bookings) - refunded)
            .min(self.advance.free + adopted)
            .max(0);
        self.adopted.extend(tally::itemise(
            returned,
            &self.bookings,
            &self.lines,
            BookingKind::Refund.on("", &day, 0),
        ));
        let advance = &mut self.advance;
        advance.free += adopted - returned;
        advance.unrecorded = (adopted - returned).max(0);
        // All that either side knows as paid, less the bookings that we have recorded on other items, and less refunds.
        advance.paid = payments.own + payments.unrecorded(0) - (unrecorded.max(0) - adopted) - refunded - returned;
        advance.has_conflict = tally::repeated(&self.lines).is_some();
        advance.lines = self.lines.iter().map(|own| own.line.clone()).collect();
    }

    /// Fills in what the payment terms ask for now, and the most that the purchase can still take.
    fn add_terms(&mut self, purchase: &Subject, sources: &Sources, invoices: &[&Invoice]) {
        let Some(order) = sources.balance.as_ref().filter(|_| sources.takes_deposit) else {
            return;
        };
        let advance = &mut self.advance;
        let invoiced: i64 = invoices
            .iter()
            .map(|invoice| share_of(invoice, purchase, invoice.total()))
            .sum();
        self.uninvoiced = order.total - invoiced;
        // A deposit may be entered after the invoice that sets it off.
        let recorded: i64 = advance.lines.iter().map(|line| line.gross()).sum();
        let paid: i64 = invoices
            .iter()
            .map(|invoice| share_of(invoice, purchase, invoice.payments().own))
            .sum();
        advance.most = (order.total.max(invoiced) - recorded - paid).max(0);
        // Once there is an invoice, that is what falls due. Until then the terms ask first for the deposit, and when
        // that is paid, for all that is agreed in advance.
        if sources.awaits_goods && invoiced == 0 {
            let agreed = if advance.paid < order.deposit_agreed {
                order.deposit_agreed
            } else {
                order.advance_agreed
            };
            advance.open = (agreed - advance.paid).clamp(0, advance.most);
        }
    }
}

impl Reader<'_> {
    /// A holder's deposits, one for each currency, beginning with the currency of the purchase.
    pub fn deposits(&mut self, holder: &Subject) -> Result<Rc<Vec<Deposit>>> {
        if let Some(known) = self.deposits.get(holder) {
            return Ok(Rc::clone(known));
        }
        let is_purchase = holder.is_a(SubjectType::Order);
        let sources = self.sources(holder)?.unwrap_or_default();
        let (lines, _) = journal::lines_of(&self.journal(holder)?);
        let invoices = if is_purchase {
            self.invoices(holder)?
        } else {
            Rc::default()
        };
        let ordered_in = sources.balance.as_ref().map(|balance| &balance.currency);
        let mut deposits = Vec::<Deposit>::new();
        for currency in ordered_in.into_iter().chain(lines.iter().map(|own| &own.line.currency)) {
            if deposits.iter().any(|known| known.advance.currency == *currency) {
                continue;
            }
            let mut deposit = Deposit {
                advance: SupplierAdvance {
                    id: holder.to_string(),
                    number: if is_purchase {
                        names::number_of(holder)
                    } else {
                        String::new()
                    },
                    supplier: names::subject_of(&self.supplier).to_string(),
                    currency: currency.clone(),
                    ..SupplierAdvance::default()
                },
                lines: lines
                    .iter()
                    .filter(|own| own.line.currency == *currency)
                    .cloned()
                    .collect(),
                ..Deposit::default()
            };
            let invoices = Vec::from_iter(invoices.iter().filter(|invoice| invoice.heading.currency == *currency));
            // The supplier's bookings and the payment terms are in the purchase's currency; any other has only our
            // lines.
            if ordered_in == Some(currency) {
                let elsewhere = reconcile::recorded_elsewhere(self.pending.workspace, holder.as_str())?;
                deposit.bookings.clone_from(&sources.deposits);
                deposit.calculate(holder, &invoices, sources.as_of, elsewhere);
                deposit.add_terms(holder, &sources, &invoices);
            } else {
                deposit.calculate(holder, &invoices, 0, 0);
            }
            deposits.push(deposit);
        }
        let deposits = Rc::new(deposits);
        self.deposits.insert(holder.clone(), Rc::clone(&deposits));
        Ok(deposits)
    }
}
