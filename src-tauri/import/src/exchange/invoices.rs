//! States the invoices of a sale, and keeps a supplier's with our purchase. Only a seller can sign an invoice.

use super::advice::Order;
use super::intake::{Intake, entry};
use super::links::Link;
use super::types::{PartnerFileEntry, PartnerFileOutcome as Outcome, StatedInvoice};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::shared::money::Money;
use trade::billing::query::book::OrderBook;
use trade::billing::query::invoice::MAX_BILLED;
use trade::billing::types::InvoiceSheet;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::pending::PendingView;

fn stated(sheet: &InvoiceSheet) -> Option<StatedInvoice> {
    let balance = sheet.balance.as_ref().filter(|_| sheet.is_incomplete != Some(true))?;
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

/// Those that are not void; none if this computer lacks one of their amounts.
pub(super) fn of_sale(workspace: &Workspace, order: &Subject) -> Result<Option<Vec<StatedInvoice>>> {
    let book = OrderBook::find(&PendingView::new(workspace), order)?;
    Ok(book.and_then(|book| book.invoices.iter().filter(|sheet| !sheet.void).map(stated).collect()))
}

fn is_valid(invoice: &StatedInvoice) -> bool {
    let amounts = [invoice.total, invoice.credited, invoice.open];
    matches!(invoice.currency.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'A'..=b'Z'])
        && amounts.iter().all(|amount| (-MAX_BILLED..=MAX_BILLED).contains(amount))
        && parse_day(&invoice.day, "day").is_ok()
        && parse_day(&invoice.due, "due").is_ok()
}

/// Replaces the invoices of our purchase, and reports those that differ.
pub(super) fn take(intake: &mut Intake<'_>, ours: &Subject, order: &Order, link: &mut Link) -> Result<()> {
    let Some(invoices) = order.invoices.as_ref().filter(|_| order.sender_sells) else {
        return Ok(());
    };
    if let Some(invalid) = invoices.iter().find(|one| !is_valid(one)) {
        return Err(ErrorCode::PartnerFileUnreadable.with("what", &invalid.number));
    }
    let mut report = |invoice: &StatedInvoice, outcome| {
        intake.report.entries.push(PartnerFileEntry {
            number: invoice.number.clone(),
            total: Some(Money {
                amount: invoice.total,
                currency: invoice.currency.clone(),
            }),
            ..entry("invoice", ours, outcome)
        });
    };
    for known in &link.invoices {
        if invoices.iter().all(|one| one.number != known.number) {
            report(known, Outcome::Cancelled);
        }
    }
    for invoice in invoices {
        match link.invoices.iter().find(|known| known.number == invoice.number) {
            Some(known) if known == invoice => {}
            Some(_) => report(invoice, Outcome::Changed),
            None => report(invoice, Outcome::New),
        }
    }
    link.invoices.clone_from(invoices);
    Ok(())
}
