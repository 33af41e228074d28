//! Tests the Merkle tree of a block's records and its inclusion proofs.

use ledger::Hash;
use ledger::merkle::*;
use proptest::prelude::*;

fn sample_leaves(count: usize) -> Vec<Hash> {
    (0..count).map(|at| Hash::of(&at.to_be_bytes())).collect()
}

/// CVE-2012-2459: if the last hash of an odd level is simply duplicated, two lists share a root. The header's count and
/// the rejection of a sibling equal to the current hash make the longer list unprovable.
#[test]
fn distinguishes_two_lists_with_the_same_root() {
    let honest = sample_leaves(3);
    let mut forged = honest.clone();
    forged.push(honest[2]);
    assert_eq!(root(&honest), root(&forged), "the attack works on the bare rule");
    let root = root(&honest);
    let proof = prove(&forged, 3).unwrap();
    assert!(!proof.verify(&honest[2], &root), "the copied path element is refused");
    let with_header_count = InclusionProof { count: 3, ..proof };
    assert!(
        !with_header_count.verify(&honest[2], &root),
        "the header's count leaves no place for it"
    );
    assert!(
        prove(&honest, 2).unwrap().verify(&honest[2], &root),
        "the honest proof verifies"
    );
}

#[test]
fn inner_node_cannot_pose_as_leaf() {
    let leaves = sample_leaves(4);
    let upper = [root(&leaves[..2]), root(&leaves[2..])];
    assert_eq!(
        root(&upper),
        root(&leaves),
        "the rule alone does not distinguish levels"
    );
    let bytes = [upper[0].0, upper[1].0].concat();
    assert_ne!(leaf(&bytes), root(&leaves), "but no record's bytes have a node's hash");
}

#[test]
fn handles_empty_and_single_leaf_trees() {
    assert_eq!(root(&[]), Hash::of(b""));
    assert_eq!(root(&sample_leaves(1)), sample_leaves(1)[0]);
    assert_eq!(prove(&[], 0), None);
    assert!(
        !InclusionProof {
            index: 0,
            count: 0,
            path: vec![]
        }
        .verify(&Hash::of(b""), &Hash::of(b""))
    );
}

proptest! {
    #[test]
    fn proves_every_leaf_and_no_other(count in 1_usize..40, wrong in 0_usize..40) {
        let leaves = sample_leaves(count);
        let root = root(&leaves);
        for (at, leaf) in leaves.iter().enumerate() {
            let proof = prove(&leaves, at).unwrap();
            prop_assert!(proof.verify(leaf, &root));
            prop_assert!(wrong % count == at || !proof.verify(&leaves[wrong % count], &root));
            let mut longer = proof.clone();
            longer.path.push(*leaf);
            prop_assert!(!longer.verify(leaf, &root));
            let shorter = InclusionProof { path: proof.path.iter().skip(1).copied().collect(), ..proof };
            prop_assert!(count == 1 || !shorter.verify(leaf, &root));
        }
    }
}
