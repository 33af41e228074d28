//! Sets the seller's penalties off against the invoices of their order. Either side begins, and the other confirms.
//!
//! A set-off is a payment that names its clause, so balances, credit notes and corrections treat it like any other.

pub(crate) mod query;
pub mod types;

use super::amount_field;
use super::query::book::OrderBook;
use super::query::invoice::{AMOUNT_FIELD, TRANSFER_FIELD, clause_in};
use super::types::{BankTransfer, Billed, InvoiceSheet};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use print::values;
use query::{Next, Penalty, penalties};
use serde_json::json;
use systems::contracts::records::ObligationMet;
use systems::marketplace::records::{Invoiced, Paid, PaymentConfirmed};
use systems::shared::money::Money;
use systems::{HasSubjectType, Payload, State, SubjectType};
use types::SetOff;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::review::review_changes;
use workspace::signing::types::{Review, SigningEffect};

/// The orders behind an invoice, contract or order that have a contract.
fn books_of(pending: &PendingView<'_>, subject: &Subject) -> Result<Vec<OrderBook>> {
    let orders = match pending.state(subject)?.as_deref() {
        Some(State::Invoice(invoice)) => invoice.links.clone(),
        Some(State::Contract(contract)) => Vec::from_iter(contract.order().cloned()),
        Some(State::Order(_)) => vec![subject.clone()],
        _ => Vec::new(),
    };
    let mut books = Vec::new();
    for order in &orders {
        if matches!(pending.state(order)?.as_deref(), Some(State::Order(state)) if state.contract.is_some()) {
            books.extend(OrderBook::find(pending, order)?);
        }
    }
    Ok(books)
}

fn as_invoice(subject: &Subject) -> Option<&Subject> {
    subject.is_a(SubjectType::Invoice).then_some(subject)
}

pub(crate) fn list(workspace: &Workspace, subject: &Subject) -> Result<Vec<SetOff>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for book in books_of(&pending, subject)? {
        for penalty in penalties(&pending, &book)? {
            found.push(penalty.describe(as_invoice(subject)));
        }
    }
    Ok(found)
}

/// A figure of a clause's penalty, if it has one.
fn figure(
    pending: &PendingView<'_>,
    contract: &Subject,
    clause: u8,
    amount_of: impl Fn(&Penalty<'_>) -> Option<i64>,
) -> Result<Option<Money>> {
    let Some(book) = books_of(pending, contract)?.pop() else {
        return Ok(None);
    };
    let all = penalties(pending, &book)?;
    let penalty = all.iter().find(|one| one.source.clause == clause);
    Ok(penalty.and_then(|penalty| {
        Some(Money {
            amount: amount_of(penalty)?,
            currency: penalty.value.currency.clone(),
        })
    }))
}

/// What is set off of a clause's penalty while the ledger still counts it as owed, if anything.
pub fn covered(pending: &PendingView<'_>, contract: &Subject, clause: u8) -> Result<Option<Money>> {
    figure(pending, contract, clause, |penalty| {
        Some(penalty.covered()).filter(|covered| *covered > 0)
    })
}

/// What a guarantor still has to pay of a penalty after its set-offs; `None` if nothing is set off.
pub fn left_for_guarantor(pending: &PendingView<'_>, contract: &Subject, clause: u8) -> Result<Option<Money>> {
    figure(pending, contract, clause, |penalty| {
        (penalty.total_set_off() > 0).then(|| penalty.rest().max(0))
    })
}

/// Reviews the step that [`list`] names.
pub(crate) fn review(workspace: &Workspace, subject: &Subject, contract: &Subject, clause: u8) -> Result<Review> {
    let pending = workspace.pending();
    let nothing = || ErrorCode::BillingNoSetOff.with("value", names::number_of(subject));
    let book = books_of(&pending, contract)?.pop().ok_or_else(nothing)?;
    let mut all = penalties(&pending, &book)?.into_iter();
    let penalty = all.find(|one| one.source.contract == *contract && one.source.clause == clause);
    let penalty = penalty.ok_or_else(nothing)?;
    let next = penalty.next(as_invoice(subject)).ok_or_else(nothing)?;
    let changes = changes_of(workspace, &penalty, &next)?;
    if changes.len() == 1 {
        return review_changes(workspace, changes);
    }
    // The rules accept the first record once, so two of the buyer's clerks cannot both set it off.
    let mut steps = Plan::new(workspace);
    steps.add(changes)?;
    let mut review = steps.review()?;
    // The plan only chains the records, and corrects nothing.
    review.correction = None;
    Ok(review)
}

/// The records of a step. The seller is the payee, so it confirms a payment; the buyer can only report one.
fn changes_of(workspace: &Workspace, penalty: &Penalty<'_>, next: &Next<'_>) -> Result<Vec<Change>> {
    let met = Payload::ObligationMet(ObligationMet {
        contract: penalty.source.contract.clone(),
        clause: penalty.source.clause,
    });
    let met = (met, PrivateValues::new());
    let confirm = |invoice: &InvoiceSheet, payment: &Payment<'_>, report: Option<Hash>| -> Result<Vec<Change>> {
        let whole = invoice
            .balance
            .as_ref()
            .is_some_and(|balance| payment.amount >= balance.open);
        Ok(vec![payment.confirmed(invoice.subject.clone(), report, whole)?])
    };
    match *next {
        Next::Acknowledge => Ok(vec![met]),
        Next::Confirm { invoice, report } => {
            let mut payment = Payment::today(workspace, penalty, report.amount);
            payment.transfer.day.clone_from(&report.transfer.day);
            payment.transfer.set_off.clone_from(&report.transfer.set_off);
            let id = report.record.parse::<Hash>().map_err(|_| ErrorCode::BadRecord)?;
            // A report that an earlier confirmation has cited by mistake is not among the payments, and is not cited
            // again.
            let can_be_cited = invoice.payments.iter().any(|line| line.record == report.record);
            confirm(invoice, &payment, can_be_cited.then_some(id))
        }
        Next::Declare { invoice, amount } => {
            let payment = Payment::today(workspace, penalty, amount);
            if penalty.is_seller {
                return confirm(invoice, &payment, None);
            }
            let report = Payload::InvoicePaid(Paid {
                invoice: invoice.subject.clone(),
                at: days::start_of(days::today(workspace))?,
            });
            let mut changes = Vec::new();
            // A buyer that sets off all that is open also marks the clause as met.
            if amount == penalty.open() {
                changes.push(met);
            }
            changes.push((report, payment.fields()));
            Ok(changes)
        }
    }
}

/// A set-off on its way into a record.
struct Payment<'a> {
    amount: i64,
    currency: &'a str,
    transfer: BankTransfer,
}

impl<'a> Payment<'a> {
    fn today(workspace: &Workspace, penalty: &'a Penalty<'_>, amount: i64) -> Self {
        Self {
            amount,
            currency: &penalty.value.currency,
            transfer: BankTransfer {
                day: days::today(workspace).to_string(),
                reference: names::number_of(&penalty.source.contract),
                set_off: Some(penalty.source.clone()),
                ..BankTransfer::default()
            },
        }
    }

    fn fields(&self) -> PrivateValues {
        let mut fields = amount_field(self.amount, self.currency);
        fields.insert(TRANSFER_FIELD.to_owned(), json!(self.transfer));
        fields
    }

    fn confirmed(&self, invoice: Subject, payment: Option<Hash>, whole: bool) -> Result<Change> {
        let confirmed = PaymentConfirmed {
            invoice,
            payment,
            whole,
            at: days::start_of(days::parse_day(&self.transfer.day, "day")?)?,
        };
        Ok((Payload::PaymentConfirmed(confirmed), self.fields()))
    }
}

/// The records that follow a new invoice to set off all that is due under its orders.
pub(crate) fn with_invoice(pending: &PendingView<'_>, record: &Invoiced, billed: &Billed) -> Result<Vec<Change>> {
    let workspace = pending.workspace;
    let mut changes = Vec::new();
    // The rules refuse such a number at its field.
    let Ok(invoice) = SubjectType::Invoice.subject(&workspace.party(), &record.number) else {
        return Ok(changes);
    };
    let mut left = billed.payable();
    for order in record.orders() {
        let book = OrderBook::read(pending, order)?;
        for penalty in penalties(pending, &book)? {
            let amount = penalty.available(left, &billed.currency);
            if amount > 0 {
                left -= amount;
                let payment = Payment::today(workspace, &penalty, amount);
                let settles_invoice = left == 0;
                changes.push(payment.confirmed(invoice.clone(), None, settles_invoice)?);
            }
        }
    }
    Ok(changes)
}

/// Refuses while the buyer's set-off on an invoice awaits our confirmation. The buyer has given up its penalty for the
/// set-off, which must not vanish when the invoice is voided or credited.
pub(crate) fn require_confirmed(pending: &PendingView<'_>, invoice: &Subject) -> Result<()> {
    for book in books_of(pending, invoice)? {
        for penalty in penalties(pending, &book)? {
            if matches!(penalty.next(Some(invoice)), Some(Next::Confirm { .. })) {
                return Err(ErrorCode::BillingSetOffUnconfirmed.with("value", names::number_of(invoice)));
            }
        }
    }
    Ok(())
}

/// A buyer that takes back its set-off is owed the penalty again, unless other set-offs cover it.
pub(crate) fn reopen_penalty(correction: &mut Plan, original: &Step) -> Result<()> {
    let (Payload::InvoicePaid(_), Some(source)) = (&original.payload, clause_in(&original.private)) else {
        return Ok(());
    };
    let all = list(correction.after(), &source.contract)?;
    if all.iter().any(|one| one.clause == source.clause && one.excess > 0) {
        return Ok(());
    }
    for id in original.record.refers() {
        if matches!(Step::read(correction.after(), id)?.payload, Payload::ObligationMet(_)) {
            correction.take_back(id)?;
        }
    }
    Ok(())
}

/// Says in a review that a payment is a set-off.
pub(crate) fn signing_effect(signing: &SigningContext<'_>) -> Option<SigningEffect> {
    let fields = signing.private?;
    let source = clause_in(fields)?;
    let amount: Money = base::json::from_value(fields.get(AMOUNT_FIELD)?.clone()).ok()?;
    let effect = effect_message("consequence.set-off", [("amount", values::money(&amount))]);
    Some(effect.with_value("number", names::number_of(&source.contract)))
}
