//! The receipts of parcels. A parcel has no filing, so they are kept under its order.

use super::{OPEN, load};
use crate::data_sets::types::{AnsweredMessage, CustomsOutcome, CustomsReceipt};
use base::error::Result;
use ledger::Subject;
use serde_json::json;
use workspace::open_ledger::Workspace;

/// The rejections and holds of a parcel that still stand, except those of its payment or of a withdrawal.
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
