//! Records the payment of a called guarantee, and its repayment by the debtor.
//! A creditor *calls* a guarantee for one clause of a contract. That gives two debts: the *claim*, which the guarantor
//! owes the creditor, and the *recourse*, which the debtor then owes the guarantor. The payer reports, and the payee
//! confirms.

pub(super) mod sign_preview;
pub(super) mod tasks;

use super::query::guarantee::VALUE_FIELD;
use super::types::{GuaranteeDebt, GuaranteePaymentInput};
use super::{export, note_field, payment_day};
use base::error::{ErrorCode, Result};
use formats::currencies::money_text;
use ledger::Subject;
use serde_json::json;
use systems::Payload;
use systems::credit::records::{GuaranteeCalled, GuaranteePayment, GuaranteeStep};
use systems::shared::money::{Bps, Money};
use trade::billing::query::invoice::AMOUNT_FIELD;
use trade::billing::set_off;
use trade::billing::types::MAX_BILLED;
use trade::checks::is_currency;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;

/// The private fields of a call: the contract's value, which the guarantor cannot read from the order.
pub(super) fn call_fields(workspace: &Workspace, call: &GuaranteeCalled) -> Result<PrivateValues> {
    let guarantee = if_on_this_device(super::query::guarantee::read(&workspace.pending(), &call.guarantee))?;
    let value = guarantee.and_then(|guarantee| guarantee.sheet.own_value);
    Ok(PrivateValues::from_iter(
        value.map(|value| (VALUE_FIELD.to_owned(), json!(value))),
    ))
}

/// The report or confirmation of a payment.
pub(super) fn payment_change(workspace: &Workspace, input: &GuaranteePaymentInput) -> Result<Change> {
    let guarantee = super::query::guarantee::read(&workspace.pending(), &input.guarantee)?;
    let call = guarantee.sheet.calls.iter().find(|call| call.clause == input.clause);
    let call = call.ok_or_else(|| ErrorCode::LendingNothingToPay.at("clause"))?;
    let mut debts = std::iter::once(&call.claim).chain(&call.recourse);
    let debt = debts.find(|debt| debt.step == Some(input.step));
    let debt = debt.ok_or_else(|| ErrorCode::LendingNothingToPay.at("step"))?;
    check_amount(debt, input)?;
    let is_receipt = input.step == GuaranteeStep::Received;
    if is_receipt {
        check_set_offs(workspace, &guarantee.state.contract, input)?;
    }
    let mut fields = note_field(input.note.as_deref());
    fields.insert(AMOUNT_FIELD.to_owned(), json!(input.amount));
    if is_receipt && let Some(value) = &call.value {
        fields.insert(VALUE_FIELD.to_owned(), json!(value));
    }
    let payment = GuaranteePayment {
        guarantee: input.guarantee.clone(),
        contract: guarantee.state.contract.clone(),
        clause: input.clause,
        step: input.step,
        share: share_of(debt, &input.amount),
        already_met: is_receipt && call.already_met,
        at: days::start_of(payment_day(workspace, input.day.as_deref())?)?,
    };
    Ok((Payload::GuaranteePayment(payment), fields))
}

/// A payee can confirm all that is open, and a payer report what it has not yet reported. An unknown debt sets no
/// limit.
fn check_amount(debt: &GuaranteeDebt, input: &GuaranteePaymentInput) -> Result<()> {
    let paid = &input.amount;
    if !(1..=MAX_BILLED).contains(&paid.amount) {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    if !is_currency(&paid.currency) {
        return Err(ErrorCode::SalesCurrency.at("amount").with("value", &paid.currency));
    }
    let most = if input.step.is_confirmation() {
        debt.open.clone()
    } else {
        debt.unreported()
    };
    match most {
        Some(most) if paid.amount > most.amount || paid.currency != most.currency => {
            let expected = format!("{} {}", most.currency, export::decimal(most.amount, &most.currency));
            Err(ErrorCode::LendingTooMuch.at("amount").with("expected", expected))
        }
        _ => Ok(()),
    }
}

/// Refuses to confirm from the guarantor what the debtor has already paid by set-off. The debtor would otherwise owe
/// that amount to the guarantor, and be overdue in credit reports.
fn check_set_offs(workspace: &Workspace, contract: &Subject, input: &GuaranteePaymentInput) -> Result<()> {
    match set_off::left_for_guarantor(&workspace.pending(), contract, input.clause)? {
        Some(left) if input.amount.amount > left.amount => {
            let expected = money_text(left.amount, &left.currency);
            Err(ErrorCode::LendingSetOff.at("amount").with("expected", expected))
        }
        _ => Ok(()),
    }
}

/// The share of the contract's value that a payment covers. It is rounded down, so that only the last payment closes
/// the debt. A debt of unknown amount is paid as a whole.
fn share_of(debt: &GuaranteeDebt, paid: &Money) -> Bps {
    let open = debt.open.as_ref().unwrap_or(paid).amount.max(1);
    let share = i128::from(debt.share.0) * i128::from(paid.amount) / i128::from(open);
    u32::try_from(share).map_or(debt.share, Bps)
}
