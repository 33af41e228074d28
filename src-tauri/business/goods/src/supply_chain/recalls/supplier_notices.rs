//! Stores the recalls of which suppliers on other ledgers have notified us.
//!
//! A notice names lots and shipments by their subjects on the supplier's ledger, which differ from ours. The supplier
//! may send a recall several times, and the version with the latest `as_of` counts, in whatever order the files come.

use super::recall_types::{RecallStatus, RecallTerms};
use crate::supply_chain::foreign_keys::own_subject;
use crate::supply_chain::suppliers::{delivered_lot, item_in, our_lots};
use base::error::Result;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::private::read_private_field;

/// The items of one delivery that are recalled without their lot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RecalledItems {
    pub lot: Subject,
    pub shipment: Subject,
    pub serials: Vec<String>,
}

impl RecalledItems {
    /// Our items with these serial numbers. A serial number that is no item here is added to `unlocated`, and the lots
    /// that may hold it are returned in its place.
    pub fn our_goods(
        &self,
        workspace: &Workspace,
        supplier: &Subject,
        unlocated: &mut BTreeSet<String>,
    ) -> Result<BTreeSet<Subject>> {
        // If we cannot identify the delivery, the items may be in any of our lots of the supplier's lot.
        let lots = match delivered_lot(workspace, supplier, &self.lot, &self.shipment)? {
            Some(lot) => BTreeSet::from([lot]),
            None => our_lots(workspace, supplier, &self.lot)?,
        };
        let mut goods = BTreeSet::new();
        if lots.is_empty() {
            return Ok(goods);
        }
        for serial in &self.serials {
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
    /// Items that are recalled singly. The rest of their lots is not recalled.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub items: BTreeSet<RecalledItems>,
    /// The numbers on the cartons of `lots`, by which deliveries that were entered by hand are found.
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
    /// Whether all of a lot is recalled. `lots` also lists the lots of which only single items are.
    pub fn covers_whole(&self, lot: &Subject) -> bool {
        let is_partial = self.items.iter().any(|set| set.lot == *lot && !set.serials.is_empty());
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

/// The one subject on which all notices are kept.
fn register(workspace: &Workspace) -> Result<Subject> {
    own_subject(workspace, SubjectType::Notices, "all")
}

impl SupplierNotice {
    /// The same for all versions of one supplier's recall.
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
