//! Asks every business system, so that the general pages need not know which one a view or payload belongs to.

pub mod effects;
pub mod home_entries;
pub mod home_types;
pub mod questions;
pub mod system;
pub mod traits;

use crate::backup::last_numbers::NumberedSeries;
use crate::open_ledger::Workspace;
use crate::query::names;
use crate::query::view_types::View;
use crate::records::compose::PrivateValues;
use crate::records::details::Declaration;
use crate::records::parts;
use crate::signing::types::SigningEffect;
use base::error::{Result, UserError};
use effects::{effect_message, party_effect};
use ledger::{Party, Record};
use questions::Questions;
use system::{AvailableAction, HomeNote, PendingAction, SigningContext, Viewer};
use systems::Payload;
use systems::shared::void::Remedy;
use traits::{CorrectionHooks, DerivationHooks, PageHooks, ReviewHooks, SigningHooks, StorageHooks};

/// All that a lower crate can reach of the higher ones. `app` fills it in, each list in the order of asking.
pub struct Systems {
    pub derivation: &'static [&'static dyn DerivationHooks],
    pub pages: &'static [&'static dyn PageHooks],
    pub signing: &'static [&'static dyn SigningHooks],
    pub review: &'static [&'static dyn ReviewHooks],
    pub corrections: &'static [&'static dyn CorrectionHooks],
    pub storage: &'static [&'static dyn StorageHooks],
    pub numbers: &'static [&'static dyn NumberedSeries],
    pub questions: Questions,
    /// The types of sealed details and publications, in a list for each capability.
    pub details: &'static [&'static [Declaration]],
    /// A text that changes with the code behind any derivation.
    pub code_version: &'static str,
}

/// Lets the systems prepare for a ledger that has just been opened.
pub fn on_open(workspace: &Workspace) {
    for system in workspace.systems.storage {
        system.on_open(workspace);
    }
}

/// Completes the view of a detail page.
pub fn complete_view(workspace: &Workspace, view: &mut View) -> Result<()> {
    workspace
        .systems
        .pages
        .iter()
        .try_for_each(|system| system.complete_view(workspace, view))
}

/// The actions available on a subject.
pub fn available_actions(view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    viewer
        .workspace
        .systems
        .pages
        .iter()
        .flat_map(|system| system.actions(view, viewer))
        .collect()
}

/// The answers awaited on a subject.
pub fn pending_actions(workspace: &Workspace, view: &View) -> Vec<PendingAction> {
    workspace
        .systems
        .pages
        .iter()
        .flat_map(|system| system.pending_actions(view))
        .collect()
}

/// Our party's other home page entries for a subject.
pub fn home_notes(workspace: &Workspace, view: &View, us: &Party) -> Vec<HomeNote> {
    workspace
        .systems
        .pages
        .iter()
        .flat_map(|system| system.home_notes(view, us))
        .collect()
}

/// The payloads with their derived members, and after them the records that they need.
pub(crate) fn complete_payloads(workspace: &Workspace, mut payloads: Vec<Payload>) -> Result<Vec<Payload>> {
    let mut following = Vec::new();
    for payload in &mut payloads {
        for system in workspace.systems.signing {
            following.extend(system.complete_payload(workspace, payload)?);
        }
    }
    payloads.extend(following);
    Ok(payloads)
}

/// Whether a system adds steps of its own after these payloads.
pub(crate) fn has_further_steps(workspace: &Workspace, payloads: &[Payload]) -> Result<bool> {
    for payload in payloads {
        for system in workspace.systems.corrections {
            if system.has_further_steps(workspace, payload)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Private fields that are derived rather than entered by the user.
pub fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let mut fields = PrivateValues::new();
    for system in workspace.systems.signing {
        fields.extend(system.derived_private_fields(workspace, payload)?);
    }
    Ok(fields)
}

/// Fails if a system refuses to review this payload.
pub fn check_before_review(workspace: &Workspace, payload: &Payload) -> Result<()> {
    workspace
        .systems
        .signing
        .iter()
        .try_for_each(|system| system.check_before_review(workspace, payload))
}

/// The first problem of a record that has passed the rules. `earlier` are the records signed together with it.
pub fn check(workspace: &Workspace, record: &Record, earlier: &[Record]) -> Result<Option<UserError>> {
    let payload = parts::join(workspace, Payload::parse(record.kind(), record.body_json())?, earlier)?;
    for system in workspace.systems.signing {
        if let Some(problem) = system.check(workspace, &payload, earlier)? {
            return Ok(Some(problem));
        }
        if let Some(problem) = system.unread_amount(workspace, &payload)? {
            return Ok(Some(problem));
        }
    }
    Ok(None)
}

/// The effects of signing a payload: how it can be corrected, who has yet to confirm it, and what the systems add.
pub(crate) fn sign_preview(
    workspace: &Workspace,
    us: &Party,
    payload: &Payload,
    private: Option<&PrivateValues>,
) -> Result<Vec<SigningEffect>> {
    let hint = workspace
        .systems
        .review
        .iter()
        .find_map(|system| system.correction_hint(payload));
    let can_be_voided = payload.kind_id().remedy() == Remedy::Void && payload.annotation().is_none();
    let hint = can_be_voided.then_some("consequence.voidable").or(hint);
    let hint = payload.void().map(|_| "consequence.void").or(hint);
    let general = match payload.kind_id().remedy() {
        Remedy::Amend => "consequence.editable",
        Remedy::Procedure("order") => "consequence.order-changeable",
        _ => "consequence.final",
    };
    let mut effects = vec![effect_message(hint.unwrap_or(general), [])];
    for who in names::represented_parties(us, payload) {
        effects.push(party_effect(workspace, "consequence.single-sourced", &who)?);
    }
    let signing = SigningContext {
        workspace,
        us,
        payload,
        private,
    };
    for system in workspace.systems.review {
        effects.extend(system.sign_warnings(&signing)?);
    }
    for system in workspace.systems.review {
        effects.extend(system.sign_preview(&signing)?);
    }
    Ok(effects)
}
