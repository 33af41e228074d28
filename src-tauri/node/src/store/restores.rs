//! The marks that a restore from a backup leaves in the local store.

use super::local_store::{LOCAL_STORE_FILE, LocalStore};
use crate::clock::{Clock as _, SystemClock};
use crate::error::Result;
use ledger::Time;
use rusqlite::params;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::path::Path;

/// Namespace and key of the time of the last restore from a backup.
const RESTORED_AT_KEY: (&str, &str) = ("desk", "restored");
/// Likewise of the [`OpenRestore`].
const OPEN_RESTORE_KEY: (&str, &str) = ("desk", "open-restore");

/// Namespace of how far this device is with each validator's mailbox.
pub const MAIL_PROGRESS_SPACE: &str = "mail-progress";

/// Key that marks a vote key as generated in this folder and not yet used.
pub const FRESH_VOTE_MARKER: &str = "fresh-vote";

/// A restore after which nobody has said yet what was sent since the backup.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct OpenRestore {
    /// The time of the backup's newest block.
    pub backup: Time,
    /// When it was restored.
    pub at: Time,
}

/// Records that a folder's local store was restored now, and clears the unused-vote-key marker, as that key may have
/// signed since. With the time of a `backup`, it leaves an [`OpenRestore`]. Does nothing if there is no store.
pub fn note_restored(folder: &Path, backup: Option<Time>) -> Result<()> {
    let file = folder.join(LOCAL_STORE_FILE);
    if !file.exists() {
        return Ok(());
    }
    let at = SystemClock.now();
    let connection = crate::cipher::open_connection(file)?;
    crate::store::flush_drive_cache(&connection)?;
    connection.execute("DELETE FROM desk WHERE key = ?1", [FRESH_VOTE_MARKER])?;
    let open = backup.map(|backup| (OPEN_RESTORE_KEY, json!(OpenRestore { backup, at })));
    for ((space, key), value) in open.into_iter().chain([(RESTORED_AT_KEY, json!(at))]) {
        connection.execute(
            "INSERT OR REPLACE INTO desk VALUES(?1, ?2, ?3, ?4)",
            params![space, key, value.to_string(), at.millis()],
        )?;
    }
    Ok(())
}

impl LocalStore {
    /// Records that records received from peers were lost with the ledger. Peers see this as a restore and resend them.
    pub fn note_ledger_lost(&self) -> Result<()> {
        self.put(
            RESTORED_AT_KEY.0,
            RESTORED_AT_KEY.1,
            &serde_json::json!(SystemClock.now()),
        )
    }

    /// Has mailboxes and contacts send again what they have sent before, after rows of this store were lost.
    pub fn ask_peers_again(&self) -> Result<()> {
        self.clear(MAIL_PROGRESS_SPACE)?;
        self.note_ledger_lost()
    }

    /// When the store was last restored from a backup or lost its ledger, if ever.
    pub fn restored_at(&self) -> Result<Option<Time>> {
        let at = self.get(RESTORED_AT_KEY.0, RESTORED_AT_KEY.1)?;
        Ok(at.and_then(|at| serde_json::from_value(at).ok()))
    }

    /// The last restore, until it is [closed](Self::close_restore).
    pub fn open_restore(&self) -> Result<Option<OpenRestore>> {
        self.get_as(OPEN_RESTORE_KEY.0, OPEN_RESTORE_KEY.1)
    }

    /// Notes that a person has said what was sent since the backup.
    pub fn close_restore(&self) -> Result<()> {
        self.delete(OPEN_RESTORE_KEY.0, OPEN_RESTORE_KEY.1)
    }
}
