//! Calculates what an invoice bills of each of its orders.
//!
//! The invoice that completes an order takes what is left of its fees and deposit, so part invoices add up to it
//! exactly. A *reduction* is a lump sum off the invoice, stored as a negative `adjustment`. `former` is what the
//! invoice that a correction replaces billed of the order.

use super::Request;
use super::basis::Basis;
use super::edits::{Edited, charged};
use super::taxation::RateChange;
use crate::billing::check_amount;
use crate::billing::query::book::{calculations, signed_parts};
use crate::billing::set_off::query::{Penalty, penalties};
use crate::billing::types::{Billed, BilledPart, BillingDraft, BillingFee};
use crate::invoicing::lines::{EnteredLines, assign};
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::{Calculation, Discount, FeeKind, apportion};
use base::error::{ErrorCode, Result, UserError};
use formats::currencies::money_text;

/// An order with its share of what was entered for the whole invoice.
struct Share<'a> {
    basis: &'a Basis,
    lines: EnteredLines<'a>,
    /// Those lines at the order's prices.
    proposed: Calculation,
    discount: Option<Discount>,
    freight: Option<i64>,
    fees: Vec<&'a BillingFee>,
}

/// Gives each order its lines and fees, and a proportional share of an entered discount or freight.
fn divide_input<'a>(request: &Request<'a>, orders: &'a [Basis]) -> Result<Vec<Share<'a>>> {
    let input = request.input;
    let lines = match &input.lines {
        Some(entered) => assign(entered, &orders.iter().map(Basis::whole).collect::<Vec<_>>())?,
        None => orders
            .iter()
            .map(|basis| EnteredLines::of(basis.proposed_quantities()))
            .collect(),
    };
    let mut shares = Vec::new();
    for (basis, lines) in orders.iter().zip(lines) {
        let proposed = basis.as_agreed(&lines.quantities)?;
        shares.push(Share {
            basis,
            lines,
            proposed,
            discount: input.discount,
            freight: None,
            fees: Vec::new(),
        });
    }
    if let Some(Discount::Amount(amount)) = input.discount {
        check_amount(Some(amount), "discount")?;
        let weights: Vec<i64> = shares.iter().map(|share| share.proposed.subtotal).collect();
        for (share, amount) in shares.iter_mut().zip(apportion(amount, &weights)) {
            share.discount = Some(Discount::Amount(amount));
        }
    }
    if let Some(amount) = check_amount(input.freight, "freight")? {
        let weights: Vec<i64> = shares
            .iter()
            .map(|share| share.proposed.fees_of(FeeKind::Freight))
            .collect();
        for (share, amount) in shares.iter_mut().zip(apportion(amount, &weights)) {
            share.freight = Some(amount);
        }
    }
    for (index, fee) in input.fees.iter().flatten().enumerate() {
        check_amount(Some(fee.amount), &format!("fees.{index}"))?;
        // A fee's key begins with its order. A new fee has no key, and goes to the first order.
        let order = fee.key.as_deref().and_then(|key| key.split(' ').next());
        let share = shares
            .iter_mut()
            .find(|share| order.is_none_or(|order| order == share.basis.book.subject.as_str()));
        let unknown = || {
            ErrorCode::BillingLine
                .at(&format!("fees.{index}"))
                .with("value", order.unwrap_or_default())
        };
        share.ok_or_else(unknown)?.fees.push(fee);
    }
    Ok(shares)
}

impl Share<'_> {
    /// Prices the order's part: first as agreed, then with the changes of the replaced invoice, then with the input's.
    fn price(&self, request: &Request<'_>, rates: RateChange) -> Result<BilledPart> {
        let basis = self.basis;
        let input = request.input;
        let mut edited = Edited::new(&basis.agreed, &self.proposed);
        if let Some((former, quantities)) = basis.former.as_ref().zip(basis.former_quantities()) {
            edited.keep(&former.calculation, &basis.as_agreed(&quantities)?);
        }
        edited.enter_lines(&self.lines);
        if let Some(discount) = self.discount {
            edited.set_discount(discount);
        }
        if input.fees.is_some() {
            edited.enter_fees(basis.book.subject.as_str(), self.fees.iter().copied());
        }
        if input.vat.is_some() {
            edited.set_vat(input.vat.filter(|vat| vat.rate.0 > 0));
        }
        edited.change_rates(rates);
        // Asked before the freight is entered, which only moves agreed freight between invoices and changes no price.
        let repriced = edited.is_changed();
        if let Some(freight) = self.freight {
            edited.enter_freight(freight);
        }
        // An error's line index counts only this order's billed lines, and would mark the wrong line of the form.
        let calculation = edited.calculate().map_err(|error| match error.field.as_deref() {
            Some(field) if field.contains('.') => error.at("total"),
            _ => error,
        })?;
        let mut part = BilledPart {
            calculation,
            repriced,
            ..BilledPart::default()
        };
        let room = basis
            .shipments
            .iter()
            .map(|shipment| (shipment.to_string(), basis.left_in(shipment).unwrap_or_default()));
        part.fill_shipments(room.collect());
        Ok(part)
    }

    /// The proposed reduction: that of the replaced invoice, or else the penalties that no invoice has deducted yet.
    fn reduction(&self, request: &Request<'_>, part: &BilledPart) -> Result<i64> {
        let basis = self.basis;
        if let Some(former) = &basis.former {
            return Ok((-former.adjustment).clamp(0, part.calculation.total));
        }
        let met: i64 = penalties(&request.pending, &basis.book)?
            .iter()
            .map(Penalty::met_otherwise)
            .sum();
        // Negative, like the adjustments that it sums.
        let mut deducted = 0;
        for sheet in &basis.book.invoices {
            let mut parts = signed_parts(sheet, &basis.book.subject);
            let own = parts.next().map_or(0, |(_, invoiced)| invoiced.adjustment.min(0));
            // Credit notes also take back each other's reductions, which are no penalties.
            let credited: i64 = parts.map(|(_, note)| note.adjustment).sum();
            deducted += (own - credited).clamp(own, 0);
        }
        Ok((met + deducted).clamp(0, part.calculation.subtotal - part.calculation.discount))
    }

    /// The deposit to set off: that of the replaced invoice if the goods are the same; all that is left on the last
    /// invoice; otherwise a share in proportion to what is invoiced.
    fn deposit(&self, part: &BilledPart) -> i64 {
        let basis = self.basis;
        let balance = &self.basis.balance;
        let quantities = &self.lines.quantities;
        let value = if part.repriced {
            self.proposed.total
        } else {
            part.calculation.total
        };
        // At the agreed prices, whatever earlier invoices have charged.
        let covered = basis.agreed.total - (balance.total - balance.invoiced - balance.forgone.unwrap_or(0)) + value;
        match &basis.former {
            // A deposit that covered the whole invoice may have been capped by its total, so it is calculated anew.
            Some(former) if former.deposit < former.total() && former.goods() == part.goods() => former.deposit,
            _ if basis.is_last(quantities) => basis.deposit_left(),
            _ => pro_rata(balance.deposit_received, covered, basis.agreed.total) - balance.deposit_used,
        }
    }

    /// A problem for each line, fee or total that exceeds the order. `draft` already lists the preceding orders.
    fn excess(&self, billed: &Calculation, draft: &BillingDraft) -> Vec<UserError> {
        let basis = self.basis;
        let balance = &self.basis.balance;
        let mut problems = basis.excess(&self.lines.quantities, draft.lines.len());
        let mut limit = |field: &str, amount: i64, most: i64| {
            if amount > most.max(0) {
                let expected = money_text(most, &balance.currency);
                problems.push(ErrorCode::BillingExceeds.at(field).with("expected", expected));
            }
        };
        // Changed prices may rightly give another total, so it is checked only if some invoice has no lines to compare.
        if basis.book.invoices.iter().any(|sheet| sheet.billed.is_none()) {
            limit("total", billed.total, balance.total - balance.invoiced);
        }
        let fees: Vec<_> = basis
            .agreed
            .fees
            .iter()
            .zip(basis.agreed.fees_left(&calculations(&basis.earlier)))
            .collect();
        if let Some(freight) = self.freight {
            let left = fees
                .iter()
                .filter(|(fee, _)| fee.kind == FeeKind::Freight)
                .map(|(_, left)| *left);
            limit("freight", freight, left.sum());
            return problems;
        }
        for (at, (fee, left)) in fees.into_iter().enumerate() {
            // A replacement may always charge as much as its original did.
            let former = basis
                .former
                .as_ref()
                .map_or(0, |former| charged(&former.calculation, fee));
            limit(
                &format!("fees.{}", draft.fees.len() + at),
                charged(billed, fee),
                left.max(former),
            );
        }
        problems
    }
}

/// Divides an entered sum among the orders, in proportion to the `most` that each can take. The `proposed` shares stay
/// if nothing was entered, or if they add up to the sum.
fn divide(entered: Option<i64>, proposed: Vec<i64>, most: &[i64]) -> Vec<i64> {
    match entered {
        Some(sum) if sum != proposed.iter().sum::<i64>() => apportion(sum, most),
        _ => proposed,
    }
}

/// Takes off the reduction and the deposits, and returns the most deposit that can be set off.
fn deduct(request: &Request<'_>, shares: &[Share<'_>], parts: &mut [BilledPart]) -> Result<i64> {
    let reductions = shares
        .iter()
        .zip(&*parts)
        .map(|(share, part)| share.reduction(request, part));
    let totals: Vec<i64> = parts.iter().map(BilledPart::total).collect();
    let reductions = divide(
        check_amount(request.input.reduction, "reduction")?,
        reductions.collect::<Result<_>>()?,
        &totals,
    );
    let mut proposed = Vec::new();
    let mut most = Vec::new();
    for ((share, part), reduction) in shares.iter().zip(&mut *parts).zip(reductions) {
        part.adjustment = -reduction;
        let room = share.basis.deposit_left().min(part.total()).max(0);
        proposed.push(share.deposit(part).clamp(0, room));
        most.push(room);
    }
    let deposits = divide(check_amount(request.input.deposit, "deposit")?, proposed, &most);
    for (part, deposit) in parts.iter_mut().zip(deposits) {
        part.deposit = deposit;
    }
    Ok(most.iter().sum())
}

/// Fills in the draft's amounts, and returns the orders of which it bills something.
pub(super) fn bill(
    request: &Request<'_>,
    orders: Vec<Basis>,
    rates: RateChange,
    draft: &mut BillingDraft,
) -> Result<Vec<Basis>> {
    let shares = divide_input(request, &orders)?;
    let mut parts = Vec::new();
    for share in &shares {
        let part = share.price(request, rates)?;
        if request.input.exceed != Some(true) {
            let excess = share.excess(&part.calculation, draft);
            draft.problems.extend(excess);
        }
        draft.list(request.workspace, &share.basis.whole(), &part.calculation)?;
        draft.deposit_open += share.basis.balance.deposit_open;
        parts.push(part);
    }
    let most_deposit = deduct(request, &shares, &mut parts)?;
    draft.available = match orders.as_slice() {
        [only] => only.deposit_left(),
        // One order's deposit does not pay for the goods of another.
        _ => most_deposit,
    };
    // Orders of which nothing is billed are dropped. If that is all of them they stay, so that the form gets a draft.
    let has_nothing = parts.iter().all(BilledPart::is_empty);
    let billed = orders
        .into_iter()
        .zip(parts)
        .filter(|(_, part)| has_nothing || !part.is_empty() || part.deposit > 0);
    let (orders, mut parts): (Vec<Basis>, Vec<BilledPart>) = billed.unzip();
    if orders.len() > 1 {
        for (basis, part) in orders.iter().zip(&mut parts) {
            part.order = Some(basis.book.subject.to_string());
        }
    }
    draft.billed = Billed::of_parts(parts).ok_or_else(|| ErrorCode::BillingOrdersDiffer.at("orders"))?;
    Ok(orders)
}
