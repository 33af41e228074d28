//! Reads the open invitations to colleagues, each of which reserves a mandate, and counts how many more fit.

use super::types::ColleagueInvitation;
use base::error::Result;
use ledger::Subject;
use systems::parties::capacity::grants_left;
use systems::parties::records::{Holder, MandateGranted};
use systems::sealed_texts::TOKEN_LENGTH;
use systems::{RuleSet, State};
use workspace::open_ledger::Workspace;
use workspace::roles::ColleagueRole;

/// Local store namespace of the invitations, by label.
pub(crate) const NAMESPACE: &str = "colleague-invitations";

/// The labels of all our mandates, past and unconfirmed ones included.
pub(crate) fn used_labels(workspace: &Workspace) -> Result<Vec<String>> {
    let state = workspace.pending().state(&Subject::party(&workspace.party()))?;
    Ok(match state.as_deref() {
        Some(State::Party(firm)) => firm.keys.iter().map(|mandate| mandate.label.clone()).collect(),
        _ => Vec::new(),
    })
}

/// The invitations that can still be used.
pub(crate) fn open(workspace: &Workspace) -> Result<Vec<ColleagueInvitation>> {
    let mut open = Vec::new();
    for (_, invitation, _) in workspace.local_store.list_as::<ColleagueInvitation>(NAMESPACE)? {
        if workspace.clock.now() <= invitation.until && !used_labels(workspace)?.contains(&invitation.label) {
            open.push(invitation);
        }
    }
    Ok(open)
}

/// How many more colleagues fit into the size limit of the firm's state, assuming the role with the largest mandate.
pub(super) fn left(workspace: &Workspace, rules: RuleSet) -> Result<usize> {
    // The limit applies to the stored state, in which a token of fixed length stands for each sealed label.
    let entry = workspace.node.entry(&Subject::party(&workspace.party()))?;
    let Some(State::Party(firm)) = entry.as_ref().map(|entry| &*entry.state) else {
        return Ok(usize::MAX);
    };
    let largest = MandateGranted {
        key: *workspace.party().root_key(),
        label: "x".repeat(TOKEN_LENGTH),
        holder: Holder::Clerk,
        kinds: ColleagueRole::Logistics.kinds(),
        until: None,
    };
    Ok(grants_left(firm, &largest, rules).saturating_sub(open(workspace)?.len()))
}
