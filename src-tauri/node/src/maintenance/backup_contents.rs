//! What a backup says of itself before it is opened. Anybody can read it, so it has no name and no amount.

use crate::error::Result;
use crate::snapshot::{BackupContents, CONTENTS_FILE, Manifest};
use crate::store::{Sql as _, Store};
use ledger::Time;
use std::collections::BTreeMap;
use std::path::Path;
use systems::SubjectType;

const COUNTED: [SubjectType; 5] = [
    SubjectType::Product,
    SubjectType::Lot,
    SubjectType::Order,
    SubjectType::Shipment,
    SubjectType::Invoice,
];

/// Counts what the ledger in a folder holds.
pub(super) fn count(backup: &Path) -> Result<BackupContents> {
    let store = Store::open_read_only(backup)?;
    let sql = "SELECT substr(name, 1, instr(name, ':') - 1), count(*) FROM subjects GROUP BY 1";
    let mut counts: Vec<(String, u32)> = store.connection.query_all(sql, [], |row| Ok(row.try_into()?))?;
    counts.retain(|(name, _)| COUNTED.contains(&SubjectType::named(name)));
    Ok(BackupContents {
        last_entry: store.newest_block(false)?.map(|block| block.time),
        subjects: BTreeMap::from_iter(counts),
    })
}

/// When a backup says that it was written; `None` if it has no readable list of its files.
#[must_use]
pub fn backup_time(backup: &Path) -> Option<Time> {
    Manifest::read(&backup.join(CONTENTS_FILE)).map(|manifest| manifest.time)
}

/// `None` for a backup of a release up to 0.5.0.
#[must_use]
pub fn backup_contents(backup: &Path) -> Option<BackupContents> {
    Manifest::read(&backup.join(CONTENTS_FILE))?.holds
}
