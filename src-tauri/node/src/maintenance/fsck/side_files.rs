//! Checks the files stored next to the ledger: vote log, local store, documents, mailbox and keys.

use super::{Checker, FsckFault, describe_fault};
use crate::blob_store::BlobStore;
use crate::error::{NodeError, Result};
use crate::folder_move::ARCHIVE_FILE;
use crate::keystore::Keystore;
use crate::maintenance::losses::{DocumentUse, Loss};
use crate::membership::Invitation;
use crate::store::compression::Decompressed;
use crate::store::local_store::LOCAL_STORE_FILE;
use crate::store::mailbox::MAILBOX_FILE;
use crate::store::{LEDGER_FILE, Sql, VOTES_FILE, VoteStore, open_reader};
use rusqlite::config::DbConfig;
use rusqlite::{Connection, OpenFlags};
use std::path::Path;

const KEYSTORE_FILE: &str = "keys.sealed";
/// Advice for a lost vote log in solo mode: see `Node::confirm_votes_lost`.
const CONFIRM_ADVICE: &str = "open Sealroad and give your word that this ledger signed nothing later elsewhere; until then nothing new is confirmed";
/// Advice for a lost vote log when there are other validators.
const REJOIN_ADVICE: &str =
    "start Sealroad: it follows the others, and votes again when nothing it may have signed can contradict it";
const BACKUP_ADVICE: &str = "copy it from the newest backup";
const MENDING_ADVICE: &str = "a repair keeps what is readable, and looks for the rest in the backups";
const RECOVERY_ADVICE: &str = "a repair looks for it in the backups";

impl Checker {
    /// The vote log must exist and agree with the ledger. A ledger behind its votes is a restored backup, which the
    /// node reports itself.
    pub(super) fn check_votes(&mut self, folder: &Path) -> Result<()> {
        if !VoteStore::exists(folder) {
            self.report_fault(
                VOTES_FILE,
                None,
                None,
                format!("it is missing: {}", lost_votes_advice(folder)),
            );
            return Ok(());
        }
        if let Err(error) = self.compare_votes(folder) {
            let description = describe_fault(folder, error)?;
            self.report_fault(
                VOTES_FILE,
                None,
                None,
                format!("{description}: put it aside, then {}", lost_votes_advice(folder)),
            );
        }
        Ok(())
    }

    fn compare_votes(&mut self, folder: &Path) -> Result<()> {
        let votes = VoteStore::open_read_only(folder, &self.genesis.network())?;
        let pages = votes.integrity_check()?;
        if pages != "ok" {
            return Err(NodeError::damaged(VOTES_FILE, pages));
        }
        // A difference would then be no fault of the votes.
        if self.faults.iter().any(|fault| fault.file == LEDGER_FILE) {
            return Ok(());
        }
        let newest = self.store.newest_block(false)?.map_or(0, |block| block.height);
        let certified = self.store.newest_block(true)?.map_or(0, |block| block.height);
        // A node in BFT mode logs its votes differently, even while it is the only validator.
        let alone = matches!(Invitation::load(folder), Ok(None));
        for height in votes.required_heights(newest)? {
            // With several validators, the block's certificate carries the votes.
            let set = self.store.validators_at(height)?;
            let set = set.as_ref().unwrap_or_else(|| self.genesis.validators());
            if set.validators().len() > 1 {
                continue;
            }
            let block = self.store.read_block_row(height)?;
            let description = match (votes.vote_at(height)?, block) {
                (Some(vote), Some(block)) if vote.block != block.id => {
                    "another block was signed at this height".to_owned()
                }
                // The newest block has no vote between being stored and being voted for. Old votes may be pruned
                // during the check.
                (None, Some(_))
                    if alone && height <= certified && votes.required_heights(newest)?.contains(&height) =>
                {
                    format!("the vote at this height is missing: put the file aside, then {CONFIRM_ADVICE}")
                }
                _ => continue,
            };
            self.report_fault(VOTES_FILE, Some(height), None, description);
        }
        Ok(())
    }

    /// Checks the local store, which holds drafts, column mappings and the openings of private fields.
    pub(super) fn check_local_store(&mut self, folder: &Path) -> Result<()> {
        let file = folder.join(LOCAL_STORE_FILE);
        if file.exists()
            && let Err(error) = verify_local_store(folder, &self.fields.losses)
            && !(has_no_schema(&file) && self.is_new())
        {
            let description = describe_fault(folder, error)?;
            self.report_fault(LOCAL_STORE_FILE, None, None, format!("{description}: {MENDING_ADVICE}"));
            self.fields.losses.insert(0, Loss::File(LOCAL_STORE_FILE.to_owned()));
        }
        Ok(())
    }

    /// Whether nothing was ever recorded or signed here, in which case the local store has nothing to lose.
    fn is_new(&self) -> bool {
        let sql = "SELECT NOT EXISTS(SELECT 1 FROM bodies) AND NOT EXISTS(SELECT 1 FROM pending)";
        let is_new = self.store.connection.query_value(sql, []);
        is_new.unwrap_or(false)
    }

    /// Checks the pages of a validator's mailbox. It is in no backup, because its senders fill an empty one again.
    pub(super) fn check_mailbox(&mut self, folder: &Path) -> Result<()> {
        let file = folder.join(MAILBOX_FILE);
        if file.exists()
            && !has_no_schema(&file)
            && let Err(error) = open_intact(&file, MAILBOX_FILE)
        {
            let description = describe_fault(folder, error)?;
            let advice = "a repair empties it, and the members send its mail again";
            self.report_fault(MAILBOX_FILE, None, None, format!("{description}: {advice}"));
        }
        Ok(())
    }

    /// Checks the archive's pages, and each record against its id and its private values.
    fn verify_archive(&mut self, folder: &Path) -> Result<()> {
        const PAGE: u32 = 1_000;
        let Some(archive) = self.store.with_archive(|| self.store.shown_archive()) else {
            return Ok(());
        };
        for from in (0..).step_by(PAGE as usize) {
            let page = archive.records(from, PAGE)?;
            if page.is_empty() {
                break;
            }
            for archived in page {
                // The others were checked with the ledger.
                if !self.store.has_record(&archived.record.id())? {
                    self.fields.check(&archived.record, true);
                }
            }
        }
        open_intact(&folder.join(ARCHIVE_FILE), ARCHIVE_FILE).map(drop)
    }

    pub(super) fn check_archive(&mut self, folder: &Path) -> Result<()> {
        if let Err(error) = self.verify_archive(folder) {
            let description = describe_fault(folder, error)?;
            self.report_fault(
                ARCHIVE_FILE,
                None,
                None,
                format!("{description}: after a repair Sealroad writes it again"),
            );
        }
        Ok(())
    }

    pub(super) fn check_documents(&mut self, folder: &Path) {
        let documents = BlobStore::in_folder(folder);
        let mut lost = match documents.list() {
            Ok(stored) => stored,
            Err(error) => return self.report_fault("documents", None, None, error.to_string()),
        };
        lost.retain(|hash| documents.get(hash).is_err());
        if self.fields.expects_all {
            lost.extend(
                self.fields
                    .documents
                    .keys()
                    .filter(|hash| documents.size(hash).is_none()),
            );
        }
        for hash in lost {
            let document = self.fields.documents.remove(&hash);
            (self.fields.losses).push(Loss::Document(document.unwrap_or_else(|| DocumentUse::unnamed(hash))));
        }
    }

    pub(super) fn report_losses(&mut self) {
        let losses = std::mem::take(&mut self.fields.losses);
        // Intact values would not match a damaged record.
        if self.faults.iter().any(|fault| fault.file == LEDGER_FILE) {
            return;
        }
        for loss in &losses {
            let (file, record, what) = match loss {
                Loss::File(_) => continue,
                Loss::Fields(lost) => (LOCAL_STORE_FILE, Some(lost.record.id()), "a private value".to_owned()),
                Loss::Document(lost) => ("documents", None, format!("document {}", lost.hash)),
            };
            let description = format!(
                "{}: {what} is missing or not what was signed: {RECOVERY_ADVICE}",
                loss.name()
            );
            self.report_fault(file, None, record, description);
        }
        self.fields.losses = losses;
    }
}

/// Whether a file beside the ledger is there and, as far as it can be checked alone, in order.
pub fn is_intact_file(folder: &Path, name: &str) -> bool {
    match name {
        LOCAL_STORE_FILE => verify_local_store(folder, &[]).is_ok(),
        KEYSTORE_FILE => Keystore::verify_file(folder, None).is_ok(),
        _ => folder.join(name).exists(),
    }
}

fn lost_votes_advice(folder: &Path) -> &'static str {
    match Invitation::load(folder) {
        Ok(Some(_)) => REJOIN_ADVICE,
        _ => CONFIRM_ADVICE,
    }
}

/// Whether a crash left the database without tables; false if it cannot be read.
pub(super) fn has_no_schema(path: &Path) -> bool {
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let has_none = crate::cipher::open_with_flags(path, flags).and_then(|file| {
        file.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
        Ok(file.query_row("SELECT NOT EXISTS(SELECT 1 FROM sqlite_schema)", [], |row| row.get(0))?)
    });
    has_none.unwrap_or(false)
}

/// Opens a database of form 1 and checks its pages.
fn open_intact(path: &Path, file: &'static str) -> Result<Connection> {
    let connection = open_reader(path, file, 1)?;
    let pages: String = connection.query_row("PRAGMA integrity_check(1)", [], |row| row.get(0))?;
    if pages == "ok" {
        Ok(connection)
    } else {
        Err(NodeError::damaged(file, pages))
    }
}

/// Checks the local store's integrity and that every value is JSON, apart from those known to be lost.
fn verify_local_store(folder: &Path, losses: &[Loss]) -> Result<()> {
    let connection = open_intact(&folder.join(LOCAL_STORE_FILE), LOCAL_STORE_FILE)?;
    let mut statement = connection.prepare("SELECT space, key, CAST(value AS BLOB) FROM desk")?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let space: String = row.get(0)?;
        let key: String = row.get(1)?;
        let Decompressed(value) = row.get(2)?;
        let is_json =
            str::from_utf8(&value).is_ok_and(|text| serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok());
        let is_this = |loss: &Loss| matches!(loss, Loss::Fields(lost) if lost.space == space && lost.key == key);
        if !is_json && !losses.iter().any(is_this) {
            return Err(NodeError::damaged(
                LOCAL_STORE_FILE,
                format!("{space} {key} is no JSON"),
            ));
        }
    }
    Ok(())
}

/// Checks a folder's key file and that its local store exists. Without the passphrase only the key file's form can be
/// checked, as the ciphertext has no other checksum.
#[must_use]
pub fn fsck_keys(folder: &Path, passphrase: Option<&str>) -> Vec<FsckFault> {
    let fault = |file, description| FsckFault {
        file,
        height: None,
        record: None,
        place: None,
        description,
    };
    let mut faults = Vec::new();
    let description = match Keystore::verify_file(folder, passphrase) {
        Ok(()) => None,
        Err(NodeError::NoKeys(_)) => Some("it is missing".to_owned()),
        Err(NodeError::WrongPassphrase) => Some("it is damaged, or the passphrase at hand is not its own".to_owned()),
        Err(NodeError::Damaged { what: description, .. }) => Some(description),
        Err(other) => Some(other.to_string()),
    };
    if let Some(description) = description {
        let advice = "a repair takes it from the newest backup; without it nothing can be signed";
        faults.push(fault(KEYSTORE_FILE, format!("{description}: {advice}")));
    }
    if !folder.join(LOCAL_STORE_FILE).exists() {
        faults.push(fault(LOCAL_STORE_FILE, format!("it is missing: {BACKUP_ADVICE}")));
    }
    faults
}
