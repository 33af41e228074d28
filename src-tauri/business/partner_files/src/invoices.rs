//! States the invoices of a sale, and keeps a supplier's with our purchase. Only a seller can sign an invoice. So a
//! supplier's invoices are stored in our purchase's [`Link`], not as records. A *booking* is an entry on an invoice or
//! the deposit, such as a payment.

use super::advice::Order;
use super::documents;
use super::intake::{Intake, entry};
use super::links::{Link, Links, Target};
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::shared::money::Money;
use systems::{Payload, SubjectType};
use trade::billing::query::book::OrderBook;
use trade::billing::types::MAX_BILLED;
use trade::payables::bookings::{self, Booking, BookingKind};
use trade::payables::types::StatedInvoice;
use trade::payables::{is_currency, statement_key};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::records::details;
use workspace::signing::types::SigningEffect;

/// With more, a sum of their amounts could overflow.
const MAX_BOOKINGS: usize = 10_000;

/// The numbers of all invoices that an order has had, void ones included.
fn invoiced_numbers(pending: &PendingView<'_>, order: &Subject) -> Result<BTreeSet<String>> {
    let number = |record: DecodedRecord| match record.payload {
        Payload::Invoiced(invoice) => Some(invoice.number),
        _ => None,
    };
    Ok(pending.signed_history(order)?.into_iter().filter_map(number).collect())
}

/// Adds the order's invoices, and the numbers of void ones. If this computer cannot read an amount of any of them, none is stated.
pub(super) fn add_to_order(workspace: &Workspace, order: &mut Order) -> Result<()> {
    let pending = workspace.pending();
    let Some(book) = OrderBook::find(&pending, &order.ids.id)? else {
        return Ok(());
    };
    let standing = book.invoices.iter().filter(|sheet| !sheet.void);
    order.invoices = standing
        .map(|sheet| bookings::heading(sheet).filter(|_| sheet.is_incomplete.is_none()))
        .collect();
    if let Some(standing) = &order.invoices {
        let mut numbers = invoiced_numbers(&pending, &order.ids.id)?;
        numbers.retain(|number| standing.iter().all(|invoice| invoice.number != *number));
        order.void_invoices = Some(numbers);
        order.bookings = bookings::of_sale(&pending, &book)?;
    }
    Ok(())
}

/// The bookings to store: those that the file states, plus the withdrawals and replacements that only a comparison with
/// earlier files reveals.
fn bookings_after(link: &Link, invoices: &[StatedInvoice], stated: &[Booking]) -> Result<Vec<Booking>> {
    let is_valid = |one: &Booking| {
        let mut amounts = one.sent.into_iter().chain([one.amount]);
        amounts.all(|amount| (-MAX_BILLED..=MAX_BILLED).contains(&amount))
            && one.day.parse::<chrono::NaiveDate>().is_ok()
    };
    if stated.len() > MAX_BOOKINGS || !stated.iter().all(is_valid) {
        return Err(ErrorCode::PartnerFileUnreadable.with("what", "bookings"));
    }
    let has = |list: &[StatedInvoice], number: &str| list.iter().any(|one| one.number == number);
    let dropped = Vec::from_iter(link.invoices.iter().filter(|known| !has(invoices, &known.number)));
    let added = Vec::from_iter(invoices.iter().filter(|one| !has(&link.invoices, &one.number)));
    let mut all = link.bookings.clone();
    // A withdrawal holds until its invoice returns. Other bookings are restated by every file.
    all.retain(|known| match known.kind {
        BookingKind::Withdrawn => !has(invoices, &known.invoice),
        BookingKind::Replaces => !stated.contains(known),
        _ => link.forgotten_invoices.contains(&known.invoice),
    });
    all.extend(
        dropped
            .iter()
            .map(|old| BookingKind::Withdrawn.on(&old.number, &old.day, 0)),
    );
    // Release 0.2.0 does not say which invoice a new one replaces.
    if let [old] = dropped.as_slice()
        && let [new] = added.as_slice()
        && stated.iter().all(|one| one.number != old.number)
    {
        for earlier in all
            .iter_mut()
            .filter(|one| one.kind == BookingKind::Replaces && one.invoice == old.number)
        {
            earlier.invoice.clone_from(&new.number);
        }
        all.push(Booking {
            number: old.number.clone(),
            ..BookingKind::Replaces.on(&new.number, &new.day, 0)
        });
    }
    all.extend_from_slice(stated);
    Ok(all)
}

fn is_valid(invoice: &StatedInvoice) -> bool {
    let amounts = [invoice.total, invoice.credited, invoice.open];
    is_currency(&invoice.currency)
        && amounts.iter().all(|amount| (-MAX_BILLED..=MAX_BILLED).contains(amount))
        && parse_day(&invoice.day, "day").is_ok()
        && parse_day(&invoice.due, "due").is_ok()
}

/// The purchase whose file last stated or dropped an invoice. An invoice for several orders is in each order's file.
pub(super) fn newest_statement(
    workspace: &Workspace,
    partner: &Subject,
    number: &str,
) -> Result<Option<(Subject, Link)>> {
    let Some(Target(order)) = details::read(workspace, &statement_key(workspace, partner, number)?)? else {
        return Ok(None);
    };
    Ok(Links::read(workspace, &order)?
        .of(partner)
        .cloned()
        .map(|link| (order, link)))
}

/// A sentence for each invoice that is credited with less than before. Its total does not show that we owe more.
fn withdrawn_credits(known: &[StatedInvoice], stated: &[StatedInvoice]) -> Vec<SigningEffect> {
    let withdrawn = stated.iter().filter_map(|invoice| {
        let before = known.iter().find(|known| known.number == invoice.number)?;
        let less = Money {
            amount: before.credited - invoice.credited,
            currency: invoice.currency.clone(),
        };
        let effect = effect_message(
            "consequence.credit-withdrawn",
            [("amount", print::values::money(&less))],
        );
        (less.amount > 0).then(|| effect.with_value("number", &invoice.number))
    });
    withdrawn.collect()
}

/// The invoices of our purchase that the supplier no longer knows.
pub(super) fn forgotten(link: &Link) -> impl Iterator<Item = StatedInvoice> {
    let all = link.invoices.iter();
    all.filter(|invoice| link.forgotten_invoices.contains(&invoice.number))
        .cloned()
}

/// Notes which invoices only the buyer knows, and tells a person of each once.
fn note_forgotten(intake: &mut Intake<'_>, link: &mut Link, invoices: &[StatedInvoice], code: ErrorCode) {
    for invoice in invoices
        .iter()
        .filter(|one| !link.forgotten_invoices.contains(&one.number))
    {
        let total = Money {
            amount: invoice.total,
            currency: invoice.currency.clone(),
        };
        let warning = code.with("number", &invoice.number).with("day", &invoice.day);
        (intake.report.warnings).push(warning.with("amount", any_language(&print::values::money(&total))));
    }
    link.forgotten_invoices = invoices.iter().map(|invoice| invoice.number.clone()).collect();
}

/// The invoices of earlier files that this one neither states nor withdraws. Silence deletes nothing, since the supplier
/// may have lost them in a restore.
fn passed_over(intake: &Intake<'_>, order: &Order, link: &Link) -> Vec<StatedInvoice> {
    let is_passed_over = |known: &&StatedInvoice| {
        let is_stated = order.invoices.iter().flatten().any(|one| one.number == known.number);
        let is_replaced =
            (order.bookings.iter()).any(|one| one.kind == BookingKind::Replaces && one.number == known.number);
        let is_withdrawn = match &order.void_invoices {
            Some(void) => void.contains(&known.number),
            None => !link.forgotten_invoices.contains(&known.number) && !documents::has_forgotten(intake.file, link),
        };
        !is_stated && !is_replaced && !is_withdrawn
    };
    link.invoices.iter().filter(is_passed_over).cloned().collect()
}

/// Names the invoices that our customer holds and our books lack.
fn report_lost(intake: &mut Intake<'_>, order: &Order, link: &mut Link) -> Result<()> {
    let workspace = intake.plan.after();
    let mut lost = Vec::new();
    for invoice in order.forgotten_invoices.iter().filter(|one| is_valid(one)) {
        let ours = own_subject(workspace, SubjectType::Invoice, &invoice.number)?;
        if workspace.pending().state(&ours)?.is_none() {
            lost.push(invoice.clone());
        }
    }
    note_forgotten(intake, link, &lost, ErrorCode::PartnerFileInvoiceLost);
    Ok(())
}

/// Replaces the invoices of our purchase, and reports those that differ.
pub(super) fn import_invoices(intake: &mut Intake<'_>, ours: &Subject, order: &Order, link: &mut Link) -> Result<()> {
    if !order.sender_sells {
        return report_lost(intake, order, link);
    }
    let Some(stated) = &order.invoices else { return Ok(()) };
    if let Some(invalid) = stated.iter().find(|one| !is_valid(one)) {
        return Err(ErrorCode::PartnerFileUnreadable.with("what", &invalid.number));
    }
    let kept = passed_over(intake, order, link);
    note_forgotten(intake, link, &kept, ErrorCode::PartnerFileInvoiceForgotten);
    let invoices = &[kept, stated.clone()].concat();
    let mut report = |invoice: &StatedInvoice, outcome| {
        intake.report.entries.push(PartnerFileEntry {
            number: invoice.number.clone(),
            total: Some(Money {
                amount: invoice.total,
                currency: invoice.currency.clone(),
            }),
            ..entry(EntryKind::Invoice, ours, outcome)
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
    intake
        .report
        .invoice_differences
        .extend(withdrawn_credits(&link.invoices, invoices));
    for number in BTreeSet::from_iter(link.invoices.iter().chain(invoices).map(|invoice| &invoice.number)) {
        let newest = newest_statement(intake.plan.after(), &intake.partner, number)?;
        // The invoice points to this purchase, unless the file of another purchase is at least as new.
        if newest.is_none_or(|(order, known)| order != *ours && known.as_of < Some(intake.file.as_of)) {
            let key = statement_key(intake.plan.after(), &intake.partner, number)?;
            intake.store(&key, &Target(ours.clone()))?;
        }
    }
    link.bookings = bookings_after(link, invoices, &order.bookings)?;
    link.invoices.clone_from(invoices);
    // The number of a dropped invoice stays used.
    link.invoice_ids.extend(order.invoice_ids.clone());
    Ok(())
}
