//! Brings lost private fields and documents back from backups. Each is checked against its commitment, so any copy of
//! any age will do, and nothing newer is replaced.

use super::encrypted::EncryptedBackup;
use super::fsck::is_intact_file;
use super::losses::{EntryReader, FieldGroup, Loss};
use crate::blob_store::BlobStore;
use crate::error::Result;
use crate::folder::DataFolder;
use crate::membership::INVITATION_FILE;
use crate::private::at_rest::is_intact;
use crate::private::attachments::ATTACHMENTS_SPACE;
use crate::private::fields::OPENINGS_SPACE;
use crate::private::openings::ERASED_SPACE;
use crate::private::stored_openings::StoredOpenings;
use crate::store::local_store::{Change, LocalStore};
use ledger::{Hash, Opening, Record};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Backups to take copies from, the preferred first. What cannot be read in one is looked for in the next.
pub struct BackupSources(Vec<(PathBuf, Option<EntryReader>)>);

/// A good copy of a private field.
struct FieldCopy<'a> {
    backup: &'a Path,
    entry: Vec<u8>,
    opening: Opening,
}

/// What was brought back.
#[derive(Debug, Default)]
pub struct Recovered {
    /// The records whose private fields it was.
    pub records: Vec<Record>,
    /// The number of documents.
    pub documents: usize,
}

impl BackupSources {
    /// Opens these folders. On Windows they cannot be deleted until this value is dropped.
    #[must_use]
    pub fn open(backups: &[PathBuf]) -> Self {
        let open = |path: &PathBuf| (path.clone(), EntryReader::open(path).ok());
        Self(backups.iter().map(open).collect())
    }

    fn fields(&self, lost: &FieldGroup) -> Vec<FieldCopy<'_>> {
        let find = |name: &String| {
            self.0.iter().find_map(|(backup, entries)| {
                let entry = entries.as_ref()?.get(lost.space, &lost.key).ok()??;
                let is_good = |opening: &Opening| opening.name == *name && is_intact(&lost.record, opening);
                let opening = lost.parse(&entry)?.into_iter().find(is_good)?;
                Some(FieldCopy { backup, entry, opening })
            })
        };
        lost.names.iter().filter_map(find).collect()
    }

    fn paths(&self) -> impl Iterator<Item = &Path> {
        self.0.iter().map(|(backup, _)| backup.as_path())
    }

    fn document(&self, hash: &Hash) -> Option<(&Path, Vec<u8>)> {
        (self.paths()).find_map(|backup| Some((backup, BlobStore::in_folder(backup).get(hash).ok()??)))
    }

    /// The backups that hold the first good copy of one of these losses.
    #[must_use]
    pub fn needed_for(&self, losses: &[Loss]) -> BTreeSet<PathBuf> {
        let mut needed: BTreeSet<&Path> = BTreeSet::new();
        for loss in losses {
            match loss {
                Loss::File(name) => needed.extend(self.paths().find(|backup| is_intact_file(backup, name))),
                Loss::Fields(lost) => needed.extend(self.fields(lost).iter().map(|copy| copy.backup)),
                Loss::Document(lost) => needed.extend(self.document(&lost.hash).map(|(backup, _)| backup)),
            }
        }
        // An encrypted backup is judged by its header, since the key may be locked.
        let mut wanted: Vec<&Loss> = losses.iter().collect();
        for path in self.paths() {
            if !wanted.is_empty()
                && let Ok(Some(backup)) = EncryptedBackup::open(path)
                && wanted.iter().any(|loss| !backup.lacks(loss))
            {
                needed.insert(path);
                if backup.altered_files().is_empty() {
                    wanted.retain(|loss| backup.lacks(loss));
                }
            }
        }
        needed.into_iter().map(Path::to_path_buf).collect()
    }

    /// Copies what it can into a folder whose ledger is closed.
    ///
    /// # Errors
    /// If the folder cannot be read or written.
    pub fn recover(&self, folder: &DataFolder, store: &LocalStore, losses: &[Loss]) -> Result<Recovered> {
        let entries = EntryReader::open(folder.path())?;
        let documents = BlobStore::for_folder(folder);
        let mut recovered = Recovered::default();
        let mut changes = Vec::new();
        for loss in losses {
            match loss {
                Loss::File(_) => {}
                Loss::Document(lost) => {
                    if let Some((_, content)) = self.document(&lost.hash) {
                        documents.delete(&lost.hash)?;
                        documents.put(&content)?;
                        recovered.documents += 1;
                    }
                }
                Loss::Fields(lost) => {
                    if let Some(change) = self.mended_entry(&entries, lost)? {
                        changes.push(change);
                        recovered.records.push(lost.record.clone());
                    }
                }
            }
        }
        store.apply(&changes)?;
        Ok(recovered)
    }

    fn mended_entry(&self, entries: &EntryReader, lost: &FieldGroup) -> Result<Option<Change>> {
        let mut copies = self.fields(lost);
        if lost.space == ATTACHMENTS_SPACE {
            let text = copies
                .pop()
                .map(|copy| String::from_utf8_lossy(&copy.entry).into_owned());
            return Ok(text.map(|text| Change::put_json(lost.space, &lost.key, text)));
        }
        if copies.is_empty() && !lost.names.is_empty() {
            return Ok(None);
        }
        // A changed value without a good copy stays, so that it remains an error and does not pass for absent.
        let is_still_lost =
            |name: &String| lost.names.contains(name) && copies.iter().all(|copy| copy.opening.name != *name);
        let mut openings = stored_openings(entries, lost)?;
        openings.retain(|opening| is_intact(&lost.record, opening) || is_still_lost(&opening.name));
        openings.extend(copies.into_iter().map(|copy| copy.opening));
        Ok(Some(entry_with(lost, openings)))
    }
}

/// What can still be parsed of a damaged entry.
fn stored_openings(entries: &EntryReader, lost: &FieldGroup) -> Result<Vec<Opening>> {
    let text = entries.get(lost.space, &lost.key)?;
    Ok(text.and_then(|text| lost.parse(&text)).unwrap_or_default())
}

fn entry_with(group: &FieldGroup, openings: Vec<Opening>) -> Change {
    let author = *group.record.party();
    let value = match group.space {
        OPENINGS_SPACE => json!(StoredOpenings { author, openings }),
        _ => json!(openings),
    };
    Change::put(group.space, &group.key, value)
}

/// Treats lost fields and documents as erased, so that their records can be used again. The ledger must be closed.
///
/// # Errors
/// If the folder cannot be read or written.
pub fn give_up(folder: &DataFolder, store: &LocalStore, losses: &[Loss]) -> Result<()> {
    let entries = EntryReader::open(folder.path())?;
    // In a network, a document that is absent is downloaded again.
    let is_shared = folder.path().join(INVITATION_FILE).exists();
    let erased = |key: &String| Change::put(ERASED_SPACE, key, Value::Null);
    let mut changes = Vec::new();
    let mut attachments = Vec::new();
    for loss in losses {
        match loss {
            Loss::File(_) => {}
            Loss::Document(lost) => {
                BlobStore::for_folder(folder).delete(&lost.hash)?;
                attachments.extend(lost.attachments.iter().filter(|_| !is_shared).cloned());
            }
            Loss::Fields(lost) if lost.space == ATTACHMENTS_SPACE => attachments.push(lost.key.clone()),
            Loss::Fields(lost) => {
                let mut openings = stored_openings(&entries, lost)?;
                openings.retain(|opening| is_intact(&lost.record, opening));
                changes.push(entry_with(lost, openings));
                changes.extend(
                    lost.names
                        .iter()
                        .map(|name| erased(&format!("{} {name}", lost.record.id()))),
                );
            }
        }
    }
    changes.extend(attachments.iter().map(erased));
    store.apply(&changes)?;
    store.delete_all(ATTACHMENTS_SPACE, attachments.into_iter())
}
