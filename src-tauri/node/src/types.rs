//! Small types shared by all layers of the node.

use ledger::{Hash, Subject, Time};
use systems::Violation;

/// The newest block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Head {
    pub height: u64,
    /// BlockId.
    pub block: Hash,
    /// Witnessed time.
    pub time: Time,
}

/// The notification of newly committed changes.
#[derive(Clone, Debug)]
pub struct CommitEvent {
    /// Newest height that the views now show.
    pub height: u64,
    /// Its witnessed time.
    pub time: Time,
    /// Subjects written, sorted.
    pub subjects: Vec<Subject>,
}

/// The outcome of submitting a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// In a block with its certificate.
    Confirmed {
        /// Block.
        height: u64,
        /// Index in the block, from 0.
        index: u32,
    },
    /// Stored, in the outbox or in a solo block that awaits its certificate: this node cannot confirm now.
    Signed,
    /// It violates a rule.
    Refused(Violation),
}
