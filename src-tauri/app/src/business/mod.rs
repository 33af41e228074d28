//! The use cases of each business system, one folder each.
//!
//! Every system implements [`BusinessSystem`] and is listed once in [`SYSTEMS`]. The functions here ask all of them, so
//! the features need not know which system a view or payload belongs to.

pub mod alliance;
pub(crate) mod contracts;
pub mod credit;
pub(crate) mod customs;
mod effects;
pub mod grants;
pub(crate) mod home_entries;
pub(crate) mod logistics;
pub(crate) mod marketplace;
pub mod parties;
pub(crate) mod pdf_data;
pub(crate) mod sanctions_warnings;
pub(crate) mod supply_chain;
pub(crate) mod system;
mod unread_amount;

use crate::api::{PdfKind, SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result, UserError};
use crate::query::names;
use crate::records::compose::PrivateValues;
use crate::records::parts;
use effects::{effect_message, party_effect};
use ledger::{Party, Record};
use pdf_data::PdfData;
use system::{AvailableAction, BusinessSystem, HomeNote, PendingAction, SigningContext, Viewer};
use systems::Payload;

/// All systems, in the order in which their actions and effects are shown.
const SYSTEMS: [&dyn BusinessSystem; 9] = [
    &parties::Parties,
    &supply_chain::SupplyChain,
    &logistics::Logistics,
    &marketplace::Marketplace,
    &contracts::Contracts,
    &customs::Customs,
    &credit::Credit,
    &grants::Grants,
    &alliance::Alliance,
];

/// Lets the systems prepare for a ledger that has just been opened.
pub(crate) fn on_open(workspace: &Workspace) {
    for system in SYSTEMS {
        system.on_open(workspace);
    }
}

/// Completes the view of a detail page.
pub(crate) fn complete_view(workspace: &Workspace, view: &mut View) -> Result<()> {
    SYSTEMS
        .iter()
        .try_for_each(|system| system.complete_view(workspace, view))
}

/// The actions available on a subject.
pub(crate) fn available_actions(view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    SYSTEMS.iter().flat_map(|system| system.actions(view, viewer)).collect()
}

/// The answers awaited on a subject.
pub(crate) fn pending_actions(view: &View) -> Vec<PendingAction> {
    SYSTEMS.iter().flat_map(|system| system.pending_actions(view)).collect()
}

/// Our party's other home page entries for a subject.
pub(crate) fn home_notes(view: &View, us: &Party) -> Vec<HomeNote> {
    SYSTEMS.iter().flat_map(|system| system.home_notes(view, us)).collect()
}

/// The payloads with their derived members, and after them the records that they need.
pub(crate) fn complete_payloads(workspace: &Workspace, mut payloads: Vec<Payload>) -> Result<Vec<Payload>> {
    let mut following = Vec::new();
    for payload in &mut payloads {
        for system in SYSTEMS {
            following.extend(system.complete_payload(workspace, payload)?);
        }
    }
    payloads.extend(following);
    Ok(payloads)
}

/// Private fields that are derived rather than entered by the user.
pub(crate) fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let mut fields = PrivateValues::new();
    for system in SYSTEMS {
        fields.extend(system.derived_private_fields(workspace, payload)?);
    }
    Ok(fields)
}

/// Fails if a system refuses to review this payload.
pub(crate) fn check_before_review(workspace: &Workspace, payload: &Payload) -> Result<()> {
    SYSTEMS
        .iter()
        .try_for_each(|system| system.check_before_review(workspace, payload))
}

/// The first problem of a record that has passed the rules. `earlier` are the records signed together with it.
pub(crate) fn check(workspace: &Workspace, record: &Record, earlier: &[Record]) -> Result<Option<UserError>> {
    let payload = parts::join(workspace, Payload::parse(record.kind(), record.body_json())?, earlier)?;
    for system in SYSTEMS {
        if let Some(problem) = system.check(workspace, &payload, earlier)? {
            return Ok(Some(problem));
        }
        if let Some(theirs) = system.agreed_amount(workspace, &payload)? {
            return unread_amount::unread_amount_error(workspace, &theirs);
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
    let hint = SYSTEMS.iter().find_map(|system| system.correction_hint(payload));
    let mut effects = vec![effect_message(hint.unwrap_or("consequence.final"), [])];
    for who in names::represented_parties(us, payload) {
        effects.push(party_effect(workspace, "consequence.single-sourced", &who)?);
    }
    let signing = SigningContext {
        workspace,
        us,
        payload,
        private,
    };
    effects.extend(sanctions_warnings::sanctions_warnings(&signing)?);
    for system in SYSTEMS {
        effects.extend(system.sign_preview(&signing)?);
    }
    Ok(effects)
}

/// The content of this kind of PDF for this view.
pub(crate) fn build_pdf_data(workspace: &Workspace, kind: PdfKind, view: &View) -> Result<PdfData> {
    let built = SYSTEMS.iter().find_map(|system| system.pdf(workspace, kind, view));
    built.unwrap_or_else(|| Err(ErrorCode::PaperOfAnother.at("subject")))
}
