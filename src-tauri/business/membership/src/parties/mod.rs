//! Profiles, partners, keys and the printed recovery kit. A *party* is a firm on the ledger, and a *partner* is our own
//! entry for a customer or supplier. An *unlisted* profile is sealed: the ledger holds only its hash.

mod actions;
pub mod calls;
pub mod duplicates;
pub mod home;
pub mod identifiers;
pub(crate) mod invited;
pub mod kit;
pub mod mandates;
pub mod new_partner;
pub mod numbers;
pub mod phrase;
mod recovery_sheet;
mod sign_preview;
pub mod types;

use crate::sealed;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::Record;
use systems::parties::records::Visibility;
use systems::{Payload, SubjectType};
use workspace::hooks::system::{AvailableAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::records::{profiles, texts};
use workspace::signing::types::SigningEffect;

/// The parties system.
pub struct Parties;

impl DerivationHooks for Parties {
    fn derived_types(&self) -> &'static [SubjectType] {
        duplicates::KNOWN_AS.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        duplicates::derive(derivation)
    }
}

impl PageHooks for Parties {
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        actions::available_actions(view, viewer)
    }
}

/// Makes a partner unlisted unless its profile says otherwise, since validators must not learn a firm's customers. A
/// new partner keeps its number as its id, because the caller may have built the subject from that number.
fn seal_by_default(payload: &mut Payload) {
    match payload {
        Payload::PartnerNamed(named) if named.profile.visibility.is_none() => {
            named.profile.visibility = Some(Visibility::Unlisted);
            named.id.get_or_insert_with(|| named.number.clone());
        }
        Payload::PartnerAmended(amendment) => {
            amendment.details.profile.visibility.get_or_insert(Visibility::Unlisted);
        }
        _ => {}
    }
}

impl SigningHooks for Parties {
    fn complete_payload(&self, _: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        seal_by_default(payload);
        Ok(None)
    }

    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        identifiers::check_payload(workspace, payload)?;
        match payload {
            Payload::RecoveryNamed(named) => kit::require_tested(workspace, &named.key),
            Payload::PartnerNamed(named) if named.profile.is_unlisted() => numbers::require_free(workspace, named),
            _ => Ok(()),
        }
    }

    fn on_signed(&self, workspace: &Workspace, records: &[Record]) {
        // The background thread tries again once the records are confirmed.
        warn_on_error("share profiles", sealed::on_signed(workspace, records));
    }
}

impl ReviewHooks for Parties {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::PartnerNamed(_) | Payload::PartnerAmended(_) => Some("consequence.editable"),
            Payload::Registered(_) | Payload::Updated(_) => Some("consequence.replaced"),
            Payload::MandateGranted(_) | Payload::RecoveryNamed(_) | Payload::AccountStated(_) => {
                Some("consequence.ended")
            }
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}

impl StorageHooks for Parties {
    fn on_open(&self, workspace: &Workspace) {
        warn_on_error("restore the sealed names", profiles::restore_names(workspace));
        warn_on_error("restore the sealed texts", texts::restore_rows(workspace));
    }
}
