//! Tells the folders for which scripts of release 0.1.0 may have been written.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Subject;
use systems::RuleSet;

/// Whether the firm began under a rule set of that release. The ledger tells, since an update overwrites `format.json`.
pub fn predates_revisions(workspace: &Workspace) -> Result<bool> {
    let rules = if let Some(former) = node::first_rule_set_before_move(&workspace.path)? {
        former
    } else if let Some(registration) = workspace.node.creation(&Subject::party(&workspace.party()))? {
        workspace.node.rule_set_at(registration.height)?
    } else {
        workspace.node.rule_status().current
    };
    Ok(rules < RuleSet::Three)
}
