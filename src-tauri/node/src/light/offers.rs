//! Syncs marketplace offers to a light node: all sellers' listings and the subjects they link to, at lower priority
//! than the firm's own subjects.

use super::{LightClient, MAX_FOLLOWED};
use crate::error::Result;
use crate::store::Store;
use ledger::light::page::{Follower, Offer, SUBJECTS};
use ledger::{Party, PublicKey, Subject};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// Maximum listings and tenders followed per firm, so that no seller can fill all slots.
const MAX_LISTINGS_PER_SELLER: u64 = 10_000;

/// Stores a peer's unverified offers: new listings are followed while there is capacity, and followed ones that may
/// have changed are requested again.
pub fn store_offers(store: &Store, offers: &[Offer]) -> Result<()> {
    store.begin()?;
    match insert_offers(store, offers) {
        Ok(()) => store.commit(),
        Err(error) => {
            store.roll_back()?;
            Err(error)
        }
    }
}

fn insert_offers(store: &Store, offers: &[Offer]) -> Result<()> {
    let mut capacity = MAX_FOLLOWED.saturating_sub(store.count_offered()?);
    let mut listings: BTreeMap<Party, u64> = BTreeMap::new();
    for Offer { changed, subject } in offers {
        match (store.synced_height(subject)?, offering_party(subject)) {
            (Some(seen), _) if seen < *changed => store.mark_for_refetch(subject)?,
            (None, Some(seller)) if capacity > 0 => {
                let listings = match listings.entry(seller) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(new) => new.insert(store.count_listings(&seller)?),
                };
                if *listings < MAX_LISTINGS_PER_SELLER {
                    store.follow_offer(subject)?;
                    *listings += 1;
                    capacity -= 1;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// The owner, if the subject is a listing or a tender.
fn offering_party(subject: &Subject) -> Option<Party> {
    let is_offer = ["listing:", "tender:"]
        .iter()
        .any(|of| subject.as_str().starts_with(of));
    subject.owner().filter(|_| is_offer)
}

/// Whether a subject is shared by unrelated firms: a listing, or a certificate, which covers other goods too. Unless it
/// names us, it is followed only as an offer, however it was reached.
pub fn is_public(subject: &Subject) -> bool {
    ["certificate:", "listing:"]
        .iter()
        .any(|of| subject.as_str().starts_with(of))
}

impl LightClient {
    /// The offers to request next.
    pub fn offers_to_request(&self, store: &Store, peer: &PublicKey) -> Result<Vec<Follower>> {
        let due = store.offers_due(u32::try_from(SUBJECTS).unwrap_or(u32::MAX))?;
        due.into_iter()
            .map(|subject| self.follower(store, peer, subject))
            .collect()
    }

    /// Whether a peer has sent only part of a subject's records; only that peer can continue.
    pub fn has_partial_subject(&self, peer: &PublicKey) -> bool {
        self.staged.values().any(|staged| staged.from == *peer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{SecretKey, Time};

    #[test]
    fn offers_track_listings_separately_from_followed_subjects() {
        let folder = std::env::temp_dir().join(format!("sealroad-offered-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let store = Store::open(&folder).unwrap();
        let seller = Party::of(SecretKey::from_seed(&[7; 32]).public());
        let [listing, product] = ["listing", "product"].map(|of| Subject::owned(of, &seller, "P-1").unwrap());
        let receive_offers = |changed: u64| {
            let offers = [&listing, &product].map(|subject| Offer {
                changed,
                subject: subject.clone(),
            });
            store_offers(&store, &offers).unwrap();
            store.offers_due(9).unwrap()
        };
        assert_eq!(receive_offers(5), std::slice::from_ref(&listing));
        let now = Time::MIN.plus_millis(10);
        store.save_synced(&listing, 5, now, None).unwrap();
        assert!(receive_offers(5).is_empty());
        assert_eq!(receive_offers(6), std::slice::from_ref(&listing), "it has changed");
        assert_eq!(store.count_followed().unwrap().0, 0);
        store.follow(&listing).unwrap();
        assert!(receive_offers(6).is_empty());
        assert_eq!(store.count_followed().unwrap().0, 1);
        assert!(!store.unfollow_offer(&listing).unwrap());
        drop(store);
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
