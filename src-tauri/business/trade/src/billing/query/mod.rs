//! Reads invoices, credit notes, payments and bank accounts from records and their private fields (protocol section 32).

pub(crate) mod bank;
pub mod book;
pub mod due;
pub mod firm;
mod forgone;
pub mod invoice;
pub(crate) mod known_accounts;
pub mod order;
pub(crate) mod orderless;
pub mod payable;
pub(crate) mod rejected;
pub(crate) mod return_shipments;
pub(crate) mod returned;
pub mod settlement;

pub(crate) use bank::{bank_accounts, bank_of_order};
pub use invoice::read_invoice;

use super::types::{CreditNote, InvoiceSheet};
use crate::shipments;
use base::error::{ErrorCode, Result};
use book::OrderBook;
use ledger::Subject;
use systems::marketplace::view::InvoiceStatus;
use systems::view::Row;
use systems::{HasSubjectType, Payload, RowStatus, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{timeline, views};

/// An invoice with its lines, payments, credit notes and bank account.
pub(crate) fn invoice_sheet(workspace: &Workspace, invoice: &Subject) -> Result<InvoiceSheet> {
    let pending = workspace.pending();
    let mut sheet = read_invoice(&pending, invoice)?;
    if !sheet.cancelled {
        sheet.bank = bank::bank_of_invoice(&pending, &sheet)?;
    }
    Ok(sheet)
}

/// Gives the row of an invoice that is void or credited in full the status `cancelled`. The node's tables cannot tell,
/// because amounts are private. If the amounts cannot be read, a settled invoice shows as `closed`, so that it neither
/// fails the whole list nor passes for paid.
pub fn mark_cancelled(pending: &PendingView<'_>, row: &mut Row) {
    if row.is_a(SubjectType::Invoice) {
        match is_cancelled(pending, &row.subject) {
            Ok(Some(false)) => {}
            Ok(Some(true)) => {
                row.set_status(RowStatus::Cancelled);
                row.due = None;
            }
            Ok(None) | Err(_) if row.has_status(InvoiceStatus::Settled) => row.set_status(RowStatus::Closed),
            Ok(None) | Err(_) => {}
        }
    }
}

/// `None` if the invoice has a credit note whose amount this device lacks.
fn is_cancelled(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<bool>> {
    let Some((View::Invoice(view), records)) = view_and_records(pending, subject)? else {
        return Ok(Some(false));
    };
    let notes = records
        .iter()
        .filter(|record| matches!(record.payload, Payload::Credited(_)))
        .count();
    if notes == 0 {
        return Ok(Some(view.void));
    }
    let sheet = invoice::build_sheet(pending, &view, &records)?;
    Ok((sheet.cancelled || sheet.credit_notes.len() == notes).then_some(sheet.cancelled))
}

/// The credit note of this number, or else the newest, with its invoice.
pub(crate) fn credit_note_sheet(
    workspace: &Workspace,
    invoice: &Subject,
    number: Option<&str>,
) -> Result<(CreditNote, InvoiceSheet)> {
    let sheet = read_invoice(&workspace.pending(), invoice)?;
    let mut notes = sheet.credit_notes.iter().rev();
    let note = notes.find(|note| number.is_none_or(|number| number == note.number));
    Ok((note.cloned().ok_or(ErrorCode::PaperTooEarly)?, sheet))
}

/// The invoices for a shipment's goods that are not wholly credited, oldest first for each order. An invoice that names
/// no shipment counts if its order has no other.
pub(crate) fn invoices_of_shipment(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Subject>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for order in shipments::orders_of(workspace, shipment)? {
        let Some(book) = OrderBook::find(&pending, &order)? else {
            continue;
        };
        for sheet in book.invoices_of(shipment) {
            if !found.contains(&sheet.subject) {
                found.push(sheet.subject.clone());
            }
        }
    }
    for sheet in orderless::invoices(&pending, shipment)? {
        found.push(sheet.subject);
    }
    Ok(found)
}

/// A subject's view with the records behind it, unconfirmed ones included.
fn view_and_records(
    pending: &PendingView<'_>,
    subject: &Subject,
) -> Result<Option<(View, Vec<timeline::DecodedRecord>)>> {
    let Some(found) = pending.find(subject)? else {
        return Ok(None);
    };
    let view = views::build_view(pending, subject, &found.entry, &found.records)?;
    Ok(view.map(|view| (view, found.records)))
}
