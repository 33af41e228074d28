//! Customs use cases: drafting and checking declarations, decisions and appeals, and exports for customs systems.

pub(crate) mod actions;
pub mod calls;
pub mod case;
pub(crate) mod ceb;
mod certificate_files;
pub(crate) mod closed;
pub(crate) mod codes;
pub(crate) mod concerns;
pub(crate) mod derive;
mod documents;
pub(crate) mod draft;
pub(crate) mod earlier;
pub(crate) mod enclosed;
mod eu_export;
pub mod filings;
mod fob;
pub(crate) mod form_details;
pub(crate) mod goods;
mod holds;
pub(crate) mod import_form;
pub mod list;
pub mod numbers;
mod outdated;
mod precedents;
pub mod receipts;
pub(crate) mod rule_files;
mod shared;
mod sign_preview;
pub(crate) mod source;
pub(crate) mod trade_documents;
pub mod types;
pub(crate) mod units;

pub use ceb::save_particulars;
pub use eu_export::eu_data_elements;
pub use rule_files::packs;

use crate::sanctions::guard;
use crate::sanctions::query::CLEARANCES_NAMESPACE;
use base::error::Result;
use base::i18n::translate;
use systems::customs::records::FilingWithdrawn;
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::firm_data::Shared;
use workspace::hooks::system::{AvailableAction, PendingAction, SigningContext, Viewer};
use workspace::hooks::traits::{CorrectionHooks, DerivationHooks, PageHooks, ReviewHooks, SigningHooks, StorageHooks};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Declaration;
use workspace::records::subjects::created_subjects;
use workspace::signing::guards::{GuardedRecords, Refusal};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<concerns::Settled>(),
    Declaration::of::<outdated::Differences>(),
];

/// The customs system.
pub struct Customs;

impl DerivationHooks for Customs {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Filing, SubjectType::Lot, SubjectType::Product]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        match derivation.subject.subject_type() {
            SubjectType::Product => certificate_files::derive_scans(derivation),
            SubjectType::Lot => {
                outdated::derive_lot(derivation)?;
                certificate_files::derive_scans(derivation)
            }
            _ => derive::derive(derivation),
        }
    }
}

impl PageHooks for Customs {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        list::row_facts(pending, row)
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        match view {
            View::Filing(view) => actions::filing_actions(view, &viewer.us),
            _ => Vec::new(),
        }
    }

    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        match view {
            View::Filing(view) => actions::pending_actions(view),
            _ => Vec::new(),
        }
    }
}

impl SigningHooks for Customs {
    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        enclosed::derived_private_fields(workspace, payload)
    }

    fn guard(&self, guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
        guard::refusals(guarded)
    }
}

impl ReviewHooks for Customs {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::FilingMade(_) | Payload::FilingAmended(_) => Some("consequence.amended"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}

impl CorrectionHooks for Customs {
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        let created = created_subjects(&original.payload, original.record.party()).pop();
        let (Payload::FilingMade(_), Some(filing)) = (&original.payload, created) else {
            return Ok(false);
        };
        // The reason of a correction is private, and that of a withdrawal is not.
        let reason = translate(
            settings::language(&correction.after().local_store)?,
            "filings.made-by-mistake",
            &[],
        );
        let withdrawal = Payload::FilingWithdrawn(FilingWithdrawn { filing, reason });
        correction.add(vec![(withdrawal, PrivateValues::new())]).map(|_| true)
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        outdated::explain(correction)
    }
}

impl StorageHooks for Customs {
    fn shared_namespaces(&self) -> Vec<Shared> {
        shared::namespaces()
    }

    fn personal_namespaces(&self) -> Vec<&'static str> {
        [[ceb::NAMESPACE, CLEARANCES_NAMESPACE], receipts::NAMESPACES].concat()
    }
}
