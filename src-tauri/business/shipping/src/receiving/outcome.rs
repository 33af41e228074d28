//! Answers how many packages of a shipment arrived, whichever firm counted them and whenever the carrier spoke.

use super::query::receipts;
use super::types::{GoodsReceipt, SignedReceipt};
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::view::MovementKind;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, Place};
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_here;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;

/// The figures of a count. Partner files hold them in this form.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CountedPackages {
    pub place: Place,
    pub at: EventTime,
    pub expected: u32,
    pub short: u32,
    pub damaged: u32,
    pub surplus: u32,
    /// The consignee's count goes before any other.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_consignee: bool,
}

impl CountedPackages {
    pub fn of(receipt: &GoodsReceipt, by_consignee: bool) -> Self {
        Self {
            place: receipt.place.clone(),
            at: receipt.at.clone(),
            expected: receipt.expected,
            short: receipt.short,
            damaged: receipt.damaged,
            surplus: receipt.surplus,
            by_consignee,
        }
    }

    pub const fn counted(&self) -> u32 {
        self.expected.saturating_sub(self.short)
    }

    /// Of several counts, the greatest stands.
    const fn weight(&self) -> (bool, ledger::Time) {
        (self.by_consignee, self.at.time)
    }
}

/// Details about a shipment: what partners on other ledgers have counted, by partner.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub struct ReportedCounts(pub BTreeMap<String, CountedPackages>);

impl Details for ReportedCounts {
    const NAME: &'static str = "reported_counts";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Silent(&Shape::Map(&Shape::Atomic)));
}

impl ReportedCounts {
    pub fn read(workspace: &Workspace, shipment: &Subject) -> Result<Self> {
        Ok(details::read(workspace, shipment)?.unwrap_or_default())
    }

    /// The count that stands, and the partner that has reported it.
    pub fn into_final(self) -> Option<(String, CountedPackages)> {
        self.0.into_iter().max_by_key(|(_, count)| count.weight())
    }
}

fn add_part(whole: &mut GoodsReceipt, part: GoodsReceipt) {
    whole.expected = whole.expected.saturating_add(part.counted);
    whole.counted = whole.counted.saturating_add(part.counted);
    whole.damaged = whole.damaged.saturating_add(part.damaged);
    whole.surplus = whole.surplus.saturating_add(part.surplus);
    whole.damaged_marks.extend(part.damaged_marks);
    whole.surplus_marks.extend(part.surplus_marks);
    whole.remarks.extend(part.remarks);
}

/// The receipts of the whole shipment, each with its firm's earlier receipts of single containers added to it.
pub(crate) fn complete(all: Vec<SignedReceipt>) -> Vec<SignedReceipt> {
    let (parts, mut whole): (Vec<_>, Vec<_>) = all.into_iter().partition(|one| one.receipt.awaited.is_some());
    for part in parts {
        for one in whole.iter_mut().filter(|one| one.party == part.party) {
            add_part(&mut one.receipt, part.receipt.clone());
        }
    }
    whole
}

/// Our newest receipt of the whole shipment.
pub fn own_receipt(workspace: &Workspace, shipment: &Subject) -> Result<Option<GoodsReceipt>> {
    let us = workspace.party().to_string();
    let mut all = complete(receipts(workspace, shipment)?).into_iter();
    Ok(all.rfind(|one| one.party == us).map(|one| one.receipt))
}

/// The consignee's newest receipt, or else the newest at the end of the way. That of a warehouse on the way proves no
/// delivery.
pub(crate) fn final_receipt(view: &ShipmentView, all: Vec<SignedReceipt>) -> Option<SignedReceipt> {
    let consignee = names::id_of(&view.consignee);
    let delivery = view
        .movements
        .iter()
        .find(|moved| moved.event == MovementKind::Delivered);
    let ends = || {
        delivery
            .map(|moved| &moved.place)
            .into_iter()
            .chain(view.legs.last().map(|leg| &leg.to))
    };
    let is_final = |one: &SignedReceipt| {
        one.party == consignee
            || ends().any(|end| is_same_place(end, &one.receipt.place))
            || delivery.is_some_and(|moved| moved.at.time <= one.receipt.at.time)
    };
    let finals = complete(all).into_iter().filter(is_final);
    finals.max_by_key(|one| (one.party == consignee, one.receipt.at.time))
}

/// The count that stands. A carrier's *delivered* is none: it only repeats the number that was sent.
pub(crate) fn final_count(
    workspace: &Workspace,
    shipment: &Subject,
    view: &ShipmentView,
) -> Result<Option<CountedPackages>> {
    let consignee = names::id_of(&view.consignee);
    let signed = final_receipt(view, receipts(workspace, shipment)?);
    let signed = signed.map(|one| CountedPackages::of(&one.receipt, one.party == consignee));
    let reported = if_here(ReportedCounts::read(workspace, shipment))?.and_then(ReportedCounts::into_final);
    let counts = reported.map(|(_, count)| count).into_iter().chain(signed);
    Ok(counts.max_by_key(CountedPackages::weight))
}
