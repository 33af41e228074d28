//! Reads what a shipment holds and how it is packed, and how much of an order has been shipped.

pub mod catalogue;
pub mod details;
pub mod dispatch;
pub mod division;
pub mod goods_issue;
mod merge;
pub(crate) mod plan_edits;
pub(crate) mod ranges;
pub mod return_numbers;
mod shares;
pub mod shipped;
pub mod stated_packages;
pub mod stated_route;
pub mod steps;
mod totals;
pub mod types;

pub(crate) use shipped::{shipped, shipped_of};

use base::error::Result;
use catalogue::Catalogue;
use details::PackingDetails;
use goods::supply_chain::expiry;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::logistics::records::{Cargo, Package};
use systems::view::ShipmentView;
use systems::{HasSubjectType, SubjectType};
use types::{Container, PackingList};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;

/// The packing list of a shipment, unconfirmed records included. It is empty if nothing is packed.
pub fn packing_list(workspace: &Workspace, shipment: &Subject) -> Result<PackingList> {
    let pending = workspace.pending();
    let view = shipment_view(&pending, shipment)?;
    let mut details = details::read_packing(workspace, shipment, &view)?;
    details.containers = current_containers(&view, details.containers);
    let mut catalogue = Catalogue::default();
    catalogue.add_shipment(&pending, shipment, &view.packages)?;
    let cargo = stated_packages::stated_cargo(workspace, &view)?.cloned();
    let mut list = build_list(&view.packages, &details, &catalogue, cargo);
    add_expiry_dates(&pending, &mut list)?;
    Ok(list)
}

pub(crate) fn add_expiry_dates(pending: &PendingView<'_>, list: &mut PackingList) -> Result<()> {
    let contents = list.ranges.iter().flat_map(|range| &range.contents);
    for goods in BTreeSet::from_iter(contents.flat_map(|content| &content.goods)) {
        if let Some(day) = expiry::of(pending, goods)? {
            list.expiry_dates.insert(goods.clone(), day.to_string());
        }
    }
    Ok(())
}

/// The packing list of packages that need not be on the ledger yet.
pub fn build_list(
    packages: &[Package],
    details: &PackingDetails,
    catalogue: &Catalogue,
    cargo: Option<Cargo>,
) -> PackingList {
    let mut list = ranges::list_ranges(packages, details, catalogue);
    list.marks = details.marks_text();
    list.cargo = cargo;
    totals::add_totals(&mut list, details);
    list
}

/// The orders whose goods a shipment carries.
pub(crate) fn orders_of(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Subject>> {
    let state = workspace.pending().state(shipment)?;
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    let orders = subscribers.filter(|subject| subject.is_a(SubjectType::Order));
    Ok(orders.cloned().collect())
}

/// Gives the sealed containers the numbers of the current plan, which an amendment may have added or corrected.
pub fn current_containers(view: &ShipmentView, mut containers: Vec<Container>) -> Vec<Container> {
    let mut numbers: Vec<&String> = match &view.plan {
        Some(plan) => plan.containers().collect(),
        None => view.container.iter().collect(),
    };
    // A container keeps its number if the plan still has it. The plan's other numbers fill the gaps, in order.
    for container in &mut containers {
        let known = container.number.take();
        let at = numbers.iter().position(|number| known.as_ref() == Some(*number));
        container.number = at.map(|at| numbers.remove(at).clone());
    }
    let mut numbers = numbers.into_iter().cloned();
    for container in containers.iter_mut().filter(|container| container.number.is_none()) {
        container.number = numbers.next();
    }
    containers.extend(numbers.map(|number| Container {
        number: Some(number),
        ..Container::default()
    }));
    containers
}
