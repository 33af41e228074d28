//! The Merkle tree of a block's records (section 4 of `docs/protocol.md`): pairs are concatenated and hashed bottom-up,
//! and the last hash of an odd level is duplicated (Meng 2.2 in `docs/papers.md`). That rule alone lets two lists share
//! a root (CVE-2012-2459); the count in the header, the two prefixes and the rejection of duplicated path elements
//! prevent this.

use serde::{Deserialize, Serialize};

use crate::hash::Hash;

/// The leaf hash of a record's bytes.
#[must_use]
pub fn leaf(bytes: &[u8]) -> Hash {
    Hash::of_parts(&[&[0], bytes])
}

fn node_hash(left: &Hash, right: &Hash) -> Hash {
    Hash::of_parts(&[&[1], left.as_bytes(), right.as_bytes()])
}

fn level_above(level: &[Hash]) -> Vec<Hash> {
    level
        .chunks(2)
        .map(|pair| node_hash(&pair[0], pair.last().unwrap_or(&pair[0])))
        .collect()
}

/// The root over `leaves`: SHA-256 of the empty string for none, the leaf itself for one.
#[must_use]
pub fn root(leaves: &[Hash]) -> Hash {
    let mut level = leaves.to_vec();
    while level.len() > 1 {
        level = level_above(&level);
    }
    level.first().copied().unwrap_or_else(|| Hash::of(b""))
}

/// Proof that a leaf is at `index` among `count` leaves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InclusionProof {
    /// Index of the leaf, from 0.
    pub index: u64,
    /// The number of leaves.
    pub count: u64,
    /// The sibling hashes from the leaf up, omitting duplicated ones.
    pub path: Vec<Hash>,
}

/// Proves the leaf at `index`; `None` if it is out of range.
#[must_use]
pub fn prove(leaves: &[Hash], index: usize) -> Option<InclusionProof> {
    Tree::new(leaves.to_vec()).prove(index)
}

/// All levels of a tree, for proving several leaves without hashing it again.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    /// From the leaves up.
    levels: Vec<Vec<Hash>>,
}

impl Tree {
    /// Hashes the levels above `leaves`.
    #[must_use]
    pub fn new(leaves: Vec<Hash>) -> Self {
        let levels = std::iter::successors(Some(leaves), |level| (level.len() > 1).then(|| level_above(level)));
        Self {
            levels: levels.collect(),
        }
    }

    /// Proves the leaf at `index`; `None` if it is out of range.
    #[must_use]
    pub fn prove(&self, index: usize) -> Option<InclusionProof> {
        let leaves = self.levels.first().filter(|leaves| index < leaves.len())?;
        let levels = self.levels.iter().enumerate();
        let siblings = levels.filter_map(|(height, level)| level.get((index >> height) ^ 1));
        Some(InclusionProof {
            index: u64::try_from(index).ok()?,
            count: u64::try_from(leaves.len()).ok()?,
            path: siblings.copied().collect(),
        })
    }
}

impl InclusionProof {
    /// Verifies that `leaf` is at the proof's position under `root`.
    #[must_use]
    pub fn verify(&self, leaf: &Hash, root: &Hash) -> bool {
        if self.index >= self.count {
            return false;
        }
        let mut i = self.index;
        let mut n = self.count;
        let mut value = *leaf;
        let mut path = self.path.iter();
        while n > 1 {
            if i.is_multiple_of(2) && i == n - 1 {
                value = node_hash(&value, &value);
            } else {
                let Some(sibling) = path.next().filter(|sibling| **sibling != value) else {
                    return false;
                };
                value = if i.is_multiple_of(2) {
                    node_hash(&value, sibling)
                } else {
                    node_hash(sibling, &value)
                };
            }
            i /= 2;
            n = n.div_ceil(2);
        }
        path.next().is_none() && value == *root
    }
}
