//! Finds the orders that travel in one box. Customs take the box as one consignment, and their limits apply to its sum.

use super::types::ParcelDeclared;
use base::error::Result;
use ledger::Subject;
use trade::consumers;
use trade::consumers::roles::PARCEL_TRACKING;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::query::pending::PendingView;
use workspace::read_model;

/// The orders of one box.
pub(crate) struct ParcelBox {
    /// The order whose number and reference the papers bear.
    pub(crate) lead: ConsumerOrder,
    pub(crate) others: Vec<ConsumerOrder>,
}

impl ParcelBox {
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

/// Finds the boxes of a selection, with their orders outside it.
#[derive(Default)]
pub(crate) struct BoxFinder {
    /// The read model is brought up to date only once, since that reads the whole outbox.
    is_model_current: bool,
}

impl BoxFinder {
    pub(crate) fn find(&mut self, pending: &PendingView<'_>, order: ConsumerOrder) -> Result<ParcelBox> {
        let mut lead = order;
        let mut others = Vec::new();
        if lead.numbers.tracking.is_none() || lead.stage == ParcelStage::Cancelled {
            return Ok(ParcelBox { lead, others });
        }
        if !self.is_model_current {
            read_model::current(pending.workspace, PARCEL_TRACKING.types)?;
            self.is_model_current = true;
        }
        for subject in read_model::without_collecting(|| consumers::in_same_box(pending, &lead))? {
            let mut other = consumers::require(pending, &subject)?;
            if other.stage == ParcelStage::Cancelled {
                continue;
            }
            if rank(pending, &other)? < rank(pending, &lead)? {
                std::mem::swap(&mut lead, &mut other);
            }
            others.push(other);
        }
        others.sort_unstable_by(|one, other| one.order.cmp(&other.order));
        Ok(ParcelBox { lead, others })
    }
}

/// An order that customs know already stays the lead, so that a change has its reference.
fn rank(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<([bool; 3], Subject)> {
    let declared = ParcelDeclared::standing(pending, order)?;
    let all = || declared.export.iter().chain(&declared.import);
    let has_own_files = all().any(|one| one.stated.as_ref().is_some_and(|stated| stated.under.is_none()));
    let drawbacks = [order.shipment.is_none(), !has_own_files, all().next().is_none()];
    Ok((drawbacks, order.order.clone()))
}
