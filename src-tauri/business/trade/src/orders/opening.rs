//! What of an order was delivered and invoiced before it was entered here.
//!
//! Those goods had left before the opening stock was counted, so they move no stock. Our invoices for them, if they
//! are imported too, stand without an order; a supplier's may name the purchase.

use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::marketplace::view::OrderLineView;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, Merge};

/// What was delivered and invoiced of one product before its order was entered.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OpeningLine {
    pub product: Subject,
    pub delivered: Quantity,
    pub invoiced: Quantity,
    /// The last day on which some of it was shipped, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

/// The opening quantities of an order with a partner outside the network.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct OpeningQuantities {
    pub lines: Vec<OpeningLine>,
}

impl Details for OpeningQuantities {
    const NAME: &'static str = "opening_quantities";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

impl OpeningQuantities {
    /// Empty for most orders. Only an order with a partner outside the network has any, so the others are not read.
    pub(crate) fn of(workspace: &Workspace, order: &OrderView) -> Result<Self> {
        if matches!((&order.buyer, &order.seller), (PartyRef::Party(_), PartyRef::Party(_))) {
            return Ok(Self::default());
        }
        Ok(details::read(workspace, &order.subject)?.unwrap_or_default())
    }

    pub(crate) fn line(&self, product: &Subject) -> Option<&OpeningLine> {
        self.lines.iter().find(|line| line.product == *product)
    }

    /// In millionths of the product's unit.
    pub(crate) fn delivered(&self, product: &Subject) -> i64 {
        self.line(product)
            .and_then(|line| line.delivered.millionths())
            .unwrap_or(0)
    }

    /// Whether the opening quantities and the accepted goods complete the order. The ledger sees only the latter.
    pub(crate) fn completes(&self, order: &OrderView) -> bool {
        let is_complete = |line: &OrderLineView| {
            let unit = line.ordered.unit;
            let accepted = line.received.millionths_in(unit) - line.rejected.millionths_in(unit);
            accepted.saturating_add(self.delivered(&line.product)) >= line.ordered.millionths_in(unit)
        };
        !self.lines.is_empty() && order.lines.iter().all(is_complete)
    }

    /// In millionths of the product's unit.
    pub(crate) fn invoiced(&self, product: &Subject) -> i64 {
        self.line(product)
            .and_then(|line| line.invoiced.millionths())
            .unwrap_or(0)
    }
}
