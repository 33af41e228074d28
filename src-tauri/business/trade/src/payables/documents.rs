//! Reads what a supplier states: in its files about our purchase, or in its records as a member.
//! A *member* is a supplier with its own key on the ledger; a *partner* is our own entry for a firm. If a partner
//! becomes a member, an order that came by file also exists as the member's order on the ledger: its *twin*.

use super::bookings::{self, Booking, BookingKind};
use super::journal::{InvoiceRef, OwnLine};
use super::released::{self, ReleasedInvoice};
use super::tally::is_near;
use super::types::{PayableSource, StatedInvoice, SupplierLine, SupplierLineKind};
use crate::billing::query::book::OrderBook;
use crate::billing::query::invoice::{read_invoice, read_payment};
use crate::billing::query::order::order_balance;
use crate::billing::types::{InvoiceSheet, OrderBalance, PaymentLine};
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::foreign_keys::{as_first_known, foreign_key};
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, twins, voided};
use workspace::records::details::{Details, DetailsReader, Merge};

/// The part of a purchase's links to partners' files that is about money. Only `partner_files` writes them.
#[derive(Default, Serialize, Deserialize)]
struct FileLinks {
    by: BTreeMap<String, FileLink>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct FileLink {
    theirs: Option<Subject>,
    as_of: Option<Time>,
    invoices: Vec<StatedInvoice>,
    bookings: Vec<Booking>,
}

impl Details for FileLinks {
    const NAME: &'static str = "exchange_links";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::ReadOnly;
}

/// Our subject for a partner's id. Only `partner_files` writes it.
#[derive(Serialize, Deserialize)]
struct FileTarget(Subject);

impl Details for FileTarget {
    const NAME: &'static str = "exchange_target";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::ReadOnly;
}

/// The key of the purchase whose file has last stated or dropped an invoice.
pub fn statement_key(workspace: &Workspace, partner: &Subject, number: &str) -> Result<Subject> {
    foreign_key(workspace, &format!("{partner} invoice {number}"))
}

pub(super) fn target_of(pending: &PendingView<'_>, key: &Subject) -> Result<Option<Subject>> {
    let target = DetailsReader::sharing(pending)?.read::<FileTarget>(key)?;
    Ok(target.map(|target| target.0))
}

/// An invoice as the supplier states it for one purchase.
#[derive(Clone)]
pub(super) struct Document {
    /// The member's invoice, or the purchase of the file.
    pub holder: Subject,
    pub purchase: Option<Subject>,
    pub source: PayableSource,
    pub invoice: StatedInvoice,
    pub bookings: Vec<Booking>,
    /// When the supplier stated it, in milliseconds.
    pub as_of: i64,
    pub is_void: bool,
    pub is_incomplete: bool,
    /// Its status on the ledger, if the rules let us report payments of it.
    pub standing: Option<InvoiceStatus>,
    /// The payee while it is pledged.
    pub lender: Option<Party>,
}

impl Document {
    /// The invoice's number, and the numbers of its credit notes and of the invoices that it replaces.
    pub fn numbers(&self) -> impl Iterator<Item = &String> {
        let others = self.bookings.iter().map(|booking| &booking.number);
        others.filter(|number| !number.is_empty()).chain([&self.invoice.number])
    }

    /// What the invoice bills of the purchase. `None` in a file of release 0.2.0, which has sums but no bookings.
    pub fn share(&self) -> Option<i64> {
        BookingKind::Share
            .among(&self.bookings)
            .next()
            .map(|share| share.amount)
    }
}

/// Our report of a payment to a member.
#[derive(Clone)]
pub(super) struct Report {
    pub invoice: Subject,
    pub own: OwnLine,
    pub is_void: bool,
    pub is_confirmed: bool,
}

/// All that is known of a purchase or a member's invoice apart from our journal.
#[derive(Default)]
pub(super) struct Sources {
    pub documents: Vec<Document>,
    /// The invoices that were entered with release 0.2.0.
    pub released: Vec<ReleasedInvoice>,
    pub reports: Vec<Report>,
    /// Our partners under which the supplier's files may have come.
    pub partners: Vec<Subject>,
    /// A member's invoices for the purchase.
    pub invoices: Vec<Subject>,
    /// What the supplier has booked as the purchase's deposit, and when, in milliseconds.
    pub deposits: Vec<Booking>,
    pub as_of: i64,
    pub is_on_ledger: bool,
    pub balance: Option<OrderBalance>,
    /// The purchase is not void, declined or cancelled.
    pub takes_deposit: bool,
    /// The purchase is agreed, and neither closed nor delivered in full.
    pub awaits_goods: bool,
    pub is_incomplete: bool,
}

impl Sources {
    pub fn read(pending: &PendingView<'_>, holder: &Subject, supplier: &PartyRef) -> Result<Self> {
        let mut sources = Self::default();
        match holder.subject_type() {
            SubjectType::Order => sources.add_purchase(pending, holder, supplier)?,
            SubjectType::Invoice => sources.add_invoice(pending, holder)?,
            SubjectType::Partner => sources.partners.push(holder.clone()),
            _ => {}
        }
        Ok(sources)
    }

    /// Adds the supplier's side of a purchase: a member's records, or a partner's files and the order's twin.
    fn add_purchase(&mut self, pending: &PendingView<'_>, purchase: &Subject, supplier: &PartyRef) -> Result<()> {
        let Some(book) = OrderBook::find(pending, purchase)? else {
            return Ok(());
        };
        let view = &book.view;
        self.balance = order_balance(pending, &book)?;
        self.takes_deposit = !view.void && !matches!(view.stage, OrderStage::Declined | OrderStage::Cancelled);
        self.awaits_goods = view.stage == OrderStage::Agreed && !view.closed && !view.complete;
        let PartyRef::Partner(seller) = &view.seller else {
            return self.add_members_order(pending, &book);
        };
        self.partners.push(seller.clone());
        self.released = released::invoices(pending, purchase)?;
        let links: FileLinks = DetailsReader::sharing(pending)?.read(purchase)?.unwrap_or_default();
        for (partner, link) in &links.by {
            self.partners.push(parse_subject(partner)?);
            self.add_file(purchase, link);
            if let PartyRef::Party(member) = supplier
                && let Some(theirs) = &link.theirs
                && let Ok(twin) = SubjectType::Order.subject(member, &names::number_of(theirs))
                && let Some(twin) = OrderBook::find(pending, &twin)?
            {
                self.add_members_order(pending, &twin)?;
            }
        }
        Ok(())
    }

    /// Adds the invoices of a supplier's file. The newest file gives the deposits, unless the order is on the ledger.
    fn add_file(&mut self, purchase: &Subject, link: &FileLink) {
        let as_of = link.as_of.map_or(0, Time::millis);
        let booked_on = |number: &str| {
            Vec::from_iter(
                link.bookings
                    .iter()
                    .filter(|booking| booking.invoice == number)
                    .cloned(),
            )
        };
        let document = |invoice: StatedInvoice, is_void: bool| Document {
            holder: purchase.clone(),
            purchase: Some(purchase.clone()),
            source: PayableSource::File,
            bookings: booked_on(&invoice.number),
            invoice,
            as_of,
            is_void,
            is_incomplete: false,
            standing: None,
            lender: None,
        };
        for invoice in &link.invoices {
            self.documents.push(document(invoice.clone(), false));
        }
        for withdrawn in BookingKind::Withdrawn.among(&link.bookings) {
            let invoice = StatedInvoice {
                number: withdrawn.invoice.clone(),
                ..StatedInvoice::default()
            };
            self.documents.push(document(invoice, true));
        }
        if as_of >= self.as_of && !self.is_on_ledger {
            self.deposits = booked_on("");
            self.as_of = as_of;
        }
    }

    fn add_members_order(&mut self, pending: &PendingView<'_>, book: &OrderBook) -> Result<()> {
        self.is_on_ledger = true;
        for sheet in &book.invoices {
            self.invoices.push(sheet.subject.clone());
        }
        // A deposit from before we met is not shared with us, so those of the last file stay.
        if let Some(balance) = order_balance(pending, book)?
            .filter(|balance| balance.deposit_received != 0 || !balance.deposits.is_empty())
            && let PartyRef::Party(seller) = &book.view.seller
        {
            let shared = bookings::of_deposit(pending, &book.subject, &balance)?;
            self.deposits.retain(|filed| !shared.contains(filed));
            self.deposits.extend(shared);
            let notes = pending.history(&notes_subject(seller, &book.subject, true))?;
            self.as_of = notes.last().map_or(0, |last| last.stored.time.millis());
        }
        Ok(())
    }

    /// Adds a member's invoice as one document for each order that it bills, and our payment reports on it.
    fn add_invoice(&mut self, pending: &PendingView<'_>, subject: &Subject) -> Result<()> {
        let workspace = pending.workspace;
        let sheet = read_invoice(pending, subject)?;
        self.is_incomplete = sheet.is_incomplete.is_some();
        let Some(invoice) = bookings::heading(&sheet) else {
            return Ok(());
        };
        if let Some(member) = subject.owner() {
            self.partners.extend(twins::partner_of(workspace, &member)?);
        }
        for decoded in pending.signed_history(subject)? {
            let record = &decoded.stored.record;
            if *record.party() != workspace.party() {
                self.as_of = decoded.stored.time.millis();
            } else if let Payload::InvoicePaid(paid) = &decoded.payload
                && let Some(line) =
                    read_payment(workspace, &record.id(), &invoice.currency, days::day_of_event(&paid.at))?
            {
                self.reports.push(Report {
                    invoice: subject.clone(),
                    is_void: voided::void_of(workspace, record)?.is_some(),
                    // The sheet lists a report under its own record only until the seller confirms it.
                    is_confirmed: sheet.payments.iter().all(|open| open.record != line.record),
                    own: OwnLine {
                        signed: days::signed_at(&decoded.stored).millis(),
                        ..reported_line(&sheet, &invoice.currency, line)
                    },
                });
            }
        }
        // An invoice from before we were linked names us only as the seller's partner. Its orders are then twins of our
        // purchases, and we cannot report payments of it.
        let is_payer = sheet.buyer == PartyRef::Party(workspace.party());
        for order in std::iter::once(sheet.order.as_ref()).chain(sheet.more_orders.iter().map(Some)) {
            let purchase = match order {
                Some(twin) if !is_payer => self.our_copy(pending, twin)?,
                _ => order.cloned(),
            };
            self.documents.push(Document {
                holder: subject.clone(),
                purchase,
                source: PayableSource::Ledger,
                invoice: invoice.clone(),
                bookings: bookings::of_invoice(pending, &sheet, order)?,
                as_of: self.as_of,
                is_void: sheet.void,
                is_incomplete: self.is_incomplete,
                standing: is_payer.then_some(sheet.standing),
                lender: sheet.lender.as_ref().and_then(|lender| lender.parse().ok()),
            });
        }
        Ok(())
    }

    /// Our purchase for a member's order that was first exchanged by file.
    fn our_copy(&self, pending: &PendingView<'_>, twin: &Subject) -> Result<Option<Subject>> {
        let Some(partner) = self.partners.first() else {
            return Ok(None);
        };
        let theirs = as_first_known(pending.workspace, twin)?;
        target_of(
            pending,
            &foreign_key(pending.workspace, &format!("{partner} {theirs}"))?,
        )
    }
}

/// Our payment report as a line. While it is unconfirmed, it counts on top of the deposit and of the other payments
/// that the seller had confirmed before it.
fn reported_line(sheet: &InvoiceSheet, currency: &str, report: PaymentLine) -> OwnLine {
    let mut on_top_of = 0;
    if let Some(position) = sheet.payments.iter().position(|line| line.record == report.record) {
        // A confirmed payment of nearly this amount, on the same day or later, may be this very money.
        let earlier = sheet.payments.iter().take(position).filter(|line| line.confirmed);
        let others =
            earlier.filter(|line| line.transfer.day < report.transfer.day || !is_near(report.gross(), line.gross()));
        on_top_of =
            others.map(PaymentLine::gross).sum::<i64>() + sheet.billed.as_ref().map_or(0, |billed| billed.deposit);
    }
    OwnLine {
        invoice: InvoiceRef {
            number: sheet.number.clone(),
            entered: None,
        },
        line: SupplierLine {
            id: report.record.clone(),
            kind: SupplierLineKind::Payment,
            currency: currency.to_owned(),
            amount: report.amount,
            transfer: report.transfer,
            report: Some(report.record),
        },
        on_top_of,
        ..OwnLine::default()
    }
}
