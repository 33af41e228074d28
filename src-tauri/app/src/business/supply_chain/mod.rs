//! Supply chain use cases: products, lots, items and their recalls.

mod actions;
pub(crate) mod blocking;
pub(crate) mod epcis;
pub(crate) mod home;
mod sign_preview;
#[cfg(test)]
mod tests;

use super::system::{AvailableAction, BusinessSystem, SigningContext, Viewer};
use crate::api::{SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use crate::query::serials;
use ledger::Record;
use systems::Payload;

/// The supply chain system.
pub(super) struct SupplyChain;

impl BusinessSystem for SupplyChain {
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        actions::available_actions(view, viewer)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        // The rules refuse a second item with a serial number, but do not look into series.
        if let Payload::SerialMade(item) = payload
            && let Err(error) = serials::require_unused(workspace, &item.product, &[item.serial.as_str()].into(), false)
        {
            return Ok(Some(error));
        }
        blocking::find_blocked(workspace, payload, earlier)
    }

    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::LotMade(_) | Payload::SerialMade(_) | Payload::Processed(_) | Payload::Inspected(_) => {
                Some("consequence.permanent")
            }
            Payload::ProductDefined(_) | Payload::ProductAmended(_) => Some("consequence.editable"),
            Payload::Recalled(_) => Some("consequence.ended"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}
