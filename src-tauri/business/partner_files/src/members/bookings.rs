//! Keeps forwarders in the alliance up to date on the packing data and recalls of the shipments that we book with them.
//! The forwarder reads them in a sealed [`Booking`], which is signed again in the background whenever they change.

use crate::advice::cargo_description;
use crate::describe::{add_cargo, gravest_recall, next_version};
use crate::plans;
use base::error::Result;
use goods::concerns::read_cargo_details;
use ledger::Subject;
use systems::SubjectType;
use systems::logistics::records::{Cargo, Package};
use systems::logistics::state::ShipmentState;
use systems::shared::goods::PartyRef;
use systems::view::Stage;
use trade::shipments::packing_list;
use workspace::open_ledger::Workspace;
use workspace::query::booking::{Booking, IN_USE};
use workspace::query::pending::PendingView;
use workspace::query::{names, shipments};
use workspace::read_model::{Derivation, Role};
use workspace::records::details;
use workspace::signing::review::sign_changes;

/// Our shipments whose forwarder lacks their present packing data, under the empty target. They depend on the revisions
/// of their lots, so the lots are derived with them.
const OUTDATED: Role = Role::new("booking-outdated", &[SubjectType::Lot, SubjectType::Shipment]);
/// A round waits until its records are confirmed, so it is kept short for the other work of the background thread.
const BOOKINGS_PER_ROUND: u32 = 50;

/// The booking of a shipment, if it differs from the one that is signed.
fn changed(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Booking>> {
    let workspace = pending.workspace;
    let Some(mut plan) = next_version(workspace, shipment)?.map(|next| next.details) else {
        return Ok(None);
    };
    let Some(PartyRef::Party(forwarder)) = plan.forwarder else {
        return Ok(None);
    };
    let list = packing_list(workspace, shipment)?;
    let mut products = Vec::new();
    for line in &list.lines {
        products.push(names::row(workspace, &line.product)?.name);
    }
    let packages = shipments::shipment_view(pending, shipment)?.packages;
    let packed = Cargo {
        description: cargo_description(products.iter()),
        packages: packages.iter().map(Package::count).sum(),
        gross_grams: list.totals.gross_grams,
    };
    add_cargo(&mut plan, packed);
    let booking = Booking {
        forwarder: Some(forwarder),
        cargo: plan.cargo,
        fields: plans::of_packing(pending, &list)?,
        recalled: gravest_recall(workspace, shipment)?,
    };
    let signed = details::read::<Booking>(workspace, shipment)?;
    Ok((signed.as_ref() != Some(&booking)).then_some(booking))
}

fn is_outdated(pending: &PendingView<'_>, shipment: &Subject, state: &ShipmentState) -> Result<bool> {
    let workspace = pending.workspace;
    Ok(match state.stage {
        Stage::Cancelled => false,
        // After delivery, only a change of the recall is worth a new booking.
        Stage::Delivered => {
            let signed = details::read::<Booking>(workspace, shipment)?.unwrap_or_default();
            signed.recalled != gravest_recall(workspace, shipment)?
        }
        _ => changed(pending, shipment)?.is_some(),
    })
}

pub(super) fn derive(derivation: &Derivation<'_>, state: &ShipmentState) -> Result<()> {
    let Derivation { pending, subject, .. } = *derivation;
    let us = derivation.workspace.party();
    let is_booked_with_member = matches!(state.forwarder, Some(PartyRef::Party(firm)) if firm != us);
    if is_booked_with_member && read_cargo_details(pending, subject, || is_outdated(pending, subject, state))? {
        derivation.relate(OUTDATED, "");
    }
    Ok(())
}

pub(super) fn sign_outdated(workspace: &Workspace) -> Result<()> {
    // A firm that has never booked with a member need not wait for the read model.
    if workspace.local_store.get(IN_USE.0, IN_USE.1)?.is_none() {
        return Ok(());
    }
    let outdated = OUTDATED.page(workspace, "", 0, BOOKINGS_PER_ROUND)?.rows;
    let pending = workspace.pending();
    let mut changes = Vec::new();
    for row in outdated {
        if let Some(booking) = changed(&pending, &row.subject)? {
            changes.push(details::change(workspace, &row.subject, &booking)?);
        }
    }
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    Ok(())
}
