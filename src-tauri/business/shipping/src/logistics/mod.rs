//! Logistics use cases: packing, moving and handing over shipments.

mod actions;
pub mod busy_containers;
pub mod calls;
mod derive;
pub mod facts;
pub mod former_readers;
mod home;
mod package_marks;
pub mod repeated_jobs;
pub mod shared_jobs;
mod sign_preview;
pub mod twin_jobs;

use crate::freight::delivery;
use base::error::{Result, UserError};
use ledger::{Record, Subject, Time};
use systems::marketplace::records::Delivery;
use systems::view::Row;
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use workspace::hooks::system::{AvailableAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::signing::guards::{GuardedRecords, Refusal};
use workspace::signing::types::SigningEffect;

/// The logistics system.
pub struct Logistics;

impl DerivationHooks for Logistics {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Shipment, SubjectType::Partner]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::derive(derivation)
    }
}

impl PageHooks for Logistics {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        row.is_a(SubjectType::Shipment)
            .then(|| facts::read(pending, row))
            .transpose()
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        match view {
            View::Shipment(view) => actions::shipment_actions(view, viewer.us, viewer.is_owner),
            _ => Vec::new(),
        }
    }
}

impl SigningHooks for Logistics {
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        match payload {
            Payload::Packed(packed) => package_marks::find_conflict(workspace, packed, earlier),
            _ => former_readers::find_conflict(workspace, payload),
        }
    }

    /// Only in an alliance can a shipment's number open an earlier shipment to other firms.
    fn guard(&self, guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
        let mut refusals = Vec::new();
        if guarded.workspace.is_alliance() {
            for at in guarded.unplanned(&[KindId::ShipmentPlanned]) {
                let conflict = former_readers::find_conflict(guarded.workspace, &guarded.payload(at)?)?;
                refusals.extend(conflict.map(|refusal| (at, refusal)));
            }
        }
        Ok(refusals)
    }
}

impl ReviewHooks for Logistics {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::ShipmentPlanned(_) | Payload::ShipmentAmended(_) => Some("consequence.editable"),
            Payload::HandoverOffered(_) | Payload::ExceptionRaised(_) => Some("consequence.ended"),
            _ => None,
        }
    }

    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut warnings = busy_containers::warnings(signing)?;
        // Both say that the job exists already, so one warning is enough.
        warnings.extend(twin_jobs::warning(signing)?.or(repeated_jobs::warning(signing)?));
        warnings.extend(delivery::warnings(signing)?);
        warnings.extend(crate::containers::replaced::warning(signing)?);
        Ok(warnings)
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}

/// The latest ETA of a shipment's containers.
pub fn last_container_eta(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Time>> {
    let progress = crate::containers::progress(pending, shipment)?;
    Ok(progress
        .and_then(|progress| progress.final_eta.or(progress.eta))
        .map(|eta| eta.time))
}

/// Whether only some of a shipment's containers are delivered on these terms.
pub fn awaits_container(pending: &PendingView<'_>, shipment: &Subject, delivery: &Delivery) -> Result<bool> {
    let progress = crate::containers::progress(pending, shipment)?;
    Ok(progress.is_some_and(|progress| progress.is_part_delivered(delivery)))
}
