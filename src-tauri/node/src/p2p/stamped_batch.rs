//! The outbox records that are being stamped for an open network, and their submission.

use crate::bft::message::encode_records;
use crate::error::Result;
use crate::stamp::{STAMP_LIFETIME_MILLIS, StampSearch, StampTerms};
use bytes::Bytes;
use ledger::{PublicKey, Record};
use std::time::Duration;
use transport::{Path, Refusal, Transport};

/// The size of a stamped request. It is small, so that the first records do not wait for the work on later ones.
pub const STAMPED_REQUEST_BYTES: usize = 16 << 10;
/// How long one polling round searches before the node syncs again.
const SEARCH_SLICE: Duration = Duration::from_millis(500);

/// The outbox records that have not been stamped and submitted yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StampBacklog {
    /// Their number.
    pub records: usize,
    /// Their size.
    pub bytes: usize,
}

/// What became of a batch in one round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BatchProgress {
    /// It has no stamp yet, or no validator could be given it.
    Waiting,
    /// A validator has taken it.
    Submitted,
    /// Its stamp was refused or may be spent.
    Void,
}

/// One request and the search for its stamp.
pub struct StampedBatch {
    pub records: Vec<Record>,
    body: Bytes,
    terms: StampTerms,
    search: StampSearch,
}

impl StampedBatch {
    pub fn new(terms: StampTerms, records: Vec<Record>) -> Result<Self> {
        let body = Bytes::from(encode_records(&records));
        Ok(Self {
            search: StampSearch::new(&terms, &body)?,
            records,
            body,
            terms,
        })
    }

    /// Whether its stamp will count, and all its records are still to be submitted.
    pub fn is_current(&self, terms: &StampTerms, waiting: &[Record]) -> bool {
        self.terms.difficulty == terms.difficulty
            && self.terms.time.millis().abs_diff(terms.time.millis()) < STAMP_LIFETIME_MILLIS / 2
            && self.records.iter().all(|record| waiting.contains(record))
    }

    /// Searches on, and with a stamp submits the batch to `fanout` of the validators, the first that take it.
    pub fn advance(
        &mut self,
        transport: &Transport,
        validators: impl Iterator<Item = PublicKey>,
        fanout: usize,
    ) -> BatchProgress {
        let Some(stamp) = self.search.run(SEARCH_SLICE) else {
            return BatchProgress::Waiting;
        };
        let query = stamp.to_query();
        let mut accepted = 0;
        let mut is_void = false;
        for to in validators {
            match transport.request_blocking(to, Path::Records, &query, self.body.clone()) {
                Ok(_) => accepted += 1,
                Err(error) => is_void |= error.is_slow() || error.code() == Refusal::Stamp.code(),
            }
            if accepted >= fanout {
                break;
            }
        }
        match (accepted, is_void) {
            (1.., _) => BatchProgress::Submitted,
            (0, true) => BatchProgress::Void,
            (0, false) => BatchProgress::Waiting,
        }
    }
}
