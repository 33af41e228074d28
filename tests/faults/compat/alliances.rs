//! Tests that the alliance of each release goes straight to the newest rule set, and then records business.

use super::upgrade::{alliance_fixture, rule_set_history};
use super::{assert_runs, confirm_clock, extract, run};
use crate::processes::{VALIDATORS, ValidatorProcess, validator_dir, wait_until};
use systems::RuleSet;
use test_support::TempFolder;

const IMPORT: &str = "import more.csv --as products --data lane/validator-1";

fn assert_goes_to_newest_set(scratch: &TempFolder, validators: usize, released: RuleSet) {
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
    let folders = Vec::from_iter((1..=validators).map(|number| format!("lane/validator-{number}")));
    // A sole validator has no peer that must find it.
    let options: &[&str] = if validators == 1 {
        &["--views", "--port", "0"]
    } else {
        &["--views"]
    };
    let start = |at| ValidatorProcess::start_with(&validator_dir(scratch.path(), at), options);
    let running = Vec::from_iter((0..validators).map(start));
    for folder in &folders {
        confirm_clock(scratch, folder);
    }
    if released < RuleSet::Five {
        let refused = run(scratch, IMPORT);
        let text = String::from_utf8_lossy(&[refused.stdout, refused.stderr].concat()).into_owned();
        assert!(!refused.status.success() && text.contains("approve"), "{text}");
    }
    for folder in &folders {
        assert_runs(scratch, &format!("network approve-rules --data {folder}"));
    }
    let sets = || rule_set_history(&scratch.join("lane/validator-1"));
    wait_until(|| sets() == [released, RuleSet::NEWEST], || format!("{:?}", sets()));
    assert_runs(scratch, IMPORT);
    drop(running);
    assert_runs(scratch, "fsck --data lane/validator-1");
}

#[test]
fn alliance_of_the_first_release() {
    assert_goes_to_newest_set(&alliance_fixture("first-to-newest"), VALIDATORS, RuleSet::One);
}

#[test]
fn alliances_of_the_later_releases() {
    for (archive, released) in [
        ("5fc36cd6.zip", RuleSet::Two),
        ("c9197422.zip", RuleSet::Three),
        ("536ddc57.zip", RuleSet::Four),
        ("70a205e07.zip", RuleSet::Five),
    ] {
        assert_goes_to_newest_set(&extract(archive, "to-newest"), 1, released);
    }
}
