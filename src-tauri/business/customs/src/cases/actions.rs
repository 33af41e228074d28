//! The available actions on filings and the answers they await.
//!
//! A filing is a customs declaration, owned by its declarant. The authority may request documents, hold, release or
//! refuse the goods, and answers appeals. These conditions mirror the ledger's rules, so that no button offers a record
//! that would be refused.

use ledger::Party;
use systems::KindId;
use systems::customs::view::{FilingAppealView, FilingStatus};
use systems::shared::goods::PartyRef;
use systems::view::FilingView;
use workspace::hooks::system::{AvailableAction, PendingAction};

/// Whether the filing has reached a final status.
pub(super) const fn has_ended(view: &FilingView) -> bool {
    matches!(
        view.status,
        FilingStatus::Released | FilingStatus::Refused | FilingStatus::Withdrawn
    )
}

/// Whether its authority has yet to decide finally, or to answer an appeal.
pub(crate) fn is_open_case(view: &FilingView) -> bool {
    !has_ended(view) || !open_appeals(view).is_empty()
}

/// The unanswered appeals, oldest decision first.
pub(crate) fn open_appeals(view: &FilingView) -> Vec<&FilingAppealView> {
    let appeals = view.decisions.iter().filter_map(|decision| decision.appeal.as_ref());
    appeals.filter(|appeal| appeal.upheld.is_none()).collect()
}

/// The actions on a filing for us as declarant or as authority, each with the rule that forbids it at present, if any.
pub(crate) fn filing_actions(view: &FilingView, us: &Party) -> Vec<AvailableAction> {
    let unless = |allowed: bool, rule: &'static str| if allowed { None } else { Some(rule) };
    if view.owner == us.to_string() {
        let is_undecided = view.status.is_undecided();
        // A held filing may be corrected but not withdrawn.
        let can_amend = is_undecided || view.status == FilingStatus::Held;
        let has_request = view.requests.iter().any(|request| request.open);
        let mut decisions = view.decisions.iter();
        // Only a decision against the goods can be appealed, and each only once.
        let can_appeal = decisions.any(|decision| decision.decision.holds_goods() && decision.appeal.is_none());
        return vec![
            (KindId::DocumentSupplied, unless(has_request, "customs.request-gone")),
            (KindId::FilingAmended, unless(can_amend, "customs.stage")),
            (KindId::FilingWithdrawn, unless(is_undecided, "customs.stage")),
            (KindId::DecisionAppealed, unless(can_appeal, "customs.appeal-unknown")),
        ];
    }
    if view.declaration.authority != Some(*us) {
        return Vec::new();
    }
    let open = !has_ended(view);
    vec![
        (KindId::CustomsDecided, unless(open, "customs.stage")),
        (KindId::DocumentRequested, unless(open, "customs.stage")),
        (
            KindId::AppealAnswered,
            unless(!open_appeals(view).is_empty(), "customs.appeal-gone"),
        ),
    ]
}

/// The declarant owes answers to requests; once they are given, the authority owes a decision.
pub(crate) fn pending_actions(view: &FilingView) -> Vec<PendingAction> {
    let (Some(authority), Ok(declarant)) = (view.declaration.authority, view.owner.parse::<Party>()) else {
        return Vec::new();
    };
    let authority = PartyRef::Party(authority);
    let declarant = PartyRef::Party(declarant);
    let by_authority = |kind| PendingAction {
        kind,
        by: authority.clone(),
        to: declarant.clone(),
        until: None,
    };
    let open_requests = view.requests.iter().filter(|request| request.open);
    let mut pending: Vec<PendingAction> = open_requests
        .map(|request| PendingAction {
            kind: KindId::DocumentSupplied,
            by: declarant.clone(),
            to: authority.clone(),
            until: Some(request.until.clone()),
        })
        .collect();
    if pending.is_empty() && !has_ended(view) {
        pending.push(by_authority(KindId::CustomsDecided));
    }
    if !open_appeals(view).is_empty() {
        pending.push(by_authority(KindId::AppealAnswered));
    }
    pending
}
