//! Stateful validation of orders, from enquiry to goods receipt.

use crate::logistics::records::ShipmentPlanned;
use crate::marketplace::records::{
    Accepted, Change, ChangeAnswered, ChangeOffered, Confirmed, OrderEntered, Ordered, PartContent, Quoted, Received,
    ReceivedLine,
};
use crate::marketplace::state::{MAX_LINE_BYTES, OrderStage, OrderState, change_hash, line_bytes, stored_terms};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, require};
use crate::shared::goods::{PartyRef, Quantity, Unit};
use crate::shared::order_parts::Closing;
use crate::shared::order_terms::{Line, MAX_BUYER_SHIPMENTS, seller_shipment_limit, short_mark};
use crate::shared::record_body::own_subject;
use crate::shared::rules::rule;
use crate::shared::state_parts::{StoredPlace, is_party};
use crate::{Payload, RuleSet, State};
use ledger::{Party, Subject, Time};

/// The stages in which goods can be received and returned; goods in transit still arrive after a cancellation.
pub(super) const FULFILMENT_STAGES: &[OrderStage] = &[OrderStage::Agreed, OrderStage::Cancelled];

pub(super) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::Enquired(record) => check_lines(&record.lines, record.parts.as_deref(), "lines", ctx),
        Payload::Quoted(record) => check_quoted(meta, record, ctx),
        Payload::QuotationIssued(record) => {
            check_quotation(meta, &record.buyer, record.until, ctx)?;
            check_lines(&record.lines, record.parts.as_deref(), "lines", ctx)
        }
        Payload::OrderPart(part) | Payload::ContractPart(part) => match &part.content {
            PartContent::Lines(lines) => check_units(lines, part.first_line(), "lines", ctx),
            _ => Ok(()),
        },
        Payload::Ordered(record) => check_ordered(meta, record, ctx),
        Payload::OrderAccepted(record) => check_accepted(meta, record, ctx),
        Payload::OrderDeclined(record) => check_declined(meta, &record.order, ctx),
        Payload::OrderEntered(record) => check_entered(meta, record, ctx),
        Payload::OrderConfirmed(record) => check_confirmed(meta, record, ctx),
        Payload::ChangeOffered(record) => check_change_offered(meta, record, ctx),
        Payload::ChangeAnswered(record) => check_change_answered(meta, record, ctx),
        Payload::ShipmentPlanned(record) => check_shipment_planned(meta, record, ctx),
        Payload::GoodsReceived(record) => check_received(meta, record, ctx),
        _ => Ok(()),
    }
}

/// Looks up the state of the order that a record refers to.
pub(super) fn order_state<'a>(subject: &Subject, field: &str, ctx: &Context<'a>) -> Result<&'a OrderState> {
    match ctx.require_state(subject, field)? {
        State::Order(order) => Ok(order),
        _ => Err(Violation::subject_type(field)),
    }
}

fn is_participant(party: &Party, order: &OrderState) -> bool {
    is_party(&order.buyer, party) || is_party(&order.seller, party)
}

/// Whether a party may act for one side of an order: it is that side, or it is the other side and that one has no key.
pub(super) fn acts_for(party: &Party, side: &PartyRef, order: &OrderState) -> bool {
    is_party(side, party) || (matches!(side, PartyRef::Partner(_)) && is_participant(party, order))
}

pub(super) fn require_seller(meta: &RecordMeta<'_>, order: &OrderState) -> Result<()> {
    let sells = acts_for(meta.party, &order.seller, order);
    require(sells, "marketplace.not-seller", "order")
}

pub(super) fn require_buyer(meta: &RecordMeta<'_>, order: &OrderState) -> Result<()> {
    let buys = acts_for(meta.party, &order.buyer, order);
    require(buys, "marketplace.not-buyer", "order")
}

fn require_participant(meta: &RecordMeta<'_>, order: &OrderState, field: &str) -> Result<()> {
    require(is_participant(meta.party, order), "marketplace.stranger", field)
}

pub(super) fn require_stage(order: &OrderState, stages: &[OrderStage]) -> Result<()> {
    if stages.contains(&order.stage) && !order.void {
        return Ok(());
    }
    let stage = serde_json::to_value(order.stage).unwrap_or_default();
    Err(Violation::new("marketplace.stage", "order").with("stage", stage.as_str().unwrap_or_default()))
}

/// The index of a product's line; `amount` must be in the ordered unit.
pub(super) fn line_index(order: &OrderState, product: &Subject, amount: &Quantity, field: &str) -> Result<usize> {
    let index = order.line_index(product);
    let index = index.ok_or_else(|| Violation::new("marketplace.not-ordered", field))?;
    let same = order.lines[index].quantity.unit == amount.unit;
    require(same, "marketplace.unit-differs", field).map(|()| index)
}

/// Checks the units of lines and that they fit in the state. The lines of a large document were checked in its parts.
fn check_lines(lines: &[Line], closing: Option<&Closing>, field: &str, ctx: &Context<'_>) -> Result<()> {
    if closing.is_some() {
        return Ok(());
    }
    check_units(lines, 0, field, ctx)?;
    require(line_bytes(lines) <= MAX_LINE_BYTES, "marketplace.order-full", field)
}

/// Checks that quantities use the product's unit, or both are units of mass. `first` is the position of the first line.
fn check_units(lines: &[Line], first: usize, field: &str, ctx: &Context<'_>) -> Result<()> {
    for (i, line) in (first..).zip(lines) {
        let field = format!("{field}.{i}.quantity");
        let unit = line.quantity.unit;
        let facts = ctx.require_state(&line.product, &field)?.product();
        let same = |of: Unit| of == unit || (of.grams().is_some() && unit.grams().is_some());
        let same = facts.is_some_and(|facts| same(facts.unit));
        require(same, "marketplace.unit-differs", &field)?;
    }
    Ok(())
}

fn check_quoted(meta: &RecordMeta<'_>, record: &Quoted, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_seller(meta, order)?;
    // A seller may answer an order with a counter-quotation.
    require_stage(order, &[OrderStage::Enquired, OrderStage::Quoted, OrderStage::Ordered])?;
    check_quotation(meta, &order.buyer, record.until, ctx)?;
    check_lines(&record.lines, record.parts.as_deref(), "lines", ctx)
}

fn check_quotation(meta: &RecordMeta<'_>, buyer: &PartyRef, until: Time, ctx: &Context<'_>) -> Result<()> {
    // The seller may have entered a partner's order on it while both waited in the outbox.
    let may_have_expired = ctx.alliance.rules >= RuleSet::Three && matches!(buyer, PartyRef::Partner(_));
    require(may_have_expired || until > ctx.time, "marketplace.offer-over", "until")?;
    let named = meta.commitment("prices").is_some();
    require(named, "marketplace.prices", "prices")
}

fn check_ordered(meta: &RecordMeta<'_>, record: &Ordered, ctx: &Context<'_>) -> Result<()> {
    let unexpired = record.until.is_none_or(|until| until > ctx.time);
    require(unexpired, "marketplace.offer-over", "until")?;
    let Some(quotation) = record.quotation else {
        return check_lines(&record.lines, record.parts.as_deref(), "lines", ctx);
    };
    let order = order_state(&record.subject(meta.party)?, "number", ctx)?;
    let is_ours = record.order.is_none() || is_party(&order.buyer, meta.party);
    require(is_ours, "marketplace.not-buyer", "order")?;
    require_stage(order, &[OrderStage::Quoted])?;
    require(order.offer == Some(quotation), "marketplace.offer-gone", "quotation")?;
    require_unexpired(order, "quotation", ctx)?;
    let as_quoted = [
        (is_party(&order.seller, &record.seller), "seller"),
        (order.lines == record.lines, "lines"),
        (order.delivery == stored_terms(&record.delivery), "delivery"),
        (order.periods == record.periods, "periods"),
        (meta.commitment("prices").is_none(), "prices"),
    ];
    let mut members = as_quoted.into_iter();
    members.try_for_each(|(same, field)| require(same, "marketplace.as-quoted", field))
}

/// Requires that the offer has no expiry or has not expired.
fn require_unexpired(order: &OrderState, field: &str, ctx: &Context<'_>) -> Result<()> {
    let open = order.until.is_none_or(|until| ctx.time <= until);
    require(open, "marketplace.offer-over", field)
}

fn check_accepted(meta: &RecordMeta<'_>, record: &Accepted, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_seller(meta, order)?;
    require_stage(order, &[OrderStage::Ordered])?;
    require(order.offer == Some(record.offer), "marketplace.offer-gone", "offer")?;
    require_unexpired(order, "offer", ctx)?;
    require(order.prices == record.prices, "marketplace.prices", "prices")
}

fn check_declined(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(subject, "order", ctx)?;
    require_participant(meta, order, "order")?;
    if order.stage != OrderStage::Agreed {
        return require_stage(order, &[OrderStage::Enquired, OrderStage::Quoted, OrderStage::Ordered]);
    }
    require(order.is_long_undelivered(ctx.time), "marketplace.bound", "order")?;
    // Otherwise a buyer could keep the goods and cancel by never counting them. A buyer that received nothing counts 0.
    let mut arrived = order.shipments.iter().filter(|tracked| tracked.has_arrived());
    let counted = !is_party(&order.buyer, meta.party) || arrived.all(|tracked| tracked.counted.is_some());
    require(counted, "marketplace.uncounted", "order")
}

fn check_entered(meta: &RecordMeta<'_>, record: &OrderEntered, ctx: &Context<'_>) -> Result<()> {
    let author = PartyRef::Party(*meta.party);
    let other = match (record.buyer == author, record.seller == author) {
        (true, _) => &record.seller,
        (_, true) => &record.buyer,
        _ => return Err(Violation::new("marketplace.entered-for", "buyer")),
    };
    require(
        matches!(other, PartyRef::Partner(_)),
        "marketplace.entered-for",
        "seller",
    )?;
    if record.quotation.is_some() {
        // It may have expired: the seller enters the order, and so still stands by it.
        let order = order_state(&own_subject("order", meta.party, &record.number)?, "number", ctx)?;
        require_stage(order, &[OrderStage::Quoted])?;
        require(order.offer == record.quotation, "marketplace.offer-gone", "quotation")?;
        require(order.buyer == record.buyer, "marketplace.as-quoted", "buyer")?;
        require(order.seller == record.seller, "marketplace.as-quoted", "seller")?;
    }
    check_lines(&record.lines, record.parts.as_deref(), "lines", ctx)
}

fn check_confirmed(meta: &RecordMeta<'_>, record: &Confirmed, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    let open = order.awaiting.iter().find(|open| open.record == record.record);
    let is_author = open.is_some_and(|open| ctx.is_same_party(meta.party, &open.who));
    require(is_author, "marketplace.confirm-unknown", "record")?;
    // A third party's partner entry may resolve to the party that entered the order.
    require(!is_participant(meta.party, order), "marketplace.same-sides", "partner")
}

/// A change cannot remove received goods, and lines cannot change while a return is open.
fn require_received_goods_retained(order: &OrderState, change: &Change, field: &str) -> Result<()> {
    let allowed = match change {
        Change::Lines(lines) => {
            let mut received_amount = order
                .lines
                .iter()
                .zip(&order.received)
                .filter(|(_, received_amount)| **received_amount > 0);
            let allowed = |line: &Line| {
                let mut lines = lines.iter();
                lines.any(|next| next.product == line.product && next.quantity.unit == line.quantity.unit)
            };
            order.open_returns().next().is_none() && received_amount.all(|(line, _)| allowed(line))
        }
        Change::Cancel {} => order.nothing_received(),
        _ => true,
    };
    require(allowed, "marketplace.came-already", field)
}

/// Rejects changes that add obligations for a past deadline, which would make the seller late retroactively and its
/// guarantor liable.
fn require_feasible_deadline(order: &OrderState, change: &Change, field: &str, ctx: &Context<'_>) -> Result<()> {
    let agreed = &order.delivery;
    let increases = |line: &Line| {
        order.line_index(&line.product).is_none_or(|index| {
            let ordered = &order.lines[index].quantity;
            let known = ordered.millionths().unwrap_or_default().max(order.received[index]);
            line.quantity.millionths_in(ordered.unit) > known
        })
    };
    let allowed = match change {
        // Such an order has no contract and counts in no credit file.
        _ if ctx.alliance.rules >= RuleSet::Three && order.has_keyless_side() => true,
        Change::Lines(lines) => ctx.time <= agreed.by || !lines.iter().any(increases),
        Change::Delivery(next) => {
            // Switching from collection to delivery also lengthens the route.
            let now_delivered = agreed.incoterm.is_collected_by_buyer() && !next.incoterm.is_collected_by_buyer();
            let further = now_delivered || !agreed.place.is_same(&StoredPlace::from_place(&next.place));
            ctx.time <= next.by || (agreed.by <= next.by && !further)
        }
        _ => true,
    };
    require(allowed, "marketplace.day-passed", field)
}

/// Requires that the order is at a stage, and between sides, to which the change applies.
fn require_changeable(meta: &RecordMeta<'_>, order: &OrderState, change: &Change) -> Result<()> {
    let is_keyless = order.has_keyless_side();
    match change {
        Change::Reopen {} => {
            let can_resume = match order.stage {
                // A contract ends with its order.
                OrderStage::Cancelled => !order.void && order.contract.is_none(),
                OrderStage::Declined => is_keyless,
                _ => order.closed,
            };
            return require(can_resume, "marketplace.reopen", "order");
        }
        Change::Partner(partner) => {
            require(
                is_keyless && partner.owner() == Some(*meta.party),
                "marketplace.entered-for",
                "change",
            )?;
        }
        Change::Close {} => {
            require(
                !order.closed && (is_keyless || !order.nothing_received()),
                "marketplace.close",
                "order",
            )?;
        }
        _ => {}
    }
    require_stage(order, &[OrderStage::Agreed])
}

fn check_change_offered(meta: &RecordMeta<'_>, record: &ChangeOffered, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_participant(meta, order, "order")?;
    require_changeable(meta, order, &record.change)?;
    if let Change::Lines(lines) = &record.change {
        check_lines(lines, record.parts.as_deref(), "change.lines", ctx)?;
        let priced = order.prices.is_none() || meta.commitment("prices").is_some();
        require(priced, "marketplace.prices", "prices")?;
    }
    require_received_goods_retained(order, &record.change, "change")?;
    require_feasible_deadline(order, &record.change, "change", ctx)
}

fn check_change_answered(meta: &RecordMeta<'_>, record: &ChangeAnswered, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_participant(meta, order, "order")?;
    match (&record.agreed, &order.change) {
        (Some(agreed), _) => require_changeable(meta, order, agreed)?,
        (None, Some(open)) if open.change == change_hash(&Change::Reopen {}) => {}
        (None, _) => require_stage(order, &[OrderStage::Agreed])?,
    }
    let open = order.change.as_ref().filter(|open| open.record == record.offer);
    let open = open.ok_or_else(|| Violation::new("marketplace.offer-gone", "offer"))?;
    let Some(agreed) = &record.agreed else { return Ok(()) };
    require(open.change == change_hash(agreed), "marketplace.offer-gone", "agreed")?;
    let other = if is_party(&order.buyer, &open.by) {
        &order.seller
    } else {
        &order.buyer
    };
    require(acts_for(meta.party, other, order), "marketplace.change-own", "agreed")?;
    require_received_goods_retained(order, agreed, "agreed")?;
    require_feasible_deadline(order, agreed, "agreed", ctx)
}

/// Only the two sides may link a shipment to an order; otherwise a third party could report its goods as arrived.
fn check_shipment_planned(meta: &RecordMeta<'_>, record: &ShipmentPlanned, ctx: &Context<'_>) -> Result<()> {
    for (i, subject) in record.orders.iter().flatten().enumerate() {
        let field = format!("orders.{i}");
        let order = order_state(subject, &field, ctx)?;
        require_participant(meta, order, &field)?;
        require_stage(order, FULFILMENT_STAGES)?;
        let limit = seller_shipment_limit(ctx.alliance.rules);
        let slots = if acts_for(meta.party, &order.seller, order) {
            limit
        } else {
            MAX_BUYER_SHIPMENTS
        };
        let shipments = order.shipments.iter();
        let buys = is_party(&order.buyer, meta.party);
        let own_shipments = shipments.filter(|tracked| order.is_planned_by_buyer(&tracked.shipment) == buys);
        let free = own_shipments.count() < slots && order.shipments.len() < limit + MAX_BUYER_SHIPMENTS;
        if !free && record.consignee != order.seller {
            return Err(Violation::new("marketplace.shipments-full", field).with("most", limit));
        }
        // A packed list could not tell two shipments with the same mark apart.
        let shipment = own_subject("shipment", meta.party, &record.number)?;
        let mark = short_mark(&shipment);
        if ctx.alliance.rules >= RuleSet::Two && order.shipments.iter().any(|known| known.shipment.mark() == mark) {
            return Err(Violation::new("shared.already-exists", "number").with("subject", shipment));
        }
    }
    Ok(())
}

fn check_received(meta: &RecordMeta<'_>, record: &Received, ctx: &Context<'_>) -> Result<()> {
    let order = order_state(&record.order, "order", ctx)?;
    require_buyer(meta, order)?;
    require_stage(order, FULFILMENT_STAGES)?;
    let facts = ctx.require_state(&record.shipment, "shipment")?.shipment();
    let tracked = order.countable_shipment(&record.shipment, facts, meta.party);
    let tracked = tracked.ok_or_else(|| Violation::new("marketplace.not-delivered", "shipment"))?;
    let is_recount = record.instead.is_some();
    require(
        tracked.counted.is_some() == is_recount,
        "marketplace.counted",
        "shipment",
    )?;
    for (i, line) in record.lines.iter().enumerate() {
        line_index(order, &line.product, &line.received, &format!("lines.{i}.received"))?;
    }
    for (i, line) in record.instead.iter().flatten().enumerate() {
        let field = format!("instead.{i}.received");
        let index = line_index(order, &line.product, &line.received, &field)?;
        let known = (order.received[index], order.rejected[index]);
        require(received_and_rejected(line) == known, "marketplace.counted", &field)?;
        let now = &record.lines[i];
        if received_and_rejected(now).0 < order.returned[index] {
            return Err(Violation::new("marketplace.return-left", field).with("left", &now.received));
        }
    }
    Ok(())
}

fn received_and_rejected(line: &ReceivedLine) -> (i64, i64) {
    let rejected = line.rejected.as_ref().and_then(Quantity::millionths);
    (
        line.received.millionths().unwrap_or_default(),
        rejected.unwrap_or_default(),
    )
}

/// The catalogue of order rules.
pub(super) const RULES: &[Rule] = &[
    rule!(
        "marketplace.same-sides",
        "A trade has two sides.",
        "UN/CEFACT Buy-Ship-Pay, buyer and seller"
    ),
    rule!(
        "marketplace.line-twice",
        "One line per product, so that received and ordered quantities can be compared.",
        "UN/CEFACT Cross Industry Order, line item"
    ),
    rule!(
        "marketplace.shares",
        "Either all lines have a share of the value, totalling the whole, or none has.",
        "protocol section 19"
    ),
    rule!(
        "marketplace.rejected",
        "The rejected quantity cannot exceed the received quantity.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
    rule!(
        "marketplace.order-full",
        "Without parts an order lists up to 20 products, within 16 KiB including its later records.",
        "protocol section 7"
    ),
    rule!(
        "marketplace.unit-differs",
        "An order uses the product's unit; receipts and returns use the order's unit.",
        "UN/ECE Recommendation 20"
    ),
    rule!(
        "marketplace.not-seller",
        "Only the seller can quote, accept, invoice and take goods back.",
        "buyer and seller without a platform"
    ),
    rule!(
        "marketplace.not-buyer",
        "Only the buyer records receipts and returns goods.",
        "buyer and seller without a platform"
    ),
    rule!(
        "marketplace.stranger",
        "Only the two sides of an order may act on it and ship its goods.",
        "buyer and seller without a platform"
    ),
    rule!(
        "marketplace.stage",
        "An enquiry is quoted, a quotation ordered, an order accepted; changing a binding order needs both sides.",
        "UN/CEFACT Buy-Ship-Pay, ordering"
    ),
    rule!(
        "marketplace.bound",
        "The order is binding. One side alone can cancel it only if nothing has arrived 30 days after the deadline.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 49 and 64"
    ),
    rule!(
        "marketplace.uncounted",
        "Before cancelling for non-delivery, the buyer must count the shipments reported as arrived.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 38 and 49"
    ),
    rule!(
        "marketplace.offer-gone",
        "Only the newest offer can be answered, and only once.",
        "protocol section 3, `seen`"
    ),
    rule!(
        "marketplace.offer-over",
        "A quotation or order can be accepted only until it expires.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 18"
    ),
    rule!(
        "marketplace.as-quoted",
        "An order on a quotation takes its terms unchanged; other terms need a separate order.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 19"
    ),
    rule!(
        "marketplace.prices",
        "A quotation or change of lines commits to prices and an acceptance repeats the commitment, so both sides sign the same prices.",
        "protocol sections 11 and 19"
    ),
    rule!(
        "marketplace.entered-for",
        "One side can enter an order only for a partner without a key; a party with a key signs for itself.",
        "docs/papers.md; protocol section 3"
    ),
    rule!(
        "marketplace.confirm-unknown",
        "Only an unconfirmed order can be confirmed, by the party it was entered for.",
        "docs/papers.md"
    ),
    rule!(
        "marketplace.change-own",
        "The other side agrees to a change; either may end it.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 29"
    ),
    rule!(
        "marketplace.came-already",
        "Received goods are returned, not removed by a change; lines cannot change while a return is open.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 82"
    ),
    rule!(
        "marketplace.close",
        "An order is closed once; between two keys only after a goods receipt, since it is otherwise cancelled.",
        "protocol section 43"
    ),
    rule!(
        "marketplace.reopen",
        "Only a closed order, a cancelled one without a contract, or a quotation to a partner is reopened.",
        "protocol section 43"
    ),
    rule!(
        "marketplace.void-order",
        "An entered order is void only while it has no quotation, confirmation, shipment or goods.",
        "protocol section 43"
    ),
    rule!(
        "marketplace.void-return",
        "The steps of a return are taken back newest first, and never change the tally of a large order.",
        "protocol section 43"
    ),
    rule!(
        "marketplace.day-passed",
        "More goods, another place or an earlier date need a future deadline, or the seller would be late at once.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 29 and 33; Civil Code of China (in force 1 January 2021), Article 695"
    ),
    rule!(
        "marketplace.shipments-full",
        "An order tracks up to 100 shipments by its seller (ten under rule set 1) and two by its buyer.",
        "protocol section 7"
    ),
    rule!(
        "marketplace.not-delivered",
        "A goods receipt needs a shipment of this order that has arrived.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 38"
    ),
    rule!(
        "marketplace.void-receipt",
        "A goods receipt stands while a recount, a return or the contract of a large order rests on it.",
        "protocol section 43"
    ),
    rule!(
        "marketplace.counted",
        "A shipment has one goods receipt. A correction states the previous and the actual quantities.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
    rule!(
        "marketplace.not-ordered",
        "Only ordered products can be received and returned.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
];
