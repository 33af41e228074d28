//! Implements the calls `supplier-invoices` and `supplier-posting-*`. A *posting* is their simpler form of a line: a
//! payment, credit note or refund of one invoice, in that invoice's currency.
//! The *holder* is the purchase or supplier that the invoice is on. A *line* is any such amount in our own books.

use super::balance::Balance;
use super::bookings::{Booking, BookingKind};
use super::entering::{MAX_NUMBER_CHARS, edit};
use super::journal::Fact;
use super::paying::{add_to_invoice, remove_line};
use super::query::{self, sum_by_currency};
use super::reader::Reader;
use super::tally::day_number;
use super::types::{
    Payable, PayableFilter, PayableSource, PlacedLine, Posting, PostingKind, StatedInvoice, SupplierInvoice,
    SupplierInvoicePage, SupplierLine, SupplierLineKind,
};
use crate::billing::check_text;
use crate::billing::query::book::sides_of;
use crate::billing::types::{BankTransfer, MAX_BILLED};
use base::convert::{parse_subject, saturating_u32};
use base::error::{ErrorCode, Result};
use formats::spelling::spelling_key;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::signing::plan::Plan;
use workspace::signing::types::SignResult;

/// How long before its invoice a payment is taken without a question.
const USUAL_ADVANCE_DAYS: i64 = 183;

impl Posting {
    pub(super) fn to_line(&self, id: &str, currency: &str) -> SupplierLine {
        SupplierLine {
            id: id.to_owned(),
            kind: match self.kind {
                PostingKind::CreditNote => SupplierLineKind::CreditNote,
                PostingKind::Payment | PostingKind::Refund => SupplierLineKind::Payment,
            },
            currency: currency.to_owned(),
            amount: if self.kind == PostingKind::Refund {
                -self.amount
            } else {
                self.amount
            },
            transfer: BankTransfer {
                day: self.day.clone(),
                reference: self.reference.clone().unwrap_or_default(),
                ..BankTransfer::default()
            },
            report: None,
        }
    }

    fn of_line(line: &SupplierLine) -> Self {
        Self {
            kind: match line.kind {
                SupplierLineKind::CreditNote => PostingKind::CreditNote,
                _ if line.gross() < 0 => PostingKind::Refund,
                _ => PostingKind::Payment,
            },
            day: line.transfer.day.clone(),
            amount: line.settled().abs(),
            reference: Some(line.transfer.reference.clone()).filter(|text| !text.is_empty()),
        }
    }

    /// Refuses to credit more than was billed, or to refund more than was paid. `adopted` are the bookings that only
    /// the supplier has: they count already, but we may still record them.
    fn check_amount(&self, payable: &Payable, adopted: &[Booking]) -> Result<()> {
        let refundable = (payable.paid + payable.deposit).max(-payable.open) + BookingKind::Refund.sum(adopted);
        let creditable = payable.total - payable.credited + BookingKind::CreditNote.sum(adopted);
        let code = match self.kind {
            _ if !(1..=MAX_BILLED).contains(&self.amount) => ErrorCode::BillingAmount,
            PostingKind::CreditNote if self.amount > creditable => ErrorCode::SupplierInvoiceOvercredited,
            PostingKind::Refund if self.amount > refundable => ErrorCode::SupplierInvoiceOverrefunded,
            _ => return Ok(()),
        };
        Err(code.at("amount"))
    }

    /// Refuses what can be true, but is more often a typing error or a colleague's entry.
    fn check_plausible(&self, payable: &Payable) -> Result<()> {
        let mut known = payable.lines.iter().map(Self::of_line);
        if known.any(|known| known.kind == self.kind && known.day == self.day && known.amount == self.amount) {
            Err(ErrorCode::SupplierPostingRepeated.into())
        } else if self.kind == PostingKind::Payment && self.amount > payable.payable_item().most {
            Err(ErrorCode::SupplierPostingOverpaid.into())
        } else if day_number(&payable.day) - day_number(&self.day) > USUAL_ADVANCE_DAYS {
            Err(ErrorCode::SupplierPostingEarly.into())
        } else {
            Ok(())
        }
    }
}

fn row_of(pending: &PendingView<'_>, payable: Payable) -> Result<SupplierInvoice> {
    let holder = parse_subject(&payable.subject)?;
    let seller = sides_of(pending, &holder)?.map(|(seller, _)| names::subject_of(&seller).to_string());
    Ok(SupplierInvoice {
        order_number: seller.as_ref().map(|_| names::number_of(&holder)).unwrap_or_default(),
        order: payable.subject,
        partner: seller.unwrap_or(payable.supplier),
        supplier: payable.supplier_name,
        is_marked_paid: payable.is_marked_paid,
        is_entered: payable.source == PayableSource::Entered,
        has_conflict: payable.has_conflict.then_some(true),
        postings: payable
            .lines
            .iter()
            .map(|line| (line.id.clone(), Posting::of_line(line)))
            .collect(),
        invoice: StatedInvoice {
            number: payable.number,
            day: payable.day,
            due: payable.due,
            currency: payable.currency,
            total: payable.total,
            credited: payable.credited,
            // In this form `open` ignores a "paid" mark, which `is_marked_paid` states beside it.
            open: if payable.is_marked_paid {
                payable.marked
            } else {
                payable.open
            },
        },
    })
}

pub(super) fn page(
    workspace: &Workspace,
    order: Option<&Subject>,
    filter: PayableFilter<'_>,
    offset: u32,
    limit: u32,
) -> Result<SupplierInvoicePage> {
    let pending = workspace.pending();
    // The list of all invoices comes from the read model; those of one purchase are calculated from its records.
    let Some(order) = order else {
        let page = query::page(workspace, filter, offset, limit)?;
        return Ok(SupplierInvoicePage {
            rows: page
                .rows
                .into_iter()
                .map(|row| row_of(&pending, row))
                .collect::<Result<_>>()?,
            total: page.total,
            open: page.open,
        });
    };
    let wanted = spelling_key(filter.text);
    let mut rows = query::book(workspace, order)?.unwrap_or_default().invoices;
    rows.retain(|row| row.source != PayableSource::Ledger && row.search_text().contains(&wanted));
    rows.retain(|row| row.is_unsettled() || !filter.unpaid);
    let shown = rows.iter().skip(offset as usize).take(limit as usize);
    Ok(SupplierInvoicePage {
        total: saturating_u32(rows.len() as u64),
        open: sum_by_currency(rows.iter().map(|row| (row.currency.clone(), row.open.max(0)))),
        rows: shown.map(|row| row_of(&pending, row.clone())).collect::<Result<_>>()?,
    })
}

/// Records a posting, in place of the credit note `replaces` if given. `confirmed` skips the plausibility checks.
pub(super) fn add(
    workspace: &Workspace,
    holder: &Subject,
    number: &str,
    mut posting: Posting,
    confirmed: bool,
    replaces: Option<&str>,
) -> Result<SignResult> {
    let day = days::parse_day(&posting.day, "day")?;
    if day > days::today(workspace) {
        return Err(ErrorCode::BillingFutureDay.at("day").with("value", day));
    }
    posting.day = day.to_string();
    if let Some(reference) = &mut posting.reference {
        *reference = check_text(reference, 0, MAX_NUMBER_CHARS, "reference")?;
    }
    edit(workspace, holder, |reader| {
        let gone = || ErrorCode::SupplierInvoiceGone.with("value", number);
        let mut invoice = reader.invoice(holder, number)?.ok_or_else(gone)?;
        let mut changes = Vec::new();
        if let Some(id) = replaces {
            let position = invoice
                .lines
                .iter()
                .position(|own| own.line.id == id && own.line.is_credit());
            let old = invoice.lines.remove(position.ok_or_else(gone)?);
            changes.push(Fact::Removed(old.line.id).store_under(workspace, &invoice.holder, &old.invoice.number)?);
        }
        let Balance { payable, adopted, .. } = reader.balance(&invoice)?;
        if payable.is_marked_paid {
            return Err(ErrorCode::SupplierInvoiceMarked.into());
        }
        posting.check_amount(&payable, &adopted)?;
        if !confirmed {
            posting.check_plausible(&payable)?;
            // The credit note may have been entered already, as an invoice with a negative total.
            if posting.kind == PostingKind::CreditNote
                && let Some(note) = &posting.reference
                && query::find(workspace, &names::subject_of(&reader.supplier), note)?
                    .iter()
                    .any(|known| known.total < 0)
            {
                return Err(ErrorCode::SupplierPostingRepeated.into());
            }
        }
        let line = posting.to_line("", &payable.currency);
        changes.extend(add_to_invoice(reader, &invoice, line)?);
        Ok(changes)
    })
}

pub(super) fn remove(workspace: &Workspace, holder: &Subject, number: &str, id: &str) -> Result<SignResult> {
    let mut reader = Reader::open(&workspace.pending(), holder)?;
    let gone = || ErrorCode::SupplierInvoiceGone.with("value", number);
    let named = reader.invoice(holder, number)?.ok_or_else(gone)?;
    // The line may have passed to a revision or replacement of the named invoice.
    let connected = reader.connected(holder, number)?;
    let invoice = connected
        .iter()
        .find(|invoice| invoice.lines.iter().any(|own| own.line.id == id))
        .unwrap_or(&named);
    let own = invoice
        .lines
        .iter()
        .chain(&invoice.removed)
        .find(|own| own.line.id == id);
    let own = own.ok_or_else(|| ErrorCode::UnknownSubject.at("id").with("value", id))?;
    let placed = PlacedLine {
        item: invoice.id(),
        number: number.to_owned(),
        supplier: names::subject_of(&reader.supplier),
        line: own.line.clone(),
    };
    let mut steps = Plan::new(workspace);
    remove_line(&mut steps, &placed)?;
    steps.sign()
}
