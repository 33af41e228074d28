//! The last step of a move into an alliance, which replaces a folder's ledger. Opening the folder completes it.

use crate::error::{NodeError, Result};
use crate::folder::{remove_database, remove_logs, rename_durably, write_atomic};
use crate::fs;
use crate::membership::{INVITATION_FILE, VALIDATOR_FILE};
use std::path::Path;

/// The ledger that a firm kept before it moved. Nothing writes to it.
pub const FORMER_LEDGER_FILE: &str = "former-ledger.db";
/// The copies of its records, among them the finished business that validators do not have. Nothing writes to it.
pub const ARCHIVE_FILE: &str = "archive.db";
/// The folder of the node that submits the copies.
pub const MOVING_DIR: &str = "moving";
/// Holds all new files; once it exists, the move is decided.
pub(crate) const MOVED_DIR: &str = "moved";
const LEDGER_FILE: &str = "ledger.db";

/// Puts the staged files in place. Every step can be repeated until the last, which takes the staged ledger.
pub(crate) fn finish(folder: &Path, replace_local_store: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    let moved = folder.join(MOVED_DIR);
    if !moved.exists() {
        return Ok(());
    }
    if moved.join(LEDGER_FILE).exists() {
        for name in [ARCHIVE_FILE, FORMER_LEDGER_FILE] {
            if moved.join(name).exists() {
                rename_durably(&moved.join(name), &folder.join(name))?;
            }
        }
        for name in [
            "votes.db",
            "views.db",
            "readers.db",
            "mailbox.db",
            "head.json",
            VALIDATOR_FILE,
        ] {
            remove_database(folder, name)?;
        }
        for path in ["carried", MOVING_DIR].map(|name| folder.join(name)) {
            fs::remove_folder(&path).map_err(NodeError::io_at("remove", &path))?;
        }
        let invitation = std::fs::read(moved.join(INVITATION_FILE)).map_err(NodeError::io_at("read", &moved))?;
        write_atomic(&folder.join(INVITATION_FILE), &invitation)?;
        replace_local_store(&moved)?;
        remove_logs(folder, LEDGER_FILE)?;
        rename_durably(&moved.join(LEDGER_FILE), &folder.join(LEDGER_FILE))?;
    }
    fs::remove_folder(&moved).map_err(NodeError::io_at("remove", &moved))
}

/// Replaces a local store that is not open.
pub(crate) fn copy_local_store(from: &Path, folder: &Path) -> Result<()> {
    let draft = from.join("desk.part");
    fs::remove_file(&draft)
        .and_then(|()| fs::copy(&from.join("desk.db"), &draft))
        .map_err(NodeError::io_at("write", &draft))?;
    remove_logs(folder, "desk.db")?;
    rename_durably(&draft, &folder.join("desk.db"))
}
