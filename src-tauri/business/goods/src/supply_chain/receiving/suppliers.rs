//! Sealed details about suppliers on other ledgers: which of our lots came from theirs, and their recall notices.

use crate::serials::query::{item_subject, product_of};
use crate::supply_chain::lot_identity::has_number;
use crate::supply_chain::lots::lot_records::LotRecords;
use crate::supply_chain::recalls::recall_types::{RecallStatus, RecallTerms};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::alias::{Alias, as_before};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::private::read_private_field;
use workspace::records::shape::Shape;

/// One of our subjects.
pub fn own_subject(workspace: &Workspace, subject_type: SubjectType, number: &str) -> Result<Subject> {
    subject_type
        .subject(&workspace.party(), number)
        .map_err(|_| ErrorCode::BadSubject.with("value", number))
}

/// The subject of our details about an id of another ledger, which it does not show.
pub fn foreign_key(workspace: &Workspace, id: &str) -> Result<Subject> {
    let hash = Hash::of(as_before(workspace, &format!("{} {id}", workspace.party()))?.as_bytes());
    own_subject(workspace, SubjectType::Foreign, &hash.to_string())
}

/// The party under which we first took a firm's files, if it has moved under another since.
pub fn first_party(workspace: &Workspace, party: &Party) -> Result<Option<Party>> {
    let alias = details::read::<Alias>(workspace, &foreign_key(workspace, &party.to_string())?)?;
    Ok(alias.map(|alias| alias.party))
}

pub fn first_party_change(workspace: &Workspace, party: &Party, first: Party) -> Result<Change> {
    details::change(
        workspace,
        &foreign_key(workspace, &party.to_string())?,
        &Alias { party: first },
    )
}

/// Another firm's subject under its [`first_party`].
pub fn as_first_known(workspace: &Workspace, theirs: &Subject) -> Result<String> {
    if let Some(owner) = theirs.owner()
        && let Some(first) = first_party(workspace, &owner)?
    {
        return Ok(theirs.as_str().replace(&owner.to_string(), &first.to_string()));
    }
    Ok(theirs.to_string())
}

/// A partner's article numbers, each with ours.
#[derive(Default, Serialize, Deserialize)]
pub struct Articles(pub Vec<(String, String)>);

impl Details for Articles {
    const NAME: &'static str = "exchange_products";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Pairs(&Shape::Atomic));
}

impl Articles {
    pub fn read(workspace: &Workspace, partner: &Subject) -> Result<Self> {
        Ok(details::read(workspace, &foreign_key(workspace, partner.as_str())?)?.unwrap_or_default())
    }
}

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

/// The items of one delivery that are recalled without their lot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RecalledItems {
    pub lot: Subject,
    pub shipment: Subject,
    pub serials: Vec<String>,
}

impl RecalledItems {
    /// Our items for them. For a serial number that is no item here, which is added to `unlocated`, the lots that may
    /// hold it.
    pub fn our_goods(
        &self,
        workspace: &Workspace,
        supplier: &Subject,
        unlocated: &mut BTreeSet<String>,
    ) -> Result<BTreeSet<Subject>> {
        let lots = match delivered_lot(workspace, supplier, &self.lot, &self.shipment)? {
            Some(lot) => BTreeSet::from([lot]),
            None => our_lots(workspace, supplier, &self.lot)?,
        };
        let mut goods = BTreeSet::new();
        for serial in self.serials.iter().filter(|_| !lots.is_empty()) {
            if let Some(item) = item_in(workspace, &lots, serial)? {
                goods.insert(item);
            } else {
                goods.extend(lots.iter().cloned());
                unlocated.insert(serial.clone());
            }
        }
        Ok(goods)
    }
}

/// A recall as its issuer tells it to one customer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatedRecall {
    pub id: String,
    /// None if it was read from evidence of the goods.
    pub number: Option<String>,
    pub status: RecallStatus,
    pub since: Time,
    pub terms: RecallTerms,
    /// The issuer's lots. Ours are looked up at each reading, so a delivery that is imported later is covered.
    pub lots: BTreeSet<Subject>,
    /// Of a lot that is named here, nothing else is recalled.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub items: BTreeSet<RecalledItems>,
    /// What the cartons of `lots` show, by which typed deliveries are found.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cartons: Vec<RecalledCarton>,
}

/// The numbers on the cartons of a recalled lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecalledCarton {
    pub lot: Subject,
    /// The issuer's article number.
    pub article: String,
    pub number: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<String>,
}

impl StatedRecall {
    pub fn covers_whole(&self, lot: &Subject) -> bool {
        let is_partial = self.items.iter().any(|one| one.lot == *lot && !one.serials.is_empty());
        self.lots.contains(lot) && !is_partial
    }
}

/// A recall that came by file. Each record replaces only the notice with its id.
#[derive(Clone, Serialize, Deserialize)]
pub struct SupplierNotice {
    pub supplier: Subject,
    pub as_of: Time,
    pub recall: StatedRecall,
}

impl Details for SupplierNotice {
    const NAME: &'static str = "supplier_notice";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

fn register(workspace: &Workspace) -> Result<Subject> {
    own_subject(workspace, SubjectType::Notices, "all")
}

impl SupplierNotice {
    pub fn id(&self) -> String {
        Hash::of(format!("{} {}", self.supplier, self.recall.id).as_bytes()).to_string()
    }

    pub fn change(&self, workspace: &Workspace) -> Result<Change> {
        details::change(workspace, &register(workspace)?, self)
    }

    /// The newest version of each.
    pub fn all(workspace: &Workspace) -> Result<Vec<Self>> {
        let notes = notes_subject(&workspace.party(), &register(workspace)?, false);
        let mut newest = BTreeMap::<String, Self>::new();
        for decoded in workspace.pending().history(&notes)? {
            if let Some(notice) = read_private_field::<Self>(workspace, &decoded.stored.record.id(), Self::NAME)?
                && newest.get(&notice.id()).is_none_or(|known| known.as_of <= notice.as_of)
            {
                newest.insert(notice.id(), notice);
            }
        }
        Ok(newest.into_values().collect())
    }
}
