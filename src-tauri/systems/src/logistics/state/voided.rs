//! Takes a void record out of the state of its shipment.

use super::{Offer, OpenException, Repacking, ShipmentState, Stage, millionths};
use crate::Payload;
use crate::logistics::records::{Packed, Restored, count_packages};
use crate::shared::amendment::Lifecycle;
use crate::shared::context::{RecordMeta, owned_by};
use crate::shared::goods::PartyRef;
use crate::shared::reservation::is_reservation;
use crate::shared::state_parts::{StoredPlace, insert_link, is_party};
use crate::shared::void::Void;
use ledger::{Hash, Subject, Time};

impl ShipmentState {
    pub(super) fn apply_void(&mut self, meta: &RecordMeta<'_>, subject: &Subject, void: &Void) {
        let restored = Restored::of(void);
        let former = restored.party.clone().unwrap_or(PartyRef::Party(*meta.party));
        self.awaiting.retain(|open| open.record != void.record);
        match &*void.original {
            Payload::ShipmentPlanned(_) => {
                self.stage = Stage::Cancelled;
                // This tells a void plan from one that an amendment has cancelled.
                if let Some(version) = &mut self.version {
                    version.lifecycle = Lifecycle::Active;
                }
                self.tells.truncate(self.held.len());
            }
            Payload::Packed(packed) if packed.shipment == *subject => self.unpack(meta, &void.record, packed),
            Payload::Departed(_) => self.undo_movement(&void.record, Stage::AtPlace, &restored),
            Payload::Arrived(_) => self.undo_movement(&void.record, Stage::UnderWay, &restored),
            Payload::Delivered(_) => self.undo_delivery(meta, &void.record, former),
            Payload::ShipmentReceived(_) => {
                self.received = false;
                self.bar_unseen_stock(meta);
            }
            Payload::CustodyStated(stated) => {
                self.holder = stated.from.clone();
                self.forget_time(stated.at.time);
            }
            Payload::HandoverOffered(offered) => {
                self.offer = None;
                self.forget_time(offered.at.time);
            }
            Payload::HandoverAccepted(accepted) => {
                self.offer = restored.time.zip(restored.packages).map(|(at, packages)| Offer {
                    at,
                    packages,
                    record: accepted.offer,
                    to: PartyRef::Party(*meta.party),
                });
                (self.holder, self.last) = (former, restored.time);
            }
            Payload::ExceptionRaised(raised) => {
                self.exceptions.retain(|open| open.record != void.record);
                if raised.expected.is_some() && raised.expected == self.expected {
                    self.expected = restored.time;
                }
            }
            Payload::ExceptionResolved(resolved) => {
                if let PartyRef::Party(party) = former {
                    let record = resolved.exception;
                    self.exceptions.push(OpenException { party, record });
                }
            }
            _ => {}
        }
    }

    /// Whether the void of its plan has cancelled it, which no amendment reverses.
    #[must_use]
    pub fn is_void(&self) -> bool {
        self.stage == Stage::Cancelled
            && self
                .version
                .is_none_or(|version| version.lifecycle == Lifecycle::Active)
    }

    /// How many packings may still be entered before later events.
    pub(crate) const fn owed_packings(&self) -> u8 {
        match self.repacking {
            Some(Repacking::Open(count)) => count,
            _ => 0,
        }
    }

    /// Lets the next record precede this time, if nothing later has happened.
    fn forget_time(&mut self, time: Time) {
        if self.last == Some(time) {
            self.last = self.events.last().map(|event| event.time);
        }
    }

    fn remove_event(&mut self, record: &Hash) {
        if let Some(index) = self.events.iter().position(|event| event.record == *record) {
            let removed = self.events.remove(index);
            self.forget_time(removed.time);
        }
    }

    fn unpack(&mut self, meta: &RecordMeta<'_>, record: &Hash, packed: &Packed) {
        for content in packed.total_contents() {
            self.take_content(&content.subject, millionths(&content.quantity));
            let index = self.contents().position(|goods| *goods == content.subject);
            if let Some(index) = index.filter(|index| self.amounts.get(*index) == Some(&0)) {
                self.amounts.remove(index);
                self.links.retain(|link| *link != content.subject);
            }
        }
        self.packages = self.packages.saturating_sub(count_packages(&packed.packages));
        if let Some(reserved) = &packed.reserved {
            self.packages = self.packages.saturating_sub(reserved.packages);
            self.links.retain(|link| !is_reservation(link));
            if let Some(earlier) = &reserved.after {
                insert_link(&mut self.links, earlier.clone());
            }
        }
        self.remove_event(record);
        let is_overtaken =
            self.has_departed() || !is_party(&self.holder, meta.party) || self.last > Some(packed.at.time);
        self.repacking = is_overtaken.then_some(Repacking::Open(self.owed_packings().saturating_add(1)));
        if !self.has_departed() && self.packages == self.cargo.unwrap_or(0) {
            self.place = None;
            self.stage = if self.packages == 0 {
                Stage::Planned
            } else {
                Stage::Packed
            };
        }
    }

    /// `usual` is the stage before a movement of its kind, for one that the state no longer lists.
    fn undo_movement(&mut self, record: &Hash, usual: Stage, restored: &Restored) {
        let index = self.events.iter().position(|event| event.record == *record);
        let before = index.and_then(|index| self.events.get(index)?.before);
        let next = index.and_then(|index| self.events.get_mut(index + 1));
        if let Some(next) = next.filter(|next| next.before.is_some()) {
            next.before = before;
        }
        let is_newest = (self.events.last()).is_none_or(|event| event.record == *record && !self.is_handed_on(event));
        if is_newest && matches!(self.stage, Stage::UnderWay | Stage::AtPlace) {
            self.stage = before.unwrap_or(if restored.place.is_some() { usual } else { Stage::Packed });
            let place = restored.place.as_ref().filter(|_| self.has_departed());
            self.place = place.map(StoredPlace::from_place);
            if self.stage == Stage::Packed && self.packages == 0 {
                self.stage = Stage::Planned;
            }
        }
        self.remove_event(record);
    }

    fn undo_delivery(&mut self, meta: &RecordMeta<'_>, record: &Hash, holder: PartyRef) {
        self.stage = Stage::AtPlace;
        self.holder = holder;
        self.remove_event(record);
        self.bar_unseen_stock(meta);
    }

    /// Bars repacking if a void takes the goods from a consignee that may have used them.
    fn bar_unseen_stock(&mut self, meta: &RecordMeta<'_>) {
        if self.is_with_consignee() {
            return;
        }
        let keeps_stock = match &self.consignee {
            PartyRef::Party(party) => party == meta.party,
            PartyRef::Partner(partner) => owned_by(partner, meta.party),
        };
        // The void has shown the rules only its author's stock of the whole shipment.
        if self.newest_reservation().is_some() || (!keeps_stock && !self.amounts.is_empty()) {
            self.repacking = Some(Repacking::Barred);
        }
    }
}
