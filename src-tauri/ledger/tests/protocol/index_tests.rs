//! Tests the subject index's roots and proofs against the `jmt` crate.

use std::collections::BTreeMap;

use jmt::mock::MockTreeStore;
use jmt::{KeyHash, Sha256Jmt};
use ledger::Hash;
use ledger::index::*;
use proptest::prelude::*;

/// Generates keys with long common prefixes, so that they diverge deep in the tree.
fn clustered_key(seed: u16) -> Hash {
    let mut key = Hash::of(&seed.to_be_bytes());
    let shared = usize::from(seed % 7) * 2;
    key.0[..shared].fill(if seed.is_multiple_of(3) { 0xA5 } else { 0xA4 });
    key
}

fn batches_strategy() -> impl Strategy<Value = Vec<Vec<(u16, Vec<u8>)>>> {
    let change = (0_u16..400, proptest::collection::vec(any::<u8>(), 1..8));
    proptest::collection::vec(proptest::collection::vec(change, 1..40), 1..6)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn roots_and_proofs_match_jmt(batches in batches_strategy(), queries in proptest::collection::vec(0_u16..800, 20)) {
        let reference_store = MockTreeStore::default();
        let reference = Sha256Jmt::new(&reference_store);
        let mut store: BTreeMap<NibblePath, Node> = BTreeMap::new();
        let mut expected: BTreeMap<Hash, Vec<u8>> = BTreeMap::new();
        for (version, batch) in (0..).zip(&batches) {
            let changes: BTreeMap<Hash, Vec<u8>> = batch.iter().map(|(seed, value)| (clustered_key(*seed), value.clone())).collect();
            let values = changes.iter().map(|(key, value)| (KeyHash(key.0), Some(value.clone())));
            let (their_root, update_batch) = reference.put_value_set(values, version).unwrap();
            reference_store.write_tree_update_batch(update_batch).unwrap();
            let list: Vec<_> = changes.iter().map(|(key, value)| (*key, Hash::of(value))).collect();
            let update = update(&store, &list).unwrap();
            prop_assert_eq!(update.root.0, their_root.0);
            for (path, node) in update.nodes {
                prop_assert_eq!(&Node::from_bytes(&node.to_bytes()).unwrap(), &node);
                store.insert(path, node);
            }
            expected.extend(changes);
            prop_assert_eq!(root(&store).unwrap().0, their_root.0);
        }
        let version = batches.len() as u64 - 1;
        let root = root(&store).unwrap();
        for key in queries.into_iter().map(clustered_key) {
            let found = prove(&store, &key).unwrap();
            let (their_value, their_proof) = reference.get_with_proof(KeyHash(key.0), version).unwrap();
            prop_assert_eq!(found.value, expected.get(&key).map(|value| Hash::of(value)));
            prop_assert_eq!(&their_value, &expected.get(&key).cloned());
            let count = serde_json::to_value(&their_proof).unwrap()["siblings"].as_array().unwrap().len();
            prop_assert_eq!(found.proof.siblings.len(), count);
            prop_assert_eq!(found.value.is_some_and(|value| found.proof.verify_presence(&root, &key, &value)), found.value.is_some());
            prop_assert_eq!(found.proof.verify_absence(&root, &key), found.value.is_none());
            prop_assert!(!found.proof.verify_presence(&root, &key, &Hash::of(b"another value")));
        }
    }

    #[test]
    fn node_decoding_never_panics_and_round_trips(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        if let Ok(node) = Node::from_bytes(&bytes) {
            prop_assert_eq!(node.to_bytes(), bytes);
        }
    }
}

#[test]
fn empty_index_proves_absence() {
    let store: BTreeMap<NibblePath, Node> = BTreeMap::new();
    let found = prove(&store, &clustered_key(1)).unwrap();
    assert_eq!((found.value, root(&store).unwrap()), (None, EMPTY));
    assert!(found.proof.verify_absence(&EMPTY, &clustered_key(1)));
}

#[test]
fn absence_proof_needs_leaf_on_the_key_path() {
    let mut store: BTreeMap<NibblePath, Node> = BTreeMap::new();
    let entries: Vec<_> = (0..50).map(|seed| (Hash::of(&[seed]), Hash::of(b"value"))).collect();
    store.extend(update(&store, &entries).unwrap().nodes);
    let root = root(&store).unwrap();
    let absent = Hash::of(b"absent");
    let key_bit = |key: &Hash, at: usize| key.0[at / 8] >> (7 - at % 8) & 1;
    // Reuse a present key's proof as an absence proof, with that key as the other leaf.
    for (key, value) in &entries {
        let mut proof = prove(&store, key).unwrap().proof;
        proof.leaf = Some(OtherLeaf {
            key: *key,
            value: *value,
        });
        let n = proof.siblings.len();
        let agrees = (0..n).all(|at| key_bit(key, at) == key_bit(&absent, at));
        assert_eq!(proof.verify_absence(&root, &absent), agrees);
        assert!(!proof.verify_absence(&root, key), "a leaf is not its own absence");
        assert!(!proof.verify_presence(&root, key, value), "presence has no other leaf");
    }
}
