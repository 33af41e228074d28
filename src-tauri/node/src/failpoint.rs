//! Failpoints that let crash tests stop a node at each of its writes.

use crate::error::{NodeError, Result};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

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

/// Stops a store after a number of save points: all later ones fail, as if the process had been killed there.
#[derive(Debug)]
pub struct SaveCountdown(AtomicI64);

impl Default for SaveCountdown {
    fn default() -> Self {
        Self(AtomicI64::new(i64::MAX))
    }
}

impl SaveCountdown {
    /// Lets this many more save points pass.
    pub fn arm(&self, points: u32) {
        self.0.store(i64::from(points), Ordering::SeqCst);
    }

    /// Whether a save point has failed.
    #[must_use]
    pub fn has_fired(&self) -> bool {
        self.0.load(Ordering::SeqCst) < 0
    }

    pub(crate) fn pass(&self) -> Result<()> {
        if self.0.fetch_sub(1, Ordering::SeqCst) > 0 {
            Ok(())
        } else {
            Err(NodeError::Stopped)
        }
    }
}
