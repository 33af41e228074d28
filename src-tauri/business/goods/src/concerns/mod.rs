//! Answers "What stands against these goods?": a recall, a customs hold, a failed inspection, a lost certificate, etc.
//!
//! `scope` follows a subject to its goods, and `finder` checks each of them. A concern warns and never refuses, because
//! held or recalled goods must still be received and returned. What the reader cannot see is unknown, never clear.

pub mod calls;
mod certificates;
mod finder;
mod findings;
mod holds;
mod home;
mod quality;
mod recalls;
pub mod review;
mod revision;
mod scope;
pub mod types;

pub use finder::Finder;
pub use home::add_entry as add_home_entry;
pub(crate) use recalls::status_of;
pub use revision::{read_cargo_details, read_lot_details};

use base::error::Result;
use base::logging::warn_on_error;
use ledger::Subject;
use systems::{HasSubjectType, SubjectType};
use types::Concerns;
use workspace::hooks::traits::{DerivationHooks, ReviewHooks};
use workspace::open_ledger::Workspace;
use workspace::read_model::Derivation;
use workspace::signing::types::{ReviewRecord, SigningEffect};

/// What stands against the goods of one subject. For many, or in a derivation, use a [`Finder`].
pub fn of(workspace: &Workspace, subject: &Subject) -> Result<Concerns> {
    Finder::new(workspace).of(subject)
}

/// Like [`of`], and refreshes the shipments under way, since a busy light node looks for a hold only once a minute.
fn for_page(workspace: &Workspace, subject: &Subject) -> Result<Concerns> {
    let finder = Finder::new(workspace);
    let mut scope = finder.scope();
    scope.add(subject, None)?;
    let mut followed = Vec::new();
    if workspace.node.is_light()? {
        for shipment in &scope.under_way {
            // Only a shipment that this node already follows is requested.
            if workspace.node.synced_height(shipment)?.is_some() {
                followed.push(shipment.clone());
            }
        }
    }
    warn_on_error("refresh shipments", workspace.request_subjects(followed));
    finder.check(scope)
}

/// Shows concerns in reviews and on Home.
pub struct GoodsConcerns;

impl DerivationHooks for GoodsConcerns {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[
            SubjectType::Lot,
            SubjectType::Shipment,
            SubjectType::Order,
            SubjectType::Invoice,
        ]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        // A lot gets no entry here. It only keeps the revision on which the entries of the other types depend.
        if derivation.subject.is_a(SubjectType::Lot) {
            return revision::derive(derivation);
        }
        home::derive(derivation)
    }
}

impl ReviewHooks for GoodsConcerns {
    fn review_warnings(&self, workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
        review::of_records(workspace, records)
    }
}
