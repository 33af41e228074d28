//! States and transitions of products, lots and items. Amounts are integers in millionths of the lot's unit.

use super::captured::EventState;
use super::records::{AdjustmentReason, CorrectionReason, Hazard, LotMade, Processed, ProductDefined, SerialMade};
use crate::shared::amendment::Version;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::{GoodsFacts, ProductFacts};
use crate::shared::goods::{LocalText, Outcome, PartyRef, Place, Quantity, Unit};
use crate::shared::state_parts::{Inspection, PendingConfirmation, StoredPlace, insert_link, subject_of};
use crate::shared::stock;
use crate::shared::subject_state::SubjectState;
use crate::shared::void::Void;
use crate::{Payload, RuleSet};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// Open recalls per subject.
pub(crate) const MAX_OPEN_RECALLS: usize = 16;
/// Unconfirmed records entered on behalf of others, per subject.
pub(crate) const MAX_AWAITING: usize = 8;
/// Inspections stored individually; older ones are only counted.
const MAX_STORED_INSPECTIONS: usize = 8;
/// Series stored individually; older ones are only counted.
const MAX_STORED_SERIES: usize = 8;

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// The confirmations, inspections and recalls of a product, lot or item.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GoodsStatus {
    /// Entered on behalf of others and not confirmed by them; at most 8.
    pub awaiting: Vec<PendingConfirmation>,
    pub inspections: Inspections,
    /// Open recalls; at most 16.
    pub recalls: Vec<OpenRecall>,
}

/// A summary of inspections.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Inspections {
    /// How many were conditional.
    pub conditional: u64,
    /// How many failed.
    pub failed: u64,
    /// At most 8, oldest first: those that can still be corrected.
    pub last: Vec<Inspection>,
    /// How many passed.
    pub passed: u64,
}

/// An open recall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenRecall {
    /// Severity.
    pub hazard: Hazard,
    /// RecordId.
    pub record: Hash,
}

/// A kind of goods: `product:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProductState {
    /// GTIN-14.
    pub gtin: Option<String>,
    /// HS code.
    pub hs: Option<String>,
    /// Its public code.
    pub links: Vec<Subject>,
    /// Its listing, which is notified of recalls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listing: Option<Subject>,
    pub name: LocalText,
    /// Net mass of one unit in grams.
    pub net_grams: Option<i64>,
    /// Recalls and inspections.
    pub standing: GoodsStatus,
    pub unit: Unit,
    /// The record that holds its current details; none while that is the original record in the form of rule set 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<Version>,
}

/// A lot: `lot:…`. `left + packed + singled + used + missing + scrapped = made`, always.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LotState {
    /// When it entered the books, which nothing may precede: when it was made, unless it is `counted`.
    pub at: Time,
    /// From rule set 3 on, the maker that has confirmed it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub confirmed_by: Option<Party>,
    /// From rule set 6 on: `at` is when it was counted or received, and nobody has stated when it was made.
    #[serde(default, skip_serializing_if = "is_default")]
    pub counted: bool,
    /// The lot of which it is a counted surplus. That is among `links`, but is no input.
    #[serde(default, skip_serializing_if = "is_default")]
    pub found_with: Option<Subject>,
    /// The record that made it.
    pub founded: Hash,
    /// The number of serialised items.
    pub items: u64,
    /// The amount not yet used, packed or serialised.
    pub left: i64,
    /// Product, input lots or their reservations, maker and inspectors: upstream subjects only.
    pub links: Vec<Subject>,
    /// How much was made, after corrections.
    pub made: i64,
    /// What counts have found missing; negative for a surplus.
    #[serde(default, skip_serializing_if = "is_default")]
    pub missing: i64,
    /// Net mass, if the unit is not a mass and one was declared.
    pub net: Option<NetMass>,
    /// Country of origin.
    pub origin: Option<String>,
    /// Packed into shipments.
    pub packed: i64,
    /// Where it was made, if its record says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<StoredPlace>,
    /// It is a processing output without an explained mass difference, so corrections may not increase it.
    pub processed: bool,
    /// It was made again after a void, perhaps with other links.
    #[serde(default, skip_serializing_if = "is_default")]
    pub remade: bool,
    /// The amount scrapped.
    #[serde(default, skip_serializing_if = "is_default")]
    pub scrapped: i64,
    /// Its series, once it has had one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<SeriesTally>,
    /// The amount serialised into items.
    pub singled: i64,
    /// Recalls and inspections.
    pub standing: GoodsStatus,
    /// The record that made it is void, so what that took is given back and the number is free.
    #[serde(default, skip_serializing_if = "is_default")]
    pub undone: bool,
    pub unit: Unit,
    /// The amount consumed by processing.
    pub used: i64,
    /// A correction voided it: it was never made.
    pub void: bool,
}

/// A summary of a lot's series.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeriesTally {
    /// How many series are not withdrawn.
    pub count: u32,
    /// RecordId and size of the newest, at most 8, oldest first: those that can still be withdrawn.
    pub last: Vec<(Hash, u32)>,
    /// The serial numbers in all of them.
    pub serials: u64,
    /// From rule set 3 on, the first 8 that a correction has withdrawn, so that their voids subtract nothing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub withdrawn: Vec<Hash>,
}

impl SeriesTally {
    fn add(&mut self, record: Hash, serials: u32) {
        self.count = self.count.saturating_add(1);
        self.serials = self.serials.saturating_add(serials.into());
        self.last.push((record, serials));
        if self.last.len() > MAX_STORED_SERIES {
            self.last.remove(0);
        }
    }

    fn withdraw(&mut self, record: &Hash) {
        if let Some(index) = self.last.iter().position(|(known, _)| known == record) {
            self.count = self.count.saturating_sub(1);
            self.serials = self.serials.saturating_sub(self.last.remove(index).1.into());
        }
    }

    fn apply_correction(&mut self, record: &Hash, rules: RuleSet) {
        if rules >= RuleSet::Three && self.can_withdraw(record) && self.withdrawn.len() < MAX_STORED_SERIES {
            self.withdrawn.push(*record);
        }
        self.withdraw(record);
    }

    /// Like [`Self::withdraw`], also for a series that is only counted, unless it may have been withdrawn already.
    fn take_back(&mut self, record: &Hash, serials: u32) {
        let is_counted = self.withdrawn.len() < MAX_STORED_SERIES && !self.withdrawn.contains(record);
        if is_counted && !self.can_withdraw(record) && self.count as usize > self.last.len() {
            self.last.push((*record, serials));
        }
        self.withdraw(record);
    }

    /// Whether a correction can withdraw the series that this record made.
    #[must_use]
    pub fn can_withdraw(&self, record: &Hash) -> bool {
        self.last.iter().any(|(known, _)| known == record)
    }
}

/// The net mass of a reference amount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NetMass {
    pub grams: i64,
    /// The reference amount in millionths of the unit, > 0.
    pub of: i64,
}

/// A serialised item: `item:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SerialState {
    /// When it was made.
    pub at: Time,
    /// The record that made it.
    pub founded: Hash,
    /// Product, lot, public code, the shipment it was last packed in.
    pub links: Vec<Subject>,
    /// Where it was made.
    pub place: StoredPlace,
    /// It was made again after a void, perhaps with other links.
    #[serde(default, skip_serializing_if = "is_default")]
    pub remade: bool,
    /// Recalls and inspections.
    pub standing: GoodsStatus,
    /// The record that made it is void, so what that took is given back and the number is free.
    #[serde(default, skip_serializing_if = "is_default")]
    pub undone: bool,
    /// A correction voided it: it was never made.
    pub void: bool,
}

/// The first link of a type.
pub(crate) fn first_link<'a>(links: &'a [Subject], type_name: &str) -> Option<&'a Subject> {
    links.iter().find(|subject| type_of(subject) == type_name)
}

impl GoodsStatus {
    /// Applies inspections, recalls and confirmations, and updates the links to parties that must still confirm.
    fn apply(&mut self, links: &mut Vec<Subject>, meta: &RecordMeta<'_>, payload: &Payload, rules: RuleSet) {
        match payload {
            Payload::Inspected(record) => {
                let inspection = Inspection {
                    outcome: record.outcome,
                    party: *meta.party,
                    record: meta.id,
                };
                self.inspections.add(inspection, rules);
                if let Some(inspector) = &record.inspector {
                    self.await_confirmation(meta, inspector);
                }
            }
            Payload::Recalled(record) => self.recalls.push(OpenRecall {
                hazard: record.hazard,
                record: meta.id,
            }),
            Payload::RecallEnded(record) => self.recalls.retain(|open| open.record != record.recall),
            Payload::GoodsConfirmed(record) => self.awaiting.retain(|open| open.record != record.record),
            Payload::GoodsCorrected(record) if record.reason == CorrectionReason::DidNotOccur => {
                self.inspections.remove(&record.record);
                self.awaiting.retain(|open| open.record != record.record);
            }
            Payload::GoodsCorrected(record) if record.maker.is_some() => {
                self.awaiting.retain(|open| open.record != record.record);
                let other = record.maker.clone().filter(|who| *who != PartyRef::Party(*meta.party));
                let record = record.record;
                self.awaiting
                    .extend(other.map(|who| PendingConfirmation { record, who }));
            }
            Payload::SupplyChainVoided(void) => {
                // One that is only counted may have been withdrawn already, so its count stays.
                self.inspections.remove(&void.record);
                self.awaiting.retain(|open| open.record != void.record);
            }
            _ => return,
        }
        self.rebuild_links(links);
    }

    /// Awaits confirmation of this record by `who`, unless that is the author.
    fn await_confirmation(&mut self, meta: &RecordMeta<'_>, who: &PartyRef) {
        if *who != PartyRef::Party(*meta.party) {
            self.awaiting.push(PendingConfirmation {
                record: meta.id,
                who: who.clone(),
            });
        }
    }

    /// Links exactly the parties and partners whose confirmation is awaited; those that have signed are found as
    /// authors.
    fn rebuild_links(&self, links: &mut Vec<Subject>) {
        links.retain(|subject| !matches!(type_of(subject), "party" | "partner"));
        for open in &self.awaiting {
            insert_link(links, subject_of(&open.who));
        }
    }
}

impl Inspections {
    fn count_mut(&mut self, outcome: Outcome) -> &mut u64 {
        match outcome {
            Outcome::Passed => &mut self.passed,
            Outcome::Failed => &mut self.failed,
            Outcome::Conditional => &mut self.conditional,
        }
    }

    fn add(&mut self, inspection: Inspection, rules: RuleSet) {
        let count = self.count_mut(inspection.outcome);
        *count = count.saturating_add(1);
        self.last.push(inspection);
        if self.last.len() > MAX_STORED_INSPECTIONS {
            let index = match rules {
                RuleSet::One => 0,
                _ => self.eviction_index(),
            };
            self.last.remove(index);
        }
    }

    /// The inspection to evict: the oldest of the party that has the most. Each inspector's newest result decides a
    /// listing's claim, so one cannot push out another's by repetition. Among nine different inspectors a failure is
    /// evicted last.
    fn eviction_index(&self) -> usize {
        let rank = |index: &usize| {
            let known = &self.last[*index];
            let same_party = self.last.iter().filter(|other| other.party == known.party).count();
            (Reverse(same_party), same_party == 1 && known.outcome == Outcome::Failed)
        };
        (0..MAX_STORED_INSPECTIONS).min_by_key(rank).unwrap_or_default()
    }

    fn remove(&mut self, record: &Hash) {
        let Some(index) = self.last.iter().position(|known| known.record == *record) else {
            return;
        };
        let count = self.count_mut(self.last[index].outcome);
        *count = count.saturating_sub(1);
        self.last.remove(index);
    }
}

impl ProductState {
    /// Creates the initial state.
    pub(crate) fn from_record(record: &ProductDefined) -> Self {
        let gtin = record
            .gtin
            .as_ref()
            .and_then(|text| super::records::parse_gtin(text, "").ok());
        let gtin = gtin.map(|gtin| gtin.as_str().to_owned());
        let code = gtin.as_ref().and_then(|gtin| format!("gs1:01/{gtin}").parse().ok());
        Self {
            gtin,
            hs: record.hs.clone(),
            links: code.into_iter().collect(),
            listing: None,
            name: record.name.clone(),
            net_grams: record.net_grams,
            standing: GoodsStatus::default(),
            unit: record.unit,
            version: None,
        }
    }

    /// The state after a record that writes the product.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, payload: &Payload, rules: RuleSet) -> Self {
        let mut next = self.clone();
        if let Payload::ProductAmended(record) = payload {
            next = Self {
                listing: next.listing,
                standing: next.standing,
                version: Some(record.version(meta)),
                ..Self::from_record(&record.details)
            };
            next.standing.rebuild_links(&mut next.links);
        }
        if let Payload::Listed(record) = payload {
            next.listing = record.subject(meta.party).ok();
        }
        next.standing.apply(&mut next.links, meta, payload, rules);
        next
    }
}

impl SubjectState for ProductState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ProductDefined(record) if type_of(subject) == "product" => Some(Self::from_record(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, payload, at.alliance.rules)
    }

    fn name(&self) -> Option<&LocalText> {
        Some(&self.name)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn subscribers(&self) -> &[Subject] {
        self.listing.as_slice()
    }

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn product(&self) -> Option<ProductFacts<'_>> {
        Some(ProductFacts {
            gtin: self.gtin.as_deref(),
            hs: self.hs.as_deref(),
            name: &self.name,
            net_grams: self.net_grams,
            recalled: !self.standing.recalls.is_empty(),
            unit: self.unit,
        })
    }
}

impl LotState {
    fn new(meta: &RecordMeta<'_>, product: &Subject, quantity: &Quantity, at: Time, place: Option<&Place>) -> Self {
        let made = quantity.millionths().unwrap_or_default();
        Self {
            at,
            confirmed_by: None,
            counted: false,
            found_with: None,
            founded: meta.id,
            items: 0,
            left: made,
            links: vec![product.clone()],
            made,
            missing: 0,
            net: None,
            origin: None,
            packed: 0,
            place: place.map(StoredPlace::from_place),
            processed: false,
            remade: false,
            scrapped: 0,
            series: None,
            singled: 0,
            standing: GoodsStatus::default(),
            undone: false,
            unit: quantity.unit,
            used: 0,
            void: false,
        }
    }

    /// Whether it came out of a processing.
    #[must_use]
    pub fn has_inputs(&self) -> bool {
        self.found_with.is_none()
            && self
                .links
                .iter()
                .any(|link| matches!(type_of(link), "lot" | "reservation"))
    }

    /// Whether nothing was taken from it or added to it.
    #[must_use]
    pub fn is_untouched(&self) -> bool {
        [self.used, self.packed, self.singled, self.missing, self.scrapped] == [0; 5]
    }

    /// The lot as a record makes it, if it does.
    pub(crate) fn from_making(meta: &RecordMeta<'_>, subject: &Subject, payload: &Payload) -> Option<Self> {
        match payload {
            Payload::LotMade(record) if type_of(subject) == "lot" => Some(Self::from_record(meta, record)),
            Payload::Processed(record) if type_of(subject) == "lot" => Self::from_processing(meta, subject, record),
            _ => None,
        }
    }

    /// A new making under the number of a void one, with the recalls, inspections and series of that.
    fn after(mut self, former: &Self) -> Self {
        let maker = std::mem::replace(&mut self.standing, former.standing.clone()).awaiting;
        self.standing.awaiting.splice(0..0, maker);
        self.standing.awaiting.truncate(MAX_AWAITING);
        self.standing.rebuild_links(&mut self.links);
        (self.remade, self.series) = (true, former.series.clone());
        self
    }

    /// How many serial numbers it has, in series and as items.
    #[must_use]
    pub fn serials(&self) -> u64 {
        let in_series = self.series.as_ref().map_or(0, |series| series.serials);
        in_series.saturating_add(self.items)
    }

    /// How many units were made, if it is counted in pieces, pairs or sets.
    #[must_use]
    pub fn units(&self) -> Option<u64> {
        let is_counted = matches!(self.unit, Unit::H87 | Unit::PR | Unit::SET);
        is_counted.then(|| (self.made / crate::shared::check::MILLION).unsigned_abs())
    }

    /// Creates a lot that was made, harvested or bought in.
    pub(crate) fn from_record(meta: &RecordMeta<'_>, record: &LotMade) -> Self {
        let mut lot = Self::new(
            meta,
            &record.product,
            &record.quantity,
            record.booked().map_or(Time::MIN, |booked| booked.time),
            record.place.as_ref(),
        );
        lot.counted = record.at.is_none();
        lot.net = record.net_grams.map(|grams| NetMass { grams, of: lot.made });
        lot.origin = Some(record.origin.clone());
        if let Some(maker) = &record.maker {
            lot.standing.await_confirmation(meta, maker);
            lot.standing.rebuild_links(&mut lot.links);
        }
        lot
    }

    /// Creates an output lot of processing.
    pub(crate) fn from_processing(meta: &RecordMeta<'_>, subject: &Subject, record: &Processed) -> Option<Self> {
        let own = |number: &str| Subject::owned("lot", meta.party, number).ok();
        let output = record
            .outputs
            .iter()
            .find(|output| own(&output.number).as_ref() == Some(subject))?;
        let mut lot = Self::new(
            meta,
            &output.product,
            &output.quantity,
            record.at.time,
            Some(&record.place),
        );
        lot.net = output.net_grams.map(|grams| NetMass { grams, of: lot.made });
        lot.processed = record.difference.is_none();
        let inputs = record.inputs.iter().map(|input| &input.lot);
        for source in inputs.chain(record.reservations.iter().flatten()) {
            insert_link(&mut lot.links, source.clone());
        }
        Some(lot)
    }

    /// The state after a supply-chain or logistics record.
    pub(crate) fn next_state(
        &self,
        meta: &RecordMeta<'_>,
        subject: &Subject,
        payload: &Payload,
        rules: RuleSet,
    ) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::Processed(_) | Payload::InputsReserved(_) | Payload::InputsReleased(_) => {
                let taken = next.deduct(subject, payload);
                next.used = next.used.saturating_add(taken);
            }
            Payload::Packed(_)
            | Payload::PackingReserved(_)
            | Payload::PackingReleased(_)
            | Payload::LogisticsVoided(_) => {
                let taken = next.deduct(subject, payload);
                next.packed = next.packed.saturating_add(taken);
            }
            Payload::SerialMade(_) => {
                let one = next.left.min(crate::shared::check::MILLION);
                next.left -= one;
                next.singled = next.singled.saturating_add(one);
                next.items = next.items.saturating_add(1);
            }
            Payload::GoodsCorrected(record) if record.record == self.founded => next.apply_correction(record),
            Payload::GoodsCorrected(record) => {
                if let Some(series) = &mut next.series {
                    series.apply_correction(&record.record, rules);
                }
            }
            Payload::GoodsConfirmed(record) if record.record == self.founded && rules >= RuleSet::Three => {
                next.confirmed_by = Some(*meta.party);
            }
            Payload::SeriesMade(record) => next.series.get_or_insert_default().add(meta.id, record.series.count),
            Payload::StockAdjusted(record) if record.surplus.as_ref() == Some(subject) => {
                next.found_with = Some(record.lot.clone());
                insert_link(&mut next.links, record.lot.clone());
            }
            Payload::StockAdjusted(record) => next.adjust(record.reason, subject, payload),
            Payload::SupplyChainVoided(void) => next.apply_void(void, subject, payload),
            _ => {}
        }
        next.standing.apply(&mut next.links, meta, payload, rules);
        next
    }

    /// Deducts what a record takes from the owner's stock, capped at the remainder, and returns the amount deducted. It
    /// is negative for a release.
    fn deduct(&mut self, subject: &Subject, payload: &Payload) -> i64 {
        let uses = stock::uses(payload).into_iter();
        let own = uses.filter(|one| one.goods == subject && one.received_in.is_none());
        let requested = own.map(|one| one.amount).fold(0, i64::saturating_add);
        let taken = requested.min(self.left);
        self.left -= taken;
        taken
    }

    fn adjust(&mut self, reason: AdjustmentReason, subject: &Subject, payload: &Payload) {
        let taken = self.deduct(subject, payload);
        match reason {
            AdjustmentReason::Count => self.missing += taken,
            AdjustmentReason::Scrap => self.scrapped += taken,
        }
    }

    /// A void lot keeps its links, so that its evidence still shows the recalls of its sources.
    fn apply_void(&mut self, void: &Void, subject: &Subject, payload: &Payload) {
        match &*void.original {
            _ if void.record == self.founded => (self.void, self.undone, self.made, self.left) = (true, true, 0, 0),
            Payload::Processed(_) => self.used += self.deduct(subject, payload),
            Payload::StockAdjusted(record) => self.adjust(record.reason, subject, payload),
            Payload::SerialMade(_) => {
                let unit = self.singled.min(crate::shared::check::MILLION);
                self.left += unit;
                self.singled -= unit;
                self.items = self.items.saturating_sub(1);
            }
            Payload::SeriesMade(record) => {
                if let Some(series) = &mut self.series {
                    series.take_back(&void.record, record.series.count);
                }
                self.series
                    .take_if(|series| series.count == 0 && series.withdrawn.is_empty());
            }
            _ => {}
        }
    }

    fn apply_correction(&mut self, record: &super::records::Corrected) {
        let consumed = self.made - self.left;
        if record.reason == CorrectionReason::DidNotOccur {
            self.void = true;
        }
        let amount = if self.void {
            Some(0)
        } else {
            record.quantity.as_ref().and_then(Quantity::millionths)
        };
        if let Some(made) = amount {
            self.made = made.max(consumed);
            self.left = self.made - consumed;
        }
        if let Some(place) = &record.place {
            self.place = Some(StoredPlace::from_place(place));
        }
        if let Some(booked) = record.at.as_ref().or(record.counted.as_ref()) {
            self.at = booked.time;
            self.counted = record.at.is_none();
        }
        if record.origin.is_some() {
            self.origin.clone_from(&record.origin);
        }
    }
}

impl SubjectState for LotState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        Self::from_making(meta, subject, payload)
    }

    fn is_vacant(&self) -> bool {
        self.undone
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        if self.undone
            && let Some(again) = Self::from_making(meta, subject, payload)
        {
            return again.after(self);
        }
        self.next_state(meta, subject, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn goods(&self) -> Option<GoodsFacts<'_>> {
        let made_in = self.place.as_ref().and_then(|place| place.locode.as_deref()?.get(..2));
        Some(GoodsFacts::Lot {
            product: first_link(&self.links, "product"),
            origin: self.origin.as_deref().or(made_in),
            inspections: &self.standing.inspections.last,
            unit: self.unit,
            remaining: self.left,
            made_at: self.at,
            void: self.void,
        })
    }
}

impl SerialState {
    /// Creates the initial state.
    pub(crate) fn from_record(meta: &RecordMeta<'_>, record: &SerialMade) -> Self {
        let mut links = vec![record.product.clone()];
        insert_link(&mut links, record.lot.clone());
        if let Ok(Some(code)) = record.code() {
            insert_link(&mut links, code);
        }
        let at = record.at.time;
        let place = StoredPlace::from_place(&record.place);
        Self {
            at,
            founded: meta.id,
            links,
            place,
            remade: false,
            standing: GoodsStatus::default(),
            undone: false,
            void: false,
        }
    }

    /// The shipment it was last packed in.
    #[must_use]
    pub fn shipment(&self) -> Option<&Subject> {
        first_link(&self.links, "shipment")
    }

    fn set_shipment(&mut self, shipment: Option<&Subject>) {
        self.links.retain(|subject| type_of(subject) != "shipment");
        if let Some(shipment) = shipment {
            insert_link(&mut self.links, shipment.clone());
        }
    }

    /// The state after a supply-chain or logistics record.
    pub(crate) fn next_state(
        &self,
        meta: &RecordMeta<'_>,
        subject: &Subject,
        payload: &Payload,
        rules: RuleSet,
    ) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::Packed(record) => next.set_shipment(Some(&record.shipment)),
            Payload::PackingReserved(record) => next.set_shipment(record.shipment.as_ref()),
            Payload::PackingReleased(_) | Payload::LogisticsVoided(_) => {
                let uses = stock::uses(payload.voided().unwrap_or(payload));
                let own = uses.iter().find(|one| one.goods == subject);
                next.set_shipment(own.and_then(|one| one.received_in));
            }
            Payload::GoodsCorrected(record) if record.record == self.founded => {
                next.void = record.reason == CorrectionReason::DidNotOccur;
                if let Some(place) = &record.place {
                    next.place = StoredPlace::from_place(place);
                }
                if let Some(at) = &record.at {
                    next.at = at.time;
                }
            }
            Payload::SupplyChainVoided(void) if void.record == self.founded => (next.void, next.undone) = (true, true),
            Payload::SerialMade(record) => {
                next = Self {
                    remade: true,
                    standing: next.standing,
                    ..Self::from_record(meta, record)
                };
                next.standing.rebuild_links(&mut next.links);
            }
            _ => {}
        }
        next.standing.apply(&mut next.links, meta, payload, rules);
        next
    }
}

impl SubjectState for SerialState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::SerialMade(record) if type_of(subject) == "item" => Some(Self::from_record(meta, record)),
            _ => None,
        }
    }

    fn is_vacant(&self) -> bool {
        self.undone
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, subject, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn goods(&self) -> Option<GoodsFacts<'_>> {
        Some(GoodsFacts::Serial {
            shipment: self.shipment(),
            made_at: self.at,
            void: self.void,
        })
    }
}

impl SubjectState for EventState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::EventCaptured(record) if type_of(subject) == "event" => Some(Self::from_record(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.retracted |= matches!(payload, Payload::EventCaptured(record) if record.retracts.is_some());
        match payload.voided() {
            Some(Payload::EventCaptured(record)) if record.retracts.is_some() => next.retracted = false,
            Some(Payload::EventCaptured(_)) => next.void = true,
            _ => {}
        }
        next
    }

    fn is_vacant(&self) -> bool {
        self.void
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
