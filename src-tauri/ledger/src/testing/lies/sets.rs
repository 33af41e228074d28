//! Test cases for evidence whose validator set has changed (form 2): forgeries, and valid files that resemble them.

use serde_json::{Value, json};

use super::{Change, Lie, add_op, apply, forgery, good, remove_op, replace_op};
use crate::block::Header;
use crate::hash::Hash;
use crate::testing::{
    MemoryLedger, SETS, Sample, certificate_of, changed, changed_alliance, key, party, validator_set,
};

mod withheld;

const FORMAT_CHECK: &str = "canonical bytes";
const QUORUM_CHECK: &str = "quorum";
const PROVED: &[&str] = &["signed-is-not-true", "later-than-as-of"];
const NETWORK_UNKNOWN: &[&str] = &["signed-is-not-true", "network-unknown", "later-than-as-of"];
const SELF_CERTIFIED: &[&str] = &["signed-is-not-true", "order-and-time-own-word", "later-than-as-of"];

/// A valid evidence file and the caveats that the verifier must report.
pub struct Truth {
    /// Describes how the file differs or why it looks suspicious.
    pub name: &'static str,
    /// How it differs from the base file.
    pub change: Change,
    /// Whether the verifier is given the anchor of [`changed_alliance`]: the file is then accepted, else consistent.
    pub anchor: bool,
    /// Codes of `not_proved`.
    pub not_proved: &'static [&'static str],
}

/// The valid evidence of [`changed_alliance`], with helpers to forge it.
struct SetChangeFixture {
    sample: Sample,
    value: Value,
}

impl SetChangeFixture {
    fn ledger(&self) -> &MemoryLedger {
        &self.sample.ledger
    }

    /// The header at `height` with `change` applied.
    fn modified_header(&self, height: u64, change: impl Fn(&mut Header)) -> Header {
        let mut header = self.ledger().header(height).clone();
        change(&mut header);
        header
    }

    /// A `sets` entry for a forged header, certified by `signers`.
    fn set_entry(header: &Header, signers: &[&str], next: &[(&str, u64)]) -> Value {
        let commit = certificate_of(header, 0, signers);
        json!({ "commit": commit, "header": header, "validators": validator_set(next) })
    }

    fn validator_names(at: usize) -> Vec<&'static str> {
        SETS[at].iter().map(|(name, _)| *name).collect()
    }

    fn flip_digit(&self, path: &str) -> Value {
        let text = self.value.pointer(path).unwrap().as_str().unwrap();
        let other = if text.starts_with('0') { "1" } else { "0" };
        replace_op(path, format!("{other}{}", &text[1..]))
    }
}

fn fixture() -> SetChangeFixture {
    let sample = changed_alliance();
    let value = serde_json::from_slice(&good(&sample).to_bytes().unwrap()).unwrap();
    SetChangeFixture { sample, value }
}

/// All forgeries of the valid evidence of [`changed_alliance`].
#[must_use]
pub fn all() -> Vec<Lie> {
    let file = fixture();
    let mut forgeries = form_cases(&file);
    forgeries.extend(malformed_set_cases(&file));
    forgeries.extend(set_chain_cases(&file));
    forgeries.extend(certificate_cases(&file));
    forgeries.extend(vote_cases(&file));
    forgeries.extend(header_cases(&file));
    forgeries.extend(other_cases(&file));
    forgeries.extend(withheld::forgeries());
    forgeries
}

fn form_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let (first, second) = (&file.value["sets"][0], &file.value["sets"][1]);
    let no_change = serde_json::to_value(file.ledger().set_change(3)).unwrap();
    vec![
        forgery(
            "form 1 with sets",
            FORMAT_CHECK,
            vec![replace_op("/form", "sealroad-evidence.1")],
        ),
        forgery("form 2 without sets", FORMAT_CHECK, vec![remove_op("/sets")]),
        forgery(
            "form 2 with no change",
            FORMAT_CHECK,
            vec![replace_op("/sets", json!([]))],
        ),
        forgery(
            "sets that are null",
            FORMAT_CHECK,
            vec![replace_op("/sets", Value::Null)],
        ),
        forgery("form 3", FORMAT_CHECK, vec![replace_op("/form", "sealroad-evidence.3")]),
        forgery(
            "the changes in the other order",
            FORMAT_CHECK,
            vec![
                replace_op("/sets/0", second.clone()),
                replace_op("/sets/1", first.clone()),
            ],
        ),
        forgery("a change twice", FORMAT_CHECK, vec![add_op("/sets/0", first.clone())]),
        forgery(
            "a change that is no change",
            FORMAT_CHECK,
            vec![add_op("/sets/1", no_change)],
        ),
        forgery(
            "a change to the set there was",
            FORMAT_CHECK,
            vec![replace_op("/sets/0/validators", json!(validator_set(SETS[0])))],
        ),
        forgery(
            "a change without its set",
            FORMAT_CHECK,
            vec![remove_op("/sets/0/validators")],
        ),
        forgery(
            "a change without its certificate",
            FORMAT_CHECK,
            vec![remove_op("/sets/0/commit")],
        ),
        forgery(
            "a change with a member more",
            FORMAT_CHECK,
            vec![add_op("/sets/1/path", json!([]))],
        ),
        forgery(
            "a change at height 0",
            FORMAT_CHECK,
            vec![replace_op("/sets/0/header/height", 0)],
        ),
        forgery(
            "a signer twice in the certificate of a change",
            FORMAT_CHECK,
            vec![add_op(
                "/sets/0/commit/signatures/0",
                first["commit"]["signatures"][0].clone(),
            )],
        ),
        forgery(
            "a certificate of a change with no signature",
            FORMAT_CHECK,
            vec![replace_op("/sets/1/commit/signatures", json!([]))],
        ),
    ]
}

/// Malformed validator sets.
fn malformed_set_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let set = &file.value["sets"][0]["validators"];
    let crowd = (0..101).map(|at| {
        let key = key(&format!("crowd {at}")).public();
        (key, json!({ "key": key, "party": party("port"), "weight": 1 }))
    });
    let crowd: std::collections::BTreeMap<_, _> = crowd.collect();
    vec![
        forgery(
            "a next set that is not sorted",
            FORMAT_CHECK,
            vec![
                replace_op("/sets/0/validators/0", set[1].clone()),
                replace_op("/sets/0/validators/1", set[0].clone()),
            ],
        ),
        forgery(
            "a validator twice in the next set",
            FORMAT_CHECK,
            vec![add_op("/sets/0/validators/0", set[0].clone())],
        ),
        forgery(
            "a next set of nobody",
            FORMAT_CHECK,
            vec![replace_op("/sets/0/validators", json!([]))],
        ),
        forgery(
            "a next set of 101",
            FORMAT_CHECK,
            vec![replace_op(
                "/sets/0/validators",
                json!(crowd.values().collect::<Vec<_>>()),
            )],
        ),
        forgery(
            "a next validator without weight",
            FORMAT_CHECK,
            vec![replace_op("/sets/0/validators/0/weight", 0)],
        ),
        forgery(
            "a next validator that weighs too much",
            FORMAT_CHECK,
            vec![replace_op("/sets/0/validators/0/weight", 1_000_001)],
        ),
        forgery(
            "a small-order key in the next set",
            FORMAT_CHECK,
            vec![replace_op(
                "/sets/0/validators/0/key",
                crate::testing::vectors::small_order(),
            )],
        ),
    ]
}

/// Broken chains of validator sets.
fn set_chain_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let outsiders: &[(&str, u64)] = &[("stranger", 1)];
    let mut joined = SETS[1].to_vec();
    joined.push(("stranger", 20));
    let hash = |set: &[(&str, u64)]| validator_set(set).hash();
    let seized = file.modified_header(6, |header| header.next_validators = hash(outsiders));
    let head = file.modified_header(7, |header| header.validators = hash(outsiders));
    let skipped = file.modified_header(4, |header| header.validators = hash(SETS[0]));
    vec![
        forgery("the first change left out", QUORUM_CHECK, vec![remove_op("/sets/0")]),
        forgery("the second change left out", QUORUM_CHECK, vec![remove_op("/sets/1")]),
        forgery(
            "both changes left out, as form 1",
            QUORUM_CHECK,
            vec![remove_op("/sets"), replace_op("/form", "sealroad-evidence.1")],
        ),
        forgery(
            "a next set with another weight",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/validators/0/weight", 5)],
        ),
        forgery(
            "a next set with another party",
            QUORUM_CHECK,
            vec![replace_op("/sets/1/validators/0/party", json!(party("stranger")))],
        ),
        forgery(
            "a next set with one validator less",
            QUORUM_CHECK,
            vec![remove_op("/sets/1/validators/0")],
        ),
        forgery(
            "a next set with one validator more",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/validators", json!(validator_set(&joined)))],
        ),
        forgery(
            "the last set given for both changes",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/validators", json!(validator_set(SETS[2])))],
        ),
        forgery(
            "a change to strangers, certified by them",
            QUORUM_CHECK,
            vec![
                add_op(
                    "/sets/2",
                    SetChangeFixture::set_entry(&seized, &["stranger"], outsiders),
                ),
                replace_op("/head", json!(head)),
                replace_op("/commit", json!(certificate_of(&head, 0, &["stranger"]))),
            ],
        ),
        forgery(
            "a second change that goes on from the genesis set",
            QUORUM_CHECK,
            vec![replace_op(
                "/sets/1",
                SetChangeFixture::set_entry(&skipped, &SetChangeFixture::validator_names(0), SETS[2]),
            )],
        ),
        forgery(
            "a genesis with the second set",
            QUORUM_CHECK,
            vec![
                replace_op("/genesis/validators", json!(validator_set(SETS[1]))),
                remove_op("/sets/0"),
            ],
        ),
    ]
}

fn certificate_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let certified = |height, signers: &[&str]| json!(certificate_of(file.ledger().header(height), 0, signers));
    let first = "/sets/0/commit";
    let second = "/sets/1/commit";
    vec![
        forgery(
            "a change certified by the genesis set, two changes on",
            QUORUM_CHECK,
            vec![replace_op(second, certified(4, &SetChangeFixture::validator_names(0)))],
        ),
        forgery(
            "a change certified by the set it makes",
            QUORUM_CHECK,
            vec![replace_op(first, certified(2, &SetChangeFixture::validator_names(1)))],
        ),
        forgery(
            "a head certified by the set before",
            QUORUM_CHECK,
            vec![replace_op(
                "/commit",
                certified(7, &SetChangeFixture::validator_names(1)),
            )],
        ),
        forgery(
            "a head certified by the genesis set",
            QUORUM_CHECK,
            vec![replace_op(
                "/commit",
                certified(7, &SetChangeFixture::validator_names(0)),
            )],
        ),
        forgery(
            "too few signers of the first change",
            QUORUM_CHECK,
            vec![replace_op(first, certified(2, &["carrier", "chamber"]))],
        ),
        forgery(
            "exactly two thirds of the weight for the second change",
            QUORUM_CHECK,
            vec![replace_op(second, certified(4, &["carrier", "exporter"]))],
        ),
        forgery(
            "two of four with half of the weight for the head",
            QUORUM_CHECK,
            vec![replace_op("/commit", certified(7, &["bank", "insurer"]))],
        ),
    ]
}

/// Tampered certificates of set changes.
fn vote_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let mut with_outsider = SetChangeFixture::validator_names(1);
    with_outsider.push("stranger");
    let joined = certificate_of(file.ledger().header(4), 0, &with_outsider);
    vec![
        forgery(
            "a stranger among the signers of a change",
            QUORUM_CHECK,
            vec![replace_op("/sets/1/commit", json!(joined))],
        ),
        forgery(
            "a vote for a change altered",
            QUORUM_CHECK,
            vec![file.flip_digit("/sets/0/commit/signatures/0/signature")],
        ),
        forgery(
            "a vote for a change under another's name",
            QUORUM_CHECK,
            vec![replace_op(
                "/sets/1/commit/signatures/0/signature",
                file.value["sets"][1]["commit"]["signatures"][1]["signature"].clone(),
            )],
        ),
        forgery(
            "a change in another round",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/commit/round", 1)],
        ),
        forgery(
            "a change at another height in its certificate",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/commit/height", 3)],
        ),
        forgery(
            "a certificate of another change",
            QUORUM_CHECK,
            vec![replace_op("/sets/0/commit", file.value["sets"][1]["commit"].clone())],
        ),
    ]
}

fn header_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let foreign = file.modified_header(2, |header| header.network = Hash::of(b"another network"));
    let before = file.ledger().header(2).time;
    let second = |change: &dyn Fn(&mut Header)| {
        let header = file.modified_header(4, change);
        replace_op(
            "/sets/1",
            SetChangeFixture::set_entry(&header, &SetChangeFixture::validator_names(1), SETS[2]),
        )
    };
    let back: &[(&str, u64)] = SETS[0];
    let hash = validator_set(back).hash();
    let at_head = file.modified_header(7, |header| header.next_validators = hash);
    let beyond = file.modified_header(7, |header| {
        header.next_validators = hash;
        header.height = 8;
    });
    let head = file.modified_header(7, |header| header.validators = hash);
    let moved = |late: &Header| {
        vec![
            add_op(
                "/sets/2",
                SetChangeFixture::set_entry(late, &SetChangeFixture::validator_names(2), back),
            ),
            replace_op("/head", json!(head)),
            replace_op(
                "/commit",
                json!(certificate_of(&head, 0, &SetChangeFixture::validator_names(0))),
            ),
        ]
    };
    vec![
        forgery(
            "a change with other rules",
            QUORUM_CHECK,
            vec![file.flip_digit("/sets/0/header/rules")],
        ),
        forgery(
            "a change at another time",
            QUORUM_CHECK,
            vec![replace_op("/sets/1/header/time", "2026-01-01T00:00:40.001Z")],
        ),
        forgery(
            "a next set and its name altered",
            QUORUM_CHECK,
            vec![
                replace_op("/sets/1/validators", json!(validator_set(back))),
                replace_op("/sets/1/header/next_validators", json!(hash)),
            ],
        ),
        forgery(
            "a change of another network",
            QUORUM_CHECK,
            vec![replace_op(
                "/sets/0",
                SetChangeFixture::set_entry(&foreign, &SetChangeFixture::validator_names(0), SETS[1]),
            )],
        ),
        forgery(
            "a change at the time of the one before",
            QUORUM_CHECK,
            vec![second(&|header| header.time = before)],
        ),
        forgery(
            "a change earlier than the one before",
            QUORUM_CHECK,
            vec![second(&|header| header.time = before.plus_millis(-1))],
        ),
        forgery("a change at the height of the head", QUORUM_CHECK, moved(&at_head)),
        forgery("a change above the head", QUORUM_CHECK, moved(&beyond)),
    ]
}

fn other_cases(file: &SetChangeFixture) -> Vec<Lie> {
    let at = file.value["records"].as_array().unwrap().iter();
    let booked = at
        .take_while(|shown| shown["record"]["kind"] != "logistics.booked.1")
        .count();
    vec![
        Lie {
            other_network: true,
            ..forgery("true, but of another network than expected", "network", Vec::new())
        },
        Lie {
            not_before: Some(8),
            ..forgery("older than demanded", "freshness", Vec::new())
        },
        forgery(
            "a body changed after signing",
            "signature",
            vec![replace_op(&format!("/records/{booked}/record/body/boxes"), 41)],
        ),
        forgery("a block left out", "mandate", vec![remove_op("/blocks/3")]),
    ]
}

/// Valid variants of the evidence of [`changed_alliance`].
#[must_use]
pub fn truths() -> Vec<Truth> {
    let file = fixture();
    let certified = |height, round, signers: &[&str]| {
        let certificate = certificate_of(file.ledger().header(height), round, signers);
        json!(certificate)
    };
    let patch = |name, operations| Truth {
        name,
        change: Change::Patch(operations),
        anchor: true,
        not_proved: PROVED,
    };
    let whole = |name, sets: [&[(&str, u64)]; 3], not_proved| Truth {
        name,
        change: Change::Text(String::from_utf8(good(&changed(sets)).to_bytes().unwrap()).unwrap()),
        anchor: sets[0] == SETS[0],
        not_proved,
    };
    let neutral: &[(&str, u64)] = &[("chamber", 1), ("port", 1)];
    let authors: &[(&str, u64)] = &[("carrier", 1), ("exporter", 1)];
    let enough = vec![
        replace_op("/sets/0/commit", certified(2, 0, &["carrier", "chamber", "port"])),
        replace_op("/sets/1/commit", certified(4, 0, &["carrier", "chamber", "exporter"])),
        replace_op("/commit", certified(7, 0, &["bank", "chamber", "port"])),
    ];
    let later = vec![replace_op(
        "/sets/0/commit",
        certified(2, 3, &SetChangeFixture::validator_names(0)),
    )];
    let mut truths = vec![
        patch("the good file", Vec::new()),
        Truth {
            anchor: false,
            not_proved: NETWORK_UNKNOWN,
            ..patch("the good file, network unknown", Vec::new())
        },
        patch("just enough signers everywhere", enough),
        patch("a change decided in a later round", later),
        whole(
            "the authors alone certified the records, between two changes",
            [SETS[0], authors, neutral],
            SELF_CERTIFIED,
        ),
        whole(
            "the authors founded it, others certified the records",
            [authors, neutral, SETS[2]],
            NETWORK_UNKNOWN,
        ),
        whole(
            "the authors alone certify from the block after the last record on",
            [SETS[0], SETS[1], authors],
            PROVED,
        ),
    ];
    truths.extend(withheld::valid_cases());
    truths
}

/// Returns the bytes of the valid file with `change` applied.
#[must_use]
pub fn apply_change(good: &[u8], change: &Change) -> Vec<u8> {
    match change {
        Change::Patch(operations) => apply(good, operations),
        Change::Text(text) => text.clone().into_bytes(),
    }
}
