//! Append-only Merkle trees (section 8 of `docs/protocol.md`): RFC 6962, section 2.1, with SHA-256. One tree holds a
//! network's BlockIds; one per subject holds the RecordIds that wrote it.

use crate::hash::Hash;

/// Types for storing a tree's hashes and proving from them. The layout is that of the Go checksum database: every
/// complete subtree is stored once, at [`stored_hash_index`](tlog_tiles::stored_hash_index).
pub use tlog_tiles::{Error as StoreError, Hash as StoredHash, HashReader, stored_hash_count, stored_hash_index};

/// The leaf of an id.
#[must_use]
pub fn leaf_hash(data: &Hash) -> Hash {
    Hash::of_parts(&[&[0], data.as_bytes()])
}

fn node_hash(left: &Hash, right: &Hash) -> Hash {
    Hash::of_parts(&[&[1], left.as_bytes(), right.as_bytes()])
}

/// The root over a list of ids; for an empty list, SHA-256 of the empty string.
#[must_use]
pub fn root<'a>(ids: impl IntoIterator<Item = &'a Hash>) -> Hash {
    let mut frontier = Frontier::default();
    for id in ids {
        frontier.push(id);
    }
    frontier.root()
}

/// The right edge of a tree, enough to append and to compute the root: the roots of its complete subtrees, largest
/// first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frontier {
    count: u64,
    peaks: Vec<Hash>,
}

impl Frontier {
    /// How many ids were appended.
    #[must_use]
    pub const fn count(&self) -> u64 {
        self.count
    }

    /// Appends an id.
    pub fn push(&mut self, id: &Hash) {
        self.push_leaf(leaf_hash(id));
    }

    /// Appends an id by its [`leaf_hash`], which is the same in all trees.
    pub fn push_leaf(&mut self, mut hash: Hash) {
        // Merge with one complete subtree for each trailing one bit of the count.
        for _ in 0..self.count.trailing_ones() {
            if let Some(left) = self.peaks.pop() {
                hash = node_hash(&left, &hash);
            }
        }
        self.peaks.push(hash);
        self.count += 1;
    }

    /// The root.
    #[must_use]
    pub fn root(&self) -> Hash {
        let joined = self
            .peaks
            .iter()
            .rev()
            .copied()
            .reduce(|right, left| node_hash(&left, &right));
        joined.unwrap_or_else(|| Hash::of(b""))
    }

    /// Encodes the count (8 bytes, big-endian) and the hashes, largest subtree first: at most 8 + 64·32 bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = self.count.to_be_bytes().to_vec();
        bytes.extend(self.peaks.iter().flat_map(|peak| peak.0));
        bytes
    }

    /// Decodes the output of [`Frontier::to_bytes`]; `None` if the length does not match the count.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (count, rest) = bytes.split_first_chunk::<8>()?;
        let count = u64::from_be_bytes(*count);
        let (peaks, remainder) = rest.as_chunks::<32>();
        let fits = remainder.is_empty() && u32::try_from(peaks.len()) == Ok(count.count_ones());
        fits.then(|| Self {
            count,
            peaks: peaks.iter().map(|peak| Hash(*peak)).collect(),
        })
    }
}

/// The hashes to store when the id at `index` is appended, to be written from [`stored_hash_index`]`(0, index)` on.
///
/// # Errors
/// If earlier hashes cannot be read from the store.
pub fn stored_hashes<R: HashReader>(index: u64, id: &Hash, store: &R) -> Result<Vec<Hash>, StoreError> {
    let hashes = tlog_tiles::stored_hashes(index, id.as_bytes(), store)?;
    Ok(hashes.into_iter().map(|hash| Hash(hash.0)).collect())
}

/// The root of the first `count` ids, from stored hashes.
///
/// # Errors
/// If the hashes cannot be read from the store.
pub fn stored_root<R: HashReader>(count: u64, store: &R) -> Result<Hash, StoreError> {
    tlog_tiles::tree_hash(count, store).map(|hash| Hash(hash.0))
}

/// The inclusion path of the id at `index` in the tree of the first `count`, from the leaf up (RFC 6962, 2.1.1).
///
/// # Errors
/// If `index` is not below `count` or the hashes cannot be read from the store.
pub fn prove<R: HashReader>(count: u64, index: u64, store: &R) -> Result<Vec<Hash>, StoreError> {
    let path = tlog_tiles::prove_record(count, index, store)?;
    Ok(path.into_iter().map(|hash| Hash(hash.0)).collect())
}

/// Verifies that `id` is at `index` among `count` leaves under `root` (RFC 9162, 2.1.3.2, the algorithm for RFC 6962
/// paths).
#[must_use]
pub fn verify(id: &Hash, index: u64, count: u64, path: &[Hash], root: &Hash) -> bool {
    if index >= count {
        return false;
    }
    let mut at = index;
    let mut last = count - 1;
    let mut hash = leaf_hash(id);
    for sibling in path {
        if last == 0 {
            return false;
        }
        if at % 2 == 1 || at == last {
            hash = node_hash(sibling, &hash);
            while at.is_multiple_of(2) && at != 0 {
                at >>= 1;
                last >>= 1;
            }
        } else {
            hash = node_hash(&hash, sibling);
        }
        at >>= 1;
        last >>= 1;
    }
    last == 0 && hash == *root
}
