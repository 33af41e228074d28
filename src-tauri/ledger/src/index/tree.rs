//! Stores the subject index as nodes of sixteen children, so that a lookup reads one node per four key bits. The hashes
//! are those of the binary tree; the radix affects storage only. Nothing is ever deleted.

use std::collections::BTreeMap;
use std::ops::Range;

use super::range_hashes::RangeHashes;
use super::{EMPTY, IndexProof, OtherLeaf, inner_hash, leaf_hash};
use crate::hash::Hash;

/// A node's position: the leading nibbles (4 bits each) of the keys under it, empty for the root. Ordered like its
/// bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NibblePath {
    /// Number of nibbles, at most the 64 of a key.
    depth: u8,
    /// Two per byte, zero-padded.
    nibbles: [u8; 32],
}

impl NibblePath {
    /// The node's storage key: the number of nibbles in one byte, then two nibbles per byte.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        [&[self.depth], &self.nibbles[..usize::from(self.depth.div_ceil(2))]].concat()
    }

    /// Returns the child, 0–15, of the node at this path that leads to `key`.
    fn child_index(&self, key: &Hash) -> u8 {
        let byte = key.0[usize::from(self.depth / 2)];
        if self.depth.is_multiple_of(2) {
            byte >> 4
        } else {
            byte & 15
        }
    }

    fn child(mut self, at: u8) -> Self {
        self.nibbles[usize::from(self.depth / 2)] |= if self.depth.is_multiple_of(2) { at << 4 } else { at };
        self.depth += 1;
        self
    }
}

/// The content of one of a node's sixteen children, or of a range of them.
#[derive(Clone, Copy)]
enum Subtree {
    /// No subject.
    Empty,
    /// Exactly one subject, with its index key and value hash.
    Leaf { key: Hash, value: Hash },
    /// Two or more subjects; under a single child they have their own node.
    Inner,
}

/// A node of the stored index.
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// Bitmap of the non-empty children; child 0 is the most significant bit.
    occupied: u16,
    /// Bitmap of the children that are leaves.
    leaves: u16,
    /// In child order: key and value of a leaf, or the root of an inner child.
    hashes: Vec<Hash>,
    /// Not persisted.
    cached: RangeHashes,
}

impl PartialEq for Node {
    fn eq(&self, other: &Self) -> bool {
        (self.occupied, self.leaves, &self.hashes) == (other.occupied, other.leaves, &other.hashes)
    }
}

impl Eq for Node {}

/// Stored bytes that are not a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("stored bytes are not an index node")]
pub struct NodeError;

/// Returns the bitmap of a range of children.
fn child_mask(children: &Range<u8>) -> u16 {
    let from = |first: u8| u16::MAX.unbounded_shr(u32::from(first));
    from(children.start) & !from(children.end)
}

impl Node {
    /// The root of the subtree under this node.
    #[must_use]
    pub fn hash(&self) -> Hash {
        self.range_hash(0..16)
    }

    /// Returns the offset in `hashes` of a child's first hash.
    fn hash_offset(&self, at: u8) -> usize {
        let earlier = child_mask(&(0..at));
        ((self.occupied & earlier).count_ones() + (self.leaves & earlier).count_ones()) as usize
    }

    fn subtree(&self, range: &Range<u8>) -> Subtree {
        match self.occupied & child_mask(range) {
            0 => Subtree::Empty,
            one if one.is_power_of_two() && self.leaves & one != 0 => {
                let place = self.hash_offset(range.start);
                Subtree::Leaf {
                    key: self.hashes[place],
                    value: self.hashes[place + 1],
                }
            }
            _ => Subtree::Inner,
        }
    }

    fn range_hash(&self, range: Range<u8>) -> Hash {
        if let Some(known) = self.cached.get(&range) {
            return known;
        }
        match self.subtree(&range) {
            Subtree::Empty => EMPTY,
            Subtree::Leaf { key, value } => leaf_hash(&key, &value),
            Subtree::Inner if range.len() == 1 => self.hashes[self.hash_offset(range.start)],
            Subtree::Inner => {
                let middle = range.start.midpoint(range.end);
                inner_hash(
                    &self.range_hash(range.start..middle),
                    &self.range_hash(middle..range.end),
                )
            }
        }
    }

    /// Like [`Node::range_hash`], but caches each hash that it calculates.
    fn hash_and_cache(&mut self, range: Range<u8>) -> Hash {
        if let Some(known) = self.cached.get(&range) {
            return known;
        }
        let hash = match self.subtree(&range) {
            Subtree::Empty => return EMPTY,
            Subtree::Inner if range.len() == 1 => return self.hashes[self.hash_offset(range.start)],
            Subtree::Leaf { key, value } => leaf_hash(&key, &value),
            Subtree::Inner => {
                let middle = range.start.midpoint(range.end);
                let left = self.hash_and_cache(range.start..middle);
                let right = self.hash_and_cache(middle..range.end);
                inner_hash(&left, &right)
            }
        };
        // The parent holds the root of the whole node.
        if range.len() < 16 {
            self.cached.set(&range, hash);
        }
        hash
    }

    /// Sets a child to a leaf (key and value) or an inner node (its root).
    fn set_child(&mut self, at: u8, child: &[Hash]) {
        let place = self.hash_offset(at)..self.hash_offset(at + 1);
        let bit = child_mask(&(at..at + 1));
        self.hashes.splice(place, child.iter().copied());
        self.occupied |= bit;
        self.leaves = if child.len() == 2 {
            self.leaves | bit
        } else {
            self.leaves & !bit
        };
        self.cached.invalidate(at);
    }

    /// The length of [`Node::to_bytes`].
    #[must_use]
    pub const fn size(&self) -> usize {
        4 + 32 * self.hashes.len()
    }

    /// Encodes the bitmap of non-empty children (16 bits, child 0 most significant), the bitmap of leaves (16 bits),
    /// then in order 64 bytes of key and value per leaf and 32 bytes of hash per inner child.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(self.size());
        bytes.extend([self.occupied, self.leaves].into_iter().flat_map(u16::to_be_bytes));
        self.hashes.iter().for_each(|hash| bytes.extend_from_slice(&hash.0));
        bytes
    }

    /// Decodes the output of [`Node::to_bytes`].
    ///
    /// # Errors
    /// If the bytes are not an encoded node.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, NodeError> {
        let ([a, b, c, d], rest) = bytes.split_first_chunk::<4>().ok_or(NodeError)?;
        let (hashes, remainder) = rest.as_chunks::<32>();
        let node = Self {
            occupied: u16::from_be_bytes([*a, *b]),
            leaves: u16::from_be_bytes([*c, *d]),
            hashes: hashes.iter().map(|hash| Hash(*hash)).collect(),
            cached: RangeHashes::default(),
        };
        let fits = node.leaves & !node.occupied == 0 && node.hash_offset(16) == hashes.len() && remainder.is_empty();
        fits.then_some(node).ok_or(NodeError)
    }
}

/// Storage for index nodes. Only the newest version of each node is stored.
pub trait IndexStore {
    /// The read error.
    type Error;

    /// The node at `path`, if there is one.
    ///
    /// # Errors
    /// If it cannot be read.
    fn get(&self, path: &NibblePath) -> Result<Option<Node>, Self::Error>;
}

/// An in-memory store, for tests and as the overlay of a candidate block.
impl IndexStore for BTreeMap<NibblePath, Node> {
    type Error = std::convert::Infallible;

    fn get(&self, path: &NibblePath) -> Result<Option<Node>, Self::Error> {
        Ok(BTreeMap::get(self, path).cloned())
    }
}

/// The result of an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpdateBatch {
    /// The root afterwards.
    pub root: Hash,
    /// The nodes to write, each replacing the one at its path.
    pub nodes: Vec<(NibblePath, Node)>,
}

/// The root of the stored index.
///
/// # Errors
/// If the store cannot be read.
pub fn root<S: IndexStore>(store: &S) -> Result<Hash, S::Error> {
    Ok(store.get(&NibblePath::default())?.map_or(EMPTY, |node| node.hash()))
}

/// Sets the value hash of each key. The store is not changed; the caller writes [`UpdateBatch::nodes`]. If a key
/// repeats, the last value wins.
///
/// # Errors
/// If the store cannot be read.
pub fn update<S: IndexStore>(store: &S, changes: &[(Hash, Hash)]) -> Result<UpdateBatch, S::Error> {
    let changes: Vec<(Hash, Hash)> = changes
        .iter()
        .copied()
        .collect::<BTreeMap<_, _>>()
        .into_iter()
        .collect();
    if changes.is_empty() {
        return Ok(UpdateBatch {
            root: root(store)?,
            nodes: Vec::new(),
        });
    }
    let mut nodes = Vec::with_capacity(2 * changes.len());
    let path = NibblePath::default();
    let node = store.get(&path)?.unwrap_or_default();
    let root = apply_changes(store, path, node, &changes, &mut nodes)?;
    Ok(UpdateBatch { root, nodes })
}

/// Applies sorted `changes`, all under `path`, to `node`; returns its new hash.
fn apply_changes<S: IndexStore>(
    store: &S,
    path: NibblePath,
    mut node: Node,
    changes: &[(Hash, Hash)],
    nodes: &mut Vec<(NibblePath, Node)>,
) -> Result<Hash, S::Error> {
    for group in changes.chunk_by(|(a, _), (b, _)| path.child_index(a) == path.child_index(b)) {
        let at = path.child_index(&group[0].0);
        let below = path.child(at);
        match (node.subtree(&(at..at + 1)), group) {
            (Subtree::Empty, [(key, value)]) => node.set_child(at, &[*key, *value]),
            (Subtree::Leaf { key: existing, .. }, [(key, value)]) if existing == *key => {
                node.set_child(at, &[*key, *value])
            }
            (Subtree::Empty, _) => node.set_child(at, &[apply_changes(store, below, Node::default(), group, nodes)?]),
            (Subtree::Leaf { key, value }, _) => {
                // The existing leaf moves down into a new node with the added keys.
                let mut joined = group.to_vec();
                if let Err(place) = group.binary_search_by_key(&key, |(key, _)| *key) {
                    joined.insert(place, (key, value));
                }
                node.set_child(at, &[apply_changes(store, below, Node::default(), &joined, nodes)?]);
            }
            (Subtree::Inner, _) => {
                let existing = store.get(&below)?.unwrap_or_default();
                node.set_child(at, &[apply_changes(store, below, existing, group, nodes)?]);
            }
        }
    }
    let hash = node.hash_and_cache(0..16);
    nodes.push((path, node));
    Ok(hash)
}

/// A key's value in the index, with its proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lookup {
    /// The value's hash; none if the key is absent.
    pub value: Option<Hash>,
    /// Proof of presence or absence.
    pub proof: IndexProof,
}

/// Looks a key up and proves the answer.
///
/// # Errors
/// If the store cannot be read.
pub fn prove<S: IndexStore>(store: &S, key: &Hash) -> Result<Lookup, S::Error> {
    let mut siblings = Vec::new();
    let mut path = NibblePath::default();
    let mut end = Subtree::Empty;
    while let Some(node) = store.get(&path)? {
        let at = path.child_index(key);
        let mut range = 0..16;
        end = node.subtree(&range);
        while range.len() > 1 && matches!(end, Subtree::Inner) {
            let middle = range.start.midpoint(range.end);
            let (on_path, sibling) = if at < middle {
                (range.start..middle, middle..range.end)
            } else {
                (middle..range.end, range.start..middle)
            };
            siblings.push(node.range_hash(sibling));
            end = node.subtree(&on_path);
            range = on_path;
        }
        if !matches!(end, Subtree::Inner) {
            break;
        }
        path = path.child(at);
    }
    siblings.reverse();
    let (value, leaf) = match end {
        Subtree::Leaf { key: existing, value } if existing == *key => (Some(value), None),
        Subtree::Leaf { key, value } => (None, Some(OtherLeaf { key, value })),
        Subtree::Empty | Subtree::Inner => (None, None),
    };
    Ok(Lookup {
        value,
        proof: IndexProof { leaf, siblings },
    })
}
