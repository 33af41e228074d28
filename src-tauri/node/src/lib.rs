//! A Sealroad node: the ledger on disk, its validator, its keys and its clock.
//!
//! Only this crate uses SQLite, files, threads, the clock and randomness. `systems` defines what records mean and
//! `ledger` verifies proofs; this crate runs both and persists the results. [`Node`] is the only public interface to
//! the ledger.

mod agreement;
mod alone;
mod asked;
mod backup;
mod bound;
mod chain;
mod clock;
mod desk;
mod documents;
mod driver;
mod error;
mod evidence;
mod exchange;
mod execute;
mod folder;
mod fsck;
mod grown;
mod hashing;
mod keystore;
mod left;
mod light;
mod loops;
pub mod net;
mod network;
mod node;
mod openings;
mod prepare;
mod private;
mod probe;
mod reading;
mod receipt;
mod repair;
mod shelf;
mod store;
mod upgrade;
mod views;

pub use agreement::PeerHeights;
pub use backup::restore;
pub use bound::{Baseline, measure_baseline};
pub use chain::{AwaitedConfirmation, RuleStatus};
pub use clock::{Clock, SimulatedClock, SystemClock};
pub use desk::{FRESH_VOTE, LocalStore};
pub use documents::{BlobStore, picture_type, seal};
pub use error::{Halt, NodeError};
pub use exchange::{Contact, PeerCopy, PeerRefusal};
pub use folder::DataFolder;
pub use fsck::{FsckFault, FsckReport, fsck, fsck_keys};
pub use grown::ChainFixture;
pub use keystore::{KeyLock, KeyState, Keystore};
pub use light::LightStatus;
pub use network::{
    BadInvitation, ContactStatus, Invitation, Network, NetworkConfig, VALIDATOR_FILE, ValidatorDescriptor,
};
pub use node::{CommitEvent, Head, Node, Options};
pub use private::{PrivateFields, PrivateValue};
pub use probe::{Failpoint, SavePoint};
pub use receipt::{BatchTicket, Outcome, Receipt, Ticket};
pub use repair::{RepairFailure, RepairReport, RepairedBlock, recreate_missing_ledger, repair, reset_after_fork};
pub use shelf::{
    ATTACHMENT_PREFIX, Attachment, AttachmentIndex, DeliveryStatus, DocumentMetadata, normalize_media_type,
    sanitize_file_name,
};
pub use store::{ConflictingRecord, RejectedRecord, StoredBlock, StoredRecord, checkpoint};
pub use views::{RowPage, RowQuery, Tables};

/// The driver without threads or I/O: one event at a time, with time passed in. Simulations run the same code as a real
/// network.
pub mod stepped {
    pub use crate::agreement::said::{DecidedBlock, MAX_MESSAGE_BYTES, MalformedMessage, PeerMessage, Preproposal};
    pub use crate::agreement::{BftAction, BftEvent, HaltReason, Now, Recipient};
    pub use crate::driver::{Driver, DriverConfig};
    pub use crate::execute::Candidate;
    pub use crate::light::{SyncRequest, SyncRound, SyncStep, core_subjects};
    pub use consensus::{Message, ProposedHeader, Timeouts};
}

/// The parsers of untrusted network input, exported for fuzzing.
pub mod heard {
    pub use crate::agreement::said::records;
    pub use crate::exchange::{ExchangeMessage, OpeningVerdict};
    pub use crate::network::ChunkRequest;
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
