//! Tracks the events that a contract's clauses depend on: deliveries, payments, customs holds and inspections.
//!
//! Each list is sorted by its key, so independent records give the same state in any order.

use super::evaluate::TrustLevel;
use super::records::{Condition, ContractOffered};
use super::state::{ContractState, Stage};
use super::voids::VACANT;
use crate::logistics::records::{Arrived, Corrected, CorrectionReason, Departed, ShipmentPlanned};
use crate::marketplace::records::{Change, ChangeAnswered, Received};
use crate::shared::binary::shorten;
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::RecordMeta;
use crate::shared::goods::{Outcome, PartyRef, Place, Quantity};
use crate::shared::money::Bps;
use crate::shared::order_parts::{Closing, Defects, share_of_value};
use crate::shared::order_terms::{Incoterm, Line, MARK_BYTES, MAX_BUYER_SHIPMENTS, seller_shipment_limit};
use crate::shared::parts::Parts;
use crate::shared::record_body::own_subject;
use crate::shared::state_parts::StoredPlace;
use crate::supply_chain::records::Inspected;
use crate::{Payload, RuleSet};
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// Maximum number of failed inspections stored per inspector. One triggers a clause, but the inspector may retract any
/// of them.
pub(super) const fn failure_limit(rules: RuleSet) -> usize {
    match rules {
        RuleSet::One => 2,
        _ => 5,
    }
}

/// How long the buyer may take to confirm receipt after the goods arrive.
const RECEIPT_GRACE_MILLIS: i64 = 7 * DAY_MILLIS;

/// The fingerprint of a subject: 32 hex digits of its hash. Subjects are only compared here, never looked up, and this
/// takes a sixth of the space. A dense state keeps the first 16 digits for shipments and invoices.
pub(super) fn fingerprint(subject: &Subject) -> String {
    let mut wanted = Hash::of(subject.as_str().as_bytes()).to_string();
    wanted.truncate(32);
    wanted
}

/// Whether `stored` is the id of this record, which a dense state shortens.
pub(super) fn is_same_record(stored: Hash, record: Hash) -> bool {
    stored == record || stored == shorten::<MARK_BYTES>(record)
}

/// A party's report of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EventReport {
    /// The time of the event.
    pub at: Time,
    /// RecordId.
    pub record: Hash,
}

impl EventReport {
    /// The report after its author's correction; `None` if the event did not occur.
    fn with_correction(self, record: &Corrected) -> Option<Self> {
        if !is_same_record(self.record, record.record) {
            return Some(self);
        }
        let at = record.at.as_ref().map_or(self.at, |at| at.time);
        (record.reason != CorrectionReason::DidNotOccur).then_some(Self { at, ..self })
    }
}

/// A shipment of the order's goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrackedShipment {
    /// When another party confirmed an arrival that only the seller had reported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confirmed: Option<Time>,
    /// The buyer's newest goods receipt, with the time at which it first counted any goods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counted: Option<EventReport>,
    /// The quantity counted, in millionths, summed over all units.
    pub found: i64,
    /// The buyer's delivery confirmation, if it preceded the goods receipt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub had: Option<EventReport>,
    /// Whether it has reached the place of delivery.
    pub here: bool,
    /// The first report of its arrival there; until then the newest location report, which may be corrected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved: Option<EventReport>,
    /// Whether the report in `moved` is the seller's.
    pub own: bool,
    /// Whether the seller planned it. A shipment planned by the buyer is not awaited; it counts once it has arrived, if
    /// the seller's fall short.
    pub planned: bool,
    /// Fingerprint of its subject.
    pub shipment: String,
}

impl TrackedShipment {
    pub(super) const fn new(shipment: String, planned: bool) -> Self {
        Self {
            confirmed: None,
            counted: None,
            found: 0,
            had: None,
            here: false,
            moved: None,
            own: false,
            planned,
            shipment,
        }
    }

    /// When its goods arrived, with the record that reports it.
    ///
    /// A carrier may collude with the seller. If the buyer had the goods only much later, the carrier's report counts
    /// as the seller's own.
    #[must_use]
    pub fn arrival(&self, trust: TrustLevel, incoterm: Incoterm) -> Option<(Time, Option<Hash>)> {
        let buyers = [self.counted, self.had].into_iter().flatten();
        let had = buyers.clone().map(|report| report.at).min();
        let fits = |at: Time| {
            incoterm.is_collected_by_buyer() || had.is_none_or(|had| had <= at.plus_millis(RECEIPT_GRACE_MILLIS))
        };
        let counts = |own: bool, at: Time| match trust {
            TrustLevel::All => true,
            TrustLevel::Independent => !own && fits(at),
            TrustLevel::BuyerOnly => false,
        };
        let moved = self.moved.filter(|report| self.here && counts(self.own, report.at));
        let reports = moved
            .into_iter()
            .chain(buyers)
            .map(|report| (report.at, Some(report.record)));
        let confirmed = self.confirmed.filter(|at| counts(false, *at)).map(|at| (at, None));
        reports
            .chain(confirmed)
            .min_by_key(|(at, record)| (*at, record.is_none()))
    }

    pub(super) fn apply_location(&mut self, report: EventReport, own: bool, here: bool) {
        match self.moved {
            Some(_) if self.here => {
                let confirms = here && self.own && !own;
                self.confirmed = self.confirmed.or(Some(report.at).filter(|_| confirms));
            }
            _ => (self.moved, self.own, self.here) = (Some(report), own, here),
        }
    }

    /// Applies a report that is older than the one in `moved`. It matters only at the place of delivery, and never
    /// replaces a report of another weight.
    fn apply_history(&mut self, report: EventReport, own: bool, here: bool) {
        if here && self.here && self.own == own {
            self.moved = Some(report);
        } else if here {
            self.apply_location(report, own, here);
        }
    }

    fn apply_correction(&mut self, record: &Corrected, place: &StoredPlace) {
        if self
            .moved
            .is_some_and(|report| is_same_record(report.record, record.record))
        {
            self.here = record
                .place
                .as_ref()
                .map_or(self.here, |at| place.is_same(&StoredPlace::from_place(at)));
        }
        self.moved = self.moved.and_then(|report| report.with_correction(record));
        self.here &= self.moved.is_some();
        self.had = self.had.and_then(|report| report.with_correction(record));
    }

    /// Applies a goods receipt. A recount corrects the quantity but not the arrival date, unless nothing had been
    /// counted before.
    fn apply_receipt(&mut self, report: EventReport, more: i64) {
        let day = self.counted.filter(|_| self.found > 0);
        let at = day.map_or(report.at, |day| day.at.min(report.at));
        self.counted = Some(EventReport { at, ..report });
        self.found = (self.found + more).clamp(0, MAX_MILLIONTHS);
        // A receipt of zero units cancels the earlier delivery confirmation.
        self.had = self.had.filter(|_| self.found > 0);
    }
}

/// Goods that failed an inspection for this contract.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FailedInspection {
    /// Fingerprint of the goods.
    pub about: String,
    /// The time of the inspection.
    pub at: Time,
    /// The inspector.
    pub by: Party,
    /// RecordId.
    pub record: Hash,
}

/// The sums of an order whose lines are in parts, as its closing records state them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GoodsInParts {
    /// Everything ordered has been received.
    pub complete: bool,
    /// The missing and the rejected share of the value.
    pub defects: Defects,
    /// The lines with the contract's weights.
    pub lines: Parts,
    /// The digest of the order's own lines.
    pub order: Hash,
    /// The ordered quantities, summed in millionths.
    pub ordered: i64,
    /// Nothing can be missing any more.
    pub waived: bool,
}

/// Ordered and received quantities per order line, in millionths of the line's unit. The lists are empty if the lines
/// are in parts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goods {
    /// Quantities ordered.
    pub ordered: Vec<i64>,
    /// The sums of a large order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parts: Option<GoodsInParts>,
    /// Fingerprints of the products.
    pub products: Vec<String>,
    /// Quantities received, according to the buyer's goods receipts.
    pub received: Vec<i64>,
    /// Quantities rejected, out of those received.
    pub rejected: Vec<i64>,
    /// Each line's weight in the value. All are 1 if none were stated, and 0 once nothing can be missing any more.
    pub shares: Vec<u32>,
}

fn millionths(quantity: &Quantity) -> i64 {
    quantity.millionths().unwrap_or_default()
}

impl Goods {
    /// The initial quantities for these order lines.
    pub(super) fn from_lines(lines: &[Line]) -> Self {
        Self {
            ordered: lines.iter().map(|line| millionths(&line.quantity)).collect(),
            parts: None,
            products: lines.iter().map(|line| fingerprint(&line.product)).collect(),
            received: vec![0; lines.len()],
            rejected: vec![0; lines.len()],
            shares: lines.iter().map(Line::weight).collect(),
        }
    }

    /// The initial quantities of an offered contract.
    pub(super) fn from_offer(record: &ContractOffered) -> Self {
        let in_parts = record.parts.as_deref().and_then(Self::from_closing);
        in_parts.unwrap_or_else(|| Self::from_lines(&record.lines))
    }

    /// The quantities after an offer or a change whose lines are in parts.
    fn from_closing(closing: &Closing) -> Option<Self> {
        let lines = closing.lines.clone()?;
        let order = closing.order.as_ref()?;
        let missing = Bps::WHOLE;
        let rejected = Bps(0);
        let parts = Some(GoodsInParts {
            complete: order.complete,
            defects: closing.defects.unwrap_or(Defects { missing, rejected }),
            lines,
            order: order.lines.digest,
            ordered: order.ordered,
            waived: false,
        });
        Some(Self {
            parts,
            ..Self::from_lines(&[])
        })
    }

    /// Whether everything ordered has been received.
    pub(super) fn is_complete(&self) -> bool {
        let listed = || self.missing_quantities().all(|missing| missing == 0);
        self.parts.as_ref().map_or_else(listed, |parts| parts.complete)
    }

    /// The ordered quantities, summed in millionths.
    pub(super) fn total_ordered(&self) -> i64 {
        let listed = || self.ordered.iter().sum::<i64>();
        self.parts.as_ref().map_or_else(listed, |parts| parts.ordered)
    }

    /// The missing and the rejected share of the value.
    pub(super) fn defects(&self) -> Defects {
        let share = |amounts: &[i64]| share_of_value(amounts, &self.ordered, &self.shares);
        match &self.parts {
            Some(parts) if parts.waived => Defects::default(),
            Some(parts) => parts.defects,
            None => Defects {
                missing: share(&self.missing_quantities().collect::<Vec<_>>()),
                rejected: share(&self.rejected),
            },
        }
    }

    /// The undelivered quantity of each line.
    fn missing_quantities(&self) -> impl Iterator<Item = i64> {
        let came = self.ordered.iter().zip(&self.received);
        came.map(|(ordered, came)| (ordered - came).max(0))
    }

    /// Replaces the order lines, preserving the quantities already received of each product.
    fn replace_lines(&mut self, lines: &[Line]) {
        let mut next = Self::from_lines(lines);
        for (i, product) in next.products.iter().enumerate() {
            if let Some(before) = self.products.iter().position(|known| known == product) {
                next.received[i] = self.received[before];
                next.rejected[i] = self.rejected[before];
            }
        }
        *self = next;
    }

    fn apply_receipt(&mut self, record: &Received) {
        if let (Some(parts), Some(closing)) = (&mut self.parts, &record.parts) {
            parts.complete = closing.order.as_ref().is_some_and(|order| order.complete);
            parts.defects = closing.defects.unwrap_or(parts.defects);
        }
        self.add_quantities(record, 1);
    }

    pub(super) fn add_quantities(&mut self, record: &Received, sign: i64) {
        let add = |sum: &mut i64, more: i64| *sum = sum.saturating_add(sign * more).clamp(0, MAX_MILLIONTHS);
        for (product, received, rejected) in record.quantity_deltas() {
            let product = fingerprint(product);
            if let Some(place) = self.products.iter().position(|known| *known == product) {
                add(&mut self.received[place], received);
                add(&mut self.rejected[place], rejected);
            }
        }
    }
}

impl ContractState {
    /// Applies a record propagated from the order or its shipments, invoices and filings.
    pub(super) fn observe(&mut self, meta: &RecordMeta<'_>, payload: &Payload, now: Time, rules: RuleSet) {
        if self.stage != Stage::Binding {
            return;
        }
        match payload {
            Payload::ShipmentPlanned(record) => self.track_shipment(meta, record, rules),
            Payload::Departed(Departed {
                shipment, place, at, ..
            })
            | Payload::Arrived(Arrived {
                shipment, place, at, ..
            }) => {
                self.apply_movement(meta, shipment, Some(place), at.time, payload.is_reported());
            }
            Payload::Delivered(record) => {
                // Goods that the buyer has received count as being at the place of delivery.
                let by_buyer = *meta.party == self.buyer;
                let place = Some(&record.place).filter(|_| !by_buyer);
                self.apply_movement(meta, &record.shipment, place, record.at.time, false);
                if let Some(tracked) = self.shipment_mut(&record.shipment).filter(|_| by_buyer) {
                    let at = record.at.time;
                    let record = meta.id;
                    tracked.had = Some(EventReport { at, record });
                }
            }
            Payload::ShipmentCorrected(record) => {
                let reports_before = self.count_reports(&record.shipment);
                self.correct_confirmation(record);
                let place = self.place.clone();
                if let Some(tracked) = self.shipment_mut(&record.shipment) {
                    tracked.apply_correction(record, &place);
                }
                let others = record
                    .cites
                    .iter()
                    .flatten()
                    .filter(|cited| cited.record != record.record);
                self.restore_arrival(&record.shipment, reports_before, others);
            }
            Payload::GoodsReceived(record) => self.apply_receipt(meta, record),
            Payload::Invoiced(record) => self.track_invoice(meta, record, now, rules),
            Payload::InvoiceAnswered(record) => {
                if let Some(invoice) = self.invoice_mut(&record.invoice) {
                    invoice.denied = !record.owed;
                }
            }
            Payload::InvoicePaid(record) => self.apply_payment(meta, &record.invoice, record.at.time),
            Payload::PaymentConfirmed(record) if record.whole => {
                self.apply_payment(meta, &record.invoice, record.at.time)
            }
            Payload::Inspected(record) => self.apply_inspection(meta, record, rules),
            Payload::CustomsDecided(record) => self.apply_customs_decision(meta, record, now, rules),
            Payload::AppealAnswered(record) if record.upheld => self.overturn_hold(record.decision, now),
            Payload::OrderDeclined(_) if self.ended.is_none() => {
                self.left = self.side_of(meta.party);
                self.cancel(now);
            }
            Payload::ChangeAnswered(record) => self.apply_order_change(record, now, rules),
            _ => payload.void().into_iter().for_each(|void| self.forget(meta, void)),
        }
        self.compact();
    }

    fn apply_order_change(&mut self, record: &ChangeAnswered, now: Time, rules: RuleSet) {
        let Some(change) = &record.agreed else { return };
        match change {
            Change::Lines(lines) => match record.parts.as_deref().and_then(Goods::from_closing) {
                Some(goods) => self.goods = goods,
                None => self.goods.replace_lines(lines),
            },
            Change::Delivery(delivery) => {
                let place = StoredPlace::from_place(&delivery.place);
                if !self.place.is_same(&place) {
                    // Shipments without counted goods have not reached the new place yet.
                    let tracked = self.shipments.iter_mut().filter(|tracked| tracked.found == 0);
                    tracked.for_each(|tracked| (tracked.confirmed, tracked.here) = (None, false));
                }
                (self.by, self.incoterm, self.place) = (delivery.by, delivery.incoterm, place);
            }
            Change::Cancel {} => self.cancel(now),
            // Only a contract that is made afterwards, from the order's history, sees a cancelled order reopened.
            Change::Reopen {} => (self.closed, self.ended, self.left) = (None, None, None),
            Change::Close {} if rules >= RuleSet::Five => self.closed = Some(now),
            Change::Periods(_) | Change::Partner(_) | Change::Close {} => {}
        }
    }

    /// Cancels the order. If no shipment was counted by then, the goods are no longer wanted and none count as missing.
    fn cancel(&mut self, now: Time) {
        self.closed = None;
        self.ended = self.ended.or(Some(now));
        if self.shipments.iter().all(|tracked| tracked.counted.is_none()) {
            self.goods.shares.fill(0);
            if let Some(parts) = &mut self.goods.parts {
                parts.waived = true;
            }
        }
    }

    fn apply_receipt(&mut self, meta: &RecordMeta<'_>, record: &Received) {
        self.goods.apply_receipt(record);
        let at = record.at.time;
        let more = record.total_delta();
        if let Some(tracked) = self.shipment_mut(&record.shipment) {
            tracked.apply_receipt(EventReport { at, record: meta.id }, more);
        }
    }

    /// Tracks a shipment planned by either side, unless it is a return.
    fn track_shipment(&mut self, meta: &RecordMeta<'_>, record: &ShipmentPlanned, rules: RuleSet) {
        let shipment = own_subject("shipment", meta.party, &record.number).ok();
        let relevant = self.side_of(meta.party).is_some() && record.consignee != PartyRef::Party(self.seller);
        let has_capacity =
            self.ended.is_none() && self.shipments.len() < seller_shipment_limit(rules) + MAX_BUYER_SHIPMENTS;
        let Some(shipment) = shipment.filter(|_| relevant && has_capacity) else {
            return;
        };
        if rules >= RuleSet::Three && self.shipments.first().is_some_and(|first| first.shipment == VACANT) {
            self.shipments.remove(0);
        }
        let tracked = TrackedShipment::new(fingerprint(&shipment), *meta.party == self.seller);
        let place = self
            .shipments
            .partition_point(|known| known.shipment < tracked.shipment);
        self.shipments.insert(place, tracked);
    }

    pub(super) fn shipment_mut(&mut self, shipment: &Subject) -> Option<&mut TrackedShipment> {
        let wanted = fingerprint(shipment);
        self.shipments
            .iter_mut()
            .find(|tracked| wanted.starts_with(&tracked.shipment))
    }

    /// Applies an arrival or departure; `None` means the place of delivery.
    fn apply_movement(
        &mut self,
        meta: &RecordMeta<'_>,
        shipment: &Subject,
        place: Option<&Place>,
        at: Time,
        is_reported: bool,
    ) {
        let here = place.is_none_or(|place| self.place.is_same(&StoredPlace::from_place(place)));
        let own = *meta.party == self.seller;
        if let Some(tracked) = self.shipment_mut(shipment) {
            let report = EventReport { at, record: meta.id };
            if is_reported && tracked.moved.is_some_and(|known| at < known.at) {
                tracked.apply_history(report, own, here)
            } else {
                tracked.apply_location(report, own, here)
            }
        }
    }

    /// Whether a clause names this party as inspector.
    pub(super) fn is_inspector(&self, party: &Party) -> bool {
        self.inspectors().any(|inspector| inspector == party)
    }

    /// The inspectors that the clauses name, in clause order.
    pub(super) fn inspectors(&self) -> impl Iterator<Item = &Party> {
        self.terms.iter().filter_map(|term| match &term.clause.when {
            Condition::Failed { inspector } => Some(inspector),
            _ => None,
        })
    }

    /// Counts this inspector's failed inspections, except the one that `record` restates.
    pub(super) fn count_other_failures(&self, inspector: &Party, record: &Inspected) -> usize {
        let about = fingerprint(&record.about);
        let at = record.at.time;
        let other = |known: &&FailedInspection| known.by == *inspector && (&known.about, known.at) != (&about, at);
        self.failed.iter().filter(other).count()
    }

    fn apply_inspection(&mut self, meta: &RecordMeta<'_>, record: &Inspected, rules: RuleSet) {
        let about = fingerprint(&record.about);
        let at = record.at.time;
        // Restating an inspection corrects it; a later inspection does not undo an earlier failure.
        self.failed
            .retain(|known| (&known.about, known.at, &known.by) != (&about, at, meta.party));
        let found = self.count_other_failures(meta.party, record);
        if record.outcome == Outcome::Failed && found < failure_limit(rules) && self.is_inspector(meta.party) {
            let by = *meta.party;
            let record = meta.id;
            self.failed.push(FailedInspection { about, at, by, record });
            self.failed.sort();
        }
    }
}
