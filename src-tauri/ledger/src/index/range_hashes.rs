//! Caches the roots of the binary subtrees within one node of the index, so that a change hashes only its own path.

use std::ops::Range;

use crate::hash::Hash;

/// The known roots of ranges of 16, 8, 4, 2 or 1 children. Most nodes have few children, so only the ranges in use take
/// memory.
#[derive(Clone, Debug, Default)]
pub(super) struct RangeHashes {
    /// Bitmap of the ranges that have a place in `hashes`.
    allocated: u32,
    /// Bitmap of those whose hash is up to date.
    current: u32,
    hashes: Vec<Hash>,
}

/// Ranges are numbered as in a binary heap: the whole node is 1, and single children are 16 to 31.
fn range_bit(range: &Range<u8>) -> u32 {
    1 << ((16 + range.start) >> (range.end - range.start).trailing_zeros())
}

impl RangeHashes {
    fn offset(&self, bit: u32) -> usize {
        (self.allocated & (bit - 1)).count_ones() as usize
    }

    pub(super) fn get(&self, range: &Range<u8>) -> Option<Hash> {
        let bit = range_bit(range);
        (self.current & bit != 0).then(|| self.hashes[self.offset(bit)])
    }

    pub(super) fn set(&mut self, range: &Range<u8>, hash: Hash) {
        let bit = range_bit(range);
        let offset = self.offset(bit);
        if self.allocated & bit == 0 {
            self.hashes.insert(offset, hash);
        } else {
            self.hashes[offset] = hash;
        }
        self.allocated |= bit;
        self.current |= bit;
    }

    /// Forgets the roots of all ranges that contain this child.
    pub(super) fn invalidate(&mut self, child: u8) {
        for level in 0..=4_u32 {
            self.current &= !(1_u32 << ((16 + child) >> level));
        }
    }
}
