//! Answers "Has anybody stated how many packages came?". The rules deliver no shipment without packages, so a goods
//! receipt that was told no number signs one package, which no page, paper or declaration takes for a fact.

use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::logistics::records::{Cargo, ShipmentPlanned};
use systems::shared::annotation::Annotation;
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};

/// What a receipt's cargo holds while its number of packages is unknown.
pub(crate) const PLACEHOLDER_PACKAGES: u32 = 1;

/// Sealed details of a shipment whose receipt says that it really was one package.
#[derive(Serialize, Deserialize)]
pub(crate) struct StatedOnePackage(pub(crate) bool);

impl Details for StatedOnePackage {
    const NAME: &'static str = "stated_one_package";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The cargo that a goods receipt gives a shipment without any.
pub(crate) fn receipt_cargo(order: &Subject, packages: u32) -> Cargo {
    Cargo {
        description: number_of(order),
        packages,
        gross_grams: None,
    }
}

/// Whether a plan's cargo is only the placeholder of a goods receipt.
pub fn is_cargo_unknown(workspace: &Workspace, shipment: &Subject, plan: &ShipmentPlanned) -> Result<bool> {
    let mut orders = plan.orders.iter().flatten();
    if !orders.any(|order| plan.cargo == Some(receipt_cargo(order, PLACEHOLDER_PACKAGES))) {
        return Ok(false);
    }
    let stated = if_on_this_device(details::read::<StatedOnePackage>(workspace, shipment))?.flatten();
    Ok(!stated.is_some_and(|stated| stated.0))
}

/// Like [`is_cargo_unknown`], for a shipment's current plan.
pub fn has_unknown_cargo(workspace: &Workspace, view: &ShipmentView) -> Result<bool> {
    match view.plan.as_deref() {
        Some(plan) => is_cargo_unknown(workspace, &view.subject, plan),
        None => Ok(false),
    }
}

/// The cargo of a shipment's plan, unless it is a placeholder.
pub fn stated_cargo<'a>(workspace: &Workspace, view: &'a ShipmentView) -> Result<Option<&'a Cargo>> {
    let is_unknown = has_unknown_cargo(workspace, view)?;
    Ok(view
        .plan
        .as_deref()
        .and_then(|plan| plan.cargo.as_ref())
        .filter(|_| !is_unknown))
}
