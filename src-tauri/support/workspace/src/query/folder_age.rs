//! Tells the folders for which scripts of an earlier release may have been written.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Subject;
use systems::RuleSet;

/// The rule set under which the firm began. The ledger tells, since an update overwrites `format.json`.
fn first_rule_set(workspace: &Workspace) -> Result<RuleSet> {
    Ok(
        if let Some(former) = node::first_rule_set_before_move(&workspace.path)? {
            former
        } else if let Some(registration) = workspace.node.creation(&Subject::party(&workspace.party()))? {
            workspace.node.rule_set_at(registration.height)?
        } else {
            workspace.node.rule_status().current
        },
    )
}

/// Whether the firm began with release 0.1.0.
pub fn predates_revisions(workspace: &Workspace) -> Result<bool> {
    Ok(first_rule_set(workspace)? < RuleSet::Three)
}
