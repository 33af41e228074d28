//! Tracks returns and refunds in an order's state.

use super::order::{OrderState, add_clamped};
use crate::Payload;
use crate::marketplace::records::{
    RefundAnswered, ReturnAnswered, ReturnAsked, ReturnClosed, ReturnLine, ReturnReason, releases_return,
    return_request,
};
use crate::shared::context::{BlockContext, RecordMeta};
use crate::shared::money::Bps;
use crate::shared::parts::Parts;
use crate::shared::void::Void;
use ledger::{DAY_MILLIS, Hash, Time};
use serde::{Deserialize, Serialize};

/// Returns tracked per order.
pub(crate) const MAX_RETURNS: usize = 8;

/// The stage of an unfinished return.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReturnStage {
    /// The seller has not answered.
    Asked,
    /// Approved: the seller agreed, or the buyer withdrew in time.
    Agreed,
    /// The seller has reported a refund.
    Reported,
    /// The buyer denies receiving the refund.
    Unpaid,
}

impl ReturnStage {
    /// Whether the seller has reported a refund, so that only the buyer's answer remains.
    #[must_use]
    pub const fn is_refunded(self) -> bool {
        matches!(self, Self::Reported | Self::Unpaid)
    }
}

/// A return that is requested or whose refund is unconfirmed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenReturn {
    /// Line indices with quantities in millionths of the unit; empty once refunded. Until then the order's lines cannot
    /// change.
    pub lines: Vec<(u8, i64)>,
    /// On a large order, the parts that hold its lines instead; none once refunded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parts: Option<Parts>,
    /// RecordId.
    pub record: Hash,
    /// Current stage.
    pub stage: ReturnStage,
}

impl OrderState {
    /// The end of the withdrawal period. The day of receipt does not count and the last day counts in full in any time
    /// zone (Regulation (EEC, Euratom) No 1182/71, Article 3).
    #[must_use]
    pub fn withdrawal_until(&self) -> Option<Time> {
        let days = self.periods.map(|periods| i64::from(periods.withdrawal));
        let days = days.filter(|days| *days > 0)?;
        Some(self.came?.plus_millis((days + 1) * DAY_MILLIS))
    }

    pub(super) fn apply_return_requested(
        &mut self,
        meta: &RecordMeta<'_>,
        record: &ReturnAsked,
        at: &BlockContext<'_>,
    ) {
        let lines = self.return_lines(record);
        self.hold_quantities(&lines);
        let in_time = self.withdrawal_until().is_some_and(|until| at.time <= until);
        let stage = if record.reason == ReturnReason::Withdrawal && in_time {
            ReturnStage::Agreed
        } else {
            ReturnStage::Asked
        };
        // Rule set 1 evicts the first refunded return. Only the buyer fills the slots, so it can only harm itself.
        let refunded = self.returns.iter().position(|known| known.stage.is_refunded());
        if let Some(index) = refunded.filter(|_| self.returns.len() >= MAX_RETURNS) {
            self.returns.remove(index);
        }
        self.returns.push(OpenReturn {
            lines,
            parts: record.parts.as_ref().and_then(|closing| closing.lines.clone()),
            record: meta.id,
            stage,
        });
    }

    /// Returns that have not been refunded.
    pub(crate) fn open_returns(&self) -> impl Iterator<Item = &OpenReturn> {
        self.returns.iter().filter(|known| !known.stage.is_refunded())
    }

    fn return_index(&self, request: &Hash) -> Option<usize> {
        self.returns.iter().position(|known| known.record == *request)
    }

    pub(super) fn apply_return_answered(&mut self, record: &ReturnAnswered) {
        let Some(index) = self.return_index(&record.request) else {
            return;
        };
        if record.agreed {
            self.returns[index].stage = ReturnStage::Agreed;
        } else {
            let removed = self.returns.remove(index);
            self.release_quantities(&removed.lines);
        }
    }

    pub(super) fn apply_return_closed(&mut self, record: &ReturnClosed) {
        let Some(index) = self.return_index(&record.request) else {
            return;
        };
        let closed = &mut self.returns[index];
        (closed.stage, closed.parts) = (ReturnStage::Reported, None);
        let lines = std::mem::take(&mut closed.lines);
        if record.leaves_goods_with_buyer() {
            self.release_quantities(&lines);
        }
        // A zero refund needs no confirmation.
        if record.refund == Bps(0) {
            self.returns.remove(index);
        }
    }

    pub(super) fn apply_refund_answered(&mut self, record: &RefundAnswered) {
        let Some(index) = self.return_index(&record.request) else {
            return;
        };
        if record.came {
            drop(self.returns.remove(index))
        } else {
            self.returns[index].stage = ReturnStage::Unpaid;
        }
    }

    /// Puts a return back to where it stood before the original.
    pub(super) fn apply_return_void(&mut self, void: &Void) {
        let record = return_request(&void.original).unwrap_or(void.record);
        let index = self.return_index(&record);
        let known = index.map(|index| self.returns.remove(index));
        let (mut lines, mut parts) = known.map(|known| (known.lines, known.parts)).unwrap_or_default();
        let stage = match (&*void.original, &void.reopens) {
            (original, Some(reopened)) => {
                lines = self.return_lines(&reopened.request);
                parts = reopened
                    .request
                    .parts
                    .as_ref()
                    .and_then(|closing| closing.lines.clone());
                if releases_return(original) {
                    self.hold_quantities(&lines);
                }
                if reopened.agreed {
                    ReturnStage::Agreed
                } else {
                    ReturnStage::Asked
                }
            }
            (Payload::ReturnAnswered(answer), None) if answer.agreed => ReturnStage::Asked,
            (Payload::RefundAnswered(_), None) => ReturnStage::Reported,
            _ => return self.release_quantities(&lines),
        };
        let restored = OpenReturn {
            lines,
            parts,
            record,
            stage,
        };
        self.returns.insert(index.unwrap_or(self.returns.len()), restored);
    }

    fn return_lines(&self, record: &ReturnAsked) -> Vec<(u8, i64)> {
        let line = |line: &ReturnLine| {
            let index = u8::try_from(self.line_index(&line.product)?).ok()?;
            Some((index, line.quantity.millionths()?))
        };
        record.lines.iter().filter_map(line).collect()
    }

    fn hold_quantities(&mut self, lines: &[(u8, i64)]) {
        for (line, amount) in lines {
            add_clamped(&mut self.returned, usize::from(*line), *amount);
        }
    }

    /// Makes a return's quantities returnable again, because the buyer retains the goods.
    fn release_quantities(&mut self, lines: &[(u8, i64)]) {
        for (line, amount) in lines {
            add_clamped(&mut self.returned, usize::from(*line), -amount);
        }
    }
}
