//! Tracks how far each peer has listed the marketplace offers to a light node.

use super::sync::DriverAccess;
use crate::error::Result;
use crate::light::store_offers;
use ledger::PublicKey;
use ledger::light::page::{OFFERS, Offer, OffersRequest};
use std::collections::BTreeMap;

/// A peer's progress in listing changed offers, newest first.
#[derive(Default)]
struct PeerProgress {
    /// All offers up to this height have been listed.
    above: u64,
    /// The height that the current pass will complete.
    until: u64,
    /// The cursor of the current pass.
    after: Option<Offer>,
}

/// Each peer's progress in listing offers. Tracked per peer, since any may withhold.
pub struct OfferProgress(BTreeMap<PublicKey, PeerProgress>);

impl OfferProgress {
    /// Creates empty progress.
    pub const fn new() -> Self {
        Self(BTreeMap::new())
    }

    /// The height up to which a peer has listed all offers.
    pub fn listed_height(&self, peer: &PublicKey) -> Option<u64> {
        self.0.get(peer).map(|progress| progress.above)
    }

    /// The next offers request for a peer. `None` while listed offers are still to be fetched, so that the newest
    /// arrive first and bogus entries delay the rest only briefly.
    pub fn next_request(
        &self,
        access: &mut impl DriverAccess,
        peer: &PublicKey,
        head: u64,
    ) -> Result<Option<OffersRequest>> {
        let (above, after) = match self.0.get(peer) {
            Some(progress) => (progress.above, progress.after.clone()),
            None => (access.with_driver(|driver| driver.chain.store.offers_listed())?, None),
        };
        if above >= head || access.with_driver(|driver| Ok(!driver.chain.store.offers_due(1)?.is_empty()))? {
            return Ok(None);
        }
        Ok(Some(OffersRequest { above, after }))
    }

    /// Handles the offers that a peer listed at height `head`.
    pub fn on_offers(
        &mut self,
        access: &mut impl DriverAccess,
        peer: PublicKey,
        request: &OffersRequest,
        offers: Vec<Offer>,
        head: u64,
    ) -> Result<()> {
        let last = offers.last().filter(|_| offers.len() >= OFFERS).cloned();
        if !offers.is_empty() {
            access.with_driver(move |driver| store_offers(&driver.chain.store, &offers))?;
        }
        let progress = self.0.entry(peer).or_default();
        if request.after.is_none() {
            progress.until = head;
        }
        progress.above = if last.is_none() { progress.until } else { request.above };
        progress.after = last;
        Ok(())
    }
}
