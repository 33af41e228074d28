//! Pauses business on a ledger whose rule set is older than the previous one (decision 0022).
//!
//! The business crates write records for the newest set and the one before. On an older set a firm still signs what
//! cannot wait for the validators' approval: what protects its keys, governs the alliance or recalls goods.

use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use ledger::RecordDraft;
use node::Invitation;
use systems::{KindId, RuleSet};

/// The oldest rule set under which business is recorded.
pub const OLDEST_FOR_BUSINESS: RuleSet = RuleSet::ALL[RuleSet::ALL.len() - 2];

/// The sealed details of recalls, and the names of the colleagues who hold keys.
const URGENT_DETAILS: &[&str] = &[
    "carries_recalled",
    "clerk_names",
    "notice_released",
    "recall_answer",
    "recall_case",
    "recall_exclusion",
    "recall_progress",
    "recall_report",
    "recall_report_declined",
    "recall_report_followed",
    "supplier_notice",
];

/// Whether business is paused. An applicant without a block does not know the network's rule set yet.
pub fn is_outdated(workspace: &Workspace) -> bool {
    workspace.node.rule_status().current < OLDEST_FOR_BUSINESS && workspace.node.head().is_some()
}

/// The error that says who must approve which rule set.
pub fn refusal(workspace: &Workspace) -> Result<UserError> {
    let descriptors = Invitation::load(&workspace.path)?.map_or_else(Vec::new, |invitation| invitation.seats);
    let set = workspace.node.validators_of(workspace.height())?;
    let names = set.validators().iter().map(|validator| {
        let descriptor = descriptors.iter().find(|descriptor| descriptor.vote == validator.key);
        descriptor.map_or_else(|| validator.party.to_string(), |descriptor| descriptor.name.clone())
    });
    let mut names = Vec::from_iter(names);
    names.sort();
    Ok(ErrorCode::RulesOutdated
        .with("current", workspace.node.rule_status().current.number())
        .with("newest", RuleSet::NEWEST.number())
        .with("validators", names.join(", ")))
}

/// Refuses a draft that must wait for a newer rule set.
pub(crate) fn require_allowed(workspace: &Workspace, draft: &RecordDraft) -> Result<()> {
    if is_outdated(workspace) && !is_urgent(draft) {
        return Err(refusal(workspace)?);
    }
    Ok(())
}

fn is_urgent(draft: &RecordDraft) -> bool {
    match KindId::parse(draft.kind.as_str()) {
        Some(
            KindId::Registered
            | KindId::MandateGranted
            | KindId::MandateRevoked
            | KindId::RootReplaced
            | KindId::RecoveryNamed
            | KindId::GrantEnded
            | KindId::Recalled
            | KindId::RecallEnded,
        ) => true,
        Some(KindId::PartiesAnnotated | KindId::SupplyChainAnnotated) => {
            let mut fields = draft.commits.iter();
            fields.all(|field| URGENT_DETAILS.contains(&field.name.as_str()))
        }
        _ => draft.kind.system() == "alliance",
    }
}
