//! Links a shipment to an order whose file arrives later. The orders of a shipment cannot be amended, so its plan is
//! replaced by a correction.

use super::advice::Ids;
use super::describe::next_version;
use super::intake::Intake;
use super::links::Target;
use super::{numbers, plans};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::foreign_key;
use ledger::Subject;
use systems::view::Stage;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::details;
use workspace::records::subjects::creating_record;
use workspace::signing::plan::Plan;

/// Our shipment, and our order that it is to name.
pub(super) struct LateOrder {
    pub shipment: Subject,
    order: Subject,
}

/// The sender's shipments that wait for this order, and the first free key for noting another.
fn waiting_for(intake: &Intake<'_>, order: &Subject) -> Result<(Vec<Subject>, Subject)> {
    let mut shipments = Vec::new();
    loop {
        let id = format!("{} {order} awaited {}", intake.partner, shipments.len());
        let key = foreign_key(intake.plan.after(), &id)?;
        match details::read::<Target>(intake.plan.after(), &key)? {
            Some(Target(shipment)) => shipments.push(shipment),
            None => return Ok((shipments, key)),
        }
    }
}

/// Notes that a shipment of the sender names an order that we lack.
pub(super) fn note_missing(intake: &mut Intake<'_>, order: &Subject, shipment: &Subject) -> Result<()> {
    let (waiting, key) = waiting_for(intake, order)?;
    if waiting.contains(shipment) {
        return Ok(());
    }
    intake.store(&key, &Target(shipment.clone()))
}

/// Finds the shipments that have waited for an order that this file brings for the first time.
pub(super) fn plan(intake: &mut Intake<'_>, theirs: &Ids) -> Result<()> {
    for id in waiting_for(intake, &theirs.id)?.0 {
        let Some((order, shipment)) = intake.find(theirs)?.zip(intake.find(&Ids::of(&id))?) else {
            continue;
        };
        let state = intake.plan.after().pending().state(&shipment)?;
        let Some(State::Shipment(state)) = state.as_deref() else {
            continue;
        };
        // `tells` has the orders that the shipment already names.
        if state.stage == Stage::Cancelled || state.tells.contains(&order) {
            continue;
        }
        let number = number_of(&shipment);
        // Receipts and declarations name the shipment, and would not follow it. `held` has an entry for each
        // declaration.
        let code = if state.is_with_consignee() || !state.held.is_empty() {
            ErrorCode::PartnerFileNotLinked
        } else {
            intake.late_orders.push(LateOrder { shipment, order });
            ErrorCode::PartnerFileLinksShipment
        };
        intake.report.warnings.push(code.with("number", number));
    }
    Ok(())
}

/// Replaces the plan as a person's correction would, so that journey, lots and links follow.
pub(super) fn sign(workspace: &Workspace, late: LateOrder) -> Result<()> {
    let record = creating_record(workspace, &late.shipment)?
        .ok_or(ErrorCode::BadRecord)?
        .id();
    let mut planned = next_version(workspace, &late.shipment)?
        .ok_or(ErrorCode::BadRecord)?
        .details;
    planned.number = numbers::document(workspace, SubjectType::Shipment, "IN", late.shipment.as_str())?;
    let orders = planned.orders.get_or_insert_default();
    orders.push(late.order);
    orders.sort();
    let freight = plans::freight(workspace, &late.shipment)?;
    let mut correction = Plan::new(workspace);
    correction.target = Some(record);
    correction.is_replaced = true;
    correction.take_back(&record)?;
    correction.add(vec![(Payload::ShipmentPlanned(planned), freight)])?;
    correction.sign().map(drop)
}
