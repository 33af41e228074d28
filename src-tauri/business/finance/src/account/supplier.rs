//! The parts of a payment to a supplier, which are lines of `trade::payables`.

use super::money;
use super::parts::Part;
use super::types::{Allocation, CashReceiptDraft};
use base::convert::parse_subject;
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::Subject;
use std::collections::BTreeSet;
use trade::accounts::supplier_payment::{self, PaymentPlan, payment_line};
use trade::billing::query::firm::firm_of;
use trade::billing::types::{PayableItem, PaymentLine};
use trade::payables;
use trade::payables::types::{Payable, PayableSource, SupplierLineKind};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;

/// Lines read per query.
const PAGE_SIZE: u32 = 500;

/// The parts of a recorded payment. One that names no document is money on account.
pub(super) fn parts_of(workspace: &Workspace, payment: &str) -> Result<Vec<Part>> {
    let mut parts = Vec::new();
    for placed in supplier_payment::parts(workspace, payment)? {
        let line = payment_line(&placed.line);
        let part = Part {
            subject: placed.item,
            customer: firm_of(&placed.supplier)?,
            currency: placed.line.currency,
            waives: line.transfer.discount.unwrap_or_default(),
            line,
            shortfall: 0,
            confirms: None,
        };
        parts.push(if placed.number.is_empty() {
            part.on_account()
        } else {
            part
        });
    }
    Ok(parts)
}

/// The money that has left our bank for a supplier from this day on, with its currencies.
pub(super) fn paid_since(
    workspace: &Workspace,
    supplier: &Subject,
    first: NaiveDate,
) -> Result<Vec<(String, PaymentLine)>> {
    let first = first.to_string();
    let mut paid = Vec::new();
    let mut offset = 0;
    loop {
        let (page, total) = payables::lines(workspace, Some(supplier), offset, PAGE_SIZE)?;
        for line in page.iter().map(|placed| &placed.line) {
            // The lines come newest first, so all further ones are too old.
            if line.transfer.day < first {
                return Ok(paid);
            }
            if line.kind == SupplierLineKind::Payment && line.amount > 0 && line.transfer.is_new_money() {
                paid.push((line.currency.clone(), payment_line(line)));
            }
        }
        offset += PAGE_SIZE;
        if offset >= total {
            return Ok(paid);
        }
    }
}

/// The open invoices of a purchase, by due date.
pub(super) fn open_invoices(workspace: &Workspace, purchase: &str) -> Result<Vec<PayableItem>> {
    let book = payables::book(workspace, &parse_subject(purchase)?)?.unwrap_or_default();
    let mut items = Vec::from_iter(book.invoices.iter().map(Payable::payable_item));
    items.retain(|item| item.open > 0);
    items.order_by(|one, other| one.due.cmp(&other.due));
    Ok(items)
}

/// The purchases and members' invoices that are paid, whose warnings the form shows.
pub(super) fn documents_of(workspace: &Workspace, allocations: &[Allocation]) -> Result<Vec<String>> {
    let mut documents = BTreeSet::new();
    for Allocation { item, .. } in allocations {
        let Some(invoice) = payables::item(workspace, &item.subject)?.invoice else {
            documents.insert(item.subject.clone());
            continue;
        };
        documents.extend((invoice.source == PayableSource::Ledger).then_some(invoice.subject));
        documents.extend(invoice.shares.into_iter().map(|share| share.order.to_string()));
    }
    Ok(documents.into_iter().collect())
}

/// The unpaid rest of an invoice that we deduct as a discount. A payment above the open amount includes money that the
/// supplier has already booked, so it is compared with the most that the invoice can take.
fn discount_of(
    Allocation {
        item, input, amount, ..
    }: &Allocation,
) -> Option<i64> {
    let owed = if *amount > item.open { item.most } else { item.open };
    (input.write_off == Some(true) && item.due.is_some() && owed > *amount).then_some(owed - amount)
}

/// Adds the parts of a draft that has no problems. The first part that pays money carries the whole bank fee.
pub(super) fn add_parts(plan: &mut PaymentPlan, draft: &CashReceiptDraft) -> Result<()> {
    let mut fee = draft.fee;
    for part in draft.parts(&plan.id)? {
        let mut transfer = part.line.transfer;
        if part.line.amount > 0 {
            transfer.fee = fee.take();
        }
        let allocation = draft
            .allocations
            .iter()
            .find(|allocation| allocation.item.subject == part.subject);
        transfer.discount = allocation.and_then(discount_of);
        if let Some((allocation, discount)) = allocation.zip(transfer.discount) {
            let effect = effect_message(
                "consequence.supplier-discount",
                [("amount", money(discount, &part.currency))],
            );
            plan.correction
                .explain(effect.with_value("number", &allocation.item.number));
        }
        plan.add(&part.subject, &part.currency, part.line.amount, transfer)?;
    }
    Ok(())
}
