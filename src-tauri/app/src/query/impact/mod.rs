//! Computes what a recall reaches: every affected lot, unit and holder, with exact quantities.
//!
//! The index of the views says which lots and shipments to read (`reach`). The amounts come from the records that
//! packed and processed the goods (`balance`), so no item is read by itself.

mod balance;
mod reach;
mod report;
mod scope;
mod snapshot;
#[cfg(test)]
mod tests;

use crate::api::{RecallImpact, RecallScope};
use crate::core::workspace::Workspace;
use crate::error::Result;
use snapshot::Snapshot;

/// The impact of recalling the goods of a scope, unconfirmed records included. Nothing is cut off.
pub(crate) fn impact(workspace: &Workspace, scope: &RecallScope) -> Result<RecallImpact> {
    let snapshot = Snapshot::new(workspace)?;
    let faulty = scope::resolve(&snapshot, scope)?;
    let reach = reach::walk(&snapshot, &faulty)?;
    let balance = balance::count(&snapshot, &reach)?;
    report::build(&snapshot, &faulty, &reach, &balance)
}
