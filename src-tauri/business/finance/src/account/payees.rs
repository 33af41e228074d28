//! Keeps a payment to one payee: the supplier, or the lender to whom it has pledged an invoice.

use super::types::{Allocation, CashReceiptDraft};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::read_invoice;
use trade::billing::types::PayableItem;
use workspace::query::pending::PendingView;

/// The lender to whom an item is pledged. Only a member's invoice can be pledged, and the first line of its id is the
/// invoice's subject.
fn lender_of(pending: &PendingView<'_>, item: &PayableItem) -> Result<Option<String>> {
    match item
        .subject
        .lines()
        .next()
        .filter(|holder| holder.is_a(SubjectType::Invoice))
    {
        Some(invoice) => Ok(read_invoice(pending, &parse_subject(invoice)?)?.lender),
        None => Ok(None),
    }
}

/// Keeps only the proposed items that have the same payee as `about`. Without `about`, the payee is the supplier.
pub(super) fn narrow(
    pending: &PendingView<'_>,
    about: Option<&PayableItem>,
    draft: &mut CashReceiptDraft,
) -> Result<()> {
    let payee = about.map_or(Ok(None), |item| lender_of(pending, item))?;
    for allocation in std::mem::take(&mut draft.allocations) {
        if lender_of(pending, &allocation.item)? == payee {
            draft.allocations.push(allocation);
        }
    }
    Ok(())
}

/// Names the pledged invoices that a draft pays, and refuses it if any of its money is with another payee. A rest on
/// account and moved money are both with the supplier, not with the lender.
pub(super) fn check(pending: &PendingView<'_>, draft: &mut CashReceiptDraft) -> Result<()> {
    let mut payees = BTreeSet::new();
    let mut numbers = Vec::new();
    for Allocation { item, .. } in draft.allocations.iter().filter(|allocation| allocation.amount > 0) {
        let lender = lender_of(pending, item)?;
        if lender.is_some() {
            numbers.push(item.number.clone());
        }
        payees.insert(lender);
    }
    if numbers.is_empty() {
        return Ok(());
    }
    let numbers = numbers.join(", ");
    if payees.len() > 1 || draft.rest > 0 || draft.source.is_some() {
        draft
            .problems
            .push(ErrorCode::AccountTwoPayees.with("numbers", &numbers));
    }
    draft.pledged = Some(numbers);
    Ok(())
}
