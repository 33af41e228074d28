//! Holds the rows that passed the checks until they are signed, compressed.

use base::error::{ErrorCode, Result, UserError};
use flate2::Compression;
use flate2::read::{DeflateDecoder, DeflateEncoder};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::io::Read as _;
use systems::Payload;
use workspace::records::checked::CheckedDraft;
use workspace::records::compose::PrivateValues;

/// A row that passed the checks.
pub(in crate::files) struct ReadyRow {
    pub(in crate::files) row: u32,
    pub(in crate::files) id: String,
    pub(in crate::files) payload: Payload,
    pub(in crate::files) private: PrivateValues,
}

/// What is kept of such a row until it is signed.
#[derive(Serialize, Deserialize)]
pub(in crate::files) struct DraftedRow {
    pub(in crate::files) row: u32,
    pub(in crate::files) id: String,
    pub(in crate::files) draft: CheckedDraft,
}

/// A queue of ready rows.
#[derive(Default)]
pub(in crate::files) struct ReadyRows {
    count: usize,
    /// The first rows.
    unpacked: Vec<DraftedRow>,
    /// The others, as lists in compressed JSON.
    packed: VecDeque<Box<[u8]>>,
}

fn fault(error: impl ToString) -> UserError {
    ErrorCode::ProgramFault.with("what", error)
}

fn unpack(bytes: &[u8]) -> Result<Vec<DraftedRow>> {
    let mut text = Vec::new();
    DeflateDecoder::new(bytes).read_to_end(&mut text).map_err(fault)?;
    serde_json::from_slice(&text).map_err(fault)
}

impl ReadyRows {
    pub(super) fn pack(rows: Vec<DraftedRow>) -> Result<Self> {
        let text = serde_json::to_vec(&rows).map_err(fault)?;
        let mut bytes = Vec::new();
        let mut encoder = DeflateEncoder::new(text.as_slice(), Compression::fast());
        encoder.read_to_end(&mut bytes).map_err(fault)?;
        Ok(Self {
            count: rows.len(),
            unpacked: Vec::new(),
            packed: VecDeque::from([Box::from(bytes.as_slice())]),
        })
    }

    pub(in crate::files) const fn count(&self) -> usize {
        self.count
    }

    /// Adds rows of which none has been taken.
    pub(in crate::files) fn append(&mut self, later: Self) {
        self.count += later.count;
        self.packed.extend(later.packed);
    }

    /// The rows after the first `count`, of which none has been taken.
    pub(in crate::files) fn without_first(mut self, count: usize) -> Result<Self> {
        if count == 0 {
            return Ok(self);
        }
        self.take(count)?;
        Self::pack(self.take(self.count)?)
    }

    /// Removes up to `count` rows from the front.
    pub(in crate::files) fn take(&mut self, count: usize) -> Result<Vec<DraftedRow>> {
        while self.unpacked.len() < count
            && let Some(bytes) = self.packed.pop_front()
        {
            self.unpacked.extend(unpack(&bytes)?);
        }
        let count = count.min(self.unpacked.len());
        self.count -= count;
        Ok(self.unpacked.drain(..count).collect())
    }
}
