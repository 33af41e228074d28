//! Stores how we have booked out of stock the goods of an order that the shop or its warehouse has shipped.
//!
//! Goods of a named lot leave by a shipment that names no order on the ledger, so that it is never taken for a parcel.

use super::roles::PARCEL_SENT_IN;
use super::types::ConsumerOrder;
use super::{annotate, versions};
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::State;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::records::details::Change;

const FIELD: &str = "parcel_elsewhere";

/// A stored form. Each version holds only what it changes, so two computers lose nothing.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Booked {
    /// The millionths of each product in each shipment.
    pub shipments: BTreeMap<Subject, BTreeMap<Subject, i64>>,
    /// By product: whether somebody has said that the stock already lacks these goods, so they need no booking.
    pub deducted: BTreeMap<Subject, bool>,
}

impl Booked {
    pub fn is_deducted(&self, product: &Subject) -> bool {
        self.deducted.get(product) == Some(&true)
    }

    pub fn shipment_of(&self, product: &Subject) -> Option<&Subject> {
        let found = self.shipments.iter().find(|(_, goods)| goods.contains_key(product));
        found.map(|(shipment, _)| shipment)
    }

    /// The record that adds this to an order.
    pub fn change(&self, order: &Subject) -> Change {
        annotate(order, [(FIELD.to_owned(), json!(self))].into())
    }
}

/// All versions together, without the shipments whose packing is void or was rejected.
pub fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Booked> {
    let mut all = Booked::default();
    for version in versions::<Booked>(pending, order, FIELD)?.into_iter().rev() {
        all.deducted.extend(version.deducted);
        for (shipment, goods) in version.shipments {
            if matches!(pending.state(&shipment)?.as_deref(), Some(State::Shipment(state)) if state.packages > 0) {
                all.shipments.insert(shipment, goods);
            }
        }
    }
    Ok(all)
}

/// Relates an order to the shipments that booked its goods out. Only an order that the shop has shipped, or that has a
/// line without a product (which the shop may have sent ahead), can have any.
pub(crate) fn derive(derivation: &Derivation<'_>, order: &ConsumerOrder) -> Result<()> {
    if order.sale.is_shipped_elsewhere || order.sale.lines.iter().any(|line| line.product.is_none()) {
        for shipment in read(derivation.pending, &order.order)?.shipments.keys() {
            derivation.relate_ranked(PARCEL_SENT_IN, shipment.as_str(), 0, None);
        }
    }
    Ok(())
}
