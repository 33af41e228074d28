//! A Sealroad node: the ledger on disk, its validator, its keys and its clock.
//!
//! Only this crate uses SQLite, files, threads, the clock and randomness. `systems` defines what records mean and
//! `ledger` verifies proofs; this crate runs both and persists the results. [`Node`] is the only public interface to
//! the ledger.

mod attachments;
mod backup;
mod baseline;
mod bft;
mod blob_store;
mod chain;
mod chain_fixture;
mod clock;
mod driver;
mod error;
mod evidence;
mod exchange;
mod execute;
mod failpoint;
mod folder;
mod fsck;
mod hashing;
mod keystore;
mod light;
mod local_store;
mod metrics;
mod node;
mod openings;
mod p2p;
mod prepare;
mod private;
mod queries;
mod receipt;
mod repair;
mod retry;
mod solo;
mod store;
mod upgrade;
mod views;
mod waiters;
mod workers;

pub use attachments::{
    ATTACHMENT_PREFIX, Attachment, AttachmentIndex, DeliveryStatus, DocumentMetadata, normalize_media_type,
    sanitize_file_name,
};
pub use backup::restore;
pub use baseline::{Baseline, measure_baseline};
pub use bft::PeerHeights;
pub use blob_store::{BlobStore, picture_type, seal};
pub use chain::{AwaitedConfirmation, RuleStatus};
pub use chain_fixture::ChainFixture;
pub use clock::{Clock, SimulatedClock, SystemClock};
pub use error::{Halt, NodeError};
pub use exchange::{Contact, PeerCopy, PeerRefusal};
pub use failpoint::{Failpoint, SavePoint};
pub use folder::DataFolder;
pub use fsck::{FsckFault, FsckReport, fsck, fsck_keys};
pub use keystore::{KeyLock, KeyState, Keystore};
pub use light::LightStatus;
pub use local_store::{FRESH_VOTE, LocalStore};
pub use metrics::NodeMetrics;
pub use node::{CommitEvent, Head, Node, Options};
pub use p2p::{BadInvitation, ContactStatus, Invitation, Network, NetworkConfig, VALIDATOR_FILE, ValidatorDescriptor};
pub use private::{PrivateFields, PrivateValue};
pub use receipt::{BatchTicket, Outcome, Receipt, Ticket};
pub use repair::{RepairFailure, RepairReport, RepairedBlock, recreate_missing_ledger, repair, reset_after_fork};
pub use store::{ConflictingRecord, RejectedRecord, StoredBlock, StoredRecord, checkpoint};
pub use transport;
pub use views::{RowPage, RowQuery, Tables};

/// The driver without threads or I/O: one event at a time, with time passed in. Simulations run the same code as a real
/// network.
pub mod sans_io {
    pub use crate::bft::message::{DecidedBlock, MAX_MESSAGE_BYTES, MalformedMessage, PeerMessage, Preproposal};
    pub use crate::bft::{BftAction, BftEvent, HaltReason, Now, Recipient};
    pub use crate::driver::{Driver, DriverConfig};
    pub use crate::execute::Candidate;
    pub use crate::light::{SyncRequest, SyncRound, SyncStep, core_subjects};
    pub use consensus::{Message, ProposedHeader, Timeouts};
}

/// The parsers of untrusted network input, exported for fuzzing.
pub mod fuzzing {
    pub use crate::bft::message::records;
    pub use crate::exchange::{ExchangeMessage, OpeningVerdict};
    pub use crate::p2p::ChunkRequest;
}

/// Random bytes from the operating system.
///
/// # Errors
/// If the operating system has no randomness.
pub fn random<const N: usize>() -> Result<[u8; N], NodeError> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|_| NodeError::Randomness)?;
    Ok(bytes)
}
