//! Corrects the records of a shipment. Later records that depend on the wrong one are voided first, and entered again
//! afterwards, so the rest of the journey stays.

pub(crate) mod cited;
mod explain;
pub(crate) mod first_eta;
mod history;
mod reenter;
mod restated;
mod take_back;

use base::error::Result;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::void::is_void;
use workspace::hooks::traits::{CorrectionHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The corrections of packings, movements, custody, exceptions and receipts.
pub struct ShipmentCorrections;

impl SigningHooks for ShipmentCorrections {
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        // A void in the plan shows a correction, whose movements may belong in the middle of the journey.
        if workspace.node.planned().records().iter().any(is_void) {
            reenter::fit_into_journey(workspace, payload)?;
        }
        if let Payload::ShipmentCorrected(corrected) = payload {
            cited::complete_correction(workspace, corrected, &BTreeSet::new())?;
        }
        Ok(None)
    }
}

impl CorrectionHooks for ShipmentCorrections {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        take_back::dependents(correction, original)
    }

    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        if let Payload::ShipmentCorrected(wrong) = &original.payload {
            return restated::take_back(correction, &original.record.id(), wrong).map(|()| true);
        }
        take_back::original(correction, original)
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        reenter::journeys(correction)?;
        first_eta::follow_departures(correction)
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        explain::effects(correction)
    }
}
