//! A Sealroad node: the ledger on disk, its validator, its keys and its clock.
//!
//! Only this crate uses SQLite. `systems` defines what records mean and
//! `ledger` verifies proofs; this crate runs both and persists the results. [`Node`] is the only public interface to
//! the ledger.
//!
//! The folders are layers, each importing only those before it: `store`, `chain`, `reading`, then `views`, `bft` and
//! `light`, `model`, `runtime`, `exchange`, `private`, `p2p`, and on top `maintenance` and `bench`.

mod bench;
mod bft;
mod blob_store;
pub mod calendar;
mod chain;
mod cipher;
mod clock;
mod document_cipher;
mod error;
mod exchange;
mod failpoint;
mod folder;
mod folder_encryption;
mod folder_format;
mod folder_link;
mod folder_move;
pub mod folding;
pub mod fs;
mod inputs;
mod key_file_check;
mod key_note;
mod keystore;
mod kit_sealing;
mod light;
mod maintenance;
mod membership;
pub mod model;
mod one_byte;
mod p2p;
mod planned;
mod private;
mod random;
mod reading;
mod runtime;
mod set_aside;
mod snapshot;
mod stamp;
mod storage_key;
mod store;
pub mod time_zone;
mod types;
mod views;

pub use bench::baseline::{Baseline, measure_baseline};
pub use bench::chain_fixture::ChainFixture;
pub use bench::disk::table_bytes;
pub use bft::PeerHeights;
pub use blob_store::{BlobStore, picture_type, seal};
pub use chain::{AwaitedConfirmation, RuleStatus};
pub use cipher::{FILE_SYSTEM, is_encrypted, is_locked, open_connection};
pub use clock::{Clock, SimulatedClock, SystemClock};
pub use error::{Halt, NodeError};
pub use exchange::{Contact, PeerCopy, PeerRefusal};
pub use failpoint::{Failpoint, SaveCountdown, SavePoint};
pub use folder::DataFolder;
pub use folder_encryption::has_data_to_encrypt;
pub use folder_format::{observe_update_backups, skip_update_backup};
pub use folder_link::{FolderGuest, FolderLink, LinkPeer};
pub use folder_move::{ARCHIVE_FILE, FORMER_LEDGER_FILE, MOVING_DIR};
pub use inputs::{Input, is_recording_inputs, note_inputs, record_inputs, with_inputs, with_revisions};
pub use keystore::{KEYSTORE_FILE, KeyLock, KeyState, Keystore, StorageKeyOrigin};
pub use kit_sealing::KeySeed;
pub use light::RestoredChain;
pub use maintenance::backup::{altered_files, check_backup, holds_only_a_backup, restore};
pub use maintenance::backup_contents::{backup_contents, backup_time};
pub use maintenance::backup_keys::{
    BackupSecret, UnlockedBackup, copies_with_replaced_key, has_replaced_key, is_encrypted_backup, unlock_backup,
};
pub use maintenance::encrypted::{EncryptedBackup, WorkFolder};
pub use maintenance::fsck::{FsckFault, FsckReport, fsck, fsck_keys};
pub use maintenance::losses::{DocumentUse, FieldGroup, Loss};
pub use maintenance::moving::{finish_move, stage_move};
pub use maintenance::recovery::{BackupSources, Recovered, give_up};
pub use maintenance::repair::future_blocks::{FutureBlocks, take_back_future_blocks};
pub use maintenance::repair::local_store::{MendedStore, mend_local_store};
pub use maintenance::repair::{
    RepairBackups, RepairFailure, RepairReport, RepairedBlock, correct_damaged_bytes, follow_restored_chain,
    recreate_missing_ledger, repair, repair_from, reset_after_fork,
};
pub use maintenance::rollback::{Rollback, roll_back};
pub use membership::{BadInvitation, DeviceTicket, Invitation, InvitedFirm, VALIDATOR_FILE, ValidatorDescriptor};
pub use p2p::MailboxStatus;
pub use p2p::{Applicant, Application, ApplicationAnswer, Applications, ApplyResponse, Purpose, short_code};
pub use p2p::{ContactStatus, Network, NetworkConfig, StampBacklog, forget_takeover};
pub use planned::PlannedRecords;
pub use private::attachments::{
    ATTACHMENT_PREFIX, Attachment, AttachmentIndex, DeliveryStatus, DocumentMetadata, normalize_media_type,
    sanitize_file_name,
};
pub use private::erased_texts::{ErasedTexts, REMAINDER_SALT, TEXT_REMAINDERS_SPACE};
pub use private::fields::{PrivateFields, PrivateValue};
pub use private::mail::damage::{damaged_mail_count, discard_damaged_mail};
pub use private::mail::letter::Mail;
pub use private::mail::queue::is_file_stored;
pub use private::mail::{is_mail_unsent, read_mail, topic_space};
pub use private::openings::{PROFILE_COPIES_SPACE, check_openings};
pub use random::random;
pub use runtime::attest::{Attested, MarketStatement, Question};
pub use runtime::clock_check::ClockJump;
pub use runtime::credit_reports::{CreditQuestion, CreditStatement};
pub use runtime::light::client::LightStatus;
pub use runtime::metrics::NodeMetrics;
pub use runtime::node::{Node, Options, RunningNode};
pub use runtime::profiles::RecordCursor;
pub use runtime::receipt::{BatchTicket, Receipt, Ticket};
pub use set_aside::SetAside;
pub use snapshot::{BACKUP_FOLDER, BackupContents, Snapshot, hash_file};
pub use stamp::{Stamp, StampSearch, StampTerms, stamping_time};
pub use storage_key::StorageKey;
pub use store::archive::ArchivedRecord;
pub use store::archive_writer::{ARCHIVE_DRAFT_FILE, ArchiveWriter};
pub use store::compression::decompress;
pub use store::journal::JournalPosition;
pub use store::local_store::LocalStore;
pub use store::protection::{Encryption, KIT_SLOTS_SPACE, WINDOW_SETTINGS};
pub use store::restores::{FRESH_VOTE_MARKER, OpenRestore};
pub use store::spool::{EntrySpool, RecordSpool, SpooledRecord};
pub use store::{ConflictingRecord, RejectedRecord, StoredBlock, StoredRecord, checkpoint};
pub use transport;
pub use types::{CommitEvent, Head, Outcome};
pub use views::{
    DOCUMENT_TYPES, NumberKind, OpenedName, Participation, RowPage, RowQuery, Run, SealedIndex, Tables, arriving_after,
    late_after, number_key,
};

/// The driver without threads or I/O: one event at a time, with time passed in. Simulations run the same code as a real
/// network.
pub mod sans_io {
    pub use crate::bft::message::{DecidedBlock, MAX_MESSAGE_BYTES, MalformedMessage, PeerMessage, Preproposal};
    pub use crate::bft::{BftAction, BftEvent, HaltReason, Now, Recipient};
    pub use crate::chain::execute::Candidate;
    pub use crate::light::core_subjects;
    pub use crate::reading::{ReaderPage, ReadingNotices, RefusedRecord, Standing, WithheldSubject};
    pub use crate::runtime::driver::{Driver, DriverConfig};
    pub use crate::runtime::light::sync::{SyncRequest, SyncRound, SyncStep};
    pub use consensus::{Message, ProposedHeader, Timeouts};
}

/// The parsers of untrusted network input, exported for fuzzing.
pub mod fuzzing {
    pub use crate::bft::message::parse_records;
    pub use crate::exchange::{ExchangeMessage, OpeningVerdict};
    pub use crate::maintenance::encrypted::BackupHeader;
    pub use crate::maintenance::file_cipher::decrypt as decrypt_backup_file;
    pub use crate::p2p::ApplyRequest;
    pub use crate::p2p::ChunkRequest;
    pub use crate::p2p::{MailboxAction, MailboxRequest, MailboxResponse};
    pub use crate::private::mail::letter::Letter;
    pub use crate::runtime::attest::{AttestRequest, AttestResponse};
    pub use crate::store::chunks::{decode as decode_chunk, encode as encode_chunk};
    pub use crate::store::mailbox::{Deposit, Envelope, Position, Upload, Withdrawal};
}
