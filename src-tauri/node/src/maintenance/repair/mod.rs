//! Recovers a ledger: recreates a missing one and repairs a damaged one.
//!
//! A ledger is derived from its blocks, so a repair rebuilds the whole file next to the damaged one. Each block is
//! taken from the damaged file if its certificate, records and resulting state are valid, and from peers or backups
//! otherwise; all are validated by the same code as in a running network ([`Chain`]). All derived data (index, history,
//! states, record positions) is regenerated on the way. The new file replaces the damaged one by a rename, after passing
//! a full check. Until then the folder is unchanged, and the damaged file is quarantined until a check of the whole
//! folder is clean.

mod backups;
pub mod future_blocks;
pub mod local_store;
mod pages;
mod rebuild;
mod salvage;
mod sources;
mod swap;

pub use backups::RepairBackups;

use crate::chain::Chain;
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, remove_database, remove_logs};
use crate::folder_move::ARCHIVE_FILE;
use crate::keystore::{KEYSTORE_FILE, Keystore};
use crate::light::evidence_cache::EvidenceCache;
use crate::light::{HighWaterMark, LightClient, RestoredChain};
use crate::maintenance::fsck::{FsckFault, FsckReport};
use crate::membership::Invitation;
use crate::runtime::Driver;
use crate::store::mailbox::MAILBOX_FILE;
use crate::store::{LEDGER_FILE, Store, VOTES_FILE, VoteStore};
use ledger::{Genesis, Hash, Party, PublicKey, Record, SecretKey};
use rebuild::rebuild_ledger;
use salvage::Salvage;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tracing::{info, warn};

/// A damaged block that was replaced by a peer's copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RepairedBlock {
    /// The block's height.
    pub height: u64,
    /// Node key of the peer.
    pub from: PublicKey,
    /// Its records that were missing or altered here.
    pub records: Vec<Hash>,
}

/// Why a ledger could not be repaired; nothing was changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairFailure {
    /// The block is damaged, no other node has this ledger, and no backup had it.
    NoOtherCopy(u64),
    /// The block is damaged or missing, and no reachable validator supplied it.
    BlockUnavailable(u64),
    /// The block was made under rules that this version does not know.
    UnknownRules(u64),
    /// The genesis document is unreadable, and there is no stored invitation that contains it.
    NoGenesis,
}

impl RepairFailure {
    /// The stable code, used as the translation key.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::NoOtherCopy(_) => "repair.nobody-else",
            Self::BlockUnavailable(_) => "repair.nobody-gave",
            Self::UnknownRules(_) => "repair.other-rules",
            Self::NoGenesis => "repair.no-genesis",
        }
    }

    /// The affected block's height.
    #[must_use]
    pub const fn height(self) -> Option<u64> {
        match self {
            Self::NoOtherCopy(height) | Self::BlockUnavailable(height) | Self::UnknownRules(height) => Some(height),
            Self::NoGenesis => None,
        }
    }
}

/// The result of a repair.
#[derive(Clone, Debug)]
pub struct RepairReport {
    /// The faults before the repair.
    pub before: Vec<FsckFault>,
    /// The check after the repair; the same as before if it failed.
    pub after: FsckReport,
    /// Why the repair failed, if it did.
    pub failure: Option<RepairFailure>,
    /// Whether the ledger was rebuilt.
    pub rebuilt: bool,
    /// Whether a light node was reset; it refetches its subjects at the next start.
    pub light_reset: bool,
    /// The first 100 damaged blocks that were replaced from peers; blocks that were missing entirely are only counted.
    pub repaired_blocks: Vec<RepairedBlock>,
    /// The number of blocks fetched from each peer, by node key.
    pub blocks_by_peer: BTreeMap<PublicKey, u64>,
    /// The number of blocks taken from each backup.
    pub blocks_by_backup: BTreeMap<PathBuf, u64>,
    /// Whether the newest block that was readable before is unchanged; `None` if none was readable.
    pub head_unchanged: Option<bool>,
    /// The number of unreadable outbox records; they were signed here and no other node has them.
    pub lost_records: u64,
    /// Whether the vote log was lost or damaged; the validator then follows, and votes again two heights above what the
    /// others certified.
    pub votes_reset: bool,
    /// The folder of the damaged files, if they were retained.
    pub quarantine: Option<PathBuf>,
}

/// Recreates a missing `ledger.db` from the genesis in the folder's invitation; it then syncs from peers like a new
/// node. The vote log is not touched; if it is missing too, the validator votes only once it cannot contradict an
/// earlier signature. Returns false if there is a ledger, or no invitation.
///
/// # Errors
/// If the invitation cannot be read or the ledger cannot be written.
pub fn recreate_missing_ledger(folder: &DataFolder) -> Result<bool> {
    let Some(invitation) = Invitation::load(folder.path())?.filter(|_| !folder.has_ledger()) else {
        return Ok(false);
    };
    // The old file's WAL would be applied to the new file.
    remove_logs(folder.path(), LEDGER_FILE)?;
    warn!("the ledger is missing; refetching it from peers");
    Driver::recreate(folder.path(), &invitation.genesis, true)?;
    Ok(true)
}

/// Corrects single damaged bytes in the key file and, if the storage key is unlocked, in the pages of the databases. These
/// must all be closed. Returns what it has found.
///
/// # Errors
/// If a file cannot be read or written.
pub fn correct_damaged_bytes(folder: &Path) -> Result<Vec<FsckFault>> {
    let mut found = pages::correct_folder(folder)?;
    if Keystore::correct_file(folder)? {
        found.push(FsckFault::in_file(KEYSTORE_FILE, "one byte: corrected".to_owned()));
    }
    Ok(found)
}

/// Repairs the ledger of a folder that is not open. `progress` is called with each block's height and the total. A
/// damaged light ledger is reset and refetched at the next start; `light` gives the ledger's kind in case that is
/// unreadable.
///
/// # Errors
/// If there is no trace of a ledger, the disk is full, or a file cannot be written. Nothing is changed then.
pub fn repair(folder: &DataFolder, light: bool, progress: &mut dyn FnMut(u64, u64)) -> Result<RepairReport> {
    repair_from(folder, light, None, &RepairBackups::default(), progress)
}

/// Like [`repair`], with backups, and asking peers with the folder's node key. From rule set 2 on only a validator's key
/// gets any blocks; without it the ledger keeps those below the damage, and fetches the rest when it next runs.
///
/// # Errors
/// As [`repair`].
pub fn repair_from(
    folder: &DataFolder,
    light: bool,
    key: Option<SecretKey>,
    backups: &RepairBackups,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<RepairReport> {
    let path = folder.path();
    let invitation = Invitation::load(path)?;
    let before = match crate::fsck(path) {
        Err(NodeError::NoLedger(_)) if invitation.is_some() => FsckReport::ledger_missing(),
        other => other?,
    };
    let mut report = RepairReport {
        before: before.faults.clone(),
        after: before,
        failure: None,
        rebuilt: false,
        light_reset: false,
        repaired_blocks: Vec::new(),
        blocks_by_peer: BTreeMap::new(),
        blocks_by_backup: BTreeMap::new(),
        head_unchanged: None,
        lost_records: 0,
        votes_reset: false,
        quarantine: None,
    };
    // Local data is brought back from backups, by `recovery`.
    if report
        .before
        .iter()
        .all(|fault| ["desk.db", "documents"].contains(&fault.file))
    {
        return Ok(report);
    }
    warn!(faults = report.before.len(), "repairing the ledger");
    let quarantine = swap::Quarantine::in_folder(path);
    if report.before.iter().any(|fault| fault.file == LEDGER_FILE) {
        let old = Salvage::open(path);
        match invitation.as_ref().filter(|_| old.is_light().unwrap_or(light)) {
            Some(invitation) => {
                report.lost_records = reset_light_ledger(path, invitation, old, &[], &quarantine)?;
                (report.rebuilt, report.light_reset) = (true, true);
            }
            None => rebuild_ledger(
                path,
                (invitation.as_ref(), key, backups),
                old,
                &quarantine,
                &mut report,
                progress,
            )?,
        }
        if let Some(failure) = report.failure {
            warn!(code = failure.code(), height = failure.height(), "repair failed");
            return Ok(report);
        }
    }
    // The views are rebuilt at the next start.
    remove_database(path, "views.db")?;
    set_aside_replaceable(path, &report.before, &quarantine)?;
    if let Some(invitation) = invitation.as_ref().filter(|_| !report.light_reset) {
        report.votes_reset = reset_damaged_votes(path, &invitation.genesis, &quarantine)?;
    }
    report.after = crate::fsck(path)?;
    let proven =
        report.after.faults.iter().all(|fault| fault.file != LEDGER_FILE) && report.head_unchanged != Some(false);
    report.quarantine = quarantine.finish(proven)?;
    info!(
        rebuilt = report.rebuilt,
        votes_reset = report.votes_reset,
        lost_records = report.lost_records,
        faults = report.after.faults.len(),
        "repair finished"
    );
    Ok(report)
}

/// The members fill an empty mailbox again, and the archive is written anew from the former ledger.
fn set_aside_replaceable(folder: &Path, faults: &[FsckFault], quarantine: &swap::Quarantine) -> Result<()> {
    for name in [MAILBOX_FILE, ARCHIVE_FILE] {
        if faults.iter().any(|fault| fault.file == name) {
            quarantine.preserve(folder, name)?;
            remove_database(folder, name)?;
        }
    }
    Ok(())
}

/// Resets a light node after a fork to the folder's current invitation, which the user obtained from the network's
/// operators. Followed subjects are refetched, as some may be on the other branch. Unexpired records signed by `party`
/// return to the outbox until they are found on the right branch. Returns the folder of the old ledger, which holds the
/// proof of the fork. The folder must not be open.
///
/// # Errors
/// If there is no invitation or a file cannot be written; the old ledger is then still in place.
pub fn reset_after_fork(folder: &DataFolder, party: Option<&Party>) -> Result<Option<PathBuf>> {
    let path = folder.path();
    let invitation = Invitation::load(path)?.ok_or_else(|| NodeError::NoLedger(path.to_path_buf()))?;
    let quarantine = swap::Quarantine::in_folder(path);
    warn!("resetting the light node after a fork");
    // The old ledger records the fork until it is replaced, so after a crash all of this is repeated.
    forget_branch(path)?;
    let old = Salvage::open(path);
    let since = invitation.trusted_state()?.time();
    let resubmit = party.map_or_else(Vec::new, |party| old.records_signed_by(party, since));
    reset_light_ledger(path, &invitation, old, &resubmit, &quarantine)?;
    quarantine.finish(false)
}

/// Resets a light node to the chain of its restored sole validator, with `lost` at the head of the outbox. The old
/// ledger is quarantined. The folder must not be open.
///
/// # Errors
/// If a file cannot be written. The old ledger is then still in place, and the difference is found again.
pub fn follow_restored_chain(folder: &DataFolder, chain: &RestoredChain, lost: &[Record]) -> Result<()> {
    let path = folder.path();
    let mut invitation = Invitation::load(path)?.ok_or_else(|| NodeError::NoLedger(path.to_path_buf()))?;
    warn!(
        records = lost.len(),
        "the only validator has lost blocks; handing their records in again"
    );
    invitation.checkpoint = Some(chain.checkpoint.clone());
    invitation.save(path)?;
    forget_branch(path)?;
    reset_light_ledger(
        path,
        &invitation,
        Salvage::open(path),
        lost,
        &swap::Quarantine::in_folder(path),
    )
    .map(drop)
}

/// Deletes what was derived from blocks that no longer count.
fn forget_branch(path: &Path) -> Result<()> {
    HighWaterMark::clear(path)?;
    EvidenceCache::for_folder(path).clear()?;
    remove_database(path, "views.db")
}

/// Recreates a light node's ledger, retaining its followed subjects and its outbox, with `resubmit` placed first.
/// Returns the number of unreadable outbox records.
fn reset_light_ledger(
    path: &Path,
    invitation: &Invitation,
    old: Salvage,
    resubmit: &[Record],
    quarantine: &swap::Quarantine,
) -> Result<u64> {
    let draft = swap::StagedLedger::create(path)?;
    LightClient::create(draft.path(), &invitation.trusted_state()?)?;
    let store = Store::open(draft.path())?;
    let (outbox, lost) = old.outbox(&invitation.genesis.network());
    store.begin()?;
    for record in resubmit.iter().chain(&outbox) {
        store.save_pending(record)?;
    }
    for one in old.rejected_records() {
        store.save_rejected(&one.record, &one.violation, one.at)?;
    }
    for subject in old.followed_subjects() {
        store.follow(&subject)?;
    }
    store.commit()?;
    drop(old);
    checkpoint_and_close(store)?;
    draft.verify()?;
    draft.replace(path, quarantine)?;
    Ok(lost)
}

/// Creates an empty ledger. It is worthless until complete, so writes need not be synced.
fn create_empty_chain(draft: &Path, genesis: &Genesis) -> Result<Chain> {
    Driver::recreate(draft, genesis, false)?;
    let chain = Chain::open(draft, None)?;
    chain.store.connection.pragma_update(None, "synchronous", "OFF")?;
    Ok(chain)
}

/// On a networked ledger, quarantines an unreadable vote log and creates one that prevents signing until it is safe.
fn reset_damaged_votes(path: &Path, genesis: &Genesis, quarantine: &swap::Quarantine) -> Result<bool> {
    let network = genesis.network();
    let readable = VoteStore::open_read_only(path, &network).and_then(|votes| votes.integrity_check());
    match readable {
        Ok(pages) if pages == "ok" => return Ok(false),
        Err(error @ (NodeError::DiskFull | NodeError::TooNew { .. })) => return Err(error),
        _ => {}
    }
    quarantine.preserve(path, VOTES_FILE)?;
    remove_database(path, VOTES_FILE)?;
    drop(VoteStore::create(path, &network, VoteStore::FLOOR_UNKNOWN)?);
    Ok(true)
}

/// Checkpoints the WAL and closes the ledger, leaving a single synced file.
fn checkpoint_and_close(store: Store) -> Result<()> {
    store.connection.pragma_update(None, "synchronous", "FULL")?;
    store
        .connection
        .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?;
    Ok(())
}
