//! Decides whether two lots of the ledger hold the same goods.
//!
//! They certainly do if supplier, product and carton number agree, or if both come from one lot of the supplier's own
//! ledger. They may if supplier and product agree, and they share a possible number or one came without a number.
//! Stock that was entered with neither number nor supplier may hold any lot of its product.
//! Each delivery is a lot of its own: cartons marked `L7` may be stored as the lots `L7` and `L7/2`.

use super::numbers::{self, LotNumber, split_suffix};
use super::supplier_lots;
use crate::supply_chain::lots::lot_numbers::qualified_number;
use crate::supply_chain::lots::lot_records::{LotRecords, product_of};
use crate::supply_chain::products::articles::our_product;
use base::error::Result;
use ledger::Subject;
use node::number_key;
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::{State, SubjectType};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;

/// Whose goods a lot holds, and under which numbers.
#[derive(Clone)]
pub(crate) struct Identity {
    /// The supplier after merges of partners, or our own firm for goods that we made.
    pub(crate) supplier: PartyRef,
    /// Our own article, if a member's product is linked to one. `None` if a supplier's notice names no product.
    pub(crate) product: Option<Subject>,
    /// The supplier's carton number.
    pub(crate) number: String,
    /// The number under which the supplier's own ledger stores it.
    pub(crate) stored_by_supplier: Option<String>,
    /// Other numbers that its cartons may show.
    pub(crate) possible: BTreeSet<String>,
    /// Whether the goods came without a lot number.
    pub(crate) is_unnumbered: bool,
    /// Whether nobody has said who made these unnumbered goods. `supplier` is then our own firm.
    pub(crate) lacks_supplier: bool,
}

impl Identity {
    /// None for a lot that is void or not disclosed.
    pub(crate) fn read(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Self>> {
        Self::with_numbers(pending, lot, numbers::all_numbers(pending, lot)?)
    }

    pub(super) fn with_numbers(pending: &PendingView<'_>, lot: &Subject, numbers: LotNumber) -> Result<Option<Self>> {
        let workspace = pending.workspace;
        let Some(owner) = lot.owner() else { return Ok(None) };
        let is_ours = owner == workspace.party();
        let state = pending.state(lot)?;
        let product = match state.as_deref() {
            Some(State::Lot(state)) if !state.void => product_of(state),
            _ => None,
        };
        let Some(product) = product else { return Ok(None) };
        let mut identity = Self {
            supplier: PartyRef::Party(owner),
            product: Some(our_product(pending, product)?),
            number: numbers.number,
            stored_by_supplier: None,
            possible: numbers.former.into_iter().collect(),
            is_unnumbered: false,
            lacks_supplier: false,
        };
        if !is_ours {
            identity.stored_by_supplier = Some(number_of(lot));
        } else if let Some(maker) = LotRecords::read(pending, lot)?.and_then(|records| records.maker) {
            identity.supplier = names::resolve(workspace, &maker)?;
            identity.add_purchase(pending, lot, product)?;
        } else if identity.possible.is_empty() {
            // A lot that was given a number afterwards has a former one, and is no longer unknown.
            identity.is_unnumbered = supplier_lots::stated(pending, lot)?.is_some_and(|numbers| numbers.is_empty());
            identity.lacks_supplier = identity.is_unnumbered;
        }
        Ok(Some(identity))
    }

    /// Adds what goods receipts and the supplier's files say about the numbers of a bought-in lot.
    fn add_purchase(&mut self, pending: &PendingView<'_>, lot: &Subject, product: &Subject) -> Result<()> {
        // So far `possible` holds only the lot's former numbers.
        let is_renumbered = !self.possible.is_empty();
        // We may have noted which of the supplier's lots it holds: one of several, exactly one, or (empty) any.
        let stated = supplier_lots::stated(pending, lot)?;
        if let Some(several) = &stated
            && several.len() > 1
        {
            self.possible.extend(several.iter().cloned());
            return Ok(());
        }
        for (partner, theirs) in supplier_lots::filed(pending, lot)? {
            if names::resolve(pending.workspace, &PartyRef::Partner(partner))? == self.supplier {
                self.stored_by_supplier = Some(theirs);
            }
        }
        if let Some(only) = stated.as_ref().and_then(BTreeSet::first) {
            self.number.clone_from(only);
            return Ok(());
        }
        self.possible.extend(self.stored_by_supplier.clone());
        // Earlier releases stored a further delivery of X as X/2, which a supplier may also print.
        let mut stem = self.number.as_str();
        if self.number == number_of(lot)
            && let Some((before, _)) = split_suffix(&self.number)
        {
            let article = qualified_number("", &number_of(product));
            stem = before.strip_suffix(&article).unwrap_or(before);
            if is_stored(pending, before)? {
                self.possible.insert(stem.to_owned());
            }
        }
        // A number that was given afterwards overrides "unknown", and so does a number from the supplier's ledger.
        let is_stated_unknown = stated.is_some() && !is_renumbered;
        let lacks_number = is_stated_unknown
            || self.is_shipment_number(pending, &self.number)?
            || self.is_shipment_number(pending, stem)?;
        self.is_unnumbered = lacks_number && self.stored_by_supplier.is_none();
        Ok(())
    }

    /// Whether the number is that of a shipment from this supplier, which a lot gets if its receipt names no lot
    /// number.
    fn is_shipment_number(&self, pending: &PendingView<'_>, number: &str) -> Result<bool> {
        let Ok(shipment) = SubjectType::Shipment.subject(&pending.workspace.party(), number) else {
            return Ok(false);
        };
        Ok(match pending.state(&shipment)?.as_deref() {
            Some(State::Shipment(state)) => names::resolve(pending.workspace, &state.consignor)? == self.supplier,
            _ => false,
        })
    }

    fn numbers(&self) -> impl Iterator<Item = &String> {
        self.possible.iter().chain([&self.number])
    }

    /// The search keys of all its numbers, under which the index lists the lot.
    pub(super) fn keys(&self) -> BTreeSet<String> {
        let all = self.numbers().chain(&self.stored_by_supplier);
        all.map(|number| number_key(number)).collect()
    }

    fn has_same_supplier_and_product(&self, other: &Self) -> bool {
        self.supplier == other.supplier && (self.product.is_none() || self.product == other.product)
    }

    /// Whether both lots certainly hold the same goods.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let is_same_source = self.supplier == other.supplier
            && self.stored_by_supplier.is_some()
            && self.stored_by_supplier == other.stored_by_supplier;
        is_same_source || (self.has_same_supplier_and_product(other) && self.number == other.number)
    }

    /// Whether `other` may hold goods of this lot. Case and punctuation are ignored, because they are easily mistyped.
    pub(crate) fn may_be_in(&self, other: &Self) -> bool {
        if other.lacks_supplier && self.product == other.product {
            return true;
        }
        let is_shared = |ours: &String| other.numbers().any(|theirs| number_key(theirs) == number_key(ours));
        self.has_same_supplier_and_product(other) && (other.is_unnumbered || self.numbers().any(is_shared))
    }
}

/// Whether a lot of ours has ever had this stored number.
fn is_stored(pending: &PendingView<'_>, number: &str) -> Result<bool> {
    match SubjectType::Lot.subject(&pending.workspace.party(), number) {
        Ok(lot) => Ok(pending.state(&lot)?.is_some()),
        Err(_) => Ok(false),
    }
}
