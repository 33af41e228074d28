//! Builds the views and rows of tenders and opinions, and the totals of a group order.

use super::order::with_extra_count;
use crate::RowStatus;
use crate::marketplace::records::TenderOpened;
use crate::marketplace::state::{OpinionState, TenderState};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::Quantity;
use crate::shared::row::{Row, name_of};
use crate::shared::state_parts::subject_owner;
use crate::{Payload, State};
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ts_rs::TS;

/// A request for quotation or a group order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct TenderView {
    pub subject: Subject,
    /// The buyer that opened it.
    pub buyer: String,
    /// The seller, if it is a group order.
    pub seller: Option<String>,
    /// What was published.
    pub terms: TenderOpened,
    /// It was closed.
    pub closed: bool,
    /// It is neither closed nor past its deadline.
    pub open: bool,
}

/// The view of a tender at a time, from its state and its records, oldest first.
#[must_use]
pub fn tender_view(
    subject: &Subject,
    entry: &Entry,
    committed: &[CommittedRecord<'_>],
    time: Time,
) -> Option<TenderView> {
    let (State::Tender(state), Payload::TenderOpened(terms)) = (entry.state.as_ref(), committed.first()?.payload)
    else {
        return None;
    };
    Some(TenderView {
        subject: subject.clone(),
        buyer: subject_owner(subject),
        seller: state.seller().map(|seller| seller.to_string()),
        terms: terms.clone(),
        closed: state.closed,
        open: state.is_open(time),
    })
}

/// A pledge to a group order that was neither withdrawn nor declined.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupPledge {
    pub order: Subject,
    pub buyer: Party,
    /// What it pledged.
    pub quantity: Quantity,
}

/// What everybody learns of the pledges to a group order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PledgeTotals {
    /// The group order.
    #[ts(type = "string")]
    pub tender: Subject,
    /// The number of firms that have pledged.
    pub buyers: u32,
    /// The sum of their pledges.
    pub quantity: Quantity,
    /// Whether that reaches the target.
    pub reached: bool,
}

impl PledgeTotals {
    /// Adds up the pledges to a group order.
    #[must_use]
    pub fn new(tender: &Subject, state: &TenderState, pledges: &[GroupPledge]) -> Self {
        let buyers: BTreeSet<Party> = pledges.iter().map(|pledge| pledge.buyer).collect();
        let amounts = pledges.iter().filter_map(|pledge| pledge.quantity.millionths());
        let sum = amounts.sum::<i64>().min(crate::shared::check::MAX_MILLIONTHS);
        Self {
            tender: tender.clone(),
            buyers: u32::try_from(buyers.len()).unwrap_or(u32::MAX),
            quantity: Quantity::from_millionths(sum, state.quantity.unit),
            reached: Some(sum) >= state.quantity.millionths(),
        }
    }
}

impl TenderState {
    /// Fills in the row, with the status `seeking` (quotations), `gathering` (pledges) or `closed`.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        let product = self.group_product();
        row.name = match product {
            Some(product) => name_of(product, lookup),
            None => with_extra_count(self.goods.clone().unwrap_or_default(), self.further as usize),
        };
        row.quantity = (self.further == 0).then(|| self.quantity.clone());
        row.due = Some(self.until.to_string());
        let status = match (self.closed, product) {
            (true, _) => RowStatus::Closed,
            (false, Some(_)) => RowStatus::Gathering,
            (false, None) => RowStatus::Seeking,
        };
        row.set_status(status);
    }
}

impl OpinionState {
    /// Fills in the row, with the stance as status.
    pub(crate) fn fill_row(&self, row: &mut Row) {
        row.set_status(self.stance);
    }
}
