//! Who holds recalled goods? Finds every affected lot, item and holder, with exact quantities.
//!
//! 1. `scope` finds the faulty goods that the user has described.
//! 2. `reach` adds every lot made from them. A lot with a faulty input is affected as a whole.
//! 3. `balance` sums the stock moves of these lots by shipment, so no item is read by itself.
//! 4. `report` lists the lots and their holders.
//! 5. `possible` adds the customers who got the product from an unknown lot.
//!
//! Unconfirmed records count. Wherever the records leave doubt, the result has a *gap* that says so.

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
use ledger::Subject;
use snapshot::Snapshot;
use std::collections::BTreeSet;
use systems::SubjectType;
use types::{GapCode, ImpactGap, RecallImpact};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model;

/// The impact of recalling the goods of a scope, unconfirmed records included. Nothing is cut off.
pub(crate) fn impact(workspace: &Workspace, scope: &RecallScope) -> Result<RecallImpact> {
    impact_of_case(workspace, scope, None)
}

/// Like [`impact`], for a recall that may have begun.
pub(crate) fn impact_of_case(workspace: &Workspace, scope: &RecallScope, case: Option<&Case>) -> Result<RecallImpact> {
    let (mut impact, whole_products) = without_possible(workspace, scope, case)?;
    possible::add(workspace, &whole_products, case, &mut impact)?;
    Ok(impact)
}

/// Like [`impact`], but does not wait if the read model of orders and invoices is far behind. The possible holders are
/// then replaced by a gap, which is safe because the records of a recall do not depend on them.
pub(crate) fn impact_to_sign(workspace: &Workspace, scope: &RecallScope) -> Result<RecallImpact> {
    if !are_sales_far_behind(workspace)? {
        return impact(workspace, scope);
    }
    let (mut impact, mut products) = without_possible(workspace, scope, None)?;
    for lot in &impact.lots {
        products.extend(lot.goods.product.clone());
    }
    impact.gaps.extend(products.iter().map(|product| ImpactGap {
        code: GapCode::SalesUpdating,
        subject: product.to_string(),
        number: number_of(product),
    }));
    Ok(impact)
}

pub(crate) fn are_sales_far_behind(workspace: &Workspace) -> Result<bool> {
    Ok(read_model::long_backlog(workspace, &[SubjectType::Order, SubjectType::Invoice])?.is_some())
}

/// The impact without its possible holders, and the products that are recalled as a whole.
fn without_possible(
    workspace: &Workspace,
    scope: &RecallScope,
    case: Option<&Case>,
) -> Result<(RecallImpact, BTreeSet<Subject>)> {
    // A holder with recorded progress stays listed by itself, even if it was later merged as a duplicate.
    let with_progress = Vec::from_iter(case.into_iter().flat_map(|case| case.progress.keys()));
    let snapshot = Snapshot::new(workspace)?;
    let faulty = scope::resolve(&snapshot, scope)?;
    let reach = reach::walk(&snapshot, &faulty)?;
    let balance = balance::count(&snapshot, &reach)?;
    let impact = report::build(&snapshot, &faulty, &reach, &balance, &with_progress)?;
    Ok((impact, faulty.products))
}
