//! Caches the states of the offers that changed last, since the gate judges each of them for every light node.

use crate::store::Store;
use ledger::Subject;
use ledger::light::page::{OFFERS, Offer};
use lru::LruCache;
use parking_lot::Mutex;
use std::sync::Arc;
use systems::{Entry, State};

/// One page of offers' stored entries. An entry is used only for the height of its change, so it cannot be stale.
pub struct OfferStates(Mutex<LruCache<Subject, Entry>>);

impl Default for OfferStates {
    fn default() -> Self {
        Self(Mutex::new(LruCache::unbounded()))
    }
}

impl OfferStates {
    /// The stored state of an offer; `None` if it cannot be read.
    pub fn get(&self, store: &Store, offer: &Offer) -> Option<Arc<State>> {
        let mut cache = self.0.lock();
        if let Some(entry) = cache.get(&offer.subject).filter(|entry| entry.changed == offer.changed) {
            return Some(Arc::clone(&entry.state));
        }
        let entry = store.subject(&offer.subject).ok()??.entry;
        let state = Arc::clone(&entry.state);
        cache.put(offer.subject.clone(), entry);
        if cache.len() > OFFERS {
            cache.pop_lru();
        }
        Some(state)
    }
}
