//! Builds the view of an order with its shipments, returns and invoices.

use super::invoice::{InvoiceView, invoice_views};
use crate::RowStatus;
use crate::marketplace::records::{Change, Delivery, Periods, ReturnAsked, ReturnLine, ReturnReason};
use crate::marketplace::state::{OrderShipment, OrderStage, OrderState, ReturnStage, ShipmentId, stored_terms};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::{LocalText, PartyRef, Quantity};
use crate::shared::money::Bps;
use crate::shared::order_terms::short_mark;
use crate::shared::places;
use crate::shared::record_body::own_subject;
use crate::shared::row::{Row, name_of};
use crate::shared::state_parts::{subject_number, subject_of, subject_owner};
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// An order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderView {
    pub subject: Subject,
    /// The creator's own order number.
    pub number: String,
    /// The party that created it.
    pub owner: String,
    /// The buyer.
    pub buyer: PartyRef,
    /// The seller.
    pub seller: PartyRef,
    /// One side entered it for a partner who has not confirmed it.
    pub single_sourced: bool,
    /// Current stage.
    pub stage: OrderStage,
    /// No further goods are awaited.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub closed: bool,
    /// It was entered by mistake, and its number is free.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub void: bool,
    /// The lines with their received and returned quantities.
    pub lines: Vec<OrderLineView>,
    /// Everything ordered has been received.
    pub complete: bool,
    /// Delivery deadline.
    pub by: String,
    /// The current delivery terms in full.
    pub delivery: Option<Delivery>,
    /// The goods arrived after the deadline or are overdue.
    pub late: bool,
    /// Nothing was received 30 days after the deadline, so either side may cancel alone.
    pub in_vain: bool,
    /// Payment and withdrawal periods.
    pub periods: Option<Periods>,
    /// The record whose private `prices` apply.
    pub prices: Option<String>,
    /// The open offer: the quotation or order that the next record answers.
    pub offer: Option<String>,
    /// When the offer expires.
    pub until: Option<String>,
    /// The offer has expired.
    pub over: bool,
    /// The open change proposal.
    pub change: Option<OpenChangeView>,
    /// Its contract.
    pub contract: Option<Subject>,
    /// Shipments that carry its goods, oldest first.
    pub shipments: Vec<OrderShipmentView>,
    /// The end of the withdrawal period.
    pub withdrawal_until: Option<String>,
    /// Returns, including ended ones, oldest first.
    pub returns: Vec<ReturnView>,
    /// Its invoices, oldest first.
    pub invoices: Vec<InvoiceView>,
    /// Delivered goods await an invoice, and the seller has not dismissed that. The caller fills it in.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub unbilled: bool,
    /// The group order with whose other pledges it is answered.
    #[serde(skip)]
    #[ts(skip)]
    pub answered_with: Option<Subject>,
}

/// An order line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderLineView {
    /// The product.
    pub product: Subject,
    /// Ordered quantity.
    pub ordered: Quantity,
    /// Its share of the order value.
    pub share: Option<Bps>,
    /// Received quantity.
    pub received: Quantity,
    /// Rejected quantity.
    pub rejected: Quantity,
    /// Quantity returned or in an open return.
    pub returned: Quantity,
}

/// An open change proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OpenChangeView {
    /// RecordId.
    pub record: String,
    /// The proposer.
    pub by: String,
    /// The proposed change.
    pub change: Change,
}

/// A shipment of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OrderShipmentView {
    pub subject: Subject,
    /// When its goods first reached the delivery place.
    pub arrived: Option<String>,
    /// It arrived after the deadline or is overdue.
    pub late: bool,
    /// The buyer has counted its goods.
    pub counted: bool,
    /// The buyer has the goods and has not counted them. Goods that it collects reach it later than they arrive.
    pub to_count: bool,
    /// The packed quantity of each line, in line order. The caller fills it in from the shipment's own records.
    pub holds: Vec<Quantity>,
}

/// The status of a return.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReturnStatus {
    /// The seller has not answered.
    Asked,
    /// Approved: the seller agreed, or the buyer withdrew in time.
    Agreed,
    /// The seller has reported a refund that the buyer has not answered.
    Reported,
    /// The buyer denies receiving the refund.
    Unpaid,
    /// The seller declined, or the buyer keeps them.
    Ended,
    /// Refunded and closed.
    Refunded,
}

/// A return.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ReturnView {
    /// RecordId of the request.
    pub record: String,
    /// When it was requested; this acknowledges a withdrawal.
    pub asked: String,
    /// Why.
    pub reason: ReturnReason,
    /// The returned lines.
    pub lines: Vec<ReturnLine>,
    /// Current stage.
    pub standing: ReturnStatus,
    /// How much of what was paid for the goods was refunded.
    pub refund: Option<Bps>,
    /// The return shipment.
    pub shipment: Option<Subject>,
}

/// The view of an order at a time, from its whole state and its whole records, oldest first.
#[must_use]
pub fn order_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>], now: Time) -> Option<OrderView> {
    let State::Order(order) = entry.state.as_ref() else {
        return None;
    };
    let by = order.delivery.by;
    let complete = order.is_complete();
    let shipments = tracked_shipments(order, committed)
        .into_iter()
        .map(|(subject, tracked)| OrderShipmentView {
            subject: subject.clone(),
            arrived: tracked.arrival_time().map(|arrival| arrival.to_string()),
            // Once the order is complete, no other shipment is awaited.
            late: (tracked.found > 0 || !complete) && tracked.arrival_time().unwrap_or(now) > by,
            counted: tracked.counted.is_some(),
            to_count: tracked.counted.is_none()
                && match order.delivery.incoterm.is_collected_by_buyer() {
                    true => tracked.delivered,
                    false => tracked.has_arrived(),
                },
            holds: Vec::new(),
        });
    let priced = |committed: &&CommittedRecord<'_>| {
        committed
            .record
            .commits()
            .iter()
            .any(|commitment| Some(commitment.hash) == order.prices)
    };
    Some(OrderView {
        subject: subject.clone(),
        number: subject_number(subject),
        owner: subject_owner(subject),
        buyer: order.buyer.clone(),
        seller: order.seller.clone(),
        single_sourced: !order.awaiting.is_empty(),
        stage: order.stage,
        closed: order.closed,
        void: order.void,
        lines: line_views(order),
        complete,
        by: by.to_string(),
        delivery: find_delivery_terms(order, committed),
        in_vain: order.stage == OrderStage::Agreed && order.is_long_undelivered(now),
        late: order.stage == OrderStage::Agreed && order.completed_at().or((!order.closed).then_some(now)) > Some(by),
        periods: order.periods,
        prices: committed
            .iter()
            .find(priced)
            .map(|committed| committed.record.id().to_string()),
        offer: order.offer.map(|offer| offer.to_string()),
        until: order.until.map(|until| until.to_string()),
        over: order.until.is_some_and(|until| now > until),
        change: open_change_view(order, committed),
        contract: order.contract.clone(),
        shipments: shipments.collect(),
        withdrawal_until: order.withdrawal_until().map(|until| until.to_string()),
        returns: return_views(order, committed),
        invoices: invoice_views(committed, now).collect(),
        unbilled: false,
        answered_with: committed.first().and_then(|first| match first.payload {
            Payload::Enquired(enquiry) => enquiry.group.clone(),
            _ => None,
        }),
    })
}

/// The shipments with their subjects, which a packed list leaves to the history.
fn tracked_shipments<'a>(
    order: &'a OrderState,
    committed: &[CommittedRecord<'_>],
) -> Vec<(Subject, &'a OrderShipment)> {
    let planned = committed.iter().filter_map(|committed| match committed.payload {
        Payload::ShipmentPlanned(plan) => own_subject("shipment", committed.record.party(), &plan.number).ok(),
        _ => None,
    });
    let planned: BTreeMap<Hash, Subject> = planned.map(|subject| (short_mark(&subject), subject)).collect();
    let named = order.shipments.iter().filter_map(|tracked| match &tracked.shipment {
        ShipmentId::Subject(subject) => Some((subject.clone(), tracked)),
        ShipmentId::Mark { mark, .. } => Some((planned.get(mark)?.clone(), tracked)),
    });
    named.collect()
}

fn line_views(order: &OrderState) -> Vec<OrderLineView> {
    let lines = order.lines.iter().enumerate().map(|(i, line)| {
        let amount = |amounts: &[i64]| {
            let amount = amounts.get(i).copied().unwrap_or_default();
            Quantity::from_millionths(amount, line.quantity.unit)
        };
        OrderLineView {
            product: line.product.clone(),
            ordered: line.quantity.clone(),
            share: line.share,
            received: amount(&order.received),
            rejected: amount(&order.rejected),
            returned: amount(&order.returned),
        }
    });
    lines.collect()
}

/// Finds the full delivery terms in the history; the state keeps only a compact form.
fn find_delivery_terms(order: &OrderState, committed: &[CommittedRecord<'_>]) -> Option<Delivery> {
    let stated = |committed: &CommittedRecord<'_>| match committed.payload {
        Payload::Enquired(record) => Some(record.delivery.clone()),
        Payload::Quoted(record) => Some(record.delivery.clone()),
        Payload::QuotationIssued(record) => Some(record.delivery.clone()),
        Payload::Ordered(record) => Some(record.delivery.clone()),
        Payload::OrderEntered(record) => Some(record.delivery.clone()),
        Payload::ChangeAnswered(record) => match &record.agreed {
            Some(Change::Delivery(delivery)) => Some(delivery.clone()),
            _ => None,
        },
        _ => None,
    };
    let mut stated = committed.iter().rev().filter_map(stated);
    stated.find(|delivery| stored_terms(delivery) == order.delivery)
}

fn open_change_view(order: &OrderState, committed: &[CommittedRecord<'_>]) -> Option<OpenChangeView> {
    let open = order.change.as_ref()?;
    let committed = committed
        .iter()
        .find(|committed| committed.record.id() == open.record)?;
    let Payload::ChangeOffered(record) = committed.payload else {
        return None;
    };
    Some(OpenChangeView {
        record: open.record.to_string(),
        by: open.by.to_string(),
        change: record.change.clone(),
    })
}

fn return_views(order: &OrderState, committed: &[CommittedRecord<'_>]) -> Vec<ReturnView> {
    let mut found: Vec<ReturnView> = Vec::new();
    for committed in committed {
        match committed.payload {
            Payload::ReturnAsked(record) => found.push(return_view(order, committed, record)),
            Payload::ReturnClosed(record) => {
                let request = record.request.to_string();
                for view in found.iter_mut().filter(|view| view.record == request) {
                    if view.standing == ReturnStatus::Ended {
                        view.standing = ReturnStatus::Refunded;
                    }
                    view.refund = Some(record.refund);
                    view.shipment = record.shipment.clone();
                }
            }
            _ => {}
        }
    }
    found
}

fn return_view(order: &OrderState, committed: &CommittedRecord<'_>, record: &ReturnAsked) -> ReturnView {
    let request: Hash = committed.record.id();
    let open = order.returns.iter().find(|open| open.record == request);
    ReturnView {
        record: request.to_string(),
        asked: committed.time.to_string(),
        reason: record.reason,
        lines: record.lines.clone(),
        standing: match open.map(|open| open.stage) {
            Some(ReturnStage::Asked) => ReturnStatus::Asked,
            Some(ReturnStage::Agreed) => ReturnStatus::Agreed,
            Some(ReturnStage::Reported) => ReturnStatus::Reported,
            Some(ReturnStage::Unpaid) => ReturnStatus::Unpaid,
            None => ReturnStatus::Ended,
        },
        refund: None,
        shipment: None,
    }
}

/// Appends the number of further items as `(+N)`, which needs no translation. The brackets keep it from being read as
/// part of a size.
pub(super) fn with_extra_count(first: LocalText, more: usize) -> LocalText {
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
    /// Fills in the order's row: the goods, the quantity if there is one line, and the deadline while goods are
    /// outstanding. The status is the stage, `received` once complete, or `closed`.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.set_counterparty([&self.buyer, &self.seller].map(subject_of), lookup);
        if let Some(parts) = &self.parts {
            let more = usize::try_from(parts.count.saturating_sub(1)).unwrap_or_default();
            row.name = with_extra_count(name_of(&parts.product, lookup), more);
        } else if let Some(first) = self.lines.first() {
            row.name = with_extra_count(name_of(&first.product, lookup), self.lines.len() - 1);
            row.quantity = (self.lines.len() == 1).then(|| first.quantity.clone());
        }
        let received = self.stage == OrderStage::Agreed && self.is_complete();
        if received {
            row.set_status(RowStatus::Received);
        } else if self.closed {
            row.set_status(RowStatus::Closed);
        } else {
            row.set_status(self.stage);
        }
        row.place = Some(places::localised_name(&self.delivery.place));
        row.due = (self.completed_at().is_none() && !self.closed).then(|| self.delivery.by.to_string());
        row.single_sourced = !self.awaiting.is_empty();
    }
}
