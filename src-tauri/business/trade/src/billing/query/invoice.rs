//! Answers what is open of an invoice, by applying its records in order:
//!
//! - The invoice opens with its total less the deposit that it uses. Nothing is open of a void invoice.
//! - A payment counts once the payee confirms it, together with the bank charges. A buyer's report alone does not.
//! - A confirmation that settles the invoice waives whatever is still open.
//! - A credit note lowers what is open, and a refund raises it. An invoice that is credited in full is cancelled.
//!
//! Amounts are private fields, which no validator has checked, so a malformed one counts as absent. If this device
//! has not received an amount, the sheet is marked as incomplete.

use super::due::due_by_departure;
use super::view_and_records;
use crate::billing::entries::{self, Entry, EntryKind};
use crate::billing::types::{
    BankTransfer, Billed, CreditNote, InvoiceBalance, InvoiceSheet, MAX_BILLED, PaymentLine, SetOffClause, SetOffFacts,
};
use crate::pricing::arithmetic::pro_rata;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::{Hash, Party, Record, Subject};
use serde::de::DeserializeOwned;
use systems::Payload;
use systems::marketplace::records::PaymentConfirmed;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::annotation::notes_subject;
use systems::shared::money::Money;
use systems::view::InvoiceView;
use workspace::open_ledger::Workspace;
use workspace::query::days::{self, day_of_event, day_of_text, today};
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::records::compose::PrivateValues;
use workspace::records::private::readable_fields;

/// The private field with the sum that an invoice, credit note or payment is for.
pub const AMOUNT_FIELD: &str = "amount";
/// The private field with an invoice's [`Billed`].
pub const BILLED_FIELD: &str = "billed";
/// The private field with a credit note's [`Billed`].
pub(crate) const CREDITED_FIELD: &str = "credited";
/// The private field with a payment's [`BankTransfer`].
pub const TRANSFER_FIELD: &str = "transfer";

const fn is_amount(amount: i64) -> bool {
    -MAX_BILLED <= amount && amount <= MAX_BILLED
}

fn take<T: DeserializeOwned>(fields: &mut PrivateValues, name: &str) -> Option<T> {
    base::json::from_value(fields.remove(name)?).ok()
}

fn take_money(fields: &mut PrivateValues) -> Option<Money> {
    take(fields, AMOUNT_FIELD).filter(|money: &Money| is_amount(money.amount))
}

/// What a record bills, if that adds up to the amount that it commits to.
fn take_billed(fields: &mut PrivateValues, name: &str, money: &Money) -> Option<Billed> {
    take(fields, name).filter(|billed: &Billed| {
        let is_part = |amount: i64| (0..=MAX_BILLED).contains(&amount);
        let has_valid_lines = billed
            .lines
            .iter()
            .all(|line| is_part(line.amount) && line.quantity.millionths().is_some() && line.price.0 >= 0);
        has_valid_lines
            && is_part(billed.goods())
            && is_part(billed.freight)
            && is_part(billed.deposit)
            && is_amount(billed.adjustment)
            && billed.day.parse::<NaiveDate>().is_ok()
            && (billed.payable(), &billed.currency) == (money.amount, &money.currency)
            && billed.adds_up()
    })
}

/// What an invoice bills, by private fields that another firm has forwarded.
#[must_use]
pub fn forwarded_billed(mut fields: PrivateValues) -> Option<Billed> {
    let money = take_money(&mut fields)?;
    take_billed(&mut fields, BILLED_FIELD, &money)
}

/// Whether a record commits to an amount that this device does not hold.
fn lacks_amount(workspace: &Workspace, record: &Record) -> Result<bool> {
    Ok(record.commits().iter().any(|field| field.name == AMOUNT_FIELD)
        && !readable_fields(workspace, &record.id())?.contains_key(AMOUNT_FIELD))
}

/// The payment in a record's private fields, if it is in this currency.
pub(crate) fn read_payment(
    workspace: &Workspace,
    record: &Hash,
    currency: &str,
    day: NaiveDate,
) -> Result<Option<PaymentLine>> {
    let found = read_transfer(workspace, record, day)?.filter(|(paid_in, _)| paid_in == currency);
    Ok(found.map(|(_, line)| line))
}

/// A payment with its currency.
type CurrencyLine = (String, PaymentLine);

/// Reads the payment in a record's private fields. One without valid bank details is dated `day`.
fn read_transfer(workspace: &Workspace, record: &Hash, day: NaiveDate) -> Result<Option<CurrencyLine>> {
    let mut fields = readable_fields(workspace, record)?;
    let transfer = take(&mut fields, TRANSFER_FIELD).filter(is_valid_transfer);
    let Some(money) = take_money(&mut fields) else {
        return Ok(None);
    };
    let line = PaymentLine {
        record: record.to_string(),
        amount: money.amount,
        transfer: transfer.unwrap_or_else(|| on_day(day)),
        confirmed: true,
    };
    Ok(Some((money.currency, line)))
}

fn is_valid_transfer(transfer: &BankTransfer) -> bool {
    let foreign = transfer.foreign.as_ref();
    foreign.is_none_or(|foreign| is_amount(foreign.amount) && is_amount(foreign.charges))
        && transfer.difference.is_none_or(is_amount)
        && transfer.discount.is_none_or(is_amount)
        && is_amount(transfer.charges)
        && transfer.day.parse::<NaiveDate>().is_ok()
        && transfer.value_day().parse::<NaiveDate>().is_ok()
}

fn on_day(day: NaiveDate) -> BankTransfer {
    BankTransfer {
        day: day.to_string(),
        ..BankTransfer::default()
    }
}

/// Payments with the times of their records, oldest first.
#[derive(Default)]
pub(crate) struct AnnotatedPayments {
    pub(crate) lines: Vec<(ledger::Time, PaymentLine)>,
    /// Whether there are others, whose amounts this device lacks.
    pub(crate) is_incomplete: bool,
}

/// The payments that a seller has recorded in annotations: deposits on an order, and refunds.
pub(crate) fn annotated_payments(
    pending: &PendingView<'_>,
    seller: &Party,
    about: &Subject,
    currency: &str,
) -> Result<AnnotatedPayments> {
    let mut lines = Vec::new();
    let is_incomplete = visit_transfers(pending, seller, about, |time, (paid_in, line)| {
        if paid_in == currency {
            lines.push((time, line));
        }
    })?;
    Ok(AnnotatedPayments { lines, is_incomplete })
}

/// The money in our annotations about a subject, in all currencies, and whether this device lacks an amount.
pub fn account_payments(pending: &PendingView<'_>, about: &Subject) -> Result<(Vec<CurrencyLine>, bool)> {
    let mut lines = Vec::new();
    let is_incomplete = visit_transfers(pending, &pending.workspace.party(), about, |_, line| lines.push(line))?;
    Ok((lines, is_incomplete))
}

/// Visits the payments in a seller's annotations about a subject. Returns whether this device lacks an amount.
fn visit_transfers(
    pending: &PendingView<'_>,
    seller: &Party,
    about: &Subject,
    mut visit: impl FnMut(ledger::Time, CurrencyLine),
) -> Result<bool> {
    let mut is_incomplete = false;
    for decoded in pending.history(&notes_subject(seller, about, true))? {
        let record = &decoded.stored.record;
        let time = decoded.stored.time;
        if record.commits().iter().any(|field| field.name == TRANSFER_FIELD) {
            match read_transfer(pending.workspace, &record.id(), days::day_of(time))? {
                Some(line) => visit(time, line),
                None => is_incomplete |= lacks_amount(pending.workspace, record)?,
            }
        }
    }
    Ok(is_incomplete)
}

/// An invoice without its bank account.
pub fn read_invoice(pending: &PendingView<'_>, invoice: &Subject) -> Result<InvoiceSheet> {
    match view_and_records(pending, invoice)? {
        Some((View::Invoice(view), records)) => build_sheet(pending, &view, &records),
        _ => Err(ErrorCode::UnknownSubject.with("value", invoice)),
    }
}

fn sheet_without_balance(view: &InvoiceView, billed: Option<Billed>) -> InvoiceSheet {
    InvoiceSheet {
        subject: view.subject.clone(),
        number: view.number.clone(),
        record: view.record.clone(),
        order: view.order.clone(),
        more_orders: view.more_orders.clone(),
        void: view.void,
        seller: view.seller.clone(),
        buyer: view.buyer.clone(),
        made: view.made.clone(),
        day: (billed.as_ref()).map_or_else(|| day_of_text(&view.made).to_string(), |billed| billed.day.clone()),
        due: day_of_text(&view.due).to_string(),
        standing: view.standing,
        cancelled: view.void,
        lender: view.lender.clone(),
        billed,
        balance: None,
        payments: Vec::new(),
        credit_notes: Vec::new(),
        bank: None,
        is_incomplete: None,
        is_part_paid: None,
        entries: Vec::new(),
        late_after: day_of_text(&view.due),
        set_offs: SetOffFacts::default(),
    }
}

/// Builds the sheet from records that include the invoice's, oldest first.
pub(crate) fn build_sheet(
    pending: &PendingView<'_>,
    view: &InvoiceView,
    records: &[DecodedRecord],
) -> Result<InvoiceSheet> {
    let workspace = pending.workspace;
    let subject = &view.subject;
    let issued = view.record.parse::<Hash>().map_err(|_| ErrorCode::BadRecord)?;
    let mut fields = readable_fields(workspace, &issued)?;
    let money = take_money(&mut fields);
    let billed = money
        .as_ref()
        .and_then(|money| take_billed(&mut fields, BILLED_FIELD, money));
    let mut sheet = sheet_without_balance(view, billed);
    let (Some(money), Some(seller)) = (money, subject.owner()) else {
        if let Some(issuing) = records.iter().find(|decoded| decoded.stored.record.id() == issued) {
            note_missing_amount(workspace, &mut sheet, issuing)?;
        }
        return Ok(sheet);
    };
    let mut balance = InvoiceBalance {
        total: sheet.billed.as_ref().map_or(money.amount, Billed::total),
        amount: money.amount,
        open: money.amount,
        currency: money.currency,
        ..InvoiceBalance::default()
    };
    if sheet.void {
        balance.credited = balance.amount;
        balance.open = 0;
        sheet.balance = Some(balance);
        return Ok(sheet);
    }
    sheet.entries.extend([
        EntryKind::Invoice.entry(&sheet.record, &sheet.day, balance.total),
        EntryKind::DepositUse.entry(&sheet.record, &sheet.day, balance.amount - balance.total),
    ]);
    let refunds = annotated_payments(pending, &seller, subject, &balance.currency)?;
    if refunds.is_incomplete {
        sheet.is_incomplete = Some(true);
        sheet.entries.push(EntryKind::Refund.summary(None));
    }
    // Refunds are annotations, with a history of their own. They are merged in by time, because a confirmation that
    // settles the invoice depends on what is open at that moment.
    let mut refunds = refunds.lines;
    let mut seen = std::collections::BTreeSet::new();
    for decoded in records {
        let record = &decoded.stored.record;
        if record.subjects().contains(subject) && seen.insert(record.id()) {
            let earlier = refunds.partition_point(|(time, _)| *time <= decoded.stored.time);
            for (_, line) in refunds.drain(..earlier) {
                add_payment(&mut sheet, &mut balance, line);
            }
            apply(workspace, &mut sheet, &mut balance, decoded, records)?;
        }
    }
    // At least 1, or an invoice for nothing would count as cancelled without a credit note.
    sheet.cancelled = sheet.credited_total() >= balance.total.max(1);
    for (_, line) in refunds {
        add_payment(&mut sheet, &mut balance, line);
    }
    sheet.balance = Some(close_balance(pending, &mut sheet, balance)?);
    Ok(sheet)
}

/// Marks the sheet as incomplete if the record commits to an amount that this device has not received.
fn note_missing_amount(workspace: &Workspace, sheet: &mut InvoiceSheet, decoded: &DecodedRecord) -> Result<()> {
    if !sheet.void && lacks_amount(workspace, &decoded.stored.record)? {
        sheet.is_incomplete = Some(true);
        sheet.entries.push(Entry {
            kind: match decoded.payload {
                Payload::Invoiced(_) => EntryKind::Invoice,
                Payload::Credited(_) => EntryKind::CreditNote,
                _ => EntryKind::Payment,
            },
            record: Some(decoded.stored.record.id()),
            day: Some(days::day_of(decoded.stored.time)),
            amount: None,
        });
    }
    Ok(())
}

/// The part of a waiver that a credit note replaces. What was waived was never paid, so crediting it is no reason
/// for a refund.
fn lapsed_waiver(balance: &InvoiceBalance, note: &Billed) -> i64 {
    // A cash discount stays on the goods that are kept, so only the note's share of it lapses.
    let covered = if note.keeps_discount {
        pro_rata(balance.written_off, note.payable(), balance.amount - balance.credited)
    } else {
        note.payable()
    };
    balance.written_off.min(covered).max(0)
}

/// Books a buyer's report of a payment, a payee's confirmation or a credit note. `records` holds the cited reports.
fn apply(
    workspace: &Workspace,
    sheet: &mut InvoiceSheet,
    balance: &mut InvoiceBalance,
    decoded: &DecodedRecord,
    records: &[DecodedRecord],
) -> Result<()> {
    let id = decoded.stored.record.id();
    match &decoded.payload {
        Payload::InvoicePaid(paid) => {
            let line = read_payment(workspace, &id, &balance.currency, day_of_event(&paid.at))?;
            match line {
                Some(mut report) => {
                    report.confirmed = false;
                    sheet.payments.push(report);
                }
                None => sheet.set_offs.has_unread_report |= lacks_amount(workspace, &decoded.stored.record)?,
            }
        }
        Payload::PaymentConfirmed(record) => {
            let stated = read_payment(workspace, &id, &balance.currency, day_of_event(&record.at))?;
            if stated.is_none() {
                note_missing_amount(workspace, sheet, decoded)?;
                // Only a confirmed report counts, so a buyer cannot hide its arrears by withholding an amount.
                let report = record.payment.filter(|_| !record.whole);
                if let Some(report) = records.iter().find(|other| Some(other.stored.record.id()) == report) {
                    note_missing_amount(workspace, sheet, report)?;
                }
            }
            confirm(sheet, balance, &id, record, stated);
        }
        Payload::Credited(record) => {
            let mut fields = readable_fields(workspace, &id)?;
            let money = take_money(&mut fields).filter(|money| money.currency == balance.currency);
            if money.is_none() {
                note_missing_amount(workspace, sheet, decoded)?;
            }
            if let Some(credited) = money.and_then(|money| take_billed(&mut fields, CREDITED_FIELD, &money)) {
                let note = CreditNote {
                    record: id.to_string(),
                    number: record.number.clone(),
                    made: decoded.stored.time.to_string(),
                    credited,
                };
                add_credit_note(sheet, balance, note);
            }
        }
        _ => {}
    }
    Ok(())
}

fn add_credit_note(sheet: &mut InvoiceSheet, balance: &mut InvoiceBalance, note: CreditNote) {
    let credited = &note.credited;
    let waived = lapsed_waiver(balance, credited);
    balance.credited += credited.payable();
    balance.written_off -= waived;
    balance.open -= credited.payable() - waived;
    sheet.entries.extend([
        EntryKind::CreditNote.entry(&note.record, &credited.day, -credited.total()),
        EntryKind::DepositUse.entry(&note.record, &credited.day, credited.deposit),
        EntryKind::Waiver.entry(&note.record, &credited.day, waived),
    ]);
    sheet.credit_notes.push(note);
}

/// Books the payee's confirmation in place of the buyer's report that it cites.
///
/// A confirmation without an amount is for all that is open if it settles the invoice, and otherwise for the reported
/// amount. A confirmation that states an amount and settles the invoice waives the rest.
fn confirm(
    sheet: &mut InvoiceSheet,
    balance: &mut InvoiceBalance,
    id: &Hash,
    record: &PaymentConfirmed,
    stated: Option<PaymentLine>,
) {
    let report = record.payment.map(|report| report.to_string());
    let reported = sheet
        .payments
        .iter()
        .position(|line| Some(&line.record) == report.as_ref());
    let reported = reported.map(|index| sheet.payments.remove(index));
    let mut line = stated.unwrap_or_else(|| PaymentLine {
        record: id.to_string(),
        amount: if record.whole {
            balance.open.max(0)
        } else {
            reported.as_ref().map_or(0, |report| report.amount)
        },
        transfer: on_day(day_of_event(&record.at)),
        confirmed: true,
    });
    match_set_off(&mut sheet.set_offs, &mut line, reported);
    let day = line.transfer.day.clone();
    add_payment(sheet, balance, line);
    if record.whole {
        balance.written_off = balance.open.max(0);
        balance.open -= balance.written_off;
        balance.waived_by = (balance.written_off > 0).then(|| id.to_string());
        sheet
            .entries
            .push(EntryKind::Waiver.entry(&id.to_string(), &day, -balance.written_off));
    }
}

/// Recognises a confirmed payment as a penalty that the buyer has set off.
///
/// A script or an earlier release confirms a set-off without naming its clause. The payment then takes the clause
/// from the buyer's report, if the amounts agree. If they differ, the confirmation is for a bank receipt and has cited
/// the wrong report, which is kept as `displaced` until a confirmation of its own amount arrives.
fn match_set_off(facts: &mut SetOffFacts, line: &mut PaymentLine, reported: Option<PaymentLine>) {
    let names_clause = line.transfer.set_off.is_some();
    let reported = reported.or_else(|| {
        let index = facts.displaced.iter().position(|report| {
            report.amount == line.amount && (!names_clause || report.transfer.set_off == line.transfer.set_off)
        })?;
        Some(facts.displaced.remove(index))
    });
    let Some(report) = reported else { return };
    if names_clause || report.transfer.set_off.is_none() {
        return;
    }
    if report.amount == line.amount {
        line.transfer.set_off = report.transfer.set_off;
    } else {
        facts.displaced.push(report);
    }
}

fn add_payment(sheet: &mut InvoiceSheet, balance: &mut InvoiceBalance, line: PaymentLine) {
    let gross = line.amount + line.transfer.charges;
    balance.paid += gross;
    balance.open -= gross;
    if gross != 0 {
        sheet.entries.extend(entries::of_transfer(EntryKind::Payment, &line));
        sheet.payments.push(line);
    }
}

/// The day on which the last money that the payee has confirmed passed the bank.
pub(crate) fn last_payment_day(payments: &[PaymentLine]) -> Option<NaiveDate> {
    let received = payments.iter().filter(|line| line.confirmed && line.amount > 0);
    received.filter_map(|line| line.transfer.value_day().parse().ok()).max()
}

/// Adds what follows from all records together: the reports that await confirmation, the day paid and the days late.
fn close_balance(
    pending: &PendingView<'_>,
    sheet: &mut InvoiceSheet,
    mut balance: InvoiceBalance,
) -> Result<InvoiceBalance> {
    // The ledger sees no amounts, so its status alone does not show that nothing is open.
    let is_settled = sheet.standing == InvoiceStatus::Settled && balance.open <= 0;
    let awaits_payment = matches!(sheet.standing, InvoiceStatus::Open | InvoiceStatus::Owed);
    sheet.is_part_paid = (awaits_payment && balance.paid > 0 && balance.open > 0).then_some(true);
    let lines = sheet.payments.iter().chain(&sheet.set_offs.displaced);
    let unconfirmed = lines.filter(|line| !line.confirmed && !is_settled);
    balance.reported = unconfirmed.map(|line| line.amount).sum();
    let paid_on = last_payment_day(&sheet.payments).filter(|_| is_settled);
    // A settled invoice was late until its last payment, and an open one is late until today.
    let until = paid_on.or((balance.open > 0).then_some(today(pending.workspace)));
    if let Some(until) = until.filter(|until| *until > sheet.late_after) {
        // If the terms count from the departure, goods that left later than expected postpone the due date.
        let by_departure = due_by_departure(pending, sheet)?;
        sheet.late_after = sheet.late_after.max(by_departure.unwrap_or(NaiveDate::MIN));
        balance.days_late = u32::try_from((until - sheet.late_after).num_days()).unwrap_or(0);
    }
    balance.paid_on = paid_on.map(|day| day.to_string());
    Ok(balance)
}

/// The clause that a payment's private fields set off.
pub fn clause_in(fields: &PrivateValues) -> Option<SetOffClause> {
    base::json::from_value(fields.get(TRANSFER_FIELD)?.get("set_off")?.clone()).ok()
}
