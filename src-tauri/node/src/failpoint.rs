//! Failpoints that let crash tests stop a node at each of its writes.

use std::sync::Arc;

/// The points before and after each write at which a test can stop the process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SavePoint {
    /// The block is built and not saved.
    BeforeBlock,
    /// The block is saved, without a vote.
    AfterBlock,
    /// The vote is saved, without a certificate.
    AfterVote,
    /// Everything is saved, and no caller has been notified.
    AfterCertificate,
}

/// A hook that is called at each [`SavePoint`].
pub type Failpoint = Arc<dyn Fn(SavePoint) + Send + Sync>;
