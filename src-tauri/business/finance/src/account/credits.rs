//! Deducts a supplier's credits from the invoices that a payment pays. That is a reallocation of its own, so it stays
//! when the payment is corrected. A *credit* is a credit note or an overpaid invoice. With a credit of 20, a transfer
//! of 80 pays an invoice of 100.

use super::proposal::{exact_match, mentions};
use super::types::{CashReceiptDraft, CashReceiptInput, SupplierCredit};
use base::error::{ErrorCode, Result};
use trade::accounts::supplier_payment::PaymentPlan;
use trade::billing::types::{BankTransfer, PayableItem};
use trade::payables;

/// Marks the credits to deduct. Unless the user has chosen credits or allocations, these are the credits that the
/// bank reference names, or all in the currency if the amount matches open invoices only after deducting them.
pub(super) fn choose(
    credits: Vec<PayableItem>,
    input: &CashReceiptInput,
    draft: &CashReceiptDraft,
    items: &[PayableItem],
) -> Result<Vec<SupplierCredit>> {
    let mut entered = input.credits.iter().flatten();
    if let Some(gone) = entered.find(|id| credits.iter().all(|credit| credit.subject != **id)) {
        // The last line of an item's id is its number.
        let number = gone.lines().next_back().unwrap_or_default();
        return Err(ErrorCode::AccountItem.at("credits").with("value", number));
    }
    let is_comparable = |item: &&PayableItem| item.currency == draft.currency && item.open > 0;
    let open = Vec::from_iter(items.iter().filter(is_comparable));
    let all: i64 = credits.iter().filter(is_comparable).map(|credit| credit.open).sum();
    let fits = |sum: i64| exact_match(&open, sum).is_some();
    let amount = input.amount.filter(|amount| *amount > 0 && all > 0);
    let is_net = amount.is_some_and(|amount| !fits(amount) && fits(amount + all));
    let offered = credits.into_iter().map(|item| SupplierCredit {
        is_chosen: match &input.credits {
            Some(entered) => entered.contains(&item.subject),
            None if input.allocations.is_some() => false,
            None => mentions(&draft.reference, &item.number) || (is_net && item.currency == draft.currency),
        },
        item,
        uses: Vec::new(),
    });
    Ok(offered.collect())
}

impl CashReceiptDraft {
    /// The chosen credits in the currency of the money.
    pub(super) fn chosen_credit(&self) -> i64 {
        let chosen = self
            .credits
            .iter()
            .filter(|credit| credit.is_chosen && credit.item.currency == self.currency);
        chosen.map(|credit| credit.item.open).sum()
    }

    /// Takes the chosen credits off what is open of the allocations, and returns how much that is.
    pub(super) fn deduct_credits(&mut self) -> i64 {
        let mut deducted = 0;
        for credit in self.credits.iter_mut().filter(|credit| credit.is_chosen) {
            let mut left = credit.item.open;
            for allocation in &mut self.allocations {
                let item = &mut allocation.item;
                let amount = left.min(item.open - allocation.input.amount.unwrap_or_default());
                if amount > 0 && item.currency == credit.item.currency {
                    item.open -= amount;
                    item.most -= amount;
                    left -= amount;
                    deducted += amount;
                    credit.uses.push((item.subject.clone(), amount));
                }
            }
        }
        deducted
    }
}

/// Moves each deducted credit to the invoices that it pays, under an id of its own. The plan's id is restored for the
/// payment that follows.
pub(super) fn add_moves(plan: &mut PaymentPlan, draft: &CashReceiptDraft) -> Result<()> {
    let payment = plan.id.clone();
    for SupplierCredit { item, uses, .. } in &draft.credits {
        plan.id = payables::new_id()?;
        let transfer = BankTransfer {
            day: draft.day.clone(),
            reference: item.number.clone(),
            moved: Some(true),
            ..BankTransfer::default()
        };
        for (paid, amount) in uses {
            plan.add(paid, &item.currency, *amount, transfer.clone())?;
            plan.add(&item.subject, &item.currency, -amount, transfer.clone())?;
        }
    }
    plan.id = payment;
    Ok(())
}
