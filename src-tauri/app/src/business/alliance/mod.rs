//! Alliance ledgers, which several firms operate together: creating, joining and opening one, and reporting its status.

pub mod application;
pub(crate) mod candidacy;
pub mod connect;
pub(crate) mod decisions;
pub mod local_state;
pub mod page;
pub mod setup;
mod sign_preview;
pub(crate) mod stamps;
#[cfg(test)]
mod tests;
pub(crate) mod upgrade;
pub(crate) mod validator_watch;
pub(crate) mod validators;

use super::system::{BusinessSystem, SigningContext};
use crate::api::SigningEffect;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use systems::Payload;

/// The alliance system.
pub(super) struct Alliance;

impl BusinessSystem for Alliance {
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        match payload {
            // A solo firm would decide this at once, and its ledger would then wait forever for votes that cannot reach
            // it.
            Payload::ValidatorsProposed(_) if !workspace.is_alliance() => Err(ErrorCode::NotInAnAlliance.into()),
            // Only founding makes a network open.
            Payload::DifficultyVoted(_) if !workspace.is_alliance() => Err(ErrorCode::AllianceNotOpen.into()),
            _ => Ok(()),
        }
    }

    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::MemberVoted(_)
            | Payload::ValidatorsProposed(_)
            | Payload::ValidatorsVoted(_)
            | Payload::DifficultyVoted(_) => Some("consequence.voted"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}
