//! The three-way match: compares a supplier's invoices, whichever way they came, with what was ordered and received.
//!
//! Typed and filed invoices name no delivery, so all invoices of a purchase are compared together.

use super::billable::{Billable, Cost, Quantities, agreed_prices};
use super::purchase::{Purchase, is_purchase};
use super::types::InvoiceMatch;
use crate::billing::query::book::{OrderBook, signed_parts};
use crate::billing::query::read_invoice;
use crate::orders::opening::OpeningQuantities;
use crate::payables;
use crate::payables::settlement::{InvoicedBefore, share_of};
use crate::payables::types::{Payable, PayableSource};
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::products::articles::our_product;
use ledger::Subject;
use print::values;
use std::collections::BTreeSet;
use systems::shared::money::Money;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

/// The most products that are named to explain a difference.
const MAX_PRODUCTS: usize = 20;

fn invoices_of(workspace: &Workspace, subject: &Subject) -> Result<Vec<Payable>> {
    // The read model must not see the planned records of a file.
    let book = payables::book_in(&workspace.pending(), subject)?;
    let mut invoices = book.unwrap_or_default().invoices;
    invoices.retain(|invoice| !invoice.is_cancelled);
    Ok(invoices)
}

/// A purchase and all that share an undivided invoice with it, with their invoices. A supplier's file does not divide
/// an invoice among its purchases, so those are compared together.
fn with_joint_purchases(workspace: &Workspace, order: &Subject) -> Result<(BTreeSet<Subject>, Vec<Payable>)> {
    let mut orders = BTreeSet::new();
    let mut invoices = Vec::<Payable>::new();
    let mut waiting = vec![order.clone()];
    while let Some(next) = waiting.pop() {
        if !orders.insert(next.clone()) {
            continue;
        }
        for invoice in invoices_of(workspace, &next)? {
            for share in invoice.shares.iter().filter(|share| share.amount.is_none()) {
                waiting.push(share.order.clone());
            }
            if invoices.iter().all(|known| known.id != invoice.id) {
                invoices.push(invoice);
            }
        }
    }
    Ok((orders, invoices))
}

/// What an invoice bills of these purchases, less its credit notes. A member's documents state the amount of each
/// purchase, and a file that of each purchase's credit notes; whatever is left undivided is shared out.
fn net_share(workspace: &Workspace, invoice: &Payable, orders: &BTreeSet<Subject>) -> Result<i64> {
    let mut undivided = invoice.total.saturating_sub(invoice.credited);
    let mut own = 0_i64;
    if invoice.source == PayableSource::Ledger && invoice.shares.len() > 1 {
        let sheet = read_invoice(&workspace.pending(), &parse_subject(&invoice.subject)?)?;
        for share in &invoice.shares {
            let net: i64 = signed_parts(&sheet, &share.order)
                .map(|(sign, part)| sign * part.total())
                .sum();
            undivided -= net;
            if orders.contains(&share.order) {
                own += net;
            }
        }
    } else {
        let shares = invoice.shares.iter().filter(|share| orders.contains(&share.order));
        let credits = Vec::from_iter(shares.filter_map(|share| share.credit));
        undivided += credits.iter().map(|credit| credit.on_invoice).max().unwrap_or(0);
        own -= credits.iter().map(|credit| credit.on_purchase).sum::<i64>();
    }
    Ok(own + share_of(invoice, orders, undivided))
}

/// The goods that the invoices bill of a purchase; none unless all of them have lines.
fn billed_goods(workspace: &Workspace, purchase: &Purchase, invoices: &[Payable]) -> Result<Option<Quantities>> {
    let pending = workspace.pending();
    let mut goods = Quantities::new();
    for invoice in invoices {
        if invoice.source != PayableSource::Ledger {
            return Ok(None);
        }
        let sheet = read_invoice(&pending, &parse_subject(&invoice.subject)?)?;
        let parts = Vec::from_iter(signed_parts(&sheet, &purchase.subject));
        if sheet.billed.is_none() || parts.is_empty() {
            return Ok(None);
        }
        for (sign, part) in parts {
            for line in &part.calculation.lines {
                let ours = our_product(&pending, &line.product)?;
                let Some(article) = purchase.article(&line.product).or_else(|| purchase.article(&ours)) else {
                    return Ok(None);
                };
                let sum = goods.entry(article.product.clone()).or_default();
                *sum = sum.saturating_add(line.quantity.millionths_in(article.unit).saturating_mul(sign));
            }
        }
    }
    Ok(Some(goods).filter(|goods| !goods.is_empty()))
}

/// The VAT that members' invoices add to the prices of a purchase, less that of their credit notes.
fn added_vat(workspace: &Workspace, order: &Subject, invoices: &[Payable], currency: &str) -> Result<i64> {
    let mut vat = 0_i64;
    for invoice in invoices {
        if invoice.source != PayableSource::Ledger || invoice.is_incomplete || invoice.currency != currency {
            continue;
        }
        let sheet = read_invoice(&workspace.pending(), &parse_subject(&invoice.subject)?)?;
        for (sign, part) in signed_parts(&sheet, order).filter(|(_, part)| !part.calculation.vat_included) {
            for group in part.calculation.taxes.iter().chain(&part.adjustment_taxes) {
                vat = vat.saturating_add(group.tax.saturating_mul(sign));
            }
        }
    }
    Ok(vat)
}

/// What was invoiced before a purchase was imported and is in none of its `invoices`.
fn invoiced_elsewhere(workspace: &Workspace, purchase: &Purchase, invoices: &[Payable]) -> Result<i64> {
    if OpeningQuantities::of(workspace, &purchase.view)?.lines.is_empty() {
        return Ok(0);
    }
    let pending = workspace.pending();
    let before = InvoicedBefore::of(&pending, &OrderBook::read(&pending, &purchase.subject)?, invoices)?;
    Ok(before.total - before.entered)
}

/// Adds the differences if more is `invoiced` than was ordered or received. Billing goods that are still to come is no
/// difference, and is noted as `awaited`. `tolerance` covers the rounding of each invoice.
fn judge(found: &mut InvoiceMatch, billable: &Billable, invoiced: i64, tolerance: i64) {
    let equals = |amount: i64| invoiced.saturating_sub(amount).saturating_abs() <= tolerance;
    let exceeds = |amount: i64| invoiced > amount && !equals(amount);
    // A supplier may bill the fees in proportion or all at once.
    let fits = |cost: Cost| equals(cost.in_proportion) || equals(cost.with_all_fees);
    let money = |amount: i64| {
        values::money(&Money {
            amount,
            currency: found.currency.clone(),
        })
    };
    let excess = |code: &str, value: i64| {
        let amounts = [
            ("amount", money(invoiced.saturating_sub(value))),
            ("value", money(value)),
        ];
        effect_message(code, amounts).with_value("number", &found.number)
    };
    let accepted = billable.accepted.in_proportion;
    let expected = billable.expected.in_proportion;
    let ordered = billable.ordered.with_all_fees;
    let is_ahead = exceeds(accepted) && !fits(billable.accepted);
    // Goods on their way explain the invoice if it matches them, or stays below them while nothing came short.
    let is_under_way = fits(billable.expected) || (invoiced < expected && billable.shortages.is_empty());
    let products = if billable.shortages.is_empty() {
        &billable.backlog
    } else {
        &billable.shortages
    };
    let mut differences = Vec::new();
    // Once a receipt can name the products at fault, the comparison with it says more than that with the order.
    if exceeds(ordered) && (!billable.has_receipt || products.is_empty()) {
        differences.push(excess("consequence.match-above-order", ordered));
    } else if is_ahead && billable.has_receipt && !is_under_way {
        differences.push(if exceeds(expected) && expected > accepted {
            excess("consequence.match-above-shipped", expected)
        } else {
            excess("consequence.match-above-received", accepted)
        });
        differences.extend(products.iter().take(MAX_PRODUCTS).cloned());
    }
    if is_ahead && differences.is_empty() {
        found.awaited = invoiced.saturating_sub(accepted);
    }
    found.differences.extend(differences);
}

/// Compares the invoices of a purchase, with one that is being `entered` in place of the invoice `replaces`. None if it
/// is no purchase of ours, or we do not read its prices.
pub fn compare(
    workspace: &Workspace,
    order: &Subject,
    entered: Option<Money>,
    replaces: Option<&str>,
) -> Result<Option<InvoiceMatch>> {
    if !is_purchase(workspace, order)? {
        return Ok(None);
    }
    let (orders, mut invoices) = with_joint_purchases(workspace, order)?;
    if let Some(total) = entered {
        let position = invoices
            .iter()
            .position(|invoice| Some(invoice.id.as_str()) == replaces);
        let replaced = position.map(|position| invoices.remove(position));
        invoices.push(Payable {
            total: total.amount.max(0),
            currency: total.currency,
            // The credit notes of a corrected invoice still apply.
            credited: replaced.map_or(0, |replaced| replaced.credited),
            ..Payable::default()
        });
    }
    let mut found = InvoiceMatch {
        number: Vec::from_iter(orders.iter().map(number_of)).join(", "),
        ..InvoiceMatch::default()
    };
    let mut billable = Billable::default();
    let mut unstated_vat = 0_i64;
    for subject in &orders {
        let purchase = Purchase::load(workspace, subject)?;
        let Some(prices) = agreed_prices(workspace, &purchase)? else {
            return Ok(None);
        };
        let billed = billed_goods(workspace, &purchase, &invoices)?;
        billable.add_purchase(workspace, &purchase, &prices, billed.as_ref())?;
        // VAT that an invoice adds to net prices is no overcharge.
        let is_agreed_without_vat = prices.total == prices.net;
        if is_agreed_without_vat {
            unstated_vat = unstated_vat.saturating_add(added_vat(workspace, subject, &invoices, &prices.currency)?);
        }
        let before_import = invoiced_elsewhere(workspace, &purchase, &invoices)?;
        found.invoiced = found.invoiced.saturating_add(before_import);
        found.currency = prices.currency;
    }
    let mut tolerance = 0;
    for invoice in &invoices {
        if invoice.is_incomplete || invoice.currency != found.currency {
            found.is_partial = true;
            continue;
        }
        found.invoiced = found.invoiced.saturating_add(net_share(workspace, invoice, &orders)?);
        tolerance += 1;
    }
    found.accepted = billable.accepted.in_proportion;
    let compared = found.invoiced.saturating_sub(unstated_vat);
    judge(&mut found, &billable, compared, tolerance);
    Ok(Some(found))
}

/// The differences on a purchase, for a review or a report.
pub fn warnings(workspace: &Workspace, order: &Subject) -> Result<Vec<SigningEffect>> {
    let found = if_on_this_device(compare(workspace, order, None, None))?.flatten();
    Ok(found.map(|found| found.differences).unwrap_or_default())
}

/// The differences on the purchases of a member's invoice.
pub(super) fn invoice_warnings(workspace: &Workspace, invoice: &Subject) -> Result<Vec<SigningEffect>> {
    let mut invoices = if_on_this_device(invoices_of(workspace, invoice))?.unwrap_or_default();
    invoices.retain(|payable| payable.subject == invoice.as_str());
    let mut found = Vec::new();
    for share in invoices.iter().flat_map(|payable| &payable.shares) {
        found.extend(warnings(workspace, &share.order)?);
    }
    Ok(found)
}
