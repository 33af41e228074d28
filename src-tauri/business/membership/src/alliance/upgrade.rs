//! Upgrades a ledger to a newer rule set: automatically when solo, by each operator's approval in an alliance.

use super::types::RuleSetStatus;
use super::{local_state, validators};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use systems::RuleSet;
use workspace::backup;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::signing::outdated_rules;

/// Upgrades a solo ledger at start-up. If that fails, it keeps its rule set and the network page offers the upgrade.
pub fn on_start(workspace: &Workspace) {
    if !workspace.is_alliance() {
        warn_on_error("upgrade rule set", approve(workspace));
    }
}

/// Approves the newest rule set. A solo ledger was backed up when this version first opened it; a validator has run
/// on since then, so it writes another backup that the previous version can restore.
pub(crate) fn approve(workspace: &Workspace) -> Result<()> {
    if workspace.node.rule_status().approved == RuleSet::NEWEST {
        return Ok(());
    }
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    if !runs_validator(workspace)? {
        return Err(ErrorCode::UpgradeNotAValidator.into());
    }
    if workspace.is_alliance() {
        backup::write(workspace, &workspace.path)?;
    }
    Ok(workspace.node.approve_rules(RuleSet::NEWEST)?)
}

/// Says on Home who must approve, while business is paused.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if outdated_rules::is_outdated(workspace) {
        let mut entry = home_entry("rules-outdated", None, None, &[]);
        entry.values = outdated_rules::refusal(workspace)?.values;
        home.now.insert(0, entry);
    }
    Ok(())
}

/// Whether this computer validates blocks, and so has a say in the rules. A solo firm is its own validator.
fn runs_validator(workspace: &Workspace) -> Result<bool> {
    if !workspace.is_alliance() {
        return Ok(true);
    }
    let validators = validators::current_validators(&workspace.node)?;
    let descriptor = local_state::read_validator_file(&workspace.path)?;
    Ok(
        descriptor.is_some_and(|descriptor| validators.get(&descriptor.vote).is_some())
            && !workspace.node.is_light()?,
    )
}

/// Returns the rule set status for the network page.
pub(crate) fn rule_set_status(workspace: &Workspace) -> Result<RuleSetStatus> {
    let status = workspace.node.rule_status();
    let approved = status.approved == RuleSet::NEWEST;
    let waiting = status.current < RuleSet::NEWEST;
    let weight = workspace.node.approving_weight(RuleSet::NEWEST)?;
    Ok(RuleSetStatus {
        current: status.current.number(),
        newest: RuleSet::NEWEST.number(),
        approved,
        can_approve: !approved && runs_validator(workspace)?,
        approving_weight: weight.filter(|_| waiting).map(saturating_u32),
    })
}
