//! Finds which of our lots and items hold the goods of a supplier on another ledger, from sealed details.

use super::foreign_keys::{as_first_known, foreign_key, own_subject};
use super::links::{item_subject, product_of};
use super::lot_identity::has_number;
use super::lots::lot_records::LotRecords;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;

/// For one lot of a supplier: the lot of ours that each of the supplier's shipments brought.
#[derive(Default, Serialize, Deserialize)]
pub struct Deliveries(pub BTreeMap<String, Subject>);

impl Details for Deliveries {
    const NAME: &'static str = "supplier_deliveries";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    /// Concurrent edits merge shipment by shipment, and a conflict over one is not reported to the user.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Map(&Shape::Atomic)));
}

impl Deliveries {
    /// The deliveries of a supplier's lot, and the subject under which they are stored. Void lots are left out.
    pub fn read(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<(Subject, Self)> {
        // The details stay under the name by which we first knew the supplier's lot.
        let lot = as_first_known(workspace, lot)?;
        let key = foreign_key(workspace, &format!("{supplier} {lot}"))?;
        let mut standing = Self::default();
        for (shipment, our_lot) in details::read::<Self>(workspace, &key)?.unwrap_or_default().0 {
            if maker_of(workspace, &our_lot)?.is_some() {
                standing.0.insert(shipment, our_lot);
            }
        }
        Ok((key, standing))
    }
}

/// The supplier of one of our lots, after merges of partners. `None` if the lot is void or names none.
fn maker_of(workspace: &Workspace, lot: &Subject) -> Result<Option<PartyRef>> {
    if workspace
        .pending()
        .entry(lot)?
        .is_none_or(|entry| entry.state.is_vacant())
    {
        return Ok(None);
    }
    let maker = LotRecords::read(&workspace.pending(), lot)?.and_then(|records| records.maker);
    maker.map(|maker| names::survivor(workspace, &maker)).transpose()
}

/// Our lot from this supplier with the same number as the supplier's lot. This finds lots that were entered by hand.
pub fn same_numbered(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<Option<Subject>> {
    let ours = own_subject(workspace, SubjectType::Lot, &names::number_of(lot))?;
    let supplier = names::survivor(workspace, &PartyRef::Partner(supplier.clone()))?;
    // A renumbered lot keeps its subject, so the number on its cartons is checked too.
    let is_same = maker_of(workspace, &ours)? == Some(supplier)
        && has_number(&workspace.pending(), &ours, &names::number_of(lot))?;
    Ok(is_same.then_some(ours))
}

/// Our lots that hold goods of a supplier's lot.
pub fn our_lots(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<BTreeSet<Subject>> {
    let (_, Deliveries(by_shipment)) = Deliveries::read(workspace, supplier, lot)?;
    let entered_by_hand = same_numbered(workspace, supplier, lot)?;
    Ok(by_shipment.into_values().chain(entered_by_hand).collect())
}

/// The item with this serial number in one of these lots.
pub fn item_in<'a>(
    workspace: &Workspace,
    lots: impl IntoIterator<Item = &'a Subject>,
    serial: &str,
) -> Result<Option<Subject>> {
    for lot in lots {
        if let Some(item) = product_of(workspace, lot)?.and_then(|product| item_subject(lot, &product, serial))
            && let Some(State::Serial(state)) = workspace.pending().entry(&item)?.map(|entry| entry.state).as_deref()
            && !state.void
            // An item's subject names its product and serial number, but not its lot.
            && state.links.contains(lot)
        {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

/// Our lot for the part of a supplier's lot that one shipment brought, if the shipment came by file.
pub fn delivered_lot(
    workspace: &Workspace,
    supplier: &Subject,
    lot: &Subject,
    shipment: &Subject,
) -> Result<Option<Subject>> {
    let (_, Deliveries(mut by_shipment)) = Deliveries::read(workspace, supplier, lot)?;
    Ok(by_shipment.remove(&as_first_known(workspace, shipment)?))
}
