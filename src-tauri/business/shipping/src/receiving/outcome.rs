//! How many packages of a shipment arrived?
//!
//! - Only a count answers that: a receipt on this ledger, or a count that a partner on another ledger has reported. A
//!   carrier's *delivered* merely repeats the number of packages that was sent.
//! - A receipt from a warehouse on the way is left out, since it proves no delivery.
//! - A receipt for only some containers is added to the same firm's receipt for the rest.
//! - The consignee's count goes before any other. Among counts of equal standing, the newest wins.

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
use workspace::reads::if_on_this_device;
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
    /// Whether the consignee has counted.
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

    /// Of several counts, the one with the highest precedence stands: the consignee's, and then the newest.
    const fn precedence(&self) -> (bool, ledger::Time) {
        (self.by_consignee, self.at.time)
    }
}

/// Details about a shipment: what partners on other ledgers have counted, by partner.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub struct ReportedCounts(pub BTreeMap<String, CountedPackages>);

impl Details for ReportedCounts {
    const NAME: &'static str = "reported_counts";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    // Concurrent changes merge partner by partner. A count is taken whole, and no conflict is shown to the user.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Map(&Shape::Atomic)));
}

impl ReportedCounts {
    pub fn read(workspace: &Workspace, shipment: &Subject) -> Result<Self> {
        Ok(details::read(workspace, shipment)?.unwrap_or_default())
    }

    /// The count that stands, and the partner that has reported it.
    pub fn into_final(self) -> Option<(String, CountedPackages)> {
        self.0.into_iter().max_by_key(|(_, count)| count.precedence())
    }
}

/// A partial receipt has no shortage, so what it counted is also what it expected.
fn add_part(whole: &mut GoodsReceipt, part: GoodsReceipt) {
    whole.expected = whole.expected.saturating_add(part.counted);
    whole.counted = whole.counted.saturating_add(part.counted);
    whole.damaged = whole.damaged.saturating_add(part.damaged);
    whole.surplus = whole.surplus.saturating_add(part.surplus);
    whole.damaged_marks.extend(part.damaged_marks);
    whole.surplus_marks.extend(part.surplus_marks);
    whole.remarks.extend(part.remarks);
}

/// The receipts that cover the whole shipment. A partial receipt, signed while containers were still awaited, is added
/// to the same firm's concluding receipt: 40 packages and later 60 become one receipt of 100.
pub(crate) fn complete(all: Vec<SignedReceipt>) -> Vec<SignedReceipt> {
    let (parts, mut whole): (Vec<_>, Vec<_>) = all.into_iter().partition(|signed| signed.receipt.awaited.is_some());
    for part in parts {
        for signed in whole.iter_mut().filter(|signed| signed.party == part.party) {
            add_part(&mut signed.receipt, part.receipt.clone());
        }
    }
    whole
}

/// Our newest receipt of the whole shipment.
pub fn own_receipt(workspace: &Workspace, shipment: &Subject) -> Result<Option<GoodsReceipt>> {
    let us = workspace.party().to_string();
    let mut all = complete(receipts(workspace, shipment)?).into_iter();
    Ok(all.rfind(|signed| signed.party == us).map(|signed| signed.receipt))
}

/// The receipt that proves the delivery: the consignee's newest, or else the newest from the end of the journey.
pub(crate) fn final_receipt(view: &ShipmentView, all: Vec<SignedReceipt>) -> Option<SignedReceipt> {
    let consignee = names::id_of(&view.consignee);
    let delivery = view
        .movements
        .iter()
        .find(|moved| moved.event == MovementKind::Delivered);
    let destination = view.legs.last().map(|leg| &leg.to);
    let proves_delivery = |signed: &SignedReceipt| {
        let receipt = &signed.receipt;
        let is_at_destination = destination.is_some_and(|place| is_same_place(place, &receipt.place));
        let is_where_delivered = delivery.is_some_and(|moved| is_same_place(&moved.place, &receipt.place));
        let is_after_delivery = delivery.is_some_and(|moved| moved.at.time <= receipt.at.time);
        signed.party == consignee || is_at_destination || is_where_delivered || is_after_delivery
    };
    let proofs = complete(all).into_iter().filter(proves_delivery);
    proofs.max_by_key(|signed| (signed.party == consignee, signed.receipt.at.time))
}

/// The count that stands, among the receipts on this ledger and the counts that partners have reported.
pub(crate) fn final_count(
    workspace: &Workspace,
    shipment: &Subject,
    view: &ShipmentView,
) -> Result<Option<CountedPackages>> {
    let consignee = names::id_of(&view.consignee);
    let signed = final_receipt(view, receipts(workspace, shipment)?);
    let signed = signed.map(|signed| CountedPackages::of(&signed.receipt, signed.party == consignee));
    let reported = if_on_this_device(ReportedCounts::read(workspace, shipment))?.and_then(ReportedCounts::into_final);
    let counts = reported.map(|(_, count)| count).into_iter().chain(signed);
    Ok(counts.max_by_key(CountedPackages::precedence))
}
