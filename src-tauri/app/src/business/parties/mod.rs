//! Party use cases: profiles, partners, keys and the printed recovery kit.

mod actions;
pub(crate) mod home;
pub(crate) mod kit;
pub(crate) mod mandates;
pub mod phrase;
mod recovery_sheet;
mod sign_preview;
#[cfg(test)]
mod tests;

use super::system::{AvailableAction, BusinessSystem, SigningContext, Viewer};
use crate::api::{SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::Result;
use systems::Payload;

/// The parties system.
pub(super) struct Parties;

impl BusinessSystem for Parties {
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        actions::available_actions(view, viewer)
    }

    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        match payload {
            Payload::RecoveryNamed(named) => kit::require_tested(workspace, &named.key),
            _ => Ok(()),
        }
    }

    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::PartnerNamed(_) | Payload::PartnerAmended(_) => Some("consequence.editable"),
            Payload::Registered(_) | Payload::Updated(_) => Some("consequence.replaced"),
            Payload::MandateGranted(_) | Payload::RecoveryNamed(_) => Some("consequence.ended"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}
