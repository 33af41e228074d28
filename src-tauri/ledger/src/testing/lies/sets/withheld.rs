//! Test cases that withhold a validator set change together with its reversal, so that the set appears unchanged. Also
//! covers a head that is not later than the changes below it.

use serde_json::json;

use super::{PROVED, QUORUM_CHECK, SELF_CERTIFIED, Truth};
use crate::ids::Time;
use crate::testing::lies::{Change, Lie, forgery, good, replace_op};
use crate::testing::{SETS, certificate_of, changed_alliance, changed_at};

/// A height, and the set that its header names as the next.
type SetChangeAt = (u64, &'static [(&'static str, u64)]);

/// Only the parties that sign the shipment's records.
const AUTHOR_VALIDATORS: &[(&str, u64)] = &[("carrier", 1), ("exporter", 1)];
const NEUTRAL_VALIDATORS: &[(&str, u64)] = &[("chamber", 1), ("port", 1)];

/// Evidence of a ledger with these changes, without those at `withheld`. The shipment's blocks have the heights 1 to 4.
fn evidence_without(changes: &[SetChangeAt], withheld: &[u64]) -> Change {
    let mut evidence = good(&changed_at(SETS[0], changes));
    evidence.sets.retain(|change| !withheld.contains(&change.header.height));
    Change::Text(String::from_utf8(evidence.to_bytes().unwrap()).unwrap())
}

pub(super) fn forgeries() -> Vec<Lie> {
    let whole = |name, changes: &[SetChangeAt], withheld: &[u64]| Lie {
        change: evidence_without(changes, withheld),
        ..forgery(name, QUORUM_CHECK, Vec::new())
    };
    let mut cases = vec![
        whole(
            "changes to the authors and back withheld, as form 1",
            &[(2, AUTHOR_VALIDATORS), (4, SETS[0])],
            &[2, 4],
        ),
        whole(
            "changes to others and back withheld, as form 1",
            &[(2, NEUTRAL_VALIDATORS), (4, SETS[0])],
            &[2, 4],
        ),
        whole(
            "changes to the authors and back withheld, before one shown",
            &[(2, AUTHOR_VALIDATORS), (4, SETS[0]), (5, SETS[1])],
            &[2, 4],
        ),
        whole(
            "changes to the authors and back withheld, after one shown",
            &[(1, SETS[1]), (3, AUTHOR_VALIDATORS), (4, SETS[1])],
            &[3, 4],
        ),
        whole(
            "changes to the authors and back withheld, between two shown",
            &[(1, SETS[1]), (3, AUTHOR_VALIDATORS), (4, SETS[1]), (5, SETS[2])],
            &[3, 4],
        ),
    ];
    let last = changed_alliance().ledger.header(4).time;
    cases.push(head_at("a head at the time of the last change", last));
    cases.push(head_at("a head earlier than the last change", last.plus_millis(-1)));
    cases
}

/// The valid file with a certified head at another time.
fn head_at(name: &'static str, time: Time) -> Lie {
    let mut head = changed_alliance().ledger.head().clone();
    head.time = time;
    let signers: Vec<&str> = SETS[2].iter().map(|(name, _)| *name).collect();
    let commit = certificate_of(&head, 0, &signers);
    forgery(
        name,
        QUORUM_CHECK,
        vec![replace_op("/head", json!(head)), replace_op("/commit", json!(commit))],
    )
}

pub(super) fn valid_cases() -> Vec<Truth> {
    let whole = |name, changes: &[SetChangeAt], withheld: &[u64], not_proved| Truth {
        name,
        change: evidence_without(changes, withheld),
        anchor: true,
        not_proved,
    };
    vec![
        whole(
            "the authors alone certified the records, then the first set came back",
            &[(2, AUTHOR_VALIDATORS), (4, SETS[0])],
            &[],
            SELF_CERTIFIED,
        ),
        whole(
            "changes to the authors and back withheld, with no block shown between them",
            &[(5, AUTHOR_VALIDATORS), (6, SETS[0])],
            &[5, 6],
            PROVED,
        ),
    ]
}
