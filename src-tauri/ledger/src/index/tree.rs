//! The index as stored: nodes of sixteen children, so that a look-up reads one node for four bits of the key. The hashes are
//! those of the binary tree; the sixteen are only how it is cut into rows. Nothing is ever deleted.

use std::collections::BTreeMap;
use std::ops::Range;

use super::{EMPTY, IndexProof, OtherLeaf, inner_hash, leaf_hash};
use crate::hash::Hash;

/// Where a node hangs: the first nibbles (4 bits each) of the keys under it; the root's is empty. Ordered as its bytes are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NibblePath {
    /// How many: at most 64, one for each of a key's.
    depth: u8,
    /// Two a byte, then zeros.
    nibbles: [u8; 32],
}

impl NibblePath {
    /// The key to store a node under: the number of nibbles in one byte, then two nibbles a byte.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        [&[self.depth], &self.nibbles[..usize::from(self.depth.div_ceil(2))]].concat()
    }

    /// Under which child of the node at this path a key stands, 0–15.
    fn towards(&self, key: &Hash) -> u8 {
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

/// What hangs under one of a node's sixteen children, or under several of them together.
#[derive(Clone, Copy)]
enum Subtree {
    /// No subject.
    Empty,
    /// Exactly one, with its index key and its value's hash.
    Leaf { key: Hash, value: Hash },
    /// Two or more; under one child they have a node of their own.
    Inner,
}

/// A node of the stored index.
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// Which children hold something; child 0 is the greatest bit.
    held: u16,
    /// Which of them are leaves.
    leaves: u16,
    /// In the order of the children: key and value of a leaf, the root of an inner one.
    hashes: Vec<Hash>,
    /// The root over each four children, where it is known already. Most blocks change one child of most nodes: then six hashes are made
    /// anew instead of fifteen. It is not stored.
    quarters: [Option<Hash>; 4],
}

impl PartialEq for Node {
    fn eq(&self, other: &Self) -> bool {
        (self.held, self.leaves, &self.hashes) == (other.held, other.leaves, &other.hashes)
    }
}

impl Eq for Node {}

/// Stored bytes that are not a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("stored bytes are not an index node")]
pub struct NodeError;

/// The bits of some children.
fn bits(children: &Range<u8>) -> u16 {
    let from = |first: u8| u16::MAX.unbounded_shr(u32::from(first));
    from(children.start) & !from(children.end)
}

impl Node {
    /// The root of the subtree under this node.
    #[must_use]
    pub fn hash(&self) -> Hash {
        self.range_hash(0..16)
    }

    /// How many of the hashes belong to the children before this one.
    fn before(&self, at: u8) -> usize {
        let earlier = bits(&(0..at));
        ((self.held & earlier).count_ones() + (self.leaves & earlier).count_ones()) as usize
    }

    fn subtree(&self, range: &Range<u8>) -> Subtree {
        match self.held & bits(range) {
            0 => Subtree::Empty,
            one if one.is_power_of_two() && self.leaves & one != 0 => {
                let place = self.before(range.start);
                Subtree::Leaf {
                    key: self.hashes[place],
                    value: self.hashes[place + 1],
                }
            }
            _ => Subtree::Inner,
        }
    }

    fn range_hash(&self, range: Range<u8>) -> Hash {
        if range.len() == 4
            && let Some(known) = self.quarters[usize::from(range.start / 4)]
        {
            return known;
        }
        match self.subtree(&range) {
            Subtree::Empty => EMPTY,
            Subtree::Leaf { key, value } => leaf_hash(&key, &value),
            Subtree::Inner if range.len() == 1 => self.hashes[self.before(range.start)],
            Subtree::Inner => {
                let middle = range.start.midpoint(range.end);
                inner_hash(
                    &self.range_hash(range.start..middle),
                    &self.range_hash(middle..range.end),
                )
            }
        }
    }

    /// As [`Node::hash`], and remembers what it can for the next time.
    fn hash_anew(&mut self) -> Hash {
        for quarter in 0..4 {
            self.quarters[usize::from(quarter)] = Some(self.range_hash(4 * quarter..4 * quarter + 4));
        }
        self.hash()
    }

    /// Makes a child a leaf, given as key and value, or an inner one, given as its root.
    fn set(&mut self, at: u8, child: &[Hash]) {
        let (place, bit) = (self.before(at)..self.before(at + 1), bits(&(at..at + 1)));
        self.hashes.splice(place, child.iter().copied());
        self.held |= bit;
        self.leaves = if child.len() == 2 {
            self.leaves | bit
        } else {
            self.leaves & !bit
        };
        self.quarters[usize::from(at / 4)] = None;
    }

    /// How many bytes [`Node::to_bytes`] gives.
    #[must_use]
    pub const fn size(&self) -> usize {
        4 + 32 * self.hashes.len()
    }

    /// Which children are held (16 bits, child 0 the greatest), which of them are leaves (16 bits), then in order 64 bytes of
    /// key and value for a leaf and 32 bytes of hash for an inner child.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(self.size());
        bytes.extend([self.held, self.leaves].into_iter().flat_map(u16::to_be_bytes));
        self.hashes.iter().for_each(|hash| bytes.extend_from_slice(&hash.0));
        bytes
    }

    /// Reads what [`Node::to_bytes`] wrote.
    ///
    /// # Errors
    /// If the bytes are not that.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, NodeError> {
        let ([a, b, c, d], rest) = bytes.split_first_chunk::<4>().ok_or(NodeError)?;
        let (hashes, over) = rest.as_chunks::<32>();
        let node = Self {
            held: u16::from_be_bytes([*a, *b]),
            leaves: u16::from_be_bytes([*c, *d]),
            hashes: hashes.iter().map(|hash| Hash(*hash)).collect(),
            quarters: [None; 4],
        };
        let fits = node.leaves & !node.held == 0 && node.before(16) == hashes.len() && over.is_empty();
        fits.then_some(node).ok_or(NodeError)
    }
}

/// Where the nodes are kept. A node holds the newest state only.
pub trait IndexStore {
    /// What can go wrong when reading.
    type Error;

    /// The node at `path`, if there is one.
    ///
    /// # Errors
    /// If it cannot be read.
    fn get(&self, path: &NibblePath) -> Result<Option<Node>, Self::Error>;
}

/// A memory of nodes: for tests, and as the overlay of a candidate block.
impl IndexStore for BTreeMap<NibblePath, Node> {
    type Error = std::convert::Infallible;

    fn get(&self, path: &NibblePath) -> Result<Option<Node>, Self::Error> {
        Ok(BTreeMap::get(self, path).cloned())
    }
}

/// What an update changes.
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

/// Sets the value hash of each key. The store is not changed; the caller writes [`UpdateBatch::nodes`]. Of two changes of one
/// key the later counts.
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
    let root = apply(store, path, node, &changes, &mut nodes)?;
    Ok(UpdateBatch { root, nodes })
}

/// Applies sorted `changes`, all under `path`, to `node`; returns its new hash.
fn apply<S: IndexStore>(
    store: &S,
    path: NibblePath,
    mut node: Node,
    changes: &[(Hash, Hash)],
    nodes: &mut Vec<(NibblePath, Node)>,
) -> Result<Hash, S::Error> {
    for group in changes.chunk_by(|(a, _), (b, _)| path.towards(a) == path.towards(b)) {
        let at = path.towards(&group[0].0);
        let below = path.child(at);
        match (node.subtree(&(at..at + 1)), group) {
            (Subtree::Empty, [(key, value)]) => node.set(at, &[*key, *value]),
            (Subtree::Leaf { key: held, .. }, [(key, value)]) if held == *key => node.set(at, &[*key, *value]),
            (Subtree::Empty, _) => node.set(at, &[apply(store, below, Node::default(), group, nodes)?]),
            (Subtree::Leaf { key, value }, _) => {
                // The subject that stood here alone moves down with those that join it.
                let mut joined = group.to_vec();
                if let Err(place) = group.binary_search_by_key(&key, |(key, _)| *key) {
                    joined.insert(place, (key, value));
                }
                node.set(at, &[apply(store, below, Node::default(), &joined, nodes)?]);
            }
            (Subtree::Inner, _) => {
                let held = store.get(&below)?.unwrap_or_default();
                node.set(at, &[apply(store, below, held, group, nodes)?]);
            }
        }
    }
    let hash = node.hash_anew();
    nodes.push((path, node));
    Ok(hash)
}

/// What the index holds for a key, with its proof.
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
        let at = path.towards(key);
        let mut range = 0..16;
        end = node.subtree(&range);
        while range.len() > 1 && matches!(end, Subtree::Inner) {
            let middle = range.start.midpoint(range.end);
            let (ours, beside) = if at < middle {
                (range.start..middle, middle..range.end)
            } else {
                (middle..range.end, range.start..middle)
            };
            siblings.push(node.range_hash(beside));
            end = node.subtree(&ours);
            range = ours;
        }
        if !matches!(end, Subtree::Inner) {
            break;
        }
        path = path.child(at);
    }
    siblings.reverse();
    let (value, leaf) = match end {
        Subtree::Leaf { key: held, value } if held == *key => (Some(value), None),
        Subtree::Leaf { key, value } => (None, Some(OtherLeaf { key, value })),
        Subtree::Empty | Subtree::Inner => (None, None),
    };
    Ok(Lookup {
        value,
        proof: IndexProof { leaf, siblings },
    })
}
