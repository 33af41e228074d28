//! Sealed details about suppliers on other ledgers: which of our lots came from theirs.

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

/// Our lots of one lot of a supplier, by the supplier's shipment.
#[derive(Default, Serialize, Deserialize)]
pub struct Deliveries(pub BTreeMap<String, Subject>);

impl Details for Deliveries {
    const NAME: &'static str = "supplier_deliveries";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Silent(&Shape::Map(&Shape::Atomic)));
}

impl Deliveries {
    /// With the subject that they are about. Lots that were voided since are left out.
    pub fn read(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<(Subject, Self)> {
        let lot = as_first_known(workspace, lot)?;
        let key = foreign_key(workspace, &format!("{supplier} {lot}"))?;
        let mut standing = Self::default();
        for (shipment, ours) in details::read::<Self>(workspace, &key)?.unwrap_or_default().0 {
            if maker_of(workspace, &ours)?.is_some() {
                standing.0.insert(shipment, ours);
            }
        }
        Ok((key, standing))
    }
}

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

/// Our lot that names this supplier and has the number of its lot, as one entered by hand does.
pub fn same_numbered(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<Option<Subject>> {
    let ours = own_subject(workspace, SubjectType::Lot, &names::number_of(lot))?;
    let supplier = names::survivor(workspace, &PartyRef::Partner(supplier.clone()))?;
    let is_same = maker_of(workspace, &ours)? == Some(supplier)
        && has_number(&workspace.pending(), &ours, &names::number_of(lot))?;
    Ok(is_same.then_some(ours))
}

/// Our lots that hold goods of a supplier's lot.
pub fn our_lots(workspace: &Workspace, supplier: &Subject, lot: &Subject) -> Result<BTreeSet<Subject>> {
    let delivered = Deliveries::read(workspace, supplier, lot)?.1.0.into_values();
    Ok(delivered.chain(same_numbered(workspace, supplier, lot)?).collect())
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
            && state.links.contains(lot)
        {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

/// Our lot of what one shipment brought of a supplier's lot, if that came by file.
pub fn delivered_lot(
    workspace: &Workspace,
    supplier: &Subject,
    lot: &Subject,
    shipment: &Subject,
) -> Result<Option<Subject>> {
    let (_, mut deliveries) = Deliveries::read(workspace, supplier, lot)?;
    Ok(deliveries.0.remove(&as_first_known(workspace, shipment)?))
}
