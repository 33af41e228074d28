//! What people see of orders.

use super::invoice::{InvoiceView, invoices};
use crate::marketplace::records::{Change, Delivery, Periods, ReturnAsked, ReturnLine, ReturnReason};
use crate::marketplace::state::{OrderStage, OrderState, ReturnStage, terms};
use crate::shared::context::{Entry, Lookup, Told};
use crate::shared::goods::{LocalText, Quantity, Who};
use crate::shared::money::Bps;
use crate::shared::places;
use crate::shared::standing::{number, owner, subject_of};
use crate::view::{Row, name_of};
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::Serialize;
use ts_rs::TS;

/// An order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderView {
    /// Subject.
    pub subject: String,
    /// Own number of who founded it.
    pub number: String,
    /// Who founded it.
    pub owner: String,
    /// Who buys.
    pub buyer: Who,
    /// Who sells.
    pub seller: Who,
    /// One side entered it for a partner who has not confirmed it.
    pub single_sourced: bool,
    /// How far it is.
    pub stage: OrderStage,
    /// What was ordered, and what has come of it.
    pub lines: Vec<OrderLineView>,
    /// All that was ordered has come.
    pub complete: bool,
    /// Until when it is to be there.
    pub by: String,
    /// On which terms, where and until when, as it was last said.
    pub delivery: Option<Delivery>,
    /// That moment has passed, or had passed when goods came.
    pub late: bool,
    /// Nothing has come, 30 days after that moment: either side alone may let it go.
    pub in_vain: bool,
    /// In how many days what comes after is to be done.
    pub periods: Option<Periods>,
    /// The record whose private `prices` hold.
    pub prices: Option<String>,
    /// The record that the next word answers: a quotation or the order.
    pub offer: Option<String>,
    /// Until when it can be answered.
    pub until: Option<String>,
    /// That moment has passed.
    pub over: bool,
    /// A change that is on offer.
    pub change: Option<OpenChangeView>,
    /// Its contract.
    pub contract: Option<String>,
    /// Shipments that carry its goods, oldest first.
    pub shipments: Vec<OrderShipmentView>,
    /// Until when the buyer can send back what came without a reason.
    pub withdrawal_until: Option<String>,
    /// What went back, or was to, oldest first.
    pub returns: Vec<ReturnView>,
    /// Its invoices, oldest first.
    pub invoices: Vec<InvoiceView>,
}

/// A line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderLineView {
    /// The product.
    pub product: String,
    /// Ordered.
    pub ordered: Quantity,
    /// Its part of the order's value.
    pub share: Option<Bps>,
    /// Came.
    pub received: Quantity,
    /// Of that not taken.
    pub rejected: Quantity,
    /// Of that went back, or may go.
    pub returned: Quantity,
}

/// A change on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OpenChangeView {
    /// RecordId.
    pub record: String,
    /// Whose offer.
    pub by: String,
    /// What.
    pub change: Change,
}

/// A shipment of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderShipmentView {
    /// Subject.
    pub subject: String,
    /// When its goods were first where they are to be.
    pub arrived: Option<String>,
    /// Too late, or not there and the last moment has passed.
    pub late: bool,
    /// The buyer has counted its goods.
    pub counted: bool,
    /// The buyer has them and has not counted them: those that it fetches come to it later than they arrive.
    pub to_count: bool,
    /// How much of each line is packed in it, in their order. Filled in by who reads what the shipment itself tells.
    pub holds: Vec<Quantity>,
}

/// How far a return is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReturnStanding {
    /// The seller has not answered.
    Asked,
    /// The goods may go: the seller agreed, or the buyer withdrew in time.
    Agreed,
    /// The seller says that it has refunded, and the buyer has not answered.
    Reported,
    /// The buyer says that no money has come.
    Unpaid,
    /// The seller declined, or the buyer keeps them.
    Ended,
    /// The seller has refunded, and nothing is left to say.
    Refunded,
}

/// Goods that go back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ReturnView {
    /// RecordId of the request.
    pub record: String,
    /// When it was asked: the acknowledgement of a withdrawal.
    pub asked: String,
    /// Why.
    pub reason: ReturnReason,
    /// What.
    pub lines: Vec<ReturnLine>,
    /// How far it is.
    pub standing: ReturnStanding,
    /// How much of what was paid for the goods was refunded.
    pub refund: Option<Bps>,
    /// The shipment they came back with.
    pub shipment: Option<String>,
}

/// The view of an order at a time, from its state and its records, oldest first.
#[must_use]
pub fn order(subject: &Subject, entry: &Entry, told: &[Told<'_>], now: Time) -> Option<OrderView> {
    let State::Order(order) = entry.state.as_ref() else {
        return None;
    };
    let (by, complete) = (order.delivery.by, order.is_complete());
    let shipments = order.shipments.iter().map(|carried| OrderShipmentView {
        subject: carried.shipment.to_string(),
        arrived: carried.came().map(|came| came.to_string()),
        // Once all has come nothing else is awaited.
        late: (carried.found > 0 || !complete) && carried.came().unwrap_or(now) > by,
        counted: carried.counted.is_some(),
        to_count: carried.counted.is_none()
            && match order.delivery.incoterm.is_fetched() {
                true => carried.delivered,
                false => carried.is_there(),
            },
        holds: Vec::new(),
    });
    let priced = |told: &&Told<'_>| {
        told.record
            .commits()
            .iter()
            .any(|commitment| Some(commitment.hash) == order.prices)
    };
    Some(OrderView {
        subject: subject.to_string(),
        number: number(subject),
        owner: owner(subject),
        buyer: order.buyer.clone(),
        seller: order.seller.clone(),
        single_sourced: !order.awaiting.is_empty(),
        stage: order.stage,
        lines: lines(order),
        complete,
        by: by.to_string(),
        delivery: delivery(order, told),
        in_vain: order.stage == OrderStage::Agreed && order.is_in_vain(now),
        late: order.stage == OrderStage::Agreed && order.all_there().unwrap_or(now) > by,
        periods: order.periods,
        prices: told.iter().find(priced).map(|told| told.record.id().to_string()),
        offer: order.offer.map(|offer| offer.to_string()),
        until: order.until.map(|until| until.to_string()),
        over: order.until.is_some_and(|until| now > until),
        change: change(order, told),
        contract: order.contract.as_ref().map(ToString::to_string),
        shipments: shipments.collect(),
        withdrawal_until: order.withdrawal_until().map(|until| until.to_string()),
        returns: returns(order, told),
        invoices: invoices(told, now).collect(),
    })
}

fn lines(order: &OrderState) -> Vec<OrderLineView> {
    let lines = order.lines.iter().enumerate().map(|(i, line)| {
        let amount = |amounts: &[i64]| {
            let amount = amounts.get(i).copied().unwrap_or_default();
            Quantity::of_millionths(amount, line.quantity.unit)
        };
        OrderLineView {
            product: line.product.to_string(),
            ordered: line.quantity.clone(),
            share: line.share,
            received: amount(&order.received),
            rejected: amount(&order.rejected),
            returned: amount(&order.returned),
        }
    });
    lines.collect()
}

/// What states keep of terms of delivery is less than was said.
fn delivery(order: &OrderState, told: &[Told<'_>]) -> Option<Delivery> {
    let said = |told: &Told<'_>| match told.payload {
        Payload::Enquired(record) => Some(record.delivery.clone()),
        Payload::Quoted(record) => Some(record.delivery.clone()),
        Payload::Ordered(record) => Some(record.delivery.clone()),
        Payload::OrderEntered(record) => Some(record.delivery.clone()),
        Payload::ChangeAnswered(record) => match &record.agreed {
            Some(Change::Delivery(delivery)) => Some(delivery.clone()),
            _ => None,
        },
        _ => None,
    };
    let mut said = told.iter().rev().filter_map(said);
    said.find(|delivery| terms(delivery) == order.delivery)
}

fn change(order: &OrderState, told: &[Told<'_>]) -> Option<OpenChangeView> {
    let open = order.change.as_ref()?;
    let told = told.iter().find(|told| told.record.id() == open.record)?;
    let Payload::ChangeOffered(record) = told.payload else {
        return None;
    };
    Some(OpenChangeView {
        record: open.record.to_string(),
        by: open.by.to_string(),
        change: record.change.clone(),
    })
}

fn returns(order: &OrderState, told: &[Told<'_>]) -> Vec<ReturnView> {
    let mut found: Vec<ReturnView> = Vec::new();
    for told in told {
        match told.payload {
            Payload::ReturnAsked(record) => found.push(return_view(order, told, record)),
            Payload::ReturnClosed(record) => {
                let request = record.request.to_string();
                for view in found.iter_mut().filter(|view| view.record == request) {
                    if view.standing == ReturnStanding::Ended {
                        view.standing = ReturnStanding::Refunded;
                    }
                    view.refund = Some(record.refund);
                    view.shipment = record.shipment.as_ref().map(ToString::to_string);
                }
            }
            _ => {}
        }
    }
    found
}

fn return_view(order: &OrderState, told: &Told<'_>, record: &ReturnAsked) -> ReturnView {
    let request: Hash = told.record.id();
    let open = order.returns.iter().find(|open| open.record == request);
    ReturnView {
        record: request.to_string(),
        asked: told.time.to_string(),
        reason: record.reason,
        lines: record.lines.clone(),
        standing: match open.map(|open| open.stage) {
            Some(ReturnStage::Asked) => ReturnStanding::Asked,
            Some(ReturnStage::Agreed) => ReturnStanding::Agreed,
            Some(ReturnStage::Reported) => ReturnStanding::Reported,
            Some(ReturnStage::Unpaid) => ReturnStanding::Unpaid,
            None => ReturnStanding::Ended,
        },
        refund: None,
        shipment: None,
    }
}

/// The first of several, and how many more there are: a number that needs no words, in brackets lest it be read as part of a size.
fn and_more(first: LocalText, more: usize) -> LocalText {
    let text = |text: Option<String>| match more {
        0 => text,
        _ => text.map(|text| format!("{text} (+{more})")),
    };
    LocalText {
        en: text(first.en),
        zh: text(first.zh),
        de: text(first.de),
    }
}

impl OrderState {
    /// Its line in a table: of the goods, with how much where it is one product, due at its last moment as long as something is not there. Its
    /// status is its stage; `received` once all has come.
    pub(crate) fn row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.between([&self.buyer, &self.seller].map(subject_of), lookup);
        if let Some(first) = self.lines.first() {
            row.name = and_more(name_of(&first.product, lookup), self.lines.len() - 1);
            row.quantity = (self.lines.len() == 1).then(|| first.quantity.clone());
        }
        let received = self.stage == OrderStage::Agreed && self.is_complete();
        let stage = serde_json::to_value(self.stage).unwrap_or_default();
        row.status = if received {
            "received"
        } else {
            stage.as_str().unwrap_or_default()
        }
        .to_owned();
        row.place = Some(places::named(&self.delivery.place));
        row.due = self.all_there().is_none().then(|| self.delivery.by.to_string());
        row.single_sourced = !self.awaiting.is_empty();
    }
}
