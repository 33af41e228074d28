//! The node's error type and halt reasons, grouped by what the caller can do about them.

use crate::calendar::day_of;
use crate::membership::BadInvitation;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The result of a node operation.
pub type Result<T, E = NodeError> = std::result::Result<T, E>;

/// An error from a node operation.
#[derive(Debug, thiserror::Error)]
pub enum NodeError {
    /// Another Sealroad process uses this folder; close it or send the request to it.
    #[error("the folder {folder} is in use by process {pid}")]
    InUse {
        folder: PathBuf,
        /// The process that holds the lock, 0 if unknown.
        pid: u32,
    },
    /// There is no ledger in the folder.
    #[error("no ledger in {0}")]
    NoLedger(PathBuf),
    /// There is a ledger already; nothing was changed.
    #[error("a ledger exists already in {0}")]
    LedgerExists(PathBuf),
    /// The disk is full: nothing was lost, but nothing new can be stored until space is freed.
    #[error("the disk is full")]
    DiskFull,
    /// The tables lack the newest records, because indexing fails; it resumes by itself.
    #[error("the views are not current")]
    NotIndexed,
    /// A file cannot be read or written.
    #[error("{what}: {source}")]
    Io {
        /// The attempted operation.
        what: String,
        /// The underlying error.
        source: std::io::Error,
    },
    /// A database error other than a full disk.
    #[error("database: {0}")]
    Database(rusqlite::Error),
    /// Stored data is corrupt: run fsck and restore a backup.
    #[error("{file} is damaged: {what}")]
    Damaged {
        /// The damaged file.
        file: &'static str,
        /// A description of the damage.
        what: String,
    },
    /// The folder was written by a newer Sealroad; update this one.
    #[error("form {found} of {file} is newer than {known}")]
    TooNew {
        /// The file with the newer schema.
        file: &'static str,
        /// The file's schema version.
        found: i64,
        /// The newest schema version that this program supports.
        known: i64,
    },
    /// A newer version has migrated the folder; use that version, or roll back.
    #[error("{folder} was last opened by the newer version {version}")]
    FolderTooNew {
        /// The data folder.
        folder: PathBuf,
        /// That version.
        version: String,
    },
    /// The backup before an update failed, so the data was neither opened nor changed.
    #[error("no backup of {mib} MiB in {folder}: {cause}")]
    NoUpdateBackup {
        /// The folder of backups.
        folder: PathBuf,
        /// The space that the backup needs.
        mib: u64,
        /// Why it failed.
        cause: Box<NodeError>,
    },
    /// There is no backup from before an update at this place.
    #[error("nothing to roll back to in {0}")]
    NoSnapshot(PathBuf),
    /// A file of such a backup is missing or differs from what was saved.
    #[error("{0} is not what was saved")]
    SnapshotAltered(PathBuf),
    /// A rollback of this folder was interrupted; running it again finishes it.
    #[error("the rollback of {0} is unfinished")]
    RollbackUnfinished(PathBuf),
    /// The backup lacks signed records that no other computer can supply; nothing was changed.
    #[error("the rollback would drop signed records")]
    RollbackLosesRecords {
        /// How many, if the ledger tells.
        records: Option<u64>,
        /// Whether other firms follow the ledger, so that the records cannot be given up.
        is_shared: bool,
    },
    /// A value is encrypted, and the passphrase has not been given.
    #[error("locked")]
    Locked,
    #[error("wrong passphrase")]
    WrongPassphrase,
    /// A passphrase needs at least eight characters.
    #[error("passphrase too short")]
    PassphraseTooShort,
    /// There are no keys in the folder.
    #[error("no keys in {0}")]
    NoKeys(PathBuf),
    /// There are keys already; they were not overwritten.
    #[error("keys exist already in {0}")]
    KeysExist(PathBuf),
    /// The operating system's keychain is unavailable; use a passphrase.
    #[error("no keychain: {0}")]
    NoKeychain(String),
    /// The node confirms nothing new.
    #[error("halted: {0:?}")]
    Halted(Halt),
    /// The clock has jumped; nothing is signed until it is corrected or confirmed.
    #[error("the clock shows {now}, and the newest record is of {last}")]
    ClockJump {
        /// What the clock shows.
        now: ledger::Time,
        /// The time of the newest record.
        last: ledger::Time,
    },
    /// The invitation is unusable.
    #[error("invitation: {0}")]
    BadInvitation(#[from] BadInvitation),
    /// The queue is full; retry shortly or submit to another node.
    #[error("too much waits here already")]
    Busy,
    /// The driver has stopped (another error was reported when it did).
    #[error("the node has stopped")]
    Stopped,
    /// No full node responds.
    #[error("no validator answers")]
    Unreachable,
    /// The validators attest nothing about this subject to this requester, or it does not exist.
    #[error("the validators refuse to attest it")]
    AttestationRefused,
    /// Too few validators signed the same statement.
    #[error("too few validators attested it")]
    NotAttested,
    /// A solo ledger attests with its vote key, which is locked or missing.
    #[error("no vote key to attest with")]
    NoAttestingKey,
    /// The statement would exceed a limit.
    #[error("too large for one statement")]
    StatementTooLarge,
    /// The operating system's random number generator failed.
    #[error("the operating system has no randomness")]
    Randomness,
    /// The requested item is unknown.
    #[error("unknown: {0}")]
    Unknown(String),
    /// The subject does not exist, or its evidence holds a subject that the requester may not read.
    #[error("withheld: {0}")]
    Withheld(String),
}

/// Why a node that could confirm records does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// It has no vote key here (locked, or never a validator).
    NoVoteKey,
    /// votes.db remembers blocks that this ledger does not hold: a backup was restored under it.
    RestoredBackup,
    /// votes.db is missing: the operator must confirm that no later blocks were signed elsewhere.
    VotesMissing,
    DiskFull,
    /// Storage failed or is damaged.
    Damaged,
    /// The validators certified two blocks at one height; a light node follows neither.
    Fork,
    /// A light node's trusted header is older than the trusting period; the user must supply a new checkpoint.
    TrustExpired,
    /// This machine's clock is behind, so certified headers appear to a light node to be from the future.
    ClockBehind,
    /// The network has moved to a rule set that this program lacks.
    UpdateRequired,
}

impl Halt {
    /// The stable code, used as the translation key.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::NoVoteKey => "halt.no-vote-key",
            Self::RestoredBackup => "halt.restored-backup",
            Self::VotesMissing => "halt.votes-missing",
            Self::DiskFull => "halt.disk-full",
            Self::Damaged => "halt.damaged",
            Self::Fork => "halt.fork",
            Self::TrustExpired => "halt.trust-expired",
            Self::ClockBehind => "halt.clock-behind",
            Self::UpdateRequired => "halt.update-required",
        }
    }
}

impl NodeError {
    pub(crate) fn io(what: impl Into<String>) -> impl FnOnce(std::io::Error) -> Self {
        let what = what.into();
        move |source| match source.kind() {
            std::io::ErrorKind::StorageFull | std::io::ErrorKind::QuotaExceeded => Self::DiskFull,
            _ => Self::Io { what, source },
        }
    }

    /// Like [`Self::io`], for an action on a file or folder.
    pub(crate) fn io_at(action: &str, path: &Path) -> impl FnOnce(std::io::Error) -> Self + use<> {
        Self::io(format!("{action} {}", path.display()))
    }

    pub(crate) fn damaged(file: &'static str, what: impl std::fmt::Display) -> Self {
        Self::Damaged {
            file,
            what: what.to_string(),
        }
    }

    /// The stable code, used as the translation key.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::InUse { .. } => "node.in-use",
            Self::NoLedger(_) => "node.no-ledger",
            Self::LedgerExists(_) => "node.ledger-exists",
            Self::DiskFull => "node.disk-full",
            Self::NotIndexed => "node.not-indexed",
            Self::Io { .. } => "node.io",
            Self::Database(_) => "node.database",
            Self::Damaged { .. } => "node.damaged",
            Self::TooNew { .. } => "node.too-new",
            Self::FolderTooNew { .. } => "node.folder-too-new",
            Self::NoUpdateBackup { cause, .. } => match &**cause {
                Self::DiskFull => "node.no-space-for-update",
                _ => "node.no-update-backup",
            },
            Self::NoSnapshot(_) => "node.no-snapshot",
            Self::SnapshotAltered(_) => "node.snapshot-altered",
            Self::RollbackUnfinished(_) => "node.rollback-unfinished",
            Self::RollbackLosesRecords { is_shared: false, .. } => "node.rollback-loses-records",
            Self::RollbackLosesRecords { is_shared: true, .. } => "node.rollback-forks-network",
            Self::Locked => "locked",
            Self::WrongPassphrase => "node.wrong-passphrase",
            Self::PassphraseTooShort => "node.passphrase-too-short",
            Self::NoKeys(_) => "node.no-keys",
            Self::KeysExist(_) => "node.keys-exist",
            Self::NoKeychain(_) => "node.no-keychain",
            Self::Halted(_) => "node.halted",
            Self::BadInvitation(bad) => bad.code(),
            Self::ClockJump { .. } => "node.clock-jump",
            Self::Busy => "node.busy",
            Self::Stopped => "node.stopped",
            Self::Unreachable => "node.unreachable",
            Self::AttestationRefused => "node.attestation-refused",
            Self::NotAttested => "node.not-attested",
            Self::NoAttestingKey => "node.no-attesting-key",
            Self::StatementTooLarge => "node.statement-too-large",
            Self::Randomness => "node.randomness",
            Self::Unknown(_) => "node.unknown",
            Self::Withheld(_) => "node.withheld",
        }
    }

    /// The values to interpolate into the translated message.
    #[must_use]
    pub fn values(&self) -> BTreeMap<String, String> {
        let pairs: Vec<(&str, String)> = match self {
            Self::InUse { folder, pid } => vec![("folder", folder.display().to_string()), ("pid", pid.to_string())],
            Self::NoLedger(folder) | Self::LedgerExists(folder) | Self::NoKeys(folder) | Self::KeysExist(folder) => {
                vec![("folder", folder.display().to_string())]
            }
            Self::Io { what, source } => vec![("what", what.clone()), ("reason", source.to_string())],
            Self::Database(error) => vec![("reason", error.to_string())],
            Self::Damaged { file, what } => vec![("file", (*file).to_owned()), ("reason", what.clone())],
            Self::TooNew { file, found, known } => {
                vec![
                    ("file", (*file).to_owned()),
                    ("value", found.to_string()),
                    ("expected", known.to_string()),
                ]
            }
            Self::FolderTooNew { folder, version } => {
                vec![("folder", folder.display().to_string()), ("version", version.clone())]
            }
            Self::NoUpdateBackup { folder, mib, cause } => vec![
                ("folder", folder.display().to_string()),
                ("mib", mib.to_string()),
                ("reason", cause.to_string()),
            ],
            Self::NoSnapshot(path) | Self::SnapshotAltered(path) | Self::RollbackUnfinished(path) => {
                vec![("path", path.display().to_string())]
            }
            Self::RollbackLosesRecords { records, .. } => {
                vec![(
                    "records",
                    records.map_or_else(|| "?".to_owned(), |count| count.to_string()),
                )]
            }
            Self::NoKeychain(reason) => vec![("reason", reason.clone())],
            Self::BadInvitation(bad) => bad.values(),
            Self::ClockJump { now, last } => {
                vec![("now", day_of(*now).to_string()), ("last", day_of(*last).to_string())]
            }
            Self::Halted(halt) => vec![("halt", halt.code().to_owned())],
            Self::Unknown(what) | Self::Withheld(what) => vec![("value", what.clone())],
            Self::DiskFull
            | Self::NotIndexed
            | Self::Locked
            | Self::WrongPassphrase
            | Self::PassphraseTooShort
            | Self::Busy
            | Self::Stopped
            | Self::AttestationRefused
            | Self::NotAttested
            | Self::NoAttestingKey
            | Self::StatementTooLarge
            | Self::Unreachable
            | Self::Randomness => {
                vec![]
            }
        };
        pairs
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value))
            .collect()
    }

    /// Whether retrying unchanged may succeed.
    #[must_use]
    pub const fn is_retryable(&self) -> bool {
        matches!(
            self,
            Self::InUse { .. }
                | Self::NotAttested
                | Self::DiskFull
                | Self::NotIndexed
                | Self::Io { .. }
                | Self::Busy
                | Self::Unreachable
        )
    }
}

impl From<rusqlite::Error> for NodeError {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error().map(|cause| cause.extended_code) {
            // On a drive without a free block, the index of a write-ahead log is the first file that cannot grow.
            Some(rusqlite::ffi::SQLITE_FULL | rusqlite::ffi::SQLITE_IOERR_SHMSIZE) => Self::DiskFull,
            _ => Self::Database(error),
        }
    }
}

impl From<transport::SetupError> for NodeError {
    fn from(error: transport::SetupError) -> Self {
        Self::io(error.what)(error.source)
    }
}

/// Logs the failure of work that is retried or can be done without; `task` completes "failed to …".
pub(crate) fn warn_on_error<T>(task: &str, result: Result<T, impl std::fmt::Display>) {
    if let Err(error) = result {
        tracing::warn!(%error, "failed to {task}");
    }
}
