//! Tests light nodes against a validator whose operator replaced its ledger with one rebuilt from the first block. All
//! hashes and record signatures in it are valid; only the quorum is missing.

use crate::byzantine_peer::sign_certificate;
use crate::testnet::{Testnet, VALIDATORS, vote_key, wait};
use ledger::Header;
use std::path::Path;
use test_support::TempFolder;

/// Replaces every block's certificate with one by these signers and returns the number of blocks.
fn recertify(ledger: &Path, signers: &[usize]) -> usize {
    let keys: Vec<_> = signers.iter().map(|at| vote_key(*at)).collect();
    let connection = rusqlite::Connection::open(ledger).unwrap();
    let mut rows: Vec<(i64, Vec<u8>)> = Vec::new();
    {
        let mut statement = connection
            .prepare("SELECT height, header FROM blocks WHERE certificate IS NOT NULL")
            .unwrap();
        let found = statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?))).unwrap();
        rows.extend(found.map(Result::unwrap));
    }
    for (height, header) in &rows {
        let commit = sign_certificate(&Header::parse(header).unwrap(), &keys);
        connection
            .execute(
                "UPDATE blocks SET certificate = ?1 WHERE height = ?2",
                (commit.to_bytes(), height),
            )
            .unwrap();
    }
    rows.len()
}

/// Builds an alliance with a recalled lot, and gives its first validator a ledger of the same genesis with a different
/// recall history, certified by `signers`.
fn testnet_with_forged_ledger(name: &str, signers: &[usize]) -> Testnet {
    let testnet = Testnet::create(name);
    let other = testnet.with_same_genesis(&format!("{name}-other"));
    other.start_and_seed();
    other.recall_lot("a word that was never said");
    other.wait_for_equal_heights(1);
    (0..VALIDATORS).for_each(|at| other.stop(at));
    testnet.stop(0);
    let forged = other.path(0).join("ledger.db");
    let original = testnet.path(0).join("ledger.db");
    assert!(recertify(&forged, signers) > 1);
    for file in ["ledger.db-wal", "ledger.db-shm"] {
        let _none = std::fs::remove_file(testnet.path(0).join(file));
        assert!(!other.path(0).join(file).exists(), "{file} is left");
    }
    std::fs::copy(forged, original).unwrap();
    for file_name in ["votes.db", "votes.db-wal", "votes.db-shm"] {
        let from = other.path(0).join(file_name);
        let to = testnet.path(0).join(file_name);
        let _none = std::fs::remove_file(&to);
        if from.exists() {
            std::fs::copy(from, to).unwrap();
        }
    }
    testnet
}

/// Keys short of a quorum certify nothing: a light node refuses the forged ledger with an error code and syncs from the
/// others.
#[test]
fn light_node_refuses_rebuilt_ledger_without_quorum() {
    for signers in [&[0][..], &[0, 2][..]] {
        let testnet = testnet_with_forged_ledger("forged-database", signers);
        testnet.start(0);
        let folder = TempFolder::new("forged-database-light");
        let light = testnet.start_light(&folder, vec![testnet.descriptors[0].clone()]);
        light.node.follow(vec![testnet.lot.clone()]).unwrap();
        let has_refused = || {
            light.network.notify_outbox();
            !light.peer_stats(&testnet.descriptors[0]).refused.is_empty()
        };
        wait(has_refused, || light.describe_peers());
        println!("{signers:?}: {}", light.describe_peers());
        testnet.assert_consistent(&light);
        assert_eq!(light.node.head(), None, "it accepted a forged block");
        assert!(light.record_ids(&testnet.lot).is_empty());
        light.stop();
        let light = testnet.start_light(
            &folder,
            vec![testnet.descriptors[0].clone(), testnet.descriptors[1].clone()],
        );
        testnet.assert_converges(&light);
        light.stop();
    }
}

/// Control, with one fault too many: signed by three keys, the forged ledger is accepted.
#[test]
fn rebuilt_ledger_signed_by_quorum_is_accepted() {
    let testnet = testnet_with_forged_ledger("forged-database-three", &[0, 2, 3]);
    testnet.start(0);
    let folder = TempFolder::new("forged-database-three-light");
    let light = testnet.start_light(&folder, vec![testnet.descriptors[0].clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    let honest = testnet.validator(1).record_ids(&testnet.lot);
    let accepted = || {
        light.network.notify_outbox();
        let received = light.record_ids(&testnet.lot);
        received.len() > 1 && received != honest
    };
    wait(accepted, || light.describe_peers());
    light.stop();
}
