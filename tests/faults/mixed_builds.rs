//! Tests an alliance of two builds and its rolling upgrade to the newer one. `cargo xtask builds` builds the
//! previous release, and names its program in a variable.

use crate::processes::{VALIDATORS, ValidatorProcess, admit, create_network, query_height, validator_dir, wait_until};
use crate::support::query_rows;
use rusqlite::types::Value;
use std::path::Path;
use test_support::TempFolder;

/// The storage format version of a ledger.
fn format_version(data: &str) -> i64 {
    let rows = query_rows(&Path::new(data).join("ledger.db"), "PRAGMA user_version").unwrap();
    match rows[0][0] {
        Value::Integer(form) => form,
        ref other => panic!("{other:?}"),
    }
}

/// Only a switch of the rule set raises the format.
#[test]
#[ignore = "needs SEALROAD_RELEASED_BUILD: `cargo xtask builds` sets it"]
fn validators_of_two_builds_agree() {
    let released = std::env::var("SEALROAD_RELEASED_BUILD").unwrap();
    let scratch = TempFolder::new("builds");
    // The older build creates the network, because it refuses the newer build's format.
    create_network(scratch.path(), Some(&released));
    update_one_by_one(&scratch, &released);
    for at in 0..VALIDATORS {
        assert_eq!(format_version(&validator_dir(scratch.path(), at)), 11);
    }
}

/// Runs two validators of each build, then updates the others, and asserts that all have one chain.
fn update_one_by_one(scratch: &TempFolder, other: &str) {
    let dir_of = |at: usize| validator_dir(scratch.path(), at);
    let mut running: Vec<Option<ValidatorProcess>> = (0..VALIDATORS)
        .map(|at| {
            Some(if at < 2 {
                ValidatorProcess::start(&dir_of(at))
            } else {
                ValidatorProcess::start_build(other, &dir_of(at))
            })
        })
        .collect();
    let wait_for_height = |min_height: u64| {
        let heights = || (0..2).map(|at| query_height(&dir_of(at))).collect::<Vec<_>>();
        wait_until(
            || heights().iter().all(|one| *one >= min_height),
            || format!("{:?}, awaited {min_height}", heights()),
        );
    };
    // Neither build has a quorum on its own.
    for newcomer in [101, 102] {
        assert_eq!(admit(&[], &dir_of(0), newcomer), "confirmed", "two of each build");
    }
    // Upgrade one validator at a time while records are confirmed.
    for (at, place) in running.iter_mut().enumerate().skip(2) {
        *place = None;
        *place = Some(ValidatorProcess::start(&dir_of(at)));
        let newcomer = 103 + u8::try_from(at).unwrap();
        assert_eq!(
            admit(&[], &dir_of(at), newcomer),
            "confirmed",
            "{at} is of the newer build"
        );
    }
    let reached = query_height(&dir_of(0));
    wait_for_height(reached);
    wait_until(
        || (0..VALIDATORS).all(|at| query_height(&dir_of(at)) >= reached),
        || format!("awaited {reached}"),
    );
    drop(running);
    let blocks = |at: usize| {
        let ledger = std::path::Path::new(&dir_of(at)).join("ledger.db");
        let rows = crate::support::query_rows(&ledger, "SELECT height, id FROM blocks ORDER BY height").unwrap();
        assert!(crate::processes::is_clean(dir_of(at)));
        rows[..usize::try_from(reached).unwrap()].to_vec()
    };
    let first = blocks(0);
    assert!((1..VALIDATORS).all(|at| blocks(at) == first), "more than one chain");
}
