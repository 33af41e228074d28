//! Computes what a recall reaches: every affected lot, unit and holder, with exact quantities.
//!
//! The index of the views says which lots are affected (`reach`). The amounts are sums of their moves (`balance`), as
//! in the stock, so no item is read by itself.

mod balance;
pub mod calls;
pub(crate) mod period;
mod possible;
mod reach;
mod report;
mod scope;
mod shortage;
mod snapshot;
mod sums;
pub mod types;

use base::error::Result;
use goods::supply_chain::recalls::recall_cases::Case;
use goods::supply_chain::recalls::recall_types::RecallScope;
use snapshot::Snapshot;
use types::RecallImpact;
use workspace::open_ledger::Workspace;

/// The impact of recalling the goods of a scope, unconfirmed records included. Nothing is cut off.
pub(crate) fn impact(workspace: &Workspace, scope: &RecallScope) -> Result<RecallImpact> {
    impact_of_case(workspace, scope, None)
}

/// Like [`impact`], for a recall that may have begun.
pub(crate) fn impact_of_case(workspace: &Workspace, scope: &RecallScope, case: Option<&Case>) -> Result<RecallImpact> {
    // What was entered about a duplicate before it was merged must stay in sight.
    let apart = Vec::from_iter(case.into_iter().flat_map(|case| case.progress.keys()));
    let snapshot = Snapshot::new(workspace)?;
    let faulty = scope::resolve(&snapshot, scope)?;
    let reach = reach::walk(&snapshot, &faulty)?;
    let balance = balance::count(&snapshot, &reach)?;
    let mut impact = report::build(&snapshot, &faulty, &reach, &balance, &apart)?;
    possible::add(workspace, &faulty.products, case, &mut impact)?;
    Ok(impact)
}
