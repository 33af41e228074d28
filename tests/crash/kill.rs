//! Tests that `kill -9` at random moments under load loses no acknowledged record.

use crate::common::{create_ledger, open};
use crate::support::{SeededRng, assert_healthy, assert_records_stored, child_command, is_long_run, parse_acks};
use ledger::Hash;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::Stdio;
use test_support::TempFolder;

/// Minimum number of acknowledgements before each kill, and the maximum number added at random.
const MIN_ACKS: usize = 1000;
const MAX_EXTRA_ACKS: usize = 1500;
/// A new ledger is created after this many kills, so that a long run does not check an ever-growing one.
const KILLS_PER_LEDGER: usize = 5;

/// Kills a node after reading `target` acknowledgements from its pipe. Returns all ids that it acknowledged.
fn kill_after_acks(ledger: &Path, seed: u64, target: usize) -> Vec<Hash> {
    let mut child = child_command()
        .arg("load")
        .arg(ledger)
        .arg(seed.to_string())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut pipe = BufReader::new(child.stdout.take().unwrap());
    let mut output = String::new();
    for _ in 0..target {
        let read = pipe.read_line(&mut output).unwrap();
        assert!(read > 0, "the node ended on its own: {:?}", child.wait());
    }
    child.kill().unwrap();
    // Output written before the process died also counts as acknowledged.
    pipe.read_to_string(&mut output).unwrap();
    let ended = child.wait().unwrap();
    assert!(!ended.success(), "the node was not killed but ended");
    parse_acks(&output)
}

#[test]
fn kill_loses_no_acknowledged_record() {
    let mut rng = SeededRng::new("kill");
    let kills = if is_long_run() { 100 } else { 5 };
    let mut count = 0;
    let mut survived = 0;
    while survived < kills {
        let scratch = TempFolder::new("kill");
        let ledger = scratch.join("ledger");
        create_ledger(&ledger);
        let mut logged = Vec::new();
        for _ in 0..KILLS_PER_LEDGER.min(kills - survived) {
            let target = MIN_ACKS + rng.below(MAX_EXTRA_ACKS);
            let ids = kill_after_acks(&ledger, rng.next_u64(), target);
            assert!(ids.len() >= target);
            count += ids.len();
            logged.extend(ids);
            let opened = open(&ledger).unwrap();
            assert_healthy(&opened);
            assert_records_stored(&opened, &logged);
            survived += 1;
        }
    }
    println!("{survived} kills survived, {count} acknowledgements");
}
