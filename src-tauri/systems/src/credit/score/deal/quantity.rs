//! Follows what an order asks for, and says whether the buyer's counts reach it.

use super::{Deal, DealEventKind};
use crate::Payload;
use crate::logistics::records::Restored;
use crate::marketplace::records::{Change, Line, Received, closing_of};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Quantities are in millionths of their units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum OrderedQuantity {
    /// For each product.
    Lines(BTreeMap<Subject, i64>),
    /// The lines of a large order reach no credit file. Its records state their sum, and whether each is received.
    Parts { total: i64, is_complete: bool },
}

impl OrderedQuantity {
    /// That of the record that has ordered.
    pub(super) fn of(agreed: &Payload) -> Option<Self> {
        match agreed {
            Payload::Ordered(ordered) => Some(Self::stated(&ordered.lines, agreed)),
            Payload::OrderEntered(entered) => Some(Self::stated(&entered.lines, agreed)),
            _ => None,
        }
    }

    /// A closing record has no lines. If it accepts a quotation it has no sums either, until the first receipt.
    fn stated(lines: &[Line], payload: &Payload) -> Self {
        if lines.is_empty() {
            let parts = closing_of(payload).and_then(|closing| closing.order.as_ref());
            return Self::Parts {
                total: parts.map_or(0, |parts| parts.ordered),
                is_complete: parts.is_some_and(|parts| parts.complete),
            };
        }
        let amount = |line: &Line| (line.product.clone(), line.quantity.millionths().unwrap_or_default());
        Self::Lines(lines.iter().map(amount).collect())
    }

    /// Applies a record about the order.
    pub(super) fn apply(&mut self, payload: &Payload) {
        let has_sums = closing_of(payload).is_some_and(|closing| closing.order.is_some());
        match payload {
            Payload::ChangeAnswered(answer) => {
                if let Some(Change::Lines(lines)) = &answer.agreed {
                    *self = Self::stated(lines, payload);
                }
            }
            Payload::GoodsReceived(_) if has_sums => *self = Self::stated(&[], payload),
            Payload::MarketplaceVoided(void) => {
                if let (Self::Parts { is_complete, .. }, Some((was_complete, _))) =
                    (self, Restored::of(void).fulfilment)
                {
                    *is_complete = was_complete;
                }
            }
            _ => {}
        }
    }
}

/// What a receipt adds to each product.
pub(super) fn received_lines(receipt: &Received) -> BTreeMap<Subject, i64> {
    let lines = receipt.quantity_deltas();
    lines.map(|(product, more, _)| (product.clone(), more)).collect()
}

impl Deal {
    /// Whether the buyer has counted all that it ordered in these shipments.
    pub(super) fn is_complete_with(&self, includes: impl Fn(&Subject) -> bool) -> bool {
        let mut sum = 0_i64;
        let mut received: BTreeMap<&Subject, i64> = BTreeMap::new();
        for event in self.said.values() {
            if let DealEventKind::Counted {
                shipment, more, lines, ..
            } = &event.word
                && includes(shipment)
            {
                sum = sum.saturating_add(*more);
                for (product, more) in lines {
                    let known = received.entry(product).or_default();
                    *known = known.saturating_add(*more);
                }
            }
        }
        match &self.quantity {
            OrderedQuantity::Lines(lines) => lines
                .iter()
                .all(|(product, ordered)| received.get(product) >= Some(ordered)),
            OrderedQuantity::Parts { total, is_complete } => *is_complete && sum >= *total,
        }
    }
}
