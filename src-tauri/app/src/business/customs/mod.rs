//! Customs use cases: available actions, awaited answers and customs-specific calls.

mod case;
mod ceb;
mod draft;
mod enclosed;
mod filings;
mod fob;
mod goods;
pub(crate) mod pdf;
mod sign_preview;
#[cfg(test)]
pub(crate) mod tests;
mod trade_documents;
mod units;

pub(crate) use case::check;
pub(crate) use ceb::{export as messages, save_particulars};
pub(crate) use draft::draft;
pub(crate) use enclosed::derived_private_fields;
pub(crate) use sign_preview::signing_effects;

use super::{AvailableAction, PendingAction};
use crate::api::View;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, UserError};
use crate::features::detail;
use crate::query::names;
use ledger::Party;
use systems::customs::formats::eu;
use systems::customs::view::{FilingAppealView, FilingStatus};
use systems::shared::goods::PartyRef;
use systems::view::FilingView;

/// Whether the filing has reached a final status.
const fn has_ended(view: &FilingView) -> bool {
    matches!(
        view.status,
        FilingStatus::Released | FilingStatus::Refused | FilingStatus::Withdrawn
    )
}

/// The unanswered appeals, oldest decision first.
fn open_appeals(view: &FilingView) -> Vec<&FilingAppealView> {
    let appeals = view.decisions.iter().filter_map(|decision| decision.appeal.as_ref());
    appeals.filter(|appeal| appeal.upheld.is_none()).collect()
}

/// The actions available to us on a filing, as declarant or as authority.
pub(crate) fn filing_actions(view: &FilingView, us: &Party) -> Vec<AvailableAction> {
    let unless = |allowed: bool, rule: &'static str| if allowed { None } else { Some(rule) };
    if view.owner == us.to_string() {
        let undecided = view.status.is_undecided();
        let amends = undecided || view.status == FilingStatus::Held;
        let has_request = view.requests.iter().any(|request| request.open);
        let mut decisions = view.decisions.iter();
        let appeals = decisions.any(|decision| decision.decision.holds() && decision.appeal.is_none());
        return vec![
            ("customs.supplied", unless(has_request, "customs.request-gone")),
            ("customs.amended", unless(amends, "customs.stage")),
            ("customs.withdrawn", unless(undecided, "customs.stage")),
            ("customs.appealed", unless(appeals, "customs.appeal-unknown")),
        ];
    }
    if view.declaration.authority != Some(*us) {
        return Vec::new();
    }
    let open = !has_ended(view);
    vec![
        ("customs.decided", unless(open, "customs.stage")),
        ("customs.requested", unless(open, "customs.stage")),
        (
            "customs.appeal-answered",
            unless(!open_appeals(view).is_empty(), "customs.appeal-gone"),
        ),
    ]
}

/// The declarant owes answers to requests; once they are given, the authority owes a decision.
pub(crate) fn pending_actions(view: &FilingView) -> Vec<PendingAction> {
    let (Some(authority), Ok(declarant)) = (view.declaration.authority, view.owner.parse::<Party>()) else {
        return Vec::new();
    };
    let (authority, declarant) = (PartyRef::Party(authority), PartyRef::Party(declarant));
    let by_authority = |kind| PendingAction {
        kind,
        by: authority.clone(),
        to: declarant.clone(),
        until: None,
    };
    let open_requests = view.requests.iter().filter(|request| request.open);
    let mut pending: Vec<PendingAction> = open_requests
        .map(|request| PendingAction {
            kind: "customs.supplied",
            by: declarant.clone(),
            to: authority.clone(),
            until: Some(request.until.clone()),
        })
        .collect();
    if pending.is_empty() && !has_ended(view) {
        pending.push(by_authority("customs.decided"));
    }
    if !open_appeals(view).is_empty() {
        pending.push(by_authority("customs.appeal-answered"));
    }
    pending
}

/// A filing by its subject.
fn find_filing(workspace: &Workspace, filing: &str) -> Result<FilingView, UserError> {
    let subject = names::parse_subject(filing)?;
    match detail::view(workspace, &subject)? {
        Some(View::Filing(view)) => Ok(*view),
        _ => Err(UserError::new(ErrorCode::UnknownSubject)
            .at("filing")
            .with("value", subject)),
    }
}

/// The data elements of a declaration to the EU as a file with its name; docs/customs.md describes them.
pub(crate) fn eu_data_elements(workspace: &Workspace, filing: &str) -> Result<(String, Vec<u8>), UserError> {
    let view = find_filing(workspace, filing)?;
    let (_, documents) = case::trade_documents(workspace, &view, &[])?;
    let bad = |error: serde_json::Error| UserError::new(ErrorCode::BadReply).with("what", error);
    let content = serde_json::to_vec_pretty(&eu::write(&documents)?).map_err(bad)?;
    Ok((format!("{}.json", view.number), content))
}
