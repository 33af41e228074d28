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

/// Like [`impact`], but it does not wait for orders and invoices that are far behind. A gap then stands for the holders
/// that only they name; the records of a recall do not depend on those.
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

/// The impact on lots, and the products that are recalled with or without lots.
fn without_possible(
    workspace: &Workspace,
    scope: &RecallScope,
    case: Option<&Case>,
) -> Result<(RecallImpact, BTreeSet<Subject>)> {
    // What was entered about a duplicate before it was merged must stay in sight.
    let apart = Vec::from_iter(case.into_iter().flat_map(|case| case.progress.keys()));
    let snapshot = Snapshot::new(workspace)?;
    let faulty = scope::resolve(&snapshot, scope)?;
    let reach = reach::walk(&snapshot, &faulty)?;
    let balance = balance::count(&snapshot, &reach)?;
    let impact = report::build(&snapshot, &faulty, &reach, &balance, &apart)?;
    Ok((impact, faulty.products))
}
