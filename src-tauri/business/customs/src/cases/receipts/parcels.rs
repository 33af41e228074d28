//! The receipts of parcels. A parcel has no filing, so they are kept under its order.

use super::{OPEN, load};
use crate::filings::types::{AnsweredMessage, CustomsOutcome, CustomsReceipt};
use base::error::Result;
use ledger::Subject;
use serde_json::json;
use trade::consumers;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::Role;

/// Parcels that were declared under 9610, by the reference of the list and by the order number in it.
pub const QUOTED_AS: Role = Role::new("parcel-quoted-as", &["order"]);

/// The one parcel that a receipt answers, and the receipt without the tracking number, which must stay erasable.
pub(super) fn matching(workspace: &Workspace, receipt: &CustomsReceipt) -> Result<Option<(Subject, CustomsReceipt)>> {
    let mut kept = receipt.clone();
    let found = match receipt.answers {
        AnsweredMessage::Other => Vec::new(),
        AnsweredMessage::Waybill => {
            Vec::from_iter(consumers::by_tracking(workspace, &std::mem::take(&mut kept.number))?)
        }
        _ => QUOTED_AS.subjects(workspace, &receipt.number)?,
    };
    let [order] = found.as_slice() else {
        return Ok(None);
    };
    // Most remarks are plain words, and need no look at the order.
    if kept.info.contains(|c: char| c.is_ascii_digit()) {
        let parcel = consumers::require(&PendingView::new(workspace), order)?;
        // An erased tracking number cannot be found in the remark.
        if parcel.consumer.is_none() {
            kept.info.clear();
        }
        let numbers = parcel.numbers;
        for number in numbers.tracking.iter().chain(&numbers.last_mile_tracking) {
            kept.info = kept.info.replace(number.as_str(), "…");
        }
    }
    Ok(Some((order.clone(), kept)))
}

/// The rejections and holds of a parcel's declaration that still stand.
pub fn open(workspace: &Workspace, order: &Subject) -> Result<Vec<CustomsReceipt>> {
    let mut open = load(workspace, OPEN, order.as_str())?;
    open.retain(|one| !matches!(one.answers, AnsweredMessage::Payment | AnsweredMessage::Withdrawal));
    Ok(open)
}

/// The messages of a parcel that have to be sent again.
pub fn rejected(workspace: &Workspace, order: &Subject) -> Result<Vec<AnsweredMessage>> {
    let open = open(workspace, order)?.into_iter();
    Ok(open
        .filter(|one| one.outcome == CustomsOutcome::Rejected)
        .map(|one| one.answers)
        .collect())
}

/// Takes the rejections of these parcels as dealt with. Holds stay.
pub fn settle<'a>(workspace: &Workspace, orders: impl Iterator<Item = &'a Subject>) -> Result<()> {
    let mut rows = Vec::new();
    for order in orders {
        let mut open = load(workspace, OPEN, order.as_str())?;
        if !open.is_empty() {
            open.retain(|one| one.outcome == CustomsOutcome::Held);
            rows.push((order.to_string(), json!(open)));
        }
    }
    Ok(workspace.local_store.put_all(OPEN, rows.into_iter())?)
}
