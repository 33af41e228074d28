//! Alliance ledgers, which several firms operate together: creating, joining and opening one, and reporting its status.

pub mod address;
pub mod addresses;
mod admission;
pub mod application;
pub mod calls;
pub mod candidacy;
pub mod connect;
pub mod decisions;
pub mod joining_types;
pub mod local_state;
pub mod page;
mod proposals;
pub mod readiness;
pub mod setup;
mod sign_preview;
pub mod stamps;
mod tally;
pub mod tally_types;
pub mod tickets;
pub mod types;
pub mod upgrade;
pub mod validator_watch;
pub mod validators;
pub mod vouching;

use base::error::{ErrorCode, Result};
use systems::{Payload, SubjectType};
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{DerivationHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::read_model::Derivation;
use workspace::signing::types::SigningEffect;

/// The alliance system.
pub struct Alliance;

impl DerivationHooks for Alliance {
    fn derived_types(&self) -> &'static [SubjectType] {
        decisions::VOTED_ON.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        decisions::derive(derivation)
    }
}

impl SigningHooks for Alliance {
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
}

impl ReviewHooks for Alliance {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::MemberVoted(_)
            | Payload::ValidatorsProposed(_)
            | Payload::ValidatorsVoted(_)
            | Payload::DifficultyVoted(_) => Some("consequence.voted"),
            Payload::MemberVouched(_) => Some("consequence.vouching-changeable"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}
