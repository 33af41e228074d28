//! Tests which ledgers take a self-dated record.

use super::*;
use ledger::{Party, Profile, RecordDraft, SecretKey, Validator, ValidatorSet};
use serde_json::json;
use systems::{Alliance, Payload, RuleSet};

/// A registration that is valid for so many milliseconds.
fn registration(key: &SecretKey, claimed: Time, valid_millis: i64) -> Candidate {
    let party = Party::of(key.public());
    let body =
        json!({ "profile": { "name": { "en": "Firm" }, "country": "DE", "identifiers": [], "roles": ["carrier"] } });
    let payload = Payload::parse(&"parties.registered.1".parse().unwrap(), &body.to_string()).unwrap();
    let access = payload.access_set(&party).unwrap();
    let draft = RecordDraft {
        network: Hash::of(b"network"),
        kind: payload.kind(),
        party,
        subjects: access.subjects(),
        reads: access.reads,
        seen: BTreeMap::new(),
        refers: Vec::new(),
        claimed,
        until: claimed.plus_millis(valid_millis),
        nonce: [1; 16],
        body: payload.body(),
        commits: Vec::new(),
    };
    Candidate::parse(draft.sign(key).unwrap())
}

#[test]
fn only_an_unshared_ledger_under_set_3_takes_a_self_dated_record() {
    let folder = std::env::temp_dir().join(format!("sealroad-self-dated-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let store = Store::open(&folder).unwrap();
    let key = SecretKey::from_seed(&[7; 32]);
    let validator = Validator {
        key: key.public(),
        party: Party::of(key.public()),
        weight: 1,
    };
    let validators = ValidatorSet::new(vec![validator]).unwrap();
    for (profile, rules, valid_millis, refusal) in [
        (Profile::Solo, RuleSet::Three, 1, None),
        (Profile::Solo, RuleSet::Three, 2, Some("node.too-late")),
        (Profile::Solo, RuleSet::Two, 1, Some("node.too-late")),
        (Profile::Alliance, RuleSet::Three, 1, Some("node.too-late")),
    ] {
        let alliance = Alliance {
            profile,
            validators: validators.clone(),
            rules,
        };
        let at = BlockContext {
            height: 1,
            time: "2027-03-01T12:00:00.000Z".parse().unwrap(),
            alliance: &alliance,
        };
        let candidate = registration(&key, "2026-03-01T12:00:00.000Z".parse().unwrap(), valid_millis);
        let applied = Overlay::new(0).apply_record(&store, &Hash::of(b"network"), &at, &candidate);
        assert_eq!(applied.unwrap().err().map(|violation| violation.rule), refusal);
        assert!(!dating::allows_self_dating(&alliance, true));
    }
    drop(store);
    std::fs::remove_dir_all(&folder).unwrap();
}
