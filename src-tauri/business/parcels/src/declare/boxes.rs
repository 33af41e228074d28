//! Finds the orders that travel in one box. Customs take the box as one consignment, and their limits apply to its sum.
//! Orders share a box if they have the same tracking number and recipient.

use super::route::Route;
use super::types::ParcelDeclared;
use crate::packed::{self, ParcelContent};
use base::error::Result;
use ledger::Subject;
use std::sync::OnceLock;
use systems::logistics::records::Packed;
use trade::consumers;
use trade::consumers::roles::PARCEL_TRACKING;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::read_model;

/// The orders of one box.
#[derive(Clone)]
pub(crate) struct ParcelBox {
    /// The order whose number and reference the papers bear.
    pub(crate) lead: ConsumerOrder,
    pub(crate) others: Vec<ConsumerOrder>,
    /// The lead's packings, cached because both the route and the contents are read from them.
    packings: OnceLock<Vec<Packed>>,
}

impl ParcelBox {
    pub(crate) const fn new(lead: ConsumerOrder, others: Vec<ConsumerOrder>) -> Self {
        Self {
            lead,
            others,
            packings: OnceLock::new(),
        }
    }

    fn packings(&self, pending: &PendingView<'_>) -> Result<&[Packed]> {
        if let Some(known) = self.packings.get() {
            return Ok(known);
        }
        let packings = packed::packings(pending, &self.lead)?;
        Ok(self.packings.get_or_init(|| packings))
    }

    /// What was packed for one of its orders.
    pub(crate) fn contents(&self, pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ParcelContent>> {
        if order.order == self.lead.order {
            packed::contents_of(pending, self.packings(pending)?)
        } else {
            packed::contents(pending, order)
        }
    }

    pub(crate) fn route(&self, pending: &PendingView<'_>) -> Result<Route> {
        self.route_with(pending, &ParcelDeclared::read(pending, &self.lead.order)?)
    }

    pub(super) fn route_with(&self, pending: &PendingView<'_>, declared: &ParcelDeclared) -> Result<Route> {
        Route::of_packed(pending, &self.lead, self.packings(pending)?, declared)
    }

    pub(crate) fn orders(&self) -> impl Iterator<Item = &ConsumerOrder> {
        std::iter::once(&self.lead).chain(&self.others)
    }

    pub(crate) fn freight(&self) -> i64 {
        self.orders().map(ConsumerOrder::freight).fold(0, i64::saturating_add)
    }

    /// Whether its orders can be added up: the goods of each are known, and their values have one currency.
    pub(crate) fn has_total(&self) -> bool {
        let fits = |order: &ConsumerOrder| {
            order.shipment.is_some() && !order.is_lot_unknown() && order.sale.currency == self.lead.sale.currency
        };
        self.others.is_empty() || self.orders().all(fits)
    }

    /// A declaration names one platform and one IOSS number.
    pub(super) fn has_one_seller(&self) -> bool {
        let mut others = self.others.iter();
        others.all(|order| order.shop == self.lead.shop && order.sale.ioss == self.lead.sale.ioss)
    }
}

fn may_share_box(order: &ConsumerOrder) -> bool {
    order.numbers.tracking.is_some() && order.stage != ParcelStage::Cancelled
}

/// Adds to each single-order box the other orders that travel in it, selected or not. A box that cannot be read fails
/// alone.
pub(crate) fn complete<'a>(
    pending: &PendingView<'_>,
    singles: impl IntoIterator<Item = &'a ParcelBox>,
) -> Result<Vec<Result<ParcelBox>>> {
    let singles = Vec::from_iter(singles);
    // The read model is updated once for all boxes, since an update reads the whole outbox.
    if singles.iter().any(|single| may_share_box(&single.lead)) {
        read_model::current(pending.workspace, PARCEL_TRACKING.types)?;
    }
    read_each(&singles, |single| Ok(with_others(pending, ParcelBox::clone(single))))
}

/// The box of each order.
pub(crate) fn of_orders(pending: &PendingView<'_>, orders: Vec<ConsumerOrder>) -> Result<Vec<Result<ParcelBox>>> {
    let singles = Vec::from_iter(orders.into_iter().map(|order| ParcelBox::new(order, Vec::new())));
    complete(pending, &singles)
}

/// Adds the other orders with the lead's tracking number, and makes the order of the lowest [`Rank`] the lead.
fn with_others(pending: &PendingView<'_>, mut packed: ParcelBox) -> Result<ParcelBox> {
    if !may_share_box(&packed.lead) {
        return Ok(packed);
    }
    let collected = read_model::without_collecting(pending.workspace);
    for subject in consumers::in_same_box(&collected.pending(), &packed.lead)? {
        let mut other = consumers::require(pending, &subject)?;
        if other.stage == ParcelStage::Cancelled {
            continue;
        }
        if rank(pending, &other)? < rank(pending, &packed.lead)? {
            std::mem::swap(&mut packed.lead, &mut other);
            packed.packings.take();
        }
        packed.others.push(other);
    }
    packed.others.sort_unstable_by(|one, other| one.order.cmp(&other.order));
    Ok(packed)
}

/// Ranks the orders of a box, field by field. An order that customs know already stays the lead, so that an amendment
/// keeps the declaration's reference.
#[derive(PartialEq, PartialOrd)]
struct Rank {
    is_unshipped: bool,
    lacks_own_files: bool,
    is_undeclared: bool,
    order: Subject,
}

fn rank(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Rank> {
    let declared = ParcelDeclared::standing(pending, order)?;
    let declarations = declared.export.iter().chain(&declared.import);
    let mut stated = declarations.filter_map(|declaration| declaration.stated.as_ref());
    Ok(Rank {
        is_unshipped: order.shipment.is_none(),
        // `under` names the lead under whose reference an order was declared; the lead itself has none.
        lacks_own_files: !stated.any(|stated| stated.under.is_none()),
        is_undeclared: declared.export.is_none() && declared.import.is_none(),
        order: order.order.clone(),
    })
}
