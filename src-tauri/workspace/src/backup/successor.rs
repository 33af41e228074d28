//! Notices from the folder of daily backups that another computer has replaced this only validator.

use super::origin::{NAMESPACE, Origin, TOOK_OVER_KEY};
use super::search::subfolders;
use crate::open_ledger::Workspace;
use crate::signing::restatement::is_guarded;
use base::error::{ErrorCode, Result};
use serde_json::json;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

/// The result of the last [`check`], so that signing never waits for a network drive.
#[derive(Default)]
struct IsReplaced(AtomicBool);

fn origins_in(folder: Option<&Path>) -> Vec<Origin> {
    let backups = folder.map(subfolders).unwrap_or_default();
    backups.iter().filter_map(|path| Origin::read(path)).collect()
}

/// Any node but an only validator learns of a takeover from the ledger.
fn shows_successor(workspace: &Workspace, folder: Option<&Path>) -> Result<bool> {
    if workspace.node.is_light()? || workspace.node.validators_of(u64::MAX)?.validators().len() > 1 {
        return Ok(false);
    }
    let Some(own) = Origin::of(workspace)? else {
        return Ok(false);
    };
    Ok(origins_in(folder).iter().any(|other| own.is_replaced_by(other)))
}

/// Whether the folder holds a backup of a computer that has taken over from this one.
pub(super) fn check(workspace: &Workspace, folder: Option<&Path>) -> Result<bool> {
    let is_replaced = shows_successor(workspace, folder)?;
    workspace
        .extension::<IsReplaced>()
        .0
        .store(is_replaced, Ordering::Relaxed);
    Ok(is_replaced)
}

/// Makes this computer the successor of all that have written to the folder, whatever their clocks said.
pub(super) fn take_over(workspace: &Workspace, folder: Option<&Path>) -> Result<()> {
    let last = origins_in(folder).iter().filter_map(|origin| origin.took_over).max();
    let earliest = last.map_or(0, |time| time.saturating_add(1));
    let time = workspace.clock.now().millis().max(earliest);
    workspace.local_store.put(NAMESPACE, TOOK_OVER_KEY, &json!(time))?;
    workspace.extension::<IsReplaced>().0.store(false, Ordering::Relaxed);
    Ok(())
}

/// Keeps a person from entering what would reach nobody. A script goes on, since the other backup may be a trial's.
pub(crate) fn require_none(workspace: &Workspace) -> Result<()> {
    if is_guarded() && workspace.extension::<IsReplaced>().0.load(Ordering::Relaxed) {
        return Err(ErrorCode::BackupSuccessor.into());
    }
    Ok(())
}
