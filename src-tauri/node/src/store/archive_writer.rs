//! Writes `archive.db`.

use super::archive::{ArchivedRecord, advance};
use crate::error::{NodeError, Result};
use crate::folder::rename_durably;
use crate::folder_move::ARCHIVE_FILE;
use crate::store::{Sql, StoredRecord, to_sql_int};
use ledger::{Genesis, Subject};
use rusqlite::{Connection, params};
use std::collections::BTreeMap;
use std::path::Path;
use systems::Entry;

/// Puts an archive into a folder whose node is closed. `origin` is the confirmed copy of the firm's registration.
///
/// # Errors
/// If it cannot be written. The folder is then as it was.
pub fn write_archive(folder: &Path, genesis: &Genesis, origin: &StoredRecord, all: &[ArchivedRecord]) -> Result<()> {
    let draft = folder.join("archive.part");
    crate::fs::remove_file(&draft).map_err(NodeError::io_at("remove", &draft))?;
    let mut file = Connection::open(&draft)?;
    crate::fs::restrict_to_owner(&draft);
    crate::store::flush_drive_cache(&file)?;
    // Smaller pages would hold one record each.
    file.pragma_update(None, "page_size", 16_384)?;
    file.pragma_update(None, "journal_mode", "MEMORY")?;
    let transaction = file.transaction()?;
    transaction.execute_batch(include_str!("archive.sql"))?;
    let block = params![
        genesis.network().0,
        to_sql_int(origin.height),
        origin.witnessed.millis()
    ];
    transaction.execute("INSERT INTO origin VALUES(?1, ?2, ?3)", block)?;
    let mut subjects = index_deals(&transaction, all)?;
    for (number, ArchivedRecord { record, deal }) in (0_i64..).zip(all) {
        let row = params![number, record.id().0, deal, record.bytes()];
        transaction.execute_cached("INSERT INTO records VALUES(?1, ?2, ?3, ?4)", row)?;
        for subject in record.subjects() {
            let Some((id, entry)) = subjects.get_mut(subject) else {
                continue;
            };
            let place = entry.as_ref().map_or(0, |entry| to_sql_int(entry.count));
            transaction.execute_cached("INSERT INTO touches VALUES(?1, ?2, ?3)", [*id, place, number])?;
            *entry = Some(advance(
                entry.as_ref(),
                subject,
                record,
                (origin.height, record.until().plus_millis(1)),
                genesis,
            )?);
        }
    }
    for (subject, (id, entry)) in subjects {
        let Some(Entry { state, count, turn, .. }) = entry else {
            continue;
        };
        let row = params![
            id,
            subject.as_str(),
            to_sql_int(count),
            to_sql_int(turn),
            state.to_canonical()
        ];
        transaction.execute_cached("INSERT INTO subjects VALUES(?1, ?2, ?3, ?4, ?5)", row)?;
    }
    transaction.commit()?;
    drop(file);
    rename_durably(&draft, &folder.join(ARCHIVE_FILE))
}

/// Fills `deals`, and numbers the subjects that they write. The credit file stays the alliance's: copies earn nothing.
fn index_deals<'a>(
    file: &Connection,
    all: &'a [ArchivedRecord],
) -> Result<BTreeMap<&'a Subject, (i64, Option<Entry>)>> {
    let mut subjects = BTreeMap::new();
    for ArchivedRecord { record, deal } in all.iter().filter(|one| one.deal > 0) {
        let written = record.subjects().iter().filter(|subject| !systems::is_sink(subject));
        for subject in written.clone() {
            let next = to_sql_int(subjects.len() as u64);
            subjects.entry(subject).or_insert((next, None));
        }
        let products = record.reads().iter().filter(|read| read.type_name() == "product");
        for subject in written.filter(|subject| subject.owner().is_some()).chain(products) {
            file.execute_cached(
                "INSERT OR IGNORE INTO deals VALUES(?1, ?2)",
                params![subject.as_str(), deal],
            )?;
        }
    }
    Ok(subjects)
}
