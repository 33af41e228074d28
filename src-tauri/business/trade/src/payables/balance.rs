//! What do we still owe on a supplier's invoice? `open = total − credited − deposit − paid`.
//!
//! - Our lines and the supplier's bookings describe the same money, so the greater sum counts (see `tally`).
//! - A booking does not count here if we have recorded that payment on another item (see `reconcile`).
//! - A waiver lapses as far as the invoice would otherwise be overpaid.
//! - Marking an invoice as paid covers its rest, but not what the supplier adds later.
//!
//! A *line* is a payment, credit note or waiver that we have recorded, and a *booking* one that the supplier states. An
//! *entry* is the invoice as we typed it; a *document* is the invoice as the supplier's file or record gives it.

use super::bookings::{Booking, BookingKind};
use super::documents::Document;
use super::journal::{Entered, InvoiceRef, Mark, OwnLine};
use super::numbers::{is_same, revision_of};
use super::reader::Reader;
use super::reconcile;
use super::tally::{self, Tally, is_near};
use super::types::{Payable, PayableShare, PayableSource, StatedCredit, StatedInvoice, SupplierLine};
use crate::pricing::arithmetic::pro_rata;
use base::error::Result;
use chrono::DateTime;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::{HasSubjectType, SubjectType};
use workspace::query::days::firm_zone;
use workspace::query::names;

/// All facts about one invoice.
#[derive(Clone)]
pub(super) struct Invoice {
    /// The subject from which it is derived.
    pub holder: Subject,
    pub source: PayableSource,
    pub heading: StatedInvoice,
    /// The supplier's statements of the invoice. The first counts: a ledger record before a file, then the newest.
    pub documents: Vec<Document>,
    /// The invoice as we have typed or imported it, once for each purchase or supplier that it was entered on.
    pub entered: Vec<(Subject, Entered)>,
    pub lines: Vec<OwnLine>,
    pub removed: Vec<OwnLine>,
    /// "Paid" marks by the id of the entry that they cover. That under `None` covers the whole invoice and prevails.
    pub marks: BTreeMap<Option<String>, Mark>,
    pub is_cancelled: bool,
    /// Two computers have entered it differently.
    pub has_rival: bool,
}

/// An invoice's figures, and what explains them.
pub(super) struct Balance {
    pub payable: Payable,
    /// The payments that only the supplier has booked here, including those that we have recorded on another item.
    pub surplus: Vec<Booking>,
    /// The supplier's payments, refunds and credit notes that count beside our lines.
    pub adopted: Vec<Booking>,
    /// The part of our waivers that lapses, because that amount was paid or credited after all.
    pub needless_waiver: i64,
    /// Each purchase's deposit that is set off, with its day.
    pub deposit_uses: Vec<(String, i64)>,
}

pub(super) fn day_of_millis(millis: i64) -> String {
    let time = DateTime::from_timestamp_millis(millis).unwrap_or_default();
    time.with_timezone(&firm_zone()).date_naive().to_string()
}

/// What our credit note counts on top of: all of the supplier's, if it differs from each in number and amount.
/// Otherwise 0, as it may be one of them; without a number we cannot tell.
fn other_credit_notes(ours: &SupplierLine, bookings: &[Booking]) -> i64 {
    let number = &ours.transfer.reference;
    let mut notes = BookingKind::CreditNote.among(bookings);
    let is_stated = notes.any(|note| note.amount == ours.amount || is_same(&note.number, number));
    if is_stated || number.is_empty() {
        return 0;
    }
    BookingKind::CreditNote.sum(bookings)
}

impl Invoice {
    pub fn new(holder: &Subject, source: PayableSource, heading: StatedInvoice) -> Self {
        Self {
            holder: holder.clone(),
            source,
            heading,
            documents: Vec::new(),
            entered: Vec::new(),
            lines: Vec::new(),
            removed: Vec::new(),
            marks: BTreeMap::new(),
            is_cancelled: false,
            has_rival: false,
        }
    }

    pub fn id(&self) -> String {
        format!("{}\n{}\n{}", self.holder, self.heading.currency, self.heading.number)
    }

    /// How a new line or mark names this invoice.
    pub fn reference(&self) -> InvoiceRef {
        InvoiceRef {
            number: self.heading.number.clone(),
            entered: self.unstated_entry().map(|entered| entered.id.clone()),
        }
    }

    /// Our entry of the invoice, as long as the supplier has not stated the invoice itself.
    pub fn unstated_entry(&self) -> Option<&Entered> {
        let (_, entered) = self.entered.first()?;
        self.documents.is_empty().then_some(entered)
    }

    /// A cancelled invoice stays listed while payments of ours are recorded on it.
    pub fn is_listed(&self) -> bool {
        !self.is_cancelled || self.lines.iter().any(|own| !own.line.is_credit())
    }

    pub fn is_on(&self, holder: &Subject) -> bool {
        self.holder == *holder || self.shares().contains_key(holder)
    }

    /// What the supplier states, unless it has taken that back.
    pub fn document(&self) -> Option<&Document> {
        self.documents.first().filter(|_| !self.is_cancelled)
    }

    pub fn bookings(&self) -> &[Booking] {
        self.document().map_or(&[], |document| document.bookings.as_slice())
    }

    /// What the supplier's newest document about a purchase says that the credit notes take off its share.
    fn credit_on(&self, purchase: &Subject) -> Option<StatedCredit> {
        let mut documents = self.documents.iter();
        let newest = documents.find(|document| document.purchase.as_ref() == Some(purchase))?;
        Some(StatedCredit {
            on_purchase: BookingKind::CreditShare.among(&newest.bookings).next()?.amount,
            on_invoice: newest.invoice.credited,
        })
    }

    /// The amount billed for each purchase, if known. Our entries fill in what the supplier's documents leave out.
    pub fn shares(&self) -> BTreeMap<Subject, Option<i64>> {
        let mut shares = BTreeMap::new();
        for document in self.documents.iter().rev() {
            shares.extend(document.purchase.clone().map(|purchase| (purchase, document.share())));
        }
        if shares.values().flatten().sum::<i64>() < self.heading.total {
            let on_purchases = self
                .entered
                .iter()
                .filter(|(holder, _)| holder.is_a(SubjectType::Order));
            for (holder, entered) in on_purchases {
                shares
                    .entry(holder.clone())
                    .or_default()
                    .get_or_insert(entered.invoice.total.amount);
            }
        }
        // An invoice that names no second purchase bills only its own, and so with its whole total.
        if shares.len() <= 1 && self.holder.is_a(SubjectType::Order) {
            shares
                .entry(self.holder.clone())
                .or_default()
                .get_or_insert(self.heading.total);
        }
        shares
    }

    /// What the supplier has set off of a purchase's deposit.
    pub fn stated_deposit(&self, purchase: &Subject) -> i64 {
        let document = self
            .documents
            .iter()
            .find(|document| document.purchase.as_ref() == Some(purchase));
        document
            .filter(|_| !self.is_cancelled)
            .map_or(0, |document| BookingKind::DepositUse.sum(&document.bookings))
    }

    pub const fn total(&self) -> i64 {
        if self.is_cancelled { 0 } else { self.heading.total }
    }

    pub fn credits(&self) -> Tally {
        let stated = self.document().map_or(0, |document| document.invoice.credited);
        Tally::of_credits(&self.lines, stated, self.total())
    }

    /// The sum of the credit notes, ours and those that only the supplier states.
    pub fn credited(&self) -> i64 {
        if self.is_cancelled {
            return 0;
        }
        let credits = self.credits();
        credits.own + credits.unrecorded(0)
    }

    /// What the supplier says that it has paid back.
    fn stated_refunds(&self) -> i64 {
        match self.document() {
            // A file without bookings shows a refund only in that a credited invoice has nothing open.
            Some(document) if document.share().is_none() && document.invoice.open == 0 => {
                tally::refunded(&self.lines).min(document.invoice.credited)
            }
            _ => BookingKind::Refund.sum(self.bookings()),
        }
    }

    /// Our payments against the supplier's. The supplier's sum includes the deposit that it has set off.
    pub fn payments(&self) -> Tally {
        let stated = self.document().map(|document| &document.invoice);
        let paid = stated.map_or(0, |stated| stated.total - stated.credited - stated.open);
        Tally::of_payments(&self.lines, paid + self.stated_refunds(), self.total())
    }

    /// Raises `on_top_of` of the lines that cannot be among the supplier's bookings, so that both count. A line that
    /// was entered before the supplier's document came could not be compared with it then.
    pub fn set_lines_apart(&mut self) {
        let Some(document) = self.document().cloned() else {
            return;
        };
        let deposit = BookingKind::DepositUse.sum(&document.bookings);
        let entered: i64 = self
            .entered
            .iter()
            .map(|(_, entered)| entered.invoice.total.amount)
            .sum();
        let left_out = document.invoice.total - entered;
        // If we entered the total net of what was paid in advance, our payments come on top of that advance. A file
        // without bookings (`None`) names no deposit: there the gap must fit into what it states as paid, and each of
        // its purchases must have our entry, or the gap could be a missing one.
        let is_entered_net = match document.share() {
            Some(_) => left_out == deposit,
            None => left_out <= self.payments().stated && self.documents.len() == self.entered.len(),
        };
        for own in &mut self.lines {
            let line = &own.line;
            let booked = if line.is_credit() {
                other_credit_notes(line, &document.bookings)
            } else if is_entered_net && own.invoice.entered.is_some() {
                left_out
            } else if line.transfer.day > document.invoice.day
                && line.transfer.moved.is_none()
                && !is_near(line.gross(), deposit)
            {
                // Another amount, paid after the invoice's date, is not the deposit that the invoice sets off.
                deposit
            } else {
                0
            };
            own.on_top_of = own.on_top_of.max(booked);
        }
    }

    /// The "paid" marks in force: that of the whole invoice if there is one, else those of single entries.
    pub fn paid_marks(&self) -> impl Iterator<Item = &Mark> {
        let is_whole = self.marks.contains_key(&None);
        self.marks
            .values()
            .filter(move |mark| mark.is_paid && mark.invoice.entered.is_none() == is_whole)
    }

    /// How much of the `open` amount counts as paid because the invoice is marked so.
    fn marked(&self, open: i64) -> i64 {
        let mut covered = 0_i64;
        let mut added = 0;
        for mark in self.paid_marks() {
            // Without a document of the supplier, a mark covers all that is open.
            if self.documents.is_empty() {
                // A corrected typing error stays paid, but not what a revision adds.
                let is_revised = revision_of(&self.heading.number) > revision_of(&mark.invoice.number);
                let raised = match mark.total {
                    Some(marked_total) if is_revised => self.total() - marked_total,
                    _ => 0,
                };
                return open - raised.min(open).max(0);
            }
            // The mark of an entry covers what our lines leave of that entry; any other, what was open when it was set.
            let id = &mark.invoice.entered;
            if let Some((_, entered)) = self
                .entered
                .iter()
                .find(|(_, entered)| Some(&entered.id) == id.as_ref())
            {
                let lines = self.lines.iter().filter(|own| own.invoice.entered == *id);
                covered +=
                    entered.invoice.total.amount - mark.deposit - lines.map(|own| own.line.settled()).sum::<i64>();
            } else {
                covered += mark.amount;
                added = mark.total.map_or(0, |total| (self.total() - total).max(0));
            }
        }
        // What the supplier has added to the total since the mark stays open.
        covered.min(open - added).max(0)
    }

    /// The most of our waivers that can lapse. After later credit notes, a cash discount lapses only in proportion,
    /// since it still applies to what remains `owed`.
    fn lapsing_waiver(&self, owed: i64, adopted: &[Booking]) -> i64 {
        let lines = || self.lines.iter().map(|own| &own.line);
        let waived: i64 = lines().map(SupplierLine::waived).sum();
        let Some(since) = lines()
            .filter(|line| line.waived() > 0)
            .map(|line| &line.transfer.day)
            .min()
        else {
            return 0;
        };
        let own = lines().filter(|line| line.is_credit() && line.transfer.day >= *since);
        let stated = BookingKind::CreditNote.among(adopted).filter(|note| note.day >= *since);
        let credited: i64 = own.map(|line| line.amount).chain(stated.map(|note| note.amount)).sum();
        let before = owed + credited;
        // A cash discount is taken to be at most 5 % (`is_near`). A larger deduction, or one that the supplier has
        // credited exactly, was a claim, and can lapse in full.
        let is_cash_discount = credited != waived && is_near(before, before - waived);
        if owed > 0 && credited != 0 && is_cash_discount {
            pro_rata(waived, credited, before)
        } else {
            waived
        }
    }

    /// Fills in the deposit and what is paid and open. `elsewhere` is what the supplier has booked on this invoice of
    /// the payments that we have recorded on other items.
    fn balance(&self, mut payable: Payable, deposit_uses: Vec<(String, i64)>, elsewhere: i64) -> Balance {
        let day = self
            .document()
            .map(|document| day_of_millis(document.as_of))
            .unwrap_or_default();
        let itemise =
            |kind: BookingKind, amount: i64| tally::itemise(amount, self.bookings(), &self.lines, kind.on("", &day, 0));
        let payments = self.payments();
        let refunded = tally::refunded(&self.lines);
        payable.deposit = deposit_uses.iter().map(|(_, amount)| amount).sum();
        let surplus = itemise(BookingKind::Payment, payments.unrecorded(payable.deposit));
        let mut adopted = tally::reduced(&surplus, elsewhere);
        let unrecorded: i64 = adopted.iter().map(|booking| booking.amount).sum();
        let owed = payable.total - payable.credited - payable.deposit;
        // What is open by our own lines alone; negative if we have overpaid.
        let rest = owed - payments.own + refunded;
        // A refund that only the supplier states can cancel its own bookings or our overpayment, but never makes a
        // payment of ours due again.
        let returned = (self.stated_refunds() - refunded)
            .min(unrecorded + (-rest).max(0))
            .max(0);
        adopted.extend(itemise(BookingKind::Refund, returned));
        adopted.extend(itemise(BookingKind::CreditNote, self.credits().unrecorded(0)));
        payable.unrecorded = (unrecorded - returned).max(0);
        let unpaid = rest - unrecorded + returned;
        let needless_waiver = self.lapsing_waiver(owed, &adopted).min(-unpaid).max(0);
        payable.marked = self.marked(unpaid + needless_waiver);
        payable.open = unpaid + needless_waiver - payable.marked;
        payable.paid = owed - payable.open;
        // On an invoice that only we have entered, the mark shows even if our lines leave it nothing to cover.
        let is_marked = payable.marked != 0 || (self.documents.is_empty() && self.paid_marks().next().is_some());
        payable.is_marked_paid = is_marked && payable.open == 0;
        Balance {
            payable,
            surplus,
            adopted,
            needless_waiver,
            deposit_uses,
        }
    }
}

impl Reader<'_> {
    pub fn balance(&mut self, invoice: &Invoice) -> Result<Balance> {
        let workspace = self.pending.workspace;
        let id = invoice.id();
        let mut shares = Vec::new();
        let mut deposit_uses = Vec::new();
        for (purchase, amount) in invoice.shares() {
            for deposit in self.deposits(&purchase)?.iter() {
                deposit_uses.extend(deposit.uses.get(&id).cloned());
            }
            shares.push(PayableShare {
                order: purchase.clone(),
                number: names::number_of(&purchase),
                amount: amount.map(|amount| if invoice.is_cancelled { 0 } else { amount }),
                credit: invoice.credit_on(&purchase),
            });
        }
        let elsewhere = reconcile::recorded_elsewhere(workspace, &id)?;
        let heading = invoice.heading.clone();
        let payable = Payable {
            id,
            subject: invoice.holder.to_string(),
            supplier: names::subject_of(&self.supplier).to_string(),
            supplier_name: names::display_name(workspace, &self.supplier)?,
            source: invoice.source,
            number: heading.number,
            day: heading.day,
            due: heading.due,
            currency: heading.currency,
            shares,
            total: invoice.total(),
            credited: invoice.credited(),
            deposit_limit: invoice.entered.first().and_then(|(_, entered)| entered.invoice.deposit),
            stated_open: invoice.document().map(|document| document.invoice.open),
            is_cancelled: invoice.is_cancelled,
            has_conflict: invoice.has_rival || tally::repeated(&invoice.lines).is_some(),
            is_incomplete: invoice.document().is_some_and(|document| document.is_incomplete),
            lines: invoice.lines.iter().map(|own| own.line.clone()).collect(),
            ..Payable::default()
        };
        Ok(invoice.balance(payable, deposit_uses, elsewhere))
    }
}
