//! Gives access to what disclosures say of the lots and items that a light node may not read whole.

use crate::error::Result;
use crate::runtime::node::Node;
use ledger::Subject;
use std::collections::{BTreeSet, HashMap};
use systems::projection::DisclosedGoods;

impl Node {
    /// What is known of a withheld lot or item. It takes the place of [`Node::entry`], which is absent or out of date.
    pub fn disclosed_goods(&self, subject: &Subject) -> Result<Option<DisclosedGoods>> {
        Ok(match self.views.disclosed_goods(subject)? {
            // Records from before it was withheld tell more than nothing.
            Some(goods) if goods.facts.is_none() && self.entry(subject)?.is_some() => None,
            found => found,
        })
    }

    /// The subjects that are shown as disclosed or unknown.
    pub fn disclosed_subjects(&self) -> Result<BTreeSet<Subject>> {
        self.views.disclosed_subjects()
    }

    /// The shipments that hold a lot or item, and the lots and items made directly from it, as far as they are known here.
    pub fn derived_from(&self, goods: &Subject) -> Result<Vec<Subject>> {
        self.views.derived_from(goods)
    }

    /// The shipments that hold items of a lot, found without reading each item.
    pub fn shipments_of_items(&self, lot: &Subject) -> Result<Vec<Subject>> {
        self.views.shipments_of_items(lot)
    }

    /// The confirmed items that a shipment holds, each with its lot, found without reading each item.
    pub fn lots_of_items(&self, shipment: &Subject) -> Result<HashMap<String, String>> {
        self.views.lots_of_items(shipment)
    }

    /// How many confirmed items of a lot are not void.
    pub fn count_items(&self, lot: &Subject) -> Result<i64> {
        self.views.count_items(lot)
    }

    /// The items of a lot that a recall names.
    pub fn recalled_items(&self, product: &Subject, lot: &Subject) -> Result<Vec<Subject>> {
        self.views.recalled_items(product, lot)
    }

    /// Shows `goods` as disclosed, unless newer facts are known, and `readable` from their records again. Returns the
    /// subjects that changed. Like all derived data, the goods may be discarded when the node starts.
    pub fn set_disclosed(&self, goods: &[DisclosedGoods], readable: &[Subject]) -> Result<BTreeSet<Subject>> {
        self.read_with_archive(|ledger| self.views.set_disclosed(ledger, goods, readable))
    }
}
