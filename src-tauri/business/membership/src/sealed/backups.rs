//! Lets an erasure outlast the restore of an older backup, which would bring the person's data back. Each signed
//! request to erase is also written beside the backups, and is carried out again if the restored data lacks it.

use super::destroy::{self, REQUESTS_NAMESPACE};
use super::statements::{Request, Signed};
use base::error::{Result, UserError};
use base::logging::warn_on_error;
use std::collections::BTreeSet;
use workspace::backup::{BACKUP_FOLDER, erasures};
use workspace::open_ledger::Workspace;

fn known_ids(workspace: &Workspace) -> Result<BTreeSet<String>> {
    Ok(BTreeSet::from_iter(
        workspace.local_store.newest_keys(REQUESTS_NAMESPACE, u32::MAX)?,
    ))
}

/// Writes each request to erase into the backup folder, unless it is there already.
pub(super) fn note_requests(workspace: &Workspace) -> Result<()> {
    let backups = workspace.path.join(BACKUP_FOLDER);
    let missing = &known_ids(workspace)? - &erasures::ids(&backups)?;
    for id in &missing {
        if let Some(request) = workspace.local_store.get(REQUESTS_NAMESPACE, id)? {
            erasures::write(&backups, id, request.to_string().as_bytes())?;
        }
    }
    if !missing.is_empty() {
        erasures::copy_to_backups(workspace);
    }
    Ok(())
}

/// Anybody may have put the file there, so only our firm's signature makes it count.
fn save_if_ours(workspace: &Workspace, content: &[u8]) -> Result<()> {
    let request: Signed<Request> = serde_json::from_slice(content).map_err(UserError::bad_reply)?;
    if request.statement.party == workspace.party() && request.verify(workspace)? == Some(true) {
        destroy::save_request(workspace, request, false)?;
    }
    Ok(())
}

/// Saves the requests that the restored data lacks; [`destroy::resume`] carries them out.
pub(super) fn save_later_requests(workspace: &Workspace) -> Result<()> {
    let backups = workspace.path.join(BACKUP_FOLDER);
    for id in &erasures::ids(&backups)? - &known_ids(workspace)? {
        let saved = erasures::read(&backups, &id).and_then(|content| save_if_ours(workspace, &content));
        warn_on_error("repeat an erasure", saved);
    }
    Ok(())
}
