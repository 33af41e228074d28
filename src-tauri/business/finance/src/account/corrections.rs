//! Keeps received money in place when records are voided. A payment that is voided only to make way for a correction is
//! entered again: on its invoice, on the invoice that replaces it, or on the customer's account. A *holder* is an
//! invoice, order or customer on which money lies. A payment with `whole` settles its invoice; it is set aside before
//! an earlier payment or credit note is voided, since the invoice may then be unpaid.

use super::money;
use super::parts::{Part, holder_of, read_complete, receipt_of, record_of};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use formats::currencies::money_text;
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::view::InvoiceStatus;
use systems::shared::void::Void;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::accounts::supplier_payment;
use trade::billing::query::firm::firm_of;
use trade::billing::query::invoice::{TRANSFER_FIELD, account_payments};
use trade::billing::query::payable::MoneyHolder;
use trade::billing::query::read_invoice;
use trade::billing::settlement;
use workspace::hooks::effects::effect_message;
use workspace::hooks::traits::CorrectionHooks;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;
use workspace::records::subjects::main_subject;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The money side of corrections.
pub struct Accounts;

impl CorrectionHooks for Accounts {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        match &original.payload {
            Payload::Invoiced(_) => clear(correction, &main_subject(&original.record)?),
            Payload::Credited(note) => reopen_for_credit(correction, &note.invoice, original.record.id()),
            Payload::PaymentConfirmed(payment) if !payment.whole && holder_of(original).is_some() => {
                reopen(correction, &payment.invoice)
            }
            _ => supplier_payment::take_along(correction, original),
        }
    }

    /// A receipt is one movement at the bank, so the part that the user has chosen takes the others along.
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        let names_receipt = original
            .private
            .get(TRANSFER_FIELD)
            .is_some_and(|transfer| transfer["receipt"].is_string());
        if correction.target != Some(original.record.id()) || holder_of(original).is_none() || !names_receipt {
            return Ok(false);
        }
        correction.add_void(Void::of(&original.record)?)?;
        for part in receipt_of(correction.before(), original)? {
            let record = record_of(&part.line)?;
            correction.take_back(&record)?;
            correction.displaced_payments.retain(|displaced| *displaced != record);
        }
        Ok(true)
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        enter_again(correction)?;
        for subject in holders(correction, &correction.voided)? {
            require_covered(correction.after(), &subject)?;
            close_if_paid(correction, &subject)?;
        }
        Ok(())
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let mut effects = Vec::new();
        for subject in holders(correction, correction.voided.iter().chain(&correction.added))? {
            effects.extend(explain(correction.after(), &subject)?);
        }
        Ok(effects)
    }
}

/// The record that issued an invoice, if the correction takes that back.
fn voided_creation<'a>(correction: &'a Plan, subject: &Subject) -> Option<&'a Step> {
    correction.voided.iter().find(|step| {
        matches!(step.payload, Payload::Invoiced(_))
            && main_subject(&step.record).is_ok_and(|created| created == *subject)
    })
}

/// The customers, and the orders and invoices that are not void, whose money these steps change.
fn holders<'a>(correction: &Plan, steps: impl IntoIterator<Item = &'a Step>) -> Result<BTreeSet<Subject>> {
    let subjects = steps.into_iter().filter_map(holder_of);
    let standing = subjects.filter(|subject| voided_creation(correction, subject).is_none());
    let resolved = standing.map(|subject| match firm_of(subject) {
        Ok(firm) => Ok(names::subject_of(&names::resolve(correction.after(), &firm)?)),
        Err(_) => Ok(subject.clone()),
    });
    resolved.collect()
}

/// Voids a payment and queues it for [`enter_again`], unless it is the record that the user corrects.
fn set_aside(correction: &mut Plan, record: Hash) -> Result<()> {
    correction.take_back(&record)?;
    if correction.target != Some(record) && !correction.displaced_payments.contains(&record) {
        correction.displaced_payments.push(record);
    }
    Ok(())
}

/// Takes all money off an invoice, the newest first.
fn clear(correction: &mut Plan, subject: &Subject) -> Result<()> {
    let pending = correction.after().pending();
    let (annotated, is_incomplete) = account_payments(&pending, subject)?;
    if is_incomplete {
        return Err(ErrorCode::BillingNoPrices.with("value", names::number_of(subject)));
    }
    for decoded in pending.history(subject)?.iter().rev() {
        if matches!(&decoded.payload, Payload::PaymentConfirmed(payment) if payment.invoice == *subject) {
            set_aside(correction, decoded.stored.record.id())?;
        }
    }
    annotated
        .iter()
        .rev()
        .try_for_each(|(_, line)| set_aside(correction, record_of(line)?))
}

fn closes(payload: &Payload) -> bool {
    matches!(payload, Payload::PaymentConfirmed(payment) if payment.whole)
}

/// Sets aside the payment that settled the invoice, if there is one.
fn reopen(correction: &mut Plan, invoice: &Subject) -> Result<()> {
    let history = correction.after().pending().history(invoice)?;
    let closing = history.iter().find(|decoded| closes(&decoded.payload));
    closing.map_or(Ok(()), |closing| set_aside(correction, closing.stored.record.id()))
}

/// Reopens the invoice of a credit note that is voided. An invoice that was settled before the note stays settled,
/// unless the credit has been paid out.
fn reopen_for_credit(correction: &mut Plan, invoice: &Subject, note: Hash) -> Result<()> {
    let pending = correction.after().pending();
    let history = pending.history(invoice)?;
    let mut earlier = history.iter().take_while(|decoded| decoded.stored.record.id() != note);
    if earlier.any(|decoded| closes(&decoded.payload)) && account_payments(&pending, invoice)?.0.is_empty() {
        Ok(())
    } else {
        reopen(correction, invoice)
    }
}

/// The new invoice to which a payment of a voided invoice goes. Of several, it is the one that shares the most orders.
fn replacement(correction: &Plan, part: &Part, voided: &Step) -> Result<Option<Subject>> {
    let is_invoice = |step: &&Step| matches!(step.payload, Payload::Invoiced(_));
    let workspace = correction.after();
    let pending = workspace.pending();
    let customer = names::resolve(workspace, &part.customer)?;
    let mut found = Vec::new();
    for step in correction.added.iter().filter(is_invoice) {
        let subject = main_subject(&step.record)?;
        let holder = MoneyHolder::read(&pending, &subject)?;
        let item = holder
            .item
            .filter(|item| item.currency == part.currency && item.open > 0);
        if item.is_some() && names::resolve(workspace, &holder.customer)? == customer {
            let shared = step
                .record
                .subjects()
                .iter()
                .filter(|written| voided.record.subjects().contains(written));
            found.push((shared.count(), subject));
        }
    }
    Ok(found
        .into_iter()
        .rev()
        .max_by_key(|(shared, _)| *shared)
        .map(|(_, subject)| subject))
}

/// Adds the payments that were set aside, the oldest first.
pub(super) fn enter_again(correction: &mut Plan) -> Result<()> {
    let mut parts = Vec::new();
    let mut net = BTreeMap::<String, i64>::new();
    for record in std::mem::take(&mut correction.displaced_payments).iter().rev() {
        let mut part = Part::read(correction.before(), &Step::read(correction.before(), record)?)?;
        // If it is split, its halves stay one receipt.
        part.line.transfer.receipt = Some(part.line.receipt().to_owned());
        *net.entry(part.subject.clone()).or_default() += part.line.gross();
        parts.push(part);
    }
    for mut part in parts {
        let mut refunded = None;
        if let Some(voided) = voided_creation(correction, &parse_subject(&part.subject)?) {
            match replacement(correction, &part, voided)?.filter(|_| part.line.gross() >= 0) {
                Some(invoice) => {
                    // `left` is what the voided invoice kept after refunds; the new invoice gets no more than that.
                    let left = net.entry(part.subject).or_default();
                    part.subject = invoice.to_string();
                    refunded = part.split_off(*left);
                    *left -= part.line.gross();
                }
                None => part = part.on_account(),
            }
        }
        for part in [part].into_iter().chain(refunded) {
            correction.add(part.into_changes(&correction.after().pending())?)?;
        }
    }
    Ok(())
}

/// Settles an invoice of which nothing is open, unless it is pledged to a lender.
pub(super) fn close_if_paid(correction: &mut Plan, subject: &Subject) -> Result<()> {
    if subject.is_a(SubjectType::Invoice) {
        let sheet = read_invoice(&correction.after().pending(), subject)?;
        let is_paid = sheet.balance.as_ref().is_some_and(|balance| balance.open <= 0);
        if is_paid && sheet.standing != InvoiceStatus::Settled && sheet.lender.is_none() {
            correction.add(vec![settlement(correction.after(), subject, &sheet.payments)?])?;
        }
    }
    Ok(())
}

/// What a holder has received and not passed on.
fn cover(holder: &MoneyHolder, subject: &Subject, currency: &str) -> i64 {
    match subject.subject_type() {
        SubjectType::Invoice => holder.lines.iter().map(|(_, line)| line.gross()).sum(),
        _ => holder.free_in(currency),
    }
}

/// Refuses to take away money that has been refunded, moved or set off since.
fn require_covered(workspace: &Workspace, subject: &Subject) -> Result<()> {
    let after = read_complete(workspace, subject)?;
    for currency in after.free.keys() {
        let left = cover(&after, subject, currency);
        // A deficit that this correction does not deepen is no reason to refuse it.
        if left >= 0 || left >= cover(&read_complete(&workspace.without_plan(), subject)?, subject, currency) {
            continue;
        }
        // Name the record to take back first: the last refund or move, or else the last invoice with a set-off.
        let spent = after
            .lines
            .iter()
            .rfind(|(spent_in, line)| spent_in == currency && line.gross() < 0);
        let mut invoices = after.invoices.iter().filter(|sheet| !sheet.cancelled);
        let set_off = invoices.rfind(|sheet| sheet.balance.as_ref().is_some_and(|sums| sums.amount < sums.total));
        let (error, record) = match (spent, set_off) {
            (None, Some(sheet)) => (
                ErrorCode::AccountSetOff.with("number", &sheet.number),
                Some(&sheet.record),
            ),
            _ => (ErrorCode::AccountSpent.into(), spent.map(|(_, line)| &line.record)),
        };
        let error = error.with("value", money_text(-left, currency));
        return Err(match record.and_then(|record| record.parse::<Hash>().ok()) {
            Some(record) => Step::read(workspace, &record)?.in_the_way(workspace, error)?,
            None => error,
        });
    }
    Ok(())
}

/// Says what is open of an invoice after the correction, or what an order or account holds where that has changed.
fn explain(workspace: &Workspace, subject: &Subject) -> Result<Vec<SigningEffect>> {
    let read = |workspace: &Workspace| MoneyHolder::read(&workspace.pending(), subject);
    let after = read(workspace)?;
    let number = names::number_of(subject);
    let party = names::display_name(workspace, &after.customer)?;
    let say = |code: &str, amount: i64, currency: &str| {
        effect_message(code, [("amount", money(amount, currency)), ("party", party.clone())])
            .with_value("number", &number)
    };
    if subject.is_a(SubjectType::Invoice) {
        let balances = after.invoices.iter().filter_map(|sheet| sheet.balance.as_ref());
        let effects = balances.map(|sums| match (sums.open, sums.written_off) {
            (0, 0) => say("consequence.account-settled", 0, &sums.currency),
            (0, waived) => say("consequence.account-waived", waived, &sums.currency),
            (open @ 1.., _) => say("consequence.account-open", open, &sums.currency),
            (open, _) => say("consequence.account-overpaid", -open, &sums.currency),
        });
        return Ok(effects.collect());
    }
    let code = if after.item.is_some() {
        "consequence.account-deposit"
    } else {
        "consequence.account-held"
    };
    let before = if_on_this_device(read(&workspace.without_plan()))?
        .map(|holder| holder.free)
        .unwrap_or_default();
    let currencies: BTreeSet<&String> = before.keys().chain(after.free.keys()).collect();
    let changed = currencies
        .into_iter()
        .filter(|currency| before.get(*currency) != after.free.get(*currency));
    Ok(changed
        .map(|currency| say(code, after.free_in(currency), currency))
        .collect())
}
