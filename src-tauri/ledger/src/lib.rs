//! Defines the ledger's records, blocks and proofs, and verifies them.
//!
//! This crate implements all of `docs/protocol.md` as pure code: no clock, randomness, files or sockets. Time and
//! random bytes are arguments. Independent verifiers are written from the protocol document, and changing this crate
//! changes the protocol.

#![warn(missing_docs)]

pub mod anchor;
pub mod attestation;
mod base58;
pub mod block;
pub mod bytes;
pub mod canonical;
pub mod commit;
pub mod commitment;
pub mod credit_proof;
pub mod device;
pub mod evidence;
pub mod hash;
pub mod history;
pub mod ids;
pub mod index;
pub mod keys;
pub mod light;
pub mod limits;
pub mod mandate;
pub mod merkle;
pub mod record;
pub mod sealing;
pub mod set_change;
pub mod state;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
mod text;
mod time;
mod unicode;
pub mod validators;
pub mod vote;

pub use anchor::Anchor;
pub use attestation::Attestation;
pub use block::Header;
pub use canonical::CanonicalError;
pub use commit::CommitCertificate;
pub use commitment::{Commitment, Opening};
pub use device::DeviceCertificate;
pub use evidence::disclosure;
pub use evidence::{Evidence, Report, Trust, Verdict, verify};
pub use hash::Hash;
pub use ids::{IdError, Kind, Party, Subject, SubjectParts, Time, TimeError};
pub use index::{IndexProof, IndexValue};
pub use keys::{KeyError, PublicKey, SecretKey, verify_zip215};
pub use light::{Checkpoint, Fork, LightError, Trusted};
pub use merkle::InclusionProof;
pub use record::{Record, RecordDraft, RecordError};
pub use set_change::SetChange;
pub use state::State;
pub use time::DAY_MILLIS;
pub use validators::{Clock, Genesis, Profile, Validator, ValidatorSet};
pub use vote::{DoubleVote, SignedProposal, SignedVote, VoteKind};
