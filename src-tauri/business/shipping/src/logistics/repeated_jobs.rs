//! Warns of a new shipment that we have already under another number. A *job* is a shipment as a forwarder enters it,
//! and a *consolidation* is one container with the jobs of several customers.

use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Party;
use node::{NodeError, Tables, number_key};
use systems::Payload;
use systems::logistics::records::ShipmentPlanned;
use systems::view::{Row, Stage};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// Whether two numbers are the same; none unless both are stated.
fn agree(ours: Option<&str>, theirs: Option<&str>) -> Option<bool> {
    Some(number_key(ours?) == number_key(theirs?))
}

/// The jobs of a consolidation share container and master B/L, so reference and packages must not differ either.
fn is_same_job(row: &Row, plan: &ShipmentPlanned) -> bool {
    let bill = agree(plan.bill_of_lading.as_deref(), row.bill_of_lading.as_deref());
    let reference = agree(plan.reference.as_deref(), row.reference.as_deref());
    // Without B/L numbers to compare, the same reference on an undelivered shipment decides.
    let has_same_number = bill.unwrap_or(reference == Some(true) && !row.has_status(Stage::Delivered));
    // A stored count of 0 means that no packages are stated, so it contradicts nothing.
    let counts = plan.cargo.as_ref().zip(row.quantity.as_ref());
    let ends = plan.legs.last().zip(row.transport.as_ref());
    row.number != plan.number
        && !row.has_status(Stage::Cancelled)
        && has_same_number
        && reference != Some(false)
        && counts.is_none_or(|(cargo, stored)| stored.value == 0 || stored.value == i64::from(cargo.packages))
        && ends.is_some_and(|(leg, other)| is_same_place(&leg.to, &other.destination))
}

/// The number of the shipment that a new plan repeats. A plan for orders is not checked here, since it is compared with
/// what its orders leave open.
pub fn find(tables: &Tables<'_>, payload: &Payload, us: &Party) -> std::result::Result<Option<String>, NodeError> {
    let Payload::ShipmentPlanned(plan) = payload else {
        return Ok(None);
    };
    let has_orders = plan.orders.iter().flatten().next().is_some();
    let candidates = match (&plan.container, &plan.bill_of_lading) {
        (Some(container), _) if !has_orders => tables.shipments_with_container(container, us)?,
        (None, Some(bill)) if !has_orders => tables
            .shipments_numbered(bill, us)?
            .into_iter()
            .map(|(_, row)| row)
            .collect(),
        _ => return Ok(None),
    };
    Ok(candidates
        .into_iter()
        .find(|row| is_same_job(row, plan))
        .map(|row| row.number))
}

/// A key by which repeated jobs in one file are found. None without a B/L number, or a container with a reference.
pub fn job_key(payload: &Payload) -> Option<String> {
    let Payload::ShipmentPlanned(plan) = payload else {
        return None;
    };
    if plan.bill_of_lading.is_none() && (plan.container.is_none() || plan.reference.is_none()) {
        return None;
    }
    let numbers =
        [&plan.container, &plan.bill_of_lading, &plan.reference].map(|number| number.as_deref().map(number_key));
    let packages = plan.cargo.as_ref().map(|cargo| cargo.packages);
    let destination = &plan.legs.last()?.to;
    Some(serde_json::json!([numbers, plan.consignor, plan.consignee, packages, destination]).to_string())
}

pub(super) fn warning(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    if !matches!(signing.payload, Payload::ShipmentPlanned(_)) {
        return Ok(None);
    }
    let node = &signing.workspace.node;
    let number = node.with_confirmed(|tables| find(tables, signing.payload, signing.us))?;
    Ok(number.map(|number| effect_message("consequence.job-repeated", []).with_value("number", number)))
}
