//! States the invoices of a sale, and keeps a supplier's with our purchase. Only a seller can sign an invoice.

use super::advice::Order;
use super::intake::{Intake, entry};
use super::links::{Link, Links, Target};
use super::types::{PartnerFileEntry, PartnerFileOutcome as Outcome, StatedInvoice};
use base::error::{ErrorCode, Result};
use goods::supply_chain::suppliers::foreign_key;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::money::Money;
use trade::billing::query::book::OrderBook;
use trade::billing::query::invoice::MAX_BILLED;
use trade::billing::types::InvoiceSheet;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::pending::PendingView;
use workspace::records::details;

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

pub(super) const fn is_currency(code: &str) -> bool {
    matches!(code.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'A'..=b'Z'])
}

fn is_valid(invoice: &StatedInvoice) -> bool {
    let amounts = [invoice.total, invoice.credited, invoice.open];
    is_currency(&invoice.currency)
        && amounts.iter().all(|amount| (-MAX_BILLED..=MAX_BILLED).contains(amount))
        && parse_day(&invoice.day, "day").is_ok()
        && parse_day(&invoice.due, "due").is_ok()
}

/// The subject of our details about a supplier's invoice.
pub(super) fn key_of(workspace: &Workspace, partner: &Subject, number: &str) -> Result<Subject> {
    foreign_key(workspace, &format!("{partner} invoice {number}"))
}

/// The purchase whose file has last stated or dropped an invoice. One for several orders comes in the file of each.
pub(super) fn newest_statement(
    workspace: &Workspace,
    partner: &Subject,
    number: &str,
) -> Result<Option<(Subject, Link)>> {
    let Some(Target(order)) = details::read(workspace, &key_of(workspace, partner, number)?)? else {
        return Ok(None);
    };
    Ok(Links::read(workspace, &order)?
        .of(partner)
        .cloned()
        .map(|link| (order, link)))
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
    for number in BTreeSet::from_iter(link.invoices.iter().chain(invoices).map(|invoice| &invoice.number)) {
        let newest = newest_statement(intake.workspace, &intake.partner, number)?;
        if newest.is_none_or(|(order, known)| order != *ours && known.as_of < Some(intake.file.as_of)) {
            let key = key_of(intake.workspace, &intake.partner, number)?;
            intake.store(&key, &Target(ours.clone()))?;
        }
    }
    link.invoices.clone_from(invoices);
    Ok(())
}
