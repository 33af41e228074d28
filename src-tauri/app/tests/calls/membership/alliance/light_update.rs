//! Tests a light node whose network has moved to a rule set that this program does not know.

use crate::testing::{TestFolder, test_profile};
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::light::Certified;
use ledger::light::page::HeadersResponse;
use ledger::{
    Anchor, Clock, CommitCertificate, Genesis, Hash, Header, Party, Profile, Record, RecordDraft, SecretKey, Trusted,
    Validator, ValidatorSet,
};
use node::sans_io::{Candidate, Driver, DriverConfig, SyncRound, Timeouts};
use node::{Clock as _, Halt, SystemClock};
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::{Payload, RuleSet};

/// The key of the one validator, and of the firm that runs it.
fn validator_key() -> SecretKey {
    SecretKey::from_seed(&[1; 32])
}

fn genesis() -> Genesis {
    let validator = Validator {
        key: validator_key().public(),
        party: Party::of(validator_key().public()),
        weight: 1,
    };
    let set = ValidatorSet::new(vec![validator]).unwrap();
    let created = SystemClock.now().plus_millis(-60_000);
    Genesis::new("Test", Profile::Alliance, Clock::System, created, [0; 16], set).unwrap()
}

fn open(folder: &TestFolder) -> Driver {
    let config = DriverConfig {
        folder: folder.0.clone(),
        vote_key: None,
        clock: Arc::new(SystemClock),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    };
    Driver::open(config).unwrap()
}

/// Runs a sync round that delivers the next header, which names `rules`.
fn sync_next_header(driver: &mut Driver, genesis: &Genesis, rules: Hash) {
    let before = driver.trusted().unwrap().header().cloned();
    let network = genesis.network();
    let height = driver.trusted().unwrap().height() + 1;
    let ids: Vec<Hash> = before.iter().map(Header::id).collect();
    let header = Header {
        height,
        history_root: ledger::history::root(&ids),
        index_root: Hash::of(b"index"),
        network,
        next_validators: genesis.validators().hash(),
        previous: ids.first().copied().unwrap_or(network),
        records_count: 0,
        records_root: ledger::merkle::root(&[]),
        rules,
        time: before
            .map_or(genesis.created(), |before| before.time)
            .plus_millis(1_000),
        validators: genesis.validators().hash(),
    };
    let signature = validator_key().sign(&precommit_bytes(&network, height, 0, &header.id()));
    let commit = CommitCertificate {
        block: header.id(),
        height,
        round: 0,
        signatures: vec![CommitSignature {
            key: validator_key().public(),
            signature,
        }],
    };
    let response = HeadersResponse {
        changes: Vec::new(),
        head: Some(Certified { commit, header }),
        rival: None,
    };
    let mut sync_round = SyncRound::new(
        None,
        BTreeMap::from([(validator_key().public(), validator_key().public())]),
    );
    sync_round.begin(driver, validator_key().public(), true).unwrap();
    let answered = sync_round
        .on_response(driver, 0, &serde_json::to_vec(&response).unwrap())
        .unwrap();
    assert_eq!((answered.blame, driver.trusted().unwrap().height()), (None, height));
}

/// The firm's registration, and a product with a member that came with rule set 2.
fn newer_rule_records(genesis: &Genesis) -> Vec<Record> {
    let party = Party::of(validator_key().public());
    let now = SystemClock.now();
    let payloads = [
        json!({ "kind": "parties.registered.1", "body": { "profile": test_profile() } }),
        json!({ "kind": "supply-chain.product-defined.1",
            "body": { "number": "P", "name": { "en": "Lamp" }, "unit": "H87", "hs": "940521", "tariff": "9405210090" } }),
    ];
    let sign = |payload| {
        let payload: Payload = serde_json::from_value(payload).unwrap();
        let access_set = payload.access_set(&party).unwrap();
        let draft = RecordDraft {
            network: genesis.network(),
            kind: payload.kind(),
            party,
            subjects: access_set.subjects(),
            reads: access_set.reads,
            seen: BTreeMap::new(),
            refers: access_set.refers,
            claimed: now,
            until: now.plus_millis(3_600_000),
            nonce: [0; 16],
            body: payload.body(),
            commits: Vec::new(),
        };
        draft.sign(&validator_key()).unwrap()
    };
    payloads.map(sign).to_vec()
}

#[test]
fn light_node_requires_update_and_retains_its_outbox() {
    let folder = TestFolder::new();
    let genesis = genesis();
    std::fs::create_dir_all(&folder.0).unwrap();
    Driver::create_light(&folder.0, &Trusted::from_anchor(&Anchor::of(genesis.clone()))).unwrap();
    let mut driver = open(&folder);
    sync_next_header(&mut driver, &genesis, RuleSet::NEWEST.hash());
    let records = newer_rule_records(&genesis);
    let candidates: Vec<_> = records.iter().cloned().map(Candidate::parse).map(Arc::new).collect();
    driver.persist_candidates(&candidates).unwrap();
    let intact = |driver: &mut Driver| {
        driver.reject_lapsed().unwrap();
        let outbox: Vec<Hash> = driver.outbox().unwrap().iter().map(Record::id).collect();
        assert_eq!(outbox, records.iter().map(Record::id).collect::<Vec<_>>());
        assert_eq!(driver.rule_status().current, RuleSet::NEWEST);
        assert!(driver.pending_entry(&records[1].subjects()[0]).unwrap().is_some());
    };
    intact(&mut driver);
    assert_eq!(driver.halt, None);

    sync_next_header(&mut driver, &genesis, Hash::of(b"a later set"));
    assert_eq!(driver.halt, Some(Halt::UpdateRequired));
    intact(&mut driver);

    drop(driver);
    let mut driver = open(&folder);
    assert_eq!(driver.halt, Some(Halt::UpdateRequired));
    intact(&mut driver);
}
