//! The receipts for submitted records, and the handles for awaiting them.

use crate::error::{NodeError, Result};
use crate::types::Outcome;
use ledger::Hash;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;

/// The result for one submitted record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// RecordId.
    pub id: Hash,
    pub outcome: Outcome,
}

/// The receipts of a submitted batch, or the error.
pub type SubmitResult = Result<Vec<Receipt>>;

/// A handle for awaiting one submitted record.
#[derive(Debug)]
pub struct Ticket(pub(crate) Receiver<SubmitResult>);

impl Ticket {
    /// Waits until the record is durable or refused, or storing it fails.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub fn wait(self) -> Result<Receipt> {
        self.0
            .recv()
            .map_err(|_| NodeError::Stopped)??
            .pop()
            .ok_or(NodeError::Stopped)
    }
}

/// A handle for awaiting a submitted batch.
#[derive(Debug)]
pub struct BatchTicket(pub(crate) Receiver<SubmitResult>);

impl BatchTicket {
    /// Waits until each record is durable or refused, or storing fails.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub fn wait(self) -> SubmitResult {
        self.0.recv().map_err(|_| NodeError::Stopped)?
    }

    /// As [`BatchTicket::wait`], with a timeout. `None` means not decided yet; it may be called again.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub fn wait_for(&self, timeout: Duration) -> Result<Option<Vec<Receipt>>> {
        match self.0.recv_timeout(timeout) {
            Ok(answer) => answer.map(Some),
            Err(RecvTimeoutError::Timeout) => Ok(None),
            Err(RecvTimeoutError::Disconnected) => Err(NodeError::Stopped),
        }
    }
}
