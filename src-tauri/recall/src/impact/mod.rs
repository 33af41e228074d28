//! Computes what a recall reaches: every affected lot, unit and holder, with exact quantities.
//!
//! The index of the views says which lots and shipments to read (`reach`). The amounts come from the records that
//! packed and processed the goods (`balance`), so no item is read by itself.

mod balance;
pub mod calls;
mod possible;
mod reach;
mod report;
mod scope;
mod shortage;
mod snapshot;
mod sums;
pub mod types;

use base::error::Result;
use goods::supply_chain::recall_types::RecallScope;
use snapshot::Snapshot;
use types::RecallImpact;
use workspace::open_ledger::Workspace;

/// The impact of recalling the goods of a scope, unconfirmed records included. Nothing is cut off.
pub(crate) fn impact(workspace: &Workspace, scope: &RecallScope) -> Result<RecallImpact> {
    impact_keeping_apart(workspace, scope, &[])
}

/// Like [`impact`], but these holders keep their own lines even if they are merged into another partner.
pub(crate) fn impact_keeping_apart(
    workspace: &Workspace,
    scope: &RecallScope,
    apart: &[&String],
) -> Result<RecallImpact> {
    let snapshot = Snapshot::new(workspace)?;
    let faulty = scope::resolve(&snapshot, scope)?;
    let reach = reach::walk(&snapshot, &faulty)?;
    let balance = balance::count(&snapshot, &reach)?;
    let mut impact = report::build(&snapshot, &faulty, &reach, &balance, apart)?;
    possible::add(workspace, &faulty.products, &mut impact)?;
    Ok(impact)
}
