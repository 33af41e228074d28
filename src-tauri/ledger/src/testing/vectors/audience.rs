//! Test vectors for evidence of form 3: a valid file, valid variants and forgeries.

use serde_json::{Map, Value, json};

use crate::attestation::{Attestation, attest};
use crate::canonical;
use crate::disclosure::{Audience, Disclosure, Mandates, Statement, StatementForm};
use crate::hash::Hash;
use crate::limits::EVIDENCE_DEPTH;
use crate::testing::{Sample, alliance, changed_alliance, key, lies, party, sample, vote_key};
use crate::validators::Clock;

const QUORUM: &[&str] = &["carrier", "chamber", "port"];
const PROVED: &[&str] = &["signed-is-not-true", "later-than-as-of", "details-withheld"];

/// Replaces the attestation with one of the file's statement and head by these validators.
fn signed(mut file: Disclosure, signers: &[&str]) -> Disclosure {
    let statement = file.statement.hash().unwrap();
    let sign = |name: &&str| attest(&vote_key(name), &file.head, &statement);
    let mut signatures: Vec<_> = signers.iter().map(sign).collect();
    signatures.sort_by_key(|one| one.key);
    file.attestation = Attestation {
        block: file.head.id(),
        signatures,
    };
    file
}

/// Evidence about the sample's lot: its origin record with the price opened, and a recall of a hidden input.
fn disclosure(sample: &Sample, signers: &[&str]) -> Disclosure {
    let mut full = lies::good(sample);
    full.records.retain(|shown| shown.record.id() == sample.origin);
    full.blocks.retain(|block| block.header.height == 2);
    let mandate = json!({ "from": 1, "key": key("exporter").public(), "kinds": ["*"], "revoked": null, "until": null });
    let recall = json!({
        "affects": [sample.lot], "hazard": "serious", "hidden": true, "kind": "recall",
        "material": { "hs": "090210", "origin": "CN", "tier": 1 }, "names": [], "since": "2026-01-01T00:00:00.000Z",
    });
    let statement = Statement {
        about: sample.lot.clone(),
        audience: Audience::Party(party("stranger")),
        changed: 4,
        facts: json!({ "claims": [], "deals": [], "firms": [], "goods": [], "notices": [recall], "shipments": [] }),
        form: StatementForm::One,
        mandates: vec![Mandates {
            keys: vec![mandate],
            party: party("exporter"),
        }],
        records: vec![sample.origin],
    };
    let file = Disclosure {
        attestation: Attestation {
            block: full.head.id(),
            signatures: Vec::new(),
        },
        blocks: full.blocks,
        commit: full.commit,
        genesis: full.genesis,
        head: full.head,
        openings: full.openings,
        records: full.records,
        sets: full.sets,
        statement,
    };
    signed(file, signers)
}

/// The file that the cases start from.
#[must_use]
pub fn good() -> Disclosure {
    disclosure(&alliance(), QUORUM)
}

fn to_json(file: &Disclosure) -> Value {
    serde_json::from_slice(&file.to_bytes().unwrap()).unwrap()
}

/// A case, stated as the members in which `file` differs from the good one.
fn case(name: &str, file: &Value, first_failed: Option<&str>, not_proved: &[&str]) -> Value {
    let good = to_json(&good());
    let names = good.as_object().unwrap().keys().chain(file.as_object().unwrap().keys());
    let differing = names.filter(|name| good[name.as_str()] != file[name.as_str()]);
    let members: Map<String, Value> = differing
        .map(|name| (name.clone(), file[name.as_str()].clone()))
        .collect();
    json!({
        "anchor": "anchor.json", "first_failed": first_failed, "members": members, "name": name, "not_before": null,
        "not_proved": not_proved, "verdict": if first_failed.is_some() { "refused" } else { "accepted" },
    })
}

fn with(mut value: Value, pointer: &str, new: Value) -> Value {
    *value.pointer_mut(pointer).unwrap() = new;
    value
}

/// The good file after a change, attested again by these validators.
fn resigned(signers: &[&str], change: impl FnOnce(&mut Disclosure)) -> Value {
    let mut file = good();
    change(&mut file);
    to_json(&signed(file, signers))
}

fn valid_cases() -> Vec<Value> {
    let valid = |name: &str, file: Value| case(name, &file, None, PROVED);
    let partner = format!("partner:{}:K1", party("exporter")).parse().unwrap();
    let bare = resigned(QUORUM, |file| {
        file.statement.audience = Audience::Public;
        (file.statement.mandates, file.statement.records) = (Vec::new(), Vec::new());
        (file.blocks, file.records, file.openings) = (Vec::new(), Vec::new(), Vec::new());
    });
    let solo = disclosure(
        &sample(&["exporter"], Clock::System, [10, 20, 30, 40, 50]),
        &["exporter"],
    );
    let own_word = [
        "signed-is-not-true",
        "network-unknown",
        "order-and-time-own-word",
        "later-than-as-of",
        "details-withheld",
        "attested-by-one",
    ];
    let solo = case("a solo ledger", &to_json(&solo), None, &own_word);
    let changed = disclosure(&changed_alliance(), &["chamber", "insurer", "port"]);
    vec![
        valid("the good file", to_json(&good())),
        valid("for the public, without records", bare),
        valid(
            "for a partner",
            resigned(QUORUM, |file| file.statement.audience = partner),
        ),
        valid("after two changes of the set", to_json(&changed)),
        with(with(solo, "/anchor", Value::Null), "/verdict", json!("consistent")),
    ]
}

fn malformed_cases() -> Vec<Value> {
    let good = to_json(&good());
    let malformed = |name: &str, pointer: &str, value: Value| {
        case(name, &with(good.clone(), pointer, value), Some("canonical bytes"), &[])
    };
    let twice = |pointer: &str| json!([good.pointer(pointer), good.pointer(pointer)]);
    let mut extended = good.clone();
    extended["subjects"] = json!([]);
    vec![
        malformed("form 2 with a statement", "/form", json!("sealroad-evidence.2")),
        malformed("no sets", "/sets", Value::Null),
        malformed(
            "another form of statement",
            "/statement/form",
            json!("sealroad-hashes.1"),
        ),
        malformed("an audience that is none", "/statement/audience", json!("customers")),
        malformed(
            "a lot as audience",
            "/statement/audience",
            good["statement"]["about"].clone(),
        ),
        malformed("changed at height 0", "/statement/changed", json!(0)),
        malformed("facts that are a list", "/statement/facts", json!([])),
        malformed(
            "a record listed twice",
            "/statement/records",
            twice("/statement/records/0"),
        ),
        malformed(
            "a party's mandates twice",
            "/statement/mandates",
            twice("/statement/mandates/0"),
        ),
        malformed("no signer", "/attestation/signatures", json!([])),
        malformed(
            "a signer twice",
            "/attestation/signatures",
            twice("/attestation/signatures/0"),
        ),
        case("subjects besides a statement", &extended, Some("canonical bytes"), &[]),
    ]
}

fn attestation_cases() -> Vec<Value> {
    let good_json = to_json(&good());
    let refused = |name: &str, file: Value| case(name, &file, Some("attestation"), &[]);
    let edited = |pointer: &str, value: Value| with(good_json.clone(), pointer, value);
    let without_recall = |file: &mut Disclosure| file.statement.facts["notices"] = json!([]);
    // The validators did attest this statement, before the recall and at an earlier block.
    let ledger = alliance().ledger;
    let mut earlier = good();
    without_recall(&mut earlier);
    earlier.head = ledger.header(4).clone();
    let mut replayed = signed(earlier, QUORUM);
    replayed.head = ledger.head().clone();
    let relabelled = with(to_json(&replayed), "/attestation/block", json!(ledger.head().id()));
    let former_set = disclosure(&changed_alliance(), &["carrier", "chamber", "exporter", "port"]);
    let light = disclosure(&changed_alliance(), &["bank", "insurer", "port"]);
    vec![
        refused("the recall left out", edited("/statement/facts/notices", json!([]))),
        refused(
            "a lesser hazard",
            edited("/statement/facts/notices/0/hazard", json!("quality")),
        ),
        refused("another audience", edited("/statement/audience", json!("public"))),
        refused("another subject", edited("/statement/about", json!(alliance().other))),
        refused(
            "the recall left out, by two of four",
            resigned(&["exporter", "port"], without_recall),
        ),
        refused(
            "a signer that is no validator",
            resigned(&["carrier", "chamber", "port", "stranger"], |_| {}),
        ),
        refused("an earlier attestation under a newer head", to_json(&replayed)),
        refused("an earlier attestation that names the newer head", relabelled),
        refused(
            "the commit's signatures",
            edited("/attestation/signatures", good_json["commit"]["signatures"].clone()),
        ),
        refused("attested by a former set", to_json(&former_set)),
        refused("three of four signers with five eighths of the weight", to_json(&light)),
    ]
}

fn proof_cases() -> Vec<Value> {
    let good_json = to_json(&good());
    let refused = |name: &str, check: &str, file: Value| case(name, &file, Some(check), &[]);
    let edited = |pointer: &str, value: Value| with(good_json.clone(), pointer, value);
    let revoked = resigned(QUORUM, |file| file.statement.mandates[0].keys[0]["revoked"] = json!(1));
    let two_votes = json!(good_json["commit"]["signatures"].as_array().unwrap()[..2]);
    let spare_block = resigned(QUORUM, |file| file.blocks.push(alliance().ledger.shown_block(3)));
    let other_network = refused("another network", "network", good_json.clone());
    vec![
        refused(
            "a changed record",
            "signature",
            edited("/records/0/record/body/goods", json!("Tee")),
        ),
        refused("no mandates", "mandate", edited("/statement/mandates", json!([]))),
        refused("a revoked mandate", "mandate", revoked),
        refused("no header of a record", "mandate", edited("/blocks", json!([]))),
        refused("another position", "inclusion", edited("/records/0/index", json!(1))),
        refused(
            "another history",
            "history",
            edited("/blocks/0/path/0", json!(Hash::of(b""))),
        ),
        refused(
            "a head with two votes",
            "quorum",
            edited("/commit/signatures", two_votes),
        ),
        with(other_network, "/anchor", json!("anchor-other.json")),
        refused(
            "a listed record left out",
            "completeness",
            edited("/records", json!([])),
        ),
        refused(
            "an unlisted record",
            "completeness",
            resigned(QUORUM, |file| file.statement.records.clear()),
        ),
        refused("a block without a record", "completeness", spare_block),
        refused(
            "a statement later than the head",
            "freshness",
            resigned(QUORUM, |file| file.statement.changed = 6),
        ),
        with(
            refused("older than required", "freshness", good_json.clone()),
            "/not_before",
            json!(6),
        ),
        refused(
            "another price",
            "openings",
            edited("/openings/0/value/amount", json!(1)),
        ),
    ]
}

/// The contents of `evidence-audience.json`.
#[must_use]
pub fn vectors() -> Value {
    let cases = [valid_cases(), malformed_cases(), attestation_cases(), proof_cases()].concat();
    json!({ "cases": cases, "good": "evidence-audience-good.json" })
}

/// The file of a case.
#[must_use]
pub fn file_of(case: &Value) -> Vec<u8> {
    let mut file = to_json(&good());
    let members = file.as_object_mut().unwrap();
    members.extend(case["members"].as_object().unwrap().clone());
    members.retain(|_, value| !value.is_null());
    canonical::to_bytes_within(&file, EVIDENCE_DEPTH).unwrap()
}
