//! Decides which facts are about one invoice, and which source gives its heading.
//! The facts are the supplier's *documents* (files or ledger records), and our *entries* (typed invoices), *lines*
//! (payments and credit notes) and "paid" *marks*. If we type `inv 7` and the supplier's file later states `INV-7`,
//! both become one invoice with the supplier's *heading*: its number, dates and total.

use super::balance::Invoice;
use super::bookings::BookingKind;
use super::documents::Document;
use super::journal::{self, Entered, Fact, InvoiceRef, Mark, OwnLine};
use super::numbers::{invoice_of_instalment, is_same, revision_of, split_revision, stem_key};
use super::reader::Facts;
use super::tally::day_number;
use super::types::{PayableSource, StatedInvoice};
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, SubjectType};

/// Equal numbers on different purchases that are further apart belong to a series that has begun again.
pub const SAME_SERIES_DAYS: i64 = 300;

#[derive(Default)]
struct Groups {
    invoices: Vec<Invoice>,
    /// Positions in `invoices`, by the id of an entered one.
    entered: BTreeMap<String, usize>,
}

/// Starts from the supplier's documents, and attaches our entries, lines and marks. Each step needs those before it.
pub(super) fn group(mut facts: Facts) -> Vec<Invoice> {
    add_reports(&mut facts);
    let mut groups = Groups::default();
    groups.add_documents(facts.documents);
    let mut versions = BTreeMap::<&str, Vec<(&Subject, &Entered)>>::new();
    let mut holders = BTreeMap::new();
    for entry in &facts.entries {
        match &entry.fact {
            Fact::Invoice(entered) => versions.entry(&entered.id).or_default().push((&entry.holder, entered)),
            Fact::Line(own) => {
                holders.insert(own.line.id.clone(), &entry.holder);
            }
            _ => {}
        }
    }
    let (lines, removed) = journal::lines_of(&facts.entries);
    for versions in versions.values() {
        groups.add_entered(versions, &lines);
    }
    for own in lines {
        if let Some(holder) = holders.get(&own.line.id) {
            groups.add_line(holder, own);
        }
    }
    for entry in &facts.entries {
        if let Fact::Mark(mark) = &entry.fact {
            groups.add_mark(&entry.holder, mark);
        }
    }
    for invoice in &mut groups.invoices {
        invoice.removed.clone_from(&removed);
        invoice.set_lines_apart();
    }
    groups.invoices
}

/// Turns our payment reports to a member into lines. A report that was signed with a line is attached to that line
/// instead, and its void removes the line.
fn add_reports(facts: &mut Facts) {
    let mut reports = std::mem::take(&mut facts.reports);
    let mut added = Vec::new();
    for entry in &mut facts.entries {
        if let Fact::Line(own) = &mut entry.fact
            && own.is_reported
            && let Some(position) = reports
                .iter()
                .position(|report| report.invoice == entry.holder && report.own.line.payment() == own.line.payment())
        {
            let report = reports.remove(position);
            if report.is_void {
                added.push(Fact::Removed(own.line.id.clone()).of(&entry.holder));
            } else {
                own.line.report = report.own.line.report;
            }
        }
    }
    reports.retain(|report| !report.is_void);
    let void = BTreeSet::from_iter(
        facts
            .documents
            .iter()
            .filter(|stated| stated.is_void)
            .map(|stated| &stated.holder),
    );
    let mut standing = Vec::from_iter(reports.iter().filter(|report| !void.contains(&report.invoice)));
    for report in &reports {
        // A buyer may report its payment again on the invoice that replaces a void one.
        if void.contains(&report.invoice)
            && let Some(again) = standing
                .iter()
                .position(|other| other.own.line.gross() == report.own.line.gross())
        {
            standing.remove(again);
            continue;
        }
        let mut own = report.own.clone();
        // Two reports are no duplicates if the seller has confirmed both, or if their days differ.
        let others = reports.iter().filter(|other| {
            (report.is_confirmed && other.is_confirmed) || other.own.line.transfer.day != report.own.line.transfer.day
        });
        own.differs_from = others.map(|other| other.own.line.id.clone()).collect();
        added.push(Fact::Line(Box::new(own)).of(&report.invoice));
    }
    facts.entries.extend(added);
}

/// Whether a document names `number` as one of its credit notes or replaced invoices, according to `kind`.
fn refers_to(document: &Document, kind: BookingKind, number: &str) -> bool {
    kind.among(&document.bookings)
        .any(|booking| is_same(&booking.number, number))
}

/// Whether an entry is a stated invoice with a mistyped year, rather than a yearly order with the same number and
/// total. In doubt they stay apart: a debt that is listed twice is noticed, and a hidden one is not.
fn is_misdated(entered: &Entered, stated: &StatedInvoice, lines: &[OwnLine]) -> bool {
    let entered_day = day_number(&entered.invoice.day);
    let stated_day = day_number(&stated.day);
    let mut own = lines
        .iter()
        .filter(|own| own.invoice.entered.as_ref() == Some(&entered.id));
    // A payment nearer to the entered date than to the stated one shows that the entered date is real.
    let was_paid_then = own.any(|own| day_number(&own.line.transfer.day) < entered_day.midpoint(stated_day));
    entered.invoice.total.amount == stated.total && entered_day < stated_day && !was_paid_then
}

impl Groups {
    fn push(&mut self, invoice: Invoice) -> usize {
        self.invoices.push(invoice);
        self.invoices.len() - 1
    }

    fn add_documents(&mut self, mut documents: Vec<Document>) {
        // The best statement comes first: a ledger record before a file, then the newest, then a withdrawal.
        documents.order_by_key(|document| std::cmp::Reverse((document.source, document.as_of, document.is_void)));
        let mut by_number = BTreeMap::<&str, Vec<Document>>::new();
        for document in &documents {
            by_number
                .entry(&document.invoice.number)
                .or_default()
                .push(document.clone());
        }
        for (number, stated) in by_number {
            let Some(best) = stated.first() else { continue };
            let mut invoice = Invoice::new(&best.holder, best.source, best.invoice.clone());
            // The file of another of its purchases may be older than the replacement.
            let is_replaced = best.source == PayableSource::File
                && documents
                    .iter()
                    .any(|other| other.invoice.number != number && refers_to(other, BookingKind::Replaces, number));
            invoice.is_cancelled = best.is_void || is_replaced;
            invoice.documents = stated;
            self.push(invoice);
        }
    }

    fn find_standing(&self, test: impl Fn(&Document) -> bool) -> Option<usize> {
        self.invoices
            .iter()
            .position(|invoice| !invoice.is_cancelled && invoice.documents.iter().any(&test))
    }

    fn find_cancelled(&self, test: impl Fn(&Document) -> bool) -> Option<usize> {
        self.invoices
            .iter()
            .position(|invoice| invoice.is_cancelled && invoice.documents.iter().any(&test))
    }

    /// The position of the supplier's invoice for a number: by that number, as its replacement or revision, or else a
    /// cancelled one.
    fn find_stated(&self, number: &str) -> Option<usize> {
        let has_number = |document: &Document| is_same(&document.invoice.number, number);
        let is_revised = |document: &Document| {
            let stated = &document.invoice.number;
            let (stem, revision) = split_revision(number);
            // `2026-R7` and `2026-R8` may be a series. They are revisions only if a plain `2026` is known.
            let has_original =
                revision_of(stated) == 1 || revision == 1 || refers_to(document, BookingKind::Replaces, stem);
            has_original && stem_key(stated) == stem_key(number)
        };
        self.find_standing(|document| document.invoice.number == number)
            .or_else(|| self.find_standing(has_number))
            .or_else(|| self.find_standing(|document| refers_to(document, BookingKind::Replaces, number)))
            .or_else(|| self.find_standing(is_revised))
            .or_else(|| self.find_cancelled(has_number))
    }

    /// The position of the holder's invoice with this number that only we have entered.
    fn find_unstated(&self, holder: &Subject, number: &str) -> Option<usize> {
        self.invoices.iter().position(|invoice| {
            !invoice.is_cancelled
                && invoice.documents.is_empty()
                && invoice.holder == *holder
                && is_same(&invoice.heading.number, number)
        })
    }

    /// The same invoice without a purchase, entered under another of the supplier's merged partners.
    fn find_under_merged_partner(&self, holder: &Subject, heading: &StatedInvoice) -> Option<usize> {
        let is_firm = |subject: &Subject| matches!(subject.subject_type(), SubjectType::Partner | SubjectType::Party);
        self.invoices.iter().position(|known| {
            is_firm(holder)
                && is_firm(&known.holder)
                && is_same(&known.heading.number, &heading.number)
                && known.heading.total == heading.total
                && known.heading.currency == heading.currency
                && (day_number(&known.heading.day) - day_number(&heading.day)).abs() <= SAME_SERIES_DAYS
        })
    }

    /// The invoice that a line or mark is for: by the id of our entry, which survives a renumbering, else by number.
    fn position(&self, holder: &Subject, invoice: &InvoiceRef) -> Option<usize> {
        let entered = invoice.entered.as_ref().and_then(|id| self.entered.get(id).copied());
        entered
            .or_else(|| self.find_stated(&invoice.number))
            .or_else(|| self.find_unstated(holder, &invoice.number))
    }

    /// Attaches the newest version of an entry to the invoice that it is about, or else starts an invoice with it.
    fn add_entered(&mut self, versions: &[(&Subject, &Entered)], lines: &[OwnLine]) {
        let newest = versions.iter().max_by_key(|(_, entered)| entered.version);
        let Some(&(holder, entered)) = newest.filter(|(_, entered)| !entered.is_removed) else {
            return;
        };
        let heading = entered.invoice.heading();
        let number = &heading.number;
        // A credit note that the supplier states on an invoice counts there, and must not count twice.
        if heading.total < 0
            && let Some(credited) = self.find_standing(|document| refers_to(document, BookingKind::CreditNote, number))
        {
            self.entered.insert(entered.id.clone(), credited);
            return;
        }
        let stated = self
            .find_stated(number)
            .or_else(|| self.find_stated(invoice_of_instalment(number)?));
        // An equal number on another purchase and far apart in time is another invoice (see `SAME_SERIES_DAYS`).
        let stated = stated.filter(|position| {
            let known = &self.invoices[*position];
            let days_apart = (day_number(&known.heading.day) - day_number(&heading.day)).abs();
            known.is_on(holder)
                || known.is_cancelled
                || is_misdated(entered, &known.heading, lines)
                || days_apart <= SAME_SERIES_DAYS
        });
        let known = stated
            .or_else(|| self.find_unstated(holder, number))
            .or_else(|| self.find_under_merged_partner(holder, &heading));
        let position =
            known.unwrap_or_else(|| self.push(Invoice::new(holder, PayableSource::Entered, heading.clone())));
        self.entered.insert(entered.id.clone(), position);
        let invoice = &mut self.invoices[position];
        // A revision may come on paper before its file.
        if invoice.source == PayableSource::File
            && revision_of(number) > revision_of(&invoice.heading.number)
            && stem_key(number) == stem_key(&invoice.heading.number)
        {
            invoice.source = PayableSource::Entered;
            invoice.heading = heading.clone();
        }
        if invoice.documents.is_empty() {
            // Two computers have typed the invoice or this version differently, and no document decides between them.
            let mut rivals = versions.iter().filter(|(_, other)| other.version == entered.version);
            invoice.has_rival |=
                invoice.heading != heading || rivals.any(|(_, other)| other.invoice != entered.invoice);
        }
        invoice.entered.push((holder.clone(), entered.clone()));
    }

    /// Attaches a mark to its invoice, unless that has a later version of the mark.
    fn add_mark(&mut self, holder: &Subject, mark: &Mark) {
        let Some(position) = self.position(holder, &mark.invoice) else {
            return;
        };
        let marks = &mut self.invoices[position].marks;
        let known = marks.get(&mark.invoice.entered);
        if known.is_none_or(|known| known.version <= mark.version) {
            marks.insert(mark.invoice.entered.clone(), mark.clone());
        }
    }

    /// Attaches a line to its invoice. If that is gone or has changed its currency, a cancelled invoice keeps the line.
    fn add_line(&mut self, holder: &Subject, own: OwnLine) {
        let fits = |invoice: &Invoice| invoice.heading.currency == own.line.currency;
        let known = self
            .position(holder, &own.invoice)
            .filter(|position| fits(&self.invoices[*position]));
        let known = known.or_else(|| {
            self.invoices.iter().position(|invoice| {
                invoice.is_cancelled
                    && fits(invoice)
                    && invoice.holder == *holder
                    && is_same(&invoice.heading.number, &own.invoice.number)
            })
        });
        let position = known.unwrap_or_else(|| {
            let heading = StatedInvoice {
                number: own.invoice.number.clone(),
                day: own.line.transfer.day.clone(),
                due: own.line.transfer.day.clone(),
                currency: own.line.currency.clone(),
                ..StatedInvoice::default()
            };
            self.push(Invoice {
                is_cancelled: true,
                ..Invoice::new(holder, PayableSource::File, heading)
            })
        });
        self.invoices[position].lines.push(own);
    }
}
