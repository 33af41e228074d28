//! Records deposits, payments and refunds, each with its amount, day, bank charges and reference. Throughout, `gross`
//! is the money plus the bank charges, since both count as paid: 980 received with 20 of charges pay 1,000. It is
//! negative for a refund.

use super::query::book::OrderBook;
use super::query::invoice::{TRANSFER_FIELD, read_invoice};
use super::query::order::order_balance;
use super::query::payable::MoneyHolder;
use super::types::{BankTransfer, MAX_BILLED, PaymentInput};
use super::{amount_field, check_amount, check_text, confirmation_time, day_or_today};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::currencies::money_text;
use ledger::{Hash, Subject};
use serde_json::json;
use std::cmp::Ordering;
use systems::marketplace::records::{Paid, PaymentConfirmed};
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change};

pub(crate) fn require_at_most(amount: i64, most: i64, code: ErrorCode, currency: &str) -> Result<()> {
    if amount <= most {
        Ok(())
    } else {
        Err(code.at("amount").with("expected", money_text(most, currency)))
    }
}

fn annotation(workspace: &Workspace, about: &Subject) -> Result<Payload> {
    Ok(Payload::MarketplaceAnnotated(details::annotation(
        workspace, about, true,
    )?))
}

/// Records, each with the part of a transfer that it takes, bank charges included.
type Parts = Vec<(Payload, i64)>;

/// The records of a deposit or its refund, and the order's currency. An invoice that is signed cannot set off a later
/// deposit, so money beyond the uninvoiced rest of the order pays the open invoices instead, oldest first.
fn deposit(pending: &PendingView<'_>, order: &Subject, gross: i64, day: NaiveDate) -> Result<(Parts, String)> {
    let book = OrderBook::read(pending, order)?;
    // Any order that still stands takes a deposit, since a quotation's pro forma invoice is often paid before anybody
    // enters the order. One that is called off can only be refunded.
    let is_open = gross < 0 || !matches!(book.view.stage, OrderStage::Declined | OrderStage::Cancelled);
    if book.view.seller != PartyRef::Party(pending.workspace.party()) || !is_open {
        return Err(ErrorCode::BillingNotSeller.with("value", &book.view.number));
    }
    let no_prices = || ErrorCode::BillingNoPrices.with("value", &book.view.number);
    let balance = order_balance(pending, &book)?.ok_or_else(no_prices)?;
    let unused = balance.deposit_received - balance.deposit_used;
    let currency = balance.currency;
    // What is neither invoiced nor paid in advance.
    let uncovered = (balance.total - balance.invoiced - unused).max(0);
    let mut parts = Parts::new();
    let mut rest = gross;
    // A pledged invoice is paid to its lender.
    for sheet in book.invoices.iter().filter(|sheet| sheet.lender.is_none()) {
        let Some(sums) = sheet.balance.as_ref().filter(|sums| sums.currency == currency) else {
            continue;
        };
        let part = (rest - uncovered).min(sums.open - sums.reported);
        if part > 0 {
            let whole = part == sums.open;
            let confirmed = PaymentConfirmed {
                invoice: sheet.subject.clone(),
                payment: None,
                whole,
                at: confirmation_time(&sheet.payments, day, part, whole)?,
            };
            parts.push((Payload::PaymentConfirmed(confirmed), part));
            rest -= part;
        }
    }
    // The money must fit the order and its invoices, and a sum beyond the uncovered rest must fit the open deposit.
    let most = (uncovered + gross - rest).min(uncovered.max(balance.deposit_open));
    match gross.cmp(&0) {
        Ordering::Less => require_at_most(-gross, unused, ErrorCode::BillingRefundTooMuch, &currency)?,
        Ordering::Equal => return Err(ErrorCode::BillingAmount.at("amount")),
        Ordering::Greater => require_at_most(gross, most, ErrorCode::BillingDepositTooMuch, &currency)?,
    }
    if rest != 0 {
        parts.push((annotation(pending.workspace, order)?, rest));
    }
    Ok((parts, currency))
}

/// The record of a payment or refund, and the invoice's currency.
fn payment(
    pending: &PendingView<'_>,
    invoice: Subject,
    input: &PaymentInput,
    gross: i64,
    day: NaiveDate,
) -> Result<(Payload, String)> {
    let sheet = read_invoice(pending, &invoice)?;
    let us = pending.workspace.party();
    let no_amount = || ErrorCode::BillingNoPrices.with("value", &sheet.number);
    let balance = sheet.balance.as_ref().ok_or_else(no_amount)?;
    let currency = balance.currency.clone();
    let write_off = input.write_off == Some(true);
    if gross < 0 {
        if invoice.owner() != Some(us) {
            return Err(ErrorCode::BillingAmount.at("amount"));
        }
        // A refund does not reopen a settled invoice, so only what a credit note left over is refunded.
        let is_settled = sheet.standing == InvoiceStatus::Settled;
        let most = if is_settled { -balance.open } else { balance.paid };
        require_at_most(-gross, most, ErrorCode::BillingRefundTooMuch, &currency)?;
        return Ok((annotation(pending.workspace, &invoice)?, currency));
    }
    let is_buyer = sheet.buyer == PartyRef::Party(us);
    // Only the payee can close an invoice without money: by a write-off, or because nothing is open.
    let closes_without_money = !is_buyer && (write_off || balance.open == 0);
    if gross == 0 && !closes_without_money {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    // A buyer cannot report again what awaits the seller's confirmation.
    let most = balance.open - if is_buyer { balance.reported } else { 0 };
    require_at_most(gross, most, ErrorCode::BillingPaymentTooMuch, &currency)?;
    if is_buyer {
        let at = days::start_of(day)?;
        return Ok((Payload::InvoicePaid(Paid { invoice, at }), currency));
    }
    let report = input.confirms.as_deref().map(|id| {
        let unknown = |_| ErrorCode::UnknownRecord.at("confirms").with("value", id);
        id.parse::<Hash>().map_err(unknown)
    });
    let whole = write_off || gross == balance.open;
    let confirmed = PaymentConfirmed {
        invoice,
        payment: report.transpose()?,
        whole,
        at: confirmation_time(&sheet.payments, day, gross, whole)?,
    };
    Ok((Payload::PaymentConfirmed(confirmed), currency))
}

/// The record that pays back money which is allocated to no invoice or order, and its currency.
fn refund_from_account(
    pending: &PendingView<'_>,
    customer: &Subject,
    input: &PaymentInput,
    gross: i64,
) -> Result<(Parts, String)> {
    let holder = MoneyHolder::read(pending, customer)?;
    let no_currency = || ErrorCode::SalesCurrency.at("currency").with("value", "");
    let currency = input.currency.clone().ok_or_else(no_currency)?;
    if gross >= 0 {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    require_at_most(
        -gross,
        holder.free_in(&currency),
        ErrorCode::BillingRefundTooMuch,
        &currency,
    )?;
    Ok((vec![(annotation(pending.workspace, customer)?, gross)], currency))
}

/// Checks a payment's amount, day, charges and reference, and returns its bank details.
pub(crate) fn checked_transfer(workspace: &Workspace, input: &PaymentInput) -> Result<BankTransfer> {
    let day = day_or_today(workspace, input.day.as_deref())?;
    if day > days::today(workspace) {
        return Err(ErrorCode::BillingFutureDay.at("day").with("value", day));
    }
    if !(-MAX_BILLED..=MAX_BILLED).contains(&input.amount) {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    let charges = check_amount(input.charges, "charges")?.unwrap_or_default();
    Ok(BankTransfer {
        day: day.to_string(),
        // Taking a payment back takes its charges back too.
        charges: if input.amount < 0 { -charges } else { charges },
        reference: check_text(input.reference.as_deref().unwrap_or_default(), 0, 140, "reference")?,
        ..BankTransfer::default()
    })
}

/// The records of a deposit on an order, or a payment or refund of an invoice.
pub fn payment_changes(workspace: &Workspace, input: &PaymentInput) -> Result<Vec<Change>> {
    let about = parse_subject(&input.about)?;
    let transfer = checked_transfer(workspace, input)?;
    let day = days::parse_day(&transfer.day, "day")?;
    let pending = workspace.pending();
    let gross = input.amount + transfer.charges;
    let (parts, currency) = if about.is_a(SubjectType::Order) {
        deposit(&pending, &about, gross, day)?
    } else if matches!(about.subject_type(), SubjectType::Partner | SubjectType::Party) {
        refund_from_account(&pending, &about, input, gross)?
    } else {
        let (payload, currency) = payment(&pending, about, input, gross, day)?;
        (vec![(payload, gross)], currency)
    };
    let mut changes = Vec::new();
    // The first records carry the bank charges, each at most its own part.
    let mut charges_left = transfer.charges;
    for (payload, part) in parts {
        let charges = charges_left.min(part.abs());
        charges_left -= charges;
        let mut fields = amount_field(part - charges, &currency);
        let transfer = BankTransfer {
            charges,
            ..transfer.clone()
        };
        fields.insert(TRANSFER_FIELD.to_owned(), json!(transfer));
        changes.push((payload, fields));
    }
    Ok(changes)
}
