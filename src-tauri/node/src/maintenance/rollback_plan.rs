//! Decides what a rollback does with the blocks that are newer than the backup, before anything is changed. It reads
//! the databases without regard to their format, which may be later than this program's.

use crate::error::{NodeError, Result};
use crate::folder_format::FolderFormat;
use crate::membership::{INVITATION_FILE, Invitation};
use crate::store::{LEDGER_FILE, Sql as _, VOTES_FILE, VoteStore};
use ledger::Hash;
use rusqlite::{Connection, OpenFlags};
use std::path::Path;

/// What a rollback does.
pub(super) enum Plan {
    /// The earlier version reads the present data, which holds records that no other computer could supply.
    Keep(FolderFormat),
    /// The backup replaces the data.
    Replace,
    /// It also replaces the votes, with a log that begins after the backup's last certified block.
    ReplaceWithVotes { network: Hash, floor: u64 },
}

/// Plans the way from `folder` to `backup`. Only `discard` lets a ledger sign at a height again.
pub(super) fn plan(folder: &Path, backup: &Path, discard: bool) -> Result<Plan> {
    let is_shared = folder.join(INVITATION_FILE).exists();
    let invitation = Invitation::load(folder).ok().flatten();
    let is_sole_validator = invitation.is_some_and(|one| one.is_sole_local_validator(folder));
    let is_fetched_again = backup.join(INVITATION_FILE).exists() && !is_sole_validator;
    let Some(backup_height) = height(backup).filter(|_| !is_fetched_again) else {
        return Ok(Plan::Replace);
    };
    let votes = signed_height(folder);
    let records = records_missing_from(backup, folder).filter(|count| *count > 0);
    let contradicts = records.is_some() || votes.is_some_and(|(_, signed)| signed > backup_height);
    if contradicts && (is_shared || !discard) {
        let refusal = NodeError::RollbackLosesRecords { records, is_shared };
        let earlier = earlier_reader(folder, backup).filter(|_| records.is_some());
        return earlier.map(Plan::Keep).ok_or(refusal);
    }
    let certified = "SELECT coalesce(max(height), 0) FROM blocks WHERE certificate IS NOT NULL";
    Ok(match (votes, ledger_number(backup, certified)) {
        // Votes that end before the ledger were begun by a rollback, which this one undoes.
        (Some((network, signed)), Some(floor)) if !is_shared && (contradicts || signed < floor) => {
            Plan::ReplaceWithVotes { network, floor }
        }
        _ => Plan::Replace,
    })
}

/// The version that wrote the backup, if it is an earlier one with the same formats.
fn earlier_reader(folder: &Path, backup: &Path) -> Option<FolderFormat> {
    let present = FolderFormat::read(folder)?;
    let earlier = FolderFormat::read(backup)?;
    (present.is_newer_than(Some(&earlier)) && !present.has_format_beyond(&earlier)).then_some(earlier)
}

fn open(file: &Path) -> Option<Connection> {
    let connection = crate::cipher::open_with_flags(file, OpenFlags::SQLITE_OPEN_READ_WRITE).ok()?;
    // Closing it may checkpoint the log.
    crate::store::flush_drive_cache(&connection).ok()?;
    Some(connection)
}

fn ledger_number(folder: &Path, sql: &str) -> Option<u64> {
    open(&folder.join(LEDGER_FILE))?.query_u64(sql, []).ok()
}

/// The height of a folder's ledger, if it can be read.
pub(super) fn height(folder: &Path) -> Option<u64> {
    ledger_number(folder, "SELECT coalesce(max(height), 0) FROM blocks")
}

/// The network of the folder's votes, and the greatest height signed.
fn signed_height(folder: &Path) -> Option<(Hash, u64)> {
    let network = open(&folder.join(VOTES_FILE))?.query_row("SELECT network FROM floor", [], |row| row.get(0));
    let network = Hash(network.ok()?);
    let votes = VoteStore::open_read_only(folder, &network).ok()?;
    Some((network, votes.highest_height().ok()?))
}

/// Counts the records in the folder's blocks after the last block that the backup has too.
fn records_missing_from(backup: &Path, folder: &Path) -> Option<u64> {
    let earlier = open(&backup.join(LEDGER_FILE))?;
    let present = open(&folder.join(LEDGER_FILE))?;
    let mut blocks = present
        .prepare("SELECT height, id, count FROM blocks ORDER BY height DESC")
        .ok()?;
    let mut holds = earlier
        .prepare("SELECT 1 FROM blocks WHERE height = ?1 AND id = ?2")
        .ok()?;
    let mut missing = 0;
    let rows = blocks.query_map([], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)));
    for block in rows.ok()? {
        let (height, id, count): (i64, Vec<u8>, u32) = block.ok()?;
        if holds.exists((height, id)).ok()? {
            break;
        }
        missing += u64::from(count);
    }
    Some(missing)
}
