//! Rebuilds a damaged `desk.db` from its readable rows, and takes the others from backups.

use super::RepairReport;
use super::swap::{Quarantine, StagedLedger};
use crate::cipher;
use crate::error::{NodeError, Result};
use crate::folder::{remove_logs, rename_durably};
use crate::maintenance::fsck::FsckFault;
use crate::private::attachments::ATTACHMENTS_SPACE;
use crate::private::fields::OPENINGS_SPACE;
use crate::store::local_store::{LOCAL_STORE_FILE, connect};
use rusqlite::types::Value;
use rusqlite::{Connection, OpenFlags, Params, params_from_iter};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const COLUMNS: &str = "space, key, value, changed";

/// What has become of a damaged local store.
#[derive(Debug, Default)]
pub struct MendedStore {
    /// Rows that were readable.
    kept: u64,
    /// Rows that came from backups.
    from_backups: u64,
    /// The namespace and key of each row that is known to be lost.
    lost: BTreeSet<(String, String)>,
    /// Where the damaged file is now.
    aside: Option<PathBuf>,
}

impl MendedStore {
    /// Whether a row may be missing, or older than it was.
    #[must_use]
    pub const fn has_gaps(&self) -> bool {
        self.aside.is_some()
    }

    /// Adds the damage, and each row that stays lost, to the report of the same repair.
    pub fn add_to(self, report: &mut RepairReport) {
        let fault = |description| FsckFault::in_file(LOCAL_STORE_FILE, description);
        let kept = self.kept;
        let restored = self.from_backups;
        let found = format!("damaged pages: {kept} rows were readable, {restored} came from backups");
        report.before.push(fault(found));
        // The check of the ledger names lost values and documents by their records.
        let others = self
            .lost
            .iter()
            .filter(|(space, _)| ![OPENINGS_SPACE, ATTACHMENTS_SPACE].contains(&space.as_str()));
        for (space, key) in others {
            report.after.faults.push(fault(format!("lost: {space} {key}")));
            report.after.clean = false;
        }
        report.quarantine = report.quarantine.take().or(self.aside);
    }
}

fn open(folder: &Path) -> Result<Connection> {
    cipher::open_with_flags(&folder.join(LOCAL_STORE_FILE), OpenFlags::SQLITE_OPEN_READ_WRITE)
}

/// Calls `take` with the rows of a query, as far as they can be read. Returns whether that was all of them.
fn read(
    file: &Connection,
    sql: &str,
    params: impl Params,
    mut take: impl FnMut(Vec<Value>) -> Result<()>,
) -> Result<bool> {
    let Ok(mut statement) = file.prepare_cached(sql) else {
        return Ok(false);
    };
    let count = statement.column_count();
    let rows = statement.query_map(params, |row| (0..count).map(|at| row.get(at)).collect());
    for row in rows? {
        let Ok(row) = row else { return Ok(false) };
        take(row)?;
    }
    Ok(true)
}

/// Adds the rows of a query that the new store lacks. Returns whether all could be read.
fn copy(from: &Connection, rest: &str, params: impl Params, to: &Connection) -> Result<bool> {
    let mut insert = to.prepare_cached("INSERT OR IGNORE INTO desk VALUES(?1, ?2, ?3, ?4)")?;
    read(from, &format!("SELECT {COLUMNS} FROM desk {rest}"), params, |row| {
        Ok(insert.execute(params_from_iter(row)).map(drop)?)
    })
}

/// Copies what is readable. Returns the keys of the other rows, or `None` if not even those can be told.
fn salvage(old: &Connection, new: &Connection) -> Result<Option<BTreeSet<(String, String)>>> {
    if copy(old, "NOT INDEXED", [], new)? {
        return Ok(Some(BTreeSet::new()));
    }
    // The index leads past the damaged pages of the table.
    let mut keys = BTreeSet::new();
    let mut is_listed = false;
    for order in ["ASC", "DESC"] {
        let sql = format!("SELECT space, key FROM desk ORDER BY space {order}, key {order}");
        is_listed |= read(old, &sql, [], |row| {
            if let [Value::Text(space), Value::Text(key)] = &row[..] {
                keys.insert((space.clone(), key.clone()));
            }
            Ok(())
        })?;
    }
    copy(old, "ORDER BY rowid DESC", [], new)?;
    let mut missing = BTreeSet::new();
    for (space, key) in keys {
        if !copy(old, "WHERE space = ?1 AND key = ?2", [&space, &key], new)? {
            missing.insert((space, key));
        }
    }
    Ok(is_listed.then_some(missing))
}

/// Replaces the local store of a folder if its file is damaged. It must be closed. `backups` begin with the newest.
///
/// # Errors
/// If the folder is locked, or the new file cannot be written. The old one is then still in place.
pub fn mend_local_store(folder: &Path, backups: &[PathBuf]) -> Result<Option<MendedStore>> {
    if !folder.join(LOCAL_STORE_FILE).exists() {
        return Ok(None);
    }
    let old = open(folder)?;
    let finding = old.query_row("PRAGMA integrity_check(1)", [], |row| row.get::<_, String>(0));
    if finding.is_ok_and(|finding| finding == "ok") {
        return Ok(None);
    }
    let staged = StagedLedger::create(folder)?;
    let new = connect(staged.path())?;
    new.execute_batch("BEGIN")?;
    let before = new.total_changes();
    let missing = salvage(&old, &new)?;
    let kept = new.total_changes() - before;
    let mut sources = backups.iter().filter_map(|backup| open(backup).ok());
    let mut lost = missing.clone().unwrap_or_default();
    if missing.is_none() {
        // What was deleted since comes back too, which is the smaller harm.
        sources.try_fold(false, |is_whole, backup| {
            Ok::<_, NodeError>(is_whole || copy(&backup, "", [], &new)?)
        })?;
    }
    for backup in sources {
        for (space, key) in lost.clone() {
            let changes = new.total_changes();
            copy(&backup, "WHERE space = ?1 AND key = ?2", [&space, &key], &new)?;
            if new.total_changes() > changes {
                lost.remove(&(space, key));
            }
        }
    }
    let from_backups = new.total_changes() - before - kept;
    new.execute_batch("COMMIT; PRAGMA wal_checkpoint(TRUNCATE)")?;
    drop((old, new));
    let quarantine = Quarantine::in_folder(folder);
    quarantine.preserve(folder, LOCAL_STORE_FILE)?;
    remove_logs(folder, LOCAL_STORE_FILE)?;
    // The read model was derived from rows that may have changed.
    crate::folder::remove_database(folder, "views.db")?;
    rename_durably(&staged.path().join(LOCAL_STORE_FILE), &folder.join(LOCAL_STORE_FILE))?;
    let is_whole = missing.is_some_and(|missing| missing.is_empty());
    Ok(Some(MendedStore {
        kept,
        from_backups,
        lost,
        aside: quarantine.finish(is_whole)?,
    }))
}
