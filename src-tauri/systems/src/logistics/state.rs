//! The state of a shipment and its transitions.

mod voided;

use super::records::{CorrectionReason, MAX_MOVEMENTS, ShipmentPlanned, count_packages};
use crate::shared::amendment::{Lifecycle, Version};
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::ShipmentFacts;
use crate::shared::goods::{PartyRef, Place, Quantity};
use crate::shared::record_body::own_subject;
use crate::shared::reservation::is_reservation;
use crate::shared::state_parts::{PendingConfirmation, StoredPlace, insert_link, subject_of};
use crate::shared::stock;
use crate::shared::subject_state::SubjectState;
use crate::{Payload, RuleSet};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Unconfirmed custody statements per shipment.
pub(crate) const MAX_AWAITING: usize = 6;
/// Open exceptions per shipment.
pub(crate) const MAX_OPEN_EXCEPTIONS: usize = 10;
/// Lots and items per shipment.
pub(crate) const MAX_CONTENTS: usize = 100;
/// Byte budget for contents, orders and the forwarder. With every other member at its maximum the state stays below 16 KiB.
pub(crate) const MAX_CONTENT_BYTES: usize = 5_600;

/// The stage of a shipment's journey.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    /// Planned, nothing packed.
    Planned,
    /// Packed, not departed.
    Packed,
    /// Between two places.
    UnderWay,
    /// At a place on the route.
    AtPlace,
    /// Delivered to the consignee.
    Delivered,
    /// Cancelled before departure.
    Cancelled,
}

/// What a void has changed about packing a shipment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Repacking {
    /// So many packings were voided after later events, and may be entered anew before them.
    Open(u8),
    /// A delivery or receipt was voided, and the rules could not see whether goods were taken.
    Barred,
}

/// A shipment: `shipment:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShipmentState {
    /// For each lot and item among `links`, in that order: how much the shipment holds, in millionths of the unit. After
    /// delivery the consignee takes from it.
    pub amounts: Vec<i64>,
    /// Custody statements and deliveries that the other side has not confirmed; at most 6.
    pub awaiting: Vec<PendingConfirmation>,
    /// How many of its packages are cargo without lots.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cargo: Option<u32>,
    pub consignee: PartyRef,
    /// The consignor (shipper).
    pub consignor: PartyRef,
    /// Container number.
    pub container: Option<String>,
    pub destination: StoredPlace,
    /// Agreed delivery date.
    pub due: Option<Time>,
    /// The last 8 movements, oldest first.
    pub events: Vec<Movement>,
    /// Open exceptions; at most 10.
    pub exceptions: Vec<OpenException>,
    /// The most recently reported ETA.
    pub expected: Option<Time>,
    /// From rule set 3 on: it no longer names a firm or filing that it once did. Their stakes go on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub former_readers: bool,
    /// From rule set 6 on: the firm that tracks it without having custody.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forwarder: Option<PartyRef>,
    /// For each customs filing in `tells`, in that order: the decision that holds the goods, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub held: Vec<Option<Hash>>,
    /// The current holder of custody.
    pub holder: PartyRef,
    /// Time of the last movement or change of custody; no later record may claim an earlier time.
    pub last: Option<Time>,
    /// The contents, the reservation that leads to further contents, and the parties and partners needed to check
    /// authorisation.
    pub links: Vec<Subject>,
    /// The open custody offer.
    pub offer: Option<Offer>,
    /// Where the journey begins.
    pub origin: StoredPlace,
    /// How many packages were packed.
    pub packages: u32,
    /// The last known place.
    pub place: Option<StoredPlace>,
    /// From rule set 4 on: the consignee has stated that it has the goods.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub received: bool,
    /// The record with which a seller closed a return using this shipment. A shipment closes only one return.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refunded: Option<Hash>,
    /// From rule set 3 on, after a void.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repacking: Option<Repacking>,
    pub stage: Stage,
    /// Subscribers: the orders whose goods it carries (at most 12) and its customs filings (at most 8).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tells: Vec<Subject>,
    /// Tracking number.
    pub tracking: Option<String>,
    /// The record that holds its current details; none while that is the original plan in the form of rule set 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<Version>,
}

/// A movement that can be corrected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Movement {
    /// Stage before it, when a correction may still undo it (a departure or arrival).
    pub before: Option<Stage>,
    /// Author.
    pub party: Party,
    /// RecordId.
    pub record: Hash,
    /// When.
    pub time: Time,
}

/// An open exception.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenException {
    /// The party that raised it.
    pub party: Party,
    /// RecordId.
    pub record: Hash,
}

/// An offer of custody by the holder.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Offer {
    /// When it was made.
    pub at: Time,
    /// Packages offered.
    pub packages: u32,
    /// RecordId.
    pub record: Hash,
    /// The recipient.
    pub to: PartyRef,
}

/// Whether a link is a lot or an item.
fn is_content(subject: &Subject) -> bool {
    matches!(type_of(subject), "lot" | "item")
}

impl ShipmentState {
    /// The ETA, until the shipment has reached its destination.
    pub(crate) fn current_eta(&self) -> Option<Time> {
        let there = matches!(self.stage, Stage::AtPlace | Stage::Delivered)
            && self
                .place
                .as_ref()
                .is_some_and(|place| place.is_same(&self.destination));
        self.expected.filter(|_| !there)
    }

    /// Creates the initial state from the plan.
    pub(crate) fn from_plan(meta: &RecordMeta<'_>, record: &ShipmentPlanned) -> Option<Self> {
        let first = record.legs.first()?;
        let last = record.legs.last()?;
        let mut planned = Self {
            amounts: Vec::new(),
            awaiting: Vec::new(),
            cargo: None,
            consignee: record.consignee.clone(),
            consignor: record.consignor.clone(),
            container: record.container.clone(),
            destination: StoredPlace::from_place(&last.to),
            due: record.due,
            events: Vec::new(),
            exceptions: Vec::new(),
            expected: None,
            former_readers: false,
            forwarder: record.forwarder.clone(),
            held: Vec::new(),
            holder: PartyRef::Party(*meta.party),
            last: None,
            links: Vec::new(),
            offer: None,
            origin: StoredPlace::from_place(&first.from),
            packages: 0,
            place: None,
            received: false,
            refunded: None,
            repacking: None,
            stage: Stage::Planned,
            tells: record.orders.clone().unwrap_or_default(),
            tracking: record.tracking.clone(),
            version: record.needs_set_2().then_some(Version {
                lifecycle: Lifecycle::Active,
                record: meta.id,
                revision: 0,
            }),
        };
        planned.apply_cargo_and_eta(record);
        planned.rebuild_links();
        Some(planned)
    }

    /// The first reservation of its newest packing with reservations, which links to all others.
    #[must_use]
    pub fn newest_reservation(&self) -> Option<&Subject> {
        self.links.iter().find(|link| is_reservation(link))
    }

    /// Lots and items in it, sorted, without those in reservations.
    pub fn contents(&self) -> impl Iterator<Item = &Subject> {
        self.links.iter().filter(|subject| is_content(subject))
    }

    /// How much of a lot or item it holds, in millionths of the unit.
    #[must_use]
    pub fn content_amount(&self, goods: &Subject) -> Option<i64> {
        let index = self.contents().position(|content| content == goods)?;
        self.amounts.get(index).copied()
    }

    /// Customs filings about it, with the decision by which each holds the goods, if it does.
    pub fn filings(&self) -> impl Iterator<Item = (&Subject, Option<&Hash>)> {
        // The list is sorted, so filings precede orders.
        self.tells.iter().zip(self.held.iter().map(Option::as_ref))
    }

    /// Bytes that orders, contents and the forwarder take, with `more` contents added.
    pub(crate) fn content_bytes<'a>(&'a self, more: impl Iterator<Item = &'a Subject>) -> usize {
        let orders = self.tells.iter().skip(self.held.len());
        // Quotes and comma, and up to 16 digits with a comma among the amounts.
        let bytes = |subject: &Subject| subject.as_str().len() + 20;
        let contents = self.contents().chain(more).chain(self.newest_reservation());
        // With the names of its two members.
        let forwarder = self.forwarder.as_ref().map_or(0, |firm| bytes(&subject_of(firm)) + 8);
        forwarder + contents.chain(orders).map(bytes).sum::<usize>()
    }

    /// Whether the consignee may use its goods: it is delivered, or the consignee has signed their receipt.
    #[must_use]
    pub fn is_with_consignee(&self) -> bool {
        self.received || self.stage == Stage::Delivered
    }

    /// Whether it has departed, or has passed from its planner to somebody other than the consignor.
    #[must_use]
    pub fn has_left_sender(&self, subject: &Subject) -> bool {
        let planner = subject.owner().map(PartyRef::Party);
        let is_handed_over = self.holder != self.consignor && planner.as_ref() != Some(&self.holder);
        self.has_departed() || (self.stage == Stage::Packed && is_handed_over)
    }

    /// Whether the holder is a partner without a key.
    #[must_use]
    pub fn holder_has_no_key(&self) -> bool {
        matches!(self.holder, PartyRef::Partner(_))
    }

    fn rebuild_links(&mut self) {
        self.links.retain(|link| is_content(link) || is_reservation(link));
        let waiting = self.awaiting.iter().map(|open| &open.who);
        let offered = self.offer.iter().map(|offer| &offer.to);
        let parties = [&self.consignor, &self.consignee, &self.holder]
            .into_iter()
            .chain(waiting)
            .chain(offered);
        let subjects: Vec<Subject> = parties.map(subject_of).collect();
        for subject in subjects {
            insert_link(&mut self.links, subject);
        }
    }

    fn add_content(&mut self, goods: &Subject, amount: i64) {
        let index = self.contents().take_while(|content| *content < goods).count();
        if self.contents().nth(index) == Some(goods) {
            if let Some(held) = self.amounts.get_mut(index) {
                *held = held.saturating_add(amount);
            }
        } else {
            insert_link(&mut self.links, goods.clone());
            self.amounts.insert(index.min(self.amounts.len()), amount);
        }
    }

    fn take_content(&mut self, goods: &Subject, amount: i64) {
        let Some(index) = self.contents().position(|content| content == goods) else {
            return;
        };
        if let Some(held) = self.amounts.get_mut(index) {
            *held -= amount.min(*held);
        }
    }

    fn push_movement(&mut self, meta: &RecordMeta<'_>, time: Time, before: Option<Stage>) {
        self.events.push(Movement {
            before,
            party: *meta.party,
            record: meta.id,
            time,
        });
        if self.events.len() > MAX_MOVEMENTS {
            self.events.remove(0);
        }
        self.last = Some(time);
    }

    fn move_to(&mut self, meta: &RecordMeta<'_>, stage: Stage, place: &Place, time: Time) {
        self.push_movement(meta, time, Some(self.stage));
        self.stage = stage;
        self.place = Some(StoredPlace::from_place(place));
    }

    /// The index of the first movement after this time.
    pub(crate) fn position_in_time(&self, time: Time) -> usize {
        let earlier = self.events.iter().rposition(|event| event.time <= time);
        earlier.map_or(0, |index| index + 1)
    }

    fn is_history(&self, time: Time) -> bool {
        self.position_in_time(time) < self.events.len()
    }

    /// Files a late report among the movements as if it had come in order, so that it can be corrected like them.
    fn insert_history(&mut self, meta: &RecordMeta<'_>, time: Time, stage_after: Stage) {
        let index = self.position_in_time(time);
        let before = match self.events.get_mut(index).and_then(|next| next.before.as_mut()) {
            Some(before) => std::mem::replace(before, stage_after),
            // Only a delivery follows, so this one is never undone.
            None => stage_after,
        };
        let before = Some(before);
        let party = *meta.party;
        let record = meta.id;
        self.events.insert(
            index,
            Movement {
                before,
                party,
                record,
                time,
            },
        );
        if self.events.len() > MAX_MOVEMENTS {
            self.events.remove(0);
        }
    }

    /// Transfers custody to `to` and awaits confirmation by the side that did not sign.
    fn transfer_custody(&mut self, meta: &RecordMeta<'_>, to: &PartyRef, unconfirmed: Option<&PartyRef>) {
        if let Some(unconfirmed) = unconfirmed {
            self.awaiting.push(PendingConfirmation {
                record: meta.id,
                who: unconfirmed.clone(),
            });
        }
        self.holder = to.clone();
        self.offer = None;
    }

    /// The state after a logistics record, or after one that draws on goods delivered with this shipment.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, subject: &Subject, payload: &Payload) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::ShipmentAmended(record) => next.amend(meta, record),
            Payload::Packed(record) if record.shipment == *subject => next.apply_packed(meta, record),
            Payload::Packed(_) | Payload::Processed(_) | Payload::SupplyChainVoided(_) => {
                next.apply_uses(subject, payload)
            }
            Payload::LogisticsVoided(void) => {
                next.apply_uses(subject, payload);
                next.apply_void(meta, subject, void);
            }
            Payload::StockAdjusted(_) => next.apply_uses(subject, payload),
            _ if payload.reservation().or(payload.release()).is_some() => next.apply_uses(subject, payload),
            Payload::Departed(record) if payload.is_reported() && self.is_history(record.at.time) => {
                next.insert_history(meta, record.at.time, Stage::UnderWay);
            }
            Payload::Arrived(record) if payload.is_reported() && self.is_history(record.at.time) => {
                next.insert_history(meta, record.at.time, Stage::AtPlace);
            }
            Payload::Departed(record) => next.move_to(meta, Stage::UnderWay, &record.place, record.at.time),
            Payload::Arrived(record) => next.move_to(meta, Stage::AtPlace, &record.place, record.at.time),
            Payload::Delivered(record) => {
                next.stage = Stage::Delivered;
                next.place = Some(StoredPlace::from_place(&record.place));
                next.push_movement(meta, record.at.time, None);
                let consignee = self.consignee.clone();
                let unconfirmed = (consignee != PartyRef::Party(*meta.party)).then_some(&consignee);
                next.transfer_custody(meta, &consignee, unconfirmed);
            }
            Payload::ShipmentReceived(_) => next.received = true,
            Payload::HandoverOffered(_) | Payload::HandoverAccepted(_) | Payload::HandoverEnded(_) => {
                next.apply_handover(meta, payload);
            }
            Payload::CustodyStated(record) => {
                let unconfirmed = if record.to == PartyRef::Party(*meta.party) {
                    &record.from
                } else {
                    &record.to
                };
                next.transfer_custody(meta, &record.to, Some(unconfirmed));
                next.last = Some(record.at.time);
            }
            Payload::ExceptionRaised(record) => {
                next.exceptions.push(OpenException {
                    party: *meta.party,
                    record: meta.id,
                });
                next.expected = record.expected.or(next.expected);
            }
            Payload::ExceptionResolved(record) => next.exceptions.retain(|open| open.record != record.exception),
            Payload::ShipmentConfirmed(record) => next.awaiting.retain(|open| open.record != record.record),
            Payload::ShipmentCorrected(record) => next.apply_correction(record),
            Payload::MarketplaceVoided(void) if self.refunded == Some(void.record) => next.refunded = None,
            Payload::ReturnClosed(record) if record.shipment.as_ref() == Some(subject) => next.refunded = Some(meta.id),
            _ => next.apply_customs(meta, subject, payload),
        }
        if !next.same_parties(self) || next.links != self.links {
            next.rebuild_links();
        }
        next
    }

    /// Whether both states name the same parties for [`relink`](Self::relink).
    fn same_parties(&self, other: &Self) -> bool {
        (&self.consignor, &self.consignee, &self.holder) == (&other.consignor, &other.consignee, &other.holder)
            && (&self.awaiting, &self.offer) == (&other.awaiting, &other.offer)
    }

    /// Whether it lacks a filing, or a firm other than its planner, that the state before it had.
    fn drops_reader(&self, before: &Self, subject: &Subject) -> bool {
        let is_dropped = |link: &Subject| match type_of(link) {
            "party" => !self.links.contains(link) && link.owner() != subject.owner(),
            "partner" => !self.links.contains(link),
            _ => false,
        };
        self.held.len() < before.held.len() || before.links.iter().any(is_dropped)
    }

    /// Applies customs filings, decisions and appeals.
    fn apply_customs(&mut self, meta: &RecordMeta<'_>, subject: &Subject, payload: &Payload) {
        match payload {
            Payload::FilingMade(record) if record.shipment == *subject => {
                let Ok(filing) = own_subject("filing", meta.party, &record.number) else {
                    return;
                };
                if let Err(index) = self.tells.binary_search(&filing) {
                    self.tells.insert(index, filing);
                    self.held.insert(index.min(self.held.len()), None);
                }
            }
            Payload::FilingWithdrawn(record) => {
                let index = self.tells.binary_search(&record.filing);
                if let Some(index) = index.ok().filter(|index| *index < self.held.len()) {
                    self.tells.remove(index);
                    self.held.remove(index);
                }
            }
            Payload::CustomsDecided(record) => {
                let index = self.tells.binary_search(&record.filing).ok();
                if let Some(held) = index.and_then(|index| self.held.get_mut(index)) {
                    *held = record.decision.holds_goods().then_some(meta.id);
                }
            }
            Payload::AppealAnswered(record) if record.upheld => {
                let ended = self.held.iter_mut().filter(|held| **held == Some(record.decision));
                ended.for_each(|held| *held = None);
            }
            _ => {}
        }
    }

    fn apply_packed(&mut self, meta: &RecordMeta<'_>, record: &super::records::Packed) {
        for content in record.total_contents() {
            self.add_content(&content.subject, millionths(&content.quantity));
        }
        self.packages = self.packages.saturating_add(count_packages(&record.packages));
        if let Some(reserved) = &record.reserved
            && let Some(first) = reserved.reservations.first()
        {
            self.packages = self.packages.saturating_add(reserved.packages);
            self.links.retain(|link| !is_reservation(link));
            insert_link(&mut self.links, first.clone());
        }
        if !self.has_departed() {
            self.stage = Stage::Packed;
            self.place = Some(StoredPlace::from_place(&record.place));
        }
        let time = record.at.time;
        let Some(owed) = self.owed_packings().checked_sub(1) else {
            return self.push_movement(meta, time, None);
        };
        self.repacking = (owed > 0).then_some(Repacking::Open(owed));
        let index = self
            .events
            .iter()
            .take_while(|event| event.before.is_none() && event.time <= time)
            .count();
        let before = None;
        let party = *meta.party;
        let record = meta.id;
        self.events.insert(
            index,
            Movement {
                before,
                party,
                record,
                time,
            },
        );
        if self.events.len() > MAX_MOVEMENTS {
            self.events.remove(0);
        }
        self.last = self.last.max(Some(time));
    }

    /// Deducts what the consignee takes from the delivered goods, or adds what it gives back.
    fn apply_uses(&mut self, subject: &Subject, payload: &Payload) {
        for one in stock::uses(payload) {
            if one.received_in == Some(subject) && !one.has_source {
                self.take_content(one.goods, one.amount);
            }
        }
    }

    fn apply_handover(&mut self, meta: &RecordMeta<'_>, payload: &Payload) {
        match payload {
            Payload::HandoverOffered(record) => {
                let at = record.at.time;
                let packages = record.packages;
                self.offer = Some(Offer {
                    at,
                    packages,
                    record: meta.id,
                    to: record.to.clone(),
                });
                self.last = Some(at);
            }
            Payload::HandoverAccepted(record) => {
                self.transfer_custody(meta, &PartyRef::Party(*meta.party), None);
                self.last = Some(record.at.time);
            }
            _ => self.offer = None,
        }
    }

    /// Whether custody has passed from the movement's author to another party, or may have passed offline through an
    /// open offer. The new holder then determines the location.
    fn is_handed_on(&self, event: &Movement) -> bool {
        let other = matches!(&self.holder, PartyRef::Party(holder) if *holder != event.party);
        let other = other && !self.is_forwarded_by(&event.party);
        self.stage != Stage::Delivered && (other || self.offer.is_some())
    }

    /// Whether no later event depends on the movement.
    pub(crate) fn is_newest(&self, event: &Movement) -> bool {
        self.events.last() == Some(event) && self.last == Some(event.time) && !self.is_handed_on(event)
    }

    /// Applies a correction. Correcting the newest movement changes the place and time that the next one is checked
    /// against, or undoes the movement.
    fn apply_correction(&mut self, record: &super::records::Corrected) {
        let Some(index) = self.events.iter().position(|event| event.record == record.record) else {
            return;
        };
        let event = &self.events[index];
        let is_last = self.is_newest(event);
        let handed_on = self.is_handed_on(event);
        if record.reason == CorrectionReason::DidNotOccur {
            if let Some(before) = event.before.filter(|_| is_last) {
                self.stage = before;
                self.place = None;
                self.events.remove(index);
                self.last = self.events.last().map(|event| event.time);
            }
            return;
        }
        if let Some(at) = &record.at {
            self.events[index].time = at.time;
            if is_last {
                self.last = Some(at.time);
            }
        }
        if let Some(corrected_place) = record.place.as_ref().filter(|_| index + 1 == self.events.len()) {
            self.place = Some(StoredPlace::from_place(corrected_place)).filter(|_| !handed_on);
        }
    }
}

impl SubjectState for ShipmentState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ShipmentPlanned(record) if type_of(subject) == "shipment" => Self::from_plan(meta, record),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.next_state(meta, subject, payload);
        next.former_readers =
            self.former_readers || (at.alliance.rules >= RuleSet::Three && next.drops_reader(self, subject));
        next
    }

    /// A firm that could read it must not read its successor.
    fn is_vacant(&self) -> bool {
        let is_private = |who: &PartyRef| matches!(who, PartyRef::Partner(_)) || *who == self.holder;
        self.is_void() && self.held.is_empty() && is_private(&self.consignor) && is_private(&self.consignee)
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

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn shipment(&self) -> Option<ShipmentFacts<'_>> {
        Some(ShipmentFacts {
            former_readers: self.former_readers,
            delivered: self.stage == Stage::Delivered,
            with_consignee: self.is_with_consignee(),
            refunded: self.refunded.is_some(),
            consignee: &self.consignee,
            consignor: &self.consignor,
            forwarder: self.forwarder.as_ref(),
            holder: &self.holder,
            place: self.place.as_ref(),
            subscribers: &self.tells,
        })
    }

    fn amount_held(&self, goods: &Subject) -> Option<i64> {
        ShipmentState::content_amount(self, goods)
    }
}

fn millionths(quantity: &Quantity) -> i64 {
    quantity.millionths().unwrap_or_default()
}
