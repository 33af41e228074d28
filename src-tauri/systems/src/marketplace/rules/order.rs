//! From an enquiry to the goods receipt.

use crate::logistics::records::ShipmentPlanned;
use crate::marketplace::records::{
    Accepted, Change, ChangeAnswered, ChangeOffered, Confirmed, Line, OrderEntered, Ordered, Quoted, Received,
    ReceivedLine,
};
use crate::marketplace::state::{OrderStage, OrderState, fingerprint, line_bytes, terms};
use crate::shared::context::{Context, Rule, Said, Violation, demand, owned_by};
use crate::shared::goods::{Quantity, Unit, Who};
use crate::shared::rules::rule;
use crate::shared::standing::{Spot, is_party};
use crate::shared::statement::own;
use crate::{Payload, State};
use ledger::{Party, Subject};

/// Bytes that lines, what came of them and their products may take in the state; with every other member at its greatest it stays below 16 KiB.
const LINE_BYTES: usize = 7_800;
/// Shipments for one order: of the seller …
const SENT: usize = 10;
/// … and of the buyer, who fetches goods or has got some that nobody announced. Neither can take the other's places.
const FETCHED: usize = 2;
/// The stages at which goods can still come and go: what is on its way when an order is cancelled arrives all the same.
pub(super) const BOUND: &[OrderStage] = &[OrderStage::Agreed, OrderStage::Cancelled];

pub(super) fn check(said: &Said<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<(), Violation> {
    match payload {
        Payload::Enquired(record) => good_lines(&record.lines, "lines", ctx),
        Payload::Quoted(record) => quoted(said, record, ctx),
        Payload::Ordered(record) => ordered(said, record, ctx),
        Payload::OrderAccepted(record) => accepted(said, record, ctx),
        Payload::OrderDeclined(record) => declined(said, &record.order, ctx),
        Payload::OrderEntered(record) => entered(said, record, ctx),
        Payload::OrderConfirmed(record) => confirmed(said, record, ctx),
        Payload::ChangeOffered(record) => change_offered(said, record, ctx),
        Payload::ChangeAnswered(record) => change_answered(said, record, ctx),
        Payload::ShipmentPlanned(record) => sent(said, record, ctx),
        Payload::GoodsReceived(record) => received(said, record, ctx),
        _ => Ok(()),
    }
}

/// The order a record is about.
pub(super) fn order<'a>(subject: &Subject, field: &str, ctx: &Context<'a>) -> Result<&'a OrderState, Violation> {
    match ctx.existing(subject, field)? {
        State::Order(order) => Ok(order),
        _ => Err(Violation::new("shared.subject-type", field)),
    }
}

fn takes_part(party: &Party, order: &OrderState) -> bool {
    is_party(&order.buyer, party) || is_party(&order.seller, party)
}

/// Whether a party speaks for one side of an order: it is that side, or it is the other, and that one has no key to speak with.
pub(super) fn speaks(party: &Party, side: &Who, order: &OrderState) -> bool {
    is_party(side, party) || (matches!(side, Who::Partner(_)) && takes_part(party, order))
}

pub(super) fn sells(said: &Said<'_>, order: &OrderState) -> Result<(), Violation> {
    let sells = speaks(said.party, &order.seller, order);
    demand(sells, "marketplace.not-seller", "order")
}

pub(super) fn buys(said: &Said<'_>, order: &OrderState) -> Result<(), Violation> {
    let buys = speaks(said.party, &order.buyer, order);
    demand(buys, "marketplace.not-buyer", "order")
}

fn either(said: &Said<'_>, order: &OrderState, field: &str) -> Result<(), Violation> {
    demand(takes_part(said.party, order), "marketplace.stranger", field)
}

pub(super) fn at_stage(order: &OrderState, stages: &[OrderStage]) -> Result<(), Violation> {
    if stages.contains(&order.stage) {
        return Ok(());
    }
    let stage = serde_json::to_value(order.stage).unwrap_or_default();
    Err(Violation::new("marketplace.stage", "order").with("stage", stage.as_str().unwrap_or_default()))
}

/// Place of a product on the order, whose amount is counted in the unit ordered.
pub(super) fn place(order: &OrderState, product: &Subject, amount: &Quantity, field: &str) -> Result<usize, Violation> {
    let place = order.place(product);
    let place = place.ok_or_else(|| Violation::new("marketplace.not-ordered", field))?;
    let same = order.lines[place].quantity.unit == amount.unit;
    demand(same, "marketplace.unit-differs", field).map(|()| place)
}

/// Amounts are in units of their products: the same one, or both of mass. And the state can hold the lines.
fn good_lines(lines: &[Line], field: &str, ctx: &Context<'_>) -> Result<(), Violation> {
    for (i, line) in lines.iter().enumerate() {
        let field = format!("{field}.{i}.quantity");
        let (unit, facts) = (line.quantity.unit, ctx.existing(&line.product, &field)?.product());
        let same = |of: Unit| of == unit || (of.grams().is_some() && unit.grams().is_some());
        let same = facts.is_some_and(|facts| same(facts.unit));
        demand(same, "marketplace.unit-differs", &field)?;
    }
    demand(line_bytes(lines) <= LINE_BYTES, "marketplace.order-full", field)
}

fn quoted(said: &Said<'_>, record: &Quoted, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    sells(said, order)?;
    // Who cannot take an order as it stands answers it with a quotation of its own.
    at_stage(order, &[OrderStage::Enquired, OrderStage::Quoted, OrderStage::Ordered])?;
    demand(record.until > ctx.time, "marketplace.offer-over", "until")?;
    let named = said.committed("prices").is_some();
    demand(named, "marketplace.prices", "prices")?;
    good_lines(&record.lines, "lines", ctx)
}

fn ordered(said: &Said<'_>, record: &Ordered, ctx: &Context<'_>) -> Result<(), Violation> {
    let ahead = record.until.is_none_or(|until| until > ctx.time);
    demand(ahead, "marketplace.offer-over", "until")?;
    let Some(quotation) = record.quotation else {
        return good_lines(&record.lines, "lines", ctx);
    };
    let order = order(&own("order", said.party, &record.number)?, "number", ctx)?;
    at_stage(order, &[OrderStage::Quoted])?;
    demand(order.offer == Some(quotation), "marketplace.offer-gone", "quotation")?;
    still_open(order, "quotation", ctx)?;
    let as_quoted = [
        (is_party(&order.seller, &record.seller), "seller"),
        (order.lines == record.lines, "lines"),
        (order.delivery == terms(&record.delivery), "delivery"),
        (order.periods == record.periods, "periods"),
        (said.committed("prices").is_none(), "prices"),
    ];
    let mut members = as_quoted.into_iter();
    members.try_for_each(|(same, field)| demand(same, "marketplace.as-quoted", field))
}

/// What is answered names no time, or one that has not passed.
fn still_open(order: &OrderState, field: &str, ctx: &Context<'_>) -> Result<(), Violation> {
    let open = order.until.is_none_or(|until| ctx.time <= until);
    demand(open, "marketplace.offer-over", field)
}

fn accepted(said: &Said<'_>, record: &Accepted, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    sells(said, order)?;
    at_stage(order, &[OrderStage::Ordered])?;
    demand(order.offer == Some(record.offer), "marketplace.offer-gone", "offer")?;
    still_open(order, "offer", ctx)?;
    demand(order.prices == record.prices, "marketplace.prices", "prices")
}

fn declined(said: &Said<'_>, subject: &Subject, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(subject, "order", ctx)?;
    either(said, order, "order")?;
    if order.stage != OrderStage::Agreed {
        return at_stage(order, &[OrderStage::Enquired, OrderStage::Quoted, OrderStage::Ordered]);
    }
    demand(order.is_in_vain(ctx.time), "marketplace.bound", "order")?;
    // Else a buyer that has the goods would end what it owes for them by never counting them. Who truly got nothing counts 0.
    let mut there = order.shipments.iter().filter(|carried| carried.is_there());
    let counted = !is_party(&order.buyer, said.party) || there.all(|carried| carried.counted.is_some());
    demand(counted, "marketplace.uncounted", "order")
}

fn entered(said: &Said<'_>, record: &OrderEntered, ctx: &Context<'_>) -> Result<(), Violation> {
    let us = Who::Party(*said.party);
    let other = match (record.buyer == us, record.seller == us) {
        (true, _) => &record.seller,
        (_, true) => &record.buyer,
        _ => return Err(Violation::new("marketplace.entered-for", "buyer")),
    };
    demand(matches!(other, Who::Partner(_)), "marketplace.entered-for", "seller")?;
    good_lines(&record.lines, "lines", ctx)
}

fn confirmed(said: &Said<'_>, record: &Confirmed, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    let open = order.awaiting.iter().find(|open| open.record == record.record);
    let ours = open.is_some_and(|open| ctx.is(said.party, &open.who));
    demand(ours, "marketplace.confirm-unknown", "record")?;
    // Somebody else's partner may turn out to be who entered it.
    demand(!takes_part(said.party, order), "marketplace.same-sides", "partner")
}

/// What has come stays on the order, and while goods go back its lines stay as they are.
fn keeps_what_came(order: &OrderState, change: &Change, field: &str) -> Result<(), Violation> {
    let kept = match change {
        Change::Lines(lines) => {
            let mut came = order.lines.iter().zip(&order.received).filter(|(_, came)| **came > 0);
            let kept = |line: &Line| {
                let mut lines = lines.iter();
                lines.any(|next| next.product == line.product && next.quantity.unit == line.quantity.unit)
            };
            order.open_returns().next().is_none() && came.all(|(line, _)| kept(line))
        }
        Change::Delivery(_) => true,
        Change::Cancel {} => order.nothing_came(),
    };
    demand(kept, "marketplace.came-already", field)
}

/// Nobody can still keep a day that has passed: a change that asks for it would make a seller late that was not, and its guarantor pay.
fn can_be_kept(order: &OrderState, change: &Change, field: &str, ctx: &Context<'_>) -> Result<(), Violation> {
    let agreed = &order.delivery;
    let more = |line: &Line| {
        order.place(&line.product).is_none_or(|place| {
            let ordered = &order.lines[place].quantity;
            let known = ordered.millionths().unwrap_or_default().max(order.received[place]);
            line.quantity.millionths_in(ordered.unit) > known
        })
    };
    let kept = match change {
        Change::Lines(lines) => ctx.time <= agreed.by || !lines.iter().any(more),
        Change::Delivery(next) => {
            // Goods that the buyer fetches no longer have a longer way too.
            let brought = agreed.incoterm.is_fetched() && !next.incoterm.is_fetched();
            let further = brought || !agreed.place.is(&Spot::of(&next.place));
            ctx.time <= next.by || (agreed.by <= next.by && !further)
        }
        Change::Cancel {} => true,
    };
    demand(kept, "marketplace.day-passed", field)
}

fn change_offered(said: &Said<'_>, record: &ChangeOffered, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    either(said, order, "order")?;
    at_stage(order, &[OrderStage::Agreed])?;
    if let Change::Lines(lines) = &record.change {
        good_lines(lines, "change.lines", ctx)?;
        let priced = order.prices.is_none() || said.committed("prices").is_some();
        demand(priced, "marketplace.prices", "prices")?;
    }
    keeps_what_came(order, &record.change, "change")?;
    can_be_kept(order, &record.change, "change", ctx)
}

fn change_answered(said: &Said<'_>, record: &ChangeAnswered, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    either(said, order, "order")?;
    at_stage(order, &[OrderStage::Agreed])?;
    let open = order.change.as_ref().filter(|open| open.record == record.offer);
    let open = open.ok_or_else(|| Violation::new("marketplace.offer-gone", "offer"))?;
    let Some(agreed) = &record.agreed else { return Ok(()) };
    demand(open.change == fingerprint(agreed), "marketplace.offer-gone", "agreed")?;
    let other = if is_party(&order.buyer, &open.by) {
        &order.seller
    } else {
        &order.buyer
    };
    demand(speaks(said.party, other, order), "marketplace.change-own", "agreed")?;
    keeps_what_came(order, agreed, "agreed")?;
    can_be_kept(order, agreed, "agreed", ctx)
}

/// A shipment is tied to an order by one of its sides: else strangers could say that its goods have come.
fn sent(said: &Said<'_>, record: &ShipmentPlanned, ctx: &Context<'_>) -> Result<(), Violation> {
    for (i, subject) in record.orders.iter().flatten().enumerate() {
        let field = format!("orders.{i}");
        let order = order(subject, &field, ctx)?;
        either(said, order, &field)?;
        at_stage(order, BOUND)?;
        let places = if speaks(said.party, &order.seller, order) {
            SENT
        } else {
            FETCHED
        };
        let ours = order
            .shipments
            .iter()
            .filter(|carried| owned_by(&carried.shipment, said.party));
        let free = ours.count() < places && order.shipments.len() < SENT + FETCHED;
        demand(
            free || record.consignee == order.seller,
            "marketplace.shipments-full",
            &field,
        )?;
    }
    Ok(())
}

fn received(said: &Said<'_>, record: &Received, ctx: &Context<'_>) -> Result<(), Violation> {
    let order = order(&record.order, "order", ctx)?;
    buys(said, order)?;
    at_stage(order, BOUND)?;
    let facts = ctx.existing(&record.shipment, "shipment")?.shipment();
    let handed = facts.is_some_and(|facts| facts.delivered || is_party(facts.holder, said.party));
    // A carrier that forgets to say so does not keep the buyer from what it has in its hands.
    let mut shipments = order.shipments.iter();
    let carried =
        shipments.find(|carried| carried.shipment == record.shipment && (handed || carried.arrived.is_some()));
    let carried = carried.ok_or_else(|| Violation::new("marketplace.not-delivered", "shipment"))?;
    let again = record.instead.is_some();
    demand(carried.counted.is_some() == again, "marketplace.counted", "shipment")?;
    for (i, line) in record.lines.iter().enumerate() {
        place(order, &line.product, &line.received, &format!("lines.{i}.received"))?;
    }
    for (i, line) in record.instead.iter().flatten().enumerate() {
        let field = format!("instead.{i}.received");
        let place = place(order, &line.product, &line.received, &field)?;
        let known = (order.received[place], order.rejected[place]);
        demand(amounts(line) == known, "marketplace.counted", &field)?;
        let now = &record.lines[i];
        if amounts(now).0 < order.returned[place] {
            return Err(Violation::new("marketplace.return-left", field).with("left", &now.received));
        }
    }
    Ok(())
}

fn amounts(line: &ReceivedLine) -> (i64, i64) {
    let rejected = line.rejected.as_ref().and_then(Quantity::millionths);
    (
        line.received.millionths().unwrap_or_default(),
        rejected.unwrap_or_default(),
    )
}

/// The rules of orders.
pub(super) const RULES: &[Rule] = &[
    rule!(
        "marketplace.same-sides",
        "A trade has two sides.",
        "UN/CEFACT Buy-Ship-Pay, buyer and seller"
    ),
    rule!(
        "marketplace.line-twice",
        "One line for each product, so that what came can be compared with what was ordered.",
        "UN/CEFACT Cross Industry Order, line item"
    ),
    rule!(
        "marketplace.shares",
        "Either each line says its part of the value, together all of it, or none does.",
        "protocol section 19"
    ),
    rule!(
        "marketplace.rejected",
        "No more can be refused than came.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
    rule!(
        "marketplace.order-full",
        "An order lists up to 20 products as far as 16 KiB hold them with all that comes of them; make another one.",
        "protocol section 7"
    ),
    rule!(
        "marketplace.unit-differs",
        "An amount is counted in the unit of its product, and what comes and goes in the unit ordered.",
        "UN/ECE Recommendation 20"
    ),
    rule!(
        "marketplace.not-seller",
        "Only who is asked for goods can offer or promise them, invoice them and take them back.",
        "R14: buyer and seller without a platform"
    ),
    rule!(
        "marketplace.not-buyer",
        "Only who buys counts what came and sends it back.",
        "R14: buyer and seller without a platform"
    ),
    rule!(
        "marketplace.stranger",
        "Only the two sides of an order speak about it and send its goods.",
        "R14: buyer and seller without a platform"
    ),
    rule!(
        "marketplace.stage",
        "An enquiry is quoted, a quotation ordered, an order accepted; what both are bound by is changed by both.",
        "UN/CEFACT Buy-Ship-Pay, ordering"
    ),
    rule!(
        "marketplace.bound",
        "Both are bound. One side alone lets go what it has waited for in vain: 30 days after its last day nothing has come.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 49 and 64"
    ),
    rule!(
        "marketplace.uncounted",
        "Who lets an order go because nothing came has counted what is said to be there.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 38 and 49"
    ),
    rule!(
        "marketplace.offer-gone",
        "What is answered is the newest offer: a later one has taken its place, or it was answered.",
        "protocol section 3, `seen`"
    ),
    rule!(
        "marketplace.offer-over",
        "A quotation can be taken, and an order accepted, until the time that it names.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 18"
    ),
    rule!(
        "marketplace.as-quoted",
        "Who takes a quotation takes it as it stands; another order is one of its own.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 19"
    ),
    rule!(
        "marketplace.prices",
        "Both sides mean the same prices: a quotation and a change of lines name them, and an acceptance repeats what they were committed to with.",
        "protocol sections 11 and 19"
    ),
    rule!(
        "marketplace.entered-for",
        "An order is entered for a partner without a key by the other side of it; who has a key signs for itself.",
        "R74; protocol section 3"
    ),
    rule!(
        "marketplace.confirm-unknown",
        "Only what was entered for another and still waits can be confirmed, by that one.",
        "R74"
    ),
    rule!(
        "marketplace.change-own",
        "The other side agrees to a change; either may end it.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 29"
    ),
    rule!(
        "marketplace.came-already",
        "What has come is sent back, not changed away; and while goods go back the lines stay as they are.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 82"
    ),
    rule!(
        "marketplace.day-passed",
        "More goods, another place and an earlier day are agreed on for a day that has not passed: else the seller would be late at once.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 29 and 33; Civil Code of China (in force 1 January 2021), Article 695"
    ),
    rule!(
        "marketplace.shipments-full",
        "An order hears of up to ten shipments by its seller and two by its buyer; make another one.",
        "protocol section 7"
    ),
    rule!(
        "marketplace.not-delivered",
        "Goods are counted when a shipment of this order has come.",
        "UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Article 38"
    ),
    rule!(
        "marketplace.counted",
        "A shipment is counted once. Who counted wrong says what was counted until now and what has really come.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
    rule!(
        "marketplace.not-ordered",
        "Only what was ordered is counted on the order and sent back.",
        "UN/CEFACT Buy-Ship-Pay, receiving advice"
    ),
];
