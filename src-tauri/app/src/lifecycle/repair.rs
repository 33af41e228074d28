//! Repairs the open ledger from the UI, as `sealroad repair` does from the CLI, and restarts it after a fork.

use super::app::{App, Stage};
use super::lost_data::LostDataPlan;
use super::restored_validator;
use super::storage::fault_reply;
use super::storage_types::RepairResult;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::logging::{run_logged, warn_on_error};
use membership::alliance::{local_state, validators};
use membership::colleagues;
use node::{BadInvitation, Halt, Invitation, NodeError, RepairReport};
use serde_json::json;
use std::path::Path;
use workspace::backup::losses;
use workspace::keys::NODE_KEY;
use workspace::open_ledger::Workspace;

/// Name of the progress event.
const PROGRESS_EVENT: &str = "repair";

/// Closes the ledger, repairs it and reopens it. Other calls block meanwhile.
pub(crate) fn repair(
    app: &App,
    backup: Option<&str>,
    give_up: bool,
    passphrase: Option<String>,
) -> Result<RepairResult> {
    let backup = backup.map(|path| Path::new(path.trim()));
    if let Some(relative) = backup.filter(|path| !path.is_absolute()) {
        return Err(ErrorCode::KeysPathRelative
            .at("backup")
            .with("value", relative.display()));
    }
    let plan = LostDataPlan::new(backup, give_up)?;
    if let Some(passphrase) = passphrase {
        let keys = plan.open_keys(&app.folder, &passphrase);
        let keys = keys.map_err(|error| error.at("passphrase"))?;
        // A store that does not open is mended below.
        warn_on_error("open the local store", app.use_storage_key(keys.storage_key()));
    }
    // Validators give blocks only to a validator's node key, which is at hand if the ledger is unlocked.
    let workspace = app.workspace().ok().filter(|workspace| workspace.is_alliance());
    let keys = workspace.and_then(|workspace| workspace.keys().take());
    let node_key = keys.and_then(|keys| keys.with_all_keys().take(NODE_KEY));
    while_closed(app, "repair", || run_repair(app, node_key, plan))
}

/// Restarts from the newly stored invitation after the network has forked.
fn restart_after_fork(app: &App) -> Result<()> {
    let party = local_state::stored_party(&app.local_store)?;
    while_closed(app, "restart after fork", || {
        node::reset_after_fork(&app.folder, party.as_ref())?;
        Ok(())
    })
}

fn while_closed<T>(app: &App, operation: &'static str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    let result = {
        let mut stage = app.stage.write();
        if let Stage::Ready(workspace) = &*stage {
            if workspace.is_sample() {
                return Err(UserError::new(ErrorCode::RepairSample));
            }
            import::files::jobs::stop_all(workspace);
            workspace.close();
        }
        // Not every OS can replace files that are still open.
        drop(std::mem::replace(&mut *stage, Stage::FirstRun));
        let result = run_logged(operation, work);
        *stage = app.stage_on_disk().unwrap_or_else(Stage::Damaged);
        result
    };
    app.listeners.emit_session_changed();
    result
}

fn run_repair(app: &App, node_key: Option<ledger::SecretKey>, plan: LostDataPlan) -> Result<RepairResult> {
    let mended = plan.mend_files(&app.folder, &app.local_store)?;
    let is_alliance = Invitation::load(app.folder.path())?.is_some();
    let light = is_alliance && !local_state::is_full_node(&app.folder, &app.local_store)?;
    let backups = plan.for_blocks(&app.folder, &app.local_store);
    let mut report = node::repair_from(&app.folder, light, node_key, &backups, &mut |height, of| {
        let height = saturating_u32(height);
        let of = saturating_u32(of);
        app.listeners
            .emit(&json!({ "event": PROGRESS_EVENT, "height": height, "of": of }));
    })?;
    let recovered = plan.run(&app.folder, &app.local_store, &mut report.after)?;
    mended.add_to(&mut report);
    tracing::info!(
        found = report.before.len(),
        clean = report.after.clean,
        "ledger checked after repair"
    );
    Ok(to_reply(&report, recovered))
}

fn to_reply(report: &RepairReport, recovered: usize) -> RepairResult {
    RepairResult {
        clean: report.after.clean,
        height: saturating_u32(report.after.height),
        found: saturating_u32(report.before.len() as u64),
        left: report.after.faults.iter().map(fault_reply).collect(),
        given: saturating_u32(report.blocks_by_peer.values().sum()),
        from_backups: Some(saturating_u32(report.blocks_by_backup.values().sum())).filter(|count| *count > 0),
        begun_again: report.light_reset,
        votes_anew: report.votes_reset,
        lost: saturating_u32(report.lost_records),
        unmended: report.failure.map(|why| {
            let height = why.height().map(|height| height.to_string()).unwrap_or_default();
            UserError::relayed(why.code()).with("height", height)
        }),
        recovered: saturating_u32(recovered as u64),
        losses: losses::summary(&report.after.losses),
        aside: report.quarantine.as_ref().map(|folder| folder.display().to_string()),
    }
}

/// Whether only the main computer's address is taken from an invitation. Its checkpoint may be on a restored chain, and
/// jumping there would hide what that lacks.
fn only_moves_main_computer(workspace: &Workspace, invitation: &Invitation) -> Result<bool> {
    Ok(colleagues::follows_main_computer(workspace)?
        && invitation.genesis.network() == workspace.node.network()
        && *invitation.trusted_state()?.validators() == validators::current_validators(&workspace.node)?)
}

/// Trusts the checkpoint of a new invitation; the validators it lists are contacted shortly after.
pub(crate) fn trust_invitation(app: &App, invitation: &[u8]) -> Result<()> {
    let invitation = Invitation::parse(invitation)?;
    let way_back = {
        let workspace = app.workspace()?;
        if only_moves_main_computer(&workspace, &invitation)? {
            colleagues::readmission::keep_proof(&workspace, &invitation)?;
            invitation.save(&workspace.path)?;
            // A person has chosen the main computer, whatever its clock said at its takeover.
            return Ok(node::forget_takeover(&workspace.path)?);
        }
        let way_back = restored_validator::way_back(&workspace)?;
        if workspace.node.halt_reason() != Some(Halt::Fork) && way_back.is_none() {
            workspace.node.trust_checkpoint(invitation.trusted_state()?)?;
            return Ok(invitation.save(&workspace.path)?);
        }
        if invitation.genesis.network() != workspace.node.network() {
            return Err(NodeError::from(BadInvitation::OtherNetwork).into());
        }
        invitation.save(&workspace.path)?;
        way_back
    };
    match way_back {
        Some((chain, lost)) => while_closed(app, "follow the restored validator", || {
            Ok(node::follow_restored_chain(&app.folder, &chain, &lost)?)
        }),
        None => restart_after_fork(app),
    }
}
