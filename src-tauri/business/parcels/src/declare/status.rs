//! What was declared for parcels and what is open, for the list under Customs and a parcel's page.

use super::PARCEL_UNDECLARED;
use super::types::ParcelDeclared;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use node::RowQuery;
use serde::Serialize;
use systems::SubjectType;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::read_model;

const MAX_ORDERS: u32 = 500;

/// Where a parcel stands with customs.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelCustomsStatus {
    pub order: Subject,
    /// Null if it cannot be read.
    pub declared: Option<ParcelDeclared>,
    pub unreadable: Option<UserError>,
    /// The values of the filter `undeclared` that list it: `9610`, `h7`, `rejected`, `held` or `changed`.
    pub open: Vec<String>,
}

/// The status of each order. What is open is taken from the read model, so that it agrees with Home and the list's
/// filters.
pub(super) fn of_orders(workspace: &Workspace, orders: &[Subject]) -> Result<Vec<ParcelCustomsStatus>> {
    if orders.len() > MAX_ORDERS as usize {
        return Err(ErrorCode::ListTooLong.with("most", MAX_ORDERS));
    }
    let pending = workspace.pending();
    let mut statuses = Vec::new();
    for order in orders {
        let declared = ParcelDeclared::read(&pending, order);
        statuses.push(ParcelCustomsStatus {
            order: order.clone(),
            unreadable: declared.as_ref().err().cloned(),
            declared: declared.ok(),
            open: Vec::new(),
        });
    }
    // Each target is one kind of open matter, such as `h7` or `rejected`. One query finds the orders that have it.
    for (target, _) in PARCEL_UNDECLARED.targets(workspace, "")? {
        let mut query = RowQuery {
            type_filter: vec![SubjectType::Order],
            among: Some(orders.to_vec()),
            sort: "number".to_owned(),
            limit: MAX_ORDERS,
            ..RowQuery::default()
        };
        query
            .documents
            .related
            .push((PARCEL_UNDECLARED.name, vec![target.clone()]));
        let listed = read_model::rows(workspace, &query)?.rows;
        for status in &mut statuses {
            if listed.iter().any(|row| row.subject == status.order) {
                status.open.push(target.clone());
            }
        }
    }
    Ok(statuses)
}
