//! Tracks an order's fulfilment from shipment events and goods receipts.

use super::order::{OrderState, add_clamped};
use super::packed::RECORD_BYTES;
use crate::Payload;
use crate::logistics::records::{
    Arrived, CitedMovement, Corrected, CorrectionReason, Departed, Restored, ShipmentPlanned,
};
use crate::marketplace::records::Received;
use crate::shared::binary::shorten;
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{BlockContext, Lookup, RecordMeta, Result, owned_by};
use crate::shared::facts::ShipmentFacts;
use crate::shared::goods::{PartyRef, Place};
use crate::shared::order_terms::{MAX_LISTED_SHIPMENTS, short_mark};
use crate::shared::record_body::own_subject;
use crate::shared::state_parts::{StoredPlace, is_party};
use crate::shared::void::Void;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// A shipment as tracked by its order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OrderShipment {
    /// When its goods first reached the delivery place.
    pub arrived: Option<Time>,
    /// When the buyer counted its goods; the first non-zero count fixes the time.
    pub counted: Option<Time>,
    /// Delivery is attested by a party other than the seller.
    pub delivered: bool,
    /// The quantity counted by the buyer, summed over all products in millionths.
    pub found: i64,
    /// The record that reported the arrival, which may be corrected.
    pub record: Option<Hash>,
    pub shipment: ShipmentId,
}

/// How an order names a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum ShipmentId {
    /// By its subject.
    Subject(Subject),
    /// In a packed list.
    #[serde(skip)]
    Mark {
        /// The buyer planned it.
        by_buyer: bool,
        /// The short mark of its subject.
        mark: Hash,
    },
}

impl ShipmentId {
    /// The short mark of its subject.
    pub(crate) fn mark(&self) -> Hash {
        match self {
            Self::Subject(subject) => short_mark(subject),
            Self::Mark { mark, .. } => *mark,
        }
    }

    fn is_planned_by(&self, buyer: &PartyRef) -> bool {
        match self {
            Self::Subject(subject) => matches!(buyer, PartyRef::Party(buyer) if owned_by(subject, buyer)),
            Self::Mark { by_buyer, .. } => *by_buyer,
        }
    }
}

impl OrderShipment {
    /// The earlier of the arrival and the buyer's count; none if the count was zero.
    pub(crate) fn arrival_time(&self) -> Option<Time> {
        let arrival = self.arrived.into_iter().chain(self.counted).min();
        arrival.filter(|_| self.found > 0 || self.counted.is_none())
    }

    /// Whether it is reported as arrived or delivered, so the buyer can count it. A delivery may name the place
    /// differently.
    pub(crate) const fn has_arrived(&self) -> bool {
        self.arrived.is_some() || self.delivered
    }
}

impl OrderState {
    /// When the last goods arrived, if all have. As in the order's contract, quantities are the buyer's counts. Once
    /// the order is complete no other shipment is awaited; a shortfall after every shipment was counted means it is
    /// incomplete. Shipments planned by the buyer count only where the seller's fall short, and are never awaited.
    pub(crate) fn completed_at(&self) -> Option<Time> {
        let complete = self.is_complete();
        let listed = || {
            self.lines
                .iter()
                .filter_map(|line| line.quantity.millionths())
                .sum::<i64>()
        };
        let ordered = self.parts.as_ref().map_or_else(listed, |parts| parts.ordered);
        let shipments = self.shipments.iter();
        let shipments = shipments.filter(|tracked| tracked.found > 0 || (!complete && tracked.counted.is_none()));
        let (own, mut awaited): (Vec<&OrderShipment>, Vec<&OrderShipment>) =
            shipments.partition(|tracked| self.is_planned_by_buyer(&tracked.shipment));
        let counted = |awaited: &[&OrderShipment]| awaited.iter().all(|tracked| tracked.counted.is_some());
        let received: i64 = awaited.iter().map(|tracked| tracked.found).sum();
        if counted(&awaited) && received < ordered {
            awaited.extend(own.into_iter().filter(|tracked| tracked.arrival_time().is_some()));
        }
        if !complete && counted(&awaited) {
            return None;
        }
        let arrival: Option<Vec<Time>> = awaited.into_iter().map(OrderShipment::arrival_time).collect();
        arrival?.into_iter().max()
    }

    /// Whether the buyer planned the shipment itself, so that it is single-sourced.
    pub(crate) fn is_planned_by_buyer(&self, shipment: &ShipmentId) -> bool {
        shipment.is_planned_by(&self.buyer)
    }

    /// The position of a shipment among those that it tracks.
    #[must_use]
    pub fn shipment_index(&self, shipment: &Subject) -> Option<usize> {
        let wanted = short_mark(shipment);
        self.shipments.iter().position(|tracked| match &tracked.shipment {
            ShipmentId::Subject(subject) => subject == shipment,
            ShipmentId::Mark { mark, .. } => *mark == wanted,
        })
    }

    /// A shipment whose goods `author` may count on the order: it is delivered, in the author's custody, or reported at
    /// the delivery place. The consignee's own receipt is not enough, because a count dates the seller's delivery.
    #[must_use]
    pub fn countable_shipment(
        &self,
        shipment: &Subject,
        facts: Option<ShipmentFacts<'_>>,
        author: &Party,
    ) -> Option<&OrderShipment> {
        let is_handed_over = facts.is_some_and(|facts| facts.delivered || is_party(facts.holder, author));
        let tracked = self.shipments.get(self.shipment_index(shipment)?)?;
        (is_handed_over || tracked.arrived.is_some()).then_some(tracked)
    }

    /// Shortens the ids to what a packed list holds.
    pub(super) fn compact_shipments(&mut self) {
        if self.shipments.len() <= MAX_LISTED_SHIPMENTS {
            return;
        }
        for tracked in &mut self.shipments {
            let by_buyer = tracked.shipment.is_planned_by(&self.buyer);
            let mark = tracked.shipment.mark();
            tracked.shipment = ShipmentId::Mark { by_buyer, mark };
            tracked.record = tracked.record.map(shorten::<RECORD_BYTES>);
        }
    }

    pub(super) fn apply_receipt(&mut self, record: &Received, at: &BlockContext<'_>) {
        for (product, received, rejected) in record.quantity_deltas() {
            if let Some(index) = self.line_index(product) {
                add_clamped(&mut self.received, index, received);
                add_clamped(&mut self.rejected, index, rejected);
            }
        }
        let Some(tracked) = self.shipment_mut(&record.shipment) else {
            return;
        };
        // A recount corrects the amounts but not the arrival date, unless the earlier count was zero.
        let before = tracked.found;
        let day = tracked.counted.filter(|_| before > 0);
        tracked.counted = day.into_iter().chain([record.at.time]).min();
        tracked.found = (before + record.total_delta()).clamp(0, MAX_MILLIONTHS);
        if before == 0 && tracked.found > 0 {
            self.start_withdrawal_period(&record.shipment, at.time);
        }
    }

    /// Starts the withdrawal period. A later count does not extend it, nor does a shipment that the buyer planned
    /// itself.
    fn start_withdrawal_period(&mut self, shipment: &Subject, now: Time) {
        let own = self.is_planned_by_buyer(&ShipmentId::Subject(shipment.clone()));
        let known = self
            .shipment_mut(shipment)
            .is_none_or(|tracked| std::mem::replace(&mut tracked.delivered, true));
        if !known && (self.came.is_none() || !own) {
            self.came = Some(now);
        }
    }

    fn shipment_mut(&mut self, shipment: &Subject) -> Option<&mut OrderShipment> {
        let index = self.shipment_index(shipment)?;
        self.shipments.get_mut(index)
    }

    /// Tracks a new shipment. Return shipments to the seller still notify the order but are not tracked.
    fn track_shipment(&mut self, meta: &RecordMeta<'_>, record: &ShipmentPlanned) {
        let shipment = own_subject("shipment", meta.party, &record.number);
        let shipment = shipment.ok().filter(|_| record.consignee != self.seller);
        self.shipments.extend(shipment.map(|shipment| OrderShipment {
            arrived: None,
            counted: None,
            delivered: false,
            found: 0,
            record: None,
            shipment: ShipmentId::Subject(shipment),
        }));
    }

    fn is_delivery_place(&self, place: &Place) -> bool {
        self.delivery.place.is_same(&StoredPlace::from_place(place))
    }

    /// Whether a contract on the order would have to know of this record. Movements on the way change no clause.
    pub(super) fn outdates_facts(&self, payload: &Payload) -> bool {
        match payload.voided().unwrap_or(payload) {
            Payload::Departed(Departed { place, .. }) | Payload::Arrived(Arrived { place, .. }) => {
                self.is_delivery_place(place)
            }
            Payload::ShipmentPlanned(_)
            | Payload::Delivered(_)
            | Payload::ShipmentCorrected(_)
            | Payload::GoodsReceived(_)
            | Payload::Invoiced(_)
            | Payload::InvoiceAnswered(_)
            | Payload::InvoicePaid(_)
            | Payload::PaymentConfirmed(_)
            | Payload::CustomsDecided(_)
            | Payload::AppealAnswered(_)
            | Payload::ChangeAnswered(_)
            | Payload::ContractAccepted(_) => true,
            _ => false,
        }
    }

    /// Records the first arrival at the delivery place.
    fn mark_arrived(&mut self, record: Hash, shipment: &Subject, time: Time) {
        let tracked = self.shipment_mut(shipment).filter(|tracked| tracked.arrived.is_none());
        if let Some(tracked) = tracked {
            (tracked.arrived, tracked.record) = (Some(time), Some(record));
        }
    }

    /// A delivery signed by the buyer, or to a buyer without a key, counts wherever it took place.
    fn delivers_anywhere(&self, author: &Party) -> bool {
        !matches!(&self.buyer, PartyRef::Party(buyer) if buyer != author)
    }

    /// Takes the first of these movements that is an arrival, unless the shipment still has one.
    fn restore_arrival<'a>(&mut self, shipment: &Subject, cites: impl Iterator<Item = &'a CitedMovement>) {
        for cited in cites {
            if self.is_delivery_place(&cited.place) || (cited.delivery && self.delivers_anywhere(&cited.party)) {
                self.mark_arrived(cited.record, shipment, cited.time);
            }
        }
    }

    /// Applies a movement correction. A movement corrected to the delivery place counts from the given time, or else
    /// from the block time.
    fn apply_correction(&mut self, record: &Corrected, at: &BlockContext<'_>) {
        let to = record.place.as_ref().map(|place| self.is_delivery_place(place));
        let time = record.at.as_ref().map(|at| at.time);
        let Some(tracked) = self.shipment_mut(&record.shipment) else {
            return;
        };
        if [Some(record.record), Some(shorten::<RECORD_BYTES>(record.record))].contains(&tracked.record) {
            let undone = record.reason == CorrectionReason::DidNotOccur || to == Some(false);
            tracked.arrived = time.or(tracked.arrived).filter(|_| !undone);
            tracked.record = tracked.record.filter(|_| !undone);
            let others = record
                .cites
                .iter()
                .flatten()
                .filter(|cited| cited.record != record.record);
            self.restore_arrival(&record.shipment, others);
        } else if to == Some(true) {
            self.mark_arrived(record.record, &record.shipment, time.unwrap_or(at.time));
        }
    }

    /// Applies an event of one of the order's shipments.
    pub(super) fn apply_shipment_event(
        &mut self,
        subject: &Subject,
        meta: &RecordMeta<'_>,
        payload: &Payload,
        at: &BlockContext<'_>,
    ) {
        match payload {
            Payload::ShipmentPlanned(record) if record.orders.iter().flatten().any(|order| order == subject) => {
                self.track_shipment(meta, record);
            }
            // A departure from the delivery place (EXW, FCA, FOB) implies that the goods were there.
            Payload::Departed(Departed {
                shipment, place, at, ..
            })
            | Payload::Arrived(Arrived {
                shipment, place, at, ..
            }) if self.is_delivery_place(place) => {
                if let Some(tracked) = self.shipment_mut(shipment).filter(|_| payload.is_reported()) {
                    // A late report may show that they were there earlier.
                    tracked.arrived = tracked.arrived.filter(|known| *known <= at.time);
                }
                self.mark_arrived(meta.id, shipment, at.time);
            }
            Payload::Delivered(record) => {
                if self.delivers_anywhere(meta.party) || self.is_delivery_place(&record.place) {
                    self.mark_arrived(meta.id, &record.shipment, record.at.time);
                }
                if !is_party(&self.seller, meta.party) {
                    self.start_withdrawal_period(&record.shipment, at.time);
                }
            }
            Payload::ShipmentCorrected(record) => self.apply_correction(record, at),
            Payload::LogisticsVoided(void) | Payload::MarketplaceVoided(void) => self.undo_shipment_event(meta, void),
            _ => {}
        }
    }
}

/// Voids of the records about an order's shipments.
impl OrderState {
    fn undo_shipment_event(&mut self, meta: &RecordMeta<'_>, void: &Void) {
        match &*void.original {
            Payload::ShipmentPlanned(plan) => self.drop_shipment(meta, plan),
            Payload::Departed(Departed { shipment, .. }) | Payload::Arrived(Arrived { shipment, .. }) => {
                self.undo_arrival(shipment, void);
            }
            Payload::Delivered(delivered) => {
                self.undo_arrival(&delivered.shipment, void);
                self.undo_delivery(&delivered.shipment);
            }
            Payload::GoodsReceived(receipt) => self.undo_receipt(meta, void, receipt),
            _ => {}
        }
    }

    fn drop_shipment(&mut self, meta: &RecordMeta<'_>, plan: &ShipmentPlanned) {
        let shipment = own_subject("shipment", meta.party, &plan.number).ok();
        let Some(index) = shipment.and_then(|shipment| self.shipment_index(&shipment)) else {
            return;
        };
        // A packed list has no subjects with which to become a plain one. A count of nothing is not awaited either.
        if self.shipments.len() == MAX_LISTED_SHIPMENTS + 1 {
            self.shipments[index].counted = Some(self.delivery.by);
        } else {
            self.shipments.remove(index);
        }
    }

    /// Whether this record, with its corrections, reports a shipment's arrival after the deadline.
    pub(crate) fn is_late_by(&self, record: Hash) -> bool {
        let ids = [Some(record), Some(shorten::<RECORD_BYTES>(record))];
        let mut shipments = self.shipments.iter();
        shipments.any(|tracked| ids.contains(&tracked.record) && tracked.arrived > Some(self.delivery.by))
    }

    fn undo_arrival(&mut self, shipment: &Subject, void: &Void) {
        let ids = [Some(void.record), Some(shorten::<RECORD_BYTES>(void.record))];
        if let Some(tracked) = self
            .shipment_mut(shipment)
            .filter(|tracked| ids.contains(&tracked.record))
        {
            (tracked.arrived, tracked.record) = (None, None);
            self.restore_arrival(shipment, void.cites.iter().flatten());
        }
    }

    fn undo_delivery(&mut self, shipment: &Subject) {
        if let Some(tracked) = self.shipment_mut(shipment) {
            tracked.delivered &= tracked.found > 0;
        }
        self.came = self
            .came
            .filter(|_| self.shipments.iter().any(|tracked| tracked.delivered));
    }

    fn undo_receipt(&mut self, meta: &RecordMeta<'_>, void: &Void, receipt: &Received) {
        for (product, received, rejected) in receipt.quantity_deltas() {
            if let Some(index) = self.line_index(product) {
                add_clamped(&mut self.received, index, -received);
                add_clamped(&mut self.rejected, index, -rejected);
            }
        }
        self.restore_tally(receipt);
        if let (Some(parts), Some(fulfilment)) = (&mut self.parts, Restored::of(void).fulfilment) {
            (parts.complete, parts.received) = fulfilment;
        }
        if let Some(tracked) = self.shipment_mut(&receipt.shipment) {
            tracked.found = (tracked.found - receipt.total_delta()).clamp(0, MAX_MILLIONTHS);
            tracked.counted = tracked.counted.filter(|_| receipt.instead.is_some());
        }
        // A buyer must not restart its withdrawal period, which a delivery may have begun.
        if is_party(&self.seller, meta.party) {
            self.undo_delivery(&receipt.shipment);
        }
    }

    fn restore_tally(&mut self, receipt: &Received) {
        if let (Some(parts), Some(closing)) = (&mut self.parts, &receipt.parts) {
            parts.tally = closing.reads.get(1).cloned();
            self.rebuild_links();
        }
    }

    /// [`Restored::fulfilment`] for the newest receipt of a large order without a contract; none for other orders.
    ///
    /// # Errors
    /// If a part cannot be looked up.
    pub fn fulfilment_before(&self, receipt: &Received, lookup: &Lookup<'_>) -> Result<Option<(bool, bool)>> {
        if self.parts.is_none() || self.contract.is_some() {
            return Ok(None);
        }
        let mut before = self.clone();
        before.restore_tally(receipt);
        let mut before = before.joined(lookup)?;
        before.parts = None;
        Ok(Some((before.is_complete(), !before.nothing_received())))
    }
}
