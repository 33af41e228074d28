//! A validator's check of stamps, which takes each stamp once.

use crate::stamp::{Stamp, StampTerms};
use lru::LruCache;
use parking_lot::{Mutex, RwLock};
use std::sync::Arc;
use transport::Screening;

/// Spent stamps that are remembered. To use one again, a sender must first pay for this many others.
const MAX_SPENT: usize = 1 << 18;

/// Checks stamps against the terms of the newest block.
pub struct StampCheck {
    terms: Arc<RwLock<Option<StampTerms>>>,
    spent: Mutex<LruCache<Stamp, ()>>,
}

impl StampCheck {
    pub fn new(terms: Arc<RwLock<Option<StampTerms>>>) -> Self {
        Self {
            terms,
            spent: Mutex::new(LruCache::unbounded()),
        }
    }

    /// Spends the stamp of a request whose body has not been read yet.
    pub fn screen(&self, query: &str, length: Option<u64>) -> Screening {
        let Some(terms) = *self.terms.read() else {
            return Screening::Free;
        };
        let stamp = Stamp::from_query(query).filter(|stamp| length.is_some_and(|length| stamp.pays(&terms, length)));
        let Some(stamp) = stamp else {
            return Screening::Unpaid;
        };
        let mut spent = self.spent.lock();
        if spent.put(stamp, ()).is_some() {
            return Screening::Unpaid;
        }
        if spent.len() > MAX_SPENT {
            spent.pop_lru();
        }
        Screening::Paid
    }

    /// Whether the stamp that was screened was made for this body, or none is needed.
    pub fn matches(&self, query: &str, body: &[u8]) -> bool {
        let is_free = self.terms.read().is_none();
        is_free || Stamp::from_query(query).is_some_and(|stamp| stamp.covers(body))
    }

    /// Both checks at once, for a route that charges only some senders.
    pub fn is_paid(&self, query: &str, body: &[u8]) -> bool {
        self.screen(query, Some(body.len() as u64)) == Screening::Paid && self.matches(query, body)
    }
}
