//! A list of serial numbers with a Merkle tree, which proves that a number is or is not in it (protocol section 35).

use ledger::{Hash, Subject, history};
use serde::{Deserialize, Serialize};
use systems::supply_chain::records::serial_id;

/// Ids under each stored subtree root; a power of two.
const BLOCK: usize = 256;
/// The byte with which RFC 6962 begins the hash of an inner node.
const NODE_PREFIX: u8 = 1;

/// The serial numbers of a series that is no range.
pub(crate) struct SerialList {
    lot: Subject,
    /// One on each line, in the order of their labels.
    text: String,
    /// Ascending.
    ids: Vec<Hash>,
    /// The subtree root of each [`BLOCK`] ids, so that a proof need not hash the whole list.
    blocks: Vec<Hash>,
    root: Hash,
}

/// An id and its RFC 6962 inclusion path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LeafProof {
    pub(crate) id: Hash,
    pub(crate) index: u64,
    pub(crate) path: Vec<Hash>,
}

/// The root above a level of nodes, and the inclusion path of one of them.
struct Ascent {
    root: Hash,
    path: Vec<Hash>,
}

/// Hashes from the node `at` of `level` up to the root. An unpaired node moves up, which gives RFC 6962's tree.
fn climb(mut level: Vec<Hash>, mut at: usize) -> Ascent {
    let mut path = Vec::new();
    while level.len() > 1 {
        let sibling = at ^ 1;
        path.extend(level.get(sibling));
        let parent = |pair: &[Hash]| match pair {
            [left, right] => Hash::of_parts(&[&[NODE_PREFIX], left.as_bytes(), right.as_bytes()]),
            _ => pair[0],
        };
        level = level.chunks(2).map(parent).collect();
        at /= 2;
    }
    let root = level.first().copied().unwrap_or_else(|| Hash::of(b""));
    Ascent { root, path }
}

impl SerialList {
    /// From a text with one serial number on each line.
    pub(crate) fn new(lot: &Subject, text: String) -> Self {
        let mut ids: Vec<Hash> = text.lines().map(|serial| serial_id(lot, serial)).collect();
        ids.sort_unstable();
        let blocks: Vec<Hash> = ids.chunks(BLOCK).map(history::root).collect();
        Self {
            lot: lot.clone(),
            root: climb(blocks.clone(), 0).root,
            text,
            ids,
            blocks,
        }
    }

    pub(crate) fn root(&self) -> Hash {
        self.root
    }

    pub(crate) fn count(&self) -> u32 {
        u32::try_from(self.ids.len()).unwrap_or(u32::MAX)
    }

    /// The ids under the root, ascending. They can be published: none shows its serial number.
    pub(crate) fn ids(&self) -> &[Hash] {
        &self.ids
    }

    /// The serial numbers, in the order of their labels.
    pub(crate) fn serials(&self) -> std::str::Lines<'_> {
        self.text.lines()
    }

    pub(crate) fn contains(&self, serial: &str) -> bool {
        self.ids.binary_search(&serial_id(&self.lot, serial)).is_ok()
    }

    /// The leaf of a serial number; if it is not in the list, the one or two leaves next to where it would be.
    pub(crate) fn prove(&self, serial: &str) -> Vec<LeafProof> {
        let indices = match self.ids.binary_search(&serial_id(&self.lot, serial)) {
            Ok(index) => index..index + 1,
            Err(index) => index.saturating_sub(1)..self.ids.len().min(index + 1),
        };
        indices.map(|index| self.prove_leaf(index)).collect()
    }

    /// The proof of the id at an index below the count.
    pub(crate) fn prove_leaf(&self, index: usize) -> LeafProof {
        let block = self.ids.iter().skip(index - index % BLOCK).take(BLOCK);
        let leaves = block.map(|id| ledger::merkle::leaf(id.as_bytes())).collect();
        let mut path = climb(leaves, index % BLOCK).path;
        path.extend(climb(self.blocks.clone(), index / BLOCK).path);
        LeafProof {
            id: self.ids[index],
            index: index as u64,
            path,
        }
    }
}

/// Whether the list with this root and count has the id; `None` if the leaves prove neither.
pub(crate) fn verify(root: &Hash, count: u32, id: &Hash, leaves: &[LeafProof]) -> Option<bool> {
    let count = u64::from(count);
    let is_proved = |leaf: &LeafProof| history::verify(&leaf.id, leaf.index, count, &leaf.path, root);
    match leaves {
        _ if !leaves.iter().all(is_proved) => None,
        [leaf] if leaf.id == *id => Some(true),
        [first] if first.index == 0 && *id < first.id => Some(false),
        [last] if last.index + 1 == count && last.id < *id => Some(false),
        [low, high] if low.index + 1 == high.index && low.id < *id && *id < high.id => Some(false),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_serial_is_proved_present_or_absent() {
        let lot = Subject::validators();
        for count in [1, 2, 3, 256, 257, 777] {
            let list = SerialList::new(&lot, (0..count).map(|number| format!("S{number}\n")).collect());
            assert_eq!(list.root(), history::root(list.ids()));
            for number in (0..2 * count + 9).step_by(1 + count as usize / 20) {
                let serial = format!("S{number}");
                let id = serial_id(&lot, &serial);
                let mut leaves = list.prove(&serial);
                assert_eq!(verify(&list.root(), count, &id, &leaves), Some(number < count));
                leaves.pop();
                assert_eq!(verify(&list.root(), count, &id, &leaves), None);
            }
        }
    }
}
