//! Stateful validation of invoices, payments and returns.

use super::order::{
    FULFILMENT_STAGES, acts_for, line_index, order_state, require_buyer, require_seller, require_stage,
};
use crate::marketplace::records::{
    InvoiceAnswered, Invoiced, PaymentConfirmed, PaymentPeriod, RefundAnswered, ReturnAnswered, ReturnAsked,
    ReturnClosed,
};
use crate::marketplace::state::{InvoiceState, MAX_RETURNS, OpenReturn, OrderState, ReturnStage, payment_limit};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::goods::{PartyRef, Quantity};
use crate::shared::money::Bps;
use crate::shared::rules::rule;
use crate::shared::state_parts::is_party;
use crate::{Payload, RuleSet, State};
use ledger::{Hash, Subject};

/// Total lines across the open returns of an order without parts: twice its maximum.
pub(super) const MAX_RETURN_LINES: usize = 40;

pub(super) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::Invoiced(record) => check_invoiced(meta, record, ctx),
        Payload::InvoiceAnswered(record) => check_invoice_answered(meta, record, ctx),
        Payload::InvoicePaid(record) => check_paid(meta, &record.invoice, ctx),
        Payload::PaymentConfirmed(record) => check_payment_confirmed(meta, record, ctx),
        Payload::Credited(record) => check_credited(meta, &record.invoice, ctx),
        Payload::ReturnAsked(record) => check_return_requested(meta, record, ctx),
        Payload::ReturnAnswered(record) => check_return_answered(meta, record, ctx),
        Payload::ReturnClosed(record) => check_return_closed(meta, record, ctx),
        Payload::RefundAnswered(record) => check_refund_answered(meta, record, ctx),
        _ => Ok(()),
    }
}

fn check_invoiced(meta: &RecordMeta<'_>, record: &Invoiced, ctx: &Context<'_>) -> Result<()> {
    if record.order.is_none() {
        require(meta.commitment("amount").is_some(), "marketplace.amount", "amount")?;
        let is_customer = record.buyer.as_ref().is_some_and(|buyer| match buyer {
            PartyRef::Party(party) => party != meta.party,
            PartyRef::Partner(partner) => owned_by(partner, meta.party),
        });
        require(is_customer, "marketplace.invoice-orders", "buyer")?;
    }
    record
        .orders()
        .try_for_each(|order| check_invoiced_order(meta, record, order, ctx))
}

/// An invoice keeps the terms of each of its orders.
fn check_invoiced_order(meta: &RecordMeta<'_>, record: &Invoiced, order: &Subject, ctx: &Context<'_>) -> Result<()> {
    let is_further = record.order.as_ref() != Some(order);
    let order = order_state(order, "order", ctx)?;
    // The seller must sign with its own key: the author owns the invoice, so the debtor cannot issue it.
    require(is_party(&order.seller, meta.party), "marketplace.not-seller", "order")?;
    require_stage(order, FULFILMENT_STAGES)?;
    let named = meta.commitment("amount").is_some();
    require(named, "marketplace.amount", "amount")?;
    // Which of its partners are one firm is the seller's own word, as in a merge.
    let is_ours = |who: &PartyRef| matches!(who, PartyRef::Partner(partner) if owned_by(partner, meta.party));
    let buyer = record
        .payer()
        .is_some_and(|payer| payer == order.buyer || (is_further && is_ours(&payer) && is_ours(&order.buyer)));
    require(buyer, "marketplace.invoiced-to", "buyer")?;
    let days = order.periods.map_or(0, |periods| periods.payment);
    let stated = record.payment_period.filter(|period| period.days >= days);
    let earliest = stated.unwrap_or(PaymentPeriod { start: ctx.time, days }).end();
    require(record.due >= earliest, "marketplace.due", "due").map_err(|violation| violation.with("earliest", earliest))
}

/// Looks up an invoice and requires that it is not void.
pub(super) fn standing_invoice<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a InvoiceState> {
    let State::Invoice(invoice) = ctx.require_state(subject, "invoice")? else {
        return Err(Violation::subject_type("invoice"));
    };
    require(!invoice.void, "marketplace.invoice-void", "invoice").map(|()| invoice.as_ref())
}

/// Looks up an invoice and requires that it is not settled.
fn unsettled_invoice<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a InvoiceState> {
    let invoice = standing_invoice(subject, ctx)?;
    require(!invoice.settled, "marketplace.settled", "invoice").map(|()| invoice)
}

/// Like [`unsettled_invoice`], and requires the payer's own key, because lenders rely on its acknowledgement.
fn invoice_owed_by_author<'a>(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'a>) -> Result<&'a InvoiceState> {
    let invoice = unsettled_invoice(subject, ctx)?;
    require(is_party(&invoice.payer, meta.party), "marketplace.not-payer", "invoice").map(|()| invoice)
}

fn check_invoice_answered(meta: &RecordMeta<'_>, record: &InvoiceAnswered, ctx: &Context<'_>) -> Result<()> {
    let invoice = unsettled_invoice(&record.invoice, ctx)?;
    // Reading any other partner would give that one a stake in the invoice.
    let payer = record
        .partner
        .clone()
        .map_or(PartyRef::Party(*meta.party), PartyRef::Partner);
    if let Some(partner) = &record.partner {
        ctx.require_state(partner, "partner")?;
        require(
            !owned_by(&record.invoice, meta.party),
            "marketplace.not-payer",
            "invoice",
        )?;
    }
    require(
        invoice.payer == payer && ctx.is_same_party(meta.party, &payer),
        "marketplace.not-payer",
        "invoice",
    )?;
    require(invoice.owed != Some(true), "marketplace.owed", "invoice")?;
    require(invoice.amount == record.amount, "marketplace.amount", "amount")
}

fn check_paid(meta: &RecordMeta<'_>, invoice: &Subject, ctx: &Context<'_>) -> Result<()> {
    let invoice = invoice_owed_by_author(meta, invoice, ctx)?;
    let rules = ctx.alliance.rules;
    let fits = rules == RuleSet::One || invoice.paid.len() < payment_limit(rules);
    require(fits, "marketplace.payments-full", "invoice")
}

fn check_payment_confirmed(meta: &RecordMeta<'_>, record: &PaymentConfirmed, ctx: &Context<'_>) -> Result<()> {
    let invoice = unsettled_invoice(&record.invoice, ctx)?;
    let payee = match &invoice.pledged {
        Some(pledge) => pledge.lender == *meta.party,
        None => owned_by(&record.invoice, meta.party),
    };
    require(payee, "marketplace.not-payee", "invoice")?;
    let drawn = invoice.pledged.as_ref().is_none_or(|pledge| pledge.drawn);
    require(drawn, "marketplace.not-drawn", "invoice")?;
    let known = record.payment.is_none_or(|payment| invoice.paid.contains(&payment));
    require(known, "marketplace.payment-unknown", "payment")
}

/// A settled invoice can be credited too; the seller then owes the amount.
fn check_credited(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'_>) -> Result<()> {
    let invoice = standing_invoice(subject, ctx)?;
    require(owned_by(subject, meta.party), "marketplace.not-seller", "invoice")?;
    let is_free = invoice.pledged.is_none() || invoice.settled;
    require(is_free, "marketplace.credit-pledged", "invoice")?;
    require(meta.commitment("amount").is_some(), "marketplace.amount", "amount")
}

fn check_return_requested(meta: &RecordMeta<'_>, record: &ReturnAsked, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_buyer(meta, order)?;
    require_stage(order, FULFILMENT_STAGES)?;
    for (i, line) in record.lines.iter().enumerate() {
        let field = format!("lines.{i}.quantity");
        let index = line_index(order, &line.product, &line.quantity, &field)?;
        let left = order.received[index] - order.returned[index];
        if line.quantity.millionths().is_none_or(|amount| amount > left) {
            let left = Quantity::from_millionths(left, line.quantity.unit);
            return Err(Violation::new("marketplace.return-left", field).with("left", left));
        }
    }
    let lines: usize = order.open_returns().map(|open| open.lines.len()).sum();
    // Rule set 1 evicts a refunded return, so the buyer can no longer dispute that refund.
    let taken = match ctx.alliance.rules {
        RuleSet::One => order.open_returns().count(),
        _ => order.returns.len(),
    };
    let fits = taken < MAX_RETURNS && (record.parts.is_some() || lines + record.lines.len() <= MAX_RETURN_LINES);
    require(fits, "marketplace.returns-full", "order")
}

fn find_open_return<'a>(order: &'a OrderState, request: &Hash) -> Result<&'a OpenReturn> {
    let open = order.open_returns().find(|open| open.record == *request);
    open.ok_or_else(|| Violation::new("marketplace.return-gone", "request"))
}

fn check_return_answered(meta: &RecordMeta<'_>, record: &ReturnAnswered, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    let open = find_open_return(order, &record.request)?;
    if !record.agreed && acts_for(meta.party, &order.buyer, order) {
        return Ok(());
    }
    require_seller(meta, order)?;
    require(open.stage == ReturnStage::Asked, "marketplace.return-agreed", "request")
}

fn check_return_closed(meta: &RecordMeta<'_>, record: &ReturnClosed, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_seller(meta, order)?;
    let open = find_open_return(order, &record.request)?;
    if let Some(shipment) = &record.shipment {
        let facts = ctx.require_state(shipment, "shipment")?.shipment();
        // A buyer with a key must plan the return shipment itself; otherwise the seller could fake the return.
        let sent = match &order.buyer {
            PartyRef::Party(buyer) => owned_by(shipment, buyer),
            PartyRef::Partner(_) => true,
        };
        let back = facts.filter(|_| sent).is_some_and(|facts| {
            let for_this_order = *facts.consignee == order.seller && facts.subscribers.contains(&record.order);
            for_this_order && facts.delivered && !facts.refunded
        });
        require(back, "marketplace.not-back", "shipment")?;
    }
    // Otherwise a withdrawal could be declined by refunding nothing.
    let fair = open.stage == ReturnStage::Asked || record.refund == Bps::WHOLE || record.shipment.is_some();
    require(fair, "marketplace.refund", "refund")
}

/// Only the buyer confirms a refund; otherwise the seller could clear its debt unilaterally.
fn check_refund_answered(meta: &RecordMeta<'_>, record: &RefundAnswered, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_buyer(meta, order)?;
    let mut refunded = order.returns.iter().filter(|known| known.stage.is_refunded());
    let known = refunded.any(|known| known.record == record.request);
    require(known, "marketplace.not-refunded", "request")
}

/// The catalogue of rules for invoices, payments and returns.
pub(super) const RULES: &[Rule] = &[
    rule!(
        "marketplace.amount",
        "An invoice commits to an amount and its answer repeats the commitment, so both sides sign the same amount.",
        "protocol sections 11 and 19"
    ),
    rule!(
        "marketplace.invoiced-to",
        "An invoice is addressed to the order's buyer.",
        "UN/CEFACT Cross Industry Invoice, buyer"
    ),
    rule!(
        "marketplace.invoice-orders",
        "An invoice names distinct orders, or else a customer of its author. An opening invoice has no order.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.invoice-no-order",
        "No trade on the ledger stands behind an invoice without an order, so it secures no loan.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.invoice-void",
        "A void invoice takes no further records.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.invoice-pledged",
        "A pledged invoice and its acknowledgement secure a loan, and cannot be taken back.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.due",
        "The due date allows the order's payment period, from the invoice's date if it states one, or else from the witnessed time.",
        "Directive 2011/7/EU, Article 3"
    ),
    rule!(
        "marketplace.settled",
        "The invoice is settled and takes no further records.",
        "UN/CEFACT Buy-Ship-Pay, payment"
    ),
    rule!(
        "marketplace.not-payer",
        "Only the payer acknowledges an invoice or reports a payment.",
        "lenders rely on the buyer's own word"
    ),
    rule!(
        "marketplace.owed",
        "Acknowledging an invoice is irrevocable, because lenders rely on it.",
        "docs/papers.md; UN Convention on the Assignment of Receivables in International Trade (New York, 2001), Article 19"
    ),
    rule!(
        "marketplace.not-payee",
        "Only the payee confirms a payment: the seller, or the lender to whom the invoice is pledged.",
        "docs/papers.md; UN Convention on the Assignment of Receivables in International Trade (New York, 2001), Article 17"
    ),
    rule!(
        "marketplace.not-drawn",
        "The seller must confirm the advance, or the pledge must end, first. Otherwise a lender that has not paid could waive the invoice, or a seller keep its advance.",
        "docs/papers.md; Civil Code of China (in force 1 January 2021), Article 761"
    ),
    rule!(
        "marketplace.credit-pledged",
        "The seller cannot reduce a claim that it has pledged to a lender.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.payment-relied-on",
        "A payment is taken back only after the record that confirms it or closes its invoice.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.payment-financed",
        "A payment stays once the financing of its invoice has been closed on it.",
        "protocol section 32"
    ),
    rule!(
        "marketplace.payment-unknown",
        "Only a payment that the buyer has reported can be confirmed, and only once.",
        "UN/CEFACT Buy-Ship-Pay, payment"
    ),
    rule!(
        "marketplace.payments-full",
        "An invoice keeps 100 reported payments until the payee confirms them.",
        "protocol section 22"
    ),
    rule!(
        "marketplace.return-left",
        "Returns cannot exceed the received quantity that remains.",
        "returns"
    ),
    rule!(
        "marketplace.returns-full",
        "At most eight returns are open; on an order without parts they have 40 lines in all.",
        "protocol section 7"
    ),
    rule!(
        "marketplace.return-gone",
        "This return was declined, withdrawn or refunded.",
        "returns"
    ),
    rule!(
        "marketplace.return-agreed",
        "An agreed return or a timely withdrawal needs no answer and cannot be declined.",
        "Directive 2011/83/EU, Articles 9 and 11a"
    ),
    rule!(
        "marketplace.not-back",
        "Goods count as returned once the buyer's shipment that names the order is delivered to the seller. It closes one return.",
        "returns"
    ),
    rule!(
        "marketplace.refund",
        "A return is refunded in full, unless the goods are back and have lost value.",
        "Directive 2011/83/EU, Articles 13 and 14"
    ),
    rule!(
        "marketplace.not-refunded",
        "Only a refund that the seller has reported can be answered, until its receipt is confirmed.",
        "returns"
    ),
];
