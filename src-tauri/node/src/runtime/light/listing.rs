//! Tracks what each peer takes a light node for. When that rises, as when its certificate begins to count or its firm
//! is admitted, earlier hints were incomplete, so the peer is asked to name all of the firm's subjects.

use crate::reading::Standing;
use ledger::light::page::TOUCHED;
use ledger::{PublicKey, Subject};
use std::collections::BTreeMap;

/// Each peer's view of us, and its progress in naming our subjects.
pub struct Listings {
    ranks: BTreeMap<PublicKey, u64>,
    /// The last subject received from each peer whose list is not complete.
    cursors: BTreeMap<PublicKey, Option<Subject>>,
}

impl Listings {
    pub const fn new() -> Self {
        Self {
            ranks: BTreeMap::new(),
            cursors: BTreeMap::new(),
        }
    }

    /// Notes the standing that a peer reports; `stored` is the rank under which the last list was made. Returns whether
    /// it has risen. If the peer has just begun its first scan of the chain, that names all subjects without a list.
    pub fn note_standing(&mut self, peer: PublicKey, standing: Standing, stored: u64, is_first_scan: bool) -> bool {
        let rank = standing as u64;
        let has_risen = rank > self.ranks.insert(peer, rank).unwrap_or(stored);
        if has_risen && !is_first_scan {
            self.cursors.insert(peer, None);
        }
        has_risen
    }

    /// Where a peer must continue its list, if it must.
    pub fn cursor(&self, peer: &PublicKey) -> Option<Option<Subject>> {
        self.cursors.get(peer).cloned()
    }

    /// Advances over a part of a peer's list.
    pub fn advance(&mut self, peer: PublicKey, part: &[Subject]) {
        if part.len() < TOUCHED {
            drop(self.cursors.remove(&peer))
        } else {
            drop(self.cursors.insert(peer, part.last().cloned()))
        }
    }

    /// The rank under which a peer has named all our subjects; `None` if it has reported none.
    pub fn listed_rank(&self, peer: &PublicKey) -> Option<u64> {
        let rank = self.ranks.get(peer)?;
        Some(if self.cursors.contains_key(peer) { 0 } else { *rank })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_is_requested_only_if_earlier_blocks_were_scanned_for_less() {
        let [early, late] = [1, 2].map(|seed| ledger::SecretKey::from_seed(&[seed; 32]).public());
        let mut listings = Listings::new();
        assert!(listings.note_standing(early, Standing::Member, 0, true));
        assert_eq!(listings.cursor(&early), None);
        assert_eq!(listings.listed_rank(&early), Some(Standing::Member as u64));
        listings.note_standing(late, Standing::Party, 0, true);
        assert!(listings.note_standing(late, Standing::Member, 0, false));
        assert_eq!(listings.cursor(&late), Some(None));
        assert_eq!(listings.listed_rank(&late), Some(0));
    }
}
