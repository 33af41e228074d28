//! Reviews changes to the money on a supplier's account. A payment is corrected by its id and not by a void, because
//! the supplier may have confirmed its record. One payment has a line on each *item* that it pays: a supplier's
//! invoice, a purchase (as a deposit) or the supplier's account.

use super::earlier_years;
use crate::billing::payment;
use crate::billing::query::firm::firm_of;
use crate::billing::query::invoice::TRANSFER_FIELD;
use crate::billing::query::payable::MoneyHolder;
use crate::billing::types::{BankTransfer, PaymentInput, PaymentLine};
use crate::payables;
use crate::payables::types::{PlacedLine, SupplierLine, SupplierLineKind};
use base::error::{ErrorCode, Result};
use formats::currencies::money_text;
use ledger::Subject;
use print::values;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::money::Money;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, Review, SigningEffect};

/// A supplier's line in the form of a customer's payment. `record` holds the id of the payment, and a waiver becomes
/// a discount without money.
pub fn payment_line(line: &SupplierLine) -> PaymentLine {
    let mut payment = PaymentLine {
        record: line.payment().to_owned(),
        amount: line.amount,
        transfer: line.transfer.clone(),
        confirmed: true,
    };
    if line.kind == SupplierLineKind::Waiver {
        payment.transfer.discount = Some(line.amount);
        payment.amount = 0;
    }
    payment
}

/// A supplier, a purchase or a supplier's invoice, with the money that we have paid on it.
pub fn read_holder(workspace: &Workspace, id: &str) -> Result<MoneyHolder> {
    let found = payables::item(workspace, id)?;
    let item = found.payable_item();
    let mut holder = MoneyHolder {
        customer: firm_of(&found.supplier)?,
        awaited: item.as_ref().map_or(0, |item| item.open),
        item,
        free: [].into(),
        lines: Vec::new(),
        invoices: Vec::new(),
        is_incomplete: found.invoice.as_ref().is_some_and(|invoice| invoice.is_incomplete),
    };
    let invoice = found.invoice.iter().map(|invoice| (&invoice.currency, &invoice.lines));
    let advances = found.advances.iter().map(|advance| (&advance.currency, &advance.lines));
    for (currency, lines) in invoice.chain(advances) {
        holder.free.insert(currency.clone(), found.free_in(currency));
        for line in lines.iter().filter(|line| line.kind == SupplierLineKind::Payment) {
            holder.lines.push((line.currency.clone(), payment_line(line)));
        }
    }
    Ok(holder)
}

/// The lines of a payment, refund or reallocation; at least one.
pub fn parts(workspace: &Workspace, payment: &str) -> Result<Vec<PlacedLine>> {
    let mut parts = payables::parts_of(workspace, payment.trim())?;
    parts.retain(|part| part.line.kind != SupplierLineKind::CreditNote);
    if parts.is_empty() {
        return Err(ErrorCode::AccountNoPayment.into());
    }
    Ok(parts)
}

/// The steps that record one payment, replace it or take it back.
pub struct PaymentPlan {
    pub correction: Plan,
    /// The id of the payment, which a replacement keeps.
    pub id: String,
    is_correction: bool,
    /// The items whose money changes, each with the currency.
    changed: BTreeSet<(String, String)>,
}

impl PaymentPlan {
    /// Begins by taking back the payment that is corrected.
    pub fn begin(workspace: &Workspace, corrects: Option<&Correcting>) -> Result<Self> {
        payables::current(workspace)?;
        let replaced = corrects
            .map(|corrects| parts(workspace, &corrects.record))
            .transpose()?;
        let mut plan = Self {
            correction: Plan::with_reason(workspace, corrects.and_then(|corrects| corrects.reason.as_deref()))?,
            id: payables::new_id()?,
            is_correction: corrects.is_some(),
            changed: BTreeSet::new(),
        };
        for part in replaced.unwrap_or_default() {
            payables::remove_line(&mut plan.correction, &part)?;
            part.line.payment().clone_into(&mut plan.id);
            plan.changed.insert((part.item, part.line.currency));
        }
        Ok(plan)
    }

    /// Adds a part of the payment; nothing if it has neither money nor a discount.
    pub fn add(&mut self, item: &str, currency: &str, amount: i64, transfer: BankTransfer) -> Result<()> {
        let mut line = SupplierLine {
            currency: currency.to_owned(),
            amount,
            transfer,
            ..SupplierLine::default()
        };
        line.transfer.receipt = Some(self.id.clone());
        if line.gross() == 0 {
            let Some(discount) = line.transfer.discount.take() else {
                return Ok(());
            };
            line.kind = SupplierLineKind::Waiver;
            line.amount = discount;
        }
        self.correction
            .add(payables::add_line(self.correction.after(), item, line)?)?;
        self.changed.insert((item.to_owned(), currency.to_owned()));
        Ok(())
    }

    pub fn review(mut self) -> Result<Review> {
        if self.correction.added.is_empty() {
            return Err(ErrorCode::BillingAmount.at("amount"));
        }
        for (item, currency) in &self.changed {
            // Only a correction takes money back, so only it can leave a later refund without cover.
            if self.is_correction {
                require_covered(self.correction.after(), item, currency)?;
            }
            if let Some(found) = find_item(self.correction.after(), item)? {
                self.correction
                    .explain(outcome(self.correction.after(), &found, currency)?);
            }
        }
        // With a void among the steps, the review says this by itself.
        if self.is_correction && self.correction.voided.is_empty() {
            for effect in earlier_years::effects(&self.correction)? {
                self.correction.explain(effect);
            }
        }
        self.correction.review()
    }
}

/// A payment is one movement at the bank, so the void of one of its records takes all its parts along.
pub fn take_along(correction: &mut Plan, original: &Step) -> Result<()> {
    // Only the record that the user has chosen takes the others along, and not if a replacement follows.
    if correction.target != Some(original.record.id()) || correction.is_replaced {
        return Ok(());
    }
    let payment = if matches!(original.payload, Payload::InvoicePaid(_)) {
        let transfer = original.private.get(TRANSFER_FIELD);
        transfer
            .and_then(|transfer| transfer["receipt"].as_str())
            .map(str::to_owned)
    } else {
        payables::payment_in(&original.private)
    };
    let Some(payment) = payment else { return Ok(()) };
    for part in payables::parts_of(correction.after(), &payment)? {
        payables::remove_line(correction, &part)?;
        require_covered(correction.after(), &part.item, &part.line.currency)?;
    }
    Ok(())
}

/// `None` for an invoice that is gone. A cancelled invoice exists only as long as it has payments.
fn find_item(workspace: &Workspace, item: &str) -> Result<Option<payables::Item>> {
    match payables::item(workspace, item) {
        Err(error) if error.code == ErrorCode::SupplierInvoiceGone => Ok(None),
        found => found.map(Some),
    }
}

/// The money that an item has received, less what was refunded or moved away. Negative if more has left than came.
fn cover(workspace: &Workspace, item: &str, currency: &str) -> Result<i64> {
    let Some(found) = find_item(workspace, item)? else {
        return Ok(0);
    };
    Ok(match &found.invoice {
        // A negative total is a credit in our favour, which can be refunded although nothing was paid.
        Some(invoice) => invoice.paid + invoice.deposit - invoice.total.min(0),
        None => {
            let advances = found.advances.iter().filter(|advance| advance.currency == currency);
            advances.map(|advance| advance.paid).sum()
        }
    })
}

/// Refuses to take away money that has been refunded or moved since.
fn require_covered(workspace: &Workspace, item: &str, currency: &str) -> Result<()> {
    let left = cover(workspace, item, currency)?;
    if left < 0 && left < cover(&workspace.without_plan(), item, currency)? {
        return Err(ErrorCode::AccountSpent.with("value", money_text(-left, currency)));
    }
    Ok(())
}

/// Says what is left of an item after the planned steps.
fn outcome(workspace: &Workspace, found: &payables::Item, currency: &str) -> Result<SigningEffect> {
    let number = found.payable_item().map(|item| item.number);
    let (code, amount) = match found.invoice.as_ref().map(|invoice| invoice.open) {
        Some(0) => ("consequence.account-settled", 0),
        Some(open @ 1..) => ("consequence.supplier-open", open),
        Some(open) => ("consequence.supplier-overpaid", -open),
        // No invoice: a purchase has a number, and the supplier's account has none.
        None if number.is_some() => ("consequence.account-deposit", found.free_in(currency)),
        None => ("consequence.supplier-held", found.free_in(currency)),
    };
    let amount = values::money(&Money {
        amount,
        currency: currency.to_owned(),
    });
    let party = names::display_name(workspace, &firm_of(&found.supplier)?)?;
    let effect = effect_message(code, [("amount", amount), ("party", party)]);
    Ok(effect.with_value("number", number.unwrap_or_default()))
}

/// The invoices that a refund from the supplier's account may also draw on: those that the corrected refund drew on,
/// and those in our favour. Empty if the refund is about a single purchase or invoice.
fn credited_invoices(workspace: &Workspace, about: &str, corrects: Option<&Correcting>) -> Result<Vec<String>> {
    // Only the id of an invoice contains a line break.
    let is_invoice = |item: &str| item.contains('\n');
    let subject = about.parse::<Subject>().ok().filter(|_| !is_invoice(about));
    let Some(supplier) = subject.filter(|subject| firm_of(subject).is_ok()) else {
        return Ok(Vec::new());
    };
    let mut items = Vec::new();
    if let Some(corrects) = corrects {
        let mut replaced = parts(workspace, &corrects.record)?;
        replaced.retain(|part| part.supplier == supplier && is_invoice(&part.item));
        items.extend(replaced.into_iter().map(|part| part.item));
    }
    for credit in payables::credits(workspace, &supplier)? {
        if !items.contains(&credit.subject) {
            items.push(credit.subject);
        }
    }
    Ok(items)
}

/// Reviews money that a supplier has paid back: of a deposit, of an invoice, or from its account and then of the
/// invoices in our favour.
pub(crate) fn review_refund(
    workspace: &Workspace,
    input: &PaymentInput,
    corrects: Option<&Correcting>,
) -> Result<Review> {
    let mut transfer = payment::checked_transfer(workspace, input)?;
    if input.amount >= 0 {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    let credited = credited_invoices(workspace, &input.about, corrects)?;
    let mut plan = PaymentPlan::begin(workspace, corrects)?;
    let found = payables::item(plan.correction.after(), &input.about)?;
    let usual = found.payable_item().map(|item| item.currency);
    let no_currency = || ErrorCode::SalesCurrency.at("currency").with("value", "");
    let currency = input.currency.clone().or(usual).ok_or_else(no_currency)?;
    // A refund may come before its credit note, so all that was paid on an invoice can be refunded. So can what only
    // the supplier has booked as refunded, which is deducted already but still to be recorded by us.
    let invoice = found.invoice.as_ref().filter(|invoice| invoice.currency == currency);
    let most = invoice.map_or(0, |invoice| invoice.paid).max(found.free_in(&currency)) + found.unrecorded_refunds;
    let mut sources = vec![(input.about.clone(), most)];
    for item in credited {
        let free = find_item(plan.correction.after(), &item)?.map_or(0, |credit| credit.free_in(&currency));
        sources.push((item, free));
    }
    let mut left = -input.amount - transfer.charges;
    let refundable: i64 = sources.iter().map(|(_, free)| free).sum();
    payment::require_at_most(left, refundable, ErrorCode::BillingRefundTooMuch, &currency)?;
    for (item, free) in sources {
        let share = left.min(free);
        if share > 0 {
            plan.add(&item, &currency, -share - transfer.charges, transfer.clone())?;
            // The first part carries all bank charges.
            transfer.charges = 0;
            left -= share;
        }
    }
    let amount = values::money(&Money {
        amount: -input.amount,
        currency,
    });
    plan.correction
        .explain(effect_message("consequence.receipt-arrived", [("amount", amount)]));
    plan.review()
}
