//! The state of an order and its transitions. Shipment events reach it by propagation.

use super::fulfilment::OrderShipment;
use super::returns::OpenReturn;
use crate::Payload;
use crate::marketplace::records::{Change, Delivery, OrderEntered, Periods, closing_of, return_order};
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::{OrderFacts, StatedFacts};
use crate::shared::goods::PartyRef;
use crate::shared::order_parts::OrderParts;
use crate::shared::order_terms::{Incoterm, Line, short_mark};
use crate::shared::parts::Parts;
use crate::shared::record_body::own_subject;
use crate::shared::state_parts::{PendingConfirmation, StoredPlace, insert_link, subject_of};
use crate::shared::subject_state::SubjectState;
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Time past the deadline, with nothing received, after which either side may cancel alone.
const NON_DELIVERY_GRACE_MILLIS: i64 = 30 * DAY_MILLIS;

/// Byte budget for lines, their quantities and their product links. With every other member at its maximum the state
/// stays below 16 KiB.
pub(crate) const MAX_LINE_BYTES: usize = 7_800;

/// The stage of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OrderStage {
    /// The buyer has asked for a price.
    Enquired,
    /// The seller has quoted a price.
    Quoted,
    /// The buyer has ordered, the seller has not answered.
    Ordered,
    /// Both are bound.
    Agreed,
    /// Declined or withdrawn before it was binding.
    Declined,
    /// Cancelled after it was binding.
    Cancelled,
}

/// An order: `order:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OrderState {
    /// Entered for a partner who has not confirmed it.
    pub awaiting: Vec<PendingConfirmation>,
    pub buyer: PartyRef,
    /// Witnessed time at which the withdrawal period starts: a party other than the seller reported the last delivery,
    /// or else the buyer counted the goods.
    pub came: Option<Time>,
    /// The open change proposal.
    pub change: Option<OpenChange>,
    /// From rule set 3 on: it is agreed, and no further goods are awaited.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub closed: bool,
    pub contract: Option<Subject>,
    /// Delivery terms.
    pub delivery: Terms,
    /// The lines ordered or enquired about; empty, like the quantities per line, if they are in parts.
    pub lines: Vec<Line>,
    /// Products, or the parts, and both sides.
    pub links: Vec<Subject>,
    /// The open offer: the quotation or order that the next record answers.
    pub offer: Option<Hash>,
    /// The parts that hold the lines of a large order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parts: Option<OrderParts>,
    /// Payment and withdrawal periods.
    pub periods: Option<Periods>,
    /// Commitment to the prices.
    pub prices: Option<Hash>,
    /// Received quantity per line, in millionths of its unit.
    pub received: Vec<i64>,
    /// Rejected quantity per line.
    pub rejected: Vec<i64>,
    /// Quantity per line that is returned or in an open return.
    pub returned: Vec<i64>,
    /// Open returns, and refunds that the buyer has not confirmed; at most 8.
    pub returns: Vec<OpenReturn>,
    pub seller: PartyRef,
    /// The shipments that carry its goods, oldest first; at most 102, and packed if more than 12.
    #[serde(with = "super::packed")]
    pub shipments: Vec<OrderShipment>,
    /// Current stage.
    pub stage: OrderStage,
    /// The facts stated for an offered contract, until something happens that it would have to know.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stated: Option<StatedFacts>,
    /// Subscribers: the contract and both sides' credit files.
    pub tells: Vec<Subject>,
    /// Last witnessed time at which a quotation can be taken, or an order accepted.
    pub until: Option<Time>,
    /// From rule set 3 on: it is cancelled because its entry is void, and its number is free.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub void: bool,
}

/// Delivery terms in the compact form stored in states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Terms {
    /// Delivery deadline.
    pub by: Time,
    pub incoterm: Incoterm,
    /// The delivery place.
    pub place: StoredPlace,
}

/// An open change proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenChange {
    /// The proposer.
    pub by: Party,
    /// SHA-256 of the change in canonical form.
    pub change: Hash,
    /// Commitment to the new prices.
    pub prices: Option<Hash>,
    /// RecordId.
    pub record: Hash,
}

/// Converts delivery terms to their stored form.
pub(crate) fn stored_terms(delivery: &Delivery) -> Terms {
    Terms {
        by: delivery.by,
        incoterm: delivery.incoterm,
        place: StoredPlace::from_place(&delivery.place),
    }
}

/// SHA-256 of a change in canonical form.
pub(crate) fn change_hash(change: &Change) -> Hash {
    // Its texts were validated with the body, so it has a canonical form.
    Hash::of(&ledger::canonical::to_bytes(change).unwrap_or_default())
}

/// Bytes that lines take in the state, including their quantities and product links.
pub(crate) fn line_bytes(lines: &[Line]) -> usize {
    lines.iter().map(|line| 2 * line.product.as_str().len() + 150).sum()
}

/// Adds `delta` to the amount at `index`, clamped to the serialisable range.
pub(super) fn add_clamped(amounts: &mut [i64], index: usize, delta: i64) {
    if let Some(sum) = amounts.get_mut(index) {
        *sum = sum.saturating_add(delta).clamp(0, MAX_MILLIONTHS);
    }
}

impl OrderState {
    fn new(buyer: PartyRef, seller: PartyRef, lines: &[Line], delivery: &Delivery, stage: OrderStage) -> Self {
        let mut order = Self {
            awaiting: Vec::new(),
            buyer,
            came: None,
            change: None,
            closed: false,
            contract: None,
            delivery: stored_terms(delivery),
            lines: Vec::new(),
            links: Vec::new(),
            offer: None,
            parts: None,
            periods: None,
            prices: None,
            received: Vec::new(),
            rejected: Vec::new(),
            returned: Vec::new(),
            returns: Vec::new(),
            seller,
            shipments: Vec::new(),
            stage,
            stated: None,
            tells: Vec::new(),
            until: None,
            void: false,
        };
        order.set_lines(lines);
        order
    }

    /// A binding order that one side entered for both.
    fn entered(meta: &RecordMeta<'_>, record: &OrderEntered) -> Self {
        let buyer = record.buyer.clone();
        let seller = record.seller.clone();
        let we_buy = buyer == PartyRef::Party(*meta.party);
        let who = if we_buy { seller.clone() } else { buyer.clone() };
        let mut order = Self::new(buyer, seller, &record.lines, &record.delivery, OrderStage::Agreed);
        (order.periods, order.prices) = (record.periods, meta.commitment("prices"));
        order.awaiting.push(PendingConfirmation { record: meta.id, who });
        order
    }

    /// The index of a product's line.
    pub(crate) fn line_index(&self, product: &Subject) -> Option<usize> {
        self.lines.iter().position(|line| line.product == *product)
    }

    /// Whether everything ordered has been received.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        if let Some(parts) = &self.parts {
            return parts.complete;
        }
        let mut lines = self.lines.iter().zip(&self.received);
        lines.all(|(line, received)| line.quantity.millionths().is_some_and(|ordered| *received >= ordered))
    }

    /// Whether nothing has been received.
    pub(crate) fn nothing_received(&self) -> bool {
        let in_parts = self.parts.as_ref().is_some_and(|parts| parts.received);
        !in_parts && self.received.iter().all(|received| *received == 0)
    }

    /// Whether nothing was received long after the deadline, so either side may cancel alone.
    pub(crate) fn is_long_undelivered(&self, now: Time) -> bool {
        !self.closed && self.nothing_received() && now > self.delivery.by.plus_millis(NON_DELIVERY_GRACE_MILLIS)
    }

    /// Replaces the lines, preserving each product's received, rejected and returned quantities.
    fn set_lines(&mut self, lines: &[Line]) {
        let known = |amounts: &[i64]| -> Vec<i64> {
            let amount = |line: &Line| amounts.get(self.line_index(&line.product)?).copied();
            lines.iter().map(|line| amount(line).unwrap_or_default()).collect()
        };
        let [received, rejected, returned] = [&self.received, &self.rejected, &self.returned].map(|sums| known(sums));
        (self.received, self.rejected, self.returned) = (received, rejected, returned);
        (self.lines, self.parts) = (lines.to_vec(), None);
        self.rebuild_links();
    }

    /// Takes over the lines and sums that a closing record states for this order.
    fn apply_closing(&mut self, subject: &Subject, payload: &Payload) {
        // A return shipment may also notify other orders.
        let is_of_other = matches!(payload, Payload::ReturnClosed(record) if record.order != *subject);
        let stated = closing_of(payload).and_then(|closing| closing.order.as_ref());
        if let Some(stated) = stated.filter(|_| !is_of_other) {
            self.parts = Some(stated.clone());
            self.rebuild_links();
        }
    }

    pub(super) fn rebuild_links(&mut self) {
        let products = self.lines.iter().map(|line| line.product.clone());
        let sides = [&self.buyer, &self.seller].map(subject_of);
        let parts = self.parts.iter().flat_map(OrderParts::lists).flat_map(Parts::subjects);
        let mut links = Vec::new();
        products
            .chain(parts)
            .chain(sides)
            .for_each(|subject| insert_link(&mut links, subject));
        self.links = links;
    }

    /// Subscribes a party's credit file to the order.
    fn subscribe_credit_file(&mut self, party: &Party) {
        if let Ok(credit) = own_subject("credit", party, "self") {
            insert_link(&mut self.tells, credit);
        }
    }

    /// Replaces the keyless partner with the party that confirmed the order.
    fn confirm_partner(&mut self, party: &Party) {
        for open in std::mem::take(&mut self.awaiting) {
            for side in [&mut self.buyer, &mut self.seller] {
                if *side == open.who {
                    *side = PartyRef::Party(*party);
                }
            }
        }
        self.rebuild_links();
        // A single-sourced order affects no credit file; now both sides have signed.
        for side in [self.buyer.clone(), self.seller.clone()] {
            if let PartyRef::Party(party) = side {
                self.subscribe_credit_file(&party);
            }
        }
    }

    fn apply_change(&mut self, change: &Change, prices: Option<Hash>) {
        match change {
            Change::Lines(lines) => {
                self.set_lines(lines);
                self.prices = prices;
            }
            Change::Delivery(delivery) => {
                let before = std::mem::replace(&mut self.delivery, stored_terms(delivery));
                if !before.place.is_same(&self.delivery.place) {
                    // Shipments without counted goods have yet to reach the new place.
                    let tracked = self.shipments.iter_mut().filter(|tracked| tracked.found == 0);
                    tracked.for_each(|tracked| (tracked.arrived, tracked.record) = (None, None));
                }
            }
            Change::Cancel {} => (self.stage, self.closed) = (OrderStage::Cancelled, false),
            Change::Periods(periods) => self.periods = Some(*periods),
            Change::Partner(partner) => {
                let awaited = self.awaiting.iter_mut().map(|open| &mut open.who);
                for side in awaited.chain([&mut self.buyer, &mut self.seller]) {
                    if let PartyRef::Partner(known) = side {
                        known.clone_from(partner);
                    }
                }
                self.rebuild_links();
            }
            Change::Close {} => self.closed = true,
            Change::Reopen {} if self.stage == OrderStage::Declined => self.stage = OrderStage::Quoted,
            Change::Reopen {} => (self.stage, self.closed) = (OrderStage::Agreed, false),
        }
    }

    /// Whether one side has no key, so that the order binds no other firm and counts in no credit file.
    pub(crate) const fn has_keyless_side(&self) -> bool {
        matches!(self.buyer, PartyRef::Partner(_)) || matches!(self.seller, PartyRef::Partner(_))
    }
}

impl SubjectState for OrderState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        if type_of(subject) != "order" {
            return None;
        }
        let author = PartyRef::Party(*meta.party);
        let mut order = match payload {
            Payload::Enquired(record) => {
                let seller = PartyRef::Party(record.seller);
                let mut order = Self::new(author, seller, &record.lines, &record.delivery, OrderStage::Enquired);
                order.subscribe_credit_file(meta.party);
                order
            }
            Payload::Ordered(record) => {
                let seller = PartyRef::Party(record.seller);
                let mut order = Self::new(author, seller, &record.lines, &record.delivery, OrderStage::Ordered);
                order.subscribe_credit_file(meta.party);
                (order.offer, order.prices) = (Some(meta.id), meta.commitment("prices"));
                (order.periods, order.until) = (record.periods, record.until);
                order
            }
            Payload::QuotationIssued(record) => {
                let buyer = record.buyer.clone();
                let mut order = Self::new(buyer, author, &record.lines, &record.delivery, OrderStage::Quoted);
                (order.offer, order.prices) = (Some(meta.id), meta.commitment("prices"));
                (order.periods, order.until) = (record.periods, Some(record.until));
                order
            }
            Payload::OrderEntered(record) => Self::entered(meta, record),
            _ => return None,
        };
        order.apply_closing(subject, payload);
        Some(order)
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.apply_in_place(subject, meta, payload, at);
        next
    }

    fn apply_in_place(&mut self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) {
        let stated_before = self.stated.filter(|_| !self.outdates_facts(payload));
        match payload {
            Payload::Quoted(record) => {
                self.set_lines(&record.lines);
                self.delivery = stored_terms(&record.delivery);
                self.stage = OrderStage::Quoted;
                (self.offer, self.prices) = (Some(meta.id), meta.commitment("prices"));
                (self.periods, self.until) = (record.periods, Some(record.until));
            }
            // The order accepts a quotation, whose terms stay unchanged.
            Payload::Ordered(record) => {
                self.stage = OrderStage::Ordered;
                (self.offer, self.until) = (Some(meta.id), record.until);
                if record.order.is_some() {
                    self.subscribe_credit_file(meta.party);
                }
            }
            Payload::OrderEntered(record) => *self = Self::entered(meta, record),
            _ if matches!(payload.voided(), Some(Payload::OrderEntered(_))) => {
                (self.stage, self.void, self.closed) = (OrderStage::Cancelled, true, false);
                (self.awaiting, self.change) = (Vec::new(), None);
            }
            Payload::MarketplaceVoided(void) if return_order(&void.original) == Some(subject) => {
                self.apply_return_void(void)
            }
            Payload::OrderAccepted(_) => {
                self.stage = OrderStage::Agreed;
                self.until = None;
                self.subscribe_credit_file(meta.party);
            }
            Payload::OrderDeclined(_) if self.stage == OrderStage::Agreed => self.stage = OrderStage::Cancelled,
            Payload::OrderDeclined(_) => self.stage = OrderStage::Declined,
            Payload::OrderConfirmed(_) => self.confirm_partner(meta.party),
            Payload::ChangeOffered(record) => {
                let parts = record.parts.as_ref().and_then(|closing| closing.lines.as_ref());
                self.change = Some(OpenChange {
                    by: *meta.party,
                    change: parts.map_or_else(|| change_hash(&record.change), |parts| parts.digest),
                    prices: meta.commitment("prices"),
                    record: meta.id,
                });
            }
            Payload::ChangeAnswered(record) => {
                let prices = self.change.take().and_then(|open| open.prices);
                record
                    .agreed
                    .iter()
                    .for_each(|change| self.apply_change(change, prices));
            }
            Payload::GoodsReceived(record) => self.apply_receipt(record, at),
            Payload::ReturnAsked(record) => self.apply_return_requested(meta, record, at),
            Payload::ReturnAnswered(record) => self.apply_return_answered(record),
            Payload::ReturnClosed(record) => self.apply_return_closed(record),
            Payload::RefundAnswered(record) => self.apply_refund_answered(record),
            Payload::ContractAccepted(record) if record.order == *subject && self.contract.is_none() => {
                self.contract = Some(record.contract.clone());
                insert_link(&mut self.tells, record.contract.clone());
            }
            _ => self.apply_shipment_event(subject, meta, payload, at),
        }
        self.stated = match payload {
            Payload::FactsStated(stated) => Some(StatedFacts {
                contract: short_mark(&stated.contract),
                record: meta.id,
            }),
            _ => stated_before,
        };
        self.apply_closing(subject, payload);
        self.compact_shipments();
    }

    fn is_vacant(&self) -> bool {
        self.void
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.awaiting
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }

    /// The delivery status once goods are shipped; for late goods, the days late rounded up.
    fn summary(&self, _now: Time) -> Option<(&'static str, i64)> {
        if self.shipments.is_empty() {
            return None;
        }
        let Some(last) = self.completed_at() else {
            let none = if self.nothing_received() {
                "not-there"
            } else {
                "part-there"
            };
            return Some((none, 0));
        };
        let late = last.millis() - self.delivery.by.millis();
        Some(if late > 0 {
            ("there-late", (late - 1) / DAY_MILLIS + 1)
        } else {
            ("there", 0)
        })
    }

    fn order(&self) -> Option<OrderFacts<'_>> {
        let sent = |tracked: &OrderShipment| tracked.counted.is_some() && !self.is_planned_by_buyer(&tracked.shipment);
        Some(OrderFacts {
            buyer: &self.buyer,
            seller: &self.seller,
            binding: self.stage == OrderStage::Agreed,
            lines: &self.lines,
            parts: self.parts.as_ref(),
            incoterm: self.delivery.incoterm,
            place: &self.delivery.place,
            deadline: self.delivery.by,
            contract: self.contract.as_ref(),
            planned: !self.shipments.is_empty(),
            received: self.shipments.iter().any(sent),
            received_amounts: &self.received,
            rejected_amounts: &self.rejected,
            stated: self.stated,
        })
    }
}
