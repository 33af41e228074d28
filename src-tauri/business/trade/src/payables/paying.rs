//! Makes the records that add and remove our lines. The callers check the amounts.
//! A *line* is a payment, refund, credit note or waiver of ours; a *booking* is one that the supplier states. Both
//! usually describe the same money, so a new line notes in `on_top_of` how much of the bookings it is known not to be.
//! With 30 booked, a line of 70 on top of 30 makes 100 paid; on top of 0, it makes 70.

use super::balance::Invoice;
use super::bookings::{Booking, BookingKind};
use super::journal::{self, Fact, OwnLine, new_id};
use super::numbers::is_same;
use super::query::{Located, locate};
use super::reader::Reader;
use super::reconcile;
use super::tally::is_near;
use super::types::{Payable, PlacedLine, SupplierLine, SupplierLineKind};
use crate::billing::query::invoice::{AMOUNT_FIELD, TRANSFER_FIELD};
use crate::billing::types::BankTransfer;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde_json::json;
use systems::marketplace::records::Paid;
use systems::marketplace::view::InvoiceStatus;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::details::Change;
use workspace::signing::plan::Plan;

/// A line with an id that sorts after those of the others.
pub(super) fn new_line(mut line: SupplierLine, others: &[OwnLine]) -> Result<OwnLine> {
    let positions = others
        .iter()
        .filter_map(|own| own.line.id.split_once('-')?.0.parse::<u32>().ok());
    line.id = format!(
        "{:04}-{}",
        positions.max().map_or(0, |last| last.saturating_add(1)),
        new_id()?
    );
    let similar = others.iter().filter(|own| own.line.resembles(&line));
    Ok(OwnLine {
        differs_from: similar.map(|own| own.line.id.clone()).collect(),
        line,
        ..OwnLine::default()
    })
}

/// The part of the supplier's bookings that a new payment may be.
fn booked_already(line: &SupplierLine, bookings: &[Booking], open: i64) -> i64 {
    bookings
        .iter()
        .filter(|booking| line.may_be(booking, open))
        .map(|booking| booking.amount)
        .sum()
}

/// The `on_top_of` of the removed line that this line corrects, if it is a correction.
fn inherited(line: &SupplierLine, removed: &[OwnLine]) -> Option<i64> {
    removed
        .iter()
        .find(|own| own.line.payment() == line.payment())
        .map(|own| own.on_top_of)
}

/// The sum of the supplier's bookings that a new line comes on top of. A user who sees those bookings and enters a
/// different amount means a further payment or credit note.
pub(super) fn on_top_of(line: &SupplierLine, invoice: &Invoice, payable: &Payable) -> i64 {
    if line.is_credit() {
        let credits = invoice.credits();
        let mut notes = BookingKind::CreditNote.among(invoice.bookings());
        let is_stated = notes.any(|note| note.amount == line.amount || is_same(&note.number, &line.transfer.reference));
        let unrecorded = credits.unrecorded(0);
        return if is_stated || unrecorded == 0 || unrecorded == line.amount {
            0
        } else {
            credits.stated
        };
    }
    let stated = invoice.payments().stated;
    let has_only_sums = invoice.document().is_some_and(|document| document.share().is_none());
    // The line is no further payment if all bookings are explained, or if it would then overpay. A file with only sums
    // has no dates to compare: there a line near the unexplained amount is that money, unless it pays exactly the rest.
    if payable.unrecorded == 0 || line.gross() > payable.open {
        0
    } else if has_only_sums && line.gross() != payable.open && is_near(line.gross(), payable.unrecorded) {
        stated - payable.unrecorded
    } else {
        stated - booked_already(line, invoice.bookings(), payable.open)
    }
}

/// Tells a member of a payment, without what only our books need.
fn report(invoice: &Subject, line: &SupplierLine) -> Result<Change> {
    let paid = Paid {
        invoice: invoice.clone(),
        at: days::start_of(days::parse_day(&line.transfer.day, "day")?)?,
    };
    let transfer = BankTransfer {
        day: line.transfer.day.clone(),
        charges: line.transfer.charges,
        reference: line.transfer.reference.clone(),
        receipt: Some(line.payment().to_owned()),
        ..BankTransfer::default()
    };
    let fields = [
        (
            AMOUNT_FIELD.to_owned(),
            json!({ "amount": line.amount, "currency": line.currency }),
        ),
        (TRANSFER_FIELD.to_owned(), json!(transfer)),
    ];
    Ok((Payload::InvoicePaid(paid), fields.into()))
}

/// The records of a new line on an invoice, with a report to the member if it pays an unsettled ledger invoice.
pub(super) fn add_to_invoice(reader: &mut Reader<'_>, invoice: &Invoice, line: SupplierLine) -> Result<Vec<Change>> {
    let workspace = reader.pending.workspace;
    let number = &invoice.heading.number;
    let payable = reader.balance(invoice)?.payable;
    let mut own = new_line(line, &invoice.lines)?;
    own.invoice = invoice.reference();
    own.on_top_of = inherited(&own.line, &invoice.removed).unwrap_or_else(|| on_top_of(&own.line, invoice, &payable));
    let standing = invoice.document().and_then(|document| document.standing);
    let mut with_line = invoice.clone();
    with_line.lines.push(own.clone());
    let unconfirmed = with_line.payments().unconfirmed(payable.deposit);
    let mut originals = invoice
        .removed
        .iter()
        .filter(|removed| removed.line.payment() == own.line.payment());
    // A corrected line must not report its payment a second time.
    let has_report = originals.any(|original| original.line.report.is_some());
    let has_no_booking = payable.unrecorded == 0 && reconcile::doubtful(workspace, &payable.id)? == 0;
    // A report of money that the seller has booked already, here or on another item, would be booked twice.
    let is_news_to_seller = has_no_booking || unconfirmed >= own.line.gross();
    let is_new_payment =
        own.line.kind == SupplierLineKind::Payment && own.line.transfer.moved.is_none() && own.line.amount > 0;
    let takes_reports = standing.is_some_and(|standing| standing != InvoiceStatus::Settled);
    own.is_reported = takes_reports && is_new_payment && is_news_to_seller && !has_report;
    let mut changes = Vec::new();
    if own.is_reported {
        changes.push(report(&invoice.holder, &own.line)?);
    }
    changes.push(Fact::Line(Box::new(own)).store_under(workspace, &invoice.holder, number)?);
    // The purchase must find the line even if the supplier's document goes away.
    for purchase in invoice.shares().keys() {
        let known = reader.journal(purchase)?;
        if !known
            .iter()
            .any(|entry| matches!(&entry.fact, Fact::Number(listed) if listed == number))
        {
            changes.push(Fact::Number(number.clone()).store_on(workspace, purchase)?);
        }
    }
    Ok(changes)
}

/// The records of a new line on an item. A payment of a member's invoice is reported to the member.
pub fn add_line(workspace: &Workspace, item: &str, line: SupplierLine) -> Result<Vec<Change>> {
    let Located {
        mut reader,
        holder,
        invoice,
    } = locate(workspace, item)?;
    if let Some(invoice) = invoice {
        return add_to_invoice(&mut reader, &invoice, line);
    }
    let (lines, removed) = journal::lines_of(&reader.journal(&holder)?);
    let mut own = new_line(line, &lines)?;
    // Only while the supplier has booked more than we have recorded can a payment be on top of its bookings.
    let deposits = reader.deposits(&holder)?;
    if let Some(deposit) = deposits
        .iter()
        .find(|deposit| deposit.advance.unrecorded > 0 && own.line.amount > 0)
    {
        let stated = BookingKind::Payment.sum(&deposit.bookings);
        let other = stated - booked_already(&own.line, &deposit.bookings, deposit.advance.open);
        own.on_top_of = inherited(&own.line, &removed).unwrap_or(other);
    }
    Ok(vec![Fact::Line(Box::new(own)).store_on(workspace, &holder)?])
}

/// Voids our payment report unless that needs the supplier's consent, for which our own books must not wait. Returns
/// whether it was voided.
fn void_report(correction: &mut Plan, invoice: &Subject, report: &Hash) -> Result<bool> {
    let state = correction.after().pending().state(invoice)?;
    let is_unconfirmed =
        matches!(state.as_deref(), Some(State::Invoice(state)) if !state.settled && state.paid.contains(report));
    if !is_unconfirmed {
        return Ok(false);
    }
    match correction.take_back(report) {
        Err(error) if error.code == ErrorCode::SharedVoidConsent => Ok(false),
        voided => voided.map(|()| true),
    }
}

/// Takes a line out of our books, and voids its report while the rules allow that.
pub fn remove_line(correction: &mut Plan, placed: &PlacedLine) -> Result<()> {
    let Located { holder, invoice, .. } = locate(correction.after(), &placed.item)?;
    let removed = Fact::Removed(placed.line.id.clone());
    let Some(invoice) = invoice else {
        return correction
            .add(vec![removed.store_on(correction.after(), &holder)?])
            .map(drop);
    };
    if let Some(report) = placed.line.report.as_ref().and_then(|id| id.parse::<Hash>().ok())
        && !void_report(correction, &invoice.holder, &report)?
    {
        let effect = effect_message("consequence.supplier-report-stays", []);
        correction.explain(effect.with_value("number", &invoice.heading.number));
    }
    // The removal goes into the line's own journal, which may be that of an earlier number of the invoice.
    let own = invoice.lines.iter().find(|own| own.line.id == placed.line.id);
    let number = own.map_or(&invoice.heading.number, |own| &own.invoice.number);
    let removal = removed.store_under(correction.after(), &invoice.holder, number)?;
    correction.add(vec![removal]).map(drop)
}
