//! Reads filings: by subject, by MRN, and those that await our decision; and the orders of their shipments.
//!
//! A filing is a signed customs declaration, and its MRN the reference number that customs gave it. An order
//! *subscribes* to the shipment that carries its goods, so a shipment's subscribers name its orders.

use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::customs::view::FilingView;
use systems::view::OrderView;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Role;

pub(crate) const TYPES: &[SubjectType] = &[SubjectType::Filing];
/// The filings on which we must decide, under the empty target.
pub(super) const AWAITING_US: Role = Role::new("awaiting-authority", TYPES);
/// Our filings by MRN.
pub(super) const DECLARED_MRN: Role = Role::new("declared-mrn", TYPES);

/// The views of those subjects that are filings.
pub(crate) fn load_filings(
    workspace: &Workspace,
    subjects: impl IntoIterator<Item = Subject>,
) -> Result<Vec<FilingView>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for subject in subjects {
        if let Some(View::Filing(view)) = pending.view(&subject)? {
            found.push(*view);
        }
    }
    Ok(found)
}

/// All filings that await our decision, or our answer to an appeal; the least recently changed first.
pub(crate) fn undecided_filings(workspace: &Workspace) -> Result<Vec<FilingView>> {
    load_filings(workspace, AWAITING_US.subjects(workspace, "")?.into_iter().rev())
}

/// The lots and items on which we have yet to decide.
pub fn undecided_goods(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let pending = workspace.pending();
    let mut goods = BTreeSet::new();
    for filing in undecided_filings(workspace)? {
        if let Some(View::Shipment(shipment)) = pending.view_or_disclosure(&filing.shipment)? {
            let contents = shipment.packages.iter().flat_map(|package| &package.contents);
            goods.extend(contents.map(|content| content.subject.clone()));
        }
    }
    Ok(goods)
}

/// Up to `limit` of our filings whose MRN contains `part`, those of the latest year first.
pub fn by_mrn(workspace: &Workspace, part: &str, limit: usize) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for (mrn, _) in DECLARED_MRN.targets(workspace, "")?.iter().rev() {
        if found.len() < limit && mrn.contains(part) {
            found.extend(DECLARED_MRN.subjects(workspace, mrn)?);
        }
    }
    found.truncate(limit);
    Ok(found)
}

/// A filing by its subject.
pub(crate) fn find_filing(workspace: &Workspace, filing: &Subject) -> Result<FilingView> {
    if !filing.is_a(SubjectType::Filing) {
        return Err(ErrorCode::FilingsOtherSubject.at("filing").with("value", filing));
    }
    let found = load_filings(workspace, [filing.clone()])?.pop();
    found.ok_or_else(|| ErrorCode::UnknownSubject.at("filing").with("value", filing))
}

/// The numbers of the orders in a filing's shipment, without reading the orders.
pub(super) fn order_numbers(pending: &PendingView<'_>, filing: &FilingView) -> Result<Vec<String>> {
    let state = pending.state(&filing.shipment)?;
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    Ok(subscribers
        .filter(|subject| subject.is_a(SubjectType::Order))
        .map(names::number_of)
        .collect())
}

/// The orders whose goods a shipment carries.
pub(super) fn shipment_orders(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<OrderView>> {
    let state = pending.state(shipment)?;
    let mut orders = Vec::new();
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    for order in subscribers.filter(|subscribers| subscribers.is_a(SubjectType::Order)) {
        if let Some(View::Order(view)) = pending.view_or_disclosure(order)? {
            orders.push(view);
        }
    }
    Ok(orders)
}
