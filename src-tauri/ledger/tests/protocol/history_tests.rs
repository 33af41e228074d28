//! Tests the append-only history tree against RFC 6962 and the `tlog_tiles` crate.

use crate::testing::Stored;
use ledger::Hash;
use ledger::history::*;
use proptest::prelude::*;

fn sample_ids(count: u64) -> Vec<Hash> {
    (0..count).map(|at| Hash::of(&at.to_be_bytes())).collect()
}

/// The recursive definition of RFC 6962, 2.1.
fn reference_root(ids: &[Hash]) -> Hash {
    match ids {
        [] => Hash::of(b""),
        [one] => leaf_hash(one),
        many => {
            let split = many.len().next_power_of_two() / 2;
            let [left, right] = [&many[..split], &many[split..]].map(reference_root);
            Hash::of_parts(&[&[1], left.as_bytes(), right.as_bytes()])
        }
    }
}

#[test]
fn frontier_and_stored_tree_match_rfc_roots_and_paths() {
    let ids = sample_ids(70);
    let mut stored = Stored::default();
    let mut frontier = Frontier::default();
    for count in 0..=ids.len() {
        let size = count as u64;
        let so_far = &ids[..count];
        let root = reference_root(so_far);
        assert_eq!(frontier.root(), root, "{count}");
        assert_eq!(stored_root(size, &stored).unwrap(), root);
        assert_eq!(Frontier::from_bytes(&frontier.to_bytes()), Some(frontier.clone()));
        for (at, id) in (0..).zip(so_far) {
            let path = prove(size, at, &stored).unwrap();
            assert!(verify(id, at, size, &path, &root), "{at} of {count}");
            assert!(!verify(id, at + 1, size, &path, &root));
            assert!(!verify(&Hash::of(b"other"), at, size, &path, &root));
            let hashes = path.iter().map(|hash| StoredHash(hash.0)).collect();
            let reference =
                tlog_tiles::check_record(&hashes, size, StoredHash(root.0), at, tlog_tiles::record_hash(&id.0));
            assert!(reference.is_ok());
        }
        if let Some(id) = ids.get(count) {
            stored.push(size, id);
            frontier.push(id);
        }
    }
}

proptest! {
    #[test]
    fn rejects_extended_shortened_or_altered_path(count in 1_u64..100, at in 0_u64..100, cut in 0_usize..8) {
        let (ids, at) = (sample_ids(count), at % count);
        let mut stored = Stored::default();
        for (index, id) in (0..).zip(&ids) {
            stored.push(index, id);
        }
        let (path, root, id) = (prove(count, at, &stored).unwrap(), root(&ids), ids[at as usize]);
        let mut longer = path.clone();
        longer.push(root);
        prop_assert!(!verify(&id, at, count, &longer, &root));
        if let Some(cut) = (!path.is_empty()).then(|| cut % path.len()) {
            let (mut shorter, mut other) = (path.clone(), path.clone());
            shorter.remove(cut);
            other[cut].0[0] ^= 1;
            prop_assert!(!verify(&id, at, count, &shorter, &root));
            prop_assert!(!verify(&id, at, count, &other, &root));
        }
    }

    #[test]
    fn frontier_decoding_never_panics_and_round_trips(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        if let Some(frontier) = Frontier::from_bytes(&bytes) {
            prop_assert_eq!(frontier.to_bytes(), bytes);
        }
    }
}
